//! [`Workspace`]: the state of one page of the editor, and what the user can do there.

use super::bundle::{self, Bundle, Editor};
use crate::browser::files::download;
use crate::course::files::{Picked, Picker};
use crate::course::{progress, progress_key};
use crate::store::course::Guard;
use crate::store::{NoticeKind, Store, ViewChange};
use crate::workers::deadline;
use consistory_course::ChallengeRecord;
use consistory_grading::Kind;
use consistory_kernel::Digest;
use consistory_programs::{
    Address, CHALLENGES, Challenge, Inspection, Options, RECORDING_BYTES_MAX, Script, Test, Trial, Workload,
    is_recording, replay,
};
use consistory_scene::Text;
use consistory_session::words::args::count;
use consistory_session::{Opened, Selection, SessionError};
use gloo::timers::callback::Timeout;
use std::cell::{Cell, OnceCell, RefCell};
use std::hash::Hash;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// How long a test works between two chances for the page to respond, in milliseconds.
const SLICE_MS: f64 = 40.0;
/// What the user can do to a run. Its parameters are the options.
const EDITS: [Kind; 7] =
    [Kind::Client, Kind::Network, Kind::Message, Kind::Node, Kind::DiskLoss, Kind::Clock, Kind::FaultInjection];

/// A tab below the editor.
#[derive(Clone, Copy, PartialEq, Eq)]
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

/// What the tab of the result shows.
pub(super) enum Outcome {
    /// A test of this script.
    Test(Box<Test>, Script),
    Recording(Box<Trial>),
}

pub(super) struct Workspace {
    pub(super) store: Store,
    address: Rc<Address>,
    /// The key of its record in the course's progress, which has the draft.
    key: String,
    rerender: UseForceUpdateHandle,
    bundle: OnceCell<Result<Bundle, &'static str>>,
    pub(super) editor: OnceCell<Editor>,
    pub(super) source: RefCell<String>,
    /// The options of the next run. Outside a challenge, they are those of the test too.
    pub(super) options: RefCell<Options>,
    pub(super) tab: Cell<Tab>,
    pub(super) outcome: RefCell<Option<Outcome>>,
    next_slice: RefCell<Option<Timeout>>,
    /// The store's id of the run that this page has opened.
    run_id: Cell<Option<u32>>,
    has_left: Cell<bool>,
}

impl PartialEq for Workspace {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Workspace {
    pub(super) fn new(store: &Store, address: Rc<Address>, rerender: UseForceUpdateHandle) -> Self {
        let draft = |workload: Workload| (format!("code/{}", workload.id()), workload.page_options());
        let (key, options) = match &*address {
            Address::Challenge(challenge) => (progress_key(challenge), challenge.stages().remove(0)),
            Address::Shared { options, source, .. } => {
                // A link must not replace the user's own draft.
                let mut digest = Digest::default();
                source.hash(&mut digest);
                (format!("code/shared/{:016x}", digest.value()), Options::clone(options))
            }
            Address::Draft(workload) => draft(*workload),
            _ => draft(Workload::Echo),
        };
        let (bundle, editor, source, outcome, next_slice, run_id, has_left) = Default::default();
        let (store, options, tab) = (store.clone(), RefCell::new(options), Cell::new(Tab::Task));
        let this = Self {
            store,
            address,
            key,
            rerender,
            bundle,
            editor,
            source,
            options,
            tab,
            outcome,
            next_slice,
            run_id,
            has_left,
        };
        this.source
            .replace(Some(this.record().attempt).filter(|draft| !draft.is_empty()).unwrap_or_else(|| this.starter()));
        this
    }

    /// Loads the editor, and shows the cluster unless the code comes from a link.
    pub(super) fn enter(self: &Rc<Self>) {
        self.store.update_view(ViewChange::Play(false));
        let this = self.clone();
        spawn_local(async move {
            let bundle = bundle::load().await;
            if this.bundle.get_or_init(|| bundle).is_ok() && !this.is_shared() && !this.has_run() {
                this.restart();
            }
            this.refresh();
        });
    }

    pub(super) fn leave(&self) {
        self.has_left.set(true);
        self.next_slice.take();
        self.store.set_guard(None);
    }

    pub(super) fn refresh(&self) {
        self.rerender.force_update();
    }

