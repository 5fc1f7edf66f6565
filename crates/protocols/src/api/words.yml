
# Data that is shown as it is
plain: { en: "%{text}", zh: "%{text}" }

# Notes of the kernel: messages that were lost
kernel.lost.wall: { en: "A message from %{from} to %{to} is stopped: the link is cut, or a partition stands between them", zh: "%{from} 发往 %{to} 的消息被拦下：链路已切断，或两者之间有分区" }
kernel.lost.chance: { en: "A message from %{from} to %{to} is lost on the way", zh: "%{from} 发往 %{to} 的消息在途中丢失" }
kernel.lost.absent: { en: "A message from %{from} to %{to} is lost: %{to} takes part no longer", zh: "%{from} 发往 %{to} 的消息丢失：%{to} 已退出" }
kernel.lost.down: { en: "A message from %{from} to %{to} is lost: %{to} is down", zh: "%{from} 发往 %{to} 的消息丢失：%{to} 已停机" }

# Notes of the kernel: faults and repairs
kernel.crashed: { en: "%{node} crashes; its disk survives", zh: "%{node} 崩溃，磁盘完好" }
kernel.crashed.disk_lost: { en: "%{node} crashes and loses its disk", zh: "%{node} 崩溃，磁盘数据丢失" }
kernel.crashed.disk_torn: { en: "%{node} crashes; the last writes of its disk are torn away", zh: "%{node} 崩溃，磁盘最后几次写入丢失" }
kernel.restarted: { en: "%{node} restarts from its disk", zh: "%{node} 从磁盘恢复并重启" }
kernel.left: { en: "%{node} leaves; what it knew goes with it", zh: "%{node} 退出，其数据随之消失" }
kernel.client_left: { en: "%{node} leaves", zh: "%{node} 离开" }
kernel.client_joined: { en: "%{node} comes", zh: "%{node} 到来" }
kernel.joined: { en: "A new %{node} joins", zh: "新的 %{node} 加入" }
kernel.paused: { en: "%{node} pauses: what reaches it waits", zh: "%{node} 暂停：到达它的一切都要等待" }
kernel.resumed: { en: "%{node} resumes and catches up with what has waited", zh: "%{node} 恢复，开始处理积压的事件" }
kernel.skewed: { en: "The clock of %{node} runs %{ppm} millionths off real time", zh: "%{node} 的时钟走速与真实时间相差百万分之 %{ppm}" }
kernel.jumped: { en: "The clock of %{node} is set forward by %{time}", zh: "%{node} 的时钟被拨快 %{time}" }
kernel.jumped.back: { en: "The clock of %{node} is set back by %{time}", zh: "%{node} 的时钟被拨慢 %{time}" }
kernel.slow: { en: "%{node} is slow: it takes %{time} over whatever reaches it", zh: "%{node} 变慢：处理每个事件需要 %{time}" }
kernel.slow.ended: { en: "%{node} is no longer slow", zh: "%{node} 不再缓慢" }
kernel.slow_disk: { en: "The disk of %{node} is slow: a forced write takes %{time}", zh: "%{node} 的磁盘变慢：每次强制写入需要 %{time}" }
kernel.slow_disk.ended: { en: "The disk of %{node} is no longer slow", zh: "%{node} 的磁盘不再缓慢" }
kernel.rearmed: { en: "A timer of %{node} is set anew by hand", zh: "%{node} 的计时器被人工重设" }
kernel.cut: { en: "The link from %{from} to %{to} is cut", zh: "从 %{from} 到 %{to} 的链路被切断" }
kernel.mended: { en: "The link from %{from} to %{to} works again", zh: "从 %{from} 到 %{to} 的链路恢复" }
kernel.partitioned: { en: "The network divides", zh: "网络发生分区" }
kernel.healed: { en: "The network heals: every link works again", zh: "网络恢复：所有链路重新连通" }
kernel.united: { en: "The partition ends", zh: "网络分区结束" }
kernel.rain: { en: "The network now loses %{ppm} of a million messages", zh: "网络现在每百万条消息丢失 %{ppm} 条" }
kernel.storm: { en: "A storm begins: %{faults} random faults are to come", zh: "随机故障开始：将发生 %{faults} 次" }
kernel.adversary: { en: "An adversary delays every message that would decide", zh: "对手开始拖延每一条会促成决定的消息" }
kernel.adversary.ended: { en: "The adversary delays nothing any more", zh: "对手不再拖延消息" }
kernel.adversary.delays: { en: "the adversary puts off a message from %{from} to %{to} that would decide", zh: "对手推迟了 %{from} 发往 %{to} 的一条会促成决定的消息" }
kernel.rule.off: { en: "A rule of the protocol is switched off", zh: "协议的一条规则被去掉" }
kernel.rule.on: { en: "A rule of the protocol holds again", zh: "协议的一条规则恢复生效" }
kernel.storm.ended: { en: "The storm is over; what it broke is mended", zh: "随机故障结束，其造成的故障均已修复" }
kernel.workload: { en: "%{node} works by itself", zh: "%{node} 开始产生持续负载" }
kernel.patience: { en: "%{node} changes how long it waits", zh: "%{node} 的超时设置已更改" }
kernel.tuned: { en: "A setting changes", zh: "一项设置被更改" }
kernel.invoked: { en: "%{node} invokes an operation", zh: "%{node} 发起一个操作" }
kernel.message.dropped: { en: "Message m%{message} is dropped", zh: "消息 m%{message} 被丢弃" }
kernel.message.held: { en: "Message m%{message} is held where it is", zh: "消息 m%{message} 被扣留在原处" }
kernel.message.released: { en: "Message m%{message} goes on", zh: "消息 m%{message} 被放行" }
kernel.message.delayed: { en: "Message m%{message} is delayed", zh: "消息 m%{message} 被延迟" }
kernel.message.delivered: { en: "Message m%{message} is delivered at once", zh: "消息 m%{message} 立即送达" }
kernel.message.duplicated: { en: "Message m%{message} is duplicated", zh: "消息 m%{message} 被复制" }

