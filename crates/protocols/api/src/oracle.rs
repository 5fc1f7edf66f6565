//! End-to-end oracles: checks of a finished run that do not use the protocol's monitor. See [`Spec::oracle`].

use crate::blocks::why::alive;
use crate::operations::ObservedTransaction;
use crate::{AnySetup, ClientOp, Spec};
use consistory_checks::{Budget, Case, History, Model, Recorder, Value, check_model};
use consistory_kernel::{
    Edit, FaultSet, Map, Moment, OperationEvent, OperationStage, Outcome, ProcessId, ReplyOf, StepId, World,
};

/// The reason why an oracle did not accept a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum OracleError {
    /// The run violates this requirement, named by a noun phrase such as "durability of acknowledged writes".
    #[error("{0} is violated")]
    Violated(&'static str),
    /// The run could not be checked, for this reason.
    #[error("not checked: {0}")]
    Excused(&'static str),
}

/// Returns [`OracleError::Violated`] with the name of a requirement unless it holds.
pub fn require(holds: bool, requirement: &'static str) -> Result<(), OracleError> {
    if holds { Ok(()) } else { Err(OracleError::Violated(requirement)) }
}

/// Requires that a history satisfies a consistency model. The run is excused if the checker cannot decide.
pub(crate) fn require_history<O: ClientOp>(
    history: &History,
    model: Model,
    requirement: &'static str,
) -> Result<(), OracleError> {
    let case = Case { history, object: O::OBJECT, initial: &O::OBJECT.initial() };
    match check_model(case, model, &mut Budget::default()).is_valid() {
        Some(is_valid) => require(is_valid, requirement),
        None => Err(OracleError::Excused("the consistency checker is undecided")),
    }
}

/// An operation as its client observed it.
#[derive(Clone, Debug)]
pub struct ClientOperation<P: Spec> {
    /// The client.
    pub client: ProcessId,
    /// The request.
    pub op: P::Op,
    /// The result. It is unknown if the operation timed out or is still pending.
    pub outcome: Outcome<ReplyOf<P>>,
    /// The step that invoked it.
    pub invoked: StepId,
    /// The step in which the client learned the result, or `None` if the result is unknown.
    pub completed: Option<StepId>,
    /// Whether it is one of the reads that follow the recovery from all faults.
    pub is_final: bool,
}

impl<P: Spec> ClientOperation<P> {
    /// Returns whether this operation completed before `other` was invoked.
    pub fn precedes(&self, other: &Self) -> bool {
        self.completed.is_some_and(|completed| completed <= other.invoked)
    }
}

/// The inputs of a run, and what its clients saw.
#[derive(Clone, Copy)]
pub struct RunRecord<'a> {
    setup: &'a AnySetup,
    edits: &'a [(Moment, Edit)],
    events: &'a [OperationEvent],
    recovered: StepId,
}

impl<'a> RunRecord<'a> {
    /// Creates a record. `recovered` is the step at which the final reads begin.
    pub fn new(
        setup: &'a AnySetup,
        edits: &'a [(Moment, Edit)],
        events: &'a [OperationEvent],
        recovered: StepId,
    ) -> Self {
        Self { setup, edits, events, recovered }
    }
}

/// What an oracle may inspect: the run's inputs, the results that clients saw, and the state of the nodes after recovery.
/// It gives no access to the monitor.
pub struct FinalState<'a, P: Spec> {
    world: &'a World<P>,
    run: RunRecord<'a>,
}

impl<'a, P: Spec> FinalState<'a, P> {
    /// Creates the view of the world that a run has led to.
    pub fn new(world: &'a World<P>, run: RunRecord<'a>) -> Self {
        Self { world, run }
    }

