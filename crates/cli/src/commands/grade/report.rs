//! Prints the grades as a table, as CSV, as JSON or for a gradebook.

use super::Grade;
use super::submissions::Submissions;
use crate::arguments::with_option;
use crate::output::{CliError, english, note, print, print_data, print_json};
use crate::table::{Line, aligned};
use consistory_course::hand_in::WrongAnswer;
use consistory_grading::report::{Row, csv, csv_with_credit, input_titles, table};
use consistory_grading::{GradedRun, ItemResult, Roster, Submission, check_decided, percent};
use consistory_protocol_api::blocks::labels::shortened;
use serde_json::{Map, Value, json};

/// The number of standard columns in the table, of which `why` is the last. The remaining ones, the digest and the
/// link, are only for machine-readable output.
const TABLE_COLUMNS: usize = 6;
/// The maximum number of characters in a cell of the table, except in `why`. One long cell would widen every row.
const CELL_MAX: usize = 200;

/// Prints the rows in the requested format, and reports which rows belong to the same student.
pub(crate) fn print_rows(
    rows: &[Row],
    wrong_answers: &[WrongAnswer],
    arguments: &Grade,
    input: &Submissions,
) -> Result<(), CliError> {
    let keeps_columns = arguments.grading.keep_columns;
    let has_credit = arguments.grading.scoring.partial || rows.iter().any(|row| !row.items.is_empty());
    let roster = Roster::new(rows);
    if arguments.json {
        let values = rows.iter().enumerate().map(|(index, row)| {
            let mut value = to_json(row, keeps_columns);
            // The wrong answers are those of the whole class, so only the first row lists them.
            let lists_wrong_answers = index == 0 && !wrong_answers.is_empty();
            let optional_fields = [
                ("student", row.submission.author().map(Value::from)),
                ("identified_by", row.submission.identified_by().map(|origin| english(origin).into())),
                ("same_as", roster.same_as(index).map(|first| json!(first.submission.place))),
                ("ambiguous", roster.ambiguity(index).map(|note| with_option(&note).into())),
                ("input_notes", input.notes.get(&index).map(|notes| json!(notes))),
                ("wrong_answers", lists_wrong_answers.then(|| wrong_answers.iter().map(wrong_answer_json).collect())),
            ];
            for (name, field) in optional_fields {
                if let Some(field) = field {
                    value[name] = field;
                }
            }
            value
        });
        return print_json(&values.collect());
    }
    let titles = if keeps_columns { input_titles(rows) } else { Vec::new() };
    for student_note in roster.merges().chain(roster.ambiguities()) {
        note(&with_option(&student_note));
    }
    if let Some(export) = arguments.grading.export() {
        let file = export
            .write(rows, &english)
            .map_err(|problem| CliError::new(format!("--gradebook: {}", with_option(&problem))))?;
        print_data(&file.csv)?;
        file.notes.iter().map(english).chain(file.warnings.iter().map(with_option)).for_each(|text| note(&text));
    } else if arguments.csv {
        let write = if has_credit { csv_with_credit } else { csv };
        print_data(&write(rows, &titles, arguments.grading.bom || input.has_legacy_encoding, &english))?;
    } else {
        print(&format_table(rows, &titles, has_credit))?;
    }
    if let Err(open) = check_decided(rows) {
        note(&with_option(&open));
    }
    for answer in wrong_answers {
        note(&wrong_answer_line(answer));
    }
    let flagged = rows.iter().filter(|row| row.is_met() && !row.flags().is_empty()).count();
    if flagged > 0 {
        note(&format!("flagged runs that pass: {flagged}; --strict fails them."));
    }
    Ok(())
}

fn to_json(row: &Row, keeps_columns: bool) -> Value {
    let Submission { place, name, link, .. } = &row.submission;
    let goals = row.outcome.iter().flat_map(|outcome| &outcome.goals);
    let mut value = json!({
        "place": place,
        "name": name,
        "link": link,
        "met": row.is_met(),
        "assigned": row.is_assigned,
        "reached": row.is_reached,
        "failed": row.outcome.iter().flat_map(GradedRun::failures).map(english).collect::<Vec<_>>(),
        "notes": row.outcome.iter().flat_map(|outcome| &outcome.notes).map(english).collect::<Vec<_>>(),
        "error": row.error().as_ref().map(english),
        "digest": row.outcome.as_ref().ok().map(|outcome| &outcome.digest),
        "credit": row.credit(),
        "goals": goals.map(|goal| json!({ "expect": goal.expected, "met": goal.is_met })).collect::<Vec<_>>(),
    });
    if row.is_undecided {
        value["undecided"] = true.into();
    }
    if let Some(reported) = row.reported_credit() {
        value["reported"] = reported.into();
        value["items"] = row.items.iter().map(item_json).collect();
    }
    if !row.programs.is_empty() {
        let programs = row.programs.iter().map(|one| json!({ "challenge": one.challenge.id, "link": one.link }));
        value["programs"] = programs.collect();
    }
    if !row.flags().is_empty() {
        value["flags"] = row.flags().iter().map(english).collect();
    }
    if keeps_columns {
        let filled = row.submission.columns().filter(|(_, cell)| !cell.is_empty());
        value["columns"] = filled.map(|(title, cell)| (title.to_owned(), json!(cell))).collect::<Map<_, _>>().into();
    }
    value
}

fn wrong_answer_line(answer: &WrongAnswer) -> String {
    let WrongAnswer { item, question, given, expected, is_example, count, asked, .. } = answer;
    let example = if *is_example { ", for example" } else { "" };
    let right = expected.as_ref().map(|right| format!(" Right: “{}”", english(right))).unwrap_or_default();
    format!("wrong for {count} of {asked} in item {item}{example}: {} “{}”{right}", english(question), english(given))
}

fn wrong_answer_json(answer: &WrongAnswer) -> Value {
    json!({
        "item": answer.item,
        "question": english(&answer.question),
        "given": english(&answer.given),
        "expected": answer.expected.as_ref().map(english),
        "example": answer.is_example,
        "count": answer.count,
        "asked": answer.asked,
    })
}

fn item_json(item: &ItemResult) -> Value {
    let mut value = json!({
        "number": item.number,
        "title": english(&item.title),
        "percent": percent(item.share),
        "basis": item.basis.id(),
        "remarks": item.remarks.iter().map(english).collect::<Vec<_>>(),
    });
    if let Some(claimed) = item.claimed {
        value["claimed"] = percent(claimed).into();
    }
    value
}

fn format_table(rows: &[Row], titles: &[&str], has_credit: bool) -> String {
    let why_column = if has_credit { TABLE_COLUMNS } else { TABLE_COLUMNS - 1 };
    // `why` is shown in full, unless columns of the input follow it.
    let format_cell = |(column, cell): (usize, String)| {
        let cell = cell.split_whitespace().collect::<Vec<_>>().join(" ");
        let is_shown_in_full = column == why_column && titles.is_empty();
        if is_shown_in_full { cell } else { shortened(&cell, CELL_MAX) }
    };
    let line = |cells: Vec<String>| -> Line {
        let mut cells = cells.into_iter().enumerate().map(format_cell);
        (cells.next().unwrap_or_default(), cells.collect())
    };
    let lines: Vec<Line> = table(rows, TABLE_COLUMNS, titles, has_credit, &english).map(line).collect();
    let met = rows.iter().filter(|row| row.is_met()).count();
    format!("{}{met} of {}\n", aligned(&lines), rows.len())
}
