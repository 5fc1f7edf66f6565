//! The answer to "why?" about the selection.

use super::replay::Version;
use super::{Panel, Store, View, ViewChange};
use consistory_kernel::{ProcessId, StepId};
use consistory_scene::diagram::Diagram;
use consistory_session::causes::{Answer, Cause, subject_text, why};
use consistory_session::{Command, Selection, question_of, with_question};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;

/// A question that the user has asked, with its answer.
pub(super) struct Asked {
    version: Version,
    selection: Selection,
    /// The cursor's position when it was asked, and the position of the cause to which the user has gone since.
    cursors: [StepId; 2],
    answer: Option<Rc<Answer>>,
}

impl Store {
    /// Returns whether the user may ask why. An answer would give away that of a question, what a viewer cannot see,
    /// or what a lesson hides.
    pub(crate) fn may_ask_why(&self) -> bool {
        let hides_details = self.read_run(|run| !run.timeline().hidden_details().is_empty()).unwrap_or(false);
        self.read_view(|view| view.question.is_none()) && self.viewer().is_none() && !hides_details
    }

    /// Returns the answer about the selection. It stays the same while the user goes to its causes.
    ///
    /// Finding it takes too long for every frame. During playback, only a message or an event keeps its answer.
    pub(crate) fn answer(&self) -> Option<Rc<Answer>> {
        let (selection, is_playing) = self.read_view(|view| (view.selection, view.playing));
        let (selection, version) = (selection.filter(|_| self.may_ask_why())?, self.version()?);
        let cursor = self.read(|session| session.step());
        let mut slot = self.0.asked.borrow_mut();
        if let Some(asked) = slot.as_ref().filter(|asked| (asked.version, asked.selection) == (version, selection)) {
            let is_lasting =
                matches!(selection, Selection::Step(_)) || is_playing && matches!(selection, Selection::Message(_));
            if is_lasting || asked.cursors.contains(&cursor) {
                return asked.answer.clone();
            }
            if is_playing {
                return None;
            }
        }
        let answer = self.read_run(|run| why(run, selection)).flatten().map(Rc::new);
        *slot = Some(Asked { version, selection, cursors: [cursor; 2], answer: answer.clone() });
        answer
    }

    /// Returns the process that the diagram is to detail: the selected one, `default`, or the caption's.
    pub(crate) fn subject(&self, default: Option<ProcessId>) -> Option<ProcessId> {
        let selected = self.read_view(View::selected_process).or(default);
        selected.or_else(|| (self.library()?.caption_process)(self))
    }

    /// Returns the protocol's diagram of the [subject](Self::subject).
    pub(crate) fn diagram(&self, default: Option<ProcessId>) -> Option<Rc<Diagram>> {
        let subject = self.subject(default);
        self.read(|session| session.diagram(subject))
    }

    /// Pauses, and shows why an event has happened.
    pub(crate) fn ask_why(&self, selection: Selection) {
        self.update_view(ViewChange::Play(false));
        self.update_view(ViewChange::Select(Some(selection)));
        if self.read_view(|view| view.is_side_open) {
            self.show_panel(Panel::Inspector);
        }
    }

    /// Moves the cursor to a cause of the answer, which stays on the screen.
    pub(crate) fn go_to_cause(&self, cause: &Cause) {
        if let Some(asked) = self.0.asked.borrow_mut().as_mut() {
            asked.cursors[1] = StepId(cause.event.0 + 1);
        }
        self.navigate(Command::SeekStep { step: cause.event });
    }

    /// Asks the question that a URL fragment contains, if any.
    pub(super) fn ask_question_in_address(&self, fragment: &str) {
        let Some(question) = question_of(fragment) else { return };
        self.update_view(ViewChange::Play(false));
        let (store, run) = (self.clone(), self.run_id());
        spawn_local(async move {
            store.load_library().await;
            let Some(library) = store.library().filter(|_| store.run_id() == run) else { return };
            if let Some(selection) = store.read_run(|run| (library.parse_subject)(run, &question)).flatten() {
                store.ask_why(selection);
            }
        });
    }

    /// Adds the question whose answer is on the screen to the fragment of a link.
    pub(crate) fn with_question(&self, fragment: String) -> String {
        let cursor = self.read(|session| session.step());
        // After the user has gone to a cause, the same selection would ask another question.
        let is_at_question =
            |asked: &&Asked| asked.cursors[0] == cursor || matches!(asked.selection, Selection::Step(_));
        let selection =
            self.answer().and_then(|_| Some(self.0.asked.borrow().as_ref().filter(is_at_question)?.selection));
        match selection.and_then(|selection| self.read_run(|run| subject_text(run.names(), selection))) {
            Some(subject) => with_question(&fragment, &subject),
            None => fragment,
        }
    }
}
