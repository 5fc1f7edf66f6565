# What it is
checkpoints.title: { en: "Checkpoint and restart", zh: "检查点与重启" }
checkpoints.summary: { en: "A long job on machines that fail: save too often and you only save, too seldom and you only repeat.", zh: "在会出故障的机器上跑长任务：保存太勤就只顾保存，保存太少则总在重算。" }

# Parameters
checkpoints.parameter.every: { en: "Steps between checkpoints", zh: "两个检查点之间的步数" }
checkpoints.parameter.work: { en: "Time of a step", zh: "每步用时" }
checkpoints.parameter.cost: { en: "Time to write a checkpoint", zh: "写检查点用时" }
checkpoints.parameter.mtbf: { en: "Mean time between failures of a worker (0: none)", zh: "每个工作节点的平均故障间隔（0：无故障）" }
checkpoints.parameter.retry: { en: "The master asks again after", zh: "主控重新询问前的等待时间" }

# Properties and mutants
checkpoints.mutant.overwrite: { en: "A worker writes its new checkpoint over the old one.", zh: "工作节点用新检查点覆盖旧的。" }
checkpoints.mutant.restore-newest: { en: "Each worker goes back to its own newest checkpoint, complete or not.", zh: "每个工作节点回到自己最新的检查点，不论它是否已全部完成。" }
checkpoints.property.recoverable: { en: "There is a way back", zh: "总能回退" }
checkpoints.property.recoverable.says: { en: "Every worker's disk has the last complete checkpoint.", zh: "每个工作节点的磁盘上都有最近一个完整的检查点。" }
checkpoints.property.same-result: { en: "The same result", zh: "结果不变" }
checkpoints.property.same-result.says: { en: "Every step has the result that it would have without failures.", zh: "每一步的结果都与没有故障时相同。" }
checkpoints.property.rolled-back: { en: "Work is lost", zh: "工作白做" }
checkpoints.property.rolled-back.says: { en: "Steps that were done must be done again.", zh: "已完成的步骤必须重做。" }
checkpoints.property.caught-up: { en: "The job goes on", zh: "任务继续推进" }
checkpoints.property.caught-up.says: { en: "All workers are as far as the job has ever been.", zh: "所有工作节点都已达到任务曾到过的最远进度。" }

# Cards, notes and answers
checkpoints.fails: { en: "%{node} fails, and loses its memory", zh: "%{node} 出现故障，内存丢失" }
checkpoints.complete: { en: "All have saved step %{step}: the checkpoint is complete", zh: "所有节点都保存了第 %{step} 步：检查点完成" }
checkpoints.back: { en: "%{node} sends all workers back to step %{step}", zh: "%{node} 让所有工作节点回到第 %{step} 步" }
checkpoints.says.steps: { en: "Steps done", zh: "已完成的步数" }
checkpoints.says.lost_steps: { en: "Steps lost", zh: "白做的步数" }
checkpoints.says.recovery_ms: { en: "The last recovery took", zh: "最近一次恢复用时" }
checkpoints.says.useful_permille: { en: "Time spent on steps that count", zh: "有效计算时间占比" }
checkpoints.says.young: { en: "Best steps between checkpoints, by Young", zh: "按 Young 公式的最佳检查点间隔（步）" }
checkpoints.says.task: { en: "Compute the next step, save your state, or go back.", zh: "计算下一步、保存状态或回退。" }
checkpoints.says.done: { en: "It is done; this is my result.", zh: "已完成，这是我的结果。" }
checkpoints.says.lost: { en: "I have lost my memory.", zh: "我的内存丢失了。" }
checkpoints.held: { en: "Progress", zh: "进度" }
checkpoints.role.lost: { en: "No state", zh: "状态丢失" }
checkpoints.step: { en: "step %{count}", zh: "第 %{count} 步" }
checkpoints.timer: { en: "Finishes its task", zh: "完成任务" }
checkpoints.role.master: { en: "Master", zh: "主控" }
checkpoints.says.board: { en: "Each step needs the results of all workers from the step before, so that one failure sends all of them back.", zh: "每一步都需要所有工作节点上一步的结果，所以一个故障会让全体回退。" }
checkpoints.why.line: { en: "A failure now would lead back to step %{count}", zh: "若现在发生故障，将回到第 %{count} 步" }
checkpoints.why.rule: { en: "A checkpoint counts only when all workers have written it. Until then each keeps the one before.", zh: "所有工作节点都写完，检查点才算数。在此之前，各自都保留上一个。" }
checkpoints.role.computes: { en: "Computing", zh: "计算中" }
checkpoints.role.saves: { en: "Saving", zh: "保存中" }
checkpoints.role.restores: { en: "Going back", zh: "回退中" }
checkpoints.role.waits: { en: "Waiting", zh: "等待中" }
checkpoints.cells: { en: "Checkpoints on its disk. Dashed: not known to be complete.", zh: "磁盘上的检查点。虚线：尚不知是否全部完成。" }
checkpoints.says.chart: { en: "Useful time by the steps between checkpoints. Dashed: theory, without the time of messages. Dot: this run.", zh: "有效时间占比随检查点间隔的变化。虚线：不计消息耗时的理论值；圆点：此次模拟。" }

