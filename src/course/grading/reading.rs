//! Tells the teacher how an uploaded file of submissions was interpreted, and offers controls that correct the guesses:
//! which column has the links, what identifies a student, and whether the first row is a header.

use super::job::{Choices, Input};
use crate::course::markup::choice_field;
use crate::store::Store;
use crate::ui::elements::button;
use crate::ui::form::{input_value, is_checked, switch_with, with_text};
use crate::ui::hooks::state_updater;
use consistory_grading::report::Row;
use consistory_grading::spreadsheet::Sheet;
use consistory_grading::upload::Upload;
use consistory_grading::{Claims, check_decided};
use consistory_scene::text;
use consistory_session::words::args::plain;
use yew::prelude::*;

/// The choices about claimed scores, with the keys of their labels.
const CLAIMS: [(Option<Claims>, &str); 3] = [
    (None, "course.grading.claims.open"),
    (Some(Claims::Reject), "course.grading.claims.reject"),
    (Some(Claims::Accept), "course.grading.claims.accept"),
];

/// The state that holds the uploaded file, and the teacher's choices on how to read that file.
type InputHandle = UseStateHandle<Option<Input>>;

/// Renders the notes on what was guessed and skipped, and the controls. Students are identified by a column if the
/// upload is a spreadsheet, and otherwise by a pattern for the names of their files.
pub(super) fn report(store: &Store, upload: &Upload, input: &InputHandle) -> Html {
    let chosen = current_choices(input);
    let has_doubtful_header = upload.sheets().any(|sheet| sheet.uncertain_header().is_some());
    let on_header_toggle = choice_handler(input, |chosen, event| chosen.has_no_header = is_checked(event));
    html! {
        <>
            if let Some(encoding) = upload.sheets().find_map(Sheet::legacy_encoding) {
                <p class="note">{ store.text(&text!("course.grading.encoding", encoding = plain(encoding))) }</p>
            }
            { for upload.notes.iter().map(|note| html! { <p class="note">{ store.text(&note.text) }</p> }) }
            { upload.sheets().find(|sheet| sheet.link_columns().len() > 1).map(|sheet| link_column(store, sheet, input)) }
            if let Some(sheet) = &upload.sheet {
                { student_column(store, sheet, input) }
            } else {
                { student_pattern(store, input) }
            }
            if chosen.has_no_header || has_doubtful_header {
                { switch_with(store, None, "course.grading.no-header", chosen.has_no_header, on_header_toggle) }
            }
        </>
    }
}

/// Renders the choice about claimed scores, if a hand-in claims more than its work earns.
pub(super) fn claims(store: &Store, rows: &[Row], input: &InputHandle) -> Html {
    if !rows.iter().flat_map(|row| &row.items).any(|item| item.claimed.is_some()) {
        return Html::default();
    }
    let chosen = current_choices(input).claims;
    let value = CLAIMS.iter().find(|(claims, _)| *claims == chosen).map_or("", |(_, key)| key);
    let options = CLAIMS.iter().map(|(_, key)| ((*key).to_owned(), store.word(key))).collect();
    let onchange = choice_handler(input, |chosen, event| {
        chosen.claims = CLAIMS.iter().find(|(_, key)| *key == input_value(event)).and_then(|(claims, _)| *claims);
    });
    html! {
        <>
            if let Err(open) = check_decided(rows) {
                <p class="course-banner" role="alert">{ store.text(&open.text) }</p>
            }
            { choice_field(store, ["course-claims", "course.grading.claims"], options, value, onchange) }
        </>
    }
}

/// Renders the controls for a file that could not be read. The teacher's own choices may have caused the error, so
/// these controls let the teacher correct or reset the choices.
pub(super) fn after_error(store: &Store, input: &InputHandle) -> Html {
    let chosen = current_choices(input);
    html! {
        if chosen.student_pattern.is_some() {
            { student_pattern(store, input) }
        } else if chosen != Choices::default() {
            { button(store, "button", "course.grading.reset", choice_handler(input, |chosen, _| *chosen = Choices::default())) }
        }
    }
}

/// Renders the drop-down list that chooses the column with the submitted links.
///
/// The option whose value is empty means "detect automatically". Detection may decide to grade several columns
/// together. The sheet then has "joined" columns.
fn link_column(store: &Store, sheet: &Sheet, input: &InputHandle) -> Html {
    // The option "detect automatically" is needed in two cases. If detection has joined several columns, it is the only
    // option that can be shown as selected. If the teacher has chosen a column, it lets the teacher undo that choice.
    // An uncertain column is not shown as selected either, so that the teacher can choose it.
    let is_detected = sheet.has_joined_columns() || sheet.is_column_uncertain();
    let offers_detection = is_detected || current_choices(input).column.is_some();
    let detected = offers_detection.then(|| (String::new(), store.word("course.grading.detected")));
    let columns = column_options(store, sheet, sheet.link_columns()).chain(detected).collect();
    // A column's "selector" is the value of its option: the column's title, or its number if the title is not unique.
    let value = if is_detected { String::new() } else { sheet.selector(sheet.column()) };
    let onchange = choice_handler(input, |chosen, event| chosen.column = entered(event));
    choice_field(store, ["course-column", "course.grading.column"], columns, &value, onchange)
}

fn student_column(store: &Store, sheet: &Sheet, input: &InputHandle) -> Html {
    // Any column without links could identify the students.
    let candidates = sheet.plain_columns();
    if candidates.is_empty() {
        return Html::default();
    }
    let detected = (String::new(), store.word("course.grading.detected"));
    let columns = [detected].into_iter().chain(column_options(store, sheet, &candidates)).collect();
    let value = current_choices(input).student_column.unwrap_or_default();
    let onchange = choice_handler(input, |chosen, event| chosen.student_column = entered(event));
    choice_field(store, ["course-student-column", "course.grading.student-column"], columns, &value, onchange)
}

fn student_pattern(store: &Store, input: &InputHandle) -> Html {
    let value = current_choices(input).student_pattern.unwrap_or_default();
    let onchange = choice_handler(input, |chosen, event| chosen.student_pattern = entered(event));
    html! {
        <>
            <label class="course-field">
                { store.word("course.grading.pattern") }
                { with_text(&value, html! { <input class="input" spellcheck="false" placeholder="{id}_*" {onchange} /> }) }
            </label>
            <p class="note">{ store.word("course.grading.pattern-says") }</p>
        </>
    }
}

/// Returns the value and the label of a list option for each of the columns.
fn column_options(store: &Store, sheet: &Sheet, columns: &[usize]) -> impl Iterator<Item = (String, String)> {
    columns.iter().map(|column| (sheet.selector(*column), store.text(&sheet.describe(&[*column]))))
}

fn current_choices(input: &InputHandle) -> Choices {
    input.as_ref().map(|input| input.choices.clone()).unwrap_or_default()
}

/// Returns the value of a field, unless it is blank.
fn entered(event: &Event) -> Option<String> {
    let value = input_value(event);
    (!value.trim().is_empty()).then_some(value)
}

/// Returns an event handler that changes the teacher's choices with `apply`. After a change, the file is graded again.
fn choice_handler<E: 'static>(input: &InputHandle, apply: fn(&mut Choices, &E)) -> Callback<E> {
    state_updater(input, move |input, event| {
        if let Some(input) = input {
            apply(&mut input.choices, &event);
        }
    })
}
