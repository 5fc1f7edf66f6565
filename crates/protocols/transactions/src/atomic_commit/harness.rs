//! Extends the test harness with transactions, for the commit protocols.
//!
//! A transaction's home node is the node that executes the transaction and replies to the client.

use super::Directive;
use super::costs::Costs;
use super::op::Transaction;
use super::site::{CommitProtocol, ExecutionConfig};
use consistory_kernel::{DiskOutcome, Edit, MS, MessageAction, MessageId, PPM, ProcessId};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::testing::{Run, scene_of};
use consistory_protocol_api::{ClientOp, Names};
use consistory_scene::Card;

pub(crate) trait CommitRun<P: CommitProtocol> {
    /// Creates a run of `nodes` nodes with a constant latency of 10 ms.
    fn with_nodes(nodes: u16, config: P::Config) -> Self;
    fn crash(&mut self, id: ProcessId);
    /// Submits a transaction from the first client to its home node.
    fn submit(&mut self, op: &str);
    /// Submits a transaction from `client` to its home node.
    fn submit_as(&mut self, client: ProcessId, op: &str);
    /// Duplicates the most recent message in flight, and holds the duplicate.
    fn hold_duplicate(&mut self) -> MessageId;
    /// Asserts that an abort reply is final.
    ///
    /// A transaction aborts because a participant is down. Then the participant and the home node restart, and a
    /// duplicate of the request arrives. The duplicate must not commit the transaction.
    fn assert_abort_is_final(self, context: &str);
    /// Returns a key's value. The node that stores it must be up.
    fn value(&self, key: &str) -> Option<i64>;
    /// Returns the costs of the last completed transaction.
    fn costs(&self) -> Costs;
    fn node_card(&self, id: u16) -> Card;
    /// Returns the labels of the log records on a node's card. Those that are not on disk are in brackets.
    fn log_labels(&self, id: u16) -> String;
    /// Asserts that no transaction is undecided, that the keys x and y have the same value, and that no property is
    /// violated.
    fn assert_settled(&self, context: &str);
}

impl<P: CommitProtocol> CommitRun<P> for Run<P> {
    fn with_nodes(nodes: u16, config: P::Config) -> Self {
        Self::with(|setup| {
            setup.nodes = nodes;
            setup.config = config;
        })
    }

    fn crash(&mut self, id: ProcessId) {
        self.apply(&Edit::Crash(id, DiskOutcome::Kept));
    }

    fn submit(&mut self, op: &str) {
        // The ids of the clients come after the ids of the nodes.
        let first_client = ProcessId(self.world.node_count());
        self.submit_as(first_client, op);
    }

    fn submit_as(&mut self, client: ProcessId, op: &str) {
        let op = Transaction::parse(op).expect(op);
        let home = execution_config(self).home(&op);
        self.apply(&Edit::invoke(client, op, Some(home)));
    }

    fn hold_duplicate(&mut self) -> MessageId {
        let newest_message =
            |run: &Self| run.world.flights().map(|flight| flight.id).max().expect("a message in flight");
        self.apply(&Edit::Message(newest_message(self), MessageAction::Duplicate));
        let copy = newest_message(self);
        self.apply(&Edit::Message(copy, MessageAction::Hold));
        copy
    }

    fn assert_abort_is_final(mut self, context: &str) {
        let op = "txn write x 1, write y 1";
        let execution = execution_config(&self);
        let home = execution.home(&Transaction::parse(op).expect(op));
        let participant = execution.placement.holder(Key::parse("y").expect("a key"));
        self.crash(participant);
        self.submit(op);
        let copy = self.hold_duplicate();
        self.run_for(2_000 * MS);
        assert_eq!(self.world.counters().operations_ok, 1, "{context}: the client has its reply");
        self.apply(&Edit::Restart(participant));
        self.crash(home);
        self.apply(&Edit::Restart(home));
        self.run_for(500 * MS);
        self.apply(&Edit::Message(copy, MessageAction::Release));
        self.run_for(2_000 * MS);
        // The condition "committed 1" means that at least one transaction has committed.
        assert!(!self.holds("committed 1"), "{context}");
        self.assert_settled(context);
        assert_eq!(self.value("x"), None, "{context}");
    }

    fn value(&self, key: &str) -> Option<i64> {
        let key = Key::parse(key).expect("a key");
        let holder = execution_config(self).placement.holder(key);
        P::site(self.world.node(holder).expect("the node is up")).store.value(key)
    }

    fn costs(&self) -> Costs {
        let (_, costs) = P::judge(self.world.monitor()).ledger.last().expect("a completed transaction");
        costs
    }

    fn node_card(&self, id: u16) -> Card {
        scene_of(&self.world).card(ProcessId(id)).expect("every node has a card").clone()
    }

    fn log_labels(&self, id: u16) -> String {
        let cells = self.node_card(id).strip.expect("every node has a log").cells;
        // In these logs, a cell is `committed` if its record is on disk.
        cells.into_iter().map(|cell| if cell.committed { cell.label } else { format!("({})", cell.label) }).collect()
    }

    fn assert_settled(&self, context: &str) {
        // The condition "quiet" means that no running node has an undecided transaction.
        assert!(self.holds("quiet"), "{context}");
        assert_eq!(self.value("x"), self.value("y"), "{context}");
        assert!(self.world.violations().is_empty(), "{context}: {:?}", self.world.violations());
    }
}

/// Returns the settings that say where a run stores its keys and executes its transactions.
fn execution_config<P: CommitProtocol>(run: &Run<P>) -> ExecutionConfig {
    P::terms(run.world.config(), run.world.node_count())
}

/// Asserts that a transaction takes effect once although the network duplicates every message.
pub(crate) fn assert_executed_once<P: CommitProtocol>(config: P::Config) {
    let mut setup = P::defaults();
    setup.config = config;
    // The probability is in parts per million, so this is 100%.
    setup.network.duplicate = PPM;
    let mut run = Run::new(&setup);
    run.submit("txn add x 1, add y 1");
    run.run_until(1_500 * MS);
    let context = format!("{:?}", setup.config);
    run.assert_settled(&context);
    assert_eq!(run.value("x"), Some(1), "{context}");
}

/// Asserts that `vote rm2 no` is parsed and printed, and aborts the first transaction but not the second.
pub(crate) fn assert_vote_no_aborts_once<P: CommitProtocol>() {
    let node_count = 4;
    let parse = |arguments: &[&str]| (P::DIRECTIVES.parse)("vote", arguments, Names::plain(node_count));
    assert_eq!(parse(&["no"]), Some(Directive::VoteNo));
    assert_eq!(parse(&["yes"]), None);
    assert_eq!(parse(&[]), None);
    assert_eq!((P::DIRECTIVES.text)(&Directive::VoteNo), ("vote", "no".to_owned()));
    let mut setup = P::defaults();
    let rm2 = ProcessId(2);
    setup.directives.push((rm2, Directive::VoteNo));
    let mut run = Run::new(&setup);
    run.submit("txn write x 1, write y 1");
    run.run_until(300 * MS);
    assert!(run.holds("aborted 1") && !run.holds("committed 1"));
    run.submit("txn write x 2, write y 2");
    run.run_until(600 * MS);
    assert_eq!((run.value("x"), run.value("y")), (Some(2), Some(2)));
}

/// Returns a transaction that writes one key at each of `participants` participants.
pub(crate) fn writes(participants: u16) -> String {
    let keys = ["x", "y", "z", "u", "v"].iter().take(usize::from(participants));
    let actions: Vec<String> = keys.map(|key| format!("write {key} 1")).collect();
    format!("txn {}", actions.join(", "))
}
