//! The glossary in the page: marks its terms in texts, and shows the definition of the one that the user points at.

mod definition;
mod linked;

pub(crate) use definition::Definition;
pub(crate) use linked::{LinkedText, linked_sentence};

use crate::store::Store;
use consistory_catalog::{Term, find_terms};
use consistory_session::words::Language;
use std::cell::Cell;
use yew::prelude::*;

/// Selects a marked term.
const TERM: &str = "[data-term]";

thread_local! {
    /// The terms of each language. They are empty until they have been downloaded.
    static TERMS: [Cell<&'static [Term]>; 2] = const { [Cell::new(&[]), Cell::new(&[])] };
}

/// Registers the terms of a language.
pub(crate) fn register(language: Language, terms: &'static [Term]) {
    TERMS.with(|known| known[language as usize].set(terms));
}

/// Returns the terms of a language.
pub(crate) fn terms(language: Language) -> &'static [Term] {
    TERMS.with(|known| known[language as usize].get())
}

/// Renders a text about the open run, with its terms marked.
pub(crate) fn mark_terms(store: &Store, text: &str) -> Html {
    let protocol = store.read(|session| session.protocol());
    let terms = terms(store.language()).iter().filter(|term| term.applies_to(protocol));
    let (mut nodes, mut copied) = (Vec::new(), 0);
    for mention in find_terms(terms, text) {
        nodes.push(text[copied..mention.range.start].into());
        copied = mention.range.end;
        // A mention is one of the glossary's own spellings, so it contains no markup.
        nodes.push(Html::from_html_unchecked(markup(mention.term, &text[mention.range]).into()));
    }
    nodes.push(text[copied..].into());
    nodes.into_iter().collect::<Html>()
}

/// Returns the HTML of a marked term: a `<span>` in the role of a button, because a `<button>` cannot be broken across
/// lines.
pub(crate) fn markup(term: &Term, name: &str) -> String {
    format!(
        r#"<span class="term" role="button" tabindex="0" aria-haspopup="dialog" data-term="{}">{name}</span>"#,
        term.id
    )
}
