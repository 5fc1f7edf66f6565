three-phase-commit.title: { en: "Three-phase commit", zh: "三阶段提交" }
three-phase-commit.summary: { en: "A round of pre-commits between votes and decision lets those who are up decide without the coordinator, as long as only sites fail and timeouts tell the truth.", zh: "在投票与决定之间加入一轮预提交，使运行中的节点无需协调者也能作出决定，前提是只有站点会失效，且超时判断属实。" }
three-phase-commit.beyond: { en: "Only sites may fail: if the network divides, loses messages or is slower than the timeouts allow, two coordinators may decide differently.", zh: "只允许站点失效：若网络分区、丢失消息，或慢于时限所允许的程度，两个协调者可能作出不同的决定。" }

# Cards
three-phase-commit.role.pre_commits: { en: "Pre-commits", zh: "预提交中" }
three-phase-commit.role.new_coordinator: { en: "New coordinator", zh: "新协调者" }
three-phase-commit.role.uncertain: { en: "Uncertain", zh: "不确定" }
three-phase-commit.role.committable: { en: "Committable", zh: "可提交" }
three-phase-commit.role.recovering: { en: "Has failed, asks", zh: "曾失效，正在询问" }
three-phase-commit.timer.round: { en: "Takes the silent for failed", zh: "将未答复者视为失效" }
three-phase-commit.timer.doubt: { en: "Takes the coordinator for failed", zh: "将协调者视为失效" }
three-phase-commit.timer.ask: { en: "Asks again", zh: "再次询问" }
three-phase-commit.state.aborted: { en: "aborted", zh: "已中止" }
three-phase-commit.state.uncertain: { en: "uncertain", zh: "不确定" }
three-phase-commit.state.committable: { en: "committable", zh: "可提交" }
three-phase-commit.state.committed: { en: "committed", zh: "已提交" }
three-phase-commit.state.failed: { en: "has failed", zh: "曾失效" }
three-phase-commit.stage.working: { en: "not voted", zh: "尚未投票" }

# Log records
three-phase-commit.record.start: { en: "%{txn}: votes are asked for", zh: "%{txn}：请求投票" }
three-phase-commit.record.yes: { en: "%{txn}: yes", zh: "%{txn}：赞成" }
three-phase-commit.record.pre_commit: { en: "%{txn}: all have voted yes", zh: "%{txn}：全部赞成" }
three-phase-commit.record.view: { en: "%{txn}: whom this process obeys, and whom it takes to be up", zh: "%{txn}：本进程听从谁，以及认为谁在运行" }
three-phase-commit.record.commit: { en: "%{txn}: commit", zh: "%{txn}：提交" }
three-phase-commit.record.abort: { en: "%{txn}: abort", zh: "%{txn}：中止" }

# Messages: what each of them says
three-phase-commit.says.pre_commit: { en: "All have voted yes: be ready to commit.", zh: "全部赞成：准备提交。" }
three-phase-commit.says.ack: { en: "The participant is ready.", zh: "参与者已准备就绪。" }
three-phase-commit.says.elected: { en: "The receiver is to be the new coordinator.", zh: "接收者应成为新协调者。" }
three-phase-commit.says.state_req: { en: "A new coordinator asks how far the others are.", zh: "新协调者询问其他参与者的进度。" }
three-phase-commit.says.state: { en: "The answer: + can commit or has committed, − has aborted.", zh: "答复：+ 可提交或已提交，− 已中止。" }
three-phase-commit.says.decision_req: { en: "A process that has recovered asks what is decided.", zh: "恢复后的进程询问决定。" }
three-phase-commit.says.recovering: { en: "The one who was asked has recovered, too, and says what its log has.", zh: "被询问者也刚刚恢复，告知自己日志中的内容。" }

# The inspector
three-phase-commit.field.state: { en: "State", zh: "状态" }
three-phase-commit.field.coordinator: { en: "Obeys", zh: "听从" }
three-phase-commit.field.up: { en: "Processes taken to be up", zh: "被认为在运行的进程数" }
three-phase-commit.part: { en: "%{stage}; obeys %{coordinator}; takes to be up: %{up}", zh: "%{stage}；听从 %{coordinator}；认为在运行：%{up}" }
three-phase-commit.part.failed: { en: "%{stage} when it failed; obeyed %{coordinator}; took to be up: %{up}", zh: "失效时%{stage}；听从 %{coordinator}；认为在运行：%{up}" }

# Parameters
three-phase-commit.parameter.round_timeout: { en: "Coordinator waits for a round", zh: "协调者等待一轮答复的时限" }
three-phase-commit.parameter.decision_timeout: { en: "Patience with the coordinator", zh: "等待协调者的时限" }

