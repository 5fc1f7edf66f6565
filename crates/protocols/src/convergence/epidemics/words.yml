# Epidemics: what it is
epidemics.title: { en: "Epidemics", zh: "流行病传播" }
epidemics.summary: { en: "Updates spread like rumours: whoever has heard one tells others, drawn at random. Nobody keeps a list of who knows.", zh: "更新像谣言一样传播：得知者随机告诉他人。没有节点记录谁已得知。" }

# Cards and crowds
epidemics.role.not_heard: { en: "Has not heard", zh: "尚未得知" }
epidemics.role.hears: { en: "Heard it just now", zh: "本轮刚得知" }
epidemics.role.spreads: { en: "Spreads it", zh: "正在传播" }
epidemics.role.knows: { en: "Knows, tells nobody", zh: "已得知，不再传播" }
epidemics.aspect.when: { en: "When it heard", zh: "何时得知" }
epidemics.aspect.rounds_5: { en: "Rounds 0 – 4", zh: "第 0 – 4 轮" }
epidemics.aspect.rounds_10: { en: "Rounds 5 – 9", zh: "第 5 – 9 轮" }
epidemics.aspect.rounds_15: { en: "Rounds 10 – 14", zh: "第 10 – 14 轮" }
epidemics.aspect.rounds_20: { en: "Rounds 15 – 19", zh: "第 15 – 19 轮" }
epidemics.aspect.rounds_30: { en: "Rounds 20 – 29", zh: "第 20 – 29 轮" }
epidemics.aspect.rounds_40: { en: "Rounds 30 – 39", zh: "第 30 – 39 轮" }
epidemics.aspect.later: { en: "Later", zh: "更晚" }
epidemics.round: { en: "round %{round}", zh: "第 %{round} 轮" }
epidemics.timer.call: { en: "Next call", zh: "下一次呼叫" }
epidemics.at_time: { en: "at %{time}", zh: "%{time}" }
epidemics.curve: { en: "Nodes that know %{key}", zh: "已得知 %{key} 的节点" }
epidemics.delete: { en: "delete %{key}", zh: "删除 %{key}" }
epidemics.stamp: { en: "%{time}, %{node}", zh: "%{time}，%{node}" }
epidemics.news: { en: "was news", zh: "是新消息" }
epidemics.no_news: { en: "was known", zh: "早已得知" }

# Messages: what each of them says
epidemics.says.tell: { en: "Have you heard this? Rumours for somebody who was called.", zh: "你听说了吗？呼叫者讲述的传闻。" }
epidemics.says.ask: { en: "Is there anything new?", zh: "有什么新消息吗？" }
epidemics.says.answer: { en: "Rumours for somebody who has asked.", zh: "给询问者的传闻。" }
epidemics.says.feedback: { en: "Whether what was told was news (+) or not (−).", zh: "所讲的是新消息（+）还是早已得知（−）。" }
epidemics.says.busy: { en: "Too many calls at once: this one was not listened to.", zh: "同时呼叫过多：此次呼叫未被接听。" }
epidemics.says.compare: { en: "This is what I have, by its time stamps.", zh: "这是我所拥有的，以时间戳表示。" }
epidemics.says.want: { en: "These of your items are newer than mine.", zh: "你的这些数据项比我的新。" }
epidemics.says.update: { en: "What the other one lacked.", zh: "对方所缺少的内容。" }
epidemics.says.mail: { en: "An update, told once.", zh: "只告知一次的更新。" }

