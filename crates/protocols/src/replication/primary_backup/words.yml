
primary-backup.title: { en: "Primary-backup", zh: "主备复制" }
primary-backup.summary: { en: "One primary orders the clients' writes in a log and ships it to backups; how many of them must have stored a write before it is acknowledged is a choice between speed and safety.", zh: "一个主节点将客户端的写操作排入日志并传送给备份节点；写操作在被确认之前须由多少备份节点存储，是速度与安全之间的取舍。" }

# Cards
primary-backup.role.primary: { en: "Primary", zh: "主节点" }
primary-backup.role.backup: { en: "Backup", zh: "备份节点" }
primary-backup.role.candidate: { en: "Candidate", zh: "候选节点" }
primary-backup.role.fenced: { en: "Fenced", zh: "已隔离" }
primary-backup.epoch: { en: "epoch %{epoch}", zh: "纪元 %{epoch}" }
primary-backup.epoch_of: { en: "%{epoch} of %{owner}", zh: "%{epoch}（%{owner}）" }
primary-backup.timer.suspect: { en: "Suspicion of the primary", zh: "怀疑主节点" }
primary-backup.timer.heartbeat: { en: "Heartbeat", zh: "心跳" }
primary-backup.timer.fence_retry: { en: "Next attempt to fence", zh: "下一次隔离尝试" }
primary-backup.no_op: { en: "mark", zh: "标记" }
primary-backup.nobody: { en: "nobody", zh: "无" }
primary-backup.time: { en: "%{time}", zh: "%{time}" }
primary-backup.at_time: { en: "fires at %{time}", zh: "%{time} 时到期" }

# Messages: what each of them says
primary-backup.says.replicate: { en: "The primary ships entries of its log.", zh: "主节点传送日志条目。" }
primary-backup.says.stored: { en: "The answer, to a heartbeat too: + the logs match, − they do not, or the primary's epoch is over.", zh: "对日志条目或心跳的答复：+ 日志匹配，− 不匹配，或主节点的纪元已过。" }
primary-backup.says.fence: { en: "A candidate asks to refuse the old primary from now on.", zh: "候选节点请求从此拒绝旧的主节点。" }
primary-backup.says.fenced: { en: "The answer: + promised, − refused.", zh: "答复：+ 已承诺，− 拒绝。" }
primary-backup.says.heartbeat: { en: "A heartbeat: the primary is still there, and has no new entries.", zh: "心跳：主节点仍在，没有新的日志条目。" }

# The inspector and the log matrix
primary-backup.field.epoch: { en: "Epoch", zh: "纪元" }
primary-backup.field.primary: { en: "Primary it knows", zh: "已知的主节点" }
primary-backup.field.last: { en: "Last entry (index, epoch)", zh: "最后的日志条目（索引, 纪元）" }
primary-backup.field.previous: { en: "Preceding entry (index, epoch)", zh: "前一日志条目（索引, 纪元）" }
primary-backup.field.entries: { en: "Entries from index", zh: "日志条目（起始索引）" }
primary-backup.field.acknowledged: { en: "Acknowledged up to index", zh: "已确认到索引" }
primary-backup.field.applied: { en: "Applied up to index", zh: "已应用到索引" }
primary-backup.field.stamp: { en: "Clock of the primary", zh: "主节点的时钟" }
primary-backup.field.lease: { en: "Lease it asks for", zh: "请求的租约时长" }
primary-backup.field.granted: { en: "Lease granted until (clock of the primary)", zh: "租约授予至（主节点时钟）" }
primary-backup.field.promised_until: { en: "Takes part in no fence until (own clock)", zh: "在此之前不参与隔离（自身时钟）" }
primary-backup.field.lease_until: { en: "Lease until (own clock)", zh: "租约有效至（自身时钟）" }
primary-backup.field.outcome: { en: "Outcome", zh: "结果" }
primary-backup.field.stored: { en: "Matches the primary up to index", zh: "与主节点一致，直到索引" }
primary-backup.field.mismatch: { en: "No match at index", zh: "不匹配处的索引" }
primary-backup.field.conflict: { en: "Conflicting epoch", zh: "冲突的纪元" }
primary-backup.field.first: { en: "May back up to index", zh: "可回退到索引" }
primary-backup.field.next: { en: "Would have entries from index", zh: "所需条目的起始索引" }
primary-backup.field.handed_over: { en: "Hands over, from index", zh: "移交的条目（起始索引）" }
primary-backup.outcome.stored: { en: "stored", zh: "已存储" }
primary-backup.outcome.mismatch: { en: "the preceding entry does not match", zh: "前一日志条目不匹配" }
primary-backup.promised: { en: "promised: lower epochs are refused", zh: "已承诺：拒绝更低的纪元" }
primary-backup.refused: { en: "refused: a higher epoch has been promised", zh: "拒绝：已承诺更高的纪元" }
primary-backup.next: { en: "next", zh: "下一条" }
primary-backup.stored_up_to: { en: "stored", zh: "已存储" }

# Parameters
primary-backup.parameter.acks: { en: "Backups to wait for", zh: "须等待的备份节点数" }
primary-backup.parameter.reads: { en: "Who answers reads", zh: "由谁答复读操作" }
primary-backup.parameter.fencing: { en: "Fencing", zh: "隔离（fencing）" }
primary-backup.parameter.failover: { en: "Failover", zh: "故障切换" }
primary-backup.reads.primary: { en: "the primary only", zh: "仅主节点" }
primary-backup.reads.anywhere: { en: "any node", zh: "任意节点" }
primary-backup.failover.manual: { en: "by hand", zh: "人工" }
primary-backup.failover.automatic: { en: "automatic", zh: "自动" }
primary-backup.parameter.heartbeat: { en: "Heartbeat interval", zh: "心跳间隔" }
primary-backup.parameter.suspect_after: { en: "Silence before suspicion", zh: "多久无消息即怀疑主节点" }
primary-backup.parameter.lease: { en: "Lease (0 none)", zh: "租约时长（0 为无）" }

