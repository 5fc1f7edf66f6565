//! Downloads a SCORM package, which loads its content from a site that the students can reach.

use super::assign::file_stem;
use crate::browser::archive::Archive;
use crate::browser::files::download;
use crate::browser::url::page_url;
use crate::store::Store;
use crate::ui::elements::button;
use crate::ui::form::input_value;
use crate::ui::hooks::{Watch, use_store};
use consistory_course::{Address, scorm};
use web_sys::Url;
use yew::prelude::*;

/// The properties of [`Package`].
#[derive(PartialEq, Properties)]
pub(super) struct PackageProps {
    pub(super) title: String,
    pub(super) address: Address,
    /// The buttons beside it.
    pub(super) children: Html,
}

/// The download button. A page on the user's own computer also asks for the public address.
#[component]
pub(super) fn Package(props: &PackageProps) -> Html {
    let store = &use_store(Watch::SETTINGS);
    let is_local = Url::new(&page_url()).is_ok_and(|url| is_local(&url.hostname()) || url.protocol() == "file:");
    let (site, problem) = (use_state_eq(|| if is_local { String::new() } else { page_url() }), use_state_eq(|| None));
    let onclick = store.callback({
        let (title, address, site, problem) =
            (props.title.clone(), props.address.clone(), site.clone(), problem.setter());
        move |store, _| {
            let url = Url::new(site.trim())
                .ok()
                .filter(|url| url.protocol().starts_with("http"))
                .ok_or("course.assign.no-site");
            let saved = url.and_then(|url| {
                save(store, &title, &(url.origin() + &url.pathname()), &address).ok_or("course.assign.failed")
            });
            problem.set(saved.err());
        }
    });
    let value = (*site).clone();
    html! {
        <>
            if is_local {
                <label class="course-field">
                    { store.word("course.assign.site") }
                    <input class="input" type="url" {value} oninput={move |event: InputEvent| site.set(input_value(&event))} />
                </label>
            }
            <div class="actions">{ button(store, "button", "course.assign.scorm", onclick) }{ props.children.clone() }</div>
            <p class="field-problem" role="alert">{ problem.map(|key| store.word(key)) }</p>
        </>
    }
}

fn is_local(host: &str) -> bool {
    host.starts_with("127.") || matches!(host, "[::1]" | "0.0.0.0") || host.rsplit('.').next() == Some("localhost")
}

fn save(store: &Store, title: &str, site: &str, address: &Address) -> Option<()> {
    let mut archive = Archive::new();
    for (name, content) in scorm::files(title, site, store.language().tag(), address) {
        archive.add(name, content.as_bytes()).ok()?;
    }
    download(&format!("{}-scorm.zip", file_stem(title)), &archive.finish().ok()?, "application/zip")
}
