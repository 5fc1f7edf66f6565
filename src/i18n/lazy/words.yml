because.answered: { en: "%{node} answered it at %{time}", zh: "%{node} 于 %{time} 答复" }
because.broken: { en: "Broken at %{time}: %{property}", zh: "在 %{time} 被违反：%{property}" }
because.failed.rule: { en: "What failed takes no effect, and the judges leave it out.", zh: "失败的操作不产生任何效果，判定时不计入。" }
because.failed: { en: "%{operation} of %{client} took no effect", zh: "%{client} 的 %{operation} 没有生效" }
because.first: { en: "In an order that explains everything it comes first", zh: "在能解释一切的次序中，它排在最前" }
because.fits: { en: "%{operation} of %{client} fits everything that had been seen by then", zh: "%{client} 的 %{operation} 与当时已见的一切相符" }
because.follows: { en: "In an order that explains everything it comes right after %{operation} of %{client}, invoked at %{from}", zh: "在能解释一切的次序中，它紧接在 %{client} 于 %{from} 发起的 %{operation} 之后" }
because.is-down: { en: "%{node} is down then", zh: "%{node} 当时已停机" }
because.last: { en: "The last turning point at %{node} before, at %{time}: %{event}", zh: "%{node} 此前最近的关键事件，%{time}：%{event}" }
because.misfits: { en: "No order explains %{operation} of %{client}", zh: "任何次序都无法解释 %{client} 的 %{operation}" }
because.rule-off: { en: "A rule is switched off in this run: %{rule}", zh: "此次模拟去掉了一条规则：%{rule}" }
because.spoilt: { en: "%{operation} of %{client} need not be to blame: what had been seen before contradicts itself already", zh: "问题未必出在 %{client} 的 %{operation}：此前所见已自相矛盾" }
because.stale: { en: "%{operation} of %{client} is stale: the value had been replaced before it began", zh: "%{client} 的 %{operation} 读到了过期的值：该值在读取开始前已被替换" }
because.stands-in: { en: "%{node} is then: %{role}, %{badge}", zh: "%{node} 当时为：%{role}，%{badge}" }
because.stands: { en: "%{node} is then: %{role}", zh: "%{node} 当时为：%{role}" }
because.undecided: { en: "There are too many orders to tell whether %{operation} of %{client} fits", zh: "可能的次序太多，来不及判断 %{client} 的 %{operation} 是否相符" }
because.unknown.rule: { en: "It may have taken effect at any time since, may yet, or never will; the judges allow each.", zh: "它可能已在此后任意时刻生效，可能仍会生效，也可能永远不会；判定时各种情况都予以允许。" }
because.unknown: { en: "%{client} gave up on %{operation} and does not know what became of it", zh: "%{client} 放弃了 %{operation}，不知其结果如何" }

caption.break: { en: "Goal: break “%{name}”", zh: "目标：打破“%{name}”" }
caption.broken: { en: "Goal reached: “%{name}” is broken", zh: "目标达成：“%{name}”已被打破" }
caption.goal: { en: "Goal: %{name}", zh: "目标：%{name}" }
caption.reached: { en: "Goal reached: %{name}", zh: "目标达成：%{name}" }
caption.unknown: { en: "There is no goal “%{goal}” in this run. There are: %{known}.", zh: "此次模拟没有名为“%{goal}”的目标。可用的有：%{known}。" }

board.caption: { en: "What each node holds", zh: "各节点持有的内容" }
board.empty: { en: "Nothing has been written here yet.", zh: "这里还没有写入任何内容。" }
board.more-columns: { en: "Columns left out: %{count}.", zh: "未列出的列：%{count} 个。" }
board.more-rows: { en: "Nodes left out: %{count}.", zh: "未列出的节点：%{count} 个。" }
crowd.counted: { en: "Messages between the nodes of a crowd are counted, not listed:", zh: "节点众多时，节点之间的消息只计数，不逐条列出：" }
crowd.flows: { en: "Flows", zh: "消息流" }
crowd.flows-say: { en: "Messages in flight: %{count}. Arrows show them from ninth to ninth, the widest %{most}; numbers count those that stay inside.", zh: "在途消息：%{count} 条。箭头表示九个区域之间的消息，最粗的为 %{most} 条；数字是区域内部的消息数。" }
crowd.sampled: { en: "Shown: %{shown} of %{total} nodes, those that clients ask and some that do not run. Select a node to add the way on which it has heard.", zh: "仅显示 %{total} 个节点中的 %{shown} 个：客户端所询问的节点，以及部分未运行的节点。选中一个节点，可加入它获知消息的路径。" }
crowd.aspect: { en: "Colours", zh: "颜色" }
crowd.all: { en: "Show all", zh: "显示全部" }
crowd.curve: { en: "%{what}: %{count} of %{total}", zh: "%{what}：%{total} 个中有 %{count} 个" }
crowd.find: { en: "Find a node", zh: "查找节点" }
crowd.look: { en: "How it is now", zh: "当前状态" }
crowd.nearer: { en: "Closer", zh: "放大" }
crowd.nobody: { en: "Nobody is selected", zh: "未选中任何节点" }
crowd.node: { en: "%{node}: %{what}", zh: "%{node}：%{what}" }
crowd.theory: { en: "dashed: theory", zh: "虚线：理论" }
crowd.walk: { en: "Nodes; arrow keys go from one to the next", zh: "节点；用方向键逐个移动" }
dialog.close: { en: "Close", zh: "关闭" }
dialog.copied: { en: "Copied.", zh: "已复制。" }
dialog.copy-failed: { en: "The browser refused to copy. The text is selected: press Ctrl+C or ⌘C.", zh: "浏览器拒绝复制。文本已选中，请按 Ctrl+C 或 ⌘C。" }

dials.empty: { en: "This run has nothing to adjust.", zh: "此次模拟没有可调参数。" }
dials.from: { en: "%{label}, least", zh: "%{label}，下限" }
dials.latency-hint: { en: "For example 10ms, or 10ms..20ms for a range.", zh: "例如 10ms；范围写作 10ms..20ms。" }
dials.live: { en: "During the run", zh: "模拟过程中可调" }
dials.new-seed: { en: "Another seed", zh: "换一个种子" }
dials.number-hint: { en: "%{min} to %{max}", zh: "%{min} 至 %{max}" }
dials.range-join: { en: "to", zh: "至" }
dials.start-note: { en: "Changing one of these starts a new run.", zh: "修改其中任何一项都会开始新的模拟。" }
dials.start: { en: "At the start", zh: "启动时设定" }
dials.until: { en: "%{label}, greatest", zh: "%{label}，上限" }
diagram.clients: { en: "Clients", zh: "客户端" }
diagram.columns: { en: "Processes that are shown", zh: "显示的进程" }
diagram.enlarge: { en: "Enlarge", zh: "放大显示" }
diagram.farther: { en: "Zoom out", zh: "缩小" }
diagram.hint: { en: "Point at an event: what happened before it is drawn solid, what followed from it dashed. Arrow keys go from event to event, Enter takes the run there.", zh: "指向一个事件：先于它发生的以实线显示，由它引起的以虚线显示。方向键在事件间移动，回车键使模拟跳到该处。" }
diagram.label: { en: "Space-time diagram: time downward, a column for each process", zh: "时空图：时间向下，每个进程一列" }
diagram.local: { en: "Timers", zh: "计时器" }
diagram.messages: { en: "Messages", zh: "消息" }
diagram.nearer: { en: "Zoom in", zh: "放大" }
diagram.true-time: { en: "True time", zh: "真实时间" }
effect.amount: { en: "Milliseconds", zh: "毫秒" }
effect.apply: { en: "Apply", zh: "应用" }
effect.back: { en: "Clock set back by", zh: "时钟拨慢" }
effect.forward: { en: "Clock set forward by", zh: "时钟拨快" }
effect.kind: { en: "What", zh: "故障" }
effect.node: { en: "Node", zh: "节点" }
effect.slow-disk: { en: "Slow disk: each forced write takes", zh: "磁盘缓慢：每次强制写入需" }
effect.slow: { en: "Slow node: each event takes", zh: "节点缓慢：处理每个事件需" }
effect.tear-disk: { en: "Crash that tears its last writes", zh: "崩溃并丢失最后几次写入" }
effect.title: { en: "Slowness, disks and clocks", zh: "缓慢、磁盘与时钟" }
effect.writes: { en: "Writes", zh: "写入次数" }
embed.copy-element: { en: "Copy the element", zh: "复制元素" }
embed.copy-iframe: { en: "Copy the iframe", zh: "复制 iframe" }
embed.element-why: { en: "Adjusts its height and answers to messages of the page.", zh: "自动调整高度，并可响应网页发来的消息。" }
embed.element: { en: "For pages that may run scripts", zh: "适用于可运行脚本的网页" }
embed.frame-title: { en: "Consistory: %{title}", zh: "Consistory：%{title}" }

