# What it is
crdt-register.title: { en: "CRDT registers", zh: "CRDT 寄存器" }
crdt-register.summary: { en: "A store that always answers. Of concurrent writes it keeps the last, or all.", zh: "总能作答的存储：对并发写入，保留最后一个，或全部保留。" }
crdt-register.cells: { en: "A cell is a value, in its writer's colour. A merge keeps the later time stamp or, in a multi-value register, every value that no other writer had seen.", zh: "每格是一个值，颜色表示写入者。合并时保留时间戳较晚者；多值寄存器则保留所有未被其他写入者见过的值。" }
crdt-register.parameter.kind.lww: { en: "last writer wins", zh: "最后写入者胜" }
crdt-register.parameter.kind.mv: { en: "multi-value", zh: "多值" }

# Agreed, and one write is gone
crdt-register.last-writer.title: { en: "Agreed, and one write is gone", zh: "一致了，却丢了一次写入" }
crdt-register.last-writer.summary: { en: "Both sides write. The later time stamp wins, and nobody is told.", zh: "两侧都写入。时间戳较晚者获胜，无人得到通知。" }
crdt-register.last-writer.hint: { en: "Under Dials, choose the multi-value register: what does c1 read at the end?", zh: "在“参数”中改用多值寄存器：c1 最后读到什么？" }
crdt-register.last-writer.say.both: { en: "Both writes are acknowledged at once, in spite of the wall.", zh: "尽管存在分区，两次写入都立即得到确认。" }
crdt-register.last-writer.say.gone: { en: "All agree on 2. The 1 is gone although c2 never saw it: that is this type's rule.", zh: "所有副本都是 2。c2 从未见过 1，它却消失了：这就是该类型的规则。" }

# Keep both
crdt-register.multi-value.title: { en: "Keep both", zh: "两个都保留" }
crdt-register.multi-value.summary: { en: "A multi-value register hands the conflict to whoever reads next.", zh: "多值寄存器把冲突交给下一个读取者。" }
crdt-register.multi-value.hint: { en: "Write at n2 before the wall falls: which value does that replace?", zh: "在分区结束前再向 n2 写入：它会取代哪个值？" }
crdt-register.multi-value.say.both: { en: "Neither writer has seen the other's value, and their vectors say so.", zh: "两个写入者都没见过对方的值，各自的向量记录了这一点。" }
crdt-register.multi-value.say.two: { en: "Both values stay, and c1 reads both.", zh: "两个值都保留，c1 同时读到它们。" }
crdt-register.multi-value.say.one: { en: "A write at a node that has both replaces both.", zh: "在拥有两个值的节点上写入，就会同时取代它们。" }

# Whatever arrives last
crdt-register.naive.title: { en: "Whatever arrives last", zh: "后到者胜" }
crdt-register.naive.summary: { en: "The naive register: without time stamps, two copies swap their values.", zh: "朴素的寄存器：没有时间戳，两个副本互换了值。" }
crdt-register.naive.hint: { en: "Under Rules, switch the rule on again from the start, and compare.", zh: "在“规则”中从头恢复这条规则，再作比较。" }
crdt-register.naive.say.cross: { en: "Two writes cross. Each node will take the one that arrives.", zh: "两次写入交错而过。每个节点都会接受后到的那个。" }
crdt-register.naive.say.apart: { en: "Both have every update, each in another order. They differ, and nothing is left to send.", zh: "两边都收到了全部更新，只是顺序不同。内容不一致，却已没有任何东西可发。" }
