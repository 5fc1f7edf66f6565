//! Tests a user's actions in a scripted run. An action drops the script's future edits that conflict with it.
//! Actions can also be removed and undone.

use consistory_kernel::{Edit, MS, MessageAction, ProcessId, Time};
use consistory_session::sandbox::{Revision, Takeover};
use consistory_session::scenario::statement;
use consistory_session::what_if::{Actions, Changes, Position, complete};
use consistory_session::{
    Command, EditCommand, LiveRun, Overrides, Session, Source, ViewState, codec, open_run, open_saved,
};
use consistory_testing::open_address;

/// A scenario that opens at 100 ms, when n1 is the leader. Two faults and two requests are still to come.
pub(super) const SCRIPT: &str = "protocol raft
    set nodes=3 clients=2 latency=const:10ms
    timeout n1
    at 200ms crash n3
    at 300ms client c1 write x 1
    at 400ms client c2 write y 1
    at 500ms restart n3
    cursor 100ms";

pub(super) fn open_text(text: &str) -> LiveRun {
    open_run(Source::Text(text), &Overrides::default()).expect(text).session
}

pub(super) fn act(run: &mut LiveRun, text: &str) {
    run.act(run.new_action(), EditCommand::Statement(text.to_owned()), Takeover::Conflicting).expect(text);
}

pub(super) fn wait(run: &mut LiveRun, milliseconds: Time) {
    run.apply(Command::Advance { to: run.now() + milliseconds * MS }).expect("time passes");
}

/// Returns the statements that the run's link executes, except for the initial `timeout`.
fn statements(run: &LiveRun) -> Vec<String> {
    let mut shared = open_address(&run.link(ViewState::default(), codec())).session;
    wait(&mut shared, 1_000);
    shared.timeline().edits().skip(1).map(|(.., edit)| statement(shared.setup(), edit)).collect()
}

/// The lengths of the parts of a run's action list.
#[derive(Debug, PartialEq)]
struct Counts {
    /// The user's actions.
    own: usize,
    /// The script's edits that are still to come.
    upcoming: usize,
    /// The script's edits that have been dropped.
    dropped: usize,
}

fn counts(run: &LiveRun) -> Counts {
    let list = run.action_list();
    Counts { own: list.own.len(), upcoming: list.upcoming.len(), dropped: list.dropped.len() }
}

#[test]
fn an_action_drops_the_scripted_faults_and_the_scripted_requests_of_its_client() {
    let mut run = open_text(SCRIPT);
    // The action list is empty until the user has acted.
    assert_eq!(counts(&run), Counts { own: 0, upcoming: 0, dropped: 0 });
    act(&mut run, "pause n2");
    assert_eq!(statements(&run), ["pause n2", "client c1 write x 1", "client c2 write y 1"]);
    act(&mut run, "client c1 read x");
    assert_eq!(statements(&run), ["pause n2", "client c1 read x", "client c2 write y 1"]);
    assert_eq!(counts(&run), Counts { own: 2, upcoming: 1, dropped: 3 });

    let saved =
        complete(open_saved(&run.save(ViewState::default(), codec()).expect("it is small"))).expect("it opens").session;
    assert_eq!(counts(saved.as_run().expect("a single run")), Counts { own: 2, upcoming: 1, dropped: 3 });
    let replayed = complete(Actions::of(&run).replay(&Changes::default().with("nodes", "5"), Position::of(&run)));
    assert_eq!(counts(&replayed.expect("it has five nodes").run), Counts { own: 2, upcoming: 1, dropped: 3 });
}

#[test]
fn changing_a_setting_keeps_the_script_and_a_full_takeover_drops_it() {
    let mut run = open_text(SCRIPT);
    let setting = EditCommand::Set { name: "loss".to_owned(), value: "1%".to_owned() };
    run.act(run.new_action(), setting, Takeover::Conflicting).expect("loss can change");
    assert_eq!(counts(&run), Counts { own: 1, upcoming: 4, dropped: 0 });
    run.act(run.new_action(), Edit::Heal.into(), Takeover::Everything).expect("healing applies");
    assert_eq!(counts(&run), Counts { own: 2, upcoming: 0, dropped: 4 });
}

#[test]
fn any_action_drops_the_scripts_later_changes_of_settings() {
    let script =
        "protocol raft\nat 200ms set loss=5%\nat 300ms set heartbeat=20ms\nat 400ms mutant vote-twice\ncursor 100ms";
    for action in ["crash n1", "client c1 write x 1", "set latency=const:5ms"] {
        let mut run = open_text(script);
        act(&mut run, action);
        assert_eq!(counts(&run), Counts { own: 1, upcoming: 0, dropped: 3 }, "{action}");
    }
}

#[test]
fn a_saved_run_keeps_the_list_of_actions_of_every_branch() {
    let mut run = open_text(SCRIPT);
    let crash_and_restart = run.new_action();
    for edit in ["crash n2", "restart n2"] {
        run.act(crash_and_restart, EditCommand::Statement(edit.to_owned()), Takeover::Conflicting).expect(edit);
    }
    run.revise(Revision::RestoreAll).expect("it replays");
    act(&mut run, "client c1 read x");
    let replayed = complete(Actions::of(&run).replay(&Changes::default().with("nodes", "5"), Position::of(&run)));
    let (with_client, _) = run.with_new_client(None).expect("there is room for a client");
    for mut run in [replayed.expect("it has five nodes").run, with_client, run] {
        assert_eq!(counts(&run).own, 2);
        wait(&mut run, 150);
        run.revise(run.action_list().own[1].removal).expect("it replays");
        let mut saved =
            complete(open_saved(&run.save(ViewState::default(), codec()).expect("it is small"))).expect("it opens");
        let saved = saved.session.as_run_mut().expect("a single run");
        for branch in run.timeline_outline().branches {
            let [before, after] = [&mut run, &mut *saved].map(|run| {
                run.apply(Command::SwitchBranch { branch: branch.id }).expect("it exists");
                run.apply(Command::Seek { to: 120 * MS }).expect("time passes");
                run.action_list()
            });
            assert_eq!(after, before, "branch {}", branch.id);
        }
    }
}

