# What it is
load-balancing.title: { en: "Load balancing", zh: "负载均衡" }
load-balancing.summary: { en: "Nine ways to share requests among servers, and what timeouts, retries and health checks do to the queues.", zh: "把请求分给服务器的九种方式，以及超时、重试和健康检查对队列的影响。" }

# Parameters
load-balancing.parameter.policy: { en: "Policy", zh: "策略" }
load-balancing.parameter.policy.random: { en: "random", zh: "随机" }
load-balancing.parameter.policy.round-robin: { en: "in turn", zh: "轮询" }
load-balancing.parameter.policy.weighted: { en: "in turn, by weight", zh: "加权轮询" }
load-balancing.parameter.policy.least-connections: { en: "least connections", zh: "最少连接" }
load-balancing.parameter.policy.least-latency: { en: "least latency (peak EWMA)", zh: "最低延迟（峰值 EWMA）" }
load-balancing.parameter.policy.choices: { en: "best of a few", zh: "几个中选最优" }
load-balancing.parameter.policy.idle-queue: { en: "join the idle queue", zh: "空闲队列" }
load-balancing.parameter.policy.consistent-hash: { en: "consistent hash", zh: "一致性哈希" }
load-balancing.parameter.policy.bounded-loads: { en: "hash with bounded loads", zh: "有界负载哈希" }
load-balancing.parameter.choices: { en: "Servers to look at", zh: "比较的服务器数" }
load-balancing.parameter.utilisation: { en: "Load, of all servers at full speed", zh: "负载（占全部服务器全速处理能力）" }
load-balancing.parameter.service: { en: "Service time", zh: "服务时间" }
load-balancing.parameter.hot: { en: "Requests for one hot key", zh: "访问同一热点键的请求比例" }
load-balancing.parameter.stale: { en: "Load figures are renewed every (0: always fresh)", zh: "负载数据的刷新间隔（0：始终最新）" }
load-balancing.parameter.capacity: { en: "Requests that a server works on at once", zh: "每台服务器同时处理的请求数" }
load-balancing.parameter.queue: { en: "Shed load when so many wait (0: never)", zh: "排队达到此数即拒绝（0：从不）" }
load-balancing.parameter.warm_up: { en: "A restarted server is cold for", zh: "服务器重启后的预热时间" }
load-balancing.parameter.slow_start: { en: "A server that returns is spared for", zh: "服务器恢复后的慢启动时间" }
load-balancing.parameter.checks: { en: "Time between health checks (0: none)", zh: "健康检查间隔（0：不检查）" }
load-balancing.parameter.eject_after: { en: "Failures in a row that eject a server (0: never)", zh: "连续失败几次即剔除服务器（0：从不）" }
load-balancing.parameter.panic: { en: "Use all servers when fewer are healthy than", zh: "健康比例低于此值时使用全部服务器" }
load-balancing.parameter.timeout: { en: "Users wait at most (0: for ever)", zh: "用户最长等待时间（0：一直等）" }
load-balancing.parameter.retries: { en: "Retries", zh: "重试次数" }
load-balancing.parameter.budget: { en: "Budget of retries and hedges (0: no limit)", zh: "重试与对冲的预算（0：不限）" }
load-balancing.parameter.hedge: { en: "Send a second copy after (0: never)", zh: "多久后发出对冲请求（0：从不）" }
load-balancing.parameter.breaker: { en: "Failures in a row that open the breaker (0: never)", zh: "连续失败几次即熔断（0：从不）" }
load-balancing.parameter.rest: { en: "Length of an ejection, and of an open breaker", zh: "剔除与熔断的时长" }

# Properties and mutants
load-balancing.mutant.every-answer: { en: "Users take the answers to both copies of a hedged request.", zh: "用户同时接受对冲请求两份副本的答复。" }
load-balancing.mutant.free-retries: { en: "A retry is not charged to the budget.", zh: "重试不计入预算。" }
load-balancing.mutant.blind-ring: { en: "The hash ring keeps servers that were taken out.", zh: "哈希环仍保留已被摘除的服务器。" }
load-balancing.mutant.retries-pass: { en: "A full server turns away first attempts only.", zh: "队列已满的服务器只拒绝首次请求。" }
load-balancing.property.answered-once: { en: "One answer a request", zh: "每个请求只有一个结果" }
load-balancing.property.answered-once.says: { en: "However many copies are sent, a request ends once.", zh: "无论发出多少副本，请求都只结束一次。" }
load-balancing.property.within-budget: { en: "Retries within the budget", zh: "重试不超预算" }
load-balancing.property.within-budget.says: { en: "Retries and hedges are at most the budget's share of all requests, and ten more.", zh: "重试与对冲的次数不超过预算所占的请求比例再加十次。" }
load-balancing.property.only-healthy: { en: "Only healthy servers", zh: "只用健康的服务器" }
load-balancing.property.only-healthy.says: { en: "A server that was taken out gets no request, unless too few are left.", zh: "已被摘除的服务器不会收到请求，除非剩余的太少。" }
load-balancing.property.bounded-queues: { en: "Queues keep their limit", zh: "队列不超上限" }
load-balancing.property.bounded-queues.says: { en: "No request joins a queue that is full.", zh: "请求不会进入已满的队列。" }
load-balancing.property.wasted-work: { en: "Work for nobody", zh: "无用功" }
load-balancing.property.wasted-work.says: { en: "A server finishes a request that has already ended.", zh: "服务器处理完了一个早已结束的请求。" }
load-balancing.property.in-service: { en: "All in service", zh: "全部在用" }
load-balancing.property.in-service.says: { en: "The balancer uses every server that is up, and the breaker is closed.", zh: "均衡器使用所有在线的服务器，且熔断器闭合。" }

