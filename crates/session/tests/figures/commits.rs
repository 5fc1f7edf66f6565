//! What the figures of atomic commit and sagas show.

use crate::readability::{page, step, texts};
use consistory_scene::Rect;
use consistory_scene::figure::Figure;

fn desktop(id: &str, number: usize) -> Figure {
    step(id, number, page(1440.0, 646.0)).0
}

fn bounds(figure: &Figure, prefix: &str) -> Vec<Rect> {
    figure.items().filter(|item| item.key.starts_with(prefix)).map(|item| item.bounds).collect()
}

#[test]
fn a_blocked_participant_says_what_it_needs() {
    for (id, number, key, expected) in [
        ("two-phase-commit/both-or-neither", 5, "state/2/Prepared", "blocked: needs tm"),
        ("two-phase-commit/cooperative-resolves", 1, "state/2/Prepared", "prepared"),
        ("three-phase-commit/total-failure", 3, "state/1/Committable", "blocked: needs rm2"),
        ("paxos-commit/votes-survive", 4, "state/1/Prepared", "prepared"),
        ("paxos-commit/majority-down", 3, "state/1/Prepared", "blocked: needs a majority"),
    ] {
        assert_eq!(texts(&desktop(id, number), key).pop().as_deref(), Some(expected), "{id}");
    }
}

#[test]
fn a_participant_is_blocked_only_while_the_coordinator_is_down() {
    let figure = desktop("two-phase-commit/both-or-neither", 6);
    assert_eq!(texts(&figure, "state/2/Prepared"), ["prepared", "blocked", "prepared"]);
    let blocked = bounds(&figure, "state/2/Prepared")[1];
    assert!((blocked.left() - bounds(&figure, "state/0/Crashed")[0].left()).abs() < 1.0);
}

#[test]
fn the_rounds_stay_in_view_after_a_long_wait() {
    let mut rounds = texts(&desktop("two-phase-commit/crash-after-votes", 4), "round/");
    rounds.reverse();
    assert_eq!(rounds, ["VoteReq", "yes", "DecisionReq", "abort"]);
}

#[test]
fn a_commit_shows_the_messages_and_forced_writes_that_its_caption_counts() {
    let figure = desktop("paxos-commit/commit", 6);
    assert_eq!(bounds(&figure, "trail/").len(), 14);
    assert_eq!(figure.items().filter(|item| item.key.contains("/record/")).count(), 5);
}

#[test]
fn the_acceptors_hold_the_votes() {
    let figure = desktop("paxos-commit/votes-survive", 4);
    assert_eq!(texts(&figure, "data/3/"), ["rm1 ✓", "rm2 ✓"]);
    assert_eq!(texts(&figure, "data/5/"), ["acceptor"]);
    assert!(figure.drawing.description.iter().any(|line| line == "majority: a1, a2"));
}

#[test]
fn a_saga_runs_from_left_to_right_in_the_order_of_its_steps() {
    let figure = desktop("saga/seen-and-undone", 4);
    assert_eq!(texts(&figure, "step/2"), ["step 1: y + 50 ✓"]);
    assert!(bounds(&figure, "step/2")[0].right() < bounds(&figure, "step/1")[0].left());
}

#[test]
fn what_a_reader_saw_is_at_the_step_that_it_saw() {
    let figure = desktop("saga/forward-and-back", 7);
    assert_eq!(texts(&figure, "seen/1"), ["c2 read x = 3"]);
    assert_eq!(texts(&figure, "seen/2").concat(), "");
}