embed.iframe-why: { en: "A plain iframe; learning platforms accept it.", zh: "普通的 iframe，教学平台均可使用。" }
embed.iframe: { en: "For any page or course site", zh: "适用于任何网页或课程平台" }
embed.intro: { en: "Puts this run into a page of your own: the stage, the timeline and one row of controls.", zh: "把此次模拟放进自己的网页：包含舞台、时间线和一行控件。" }
embed.goal: { en: "Goal to show", zh: "显示目标" }
embed.no-goal: { en: "None", zh: "无" }
embed.story: { en: "Show the story under the stage", zh: "在舞台下方显示讲解" }
embed.title: { en: "Embed this run", zh: "嵌入此次模拟" }
faults.align: { en: "Align timers", zh: "对齐计时器" }
faults.cut: { en: "Cut %{from} → %{to}", zh: "切断 %{from} → %{to}" }
faults.divide-needs: { en: "Use at least two groups.", zh: "请至少使用两个组。" }
faults.divide: { en: "Divide the network", zh: "分割网络" }
faults.everyone: { en: "reaches everyone", zh: "可达所有节点" }
faults.from: { en: "From", zh: "从" }
faults.group-of: { en: "Group of %{process}", zh: "%{process} 所在分组" }
faults.group: { en: "Group %{number}", zh: "第 %{number} 组" }
faults.heal: { en: "Heal the network", zh: "恢复网络" }
faults.healed: { en: "The network is whole: nothing is cut.", zh: "网络完好：没有任何切断。" }
faults.links-why: { en: "A ticked box cuts that direction: from the row's process to the column's.", zh: "勾选即切断该方向：从所在行的进程到所在列的进程。" }
faults.links: { en: "Links", zh: "链路" }
faults.network: { en: "Network", zh: "网络" }
faults.no-dials: { en: "This run has no network dials.", zh: "此次模拟没有网络参数。" }

faults.no-nodes: { en: "This run has no nodes.", zh: "此次模拟没有节点。" }
faults.nodes: { en: "Nodes", zh: "节点" }
faults.only-one: { en: "One node has nobody to be cut off from.", zh: "只有一个节点，没有可切断的对象。" }
faults.partition-why: { en: "Give each node and client a group. Messages pass only inside a group.", zh: "为每个节点和客户端指定分组。消息只能在组内传递。" }
faults.partition: { en: "Partition", zh: "分区" }
faults.process: { en: "%{process}", zh: "%{process}" }
faults.sections: { en: "Kinds of faults", zh: "故障类型" }
faults.spread: { en: "Spread timers", zh: "错开计时器" }
faults.storm: { en: "Storm", zh: "随机故障" }
faults.title: { en: "Faults", zh: "故障" }
help.align: { en: "Align the timers: votes split", zh: "对齐计时器：选票被瓜分" }
help.cards-does: { en: "Move to a neighbouring card; Enter opens its actions", zh: "移到相邻卡片；回车键打开其操作" }
help.cards: { en: "Arrow keys on a card", zh: "卡片上的方向键" }
help.does: { en: "What it does", zh: "作用" }
help.grab-card: { en: "Drag a card across to the other side: it joins that side of a partition.", zh: "把卡片拖到另一侧：它会加入该侧的分区。" }
help.grab-link: { en: "Drag a card onto another: cut the link between them, one way or both.", zh: "把一张卡片拖到另一张上：单向或双向切断两者间的链路。" }
help.grab-message: { en: "Select a message: drop it, hold it, delay it or deliver it at once.", zh: "选中消息：可丢弃、扣留、延迟或立即送达。" }
help.grab-timeline: { en: "Drag along the timeline: go to any moment. Acting there grows a branch.", zh: "沿时间线拖动：到达任意时刻。在那里操作会产生新分支。" }
help.grab-twin: { en: "Each of these has a button: in “Faults”, in “Details” or beside the timeline.", zh: "以上操作都有对应按钮，位于“故障”“详情”或时间线旁。" }

help.grab-wall: { en: "Draw a line across the empty stage: a wall divides nodes and clients by where they stand. With a finger, hold first.", zh: "在舞台空白处画线：形成一道墙，按所在位置把节点和客户端分开。用手指时先按住。" }
help.grab: { en: "What can be grabbed", zh: "可以拖动的对象" }
help.help: { en: "This help", zh: "打开帮助" }
help.intro: { en: "Every node is a card; messages fly between them. The run is a simulation in virtual time: stop it, step it, change it, go back and try something else.", zh: "每张卡片是一个节点，消息在节点间传递。模拟在虚拟时间中进行：可以停止、单步、干预，也可以回到过去另作尝试。" }
help.jump: { en: "Previous or next notable event", zh: "上一个或下一个关键事件" }
help.key: { en: "Key", zh: "按键" }
help.keys: { en: "Keys", zh: "按键" }
help.lines: { en: "From line to line of the story or the events", zh: "在讲解或事件的各行间移动" }
help.motion-why: { en: "Messages jump to their half-way and arrival instead of gliding.", zh: "消息直接跳到中点和终点，不再滑动。" }
help.motion: { en: "Less motion", zh: "减少动画" }
help.play: { en: "Play or pause", zh: "播放或暂停" }
help.request: { en: "Send a client request", zh: "发送客户端请求" }
help.restart: { en: "Restart the leader", zh: "重启领导者" }
help.screen: { en: "Full screen, and back", zh: "进入或退出全屏" }
help.shift: { en: "Shift", zh: "Shift" }
help.single-keys-why: { en: "Switch off where they disturb speech input or other tools.", zh: "若干扰语音输入或其他工具，可将其关闭。" }
help.single-keys: { en: "Single-letter keys", zh: "单字母快捷键" }
help.space: { en: "Space", zh: "空格" }
help.speed: { en: "Slower or faster", zh: "减速或加速" }
help.spread: { en: "Spread the timers: one node wins", zh: "错开计时器：单个节点胜出" }
help.step: { en: "One event back or forward", zh: "后退或前进一个事件" }
help.title: { en: "Help", zh: "帮助" }
history.caption: { en: "Operations of the clients", zh: "客户端操作" }
history.client: { en: "Client", zh: "客户端" }
history.empty: { en: "No client has asked for anything yet. “Request” sends a first operation.", zh: "客户端尚未发出任何请求。点击“请求”发送第一个操作。" }
history.failed: { en: "failed", zh: "失败" }
history.interval: { en: "%{from} – %{until}", zh: "%{from} – %{until}" }
history.no-clients: { en: "This run has no clients.", zh: "此次模拟没有客户端。" }
history.ok: { en: "ok", zh: "成功" }
history.open-interval: { en: "%{from} – …", zh: "%{from} – …" }

