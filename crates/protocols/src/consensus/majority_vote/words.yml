majority-vote.title: { en: "Majority vote", zh: "多数投票" }
majority-vote.summary: { en: "Every process votes once, for the first value that it hears of, and decides on what a majority has voted for: safe, but it may wait forever.", zh: "每个进程只投一次票，投给最先得知的值，并以多数派所投的值作为决定：安全，但可能永远等待。" }

# Cards
majority-vote.role.open: { en: "Has not voted", zh: "尚未投票" }
majority-vote.role.voted: { en: "Has voted", zh: "已投票" }
majority-vote.role.decided: { en: "Has decided", zh: "已决定" }
majority-vote.vote: { en: "vote for %{value}", zh: "投给 %{value}" }
majority-vote.timer.remind: { en: "Reminds the others", zh: "提醒其他进程" }

# Messages: what each of them says
majority-vote.says.vote: { en: "A process tells how it has voted.", zh: "进程告知自己投了哪个值。" }
majority-vote.says.reminder: { en: "The same, and a request for the other's vote.", zh: "同上，并请求对方的票。" }

# The inspector
majority-vote.field.vote: { en: "Vote", zh: "所投的值" }
majority-vote.field.client: { en: "Proposed by", zh: "提议者" }
majority-vote.field.decision: { en: "Decision", zh: "决定" }
majority-vote.field.heard: { en: "Votes that it knows", zh: "已知的票数" }
majority-vote.field.waiting: { en: "Clients that wait here", zh: "在此等待的客户端数" }
majority-vote.at_time: { en: "at %{time}", zh: "在 %{time}" }

# Parameters
majority-vote.parameter.durable: { en: "Votes are on disk before they are cast", zh: "先将票写入磁盘再投出" }
majority-vote.parameter.repeat: { en: "Reminders are repeated after", zh: "重复提醒的间隔" }

# Notes
majority-vote.remembers: { en: "%{node} has voted for %{value} before its crash, and stands by it", zh: "%{node} 崩溃前已投给 %{value}，现维持不变" }
majority-vote.votes.client: { en: "%{node} votes for %{value}: it is the first value that it hears of, from %{client}", zh: "%{node} 投给 %{value}：这是它最先得知的值，来自 %{client}" }
majority-vote.votes.other: { en: "%{node} votes for %{value}: it is the first value that it hears of, from %{from}", zh: "%{node} 投给 %{value}：这是它最先得知的值，来自 %{from}" }
majority-vote.votes.again: { en: "%{node} votes for %{value}, of which it hears from %{from}, although it has voted for %{own}", zh: "%{node} 从 %{from} 得知 %{value} 后又投给它，尽管自己已投给 %{own}" }
majority-vote.reminds: { en: "%{node} repeats its vote and asks for theirs: it lacks the votes of %{missing}", zh: "%{node} 重申自己的票并索要对方的票：尚缺 %{missing} 张" }
majority-vote.decides: { en: "%{node} decides on %{value}: %{count} of the %{votes} votes that it knows are for it", zh: "%{node} 决定为 %{value}：在它已知的 %{votes} 张票中有 %{count} 张投给该值" }

# Properties
majority-vote.property.one-vote: { en: "One vote", zh: "一进程一票" }
majority-vote.property.one-vote.says: { en: "No process votes for two different values, not even after a restart.", zh: "任何进程都不会投给两个不同的值，重启之后也不会。" }
majority-vote.property.decided: { en: "Decided", zh: "作出决定" }
majority-vote.property.decided.says: { en: "A process decides.", zh: "某个进程作出了决定。" }
majority-vote.property.split: { en: "Split vote", zh: "选票被瓜分" }
majority-vote.property.split.says: { en: "All have voted, and no value has a majority: nothing will ever be decided.", zh: "全部进程都已投票，却没有任何值获得多数票：永远不会作出决定。" }
majority-vote.property.in-doubt: { en: "In doubt", zh: "无从得知" }
majority-vote.property.in-doubt.says: { en: "Somebody has decided and crashed, and those who are left can neither know it nor find it out from their votes.", zh: "某个进程作出决定后崩溃，其余进程既不知道该决定，也无法由自己的票推知。" }
majority-vote.beyond.termination: { en: "Not promised: if no value gets a majority, or those with the missing votes are down, nobody decides.", zh: "不作保证：若没有任何值获得多数票，或持有所缺选票的进程已停机，则没有进程能作出决定。" }
majority-vote.beyond.durable: { en: "With votes that are not durable, a process that restarts may vote a second time.", zh: "若选票没有持久化，重启后的进程可能再次投票。" }

