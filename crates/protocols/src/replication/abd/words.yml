abd.title: { en: "ABD", zh: "ABD" }
abd.summary: { en: "Replicas emulate shared registers without a leader or a log: every operation asks a majority what it holds and makes a majority store the newest.", zh: "多个副本无需领导者和日志即可模拟共享寄存器：每个操作先向多数派查询其内容，再让多数派存储其中最新的版本。" }

# Cards
abd.role.replica: { en: "Replica", zh: "副本" }
abd.role.querying: { en: "Querying", zh: "查询中" }
abd.role.updating: { en: "Updating", zh: "更新中" }
abd.tag: { en: "tag (%{number}, %{writer})", zh: "标签 (%{number}, %{writer})" }
abd.timer.retry: { en: "Asks again", zh: "再次询问" }
abd.nothing: { en: "nothing", zh: "无" }

# Messages: what each of them says
abd.says.query: { en: "A coordinator asks a replica what it holds.", zh: "协调者询问副本所存的内容。" }
abd.says.query_reply: { en: "The replica's value, with its tag.", zh: "副本的值及其标签。" }
abd.says.update: { en: "A coordinator asks to store what a client writes.", zh: "协调者请求存储客户端写入的值。" }
abd.says.update_reply: { en: "The replica has stored that, or something newer.", zh: "副本已存储该值，或已有更新的值。" }
abd.says.write_back: { en: "A read writes back what it is about to return.", zh: "读操作写回它即将返回的值。" }

# The inspector
abd.field.register: { en: "Register", zh: "寄存器" }
abd.field.value: { en: "Value", zh: "值" }
abd.field.tag: { en: "Tag (number, writer)", zh: "标签（编号, 写者）" }
abd.field.round: { en: "Phase of the coordinator (life, number)", zh: "协调者的阶段（第几次启动, 序号）" }
abd.field.cause: { en: "What it is for", zh: "用途" }
abd.field.registers: { en: "Registers: value and tag", zh: "寄存器：值与标签" }
abd.field.queries: { en: "Operations that query", zh: "查询阶段的操作" }
abd.field.updates: { en: "Operations that update", zh: "更新阶段的操作" }
abd.field.number: { en: "Highest number it has used", zh: "已用过的最大编号" }
abd.field.life: { en: "Times booted", zh: "启动次数" }
abd.cause.write: { en: "a client's write", zh: "客户端的写入" }
abd.cause.read: { en: "a read writes back", zh: "读操作的写回" }
abd.at_time: { en: "at %{time}", zh: "在 %{time}" }

# Parameters
abd.parameter.writers: { en: "Writers", zh: "写者" }
abd.writers.many: { en: "every replica", zh: "所有副本" }
abd.writers.one: { en: "only n1", zh: "仅 n1" }
abd.parameter.retry: { en: "A coordinator asks again after", zh: "协调者再次询问的间隔" }

