two-phase-commit.title: { en: "Two-phase commit", zh: "两阶段提交" }
two-phase-commit.summary: { en: "A coordinator asks every participant of a transaction to vote, and commits only if all vote yes. Whoever has voted yes must wait for the decision, however long that takes.", zh: "协调者请事务的每个参与者投票，全部赞成才提交。投了赞成票的参与者必须等待决定，无论要等多久。" }

# Cards
two-phase-commit.role.both: { en: "Coordinator and participant", zh: "协调者兼参与者" }
two-phase-commit.role.telling: { en: "Tells the decision", zh: "告知决定" }
two-phase-commit.role.in_doubt: { en: "In doubt", zh: "不确定" }
two-phase-commit.timer.votes: { en: "Waits for votes", zh: "等待投票" }
two-phase-commit.timer.resend: { en: "Repeats the decision", zh: "重发决定" }

# Log records
two-phase-commit.record.start: { en: "%{txn}: votes are asked for (start-2PC, collecting)", zh: "%{txn}：请求投票（start-2PC，即 collecting 记录）" }
two-phase-commit.record.decided_commit: { en: "%{txn}: the coordinator decides to commit", zh: "%{txn}：协调者决定提交" }
two-phase-commit.record.decided_abort: { en: "%{txn}: the coordinator decides to abort", zh: "%{txn}：协调者决定中止" }
two-phase-commit.record.end: { en: "%{txn}: everybody has acknowledged", zh: "%{txn}：全部已确认" }
two-phase-commit.record.yes: { en: "%{txn}: yes, prepared to commit", zh: "%{txn}：赞成，已准备好提交" }

# Messages: what each of them says
two-phase-commit.says.begin_commit: { en: "A participant asks the coordinator to commit.", zh: "参与者请协调者提交。" }
two-phase-commit.says.hello: { en: "The coordinator has restarted, and says so.", zh: "协调者告知自己已重启。" }
two-phase-commit.says.ack: { en: "The participant has heard the decision.", zh: "参与者已收到决定。" }
two-phase-commit.says.decision_req: { en: "A participant in doubt asks what is decided.", zh: "不确定的参与者询问决定。" }
two-phase-commit.says.uncertain: { en: "The one who was asked cannot tell either.", zh: "被询问者同样不知道。" }

# The inspector
two-phase-commit.state.collecting: { en: "collecting votes; missing: %{missing}", zh: "收集投票中；尚缺：%{missing}" }
two-phase-commit.state.telling: { en: "decided: %{outcome}; not acknowledged: %{waiting}", zh: "决定：%{outcome}；尚未确认：%{waiting}" }
two-phase-commit.state.working: { en: "not voted yet; executed by %{home}", zh: "尚未投票；由 %{home} 执行" }
two-phase-commit.state.in_doubt: { en: "in doubt; asked %{asked} times", zh: "不确定；已询问 %{asked} 次" }

# Parameters
two-phase-commit.begin.coordinator: { en: "the coordinator", zh: "协调者" }
two-phase-commit.begin.participant: { en: "a participant", zh: "某个参与者" }
two-phase-commit.begin.together: { en: "the coordinator, on a participant's node", zh: "与参与者同节点的协调者" }
two-phase-commit.parameter.presume: { en: "Presumption about forgotten transactions", zh: "对已遗忘事务的推定" }
two-phase-commit.presume.nothing: { en: "nothing", zh: "不推定" }
two-phase-commit.presume.abort: { en: "abort", zh: "推定中止" }
two-phase-commit.presume.commit: { en: "commit", zh: "推定提交" }
two-phase-commit.parameter.read_only: { en: "Read-only participants leave early", zh: "只读参与者提前退出" }
two-phase-commit.parameter.cooperative: { en: "Cooperative termination", zh: "协作终止" }
two-phase-commit.parameter.vote_timeout: { en: "Coordinator waits for votes", zh: "协调者等待投票的时限" }

# Notes: the first phase
two-phase-commit.begins: { en: "%{node} asks the coordinator to commit %{txn}: every participant has done its part", zh: "%{node} 请协调者提交 %{txn}：每个参与者都已完成自己的部分" }
two-phase-commit.earlier_life: { en: "%{node} ignores the request of %{from} to commit %{txn}: it was meant for an earlier life of the coordinator, and this is life %{life}", zh: "%{node} 忽略 %{from} 提交 %{txn} 的请求：它是发给协调者之前某次启动的，现在是第 %{life} 次启动" }
two-phase-commit.votes.yes: { en: "%{node} votes yes on %{txn}: its changes and the promise are on disk, and from now on it is in doubt", zh: "%{node} 对 %{txn} 投赞成票：修改和承诺已写入磁盘，从此处于不确定状态" }
two-phase-commit.votes.yes.unlogged: { en: "%{node} votes yes on %{txn}, although that is not on disk", zh: "%{node} 对 %{txn} 投赞成票，但这并未写入磁盘" }
two-phase-commit.votes.read_only: { en: "%{node} has only read for %{txn}: it releases its locks, logs nothing, and will not be told the decision", zh: "%{node} 在 %{txn} 中只有读操作：它释放锁，不写日志，也不会被告知决定" }
two-phase-commit.votes.lost: { en: "%{node} cannot vote for what it has done of %{txn}: a restart has undone some of it, or it is not finished", zh: "%{node} 无法为 %{txn} 中自己所做的部分投票：重启使其部分丢失，或尚未完成" }
two-phase-commit.voted: { en: "%{node} has the vote of %{participant} on %{txn}: %{vote}; votes missing: %{missing}", zh: "%{node} 收到 %{participant} 对 %{txn} 的投票：%{vote}；尚缺票数：%{missing}" }

