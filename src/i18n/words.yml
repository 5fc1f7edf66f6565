
# Header
header.home: { en: "Consistory, start page", zh: "Consistory，起始页" }
header.breadcrumb: { en: "You are here", zh: "当前位置" }
header.protocol: { en: "Protocol", zh: "协议" }
header.scenario: { en: "Scenario", zh: "场景" }
header.choose-protocol: { en: "Choose a protocol", zh: "选择协议" }
header.choose-scenario: { en: "Choose a scenario", zh: "选择场景" }
header.scenarios-empty: { en: "The gallery is empty: this build contains no scenario.", zh: "场景库为空：此版本不含任何场景。" }
header.side-by-side: { en: "Side by side", zh: "并列对比" }
header.own-run: { en: "A run of your own", zh: "自定义模拟" }
header.faults: { en: "Faults", zh: "故障" }
header.request: { en: "Request", zh: "请求" }
header.embed: { en: "Embed", zh: "嵌入" }
header.share: { en: "Share link", zh: "分享链接" }
header.help: { en: "Help and keys", zh: "帮助与按键" }
header.more: { en: "More", zh: "更多" }
header.language: { en: "中文", zh: "English" }
header.language-tag: { en: "zh-Hans", zh: "en" }
header.language-label: { en: "中文 (switch the page to Chinese)", zh: "English（切换为英文页面）" }
header.theme-auto: { en: "Theme: as the system. Change to light.", zh: "主题：跟随系统。切换为浅色。" }
header.theme-light: { en: "Theme: light. Change to dark.", zh: "主题：浅色。切换为深色。" }
header.theme-dark: { en: "Theme: dark. Change to the system's.", zh: "主题：深色。切换为跟随系统。" }
header.story: { en: "Story and events", zh: "讲解与事件" }
header.details: { en: "Details and checks", zh: "详情与检查" }

# Regions and containers
panel.left: { en: "Story and events", zh: "讲解与事件" }
panel.right: { en: "Details and checks", zh: "详情与检查" }
panel.sheet: { en: "Panels", zh: "面板" }
panel.sheet-open: { en: "Show the panel", zh: "展开面板" }
panel.sheet-close: { en: "Hide the panel", zh: "收起面板" }
panel.close: { en: "Close", zh: "关闭" }
panel.events: { en: "Events", zh: "事件" }
panel.inspector: { en: "Details", zh: "详情" }
panel.views: { en: "Views", zh: "视图" }
panel.diagram: { en: "Space-time", zh: "时空图" }
panel.log: { en: "Log", zh: "日志" }
panel.messages: { en: "Messages", zh: "消息" }
panel.compare: { en: "Compare", zh: "对比" }
panel.history: { en: "History", zh: "历史" }
panel.dials: { en: "Dials", zh: "参数" }
panel.rules: { en: "Rules", zh: "规则" }
panel.safety: { en: "Safety", zh: "安全性" }
panel.story: { en: "Story", zh: "讲解" }

stage.legend: { en: "Legend", zh: "图例" }

# Story
story.untitled: { en: "A run of your own", zh: "自定义模拟" }
story.empty: { en: "Nobody narrates this run. Choose a scenario above for one with a story, or make one here: crash a node, cut a link, send a request.", zh: "此次模拟没有讲解。可在上方选择带讲解的场景，也可自己动手：让节点崩溃、切断链路、发送请求。" }
story.next: { en: "The story goes on at %{time}", zh: "讲解在 %{time} 处继续" }
story.try: { en: "Try this", zh: "动手试试" }
story.go-on: { en: "Go on", zh: "继续" }
story.stop: { en: "Stop here", zh: "停在这里" }
story.stops: { en: "Stop at each step", zh: "每一步都停下" }
story.lines: { en: "Narration", zh: "讲解" }
story.go: { en: "Go to %{time}", zh: "跳转到 %{time}" }

# Event feed
feed.title: { en: "Events", zh: "事件" }
feed.details: { en: "Every event", zh: "全部事件" }
feed.empty-start: { en: "Nothing has happened yet. Press play, or step to the first event.", zh: "尚无事件发生。请播放，或单步前进到第一个事件。" }
feed.empty-notable: { en: "Nothing notable yet; only details so far. Switch on “Every event” to see them.", zh: "目前只有细节，尚无关键事件。打开“全部事件”即可查看。" }
feed.more: { en: "Show earlier events", zh: "显示更早的事件" }
feed.times: { en: "×%{count}", zh: "×%{count}" }
feed.lost: { en: "Messages do not arrive", zh: "消息未能送达" }
feed.go: { en: "Go there", zh: "跳转到此处" }
feed.notable: { en: "Notable:", zh: "关键事件：" }

# Inspector

