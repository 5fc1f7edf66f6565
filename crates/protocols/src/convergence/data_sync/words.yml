# What it is
data-sync.title: { en: "Data synchronisation", zh: "数据同步" }
data-sync.summary: { en: "Two copies differ somewhere. Send everything, send what changed, or compare hashes?", zh: "两个副本在某处不同：全部发送、只发变更，还是比较哈希？" }

# Cards and notes
data-sync.role.peer: { en: "Peer", zh: "节点" }
data-sync.role.mending: { en: "Mending", zh: "修复中" }
data-sync.timer: { en: "Calls the next peer", zh: "联系下一个节点" }
data-sync.cells: { en: "A cell is a value, in its writer's colour; a red, dashed one fails its checksum. Copies with the same badge, the hash of the whole table, are the same.", zh: "每格是一个值，颜色表示写入者；红色虚线表示校验和不符。徽标是整张表的哈希，徽标相同即副本相同。" }
data-sync.field.filled: { en: "filled", zh: "已填" }
data-sync.field.entries: { en: "Entries", zh: "条目" }
data-sync.field.hashes: { en: "Hashes", zh: "哈希" }
data-sync.field.change: { en: "Last known change", zh: "已知的最后变更" }
data-sync.choice.rot: { en: "Which entry is damaged", zh: "哪个条目损坏" }
data-sync.writes: { en: "%{node} writes %{key} = %{value}, in entry %{entry}", zh: "%{node} 在条目 %{entry} 写入 %{key} = %{value}" }
data-sync.compares: { en: "%{node} compares hashes of %{from} with its own. Different: %{count} of %{total}", zh: "%{node} 将 %{from} 的哈希与自己的比较：%{total} 个中有 %{count} 个不同" }
data-sync.takes: { en: "%{node} takes newer entries from %{from}: %{count}", zh: "%{node} 从 %{from} 得到 %{count} 个较新的条目" }
data-sync.rots: { en: "A bit of entry %{entry} flips on the disk of %{node}, unnoticed", zh: "%{node} 磁盘上条目 %{entry} 的一个比特悄然翻转" }
data-sync.garbled: { en: "A bit of entry %{entry} flips on its way to %{to}", zh: "条目 %{entry} 在发往 %{to} 途中有一个比特翻转" }
data-sync.discards: { en: "Entry %{entry} fails its checksum: %{node} discards it, and asks its peers", zh: "条目 %{entry} 校验和不符：%{node} 将其丢弃，并向其他节点索取" }
data-sync.refuses: { en: "%{node} refuses entry %{entry} from %{from}: it fails its checksum", zh: "%{node} 拒收来自 %{from} 的条目 %{entry}：校验和不符" }

