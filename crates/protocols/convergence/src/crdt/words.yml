# Cards and notes
crdt.role.current: { en: "Up to date", zh: "最新" }
crdt.role.behind: { en: "Behind", zh: "落后" }
crdt.timer: { en: "Next sync", zh: "下一次同步" }
crdt.from: { en: "from %{node}", zh: "来自 %{node}" }
crdt.field.value: { en: "value", zh: "值" }
crdt.field.updates: { en: "Updates", zh: "更新" }
crdt.field.bytes: { en: "Bytes stored", zh: "保存的字节数" }
crdt.updates: { en: "%{node} applies %{client}'s update locally, with sequence number %{number}", zh: "%{node} 在本地应用 %{client} 的更新，序号为 %{number}" }
crdt.merges: { en: "%{node} merges state from %{from}. New updates: %{count}", zh: "%{node} 合并来自 %{from} 的状态，其中有 %{count} 个此前未收到的更新" }
crdt.applies: { en: "%{node} applies update %{number} from %{from}", zh: "%{node} 应用 %{from} 的第 %{number} 个更新" }
crdt.waits: { en: "%{node} buffers update %{number} from %{from}: a causally earlier update is missing", zh: "%{node} 缓存 %{from} 的第 %{number} 个更新：还缺少它因果依赖的更新" }
crdt.renames: { en: "%{node} has lost its disk, so it numbers its updates under a new replica id", zh: "%{node} 丢失了磁盘数据，因此改用新的副本 ID 为更新编号" }
crdt.only_grows: { en: "%{node} rejects the update: this type is grow-only", zh: "%{node} 拒绝更新：该类型只增不减" }

# Diagram
crdt.diagram.buffered: { en: "buffered: %{ops}", zh: "已缓存：%{ops}" }
crdt.diagram.no_updates: { en: "No updates yet. %{rule}", zh: "尚无更新。%{rule}" }
crdt.diagram.complete: { en: "All replicas have all updates. %{rule}", zh: "所有副本都已拥有全部更新。%{rule}" }
crdt.diagram.one_behind: { en: "%{nodes} is missing updates. %{rule}", zh: "%{nodes} 还缺少更新。%{rule}" }
crdt.diagram.many_behind: { en: "%{count} replicas are missing updates. %{rule}", zh: "%{count} 个副本还缺少更新。%{rule}" }
crdt.diagram.naive: { en: "Naive replication ignores the metadata, so the result depends on the order of arrival.", zh: "朴素复制忽略元数据，因此结果取决于到达顺序。" }
crdt.diagram.waits: { en: "%{node} buffers an operation until the causally earlier ones have arrived.", zh: "%{node} 缓存了一个操作，直到它因果依赖的操作到达。" }
crdt.diagram.operations: { en: "%{count} operations", zh: "%{count} 个操作" }
crdt.diagram.diverged: { en: "%{node} and %{other} have the same updates, but %{node} reads %{value} while %{other} reads %{second}.", zh: "%{node} 与 %{other} 拥有相同的更新，但 %{node} 读到 %{value}，而 %{other} 读到 %{second}。" }
crdt.diagram.wrong: { en: "%{node} reads %{value}, but the updates that it counts as applied give %{second}.", zh: "%{node} 读到 %{value}，而它记为已应用的更新应得到 %{second}。" }
crdt.diagram.empty: { en: "empty", zh: "空" }
crdt.diagram.lacks_one: { en: "lacks “%{update}”", zh: "缺少“%{update}”" }
crdt.diagram.lacks: { en: "lacks %{count} updates", zh: "缺少 %{count} 个更新" }
crdt.conflict.reads: { en: "%{node} reads", zh: "%{node} 读到" }
crdt.conflict.diverged: { en: "The same updates give two values", zh: "相同的更新得出了两个值" }
crdt.conflict.wrong: { en: "The value at %{node} does not match its updates", zh: "%{node} 上的值与它的更新不符" }
crdt.conflict.expected: { en: "should read", zh: "应当读到" }

