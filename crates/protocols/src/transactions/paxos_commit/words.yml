paxos-commit.title: { en: "Paxos Commit", zh: "Paxos 提交" }
paxos-commit.summary: { en: "Each resource manager's vote is agreed on by an instance of Paxos among 2F + 1 acceptors, so that no F failures, and not that of the coordinator, make anybody wait.", zh: "每个资源管理器的投票都由 2F + 1 个接受者通过一个 Paxos 实例达成一致，因此任何 F 个故障，以及协调者的故障，都不会使任何节点等待。" }

# Cards
paxos-commit.role.manager: { en: "Transaction manager", zh: "事务管理器" }
paxos-commit.role.manager_acceptor: { en: "TM and acceptor", zh: "TM 兼接受者" }
paxos-commit.role.everything: { en: "TM, RM, acceptor", zh: "TM、RM、接受者" }
paxos-commit.role.rm: { en: "Resource manager", zh: "资源管理器" }
paxos-commit.role.rm_acceptor: { en: "RM and acceptor", zh: "RM 兼接受者" }
paxos-commit.role.acceptor: { en: "Acceptor", zh: "接受者" }
paxos-commit.role.collecting: { en: "Leads ballot 0", zh: "领导轮次 0" }
paxos-commit.role.new_leader: { en: "Leads a new ballot", zh: "领导新的轮次" }
paxos-commit.role.in_doubt: { en: "Prepared, in doubt", zh: "已准备，不确定" }
paxos-commit.instances: { en: "%{votes}; promised: %{ballot}", zh: "%{votes}；已承诺：%{ballot}" }
paxos-commit.timer.work: { en: "Waits for RMs", zh: "等待 RM" }
paxos-commit.timer.request: { en: "Waits to be asked to prepare", zh: "等待准备请求" }
paxos-commit.timer.ballot: { en: "Begins the next ballot", zh: "开始下一个轮次" }
paxos-commit.ballot: { en: "ballot %{round}.%{leader}", zh: "轮次 %{round}.%{leader}" }
paxos-commit.ballot_zero: { en: "ballot 0, of the RMs", zh: "轮次 0（各 RM）" }
paxos-commit.value.prepared: { en: "prepared", zh: "已准备" }
paxos-commit.value.aborted: { en: "aborted", zh: "已中止" }

# Log records
paxos-commit.record.prepared: { en: "%{txn}: prepared to commit", zh: "%{txn}：已准备好提交" }
paxos-commit.record.accepted: { en: "%{txn}: accepted in %{ballot}", zh: "%{txn}：已接受，%{ballot}" }
paxos-commit.record.promised: { en: "%{txn}: promised %{ballot}", zh: "%{txn}：已承诺，%{ballot}" }
paxos-commit.record.decided_commit: { en: "%{txn}: every instance has chosen prepared: commit", zh: "%{txn}：每个实例都选定“已准备”：提交" }
paxos-commit.record.decided_abort: { en: "%{txn}: an instance has chosen aborted: abort", zh: "%{txn}：有实例选定“已中止”：中止" }

# Messages: what each of them says
paxos-commit.says.earlier: { en: "The RM is prepared for an earlier execution of the same request: that one counts.", zh: "资源管理器已为同一请求之前的执行做好准备：以那一次为准。" }
paxos-commit.says.begin_commit: { en: "Whoever has executed the transaction asks the leader to commit it.", zh: "执行了事务的节点请领导者提交它。" }
paxos-commit.says.prepare: { en: "The leader asks an RM to prepare.", zh: "领导者请资源管理器准备。" }
paxos-commit.says.phase1a: { en: "Phase 1: a new leader asks for a promise.", zh: "阶段一：新的领导者请求承诺。" }
paxos-commit.says.phase1b: { en: "The promise, with what the acceptor has accepted before.", zh: "承诺，并报告接受者此前已接受的内容。" }
paxos-commit.says.phase2a: { en: "Phase 2: accept how an RM votes; + prepared, − aborted.", zh: "阶段二：请求接受资源管理器的表决；+ 已准备，− 已中止。" }
paxos-commit.says.phase2b: { en: "The acceptor has accepted it.", zh: "接受者已接受。" }
paxos-commit.says.nack: { en: "The acceptor refuses: it has promised a higher ballot.", zh: "接受者拒绝：它已承诺更高的轮次。" }
paxos-commit.says.decision_req: { en: "An RM that is prepared asks what is decided.", zh: "已准备的资源管理器询问决定。" }

# The inspector
paxos-commit.field.earlier: { en: "Earlier execution", zh: "之前的执行" }
paxos-commit.field.participants: { en: "RMs", zh: "RM 数" }
paxos-commit.field.home: { en: "Executed by", zh: "执行者" }
paxos-commit.field.leader: { en: "Leader", zh: "领导者" }
paxos-commit.field.vote: { en: "Proposed, too", zh: "同时提议" }
paxos-commit.field.ballot: { en: "Ballot", zh: "轮次" }
paxos-commit.field.promised: { en: "Promised", zh: "已承诺" }
paxos-commit.field.two_phase: { en: "Two-phase commit would cost", zh: "两阶段提交的代价" }
paxos-commit.two_phase: { en: "%{messages} messages, %{forced} forced writes, %{delays} delays", zh: "消息 %{messages}，强制写入 %{forced}，延迟 %{delays}" }
paxos-commit.accepted_in: { en: "%{value} in %{ballot}", zh: "%{value}，%{ballot}" }
paxos-commit.state.promises: { en: "leads %{ballot}, waits for promises; has: %{answered}", zh: "领导%{ballot}，等待承诺；已有：%{answered}" }
paxos-commit.state.acceptances: { en: "leads %{ballot}, waits for acceptors; has: %{answered}", zh: "领导%{ballot}，等待接受者；已有：%{answered}" }
paxos-commit.state.acceptor: { en: "acceptor: %{votes}; promised: %{ballot}", zh: "接受者：%{votes}；已承诺：%{ballot}" }
paxos-commit.state.working: { en: "not prepared yet; executed by %{home}", zh: "尚未准备；由 %{home} 执行" }
paxos-commit.state.in_doubt: { en: "prepared, in doubt; asked %{asked} times", zh: "已准备，不确定；已询问 %{asked} 次" }

# Parameters
paxos-commit.begin.coordinator: { en: "the transaction manager", zh: "事务管理器" }
paxos-commit.begin.participant: { en: "a resource manager", zh: "某个资源管理器" }
paxos-commit.parameter.layout: { en: "Which roles share a node", zh: "哪些角色同处一个节点" }
paxos-commit.layout.apart: { en: "none", zh: "各自独立" }
paxos-commit.layout.leader: { en: "manager and first acceptor", zh: "TM 与第一个接受者" }
paxos-commit.layout.together: { en: "all, on the RMs' nodes", zh: "全部在 RM 的节点上" }
paxos-commit.parameter.faults: { en: "Faults to tolerate (F)", zh: "可容忍的故障数（F）" }
paxos-commit.parameter.fast: { en: "Acceptors tell the RMs", zh: "接受者直接告知 RM" }
paxos-commit.parameter.vote_timeout: { en: "Leader's patience in ballot 0", zh: "领导者在轮次 0 的等待时限" }
paxos-commit.parameter.ballot_timeout: { en: "Time for a later ballot, at least", zh: "后续轮次的最短时限" }
paxos-commit.parameter.work_timeout: { en: "Patience before being prepared", zh: "准备之前的等待时限" }

