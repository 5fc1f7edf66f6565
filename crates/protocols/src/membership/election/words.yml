# What it is
election.title: { en: "Bully and ring", zh: "霸道选举与环选举" }
election.summary: { en: "Elect the highest node without a majority: simple, and wrong in a partition.", zh: "不靠多数派选出编号最大的节点：简单，但在分区时会出错。" }

# Parameters
election.parameter.algorithm: { en: "Algorithm", zh: "算法" }
election.parameter.algorithm.bully: { en: "bully", zh: "霸道选举" }
election.parameter.algorithm.ring: { en: "ring", zh: "环选举" }
election.parameter.order: { en: "Order on the ring", zh: "环上的顺序" }
election.parameter.order.random: { en: "random", zh: "随机" }
election.parameter.order.rising: { en: "rising: the best case", zh: "递增：最好情况" }
election.parameter.order.falling: { en: "falling: the worst case", zh: "递减：最坏情况" }
election.parameter.timeout: { en: "Wait for an answer", zh: "等待答复的时间" }
election.parameter.heartbeat: { en: "Time between heartbeats", zh: "心跳间隔" }

# Properties and mutants
election.mutant.no-answer: { en: "Bully: a node does not answer the call of a lower one.", zh: "霸道选举：节点不答复编号更小者发起的选举。" }
election.mutant.pass-all: { en: "Ring: a node passes on lower numbers than its own.", zh: "环选举：节点照样转发比自己小的编号。" }
election.property.highest-wins: { en: "The highest wins", zh: "编号最大者当选" }
election.property.highest-wins.says: { en: "Nobody wins while a higher node has been up for the whole election.", zh: "若整个选举期间有编号更大的节点在线，其他节点就不会当选。" }
election.property.two-leaders: { en: "Two leaders", zh: "两个领导者" }
election.property.two-leaders.says: { en: "Two nodes believe at once that they lead.", zh: "两个节点同时认为自己是领导者。" }
election.property.agreed: { en: "All follow the highest", zh: "全体跟随编号最大者" }
election.property.agreed.says: { en: "Every node that is up follows the highest of them.", zh: "所有在线节点都跟随其中编号最大者。" }

# Cards, notes and answers
election.stands: { en: "%{node} calls an election", zh: "%{node} 发起选举" }
election.wins: { en: "%{node} finds no higher node, and leads", zh: "%{node} 没有发现编号更大的节点，成为领导者" }
election.follows: { en: "%{node} follows %{leader}", zh: "%{node} 跟随 %{leader}" }
election.says.leaders: { en: "Nodes that believe they lead", zh: "自认为是领导者的节点" }
election.says.elections: { en: "Elections won", zh: "选出领导者的次数" }
election.says.election_messages: { en: "Messages for elections", zh: "选举消息数" }
election.says.theory_messages: { en: "In theory, for one in which all stand", zh: "全体参选时一次选举的理论值" }
election.says.call: { en: "Is any higher node there?", zh: "有编号更大的节点在吗？" }
election.says.reply: { en: "I am higher, and take over.", zh: "我的编号更大，由我接手。" }
election.says.coordinator: { en: "I lead.", zh: "我是领导者。" }
election.says.token: { en: "The number of a candidate, in its colour.", zh: "候选者的编号，颜色与候选者相同。" }
election.says.elected: { en: "This node has won.", zh: "该节点已当选。" }
election.says.taken: { en: "It has arrived; do not skip me.", zh: "已收到，不必跳过我。" }
election.says.beat: { en: "I still lead.", zh: "我仍是领导者。" }
election.held: { en: "Counts", zh: "统计" }
election.role.electing: { en: "Electing", zh: "选举中" }
election.role.follower: { en: "Follower", zh: "跟随者" }
election.role.leader: { en: "Leader", zh: "领导者" }
election.badge: { en: "of %{node}", zh: "跟随 %{node}" }
election.timer.win: { en: "Wins unless a higher node answers", zh: "若无更大者答复即当选" }
election.timer.stand: { en: "Calls an election", zh: "发起选举" }
election.says.candidate: { en: "candidate", zh: "候选者" }
election.says.board: { en: "Heartbeats and the receipts on the ring are not counted.", zh: "心跳和环上的回执不计入。" }
election.why.none: { en: "%{node} knows no leader", zh: "%{node} 不知道谁是领导者" }
election.why.believes: { en: "%{node} believes that %{leader} leads", zh: "%{node} 认为 %{leader} 是领导者" }
election.why.rule: { en: "The highest node that answers in time leads. Silence counts as a crash.", zh: "按时答复的节点中编号最大者领导。沉默即视为崩溃。" }
election.beyond: { en: "It is promised only where a node that does not answer in time has really failed.", zh: "只有在未按时答复的节点确已故障时，才有此保证。" }

# The bully returns
election.bully.title: { en: "The bully returns", zh: "霸道者归来" }
election.bully.summary: { en: "The highest node wins, and deposes a healthy leader when it comes back.", zh: "编号最大者获胜；它回来时还会赶走健康的领导者。" }
election.bully.hint: { en: "Crash n5 and n4 together.", zh: "让 n5 和 n4 同时崩溃。" }
election.bully.say.first: { en: "Each node has called all higher ones. Only n5 has none, and leads: 24 messages.", zh: "每个节点都呼叫了所有编号更大的节点。只有 n5 之上没有别人，于是它当选：共 24 条消息。" }
election.bully.say.second: { en: "The heartbeats have stopped. Nobody answers the call of n4, so that it leads.", zh: "心跳停了。没有节点答复 n4 的呼叫，于是它当选。" }
election.bully.say.end: { en: "n5 is back, and leads at once. Until its message arrives, n4 leads as well.", zh: "n5 回来后立即成为领导者。在它的消息到达之前，n4 也仍是领导者。" }

# Round the ring
election.ring.title: { en: "Round the ring", zh: "绕环一周" }
election.ring.summary: { en: "Each number travels until it meets a higher one.", zh: "每个编号一直传递，直到遇上更大的编号。" }
election.ring.hint: { en: "Under Dials, try the best and the worst order.", zh: "在“参数”中试试最好和最坏的顺序。" }
election.ring.say.home: { en: "Only the number of n6 has come all the way round. One more round tells the others.", zh: "只有 n6 的编号绕完了一整圈。再绕一圈即可通知其他节点。" }
election.ring.say.end: { en: "21 messages; on the average over all orders, 21.", zh: "共 21 条消息；对所有顺序取平均是 21 条。" }

# Two towns, two mayors
election.two-mayors.title: { en: "Two towns, two mayors", zh: "两座城，两位市长" }
election.two-mayors.summary: { en: "Nobody asks for a majority, so that each side elects.", zh: "没有人要求多数派，于是两侧各选各的。" }
election.two-mayors.hint: { en: "Do the same to Raft.", zh: "对 Raft 做同样的事。" }
election.two-mayors.say.end: { en: "n2 cannot tell a wall from three crashes. It leads, and so does n5, for as long as the wall stands.", zh: "n2 分不清这是分区还是三个节点崩溃。只要分区还在，它和 n5 就同时是领导者。" }
