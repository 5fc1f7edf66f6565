# What it is
kademlia.title: { en: "Kademlia", zh: "Kademlia" }
kademlia.summary: { en: "A hash table in a binary tree: ask several nodes at once, each closer to the key by XOR.", zh: "二叉树中的哈希表：同时询问多个节点，按异或距离逐步接近键。" }

# Parameters
kademlia.parameter.k: { en: "Contacts in a bucket, and copies of a key (k)", zh: "每个桶的联系人数，即键的副本数（k）" }
kademlia.parameter.alpha: { en: "Questions at a time (α)", zh: "并行询问数（α）" }
kademlia.parameter.spare: { en: "Nodes that may join later", zh: "可稍后加入的节点数" }
kademlia.parameter.refresh: { en: "Time between refreshing and republishing", zh: "刷新与重新发布的间隔" }
kademlia.parameter.timeout: { en: "Silence that means a failure", zh: "判定故障的无答复时长" }

# Properties and mutants
kademlia.mutant.evict-oldest: { en: "A newcomer pushes the oldest contact out of a full bucket, without a ping.", zh: "新联系人不经探测就把最旧的联系人挤出已满的桶。" }
kademlia.mutant.one-round: { en: "A lookup asks the node's own contacts, and not those that they name.", zh: "查找只询问自己的联系人，不再询问它们提到的节点。" }
kademlia.property.finds-closest: { en: "Lookups find the closest", zh: "查找能找到最近的节点" }
kademlia.property.finds-closest.says: { en: "A lookup finds the node closest to its key, if nobody comes or goes and the tables of those it asks are complete.", zh: "若没有节点加入或离开，且被询问节点的路由表完整，查找就能找到离键最近的节点。" }
kademlia.property.keeps-the-living: { en: "Live contacts stay", zh: "在线联系人不被移除" }
kademlia.property.keeps-the-living.says: { en: "A contact that is up is never pushed out of a bucket.", zh: "在线的联系人永远不会被挤出桶。" }
kademlia.property.missed: { en: "A lookup misses", zh: "查找未命中" }
kademlia.property.missed.says: { en: "A lookup ends at another node than the closest.", zh: "查找终止于并非最近的节点。" }

# Cards, notes and answers
kademlia.stored: { en: "%{node} hears that %{from} has stored %{key}", zh: "%{node} 得知 %{from} 已保存 %{key}" }
kademlia.evicts: { en: "%{node} forgets its contact %{other}", zh: "%{node} 移除联系人 %{other}" }
kademlia.found: { en: "The lookup of %{node} ends at %{other}; hops: %{count}", zh: "%{node} 的查找终止于 %{other}；跳数：%{count}" }
kademlia.says.lookup: { en: "The order to look up a random key.", zh: "查找一个随机键的指令。" }
kademlia.says.ping: { en: "Are you there?", zh: "你还在吗？" }
kademlia.says.pong: { en: "I am here.", zh: "我在。" }
kademlia.says.find_node: { en: "Whom do you know near this place?", zh: "你认识这个位置附近的哪些节点？" }
kademlia.says.find_value: { en: "Do you have this key? If not, whom do you know near it?", zh: "你有这个键吗？若没有，你认识它附近的哪些节点？" }
kademlia.says.nodes: { en: "The sender's k closest contacts.", zh: "发送方最近的 k 个联系人。" }
kademlia.says.found: { en: "The value of the key.", zh: "该键的值。" }
kademlia.says.store: { en: "Keep this value.", zh: "保存此值。" }
kademlia.says.stored: { en: "The value is stored.", zh: "值已保存。" }
kademlia.cells: { en: "The keys that it stores.", zh: "它保存的键。" }
kademlia.contacts: { en: "contacts", zh: "联系人" }
kademlia.says.bucket: { en: "bucket %{bits}…", zh: "桶 %{bits}…" }
kademlia.says.place: { en: "place", zh: "位置" }
kademlia.says.chart: { en: "Lookups by their hops.", zh: "各跳数的查找次数。" }
kademlia.says.board: { en: "The more leading bits two identifiers share, the closer they are. Select a node to see its buckets.", zh: "两个标识相同的前导位越多，距离就越近。选中节点可查看它的桶。" }
kademlia.why.knows: { en: "%{node} knows %{count} of the others", zh: "%{node} 认识其他节点中的 %{count} 个" }
kademlia.why.rule: { en: "It keeps at most k contacts in the other half of the tree, k in the other quarter of its half, and so on.", zh: "它在树的另一半中最多保留 k 个联系人，在自己这一半的另一半中再保留 k 个，依此类推。" }
kademlia.says.tree: { en: "The first six bits of all nodes: 0 goes left, 1 right. Thick: the nodes of the last lookup. Dashed: its key.", zh: "所有节点的前六位：0 向左，1 向右。粗线：最近一次查找途经的节点；虚线：它的键。" }
kademlia.says.way: { en: "The way to %{bits}…", zh: "通往 %{bits}… 的路径" }
kademlia.says.node: { en: "Node", zh: "节点" }
kademlia.says.id: { en: "Identifier", zh: "标识" }
kademlia.says.shared: { en: "Bits in common", zh: "相同位数" }

