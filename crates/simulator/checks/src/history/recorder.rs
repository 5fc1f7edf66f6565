//! A client history, and the recorder that builds it from a stream of events.

use super::timestamps;
use crate::eventual::last_reads::{LastReads, by_key};
use crate::{Call, CallOutcome, Operation, TransactionId, Value};
use std::collections::BTreeMap;

/// A client history, in invocation order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    operations: Vec<Operation>,
    aborted: Vec<Operation>,
    /// Whether events with equal timestamps are concurrent, although the positions may order them.
    has_ties: bool,
}

impl History {
    /// Returns the operations that took effect or may have.
    pub fn operations(&self) -> &[Operation] {
        &self.operations
    }

    /// Returns the operations that failed, in invocation order. Models do not order them, but reading a value written
    /// by an aborted transaction is an anomaly.
    pub fn aborted(&self) -> &[Operation] {
        &self.aborted
    }

    /// Returns the failed write whose value a read has returned, if no other operation can have written that value.
    pub fn failed_source(&self, read: &Operation) -> Option<&Operation> {
        let value = read.returned().filter(|_| read.call == Call::Read)?;
        let is_source = |other: &&Operation| {
            other.call.new_value() == Some(value) && other.key == read.key && other.invoked < read.ended
        };
        let mut sources = self.aborted.iter().filter(is_source);
        sources.next().filter(|_| sources.next().is_none() && !self.operations.iter().any(|other| is_source(&other)))
    }

    /// Returns the committed or aborted operation that `id` refers to.
    pub(crate) fn transaction(&self, id: TransactionId) -> &Operation {
        match id {
            TransactionId::Committed(index) => &self.operations[index],
            TransactionId::Aborted(index) => &self.aborted[index],
        }
    }

    /// Returns the id that an operation has in this history. The operation may come from a prefix of the history.
    pub(crate) fn id_of(&self, operation: &Operation) -> TransactionId {
        let index = |list: &[Operation]| list.binary_search_by_key(&operation.invoked, |other| other.invoked);
        let committed = index(&self.operations).map(TransactionId::Committed);
        committed.or_else(|_| index(&self.aborted).map(TransactionId::Aborted)).expect("it has been invoked")
    }

    /// Returns the history as it was after the event at `position`. Operations that end later have an unknown outcome.
    pub(crate) fn until(&self, position: u32) -> Self {
        let has_ended = |operation: &Operation| operation.ended <= position;
        let as_known_then = |operation: &Operation| {
            if has_ended(operation) {
                return operation.clone();
            }
            Operation { outcome: CallOutcome::Unknown, ended: u32::MAX, ended_at: None, ..operation.clone() }
        };
        let possible = self.operations.iter().chain(self.aborted.iter().filter(|operation| !has_ended(operation)));
        let mut operations: Vec<_> =
            possible.filter(|operation| operation.invoked <= position).map(as_known_then).collect();
        operations.sort_by_cached_key(|operation| operation.invoked);
        let aborted = self.aborted.iter().filter(|operation| has_ended(operation)).cloned().collect();
        Self { operations, aborted, has_ties: self.has_ties }
    }

    /// Returns a history of other `operations`, in invocation order, with the same aborted ones.
    pub(crate) fn with_operations(&self, operations: Vec<Operation>) -> Self {
        Self { operations, aborted: self.aborted.clone(), has_ties: self.has_ties }
    }

    /// Treats consecutive events of different processes that have equal timestamps as concurrent, whatever order they
    /// were recorded in. Returns whether that makes any operations overlap.
    pub fn make_ties_concurrent(&mut self) -> bool {
        self.has_ties |= timestamps::delay_completions(&mut self.operations);
        self.has_ties
    }

    /// Marks each process's last successful read of each object as final, if it began after the object's last
    /// acknowledged write; see [`Operation::is_final`].
    pub fn mark_last_reads_final(&mut self) {
        let objects = by_key(&self.operations).into_values();
        let reads = objects.flat_map(|operations| LastReads::new(&operations, self.has_ties).reads);
        let indices: Vec<usize> = reads.map(|(index, _)| index).collect();
        for index in indices {
            self.operations[index].is_final = true;
        }
    }

    pub(crate) fn has_ties(&self) -> bool {
        self.has_ties
    }

    /// Returns a copy in which all operations that share a timestamp overlap, even those of one process.
    pub(crate) fn with_ties_overlapping(&self) -> Self {
        let mut widened = Self { has_ties: false, ..self.clone() };
        timestamps::invoke_first(&mut widened.operations);
        widened
    }

