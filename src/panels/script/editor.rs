//! [`Editor`]: applies the user's changes to the worksheet of the run, and runs it.

use crate::browser::focus;
use crate::drafts::Draft;
use crate::store::Store;
use crate::store::replay::Version;
use crate::store::script::UndoStep;
use crate::ui::draft::open_draft;
use consistory_session::{Direction, Overrides};
use consistory_sql::Engine;
use consistory_sql::editor::{ScriptOutcome, Worksheet, settings};
use gloo::timers::callback::Timeout;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// How long the user must pause in typing for the script to run, in milliseconds.
const TYPING_PAUSE_MS: u32 = 400;

thread_local! {
    /// The worksheet that has run last. The editor shows the outcome of the same run as the diagram, without repeating it.
    static LAST_RUN: RefCell<Option<(Worksheet, Overrides, Rc<ScriptOutcome>)>> = const { RefCell::new(None) };
}

/// What becomes of the run on the screen if a worksheet cannot run.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Previous {
    /// It stays, because the worksheet is a correction of its script.
    Kept,
    /// An empty run replaces it.
    Cleared,
}

/// Replaces the run's worksheet with another. The draft keeps the old one.
pub(crate) fn replace(store: &Store, worksheet: &Worksheet) {
    draft(store).borrow_mut().replace(&worksheet.encode());
    apply(store, worksheet, None, Previous::Cleared, UndoStep::New);
}

/// Makes a worksheet that of the run, and shows its run if it has one. Without a `level`, it gets the one that goes
/// with its engine.
fn apply(store: &Store, worksheet: &Worksheet, level: Option<&str>, previous: Previous, step: UndoStep) {
    let level = level.or_else(|| store.level_for(worksheet.engine));
    let overrides = store.read(|session| settings::overrides(session, worksheet.engine, level));
    let keeps_run = previous == Previous::Kept && overrides == self::overrides(store);
    let (outcome, run) = match LAST_RUN.take() {
        Some((last, _, outcome)) if last == *worksheet => outcome.repeat(worksheet, &overrides),
        _ => ScriptOutcome::new(worksheet, &overrides),
    };
    LAST_RUN.set(Some((worksheet.clone(), overrides.clone(), Rc::new(outcome))));
    draft(store).borrow_mut().edit(&worksheet.encode());
    match run {
        Some(run) => store.show_script_run(run, step),
        None if keeps_run => {
            store.attach_script(store.read_run(|run| worksheet.attachment_for_other(run)).unwrap_or_default(), step);
        }
        None => match ScriptOutcome::empty_run(worksheet, &overrides) {
            Ok(run) => store.show_script_run(run, step),
            Err(problem) => store.show_problem(problem),
        },
    }
}

pub(super) fn overrides(store: &Store) -> Overrides {
    store.read(|session| settings::overrides(session, settings::engine_of(session), None))
}

pub(super) fn worksheet_of(store: &Store) -> Worksheet {
    store.read_run(Worksheet::of_run).unwrap_or_else(|| Worksheet::new(Engine::Postgres))
}

/// Returns the outcome of a worksheet under the run's settings.
pub(super) fn outcome_of(store: &Store, worksheet: &Worksheet) -> Rc<ScriptOutcome> {
    let overrides = overrides(store);
    LAST_RUN.with_borrow_mut(|last| match last {
        Some((known, settings, outcome)) if known == worksheet && *settings == overrides => outcome.clone(),
        _ => {
            let outcome = Rc::new(ScriptOutcome::new(worksheet, &overrides).0);
            last.insert((worksheet.clone(), overrides, outcome)).2.clone()
        }
    })
}

/// Returns the draft that keeps the user's scripts after their runs are gone.
pub(super) fn draft(store: &Store) -> Rc<RefCell<Draft>> {
    open_draft(store, "sql", "")
}

/// Text that has been typed, and has not run yet.
struct Typed {
    worksheet: Worksheet,
    /// The id of the field.
    field: String,
    run_id: u32,
    _timer: Timeout,
}

pub(super) struct Editor {
    pub(super) store: Store,
    redraw: UseForceUpdateHandle,
    typed: RefCell<Option<Typed>>,
    /// The field whose text has run last, and the run that resulted.
    last_typed: RefCell<Option<(String, Option<Version>)>>,
    /// The id of the element that gets the focus after the next render.
    next_focus: RefCell<Option<String>>,
}

impl PartialEq for Editor {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Editor {
    pub(super) fn new(store: Store, redraw: UseForceUpdateHandle) -> Self {
        let (typed, last_typed, next_focus) = Default::default();
        Self { store, redraw, typed, last_typed, next_focus }
    }

    /// Returns an event callback that calls `handle` with this editor.
    pub(super) fn on<E: 'static>(self: &Rc<Self>, handle: impl Fn(&Rc<Self>, E) + 'static) -> Callback<E> {
        let editor = self.clone();
        Callback::from(move |event| handle(&editor, event))
    }