# Notes: the three phases
three-phase-commit.votes.yes: { en: "%{node} votes yes on %{txn}: it is uncertain from now on", zh: "%{node} 对 %{txn} 投赞成票：从此处于不确定状态" }
three-phase-commit.votes.lost: { en: "%{node} cannot vote for what it has done of %{txn}: a restart has undone it, or it is not finished", zh: "%{node} 无法为 %{txn} 中自己所做的部分投票：重启使其丢失，或尚未完成" }
three-phase-commit.voted: { en: "%{node} has a yes of %{participant} on %{txn}; votes missing: %{missing}", zh: "%{node} 收到 %{participant} 对 %{txn} 的赞成票；尚缺票数：%{missing}" }
three-phase-commit.pre_commits: { en: "%{node} has a yes of all %{participants} participants of %{txn}, and sees to it that all of them know that before anybody commits", zh: "%{node} 收到 %{txn} 全部 %{participants} 个参与者的赞成票，并确保在任何进程提交之前它们都知道这一点" }
three-phase-commit.committable: { en: "%{node} learns from %{from} that all have voted yes on %{txn}: it is committable", zh: "%{node} 从 %{from} 得知所有参与者都对 %{txn} 投了赞成票：它成为可提交状态" }
three-phase-commit.ignores_failed: { en: "%{node} has waited long enough on account of %{txn}: %{missing} processes do not answer, and so have failed", zh: "%{node} 为 %{txn} 已等待足够久：有 %{missing} 个进程没有答复，因而视为失效" }
three-phase-commit.decides.commit: { en: "%{node} commits %{txn}: nobody who is up is uncertain any more", zh: "%{node} 提交 %{txn}：运行中的进程都不再是不确定状态" }
three-phase-commit.decides.no: { en: "%{node} aborts %{txn}: %{participant} has voted no", zh: "%{node} 中止 %{txn}：%{participant} 投了反对票" }
three-phase-commit.decides.silence: { en: "%{node} aborts %{txn}: %{missing} votes have not come in time", zh: "%{node} 中止 %{txn}：有 %{missing} 票未及时到达" }
three-phase-commit.decides.silence_is_yes: { en: "%{node} goes on with %{txn} as if all had voted yes, although %{missing} votes have not come", zh: "%{node} 当作全部赞成而继续处理 %{txn}，尽管还有 %{missing} 票没有到达" }
three-phase-commit.decides.skips: { en: "%{node} commits %{txn} at once, although all participants are still uncertain", zh: "%{node} 立即提交 %{txn}，尽管所有参与者仍处于不确定状态" }
three-phase-commit.decides.recovery: { en: "%{node} finds in its log that it had asked for votes on %{txn} and had not pre-committed: nobody can have committed, and it aborts", zh: "%{node} 从日志中得知自己曾请求对 %{txn} 投票但尚未预提交：不可能有进程已提交，因此中止" }
three-phase-commit.decides.uncertain: { en: "%{node} is uncertain about %{txn} and hears nothing: it commits by itself", zh: "%{node} 对 %{txn} 不确定，又没有收到消息：它自行提交" }

# Notes: the termination protocol
three-phase-commit.suspects: { en: "%{node} hears nothing of %{suspected} about %{txn}, which so has failed; the first of those who are up is %{first}", zh: "%{node} 没有收到 %{suspected} 关于 %{txn} 的消息，因而认为它已失效；运行中的第一个是 %{first}" }
three-phase-commit.takes_over: { en: "%{node} is the new coordinator of %{txn}: it asks %{asked} others how far they are", zh: "%{node} 成为 %{txn} 的新协调者：它询问另外 %{asked} 个进程的状态" }
three-phase-commit.tells_state: { en: "%{node} tells %{coordinator} how far it is with %{txn}: %{state}", zh: "%{node} 告知 %{coordinator} 自己对 %{txn} 的状态：%{state}" }
three-phase-commit.rule.aborted: { en: "%{node} aborts %{txn}: somebody has aborted (uncertain: %{uncertain}, committable: %{committable})", zh: "%{node} 中止 %{txn}：有进程已中止（不确定：%{uncertain}，可提交：%{committable}）" }
three-phase-commit.rule.committed: { en: "%{node} commits %{txn}: somebody has committed (uncertain: %{uncertain}, committable: %{committable})", zh: "%{node} 提交 %{txn}：有进程已提交（不确定：%{uncertain}，可提交：%{committable}）" }
three-phase-commit.rule.uncertain: { en: "%{node} aborts %{txn}: all who are up are uncertain (%{uncertain}, committable: %{committable}), and so nobody has committed", zh: "%{node} 中止 %{txn}：运行中的进程都不确定（%{uncertain} 个，可提交：%{committable}），因此没有进程已提交" }
three-phase-commit.rule.committable: { en: "%{node} goes on with %{txn}: %{committable} of those who are up are committable; first the %{uncertain} uncertain ones are to know that all have voted yes", zh: "%{node} 继续处理 %{txn}：运行中的进程有 %{committable} 个可提交；先让 %{uncertain} 个不确定的进程知道全部赞成" }
three-phase-commit.rule.off: { en: "%{node} aborts %{txn}, although %{committable} of those who are up are committable (uncertain: %{uncertain})", zh: "%{node} 中止 %{txn}，尽管运行中的进程有 %{committable} 个可提交（不确定：%{uncertain}）" }