history.operation: { en: "Operation", zh: "操作" }
history.pending: { en: "pending", zh: "等待中" }
history.state: { en: "State", zh: "状态" }
history.time: { en: "From, until", zh: "起止时间" }
history.unknown: { en: "unknown", zh: "未知" }
kept.long-lost: { en: "This run is too long for an address (%{count} characters), and this browser keeps nothing for the page: the address opens only its beginning. “Share link” has it as a text.", zh: "此次模拟过长，无法放入网址（%{count} 个字符），且此浏览器不为本页保存数据：该网址只能打开模拟的开头。可在“分享链接”中复制其文本。" }
kept.long: { en: "This run is too long for an address (%{count} characters): elsewhere the address opens only its beginning. This device keeps all of it, and “Share link” has it as a text.", zh: "此次模拟过长，无法放入网址（%{count} 个字符）：在别处，该网址只能打开模拟的开头。本设备保存了全部内容，也可在“分享链接”中复制其文本。" }
share.branch: { en: "The link carries branch %{number} of %{count}: %{label}. The others stay on this device.", zh: "链接包含第 %{number} 个分支（共 %{count} 个）：%{label}。其余分支保留在本设备上。" }
request.any: { en: "whom it believes to lead", zh: "它认为的领导者" }
request.client: { en: "Client", zh: "客户端" }
request.examples: { en: "Examples", zh: "示例" }
request.no-clients: { en: "This run has no clients, so nobody can ask.", zh: "此次模拟没有客户端，无法发送请求。" }
request.operation: { en: "Operation", zh: "操作" }
request.send: { en: "Send", zh: "发送" }

request.target: { en: "Asks first", zh: "首先询问的节点" }
request.title: { en: "Clients", zh: "客户端" }
rules.breaks: { en: "Then this can fail: %{property}", zh: "此时可能失效：%{property}" }
rules.cancel: { en: "Cancel", zh: "取消" }
rules.caught: { en: "This is the shortest run that was found. Its next event breaks “%{property}”: go one event forward.", zh: "这是找到的最短过程。下一个事件将违反“%{property}”：请前进一个事件。" }
rules.find: { en: "Find what goes wrong", zh: "找出会出什么错" }
rules.from-start: { en: "From the start", zh: "从头开始就这样" }
rules.from-start-on: { en: "From the start without it", zh: "从头开始就不这样" }
rules.hunt-all: { en: "Tries run after run with random faults. With every rule kept, nothing should be found.", zh: "逐次尝试带随机故障的模拟。所有规则都生效时，应当找不到错误。" }
rules.hunt-off: { en: "Tries run after run with random faults, lets happen what is switched on above, and opens the shortest run that breaks something.", zh: "逐次尝试带随机故障的模拟，让上面开启的事情发生，并打开最短的一个出错过程。" }
rules.hunt: { en: "What can go wrong?", zh: "会出什么错？" }
rules.intro: { en: "The nodes keep the rules of the protocol, unless you let one of these things happen: see why each rule is there.", zh: "节点遵守协议的规则，除非让下面某件事发生：看看每条规则为何存在。" }
rules.nothing: { en: "%{count} runs were tried, and nothing was broken. That is no proof.", zh: "已尝试 %{count} 次模拟，没有发现错误。但这不是证明。" }
rules.searching: { en: "Runs tried so far: %{count}", zh: "已尝试 %{count} 次模拟" }
rules.shrinking: { en: "Something broke. Looking for a shorter run; edits left: %{count}", zh: "发现错误。正在寻找更短的过程，目前剩余 %{count} 步操作" }
rules.title: { en: "Rules of the protocol", zh: "协议的规则" }
share.copy-link: { en: "Copy the link", zh: "复制链接" }
share.copy-scenario: { en: "Copy as scenario", zh: "复制为场景" }
share.copy-short: { en: "Copy the link for chats", zh: "复制聊天用链接" }
share.intro: { en: "The link holds the whole run: every edit, the seed and the present moment. Whoever opens it sees exactly this.", zh: "链接包含整个模拟：每次操作、种子和当前时刻。任何人打开都会看到完全相同的内容。" }
share.length: { en: "%{count} characters", zh: "%{count} 个字符" }
share.link: { en: "Link", zh: "链接" }
share.open-empty: { en: "Paste a link or a scenario first.", zh: "请先粘贴链接或场景文本。" }
share.open-label: { en: "Paste a link or a scenario", zh: "粘贴链接或场景文本" }
share.open-title: { en: "Open a run", zh: "打开模拟" }
share.open: { en: "Open", zh: "打开" }
share.scenario-why: { en: "The same run as text, for the command line, a lesson or a test.", zh: "以文本表示的同一模拟，可用于命令行、课程或测试。" }
share.scenario: { en: "As a scenario", zh: "场景文本" }
share.short-why: { en: "For applications that cut a link at “#”.", zh: "适用于会在“#”处截断链接的应用。" }
share.short: { en: "Link for chats", zh: "聊天用链接" }
share.title: { en: "Share this run", zh: "分享此次模拟" }
stage.arrives: { en: "arrives at %{time}", zh: "%{time} 到达" }
stage.held: { en: "held since %{time}", zh: "自 %{time} 起被扣留" }
stage.lost: { en: "lost at %{time}", zh: "%{time} 丢失" }
stage.more-messages: { en: "and %{count} more", zh: "另有 %{count} 条" }
stage.no-messages: { en: "No message is on its way at this moment. Play or step on to see the next ones.", zh: "此刻没有在途消息。继续播放或单步前进即可看到。" }
status.crashed: { en: "Crashed", zh: "已崩溃" }
status.paused: { en: "Paused", zh: "已暂停" }

status.up: { en: "Running", zh: "运行中" }
unit.milliseconds: { en: "ms", zh: "毫秒" }
unit.percent: { en: "%", zh: "%" }


