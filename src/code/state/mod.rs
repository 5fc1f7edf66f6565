//! [`State`]: what one page of the editor knows, and how events change it. It needs no browser.
//!
//! The editor holds a program that the user writes. A test simulates many runs of the program. These runs are grouped
//! into stages, and each stage has its own options. A shared program is a program that has come from a link.

#[cfg(test)]
mod tests;

use consistory_course::ChallengeRecord;
use consistory_programs::{Address, CHALLENGES, Challenge, Options, Script, Test, Trial, Workload};
use consistory_session::words::Language;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Tab {
    Task,
    Pseudocode,
    Result,
    Logs,
    Details,
    Events,
    Diagram,
    History,
    Share,
}

/// What the Result tab shows.
pub(super) enum TestOutcome {
    /// A finished test, and the program that was tested.
    Test(Box<Test>, Script),
    /// A run that was read from a recording.
    Recording(Box<Trial>),
}

impl TestOutcome {
    /// Returns the failed run of a test, or the recorded run. Returns `None` for a test that has passed.
    pub(super) fn trial(&self) -> Option<&Trial> {
        match self {
            Self::Test(test, _) => test.failed(),
            Self::Recording(trial) => Some(trial),
        }
    }
}

/// Tells apart the tests and the runs that a page has asked for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct RequestId(u32);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Testing {
    pub(super) id: RequestId,
    /// The number of runs that have passed, out of `total`.
    pub(super) passed: usize,
    pub(super) total: usize,
    /// Whether a run has failed, and the test is searching for a simpler run that fails too.
    pub(super) is_shrinking: bool,
}

/// A run that the page should open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Wanted {
    /// A new run of the editor's text, at its start.
    Paused,
    /// A new paused run, with a notice that the text was replaced.
    Replaced,
    /// The open run, if it is a run of the editor's text. Otherwise a new paused run.
    Current,
    /// A new run that plays at once.
    Playing,
    /// The encoded run that the page's address contains.
    Shared(String),
    /// The failed or recorded run that the Result tab describes. The run opens at the moment of its failure.
    Outcome,
}

/// Something that the user has done, or that has finished.
pub(super) enum Event {
    EditorLoaded,
    Edited(String),
    /// The editor's text has been replaced by a file, the starter program or a previous text.
    Replaced,
    RecordSaved(ChallengeRecord),
    TabSelected(Tab),
    OptionsChanged(Box<Options>),
    StageSelected(usize),
    RunRequested,
    RunOpened {
        run_id: u32,
    },
    TestRequested,
    TestAdvanced(Testing),
    TestFinished(RequestId, TestOutcome),
    TestStopped,
    RecordingOpened(Box<Trial>),
}

#[derive(Clone)]
pub(super) struct State {
    pub(super) address: Rc<Address>,
    /// The user's stored progress for this page. Its field `attempt` holds the draft of the program.
    pub(super) record: ChallengeRecord,
    /// The editor's text.
    pub(super) source: String,
    /// The options of the next run. Outside a challenge, the test uses them too.
    pub(super) options: Options,
    pub(super) tab: Tab,
    pub(super) testing: Option<Testing>,
    pub(super) outcome: Option<Rc<TestOutcome>>,
    /// The run that was last asked for.
    pub(super) wanted: Option<(RequestId, Wanted)>,
    /// The store's id of the run that this page has opened.
    pub(super) run_id: Option<u32>,
    /// Whether the program may be executed. A shared program is executed only after the user has clicked Run or Test.
    is_trusted: bool,
    last_request: RequestId,
}

impl State {
    /// Creates the state of a new page. The editor shows the draft stored in `record`, or else the starter program.
    pub(super) fn new(address: Rc<Address>, record: ChallengeRecord, language: Language) -> Self {
        let options = match &*address {
            // A challenge starts with the options of its first stage.
            Address::Challenge(challenge) => challenge.stages().remove(0),
            Address::Shared { options, .. } => Options::clone(options),
            Address::Draft(workload) => workload.page_options(),
            Address::Logs => Workload::Echo.page_options(),
        };
        let mut state = Self {
            is_trusted: !matches!(*address, Address::Shared { .. }),
            source: record.attempt.clone(),
            address,
            record,
            options,
            tab: Tab::Task,
            testing: None,
            outcome: None,
            wanted: None,
            run_id: None,
            last_request: RequestId::default(),
        };
        if state.source.is_empty() {
            state.source = state.starter(language);
        }
        state
    }

