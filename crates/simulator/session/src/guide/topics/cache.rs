//! Cache consistency. Each requirement has its own key and period. Clients do not retry, because a repeated write would
//! also repeat a missing delete.

use crate::guide::measure::{Check, Measure, Threshold};
use crate::guide::trial::{Topic, Trial};

const ONE_QUERY: Check = Check::new("guide.queries", Measure::Own("queries"), Threshold::AtMost(1));
const WRITE_STORED: Check = Check::new("guide.write-stored", Measure::So("stores db u 1"), Threshold::Yes);

const fn fresh(condition: &'static str) -> Check {
    Check::new("guide.no-stale-entry", Measure::So(condition), Threshold::Yes)
}

pub(super) const TOPIC: Topic = Topic {
    id: "cache",
    name: "guide.cache.name",
    settings: "clients=3 latency=9ms..11ms lag=300ms client_retry=never",
    replication: None,
    candidates: &[
        ("guide.cache.delete", "cache strategy=update-delete"),
        ("guide.cache.double", "cache strategy=double-delete"),
        ("guide.cache.leases", "cache strategy=leases"),
        ("guide.cache.memcache", "cache strategy=memcache"),
        ("guide.cache.through", "cache strategy=write-through"),
        ("guide.cache.behind", "cache strategy=write-behind"),
    ],
    caveats: &[
        ("guide.cache.memcache", "guide.caveat.invalidation"),
        ("guide.cache.through", "guide.caveat.inline-cache"),
        ("guide.cache.behind", "guide.caveat.inline-cache"),
    ],
    trials: &[
        Trial::new("price", "guide.cache.price", Check::new("guide.latency_ms", Measure::Latency, Threshold::None))
            .running(100, &[(0, "client c1 write x 1")]),
        // The first read is slow to fill the cache. The second finds the old value only in the replica.
        Trial::new("race", "guide.cache.race", fresh("not differs x").at(450)).running(
            450,
            &[
                (0, "delay n2 -> cache Set 170ms"),
                (0, "client c2 read x"),
                (40, "client c1 write x 1"),
                (260, "client c1 read x"),
            ],
        ),
        Trial::new("stampede", "guide.cache.stampede", ONE_QUERY.between(490, 650))
            .running(650, &[(500, "client c1 read y"), (500, "client c2 read y"), (500, "client c3 read y")]),
        Trial::new("replica", "guide.cache.replica", Check::ALL_ANSWERED.on_key("z").at(790))
            .running(850, &[(700, "pause db"), (700, "client c2 read z"), (800, "resume db")])
            .with_settings("replica_reads=on"),
        Trial::new("durable", "guide.cache.durable", WRITE_STORED.provided("outcome c1 ok").at(1_090))
            .running(1_100, &[(900, "client c1 write u 1"), (980, "crash cache"), (990, "restart cache")]),
        // The server's Update arrives after its crash, and after a read has filled the cache.
        Trial::new("writer", "guide.cache.writer", fresh("not differs v")).running(
            1_700,
            &[
                (1_100, "delay n1 -> db Update 120ms"),
                (1_100, "client c1 write v 1"),
                (1_140, "crash n1"),
                (1_140, "client c2 read v"),
            ],
        ),
    ],
    conflicts: &[],
    results: include_str!("results/cache.txt"),
};
