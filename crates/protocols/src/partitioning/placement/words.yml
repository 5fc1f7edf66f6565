# What it is
placement.title: { en: "Key placement", zh: "键的放置" }
placement.summary: { en: "One more server: how many keys must move, and who has too many? Six schemes.", zh: "多加一台服务器：要迁移多少键，谁分得太多？六种方案。" }

# Parameters
placement.parameter.scheme: { en: "Scheme", zh: "方案" }
placement.parameter.scheme.modulo: { en: "remainder", zh: "取模" }
placement.parameter.scheme.ring: { en: "ring", zh: "哈希环" }
placement.parameter.scheme.rendezvous: { en: "rendezvous", zh: "最高随机权重" }
placement.parameter.scheme.jump: { en: "jump", zh: "跳跃哈希" }
placement.parameter.scheme.maglev: { en: "Maglev", zh: "Maglev" }
placement.parameter.scheme.bounded-loads: { en: "bounded loads", zh: "有界负载" }
placement.parameter.points: { en: "Points of a server on the ring", zh: "每台服务器在环上的点数" }
placement.parameter.replicas: { en: "Copies of a key", zh: "每个键的副本数" }
placement.parameter.keys: { en: "Keys", zh: "键数" }
placement.parameter.hashed: { en: "Hash the numbers of the keys", zh: "先对键的编号做哈希" }
placement.parameter.spare: { en: "Servers that may join later", zh: "可稍后加入的服务器数" }
placement.parameter.heartbeat: { en: "Time between heartbeats", zh: "心跳间隔" }

# Properties and mutants
placement.mutant.hand-over-before-copy: { en: "A server forgets a key as it sends it.", zh: "服务器发出键的同时就将其删除。" }
placement.mutant.any-view: { en: "A server believes a receipt that was given under another view.", zh: "服务器相信在其他视图下给出的回执。" }
placement.property.moved-safely: { en: "Moving loses no key", zh: "迁移不丢键" }
placement.property.moved-safely.says: { en: "A server forgets a key only when another has stored it.", zh: "只有其他服务器已保存某个键，服务器才会删除它。" }
placement.property.key-lost: { en: "A key is gone", zh: "有键丢失" }
placement.property.key-lost.says: { en: "The only server that had a key has crashed.", zh: "唯一持有某个键的服务器崩溃了。" }
placement.property.placed: { en: "All keys in place", zh: "所有键就位" }
placement.property.placed.says: { en: "Every key that is left is at its owners, and nowhere else.", zh: "剩下的每个键都在其所有者处，且不在别处。" }

# Cards, notes and answers
placement.announces: { en: "%{node} announces a new view; servers: %{count}", zh: "%{node} 宣布新视图；服务器数：%{count}" }
placement.takes: { en: "%{node} takes over keys from %{from}: %{count}", zh: "%{node} 从 %{from} 接收了 %{count} 个键" }
placement.says.moved: { en: "Copies moved", zh: "迁移的副本数" }
placement.says.lost: { en: "Keys that no server has", zh: "不在任何服务器上的键" }
placement.says.fullest: { en: "Keys at the fullest server", zh: "最满服务器的键数" }
placement.says.spread_permille: { en: "Deviation of loads ÷ mean", zh: "负载标准差 ÷ 均值" }
placement.says.theory_permille: { en: "The same for a ring, in theory", zh: "哈希环的理论值" }
placement.says.beat: { en: "I am here, and have this view.", zh: "我在，当前视图是这个。" }
placement.says.goodbye: { en: "I leave.", zh: "我要离开了。" }
placement.says.view: { en: "These servers are there now.", zh: "现在有这些服务器。" }
placement.says.offer: { en: "You should have these keys. Do you?", zh: "你应当持有这些键，有吗？" }
placement.says.keys: { en: "Keys with their values.", zh: "键及其值。" }
placement.says.receipt: { en: "These keys I have, and these I lack.", zh: "这些键我有，那些还没有。" }
placement.held: { en: "Keys", zh: "键" }
placement.view: { en: "view %{count}", zh: "视图 %{count}" }
placement.role.master: { en: "Master", zh: "主控" }
placement.share: { en: "an even share: %{count}", zh: "均分应为 %{count}" }
placement.keys: { en: "keys: %{count}", zh: "%{count} 个键" }
placement.role.server: { en: "Server", zh: "服务器" }
placement.says.join: { en: "One server more", zh: "增加一台服务器" }
placement.says.leave: { en: "One server less", zh: "减少一台服务器" }
placement.says.board: { en: "Keys lie in memory: a server that crashes loses its copies; one that leaves hands them over.", zh: "键保存在内存中：崩溃的服务器会丢失副本，主动离开的则会移交。" }
placement.why.has: { en: "%{node} has %{count} keys, and should have %{due}", zh: "%{node} 有 %{count} 个键，应有 %{due} 个" }
placement.why.modulo: { en: "The hash of a key, divided by the number of servers, leaves its server as the remainder.", zh: "键的哈希除以服务器数，余数就是它的服务器。" }
placement.why.ring: { en: "A key belongs to the server with the next point on the ring.", zh: "键属于环上下一个点的服务器。" }
placement.why.rendezvous: { en: "A key belongs to the server with which it has the highest hash.", zh: "键属于与它组合后哈希值最大的服务器。" }
placement.why.jump: { en: "The n-th server takes each key with probability 1/n, by dice that the key seeds.", zh: "第 n 台服务器以 1/n 的概率接手每个键，随机数由键决定。" }
placement.why.maglev: { en: "Servers take turns to fill a table; a key's hash picks a place in it.", zh: "服务器轮流填表，键的哈希决定查哪一格。" }
placement.why.bounded: { en: "A key goes to the next server on the ring that has less than 1¼ even shares.", zh: "键交给环上下一台负载不足均分量 1¼ 倍的服务器。" }
placement.says.band: { en: "A tick is a key, placed by its hash. It keeps the colour of the server that had it at the start.", zh: "每条短线是一个键，位置由哈希决定，颜色沿用最初持有它的服务器。" }
placement.says.compared: { en: "The last change of servers, under each scheme", zh: "各方案下最近一次服务器变动的代价" }