# Notes: execution
paxos-commit.tells_earlier: { en: "%{node} does not begin %{txn}: it was prepared for %{earlier}, the same operation, and that execution counts. It tells %{home}", zh: "%{node} 不开始 %{txn}：它曾为同一操作的 %{earlier} 做好准备，以该次执行为准。它将此告知 %{home}" }
paxos-commit.hears_earlier: { en: "%{node} gives up %{txn}: %{participant} was prepared for %{earlier}, an earlier execution of the same operation, and so that one counts", zh: "%{node} 放弃 %{txn}：%{participant} 曾为同一操作之前的执行 %{earlier} 做好准备，因此以后者为准" }

# Notes: ballot 0
paxos-commit.begins: { en: "%{node} asks the leader %{leader} to commit %{txn}: every RM has done its part", zh: "%{node} 请领导者 %{leader} 提交 %{txn}：每个 RM 都已完成自己的部分" }
paxos-commit.orders: { en: "%{node} leads %{txn} and asks its RMs to prepare; there are %{participants}", zh: "%{node} 担任 %{txn} 的领导者，请求各 RM 准备；共 %{participants} 个" }
paxos-commit.votes.prepared: { en: "%{node} is prepared to commit %{txn}: its changes and the promise are on disk. It proposes that to the acceptors, in its own instance of Paxos", zh: "%{node} 已准备好提交 %{txn}：修改和承诺已写入磁盘。它在自己的 Paxos 实例中向接受者提议“已准备”" }
paxos-commit.votes.prepared.unlogged: { en: "%{node} proposes that it is prepared to commit %{txn}, although that is not on disk", zh: "%{node} 提议自己已准备好提交 %{txn}，但这并未写入磁盘" }
paxos-commit.votes.aborted: { en: "%{node} aborts %{txn} instead of preparing, and proposes that to the acceptors", zh: "%{node} 没有准备而是中止 %{txn}，并向接受者提议“已中止”" }
paxos-commit.votes.lost: { en: "%{node} cannot prepare what it has done of %{txn}: a restart has undone some of it, or it has ended here", zh: "%{node} 无法为 %{txn} 中自己所做的部分做好准备：重启使其部分丢失，或它在此处已经结束" }
paxos-commit.collects: { en: "%{node} has the proposal of %{participant} for %{txn}: %{value}. It waits for %{missing} more before it accepts them together", zh: "%{node} 收到 %{participant} 对 %{txn} 的提案：%{value}。它再等 %{missing} 个，然后一起接受" }
paxos-commit.bundles: { en: "%{node} has the proposal of %{participant} for %{txn}: %{value}. It accepts %{count} proposals in one write and tells them in one message", zh: "%{node} 收到 %{participant} 对 %{txn} 的提案：%{value}。它以一次写入接受 %{count} 个提案，并用一条消息告知" }
paxos-commit.refuses_vote: { en: "%{node} does not accept what %{participant} proposes for %{txn} in ballot 0: it has promised ballot %{round}.%{leader}", zh: "%{node} 不接受 %{participant} 在轮次 0 对 %{txn} 的提案：它已承诺轮次 %{round}.%{leader}" }
paxos-commit.silence: { en: "%{node} has waited too long for acceptors in ballot 0 of %{txn}: %{answered} have told what they have accepted", zh: "%{node} 在 %{txn} 的轮次 0 中等待接受者过久：已有 %{answered} 个告知所接受的内容" }

# Notes: later ballots
paxos-commit.takes_over: { en: "%{node} takes %{txn} over: somebody in doubt has asked for its outcome", zh: "%{node} 接管 %{txn}：有不确定的节点询问其结果" }
paxos-commit.begins_ballot: { en: "%{node} begins ballot %{round}.%{node} in every instance of %{txn}, and asks the acceptors for promises", zh: "%{node} 在 %{txn} 的每个实例中开始轮次 %{round}.%{node}，并请求接受者承诺" }
paxos-commit.promises: { en: "%{node} promises for %{txn} to accept nothing below ballot %{round}.%{leader}, and reports %{count} instances in which it has accepted something", zh: "%{node} 承诺在 %{txn} 中不再接受低于轮次 %{round}.%{leader} 的提案，并报告它已接受过内容的 %{count} 个实例" }
paxos-commit.proposes: { en: "%{node} has the promises of a majority for ballot %{round}.%{node} of %{txn}. It proposes what may have been chosen, and aborted where nothing can have been: prepared in %{prepared} instances, aborted in %{aborted}", zh: "%{node} 已为 %{txn} 的轮次 %{round}.%{node} 取得多数派的承诺。它提议可能已被选定的值，不可能有选定值的实例则提议“已中止”：%{prepared} 个实例已准备，%{aborted} 个已中止" }
paxos-commit.accepts: { en: "%{node} accepts what %{leader} proposes in ballot %{round}.%{leader} for every instance of %{txn}", zh: "%{node} 接受 %{leader} 在轮次 %{round}.%{leader} 中对 %{txn} 每个实例的提案" }
paxos-commit.refuses: { en: "%{node} does not accept what %{from} proposes for %{txn}: it has promised ballot %{round}.%{leader}", zh: "%{node} 不接受 %{from} 对 %{txn} 的提案：它已承诺轮次 %{round}.%{leader}" }
paxos-commit.is_refused: { en: "%{node} hears from %{from} that it has promised ballot %{round}.%{leader} for %{txn}, which is higher", zh: "%{node} 从 %{from} 得知后者已为 %{txn} 承诺更高的轮次 %{round}.%{leader}" }
paxos-commit.ballot_fails: { en: "Ballot %{round}.%{node} for %{txn} has got nowhere in its time: %{answered} acceptors have answered", zh: "%{txn} 的轮次 %{round}.%{node} 在时限内没有结果：有 %{answered} 个接受者答复" }

# Notes: the decision
paxos-commit.decides.commit: { en: "%{node} learns that every instance of %{txn} has chosen prepared, in ballot %{round}: commit", zh: "%{node} 获知 %{txn} 的每个实例都在第 %{round} 轮选定“已准备”：提交" }
paxos-commit.decides.abort: { en: "%{node} learns that an instance of %{txn} has chosen aborted, in ballot %{round}: abort", zh: "%{node} 获知 %{txn} 有实例在第 %{round} 轮选定“已中止”：中止" }
paxos-commit.need_not_lead: { en: "%{node} need not lead %{txn} any more: %{from} knows the outcome, %{outcome}", zh: "%{node} 不必再担任 %{txn} 的领导者：%{from} 知道结果，%{outcome}" }
paxos-commit.learns_directly: { en: "%{node} has heard from %{count} acceptors what they have accepted for %{txn}, and so knows the outcome without the leader: %{outcome}", zh: "%{node} 已从 %{count} 个接受者得知它们为 %{txn} 接受的内容，因此无需领导者便知道结果：%{outcome}" }
paxos-commit.follows: { en: "%{node} takes %{leader} for the leader from now on", zh: "%{node} 从现在起认 %{leader} 为领导者" }

# Notes: doubt
paxos-commit.asks: { en: "%{node} is prepared for %{txn} and hears nothing: it asks %{count} of those who could lead", zh: "%{node} 已为 %{txn} 做好准备，但没有收到消息：它询问 %{count} 个可以担任领导者的节点" }
paxos-commit.blocked: { en: "%{node} is blocked: it has asked all %{count} who could lead %{txn}, and nobody could find out what is decided", zh: "%{node} 被阻塞：它已询问全部 %{count} 个可以担任 %{txn} 领导者的节点，却没有节点能查明决定" }

