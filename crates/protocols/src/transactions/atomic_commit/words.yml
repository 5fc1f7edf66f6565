# Messages: what each of them says
transaction.says.work: { en: "A participant is to do its part of a transaction.", zh: "请参与者执行事务中属于它的部分。" }
transaction.says.worked: { en: "The answer: + done, − aborted.", zh: "答复：+ 已执行，− 已中止。" }
transaction.says.vote_req: { en: "The coordinator asks for a vote.", zh: "协调者请求投票。" }
transaction.says.vote: { en: "The vote: + yes, − no.", zh: "投票：+ 赞成，− 反对。" }
transaction.says.decision: { en: "What is decided: + commit, − abort.", zh: "决定：+ 提交，− 中止。" }

# What clients, votes and decisions are called
transaction.outcome.commit: { en: "commit", zh: "提交" }
transaction.outcome.abort: { en: "abort", zh: "中止" }
transaction.vote.yes: { en: "yes", zh: "赞成" }
transaction.vote.no: { en: "no", zh: "反对" }
transaction.vote.read_only: { en: "read-only", zh: "只读" }

# Cards
transaction.role.coordinator: { en: "Coordinator", zh: "协调者" }
transaction.role.participant: { en: "Participant", zh: "参与者" }
transaction.role.executing: { en: "Waits for work", zh: "等待执行结果" }
transaction.role.collecting: { en: "Collects votes", zh: "收集投票" }
transaction.role.working: { en: "Works", zh: "执行中" }
transaction.role.blocked: { en: "In doubt, blocked", zh: "不确定，阻塞" }
transaction.timer.work: { en: "Waits for participants", zh: "等待参与者" }
transaction.timer.request: { en: "Waits to be asked to vote", zh: "等待投票请求" }
transaction.timer.lock: { en: "Waits for a lock", zh: "等待锁" }
transaction.timer.doubt: { en: "Asks for the decision", zh: "询问决定" }
transaction.timer.next: { en: "Sends the next message", zh: "发送下一条消息" }

# Log records
transaction.record.commit: { en: "%{txn}: committed here", zh: "%{txn}：在此处已提交" }
transaction.record.abort: { en: "%{txn}: aborted here", zh: "%{txn}：在此处已中止" }

# The inspector
transaction.field.txn: { en: "Transaction", zh: "事务" }
transaction.field.actions: { en: "Actions", zh: "动作" }
transaction.field.reads: { en: "Values read", zh: "读到的值" }
transaction.field.life: { en: "Life (times booted)", zh: "第几次启动" }
transaction.field.participants: { en: "Participants", zh: "参与者数" }
transaction.field.vote: { en: "Vote", zh: "投票" }
transaction.field.decision: { en: "Decision", zh: "决定" }
transaction.waits: { en: "%{txn} waits for the lock of %{key}; before it: %{on}", zh: "%{txn} 等待 %{key} 的锁；排在它之前的：%{on}" }
transaction.field.waits: { en: "Waits for a lock", zh: "等待锁" }
transaction.field.costs: { en: "Cost of committing", zh: "提交的代价" }
transaction.field.messages: { en: "Messages", zh: "消息数" }
transaction.field.forced: { en: "Forced writes", zh: "强制写入次数" }
transaction.field.delays: { en: "Message delays", zh: "消息延迟次数" }
transaction.field.acknowledgements: { en: "Acknowledgements", zh: "确认消息数" }
transaction.executing: { en: "being executed; missing: %{missing}", zh: "执行中；尚缺：%{missing}" }
transaction.at_time: { en: "at %{time}", zh: "在 %{time}" }

# Parameters
transaction.parameter.begin: { en: "Who begins to commit", zh: "由谁开始提交" }
transaction.parameter.work_timeout: { en: "Patience before the vote", zh: "投票之前的等待时限" }
transaction.parameter.decision_timeout: { en: "Patience in doubt", zh: "不确定时的等待时限" }
transaction.parameter.lock_timeout: { en: "A lock is waited for", zh: "等待锁的时限" }
transaction.parameter.stagger: { en: "Between two messages of a round", zh: "同一轮消息之间的间隔" }

