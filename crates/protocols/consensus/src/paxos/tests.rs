//! Paxos on the simulator. Random faults and mutants are tested in `crates/tools/lab`.

use super::message::{Message, Vote};
use super::properties::{AGREEMENT, CHOSEN_IS_KEPT, PROMISE_KEPT};
use super::roles::{Quorums, Roles};
use super::{Backoff, Config, Learning, Paxos, Placement};
use crate::ballot::Ballot;
use crate::single_value::{Proposal, Propose};
use consistory_kernel::{ClientPolicy, DiskOutcome, Edit, MS, MessageAction, NodeSet, Payload, ProcessId, Protocol};
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::testing::scene_of;
use consistory_protocol_api::testing::{N1, N2, N3, Run};
use consistory_protocol_api::{ClientOp, Spec};

/// The kind of [`Message::Accept`].
const ACCEPT: Option<u8> = Some(2);

/// Starts `nodes` nodes with all roles and a latency of 10 ms.
fn start(nodes: u16) -> Run<Paxos> {
    start_with(nodes, |_| {})
}

fn start_with(nodes: u16, configure: impl FnOnce(&mut Config)) -> Run<Paxos> {
    Run::<Paxos>::with(|setup| {
        setup.nodes = nodes;
        configure(&mut setup.config);
    })
}

trait PaxosRun {
    /// Has a client, numbered from 0, propose `value` at a node.
    fn propose(&mut self, client: u16, at: ProcessId, value: i64);
    fn drop_accept(&mut self, from: ProcessId, to: ProcessId);
    fn bounce(&mut self, node: ProcessId);
    /// Returns the value that each node has learned.
    fn learned(&self) -> Vec<Option<i64>>;
    fn chosen(&self) -> Option<i64>;
}

impl PaxosRun for Run<Paxos> {
    fn propose(&mut self, client: u16, at: ProcessId, value: i64) {
        let client = ProcessId(self.world.node_count() + client);
        self.apply(&Edit::invoke(client, Propose(value), Some(at)));
    }

    fn drop_accept(&mut self, from: ProcessId, to: ProcessId) {
        self.apply(&Edit::NextMessage { from, to, kind: ACCEPT, act: MessageAction::Drop });
    }

    fn bounce(&mut self, node: ProcessId) {
        self.apply(&Edit::Crash(node, DiskOutcome::Kept));
        self.apply(&Edit::Restart(node));
    }

    fn learned(&self) -> Vec<Option<i64>> {
        let ids = (0..self.world.node_count()).map(ProcessId);
        ids.map(|id| self.world.node(id)?.learner.decided.map(|value| value.value)).collect()
    }

    fn chosen(&self) -> Option<i64> {
        self.world.monitor().chosen.map(|chosen| chosen.value.value)
    }
}

/// Request at 10 ms, accepted at 40 ms, learned at 50 ms.
#[test]
fn a_value_is_chosen_in_one_round_and_learned_after_four_delays() {
    for nodes in [1, 2, 3, 5] {
        let mut run = start(nodes);
        run.propose(0, N1, 7);
        run.run_for(100 * MS);
        assert_eq!(run.chosen(), Some(7));
        assert_eq!(run.learned(), vec![Some(7); usize::from(nodes)]);
        let delays = if nodes == 1 { 0 } else { 4 };
        assert_eq!(run.samples("message_delays"), [delays]);
        assert_eq!(run.samples("ballots"), [1]);
        assert_eq!(run.world.counters().operations_ok, 1);
        assert!(run.violations().is_empty());
    }
}

#[test]
fn each_promise_and_acceptance_is_one_forced_write() {
    let mut run = start(5);
    let boots = run.world.counters().forced_writes;
    run.propose(0, N1, 7);
    run.run_for(100 * MS);
    assert_eq!(run.world.counters().forced_writes - boots, 1 + 5 + 5);
}

#[test]
fn a_distinguished_learner_costs_one_delay_and_saves_messages() {
    let messages = |learning| {
        let mut run = start_with(5, |config| config.learning = learning);
        run.propose(0, N2, 7);
        run.run_for(100 * MS);
        assert_eq!(run.learned(), [Some(7); 5]);
        (run.world.counters().messages, run.samples("message_delays"))
    };
    let (to_all, delays) = messages(Learning::All);
    assert_eq!(delays, [4]);
    let (to_one, delays) = messages(Learning::Distinguished);
    assert_eq!(delays, [5]);
    assert!(to_one < to_all, "{to_one} messages, not fewer than {to_all}");
}

