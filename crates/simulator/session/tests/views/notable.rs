//! Notable events are marked, labelled and reachable by jumps: commits, elections, lost writes and violations.

use consistory_kernel::{MS, MarkKind, ProcessId, StepId};
use consistory_scene::{CheckState, Severity, TimelineMark};
use consistory_session::{Command, Direction, Selection, Session, gallery, open, open_scenario};
use std::collections::BTreeMap;

fn play(fragment: &str, until: u64) -> Box<dyn Session> {
    let mut session = open(fragment).expect(fragment).session;
    session.apply(Command::Seek { to: until }).expect("a time of the run");
    session
}

fn marks(session: &dyn Session, kind: MarkKind) -> Vec<TimelineMark> {
    session.timeline().marks.into_iter().filter(|mark| mark.kind == kind).collect()
}

#[test]
fn every_protocol_marks_and_labels_its_commits() {
    let mut commits: BTreeMap<&str, usize> = BTreeMap::new();
    for item in gallery() {
        let session = play(&format!("#/p/{}", item.id), 400 * MS);
        *commits.entry(session.protocol()).or_default() += marks(&*session, MarkKind::Commit).len();
        for mark in session.timeline().marks {
            assert!(mark.says.key != "plain" || mark.kind == MarkKind::Client, "{}: {mark:?}", item.id);
        }
    }
    // Gossip has no commit point.
    assert_eq!(commits.remove("epidemics"), Some(0));
    assert!(commits.values().filter(|count| **count > 0).count() >= 10, "{commits:?}");
    for (id, count) in commits {
        let has_clients = consistory_protocols::spec_of(id).expect("it is registered").has_clients();
        assert!(count > 0 || !has_clients, "{id} has clients, but no scenario reaches `cx.mark(MarkKind::Commit, …)`");
    }
}

#[test]
fn the_next_notable_event_is_the_commit_after_the_election() {
    let mut session = play("#/p/raft/start", 0);
    let times = (0..3).map(|_| {
        session.apply(Command::Jump(Direction::Forward)).expect("something notable");
        session.now()
    });
    assert_eq!(times.collect::<Vec<_>>(), [170_175, 195_208, 221_729]);
}

#[test]
fn nearby_commits_share_a_mark() {
    let text = "protocol raft\nset seed=4\nat 1ms workload c1 write=1 every=5ms\nrun 20s";
    let session = open_scenario(text).expect("a scenario").session;
    let marks = marks(&*session, MarkKind::Commit);
    let all: u32 = marks.iter().map(|mark| 1 + mark.more).sum();
    assert!(marks.len() <= 130 && all > 300, "{} marks of {all} commits", marks.len());
}

#[test]
fn a_lost_write_is_a_loss() {
    let session = play("#/p/primary-backup/lost-write", 2_000 * MS);
    assert_eq!(session.lost_writes(), Some(1));
    let actual = marks(&*session, MarkKind::Loss);
    assert_eq!(actual.iter().map(|mark| mark.says.key).collect::<Vec<_>>(), ["kernel.writes_lost"]);
    let lost = session.checks().into_iter().find(|check| check.id == "write-lost").expect("a property");
    assert_eq!((lost.state, lost.harm), (CheckState::Reached, Some(Severity::Damage)));
    assert_eq!(play("#/p/primary-backup/failover", 2_000 * MS).lost_writes(), Some(0));
    assert_eq!(play("#/p/raft/leader-crash", 2_000 * MS).lost_writes(), Some(0));
}

#[test]
fn an_entry_shows_its_commit_time() {
    let mut session = play("#/p/raft/start", 230 * MS);
    let matrix = session.matrix().expect("a log");
    let cells: Vec<_> = matrix.rows.iter().map(|row| matrix.commit_of(&row.cells[0])).collect();
    // The leader knows that the entry is committed; the followers do not yet.
    assert_eq!(cells[3], Some((221_729, true)));
    assert_eq!(cells[0], Some((221_729, false)));
    let entry = session.inspect(Selection::Entry(ProcessId(3), 1)).expect("an entry");
    assert_eq!(entry.causes.iter().map(|line| line.text.key).collect::<Vec<_>>(), ["raft.committed"]);
    session.apply(Command::Seek { to: 215 * MS }).expect("a time of the run");
    let matrix = session.matrix().expect("a log");
    assert_eq!(matrix.commit_of(&matrix.rows[3].cells[0]), None);
}

#[test]
fn a_chain_of_causes_ends_at_a_timer() {
    let session = play("#/p/raft/start", 400 * MS);
    let steps = (0..session.step().0).map(StepId);
    for step in steps {
        let causes = session.inspect(Selection::Step(step)).expect("a step").causes;
        let timers = causes.iter().filter(|line| line.text.key == "feed.timer").count();
        assert!(timers <= 1, "{step:?}: {causes:?}");
        assert!(timers == 0 || causes.last().is_some_and(|line| line.text.key == "feed.timer"), "{step:?}: {causes:?}");
    }
}

#[test]
fn a_counterexample_lists_its_edits_milestones_and_violation() {
    let text = "protocol raft\nset nodes=3 seed=1 mutant=vote-twice latency=const:10ms\nat 1ms timeout n1\nat 1ms timeout n2\nrun 30ms";
    let mut session = open_scenario(text).expect("a scenario").session;
    session.apply(Command::Seek { to: 30 * MS }).expect("a time of the run");
    let actual: Vec<&str> = session.story().merged_lines().iter().map(|line| line.text.key).collect();
    let two = |key| [key, key];
    let expect = [two("edit.timeout"), two("raft.election"), two("raft.leader")].concat();
    assert_eq!(actual[..6], expect);
    assert!(actual[6..].contains(&"feed.broken"), "{actual:?}");
}

#[test]
fn a_walkthrough_says_where_its_list_of_edits_or_milestones_ends() {
    let keys = |writes: usize| {
        let text =
            format!("protocol raft\nset seed=1\nrun 1s\n{}run 1s", "client c1 write x 1\nrun 100ms\n".repeat(writes));
        let mut session = open_scenario(&text).expect("a scenario").session;
        session.apply(Command::Seek { to: 20_000 * MS }).expect("a time of the run");
        let story = session.story();
        [story.lines, story.turns].map(|lines| lines.last().expect("a line").text.key)
    };
    let notes = ["feed.more-edits", "feed.more-milestones"];
    assert_eq!(keys(120), notes);
    assert!(keys(20).iter().all(|key| !notes.contains(key)));
}
