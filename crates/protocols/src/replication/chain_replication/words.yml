# What it is
chain-replication.title: { en: "Chain replication", zh: "链式复制" }
chain-replication.summary: { en: "Writes enter at the head and count at the tail. Any link may fail, and the chain closes.", zh: "写入从链头进入，到链尾才算数。任何一环故障，链都会重新接上。" }

# Parameters
chain-replication.parameter.heartbeat: { en: "Time between heartbeats", zh: "心跳间隔" }

# Properties and mutants
chain-replication.mutant.head-replies: { en: "The head answers a write at once.", zh: "链头立即答复写入。" }
chain-replication.mutant.read-anywhere: { en: "Every server of the chain answers reads.", zh: "链上的每台服务器都答复读取。" }
chain-replication.mutant.skip-gaps: { en: "A server takes an update although it lacks earlier ones.", zh: "服务器缺少之前的更新，却仍接受后面的更新。" }
chain-replication.mutant.no-history: { en: "A server becomes the tail without the history of the one before.", zh: "服务器没有拿到前任的历史就成为链尾。" }
chain-replication.property.strong-consistency: { en: "Strong consistency", zh: "强一致性" }
chain-replication.property.strong-consistency.says: { en: "Every answer reflects all that any earlier answer reflected.", zh: "每个答复都包含之前任何答复所包含的内容。" }
chain-replication.property.update-propagation: { en: "Update propagation", zh: "更新传播不变式" }
chain-replication.property.update-propagation.says: { en: "The history of a server is a prefix of that of the server before it.", zh: "每台服务器的历史都是其前一台历史的前缀。" }
chain-replication.property.whole: { en: "The chain is whole", zh: "链完整" }
chain-replication.property.whole.says: { en: "All servers that are up are in the chain, and have the same history.", zh: "所有在线服务器都在链上，且历史相同。" }

# Cards, notes and answers
chain-replication.promotes: { en: "%{node} makes %{server} the tail", zh: "%{node} 让 %{server} 成为链尾" }
chain-replication.adds: { en: "%{node} adds %{server} behind the tail", zh: "%{node} 把 %{server} 接在链尾之后" }
chain-replication.removes: { en: "%{node} takes %{server} out of the chain", zh: "%{node} 把 %{server} 移出链" }
chain-replication.commits: { en: "Update %{index} has reached the tail, %{node}", zh: "第 %{index} 个更新到达链尾 %{node}" }
chain-replication.beyond: { en: "It is promised only where a server that the master removes has really stopped.", zh: "只有在被主控移除的服务器确已停止时，才有此保证。" }
chain-replication.says.recovery_ms: { en: "The last recovery took", zh: "最近一次恢复用时" }
chain-replication.says.lost_updates: { en: "Acknowledged updates lost", zh: "丢失的已确认更新" }
chain-replication.says.update: { en: "Updates, on their way to the tail.", zh: "正传向链尾的更新。" }
chain-replication.says.ack: { en: "The tail has so many updates.", zh: "链尾已有这么多更新。" }
chain-replication.says.transfer: { en: "The whole history, for a server that joins.", zh: "给新加入服务器的完整历史。" }
chain-replication.says.beat: { en: "I am here.", zh: "我在。" }
chain-replication.says.links: { en: "This is the chain now.", zh: "这是现在的链。" }
chain-replication.epoch: { en: "chain %{epoch}", zh: "第 %{epoch} 版" }
chain-replication.held: { en: "Histories", zh: "更新历史" }
chain-replication.links: { en: "chain", zh: "链" }
chain-replication.role.master: { en: "Master", zh: "主控" }
chain-replication.role.joins: { en: "Joining", zh: "正在加入" }
chain-replication.role.both: { en: "Head and tail", zh: "链头兼链尾" }
chain-replication.role.head: { en: "Head", zh: "链头" }
chain-replication.role.tail: { en: "Tail", zh: "链尾" }
chain-replication.role.middle: { en: "Middle", zh: "中间" }
chain-replication.cells: { en: "Updates in order. Dashed: not yet acknowledged by the tail.", zh: "按顺序排列的更新。虚线：链尾尚未确认。" }
chain-replication.why.rule: { en: "Only the tail answers. A write reaches it by way of every server of the chain, so that one silent server holds it up until the master removes that.", zh: "只有链尾作出答复。写入要经过链上每台服务器，所以只要有一台沉默，就得等主控把它移除。" }
chain-replication.why.sent: { en: "Updates that %{node} keeps ready to send again: %{count}", zh: "%{node} 留待重发的更新数：%{count}" }

