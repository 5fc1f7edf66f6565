# The inspector
inspect.entry: { en: "Entry %{index} of %{node}", zh: "%{node} 的日志条目 %{index}" }
inspect.holds: { en: "Contents", zh: "内容" }
inspect.committed: { en: "Committed", zh: "提交于" }
inspect.committed_elsewhere: { en: "Committed (not yet known to this node)", zh: "提交于（此节点尚不知道）" }
inspect.asks: { en: "target", zh: "请求对象" }
inspect.serial: { en: "serial number", zh: "序列号" }
inspect.waiting: { en: "pending operations", zh: "等待中的操作" }
inspect.status: { en: "status", zh: "状态" }
inspect.operation: { en: "operation", zh: "操作" }
inspect.answer: { en: "response", zh: "响应" }
inspect.redirect: { en: "redirect to %{node}", zh: "重定向到 %{node}" }
inspect.redirect.nowhere: { en: "not the leader; leader unknown", zh: "不是领导者，也不知道谁是" }
inspect.failed: { en: "failed", zh: "失败" }
inspect.sent: { en: "sent", zh: "发出" }
inspect.arrives: { en: "arrives", zh: "到达" }
inspect.copy_of: { en: "duplicate of", zh: "复制自" }
inspect.message: { en: "%{message} %{from} → %{to} (%{id})", zh: "%{message} %{from} → %{to}（%{id}）" }
inspect.time: { en: "time", zh: "时刻" }
inspect.process: { en: "process", zh: "进程" }
inspect.fact: { en: "fact", zh: "事实" }
halt.sentence:
  en: "The run stopped at %{time}, after %{events} events: %{reason}."
  zh: "此次模拟在 %{time}、第 %{events} 个事件后停止：%{reason}。"
list.pair:
  en: "%{one}, %{other}"
  zh: "%{one}、%{other}"
