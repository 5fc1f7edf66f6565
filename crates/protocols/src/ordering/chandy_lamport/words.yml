# What it is
chandy-lamport.title: { en: "Global snapshots", zh: "全局快照" }
chandy-lamport.summary: { en: "Chandy and Lamport count the money of a bank while it keeps moving.", zh: "Chandy–Lamport 算法：在资金不停流动时清点银行的总额。" }

# Cards and notes
chandy-lamport.role.branch: { en: "Branch", zh: "分行" }
chandy-lamport.role.recording: { en: "Records", zh: "记录中" }
chandy-lamport.role.counting: { en: "Counts", zh: "汇总中" }
chandy-lamport.held: { en: "Snapshot", zh: "快照" }
chandy-lamport.timer: { en: "Next payment", zh: "下一笔转账" }
chandy-lamport.balance: { en: "balance", zh: "余额" }
chandy-lamport.in_flight: { en: "on its way here", zh: "在途" }
chandy-lamport.cells: { en: "What a branch has recorded: its balance, and the money that was on its way to it. Dashed while a marker is still to come.", zh: "分行记录的内容：余额，以及正发往它的款项。虚线表示还有标记未到。" }
chandy-lamport.field.number: { en: "Number in its channel", zh: "通道内编号" }
chandy-lamport.field.amount: { en: "Amount", zh: "金额" }
chandy-lamport.pays: { en: "%{node} sends %{amount} to %{to}", zh: "%{node} 向 %{to} 转账 %{amount}" }
chandy-lamport.records: { en: "%{node} records its balance of %{amount}, and sends markers", zh: "%{node} 记录余额 %{amount}，并发出标记" }
chandy-lamport.catches: { en: "%{node} records %{amount} from %{from} as on its way: it came ahead of the marker", zh: "%{node} 把来自 %{from} 的 %{amount} 记为在途：它先于标记到达" }
chandy-lamport.counts: { en: "%{node} has all records: the bank has %{amount}", zh: "%{node} 收齐记录：银行共有 %{amount}" }
chandy-lamport.busy: { en: "%{node} refuses: its last snapshot is not complete", zh: "%{node} 拒绝：上一个快照尚未完成" }

# What is explained
chandy-lamport.says.money: { en: "A payment: it has left one balance, and is not yet in the other.", zh: "一笔转账：已离开一方的余额，尚未进入另一方。" }
chandy-lamport.says.marker: { en: "Divides its channel: what is ahead of it was sent before the sender recorded.", zh: "把通道一分为二：它前面的消息都是发送方记录之前发出的。" }
chandy-lamport.says.report: { en: "What a branch has recorded, for whoever began the snapshot.", zh: "分行的记录，发给快照的发起者。" }
chandy-lamport.says.ack: { en: "Keeps the channel reliable: what has arrived is not repeated.", zh: "保证通道可靠：已到达的消息不再重发。" }
chandy-lamport.says.take: { en: "Take a snapshot", zh: "生成快照" }
chandy-lamport.says.cut: { en: "Time runs to the right; the dashed cut joins the points at which the branches recorded. Payments that cross it forwards, in green: %{forward}. Backwards, in red, which none may: %{backward}.", zh: "时间向右，虚线割连接各分行记录的时刻。正向穿过它的转账（绿色）：%{forward} 笔；反向穿过的（红色，不应出现）：%{backward} 笔。" }
chandy-lamport.why.markers: { en: "%{node} records what comes from: %{nodes}", zh: "%{node} 正在记录来自这些节点的消息：%{nodes}" }
chandy-lamport.why.reports: { en: "%{node} waits for the records of: %{nodes}", zh: "%{node} 正在等待这些节点的记录：%{nodes}" }
chandy-lamport.why.idle: { en: "%{node} records nothing now", zh: "%{node} 目前没有在记录" }
chandy-lamport.why.rule: { en: "At its first marker a branch records its balance and sends markers to all. It records each channel until the marker there. A snapshot needs every branch.", zh: "分行收到第一个标记时记录余额，并向所有分行发出标记；随后记录每条通道，直到该通道的标记到达。快照需要每个分行参与。" }
chandy-lamport.parameter.every: { en: "Longest wait between payments", zh: "两笔转账的最长间隔" }
chandy-lamport.parameter.retry: { en: "Send again after", zh: "重发间隔" }

