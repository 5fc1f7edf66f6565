# What it is
chord.title: { en: "Chord", zh: "Chord" }
chord.summary: { en: "A hash table on a ring: each hop halves the way to a key, while nodes come and go.", zh: "环上的哈希表：节点来来去去，每一跳都把到键的距离减半。" }

# Parameters
chord.parameter.stable: { en: "The ring is built at the start", zh: "开始时环已建好" }
chord.parameter.successors: { en: "Successors in a list, and copies of a key", zh: "后继列表长度，即键的副本数" }
chord.parameter.shortcuts: { en: "Lookups also use successor lists", zh: "查找也使用后继列表" }
chord.parameter.keys: { en: "Keys at the start", zh: "初始键数" }
chord.parameter.spare: { en: "Nodes that may join later", zh: "可稍后加入的节点数" }
chord.parameter.stabilise: { en: "Time between stabilisations", zh: "稳定化间隔" }
chord.parameter.fix_fingers: { en: "Time between repairs of a finger", zh: "指针修复间隔" }
chord.parameter.timeout: { en: "Silence that means a failure", zh: "判定故障的无答复时长" }

# Properties and mutants
chord.mutant.no-successor-list: { en: "A node remembers one successor only.", zh: "节点只记住一个后继。" }
chord.mutant.no-stabilise: { en: "Nobody asks its successor who stands between them.", zh: "没有节点询问后继两者之间是否有新节点。" }
chord.mutant.hand-over-before-copy: { en: "A node forgets keys as it sends them to a new predecessor.", zh: "节点把键发给新的前驱时就将其删除。" }
chord.mutant.original: { en: "As first published: a newcomer learns one successor, and a successor is adopted without asking it.", zh: "按最初发表的版本：新节点只得知一个后继，而且不经询问就接受新的后继。" }
chord.property.one-ring: { en: "One ring", zh: "只有一个环" }
chord.property.one-ring.says: { en: "Live successors lead from every member to one ordered ring, while fewer neighbours fail than a list is long.", zh: "只要连续故障的节点数小于列表长度，从每个成员沿在线后继都能到达同一个有序的环。" }
chord.property.right-lookups: { en: "Lookups are right", zh: "查找结果正确" }
chord.property.right-lookups.says: { en: "Once the ring has had time to stabilise, a lookup finds the first member at or after the key.", zh: "环有足够时间稳定之后，查找得到的是键所在位置起的第一个成员。" }
chord.property.no-key-lost: { en: "Few failures lose no key", zh: "少量故障不丢键" }
chord.property.no-key-lost.says: { en: "An acknowledged key survives while fewer neighbours fail than it has copies.", zh: "只要连续故障的节点数小于副本数，已确认的键就不会丢失。" }
chord.property.overwhelmed: { en: "Too many neighbours fail", zh: "相邻故障节点过多" }
chord.property.overwhelmed.says: { en: "As many neighbours fail before repair as a list is long. Nothing is promised until the ring is whole again.", zh: "修复之前，连续故障的节点数达到了列表长度。环恢复完整之前不再有任何保证。" }
chord.property.key-lost: { en: "A key is gone", zh: "有键丢失" }
chord.property.key-lost.says: { en: "No node has an acknowledged key any more.", zh: "某个已确认的键已不在任何节点上。" }
chord.property.ideal: { en: "The ring is whole", zh: "环完整" }
chord.property.ideal.says: { en: "All lists and predecessors are right, and every key is where it belongs.", zh: "所有列表和前驱都正确，每个键都在应在的位置。" }

