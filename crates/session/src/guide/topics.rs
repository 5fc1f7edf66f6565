//! The guide's topics: candidates, requirements, and the script that tests each requirement. Outcomes are measured,
//! never listed.

use super::measure::{Measure, Threshold};
use super::trial::{Topic, Trial};
use consistory_checks::Model;

/// All topics.
pub const TOPICS: &[Topic] = &[CONSISTENCY, SYNC, TRANSACTIONS, PLACEMENT, STORAGE, LOAD, MEMBERS];

const CONSISTENCY: Topic = Topic {
    id: "consistency",
    name: "guide.consistency.name",
    settings: "nodes=3 clients=2 seed=4",
    candidates: &[
        ("guide.consistency.raft", "raft"),
        ("guide.consistency.abd", "abd"),
        ("guide.consistency.backup", "primary-backup acks=0"),
        ("guide.consistency.quorum", "quorum-store read_quorum=1 write_quorum=1"),
        ("guide.consistency.crdt", "crdt-register"),
    ],
    trials: &[
        Trial {
            name: "guide.consistency.price",
            measure: Measure::Messages,
            bar: Threshold::None,
            script: &["at 400ms workload c1 read=1 write=1 every=100ms", "run 2s"],
        },
        Trial {
            name: "guide.consistency.fresh",
            measure: Measure::Explained(Model::Linearizable),
            bar: Threshold::Yes,
            script: &[
                "at 400ms client c1 via n1 write x 1",
                "at 700ms partition {n1 c1} {n2 n3 c2}",
                "at 710ms client c1 via n1 write x 2",
                "at 1.6s client c2 via n2 read x",
                "run 600ms",
            ],
        },
        Trial {
            name: "guide.consistency.cut",
            measure: Measure::Unanswered,
            bar: Threshold::AtMost(0),
            script: &[
                "at 400ms client c1 via n1 write x 1",
                "at 700ms partition {n1 c1} {n2 n3 c2}",
                "at 1.5s client c1 via n1 write x 2",
                "at 1.5s client c2 via n2 write x 3",
                "run 1s",
            ],
        },
        Trial {
            name: "guide.consistency.durable",
            measure: Measure::Explained(Model::Linearizable),
            bar: Threshold::Yes,
            script: &[
                "at 400ms client c1 via n1 write x 1",
                "at 700ms partition {n1 c1} {n2 n3 c2}",
                "at 710ms client c1 via n1 write x 2",
                "at 800ms crash n1",
                "at 1.6s client c2 via n2 read x",
                "run 600ms",
            ],
        },
        Trial {
            name: "guide.consistency.local",
            measure: Measure::Latency,
            bar: Threshold::AtMost(30_000),
            script: &[
                "set latency=const:40ms",
                "at 0ms latency n2 -> n2 1ms",
                "at 0ms latency n3 -> n3 1ms",
                "at 0ms latency c1 -> n2 1ms",
                "at 0ms latency n2 -> c1 1ms",
                "at 0ms latency c2 -> n3 1ms",
                "at 0ms latency n3 -> c2 1ms",
                "at 600ms workload c1 write=1 every=300ms ask=n2",
                "at 600ms workload c2 write=1 every=300ms ask=n3",
                "run 1.5s",
            ],
        },
        Trial {
            name: "guide.consistency.seat",
            measure: Measure::Explained(Model::Linearizable),
            bar: Threshold::Yes,
            script: &[
                "at 400ms client c1 via n1 write x 1",
                "at 700ms partition {n1 c1} {n2 n3 c2}",
                "at 710ms client c1 via n1 cas x 1 2",
                "at 1.6s client c2 via n2 cas x 1 3",
                "run 600ms",
            ],
        },
    ],
};

const SYNC: Topic = Topic {
    id: "sync",
    name: "guide.sync.name",
    settings: "nodes=2 clients=2 entries=1024 every=60s seed=1",
    candidates: &[
        ("guide.sync.full", "data-sync method=full compression=on"),
        ("guide.sync.delta", "data-sync method=delta"),
        ("guide.sync.tree", "data-sync method=tree"),
        ("guide.sync.delta-both", "data-sync method=delta conflicts=keep-both"),
        ("guide.sync.tree-both", "data-sync method=tree conflicts=keep-both"),
    ],
    trials: &[
        Trial {
            name: "guide.sync.price",
            measure: Measure::Bytes,
            bar: Threshold::None,
            script: &["at 0ms client c1 via n1 write k7 1", "at 100ms timeout n1", "run 500ms"],
        },
        Trial {
            name: "guide.sync.thin",
            measure: Measure::Bytes,
            bar: Threshold::AtMost(2_000),
            script: &["at 0ms client c1 via n1 write k7 1", "at 100ms timeout n1", "run 500ms"],
        },
        Trial {
            name: "guide.sync.far",
            measure: Measure::So("agreed"),
            bar: Threshold::Yes,
            script: &[
                "at 0ms client c1 via n1 write k7 1",
                "at 90ms set latency=const:100ms",
                "at 100ms timeout n1",
                "run 410ms",
            ],
        },
        Trial {
            name: "guide.sync.conflicts",
            measure: Measure::So("stores n1 x 1 2"),
            bar: Threshold::Yes,
            script: &[
                "at 0ms client c1 via n1 write x 1",
                "at 30ms client c2 via n2 write x 2",
                "at 100ms timeout n1",
                "run 500ms",
            ],
        },
        Trial {
            name: "guide.sync.wiped",
            measure: Measure::So("agreed"),
            bar: Threshold::Yes,
            script: &[
                "at 0ms client c1 via n1 write k7 1",
                "at 100ms timeout n1",
                "at 600ms crash n2 lose-disk",
                "at 610ms restart n2",
                "at 700ms timeout n1",
                "at 1.2s timeout n2",
                "run 600ms",
            ],
        },
    ],
};

