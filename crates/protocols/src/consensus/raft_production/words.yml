# What it is
raft-production.title: { en: "Raft in production", zh: "生产环境中的 Raft" }
raft-production.summary: { en: "What deployments add to Raft: Pre-Vote, fast reads, handovers, and members that come and go.", zh: "实际部署为 Raft 增加的机制：预投票、快速读取、领导权转移和成员变更。" }

# Cards and the inspector
raft-production.role.learner: { en: "Learner", zh: "学习者" }
raft-production.role.outside: { en: "Not a member", zh: "非成员" }
raft-production.role.trying: { en: "Pre-candidate", zh: "预候选者" }
raft-production.role.handing: { en: "Handing over", zh: "正在交接" }
raft-production.role.leased: { en: "Leader, leased", zh: "领导者（租约）" }
raft-production.configuration: { en: "Configuration: %{members}", zh: "配置：%{members}" }
raft-production.timer.loyalty: { en: "Leader no longer recent", zh: "领导者的消息过期" }
raft-production.timer.check: { en: "Quorum check", zh: "法定人数检查" }
raft-production.timer.transfer: { en: "Transfer deadline", zh: "转移期限" }
raft-production.field.cause: { en: "Why it stands", zh: "竞选原因" }
raft-production.field.named: { en: "the leader asked it to", zh: "应领导者的要求" }
raft-production.field.round: { en: "Round for reads", zh: "读取轮次" }
raft-production.field.members: { en: "Members (old & new voters + learners)", zh: "成员（旧 & 新投票者 + 学习者）" }
raft-production.field.heard: { en: "Heard since the last check", zh: "上次检查后有答复者" }
raft-production.field.successor: { en: "Successor", zh: "继任者" }

# Notes
raft-production.trial: { en: "%{node} asks whether it could win term %{term}, without entering it", zh: "%{node} 询问自己能否赢得任期 %{term}，但不进入该任期" }
raft-production.would_vote: { en: "%{node} would vote for %{candidate} in term %{term}", zh: "%{node} 愿意在任期 %{term} 投票给 %{candidate}" }
raft-production.has_leader: { en: "%{node} refuses %{candidate}: term %{term} has a leader", zh: "%{node} 拒绝 %{candidate}：任期 %{term} 已有领导者" }
raft-production.disregards: { en: "%{node} disregards %{candidate}: as far as it knows, the leader is alive", zh: "%{node} 不理会 %{candidate}：据它所知，领导者仍在工作" }
raft-production.lost: { en: "%{node} ends its candidacy: too many have refused", zh: "%{node} 结束竞选：拒绝者过多" }
raft-production.bound: { en: "%{node} keeps waiting: a lease that it granted may still run", zh: "%{node} 继续等待：它授予的租约可能尚未到期" }
raft-production.forgets: { en: "%{node} forgets its leader, and is free to vote", zh: "%{node} 忘掉领导者，可以投票了" }
raft-production.out_of_touch: { en: "%{node} steps down: no quorum has answered for an election timeout", zh: "%{node} 退位：整个选举超时内，答复者不足法定人数" }
raft-production.succeeds: { en: "%{node} stands in term %{term} at once, as the leader asked", zh: "%{node} 应领导者的要求，立即在任期 %{term} 竞选" }
raft-production.sends_on: { en: "%{node} is handing over, and sends %{client} to %{to}", zh: "%{node} 正在交接，将 %{client} 重定向到 %{to}" }
raft-production.refers: { en: "%{node} knows no leader, and sends %{client} to the voter %{to}", zh: "%{node} 不知道谁是领导者，将 %{client} 重定向到投票者 %{to}" }
raft-production.read.round: { en: "%{node} sends heartbeat round %{round} for the read of %{client}", zh: "%{node} 为 %{client} 的读取发出第 %{round} 轮心跳" }
raft-production.read.served: { en: "%{node} answers the read of %{client} as of entry %{index}", zh: "%{node} 按条目 %{index} 处的状态答复 %{client} 的读取" }
raft-production.read.leased: { en: "%{node} answers the read of %{client} under its lease, as of entry %{index}", zh: "%{node} 凭租约按条目 %{index} 处的状态答复 %{client} 的读取" }
raft-production.handover.refused: { en: "%{node} cannot hand over to %{to}: a successor must be another voter", zh: "%{node} 无法交接给 %{to}：继任者必须是另一位投票者" }
raft-production.handover.resigns: { en: "%{node} resigns without a successor: transfer is switched off", zh: "%{node} 直接退位，没有继任者：领导权转移已关闭" }
raft-production.handover.begins: { en: "%{node} takes no more writes, to hand over to %{to}", zh: "%{node} 不再接受写入，准备交接给 %{to}" }
raft-production.handover.now: { en: "%{node} tells %{to} to stand now", zh: "%{node} 让 %{to} 立即竞选" }
raft-production.handover.abandoned: { en: "%{node} takes writes again: %{to} has not taken over in time", zh: "%{node} 重新接受写入：%{to} 未能及时接任" }
raft-production.change.refused: { en: "%{node} changes nothing: it is so already, or no voter would be left", zh: "%{node} 不作变更：现状已是如此，或变更后将没有投票者" }
raft-production.change.waits: { en: "%{node} holds the change back: %{reason}", zh: "%{node} 暂缓变更：%{reason}" }
raft-production.change.retires: { en: "%{node} steps down: a configuration in which it has no vote is committed", zh: "%{node} 退位：它不再是投票者的配置已提交" }
raft-production.change.appends: { en: "%{node} appends entry %{index}, a configuration; voters: %{voters}, learners: %{learners}", zh: "%{node} 追加配置条目 %{index}：%{voters} 位投票者，%{learners} 位学习者" }
raft-production.change.joint: { en: "%{node} appends entry %{index}, a joint configuration; old voters: %{outgoing}, new: %{voters}", zh: "%{node} 追加联合配置条目 %{index}：%{outgoing} 位旧投票者，%{voters} 位新投票者" }
raft-production.waits.transfer: { en: "it is handing over", zh: "它正在交接" }
raft-production.waits.term: { en: "no entry of its term is committed yet", zh: "本任期还没有条目被提交" }
raft-production.waits.change: { en: "the last change is not committed yet", zh: "上一次变更尚未提交" }
raft-production.waits.operator: { en: "the operator has not ended the joint configuration", zh: "运维人员尚未结束联合配置" }
raft-production.waits.learner: { en: "a learner has not caught up", zh: "有学习者尚未追上" }