# Mutants: what goes wrong
majority-vote.mutant.vote-twice: { en: "A process votes for a second value when it hears of one, so two majorities may be for different values.", zh: "进程得知第二个值时再次投票，因此两个多数派可能投给不同的值。" }
majority-vote.mutant.decide-on-plurality: { en: "A process decides once a majority has voted, on whatever leads among these votes, so others who have heard other votes decide otherwise.", zh: "多数派投票之后，进程即以这些票中领先的值作为决定，因此收到其他选票的进程会作出不同的决定。" }
majority-vote.mutant.add-up: { en: "A process adds up votes that differ and decides on the sum, which nobody proposed.", zh: "进程把不同的选票相加，以其和作为决定，而该值无人提议。" }
majority-vote.mutant.decide-early: { en: "A process decides on its own vote at once, and decides again when a majority is for another value.", zh: "进程立即以自己所投的值作为决定，在多数派投给另一个值时又改变决定。" }

# Answers to "why"
majority-vote.why.is_down: { en: "%{node} is down", zh: "%{node} 已停机" }
majority-vote.why.disk: { en: "Its disk has its vote, for %{value}", zh: "磁盘上存有它的票，投给 %{value}" }
majority-vote.why.disk.empty: { en: "Its disk has no vote", zh: "磁盘上没有票" }
majority-vote.why.rule.down: { en: "A process that is down counts as one that has not voted yet: %{quorum} of %{total} votes are needed, and nobody can tell what its vote was.", zh: "停机的进程与尚未投票的进程无从区分：需要 %{total} 张票中的 %{quorum} 张，而无人能知道它投给了谁。" }
majority-vote.why.rule.paused: { en: "What reaches a paused process waits. The other processes still need %{quorum} of %{total} votes.", zh: "到达已暂停进程的一切都要等待。其他进程仍需要 %{total} 张票中的 %{quorum} 张。" }
majority-vote.why.undecided: { en: "%{node} has not decided", zh: "%{node} 尚未作出决定" }
majority-vote.why.rule.majority: { en: "A process decides when it knows %{quorum} of %{total} votes for the same value. Two such majorities share a process, which votes once.", zh: "进程在得知 %{total} 张票中有 %{quorum} 张投给同一个值时作出决定。任意两个这样的多数派都有共同的进程，而它只投一次票。" }
majority-vote.why.votes: { en: "For %{value}: %{count} of the %{quorum} votes that are needed (%{nodes})", zh: "投给 %{value} 的有 %{count} 张，需要 %{quorum} 张（%{nodes}）" }
majority-vote.why.no_vote: { en: "%{node} has heard of no value yet, and so has not voted", zh: "%{node} 尚未得知任何值，因此尚未投票" }
majority-vote.why.missing: { en: "%{node} does not know the votes of: %{nodes}", zh: "%{node} 尚不知道以下进程的票：%{nodes}" }
majority-vote.why.may: { en: "The value that leads has %{count} votes and %{missing} are missing: a majority of %{quorum} of %{total} is still possible", zh: "领先的值有 %{count} 张票，尚缺 %{missing} 张：仍可能达到 %{total} 张中的 %{quorum} 张" }
majority-vote.why.not_now: { en: "The value that leads has %{count} votes and %{missing} are missing, but too few of those who have these can be reached to make %{quorum} of %{total}", zh: "领先的值有 %{count} 张票，尚缺 %{missing} 张，但能够通信的持票进程太少，无法凑足 %{total} 张中的 %{quorum} 张" }
majority-vote.why.never: { en: "The vote is split: the value that leads has %{count} votes and %{missing} are missing, so that no value will ever have %{quorum} of %{total}", zh: "选票被瓜分：领先的值有 %{count} 张票，尚缺 %{missing} 张，因此任何值都不可能得到 %{total} 张中的 %{quorum} 张" }
majority-vote.why.reminds: { en: "%{node} asks for the missing votes again at %{time}", zh: "%{node} 将于 %{time} 再次索要所缺的票" }
majority-vote.why.has_voted: { en: "%{node} has voted for %{value}", zh: "%{node} 已投给 %{value}" }
majority-vote.why.proposed: { en: "%{client} has proposed %{value}", zh: "%{client} 提议了 %{value}" }
majority-vote.why.rule.votes_once: { en: "A process votes for the first value that it hears of, from a client or in another's vote, and never again, so that %{quorum} of %{total} votes cannot be for two values.", zh: "进程投给最先得知的值（来自客户端或其他进程的票），此后不再投票，因此不可能有两个值都得到 %{total} 张票中的 %{quorum} 张。" }
majority-vote.why.rule.votes_twice: { en: "Here a process votes a second time when it hears of another value, so that %{quorum} of %{total} votes can be for two values.", zh: "这里的进程得知另一个值时会再次投票，因此两个值都可能得到 %{total} 张票中的 %{quorum} 张。" }
majority-vote.why.rule.answer: { en: "A client is answered by the process that it asked, once that has decided: when it knows %{quorum} of %{total} votes for the same value.", zh: "客户端由其询问的进程在作出决定后答复：即得知 %{total} 张票中有 %{quorum} 张投给同一个值时。" }
majority-vote.why.waits_at: { en: "The proposal has arrived, and waits for the decision at: %{nodes}", zh: "提议已送达，正在以下进程等待决定：%{nodes}" }

