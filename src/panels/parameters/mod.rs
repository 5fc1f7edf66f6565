//! The parameters panel: an input for each of the run's parameters, with its unit and any validation error.

mod list;
mod value;

use crate::store::Store;
use crate::store::replay::Trigger;
use crate::ui::elements::{button, empty};
use crate::ui::form::input_value;
use crate::ui::hooks::{Watch, use_store};
use consistory_kernel::ParameterKind;
use consistory_scene::{Arg, Text, floor_count, text};
use consistory_session::scenario::SettingNotice;
use consistory_session::scenario::spelling::standard_setting;
use consistory_session::{Choice, Command, EditCommand, ParameterInfo, SessionError, Topics, open_scenario};
use list::Lists;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The name of the parameter that has an "another seed" button.
const SEED: &str = "seed";
/// The exclusive upper bound of random seeds, which keeps them short enough to say aloud.
const SEED_LIMIT: f64 = 10_000.0;
/// The number of digits that fit into a field of the usual width.
const FIELD_DIGITS: usize = 5;

/// Sets a parameter, replaying the run if it is fixed at the start. Returns the problem if the value is refused.
fn set_parameter(store: &Store, parameter: &ParameterInfo, value: String) -> Option<SessionError> {
    if parameter.live {
        let name = parameter.name.to_owned();
        store.try_apply(Command::Edit(EditCommand::Set { name, value })).err()
    } else {
        restart(store, parameter.name, &value).err()
    }
}

fn random_seed() -> String {
    floor_count(js_sys::Math::random() * SEED_LIMIT).to_string()
}

fn unit(kind: ParameterKind) -> Option<&'static str> {
    match kind {
        ParameterKind::Ratio(_) => Some("unit.percent"),
        ParameterKind::Duration(..) | ParameterKind::Range(..) => Some("unit.milliseconds"),
        ParameterKind::Number(..) | ParameterKind::Latency | ParameterKind::Choice(_) => None,
    }
}

fn hint(store: &Store, parameter: &ParameterInfo) -> Option<String> {
    match &parameter.kind {
        ParameterKind::Latency => Some(store.word("dials.latency-hint")),
        // An unbounded number needs no hint about its range.
        ParameterKind::Number(_, max) if *max == u32::MAX => None,
        ParameterKind::Number(min, max) => {
            let range =
                text!("dials.number-hint", min = Arg::Number(i64::from(*min)), max = Arg::Number(i64::from(*max)));
            Some(store.text(&range))
        }
        ParameterKind::Ratio(_) | ParameterKind::Duration(..) | ParameterKind::Range(..) | ParameterKind::Choice(_) => {
            None
        }
    }
}

/// Returns the accessible name of one of a parameter's fields.
fn field_label(store: &Store, label: &str, position: usize, count: usize) -> String {
    let named = |key| store.text(&text!(key, label = label.to_owned()));
    match (position, count) {
        (_, 1) => label.to_owned(),
        (0, _) => named("dials.from"),
        (_, _) => named("dials.until"),
    }
}

/// Sets a parameter to a value. Returns the problem if the value is refused.
pub(crate) type OnSet = Callback<(ParameterInfo, String), Option<SessionError>>;

/// A parameter and the user's input. A refused value stays in its fields, with the reason below it.
struct Row {
    parameter: ParameterInfo,
    on_set: OnSet,
    /// The contents of the fields. Typing needs no render, because the fields already show it.
    texts: Rc<RefCell<Vec<String>>>,
    problem: UseStateHandle<Option<SessionError>>,
}

impl Row {
    /// Returns an event callback that calls `handle` with this row.
    fn on<E>(self: &Rc<Self>, handle: impl Fn(&Self, E) + 'static) -> Callback<E> {
        let row = self.clone();
        Callback::from(move |event| handle(&row, event))
    }

    fn store_input(&self, position: usize, event: &Event) {
        if let Some(text) = self.texts.borrow_mut().get_mut(position) {
            *text = input_value(event);
        }
    }

    fn submit(&self, value: String) {
        let value = standard_setting(&format!("{}={value}", self.parameter.name)).map_or(value, |(_, value)| value);
        self.problem.set(self.on_set.emit((self.parameter.clone(), value)));
    }
}

