//! Links to the tools that the catalog lists, such as the fault dialog or the laboratory. A tool without a page of its
//! own opens as a dialog or a panel of the current run.

use crate::browser::url::{self, CATALOG};
use crate::store::{Dialog, Panel, Store, ViewChange};
use crate::ui::elements::page_link;
use yew::prelude::*;

/// Where a tool is shown.
#[derive(Clone, Copy)]
pub(super) enum Place {
    /// A dialog that works over any page.
    Dialog(Dialog),
    /// A dialog about the user's own run or comparison.
    RunDialog(Dialog),
    Panel(Panel),
    /// The laboratory at this URL fragment.
    Lab(&'static str),
}

impl Place {
    /// Returns the place that an address such as `#/catalog/guide` names.
    pub(super) fn in_catalog(address: &str) -> Option<Self> {
        Some(match address.strip_prefix(CATALOG)? {
            "/guide" => Self::Dialog(Dialog::Guide),
            "/models" => Self::Dialog(Dialog::Atlas),
            "/compare" => Self::Dialog(Dialog::Comparison),
            "/help" => Self::Dialog(Dialog::Help),
            "/faults" => Self::RunDialog(Dialog::Faults),
            "/share" => Self::RunDialog(Dialog::Share),
            "/embed" => Self::RunDialog(Dialog::Embed),
            "/parameters" => Self::Panel(Panel::Parameters),
            "/rules" => Self::Panel(Panel::Rules),
            "/pseudocode" => Self::Panel(Panel::Algorithm),
            "/space-time" => Self::Panel(Panel::Diagram),
            _ => return None,
        })
    }

    /// Shows the tool in place of the catalog. If the tool cannot work on the open lesson or comparison, the default
    /// run is opened first.
    pub(super) fn open(self, store: &Store) {
        let needs_default_run = match self {
            Self::Dialog(_) => false,
            Self::RunDialog(_) | Self::Lab(_) => store.course().is_some(),
            Self::Panel(_) => store.course().is_some() || store.read(|session| session.as_contest().is_some()),
        };
        if needs_default_run {
            // The empty address names the default run.
            store.open_address("", move |store, opened| match opened {
                Ok(()) => self.show(store),
                Err(problem) => store.show_problem(problem),
            });
        } else {
            self.show(store);
        }
    }

    fn show(self, store: &Store) {
        match self {
            Self::Dialog(dialog) | Self::RunDialog(dialog) => store.update_view(ViewChange::Open(dialog)),
            Self::Lab(address) => store.update_view(ViewChange::Lab(address.to_owned())),
            Self::Panel(panel) => {
                store.update_view(ViewChange::CloseDialog);
                store.show_panel(panel);
            }
        }
    }
}

/// Renders a link to the tool at `address`.
pub(super) fn link(store: &Store, class: &'static str, address: &'static str, content: Html) -> Html {
    // An experiment starts from the open run, but must not start from a lesson or a program. In the course, a plain
    // link to the laboratory is therefore not enough: `Place::open` has to open the default run first.
    let place = if url::is_lab(address) && store.course().is_some() {
        Some(Place::Lab(address))
    } else {
        Place::in_catalog(address)
    };
    match place {
        Some(place) => {
            let is_current = false;
            page_link(class, address.to_owned(), is_current, content, store.callback(move |store, _| place.open(store)))
        }
        None => html! { <a {class} href={address}>{ content }</a> },
    }
}

#[cfg(test)]
mod tests {
    use super::{Place, url};
    use consistory_catalog::TOOLS;

    #[test]
    fn every_tool_has_a_place_or_a_page() {
        for address in TOOLS.iter().map(|tool| tool.address) {
            let path = address.split_once('?').map_or(address, |(path, _)| path);
            let is_scenario = path.strip_prefix("#/p/").and_then(consistory_session::find).is_some();
            let is_page = url::is_course(address) || url::is_lab(address) || url::is_checker(address);
            assert!(Place::in_catalog(address).is_some() || is_page || is_scenario, "{address}");
        }
    }
}
