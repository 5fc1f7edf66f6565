quorum-store.title: { en: "Quorum store", zh: "法定人数存储" }
quorum-store.summary: { en: "A key-value store as Dynamo, Cassandra and Riak are: few copies of each key, and dials for how many must answer. What is stale, for how long, and what heals it.", zh: "类似 Dynamo、Cassandra 和 Riak 的键值存储：每个键只有少量副本，需要多少个答复由参数决定。什么会过期、过期多久、由什么修复。" }

# Cards
quorum-store.role.node: { en: "Node", zh: "节点" }
quorum-store.role.reads: { en: "Reads", zh: "读取中" }
quorum-store.role.writes: { en: "Writes", zh: "写入中" }
quorum-store.role.stands_in: { en: "Stands in", zh: "代管中" }
quorum-store.timer.patience: { en: "Waits for owners", zh: "等待负责节点" }
quorum-store.nothing: { en: "nothing", zh: "无" }
quorum-store.at_time: { en: "at %{time}", zh: "在 %{time}" }
quorum-store.written_at: { en: "%{value}: write %{number} of %{node}, at %{time}", zh: "%{value}：%{node} 的第 %{number} 次写入，时间 %{time}" }

# Messages: what each of them says
quorum-store.says.write: { en: "A coordinator asks to keep a value.", zh: "协调者请求保存一个值。" }
quorum-store.says.ack: { en: "The value is on the disk.", zh: "该值已写入磁盘。" }
quorum-store.says.read: { en: "A coordinator asks for a copy.", zh: "协调者请求读取副本。" }
quorum-store.says.response: { en: "The copy, with all values that stand side by side.", zh: "副本的内容，包括并存的所有值。" }
quorum-store.says.repair: { en: "A read brings an owner what others had and it had not.", zh: "读操作把其他节点已有的新值补给负责节点。" }
quorum-store.says.handoff: { en: "A node that stood in brings an owner what it missed.", zh: "代管节点把错过的值交还给负责节点。" }
quorum-store.says.taken: { en: "The owner has it now.", zh: "负责节点已收到。" }
quorum-store.says.compare: { en: "Hashes of what both own: who has others answers with those of the next level.", zh: "双方共同负责的内容的哈希：不一致者以下一层的哈希答复。" }
quorum-store.says.exchange: { en: "Copies from parts of the ring where the hashes differ.", zh: "哈希不一致的部分中的副本。" }

# The inspector
quorum-store.field.key: { en: "Key", zh: "键" }
quorum-store.field.owner: { en: "Copy of", zh: "所属副本" }
quorum-store.field.for: { en: "Kept in the place of", zh: "代管对象" }
quorum-store.field.written: { en: "Written", zh: "写入" }
quorum-store.field.coordinates: { en: "Coordinates", zh: "正在协调" }

# Parameters
quorum-store.parameter.replicas: { en: "Copies of a key (N)", zh: "每个键的副本数（N）" }
quorum-store.parameter.read_quorum: { en: "Answers that a read waits for (R)", zh: "读操作等待的答复数（R）" }
quorum-store.parameter.write_quorum: { en: "Answers that a write waits for (W)", zh: "写操作等待的答复数（W）" }
quorum-store.parameter.asks: { en: "A coordinator asks", zh: "协调者询问" }
quorum-store.asks.all: { en: "all owners, and waits for the quickest", zh: "所有负责节点，等待最快的答复" }
quorum-store.asks.quorum: { en: "as many as it waits for, at random", zh: "随机选取所需数目的负责节点" }
quorum-store.which_owner: { en: "Which owner is asked?", zh: "询问哪个负责节点？" }
quorum-store.parameter.read_repair: { en: "Reads repair old copies", zh: "读操作修复旧副本" }
quorum-store.parameter.hinted_handoff: { en: "Others stand in for silent owners", zh: "由其他节点代管未答复的负责节点" }
quorum-store.parameter.versions: { en: "Versions are told apart by", zh: "区分版本的方式" }
quorum-store.versions.last_writer_wins: { en: "time stamps: the last writer wins", zh: "时间戳：最后写入者胜出" }
quorum-store.versions.server: { en: "version vectors of servers", zh: "服务器版本向量" }
quorum-store.versions.client: { en: "version vectors of clients", zh: "客户端版本向量" }
quorum-store.versions.dotted: { en: "dotted version vectors", zh: "带点版本向量" }
quorum-store.parameter.patience: { en: "A coordinator waits for owners", zh: "协调者等待负责节点的时间" }
quorum-store.parameter.anti_entropy: { en: "A node compares with another one every", zh: "节点与其他节点比较的间隔" }
quorum-store.parameter.write_latency: { en: "Travel time of writes", zh: "写请求的传输时间" }
quorum-store.parameter.ack_latency: { en: "Travel time of their answers", zh: "写答复的传输时间" }
quorum-store.parameter.request_latency: { en: "Travel time of reads", zh: "读请求的传输时间" }
quorum-store.parameter.response_latency: { en: "Travel time of their answers", zh: "读答复的传输时间" }

