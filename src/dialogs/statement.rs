//! The form for a protocol's own statements, such as `lookup n2 54` or `send n1 n2`.

use super::command_form::{command_input, example_button};
use crate::store::{Store, ViewChange};
use crate::ui::form::{label, primary_button};
use crate::ui::hooks::{Watch, use_store};
use consistory_scene::Text;
use consistory_session::scenario::spelling::{standard_statement, with_suggestion};
use consistory_session::{Command, EditCommand, SessionError, statement_examples};
use yew::prelude::*;

/// Returns an example of each of the run's own statements, with what it does. A comparison has its own form.
pub(super) fn examples(store: &Store) -> Vec<(&'static str, Text)> {
    let (protocol, is_single_run) = store.read(|session| (session.protocol(), session.as_contest().is_none()));
    if is_single_run { statement_examples(protocol) } else { Vec::new() }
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
    let example = |(example, meaning): &(&'static str, Text)| {
        html! { <li key={*example}>{ example_button(example, &write) }<span>{ store.text(meaning) }</span></li> }
    };
    let problem = problem.as_ref().map(|problem| store.text(&problem.text));
    let input = command_input(["statement", "statement-problem"], (*statement).clone(), problem, &write, run.clone());
    html! {
        <div class="form">
            { label(store, "", "statement", "request.statement") }
            <div>{ input }</div>
            <ul class="statement-examples" aria-label={store.word("request.examples")}>{ for examples.iter().map(example) }</ul>
            <div class="form-foot">{ primary_button(store, "request.run", true, None, run.reform(|_| ())) }</div>
        </div>
    }
}
