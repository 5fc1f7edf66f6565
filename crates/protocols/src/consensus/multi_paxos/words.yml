
multi-paxos.title: { en: "Multi-Paxos", zh: "Multi-Paxos" }
multi-paxos.summary: { en: "A replicated log whose every slot is decided by Paxos; one leader has its ballot promised for all slots at once, and then needs a single round trip to a majority for each command.", zh: "一份复制日志，每个槽位都由 Paxos 决定；领导者一次就为所有槽位取得对其轮次的承诺，此后每条命令只需与多数派往返一次。" }

# Cards
multi-paxos.role.follower: { en: "Follower", zh: "跟随者" }
multi-paxos.role.candidate: { en: "Candidate", zh: "候选者" }
multi-paxos.role.leader: { en: "Leader", zh: "领导者" }
multi-paxos.badge: { en: "%{round}.%{owner}", zh: "%{round}.%{owner}" }
multi-paxos.ballot: { en: "ballot %{round}.%{owner}", zh: "轮次 %{round}.%{owner}" }
multi-paxos.no_ballot: { en: "no ballot", zh: "无轮次" }
multi-paxos.round: { en: "round %{round}", zh: "第 %{round} 轮" }
multi-paxos.timer.election: { en: "Election timeout", zh: "选举超时" }
multi-paxos.timer.heartbeat: { en: "Heartbeat", zh: "心跳" }
multi-paxos.timer.prepare_retry: { en: "Prepare again", zh: "重发 Prepare" }
multi-paxos.timer.lease: { en: "End of the lease", zh: "租约到期" }
multi-paxos.timer.grant: { en: "End of the lease it has granted", zh: "所授予的租约到期" }
multi-paxos.timer.catch_up: { en: "Ask again for what is missing", zh: "重新请求缺少的槽位" }
multi-paxos.hole: { en: "a hole: nothing accepted", zh: "空槽：未接受任何提案" }
multi-paxos.no_op: { en: "no-op", zh: "空操作" }
multi-paxos.nobody: { en: "nobody", zh: "无" }
multi-paxos.time: { en: "%{time}", zh: "%{time}" }
multi-paxos.at_time: { en: "fires at %{time}", zh: "%{time} 时到期" }

# Messages: what each of them says
multi-paxos.says.prepare: { en: "Phase 1: a candidate asks for a promise, for all slots at once.", zh: "阶段一：候选者请求承诺，一次涵盖所有槽位。" }
multi-paxos.says.promise: { en: "The promise, with what the node has accepted before.", zh: "承诺，并报告此前已接受的提案。" }
multi-paxos.says.accept: { en: "Phase 2: the leader asks to accept a command in a slot.", zh: "阶段二：领导者请求在某个槽位接受一个命令。" }
multi-paxos.says.accepted: { en: "The node has accepted it.", zh: "节点已接受。" }
multi-paxos.says.nack: { en: "The node refuses: it has promised a higher ballot.", zh: "节点拒绝：它已承诺更高的轮次。" }
multi-paxos.says.heartbeat: { en: "A heartbeat: the leader is still there.", zh: "心跳：领导者仍在。" }
multi-paxos.says.heartbeat_reply: { en: "The answer: the leader has its lease.", zh: "答复：授予领导者租约。" }
multi-paxos.says.catch_up: { en: "A node asks for chosen commands that it lacks.", zh: "节点请求自己缺少的已选定命令。" }
multi-paxos.says.chosen: { en: "The commands that it has asked for.", zh: "它所请求的命令。" }

# The inspector and the log matrix
multi-paxos.field.ballot: { en: "Ballot", zh: "轮次" }
multi-paxos.field.promised: { en: "Promised", zh: "已承诺" }
multi-paxos.field.refused: { en: "Refused", zh: "被拒绝" }
multi-paxos.field.leader: { en: "Leader it knows", zh: "已知的领导者" }
multi-paxos.field.from: { en: "From slot", zh: "起始槽位" }
multi-paxos.field.to: { en: "Up to slot", zh: "终止槽位" }
multi-paxos.field.slot: { en: "Slot", zh: "槽位" }
multi-paxos.field.command: { en: "Command", zh: "命令" }
multi-paxos.field.chosen: { en: "Everything chosen up to slot", zh: "全部选定，直到槽位" }
multi-paxos.field.applied: { en: "Applied up to slot", zh: "已应用到槽位" }
multi-paxos.field.last: { en: "Last slot with something accepted", zh: "最后一个有已接受提案的槽位" }
multi-paxos.field.accepted: { en: "Accepted: slot (round) command", zh: "已接受：槽位（轮数）命令" }
multi-paxos.field.entries: { en: "Chosen: slot (round) command", zh: "已选定：槽位（轮数）命令" }
multi-paxos.field.in_flight: { en: "Slots in flight", zh: "在途的槽位" }
multi-paxos.field.queue: { en: "Commands that wait for the window", zh: "等待窗口的命令数" }
multi-paxos.field.stamp: { en: "Clock of the leader", zh: "领导者的时钟" }
multi-paxos.field.lease_until: { en: "Lease until (own clock)", zh: "租约有效至（自身时钟）" }
multi-paxos.promised: { en: "promised", zh: "已承诺" }
multi-paxos.chosen_up_to: { en: "chosen", zh: "已选定" }

# Parameters
multi-paxos.parameter.election_timeout: { en: "Election timeout", zh: "选举超时" }
multi-paxos.parameter.heartbeat: { en: "Heartbeat interval", zh: "心跳间隔" }
multi-paxos.parameter.batch: { en: "Most entries per Chosen", zh: "每次 Chosen 的条目数上限" }
multi-paxos.parameter.window: { en: "Window α: slots in flight", zh: "窗口 α：在途槽位数" }
multi-paxos.parameter.lease: { en: "Lease (0 none)", zh: "租约时长（0 为无）" }

# Notes: phase 1
multi-paxos.election: { en: "%{node} begins ballot %{round}.%{node}, for every slot from %{slot} on: it has heard from no leader for its election timeout, or somebody has ordered it", zh: "%{node} 发起轮次 %{round}.%{node}，涵盖槽位 %{slot} 起的所有槽位：直到选举超时都没有收到领导者的消息，或被人工触发" }
multi-paxos.election.waits: { en: "%{node} does not stand yet: it has granted %{leader} a lease that still runs", zh: "%{node} 暂不竞选：它授予 %{leader} 的租约尚未到期" }
multi-paxos.prepare.bound: { en: "%{node} does not answer %{candidate}, which asks for ballot %{round}.%{candidate}: a lease of %{leader} still runs", zh: "%{node} 不答复请求轮次 %{round}.%{candidate} 的 %{candidate}：%{leader} 的租约尚未到期" }
multi-paxos.promises: { en: "%{node} promises %{candidate} to accept nothing below ballot %{round}.%{candidate}, and reports %{count} proposals that it has accepted from slot %{slot} on", zh: "%{node} 向 %{candidate} 承诺不再接受低于轮次 %{round}.%{candidate} 的提案，并报告自槽位 %{slot} 起已接受的 %{count} 个提案" }
multi-paxos.refuses: { en: "%{node} refuses ballot %{round}.%{sender}: it has promised ballot %{current}.%{owner}", zh: "%{node} 拒绝轮次 %{round}.%{sender}：它已承诺轮次 %{current}.%{owner}" }
multi-paxos.pre_empted: { en: "%{node} gives up its candidacy: as %{because} shows, ballot %{round}.%{owner} is higher", zh: "%{node} 放弃竞选：从 %{because} 得知，轮次 %{round}.%{owner} 更高" }
multi-paxos.stepped_down: { en: "%{node} steps down: as %{because} shows, ballot %{round}.%{owner} is higher", zh: "%{node} 退位：从 %{because} 得知，轮次 %{round}.%{owner} 更高" }
multi-paxos.leader: { en: "%{node} becomes the leader of ballot %{round}.%{node}: a quorum has promised it; new commands get slots from %{slot} on", zh: "%{node} 成为轮次 %{round}.%{node} 的领导者：承诺已达法定人数；新命令从槽位 %{slot} 开始" }
multi-paxos.adopts: { en: "%{node} goes on with slot %{slot}: it proposes again what was accepted there in ballot %{round}.%{owner}, the highest that was reported", zh: "%{node} 继续处理槽位 %{slot}：再次提议此处在轮次 %{round}.%{owner} 被接受的命令，那是所报告的最高轮次" }
multi-paxos.fills: { en: "%{node} proposes a no-op in slot %{slot}, ballot %{round}.%{node}: nobody has reported anything there, so nothing can have been chosen", zh: "%{node} 在槽位 %{slot}（轮次 %{round}.%{node}）提议空操作：没有节点报告此处有任何提案，因此不可能已有选定的值" }