# Parameters
epidemics.parameter.spread: { en: "How updates spread", zh: "更新的传播方式" }
epidemics.spread.rumour: { en: "As rumours, until interest is lost", zh: "谣言式，直到失去兴趣" }
epidemics.spread.anti_entropy: { en: "By comparing everything, for ever", zh: "反熵：不断比较全部内容" }
epidemics.spread.direct_mail: { en: "By one letter to everybody", zh: "直接邮寄：给每个节点发一次" }
epidemics.spread.flood: { en: "By flooding, from neighbour to neighbour", zh: "洪泛：由邻居传给邻居" }
epidemics.parameter.direction: { en: "Which way in a call", zh: "呼叫中的传播方向" }
epidemics.direction.push: { en: "Who calls tells", zh: "推：呼叫者讲述" }
epidemics.direction.pull: { en: "Who calls asks", zh: "拉：呼叫者询问" }
epidemics.direction.push_pull: { en: "Both", zh: "推拉：两者都有" }
epidemics.parameter.feedback: { en: "Who tells is told whether it was news", zh: "讲述者会得知是否是新消息" }
epidemics.parameter.stop: { en: "Interest is lost by", zh: "失去兴趣的方式" }
epidemics.stop.counter: { en: "Counting rounds in vain", zh: "对徒劳的轮次计数" }
epidemics.stop.coin: { en: "A coin after each round in vain", zh: "每个徒劳的轮次后掷硬币" }
epidemics.parameter.k: { en: "Rounds in vain until then (k)", zh: "徒劳多少轮后失去兴趣（k）" }
epidemics.parameter.rounds: { en: "When nodes call", zh: "节点何时呼叫" }
epidemics.rounds.synchronous: { en: "All at the same time", zh: "全部同时" }
epidemics.rounds.continuous: { en: "Each at its own times", zh: "各自的时刻" }
epidemics.parameter.every: { en: "Length of a round", zh: "一轮的时长" }
epidemics.parameter.peers: { en: "Whom a node can call", zh: "节点可以呼叫谁" }
epidemics.peers.all: { en: "Everybody", zh: "所有节点" }
epidemics.peers.grid: { en: "Neighbours on a grid", zh: "网格上的邻居" }
epidemics.peers.line: { en: "Neighbours on a line", zh: "直线上的邻居" }
epidemics.peers.tree: { en: "Neighbours in a tree", zh: "树中的邻居" }
epidemics.parameter.connections: { en: "Calls a node takes in a round (0: any number)", zh: "节点每轮接听的呼叫数（0 表示不限）" }
epidemics.parameter.hunt: { en: "Others to try when one is busy", zh: "对方占线时再尝试几个节点" }
epidemics.parameter.certificates: { en: "How long a deletion is remembered", zh: "删除记录的保留时长" }

# Notes
epidemics.writes: { en: "%{client} changes %{key} at %{node}", zh: "%{client} 在 %{node} 上修改了 %{key}" }
epidemics.hears: { en: "%{node} hears of %{key} from %{from}", zh: "%{node} 从 %{from} 得知 %{key}" }
epidemics.stops: { en: "%{node} loses interest in %{key}; rounds in vain: %{vain}", zh: "%{node} 徒劳 %{vain} 轮后对 %{key} 失去兴趣" }
epidemics.forgets: { en: "%{node} forgets that %{key} was deleted", zh: "%{node} 忘记 %{key} 已被删除" }

# Fields
epidemics.field.wanted: { en: "Wanted", zh: "想要的项" }
epidemics.field.neighbours: { en: "Neighbours", zh: "邻居" }
epidemics.field.stamp: { en: "Time stamp", zh: "时间戳" }
epidemics.field.from: { en: "Heard from", zh: "得知自" }
epidemics.field.since: { en: "Heard in", zh: "得知于" }