# Notes: the second phase
two-phase-commit.decides.commit: { en: "%{node} decides to commit %{txn}: nobody of %{participants} participants has voted no", zh: "%{node} 决定提交 %{txn}：%{participants} 个参与者中没有反对票" }
two-phase-commit.decides.no: { en: "%{node} decides to abort %{txn}: a participant has voted no", zh: "%{node} 决定中止 %{txn}：有参与者投了反对票" }
two-phase-commit.decides.silence: { en: "%{node} decides to abort %{txn}: %{missing} votes have not come in time", zh: "%{node} 决定中止 %{txn}：有 %{missing} 票未及时到达" }
two-phase-commit.decides.silence_is_yes: { en: "%{node} decides to commit %{txn}, although %{missing} votes have not come", zh: "%{node} 决定提交 %{txn}，尽管还有 %{missing} 票没有到达" }
two-phase-commit.decides.recovery: { en: "%{node} finds in its log that it had asked for votes on %{txn} and had not decided: it aborts", zh: "%{node} 从日志中得知自己曾请求对 %{txn} 投票但尚未决定：将其中止" }
two-phase-commit.learns.peer: { en: "%{node} was in doubt, and another participant, %{from}, tells it what is decided on %{txn}: %{outcome}", zh: "%{node} 原本处于不确定状态，另一参与者 %{from} 告知它对 %{txn} 的决定：%{outcome}" }
two-phase-commit.resends: { en: "%{node} repeats its decision on %{txn}, %{outcome}, to %{waiting} participants that have not acknowledged it", zh: "%{node} 向尚未确认的 %{waiting} 个参与者重发对 %{txn} 的决定：%{outcome}" }
two-phase-commit.ends: { en: "Everybody has acknowledged the decision on %{txn}: %{node} forgets it", zh: "对 %{txn} 的决定已全部得到确认：%{node} 可以忘记它" }

# Notes: doubt
two-phase-commit.asks_decision: { en: "%{node} has voted yes on %{txn} and hears nothing: it asks what is decided", zh: "%{node} 对 %{txn} 投了赞成票，但没有收到消息：它询问决定是什么" }
two-phase-commit.blocked: { en: "%{node} is blocked: it has asked what is decided on %{txn}, and nobody could tell; %{helpless} have answered that they do not know", zh: "%{node} 被阻塞：它询问过对 %{txn} 的决定，却没有节点能告知；有 %{helpless} 个节点答复不知道" }
two-phase-commit.aborts_in_doubt: { en: "%{node} has voted yes on %{txn} and hears nothing: it aborts by itself", zh: "%{node} 对 %{txn} 投了赞成票，但没有收到消息：它自行中止" }
two-phase-commit.cannot_help: { en: "%{node} cannot help %{asker}: it does not know what is decided on %{txn} either", zh: "%{node} 帮不了 %{asker}：它也不知道对 %{txn} 的决定" }
two-phase-commit.no_help: { en: "%{from} cannot tell %{node} what is decided on %{txn}", zh: "%{from} 无法告知 %{node} 对 %{txn} 的决定" }
two-phase-commit.presumes: { en: "%{node} knows nothing of %{txn}, about which %{asker} asks, and so presumes: %{outcome}", zh: "%{asker} 询问 %{txn}，而 %{node} 对其一无所知，因此推定：%{outcome}" }

# Notes: restarts
two-phase-commit.relocks: { en: "%{node} finds in its log that it has voted yes on %{txn} and does not know the decision: it locks the %{changes} values again that %{txn} has changed, and asks", zh: "%{node} 从日志中得知自己对 %{txn} 投过赞成票但不知道决定：它重新锁定 %{txn} 修改过的 %{changes} 个值，并询问决定" }

# Properties
two-phase-commit.property.blocked: { en: "A participant is blocked", zh: "参与者被阻塞" }
two-phase-commit.property.blocked.says: { en: "A participant that has voted yes has asked what is decided, and nobody whom it asks could tell.", zh: "某个投了赞成票的参与者询问决定是什么，而它询问的对象都无法告知。" }
two-phase-commit.property.resolved-by-peer: { en: "A participant helps another", zh: "参与者互相帮助" }
two-phase-commit.property.resolved-by-peer.says: { en: "A participant in doubt learns from another participant what is decided.", zh: "某个处于不确定状态的参与者从另一个参与者处得知决定。" }

# Mutants
two-phase-commit.mutant.no-prepared-record: { en: "A participant votes yes before that is on disk", zh: "参与者在赞成票写入磁盘之前就投票" }
two-phase-commit.mutant.forget-decision: { en: "The coordinator tells its decision before that is on disk", zh: "协调者在决定写入磁盘之前就告知参与者" }
two-phase-commit.mutant.abort-in-doubt: { en: "A participant in doubt that hears nothing aborts by itself", zh: "处于不确定状态的参与者等不到消息便自行中止" }

# Why, and why not: what is so
two-phase-commit.why.in_doubt: { en: "%{node} has voted yes on %{txn} and does not know what is decided", zh: "%{node} 对 %{txn} 投了赞成票，但不知道决定是什么" }
two-phase-commit.why.blocked: { en: "%{node} is blocked: it has voted yes on %{txn}, has asked, and nobody could tell what is decided", zh: "%{node} 被阻塞：它对 %{txn} 投了赞成票，询问过决定，但没有节点能告知" }
two-phase-commit.why.telling: { en: "%{node} has decided on %{txn} and must not forget it yet: %{outcome}", zh: "%{node} 已对 %{txn} 作出决定，但还不能忘记它：%{outcome}" }