# Messages and the board
raft-production.says.pre_vote: { en: "Would you vote for me in the next term?", zh: "你愿意在下一个任期投票给我吗？" }
raft-production.says.pre_voted: { en: "The answer, which binds nobody: + yes, − no.", zh: "没有约束力的答复：+ 愿意，− 不愿意。" }
raft-production.says.request_vote: { en: "A candidate asks for a vote.", zh: "候选者请求投票。" }
raft-production.says.vote: { en: "The answer: + granted, − refused.", zh: "答复：+ 同意，− 拒绝。" }
raft-production.says.append: { en: "The leader sends entries of its log.", zh: "领导者发送日志条目。" }
raft-production.says.appended: { en: "The answer: + the logs match, − they do not, or the term is over.", zh: "答复：+ 日志匹配，− 不匹配或任期已结束。" }
raft-production.says.heartbeat: { en: "A heartbeat: it tells the commit index, confirms reads and renews the lease.", zh: "心跳：告知提交索引、确认读取并续租。" }
raft-production.says.timeout_now: { en: "The leader tells its successor to stand at once.", zh: "领导者让继任者立即竞选。" }
raft-production.says.order: { en: "An order of the operator.", zh: "运维人员的指令。" }
raft-production.says.board: { en: "The configuration that each server goes by: the last in its log. Dashed: not known to be committed.", zh: "各服务器遵循的配置，即其日志中的最后一个。虚线表示尚不知是否已提交。" }
raft-production.says.voters: { en: "Voters", zh: "投票者" }
raft-production.says.outgoing: { en: "Old voters", zh: "旧投票者" }
raft-production.says.learners: { en: "Learners", zh: "学习者" }
raft-production.says.transfer: { en: "Hand over", zh: "转移领导权" }
raft-production.says.add: { en: "Add a server", zh: "添加一台服务器" }
raft-production.says.promote: { en: "Promote a learner", zh: "提升一位学习者" }
raft-production.says.demote: { en: "Make a voter a learner", zh: "将投票者降为学习者" }
raft-production.says.remove: { en: "Remove a follower", zh: "移除一位跟随者" }
raft-production.says.retire: { en: "Remove the leader", zh: "移除领导者" }
raft-production.says.replace: { en: "Replace all followers", zh: "替换所有跟随者" }
raft-production.says.finish: { en: "End the joint configuration", zh: "结束联合配置" }

# Parameters
raft-production.parameter.pre_vote: { en: "Pre-Vote", zh: "预投票" }
raft-production.parameter.check_quorum: { en: "CheckQuorum", zh: "法定人数检查" }
raft-production.parameter.sticky: { en: "Sticky leader", zh: "领导者黏性" }
raft-production.parameter.reads: { en: "Reads", zh: "读取方式" }
raft-production.parameter.reads.log: { en: "through the log", zh: "经由日志" }
raft-production.parameter.reads.index: { en: "ReadIndex", zh: "ReadIndex" }
raft-production.parameter.reads.lease: { en: "under a lease", zh: "凭租约" }
raft-production.parameter.lease: { en: "Lease", zh: "租约时长" }
raft-production.parameter.transfer: { en: "Leadership transfer", zh: "领导权转移" }
raft-production.parameter.catch_up: { en: "Learn before voting", zh: "先学习再投票" }
raft-production.parameter.changes: { en: "Membership changes", zh: "成员变更方式" }
raft-production.parameter.changes.single: { en: "one server at a time", zh: "每次一台" }
raft-production.parameter.changes.joint: { en: "joint consensus", zh: "联合共识" }
raft-production.parameter.changes.manual: { en: "joint, ended by hand", zh: "联合共识，手动结束" }
raft-production.parameter.learners: { en: "Learners at the start", zh: "初始学习者数" }
raft-production.parameter.spares: { en: "Servers outside at the start", zh: "初始非成员数" }
raft-production.parameter.election_timeout: { en: "Election timeout", zh: "选举超时" }
raft-production.parameter.heartbeat: { en: "Heartbeat interval", zh: "心跳间隔" }
raft-production.parameter.batch: { en: "Most entries per AppendEntries", zh: "每条 AppendEntries 的条目上限" }