# Closer, bit by bit
kademlia.closer-by-bits.title: { en: "Closer, bit by bit", zh: "逐位逼近" }
kademlia.closer-by-bits.summary: { en: "A key lives at the nodes whose identifiers begin most like its hash.", zh: "键保存在标识前缀与其哈希最相近的节点上。" }
kademlia.closer-by-bits.hint: { en: "Under Lookups, see the tree. Crash n2, and read pear again.", zh: "在“查找”中查看这棵树。让 n2 崩溃，再读一次 pear。" }
kademlia.closer-by-bits.say.ask: { en: "The hash of pear begins with 101010. n1 asks its two closest contacts at once whom they know that is closer still.", zh: "pear 的哈希以 101010 开头。n1 同时询问自己最近的两个联系人：还认识更近的节点吗？" }
kademlia.closer-by-bits.say.store: { en: "Nobody knows closer ones than n2 and n3, so that these two store it. Compare their bits with 101010.", zh: "没有比 n2 和 n3 更近的节点了，于是由它们保存。把它们的标识与 101010 比一比。" }
kademlia.closer-by-bits.say.end: { en: "A read goes the same way, and ends at the first node that has the value.", zh: "读取走同样的路，遇到第一个持有该值的节点就结束。" }

# One in ten thousand
kademlia.ten-thousand.title: { en: "One in ten thousand", zh: "万里挑一" }
kademlia.ten-thousand.summary: { en: "Each hop enters a smaller branch of the tree.", zh: "每一跳都进入树中更小的分支。" }
kademlia.ten-thousand.hint: { en: "Under Dials, set k to 20, as in the paper.", zh: "在“参数”中把 k 设为论文所用的 20。" }
kademlia.ten-thousand.say.end: { en: "500 lookups have all found the closest node, in 3.9 hops on the average. The best of three contacts gains several bits at once.", zh: "500 次查找都找到了最近的节点，平均 3.9 跳。从三个联系人中选最好的，一次就能前进好几位。" }

# Dead contacts
kademlia.dead-contacts.title: { en: "Dead contacts", zh: "失效的联系人" }
kademlia.dead-contacts.summary: { en: "A quarter of the nodes fail. Several questions at a time get round them.", zh: "四分之一的节点故障。同时发出多个询问就能绕过它们。" }
kademlia.dead-contacts.hint: { en: "Under Dials, ask one question at a time, and press “From the start”.", zh: "在“参数”中改为一次只问一个，再点“从头开始就这样”。" }
kademlia.dead-contacts.say.end: { en: "Nothing was repaired beforehand. Of 100 lookups 0 missed the closest node; they took 132 ms on the average.", zh: "事先没有任何修复。100 次查找中有 0 次没找到最近的节点，平均用时 132 毫秒。" }
