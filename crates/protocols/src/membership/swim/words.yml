# What it is
swim.title: { en: "SWIM", zh: "SWIM" }
swim.summary: { en: "Who is there, among thousands? Ping one, ask helpers, suspect first, and spread the news.", zh: "成千上万个节点中谁还在？探测一个、请人代探、先怀疑、再传播消息。" }

# Parameters
swim.parameter.period: { en: "Protocol period", zh: "协议周期" }
swim.parameter.timeout: { en: "Wait before helpers are asked", zh: "请求代探前的等待时间" }
swim.parameter.helpers: { en: "Helpers (k)", zh: "代探节点数（k）" }
swim.parameter.suspicion: { en: "Periods of suspicion, times log₁₀ n", zh: "怀疑期的周期数（乘以 log₁₀ n）" }
swim.parameter.lifeguard: { en: "Lifeguard: local health", zh: "Lifeguard：本地健康度" }
swim.parameter.targets: { en: "Whom to ping", zh: "探测对象" }
swim.parameter.targets.round-robin: { en: "all in turn", zh: "轮流" }
swim.parameter.targets.random: { en: "anybody", zh: "随机" }
swim.parameter.rounds: { en: "Periods begin", zh: "周期起点" }
swim.parameter.rounds.continuous: { en: "at times of their own", zh: "各自不同" }
swim.parameter.rounds.synchronous: { en: "all together", zh: "全部同步" }

# Properties and mutants
swim.mutant.no-suspicion: { en: "One failed probe declares a member dead.", zh: "一次探测失败就判定成员死亡。" }
swim.mutant.no-incarnations: { en: "The last rumour counts, whatever its incarnation number.", zh: "不看化身编号，以最后收到的传闻为准。" }
swim.property.suspected-first: { en: "Suspected first", zh: "先怀疑再判定" }
swim.property.suspected-first.says: { en: "No incarnation of a member is declared dead that was not suspected before.", zh: "成员的任何化身在被判定死亡之前都先受到过怀疑。" }
swim.property.newest-wins: { en: "Old rumours change nothing", zh: "旧传闻不起作用" }
swim.property.newest-wins.says: { en: "What a node believes of a member never goes back to an earlier incarnation.", zh: "节点对成员的认识不会退回到较早的化身。" }
swim.property.refuted: { en: "A suspicion is refuted", zh: "怀疑被驳回" }
swim.property.refuted.says: { en: "A member hears that it is doubted, and raises its incarnation number.", zh: "成员得知自己受到怀疑，于是提高化身编号。" }
swim.property.false-alarm: { en: "A false alarm", zh: "误报" }
swim.property.false-alarm.says: { en: "A node that runs is declared dead.", zh: "仍在运行的节点被判定死亡。" }
swim.property.exact: { en: "Complete and accurate", zh: "完整且准确" }
swim.property.exact.says: { en: "Every node takes exactly those for dead that have crashed.", zh: "每个节点判定死亡的恰好是那些已崩溃的节点。" }

# Cards, notes and answers
swim.asks: { en: "%{node} has no answer from %{other}, and asks helpers", zh: "%{node} 未收到 %{other} 的答复，请其他节点代探" }
swim.suspects: { en: "The probe of %{other} by %{node} has failed", zh: "%{node} 对 %{other} 的探测失败" }
swim.refutes: { en: "%{node} hears that it is doubted, and answers with incarnation %{count}", zh: "%{node} 得知自己受到怀疑，以化身 %{count} 反驳" }
swim.declares: { en: "%{node} declares %{other} dead: no denial has come", zh: "%{node} 判定 %{other} 死亡：没有收到反驳" }
swim.says.first_ping_milli: { en: "Periods until a crashed node is pinged", zh: "崩溃后首次被探测所需的周期数" }
swim.says.failed_probes_ppm: { en: "Failed probes of live nodes, in a million", zh: "每百万次对在线节点的探测中失败的次数" }
swim.says.ping: { en: "Are you there? Tinted where news rides on it.", zh: "你还在吗？捎带消息时带有颜色。" }
swim.says.ack: { en: "The member that was pinged is there.", zh: "被探测的成员还在。" }
swim.says.ping_req: { en: "Ping this member for me.", zh: "请替我探测这个成员。" }
swim.says.nack: { en: "I hear you, but it does not answer me either.", zh: "我收到了你的请求，但它也没有答复我。" }
swim.look.unaware: { en: "Has no news of a crash", zh: "尚不知道有崩溃" }
swim.look.suspects: { en: "Suspects it", zh: "怀疑它" }
swim.look.knows: { en: "Has declared it dead", zh: "已判定它死亡" }
swim.incarnation: { en: "life %{count}", zh: "化身 %{count}" }
swim.timer: { en: "Next probe", zh: "下一次探测" }
swim.sickness: { en: "waits ×%{count}", zh: "等待时间 ×%{count}" }
swim.pings: { en: "pings", zh: "探测" }
swim.says.curve: { en: "Nodes that doubt the one that crashed last", zh: "怀疑最近崩溃者的节点" }
swim.why.rule: { en: "Who answers neither a ping nor the helpers is suspected, and declared dead unless it denies that in time. Others take over both.", zh: "既不答复探测也不答复代探的成员受到怀疑；若不及时反驳就被判定死亡。其他节点会沿用这两种结论。" }