# Cards, notes and answers
load-balancing.closes: { en: "An answer comes, and the breaker closes", zh: "收到答复，熔断器闭合" }
load-balancing.trips: { en: "The breaker opens: requests fail without being sent", zh: "熔断器断开：请求不再发出，直接失败" }
load-balancing.ejects: { en: "%{node} ejects %{server}: too many failures in a row", zh: "%{node} 剔除 %{server}：连续失败次数过多" }
load-balancing.removes: { en: "%{node} takes %{server} out: it has failed two health checks", zh: "%{node} 摘除 %{server}：两次健康检查未通过" }
load-balancing.returns: { en: "%{node} sends to %{server} again", zh: "%{node} 恢复向 %{server} 发送请求" }
load-balancing.says.answered: { en: "Requests answered", zh: "得到答复的请求" }
load-balancing.says.failed: { en: "Requests failed", zh: "失败的请求" }
load-balancing.says.mean_ms: { en: "Time to answer, mean", zh: "平均答复时间" }
load-balancing.says.theory_ms: { en: "In theory, for many healthy servers", zh: "健康服务器很多时的理论值" }
load-balancing.says.p50_ms: { en: "Half are answered within (p50)", zh: "半数请求的答复时间（p50）" }
load-balancing.says.p99_ms: { en: "99 of 100 within (p99)", zh: "99％ 请求的答复时间（p99）" }
load-balancing.says.busy_permille: { en: "Utilisation", zh: "利用率" }
load-balancing.says.imbalance_milli: { en: "Busiest server ÷ mean", zh: "最忙服务器 ÷ 平均" }
load-balancing.says.longest_queue: { en: "Longest queue so far", zh: "迄今最长的队列" }
load-balancing.says.waiting: { en: "Requests that wait", zh: "排队中的请求" }
load-balancing.says.repeated: { en: "Retries and hedges", zh: "重试与对冲次数" }
load-balancing.says.work: { en: "A request; in the warning tone a retry or a hedge.", zh: "请求；警示色表示重试或对冲。" }
load-balancing.says.done: { en: "The answer, or a refusal.", zh: "答复或拒绝。" }
load-balancing.says.cancel: { en: "The user waits no longer.", zh: "用户不再等待。" }
load-balancing.says.check: { en: "A health check. It waits behind the requests.", zh: "健康检查，排在请求之后。" }
load-balancing.says.healthy: { en: "The server has come to the health check.", zh: "服务器已处理到该健康检查。" }
load-balancing.says.idle: { en: "I have room for a request.", zh: "我可以接收请求了。" }
load-balancing.says.hello: { en: "I have restarted; what I had is lost.", zh: "我已重启，之前的请求都丢失了。" }
load-balancing.says.order: { en: "A burst, a speed or a weight that somebody has ordered.", zh: "有人指定的突发请求、速度或权重。" }
load-balancing.held: { en: "Latency", zh: "延迟" }
load-balancing.role.idle: { en: "Idle", zh: "空闲" }
load-balancing.role.busy: { en: "Busy", zh: "忙碌" }
load-balancing.look.some: { en: "1 to 3 wait", zh: "1 至 3 个在排队" }
load-balancing.look.many: { en: "4 or more wait", zh: "至少 4 个在排队" }
load-balancing.open: { en: "unanswered", zh: "未答复" }
load-balancing.role.users: { en: "Users", zh: "用户" }
load-balancing.role.tripped: { en: "Breaker open", zh: "已熔断" }
load-balancing.usable: { en: "servers in use", zh: "在用服务器" }
load-balancing.role.balancer: { en: "Balancer", zh: "均衡器" }
load-balancing.says.attempt: { en: "attempt", zh: "第几次尝试" }
load-balancing.says.burst: { en: "50 requests at once", zh: "突发 50 个请求" }
load-balancing.says.halve: { en: "n1 at half speed", zh: "n1 半速" }
load-balancing.says.restore: { en: "n1 at full speed", zh: "n1 全速" }
load-balancing.says.weight: { en: "n1 at half weight", zh: "n1 权重减半" }
load-balancing.says.board: { en: "Blocks above a server are requests that wait, as high as they will take. Times are of all answers since the start. Theory is known for “random” and “best of a few”.", zh: "服务器上方的方块是排队的请求，高度表示所需时间。时间统计的是开始以来的全部答复。“随机”和“几个中选最优”有理论值。" }
load-balancing.why.waits: { en: "The queue of %{node} holds %{time} of work", zh: "%{node} 的队列中有 %{time} 的工作量" }
load-balancing.why.sick: { en: "A server that fails two health checks gets nothing until it passes one.", zh: "两次健康检查未通过的服务器，在再次通过之前不会分到请求。" }
load-balancing.why.ejected: { en: "A server whose requests keep failing gets none for a while, longer each time.", zh: "请求连续失败的服务器会暂时分不到请求，且时间一次比一次长。" }
load-balancing.why.rule: { en: "The balancer does not see queues or speeds: only what it has sent, and what has come back.", zh: "均衡器看不到队列和速度，只知道自己发出了什么、收回了什么。" }
load-balancing.why.believes: { en: "Requests that the balancer believes to be open here: %{count}", zh: "均衡器认为此处未完成的请求数：%{count}" }
load-balancing.cells: { en: "Requests, each with its work in milliseconds. Solid: in service. Dashed: waits.", zh: "请求及其工作量（毫秒）。实线：处理中；虚线：排队中。" }
load-balancing.role.out: { en: "Taken out", zh: "已摘除" }
load-balancing.speed: { en: "speed", zh: "速度" }
load-balancing.queue: { en: "queue %{count}", zh: "排队 %{count}" }
load-balancing.timer: { en: "Finishes a request", zh: "完成请求" }
load-balancing.sent: { en: "given", zh: "已分配" }
load-balancing.says.chart_theory: { en: "The share of requests answered within a time. Dashed: theory for many servers without faults.", zh: "在给定时间内得到答复的请求比例。虚线：服务器很多且无故障时的理论值。" }
load-balancing.says.chart: { en: "The share of requests answered within a time.", zh: "在给定时间内得到答复的请求比例。" }