# Notes: what a coordinator does
abd.redirected: { en: "%{node} does not write for %{client}: there is a single writer, %{writer}", zh: "%{node} 不为 %{client} 执行写入：只有一个写者 %{writer}" }
abd.abandoned: { en: "%{node} drops the operation that it still had under way for %{client}: the client has gone on to the next", zh: "%{node} 放弃 %{client} 仍在进行的操作：该客户端已转向下一个操作" }
abd.read.begun: { en: "%{node} coordinates a read of %{client}: it asks the replicas what they hold of %{key}, and waits for a quorum", zh: "%{node} 协调 %{client} 的读操作：向各副本查询 %{key} 的内容，等待法定人数的答复" }
abd.write.begun: { en: "%{node} coordinates a write of %{client}, %{key} ← %{value}: it asks the replicas for their tags of %{key}, and waits for a quorum", zh: "%{node} 协调 %{client} 的写操作 %{key} ← %{value}：向各副本查询 %{key} 的标签，等待法定人数的答复" }
abd.write.tagged: { en: "%{node} writes %{key} ← %{value} for %{client} with the number %{number}: the highest that a quorum told of is %{told}, the highest that it has used itself is %{used}", zh: "%{node} 以编号 %{number} 为 %{client} 写入 %{key} ← %{value}：法定人数的答复中最大的编号是 %{told}，自己用过的最大编号是 %{used}" }
abd.write.counted: { en: "%{node} writes %{key} ← %{value} for %{client} with the number %{number}: it is the only writer and has used %{used}, so that it need not ask", zh: "%{node} 以编号 %{number} 为 %{client} 写入 %{key} ← %{value}：它是唯一的写者，已用到编号 %{used}，因此无需查询" }
abd.write.resumed: { en: "%{node} has given this write of %{client}, %{key} ← %{value}, the tag (%{number}, %{writer}) before its restart, and stores it with the same tag: it takes effect once", zh: "%{node} 在重启之前已为 %{client} 的这个写操作 %{key} ← %{value} 分配标签 (%{number}, %{writer})，仍以同一标签存储：它只生效一次" }
abd.write.done: { en: "%{node} answers %{client}: a quorum stores %{key} = %{value} with the tag (%{number}, %{writer}), or something newer", zh: "%{node} 答复 %{client}：达到法定人数的副本已存储 %{key} = %{value}，标签为 (%{number}, %{writer})，或存储了较新的版本" }
abd.read.agreed: { en: "%{node} has the answers of a quorum for %{client}: all hold %{key} = %{value} with the tag (%{number}, %{writer}); it writes that back all the same", zh: "%{node} 为 %{client} 收到了法定人数的答复：均为 %{key} = %{value}，标签为 (%{number}, %{writer})；仍照常写回" }
abd.read.differed: { en: "%{node} has the answers of a quorum for %{client}, with different tags; the greatest is (%{number}, %{writer}), of %{key} = %{value}, and it writes that back before it answers", zh: "%{node} 为 %{client} 收到了法定人数的答复，标签不同；最大的是 (%{number}, %{writer})，对应 %{key} = %{value}，在答复之前先将其写回" }
abd.read.nothing: { en: "%{node} has the answers of a quorum for %{client}: nobody holds anything of %{key}; it writes that back all the same", zh: "%{node} 为 %{client} 收到了法定人数的答复：均没有 %{key} 的内容；仍照常写回" }
abd.read.not_written_back: { en: "%{node} answers %{client} with %{key} = %{value}, of the tag (%{number}, %{writer}), without having written it back", zh: "%{node} 未经写回就答复 %{client}：%{key} = %{value}，标签为 (%{number}, %{writer})" }
abd.read.done: { en: "%{node} answers %{client}: a quorum stores %{key} = %{value} with the tag (%{number}, %{writer}), or something newer, so that no later read misses it", zh: "%{node} 答复 %{client}：达到法定人数的副本已存储 %{key} = %{value}，标签为 (%{number}, %{writer})，或存储了较新的版本，因此之后的读操作不会错过它" }
abd.read.done.nothing: { en: "%{node} answers %{client}: %{key} has not been written", zh: "%{node} 答复 %{client}：%{key} 尚未写入" }
abd.retried: { en: "%{node} asks again for %{client}; replicas that have not answered: %{missing}", zh: "%{node} 为 %{client} 再次询问；尚未答复的副本数：%{missing}" }

# Notes: what a replica stores
abd.stored: { en: "%{node} stores %{key} = %{value} from %{from}: its tag (%{number}, %{writer}) is greater than that of the copy here", zh: "%{node} 存储来自 %{from} 的 %{key} = %{value}：其标签 (%{number}, %{writer}) 大于此处副本的标签" }
abd.written_back: { en: "%{node} stores %{key} = %{value}, which a read at %{from} writes back: its tag (%{number}, %{writer}) is greater than that of the copy here", zh: "%{node} 存储 %{from} 上的读操作写回的 %{key} = %{value}：其标签 (%{number}, %{writer}) 大于此处副本的标签" }
abd.stored_older: { en: "%{node} stores %{key} = %{value} from %{from}, although its tag (%{number}, %{writer}) is smaller than that of the copy here", zh: "%{node} 存储来自 %{from} 的 %{key} = %{value}，尽管其标签 (%{number}, %{writer}) 小于此处副本的标签" }
abd.kept: { en: "%{node} keeps its copy of %{key}: its tag (%{own}, %{own_writer}) is greater than the tag (%{number}, %{writer}) that %{from} sends", zh: "%{node} 保留自己的 %{key}：其标签 (%{own}, %{own_writer}) 大于 %{from} 发来的标签 (%{number}, %{writer})" }