# Properties
epidemics.property.only-written: { en: "Only what was written", zh: "只有写入过的内容" }
epidemics.property.only-written.says: { en: "Every value that a node has is the one that some client wrote with that time stamp.", zh: "节点所拥有的每个值，都是某个客户端以该时间戳写入的值。" }
epidemics.property.never-older: { en: "Never older", zh: "从不变旧" }
epidemics.property.never-older.says: { en: "No node gives up a newer version of an item for an older one.", zh: "没有节点会用较旧的版本替换较新的版本。" }
epidemics.property.everybody: { en: "Everybody has heard", zh: "人人得知" }
epidemics.property.everybody.says: { en: "An update has reached every node.", zh: "某个更新已到达每个节点。" }
epidemics.property.left-out: { en: "Somebody is left out", zh: "有节点被遗漏" }
epidemics.property.left-out.says: { en: "Nobody spreads anything any more, and somebody has not heard the last update of an item.", zh: "已无节点传播任何内容，却仍有节点未得知某项的最新更新。" }
epidemics.property.came-back: { en: "A deleted item came back", zh: "已删除的项又出现了" }
epidemics.property.came-back.says: { en: "A node knew that an item was deleted, forgot it, and has heard the old value again.", zh: "节点曾知道某项已被删除，后来忘记，又再次得知旧值。" }
epidemics.property.agreement: { en: "All have the same", zh: "内容一致" }
epidemics.property.agreement.says: { en: "All nodes that are up have the same items with the same values.", zh: "所有在运行的节点都有相同的项和相同的值。" }
epidemics.beyond: { en: "Comparing everything ends in this once writes and faults have stopped; rumours, letters and floods may leave somebody out.", zh: "写入和故障停止后，反熵终将达到一致；谣言、邮寄和洪泛则可能遗漏某些节点。" }

# Rules that can be switched off
epidemics.mutant.take-any: { en: "A node takes whatever it is told, even if it has something newer.", zh: "节点接受别人告知的任何内容，即使自己已有较新的版本。" }
epidemics.mutant.half-merge: { en: "A node that has an item already takes the newer time stamp, but keeps its value.", zh: "已有该项的节点会采用较新的时间戳，却保留旧值。" }

# Why
epidemics.why.not_heard: { en: "%{node} has not heard the last change of %{key}", zh: "%{node} 尚未得知 %{key} 的最新修改" }
epidemics.why.heard: { en: "%{node} has the last change of %{key} from %{from}", zh: "%{node} 从 %{from} 得知了 %{key} 的最新修改" }
epidemics.why.written: { en: "%{key} was last changed at %{node}, or was on its disk", zh: "%{key} 最近一次就是在 %{node} 上修改的，或已在其磁盘上" }
epidemics.why.count: { en: "%{count} of %{total} nodes have heard it", zh: "%{total} 个节点中有 %{count} 个已得知" }
epidemics.why.spreading: { en: "%{count} nodes spread something", zh: "%{count} 个节点正在传播" }
epidemics.why.patience: { en: "%{client} gives up after %{give_up}", zh: "%{client} 在 %{give_up} 后放弃" }
epidemics.why.rule.push: { en: "In each round whoever spreads a rumour tells it to one other node, drawn at random. A node that nobody draws does not hear it.", zh: "每一轮，传播者将传闻告诉随机抽取的一个节点。没有被抽中的节点就不会得知。" }
epidemics.why.rule.pull: { en: "In each round every node asks one other, drawn at random, whether it spreads something.", zh: "每一轮，每个节点向随机抽取的一个节点询问是否有传闻。" }
epidemics.why.rule.push_pull: { en: "In each round every node calls one other, drawn at random; each tells the other what it spreads.", zh: "每一轮，每个节点呼叫随机抽取的一个节点；双方互相讲述各自的传闻。" }
epidemics.why.rule.anti_entropy: { en: "In each round every node compares all that it has with one other, drawn at random. It never stops, so that everybody hears in the end.", zh: "每一轮，每个节点与随机抽取的一个节点比较全部内容。这一过程永不停止，因此最终人人得知。" }
epidemics.why.rule.direct_mail: { en: "Whoever changes an item tells everybody once. A letter that is lost is not sent again.", zh: "修改者向每个节点告知一次。丢失的信件不会重发。" }
epidemics.why.rule.flood: { en: "Whoever hears something new tells all its neighbours once, but not the one that it has it from.", zh: "得知新内容的节点会告知所有邻居一次，但不告知消息的来源。" }
epidemics.why.rule.read: { en: "A node answers a read at once, with what it has.", zh: "节点立即以自己所拥有的内容答复读操作。" }
epidemics.why.rule.write: { en: "A node answers a write as soon as it is on its disk; nobody else need have heard of it.", zh: "写操作一旦写入该节点的磁盘即得到答复；其他节点无需得知。" }

