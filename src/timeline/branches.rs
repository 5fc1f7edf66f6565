//! The menu of the run's branches. An edit in the past creates a branch, and any branch can be replayed.

use crate::i18n::count;
use crate::store::Store;
use crate::ui::icons::Icon;
use crate::ui::menu::{MenuButton, item_content, menu, menu_item};
use consistory_scene::{Arg, BranchLine, text};
use consistory_session::Command;
use yew::prelude::*;

const MENU: &str = "branch-menu";

/// Renders a button that names the current branch and opens a menu of all of them, with `figures` about the run.
pub(crate) fn branches(store: &Store, branches: &[BranchLine], figures: String) -> Html {
    let current = branches.iter().find(|branch| branch.current).map_or(0, |branch| branch.id);
    let name = text!("timeline.branch", number = Arg::Number(i64::from(current) + 1), count = count(branches.len()));
    let name = store.text(&name);
    let label = format!("{}: {name}", store.word("timeline.branches"));
    let class = "button-quiet branch-button";
    let button = MenuButton { id: MENU, title: Some(name), icon: Some(Icon::Branch), label, class };
    let content = html! {
        <>
            <p class="note">{ store.word("timeline.branches-why") }</p>
            for branch in branches {
                { item(store, branch) }
            }
            <p class="note">{ figures }</p>
        </>
    };
    menu(button, content)
}

/// Renders a menu item with the edit that created a branch and the interval that it covers.
fn item(store: &Store, branch: &BranchLine) -> Html {
    let key = if branch.from == branch.until { "timeline.branch-instant" } else { "timeline.branch-interval" };
    let interval = text!(key, from = Arg::Time(branch.from), until = Arg::Time(branch.until));
    let title = html! {
        <>
            { i64::from(branch.id) + 1 }{ ". " }{ store.text(&branch.label) }
            if branch.current {
                <span class="badge">{ store.word("timeline.branch-current") }</span>
            }
        </>
    };
    let go = store.action(Command::SwitchBranch { branch: branch.id });
    let content = item_content(title, Some(store.text(&interval)));
    menu_item(store, MENU, &branch.id.to_string(), branch.current, go, content, &[])
}
