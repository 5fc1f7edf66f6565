//! The Algorithm panel: a protocol's live pseudocode, and the article that explains it.

mod line;
mod listing;

use crate::glossary;
use crate::store::Store;
use crate::ui::elements::row;
use crate::ui::hooks::{Watch, use_store};
use crate::ui::lazy::Listed;
use consistory_catalog::{Article, Line, Listing, Section, TermLinker};
use consistory_session::{Topics, summary_of};
use listing::Pseudocode;
use yew::prelude::*;

#[derive(Properties)]
pub(crate) struct AlgorithmProps {
    /// The articles in the user's language.
    pub(crate) articles: &'static [Article],
}

crate::ui::eq_by_address!(AlgorithmProps, articles);

/// The open protocol's pseudocode and article. An embed shows only the pseudocode.
#[component]
pub(crate) fn Algorithm(props: &AlgorithmProps) -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS));
    let listed = use_context::<Listed>();
    let protocol = listed.map_or_else(|| store.read(|session| session.protocol()), |Listed(id)| id);
    let article = props.articles.iter().find(|article| article.protocol == protocol);
    let text = use_memo((protocol, store.language()), |_| article.map(|article| text(store, article)));
    let (Some(article), Some((summary, body))) = (article, (*text).clone()) else {
        return without_article(store, protocol);
    };
    if listed.is_some() {
        return plain_listing(article.pseudocode);
    }
    let pseudocode = html! { <Pseudocode key={protocol} source={article.pseudocode} /> };
    if store.settings().embedded {
        return pseudocode;
    }
    html! {
        <article key={protocol} class="algorithm">
            <h2 class="algorithm-title">{ article.title }</h2>
            { pseudocode }
            { summary }
            { body }
        </article>
    }
}

/// Renders every procedure in full.
fn plain_listing(source: &str) -> Html {
    let Ok(listing) = Listing::parse(source) else { return Html::default() };
    let indented = |line: &Line<'_>| "  ".repeat(line.depth) + line.code + "\n";
    let procedures = listing.procedures().map(|lines| listing.lines()[lines].iter().map(indented).collect::<String>());
    procedures.map(|code| html! { <pre class="plain-procedure" translate="no">{ code }</pre> }).collect()
}

/// Renders the summary and the rest of the article.
fn text(store: &Store, article: &'static Article) -> (Html, Html) {
    let mut linker = TermLinker::new(glossary::terms(store.language()), article);
    // The build has made this HTML from the repository's own documents.
    let mut prose = |html| {
        let html = Html::from_html_unchecked(linker.link(html, glossary::markup).into());
        html! { <div class="prose">{ html }</div> }
    };
    let summary = prose(article.summary);
    let (notation, sections): (Vec<&Section>, _) = article.sections.iter().partition(|part| part.has_pseudocode);
    let mut body: Vec<Html> = notation.iter().map(|part| prose(part.html)).collect();
    body.extend(sections.iter().map(|part| html! { <section><h3>{ part.title }</h3>{ prose(part.html) }</section> }));
    (summary, row(body))
}

/// Renders the summary of a protocol that has no article, such as one added with `start_with`.
fn without_article(store: &Store, protocol: &str) -> Html {
    let Some(summary) = summary_of(protocol) else { return Html::default() };
    html! { <article class="algorithm"><p>{ store.text(&summary) }</p></article> }
}