/// n1 crashes after a quorum has accepted its value, but before any node has learned it.
#[test]
fn the_next_proposer_adopts_what_may_be_chosen() {
    let mut run = start(5);
    run.propose(0, N1, 1);
    run.run_for(40 * MS);
    assert_eq!((run.chosen(), run.holds("decided any")), (Some(1), false));
    run.apply(&Edit::Crash(N1, DiskOutcome::Kept));
    run.apply(&Edit::Partition((1..5).map(|id| vec![ProcessId(id)]).collect()));
    run.run_for(15 * MS);
    run.apply(&Edit::Heal);
    run.propose(1, ProcessId(4), 2);
    run.run_for(100 * MS);
    assert_eq!(run.learned(), [None, Some(1), Some(1), Some(1), Some(1)]);
    assert!(run.holds("accepted n5 1"));
    run.apply(&Edit::Restart(N1));
    run.run_for(1_000 * MS);
    assert_eq!(run.learned(), [Some(1); 5]);
    assert!(Paxos::eventually(&run.world, usize::from(super::properties::TERMINATION)));
    assert!(run.violations().is_empty());
}

/// Runs the duelling proposers of the scenarios for longer.
#[test]
fn fixed_backoff_can_livelock_and_random_backoff_does_not() {
    let duel = |backoff| {
        let mut run = start_with(6, |config| {
            config.placement = Placement::Apart;
            config.learners = 1;
            config.retry = (36 * MS, 72 * MS);
            config.backoff = backoff;
        });
        run.propose(0, N1, 1);
        run.run_for(18 * MS);
        run.propose(1, N2, 2);
        run.run_for(3_000 * MS);
        run
    };
    let run = duel(Backoff::Fixed);
    assert_eq!(run.chosen(), None);
    assert!(run.holds("round 80"), "{:?}", run.samples("ballots"));
    let run = duel(Backoff::Random);
    assert!(run.chosen().is_some() && run.holds("decided all"));
    assert!(run.violations().is_empty());
}

/// Only n1 has accepted its own proposal of 1. n2 promises n3's ballot, and restarts before n1's proposal arrives.
fn with_a_late_proposal(mutants: u32) -> Run<Paxos> {
    let mut run = Run::<Paxos>::with(|setup| {
        setup.nodes = 3;
        setup.mutants = mutants;
    });
    run.apply(&Edit::NextMessage { from: N1, to: N2, kind: ACCEPT, act: MessageAction::Hold });
    run.propose(0, N1, 1);
    run.run_for(25 * MS);
    run.apply(&Edit::Cut(N1, N3));
    run.run_for(5 * MS);
    run.propose(1, N3, 2);
    run.run_for(20 * MS);
    assert!(run.holds("promised n2 2"));
    run.bounce(N2);
    run.apply(&Edit::NextMessage { from: N1, to: N2, kind: ACCEPT, act: MessageAction::Release });
    run.run_for(60 * MS);
    run
}

#[test]
fn a_promise_survives_a_restart() {
    let run = with_a_late_proposal(0);
    assert_eq!(run.chosen(), Some(2));
    assert!(run.violations().is_empty());
}

#[test]
fn a_volatile_promise_is_lost_on_restart() {
    let run = with_a_late_proposal(1 << u8::from(super::Mutant::ForgetPromise));
    assert_eq!(run.violations(), [AGREEMENT, PROMISE_KEPT, CHOSEN_IS_KEPT]);
}

/// With a phase 1 quorum of one, a proposer promises and accepts in a single step, which a crash during the write
/// undoes.
#[test]
fn a_crash_during_the_write_undoes_the_acceptance() {
    let mut run = start_with(3, |config| (config.phase1_quorum, config.phase2_quorum) = (1, 3));
    run.apply(&Edit::SlowDisk(N1, 50 * MS));
    run.propose(0, N1, 1);
    run.run_for(20 * MS);
    assert!(run.holds("accepted n1 1"));
    run.apply(&Edit::Crash(N1, DiskOutcome::Kept));
    run.apply(&Edit::SlowDisk(N1, 0));
    run.apply(&Edit::Restart(N1));
    run.propose(1, N1, 2);
    run.run_for(200 * MS);
    assert_eq!(run.chosen(), Some(2));
    assert_eq!(run.learned(), [Some(2); 3]);
    assert!(run.violations().is_empty());
}

/// All acceptors have accepted, but every `Accepted` is lost and the proposer has crashed.
#[test]
fn learners_poll_when_notifications_are_lost() {
    let mut run = start(5);
    run.propose(0, N1, 7);
    run.run_for(40 * MS);
    run.apply(&Edit::Partition((0..5).map(|id| vec![ProcessId(id)]).collect()));
    run.run_for(15 * MS);
    run.apply(&Edit::Crash(N1, DiskOutcome::Kept));
    run.apply(&Edit::Heal);
    assert_eq!(run.learned(), [None; 5]);
    run.run_for(900 * MS);
    assert_eq!(run.learned(), [None, Some(7), Some(7), Some(7), Some(7)]);
    assert_eq!(run.samples("ballots"), [1], "no second ballot was needed");
}

/// Only n1 has accepted, in its own ballot, and no proposer is active: n1 starts a ballot to learn the outcome.
#[test]
fn an_inconclusive_poll_triggers_a_proposal() {
    let mut run = Run::<Paxos>::with(|setup| {
        setup.nodes = 3;
        setup.policy = ClientPolicy { retry_after: 60_000 * MS, give_up_after: 60_000 * MS };
    });
    run.drop_accept(N1, N2);
    run.drop_accept(N1, N3);
    run.propose(0, N1, 7);
    run.run_for(35 * MS);
    run.bounce(N1);
    assert_eq!(run.chosen(), None);
    run.run_for(3_000 * MS);
    assert_eq!((run.chosen(), run.learned()), (Some(7), vec![Some(7); 3]));
    assert!(run.violations().is_empty());
}

