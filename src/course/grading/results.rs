//! The table of grades, and the run of one of its rows.

use super::gradebook::Gradebook;
use super::hand_ins;
use super::job::Graded;
use crate::browser::files::download;
use crate::browser::focus;
use crate::browser::url::full_page;
use crate::course::layout::{Study, use_heading_focus};
use crate::course::markup::{feedback, mark, out_of, text_list};
use crate::course::player::{self, CLIP_MAX};
use crate::store::{Store, ViewChange};
use crate::ui::elements::{button, table_head, text_button};
use crate::ui::form::switch;
use crate::ui::hooks::{Watch, use_store};
use consistory_grading::report::{self, Row};
use consistory_grading::{Action, Note, Roster};
use consistory_kernel::Moment;
use consistory_scene::text;
use consistory_session::{LiveRun, SessionError, Topics};
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// The maximum number of rows in the table. The downloaded file has all.
const ROWS_MAX: usize = 1_000;

thread_local! {
    /// The row that was last watched, to which the focus returns.
    static LAST_WATCHED: Cell<Option<usize>> = const { Cell::new(None) };
}

#[derive(PartialEq, Properties)]
pub(super) struct ResultsProps {
    pub(super) graded: Rc<Graded>,
    /// Shows the run of the row with this index, or the table.
    pub(super) on_watch: Callback<Option<usize>>,
}

/// The summary, the download and the table.
#[component]
pub(super) fn Results(ResultsProps { graded, on_watch }: &ResultsProps) -> Html {
    let store = &use_store(Watch::SETTINGS);
    let is_filtered = use_state_eq(|| false);
    let has_credit = use_state_eq(|| false);
    let is_whole_assignment = graded.wrong_answers.is_some();
    use_effect_with((), |()| {
        // The page's heading takes the focus in its own effect, so the row is focused in a later task.
        let row = |index| gloo::utils::document().get_element_by_id(&format!("course-row-{index}"));
        wasm_bindgen_futures::spawn_local(async move { focus::set(LAST_WATCHED.take().and_then(row)) });
    });
    let save = store.callback({
        let graded = graded.clone();
        let write = if *has_credit || is_whole_assignment { report::csv_with_credit } else { report::csv };
        move |store, _| {
            // Excel needs the byte-order mark to recognise UTF-8.
            let csv = write(&graded.rows, &report::input_titles(&graded.rows), true, &|text| store.text(text));
            let stem = graded.name.rsplit_once('.').map_or(&*graded.name, |(stem, _)| stem);
            download(&format!("{stem}-graded.csv"), csv.as_bytes(), "text/csv");
        }
    });
    let needs_attention = |row: &Row| !row.is_met() || row.needs_review();
    let listed: Vec<_> =
        graded.rows.iter().enumerate().filter(|(_, row)| !*is_filtered || needs_attention(row)).collect();
    let passed = graded.rows.iter().filter(|row| row.is_met()).count();
    let undecided = graded.rows.iter().filter(|row| row.is_undecided).count();
    let headings = ["course.grading.result", "course.grading.student", "course.grading.why"].map(|key| store.word(key));
    let roster = Roster::new(&graded.rows);
    html! {
        <>
            <h2>{ store.word("course.grading.results") }</h2>
            { for graded.grader.warnings().iter().map(|warning| html! { <p class="note">{ store.text(warning) }</p> }) }
            <div class="actions">
                <strong role="status">
                    if is_whole_assignment {
                        { out_of(store, "course.grading.count", graded.rows.iter().filter(|row| row.outcome.is_ok() && !row.is_undecided).count(), graded.rows.len()) }
                    } else {
                        { out_of(store, "course.grading.passed", passed, graded.rows.len()) }
                    }
                    if undecided > 0 {
                        { " · " }{ store.text(&text!("course.grading.undecided-count", count = undecided)) }
                    }
                </strong>
                { button(store, "button button-primary", "course.grading.download", save) }
                if !is_whole_assignment {
                    { switch(store, "course.grading.partial", &has_credit) }
                }
                { switch(store, "course.grading.filter", &is_filtered) }
            </div>
            <Gradebook graded={graded.clone()} has_credit={*has_credit} />
            { note_list(store, "course.grading.ambiguous", &roster.ambiguities().collect::<Vec<_>>(), true) }
            { note_list(store, "course.grading.merged", &roster.merges().collect::<Vec<_>>(), false) }
            if let Some(answers) = &graded.wrong_answers {
                { hand_ins::wrong_answers(store, answers) }
                <p class="note">{ store.word("course.grading.reported") }</p>
            }
            <table class="course-grades">
                { table_head(headings.into()) }
                <tbody>{ for listed.iter().take(ROWS_MAX).map(|(index, row)| table_row(store, *index, row, on_watch)) }</tbody>
            </table>
            if listed.len() > ROWS_MAX {
                <p class="note">{ out_of(store, "course.grading.truncated", ROWS_MAX, listed.len()) }</p>
            }
        </>
    }
}

/// Renders notes under a title that counts them, unless there are none.
fn note_list(store: &Store, title: &'static str, notes: &[Note], open: bool) -> Html {
    html! {
        if !notes.is_empty() {
            <details class="course-details" {open}>
                <summary>{ store.text(&text!(title, count = notes.len())) }</summary>
                { for notes.iter().take(ROWS_MAX).map(|note| html! { <p class="note">{ store.text(&note.text) }</p> }) }
            </details>
        }
    }
}