# Notes: phase 2
multi-paxos.proposes.read: { en: "%{node} proposes in slot %{slot}, round %{round}: read %{key}", zh: "%{node} 在槽位 %{slot}（第 %{round} 轮）提议：读取 %{key}" }
multi-paxos.proposes.write: { en: "%{node} proposes in slot %{slot}, round %{round}: %{key} ← %{value}", zh: "%{node} 在槽位 %{slot}（第 %{round} 轮）提议：%{key} ← %{value}" }
multi-paxos.proposes.cas: { en: "%{node} proposes in slot %{slot}, round %{round}: if %{key} = %{old}, then %{key} ← %{new}", zh: "%{node} 在槽位 %{slot}（第 %{round} 轮）提议：若 %{key} = %{old}，则 %{key} ← %{new}" }
multi-paxos.proposes.append: { en: "%{node} proposes in slot %{slot}, round %{round}: add %{value} to the list %{key}", zh: "%{node} 在槽位 %{slot}（第 %{round} 轮）提议：将 %{value} 加到列表 %{key} 末尾" }
multi-paxos.window_full: { en: "%{node} lets %{waiting} commands wait: everything is chosen up to slot %{slot}, and the window allows %{window} more slots", zh: "%{node} 让 %{waiting} 条命令等待：槽位 %{slot} 及之前已全部选定，窗口只允许再有 %{window} 个槽位" }
multi-paxos.accepts: { en: "%{node} accepts the proposal of %{leader} in slot %{slot}, round %{round}", zh: "%{node} 接受 %{leader} 在槽位 %{slot}（第 %{round} 轮）的提案" }
multi-paxos.chosen: { en: "%{node} knows that slot %{slot} is chosen: a quorum has accepted its proposal of round %{round}", zh: "%{node} 得知槽位 %{slot} 已选定：接受其第 %{round} 轮提案的节点已达法定人数" }

# Notes: learning, leases, clients
multi-paxos.catches_up: { en: "%{node} asks %{leader} for the slots %{slot} to %{last}, which are chosen and which it lacks", zh: "%{node} 向 %{leader} 请求槽位 %{slot} 到 %{last}：这些槽位已选定，而它尚未得知" }
multi-paxos.learns: { en: "%{node} learns from %{source} what is chosen in the slots %{slot} to %{last}", zh: "%{node} 从 %{source} 得知槽位 %{slot} 到 %{last} 选定的内容" }
multi-paxos.lease.held: { en: "%{node} holds the lease, until its clock shows %{until}: as long, no other majority is left for phase 1", zh: "%{node} 持有租约，直到它的时钟显示 %{until}：在此之前，没有其他多数派可供第一阶段使用" }
multi-paxos.lease.over: { en: "The lease of %{node} is over: nobody has renewed it in time", zh: "%{node} 的租约到期：没有及时续约" }
multi-paxos.reads: { en: "%{node} answers %{client} by itself under its lease: it reads %{key} from its store, applied up to slot %{slot}", zh: "%{node} 凭租约自行答复 %{client}：从自己的存储中读取 %{key}，存储已应用到槽位 %{slot}" }
multi-paxos.redirected: { en: "%{node} does not serve %{client}: only the leader does; as far as %{node} knows, that is %{leader}", zh: "%{node} 不受理 %{client} 的请求：只有领导者才受理；%{node} 所知的领导者：%{leader}" }

# Properties
multi-paxos.property.agreement: { en: "Agreement", zh: "协定性" }
multi-paxos.property.agreement.says: { en: "At most one value is ever chosen in a slot, and nobody takes another one for chosen.", zh: "一个槽位最多选定一个值，也没有任何节点把别的值当作选定的值。" }
multi-paxos.property.chosen-is-stable: { en: "What is chosen stays", zh: "选定的值不变" }
multi-paxos.property.chosen-is-stable.says: { en: "Once a value is chosen in a slot, every proposal of a higher ballot that anybody accepts there has the same value.", zh: "槽位的值一旦选定，此后在该槽位被接受的任何更高轮次的提案都具有相同的值。" }
multi-paxos.property.promise-kept: { en: "Promises are kept", zh: "信守承诺" }
multi-paxos.property.promise-kept.says: { en: "An acceptor neither accepts nor promises a ballot below one that it has promised, whether it has restarted in between or not.", zh: "接受者绝不接受或承诺低于其已承诺轮次的轮次，无论其间是否重启过。" }
multi-paxos.property.state-machine-safety: { en: "State machine safety", zh: "状态机安全性" }
multi-paxos.property.state-machine-safety.says: { en: "Once a node has applied a sequence of commands, no other node ever applies a different one: one of two sequences is always a prefix of the other.", zh: "一旦某个节点应用了一串命令，其他节点绝不会应用不同的命令串：任意两串中，一串总是另一串的前缀。" }
multi-paxos.property.integrity: { en: "Integrity", zh: "完整性" }
multi-paxos.property.integrity.says: { en: "No node ever applies two different commands in one slot, not even after a restart.", zh: "任何节点都不会在同一槽位先后应用两条不同的命令，重启之后也不会。" }
multi-paxos.property.validity: { en: "Validity", zh: "有效性" }
multi-paxos.property.validity.says: { en: "Only no-ops and what clients have asked for are ever chosen.", zh: "被选定的只有空操作和客户端请求过的命令。" }
multi-paxos.property.fresh-reads: { en: "Fresh reads", zh: "读到最新值" }
multi-paxos.property.fresh-reads.says: { en: "A read that a leader answers under its lease reflects every write acknowledged before, as long as no clock runs fast or slow by more than a twentieth, or is set.", zh: "只要没有时钟快慢超过二十分之一，也没有时钟被拨动，领导者凭租约答复的读操作必定反映此前被确认的每个写操作。" }
multi-paxos.property.leader-elected: { en: "A leader is elected", zh: "选出领导者" }
multi-paxos.property.leader-elected.says: { en: "A majority promises a candidate's ballot: phase 1 is over, for all slots.", zh: "多数派承诺了候选者的轮次：所有槽位的第一阶段就此完成。" }
multi-paxos.property.chosen: { en: "A value is chosen", zh: "选定一个值" }
multi-paxos.property.chosen.says: { en: "A majority of acceptors has accepted one proposal, whether anybody knows it or not.", zh: "多数接受者接受了同一个提案，无论是否有节点得知。" }
multi-paxos.property.value-adopted: { en: "A value is adopted", zh: "沿用已有的值" }
multi-paxos.property.value-adopted.says: { en: "A new leader proposes what others had accepted in the ballot of another leader.", zh: "新领导者提议其他节点在另一位领导者的轮次中已接受的命令。" }
multi-paxos.property.gap-filled: { en: "A gap is filled", zh: "填补空槽" }
multi-paxos.property.gap-filled.says: { en: "A no-op is chosen in a slot in which a new leader has found nothing.", zh: "在新领导者未发现任何提案的槽位，空操作被选定。" }
multi-paxos.property.pipelined: { en: "Pipelining", zh: "流水线" }
multi-paxos.property.pipelined.says: { en: "A leader has two slots or more in flight at once.", zh: "领导者同时有两个或更多槽位在途。" }
multi-paxos.property.caught-up: { en: "A node catches up", zh: "节点追上进度" }
multi-paxos.property.caught-up.says: { en: "A node that lacked chosen slots has got all that it has heard of.", zh: "缺少已选定槽位的节点补齐了它所得知的全部槽位。" }
multi-paxos.property.ballot-pre-empted: { en: "A ballot is pre-empted", zh: "轮次被抢占" }
multi-paxos.property.ballot-pre-empted.says: { en: "A ballot ends without a majority, because a higher one has begun.", zh: "某个轮次因更高的轮次已经发起，未得到多数派便告结束。" }
multi-paxos.property.local-read: { en: "A local read", zh: "本地读" }
multi-paxos.property.local-read.says: { en: "A leader answers a read by itself, under its lease.", zh: "领导者凭租约自行答复读操作。" }
multi-paxos.property.stale-read: { en: "A stale read", zh: "读到旧值" }
multi-paxos.property.stale-read.says: { en: "A leader answers a read by itself and misses an acknowledged write: its lease has outlived what the others granted. Clocks beyond the margin let this happen.", zh: "领导者自行答复读操作，却缺少某个已确认的写操作：它的租约比其他节点授予的更长。时钟偏差超出余量时会发生这种情况。" }
multi-paxos.property.progress: { en: "Progress", zh: "取得进展" }
multi-paxos.property.progress.says: { en: "Once faults stop and a majority is connected, one leader is known to a majority, and everything that it has proposed is chosen.", zh: "故障停止且多数派连通之后，最终会有一位为多数派所知的领导者，且它提议的一切都已选定。" }

