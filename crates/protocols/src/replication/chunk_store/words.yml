# What it is
chunk-store.title: { en: "Chunk store", zh: "分块存储" }
chunk-store.summary: { en: "A disk dies and all others repair it together. How long is the danger, and when is data lost?", zh: "一块磁盘损坏，其余的一起修复。危险持续多久？何时会丢数据？" }

# Parameters
chunk-store.parameter.chunks: { en: "Chunks of 1 MB", zh: "数据块数（每块 1 MB）" }
chunk-store.parameter.copies: { en: "Copies of a chunk", zh: "每块的副本数" }
chunk-store.parameter.racks: { en: "Racks", zh: "机架数" }
chunk-store.parameter.placement: { en: "Copies go", zh: "副本位置" }
chunk-store.parameter.placement.racks: { en: "to different racks", zh: "不同机架" }
chunk-store.parameter.placement.random: { en: "anywhere", zh: "任意位置" }
chunk-store.parameter.placement.one-rack: { en: "to the same rack", zh: "同一机架" }
chunk-store.parameter.bandwidth: { en: "Repair bandwidth of a server, MB/s", zh: "每台服务器的修复带宽（MB/s）" }
chunk-store.parameter.repairs: { en: "Repairs at a time (0: as many as can be)", zh: "同时进行的修复数（0：尽可能多）" }
chunk-store.parameter.heartbeat: { en: "Time between heartbeats", zh: "心跳间隔" }

# Properties and mutants
chunk-store.mutant.trim-any: { en: "Of too many copies the master deletes any one, though an earlier deletion may be on its way.", zh: "副本过多时主控任意删除一个，而先前的删除指令可能还在途中。" }
chunk-store.property.enough-copies: { en: "Tidying leaves enough copies", zh: "清理后副本仍然足够" }
chunk-store.property.enough-copies.says: { en: "No deletion leaves a chunk on fewer disks than it should be on.", zh: "删除不会使数据块的副本少于应有的数量。" }
chunk-store.property.unreachable: { en: "A chunk cannot be read", zh: "有数据块无法读取" }
chunk-store.property.unreachable.says: { en: "All copies of a chunk are on servers that are down.", zh: "某个数据块的所有副本都在已停机的服务器上。" }
chunk-store.property.data-lost: { en: "Data is lost", zh: "数据丢失" }
chunk-store.property.data-lost.says: { en: "The last disk with a copy of a chunk is gone.", zh: "存有某个数据块的最后一块磁盘损坏了。" }
chunk-store.property.repaired: { en: "All is repaired", zh: "全部修复" }
chunk-store.property.repaired.says: { en: "Every chunk that is left has exactly its number of copies on servers that are up.", zh: "剩下的每个数据块在在线服务器上都恰有应有数量的副本。" }

# Cards, notes and answers
chunk-store.stores: { en: "%{node} has a copy of chunk %{chunk} from %{from}", zh: "%{node} 从 %{from} 得到数据块 %{chunk} 的副本" }
chunk-store.misses: { en: "%{node} takes %{server} for dead; copies gone: %{count}", zh: "%{node} 判定 %{server} 死亡；失去的副本：%{count}" }
chunk-store.says.short: { en: "Chunks short of copies", zh: "副本不足的数据块" }
chunk-store.says.lost_chunks: { en: "Chunks lost", zh: "丢失的数据块" }
chunk-store.says.recovery_ms: { en: "The last recovery took", zh: "最近一次恢复用时" }
chunk-store.says.report: { en: "I am here, and have these chunks.", zh: "我在，并持有这些数据块。" }
chunk-store.says.repair: { en: "Copy this chunk to that server.", zh: "把这个数据块复制给那台服务器。" }
chunk-store.says.data: { en: "The data of a chunk.", zh: "数据块的内容。" }
chunk-store.says.delete: { en: "Others have enough copies of these.", zh: "这些数据块在别处已有足够的副本。" }
chunk-store.cells: { en: "Its chunks. Dashed: short of copies.", zh: "它的数据块。虚线：副本不足。" }
chunk-store.held: { en: "Chunks", zh: "数据块" }
chunk-store.role.server: { en: "Server", zh: "服务器" }
chunk-store.role.copies: { en: "Copying", zh: "复制中" }
chunk-store.repairs: { en: "repairs", zh: "修复中" }
chunk-store.role.master: { en: "Master", zh: "主控" }
chunk-store.count: { en: "copies: %{count}", zh: "副本数：%{count}" }
chunk-store.rack: { en: "rack %{count}", zh: "机架 %{count}" }
chunk-store.timer: { en: "The chunk is sent", zh: "数据块发送完毕" }
chunk-store.stored: { en: "on a disk that cannot be reached", zh: "位于无法访问的磁盘上" }
chunk-store.says.with: { en: "Chunks with copies in reach: %{count}", zh: "可访问副本数为 %{count} 的数据块" }
chunk-store.says.destroy: { en: "Destroy a disk", zh: "毁掉一块磁盘" }
chunk-store.says.board: { en: "Recovery counts from the failure, so that it includes the time to notice. Theory leaves out the time that messages take.", zh: "恢复时间从故障发生算起，因此包含发现故障的时间。理论值不计消息传输时间。" }
chunk-store.why.repairs: { en: "Repairs under way: %{count}", zh: "正在进行的修复：%{count}" }
chunk-store.why.rule: { en: "After four heartbeats of silence the master has a server's chunks copied, the rarest first. Each server sends one at a time.", zh: "服务器沉默四个心跳后，主控开始复制它的数据块，副本最少的优先。每台服务器一次发送一块。" }

