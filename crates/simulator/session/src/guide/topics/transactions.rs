//! Atomic commit: a series of transfers between two accounts. The last can meet a partition and a coordinator crash at
//! once. Latencies vary, so that each fault strikes at different points of the protocol with different seeds.

use crate::guide::measure::{Check, Measure, Threshold};
use crate::guide::trial::{Step, Topic, Trial};
use consistory_checks::Model;

const SERIALIZABLE: Check = Check::new("guide.serializable", Measure::Explained(Model::Serializable), Threshold::Yes);
const DECIDED: Check = Check::new("guide.decided", Measure::So("quiet"), Threshold::Yes);
const NOTHING_BROKEN: Check = Check::new("guide.broken", Measure::Broken, Threshold::AtMost(0));

const OPEN_ACCOUNTS: Step = (0, "client c1 via tm txn write x 100, write y 0");
const TRANSFER: &str = "client c1 via tm txn add x -20, add y 20";

pub(super) const TOPIC: Topic = Topic {
    id: "transactions",
    name: "guide.transactions.name",
    settings: "clients=2 latency=8ms..12ms",
    replication: None,
    candidates: &[
        ("guide.transactions.two", "two-phase-commit"),
        ("guide.transactions.three", "three-phase-commit"),
        ("guide.transactions.paxos", "paxos-commit"),
        ("guide.transactions.saga", "saga"),
    ],
    caveats: &[
        ("guide.transactions.paxos", "guide.caveat.acceptors"),
        ("guide.transactions.saga", "guide.caveat.saga"),
    ],
    trials: &[
        Trial::new("price", "guide.transactions.price", Check::MESSAGES)
            .running(500, &[OPEN_ACCOUNTS, (200, TRANSFER)]),
        Trial::new("isolated", "guide.transactions.isolated", SERIALIZABLE).running(
            3_400,
            &[
                OPEN_ACCOUNTS,
                (200, TRANSFER),
                (205, "client c2 via tm txn read y, read x"),
                (3_200, "client c2 via tm txn read x, read y"),
            ],
        ),
        Trial::new("coordinator", "guide.transactions.coordinator", DECIDED)
            .running(6_500, &[OPEN_ACCOUNTS, (3_500, TRANSFER), (3_535, "crash tm")]),
        Trial::new("cut", "guide.transactions.cut", NOTHING_BROKEN.provided("quiet")).running(
            6_500,
            &[
                OPEN_ACCOUNTS,
                (1_400, TRANSFER),
                (1_470, "partition {tm rm1}"),
                (2_600, "heal"),
                (3_500, TRANSFER),
                (3_530, "partition {tm rm1}"),
                (4_500, "heal"),
            ],
        ),
        Trial::new("unlocked", "guide.transactions.unlocked", Check::ALL_ANSWERED.between(840, 950)).running(
            1_300,
            &[
                OPEN_ACCOUNTS,
                (800, TRANSFER),
                (815, "pause rm2"),
                (850, "client c2 via tm txn read x"),
                (960, "resume rm2"),
            ],
        ),
    ],
    conflicts: &[],
    results: include_str!("results/transactions.txt"),
};
