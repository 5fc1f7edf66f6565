# What it is
broadcast.title: { en: "Ordered broadcast", zh: "有序广播" }
broadcast.summary: { en: "Everybody gets every message: in any order, in causal order, or all in the same.", zh: "人人收到每条消息：顺序任意、符合因果，或完全相同。" }

# Cards and notes
broadcast.role.node: { en: "Node", zh: "节点" }
broadcast.role.holding: { en: "Holds back", zh: "暂缓交付" }
broadcast.held: { en: "Delivered", zh: "已交付" }
broadcast.cells: { en: "Posts in the order of delivery, each in its sender's colour. A dashed one has arrived, and is held back.", zh: "按交付顺序排列的广播，颜色表示发送者。虚线表示已到达但暂缓交付。" }
broadcast.field.post: { en: "Post", zh: "广播内容" }
broadcast.field.after: { en: "The sender had delivered", zh: "发送者已交付" }
broadcast.field.time: { en: "Lamport time", zh: "Lamport 时间" }
broadcast.field.has: { en: "Posts received", zh: "已收到的广播" }
broadcast.posts: { en: "%{node} broadcasts its post %{number}", zh: "%{node} 发出它的第 %{number} 条广播" }
broadcast.holds: { en: "%{node} holds post %{number} of %{from} back", zh: "%{node} 暂缓交付 %{from} 的第 %{number} 条广播" }
broadcast.delivers: { en: "%{node} delivers post %{number} of %{from}", zh: "%{node} 交付 %{from} 的第 %{number} 条广播" }

# What is explained
broadcast.says.post: { en: "What is broadcast, from its sender or from somebody who passes it on.", zh: "广播的内容，来自发送者或转发者。" }
broadcast.says.ack: { en: "Which posts the sender has, and that whatever it posts from now on is later.", zh: "告知自己已有哪些广播，且今后发出的广播时间都更晚。" }
broadcast.says.order: { en: "In order of delivery", zh: "按交付顺序" }
broadcast.why.free: { en: "%{node} has delivered all that it has received", zh: "%{node} 已交付收到的全部广播" }
broadcast.why.holds: { en: "%{node} holds %{post} back, until it hears more of: %{nodes}", zh: "%{node} 暂缓交付 %{post}，仍在等待：%{nodes}" }
broadcast.why.any: { en: "A post is delivered when it arrives for the first time.", zh: "广播首次到达时即交付。" }
broadcast.why.fifo: { en: "A post is delivered after the earlier ones of its sender.", zh: "广播在同一发送者更早的广播之后交付。" }
broadcast.why.causal: { en: "A post is delivered after all that its sender had delivered.", zh: "广播在其发送者已交付的全部广播之后交付。" }
broadcast.why.total: { en: "Posts are delivered by their Lamport times, once every node has been heard with a time at least as late. One silent node stops all.", zh: "广播按 Lamport 时间交付，且须等每个节点都报来不早于它的时间。一个节点沉默，全体停顿。" }
broadcast.parameter.order: { en: "Order", zh: "顺序" }
broadcast.parameter.order.any: { en: "any: only reliable", zh: "任意：仅保证可靠" }
broadcast.parameter.order.fifo: { en: "each sender's own", zh: "各发送者的顺序" }
broadcast.parameter.order.causal: { en: "causal", zh: "因果序" }
broadcast.parameter.order.total: { en: "total", zh: "全序" }
broadcast.parameter.relay: { en: "Pass on the posts of others", zh: "转发他人的广播" }
broadcast.parameter.retry: { en: "Send again after", zh: "重发间隔" }

# Properties and mutants
broadcast.property.at-most-once: { en: "At most once", zh: "至多一次" }
broadcast.property.at-most-once.says: { en: "No node delivers a post twice.", zh: "任何节点都不会重复交付一条广播。" }
broadcast.property.chosen-order: { en: "The chosen order is kept", zh: "遵守所选顺序" }
broadcast.property.chosen-order.says: { en: "In each sender's order no post overtakes; in causal order no answer comes first either; in total order, orders never differ.", zh: "发送者顺序下不会后发先至；因果序下回答也不会先于问题；全序下各节点顺序完全相同。" }
broadcast.property.overtaken: { en: "A post overtakes", zh: "后发先至" }
broadcast.property.overtaken.says: { en: "A post is delivered before an earlier one of its sender.", zh: "一条广播先于同一发送者更早的广播被交付。" }
broadcast.property.answer-first: { en: "The answer before the question", zh: "回答先于问题" }
broadcast.property.answer-first.says: { en: "A post is delivered before one that its sender had delivered.", zh: "一条广播先于其发送者已交付的广播被交付。" }
broadcast.property.orders-differ: { en: "Orders differ", zh: "顺序不同" }
broadcast.property.orders-differ.says: { en: "Two nodes deliver different posts at the same place of their orders.", zh: "两个节点在同一位置交付了不同的广播。" }
broadcast.property.agreement: { en: "Everybody delivers", zh: "全体交付" }
broadcast.property.agreement.says: { en: "Once faults stop, what one node has received, all deliver.", zh: "故障停止后，任一节点收到的广播都会被所有节点交付。" }
broadcast.mutant.deliver-twice: { en: "A post that comes again is delivered again.", zh: "重复到达的广播被再次交付。" }
broadcast.mutant.ignore-numbers: { en: "In each sender's order: nobody waits for a missing number.", zh: "发送者顺序下：不等待缺失的编号。" }
broadcast.mutant.ignore-vectors: { en: "In causal order: nobody waits for what the sender had seen of others.", zh: "因果序下：不等待发送者已见过的他人广播。" }
broadcast.mutant.ignore-silence: { en: "In total order: nobody waits to hear from all the others.", zh: "全序下：不等待其他所有节点的消息。" }

