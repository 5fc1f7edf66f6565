# Cards and notes
crdt.role.current: { en: "Has all", zh: "已最新" }
crdt.role.behind: { en: "Behind", zh: "落后" }
crdt.timer: { en: "Turns to the next peer", zh: "联系下一个节点" }
crdt.from: { en: "from %{node}", zh: "来自 %{node}" }
crdt.field.value: { en: "value", zh: "值" }
crdt.field.updates: { en: "Updates", zh: "更新" }
crdt.field.bytes: { en: "Bytes kept", zh: "保存的字节数" }
crdt.updates: { en: "%{node} takes an update of %{client} as its number %{number}, and asks nobody", zh: "%{node} 不询问任何节点，直接接受 %{client} 的更新，编号为 %{number}" }
crdt.merges: { en: "%{node} merges what %{from} has sent. New updates in it: %{count}", zh: "%{node} 合并 %{from} 发来的内容，其中有 %{count} 个新的更新" }
crdt.applies: { en: "%{node} performs update %{number} of %{from}", zh: "%{node} 执行 %{from} 的第 %{number} 个更新" }
crdt.waits: { en: "%{node} holds update %{number} of %{from} back: an earlier one is missing", zh: "%{node} 暂缓执行 %{from} 的第 %{number} 个更新：还缺少更早的更新" }
crdt.only_grows: { en: "%{node} refuses: this type can only grow", zh: "%{node} 拒绝：这种类型只能增长" }

# What is explained
crdt.says.state: { en: "A whole copy. It may be lost, late or doubled: merging it again changes nothing.", zh: "完整的副本。丢失、迟到或重复都无妨：再次合并不会改变任何东西。" }
crdt.says.operations: { en: "Updates, each to be performed once, and after those that its source knew.", zh: "若干更新，每个须恰好执行一次，且排在其来源已知的更新之后。" }
crdt.says.delta: { en: "The part of a copy that has changed since the receiver's last acknowledgement.", zh: "自接收方上次确认以来，副本中发生变化的部分。" }
crdt.says.ack: { en: "What has arrived, so that it is not sent again.", zh: "告知已收到的内容，以免重发。" }
crdt.says.board: { en: "The table counts updates, not values: how many each copy (row) has from each node (column). Dashed: there are more.", zh: "表中是更新的个数而非值：每个副本（行）拥有各节点（列）的多少个更新。虚线表示尚未收齐。" }
crdt.says.had: { en: "%{node} had", zh: "%{node} 原有" }
crdt.says.sent: { en: "%{node} sent", zh: "%{node} 发来" }
crdt.says.merged: { en: "Merged at %{node}", zh: "在 %{node} 合并为" }
crdt.why.has: { en: "%{node} has %{count} of %{total} updates", zh: "%{node} 拥有 %{total} 个更新中的 %{count} 个" }
crdt.why.lacks: { en: "It lacks updates of: %{nodes}", zh: "它缺少这些节点的更新：%{nodes}" }
crdt.why.early: { en: "Updates that wait for earlier ones: %{count}", zh: "正在等待更早更新的更新数：%{count}" }
crdt.parameter.kind: { en: "Data type", zh: "数据类型" }
crdt.parameter.ship: { en: "What travels", zh: "传输内容" }
crdt.parameter.ship.states: { en: "whole states", zh: "完整状态" }
crdt.parameter.ship.operations: { en: "operations", zh: "操作" }
crdt.parameter.ship.deltas: { en: "deltas", zh: "增量" }
crdt.parameter.every: { en: "Longest wait between two peers", zh: "两次联系的最长间隔" }

# Properties and mutants
crdt.property.strong-convergence: { en: "Strong convergence", zh: "强收敛" }
crdt.property.strong-convergence.says: { en: "Copies that have the same updates show the same, in whatever order they got them.", zh: "拥有相同更新的副本内容相同，与收到更新的顺序无关。" }
crdt.property.every-update-counts: { en: "Merged by the type's rule", zh: "按类型规则合并" }
crdt.property.every-update-counts.says: { en: "A copy shows what its updates give when each is performed once, after its causes. Copies can agree and fail this.", zh: "副本的内容等于按因果顺序将每个更新恰好执行一次的结果。副本即使彼此一致，也可能违反这一点。" }
crdt.property.concurrent: { en: "Concurrent updates", zh: "并发更新" }
crdt.property.concurrent.says: { en: "A node takes an update while it lacks another.", zh: "节点在尚未收到某个更新时接受了另一个更新。" }
crdt.property.agreement: { en: "All copies agree", zh: "所有副本一致" }
crdt.property.agreement.says: { en: "Once updates and faults stop, every copy that is up has the same updates and shows the same.", zh: "更新与故障停止后，所有在线副本拥有相同的更新和内容。" }
crdt.mutant.naive: { en: "The naive way: what arrives is taken as it is. A new total, value or state overwrites, members come and go without tags, letters go by position.", zh: "朴素做法：收到什么就照搬什么。新的总数、值或状态直接覆盖，元素增删不带标签，字符按位置编辑。" }
crdt.mutant.longer-wins: { en: "Where states or deltas travel: of two copies the one with more updates stays whole, and the other is thrown away.", zh: "传输状态或增量时：两个副本中更新较多的整体保留，另一个被丢弃。" }
crdt.mutant.any-delivery: { en: "Where operations travel: each is performed as it arrives, twice or too early.", zh: "传输操作时：操作一到就执行，不管是否重复或过早。" }