# Notes: log shipping and acknowledgement
primary-backup.appends.no_op: { en: "%{node} appends entry %{index} of epoch %{epoch}: the mark that begins its office", zh: "%{node} 追加纪元 %{epoch} 的日志条目 %{index}：任职开始的标记" }
primary-backup.appends.write: { en: "%{node} appends entry %{index} of epoch %{epoch}: %{key} ← %{value}", zh: "%{node} 追加纪元 %{epoch} 的日志条目 %{index}：%{key} ← %{value}" }
primary-backup.appends.cas: { en: "%{node} appends entry %{index} of epoch %{epoch}: if %{key} = %{old}, then %{key} ← %{new}", zh: "%{node} 追加纪元 %{epoch} 的日志条目 %{index}：若 %{key} = %{old}，则 %{key} ← %{new}" }
primary-backup.appends.append: { en: "%{node} appends entry %{index} of epoch %{epoch}: add %{value} to the list %{key}", zh: "%{node} 追加纪元 %{epoch} 的日志条目 %{index}：将 %{value} 加到列表 %{key} 末尾" }
primary-backup.stored: { en: "%{node} stores and applies what %{primary} has shipped, up to entry %{index} of epoch %{epoch}", zh: "%{node} 存储并应用 %{primary} 传送的日志，直到纪元 %{epoch} 的条目 %{index}" }
primary-backup.mismatch.conflict: { en: "%{node} cannot join what %{primary} has shipped: entry %{index} should be of epoch %{epoch}, but here it is of epoch %{found}", zh: "%{node} 无法接续 %{primary} 传送的日志：条目 %{index} 应属于纪元 %{epoch}，此处却属于纪元 %{found}" }
primary-backup.mismatch.short: { en: "%{node} cannot join what %{primary} has shipped: entry %{index} of epoch %{epoch} should come before, but its log ends at index %{last}", zh: "%{node} 无法接续 %{primary} 传送的日志：此前应有纪元 %{epoch} 的条目 %{index}，但它的日志止于索引 %{last}" }
primary-backup.backed_up: { en: "%{node} backs up: to %{backup} it ships from index %{next} on", zh: "%{node} 回退：将从索引 %{next} 开始向 %{backup} 传送日志" }
primary-backup.replicate.refused: { en: "%{node} refuses what %{primary} ships in epoch %{epoch}: it has promised epoch %{current} of %{owner}", zh: "%{node} 拒绝 %{primary} 在纪元 %{epoch} 传送的日志：它已承诺 %{owner} 的纪元 %{current}" }
primary-backup.rolled_back: { en: "%{node} rolls back its log from index %{index} on (entries: %{entries}): the log of %{source} has others there", zh: "%{node} 从索引 %{index} 起回滚 %{entries} 个条目：%{source} 的日志在此处是另外的条目" }
primary-backup.acknowledge.old_epoch: { en: "%{node} does not acknowledge entry %{index} of epoch %{epoch} yet, although enough backups have it: the mark of epoch %{current} must follow it, or a log of an epoch between could still win over it", zh: "%{node} 暂不确认纪元 %{epoch} 的条目 %{index}，尽管已有足够的备份节点存储：其后必须有纪元 %{current} 的标记，否则介于两者之间的某个纪元的日志仍可能胜出" }
primary-backup.acknowledged: { en: "%{node} acknowledges everything up to entry %{index} of epoch %{epoch}: besides itself, %{backups} backups were needed", zh: "%{node} 确认纪元 %{epoch} 的条目 %{index} 及之前的全部条目：除它自己外，还需 %{backups} 个备份节点" }

# Notes: clients
primary-backup.redirected: { en: "%{node} does not serve %{client}: only the primary does; as far as %{node} knows, that is %{primary}", zh: "%{node} 不受理 %{client} 的请求：只有主节点才受理；%{node} 所知的主节点：%{primary}" }
primary-backup.read: { en: "%{node} answers %{client}: it reads %{key} from its store, applied up to entry %{index}", zh: "%{node} 答复 %{client}：从自己的存储中读取 %{key}，存储已应用到条目 %{index}" }
primary-backup.read.backup: { en: "%{node} answers %{client} although it is not the primary: it reads %{key} from what it has, applied up to entry %{index}", zh: "%{node} 虽非主节点，仍答复 %{client}：从自己已有的内容中读取 %{key}，已应用到条目 %{index}" }
primary-backup.read.early: { en: "%{node} does not let %{client} read yet: the mark that begins its office, entry %{index}, is not acknowledged", zh: "%{node} 暂不让 %{client} 读取：任职开始的标记（条目 %{index}）尚未确认" }
primary-backup.read.no_lease: { en: "%{node} does not let %{client} read: its lease is over, and another node may be the primary by now", zh: "%{node} 不让 %{client} 读取：它的租约已经结束，主节点此刻可能已是其他节点" }
primary-backup.write.no_lease: { en: "%{node} does not take the write of %{client}: it would be acknowledged at once, but its lease is over, and another node may be the primary by now", zh: "%{node} 不接受 %{client} 的写操作：写操作会立即得到确认，但它的租约已经结束，主节点此刻可能已是其他节点" }

# Notes: failover
primary-backup.candidate: { en: "%{node} stands for epoch %{epoch}: its timeout has elapsed without a word from the primary, %{primary}, or somebody has ordered it", zh: "%{node} 参选纪元 %{epoch}：直到超时都没有收到主节点（%{primary}）的消息，或被人工触发" }
primary-backup.candidate.resumed: { en: "%{node} goes on to stand for epoch %{epoch}: its disk says that this was not decided", zh: "%{node} 继续参选纪元 %{epoch}：磁盘上的记录表明尚无结果" }
primary-backup.gave_in: { en: "%{node} gives in: a message from %{because} has the higher epoch %{epoch}", zh: "%{node} 放弃参选：%{because} 的消息带有更高的纪元 %{epoch}" }
primary-backup.stepped_down: { en: "%{node} steps down: a message from %{because} has the higher epoch %{epoch}", zh: "%{node} 退位：%{because} 的消息带有更高的纪元 %{epoch}" }
primary-backup.fence.waits: { en: "%{node} fences nobody yet: it has promised the primary a lease until %{until}", zh: "%{node} 暂不隔离任何节点：它已承诺主节点的租约持续到 %{until}" }
primary-backup.fence.deferred: { en: "%{node} does not answer the fence of %{candidate} for epoch %{epoch}: it has promised the primary a lease until %{until}", zh: "%{node} 不答复 %{candidate} 为纪元 %{epoch} 发起的隔离：它已承诺主节点的租约持续到 %{until}" }
primary-backup.fence.refused: { en: "%{node} refuses the fence of %{candidate} for epoch %{epoch}: it has promised epoch %{current} of %{owner}", zh: "%{node} 拒绝 %{candidate} 为纪元 %{epoch} 发起的隔离：它已承诺 %{owner} 的纪元 %{current}" }
primary-backup.fenced: { en: "%{node} is fenced by %{candidate}: from now on it refuses every epoch below %{epoch}; its log ends at (%{index}, epoch %{last_epoch})", zh: "%{node} 被 %{candidate} 隔离（fencing）：从此拒绝低于 %{epoch} 的一切纪元；它的日志止于（%{index}，纪元 %{last_epoch}）" }
primary-backup.took_over: { en: "%{node} takes over the log of %{source}, which is more advanced, up to entry %{index}", zh: "%{node} 接管 %{source} 较新的日志，直到条目 %{index}" }
primary-backup.office: { en: "%{node} becomes the primary of epoch %{epoch}: %{fenced} nodes are fenced, itself included, and none of them has a more advanced log", zh: "%{node} 成为纪元 %{epoch} 的主节点：已隔离 %{fenced} 个节点（含自己），其中没有一个的日志较新" }
primary-backup.office.unfenced: { en: "%{node} makes itself the primary of epoch %{epoch}: without fencing it asks nobody", zh: "%{node} 自任纪元 %{epoch} 的主节点：未启用隔离（fencing），无需询问任何节点" }
primary-backup.office.boot: { en: "%{node} is the primary of epoch %{epoch}: so says the boot configuration, which all nodes have", zh: "%{node} 是纪元 %{epoch} 的主节点：所有节点共有的启动配置如此规定" }
primary-backup.office.resumed: { en: "%{node} goes on as the primary of epoch %{epoch}: its disk knows of no higher epoch", zh: "%{node} 继续担任纪元 %{epoch} 的主节点：它的磁盘上没有更高的纪元" }

