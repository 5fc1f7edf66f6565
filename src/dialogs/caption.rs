//! The form that writes, changes or deletes the step at the cursor.

use crate::i18n;
use crate::store::{Store, ViewChange};
use crate::ui::elements::button;
use crate::ui::form::primary_button;
use crate::ui::hooks::{Watch, use_store};
use consistory_session::narration::Step;
use consistory_session::sandbox::CaptionEdit;
use consistory_session::scenario::CustomText;
use consistory_session::words::Language;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// A text field with the caption at the cursor, if there is one.
#[component]
pub(super) fn CaptionForm() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let original = use_memo((), |()| caption_at_cursor(store));
    let draft = use_state_eq(|| (*original).clone());
    let now = store.read(|session| session.now());
    let written = CustomText::typed(store.language(), &draft).map(|text| CaptionEdit::Write(now, text));
    let is_complete = written.is_some();
    let edit =
        |edits: Vec<CaptionEdit>| store.callback(move |store, ()| spawn_local(apply(store.clone(), edits.clone())));
    let save = edit(Vec::from_iter(written.clone()));
    let keep_own = edit(written.into_iter().chain([CaptionEdit::DeleteUnedited]).collect());
    let save_by_key = save.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Enter" && !event.is_composing() && is_complete {
            event.prevent_default();
            save_by_key.emit(());
        }
    });
    let typed = draft.setter();
    let oninput = Callback::from(move |event: InputEvent| {
        typed.set(event.target_unchecked_into::<HtmlTextAreaElement>().value());
    });
    html! {
        <div class="caption-form">
            <textarea
                id="caption-text"
                class="input"
                rows="4"
                autofocus=true
                maxlength={CustomText::TYPED_MAX.to_string()}
                aria-label={store.word("caption.text")}
                value={(*draft).clone()}
                {oninput}
                {onkeydown}
            />
            <p class="note">{ store.word("caption.kept") }</p>
            <div class="actions">
                { primary_button(store, "caption.save", is_complete, None, save.reform(drop)) }
                if is_complete {
                    { button(store, "button", "caption.keep-own", keep_own.reform(drop)) }
                }
                if !original.is_empty() {
                    { button(store, "button", "caption.delete", edit(vec![CaptionEdit::Delete(now)]).reform(drop)) }
                }
            </div>
        </div>
    }
}

/// Returns the sentences that a caption at the cursor would replace.
fn caption_at_cursor(store: &Store) -> String {
    let now = store.read(|session| session.now());
    let generated = store.generated_position().and_then(|position| position.current).filter(|step| step.time == now);
    let walkthrough = store.read(|session| session.story());
    let lines = walkthrough.lines.into_iter().filter(|line| walkthrough.is_narrated && line.time == now);
    let written = lines.map(|line| line.text).filter(|text| generated.is_none() || CustomText::is_custom(text));
    written.chain(generated.as_ref().map(Step::text)).map(|text| store.text(&text)).collect::<Vec<_>>().join(" ")
}

/// Makes the steps that the page shows the run's own, and changes them.
async fn apply(store: Store, edits: Vec<CaptionEdit>) {
    let version = store.version();
    // The other steps keep both languages. If this download fails, they are in English.
    store.loader().load_language(Language::Chinese).await;
    if store.version() != version {
        return;
    }
    let lines: Vec<_> = store.read_generated(|steps| steps.iter().map(Step::line).collect());
    let names = store.read(i18n::process_names);
    let own = store.read(|session| session.diagram(None)?.arrangement());
    let arrangement = store.read_view(|view| view.arrangement).or(own);
    store.update_view(ViewChange::Play(false));
    store.change_undoably(|run| {
        run.adopt_steps(&lines, &|language, text| i18n::text(language, &names, text));
        if let Some(arrangement) = arrangement {
            run.keep_arrangement(arrangement);
        }
        for edit in edits {
            run.edit_caption(edit);
        }
    });
    store.update_view(ViewChange::CloseDialog);
}