# Equal shares, unequal queues
load-balancing.equal-shares.title: { en: "Equal shares, unequal queues", zh: "份额相同，队列不同" }
load-balancing.equal-shares.summary: { en: "Every server gets as many requests as the others. One works at a quarter of the speed.", zh: "每台服务器分到的请求一样多，但有一台的速度只有四分之一。" }
load-balancing.equal-shares.hint: { en: "Under Dials, try the other policies. “Balancers compared”, under Scenario, sets them side by side.", zh: "在“参数”中试试其他策略。“场景”中的“均衡策略对比”把它们并排比较。" }
load-balancing.equal-shares.say.queue: { en: "In turn is fair to the servers, not to the users: 16 requests wait, nearly all of them at n4.", zh: "轮询对服务器公平，对用户却不然：16 个请求在排队，几乎都在 n4。" }
load-balancing.equal-shares.say.end: { en: "The balancer now sends to the server with the fewest open requests. Nobody told it that n4 is slow, and the queue there has melted.", zh: "现在均衡器把请求发给未完成请求最少的服务器。没人告诉它 n4 很慢，那里的队列却消退了。" }

# Look at two
load-balancing.look-at-two.title: { en: "Look at two", zh: "多看一眼" }
load-balancing.look-at-two.summary: { en: "One glance more than chance, and the long queues are gone.", zh: "只比随机多看一台，长队就消失了。" }
load-balancing.look-at-two.hint: { en: "Under Dials, look at three servers: 2.6 service times become only 2.0.", zh: "在“参数”中改为比较三台：只是从 2.6 倍降到 2.0 倍。" }
load-balancing.look-at-two.say.random: { en: "98 servers, nine tenths busy, chosen at random: 527 requests wait, while some servers have nothing to do.", zh: "98 台服务器，负载九成，随机选择：527 个请求在排队，同时却有服务器无事可做。" }
load-balancing.look-at-two.say.end: { en: "The better of two random servers: 153 wait. In theory an answer now takes 2.6 service times instead of 10.", zh: "随机取两台选较好的：只有 153 个在排队。理论上答复时间从 10 倍服务时间降到 2.6 倍。" }

