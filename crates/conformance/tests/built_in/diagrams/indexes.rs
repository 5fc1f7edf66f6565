//! What the figure of a database index shows: its entries, the locks on them, and who waits for whom.
//!
//! `step(scenario, n, viewport)` lays out step n of a scenario's walkthrough. The keys of an index's items start with
//! `index/{table}/{index}/`. The scenario searches index 1 of table 0.

use super::{bounds, described, page, step, texts};
use consistory_kernel::MS;

const SCENARIO: &str = "isolation/gap-deadlock";

#[test]
fn a_gap_lock_lies_between_its_entries() {
    let (figure, _) = step(SCENARIO, 1, page(1440.0, 646.0));
    // The index has entries for the keys 10 and 20, and both transactions lock the gap between them.
    let names = texts(&figure, "index/0/1/entry");
    assert!(names[0].starts_with("10") && names[1].starts_with("20"), "{names:?}");
    let entries = bounds(&figure, "index/0/1/entry");
    let locks = bounds(&figure, "index/0/1/lock");
    assert_eq!(locks.len(), 2);
    for lock in locks {
        assert!(entries[0].centre.x < lock.left() && lock.right() < entries[1].centre.x, "{lock:?}");
    }
}

#[test]
fn a_wait_points_at_its_blocker_and_a_deadlock_has_both_waits() {
    let blockers = |time| {
        let text = described(SCENARIO, time);
        // A wait is described by a line such as `T1: … → T2`.
        let waits = text.lines().filter(|line| line.starts_with("T1: ") || line.starts_with("T2: "));
        waits.filter_map(|line| line.split_once(" → ")).map(|(_, blocker)| blocker.to_owned()).collect::<Vec<_>>()
    };
    // At first nobody waits. Then T1 waits for T2, and finally T2 also waits for T1.
    assert!(blockers(95 * MS).is_empty());
    assert_eq!(blockers(111 * MS), ["T2"]);
    assert_eq!(blockers(127 * MS), ["T2", "T1"]);
}