# Notes: restarts
three-phase-commit.relocks: { en: "%{node} finds in its log that it has voted yes on %{txn}: it locks the %{changes} values again that %{txn} has changed", zh: "%{node} 从日志中得知自己对 %{txn} 投过赞成票：它重新锁定 %{txn} 修改过的 %{changes} 个值" }
three-phase-commit.asks_decision: { en: "%{node} has failed meanwhile and takes no part: it asks what is decided on %{txn}", zh: "%{node} 曾经失效，不再参与：它询问对 %{txn} 的决定" }
three-phase-commit.total_failure.commit: { en: "All processes of %{txn} have failed. %{recovered} have recovered, the last to fail among them, and one of the latest is committable: %{node} commits", zh: "%{txn} 的所有进程都曾失效。已恢复 %{recovered} 个，最后失效者在其中，且最晚的进程中有可提交者：%{node} 提交" }
three-phase-commit.total_failure.abort: { en: "All processes of %{txn} have failed. %{recovered} have recovered, the last to fail among them, and the latest are uncertain: %{node} aborts", zh: "%{txn} 的所有进程都曾失效。已恢复 %{recovered} 个，最后失效者在其中，且最晚的进程都不确定：%{node} 中止" }

# Properties
three-phase-commit.property.new-coordinator: { en: "A participant takes over", zh: "参与者接管" }
three-phase-commit.property.new-coordinator.says: { en: "The coordinator of a transaction has failed, and the first participant who is up becomes the new one.", zh: "某个事务的协调者失效，运行中的第一个参与者成为新协调者。" }
three-phase-commit.property.total-failure: { en: "A total failure is resolved", zh: "全体失效得到解决" }
three-phase-commit.property.total-failure.says: { en: "All processes of a transaction have failed, and those who have recovered decide, the last to fail among them.", zh: "某个事务的所有进程都曾失效，已恢复的进程（包括最后失效者）作出决定。" }

# Mutants
three-phase-commit.mutant.skip-pre-commit: { en: "The coordinator commits as soon as all have voted yes", zh: "协调者在全部赞成后立即提交" }
three-phase-commit.mutant.commit-when-uncertain: { en: "An uncertain participant that hears nothing commits by itself", zh: "不确定的参与者等不到消息便自行提交" }
three-phase-commit.mutant.abort-when-committable: { en: "A new coordinator that finds somebody committable aborts", zh: "新协调者发现有可提交者时仍中止" }
three-phase-commit.mutant.forget-decision: { en: "The coordinator logs neither that it pre-commits nor what it decides", zh: "协调者既不记录预提交也不记录决定" }

# Why, and why not: what is so
three-phase-commit.why.pre_committing: { en: "%{node} has not committed %{txn}: not everybody is known to be committable", zh: "%{node} 尚未提交 %{txn}：还不知道是否所有参与者都可提交" }
three-phase-commit.why.asks_states: { en: "%{node} has taken over %{txn} and does not know yet how far the others are", zh: "%{node} 已接管 %{txn}，尚不知道其他进程的状态" }
three-phase-commit.why.obeys: { en: "%{node} is %{stage} about %{txn}, and waits for %{coordinator}", zh: "%{node} 对 %{txn} 处于%{stage}状态，正在等待 %{coordinator}" }
three-phase-commit.why.recovering: { en: "%{node} was %{stage} about %{txn} when it failed, and does not know what became of it", zh: "%{node} 失效时对 %{txn} 处于%{stage}状态，不知道后来如何" }

