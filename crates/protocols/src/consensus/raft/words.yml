
raft.title: { en: "Raft", zh: "Raft" }
raft.summary: { en: "Servers elect one leader; the leader orders the clients' commands in a log and replicates it to all; an entry of the leader's own term is committed once a majority has stored it.", zh: "服务器选举出唯一的领导者；领导者将客户端的命令排入日志并复制到所有服务器；领导者当前任期的条目存储到多数派后即可提交。" }

# Cards
raft.role.follower: { en: "Follower", zh: "跟随者" }
raft.role.candidate: { en: "Candidate", zh: "候选者" }
raft.role.leader: { en: "Leader", zh: "领导者" }
raft.term: { en: "term %{term}", zh: "任期 %{term}" }
raft.timer.election: { en: "Election timeout", zh: "选举超时" }
raft.timer.heartbeat: { en: "Heartbeat", zh: "心跳" }
raft.timer.vote_retry: { en: "Vote retry", zh: "投票请求重发" }
raft.no_op: { en: "no-op", zh: "空操作" }
raft.nobody: { en: "nobody", zh: "无" }

# Messages: what each of them says
raft.says.request_vote: { en: "A candidate asks for a vote.", zh: "候选者请求投票。" }
raft.says.vote: { en: "The answer: + the vote is granted, − it is refused.", zh: "答复：+ 同意，− 拒绝。" }
raft.says.append: { en: "The leader sends entries of its log.", zh: "领导者发送日志条目。" }
raft.says.appended: { en: "The answer, to a heartbeat too: + the logs match, − they do not, or the leader's term is over.", zh: "对日志条目或心跳的答复：+ 日志匹配，− 不匹配，或领导者的任期已过。" }
raft.says.heartbeat: { en: "A heartbeat: the leader is still there, and has no new entries.", zh: "心跳：领导者仍在，没有新的日志条目。" }

# The inspector and the log matrix
raft.field.term: { en: "Term", zh: "任期" }
raft.field.last: { en: "Last entry (index, term)", zh: "最后的日志条目（索引, 任期）" }
raft.field.vote: { en: "Vote", zh: "投票" }
raft.field.voted_for: { en: "Voted for", zh: "已投票给" }
raft.field.leader: { en: "Leader it knows", zh: "已知的领导者" }
raft.field.previous: { en: "Preceding entry (index, term)", zh: "前一日志条目（索引, 任期）" }
raft.field.entries: { en: "Entries from index", zh: "日志条目（起始索引）" }
raft.field.leader_commit: { en: "Leader's commit index", zh: "领导者的提交索引" }
raft.field.success: { en: "Outcome", zh: "结果" }
raft.field.matched: { en: "Matches the leader up to index", zh: "与领导者一致，直到索引" }
raft.field.rejected: { en: "No match at index", zh: "不匹配处的索引" }
raft.field.conflict: { en: "Conflicting term", zh: "冲突的任期" }
raft.field.first: { en: "May back up to index", zh: "最远可回退到索引" }
raft.field.commit: { en: "Commit index", zh: "提交索引" }
raft.field.applied: { en: "Applied up to index", zh: "已应用到索引" }
raft.granted: { en: "granted", zh: "同意" }
raft.denied: { en: "refused", zh: "拒绝" }
raft.accepted: { en: "accepted", zh: "接受" }
raft.rejected: { en: "rejected: the preceding entry does not match", zh: "拒绝：前一日志条目不匹配" }
raft.stale: { en: "rejected: the sender's term is over", zh: "拒绝：发送者的任期已过" }
raft.at_time: { en: "fires at %{time}", zh: "%{time} 时到期" }
raft.next_index: { en: "nextIndex", zh: "nextIndex" }
raft.match_index: { en: "matchIndex", zh: "matchIndex" }

# Parameters
raft.parameter.election_timeout: { en: "Election timeout", zh: "选举超时" }
raft.parameter.heartbeat: { en: "Heartbeat interval", zh: "心跳间隔" }
raft.parameter.batch: { en: "Most entries per AppendEntries", zh: "每次 AppendEntries 的条目数上限" }

# Notes: elections
raft.election: { en: "%{node} stands for election in term %{term}: its election timeout has elapsed", zh: "%{node} 在任期 %{term} 发起选举：它的选举超时已到期" }
raft.leader: { en: "%{node} becomes the leader of term %{term}: a quorum has voted for it", zh: "%{node} 成为任期 %{term} 的领导者：它的得票已达法定人数" }
raft.stepped_down: { en: "%{node} steps down: a message from %{because} has the higher term %{term}", zh: "%{node} 退位：%{because} 的消息带有更高的任期 %{term}" }
raft.recognised: { en: "%{node} ends its candidacy: %{leader} already leads term %{term}", zh: "%{node} 放弃竞选：%{leader} 已是任期 %{term} 的领导者" }
raft.vote.granted: { en: "%{node} votes for %{candidate} in term %{term}; the candidate's log ends at (%{index}, term %{log_term}), its own at (%{my_index}, term %{my_term})", zh: "%{node} 在任期 %{term} 投票给 %{candidate}；候选者的日志止于（%{index}，任期 %{log_term}），自己的日志止于（%{my_index}，任期 %{my_term}）" }
raft.vote.denied.term: { en: "%{node} refuses %{candidate}: it asks for term %{term}, but the current term is %{current}", zh: "%{node} 拒绝 %{candidate}：对方请求的是任期 %{term}，而当前任期已是 %{current}" }
raft.vote.denied.voted: { en: "%{node} refuses %{candidate}: in term %{term} it has already voted for %{vote}", zh: "%{node} 拒绝 %{candidate}：它在任期 %{term} 已投票给 %{vote}" }
raft.vote.denied.log: { en: "%{node} refuses %{candidate} in term %{term}: its own log is more up to date, ending at (%{my_index}, term %{my_term}) against (%{index}, term %{log_term}); the last entry's term counts first, then the length", zh: "%{node} 在任期 %{term} 拒绝 %{candidate}：自己的日志较新，止于（%{my_index}，任期 %{my_term}），对方止于（%{index}，任期 %{log_term}）；先比较最后一条的任期，再比较日志长度" }

# Notes: replication and commitment
raft.redirected: { en: "%{node} does not serve %{client}: only the leader does; as far as %{node} knows, that is %{leader}", zh: "%{node} 不受理 %{client} 的请求：只有领导者才受理；%{node} 所知的领导者：%{leader}" }
raft.appends.no_op: { en: "%{node} appends entry %{index} of term %{term}: the no-op that starts its term", zh: "%{node} 追加任期 %{term} 的日志条目 %{index}：开始新任期的空操作" }
raft.appends.read: { en: "%{node} appends entry %{index} of term %{term}: read %{key}", zh: "%{node} 追加任期 %{term} 的日志条目 %{index}：读取 %{key}" }
raft.appends.write: { en: "%{node} appends entry %{index} of term %{term}: %{key} ← %{value}", zh: "%{node} 追加任期 %{term} 的日志条目 %{index}：%{key} ← %{value}" }
raft.appends.cas: { en: "%{node} appends entry %{index} of term %{term}: if %{key} = %{old}, then %{key} ← %{new}", zh: "%{node} 追加任期 %{term} 的日志条目 %{index}：若 %{key} = %{old}，则 %{key} ← %{new}" }
raft.appends.append: { en: "%{node} appends entry %{index} of term %{term}: add %{value} to the list %{key}", zh: "%{node} 追加任期 %{term} 的日志条目 %{index}：将 %{value} 加到列表 %{key} 末尾" }
raft.append.stale: { en: "%{node} rejects AppendEntries from %{leader}: term %{term} is over, %{node} is already in a higher one", zh: "%{node} 拒绝 %{leader} 的 AppendEntries：任期 %{term} 已过，%{node} 已处于更高的任期" }
raft.append.conflict: { en: "%{node} deletes entry %{index} of term %{old} and all that follow it: the leader's entry %{index} is of term %{new}", zh: "%{node} 删除任期 %{old} 的日志条目 %{index} 及其后的全部条目：领导者的条目 %{index} 属于任期 %{new}" }
raft.append.accepted: { en: "%{node} accepts entries from %{leader}, up to entry %{index} of term %{term}", zh: "%{node} 接受 %{leader} 的日志条目，直到任期 %{term} 的条目 %{index}" }
raft.append.rejected.conflict: { en: "%{node} rejects AppendEntries from %{leader}: entry %{index} should be of term %{term}, but here it is of term %{found}", zh: "%{node} 拒绝 %{leader} 的 AppendEntries：日志条目 %{index} 应属于任期 %{term}，此处却属于任期 %{found}" }
raft.append.rejected.short: { en: "%{node} rejects AppendEntries from %{leader}: entry %{index} of term %{term} should come before, but its log ends at index %{last}", zh: "%{node} 拒绝 %{leader} 的 AppendEntries：此前应有任期 %{term} 的日志条目 %{index}，但它的日志止于索引 %{last}" }
raft.backed_up: { en: "%{node} backs up: to %{follower} it sends entries from index %{next} on", zh: "%{node} 回退：将从索引 %{next} 开始向 %{follower} 发送日志条目" }
raft.commit.old_term: { en: "%{node} does not commit entry %{index} by counting copies, although a quorum stores it: it is from term %{term}, not from the current term %{current}", zh: "%{node} 不通过计算副本数来提交日志条目 %{index}，尽管存储它的服务器已达法定人数：它属于任期 %{term}，而当前任期是 %{current}" }
raft.committed: { en: "%{node} commits everything up to entry %{index} of term %{term}: a quorum stores it", zh: "%{node} 提交任期 %{term} 的日志条目 %{index} 及之前的全部条目：存储它的服务器已达法定人数" }