# Story: a decision
majority-vote.decides.title: { en: "A vote and a decision", zh: "投票与决定" }
majority-vote.decides.summary:
  en: "One value is proposed. All vote for it, and whoever knows a majority of these votes decides: two message delays."
  zh: "只有一个值被提议。所有进程都投给它，得知其中多数票的进程即作出决定：两次消息延迟。"
majority-vote.decides.hint:
  en: "Let c2 propose 9 through n5 at the same instant. Who hears of which value first, and does anything get decided?"
  zh: "让 c2 在同一时刻通过 n5 提议 9。每个进程先得知哪个值？还能作出决定吗？"
majority-vote.decides.say.vote:
  en: "c1 proposes 7 at n1. n1 has not heard of any value before, so it votes for 7, writes its vote to its disk, and tells everybody."
  zh: "c1 在 n1 上提议 7。n1 此前不知道任何值，因此投给 7，将票写入磁盘，并告知所有进程。"
majority-vote.decides.say.heard:
  en: "The others hear n1's vote. It is the first value that they hear of, so they vote for it as well."
  zh: "其他进程收到 n1 的票。这是它们最先得知的值，因此也投给它。"
majority-vote.decides.say.decided:
  en: "Everybody knows at least three votes for 7: a majority of five. Any other majority would share a process with it, and no process votes twice. 7 is decided."
  zh: "每个进程都至少知道三张投给 7 的票：五个进程的多数派。任何其他多数派都与它有共同的进程，而没有进程会投两次票。决定为 7。"

# Story: a split vote
majority-vote.split-vote.title: { en: "Two against two", zh: "二比二" }
majority-vote.split-vote.summary:
  en: "Four processes, two values, two votes each. Nobody is at fault, nothing is lost, and nothing will ever be decided."
  zh: "四个进程，两个值，各得两票。没有故障，没有丢失，却永远不会作出决定。"
majority-vote.split-vote.hint:
  en: "Which rule could end this? Two scenarios let a process vote or decide anew: see “A vote that is forgotten” and “Most votes so far”. Paxos has the answer: new rounds, in which values that may have been decided are kept."
  zh: "什么规则能打破僵局？若允许进程重新投票或改变规则，请看场景“被遗忘的票”和“暂时领先”。Paxos 给出了答案：开始新的一轮，并保留可能已被决定的值。"
majority-vote.split-vote.say.both:
  en: "c1 proposes 1 at n1, c2 proposes 2 at n3, at the same instant. n2 will hear of 1 first, n4 of 2."
  zh: "c1 在 n1 上提议 1，c2 同时在 n3 上提议 2。n2 将先得知 1，n4 将先得知 2。"