# Why, and why not: rules
two-phase-commit.why.rule.down_tm: { en: "Without the coordinator no transaction begins to commit, and who has voted yes cannot learn the decision from it. Restarted, it aborts what its log has as undecided; of what its log does not have it says what is presumed.", zh: "没有协调者，事务无法开始提交，投了赞成票的参与者也无法从它那里得知决定。重启后，它中止日志中未决的事务；日志中没有的事务按推定答复。" }
two-phase-commit.why.rule.down_rm: { en: "A participant that is down forgets what it has not voted yes on. Restarted, it makes committed changes again, takes the locks of what is in doubt, and asks.", zh: "停机的参与者会忘记它没有投赞成票的事务。重启后，它重做已提交的修改，重新取得不确定事务的锁，并询问决定。" }
two-phase-commit.why.rule.in_doubt: { en: "Who has voted yes may neither commit nor abort by itself: the others may have decided either. It keeps its locks and asks until somebody tells who knows, or who has not voted and so can abort.", zh: "投了赞成票的参与者既不能自行提交也不能自行中止：其他节点可能作出任一种决定。它保留锁并不断询问，直到有知道决定的节点，或尚未投票因而可以中止的节点告知它。" }
two-phase-commit.why.rule.votes: { en: "The coordinator commits once all %{count} participants have voted yes. It aborts as soon as one votes no, or if a vote is missing when its patience ends.", zh: "全部 %{count} 个参与者都投赞成票后，协调者才提交。只要有一票反对，或到等待时限仍缺票，它就中止。" }
two-phase-commit.why.rule.forget_nothing: { en: "The coordinator forgets a transaction once everybody who was told the decision has acknowledged it: nobody will ask any more.", zh: "被告知决定的参与者全部确认之后，协调者才忘记该事务：不会再有节点询问。" }
two-phase-commit.why.rule.forget_abort: { en: "With presumed abort the coordinator forgets aborted transactions at once, and committed ones when everybody has acknowledged: to a question about what it does not know it answers abort.", zh: "采用推定中止时，协调者立即忘记已中止的事务，已提交的事务则在全部确认后才忘记：对不知道的事务，它答复中止。" }
two-phase-commit.why.rule.forget_commit: { en: "With presumed commit the coordinator forgets committed transactions at once, and aborted ones when everybody has acknowledged: to a question about what it does not know it answers commit.", zh: "采用推定提交时，协调者立即忘记已提交的事务，已中止的事务则在全部确认后才忘记：对不知道的事务，它答复提交。" }
two-phase-commit.why.rule.start: { en: "Presumed commit forces this record before anybody is asked, or it would presume that what it does not know was committed. Otherwise it need not be forced: what is lost is aborted.", zh: "推定提交在请求投票之前强制写入这条记录，否则会把不知道的事务推定为已提交。其他情况下无需强制：丢失的事务会被中止。" }
two-phase-commit.why.rule.decided: { en: "A decision is on disk before anybody is told, unless the presumption says the same: an abort with presumed abort.", zh: "决定在告知任何节点之前必须写入磁盘，除非推定结果与之相同：即推定中止下的中止。" }
two-phase-commit.why.rule.end: { en: "That everybody has acknowledged need not be forced: without this record the coordinator asks for the acknowledgements once more.", zh: "全部已确认这一事实无需强制写入：没有这条记录，协调者只是再要求一次确认。" }
two-phase-commit.why.rule.yes: { en: "A yes is on disk before it is sent, with the changes: otherwise a crash would break the promise.", zh: "赞成票连同修改在发送之前必须写入磁盘：否则崩溃会使承诺落空。" }
two-phase-commit.why.rule.learned: { en: "A participant that acknowledges a decision has it on disk first. One that has not voted yes need not force its abort, and what is not acknowledged can be asked for again.", zh: "参与者在确认决定之前先将其写入磁盘。没有投赞成票的参与者无需强制写入中止，无需确认的决定可以再次询问。" }

# Why, and why not: facts
two-phase-commit.why.tells_later: { en: "%{node} is still collecting votes on %{txn}", zh: "%{node} 仍在收集对 %{txn} 的投票" }
two-phase-commit.why.tells_nothing: { en: "%{node} is down and cannot tell anything about %{txn}", zh: "%{node} 已停机，无法告知任何有关 %{txn} 的事" }
two-phase-commit.why.presumes: { en: "%{node} knows nothing of %{txn} and would presume: %{outcome}", zh: "%{node} 对 %{txn} 一无所知，会推定：%{outcome}" }
two-phase-commit.why.has_not_voted: { en: "%{node} has not voted yes on %{txn}, or has only read", zh: "%{node} 没有对 %{txn} 投赞成票，或只有读操作" }
two-phase-commit.why.asks_nobody_else: { en: "Cooperative termination is off: the other participants are not asked", zh: "协作终止已关闭：不询问其他参与者" }
two-phase-commit.why.have_voted: { en: "%{node} has the votes of: %{nodes}", zh: "%{node} 已收到以下节点的投票：%{nodes}" }
two-phase-commit.why.have_not_voted: { en: "%{node} lacks the votes of: %{nodes}", zh: "%{node} 尚缺以下节点的投票：%{nodes}" }
two-phase-commit.why.unacknowledged: { en: "%{node} waits for acknowledgements of: %{nodes}", zh: "%{node} 等待以下节点的确认：%{nodes}" }
two-phase-commit.why.resends_at: { en: "%{node} repeats the decision at %{time}", zh: "%{node} 将在 %{time} 重发决定" }

# Story: commit
two-phase-commit.commit.title: { en: "Ask, then tell", zh: "先询问，后告知" }
two-phase-commit.commit.summary:
  en: "A transaction over three participants: they do their parts, vote, and are told the decision."
  zh: "一个涉及三个参与者的事务：它们完成各自的部分，投票，然后被告知决定。"
two-phase-commit.commit.hint:
  en: "Look at the logs: which records are solid at once, and which wait for the next forced write?"
  zh: "看看日志：哪些记录立即是实线，哪些要等到下一次强制写入？"
