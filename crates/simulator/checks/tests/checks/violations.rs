//! Tests which of Elle's models forbid each anomaly, and at which transaction the anomaly is reported.
//!
//! Histories use the notation of `crate::notation`, with `;` between operations. Names such as `G1a` (anomalies) and
//! `PL-2` (models) are Adya's.

use crate::notation::history;
use consistory_checks::TransactionId::{Aborted, Committed};
use consistory_checks::{Budget, Case, ExtraCheck, Isolation, Object, Value, Violation};

/// c3 reads x = 1, although c2 has already overwritten that value.
const STALE_READ: &str = "c1 0..1 txn w:x:1; c2 2..3 txn w:x:2; c3 4..5 txn w:y:1; c3 6..7 txn r:x -> [1]";
/// c2 sees c1's write to x, but not c1's write to y.
const FRACTURED_READ: &str = "c1 0..9 txn w:x:1 w:y:1; c2 0..9 txn r:x r:y -> [1,nil]";
/// c2 reads x twice, and gets different values.
const CHANGED_READ: &str = "c1 0..9 txn w:x:1; c2 0..9 txn r:x r:x -> [nil,1]";

fn violation(text: &str, model: &str) -> Option<Violation> {
    let history = &history(&text.replace(';', "\n"), Object::Transactions);
    let case = Case { history, object: Object::Transactions, initial: &Value::Nil };
    Isolation::from_name(model).unwrap().check(case, &Budget::default()).ok().flatten()
}

/// Checks which models reject a history. The first model that rejects it must report the anomaly `name`. If no
/// model rejects the history, `name` is empty.
///
/// `forbidden` has a character for each model of [`Isolation::ALL`]: `x` if the model rejects the history, and `.` if
/// not. Spaces divide the characters into three groups:
///
/// 1. Nine plain levels: read uncommitted, read committed, monotonic atomic view, read atomic, cursor stability,
///    consistent view, snapshot isolation, repeatable read, serializable.
/// 2. Four levels with session order: read uncommitted, read committed, snapshot isolation, serializable.
/// 3. The same four levels with real-time order.
#[track_caller]
fn check(forbidden: &str, name: &str, text: &str) {
    let violations: Vec<_> = Isolation::ALL.iter().map(|model| violation(text, model.id())).collect();
    let marks: String = violations.iter().map(|violation| if violation.is_some() { 'x' } else { '.' }).collect();
    assert_eq!(marks, forbidden.replace(' ', ""), "{text}");
    let first_violation = violations.iter().flatten().next();
    assert_eq!(first_violation.map_or("", |violation| violation.name), name, "{text}");
}

#[test]
fn each_level_forbids_its_anomalies() {
    check("xxxxxxxxx xxxx xxxx", "G0", "c1 0..9 txn w:x:1 r:y w:y:2 -> [1]; c2 0..9 txn w:y:1 r:x w:x:2 -> [1]");
    check(".xxxxxxxx .xxx .xxx", "G1c", "c1 0..9 txn w:x:1 r:y -> [1]; c2 0..9 txn w:y:1 r:x -> [1]");
    check(".xxxxxxxx .xxx .xxx", "G1b", "c1 0..9 txn w:x:1 w:x:2; c2 0..9 txn r:x -> [1]");
    check("..xx.xxxx ..xx ..xx", "G-single", FRACTURED_READ);
    let with_lists = "c1 0..9 txn append:x:1 append:y:1; c2 0..9 txn r:x r:y -> [[1],nil]";
    check("..xx.xxxx ..xx ..xx", "G-single", with_lists);
    let with_stale_read_first = FRACTURED_READ.replace("1,nil", "nil,1");
    check("...x.xxxx ..xx ..xx", "G-single", &with_stale_read_first);
    check("...x.xxxx ..xx ..xx", "internal", CHANGED_READ);
    check("....xxxxx ..xx ..xx", "lost-update", "c1 0..9 txn r:x w:x:1 -> [nil]; c2 0..9 txn r:x w:x:2 -> [nil]");
    let fork = "c1 0..9 txn w:x:1; c2 0..9 txn w:y:1; c3 0..9 txn r:x r:y -> [1,nil]; c4 0..9 txn r:x r:y -> [nil,1]";
    check("......xxx ..xx ..xx", "G-nonadjacent", fork);
    check(".......xx ...x ...x", "G2-item", "c1 0..9 txn r:x w:y:1 -> [nil]; c2 0..9 txn r:y w:x:1 -> [nil]");
}