# One fails, all go back
checkpoints.all-go-back.title: { en: "One fails, all go back", zh: "一个故障，全体回退" }
checkpoints.all-go-back.summary: { en: "Work since the last checkpoint is lost, also on the machines that did not fail.", zh: "上个检查点之后的工作都白做了，没出故障的机器也一样。" }
checkpoints.all-go-back.hint: { en: "Under Dials, save after every step, and press “From the start”.", zh: "在“参数”中改为每一步都保存，再点“从头开始就这样”。" }
checkpoints.all-go-back.say.saved: { en: "All three workers have saved step 3.", zh: "三个工作节点都保存了第 3 步。" }
checkpoints.all-go-back.say.back: { en: "n2 has restarted without its memory. The others are further, but cannot go on without it: all return to step 3.", zh: "n2 重启后内存已空。其他节点虽然走得更远，却离不开它：全体回到第 3 步。" }
checkpoints.all-go-back.say.end: { en: "388 ms after the crash the job is further than before, with the very same results.", zh: "崩溃 388 毫秒后，任务超过了之前的进度，结果完全相同。" }

# Half a checkpoint
checkpoints.half-written.title: { en: "Half a checkpoint", zh: "写了一半的检查点" }
checkpoints.half-written.summary: { en: "A crash while saving: why the old checkpoint must stay.", zh: "保存途中崩溃：为什么必须留着旧的检查点。" }
checkpoints.half-written.hint: { en: "Under Rules, overwrite the old checkpoint, from the start.", zh: "在“规则”中从头改为覆盖旧检查点。" }
checkpoints.half-written.say.half: { en: "n1 and n3 have saved step 4; n2 has not. That checkpoint is worth nothing.", zh: "n1 和 n3 保存了第 4 步，n2 没有。这个检查点毫无用处。" }
checkpoints.half-written.say.end: { en: "All still have step 2, and go back there.", zh: "大家都还留着第 2 步，于是回到那里。" }

# How often to save?
checkpoints.how-often.title: { en: "How often to save?", zh: "多久保存一次？" }
checkpoints.how-often.summary: { en: "Workers fail at random. Between too often and too seldom lies a square root.", zh: "工作节点随机故障。太勤与太少之间的最佳点是一个平方根。" }
checkpoints.how-often.hint: { en: "Under Progress, see the curve. Under Dials, enter Young's number, and press “From the start”.", zh: "在“进度”中查看曲线。在“参数”中填入 Young 给出的值，再点“从头开始就这样”。" }
checkpoints.how-often.say.end: { en: "Saving after every step, 44 percent of the time is useful. Young's rule, √(2 × cost × time until some worker fails), says: every 7 steps.", zh: "每一步都保存时，只有44％ 的时间是有效的。按 Young 的公式 √(2 × 开销 × 全体的平均故障间隔)，应每 7 步保存一次。" }