# Mutants: what goes wrong
multi-paxos.mutant.forget-promise: { en: "The promise is not kept on disk: after a restart an acceptor listens to ballots that it had promised to refuse.", zh: "承诺没有持久化：接受者重启后会理会它曾承诺拒绝的轮次。" }
multi-paxos.mutant.accept-lower-ballot: { en: "An acceptor accepts what an old leader proposes, although it has promised a higher ballot.", zh: "接受者已承诺更高的轮次，却仍接受旧领导者的提案。" }
multi-paxos.mutant.ignore-accepted: { en: "A new leader proposes values of its own in slots in which others have reported some, although one of these may have been chosen.", zh: "在其他节点已报告提案的槽位，新领导者提议自己的值，而所报告的值可能已经选定。" }
multi-paxos.mutant.forget-accepted: { en: "An acceptor answers without writing what it has accepted to disk, so crashes can lose what already counts as chosen.", zh: "接受者未将所接受的提案写入磁盘就答复，因此崩溃可能丢失已被视为选定的值。" }
multi-paxos.mutant.small-quorum: { en: "A quorum is one node short of a majority, so two quorums need not share a node.", zh: "法定人数比多数派少一个节点，因此两个法定人数集合可能没有交集。" }
multi-paxos.mutant.learn-any-ballot: { en: "A replica takes for chosen whatever it has accepted up to the chosen index, of whatever ballot, although another value may have been chosen since.", zh: "副本把选定索引之前自己接受过的任何提案都当作选定，不论轮次，而此间选定的可能是另一个值。" }
multi-paxos.mutant.skip-gap: { en: "A replica applies what is chosen although an earlier slot is open, and a new leader leaves holes for later commands: not all apply them in the same order.", zh: "较早的槽位尚未选定，副本就应用之后的命令；新领导者还把空槽留给以后的命令：各副本的应用顺序因此不同。" }
multi-paxos.mutant.apply-accepted: { en: "A replica applies what it has accepted without waiting until it is chosen, so that it may execute one command in a slot and later another.", zh: "副本不等命令被选定就应用它已接受的提案，因此可能在同一槽位先后执行两条不同的命令。" }
multi-paxos.mutant.renumber-adopted: { en: "A new leader proposes what it adopts under the next serial number, as if the client had asked again.", zh: "新领导者以下一个序列号提议它沿用的命令，仿佛客户端又请求了一次。" }
multi-paxos.mutant.ignore-lease-expiry: { en: "A leader answers reads by itself whether its lease runs or not, although another may lead by then.", zh: "领导者不论租约是否有效都自行答复读操作，而此时可能已有另一位领导者。" }

# Story: a stable leader
multi-paxos.stable-leader.title: { en: "A stable leader", zh: "稳定的领导者" }
multi-paxos.stable-leader.summary:
  en: "Phase 1 happens once, for every slot of the log at once. From then on a command needs only phase 2: two message delays."
  zh: "第一阶段只进行一次，同时涵盖日志的所有槽位。此后每条命令只需第二阶段：两次消息延迟。"
multi-paxos.stable-leader.hint:
  en: "Open “Space-time” and count the messages of the second write. Then crash n1 and watch phase 1 come back."
  zh: "打开“时空图”，数一数第二次写入的消息。然后让 n1 崩溃，观察第一阶段再次出现。"
multi-paxos.stable-leader.say.boot:
  en: "Five nodes, empty logs, no leader. Each node is proposer, acceptor and learner at once; each slot of the log is an instance of Paxos."
  zh: "五个节点，日志为空，没有领导者。每个节点同时是提议者、接受者和学习者；日志的每个槽位都是一个 Paxos 实例。"
multi-paxos.stable-leader.say.prepare:
  en: "n1 stands: it begins ballot 1.n1, and asks the others to promise it, for slot 1 and all that follow. One Prepare is enough for infinitely many slots."
  zh: "n1 竞选：它发起轮次 1.n1，请其他节点承诺，涵盖槽位 1 及之后的所有槽位。一条 Prepare 就足以覆盖无穷多个槽位。"
multi-paxos.stable-leader.say.leader:
  en: "Two promises and its own make a majority of five. Phase 1 is over; nobody has accepted anything, so n1 is free to propose what clients ask."
  zh: "两个承诺加上它自己的，构成五个节点的多数派。第一阶段完成；没有节点接受过任何提案，因此 n1 可以自由提议客户端请求的命令。"
multi-paxos.stable-leader.say.chosen:
  en: "c1's write went out in an Accept for slot 1, and two Accepted have come back. With n1's own that is a majority: slot 1 is chosen."
  zh: "c1 的写入随槽位 1 的 Accept 发出，两条 Accepted 已返回。加上 n1 自己，已是多数派：槽位 1 选定。"
multi-paxos.stable-leader.say.two-delays:
  en: "The second write took 40 ms: 10 to the leader, two message delays of 10 for phase 2, 10 back. Without a failure no command pays for phase 1 again."
  zh: "第二次写入用了 40 毫秒：到领导者 10 毫秒，第二阶段两次消息延迟各 10 毫秒，返回 10 毫秒。只要没有故障，任何命令都不必再付出第一阶段的代价。"
multi-paxos.stable-leader.say.heartbeat:
  en: "The others learn what is chosen from the next message of the leader: heartbeats and Accepts carry the slot up to which everything is chosen."
  zh: "其他节点从领导者的下一条消息得知选定的内容：心跳和 Accept 都带有“此前全部选定”的槽位。"

# Story: the leader dies
multi-paxos.leader-crash.title: { en: "The leader dies half-way", zh: "领导者半途崩溃" }
multi-paxos.leader-crash.summary:
  en: "The leader crashes when a proposal has reached one other node. The next leader finds it in phase 1 and must go on with it."
  zh: "领导者在提案只到达另一个节点时崩溃。下一任领导者在第一阶段发现它，并且必须继续处理。"
multi-paxos.leader-crash.hint:
  en: "Crash n2 as well before n3 stands: nobody reports slot 2 then. What does n3 do, and what becomes of c1's write?"
  zh: "在 n3 竞选之前让 n2 也崩溃：这样就无人报告槽位 2。n3 会怎么做？c1 的写入会怎样？"
multi-paxos.leader-crash.say.written:
  en: "x = 1 is chosen in slot 1 and answered."
  zh: "x = 1 已在槽位 1 选定并答复。"
multi-paxos.leader-crash.say.half:
  en: "Then n1 loses the links to n3, n4 and n5. Its proposal for slot 2 has reached n2 alone: two of five have accepted it, and it is not chosen."
  zh: "此后 n1 失去通往 n3、n4 和 n5 的链路。它在槽位 2 的提案只到达 n2：五个节点中有两个接受，尚未选定。"
multi-paxos.leader-crash.say.prepare:
  en: "n1 has crashed, and n3 stands with ballot 2.n3. Whoever promises also reports what it has accepted."
  zh: "n1 已崩溃，n3 以轮次 2.n3 竞选。作出承诺的节点同时报告自己已接受的提案。"
multi-paxos.leader-crash.say.adopts:
  en: "n2 has reported slot 2. For all that n3 knows, the value may have been chosen, so n3 proposes this very value again, in its own ballot."
  zh: "n2 报告了槽位 2。就 n3 所知，该值可能已经选定，因此 n3 必须在自己的轮次中再次提议同一个值。"