#[test]
fn session_order_and_real_time_order_forbid_more_histories() {
    let swapped = "c1 0..1 txn append:x:1; c2 2..3 txn append:x:2; c3 4..5 txn r:x -> [[2,1]]";
    check("......... .... xxxx", "G0-realtime", swapped);
    let in_one_session = swapped.replace("c2", "c1");
    check("......... xxxx xxxx", "G0-process", &in_one_session);
    let with_unknown_outcome = swapped.replace("0..1", "0..?");
    check("......... .... ....", "", &with_unknown_outcome);
    check("......... .... ..xx", "G-single-realtime", STALE_READ);
    let stale_read_in_one_session = STALE_READ.replace("c2", "c1").replace("c3", "c1");
    check("......... ..xx ..xx", "G-single-process", &stale_read_in_one_session);
}

#[test]
fn the_earliest_anomaly_is_reported() {
    let text = "c1 0..5 txn w:x:1 -> aborted; c2 1..2 txn r:x -> [1]; c3 3..7 txn w:y:1 w:y:2; c2 8..9 txn r:y -> [1]";
    // Aborted and committed transactions are numbered separately, each from 0. c2's read of x becomes an anomaly when
    // c1 aborts at time 5.
    let first = violation(text, "PL-2").unwrap();
    assert_eq!((first.name, first.last), ("G1a", Aborted(0)));
    // Now c1 aborts only at time 15. The intermediate read of y is certain before that, so it is reported instead.
    let first = violation(&text.replace("0..5", "0..15"), "PL-2").unwrap();
    assert_eq!((first.name, first.last), ("G1b", Committed(2)));
    assert_eq!(first.transactions, [1, 2].map(Committed));
}

#[test]
fn a_proof_about_version_orders_has_only_the_transactions_that_it_needs() {
    // Transaction 2 only writes the unrelated key y.
    assert_eq!(violation(STALE_READ, "PL-SS").unwrap().transactions, [0, 1, 3].map(Committed));
}

#[test]
fn checks_beyond_elle_are_marked() {
    let writer_with_unknown_outcome = FRACTURED_READ.replacen("0..9", "0..?", 1);
    for (text, model, expected) in [
        (STALE_READ, "strict-serializable", Some(ExtraCheck::VersionOrders)),
        (FRACTURED_READ, "read-atomic", Some(ExtraCheck::FracturedReads)),
        (FRACTURED_READ, "serializable", None),
        (&writer_with_unknown_outcome, "serializable", Some(ExtraCheck::AllReads)),
        (CHANGED_READ, "repeatable-read", Some(ExtraCheck::OwnAccesses)),
        (CHANGED_READ, "serializable", None),
    ] {
        assert_eq!(violation(text, model).unwrap().extra_check, expected, "{model}: {text}");
    }
}

#[test]
fn a_search_that_runs_out_of_budget_is_undecided() {
    // No read orders the writes, so their order must be searched for.
    let text =
        "c1 0..9 txn w:x:1 w:y:1 -> []\nc2 0..9 txn w:x:2 w:y:2 -> []\nc3 0..9 txn r:x -> [1]\nc4 0..9 txn r:y -> [2]";
    let history = crate::notation::history(text, Object::Transactions);
    let case = Case { history: &history, object: Object::Transactions, initial: &Object::Transactions.initial() };
    let check = |budget| Isolation::STRICT_SERIALIZABLE.check(case, &budget);
    assert_eq!(check(Budget::default()), Ok(None));
    assert_eq!(check(Budget::new(0)), Err(consistory_checks::Reason::Budget));
}