# Story: a rumour
epidemics.rumour.title: { en: "Have you heard?", zh: "你听说了吗？" }
epidemics.rumour.summary: { en: "One of nine nodes knows something. In each round, whoever knows tells one other, drawn at random.", zh: "九个节点中有一个得知了某事。每一轮，得知者随机告诉另一个节点。" }
epidemics.rumour.hint: { en: "Under “Dials”, let nodes lose interest after one round in vain, and play it again with other seeds: does everybody still hear?", zh: "在“参数”中让节点徒劳一轮后就失去兴趣，再用其他种子重演：还会人人得知吗？" }
epidemics.rumour.say.written: { en: "c1 has written x at n1, and has its answer already. Eight nodes know nothing of it.", zh: "c1 在 n1 上写入了 x，并已得到答复。其余八个节点对此一无所知。" }
epidemics.rumour.say.doubles: { en: "Whoever was told in one round tells somebody in the next. As long as most have not heard, their number doubles.", zh: "在一轮中得知的节点，下一轮就去告诉别人。只要多数节点尚未得知，人数就会翻倍。" }
epidemics.rumour.say.vain: { en: "Now most calls are in vain: the other one knows already. After two rounds in vain a node loses interest.", zh: "现在多数呼叫都是徒劳的：对方早已得知。徒劳两轮后，节点就失去兴趣。" }
epidemics.rumour.say.over: { en: "Everybody has heard, and nobody talks about it any more. No node ever knew how far it had come.", zh: "人人都已得知，也不再有谁谈起。没有任何节点知道它传播到了哪里。" }

# Story: a crowd
epidemics.crowd.title: { en: "A rumour in a crowd", zh: "人群中的谣言" }
epidemics.crowd.summary: { en: "One of ten thousand nodes knows something. How many rounds until all have heard it: a thousand times as many as among ten?", zh: "一万个节点中有一个得知了某事。多少轮后人人得知？会是十个节点时的一千倍吗？" }
epidemics.crowd.hint: { en: "Press a node that has heard it: the line shows from whom to whom it came. Then let nodes be bored sooner, or call their neighbours only.", zh: "点按一个已得知的节点：连线显示消息经由哪些节点传来。再让节点更快厌倦，或只呼叫邻居。" }
epidemics.crowd.say.one: { en: "n1 knows, and nobody else. In each round, whoever knows tells one other node, drawn at random.", zh: "只有 n1 得知。每一轮，得知者随机告诉另一个节点。" }
epidemics.crowd.say.hundred: { en: "Some seven rounds, and a hundred know: one node in a hundred. Nearly every call is still news to somebody.", zh: "约七轮后有一百个得知：百分之一。几乎每次呼叫仍是新消息。" }
epidemics.crowd.say.half: { en: "Six or seven rounds more, and half of them know. It went so quickly because all who know help.", zh: "再过六七轮，一半已经得知。之所以这么快，是因为所有得知者都在帮忙。" }
epidemics.crowd.say.late: { en: "The last ones take as long as all others together: they must be drawn by chance, and most calls go to somebody who knows.", zh: "最后几个所需的时间与其余全部相当：它们只能碰巧被抽中，而多数呼叫都打给了已得知者。" }
epidemics.crowd.say.over: { en: "It is over after some twenty-five rounds. Ten nodes take six: a thousand times as many, four times as long.", zh: "约二十五轮后结束。十个节点需要六轮：节点多一千倍，时间只有四倍。" }

