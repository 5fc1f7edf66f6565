//! Opening runs, and saving the current one to links and to the URL.

use super::downloads::start_now;
use super::loader::{Library, Opening, open_fragment, restore_fragment};
use super::{Dialog, Mode, Notice, NoticeKind, Panel, Store, View, ViewChange};
use crate::browser::url;
use crate::browser::url::AddressBar;
use consistory_session::{
    Opened, SessionError, Source, TOUR, ViewState, loaded_spec, needs_full_open, open_in_slices, question_of,
    with_viewer,
};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;

/// A run to be opened.
pub(crate) struct RunRequest {
    /// The address or the text of the run, which both functions receive.
    pub(crate) text: String,
    pub(crate) start: fn(&str, Option<Library>) -> Opening,
    pub(crate) show: fn(&Store, Opened, &str),
}

impl RunRequest {
    /// Requests the run or the comparison that a text in the scenario language describes.
    pub(crate) fn of_text(text: String) -> Self {
        fn start(text: &str, _: Option<Library>) -> Opening {
            let text = text.to_owned();
            Box::pin(async move { open_in_slices(Source::Text(&text)).await })
        }
        Self { text, start, show: |store, opened, _| store.show_run(opened) }
    }
}

/// Receives the result of a [`RunRequest`].
type Done = Box<dyn FnOnce(&Store, Result<(), SessionError>)>;

impl Store {
    /// Returns whether this is the store of one run in a comparison.
    pub(crate) fn is_run_in_comparison(&self) -> bool {
        matches!(*self.0.mode.borrow(), Mode::Side(_))
    }

    /// Opens the run that a URL fragment names. On failure, shows a notice and keeps the current run.
    pub(crate) fn open(&self, fragment: &str) {
        let requested = fragment.to_owned();
        self.open_address(fragment, move |store, opened| {
            if let Err(problem) = opened {
                store.report_unopened(requested, problem);
            }
        });
    }

    /// Opens the run or the page that a URL fragment names, and passes the result to `done`.
    pub(crate) fn open_address(&self, fragment: &str, done: impl FnOnce(&Self, Result<(), SessionError>) + 'static) {
        let fragment = fragment.to_owned();
        if url::is_course(&fragment) {
            self.open_course(&fragment, true);
            return done(self, Ok(()));
        }
        if url::is_lab(&fragment) {
            self.supersede_open_requests();
            self.update_view(ViewChange::Lab(fragment));
            return done(self, Ok(()));
        }
        self.open_run(RunRequest { text: fragment, start: open_fragment, show: Self::show_addressed }, Box::new(done));
    }

    fn show_addressed(&self, opened: Opened, fragment: &str) {
        self.push_run(opened, fragment);
        self.update_view(ViewChange::Play(self.should_autoplay(fragment)));
    }

    /// Starts a run or a comparison from scenario text, and passes the result to `done`.
    pub(crate) fn open_text(&self, text: String, done: impl FnOnce(&Self, Result<(), SessionError>) + 'static) {
        self.open_run(RunRequest::of_text(text), Box::new(done));
    }

    /// Opens a run in slices, after downloading the code that it needs. A later request supersedes one that has not
    /// finished, which then counts as a success.
    pub(crate) fn open_run(&self, RunRequest { text, start, show }: RunRequest, done: Done) {
        let (store, request) = (self.clone(), self.supersede_open_requests());
        start_now(Box::pin(async move {
            let is_latest = || store.0.open_requests.get() == request;
            let opening = async {
                // Only the address of a gallery scenario opens without the library.
                if needs_full_open(&text) {
                    store.load_library().await;
                }
                store.loader().in_slices(|| start(&text, store.library()), &is_latest).await
            };
            let opened = store.with_loading_notice(opening).await;
            done(&store, opened.map_or(Ok(()), |opened| opened.map(|opened| show(&store, opened, &text))));
        }));
    }

    /// Cancels what is still being opened, and returns the number of the new request.
    pub(super) fn supersede_open_requests(&self) -> u32 {
        let request = self.0.open_requests.get().wrapping_add(1);
        self.0.open_requests.set(request);
        request
    }

    /// Dismisses the oldest notice of a kind.
    pub(crate) fn dismiss_notice(&self, kind: NoticeKind) {
        let matches = |notice: &&Notice| notice.kind == kind;
        let notice_id = self.read_view(|view| view.notices.iter().find(matches).map(|notice| notice.id));
        if let Some(id) = notice_id {
            self.update_view(ViewChange::DismissNotice(id));
        }
    }

