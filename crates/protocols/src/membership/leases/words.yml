# What it is
leases.title: { en: "Leases", zh: "租约" }
leases.summary: { en: "A lock that runs out while its holder sleeps, and the number that keeps the sleeper from doing harm.", zh: "持有者沉睡时锁已过期，而一个编号能阻止它醒来后造成破坏。" }

# Parameters
leases.parameter.fencing: { en: "The store checks tokens", zh: "存储检查令牌" }
leases.parameter.lease: { en: "Length of a lease", zh: "租约时长" }

# Properties and mutants
leases.mutant.unfenced-reads: { en: "The store learns of a new token only when its holder writes.", zh: "存储只在持有者写入时才记下新令牌。" }
leases.mutant.forget-token: { en: "After a restart the lock service counts from 1 again.", zh: "锁服务重启后重新从 1 计数。" }
leases.mutant.no-grace: { en: "After a restart the lock service does not wait for the last lease to end.", zh: "锁服务重启后不等上一个租约到期。" }
leases.property.no-lost-update: { en: "No update is lost", zh: "更新不丢失" }
leases.property.no-lost-update.says: { en: "Every write that the store takes makes the counter exactly one higher.", zh: "存储接受的每次写入都恰好使计数器加一。" }
leases.property.tokens-rise: { en: "Tokens rise", zh: "令牌递增" }
leases.property.tokens-rise.says: { en: "Each new lease has a higher token than all before.", zh: "每个新租约的令牌都大于之前所有的。" }
leases.property.one-lease: { en: "One lease at a time", zh: "同一时刻只有一个租约" }
leases.property.one-lease.says: { en: "By the lock service's own clock, a lease begins only when the last has ended.", zh: "按锁服务自己的时钟，上一个租约结束后下一个才开始。" }
leases.property.two-holders: { en: "Two believe they hold it", zh: "两方都自认持有租约" }
leases.property.two-holders.says: { en: "A worker still believes in its lease when another has the next.", zh: "另一个工作节点已拿到新租约，原持有者却仍以为自己持有。" }
leases.property.fenced: { en: "An old token is refused", zh: "旧令牌被拒绝" }
leases.property.fenced.says: { en: "The store turns a former holder away.", zh: "存储拒绝了先前的持有者。" }
leases.property.served: { en: "One holder at work", zh: "一个持有者在工作" }
leases.property.served.says: { en: "Exactly one worker holds the lease, and the store knows its token.", zh: "恰有一个工作节点持有租约，且存储已知道它的令牌。" }

# Cards, notes and answers
leases.ends: { en: "%{node} sees that its lease has run out", zh: "%{node} 发现自己的租约已过期" }
leases.grants: { en: "%{node} gives %{holder} the lease, with token %{token}", zh: "%{node} 把租约交给 %{holder}，令牌为 %{token}" }
leases.refuses: { en: "%{node} refuses %{holder}: token %{token} is below %{highest}", zh: "%{node} 拒绝 %{holder}：令牌 %{token} 小于 %{highest}" }
leases.writes: { en: "%{holder} sets the counter from %{old} to %{new}", zh: "%{holder} 把计数器从 %{old} 改为 %{new}" }
leases.says.holders: { en: "Workers that believe they hold the lease", zh: "自认持有租约的工作节点" }
leases.says.counter: { en: "The counter", zh: "计数器" }
leases.says.lost_updates: { en: "Updates lost", zh: "丢失的更新" }
leases.says.refused: { en: "Requests refused", zh: "被拒绝的请求" }
leases.says.acquire: { en: "Give me the lease, or renew mine.", zh: "请给我租约，或为我续约。" }
leases.says.granted: { en: "It is yours, with this token.", zh: "租约归你，这是令牌。" }
leases.says.read: { en: "What is the counter?", zh: "计数器是多少？" }
leases.says.value: { en: "The value of the counter.", zh: "计数器的值。" }
leases.says.write: { en: "Set the counter to this.", zh: "把计数器设为此值。" }
leases.says.refusal: { en: "I have seen a higher token.", zh: "我已见过更大的令牌。" }
leases.token: { en: "token %{token}", zh: "令牌 %{token}" }
leases.held: { en: "Counts", zh: "统计" }
leases.role.lock: { en: "Lock service", zh: "锁服务" }
leases.holder: { en: "holder", zh: "持有者" }
leases.role.store: { en: "Counter: %{count}", zh: "计数器：%{count}" }
leases.counter: { en: "counter", zh: "计数器" }
leases.role.holder: { en: "Holder", zh: "持有者" }
leases.role.waits: { en: "Waiting", zh: "等待中" }
leases.timer: { en: "The lease runs out", zh: "租约到期" }
leases.says.token: { en: "token", zh: "令牌" }
leases.says.board: { en: "After each renewal the holder reads the counter, and writes it back one higher.", zh: "每次续约后，持有者读取计数器，加一后写回。" }
leases.why.nobody: { en: "The lock service knows of no holder", zh: "锁服务不知道有持有者" }
leases.why.holder: { en: "For the lock service, %{node} holds the lease", zh: "在锁服务看来，%{node} 持有租约" }
leases.why.rule: { en: "A lease that is not renewed runs out, whether its holder notices or not.", zh: "不续约的租约就会过期，不论持有者是否察觉。" }
leases.beyond: { en: "Without fencing it is not promised: a holder can be late.", zh: "没有防护令牌就没有此保证：持有者可能迟到。" }

# Asleep at the wheel
leases.asleep.title: { en: "Asleep at the wheel", zh: "持锁时睡着了" }
leases.asleep.summary: { en: "A pause is longer than a lease, and the sleeper does not know.", zh: "暂停比租约还长，沉睡者却毫不知情。" }
leases.asleep.hint: { en: "Under Dials, let the store check tokens.", zh: "在“参数”中让存储检查令牌。" }
leases.asleep.say.sleeps: { en: "n1 holds the lease, and has asked for the counter. Before it can write it back, it falls asleep.", zh: "n1 持有租约，并已请求读取计数器。还没来得及写回，它就睡着了。" }
leases.asleep.say.next: { en: "The lease has run out, and n2 has counted on to 3. n1 still believes that it is the holder.", zh: "租约已过期，n2 接手并数到了 3。n1 却仍以为自己是持有者。" }
leases.asleep.say.end: { en: "n1 wakes, and finishes its write: the counter falls back to 2. The lock was right all along, and did not help.", zh: "n1 醒来完成了写入：计数器退回到 2。锁服务始终没错，却无济于事。" }

# The store checks the number
leases.fenced.title: { en: "The store checks the number", zh: "存储检查编号" }
leases.fenced.summary: { en: "The same sleeper, and a token that gives it away.", zh: "同一个沉睡者，这次令牌暴露了它。" }
leases.fenced.hint: { en: "Crash the lock service, and restart it.", zh: "让锁服务崩溃，再重启它。" }
leases.fenced.say.sleeps: { en: "n1 holds the lease, and has asked for the counter. Before it can write it back, it falls asleep.", zh: "n1 持有租约，并已请求读取计数器。还没来得及写回，它就睡着了。" }
leases.fenced.say.next: { en: "The lease has run out, and n2 has counted on to 3. n1 still believes that it is the holder.", zh: "租约已过期，n2 接手并数到了 3。n1 却仍以为自己是持有者。" }
leases.fenced.say.end: { en: "The write of n1 carries token 1, and the store has seen 2. It refuses. There were two holders, and no harm.", zh: "n1 的写入带着令牌 1，而存储已见过 2，于是拒绝。虽然有过两个持有者，却没有造成损害。" }