const TRANSACTIONS: Topic = Topic {
    id: "transactions",
    name: "guide.transactions.name",
    settings: "clients=2 latency=const:10ms seed=1",
    candidates: &[
        ("guide.transactions.two", "two-phase-commit"),
        ("guide.transactions.three", "three-phase-commit"),
        ("guide.transactions.paxos", "paxos-commit"),
        ("guide.transactions.saga", "saga"),
    ],
    trials: &[
        Trial {
            name: "guide.transactions.price",
            measure: Measure::Messages,
            bar: Threshold::None,
            script: &[
                "at 0ms client c1 via tm txn write x 100, write y 0",
                "at 200ms client c1 via tm txn add x -30, add y 30",
                "run 300ms",
            ],
        },
        Trial {
            name: "guide.transactions.isolated",
            measure: Measure::Explained(Model::Serializable),
            bar: Threshold::Yes,
            script: &[
                "at 0ms client c1 via tm txn write x 100, write y 0",
                "at 200ms client c1 via tm txn add x -30, add y 30",
                "at 205ms client c2 via tm txn read y, read x",
                "run 1.5s",
            ],
        },
        Trial {
            name: "guide.transactions.coordinator",
            measure: Measure::So("quiet"),
            bar: Threshold::Yes,
            script: &[
                "at 0ms client c1 via tm txn write x 100, write y 0",
                "at 200ms client c1 via tm txn add x -30, add y 30",
                "at 235ms crash tm",
                "run 2s",
            ],
        },
        Trial {
            name: "guide.transactions.cut",
            measure: Measure::Broken,
            bar: Threshold::AtMost(0),
            script: &[
                "at 0ms client c1 via tm txn write x 100, write y 0",
                "at 200ms client c1 via tm txn add x -30, add y 30",
                "at 265ms partition {tm rm1}",
                "at 2s heal",
                "at 3s client c1 via tm txn add x -5, add y 5",
                "at 3025ms partition {tm rm1}",
                "at 4s heal",
                "run 1s",
            ],
        },
        Trial {
            name: "guide.transactions.unlocked",
            measure: Measure::Unanswered,
            bar: Threshold::AtMost(1),
            script: &[
                "at 0ms client c1 via tm txn write x 100, write y 0",
                "at 200ms client c1 via tm txn add x -30, add y 30",
                "at 215ms pause rm2",
                "at 250ms client c2 via tm txn read x",
                "run 100ms",
            ],
        },
    ],
};

const PLACEMENT: Topic = Topic {
    id: "placement",
    name: "guide.placement.name",
    settings: "servers=9 spare=1 keys=2000 seed=1",
    candidates: &[
        ("guide.placement.modulo", "placement scheme=modulo"),
        ("guide.placement.ring", "placement scheme=ring points=1"),
        ("guide.placement.points", "placement scheme=ring points=200"),
        ("guide.placement.jump", "placement scheme=jump"),
        ("guide.placement.maglev", "placement scheme=maglev"),
        ("guide.placement.copies", "placement scheme=rendezvous replicas=2"),
    ],
    trials: &[
        Trial {
            name: "guide.placement.price",
            measure: Measure::Own("fullest"),
            bar: Threshold::None,
            script: &["run 100ms"],
        },
        Trial {
            name: "guide.placement.grow",
            measure: Measure::Own("moved"),
            bar: Threshold::AtMost(600),
            script: &["at 10ms join n9", "run 400ms"],
        },
        Trial {
            name: "guide.placement.shrink",
            measure: Measure::Own("moved"),
            bar: Threshold::AtMost(600),
            script: &["at 10ms leave n2", "run 400ms"],
        },
        Trial {
            name: "guide.placement.even",
            measure: Measure::Own("spread_permille"),
            bar: Threshold::AtMost(150),
            script: &["run 100ms"],
        },
        Trial {
            name: "guide.placement.crash",
            measure: Measure::Own("lost"),
            bar: Threshold::AtMost(0),
            script: &["at 10ms crash n2", "run 500ms"],
        },
    ],
};

