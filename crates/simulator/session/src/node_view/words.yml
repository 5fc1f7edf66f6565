# The figure
node-view.you: { en: "%{node} (you)", zh: "%{node}（你）" }
node-view.peers: { en: "The last messages from and to the others", zh: "与其他各方最近收发的消息" }
node-view.heard: { en: "heard %{time} ago", zh: "%{time}前收到过消息" }
node-view.heard-now: { en: "heard just now", zh: "刚收到消息" }
node-view.never-heard: { en: "nothing heard", zh: "没收到过消息" }
node-view.received: { en: "Received:", zh: "收到：" }
node-view.sent: { en: "sent %{time} ago", zh: "%{time}前发出" }
node-view.sent-now: { en: "sent just now", zh: "刚发出" }
node-view.left: { en: "in %{time}", zh: "还剩 %{time}" }
node-view.quorum: { en: "has %{have}, needs %{quorum}", zh: "已有 %{have} 个，需要 %{quorum} 个" }
node-view.place: { en: "%{index}, %{epoch}", zh: "%{index}，%{epoch}" }
node-view.entry: { en: "[%{place}] %{title}", zh: "[%{place}] %{title}" }

# The state as a table
node-view.row.role: { en: "Role", zh: "角色" }
node-view.row.quorum: { en: "Quorum", zh: "法定人数" }
node-view.row.log: { en: "Log", zh: "日志" }
node-view.row.items: { en: "Holds", zh: "持有" }

# The caption
node-view.sentence: { en: "%{clause}.", zh: "%{clause}。" }
node-view.earlier: { en: "Earlier, at %{time}: %{clause}.", zh: "此前在 %{time}：%{clause}。" }
node-view.routine: { en: "%{node} has seen only periodic messages for a long time.", zh: "很长一段时间里，%{node} 只见到周期性的消息。" }
node-view.starts: { en: "%{node} starts", zh: "%{node} 启动" }
node-view.receives: { en: "%{node} receives “%{message}” from %{from}", zh: "%{node} 收到 %{from} 发来的“%{message}”" }
node-view.handles: { en: "%{node} handles “%{message}”", zh: "%{node} 处理“%{message}”" }
node-view.fires: { en: "%{node}'s timer “%{timer}” expires", zh: "%{node} 的计时器“%{timer}”到期" }
node-view.runs-again: { en: "%{node} is running again", zh: "%{node} 恢复运行" }
node-view.crashes: { en: "%{node} crashes", zh: "%{node} 崩溃" }
node-view.pauses: { en: "%{node} pauses", zh: "%{node} 暂停" }
node-view.leaves: { en: "%{node} leaves the cluster", zh: "%{node} 离开集群" }
node-view.disturbed: { en: "%{node}'s clock, speed or timer changes", zh: "%{node} 的时钟、速度或计时器发生变化" }
node-view.setting: { en: "%{node} gets a new setting", zh: "%{node} 的设置改变" }
node-view.sends: { en: "%{node} sends “%{message}” to %{to}", zh: "%{node} 向 %{to} 发送“%{message}”" }

# Two runs
node-view.same: { en: "%{node} cannot tell these runs apart: it has had the same inputs in both.", zh: "%{node} 无法区分这两次模拟：它在两边得到的输入完全相同。" }
node-view.differs: { en: "%{node} can tell them apart from %{time} on. Only in “%{run}”, %{input}.", zh: "从 %{time}起，%{node} 能区分它们了：只有在“%{run}”中，%{input}。" }
node-view.differs.draw: { en: "%{node} can tell them apart from %{time} on, when it draws another random value or gets another message.", zh: "从 %{time}起，%{node} 能区分它们了：它抽到的随机值或收到的消息不同。" }
node-view.differs.somehow: { en: "%{node} can tell these runs apart: its inputs or its settings differ.", zh: "%{node} 能区分这两次模拟：它的输入或设置不同。" }
