paxos.title: { en: "Paxos", zh: "Paxos" }
paxos.summary: { en: "Proposers ask a quorum of acceptors for promises, and propose the value that may already be chosen; a value is chosen when a quorum accepts it.", zh: "提议者先取得法定数量接受者的承诺，再提议可能已被选定的值；达到法定数量的接受者接受同一提案时，该值即被选定。" }
paxos.round: { en: "round %{round}", zh: "第 %{round} 轮" }

# Cards
paxos.role.node: { en: "Node", zh: "节点" }
paxos.role.proposer: { en: "Proposer", zh: "提议者" }
paxos.role.acceptor: { en: "Acceptor", zh: "接受者" }
paxos.role.learner: { en: "Learner", zh: "学习者" }
paxos.role.preparing: { en: "Preparing", zh: "准备阶段" }
paxos.role.accepting: { en: "Proposing", zh: "接受阶段" }
paxos.role.preempted: { en: "Preempted", zh: "已被抢占" }
paxos.role.waiting: { en: "Waiting", zh: "等待中" }
paxos.role.knows: { en: "Knows the value", zh: "已获知选定值" }
paxos.badge: { en: "%{round}.%{proposer}", zh: "%{round}.%{proposer}" }
paxos.ballot: { en: "ballot %{round}.%{proposer}", zh: "轮次 %{round}.%{proposer}" }
paxos.vote: { en: "%{value} in %{round}.%{proposer}", zh: "%{value}（轮次 %{round}.%{proposer}）" }
paxos.nothing: { en: "nothing", zh: "无" }
paxos.timer.retry: { en: "Begins a higher ballot", zh: "开始更高的轮次" }
paxos.timer.ask: { en: "Asks the acceptors", zh: "询问接受者" }
paxos.timer.tell: { en: "Tells the others", zh: "告知其他节点" }
paxos.timer.alive: { en: "Heartbeat", zh: "心跳" }
paxos.chosen_unknown: { en: "%{value}, but nobody knows it", zh: "%{value}，但无节点知晓" }
paxos.chosen_known: { en: "%{value}, known to %{nodes}", zh: "%{value}，获知者 %{nodes}" }

# Messages: what each of them says
paxos.says.prepare: { en: "Phase 1: a proposer asks for a promise.", zh: "阶段一：提议者请求承诺。" }
paxos.says.promise: { en: "The promise to accept nothing lower; + where a proposal was accepted before.", zh: "承诺不再接受更低的轮次；+ 表示此前已接受过提案。" }
paxos.says.accept: { en: "Phase 2: a proposer asks to accept its value.", zh: "阶段二：提议者请求接受它的值。" }
paxos.says.accepted: { en: "An acceptor has accepted that value.", zh: "接受者已接受该值。" }
paxos.says.nack: { en: "An acceptor refuses: it has promised a higher ballot.", zh: "接受者拒绝：它已承诺更高的轮次。" }
paxos.says.ask: { en: "A learner asks what an acceptor has accepted.", zh: "学习者询问接受者已接受了什么。" }
paxos.says.nothing: { en: "The acceptor has accepted nothing.", zh: "接受者尚未接受任何值。" }
paxos.says.urge: { en: "A learner asks a proposer for a proposal, to find out what is chosen.", zh: "学习者请提议者发起提案，以得知选定的值。" }
paxos.says.chosen: { en: "Somebody knows the chosen value, and tells it.", zh: "某个节点已知道选定的值，并告知其他节点。" }
paxos.says.forward: { en: "A proposer hands its client's value to the distinguished proposer.", zh: "提议者把客户端的值转交给指定的提议者。" }
paxos.says.alive: { en: "A proposer tells that it is up.", zh: "提议者告知自己仍在运行。" }

# The inspector
paxos.field.ballot: { en: "Ballot (round, proposer)", zh: "轮次（轮数, 提议者）" }
paxos.field.value: { en: "Value", zh: "值" }
paxos.field.client: { en: "Proposed by", zh: "提议的客户端" }
paxos.field.promised: { en: "Promised", zh: "已承诺" }
paxos.field.accepted: { en: "Accepted", zh: "已接受" }
paxos.field.own: { en: "Own value", zh: "自己的值" }
paxos.field.learned: { en: "Learned", zh: "已获知" }
paxos.field.chosen: { en: "Chosen", zh: "已选定" }
paxos.field.known: { en: "Known to know it", zh: "已知的获知者" }
paxos.field.round: { en: "Highest round that it has used", zh: "已用过的最高轮数" }
paxos.field.waiting: { en: "Clients that wait here", zh: "在此等待的客户端数" }
paxos.field.promises: { en: "Promises from", zh: "已收到承诺" }
paxos.field.highest: { en: "Highest proposal that they report", zh: "承诺中报告的最高提案" }
paxos.field.proposed: { en: "Proposes", zh: "所提议的值" }
paxos.field.adopted: { en: "Adopted from", zh: "沿用自" }
paxos.field.acceptances: { en: "Accepted by", zh: "已接受的节点" }
paxos.field.preempted: { en: "Preempted by", zh: "抢占者的轮次" }
paxos.field.quorums: { en: "Quorums", zh: "法定人数" }
paxos.heard: { en: "%{value}, accepted by %{count}", zh: "%{value}，已有 %{count} 个接受" }
paxos.quorums: { en: "%{first} to promise, %{second} to accept, of %{total}", zh: "共 %{total} 个：%{first} 个承诺，%{second} 个接受" }
paxos.quorums.disjoint: { en: "%{first} to promise, %{second} to accept, of %{total}: they need not intersect", zh: "共 %{total} 个：%{first} 个承诺，%{second} 个接受：可能没有交集" }
paxos.at_time: { en: "at %{time}", zh: "在 %{time}" }

# Parameters
paxos.parameter.placement: { en: "Roles", zh: "角色分布" }
paxos.placement.together: { en: "all on every node", zh: "每个节点兼任全部角色" }
paxos.placement.apart: { en: "on nodes of their own", zh: "各由不同节点担任" }
paxos.parameter.proposers: { en: "Proposers, if apart", zh: "提议者数（角色分开时）" }
paxos.parameter.learners: { en: "Learners, if apart", zh: "学习者数（角色分开时）" }
paxos.parameter.phase1_quorum: { en: "Quorum of phase 1 (0: majority)", zh: "第一阶段的法定人数（0 为多数派）" }
paxos.parameter.phase2_quorum: { en: "Quorum of phase 2 (0: majority)", zh: "第二阶段的法定人数（0 为多数派）" }
paxos.parameter.learning: { en: "Acceptors tell", zh: "接受者告知" }
paxos.learning.all: { en: "all learners", zh: "所有学习者" }
paxos.learning.distinguished: { en: "one learner", zh: "一个指定的学习者" }
paxos.parameter.retry: { en: "A proposer tries again after", zh: "提议者重试的间隔" }
paxos.parameter.backoff: { en: "Wait before the next ballot", zh: "重试前的等待" }
paxos.backoff.fixed: { en: "always the least", zh: "固定取最小值" }
paxos.backoff.random: { en: "drawn anew each time", zh: "每次随机抽取" }
paxos.parameter.nacks: { en: "Acceptors answer what they refuse", zh: "接受者拒绝时予以答复" }
paxos.parameter.distinguished: { en: "Only a distinguished proposer proposes", zh: "仅由指定的提议者提议" }
paxos.parameter.heartbeat: { en: "Heartbeat of proposers", zh: "提议者的心跳间隔" }
paxos.parameter.suspect_after: { en: "A proposer is suspected after", zh: "多久无消息即怀疑提议者" }
paxos.parameter.repeat: { en: "Questions and announcements are repeated after", zh: "重复询问与告知的间隔" }

