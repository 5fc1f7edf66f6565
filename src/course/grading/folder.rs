//! Lets the user choose a folder with the students' files.

use super::job::Content;
use crate::browser::files::{read, size_of};
use crate::store::Store;
use consistory_grading::upload;
use consistory_session::SessionError;
use wasm_bindgen_futures::spawn_local;
use web_sys::{File, HtmlInputElement};
use yew::prelude::*;

/// A name and what it names, or the reason why that was not read.
pub(super) type Chosen = Result<(String, Content), SessionError>;

/// Renders a button that opens the browser's folder dialog.
pub(super) fn button(store: &Store, on_chosen: Callback<Chosen>) -> Html {
    let onchange = move |event: Event| {
        let Some(input) = event.target_dyn_into::<HtmlInputElement>() else { return };
        let files: Vec<File> = input.files().iter().flat_map(|list| (0..).map_while(|index| list.get(index))).collect();
        input.set_value("");
        let on_chosen = on_chosen.clone();
        spawn_local(async move { on_chosen.emit(read_all(&files).await) });
    };
    html! {
        <label class="button course-file">{ store.word("course.grading.folder") }<input type="file" webkitdirectory=true {onchange} /></label>
    }
}

async fn read_all(files: &[File]) -> Chosen {
    let path = |file: &File| {
        js_sys::Reflect::get(file, &"webkitRelativePath".into()).ok()?.as_string().filter(|path| !path.is_empty())
    };
    let listed: Vec<_> = files.iter().map(|file| (path(file).unwrap_or_else(|| file.name()), size_of(file))).collect();
    let selected = upload::select(&listed).map_err(|error| SessionError::new(error.text()))?;
    let name = listed.first().and_then(|(path, _)| path.split('/').next()).unwrap_or_default().to_owned();
    let mut contents = Vec::new();
    for ((file, (path, _)), is_read) in files.iter().zip(listed).zip(selected) {
        contents.push((path, if is_read { read(file).await } else { None }));
    }
    Ok((name, Content::Folder(contents)))
}