# Properties
primary-backup.property.one-primary-per-epoch: { en: "One primary per epoch", zh: "每个纪元至多一个主节点" }
primary-backup.property.one-primary-per-epoch.says: { en: "At most one node is ever the primary of an epoch.", zh: "一个纪元至多由一个节点担任主节点。" }
primary-backup.property.acknowledged-writes-survive: { en: "Writes acknowledged with a backup survive", zh: "有备份存储才确认的写操作不丢失" }
primary-backup.property.acknowledged-writes-survive.says: { en: "A write that was acknowledged when at least one backup had it, with fencing on, is in the log of every later primary; a node that has it, and has reached that epoch, never gives it up. This holds while each fence is as large as the number of backups to wait for demands.", zh: "启用隔离（fencing）时，若写操作在至少一个备份节点存储之后才被确认，则它在之后每个主节点的日志中；已存储它且已达到该纪元的节点也绝不放弃它。前提是每次隔离的节点数都满足须等待的备份节点数所要求的规模。" }
primary-backup.property.prefix: { en: "One history", zh: "历史唯一" }
primary-backup.property.prefix.says: { en: "With fencing on and at least one backup to wait for, two nodes never disagree about an entry that both know to be acknowledged.", zh: "启用隔离（fencing）且至少等待一个备份节点时，两个节点对于双方都知道已被确认的条目绝不会有分歧。" }
primary-backup.property.fresh-reads: { en: "Fresh reads under a lease", zh: "租约内读到最新值" }
primary-backup.property.fresh-reads.says: { en: "A read that the primary answers under its lease reflects every write acknowledged before, as long as all clocks run alike.", zh: "只要所有时钟的走速相同，主节点在租约之内答复的读操作必定反映此前被确认的每个写操作。" }
primary-backup.property.failover: { en: "A failover", zh: "发生故障切换" }
primary-backup.property.failover.says: { en: "Another node becomes primary, in a higher epoch.", zh: "另一个节点在更高的纪元成为主节点。" }
primary-backup.property.write-acknowledged: { en: "A write is acknowledged", zh: "写操作被确认" }
primary-backup.property.write-acknowledged.says: { en: "The primary finds that enough backups have stored a write, and answers the client.", zh: "主节点得知足够多的备份节点已存储写操作，于是答复客户端。" }
primary-backup.property.rolled-back: { en: "A rollback", zh: "发生回滚" }
primary-backup.property.rolled-back.says: { en: "A node removes entries from its log because its primary has others there.", zh: "节点从日志中删除条目，因为主节点在此处是另外的条目。" }
primary-backup.property.stale-read: { en: "A stale read", zh: "读到旧值" }
primary-backup.property.stale-read.says: { en: "A node answers a read from a store that lacks an acknowledged write.", zh: "节点用缺少某个已确认写操作的存储答复读操作。" }
primary-backup.property.write-lost: { en: "An acknowledged write is lost", zh: "已确认的写操作丢失" }
primary-backup.property.write-lost.says: { en: "A client was told that its write is done, and a later primary lacks it. Asynchronous replication, or a failover without fencing, lets this happen.", zh: "客户端已被告知写操作完成，而之后的主节点却没有它。异步复制，或未经隔离（fencing）的故障切换，都会导致这种情况。" }
primary-backup.property.two-primaries: { en: "Two primaries at once", zh: "同时存在两个主节点" }
primary-backup.property.two-primaries.says: { en: "Two nodes hold themselves for the primary at the same time. With fencing at most one of them can still have a write acknowledged, unless the primary waits for no backup and has no lease: then both acknowledge writes, and some are lost.", zh: "两个节点同时自认为是主节点。启用隔离（fencing）时，其中至多一个还能使写操作得到确认；但若主节点既不等待备份节点，又没有租约，则两者都会确认写操作，其中一部分会丢失。" }
primary-backup.property.progress: { en: "Progress", zh: "取得进展" }
primary-backup.property.progress.says: { en: "Once faults stop and all nodes are up and connected, there is one primary, all nodes are in its epoch and have its log, and all of it is acknowledged.", zh: "故障停止、所有节点都在运行且相互连通之后，最终只有一个主节点，所有节点都处于它的纪元并拥有它的日志，且日志全部得到确认。" }

# Mutants: what goes wrong
primary-backup.mutant.acknowledge-early: { en: "The primary acknowledges a write before any backup has it, so a crash at that moment loses it.", zh: "主节点在任何备份节点存储写操作之前就确认，因此此刻崩溃会丢失它。" }
primary-backup.mutant.skip-fence-quorum: { en: "A candidate becomes primary without anybody's promise, while the old primary still has writes acknowledged that it never sees.", zh: "候选节点未得到任何承诺就成为主节点，而旧主节点仍在确认它看不到的写操作。" }
primary-backup.mutant.ignore-longer-log: { en: "A candidate keeps its own log although a fenced node has a more advanced one, with acknowledged writes in it.", zh: "候选节点保留自己的日志，尽管某个被隔离节点的日志较新，其中有已确认的写操作。" }
primary-backup.mutant.accept-old-epoch: { en: "A backup takes entries from a primary whose epoch is over, although it has promised not to; they replace acknowledged ones.", zh: "备份节点接受纪元已结束的主节点的条目，尽管已承诺拒绝；这些条目会取代已确认的条目。" }
primary-backup.mutant.reuse-epoch: { en: "A candidate's epoch does not carry its own name, so two candidates can become primary of the same one.", zh: "候选节点的纪元不带自己的名字，因此两个候选节点可能成为同一纪元的主节点。" }
primary-backup.mutant.no-consistency-check: { en: "A backup appends entries without looking at the one before, so what an earlier primary has left there stays, and two logs differ at the same index.", zh: "备份节点追加条目时不检查前一条目，因此早先的主节点留在那里的条目会保留下来，两份日志在同一索引处的内容不同。" }
primary-backup.mutant.ignore-lease: { en: "The primary answers reads after its lease has ended, although another node may have become primary in the meantime.", zh: "主节点在租约结束之后仍答复读操作，尽管此间可能已有其他节点成为主节点。" }

# Story: one write
primary-backup.first-write.title: { en: "One write, shipped and stored", zh: "一次写操作的传送与存储" }
primary-backup.first-write.summary:
  en: "The primary appends a write, ships it to two backups, and answers as soon as one of them has stored it."
  zh: "主节点追加写操作，传送给两个备份节点，其中一个存储完毕即答复客户端。"
primary-backup.first-write.hint:
  en: "Crash n2 and n3 and write again: who answers now? Then set the number of backups to wait for to 0 and compare."
  zh: "让 n2 和 n3 崩溃后再写一次：现在由谁答复？然后将须等待的备份节点数设为 0，再作比较。"
primary-backup.first-write.say.boot:
  en: "All three nodes start with the same configuration: n1 is the primary of epoch 1, n2 and n3 are its backups. Nobody has to be elected."
  zh: "三个节点以相同的配置启动：n1 是纪元 1 的主节点，n2 和 n3 是它的备份节点。无需选举。"
primary-backup.first-write.say.stored:
  en: "n1 has appended c1's write as entry 1 and shipped it at once. n2 has it on disk and has applied it already: a backup may show a write for which nobody has been answered yet."
  zh: "n1 已将 c1 的写操作追加为条目 1，并立即传送。n2 已将它存入磁盘并应用：备份节点可能已经显示尚未答复客户端的写操作。"
primary-backup.first-write.say.acknowledged:
  en: "One backup has answered that the entry is on its disk. One was to be waited for, so n1 acknowledges the entry, applies it, and answers c1. It does not wait for the other backup."
  zh: "一个备份节点已答复条目存入磁盘。须等待的正是一个，于是 n1 确认该条目、应用它并答复 c1，不等待另一个备份节点。"
primary-backup.first-write.say.answered:
  en: "c1 has its answer after two round trips: its own, and that of the faster backup."
  zh: "c1 经过两次往返得到答复：它自己的一次，以及较快的备份节点的一次。"
primary-backup.first-write.say.heartbeat:
  en: "Every 50 ms n1 ships at least an empty piece of log, the heartbeat. It keeps the backups from suspecting it, tells them what is acknowledged, and renews its lease: each backup that hears it promises to take part in no failover for the next 150 ms."
  zh: "n1 每 50 毫秒至少传送一段空日志，即心跳。心跳使备份节点不怀疑它，告知它们已确认到哪里，并续订租约：每个收到心跳的备份节点都承诺在之后的 150 毫秒内不参与故障切换。"