# Notes
quorum-store.read.begun: { en: "%{node} coordinates a read of %{client}: it asks the owners of %{key} for their copies", zh: "%{node} 协调 %{client} 的读操作：向 %{key} 的负责节点读取副本" }
quorum-store.write.begun: { en: "%{node} coordinates a write of %{client}, %{key} ← %{value}: it sends the value to the owners of %{key}", zh: "%{node} 协调 %{client} 的写操作 %{key} ← %{value}：把该值发给 %{key} 的负责节点" }
quorum-store.abandoned: { en: "%{node} drops the operation that it still had under way for %{client}: the client has gone on to the next", zh: "%{node} 放弃 %{client} 仍在进行的操作：该客户端已转向下一个操作" }
quorum-store.stored: { en: "%{node} stores %{key} = %{value}, which %{from} has sent", zh: "%{node} 存储 %{from} 发来的 %{key} = %{value}" }
quorum-store.repaired: { en: "%{node} stores %{key} = %{value}: it had missed that, and a read of %{from} has noticed", zh: "%{node} 存储 %{key} = %{value}：它错过了该值，%{from} 的读操作发现了这一点" }
quorum-store.handed: { en: "%{node} stores %{key} = %{value}, which %{from} had kept for it", zh: "%{node} 存储 %{from} 代管的 %{key} = %{value}" }
quorum-store.differs: { en: "%{node} sees by the hashes of %{from} that their copies differ, and sends its own", zh: "%{node} 从 %{from} 的哈希发现双方的副本不同，于是发送自己的副本" }
quorum-store.compared: { en: "%{node} stores %{key} = %{value}: it had missed that, and a comparison with %{from} has found it", zh: "%{node} 存储 %{key} = %{value}：它错过了该值，与 %{from} 比较后才发现" }
quorum-store.stands_in: { en: "%{node} stands in for %{owner}, which does not answer, and keeps %{key} = %{value} for it", zh: "%{owner} 没有答复，%{node} 代为保管 %{key} = %{value}" }
quorum-store.waited: { en: "%{node} asks again for %{client}; copies that nobody has answered for: %{missing}", zh: "%{node} 为 %{client} 再次询问；尚无答复的副本数：%{missing}" }
quorum-store.read.done: { en: "%{node} answers %{client}: %{key} = %{value}, the newest that as many copies as R had", zh: "%{node} 答复 %{client}：%{key} = %{value}，这是 R 个副本中最新的值" }
quorum-store.read.siblings: { en: "%{node} answers %{client} with several values of %{key} that stand side by side; %{value} was written last", zh: "%{node} 以 %{key} 并存的多个值答复 %{client}；最后写入的是 %{value}" }
quorum-store.write.done: { en: "%{node} answers %{client}: as many as W have stored %{key} = %{value}", zh: "%{node} 答复 %{client}：已有 W 个节点存储了 %{key} = %{value}" }