two-phase-commit.commit.say.work:
  en: "tm has given each participant its part. They lock what they touch: S to read, X to change."
  zh: "tm 将各部分交给参与者。它们锁住所涉及的数据：S 表示读，X 表示修改。"
two-phase-commit.commit.say.asked:
  en: "All three have done their parts. tm asks for votes: the first phase."
  zh: "三个参与者都已完成。tm 请求投票：第一阶段。"
two-phase-commit.commit.say.in-doubt:
  en: "Each has forced its yes to disk. From now on none of them may decide by itself: they are in doubt."
  zh: "每个参与者都已将赞成票强制写入磁盘。从现在起谁也不能自行决定：它们处于不确定状态。"
two-phase-commit.commit.say.decided:
  en: "The last vote is in. tm forces its decision to disk: at this moment the transaction is committed, although nobody else knows."
  zh: "最后一票到达。tm 将决定强制写入磁盘：事务在这一刻提交，尽管其他节点还不知道。"
two-phase-commit.commit.say.told:
  en: "The second phase: everybody has heard, has released its locks, and has acknowledged. 9 messages are 3N, in three rounds."
  zh: "第二阶段：所有参与者都已得知决定，释放了锁并作了确认。9 条消息即 3N，共三轮。"

# Story: one no
two-phase-commit.one-no.title: { en: "One no is enough", zh: "一票反对即可否决" }
two-phase-commit.one-no.summary:
  en: "One of two participants cannot commit, and so the other must undo what it has done."
  zh: "两个参与者中有一个不能提交，于是另一个必须撤销已做的修改。"
two-phase-commit.one-no.hint:
  en: "rm2 forgets the transaction as soon as it has voted no. Why may it, and why may rm1 not?"
  zh: "rm2 投了反对票便忘记该事务。它为什么可以，而 rm1 为什么不可以？"
two-phase-commit.one-no.say.votes:
  en: "rm1 has voted yes, rm2 no. Who votes no knows the outcome already."
  zh: "rm1 投赞成票，rm2 投反对票。投反对票的一方已经知道结果。"
two-phase-commit.one-no.say.aborted:
  en: "tm has aborted and has told rm1, which puts back the values from before."
  zh: "tm 已中止并告知 rm1，后者恢复原来的值。"
two-phase-commit.one-no.say.again:
  en: "The same transaction a second time, with two yes votes: committed."
  zh: "同样的事务再来一次，两票都赞成：提交。"

# Story: lock timeout
two-phase-commit.lock-timeout.title: { en: "Each waits for the other", zh: "互相等待" }
two-phase-commit.lock-timeout.summary:
  en: "Two transactions lock the same two keys in different orders. No single participant can see the deadlock."
  zh: "两个事务以不同的顺序锁住相同的两个键。任何一个参与者都看不到死锁。"
two-phase-commit.lock-timeout.hint:
  en: "Under “Dials”, make “A lock is waited for” longer than “Patience before the vote”: who gives up now?"
  zh: "在“参数”中让“等待锁的时限”长于“投票之前的等待时限”：这时是谁放弃？"
two-phase-commit.lock-timeout.say.one:
  en: "At rm1, T2.1 waits for T1.1."
  zh: "在 rm1 上，T2.1 等待 T1.1。"
two-phase-commit.lock-timeout.say.both:
  en: "At rm2 it is the other way round: a deadlock across two nodes."
  zh: "在 rm2 上则相反：这是跨两个节点的死锁。"
two-phase-commit.lock-timeout.say.gives-up:
  en: "T2.1 has waited for 100 ms. rm1 takes that for a deadlock and refuses."
  zh: "T2.1 已等待 100 毫秒。rm1 认为是死锁，于是拒绝。"
two-phase-commit.lock-timeout.say.other:
  en: "T1.1 has got its lock and is committed."
  zh: "T1.1 取得了锁并已提交。"

# Story: crash while asking
two-phase-commit.crash-while-asking.title: { en: "Asked one, not the other", zh: "只询问了其中一个" }
two-phase-commit.crash-while-asking.summary:
  en: "The coordinator crashes in the middle of the first phase. One participant may abort by itself, the other may not."
  zh: "协调者在第一阶段中途崩溃。一个参与者可以自行中止，另一个则不可以。"
two-phase-commit.crash-while-asking.hint:
  en: "Under “Dials”, switch “Cooperative termination” on: rm1 asks rm2, which has aborted by itself."
  zh: "在“参数”中打开“协作终止”：rm1 询问 rm2，而 rm2 已自行中止。"
two-phase-commit.crash-while-asking.say.crash:
  en: "tm sends its questions one at a time. It has asked rm1, and crashes before it asks rm2."
  zh: "tm 逐个发出询问。它询问了 rm1，在询问 rm2 之前崩溃。"
two-phase-commit.crash-while-asking.say.voted:
  en: "rm1 votes yes, and nobody counts its vote. It is in doubt."
  zh: "rm1 投赞成票，却没有节点计票。它处于不确定状态。"
two-phase-commit.crash-while-asking.say.alone:
  en: "rm2 was never asked. It has promised nothing, and so it aborts when its patience ends."
  zh: "rm2 从未被询问。它没有作任何承诺，因此到等待时限便中止。"
two-phase-commit.crash-while-asking.say.blocked:
  en: "rm1 asks tm in vain. It is blocked, and x stays locked."
  zh: "rm1 询问 tm，但得不到答复。它被阻塞，x 一直被锁住。"
two-phase-commit.crash-while-asking.say.presumed:
  en: "tm is back and knows nothing of the transaction: its start record was not forced. It cannot have decided to commit, and so it says abort."
  zh: "tm 恢复运行，对该事务一无所知：开始记录没有强制写入。它不可能决定过提交，因此答复中止。"

