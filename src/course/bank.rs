//! The form that downloads exercises as a question bank for Moodle.

use super::current_address;
use super::document::load_protocols;
use super::layout::Page;
use super::markup::{choice_field, out_of};
use super::quiz::topic_choices;
use crate::browser::cancellation::{CancelOnDrop, CancellationToken};
use crate::browser::files::download;
use crate::i18n::{self, count};
use crate::store::Store;
use crate::ui::form::{input_value, primary_button};
use crate::ui::hooks::{Watch, state_setter, use_store};
use consistory_course::Address;
use consistory_course::bank::Bank;
use consistory_course::exercise::Topic;
use consistory_scene::{Text, text};
use consistory_session::{Session, SessionError};
use gloo_timers::future::TimeoutFuture;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The choices for how many questions (variants) are generated for each topic.
const VARIANTS: [usize; 5] = [5, 10, Bank::VARIANTS_DEFAULT, 50, Bank::VARIANTS_MAX];

#[derive(Clone, PartialEq)]
enum Status {
    Idle,
    /// `done` of the `total` questions have been written.
    Running {
        done: usize,
        total: usize,
    },
    Failed(SessionError),
    /// A file with this many questions has been saved.
    Done(usize),
}

/// The form. Each download has new questions.
#[component]
pub(crate) fn BankForm() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let topics = use_state_eq(|| topics_in_address(store).unwrap_or_else(|| Topic::ALL.to_vec()));
    let variants = use_state_eq(|| Bank::VARIANTS_DEFAULT);
    let status = use_state_eq(|| Status::Idle);
    // Leaving the page drops the `CancelOnDrop`, which cancels the download.
    let token = use_ref(CancelOnDrop::default).token();
    let start = store.callback({
        let ids: Vec<String> = topics.iter().map(|topic| topic.id().to_owned()).collect();
        let variants = *variants;
        let status = status.setter();
        move |store, _| {
            status.set(Status::Running { done: 0, total: ids.len() * variants });
            let bank = Bank::new(&ids, variants, &js_sys::Math::random().to_string());
            let (store, status, token) = (store.clone(), status.clone(), token.clone());
            spawn_local(async move {
                let saved = async { save(&store, bank?, &status, &token).await };
                status.set(saved.await.unwrap_or_else(Status::Failed));
            });
        }
    });
    let on_variants = state_setter(&variants, |event| input_value(&event).parse().unwrap_or(Bank::VARIANTS_DEFAULT));
    let list = VARIANTS.iter().map(|number| (number.to_string(), number.to_string())).collect();
    let chosen = variants.to_string();
    let message = match &*status {
        Status::Idle => String::new(),
        Status::Running { done, total } => out_of(store, "course.bank.running", (done + 1).min(*total), *total),
        Status::Failed(problem) => store.problem_text(problem),
        Status::Done(total) => store.text(&text!("course.bank.done", count = count(*total))),
    };
    let is_running = matches!(*status, Status::Running { .. });
    let can_download = !topics.is_empty() && !is_running;
    html! {
        <Page title={store.word("course.bank")}>
            <p class="course-lead">{ store.word("course.bank-says") }</p>
            { topic_choices(store, &topics) }
            { choice_field(store, ["course-variants", "course.bank.variants"], list, &chosen, on_variants) }
            <div class="actions">
                { primary_button(store, "course.bank.download", can_download, None, start) }
                <span role="status" aria-busy={is_running.then_some("true")}>{ message }</span>
            </div>
            <p>{ store.word("course.bank.how") }</p>
        </Page>
    }
}

/// Returns the topics that the page's address names, if it names valid ones.
fn topics_in_address(store: &Store) -> Option<Vec<Topic>> {
    let Address::Bank(address) = current_address(store)? else { return None };
    // This bank is created only to parse the topics, so the number of variants and the seed do not matter.
    Some(Bank::new(&address.topics, 1, "").ok()?.topics().to_vec())
}

/// Writes the questions, yielding to the browser after each, and downloads the file. `status` gets the progress.
async fn save(
    store: &Store,
    mut bank: Bank,
    status: &UseStateSetter<Status>,
    token: &CancellationToken,
) -> Result<Status, SessionError> {
    let protocols: Vec<_> = bank.topics().iter().map(|topic| topic.protocol()).collect();
    load_protocols(store, &protocols).await?;
    let language = store.language();
    let translate = |run: Option<&dyn Session>, text: &Text| {
        let process_names = run.map(i18n::process_names).unwrap_or_default();
        i18n::text(language, &process_names, text)
    };
    while bank.advance(&translate)?.is_some() {
        if token.is_cancelled() {
            return Ok(Status::Idle);
        }
        let (done, total) = bank.progress();
        status.set(Status::Running { done, total });
        TimeoutFuture::new(0).await;
    }
    let (written, _total) = bank.progress();
    download("consistory-questions.xml", bank.finish().as_bytes(), "application/xml");
    Ok(Status::Done(written))
}