# Notes: proposers
paxos.redirected: { en: "%{node} is no proposer and redirects %{client} to %{to}", zh: "%{node} 不是提议者，将 %{client} 重定向到 %{to}" }
paxos.forwarded: { en: "%{node} hands the value %{value} to %{leader}, the distinguished proposer", zh: "%{node} 将值 %{value} 转交给指定的提议者 %{leader}" }
paxos.prepares: { en: "%{node} begins the ballot %{round}.%{proposer}, with a round that is higher than any that it has used or heard of, and asks the acceptors for promises", zh: "%{node} 开始轮次 %{round}.%{proposer}，其轮数高于自己用过和得知的所有轮数，并向接受者请求承诺" }
paxos.is_free: { en: "%{node} has the promises of a quorum for %{round}.%{proposer}, and none of them has accepted anything: it is free to propose, and proposes %{value}", zh: "%{node} 已为 %{round}.%{proposer} 取得法定数量的承诺，且其中没有接受者接受过任何提案：它可以自由提议，提议 %{value}" }
paxos.adopts: { en: "%{node} has the promises of a quorum for %{round}.%{proposer}; the highest proposal that they have accepted is that of %{other_round}.%{other_proposer}, which may be chosen, so it proposes the same value, %{value}", zh: "%{node} 已为 %{round}.%{proposer} 取得法定数量的承诺；其中已接受的最高提案是 %{other_round}.%{other_proposer} 的提案，它可能已被选定，因此提议相同的值 %{value}" }
paxos.ignores: { en: "%{node} has the promises of a quorum for %{round}.%{proposer} and proposes its own value %{value}, although they report the proposal of %{other_round}.%{other_proposer}", zh: "%{node} 已为 %{round}.%{proposer} 取得法定数量的承诺；尽管其中报告了 %{other_round}.%{other_proposer} 的提案，它仍提议自己的值 %{value}" }
paxos.has_no_value: { en: "%{node} has the promises of a quorum for %{round}.%{proposer}: nothing is chosen below it, and the proposer has nothing of its own to propose", zh: "%{node} 已为 %{round}.%{proposer} 取得法定数量的承诺：此前没有选定任何值，而它自己也没有可提议的值" }
paxos.gives_up: { en: "%{node} gives its ballot %{round}.%{proposer} up: %{from} has promised %{other_round}.%{other_proposer}", zh: "%{node} 放弃轮次 %{round}.%{proposer}：%{from} 已承诺 %{other_round}.%{other_proposer}" }
paxos.answers: { en: "%{node} answers %{client}: %{value} is chosen; message delays since the request: %{delays}", zh: "%{node} 答复 %{client}：已选定 %{value}；自请求起的消息延迟次数：%{delays}" }

# Notes: acceptors
paxos.remembers: { en: "%{node} is back and remembers its promise to %{round}.%{proposer}, and what it has accepted: %{value}", zh: "%{node} 已恢复，记得对 %{round}.%{proposer} 的承诺以及所接受的值：%{value}" }
paxos.promised: { en: "%{node} promises to accept nothing below %{round}.%{proposer}; it has accepted nothing so far", zh: "%{node} 承诺不再接受低于 %{round}.%{proposer} 的提案；它尚未接受过任何提案" }
paxos.promised.accepted: { en: "%{node} promises to accept nothing below %{round}.%{proposer}, and reports that it has accepted %{value} in %{other_round}.%{other_proposer}", zh: "%{node} 承诺不再接受低于 %{round}.%{proposer} 的提案，并报告自己在 %{other_round}.%{other_proposer} 中接受过 %{value}" }
paxos.accepted: { en: "%{node} accepts %{value} in the ballot %{round}.%{proposer}", zh: "%{node} 在轮次 %{round}.%{proposer} 中接受 %{value}" }
paxos.refused.prepare: { en: "%{node} makes no promise to %{round}.%{proposer}: it has promised the higher ballot %{other_round}.%{other_proposer}", zh: "%{node} 不对 %{round}.%{proposer} 作承诺：它已承诺更高的轮次 %{other_round}.%{other_proposer}" }
paxos.refused.accept: { en: "%{node} does not accept the proposal of %{round}.%{proposer}: it has promised the higher ballot %{other_round}.%{other_proposer}", zh: "%{node} 不接受 %{round}.%{proposer} 的提案：它已承诺更高的轮次 %{other_round}.%{other_proposer}" }

# Notes: learners
paxos.learns: { en: "%{node} learns that %{value} is chosen: %{count} acceptors have accepted it in the ballot %{round}.%{proposer}", zh: "%{node} 获知 %{value} 已被选定：有 %{count} 个接受者在轮次 %{round}.%{proposer} 中接受了它" }
paxos.is_told: { en: "%{node} is told by %{from} that %{value} is chosen", zh: "%{from} 告知 %{node}：%{value} 已被选定" }
paxos.asks: { en: "%{node} does not know what is chosen and asks the acceptors what they have accepted", zh: "%{node} 不知道选定了什么，向接受者询问它们接受过的提案" }
paxos.cannot_tell: { en: "%{node} cannot tell from the answers what is chosen: %{to} is to issue a proposal", zh: "%{node} 无法由答复得知选定了什么：请 %{to} 发起提案" }

# Properties
paxos.property.promise-kept: { en: "Promise kept", zh: "信守承诺" }
paxos.property.promise-kept.says: { en: "No acceptor accepts a proposal below a ballot that it has promised, not even after a restart.", zh: "任何接受者都不会接受低于自己所承诺轮次的提案，重启之后也不会。" }
paxos.property.chosen-is-kept: { en: "The chosen value is kept", zh: "选定值不变" }
paxos.property.chosen-is-kept.says: { en: "Once a value is chosen, every proposal with a higher ballot has that value.", zh: "一旦选定某个值，此后每个更高轮次的提案都具有该值。" }
paxos.property.unique-ballots: { en: "Unique ballots", zh: "轮次唯一" }
paxos.property.unique-ballots.says: { en: "Different proposals have different numbers: no ballot has two values.", zh: "不同的提案具有不同的编号：同一轮次不会有两个值。" }
paxos.property.learned-was-chosen: { en: "Learned was chosen", zh: "所知即所选" }
paxos.property.learned-was-chosen.says: { en: "What a node takes for chosen has been accepted by a quorum in the same ballot.", zh: "节点认定已选定的值，必定已在同一轮次中被法定数量的接受者接受。" }
paxos.property.chosen: { en: "Chosen", zh: "选定" }
paxos.property.chosen.says: { en: "A quorum of acceptors has accepted the same proposal, whether anybody knows it or not.", zh: "法定数量的接受者接受了同一提案，无论是否有节点知晓。" }
paxos.property.duel: { en: "Duel", zh: "提议者相争" }
paxos.property.duel.says: { en: "An acceptor refuses to accept a proposal, because it has promised a higher ballot meanwhile.", zh: "接受者因其间已承诺更高的轮次而拒绝接受某个提案。" }
paxos.property.value-adopted: { en: "Value adopted", zh: "沿用他值" }
paxos.property.value-adopted.says: { en: "A proposer proposes the value of an earlier ballot rather than its own.", zh: "提议者提议的是先前轮次的值，而不是自己的值。" }
paxos.property.nack: { en: "Refusal answered", zh: "拒绝得到答复" }
paxos.property.nack.says: { en: "A proposer is told that its ballot was refused, and gives it up.", zh: "提议者被告知其轮次遭到拒绝，因而放弃。" }
paxos.beyond.quorums: { en: "With quorums of phase 1 and phase 2 that need not share an acceptor, two values may be chosen.", zh: "若两个阶段的法定人数集合可能没有共同的接受者，则可能选定两个值。" }