# Explanations
crdt.says.state: { en: "Carries a replica's full state. Merging is idempotent, commutative and associative, so duplicates and reordering are harmless. A later state makes up for a lost one.", zh: "携带副本的完整状态。合并满足幂等律、交换律和结合律，重复或乱序都无妨；丢失的状态可由后续状态弥补。" }
crdt.says.operations: { en: "Carries operations, each to be applied exactly once and in causal order.", zh: "携带若干操作，每个须按因果顺序恰好应用一次。" }
crdt.says.delta: { en: "Carries the part of the state that has changed since the receiver's last acknowledgement.", zh: "携带自接收方上次确认以来发生变化的那部分状态。" }
crdt.says.ack: { en: "Acknowledges received updates so that they are not retransmitted.", zh: "确认已收到的更新，以免重传。" }
crdt.says.request: { en: "Requests the updates that the sender's version vector does not cover. Only a replica that has lost its disk sends it.", zh: "请求发送方的版本向量尚未涵盖的更新。只有丢失过磁盘数据的副本才会发送。" }
crdt.says.board: { en: "Version vectors: how many updates each replica (row) has from each node (column). Dashed: some are still missing.", zh: "版本向量：每个副本（行）拥有各节点（列）的多少个更新。虚线表示尚未收齐。" }
crdt.says.had: { en: "%{node} had", zh: "%{node} 原有" }
crdt.says.sent: { en: "%{node} sent", zh: "%{node} 发来" }
crdt.says.merged: { en: "Merged at %{node}", zh: "在 %{node} 合并为" }
crdt.parameter.kind: { en: "Data type", zh: "数据类型" }
crdt.parameter.ship: { en: "Replication mode", zh: "复制方式" }
crdt.parameter.ship.states: { en: "state-based", zh: "基于状态" }
crdt.parameter.ship.operations: { en: "operation-based", zh: "基于操作" }
crdt.parameter.ship.deltas: { en: "delta-based", zh: "基于增量" }
crdt.parameter.every: { en: "Maximum sync interval", zh: "最大同步间隔" }

# Properties and mutants
crdt.property.strong-convergence: { en: "Strong convergence", zh: "强收敛" }
crdt.property.strong-convergence.says: { en: "Replicas that have the same updates have the same value, in any delivery order. This is the safety half of strong eventual consistency.", zh: "拥有相同更新的副本取值相同，与交付顺序无关。这是强最终一致性的安全性部分。" }
crdt.property.every-update-counts: { en: "Correct merge semantics", zh: "合并语义正确" }
crdt.property.every-update-counts.says: { en: "A replica's value equals the result of applying each of its updates once, in causal order. Replicas can converge and still violate this.", zh: "副本的值等于按因果顺序将每个更新恰好应用一次的结果。副本即使收敛，也可能违反这一点。" }
crdt.property.concurrent: { en: "Concurrent updates", zh: "并发更新" }
crdt.property.concurrent.says: { en: "A replica accepts an update while it is still missing another.", zh: "副本在尚未收到某个更新时接受了另一个更新。" }
crdt.property.agreement: { en: "Replica convergence", zh: "副本收敛" }
crdt.property.agreement.says: { en: "Once updates and faults stop, all live replicas have the same updates and the same value.", zh: "更新与故障停止后，所有在线副本拥有相同的更新和值。" }
crdt.property.lost-update: { en: "Lost update", zh: "丢失更新" }
crdt.property.lost-update.says: { en: "An acknowledged write is discarded everywhere although no later write followed it. An ordinary overwrite does not count; the loser of two concurrent writes does.", zh: "已确认的写入在所有副本上都被丢弃，却没有任何后续写入以它为前提。普通的覆盖不算；两次并发写入中落败的一方则算。" }
crdt.key.naive: { en: "Merge rule", zh: "合并规则" }
crdt.mutant.naive: { en: "Naive replication: an incoming total, value or state overwrites the local one, set elements have no tags, and text is edited by index.", zh: "朴素复制：收到的总数、值或状态直接覆盖本地数据，集合元素不带标签，文本按下标编辑。" }
crdt.mutant.naive.rule: { en: "Replicas merge states with a join, and concurrent operations commute.", zh: "副本用 join 合并状态，并发操作满足交换律。" }
crdt.mutant.longer-wins: { en: "State- or delta-based: instead of merging, a replica keeps the state with more updates and discards the other.", zh: "基于状态或增量时：副本不做合并，只保留更新次数较多的状态，丢弃另一个。" }
crdt.mutant.longer-wins.rule: { en: "State- or delta-based: a merge keeps the updates of both states.", zh: "基于状态或增量时：合并保留两个状态的全部更新。" }
crdt.mutant.any-delivery: { en: "Operation-based: a replica applies each operation on arrival, even if it is a duplicate or out of causal order.", zh: "基于操作时：操作一到达就应用，即使重复或违反因果顺序。" }
crdt.mutant.any-delivery.rule: { en: "Operation-based: a replica applies each operation once, in causal order.", zh: "基于操作时：副本按因果顺序应用每个操作，且只应用一次。" }
crdt.mutant.own-deltas-only:
  en: "Delta-based: a replica forwards the version vector of a received delta, but not its data."
  zh: "基于增量时：副本转发所收增量的版本向量，却不转发其数据。"
