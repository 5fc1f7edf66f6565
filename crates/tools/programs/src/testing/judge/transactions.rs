//! Checks transactions against the consistency models of the test, and explains the first anomaly.

use super::Failure;
use crate::contract::{Access, Op};
use crate::host::Config;
use crate::testing::history::{Call, Sessions};
use consistory_checks::{
    Anomaly, Budget, Case, Evidence, ExtraCheck, Isolation, Object, Phenomenon, Reason, TransactionId, Value, Violation,
};
use consistory_scene::{Arg, Text, text};
use consistory_session::analysis::anomalies::{self, describe_step};
use consistory_session::words::args::{nested, plain};

/// The budget for searching the order of each key's versions, in steps. A history of 20,000 transactions from a correct
/// store needs only a fraction of this budget.
const SEARCH_STEPS: u64 = 50_000;
/// If a violation involves more transactions than this, only those of its anomaly's cycle are listed.
const LISTED_MAX: usize = 12;

pub(super) fn check(config: &Config, calls: &[&Call]) -> Option<Failure> {
    let sessions = Sessions::new(calls);
    let object = Object::Transactions;
    let case = Case { history: &sessions.history, object, initial: &object.initial() };
    let failures =
        config.options.models.iter().filter_map(|model| match model.check(case, &Budget::new(SEARCH_STEPS)) {
            Ok(Some(violation)) => Some(explain(config, &sessions, *model, &violation)),
            Ok(None) | Err(Reason::Empty) => None,
            // The model cannot be checked, because the reads do not reveal the order of the writes.
            Err(Reason::Ambiguous) => Some(Failure::unchecked(text!("program.txn.open", model = plain(model.id())))),
            // The checker has given up, for example because the budget is spent.
            Err(_) => Some(Failure::undecided()),
        });
    // Report the earliest definite failure, or else the earliest undecided one.
    failures.min_by_key(|failure| (failure.is_undecided, failure.at))
}

/// Returns an undecided failure if every write of a run has failed, or every read. Such a run satisfies any model, and
/// so proves nothing.
pub(super) fn require_writes_and_reads(calls: &[Call]) -> Option<Failure> {
    let is_read = |access: &Access| matches!(access, Access::Read { .. });
    if have_all_failed(calls, |access| !is_read(access)) {
        Some(Failure::unchecked(Text::key("program.txn.no-writes")))
    } else if have_all_failed(calls, is_read) {
        Some(Failure::unchecked(Text::key("program.txn.no-reads")))
    } else {
        None
    }
}

/// Returns whether some transactions have a matching access, and none of them has succeeded.
fn have_all_failed(calls: &[Call], is_match: impl Fn(&Access) -> bool) -> bool {
    let has_access =
        |call: &&Call| matches!(&call.op, Op::Txn(transaction) if transaction.accesses().iter().any(&is_match));
    let tried: Vec<&Call> = calls.iter().filter(has_access).collect();
    !tried.is_empty() && tried.iter().all(|call| call.result().is_none())
}