# Properties
raft.property.election-safety: { en: "Election Safety", zh: "选举安全性" }
raft.property.election-safety.says: { en: "At most one leader is elected in a term.", zh: "一个任期内最多选出一位领导者。" }
raft.property.leader-append-only: { en: "Leader Append-Only", zh: "领导者只追加" }
raft.property.leader-append-only.says: { en: "A leader never overwrites or deletes entries of its own log; it only appends new ones.", zh: "领导者从不覆盖或删除自己日志中的条目，只追加新条目。" }
raft.property.log-matching: { en: "Log Matching", zh: "日志匹配性" }
raft.property.log-matching.says: { en: "If two logs have an entry with the same index and term, they are identical in all entries up to that index.", zh: "如果两份日志在同一索引处有任期相同的条目，那么从开头到该索引的所有条目都完全相同。" }
raft.property.leader-completeness: { en: "Leader Completeness", zh: "领导者完备性" }
raft.property.leader-completeness.says: { en: "An entry that is committed in a term is in the log of every leader of a higher term.", zh: "在某个任期内提交的日志条目，必定出现在所有更高任期的领导者的日志中。" }
raft.property.state-machine-safety: { en: "State Machine Safety", zh: "状态机安全性" }
raft.property.state-machine-safety.says: { en: "Once a server has applied an entry at an index, no server ever applies a different entry at that index.", zh: "一旦某台服务器应用了某个索引处的日志条目，其他服务器绝不会在该索引处应用不同的条目。" }
raft.property.leader-elected: { en: "A leader is elected", zh: "选出领导者" }
raft.property.leader-elected.says: { en: "A candidate gets the votes of a majority and becomes leader.", zh: "某个候选者获得多数派的选票，成为领导者。" }
raft.property.entry-committed: { en: "An entry is committed", zh: "日志条目被提交" }
raft.property.entry-committed.says: { en: "A leader finds an entry of its term on a majority and commits it.", zh: "领导者确认自己任期内的某个日志条目已存储在多数派上，并将其提交。" }
raft.property.vote-split: { en: "The vote splits", zh: "选票被瓜分" }
raft.property.vote-split.says: { en: "Several candidates stand in the same term and none of them wins; a later term has to decide.", zh: "多个候选者在同一任期内竞选，却无人胜出；只能由之后的任期决定。" }
raft.property.entry-overwritten: { en: "An entry is overwritten", zh: "日志条目被覆盖" }
raft.property.entry-overwritten.says: { en: "A server deletes an uncommitted entry that conflicts with its leader's log.", zh: "服务器删除与领导者日志冲突的未提交条目。" }
raft.property.validity: { en: "Validity", zh: "有效性" }
raft.property.validity.says: { en: "Servers apply only no-ops, and commands that a client has asked for under that number.", zh: "服务器只应用空操作，以及客户端以该编号请求过的命令。" }
raft.property.integrity: { en: "Integrity", zh: "完整性" }
raft.property.integrity.says: { en: "No server ever applies two different entries at one index, not even after a restart.", zh: "任何服务器都不会在同一索引处先后应用两个不同的条目，重启之后也不会。" }
raft.property.progress: { en: "Progress", zh: "取得进展" }
raft.property.progress.says: { en: "Once faults stop and a majority is connected, one leader is known to a majority and has committed its whole log.", zh: "故障停止且多数派连通之后，最终会有一位为多数派所知的领导者，且其日志全部提交。" }

# Mutants: what goes wrong
raft.mutant.vote-twice: { en: "A server may vote for several candidates in one term, so two of them can win it.", zh: "服务器可在同一任期内投票给多个候选者，因此可能有两者同时当选。" }
raft.mutant.forget-vote: { en: "The vote is not kept on disk: after a restart a server may vote again in the same term.", zh: "投票没有持久化：服务器重启后可能在同一任期内再次投票。" }
raft.mutant.skip-log-check: { en: "Servers vote without comparing logs, so a candidate that lacks committed entries can win.", zh: "服务器投票时不比较日志，因此缺少已提交条目的候选者也可能当选。" }
raft.mutant.count-old-terms: { en: "The leader commits entries of earlier terms by counting copies; a later leader may still overwrite them (Figure 8).", zh: "领导者通过计算副本数来提交之前任期的条目；后来的领导者仍可能覆盖它们（图 8）。" }
raft.mutant.small-quorum: { en: "A quorum is one server short of a majority, so two quorums need not share a server.", zh: "法定人数比多数派少一台服务器，因此两个法定人数集合可能没有交集。" }
raft.mutant.truncate-always: { en: "A follower cuts its log at every AppendEntries, conflict or not, so a message that arrives late erases acknowledged entries.", zh: "跟随者每次收到 AppendEntries 都截断日志，不论是否冲突；因此迟到的消息会抹掉已确认的条目。" }
raft.mutant.acknowledge-before-persisting: { en: "A server acknowledges entries before they are on disk, so a crash can lose what already counts as committed.", zh: "服务器在条目落盘之前就确认，因此崩溃可能丢失已被视为提交的条目。" }
raft.mutant.skip-consistency-check: { en: "A follower appends entries without checking that the preceding entry matches, so logs that share an entry may differ before it.", zh: "跟随者追加条目时不检查前一条目是否匹配，因此拥有相同条目的两份日志在此之前可能不同。" }
raft.mutant.leader-drops-uncommitted: { en: "A new leader deletes the entries that it does not know to be committed, instead of replicating them.", zh: "新领导者删除自己尚不知是否已提交的条目，而不是继续复制它们。" }
raft.mutant.trust-log-on-restart: { en: "A server that restarts takes its whole log for committed, so that it may execute one entry at an index and later another.", zh: "服务器重启时把整份日志都当作已提交，因此可能在同一索引处先后执行两个不同的条目。" }
raft.mutant.renumber-adopted: { en: "A new leader appends once more what its predecessors left uncommitted, each under the client's next number, so that it is executed twice.", zh: "新领导者把前任遗留的未提交命令再次追加到日志，各用该客户端的下一个编号，因此命令会执行两次。" }
raft.mutant.apply-uncommitted: { en: "A follower applies entries as soon as it receives them, although they may yet be overwritten.", zh: "跟随者收到条目后立即应用，而这些条目仍可能被覆盖。" }

# Story: five servers from nothing
raft.start.title: { en: "Five servers from nothing", zh: "从零开始的五台服务器" }
raft.start.summary:
  en: "Five servers start with empty logs and no leader. They elect one, and it keeps its office with heartbeats."
  zh: "五台服务器启动时日志为空，也没有领导者。它们选出一位领导者，由它发送心跳来维持地位。"
raft.start.hint:
  en: "Send a write from c1 and watch its cell turn from dashed to solid. Then crash the leader."
  zh: "让 c1 发送一次写入，观察对应的格子由虚线变为实线。然后让领导者崩溃。"
raft.start.say.boot:
  en: "All five are followers in term 0. Each has drawn its own election timeout, between 150 and 300 ms; the arc on its card shows what is left of it."
  zh: "五台服务器都是任期 0 的跟随者。每台都在 150–300 毫秒之间随机选定了自己的选举超时；卡片上的弧线表示剩余时间。"
raft.start.say.candidate:
  en: "The first timeout has elapsed. That server moves on to term 1, votes for itself, and asks the other four for their votes."
  zh: "最早的选举超时已到。这台服务器进入任期 1，投票给自己，并向其余四台服务器请求投票。"
raft.start.say.leader:
  en: "Three of five votes are a majority, its own included. The candidate becomes leader, appends a no-op as entry 1, and sends it to everyone."
  zh: "五票中获得三票即为多数派，其中包括它自己的一票。候选者成为领导者，追加空操作作为日志条目 1，并发送给所有服务器。"
