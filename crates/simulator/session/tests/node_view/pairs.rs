//! Runs that a node cannot tell apart.
//!
//! A pair is two runs that are shown side by side. Its viewer is the node whose views of them are compared.

use crate::{history, open, seek, translate};
use consistory_kernel::{Edit, MS, Time};
use consistory_scene::Text;
use consistory_session::comparison::{self, indistinguishable_pairs};
use consistory_session::node_view::Distinction;
use consistory_session::scenario::slices::complete;
use consistory_session::words::Language;
use consistory_session::{Command, LiveRun, Session, ViewState, codec};

/// Returns a sentence that says how a node can tell two runs apart at their current times. Returns `None` if the runs
/// look the same to the node.
fn distinction(runs: [&LiveRun; 2], node: &str) -> Option<String> {
    let histories = runs.map(|run| history(run, node));
    let names = [Text::plain("A"), Text::plain("B")];
    let distinction = Distinction::of([(&histories[0], runs[0]), (&histories[1], runs[1])], names.each_ref());
    distinction.is_possible.then(|| translate(runs[0], Language::English, &distinction.sentence))
}

/// Opens one of the built-in pairs, and moves to the given time. Returns the viewer's [`distinction`] of the two runs,
/// and the transcript of each run.
fn compare_pair_at(id: &str, milliseconds: Time) -> (Option<String>, [String; 2]) {
    let pair = complete(comparison::open(&format!("#/vs/{id}?t={milliseconds}ms"))).expect("the pair opens");
    let sessions = [0, 1].map(|index| pair.entries()[index].session.borrow());
    let runs = sessions.each_ref().map(|session| session.as_run().expect("a run"));
    (distinction(runs, pair.viewer().expect("it has a viewer")), runs.map(consistory_session::LiveRun::transcript))
}

#[test]
fn a_slow_peer_looks_crashed_until_its_next_heartbeat() {
    // The slow peer's next heartbeat arrives at 430 ms.
    let (before, transcripts) = compare_pair_at("slow-or-crashed", 429);
    assert_eq!(before, None);
    // In both runs, n1 declares at the same time that n2 has failed.
    assert!(transcripts.iter().all(|transcript| transcript.contains("303.232ms n1 heartbeats.declares other=n2")));
    let heartbeat = "n1 can tell them apart from 430ms on. Only in “B”, n1 receives “Heartbeat 3” from n2.";
    let (after, _) = compare_pair_at("slow-or-crashed", 435);
    assert_eq!(after.as_deref(), Some(heartbeat));
}

#[test]
fn a_sender_never_learns_whether_its_request_or_the_response_was_lost() {
    let (at_end, [lost_request, lost_response]) = compare_pair_at("lost-request-or-response", 180);
    assert_eq!(at_end, None);
    // The note `saga.does` says that the receiver executes the request. If the request was lost, the receiver executes
    // the retry at 140 ms. If the response was lost, the receiver executes only the first request, at 40 ms.
    assert!(lost_request.contains(" 140ms rm1 saga.does") && lost_response.contains(" 40ms rm1 saga.does"));
    assert!([lost_request, lost_response].iter().all(|transcript| transcript.matches("saga.does").count() == 1));
}

#[test]
fn a_blocked_participant_cannot_tell_a_coming_abort_from_a_coming_commit() {
    let (while_blocked, _) = compare_pair_at("blocked-participant", 600);
    assert_eq!(while_blocked, None);
    let (at_end, [undecided, decided]) = compare_pair_at("blocked-participant", 900);
    assert_eq!(
        at_end.as_deref(),
        Some("rm1 can tell them apart from 610ms on. Only in “B”, rm1 receives “commit” from tm.")
    );
    let learns = "rm1 transaction.learns txn=T1.1 from=tm outcome=transaction.outcome.";
    assert!(undecided.contains(&format!("{learns}abort")) && decided.contains(&format!("{learns}commit")));
}

#[test]
fn a_pair_keeps_its_address_and_walkthrough_until_it_is_edited() {
    for item in indistinguishable_pairs() {
        let address = format!("#/vs/{}?t=100ms", item.id);
        let mut pair = complete(comparison::open(&address)).expect("the pair opens");
        assert_eq!(pair.link(ViewState::default(), codec()), address);
        // `step_count` is the number of captions in the walkthrough. Each built-in pair has three.
        assert_eq!(pair.step_count(), 3);
        assert_eq!([pair.protocol()], item.protocols);
        pair.apply(Command::Edit(Edit::Pause(consistory_kernel::ProcessId(1)).into())).expect("it is running");
        let reopened = complete(comparison::open(&pair.link(ViewState::default(), codec()))).expect("the link opens");
        assert_eq!(reopened.digest(), pair.digest());
        assert_eq!(pair.step_count(), 0);
        // The two runs still have different names.
        assert_ne!(reopened.entries()[0].name, reopened.entries()[1].name);
    }
}

#[test]
fn a_random_draw_is_an_input() {
    // All nodes share one stream of random numbers. When n3 restarts, it draws an extra election timeout, so n2's next
    // draw differs.
    let start = "protocol raft\nset nodes=3 latency=const:10ms\ntimeout n1\n";
    let mut runs = ["", "at 5ms crash n3\nrestart n3\n"].map(|fault| open(&format!("{start}{fault}run 30ms")));
    let mut distinction_at = |time| {
        for run in &mut runs {
            seek(run, time);
        }
        distinction(runs.each_ref(), "n2")
    };
    assert_eq!(distinction_at(9 * MS), None);
    assert!(
        distinction_at(10 * MS)
            .is_some_and(|sentence| sentence.contains("from 10ms on, when it draws another random value"))
    );
}