# Properties
raft-production.property.backed-terms: { en: "No term without backing", zh: "新任期须有支持" }
raft-production.property.backed-terms.says: { en: "With Pre-Vote, only a server that a quorum would vote for, or that the leader has named, begins a term.", zh: "启用预投票时，只有获得法定人数支持或由领导者指定的服务器才能开启新任期。" }
raft-production.property.leader-in-touch: { en: "The leader is in touch", zh: "领导者保持联系" }
raft-production.property.leader-in-touch.says: { en: "With CheckQuorum, a leader stays only if a quorum has answered since its last check.", zh: "启用法定人数检查时，只有上次检查后的答复者达到法定人数，领导者才会留任。" }
raft-production.property.fresh-reads: { en: "Fresh reads", zh: "读取不陈旧" }
raft-production.property.fresh-reads.says: { en: "A read reflects every write acknowledged before it arrived. Leases promise that only while clocks drift by 5 percent at most.", zh: "读取反映它到达之前已确认的所有写入。租约仅在时钟漂移不超过百分之五时保证这一点。" }
raft-production.property.exclusive-lease: { en: "Exclusive lease", zh: "租约独占" }
raft-production.property.exclusive-lease.says: { en: "Nobody holds a lease once a later leader is elected, while clocks drift by 5 percent at most.", zh: "只要时钟漂移不超过百分之五，后任领导者当选后，前任就不再持有租约。" }
raft-production.property.successor-ready: { en: "The successor is ready", zh: "继任者已就绪" }
raft-production.property.successor-ready.says: { en: "Who is told to take over has the leader's whole log.", zh: "被要求接任的服务器拥有领导者的全部日志。" }
raft-production.property.quorums-overlap: { en: "Quorums overlap", zh: "法定人数相交" }
raft-production.property.quorums-overlap.says: { en: "No server that lacks a committed entry could win an election under the configuration that it goes by.", zh: "缺少已提交条目的服务器，按它遵循的配置不可能赢得选举。" }
raft-production.property.index-read: { en: "A read by ReadIndex", zh: "以 ReadIndex 读取" }
raft-production.property.index-read.says: { en: "A read is answered after a round of heartbeats, without an entry.", zh: "读取在一轮心跳后得到答复，不产生条目。" }
raft-production.property.lease-read: { en: "A read under a lease", zh: "凭租约读取" }
raft-production.property.lease-read.says: { en: "A leader answers a read without asking anybody.", zh: "领导者不询问任何服务器就答复读取。" }
raft-production.property.stale-read: { en: "A stale read", zh: "陈旧读取" }
raft-production.property.stale-read.says: { en: "A read is answered from a state that lacks an acknowledged write.", zh: "答复读取所用的状态缺少已确认的写入。" }
raft-production.property.transferred: { en: "Leadership is transferred", zh: "领导权已转移" }
raft-production.property.transferred.says: { en: "The successor that a leader named wins the next term.", zh: "领导者指定的继任者赢得下一个任期。" }
raft-production.property.promoted: { en: "A learner is promoted", zh: "学习者获得提升" }
raft-production.property.promoted.says: { en: "A learner becomes a voter.", zh: "学习者成为投票者。" }

# Mutants: what goes wrong
raft-production.mutant.adopt-pre-vote-term: { en: "Who is asked for a pre-vote enters the term in question, so the question alone deposes the leader.", zh: "收到预投票请求就进入所问的任期，于是仅仅询问就能使领导者退位。" }
raft-production.mutant.count-old-contact: { en: "Who answered once counts in every later quorum check, so a leader that hears nobody stays.", zh: "答复过一次就计入此后每次检查，于是收不到任何消息的领导者仍然留任。" }
raft-production.mutant.skip-read-round: { en: "Reads wait for no heartbeats, so a leader that was replaced answers them.", zh: "读取不等待心跳，于是已被取代的领导者也会答复。" }
raft-production.mutant.read-before-commit: { en: "A new leader serves reads before it has committed an entry, with a commit index that may lag.", zh: "新领导者尚未提交条目就处理读取，而它的提交索引可能落后。" }
raft-production.mutant.keep-lease: { en: "A leader keeps its lease when it hands over, although its successor does not wait for it to end.", zh: "领导者交接时保留租约，而继任者并不等待租约到期。" }
raft-production.mutant.transfer-at-once: { en: "The successor is told to stand before it has the log, so it may lose.", zh: "继任者尚未获得全部日志就被要求竞选，因而可能落选。" }
raft-production.mutant.count-learners: { en: "Copies on learners count toward commitment, although no election asks them.", zh: "学习者的副本被计入提交，而选举并不询问它们。" }
raft-production.mutant.switch-directly: { en: "Several voters change in one step, so an old and a new majority need not meet.", zh: "一步变更多位投票者，于是新旧多数派可能不相交。" }
raft-production.mutant.overlap-changes: { en: "A change begins before the last is committed, so small steps add up to a large one.", zh: "上一次变更未提交就开始下一次，于是几小步合成了一大步。" }
raft-production.mutant.change-before-commit: { en: "The bug of 2015: a leader changes the members before it has committed an entry of its term, so a rival change can come back.", zh: "2015 年的缺陷：领导者尚未提交本任期的条目就变更成员，于是与之竞争的变更可能卷土重来。" }

