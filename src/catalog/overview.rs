//! The list of everything that the page offers: protocols by family, questions, incidents, comparisons, tools and the glossary.

use super::thumbnail::picture;
use crate::browser::{focus, url};
use crate::glossary;
use crate::store::Store;
use crate::ui::elements::{button, row};
use crate::ui::hooks::{Watch, use_has_had_frame, use_store};
use consistory_catalog::{QUESTIONS, TOOLS, Term, families, systems_of};
use consistory_course::{INCIDENT_OUTLINES, OUTLINES};
use consistory_scene::{sort, text};
use consistory_session::comparison::{ComparisonItem, comparisons, indistinguishable_pairs};
use consistory_session::words::Language;
use consistory_session::{find, introduction_address, summary_of};
use yew::prelude::*;

/// The comparison that is listed among the guides, since courses treat it as a topic of its own.
const CAP: &str = "cap";

/// The catalog's sections, below a row of buttons that lead to them.
#[component]
pub(super) fn Overview() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let has_pictures = use_has_had_frame();
    let mut sections: Vec<(&'static str, Html)> = families()
        .map(|family| {
            (
                family.title,
                grid(family.protocols.iter().map(|listing| protocol(store, listing.id, has_pictures)).collect()),
            )
        })
        .collect();
    let incidents = INCIDENT_OUTLINES.iter().filter_map(|(address, protocol)| incident(store, address, protocol));
    let compared = comparisons().filter(|item| item.id != CAP).chain(indistinguishable_pairs());
    let compared = compared.map(|item| comparison(store, item));
    sections.extend([
        ("catalog.questions", questions(store)),
        ("catalog.incidents", grid(incidents.collect())),
        ("header.side-by-side", grid(compared.collect())),
        ("catalog.tools", grid(tools(store))),
        ("catalog.glossary", terms(store)),
    ]);
    html! {
        <>
            <nav class="catalog-contents" aria-label={store.word("catalog.contents")}>
                for &(title, _) in &sections {
                    { button(store, "button button-small", title, Callback::from(move |_| _ = go_to(title))) }
                }
            </nav>
            for (title, content) in sections {
                <section class="catalog-section" aria-labelledby={title}>
                    <h3 id={title} tabindex="-1">{ store.word(title) }</h3>
                    { content }
                </section>
            }
        </>
    }
}

/// Scrolls to a heading and focuses it. A link cannot do that, because the URL's fragment names the catalog.
fn go_to(id: &str) -> Option<()> {
    let heading = web_sys::window()?.document()?.get_element_by_id(id)?;
    heading.scroll_into_view();
    focus::set(Some(heading));
    Some(())
}

fn grid(entries: Vec<Html>) -> Html {
    html! { <ul class="catalog-grid">{ row(entries) }</ul> }
}

/// Renders an entry. `title` is its link, which the style sheet stretches over the whole entry.
fn entry(title: Html, summary: String, picture: Option<Html>, footnote: Option<String>) -> Html {
    html! {
        <li class="entry-card">
            if let Some(picture) = picture {
                <div class="entry-picture">{ picture }</div>
            }
            <div class="entry-text">
                <h4>{ title }</h4>
                <p>{ summary }</p>
                if let Some(footnote) = footnote {
                    <p class="entry-footnote">{ footnote }</p>
                }
            </div>
        </li>
    }
}

fn link(href: String, title: String) -> Html {
    html! { <a class="entry-link" {href}>{ title }</a> }
}

fn questions(store: &Store) -> Html {
    let language = store.language();
    let mut questions: Vec<_> = QUESTIONS.iter().collect();
    sort::by_key(&mut questions, |question| question.protocol);
    html! {
        <ul class="catalog-questions">
            for question in questions {
                <li><a href={url::question(question.id, language)}>{ question.title(language) }</a></li>
            }
        </ul>
    }
}

/// Renders the entry of a protocol. Without `has_picture`, the place of its picture is empty.
fn protocol(store: &Store, id: &str, has_picture: bool) -> Html {
    let (Some(first), Some(summary)) = (find(id), summary_of(id)) else { return Html::default() };
    let systems = systems_of(id, store.language()).collect::<Vec<_>>().join(&store.word("catalog.separator"));
    let systems = (!systems.is_empty()).then(|| store.text(&text!("catalog.used-in", systems)));
    entry(
        link(introduction_address(id), store.text(&first.protocol_title)),
        store.text(&summary),
        picture(store, id).map(|picture| if has_picture { picture } else { Html::default() }),
        systems,
    )
}

fn incident(store: &Store, address: &str, protocol: &str) -> Option<Html> {
    let (_, [english, chinese]) = OUTLINES.iter().find(|(outlined, _)| *outlined == address)?;
    let [title, summary, _] = *if store.language() == Language::Chinese { chinese } else { english };
    let model = store.text(&find(protocol)?.protocol_title);
    Some(entry(link(address.to_owned(), title.to_owned()), summary.to_owned(), None, Some(model)))
}

fn comparison(store: &Store, item: &ComparisonItem) -> Html {
    entry(link(format!("#/vs/{}", item.id), store.word(item.title)), store.word(item.summary), None, None)
}

fn tools(store: &Store) -> Vec<Html> {
    let language = store.language();
    let tools = TOOLS.iter().map(|tool| {
        let link = super::tools::link(store, "entry-link", tool.address, tool.title(language).into());
        entry(link, tool.summary(language).to_owned(), None, None)
    });
    comparisons().filter(|item| item.id == CAP).map(|item| comparison(store, item)).chain(tools).collect()
}

fn terms(store: &Store) -> Html {
    let mut terms: Vec<&Term> = glossary::terms(store.language()).iter().collect();
    let locales = js_sys::Array::of1(&store.language().tag().into());
    let options = js_sys::Object::new();
    // The browser knows the order of Chinese names, which is that of their pronunciation.
    let compare = js_sys::Intl::Collator::new(&locales, &options).compare();
    terms.sort_by(|one, other| {
        let order = compare.call2(&options, &one.name.into(), &other.name.into()).ok().and_then(|order| order.as_f64());
        order.unwrap_or_default().total_cmp(&0.0)
    });
    html! {
        <>
            <p class="note">{ store.word("catalog.glossary-says") }</p>
            <dl class="glossary">
                for term in terms {
                    <div><dt><a href={term.address}>{ term.name }</a></dt><dd>{ term.definition }</dd></div>
                }
            </dl>
        </>
    }
}