# Notes: restarts
paxos-commit.boots: { en: "%{node} is the first leader", zh: "%{node} 是第一个领导者" }
paxos-commit.recovers: { en: "%{node} is back. What it was leading it has forgotten; those in doubt will ask", zh: "%{node} 已恢复。它忘记了自己作为领导者的事务；不确定的节点会来询问" }
paxos-commit.remembers: { en: "%{node} is back and knows from its log what it has promised and accepted for the last %{count} transactions", zh: "%{node} 已恢复，从日志得知自己为最近 %{count} 个事务承诺和接受过什么" }
paxos-commit.relocks: { en: "%{node} finds in its log that it is prepared for %{txn} and does not know the decision: it locks the %{changes} values again that %{txn} has changed, and asks", zh: "%{node} 从日志中得知自己已为 %{txn} 做好准备但不知道决定：它重新锁定 %{txn} 修改过的 %{changes} 个值，并询问决定" }

# Properties
paxos-commit.property.instance-agreement: { en: "One value in each instance", zh: "每个实例只选定一个值" }
paxos-commit.property.instance-agreement.says: { en: "No instance of Paxos chooses two values: what F + 1 acceptors have accepted in one ballot, no F + 1 acceptors accept otherwise in another.", zh: "任何 Paxos 实例都不会选定两个值：F + 1 个接受者在某一轮次中接受的值，不会有 F + 1 个接受者在另一轮次中接受不同的值。" }
paxos-commit.property.promise-kept: { en: "Promises are kept", zh: "信守承诺" }
paxos-commit.property.promise-kept.says: { en: "No acceptor accepts or promises a ballot below one that it has promised for the same transaction, not even after a restart.", zh: "对同一事务，任何接受者都不会接受或承诺低于其已承诺轮次的轮次，重启之后也不会。" }
paxos-commit.property.ballot-raised: { en: "A later ballot decides", zh: "由后续轮次决定" }
paxos-commit.property.ballot-raised.says: { en: "Ballot 0 was not enough: a leader has found out the outcome by a ballot of its own.", zh: "轮次 0 没有完成：某个领导者通过自己的轮次查明了结果。" }
paxos-commit.property.resolved-without-tm: { en: "Decided without the transaction manager", zh: "没有事务管理器也能决定" }
paxos-commit.property.resolved-without-tm.says: { en: "The transaction manager is down, and another leader finishes a transaction. In two-phase commit everybody would wait.", zh: "事务管理器停机，另一个领导者完成了事务。在两阶段提交中，所有节点都要等待。" }
paxos-commit.property.blocked: { en: "A resource manager is blocked", zh: "资源管理器被阻塞" }
paxos-commit.property.blocked.says: { en: "An RM that is prepared has asked everybody who could lead, and nobody could find out what is decided: more than F acceptors do not answer.", zh: "某个已准备的 RM 询问了所有可以担任领导者的节点，却没有节点能查明决定：有多于 F 个接受者没有答复。" }

# Mutants
paxos-commit.mutant.no-prepared-record: { en: "An RM proposes prepared before that is on disk", zh: "RM 在“已准备”写入磁盘之前就提议" }
paxos-commit.mutant.silence-is-yes: { en: "A leader that is free to choose takes silence for prepared", zh: "可以自由选择的领导者将没有消息当作“已准备”" }
paxos-commit.mutant.unlock-at-vote: { en: "An RM releases its locks when it is prepared", zh: "RM 在准备好时就释放锁" }
paxos-commit.mutant.forget-accepted: { en: "An acceptor tells what it has accepted before that is on disk", zh: "接受者在所接受的内容写入磁盘之前就告知" }
paxos-commit.mutant.forget-promise: { en: "An acceptor does not write down what it promises", zh: "接受者不将承诺写入磁盘" }
paxos-commit.mutant.ignore-accepted: { en: "A leader proposes aborted, whatever the promises report", zh: "领导者无视承诺中的报告，一律提议“已中止”" }
paxos-commit.mutant.decide-on-minority: { en: "A leader takes F acceptors for a majority", zh: "领导者将 F 个接受者当作多数派" }

# Why, and why not: what is so
paxos-commit.why.in_doubt: { en: "%{node} is prepared for %{txn} and does not know what is decided", zh: "%{node} 已为 %{txn} 做好准备，但不知道决定是什么" }
paxos-commit.why.blocked: { en: "%{node} is blocked: it is prepared for %{txn}, has asked everybody who could lead, and nobody could find out what is decided", zh: "%{node} 被阻塞：它已为 %{txn} 做好准备，询问了所有可以担任领导者的节点，但没有节点能查明决定" }
paxos-commit.why.collecting: { en: "%{node} leads %{txn} in ballot 0 and does not know what is chosen", zh: "%{node} 在轮次 0 是 %{txn} 的领导者，尚不知道选定了什么" }
paxos-commit.why.promises: { en: "%{node} leads %{txn} in %{ballot} and lacks promises", zh: "%{node} 是 %{txn} 的领导者（%{ballot}），还缺承诺" }
paxos-commit.why.acceptances: { en: "%{node} leads %{txn} in %{ballot}, has proposed, and does not know what is chosen", zh: "%{node} 是 %{txn} 的领导者（%{ballot}），已提议，尚不知道选定了什么" }
paxos-commit.why.bundles: { en: "%{node} has not told what RMs have proposed to it for %{txn}", zh: "%{node} 尚未告知 RM 为 %{txn} 向它提议的内容" }