# Story: three ways to wait
primary-backup.three-latencies.title: { en: "Asynchronous, semi-synchronous, synchronous", zh: "异步、半同步与同步" }
primary-backup.three-latencies.summary:
  en: "The same write three times: waiting for no backup, for the faster one, and for both. The link to n3 is slow."
  zh: "同样的写操作做三次：不等待备份节点、等待较快的一个、等待两个。到 n3 的链路很慢。"
primary-backup.three-latencies.hint:
  en: "Crash n1 right after each answer and see which of the writes is on a backup by then."
  zh: "在每次答复之后立即让 n1 崩溃，看看哪些写操作此时已在备份节点上。"
primary-backup.three-latencies.say.asynchronous:
  en: "Asynchronous: n1 answers as soon as the write is on its own disk. c1 has waited 20 ms, one round trip; the backups do not have the write yet."
  zh: "异步：写操作一存入 n1 自己的磁盘，n1 就答复。c1 等待了一次往返，20 毫秒；此时备份节点还没有该写操作。"
primary-backup.three-latencies.say.semi-synchronous:
  en: "Semi-synchronous: n1 waits for one backup, and n2 is the faster one. c1 has waited 40 ms, and the write is on two disks. MySQL's replication of that name waits only for so long, 10 s by default, and then goes on asynchronously; here the primary keeps waiting."
  zh: "半同步：n1 等待一个备份节点，n2 较快。c1 等待了 40 毫秒，写操作已在两个磁盘上。MySQL 的半同步复制只等待一段时间（默认 10 秒），随后退化为异步；这里的主节点则一直等待。"
primary-backup.three-latencies.say.synchronous:
  en: "Synchronous: n1 waits for every backup, and so for the slowest link. c1 has waited 90 ms; in return the write is on every disk, and any backup alone could take over."
  zh: "同步：n1 等待所有备份节点，也就要等待最慢的链路。c1 等待了 90 毫秒；换来的是写操作已在每个磁盘上，任何一个备份节点都能独自接管。"

# Story: a failover without loss
primary-backup.failover.title: { en: "A failover that loses nothing", zh: "不丢失数据的故障切换" }
primary-backup.failover.summary:
  en: "The primary crashes, and the backup that takes over lacks the last write. It gets it from the other one, because it must fence it first."
  zh: "主节点崩溃，接管的备份节点缺少最后一次写操作。它从另一个备份节点得到该写操作，因为它必须先隔离（fencing）对方。"
primary-backup.failover.hint:
  en: "Choose “Rules”, and let a candidate keep its own log from the start: the write is gone, and the property says so."
  zh: "打开“规则”，让候选节点从头开始就保留自己的日志：写操作丢失，相应的性质会指出这一点。"
primary-backup.failover.say.acknowledged:
  en: "The link from n1 to n3 is cut, so only n2 has stored c1's write. One backup is enough: c1 is told that it is done."
  zh: "从 n1 到 n3 的链路被切断，因此只有 n2 存储了 c1 的写操作。一个备份节点已经足够：c1 被告知写操作完成。"
primary-backup.failover.say.suspects:
  en: "n1 crashes, and n3, of all nodes, stands for epoch 2. First it waits until its own promise to n1 has ended, and then it asks n2 to refuse every lower epoch. n2 does not answer before its promise has ended, either."
  zh: "n1 崩溃，偏偏是 n3 参选纪元 2。它先等待自己对 n1 的承诺结束，再请求 n2 拒绝一切更低的纪元。n2 在自己的承诺结束之前也不会答复。"
primary-backup.failover.say.takes-over:
  en: "Of three nodes, two must be fenced: so many share a node with n1 and any one backup. n2 is fenced, its log is more advanced, and it hands over what n3 lacks. Now n3 is the primary, with the write."
  zh: "三个节点中须隔离两个：这样必定与“n1 加任意一个备份节点”有交集。n2 被隔离，它的日志较新，并移交 n3 所缺的条目。现在 n3 成为主节点，且拥有该写操作。"
primary-backup.failover.say.returns:
  en: "n1 is back. Its disk knows of no epoch but its own, so it goes on as primary, until the first answer tells it of epoch 2. The mark that it has appended meanwhile is rolled back; the write stays."
  zh: "n1 恢复运行。它的磁盘上只有自己的纪元，于是继续担任主节点，直到第一条答复告知它纪元 2。它在此期间追加的标记被回滚；写操作保留。"

# Story: a lost write
primary-backup.lost-write.title: { en: "Acknowledged and lost", zh: "已确认，却丢失" }
primary-backup.lost-write.summary:
  en: "Asynchronous replication: the primary answers for a write that only it has, and crashes. The client believes what is not so any more."
  zh: "异步复制：主节点确认了只有它自己才有的写操作，随后崩溃。客户端所相信的已不再是事实。"
primary-backup.lost-write.hint:
  en: "Set the number of backups to wait for to 1 at the start: what does c1 learn about its second write then?"
  zh: "在开头将须等待的备份节点数设为 1：这时 c1 对第二次写操作会得到什么结果？"
primary-backup.lost-write.say.answered:
  en: "n1 and c1 are cut off from the others. c1 writes x = 2, and n1 answers at once: nobody needs to be waited for, and its lease has not ended yet. Nobody else has the write."
  zh: "n1 和 c1 与其他节点断开。c1 写入 x = 2，n1 立即答复：无需等待任何节点，租约也尚未结束。其他节点都没有该写操作。"
primary-backup.lost-write.say.crash:
  en: "n1 crashes. The only copy of an acknowledged write is on a disk that nobody can read."
  zh: "n1 崩溃。一个已确认写操作的唯一副本留在谁也读不到的磁盘上。"
primary-backup.lost-write.say.failover:
  en: "A backup takes over. It has fenced a majority, but no number of promises brings back what none of them has."
  zh: "一个备份节点接管。它隔离了多数派，但再多的承诺也找不回谁都没有的内容。"
primary-backup.lost-write.say.old-value:
  en: "c2 reads x = 1. c1 has been told that x = 2; the write is lost."
  zh: "c2 读到 x = 1。而 c1 曾被告知 x = 2；该写操作已丢失。"
primary-backup.lost-write.say.rolled-back:
  en: "n1 is back with the lost write in its log. The new primary has another entry in that place, so n1 rolls back: what it alone knew is gone for good. No property promises otherwise."
  zh: "n1 带着日志中丢失的写操作恢复运行。新主节点在该处是另外的条目，于是 n1 回滚：只有它知道的内容永远消失了。没有任何性质作出相反的承诺。"

# Story: a stale read
primary-backup.stale-read.title: { en: "A stale read from a backup", zh: "从备份节点读到旧值" }
primary-backup.stale-read.summary:
  en: "Any node answers reads here. A backup that lags behind answers with what was, after a write has been acknowledged."
  zh: "这里任何节点都答复读操作。落后的备份节点在写操作被确认之后，仍以旧值答复。"
primary-backup.stale-read.hint:
  en: "Open the client history: it is not linearizable. Then start the run with reads answered by the primary only, and let c2 ask n2 again."
  zh: "打开客户端历史：它不满足线性一致性。然后将“由谁答复读操作”设为“仅主节点”，开始新的模拟，让 c2 再次询问 n2。"
primary-backup.stale-read.say.written:
  en: "n3 has stored c1's write, and so it is acknowledged. The link to n2 is slow: the write is still on its way there."
  zh: "n3 已存储 c1 的写操作，因此它被确认。到 n2 的链路很慢：写操作仍在途中。"
