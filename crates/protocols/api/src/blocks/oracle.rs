//! End-to-end checks for protocols that replicate a key-value [`Store`].

use crate::blocks::kv::{Key, Op, Reply, Store};
use crate::oracle::{FinalState, OracleError, require_history};
use crate::spec::{ClientOp, Spec};
use consistory_checks::{Model, Recorder};
use consistory_kernel::Set;

/// Requires that there is a replica and that all have the same state, and returns that state.
pub fn converged<'a>(mut stores: impl Iterator<Item = &'a Store>) -> Result<&'a Store, OracleError> {
    let first = stores.next().filter(|first| stores.all(|store| store == *first));
    first.ok_or(OracleError::Violated("convergence of the replicas"))
}

/// Requires that the client operations are linearizable, in an order that ends in the state of `store`.
pub fn require_linearizable<P: Spec<Op = Op>>(state: &FinalState<'_, P>, store: &Store) -> Result<(), OracleError> {
    require_ending_in(state.record(|_| true), used_keys(state), store)
}

/// Like [`require_linearizable`], but disregards the clients' reads.
pub fn require_linearizable_updates<P: Spec<Op = Op>>(
    state: &FinalState<'_, P>,
    store: &Store,
) -> Result<(), OracleError> {
    require_ending_in(state.record(|op| !matches!(op, Op::Read(_))), used_keys(state), store)
}

/// Like [`require_linearizable`], for a leader that serves reads under a lease. If only the reads are inconsistent and
/// the run has had clock faults, it is excused.
pub fn require_linearizable_with_leases<P: Spec<Op = Op>>(
    state: &FinalState<'_, P>,
    store: &Store,
) -> Result<(), OracleError> {
    match require_linearizable(state, store) {
        Err(OracleError::Violated(_)) if state.had_clock_faults() => {
            require_linearizable_updates(state, store)?;
            Err(OracleError::Excused("a lease read is not linearizable, which clock faults can cause"))
        }
        verdict => verdict,
    }
}

fn used_keys<P: Spec<Op = Op>>(state: &FinalState<'_, P>) -> impl Iterator<Item = Key> {
    state.operations().into_iter().map(|operation| operation.op.key())
}

/// Requires that the recorded operations, followed by a read of each used or stored key from `store`, are linearizable.
pub fn require_ending_in(
    mut recorder: Recorder,
    used: impl Iterator<Item = Key>,
    store: &Store,
) -> Result<(), OracleError> {
    let keys: Set<Key> = used.chain(store.values().map(|(key, _)| key)).collect();
    for &key in keys.iter() {
        let value = store.values().find(|(stored, _)| *stored == key).map(|(_, value)| value.clone());
        let (name, call) = Op::Read(key).call();
        let returned = Op::returned(&Reply::Read(value)).expect("a read is never rejected");
        let read = recorder.invoke(0, name, call, u64::MAX).and_then(|()| recorder.succeed(0, returned, u64::MAX));
        read.expect("no client is process 0");
    }
    let requirement = "linearizability of the operations and the final state";
    require_history::<Op>(&recorder.history(), Model::Linearizable, requirement)
}

#[cfg(test)]
mod tests {
    use super::{converged, require_ending_in};
    use crate::blocks::kv::{Key, Op, Reply, Store};
    use crate::oracle::OracleError;
    use crate::spec::ClientOp;
    use consistory_checks::Recorder;

    fn store(op: &str) -> Store {
        let mut store = Store::default();
        store.execute(Op::parse(op).expect(op));
        store
    }

    /// Checks two writes of `x` against a final state. The second overlaps the first, or follows it.
    fn check_two_writes(are_concurrent: bool, last: &str) -> Result<(), OracleError> {
        let mut recorder = Recorder::default();
        for process in if are_concurrent { [1, 2, 1, 2] } else { [1, 1, 2, 2] } {
            let (key, call) = Op::parse(&format!("write x {process}")).expect("a write").call();
            let result = match recorder.pending(process) {
                None => recorder.invoke(process, key, call, 0),
                Some(_) => recorder.succeed(process, Op::returned(&Reply::Written).expect("a result"), 0),
            };
            result.expect("the events alternate");
        }
        require_ending_in(recorder, Key::parse("x").into_iter(), &store(last))
    }

    #[test]
    fn the_final_state_must_follow_from_the_operations() {
        assert_eq!(check_two_writes(false, "write x 2"), Ok(()));
        for wrong in ["write x 1", "write x 3", "read x"] {
            assert!(matches!(check_two_writes(false, wrong), Err(OracleError::Violated(_))), "{wrong}");
        }
        assert_eq!(check_two_writes(true, "write x 1"), Ok(()));
    }

    #[test]
    fn replicas_must_exist_and_be_equal() {
        let one = store("write x 1");
        let other = store("write x 2");
        assert_eq!(converged([&one, &one].into_iter()), Ok(&one));
        assert!(converged([&one, &one, &other].into_iter()).is_err() && converged([].into_iter()).is_err());
    }
}