# Notes of the kernel: findings and limits
kernel.finding: { en: "%{property} is violated: found after a step of %{node}", zh: "“%{property}”被违反：在 %{node} 的一步之后发现" }
kernel.writes_lost: { en: "Acknowledged writes are lost: %{count}. The latest leader does not have them", zh: "已确认的写操作丢失：%{count} 个，最新的领导者没有它们" }
kernel.loss: { en: "Loss", zh: "丢失" }
kernel.halted: { en: "The run stops here: %{limit}", zh: "模拟到此为止：%{limit}" }
kernel.limit: { en: "a limit", zh: "上限" }
kernel.limit.steps: { en: "it has as many events as one run may have", zh: "事件数已达单次模拟的上限" }
kernel.limit.scheduled: { en: "too many messages and timers are under way at once", zh: "同时在途的消息和计时器过多" }
kernel.limit.effects: { en: "a single step had too many effects", zh: "单个步骤产生的效果过多" }
kernel.beyond.disks: { en: "A disk has forgotten what was written to it. The protocol does not promise to survive that.", zh: "有磁盘丢失了已写入的内容。协议不保证能经受这种故障。" }

# Lines of the event feed
feed.broken: { en: "%{property} is broken", zh: "“%{property}”被违反" }
feed.strays: { en: "This run no longer follows the scenario: its story ends here.", zh: "此次模拟已偏离场景：讲解到此为止。" }
feed.booted: { en: "%{node} starts", zh: "%{node} 启动" }
feed.delivered: { en: "%{node} receives %{message} from %{from}", zh: "%{node} 收到 %{from} 的 %{message}" }
feed.timer: { en: "A timer of %{node} fires", zh: "%{node} 的计时器到期" }
feed.written: { en: "The slow disk of %{node} has done its writes", zh: "%{node} 的慢速磁盘完成写入" }
feed.retry: { en: "%{client} has no answer yet and asks %{server}, with the same serial number", zh: "%{client} 尚未得到答复，以相同的序列号询问 %{server}" }
feed.another: { en: "another node", zh: "另一个节点" }
feed.redirected: { en: "%{from} sends %{client} on: it asks %{server} now", zh: "%{from} 把 %{client} 转给 %{server}：%{client} 现在询问 %{server}" }
feed.invoked: { en: "%{client} invokes %{operation}", zh: "%{client} 发起操作 %{operation}" }
feed.ok: { en: "%{client} has its answer from %{server}: %{operation}", zh: "%{client} 得到 %{server} 的答复：%{operation}" }
feed.failed: { en: "%{client} learns that %{operation} failed: it has had no effect", zh: "%{client} 得知操作 %{operation} 失败：该操作没有生效" }
feed.unknown: { en: "%{client} gives up on %{operation}: nobody knows whether it took effect, and it still may", zh: "%{client} 放弃等待操作 %{operation}：结果未知，它可能已经生效，也可能稍后生效" }

