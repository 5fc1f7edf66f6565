//! Tests the report that a user gets if their program fails. Besides the verdict, the report says how the failing run
//! was found, and which message was lost.

use crate::{complete, english};
use consistory_programs::{Inspection, Test, Workload};
use consistory_session::Selection;
use consistory_session::scenario::slices;
use consistory_session::words::Language;

/// Finds the message whose loss has made a test fail. Returns the sentence that describes the loss, and the number of
/// the script's line that sent the message.
fn loss(test: &Test) -> Option<(String, u32)> {
    let trial = test.failed().unwrap();
    let session = slices::complete(trial.open()).unwrap().session;
    let run = Inspection::of(session.as_ref()).unwrap();
    let loss = trial.explanation().loss.as_ref()?;
    Some((english(&loss.text), run.line(Selection::Step(loss.step?)).unwrap()))
}

#[test]
fn the_starter_for_broadcast_fails_because_of_its_lost_gossip() {
    let source = Workload::Broadcast.starter(Language::English);
    let test = complete(&source, &[Workload::Broadcast.page_options()]);
    let (sentence, line) = loss(&test).unwrap();
    assert!(source.lines().nth(line as usize - 1).unwrap().contains("node.send(peer"));
    assert!(sentence.contains("“gossip ") && sentence.contains(&format!("line {line} at")), "{sentence}");
    let trial = test.failed().unwrap();
    // `origin` says which run has failed, and how many requests and faults were left after shrinking it.
    let origin = english(&test.origin().unwrap());
    // The story has one line for each of the remaining requests and faults.
    let remaining_edits = trial.story().len();
    assert!(origin.contains("run 1 of 20") && origin.contains(&format!("to {remaining_edits},")), "{origin}");
    let settings = "Workload: broadcast · Nodes: 3 · Clients: 3 · Mean latency: 10ms · Faults: partitions · Seed: 1";
    assert_eq!(english(&trial.settings()), settings);
}
