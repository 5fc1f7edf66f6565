//! Tests of users' programs: the contract, the sandbox, runs, verdicts, recordings and the challenges.

mod challenges;
mod contract;
mod etcd_logs;
mod etcd_outages;
mod explanations;
mod input;
mod log_verdicts;
mod logs;
mod processes;
mod raft;
mod raft_logs;
mod raft_state;
mod recordings;
mod released;
mod reports;
mod runs;
mod sandbox;
mod transactions;
mod unchecked;
mod workloads;

use consistory_programs::{Bridge, Challenge, Inspection, Options, QuickJs, Script, Test, Trial, WORDS};
use consistory_sampling as sampling;
use consistory_scene::Text;
use consistory_session::scenario::slices;
use consistory_session::words::{Language, sentence_with};
use consistory_session::{Command, Session};
use consistory_testing as _;

fn english(text: &Text) -> String {
    sentence_with(Language::English, &[WORDS], text, &|id| id.to_string())
}

fn pairs(text: &str) -> impl Iterator<Item = (&str, &str)> {
    text.split_whitespace().map(|pair| pair.split_once('=').unwrap())
}

fn options(text: &str) -> Options {
    Options::parse(pairs("workload=echo node-count=2 time-limit=2 rate=10").chain(pairs(text))).unwrap()
}

fn script(source: &str) -> Script {
    Script::new(source, QuickJs).unwrap()
}

fn judge_and_record(bridge: Bridge) -> (Trial, String) {
    let trial = bridge.judge();
    let recording = trial.recording().unwrap_or_default();
    (trial, recording)
}

fn solution(challenge: &str) -> String {
    std::fs::read_to_string(format!("{}/tests/solutions/{challenge}.js", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

/// Runs a test of a script to its end.
fn complete(source: &str, stages: &[Options]) -> Test {
    let mut test = Test::new(&script(source), stages);
    assert!(test.advance(&|| false));
    test
}

/// Returns a challenge's stages, each with a sample of its runs.
fn sampled_stages(challenge: &Challenge) -> Vec<Options> {
    let sample = |stage: &Options| {
        let runs = sampling::count(stage.runs().count());
        stage.with("test-count", &runs.to_string()).unwrap()
    };
    challenge.stages().iter().map(sample).collect()
}

fn verdict(test: &Test) -> String {
    test.failed().map_or("passed".to_owned(), |trial| english(&trial.failure.as_ref().unwrap().text))
}

#[track_caller]
fn assert_verdict(source: &str, settings: &str, part: &str) {
    let verdict = verdict(&complete(source, &[options(settings)]));
    assert!(verdict.contains(part), "{source}\n{verdict}");
}

/// Runs a script for so many milliseconds.
fn run(source: &str, settings: &str, milliseconds: u64) -> Box<dyn Session> {
    consistory_programs::register();
    let mut session = slices::complete(script(source).open(&options(settings))).unwrap().session;
    seek(session.as_mut(), milliseconds);
    session
}

fn seek(session: &mut dyn Session, milliseconds: u64) {
    session.apply(Command::Seek { to: milliseconds * 1_000 }).unwrap();
}

fn logs(session: &dyn Session) -> Vec<String> {
    Inspection::of(session).unwrap().logs(None, usize::MAX).iter().map(|log| log.text.to_string()).collect()
}
