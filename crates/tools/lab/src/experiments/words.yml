# The texts of reports, the names of metrics, and the descriptions of the published experiments.
lab.named: { en: "%{name}: %{value}", zh: "%{name}：%{value}" }
lab.time: { en: "%{time}", zh: "%{time}" }
lab.unit.ms: { en: "%{name} (ms)", zh: "%{name}（毫秒）" }
lab.unit.permille: { en: "%{name} (‰)", zh: "%{name}（‰）" }
lab.unit.milli: { en: "%{name} (× 0.001)", zh: "%{name}（× 0.001）" }
lab.violated-any: { en: "Any safety property is violated", zh: "任一安全性性质被违反" }
lab.violated: { en: "“%{name}” is violated", zh: "“%{name}”被违反" }
lab.reached: { en: "“%{name}” occurs", zh: "出现“%{name}”" }
lab.goal.two-leaders: { en: "Two leaders at once", zh: "同时有两个领导者" }
lab.goal.no-leader: { en: "No leader", zh: "没有领导者" }
lab.goal.not-linearizable: { en: "The history is not linearizable", zh: "历史不满足线性一致性" }
lab.goal.unknown: { en: "A request of c1 has an unknown outcome", zh: "c1 的某个请求结果未知" }
lab.goal.slow-write: { en: "A write takes at least 2 s", zh: "一次写入至少用时 2 秒" }
lab.goal.at-least: { en: "%{name} ≥ %{bound}", zh: "%{name} ≥ %{bound}" }
lab.goal.at-most: { en: "%{name} ≤ %{bound}", zh: "%{name} ≤ %{bound}" }
lab.why.event: { en: "At %{time}: %{event}", zh: "%{time}：%{event}" }
lab.why.end: { en: "The run ends at %{time}.", zh: "模拟在 %{time} 结束。" }
lab.why.next: { en: "“Next” shows the outcome.", zh: "点按“下一步”查看结果。" }
lab.why.settings: { en: "Settings: %{settings}.", zh: "设置：%{settings}。" }
lab.why.sweep-title: { en: "Sweep, seed %{seed}", zh: "批量模拟，种子 %{seed}" }
lab.why.mean:
  en: "%{name}: %{value}, chosen to represent the mean of %{runs} runs, %{mean}."
  zh: "%{name}：%{value}，用来代表 %{runs} 次模拟的平均值 %{mean}。"
lab.why.min:
  en: "%{name}: %{value}, the lowest of %{runs} runs."
  zh: "%{name}：%{value}，是 %{runs} 次模拟中的最小值。"
lab.why.max:
  en: "%{name}: %{value}, the highest of %{runs} runs."
  zh: "%{name}：%{value}，是 %{runs} 次模拟中的最大值。"
lab.why.median:
  en: "%{name}: %{value}, the median of %{runs} runs."
  zh: "%{name}：%{value}，是 %{runs} 次模拟的中位数。"
lab.why.percentile:
  en: "%{name}: %{value}, percentile %{percent} of %{runs} runs."
  zh: "%{name}：%{value}，位于 %{runs} 次模拟的第 %{percent} 百分位。"
lab.why.bin:
  en: "%{name}: %{value}, the median of the chosen bar."
  zh: "%{name}：%{value}，是所选柱形的中位数。"
lab.why.example: { en: "This is one of %{runs} runs. %{name}: %{value}.", zh: "这是 %{runs} 次模拟中的一次。%{name}：%{value}。" }
lab.why.no-value:
  en: "“%{name}” has no value in %{count} of %{runs} runs, including this one."
  zh: "%{runs} 次模拟中有 %{count} 次的“%{name}”没有值，这是其中一次。"
lab.why.undefined: { en: "At this point, “%{name}” has no value.", zh: "此时“%{name}”没有值。" }
lab.why.counted:
  en: "%{name} in %{share} of %{runs} runs, including this one."
  zh: "在 %{runs} 次模拟的 %{share} 中，%{name}，这是其中一次。"