primary-backup.stale-read.say.stale:
  en: "c2 asks n2, which answers from what it has: nothing. c1 had its answer before c2 even asked."
  zh: "c2 询问 n2，n2 用自己已有的内容答复：没有值。而在 c2 提问之前，c1 已得到答复。"
primary-backup.stale-read.say.fresh:
  en: "Now n2 has the write, and the same question gets the new value. Reads from backups spread the load, and pay with time travel."
  zh: "现在 n2 有了该写操作，同样的问题得到新值。从备份节点读取可以分担负载，代价是可能回到过去。"

# Story: split brain
primary-backup.split-brain.title: { en: "Split brain", zh: "脑裂" }
primary-backup.split-brain.summary:
  en: "A partition, and no fencing: both halves have a primary, both acknowledge writes, and one half's writes are lost in the end."
  zh: "网络分区，又未启用隔离（fencing）：两半各有一个主节点，各自确认写操作，而其中一半的写操作最终丢失。"
primary-backup.split-brain.hint:
  en: "Watch n4 after the healing: without fencing a backup believes whoever speaks, and its log may turn back and forth."
  zh: "观察网络恢复之后的 n4：没有隔离（fencing），备份节点接受任何主节点的日志，自己的日志可能来回反复。"
primary-backup.split-brain.say.partition:
  en: "The network divides four nodes into two halves. n1, the primary, still has n2, and one backup is all that it waits for."
  zh: "网络将四个节点分成两半。主节点 n1 仍有 n2，而它只须等待一个备份节点。"
primary-backup.split-brain.say.second-primary:
  en: "n3 has not heard from n1 and makes itself primary of epoch 2. Without fencing it asks nobody. There are two primaries now, and neither knows of the other."
  zh: "n3 没有收到 n1 的消息，便自任纪元 2 的主节点。未启用隔离，它无需询问任何节点。现在有两个主节点，彼此都不知道对方。"
primary-backup.split-brain.say.both:
  en: "c1 writes x = 2 at n1, c2 writes x = 3 at n3. Each write is stored by a backup, and each client is told that it is done."
  zh: "c1 在 n1 写入 x = 2，c2 在 n3 写入 x = 3。两次写操作都由一个备份节点存储，两个客户端都被告知完成。"
primary-backup.split-brain.say.reads:
  en: "Each client reads what it wrote: the service has two answers to one question."
  zh: "两个客户端各自读到自己写入的值：服务对同一个问题有两个答案。"
primary-backup.split-brain.say.healed:
  en: "The network heals, and n1 hears a primary of a higher epoch. It steps down and rolls back; the log of n3 is everybody's now."
  zh: "网络恢复，n1 收到更高纪元的主节点的消息。它退位并回滚；现在所有节点都采用 n3 的日志。"
primary-backup.split-brain.say.lost:
  en: "x = 3. The write of c1 had been stored by two nodes and acknowledged, and it is lost all the same."
  zh: "x = 3。c1 的写操作曾由两个节点存储并得到确认，却仍然丢失了。"

# Story: the same fault with fencing
primary-backup.fenced.title: { en: "The same fault, with fencing", zh: "同样的故障，启用隔离（fencing）" }
primary-backup.fenced.summary:
  en: "The same partition and the same orders as in split brain. A candidate must fence three of four nodes and has only two: there is no second primary."
  zh: "分区和命令与脑裂场景相同。候选节点须隔离四个节点中的三个，却只有两个：不会出现第二个主节点。"
primary-backup.fenced.hint:
  en: "Set the number of backups to wait for to 2 and try again: then two fenced nodes are enough, but n1 has too few backups. Only one side can ever go on."
  zh: "将须等待的备份节点数设为 2 再试一次：这时隔离两个节点就够了，但 n1 的备份节点太少。任何时候都只有一侧能够继续。"
primary-backup.fenced.say.partition:
  en: "The same partition: n1 and n2 with c1, n3 and n4 with c2."
  zh: "同样的分区：n1、n2 与 c1 在一侧，n3、n4 与 c2 在另一侧。"
primary-backup.fenced.say.no-quorum:
  en: "n3 stands for epoch 2 and has fenced n4, once the promises to n1 had ended. But three of four nodes are needed: only so many share a node with n1 and whichever backup has stored a write."
  zh: "n3 参选纪元 2，并在对 n1 的承诺结束之后隔离了 n4。但须隔离四个节点中的三个：只有这样才必定与“n1 加存储了写操作的任意备份节点”有交集。"
primary-backup.fenced.say.one-side:
  en: "n1 and n2 go on, and c1's write is acknowledged. c2 waits: nobody on its side may answer, and that is right."
  zh: "n1 和 n2 继续工作，c1 的写操作得到确认。c2 在等待：它那一侧没有节点可以答复，这是正确的。"
primary-backup.fenced.say.takes-over:
  en: "The network heals. n1 hears of epoch 2, steps down, and lets itself be fenced; it hands over c1's write, which n3 lacks. Only then is n3 the primary."
  zh: "网络恢复。n1 得知纪元 2，退位并接受隔离；它移交 n3 所缺的 c1 的写操作。直到此时 n3 才成为主节点。"
primary-backup.fenced.say.done:
  en: "c2's write is done as well, after c1's: x = 3. Nothing that was acknowledged is lost."
  zh: "c2 的写操作也已完成，排在 c1 之后：x = 3。已确认的内容没有任何丢失。"

# Story: catching up
primary-backup.catch-up.title: { en: "Catching up after an outage", zh: "停机之后追上进度" }
primary-backup.catch-up.summary:
  en: "A backup was down for a while. One refused heartbeat tells the primary where its log ends, and it gets the rest in one piece."
  zh: "一个备份节点停机了一段时间。一次被拒绝的心跳就让主节点知道它的日志止于何处，其余内容一次性送达。"
primary-backup.catch-up.hint:
  en: "Give a client a workload under “Request” and restart n3 later: more than 64 entries take several pieces."
  zh: "在“请求”中为客户端设置持续负载，晚些再重启 n3：超过 64 个条目要分几段传送。"
primary-backup.catch-up.say.missed:
  en: "n3 is down, and five writes have passed it by. The other backup is enough to acknowledge them."
  zh: "n3 停机，错过了五次写操作。另一个备份节点足以使它们得到确认。"
primary-backup.catch-up.say.back:
  en: "n3 is back with an empty log. The next heartbeat says which entry comes before it, entry 5; n3 does not have that one and answers where its log ends."
  zh: "n3 带着空日志恢复运行。下一次心跳会说明前一条目是条目 5；n3 没有它，便答复自己的日志止于何处。"
primary-backup.catch-up.say.caught-up:
  en: "n1 has backed up to entry 1 at once and shipped all five. The logs are equal again."
  zh: "n1 一次就回退到条目 1，传送了全部五个条目。各节点的日志重新相同。"

# Story: a rollback
primary-backup.rollback.title: { en: "The old primary returns", zh: "旧主节点归来" }
primary-backup.rollback.summary:
  en: "A primary that was cut off comes back with an entry that nobody else has. It was never acknowledged, and it is rolled back."
  zh: "一个曾经断网的主节点带着其他节点都没有的条目归来。该条目从未得到确认，于是被回滚。"
primary-backup.rollback.hint:
  en: "Ask n1 to read during the partition, and see what it says before and after its lease has ended."
  zh: "在分区期间让 c1 在 n1 上读取，看看 n1 在租约结束前后分别如何答复。"
