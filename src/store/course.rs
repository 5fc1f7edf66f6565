//! Entering and leaving the course, which owns the URL and supplies the runs while it is shown.

use super::loader::Page;
use super::view::SPEED_DEFAULT;
use super::{Dialog, Mode, Store, ViewChange};
use crate::browser::url;
use consistory_grading::Kind;
use consistory_scene::Text;
use consistory_session::{Command, Direction, EditCommand, Opened, Session, SessionError, Topics};
use std::rc::Rc;

/// Returns why an edit of the run is not allowed, if it is not. Without an edit, it is asked about restarting the run.
pub(crate) type Guard = Rc<dyn Fn(&dyn Session, Option<&EditCommand>) -> Option<Text>>;

/// Returns the reason why a run with an open question does not continue.
pub(super) fn answer_first() -> SessionError {
    SessionError::new(Text::key("notice.answer-first"))
}

impl Store {
    /// Returns the URL fragment of the course's page, if the course is shown.
    pub(crate) fn course(&self) -> Option<String> {
        self.read_view(|view| view.course.clone())
    }

    /// Shows a page of the course. It gets a new entry in the browser history if `is_new`.
    pub(crate) fn open_course(&self, fragment: &str, is_new: bool) {
        self.with_code_of(fragment, move |store, fragment| {
            store.save();
            // The course works without its URL, as in an embed.
            let _ = store.0.address.write(fragment, None, is_new);
            store.show_course(fragment);
        });
    }

    /// Shows the page of the course that the user has navigated to.
    pub(super) fn follow_course_url(&self) {
        self.with_code_of(&url::hash(), |store, fragment| {
            // The run may have been saved into the URL during the download.
            if url::hash() != fragment {
                let _ = store.0.address.write(fragment, None, false);
            }
            store.show_course(fragment);
        });
    }

    /// Calls `show` once the code of the page that `fragment` names has arrived.
    fn with_code_of(&self, fragment: &str, show: impl Fn(&Self, &str) + 'static) {
        let page_of = |fragment: &str| if url::is_code(fragment) { Page::Code } else { Page::Course };
        let page = page_of(fragment);
        if self.course().is_some_and(|shown| page_of(&shown) == page) {
            self.supersede_open_requests();
            return show(self, fragment);
        }
        let fragment = fragment.to_owned();
        self.show_when_downloaded(page, Rc::new(move |store| show(store, &fragment)));
    }

    /// Shows a page of the course, without changing the URL.
    pub(super) fn show_course(&self, fragment: &str) {
        let dialog = self.read_view(|view| view.dialog);
        if dialog.is_some_and(|dialog| dialog.is_page() || !dialog.is_modal() || dialog == Dialog::Share) {
            self.update_view(ViewChange::CloseDialog);
        }
        if self.course().is_none() {
            self.update_view(ViewChange::Play(false));
        }
        self.update_view(ViewChange::Course(Some(fragment.to_owned())));
    }

    /// Returns to the ordinary page, and undoes what the course has set up.
    pub(super) fn leave_course(&self) {
        if self.course().is_some() {
            self.set_guard(None);
            self.update_view(ViewChange::Course(None));
            self.update_view(ViewChange::Speed(SPEED_DEFAULT + usize::from(self.read(|run| run.speed_offset()))));
        }
    }

    /// Shows a variant of the current run, such as one with another parameter. This does not leave the course.
    pub(crate) fn show_variant(&self, opened: Opened) -> Result<(), SessionError> {
        if self.course().is_none() {
            self.show_run(opened);
        } else {
            self.check_guard(None)?;
            self.show_in_course(opened);
        }
        Ok(())
    }

    /// Sets or removes the guard of the run, with the kinds of action that it may let through.
    pub(crate) fn set_guard(&self, guard: Option<(Guard, Vec<Kind>)>) {
        let (guard, allowed) = guard.unzip();
        self.0.mode.replace(guard.map_or(Mode::Free, Mode::Guarded));
        self.edit_view(|view| view.allowed = allowed);
    }

    /// Returns whether the page shows the controls for any of these kinds of action.
    pub(crate) fn offers(&self, kinds: &[Kind]) -> bool {
        self.read_view(|view| {
            view.question.is_none()
                && view.allowed.as_ref().is_none_or(|allowed| kinds.iter().any(|kind| allowed.contains(kind)))
        })
    }

    /// Returns whether the page shows the control for an edit.
    pub(crate) fn offers_edit(&self, edit: &EditCommand) -> bool {
        Kind::of_command(edit).is_none_or(|kind| self.offers(&[kind]))
    }

    /// Applies a command, but simulates nothing after the time of an open question: the timeline would show it.
    pub(super) fn apply_up_to_question(&self, command: Command) -> Result<Topics, SessionError> {
        let mut session = self.0.session.borrow_mut();
        let Some(end) = self.read_view(|view| view.question) else { return session.apply(command) };
        let goes_beyond = match command {
            Command::Advance { to } | Command::Play { to, .. } | Command::Seek { to } => to > end.time,
            Command::SeekStep { step } => step >= end.steps,
            Command::Step(Direction::Forward) => session.step() >= end.steps,
            Command::Jump(direction) => direction == Direction::Forward,
            _ => false,
        };
        if goes_beyond && session.now() == end.time && session.step() >= end.steps {
            return Err(answer_first());
        }
        // Playback asks again until no event of its time is left. Its pause at the question then corrects the cursor.
        let is_playback = matches!(command, Command::Play { .. }) && !goes_beyond && session.now() < end.time;
        let topics = session.apply(if goes_beyond { Command::Seek { to: end.time } } else { command })?;
        match end.correction(session.as_ref()).filter(|_| !is_playback) {
            Some(correction) => Ok(topics.and(session.apply(correction)?)),
            None => Ok(topics),
        }
    }

    pub(super) fn check_guard(&self, edit: Option<&EditCommand>) -> Result<(), SessionError> {
        if self.read_view(|view| view.question.is_some()) {
            return Err(answer_first());
        }
        let Mode::Guarded(guard) = self.0.mode.borrow().clone() else { return Ok(()) };
        self.read(|session| guard(session, edit)).map(SessionError::new).map_or(Ok(()), Err)
    }
}