# Yesterday's newspaper
load-balancing.old-news.title: { en: "Yesterday's newspaper", zh: "昨天的报纸" }
load-balancing.old-news.summary: { en: "With old load figures everybody runs to the server that was idle.", zh: "负载数据过时，所有请求都涌向刚才空闲的那台服务器。" }
load-balancing.old-news.hint: { en: "Under Dials, choose “best of a few”, or even “random”, and press “From the start”.", zh: "在“参数”中改选“几个中选最优”，甚至“随机”，再点“从头开始就这样”。" }
load-balancing.old-news.say.end: { en: "The figures are renewed every 300 ms. Until then the same servers look best, and get the whole herd: 55 have waited at one.", zh: "数据每 300 毫秒才刷新一次。在此之前看起来最好的总是同样的服务器，请求蜂拥而至：一台上曾有 55 个在排队。" }

# The retry storm
load-balancing.retry-storm.title: { en: "The retry storm", zh: "重试雪崩" }
load-balancing.retry-storm.summary: { en: "A short burst is over, and the outage stays: retries feed it.", zh: "短暂的突发已经过去，故障却持续下去：是重试在维持它。" }
load-balancing.retry-storm.hint: { en: "Under Dials, set a retry budget of 10 percent or a breaker, and press “From the start”. Which helps?", zh: "在“参数”中设置 10％ 的重试预算或熔断，再点“从头开始就这样”。哪个有用？" }
load-balancing.retry-storm.say.burst: { en: "40 requests came at once. The queues are now longer than users wait, so that each request is sent three times.", zh: "40 个请求同时到来。排队时间已超过用户的等待时限，于是每个请求都被发送三次。" }
load-balancing.retry-storm.say.stuck: { en: "The burst is long over, and 162 wait. The servers work without rest, for users who have left. This will never end by itself.", zh: "突发早已结束，却有 162 个请求在排队。服务器一刻不停，做的却是用户早已放弃的请求。这种状态不会自行结束。" }
load-balancing.retry-storm.say.end: { en: "The servers now refuse what they could not answer in time. A refusal costs nothing, and the queues drain.", zh: "现在服务器拒绝来不及答复的请求。拒绝几乎没有开销，队列随之排空。" }

# A server dies, and returns
load-balancing.crash.title: { en: "A server dies, and returns", zh: "服务器宕机又恢复" }
load-balancing.crash.summary: { en: "Retries hide a crash from users until health checks have found it.", zh: "在健康检查发现崩溃之前，重试替用户掩盖了它。" }
load-balancing.crash.hint: { en: "Under Dials, eject after two failures, and press “From the start”.", zh: "在“参数”中改为连续失败两次即剔除，再点“从头开始就这样”。" }
load-balancing.crash.say.out: { en: "n2 has missed two health checks, and gets nothing more. What it had been sent times out, and is sent again.", zh: "n2 两次健康检查未通过，不再分到请求。已发给它的请求会超时并重发。" }
load-balancing.crash.say.end: { en: "n2 came back cold, and was given its share little by little. There were 5 retries, and no request has failed.", zh: "n2 重启后尚未预热，份额是逐步恢复的。共重试 5 次，没有请求失败。" }

# The cure that kills
load-balancing.cure-that-kills.title: { en: "The cure that kills", zh: "致命的良药" }
load-balancing.cure-that-kills.summary: { en: "Health checks take busy servers for sick, until none is left.", zh: "健康检查把繁忙的服务器当成故障，直到一台不剩。" }
load-balancing.cure-that-kills.hint: { en: "Under Dials, use all servers when fewer than half are healthy, and press “From the start”.", zh: "在“参数”中设置健康比例低于一半时使用全部服务器，再点“从头开始就这样”。" }
load-balancing.cure-that-kills.say.first: { en: "The slow n4 answers its checks too late, and is taken out. The other three must now do the work of four.", zh: "较慢的 n4 没能及时答复健康检查，被摘除了。其余三台现在要干四台的活。" }
load-balancing.cure-that-kills.say.end: { en: "Their queues grew, and they failed their checks too. Four servers run, and the balancer refuses requests.", zh: "它们的队列变长，也没能通过检查。四台服务器都在运行，均衡器却在拒绝请求。" }
load-balancing.says.unanswered: { en: "Without an answer so far", zh: "尚未得到答复的请求" }
load-balancing.says.affinity_permille: { en: "The hot key meets its usual server", zh: "热点键命中其常用服务器的比例" }

# Statements
load-balancing.order.speed: { en: "The speed of %{first} is set to %{rest}", zh: "%{first} 的速度设为 %{rest}" }
load-balancing.order.weight: { en: "The weight of %{first} is set to %{rest}", zh: "%{first} 的权重设为 %{rest}" }
load-balancing.order.burst: { en: "Requests come in a burst: %{all}", zh: "突然涌来 %{all} 个请求" }