# Mutants: what goes wrong
paxos.mutant.forget-promise: { en: "An acceptor does not write its promises to disk, and after a restart accepts what it has promised to refuse.", zh: "接受者不将承诺写入磁盘，重启后便会接受自己承诺过要拒绝的提案。" }
paxos.mutant.ignore-accepted: { en: "A proposer proposes its own value although the promises report another, so what is chosen is overwritten.", zh: "尽管承诺中报告了其他提案，提议者仍提议自己的值，因此已选定的值会被覆盖。" }
paxos.mutant.promise-below: { en: "An acceptor promises and accepts ballots below the one that it has promised, so a proposer may rely on a promise in vain.", zh: "接受者对低于所承诺的轮次仍作承诺并接受，因此提议者所依赖的承诺可能落空。" }
paxos.mutant.non-intersecting-quorums: { en: "The quorums of both phases are one acceptor short of a majority, so two of them need not share an acceptor.", zh: "两个阶段的法定人数都比多数派少一个，因此两个法定人数集合可能没有共同的接受者。" }
paxos.mutant.count-across-ballots: { en: "A learner counts acceptors of different ballots together, and takes for chosen what no quorum has accepted.", zh: "学习者把不同轮次的接受者合并计数，把没有达到法定人数的值当作已选定。" }
paxos.mutant.shared-ballots: { en: "Proposers leave their own number out of their ballots, so two proposals may have the same number.", zh: "提议者的轮次中只有轮数，不含自己的序号，因此两个提案可能具有相同的编号。" }
paxos.mutant.invent-value: { en: "A proposer that is free to choose proposes a value that nobody has proposed.", zh: "可以自由选择的提议者提议了一个无人提议过的值。" }
paxos.mutant.follow-the-last: { en: "A learner takes whatever was accepted last for chosen, and changes its mind.", zh: "学习者把最后被接受的值当作已选定，并随之改变。" }