raft.start.say.committed:
  en: "Entry 1 is on a majority, so the leader commits it. The followers learn that from its next AppendEntries."
  zh: "日志条目 1 已存储在多数派上，于是领导者提交它。跟随者从下一次 AppendEntries 得知这一点。"
raft.start.say.heartbeat:
  en: "Every 50 ms the leader sends AppendEntries, even when there is nothing to append. Each one starts a follower's election timeout afresh, so nobody else stands."
  zh: "领导者每 50 毫秒发送一次 AppendEntries，即使没有日志条目要追加。跟随者每次收到都会重新开始选举超时计时，因此没有服务器发起选举。"

# Story: how a leader is elected
raft.leader-election.title: { en: "How a leader is elected", zh: "领导者是如何选出的" }
raft.leader-election.summary:
  en: "One election, step by step: a timeout, a request for votes, a majority, a leader."
  zh: "逐步观察一次选举：超时、请求投票、获得多数派、产生领导者。"
raft.leader-election.hint:
  en: "Go back to the start, make another server time out at the same moment, and compare. Or drop a RequestVote and watch the candidate send it again."
  zh: "回到开头，让另一台服务器同时超时，再作比较。也可以丢弃一条 RequestVote，观察候选者重发。"
raft.leader-election.say.timeout:
  en: "A follower has heard from no leader for the whole of its election timeout. It increments its term, becomes a candidate, and votes for itself."
  zh: "某个跟随者在整个选举超时期间都没有收到领导者的消息。它将任期加一，成为候选者，并投票给自己。"
raft.leader-election.say.request:
  en: "RequestVote carries the candidate's term, and the index and term of its last log entry: all that a voter needs to decide."
  zh: "RequestVote 携带候选者的任期，以及其最后一个日志条目的索引和任期：投票者据此即可作出决定。"
raft.leader-election.say.vote:
  en: "A server votes at most once in a term, for the first candidate whose log is at least as up to date as its own. It writes the vote to disk before it answers."
  zh: "服务器在一个任期内最多投一票，投给最先请求、且日志至少与自己一样新的候选者。它先将投票写入磁盘，再作答复。"
raft.leader-election.say.won:
  en: "A majority has voted for the candidate: it leads this term. Two majorities share at least one server, and that server votes only once, so nobody else can win the same term."
  zh: "多数派已投票给该候选者：它成为本任期的领导者。任意两个多数派至少有一台共同的服务器，而它只投一票，因此不会有其他候选者在同一任期当选。"
raft.leader-election.say.heartbeat:
  en: "The leader's AppendEntries reach the others before their timeouts elapse. As long as they do, the term stays as it is."
  zh: "领导者的 AppendEntries 在其他服务器超时之前送达。只要一直如此，任期就保持不变。"

# Story: a split vote
raft.split-vote.title: { en: "A split vote", zh: "选票被瓜分" }
raft.split-vote.summary:
  en: "Two of four servers stand at the same moment and share the votes. Random timeouts settle it."
  zh: "四台服务器中有两台同时竞选，瓜分了选票。随机的选举超时化解僵局。"
raft.split-vote.hint:
  en: "Align the timers again and see how many terms it takes. Then make the election timeout a wider range, and try once more."
  zh: "再次对齐计时器，看看要经过几个任期。然后扩大选举超时的范围，再试一次。"
raft.split-vote.say.candidates:
  en: "n1 and n2 time out at the same moment. Both enter term 1, both vote for themselves, and both ask n3 and n4."
  zh: "n1 和 n2 同时超时。两者都进入任期 1，各自投票给自己，并都向 n3 和 n4 请求投票。"
raft.split-vote.say.why:
  en: "Of four votes, three are a majority. Each candidate has two, and nobody may vote twice in a term: term 1 stays without a leader."
  zh: "四票中需要三票才是多数派。两个候选者各得两票，而一个任期内谁也不能投两次票：任期 1 不会有领导者。"
raft.split-vote.say.again:
  en: "Every server draws a new timeout at random whenever it starts its timer. One is now clearly earlier than the others, and its server stands alone, in a new term."
  zh: "服务器每次启动计时器时，都会重新随机选取超时。这一次有一台明显早于其他服务器，它独自在新的任期中竞选。"
raft.split-vote.say.leader:
  en: "The new candidate has asked the others before they time out. It gets a majority and leads."
  zh: "新的候选者赶在其他服务器超时之前发出了请求。它获得多数派的选票，成为领导者。"

# Story: the leader crashes
raft.leader-crash.title: { en: "The leader crashes", zh: "领导者崩溃" }
raft.leader-crash.summary:
  en: "The leader fails after a write. The others elect a new one, and nothing that was committed is lost."
  zh: "领导者在一次写入之后失效。其余服务器选出新的领导者，已提交的内容一条也没有丢失。"
raft.leader-crash.hint:
  en: "Go back to just before the crash and crash the leader earlier, while the write is on no other server. What does c1 learn then?"
  zh: "回到崩溃之前，让领导者更早崩溃，即写入尚未到达任何其他服务器之时。这时 c1 会得到什么结果？"
raft.leader-crash.say.write:
  en: "c1's write is stored on a majority. The leader has committed it, applied it, and answered."
  zh: "c1 的写入已存储在多数派上。领导者已提交并应用它，也已答复 c1。"
raft.leader-crash.say.crash:
  en: "The leader crashes. The others notice only that its heartbeats no longer come."
  zh: "领导者崩溃。其他服务器只能察觉到心跳不再到来。"
raft.leader-crash.say.election:
  en: "A follower's election timeout elapses, and it stands in the next term. The crashed server cannot vote, but three of the four that are left are still a majority of five."
  zh: "某个跟随者的选举超时已到，它在下一个任期竞选。崩溃的服务器无法投票，但剩余四台中的三台仍是五台的多数派。"
raft.leader-crash.say.kept:
  en: "The new leader has the committed write. It must: the write is on a majority, a majority voted, and the two share a server, which votes only for a log at least as up to date as its own."
  zh: "新领导者拥有已提交的写入。这是必然的：写入存储在多数派上，投票的也是多数派，两者至少有一台共同的服务器，而它只投票给日志至少与自己一样新的候选者。"
raft.leader-crash.say.returns:
  en: "The old leader restarts as a follower with its term, vote and log from disk. It learns of the new term and receives the entries that it lacks."
  zh: "原领导者以跟随者的身份重启，并从磁盘读回任期、投票和日志。它得知新的任期，并收到所缺的日志条目。"

# Story: the logs of Figure 7
raft.log-repair.title: { en: "Repairing the logs of Figure 7", zh: "修复图 7 的日志" }
raft.log-repair.summary:
  en: "A leader meets the six divergent followers (a) to (f) of the paper's Figure 7, and makes their logs equal to its own."
  zh: "领导者面对论文图 7 中日志各不相同的六个跟随者 (a)–(f)，使它们的日志与自己一致。"
raft.log-repair.hint:
  en: "Select n7 and follow its rejections: one takes n1 back past all of term 3, the next past all of term 2. Open the log matrix to watch nextIndex and matchIndex."
  zh: "选中 n7，逐一查看它的拒绝：一次使 n1 越过整个任期 3，下一次越过整个任期 2。打开日志矩阵，观察 nextIndex 和 matchIndex。"
raft.log-repair.say.logs:
  en: "n1 has the leader's log of Figure 7; n2 to n7 have the logs (a) to (f). Entries are missing in (a) and (b), (c) and (d) have too many, (e) and (f) have both faults."
  zh: "n1 持有图 7 中领导者的日志；n2–n7 分别持有日志 (a)–(f)。(a) 和 (b) 缺少条目，(c) 和 (d) 有多余的条目，(e) 和 (f) 两种情况都有。"
raft.log-repair.say.votes:
  en: "n1 stands in term 8. n4, log (c), refuses: its last term is the same, 6, but its log is longer, 11 over 10. n5, log (d), refuses too: its last entry is of term 7. Any three of the other four are enough, with n1's own vote."
  zh: "n1 在任期 8 竞选。日志为 (c) 的 n4 拒绝：最后一条的任期同为 6，但它的日志更长，11 条对 10 条。日志为 (d) 的 n5 也拒绝：其最后一条属于任期 7。其余四台中任意三台的选票，加上 n1 自己的一票，便已足够。"
raft.log-repair.say.backing-up:
  en: "n1 sends entry 11 of term 8, to follow entry 10 of term 6. Whoever lacks that entry refuses and says how far back the logs differ, so n1 skips a whole conflicting term at a time."
  zh: "n1 发送任期 8 的日志条目 11，其前一条应为任期 6 的条目 10。没有该条目的跟随者拒绝，并告知日志从哪里开始不同，于是 n1 一次跳过整个冲突的任期。"