# Properties
abd.property.atomicity: { en: "Atomicity", zh: "原子性" }
abd.property.atomicity.says: { en: "An operation that begins after another has completed has no smaller tag, and a write has a greater one. So no read returns a value older than one that was already returned or written.", zh: "若一个操作在另一个操作完成之后才开始，则它的标签不会更小；写操作的标签必定更大。因此，任何读操作返回的值都不会旧于已返回或已写入的值。" }
abd.beyond: { en: "A client that asks a second replica before it gives up may have its write done twice, the second time after somebody else's.", zh: "客户端若在放弃之前又询问另一个副本，其写操作可能执行两次，第二次排在别的写操作之后。" }
abd.property.unique-tags: { en: "Unique tags", zh: "标签唯一" }
abd.property.unique-tags.says: { en: "No two different values of a register are written with the same tag.", zh: "同一寄存器的两个不同的值绝不会以相同的标签写入。" }
abd.property.monotone-replicas: { en: "Monotone replicas", zh: "副本单调" }
abd.property.monotone-replicas.says: { en: "As long as a replica runs, the tag of its copy of a register never gets smaller.", zh: "在副本运行期间，它所存的寄存器副本的标签绝不会变小。" }
abd.property.concurrent-writes: { en: "Writes run at once", zh: "并发写入" }
abd.property.concurrent-writes.says: { en: "Two clients' writes of the same register are under way at the same time.", zh: "两个客户端对同一寄存器的写操作同时进行。" }
abd.property.read-repairs: { en: "A read repairs", zh: "读操作修复" }
abd.property.read-repairs.says: { en: "A read writes back a version that some replica did not have.", zh: "读操作写回了某个副本所缺少的版本。" }
abd.property.majority-answered: { en: "A majority answers", zh: "多数派答复" }
abd.property.majority-answered.says: { en: "An operation has the answers of a majority in its last phase, and is complete.", zh: "某个操作在最后阶段得到多数派的答复，从而完成。" }
abd.property.progress: { en: "Progress", zh: "取得进展" }
abd.property.progress.says: { en: "Once faults stop and a majority is connected, no operation waits at any replica that is up.", zh: "故障停止且多数派连通之后，运行中的副本上最终没有等待中的操作。" }

# Mutants: what goes wrong
abd.mutant.skip-write-back: { en: "A read returns what it has seen without writing it back, so a later read may return an older value.", zh: "读操作不写回就返回所读到的值，因此之后的读操作可能返回较旧的值。" }
abd.mutant.small-quorum: { en: "A quorum is one replica short of a majority, so two quorums need not share a replica.", zh: "法定人数比多数派少一个副本，因此两个法定人数集合可能没有交集。" }
abd.mutant.forget-number: { en: "A writer forgets the numbers that it has used, after a restart or while two of its writes are under way, and gives two values the same tag.", zh: "写者在重启之后，或在自己的两个写操作同时进行时，忘记用过的编号，从而给两个值相同的标签。" }
abd.mutant.accept-older: { en: "A replica stores every update that arrives, so one that arrives late replaces a newer version.", zh: "副本存储每个到达的更新，因此迟到的更新会取代较新的版本。" }

# Story: a write and a read
abd.write-and-read.title: { en: "A write and a read", zh: "一次写入与一次读取" }
abd.write-and-read.summary:
  en: "Whichever replica a client asks coordinates the operation, in two phases: query a majority, then update a majority."
  zh: "客户端询问的任意副本都可协调操作，分为两个阶段：先查询多数派，再更新多数派。"
abd.write-and-read.hint:
  en: "Send a read through each of the five replicas: none of them is special. Then crash one while it coordinates."
  zh: "分别通过五个副本读取：没有哪个副本是特殊的。然后在某个副本协调操作时让它崩溃。"
abd.write-and-read.say.query:
  en: "c1 has asked n1 to write x. n1 coordinates the write: it asks all replicas for their tag of x. Its own copy counts as the first answer; two more make a majority of five."
  zh: "c1 请求 n1 写入 x。n1 协调这次写入：它向所有副本查询 x 的标签。它自己的副本算作第一个答复；再有两个便是五个中的多数派。"
abd.write-and-read.say.update:
  en: "A majority has answered, and knows of no write. So n1 takes the number 1: the tag is (1, n1). Value and tag are on its own disk first, then on their way to all others."
  zh: "多数派已答复，均不知有过写入。于是 n1 取编号 1：标签为 (1, n1)。值和标签先写入它自己的磁盘，再发往其他所有副本。"
abd.write-and-read.say.written:
  en: "Three replicas have stored the value, so c1 has its answer. The other two receive it as well, but nobody had to wait for them."
  zh: "三个副本已存储该值，c1 便得到了答复。另外两个副本也会收到它，但无需等待它们。"
abd.write-and-read.say.read:
  en: "c2 reads at n4, which asks all replicas for value and tag. Any majority shares a replica with the majority that stored the write."
  zh: "c2 在 n4 上读取，n4 向所有副本查询值和标签。任意一个多数派都与存储该写入的多数派有共同的副本。"
abd.write-and-read.say.write-back:
  en: "n4 knows the value with the greatest tag, but does not return it yet: first it writes it back to a majority. Here all have it already; n4 cannot rely on that."
  zh: "n4 已得到标签最大的值，但还不返回：它先将其写回多数派。这里各副本都已有该值，但 n4 不能依赖这一点。"