majority-vote.split-vote.say.voted:
  en: "All have voted: two for 1, two for 2. A majority of four is three."
  zh: "所有进程都已投票：两票投给 1，两票投给 2。四个进程的多数派是三个。"
majority-vote.split-vote.say.stuck:
  en: "Everybody knows every vote, and there is nothing left to wait for. The properties that must always hold do hold; termination does not come."
  zh: "每个进程都知道所有的票，已没有什么可等的了。必须始终成立的性质都成立；但终止性不会到来。"

# Story: three values
majority-vote.three-values.title: { en: "Three values", zh: "三个值" }
majority-vote.three-values.summary:
  en: "An odd number of processes does not help: with three values, five votes split as well."
  zh: "进程数为奇数也无济于事：有三个值时，五张票同样会被瓜分。"
majority-vote.three-values.hint:
  en: "Crash n5 and let it lose its disk. Does it help if it votes anew? And why may it not?"
  zh: "让 n5 崩溃并丢失磁盘。让它重新投票有用吗？又为什么不可以？"
majority-vote.three-values.say.voted:
  en: "Two votes for 1, two for 2, one for 3. Three are needed."
  zh: "1 得两票，2 得两票，3 得一票。需要三票。"
majority-vote.three-values.say.stuck:
  en: "The clients have given up: they do not know whether their values will be decided, and never will."
  zh: "客户端已经放弃：它们不知道自己的值会不会被决定，而且永远不会知道。"

# Story: the deciding vote is lost with its voter
majority-vote.crash-after-decision.title: { en: "Decided, but by whom?", zh: "已决定，却无人知晓" }
majority-vote.crash-after-decision.summary:
  en: "The one process that has decided crashes, together with the one that cast the deciding vote. The others cannot tell what was decided."
  zh: "唯一作出决定的进程崩溃，投出关键一票的进程也随之崩溃。其余进程无法得知决定了什么。"
majority-vote.crash-after-decision.hint:
  en: "What would happen if n2, n3 and n4 agreed among themselves on 2? Then let n1 come back and ask it for its decision."
  zh: "如果 n2、n3 和 n4 自行商定为 2 会怎样？然后让 n1 恢复，问问它的决定。"
majority-vote.crash-after-decision.say.decided:
  en: "n1, n2 and n5 have voted for 1, n3 and n4 for 2. The vote of n5 has reached n1 only: n1 knows three votes, has decided on 1, and has told c1."
  zh: "n1、n2 和 n5 投给 1，n3 和 n4 投给 2。n5 的票只到达 n1：n1 知道三张票，已决定为 1，并告知了 c1。"
majority-vote.crash-after-decision.say.doubt:
  en: "n1 and n5 are down. The other three know two votes for each value. If n5 voted for 1, then 1 may be decided; if for 2, then 2; if it never voted, nothing is. They must wait."
  zh: "n1 和 n5 已停机。其余三个进程知道每个值各有两票。若 n5 投给 1，则可能已决定为 1；若投给 2，则可能为 2；若从未投票，则尚未决定。它们只能等待。"
majority-vote.crash-after-decision.say.waits:
  en: "They remind n5 again and again. Three of five are up, a majority, and still nothing can be done."
  zh: "它们一再提醒 n5。五个中有三个在运行，已是多数派，却仍然无能为力。"
majority-vote.crash-after-decision.say.back:
  en: "n5 has come back and remembers its vote, since it was on its disk before anybody heard of it. Now the others can decide too, on the same value as n1."
  zh: "n5 已恢复，并记得自己的票，因为票在告知其他进程之前就已写入磁盘。现在其他进程也能作出决定，且与 n1 相同。"

# Story: votes that are forgotten
majority-vote.forgotten-vote.title: { en: "A vote that is forgotten", zh: "被遗忘的票" }
majority-vote.forgotten-vote.summary:
  en: "Votes are not written to disk. A process votes, crashes, comes back and votes again: two values are decided."
  zh: "票不写入磁盘。进程投票、崩溃、恢复后再次投票：两个值都被决定。"