# Why, and why not
raft-production.why.not_leader: { en: "%{node} is not the leader", zh: "%{node} 不是领导者" }
raft-production.why.leads: { en: "%{node} leads", zh: "%{node} 是领导者" }
raft-production.why.hands_over: { en: "%{node} is handing over", zh: "%{node} 正在交接" }
raft-production.why.changing: { en: "%{node} has not finished a change of members", zh: "%{node} 尚未完成成员变更" }
raft-production.why.leased: { en: "%{node} holds a lease", zh: "%{node} 持有租约" }
raft-production.why.not_leased: { en: "%{node} holds no lease", zh: "%{node} 没有租约" }
raft-production.why.open: { en: "%{node} does not know entry %{index} to be committed", zh: "%{node} 尚不知条目 %{index} 是否已提交" }
raft-production.why.committed: { en: "Entry %{index} is committed at %{node}", zh: "条目 %{index} 在 %{node} 上已提交" }
raft-production.why.loyal: { en: "%{node} takes the leader for alive, and disregards candidates", zh: "%{node} 认为领导者仍在工作，不理会候选者" }
raft-production.why.has: { en: "%{node} is known to have %{count} of %{total} entries", zh: "已知 %{node} 拥有 %{total} 个条目中的 %{count} 个" }
raft-production.why.waived: { en: "%{node} has sent TimeoutNow, and so given up leases for this term", zh: "%{node} 已发出 TimeoutNow，因此本任期不再使用租约" }
raft-production.why.commit: { en: "The commit index of %{node} is %{index}", zh: "%{node} 的提交索引是 %{index}" }
raft-production.why.leaderless: { en: "Nobody leads", zh: "目前没有领导者" }
raft-production.why.lacks: { en: "The leader %{node} does not have this entry", zh: "领导者 %{node} 没有这个条目" }
raft-production.why.tally: { en: "%{node} needs %{quorum} of %{voters}; so far it has %{have}", zh: "%{node} 需要 %{voters} 中的 %{quorum} 台，目前有 %{have}" }
raft-production.why.follows: { en: "As far as %{node} knows, the leader is %{leader}", zh: "%{node} 所知的领导者：%{leader}" }
raft-production.why.unestablished: { en: "%{node} has not yet committed an entry of its term", zh: "%{node} 尚未提交本任期的条目" }
raft-production.why.rule.trial: { en: "A server begins a term only once a quorum says that it would vote for it.", zh: "只有法定人数表示愿意投票，服务器才开启新任期。" }
raft-production.why.rule.votes: { en: "A candidate needs a majority of its voters; in a joint configuration, of the old and of the new.", zh: "候选者需要多数投票者的支持；在联合配置中，新旧两方都要过半。" }
raft-production.why.rule.follower: { en: "A voter stands when its election timeout elapses, or when the leader tells it to.", zh: "投票者在选举超时或领导者要求时才竞选。" }
raft-production.why.rule.no_voter: { en: "Learners and servers outside the configuration do not stand.", zh: "学习者和配置之外的服务器不参加竞选。" }
raft-production.why.rule.transfer: { en: "The successor first gets the whole log, then stands. After an election timeout the leader gives up on it.", zh: "继任者先获得全部日志，再竞选。超过一个选举超时，领导者就放弃转移。" }
raft-production.why.rule.change: { en: "Changes go one after the other, once an entry of the leader's term is committed.", zh: "领导者提交本任期的条目之后，变更才逐个进行。" }
raft-production.why.rule.checked: { en: "An elected leader stays while a quorum answers between one check and the next, and it learns of no higher term.", zh: "只要两次检查之间有法定人数答复，且未得知更高的任期，领导者就留任。" }
raft-production.why.rule.unchecked: { en: "Without CheckQuorum an elected leader stays until it learns of a higher term, whoever answers.", zh: "没有法定人数检查时，无论有谁答复，领导者都留任到得知更高的任期为止。" }
raft-production.why.rule.lease: { en: "The leader counts on nine tenths of the lease, from when it sent a heartbeat that a quorum answered.", zh: "从发出获得法定人数答复的心跳算起，领导者只使用租约时长的九成。" }
raft-production.why.rule.commit: { en: "An entry of the leader's term is committed, with all before it, once a quorum of voters stores it.", zh: "本任期的条目存储到法定人数的投票者上之后，连同之前的条目一起提交。" }
raft-production.why.rule.served: { en: "Only the leader serves clients; others send them on.", zh: "只有领导者为客户端服务，其他服务器将其重定向。" }
raft-production.why.rule.read: { en: "A read waits until a quorum has answered heartbeats sent after it arrived, and an entry of this term is committed.", zh: "读取要等到其后发出的心跳获得法定人数的答复，且本任期已有条目提交。" }

