//! The fields of the parameters whose value is a list, in which a user enters an exercise.

use super::restart;
use crate::ui::form::input_value;
use crate::ui::hooks::{Watch, use_store};
use consistory_session::{ListInfo, SessionError, Topics};
use std::cell::RefCell;
use yew::prelude::*;

/// A field for each of the run's lists.
#[component]
pub(super) fn Lists() -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS));
    let row = |list: ListInfo| {
        let key = list.parameter.name;
        html! { <ListRow {key} {list} /> }
    };
    store.read(|session| session.lists()).into_iter().map(row).collect()
}

#[derive(PartialEq, Properties)]
struct ListRowProps {
    list: ListInfo,
}

/// One list: its label, its field and its syntax. A refused value stays in the field, with the reason below it.
#[component]
fn ListRow(ListRowProps { list }: &ListRowProps) -> Html {
    let store = &use_store(Watch::SETTINGS);
    let typed = use_memo(list.clone(), |list| RefCell::new(list.entries.join(", ")));
    let problem = use_state_eq(|| None::<SessionError>);
    use_effect_with((list.clone(), problem.setter()), |(_, problem)| problem.set(None));
    // Store every keystroke, so that an unrelated render does not discard partial input.
    let oninput = {
        let typed = typed.clone();
        Callback::from(move |event: InputEvent| *typed.borrow_mut() = input_value(&event))
    };
    let onchange = {
        let (list, problem) = (list.clone(), problem.setter());
        store.callback(move |store, event: Event| {
            let (name, value) = (list.parameter.name, list.value_of(&input_value(&event)));
            problem.set(restart(store, name, &value).err());
        })
    };
    let (id, value) = (format!("list-{}", list.parameter.name), typed.borrow().clone());
    html! {
        <div class="dial dial-entries">
            <label class="dial-label" for={id.clone()}>{ store.word(list.parameter.label) }</label>
            <input
                id={id.clone()}
                class="input"
                {value}
                spellcheck="false"
                autocomplete="off"
                autocapitalize="off"
                aria-invalid={problem.is_some().then_some("true")}
                aria-describedby={format!("{id}-problem {id}-hint")}
                {oninput}
                {onchange}
            />
            if let Some(problem) = &*problem {
                <p class="dial-note field-problem" id={format!("{id}-problem")} role="alert">{ store.text(&problem.text) }</p>
            }
            <p class="dial-note" id={format!("{id}-hint")}>{ store.word(list.parameter.hint) }</p>
        </div>
    }
}
