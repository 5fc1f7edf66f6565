//! The guide to choosing a protocol. The user ticks requirements, and each reason and result links to the run in which
//! it was measured.

use super::clipboard::CopyField;
use crate::browser::url;
use crate::browser::url::page_url;
use crate::i18n::count;
use crate::store::{Store, ViewChange};
use crate::ui::elements::subtitle;
use crate::ui::hooks::{Watch, state_setter, use_store};
use consistory_scene::{Arg, Text, text};
use consistory_session::guide::{Advice, Evidence, Rejection, Requirements, SEEDS, TOPICS, Topic, TrialOutcome, WORDS};
use consistory_session::register_words;
use std::cell::Cell;
use yew::prelude::*;

/// The query parameter that holds the user's answers.
const QUERY: &str = "guide";

thread_local! {
    /// The last answers, which are kept while the user watches a run.
    static LAST: Cell<Requirements> = Cell::default();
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

    // The URL holds the answers while the guide is open.
    use_effect_with(answers, |answers| {
        LAST.set(*answers);
        url::set_param(QUERY, Some(&answers.text()));
    });
    use_effect_with((), |()| || _ = url::set_param(QUERY, None));

    let advice = answers.advise();
    let link = format!("{}?{QUERY}={}", page_url(), answers.text());
    let choice = |kind: &'static str, title: &'static str, checked: bool, next: Requirements| {
        let onchange = state_setter(&state, move |_: Event| next);
        html! { <label key={title}><input type={kind} name={kind} {checked} {onchange} />{ store.word(title) }</label> }
    };
    html! {
        <>
            <div class="guide">
                <div>
                    <fieldset>
                        <legend class="panel-subtitle">{ store.word("guide.topic") }</legend>
                        for (topic, item) in TOPICS.iter().enumerate() {
                            { choice("radio", item.name, topic == answers.topic, Requirements { topic, needs: 0 }) }
                        }
                    </fieldset>
                    <fieldset>
                        <legend class="panel-subtitle">{ store.word("guide.needs") }</legend>
                        for (index, trial) in TOPICS[answers.topic].trials.iter().enumerate().skip(1) {
                            { choice("checkbox", trial.name, answers.needs >> index & 1 == 1, Requirements { needs: answers.needs ^ 1 << index, ..answers }) }
                        }
                    </fieldset>
                </div>
                <section class="guide-advice" aria-label={store.word("guide.advice")}>
                    <div aria-live="polite">
                        <h3>{ store.text(&headline(answers, &advice)) }</h3>
                        if let Some(reason) = advice.impossibility { <p class="guide-reason">{ store.word(reason) }</p> }
                        if let Some(caveat) = TOPICS[answers.topic].caveat(advice.best) { <p>{ store.word(caveat) }</p> }
                    </div>
                    { reasons(store, answers, &advice) }
                </section>
            </div>
            { outcomes(store, &TOPICS[answers.topic], &advice) }
            <CopyField id="guide-link" label="guide.link" value={link} />
        </>
    }
}

fn headline(answers: Requirements, advice: &Advice) -> Text {
    let key = if answers.needs == 0 {
        "guide.unasked"
    } else if answers.unmet(&advice.outcomes, advice.best).is_empty() {
        "guide.take"
    } else {
        "guide.nearest"
    };
    text!(key, name = Arg::Word(TOPICS[answers.topic].candidates[advice.best].0))
}

/// Returns a callback that opens the run behind a result, once its protocols are loaded.
fn watch(store: &Store, evidence: Evidence) -> Callback<MouseEvent> {
    store.callback(move |store, _: MouseEvent| {
        store.open_text(evidence.comparison_text(), |store, opened| {
            // Closing any earlier would remove the answers from the history entry that Back returns to.
            store.update_view(ViewChange::CloseDialog);
            match opened {
                Ok(()) => store.update_view(ViewChange::Play(!store.settings().reduced_motion)),
                Err(problem) => store.show_problem(problem),
            }
        });
    })
}

/// Renders the number of seeds that pass. A cost has no threshold to pass.
fn seeds(store: &Store, evidence: Evidence) -> Html {
    let [passed, total] = [evidence.passed, SEEDS].map(|seeds| Arg::Number(seeds.cast_signed()));
    let text = text!("guide.seeds", passed, total);
    html! { if evidence.trial > 0 { <span class="guide-small">{ store.text(&text) }</span> } }
}

