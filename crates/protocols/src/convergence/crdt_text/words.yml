# What it is
crdt-text.title: { en: "Shared text", zh: "协同文本" }
crdt-text.summary: { en: "Two people type into one text, online or not, and end with the same.", zh: "两人编辑同一段文本，无论是否在线，最终内容相同。" }
crdt-text.cells: { en: "A cell is a letter, in its writer's colour; a dashed one was removed. Each stands behind the letter after which it was typed, the newest first.", zh: "每格是一个字符，颜色表示写入者，虚线表示已删除。每个字符排在输入时位于它之前的字符后面，较新的靠前。" }
crdt-text.read: { en: "read", zh: "读取" }
crdt-text.erase: { en: "erase %{count} at %{position}", zh: "在位置 %{position} 删除 %{count} 个" }
crdt-text.full: { en: "%{node} refuses: it keeps at most 2,000 letters, removed ones included. Type less, or start a new run", zh: "%{node} 拒绝：最多保存 2,000 个字符（含已删除的）。请减少输入，或开始新的模拟" }

# Milk and eggs
crdt-text.milk-and-eggs.title: { en: "Milk and eggs", zh: "牛奶和鸡蛋" }
crdt-text.milk-and-eggs.summary: { en: "Two people write at the same place of a list, one of them offline.", zh: "两人在清单的同一位置输入，其中一人离线。" }
crdt-text.milk-and-eggs.hint: { en: "Type into the two fields under Copies. Take one offline, type in both, and bring it back.", zh: "在“副本”的两个输入框中打字。让其中一个离线，两边都输入，再恢复在线。" }
crdt-text.milk-and-eggs.say.same: { en: "Both have the same text. Now n2 goes offline.", zh: "两边的文本相同。现在 n2 离线。" }
crdt-text.milk-and-eggs.say.apart: { en: "Each types behind the same letter, and sees only their own word.", zh: "两人都在同一个字符后输入，各自只看到自己的词。" }
crdt-text.milk-and-eggs.say.merged: { en: "Both have “buy milkeggs”. No letter is lost, and nobody wrote that.", zh: "两边都是“buy milkeggs”。一个字符也没丢，但没有人写过这句话。" }

# Corrected, and gone
crdt-text.corrected-and-gone.title: { en: "Corrected, and gone", zh: "改对了，也删掉了" }
crdt-text.corrected-and-gone.summary: { en: "One corrects the word that the other deletes. The copies agree, on nonsense.", zh: "一人改正的词被另一人删除。副本达成一致，内容却毫无意义。" }
crdt-text.corrected-and-gone.hint: { en: "Under Copies, the removed letters are struck through. Why must they be kept?", zh: "“副本”中带删除线的是已删除的字符。为什么必须保留它们？" }
crdt-text.corrected-and-gone.say.apart: { en: "c1 adds the missing i. c2 deletes the three letters that it sees.", zh: "c1 补上漏掉的 i；c2 删除它看到的三个字符。" }
crdt-text.corrected-and-gone.say.left: { en: "The i finds its place behind the removed m, and is all that is left. Free of conflict does not mean what anybody meant.", zh: "i 在已删除的 m 之后找到了位置，成了唯一剩下的字符。“无冲突”不等于符合任何人的本意。" }

# Twice, and in the wrong order
crdt-text.twice-and-shuffled.title: { en: "Twice, and in the wrong order", zh: "重复且乱序" }
crdt-text.twice-and-shuffled.summary: { en: "Edits arrive doubled and shuffled, and the text does not care.", zh: "编辑重复到达、顺序颠倒，文本却不受影响。" }
crdt-text.twice-and-shuffled.hint: { en: "Under Rules, let operations be performed as they arrive, “From the start”.", zh: "在“规则”中让操作一到就执行，并选“从头开始就这样”。" }
crdt-text.twice-and-shuffled.say.early: { en: "n3 has received “day”, which stands behind a letter that it does not know. It waits.", zh: "n3 收到了“day”，但它前面的字符还没到，只好等待。" }
crdt-text.twice-and-shuffled.say.placed: { en: "With “to” both find their places. What came twice was recognised by its number.", zh: "“to”一到，两者各就各位。重复到达的操作凭编号被识别出来。" }

# Edits by position
crdt-text.naive.title: { en: "Edits by position", zh: "按位置编辑" }
crdt-text.naive.summary: { en: "The naive text: “the fourth letter” is another one at each copy.", zh: "朴素的文本：“第四个字符”在每个副本上各不相同。" }
crdt-text.naive.hint: { en: "Under Rules, switch the rule on again from the start, and compare.", zh: "在“规则”中从头恢复这条规则，再作比较。" }
crdt-text.naive.say.cross: { en: "c2 erases the fourth letter, while c1 moves all letters one to the right.", zh: "c2 删除第四个字符，同时 c1 让所有字符右移一位。" }
crdt-text.naive.say.apart: { en: "Both have every update, each in another order. They differ, and nothing is left to send.", zh: "两边都收到了全部更新，只是顺序不同。内容不一致，却已没有任何东西可发。" }