# Story: bored too soon
epidemics.bored.title: { en: "Bored too soon", zh: "过早厌倦" }
epidemics.bored.summary: { en: "Whoever calls somebody that has heard it already stops at once. Some never hear.", zh: "只要呼叫到已得知的节点，就立即停止。有些节点永远不会得知。" }
epidemics.bored.hint: { en: "Let nodes be in vain two or three times before they stop. How much do the fewer forgotten ones cost in calls?", zh: "让节点徒劳两三轮后再停止。减少遗漏要多花多少次呼叫？" }
epidemics.bored.say.half: { en: "Half of the thousand know. From now on more and more calls are in vain, and each of these silences somebody.", zh: "一千个节点中一半已得知。从现在起，越来越多的呼叫是徒劳的，每一次都会让一个节点沉默。" }
epidemics.bored.say.over: { en: "Nobody talks about it any more, and some 180 have not heard. No node knows that, and none will tell them.", zh: "已经没有谁再谈起，而约有 180 个尚未得知。没有节点知道这一点，也不会再有谁告诉它们。" }

# Story: asking instead of telling
epidemics.ask.title: { en: "Ask instead of tell", zh: "询问而非告知" }
epidemics.ask.summary: { en: "Every node asks another one for what is new. The last ones are quick to find out.", zh: "每个节点向另一个节点询问新内容。最后几个很快就能得知。" }
epidemics.ask.hint: { en: "Under “Dials”, let who calls tell instead of ask. Which half of the way is quicker now?", zh: "在“参数”中改为由呼叫者讲述。现在哪一半路程更快？" }
epidemics.ask.say.half: { en: "Half of them know. Whoever does not asks somebody in each round, and finds a better half with every try.", zh: "一半已得知。尚未得知的节点每一轮都去询问，而被问到的节点越来越可能已得知。" }
epidemics.ask.say.all: { en: "All know, a few rounds later: a half that lacks it becomes a quarter, a sixteenth, one in 256.", zh: "几轮之后人人得知：尚缺的比例从二分之一变为四分之一、十六分之一、二百五十六分之一。" }

# Story: neighbours only
epidemics.neighbours.title: { en: "Only the neighbours", zh: "只告诉邻居" }
epidemics.neighbours.summary: { en: "The same crowd with another list of friends: each node calls only the four around it.", zh: "同样的人群，不同的朋友名单：每个节点只呼叫周围的四个。" }
epidemics.neighbours.hint: { en: "Start the scenario again and let nodes call everybody. Where does the wave go?", zh: "重新开始这个场景，并让节点可以呼叫所有节点。波浪去了哪里？" }
epidemics.neighbours.say.wave: { en: "Now there is a wave: only those at its edge can tell somebody who has not heard.", zh: "现在出现了波浪：只有边缘的节点才能告诉尚未得知者。" }
epidemics.neighbours.say.all: { en: "It has reached the last corner. The time grows with the width of the square, not with its logarithm.", zh: "它到达了最后一个角落。所需时间随方阵的宽度增长，而不是随其对数增长。" }

# Story: a deleted item comes back
epidemics.deleted.title: { en: "Deleted, and back again", zh: "删除之后又出现" }
epidemics.deleted.summary: { en: "An item is deleted while one node is away. When the others have forgotten the deletion, it brings the item back.", zh: "某项被删除时有一个节点不在。等其他节点忘记这次删除后，它又把该项带了回来。" }
epidemics.deleted.hint: { en: "How long must the others remember the deletion so that it stays deleted?", zh: "其他节点必须把删除记住多久，该项才不会再出现？" }
epidemics.deleted.say.all: { en: "All six nodes have x. Now n6 crashes.", zh: "六个节点都有 x。此时 n6 崩溃。" }
epidemics.deleted.say.gone: { en: "x was deleted. Each of the others kept a death certificate for half a second, and has forgotten it since: nothing of x is left with them.", zh: "x 已被删除。其他节点各保留了半秒的死亡证明，此后便忘记了：它们那里不再有 x 的任何痕迹。" }
epidemics.deleted.say.back: { en: "n6 is back with its old copy. To the others that looks like news, and x lives again everywhere.", zh: "n6 带着旧副本恢复。在其他节点看来这是新消息，于是 x 又在各处出现。" }