lab.why.not-counted:
  en: "%{name} in %{share} of %{runs} runs, and not in this one."
  zh: "在 %{runs} 次模拟的 %{share} 中，%{name}，这一次没有。"
lab.why.absent: { en: "What the sweep counts has not happened.", zh: "批量模拟所统计的情况没有发生。" }
lab.why.published:
  en: "This is run %{seed} of %{runs} behind the measured value for %{varied} = %{row}."
  zh: "“%{varied} = %{row}”的实测值来自 %{runs} 次模拟，这是第 %{seed} 次。"
lab.why.counterexample-title: { en: "Counterexample: %{name}", zh: "反例：%{name}" }
lab.why.counterexample:
  en: "The search violated “%{name}” in its run %{attempt}, shown here minimised."
  zh: "搜索在第 %{attempt} 次模拟中违反了“%{name}”，这是最小化的结果。"
lab.why.counterexample-rule:
  en: "With the rule disabled, the search violated “%{name}” in its run %{attempt}, shown here minimised."
  zh: "禁用该规则后，搜索在第 %{attempt} 次模拟中违反了“%{name}”，这是最小化的结果。"
lab.why.counterexample-rules:
  en: "With these rules disabled, the search violated “%{name}” in its run %{attempt}, shown here minimised."
  zh: "禁用这些规则后，搜索在第 %{attempt} 次模拟中违反了“%{name}”，这是最小化的结果。"
lab.why.goal-title: { en: "Found: %{name}", zh: "搜索结果：%{name}" }
lab.why.goal:
  en: "Goal: %{name}. The search met it in its run %{attempt}, shown here minimised."
  zh: "目标：%{name}。搜索在第 %{attempt} 次模拟中达成目标，这是最小化的结果。"
lab.why.goal-met: { en: "The goal is met: %{name}.", zh: "目标达成：%{name}。" }
lab.why.safe: { en: "No safety property is violated.", zh: "没有违反任何安全性性质。" }
lab.why.leader: { en: "%{node} (%{badge})", zh: "%{node}（%{badge}）" }
lab.why.two-leaders:
  en: "Leaders: %{leaders}. This is legal: the old leader has not heard of the new one yet, and the new one's followers no longer obey it."
  zh: "领导者有 %{leaders}。这是允许的：旧领导者还不知道自己已被取代，而新领导者的跟随者已不再听从它。"
lab.why.future-title: { en: "Random future %{seed}", zh: "随机后续 %{seed}" }
lab.why.future-violates:
  en: "Of %{runs} random futures from %{time}, %{share} violate “%{name}”, including this one."
  zh: "从 %{time} 起的 %{runs} 个随机后续中，有 %{share} 违反“%{name}”，这是其中一个。"
lab.why.future-holds:
  en: "Of %{runs} random futures from %{time}, %{share} violate “%{name}”. This one does not."
  zh: "从 %{time} 起的 %{runs} 个随机后续中，有 %{share} 违反“%{name}”，这一个没有违反。"
lab.why.held: { en: "“%{name}” still holds.", zh: "“%{name}”仍然成立。" }
lab.found:
  en: "Found in run %{count}, with the search's seed %{seed}, and minimised. It opens just before the goal."
  zh: "在第 %{count} 次模拟（搜索种子 %{seed}）中找到，并已最小化。打开后会停在目标达成之前。"
lab.not-found:
  en: "Not found with the seeds %{first} to %{last} (runs: %{count}). Each run continued for %{within} from %{start}, with %{faults} faults on average. Such a run may still exist: allow more faults, time or runs."
  zh: "用种子 %{first} 到 %{last} 模拟了 %{count} 次，没有找到。每次从 %{start} 起继续 %{within}，平均注入 %{faults} 个故障。这样的模拟仍可能存在：可以增加故障数、时长或次数。"