multi-paxos.leader-crash.say.chosen:
  en: "Now it is chosen, in round 2. Paxos never asks whether it was chosen before; it makes the answer irrelevant."
  zh: "现在它在第 2 轮选定。Paxos 从不追问它之前是否已选定，而是让答案变得无关紧要。"
multi-paxos.leader-crash.say.answered:
  en: "n3 has applied the command of its predecessor and answers the client, which has waited all the time."
  zh: "n3 应用了前任的命令，并答复一直在等待的客户端。"
multi-paxos.leader-crash.say.returns:
  en: "n1 is back. What it had accepted in round 1 does not tell it what is chosen, so it asks, and catches up."
  zh: "n1 恢复运行。它在第 1 轮接受的提案并不能说明什么已选定，于是它发出请求并追上进度。"

# Story: two candidates
multi-paxos.two-candidates.title: { en: "Two candidates, and no split vote", zh: "两个候选者，选票不会被瓜分" }
multi-paxos.two-candidates.summary:
  en: "Two nodes stand at the same instant. In Raft they would split the votes of a term; here each has a ballot of its own, and the higher one wins."
  zh: "两个节点同时竞选。在 Raft 中它们会瓜分同一任期的选票；这里每个候选者有自己的轮次，较高者获胜。"
multi-paxos.two-candidates.hint:
  en: "Let three nodes time out together, or let n1's messages be faster than n2's. Which ballot wins?"
  zh: "让三个节点同时超时，或让 n1 的消息比 n2 的更快。哪个轮次会获胜？"
multi-paxos.two-candidates.say.stand:
  en: "n1 and n2 time out together. Both begin round 1, but ballots are pairs: 1.n1 is lower than 1.n2."
  zh: "n1 和 n2 同时超时。两者的轮数都是 1，但轮次是二元组：1.n1 低于 1.n2。"
multi-paxos.two-candidates.say.both:
  en: "n3, n4 and n5 have promised n1's ballot, and a moment later n2's: a promise forbids lower ballots, not higher ones. n1 itself has promised n2's ballot and stands back."
  zh: "n3、n4 和 n5 先承诺了 n1 的轮次，随即又承诺了 n2 的：承诺只排除更低的轮次，不排除更高的。n1 自己也承诺了 n2 的轮次，退出竞选。"
multi-paxos.two-candidates.say.higher:
  en: "n2 leads after one round trip. Nobody had to wait for a second election."
  zh: "一次往返之后 n2 成为领导者，无需等待第二次选举。"
multi-paxos.two-candidates.say.redirected:
  en: "c1 has asked n1, which redirects it to n2. The write is done."
  zh: "c1 询问的是 n1，n1 将它重定向到 n2。写入完成。"

# Story: the paper's gap
multi-paxos.gaps.title: { en: "Gaps: slots 135 to 140", zh: "空槽：槽位 135 到 140" }
multi-paxos.gaps.summary:
  en: "The example of “Paxos Made Simple”, §3, with its numbers. A new leader knows commands 1–134, 138 and 139; what becomes of 135 to 137 and 140?"
  zh: "《Paxos Made Simple》§3 的例子，数字与原文相同。新领导者知道命令 1–134、138 和 139；135–137 和 140 会怎样？"
multi-paxos.gaps.hint:
  en: "Open the log matrix. Then let n3 crash as well before n2 stands: which slots get no-ops now?"
  zh: "打开日志矩阵。然后在 n2 竞选之前让 n3 也崩溃：现在哪些槽位会得到空操作？"
multi-paxos.gaps.say.knows:
  en: "n1 was the leader and has crashed. n2 knows what is chosen in 1–134, 138 and 139. n3 has accepted a proposal in 135, n4 one in 140; in 136 and 137 only n1 had accepted anything."
  zh: "n1 曾是领导者，现已崩溃。n2 知道 1–134、138 和 139 中选定的内容。n3 接受过 135 的提案，n4 接受过 140 的提案；136 和 137 只有 n1 接受过提案。"
multi-paxos.gaps.say.prepare:
  en: "n2 stands, for slot 135 and everything after it: one Prepare, one promise, for all instances at once."
  zh: "n2 竞选，涵盖槽位 135 及之后的一切：一条 Prepare，一个承诺，同时针对所有实例。"
multi-paxos.gaps.say.bound:
  en: "The promises of n3 and n4 bind n2 in 135 and 140: there it proposes what they have accepted. In 136 and 137 nothing was reported, so nothing can have been chosen; n2 proposes no-ops. New commands begin at 141."
  zh: "n3 和 n4 的承诺使 n2 在 135 和 140 受到约束：它在这两处提议它们已接受的命令。136 和 137 没有任何报告，因此不可能已有选定的值；n2 提议空操作。新命令从 141 开始。"
multi-paxos.gaps.say.phase-2:
  en: "Phase 2 of four instances runs at the same time. Until 136 and 137 are chosen, 138 to 140 cannot be applied, although they are known: commands are applied in order."
  zh: "四个实例的第二阶段同时进行。在 136 和 137 选定之前，即使已知 138–140，也不能应用：命令必须按顺序应用。"
multi-paxos.gaps.say.filled:
  en: "The gap is filled: two commands that do nothing. Everything up to 140 is chosen and applied."
  zh: "空槽已填补：两条什么也不做的命令。直到 140 的一切都已选定并应用。"
multi-paxos.gaps.say.next:
  en: "The next command got slot 141 without any further phase 1."
  zh: "下一条命令直接得到槽位 141，无需再进行第一阶段。"
multi-paxos.gaps.say.returns:
  en: "n1 is back. The commands that it had proposed in 136 and 137 were never chosen; it learns the no-ops instead. Nobody had been told that they were done."
  zh: "n1 恢复运行。它在 136 和 137 提议的命令从未选定，得知的是空操作。此前没有任何客户端被告知它们已完成。"

# Story: pipelining
multi-paxos.window.title: { en: "The window", zh: "窗口" }
multi-paxos.window.summary:
  en: "A leader need not wait for one slot before it proposes the next. How far it may run ahead is the window α."
  zh: "领导者不必等一个槽位选定再提议下一个。它可以领先多远，由窗口 α 决定。"
multi-paxos.window.hint:
  en: "Set the window to 1 and let the four clients write again. Then raise the latency: what does a wide window buy?"
  zh: "将窗口设为 1，让四个客户端再写一次。然后提高延迟：较宽的窗口有什么好处？"
multi-paxos.window.say.full:
  en: "Four commands have come at once, and the window is 2: slots 1 and 2 are in flight, the other two commands wait at the leader."
  zh: "四条命令同时到达，而窗口为 2：槽位 1 和 2 在途，另外两条命令在领导者处等待。"
multi-paxos.window.say.slides:
  en: "Slots 1 and 2 are chosen; the window slides on, and slots 3 and 4 go out."
  zh: "槽位 1 和 2 选定；窗口前移，槽位 3 和 4 发出。"
multi-paxos.window.say.done:
  en: "All four are done, after two round trips of the leader."
  zh: "四条命令全部完成，领导者经历了两次往返。"
multi-paxos.window.say.wide:
  en: "With a window of 8, the next four went out together and were done after one round trip. The price: a leader that dies may leave that many slots undecided, with holes between them."
  zh: "窗口为 8 时，接下来的四条命令一起发出，一次往返便完成。代价是：领导者崩溃时，可能留下同样多未决的槽位，其间还可能有空槽。"

# Story: duelling leaders
multi-paxos.duel.title: { en: "Duelling leaders", zh: "领导者相争" }
multi-paxos.duel.summary:
  en: "n1 and n3 cannot hear each other, but both reach n2. Each deposes the other with a higher ballot, as often as it loses patience. There are no leases."
  zh: "n1 与 n3 收不到对方的消息，但都能与 n2 通信。每一方超时后，都以更高的轮次使对方退位。这里没有租约。"
multi-paxos.duel.hint:
  en: "Watch the bands of the timeline. Then look at the next scenario: the same links, with leases."
  zh: "观察时间线上的色带。然后看下一个场景：同样的链路，但启用租约。"
multi-paxos.duel.say.cut:
  en: "The link between n1 and n3 is gone. n1 leads on, with n2."
  zh: "n1 与 n3 之间的链路断开。n1 继续担任领导者，与 n2 构成多数派。"
