//! Forms whose buttons build scenario statements from the fields and apply them to the run.

use crate::store::Store;
use crate::ui::elements::{button, subtitle, text_button};
use crate::ui::form::{Choice, choices, input_value, label, on_enter};
use crate::ui::hooks::state_updater;
use consistory_session::sandbox::Takeover;
use consistory_session::{Command, EditCommand, SessionError};
use yew::prelude::*;

/// The longest option label that fits a narrow field, in characters.
const MAX_NARROW_CHARS: usize = 14;

pub(super) struct Field {
    /// The element id.
    pub(super) id: &'static str,
    /// The key of the label.
    pub(super) title: &'static str,
    /// The options of a selector. Empty for a numeric field.
    pub(super) list: Vec<Choice>,
}

impl Field {
    pub(super) fn number(id: &'static str, title: &'static str) -> Self {
        Self { id, title, list: Vec::new() }
    }

    pub(super) fn list(id: &'static str, title: &'static str, list: Vec<Choice>) -> Self {
        Self { id, title, list }
    }
}

/// Builds options from pairs of a scenario keyword and a label key.
pub(super) fn keyword_options(store: &Store, list: &[(&'static str, &'static str)]) -> Vec<Choice> {
    list.iter().map(|(value, key)| ((*value).to_owned(), store.word(key))).collect()
}

/// A button's label key, and the function that builds its statements from the field values.
pub(super) type SubmitButton = (&'static str, fn(&[String]) -> Vec<String>);

/// The values of a form's fields, and the problem with the last submission.
pub(super) struct CommandForm {
    values: UseStateHandle<Vec<String>>,
    error: UseStateHandle<Option<SessionError>>,
}

/// Returns the state of a form whose fields start with the given values.
#[hook]
pub(super) fn use_command_form(initial: &[&str]) -> CommandForm {
    let values = use_state_eq(|| initial.iter().map(|value| (*value).to_owned()).collect());
    CommandForm { values, error: use_state_eq(|| None) }
}

impl CommandForm {
    pub(super) fn value(&self, position: usize) -> String {
        self.values.get(position).cloned().unwrap_or_default()
    }

    fn field(&self, store: &Store, position: usize, field: Field) -> Html {
        let Field { id, title, list } = field;
        let enter = state_updater(&self.values, move |values, event: Event| {
            if let Some(value) = values.get_mut(position) {
                *value = input_value(&event);
            }
        });
        let value = self.value(position);
        let is_wide = list.iter().any(|(_, text)| text.chars().count() > MAX_NARROW_CHARS);
        let input = if list.is_empty() {
            let oninput = enter.reform(|event: InputEvent| event.into());
            html! { <input {id} class="input input-number" inputmode="decimal" {value} {oninput} /> }
        } else {
            choices(Some(id.to_owned()), None, list, &value, enter)
        };
        let class = if is_wide { "order-field order-field-wide" } else { "order-field" };
        html! { <div key={id} {class}>{ label(store, "", id, title) }{ input }</div> }
    }

    fn button(&self, store: &Store, (title, build): SubmitButton, is_primary: bool) -> Html {
        let values = self.values.clone();
        let error = self.error.clone();
        let onclick = store.callback(move |store, _: MouseEvent| {
            let statements = build(&values).into_iter();
            let apply =
                || statements.map(EditCommand::Statement).try_for_each(|edit| store.try_apply(Command::Edit(edit)));
            error.set(store.as_one_action(Takeover::Conflicting, apply).err());
        });
        button(store, if is_primary { "button button-primary" } else { "button" }, title, onclick)
    }

    /// Renders the fields, the problem with the last submission, and the buttons.
    pub(super) fn view(
        &self,
        store: &Store,
        title: &'static str,
        fields: Vec<Field>,
        buttons: &[SubmitButton],
    ) -> Html {
        let problem = self.error.as_ref().map(|problem| store.text(&problem.text));
        html! {
            <div class="order" role="group" aria-label={store.word(title)}>
                { subtitle(store, title) }
                <div class="order-fields">
                    { for fields.into_iter().enumerate().map(|(position, field)| self.field(store, position, field)) }
                </div>
                <p class="field-problem" aria-live="polite">{ problem }</p>
                <div class="actions">
                    { for buttons.iter().enumerate().map(|(position, button)| self.button(store, *button, position == 0)) }
                </div>
            </div>
        }
    }
}

/// Renders the field for one operation or statement, and below it the problem with its text. Enter submits it.
pub(super) fn command_input(
    [id, problem_id]: [&'static str; 2],
    value: String,
    problem: Option<String>,
    write: &Callback<String>,
    submit: Callback<()>,
) -> Html {
    html! {
        <>
            <input
                {id}
                class="input"
                autofocus=true
                {value}
                spellcheck="false"
                autocomplete="off"
                autocapitalize="off"
                aria-invalid={problem.is_some().then_some("true")}
                aria-describedby={problem_id}
                oninput={write.reform(|event: InputEvent| input_value(&event))}
                onkeydown={on_enter(submit)}
            />
            <p id={problem_id} class="field-problem" aria-live="polite">{ problem }</p>
        </>
    }
}

/// Renders an example as a button that passes it to `write`.
pub(super) fn example_button(example: &'static str, write: &Callback<String>) -> Html {
    let onclick = write.reform(move |_| example.to_owned());
    text_button("button button-small button-code", example, example.to_owned(), onclick)
}