# Why, and why not: rules
paxos-commit.why.rule.down_manager: { en: "Without the transaction manager, the acceptors lead: an RM in doubt asks one after the other. Any of them can finish what the manager has left, with %{quorum} of %{total} acceptors. Where the manager executes transactions, no new one begins.", zh: "没有事务管理器（TM）时由接受者担任领导者：不确定的 RM 依次询问它们。其中任何一个都能借助 %{total} 个接受者中的 %{quorum} 个完成 TM 留下的事务。若由 TM 执行事务，则无法开始新的事务。" }
paxos-commit.why.rule.down_acceptor: { en: "What an acceptor has promised and accepted is on its disk. Without it, %{quorum} of the other acceptors must answer, of %{total} in all.", zh: "接受者的承诺和所接受的内容都在磁盘上。没有它，其他接受者中须有 %{quorum} 个答复，总数为 %{total}。" }
paxos-commit.why.rule.down_rm: { en: "An RM that is down forgets what it was not prepared for, and a leader takes it for aborted there. Restarted, it makes committed changes again, takes the locks of what is in doubt, and asks.", zh: "停机的 RM 会忘记它没有准备好的事务，领导者也视其为已中止。重启后，它重做已提交的修改，重新取得不确定事务的锁，并询问决定。" }
paxos-commit.why.rule.idle: { en: "A transaction is undecided at a node from the first action there until the node knows the decision. What an acceptor has accepted does not keep anybody waiting.", zh: "从节点上的第一个动作开始，到节点得知决定为止，事务在该节点上是未决的。接受者所接受的内容不会使任何节点等待。" }
paxos-commit.why.rule.in_doubt: { en: "An RM that is prepared does whatever is decided. It asks the leader, and each time one more of those who could lead; who is asked and does not know leads, and finds out with %{quorum} of %{total} acceptors.", zh: "已准备的 RM 会执行任何决定。它询问领导者，每次再多询问一个可以担任领导者的节点；被问而不知道的节点便担任领导者，借助 %{total} 个接受者中的 %{quorum} 个查明决定。" }
paxos-commit.why.rule.collecting: { en: "In ballot 0 each RM proposes to %{quorum} of %{total} acceptors. The leader commits when all these have accepted prepared in every instance, and aborts as soon as they have accepted aborted in one. If something is missing when its patience ends, it begins a ballot of its own with all acceptors.", zh: "在轮次 0，每个 RM 向 %{total} 个接受者中的 %{quorum} 个提议。这些接受者在每个实例中都接受“已准备”时，领导者提交；在某个实例中都接受“已中止”时，领导者中止。到等待时限仍有缺失时，它与全部接受者开始自己的轮次。" }
paxos-commit.why.rule.promises: { en: "A leader may propose once %{quorum} of %{total} acceptors have promised its ballot: then it knows what may have been chosen before.", zh: "%{total} 个接受者中有 %{quorum} 个承诺之后，领导者才可以提议：这时它知道此前可能选定了什么。" }
paxos-commit.why.rule.acceptances: { en: "A value is chosen when %{quorum} of %{total} acceptors have accepted it in the same ballot.", zh: "%{total} 个接受者中有 %{quorum} 个在同一轮次中接受某个值时，该值即被选定。" }
paxos-commit.why.rule.bundle: { en: "An acceptor accepts what all RMs of a transaction propose in one write, and tells it in one message. It does not wait when one is aborted, or when a leader begins a later ballot.", zh: "接受者以一次写入接受事务全部 RM 的提案，并用一条消息告知。若其中有“已中止”，或有领导者开始后续轮次，它便不再等待。" }
paxos-commit.why.rule.prepared: { en: "That an RM is prepared is on disk before it is proposed, with the changes: otherwise a crash would break the promise.", zh: "RM 已准备这一事实连同修改，在提议之前必须写入磁盘：否则崩溃会使承诺落空。" }
paxos-commit.why.rule.learned: { en: "What an RM learns need not be forced: without this record it is in doubt again after a restart, and asks.", zh: "RM 得知的决定无需强制写入：没有这条记录，它重启后再次处于不确定状态，并会询问。" }
paxos-commit.why.rule.accepted: { en: "What an acceptor accepts is on disk before it is told: a decision may rest on it.", zh: "接受者接受的内容在告知之前必须写入磁盘：决定可能以此为依据。" }
paxos-commit.why.rule.promised: { en: "A promise is on disk before it is told: the leader relies on it that nothing lower is accepted any more.", zh: "承诺在告知之前必须写入磁盘：领导者依赖它，认定不会再有更低轮次的内容被接受。" }
paxos-commit.why.rule.decided: { en: "What a leader has found out need not be forced: any candidate can find it out again from the acceptors.", zh: "领导者查明的结果无需强制写入：任何候选者都能从接受者处再次查明。" }
paxos-commit.why.rule.answer: { en: "The node that executes a transaction answers its client when it learns the outcome. A new leader that finds out a commit answers, too.", zh: "执行事务的节点得知结果时答复客户端。查明已提交的新领导者也会答复。" }

# Why, and why not: facts
paxos-commit.why.is_leading: { en: "%{node} leads %{txn} in %{ballot}", zh: "%{node} 是 %{txn} 的领导者（%{ballot}）" }
paxos-commit.why.has_accepted: { en: "%{node} as an acceptor of %{txn}: %{votes}", zh: "%{node} 作为 %{txn} 的接受者：%{votes}" }
paxos-commit.why.acceptors_up: { en: "Acceptors that are up: %{count} of %{total}; needed: %{quorum}", zh: "运行中的接受者：%{count}/%{total}；需要：%{quorum}" }
paxos-commit.why.have_answered: { en: "%{node} has answers of: %{nodes}", zh: "%{node} 已收到以下节点的答复：%{nodes}" }
paxos-commit.why.have_not_answered: { en: "%{node} lacks answers of: %{nodes}", zh: "%{node} 尚缺以下节点的答复：%{nodes}" }
paxos-commit.why.have_not_proposed: { en: "%{node} lacks the proposals of: %{nodes}", zh: "%{node} 尚缺以下节点的提案：%{nodes}" }
paxos-commit.why.next_ballot: { en: "If nothing comes, %{node} begins a higher ballot at %{time}", zh: "若没有消息，%{node} 将在 %{time} 开始更高的轮次" }

# Story: commit
paxos-commit.commit.title: { en: "A vote that nobody can lose", zh: "不会丢失的投票" }
paxos-commit.commit.summary:
  en: "Three resource managers prepare. What each of them votes is agreed on by acceptors, and the leader only adds it up."
  zh: "三个资源管理器做好准备。每个 RM 的投票由接受者达成一致，领导者只是汇总。"
paxos-commit.commit.hint:
  en: "Compare with two-phase commit: which node could you crash now without anybody having to wait?"
  zh: "与两阶段提交比较：现在可以让哪个节点崩溃，而不使任何节点等待？"
paxos-commit.commit.say.work:
  en: "tm has given each RM its part. They lock what they touch: S to read, X to change."
  zh: "tm 将各部分交给 RM。它们锁住所涉及的数据：S 表示读，X 表示修改。"
paxos-commit.commit.say.ordered:
  en: "All three have done their parts. tm asks them to prepare, and leads ballot 0 in three instances of Paxos, one for each RM."
  zh: "三个 RM 都已完成。tm 请求它们准备，并在三个 Paxos 实例中领导轮次 0，每个 RM 一个实例。"
paxos-commit.commit.say.proposed:
  en: "Each RM has forced to disk that it is prepared, and proposes it in its own instance, not to tm but to the acceptors a1 and a2: F + 1 of them are enough where nothing fails."
  zh: "每个 RM 都已将“已准备”强制写入磁盘，并在自己的实例中提议，不是向 tm，而是向接受者 a1 和 a2：没有故障时 F + 1 个就够了。"
paxos-commit.commit.say.accepted:
  en: "a1 and a2 have the proposals of all three, have accepted them in one write each, and tell tm in one message each. At this moment prepared is chosen in every instance, and the transaction is committed, although nobody knows."
  zh: "a1 和 a2 收齐三个提案，各以一次写入接受，并各用一条消息告知 tm。这一刻每个实例都选定了“已准备”，事务已提交，尽管还没有节点知道。"
paxos-commit.commit.say.decided:
  en: "tm has heard from both. It writes nothing that it would need: whoever asks a majority of the acceptors finds the same."
  zh: "tm 已收到两者的消息。它不需要写入任何东西：任何节点询问多数接受者都会得到同样的结果。"
paxos-commit.commit.say.cost:
  en: "14 messages are (N + 1)(F + 3) − 2, in four delays; 5 forced writes are N + F + 1."
  zh: "14 条消息即 (N + 1)(F + 3) − 2，四次延迟；5 次强制写入即 N + F + 1。"

# Story: Gray and Lamport's count
paxos-commit.gray-lamport.title: { en: "As Gray and Lamport count", zh: "Gray 和 Lamport 的计数" }
paxos-commit.gray-lamport.summary:
  en: "The first RM begins, and the leader is one of the acceptors: (N + 1)(F + 3) − 4 messages, five delays, N + F + 1 forced writes."
  zh: "由第一个 RM 开始，且领导者是接受者之一：(N + 1)(F + 3) − 4 条消息，五次延迟，N + F + 1 次强制写入。"