# Why, and why not: rules
three-phase-commit.why.rule.down: { en: "Who is down is not waited for: the others take it for failed when a timeout ends, and go on. Restarted, it takes no part in what it had promised, and asks.", zh: "其他进程不会等待停机者：时限一到，便视其为失效并继续。重启后，它不再参与自己承诺过的事务，而是询问结果。" }
three-phase-commit.why.rule.paused: { en: "A node that is paused does nothing, and the others take it for failed although it is not: more than the protocol bears.", zh: "暂停的节点不做任何事，其他进程会误以为它已失效：这超出了协议所能承受的范围。" }
three-phase-commit.why.rule.votes: { en: "All participants must vote yes; one no, or a vote that does not come in time, and the coordinator aborts.", zh: "所有参与者都必须投赞成票；只要有一票反对，或有票未及时到达，协调者就中止。" }
three-phase-commit.why.rule.acks: { en: "Nobody commits as long as somebody who is up may be uncertain: the coordinator waits until each has acknowledged its PRE-COMMIT, or has failed.", zh: "只要运行中的进程可能有不确定者，就不能提交：协调者等待每个进程确认 PRE-COMMIT，或被视为失效。" }
three-phase-commit.why.rule.states: { en: "If somebody has aborted: abort. If somebody has committed: commit. If all are uncertain: abort. If somebody is committable: PRE-COMMIT to the uncertain, then commit.", zh: "若有进程已中止：中止。若有进程已提交：提交。若都不确定：中止。若有可提交者：先向不确定者发送 PRE-COMMIT，再提交。" }
three-phase-commit.why.rule.uncertain: { en: "Who is uncertain does not know whether all have voted yes. But while it is up nobody commits, and so it can find out with the others who are up.", zh: "不确定者不知道是否全部赞成。但只要它在运行，就没有进程提交，因此它能与其他运行中的进程一起查明。" }
three-phase-commit.why.rule.committable: { en: "Who is committable knows that all have voted yes. It does not commit as long as somebody who is up may be uncertain.", zh: "可提交者知道全部赞成。只要运行中的进程可能有不确定者，它就不提交。" }
three-phase-commit.why.rule.recovering: { en: "Who has failed knows only how far it was. Somebody who was up all the time tells it. If there is none, those who have recovered may decide once they are all whom each of them took to be up: then the last to fail is among them.", zh: "曾失效者只知道自己当时的状态。一直在运行的进程会告知它。若没有这样的进程，则当已恢复的进程包含它们各自认为在运行的所有进程时，才可以作出决定：此时最后失效者必在其中。" }
three-phase-commit.why.rule.start: { en: "The coordinator forces this record so that it can tell everybody of the abort if it crashes before it pre-commits.", zh: "协调者强制写入这条记录，以便在预提交之前崩溃时能告知所有参与者中止。" }
three-phase-commit.why.rule.yes: { en: "A yes is on disk before it is sent, with the changes.", zh: "赞成票连同修改在发送之前必须写入磁盘。" }
three-phase-commit.why.rule.pre_commit: { en: "That all have voted yes is on disk before it is told or acknowledged, so that it is known after a total failure.", zh: "全部赞成这一事实在告知或确认之前必须写入磁盘，以便全体失效之后仍能知道。" }
three-phase-commit.why.rule.view: { en: "Whom a process obeys and takes to be up is on disk before it acts on it, so that the last to fail can be found after a total failure.", zh: "进程听从谁、认为谁在运行，在据此行动之前必须写入磁盘，以便全体失效之后能找出最后失效者。" }
three-phase-commit.why.rule.decided: { en: "A decision is on disk before it is told, and before locks are released.", zh: "决定在告知其他进程和释放锁之前必须写入磁盘。" }

# Why, and why not: facts
three-phase-commit.why.missing: { en: "%{node} waits for: %{nodes}", zh: "%{node} 正在等待：%{nodes}" }
three-phase-commit.why.until: { en: "%{node} waits until %{time} at the latest", zh: "%{node} 最迟等到 %{time}" }
three-phase-commit.why.suspects_at: { en: "If nothing comes, %{node} takes %{coordinator} for failed at %{time}", zh: "若没有消息，%{node} 将在 %{time} 认为 %{coordinator} 已失效" }
three-phase-commit.why.then: { en: "Then %{node} is the first of those who are up, and takes over", zh: "那时 %{node} 是运行中的第一个，由它接管" }
three-phase-commit.why.then_itself: { en: "Then %{node} itself is the first of those who are up, and takes over", zh: "那时 %{node} 自己是运行中的第一个，由它接管" }
three-phase-commit.why.up: { en: "%{node} takes these to be up: %{nodes}", zh: "%{node} 认为以下进程在运行：%{nodes}" }
three-phase-commit.why.will_tell: { en: "These have been up all the time and will tell %{node}: %{nodes}", zh: "以下进程一直在运行，会告知 %{node}：%{nodes}" }
three-phase-commit.why.failed_too: { en: "These have failed, too, and have told %{node} how far they were: %{nodes}", zh: "以下进程也曾失效，并已告知 %{node} 自己当时的状态：%{nodes}" }
three-phase-commit.why.needs: { en: "The last to fail may be one of these, for which %{node} waits: %{nodes}", zh: "最后失效者可能在以下进程中，%{node} 正在等待它们：%{nodes}" }
three-phase-commit.why.asks_at: { en: "%{node} asks again at %{time}", zh: "%{node} 将在 %{time} 再次询问" }