# The answer before the question
broadcast.answer-first.title: { en: "The answer before the question", zh: "回答先于问题" }
broadcast.answer-first.summary: { en: "n3 gets the reply first, and a vector makes it wait.", zh: "n3 先收到回答，向量让它等待。" }
broadcast.answer-first.hint: { en: "Under Dials, keep only each sender's order: what does n3 deliver first?", zh: "在“参数”中只保留各发送者的顺序：n3 先交付什么？" }
broadcast.answer-first.say.asked: { en: "Post 1 is a question. It has reached n2, and is slow on its way to n3.", zh: "广播 1 是问题。它已到达 n2，去往 n3 的却很慢。" }
broadcast.answer-first.say.held: { en: "The answer, 2, says that its sender had seen one post of n1. n3 has not, and holds it back.", zh: "回答 2 注明发送者已见过 n1 的一条广播。n3 还没见过，于是暂缓交付。" }
broadcast.answer-first.say.both: { en: "The question arrives, and both are delivered in their order.", zh: "问题到达，两条广播按序交付。" }

# Causal is not the same for all
broadcast.causal-is-not-total.title: { en: "Causal is not the same for all", zh: "因果序不等于同序" }
broadcast.causal-is-not-total.summary: { en: "Concurrent posts are delivered in different orders, and copies part for good.", zh: "并发的广播以不同顺序交付，副本从此分道扬镳。" }
broadcast.causal-is-not-total.hint: { en: "Under Dials, choose total order.", zh: "在“参数”中选择全序。" }
broadcast.causal-is-not-total.say.differ: { en: "Neither write knew the other, so causal order lets each node choose. x is 2 at n1, and 1 at n2.", zh: "两次写入互不知晓，因果序不规定其先后。n1 上 x 是 2，n2 上 x 是 1。" }

# One order, and its price
broadcast.total.title: { en: "One order, and its price", zh: "统一的顺序及其代价" }
broadcast.total.summary: { en: "Time stamps give all the same order, as long as everybody answers.", zh: "只要人人作答，时间戳就能给出统一的顺序。" }
broadcast.total.hint: { en: "Click n1 while it waits. Raft gives a total order with a majority alone.", zh: "在 n1 等待时点击它。Raft 只需多数派就能给出全序。" }
broadcast.total.say.same: { en: "Each node has waited to hear from all others. All deliver 1, then 2.", zh: "每个节点都等到了其他所有节点的消息，然后都先交付 1，再交付 2。" }
broadcast.total.say.stuck: { en: "n3 is down, and might have posted something earlier. Nobody may deliver.", zh: "n3 已停机，而它可能发过更早的广播。谁都不能交付。" }
broadcast.total.say.on: { en: "Only its return lets them go on.", zh: "只有等它恢复，大家才能继续。" }

# The sender dies half-way
broadcast.sender-crashes.title: { en: "The sender dies half-way", zh: "发送者中途崩溃" }
broadcast.sender-crashes.summary: { en: "Reliable means that if one gets it, all do.", zh: "可靠的含义：只要一个节点收到，所有节点都会收到。" }
broadcast.sender-crashes.hint: { en: "Under Dials, let nobody pass on the posts of others.", zh: "在“参数”中关闭对他人广播的转发。" }
broadcast.sender-crashes.say.half: { en: "n2 has the post, that to n3 is lost, and the sender is dead.", zh: "n2 收到了广播，发往 n3 的丢了，而发送者已崩溃。" }
broadcast.sender-crashes.say.relayed: { en: "n2 has had no acknowledgement from n3, and passes it on.", zh: "n2 没有收到 n3 的确认，于是代为转发。" }