# What is explained
data-sync.says.ask: { en: "Asks for entries: all, those that have changed, or certain ones.", zh: "索取条目：全部、有变更的，或指定的。" }
data-sync.says.entries: { en: "Entries, each with its versions and its checksum.", zh: "若干条目，各带版本与校验和。" }
data-sync.says.hashes: { en: "Hashes of parts of the table. One that differs is answered with those of its halves.", zh: "表中若干部分的哈希。对不同的部分，对方以其两半的哈希作答。" }
data-sync.says.got: { en: "Up to which change everything has arrived.", zh: "告知截至哪次变更已全部收到。" }
data-sync.says.all: { en: "all", zh: "全部" }
data-sync.says.compared: { en: "Hashes compared", zh: "已比较的哈希" }
data-sync.says.sent: { en: "Entries sent", zh: "已发送的条目" }
data-sync.says.bytes: { en: "Bytes on the wire", zh: "传输的字节" }
data-sync.says.tree: { en: "The hash trees of %{node} and %{other}; at the left, the entries under one hash. Grey branches are equal, and not followed. Hashes: %{hashes}. Entries found to differ: %{found} of %{total}.", zh: "%{node} 与 %{other} 的哈希树，左侧为每个哈希涵盖的条目数。灰色分支相同，不再深入。已比较 %{hashes} 个哈希，%{total} 个条目中发现 %{found} 个不同。" }
data-sync.why.same: { en: "%{node} has the same as all others", zh: "%{node} 与其他所有节点相同" }
data-sync.why.differs: { en: "The copy of %{node} differs from: %{nodes}", zh: "%{node} 的副本与这些节点不同：%{nodes}" }
data-sync.why.wanted: { en: "Entry %{entry} was damaged, and is still to come from: %{nodes}", zh: "条目 %{entry} 曾损坏，仍在等待这些节点的副本：%{nodes}" }
data-sync.why.rule: { en: "A write stays where it was made until a peer calls or is called. Each node calls the others in turn.", zh: "写入先留在原处，直到与其他节点联系时才传播。每个节点轮流联系其他节点。" }
data-sync.parameter.entries: { en: "Entries of the table", zh: "表的条目数" }
data-sync.parameter.method: { en: "What is sent", zh: "发送内容" }
data-sync.parameter.method.full: { en: "everything", zh: "全部" }
data-sync.parameter.method.delta: { en: "what has changed", zh: "有变更的部分" }
data-sync.parameter.method.tree: { en: "what hash trees find", zh: "哈希树找到的差异" }
data-sync.parameter.direction: { en: "Direction", zh: "方向" }
data-sync.parameter.direction.push: { en: "push", zh: "推" }
data-sync.parameter.direction.pull: { en: "pull", zh: "拉" }
data-sync.parameter.direction.both: { en: "push and pull", zh: "推拉结合" }
data-sync.parameter.conflicts: { en: "Concurrent writes", zh: "并发写入" }
data-sync.parameter.conflicts.last: { en: "the last writer wins", zh: "最后写入者胜出" }
data-sync.parameter.conflicts.both: { en: "both are kept", zh: "全部保留" }
data-sync.parameter.compression: { en: "Compression", zh: "压缩" }
data-sync.parameter.batch: { en: "Most entries in a message", zh: "每条消息的最多条目数" }
data-sync.parameter.every: { en: "Longest wait between two calls", zh: "两次联系的最长间隔" }
data-sync.parameter.noise: { en: "Entries damaged on the way", zh: "条目在途损坏率" }
data-sync.parameter.rot: { en: "Damage on a disk, per call", zh: "每轮的磁盘损坏率" }

# Properties and mutants
data-sync.property.no-lost-update: { en: "No lost update", zh: "更新不丢失" }
data-sync.property.no-lost-update.says: { en: "A version gives way only to one that replaces it by the chosen rule, or goes with a damaged entry.", zh: "一个版本只会让位于按所选规则取代它的版本，或随损坏的条目一起丢弃。" }
data-sync.property.no-corruption: { en: "No undetected corruption", zh: "损坏必被发现" }
data-sync.property.no-corruption.says: { en: "Whatever a node takes from a peer or gives to a client is as it was written.", zh: "节点从其他节点接受的、交给客户端的内容，都与写入时相同。" }
data-sync.property.damage-found: { en: "Damage is found", zh: "发现损坏" }
data-sync.property.damage-found.says: { en: "An entry fails its checksum.", zh: "某个条目的校验和不符。" }
data-sync.property.last-copy: { en: "The only copy is damaged", zh: "唯一的副本损坏" }
data-sync.property.last-copy.says: { en: "A checksum finds damage, but cannot mend it: no other node has that value.", zh: "校验和能发现损坏，却无法修复：没有其他节点拥有该值。" }
data-sync.property.agreement: { en: "All copies agree", zh: "所有副本一致" }
data-sync.property.agreement.says: { en: "Once writes and faults stop, all nodes that are up have the same.", zh: "写入与故障停止后，所有在线节点的内容相同。" }
data-sync.mutant.no-checksum: { en: "Nobody looks at checksums, so that damage spreads like a write.", zh: "无人检查校验和，损坏像写入一样传播。" }
data-sync.mutant.no-versions: { en: "What arrives overwrites, even if it is older.", zh: "收到的内容直接覆盖，即使它更旧。" }

# One entry of 1,024
data-sync.one-of-1024.title: { en: "One entry of 1,024", zh: "1,024 个条目中的一个" }
data-sync.one-of-1024.summary: { en: "Two copies differ in one entry, and nobody knows which. How many hashes find it?", zh: "两个副本只有一个条目不同，却不知是哪个。要比较多少个哈希才能找到？" }
data-sync.one-of-1024.hint: { en: "What would sending everything cost? Under Scenario, open “Four ways to synchronise”.", zh: "全部发送的代价有多大？在“场景”中打开“四种同步方式”。" }
data-sync.one-of-1024.say.root: { en: "One hash stands for the whole table, and the two differ.", zh: "一个哈希代表整张表，而两边的不同。" }
data-sync.one-of-1024.say.halves: { en: "They take turns: which half differs? The other half is never looked at again.", zh: "双方轮流追问：哪一半不同？另一半从此不必再看。" }
data-sync.one-of-1024.say.found: { en: "21 hashes have found entry 389, and one entry was sent. It took twelve messages in a row.", zh: "21 个哈希找到了条目 389，只发送了一个条目，代价是连续十二条消息。" }