lab.search-halted:
  en: "Runs that stopped at a limit, and were searched only that far: %{count}."
  zh: "有 %{count} 次模拟达到上限而停止，只搜索到停止之处。"
lab.equal:
  en: "Every value of “%{name}” gives the same result with each seed. It may matter in a longer run, or in a scenario with other requests and faults."
  zh: "对每个种子，“%{name}”的各个取值都得到相同的结果。在更长的模拟中，或在请求和故障不同的场景中，它仍可能有影响。"
lab.equal.timeout:
  en: "Different values of “%{name}” give the same result only because this scenario forces a timeout at %{time}. Choose a scenario that does not."
  zh: "“%{name}”的不同取值得到相同的结果，只是因为此场景在 %{time} 强制触发了超时。请选择不强制超时的场景。"
lab.equal.setting:
  en: "Different values of “%{name}” give the same result only because this scenario changes settings itself, from %{time} on. Choose a scenario that does not."
  zh: "“%{name}”的不同取值得到相同的结果，只是因为此场景从 %{time} 起自行修改了设置。请选择不修改设置的场景。"
lab.undefined:
  en: "Runs in which the metric has no value: %{count}. The statistics leave them out, although they may be the worst."
  zh: "有 %{count} 次模拟中该指标没有值。它们未计入统计，却可能是最差的情况。"
lab.no-value: { en: "No value", zh: "没有值" }
lab.missing-share: { en: "Share of runs without a value", zh: "没有值的模拟占比" }
lab.missing: { en: "No value in %{count} of %{runs} runs.", zh: "%{runs} 次模拟中有 %{count} 次没有值。" }
lab.missing-where:
  en: "No value in %{count} of %{runs} runs, most often with %{places}."
  zh: "%{runs} 次模拟中有 %{count} 次没有值，最多的是 %{places}。"
lab.missing-at: { en: "%{point} (%{count})", zh: "%{point}（%{count} 次）" }
lab.halted:
  en: "Runs that stopped at a limit, and which the chart leaves out: %{count}."
  zh: "有 %{count} 次模拟达到上限而停止，未计入图表。"
lab.skipping: { en: "Runs that skipped an action because it did not apply: %{count}.", zh: "有 %{count} 次模拟跳过了不适用的操作。" }
lab.causes: { en: "The share of futures that violate “%{name}” jumps %{causes}.", zh: "违反“%{name}”的后续所占比例%{causes}。" }
lab.cause: { en: "from %{before} to %{after} at %{time} (%{event})", zh: "在 %{time} 从 %{before} 升至 %{after}（%{event}）" }
lab.cause-pair: { en: "%{one}, and %{other}", zh: "%{one}，%{other}" }
lab.no-cause:
  en: "No single step is the cause: %{share} of the futures violate “%{name}” from the start, and the share never jumps."
  zh: "没有哪一步是单独的原因：从一开始就有 %{share} 的后续违反“%{name}”，这一比例也没有跃升。"
lab.cause-legend: { en: "Cause", zh: "原因" }
lab.futures: { en: "Futures that violate “%{name}” (%)", zh: "违反“%{name}”的后续（%）" }
lab.futures-start: { en: "Time at which the futures start (ms)", zh: "后续开始的时刻（毫秒）" }
lab.futures-halted:
  en: "Futures that stopped at a limit, and count as having no violation: %{count}."
  zh: "有 %{count} 个后续达到上限而停止，按未违反计。"