/// Returns what identifies a row's author.
fn author(row: &Row) -> String {
    format!("{:.120}", if row.submission.name.is_empty() { &row.submission.place } else { &row.submission.name })
}

fn table_row(store: &Store, index: usize, row: &Row, on_watch: &Callback<Option<usize>>) -> Html {
    let has_run = row.outcome.is_ok() && row.programs.is_empty() && row.items.is_empty();
    let partly_met = match &row.outcome {
        Ok(outcome) if row.items.is_empty() && !outcome.is_met() && outcome.goals_earned() > 0 => Some(outcome),
        _ => None,
    };
    let onclick = has_run.then(|| on_watch.reform(move |_: MouseEvent| Some(index)));
    html! {
        <tr key={index} class={onclick.is_some().then_some("course-watchable")} onclick={onclick.clone()}>
            <td>
                if !row.items.is_empty() {
                    { hand_ins::score(store, row) }
                } else if row.is_undecided {
                    <span class="course-mark tone-warning" role="img" aria-label={store.word("course.grading.undecided")}>{ "?" }</span>
                } else if row.is_met() && row.needs_review() {
                    <span class="course-mark tone-warning" role="img" aria-label={store.word("course.grading.review")}>{ "⚑" }</span>
                } else {
                    { mark(store, row.is_met(), ["course.grading.pass", "course.grading.fail"]) }
                }
                if let Some(outcome) = partly_met {
                    if has_run {
                        <span title={out_of(store, "course.credit", outcome.goals_earned(), outcome.goals.len())}>
                            { format!(" {}/{}", outcome.goals_earned(), outcome.goals.len()) }
                        </span>
                    } else {
                        { format!(" {}%", (100.0 * outcome.credit()).round()) }
                    }
                }
            </td>
            <th scope="row">
                if onclick.is_some() {
                    // The button needs no handler, because its click bubbles up to the row.
                    <button id={format!("course-row-{index}")} type="button" title={store.word("course.grading.watch")}>{ author(row) }</button>
                } else {
                    { author(row) }
                }
                if !row.submission.name.is_empty() {
                    <div class="note">{ &row.submission.place }</div>
                }
            </th>
            <td>
                if row.items.is_empty() {
                    { row.why(&|text| store.text(text)) }
                } else {
                    { hand_ins::items(store, row) }
                }
                { program_links(store, row) }</td>
        </tr>
    }
}

/// Renders the links to a row's programs. They open in another tab, since leaving this page would discard the grades.
fn program_links(store: &Store, row: &Row) -> Html {
    html! {
        <div class="course-program-links">
            for program in &row.programs {
                <a href={full_page(&program.link)} target="_blank" rel="noopener" title={store.word("course.grading.open-program")}>
                    { format!("{}.js ↗", program.challenge.id) }
                </a>
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct WatchingProps {
    pub(super) graded: Rc<Graded>,
    pub(super) index: usize,
    pub(super) on_watch: Callback<Option<usize>>,
}

/// A row's grade and actions, beside its run.
#[component]
pub(super) fn Watching(WatchingProps { graded, index, on_watch }: &WatchingProps) -> Html {
    let store = &use_store(Watch::topics(Topics::PARAMETERS));
    let row = &graded.rows[*index];
    let heading = use_heading_focus(store, *index);
    let actions = use_state(Vec::new);
    use_effect_with(*index, {
        let store = store.clone();
        let graded = graded.clone();
        let actions = actions.setter();
        move |index| {
            LAST_WATCHED.set(Some(*index));
            match open(&graded, *index) {
                Ok(mut run) => {
                    actions.set(Action::describe_all(&graded.grader.added_actions(&run), &run));
                    let end = run.timeline().tip().time();
                    run.seek(Moment::after(0));
                    player::show(&store, run, end, CLIP_MAX);
                    store.update_view(ViewChange::Play(!store.settings().reduced_motion));
                }
                Err(problem) => store.show_problem(problem),
            }
        }
    });
    let has_run = |other: &usize| graded.rows[*other].outcome.is_ok();
    let row_button = |class, title, target: Option<usize>| {
        target.map(|target| text_button(class, title, store.word(title), on_watch.reform(move |_| Some(target))))
    };
    let verdict = store.word(if row.is_met() { "course.grading.pass" } else { "course.grading.fail" });
    html! {
        <Study title={store.word("course.grading")}>
            <article class="course-article">
                <p class="course-kicker">{ &row.submission.place }</p>
                <h1 ref={heading} tabindex="-1">{ author(row) }</h1>
                { feedback(row.is_met(), verdict, html! { <p>{ row.why(&|text| store.text(text)) }</p> }) }
                { text_list(store, "course-actions", &actions) }
            </article>
            <div class="course-footer">
                <div class="course-navigation">
                    { button(store, "button", "course.grading.to-table", on_watch.reform(|_| None)) }
                    { row_button("button", "course.grading.previous", (0..*index).rfind(has_run)) }
                    { row_button("button course-next", "course.grading.following", (index + 1..graded.rows.len()).find(has_run)) }
                </div>
            </div>
        </Study>
    }
}

fn open(graded: &Graded, index: usize) -> Result<LiveRun, SessionError> {
    graded.grader.open(graded.rows[index].submission.source.as_ref().map_err(|why| SessionError::new(why.clone()))?)
}
