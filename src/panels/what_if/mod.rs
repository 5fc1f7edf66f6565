//! Lets the user try the same run under other settings. A bar above the diagram changes one setting and replays the
//! run. The panel "What if?" replays the run with every value of each setting, and compares the outcomes.

mod bar;
mod control;
mod outcomes;
mod results;
mod rows;

pub(crate) use bar::SettingsBar;
pub(crate) use outcomes::Outcomes;

use crate::store::Store;
use consistory_scene::Text;
use consistory_session::Topics;
use consistory_session::what_if::{Control, short_label};
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// A value's label counts as narrow if it is at most this many Latin characters wide. An example is "all".
const NARROW_LABEL: u32 = 3;

/// Returns the controls of the settings in `names`. If `names` is empty, the protocol's main settings are used.
/// The component is re-rendered when playback passes an edit of the run, because the edit may have changed a setting.
#[hook]
fn use_controls(store: &Store, names: Vec<String>) -> Rc<Vec<Control>> {
    let applied_edit_count = |store: &Store| store.read_run(|run| run.timeline().world().edits());
    let update = use_force_update();
    // The memo keeps the subscription alive for as long as the component exists.
    let _subscription = use_memo(store.clone(), |store| {
        let watched = store.clone();
        let last_count = Cell::new(applied_edit_count(store));
        store.subscribe_to(Topics::SCENE, move || {
            let count = applied_edit_count(&watched);
            if last_count.replace(count) != count {
                update.force_update();
            }
        })
    });
    use_memo((store.version(), applied_edit_count(store), names), |(.., names)| {
        // Every replay starts from the actions that the user originally performed. The "variation" holds those actions.
        let original_actions = store.variation().map(|variation| variation.actions);
        store.read_run(|run| Control::chosen(run, original_actions.as_deref(), names)).unwrap_or_default()
    })
}

fn short(store: &Store, label: &Text) -> String {
    short_label(&store.text(label)).to_owned()
}