# What can be done to a process or a message
action.crash: { en: "Crash", zh: "崩溃" }
action.crash-lose-disk: { en: "Crash, lose disk", zh: "崩溃并丢失磁盘" }
action.leave: { en: "Leave", zh: "退出" }
action.join: { en: "Join", zh: "加入" }
action.restart: { en: "Restart", zh: "重启" }
action.pause: { en: "Pause", zh: "暂停" }
action.resume: { en: "Resume", zh: "恢复" }
action.time-out: { en: "Time out", zh: "触发超时" }
action.request: { en: "Send a request…", zh: "发送请求…" }
action.drop: { en: "Drop", zh: "丢弃" }
action.hold: { en: "Hold", zh: "扣留" }
action.release: { en: "Release", zh: "放行" }
action.delay: { en: "Delay 10 ms", zh: "延迟 10 毫秒" }
action.deliver: { en: "Deliver now", zh: "立即送达" }
action.duplicate: { en: "Duplicate", zh: "复制" }

# State of a process
# Log matrix

# Client history
# Safety

# Dials
# Timeline
timeline.label: { en: "Timeline", zh: "时间线" }
timeline.controls: { en: "Playback", zh: "播放控制" }
timeline.play: { en: "Play", zh: "播放" }
timeline.pause: { en: "Pause", zh: "暂停播放" }
timeline.step-back: { en: "One event back", zh: "后退一个事件" }
timeline.step-forward: { en: "One event forward", zh: "前进一个事件" }
timeline.jump-back: { en: "Previous notable event", zh: "上一个关键事件" }
timeline.jump-forward: { en: "Next notable event", zh: "下一个关键事件" }
timeline.speed: { en: "Speed", zh: "速度" }
timeline.speed-part: { en: "1/%{part}×", zh: "1/%{part}×" }
timeline.speed-times: { en: "%{times}×", zh: "%{times}×" }
timeline.hurries: { en: "Nothing happens: the time runs ahead", zh: "无事发生：时间快进" }
timeline.time: { en: "Virtual time", zh: "虚拟时间" }
timeline.position: { en: "Time in the run", zh: "模拟中的时刻" }
timeline.position-text: { en: "%{time}", zh: "%{time}" }
timeline.position-band: { en: "%{time}, %{band}", zh: "%{time}，%{band}" }
timeline.marks: { en: "Turning points", zh: "关键事件" }
timeline.no-marks: { en: "Turning points of the run will be marked here.", zh: "模拟中的关键事件将标记于此。" }
timeline.mark: { en: "%{kind}: %{label}, %{time}", zh: "%{kind}：%{label}，%{time}" }
timeline.mark-more: { en: "and %{count} more", zh: "及另外 %{count} 个" }
timeline.plus: { en: "+%{count}", zh: "+%{count}" }
timeline.leader: { en: "Leader", zh: "领导者" }
timeline.fault: { en: "Fault", zh: "故障" }
timeline.network: { en: "Network", zh: "网络" }
timeline.client: { en: "Client", zh: "客户端" }
timeline.finding: { en: "Finding", zh: "发现" }
timeline.milestone: { en: "Milestone", zh: "里程碑" }
timeline.commit: { en: "Commit", zh: "提交" }
timeline.unit: { en: "ms", zh: "毫秒" }
timeline.events: { en: "%{count} events", zh: "%{count} 个事件" }
timeline.seed: { en: "seed %{seed}", zh: "种子 %{seed}" }
timeline.branch: { en: "branch %{number} of %{count}", zh: "分支 %{number}/%{count}" }
timeline.branches: { en: "Branches", zh: "分支" }
timeline.branches-why: { en: "Acting in the past grows a branch; nothing is lost.", zh: "回到过去再操作会产生新分支，原有内容不会丢失。" }
timeline.branch-interval: { en: "from %{from} until %{until}", zh: "从 %{from} 到 %{until}" }
timeline.branch-current: { en: "current", zh: "当前" }

# Dialogs
# Share
share.problem-place: { en: "Line %{line}, column %{column}: %{problem}", zh: "第 %{line} 行第 %{column} 列：%{problem}" }

# Embed
# Help
# Faults
faults.clock: { en: "Clock rate", zh: "时钟走速" }
faults.clock-of: { en: "Clock rate of %{node}", zh: "%{node} 的时钟走速" }
faults.clock-exact: { en: "exact", zh: "准确" }
faults.clock-fast: { en: "+%{percent} %", zh: "+%{percent} %" }
faults.clock-slow: { en: "−%{percent} %", zh: "−%{percent} %" }
# Client request
# Notices
notice.label: { en: "Notices", zh: "通知" }
notice.dismiss: { en: "Dismiss", zh: "知道了" }
