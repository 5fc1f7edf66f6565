# The guide
guide.topic: { en: "What is the problem?", zh: "要解决什么问题？" }
guide.needs: { en: "What are the requirements?", zh: "哪些要求必须满足？" }
guide.advice: { en: "Recommendation", zh: "建议" }
guide.measuring: { en: "Simulating the candidates…", zh: "正在模拟各个候选方案…" }
guide.take: { en: "Recommended: %{name}", zh: "建议选择：%{name}" }
guide.nearest: { en: "No candidate meets all the requirements. Closest: %{name}", zh: "没有方案能满足全部要求。最接近的是：%{name}" }
guide.unasked: { en: "Select your requirements. With none selected, the cheapest is recommended: %{name}", zh: "请勾选你的要求。未勾选时，推荐代价最低的方案：%{name}" }
guide.fit: { en: "%{count} of %{total} meet your requirements. Tie-breaker: %{price}.", zh: "%{total} 个方案中有 %{count} 个满足要求。条件相同时比较：%{price}。" }
guide.because: { en: "Why", zh: "理由" }
guide.costs: { en: "Cost", zh: "代价" }
guide.others: { en: "Why not the others", zh: "为什么不选其他方案" }
guide.falls: { en: "%{name} does not meet: %{need}", zh: "%{name} 不满足：%{need}" }
guide.dearer: { en: "%{name} also qualifies", zh: "%{name} 也满足要求" }
guide.lacks: { en: "Not met: %{need}", zh: "不满足：%{need}" }
guide.figure: { en: "%{what}: %{value}", zh: "%{what}：%{value}" }
guide.at-most: { en: "%{what}, at most %{value}", zh: "%{what}，至多 %{value}" }
guide.at-least: { en: "%{what}, at least %{value}", zh: "%{what}，至少 %{value}" }
guide.watch: { en: "Watch", zh: "观看" }
guide.table: { en: "All candidates in all runs", zh: "所有方案在各次模拟中的表现" }
guide.note: { en: "Each row is one run, simulated just now in this browser. A failure shows that the problem can occur; a pass applies to that run only.", zh: "每一行都是刚在此浏览器中完成的一次模拟。失败证明问题可能发生；通过只对那一次模拟成立。" }
guide.link: { en: "Link to this selection", zh: "带有这些选项的链接" }
guide.met: { en: "met", zh: "满足" }
guide.unmet: { en: "not met", zh: "不满足" }
guide.yes: { en: "yes", zh: "是" }
guide.no: { en: "no", zh: "否" }
guide.cannot: { en: "not supported", zh: "不支持" }
guide.unanswered: { en: "Operations without a response", zh: "未得到响应的操作" }
guide.explained: { en: "History satisfies the consistency model", zh: "历史满足一致性模型" }
guide.broken: { en: "Properties violated", zh: "被违反的性质" }
guide.latency_ms: { en: "Median operation latency", zh: "操作延迟的中位数" }
guide.bytes: { en: "Bytes sent", zh: "发送的字节数" }
guide.messages: { en: "Messages sent", zh: "发送的消息数" }
guide.so: { en: "True at the end of the run", zh: "模拟结束时成立" }

# Copies of data that clients read and write
guide.consistency.name: { en: "Replicating data that clients read and write", zh: "复制供客户端读写的数据" }
guide.consistency.raft: { en: "Raft", zh: "Raft" }
guide.consistency.abd: { en: "ABD register", zh: "ABD 寄存器" }
guide.consistency.backup: { en: "Asynchronous primary-backup", zh: "异步主备复制" }
guide.consistency.quorum: { en: "Quorum store, R = W = 1", zh: "法定人数存储（R = W = 1）" }
guide.consistency.crdt: { en: "CRDT register", zh: "CRDT 寄存器" }
guide.consistency.price: { en: "A run without faults", zh: "无故障运行" }
guide.consistency.fresh: { en: "A read always returns the latest write", zh: "读取总能看到最近的写入" }
guide.consistency.cut: { en: "Both sides of a partition accept writes", zh: "分区两侧都能写入" }
guide.consistency.durable: { en: "An acknowledged write survives the loss of a machine", zh: "损失一台机器也不丢已确认的写入" }
guide.consistency.local: { en: "Each site writes without waiting for a remote site", zh: "各地写入都不必等待远方节点" }
guide.consistency.seat: { en: "The last seat is never sold twice (compare-and-set)", zh: "最后一个座位绝不会卖两次（比较并设置）" }

# Keeping devices or sites in step
guide.sync.name: { en: "Synchronising devices or sites", zh: "让设备或站点保持同步" }
guide.sync.full: { en: "Full sync", zh: "全量同步" }
guide.sync.delta: { en: "Delta sync", zh: "增量同步" }
guide.sync.tree: { en: "Merkle tree sync", zh: "默克尔树同步" }
guide.sync.delta-both: { en: "Delta sync, keeping conflicts", zh: "增量同步，保留冲突" }
guide.sync.tree-both: { en: "Merkle tree sync, keeping conflicts", zh: "默克尔树同步，保留冲突" }
guide.sync.price: { en: "One of 1,024 entries changes", zh: "1,024 项中有一项改变" }
guide.sync.thin: { en: "A small change in a large table is cheap to send", zh: "大表中的小改动开销很小" }
guide.sync.far: { en: "Replicas converge within two round trips on a slow link", zh: "慢速链路上两个往返内完成同步" }
guide.sync.conflicts: { en: "Concurrent writes keep both values", zh: "并发写入的两个值都保留" }
guide.sync.wiped: { en: "A device that has lost its disk catches up", zh: "丢失磁盘的设备能重新追上" }