# Properties
quorum-store.property.quorums-meet: { en: "Quorums meet", zh: "法定人数相交" }
quorum-store.property.quorums-meet.says: { en: "A read sees every write that so many owners had acknowledged that any R of them include one of these. With R + W ≤ N, and where others stand in for owners, that says little.", zh: "若确认写操作的负责节点足够多，任意 R 个负责节点中必有其一，则读操作能看到该写操作。当 R + W ≤ N，或有其他节点代管时，这一保证作用有限。" }
quorum-store.property.copies-grow: { en: "Copies only get newer", zh: "副本只会变新" }
quorum-store.property.copies-grow.says: { en: "What a node has stored goes only when something newer takes its place.", zh: "节点存储的内容只会被更新的内容取代。" }
quorum-store.property.hints-arrive: { en: "What was missed arrives", zh: "错过的值终会送达" }
quorum-store.property.hints-arrive.says: { en: "A node that stands in keeps what it has for an owner until that one has it.", zh: "代管节点保留代管的值，直到负责节点收到为止。" }
quorum-store.property.true-siblings: { en: "Siblings are true", zh: "并存的值确实并发" }
quorum-store.property.true-siblings.says: { en: "No value stands beside one whose writer had seen it. Version vectors with an entry for each server alone do not promise it.", zh: "若一个值的写入者见过另一个值，两者不会并存。仅按服务器计数的版本向量不保证这一点。" }
quorum-store.property.stale-read: { en: "A stale read", zh: "读到过期的值" }
quorum-store.property.stale-read.says: { en: "A read that began after a write was acknowledged has missed it.", zh: "写操作确认之后才开始的读操作没有看到它。" }
quorum-store.property.lost-update: { en: "A lost update", zh: "更新丢失" }
quorum-store.property.lost-update.says: { en: "An acknowledged write is gone, and nobody who wrote afterwards had seen it: the time stamp of another one was later.", zh: "一个已确认的写操作消失了，而之后的写入者都没有见过它：另一个写操作的时间戳更晚。" }
quorum-store.property.false-sibling: { en: "A false sibling", zh: "虚假的并存值" }
quorum-store.property.false-sibling.says: { en: "A value stands beside one whose writer had seen it, and should have replaced it.", zh: "一个值与见过它的写入者所写的值并存，而它本应被取代。" }
quorum-store.property.siblings: { en: "Values stand side by side", zh: "多个值并存" }
quorum-store.property.siblings.says: { en: "Nobody who wrote one of them had seen the others, so that a reader has to merge them.", zh: "各个值的写入者都没有见过其他值，需要由读者合并。" }
quorum-store.property.stands-in: { en: "A node stands in", zh: "有节点代管" }
quorum-store.property.stands-in.says: { en: "An owner does not answer, and another node keeps the value for it.", zh: "负责节点没有答复，由另一个节点代为保管该值。" }
quorum-store.property.read-repairs: { en: "A read repairs", zh: "读操作进行了修复" }
quorum-store.property.read-repairs.says: { en: "A read brings an owner what it had missed.", zh: "读操作把错过的值补给负责节点。" }
quorum-store.property.progress: { en: "Everything comes to rest", zh: "一切归于平静" }
quorum-store.property.progress.says: { en: "No operation waits at a node that is up, and nobody stands in for anybody any more.", zh: "运行中的节点上没有等待的操作，也不再有节点代管。" }
quorum-store.property.agreement: { en: "All copies are the same", zh: "所有副本一致" }
quorum-store.property.agreement.says: { en: "All owners of a key that are up have the same.", zh: "同一个键的所有运行中的负责节点内容相同。" }

# Rules that can be switched off
quorum-store.mutant.small-quorum: { en: "A coordinator is content with one answer fewer than R and W say.", zh: "协调者收到的答复比 R 和 W 要求的少一个也照样答复。" }
quorum-store.mutant.accept-older: { en: "A node stores whatever arrives, even if its own copy is newer.", zh: "节点存储收到的任何内容，即使自己的副本更新。" }
quorum-store.mutant.drop-hints: { en: "A node that stood in forgets what it kept as soon as it has sent it.", zh: "代管节点一发出代管的值就将其忘记。" }
quorum-store.mutant.forget-dots: { en: "Values that stand side by side share one vector, without the dots that tell them apart.", zh: "并存的值共用一个向量，没有用来区分它们的点。" }

