//! Key placement: a server joins, another leaves, and a third crashes.

use crate::guide::measure::{Check, Measure, Threshold};
use crate::guide::trial::{Topic, Trial};

/// An even share is 250 replicas, or 500 with two replicas of each key.
const MOVED: Check = Check::new("guide.moved", Measure::Own("moved"), Threshold::AtMost(600)).provided("placed");
const FULLEST: Check = Check::new("guide.fullest", Measure::Own("fullest"), Threshold::None);
const EVEN_SPREAD: Check = Check::new("guide.spread_permille", Measure::Own("spread_permille"), Threshold::AtMost(200));
const NO_LOST_KEYS: Check = Check::new("guide.lost-keys", Measure::Own("lost"), Threshold::AtMost(0));

pub(super) const TOPIC: Topic = Topic {
    id: "placement",
    name: "guide.placement.name",
    settings: "servers=9 spare=1 keys=2000",
    replication: Some(("replicas", 1)),
    candidates: &[
        ("guide.placement.modulo", "placement scheme=modulo"),
        ("guide.placement.ring", "placement scheme=ring points=1"),
        ("guide.placement.points", "placement scheme=ring points=200"),
        ("guide.placement.jump", "placement scheme=jump"),
        ("guide.placement.maglev", "placement scheme=maglev"),
        ("guide.placement.rendezvous", "placement scheme=rendezvous"),
    ],
    caveats: &[],
    trials: &[
        Trial::new("price", "guide.placement.price", FULLEST).running(100, &[]),
        Trial::new("grow", "guide.placement.grow", MOVED.at(400)).running(400, &[(10, "join n9")]),
        Trial::new("shrink", "guide.placement.shrink", MOVED.between(400, 800)).running(800, &[(410, "leave n2")]),
        Trial::new("even", "guide.placement.even", EVEN_SPREAD.provided("placed")).running(100, &[]),
        Trial::new("crash", "guide.placement.crash", NO_LOST_KEYS.provided("placed"))
            .running(1_400, &[(810, "crash n3")])
            .with_replicas(2),
    ],
    conflicts: &[],
    results: include_str!("results/placement.txt"),
};