# Verdicts
verdict.linearizable: { en: "Linearizable", zh: "线性一致" }
verdict.linearizable.says: { en: "Each operation takes effect at one instant between its invocation and its end.", zh: "每个操作都在其发起与结束之间的某一瞬间生效。" }
verdict.sequential: { en: "Sequential", zh: "顺序一致" }
verdict.sequential.says: { en: "One order of all operations explains them, and keeps each client's own order.", zh: "存在一个包含所有操作的次序能解释全部结果，并保持每个客户端自身的次序。" }
verdict.causal: { en: "Causal", zh: "因果一致" }
verdict.causal.says: { en: "Each client sees all writes in an order that keeps what may have caused what.", zh: "每个客户端看到的所有写入的次序都保持可能的因果关系。" }
verdict.pram: { en: "PRAM", zh: "PRAM" }
verdict.pram.says: { en: "Each client sees all writes, those of every client in that client's order.", zh: "每个客户端都能看到所有写入，其中同一客户端的写入保持其自身次序。" }
verdict.read-your-writes: { en: "Read your writes", zh: "读己之写" }
verdict.read-your-writes.says: { en: "A read reflects what its own client wrote before.", zh: "读取能反映本客户端此前的写入。" }
verdict.monotonic-reads: { en: "Monotonic reads", zh: "单调读" }
verdict.monotonic-reads.says: { en: "A client's reads of a key never go back to an earlier state.", zh: "同一客户端对同一键的读取不会退回到更早的状态。" }
verdict.monotonic-writes: { en: "Monotonic writes", zh: "单调写" }
verdict.monotonic-writes.says: { en: "Nobody sees a later write of a client and then not an earlier one.", zh: "没有客户端在看到某客户端较晚的写入之后，又看不到它较早的写入。" }
verdict.writes-follow-reads: { en: "Writes follow reads", zh: "写跟随读" }
verdict.writes-follow-reads.says: { en: "Nobody sees a write and then not one that its client had read before.", zh: "没有客户端在看到某个写入之后，又看不到其客户端此前读到过的写入。" }
verdict.eventual: { en: "Eventual convergence", zh: "最终收敛" }
verdict.eventual.says: { en: "Once every write has ended, the clients' last reads agree.", zh: "所有写入结束之后，各客户端最后的读取彼此一致。" }
model.strict-serializable: { en: "Strict serializable", zh: "严格可串行化" }
model.strict-serializable.says: { en: "One order of all committed transactions explains them, and keeps real time.", zh: "存在一个包含所有已提交事务的次序能解释全部结果，并保持实时先后关系。" }
model.serializable: { en: "Serializable", zh: "可串行化" }
model.serializable.says: { en: "Some order of all committed transactions explains them, whatever real time was.", zh: "存在某个包含所有已提交事务的次序能解释全部结果，而不论其实时先后关系。" }
model.snapshot-isolation: { en: "Snapshot isolation", zh: "快照隔离" }
model.snapshot-isolation.says: { en: "Each transaction reads one snapshot of what was committed, and no two that overlap write the same key.", zh: "每个事务只读取已提交数据的一个快照，且时间上重叠的事务不会写同一个键。" }
model.read-committed: { en: "Read committed", zh: "读已提交" }
model.read-committed.says: { en: "Nobody reads what was aborted or overwritten by its own writer, nor does information flow in a circle.", zh: "没有事务读到已中止的写入，或写入者自己后来又覆盖的中间值；事务之间的信息流动也不成环。" }
model.read-uncommitted: { en: "Read uncommitted", zh: "读未提交" }
model.read-uncommitted.says: { en: "The writes of two transactions are not interleaved.", zh: "两个事务的写入不会相互交错。" }
verdict.although: { en: "%{client} did %{operation} from %{from} to %{until}, although %{others}", zh: "%{client} 于 %{from} 至 %{until} 执行 %{operation}，然而%{others}" }
verdict.alone: { en: "%{client} did %{operation} from %{from} to %{until}, which no order explains", zh: "%{client} 于 %{from} 至 %{until} 执行 %{operation}，没有任何次序能解释" }
verdict.had: { en: "%{client} had done %{operation} by %{until}", zh: "%{client} 在 %{until} 之前已完成 %{operation}" }
verdict.meanwhile: { en: "%{client} was doing %{operation} since %{from}", zh: "%{client} 自 %{from} 起正在执行 %{operation}" }
verdict.list: { en: "%{one}, and %{other}", zh: "%{one}，且 %{other}" }
verdict.witness: { en: "An order that explains what everybody saw:", zh: "能解释所有客户端所见的一个次序：" }
verdict.witness-of: { en: "An order that explains what %{client} saw:", zh: "能解释 %{client} 所见的一个次序：" }
verdict.place: { en: "%{place} of %{count}: %{client}, %{operation}", zh: "第 %{place} 步，共 %{count} 步：%{client}，%{operation}" }
verdict.play: { en: "Play the order", zh: "播放此次序" }
verdict.along: { en: "Place in the order", zh: "次序中的位置" }
verdict.open: { en: "now", zh: "现在" }
verdict.title: { en: "What the clients saw", zh: "客户端所见" }
verdict.judging: { en: "Judging what the clients saw…", zh: "正在判定客户端所见……" }
verdict.holds: { en: "holds", zh: "成立" }
verdict.fails: { en: "fails", zh: "不成立" }
verdict.undecided: { en: "undecided", zh: "未能判定" }
verdict.not-yet: { en: "not yet", zh: "尚未" }
verdict.because.empty: { en: "There is nothing to judge: no operation took effect.", zh: "没有可判定的内容：没有操作生效。" }
verdict.because.other-object: { en: "This model is not about what the clients share here.", zh: "此模型不适用于客户端在此共享的对象。" }
verdict.because.budget: { en: "There are too many possible orders to try them all.", zh: "可能的次序太多，无法逐一尝试。" }
verdict.because.ambiguous: { en: "Several operations can have led to what was seen, in too many ways to try each.", zh: "所见结果可能来自多个操作，组合太多，无法逐一尝试。" }
verdict.because.not-yet: { en: "The last reads do not agree yet on what was written; later ones may.", zh: "最后的读取对写入的结果尚不一致，之后的读取仍可能一致。" }
verdict.and: { en: ", ", zh: "、" }
verdict.summary: { en: "Holds: %{strongest}, and all below. Fails: %{weakest}, and all above.", zh: "成立：%{strongest}及其下各项。不成立：%{weakest}及其上各项。" }
verdict.summary-all: { en: "Holds: %{strongest}, and so everything below.", zh: "成立：%{strongest}，因而其下各项也成立。" }
verdict.summary-open: { en: "Nothing can be decided yet.", zh: "目前还无法判定。" }
verdict.summary-none: { en: "Fails even: %{weakest}.", zh: "就连%{weakest}也不成立。" }
verdict.conflict: { en: "No order explains this, whatever else happened.", zh: "无论其他操作如何发生，都没有次序能解释这一点。" }
verdict.marked: { en: "The operations are marked below", zh: "相关操作已在下方标出" }
history.go: { en: "Go to its invocation", zh: "跳转到其发起时刻" }
history.fault-crash: { en: "%{node} is down", zh: "%{node} 已停机" }
history.fault-pause: { en: "%{node} is paused", zh: "%{node} 已暂停" }
history.fault-partition: { en: "the network is divided", zh: "网络已分区" }
history.fault-slow: { en: "%{node} is slow", zh: "%{node} 运行缓慢" }
history.fault-slow-disk: { en: "the disk of %{node} is slow", zh: "%{node} 的磁盘缓慢" }
history.fault-cut: { en: "a link of %{node} is cut", zh: "%{node} 的一条链路已切断" }

