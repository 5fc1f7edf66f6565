# What it is
saga.title: { en: "Sagas and TCC", zh: "Saga 与 TCC" }
saga.summary: { en: "Transactions without locks: commit each step and compensate, or reserve and confirm.", zh: "不加锁的事务：逐步提交并在失败时补偿，或先预留再确认。" }

# Cards and notes
saga.role.coordinator: { en: "Coordinator", zh: "协调者" }
saga.role.undoing: { en: "Undoes", zh: "撤销中" }
saga.role.participant: { en: "Participant", zh: "参与者" }
saga.held: { en: "Accounts", zh: "账户" }
saga.timer: { en: "Sends again", zh: "重发" }
saga.void: { en: "undone", zh: "已撤销" }
saga.cells: { en: "A cell is a transaction. Dashed: open, or reserved. Solid: its step is in effect here. Crossed: refused or undone.", zh: "每格是一个事务。虚线：未结束或已预留；实心：其步骤已在此生效；带叉：被拒绝或已撤销。" }
saga.field.id: { en: "Transaction", zh: "事务" }
saga.field.step: { en: "Step", zh: "步骤" }
saga.field.reads: { en: "Values read", zh: "读到的值" }
saga.begins: { en: "%{node} begins T%{id} for %{client}", zh: "%{node} 为 %{client} 开始 T%{id}" }
saga.does: { en: "%{node} commits its step of T%{id}: everybody can see it", zh: "%{node} 提交 T%{id} 的本地步骤：所有人都能看到" }
saga.reserves: { en: "%{node} reserves what T%{id} needs", zh: "%{node} 为 T%{id} 预留资源" }
saga.refuses: { en: "%{node} refuses T%{id}: the balance or a reservation does not permit it", zh: "%{node} 拒绝 T%{id}：余额或已有的预留不允许" }
saga.confirms: { en: "%{node} confirms T%{id}", zh: "%{node} 确认 T%{id}" }
saga.cancels: { en: "%{node} cancels the reservation of T%{id}", zh: "%{node} 取消 T%{id} 的预留" }
saga.compensates: { en: "%{node} compensates its step of T%{id}", zh: "%{node} 补偿 T%{id} 的本地步骤" }
saga.bars: { en: "%{node} has nothing of T%{id} to undo, and will refuse its step if it comes", zh: "%{node} 没有 T%{id} 的步骤可撤销；该步骤若再到达将被拒绝" }
saga.fails: { en: "%{node} fails to undo T%{id}", zh: "%{node} 撤销 T%{id} 失败" }
saga.turns_back: { en: "%{node} gives T%{id} up, and undoes it", zh: "%{node} 放弃 T%{id}，开始撤销" }
saga.completes: { en: "T%{id} is complete", zh: "T%{id} 已完成" }
saga.undone: { en: "T%{id} is undone", zh: "T%{id} 已撤销" }

# What is explained
saga.says.do: { en: "A step of a saga, committed at once; or a try, which only reserves.", zh: "Saga 的一个步骤，立即提交；或一次 Try，仅作预留。" }
saga.says.done: { en: "Whether the step or the try has succeeded, and what it has read.", zh: "步骤或 Try 是否成功，以及读到的值。" }
saga.says.undo: { en: "Compensate the step, or cancel the reservation.", zh: "补偿该步骤，或取消预留。" }
saga.says.confirm: { en: "All tries have succeeded: use the reservation.", zh: "所有 Try 均已成功：使用预留的资源。" }
saga.says.settled: { en: "Whether it is confirmed or undone; if not, it is asked for again.", zh: "确认或撤销是否成功；若未成功则会重试。" }
saga.says.sum: { en: "Sum of all values", zh: "所有值之和" }
saga.says.open: { en: "Open transactions", zh: "未结束的事务" }
saga.says.board: { en: "What each participant holds, and in dashed cells what is reserved. Transfers keep the sum whenever none is open.", zh: "各参与者持有的值，虚线格为预留。没有未结束的事务时，转账不改变总和。" }
saga.why.answer: { en: "The coordinator answers when every step is in effect, or every step is undone.", zh: "所有步骤都生效或都撤销之后，协调者才作答复。" }
saga.why.waits: { en: "T%{id} waits for: %{nodes}", zh: "T%{id} 正在等待：%{nodes}" }
saga.why.forward: { en: "Steps follow one another. After a refusal, too many attempts or a crash of the coordinator, they are undone.", zh: "各步骤依次执行。遇到拒绝、尝试次数过多或协调者崩溃时，全部撤销。" }
saga.why.confirming: { en: "Once all have reserved there is no way back: confirmations are repeated until they arrive.", zh: "全部预留成功后便不能回头：确认会一直重发，直到送达。" }
saga.why.backward: { en: "An undo cannot be undone: it is repeated until it succeeds.", zh: "撤销本身无法撤销：只能一直重试，直到成功。" }
saga.parameter.style: { en: "Method", zh: "方式" }
saga.parameter.style.saga: { en: "saga: commit, compensate", zh: "Saga：提交、补偿" }
saga.parameter.style.tcc: { en: "try, confirm, cancel", zh: "TCC：预留、确认、取消" }
saga.parameter.retry: { en: "Send again after", zh: "重发间隔" }
saga.parameter.attempts: { en: "Attempts at a step", zh: "每个步骤的尝试次数" }
saga.parameter.undo_fails: { en: "Undos that fail", zh: "撤销失败率" }