#[test]
fn a_cluster_with_nothing_to_decide_becomes_idle() {
    let mut run = start(3);
    run.bounce(N2);
    run.run_for(5_000 * MS);
    assert!(run.world.timers(N2).is_empty());
    assert!(run.world.next_time().is_none());
    let has_terminated = Paxos::eventually(&run.world, usize::from(super::properties::TERMINATION));
    assert!(!has_terminated, "no node has decided");
}

#[test]
fn lost_and_duplicated_messages_are_tolerated() {
    for seed in 1..=20 {
        let mut setup = Paxos::defaults();
        setup.seed = seed;
        setup.network.loss = 300_000;
        setup.network.duplicate = 300_000;
        let mut run = Run::new(&setup);
        run.propose(0, N1, 1);
        run.propose(1, N3, 2);
        run.run_for(20_000 * MS);
        assert!(run.holds("decided all"), "seed {seed}: {:?}", run.learned());
        assert!(run.violations().is_empty(), "seed {seed}");
    }
}

#[test]
fn every_role_has_a_node() {
    let roles = |nodes, proposers, learners| {
        let config = Config { placement: Placement::Apart, proposers, learners, ..Config::default() };
        let roles = Roles::new(nodes, &config);
        (roles.proposers().count(), roles.acceptors().count(), roles.learners().count())
    };
    assert_eq!(roles(6, 2, 1), (2, 3, 1));
    assert_eq!(roles(5, 4, 4), (3, 1, 1));
    assert_eq!(roles(4, 2, 4), (2, 1, 1));
    assert_eq!(roles(3, 1, 1), (1, 1, 1));
    assert_eq!(roles(2, 1, 1), (2, 2, 2), "two nodes have all roles");
    let names = Paxos::names(6, &Config { placement: Placement::Apart, ..Config::default() });
    let names: Vec<String> = (0..6).map(|id| names.name(ProcessId(id))).collect();
    assert_eq!(names, ["p1", "p2", "a1", "a2", "a3", "l1"]);
}

#[test]
fn quorums_intersect_if_they_add_up() {
    for (phase1, phase2, are_safe) in [(0, 0, true), (4, 2, true), (2, 4, true), (2, 3, false), (1, 0, false)] {
        let config = Config { phase1_quorum: phase1, phase2_quorum: phase2, ..Config::default() };
        let roles = Roles::new(5, &config);
        assert_eq!(Quorums::new(roles, &config).intersect(roles), are_safe, "{phase1}, {phase2}");
        assert!(!Quorums::too_small(roles).intersect(roles));
        let mut setup = Paxos::defaults();
        setup.config = config;
        assert_eq!(Paxos::promises(&setup), are_safe);
    }
}

#[test]
fn parameters_and_messages_are_described() {
    let mut config = Config::default();
    for parameter in Paxos::PARAMETERS {
        let setting = parameter.get(&config);
        assert!(parameter.kind.accepts(&setting), "{}", parameter.name);
        assert!(parameter.set(&mut config, &setting), "{}", parameter.name);
    }
    assert_eq!(config, Config::default());
    let value = Proposal { value: 7, client: ProcessId(5), serial: 1 };
    let ballot = Ballot { round: 1, proposer: N1 };
    let vote = Vote { ballot, value };
    let messages = [
        Message::Prepare { ballot },
        Message::Promise { ballot, accepted: Some(vote) },
        Message::Accept(vote),
        Message::Accepted(vote),
        Message::Nack { ballot, promised: ballot },
        Message::Ask,
        Message::Nothing,
        Message::Urge,
        Message::Chosen { value, known: NodeSet::single(ProcessId(0)) },
        Message::Forward { value },
        Message::Alive,
    ];
    let kinds: Vec<u8> = messages.iter().map(Message::kind).collect();
    assert!(kinds.iter().copied().eq(0..u8::try_from(Message::LOOKS.len()).expect("few kinds")));
    assert_eq!(Message::LOOKS[usize::from(ACCEPT.expect("a kind"))].name, "Accept");
    assert_eq!(Propose::FORMS.len(), 1);
}

#[test]
fn every_card_shows_what_is_chosen() {
    let mut run = start(5);
    run.propose(0, N1, 7);
    run.run_for(30 * MS);
    let dots =
        |run: &Run<Paxos>, id| scene_of(&run.world).card(id).expect("a card").dots.map(|dots| (dots.have, dots.quorum));
    assert_eq!(dots(&run, N1), Some((1, 3)), "its own acceptance");
    run.run_for(10 * MS);
    let shown = |field: &consistory_scene::Field| field.name.key == "paxos.field.chosen";
    let scene = scene_of(&run.world);
    assert!(scene.cards.iter().all(|card| card.fields.iter().any(shown)));
}