# Answers to "why"
paxos.why.is_down: { en: "%{node} is down", zh: "%{node} 已停机" }
paxos.why.disk: { en: "Its disk has its promise to %{round}.%{proposer}; it has accepted nothing", zh: "磁盘上存有对 %{round}.%{proposer} 的承诺；没有接受过任何提案" }
paxos.why.disk.accepted: { en: "Its disk has its promise to %{other_round}.%{other_proposer}, and that it has accepted %{value} in %{round}.%{proposer}", zh: "磁盘上存有对 %{other_round}.%{other_proposer} 的承诺，以及在 %{round}.%{proposer} 中接受了 %{value}" }
paxos.why.rule.down: { en: "Acceptors write promises and accepted proposals to their disks before they answer, and proposers their highest round, so that a restart breaks nothing. What a learner knows it asks for anew.", zh: "接受者在答复之前先将承诺和所接受的提案写入磁盘，提议者则先写入最高轮数，因此重启不会破坏任何性质。学习者所知的内容需重新询问。" }
paxos.why.rule.paused: { en: "What reaches a paused node waits; to the others it looks as if it were down.", zh: "到达已暂停节点的一切都要等待；在其他节点看来，它与停机无异。" }
paxos.why.preparing: { en: "%{node} waits for promises to its ballot %{round}.%{proposer}", zh: "%{node} 正在等待对其轮次 %{round}.%{proposer} 的承诺" }
paxos.why.rule.prepare: { en: "A proposer may propose once %{first} of %{total} acceptors have promised to accept nothing below its ballot and have told what they have accepted. Any %{second} that have chosen something below it share an acceptor with them.", zh: "当 %{total} 个接受者中有 %{first} 个承诺不再接受低于其轮次的提案、并报告了已接受的提案之后，提议者才可提议。此前若有 %{second} 个接受者选定了某个值，必与它们有共同的接受者。" }
paxos.why.accepting: { en: "%{node} has proposed %{value} in the ballot %{round}.%{proposer}", zh: "%{node} 已在轮次 %{round}.%{proposer} 中提议 %{value}" }
paxos.why.rule.accept: { en: "A proposer proposes the value of the highest proposal that the promises report, or its own if they report none. The value is chosen when %{second} of %{total} acceptors have accepted it in this ballot.", zh: "提议者提议承诺中所报告的最高提案的值；若没有报告，则提议自己的值。当 %{total} 个接受者中有 %{second} 个在该轮次中接受时，该值即被选定。" }
paxos.why.preempted: { en: "%{node} has given its ballot %{round}.%{proposer} up: an acceptor has promised %{other_round}.%{other_proposer}", zh: "%{node} 已放弃轮次 %{round}.%{proposer}：有接受者承诺了 %{other_round}.%{other_proposer}" }
paxos.why.rule.preempted: { en: "An acceptor that has promised a higher ballot accepts nothing below it, so a proposer that hears of one begins a higher ballot itself, after a while. Two proposers that do so at the wrong times never come to an end.", zh: "承诺了更高轮次的接受者不再接受更低的提案，因此得知此事的提议者稍后会开始更高的轮次。若两个提议者总在不巧的时刻这样做，便永无止境。" }
paxos.why.hands_on: { en: "%{node} does not propose its value %{value} itself", zh: "%{node} 不自行提议自己的值 %{value}" }
paxos.why.rule.distinguished: { en: "Only the proposer with the lowest number of those that seem to be up issues proposals; the others hand their values to it, and take over when it is silent for too long.", zh: "只有看似在运行的提议者中编号最小的一个发起提案；其余的将自己的值转交给它，并在它长时间没有消息时接替。" }
paxos.why.answered: { en: "Answers so far: %{count} of the %{quorum} that are needed, of %{total} acceptors (%{nodes})", zh: "目前的答复：%{total} 个接受者中需要 %{quorum} 个，已有 %{count} 个（%{nodes}）" }
paxos.why.refusing: { en: "These have promised a higher ballot and refuse this one: %{nodes}", zh: "以下接受者已承诺更高的轮次，会拒绝该轮次：%{nodes}" }
paxos.why.may: { en: "With those that can still answer there are %{count}, and %{quorum} of %{total} are needed: it may get there", zh: "加上仍可答复的共 %{count} 个，需要 %{total} 个中的 %{quorum} 个：仍有可能达到" }
paxos.why.will_not: { en: "With those that can still answer there are %{count}, but %{quorum} of %{total} are needed: it will not get there as things stand", zh: "加上仍可答复的共 %{count} 个，但需要 %{total} 个中的 %{quorum} 个：目前无法达到" }
paxos.why.tries_again: { en: "%{node} tries again at %{time}", zh: "%{node} 将于 %{time} 重试" }
paxos.why.reported: { en: "The highest proposal that the promises report so far is %{value} in %{round}.%{proposer}: %{node} will propose that value", zh: "目前承诺中所报告的最高提案是 %{round}.%{proposer} 中的 %{value}：%{node} 将提议该值" }
paxos.why.adopted: { en: "The value is that of the ballot %{other_round}.%{other_proposer}, the highest that the promises reported: it may be chosen, so %{node} could propose no other", zh: "该值来自轮次 %{other_round}.%{other_proposer}，即承诺中所报告的最高提案：它可能已被选定，因此 %{node} 不能提议其他值" }
paxos.why.free: { en: "The promises reported no proposal, so nothing can be chosen below this ballot: %{node} was free to propose the value of %{client}", zh: "承诺中没有报告任何提案，因此在该轮次之前不可能已选定任何值：%{node} 可以自由提议 %{client} 的值" }
paxos.why.does_not_know: { en: "%{node} does not know whether anything is chosen", zh: "%{node} 不知道是否已选定某个值" }
paxos.why.rule.learn: { en: "A learner knows that a value is chosen when it has heard from %{second} of %{total} acceptors that they have accepted it in the same ballot, or when somebody who knows tells it.", zh: "学习者在得知 %{total} 个接受者中有 %{second} 个在同一轮次中接受了某个值时，或被获知者告知时，便知道该值已被选定。" }
paxos.why.heard: { en: "Most of what %{node} has heard: %{value} in the ballot %{round}.%{proposer}, accepted by %{count} of the %{quorum} that are needed", zh: "%{node} 得知的接受中最多的是轮次 %{round}.%{proposer} 中的 %{value}：需要 %{quorum} 个接受，已有 %{count} 个" }
paxos.why.asks: { en: "%{node} asks the acceptors at %{time}", zh: "%{node} 将于 %{time} 询问接受者" }
paxos.why.refuses: { en: "%{node} refuses every ballot below %{round}.%{proposer}", zh: "%{node} 拒绝低于 %{round}.%{proposer} 的一切轮次" }
paxos.why.refuses.nothing: { en: "%{node} has made no promise and would accept any ballot", zh: "%{node} 尚未作出承诺，会接受任何轮次" }
paxos.why.rule.promise: { en: "An acceptor accepts a proposal if and only if it has not promised a higher ballot.", zh: "接受者当且仅当没有承诺更高的轮次时才接受提案。" }
paxos.why.reports: { en: "It has accepted %{value} in the ballot %{round}.%{proposer}, and reports that with every promise", zh: "它在轮次 %{round}.%{proposer} 中接受了 %{value}，并在每次承诺时报告" }
paxos.why.reports.nothing: { en: "It has accepted nothing", zh: "它没有接受过任何提案" }
paxos.why.is_chosen: { en: "%{value} is chosen, in the ballot %{round}.%{proposer}", zh: "已在轮次 %{round}.%{proposer} 中选定 %{value}" }
paxos.why.nothing_chosen: { en: "Nothing is chosen yet", zh: "尚未选定任何值" }
paxos.why.all_down: { en: "All nodes are down", zh: "所有节点均已停机" }
paxos.why.rule.choose: { en: "A value is chosen when %{second} of %{total} acceptors have accepted it in the same ballot, whether anybody knows it or not.", zh: "当 %{total} 个接受者中有 %{second} 个在同一轮次中接受了某个值时，该值即被选定，无论是否有节点知晓。" }
paxos.why.rule.choose.any: { en: "A value is chosen when a quorum of acceptors has accepted it in the same ballot.", zh: "当法定数量的接受者在同一轮次中接受了某个值时，该值即被选定。" }
paxos.why.accepted_by: { en: "Accepted in this ballot by: %{nodes}", zh: "在该轮次中接受的节点：%{nodes}" }
paxos.why.known_to: { en: "Known to: %{nodes}", zh: "获知者：%{nodes}" }
paxos.why.leads: { en: "Closest to it is %{value} in the ballot %{round}.%{proposer}, accepted by %{count} (%{nodes})", zh: "最接近的是轮次 %{round}.%{proposer} 中的 %{value}，已有 %{count} 个接受（%{nodes}）" }
paxos.why.gone_on: { en: "These have promised higher ballots since, and will not accept that one: %{nodes}", zh: "以下接受者此后承诺了更高的轮次，不会再接受该提案：%{nodes}" }
paxos.why.proposing: { en: "Proposers with a ballot under way: %{nodes}", zh: "有轮次正在进行的提议者：%{nodes}" }
paxos.why.disjoint: { en: "Quorums of %{first} and of %{second} of %{total} acceptors need not share one: more than one value may be chosen", zh: "%{total} 个接受者中的 %{first} 个与 %{second} 个可能没有交集：可能选定不止一个值" }
paxos.why.has_accepted: { en: "%{node} has accepted %{value} in the ballot %{round}.%{proposer}", zh: "%{node} 在轮次 %{round}.%{proposer} 中接受了 %{value}" }
paxos.why.proposed: { en: "%{client} has proposed %{value}", zh: "%{client} 提议了 %{value}" }
paxos.why.same_as_chosen: { en: "It is the chosen value", zh: "这就是选定的值" }
paxos.why.not_chosen: { en: "Another value is chosen: this proposal never reached a quorum", zh: "选定的是另一个值：该提案从未达到法定人数" }
paxos.why.may_be_chosen: { en: "Nothing is chosen yet; this proposal may still be, if enough others accept it in this ballot, or if a proposer adopts its value", zh: "尚未选定任何值；若有足够多的接受者在该轮次中接受，或有提议者沿用其值，该提案仍可能被选定" }
paxos.why.rule.answer: { en: "A client is answered by the proposer that it asked, once that knows what is chosen, whosever value it is.", zh: "客户端由其询问的提议者在获知选定值之后答复，无论那是谁的值。" }
paxos.why.waits_at: { en: "The proposal has arrived, and waits at: %{nodes}", zh: "提议已送达，正在以下节点等待：%{nodes}" }

# Story: one round
paxos.one-round.title: { en: "One round", zh: "一个轮次" }
paxos.one-round.summary:
  en: "A single proposer and no fault: two round trips between the proposer and a majority of acceptors."
  zh: "只有一个提议者且没有故障：提议者与多数接受者之间往返两次。"
paxos.one-round.hint:
  en: "Let c2 propose 9 through n5 at the same instant. Or crash n4 and n5 at the start: what changes?"
  zh: "让 c2 在同一时刻通过 n5 提议 9。或在开始时让 n4 和 n5 崩溃：有什么变化？"
paxos.one-round.say.prepare:
  en: "c1 proposes 7 at n1, which begins ballot 1.n1 and asks all acceptors for a promise. It does not say what it will propose: it does not know yet whether it may choose."
  zh: "c1 在 n1 上提议 7，n1 开始轮次 1.n1，向所有接受者请求承诺。它没有说要提议什么：它还不知道自己能否自由选择。"
paxos.one-round.say.promise:
  en: "An acceptor promises to accept nothing below 1.n1, and tells what it has accepted so far: nothing. The promise is on its disk before the answer leaves."
  zh: "接受者承诺不再接受低于 1.n1 的提案，并告知自己迄今接受过的提案：没有。承诺先写入磁盘，答复才发出。"
paxos.one-round.say.accept:
  en: "Three of five have promised, n1 itself included, and none of them has accepted anything. So nothing is chosen, and nothing below 1.n1 ever will be: n1 is free to propose its own value, 7."
  zh: "五个中的三个（包括 n1 自己）已作承诺，且都没有接受过提案。因此尚未选定任何值，低于 1.n1 的也永远不会再被选定：n1 可以自由提议自己的值 7。"