# Properties and mutants
saga.property.all-or-nothing: { en: "All or nothing, in the end", zh: "最终全做或全不做" }
saga.property.all-or-nothing.says: { en: "When a transaction has ended, each step was done once, or all that were done are undone. A transfer then keeps the sum; a write that others have built on cannot be taken back.", zh: "事务结束时，各步骤要么都恰好执行一次，要么已执行的都已撤销。此时转账不改变总和；但已被他人改动的写入无法收回。" }
saga.property.covered: { en: "Debits are covered", zh: "扣款不透支" }
saga.property.covered.says: { en: "No step and no confirmation takes more than is there.", zh: "任何步骤或确认都不会扣除超过余额的数目。" }
saga.property.half-seen: { en: "Isolation is lost", zh: "失去隔离性" }
saga.property.half-seen.says: { en: "A transaction meets a key of another that is only half in effect.", zh: "一个事务访问了另一个只生效一半的事务的键。" }
saga.property.overdrawn: { en: "A compensation overdraws", zh: "补偿导致透支" }
saga.property.overdrawn.says: { en: "What a compensation takes back was spent meanwhile.", zh: "补偿要收回的款项已被花掉。" }
saga.property.settled: { en: "Transactions end", zh: "事务结束" }
saga.property.settled.says: { en: "Once faults stop, no transaction stays open.", zh: "故障停止后，所有事务都会结束。" }
saga.mutant.repeat-steps: { en: "A step that comes again is done again.", zh: "重复到达的步骤被再次执行。" }
saga.mutant.forget-early-undo: { en: "An undo that comes before its step is forgotten, so that the late step stays for ever.", zh: "先于步骤到达的撤销不留记录，迟到的步骤便永远留下。" }
saga.mutant.give-up: { en: "An undo that fails is not tried again.", zh: "失败的撤销不再重试。" }
saga.mutant.ignore-reservations: { en: "In TCC: a try does not count what others have reserved.", zh: "TCC 中：Try 不考虑他人已预留的部分。" }

# Where are the 30?
saga.half-seen.title: { en: "Where are the 30?", zh: "那 30 去哪了？" }
saga.half-seen.summary: { en: "Each step commits by itself, and a reader sees half a transfer.", zh: "每一步各自提交，读取者看到了半笔转账。" }
saga.half-seen.hint: { en: "Look at History: is what the clients saw serializable?", zh: "查看“历史”：客户端的所见可串行化吗？" }
saga.half-seen.say.taken: { en: "rm1 has committed its step, and holds no lock. The step for rm2 will be slow.", zh: "rm1 已提交自己的步骤，且不持有锁。发往 rm2 的步骤会很慢。" }
saga.half-seen.say.seen: { en: "c2 reads 70 and 0. Two-phase commit would have made it wait.", zh: "c2 读到 70 和 0。换作两阶段提交，它会被要求等待。" }
saga.half-seen.say.whole: { en: "In the end the sum is 100 again. That is all that a saga promises.", zh: "最终总和回到 100。Saga 承诺的仅此而已。" }

# Spent before it is taken back
saga.spent.title: { en: "Spent before it is taken back", zh: "收回之前已被花掉" }
saga.spent.summary: { en: "A compensation is no rollback: others have built on the step.", zh: "补偿不是回滚：别人已经用上了这一步的结果。" }
saga.spent.hint: { en: "Ask for the same transfer with the debit first.", zh: "再发起同一笔转账，但先扣款。" }
saga.spent.say.first: { en: "y has its 50 before anybody knows that x cannot pay. c2 spends them at once.", zh: "还没人知道 x 付不起，y 就已得到 50。c2 立刻把它花掉。" }
saga.spent.say.end: { en: "x has refused, and the compensation takes back what is gone. The sum is right, and y is −50.", zh: "x 拒绝了，补偿收回的是已经花掉的钱。总和没错，y 却是 −50。" }

# Try, confirm, cancel
saga.reserve.title: { en: "Try, confirm, cancel", zh: "预留、确认、取消" }
saga.reserve.summary: { en: "The same two transfers with reservations: nobody can spend what is not confirmed.", zh: "同样的两笔转账改用预留：未确认的钱谁也花不了。" }
saga.reserve.hint: { en: "Add to x, transfer, and hold one of the confirmations: what does a reader see?", zh: "给 x 加钱后转账，并扣留其中一条确认：读取者会看到什么？" }
saga.reserve.say.first: { en: "The 50 for y are only noted. c2 tries to spend them.", zh: "给 y 的 50 只是登记在案。c2 想把它花掉。" }
saga.reserve.say.end: { en: "c2 was refused, and cancelling costs nothing. No account was overdrawn.", zh: "c2 被拒绝，取消也毫无代价。没有账户透支。" }

# The compensation fails
saga.undo-fails.title: { en: "The compensation fails", zh: "补偿失败" }
saga.undo-fails.summary: { en: "There is no way back from the way back: it must be tried until it works.", zh: "撤销没有退路：必须一直重试到成功。" }
saga.undo-fails.hint: { en: "Under Rules, give up after the first failure, “From the start”: where is the money?", zh: "在“规则”中改为首次失败即放弃，并选“从头开始就这样”：钱去哪了？" }
saga.undo-fails.say.stuck: { en: "The step for rm2 hangs, so the saga turns back. But rm1 fails to refund, again and again.", zh: "发往 rm2 的步骤卡住，Saga 开始撤销。但 rm1 的退款一再失败。" }
saga.undo-fails.say.back: { en: "At last it works. Now the step that hung arrives at rm2.", zh: "终于成功。这时卡住的步骤到达 rm2。" }
saga.undo-fails.say.barred: { en: "rm2 remembers that it was undone, and refuses. Otherwise 30 would come from nowhere.", zh: "rm2 记得该事务已撤销，于是拒绝。否则就会凭空多出 30。" }