lab.after-step: { en: "After the step", zh: "从这一步之后" }
lab.violating: { en: "With a violation", zh: "违反" }
lab.not-violating: { en: "Without", zh: "未违反" }
lab.chart.heat-map: { en: "Heat map", zh: "热力图" }
lab.chart.bands: { en: "Quantile bands", zh: "分位带" }
lab.chart.histogram: { en: "Histogram", zh: "直方图" }
lab.chart.cdf: { en: "CDF", zh: "累积分布" }
lab.share: { en: "Share of runs", zh: "模拟占比" }
lab.mean: { en: "Mean", zh: "平均值" }
lab.share-of: { en: "%{name}: share of runs (%)", zh: "%{name}：模拟占比（%）" }
lab.mean-of: { en: "%{name}, mean", zh: "%{name}的平均值" }
lab.min: { en: "Minimum", zh: "最小值" }
lab.p1: { en: "p1", zh: "p1" }
lab.p10: { en: "p10", zh: "p10" }
lab.median: { en: "Median", zh: "中位数" }
lab.p90: { en: "p90", zh: "p90" }
lab.p99: { en: "p99", zh: "p99" }
lab.max: { en: "Maximum", zh: "最大值" }
lab.band: { en: "Percentiles %{low} to %{high}", zh: "第 %{low} 到 %{high} 百分位" }
lab.all-runs: { en: "All runs", zh: "全部模拟" }
lab.parameters: { en: "Parameters", zh: "参数" }
lab.runs: { en: "Runs", zh: "模拟次数" }
lab.values: { en: "Values", zh: "数据量" }
lab.at-most: { en: "Share at or below the value (%)", zh: "不超过该值的比例（%）" }
lab.in-bin: { en: "Share of the values (%)", zh: "数据占比（%）" }
lab.published: { en: "published", zh: "已发表" }
lab.measured: { en: "measured", zh: "实测" }
lab.metric.messages: { en: "Messages between nodes", zh: "节点间的消息数" }
lab.metric.bytes: { en: "Bytes sent", zh: "发送的字节数" }
lab.metric.dropped: { en: "Dropped messages", zh: "丢失的消息数" }
lab.metric.forced_writes: { en: "Forced writes", zh: "强制写盘次数" }
lab.metric.operations_ok: { en: "Successful requests", zh: "成功的请求数" }
lab.metric.operations_failed: { en: "Failed requests", zh: "失败的请求数" }
lab.metric.operations_unknown: { en: "Requests with an unknown outcome", zh: "结果未知的请求数" }
lab.metric.unavailable_ms: { en: "Time during which a request is overdue", zh: "有请求逾期未完成的时长" }
lab.metric.latency_ms: { en: "Latency of a successful request", zh: "成功请求的延迟" }
lab.metric.time_to_first_leader_ms: { en: "Time until the first leader is elected", zh: "首位领导者当选的时刻" }
lab.metric.time_to_leader_ms: { en: "Time until the final leader is elected", zh: "最终领导者当选的时刻" }
lab.metric.elections: { en: "Elections", zh: "选举次数" }
lab.metric.split_votes: { en: "Split votes", zh: "选票瓜分次数" }
lab.metric.commit_latency_ms: { en: "Commit latency", zh: "提交延迟" }
lab.metric.time_to_decision_ms: { en: "Time to a decision", zh: "做出决定的用时" }
lab.metric.message_delays: { en: "Message delays", zh: "消息延迟数" }
lab.metric.time_to_chosen_ms: { en: "Time until a value is chosen", zh: "选定值的用时" }
lab.metric.ballots: { en: "Ballots", zh: "提案轮数" }
lab.metric.commit_messages: { en: "Messages of a commit", zh: "一次提交的消息数" }
lab.metric.commit_forced_writes: { en: "Forced writes of a commit", zh: "一次提交的强制写盘次数" }
lab.metric.blocked_ms: { en: "Time in doubt after a timeout", zh: "超时后仍存疑的时长" }
lab.metric.service_times_permille: { en: "Time in the system ÷ mean service time", zh: "逗留时间 ÷ 平均服务时间" }
lab.metric.keys_held: { en: "Keys on a server", zh: "每台服务器的键数" }
lab.metric.bucket: { en: "Server of a key, counted from 0", zh: "键所在的服务器（从 0 起）" }
lab.metric.hops: { en: "Hops of a lookup", zh: "查找的跳数" }
lab.metric.hashes: { en: "Hashes sent", zh: "发送的哈希数" }
lab.metric.entries: { en: "Entries sent", zh: "发送的条目数" }
lab.metric.susceptible: { en: "Nodes without the update", zh: "未收到更新的节点数" }
lab.metric.updates: { en: "Updates sent", zh: "发送的更新数" }
lab.metric.last_round: { en: "Round of the last delivery", zh: "最后一次送达的轮次" }
lab.metric.stale_reads: { en: "Stale reads", zh: "陈旧读次数" }
lab.metric.reads: { en: "Reads", zh: "读取次数" }
lab.metric.lost_updates: { en: "Lost updates", zh: "丢失的更新数" }
lab.metric.versions_behind: { en: "Versions by which a read is behind, counted up to 15", zh: "读取落后的版本数（最多计到 15）" }
lab.metric.failovers: { en: "Failovers", zh: "故障转移次数" }
lab.metric.rollbacks: { en: "Rollbacks", zh: "回滚次数" }
lab.measure.election-time: { en: "Mean time (ms)", zh: "平均用时（毫秒）" }
lab.measure.within-650: { en: "Within 650 ms (%)", zh: "650 毫秒内完成（%）" }
lab.measure.split: { en: "Split votes (%)", zh: "选票瓜分（%）" }
lab.measure.fresh: { en: "Fresh reads (%)", zh: "读到最新值（%）" }
lab.measure.behind-1: { en: "k = 1 (%)", zh: "k = 1（%）" }
lab.measure.behind-2: { en: "k = 2 (%)", zh: "k = 2（%）" }
lab.measure.behind-3: { en: "k = 3 (%)", zh: "k = 3（%）" }
lab.measure.throughput: { en: "Requests a second", zh: "每秒请求数" }
lab.measure.residue: { en: "Residue", zh: "残留率" }
lab.measure.traffic: { en: "Traffic", zh: "流量" }
lab.measure.missed: { en: "Failed lookups", zh: "失败的查找数" }
lab.measure.spread: { en: "Standard deviation ÷ mean", zh: "标准差 ÷ 均值" }
lab.measure.periods: { en: "Protocol periods", zh: "协议周期数" }
lab.measure.failed-probes: { en: "Failed probes (%)", zh: "失败的探测（%）" }
lab.measure.phi: { en: "φ", zh: "φ" }
lab.varied.down: { en: "Servers down", zh: "宕机的服务器数" }
lab.varied.down-latency: { en: "Servers down · latency", zh: "宕机的服务器数 · 延迟" }
lab.varied.commit: { en: "Protocol · N", zh: "协议 · N" }
lab.varied.latencies: { en: "Latency distributions", zh: "延迟分布" }
lab.varied.quorums: { en: "N · R · W", zh: "N · R · W" }
lab.varied.updates: { en: "Updates (%)", zh: "更新占比（%）" }
lab.varied.k: { en: "k", zh: "k" }
lab.varied.nodes: { en: "Nodes", zh: "节点数" }
lab.varied.crashed: { en: "Crashed nodes", zh: "崩溃的节点数" }
lab.varied.points: { en: "Virtual nodes per server", zh: "每台服务器的虚拟节点数" }
lab.varied.buckets: { en: "Buckets", zh: "桶数" }
lab.varied.choices: { en: "d · utilisation", zh: "d · 利用率" }
lab.varied.rounds: { en: "Parameter “rounds”", zh: "参数“rounds”" }
lab.varied.silence: { en: "Time since the last heartbeat", zh: "距上次心跳的时间" }
lab.experiment.raft-election-time: { en: "Raft election time in a wide-area network", zh: "广域网中 Raft 的选举用时" }
lab.experiment.raft-election-time.summary:
  en: "Five servers start with fresh timers. One-way latency is 30 to 40 ms, and the election timeout is 300 to 600 ms. How long is it until a server wins an election and remains leader? Source: Ongaro's dissertation (2014), Figure 9.9."
  zh: "五台服务器的计时器同时启动，单程延迟为 30 到 40 毫秒，选举超时为 300 到 600 毫秒。多久之后才有服务器当选并一直担任领导者？来源：Ongaro 的博士论文（2014），图 9.9。"
