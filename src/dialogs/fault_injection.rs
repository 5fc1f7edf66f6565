//! The form that starts and stops random fault injection, and clears all faults.

use super::command_form::{Field, keyword_options, use_command_form};
use crate::ui::hooks::{Watch, use_store};
use yew::prelude::*;

/// The selectable intervals between faults. [`DURATIONS`] lists how long each may last.
const INTERVALS: [(&str, &str); 3] =
    [("50ms..200ms", "storm.every.short"), ("200ms..600ms", "storm.every.medium"), ("1s..3s", "storm.every.long")];
const DURATIONS: [(&str, &str); 3] = [
    ("50ms..200ms", "storm.lasting.short"),
    ("200ms..900ms", "storm.lasting.medium"),
    ("1s..3s", "storm.lasting.long"),
];
const SPARE: [(&str, &str); 2] = [("majority", "storm.spare.majority"), ("none", "storm.spare.nobody")];

fn start_statements(values: &[String]) -> Vec<String> {
    match values {
        [faults, every, lasting, spare] => {
            vec![format!("inject-faults faults={} every={every} lasting={lasting} spare={spare}", faults.trim())]
        }
        _ => Vec::new(),
    }
}

/// A form for random fault injection. Initially it proposes faults that a protocol should survive.
#[component]
pub(super) fn FaultInjectionForm() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let form = use_command_form(&["20", INTERVALS[1].0, DURATIONS[1].0, SPARE[0].0]);
    let fields = vec![
        Field::number("storm-faults", "storm.faults"),
        Field::list("storm-every", "storm.every", keyword_options(store, &INTERVALS)),
        Field::list("storm-lasting", "storm.lasting", keyword_options(store, &DURATIONS)),
        Field::list("storm-spare", "storm.spare", keyword_options(store, &SPARE)),
    ];
    html! {
        <>
            <p class="note">{ store.word("storm.why") }</p>
            { form.view(store, "storm.title", fields, &[
                ("storm.begin", start_statements),
                ("storm.end", |_| vec!["inject-faults off".to_owned()]),
                ("storm.calm", |_| vec!["heal all".to_owned()]),
            ]) }
        </>
    }
}
