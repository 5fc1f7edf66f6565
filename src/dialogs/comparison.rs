//! The editor of a custom comparison: its protocols, their parameters and the shared script.

use crate::browser::selection;
use crate::i18n::count;
use crate::panels::parameters::parameter_rows;
use crate::store::{Store, ViewChange};
use crate::ui::draft::{DraftHandle, open_draft, use_opened_draft};
use crate::ui::elements::button;
use crate::ui::form::{Choice, choices, input_value, label, primary_button};
use crate::ui::hooks::{Watch, state_updater, use_loaded, use_store};
use consistory_scene::{Text, text};
use consistory_session::comparison::{
    Comparison, ComparisonItem, Participant, check_setting, comparisons, participant_parameters, relative_to_script,
    script_of, scripts, shared_settings, text_of,
};
use consistory_session::{ParameterInfo, SessionError, gallery, loaded_spec};
use std::rc::Rc;
use yew::prelude::*;

/// The minimum and maximum number of runs in a comparison.
const MIN_SIDES: usize = 2;
const MAX_SIDES: usize = 8;

type Settings = Vec<(String, String)>;

/// The predefined comparisons, with their scripts.
type Scripts = Vec<(&'static ComparisonItem, String)>;

#[derive(Clone)]
struct Form {
    sides: UseStateHandle<Vec<Participant>>,
    script: DraftHandle,
    problem: UseStateHandle<Option<SessionError>>,
    field: NodeRef,
    presets: Rc<Scripts>,
}

fn contestant(protocol: &str) -> Participant {
    Participant { protocol: protocol.to_owned(), settings: Vec::new() }
}

/// Pairs `protocol` with another one from a predefined comparison. Returns both, and the id of that comparison.
fn default_sides(protocol: &str) -> (Vec<Participant>, Option<&'static str>) {
    let item = comparisons().find(|item| item.protocols.contains(&protocol)).or_else(|| comparisons().next());
    let other = item.and_then(|item| item.protocols.iter().find(|other| **other != protocol));
    (vec![contestant(protocol), contestant(other.copied().unwrap_or(protocol))], item.map(|item| item.id))
}

/// Returns the participants and the script of the open comparison, or of a proposal.
fn initial_comparison(store: &Store, presets: &Scripts) -> (Vec<Participant>, String) {
    if let Some(comparison) = store.read(|session| session.as_contest().map(|run| run.comparison().clone())) {
        return (comparison.contestants.clone(), script_of(&comparison));
    }
    let (sides, id) = default_sides(store.read(|session| session.protocol()));
    let script = presets.iter().find(|(item, _)| Some(item.id) == id).map(|(_, script)| script.clone());
    (sides, script.unwrap_or_default())
}

impl Form {
    fn side(&self, store: &Store, index: usize, side: &Participant, shared: &Settings, is_required: bool) -> Html {
        let mut protocols: Vec<_> = gallery().iter().collect();
        protocols.dedup_by_key(|item| item.protocol);
        let option = |title: &Text, id: &str| -> Choice { (id.to_owned(), store.text(title)) };
        let list = protocols.iter().map(|item| option(&item.protocol_title, item.protocol)).collect();
        let name = store.text(&text!("versus.protocol", number = count(index + 1)));
        let onchange = state_updater(&self.sides, move |sides, event| sides[index] = contestant(&input_value(&event)));
        let remove = state_updater(&self.sides, move |sides, _| _ = sides.remove(index));
        let summary = store.text(&text!("versus.parameters", count = count(side.settings.len())));
        let (sides, shared_by_all) = (self.sides.clone(), shared.clone());
        let on_set = Callback::from(move |(info, value)| {
            let mut changed = (*sides).clone();
            let problem = changed.get_mut(index).and_then(|side| set(side, &shared_by_all, &info, value).err());
            sides.set(changed);
            problem
        });
        let all: Settings = shared.iter().chain(&side.settings).cloned().collect();
        let infos = participant_parameters(&side.protocol, &all).unwrap_or_default();
        let rows = parameter_rows(&format!("own-{index}").into(), infos, &[], &on_set);
        html! {
            <section key={index} class="own-side" aria-label={name.clone()}>
                <div class="own-side-head">
                    { choices(None, Some(name), list, &side.protocol, onchange) }
                    if !is_required {
                        { button(store, "button button-small", "versus.remove", remove) }
                    }
                </div>
                <details class="own-dials">
                    <summary>{ summary }</summary>
                    <div class="dials">{ rows }</div>
                </details>
            </section>
        }
    }

    /// Renders the selector of predefined scripts, and the script's text area.
    fn script(&self, store: &Store, sides: &[Participant], text: &str) -> Html {
        const CUSTOM: &str = "own";
        let chosen = self.presets.iter().find(|(_, script)| script == text).map_or(CUSTOM, |(item, _)| item.id);
        let mut list: Vec<Choice> =
            self.presets.iter().map(|(item, _)| (item.id.to_owned(), store.word(item.title))).collect();
        list.push((CUSTOM.to_owned(), store.word("versus.own-text")));
        let form = self.clone();
        let onchange = Callback::from(move |event: Event| {
            let id = input_value(&event);
            form.problem.set(None);
            match form.presets.iter().find(|(item, _)| item.id == id) {
                Some((_, text)) => form.script.update(|draft| draft.start_from(text)),
                None => select(&form.field, None),
            }
        });
        let problem = self.problem.setter();
        let oninput = self.script.on_input().reform(move |event: InputEvent| {
            problem.set(None);
            event
        });
        // Errors that can be found without running are reported as the user types.
        let parse_error = || Comparison::parse(&text_of(sides, text)).err().map(relative_to_script);
        let error = (*self.problem).clone().or_else(parse_error).map(|problem| store.problem_text(&problem));
        html! {
            <section class="dialog-section own-text">
                <h3 class="panel-subtitle">{ store.word("versus.script-title") }</h3>
                { choices(None, Some(store.word("versus.ready")), list, chosen, onchange) }
                { label(store, "copy-label", "own-script", "versus.script-text") }
                <textarea
                    ref={self.field.clone()}
                    id="own-script"
                    class="input own-script"
                    rows="8"
                    spellcheck="false"
                    autocapitalize="off"
                    value={text.to_owned()}
                    aria-invalid={error.is_some().then_some("true")}
                    aria-describedby="own-problem"
                    {oninput}
                />
                <p id="own-problem" class="field-problem" role="alert">{ error }</p>
            </section>
        }
    }

    fn compare(&self, store: &Store) -> Callback<MouseEvent> {
        let form = self.clone();
        store.callback(move |store, _| {
            let Self { sides, script, problem, field, .. } = form.clone();
            store.open_text(text_of(&sides, &script.text()), move |store, opened| match opened {
                Ok(()) => store.update_view(ViewChange::CloseDialog),
                Err(error) => {
                    let error = relative_to_script(error);
                    select(&field, error.line.zip(error.column));
                    problem.set(Some(error));
                }
            });
        })
    }
}

/// Overrides a parameter for one participant, or removes the override if the value is the inherited one.
fn set(side: &mut Participant, shared: &Settings, info: &ParameterInfo, value: String) -> Result<(), SessionError> {
    check_setting(&side.protocol, info.name, &value)?;
    let value_of = |settings: &Settings| {
        let infos = participant_parameters(&side.protocol, settings).unwrap_or_default();
        infos.into_iter().find(|other| other.name == info.name).map(|info| info.value)
    };
    let mut requested = shared.clone();
    requested.push((info.name.to_owned(), value));
    let (inherited, requested) = (value_of(shared), value_of(&requested));
    side.settings.retain(|(name, _)| name != info.name);
    if let Some(requested) = requested.filter(|requested| Some(requested) != inherited.as_ref()) {
        side.settings.push((info.name.to_owned(), requested));
    }
    Ok(())
}

fn select(field: &NodeRef, position: Option<(u32, u32)>) {
    if let Some(field) = field.cast() {
        selection::select(&field, position);
    }
}

/// Edits a comparison. It starts with the open one, or with a proposal for the current protocol.
#[component]
pub(crate) fn ComparisonEditor() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let presets = use_ref(|| scripts().collect::<Vec<_>>());
    let initial = use_ref(|| initial_comparison(store, &presets));
    let form = Form {
        sides: use_state_eq(|| initial.0.clone()),
        script: use_opened_draft(|| {
            let draft = open_draft(store, "comparison", "");
            draft.borrow_mut().derive_from(&initial.1);
            draft
        }),
        problem: use_state_eq(|| None),
        field: use_node_ref(),
        presets,
    };

    // A protocol's parameters appear once it has been loaded. A failed download is reported when the comparison starts.
    let (protocols, loader) = (form.sides.iter().map(|side| side.protocol.clone()).collect::<Vec<_>>(), store.loader());
    use_loaded(protocols, move |protocols| async move {
        for id in protocols {
            _ = loader.with_protocols(|| loaded_spec(&id)).await;
        }
    });
    let (sides, script) = ((*form.sides).clone(), form.script.text());
    let shared = shared_settings(&script);
    let add = state_updater(&form.sides, |sides, _| sides.extend(sides.last().map(|side| contestant(&side.protocol))));
    html! {
        <>
            <p>{ store.word("versus.intro") }</p>
            <div class="own-sides">
                for (index, side) in sides.iter().enumerate() {
                    { form.side(store, index, side, &shared, sides.len() <= MIN_SIDES) }
                }
            </div>
            if sides.len() < MAX_SIDES {
                { button(store, "button", "versus.add", add) }
            }
            { form.script(store, &sides, &script) }
            <div class="draft-actions">
                { primary_button(store, "versus.compare", true, None, form.compare(store)) }
                { form.script.controls(store) }
            </div>
        </>
    }
}