abd.write-and-read.say.answered:
  en: "A majority stores what c2 has read. Write and read took two round trips each, without a leader and without a log."
  zh: "多数派已存储 c2 所读到的值。写入和读取各用了两次往返，既没有领导者，也没有日志。"

# Story: concurrent writes
abd.concurrent-writes.title: { en: "Two writes at once", zh: "同时进行的两次写入" }
abd.concurrent-writes.summary:
  en: "Two clients write the same register at the same moment. Both writers take the same number, and their names decide."
  zh: "两个客户端同时写入同一个寄存器。两个写者取了相同的编号，由它们的名字决定先后。"
abd.concurrent-writes.hint:
  en: "Go back and hold n5's queries until n1's write is complete: which number does n5 take then? Or choose “Rules”, let a replica store every update that arrives, from the start, and watch n5 fall back."
  zh: "回到开头，扣留 n5 的查询，直到 n1 的写入完成：这时 n5 会取哪个编号？也可以打开“规则”，让副本从头开始就存储每个到达的更新，观察 n5 倒退。"
abd.concurrent-writes.say.both:
  en: "c1 writes 1 at n1, c2 writes 2 at n5. Both coordinators ask what has been written so far, and both will hear: nothing."
  zh: "c1 在 n1 上写入 1，c2 在 n5 上写入 2。两个协调者都在查询此前写过什么，而得到的答复都是：没有。"
abd.concurrent-writes.say.tie:
  en: "Both take the number 1. The tags differ all the same, for a tag has its writer in it: (1, n1) and (1, n5). Where numbers are equal, writers are compared."
  zh: "两者都取编号 1。但标签仍不相同，因为标签中含有写者：(1, n1) 和 (1, n5)。编号相同时比较写者。"
abd.concurrent-writes.say.kept:
  en: "(1, n5) is the greater tag. n5 keeps its copy and acknowledges n1's update all the same; whoever stored n1's value has replaced it by n5's. The order of arrival does not matter."
  zh: "(1, n5) 是较大的标签。n5 保留自己的副本，但照常确认 n1 的更新；已存储 n1 的值的副本已将其换成 n5 的值。到达的先后并不重要。"
abd.concurrent-writes.say.done:
  en: "Both clients have their answers. It is as if c1 had written first and c2 right after it: nobody ever has to see the value 1."
  zh: "两个客户端都得到了答复。结果如同 c1 先写入、c2 紧接着写入：没有哪个客户端必须看到值 1。"
abd.concurrent-writes.say.read:
  en: "A read returns 2, wherever it is asked."
  zh: "无论在哪个副本上读取，得到的都是 2。"

# Story: a read writes back
abd.write-back.title: { en: "A read finishes a write", zh: "读操作完成写操作" }
abd.write-back.summary:
  en: "A coordinator crashes when its write has reached one other replica. A read finds the value there, and brings it to a majority before it returns it."
  zh: "协调者在写入只到达另一个副本时崩溃。读操作在那里发现该值，并在返回之前将其送到多数派。"
abd.write-back.hint:
  en: "Go back to the crash and read at n3 instead, with the link from n2 to n3 cut: now the read returns 1, and that is right as well. Why?"
  zh: "回到崩溃之时，切断从 n2 到 n3 的链路，改在 n3 上读取：这时读到 1，而这同样正确。为什么？"
abd.write-back.say.crash:
  en: "n1 was writing 2 with the tag (2, n1) and has crashed. Only n2 has received it; n3, n4 and n5 still hold 1. c1 does not know whether its write took effect, and neither does anybody else yet."
  zh: "n1 正以标签 (2, n1) 写入 2 时崩溃。只有 n2 收到了它；n3、n4 和 n5 仍存储着 1。c1 不知道自己的写入是否生效，此时也没有谁知道。"
abd.write-back.say.differ:
  en: "c2 reads at n2. The answers differ: n2 itself has the tag (2, n1), the others (1, n1). The greatest tag counts. But a value on a minority can be missed by the next read, so n2 writes it back first."
  zh: "c2 在 n2 上读取。答复不一致：n2 自己的标签是 (2, n1)，其他副本是 (1, n1)。以最大的标签为准。但只存储在少数派上的值可能被下一次读取错过，因此 n2 先将其写回。"
abd.write-back.say.returned:
  en: "A majority stores 2, and only now does c2 read it. The write of the crashed n1 has taken effect, through a read."
  zh: "多数派已存储 2，直到这时 c2 才读到它。崩溃的 n1 的写入经由一次读取而生效。"