raft.log-repair.say.overwritten:
  en: "Where the preceding entry matches, a follower deletes what conflicts and takes the leader's entries instead. What is deleted was never committed."
  zh: "一旦前一条目匹配，跟随者便删除冲突的条目，换成领导者的条目。被删除的条目从未提交过。"
raft.log-repair.say.equal:
  en: "All seven logs are equal, and entry 11 is of the leader's own term: stored on a majority, it is committed, and with it everything before."
  zh: "七份日志完全一致。日志条目 11 属于领导者自己的任期：它已存储在多数派上，因而被提交，之前的所有条目也随之提交。"

# Story: Figure 8
raft.figure-8.title: { en: "Figure 8: why copies are not enough", zh: "图 8：为何仅有副本还不够" }
raft.figure-8.summary:
  en: "An entry of an earlier term reaches a majority and is overwritten all the same. So a leader counts copies only for entries of its own term."
  zh: "之前任期的日志条目已到达多数派，却仍被覆盖。因此领导者只对自己任期内的条目计算副本数。"
raft.figure-8.hint:
  en: "Let n1's entry 3 reach n2 and n3 before n1 crashes: then n5 cannot win (Figure 8 (e)). Or choose “Rules”, let the leader commit entries of earlier terms by counting copies, from the start, and watch Leader Completeness fail."
  zh: "在 n1 崩溃之前，让它的日志条目 3 到达 n2 和 n3：这时 n5 无法当选（图 8 (e)）。也可以打开“规则”，让领导者从头开始就通过计算副本数提交之前任期的条目，观察领导者完备性被破坏。"
raft.figure-8.say.old-entry:
  en: "n1 leads term 2. Its entry 2 has reached n2, but not a majority. This is (a) of the figure."
  zh: "n1 是任期 2 的领导者。它的日志条目 2 已到达 n2，但尚未到达多数派。这是图中的 (a)。"
raft.figure-8.say.crash:
  en: "n1 crashes. n5 stands in term 3; n2 refuses, since its own log is longer, but n3 and n4 vote for it."
  zh: "n1 崩溃。n5 在任期 3 竞选；n2 因自己的日志更长而拒绝，但 n3 和 n4 投票给它。"
raft.figure-8.say.rival:
  en: "n5 leads term 3 and appends its own entry 2, of term 3. It crashes before anybody else has it: (b)."
  zh: "n5 成为任期 3 的领导者，追加自己的日志条目 2，属于任期 3。在其他服务器收到之前，它就崩溃了：图中的 (b)。"
raft.figure-8.say.counting:
  en: "n1 is back and leads term 4. Entry 2 of term 2 is now on n1, n2, n3 and n4: more than a majority. Yet n1 does not commit it, because it is not of term 4. Its entry 3, which is, is on n1 alone: (c)."
  zh: "n1 恢复运行，成为任期 4 的领导者。任期 2 的日志条目 2 现已存储在 n1、n2、n3 和 n4 上：已超过多数派。但 n1 不提交它，因为它不属于任期 4；而属于任期 4 的条目 3 只在 n1 自己的日志中：图中的 (c)。"
raft.figure-8.say.overwritten:
  en: "n1 has crashed again, and n5 leads with the votes of n2, n3 and n4: its last entry is of term 3, and theirs are of earlier terms. n5 has overwritten entry 2: (d). Had n1 counted copies, a committed entry would be lost now."
  zh: "n1 再次崩溃，n5 凭 n2、n3 和 n4 的选票当选：它的最后一条属于任期 3，而它们的最后一条属于更早的任期。n5 覆盖了日志条目 2：图中的 (d)。假如 n1 当时靠计算副本数来提交，现在就丢失了一个已提交的条目。"

# Story: a stale leader
raft.stale-leader.title: { en: "A leader that does not know", zh: "不知情的旧领导者" }
raft.stale-leader.summary:
  en: "A partition leaves the old leader with a minority. For a while there are two leaders, of different terms, and only one of them can commit."
  zh: "分区把原领导者留在少数派一侧。有一段时间存在两位任期不同的领导者，但只有一位能够提交。"
raft.stale-leader.hint:
  en: "Let c1 read during the partition. Reads go through the log here, so c1 waits instead of getting an old value."
  zh: "在分区期间让 c1 读取。这里的读操作也要经过日志，因此 c1 会一直等待，而不会读到旧值。"
raft.stale-leader.say.partition:
  en: "The network divides: the leader and one follower on one side with c1, three servers on the other with c2. The leader does not know."
  zh: "网络发生分区：领导者、一个跟随者和 c1 在一侧，另外三台服务器和 c2 在另一侧。领导者对此并不知情。"
raft.stale-leader.say.blocked:
  en: "c1 writes at the old leader, which appends the entry. It can reach two servers of five, itself included: the entry stays uncommitted, and c1 gets no answer."
  zh: "c1 向旧领导者写入，它追加了日志条目。但算上自己，它只能到达五台中的两台：该条目一直未提交，c1 得不到答复。"
raft.stale-leader.say.new-leader:
  en: "The three servers hear no heartbeat and elect a leader of a higher term. Two servers call themselves leader now, but not in the same term: Election Safety holds."
  zh: "另外三台服务器收不到心跳，选出了任期更高的领导者。现在有两台服务器自认为是领导者，但不在同一任期：选举安全性依然成立。"
raft.stale-leader.say.progress:
  en: "c2 writes at the new leader. Three of five servers store the entry, so it is committed, and c2 has its answer."
  zh: "c2 向新领导者写入。五台服务器中有三台存储了该条目，于是它被提交，c2 得到答复。"
raft.stale-leader.say.healed:
  en: "The network heals. The old leader hears of the higher term and steps down; its uncommitted entry gives way to the new leader's. No client had been told that it was done; c1, still waiting, asks again until the new leader serves it."
  zh: "网络恢复。旧领导者得知更高的任期后退位；它未提交的条目让位于新领导者的条目。此前没有任何客户端被告知该写入已完成；仍在等待的 c1 会继续请求，直到新领导者受理。"

# Story: the network heals
raft.healing.title: { en: "The network heals", zh: "网络恢复" }
raft.healing.summary:
  en: "A follower that was cut off comes back with a high term. It cannot win, yet it unseats the leader."
  zh: "一个曾经断网的跟随者带着很高的任期回来。它无法当选，却使领导者退位。"
raft.healing.hint:
  en: "Keep the follower cut off for longer and compare the terms. Neither remedy is part of this protocol: servers that disregard RequestVote while they hear a leader (the paper's §6), and Pre-Vote (the dissertation's §9.6)."
  zh: "让该跟随者断网更久，比较各自的任期。有两种对策，均不在本协议之内：服务器在仍能收到领导者消息时忽略 RequestVote（论文 §6），以及 Pre-Vote（博士论文 §9.6）。"
raft.healing.say.cut-off:
  en: "One follower is cut off from everybody. The other four still have a leader and a majority, so clients notice nothing."
  zh: "一个跟随者断网。其余四台仍有领导者和多数派，因此客户端毫无察觉。"
raft.healing.say.term-climbs:
  en: "The lonely server times out again and again. Every time it enters a new term and asks for votes that never come. Meanwhile the others commit entries that it lacks."
  zh: "断网的服务器一次又一次超时。每次它都进入新的任期，请求选票，却永远得不到。与此同时，其他服务器提交了它所缺少的日志条目。"
raft.healing.say.healed:
  en: "The network heals. The next message between the two sides tells the others of the higher term."
  zh: "网络恢复。两侧之间的下一条消息就会让其他服务器得知更高的任期。"
raft.healing.say.deposed:
  en: "The leader steps down although it worked well: a higher term always wins. But the returning server's log lacks committed entries, so a majority will refuse to vote for it."
  zh: "领导者虽然一切正常，也只能退位：更高的任期总是优先。但归来的服务器缺少已提交的条目，多数派会拒绝投票给它。"
raft.healing.say.caught-up:
  en: "A server with a complete log leads a higher term still. The returned server follows it and receives what it missed."
  zh: "一台日志完整的服务器在更高的任期成为领导者。归来的服务器跟随它，并收到错过的条目。"

# Story: a lossy network
raft.lossy-network.title: { en: "A network that loses messages", zh: "会丢失消息的网络" }
raft.lossy-network.summary:
  en: "Messages are lost, and some arrive twice. Retries get everything through, and every command still takes effect once."
  zh: "消息会丢失，有些还会到达两次。重试使一切最终送达，而每条命令仍只生效一次。"
raft.lossy-network.hint:
  en: "Raise the loss step by step. From where on do heartbeats get lost so often that followers keep starting elections?"
  zh: "逐步提高丢失率。从何时起，心跳丢失得过于频繁，以致跟随者不断发起选举？"
