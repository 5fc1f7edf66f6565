//! The programs of an assignment: how they are handed in, and which of them a host page cannot keep.

use crate::browser::files::download;
use crate::browser::url::page_url;
use crate::course::{assign, progress};
use crate::store::Store;
use crate::ui::elements::text_button;
use consistory_course::{Assignment, program_link};
use consistory_programs::Challenge;
use consistory_scene::{Arg, Text};
use consistory_session::words::args::plain;
use yew::prelude::*;

/// Renders the learner's programs as links and as files, and names those that the links lack.
pub(super) fn hand_in(store: &Store, assignment: &Assignment) -> Html {
    let progress = progress::read(store);
    let mut links = Vec::new();
    let mut remarks = Vec::new();
    for challenge in assignment.programs() {
        match progress.program(challenge).map(|source| program_link(challenge, source)) {
            Some(Some(link)) => links.push(page_url() + &link),
            Some(None) => remarks.push(about(store, "course.program.too-long", challenge)),
            None => remarks.push(about(store, "course.program.unwritten", challenge)),
        }
    }
    let written = assignment.programs().filter(|challenge| progress.program(challenge).is_some());
    let labels = if links.len() > 1 {
        ["course.program.links", "course.program.copy"]
    } else {
        ["course.submission", "share.copy-link"]
    };
    html! {
        if assignment.programs().next().is_some() {
            <section class="course-hand-in">
                <h2>{ store.word("course.program.hand-in") }</h2>
                <p>{ store.word("course.program.hand-in-says") }</p>
                { for remarks.iter().map(|remark| html! { <p class="course-status">{ remark }</p> }) }
                if !links.is_empty() {
                    { assign::copy_field("course-submission", labels, String::new(), links.join(" ")) }
                }
                <div class="actions">{ for written.map(|challenge| save_button(store, challenge)) }</div>
            </section>
        }
    }
}

/// Warns of the programs that will be lost with this visit, and offers their files.
pub(super) fn warnings(store: &Store, omitted: &[&'static Challenge]) -> Html {
    html! {
        for challenge in omitted {
            <div class="course-omitted" role="alert">
                <span>{ about(store, "course.program.omitted", challenge) }</span>
                { save_button(store, challenge) }
            </div>
        }
    }
}

fn about(store: &Store, key: &'static str, challenge: &Challenge) -> String {
    store.text(&Text::key(key).with("title", Arg::Word(challenge.title)))
}

fn save_button(store: &Store, challenge: &'static Challenge) -> Html {
    let name = format!("{}.js", challenge.id);
    let title = store.text(&Text::key("course.program.save").with("file", plain(&name)));
    let save = store.callback(move |store, _| {
        download(&name, progress::read(store).program(challenge).unwrap_or_default().as_bytes(), "text/javascript");
    });
    text_button("button button-small", challenge.id, title, save)
}