# Why, and why not
quorum-store.why.waits: { en: "%{node} waits before it answers %{client}: %{operation}", zh: "%{node} 尚未答复 %{client}：%{operation}" }
quorum-store.why.lingers: { en: "%{node} has answered %{client}, and waits for the other copies: %{operation}", zh: "%{node} 已答复 %{client}，仍在等待其余副本：%{operation}" }
quorum-store.why.rule.waits: { en: "The client is answered once %{quorum} of %{replicas} copies have been answered for: that is the dial %{dial}.", zh: "%{replicas} 个副本中有 %{quorum} 个得到答复后，客户端才会得到答复：这就是参数 %{dial}。" }
quorum-store.why.rule.lingers: { en: "%{quorum} of %{replicas} answers were enough for the client (%{dial}). The coordinator waits a while for the others, to bring the copies up to date.", zh: "%{replicas} 个答复中有 %{quorum} 个就足以答复客户端（%{dial}）。协调者再等其余的答复一段时间，以便更新副本。" }
quorum-store.why.answered: { en: "Have answered: %{nodes}", zh: "已答复：%{nodes}" }
quorum-store.why.silent: { en: "Were asked and have not answered: %{nodes}", zh: "已询问但未答复：%{nodes}" }
quorum-store.why.stands_in: { en: "%{node} keeps %{key} = %{value} for %{owner}", zh: "%{node} 为 %{owner} 代管 %{key} = %{value}" }
quorum-store.why.rule.stands_in: { en: "An owner that does not answer in time has its value kept by the next node on the ring, which brings it as soon as the owner answers again.", zh: "负责节点未及时答复时，由环上的下一个节点代管其值，待它恢复答复后交还。" }
quorum-store.why.copies: { en: "%{node} has copies of %{count} keys", zh: "%{node} 存有 %{count} 个键的副本" }
quorum-store.why.rule.ring: { en: "A key has a place on the ring of nodes. The next %{replicas} nodes clockwise own it.", zh: "每个键在节点环上有一个位置，顺时针方向的 %{replicas} 个节点负责它。" }
quorum-store.why.owns: { en: "%{node} owns %{key}, with %{nodes}, and has %{value}", zh: "%{key} 由 %{nodes} 负责，%{node} 是其中之一，现有 %{value}" }
quorum-store.why.owns_not: { en: "%{node} does not own %{key}: these do: %{nodes}. It has %{value} of its own", zh: "%{node} 不负责 %{key}：由 %{nodes} 负责。它自己存有 %{value}" }
quorum-store.why.rule.answer: { en: "Any node coordinates what it is asked, and answers once as many have answered as the dials R and W say.", zh: "任意节点都可协调向它请求的操作，收到参数 R 和 W 规定数目的答复后答复客户端。" }
quorum-store.why.patience: { en: "Without an answer, %{client} asks the next node after %{retry}, and gives up %{give_up} after the invocation: the outcome is unknown then", zh: "若得不到答复，%{client} 在 %{retry} 后询问下一个节点，并在发起 %{give_up} 后放弃：此时结果未知" }