lab.experiment.raft-split-votes: { en: "Raft split votes", zh: "Raft 的选票瓜分" }
lab.experiment.raft-split-votes.summary:
  en: "How often does the first election among five servers fail, with timeouts of 150 to 300 ms? Source: the formula in Ongaro's dissertation (2014), chapter 9."
  zh: "超时为 150 到 300 毫秒时，五台服务器的首次选举有多大概率失败？来源：Ongaro 的博士论文（2014）第 9 章的公式。"
lab.experiment.commit-by-participant: { en: "Cost of a commit that a participant starts", zh: "由参与者发起的提交的开销" }
lab.experiment.commit-by-participant.summary:
  en: "Until all N participants know the outcome, 2PC takes 3N − 1 messages, 4 delays and N + 1 forced writes. Paxos Commit for F faults takes (N + 1)(F + 3) − 4 messages, 5 delays and N + F + 1 forced writes; here F = 1. Source: Gray and Lamport (2006), Figure 4."
  zh: "要让 N 个参与者都得知结果，2PC 需要 3N − 1 条消息、4 个消息延迟和 N + 1 次强制写盘。容忍 F 个故障的 Paxos Commit 分别需要 (N + 1)(F + 3) − 4、5 和 N + F + 1，这里 F = 1。来源：Gray 与 Lamport（2006），图 4。"