multi-paxos.duel.say.deposed:
  en: "n3 heard nothing and began a higher ballot; n2 promised it. The next message of n1 met a Nack, and n1 stepped down at once."
  zh: "n3 收不到领导者的消息，发起了更高的轮次，n2 作出了承诺。n1 的下一条消息遇到 Nack，n1 立即退位。"
multi-paxos.duel.say.again:
  en: "So it goes on: each has to hear of the other's ballot only once, to begin a higher one. Nothing unsafe happens, and between two reigns commands still get through. “Paxos Made Simple” (§2.4) asks for one distinguished proposer for this reason."
  zh: "如此反复：每一方只要得知对方的轮次，就会发起更高的轮次。安全性没有被破坏，两次任职之间仍有命令得以完成。《Paxos Made Simple》（§2.4）正因如此要求只有一个指定的提议者。"
multi-paxos.duel.say.healed:
  en: "With the link back, everybody hears the same leader, and its ballot stays."
  zh: "链路恢复后，所有节点都能收到同一位领导者的消息，它的轮次不再改变。"

# Story: a lease ends the duel
multi-paxos.lease-ends-duel.title: { en: "A lease ends the duel", zh: "租约结束相争" }
multi-paxos.lease-ends-duel.summary:
  en: "The same broken link as before, now with leases: n2 has granted one to n1, and as long as it runs n2 promises nothing to n3."
  zh: "与前一场景相同的断链，但启用租约：n2 已授予 n1 租约，租约有效期间 n2 不向 n3 作任何承诺。"
multi-paxos.lease-ends-duel.hint:
  en: "Click n2 and read why it does not answer n3. Then cut n1 off from n2 as well: how long until n3 leads?"
  zh: "点按 n2，看看它为什么不答复 n3。然后把 n1 与 n2 也切断：多久之后 n3 成为领导者？"
multi-paxos.lease-ends-duel.say.cut:
  en: "n1 and n3 cannot hear each other any more."
  zh: "n1 与 n3 再也收不到对方的消息。"
multi-paxos.lease-ends-duel.say.stands:
  en: "n3 has lost patience and stands, again and again. n2 hears it and keeps silent: it has granted n1 a lease, which every heartbeat renews."
  zh: "n3 超时，一再竞选。n2 能收到它的消息，却不答复：它已授予 n1 租约，而每次心跳都会续约。"
multi-paxos.lease-ends-duel.say.stays:
  en: "Three seconds later n1 still leads. n3's round has climbed all the while."
  zh: "三秒之后 n1 仍是领导者，而 n3 的轮数一直在上升。"
multi-paxos.lease-ends-duel.say.healed:
  en: "The link is back, and n1's first heartbeat meets n3's promise to itself, which is higher: a Nack, and n1 steps down. Ballots only grow."
  zh: "链路恢复，n1 的第一次心跳遇到 n3 对自己作出的更高承诺：收到 Nack，n1 退位。轮次只增不减。"
multi-paxos.lease-ends-duel.say.settled:
  en: "A new leader has a ballot above all of these, and the logs are equal."
  zh: "新领导者的轮次高于此前的一切，各份日志相同。"

# Story: catching up
multi-paxos.catch-up.title: { en: "Catching up after an outage", zh: "停机之后追上进度" }
multi-paxos.catch-up.summary:
  en: "A node misses twelve commands. It hears how far everything is chosen, and asks for what it lacks, four entries at a time."
  zh: "一个节点错过了十二条命令。它得知选定到了哪里，便请求所缺的内容，每次四个条目。"
multi-paxos.catch-up.hint:
  en: "Crash n1 while n5 is catching up. Whom does n5 ask then?"
  zh: "在 n5 追赶期间让 n1 崩溃。这时 n5 会向谁请求？"
multi-paxos.catch-up.say.missed:
  en: "Twelve slots are chosen; n5 was down for all of them."
  zh: "十二个槽位已选定；其间 n5 一直停机。"
multi-paxos.catch-up.say.back:
  en: "n5 restarts with the promise and the log of its disk. It has accepted nothing."
  zh: "n5 重启，从磁盘读回承诺和日志。它没有接受过任何提案。"
multi-paxos.catch-up.say.asks:
  en: "A heartbeat has told n5 that everything is chosen up to slot 12. It asks the leader, and gets the entries in chunks of four."
  zh: "一次心跳告诉 n5：直到槽位 12 已全部选定。它向领导者请求，每次得到四个条目。"
multi-paxos.catch-up.say.caught-up:
  en: "n5 has applied all twelve. What is chosen needs no ballot any more, whoever tells it."
  zh: "n5 已应用全部十二条命令。选定的值不再需要任何轮次，由谁告知都一样。"

# Story: reads under a lease
multi-paxos.lease-read.title: { en: "Reads under a lease", zh: "凭租约读取" }
multi-paxos.lease-read.summary:
  en: "A leader that is sure to be the only one answers reads from its own store. A lease makes it sure, and costs nothing but heartbeats."
  zh: "领导者若能确定自己是唯一的领导者，就可以用自己的存储答复读操作。租约提供这种确定性，代价只是心跳。"
multi-paxos.lease-read.hint:
  en: "Set the lease to 0 and compare how long the read takes, and how many messages it needs."
  zh: "将租约设为 0，比较读操作所需的时间和消息数。"
multi-paxos.lease-read.say.asks:
  en: "n1 leads. Its heartbeats ask for a lease: whoever answers promises nobody else anything for 120 ms."
  zh: "n1 是领导者。它的心跳请求租约：答复者在 120 毫秒内不向其他任何节点作承诺。"
multi-paxos.lease-read.say.held:
  en: "n1 holds the lease of a majority. It counts from when it sent the heartbeat, and on nine tenths of the time only, so that clocks need not run exactly alike."
  zh: "n1 持有多数派授予的租约。它从发出心跳时算起，且只计十分之九的时间，因此时钟不必完全同步走时。"
multi-paxos.lease-read.say.local:
  en: "c2's read was answered after one round trip to n1. It has no slot in the log, and no other node was asked."
  zh: "c2 的读操作与 n1 往返一次便得到答复。它在日志中没有槽位，也没有询问其他节点。"
multi-paxos.lease-read.say.renewed:
  en: "Every heartbeat renews the lease. It ends by itself when the leader loses touch with a majority."
  zh: "每次心跳都会续约。领导者与多数派失去联系时，租约自行到期。"

# Story: a paused leader
multi-paxos.paused-leader.title: { en: "A pause outlives the lease", zh: "暂停超过租约" }
multi-paxos.paused-leader.summary:
  en: "The leader stops for a while, as a long garbage collection does, with a read waiting. When it wakes up, another leads; it must not answer from its store."
  zh: "领导者像长时间垃圾回收那样停顿，其间有一个读操作在等待。它恢复时已另有领导者，绝不能用自己的存储答复。"
multi-paxos.paused-leader.hint:
  en: "Make the pause shorter, so that the lease still runs when n1 wakes up. Who answers then, and is the answer right?"
  zh: "缩短暂停，使 n1 恢复时租约仍有效。这时由谁答复？答案正确吗？"
multi-paxos.paused-leader.say.paused:
  en: "n1 is paused. c1's read is on its way to it and will wait there."
  zh: "n1 已暂停。c1 的读操作正在前往 n1 的途中，将在那里等待。"
multi-paxos.paused-leader.say.waits:
  en: "n2 is ordered to stand, and does not: it has granted n1 a lease, and its own promise would be one of the majority. It will stand as soon as the grant ends."
  zh: "n2 被人工触发竞选，但它没有照办：它已授予 n1 租约，而它自己的承诺也算多数派之一。授予一到期，它就会竞选。"
multi-paxos.paused-leader.say.taken-over:
  en: "The grants have ended, on all nodes at about the same time, and n2 leads."
  zh: "各节点授予的租约几乎同时到期，n2 成为领导者。"
multi-paxos.paused-leader.say.written:
  en: "x = 2 is chosen and acknowledged."
  zh: "x = 2 已选定并得到确认。"
multi-paxos.paused-leader.say.refused:
  en: "n1 has woken up, and its first deed was c1's read. Its clock told it that the lease was over, so it did not answer but proposed; a Nack deposed it."
  zh: "n1 恢复，首先处理的就是 c1 的读操作。它的时钟表明租约已到期，因此它没有直接答复，而是发起提案；随后 Nack 使它退位。"