# Notes: execution
transaction.redirected: { en: "%{node} redirects %{client} to %{home}, which executes its transaction", zh: "%{node} 将 %{client} 重定向到 %{home}，由后者执行其事务" }
transaction.executes: { en: "%{node} executes %{txn} of %{client}; participants: %{participants}", zh: "%{node} 执行 %{client} 的 %{txn}；参与者数：%{participants}" }
transaction.queues: { en: "%{txn} waits at %{node} for the lock of %{key}: before it comes %{holder}", zh: "%{txn} 在 %{node} 上等待 %{key} 的锁：排在它之前的是 %{holder}" }
transaction.nobody: { en: "nobody", zh: "无" }
transaction.worked: { en: "%{node} has done its part of %{txn} and tells %{home} what it has read", zh: "%{node} 完成了 %{txn} 中自己的部分，并将所读内容告知 %{home}" }
transaction.refused: { en: "%{participant} cannot do its part of %{txn}: %{node} aborts it before anybody has promised anything", zh: "%{participant} 无法完成 %{txn} 中自己的部分：%{node} 在任何参与者作出承诺之前中止该事务" }
transaction.work_timeout: { en: "%{node} has waited too long for %{missing} participants of %{txn} and aborts it before anybody has promised anything", zh: "%{node} 等待 %{txn} 的 %{missing} 个参与者过久，在任何参与者作出承诺之前中止该事务" }
transaction.lock_timeout: { en: "%{node} has waited too long for a lock, which may be a deadlock: it aborts %{txn} and tells %{home}", zh: "%{node} 等待锁过久，可能是死锁：它中止 %{txn} 并告知 %{home}" }
transaction.request_timeout: { en: "%{node} is not asked whether it can commit %{txn}. It has promised nothing, and so may abort by itself", zh: "%{node} 没有被询问能否提交 %{txn}。它没有作任何承诺，因此可以自行中止" }

# Notes: votes and decisions
transaction.asks: { en: "%{node} asks for votes on %{txn}; participants: %{participants}", zh: "%{node} 请求对 %{txn} 投票；参与者数：%{participants}" }
transaction.votes.no: { en: "%{node} votes no on %{txn}, and has aborted it", zh: "%{node} 对 %{txn} 投反对票，并已将其中止" }
transaction.learns: { en: "%{node} learns from %{from} what is decided on %{txn}: %{outcome}", zh: "%{node} 从 %{from} 得知对 %{txn} 的决定：%{outcome}" }
transaction.helps: { en: "%{node} can tell %{asker} what is decided on %{txn}: %{outcome}", zh: "%{node} 能够告知 %{asker} 对 %{txn} 的决定：%{outcome}" }

# Notes: restarts
transaction.boots: { en: "%{node} coordinates", zh: "%{node} 担任协调者" }
transaction.recovers: { en: "%{node} coordinates again; what it knows is what its log has", zh: "%{node} 重新担任协调者；它所知道的就是日志中的内容" }

# Properties
transaction.atomicity: { en: "Atomicity (AC1)", zh: "原子性（AC1）" }
transaction.atomicity.says: { en: "All processes that decide on a transaction decide the same, whether they have crashed since or not.", zh: "对同一事务作出决定的所有进程，决定都相同，无论它们此后是否崩溃。" }
transaction.validity: { en: "Commit only after every yes (AC3)", zh: "全体赞成才可提交（AC3）" }
transaction.validity.says: { en: "A transaction is committed only if every participant has voted yes.", zh: "只有在每个参与者都投赞成票之后，事务才可以提交。" }
transaction.stable_decision: { en: "Stable decision (AC2)", zh: "决定不可逆（AC2）" }
transaction.stable_decision.says: { en: "No process reverses its decision, not even by crashing and restarting.", zh: "任何进程都不会推翻自己的决定，即使经历崩溃和重启。" }
transaction.strictness: { en: "Strictness", zh: "严格性" }
transaction.strictness.says: { en: "Nobody reads or overwrites what an undecided transaction has written.", zh: "尚未作出决定的事务所写的内容，不会被其他事务读取或覆盖。" }
transaction.committed: { en: "A transaction commits", zh: "有事务提交" }
transaction.committed.says: { en: "A transaction is committed.", zh: "某个事务已提交。" }
transaction.aborted_once: { en: "A transaction aborts", zh: "有事务中止" }
transaction.aborted_once.says: { en: "A transaction is aborted: somebody has voted no, or was not heard in time.", zh: "某个事务已中止：有参与者投反对票，或未能及时收到其消息。" }
transaction.waits_for_in_doubt: { en: "A transaction waits for one in doubt", zh: "事务等待不确定的事务" }
transaction.waits_for_in_doubt.says: { en: "A transaction waits for a lock that belongs to one that is in doubt.", zh: "某个事务在等待一个处于不确定状态的事务所持有的锁。" }
transaction.aborted_despite_yes: { en: "Aborted although all voted yes (AC4)", zh: "全体赞成仍中止（AC4）" }
transaction.aborted_despite_yes.says: { en: "Every participant has voted yes, and yet the transaction is aborted: not all votes were heard in time. Where nothing fails this must not happen (AC4); if it does, a timeout is shorter than the network takes.", zh: "所有参与者都投了赞成票，事务仍被中止：有选票未能及时收到。没有故障时不允许如此（AC4）；若仍发生，则是某个时限短于网络所需的时间。" }
transaction.termination: { en: "Termination (AC5)", zh: "终止性（AC5）" }
transaction.termination.says: { en: "No node that is up has an undecided transaction. Once all failures are repaired and none occur any more, every transaction is decided.", zh: "运行中的节点上没有未决的事务。所有故障修复且不再发生故障之后，每个事务最终都会有决定。" }