# Scenarios
quorum-store.read-and-write.title: { en: "Two of three", zh: "三取二" }
quorum-store.read-and-write.summary: { en: "A write and a read of a key with three copies, of which two must answer.", zh: "对有三个副本的键进行一次写和一次读，其中两个副本必须答复。" }
quorum-store.read-and-write.hint: { en: "Turn R down to 1 and W down to 1. When does a read miss the write?", zh: "把 R 和 W 都调到 1。读操作什么时候会错过写操作？" }
quorum-store.read-and-write.say.asked: { en: "c1 wants the last seat. It may ask any node; n4 coordinates the write.", zh: "c1 想要最后一个座位。它可以询问任意节点，由 n4 协调这次写入。" }
quorum-store.read-and-write.say.sent: { en: "The key “seat” has three owners: n1, n2 and n3. n4 sends the value to all of them.", zh: "键 “seat” 由三个节点负责：n1、n2 和 n3。n4 把值发给它们。" }
quorum-store.read-and-write.say.written: { en: "Two of them have answered. That is enough for W = 2, and c1 is told.", zh: "其中两个已经答复。W = 2 已满足，于是答复 c1。" }
quorum-store.read-and-write.say.read: { en: "c2 reads by way of n5, which waits for two copies. Any two of three include one that has the write: 2 + 2 > 3.", zh: "c2 通过 n5 读取，n5 等待两个副本。三个副本中的任意两个必含有写入过的那个：2 + 2 > 3。" }
quorum-store.stale-read.title: { en: "One is enough, and wrong", zh: "一个就够，却错了" }
quorum-store.stale-read.summary: { en: "With R = W = 1 a read can miss a write that was just acknowledged.", zh: "当 R = W = 1 时，读操作可能错过刚刚确认的写操作。" }
quorum-store.stale-read.hint: { en: "Set R to 2. Is it enough? And how long does it take until all copies are new?", zh: "把 R 设为 2。这样够吗？要过多久所有副本才都是新的？" }
quorum-store.stale-read.say.one: { en: "W = 1: a single owner has the new value, and c1 is told that it is written. The other two copies are on their way.", zh: "W = 1：只有一个负责节点存了新值，c1 就被告知写入完成。另外两个副本的写请求还在路上。" }
quorum-store.stale-read.say.stale: { en: "R = 1: c2 is answered by the first copy that comes, and that one is old. The read began after the write was acknowledged.", zh: "R = 1：c2 得到最先到达的副本，而它是旧的。这次读取是在写入确认之后才开始的。" }
quorum-store.stale-read.say.healed: { en: "A moment later all copies are new. How often a read comes too early depends on the travel times alone.", zh: "片刻之后所有副本都是新的。读取过早的概率只取决于传输时间。" }
quorum-store.stand-ins.title: { en: "2 + 2 > 3, and missed", zh: "2 + 2 > 3，仍然错过" }
quorum-store.stand-ins.summary: { en: "Nodes that stand in for owners take the write, and the owners answer the read.", zh: "代管节点接受了写入，而读取由负责节点答复。" }
quorum-store.stand-ins.hint: { en: "Switch the standing in off. Who is answered now, and who waits?", zh: "关闭代管。现在谁能得到答复，谁要等待？" }
quorum-store.stand-ins.say.divided: { en: "c1 is cut off from all three owners of the key. A store that always takes writes must find somebody else.", zh: "c1 与该键的三个负责节点全部断开。始终接受写入的存储必须另找节点。" }
quorum-store.stand-ins.say.written: { en: "n4 and n5 stand in and keep the value with the owner's name. They count for W = 2, and c1 is told that it is written.", zh: "n4 和 n5 代为保管该值，并记下负责节点的名字。它们计入 W = 2，c1 被告知写入完成。" }
quorum-store.stand-ins.say.stale: { en: "c2 asks two owners, as R = 2 demands. Neither has heard of the write: R + W > N says nothing about those who stand in.", zh: "c2 按 R = 2 询问两个负责节点，它们都没有收到这次写入：R + W > N 对代管节点没有任何保证。" }
quorum-store.stand-ins.say.home: { en: "The network heals, and those who stood in bring the owners what they missed.", zh: "网络恢复，代管节点把错过的值交还给负责节点。" }
quorum-store.flicker.title: { en: "The value that flickers", zh: "忽新忽旧的值" }
quorum-store.flicker.summary: { en: "A write that failed half-way is read, and then it is not: R + W > N alone is not linearizable.", zh: "写到一半失败的写操作先被读到，后来又读不到：仅有 R + W > N 并不满足线性一致性。" }
quorum-store.flicker.hint: { en: "Open “History”: which model does this run break? Then switch read repair on.", zh: "打开“历史”：这次模拟违反了哪个模型？再打开读修复试试。" }
quorum-store.flicker.say.half: { en: "The write has reached n1 alone when its coordinator crashes. c1 never learns what became of it.", zh: "写入只到达 n1，协调者就崩溃了。c1 永远不知道结果如何。" }
quorum-store.flicker.say.new: { en: "c2 reads two copies, and n1 is one of them: the new value.", zh: "c2 读取两个副本，其中有 n1：得到新值。" }
quorum-store.flicker.say.old: { en: "c2 reads again, and this time n2 and n3 answer first: the old value. For c2 time has run backwards, and no quorum was too small.", zh: "c2 再次读取，这次 n2 和 n3 先答复：得到旧值。对 c2 来说时间倒流了，而法定人数并没有不足。" }
quorum-store.siblings.title: { en: "The last seat, sold twice", zh: "最后一个座位卖了两次" }
quorum-store.siblings.summary: { en: "Both sides of a partition write, and no write is lost: the values stand side by side until somebody merges them.", zh: "分区两侧都写入，没有写操作丢失：两个值并存，直到有人合并。" }
quorum-store.siblings.hint: { en: "Set the versions to time stamps. Who gets the seat, and who is told about it?", zh: "把版本改为时间戳。谁得到座位？谁会被告知？" }
quorum-store.siblings.say.sold: { en: "The network is divided, and W = 1: c1 and c2 are both told that the seat is theirs.", zh: "网络发生分区，且 W = 1：c1 和 c2 都被告知座位归自己。" }
quorum-store.siblings.say.both: { en: "The network heals. Neither had seen the other's value, so that neither may replace the other: both are kept.", zh: "网络恢复。双方都没有见过对方的值，谁也不能取代谁：两个值都保留。" }
quorum-store.siblings.say.read: { en: "Whoever reads is given both values, and has to decide.", zh: "读者会得到两个值，必须自己决定。" }
quorum-store.siblings.say.merged: { en: "c1 has seen both, and writes a new value. It replaces exactly these two.", zh: "c1 见过两个值，然后写入新值。它恰好取代这两个值。" }
quorum-store.false-sibling.title: { en: "The false sibling", zh: "虚假的并存值" }
quorum-store.false-sibling.summary: { en: "Three writes by two clients, told apart by version vectors of servers: a value comes back that was replaced.", zh: "两个客户端的三次写入，用服务器版本向量区分：一个已被取代的值又出现了。" }
quorum-store.false-sibling.hint: { en: "Do the same with time stamps, with vectors of clients, and with dots. How many values are left?", zh: "改用时间戳、客户端版本向量和带点版本向量各做一次。还剩几个值？" }
quorum-store.false-sibling.say.first: { en: "c1 writes 1, and has seen that: n1's first write.", zh: "c1 写入 1，并见过这个值：n1 的第 1 次写入。" }
quorum-store.false-sibling.say.second: { en: "c2 writes 2 without having read anything. The two values stand side by side, and share one vector: n1's second write.", zh: "c2 没有读取就写入 2。两个值并存，并共用一个向量：n1 的第 2 次写入。" }
quorum-store.false-sibling.say.third: { en: "c1 writes 3, knowing 1. It should replace 1 and nothing else. But the vector covers both values, and nobody can tell them apart: all three stay.", zh: "c1 在见过 1 的情况下写入 3，本应只取代 1。但向量同时覆盖两个值，无法区分：三个值都留了下来。" }
quorum-store.dots.title: { en: "A dot for each value", zh: "每个值一个点" }
quorum-store.dots.summary: { en: "The same three writes with dotted version vectors: what was replaced is gone.", zh: "同样的三次写入，使用带点版本向量：被取代的值消失了。" }
quorum-store.dots.hint: { en: "Switch off the rule about dots, and run it once more.", zh: "去掉关于点的规则，再运行一次。" }
quorum-store.dots.say.beside: { en: "c2 has not seen the value of c1: both stay.", zh: "c2 没有见过 c1 的值：两个值都保留。" }
quorum-store.dots.say.replaced: { en: "c1 writes 3, knowing 1. Each value has a dot of its own, so that 1 goes and 2 stays.", zh: "c1 在见过 1 的情况下写入 3。每个值都有自己的点，因此 1 被取代，2 保留。" }
quorum-store.last-writer.title: { en: "The last writer loses", zh: "最后写入者落败" }
quorum-store.last-writer.summary: { en: "Where time stamps decide, a clock that is ahead beats whoever writes later.", zh: "由时间戳决定胜负时，走快的时钟会胜过之后的写入者。" }
quorum-store.last-writer.hint: { en: "How far ahead must the clock be? Then tell versions apart by dots.", zh: "时钟要快多少才会这样？再改用带点版本向量试试。" }
quorum-store.last-writer.say.ahead: { en: "The clock of n4 is 300 ms ahead.", zh: "n4 的时钟快了 300 毫秒。" }
quorum-store.last-writer.say.acknowledged: { en: "c1 has written 1 by way of n4, and c2 then 2 by way of n5. Both writes were acknowledged.", zh: "c1 先通过 n4 写入 1，c2 随后通过 n5 写入 2。两次写入都得到了确认。" }
quorum-store.last-writer.say.lost: { en: "c2 reads 1. Its own write was the later one, but has the earlier time stamp, and is gone for good.", zh: "c2 读到 1。它自己的写入更晚，时间戳却更早，于是永远消失了。" }
quorum-store.hint-lost.title: { en: "The hint that never comes home", zh: "回不了家的值" }
quorum-store.hint-lost.summary: { en: "A node stands in for an owner and loses its disk. Only a read notices.", zh: "代管节点丢失了磁盘。只有读操作才会发现。" }
quorum-store.hint-lost.hint: { en: "Switch read repair off. How long does n2 stay old?", zh: "关闭读修复。n2 的副本会旧多久？" }
quorum-store.hint-lost.say.stands-in: { en: "n2 is down. n4 stands in, and keeps the value for it.", zh: "n2 停机。n4 代为保管该值。" }
quorum-store.hint-lost.say.gone: { en: "n4 crashes and loses its disk, and n2 comes back. Nobody will bring it what it missed.", zh: "n4 崩溃并丢失磁盘，n2 随后恢复。没有节点会把错过的值交给它。" }
quorum-store.hint-lost.say.repaired: { en: "A read compares the copies, sees that the one of n2 is old, and brings it the new value.", zh: "读操作比较各个副本，发现 n2 的副本是旧的，于是把新值补给它。" }
quorum-store.trees.title: { en: "What nobody reads", zh: "无人读取的副本" }
quorum-store.trees.summary: { en: "A node was down during a write, and nobody stood in or read. Hashes find the difference.", zh: "写入时有一个节点停机，无人代管，也无人读取。哈希找出了差异。" }
quorum-store.trees.hint: { en: "Click a diamond to see the hashes. Write several keys first: how many of them are sent?", zh: "点按菱形消息查看哈希。先写入多个键：会发送其中几个？" }
quorum-store.trees.say.missed: { en: "n2 was down while 2 was written, and comes back with the old value. Nobody knows what it has missed.", zh: "写入 2 时 n2 停机，恢复后仍是旧值。没有节点知道它错过了什么。" }
quorum-store.trees.say.compares: { en: "Now and then each node compares with another: one hash stands for all that both own. Here they differ.", zh: "每个节点不时与另一个节点比较：一个哈希代表双方共同负责的全部内容。这里两者不同。" }
quorum-store.trees.say.found: { en: "Level by level the two come to the part that differs, and send only that.", zh: "双方逐层找到不同的部分，只发送这一部分。" }

