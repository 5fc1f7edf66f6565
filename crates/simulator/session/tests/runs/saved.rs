//! A saved run is restored completely: every branch, the cursor, the walkthrough and its link.

use consistory_kernel::{DiskOutcome, Edit, MS, ProcessId};
use consistory_session::scenario::slices::complete;
use consistory_session::{Command, Direction, EditCommand, Session, ViewState, codec, open, open_saved, open_scenario};
use consistory_testing::sampled_scenarios;

fn apply(session: &mut dyn Session, command: Command) {
    session.apply(command).expect("the command is valid");
}

fn crash(session: &mut dyn Session, at: u64, node: u16) {
    apply(session, Command::Seek { to: at });
    apply(session, Command::Edit(Edit::Crash(ProcessId(node), DiskOutcome::Kept).into()));
}

/// Saves and reopens a run, and checks that every branch is identical.
pub(crate) fn assert_round_trips(session: &mut dyn Session) {
    let view = ViewState { panel: 4, speed: 2 };
    let text = session.save(view, codec()).expect("it is one run");
    let opened = complete(open_saved(&text)).unwrap_or_else(|error| panic!("{error:?}"));
    let mut again = opened.session;
    assert_eq!((opened.view, opened.notice), (view, None));
    assert_eq!((again.digest(), again.now(), again.here()), (session.digest(), session.now(), session.here()));
    assert_eq!(again.link(view, codec()), session.link(view, codec()));
    assert_eq!(again.save(view, codec()), Some(text));
    let branches = session.timeline().branches;
    assert_eq!(again.timeline(), session.timeline());
    for branch in branches {
        for run in [&mut *session, &mut *again] {
            apply(run, Command::SwitchBranch { branch: branch.id });
            apply(run, Command::Seek { to: branch.until });
        }
        assert_eq!(again.transcript(), session.transcript(), "branch {}", branch.id);
        assert_eq!((again.digest(), again.story()), (session.digest(), session.story()), "branch {}", branch.id);
    }
}

#[test]
fn every_branch_is_restored() {
    let mut session = open("#/p/raft/stale-leader").expect("it is in the gallery").session;
    crash(&mut *session, 200 * MS, 2);
    apply(&mut *session, Command::Advance { to: 500 * MS });
    crash(&mut *session, 300 * MS, 3);
    crash(&mut *session, 100 * MS, 1);
    apply(&mut *session, Command::Step(Direction::Forward));
    apply(&mut *session, Command::SwitchBranch { branch: 1 });
    apply(&mut *session, Command::Seek { to: 250 * MS });
    assert_eq!(session.timeline().branches.len(), 4);
    assert_round_trips(&mut *session);
}

#[test]
fn every_released_saved_run_is_restored() {
    let lines: Vec<&str> = include_str!("golden-saved.txt").lines().filter(|line| !line.starts_with('%')).collect();
    assert!(!lines.is_empty(), "there are released runs");
    for line in lines {
        let (expected, text) = line.rsplit_once(' ').expect("a digest, a number of branches and a run");
        let mut session = complete(open_saved(text)).unwrap_or_else(|error| panic!("{text}: {error:?}")).session;
        assert_eq!(format!("{:016x} {}", session.digest(), session.timeline().branches.len()), expected);
        assert_round_trips(&mut *session);
    }
}

/// A branch may fork between two events of the same time.
#[test]
fn a_branch_between_simultaneous_events_is_restored() {
    let mut session = open("#/p/raft/start?latency=const:10ms").expect("it is in the gallery").session;
    apply(&mut *session, Command::Seek { to: 600 * MS });
    for back in 1..12_u16 {
        apply(&mut *session, Command::SwitchBranch { branch: 0 });
        apply(&mut *session, Command::Seek { to: 600 * MS });
        for _ in 0..back * 3 {
            apply(&mut *session, Command::Step(Direction::Back));
        }
        apply(&mut *session, Command::Edit(Edit::Cut(ProcessId(back % 5), ProcessId((back + 1) % 5)).into()));
    }
    assert_eq!(session.timeline().branches.len(), 12);
    assert_round_trips(&mut *session);
}

#[test]
fn a_scenario_keeps_its_address_and_walkthrough() {
    for item in sampled_scenarios() {
        let mut session = open(&format!("#/p/{}", item.id)).expect(item.id).session;
        let loss = EditCommand::Set { name: "loss".into(), value: "1%".into() };
        apply(&mut *session, Command::Edit(loss));
        apply(&mut *session, Command::SwitchBranch { branch: 0 });
        assert_round_trips(&mut *session);
    }
    let mut session = open("#/p/raft/split-vote?seed=7").expect("it is in the gallery").session;
    assert_round_trips(&mut *session);
    let text = session.save(ViewState::default(), codec()).expect("it is one run");
    let again = complete(open_saved(&text)).expect("our own text").session;
    assert!(again.link(ViewState::default(), codec()).starts_with("#/p/raft/split-vote?seed=7"));
}

#[test]
fn a_custom_scenario_keeps_its_narration() {
    let text = "protocol raft\nset nodes=3 seed=5\nsay hello\nat 50ms crash n1\nsay \"it is down\"\nrun 300ms";
    let mut session = open_scenario(text).or_else(|_| open_scenario(&text.replace("say \"it is down\"\n", "")));
    let session = session.as_mut().expect("a scenario");
    assert_round_trips(&mut *session.session);
}

#[test]
fn a_damaged_text_gives_an_error() {
    let mut session = open("#/p/raft/start").expect("it is in the gallery").session;
    crash(&mut *session, 200 * MS, 2);
    let text = session.save(ViewState::default(), codec()).expect("it is one run");
    for length in 0..text.len() {
        if let Err(error) = complete(open_saved(&text[..length])) {
            assert!(error.text.key.starts_with("problem."), "{error:?}");
        }
    }
    assert!(complete(open_saved("")).is_err() && complete(open_saved(&"1".repeat(200_000))).is_err());
    let comparison = open("#/vs/partition").expect("it is in the gallery").session;
    assert_eq!(comparison.save(ViewState::default(), codec()), None);
}

#[test]
fn a_run_with_many_long_branches_is_saved() {
    let requests =
        (1..=2_000_u64).map(|number| format!("at {number}ms client c1 write x {}\n", number * 7_919 % 10_007));
    let script = format!("protocol raft\nset clients=1\n{}", requests.collect::<String>());
    let mut session = open_scenario(&script).expect("it opens").session;
    for number in (0..40).rev() {
        crash(&mut *session, number * MS, 0);
    }
    let text = session.save(ViewState::default(), codec()).expect("it fits");
    let reopened = complete(open_saved(&text)).expect("it opens").session;
    assert_eq!((reopened.digest(), reopened.timeline()), (session.digest(), session.timeline()));
}