multi-paxos.paused-leader.say.answered:
  en: "c1 has asked again and has got the new value."
  zh: "c1 再次询问，得到了新值。"

# Story: the end of a lease ignored
multi-paxos.ignored-expiry.title: { en: "The end of the lease ignored", zh: "忽略租约到期" }
multi-paxos.ignored-expiry.summary:
  en: "The same pause with that rule switched off: the old leader answers from its store, and the client reads an old value."
  zh: "同样的暂停，但去掉了这条规则：旧领导者用自己的存储答复，客户端读到旧值。"
multi-paxos.ignored-expiry.hint:
  en: "Open “History” and let the verdicts judge what the clients saw."
  zh: "打开“历史”，对客户端所见的结果作出判定。"
multi-paxos.ignored-expiry.say.written:
  en: "n2 leads, and x = 2 is acknowledged. n1 sleeps, with c1's read before it."
  zh: "n2 是领导者，x = 2 已得到确认。n1 仍处于暂停，c1 的读操作在等待它。"
multi-paxos.ignored-expiry.say.stale:
  en: "n1 has answered x = 1, after c2 was told that x = 2: a read went back in time."
  zh: "在 c2 得知 x = 2 之后，n1 答复了 x = 1：读操作回到了过去。"

# Story: clocks beyond the margin
multi-paxos.clock-drift.title: { en: "Clocks beyond the margin", zh: "时钟超出余量" }
multi-paxos.clock-drift.summary:
  en: "Leases trust clocks, within a margin of a tenth. Here the leader's clock is far too slow and the others' are far too fast, and its lease outlives what they granted."
  zh: "租约在十分之一的余量之内信任时钟。这里领导者的时钟过慢，其他节点的时钟过快，它的租约比其他节点授予的更长。"
multi-paxos.clock-drift.hint:
  en: "Let them be fast and slow by a twentieth instead: the margin is made for that."
  zh: "改为只快慢二十分之一试试：余量正是为此而设。"
multi-paxos.clock-drift.say.cut:
  en: "n1's clock is slow by two fifths, all others are fast by half. n1 holds a lease of 240 ms when it is cut off together with c1."
  zh: "n1 的时钟慢五分之二，其他节点的快一半。n1 持有 240 毫秒的租约，此时它与 c1 一起断网。"
multi-paxos.clock-drift.say.expired:
  en: "On the fast clocks the grants have ended, and n2 leads."
  zh: "按照走快的时钟，授予的租约已到期，n2 成为领导者。"
multi-paxos.clock-drift.say.both:
  en: "x = 2 is acknowledged, and on n1's slow clock its lease still runs."
  zh: "x = 2 已得到确认，而按 n1 走慢的时钟，它的租约仍有效。"
multi-paxos.clock-drift.say.stale:
  en: "n1 has answered x = 1. Agreement holds, because it never depends on time; what leases promise does."
  zh: "n1 答复了 x = 1。协定性依然成立，因为它从不依赖时间；而租约的承诺依赖时间。"

# Story: a nack
multi-paxos.nack.title: { en: "A nack deposes a leader", zh: "Nack 使领导者退位" }
multi-paxos.nack.summary:
  en: "n5 has promised ballot 7.n5 long ago. n1 wins a majority without it, and is told all the same."
  zh: "n5 早已承诺轮次 7.n5。n1 没有它也能得到多数派，却仍被告知。"
multi-paxos.nack.hint:
  en: "Crash n5 before n1 stands: does anybody miss it? Then restart it."
  zh: "在 n1 竞选之前让 n5 崩溃：会有影响吗？然后让它重启。"
multi-paxos.nack.say.prepare:
  en: "n1 stands with ballot 1.n1: it knows of no higher one."
  zh: "n1 以轮次 1.n1 竞选：它不知道更高的轮次。"
multi-paxos.nack.say.leader:
  en: "n2 and n3 have promised: n1 leads."
  zh: "n2 和 n3 作出承诺：n1 成为领导者。"
multi-paxos.nack.say.deposed:
  en: "n5's Nack names ballot 7.n5. A higher ballot may be on its way to a majority, so n1 steps down at once."
  zh: "n5 的 Nack 指出轮次 7.n5。更高的轮次可能正在取得多数派，因此 n1 立即退位。"
multi-paxos.nack.say.higher:
  en: "n1 stands again, and now it knows better: ballot 8.n1."
  zh: "n1 再次竞选，这次它已知情：轮次 8.n1。"
multi-paxos.nack.say.works:
  en: "All five promise and accept. The write is done."
  zh: "五个节点全部承诺并接受。写入完成。"

# Story: a gap that is skipped
multi-paxos.skipped-gap.title: { en: "A gap that is skipped", zh: "跳过空槽" }
multi-paxos.skipped-gap.summary:
  en: "The paper's gap with the rule switched off: replicas apply what they know, holes or not, and the new leader gives 136 and 137 to the next commands."
  zh: "论文中的空槽，但去掉了这条规则：副本不管有无空槽都应用已知的命令，新领导者把 136 和 137 留给接下来的命令。"
multi-paxos.skipped-gap.hint:
  en: "Compare the stores of n2 and n3 in “Details”."
  zh: "在“详情”中比较 n2 和 n3 的存储。"
multi-paxos.skipped-gap.say.skipped:
  en: "n2 leads. It has applied 138 and 139 without waiting for 135 to 137, and holds back no-ops."
  zh: "n2 是领导者。它没有等待 135–137 就应用了 138 和 139，也没有提议空操作。"
multi-paxos.skipped-gap.say.late:
  en: "The two writes of c1 are chosen in slots 136 and 137. n2 has applied them after slot 140."
  zh: "c1 的两次写入在槽位 136 和 137 选定。n2 在槽位 140 之后才应用它们。"
multi-paxos.skipped-gap.say.differ:
  en: "The others have applied them in their places. All agree on what is chosen in each slot, and yet their state machines have seen different sequences."
  zh: "其他节点按原位置应用了它们。所有节点对每个槽位选定的值意见一致，但各状态机经历的命令序列并不相同。"

# Story: the ladder
multi-paxos.ladder.title: { en: "The ladder: one script for many protocols", zh: "对照：同一脚本用于多种协议" }
multi-paxos.ladder.summary:
  en: "A leader crashes, the network divides, and heals. The script uses only statements that Raft accepts too: change its first line and compare."
  zh: "领导者崩溃，网络分区，随后恢复。脚本只使用 Raft 也接受的语句：修改第一行即可比较。"
multi-paxos.ladder.hint:
  en: "Copy the scenario, put “protocol raft” in its first line, and compare elections, messages and waiting times."
  zh: "复制该场景，将第一行改为“protocol raft”，比较选举次数、消息数和等待时间。"
multi-paxos.ladder.say.crash:
  en: "One write is done. Now the leader crashes."
  zh: "一次写入已完成。现在领导者崩溃。"
multi-paxos.ladder.say.goes-on:
  en: "Another node leads, and the next write is done, too. The client had to find the new leader."
  zh: "另一个节点成为领导者，下一次写入也已完成。客户端须自行找到新领导者。"
multi-paxos.ladder.say.divided:
  en: "The network divides two against three. c1 is with the two and c2 with the three; only one side has a majority."
  zh: "网络以二对三分区。c1 在两个节点一侧，c2 在三个节点一侧；只有一侧拥有多数派。"
multi-paxos.ladder.say.healed:
  en: "The network heals."
  zh: "网络恢复。"
multi-paxos.ladder.say.settled:
  en: "Both clients have their answers, and all nodes have the same log."
  zh: "两个客户端都得到了答复，所有节点的日志相同。"