share.export-title: { en: "As a file", zh: "导出为文件" }
share.export-why: { en: "The stage as it is now and the whole run as pictures; the whole run for other tools.", zh: "将当前舞台与整个模拟导出为图片；或将整个模拟导出供其他工具使用。" }
share.export-stage-svg: { en: "Stage (SVG)", zh: "舞台（SVG）" }
share.export-stage-png: { en: "Stage (PNG)", zh: "舞台（PNG）" }
share.export-diagram-svg: { en: "Space-time (SVG)", zh: "时空图（SVG）" }
share.export-diagram-png: { en: "Space-time (PNG)", zh: "时空图（PNG）" }
share.export-jsonl: { en: "JSON lines", zh: "JSON 行" }
share.export-shiviz: { en: "ShiViz log", zh: "ShiViz 日志" }
share.export-mermaid: { en: "Mermaid diagram", zh: "Mermaid 图" }
inspector.why-so: { en: "Why, and why not", zh: "原因分析" }
inspector.since: { en: "Show the event that made it so", zh: "查看导致此状态的事件" }
link.both: { en: "both ways", zh: "双向" }
link.down: { en: "Cut for (ms)", zh: "断开（毫秒）" }
link.flap: { en: "A link that comes and goes", zh: "时断时续的链路" }
link.flaps: { en: "Let it flap", zh: "开始时断时续" }
link.from: { en: "From", zh: "从" }
link.latency: { en: "Travel time of one link", zh: "单条链路的延迟" }
link.one: { en: "one way", zh: "单向" }
link.time: { en: "Milliseconds", zh: "毫秒" }
link.to: { en: "To", zh: "到" }
link.up: { en: "Open for (ms)", zh: "连通（毫秒）" }
link.way: { en: "Direction", zh: "方向" }
request.by-hand: { en: "One request", zh: "单个请求" }
request.by-themselves: { en: "Work by themselves", zh: "持续负载" }
shape.alone: { en: "One node alone", zh: "一个节点断网" }
shape.bridge: { en: "Two sides with a bridge", zh: "两侧由一个节点相连" }
shape.chain: { en: "A chain: chained connectivity", zh: "链式：首尾相接" }
shape.halves: { en: "A majority and the rest", zh: "多数派与其余节点" }
shape.kind: { en: "Shape", zh: "拓扑" }
shape.node: { en: "Around or from", zh: "中心或起点" }
shape.star: { en: "A star: only one node reaches all (quorum loss)", zh: "星形：仅一个节点可达全部（失去法定人数）" }
shape.title: { en: "A known shape", zh: "典型拓扑" }
storm.begin: { en: "Begin the storm", zh: "开始随机故障" }
storm.calm: { en: "Heal everything", zh: "全部修复" }
storm.end: { en: "End the storm", zh: "结束随机故障" }
storm.every.long: { en: "1 to 3 s", zh: "1 至 3 秒" }
storm.every.medium: { en: "200 to 600 ms", zh: "200 至 600 毫秒" }
storm.every.short: { en: "50 to 200 ms", zh: "50 至 200 毫秒" }
storm.every: { en: "A fault every", zh: "故障间隔" }
storm.faults: { en: "Faults in all", zh: "故障总数" }
storm.lasting.long: { en: "1 to 3 s", zh: "1 至 3 秒" }
storm.lasting.medium: { en: "200 to 900 ms", zh: "200 至 900 毫秒" }
storm.lasting.short: { en: "50 to 200 ms", zh: "50 至 200 毫秒" }
storm.lasting: { en: "Each lasts", zh: "每次持续" }
storm.spare.majority: { en: "a majority stays whole", zh: "保留多数派" }
storm.spare.nobody: { en: "anything may happen", zh: "不作限制" }
storm.spare: { en: "Limit", zh: "影响范围" }
storm.title: { en: "Random faults", zh: "随机故障" }
storm.why: { en: "Crashes, pauses, partitions, cut links, slow nodes, wrong clocks and loss, drawn from the seed. Each ends by itself; the same seed brings the same storm.", zh: "崩溃、暂停、分区、断链、缓慢、时钟偏差与丢包，均由种子决定。每次故障自行结束；同一种子产生同样的故障序列。" }
workload.any: { en: "any, drawn anew", zh: "随机抽取" }
workload.append: { en: "Appends", zh: "追加" }
workload.cannot: { en: "not possible here", zh: "此协议不支持" }
workload.cas: { en: "Compare and set", zh: "比较并设置" }
workload.every: { en: "one begins every (open loop)", zh: "每隔一段时间发起（开环）" }
workload.everyone: { en: "all clients", zh: "所有客户端" }
workload.give-up: { en: "Gives up after (ms)", zh: "放弃前等待（毫秒）" }
workload.keys: { en: "Keys (1 to 6)", zh: "键数（1 至 6）" }
workload.last: { en: "the one that answered last", zh: "上次答复的节点" }
workload.pace: { en: "Pace", zh: "发起节奏" }
workload.patience: { en: "Patience", zh: "超时设置" }
workload.read: { en: "Reads", zh: "读取" }
workload.retry: { en: "Asks another after (ms)", zh: "改问其他节点前等待（毫秒）" }
workload.start: { en: "Start", zh: "开始" }
workload.stop: { en: "Stop", zh: "停止" }
workload.think: { en: "thinks between operations (closed loop)", zh: "每次操作之后间隔（闭环）" }
workload.time: { en: "Milliseconds", zh: "毫秒" }
workload.title: { en: "Workload", zh: "负载" }
workload.why: { en: "Relative numbers: how often each kind is drawn, up to 100. Empty or 0 leaves it out.", zh: "相对权重：各类操作被抽中的频度，最大 100。留空或 0 表示不抽取。" }
workload.write: { en: "Writes", zh: "写入" }

# Comparing
compare.badge: { en: "Badge", zh: "徽标" }
compare.branch: { en: "Branch %{number}", zh: "分支 %{number}" }
compare.branches: { en: "two branches", zh: "两个分支" }
compare.bytes: { en: "Bytes of these messages", zh: "这些消息的字节数" }
compare.caption: { en: "What differs between the nodes", zh: "各节点的差异" }
compare.failed: { en: "Operations that failed", zh: "失败的操作" }
compare.field: { en: "Node and field", zh: "节点与字段" }
compare.figure: { en: "Figure", zh: "指标" }
compare.figures: { en: "In figures", zh: "数值对比" }
compare.forced-writes: { en: "Forced writes", zh: "强制写入" }
compare.gone: { en: "The pinned instant is no longer part of this run.", zh: "固定的时刻已不在此次模拟中。" }
compare.instants: { en: "this instant with a pinned one", zh: "当前时刻与固定的时刻" }
compare.judging: { en: "judging…", zh: "判定中……" }
compare.log: { en: "Log", zh: "日志" }
compare.messages: { en: "Messages between nodes", zh: "节点间的消息" }
compare.none: { en: "–", zh: "–" }
compare.nothing: { en: "No node differs.", zh: "各节点均无差异。" }
compare.now: { en: "now", zh: "现在" }
compare.ok: { en: "Operations that took effect", zh: "生效的操作" }
compare.one: { en: "First branch", zh: "第一个分支" }
compare.one-branch: { en: "This run has one branch. Go back and do something else: another branch grows, and the two can be compared.", zh: "此次模拟只有一个分支。回到过去另作操作，即会产生新分支，可将两者对比。" }
compare.other: { en: "Second branch", zh: "第二个分支" }
compare.parting: { en: "Where they part", zh: "分歧之处" }
compare.parts: { en: "They part at %{time}. What happens next on each:", zh: "两者在 %{time} 处分开。各自接下来发生：" }
compare.pending: { en: "Operations that wait", zh: "等待中的操作" }
compare.pin: { en: "Pin this instant", zh: "固定此刻" }
compare.pinned: { en: "pinned", zh: "固定时" }
compare.pinned-at: { en: "Pinned at %{time}.", zh: "已固定于 %{time}。" }
compare.pinned-on: { en: "Pinned at %{time} on branch %{number}.", zh: "已固定于分支 %{number} 的 %{time}。" }
compare.role: { en: "Role", zh: "角色" }
compare.same: { en: "Nothing differs, as far as both are known.", zh: "在两者已知的范围内没有差异。" }
compare.sides: { en: "Compare", zh: "对比" }
compare.states: { en: "The nodes at that time", zh: "此时的各节点" }
compare.status: { en: "State", zh: "状态" }
compare.strongest: { en: "Strongest model that holds in this run", zh: "此次模拟中成立的最强模型" }
compare.unavailable: { en: "Time unavailable", zh: "不可用时间" }
compare.unknown: { en: "Operations with unknown outcome", zh: "结果未知的操作" }
compare.unpin: { en: "Let it go", zh: "取消固定" }
compare.unpinned: { en: "No instant is pinned. Pin this one, go elsewhere, and see what has changed.", zh: "尚未固定任何时刻。固定此刻，再前往别处，即可看到变化。" }
compare.until: { en: "Both up to %{time}, the end of the shorter one.", zh: "两者均计至 %{time}，即较短分支的终点。" }
compare.violated: { en: "Properties violated", zh: "被违反的性质" }
compare.weakest: { en: "Weakest model that fails", zh: "不成立的最弱模型" }