primary-backup.rollback.say.appended:
  en: "n1 is cut off, with c1. It has appended c1's write and shipped it, but no backup answers: the entry stays unacknowledged, and c1 waits."
  zh: "n1 与 c1 一起断网。它已追加 c1 的写操作并传送出去，但没有备份节点答复：该条目一直未被确认，c1 在等待。"
primary-backup.rollback.say.taken-over:
  en: "The other two have suspected n1, and one of them is the primary of epoch 2. Its mark stands in the same place as n1's entry."
  zh: "另外两个节点怀疑 n1，其中一个成为纪元 2 的主节点。它的标记与 n1 的条目处在同一位置。"
primary-backup.rollback.say.served:
  en: "c2's write is acknowledged in epoch 2. n1 still holds itself for the primary, but it can neither have a write acknowledged nor answer a read: its lease is over."
  zh: "c2 的写操作在纪元 2 得到确认。n1 仍自认为是主节点，但它既无法使写操作得到确认，也无法答复读操作：租约已经结束。"
primary-backup.rollback.say.rolled-back:
  en: "The network heals. n1 steps down, removes its own entry and takes those of the new primary; its store is rebuilt. c1 had given up: nobody had told it that its write was done."
  zh: "网络恢复。n1 退位，删除自己的条目，换成新主节点的条目，并重建存储。c1 早已放弃：没有节点告诉过它写操作已完成。"
primary-backup.rollback.say.read:
  en: "c1 reads x = 2, the value that was acknowledged."
  zh: "c1 读到 x = 2，即得到确认的值。"

# Story: a failover by hand
primary-backup.manual-failover.title: { en: "A failover by hand", zh: "人工故障切换" }
primary-backup.manual-failover.summary:
  en: "Nobody takes over by itself. The service is down until an operator says which backup is to be the primary."
  zh: "没有节点会自行接管。在运维人员指定由哪个备份节点担任主节点之前，服务一直中断。"
primary-backup.manual-failover.hint:
  en: "Order n2 to take over while n1 is alive: a planned switch. It waits for its own promise to end, and n1 gives way; how long does c1 wait?"
  zh: "在 n1 正常时命令 n2 接管：计划内的切换。n2 会等待自己的承诺结束，n1 随后让位；c1 要等多久？"
primary-backup.manual-failover.say.silence:
  en: "n1 has been down for a while. The backups hear nothing and do nothing: a failover needs an order here, and no false alarm can cause one."
  zh: "n1 已停机一段时间。备份节点收不到任何消息，也什么都不做：这里的故障切换需要命令，误报不会引起切换。"
primary-backup.manual-failover.say.order:
  en: "Somebody orders n2 to take over, by letting its timeout fire. It stands for epoch 2 and fences n3, as it would by itself."
  zh: "运维人员命令 n2 接管，即令它的计时器到期。它参选纪元 2 并隔离 n3，与自动切换时的做法相同。"
primary-backup.manual-failover.say.office:
  en: "n2 is the primary. The order was about when, not about how: n2 needed the same promises as ever."
  zh: "n2 成为主节点。命令决定的是何时切换，而不是如何切换：n2 同样需要那些承诺。"
primary-backup.manual-failover.say.returns:
  en: "n1 comes back, learns of epoch 2, and is a backup now."
  zh: "n1 恢复运行，得知纪元 2，现在是备份节点。"

# Story: all backups
primary-backup.synchronous.title: { en: "Synchronous, and stuck", zh: "同步复制的停顿" }
primary-backup.synchronous.summary:
  en: "The primary waits for every backup. One of them is down, and no write is acknowledged any more."
  zh: "主节点等待所有备份节点。其中一个停机，便再也没有写操作得到确认。"
primary-backup.synchronous.hint:
  en: "Set the number of backups to wait for to 1 while n3 is down, as operators do in such a night. Set it back to 2 before n3 has caught up, and a failover trusts any single node again: if that is n3, the write is lost."
  zh: "在 n3 停机时将须等待的备份节点数设为 1，运维人员遇到这种情况往往就是这么做的。若在 n3 追上进度之前又设回 2，故障切换就会重新相信任何单个节点：如果恰好是 n3，该写操作便会丢失。"
primary-backup.synchronous.say.all:
  en: "Both backups have stored the write before c1 has its answer. Either of them could take over alone."
  zh: "在 c1 得到答复之前，两个备份节点都已存储写操作。其中任何一个都能独自接管。"
primary-backup.synchronous.say.stuck:
  en: "n3 is down. n2 has stored c1's second write, but n1 waits for n3 as well: c1 gets no answer. Two copies make the data safer and the service more fragile."
  zh: "n3 停机。n2 已存储 c1 的第二次写操作，但 n1 还在等待 n3：c1 得不到答复。两份副本使数据更安全，却使服务更脆弱。"
primary-backup.synchronous.say.goes-on:
  en: "n3 is back and has caught up. With its answer the write is acknowledged."
  zh: "n3 恢复运行并追上进度。有了它的答复，写操作得到确认。"

# Story: a pause that outlives the lease
primary-backup.paused-primary.title: { en: "A pause that outlives the lease", zh: "暂停超过租约" }
primary-backup.paused-primary.summary:
  en: "The primary stops for a garbage collection and is replaced meanwhile. When it goes on it does not know, but its clock tells it that its lease is over."
  zh: "主节点因垃圾回收而停顿，其间被取代。它恢复时并不知情，但时钟告诉它租约已经结束。"
primary-backup.paused-primary.hint:
  en: "Slow down the clock of n1 by half before the pause and resume it early: a lease is only as good as the clocks."
  zh: "在停顿之前将 n1 的时钟走速放慢一半，并提早恢复：租约的可靠程度取决于时钟。"
primary-backup.paused-primary.say.paused:
  en: "n1 is paused, and c1's read is on its way to it. Whatever reaches n1 now waits."
  zh: "n1 暂停，c1 的读操作正发往它。此时到达 n1 的一切都要等待。"
primary-backup.paused-primary.say.taken-over:
  en: "The backups have heard nothing for more than 200 ms; their promises to n1 have ended. One has fenced the other and is the primary of epoch 2."
  zh: "备份节点超过 200 毫秒没有收到任何消息；它们对 n1 的承诺已经结束。其中一个隔离了另一个，成为纪元 2 的主节点。"
primary-backup.paused-primary.say.written:
  en: "c2 has written x = 2 in epoch 2. n1 has x = 1 and knows nothing of all this."
  zh: "c2 已在纪元 2 写入 x = 2。n1 的值是 x = 1，对这一切毫不知情。"
primary-backup.paused-primary.say.refused:
  en: "n1 goes on where it stopped, and the first that it finds is c1's question. It looks at its clock before it answers: the lease has ended, and so it does not. Then it hears of epoch 2 and steps down."
  zh: "n1 从停下的地方继续，最先遇到的就是 c1 的问题。它在答复之前先看时钟：租约已经结束，于是不答复。随后它得知纪元 2 并退位。"
primary-backup.paused-primary.say.answered:
  en: "c1 has asked again, and has its answer from the new primary: x = 2."
  zh: "c1 再次询问，从新主节点得到答复：x = 2。"

# Story: the same pause without looking at the lease
primary-backup.ignored-lease.title: { en: "The same pause, the lease ignored", zh: "同样的停顿，忽略租约" }
primary-backup.ignored-lease.summary:
  en: "The same run without the rule that only a lease lets the primary answer: the old primary answers, and its answer is old."
  zh: "同样的模拟，但去掉了“仅在租约之内答复”的规则：旧主节点作出答复，而答复是旧值。"
primary-backup.ignored-lease.hint:
  en: "Open the client history and look for the order that would explain it: there is none."
  zh: "打开客户端历史，寻找能够解释它的顺序：并不存在。"