# Why, and why not: what is so
multi-paxos.why.is_down: { en: "%{node} is down", zh: "%{node} 已停机" }
multi-paxos.why.not_leader.follower: { en: "%{node} is not the leader: it is a follower", zh: "%{node} 不是领导者：它是跟随者" }
multi-paxos.why.not_leader.candidate: { en: "%{node} is not the leader: it is a candidate, in %{ballot}", zh: "%{node} 不是领导者：它是候选者，%{ballot}" }
multi-paxos.why.leads: { en: "%{node} is the leader, in %{ballot}", zh: "%{node} 是领导者，%{ballot}" }
multi-paxos.why.could_win: { en: "%{node} would lead if it stood now, in %{ballot}", zh: "%{node} 若现在竞选，会成为领导者，%{ballot}" }
multi-paxos.why.could_not_win: { en: "%{node} would not lead if it stood now, in %{ballot}", zh: "%{node} 若现在竞选，无法成为领导者，%{ballot}" }
multi-paxos.why.can_choose: { en: "What %{node} proposes now can be chosen", zh: "%{node} 现在提议的命令可以选定" }
multi-paxos.why.cannot_choose: { en: "Nothing that %{node} proposes now can be chosen", zh: "%{node} 现在提议的命令都无法选定" }
multi-paxos.why.pipeline: { en: "%{node} waits for slot %{slot} to be chosen", zh: "%{node} 正等待槽位 %{slot} 选定" }
multi-paxos.why.reads: { en: "%{node} answers reads by itself", zh: "%{node} 自行答复读操作" }
multi-paxos.why.no_reads: { en: "%{node} does not answer reads by itself: they go through the log", zh: "%{node} 不自行答复读操作：它们要经过日志" }
multi-paxos.why.behind: { en: "%{node} lacks slots that are chosen: %{slot} to %{last}, or some of them", zh: "%{node} 缺少已选定的槽位：%{slot} 到 %{last} 中的全部或部分" }
multi-paxos.why.chosen: { en: "Slot %{slot} is chosen, and %{node} knows it", zh: "槽位 %{slot} 已选定，%{node} 也已得知" }
multi-paxos.why.chosen_unheard: { en: "What %{node} has accepted in slot %{slot} is chosen, but %{node} does not know it yet", zh: "%{node} 在槽位 %{slot} 接受的提案已选定，但 %{node} 尚未得知" }
multi-paxos.why.superseded: { en: "In slot %{slot} another value is chosen than %{node} has accepted", zh: "槽位 %{slot} 选定的值与 %{node} 所接受的不同" }
multi-paxos.why.unchosen: { en: "Slot %{slot} is not chosen, as far as anybody knows", zh: "就所有节点所知，槽位 %{slot} 尚未选定" }
multi-paxos.why.hole: { en: "%{node} has a hole in slot %{slot}", zh: "%{node} 的槽位 %{slot} 是空槽" }
multi-paxos.why.absent: { en: "%{node} has nothing in slot %{slot} or after it", zh: "%{node} 在槽位 %{slot} 及之后没有任何提案" }
multi-paxos.why.applied: { en: "%{node} has applied slot %{slot}", zh: "%{node} 已应用槽位 %{slot}" }
multi-paxos.why.not_applied: { en: "%{node} has not applied slot %{slot}", zh: "%{node} 尚未应用槽位 %{slot}" }
multi-paxos.why.queued: { en: "The command waits at %{node} until the window has room", zh: "该命令在 %{node} 处等待窗口腾出位置" }

# Why, and why not: rules
multi-paxos.why.rule.down: { en: "A node that is down neither promises nor accepts nor answers. Once restarted, it is a follower with the promise and the log of its disk.", zh: "停机的节点既不承诺，也不接受或答复。重启后它是跟随者，承诺和日志均来自磁盘。" }
multi-paxos.why.rule.paused: { en: "A node that is paused does nothing. What reaches it waits until the pause ends, its timers too.", zh: "暂停的节点不做任何事。到达它的一切，包括计时器到期，都要等到暂停结束。" }
multi-paxos.why.rule.stands: { en: "A follower stands only when its election timeout elapses. Whenever it hears its leader or promises a ballot, the timeout starts afresh.", zh: "跟随者只有在选举超时到期时才竞选。每当它收到领导者的消息或承诺一个轮次，超时便重新开始计时。" }
multi-paxos.why.rule.promises: { en: "The promises of %{quorum} of the %{total} nodes make a leader. A node promises a ballot unless it has promised a higher one, or a lease that it has granted still runs.", zh: "%{total} 个节点中有 %{quorum} 个承诺即成为领导者。节点会承诺一个轮次，除非它已承诺更高的轮次，或它授予的租约尚未到期。" }
multi-paxos.why.rule.promise: { en: "An acceptor accepts nothing in a ballot below the one that it has promised. Promises are on disk, and only grow.", zh: "接受者不接受低于其已承诺轮次的任何提案。承诺记录在磁盘上，只增不减。" }
multi-paxos.why.rule.chosen: { en: "A value is chosen once %{quorum} of the %{total} nodes have accepted it in one ballot.", zh: "%{total} 个节点中有 %{quorum} 个在同一轮次接受了某个值，该值即选定。" }
multi-paxos.why.rule.window: { en: "A new command is proposed at most %{window} slots beyond the last slot up to which everything is chosen.", zh: "新命令最多只能在“此前全部选定”的槽位之后 %{window} 个槽位之内提议。" }
multi-paxos.why.rule.reads: { en: "A leader answers reads by itself while a majority has granted it a lease, and once it has applied everything that may have been chosen before it led.", zh: "领导者在多数派授予它租约期间，并且已应用它任职之前可能选定的一切之后，才自行答复读操作。" }
multi-paxos.why.rule.catch_up: { en: "What the leader says to be chosen is learned from the proposal of its own ballot, where that was accepted. Where it was not, the node asks the leader.", zh: "领导者宣布选定的槽位，若节点接受过其本轮次的提案，便由该提案得知；否则节点向领导者请求。" }
multi-paxos.why.rule.learn: { en: "Acceptors answer the leader alone, and it tells the others up to which slot everything is chosen. What was accepted in an older ballot may not be what is chosen.", zh: "接受者只答复领导者，由它告知其他节点直到哪个槽位已全部选定。在较旧轮次接受的提案未必是选定的值。" }
multi-paxos.why.rule.holes: { en: "A log may have holes, because slots are decided independently. A new leader fills those in which nothing is reported with no-ops.", zh: "各槽位独立决定，因此日志可能有空槽。新领导者用空操作填补没有任何报告的空槽。" }
multi-paxos.why.rule.propose: { en: "Only the leader proposes, and it uses slots in order.", zh: "只有领导者发起提案，并按顺序使用槽位。" }
multi-paxos.why.rule.apply: { en: "A node applies commands in the order of slots, up to the first slot that it does not know to be chosen.", zh: "节点按槽位顺序应用命令，直到第一个尚不知已选定的槽位为止。" }
multi-paxos.why.rule.answer: { en: "Only the leader serves clients. It answers once the slot with the command is chosen and everything up to it is applied, or at once if it may read by itself.", zh: "只有领导者受理客户端的请求。包含该命令的槽位选定且此前的一切均已应用之后，它才答复；若可以自行读取，则立即答复。" }

# Why, and why not: nodes and what lies between them
multi-paxos.why.running: { en: "%{count} of %{total} nodes run, and a quorum is %{quorum}", zh: "%{total} 个节点中有 %{count} 个在运行，法定人数为 %{quorum}" }
multi-paxos.why.no_leader: { en: "There is no leader; %{count} of %{total} nodes run, and it takes %{quorum} promises", zh: "没有领导者；%{total} 个节点中有 %{count} 个在运行，需要 %{quorum} 个承诺" }
multi-paxos.why.next_timeout: { en: "The next election timeout is that of %{node}, at %{time}", zh: "下一个到期的是 %{node} 的选举超时，在 %{time}" }
multi-paxos.why.has_promised: { en: "%{node} has promised: %{ballot}", zh: "%{node} 已承诺：%{ballot}" }
multi-paxos.why.leads_higher: { en: "%{node} leads a higher ballot: %{ballot}", zh: "%{node} 是更高轮次的领导者：%{ballot}" }
multi-paxos.why.knows_up_to: { en: "%{node} knows everything to be chosen up to slot %{slot}", zh: "%{node} 知道直到槽位 %{slot} 已全部选定" }