paxos.one-round.say.chosen:
  en: "The third acceptor has accepted 7 in this ballot. At this instant 7 is chosen, and no node knows it: each knows only of itself."
  zh: "第三个接受者在该轮次中接受了 7。7 在这一刻被选定，而没有节点知道：每个节点只知道自己接受了。"
paxos.one-round.say.learned:
  en: "Acceptors tell all learners what they have accepted. n1 has heard from three of them and knows that 7 is chosen: four message delays after the request. Now it answers c1."
  zh: "接受者把所接受的提案告知所有学习者。n1 收到三个接受者的消息，知道 7 已被选定：距请求四次消息延迟。现在它答复 c1。"

# Story: the next proposer adopts the value
paxos.next-adopts.title: { en: "Chosen, although nobody knows", zh: "已选定，却无节点知晓" }
paxos.next-adopts.summary:
  en: "A value is chosen at the instant at which its proposer dies. The next proposer has another value, and proposes the chosen one."
  zh: "值被选定的那一刻，其提议者失效。下一个提议者另有自己的值，却提议了已选定的值。"
paxos.next-adopts.hint:
  en: "The scenario “Its own value” shows what happens otherwise. Then go back, and let n2 and n3 be cut off from n5 when it asks: what can it do?"
  zh: "场景“一意孤行”展示了不这样做的后果。然后回到之前，在 n5 询问时切断它与 n2、n3 的联系：它能做什么？"
paxos.next-adopts.say.chosen:
  en: "n1, n2 and n3 have accepted 1 in ballot 1.n1: it is chosen. n1 crashes, and the messages with which the others would have told of it are lost. Nobody knows."
  zh: "n1、n2 和 n3 在轮次 1.n1 中接受了 1：它已被选定。n1 崩溃，其他节点告知此事的消息也都丢失。没有节点知晓。"
paxos.next-adopts.say.prepare:
  en: "c2 proposes 2 at n5, which has heard of nothing. It begins ballot 2.n5."
  zh: "c2 在 n5 上提议 2，n5 对此前的事一无所知。它开始轮次 2.n5。"
paxos.next-adopts.say.adopted:
  en: "n2 has promised, and reported that it has accepted 1 in 1.n1. n5 cannot tell whether that was chosen, but it may be. So it proposes 1, not its own value."
  zh: "n2 作出承诺，并报告自己在 1.n1 中接受了 1。n5 无法判断它是否已被选定，但有这种可能。因此它提议 1，而不是自己的值。"
paxos.next-adopts.say.told:
  en: "1 is accepted again, in ballot 2.n5, and now everybody learns it. c2 is told that 1 is chosen: whose value it was does not matter."
  zh: "1 在轮次 2.n5 中再次被接受，这次所有节点都获知了。c2 被告知选定的是 1：它是谁的值并不重要。"
paxos.next-adopts.say.back:
  en: "n1 is back. It has forgotten that it proposed, but its disk has what it promised and accepted; it hears what is chosen, and c1 gets its answer."
  zh: "n1 已恢复。它忘记了自己曾提议过，但磁盘上有它的承诺和所接受的提案；它得知了选定的值，c1 也得到了答复。"

# Story: the duel
paxos.duel.title: { en: "A duel without end", zh: "没有尽头的相争" }
paxos.duel.summary:
  en: "Two proposers, each always a little too late for its own ballot and just in time to spoil the other's. This is the example of Paxos Made Simple, §2.4."
  zh: "两个提议者，总是来不及完成自己的轮次，又总是刚好破坏对方的轮次。这是《Paxos Made Simple》§2.4 的例子。"
paxos.duel.hint:
  en: "Under “Dials”, have the wait before the next ballot drawn anew each time, and watch it end. Or go on for as long as you like: with fixed times it never does."
  zh: "在“参数”中把重试前的等待改为每次重新随机抽取，看它如何结束。或者一直看下去：在固定的间隔下永远不会结束。"
paxos.duel.say.first:
  en: "p1 has the promises for 1.p1 and sends its value. Its proposal needs 10 ms to get to the acceptors."
  zh: "p1 已取得对 1.p1 的承诺，发出自己的值。提案需要 10 毫秒才能到达接受者。"
paxos.duel.say.second:
  en: "p2 was faster: the acceptors have promised 1.p2, which is higher. When p1's proposal arrives, they will refuse it."
  zh: "p2 更快：接受者已承诺更高的 1.p2。p1 的提案到达时将被拒绝。"
paxos.duel.say.again:
  en: "p1's time is over, and it begins 2.p1. This request for promises will overtake p2's proposal by two milliseconds."
  zh: "p1 的时限已到，它开始 2.p1。这次承诺请求将比 p2 的提案早到两毫秒。"
paxos.duel.say.forever:
  en: "Eight rounds of promises, and nothing was ever accepted. Nobody has failed. Safety holds; progress would need one proposer to be left alone for two round trips."
  zh: "八个轮次都得到了承诺，却没有任何提案被接受。没有节点失效。安全性成立；要取得进展，需要有一个提议者在两次往返期间不受打扰。"

# Story: the duel ends
paxos.duel-random.title: { en: "A random wait ends the duel", zh: "随机等待结束相争" }
paxos.duel-random.summary:
  en: "Proposers that wait for a random time before they try again do not stay in step for long."
  zh: "提议者在重试前随机等待一段时间，就不会长久地步调一致。"
paxos.duel-random.hint:
  en: "Try other seeds. How many rounds does it take? And if the range were narrower?"
  zh: "换几个种子试试。需要几个轮次？如果范围更窄呢？"
paxos.duel-random.say.collide:
  en: "As before: p1's proposal is refused, because p2 came in between."
  zh: "与之前一样：p1 的提案因 p2 插入其间而被拒绝。"
paxos.duel-random.say.chosen:
  en: "This time one of them was left alone for long enough. Random waiting promises nothing about a single round; that both collide for ever has probability zero."
  zh: "这次其中一个得到了足够长的空当。随机等待对单个轮次不作保证；但永远相争的概率为零。"
paxos.duel-random.say.both:
  en: "Both clients are told the same value. The other proposer has learned it, or has proposed it again itself."
  zh: "两个客户端被告知同一个值。另一个提议者获知了它，或自己又提议了一遍。"

# Story: the distinguished proposer
paxos.distinguished-proposer.title: { en: "A distinguished proposer", zh: "指定的提议者" }
paxos.distinguished-proposer.summary:
  en: "Only one proposer proposes. The others hand their clients' values to it, so that there is no duel."
  zh: "只有一个提议者发起提案，其余的将客户端的值转交给它，因此不会相争。"
paxos.distinguished-proposer.hint:
  en: "Cut the link between p1 and p2, both ways: now both take themselves to be distinguished. Does anything go wrong?"
  zh: "双向切断 p1 与 p2 之间的链路：此时两者都认为自己是指定的提议者。会出错吗？"
paxos.distinguished-proposer.say.forward:
  en: "Both clients propose at the same instant. p1 has the lower number and begins a ballot; p2 hears p1's heartbeats, and hands its client's value over."
  zh: "两个客户端同时提议。p1 编号较小，开始一个轮次；p2 能收到 p1 的心跳，便将客户端的值转交给它。"