/// Renders the input fields of a parameter, with their unit.
fn fields(store: &Store, row: &Rc<Row>, id: &str, label: &str, described: Option<&str>) -> Html {
    let kind = row.parameter.kind;
    if let ParameterKind::Choice(choices) = kind {
        return selector(store, row, id, choices, described);
    }
    let texts = row.texts.borrow().clone();
    let count = texts.len();
    let is_invalid = row.problem.is_some();
    let (min, max) = value::limits(kind).unzip();
    let field = |position: usize, text: String| {
        // Store every keystroke, so that an unrelated render does not discard partial input.
        let oninput = row.on(move |row, event: InputEvent| row.store_input(position, &event));
        let onchange = row.on(move |row, event: Event| {
            row.store_input(position, &event);
            let value = value::value(row.parameter.kind, &row.texts.borrow());
            row.submit(value);
        });
        html! {
            <>
                if position > 0 {
                    <span class="dial-join" aria-hidden="true">{ store.word("dials.range-join") }</span>
                }
                <input
                    id={format!("{id}-{position}")}
                    class={classes!("input", "dial-input", (text.len() > FIELD_DIGITS).then_some("dial-input-wide"))}
                    type={if min.is_some() { "number" } else { "text" }}
                    step="any"
                    min={min.clone()}
                    max={max.clone()}
                    value={text.clone()}
                    spellcheck="false"
                    autocomplete="off"
                    aria-label={field_label(store, label, position, count)}
                    aria-invalid={is_invalid.then_some("true")}
                    aria-describedby={described.map(str::to_owned)}
                    {oninput}
                    {onchange}
                />
            </>
        }
    };
    html! {
        <>
            for (position, text) in texts.into_iter().enumerate() {
                { field(position, text) }
            }
            if let Some(unit) = unit(kind) {
                <span class="dial-unit">{ store.word(unit) }</span>
            }
        </>
    }
}

/// Renders the selector of a parameter whose values have names.
fn selector(store: &Store, row: &Rc<Row>, id: &str, choices: &'static [Choice], described: Option<&str>) -> Html {
    let chosen = row.texts.borrow().first().cloned().unwrap_or_default();
    let onchange = row.on(|row, event: Event| {
        row.store_input(0, &event);
        row.submit(input_value(&event));
    });
    html! {
        <select
            id={format!("{id}-0")}
            class="input dial-list"
            ~value={chosen.clone()}
            aria-invalid={row.problem.is_some().then_some("true")}
            aria-describedby={described.map(str::to_owned)}
            {onchange}
        >
            for choice in choices {
                <option value={choice.name} selected={choice.name == chosen}>{ store.word(choice.label) }</option>
            }
        </select>
    }
}

#[derive(PartialEq, Properties)]
struct ParameterRowProps {
    list: AttrValue,
    parameter: ParameterInfo,
    /// What happens instead, if the parameter does not take effect as written.
    effect: Option<Text>,
    on_set: OnSet,
}

/// One parameter: its label, its fields, and a hint or problem below them.
#[component]
fn ParameterRow(ParameterRowProps { list, parameter, effect, on_set }: &ParameterRowProps) -> Html {
    let store = &use_store(Watch::SETTINGS);
    // The input and its problem are discarded when the parameter changes. The elements stay, and so does the focus.
    let texts = use_memo(parameter.clone(), |parameter| RefCell::new(value::fields(parameter.kind, &parameter.value)));
    let problem = use_state_eq(|| None);
    use_effect_with((parameter.clone(), problem.setter()), |(_, problem)| problem.set(None));

    let row = &Rc::new(Row { parameter: parameter.clone(), on_set: on_set.clone(), texts, problem });
    let ParameterInfo { name, label, .. } = &row.parameter;
    let label = store.text(label);
    let id = format!("{list}-{name}");
    let note_id = format!("{id}-note");
    let error = row.problem.as_ref().map(|problem| store.text(&problem.text));
    let hint = effect.as_ref().map(|effect| store.text(effect)).or_else(|| hint(store, &row.parameter));
    let described = (error.is_some() || hint.is_some()).then_some(note_id.as_str());
    let new_seed = row.on(|row, _| row.submit(random_seed()));
    let seed_button = (*name == SEED).then(|| button(store, "button button-small", "dials.new-seed", new_seed));
    // This button makes a value that was set during the run apply to all of it.
    let is_changed =
        row.parameter.value != row.parameter.at_start && store.read(|session| session.as_contest().is_none());
    let restart_button = is_changed.then(|| {
        let fixed = ParameterInfo { live: false, ..row.parameter.clone() };
        let onclick = row.on(move |row, _: MouseEvent| {
            row.problem.set(row.on_set.emit((fixed.clone(), fixed.value.clone())));
        });
        let caption = store.word("rules.from-start");
        let name = [caption.as_str(), &label].join(": ");
        html! {
            <button type="button" class="button button-small dial-anew" aria-label={name} {onclick}>{ caption }</button>
        }
    });
    html! {
        <div class="dial">
            <label class="dial-label" for={format!("{id}-0")}>{ &label }</label>
            <span class="dial-fields">
                { fields(store, row, &id, &label, described) }
                { seed_button }
            </span>
            { restart_button }
            if let Some(error) = error {
                <p class="dial-note field-problem" id={note_id} role="alert">{ error }</p>
            } else if let Some(hint) = hint {
                <p class={classes!("dial-note", effect.is_some().then_some("dial-effect"))} id={note_id}>{ hint }</p>
            }
        </div>
    }
}