#[test]
fn restored_actions_happen_at_their_times_and_survive_further_actions() {
    let mut run = open_text(SCRIPT);
    act(&mut run, "pause n2");
    run.revise(Revision::DropAll).expect("it replays");
    assert_eq!(statements(&run), ["pause n2"]);
    wait(&mut run, 150);
    run.revise(Revision::RestoreAll).expect("it replays");
    act(&mut run, "resume n2");
    // This drops the next edit of the script, which is the write of c1.
    run.revise(run.action_list().upcoming[0].removal).expect("it replays");
    assert_eq!(statements(&run), ["pause n2", "crash n3", "resume n2", "client c2 write y 1", "restart n3"]);
}

#[test]
fn removing_an_action_gives_the_run_without_it() {
    let play = |actions: [Option<&str>; 3]| {
        let mut run = open_text(SCRIPT);
        for action in actions {
            if let Some(action) = action {
                act(&mut run, action);
            }
            wait(&mut run, 33);
        }
        run
    };
    let all = ["crash n2", "partition {n1}", "heal"].map(Some);
    for index in 0..all.len() {
        let mut run = play(all);
        run.revise(run.action_list().own[index].removal).expect("it replays");
        let mut others = all;
        others[index] = None;
        assert_eq!(run.digest(), play(others).digest(), "without {:?}", all[index]);
    }
}

#[test]
fn the_same_request_stays_held_when_an_earlier_action_is_removed() {
    let mut run = open_text(SCRIPT);
    act(&mut run, "client c1 write x 5");
    wait(&mut run, 90);
    act(&mut run, "client c2 write y 5");
    let request = run.scene().flights.last().expect("the request").id;
    run.act(run.new_action(), Edit::Message(request, MessageAction::Hold).into(), Takeover::Conflicting)
        .expect("it is in flight");
    wait(&mut run, 100);
    run.revise(run.action_list().own[0].removal).expect("it replays");
    let Some((.., Edit::Message(held, _))) = run.timeline().edits().last() else {
        panic!("the last edit should be the hold")
    };
    // Without c1's write, fewer messages have been sent, so c2's request has a different id.
    assert_ne!(*held, request);
    let c2 = ProcessId(4);
    assert_eq!(run.scene().flight(*held).map(|flight| flight.from), Some(c2));
}

#[test]
fn checkpoints_undo_and_redo_each_action() {
    let mut run = open_address("#/p/raft/stale-leader?t=100ms").session;
    let state = |run: &LiveRun| (run.digest(), run.now(), statements(run), counts(run), run.interrupted_at());
    let mut history = Vec::new();
    for (action, wait_ms) in [("crash n2", 0), ("crash n3", 40), ("client c1 write x 7", 300)] {
        history.push((run.checkpoint(), state(&run)));
        act(&mut run, action);
        wait(&mut run, wait_ms);
    }
    // The first pass undoes the actions, latest first, and takes a new checkpoint before each undo. The second pass
    // restores those new checkpoints, which redoes the actions.
    for pass in ["undo", "redo"] {
        for (checkpoint, expected) in std::mem::take(&mut history).into_iter().rev() {
            history.push((run.checkpoint(), state(&run)));
            run.restore(checkpoint);
            assert_eq!(state(&run), expected, "{pass}");
        }
    }
}

#[test]
fn a_new_client_is_on_the_chosen_side_even_if_the_partition_does_not_list_it() {
    let mut run = open_text(SCRIPT);
    act(&mut run, "partition {n1 c1}");
    wait(&mut run, 50);
    // Beside n1 (id 0), the client reaches only n1. Beside n3 (id 2), it reaches the unlisted nodes n2 and n3.
    for (beside, expected) in [(0, [true, false, false]), (2, [false, true, true])] {
        let (with_client, client) =
            run.with_new_client(Some(ProcessId(beside))).expect("a new client should not change the past");
        assert_eq!(
            [0, 1, 2].map(|node| with_client.timeline().world().network().can_reach(client, ProcessId(node))),
            expected
        );
        assert_eq!((with_client.now(), counts(&with_client)), (run.now(), counts(&run)));
    }
    // A run cannot have more than 64 clients.
    assert!(open_text("protocol raft\nset clients=64").with_new_client(None).is_none());
}

#[test]
fn a_suggested_write_has_a_new_value_and_a_suggested_partition_puts_the_leader_in_the_minority() {
    let mut run =
        open_text("protocol raft\nset nodes=5 clients=1 latency=const:10ms\ntimeout n2\nrun 100ms\ncursor 100ms");
    act(&mut run, "client c1 write x 1");
    assert_eq!(run.next_operation().as_deref(), Some("write x 2"));
    act(&mut run, "crash n5");
    let sides = run.leader_partition().expect("n2 leads");
    let names = sides.map(|side| side.iter().map(|id| run.names().name(*id)).collect::<Vec<_>>().join(" "));
    assert_eq!(names, ["n2 n5", "n1 n3 n4"]);
}
