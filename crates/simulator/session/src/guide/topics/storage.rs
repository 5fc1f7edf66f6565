//! Chunk storage: one disk fails, then two, then a rack. Failed disks are replaced, and what has not been repaired by
//! the next failure is at greater risk.

use crate::guide::measure::{Check, Measure, Threshold};
use crate::guide::trial::{Topic, Trial};

const LOST: Check = Check::new("guide.lost-chunks", Measure::Own("lost_chunks"), Threshold::AtMost(0));
const STORED: Check = Check::new("guide.stored_mb", Measure::Own("stored_mb"), Threshold::None);
const QUICK_RECOVERY: Check =
    Check::new("guide.recovery_ms", Measure::Own("recovery_ms"), Threshold::AtMost(1_800_000));

pub(super) const TOPIC: Topic = Topic {
    id: "storage",
    name: "guide.storage.name",
    settings: "servers=15 racks=3 chunks=300 bandwidth=100",
    replication: Some(("copies", 2)),
    candidates: &[
        ("guide.storage.one-rack", "chunk-store placement=one-rack"),
        ("guide.storage.random", "chunk-store placement=random"),
        ("guide.storage.serial", "chunk-store placement=racks repairs=1"),
        ("guide.storage.racks", "chunk-store placement=racks"),
    ],
    caveats: &[],
    trials: &[
        Trial::new("price", "guide.storage.price", STORED).running(100, &[]),
        Trial::new("pair", "guide.storage.pair", LOST.between(2_000, 2_600))
            .running(
                2_600,
                &[
                    (2_100, "crash n2 lose-disk"),
                    (2_100, "crash n3 lose-disk"),
                    (2_500, "restart n2"),
                    (2_500, "restart n3"),
                ],
            )
            .with_replicas(3),
        Trial::new("rack", "guide.storage.rack", LOST.between(4_400, 4_900)).running(
            4_900,
            &[
                (4_500, "crash n1 lose-disk"),
                (4_500, "crash n4 lose-disk"),
                (4_500, "crash n7 lose-disk"),
                (4_500, "crash n10 lose-disk"),
                (4_500, "crash n13 lose-disk"),
            ],
        ),
        Trial::new("quick", "guide.storage.quick", QUICK_RECOVERY.at(2_000))
            .running(2_000, &[(10, "crash n5 lose-disk"), (2_000, "restart n5")]),
    ],
    conflicts: &[],
    results: include_str!("results/storage.txt"),
};