# Cards, notes and answers
chord.stores: { en: "%{node} stores copy %{count} of %{key}", zh: "%{node} 保存 %{key} 的第 %{count} 个副本" }
chord.joins: { en: "%{node} takes its place before %{next}", zh: "%{node} 在 %{next} 之前就位" }
chord.creates: { en: "%{node} finds no ring, and begins one", zh: "%{node} 找不到环，于是新建一个" }
chord.adopts: { en: "%{node} has a closer successor: %{next}", zh: "%{node} 有了更近的后继：%{next}" }
chord.drops: { en: "%{node} gives up its successor %{next}", zh: "%{node} 放弃后继 %{next}" }
chord.stranded: { en: "%{node} has no successor left, and must join anew", zh: "%{node} 已没有后继，只能重新加入" }
chord.found: { en: "%{node} learns that %{place}° belongs to %{owner}; hops: %{count}", zh: "%{node} 得知 %{place}° 属于 %{owner}；跳数：%{count}" }
chord.hashes: { en: "%{node} hashes %{key} to %{place}° of the ring", zh: "%{node} 把 %{key} 哈希到环上的 %{place}°" }
chord.stored: { en: "%{node} hears that all copies of %{key} are stored", zh: "%{node} 得知 %{key} 的所有副本都已保存" }
chord.receives: { en: "%{node} takes over keys from %{from}: %{count}", zh: "%{node} 从 %{from} 接收了 %{count} 个键" }
chord.says.moved: { en: "Copies moved", zh: "迁移的副本数" }
chord.says.lost: { en: "Keys lost", zh: "丢失的键数" }
chord.says.lookup: { en: "The order to look up a random key.", zh: "查找一个随机键的指令。" }
chord.says.find: { en: "Who owns this place of the ring?", zh: "环上的这个位置属于谁？" }
chord.says.taken: { en: "The query has arrived; no other finger need be tried.", zh: "查询已送达，无需再试其他指针。" }
chord.says.found: { en: "Who owns the place. A newcomer also learns who follows.", zh: "该位置的所有者；新节点还会得知其后的节点。" }
chord.says.ask: { en: "Are you there, and who are your neighbours?", zh: "你还在吗？你的邻居是谁？" }
chord.says.state: { en: "The sender's predecessor and successors.", zh: "发送方的前驱和后继。" }
chord.says.notify: { en: "I may be your predecessor.", zh: "我可能是你的前驱。" }
chord.says.goodbye: { en: "I leave; these are my neighbours.", zh: "我要离开了，这些是我的邻居。" }
chord.says.put: { en: "Store this, and pass it on until there are enough copies.", zh: "保存此值并继续传递，直到副本足够。" }
chord.says.get: { en: "What is the value of this key?", zh: "这个键的值是什么？" }
chord.says.done: { en: "The value, or that all copies are stored.", zh: "读到的值，或所有副本已保存。" }
chord.says.keys: { en: "Copies that the receiver should keep.", zh: "接收方应保存的副本。" }
chord.timer: { en: "Stabilises", zh: "稳定化" }
chord.cells: { en: "Its keys. Solid: it owns the key. Dashed: a copy.", zh: "它的键。实线：它是所有者；虚线：副本。" }
chord.next: { en: "next", zh: "后继" }
chord.says.before: { en: "predecessor", zh: "前驱" }
chord.says.fingers: { en: "fingers", zh: "指针" }
chord.says.place: { en: "place", zh: "位置" }
chord.says.path: { en: "way so far", zh: "已走过的路径" }
chord.says.curve: { en: "Nodes that are wrong about their neighbours", zh: "对邻居认识有误的节点" }
chord.says.chart: { en: "Lookups by their hops. Dashed: ½ log₂ N = %{mean}, about the mean that the paper expects.", zh: "各跳数的查找次数。虚线：½ log₂ N = %{mean}，即论文预期的大致均值。" }
chord.says.board: { en: "A key belongs to the next node clockwise. Select a node to see its fingers.", zh: "键属于顺时针方向的下一个节点。选中节点可查看它的指针。" }
chord.why.owns: { en: "%{node} owns the keys from %{from}° to %{to}°", zh: "%{node} 拥有 %{from}° 到 %{to}° 的键" }
chord.why.owns_none: { en: "%{node} knows no predecessor, and owns no key", zh: "%{node} 不知道前驱，不拥有任何键" }
chord.why.rule: { en: "A node owns the ring from its predecessor up to itself.", zh: "节点拥有环上从前驱到自己的这一段。" }
chord.says.chords: { en: "The last lookup, for %{place}° (green), went by way of %{nodes}. The owner is %{node}.", zh: "最近一次查找的目标是 %{place}°（绿色），途经 %{nodes}。所有者是 %{node}。" }

# The path of a key
chord.path-of-a-key.title: { en: "The path of a key", zh: "一个键的旅程" }
chord.path-of-a-key.summary: { en: "Hash it, find its owner, store it, and find it again.", zh: "哈希、找到所有者、保存，再把它找回来。" }
chord.path-of-a-key.hint: { en: "Select a node to see its fingers. Crash the owner of pear, and read it again.", zh: "选中节点查看它的指针。让 pear 的所有者崩溃，再读一次。" }
chord.path-of-a-key.say.hash: { en: "Hash: n5 turns the name pear into a place on the ring, 237°. It does not know who is there, and asks the nearest node before it that it knows.", zh: "哈希：n5 把 pear 这个名字变成环上的位置 237°。它不知道谁在那里，于是询问自己认识的、在该位置之前最近的节点。" }
chord.path-of-a-key.say.owner: { en: "Partition: a key belongs to the next node clockwise. That is n2.", zh: "划分：键属于顺时针方向的下一个节点，也就是 n2。" }
chord.path-of-a-key.say.store: { en: "Store: n2 keeps pear, and its successors n5 and n6 keep copies.", zh: "保存：n2 保存 pear，它的后继 n5 和 n6 保存副本。" }
chord.path-of-a-key.say.query: { en: "Query: n4 has never heard of pear. It computes the same hash, and finds the same owner.", zh: "查询：n4 从未见过 pear，但它算出同样的哈希，找到了同一个所有者。" }