epidemics.newcomers.title: { en: "Newcomers", zh: "新来者" }
epidemics.newcomers.summary: { en: "Two nodes join after a rumour has died down. Nobody tells it any more, and so they never hear it.", zh: "谣言平息后有两个节点加入。已经没有人再讲述，它们永远不会得知。" }
epidemics.newcomers.hint: { en: "Let more nodes leave and join, with their menus, while the rumour still spreads.", zh: "趁谣言仍在传播，用节点的菜单让更多节点退出和加入。" }
epidemics.newcomers.say.begin: { en: "n8 and n9 do not take part yet. Nobody calls them.", zh: "n8 和 n9 尚未加入，没有节点会呼叫它们。" }
epidemics.newcomers.say.quiet: { en: "All seven have heard x, and have lost interest in it.", zh: "七个节点都已得知 x，并对它失去了兴趣。" }
epidemics.newcomers.say.joined: { en: "n8 and n9 join. They know nothing, and ask in every round; but nobody has a rumour to tell.", zh: "n8 和 n9 加入。它们一无所知，每一轮都在询问，但已没有节点有谣言可讲。" }
epidemics.newcomers.say.compare: { en: "From now on nodes compare all that they have: anti-entropy, which never loses interest.", zh: "从现在起，节点互相比较全部内容：反熵从不失去兴趣。" }
epidemics.newcomers.say.end: { en: "Now everybody has x. That is why the paper runs anti-entropy behind every rumour.", zh: "现在所有节点都有了 x。正因如此，论文让反熵在谣言传播之后继续运行。" }

# Story: a flood on a grid
epidemics.flood.title: { en: "A flood on a grid", zh: "网格上的洪泛" }
epidemics.flood.summary: { en: "25 nodes know only those beside, above and below them. Whoever hears something new tells all its neighbours, once.", zh: "25 个节点只认识上下左右的邻居。得知新内容者会告诉所有邻居一次。" }
epidemics.flood.hint: { en: "Start the scenario again, with neighbours in a tree. How many messages does a change take now, and what does a single crash do?", zh: "重新开始这个场景，并改为树中的邻居。现在一次修改需要多少条消息？一个节点崩溃又会怎样？" }
epidemics.flood.say.begin: { en: "c1 has changed x at n13, in the middle. Nobody is drawn at random here: n13 tells its four neighbours.", zh: "c1 在中央的 n13 上修改了 x。这里没有随机抽取：n13 告诉它的四个邻居。" }
epidemics.flood.say.wave: { en: "Each tells all its neighbours but the one that it has it from. Where two ways meet, both tell what the other knows.", zh: "每个节点告诉除消息来源外的所有邻居。两条路径相遇时，双方讲的都是对方已知的内容。" }
epidemics.flood.say.over: { en: "Everybody has heard, by 56 messages. 24 would have done; the others were in vain.", zh: "人人都已得知，共用了 56 条消息。24 条本已足够，其余都是徒劳。" }
epidemics.flood.say.around: { en: "n8 and n12 have crashed, and x was changed again. It came to everybody else by other ways: that is what the messages in vain are good for.", zh: "n8 和 n12 已崩溃，x 又被修改。它经由其他路径到达了其余所有节点：多余的消息正是为此而存在。" }

# The board
epidemics.says.board: { en: "What each node has on its disk, a column for each item. Equal updates have equal tints; † is a death certificate.", zh: "各节点磁盘上的内容，每列对应一个数据项。相同的更新颜色相同；† 表示死亡证明。" }
