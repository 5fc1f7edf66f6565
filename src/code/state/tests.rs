//! Tests how events change the editor's state.
//!
//! The state does not open runs itself. It stores a request, a `Wanted`, which says what the page should open. For
//! example, `Wanted::Paused` is a new paused run, and `Wanted::Outcome` is a failed or recorded run.

use super::*;
use consistory_programs::{Engine, EngineLimits, Interpreter, Stop, replay};
use consistory_session::scenario::slices::complete;

/// An engine with which every run fails.
struct Broken;

impl Engine for Broken {
    fn start(&self, _limits: EngineLimits) -> Result<Box<dyn Interpreter>, Stop> {
        let stack_trace = String::new();
        let is_out_of_time = false;
        Err(Stop::new("broken".to_owned(), stack_trace, is_out_of_time))
    }
}

fn open(address: Address) -> State {
    State::new(Rc::new(address), ChallengeRecord::default(), Language::English)
}

fn raft() -> &'static Challenge {
    Challenge::find("raft").unwrap()
}

fn open_shared_program() -> State {
    let options = Box::new(raft().stages().remove(0));
    open(Address::Shared { options, source: "shared".to_owned(), run: Some("run".to_owned()) })
}

/// Applies an event, and returns the run that the state then asks for. `None` means that there is no new request.
fn run_requested_after(state: &mut State, event: Event) -> Option<Wanted> {
    let previous_request = state.wanted.clone();
    state.apply(event);
    if state.wanted == previous_request {
        return None;
    }
    let (_request_id, run) = state.wanted.clone()?;
    Some(run)
}

/// Starts a test, and returns its `TestFinished` event without applying that event.
/// The engine is broken, so the test passes only if `stages` is empty.
fn start_test(state: &mut State, stages: &[Options]) -> Event {
    state.apply(Event::TestRequested);
    let script = Script::new(&state.source, Broken).unwrap();
    let mut test = Test::new(&script, stages);
    let never_pause = || false;
    test.advance(&never_pause);
    Event::TestFinished(state.test_id().unwrap(), TestOutcome::Test(Box::new(test), script))
}

fn recording_opened() -> Event {
    let lines = br#"{"format":"consistory-recording","version":1}
        [0,"end"]"#;
    Event::RecordingOpened(Box::new(complete(replay(lines)).unwrap()))
}

fn options_changed() -> Event {
    Event::OptionsChanged(Box::new(Options::new(Workload::Echo)))
}

#[test]
fn a_draft_takes_the_place_of_the_starter() {
    let mut state = open(Address::Challenge(raft()));
    assert_eq!(state.source, raft().starter(Language::English));
    state.record.attempt = "draft".to_owned();
    assert_eq!(State::new(state.address, state.record, Language::English).source, "draft");
}

#[test]
fn a_loaded_editor_opens_a_run_unless_a_recording_is_open() {
    let mut state = open(Address::Draft(Workload::Echo));
    assert_eq!(run_requested_after(&mut state.clone(), Event::EditorLoaded), Some(Wanted::Paused));
    assert_eq!(run_requested_after(&mut state, recording_opened()), Some(Wanted::Outcome));
    assert_eq!(run_requested_after(&mut state, Event::EditorLoaded), None);
}

#[test]
fn a_shared_program_is_executed_only_after_a_click() {
    let mut state = open_shared_program();
    for event in [Event::EditorLoaded, Event::StageSelected(1), options_changed(), Event::Replaced] {
        assert_eq!(run_requested_after(&mut state, event), None);
    }
    state.apply(Event::RunRequested);
    assert_eq!(run_requested_after(&mut state, Event::StageSelected(2)), Some(Wanted::Paused));
}

#[test]
fn a_shared_run_is_replayed_until_its_program_or_its_options_change() {
    for change in [Event::Edited("own".to_owned()), Event::StageSelected(1)] {
        let mut state = open_shared_program();
        // A second click on Run still replays the shared run.
        for _ in 0..2 {
            assert_eq!(run_requested_after(&mut state, Event::RunRequested), Some(Wanted::Shared("run".to_owned())));
        }
        state.apply(change);
        assert_eq!(run_requested_after(&mut state, Event::RunRequested), Some(Wanted::Playing));
    }
}

#[test]
fn only_a_failure_takes_the_user_back_to_the_result() {
    // The test without stages passes, and the test with Raft's stages fails. After the pass, the open run and
    // the user's tab stay. After the failure, the failed run opens in the Result tab.
    for (stages, expected_run, expected_tab) in
        [(Vec::new(), Wanted::Current, Tab::Logs), (raft().stages(), Wanted::Outcome, Tab::Result)]
    {
        let mut state = open(Address::Challenge(raft()));
        let test_finished = start_test(&mut state, &stages);
        assert_eq!(state.tab, Tab::Result);
        state.apply(Event::TabSelected(Tab::Logs));
        assert_eq!(run_requested_after(&mut state, test_finished), Some(expected_run));
        assert_eq!((state.tab, state.testing), (expected_tab, None));
    }
}

#[test]
fn an_interrupted_test_reports_nothing() {
    for interruption in [Event::TestStopped, Event::TestRequested, options_changed(), recording_opened()] {
        let mut state = open(Address::Draft(Workload::Echo));
        let test_finished = start_test(&mut state, &[]);
        let progress = state.testing.unwrap();
        state.apply(interruption);
        // The interrupted test's progress and result arrive late. Both must be ignored.
        state.apply(Event::TestAdvanced(progress));
        assert_ne!(state.testing, Some(progress));
        assert_eq!(run_requested_after(&mut state, test_finished), None);
    }
}

#[test]
fn a_result_outlasts_an_edit_and_a_change_of_stage_but_not_of_options() {
    let mut state = open(Address::Challenge(raft()));
    let test_finished = start_test(&mut state, &[]);
    for event in [test_finished, Event::Edited(String::new()), Event::StageSelected(1)] {
        state.apply(event);
        assert!(state.outcome.is_some());
    }
    state.apply(options_changed());
    assert!(state.outcome.is_none());
}