paxos-commit.gray-lamport.hint:
  en: "Under “Dials”, tolerate 0 or 2 faults, or let no roles share a node, and look at the formula in “Details”."
  zh: "在“参数”中把可容忍的故障数设为 0 或 2，或让各角色各自独立，再看“详情”中的公式。"
paxos-commit.gray-lamport.say.begins:
  en: "rm1 has done its part and knows that the others have, and so it prepares first. What it sends to tm is BeginCommit and its proposal in one message, because tm is an acceptor."
  zh: "rm1 已完成自己的部分，并知道其他 RM 也已完成，于是首先做好准备。它发给 tm 的一条消息既是 BeginCommit 又是它的提案，因为 tm 也是接受者。"
paxos-commit.gray-lamport.say.prepared:
  en: "The four others have been asked to prepare, and propose to tm and a1."
  zh: "其余四个收到准备请求，并向 tm 和 a1 提议。"
paxos-commit.gray-lamport.say.cost:
  en: "20 messages for N = 5 and F = 1, in five delays, with 7 forced writes. Two-phase commit needs 14, four and 6, and stands still when its coordinator does."
  zh: "N = 5、F = 1 时，20 条消息、五次延迟、7 次强制写入。两阶段提交需要 14 条、四次、6 次，但协调者停下时它也停下。"
paxos-commit.gray-lamport.say.later:
  en: "What the RMs have learned is not on disk yet. That costs nothing: whoever forgets it can ask again at any time."
  zh: "RM 得知的决定尚未写入磁盘。这没有代价：忘记的节点随时可以再次询问。"

# Story: co-located
paxos-commit.co-located.title: { en: "Everything on the nodes that are there", zh: "全部放在已有的节点上" }
paxos-commit.co-located.summary:
  en: "Acceptors are processes, not machines: on the nodes of RMs they make many messages local."
  zh: "接受者是进程而不是机器：放在 RM 的节点上，许多消息就成为本地消息。"
paxos-commit.co-located.hint:
  en: "Crash rm1 after it is prepared: RM, acceptor and leader fail together. Do the others wait?"
  zh: "在 rm1 准备好之后让它崩溃：RM、接受者和领导者一起失效。其他节点要等待吗？"
paxos-commit.co-located.say.begins:
  en: "rm1 executes, leads, and is prepared. It is an acceptor, too, and so is rm2."
  zh: "rm1 既执行事务，又是领导者，并已准备好。它也是接受者，rm2 也是。"
paxos-commit.co-located.say.accepted:
  en: "Both acceptors have all five proposals. What rm1 tells itself as the leader is no message."
  zh: "两个接受者都收齐了五个提案。rm1 告知作为领导者的自己的内容不算消息。"
paxos-commit.co-located.say.cost:
  en: "17 messages are N(F + 3) − 3 for five RMs and one fault, as in the paper; two-phase commit needs 12."
  zh: "五个 RM、一个故障时，17 条消息即 N(F + 3) − 3，与论文一致；两阶段提交需要 12 条。"

# Story: faster
paxos-commit.faster.title: { en: "Faster Paxos Commit", zh: "更快的 Paxos 提交" }
paxos-commit.faster.summary:
  en: "Acceptors tell every RM what they have accepted. Nobody waits for the leader to add it up."
  zh: "接受者将所接受的内容告知每个 RM。无需等待领导者汇总。"
paxos-commit.faster.hint:
  en: "Which is better between cities, and which within a rack?"
  zh: "在城市之间哪种更好？在同一机架内呢？"
paxos-commit.faster.say.accepted:
  en: "rm1 and rm2 have accepted all proposals, and each tells all five RMs."
  zh: "rm1 和 rm2 接受了全部提案，并各自告知五个 RM。"
paxos-commit.faster.say.cost:
  en: "Each RM has heard from F + 1 acceptors and knows by itself. 20 messages are (N − 1)(2F + 3), in three delays instead of four."
  zh: "每个 RM 都收到 F + 1 个接受者的消息，自己就能得知。20 条消息即 (N − 1)(2F + 3)，延迟为三次而不是四次。"

# Story: two-phase
paxos-commit.two-phase.title: { en: "F = 0 is two-phase commit", zh: "F = 0 就是两阶段提交" }
paxos-commit.two-phase.summary:
  en: "With no fault to tolerate there is a single acceptor. If it is on the transaction manager's node, message for message this is two-phase commit."
  zh: "不容忍故障时只有一个接受者。若它在事务管理器的节点上，则每条消息都与两阶段提交相同。"
paxos-commit.two-phase.hint:
  en: "Crash tm after the votes: now it blocks, too. What would this forced write of tm be called in two-phase commit?"
  zh: "在投票之后让 tm 崩溃：现在它也会阻塞。tm 的这次强制写入在两阶段提交中叫什么？"
paxos-commit.two-phase.say.prepared:
  en: "All five are prepared, and the only acceptor is tm itself."
  zh: "五个 RM 都已准备好，唯一的接受者就是 tm 自己。"
paxos-commit.two-phase.say.accepted:
  en: "tm has accepted all five proposals in one write: the coordinator's decision record under another name."
  zh: "tm 以一次写入接受了五个提案：这就是换了名字的协调者决定记录。"
paxos-commit.two-phase.say.cost:
  en: "14 messages are 3N − 1, in four delays, with N + 1 forced writes."
  zh: "14 条消息即 3N − 1，四次延迟，N + 1 次强制写入。"

# Story: the manager dies
paxos-commit.manager-dies.title: { en: "The coordinator is gone, and nobody waits", zh: "协调者不在，也无需等待" }
paxos-commit.manager-dies.summary:
  en: "The crash that blocks two-phase commit: everybody is prepared, and the transaction manager goes down for good."
  zh: "使两阶段提交阻塞的崩溃：所有 RM 都已准备，而事务管理器（TM）永久宕机。"
paxos-commit.manager-dies.hint:
  en: "Play the same crash in two-phase commit, or let the two run side by side."
  zh: "在两阶段提交中重演同样的崩溃，或让两者并列运行。"
paxos-commit.manager-dies.say.crash:
  en: "The proposals are on their way to a1 and a2. tm crashes and will not hear what they accept."
  zh: "提案正在前往 a1 和 a2 的途中。tm 崩溃，不会得知它们接受的内容。"
paxos-commit.manager-dies.say.takes-over:
  en: "The RMs have asked tm, then tm and a1. a1 takes the transaction over: it begins ballot 1.a1 in every instance and asks the acceptors for promises."
  zh: "各 RM 先询问 tm，再询问 tm 和 a1。a1 接管该事务：在每个实例中开始轮次 1.a1，并请求接受者承诺。"
paxos-commit.manager-dies.say.committed:
  en: "A majority has reported prepared in all three instances. a1 had to propose the same, everybody has committed, and a1 has answered the client."
  zh: "多数派报告三个实例都是“已准备”。a1 必须提议相同的值，所有 RM 都已提交，a1 也答复了客户端。"

# Story: told one
paxos-commit.told-one.title: { en: "Whoever leads finds the same", zh: "无论谁担任领导者，结果相同" }
paxos-commit.told-one.summary:
  en: "The transaction manager has decided and told one RM before it crashes. Another leader must not decide otherwise, although it cannot know."
  zh: "事务管理器在崩溃之前已作出决定并告知一个 RM。另一个领导者虽不知情，也绝不能作出不同的决定。"
paxos-commit.told-one.hint:
  en: "The scenario “A leader that does not look back” shows what would happen otherwise."
  zh: "场景“不回头看的领导者”展示了否则会发生什么。"
