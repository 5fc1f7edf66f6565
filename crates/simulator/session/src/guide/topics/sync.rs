//! Synchronisation of two replicas: one exchange after a small change, and more after a lost disk.

use crate::guide::measure::{Check, Measure, Threshold};
use crate::guide::trial::{Step, Topic, Trial};

const WRITE: Step = (0, "client c1 via n1 write k7 1");
const SYNC: Step = (100, "timeout n1");
const AGREED: Check = Check::new("guide.agreed", Measure::So("agreed"), Threshold::Yes);
const FEW_BYTES: Check = Check::new("guide.bytes", Measure::Bytes, Threshold::AtMost(2_000));
const BOTH_KEPT: Check = Check::new("guide.both-kept", Measure::So("stores n1 x 1 2"), Threshold::Yes);

pub(super) const TOPIC: Topic = Topic {
    id: "sync",
    name: "guide.sync.name",
    settings: "clients=2 entries=1024 every=600s",
    replication: Some(("nodes", 2)),
    candidates: &[
        ("guide.sync.full", "data-sync method=full compression=on"),
        ("guide.sync.delta", "data-sync method=delta"),
        ("guide.sync.tree", "data-sync method=tree"),
        ("guide.sync.delta-both", "data-sync method=delta conflicts=keep-both"),
        ("guide.sync.tree-both", "data-sync method=tree conflicts=keep-both"),
    ],
    caveats: &[],
    trials: &[
        Trial::new("price", "guide.sync.price", Check::new("guide.bytes", Measure::Bytes, Threshold::None))
            .running(600, &[WRITE, SYNC]),
        Trial::new("thin", "guide.sync.thin", FEW_BYTES.at(2_000).provided("agreed")).running(2_000, &[WRITE, SYNC]),
        Trial::new("far", "guide.sync.far", AGREED.at(500))
            .running(500, &[WRITE, (90, "set latency=90ms..100ms"), SYNC]),
        Trial::new("conflicts", "guide.sync.conflicts", BOTH_KEPT)
            .running(2_000, &[(0, "client c1 via n1 write x 1"), (70, "client c2 via n2 write x 2"), SYNC]),
        Trial::new("wiped", "guide.sync.wiped", AGREED).running(
            6_000,
            &[
                WRITE,
                SYNC,
                (2_100, "crash n2 lose-disk"),
                (2_110, "restart n2"),
                (2_200, "timeout n1"),
                (4_000, "timeout n2"),
            ],
        ),
    ],
    conflicts: &[],
    results: include_str!("results/sync.txt"),
};