# Three hundred scattered
data-sync.scattered.title: { en: "Three hundred scattered", zh: "三百处分散的差异" }
data-sync.scattered.summary: { en: "Where much differs, the tree compares about as many hashes as the table has entries.", zh: "差异很多时，要比较的哈希与表中的条目差不多一样多。" }
data-sync.scattered.hint: { en: "Switch compression on, or send what has changed.", zh: "打开压缩，或改为只发送变更。" }
data-sync.scattered.say.all: { en: "300 entries differ, all over the table. So far no branch could be left out.", zh: "300 个不同的条目遍布全表。到目前为止，没有一个分支可以跳过。" }
data-sync.scattered.say.more: { en: "1,017 hashes were compared, in eleven turns; a plain list has 1,024, and takes one. A tree pays where little differs.", zh: "十一条消息共比较了 1,017 个哈希，而直接列出 1,024 个只需一次。哈希树只在差异很少时才划算。" }

# A device in the field
data-sync.edge-device.title: { en: "A device in the field", zh: "野外的设备" }
data-sync.edge-device.summary: { en: "n3 is offline most of the time, and comes back with writes of its own.", zh: "n3 大部分时间离线，回来时带着自己的写入。" }
data-sync.edge-device.hint: { en: "Under Dials, let the last writer win: whose x is gone?", zh: "在“参数”中改为最后写入者胜出：谁的 x 不见了？" }
data-sync.edge-device.say.away: { en: "n3 has a link for 120 ms in every 420. Meanwhile it takes writes, and so do the others.", zh: "n3 每 420 毫秒只有 120 毫秒在线。离线期间它照常接受写入，其他节点也一样。" }
data-sync.edge-device.say.back: { en: "Each side has sent only what changed since they last met. Both wrote x unseen, so both values stay.", zh: "双方只发送了上次联系以来的变更。两边在互不知情时都写了 x，因此两个值都保留。" }

# A bit flips
data-sync.bit-rot.title: { en: "A bit flips", zh: "比特翻转" }
data-sync.bit-rot.summary: { en: "A checksum finds the damage, and a peer mends it.", zh: "校验和发现损坏，其他节点将其修复。" }
data-sync.bit-rot.hint: { en: "Under Dials, damage entries on their way.", zh: "在“参数”中让条目在途中损坏。" }
data-sync.bit-rot.say.flips: { en: "A bit flips on the disk of n2: 1 becomes 65. Its version is unchanged.", zh: "n2 磁盘上的一个比特翻转：1 变成 65，版本却没有变。" }
data-sync.bit-rot.say.found: { en: "Before it uses its table again, n2 finds that the checksum fails, and discards the entry.", zh: "n2 再次使用这张表之前发现校验和不符，于是丢弃该条目。" }
data-sync.bit-rot.say.mended: { en: "n1 has sent its copy. Nobody has seen the 65.", zh: "n1 发来了自己的副本。没有人读到过 65。" }

# Without a checksum
data-sync.no-checksum.title: { en: "Without a checksum", zh: "没有校验和" }
data-sync.no-checksum.summary: { en: "Hash trees find that two copies differ, not which of them is right.", zh: "哈希树能发现两个副本不同，却不知道哪个是对的。" }
data-sync.no-checksum.hint: { en: "Let a client read x, and look at its History.", zh: "让客户端读取 x，再查看“历史”。" }
data-sync.no-checksum.say.flips: { en: "A bit flips on the disk of n2: 1 becomes 65. Its version is unchanged.", zh: "n2 磁盘上的一个比特翻转：1 变成 65，版本却没有变。" }
data-sync.no-checksum.say.spread: { en: "The copies agree again, on a value that nobody wrote.", zh: "副本再次一致，但这个值从未有人写过。" }