crdt.mutant.own-deltas-only.rule:
  en: "Delta-based: a replica forwards the deltas that it has merged."
  zh: "基于增量时：副本转发自己合并过的增量。"

# Decisions
crdt.why.starts: { en: "%{node} starts with the state on its disk, %{value}", zh: "%{node} 以磁盘上的状态 %{value} 启动" }
crdt.why.reads: { en: "%{node} reads only its own replica, with version vector %{vector}, and asks no other", zh: "%{node} 只读取自己的副本（版本向量 %{vector}），不询问其他副本" }
crdt.why.updates: { en: "%{node} applies “%{update}” without coordination and has %{value}%{rule}", zh: "%{node} 不经协调就应用“%{update}”，得到 %{value}%{rule}" }
crdt.why.updates.purpose: { en: "A replica never waits for another, so it stays available in a partition. Replicas may differ until they have received the same updates.", zh: "副本从不等待其他副本，所以在网络分区时仍然可用。在收到相同的更新之前，各副本可能不同。" }
crdt.why.repeats: { en: "%{node} has applied this request before, so it only repeats its response", zh: "%{node} 此前已应用过该请求，因此只重发响应" }
crdt.why.syncs: { en: "%{node} syncs with %{peer}, its next peer in turn", zh: "%{node} 按轮流顺序与 %{peer} 同步" }
crdt.why.merges: { en: "%{node} merges the state of %{from} and has %{value}%{rule}", zh: "%{node} 合并 %{from} 的状态，得到 %{value}%{rule}" }
crdt.why.merges_delta: { en: "%{node} merges a delta from %{from} and has %{value}%{rule}", zh: "%{node} 合并来自 %{from} 的增量，得到 %{value}%{rule}" }
crdt.why.nothing_new: { en: "%{node} stays unchanged: its version vector already covers every update that %{from} has sent", zh: "%{node} 保持不变：它的版本向量已涵盖 %{from} 发来的全部更新" }
crdt.why.applies: { en: "%{node} applies “%{update}” from %{from} and has %{value}%{rule}", zh: "%{node} 应用来自 %{from} 的“%{update}”，得到 %{value}%{rule}" }
crdt.why.duplicate: { en: "%{node} ignores a duplicate of “%{update}” from %{from}: each operation is applied only once", zh: "%{node} 忽略来自 %{from} 的重复操作“%{update}”：每个操作只应用一次" }
crdt.why.buffers: { en: "%{node} buffers “%{update}” from %{from}: it still lacks a causally earlier update by %{nodes}", zh: "%{node} 缓存来自 %{from} 的“%{update}”：它还缺少 %{nodes} 的因果上更早的更新" }
crdt.why.buffers.purpose: { en: "In general, a CRDT requires only concurrent operations to commute. Causal order makes all replicas apply the other operations in the same order.", zh: "一般来说，CRDT 只要求并发的操作可交换。因果序则保证所有副本以相同的顺序应用其余操作。" }
crdt.why.rule: { en: ": %{rule}", zh: "：%{rule}" }
crdt.why.overwrites: { en: "instead of joining the states, it takes the received one", zh: "它不对两个状态做 join，而是直接采用收到的状态" }
crdt.why.keeps_own: { en: "instead of joining the states, it keeps its own", zh: "它不对两个状态做 join，而是保留自己的状态" }
crdt.why.naive: { en: "a naive operation takes no account of concurrent updates", zh: "朴素操作不考虑并发更新" }
crdt.why.unchecked: { en: "it does not check that its version vector already counts this update", zh: "它没有检查版本向量是否已计入该更新" }
crdt.why.too_early: { en: "it does not wait for a causally earlier update", zh: "它没有等待因果上更早的更新" }
crdt.why.same: { en: "Every replica has %{value}", zh: "每个副本的值都是 %{value}" }
crdt.why.differ: { en: "The replicas differ: %{values}", zh: "各副本不一致：%{values}" }
crdt.why.at: { en: "%{value} (at %{nodes})", zh: "%{nodes} 上的 %{value}" }