const STORAGE: Topic = Topic {
    id: "storage",
    name: "guide.storage.name",
    settings: "servers=15 racks=3 chunks=300 bandwidth=100 seed=1",
    candidates: &[
        ("guide.storage.two-near", "chunk-store copies=2 placement=one-rack repairs=1"),
        ("guide.storage.two", "chunk-store copies=2"),
        ("guide.storage.three-any", "chunk-store placement=random"),
        ("guide.storage.three", "chunk-store"),
    ],
    trials: &[
        Trial {
            name: "guide.storage.price",
            measure: Measure::Own("stored_mb"),
            bar: Threshold::None,
            script: &["run 100ms"],
        },
        Trial {
            name: "guide.storage.pair",
            measure: Measure::Own("lost_chunks"),
            bar: Threshold::AtMost(0),
            script: &[
                "at 10ms crash n1 lose-disk",
                "at 10ms crash n4 lose-disk",
                "at 20ms restart n1",
                "at 20ms restart n4",
                "at 3s crash n2 lose-disk",
                "at 3s crash n3 lose-disk",
                "run 100ms",
            ],
        },
        Trial {
            name: "guide.storage.rack",
            measure: Measure::Own("lost_chunks"),
            bar: Threshold::AtMost(0),
            script: &[
                "at 10ms crash n1 lose-disk",
                "at 10ms crash n4 lose-disk",
                "at 10ms crash n7 lose-disk",
                "at 10ms crash n10 lose-disk",
                "at 10ms crash n13 lose-disk",
                "run 400ms",
            ],
        },
        Trial {
            name: "guide.storage.quick",
            measure: Measure::Own("recovery_ms"),
            bar: Threshold::AtMost(1_800_000),
            script: &["at 10ms crash n1 lose-disk", "run 4s"],
        },
    ],
};

const LOAD: Topic = Topic {
    id: "load",
    name: "guide.load.name",
    settings: "servers=12 service=exp:40ms latency=const:1ms seed=1",
    candidates: &[
        ("guide.load.turn", "load-balancing policy=round-robin"),
        ("guide.load.least", "load-balancing policy=least-connections"),
        ("guide.load.two", "load-balancing policy=choices"),
        ("guide.load.hash", "load-balancing policy=consistent-hash"),
        ("guide.load.bounded", "load-balancing policy=bounded-loads"),
    ],
    trials: &[
        Trial { name: "guide.load.price", measure: Measure::Own("mean_ms"), bar: Threshold::None, script: &["run 6s"] },
        Trial {
            name: "guide.load.slow",
            measure: Measure::Own("longest_queue"),
            bar: Threshold::AtMost(12),
            script: &["at 0ms speed n1 25%", "run 6s"],
        },
        Trial {
            name: "guide.load.stale",
            measure: Measure::Own("mean_ms"),
            bar: Threshold::AtMost(200_000),
            script: &["set stale=500ms", "run 6s"],
        },
        Trial {
            name: "guide.load.sticky",
            measure: Measure::Own("affinity_permille"),
            bar: Threshold::AtLeast(400),
            script: &["set hot=4% utilisation=50%", "run 12s"],
        },
        Trial {
            name: "guide.load.hot",
            measure: Measure::Own("longest_queue"),
            bar: Threshold::AtMost(12),
            script: &["set hot=20%", "run 6s"],
        },
    ],
};

const MEMBERS: Topic = Topic {
    id: "members",
    name: "guide.members.name",
    settings: "seed=1",
    candidates: &[
        ("guide.members.timeout", "heartbeats"),
        ("guide.members.phi", "heartbeats detector=phi threshold=8"),
        ("guide.members.swim", "swim"),
    ],
    trials: &[
        Trial {
            name: "guide.members.price",
            measure: Measure::Own("detection_ms"),
            bar: Threshold::None,
            script: &["set nodes=5", "at 300ms crash n2", "run 2s"],
        },
        Trial {
            name: "guide.members.quick",
            measure: Measure::Own("detection_ms"),
            bar: Threshold::AtMost(300_000),
            script: &["set nodes=5", "at 300ms crash n2", "run 2s"],
        },
        Trial {
            name: "guide.members.jitter",
            measure: Measure::Own("false_alarms"),
            bar: Threshold::AtMost(0),
            script: &[
                "set nodes=4 latency=5ms..45ms",
                "at 1s set latency=5ms..60ms",
                "at 2s set latency=5ms..80ms",
                "at 3s set latency=5ms..100ms",
                "run 2s",
            ],
        },
        Trial {
            name: "guide.members.link",
            measure: Measure::Own("false_alarms"),
            bar: Threshold::AtMost(0),
            script: &["set nodes=5", "at 100ms cut n1 -- n4", "run 2s"],
        },
        Trial {
            name: "guide.members.many",
            measure: Measure::Messages,
            bar: Threshold::AtMost(1_000),
            script: &["set nodes=40", "run 500ms"],
        },
    ],
};