    /// Opens the run of the current URL, with whatever was saved beside it. On failure, shows a notice and writes
    /// the current run back into the URL.
    pub(crate) fn open_current_url(&self) {
        self.supersede_open_requests();
        if !url::names_run() {
            self.0.address.read();
            return if url::is_course(&url::hash()) { self.follow_course_url() } else { self.open_requested_dialog() };
        }
        let store = self.clone();
        spawn_local(async move {
            let fragment = url::fragment();
            if store.library().is_none() && (needs_full_open(&fragment) || url::history_state().is_some()) {
                store.load_library().await;
            }
            let is_current = || url::fragment() == fragment && url::names_run();
            let opening = store.loader().in_slices(|| restore_fragment(&fragment, store.library()), &is_current);
            let Some(opened) = store.with_loading_notice(opening).await else { return };
            // Any earlier, and autosave would overwrite the URL with the run that is still shown.
            store.0.address.read();
            if store.read_view(|view| view.dialog.is_some_and(Dialog::is_page)) {
                store.update_view(ViewChange::CloseDialog);
            }
            store.open_requested_dialog();
            match opened {
                Ok(opened) => {
                    // The browser's Back button after a replay only undoes a setting, so it must not start playback.
                    let is_undo =
                        store.is_replay() && store.read(|session| session.scenario()) == opened.session.scenario();
                    store.leave_course();
                    store.replace_undoably(opened);
                    store.show_view_in_address(&fragment);
                    store.update_view(ViewChange::Play(!is_undo && store.should_autoplay(&fragment)));
                }
                Err(problem) => {
                    store.report_unopened(fragment, problem);
                    store.save();
                }
            }
        });
    }

    /// Opens the page that the URL names, or else the guide if the URL has its answers.
    pub(crate) fn open_requested_dialog(&self) {
        if url::is_catalog() {
            self.update_view(ViewChange::Open(Dialog::Catalog));
        } else if url::is_checker(&url::hash()) {
            self.update_view(ViewChange::Open(Dialog::Checker));
        } else if url::is_lab(&url::hash()) {
            self.update_view(ViewChange::Lab(url::hash()));
        } else if url::is_course(&url::hash()) {
            self.show_course(&url::hash());
        } else if url::param("guide").is_some() {
            self.update_view(ViewChange::Open(Dialog::Guide));
        }
    }

    /// Returns whether the URL belongs to the open dialog, so that the run must not be written into it.
    pub(crate) fn is_url_in_use(&self) -> bool {
        Dialog::in_url().is_some_and(|dialog| self.read_view(|view| view.dialog == Some(dialog)))
    }

    /// Writes the address of the open dialog. If the URL is not yet its own, it gets an entry in the browser history.
    pub(crate) fn write_dialog_url(&self, fragment: &str) {
        let is_new = !self.is_url_in_use();
        if Dialog::in_url().is_none() {
            self.save();
        }
        // The dialog works without its URL, as in a sandbox.
        let _ = self.0.address.write(fragment, None, is_new);
    }

    /// Replaces the current run and adds an entry to the browser history.
    fn push_run(&self, opened: Opened, fragment: &str) {
        self.save();
        self.leave_course();
        self.replace_undoably(opened);
        self.show_view_in_address(fragment);
        // If this fails, the next save reports it.
        let _ = self.0.address.write(fragment, None, true);
    }

    /// Saves the current run immediately.
    pub(crate) fn save(&self) {
        let autosave = self.0.autosave.borrow().clone();
        if let Some(autosave) = autosave {
            autosave();
        }
    }

    /// Returns the address bar.
    pub(crate) fn address(&self) -> &AddressBar {
        &self.0.address
    }

    /// Returns whether a run plays when opened. A fresh or looping run does; a shared one shows the moment at which it
    /// was shared.
    pub(crate) fn should_autoplay(&self, fragment: &str) -> bool {
        (!url::is_shared(fragment) || self.clock().pace().is_looping())
            && question_of(fragment).is_none()
            && url::history_state().is_none()
            && self.may_start_playing()
    }

    /// Returns whether playback continues after a fault. It does in the tour, so that a new user sees the effect.
    pub(super) fn plays_after_fault(&self) -> bool {
        self.read(|session| session.scenario()) == Some(TOUR) && self.may_start_playing()
    }

