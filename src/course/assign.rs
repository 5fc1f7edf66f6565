//! The ways to hand out a lesson, challenge or quiz: as a link, in a frame, as a SCORM package or on paper.

use super::package::Package;
use super::print::print;
use crate::browser::url::{full_page, page_url, param};
use crate::dialogs::clipboard::{CopyField, CopyFieldProps};
use crate::dialogs::iframe;
use crate::store::Store;
use crate::ui::elements::button;
use consistory_course::Address;
use yew::prelude::*;

/// The length above which some applications cut a link off.
pub(super) const SAFE_LINK_LENGTH_MAX: usize = 8_000;

/// Renders the fields and buttons for a page. `printing` are the buttons that print it.
pub(super) fn fields(store: &Store, title: &str, address: &Address, printing: Html) -> Html {
    let url = format!("{}{address}", page_url());
    let remark =
        store.word(if url.len() > SAFE_LINK_LENGTH_MAX { "course.assign.long" } else { "course.assign.link-note" });
    let frame = iframe(&format!("{}?embed=1&lang={}{address}", page_url(), store.language().tag()), title);
    html! {
        <>
            { copy_field("course-link", ["share.link", "share.copy-link"], remark, url) }
            { copy_field("course-frame", ["embed.iframe", "embed.copy-iframe"], store.word("course.assign.frame-note"), frame) }
            <Package title={title.to_owned()} address={address.clone()}>{ printing }</Package>
            <p class="note">{ store.word("course.assign.scorm-note") }</p>
        </>
    }
}

/// Renders [`fields`] collapsed, below what a learner reads. An embed has a link to the full page instead, unless
/// its host grades it.
pub(super) fn details(store: &Store, title: &str, address: &Address, printing: Html) -> Html {
    if param("graded").is_some() || super::assignment::is_restricted(store) {
        return Html::default();
    }
    if store.settings().embedded {
        let href = full_page(&store.course().unwrap_or_default());
        return html! { <p class="note"><a {href} target="_blank" rel="noopener">{ store.word("app.full-page") }{ " ↗" }</a></p> };
    }
    html! {
        <details class="course-details">
            <summary>{ store.word("course.assign") }</summary>
            { fields(store, title, address, printing) }
        </details>
    }
}

/// Renders a text with a button that copies it.
pub(super) fn copy_field(id: &'static str, [label, button]: [&'static str; 2], note: String, value: String) -> Html {
    let props = CopyFieldProps { id, label, note, button, rows: 2, primary: false, value };
    html! { <CopyField ..props /> }
}

/// Renders the button that prints the page.
pub(super) fn print_button(store: &Store) -> Html {
    button(store, "button", "course.print", Callback::from(|_| print()))
}

/// Returns a file name without its extension, made of the words of a title.
pub(super) fn file_stem(title: &str) -> String {
    let words: Vec<&str> =
        title.split(|character: char| !character.is_alphanumeric()).filter(|one| !one.is_empty()).collect();
    if words.is_empty() { "consistory".to_owned() } else { format!("{:.60}", words.join("-").to_lowercase()) }
}