    pub(super) fn apply(&mut self, event: Event) {
        match event {
            // Open a first run, unless a run was asked for while the editor was loading.
            Event::EditorLoaded if self.wanted.is_none() => self.want_if_trusted(Wanted::Paused),
            Event::Edited(source) => self.source = source,
            Event::Replaced => {
                // Once the text differs from the link's program, it is the user's own.
                if !self.has_shared_source() {
                    self.is_trusted = true;
                }
                self.want_if_trusted(Wanted::Replaced);
            }
            Event::RecordSaved(record) => self.record = record,
            Event::TabSelected(tab) => self.tab = tab,
            Event::OptionsChanged(options) => {
                self.options = *options;
                self.clear_result();
                self.want_if_trusted(Wanted::Paused);
            }
            Event::StageSelected(stage) => {
                if let Some(options) = self.stages().into_iter().nth(stage) {
                    self.options = options;
                    self.want_if_trusted(Wanted::Paused);
                }
            }
            Event::RunRequested => {
                self.is_trusted = true;
                let run = self.shared_run().map_or(Wanted::Playing, Wanted::Shared);
                self.want(run);
            }
            Event::RunOpened { run_id } => self.run_id = Some(run_id),
            Event::TestRequested => self.begin_test(),
            Event::TestAdvanced(testing) if self.test_id() == Some(testing.id) => self.testing = Some(testing),
            Event::TestFinished(id, outcome) if self.test_id() == Some(id) => self.show_outcome(outcome),
            Event::TestStopped => self.clear_result(),
            Event::RecordingOpened(trial) => self.show_outcome(TestOutcome::Recording(trial)),
            // The user has asked for something else in the meantime.
            Event::EditorLoaded | Event::TestAdvanced(_) | Event::TestFinished(..) => {}
        }
    }

    pub(super) fn test_id(&self) -> Option<RequestId> {
        self.testing.map(|testing| testing.id)
    }

    pub(super) fn challenge(&self) -> Option<&'static Challenge> {
        match &*self.address {
            Address::Challenge(challenge) => Some(challenge),
            Address::Shared { options, .. } => {
                CHALLENGES.iter().find(|challenge| challenge.stage_of(options).is_some())
            }
            _ => None,
        }
    }

    /// Returns the options of a test's stages.
    pub(super) fn stages(&self) -> Vec<Options> {
        self.challenge().map_or_else(|| vec![self.options.clone()], Challenge::stages)
    }

    pub(super) fn is_shared(&self) -> bool {
        matches!(*self.address, Address::Shared { .. })
    }

    pub(super) fn file_name(&self) -> String {
        format!("{}.js", self.challenge().map_or(self.options.workload().id(), |challenge| challenge.id))
    }

    /// Returns the program that the editor starts with if there is no draft.
    pub(super) fn starter(&self, language: Language) -> String {
        match &*self.address {
            Address::Shared { source, .. } => source.clone(),
            Address::Challenge(challenge) => challenge.starter(language),
            _ => self.options.workload().starter(language),
        }
    }

    fn has_shared_source(&self) -> bool {
        matches!(&*self.address, Address::Shared { source, .. } if *source == self.source)
    }

    /// Returns the encoded run that a shared link contains. Returns `None` once the user has changed the link's program
    /// or options.
    fn shared_run(&self) -> Option<String> {
        let Address::Shared { options, run, .. } = &*self.address else { return None };
        if **options == self.options && self.has_shared_source() { run.clone() } else { None }
    }

    fn next_request(&mut self) -> RequestId {
        self.last_request.0 += 1;
        self.last_request
    }

    fn want(&mut self, run: Wanted) {
        self.wanted = Some((self.next_request(), run));
    }

    /// Asks for a new run, but only if the program is trusted. The check applies to paused runs too, because opening a
    /// run with scripted faults executes the program.
    fn want_if_trusted(&mut self, run: Wanted) {
        if self.is_trusted {
            self.want(run);
        }
    }

    fn clear_result(&mut self) {
        self.testing = None;
        self.outcome = None;
    }

    fn begin_test(&mut self) {
        let total = self.stages().iter().flat_map(Options::runs).count();
        self.clear_result();
        self.is_trusted = true;
        self.tab = Tab::Result;
        self.testing = Some(Testing { id: self.next_request(), passed: 0, total, is_shrinking: false });
    }

    /// Stores the outcome, and asks for the failed or recorded run. After a test that has passed, it asks for a run of
    /// the editor's text.
    fn show_outcome(&mut self, outcome: TestOutcome) {
        self.clear_result();
        if outcome.trial().is_some() {
            self.tab = Tab::Result;
            self.want(Wanted::Outcome);
        } else {
            self.want(Wanted::Current);
        }
        self.outcome = Some(Rc::new(outcome));
    }
}