# From head to tail
chain-replication.head-to-tail.title: { en: "From head to tail", zh: "从链头到链尾" }
chain-replication.head-to-tail.summary: { en: "A write passes every server. Only the last one answers.", zh: "写入经过每台服务器，只有最后一台作答。" }
chain-replication.head-to-tail.hint: { en: "Crash the head, the middle or the tail while a write is on its way.", zh: "在写入途中让链头、中间或链尾崩溃。" }
chain-replication.head-to-tail.say.half: { en: "n1 and n2 have the write, and it does not count yet: readers ask the tail.", zh: "n1 和 n2 已有这次写入，但它还不算数：读取都去问链尾。" }
chain-replication.head-to-tail.say.end: { en: "What the tail has, all have. So it answers reads alone, and is never out of date.", zh: "链尾有的，所有服务器都有。所以它能独自答复读取，而且绝不过时。" }

# The missing link
chain-replication.middle.title: { en: "The missing link", zh: "缺失的一环" }
chain-replication.middle.summary: { en: "The middle fails with a write on its way to it.", zh: "写入正传向中间节点时，它故障了。" }
chain-replication.middle.hint: { en: "Restart n2: it returns as the tail.", zh: "重启 n2：它会作为链尾回来。" }
chain-replication.middle.say.gap: { en: "The master closes the chain. n1 has kept what the tail has not acknowledged.", zh: "主控把链重新接上。链尾尚未确认的更新，n1 都还留着。" }
chain-replication.middle.say.end: { en: "n1 has sent it again, to n3. The chain was broken for 155 ms, and nothing is lost.", zh: "n1 已把它重发给 n3。链断开了 155 毫秒，没有丢失任何内容。" }

# The head fails
chain-replication.head.title: { en: "The head fails", zh: "链头故障" }
chain-replication.head.summary: { en: "What only the head had is as if it had never been asked.", zh: "只有链头才有的更新，就像从未请求过一样。" }
chain-replication.head.hint: { en: "Under Rules, let the head answer at once, from the start.", zh: "在“规则”中从头让链头立即答复。" }
chain-replication.head.say.gap: { en: "The write has gone with n1. Nobody was told that it is done. n2 becomes the head.", zh: "这次写入随 n1 一起消失了，但没有人被告知它已完成。n2 成为链头。" }
chain-replication.head.say.end: { en: "The client has asked again, and has its answer.", zh: "客户端重试后得到了答复。" }

# The tail fails, and returns
chain-replication.tail.title: { en: "The tail fails, and returns", zh: "链尾故障后归来" }
chain-replication.tail.summary: { en: "The server before the tail has all that the tail had, and more.", zh: "链尾的前一台拥有链尾的全部内容，甚至更多。" }
chain-replication.tail.hint: { en: "Cut the tail off with a client instead of crashing it: it goes on answering reads.", zh: "不让链尾崩溃，而是把它和一个客户端一起隔开：它会继续答复读取。" }
chain-replication.tail.say.gap: { en: "n2 is the tail now. The write that it had counts from this moment on.", zh: "现在 n2 是链尾。它手里的写入从这一刻起算数。" }
chain-replication.tail.say.end: { en: "n3 was given the history first, and only then became the tail again.", zh: "n3 先拿到历史，然后才重新成为链尾。" }