# Story: commit
three-phase-commit.commit.title: { en: "One more round", zh: "多一轮" }
three-phase-commit.commit.summary:
  en: "Between the votes and the decision everybody is told that all have voted yes."
  zh: "在投票与决定之间，告知所有参与者：全部赞成。"
three-phase-commit.commit.hint:
  en: "At which moments is nobody uncertain, and at which moments has nobody committed? Do they ever overlap the other way?"
  zh: "哪些时刻没有进程不确定，哪些时刻没有进程已提交？两者会反过来重叠吗？"
three-phase-commit.commit.say.uncertain:
  en: "Both have voted yes and are uncertain: the other may have voted no."
  zh: "两者都投了赞成票，处于不确定状态：另一方可能投了反对票。"
three-phase-commit.commit.say.committable:
  en: "PRE-COMMIT: both know that all have voted yes. Nobody has committed yet."
  zh: "PRE-COMMIT：两者都知道全部赞成。还没有进程提交。"
three-phase-commit.commit.say.decided:
  en: "tm has both acknowledgements: nobody who is up is uncertain. Now it commits."
  zh: "tm 收到两个确认：运行中的进程都不再不确定。现在它提交。"
three-phase-commit.commit.say.cost:
  en: "10 messages are 5N, in five rounds: two more than two-phase commit. That is the price."
  zh: "10 条消息即 5N，共五轮：比两阶段提交多两轮。这就是代价。"

# Story: one no
three-phase-commit.one-no.title: { en: "One no is enough", zh: "一票反对即可否决" }
three-phase-commit.one-no.summary:
  en: "A participant votes no: there is nothing to pre-commit."
  zh: "有参与者投反对票：无需预提交。"
three-phase-commit.one-no.hint:
  en: "Crash tm right after the no. Who decides, and how?"
  zh: "在反对票之后立即让 tm 崩溃。由谁决定，如何决定？"
three-phase-commit.one-no.say.votes:
  en: "rm1 has voted yes and is uncertain; rm2 will vote no."
  zh: "rm1 投了赞成票，处于不确定状态；rm2 将投反对票。"
three-phase-commit.one-no.say.aborted:
  en: "tm has aborted, and rm1 has undone its change."
  zh: "tm 已中止，rm1 撤销了自己的修改。"

# Story: crash while asking
three-phase-commit.crash-while-asking.title: { en: "Asked one, not the other", zh: "只询问了其中一个" }
three-phase-commit.crash-while-asking.summary:
  en: "The coordinator crashes in the first phase. It stays down, and nobody waits for it."
  zh: "协调者在第一阶段崩溃，一直停机，却没有进程等待它。"
three-phase-commit.crash-while-asking.hint:
  en: "Compare with the scenario of the same name in two-phase commit, where rm1 is blocked."
  zh: "与两阶段提交中的同名场景比较，在那里 rm1 被阻塞。"
three-phase-commit.crash-while-asking.say.crash:
  en: "tm has asked rm1 for its vote, and not yet rm2."
  zh: "tm 请求了 rm1 投票，还没有请求 rm2。"
three-phase-commit.crash-while-asking.say.takes-over:
  en: "rm1 has waited for as long as tm could need. tm has failed; rm1 is the first who is up and takes over."
  zh: "rm1 已等待了 tm 可能需要的全部时间。tm 已失效；rm1 是运行中的第一个，由它接管。"
three-phase-commit.crash-while-asking.say.aborted:
  en: "rm2 has not voted and has aborted by itself. That settles it: abort."
  zh: "rm2 没有投票，已自行中止。于是决定：中止。"

# Story: crash after votes
three-phase-commit.crash-after-votes.title: { en: "All yes, and nobody knows", zh: "全部赞成，却没有参与者知道" }
three-phase-commit.crash-after-votes.summary:
  en: "The coordinator crashes before the first PRE-COMMIT leaves. This is where two-phase commit blocks."
  zh: "协调者在第一条 PRE-COMMIT 发出之前崩溃。两阶段提交在此会阻塞。"
three-phase-commit.crash-after-votes.hint:
  en: "tm knows that all have voted yes. Why may it not commit when it is back?"
  zh: "tm 知道全部赞成。它恢复之后为什么不能提交？"