# What somebody did to the run
edit.crash: { en: "%{node} crashes", zh: "%{node} 崩溃" }
edit.crash.lose_disk: { en: "%{node} crashes and loses its disk", zh: "%{node} 崩溃并丢失磁盘" }
edit.crash.tear_disk: { en: "%{node} crashes and loses the last %{writes} writes of its disk", zh: "%{node} 崩溃并丢失磁盘最后 %{writes} 次写入" }
edit.restart: { en: "%{node} restarts", zh: "%{node} 重启" }
edit.pause: { en: "%{node} pauses", zh: "%{node} 暂停" }
edit.resume: { en: "%{node} resumes", zh: "%{node} 恢复" }
edit.skew: { en: "The clock of %{node} now runs at %{percent} against real time", zh: "%{node} 的时钟走速相对真实时间变为 %{percent}" }
edit.timeout: { en: "The timer of %{node} is made to fire now", zh: "令 %{node} 的计时器立即到期" }
edit.rearm: { en: "The timer of %{node} is set to fire in %{after}", zh: "将 %{node} 的计时器设为 %{after} 后到期" }
edit.cut: { en: "The link from %{from} to %{to} is cut", zh: "切断从 %{from} 到 %{to} 的链路" }
edit.mend: { en: "The link from %{from} to %{to} is mended", zh: "修复从 %{from} 到 %{to} 的链路" }
edit.partition: { en: "The network divides: %{groups}", zh: "网络分区：%{groups}" }
edit.heal: { en: "The network heals: every link works again", zh: "网络恢复：所有链路重新连通" }
edit.calm: { en: "Everything is healed: nodes, clocks, disks and links", zh: "全部修复：节点、时钟、磁盘与链路" }
edit.flap: { en: "The link from %{from} to %{to} comes and goes: %{down} cut, %{up} open", zh: "从 %{from} 到 %{to} 的链路时断时续：断开 %{down}，连通 %{up}" }
edit.reorder: { en: "The network now lets %{value} of all messages be overtaken", zh: "网络的消息乱序率改为 %{value}" }
edit.workload: { en: "%{node} works by itself from now on", zh: "%{node} 开始产生持续负载" }
edit.workload.ended: { en: "%{node} invokes nothing more by itself", zh: "%{node} 停止产生持续负载" }
edit.patience: { en: "%{node} now asks another node after %{retry} and gives up after %{give_up}", zh: "%{node} 等待 %{retry} 后改问其他节点，%{give_up} 后放弃" }
edit.latency: { en: "Messages now take %{value}", zh: "消息延迟改为 %{value}" }
edit.link_latency: { en: "Messages from %{from} to %{to} now take %{value}", zh: "从 %{from} 到 %{to} 的消息延迟改为 %{value}" }
edit.loss: { en: "The network now loses %{value} of all messages", zh: "网络的消息丢失率改为 %{value}" }
edit.duplicate: { en: "The network now duplicates %{value} of all messages", zh: "网络的消息重复率改为 %{value}" }
edit.set: { en: "%{name} is now %{value}", zh: "“%{name}”改为 %{value}" }
edit.rule.off: { en: "A rule is switched off: %{rule}", zh: "去掉一条规则：%{rule}" }
edit.rule.on: { en: "A rule holds again. Without it: %{rule}", zh: "一条规则恢复生效。没有它时：%{rule}" }
edit.answer: { en: "A choice of %{node} is made by hand", zh: "人工决定 %{node} 的一次选择" }
edit.drop: { en: "Message %{message} is dropped", zh: "丢弃消息 %{message}" }
edit.hold: { en: "Message %{message} is held where it is", zh: "将消息 %{message} 扣留在原处" }
edit.release: { en: "Message %{message} goes on", zh: "放行消息 %{message}" }
edit.delay: { en: "Message %{message} is delayed by %{by}", zh: "将消息 %{message} 延迟 %{by}" }
edit.deliver: { en: "Message %{message} is delivered at once", zh: "令消息 %{message} 立即送达" }
edit.duplicate_message: { en: "Message %{message} is duplicated", zh: "复制消息 %{message}" }
edit.next.drop: { en: "The next %{message} from %{from} to %{to} is dropped", zh: "丢弃 %{from} 发往 %{to} 的下一条 %{message}" }
edit.next.hold: { en: "The next %{message} from %{from} to %{to} is held", zh: "扣留 %{from} 发往 %{to} 的下一条 %{message}" }
edit.next.release: { en: "The oldest held %{message} from %{from} to %{to} goes on", zh: "放行 %{from} 发往 %{to} 的最早一条被扣留的 %{message}" }
edit.next.delay: { en: "The next %{message} from %{from} to %{to} is delayed by %{by}", zh: "将 %{from} 发往 %{to} 的下一条 %{message} 延迟 %{by}" }
edit.next.deliver: { en: "The next %{message} from %{from} to %{to} is delivered at once", zh: "令 %{from} 发往 %{to} 的下一条 %{message} 立即送达" }
edit.next.duplicate: { en: "The next %{message} from %{from} to %{to} is duplicated", zh: "复制 %{from} 发往 %{to} 的下一条 %{message}" }