raft.lossy-network.say.loss:
  en: "The network loses messages at random and delivers some of them twice. Raft's safety does not depend on the network at all; to make progress, it needs only that enough messages get through in time."
  zh: "网络随机丢失消息，还会把一些消息送达两次。Raft 的安全性完全不依赖网络；要取得进展，只需足够多的消息及时送达。"
raft.lossy-network.say.retry:
  en: "No acknowledgement has come, so the leader sends the same entries again with its next heartbeat. To receive them twice does no harm: what is already there is kept."
  zh: "没有收到确认，于是领导者在下一次心跳时重发相同的日志条目。重复收到并无害处：已有的条目会被保留。"
raft.lossy-network.say.client:
  en: "The client has no answer and asks again, with the same serial number. If the command is in the log already, the leader does not append it again."
  zh: "客户端没有得到答复，便以相同的序列号再次请求。如果该命令已在日志中，领导者不会再次追加。"
raft.lossy-network.say.done:
  en: "All writes are done, each exactly once, in the same order on every server."
  zh: "所有写入都已完成，每个恰好生效一次，且在每台服务器上顺序相同。"

# Story: a link that works one way
raft.one-way-cut.title: { en: "A link that works one way", zh: "单向连通的链路" }
raft.one-way-cut.summary:
  en: "n3 no longer hears the leader n1, but n1 still hears n3. One follower that hears no leader is enough to unseat it."
  zh: "n3 收不到领导者 n1 的消息，而 n1 仍能收到 n3 的消息。一个收不到心跳的跟随者就足以使领导者退位。"
raft.one-way-cut.hint:
  en: "Now cut every link to the leader and leave those from it. Its heartbeats keep the others quiet, but no acknowledgement arrives: nothing is committed, and nobody stands."
  zh: "再把通往领导者的链路全部切断，保留从它发出的链路。它的心跳使其他服务器不会超时，但确认无法到达：什么也提交不了，也没有服务器发起选举。"
raft.one-way-cut.say.cut:
  en: "n1 leads. The link from n1 to n3 is cut; the way back works."
  zh: "n1 是领导者。从 n1 到 n3 的链路被切断，反方向仍然连通。"
raft.one-way-cut.say.candidate:
  en: "n3 hears no heartbeat and times out. It stands in the next term, and its RequestVote reaches everybody, n1 too."
  zh: "n3 收不到心跳而超时。它在下一个任期竞选，其 RequestVote 到达所有服务器，包括 n1。"
raft.one-way-cut.say.deposed:
  en: "n1 sees the higher term and steps down, although a majority heard it well."
  zh: "n1 见到更高的任期而退位，尽管多数派一直能正常收到它的消息。"
raft.one-way-cut.say.settled:
  en: "Another server leads now, and every server hears it, n3 included. As long as n1 does not lead again, the cut link causes no more elections."
  zh: "现在由另一台服务器领导，包括 n3 在内的所有服务器都能收到它的消息。只要 n1 不再当选，这条断开的链路就不会再引发选举。"

# Story: a cluster of one
raft.cluster-of-one.title: { en: "A cluster of one", zh: "单服务器集群" }
raft.cluster-of-one.summary:
  en: "A single server is a majority of itself. It needs nobody's vote and survives nobody's crash."
  zh: "单台服务器自己就是多数派。它不需要任何选票，也承受不了任何崩溃。"
raft.cluster-of-one.hint:
  en: "Crash it once more, this time with its disk. What do the clients find afterwards?"
  zh: "让它再次崩溃，这次连磁盘一起丢失。之后客户端会看到什么？"
raft.cluster-of-one.say.alone:
  en: "Of one vote, one is a majority: the server stands, votes for itself, and leads, all in one step."
  zh: "总共一票，得一票即为多数派：服务器发起选举、投票给自己、成为领导者，一步完成。"
raft.cluster-of-one.say.commit:
  en: "An entry on its own disk is on a majority. c1's write is committed the moment it is appended."
  zh: "写入自己磁盘的条目就已存储在多数派上。c1 的写入在追加的同时即被提交。"
raft.cluster-of-one.say.crash:
  en: "The server crashes, and there is nobody left to ask. It tolerates no failure: of n servers a minority may fail, and a minority of one is none."
  zh: "服务器崩溃，再没有可以询问的对象。它无法容忍任何故障：n 台服务器中允许少数派失效，而一台服务器的少数派是零台。"
raft.cluster-of-one.say.back:
  en: "It restarts with its log from disk, but does not remember what was committed. The no-op of its new term settles that: committing it commits everything before."
  zh: "它重启并从磁盘读回日志，但不记得哪些条目已经提交。新任期的空操作解决了这个问题：提交它，也就提交了之前的一切。"

# Story: a cluster of two
raft.cluster-of-two.title: { en: "A cluster of two", zh: "双服务器集群" }
raft.cluster-of-two.summary:
  en: "A majority of two is two. The second server makes the data safer and the service more fragile."
  zh: "两台的多数派是两台。第二台服务器使数据更安全，却使服务更脆弱。"
raft.cluster-of-two.hint:
  en: "Restart the crashed server and see how soon the write goes through. Then try the same with three servers."
  zh: "重启崩溃的服务器，看看写入多快能完成。然后换成三台服务器再试一次。"
raft.cluster-of-two.say.majority:
  en: "Of two servers, two are a majority: a candidate needs the other's vote, and an entry must be on both."
  zh: "两台服务器中，两台才是多数派：候选者需要对方的一票，日志条目必须存储在两台上。"
raft.cluster-of-two.say.works:
  en: "As long as both are up, writes are committed after one round trip."
  zh: "只要两台都在运行，写入经过一次往返即可提交。"
raft.cluster-of-two.say.crash:
  en: "One server crashes. Nothing is lost, since the other has every committed entry."
  zh: "一台服务器崩溃。没有任何丢失，因为另一台拥有所有已提交的条目。"
raft.cluster-of-two.say.stuck:
  en: "But one of two is not a majority: nothing more is committed. Two servers tolerate as many failures as one: none."
  zh: "但两台中的一台不是多数派：再也无法提交。两台服务器能容忍的故障数与一台相同：零。"

# Story: a cluster of nine
raft.cluster-of-nine.title: { en: "A cluster of nine", zh: "九服务器集群" }
raft.cluster-of-nine.summary:
  en: "Nine servers tolerate four crashes. The fifth stops them, and nothing is lost."
  zh: "九台服务器可容忍四台崩溃。第五台崩溃使集群停止服务，但不会丢失任何数据。"
raft.cluster-of-nine.hint:
  en: "Restart any one of the crashed servers. Then count the messages of one write, and compare them with five servers."
  zh: "重启任意一台崩溃的服务器。然后数一数一次写入的消息数，与五台服务器时作比较。"
raft.cluster-of-nine.say.majority:
  en: "Of nine servers, five are a majority. The leader waits for the four fastest followers and need not wait for the four slowest."
  zh: "九台服务器的多数派是五台。领导者只需等待最快的四个跟随者，不必等待最慢的四个。"
raft.cluster-of-nine.say.four-down:
  en: "Four followers are down. The leader and the four that are left are exactly five."
  zh: "四个跟随者已停机。领导者与剩余的四个跟随者恰好五台。"
raft.cluster-of-nine.say.still:
  en: "The write is committed all the same; now the leader needs the answer of every follower that is up."
  zh: "写入依然得以提交；但此时领导者需要每一个仍在运行的跟随者的答复。"
raft.cluster-of-nine.say.fifth:
  en: "A fifth crash leaves four of nine. They can neither commit nor elect, and rather than answer wrongly they wait."
  zh: "第五次崩溃后，九台只剩四台。它们既不能提交，也不能选举；它们宁可等待，也不给出错误的答复。"

# Story: a wide area
raft.wide-area.title: { en: "Elections across a wide area", zh: "广域网上的选举" }
raft.wide-area.summary:
  en: "The set-up of the dissertation's Figure 9.9: five servers, 30 to 40 ms one way, election timeouts between 300 and 600 ms."
  zh: "博士论文图 9.9 的设置：五台服务器，单程延迟 30–40 毫秒，选举超时 300–600 毫秒。"
raft.wide-area.hint:
  en: "Try other seeds. On average, a leader that stays has won after about 430 ms; with one server down from the start after 469 ms, with two down after 632 ms."
  zh: "换用其他种子试试。平均而言，约 430 毫秒后选出保持在位的领导者；若从一开始就有一台停机，约为 469 毫秒，两台停机则约为 632 毫秒。"
raft.wide-area.say.fresh:
  en: "There is no leader, all logs are equal, and all timers start afresh at time 0. Each timeout is drawn at random between 300 and 600 ms."
  zh: "没有领导者，所有日志相同，所有计时器都在时刻 0 开始计时。每个超时都在 300–600 毫秒之间随机选取。"
