//! A text about the open run. A word that names something in the cluster view is "linked": it has that thing's colour,
//! and pointing at either highlights both. Technical terms show their definitions.

use super::{markup, terms};
use crate::store::Store;
use crate::ui::elements::tone_class;
use crate::ui::hooks::{Watch, use_store};
use consistory_catalog::{TermLinker, replace_text};
use consistory_scene::figure::{Target, Vocabulary};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The CSS selector of a linked word.
const LINKED: &str = ".linked";

/// The properties of [`LinkedText`].
#[derive(Properties)]
pub(crate) struct LinkedTextProps {
    /// Safe HTML.
    pub(crate) html: AttrValue,
    /// The class of the block around the text, or `None` for an inline text.
    #[prop_or_default]
    pub(crate) block_class: Option<&'static str>,
    /// Renders the HTML after the linked words and the terms have been marked in it.
    pub(crate) render: fn(&str) -> Html,
}

impl PartialEq for LinkedTextProps {
    fn eq(&self, other: &Self) -> bool {
        self.html == other.html && self.block_class == other.block_class
    }
}

/// Renders a plain text, such as a step of a walkthrough.
pub(crate) fn linked_sentence(text: &str) -> Html {
    let html = html_escape::encode_text(text).into_owned();
    // Yew counts the top-level nodes of raw HTML, and later removes that many nodes. A browser's page translator
    // replaces text nodes, which can make the count wrong. With a `span` around the text, the count is always one.
    let render: fn(&str) -> Html = |html| Html::from_html_unchecked(format!("<span>{html}</span>").into());
    html! { <LinkedText {html} {render} /> }
}

/// A text with its linked words and its terms.
#[component]
pub(crate) fn LinkedText(props: &LinkedTextProps) -> Html {
    let store = &use_store(Watch::SETTINGS.and_pointing());
    let node = use_node_ref();
    let vocabulary = store.pointing().vocabulary();
    let protocol = store.read(|session| session.protocol());
    let terms = terms(store.language());
    let marked = use_memo((props.html.clone(), vocabulary.clone(), protocol, terms.as_ptr()), |_| {
        let with_linked_words = link_words(&props.html, &vocabulary);
        let html = TermLinker::for_protocol(terms, protocol).link(&with_linked_words, markup);
        (props.render)(&html)
    });
    // The highlight is set directly in the DOM. Rendering the text again would make a focused term lose the focus.
    use_effect({
        let store = store.clone();
        let node = node.clone();
        move || {
            let words = node.cast::<Element>().and_then(|text| text.query_selector_all(LINKED).ok());
            let Some(words) = words else { return };
            for word in (0..words.length()).filter_map(|index| words.item(index)?.dyn_into::<Element>().ok()) {
                let is_pointed = store.pointing().is_at(&targets_of(&word, &vocabulary));
                // Fails only if the attribute's name is invalid.
                let _ = word.toggle_attribute_with_force("data-pointed", is_pointed);
            }
        }
    });
    // A word gets no `pointerout` event when the text is replaced or removed. So this effect consists only of a cleanup
    // function, which ends the highlight.
    let pointing_store = store.clone();
    use_effect_with((props.html.clone(), store.clone()), move |_| move || end_highlight(&pointing_store));
    let onpointerover = store.callback(|store, event: PointerEvent| {
        let word = event.target_dyn_into::<Element>().and_then(|target| target.closest(LINKED).ok().flatten());
        let targets = word.map(|word| targets_of(&word, &store.pointing().vocabulary())).unwrap_or_default();
        store.pointing().point_at_word(targets);
    });
    let onpointerout = store.callback(|store, _| end_highlight(store));
    let content = (*marked).clone();
    match props.block_class {
        Some(class) => html! { <div ref={node} {class} {onpointerover} {onpointerout}>{ content }</div> },
        None => html! { <span ref={node} {onpointerover} {onpointerout}>{ content }</span> },
    }
}

/// Tells the store that the pointer is not on any linked word.
fn end_highlight(store: &Store) {
    store.pointing().point_at_word(Vec::new());
}

/// Returns the things in the cluster view that a linked word names.
fn targets_of(word: &Element, vocabulary: &Vocabulary) -> Vec<Target> {
    vocabulary.links(&word.text_content().unwrap_or_default()).into_iter().flat_map(|link| link.targets).collect()
}

/// Wraps the vocabulary's words in spans. Each thing is linked only in the first text node that mentions it.
fn link_words(html: &str, vocabulary: &Vocabulary) -> String {
    // The targets of each word that has been linked so far.
    let mut linked_targets: Vec<Vec<Target>> = Vec::new();
    replace_text(html, |text, output| {
        let count_before_this_node = linked_targets.len();
        let mut copied_up_to = 0;
        for link in vocabulary.links(text) {
            // A name such as `amp` must not match inside an HTML entity such as `&amp;`.
            let is_in_entity = text[..link.range.start].ends_with(['&', '#']);
            let linked_in_earlier_nodes = &linked_targets[..count_before_this_node];
            if !is_in_entity && !linked_in_earlier_nodes.contains(&link.targets) {
                let word = &text[link.range.clone()];
                output.push_str(&text[copied_up_to..link.range.start]);
                output.extend(["<span class=\"linked ", tone_class(link.tone), "\">", word, "</span>"]);
                copied_up_to = link.range.end;
                linked_targets.push(link.targets);
            }
        }
        output.push_str(&text[copied_up_to..]);
    })
}

#[cfg(test)]
mod tests {
    use consistory_scene::Text;
    use consistory_scene::figure::{Figure, Step, Viewport};

    #[test]
    fn a_name_is_linked_once_and_only_in_text() {
        let mut scene = (*consistory_session::open("#/p/raft").expect("a run").session.scene()).clone();
        // This name also occurs in the entity `&amp;`, where it must not be linked.
        scene.cards[1].name = "amp".to_owned();
        let figure = Figure::new(&scene, None, Viewport::new(800.0, 600.0), &Step::default(), &|text: &Text| {
            text.key.to_owned()
        });
        let html = super::link_words("<p title=\"n1\"><code>n1</code> &amp; n1</p><p>n1</p>", &figure.vocabulary);
        assert_eq!(
            html,
            "<p title=\"n1\"><code>n1</code> &amp; <span class=\"linked tone-neutral\">n1</span></p><p>n1</p>"
        );
    }
}