# Several runs side by side
versus.add: { en: "Add a protocol", zh: "添加协议" }
versus.compare: { en: "Compare", zh: "开始对比" }
versus.intro: { en: "Two to eight protocols, or one with different parameters, go through one script on one clock.", zh: "让两到八个协议（或参数不同的同一协议）在同一时钟下执行同一脚本。" }
versus.open: { en: "Compare protocols…", zh: "对比协议…" }
versus.parameters: { en: "Parameters (changed: %{count})", zh: "参数（已修改：%{count}）" }
versus.protocol: { en: "Protocol %{number}", zh: "协议 %{number}" }
versus.ready: { en: "Ready scripts", zh: "现成脚本" }
versus.remove: { en: "Remove", zh: "移除" }
versus.script-text: { en: "What happens, in the scenario language", zh: "用场景语言写出的内容" }
versus.script-title: { en: "Script", zh: "脚本" }
versus.own-text: { en: "A text of your own", zh: "自定义文本" }
versus.open-title: { en: "Compare protocols", zh: "对比协议" }
versus.act: { en: "Do something in every run", zh: "对所有模拟执行" }
versus.adversary: { en: "The adversary begins", zh: "对手开始" }
versus.adversary-off: { en: "The adversary ends", zh: "对手结束" }
versus.alone: { en: "Open alone", zh: "单独打开" }
versus.back: { en: "One run alone", zh: "返回单个模拟" }
versus.divided: { en: "While the network was divided", zh: "网络分区期间" }
versus.best: { en: "best", zh: "最佳" }
versus.calm: { en: "Heal everything", zh: "全部修复" }
versus.crash: { en: "Crash", zh: "崩溃" }
versus.cut: { en: "Cut a link, both ways", zh: "双向切断链路" }
versus.delays-median: { en: "Message delays to the answer, median", zh: "答复前的消息延迟次数（中位数）" }
versus.delays-most: { en: "Message delays to the answer, most", zh: "答复前的消息延迟次数（最多）" }
versus.do: { en: "Do it in every run", zh: "执行" }
versus.figures: { en: "In figures", zh: "数值对比" }
versus.given-up: { en: "Properties given up by design", zh: "按设计不保证的性质" }
versus.halves: { en: "Divide: a majority and the rest", zh: "分区：多数派与其余节点" }
versus.heal: { en: "Heal the network", zh: "恢复网络" }
versus.hint: { en: "One clock, one seed and one script for all. What you do on any stage is done in every run that has such a node.", zh: "所有模拟共用同一时钟、种子与脚本。在任一舞台上的操作，都会对每个具有该节点的模拟执行。" }
versus.latency: { en: "Time to the answer, median", zh: "答复用时（中位数）" }
versus.left-out: { en: "acts it cannot do: %{count}", zh: "无法执行的操作数：%{count}" }
versus.lost-writes: { en: "Acknowledged writes lost", zh: "丢失的已确认写入" }
versus.node: { en: "Node", zh: "节点" }
versus.other: { en: "The other end", zh: "另一端" }
versus.pause: { en: "Pause", zh: "暂停" }
versus.restart: { en: "Restart", zh: "重启" }
versus.resume: { en: "Resume", zh: "恢复" }
versus.script: { en: "What is done in every run", zh: "已执行的操作" }
versus.script-empty: { en: "Nothing is done so far.", zh: "尚未执行任何操作。" }
versus.star: { en: "★ marks the best of a row, among the runs that have lost and broken nothing. All figures are up to the present time.", zh: "★ 标记每行的最佳值，只比较没有丢失写入、也没有违反承诺的模拟。所有数值均截至当前时刻。" }
versus.storm: { en: "Storm: 20 random faults", zh: "20 次随机故障" }
versus.storm-off: { en: "End the storm", zh: "结束随机故障" }
versus.untitled: { en: "Runs of your own, side by side", zh: "自定义的并列模拟" }
versus.what: { en: "What", zh: "操作" }

own.about: { en: "What it is about", zh: "历史所涉及的对象" }
own.bank: { en: "To have the models judged, say what each account holds at first, such as {\"0\":10,\"1\":10}.", zh: "若要判定各模型，请指明各账户的初始余额，例如 {\"0\":10,\"1\":10}。" }
own.close: { en: "Back to this run", zh: "返回此次模拟" }
own.count: { en: "%{count} operations, read as: %{subject}", zh: "%{count} 个操作，对象为：%{subject}" }
own.faults: { en: "Shaded: %{faults}", zh: "阴影部分：%{faults}" }
own.file: { en: "Choose its file, or drop it here", zh: "选择文件，或将其拖放到此处" }
own.first: { en: "First operation that is shown", zh: "所显示的第一个操作" }
own.guess: { en: "As its operations tell", zh: "由操作推断" }
own.initial: { en: "What it holds at first, if not nothing", zh: "初始值（若不为空）" }
own.intro: { en: "Jepsen's history as EDN or text, histories of Elle, Knossos, Maelstrom and Porcupine, and JSON lines; up to 10,000 operations. It stays in this browser.", zh: "支持 Jepsen 的 EDN 或文本历史文件，Elle、Knossos、Maelstrom 和 Porcupine 的历史记录，以及 JSON 行，最多 10,000 个操作。内容只留在此浏览器中。" }
own.judge: { en: "Judge it", zh: "判定" }
own.paste: { en: "Or paste it", zh: "或将其粘贴到这里" }
own.pasted: { en: "Pasted history", zh: "粘贴的历史记录" }
own.process: { en: "process %{name}", zh: "进程 %{name}" }
own.shown: { en: "%{from} to %{until} of %{count}", zh: "第 %{from} 至 %{until} 个，共 %{count} 个" }
own.stays: { en: "Nothing of this leaves the browser: links and embedded pages do not carry it.", zh: "这些内容不会离开浏览器：分享链接和嵌入页面都不包含它。" }
own.title: { en: "Judge a history of your own", zh: "判定自己的历史记录" }
own.unreadable: { en: "The browser could not read the file; choose it again.", zh: "浏览器无法读取该文件；请重新选择。" }