    /// Returns a history of only the operations at `indices`, which must be sorted.
    pub(crate) fn only(&self, indices: &[usize]) -> Self {
        Self { operations: indices.iter().map(|index| self.operations[*index].clone()).collect(), ..Self::default() }
    }
}

/// An event could not be added to a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RecordError {
    /// The process invoked an operation while its previous one was pending.
    #[error("process {process} invokes an operation while its previous one is still pending")]
    StillWaiting {
        /// The process.
        process: u64,
    },
    /// The process has no pending operation to complete.
    #[error("process {process} completes an operation that it never invoked")]
    NothingInvoked {
        /// The process.
        process: u64,
    },
    /// The history has more events than a `u32` position can count.
    #[error("the history is too long")]
    TooLong,
}

/// Builds a history from invocations and completions, given in real-time order.
#[derive(Clone, Debug, Default)]
pub struct Recorder {
    operations: Vec<Option<Operation>>,
    aborted: Vec<Operation>,
    open: BTreeMap<u64, usize>,
    position: u32,
}

impl Recorder {
    /// Records that `process` invoked `call` on `key` at time `at`.
    pub fn invoke(&mut self, process: u64, key: Value, call: Call, at: u64) -> Result<(), RecordError> {
        if self.open.contains_key(&process) {
            return Err(RecordError::StillWaiting { process });
        }
        let invoked = self.next()?;
        self.open.insert(process, self.operations.len());
        let outcome = CallOutcome::Unknown;
        let ended = u32::MAX;
        let ended_at = None;
        let is_final = false;
        let operation = Operation { process, key, call, outcome, invoked, ended, invoked_at: at, ended_at, is_final };
        self.operations.push(Some(operation));
        Ok(())
    }

    /// Records that the pending operation of `process` took effect and returned `returned`.
    pub fn succeed(&mut self, process: u64, returned: Value, at: u64) -> Result<(), RecordError> {
        let ended = self.next()?;
        let index = self.end(process)?;
        if let Some(operation) = &mut self.operations[index] {
            operation.outcome = CallOutcome::Ok(returned);
            operation.ended = ended;
            operation.ended_at = Some(at);
        }
        Ok(())
    }

    /// Marks the pending operation of `process` as a final read; see [`Operation::is_final`]. Call it before completing
    /// the operation.
    pub fn mark_final(&mut self, process: u64) -> Result<(), RecordError> {
        let index = *self.open.get(&process).ok_or(RecordError::NothingInvoked { process })?;
        if let Some(operation) = &mut self.operations[index] {
            operation.is_final = true;
        }
        Ok(())
    }

    /// Records that the pending operation of `process` did not take effect: a write was rejected or a transaction
    /// aborted.
    pub fn fail(&mut self, process: u64, at: u64) -> Result<(), RecordError> {
        let ended = self.next()?;
        let index = self.end(process)?;
        let failed = self.operations[index].take();
        self.aborted.extend(failed.map(|operation| Operation { ended, ended_at: Some(at), ..operation }));
        Ok(())
    }

    /// Records that `process` gave up on its pending operation without learning the outcome.
    pub fn mark_unknown(&mut self, process: u64, at: u64) -> Result<(), RecordError> {
        self.next()?;
        let index = self.end(process)?;
        if let Some(operation) = &mut self.operations[index] {
            operation.ended_at = Some(at);
        }
        Ok(())
    }

    /// Returns the pending operation of `process`.
    pub fn pending(&self, process: u64) -> Option<&Operation> {
        self.operations.get(*self.open.get(&process)?)?.as_ref()
    }

    /// Returns the history so far. Pending operations have an unknown outcome.
    pub fn history(&self) -> History {
        let mut aborted = self.aborted.clone();
        aborted.sort_by_cached_key(|operation| operation.invoked);
        History { operations: self.operations.iter().flatten().cloned().collect(), aborted, has_ties: false }
    }

    fn next(&mut self) -> Result<u32, RecordError> {
        let position = self.position;
        self.position = position.checked_add(1).filter(|next| *next < u32::MAX).ok_or(RecordError::TooLong)?;
        Ok(position)
    }

    fn end(&mut self, process: u64) -> Result<usize, RecordError> {
        self.open.remove(&process).ok_or(RecordError::NothingInvoked { process })
    }
}
