//! Shows the run as one of its nodes sees it. That node is called the viewer.

use super::loader::Page;
use super::{Dialog, Store, ViewChange};
use crate::browser::url;
use consistory_kernel::ProcessId;
use consistory_session::viewer_of;
use std::rc::Rc;

/// The node whose view is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Viewer {
    pub(crate) node: ProcessId,
    /// Whether the whole cluster is shown too.
    pub(crate) is_revealed: bool,
    /// Whether the user is asked to predict how the node reacts to its next input.
    pub(crate) is_deciding: bool,
}

impl Store {
    /// Returns the node whose view is shown.
    pub(crate) fn viewer(&self) -> Option<Viewer> {
        self.read_view(|view| view.viewer)
    }

    /// Returns whether the page may show only what the viewer knows.
    pub(crate) fn hides_cluster(&self) -> bool {
        self.viewer().is_some_and(|viewer| !viewer.is_revealed)
    }

    /// Returns whether the run is at the event where a question asks the user what the viewer does next.
    pub(crate) fn is_at_decision(&self) -> bool {
        let is_deciding = self.viewer().is_some_and(|viewer| viewer.is_deciding);
        let question = self.read_view(|view| view.question);
        // A question is stored as its position in the run. `steps` counts the events before that position.
        is_deciding && question.is_some_and(|asked_at| asked_at.steps == self.read(|session| session.step()))
    }

    /// Shows a node's view, or the ordinary page for `None`. In a comparison, the whole clusters stay visible too.
    pub(crate) fn view_as(&self, node: Option<ProcessId>) {
        let is_revealed = self.read(|session| session.as_contest().is_some());
        self.set_viewer(node.map(|node| Viewer { node, is_revealed, is_deciding: false }));
    }

    /// Shows a node's view once its code has arrived. The cluster stays until then.
    pub(crate) fn request_view_as(&self, node: ProcessId) {
        self.show_when_downloaded(Page::NodeView, Rc::new(move |store| store.view_as(Some(node))));
    }

    /// Changes the viewer. The moments at which playback pauses depend on the viewer, so they are reset.
    pub(crate) fn set_viewer(&self, viewer: Option<Viewer>) {
        self.edit_view(|view| view.viewer = viewer);
        self.clock().pace().reset();
        // This dialog stands beside the run, and lists what is crashed or cut.
        if self.hides_cluster() && self.read_view(|view| view.dialog == Some(Dialog::Faults)) {
            self.update_view(ViewChange::CloseDialog);
        }
    }

    /// Shows the view of the node with this name, if the run has one.
    pub(crate) fn view_as_named(&self, name: &str) {
        self.view_as(self.read(|session| session.scene()).viewer_named(name));
    }

    /// Shows the view of the node that the URL `fragment` names. An embed may also name the node in its URL
    /// parameter `as`. Otherwise, shows the answer to the fragment's question. The fragment may also name a way to play.
    pub(crate) fn show_view_in_address(&self, fragment: &str) {
        self.play_as_addressed(fragment);
        let name_in_embed_url = || if self.settings().embedded { url::param("as") } else { None };
        if let Some(name) = viewer_of(fragment).or_else(name_in_embed_url) {
            self.view_as_named(&name);
        } else {
            self.ask_question_in_address(fragment);
        }
    }
}