paxos.distinguished-proposer.say.chosen:
  en: "Nobody came in between: 1 is chosen in the first ballot."
  zh: "没有谁插入其间：第一个轮次就选定了 1。"
paxos.distinguished-proposer.say.answered:
  en: "p2 has learned what is chosen, and has answered its client too."
  zh: "p2 已获知选定的值，也答复了自己的客户端。"

# Story: the next in line
paxos.next-in-line.title: { en: "The next in line", zh: "下一位接替" }
paxos.next-in-line.summary:
  en: "The distinguished proposer is down. Only time can tell: whoever has not heard from it for long enough takes its place."
  zh: "指定的提议者已停机。只有时间能说明问题：足够久没有收到它的消息，就由下一位接替。"
paxos.next-in-line.hint:
  en: "What if p1 is only slow? Pause it instead of crashing it, and resume it in the middle of p2's ballot."
  zh: "如果 p1 只是慢呢？改为暂停它，并在 p2 的轮次进行到一半时恢复。"
paxos.next-in-line.say.forward:
  en: "p1 has crashed. p2 does not know that yet, and has handed its value to it."
  zh: "p1 已崩溃。p2 还不知道，将值转交给了它。"
paxos.next-in-line.say.suspects:
  en: "p2 has not heard from p1 for 200 ms and takes it to be down. Fischer, Lynch and Paterson imply that no choice of a proposer can do without real time or randomness."
  zh: "p2 已有 200 毫秒没有收到 p1 的消息，认为它已停机。Fischer、Lynch 和 Paterson 的结论意味着：选出提议者离不开真实时间或随机性。"
paxos.next-in-line.say.chosen:
  en: "2 is chosen. Had p1 been up after all, there would have been a duel, and still no disagreement."
  zh: "选定了 2。倘若 p1 其实仍在运行，就会相争，但仍不会产生分歧。"
paxos.next-in-line.say.back:
  en: "p1 is back and learns what was chosen without it."
  zh: "p1 已恢复，得知了在它缺席时选定的值。"

# Story: the distinguished learner
paxos.distinguished-learner.title: { en: "A distinguished learner dies", zh: "指定的学习者失效" }
paxos.distinguished-learner.summary:
  en: "Acceptors tell one learner, which tells the others: fewer messages, one more delay, and a single point that may fail."
  zh: "接受者只告知一个学习者，由它告知其他节点：消息更少，多一次延迟，且存在可能失效的单点。"
paxos.distinguished-learner.hint:
  en: "Compare the message counters of this run with those of the first scenario, with the crash taken away."
  zh: "去掉这次崩溃，将此次模拟的消息计数与第一个场景相比较。"
paxos.distinguished-learner.say.chosen:
  en: "7 is chosen. The acceptors tell n1 alone, and n1 crashes just now."
  zh: "7 已被选定。接受者只告知 n1，而 n1 恰在此时崩溃。"
paxos.distinguished-learner.say.unknown:
  en: "Everybody has accepted 7, and nobody knows that the others have."
  zh: "所有节点都接受了 7，却没有谁知道其他节点也接受了。"
paxos.distinguished-learner.say.asked:
  en: "After a while of silence a node has asked the acceptors what they have accepted. A majority names the same ballot: now it knows."
  zh: "一段时间没有消息之后，有节点询问了接受者各自接受过什么。多数派报告了同一个轮次：它便知道了。"
paxos.distinguished-learner.say.back:
  en: "n1 is back and has learned it as well. The value had been chosen long before; only the knowledge of it was delayed."
  zh: "n1 已恢复，也获知了该值。值早已选定，被耽搁的只是对它的获知。"

# Story: flexible quorums
paxos.flexible-quorums.title: { en: "Flexible quorums", zh: "灵活的法定人数" }
paxos.flexible-quorums.summary:
  en: "Only quorums of different phases must intersect. Four of five promise, so that two of five are enough to choose."
  zh: "只有不同阶段的法定人数集合必须有交集。五个中有四个承诺，因此两个就足以选定。"
paxos.flexible-quorums.hint:
  en: "Turn it round: two to promise, four to accept. Which of the two is better for a proposer that stays in office?"
  zh: "反过来：两个承诺，四个接受。对于长期在任的提议者，哪一种更好？"
paxos.flexible-quorums.say.stuck:
  en: "n4 and n5 are down. Three of five are up, a majority, but a new ballot needs four promises: n1 can only try again."
  zh: "n4 和 n5 已停机。五个中有三个在运行，已是多数派，但新的轮次需要四个承诺：n1 只能重试。"
paxos.flexible-quorums.say.promised:
  en: "n5 is back, and with its promise there are four. Whoever has chosen anything before, two acceptors of five, would share one with these four."
  zh: "n5 已恢复，加上它的承诺便有四个。此前若有五个中的两个选定过某个值，必与这四个有共同的接受者。"
paxos.flexible-quorums.say.chosen:
  en: "Two acceptances were enough: 7 is chosen."
  zh: "两个接受就足够了：选定了 7。"
paxos.flexible-quorums.say.all:
  en: "Everybody knows. Phase 2 could have gone on with two nodes; what a small second quorum saves, the first has to pay."
  zh: "所有节点都已获知。第二阶段有两个节点就能进行；较小的第二法定人数所节省的，要由第一阶段偿付。"

# Story: quorums that do not intersect
paxos.disjoint-quorums.title: { en: "Quorums that miss each other", zh: "没有交集的法定人数" }
paxos.disjoint-quorums.summary:
  en: "Two of five for both phases. A proposer may ask a quorum that has heard of nothing, and a second value is chosen."
  zh: "两个阶段都是五个中的两个。提议者可能询问到毫不知情的法定人数集合，于是选定了第二个值。"
paxos.disjoint-quorums.hint:
  en: "What are the smallest sizes that are safe with five acceptors? With four?"
  zh: "五个接受者时，安全的最小人数是多少？四个时呢？"
paxos.disjoint-quorums.say.first:
  en: "n1 and n2 have promised and accepted: with a quorum of two, 1 is chosen, and c1 knows."
  zh: "n1 和 n2 已承诺并接受：法定人数为二，选定了 1，c1 也已获知。"
paxos.disjoint-quorums.say.free:
  en: "n4 has two promises, its own and that of n3 or n5. Neither of these has ever heard of 1, so n4 believes that it is free to choose."
  zh: "n4 得到两个承诺：自己的，以及 n3 或 n5 的。两者都不知道 1，因此 n4 认为自己可以自由选择。"
paxos.disjoint-quorums.say.second:
  en: "2 is chosen as well. Every acceptor has kept its promises; the sizes are what is wrong: 2 + 2 is not more than 5."
  zh: "2 也被选定。每个接受者都信守了承诺；错的是人数：2 + 2 不大于 5。"

# Story: roles apart
paxos.roles-apart.title: { en: "Three roles", zh: "三种角色" }
paxos.roles-apart.summary:
  en: "Two proposers, three acceptors, two learners: which message goes from which role to which."
  zh: "两个提议者、三个接受者、两个学习者：哪种消息从哪种角色发往哪种角色。"
paxos.roles-apart.hint:
  en: "Crash both learners, or one proposer, or one acceptor. Who is needed for a value to be chosen?"
  zh: "让两个学习者、一个提议者或一个接受者崩溃。选定一个值需要哪些角色？"
