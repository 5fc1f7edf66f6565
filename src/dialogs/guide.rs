//! The guide to choosing a protocol. The user ticks requirements, the candidates are run on the spot, and each reason
//! links to its run.

use super::clipboard::{CopyField, CopyFieldProps};
use super::page_url;
use crate::browser::url;
use crate::i18n::count;
use crate::store::{Store, ViewChange};
use crate::ui::elements::subtitle;
use crate::ui::hooks::{Watch, use_store};
use consistory_scene::{Arg, Text};
use consistory_session::guide::{Outcome, Requirements, TOPICS, Topic, WORDS};
use consistory_session::{SessionError, register_words};
use gloo_timers::future::TimeoutFuture;
use std::cell::Cell;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The query parameter that holds the user's answers.
const QUERY: &str = "guide";

thread_local! {
    /// The last answers, which are kept while the user watches a run.
    static LAST: Cell<Requirements> = Cell::default();
}

/// A topic, and the outcomes of its trials.
type Measured = (usize, Result<Vec<Vec<Outcome>>, SessionError>);

fn choice(
    store: &Store,
    answers: &UseStateHandle<Requirements>,
    kind: &'static str,
    title: &'static str,
    checked: bool,
    next: Requirements,
) -> Html {
    let answers = answers.setter();
    let onchange = Callback::from(move |_: Event| answers.set(next));
    html! { <label key={title}><input type={kind} name={kind} {checked} {onchange} />{ store.word(title) }</label> }
}

/// The guide. It starts with the answers in the URL, or with the user's previous ones.
#[component]
pub(crate) fn Guide() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let state = use_state_eq(|| {
        register_words(WORDS);
        url::param(QUERY).map_or(LAST.get(), |text| Requirements::parse(&text))
    });
    let answers = *state;
    let measured = use_state(|| None::<Measured>);

    // The URL holds the answers while the guide is open.
    use_effect_with(answers, |answers| {
        LAST.set(*answers);
        url::set_param(QUERY, Some(&answers.text()));
    });
    use_effect_with((), |()| {
        || {
            url::set_param(QUERY, None);
        }
    });
    use_effect_with(answers.topic, {
        let (loader, state, measured) = (store.loader(), state.clone(), measured.setter());
        move |&topic| {
            spawn_local(async move {
                let mut table = Vec::new();
                for trial in TOPICS[topic].trials {
                    TimeoutFuture::new(0).await;
                    table.push(loader.with_protocols(|| TOPICS[topic].measure(trial)).await);
                    if state.topic != topic {
                        return;
                    }
                }
                measured.set(Some((topic, table.into_iter().collect())));
            });
        }
    });

    let measured = measured.as_ref().filter(|(topic, _)| *topic == answers.topic).map(|(_, table)| table);
    let table = measured.and_then(|table| table.as_ref().ok());
    let headline = match measured {
        None => store.word("guide.measuring"),
        Some(Err(problem)) => store.problem_text(problem),
        Some(Ok(table)) => store.text(&headline(answers, table)),
    };
    let link = CopyFieldProps {
        id: "guide-link",
        label: "guide.link",
        note: String::new(),
        button: "share.copy-link",
        rows: 1,
        primary: false,
        value: format!("{}?{QUERY}={}", page_url(), answers.text()),
    };
    html! {
        <>
            <div class="guide">
                <div>
                    <fieldset>
                        <legend class="panel-subtitle">{ store.word("guide.topic") }</legend>
                        for (topic, item) in TOPICS.iter().enumerate() {
                            { choice(store, &state, "radio", item.name, topic == answers.topic, Requirements { topic, needs: 0 }) }
                        }
                    </fieldset>
                    <fieldset>
                        <legend class="panel-subtitle">{ store.word("guide.needs") }</legend>
                        for (index, trial) in TOPICS[answers.topic].trials.iter().enumerate().skip(1) {
                            { choice(store, &state, "checkbox", trial.name, answers.needs >> index & 1 == 1, Requirements { needs: answers.needs ^ 1 << index, ..answers }) }
                        }
                    </fieldset>
                </div>
                <section class="guide-advice" aria-label={store.word("guide.advice")}>
                    <h3 aria-live="polite">{ headline }</h3>
                    { for table.map(|table| reasons(store, answers, table)) }
                </section>
            </div>
            { for table.map(|table| outcomes(store, &TOPICS[answers.topic], table)) }
            <CopyField ..link />
        </>
    }
}