# The board
quorum-store.says.board: { en: "What each node has on its disk, a column for each key. Cells side by side are siblings; a dashed one is kept for the owner that it names.", zh: "各节点磁盘上的内容，每列对应一个键。并排的格子是并存的版本；虚线格子是替所标节点代为保管的。" }
quorum-store.says.hints: { en: "A key that this node keeps for the owner that it names, until that answers again.", zh: "此节点替所标节点代为保管的键，直到对方重新答复。" }
quorum-store.hint_cell: { en: "%{values}, kept for %{node}", zh: "%{values}，替 %{node} 保管" }

# Staleness
quorum-store.says.chart: { en: "Stale reads, by the milliseconds since the last write. Solid: this run, %{stale} of %{reads}; a point takes ten reads. Dashed: the model of Bailis et al., %{chance} at once.", zh: "过期读的比例，横轴为距上次写入的毫秒数。实线：此次模拟，%{reads} 次中有 %{stale} 次，每个点至少十次读取。虚线：Bailis 等人的模型，立即读取时为 %{chance}。" }
quorum-store.says.ssd: { en: "LinkedIn, SSD", zh: "LinkedIn（固态硬盘）" }
quorum-store.says.disk: { en: "LinkedIn, disks", zh: "LinkedIn（机械硬盘）" }
quorum-store.says.yammer: { en: "Yammer", zh: "Yammer" }
quorum-store.says.behind: { en: "Reads at least %{count} behind", zh: "至少落后 %{count} 个版本的读取" }
quorum-store.says.against: { en: "%{measured} (theory %{theory})", zh: "%{measured}（理论值 %{theory}）" }

# How eventual is eventual?
quorum-store.how-stale.title: { en: "How eventual is eventual?", zh: "“最终”要等多久？" }
quorum-store.how-stale.summary: { en: "With R = W = 1 nothing is promised. How often is a read stale, and for how long?", zh: "R = W = 1 时没有任何保证。读到过期值的概率多大，持续多久？" }
quorum-store.how-stale.hint: { en: "Raise the speed and watch the chart under Copies fill. Then try the other measured systems there.", zh: "调快速度，观察“副本”中的图表逐渐成形，再试试其中其他实测系统。" }
quorum-store.how-stale.say.works: { en: "One client writes, the other reads. Messages take as long as was measured at LinkedIn, on spinning disks.", zh: "一个客户端写，另一个读。消息延迟取自 LinkedIn 在机械硬盘上的实测。" }
quorum-store.how-stale.say.stale: { en: "On these disks, right after a write, more than half of the reads miss it; ten milliseconds later, one in thirteen. The longer this runs, the nearer it comes to that.", zh: "在这种硬盘上，刚写入后，过半数的读取看不到它；十毫秒后约为十三分之一。模拟越久，结果越接近这一预测。" }
