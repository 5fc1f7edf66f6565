//! The bank workload: transfers keep the total constant.

use crate::{about, holds};
use consistory_checks::{Model, Value};
use consistory_histories::{Reading, Recorded, Subject, Terms, read};

fn bank(balances: &str) -> String {
    format!(
        "{{:process 0, :type :invoke, :f :transfer, :value {{:from 0, :to 1, :amount 3}}}}
{{:process 0, :type :ok, :f :transfer, :value {{:from 0, :to 1, :amount 3}}}}
{{:process 1, :type :invoke, :f :read, :value nil}}
{{:process 1, :type :ok, :f :read, :value {balances}}}"
    )
}

fn beginning(text: &str) -> (Recorded, Terms) {
    let account = |number: i64| Value::list([number.into(), 10.into()]);
    let initial = Value::list([account(0), account(1)]);
    let reading = Reading { initial: Some(&initial), ..Reading::of("bank.edn") };
    let recorded = read(text.as_bytes(), &reading).expect("a history");
    assert_eq!(recorded.subject, Subject::Bank);
    (recorded, Terms::beginning_with(&initial))
}

#[test]
fn a_read_shows_the_whole_money() {
    let check = |balances: &str, expect: Option<&str>| {
        let (recorded, terms) = beginning(&bank(balances));
        let breach = terms.breach(&recorded.history);
        assert_eq!(breach.as_ref().map(|breach| breach.told.key), expect, "{balances}");
        assert!(breach.is_none_or(|breach| breach.reads == [1]), "{balances}");
    };
    check("{0 7, 1 13}", None);
    check("{0 7, 1 10}", Some("bank.lost"));
    check("{0 10, 1 13}", Some("bank.made"));
    check("{0 20}", Some("bank.missing"));
    check("{0 -3, 1 23}", Some("bank.negative"));
    check("{0 7, 1 10, 2 3}", Some("bank.unexpected"));
    check("{0 7, 1 :all}", Some("bank.no-number"));
    let (recorded, terms) = beginning(&bank("{0 -3, 1 23}"));
    assert_eq!(Terms { may_be_negative: true, ..terms }.breach(&recorded.history), None);
}

#[test]
fn without_a_total_reads_must_agree() {
    let read = "{:process 2, :type :invoke, :f :read}{:process 2, :type :ok, :f :read, :value {0 7, 1 12}}";
    let breach = |text: &str| Terms::default().breach(&about(text, "bank").history);
    assert_eq!(breach(&bank("{0 7, 1 13}")), None);
    let breach = breach(&(bank("{0 7, 1 13}") + read)).expect("20 are not 19");
    assert_eq!((breach.reads, breach.told.key), (vec![1, 2], "bank.lost"));
}

#[test]
fn a_bank_is_transactions_as_well() {
    let holds = |balances: &str, model| holds(&beginning(&bank(balances)).0, model);
    assert_eq!(holds("{0 7, 1 13}", Model::StrictSerializable), Some(true));
    // The total is right, but the read misses the transfer.
    assert_eq!(holds("{0 10, 1 10}", Model::StrictSerializable), Some(false));
    assert_eq!(holds("{0 10, 1 10}", Model::Serializable), Some(true));
}

#[test]
fn balances_in_json_have_texts_as_accounts() {
    let text = r#"{"process":1,"type":"invoke","f":"transfer","value":{"from":0,"to":1,"amount":3}}
{"process":1,"type":"ok","f":"transfer","value":{"from":0,"to":1,"amount":3}}
{"process":1,"type":"invoke","f":"read","value":null}
{"process":1,"type":"ok","f":"read","value":{"0":7,"1":13}}"#;
    assert_eq!(
        beginning(text).0.history,
        beginning(&bank("{0 7, 1 13}").replace(":process 0", ":process 1")).0.history
    );
}