    pub(super) fn callback<E>(self: &Rc<Self>, handle: impl Fn(&Rc<Self>, E) + 'static) -> Callback<E> {
        let this = self.clone();
        Callback::from(move |event| {
            handle(&this, event);
            this.refresh();
        })
    }

    pub(super) fn action<E>(self: &Rc<Self>, act: impl Fn(&Rc<Self>) + 'static) -> Callback<E> {
        self.callback(move |this, _| act(this))
    }

    /// Returns the editor and the engine, or the word key of the reason why they are missing. `None` while they load.
    pub(super) fn bundle(&self) -> Option<Result<Bundle, &'static str>> {
        self.bundle.get().cloned()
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

    pub(super) fn is_shared(&self) -> bool {
        matches!(*self.address, Address::Shared { .. })
    }

    pub(super) fn workload(&self) -> Workload {
        self.options.borrow().workload()
    }

    fn starter(&self) -> String {
        if let Address::Shared { source, .. } = &*self.address {
            source.clone()
        } else if let Some(challenge) = self.challenge() {
            challenge.starter(self.store.language())
        } else {
            self.workload().starter(self.store.language())
        }
    }

    pub(super) fn record(&self) -> ChallengeRecord {
        progress::read(&self.store).challenges.remove(&self.key).unwrap_or_default()
    }

    pub(super) fn update_record(&self, change: impl FnOnce(&mut ChallengeRecord)) {
        progress::update(&self.store, |progress| change(progress.challenges.entry(self.key.clone()).or_default()));
    }

    /// Takes the editor's text.
    pub(super) fn edited(&self, source: String) {
        self.store.dismiss_notice("workspace.replaced");
        self.update_record(|record| record.attempt.clone_from(&source));
        self.source.replace(source);
        self.refresh();
    }

    fn replace_source(&self, source: &str) -> Result<(), SessionError> {
        self.editor.get().ok_or_else(|| problem("workspace.no-editor"))?.replace(source);
        self.restart();
        self.store.update_view(ViewChange::Notice(NoticeKind::Info, problem("workspace.replaced")));
        Ok(())
    }

    pub(super) fn reset(&self) {
        // A phone has no key for undoing it.
        let is_confirmed = |window: web_sys::Window| {
            window.confirm_with_message(&self.store.word("workspace.reset-question")) == Ok(true)
        };
        if web_sys::window().is_some_and(is_confirmed) {
            self.report(self.replace_source(&self.starter()));
        }
    }

    pub(super) fn file_name(&self) -> String {
        format!("{}.js", self.challenge().map_or(self.workload().id(), |challenge| challenge.id))
    }

    pub(super) fn save(&self) {
        download(&self.file_name(), self.source.borrow().as_bytes(), "text/javascript");
    }

    /// Returns the picker of programs and recordings.
    pub(super) fn picker(self: &Rc<Self>) -> Picker {
        Picker {
            bytes_max: RECORDING_BYTES_MAX,
            too_large: || {
                SessionError::new(
                    Text::key("program.recording.too-large").with("max", count(RECORDING_BYTES_MAX >> 20)),
                )
            },
            on_file: self.callback(|this, picked: Picked| {
                this.report(picked.and_then(|(_, bytes)| this.open_file(&bytes)));
            }),
        }
    }

    fn open_file(&self, bytes: &[u8]) -> Result<(), SessionError> {
        if !is_recording(bytes) {
            return self.replace_source(&Script::decode(bytes)?);
        }
        let trial = replay(bytes)?;
        self.show_trial(&trial);
        self.set_outcome(Some(Outcome::Recording(Box::new(trial))));
        Ok(())
    }

    pub(super) fn report<T>(&self, result: Result<T, SessionError>) -> Option<T> {
        result.map_err(|problem| self.store.show_problem(problem)).ok()
    }

    fn script(&self) -> Result<Script, SessionError> {
        Script::new(
            &self.source.borrow(),
            self.bundle().and_then(Result::ok).ok_or_else(|| problem("workspace.no-editor"))?,
        )
    }

    pub(super) fn has_run(&self) -> bool {
        self.run_id.get() == Some(self.store.run_id())
    }

    pub(super) fn inspect<T>(&self, read: impl FnOnce(&Inspection<'_>) -> Option<T>) -> Option<T> {
        self.store.read(|session| read(&Inspection::of(session).filter(|_| self.has_run())?))
    }

    /// Returns why the run is not that of the editor's text, as a word key.
    pub(super) fn run_note(&self) -> Option<&'static str> {
        self.inspect(|run| match run.script() {
            None => Some("workspace.recorded"),
            Some(script) => (script.source() != *self.source.borrow()).then_some("workspace.changed"),
        })
    }

