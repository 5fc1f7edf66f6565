//! The end-to-end check of a run: the history checker's verdict on the clients' transactions, and the final rows.

use super::catalog::ALL_COLUMNS;
use super::history::{cells, single_key};
use super::language::{Statement, Verb};
use super::short::Action;
use super::{DATABASE, Engine, Isolation, Level};
use consistory_checks::{self as checks, Call, Model, Operation, Value};
use consistory_kernel::{Map, Outcome};
use consistory_protocol_api::oracle::{FinalState, OracleError, require};

pub(super) fn check(state: &FinalState<'_, Isolation>) -> Result<(), OracleError> {
    let config = state.config();
    let mut weakest = config.effective(None);
    let mut has_deletion = false;
    for operation in state.operations() {
        match operation.op.statement {
            Statement::Begin(level) => weakest = weakest.min(config.effective(level)),
            Statement::SetLevel(_, level) => weakest = weakest.min(config.effective(Some(level))),
            Statement::Scan(ref scan) if !scan.action.is_read() => {
                has_deletion |= scan.action == Action::Delete;
                if operation.outcome == Outcome::Unknown
                    && (single_key(scan).is_none() || matches!(scan.action, Action::Add(_) | Action::Compute(_)))
                {
                    return Err(OracleError::Excused("the values that a statement wrote are unknown"));
                }
            }
            Statement::Query(ref query) if !matches!(query.verb, Verb::Select(_)) => {
                // An update of a key deletes the old one.
                has_deletion |= !matches!(query.verb, Verb::Insert(_));
                if operation.outcome == Outcome::Unknown {
                    return Err(OracleError::Excused("the values that a statement wrote are unknown"));
                }
            }
            _ => {}
        }
    }
    require_last_writes(state)?;
    state.require_model(match weakest {
        Level::Serializable => Model::Serializable,
        // PostgreSQL lets a transaction insert a key that a concurrent one has deleted, which snapshot isolation forbids.
        Level::RepeatableRead if config.engine == Engine::Postgres && !has_deletion => Model::SnapshotIsolation,
        Level::RepeatableRead | Level::ReadCommitted => Model::ReadCommitted,
        Level::ReadUncommitted => Model::ReadUncommitted,
    })
}

/// Requires that no committed write is lost: the stored value of its key must be the last write of a transaction that
/// ended after the writer began. The writer itself is such a transaction.
fn require_last_writes(state: &FinalState<'_, Isolation>) -> Result<(), OracleError> {
    let history = state.history();
    let mut stored = Map::new();
    if let Some(disk) = state.disk(DATABASE) {
        let catalog = disk.catalog(state.config());
        for (key, version) in disk.rows.iter().filter(|(key, _)| key.index.is_primary()) {
            stored.extend(cells(&catalog, key, version.row.as_ref(), ALL_COLUMNS));
        }
    }
    for committed in history.operations().iter().filter(|transaction| transaction.returned().is_some()) {
        for (key, _) in writes(committed) {
            let value = stored.get(key).cloned().unwrap_or_default();
            let mut later = history.operations().iter().filter(|other| other.ended > committed.invoked);
            let wrote_stored_value = |other| writes(other).rfind(|(written, _)| *written == key) == Some((key, &value));
            require(later.any(wrote_stored_value), "durability of committed writes")?;
        }
    }
    Ok(())
}

fn writes(transaction: &Operation) -> impl DoubleEndedIterator<Item = (&Value, &Value)> {
    let actions = if let Call::Transaction(actions) = &transaction.call { &actions[..] } else { &[] };
    actions
        .iter()
        .filter_map(|action| if let checks::Action::Write(key, value) = action { Some((key, value)) } else { None })
}
