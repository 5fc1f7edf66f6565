//! Lets the user choose or drop a file.

use crate::browser::dropped;
use crate::browser::files::{read, size_of};
use crate::store::Store;
use crate::ui::form::take_files;
use consistory_course::Document;
use consistory_scene::Text;
use consistory_session::SessionError;
use wasm_bindgen_futures::spawn_local;
use web_sys::File;
use yew::prelude::*;

/// A file's name and content, or the reason why it was not read.
pub(crate) type Picked = Result<(String, Vec<u8>), SessionError>;

/// Reads files up to a size, and passes them on.
#[derive(Clone)]
pub(crate) struct Picker {
    pub(crate) bytes_max: usize,
    /// Returns the error for a larger file.
    pub(crate) too_large: fn() -> SessionError,
    pub(crate) on_file: Callback<Picked>,
}

impl Picker {
    /// Returns a picker that passes on the text of a lesson or a challenge, or shows why the file has none.
    pub(crate) fn for_document(store: &Store, on_text: impl Fn(String) + 'static) -> Self {
        let on_file =
            store.callback(move |store, picked: Picked| match picked.and_then(|(_, bytes)| Document::decode(&bytes)) {
                Ok(text) => on_text(text),
                Err(problem) => store.show_problem(problem),
            });
        Self { bytes_max: Document::FILE_MAX, too_large: Document::too_large, on_file }
    }

    /// Renders a button that opens the browser's file dialog.
    pub(crate) fn button(&self, store: &Store, title: &'static str) -> Html {
        file_button(store, title, false, self.reader())
    }

    /// Renders `content` as an area on which a file can be dropped.
    pub(crate) fn drop_zone(&self, class: &'static str, content: Html) -> Html {
        html! { <div {class} ondragover={dropped::allow} ondrop={dropped::on_drop(self.reader())}>{ content }</div> }
    }

    fn reader(&self) -> Callback<Vec<File>> {
        let this = self.clone();
        Callback::from(move |files: Vec<File>| this.read_first(&files))
    }

    /// Reads the first of `files`, and passes the result to `on_file`.
    pub(crate) fn read_first(&self, files: &[File]) {
        let Some(file) = files.first().cloned() else { return };
        if size_of(&file) > self.bytes_max as u64 {
            return self.on_file.emit(Err((self.too_large)()));
        }
        let on_file = self.on_file.clone();
        spawn_local(async move { on_file.emit(read_file(&file).await.map(|bytes| (file.name(), bytes))) });
    }
}

pub(crate) async fn read_file(file: &File) -> Result<Vec<u8>, SessionError> {
    read(file).await.ok_or_else(|| SessionError::new(Text::key("own.unreadable")))
}

/// Renders a button that opens the browser's dialog for one file, or for `multiple` ones.
pub(crate) fn file_button(store: &Store, title: &'static str, multiple: bool, on_files: Callback<Vec<File>>) -> Html {
    let onchange = Callback::from(move |event: Event| {
        let files = take_files(&event);
        if !files.is_empty() {
            on_files.emit(files);
        }
    });
    html! { <label class="button course-file">{ store.word(title) }<input type="file" {multiple} {onchange} /></label> }
}