    /// Returns the worksheet with the text that has not run yet, if there is any.
    pub(super) fn typed(&self) -> Option<Worksheet> {
        self.typed.borrow().as_ref().map(|typed| typed.worksheet.clone())
    }

    /// Changes the text of a field. The script runs once the user pauses.
    pub(super) fn type_in(self: &Rc<Self>, field: String, change: impl FnOnce(&mut Worksheet)) {
        if self.typed.borrow().as_ref().is_some_and(|typed| typed.field != field) {
            self.run_typed();
        }
        let mut worksheet = self.typed().unwrap_or_else(|| worksheet_of(&self.store));
        change(&mut worksheet);
        draft(&self.store).borrow_mut().edit(&worksheet.encode());
        let editor = self.clone();
        let timer = Timeout::new(TYPING_PAUSE_MS, move || editor.run_typed());
        self.typed.replace(Some(Typed { worksheet, field, run_id: self.store.run_id(), _timer: timer }));
        self.redraw.force_update();
    }

    /// Runs the text that has been typed, unless another run has been opened since. The draft then still has it.
    pub(super) fn run_typed(&self) {
        let Some(Typed { worksheet, field, run_id, .. }) = self.typed.take() else { return };
        if run_id == self.store.run_id() {
            let is_continued = self.last_typed.take() == Some((field.clone(), self.store.version()));
            let step = if is_continued { UndoStep::Continued } else { UndoStep::New };
            apply(&self.store, &worksheet, None, Previous::Kept, step);
            self.last_typed.replace(Some((field, self.store.version())));
        }
        self.redraw.force_update();
    }

    /// Changes the worksheet, and runs it at once.
    pub(super) fn change(&self, change: impl FnOnce(&mut Worksheet)) {
        self.run_typed();
        let before = worksheet_of(&self.store);
        let mut worksheet = before.clone();
        change(&mut worksheet);
        if worksheet != before {
            apply(&self.store, &worksheet, None, Previous::Kept, UndoStep::New);
        }
    }

    pub(super) fn choose_engine(&self, engine: Engine) {
        self.change(|worksheet| (worksheet.engine, worksheet.is_inferred) = (engine, false));
    }

    /// Runs the worksheet as it is, at this level or else at the run's.
    pub(super) fn run(&self, level: Option<&str>) {
        self.run_typed();
        apply(&self.store, &worksheet_of(&self.store), level, Previous::Kept, UndoStep::New);
    }

    /// Reads a pasted text into the worksheet, or into the column of a session. Returns whether it could be read.
    pub(super) fn paste(&self, text: &str, session: Option<u8>) -> bool {
        self.run_typed();
        let mut worksheet = worksheet_of(&self.store);
        let result = match session {
            Some(session) => worksheet.paste_into(session, text),
            None => worksheet.paste(text),
        };
        match result {
            Ok(()) if session.is_some() => self.change(|old| *old = worksheet),
            Ok(()) => self.replace(&worksheet),
            Err(ref problem) => self.store.show_problem(problem.clone()),
        }
        result.is_ok()
    }

    pub(super) fn replace(&self, worksheet: &Worksheet) {
        self.run_typed();
        replace(&self.store, worksheet);
    }

    /// Lets the draft follow a worksheet that has come from elsewhere, such as a link or Undo. It keeps its own text.
    pub(super) fn follow(&self, worksheet: &Worksheet) {
        let (draft, text) = (draft(&self.store), worksheet.encode());
        if *draft.borrow().text() != text && self.typed.borrow().is_none() {
            draft.borrow_mut().start_from(&text);
        }
    }

    /// Returns to the draft's previous script.
    pub(super) fn restore(&self) {
        self.run_typed();
        let draft = draft(&self.store);
        draft.borrow_mut().restore();
        let text = draft.borrow().text();
        let worksheet = Worksheet::decode(&text).unwrap_or_else(|| {
            // A text that cannot be read is shown, so that the user can rescue it.
            let mut worksheet = Worksheet::new(self.store.read(settings::engine_of));
            worksheet.document.setup = text.to_string();
            worksheet
        });
        apply(&self.store, &worksheet, None, Previous::Cleared, UndoStep::New);
    }

    pub(super) fn undo(&self, direction: Direction) {
        self.run_typed();
        self.store.undo(direction);
    }

    /// Moves the focus to the element with this id, after the next render.
    pub(super) fn focus(&self, id: String) {
        self.next_focus.replace(Some(id));
        self.redraw.force_update();
    }

    /// Called after each render.
    pub(super) fn move_focus(&self) {
        focus::set(self.next_focus.take().and_then(|id| gloo::utils::document().get_element_by_id(&id)));
    }
}