# The stage, the same for every protocol
kernel.status.absent: { en: "Not taking part", zh: "未加入" }
kernel.status.crashed: { en: "Crashed", zh: "已崩溃" }
message.request: { en: "client request", zh: "客户端请求" }
message.response: { en: "response", zh: "答复" }
message.says.request: { en: "A client asks for something.", zh: "客户端提出请求。" }
message.says.response: { en: "The answer to a client.", zh: "给客户端的答复。" }
message.any: { en: "message", zh: "消息" }

# Operations on the key-value store
kv.read: { en: "%{key} ?", zh: "%{key} ?" }
kv.read.value: { en: "%{key} → %{value}", zh: "%{key} → %{value}" }
kv.read.nothing: { en: "%{key} → ∅", zh: "%{key} → ∅" }
kv.write: { en: "%{key} ← %{value}", zh: "%{key} ← %{value}" }
kv.cas: { en: "%{key}: %{old} ⇒ %{new}", zh: "%{key}: %{old} ⇒ %{new}" }
kv.cas.refused: { en: "%{key} ≠ %{old} ⇏ %{new}", zh: "%{key} ≠ %{old} ⇏ %{new}" }
kv.append: { en: "%{key} ← …, %{value}", zh: "%{key} ← …, %{value}" }
transaction.aborted: { en: "aborted: %{operation}", zh: "已中止：%{operation}" }
kv.wrong_kind: { en: "%{operation}: wrong type of value", zh: "%{operation}：值的类型不符" }

# Parameters that every protocol has
parameter.switch.off: { en: "off", zh: "关" }
parameter.switch.on: { en: "on", zh: "开" }
parameter.nodes: { en: "Nodes", zh: "节点数" }
parameter.clients: { en: "Clients", zh: "客户端数" }
parameter.seed: { en: "Seed", zh: "种子" }
parameter.latency: { en: "Latency, one way", zh: "单程延迟" }
parameter.loss: { en: "Messages lost", zh: "消息丢失率" }
parameter.duplicate: { en: "Messages duplicated", zh: "消息重复率" }
parameter.reorder: { en: "Reordering", zh: "乱序率" }
parameter.client_retry: { en: "Clients retry after", zh: "客户端重试间隔" }
parameter.client_give_up: { en: "Clients give up after", zh: "客户端放弃时限" }