    fn may_start_playing(&self) -> bool {
        !self.settings().reduced_motion && !url::is_autoplay_off()
    }

    /// Switches to a run that no URL fragment names, and writes its link into the URL.
    pub(crate) fn show_run(&self, opened: Opened) {
        self.push_run(opened, "#");
        self.save();
    }

    /// Returns whether the library has been loaded.
    pub(crate) fn has_library(&self) -> bool {
        self.library().is_some()
    }

    /// Returns the library if it has been loaded.
    pub(crate) fn library(&self) -> Option<Library> {
        self.0.library.get()
    }

    /// Loads the library and the current protocol. Returns false if a download fails.
    pub(crate) async fn load_library(&self) -> bool {
        if self.library().is_some() {
            return true;
        }
        // Lazily loaded components query more of the protocol than the cluster view does.
        self.loader().prefetch(&[self.read(|session| session.protocol())]);
        let library = (self.loader().library)().await;
        let is_known =
            self.loader().with_protocols(|| loaded_spec(self.read(|session| session.protocol()))).await.is_ok();
        // A concurrent call may have succeeded while this one failed.
        let library = match library {
            Some(library) if is_known => Some(library),
            _ => self.library(),
        };
        self.0.library.set(library);
        self.publish_link();
        self.start_autosave();
        // The menus wait for the library.
        self.0.view_listeners.notify(());
        library.is_some()
    }

    /// Starts to keep the URL in sync with the run, if the library has been loaded.
    pub(crate) fn start_autosave(&self) {
        let is_new = self.0.autosave.borrow().is_none();
        if is_new
            && self.0.address.is_writable()
            && let Some(library) = self.library()
        {
            self.0.autosave.replace(Some((library.autosave)(self)));
        }
    }

    /// Encodes the run with all its branches. Returns `None` for a comparison, and for a run that is too large.
    pub(crate) fn snapshot(&self) -> Option<String> {
        let snapshot = self.library()?.snapshot;
        self.read(|session| snapshot(session, self.view_state()))
    }

    /// Returns the fragment of the share link, or `None` until the library has been loaded.
    pub(crate) fn link(&self) -> Option<String> {
        let link = self.library()?.link;
        let fragment = self.read(|session| link(session, self.view_state()));
        if let Some(viewer) = self.viewer() {
            return Some(with_viewer(&fragment, &self.process_name(viewer.node)));
        }
        // The address of a gallery scenario names no panel. The table of outcomes and the script editor are added,
        // because they are what the sender wants to show.
        if fragment.starts_with("#/p/")
            && let Some(panel @ (Panel::Outcomes | Panel::Script)) = self.read_view(View::open_panel)
        {
            let separator = if fragment.contains('?') { '&' } else { '?' };
            return Some(format!("{fragment}{separator}panel={}", panel.number()));
        }
        Some(fragment)
    }

    /// Returns [`Self::link`] for handing out, or an error if it is too large to be opened.
    pub(crate) fn checked_link(&self) -> Option<Result<String, SessionError>> {
        let link = self.link()?;
        Some((self.library()?.check_link)(&link).map(|()| link))
    }

    /// Returns the part of the view that a link carries.
    fn view_state(&self) -> ViewState {
        // 0 is reserved for links that specify no speed.
        self.read_view(|view| ViewState {
            panel: view.open_panel().map_or(Panel::NONE, Panel::number),
            speed: u8::try_from(view.speed + 1).unwrap_or(0),
        })
    }

    /// Loads the library in the background. If `is_awaited`, a failure shows a notice.
    pub(crate) fn request_library(&self, is_awaited: bool) {
        if self.library().is_none() {
            let store = self.clone();
            spawn_local(async move {
                // After a failure, the next edit tries again.
                if !store.load_library().await && is_awaited {
                    store.report_failed_download(Rc::new(|store| store.request_library(true)));
                }
            });
        }
    }

    /// Writes the link to the root element, where the error box finds it even after a panic. The attribute is
    /// empty if the run is too large for a link, and the box then shows the page's URL.
    pub(super) fn publish_link(&self) {
        let Some(link) = self.checked_link().map(Result::unwrap_or_default) else { return };
        // Setting an attribute of the root element fails only for an invalid name.
        let _ = gloo::utils::document_element().set_attribute("data-link", &link);
    }
}