primary-backup.ignored-lease.say.taken-over:
  en: "n1 is paused, with c1's read waiting there. The others have a primary of epoch 2 by now."
  zh: "n1 暂停，c1 的读操作在那里等待。其他节点此时已有纪元 2 的主节点。"
primary-backup.ignored-lease.say.written:
  en: "c2 has written x = 2, and it is acknowledged."
  zh: "c2 已写入 x = 2，并得到确认。"
primary-backup.ignored-lease.say.stale:
  en: "n1 goes on and answers without looking at its lease: x = 1, long after x = 2 was acknowledged. Writes need no lease, since backups refuse an old epoch; a read asks nobody, and so the clock must stand in for them."
  zh: "n1 恢复运行，不看租约就作出答复：x = 1，而 x = 2 早已得到确认。写操作不需要租约，因为备份节点会拒绝旧纪元；读操作不询问任何节点，只能由时钟代替它们。"

# Why, and why not: what is so
primary-backup.why.is_down: { en: "%{node} is down; its disk has epoch %{epoch} of %{owner}", zh: "%{node} 已停机；它的磁盘上是 %{owner} 的纪元 %{epoch}" }
primary-backup.why.backup: { en: "%{node} is not the primary: it is a backup in epoch %{epoch} of %{owner}", zh: "%{node} 不是主节点：它是 %{owner} 的纪元 %{epoch} 中的备份节点" }
primary-backup.why.fenced: { en: "%{node} is fenced: it refuses whatever is below epoch %{epoch} of %{owner}, and has not heard of a primary in that epoch", zh: "%{node} 已隔离：它拒绝低于 %{owner} 的纪元 %{epoch} 的一切，并且尚未收到该纪元的主节点的消息" }
primary-backup.why.candidate: { en: "%{node} is not the primary: it is a candidate for epoch %{epoch}", zh: "%{node} 不是主节点：它是纪元 %{epoch} 的候选节点" }
primary-backup.why.primary: { en: "%{node} is the primary of epoch %{epoch}", zh: "%{node} 是纪元 %{epoch} 的主节点" }
primary-backup.why.deposed: { en: "%{node} still holds itself for the primary, in epoch %{epoch}, but there is a higher epoch", zh: "%{node} 仍自认为是主节点，处于纪元 %{epoch}，但已有更高的纪元" }
primary-backup.why.could_win: { en: "%{node} could take office in epoch %{epoch} if it stood now", zh: "%{node} 若现在参选，可以在纪元 %{epoch} 就任" }
primary-backup.why.could_not_win: { en: "%{node} could not take office in epoch %{epoch} if it stood now", zh: "%{node} 若现在参选，无法在纪元 %{epoch} 就任" }
primary-backup.why.can_acknowledge: { en: "%{node} can acknowledge what it appends now", zh: "%{node} 现在追加的条目可以得到确认" }
primary-backup.why.cannot_acknowledge: { en: "%{node} cannot acknowledge anything that it appends now", zh: "%{node} 现在追加的条目都无法得到确认" }
primary-backup.why.reads: { en: "%{node} answers reads now", zh: "%{node} 现在答复读操作" }
primary-backup.why.no_reads: { en: "%{node} answers no reads now", zh: "%{node} 现在不答复读操作" }
primary-backup.why.acknowledged: { en: "Entry %{index} of epoch %{epoch} is acknowledged, and %{node} knows it", zh: "纪元 %{epoch} 的日志条目 %{index} 已确认，%{node} 也已得知" }
primary-backup.why.unheard: { en: "Entry %{index} of epoch %{epoch} has been acknowledged, but %{node} does not know it", zh: "纪元 %{epoch} 的日志条目 %{index} 曾得到确认，但 %{node} 尚未得知" }
primary-backup.why.unacknowledged: { en: "Entry %{index} of epoch %{epoch} is not acknowledged", zh: "纪元 %{epoch} 的日志条目 %{index} 尚未确认" }
primary-backup.why.gives_way: { en: "Entry %{index} of epoch %{epoch} is not in the log of %{primary}: once %{node} follows that primary, it rolls the entry back", zh: "纪元 %{epoch} 的日志条目 %{index} 不在 %{primary} 的日志中：%{node} 一旦跟随这个主节点，就会将该条目回滚" }
primary-backup.why.absent: { en: "%{node} has no entry %{index}", zh: "%{node} 没有日志条目 %{index}" }

# Why, and why not: rules
primary-backup.why.rule.down: { en: "A node that is down neither stores nor answers. Restarted, it goes on with the epoch and the log of its disk: as primary or candidate if that epoch is its own, else as backup.", zh: "停机的节点既不存储，也不答复。重启后它沿用磁盘上的纪元和日志：若该纪元是自己的，便继续担任主节点或候选节点，否则是备份节点。" }
primary-backup.why.rule.paused: { en: "A node that is paused does nothing. What reaches it waits until the pause ends, its timers too; its leases and promises run out all the same.", zh: "暂停的节点不做任何事。到达它的一切，包括计时器到期，都要等到暂停结束；租约和承诺则照常到期。" }
primary-backup.why.rule.backup: { en: "A backup follows the primary that ships to it. It stands for the office only when it has heard nothing for a while, or when somebody orders it.", zh: "备份节点跟随向它传送日志的主节点。只有一段时间没有收到任何消息，或被人工触发，它才参选。" }
primary-backup.why.rule.fenced: { en: "Who has let itself be fenced, or has heard of a higher epoch, refuses every lower one from then on. It follows the first primary of that epoch or a higher one that ships to it, and stands itself if none does.", zh: "接受隔离（fencing）或得知更高纪元的节点，从此拒绝一切更低的纪元。它跟随第一个向它传送日志的、处于该纪元或更高纪元的主节点；若始终没有，便自行参选。" }
primary-backup.why.rule.fence: { en: "Where a primary waits for %{acks} backups, a candidate takes office once %{needed} of the %{total} nodes are fenced, itself included, and none of them has a more advanced log. Who has promised a primary a lease takes part in no fence until that has ended; a primary gives way at once.", zh: "主节点须等待 %{acks} 个备份节点时，候选节点在 %{total} 个节点中隔离了 %{needed} 个（含自己），且其中没有日志较新者之后就任。已向主节点承诺租约的节点，在承诺结束之前不参与隔离；主节点则立即让位。" }
primary-backup.why.rule.unfenced: { en: "Without fencing a backup that suspects the primary makes itself primary, and asks nobody.", zh: "未启用隔离（fencing）时，怀疑主节点的备份节点自任主节点，无需询问任何节点。" }
primary-backup.why.rule.boot: { en: "The boot configuration, which every fresh disk has, names %{node} the primary of epoch %{epoch}.", zh: "每个新磁盘都有的启动配置指定 %{node} 为纪元 %{epoch} 的主节点。" }
primary-backup.why.rule.steps_down: { en: "A primary steps down when a message tells it of a higher epoch; until then it does not know that its office is over.", zh: "主节点在收到带有更高纪元的消息时退位；在此之前，它不知道自己的任期已经结束。" }
primary-backup.why.rule.acknowledge: { en: "A primary acknowledges an entry of its own epoch, and with it everything before, once it knows that %{acks} backups have stored it.", zh: "主节点一旦得知 %{acks} 个备份节点已存储自己纪元的条目，便确认该条目及之前的全部条目。" }
primary-backup.why.rule.ship: { en: "Only the primary appends. A backup makes its log like the primary's: it stores what is shipped to it, without gaps, rolls back what conflicts, and learns with the next message what is acknowledged. A new primary, or one that has restarted, finds that out with its mark.", zh: "只有主节点追加条目。备份节点使自己的日志与主节点一致：无间断地存储传送来的条目，回滚冲突的条目，并从下一条消息得知哪些已经确认。新主节点和重启的主节点要靠自己的标记来确定这一点。" }
primary-backup.why.rule.reads: { en: "A primary answers a read alone, from its store. So it needs a lease, during which nobody else can take office, and the mark of its own office must be acknowledged.", zh: "主节点单独用自己的存储答复读操作。因此它必须持有租约，以确保没有其他节点就任，并且自己任职的标记必须已得到确认。" }
primary-backup.why.rule.unguarded: { en: "No lease guards reads here: they are answered from what the node that is asked has applied, and may be stale.", zh: "这里的读操作没有租约保护：被询问的节点用自己已应用的内容答复，可能是旧值。" }
primary-backup.why.rule.answer: { en: "Only the primary serves clients, except where any node answers reads. It answers a write once that is acknowledged, and a read at once, if its lease allows it.", zh: "除任意节点都答复读操作的情形外，只有主节点受理客户端的请求。写操作确认之后它才答复；读操作只要租约允许便立即答复。" }