# Ask before you stand
raft-production.pre-vote.title: { en: "Ask before you stand", zh: "先询问，再竞选" }
raft-production.pre-vote.summary: { en: "A server is cut off and comes back, twice. With Pre-Vote nobody notices; without it, the leader falls.", zh: "一台服务器两次被隔离又归来。有预投票时风平浪静；没有时，领导者被迫退位。" }
raft-production.pre-vote.hint: { en: "Under Dials, with “Pre-Vote” off, press “From the start”, and watch the term of n3.", zh: "在“参数”中让“预投票”保持关闭，再点“从头开始就这样”，观察 n3 的任期。" }
raft-production.pre-vote.say.asks: { en: "n3 is cut off, and asks whether it could win. Nobody answers, so it stays in term 1.", zh: "n3 被隔离，于是询问自己能否当选。无人答复，它便留在任期 1。" }
raft-production.pre-vote.say.back: { en: "n3 is back, and follows n1 as before. Now the same without Pre-Vote.", zh: "n3 归来，照旧跟随 n1。现在关闭预投票，再来一次。" }
raft-production.pre-vote.say.climbs: { en: "With every timeout n3 begins a term that it cannot win.", zh: "每次超时，n3 都开启一个它赢不了的任期。" }
raft-production.pre-vote.say.falls: { en: "Its answer to a heartbeat carries that term. n1 steps down, although nothing was wrong with it.", zh: "它对心跳的答复带着这个任期。n1 退位，尽管它并没有问题。" }

# A leader that hears nobody
raft-production.check-quorum.title: { en: "A leader that hears nobody", zh: "收不到消息的领导者" }
raft-production.check-quorum.summary: { en: "Its heartbeats get out, but no answer gets in. Only CheckQuorum ends that.", zh: "心跳发得出去，答复却收不到。只有法定人数检查能结束这种局面。" }
raft-production.check-quorum.hint: { en: "Under Dials, with “CheckQuorum” on, press “From the start”.", zh: "在“参数”中让“法定人数检查”保持启用，再点“从头开始就这样”。" }
raft-production.check-quorum.say.stuck: { en: "n1 cannot commit the write, and its heartbeats keep the others from standing. Now CheckQuorum is switched on.", zh: "n1 无法提交写入，它的心跳又使其他服务器不去竞选。现在启用法定人数检查。" }
raft-production.check-quorum.say.down: { en: "At its next check n1 has heard no quorum, and steps down.", zh: "下一次检查时，n1 发现答复者不足法定人数，于是退位。" }
raft-production.check-quorum.say.done: { en: "The others have elected one of themselves, and the write succeeds.", zh: "其余服务器选出了新的领导者，写入成功。" }

# Stick with the leader
raft-production.sticky.title: { en: "Stick with the leader", zh: "坚持现任领导者" }
raft-production.sticky.summary: { en: "One link breaks. Pre-Vote alone does not protect the leader from a server whose log is as good.", zh: "一条链路断开。面对日志同样新的服务器，仅靠预投票保护不了领导者。" }
raft-production.sticky.hint: { en: "Let it run on, then under Dials switch “Sticky leader” on again.", zh: "继续运行，然后在“参数”中重新启用“领导者黏性”。" }
raft-production.sticky.say.loyal: { en: "n3 hears no leader, and asks n2. But n2 does hear n1, and disregards it. Now that switch goes off.", zh: "n3 收不到领导者的消息，便询问 n2。但 n2 能收到 n1 的消息，不予理会。现在关闭这个开关。" }
raft-production.sticky.say.falls: { en: "n2 only compares logs, and says yes. n3 has replaced a leader that worked.", zh: "n2 只比较日志，于是同意。n3 取代了一位正常工作的领导者。" }

# Reads without the log
raft-production.read-index.title: { en: "Reads without the log", zh: "不写日志的读取" }
raft-production.read-index.summary: { en: "ReadIndex: a round of heartbeats proves that the leader still leads, and nothing is written.", zh: "ReadIndex：一轮心跳证明领导者仍在位，无须写入任何内容。" }
raft-production.read-index.hint: { en: "Under Dials, set “Reads” to “through the log”, and count the entries.", zh: "在“参数”中将“读取方式”设为“经由日志”，数一数条目。" }
raft-production.read-index.say.read: { en: "c1 has written and read. The log has only the no-op and the write: the read took a round of heartbeats.", zh: "c1 完成了写入和读取。日志中只有空操作和那次写入：读取只用了一轮心跳。" }
raft-production.read-index.say.waits: { en: "Behind the wall n2 has taken over and changed x. n1 does not know, but its round goes unanswered, so the next read waits.", zh: "墙的另一边，n2 已接任并修改了 x。n1 并不知情，但它的心跳无人答复，于是下一次读取只能等待。" }
raft-production.read-index.say.fresh: { en: "n1 has learned of the new term, and c1 has got the new value.", zh: "n1 得知了新任期，c1 读到了新值。" }

# Reads on borrowed time
raft-production.lease.title: { en: "Reads on borrowed time", zh: "凭租约读取" }
raft-production.lease.summary: { en: "Under a lease the leader answers at once. It must stop before anybody else can be elected.", zh: "持有租约的领导者立即答复。它必须在别人可能当选之前停止。" }
raft-production.lease.hint: { en: "Under Dials, set “Reads” to “ReadIndex”, and compare how long the read takes.", zh: "在“参数”中将“读取方式”设为 ReadIndex，比较读取的耗时。" }
raft-production.lease.say.fast: { en: "The read took 20 ms, to n1 and back. Whoever answers a heartbeat promises to back nobody else for a while.", zh: "读取耗时 20 毫秒，即到 n1 的一个来回。答复心跳就等于承诺一段时间内不支持别人。" }
raft-production.lease.say.over: { en: "n1 is cut off, and its lease has run out before another term has begun.", zh: "n1 被隔离，它的租约在新任期开始之前已经到期。" }
raft-production.lease.say.next: { en: "Only now is there a new leader.", zh: "直到现在才有新的领导者。" }

