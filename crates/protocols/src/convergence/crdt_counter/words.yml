# What it is
crdt-counter.title: { en: "CRDT counters", zh: "CRDT 计数器" }
crdt-counter.summary: { en: "Everybody counts without asking anybody, and no count is lost.", zh: "各自计数，无须协调，一次也不会漏。" }
crdt-counter.cells: { en: "A cell is what one node has added, or subtracted. A merge keeps the larger of each, and the value is their sum.", zh: "每格是一个节点累计加上或减去的数。合并时逐格取较大者，总和即为计数值。" }
crdt-counter.parameter.kind.g: { en: "G-counter: only grows", zh: "G-Counter：只增" }
crdt-counter.parameter.kind.pn: { en: "PN-counter: up and down", zh: "PN-Counter：可增可减" }

# Ten and one and one
crdt-counter.ten-and-one.title: { en: "Ten and one and one", zh: "十加一再加一" }
crdt-counter.ten-and-one.summary: { en: "Both sides of a wall add 1 to 10. Does it end as 11 or as 12?", zh: "分区两侧各给 10 加 1。最终是 11 还是 12？" }
crdt-counter.ten-and-one.hint: { en: "Under Rules, let the copy with more updates win, “From the start”. The copies still agree: on what?", zh: "在“规则”中让更新较多的副本获胜，并选“从头开始就这样”。副本仍然一致，但结果是多少？" }
crdt-counter.ten-and-one.say.ten: { en: "Both copies say 10, and remember that n1 counted it. Now the network divides.", zh: "两个副本都是 10，并记得这是 n1 计的数。现在网络发生分区。" }
crdt-counter.ten-and-one.say.eleven: { en: "Both say 11, and they do not mean the same: each has raised its own cell.", zh: "两边都是 11，含义却不同：各自增加的是自己那一格。" }
crdt-counter.ten-and-one.say.twelve: { en: "The merge takes the larger of each cell: 11 and 1. Nothing is lost.", zh: "合并时逐格取较大者：11 和 1。没有任何丢失。" }

# The last ticket, twice
crdt-counter.last-ticket.title: { en: "The last ticket, twice", zh: "最后一张票卖了两次" }
crdt-counter.last-ticket.summary: { en: "A counter that always answers cannot promise to stay above zero.", zh: "总能作答的计数器无法保证不小于零。" }
crdt-counter.last-ticket.hint: { en: "Click a diamond: a delta carries one node's share, not the whole counter.", zh: "点击菱形：增量只携带一个节点的份额，而非整个计数器。" }
crdt-counter.last-ticket.say.one: { en: "One ticket is left, and both shops know.", zh: "还剩一张票，两家店都知道。" }
crdt-counter.last-ticket.say.sold: { en: "Each sells it, and sees 0. Subtractions are counted in cells of their own, which grow as well.", zh: "两家都把它卖出，并看到 0。减去的数记在单独的格里，同样只增不减。" }
crdt-counter.last-ticket.say.minus: { en: "The count is right, and it is −1. A limit needs coordination; convergence does not give it.", zh: "计数没错，结果是 −1。守住下限需要协调，仅靠收敛做不到。" }

# Send the new total
crdt-counter.naive.title: { en: "Send the new total", zh: "发送新的总数" }
crdt-counter.naive.summary: { en: "The naive counter: two totals cross, and neither is right.", zh: "朴素的计数器：两个总数交错而过，没有一个是对的。" }
crdt-counter.naive.hint: { en: "Under Rules, switch the rule on again from the start, and compare.", zh: "在“规则”中从头恢复这条规则，再作比较。" }
crdt-counter.naive.say.cross: { en: "n1 says “it is 11 now”, n2 says “it is 12 now”. It should be 13.", zh: "n1 说“现在是 11”，n2 说“现在是 12”。正确答案是 13。" }
crdt-counter.naive.say.apart: { en: "Both have every update, each in another order. They differ, and nothing is left to send.", zh: "两边都收到了全部更新，只是顺序不同。内容不一致，却已没有任何东西可发。" }