# Story: crash after votes
two-phase-commit.crash-after-votes.title: { en: "All have voted, nobody can decide", zh: "都已投票，却无法决定" }
two-phase-commit.crash-after-votes.summary:
  en: "The coordinator crashes when the votes are on their way: the window of uncertainty that two-phase commit cannot close."
  zh: "协调者在投票途中崩溃：这是两阶段提交无法消除的不确定期。"
two-phase-commit.crash-after-votes.hint:
  en: "Let tm stay down. Could the two participants agree on anything? What if the coordinator had decided and told its client?"
  zh: "让 tm 一直停机。两个参与者能就任何事达成一致吗？如果协调者已经决定并答复了客户端呢？"
two-phase-commit.crash-after-votes.say.crash:
  en: "Both have voted yes. tm crashes before it has both votes."
  zh: "两个参与者都投了赞成票。tm 在收齐之前崩溃。"
two-phase-commit.crash-after-votes.say.blocked:
  en: "Both ask tm, again and again. They may not abort: for all they know tm has decided to commit."
  zh: "两者一再询问 tm。它们不能中止：就它们所知，tm 可能已经决定提交。"
two-phase-commit.crash-after-votes.say.restart:
  en: "tm restarts. Nothing about this transaction had reached its disk."
  zh: "tm 重启。有关该事务的内容都没有写入它的磁盘。"
two-phase-commit.crash-after-votes.say.aborted:
  en: "To the next question tm answers abort, and the locks are free again."
  zh: "对下一次询问，tm 答复中止，锁重新空闲。"

# Story: crash after the decision
two-phase-commit.crash-after-decision.title: { en: "Decided, and told nobody", zh: "已决定，却没有告知任何节点" }
two-phase-commit.crash-after-decision.summary:
  en: "The decision is on the coordinator's disk when it crashes. The participants see the same as in the last scenario, and the outcome is the opposite."
  zh: "协调者崩溃时，决定已在磁盘上。参与者看到的与上一个场景相同，结果却相反。"
two-phase-commit.crash-after-decision.hint:
  en: "Compare what rm1 has seen in this scenario and in the last one. That is why it must wait."
  zh: "比较 rm1 在这个场景和上一个场景中看到的情形。这就是它必须等待的原因。"
two-phase-commit.crash-after-decision.say.crash:
  en: "tm has both votes, has logged its decision to commit, and crashes before the first message leaves."
  zh: "tm 收齐两票，将提交的决定写入日志，在第一条消息发出之前崩溃。"
two-phase-commit.crash-after-decision.say.blocked:
  en: "For the participants nothing distinguishes this from a coordinator that has not decided."
  zh: "对参与者来说，这与协调者尚未决定没有任何区别。"
two-phase-commit.crash-after-decision.say.told:
  en: "tm is back, finds its decision, and repeats it: committed."
  zh: "tm 恢复运行，找到自己的决定并重发：提交。"

# Story: crash after telling one
two-phase-commit.crash-after-telling-one.title: { en: "One knows, one does not", zh: "一个知道，一个不知道" }
two-phase-commit.crash-after-telling-one.summary:
  en: "The coordinator crashes between two messages of the second phase."
  zh: "协调者在第二阶段的两条消息之间崩溃。"
two-phase-commit.crash-after-telling-one.hint:
  en: "rm1 knows the answer that rm2 waits for. The scenario “Ask the neighbour” lets rm2 ask it."
  zh: "rm1 知道 rm2 所等待的答案。在场景“询问其他参与者”中，rm2 可以询问它。"
two-phase-commit.crash-after-telling-one.say.crash:
  en: "rm1 has been told and has committed. The message to rm2 never left."
  zh: "rm1 已被告知并提交。发给 rm2 的消息没有发出。"
two-phase-commit.crash-after-telling-one.say.blocked:
  en: "rm2 asks only tm, which is down."
  zh: "rm2 只询问 tm，而 tm 已停机。"
two-phase-commit.crash-after-telling-one.say.told:
  en: "tm repeats its decision to both, because neither has acknowledged. rm1 has heard it already and does nothing twice."
  zh: "两者都没有确认，因此 tm 向两者重发决定。rm1 已经得知，不会重复执行。"

# Story: waiting for one in doubt
two-phase-commit.waits-for-in-doubt.title: { en: "Doubt spreads", zh: "不确定会蔓延" }
two-phase-commit.waits-for-in-doubt.summary:
  en: "A participant in doubt keeps its locks, and so others wait who have nothing to do with the transaction."
  zh: "处于不确定状态的参与者保留锁，于是与该事务无关的其他事务也要等待。"
two-phase-commit.waits-for-in-doubt.hint:
  en: "Click rm2 and read why it waits. Then set “A lock is waited for” to 100 ms: c2 gets an answer, and which?"
  zh: "点按 rm2，看看它为什么等待。然后把“等待锁的时限”设为 100 毫秒：c2 会得到答复，是什么答复？"
two-phase-commit.waits-for-in-doubt.say.crash:
  en: "T1.1 is in doubt at rm1 and rm2; tm has crashed before it could decide."
  zh: "T1.1 在 rm1 和 rm2 上处于不确定状态；tm 在决定之前崩溃。"
two-phase-commit.waits-for-in-doubt.say.waits:
  en: "c2 reads y at rm2. T1.1 has changed y, and nobody may read what is undecided."
  zh: "c2 在 rm2 上读 y。T1.1 修改过 y，而未决的内容不可读取。"
two-phase-commit.waits-for-in-doubt.say.blocked:
  en: "rm2 is blocked, and c2 with it. More patience does not help; only tm does."
  zh: "rm2 被阻塞，c2 也随之阻塞。多等也没有用，只有 tm 才能解除。"