/// Renders a row for each parameter. `list` prefixes the ids of the fields.
pub(crate) fn parameter_rows(
    list: &AttrValue,
    parameters: Vec<ParameterInfo>,
    notices: &[SettingNotice],
    on_set: &OnSet,
) -> Html {
    let row = |parameter: ParameterInfo| {
        let key = parameter.name;
        let effect = notices.iter().find(|notice| notice.subject == key).map(|notice| notice.effect.clone());
        html! { <ParameterRow {key} {list} {parameter} {effect} {on_set} /> }
    };
    parameters.into_iter().map(row).collect()
}

#[derive(PartialEq, Properties)]
pub(crate) struct ParameterListProps {
    /// The prefix of the fields' ids.
    pub(crate) id: AttrValue,
    /// Whether to list the parameters that can change during a run, or those that are fixed at its start.
    pub(crate) live: bool,
    /// The key of the text that is shown if there are none.
    pub(crate) empty: &'static str,
}

/// One group of the run's parameters.
#[component]
pub(crate) fn ParameterList(props: &ParameterListProps) -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS));
    let mut parameters = store.read(|session| session.parameters());
    parameters.retain(|parameter| parameter.live == props.live);
    // A parameter with a single value is no choice.
    parameters.retain(|parameter| !matches!(parameter.kind, ParameterKind::Number(min, max) if min == max));
    if parameters.is_empty() {
        return empty(store, props.empty);
    }
    // A comparison's parameters apply to several protocols, which may differ in what they ignore.
    let notices =
        store.read(|session| if session.as_contest().is_none() { session.setting_notices() } else { Vec::new() });
    let store = store.clone();
    let on_set = Callback::from(move |(parameter, value)| set_parameter(&store, &parameter, value));
    parameter_rows(&props.id, parameters, &notices, &on_set)
}

/// All parameters, starting with those that can change during a run.
#[component]
pub(crate) fn Parameters() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let start_empty = store.callback(|store, _| {
        if let Err(problem) = restart_empty(store) {
            store.show_problem(problem);
        }
    });
    html! {
        <div class="dials">
            <h2 class="panel-subtitle">{ store.word("dials.live") }</h2>
            <ParameterList id="live" live=true empty="dials.empty" />
            <h2 class="panel-subtitle">{ store.word("dials.start") }</h2>
            <p class="note">{ store.word("dials.start-note") }</p>
            <ParameterList id="start" live=false empty="dials.empty" />
            <Lists />
            if store.read(|session| session.as_contest().is_none()) {
                <p class="note">{ store.word("dials.start-empty-note") }</p>
                <div class="actions">{ button(store, "button button-small", "dials.start-empty", start_empty) }</div>
            }
        </div>
    }
}

/// Replays the run's actions with `name` set to `value` from the start.
fn restart(store: &Store, name: &str, value: &str) -> Result<(), SessionError> {
    store.try_replay(&store.choose_setting(name, value), Trigger::Control)
}

/// Starts a run with the current one's initial parameters and rules, but none of its actions.
fn restart_empty(store: &Store) -> Result<(), SessionError> {
    let text = store.read(|session| session.scenario_text());
    let header: String = text.split_inclusive('\n').filter(|line| is_header(line)).collect();
    // Start a run from this shortened scenario. An error is reported without its line and column, because the user has
    // never seen the scenario's text.
    open_scenario(&header)
        .and_then(|opened| store.show_variant(opened))
        .map_err(|problem| SessionError::new(problem.text))
}

/// Returns whether a line of a scenario names the protocol, sets parameters, or switches off a rule (`mutant`).
fn is_header(line: &str) -> bool {
    line.split_whitespace().next().is_some_and(|word| ["protocol", "set", "mutant"].contains(&word))
}
