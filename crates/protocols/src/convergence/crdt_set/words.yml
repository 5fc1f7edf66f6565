# What it is
crdt-set.title: { en: "CRDT sets", zh: "CRDT 集合" }
crdt-set.summary: { en: "One adds what another removes: three sets, three answers.", zh: "一人添加，一人删除：三种集合，三种答案。" }
crdt-set.cells: { en: "A cell is a member; a dashed one was removed. An addition has a tag, a removal buries the tags that it has seen, and a merge keeps both lists.", zh: "每格是一个元素，虚线表示已删除。每次添加带一个标签，删除只作废它见过的标签；合并时两份清单都保留。" }
crdt-set.tags: { en: "Tags added %{added}, buried %{buried}", zh: "已添加的标签 %{added}，已作废 %{buried}" }
crdt-set.parameter.kind.g: { en: "G-set: only grows", zh: "G-Set：只增" }
crdt-set.parameter.kind.two: { en: "2P-set: removed for good", zh: "2P-Set：删除后不可再加" }
crdt-set.parameter.kind.or: { en: "OR-set: adding wins", zh: "OR-Set：添加优先" }

# Adding wins
crdt-set.add-wins.title: { en: "Adding wins", zh: "添加优先" }
crdt-set.add-wins.summary: { en: "In an OR-set a removal takes away only what it has seen.", zh: "在 OR-Set 中，删除只带走它见过的添加。" }
crdt-set.add-wins.hint: { en: "Under Dials, choose the 2P-set: the same requests end otherwise.", zh: "在“参数”中改用 2P-Set：同样的请求会有不同的结果。" }
crdt-set.add-wins.say.list: { en: "Milk is on both lists. Now the network divides.", zh: "两份清单上都有 milk。现在网络发生分区。" }
crdt-set.add-wins.say.apart: { en: "c1 strikes it off, while c2 puts it on once more.", zh: "c1 把它划掉，同时 c2 又添加了一次。" }
crdt-set.add-wins.say.end: { en: "The second addition has a tag of its own, which the removal never saw. Milk stays.", zh: "第二次添加有自己的标签，删除操作从未见过它。milk 得以保留。" }

# Gone for good
crdt-set.gone-for-good.title: { en: "Gone for good", zh: "一去不返" }
crdt-set.gone-for-good.summary: { en: "In a 2P-set what was removed once can never be added again.", zh: "在 2P-Set 中，删除过的元素永远无法再添加。" }
crdt-set.gone-for-good.hint: { en: "Under Dials, choose another set: the same requests end otherwise.", zh: "在“参数”中换一种集合：同样的请求会有不同的结果。" }
crdt-set.gone-for-good.say.list: { en: "Milk is on both lists. Now the network divides.", zh: "两份清单上都有 milk。现在网络发生分区。" }
crdt-set.gone-for-good.say.apart: { en: "c1 strikes it off, while c2 puts it on once more.", zh: "c1 把它划掉，同时 c2 又添加了一次。" }
crdt-set.gone-for-good.say.end: { en: "The tombstone outweighs every addition, earlier or later. There will never be milk again.", zh: "删除标记压过所有添加，无论先后。清单上再也不会有 milk。" }

# An ordinary set
crdt-set.naive.title: { en: "An ordinary set", zh: "普通的集合" }
crdt-set.naive.summary: { en: "The naive set: adding and removing do not commute.", zh: "朴素的集合：添加与删除不可交换。" }
crdt-set.naive.hint: { en: "Under Rules, switch the rule on again from the start, and compare.", zh: "在“规则”中从头恢复这条规则，再作比较。" }
crdt-set.naive.say.cross: { en: "“Remove milk” and “add milk” cross, without tags.", zh: "“删除 milk”与“添加 milk”交错而过，都不带标签。" }
crdt-set.naive.say.apart: { en: "Both have every update, each in another order. They differ, and nothing is left to send.", zh: "两边都收到了全部更新，只是顺序不同。内容不一致，却已没有任何东西可发。" }