# One change in several databases
guide.transactions.name: { en: "Transactions across several databases", zh: "跨多个数据库的事务" }
guide.transactions.two: { en: "Two-phase commit", zh: "两阶段提交" }
guide.transactions.three: { en: "Three-phase commit", zh: "三阶段提交" }
guide.transactions.paxos: { en: "Paxos Commit", zh: "Paxos 提交" }
guide.transactions.saga: { en: "Saga", zh: "Saga" }
guide.transactions.price: { en: "Two transactions without faults", zh: "没有故障时的两个事务" }
guide.transactions.isolated: { en: "No client sees a partial transfer (isolation)", zh: "客户端不会看到只完成一半的转账（隔离性）" }
guide.transactions.coordinator: { en: "A decision is reached even if the coordinator stays down", zh: "协调者一直停机也能作出决定" }
guide.transactions.cut: { en: "Atomicity holds even during a partition", zh: "网络分区时仍保持原子性" }
guide.transactions.unlocked: { en: "A stalled transaction does not block others", zh: "停滞的事务不会阻塞其他事务" }

# Spreading keys over servers
guide.placement.name: { en: "Partitioning keys across servers", zh: "把键分布到多台服务器" }
guide.placement.modulo: { en: "Modulo hashing", zh: "取模哈希" }
guide.placement.ring: { en: "Consistent hashing, 1 virtual node per server", zh: "一致性哈希，每台 1 个虚拟节点" }
guide.placement.points: { en: "Consistent hashing, 200 virtual nodes per server", zh: "一致性哈希，每台 200 个虚拟节点" }
guide.placement.jump: { en: "Jump hash", zh: "跳跃哈希" }
guide.placement.maglev: { en: "Maglev hashing", zh: "Maglev 哈希" }
guide.placement.copies: { en: "Rendezvous hashing, two replicas", zh: "最高随机权重哈希（HRW），两个副本" }
guide.placement.price: { en: "2,000 keys on eight servers", zh: "八台服务器上的 2,000 个键" }
guide.placement.grow: { en: "Few keys move when a server is added", zh: "增加服务器时迁移的键很少" }
guide.placement.shrink: { en: "Few keys move when any server leaves", zh: "任意一台离开时迁移的键很少" }
guide.placement.even: { en: "Keys are evenly distributed", zh: "键分布均匀" }
guide.placement.crash: { en: "A crash loses no keys", zh: "崩溃不会丢键" }

# Storing files on disks that fail
guide.storage.name: { en: "Storing files on unreliable disks", zh: "在会损坏的磁盘上存文件" }
guide.storage.two-near: { en: "Two replicas in one rack, one repair at a time", zh: "同机架两副本，逐个修复" }
guide.storage.two: { en: "Two replicas in different racks", zh: "跨机架两副本" }
guide.storage.three-any: { en: "Three replicas, placed anywhere", zh: "任意位置三副本" }
guide.storage.three: { en: "Three replicas in different racks", zh: "跨机架三副本" }
guide.storage.price: { en: "Storing 300 MB", zh: "保存 300 MB 数据" }
guide.storage.pair: { en: "Tolerates any two simultaneous disk failures", zh: "任意两块磁盘同时损坏也不丢数据" }
guide.storage.rack: { en: "Tolerates the loss of a whole rack", zh: "整个机架损毁也不丢数据" }
guide.storage.quick: { en: "Redundancy is restored quickly after a failure", zh: "故障后很快恢复冗余" }

# Sharing requests among servers
guide.load.name: { en: "Balancing requests across servers", zh: "把请求分给多台服务器" }
guide.load.turn: { en: "Round robin", zh: "轮询" }
guide.load.least: { en: "Least connections", zh: "最少连接" }
guide.load.two: { en: "Power of two choices", zh: "两次随机选择（P2C）" }
guide.load.hash: { en: "Consistent hashing", zh: "一致性哈希" }
guide.load.bounded: { en: "Bounded-load hashing", zh: "有界负载哈希" }
guide.load.price: { en: "Identical servers at 70 percent load", zh: "服务器相同，负载七成" }
guide.load.slow: { en: "A slow server is not overloaded", zh: "慢服务器不会过载" }
guide.load.stale: { en: "Works with load information that is half a second old", zh: "负载数据滞后半秒也能工作" }
guide.load.sticky: { en: "A key usually reaches the same server (cache affinity)", zh: "同一个键经常命中同一台服务器的缓存" }
guide.load.hot: { en: "A hot key does not overload any server", zh: "单个热点键不会使任何服务器过载" }

# Knowing who has failed
guide.members.name: { en: "Detecting failed nodes", zh: "检测故障节点" }
guide.members.timeout: { en: "Heartbeats with a 150 ms timeout", zh: "心跳加 150 毫秒超时" }
guide.members.phi: { en: "Heartbeats with a φ accrual detector", zh: "心跳加 φ 累积故障检测器" }
guide.members.swim: { en: "SWIM", zh: "SWIM" }
guide.members.price: { en: "One of five nodes crashes", zh: "五个节点中有一个崩溃" }
guide.members.quick: { en: "A crash is detected quickly", zh: "崩溃能很快被发现" }
guide.members.jitter: { en: "No false positives when network jitter increases", zh: "网络抖动加大时不误报" }
guide.members.link: { en: "One failed link causes no false positives", zh: "单条链路故障不会导致误报" }
guide.members.many: { en: "Overhead stays low with many nodes", zh: "节点很多时开销仍然很小" }