# A lease on a slow clock
raft-production.slow-clock.title: { en: "A lease on a slow clock", zh: "慢时钟上的租约" }
raft-production.slow-clock.summary: { en: "The leader's clock runs at half speed. Every rule is kept, and a read is stale.", zh: "领导者的时钟以半速运行。所有规则都被遵守，读取却是陈旧的。" }
raft-production.slow-clock.hint: { en: "Under Dials, set “Reads” to “ReadIndex”, which needs no clock.", zh: "在“参数”中将“读取方式”设为不依赖时钟的 ReadIndex。" }
raft-production.slow-clock.say.both: { en: "The promises have run out, and n2 leads. By the slow clock of n1 the lease still runs.", zh: "承诺已经到期，n2 成为领导者。但按 n1 的慢时钟，租约仍然有效。" }
raft-production.slow-clock.say.stale: { en: "c1 misses the write of c2. Leases promise nothing with such a clock.", zh: "c1 没有读到 c2 的写入。对这样的时钟，租约不作任何保证。" }

# Handing over
raft-production.transfer.title: { en: "Handing over", zh: "交接领导权" }
raft-production.transfer.summary: { en: "A leader that must go names its successor, so that nobody waits for a timeout.", zh: "必须离开的领导者指定继任者，谁也不必等待超时。" }
raft-production.transfer.hint: { en: "Under Dials, switch “Leadership transfer” on again, crash a follower and hand over to it.", zh: "在“参数”中重新启用“领导权转移”，让一位跟随者崩溃，再交接给它。" }
raft-production.transfer.say.quick: { en: "n1 sent TimeoutNow, and 30 ms later n2 leads. Now n2 must go, with transfer switched off.", zh: "n1 发出 TimeoutNow，30 毫秒后 n2 成为领导者。现在关闭领导权转移，让 n2 离任。" }
raft-production.transfer.say.gap: { en: "n2 could only resign. 150 ms later there is still no leader.", zh: "n2 只能直接退位。150 毫秒之后仍然没有领导者。" }

# Learn first, vote later
raft-production.learner.title: { en: "Learn first, vote later", zh: "先学习，后投票" }
raft-production.learner.summary: { en: "A new server with an empty log would enlarge the quorum without helping it. So it begins as a learner.", zh: "日志为空的新服务器会扩大法定人数却帮不上忙，所以它先当学习者。" }
raft-production.learner.hint: { en: "Under Dials, switch “Learn before voting” off, and press “From the start”: the write must wait for n4.", zh: "在“参数”中关闭“先学习再投票”，再点“从头开始就这样”：写入只能等待 n4。" }
raft-production.learner.say.joins: { en: "n3 is down, and n4 is added over a slow link. It has no entry yet, and no vote.", zh: "n3 已停机，n4 经一条慢链路加入。它还没有条目，也没有投票权。" }
raft-production.learner.say.goes: { en: "n1 and n2 are still a majority, and commit a write. Of four voters they would not be.", zh: "n1 和 n2 仍是多数派，提交了一次写入。若有四位投票者，它们就不够了。" }
raft-production.learner.say.votes: { en: "n4 has caught up, and the leader has made it a voter.", zh: "n4 已经追上，领导者将它提升为投票者。" }

# One server at a time
raft-production.one-at-a-time.title: { en: "One server at a time", zh: "每次一台服务器" }
raft-production.one-at-a-time.summary: { en: "The leader is replaced in two steps. Majorities of configurations that differ by one server always meet.", zh: "分两步替换领导者。只差一台服务器的两个配置，其多数派必定相交。" }
raft-production.one-at-a-time.hint: { en: "Under Dials, set “Membership changes” to “joint consensus”, press “From the start”, and compare the logs.", zh: "在“参数”中将“成员变更方式”设为“联合共识”，再点“从头开始就这样”，比较日志。" }
raft-production.one-at-a-time.say.adds: { en: "n4 is to replace n1. First it is added: n1 goes by the entry C before that is committed.", zh: "n4 将替换 n1。先添加它：条目 C 尚未提交，n1 就已遵循它。" }
raft-production.one-at-a-time.say.removes: { en: "Once it is, n1 removes itself. It now leads a cluster in which it does not count.", zh: "提交之后，n1 移除自己。此刻它领导着一个不把自己计算在内的集群。" }
raft-production.one-at-a-time.say.on: { en: "With that committed too, n1 has stepped down, and the others go on.", zh: "这一步也提交后，n1 退位，其余服务器继续工作。" }

# Joint consensus
raft-production.joint.title: { en: "Joint consensus", zh: "联合共识" }
raft-production.joint.summary: { en: "Two of three voters are replaced at once. In between, everything needs a majority of the old and of the new.", zh: "一次替换三位投票者中的两位。过渡期间，一切都需要新旧两方各自的多数派。" }
raft-production.joint.hint: { en: "Under Dials, choose “joint, ended by hand”, press “From the start”, and crash servers while it lasts.", zh: "在“参数”中选择“联合共识，手动结束”，再点“从头开始就这样”，并在此期间让服务器崩溃。" }
raft-production.joint.say.both: { en: "All new voters have the joint entry J, but of the old ones only n1. It is not committed: n2 and n3 could still decide without it.", zh: "所有新投票者都有联合条目 J，旧投票者中却只有 n1 有。它不能提交：n2 和 n3 仍可能绕过它作出决定。" }
raft-production.joint.say.done: { en: "With both majorities J is committed, and after it the new configuration alone.", zh: "两个多数派都具备后，J 得以提交，随后单独的新配置也被提交。" }

