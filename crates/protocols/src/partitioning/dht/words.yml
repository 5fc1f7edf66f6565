# What several protocols show
dht.held: { en: "Lookups", zh: "查找" }
dht.beyond: { en: "This is guaranteed only if every node that times out has really failed.", zh: "只有在超时的节点确已故障时，才有此保证。" }
dht.why.waits: { en: "The contacted node must first look up the nodes that store the key and wait for their responses.", zh: "收到请求的节点必须先找到保存该键的节点，并等待它们的响应。" }
dht.says.lookups: { en: "Lookups", zh: "查找次数" }
dht.says.missed: { en: "Wrong or abandoned lookups", zh: "出错或放弃的查找" }
dht.says.mean_hops_milli: { en: "Mean hop count", zh: "平均跳数" }
dht.says.lookup_ms: { en: "Mean lookup latency", zh: "平均查找延迟" }
dht.role.member: { en: "Member", zh: "成员" }
dht.role.joins: { en: "Joining", zh: "正在加入" }
dht.role.seeks: { en: "Looking up", zh: "正在查找" }
dht.says.one: { en: "Look up a random key", zh: "查找一个随机键" }
dht.says.many: { en: "Look up 100 keys", zh: "查找 100 个键" }
dht.order.lookups: { en: "Random lookups started: %{all}", zh: "开始 %{all} 次随机查找" }