raft.wide-area.say.candidate:
  en: "The first server stands. For 30 to 40 ms the others do not know; whoever times out before the request arrives stands as well and may split the vote."
  zh: "第一台服务器发起选举。在 30–40 毫秒之内，其他服务器对此毫不知情；在请求到达之前超时的服务器也会竞选，可能瓜分选票。"
raft.wide-area.say.leader:
  en: "Two votes of the others make a majority with the candidate's own, and they come after one round trip, 60 to 80 ms."
  zh: "另外两票加上候选者自己的一票即为多数派，它们在一次往返（60–80 毫秒）之后到达。"
raft.wide-area.say.spread:
  en: "The wider the range of timeouts compared with the latency, the rarer are split votes, and the longer it takes until somebody stands. The dissertation measures this trade-off."
  zh: "超时范围相对于延迟越大，选票被瓜分就越少见，但等待有人发起选举的时间也越长。博士论文测量了这一权衡。"

# Partial connectivity: Ng, Haridi and Carbone, "Omni-Paxos: Breaking the Barriers of Partial Connectivity", EuroSys 2023
raft.quorum-loss.title: { en: "Quorum loss: one hub is left", zh: "失去法定人数：只剩一个枢纽" }
raft.quorum-loss.summary:
  en: "All links break except those of n1. The leader still reaches one server and believes that it leads, but it can commit nothing. Only n1 could, and it hears from the leader, so it waits."
  zh: "除 n1 的链路外全部断开。领导者仍能与一台服务器通信，并认为自己仍是领导者，却什么也提交不了。只有 n1 能提交，但它仍能收到领导者的消息，所以一直等待。"
raft.quorum-loss.hint:
  en: "Open “Space-time” and see who asks n1 for votes, and what n1 learns from that."
  zh: "打开“时空图”，看看谁向 n1 请求投票，n1 又从中得知什么。"
raft.quorum-loss.say.star:
  en: "From now on each server reaches only n1. The leader n3 has two of five: no majority."
  zh: "此后每台服务器只能与 n1 通信。领导者 n3 只有五台中的两台：不足多数派。"
raft.quorum-loss.say.candidates:
  en: "The others hear no leader and stand for election. None can win, but their terms reach n1, and through n1 the leader steps down."
  zh: "其他服务器收不到领导者的消息，于是发起选举。谁也赢不了，但更高的任期传到 n1，再经由 n1 使领导者退位。"
raft.quorum-loss.say.hub:
  en: "Now n1 itself has timed out, and it reaches everybody: it is elected. Plain Raft gets out of this by itself. With Pre-Vote no term would rise, and n3 would stay leader, unless it also steps down when a majority no longer answers it (CheckQuorum)."
  zh: "现在 n1 自己超时了，它能与所有服务器通信，于是当选。原始的 Raft 能自行恢复。若有 Pre-Vote，任期不会升高，n3 会一直担任领导者，除非它在得不到多数派答复时主动退位（CheckQuorum）。"
raft.quorum-loss.say.progress:
  en: "Writes are committed again, through the one server that all can reach."
  zh: "写入再次得以提交，靠的是那台能与所有服务器通信的服务器。"
raft.constrained-election.title: { en: "Constrained election: the only one that could, must not", zh: "受限选举：唯一能当选者不得当选" }
raft.constrained-election.summary:
  en: "As with quorum loss only n1 reaches a majority. But n1 misses an entry that the others have, so nobody may vote for it: Raft has no leader for as long as this lasts."
  zh: "与失去法定人数的场景一样，只有 n1 能与多数派通信。但 n1 缺少一个其他服务器都有的日志条目，谁也不能投票给它：只要这种情况持续，Raft 就没有领导者。"
raft.constrained-election.hint:
  en: "Click a node and read why it is not the leader."
  zh: "点按一个节点，看看它为什么不是领导者。"
raft.constrained-election.say.star:
  en: "n1 is the hub, with one entry. All others have two, and reach only n1."
  zh: "n1 是枢纽，只有一个日志条目。其他服务器都有两个，且只能与 n1 通信。"
raft.constrained-election.say.first:
  en: "Elections begin. n1 is refused because of its log; the others get their own vote and that of n1, two of five."
  zh: "选举开始。n1 因日志较旧而被拒绝；其他服务器只得到自己和 n1 的票，即五票中的两票。"
raft.constrained-election.say.stuck:
  en: "Four seconds and many terms later there is still no leader. Nothing is unsafe, and nothing happens: Raft elects only who is up to date and reaches a majority at once."
  zh: "四秒、许多任期之后仍然没有领导者。安全性没有被破坏，但也没有任何进展：Raft 只选举日志足够新、且同时能与多数派通信的服务器。"
raft.constrained-election.say.healed:
  en: "The links are back, and the next election succeeds."
  zh: "链路恢复，下一次选举成功。"
raft.chained.title: { en: "Chained: two ends and a middle", zh: "链式连接：两端与中间" }
raft.chained.summary:
  en: "n1 and n3 cannot hear each other, but both reach n2. Whoever leads, the other end hears no leader, stands for election and wins with the vote of n2: leadership goes back and forth."
  zh: "n1 与 n3 收不到对方的消息，但都能与 n2 通信。无论谁是领导者，另一端都收不到它的消息，于是发起选举并凭 n2 的一票获胜：领导者来回更换。"
raft.chained.hint:
  en: "Watch the bands of the timeline: every change of colour is an election, and writes wait meanwhile."
  zh: "观察时间线上的色带：每次变色都是一次选举，其间写入都在等待。"
raft.chained.say.cut:
  en: "The link between n1 and n3 is gone. n1 leads on, with n2."
  zh: "n1 与 n3 之间的链路断开。n1 继续担任领导者，与 n2 构成多数派。"
raft.chained.say.deposed:
  en: "n3 heard nothing, and its higher term reached n1 through n2: n1 steps down, although nothing was wrong with it."
  zh: "n3 收不到任何心跳，它更高的任期经 n2 传到 n1：n1 退位，尽管它并没有问题。"
raft.chained.say.again:
  en: "It has gone on like this. Each reign lasts about one election timeout, until n2 itself is elected; then all is well, for n2 reaches both."
  zh: "如此反复。每位领导者大约只维持一个选举超时，直到 n2 自己当选；那时一切正常，因为 n2 能与两端通信。"
raft.chained.say.healed:
  en: "With the link back, one leader stays."
  zh: "链路恢复后，领导者稳定下来。"
raft.one-way-outage.title: { en: "The etcd outage at Cloudflare", zh: "Cloudflare 的 etcd 故障" }
raft.one-way-outage.summary:
  en: "In November 2020 a switch at Cloudflare failed in part: two members of an etcd cluster, one of them the leader, lost each other, while both reached the third. For six minutes nothing could be written there. The databases that relied on it failed over, and API and dashboard were impaired for six and a half hours. This is that shape, with three servers."
  zh: "2020 年 11 月，Cloudflare 的一台交换机部分失效：etcd 集群的两个成员（其中一个是领导者）收不到对方的消息，但都能与第三个成员通信。约六分钟内无法写入；依赖它的数据库随之发生故障切换，使 API 和控制面板受影响达六个半小时。这里用三台服务器重现这种情形。"
raft.one-way-outage.hint:
  en: "Look at the client's operations in “History”: how long did each wait?"
  zh: "在“历史”中查看客户端的操作：每个操作等待了多久？"
raft.one-way-outage.say.cut:
  en: "n3 and the leader n1 no longer reach each other. Both still reach n2."
  zh: "n3 与领导者 n1 收不到对方的消息。两者仍能与 n2 通信。"
raft.one-way-outage.say.deposed:
  en: "n3 has heard no leader, has timed out, and asks for votes in a new term. n2 enters that term, the leader hears of it from n2, and steps down."
  zh: "n3 收不到领导者的消息而超时，在新任期中请求投票。n2 进入该任期，领导者从 n2 得知后退位。"
raft.one-way-outage.say.terms:
  en: "Again and again: whoever hears no leader begins a new term, and writes wait. There are two remedies: servers that disregard RequestVote while they hear a leader (the paper's §6), and Pre-Vote (the dissertation's §9.6)."
  zh: "一次又一次：收不到领导者消息的一方开始新的任期，写入只能等待。对策有两种：服务器在仍能收到领导者消息时忽略 RequestVote（论文 §6），或采用 Pre-Vote（博士论文 §9.6）。"
raft.one-way-outage.say.mended:
  en: "The switch works again. Everybody hears the same leader, and nobody stands any more."
  zh: "交换机恢复正常。所有服务器都能收到同一位领导者的消息，不再有服务器发起选举。"