abd.write-back.say.next:
  en: "The next read returns 2 as well, at n4, which had never heard of the write before."
  zh: "下一次读取同样返回 2，尽管 n4 此前并不知道这次写入。"

# Story: new-old inversion
abd.new-old-inversion.title: { en: "New, then old", zh: "先新后旧" }
abd.new-old-inversion.summary:
  en: "What happens if reads do not write back: a client reads the new value, and then the old one."
  zh: "如果读操作不写回会怎样：一个客户端先读到新值，随后读到旧值。"
abd.new-old-inversion.hint:
  en: "See the next scenario for the same run with the rule on. Then look at the clients' history: which models does it still satisfy?"
  zh: "下一个场景是同样的模拟，但保留这条规则。再看看客户端的历史：它还满足哪些一致性模型？"
abd.new-old-inversion.say.one-copy:
  en: "As before, n1 has crashed in the middle of its write: 2 is on n2 alone, the other three hold 1. But here the rule that reads write back is off."
  zh: "与之前一样，n1 在写入途中崩溃：只有 n2 存储着 2，其余三个副本存储着 1。但这里去掉了“读操作须写回”的规则。"
abd.new-old-inversion.say.new:
  en: "c2 has read 2 at n2, after a single round trip. Nobody else has stored it."
  zh: "c2 在 n2 上读到了 2，只用了一次往返。其他副本都没有存储它。"
abd.new-old-inversion.say.old:
  en: "c2 reads again, at n4. The answer of n2 is lost; n4, n3 and n5 are a majority too, and all of them hold 1. c2 sees the register go back in time: atomicity is violated."
  zh: "c2 再次读取，这次在 n4 上。n2 的答复丢失；n4、n3 和 n5 也是多数派，且都存储着 1。c2 看到寄存器倒退：原子性被破坏。"

# Story: no inversion
abd.no-inversion.title: { en: "New, and never old again", zh: "见新不复见旧" }
abd.no-inversion.summary:
  en: "The same crash and the same loss, with the rule on: a read that has returned the new value has made sure of it."
  zh: "同样的崩溃和同样的丢失，但保留这条规则：返回新值的读操作已确保该值不会丢失。"
abd.no-inversion.hint:
  en: "Cut the link from n2 to n3 as well while n2 writes back. Then the read does not return: n2 and n5 alone are no majority, so c2 is promised nothing."
  zh: "在 n2 写回时，再切断从 n2 到 n3 的链路。这时读操作不会返回：只有 n2 和 n5 不是多数派，因此对 c2 没有作出任何承诺。"
abd.no-inversion.say.one-copy:
  en: "n1 has crashed in the middle of its write: 2 is on n2 alone."
  zh: "n1 在写入途中崩溃：只有 n2 存储着 2。"
abd.no-inversion.say.write-back:
  en: "c2's read at n2 has seen that the answers differ. n2 writes 2 back, though what it sends to n4 is lost."
  zh: "c2 在 n2 上的读操作发现答复不一致。n2 写回 2，但它发给 n4 的消息丢失。"
abd.no-inversion.say.new:
  en: "n3 and n5 have acknowledged: with n2, a majority stores 2. Only now is c2 told."
  zh: "n3 和 n5 已确认：加上 n2，多数派存储着 2。直到这时才答复 c2。"
abd.no-inversion.say.still-new:
  en: "n4 itself still held 1 and could not hear n2. But any majority that it asks shares a replica with those three, so it has found 2."
  zh: "n4 自己仍存储着 1，也收不到 n2 的消息。但它所询问的任意多数派都与那三个副本有交集，因此它找到了 2。"

# Story: crashes of a minority
abd.minority-crashes.title: { en: "A minority may crash", zh: "少数派可以崩溃" }
abd.minority-crashes.summary:
  en: "Two of five replicas crash, and nobody waits even for a moment. The third crash stops everything, and nothing is lost."
  zh: "五个副本中有两个崩溃，谁也无需等待片刻。第三次崩溃使一切停止，但没有任何丢失。"
abd.minority-crashes.hint:
  en: "Restart n3 instead of n4. Then let a replica crash and lose its disk: with two such crashes, which property falls?"
  zh: "改为重启 n3 而不是 n4。然后让副本崩溃并丢失磁盘：经过两次这样的崩溃，哪条性质会被破坏？"
abd.minority-crashes.say.two-down:
  en: "n4 and n5 have crashed. There is no leader to replace and no timeout to wait for."
  zh: "n4 和 n5 已崩溃。没有需要更换的领导者，也没有需要等待的超时。"