subject.bank: { en: "bank accounts", zh: "银行账户" }
subject.cas-register: { en: "register with compare-and-set", zh: "带 CAS 的寄存器" }
subject.counter: { en: "counter", zh: "计数器" }
subject.kv: { en: "keys with values", zh: "键值存储" }
subject.list-append: { en: "lists that are appended to", zh: "可追加的列表" }
subject.lock: { en: "lock", zh: "锁" }
subject.queue: { en: "queue", zh: "队列" }
subject.register: { en: "register", zh: "寄存器" }
subject.set: { en: "set", zh: "集合" }
subject.transactions: { en: "transactions", zh: "事务" }

# What screen readers are told
announce.acts: { en: "%{node}: %{role}.", zh: "%{node}：%{role}。" }
announce.broken: { en: "Violated: %{property}.", zh: "被违反：%{property}。" }
announce.committed: { en: "Committed up to entry %{entry}: %{what}.", zh: "已提交到条目 %{entry}：%{what}。" }
announce.leads: { en: "%{node}: %{role}, %{badge}.", zh: "%{node}：%{role}，%{badge}。" }

# The first visit
start.crash-any: { en: "Press a node, then “Crash”.", zh: "点按一个节点，再点“崩溃”。" }
start.crash: { en: "Press %{node}, then “Crash”.", zh: "点按 %{node}，再点“崩溃”。" }
start.divide: { en: "Divide the network, by a line or in “Faults”. What do the clients get?", zh: "画一条线，或在“故障”中将网络分区。客户端会得到什么？" }
start.done: { en: "All done. “Legend” explains every sign.", zh: "全部完成。“图例”解释每个符号。" }
start.hide: { en: "Hide this line", zh: "隐藏这一行" }
start.skip: { en: "Skip", zh: "跳过" }
start.ticked: { en: "(done)", zh: "（已完成）" }
start.title: { en: "Three things to begin with", zh: "从这三步开始" }
start.follow: { en: "Let it play: who tells whom?", zh: "播放：谁在给谁发消息？" }
start.watch: { en: "Let it play: who gets a thick border?", zh: "播放：哪个节点会得到粗边框？" }

sources.title: { en: "Sources: %{works}", zh: "出处：%{works}" }

# The legend
legend.after: { en: "Follows from what is selected.", zh: "由选中的对象引起。" }
legend.before: { en: "Happened before what is selected.", zh: "发生在选中的对象之前。" }
legend.border-plain: { en: "Thin border: %{roles}", zh: "细边框：%{roles}" }
legend.border-strong: { en: "Thick border: %{roles}", zh: "粗边框：%{roles}" }
legend.border-tentative: { en: "Dashed border: %{roles}", zh: "虚线边框：%{roles}" }
legend.absent: { en: "Takes part no longer; a new node can join in its place.", zh: "已退出；可以有新节点在此处加入。" }
legend.crashed: { en: "Crashed: what was not on its disk is lost.", zh: "已崩溃：未落盘的内容已丢失。" }
legend.cut: { en: "A cut link; with an arrow, it is cut only in that direction.", zh: "被切断的链路；带箭头时只切断该方向。" }
legend.doomed: { en: "Will be lost before it arrives.", zh: "将在到达之前丢失。" }
legend.gauge: { en: "How busy a node is; the tick is its limit. %{says}", zh: "节点的繁忙程度；刻度是它的上限。%{says}" }
legend.key-ring: { en: "The ring of hashes. A dot is a key, a small circle the place of a node. A key belongs to the nodes that follow it clockwise.", zh: "哈希环。圆点是键，小圆圈是节点的位置。键属于沿顺时针方向紧随其后的节点。" }
legend.dots: { en: "Votes or answers so far; at the line there are enough.", zh: "目前得到的票或答复；到竖线处即足够。" }
legend.failed: { en: "It never took effect.", zh: "从未生效。" }
legend.flapping: { en: "A link that comes and goes.", zh: "时断时通的链路。" }
legend.held: { en: "Held where it is, until it is released.", zh: "被扣留在原处，直到放行。" }
legend.here: { en: "Here now", zh: "现在出现的" }
legend.intro: { en: "Filled messages ask or tell, hollow ones answer: + yes, − no.", zh: "实心的消息是询问或告知，空心的是答复：+ 表示是，− 表示否。" }
legend.late: { en: "A link with a latency of its own.", zh: "有单独延迟的链路。" }
legend.links: { en: "These two are neighbours; who is not linked sends each other nothing.", zh: "两者是邻居；没有连线的节点之间不互发消息。" }
legend.lost: { en: "Is lost here.", zh: "在此丢失。" }
legend.ok: { en: "It took effect.", zh: "已生效。" }
legend.paused: { en: "Paused: everything waits, and nothing is lost.", zh: "已暂停：一切等待，没有丢失。" }
legend.pending: { en: "No answer yet.", zh: "尚无答复。" }
legend.rest: { en: "Everything else", zh: "其余符号" }
legend.role-plain: { en: "a node that follows", zh: "跟随的节点" }
legend.role-strong: { en: "a node that leads, or has decided", zh: "正在领导或已作决定的节点" }
legend.role-tentative: { en: "a node that is about to do more", zh: "正要更进一步的节点" }
legend.selected: { en: "Selected: “Details” is about it.", zh: "已选中：“详情”显示它的内容。" }
legend.timer-any: { en: "a timer", zh: "计时器" }
legend.timer: { en: "Empties until this fires: %{timers}", zh: "逐渐变空，直到触发：%{timers}" }
legend.tint: { en: "The tint: messages, cells and the timeline have the same.", zh: "底色：消息、格子和时间线使用相同的颜色。" }
legend.title: { en: "Legend", zh: "图例" }
legend.unknown: { en: "Nobody can tell whether it took effect.", zh: "无法得知是否生效。" }
legend.wall: { en: "A partition: nothing gets through.", zh: "网络分区：任何消息都无法通过。" }

help.legend: { en: "Legend of all signs", zh: "全部符号的图例" }
help.start: { en: "Show the start again", zh: "再次显示入门步骤" }