# Why, and why not: what is so
raft.why.is_down: { en: "%{node} is down", zh: "%{node} 已停机" }
raft.why.not_leader.follower: { en: "%{node} is not the leader: it is a follower", zh: "%{node} 不是领导者：它是跟随者" }
raft.why.not_leader.candidate: { en: "%{node} is not the leader: it is a candidate in term %{term}", zh: "%{node} 不是领导者：它是任期 %{term} 的候选者" }
raft.why.leads: { en: "%{node} is the leader of term %{term}", zh: "%{node} 是任期 %{term} 的领导者" }
raft.why.could_win: { en: "%{node} would win term %{term} if it stood now", zh: "%{node} 若现在竞选，会在任期 %{term} 当选" }
raft.why.could_not_win: { en: "%{node} would not win term %{term} if it stood now", zh: "%{node} 若现在竞选，在任期 %{term} 无法当选" }
raft.why.can_commit: { en: "%{node} can commit what it accepts now", zh: "%{node} 现在接受的命令可以提交" }
raft.why.cannot_commit: { en: "Nothing that %{node} accepts now can be committed", zh: "%{node} 现在接受的命令都无法提交" }
raft.why.in_term: { en: "%{node} is in term %{term}", zh: "%{node} 处于任期 %{term}" }
raft.why.committed: { en: "Entry %{index} of term %{term} is committed, and %{node} knows it", zh: "任期 %{term} 的日志条目 %{index} 已提交，%{node} 也已得知" }
raft.why.commit_unheard: { en: "Entry %{index} of term %{term} is committed, but %{node} does not know it yet", zh: "任期 %{term} 的日志条目 %{index} 已提交，但 %{node} 尚未得知" }
raft.why.uncommitted: { en: "Entry %{index} of term %{term} is not committed", zh: "任期 %{term} 的日志条目 %{index} 尚未提交" }
raft.why.gives_way: { en: "Entry %{index} of term %{term} at %{node} is not committed, and is not in the leader's log", zh: "%{node} 上任期 %{term} 的日志条目 %{index} 尚未提交，也不在领导者的日志中" }
raft.why.absent: { en: "%{node} has no entry %{index}", zh: "%{node} 没有日志条目 %{index}" }
raft.why.applied: { en: "%{node} has applied entry %{index} of term %{term}", zh: "%{node} 已应用任期 %{term} 的日志条目 %{index}" }
raft.why.not_applied: { en: "%{node} has not applied entry %{index} of term %{term}", zh: "%{node} 尚未应用任期 %{term} 的日志条目 %{index}" }

# Why, and why not: rules
raft.why.rule.down: { en: "A server that is down neither votes nor stores nor answers. Once restarted, it is a follower with the term, the vote and the log of its disk.", zh: "停机的服务器既不投票，也不存储或答复。重启后它是跟随者，任期、投票和日志均来自磁盘。" }
raft.why.rule.paused: { en: "A server that is paused does nothing. What reaches it waits until the pause ends, its timers too.", zh: "暂停的服务器不做任何事。到达它的一切，包括计时器到期，都要等到暂停结束。" }
raft.why.rule.stands: { en: "A follower stands for election only when its election timeout elapses. Whenever it hears the current leader or grants a vote, the timeout starts afresh.", zh: "跟随者只有在选举超时到期时才发起选举。每当它收到当前领导者的消息或投出一票，超时便重新开始计时。" }
raft.why.rule.votes: { en: "The votes of %{quorum} of the %{total} servers make a leader. A server votes once in a term, and only for a log at least as up to date as its own: the last entry's term counts first, then the length.", zh: "%{total} 台服务器中获得 %{quorum} 票即成为领导者。服务器在一个任期内只投一票，并且只投给日志至少与自己一样新的候选者：先比较最后一条的任期，再比较日志长度。" }
raft.why.rule.terms: { en: "Terms only grow: a server enters a new one when it stands for election, or when a message carries a higher one.", zh: "任期只增不减：服务器在发起选举时，或收到带有更高任期的消息时，进入新的任期。" }
raft.why.rule.commit: { en: "A leader commits an entry of its own term once it knows that a quorum stores it, and with it everything before.", zh: "领导者一旦得知自己任期内的日志条目已存储在达到法定人数的服务器上，便提交它及之前的一切。" }
raft.why.rule.old_term: { en: "A leader does not commit entries of earlier terms by counting copies. They are committed together with an entry of its own term that follows them.", zh: "领导者不通过计算副本数来提交之前任期的条目。它们随其后属于领导者自己任期的条目一同提交。" }
raft.why.rule.commit_index: { en: "Followers learn the commit index from the leader's AppendEntries. A server that has restarted does not remember it, and a new leader finds it out with the first entry of its own term.", zh: "跟随者从领导者的 AppendEntries 得知提交索引。重启的服务器不记得它；新领导者要靠自己任期的第一个条目来确定它。" }
raft.why.rule.leader_log: { en: "A leader makes the other logs like its own: entries that conflict with its log are deleted once its AppendEntries arrive.", zh: "领导者使其他日志与自己的一致：它的 AppendEntries 到达之后，与其日志冲突的条目会被删除。" }
raft.why.rule.append: { en: "Only the leader appends; every other server takes entries from it, without gaps.", zh: "只有领导者追加条目；其他服务器只从它那里获得条目，且没有间断。" }
raft.why.rule.apply: { en: "A server applies entries in order, up to its commit index.", zh: "服务器按顺序应用条目，直到自己的提交索引。" }
raft.why.rule.answer: { en: "Only the leader serves clients. It answers once the entry with the command is committed and applied.", zh: "只有领导者受理客户端的请求。包含该命令的条目提交并应用之后，它才答复。" }

# Why, and why not: servers and what lies between them
raft.why.disk: { en: "Its disk has term %{term} and a log that ends at (%{index}, term %{log_term})", zh: "它的磁盘上是任期 %{term}，日志止于（%{index}，任期 %{log_term}）" }
raft.why.running: { en: "%{count} of %{total} servers run, and a quorum is %{quorum}", zh: "%{total} 台服务器中有 %{count} 台在运行，法定人数为 %{quorum}" }
raft.why.leads_higher: { en: "%{other} leads the higher term %{term}", zh: "%{other} 是更高任期 %{term} 的领导者" }
raft.why.in_higher: { en: "%{other} is in the higher term %{term}", zh: "%{other} 处于更高的任期 %{term}" }
raft.why.no_leader: { en: "There is no leader; %{count} of %{total} servers run, and it takes %{quorum} votes", zh: "没有领导者；%{total} 台服务器中有 %{count} 台在运行，当选需要 %{quorum} 票" }
raft.why.next_timeout: { en: "The next election timeout is that of %{node}, at %{time}", zh: "下一个到期的是 %{node} 的选举超时，在 %{time}" }