three-phase-commit.crash-after-votes.say.crash:
  en: "tm has both votes and has logged that. It crashes before it can tell."
  zh: "tm 收齐两票并写入日志。它在告知之前崩溃。"
three-phase-commit.crash-after-votes.say.takes-over:
  en: "rm1 takes over and asks rm2 how far it is."
  zh: "rm1 接管，并询问 rm2 的状态。"
three-phase-commit.crash-after-votes.say.aborted:
  en: "Both are uncertain. Then tm cannot have committed, for it commits only when nobody who is up is uncertain. They abort."
  zh: "两者都不确定。那么 tm 不可能已提交，因为只有运行中的进程都不再不确定时它才提交。于是中止。"
three-phase-commit.crash-after-votes.say.back:
  en: "tm is back, committable by its log. It has failed meanwhile, and so it does not decide, but asks."
  zh: "tm 恢复运行，按日志是可提交的。但它曾经失效，因此不作决定，而是询问。"

# Story: crash while pre-committing
three-phase-commit.crash-while-pre-committing.title: { en: "Half pre-committed", zh: "预提交了一半" }
three-phase-commit.crash-while-pre-committing.summary:
  en: "One participant is committable and the other uncertain when the coordinator crashes. The new coordinator goes on where the old one stopped."
  zh: "协调者崩溃时，一个参与者可提交，另一个不确定。新协调者从旧协调者停下的地方继续。"
three-phase-commit.crash-while-pre-committing.hint:
  en: "Crash rm1 as well before it takes over. What does rm2 decide then, and is that right?"
  zh: "在 rm1 接管之前让它也崩溃。这时 rm2 如何决定，正确吗？"
three-phase-commit.crash-while-pre-committing.say.crash:
  en: "rm1 has its PRE-COMMIT, rm2 has none, and tm is down."
  zh: "rm1 收到 PRE-COMMIT，rm2 没有，tm 已停机。"
three-phase-commit.crash-while-pre-committing.say.takes-over:
  en: "rm2 has lost patience first and has told rm1 that it is elected."
  zh: "rm2 先超时，告知 rm1 它已当选。"
three-phase-commit.crash-while-pre-committing.say.goes-on:
  en: "Somebody is committable, and so the decision will be commit. But first rm2 must be committable, too."
  zh: "有可提交者，因此决定将是提交。但首先 rm2 也必须成为可提交。"
three-phase-commit.crash-while-pre-committing.say.committed:
  en: "Both have committed, without tm."
  zh: "两者都已提交，无需 tm。"

# Story: crash after the decision
three-phase-commit.crash-after-decision.title: { en: "Decided, and told nobody", zh: "已决定，却没有告知任何节点" }
three-phase-commit.crash-after-decision.summary:
  en: "The coordinator has committed and is gone. Those who are left cannot ask it, and need not."
  zh: "协调者已提交，随后崩溃。其余进程无法询问它，也不需要。"
three-phase-commit.crash-after-decision.hint:
  en: "Which rule of the termination protocol makes them agree with tm?"
  zh: "终止协议的哪条规则使它们与 tm 一致？"
three-phase-commit.crash-after-decision.say.crash:
  en: "tm has committed, by its own log, and crashes before the first message leaves."
  zh: "按自己的日志，tm 已提交；它在第一条消息发出之前崩溃。"
three-phase-commit.crash-after-decision.say.takes-over:
  en: "rm1 takes over. It does not know that tm has committed, only that it may have."
  zh: "rm1 接管。它不知道 tm 已提交，只知道有这种可能。"
three-phase-commit.crash-after-decision.say.committed:
  en: "Both were committable: commit. It is what tm has decided, and had to be."
  zh: "两者都可提交：提交。这正是 tm 的决定，也必然如此。"

# Story: a second crash
three-phase-commit.second-crash.title: { en: "And the next", zh: "再下一个" }
three-phase-commit.second-crash.summary:
  en: "The new coordinator crashes in the middle of its questions. The termination protocol begins again, without it."
  zh: "新协调者在询问途中崩溃。终止协议在没有它的情况下重新开始。"
three-phase-commit.second-crash.hint:
  en: "Let rm2 crash as well: rm3 decides alone."
  zh: "让 rm2 也崩溃：rm3 独自决定。"
three-phase-commit.second-crash.say.crash:
  en: "tm has failed, rm1 has taken over, has asked rm2, and has crashed before it asked rm3."
  zh: "tm 失效，rm1 接管，询问了 rm2，在询问 rm3 之前崩溃。"