lab.experiment.commit-colocated: { en: "Cost of a commit with a co-located coordinator", zh: "协调者与参与者同处一个节点时的提交开销" }
lab.experiment.commit-colocated.summary:
  en: "If the first of N participants shares a node with the coordinator, 2PC takes 3N − 3 messages and N + 1 forced writes. Source: Gray and Lamport (2006), Figure 4."
  zh: "如果 N 个参与者中的第一个与协调者同处一个节点，2PC 需要 3N − 3 条消息和 N + 1 次强制写盘。来源：Gray 与 Lamport（2006），图 4。"
lab.experiment.commit-by-coordinator:
  en: "Cost of a commit that the coordinator starts"
  zh: "由协调者发起的提交的开销"
lab.experiment.commit-by-coordinator.summary:
  en: "With N participants, 2PC takes 3N messages and 3 delays, and 3PC takes 5N and 5. Source: Bernstein, Hadzilacos and Goodman (1987), chapter 7."
  zh: "有 N 个参与者时，2PC 需要 3N 条消息和 3 个消息延迟，3PC 分别需要 5N 和 5。来源：Bernstein、Hadzilacos 与 Goodman（1987），第 7 章。"
lab.experiment.fresh-reads: { en: "Fresh reads with partial quorums", zh: "部分法定人数下读到最新值的概率" }
lab.experiment.fresh-reads.summary:
  en: "A key has three replicas, R = W = 1, and a read starts as soon as a write is acknowledged. How often does it return that write? The latencies are the fits for LinkedIn's SSDs and for Yammer, or exponential with writes four times as fast. Source: Bailis et al. (2012)."
  zh: "一个键有三个副本，R = W = 1，写入一经确认就开始读取。读到这次写入的概率有多大？延迟取 LinkedIn 固态硬盘和 Yammer 的拟合分布，或写入速度为其余四倍的指数分布。来源：Bailis 等（2012）。"
