# What it is
map-reduce.title: { en: "MapReduce", zh: "MapReduce" }
map-reduce.summary: { en: "Count the words of a text on machines that crash and lag: tasks run twice, and count once.", zh: "在会崩溃、会拖后腿的机器上统计词频：任务可能执行两次，但只计一次。" }

# Parameters
map-reduce.parameter.maps: { en: "Map tasks", zh: "Map 任务数" }
map-reduce.parameter.reduces: { en: "Reduce tasks", zh: "Reduce 任务数" }
map-reduce.parameter.task: { en: "Time of an average task", zh: "平均每个任务的用时" }
map-reduce.parameter.backups: { en: "Backup copies of the last tasks", zh: "为最后的任务启动备份" }
map-reduce.parameter.heartbeat: { en: "Time between heartbeats", zh: "心跳间隔" }

# Properties and mutants
map-reduce.mutant.count-every-map: { en: "Reducers read the output of every execution of a map task.", zh: "Reduce 读取 Map 任务每一次执行的输出。" }
map-reduce.mutant.append-output: { en: "A reduce task adds to the output instead of replacing it.", zh: "Reduce 任务向输出追加，而不是整体替换。" }
map-reduce.property.counted-once: { en: "Each result counts once", zh: "每个结果只计一次" }
map-reduce.property.counted-once.says: { en: "Every part of the output is what one machine without failures would have counted.", zh: "输出的每一部分都与单机无故障时的统计结果相同。" }
map-reduce.property.ran-twice: { en: "A task runs twice", zh: "任务执行了两次" }
map-reduce.property.ran-twice.says: { en: "A task is finished twice. Whatever else it does, such as sending a mail, happens twice.", zh: "某个任务完成了两次。它的其他副作用（如发邮件）也会发生两次。" }
map-reduce.property.finished: { en: "The job is done", zh: "作业完成" }
map-reduce.property.finished.says: { en: "All parts of the output are there.", zh: "输出的各部分都已生成。" }

# Cards, notes and answers
map-reduce.misses: { en: "%{node} takes %{worker} for dead; finished map tasks gone with it: %{count}", zh: "%{node} 判定 %{worker} 死亡；随之丢失的已完成 Map 任务：%{count}" }
map-reduce.ignores: { en: "%{node} ignores %{task} from %{worker}: it has that already", zh: "%{node} 忽略 %{worker} 的 %{task}：已有该结果" }
map-reduce.accepts: { en: "%{worker} has finished %{task}", zh: "%{worker} 完成了 %{task}" }
map-reduce.finished: { en: "The job is done", zh: "作业完成" }
map-reduce.says.job_ms: { en: "The job took", zh: "作业用时" }
map-reduce.says.executions: { en: "Executions begun", zh: "已开始的执行次数" }
map-reduce.says.twice: { en: "Tasks finished once more", zh: "重复完成的任务" }
map-reduce.says.assign: { en: "Do this task.", zh: "执行这个任务。" }
map-reduce.says.done: { en: "The task is finished, or its input cannot be read.", zh: "任务已完成，或其输入无法读取。" }
map-reduce.says.release: { en: "I have heard you, and have nothing more for you.", zh: "已收到，暂时没有新任务。" }
map-reduce.says.fetch: { en: "Send me my part of what you have mapped.", zh: "请把 Map 输出中属于我的部分发来。" }
map-reduce.says.part: { en: "Words with their counts.", zh: "词及其次数。" }
map-reduce.says.beat: { en: "I am here.", zh: "我在。" }
map-reduce.says.submit: { en: "A text whose words are to be counted.", zh: "需要统计词频的文本。" }
map-reduce.says.speed: { en: "A speed that somebody has ordered.", zh: "有人指定的速度。" }
map-reduce.held: { en: "Job", zh: "作业" }
map-reduce.state.running: { en: "in progress", zh: "执行中" }
map-reduce.state.idle: { en: "not begun", zh: "未开始" }
map-reduce.left: { en: "%{count} left", zh: "剩 %{count} 个" }
map-reduce.tasks: { en: "Tasks that are left. Solid: in progress. Dashed: not begun.", zh: "剩余任务。实线：执行中；虚线：未开始。" }
map-reduce.role.master: { en: "Master", zh: "主控" }
map-reduce.role.maps: { en: "Mapping", zh: "Map 中" }
map-reduce.role.fetches: { en: "Fetching", zh: "拉取中" }
map-reduce.role.reduces: { en: "Reducing", zh: "Reduce 中" }
map-reduce.role.reports: { en: "Reporting", zh: "汇报中" }
map-reduce.role.idle: { en: "Idle", zh: "空闲" }
map-reduce.timer: { en: "Finishes its task", zh: "完成任务" }
map-reduce.outputs: { en: "Map tasks whose output lies here.", zh: "输出保存在此处的 Map 任务。" }
map-reduce.state.done: { en: "completed", zh: "已完成" }
map-reduce.speed: { en: "speed", zh: "速度" }
map-reduce.says.curve: { en: "Tasks completed", zh: "已完成的任务" }
map-reduce.says.paste: { en: "Count its words", zh: "统计词频" }
map-reduce.says.slow: { en: "n1 at a quarter of its speed", zh: "n1 降为四分之一速度" }
map-reduce.says.fast: { en: "n1 at full speed", zh: "n1 全速" }
map-reduce.says.board: { en: "Map (M) counts a piece of the text. Reduce (R) adds up, for its share of the words, what all map tasks have counted.", zh: "Map（M）统计一段文本；Reduce（R）负责一部分词，把所有 Map 的结果相加。" }
map-reduce.why.waits: { en: "The master waits for: %{nodes}", zh: "主控正在等待：%{nodes}" }
map-reduce.why.rule: { en: "Reducing needs the output of all map tasks. What a silent worker did or does is given to another; the first result counts.", zh: "Reduce 需要所有 Map 任务的输出。沉默的工作节点做过或正在做的任务会交给别人，以最先到达的结果为准。" }
map-reduce.says.lanes: { en: "Who has worked when: first map, then reduce. Dashed: a task that had been begun before.", zh: "各节点的工作时段：先 Map，后 Reduce。虚线：此前已启动过的任务。" }
map-reduce.says.output: { en: "The most frequent words so far", zh: "目前出现最多的词" }
map-reduce.says.word: { en: "Word", zh: "词" }
map-reduce.says.count: { en: "Count", zh: "次数" }