paxos.roles-apart.say.prepare:
  en: "p1 asks the three acceptors for promises. Proposers have no vote of their own here."
  zh: "p1 向三个接受者请求承诺。这里的提议者自己没有投票权。"
paxos.roles-apart.say.accept:
  en: "Two of three have promised: a majority of the acceptors. p1 proposes 7."
  zh: "三个中的两个已承诺：构成接受者的多数派。p1 提议 7。"
paxos.roles-apart.say.chosen:
  en: "Two acceptors have accepted: 7 is chosen. They tell both learners, and the proposer of the ballot, which has a client to answer."
  zh: "两个接受者已接受：选定了 7。它们告知两个学习者，以及该轮次的提议者，因为它有客户端要答复。"
paxos.roles-apart.say.learned:
  en: "The learners know. p2 has heard nothing of all this yet."
  zh: "学习者已获知。p2 对这一切仍一无所知。"
paxos.roles-apart.say.redirected:
  en: "c2 has asked an acceptor, which has redirected it to p2. p2 begins a ballot, to propose 9."
  zh: "c2 询问了一个接受者，被重定向到 p2。p2 开始一个轮次，打算提议 9。"
paxos.roles-apart.say.adopted:
  en: "The promises have reported 7, so p2 has proposed that, and knows now that it is chosen: proposing is a way of finding out."
  zh: "承诺中报告了 7，于是 p2 提议了它，现在知道它已被选定：提议也是一种查询方式。"

# Story: a promise survives a restart
paxos.promise-on-disk.title: { en: "A promise survives", zh: "承诺在重启后仍有效" }
paxos.promise-on-disk.summary:
  en: "An acceptor crashes right after a promise, and comes back before the proposal that it has promised to refuse."
  zh: "接受者在承诺之后立即崩溃，又在它承诺要拒绝的提案到达之前恢复。"
paxos.promise-on-disk.hint:
  en: "The next scenario is the same without the write to disk."
  zh: "下一个场景与此相同，只是不写磁盘。"
paxos.promise-on-disk.say.held:
  en: "n1 has proposed 1 in ballot 1.n1 and has accepted it itself. Its proposal to n2 is held on the way, that to n3 is lost."
  zh: "n1 在轮次 1.n1 中提议 1，并自己接受了它。发往 n2 的提案被扣留在途中，发往 n3 的丢失了。"
paxos.promise-on-disk.say.promised:
  en: "n3 asks for promises to 2.n3. n2 has promised, and so will accept nothing of 1.n1 any more. n3 relies on it."
  zh: "n3 请求对 2.n3 的承诺。n2 已承诺，因此不会再接受 1.n1 的提案。n3 依赖于这一点。"
paxos.promise-on-disk.say.refused:
  en: "n2 has crashed and is back. n1's old proposal arrives, and n2 refuses it: the promise was on its disk before n3 heard of it."
  zh: "n2 崩溃后已恢复。n1 的旧提案到达，n2 拒绝了它：承诺在告知 n3 之前就已写入磁盘。"
paxos.promise-on-disk.say.chosen:
  en: "2 is chosen. 1 never was: it was accepted by n1 alone."
  zh: "选定了 2。1 从未被选定：只有 n1 接受过它。"

# Story: a promise is forgotten
paxos.forget-promise.title: { en: "A promise is forgotten", zh: "承诺被遗忘" }
paxos.forget-promise.summary:
  en: "The same run, but promises are not written to disk. Two values are chosen."
  zh: "同样的模拟，但承诺不写入磁盘。两个值都被选定。"
paxos.forget-promise.hint:
  en: "Click n2 and read why it accepts 1: which ballot does it believe to have promised?"
  zh: "点按 n2，看看它为何接受 1：它认为自己承诺过哪个轮次？"
paxos.forget-promise.say.promised:
  en: "n2 has promised 2.n3 to accept nothing below it."
  zh: "n2 已向 2.n3 承诺不再接受更低的提案。"
paxos.forget-promise.say.forgot:
  en: "n2 has crashed and is back, without any memory of the promise. n3 counts on it all the same."
  zh: "n2 崩溃后已恢复，完全不记得那个承诺。而 n3 仍然指望着它。"
paxos.forget-promise.say.first:
  en: "The old proposal arrives, and n2 accepts it. With n1 that is a majority: 1 is chosen."
  zh: "旧提案到达，n2 接受了它。加上 n1 便是多数派：选定了 1。"
paxos.forget-promise.say.second:
  en: "n3 did not know of that when it proposed, and could not: 2 is chosen too."
  zh: "n3 提议时并不知道、也无从知道这件事：2 也被选定。"

# Story: accepted proposals are ignored
paxos.ignore-accepted.title: { en: "Its own value", zh: "一意孤行" }
paxos.ignore-accepted.summary:
  en: "The second proposer hears of the chosen value, and proposes its own all the same."
  zh: "第二个提议者得知了已选定的值，却仍提议自己的值。"
paxos.ignore-accepted.hint:
  en: "Compare with the scenario “Chosen, although nobody knows”, in which the next proposer adopts the value."
  zh: "与场景“已选定，却无节点知晓”相比较，那里的下一个提议者沿用了该值。"
paxos.ignore-accepted.say.chosen:
  en: "1 is chosen: n1, n2 and n3 have accepted it. n1 is down."
  zh: "1 已被选定：n1、n2 和 n3 接受了它。n1 已停机。"
paxos.ignore-accepted.say.own:
  en: "n2 has told n5 of 1, but n5 proposes 2."
  zh: "n2 向 n5 报告了 1，但 n5 提议 2。"
paxos.ignore-accepted.say.second:
  en: "2 is chosen in a higher ballot, after 1 was. What was chosen is gone."
  zh: "在 1 被选定之后，更高的轮次又选定了 2。原先选定的值不复存在。"

# Story: accepting below a promise
paxos.promise-below.title: { en: "Below the promise", zh: "低于承诺" }
paxos.promise-below.summary:
  en: "An acceptor accepts a proposal although it has promised a higher ballot. No crash is needed."
  zh: "接受者尽管承诺了更高的轮次，仍接受了较低的提案。无需任何崩溃。"
paxos.promise-below.hint:
  en: "Would it be enough if acceptors refused lower ballots, but promised them?"
  zh: "如果接受者拒绝较低的提案、但仍对较低的轮次作承诺，是否足够？"
paxos.promise-below.say.promised:
  en: "n2 has promised 2.n3. The proposal of 1.n1 is still on its way to it."
  zh: "n2 已承诺 2.n3。1.n1 的提案仍在途中。"
paxos.promise-below.say.first:
  en: "It arrives, and n2 accepts it: with n1 that makes a majority, and 1 is chosen."
  zh: "提案到达，n2 接受了它：加上 n1 便是多数派，选定了 1。"
paxos.promise-below.say.second:
  en: "n3 had n2's word that nothing was chosen and nothing would be. It has had 2 chosen."
  zh: "n3 得到过 n2 的保证：既没有选定，也不会再选定。于是它使 2 被选定。"

# Story: a quorum of one
paxos.quorum-of-one.title: { en: "A quorum of one", zh: "一个节点即为法定人数" }
paxos.quorum-of-one.summary:
  en: "One acceptor less than a majority of three is a single one: each side of a partition chooses for itself."
  zh: "三个节点的多数派再少一个，就只剩一个：分区的每一侧都自行选定。"