three-phase-commit.second-crash.say.next:
  en: "rm2 and rm3 have waited for rm1 in vain. Now rm2 is the first."
  zh: "rm2 和 rm3 没有等到 rm1 的消息。现在 rm2 是第一个。"
three-phase-commit.second-crash.say.aborted:
  en: "Both were uncertain: abort. Two of four processes have failed, and nobody was blocked."
  zh: "两者都不确定：中止。四个进程中有两个失效，没有进程被阻塞。"

# Story: a participant fails
three-phase-commit.participant-fails.title: { en: "Nobody waits for the failed", zh: "不等待失效者" }
three-phase-commit.participant-fails.summary:
  en: "A participant fails after its yes. The coordinator waits for one timeout, and goes on."
  zh: "参与者投赞成票之后失效。协调者等待一个时限后继续。"
three-phase-commit.participant-fails.hint:
  en: "What would go wrong if rm2, back from its crash, took part in the termination protocol as uncertain?"
  zh: "如果恢复后的 rm2 以不确定状态参与终止协议，会出什么问题？"
three-phase-commit.participant-fails.say.crash:
  en: "rm2 has voted yes, and crashes before its PRE-COMMIT comes."
  zh: "rm2 投了赞成票，在收到 PRE-COMMIT 之前崩溃。"
three-phase-commit.participant-fails.say.ignored:
  en: "rm2 has not acknowledged in time, and so has failed. Nobody who is up is uncertain: tm has committed."
  zh: "rm2 没有及时确认，因此视为失效。运行中的进程都不再不确定：tm 已提交。"
three-phase-commit.participant-fails.say.back:
  en: "rm2 is back. It has promised, and does not know: it asks everybody."
  zh: "rm2 恢复运行。它作过承诺，却不知道结果：它询问所有进程。"
three-phase-commit.participant-fails.say.told:
  en: "tm and rm1 have told it."
  zh: "tm 和 rm1 已告知它。"

# Story: total failure
three-phase-commit.total-failure.title: { en: "The last to fail", zh: "最后失效者" }
three-phase-commit.total-failure.summary:
  en: "All processes of a transaction fail, one after the other. Who comes back first may not decide: somebody may have gone on without it."
  zh: "一个事务的所有进程相继失效。先恢复者不可以决定：可能有进程在没有它的情况下继续过。"
three-phase-commit.total-failure.hint:
  en: "Click rm1 and read why it waits. Then leave out the last restart: how long do tm and rm1 wait?"
  zh: "点按 rm1，看看它为什么等待。然后去掉最后一次重启：tm 和 rm1 要等多久？"
three-phase-commit.total-failure.say.two:
  en: "tm has failed, and rm1, which was committable, too. rm2 is uncertain and alone."
  zh: "tm 失效，可提交的 rm1 也失效。rm2 不确定，只剩它自己。"
three-phase-commit.total-failure.say.all:
  en: "rm2 has found out that tm has failed, and has logged that; then it has failed itself."
  zh: "rm2 发现 tm 已失效并写入日志，随后自己也失效。"
three-phase-commit.total-failure.say.waits:
  en: "tm and rm1 are back, and both are committable. But both took rm2 to be up when they failed: it may have gone on, and it may have aborted."
  zh: "tm 和 rm1 恢复运行，且都可提交。但它们失效时都认为 rm2 在运行：它可能继续过，也可能已中止。"
three-phase-commit.total-failure.say.decided:
  en: "rm2 is back, the last to fail. It has obeyed a later coordinator than the others, and is uncertain: abort."
  zh: "最后失效者 rm2 恢复运行。它听从过比其他进程更晚的协调者，且不确定：中止。"

# Story: partition
three-phase-commit.partition.title: { en: "Two sides, two decisions", zh: "两侧，两个决定" }
three-phase-commit.partition.summary:
  en: "A partition is more than the protocol bears: each side takes the other for failed, and goes on."
  zh: "分区超出了协议所能承受的范围：每一侧都以为另一侧已失效，并继续进行。"
three-phase-commit.partition.hint:
  en: "What would two-phase commit do here? And Paxos Commit?"
  zh: "两阶段提交在这里会怎样？Paxos 提交呢？"
three-phase-commit.partition.say.divided:
  en: "All have voted yes. The network divides before the PRE-COMMITs are out."
  zh: "全部赞成。PRE-COMMIT 发出之前，网络发生分区。"
three-phase-commit.partition.say.one-side:
  en: "tm takes rm2 and rm3 for failed. On its side nobody is uncertain, and it commits."
  zh: "tm 以为 rm2 和 rm3 已失效。它这一侧没有不确定者，于是提交。"