# Properties and mutants
chandy-lamport.property.consistent-cut: { en: "Consistent cut", zh: "一致割" }
chandy-lamport.property.consistent-cut.says: { en: "No payment is received before the cut and sent after it.", zh: "没有一笔转账在割之前收到，却在割之后发出。" }
chandy-lamport.property.money-kept: { en: "All money is counted once", zh: "每笔钱恰好计一次" }
chandy-lamport.property.money-kept.says: { en: "A snapshot's sum is what was deposited before its cut.", zh: "快照的总额等于割之前存入的金额。" }
chandy-lamport.property.in-flight: { en: "Money on its way", zh: "在途款项" }
chandy-lamport.property.in-flight.says: { en: "A snapshot has money that was in no balance.", zh: "快照中有不属于任何余额的款项。" }
chandy-lamport.property.complete: { en: "Snapshots end", zh: "快照完成" }
chandy-lamport.property.complete.says: { en: "Once faults stop, every snapshot that was begun is complete.", zh: "故障停止后，每个已发起的快照都会完成。" }
chandy-lamport.mutant.no-fifo: { en: "Channels do not keep their order, so that money can overtake a marker.", zh: "通道不保持顺序，转账可能超过标记。" }
chandy-lamport.mutant.ignore-channels: { en: "Only balances are recorded, not what is on its way.", zh: "只记录余额，不记录在途款项。" }

# Count the money
chandy-lamport.count-the-money.title: { en: "Count the money", zh: "清点资金" }
chandy-lamport.count-the-money.summary: { en: "The balances add up to 50, and the bank has 100.", zh: "各余额之和是 50，银行却有 100。" }
chandy-lamport.count-the-money.hint: { en: "Under Rules, record only the balances, “From the start”.", zh: "在“规则”中改为只记录余额，并选“从头开始就这样”。" }
chandy-lamport.count-the-money.say.begins: { en: "n2 records 0, and sends markers. The 50 on their way to it are in nobody's balance.", zh: "n2 记录 0 并发出标记。正发往它的 50 不在任何人的余额中。" }
chandy-lamport.count-the-money.say.marker: { en: "At the marker n1 records 50. n2 records what arrives from n1 until a marker comes back.", zh: "n1 收到标记，记录 50。n2 则记录来自 n1 的款项，直到对方的标记到达。" }
chandy-lamport.count-the-money.say.sum: { en: "50 in balances and 50 on the way: 100, and nobody had to stand still.", zh: "余额 50，在途 50，共 100，而且谁都不必停下。" }

# Counted twice
chandy-lamport.counted-twice.title: { en: "Counted twice", zh: "数了两遍" }
chandy-lamport.counted-twice.summary: { en: "A payment overtakes the marker, and the cut shows a state that cannot have been.", zh: "转账超过了标记，割呈现出不可能存在的状态。" }
chandy-lamport.counted-twice.hint: { en: "Under Rules, let channels keep their order from the start.", zh: "在“规则”中从头让通道保持顺序。" }
chandy-lamport.counted-twice.say.passes: { en: "n1 has recorded 100, and then sent 50. The money is faster than the marker.", zh: "n1 记录了 100，随后转出 50。这笔钱比标记走得快。" }
chandy-lamport.counted-twice.say.sum: { en: "n2 has recorded 50 that, by the record of n1, were never sent. The bank seems to have 150.", zh: "n2 记录了 50，而按 n1 的记录这笔钱从未发出。银行看似有 150。" }
