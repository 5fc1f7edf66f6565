//! Grades a spreadsheet of submitted links in the page, with the command line's grader.

mod assignment;
mod gradebook;
mod hand_ins;
mod job;
mod reading;
mod results;

use super::files::{Picked, Picker};
use super::layout::Page;
use super::markup::{banner, out_of, problem_alert};
use crate::browser::files::{read, size_of};
use crate::store::Store;
use crate::ui::draft::use_steady_draft;
use crate::ui::elements::button;
use crate::ui::form::take_files;
use crate::ui::hooks::{Watch, use_store};
use assignment::{Assignment, assignment_form};
use consistory_course::Address;
use consistory_grading::spreadsheet::SheetError;
use consistory_grading::upload;
use consistory_grading::upload::BYTES_MAX;
use consistory_session::SessionError;
use job::{Choices, Content, Input, Status, use_job};
use results::{Results, Watching};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_sys::File;
use yew::prelude::*;

/// Follows the page's address, before the index of the row that is watched.
const ROW_QUERY: &str = "?row=";

/// The grading page, or the run of one of its rows.
#[component]
pub(crate) fn Grading() -> Html {
    let store = &use_store(Watch::VIEW);
    let draft = use_steady_draft(store, "grading");
    let assignment = Assignment::of(&draft.text());
    let input = use_state_eq(|| None::<Input>);
    let refusal = use_state_eq(|| None);
    let has_programs = !assignment.programs().is_empty() && assignment.linked().is_none();
    let (status, toggle) = use_job(store, &assignment, input.as_ref());
    // A watched row has its own history entry, so that the browser's Back button returns to the table.
    let on_watch = store.callback(|store, index: Option<usize>| {
        let query = index.map(|index| format!("{ROW_QUERY}{index}")).unwrap_or_default();
        store.open_course(&format!("{}{query}", Address::Grading), true);
    });
    let watched = store.course().and_then(|fragment| fragment.split_once(ROW_QUERY)?.1.parse::<usize>().ok());
    if let (Some(index), Status::Done(graded)) = (watched, &status)
        && graded.rows.get(index).is_some_and(|row| row.programs.is_empty() && row.items.is_empty())
    {
        return html! { <Watching graded={graded.clone()} {index} {on_watch} /> };
    }
    let on_chosen = store.callback({
        let input = input.setter();
        let refusal = refusal.setter();
        move |store, picked: Chosen| {
            store.open_course(&Address::Grading.to_string(), false);
            refusal.set(picked.as_ref().err().cloned());
            let opened = |(name, content)| Input { name, content: Rc::new(content), choices: Choices::default() };
            input.set(picked.ok().map(opened));
        }
    });
    let on_file = on_chosen.reform(|picked: Picked| picked.map(|(name, bytes)| (name, Content::File(bytes))));
    let picker =
        Picker { bytes_max: BYTES_MAX, too_large: || SessionError::new(SheetError::ArchiveTooLarge.text()), on_file };
    let outcome = match (&*refusal, &status) {
        (Some(problem), _) | (_, Status::Failed(problem)) => {
            html! { <>{ problem_alert(store, problem) }{ reading::after_error(store, &input) }</> }
        }
        (_, Status::Idle) => Html::default(),
        (_, &Status::Running { done, total }) => html! {
            <div class="course-banner">
                <progress aria-label={store.word("course.grading")} value={done.to_string()} max={total.max(1).to_string()} />
                <span>{ out_of(store, "course.grading.running", done, total) }</span>
                { button(store, "button button-small", "course.cancel", toggle) }
            </div>
        },
        (_, Status::Cancelled) => banner(
            Some("status"),
            store.word("course.grading.cancelled"),
            button(store, "button button-small", "notice.retry", toggle),
        ),
        (_, Status::Done(graded)) => html! {
            <>
                { reading::report(store, &graded.upload, &input) }
                { reading::claims(store, &graded.rows, &input) }
                <Results graded={graded.clone()} {on_watch} />
            </>
        },
    };
    let content = html! {
        <>
            <p class="course-lead">{ store.word("course.grading-says") }</p>
            <h2>{ store.word("course.grading.assignment") }</h2>
            { assignment_form(store, &draft) }
            <h2>{ store.word("course.grading.submissions") }</h2>
            <div class="course-drop">
                <p>{ store.word(if has_programs { "course.grading.drop-programs" } else { "course.grading.drop" }) }</p>
                <div class="actions">{ picker.button(store, "course.grading.choose") }{ folder_button(store, on_chosen) }</div>
                { input.as_ref().map(|input| html! { <p class="note">{ &input.name }</p> }) }
            </div>
            { outcome }
        </>
    };
    html! { <Page title={store.word("course.grading")}>{ picker.drop_zone("course-grading", content) }</Page> }
}

/// A name and what it names, or the reason why that was not read.
type Chosen = Result<(String, Content), SessionError>;

/// Renders a button that opens the browser's folder dialog.
fn folder_button(store: &Store, on_chosen: Callback<Chosen>) -> Html {
    let onchange = move |event: Event| {
        let files = take_files(&event);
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
