//! Imports a recorded history, from a file or pasted text, and shows it in place of the run's. It is parsed and checked
//! in the browser, and never sent anywhere.

use super::bars::{self, Band, Drawing, NEWEST, in_view};
use super::verdicts::{self, Played};
use super::{Marked, cells, interval, operations_table};
use crate::browser::focus;
use crate::i18n;
use crate::store::Store;
use crate::ui::elements::button;
use crate::ui::form::{Choice, choices, entered, label};
use consistory_scene::{Arg, Text};
use consistory_session::Problem;
use consistory_session::recorded::{OwnHistory, OwnReader, refuse_too_large, subjects};
use consistory_session::verdicts::{Judging, Verdicts};
use gloo_timers::future::TimeoutFuture;
use js_sys::Uint8Array;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{DragEvent, Element, FileList, HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// The element ids of the import form and of its paste field.
const INVITATION: &str = "own-invitation";
const PASTED: &str = "own-pasted";

/// The element id of the result, which receives the focus after an import.
const RESULT: &str = "own-history";

thread_local! {
    /// The imported history, which is kept while another panel is shown. It is not part of the run, so links omit it.
    static KEPT: RefCell<Option<Imported>> = const { RefCell::new(None) };
    /// Incremented whenever a history is imported or closed, which cancels any parsing in progress.
    static GIVEN: Cell<u32> = const { Cell::new(0) };
}

/// A file and the user's options for parsing it.
#[derive(Clone)]
struct InputFile {
    name: String,
    bytes: Rc<[u8]>,
    subject: String,
    initial: String,
}

/// A file, the result of parsing it, and its verdicts once they are known.
struct ParsedFile {
    given: InputFile,
    read: Result<Rc<OwnHistory>, Problem>,
    verdicts: Option<Verdicts>,
}

/// A shared [`ParsedFile`] that is compared by identity.
#[derive(Clone)]
struct Imported(Rc<ParsedFile>);

impl PartialEq for Imported {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// The state of the imported history.
#[derive(Clone)]
pub(super) struct Import {
    own: UseStateHandle<Option<Imported>>,
    /// The index of the first operation in view.
    first: UseStateHandle<usize>,
    /// The index of the model that is explained.
    chosen: UseStateHandle<Option<usize>>,
    played: UseStateHandle<Played>,
}

/// Returns the state of the imported history, which outlives the panel.
#[hook]
pub(super) fn use_import(chosen: UseStateHandle<Option<usize>>, played: UseStateHandle<Played>) -> Import {
    let own = use_state_eq(|| KEPT.with_borrow(Clone::clone));
    let import = Import { own, first: use_state_eq(|| 0), chosen, played };
    use_effect_with((), {
        let import = import.clone();
        // Restart a check that was under way when the panel was last closed.
        move |()| {
            if let Some(Imported(known)) = &*import.own
                && known.read.is_ok()
                && known.verdicts.is_none()
            {
                import.take(known.given.clone());
            }
        }
    });
    import
}

impl Import {
    /// Renders the import form above `content`. A file can be dropped anywhere on either.
    pub(super) fn drop_zone(&self, store: &Store, content: Html) -> Html {
        let own = self.clone();
        let drop = Callback::from(move |event: DragEvent| {
            event.prevent_default();
            own.take_first(event.data_transfer().and_then(|dropped| dropped.files()));
        });
        html! {
            <div class="client-history" ondragover={|event: DragEvent| event.prevent_default()} ondrop={drop}>
                { self.invitation(store) }
                { content }
            </div>
        }
    }

    fn invitation(&self, store: &Store) -> Html {
        let own = self.clone();
        let choose = Callback::from(move |event: Event| {
            let Some(input) = event.target_dyn_into::<HtmlInputElement>() else { return };
            own.take_first(input.files());
            // Clear the input, so that the same file can be chosen again after it has been edited.
            input.set_value("");
        });
        let own = self.clone();
        let paste = Callback::from(move |_: MouseEvent| {
            if let Some(text) = element(PASTED).and_then(|field| field.dyn_into::<HtmlTextAreaElement>().ok()) {
                own.take_new(InputFile { bytes: text.value().into_bytes().into(), ..InputFile::named(String::new()) });
            }
        });
        html! {
            <details id={INVITATION} class="own">
                <summary>{ store.word("own.title") }</summary>
                <p class="note">{ store.word("own.intro") }</p>
                { label(store, "copy-label", "own-file", "own.file") }
                <input id="own-file" type="file" class="own-file" onchange={choose} />
                { label(store, "copy-label", PASTED, "own.paste") }
                <textarea id={PASTED} class="input copy-field" rows="3" spellcheck="false" />
                { button(store, "button button-small", "own.judge", paste) }
            </details>
        }
    }

    /// Renders the imported history, if there is one.
    pub(super) fn view(&self, store: &Store) -> Option<Html> {
        let Imported(known) = (*self.own).clone()?;
        let own = self.clone();
        let close = Callback::from(move |_: MouseEvent| {
            own.begin_anew();
            GIVEN.set(GIVEN.get().wrapping_add(1));
            own.keep(None);
        });
        let content = match &known.read {
            Ok(history) => self.history(store, history, known.verdicts.as_ref()),
            Err(problem) => html! { <p class="own-problem" role="alert">{ store.problem_text(problem) }</p> },
        };
        let title = match known.given.name.as_str() {
            "" => store.word("own.pasted"),
            name => name.to_owned(),
        };
        Some(html! {
            <section key={RESULT} id={RESULT} class="client-history" tabindex="-1" aria-label={title.clone()}>
                <div class="own-head">
                    <h3 class="panel-subtitle">{ title }</h3>
                    { button(store, "button button-small", "own.close", close) }
                </div>
                <p class="note">{ store.word("own.stays") }</p>
                if !known.given.bytes.is_empty() {
                    { self.questions(store, &known) }
                }
                { content }
            </section>
        })
    }

    /// Renders the options for what the file does not specify: the data type and its initial value.
    fn questions(&self, store: &Store, known: &ParsedFile) -> Html {
        let subjects = subjects().map(|(id, name)| (id.to_owned(), store.word(name)));
        let list: Vec<Choice> = [(String::new(), store.word("own.guess"))].into_iter().chain(subjects).collect();
        let again = |change: fn(&mut InputFile, String)| {
            let (own, given) = (self.clone(), known.given.clone());
            Callback::from(move |event: Event| {
                let mut given = given.clone();
                change(&mut given, entered(&event));
                own.take(given);
            })
        };
        let subject = again(|given, value| given.subject = value);
        let initial = again(|given, value| given.initial = value);
        html! {
            <div class="own-questions">
                { label(store, "", "own-subject", "own.about") }
                { choices(Some("own-subject".to_owned()), None, list, &known.given.subject, subject) }
                { label(store, "", "own-initial", "own.initial") }
                <input id="own-initial" class="input" value={known.given.initial.clone()} onchange={initial} />
            </div>
        }
    }

    fn history(&self, store: &Store, own: &OwnHistory, verdicts: Option<&Verdicts>) -> Html {
        let count = own.seen.operations.len();
        let marked = Marked::of(verdicts, &self.chosen, &self.played);
        let in_view = in_view(&marked, *self.first, count);
        let named = |id| own.client_in_words(id);
        let what = Text::key("own.count").with("count", i18n::count(count)).with("subject", Arg::Word(own.subject));
        html! {
            <>
                <p role="status">{ store.text(&what) }</p>
                for (number, note) in own.notes.iter().enumerate() {
                    <p key={number} class="note">{ store.text(note) }</p>
                }
                if let Some(breach) = &own.breach {
                    <p class="own-problem">{ store.text(breach) }</p>
                }
                if own.can_be_judged && count > 0 {
                    { verdicts::panel(store, verdicts, &own.seen, &self.chosen, &self.played, &named) }
                } else if count > 0 {
                    <p class="note">{ store.word("own.bank") }</p>
                }
                if count > NEWEST && marked.conflict.is_empty() {
                    { self.window(store, &in_view, count) }
                }
                { operations(store, own, &in_view, &marked) }
            </>
        }
    }

    /// Renders the slider that scrolls through a history too long to draw at once.
    fn window(&self, store: &Store, in_view: &[usize], count: usize) -> Html {
        let first = in_view.first().map_or(0, |position| position + 1);
        let (state, played) = (self.first.clone(), self.played.clone());
        let oninput = Callback::from(move |event: InputEvent| {
            if let Ok(place) = entered(&event).parse::<usize>() {
                played.set(None);
                state.set(place.saturating_sub(1));
            }
        });
        let shown = Text::key("own.shown").with("from", i18n::count(first)).with("count", i18n::count(count));
        let shown = store.text(&shown.with("until", i18n::count(first + in_view.len() - 1)));
        html! {
            <div class="own-window">
                <input
                    type="range"
                    min="1"
                    max={(count + 1 - NEWEST).to_string()}
                    value={first.to_string()}
                    aria-label={store.word("own.first")}
                    aria-valuetext={shown.clone()}
                    {oninput}
                />
                <span>{ shown }</span>
            </div>
        }
    }

    /// Imports the first of the files that the user chose or dropped.
    fn take_first(&self, files: Option<FileList>) {
        let Some(file) = files.and_then(|files| files.get(0)) else { return };
        let own = self.clone();
        #[expect(
            clippy::cast_possible_truncation,
            clippy::cast_sign_loss,
            reason = "a file size is a whole number of bytes"
        )]
        let size = file.size() as u64;
        let given = InputFile::named(file.name());
        if let Err(problem) = refuse_too_large(size) {
            own.refuse(given, problem);
            return;
        }
        spawn_local(async move {
            let bytes = JsFuture::from(file.array_buffer()).await.map(|buffer| Uint8Array::new(&buffer).to_vec());
            match bytes {
                Ok(bytes) => own.take_new(InputFile { bytes: bytes.into(), ..given }),
                Err(_) => own.refuse(given, Problem::new(Text::key("own.unreadable"))),
            }
        });
    }

    fn begin_anew(&self) {
        self.first.set(0);
        self.chosen.set(None);
        self.played.set(None);
    }

    fn refuse(&self, given: InputFile, problem: Problem) {
        self.keep(Some(ParsedFile { given, read: Err(problem), verdicts: None }));
    }

    /// Imports a new history, then collapses the form and focuses the result.
    fn take_new(&self, given: InputFile) {
        self.begin_anew();
        self.read(given, || {
            if let Some(invitation) = element(INVITATION) {
                // Removing an attribute cannot fail.
                let _ = invitation.remove_attribute("open");
            }
            focus::set(element(RESULT));
        });
    }

    fn take(&self, given: InputFile) {
        self.read(given, || {});
    }

    /// Parses a file and checks its history. Calls `on_rendered` once the parsed history has been rendered.
    fn read(&self, given: InputFile, then: impl FnOnce() + 'static) {
        let number = GIVEN.get().wrapping_add(1);
        GIVEN.set(number);
        let own = self.clone();
        spawn_local(async move {
            let Some(read) = read(&given, || GIVEN.get() == number).await else { return };
            let read = read.map(Rc::new);
            let can_be_judged = read.as_ref().is_ok_and(|read| read.can_be_judged && !read.seen.operations.is_empty());
            let kept = own.keep(Some(ParsedFile { given, read, verdicts: None }));
            TimeoutFuture::new(0).await;
            then();
            if let Some(kept) = kept.filter(|_| can_be_judged) {
                own.judge(kept).await;
            }
        });
    }

    /// Checks one model at a time, yielding to the browser in between.
    async fn judge(self, kept: Imported) {
        let Ok(history) = &kept.0.read else { return };
        let mut judging = Judging::default();
        while judging.go_on(&history.seen) {
            TimeoutFuture::new(0).await;
            if KEPT.with_borrow(|now| now.as_ref() != Some(&kept)) {
                return;
            }
        }
        let verdicts = Some(history.told_verdicts(judging.verdicts()));
        self.keep(Some(ParsedFile { given: kept.0.given.clone(), read: kept.0.read.clone(), verdicts }));
    }

    fn keep(&self, known: Option<ParsedFile>) -> Option<Imported> {
        let own = known.map(|known| Imported(Rc::new(known)));
        KEPT.set(own.clone());
        self.own.set(own.clone());
        own
    }
}