fn headline(answers: Requirements, table: &[Vec<Outcome>]) -> Text {
    let best = answers.recommend(table);
    let key = if answers.needs == 0 {
        "guide.unasked"
    } else if answers.unmet(table, best).is_empty() {
        "guide.take"
    } else {
        "guide.nearest"
    };
    Text::key(key).with("name", Arg::Word(TOPICS[answers.topic].candidates[best].0))
}

/// Renders a button that opens the comparison of a trial.
fn watch(store: &Store, topic: &'static Topic, trial: usize) -> Html {
    let trial = &topic.trials[trial];
    let onclick = store.callback(move |store, _: MouseEvent| {
        store.update_view(ViewChange::CloseDialog);
        match store.try_scenario(&topic.comparison_text(trial)) {
            Ok(()) => store.update_view(ViewChange::Play(!store.settings().reduced_motion)),
            Err(problem) => store.show_problem(problem),
        }
    });
    let label = [store.word("guide.watch"), store.word(trial.name)].join(": ");
    html! { <button type="button" class="button button-small" aria-label={label} {onclick}>{ store.word("guide.watch") }</button> }
}

fn reasons(store: &Store, answers: Requirements, table: &[Vec<Outcome>]) -> Html {
    let (topic, best) = (&TOPICS[answers.topic], answers.recommend(table));
    let line = |key, trial: usize, candidate: usize| {
        let Outcome { name, shown, .. } = &table[trial][candidate];
        let reason = Text::key(key)
            .with("name", Arg::Word(topic.candidates[candidate].0))
            .with("need", Arg::Word(topic.trials[trial].name));
        let figure =
            Text::key("guide.figure").with("what", Arg::Word(name)).with("value", Arg::Text(Box::new(shown.clone())));
        html! { <li><span>{ store.text(&reason) }<span class="guide-small">{ store.text(&figure) }</span></span>{ watch(store, topic, trial) }</li> }
    };
    let (all, is_met) = (0..topic.candidates.len(), |trial: &usize| table[*trial][best].is_met);
    let plain = |trial: usize| line(topic.trials[trial].name, trial, best);
    let other = |other| {
        answers
            .unmet(table, other)
            .first()
            .map_or_else(|| line("guide.dearer", 0, other), |trial| line("guide.falls", *trial, other))
    };
    let lists: [(_, Vec<Html>); 3] = [
        ("guide.because", answers.required().filter(is_met).map(plain).collect()),
        (
            "guide.costs",
            (1..table.len())
                .filter(|trial| !is_met(trial))
                .map(|trial| line("guide.lacks", trial, best))
                .chain([plain(0)])
                .collect(),
        ),
        ("guide.others", all.clone().filter(|item| *item != best).map(other).collect()),
    ];
    let fit = Text::key("guide.fit")
        .with("total", count(all.len()))
        .with("count", count(all.filter(|item| answers.unmet(table, *item).is_empty()).count()))
        .with("price", Arg::Word(table[0][best].name));
    html! {
        <>
            <p class="note">{ store.text(&fit) }</p>
            for (title, lines) in lists.into_iter().filter(|(_, lines)| !lines.is_empty()) {
                <h4>{ store.word(title) }</h4>
                <ul>{ for lines }</ul>
            }
        </>
    }
}

fn outcomes(store: &Store, topic: &'static Topic, table: &[Vec<Outcome>]) -> Html {
    let cell = |trial: usize, outcome: &Outcome| {
        let (sign, word) = if outcome.is_met { ("✓ ", "guide.met") } else { ("✗ ", "guide.unmet") };
        html! {
            <td class={(!outcome.is_met).then_some("guide-unmet")}>
                if trial > 0 { <span role="img" aria-label={store.word(word)}>{ sign }</span> }
                { store.text(&outcome.shown) }
            </td>
        }
    };
    html! {
        <>
            { subtitle(store, "guide.table") }
            <div class="scroll-x" tabindex="0" role="region" aria-label={store.word("guide.table")}>
                <table class="compare-table exhibit-table guide-table">
                    <thead><tr><td></td>for (name, _) in topic.candidates { <th scope="col">{ store.word(name) }</th> }<td></td></tr></thead>
                    <tbody>
                        for (trial, row) in table.iter().enumerate() {
                            <tr>
                                <th scope="row">{ store.word(topic.trials[trial].name) }<span class="guide-small">{ store.text(&row[0].bar) }</span></th>
                                { for row.iter().map(|outcome| cell(trial, outcome)) }
                                <td>{ watch(store, topic, trial) }</td>
                            </tr>
                        }
                    </tbody>
                </table>
            </div>
            <p class="note">{ store.word("guide.note") }</p>
        </>
    }
}