# One dies, all help
chunk-store.all-help.title: { en: "One dies, all help", zh: "一台损坏，全体修复" }
chunk-store.all-help.summary: { en: "No spare disk takes over. The others copy what is missing among themselves.", zh: "没有备用磁盘接手，而是其他服务器互相复制缺失的数据。" }
chunk-store.all-help.hint: { en: "Crash a second server with its disk while the curve is up.", zh: "趁曲线还在高位，再让一台服务器连同磁盘一起损坏。" }
chunk-store.all-help.say.danger: { en: "The disk of n5 is gone, and 9 chunks have a copy too few. The master does not know yet.", zh: "n5 的磁盘没了，9 个数据块各少了一个副本。主控还不知道。" }
chunk-store.all-help.say.end: { en: "Safe again after 481 ms, of which about four heartbeats went into noticing.", zh: "481 毫秒后恢复安全，其中最初约四个心跳用于发现故障。" }

# A hundred helpers
chunk-store.hundred-helpers.title: { en: "A hundred helpers", zh: "一百个帮手" }
chunk-store.hundred-helpers.summary: { en: "The more servers, the shorter the danger.", zh: "服务器越多，危险期越短。" }
chunk-store.hundred-helpers.hint: { en: "Under Dials, permit one repair at a time, as a spare disk would, and press “From the start”.", zh: "在“参数”中改为一次只修复一块，就像只有一块备用磁盘那样，再点“从头开始就这样”。" }
chunk-store.hundred-helpers.say.danger: { en: "57 chunks are short of a copy. One disk would take 50 ms for each.", zh: "57 个数据块缺少副本。若只靠一块磁盘，每块要 50 毫秒。" }
chunk-store.hundred-helpers.say.end: { en: "Their other copies lay all over the cluster, so that dozens were sent at once: safe after 391 ms.", zh: "它们的其他副本分散在整个集群，所以能同时发送几十块：391 毫秒后即恢复安全。" }

# The second blow
chunk-store.second-blow.title: { en: "The second blow", zh: "第二次打击" }
chunk-store.second-blow.summary: { en: "Two copies are enough, unless the second disk dies during the repair.", zh: "两个副本够用了，除非第二块磁盘在修复期间损坏。" }
chunk-store.second-blow.hint: { en: "Under Dials, keep three copies. Or repair at 100 MB/s, and press “From the start”.", zh: "在“参数”中保留三个副本。或把修复带宽提到 100 MB/s，再点“从头开始就这样”。" }
chunk-store.second-blow.say.end: { en: "Chunks lost for good: 6. They had their copies on n5 and n2, and their turn had not come.", zh: "永久丢失的数据块：6 个。它们的副本恰好在 n5 和 n2 上，而且还没轮到修复。" }

# Same rack, same fuse
chunk-store.same-rack.title: { en: "Same rack, same fuse", zh: "同一机架，同一保险丝" }
chunk-store.same-rack.summary: { en: "Copies that stand together die together.", zh: "放在一起的副本也会一起损毁。" }
chunk-store.same-rack.hint: { en: "Under Dials, send the copies to different racks.", zh: "在“参数”中把副本放到不同机架。" }
chunk-store.same-rack.say.end: { en: "Rack 1 burns, and 8 of 18 chunks are lost with all three copies. Copies help only against failures that are independent.", zh: "1 号机架烧毁，18 个数据块中有 8 个连同三个副本一起丢失。副本只能抵御相互独立的故障。" }
chunk-store.says.stored_mb: { en: "Megabytes on all disks", zh: "所有磁盘上的总量（MB）" }