/// Parses a file in chunks, yielding to the browser in between. Returns `None` as soon as `is_current` returns `false`.
async fn read(given: &InputFile, is_asked_for: impl Fn() -> bool) -> Option<Result<OwnHistory, Problem>> {
    TimeoutFuture::new(0).await;
    let mut reader = match OwnReader::new(given.bytes.to_vec(), &given.name, &given.subject, &given.initial) {
        Ok(reader) => reader,
        Err(problem) => return Some(Err(problem)),
    };
    loop {
        TimeoutFuture::new(0).await;
        if !is_asked_for() {
            return None;
        }
        match reader.go_on() {
            Ok(true) => {}
            Ok(false) => return Some(reader.finish()),
            Err(problem) => return Some(Err(problem)),
        }
    }
}

impl InputFile {
    fn named(name: String) -> Self {
        Self { name, bytes: [].into(), subject: String::new(), initial: String::new() }
    }
}

fn element(id: &str) -> Option<Element> {
    web_sys::window()?.document()?.get_element_by_id(id)
}

/// Renders the operations in view as a chart and as a table. Only clients with an operation in view get a lane.
fn operations(store: &Store, own: &OwnHistory, in_view: &[usize], marked: &Marked) -> Html {
    let operations = in_view.iter().filter_map(|place| Some((*place, own.seen.operations.get(*place)?)));
    let operations: Vec<_> = operations.collect();
    if operations.is_empty() {
        return Html::default();
    }
    let mut clients: Vec<_> = operations.iter().map(|(_, operation)| operation.client).collect();
    clients.sort_unstable();
    clients.dedup();
    let rows = operations.iter().map(|(position, operation)| {
        let (client, label) = (own.client(operation.client).to_owned(), store.text(&operation.label));
        let time = store.text(&own.told(&interval(operation)));
        let cells = cells(store, client, label.into(), time, operation.state);
        html! { <tr key={*position} class={marked.class(*position)}>{ cells }</tr> }
    });
    let table = operations_table(store, rows.collect());
    let time = |time| {
        if own.is_timed {
            i18n::milliseconds(store.language(), time)
        } else {
            i18n::number(i64::try_from(time).unwrap_or(i64::MAX))
        }
    };
    let drawing = Drawing {
        lanes: clients.into_iter().map(|client| (client, own.client(client).to_owned())).collect(),
        bands: own.bands.iter().map(|band| Band::named(&band.what, band.from, band.until)).collect(),
        operations,
        now: None,
        press: &|_| None,
        time: &time,
    };
    let fault = |band: &Band| {
        let from = Arg::Plain(time(band.from));
        let stretch = match band.until {
            Some(until) => Text::key("history.interval").with("from", from).with("until", Arg::Plain(time(until))),
            None => Text::key("history.open-interval").with("from", from),
        };
        format!("{} {}", band.title, store.text(&stretch))
    };
    let faults = drawing.bands_in_view().map(fault).collect::<Vec<_>>().join(&store.word("verdict.and"));
    html! {
        <>
            { bars::draw(store, &drawing, marked) }
            if !faults.is_empty() {
                <p class="note">{ store.text(&Text::key("own.faults").with("faults", Arg::Plain(faults))) }</p>
            }
            { table }
        </>
    }
}
