//! Lets the user choose or drop a file.

use crate::browser::files::{read, size_of};
use crate::store::Store;
use consistory_course::Document;
use consistory_scene::Text;
use consistory_session::SessionError;
use wasm_bindgen_futures::spawn_local;
use web_sys::{FileList, HtmlInputElement};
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
        let this = self.clone();
        let onchange = Callback::from(move |event: Event| {
            let Some(input) = event.target_dyn_into::<HtmlInputElement>() else { return };
            this.read_first(input.files());
            // The same file can then be chosen again after it has been edited.
            input.set_value("");
        });
        html! { <label class="button course-file">{ store.word(title) }<input type="file" {onchange} /></label> }
    }

    /// Renders `content` as an area on which a file can be dropped.
    pub(crate) fn drop_zone(&self, class: &'static str, content: Html) -> Html {
        let has_files =
            |event: &DragEvent| event.data_transfer().is_some_and(|data| data.types().includes(&"Files".into(), 0));
        let ondragover = move |event: DragEvent| {
            if has_files(&event) {
                event.prevent_default();
            }
        };
        let this = self.clone();
        let ondrop = move |event: DragEvent| {
            if has_files(&event) {
                event.prevent_default();
                event.stop_propagation();
                this.read_first(event.data_transfer().and_then(|data| data.files()));
            }
        };
        html! { <div {class} {ondragover} {ondrop}>{ content }</div> }
    }

    fn read_first(&self, list: Option<FileList>) {
        let Some(file) = list.and_then(|list| list.get(0)) else { return };
        if size_of(&file) > self.bytes_max as u64 {
            return self.on_file.emit(Err((self.too_large)()));
        }
        let on_file = self.on_file.clone();
        spawn_local(async move {
            let bytes = read(&file).await.ok_or_else(|| SessionError::new(Text::key("own.unreadable")));
            on_file.emit(bytes.map(|bytes| (file.name(), bytes)));
        });
    }
}