# Ping, ask, suspect
swim.crash.title: { en: "Ping, ask, suspect", zh: "探测、代探、怀疑" }
swim.crash.summary: { en: "Each node pings only one other in a period, and all learn of a crash.", zh: "每个节点每周期只探测一个节点，崩溃却人人皆知。" }
swim.crash.hint: { en: "Restart n5, and see how it is taken back.", zh: "重启 n5，看它如何被重新接纳。" }
swim.crash.say.suspect: { en: "n5 has answered neither a ping nor the helpers. It is only suspected, and the news rides on pings that are sent anyway.", zh: "n5 既没有答复探测，也没有答复代探。它暂时只是受到怀疑，这个消息由本来就要发送的探测捎带出去。" }
swim.crash.say.end: { en: "No denial came. All have declared n5 dead, 843 ms after the crash on the average.", zh: "没有收到反驳。所有节点都已判定 n5 死亡，平均在崩溃后 843 毫秒。" }

# One bad link
swim.bad-link.title: { en: "One bad link", zh: "一条坏链路" }
swim.bad-link.summary: { en: "n1 cannot reach n4. A helper can.", zh: "n1 连不上 n4，但代探节点可以。" }
swim.bad-link.hint: { en: "Under Dials, do without helpers.", zh: "在“参数”中把代探节点数设为 0。" }
swim.bad-link.say.end: { en: "The pings between n1 and n4 were lost, and went round by way of the others. Not one probe has failed.", zh: "n1 与 n4 之间的探测丢失了，于是经由其他节点绕行。没有一次探测失败。" }

# A long breath
swim.long-breath.title: { en: "A long breath", zh: "长长的停顿" }
swim.long-breath.summary: { en: "A suspected member defends itself with a higher number.", zh: "受怀疑的成员用更大的编号为自己辩护。" }
swim.long-breath.hint: { en: "Under Rules, do without suspicion from the start.", zh: "在“规则”中从头去掉怀疑阶段。" }
swim.long-breath.say.suspect: { en: "n2 is paused, and suspected.", zh: "n2 暂停了，并受到怀疑。" }
swim.long-breath.say.end: { en: "n2 has heard the rumour, and begun its next life, or incarnation. That outweighs all that is said of the last one.", zh: "n2 得知传闻后提高了化身编号。新化身的消息压过了关于旧化身的一切传闻。" }

# The sick accuser
swim.sick-accuser.title: { en: "The sick accuser", zh: "生病的指控者" }
swim.sick-accuser.summary: { en: "A node that hears everything late calls the healthy dead.", zh: "收消息总是迟到的节点会把健康节点判为死亡。" }
swim.sick-accuser.hint: { en: "Under Scenario, “Who is dead?” sets this beside a run with Lifeguard.", zh: "“场景”中的“谁死了？”把它与打开 Lifeguard 的模拟并排比较。" }
swim.sick-accuser.say.end: { en: "Everything reaches n3 half a second late, and it takes the healthy n1 for dead. Nobody has crashed, and there were 8 false alarms. With Lifeguard, n3 would doubt itself, and wait longer.", zh: "所有消息到达 n3 都晚半秒，它把健康的 n1 判为死亡。没有节点崩溃，却有 8 次误报。有了 Lifeguard，n3 会先怀疑自己，并多等一会儿。" }

# Who notices first?
swim.crowd.title: { en: "Who notices first?", zh: "谁先发现？" }
swim.crowd.summary: { en: "One of 10,000 crashes. The work of a node is the same as among five.", zh: "一万个节点中有一个崩溃。每个节点的工作量与五个节点时相同。" }
swim.crowd.hint: { en: "Let it run on, until the suspicion becomes a verdict.", zh: "继续运行，直到怀疑变成判定。" }
swim.crowd.say.first: { en: "After 0.7 periods somebody pings n5050. Each node is unlikely to, but they are many: it takes one period on the average, at any size.", zh: "0.7 个周期后有节点探测到了 n5050。单个节点选中它的概率很小，但节点很多：无论规模多大，平均都只需一个周期。" }