    /// Returns the parameters that the run started with.
    pub fn initial_config(&self) -> &'a P::Config {
        self.run.setup.config.downcast_ref().expect("the setup is the world's")
    }

    /// Returns whether a clock has drifted or jumped.
    pub fn had_clock_faults(&self) -> bool {
        self.run.edits.iter().any(|(_, edit)| match edit {
            Edit::Jump(..) => true,
            Edit::Skew(_, ppm) => *ppm != 0,
            _ => false,
        })
    }

    /// Returns the current parameters. Those that can change during a run are reset when faults are cleared.
    pub fn config(&self) -> &'a P::Config {
        self.world.config()
    }

    /// Returns the kinds of faults that have occurred.
    pub fn faults(&self) -> FaultSet {
        self.world.faults()
    }

    /// Returns the number of nodes, including those that are down.
    pub fn node_count(&self) -> u16 {
        self.world.node_count()
    }

    /// Returns a node's state, or `None` if it is down.
    pub fn node(&self, id: ProcessId) -> Option<&'a P::Node> {
        self.world.node(id)
    }

    /// Iterates over the nodes that are up.
    pub fn nodes(&self) -> impl Iterator<Item = (ProcessId, &'a P::Node)> + use<'a, P> {
        alive(self.world)
    }

    /// Returns the contents of a node's stable storage.
    pub fn disk(&self, id: ProcessId) -> Option<&'a P::Durable> {
        self.world.disk(id)
    }

    /// Returns all client operations, in the order of their invocation.
    pub fn operations(&self) -> Vec<ClientOperation<P>> {
        let mut operations = Vec::new();
        let mut pending = Map::new();
        for event in self.run.events {
            match &event.stage {
                OperationStage::Invoked(op) => {
                    pending.insert(event.client, operations.len());
                    operations.push(ClientOperation {
                        client: event.client,
                        op: op.get::<P::Op>().clone(),
                        outcome: Outcome::Unknown,
                        invoked: event.step,
                        completed: None,
                        is_final: event.step >= self.run.recovered,
                    });
                }
                OperationStage::Ended(Outcome::Unknown) => {}
                OperationStage::Ended(outcome) => {
                    if let Some(&index) = pending.get(&event.client) {
                        operations[index].outcome = outcome.typed();
                        operations[index].completed = Some(event.step);
                    }
                }
            }
        }
        operations
    }

    /// Requires that the client history satisfies a consistency model. The run is excused if the checker cannot decide.
    pub fn require_model(&self, model: Model) -> Result<(), OracleError> {
        require_history::<P::Op>(&self.history(), model, "the consistency model of the client history")
    }

    /// Returns the client history in the form that the consistency checkers take.
    pub fn history(&self) -> History {
        let Some(transactions) = (P::Op::OPTIONS.transactions)(&Vec::from_iter(self.run.events)) else {
            return self.record(|_| true).history();
        };
        let mut recorder = Recorder::default();
        for (event, transaction, outcome) in ObservedTransaction::boundaries(&transactions) {
            // Each transaction is a process of its own.
            let (process, time) = (transaction.events[0] as u64, self.run.events[event].time);
            let result = match outcome {
                None => recorder.invoke(process, Value::Nil, transaction.call(), time),
                Some(Outcome::Ok(reads)) => recorder.succeed(process, reads, time),
                Some(Outcome::Failed) => recorder.fail(process, time),
                Some(Outcome::Unknown) => recorder.mark_unknown(process, time),
            };
            result.expect("a transaction starts before it ends");
        }
        recorder.history()
    }

    /// Records the client operations that `is_included` selects. Process 0 remains unused.
    pub fn record(&self, is_included: impl Fn(&P::Op) -> bool) -> Recorder {
        let mut recorder = Recorder::default();
        // A client continues as a new process after an unknown outcome, because that operation may still take effect.
        let mut timeouts: Map<ProcessId, u64> = Map::new();
        for event in self.run.events {
            let timeouts = timeouts.entry(event.client).or_default();
            let process = *timeouts << u16::BITS | u64::from(event.client.0);
            let result = match &event.stage {
                OperationStage::Invoked(op) if !is_included(op.get()) => continue,
                OperationStage::Ended(_) if recorder.pending(process).is_none() => continue,
                OperationStage::Invoked(op) => {
                    let (key, call) = op.get::<P::Op>().call();
                    let invoked = recorder.invoke(process, key, call, event.time);
                    invoked.and_then(|()| {
                        if event.step < self.run.recovered { Ok(()) } else { recorder.mark_final(process) }
                    })
                }
                OperationStage::Ended(Outcome::Ok(reply)) => match P::Op::returned(reply.get()) {
                    Some(value) => recorder.succeed(process, value, event.time),
                    None => recorder.fail(process, event.time),
                },
                OperationStage::Ended(Outcome::Failed) => recorder.fail(process, event.time),
                OperationStage::Ended(Outcome::Unknown) => {
                    *timeouts += 1;
                    recorder.mark_unknown(process, event.time)
                }
            };
            result.expect("a client has one operation in progress at a time");
        }
        recorder
    }
}