two-phase-commit.waits-for-in-doubt.say.released:
  en: "tm is back and knows of no decision: T1.1 is aborted, its lock is free, and T2.1 has been committed."
  zh: "tm 恢复运行，不知道有任何决定：T1.1 被中止，锁被释放，T2.1 已提交。"

# Story: cooperative termination
two-phase-commit.cooperative-resolves.title: { en: "Ask the neighbour", zh: "询问其他参与者" }
two-phase-commit.cooperative-resolves.summary:
  en: "Cooperative termination: a participant in doubt asks the others, and one of them knows."
  zh: "协作终止：处于不确定状态的参与者询问其他参与者，而其中一个知道决定。"
two-phase-commit.cooperative-resolves.hint:
  en: "Crash rm1 as well, right after tm: then nobody is left who knows."
  zh: "在 tm 之后立即让 rm1 也崩溃：这样就没有知道决定的节点了。"
two-phase-commit.cooperative-resolves.say.crash:
  en: "As before: tm has crashed when only rm1 had been told."
  zh: "与之前一样：tm 在只告知 rm1 之后崩溃。"
two-phase-commit.cooperative-resolves.say.helped:
  en: "rm2 has asked tm and rm1, and rm1 has told it. tm is still down, and nobody waits."
  zh: "rm2 询问了 tm 和 rm1，由 rm1 告知。tm 仍在停机，但没有节点需要等待。"

# Story: cooperative termination, blocked
two-phase-commit.cooperative-blocked.title: { en: "Everybody asks, nobody knows", zh: "都在询问，却都不知道" }
two-phase-commit.cooperative-blocked.summary:
  en: "Cooperative termination where all who are left are in doubt: it is still two-phase commit, and still blocks."
  zh: "留下的节点全都不确定时的协作终止：它仍是两阶段提交，仍会阻塞。"
two-phase-commit.cooperative-blocked.hint:
  en: "Three-phase commit closes exactly this window, at the price of two more rounds and of reliable failure detection."
  zh: "三阶段提交消除的正是这段不确定期，代价是多两轮消息，以及可靠的故障检测。"
two-phase-commit.cooperative-blocked.say.crash:
  en: "All three have voted yes; tm has crashed before it decided."
  zh: "三个参与者都投了赞成票；tm 在决定之前崩溃。"
two-phase-commit.cooperative-blocked.say.blocked:
  en: "Each has asked the two others, and all have answered that they do not know."
  zh: "每个参与者都询问了另外两个，得到的答复都是不知道。"
two-phase-commit.cooperative-blocked.say.back:
  en: "Only the coordinator could end it."
  zh: "只有协调者才能结束这种局面。"

# Story: presumed abort
two-phase-commit.presumed-abort.title: { en: "Presumed abort", zh: "推定中止" }
two-phase-commit.presumed-abort.summary:
  en: "What the coordinator does not know it has aborted, and so an abort costs no forced write and no acknowledgement."
  zh: "协调者不知道的事务就是被它中止的，因此中止不需要强制写入，也不需要确认。"
two-phase-commit.presumed-abort.hint:
  en: "Run the first scenario with “Presumption about forgotten transactions” set to “abort”: what changes for a commit?"
  zh: "将“对已遗忘事务的推定”设为“推定中止”，再运行第一个场景：对提交来说有什么变化？"
two-phase-commit.presumed-abort.say.decided:
  en: "rm2 has voted no. tm has decided to abort and has forgotten the transaction; its record is not on disk."
  zh: "rm2 投了反对票。tm 决定中止并忘记了该事务；它的记录不在磁盘上。"
two-phase-commit.presumed-abort.say.forgotten:
  en: "tm has crashed before it told rm1, and is back. Its log is empty."
  zh: "tm 在告知 rm1 之前崩溃，现已恢复。它的日志是空的。"
two-phase-commit.presumed-abort.say.presumed:
  en: "rm1 has asked, and tm has answered from ignorance: abort."
  zh: "rm1 询问，tm 不知道该事务，因而答复：中止。"

# Story: presumed commit
two-phase-commit.presumed-commit.title: { en: "Presumed commit", zh: "推定提交" }
two-phase-commit.presumed-commit.summary:
  en: "Most transactions commit. If commit is presumed, they need no acknowledgement, and participants need not force what they learn."
  zh: "大多数事务会提交。若推定提交，则不需要确认，参与者也无需强制写入得知的决定。"
two-phase-commit.presumed-commit.hint:
  en: "Compare the forced writes with those of presumed abort, for two participants and for five."
  zh: "与推定中止比较强制写入次数，分别取两个和五个参与者。"
two-phase-commit.presumed-commit.say.collecting:
  en: "Before it asks anybody, tm forces a collecting record with the names of the participants."
  zh: "在询问任何参与者之前，tm 强制写入一条含参与者名单的 collecting 记录。"
two-phase-commit.presumed-commit.say.forgotten:
  en: "tm has decided to commit, has told rm1, has crashed, and is back. What it has committed it forgets."
  zh: "tm 决定提交，告知了 rm1，崩溃后又恢复。已提交的事务它会忘记。"
two-phase-commit.presumed-commit.say.presumed:
  en: "rm2 has asked, and tm has presumed: commit. rm1 has said the same from knowledge."
  zh: "rm2 询问，tm 推定：提交。这与 rm1 得知的一致。"

# Story: the collecting record
two-phase-commit.collecting-record.title: { en: "Why write before asking", zh: "为什么要先写磁盘再询问" }
two-phase-commit.collecting-record.summary:
  en: "With presumed commit, a coordinator that crashes before it has decided must remember whom it has asked."
  zh: "采用推定提交时，在决定之前崩溃的协调者必须记得询问过谁。"