abd.minority-crashes.say.works:
  en: "n1, n2 and n3 are a majority of five. The write took two round trips, as always."
  zh: "n1、n2 和 n3 是五个副本中的多数派。这次写入与往常一样用了两次往返。"
abd.minority-crashes.say.three-down:
  en: "n3 has crashed as well. Two of five are left, and they cannot know what the other three would say."
  zh: "n3 也崩溃了。五个副本只剩两个，它们无从得知另外三个会如何答复。"
abd.minority-crashes.say.waits:
  en: "The read at n2 does not return: rather than answer wrongly it waits, and n2 asks again every 100 ms."
  zh: "n2 上的读操作没有返回：宁可等待，也不给出错误的答复；n2 每 100 毫秒再次询问。"
abd.minority-crashes.say.back:
  en: "n4 is back, with the old value on its disk. It makes the majority complete: n1 and n2 know the newer tag, and the read has written 2 back to n4 as well."
  zh: "n4 恢复运行，磁盘上是旧值。它使多数派得以成立：n1 和 n2 知道较新的标签，读操作也已将 2 写回 n4。"

# Story: no majority
abd.no-majority.title: { en: "Without a majority, no answer", zh: "没有多数派就没有答复" }
abd.no-majority.summary:
  en: "A write waits on the small side of a partition until its client gives up. When the network heals, it takes effect after all."
  zh: "写操作在分区中较小的一侧等待，直到客户端放弃。网络恢复之后，它仍然生效了。"
abd.no-majority.hint:
  en: "Crash n1 just before the network heals: its write never happens. For c1 the two runs look the same, which is why the outcome is called unknown."
  zh: "在网络恢复之前让 n1 崩溃：它的写入便不会发生。对 c1 来说，这两次模拟看上去一样，因此结果称为未知。"
abd.no-majority.say.divided:
  en: "The network divides: two replicas with c1 on one side, three with c2 on the other."
  zh: "网络发生分区：一侧是两个副本和 c1，另一侧是三个副本和 c2。"
abd.no-majority.say.waits:
  en: "c1 writes 2 at n1. n1 can reach two replicas of five, itself included: it does not even learn which number to take."
  zh: "c1 在 n1 上写入 2。算上自己，n1 只能与五个副本中的两个通信：它甚至无法得知应取哪个编号。"
abd.no-majority.say.other-side:
  en: "c2 writes 3 at n4 without trouble: three replicas are a majority."
  zh: "c2 在 n4 上顺利写入 3：三个副本就是多数派。"
abd.no-majority.say.unknown:
  en: "c1 has given up. It does not know whether its write will take effect, and n1 keeps trying."
  zh: "c1 已放弃等待。它不知道自己的写入是否会生效，而 n1 仍在继续尝试。"
abd.no-majority.say.late:
  en: "The network has healed, and n1 has asked again. It has learned of c2's tag (2, n4) and so has written with the number 3: c1's write comes after c2's."
  zh: "网络已恢复，n1 再次询问。它得知 c2 的标签 (2, n4)，于是以编号 3 写入：c1 的写入排在 c2 之后。"
abd.no-majority.say.read:
  en: "A read returns 2. That contradicts nobody: a write of unknown outcome may take effect at any later time."
  zh: "读取返回 2。这与任何客户端所知都不矛盾：结果未知的写操作可能在之后的任何时刻生效。"

# Story: quorums that do not meet
abd.small-quorum.title: { en: "Quorums that do not meet", zh: "没有交集的法定人数" }
abd.small-quorum.summary:
  en: "If two of five replicas were enough, both sides of a partition would go on, and neither would know of the other."
  zh: "假如五个副本中有两个就够了，分区的两侧都会继续工作，而彼此一无所知。"
abd.small-quorum.hint:
  en: "Choose “Rules”, and run it from the start without what is switched on there: which of the two operations waits?"
  zh: "打开“规则”，从头开始不让其中已开启的事情发生：两个操作中哪一个会等待？"
abd.small-quorum.say.divided:
  en: "Here a quorum is two replicas, one short of a majority. All five hold 1 when the network divides into two and three."
  zh: "这里的法定人数是两个副本，比多数派少一个。网络分成两个和三个时，五个副本都存储着 1。"
abd.small-quorum.say.written:
  en: "c1's write is complete: n1 and n2 store 2."
  zh: "c1 的写入已完成：n1 和 n2 存储着 2。"
abd.small-quorum.say.old:
  en: "c2's read is complete too, and returns 1. It began after the write had ended: atomicity is violated. Two majorities always share a replica, and that one would have told."
  zh: "c2 的读取也已完成，返回 1。它在写入结束之后才开始：原子性被破坏。任意两个多数派总有共同的副本，那个副本本会告知新值。"