lab.experiment.versions-behind: { en: "Versions behind with partial quorums", zh: "部分法定人数下落后的版本数" }
lab.experiment.versions-behind.summary:
  en: "Writes and reads contact only W and R random replicas of N, and nothing is repaired. A read is then at least k writes behind with probability (C(N−W, R) / C(N, R))ᵏ. Source: Bailis et al. (2012)."
  zh: "写入和读取只联系 N 个副本中随机的 W 个和 R 个，且不做修复。读取至少落后 k 次写入的概率为 (C(N−W, R) / C(N, R))ᵏ。来源：Bailis 等（2012）。"
lab.experiment.chain-throughput: { en: "Throughput of chain replication", zh: "链式复制的吞吐量" }
lab.experiment.chain-throughput.summary:
  en: "Three servers serve 25 clients, each with one request at a time. A message takes 1 ms, a query 5 ms, and an update 50 ms at the head and 20 ms elsewhere. Source: van Renesse and Schneider (2004), Figure 4."
  zh: "三台服务器为 25 个客户端服务，每个客户端同时只有一个请求。消息用时 1 毫秒，查询 5 毫秒，更新在链头用 50 毫秒、在别处用 20 毫秒。来源：van Renesse 与 Schneider（2004），图 4。"
lab.experiment.rumour-push: { en: "Rumour spreading: push with a counter", zh: "谣言传播：推送与计数器" }
lab.experiment.rumour-push.summary:
  en: "A site stops pushing after k unnecessary contacts. Residue is the fraction of 1,000 sites that never receive the update, and traffic the number of updates sent per site. Source: Demers et al. (1987), Table 1."
  zh: "站点在 k 次多余的联系之后停止推送。残留率是 1,000 个站点中始终未收到更新的比例，流量是每个站点发送的更新数。来源：Demers 等（1987），表 1。"
lab.experiment.rumour-coin: { en: "Rumour spreading: push with a coin", zh: "谣言传播：推送与抛硬币" }
lab.experiment.rumour-coin.summary:
  en: "After each push, a site stops with probability 1/k. Residue is the fraction of 1,000 sites that never receive the update, and traffic the number of updates sent per site. Source: Demers et al. (1987), Table 2."
  zh: "每次推送之后，站点以 1/k 的概率停止。残留率是 1,000 个站点中始终未收到更新的比例，流量是每个站点发送的更新数。来源：Demers 等（1987），表 2。"
lab.experiment.rumour-pull: { en: "Rumour spreading: pull with a counter", zh: "谣言传播：拉取与计数器" }
lab.experiment.rumour-pull.summary:
  en: "Sites pull, with feedback and a counter of k. Residue is the fraction of 1,000 sites that never receive the update, and traffic the number of updates sent per site. Source: Demers et al. (1987), Table 3."
  zh: "站点主动拉取，带反馈，计数器上限为 k。残留率是 1,000 个站点中始终未收到更新的比例，流量是每个站点发送的更新数。来源：Demers 等（1987），表 3。"
lab.experiment.push-anti-entropy: { en: "Push anti-entropy", zh: "推送式反熵" }
lab.experiment.push-anti-entropy.summary:
  en: "Reaching all n nodes takes log₂ n + ln n rounds, plus a constant that the published values leave out. Source: Pittel (1987)."
  zh: "传遍 n 个节点需要 log₂ n + ln n 轮，外加一个常数（已发表的数值不含该常数）。来源：Pittel（1987）。"
lab.experiment.flooding: { en: "Cost of flooding", zh: "泛洪的开销" }
lab.experiment.flooding.summary:
  en: "On a grid with n nodes and E links, each node forwards a message to all its neighbours except the sender. One broadcast takes 2E − (n − 1) messages. Source: Maelstrom's guide."
  zh: "在有 n 个节点、E 条链路的网格中，每个节点把消息转发给发送者以外的所有邻居。一次广播需要 2E − (n − 1) 条消息。来源：Maelstrom 的教程。"