two-phase-commit.collecting-record.hint:
  en: "What would tm answer to rm1 without this record?"
  zh: "没有这条记录，tm 会如何答复 rm1？"
two-phase-commit.collecting-record.say.crash:
  en: "tm has asked rm1 and has crashed. rm1 has voted yes."
  zh: "tm 询问了 rm1 后崩溃。rm1 投了赞成票。"
two-phase-commit.collecting-record.say.aborted:
  en: "tm is back, finds the collecting record without a decision, aborts, and waits until both have acknowledged that."
  zh: "tm 恢复运行，找到没有决定的 collecting 记录，于是中止，并等待两者确认。"

# Story: read-only
two-phase-commit.read-only.title: { en: "Only reading", zh: "只读不写" }
two-phase-commit.read-only.summary:
  en: "Two of three participants have changed nothing: they leave after the first phase, without a record."
  zh: "三个参与者中有两个没有修改：它们在第一阶段后退出，不写任何记录。"
two-phase-commit.read-only.hint:
  en: "Which forced writes are left if all three only read?"
  zh: "如果三个参与者都只读，还剩下哪些强制写入？"
two-phase-commit.read-only.say.asked:
  en: "tm asks all three. It does not know what they have done."
  zh: "tm 询问全部三个参与者。它不知道它们做了什么。"
two-phase-commit.read-only.say.left:
  en: "rm1 and rm3 answer read-only and release their locks at once. Only rm2 is in doubt."
  zh: "rm1 和 rm3 答复只读并立即释放锁。只有 rm2 处于不确定状态。"
two-phase-commit.read-only.say.cost:
  en: "7 messages instead of 9, and 3 forced writes instead of 7."
  zh: "消息从 9 条减到 7 条，强制写入从 7 次减到 3 次。"

# Story: begin commit
two-phase-commit.begin-commit.title: { en: "A participant begins", zh: "由参与者开始" }
two-phase-commit.begin-commit.summary:
  en: "Two-phase commit as Gray and Lamport count it: 3N − 1 messages, four message delays, N + 1 forced writes."
  zh: "按 Gray 和 Lamport 的计法：3N − 1 条消息、四次消息延迟、N + 1 次强制写入。"
two-phase-commit.begin-commit.hint:
  en: "Change the number of participants and look at “Details”: the formulas stand beside the counts."
  zh: "改变参与者的数目并查看“详情”：公式就在计数旁边。"
two-phase-commit.begin-commit.say.begins:
  en: "rm1 has executed the transaction with the four others. It prepares and sends BeginCommit, which is its vote, too."
  zh: "rm1 与另外四个参与者一起执行了事务。它完成准备并发送 BeginCommit，这也是它的投票。"
two-phase-commit.begin-commit.say.prepared:
  en: "tm has asked the four others, and all five are prepared: five forced writes so far."
  zh: "tm 询问了另外四个，五个参与者都已准备好：至此有五次强制写入。"
two-phase-commit.begin-commit.say.cost:
  en: "With the decision of tm that makes six. 14 messages are 3 · 5 − 1, and the last participant has known after four delays."
  zh: "加上 tm 的决定共六次。14 条消息即 3 · 5 − 1，最后一个参与者在四次延迟之后得知。"
two-phase-commit.begin-commit.say.later:
  en: "That a participant has learned the decision was not forced: after a crash it would ask again. When tm wanted acknowledgements, they wrote it."
  zh: "参与者得知决定一事没有强制写入：崩溃后它会再次询问。tm 要求确认时，它们才写入。"

# Story: together
two-phase-commit.together.title: { en: "Two on one node", zh: "同处一个节点" }
two-phase-commit.together.summary:
  en: "The coordinator is on the node of the first participant: what they tell each other is no message."
  zh: "协调者与第一个参与者在同一节点上：两者之间的交流不算消息。"
two-phase-commit.together.hint:
  en: "Crash rm1 at the moment of the decision: what is lost that was two nodes before?"
  zh: "在作出决定的时刻让 rm1 崩溃：原本在两个节点上的哪些东西一起失去了？"
two-phase-commit.together.say.begins:
  en: "rm1 is the coordinator, too. It asks the four others, and votes itself."
  zh: "rm1 也是协调者。它询问另外四个，自己也投票。"
two-phase-commit.together.say.cost:
  en: "12 messages are 3 · 5 − 3, in three delays."
  zh: "12 条消息即 3 · 5 − 3，共三次延迟。"

# Story: a participant recovers
two-phase-commit.participant-recovers.title: { en: "A promise kept", zh: "信守承诺" }
two-phase-commit.participant-recovers.summary:
  en: "A participant crashes between its yes and the decision. Its log has what it needs to keep its word."
  zh: "参与者在投赞成票之后、得知决定之前崩溃。它的日志中有信守承诺所需的一切。"
two-phase-commit.participant-recovers.hint:
  en: "Crash rm2 before it votes instead: what does it find in its log, and what does it answer?"
  zh: "改为让 rm2 在投票之前崩溃：它在日志中找到什么，又会如何答复？"
two-phase-commit.participant-recovers.say.crash:
  en: "rm2 has voted yes and has crashed. Its vote is on its way."
  zh: "rm2 投了赞成票后崩溃。它的投票正在途中。"
two-phase-commit.participant-recovers.say.missed:
  en: "tm has committed, and rm2 could not hear it."
  zh: "tm 已提交，而 rm2 无法得知。"
two-phase-commit.participant-recovers.say.relocks:
  en: "rm2 is back. Its log has a yes without a decision: it changes y again, locks it, and asks."
  zh: "rm2 恢复运行。日志中有赞成票而没有决定：它重做对 y 的修改，将其锁住，并询问。"