# One more server
placement.one-more.title: { en: "One more server", zh: "多加一台服务器" }
placement.one-more.summary: { en: "Five servers share 1,000 keys by remainder. Guess how many move when a sixth arrives.", zh: "五台服务器按取模分担 1,000 个键。猜猜第六台加入时要迁移多少。" }
placement.one-more.hint: { en: "Under Keys, a table has the same change under all six schemes. Choose one under Dials, and press “From the start”.", zh: "“键”中的表格列出了六种方案下同一变动的代价。在“参数”中选一种，再点“从头开始就这样”。" }
placement.one-more.say.guess: { en: "n6 arrives, and needs a sixth of the keys: some 167. How many will move?", zh: "n6 加入了，它需要六分之一的键，约 167 个。实际会迁移多少？" }
placement.one-more.say.end: { en: "845 of 1,000 keys have moved, most of them between old servers: dividing by 6 leaves other remainders than dividing by 5.", zh: "1,000 个键中迁移了 845 个，而且大多发生在旧服务器之间：除以 6 与除以 5 的余数并不相同。" }

# The same on a ring
placement.ring.title: { en: "The same on a ring", zh: "换成哈希环" }
placement.ring.summary: { en: "With consistent hashing only the newcomer's keys move.", zh: "使用一致性哈希，只有属于新服务器的键需要迁移。" }
placement.ring.hint: { en: "Under Keys, press “One server less”.", zh: "在“键”中点击“减少一台服务器”。" }
placement.ring.say.end: { en: "185 keys have moved, all of them to n6. Its points cut pieces from the ring, and leave the rest as it was.", zh: "迁移了 185 个键，全部去往 n6。它的点从环上切走几段，其余保持不变。" }

# The unlucky third
placement.unlucky-third.title: { en: "The unlucky third", zh: "倒霉的第三台" }
placement.unlucky-third.summary: { en: "Consistent hashing does not share evenly, unless each server has many points.", zh: "一致性哈希并不均匀，除非每台服务器有很多个点。" }
placement.unlucky-third.hint: { en: "Under Dials, try other seeds, and the scheme “bounded loads”.", zh: "在“参数”中换几个种子，或试试“有界负载”方案。" }
placement.unlucky-third.say.uneven: { en: "Three servers with one point each: one has 527 of 1,000 keys. Nothing is broken: three random cuts seldom make thirds.", zh: "三台服务器各一个点：其中一台独占 1,000 个键中的 527 个。这不是故障：随机切三刀很少能三等分。" }
placement.unlucky-third.say.end: { en: "With 200 points each, the fullest has 368.", zh: "每台 200 个点之后，最满的一台有 368 个键。" }

# Leave, or crash
placement.leave-or-crash.title: { en: "Leave, or crash", zh: "离开与崩溃" }
placement.leave-or-crash.summary: { en: "Who leaves hands its keys over. Who crashes needs a copy elsewhere.", zh: "主动离开会移交键；崩溃则要靠别处的副本。" }
placement.leave-or-crash.hint: { en: "Under Dials, ask for two copies of a key, and press “From the start”.", zh: "在“参数”中把副本数设为 2，再点“从头开始就这样”。" }
placement.leave-or-crash.say.left: { en: "n4 has left, and handed over its 38 keys.", zh: "n4 已离开，并移交了它的 38 个键。" }
placement.leave-or-crash.say.end: { en: "n2 has crashed. The others take its part of the ring, but its 36 keys are gone.", zh: "n2 崩溃了。其他服务器接管了它在环上的部分，但它的 36 个键丢失了。" }
placement.says.bequest: { en: "I leave; take these keys.", zh: "我要离开了，请接收这些键。" }