/// Lists the transactions as T1, T2 and so on, and then the dependencies between them.
fn explain(config: &Config, sessions: &Sessions<'_>, model: Isolation, violation: &Violation) -> Failure {
    let Violation { anomaly, transactions, .. } = violation;
    let mut listed = if transactions.len() > LISTED_MAX { anomaly.transactions() } else { transactions.clone() };
    listed.sort_by_key(|id| (sessions.call(*id).invoked_at, sessions.call(*id).client));
    let calls: Vec<&Call> = listed.iter().map(|id| sessions.call(*id)).collect();
    let label = |id| {
        let index = listed.iter().position(|other| *other == id).unwrap_or(listed.len());
        plain(format!("T{}", index + 1))
    };

    let reason = text!("program.txn.violated", model = plain(model.id()));
    let failure = Failure::of_anomaly(config, violation.name, reason, &calls, sessions.call(violation.last));
    // `failure.details` has one line for each listed transaction. Start each line with the transaction's label.
    let labelled = |(id, call)| text!("program.txn.call", label = label(id), call);
    let mut details: Vec<Text> = listed.iter().copied().zip(failure.details).map(labelled).collect();

    let is_cycle = anomaly.steps.len() > 1;
    details.extend(anomaly.steps.iter().map(|step| {
        let mut evidence = describe_step(anomaly, step, &label);
        if let Some(reader) = reader_of_first_element_only(sessions, &step.tie) {
            // The default sentence would wrongly say that the reader saw both elements.
            evidence = Text { key: "program.txn.unseen", ..evidence }.with("reader", label(reader));
        }
        // Keys and values are both small numbers, so write "key 3" instead of "3".
        let with_prefix = |key| nested(text!("program.txn.key", key));
        let evidence = nested(map_argument(evidence, "key", with_prefix));
        let text = if is_cycle {
            text!("program.txn.edge", from = label(step.from), to = label(step.to))
        } else {
            Text::key("program.txn.evidence")
        };
        text.with("evidence", evidence)
    }));
    if is_cycle {
        details.push(Text::key("program.txn.cycle"));
    }
    details.extend(violation.extra_check.map(difference_from_maelstrom));

    // The sentence has only the formal name of the anomaly. Add the common name.
    let text = map_argument(failure.text, "name", |formal_name| nested(full_name(anomaly, formal_name)));
    Failure { text, details, ..failure }
}

/// Returns both names of an anomaly, as in "G-single-realtime, stale read". `formal_name` is the name that Jepsen's
/// checker Elle uses.
fn full_name(anomaly: &Anomaly, formal_name: Arg) -> Text {
    // `default_text` has two arguments: "id" for the formal name, and "name" for the common name.
    let default_text = anomalies::name(anomaly);
    let text = map_argument(default_text, "id", |_| formal_name);
    let is_stale_read = anomaly.phenomenon == Phenomenon::ReadSkew && anomaly.in_real_time;
    if is_stale_read { map_argument(text, "name", |_| Arg::Word("program.txn.stale")) } else { text }
}

/// Returns the transaction that reveals the order of two appends, if it has read only the first of the two elements.
///
/// For example, T1 appends 1 and T2 appends 2 to the same list. If T3 reads `[1]`, then T1 must have appended first.
fn reader_of_first_element_only(sessions: &Sessions<'_>, dependency: &Evidence) -> Option<TransactionId> {
    let Evidence::Overwrote { key, second: second_element, told_by: Some(reader), .. } = dependency else {
        return None;
    };
    if has_read_element(sessions.call(*reader), key, second_element) { None } else { Some(*reader) }
}

/// Returns whether a transaction has read a list at `key` that contains `element`.
fn has_read_element(call: &Call, key: &Value, element: &Value) -> bool {
    let (Op::Txn(transaction), Some((_, results))) = (&call.op, call.result()) else { return false };
    let reads = transaction.accesses().iter().filter(|access| matches!(access, Access::Read { .. }));
    // The transaction's result has one list for each read, in the order of the reads.
    let lists = reads.zip(results.members()).filter(|(read, _)| Value::Number(read.key().into()) == *key);
    lists.flat_map(|(_, list)| list.members()).any(|other| other == element)
}

fn difference_from_maelstrom(check: ExtraCheck) -> Text {
    Text::key(match check {
        ExtraCheck::VersionOrders => "program.txn.stricter.orders",
        ExtraCheck::FracturedReads => "program.txn.stricter.fractured",
        ExtraCheck::UnwrittenValues => "program.txn.stricter.unwritten",
        ExtraCheck::AllReads => "program.txn.stricter.reads",
        ExtraCheck::OwnAccesses => "program.txn.stricter",
    })
}

/// Returns the text with `change` applied to its argument `name`.
fn map_argument(mut text: Text, name: &str, change: impl FnOnce(Arg) -> Arg) -> Text {
    if let Some((_, argument)) = text.args.iter_mut().find(|(other, _)| *other == name) {
        *argument = change(argument.clone());
    }
    text
}
