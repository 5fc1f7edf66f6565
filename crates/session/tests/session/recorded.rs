//! Importing history files into the form of a run's history.

use consistory_scene::{Arg, OperationState, Text};
use consistory_session::Problem;
use consistory_session::analysis::imported::{Band, OwnHistory, OwnReader};
use consistory_session::analysis::verdicts::judge_clients;

const STALE: &str = "{:process alice, :type :invoke, :f :write, :value 1, :time 1700000000000000000}
{:process :nemesis, :type :info, :f :start-partition, :time 1700000000005000000}
{:process carol, :type :invoke, :f :write, :value 9, :time 1700000000006000000}
{:process carol, :type :fail, :f :write, :value 9, :time 1700000000007000000}
{:process alice, :type :ok, :f :write, :value 1, :time 1700000000010000000}
{:process bob, :type :invoke, :f :read, :value nil, :time 1700000000020000000}
{:process bob, :type :ok, :f :read, :value 0, :time 1700000000030000000}";

fn read_own(bytes: &[u8], name: &str, subject: &str, initial: &str) -> Result<OwnHistory, Problem> {
    let mut reader = OwnReader::new(bytes.to_vec(), name, subject, initial)?;
    while reader.go_on()? {}
    reader.finish()
}

fn read(text: &str) -> OwnHistory {
    read_own(text.as_bytes(), "", "", "0").expect("it can be read")
}

#[test]
fn clients_times_and_faults_are_as_in_the_file() {
    let own = read(STALE);
    let clients: Vec<&str> = own.seen.operations.iter().map(|operation| own.client(operation.client)).collect();
    assert_eq!(clients, ["alice", "carol", "bob"], "what failed stands among the others");
    let places: Vec<Option<usize>> = own.seen.operations.iter().map(|operation| operation.place).collect();
    assert_eq!(places, [Some(0), None, Some(1)]);
    assert_eq!(own.seen.operations[1].state, OperationState::Failed);
    let read = &own.seen.operations[2];
    assert_eq!((read.invoked_at, read.ended_at), (20_000, Some(30_000)), "microseconds since the first");
    assert_eq!(read.label, Text::plain("read → 0".to_owned()));
    assert_eq!(own.bands, [Band { what: "partition".to_owned(), from: 5_000, until: None }]);
}

#[test]
fn a_contradiction_names_the_clients_of_the_file() {
    let own = read(STALE);
    let verdicts = own.told_verdicts(judge_clients(&own.seen));
    let linearizable = &verdicts.models[0];
    assert_eq!((linearizable.holds, linearizable.conflict.as_slice()), (Some(false), &[0, 2][..]));
    let told = linearizable.told.as_ref().expect("a contradiction is told");
    let client = told.args.iter().find(|(name, _)| *name == "client").map(|(_, client)| client.clone());
    assert_eq!(client, Some(Arg::Plain("bob".to_owned())));
}

#[test]
fn a_client_that_is_a_number_is_told_from_a_value() {
    let own = read(&STALE.replace("bob", "2"));
    let bob = own.seen.operations[2].client;
    assert_eq!(own.client(bob), "2", "lanes have the name of the file");
    let named = Text::key("own.process").with("name", Arg::Plain("2".to_owned()));
    assert_eq!(own.client_in_words(bob), Arg::Text(Box::new(named)));
}

#[test]
fn what_cannot_be_read_says_where() {
    let problem = read_own(b"{:process 1, :type :invoke, :f :read}\n{:process 1, :type :begin}", "", "", "");
    assert_eq!(problem.map_err(|problem| problem.line), Err(Some(2)));
}

#[test]
fn a_bank_is_judged_once_its_beginning_is_known() {
    let bank = "{:process 0, :type :invoke, :f :transfer, :value {:from 0, :to 1, :amount 3}}
{:process 0, :type :ok, :f :transfer, :value {:from 0, :to 1, :amount 3}}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value {0 7, 1 14}}";
    let own = read_own(bank.as_bytes(), "", "", "").expect("it can be read");
    assert_eq!((own.subject, own.can_be_judged, own.breach), ("subject.bank", false, None));
    let own = read_own(bank.as_bytes(), "", "", r#"{"0":10,"1":10}"#).expect("it can be read");
    assert!(own.can_be_judged && own.breach.is_some(), "money is made");
}
