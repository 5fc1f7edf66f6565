# What it is
clocks.title: { en: "Clocks", zh: "时钟" }
clocks.summary: { en: "Which came first? Physical, Lamport, vector and hybrid clocks answer differently.", zh: "谁先发生？物理时钟、Lamport 时钟、向量时钟和混合时钟各有答案。" }

# Cards and notes
clocks.role: { en: "Node", zh: "节点" }
clocks.held: { en: "Stamps", zh: "时间戳" }
clocks.physical: { en: "physical", zh: "物理" }
clocks.lamport: { en: "Lamport", zh: "Lamport" }
clocks.hybrid: { en: "hybrid", zh: "混合" }
clocks.vector: { en: "vector", zh: "向量" }
clocks.timer: { en: "Tells the next peer", zh: "告知下一个节点" }
clocks.cells: { en: "The vector clock: how many events of each node this one knows of.", zh: "向量时钟：该节点知道各节点的多少个事件。" }
clocks.writes: { en: "%{node} writes %{key} = %{value}", zh: "%{node} 写入 %{key} = %{value}" }
clocks.loses: { en: "%{node} acknowledges %{key} = %{value}, and drops it: the old value has the later stamp", zh: "%{node} 确认了 %{key} = %{value}，却将其丢弃：旧值的时间戳更晚" }
clocks.receives: { en: "%{node} hears Lamport time %{theirs} from %{from}, and goes on to %{mine}", zh: "%{node} 收到 %{from} 的 Lamport 时间 %{theirs}，自己的时钟走到 %{mine}" }

# What is explained
clocks.says.tell: { en: "The sender's values, and the four stamps of this sending.", zh: "发送方的值，以及此次发送的四个时间戳。" }
clocks.says.board: { en: "What the four clocks say of each node's last event: a write, a sending or a receipt. A hybrid stamp is milliseconds + a count.", zh: "四种时钟对各节点最近一个事件（写入、发送或接收）的读数。混合时间戳为“毫秒数+计数”。" }
clocks.says.forward: { en: "Clock of n1: +200 ms", zh: "n1 的时钟 +200 毫秒" }
clocks.says.back: { en: "Clock of n1: −200 ms", zh: "n1 的时钟 −200 毫秒" }
clocks.why.last: { en: "The last event of %{node} has Lamport time %{number}", zh: "%{node} 最近一个事件的 Lamport 时间为 %{number}" }
clocks.why.after: { en: "It happened after that of %{node}, which has %{number}", zh: "它发生在 %{node} 最近的事件（%{number}）之后" }
clocks.why.before: { en: "It happened before that of %{node}, which has %{number}", zh: "它发生在 %{node} 最近的事件（%{number}）之前" }
clocks.why.concurrent: { en: "It is concurrent with that of %{node}, which has %{number}", zh: "它与 %{node} 最近的事件（%{number}）并发" }
clocks.why.rule: { en: "One event happened before another exactly if its vector is nowhere larger. A smaller number does not tell.", zh: "一个事件先于另一个，当且仅当其向量的每一项都不更大。仅凭数字较小无法判断。" }
clocks.parameter.decides: { en: "Clock that orders writes", zh: "为写入排序的时钟" }
clocks.parameter.every: { en: "Longest wait between two messages", zh: "两条消息的最长间隔" }