# Story: a single writer
abd.single-writer.title: { en: "A single writer", zh: "单一写者" }
abd.single-writer.summary:
  en: "The protocol of 1995: only n1 writes. It counts its writes itself, so that a write takes one round trip."
  zh: "1995 年的协议：只有 n1 写入。它自己为写入计数，因此一次写入只需一次往返。"
abd.single-writer.hint:
  en: "Choose “Rules”, and let a writer forget its numbers from the start: after its restart n1 counts from 1, and uses a tag a second time."
  zh: "打开“规则”，让写者从头开始就忘记用过的编号：n1 重启后从 1 开始计数，会再次使用同一个标签。"
abd.single-writer.say.one-phase:
  en: "n1 does not ask: whatever has been written, it has written itself. It takes the next number and updates a majority."
  zh: "n1 不需要查询：写过的一切都是它自己写的。它取下一个编号，然后更新多数派。"
abd.single-writer.say.redirected:
  en: "c2 asked n3 to write. n3 redirected it to n1, which wrote with the number 2."
  zh: "c2 请求 n3 写入。n3 将它重定向到 n1，n1 以编号 2 写入。"
abd.single-writer.say.down:
  en: "The writer crashes. As long as it is down, nobody writes."
  zh: "写者崩溃。在它停机期间，无法写入。"
abd.single-writer.say.reads:
  en: "Reads go on at any other replica: they take two phases, as before, since a reader does not know what the writer has written."
  zh: "其他任意副本仍可读取：读操作与之前一样需要两个阶段，因为读者不知道写者写过什么。"
abd.single-writer.say.counts:
  en: "n1 is back. The last number that it used was on its disk, so it has gone on with 3, and no tag stands for two values."
  zh: "n1 恢复运行。它用过的最后一个编号保存在磁盘上，于是继续使用 3，没有一个标签对应两个值。"

# Why, and why not: what is so
abd.why.is_down: { en: "%{node} is down", zh: "%{node} 已停机" }
abd.why.querying: { en: "%{node} coordinates an operation of %{client}, %{operation}: in the first phase it asks what others hold", zh: "%{node} 协调 %{client} 的操作 %{operation}：处于第一阶段，正在查询其他副本的内容" }
abd.why.updating: { en: "%{node} coordinates an operation of %{client}, %{operation}: in the second phase it makes others store %{key} = %{value} with the tag (%{number}, %{writer})", zh: "%{node} 协调 %{client} 的操作 %{operation}：处于第二阶段，正在让其他副本存储 %{key} = %{value}，标签为 (%{number}, %{writer})" }
abd.why.idle: { en: "%{node} coordinates nothing; it has a copy of %{count} registers, and none is newer elsewhere", zh: "%{node} 没有在协调任何操作；它存有 %{count} 个寄存器的副本，其他副本上没有较新的版本" }
abd.why.outdated: { en: "%{node} coordinates nothing; elsewhere there are newer versions of %{count} registers", zh: "%{node} 没有在协调任何操作；有 %{count} 个寄存器在其他副本上有较新的版本" }

# Why, and why not: rules
abd.why.rule.down: { en: "A replica that is down forgets the operations that it coordinated. Restarted, it has the copies of its disk.", zh: "停机的副本会忘记自己协调的操作。重启后它有磁盘上的副本。" }
abd.why.rule.paused: { en: "A replica that is paused does nothing. What reaches it waits until the pause ends, its timers too.", zh: "暂停的副本不做任何事。到达它的一切，包括计时器到期，都要等到暂停结束。" }
abd.why.rule.query: { en: "The first phase ends once %{quorum} of the %{total} replicas, the coordinator included, have told what they hold. The greatest tag counts: a read goes on with it, a write takes a greater one.", zh: "%{total} 个副本中有 %{quorum} 个（含协调者）告知所存内容之后，第一阶段结束。以最大的标签为准：读操作沿用它，写操作取更大的标签。" }
abd.why.rule.update: { en: "The second phase ends once %{quorum} of the %{total} replicas, the coordinator included, have stored the version or a newer one. Only then has the client its answer, so that no later operation misses it.", zh: "%{total} 个副本中有 %{quorum} 个（含协调者）存储了该版本或较新的版本之后，第二阶段结束。客户端此时才得到答复，因此之后的操作不会错过它。" }
abd.why.rule.copies: { en: "Copies may lag behind: a read asks %{quorum} of the %{total} replicas and returns the version with the greatest tag, once as many have stored it.", zh: "副本可以落后：读操作询问 %{total} 个副本中的 %{quorum} 个，待同样多的副本存储了标签最大的版本之后将其返回。" }
abd.why.rule.answer: { en: "Any replica coordinates what it is asked, and answers once %{quorum} of the %{total} replicas have stored what is read or written. Nobody else knows of the operation. Where there is a single writer, only that one writes.", zh: "任意副本都可协调向它请求的操作，待 %{total} 个副本中有 %{quorum} 个存储了所读或所写的版本之后答复。其他副本都不知道这个操作。只有一个写者时，只由它执行写操作。" }