paxos-commit.told-one.say.crash:
  en: "rm1 has committed. rm2 was not told, and tm is gone."
  zh: "rm1 已提交。rm2 没有被告知，而 tm 已不在。"
paxos-commit.told-one.say.same:
  en: "a1 has led, without having heard of any decision. Of every two acceptors one has accepted what was chosen, and so it was committed again."
  zh: "a1 担任了领导者，它不知道任何决定。任意两个接受者中必有一个接受过选定的值，因此结果仍是提交。"

# Story: an acceptor dies
paxos-commit.acceptor-dies.title: { en: "An acceptor less", zh: "少了一个接受者" }
paxos-commit.acceptor-dies.summary:
  en: "One of three acceptors is down: first the spare one, then one that is in use."
  zh: "三个接受者中有一个停机：先是备用的，后是正在使用的。"
paxos-commit.acceptor-dies.hint:
  en: "The second transaction waits for a timeout and a ballot. What would it cost to use all three acceptors from the beginning?"
  zh: "第二个事务要等一次超时和一个轮次。如果一开始就使用全部三个接受者，代价是多少？"
paxos-commit.acceptor-dies.say.spare:
  en: "a3 was down all the time, and it made no difference: where nothing fails, RMs propose only to a1 and a2."
  zh: "a3 一直停机，却没有影响：没有故障时，RM 只向 a1 和 a2 提议。"
paxos-commit.acceptor-dies.say.crash:
  en: "Now a3 is back and a1 is down. Of the acceptors that the RMs propose to, only a2 hears them."
  zh: "现在 a3 已恢复，a1 停机。在 RM 所提议的接受者中，只有 a2 能收到。"
paxos-commit.acceptor-dies.say.ballot:
  en: "tm has waited long enough. It begins ballot 1.tm with all acceptors, and a3 joins in."
  zh: "tm 等待得够久了。它与全部接受者开始轮次 1.tm，a3 加入进来。"
paxos-commit.acceptor-dies.say.committed:
  en: "a2 has reported that everybody is prepared; a2 and a3 are a majority, and it is committed."
  zh: "a2 报告所有 RM 都已准备；a2 和 a3 构成多数派，事务提交。"

# Story: an RM dies
paxos-commit.rm-dies.title: { en: "Somebody must vote for the failed", zh: "必须有节点替失效者投票" }
paxos-commit.rm-dies.summary:
  en: "An RM crashes before it is prepared. Its instance of Paxos has no value, and the leader gives it one."
  zh: "一个 RM 在准备好之前崩溃。它的 Paxos 实例没有值，由领导者给出。"
paxos-commit.rm-dies.hint:
  en: "Restart rm3 while tm is waiting: can it still prepare?"
  zh: "在 tm 等待时重启 rm3：它还能做好准备吗？"
paxos-commit.rm-dies.say.crash:
  en: "The requests to prepare are on their way. rm3 crashes before its own arrives, and forgets what it has done."
  zh: "准备请求正在途中。rm3 在收到之前崩溃，忘记了自己所做的工作。"
paxos-commit.rm-dies.say.waits:
  en: "rm1 and rm2 have proposed. The acceptors wait for rm3, to accept all three in one write."
  zh: "rm1 和 rm2 已提议。接受者在等待 rm3，以便用一次写入接受三者。"
paxos-commit.rm-dies.say.ballot:
  en: "tm begins ballot 1.tm. The acceptors accept what they have before they promise, and report it."
  zh: "tm 开始轮次 1.tm。接受者先接受手头的提案，再作承诺，并予以报告。"
paxos-commit.rm-dies.say.aborted:
  en: "Nobody has reported anything for rm3, and so nothing can have been chosen there: tm was free to propose aborted. One aborted instance aborts the transaction."
  zh: "没有接受者为 rm3 报告任何内容，因此那里不可能选定过什么：tm 可以自由地提议“已中止”。一个实例中止，事务就中止。"

# Story: partition
paxos-commit.partition.title: { en: "The side with the majority decides", zh: "多数派一侧作出决定" }
paxos-commit.partition.summary:
  en: "The network divides: the transaction manager and one acceptor here, the RMs and two acceptors there."
  zh: "网络分区：一侧是事务管理器和一个接受者，另一侧是各 RM 和两个接受者。"
paxos-commit.partition.hint:
  en: "Three-phase commit decides on both sides, and differently. Why can tm not decide here?"
  zh: "三阶段提交会在两侧作出不同的决定。为什么 tm 在这里无法决定？"
paxos-commit.partition.say.cut:
  en: "Everybody is prepared. What the RMs propose to a1 is lost at the wall, and what a2 tells tm will be."
  zh: "所有 RM 都已准备。它们发给 a1 的提案被分区挡住，a2 告知 tm 的消息也将丢失。"
paxos-commit.partition.say.takes-over:
  en: "The RMs ask one candidate more each time. tm and a1 cannot hear them; a2 can, and leads. On the other side tm begins one ballot after the other, in vain."
  zh: "RM 每次多询问一个候选者。tm 和 a1 收不到，a2 能收到，于是担任领导者。另一侧的 tm 一个接一个地开始轮次，却没有结果。"
paxos-commit.partition.say.decided:
  en: "a2 and a3 are a majority: committed. tm still does not know, and its client was answered by a2."
  zh: "a2 和 a3 构成多数派：提交。tm 仍不知道，它的客户端由 a2 答复。"
paxos-commit.partition.say.healed:
  en: "tm has asked for promises once more, and was told the outcome instead."
  zh: "tm 再次请求承诺，得到的却是结果。"

# Story: two faults
paxos-commit.two-faults.title: { en: "Three down, and still no doubt", zh: "三个停机，仍能决定" }
paxos-commit.two-faults.summary:
  en: "With F = 2 there are five acceptors. Two of them and the transaction manager crash at once."
  zh: "F = 2 时有五个接受者。其中两个与事务管理器同时崩溃。"
paxos-commit.two-faults.hint:
  en: "How many messages does F = 2 cost where nothing fails? Crash a third acceptor: what now?"
  zh: "没有故障时，F = 2 需要多少条消息？再让第三个接受者崩溃，会怎样？"
paxos-commit.two-faults.say.crash:
  en: "Of the three acceptors in use, two are down before the proposals arrive. Only a3 has accepted them."
  zh: "在用的三个接受者中，两个在提案到达之前就停机了。只有 a3 接受了提案。"
paxos-commit.two-faults.say.takes-over:
  en: "tm, a1 and a2 do not answer. a3 is the fourth to be asked, and leads."
  zh: "tm、a1 和 a2 没有答复。第四个被询问的是 a3，由它担任领导者。"
paxos-commit.two-faults.say.committed:
  en: "a3, a4 and a5 are a majority of five, and a3 had the proposals of everybody."
  zh: "a3、a4 和 a5 是五个中的多数派，而 a3 拥有所有 RM 的提案。"

# Story: a majority is down
paxos-commit.majority-down.title: { en: "One failure too many", zh: "多了一个故障" }
paxos-commit.majority-down.summary:
  en: "F + 1 acceptors are down. That is the limit of the protocol: it blocks, and stays safe."
  zh: "有 F + 1 个接受者停机。这是协议的极限：它会阻塞，但仍然安全。"
paxos-commit.majority-down.hint:
  en: "a1 knows that everybody was prepared. Why may it not decide alone?"
  zh: "a1 知道所有 RM 都已准备。为什么它不能独自决定？"