three-phase-commit.partition.say.other-side:
  en: "rm2 takes tm and rm1 for failed. On its side all are uncertain, and it aborts: atomicity is violated."
  zh: "rm2 以为 tm 和 rm1 已失效。它这一侧全都不确定，于是中止：原子性被破坏。"

# Story: concurrent transfers
three-phase-commit.concurrent-transfers.title: { en: "Three clients and a crash", zh: "三个客户端与一次崩溃" }
three-phase-commit.concurrent-transfers.summary:
  en: "Transfers over the same keys go on while a participant is down; what it holds is not to be had meanwhile."
  zh: "一个参与者停机期间，对相同键的转账继续进行；它所持有的数据在此期间不可用。"
three-phase-commit.concurrent-transfers.hint:
  en: "Crash tm instead. What is decided, and what does not even begin?"
  zh: "改为让 tm 崩溃。哪些事务会有决定，哪些根本无法开始？"
three-phase-commit.concurrent-transfers.say.begin:
  en: "Three clients work over three keys. Now rm2 crashes."
  zh: "三个客户端在三个键上工作。现在 rm2 崩溃。"
three-phase-commit.concurrent-transfers.say.back:
  en: "rm2 is back. What it had promised it locks again, and asks."
  zh: "rm2 恢复运行。它重新锁定自己承诺过的内容，并询问。"
three-phase-commit.concurrent-transfers.say.end:
  en: "All are done, and nothing is left undecided."
  zh: "全部结束，没有未决的事务。"

# Story: without pre-commit
three-phase-commit.skip-pre-commit.title: { en: "Without the middle", zh: "缺少中间一轮" }
three-phase-commit.skip-pre-commit.summary:
  en: "The coordinator commits right after the votes. Then that all who are up are uncertain means nothing."
  zh: "协调者在投票之后立即提交。这样一来，运行中的进程都不确定便说明不了什么。"
three-phase-commit.skip-pre-commit.hint:
  en: "Two-phase commit does the same. Why is it safe there?"
  zh: "两阶段提交也是这样做的。为什么在那里是安全的？"
three-phase-commit.skip-pre-commit.say.crash:
  en: "tm has committed after the votes, and crashes before it can tell."
  zh: "tm 在投票之后便提交，在告知之前崩溃。"
three-phase-commit.skip-pre-commit.say.takes-over:
  en: "rm1 takes over, by the rules of three-phase commit."
  zh: "rm1 按三阶段提交的规则接管。"
three-phase-commit.skip-pre-commit.say.aborted:
  en: "Both are uncertain, and so they abort. tm has committed: atomicity is violated."
  zh: "两者都不确定，于是中止。而 tm 已提交：原子性被破坏。"

# Story: commit when uncertain
three-phase-commit.commit-when-uncertain.title: { en: "Hoping for the best", zh: "盲目乐观" }
three-phase-commit.commit-when-uncertain.summary:
  en: "A participant that is uncertain commits when its patience ends, without asking the others."
  zh: "不确定的参与者到等待时限便提交，不询问其他进程。"
three-phase-commit.commit-when-uncertain.hint:
  en: "And if it aborted instead? See two-phase commit."
  zh: "如果它改为中止呢？参见两阶段提交。"
three-phase-commit.commit-when-uncertain.say.crash:
  en: "rm1 has voted yes; rm2 was never asked."
  zh: "rm1 投了赞成票；rm2 从未被询问。"
three-phase-commit.commit-when-uncertain.say.commits:
  en: "rm1 commits by itself, although rm2 has not voted and has aborted."
  zh: "rm1 自行提交，尽管 rm2 没有投票并已中止。"

# Story: abort when committable
three-phase-commit.abort-when-committable.title: { en: "Too careful", zh: "过于谨慎" }
three-phase-commit.abort-when-committable.summary:
  en: "A new coordinator aborts although somebody is committable. Then a PRE-COMMIT promises nothing."
  zh: "新协调者在有可提交者时仍中止。这样一来，PRE-COMMIT 便没有任何保证。"
three-phase-commit.abort-when-committable.hint:
  en: "With the rule on, the same crash ends well: see the scenario “Decided, and told nobody”."
  zh: "保留这条规则时，同样的崩溃会圆满结束：参见场景“已决定，却没有告知任何节点”。"
three-phase-commit.abort-when-committable.say.crash:
  en: "tm has committed, and crashes before it can tell. Both participants are committable."
  zh: "tm 已提交，在告知之前崩溃。两个参与者都可提交。"
three-phase-commit.abort-when-committable.say.aborts:
  en: "rm1 has taken over and aborts: atomicity is violated."
  zh: "rm1 接管后中止：原子性被破坏。"