# Why, and why not: leaders and leases
multi-paxos.why.heard: { en: "%{node} hears %{leader}, the leader of %{ballot}", zh: "%{node} 能收到 %{leader} 的消息，它是领导者：%{ballot}" }
multi-paxos.why.heard.silent: { en: "%{leader} leads %{ballot}, but nothing that it sends reaches %{node} now", zh: "%{leader} 是领导者（%{ballot}），但它的消息现在无法到达 %{node}" }
multi-paxos.why.heard.over: { en: "%{node} has heard %{leader} as the leader of %{ballot}, but %{leader} does not lead it any more", zh: "%{node} 所知的领导者是 %{leader}（%{ballot}），但它已不再是领导者" }
multi-paxos.why.heard.nobody: { en: "%{node} has not heard a leader of %{ballot}", zh: "%{node} 没有收到过领导者的消息：%{ballot}" }
multi-paxos.why.timeout: { en: "The election timeout of %{node} has run since %{since} and elapses at %{time}", zh: "%{node} 的选举超时从 %{since} 开始计时，%{time} 到期" }
multi-paxos.why.bound: { en: "%{node} has granted a lease, or may have before it restarted, and promises nothing until %{time}", zh: "%{node} 已授予租约（或在重启之前可能授予过），在 %{time} 之前不作承诺" }
multi-paxos.why.holds_lease: { en: "%{node} holds the lease itself and promises nobody anything", zh: "%{node} 自己持有租约，不向任何节点作承诺" }
multi-paxos.why.eager: { en: "Its timeout has elapsed meanwhile: it stands as soon as the lease is over, unless it hears a leader before", zh: "其间它的超时已到：租约一到期它就竞选，除非在此之前收到领导者的消息" }
multi-paxos.why.promises_possible: { en: "It could get %{count} of %{total} promises now, its own included, and needs %{quorum}", zh: "它现在最多能得到 %{total} 个承诺中的 %{count} 个（包括自己的），需要 %{quorum} 个" }
multi-paxos.why.promises: { en: "It has %{count} of %{total} promises, its own included, and needs %{quorum}", zh: "它已得到 %{total} 个承诺中的 %{count} 个（包括自己的），需要 %{quorum} 个" }
multi-paxos.why.promises_due: { en: "The promises of these may still come: %{nodes}", zh: "以下节点的承诺可能还会到来：%{nodes}" }
multi-paxos.why.may_win: { en: "With all that can still come it would have %{count} promises: enough for %{quorum}", zh: "加上还可能得到的，它将有 %{count} 个承诺，达到所需的 %{quorum} 个" }
multi-paxos.why.will_not_win: { en: "With all that can still come it would have %{count} promises: fewer than %{quorum}", zh: "加上还可能得到的，它也只有 %{count} 个承诺，少于所需的 %{quorum} 个" }
multi-paxos.why.stands_again: { en: "If it does not lead by %{time}, it begins a higher ballot", zh: "若到 %{time} 仍未成为领导者，它会发起更高的轮次" }
multi-paxos.why.promised_by: { en: "%{count} of %{total} disks hold a promise of %{ballot}, and it took %{quorum}: %{nodes}", zh: "%{total} 个节点中有 %{count} 个的磁盘记录着对它的承诺（%{ballot}），需要 %{quorum} 个：%{nodes}" }
multi-paxos.why.led_since: { en: "It has led since %{time}", zh: "它从 %{time} 起担任领导者" }
multi-paxos.why.reaches: { en: "%{count} of %{total} nodes would accept what it proposes, itself included, and a quorum is %{quorum}", zh: "%{total} 个节点中有 %{count} 个（包括自己）会接受它的提案，法定人数为 %{quorum}" }
multi-paxos.why.in_flight: { en: "In flight at %{node}: the slots %{slots}", zh: "%{node} 在途的槽位：%{slots}" }
multi-paxos.why.window: { en: "At %{node} %{waiting} commands wait: the next slot is %{slot}, and the window ends with slot %{last}", zh: "%{node} 处有 %{waiting} 条命令等待：下一个槽位是 %{slot}，窗口止于槽位 %{last}" }
multi-paxos.why.no_lease: { en: "There are no leases in this run", zh: "此次模拟没有租约" }
multi-paxos.why.lease: { en: "The lease of %{node} runs until its clock shows %{time}; it shows %{clock}", zh: "%{node} 的租约有效至其时钟显示 %{time}；现在显示 %{clock}" }
multi-paxos.why.grants_over: { en: "%{node} can no longer count on the grants of: %{nodes}", zh: "%{node} 不能再依靠以下节点的授予：%{nodes}" }
multi-paxos.why.recovering: { en: "Up to slot %{slot} something may have been chosen before it led; %{node} has applied up to slot %{applied}", zh: "直到槽位 %{slot}，在它任职之前都可能有选定的值；%{node} 已应用到槽位 %{applied}" }
multi-paxos.why.fetching: { en: "%{node} has asked for them and waits for the answer", zh: "%{node} 已发出请求，正在等待答复" }

# Why, and why not: slots
multi-paxos.why.copies: { en: "%{count} of %{total} nodes have this value in slot %{slot}, and a quorum is %{quorum}: %{nodes}", zh: "%{total} 个节点中有 %{count} 个在槽位 %{slot} 持有该值，法定人数为 %{quorum}：%{nodes}" }
multi-paxos.why.knows_chosen: { en: "%{node} knows what is chosen in slot %{slot}", zh: "%{node} 知道槽位 %{slot} 选定的值" }
multi-paxos.why.older_ballot: { en: "%{node} has accepted it in %{ballot}; %{leader} leads %{current}, so that %{node} has to ask", zh: "%{node} 是在%{ballot} 接受的，而 %{leader} 是%{current} 的领导者，因此 %{node} 必须请求" }
multi-paxos.why.accepted: { en: "%{leader} knows that %{count} of %{total} nodes have accepted its proposal in slot %{slot}, %{ballot}, and needs %{quorum}", zh: "%{leader} 得知 %{total} 个节点中有 %{count} 个接受了它在槽位 %{slot} 的提案（%{ballot}），需要 %{quorum} 个" }
multi-paxos.why.not_proposed: { en: "%{node}, the leader of %{ballot}, has nothing in flight in slot %{slot}", zh: "领导者 %{node}（%{ballot}）在槽位 %{slot} 没有在途的提案" }
multi-paxos.why.unanswered: { en: "%{node} can reach these and waits for them to accept slot %{slot}: %{nodes}", zh: "%{node} 能与以下节点通信，正等待它们接受槽位 %{slot}：%{nodes}" }
multi-paxos.why.accepted_by: { en: "In slot %{slot} these have accepted something: %{nodes}", zh: "在槽位 %{slot} 接受过提案的节点：%{nodes}" }
multi-paxos.why.next_slot: { en: "The next command of %{node} gets slot %{next}", zh: "%{node} 的下一条命令将得到槽位 %{next}" }
multi-paxos.why.waits_for_hole: { en: "First comes slot %{first}, and that is a hole", zh: "前面还有槽位 %{first}，而它是空槽" }
multi-paxos.why.waits_for_slot: { en: "First comes slot %{first}, which %{node} does not know to be chosen", zh: "前面还有槽位 %{first}，%{node} 尚不知其已选定" }

# Why, and why not: operations
multi-paxos.why.redirects: { en: "%{node} is not the leader; it refers %{client} to %{leader}", zh: "%{node} 不是领导者；它将 %{client} 重定向到 %{leader}" }
multi-paxos.why.redirects.nowhere: { en: "%{node} is not the leader, and knows of none that it could refer %{client} to", zh: "%{node} 不是领导者，也不知道应将 %{client} 重定向到哪里" }
multi-paxos.why.holds: { en: "Slot %{slot} at %{node} holds the command, accepted in %{ballot}", zh: "%{node} 的槽位 %{slot} 包含该命令，接受于%{ballot}" }
multi-paxos.why.done: { en: "%{node} has applied the command with slot %{slot}; only the answer is missing, and a leader that has applied it gives it again when asked", zh: "%{node} 已通过槽位 %{slot} 应用该命令；只缺答复，已应用它的领导者被再次询问时会重新答复" }
multi-paxos.why.patience: { en: "Without an answer, %{client} asks the next node after %{retry}, and gives up %{give_up} after the invocation", zh: "若得不到答复，%{client} 在 %{retry} 后询问下一个节点，并在发起 %{give_up} 后放弃" }

# The board
multi-paxos.queue: { en: "Waiting", zh: "等待中" }
multi-paxos.says.queue: { en: "Commands that wait until the window has room; number 1 is next.", zh: "等待窗口腾出空位的命令；1 号最先。" }
multi-paxos.gauge: { en: "Slots in flight: %{flying}; waiting: %{waiting}; window: %{window}", zh: "在途槽位：%{flying}；等待：%{waiting}；窗口：%{window}" }
