//! Tests free play and play by hand.

use super::sandbox::{SCRIPT, act, open_text, wait};
use consistory_kernel::{Edit, Fault, MS, PlayMode};
use consistory_session::narration::steps_until;
use consistory_session::sandbox::Takeover;
use consistory_session::{EditCommand, LiveRun, Overrides, Session, Source, ViewState, codec, open_run};
use consistory_testing::open_address;

const THREE_SERVERS: &str = "protocol raft\nset nodes=3 clients=1 latency=const:10ms\nplay by-hand\n";

/// Returns the sender and the receiver of each stack of waiting messages.
fn waiting(run: &LiveRun) -> Vec<(u16, u16)> {
    run.choices().stacks.iter().filter_map(|stack| Some((stack.from.0, stack.to?.0))).collect()
}

#[test]
fn by_hand_nothing_happens_until_it_is_chosen() {
    let mut run = open_text(THREE_SERVERS);
    let steps = run.step();
    wait(&mut run, 5_000);
    assert_eq!((run.step(), waiting(&run)), (steps, vec![]));

    act(&mut run, "fire n2 election");
    assert_eq!(waiting(&run), [(1, 0), (1, 2)]);
    act(&mut run, "deliver n2 -> n3");
    assert_eq!(waiting(&run), [(1, 0), (2, 1)]);
    act(&mut run, "drop n2 -> n1");
    assert_eq!(waiting(&run), [(2, 1)]);
}

#[test]
fn waiting_is_a_fault_only_once_the_latest_arrival_has_passed() {
    let is_late = |run: &LiveRun| run.timeline().world().faults().contains(Fault::Message);
    let mut run = open_text(THREE_SERVERS);
    for decision in ["fire n1 election", "deliver n1 -> n3", "deliver n1 -> n2"] {
        act(&mut run, decision);
    }
    assert!(!is_late(&run), "both requests arrive after 10 ms, in either order");
    act(&mut run, "deliver n2 -> n1");
    assert!(!is_late(&run));
    act(&mut run, "deliver n1 -> n2");
    act(&mut run, "deliver n3 -> n1");
    assert!(is_late(&run), "n3's vote took 20 ms");
}

#[test]
fn a_timer_that_does_not_wait_is_refused() {
    for text in [format!("{THREE_SERVERS}fire n1 heartbeat"), "protocol raft\nfire n1 election".to_owned()] {
        let error = open_run(Source::Text(&text), &Overrides::default()).err().expect(&text);
        assert_eq!(error.line, u32::try_from(text.lines().count()).ok(), "{text}");
    }
}

/// The decisions of a common exam question. The second proposer must adopt the value that only one acceptor has.
#[test]
fn paxos_by_hand_adopts_a_value_that_one_acceptor_has_accepted() {
    let start = open_address("#/p/paxos").session.start_for_hand().expect("a run").expect("separate roles");
    let decisions = "play by-hand
        client c1 propose 7\ndeliver c1 -> p1
        deliver p1 -> a1\ndeliver p1 -> a2\ndrop p1 -> a3\ndeliver a1 -> p1\ndeliver a2 -> p1
        deliver p1 -> a1 Accept\ndrop p1 -> a2 Accept\ndrop p1 -> a3 Accept
        client c2 propose 8\ndeliver c2 -> p2
        deliver p2 -> a1\ndeliver p2 -> a3\ndeliver a1 -> p2 Promise\ndeliver a3 -> p2 Promise
        deliver p2 -> a1 Accept\ndeliver p2 -> a3 Accept\ndeliver a1 -> p2 Accepted\ndeliver a3 -> p2 Accepted
        deliver p2 -> c2\nexpect returned c2 7";
    let mut run = open_text(&format!("{}\n{decisions}", (&start as &dyn Session).scenario_text()));
    wait(&mut run, 1_000);
    assert_eq!(open_address(&run.link(ViewState::default(), codec())).session.digest(), run.digest());
    // After a shortcut, the caption prefers such a step to one about routine.
    let steps = steps_until(&run, run.now());
    let notable: Vec<_> = steps.iter().filter(|step| step.is_notable).collect();
    assert!((2..steps.len() / 2).contains(&notable.len()), "{} of {}", notable.len(), steps.len());
    assert!(notable.last().is_some_and(|step| run.names().name(step.change.process) == "c2"));
}

#[test]
fn free_play_drops_the_script_and_keeps_the_past() {
    let mut run = open_text(SCRIPT);
    let play = run.free_play();
    assert!(play.timeout.is_some_and(|timeout| (150 * MS..=300 * MS).contains(&timeout)), "{:?}", play.timeout);
    assert_eq!(play.workload(200 * MS).len(), 2, "one for each client");

    run.act(run.new_action(), Edit::Play(PlayMode::Free).into(), Takeover::Everything).expect("free play");
    assert_eq!((run.now(), run.play_mode()), (100 * MS, Some(PlayMode::Free)));
    wait(&mut run, 1_000);
    assert_eq!(run.timeline().edits().count(), 2, "the first timeout, and the switch");

    act(&mut run, "workload c1 write=1");
    assert!(run.free_play().workload(200 * MS).is_empty(), "a workload is running already");
}

#[test]
fn only_a_few_nodes_that_exchange_messages_are_played_by_hand() {
    for (setup, is_offered) in [("raft", true), ("isolation", false), ("chord\nset nodes=10", false)] {
        let run = open_text(&format!("protocol {setup}"));
        assert_eq!([PlayMode::ByHand, PlayMode::Free].map(|mode| run.offers(mode)), [is_offered, true], "{setup}");
    }
}

#[test]
fn the_next_statement_goes_to_a_running_node() {
    let run = open_text("protocol clocks\nset clients=0 scripted=on\ncrash n1\n");
    let command = run.next_request().expect("the protocol has statements").command;
    assert!(matches!(&command, EditCommand::Statement(text) if text == "event n2"), "{command:?}");
    assert!(open_text("protocol map-reduce\ncrash m\n").next_request().is_none(), "only the master takes jobs");
}

#[test]
fn a_hash_table_without_clients_proposes_one_lookup() {
    for protocol in ["chord", "kademlia"] {
        let request = open_text(&format!("protocol {protocol}\nset clients=0\n")).next_request();
        assert!(matches!(request.unwrap().command, EditCommand::Statement(text) if text == "lookups 1"), "{protocol}");
    }
}

#[test]
fn by_hand_no_message_is_offered_that_would_arrive_after_the_time_limit() {
    let sent_at = |time: &str| {
        let script = "protocol clocks\nset clients=0 scripted=on latency=const:10ms";
        let mut run = open_text(&format!("{script}\nat {time} play by-hand\ncursor {time}\n"));
        act(&mut run, "send n1 n2");
        waiting(&run)
    };
    assert_eq!((sent_at("3599.98s"), sent_at("3599.995s")), (vec![(0, 1)], vec![]));
}
