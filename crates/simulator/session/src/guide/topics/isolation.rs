//! Isolation levels. Each requirement is a schedule of two transactions, with its own keys and period.

use crate::guide::measure::{Check, Measure, Threshold};
use crate::guide::trial::{Topic, Trial};

const NO_CYCLE: Check = Check::new("guide.cycles", Measure::Own("cycles"), Threshold::AtMost(0));
const ABORTS: Check = Check::new("guide.aborts", Measure::Own("aborts"), Threshold::None);
const WRITE_STORED: Check = Check::new("guide.write-stored", Measure::So("value w 1"), Threshold::Yes);

pub(super) const TOPIC: Topic = Topic {
    id: "isolation",
    name: "guide.isolation.name",
    settings: "latency=3ms..7ms",
    replication: None,
    candidates: &[
        ("guide.isolation.postgres-read-committed", "isolation engine=postgres level=read-committed"),
        ("guide.isolation.postgres-repeatable-read", "isolation engine=postgres level=repeatable-read"),
        ("guide.isolation.postgres-serializable", "isolation engine=postgres level=serializable"),
        ("guide.isolation.mysql-read-committed", "isolation engine=mysql level=read-committed"),
        ("guide.isolation.mysql-repeatable-read", "isolation engine=mysql level=repeatable-read"),
        ("guide.isolation.mysql-serializable", "isolation engine=mysql level=serializable"),
    ],
    caveats: &[
        ("guide.isolation.postgres-repeatable-read", "guide.caveat.aborts"),
        ("guide.isolation.postgres-serializable", "guide.caveat.aborts"),
        ("guide.isolation.mysql-repeatable-read", "guide.caveat.current-read"),
        ("guide.isolation.mysql-serializable", "guide.caveat.aborts"),
    ],
    trials: &[
        Trial::new("price", "guide.isolation.price", ABORTS).running(
            440,
            &[
                (0, "client c1 write z 0"),
                (20, "client c1 write u 0"),
                (40, "client c1 write v 0"),
                (60, "client c1 begin"),
                (80, "client c2 begin"),
                (100, "client c1 read z"),
                (120, "client c2 read z"),
                (140, "client c1 write z 1"),
                (160, "client c2 write z 2"),
                (180, "client c1 commit"),
                (200, "client c2 commit"),
                (220, "client c1 begin"),
                (240, "client c2 begin"),
                (260, "client c1 read v"),
                (280, "client c2 read u"),
                (300, "client c1 write u 1"),
                (320, "client c2 write v 1"),
                (340, "client c1 commit"),
                (360, "client c2 commit"),
            ],
        ),
        Trial::new("report", "guide.isolation.report", NO_CYCLE.at(240)).running(
            240,
            &[
                (0, "client c1 write x 50"),
                (20, "client c1 write y 50"),
                (40, "client c1 begin"),
                (60, "client c2 begin"),
                (80, "client c1 read x"),
                (100, "client c2 write x 20"),
                (120, "client c2 write y 80"),
                (140, "client c2 commit"),
                (160, "client c1 read y"),
                (180, "client c1 commit"),
            ],
        ),
        Trial::new("update", "guide.isolation.update", NO_CYCLE.between(250, 470)).running(
            470,
            &[
                (260, "client c1 write z 0"),
                (280, "client c1 begin"),
                (300, "client c2 begin"),
                (320, "client c1 read z"),
                (340, "client c2 read z"),
                (360, "client c1 write z 1"),
                (380, "client c2 write z 2"),
                (400, "client c1 commit"),
                (420, "client c2 commit"),
            ],
        ),
        Trial::new("skew", "guide.isolation.skew", NO_CYCLE.between(480, 720)).running(
            720,
            &[
                (490, "client c1 write u 0"),
                (510, "client c1 write v 0"),
                (530, "client c1 begin"),
                (550, "client c2 begin"),
                (570, "client c1 read v"),
                (590, "client c2 read u"),
                (610, "client c1 write u 1"),
                (630, "client c2 write v 1"),
                (650, "client c1 commit"),
                (670, "client c2 commit"),
            ],
        ),
        Trial::new("unblocked", "guide.isolation.unblocked", WRITE_STORED.at(820)).running(
            860,
            &[
                (730, "client c1 write w 0"),
                (750, "client c1 begin"),
                (770, "client c1 read w"),
                (790, "client c2 write w 1"),
                (830, "client c1 commit"),
            ],
        ),
    ],
    conflicts: &[],
    results: include_str!("results/isolation.txt"),
};