majority-vote.forgotten-vote.hint:
  en: "Under “Dials”, switch “Votes are on disk before they are cast” on and play the same again: what does n2 do when c2's value reaches it?"
  zh: "在“参数”中打开“先将票写入磁盘再投出”，再演一遍：c2 的值到达 n2 时，n2 会怎么做？"
majority-vote.forgotten-vote.say.first:
  en: "n1 and n2 have voted for 1, two of three, and have decided. n3 has heard nothing of it."
  zh: "n1 和 n2 已投给 1，三个中的两个，并已作出决定。n3 对此一无所知。"
majority-vote.forgotten-vote.say.forgot:
  en: "n2 has crashed and is back. It wrote nothing to its disk, and knows neither its vote nor its decision."
  zh: "n2 崩溃后已恢复。它没有写过磁盘，既不知道自己的票，也不知道自己的决定。"
majority-vote.forgotten-vote.say.second:
  en: "n2 has voted for 2. With n3 that is a majority again, and both decide on 2. n1 has decided on 1; n2 on both."
  zh: "n2 投给了 2。加上 n3 又是一个多数派，两者都决定为 2。n1 的决定是 1；n2 则两者都决定过。"

# Story: the adversary
majority-vote.adversary.title: { en: "An adversary", zh: "对手" }
majority-vote.adversary.summary:
  en: "Nobody crashes. But whenever the arrival of a vote would decide, somebody delays it."
  zh: "没有进程崩溃。但每当一张票的到达会促成决定，对手就拖延它。"
majority-vote.adversary.hint:
  en: "From inside, a vote that is delayed looks like a process that is down. Which of the processes could act on that, and what would it risk?"
  zh: "从内部看，被拖延的票与停机的进程毫无区别。哪个进程能据此采取行动？又要冒什么风险？"
majority-vote.adversary.say.begins:
  en: "Two values are proposed among five processes, so one of them will have a majority of the votes. An adversary may delay messages, but may not lose any."
  zh: "五个进程中有两个值被提议，因此其中一个必将获得多数票。对手可以拖延消息，但不能丢弃消息。"
majority-vote.adversary.say.delays:
  en: "All have voted. Each process lacks one vote that would decide, and that vote is delayed again and again: as long as this goes on, it might as well be lost. Nobody can tell whether it will come."
  zh: "所有进程都已投票。每个进程都缺一张能促成决定的票，而那张票一再被拖延：只要一直如此，就与丢失无异。没有进程知道它会不会到来。"
majority-vote.adversary.say.ends:
  en: "The adversary is gone, and the votes arrive. That of Fischer, Lynch and Paterson may do less: it has to deliver every message in the end. It can keep any deterministic protocol that tolerates a crash from deciding all the same; here a split vote is enough, or one crash."
  zh: "对手离开了，选票到达。Fischer、Lynch 和 Paterson 的对手受到更多限制：它最终必须送达每条消息。即便如此，它仍能使任何能容忍一次崩溃的确定性协议永远无法作出决定；在这里，只需让选票被瓜分，或让一个进程崩溃。"

# Story: a plurality is no majority
majority-vote.plurality.title: { en: "Most votes so far", zh: "暂时领先" }
majority-vote.plurality.summary:
  en: "The rule that a majority must be for the same value is off: who has heard of three votes takes what leads among them."
  zh: "去掉“必须有多数票投给同一个值”的规则：收到三张票的进程就取其中领先的值。"
majority-vote.plurality.hint:
  en: "Would it help to wait for four votes? For all five? What does that cost when a process is down?"
  zh: "等到四张票有用吗？等到全部五张呢？有进程停机时代价是什么？"
majority-vote.plurality.say.voted:
  en: "Three values again, and five votes. n4 will hear n3's vote and its own, and only then n1's; n1 will hear of three different votes."
  zh: "又是三个值、五张票。n4 先收到 n3 的票，加上自己的，然后才是 n1 的；n1 则会收到三张不同的票。"
majority-vote.plurality.say.differ:
  en: "n4 has decided on 2, which leads among the votes that it has heard; n1 has heard of one vote for each and takes the least number. Both had three votes, and they disagree."
  zh: "n4 以所收到的票中领先的 2 作为决定；n1 收到每个值各一票，取最小的数。两者都有三张票，结果却不同。"