# The bug of 2015
raft-production.bug-of-2015.title: { en: "The bug of 2015", zh: "2015 年的缺陷" }
raft-production.bug-of-2015.summary: { en: "Two leaders each change one server, as the dissertation allowed. An acknowledged write is lost.", zh: "两位领导者各变更一台服务器，完全符合论文原文。一次已确认的写入却丢失了。" }
raft-production.bug-of-2015.hint: { en: "Under Rules, switch the rule back on from the start: n2 must first commit its no-op, for which it needs n4.", zh: "在“规则”中从头恢复这条规则：n2 必须先提交空操作，而这需要 n4。" }
raft-production.bug-of-2015.say.adds: { en: "n1 has added n5 to four voters, and crashed. Only n5 got the entry.", zh: "n1 在四位投票者之外添加了 n5，随即崩溃。只有 n5 收到了这个条目。" }
raft-production.bug-of-2015.say.removes: { en: "n2 is elected, and removes n1 at once. With n3 it has two of three, and commits a write.", zh: "n2 当选后立即移除 n1。它与 n3 构成三台中的两台，提交了一次写入。" }
raft-production.bug-of-2015.say.back: { en: "n1 is back with its own configuration, and wins three of five: n1, n4, n5. None of them has the write.", zh: "n1 带着自己的配置归来，赢得五票中的三票：n1、n4、n5。它们都没有那次写入。" }
raft-production.bug-of-2015.say.lost: { en: "The write is overwritten. Each configuration was one step from the first, but two from the other.", zh: "那次写入被覆盖了。两个配置与最初的配置都只差一步，彼此却相差两步。" }

# Two majorities
raft-production.two-majorities.title: { en: "Two majorities", zh: "两个多数派" }
raft-production.two-majorities.summary: { en: "Two voters are replaced without a joint configuration, and one term gets two leaders.", zh: "不经联合配置就替换两位投票者，一个任期出现两位领导者。" }
raft-production.two-majorities.hint: { en: "Under Rules, switch the rule back on from the start.", zh: "在“规则”中从头恢复这条规则。" }
raft-production.two-majorities.say.apart: { en: "One side goes by the new voters, the other by the old.", zh: "一边遵循新的投票者名单，另一边遵循旧的。" }
raft-production.two-majorities.say.two: { en: "Each has a majority of its own: n2 and n4 lead the same term.", zh: "双方各有自己的多数派：n2 和 n4 领导同一个任期。" }

# Two changes at once
raft-production.hasty-changes.title: { en: "Two changes at once", zh: "同时进行两次变更" }
raft-production.hasty-changes.summary: { en: "A leader that is cut off removes both followers, without waiting in between.", zh: "被隔离的领导者接连移除两位跟随者，中间不作等待。" }
raft-production.hasty-changes.hint: { en: "Under Rules, switch the rule back on from the start.", zh: "在“规则”中从头恢复这条规则。" }
raft-production.hasty-changes.say.alone: { en: "The first removal needed a follower. After the second, n1 is its own majority, and commits both.", zh: "第一次移除本需要一位跟随者。第二次之后，n1 自己就是多数派，把两次都提交了。" }
raft-production.hasty-changes.say.split: { en: "n2 and n3 know nothing of it, and commit something else in the same place.", zh: "n2 和 n3 对此一无所知，在同一位置提交了别的内容。" }

# A learner is counted
raft-production.counted-learner.title: { en: "A learner is counted", zh: "学习者被计入多数派" }
raft-production.counted-learner.summary: { en: "A write is committed on a copy that no election asks about.", zh: "写入凭一个选举时无人过问的副本被提交。" }
raft-production.counted-learner.hint: { en: "Under Rules, switch the rule back on from the start.", zh: "在“规则”中从头恢复这条规则。" }
raft-production.counted-learner.say.counts: { en: "n1 and the learner n4 have the write, and n1 takes that for a majority.", zh: "n1 和学习者 n4 拥有这次写入，n1 把这当成了多数派。" }
raft-production.counted-learner.say.lost: { en: "The real majority elects n2, which lacks it.", zh: "真正的多数派选出了没有这次写入的 n2。" }

# A read that nobody confirms
raft-production.unconfirmed-read.title: { en: "A read that nobody confirms", zh: "未经确认的读取" }
raft-production.unconfirmed-read.summary: { en: "A leader answers from its own state, unaware that it was replaced.", zh: "领导者按自己的状态答复，不知道自己已被取代。" }
raft-production.unconfirmed-read.hint: { en: "Under Rules, switch the rule back on from the start.", zh: "在“规则”中从头恢复这条规则。" }
raft-production.unconfirmed-read.say.two: { en: "n2 has taken over and written x. n1 believes that it still leads.", zh: "n2 已接任并写入 x。n1 以为自己仍是领导者。" }
raft-production.unconfirmed-read.say.stale: { en: "It asks nobody, and c1 misses the write.", zh: "它不询问任何服务器，c1 没有读到那次写入。" }