two-phase-commit.participant-recovers.say.committed:
  en: "tm has told it, and y is final."
  zh: "tm 已告知它，y 的值就此确定。"

# Story: concurrent transfers
two-phase-commit.concurrent-transfers.title: { en: "Three clients at once", zh: "三个客户端同时工作" }
two-phase-commit.concurrent-transfers.summary:
  en: "Transfers and reads over the same keys: some transactions wait, some give up, and what commits is serializable."
  zh: "对相同的键进行转账和读取：有的事务等待，有的放弃，提交的事务可串行化。"
two-phase-commit.concurrent-transfers.hint:
  en: "Judge the clients' history under “History”: is it strictly serializable? Then choose “Rules”, and let participants release their locks at the vote, from the start."
  zh: "在“历史”中判定客户端所见：它是严格可串行化的吗？然后打开“规则”，让参与者从头开始就在投票时释放锁。"
two-phase-commit.concurrent-transfers.say.begin:
  en: "Watch the locks: S for readers, X for writers, and behind the arrow who waits."
  zh: "注意锁：S 为读锁，X 为写锁，箭头之后是等待者。"
two-phase-commit.concurrent-transfers.say.end:
  en: "All are done. Whoever waited too long for a lock was aborted; nobody has seen anything undecided."
  zh: "全部结束。等待锁过久的事务被中止；没有客户端看到过未决的内容。"

# Story: a dirty read
two-phase-commit.dirty-read.title: { en: "Read, and then undone", zh: "读到之后被撤销" }
two-phase-commit.dirty-read.summary:
  en: "What happens if a participant releases its locks with its vote: another transaction reads what never was."
  zh: "如果参与者在投票时就释放锁会怎样：另一个事务读到了从未生效的内容。"
two-phase-commit.dirty-read.hint:
  en: "Judge the clients' history. Then choose “Rules”, and run it from the start without what is switched on there: what does c2 read, and when?"
  zh: "判定客户端的历史。然后打开“规则”，从头开始不让其中已开启的事情发生：c2 读到什么，何时读到？"
two-phase-commit.dirty-read.say.unlocked:
  en: "rm1 has voted yes on T1.1 and has released x, although nothing is decided."
  zh: "rm1 对 T1.1 投了赞成票并释放了 x，尽管尚未决定。"
two-phase-commit.dirty-read.say.read:
  en: "c2 has read x = 1 and has committed. But rm2 had voted no, and so T1.1 is aborted: x was never 1."
  zh: "c2 读到 x = 1 并已提交。但 rm2 投了反对票，T1.1 被中止：x 从未是 1。"

# Story: abort in doubt
two-phase-commit.abort-in-doubt.title: { en: "Out of patience", zh: "等不下去了" }
two-phase-commit.abort-in-doubt.summary:
  en: "A participant that is in doubt aborts because it has waited long enough. The others have committed."
  zh: "处于不确定状态的参与者因等待过久而中止，而其他节点已经提交。"
two-phase-commit.abort-in-doubt.hint:
  en: "Operators do the same when they resolve a doubt by hand (a heuristic decision). What would they have to know?"
  zh: "运维人员人工处理不确定的事务时（即启发式决定）也是如此。他们需要知道什么？"
two-phase-commit.abort-in-doubt.say.crash:
  en: "tm has crashed; rm1 has been told to commit, rm2 has not."
  zh: "tm 已崩溃；rm1 被告知提交，rm2 没有。"
two-phase-commit.abort-in-doubt.say.aborts:
  en: "rm2 aborts by itself: x is changed and y is not. Atomicity is violated."
  zh: "rm2 自行中止：x 被修改而 y 没有。原子性被破坏。"

# Story: no prepared record
two-phase-commit.no-prepared-record.title: { en: "A promise forgotten", zh: "遗忘承诺" }
two-phase-commit.no-prepared-record.summary:
  en: "A participant votes before its yes is on disk. A crash, and it does not know what it has promised."
  zh: "参与者在赞成票写入磁盘之前就投票。一次崩溃之后，它便不知道自己承诺过什么。"
two-phase-commit.no-prepared-record.hint:
  en: "Choose “Rules”, run it from the start without what is switched on there, and slow the disk of rm2 down: how long does the vote take now?"
  zh: "打开“规则”，从头开始不让其中已开启的事情发生，再让 rm2 的磁盘变慢：这时投票需要多久？"
two-phase-commit.no-prepared-record.say.crash:
  en: "rm2 has voted yes. Its record waits in memory, and it crashes."
  zh: "rm2 投了赞成票。记录还在内存中等待，它就崩溃了。"
two-phase-commit.no-prepared-record.say.forgotten:
  en: "rm2 is back, and its log knows nothing: y is lost, while x is committed."
  zh: "rm2 恢复运行，日志中没有任何记录：y 丢失，而 x 已提交。"

# Story: a forgotten decision
two-phase-commit.forget-decision.title: { en: "Yes, and then no", zh: "先提交，后中止" }
two-phase-commit.forget-decision.summary:
  en: "The coordinator tells its decision before it is on disk. After a crash it says the opposite."
  zh: "协调者在决定写入磁盘之前就告知参与者。崩溃之后它给出相反的决定。"
two-phase-commit.forget-decision.hint:
  en: "Which other property falls with this one, and a moment later?"
  zh: "还有哪条性质会在片刻之后随之被破坏？"
two-phase-commit.forget-decision.say.crash:
  en: "tm has decided to commit, has told rm1, has crashed, and is back. Its log has nothing."
  zh: "tm 决定提交，告知了 rm1，崩溃后又恢复。它的日志中什么也没有。"
two-phase-commit.forget-decision.say.reversed:
  en: "rm2 has asked, and tm has answered abort: it has reversed its own decision."
  zh: "rm2 询问，tm 答复中止：它推翻了自己的决定。"