fn reasons(store: &Store, answers: Requirements, advice: &Advice) -> Html {
    let (topic, table, best) = (&TOPICS[answers.topic], &advice.outcomes, advice.best);
    let line = |key, trial: usize, candidate: usize| {
        let TrialOutcome { name, shown, .. } = &table[trial][candidate];
        let evidence = advice.evidence[trial][candidate];
        let need = Arg::Word(topic.trials[trial].name);
        let reason = store.text(&text!(key, name = Arg::Word(topic.candidates[candidate].0), need));
        let figure = text!("guide.figure", what = Arg::Word(name), value = shown.clone());
        let label = format!("{}: {reason}", store.word("guide.watch"));
        html! {
            <li>
                <span>{ reason }<span class="guide-small">{ store.text(&figure) }</span>{ seeds(store, evidence) }</span>
                <button type="button" class="button button-small" aria-label={label} onclick={watch(store, evidence)}>{ store.word("guide.watch") }</button>
            </li>
        }
    };
    let is_met = |trial: &usize| table[*trial][best].is_met;
    let plain = |trial: usize| line(topic.trials[trial].name, trial, best);
    let rejected = |&(candidate, rejection): &(usize, Rejection)| match rejection {
        Rejection::Fails(trial) => line("guide.falls", trial, candidate),
        Rejection::Beaten(trial) => line("guide.beaten", trial, candidate),
        Rejection::NoCheaper => line("guide.dearer", 0, candidate),
    };
    let lacks = (1..table.len()).filter(|trial| !is_met(trial)).map(|trial| line("guide.lacks", trial, best));
    let lists: [(_, Vec<Html>); 3] = [
        ("guide.because", answers.required().filter(is_met).map(plain).collect()),
        ("guide.costs", lacks.chain([plain(0)]).collect()),
        ("guide.others", advice.rejections.iter().map(rejected).collect()),
    ];
    let total = topic.candidates.len();
    let fitting = (0..total).filter(|item| answers.unmet(table, *item).is_empty()).count();
    let fit = text!("guide.fit", total = count(total), count = count(fitting), price = Arg::Word(table[0][best].name));
    let replicas = advice.replicas.map(|factor| text!("guide.replicas", count = count(factor.into())));
    html! {
        <>
            <p class="note">{ store.text(&fit) }</p>
            if let Some(replicas) = replicas { <p class="note">{ store.text(&replicas) }</p> }
            for (title, lines) in lists.into_iter().filter(|(_, lines)| !lines.is_empty()) {
                <h4>{ store.word(title) }</h4>
                <ul>{ for lines }</ul>
            }
        </>
    }
}

fn outcomes(store: &Store, topic: &'static Topic, advice: &Advice) -> Html {
    let cell = |(outcome, &evidence): (&TrialOutcome, &Evidence)| {
        let (sign, word) = if outcome.is_met { ("✓ ", "guide.met") } else { ("✗ ", "guide.unmet") };
        html! {
            <td class={(!outcome.is_met).then_some("guide-unmet")}>
                <button type="button" class="button button-small" title={store.word("guide.watch")} onclick={watch(store, evidence)}>
                    if evidence.trial > 0 { <span role="img" aria-label={store.word(word)}>{ sign }</span> }
                    { store.text(&outcome.shown) }
                </button>
                { seeds(store, evidence) }
            </td>
        }
    };
    // The recommended candidate's caveat is shown with the recommendation. Neighbours may share one.
    let mut caveats: Vec<_> = (0..topic.candidates.len()).filter_map(|candidate| topic.caveat(candidate)).collect();
    caveats.retain(|caveat| Some(*caveat) != topic.caveat(advice.best));
    caveats.dedup();
    html! {
        <>
            { subtitle(store, "guide.table") }
            <div class="scroll-x" tabindex="0" role="region" aria-label={store.word("guide.table")}>
                <table class="compare-table exhibit-table guide-table">
                    <thead><tr><td></td>for (name, _) in topic.candidates { <th scope="col">{ store.word(name) }</th> }</tr></thead>
                    <tbody>
                        for (trial, row) in advice.outcomes.iter().enumerate() {
                            <tr>
                                <th scope="row">{ store.word(topic.trials[trial].name) }<span class="guide-small">{ store.text(&row[0].bar) }</span></th>
                                { for row.iter().zip(&advice.evidence[trial]).map(cell) }
                            </tr>
                        }
                    </tbody>
                </table>
            </div>
            for caveat in caveats { <p class="note">{ store.word(caveat) }</p> }
            <p class="note">{ store.text(&text!("guide.note", seeds = Arg::Number(SEEDS.cast_signed()))) }</p>
        </>
    }
}
