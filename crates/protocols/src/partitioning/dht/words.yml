# What several protocols show
dht.held: { en: "Lookups", zh: "查找" }
dht.beyond: { en: "It is promised only where a node that does not answer in time has really failed.", zh: "只有在未按时答复的节点确已故障时，才有此保证。" }
dht.why.waits: { en: "The node that was asked must first find those that keep the key, and hear from them.", zh: "被询问的节点必须先找到保存该键的节点，并得到它们的答复。" }
dht.says.lookups: { en: "Lookups", zh: "查找次数" }
dht.says.missed: { en: "Of them, wrong or given up", zh: "其中出错或放弃" }
dht.says.mean_hops_milli: { en: "Hops, mean", zh: "平均跳数" }
dht.says.lookup_ms: { en: "Time of a lookup, mean", zh: "平均查找用时" }
dht.role.member: { en: "Member", zh: "成员" }
dht.role.joins: { en: "Joining", zh: "正在加入" }
dht.role.seeks: { en: "Looking up", zh: "正在查找" }
dht.says.one: { en: "Look up a random key", zh: "查找一个随机键" }
dht.says.many: { en: "Look up 100", zh: "查找 100 个" }
dht.order.lookups: { en: "Random lookups begin: %{all}", zh: "开始 %{all} 次随机查找" }