# Half the way, and half again
chord.half-the-way.title: { en: "Half the way, and half again", zh: "走一半，再走一半" }
chord.half-the-way.summary: { en: "Ten thousand nodes, of which each knows about a dozen. Guess how many hops a lookup takes.", zh: "一万个节点，每个只认识十来个。猜猜一次查找要几跳。" }
chord.half-the-way.hint: { en: "Under Lookups, see the chords of the last one. Under Dials, try 100 nodes.", zh: "在“查找”中查看最近一次查找的弦。在“参数”中试试 100 个节点。" }
chord.half-the-way.say.end: { en: "2,500 lookups took 6.5 hops on the average. Each finger at least halves what is left, so that twice the nodes cost half a hop more.", zh: "2,500 次查找平均 6.5 跳。每个指针至少把剩余距离减半，所以节点数翻倍只多半跳。" }

# Two newcomers at once
chord.newcomers.title: { en: "Two newcomers at once", zh: "两个新节点同时加入" }
chord.newcomers.summary: { en: "Nobody announces a newcomer. Its neighbours find it by asking.", zh: "没有人宣布新节点的到来，邻居靠询问发现它。" }
chord.newcomers.hint: { en: "Under Rules, let nobody ask its successor, from the start.", zh: "在“规则”中从头改为无人询问自己的后继。" }
chord.newcomers.say.joined: { en: "n6 and n7 look up their own places. Then each tells its successor, from which its predecessor will hear of it.", zh: "n6 和 n7 查找自己的位置，然后各自通知后继；它们的前驱会从那里得知。" }
chord.newcomers.say.end: { en: "The ring is whole again. 5 copies of keys have moved, and none was lost.", zh: "环重新完整。迁移了 5 个键副本，一个也没丢。" }

# Two neighbours fail
chord.neighbours-fail.title: { en: "Two neighbours fail", zh: "两个相邻节点故障" }
chord.neighbours-fail.summary: { en: "A list of three successors bridges a gap of two.", zh: "长度为三的后继列表能跨过两个节点的缺口。" }
chord.neighbours-fail.hint: { en: "Go back, and crash n7 as well.", zh: "退回去，让 n7 也崩溃。" }
chord.neighbours-fail.say.bridged: { en: "n2 has tried n5 and n6 in vain. The third of its list is n7, which also has the last copy of k1.", zh: "n2 先后联系 n5 和 n6 都没有结果。列表中的第三个是 n7，它还持有 k1 的最后一个副本。" }
chord.neighbours-fail.say.end: { en: "The ring has closed, and every key has three copies again.", zh: "环已闭合，每个键又有了三个副本。" }

# Zave's counterexample
chord.zave.title: { en: "Zave's counterexample", zh: "Zave 的反例" }
chord.zave.summary: { en: "As first published, Chord can lose a member by a single failure.", zh: "按最初发表的版本，一次故障就能让 Chord 丢掉一个成员。" }
chord.zave.hint: { en: "Under Rules, switch the rule back on from the start: the newcomer takes a whole list.", zh: "在“规则”中从头恢复该规则：新节点会拿到完整的列表。" }
chord.zave.say.joined: { en: "n7 has joined. It knows one successor, n4, and would fetch the rest of its list later.", zh: "n7 已加入。它只知道一个后继 n4，列表的其余部分要稍后才获取。" }
chord.zave.say.end: { en: "One failure, where lists of three should bear two, and n7 has no successor that leads to the ring. Zave's correction: take the list before you join.", zh: "长度为三的列表本应承受两次故障，可只一次故障，n7 就没有任何通向环的后继了。Zave 的修正是：先拿到列表再加入。" }

# A quarter fails at once
chord.churn.title: { en: "A quarter fails at once", zh: "四分之一同时故障" }
chord.churn.summary: { en: "Lookups limp, then the ring closes.", zh: "查找先是步履蹒跚，随后环重新闭合。" }
chord.churn.hint: { en: "Under Dials, shorten the list of successors to 2.", zh: "在“参数”中把后继列表缩短为 2。" }
chord.churn.say.limp: { en: "All 200 lookups during the repair found the living owner, after 3.3 hops on average. But each dead node on the way cost a timeout.", zh: "修复期间的 200 次查找都找到了在线的所有者，平均 3.3 跳。但途中每个失效的节点都要耗掉一次超时。" }
chord.churn.say.end: { en: "The ring is whole, and no key is lost: every list of six successors had a survivor.", zh: "环已完整，没有丢键：每个含六个后继的列表里都有幸存者。" }