# Why, and why not: nodes and what lies between them
primary-backup.why.log_ends: { en: "The log of %{node} ends at (%{index}, epoch %{epoch})", zh: "%{node} 的日志止于（%{index}，纪元 %{epoch}）" }
primary-backup.why.in_higher: { en: "%{node} is in the higher epoch %{epoch} of %{owner}", zh: "%{node} 处于 %{owner} 的更高纪元 %{epoch}" }
primary-backup.why.gone: { en: "%{other}, of which %{node} heard last, is neither primary nor candidate any more", zh: "%{node} 最后收到的是 %{other} 的消息，而它已既不是主节点，也不是候选节点" }
primary-backup.why.no_primary: { en: "There is no primary; %{count} of %{total} nodes run, and a candidate needs %{needed} of them fenced", zh: "没有主节点；%{total} 个节点中有 %{count} 个在运行，候选节点须隔离其中 %{needed} 个" }
primary-backup.why.suspects: { en: "%{node} has waited since %{since}, and stands if it hears nothing until %{time}", zh: "%{node} 从 %{since} 开始等待，若到 %{time} 什么也没有收到便参选" }
primary-backup.why.by_hand: { en: "No node stands by itself here: somebody must order the failover", zh: "这里没有节点自行参选：故障切换须由人工触发" }

# Why, and why not: fences and leases
primary-backup.why.fences: { en: "%{node} has %{count} of the %{needed} fenced nodes that it needs, itself included: %{nodes}", zh: "%{node} 需要隔离 %{needed} 个节点，已有 %{count} 个（含自己）：%{nodes}" }
primary-backup.why.fenceable: { en: "%{count} of %{total} nodes are fenced or could be now, the candidate included; it needs %{needed}", zh: "%{total} 个节点中有 %{count} 个已隔离或现在可以隔离（含候选节点自己）；需要 %{needed} 个" }
primary-backup.why.longer: { en: "%{node} must first take over more advanced logs of: %{nodes}", zh: "%{node} 须先接管以下节点较新的日志：%{nodes}" }
primary-backup.why.bound: { en: "%{node} takes part in no fence before its own clock shows %{time}: it has promised a primary a lease, or may have before it started", zh: "%{node} 在自身时钟到达 %{time} 之前不参与隔离：它已承诺主节点的租约，或在启动之前可能承诺过" }
primary-backup.why.in_epoch: { en: "%{count} of %{total} disks have this epoch %{epoch}: %{nodes}", zh: "%{total} 个磁盘中有 %{count} 个处于这个纪元 %{epoch}：%{nodes}" }
primary-backup.why.mark: { en: "Entry %{index}, the mark that begins the office of %{node}, is not acknowledged yet", zh: "%{node} 任职开始的标记（条目 %{index}）尚未确认" }
primary-backup.why.lease: { en: "The lease of %{node} ends when its own clock shows %{time}, and it shows %{clock}; it takes the promises of %{count} backups", zh: "%{node} 的租约在自身时钟到达 %{time} 时结束，时钟现在是 %{clock}；租约需要 %{count} 个备份节点的承诺" }
primary-backup.why.promises_over: { en: "As far as %{node} knows, these are not bound any more: %{nodes}", zh: "据 %{node} 所知，以下节点已不受承诺约束：%{nodes}" }

# Why, and why not: entries
primary-backup.why.stores: { en: "%{count} backups can store what %{node} ships now, and it waits for %{acks}", zh: "现在有 %{count} 个备份节点能存储 %{node} 传送的条目，它须等待 %{acks} 个" }
primary-backup.why.progress: { en: "The log of %{node} ends at index %{index}; as far as it knows, the backups have stored it up to: %{nodes}", zh: "%{node} 的日志止于索引 %{index}；据它所知，各备份节点已存储到：%{nodes}" }
primary-backup.why.copies: { en: "Entry %{index} of epoch %{epoch} is on %{count} of %{total} nodes: %{nodes}; it needs the copy of the primary, and those of %{acks} backups", zh: "纪元 %{epoch} 的日志条目 %{index} 存储在 %{total} 个节点中的 %{count} 个上：%{nodes}；除主节点的副本外，还须有 %{acks} 个备份节点的副本" }
primary-backup.why.instead: { en: "In place %{index}, %{node} has an entry of epoch %{epoch} of %{owner}", zh: "%{node} 在索引 %{index} 处是 %{owner} 的纪元 %{epoch} 的条目" }
primary-backup.why.old_epoch: { en: "Entry %{index} is of epoch %{epoch}, and %{primary} is the primary of epoch %{current}: it counts only together with the mark of that office, entry %{mark}", zh: "日志条目 %{index} 属于纪元 %{epoch}，而 %{primary} 是纪元 %{current} 的主节点：该条目只有连同这次任职的标记（条目 %{mark}）一起才算数" }
primary-backup.why.unanswered: { en: "%{node} can reach these and waits until they say that they have stored entry %{index}: %{nodes}", zh: "%{node} 能与以下节点通信，正等待它们答复已存储日志条目 %{index}：%{nodes}" }
primary-backup.why.acknowledged_to: { en: "%{node} knows the log to be acknowledged up to index %{index}", zh: "%{node} 得知日志已确认到索引 %{index}" }

# Why, and why not: operations
primary-backup.why.redirects: { en: "%{node} is not the primary; it refers %{client} to %{primary}", zh: "%{node} 不是主节点；它将 %{client} 重定向到 %{primary}" }
primary-backup.why.redirects.nowhere: { en: "%{node} is not the primary, and knows of none that it could refer %{client} to", zh: "%{node} 不是主节点，也不知道应将 %{client} 重定向到哪里" }
primary-backup.why.holds: { en: "Entry %{index} of epoch %{epoch} at %{node} holds the write", zh: "%{node} 上纪元 %{epoch} 的日志条目 %{index} 包含该写操作" }
primary-backup.why.done: { en: "%{node} knows the write to be acknowledged, as entry %{index} of epoch %{epoch}; only the answer is missing, and a primary that has it gives it again when asked", zh: "%{node} 得知该写操作已确认，即纪元 %{epoch} 的日志条目 %{index}；只缺答复，已确认它的主节点被再次询问时会重新答复" }
primary-backup.why.patience: { en: "Without an answer, %{client} asks the next node after %{retry}, and gives up %{give_up} after the invocation", zh: "若得不到答复，%{client} 在 %{retry} 后询问下一个节点，并在发起 %{give_up} 后放弃" }
