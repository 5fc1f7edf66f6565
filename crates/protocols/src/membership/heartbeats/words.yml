# What it is
heartbeats.title: { en: "Heartbeats", zh: "心跳检测" }
heartbeats.summary: { en: "Dead, or only slow? A fixed timeout against a suspicion φ that learns the network.", zh: "是死了，还是只是慢？固定超时对比能适应网络的怀疑度 φ。" }

# Parameters
heartbeats.parameter.detector: { en: "Detector", zh: "检测方式" }
heartbeats.parameter.detector.timeout: { en: "fixed timeout", zh: "固定超时" }
heartbeats.parameter.detector.phi: { en: "φ accrual", zh: "φ 累积" }
heartbeats.parameter.interval: { en: "Time between heartbeats", zh: "心跳间隔" }
heartbeats.parameter.timeout: { en: "Fixed timeout", zh: "固定超时时间" }
heartbeats.parameter.threshold: { en: "Threshold of φ", zh: "φ 的阈值" }
heartbeats.parameter.window: { en: "Gaps that φ remembers", zh: "φ 记住的间隔数" }
heartbeats.parameter.deviation: { en: "Least deviation that φ assumes", zh: "φ 假定的最小标准差" }

# Properties and mutants
heartbeats.mutant.never-forgive: { en: "A node that was declared dead stays so, though its heartbeats arrive.", zh: "节点一旦被判定死亡，即使心跳到达也不再改判。" }
heartbeats.property.forgives: { en: "Mistakes are taken back", zh: "误判会被撤回" }
heartbeats.property.forgives.says: { en: "A node whose heartbeat has just arrived is taken for alive.", zh: "刚收到其心跳的节点会被认为在线。" }
heartbeats.property.false-alarm: { en: "A false alarm", zh: "误报" }
heartbeats.property.false-alarm.says: { en: "A node that runs is declared dead.", zh: "仍在运行的节点被判定死亡。" }
heartbeats.property.exact: { en: "Complete and accurate", zh: "完整且准确" }
heartbeats.property.exact.says: { en: "Every node takes exactly those for dead that have crashed.", zh: "每个节点判定死亡的恰好是那些已崩溃的节点。" }

# Cards, notes and answers
heartbeats.declares: { en: "%{node} declares %{other} dead after %{time} of silence", zh: "%{other} 沉默 %{time} 后，%{node} 判定它死亡" }
heartbeats.forgives: { en: "%{node} hears from %{other} again", zh: "%{node} 再次收到 %{other} 的消息" }
heartbeats.says.phi_milli: { en: "φ of the longest silence", zh: "最长沉默的 φ" }
heartbeats.says.beat: { en: "I am alive.", zh: "我还活着。" }
heartbeats.silent: { en: "%{node}: silent for %{time}", zh: "%{node}：已沉默 %{time}" }
heartbeats.phi: { en: "%{node}: φ = %{phi}", zh: "%{node}：φ = %{phi}" }
heartbeats.timer: { en: "Next heartbeat", zh: "下一次心跳" }
heartbeats.says.patience: { en: "waits for %{node}", zh: "等待 %{node} 的时限" }
heartbeats.why.timeout: { en: "Who is silent for longer than the timeout is declared dead, whatever the cause.", zh: "沉默超过超时时间的节点就被判定死亡，不论原因。" }
heartbeats.why.phi: { en: "Who is silent for improbably long, by the gaps so far, is declared dead. φ = 3 means one chance in a thousand.", zh: "按以往的间隔来看沉默得过久的节点被判定死亡。φ = 3 表示概率为千分之一。" }
heartbeats.says.growth: { en: "φ of %{other} at %{node}, by the time since its last heartbeat. Dashed: how it will grow, and the threshold.", zh: "%{node} 对 %{other} 的 φ 随沉默时间的变化。虚线：此后的走势和阈值。" }

# Dead, or asleep?
heartbeats.dead-or-asleep.title: { en: "Dead, or asleep?", zh: "死了，还是睡着了？" }
heartbeats.dead-or-asleep.summary: { en: "From outside, a crash and a long pause look the same.", zh: "从外面看，崩溃与长时间暂停没有区别。" }
heartbeats.dead-or-asleep.hint: { en: "Under Dials, set the timeout to 500 ms, and press “From the start”: no false alarm, and a later true one.", zh: "在“参数”中把超时设为 500 毫秒，再点“从头开始就这样”：不再误报，真故障也发现得更晚。" }
heartbeats.dead-or-asleep.say.both: { en: "n4 has crashed; n2 only collects its garbage. The others hear the same silence, and declare both dead.", zh: "n4 崩溃了；n2 只是在做垃圾回收。其他节点看到的是同样的沉默，于是判定两者都已死亡。" }
heartbeats.dead-or-asleep.say.end: { en: "n2 is back, and the verdict is withdrawn. False alarms: 2. No timeout is long enough for every pause.", zh: "n2 回来了，判定随之撤回。误报 2 次。再长的超时也盖不住所有暂停。" }

# Suspicion as a number
heartbeats.phi.title: { en: "Suspicion as a number", zh: "用数字表示怀疑" }
heartbeats.phi.summary: { en: "φ says how unlikely a silence is, by the heartbeats so far.", zh: "φ 根据以往的心跳，表示这段沉默有多不寻常。" }
heartbeats.phi.hint: { en: "Under Dials, make the latency more uneven, and press “From the start”: φ learns to wait longer.", zh: "在“参数”中加大延迟波动，再点“从头开始就这样”：φ 会学着多等一会儿。" }
heartbeats.phi.say.end: { en: "φ has reached 4, 95 ms after the crash: by the gaps that n1 has seen, one heartbeat in 10,000 would be so late.", zh: "崩溃 95 毫秒后 φ 达到 4：按 n1 见过的间隔，一万次心跳中只有一次会这么晚。" }

# One lost heartbeat
heartbeats.lossy.title: { en: "One lost heartbeat", zh: "丢了一次心跳" }
heartbeats.lossy.summary: { en: "Nobody fails, and one message in ten is lost.", zh: "没有节点故障，只是每十条消息丢一条。" }
heartbeats.lossy.hint: { en: "Under Dials, a timeout of 350 ms forgives two lost heartbeats in a row.", zh: "在“参数”中把超时设为 350 毫秒，就能容忍连续丢两次心跳。" }
heartbeats.lossy.say.end: { en: "4 false alarms so far. A timeout shorter than two intervals turns each lost message into a death.", zh: "已有 4 次误报。超时短于两个心跳间隔时，每丢一条消息就是一次“死亡”。" }
