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

# Expectations about a whole run
observation.form:
  en: "Expected the form “%{form}”, with a client, model or range that exists in this run."
  zh: "应写成“%{form}”的形式，其中的客户端、模型或范围须在此次模拟中存在。"
observation.metric:
  en: "There is no metric “%{name}”. This protocol has: %{known}."
  zh: "没有名为“%{name}”的指标。此协议的指标有：%{known}。"
observation.unmet:
  en: "“%{expected}” is not met: %{facts}."
  zh: "未满足“%{expected}”：%{facts}。"
observation.no-operation:
  en: "the client has invoked no operation"
  zh: "该客户端尚未发起操作"
observation.pending:
  en: "the client's last operation is pending"
  zh: "该客户端的最后一个操作尚未完成"
observation.failed:
  en: "the client's last operation failed"
  zh: "该客户端的最后一个操作失败了"
observation.unknown:
  en: "the outcome of the client's last operation is unknown"
  zh: "该客户端最后一个操作的结果未知"
observation.returned:
  en: "the client's last operation succeeded and returned %{value}"
  zh: "该客户端的最后一个操作成功并返回 %{value}"
observation.satisfied:
  en: "the history satisfies the model (%{model})"
  zh: "历史满足该模型（%{model}）"
observation.violated:
  en: "the history violates the model (%{model})"
  zh: "历史违反该模型（%{model}）"
observation.undecided:
  en: "the checker cannot decide the model (%{model})"
  zh: "检查器无法判定该模型（%{model}）"
observation.value:
  en: "the value is %{value}"
  zh: "实际值为 %{value}"
observation.no-value:
  en: "the run does not define the metric"
  zh: "此次模拟中该指标没有定义"
observation.crashed:
  en: "%{node} has crashed"
  zh: "%{node} 已崩溃"
observation.not-crashed:
  en: "%{node} has not crashed"
  zh: "%{node} 没有崩溃"