paxos.quorum-of-one.hint:
  en: "Play it with five nodes: how many sides can go on by themselves?"
  zh: "用五个节点演示：有几侧可以各自继续？"
paxos.quorum-of-one.say.alone:
  en: "n1 is alone, and is a quorum all the same. 1 is chosen."
  zh: "n1 孤身一个，却已达到法定人数。选定了 1。"
paxos.quorum-of-one.say.other:
  en: "n2 knows nothing of it, and has chosen 2."
  zh: "n2 对此一无所知，选定了 2。"
paxos.quorum-of-one.say.differ:
  en: "The partition is over. Everybody has kept every promise, and two values are chosen."
  zh: "分区结束。每个节点都信守了承诺，却选定了两个值。"

# Story: counting across ballots
paxos.count-across-ballots.title: { en: "One and two are not three", zh: "一加二不等于三" }
paxos.count-across-ballots.summary:
  en: "Learners count acceptors, whatever ballot they have accepted. They learn a value that is not chosen."
  zh: "学习者不分轮次地统计接受者，从而“获知”了并未选定的值。"
paxos.count-across-ballots.hint:
  en: "Suppose that n3 crashes now, and n1, n4 and n5 promise a third ballot. Which value will its proposer propose?"
  zh: "假设 n3 现在崩溃，n1、n4 和 n5 承诺第三个轮次。其提议者会提议哪个值？"
paxos.count-across-ballots.say.first:
  en: "n1 has proposed 1 in ballot 1.n1. All its proposals are lost; only n1 itself has accepted, and has told the learners so."
  zh: "n1 在轮次 1.n1 中提议 1。所有提案都丢失；只有 n1 自己接受了，并告知了学习者。"
paxos.count-across-ballots.say.second:
  en: "n2 has proposed 2 in ballot 2.n2: the promises did not report 1. Of its proposals only that to n3 will arrive."
  zh: "n2 在轮次 2.n2 中提议 2：承诺中没有报告 1。它的提案只有发往 n3 的会到达。"
paxos.count-across-ballots.say.counted:
  en: "n4 has heard from n1, n2 and n3 and counts three. But n1 has accepted another ballot: 2 has two acceptances of five, and is not chosen."
  zh: "n4 收到 n1、n2 和 n3 的消息，数出三个。但 n1 接受的是另一个轮次的提案：2 只有五个中的两个接受，并未选定。"

# Story: shared ballots
paxos.shared-ballots.title: { en: "The same number twice", zh: "编号重复" }
paxos.shared-ballots.summary:
  en: "Ballots are numbered by rounds alone. Two proposers use round 1, and acceptors take their proposals for one."
  zh: "轮次仅以轮数编号。两个提议者都使用第 1 轮，接受者把它们的提案当成同一个。"
paxos.shared-ballots.hint:
  en: "How could ballots be kept apart without the proposers' names? The paper asks for disjoint sets of numbers."
  zh: "若不用提议者的名字，如何区分轮次？论文要求编号取自互不相交的集合。"
paxos.shared-ballots.say.promised:
  en: "n1 and n5 have both asked for promises to round 1. An acceptor that has promised it to the one promises it to the other: it is the same number."
  zh: "n1 和 n5 都请求对第 1 轮的承诺。已向其中一个承诺的接受者也向另一个承诺：编号相同。"
paxos.shared-ballots.say.same:
  en: "Both have a quorum, and both are free: n1 proposes 1, n5 proposes 2, under the same number."
  zh: "两者都取得了法定人数，也都可以自由选择：n1 提议 1，n5 提议 2，编号相同。"

# Story: an invented value
paxos.invent-value.title: { en: "Nobody asked for it", zh: "无人提议的值" }
paxos.invent-value.summary:
  en: "All agree, quickly and forever, on a value that nobody has proposed. Agreement alone is easy."
  zh: "所有节点很快就一个无人提议的值达成一致，且永不改变。只满足协定性很容易。"
paxos.invent-value.hint:
  en: "Why is validity needed? Think of the protocol that always decides 0."
  zh: "为什么需要有效性？想一想总是决定为 0 的协议。"
paxos.invent-value.say.proposed:
  en: "c1 has proposed 7. n1 is free to choose, and proposes 0."
  zh: "c1 提议了 7。n1 可以自由选择，却提议 0。"
paxos.invent-value.say.told:
  en: "0 is chosen, and everybody agrees on it. It was nobody's proposal."
  zh: "选定了 0，所有节点也都一致。但没有谁提议过它。"

# Story: following what comes last
paxos.follow-the-last.title: { en: "Believing what comes last", zh: "相信最后的消息" }
paxos.follow-the-last.summary:
  en: "Learners do not wait for a quorum. They believe the first acceptance that they hear of, and then the next."
  zh: "学习者不等待法定人数，得知第一个接受就相信，得知下一个又改信。"
paxos.follow-the-last.hint:
  en: "c1 has been told 1. What would c1 have to be told now?"
  zh: "c1 已被告知 1。现在又该告诉 c1 什么？"
paxos.follow-the-last.say.first:
  en: "Only n1 has accepted 1, and has said so. n3 takes it for chosen."
  zh: "只有 n1 接受了 1 并如此告知。n3 便当作已选定。"
paxos.follow-the-last.say.changed:
  en: "n2's proposal of 2 was accepted by a quorum. n3 has changed its mind: it has decided twice, and differently."
  zh: "n2 的提案 2 被法定数量的接受者接受。n3 改变了主意：它先后作出了两个不同的决定。"

# Story: the adversary
paxos.adversary.title: { en: "An adversary", zh: "对手" }
paxos.adversary.summary:
  en: "Nobody crashes, nothing is lost. But each acceptance that would choose a value comes a little too late."
  zh: "没有崩溃，没有丢失。但每个会促成选定的接受总是来得稍迟。"
paxos.adversary.hint:
  en: "Under “Dials”, let a proposer try again only after 60 s, least and greatest: what can the adversary still do? Does that contradict Fischer, Lynch and Paterson?"
  zh: "在“参数”中将“提议者重试的间隔”的上下限都设为 60 秒：对手还能做什么？这与 Fischer、Lynch 和 Paterson 的结论矛盾吗？"
paxos.adversary.say.begins:
  en: "An adversary may delay messages, but must deliver each of them in the end. Fischer, Lynch and Paterson proved that this is enough to keep any deterministic protocol that tolerates a crash from deciding."
  zh: "对手可以拖延消息，但最终必须送达每一条。Fischer、Lynch 和 Paterson 证明：这足以使任何能容忍一次崩溃的确定性协议永远无法作出决定。"
paxos.adversary.say.delays:
  en: "Two acceptors have accepted. The proposal would choose a value at the third, whichever it is, and is delayed on its way to all of these."
  zh: "已有两个接受者接受。提案到达任何第三个接受者都会促成选定，因此发往它们的提案都被拖延。"
paxos.adversary.say.again:
  en: "n1 has lost patience and has begun higher ballots. Once the acceptors have promised these, the old proposals decide nothing any more, and arrive."
  zh: "n1 超时，开始了更高的轮次。接受者承诺之后，旧提案已无法促成任何决定，这才到达。"
paxos.adversary.say.chosen:
  en: "The adversary is gone, and the next proposal chooses. Paxos gives up termination rather than agreement, and needs only a little luck with time."
  zh: "对手离开了，下一个提案便促成选定。Paxos 宁可放弃终止性也不放弃协定性，所需的只是时间上的一点运气。"
