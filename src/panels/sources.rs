//! Citations of the works that a protocol is based on.

use crate::store::Store;
use consistory_protocols::references::{Reference, is_section, resolve};
use consistory_scene::text;
use yew::prelude::*;

/// Renders the short names of the works that the properties cite, which expand to the full references.
pub(crate) fn works(store: &Store) -> Html {
    let (protocol, checks) = store.read(|session| (session.protocol(), session.checks()));
    let mut works: Vec<Reference> = Vec::new();
    let mut names = Vec::new();
    for source in checks.iter().map(|check| check.source) {
        let Some(work) = resolve(protocol, source).filter(|work| !works.contains(work)) else { continue };
        // Mark the work that bare section numbers refer to.
        names.push(if is_section(source) { [&work.name, " (§)"].concat() } else { work.name.clone() });
        works.push(work);
    }
    if works.is_empty() {
        return Html::default();
    }
    let title = text!("sources.title", works = names.join("; "));
    html! {
        <details class="works">
            <summary>{ store.text(&title) }</summary>
            <ul class="plain-list">
                for work in &works {
                    <li>{ &work.citation }{ " " }{ link(work) }</li>
                }
            </ul>
        </details>
    }
}

fn link(work: &Reference) -> Html {
    let title = work.citation.clone();
    match work.address {
        Some(address) => html! { <a href={address} target="_blank" rel="noopener" {title}>{ address }</a> },
        None => html! { <span {title}></span> },
    }
}
