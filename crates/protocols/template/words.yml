# Newcomer: what it is
newcomer.title: { en: "Newcomer", zh: "Newcomer" }
newcomer.summary: { en: "A template: one primary serves the clients, and backups replicate its log.", zh: "模板协议：一个主节点为客户端服务，备份节点复制它的日志。" }

# Cards
newcomer.role.primary: { en: "Primary", zh: "主节点" }
newcomer.role.backup: { en: "Backup", zh: "备份节点" }
newcomer.timer.fetch: { en: "Next fetch", zh: "下一次拉取" }

# Messages: what each of them says
newcomer.says.fetch: { en: "Requests the next log entry from the primary.", zh: "向主节点请求下一个日志条目。" }
newcomer.says.copy: { en: "Carries the requested log entry.", zh: "携带所请求的日志条目。" }

# Parameters
newcomer.parameter.interval: { en: "Maximum fetch interval", zh: "最大拉取间隔" }

# Notes
newcomer.serves: { en: "The primary starts with %{entries} entries from its disk", zh: "主节点启动，从磁盘读入 %{entries} 个条目" }
newcomer.redirected: { en: "%{client} is redirected to the primary", zh: "%{client} 被重定向到主节点" }
newcomer.performed: { en: "The primary appends the request of %{client} as entry %{entry}", zh: "主节点把 %{client} 的请求追加为条目 %{entry}" }
newcomer.copied: { en: "Entry %{entry} is replicated", zh: "已复制条目 %{entry}" }

# Fields
newcomer.field.have: { en: "Entries", zh: "条目数" }
newcomer.field.after: { en: "Preceding entries", zh: "之前的条目数" }
newcomer.field.entry: { en: "Entry", zh: "条目" }

# Properties and mutants
newcomer.property.copies-follow: { en: "Log prefix", zh: "日志前缀" }
newcomer.property.copies-follow.says: { en: "No backup has an entry that the primary lacks.", zh: "任何备份节点都没有主节点所缺少的条目。" }
newcomer.diagram.ahead: { en: "%{node} has entry %{index}, which the primary lacks.", zh: "%{node} 存有条目 %{index}，而主节点没有该条目。" }
newcomer.diagram.length: { en: "entries at %{node}", zh: "%{node} 的条目数" }
newcomer.diagram.conflict: { en: "A backup is ahead of the primary", zh: "备份节点领先于主节点" }
newcomer.mutant.answer-before-persisting: { en: "The primary responds before it writes to disk, so a crash loses the entry.", zh: "主节点在写入磁盘之前就响应，因此崩溃会丢失条目。" }
newcomer.mutant.answer-before-persisting.rule: { en: "The primary writes an entry to disk before it responds.", zh: "主节点先把条目写入磁盘，再作出响应。" }

# The first scenario
newcomer.first.title: { en: "Crash recovery", zh: "崩溃恢复" }
newcomer.first.summary: { en: "A client writes, the backups replicate the entry, and the primary crashes and restarts.", zh: "客户端写入，备份节点复制该条目，主节点崩溃后重启。" }
newcomer.first.hint: { en: "Crash the primary and erase its disk. Which property is violated?", zh: "让主节点崩溃并丢失磁盘。哪条性质会被违反？" }
newcomer.first.say.written: { en: "The primary has persisted the write and responded.", zh: "主节点已持久化该写操作并作出响应。" }
newcomer.first.say.copied: { en: "Each backup has fetched the entry.", zh: "每个备份节点都已拉取该条目。" }
newcomer.first.say.down: { en: "The primary is down, so no node serves requests.", zh: "主节点已停机，没有节点处理请求。" }
newcomer.first.say.back: { en: "The primary restarts with its log, and the read returns the written value.", zh: "主节点带着日志重启，读操作返回先前写入的值。" }