# Mutants
transaction.mutant.unlock-at-vote: { en: "A participant releases its locks when it votes", zh: "参与者在投票时就释放锁" }
transaction.mutant.silence-is-yes: { en: "The coordinator takes a missing vote for a yes", zh: "协调者将缺失的投票当作赞成" }

# Why, and why not: what is so
transaction.why.is_down: { en: "%{node} is down", zh: "%{node} 已停机" }
transaction.why.idle: { en: "%{node} has no transaction that is undecided", zh: "%{node} 上没有未决的事务" }
transaction.why.collecting: { en: "%{node} has not decided on %{txn}: votes are missing", zh: "%{node} 尚未对 %{txn} 作出决定：还缺投票" }
transaction.why.executing: { en: "%{node} executes %{txn} and has not begun to commit it", zh: "%{node} 正在执行 %{txn}，尚未开始提交" }
transaction.why.lacks_lock: { en: "%{txn} waits at %{node} for a lock", zh: "%{txn} 在 %{node} 上等待锁" }
transaction.why.worked: { en: "%{node} has done its part of %{txn} and has not been asked whether it can commit", zh: "%{node} 已完成 %{txn} 中自己的部分，尚未被询问能否提交" }
transaction.why.stable: { en: "On the disk of %{node}: %{record}", zh: "在 %{node} 的磁盘上：%{record}" }
transaction.why.buffered: { en: "Not on the disk of %{node} yet, and lost if it crashes: %{record}", zh: "尚未写入 %{node} 的磁盘，崩溃时会丢失：%{record}" }

# Why, and why not: rules
transaction.why.rule.paused: { en: "A node that is paused does nothing. What reaches it waits until the pause ends, its timers too.", zh: "暂停的节点不做任何事。到达它的一切，包括计时器到期，都要等到暂停结束。" }
transaction.why.rule.idle: { en: "A transaction is undecided at a node from the first action there until the node knows the decision.", zh: "从节点上的第一个动作开始，到节点得知决定为止，事务在该节点上是未决的。" }
transaction.why.rule.executing: { en: "A transaction begins to be committed when every participant has locked and done its part.", zh: "每个参与者都取得锁并完成自己的部分之后，才开始提交事务。" }
transaction.why.rule.locks: { en: "A transaction keeps its locks until it is decided. Who waits for one comes after those before it in the queue; after the lock timeout it gives up, because it may be a deadlock.", zh: "事务在作出决定之前一直保留锁。等待者按队列先后取得锁；超过等待时限便放弃，因为可能是死锁。" }
transaction.why.rule.unvoted: { en: "A participant that has promised nothing may abort by itself, and does so when it is not asked in time.", zh: "没有作出承诺的参与者可以自行中止；若未及时被询问，它就会这样做。" }
transaction.why.rule.answer: { en: "The node that executes a transaction answers its client when the transaction is decided.", zh: "执行事务的节点在事务有了决定之后答复客户端。" }

# Why, and why not: facts
transaction.why.waits: { en: "%{txn} waits for the lock of %{key}, which others have or will have before it: %{on}", zh: "%{txn} 等待 %{key} 的锁，持有该锁或排在它之前的事务：%{on}" }
transaction.why.waits_in_doubt: { en: "%{txn} waits for the lock of %{key}, and before it comes a transaction that is in doubt, so that nobody here can tell for how long: %{on}", zh: "%{txn} 等待 %{key} 的锁，而排在它之前的有处于不确定状态的事务，在这里无法知道要等多久：%{on}" }
transaction.why.logged: { en: "The log of %{node} has %{count} records", zh: "%{node} 的日志有 %{count} 条记录" }
transaction.why.knows: { en: "%{node} knows what is decided on %{txn}: %{outcome}", zh: "%{node} 知道对 %{txn} 的决定：%{outcome}" }
transaction.why.asked: { en: "%{node} has asked %{count} times", zh: "%{node} 已询问 %{count} 次" }
transaction.why.asks_next: { en: "%{node} asks at %{time}", zh: "%{node} 将在 %{time} 询问" }
transaction.why.have_not_worked: { en: "%{node} waits until these have done their parts: %{nodes}", zh: "%{node} 等待以下节点完成各自的部分：%{nodes}" }
transaction.why.aborts_at: { en: "If nothing comes, %{node} aborts at %{time}", zh: "若没有消息，%{node} 将在 %{time} 中止" }
transaction.why.executed_by: { en: "%{node} executes %{txn}", zh: "%{node} 执行 %{txn}" }
transaction.why.home: { en: "%{node} executes the transaction and answers", zh: "%{node} 执行该事务并答复" }
