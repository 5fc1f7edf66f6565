# What several protocols show
detection.held: { en: "Suspicions", zh: "怀疑" }
detection.says.completeness_permille: { en: "Completeness: crashes that are known", zh: "完整性：已被知晓的崩溃" }
detection.says.accuracy_permille: { en: "Accuracy: live nodes taken for alive", zh: "准确性：未被误判的在线节点" }
detection.says.detection_ms: { en: "Time to detect, mean", zh: "平均检测用时" }
detection.says.false_alarms: { en: "False alarms", zh: "误报次数" }
detection.cells: { en: "Whom it doubts. Dashed: suspected. Solid: declared dead.", zh: "它不信任的节点。虚线：怀疑；实线：判定死亡。" }
detection.alive: { en: "%{node} is alive", zh: "%{node} 在线" }
detection.suspect: { en: "%{node} is suspected", zh: "%{node} 受到怀疑" }
detection.dead: { en: "%{node} is declared dead", zh: "%{node} 被判定死亡" }
detection.role.trusts: { en: "Trusts all", zh: "信任全部" }
detection.role.doubts: { en: "Doubts", zh: "有所怀疑" }
detection.says.board: { en: "A row is what one node thinks of the others. A full column is a dead node; a full row is a sick one that accuses the healthy.", zh: "每一行是一个节点对其他节点的看法。整列有标记，说明该节点已死；整行有标记，说明它自己有问题却在指控健康节点。" }
detection.why.trusts: { en: "%{node} takes everybody for alive", zh: "%{node} 认为所有节点都在线" }
detection.why.doubts: { en: "%{node} doubts %{nodes}", zh: "%{node} 怀疑 %{nodes}" }