paxos-commit.majority-down.say.crash:
  en: "Both RMs are prepared. Two of three acceptors crash before the proposals reach them."
  zh: "两个 RM 都已准备。三个接受者中的两个在提案到达之前崩溃。"
paxos-commit.majority-down.say.waits:
  en: "c2 wants to read y, which T1.1 has changed and locked."
  zh: "c2 要读 y，而 y 被 T1.1 修改并锁住。"
paxos-commit.majority-down.say.blocked:
  en: "Everybody who could lead has been asked. tm and a1 begin ballots and find no majority: the two that are down might have accepted something else."
  zh: "所有可以担任领导者的节点都被询问过。tm 和 a1 不断开始轮次，却得不到多数派：停机的两个可能接受过别的值。"
paxos-commit.majority-down.say.back:
  en: "a2 is back, and two of three are a majority: T1.1 is committed, its lock is free, and c2 has its answer."
  zh: "a2 恢复，三个中的两个构成多数派：T1.1 提交，锁被释放，c2 得到答复。"

# Story: the next leader
paxos-commit.next-leader.title: { en: "Life goes on without the transaction manager", zh: "没有事务管理器也照常进行" }
paxos-commit.next-leader.summary:
  en: "RMs that were helped by another leader begin their next transactions with it, at full speed."
  zh: "得到另一个领导者帮助的 RM，之后的事务直接由它开始，速度不减。"
paxos-commit.next-leader.hint:
  en: "Restart tm: who leads the next transaction, and why does it not matter?"
  zh: "重启 tm：下一个事务由谁担任领导者？为什么这无关紧要？"
paxos-commit.next-leader.say.crash:
  en: "T1.1 is prepared at both RMs, and tm is gone."
  zh: "T1.1 在两个 RM 上都已准备，而 tm 已不在。"
paxos-commit.next-leader.say.follows:
  en: "It has taken half a second until a1 was asked and has finished T1.1. From now on the RMs take a1 for the leader."
  zh: "过了半秒，a1 才被询问并完成 T1.1。从现在起，各 RM 认 a1 为领导者。"
paxos-commit.next-leader.say.next:
  en: "T1.2 began with a1 in ballot 0. a1 is an acceptor, and so it even saves two messages: 8 instead of 10."
  zh: "T1.2 由 a1 在轮次 0 开始。a1 是接受者，因此还省了两条消息：8 条而不是 10 条。"

# Story: an RM recovers
paxos-commit.rm-recovers.title: { en: "A promise survives", zh: "承诺依然有效" }
paxos-commit.rm-recovers.summary:
  en: "An RM crashes when it is prepared. The others need not wait for it, and it need not guess."
  zh: "一个 RM 在准备好之后崩溃。其他节点无需等它，它也无需猜测。"
paxos-commit.rm-recovers.hint:
  en: "Crash tm as well before rm2 is back: who tells rm2?"
  zh: "在 rm2 恢复之前让 tm 也崩溃：谁来告知 rm2？"
paxos-commit.rm-recovers.say.crash:
  en: "rm2 has proposed prepared, and crashes."
  zh: "rm2 提议“已准备”，然后崩溃。"
paxos-commit.rm-recovers.say.missed:
  en: "The acceptors have its vote, and the transaction is committed. rm2 has missed that."
  zh: "接受者有它的投票，事务已提交。rm2 错过了这个消息。"
paxos-commit.rm-recovers.say.relocks:
  en: "rm2 is back. Its log says that it is prepared, with all that it had changed: it locks that again, and asks."
  zh: "rm2 恢复。日志表明它已准备，并含有它所做的全部修改：它重新上锁，并询问。"
paxos-commit.rm-recovers.say.committed:
  en: "tm has told it, and y is what it must be."
  zh: "tm 告知了它，y 的值正确。"

# Story: one no
paxos-commit.one-no.title: { en: "One aborts, all abort", zh: "一个中止，全部中止" }
paxos-commit.one-no.summary:
  en: "An RM aborts instead of preparing. Its instance chooses aborted, and that is enough."
  zh: "一个 RM 没有准备而是中止。它的实例选定“已中止”，这就够了。"
paxos-commit.one-no.hint:
  en: "Why does rm2 tell the acceptors at all, instead of just aborting?"
  zh: "rm2 为什么还要告知接受者，而不是直接中止？"
paxos-commit.one-no.say.proposed:
  en: "rm1 has proposed prepared, rm2 aborted."
  zh: "rm1 提议“已准备”，rm2 提议“已中止”。"
paxos-commit.one-no.say.aborted:
  en: "The acceptors have passed that on at once, without waiting for anybody else. rm1 has put back the value from before."
  zh: "接受者没有等待其他 RM，立即转告。rm1 恢复了原来的值。"

# Story: asked twice
paxos-commit.asked-twice.title: { en: "Asked twice, done once", zh: "请求两次，执行一次" }
paxos-commit.asked-twice.summary:
  en: "The transaction manager logs nothing, and restarts while it commits a transaction. Its client asks again. The operation must not take effect twice."
  zh: "事务管理器不写日志，在提交事务时重启。它的客户端再次请求。该操作不能生效两次。"
paxos-commit.asked-twice.hint:
  en: "Crash tm earlier, when nobody is prepared: the second execution is the one that counts then."
  zh: "在任何 RM 准备之前让 tm 崩溃：这时以第二次执行为准。"
paxos-commit.asked-twice.say.forgot:
  en: "Both RMs are prepared to add 1. tm has crashed and is back, and knows of nothing."
  zh: "两个 RM 都已准备好加 1。tm 崩溃后恢复，什么也不知道。"
paxos-commit.asked-twice.say.earlier:
  en: "The client has asked again, and tm has begun T1.1' for the same operation. The RMs refuse to work on it: T1.1 may be committed. So tm finishes T1.1 instead."
  zh: "客户端再次请求，tm 为同一操作开始了 T1.1'。RM 拒绝执行：T1.1 可能会提交。因此 tm 转而完成 T1.1。"
paxos-commit.asked-twice.say.once:
  en: "T1.1 is committed, T1.1' was never begun, and the client has one answer. x and y are 1."
  zh: "T1.1 已提交，T1.1' 没有开始，客户端得到一个答复。x 和 y 都是 1。"

# Story: concurrent transfers
paxos-commit.concurrent-transfers.title: { en: "Transfers at the same time", zh: "同时转账" }
paxos-commit.concurrent-transfers.summary:
  en: "Three clients move amounts between keys that different RMs hold, and read the sums."
  zh: "三个客户端在不同 RM 持有的键之间转移数额，并读取总和。"
paxos-commit.concurrent-transfers.hint:
  en: "Begin random faults, or crash tm for good, and see under “History” whether the transactions were serializable."
  zh: "开始随机故障，或让 tm 一直停机，再看“历史”中的事务是否可串行化。"
paxos-commit.concurrent-transfers.say.begin:
  en: "Who needs a lock that another one has waits; who waits too long gives up."
  zh: "需要已被占用的锁的事务等待；等待过久的放弃。"
paxos-commit.concurrent-transfers.say.end:
  en: "All have ended. Nobody has seen half a transfer."
  zh: "全部结束。没有客户端看到过只完成一半的转账。"

# Story: silence is yes
paxos-commit.silence-is-yes.title: { en: "What if silence were consent", zh: "假如没有消息就是同意" }
paxos-commit.silence-is-yes.summary:
  en: "A leader that is free to choose proposes prepared for an RM that nobody has heard of."
  zh: "可以自由选择的领导者，替没有消息的 RM 提议“已准备”。"