# Why, and why not: replicas and what lies between them
abd.why.running: { en: "%{count} of %{total} replicas run, and a quorum is %{quorum}", zh: "%{total} 个副本中有 %{count} 个在运行，法定人数为 %{quorum}" }

# Why, and why not: phases
abd.why.answered: { en: "%{count} of %{total} replicas have answered in this phase, and a quorum is %{quorum}: %{nodes}", zh: "%{total} 个副本中有 %{count} 个在这个阶段已答复，法定人数为 %{quorum}：%{nodes}" }
abd.why.greatest: { en: "The greatest tag so far is (%{number}, %{writer}): %{key} = %{value}", zh: "目前最大的标签是 (%{number}, %{writer})：%{key} = %{value}" }
abd.why.due: { en: "%{node} can reach these and waits for their answers: %{nodes}", zh: "%{node} 能与以下副本通信，正等待它们答复：%{nodes}" }
abd.why.possible: { en: "With all that it can reach now it would have %{count} answers, and it needs %{quorum}", zh: "加上现在能够通信的副本，它将有 %{count} 个答复，需要 %{quorum} 个" }
abd.why.asks_again: { en: "At %{time}, %{node} asks those again that have not answered", zh: "%{node} 将在 %{time} 再次询问尚未答复的副本" }

# Why, and why not: copies
abd.why.older: { en: "The copy of %{key} at %{node} is older: %{value} with the tag (%{number}, %{writer})", zh: "%{node} 的 %{key} 副本较旧：%{value}，标签为 (%{number}, %{writer})" }
abd.why.lacks: { en: "%{node} has no copy of %{key}", zh: "%{node} 没有 %{key} 的副本" }
abd.why.settled: { en: "The newest version is %{key} = %{value} with the tag (%{number}, %{writer}), on %{count} of %{total} replicas: %{nodes}. Any %{quorum} replicas have one of these among them, so that a read returns it, or something newer", zh: "最新的版本是 %{key} = %{value}，标签为 (%{number}, %{writer})，存储在 %{total} 个副本中的 %{count} 个上：%{nodes}。任意 %{quorum} 个副本中必有其中之一，因此读操作返回它或较新的版本" }
abd.why.unsettled: { en: "The newest version is %{key} = %{value} with the tag (%{number}, %{writer}), on only %{count} of %{total} replicas: %{nodes}. There are %{quorum} replicas without any of these: a read returns it only if one of these answers in time", zh: "最新的版本是 %{key} = %{value}，标签为 (%{number}, %{writer})，只存储在 %{total} 个副本中的 %{count} 个上：%{nodes}。有 %{quorum} 个副本不含其中任何一个：只有其中之一及时答复，读操作才返回它" }

# Why, and why not: operations
abd.why.redirects: { en: "%{node} does not write; it refers %{client} to the single writer, %{writer}", zh: "%{node} 不执行写操作；它将 %{client} 重定向到唯一的写者 %{writer}" }
abd.why.forgotten: { en: "%{node} does not coordinate it: the request was lost, or a crash has made it forget. Unless %{client} asks again, nobody answers, and the outcome stays unknown", zh: "%{node} 没有在协调它：请求已丢失，或因崩溃而被忘记。除非 %{client} 再次询问，否则没有副本答复，结果将一直未知" }
abd.why.done: { en: "%{node} has answered; if the answer is lost, it gives it again when %{client} asks again", zh: "%{node} 已经答复；若答复丢失，%{client} 再次询问时它会重新答复" }
abd.why.patience: { en: "Without an answer, %{client} asks the next replica after %{retry}, and gives up %{give_up} after the invocation: the outcome is unknown then", zh: "若得不到答复，%{client} 在 %{retry} 后询问下一个副本，并在发起 %{give_up} 后放弃：此时结果未知" }

# The board
abd.says.board: { en: "What each replica has on its disk, a column for each register. The tint follows the number of the tag.", zh: "各副本磁盘上的内容，每列对应一个寄存器。颜色随标签的序号而变。" }