    pub(super) fn is_current(&self) -> bool {
        self.has_run() && self.run_note().is_none()
    }

    fn show(&self, opened: Result<Opened, SessionError>) {
        let Some(opened) = self.report(opened).filter(|_| !self.has_left.get()) else { return };
        let is_script = Inspection::of(opened.session.as_ref()).is_some_and(|run| run.script().is_some());
        let guard: Guard = Rc::new(move |_, edit| (!is_script || edit.is_none()).then(|| Text::key("workspace.fixed")));
        self.store.dismiss_notice("app.halted");
        self.store.dismiss_notice("workspace.replaced");
        self.store.show_in_course(opened);
        self.run_id.set(Some(self.store.run_id()));
        self.store.set_guard(Some((guard, if is_script { EDITS.to_vec() } else { Vec::new() })));
    }

    /// Shows a run at its failure. The lost message behind it, or else a wrong response, is selected, which points out
    /// its causes and the line that sent it.
    pub(super) fn show_trial(&self, trial: &Trial) {
        self.show(trial.open());
        let at = trial
            .failure
            .as_ref()
            .and_then(|failure| failure.at)
            .filter(|_| self.store.read(|run| run.halts().is_empty()));
        let step = trial.explanation().loss.as_ref().and_then(|loss| loss.step).or(at.map(|(step, _)| step));
        self.store.update_view(ViewChange::Select(step.map(Selection::Step)));
    }

    /// Shows the start of a new run. None of the program is executed until it plays.
    pub(super) fn restart(&self) {
        let opened = self.script().and_then(|script| script.open(&self.options.borrow()));
        self.show(opened);
    }

    pub(super) fn run(self: &Rc<Self>) {
        match &*self.address {
            Address::Shared { options, source, run: Some(run) }
                if **options == *self.options.borrow() && *source == *self.source.borrow() =>
            {
                self.show(self.script().and_then(|script| script.open_shared(options, run)));
            }
            _ => {
                self.restart();
                self.store.update_view(ViewChange::Play(self.has_run()));
            }
        }
        self.refresh();
        scroll_to_run();
    }

    /// Changes the options, to which an earlier result does not apply.
    pub(super) fn set_options(&self, options: Options) {
        self.options.replace(options);
        self.next_slice.take();
        self.outcome.take();
        self.restart();
    }

    pub(super) fn set_outcome(&self, outcome: Option<Outcome>) {
        self.next_slice.take();
        self.outcome.replace(outcome);
        self.tab.set(Tab::Result);
    }

    pub(super) fn is_testing(&self) -> bool {
        self.next_slice.borrow().is_some()
    }

    pub(super) fn test(self: &Rc<Self>) {
        let Some(script) = self.report(self.script()) else { return };
        let stages = self.challenge().map_or_else(|| vec![self.options.borrow().clone()], Challenge::stages);
        self.store.update_view(ViewChange::Play(false));
        self.set_outcome(Some(Outcome::Test(Box::new(Test::new(&script, &stages)), script)));
        self.schedule_slice();
    }

    fn schedule_slice(self: &Rc<Self>) {
        let slice = self.action(Self::slice);
        self.next_slice.replace(Some(Timeout::new(0, move || slice.emit(()))));
    }

    fn slice(self: &Rc<Self>) {
        let failed = {
            let Some(Outcome::Test(test, _)) = &mut *self.outcome.borrow_mut() else { return };
            if !test.advance(&deadline(SLICE_MS)) {
                return self.schedule_slice();
            }
            test.failed().cloned()
        };
        self.next_slice.take();
        if let Some(trial) = failed {
            self.tab.set(Tab::Result);
            return self.show_trial(&trial);
        }
        if self.challenge().is_some() {
            self.update_record(|record| record.best = Some(0));
        }
        if !self.is_current() {
            self.restart();
        }
    }
}

fn problem(key: &'static str) -> SessionError {
    SessionError::new(Text::key(key))
}

/// Scrolls a narrow page, where the run is below the editor.
pub(super) fn scroll_to_run() {
    if let Some(page) = web_sys::window().and_then(|window| window.document()?.query_selector(".app.program").ok()?) {
        page.set_scroll_top(page.scroll_height());
    }
}