# Answers to "why"
why.down: { en: "Down: %{nodes}", zh: "已停机：%{nodes}" }
why.paused: { en: "Paused: %{nodes}", zh: "已暂停：%{nodes}" }
why.cut_off: { en: "The network lets no question and answer pass between %{node} and: %{nodes}", zh: "%{node} 与以下节点之间无法一问一答，网络不通：%{nodes}" }
why.is_paused: { en: "%{node} is paused", zh: "%{node} 已暂停" }
why.no_answer: { en: "%{client} has no answer yet: %{operation}", zh: "%{client} 尚未得到答复：%{operation}" }
why.asked: { en: "Invoked at %{time} and sent %{attempts} times so far; %{client} now turns to %{target}", zh: "%{time} 发起，至今共发送 %{attempts} 次；%{client} 现在询问 %{target}" }
why.travels: { en: "A %{message} from %{from} to %{to} is under way and arrives at %{time}", zh: "从 %{from} 到 %{to} 的%{message}正在途中，%{time} 到达" }
why.lost: { en: "A %{message} from %{from} to %{to} is under way and will be lost at %{time}", zh: "从 %{from} 到 %{to} 的%{message}正在途中，将在 %{time} 丢失" }
why.held: { en: "A %{message} from %{from} to %{to} has been held since %{time}", zh: "从 %{from} 到 %{to} 的%{message}自 %{time} 起被扣留" }

# The parts of consensus, as names beside those of a protocol's own properties
part.validity: { en: "validity", zh: "有效性" }
part.agreement: { en: "agreement", zh: "协定性" }
part.integrity: { en: "integrity", zh: "完整性" }
part.termination: { en: "termination", zh: "终止性" }

# Consensus on a single value: what clients propose, and what is promised
consensus.propose: { en: "propose %{value}", zh: "提议 %{value}" }
consensus.decided: { en: "propose %{value} → %{decided}", zh: "提议 %{value} → %{decided}" }
consensus.agreement: { en: "Agreement", zh: "协定性" }
consensus.agreement.says: { en: "No two processes decide differently, those included that have crashed since.", zh: "任何两个进程都不会作出不同的决定，包括此后已崩溃的进程。" }
consensus.validity: { en: "Validity", zh: "有效性" }
consensus.validity.says: { en: "Only a value that was proposed is decided.", zh: "只有被提议过的值才会被决定。" }
consensus.integrity: { en: "Integrity", zh: "完整性" }
consensus.integrity.says: { en: "No process decides on one value and later on another, not even after a restart.", zh: "任何进程都不会先后作出不同的决定，重启之后也不会。" }
consensus.termination: { en: "Termination", zh: "终止性" }
consensus.termination.says: { en: "Once faults stop and a majority is connected, every process that is up decides, if anything was proposed.", zh: "故障停止且多数派连通之后，只要有值被提议，每个运行中的进程最终都会作出决定。" }
consensus.why.patience: { en: "%{client} asks another node after %{retry} without an answer, and gives up after %{give_up}", zh: "%{client} 若 %{retry} 内没有答复就询问另一个节点，%{give_up} 后放弃" }
consensus.why.knows: { en: "%{node} has decided on %{value}", zh: "%{node} 已决定为 %{value}" }

# The board of copies
copies.title: { en: "Copies", zh: "副本" }

# Where any node answers
why.answers_alone: { en: "A node answers from its own copy, without asking any other. Only the way between it and the client can delay that.", zh: "节点根据自己的副本作答，无须询问其他节点。只有它与客户端之间的链路会造成延迟。" }
parameter.servers: { en: "Servers", zh: "服务器数" }
kernel.ordered: { en: "An order is given", zh: "下达了一条指令" }