# Properties and mutants
clocks.property.clock-condition: { en: "Clock condition", zh: "时钟条件" }
clocks.property.clock-condition.says: { en: "If one event happened before another, each of the three logical clocks gives it the smaller stamp.", zh: "若一个事件先于另一个发生，三种逻辑时钟都给它较小的时间戳。" }
clocks.property.near-physical: { en: "Hybrid time stays physical", zh: "混合时间贴近物理时间" }
clocks.property.near-physical.says: { en: "A hybrid clock is never behind its node's clock, nor ahead of all that physical clocks have shown.", zh: "混合时钟不落后于本节点的物理时钟，也不超过所有物理时钟曾有的读数。" }
clocks.property.false-causality: { en: "False causality", zh: "虚假的因果" }
clocks.property.false-causality.says: { en: "Lamport times order two events of which neither knew the other.", zh: "Lamport 时间给两个互不知晓的事件排出了先后。" }
clocks.property.backwards: { en: "An effect before its cause", zh: "结果早于原因" }
clocks.property.backwards.says: { en: "By physical clocks, an event is earlier than one that led to it.", zh: "按物理时钟，某事件早于导致它的事件。" }
clocks.property.later-loses: { en: "The later write loses", zh: "后写者落败" }
clocks.property.later-loses.says: { en: "A write is acknowledged and dropped, because the value that it overwrites has a later stamp.", zh: "写入得到确认却被丢弃，因为它要覆盖的值时间戳更晚。" }
clocks.property.agreement: { en: "All copies agree", zh: "所有副本一致" }
clocks.property.agreement.says: { en: "Once writes and faults stop, all nodes that are up have the same values.", zh: "写入与故障停止后，所有在线节点的值相同。" }
clocks.mutant.ignore-stamps: { en: "A message does not advance the clocks of its receiver.", zh: "消息不推进接收方的时钟。" }
clocks.mutant.forget-clocks: { en: "After a restart the logical clocks begin at zero.", zh: "重启后逻辑时钟从零开始。" }
clocks.mutant.no-counter: { en: "The hybrid clock adds 1 to its time instead of its count, and runs away from physical time.", zh: "混合时钟把 1 加在时间而非计数上，从而偏离物理时间。" }

# Two is not before three
clocks.two-is-not-before-three.title: { en: "Two is not before three", zh: "2 未必先于 3" }
clocks.two-is-not-before-three.summary: { en: "A cause has the smaller Lamport time. A smaller time need not be a cause.", zh: "原因的 Lamport 时间较小，但时间较小的未必是原因。" }
clocks.two-is-not-before-three.hint: { en: "Click a node: which events came before its own, and which are concurrent?", zh: "点击节点：哪些事件先于它的事件，哪些与之并发？" }
clocks.two-is-not-before-three.say.apart: { en: "n1 is at 2, n3 at 3, and neither has heard of the other. Only the vectors say so: each is larger somewhere.", zh: "n1 是 2，n3 是 3，彼此毫不知情。只有向量能看出这一点：两者各有一项更大。" }
clocks.two-is-not-before-three.say.joined: { en: "A message stamped 4 lifts n1 to 5. Now its vector covers that of n3: this time the smaller number did come before.", zh: "时间戳为 4 的消息把 n1 推进到 5。现在它的向量涵盖了 n3 的：这一次，较小的数字确实在先。" }

# Who was last?
clocks.who-was-last.title: { en: "Who was last?", zh: "谁在最后？" }
clocks.who-was-last.summary: { en: "A clock that is ahead beats a write that came later.", zh: "走快的时钟压过了后来的写入。" }
clocks.who-was-last.hint: { en: "Under Dials, let another clock order the writes.", zh: "在“参数”中换一种时钟为写入排序。" }
clocks.who-was-last.say.ahead: { en: "The clock of n1 is 200 ms ahead. By physical clocks, its message has arrived before it was sent.", zh: "n1 的时钟快了 200 毫秒。按物理时钟，它的消息在发出之前就到了。" }
clocks.who-was-last.say.end: { en: "c2 writes 2, is told that it is done, and reads 1: stamp 60 loses to 215.", zh: "c2 写入 2 并得到确认，却读到 1：时间戳 60 输给了 215。" }

# A hybrid clock
clocks.hybrid.title: { en: "A hybrid clock", zh: "混合时钟" }
clocks.hybrid.summary: { en: "The same wrong clock, and this time the later write wins.", zh: "同样走快的时钟，这一次后来的写入获胜。" }
clocks.hybrid.hint: { en: "Under Dials, let another clock order the writes.", zh: "在“参数”中换一种时钟为写入排序。" }
clocks.hybrid.say.ahead: { en: "The clock of n1 is 200 ms ahead. By physical clocks, its message has arrived before it was sent.", zh: "n1 的时钟快了 200 毫秒。按物理时钟，它的消息在发出之前就到了。" }
clocks.hybrid.say.end: { en: "n2 keeps the highest time that it has heard, and counts: 230+2. It goes back to its own time once that has caught up.", zh: "n2 沿用所知的最大时间并计数：230+2。等自己的时钟赶上后，再改用自己的时间。" }