# Count the words
map-reduce.count-words.title: { en: "Count the words", zh: "统计词频" }
map-reduce.count-words.summary: { en: "Three workers count a sentence by Dickens: map, exchange, reduce.", zh: "三个工作节点统计狄更斯的一句话：Map、交换、Reduce。" }
map-reduce.count-words.hint: { en: "Under Job, paste a text of your own. Crash a worker while it runs.", zh: "在“作业”中粘贴你自己的文本，并在运行途中让一个工作节点崩溃。" }
map-reduce.count-words.say.mapped: { en: "Six pieces of the text are counted, and the counts lie with the workers. Each of two reducers now fetches its share of the words.", zh: "六段文本都已统计，结果留在各工作节点上。现在两个 Reduce 任务各自拉取属于自己的那部分词。" }
map-reduce.count-words.say.end: { en: "Done after 403 ms: “was” occurs four times.", zh: "403 毫秒后完成：“was”出现了四次。" }

# The last one
map-reduce.last-one.title: { en: "The last one", zh: "最后一个" }
map-reduce.last-one.summary: { en: "All workers but one are idle, and the job is not done.", zh: "除了一个，所有工作节点都闲着，作业却没完成。" }
map-reduce.last-one.hint: { en: "Under Dials, switch backup copies on, and press “From the start”.", zh: "在“参数”中打开备份任务，再点“从头开始就这样”。" }
map-reduce.last-one.say.waits: { en: "Five of six map tasks are done. All wait for n4, which is alive, and ten times slower.", zh: "六个 Map 任务已完成五个。大家都在等 n4：它还活着，只是慢了十倍。" }
map-reduce.last-one.say.end: { en: "1,016 ms. A job is as slow as its slowest task.", zh: "用时 1,016 毫秒。作业的快慢取决于最慢的任务。" }

# A copy to be safe
map-reduce.backup.title: { en: "A copy to be safe", zh: "备份以防万一" }
map-reduce.backup.summary: { en: "The same straggler, but idle workers repeat what still runs.", zh: "同样的拖后腿者，但空闲节点会重做仍在运行的任务。" }
map-reduce.backup.hint: { en: "Under Rules, let reduce tasks add to the output from the start, and let it run on.", zh: "在“规则”中从头让 Reduce 任务向输出追加，并继续运行。" }
map-reduce.backup.say.end: { en: "397 ms, for 12 executions of 8 tasks. The first result of each counts.", zh: "用时 397 毫秒，8 个任务共执行了 12 次。每个任务以最先到达的结果为准。" }

# Done, and yet lost
map-reduce.done-and-lost.title: { en: "Done, and yet lost", zh: "做完了，却丢了" }
map-reduce.done-and-lost.summary: { en: "Finished work dies with the machine that it lies on.", zh: "已完成的工作会随所在机器一起消失。" }
map-reduce.done-and-lost.hint: { en: "Crash the master instead, and restart it.", zh: "改为让主控崩溃，再重启它。" }
map-reduce.done-and-lost.say.lost: { en: "n3 had finished two map tasks, and nobody had fetched their output. They count as not begun.", zh: "n3 完成过两个 Map 任务，但还没人取走输出。它们重新算作未开始。" }
map-reduce.done-and-lost.say.end: { en: "The others have done them again. The counts are the same.", zh: "其他节点重做了它们，统计结果不变。" }

# Back from behind the wall
map-reduce.late.title: { en: "Back from behind the wall", zh: "从墙后归来" }
map-reduce.late.summary: { en: "A worker that was taken for dead delivers its result after all.", zh: "被判定死亡的工作节点最终还是交来了结果。" }
map-reduce.late.hint: { en: "Under Rules, let reduce tasks add to the output from the start, and let it run on.", zh: "在“规则”中从头让 Reduce 任务向输出追加，并继续运行。" }
map-reduce.late.say.without: { en: "n1 was cut off while it reduced. The master has had its work done again.", zh: "n1 在 Reduce 途中被隔开了。主控已让别人重做了它的工作。" }
map-reduce.late.say.end: { en: "n1 reports the same result, and is ignored. The task ran twice and counts once; had it sent a mail, there would be two.", zh: "n1 报告了同样的结果，但被忽略。任务执行了两次，只计一次；假如它还发邮件，就会发出两封。" }

# Statements
map-reduce.order.speed: { en: "The speed of %{first} is set to %{rest}", zh: "%{first} 的速度设为 %{rest}" }
map-reduce.order.job: { en: "The master is given a text to count", zh: "主控收到一段待统计的文本" }