# A read too early in the term
raft-production.early-read.title: { en: "A read too early in the term", zh: "任期内过早的读取" }
raft-production.early-read.summary: { en: "A new leader has every committed entry, but does not yet know which they are.", zh: "新领导者拥有所有已提交的条目，却还不知道是哪些。" }
raft-production.early-read.hint: { en: "Under Rules, switch the rule back on from the start.", zh: "在“规则”中从头恢复这条规则。" }
raft-production.early-read.say.unknown: { en: "n1 has acknowledged a write, and crashed. n2 has the entry, but was not told that it is committed.", zh: "n1 确认一次写入后崩溃。n2 拥有该条目，却不知道它已提交。" }
raft-production.early-read.say.stale: { en: "n3 confirms n2 as leader before it can store the no-op. n2 answers without the write.", zh: "n3 还没能存下空操作，就已确认 n2 是领导者。n2 的答复缺少那次写入。" }

# A lease outlives the handover
raft-production.kept-lease.title: { en: "A lease outlives the handover", zh: "交接后残留的租约" }
raft-production.kept-lease.summary: { en: "The successor waits for no promise to run out, so the old lease is worthless.", zh: "继任者不等承诺到期，旧的租约因而毫无价值。" }
raft-production.kept-lease.hint: { en: "Under Rules, switch the rule back on from the start.", zh: "在“规则”中从头恢复这条规则。" }
raft-production.kept-lease.say.both: { en: "n2 has taken over. n1, cut off just then, still counts on its lease.", zh: "n2 已经接任。恰在此时被隔离的 n1 仍依赖它的租约。" }
raft-production.kept-lease.say.stale: { en: "All clocks are right, and c1 misses the write of c2.", zh: "所有时钟都准确，c1 却没有读到 c2 的写入。" }

# A successor without the log
raft-production.unready-successor.title: { en: "A successor without the log", zh: "缺少日志的继任者" }
raft-production.unready-successor.summary: { en: "It is told to stand too early: it deposes the leader, and loses.", zh: "它过早被要求竞选：使领导者退位，自己又落选。" }
raft-production.unready-successor.hint: { en: "Under Rules, switch the rule back on from the start.", zh: "在“规则”中从头恢复这条规则。" }
raft-production.unready-successor.say.lags: { en: "n3 has missed a write. Now it is to take over.", zh: "n3 错过了一次写入。现在要由它接任。" }
raft-production.unready-successor.say.nobody: { en: "Its term deposes n1, and its log wins no vote. Nobody leads.", zh: "它的任期使 n1 退位，它的日志却赢不到选票。集群没有了领导者。" }

# A question taken for a term
raft-production.binding-question.title: { en: "A question taken for a term", zh: "把询问当成新任期" }
raft-production.binding-question.summary: { en: "PreVote names a term that has not begun. Whoever enters it undoes Pre-Vote.", zh: "PreVote 所带的任期尚未开始。进入该任期，预投票就失去了意义。" }
raft-production.binding-question.hint: { en: "Under Rules, switch the rule back on from the start.", zh: "在“规则”中从头恢复这条规则。" }
raft-production.binding-question.say.asks: { en: "n3 lacks a committed entry, and cannot win. It only asks.", zh: "n3 缺少一个已提交的条目，不可能当选。它只是问一问。" }
raft-production.binding-question.say.falls: { en: "n2 refuses, but enters the term, and so deposes n1.", zh: "n2 拒绝了，却进入了那个任期，使 n1 退位。" }

# A check that never fails
raft-production.old-contact.title: { en: "A check that never fails", zh: "永不失败的检查" }
raft-production.old-contact.summary: { en: "The leader counts answers of long ago, and blocks the cluster.", zh: "领导者把很久以前的答复也算在内，阻塞了整个集群。" }
raft-production.old-contact.hint: { en: "Under Rules, switch the rule back on from the start.", zh: "在“规则”中从头恢复这条规则。" }
raft-production.old-contact.say.first: { en: "No answer reaches n1 any more. It passes its first check rightly, on those from before.", zh: "n1 再也收不到答复。凭此前的答复，它正常通过了第一次检查。" }
raft-production.old-contact.say.second: { en: "It counts them again in the second, and stays. The write is stuck.", zh: "第二次检查时它又把这些答复算上，继续留任。写入卡住了。" }

# Statements
raft-production.order.transfer: { en: "The leader is asked to hand over to %{all}", zh: "要求领导者交接给 %{all}" }
raft-production.order.add: { en: "The leader is asked to add %{all}", zh: "要求领导者加入 %{all}" }
raft-production.order.learner: { en: "The leader is asked to make %{all} a learner", zh: "要求领导者把 %{all} 设为学习者" }
raft-production.order.remove: { en: "The leader is asked to remove %{all}", zh: "要求领导者移除 %{all}" }
raft-production.order.voters: { en: "The leader is asked to make these the voters: %{all}", zh: "要求领导者把投票成员改为 %{all}" }
raft-production.order.finish: { en: "The leader is asked to end the joint consensus", zh: "要求领导者结束联合共识" }
raft-production.order.forget: { en: "%{all} is told to forget its leader", zh: "要求 %{all} 忘记它的领导者" }