lab.experiment.chord-hops: { en: "Chord lookup path length", zh: "Chord 的查找路径长度" }
lab.experiment.chord-hops.summary:
  en: "The mean excludes the last hop, to the key's owner. Source: Stoica et al. (2001)."
  zh: "平均跳数不含到达键的所有者的最后一跳。来源：Stoica 等（2001）。"
lab.experiment.chord-failures: { en: "Chord lookups after node failures", zh: "节点故障后的 Chord 查找" }
lab.experiment.chord-failures.summary:
  en: "Some of 1,000 nodes crash, and then 10,000 keys are looked up before any repair. Source: Stoica et al. (2003), Table II."
  zh: "1,000 个节点中的一部分崩溃，随后在任何修复之前查找 10,000 个键。来源：Stoica 等（2003），表 II。"
lab.experiment.key-distribution: { en: "Key distribution in consistent hashing", zh: "一致性哈希中键的分布" }
lab.experiment.key-distribution.summary:
  en: "N = 50 servers with v virtual nodes each hold K = 20,000 keys. The values to compare with come from a formula for uniformly random points: the standard deviation of the loads is √((N − 1)/(Nv + 1) + (N − 1)/K) times their mean."
  zh: "N = 50 台服务器各有 v 个虚拟节点，共存放 K = 20,000 个键。对照值来自均匀随机点的公式：负载的标准差是均值的 √((N − 1)/(Nv + 1) + (N − 1)/K) 倍。"
lab.experiment.jump-hash: { en: "Jump hash", zh: "跳跃哈希" }
lab.experiment.jump-hash.summary:
  en: "As buckets are added, key 1 stays where it is or moves to the new bucket. Source: the algorithm of Lamping and Veach (2014)."
  zh: "桶增加时，键 1 要么留在原处，要么移入新桶。来源：Lamping 与 Veach（2014）的算法。"
lab.experiment.power-of-d-choices: { en: "Power of d choices", zh: "d 选一的效果" }
lab.experiment.power-of-d-choices.summary:
  en: "Each request joins the shortest of d random queues, among 200 servers. The published values are the limit for many servers. Source: Mitzenmacher's supermarket model (2001)."
  zh: "共有 200 台服务器，每个请求加入随机 d 个队列中最短的一个。已发表的数值是服务器很多时的极限。来源：Mitzenmacher 的超市模型（2001）。"
lab.experiment.swim-first-probe: { en: "SWIM: time to the first probe", zh: "SWIM：首次探测的用时" }
lab.experiment.swim-first-probe.summary:
  en: "With synchronous rounds, a crashed member is first pinged after e/(e − 1) protocol periods on average. Source: Das et al. (2002). With continuous rounds, the expected value is 1."
  zh: "各节点的周期同步时，崩溃的成员平均在 e/(e − 1) 个协议周期后首次被探测。来源：Das 等（2002）。周期不同步（continuous）时，期望值为 1。"
lab.experiment.swim-failed-probes: { en: "SWIM: failed probes of live members", zh: "SWIM：对在线成员的失败探测" }
lab.experiment.swim-failed-probes.summary:
  en: "If each message arrives with probability q = 0.8, a probe with k indirect probes fails with probability (1 − q²)(1 − q⁴)ᵏ. Source: Das et al. (2002)."
  zh: "每条消息以 q = 0.8 的概率送达时，带 k 次间接探测的探测以 (1 − q²)(1 − q⁴)ᵏ 的概率失败。来源：Das 等（2002）。"
lab.experiment.phi-accrual: { en: "Phi accrual failure detector", zh: "φ 累积故障检测器" }
lab.experiment.phi-accrual.summary:
  en: "Heartbeats arrive every 1,000 ± 100 ms, and then stop. Source: the formula of Hayashibara et al. (2004)."
  zh: "心跳每 1,000 ± 100 毫秒到达一次，随后中断。来源：Hayashibara 等（2004）的公式。"