# Why, and why not: elections
raft.why.heard: { en: "%{node} hears %{leader}, the leader of term %{term}", zh: "%{node} 能收到 %{leader} 的消息，它是任期 %{term} 的领导者" }
raft.why.heard.silent: { en: "%{leader} leads term %{term}, but nothing that it sends reaches %{node} now", zh: "%{leader} 是任期 %{term} 的领导者，但它的消息现在无法到达 %{node}" }
raft.why.heard.over: { en: "%{node} has heard %{leader} as the leader of term %{term}, but %{leader} does not lead that term any more", zh: "%{node} 所知的任期 %{term} 的领导者是 %{leader}，但它已不再领导该任期" }
raft.why.heard.nobody: { en: "%{node} has not heard a leader of term %{term}", zh: "%{node} 没有收到过任期 %{term} 的领导者的消息" }
raft.why.timeout: { en: "The election timeout of %{node} has run since %{since} and elapses at %{time}", zh: "%{node} 的选举超时从 %{since} 开始计时，%{time} 到期" }
raft.why.votes_possible: { en: "It could get %{count} of %{total} votes now, its own included, and needs %{quorum}", zh: "它现在最多能得 %{total} 票中的 %{count} 票（包括自己的一票），需要 %{quorum} 票" }
raft.why.refuses.log: { en: "%{peer} refuses: its own log is more up to date, ending at (%{my_index}, term %{my_term}) against (%{index}, term %{log_term})", zh: "%{peer} 拒绝：自己的日志较新，止于（%{my_index}，任期 %{my_term}），对方止于（%{index}，任期 %{log_term}）" }
raft.why.refuses.term: { en: "%{peer} refuses: it is already in term %{higher}, higher than %{term}", zh: "%{peer} 拒绝：它已处于任期 %{higher}，高于 %{term}" }
raft.why.refuses.voted: { en: "%{peer} refuses: its vote in term %{term} is for %{vote}", zh: "%{peer} 拒绝：它在任期 %{term} 的一票已投给 %{vote}" }
raft.why.votes: { en: "It has %{count} of %{total} votes, its own included, and needs %{quorum}", zh: "它已得 %{total} 票中的 %{count} 票（包括自己的一票），需要 %{quorum} 票" }
raft.why.votes_due: { en: "The answers of these are still to come: %{nodes}", zh: "尚待答复：%{nodes}" }
raft.why.may_win: { en: "With all that can still come it would have %{count} votes: enough for %{quorum}", zh: "加上还可能得到的，它将有 %{count} 票，达到所需的 %{quorum} 票" }
raft.why.will_not_win: { en: "With all that can still come it would have %{count} votes: fewer than %{quorum}", zh: "加上还可能得到的，它也只有 %{count} 票，少于所需的 %{quorum} 票" }
raft.why.stands_again: { en: "If it has not won by %{time}, it stands again, in term %{term}", zh: "若到 %{time} 仍未当选，它会在任期 %{term} 再次竞选" }
raft.why.voters: { en: "%{count} of %{total} disks have a vote for it in term %{term}, and it took %{quorum}: %{nodes}", zh: "%{total} 台服务器中有 %{count} 台的磁盘记录着任期 %{term} 投给它的一票，当选需要 %{quorum} 票：%{nodes}" }
raft.why.votes_gone: { en: "Other votes show no longer: a server that goes on to a higher term, or loses its disk, does not keep its vote", zh: "其余的选票已看不到：服务器进入更高的任期或丢失磁盘后，不再保留原来的投票" }
raft.why.led_since: { en: "It has led since %{time}", zh: "它从 %{time} 起担任领导者" }
raft.why.voted: { en: "Its vote in this term is for %{vote}", zh: "它在这个任期投票给 %{vote}" }
raft.why.voted.itself: { en: "It stood for election in this term and voted for itself", zh: "它在这个任期发起选举，投票给自己" }
raft.why.voted.nobody: { en: "It has not voted in this term", zh: "它在这个任期没有投票" }

# Why, and why not: entries
raft.why.reaches: { en: "%{count} of %{total} servers can store what it sends, itself included, and a quorum is %{quorum}", zh: "%{total} 台服务器中有 %{count} 台（包括自己）能存储它发送的条目，法定人数为 %{quorum}" }
raft.why.copies: { en: "Entry %{index} is stored on %{count} of %{total} servers, and a quorum is %{quorum}: %{nodes}", zh: "日志条目 %{index} 存储在 %{total} 台服务器中的 %{count} 台上，法定人数为 %{quorum}：%{nodes}" }
raft.why.commit_index: { en: "The commit index of %{node} is %{commit}", zh: "%{node} 的提交索引是 %{commit}" }
raft.why.indices: { en: "%{node} has applied entries up to index %{applied}; its commit index is %{commit}", zh: "%{node} 已应用到索引 %{applied}；它的提交索引是 %{commit}" }
raft.why.old_term: { en: "Entry %{index} is of term %{term}, and %{leader} leads term %{current}", zh: "日志条目 %{index} 属于任期 %{term}，而 %{leader} 是任期 %{current} 的领导者" }
raft.why.own_entry: { en: "Entry %{index} of term %{term} is the first that counts; it is stored on %{count} of %{total} servers, and a quorum is %{quorum}: %{nodes}", zh: "可以计数的第一个条目是任期 %{term} 的日志条目 %{index}；它存储在 %{total} 台服务器中的 %{count} 台上，法定人数为 %{quorum}：%{nodes}" }
raft.why.unanswered: { en: "%{leader} can reach these and waits for them to acknowledge entry %{index}: %{nodes}", zh: "%{leader} 能与以下服务器通信，正等待它们确认日志条目 %{index}：%{nodes}" }
raft.why.unacknowledged: { en: "%{leader} knows of only %{count} copies: acknowledgements are missing", zh: "%{leader} 只知道 %{count} 份副本：还缺少确认" }
raft.why.conflict: { en: "%{leader}, the leader of term %{current}, has another entry %{index}, of term %{other_term}", zh: "任期 %{current} 的领导者 %{leader} 在索引 %{index} 处有另一条目，属于任期 %{other_term}" }
raft.why.beyond: { en: "The log of %{leader}, the leader of term %{current}, ends at index %{last}", zh: "任期 %{current} 的领导者 %{leader} 的日志止于索引 %{last}" }
raft.why.log_ends: { en: "The log of %{node} ends at (%{index}, term %{log_term})", zh: "%{node} 的日志止于（%{index}，任期 %{log_term}）" }

# Why, and why not: operations
raft.why.redirects: { en: "%{node} is not the leader; it refers %{client} to %{leader}", zh: "%{node} 不是领导者；它将 %{client} 重定向到 %{leader}" }
raft.why.redirects.nowhere: { en: "%{node} is not the leader, and knows of none that it could refer %{client} to", zh: "%{node} 不是领导者，也不知道应将 %{client} 重定向到哪里" }
raft.why.holds: { en: "Entry %{index} of term %{term} at %{node} holds the command", zh: "%{node} 上任期 %{term} 的日志条目 %{index} 包含该命令" }
raft.why.done: { en: "%{node} has applied the command with entry %{index} of term %{term}; only the answer is missing, and a leader that has applied it gives it again when asked", zh: "%{node} 已通过任期 %{term} 的日志条目 %{index} 应用该命令；只缺答复，已应用它的领导者被再次询问时会重新答复" }
raft.why.patience: { en: "Without an answer, %{client} asks the next server after %{retry}, and gives up %{give_up} after the invocation", zh: "若得不到答复，%{client} 在 %{retry} 后询问下一台服务器，并在发起 %{give_up} 后放弃" }

# Snapshots
raft.snapshot.cell: { en: "Discarded: the snapshot stands for it", zh: "已丢弃：由快照代替" }
raft.snapshot.taken: { en: "%{node} takes a snapshot, and discards its entries up to %{index}", zh: "%{node} 生成快照，并丢弃截至 %{index} 的日志条目" }
raft.snapshot.installed: { en: "%{node} installs the leader's snapshot up to entry %{index}", zh: "%{node} 安装领导者截至条目 %{index} 的快照" }
raft.field.included: { en: "Last included entry", zh: "包含的最后条目" }
raft.field.offset: { en: "Offset", zh: "偏移量" }
raft.says.install: { en: "A part of the leader's snapshot, for a server that lacks entries which the leader has discarded.", zh: "领导者快照的一部分，发给缺少已被丢弃条目的服务器。" }
raft.says.installed: { en: "Which part it needs next, or that it has all.", zh: "告知接下来需要哪一部分，或已全部收到。" }
raft.parameter.snapshot_every: { en: "Entries between snapshots (0: none)", zh: "两次快照之间的条目数（0：不生成）" }
raft.why.rule.snapshot: { en: "A snapshot has the state machine as committed entries left it, and the index and term of the last of them. The entries are needed no longer.", zh: "快照保存已提交条目执行后的状态机，以及其中最后一个条目的索引和任期，因此不再需要这些条目。" }
raft.property.faithful-snapshots: { en: "Faithful snapshots", zh: "快照忠实" }
raft.property.faithful-snapshots.says: { en: "A snapshot is what the entries that it replaces make of the state machine.", zh: "快照等于它所代替的条目在状态机上执行的结果。" }
raft.mutant.snapshot-without-sessions: { en: "A snapshot leaves out what clients have asked, so that a retry is applied a second time.", zh: "快照不记录客户端的请求，因此重试会被再次应用。" }

# Away too long
raft.away-too-long.title: { en: "Away too long", zh: "离开太久" }
raft.away-too-long.summary: { en: "The entries that a follower lacks are gone. It gets a snapshot instead.", zh: "跟随者缺少的条目已被丢弃，它得到的是快照。" }
raft.away-too-long.hint: { en: "Events tells when n3 has the first part of the snapshot. Go there, and crash it.", zh: "“事件”中会显示 n3 何时收到快照的第一部分。跳到那里，让它崩溃。" }
raft.away-too-long.say.gone: { en: "While n3 is down, the others replace entries 1 to 4 by a snapshot, S.", zh: "n3 停机期间，其他服务器用快照 S 代替了条目 1 至 4。" }
raft.away-too-long.say.installed: { en: "n3 needed entry 2, which nobody has. The leader has sent its snapshot, in two parts.", zh: "n3 需要条目 2，但已无人保存。领导者分两部分发来了快照。" }
raft.away-too-long.say.on: { en: "From there, entries follow as before.", zh: "此后，条目照常复制。" }
raft.snapshot.part: { en: "%{node} has a part of the snapshot, and asks for the next", zh: "%{node} 收到快照的一部分，并请求下一部分" }