action.go: { en: "Go there", zh: "跳转到此处" }
inspector.actions: { en: "Actions", zh: "操作" }
inspector.clear: { en: "Clear the selection", zh: "取消选中" }
inspector.empty: { en: "Nothing is selected. Select a node, a message or a line of the events to see what it holds and why.", zh: "尚未选中任何对象。选中节点、消息或事件，即可查看其内容与原因。" }
inspector.gone-entry: { en: "This log has no such entry at this moment.", zh: "此刻该日志中没有这一条目。" }
inspector.gone-message: { en: "This message is no longer on its way: it has arrived, or was lost, or has not been sent at this time.", zh: "此消息已不在途中：已送达、已丢失，或此刻尚未发出。" }
inspector.gone-process: { en: "This process does not exist in the present run.", zh: "当前模拟中没有此进程。" }
inspector.gone-step: { en: "This event is not on the present branch up to this time.", zh: "此事件不在当前分支中，或此刻尚未发生。" }
inspector.last: { en: "What happened here last", zh: "此处最近发生的事" }
inspector.no-cause: { en: "No other event caused it: a timer ran out, the run began with it, or somebody did it.", zh: "没有其他事件引发它：它源于计时器到期、初始状态或人为操作。" }
inspector.title: { en: "Details", zh: "详情" }
inspector.why: { en: "Why: the causes, nearest first", zh: "原因（由近及远）" }
matrix.applied: { en: "applied", zh: "已应用" }
matrix.caption: { en: "The logs of all nodes, a column for each index", zh: "各节点的日志，每列对应一个索引" }
matrix.cell: { en: "%{index}: term %{term}, %{title}", zh: "%{index}：任期 %{term}，%{title}" }
matrix.committed-at: { en: "committed at %{time}", zh: "于 %{time} 提交" }
matrix.committed-elsewhere: { en: "committed at %{time}, which this node does not know", zh: "于 %{time} 提交，此节点尚不知道" }
matrix.committed: { en: "committed", zh: "已提交" }
matrix.empty-cell: { en: "empty", zh: "空" }
matrix.empty: { en: "All logs are empty: nothing has been appended yet.", zh: "所有日志均为空：尚未追加任何条目。" }
matrix.legend-applied: { en: "ticked: applied", zh: "带勾：已应用" }
matrix.legend-committed: { en: "solid: committed", zh: "实线：已提交" }
matrix.legend-stable: { en: "solid: on disk. Press a record to read it.", zh: "实线：已落盘。点按记录即可查看其内容。" }
matrix.legend-uncommitted: { en: "dashed: not committed, as far as its node knows", zh: "虚线：据其节点所知尚未提交" }
matrix.legend-volatile: { en: "dashed: not on disk yet", zh: "虚线：尚未落盘" }
matrix.none: { en: "This protocol keeps no log.", zh: "此协议不使用日志。" }
matrix.record: { en: "%{index}: %{title}", zh: "%{index}：%{title}" }
matrix.stable: { en: "on disk", zh: "已落盘" }
matrix.uncommitted: { en: "not committed", zh: "未提交" }
matrix.volatile: { en: "not on disk yet", zh: "尚未落盘" }
safety.always: { en: "Always", zh: "恒成立" }
safety.broken-at: { en: "Broken at %{time} by %{nodes}.", zh: "于 %{time} 被 %{nodes} 违反。" }
safety.broken: { en: "Broken at %{time}.", zh: "于 %{time} 被违反。" }
safety.by-design: { en: "broken, by design", zh: "按设计不保证" }
safety.empty: { en: "This run has no properties to check.", zh: "此次模拟没有可检查的性质。" }
safety.eventually: { en: "Eventually", zh: "终将成立" }
safety.go: { en: "Go to the step that broke it", zh: "跳转到违反它的那一步" }
safety.happened: { en: "has happened", zh: "已发生" }
safety.holds: { en: "holds", zh: "成立" }
safety.never: { en: "not so far", zh: "未发生" }
safety.not-yet: { en: "not yet", zh: "尚未" }
safety.part: { en: "It is what consensus calls %{part}.", zh: "对应共识问题中的“%{part}”。" }
safety.reached: { en: "reached", zh: "已达到" }
safety.sometimes: { en: "Sometimes", zh: "会出现" }
safety.source: { en: "Source: %{source}", zh: "出处：%{source}" }
safety.title: { en: "Safety", zh: "安全性" }
safety.violated: { en: "violated", zh: "被违反" }

# Copies of a text
editor.label: { en: "Type at %{node}", zh: "在 %{node} 输入" }
editor.disconnect: { en: "Go offline", zh: "离线" }
editor.reconnect: { en: "Reconnect", zh: "重新连接" }
editor.waits: { en: "Its client waits for an answer, or cannot reach it.", zh: "其客户端正在等待答复，或无法连接到它。" }

# Clocks of two events
stamps.clock: { en: "Clock", zh: "时钟" }
stamps.physical: { en: "physical", zh: "物理" }
stamps.lamport: { en: "Lamport", zh: "Lamport 时间" }
stamps.hybrid: { en: "hybrid", zh: "混合" }
stamps.vector: { en: "vector", zh: "向量" }
stamps.choose: { en: "Select two events, one after the other, to compare their clocks. Every event counts, those of clients too.", zh: "先后选择两个事件，比较它们的时钟。所有事件都计入，包括客户端的。" }
stamps.too-long: { en: "Clocks are not worked out for so many events and nodes. Select an earlier event.", zh: "事件和节点太多，不再计算时钟。请选择更早的事件。" }

# The map of models
atlas.title: { en: "Map of consistency models", zh: "一致性模型图谱" }
atlas.summary: { en: "From linearizable to eventual: what each permits, forbids and survives.", zh: "从线性一致到最终一致：各自允许什么、禁止什么、能否承受分区。" }
atlas.intro: { en: "A model implies all below it. Press one, or an arrow between two.", zh: "每个模型都蕴含其下方的模型。点击一个模型，或两者之间的箭头。" }
atlas.operations: { en: "Single operations", zh: "单个操作" }
atlas.transactions: { en: "Transactions", zh: "事务" }
atlas.between: { en: "%{weak}, but not %{strong}", zh: "满足%{weak}，但不满足%{strong}" }
atlas.separates: { en: "One history, judged by both.", zh: "同一段历史，分别按两个模型判定。" }
atlas.in-time: { en: "As it happened:", zh: "按发生顺序：" }
atlas.total: { en: "Totally available: in a partition, any node can answer anybody.", zh: "完全可用：分区时任何节点都能答复任何客户端。" }
atlas.sticky: { en: "Sticky available: in a partition, clients that stay with their node can be answered.", zh: "粘性可用：分区时，固定访问一个节点的客户端能得到答复。" }
atlas.unavailable: { en: "Not available: in a partition, some clients must wait.", zh: "不可用：分区时部分客户端必须等待。" }

# CAP, measured
versus.cap.title: { en: "While the network was divided", zh: "网络分区期间" }
versus.cap.consistent: { en: "Consistent, not available", zh: "一致，但不可用" }
versus.cap.both: { en: "Both, as far as anybody asked", zh: "就所问而言，两者兼得" }
versus.cap.neither: { en: "Neither", zh: "两者皆无" }
versus.cap.available: { en: "Available, not consistent", zh: "可用，但不一致" }
versus.cap.figures: { en: "Answered: %{sides}. Latency with the wall: %{divided}; without: %{calm}.", zh: "得到答复：%{sides}。分区时延迟：%{divided}；平时：%{calm}。" }
versus.cap.terms: { en: "In the terms of Gilbert and Lynch (2002). Consistent: linearizable, as if there were one copy. Available: every request to a node that is up gets its answer. Partition: the network may lose any messages. No store has both in every run; one run can refute a promise, and never prove it.", zh: "术语依照吉尔伯特与林奇（2002）。一致：线性一致，如同只有一个副本。可用：发往在线节点的每个请求都得到答复。分区：网络可能丢失任意消息。没有存储能在所有情况下两者兼得；一次模拟只能推翻承诺，不能证明它。" }
crowd.curve-open: { en: "%{what}: %{count} (peak %{total})", zh: "%{what}：%{count}（峰值 %{total}）" }
header.guide: { en: "Which one do I need?", zh: "我该选哪个？" }
header.guide-says: { en: "Say what must be so, and let the candidates compete.", zh: "说出你的要求，让候选方案比一比。" }
request.clientless: { en: "This protocol has no clients: its nodes work by themselves. Act on them with faults and dials.", zh: "此协议没有客户端，节点自行工作。可以用故障和参数来干预。" }
board.paste: { en: "A text of your own", zh: "你自己的文本" }
board.paste-long: { en: "This text has more than %{count} characters. Paste a part of it.", zh: "文本超过了 %{count} 个字符，请只粘贴一部分。" }
board.paste-empty: { en: "Type or paste some words first.", zh: "请先输入或粘贴一些文字。" }
