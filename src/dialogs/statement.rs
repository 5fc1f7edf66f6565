//! The form for a protocol's own statements, such as `lookup n2 54` or `send n1 n2`.

use crate::store::{Store, ViewChange};
use crate::ui::form::{input_value, label, primary_button};
use crate::ui::hooks::{Watch, use_store};
use consistory_scene::Text;
use consistory_session::scenario::spelling::{standard_statement, with_suggestion};
use consistory_session::{Command, EditCommand, SessionError, statement_examples};
use yew::prelude::*;

/// Returns an example of each of the run's own statements, with what it does. A comparison has its own form.
pub(super) fn examples(store: &Store) -> Vec<(&'static str, Text)> {
    store.read(
        |session| if session.as_contest().is_none() { statement_examples(session.protocol()) } else { Vec::new() },
    )
}

/// A field for one statement, and examples that fill it.
///
/// It is not a `<form>` element, because sandboxed frames forbid those.
#[component]
pub(super) fn StatementForm() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let examples = examples(store);
    let statement = use_state_eq(|| examples.first().map_or("", |(example, _)| *example).to_owned());
    let problem = use_state_eq(|| None::<SessionError>);
    let write = {
        let (statement, problem) = (statement.setter(), problem.setter());
        Callback::from(move |text: String| {
            problem.set(None);
            statement.set(text);
        })
    };
    let run = {
        let (statement, problem) = (statement.clone(), problem.setter());
        store.callback(move |store, ()| {
            let edit = EditCommand::Statement(standard_statement(&statement).into_owned());
            if let Err(error) = store.try_apply(Command::Edit(edit)) {
                return problem.set(Some(with_suggestion(error, store.read(|session| session.protocol()))));
            }
            store.update_view(ViewChange::CloseDialog);
        })
    };
    let onkeydown = {
        let run = run.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Enter" && !event.is_composing() {
                // The focus returns to the button that opened the dialog, which this key would press again.
                event.prevent_default();
                run.emit(());
            }
        })
    };
    let example = |(example, meaning): &(&'static str, Text)| {
        let example = *example;
        let onclick = write.reform(move |_: MouseEvent| example.to_owned());
        html! {
            <li key={example}>
                <button type="button" class="button button-small button-code" {onclick}>{ example }</button>
                <span>{ store.text(meaning) }</span>
            </li>
        }
    };
    html! {
        <div class="form">
            { label(store, "", "statement", "request.statement") }
            <div>
                <input
                    id="statement"
                    class="input"
                    autofocus=true
                    value={(*statement).clone()}
                    spellcheck="false"
                    autocomplete="off"
                    autocapitalize="off"
                    aria-invalid={problem.is_some().then_some("true")}
                    aria-describedby="statement-problem"
                    oninput={write.reform(|event: InputEvent| input_value(&event))}
                    {onkeydown}
                />
                <p id="statement-problem" class="field-problem" aria-live="polite">
                    { problem.as_ref().map(|problem| store.text(&problem.text)) }
                </p>
            </div>
            <ul class="statement-examples" aria-label={store.word("request.examples")}>{ for examples.iter().map(example) }</ul>
            <div class="form-foot">{ primary_button(store, "request.run", true, None, run.reform(|_| ())) }</div>
        </div>
    }
}