paxos-commit.silence-is-yes.hint:
  en: "Paxos alone does not forbid it: prepared would be chosen. Which rule of Paxos Commit does?"
  zh: "单靠 Paxos 并不禁止这样做：“已准备”会被选定。Paxos 提交的哪条规则禁止它？"
paxos-commit.silence-is-yes.say.crash:
  en: "rm3 has crashed before it was asked to prepare."
  zh: "rm3 在收到准备请求之前崩溃。"
paxos-commit.silence-is-yes.say.committed:
  en: "tm has proposed prepared for rm3, every instance has chosen prepared, and x and y are committed. rm3 has nothing to commit."
  zh: "tm 替 rm3 提议“已准备”，每个实例都选定“已准备”，x 和 y 已提交。而 rm3 没有可提交的内容。"

# Story: no prepared record
paxos-commit.no-prepared-record.title: { en: "A promise that is not on disk", zh: "没有写入磁盘的承诺" }
paxos-commit.no-prepared-record.summary:
  en: "An RM proposes prepared and crashes before that is on disk."
  zh: "RM 提议“已准备”，在写入磁盘之前崩溃。"
paxos-commit.no-prepared-record.hint:
  en: "The acceptors remember the vote. Why does that not help?"
  zh: "接受者记得这个投票。为什么这没有帮助？"
paxos-commit.no-prepared-record.say.crash:
  en: "rm2 has proposed prepared. Its record waits in memory, and is gone."
  zh: "rm2 已提议“已准备”。它的记录还在内存中，随之丢失。"
paxos-commit.no-prepared-record.say.forgotten:
  en: "It was committed, and rm2 is back without knowing what to commit: x is 1, and y is not."
  zh: "事务已提交，而恢复的 rm2 不知道要提交什么：x 是 1，y 却不是。"

# Story: a dirty read
paxos-commit.dirty-read.title: { en: "Unlocked too early", zh: "过早解锁" }
paxos-commit.dirty-read.summary:
  en: "An RM that releases its locks when it is prepared shows others what may yet be undone."
  zh: "RM 若在准备好时就释放锁，会让其他事务看到可能被撤销的内容。"
paxos-commit.dirty-read.hint:
  en: "Ask the history: the second transaction has read a value that no committed one has written."
  zh: "查看历史：第二个事务读到了没有任何已提交事务写过的值。"
paxos-commit.dirty-read.say.unlocked:
  en: "rm1 is prepared and has released the lock of x. rm2 has aborted, which rm1 does not know."
  zh: "rm1 已准备好并释放了 x 的锁。rm2 已中止，而 rm1 不知道。"
paxos-commit.dirty-read.say.read:
  en: "c2 has read 1 from x, and committed. x was never 1."
  zh: "c2 从 x 读到 1 并提交。x 从未真正为 1。"

# Story: forget accepted
paxos-commit.forget-accepted.title: { en: "Acceptors without memory", zh: "没有记忆的接受者" }
paxos-commit.forget-accepted.summary:
  en: "The leader need not log its decision, because the acceptors have what it rests on. Here they do not."
  zh: "领导者无需记录决定，因为决定的依据在接受者那里。这里却不在。"
paxos-commit.forget-accepted.hint:
  en: "How many acceptors must forget for this to happen? And with F = 2?"
  zh: "要有多少个接受者忘记才会发生这种情况？F = 2 时呢？"
paxos-commit.forget-accepted.say.crash:
  en: "tm has decided to commit and has told rm1. Then it has crashed, and a1 and a2 with it."
  zh: "tm 决定提交并告知了 rm1。随后它与 a1、a2 一起崩溃。"
paxos-commit.forget-accepted.say.reversed:
  en: "All are back. rm2 has asked tm, no acceptor has reported anything, and tm has decided the opposite: x is 1, and y is not."
  zh: "全部恢复。rm2 询问 tm，没有接受者报告任何内容，于是 tm 作出相反的决定：x 是 1，y 却不是。"

# Story: ignore accepted
paxos-commit.ignore-accepted.title: { en: "A leader that does not look back", zh: "不回头看的领导者" }
paxos-commit.ignore-accepted.summary:
  en: "A new leader proposes aborted everywhere, although the promises report what was accepted before."
  zh: "尽管承诺中报告了先前接受的内容，新领导者仍在每个实例中提议“已中止”。"
paxos-commit.ignore-accepted.hint:
  en: "Which message tells a1 what it should have proposed?"
  zh: "哪条消息告诉 a1 本应提议什么？"
paxos-commit.ignore-accepted.say.crash:
  en: "tm has decided to commit, has told rm1, and has crashed. a1 and a2 have accepted prepared for both RMs."
  zh: "tm 决定提交，告知了 rm1，然后崩溃。a1 和 a2 已为两个 RM 接受“已准备”。"
paxos-commit.ignore-accepted.say.overruled:
  en: "a1 has led ballot 1.a1 and has proposed aborted. Now the instances have chosen two values, and rm1 and rm2 have done different things."
  zh: "a1 领导轮次 1.a1 并提议“已中止”。现在各实例选定了两个值，rm1 和 rm2 的做法也不同。"

# Story: a minority decides
paxos-commit.minority.title: { en: "A majority of one", zh: "一个节点的“多数派”" }
paxos-commit.minority.summary:
  en: "Leaders that are content with F acceptors do not meet: one decides what the other cannot find out."
  zh: "只等待 F 个接受者的领导者没有交集：一个作出的决定，另一个无从查明。"
paxos-commit.minority.hint:
  en: "Why must any two majorities share an acceptor? Draw it for five."
  zh: "为什么任意两个多数派必须有共同的接受者？画出五个时的情形。"
paxos-commit.minority.say.crash:
  en: "What rm1 proposes to a2 is lost. a1 alone has accepted both proposals; that was enough for tm. It has told rm1, and now tm and a1 are gone."
  zh: "rm1 发给 a2 的提案丢失。只有 a1 接受了两个提案，tm 却认为已足够。它告知了 rm1，现在 tm 和 a1 都已停机。"
paxos-commit.minority.say.other:
  en: "a2 leads, is content with itself, and knows nothing of rm1's vote: aborted."
  zh: "a2 担任领导者，只凭自己就算数，又不知道 rm1 的投票：中止。"

# Story: forget a promise
paxos-commit.forget-promise.title: { en: "A promise forgotten", zh: "被遗忘的承诺" }
paxos-commit.forget-promise.summary:
  en: "An acceptor restarts between its promise and what it has promised to refuse."
  zh: "接受者在作出承诺之后、收到它已承诺拒绝的内容之前重启。"
paxos-commit.forget-promise.hint:
  en: "No harm is done this time. What would have to happen for two values to be chosen?"
  zh: "这次没有造成损害。要发生什么才会选定两个值？"
paxos-commit.forget-promise.say.promised:
  en: "The vote of rm3 is slow on its way to a1. tm has begun ballot 1.tm, and a1 has promised it: nothing of ballot 0 may be accepted any more."
  zh: "rm3 的投票前往 a1 的途中很慢。tm 开始了轮次 1.tm，a1 已承诺：不再接受轮次 0 的任何提案。"
paxos-commit.forget-promise.say.forgot:
  en: "a1 has restarted. Its promise was not on disk."
  zh: "a1 重启。它的承诺不在磁盘上。"
paxos-commit.forget-promise.say.accepted:
  en: "The slow vote has arrived, and a1 has accepted it in ballot 0."
  zh: "迟到的投票到达，a1 在轮次 0 中接受了它。"
