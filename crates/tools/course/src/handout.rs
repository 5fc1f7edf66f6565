//! Lessons, challenges and quizzes as HTML for printing.

use crate::challenge::Challenge;
use crate::clip::{Clip, Panel, Staging};
use crate::exercise::{Exercise, Input, Part, Table};
use crate::illustration::Illustration;
use crate::lesson::Lesson;
use crate::markdown::Html;
use consistory_kernel::ProcessId;
use consistory_scene::{Arg, Text, text};
use consistory_session::views::history::ClientHistory;
use consistory_session::{LiveRun, Session};
use maud::{Markup, PreEscaped, Render, html};

/// Translates texts and draws runs.
pub trait Printer {
    /// Translates a text. If the text is about a run, that run supplies the names of the processes.
    fn text(&self, run: Option<&dyn Session>, text: &Text) -> String;
    /// Returns the SVG picture of a run at its cursor.
    fn picture(&self, run: &dyn Session, selected: Option<ProcessId>) -> String;

    /// Returns that picture without the protocol's diagram: only the cards and the messages.
    fn cards(&self, run: &dyn Session) -> String;

    /// Returns the SVG picture of a built-in figure.
    fn illustration(&self, illustration: Illustration) -> String;
}

impl Render for Html {
    fn render_to(&self, buffer: &mut String) {
        buffer.push_str(self.as_str());
    }
}

/// Returns a lesson with a picture for each step. The answers follow on a new page.
pub fn lesson(lesson: &Lesson, printer: &dyn Printer) -> String {
    lesson_without_key(lesson, printer) + &lesson_key(lesson, printer)
}

/// Returns a lesson with a picture for each step.
pub fn lesson_without_key(lesson: &Lesson, printer: &dyn Printer) -> String {
    let markup = html! {
        h1 { (lesson.title) }
        (lesson.summary)
        @for (number, step) in (1..).zip(&lesson.steps) {
            section {
                h2 { (number) ". " (step.title) }
                (figure(&step.clip, &step.staging, printer))
                (step.text)
                @if let Some(question) = &step.question {
                    h3 { (question.prompt) }
                    ol.options { @for answer in &question.answers { li { (answer.label) } } }
                }
            }
        }
    };
    markup.into_string()
}

fn lesson_key(lesson: &Lesson, printer: &dyn Printer) -> String {
    let markup = html! {
        @if lesson.questions() > 0 {
            div.key {
                h1 { (printer.text(None, &Text::key("course.handout.answers"))) }
                @for (number, step) in (1..).zip(&lesson.steps) {
                    @if let Some(question) = &step.question {
                        h3 { (number) ". " (question.prompt) }
                        ol.options {
                            @for answer in &question.answers {
                                li { strong { (mark(answer.is_correct)) " " (answer.label) } (answer.explanation) }
                            }
                        }
                        (question.conclusion)
                    }
                }
            }
        }
    };
    markup.into_string()
}

/// Returns a challenge with the picture of a learner's run.
pub fn challenge(challenge: &Challenge, run: &dyn Session, printer: &dyn Printer) -> String {
    let markup = html! {
        h1 { (challenge.title) }
        (challenge.text)
        ul { @for goal in &challenge.goals { li { (goal.label) } } }
        (PreEscaped(printer.picture(run, None)))
    };
    markup.into_string()
}

/// Returns the task of a programming challenge, without its hints.
pub fn program(challenge: &consistory_programs::Challenge, printer: &dyn Printer) -> String {
    // Backticks mark code in these texts, so every second piece is code.
    let text = |key| {
        let sentence = printer.text(None, &Text::key(key));
        html! { @for (index, part) in sentence.split('`').enumerate() { @if index % 2 == 0 { (part) } @else { code { (part) } } } }
    };
    let markup = html! {
        h1 { (text(challenge.title)) }
        p { (text(challenge.task)) }
        ol { @for goal in challenge.goals() { li { (text(goal.text)) } } }
        p { (text(challenge.workload.contract())) }
    };
    markup.into_string()
}

/// Returns a quiz. If it `has_key`, the answers follow on a new page.
pub fn quiz(title: &str, exercises: &[Exercise], has_key: bool, printer: &dyn Printer) -> String {
    let exercises: Vec<Exercise> = exercises.iter().map(Exercise::for_one_sheet).collect();
    let open = |exercise: &Exercise| exercise.clip.open_at_end().ok().map(|(run, _)| run);
    let runs: Vec<Option<LiveRun>> = exercises.iter().map(open).collect();
    let sections = |is_key: bool| {
        html! {
            @for (number, (exercise, run)) in (1..).zip(exercises.iter().zip(&runs)) {
                @let text = |text: &Text| printer.text(run.as_ref().map(|run| run as &dyn Session), text);
                section {
                    h2 { (number) ". " (text(&exercise.topic.title())) }
                    @if is_key {
                        ol { @for part in &exercise.parts { li { (answer(part, &text)) } } }
                    } @else {
                        // The picture of the cluster would show what a game's node cannot know.
                        @if !exercise.staging.is_deciding {
                            (figure(&exercise.clip, &Staging { panel: None, ..exercise.staging.clone() }, printer))
                        }
                        (task(exercise, &text))
                    }
                }
            }
        }
    };
    let markup = html! {
        h1 { (title) }
        (sections(false))
        @if has_key {
            div.key { h1 { (printer.text(None, &Text::key("course.handout.answers"))) } p { (title) } (sections(true)) }
        }
    };
    markup.into_string()
}

fn task(exercise: &Exercise, text: &dyn Fn(&Text) -> String) -> Markup {
    html! {
        (situation(exercise, text))
        ol {
            @for part in &exercise.parts {
                li {
                    (question(part, text))
                    p.blanks {
                        @if let Input::Numbers(fields) = &part.input {
                            @for field in fields { span { (text(&field.label)) " ________" } }
                        }
                        @let symbol = if matches!(part.input, Input::Several(_)) { "☐ " } else { "○ " };
                        @for choice in part.input.choices() { span { (symbol) (text(&choice.label)) } }
                    }
                }
            }
        }
    }
}

/// Returns the situation and the data that all parts of an exercise share.
pub(crate) fn situation(exercise: &Exercise, text: &dyn Fn(&Text) -> String) -> Markup {
    html! {
        @for paragraph in &exercise.situation { p { (text(paragraph)) } }
        @if !exercise.given.rows.is_empty() { (table(&exercise.given, text)) }
    }
}

/// Returns a part's question, after its own situation.
pub(crate) fn question(part: &Part, text: &dyn Fn(&Text) -> String) -> Markup {
    html! {
        @if let Some(setting) = &part.setting { (table(&setting.state, text)) }
        p { (text(&part.question)) }
        @for note in part.setting.iter().flat_map(|setting| &setting.notes) { p { (text(note)) } }
    }
}

fn table(table: &Table, text: &dyn Fn(&Text) -> String) -> Markup {
    html! {
        table {
            thead { tr { @for title in &table.header { th { (text(title)) } } } }
            tbody { @for row in &table.rows { tr { @for cell in row { td { (text(cell)) } } } } }
        }
    }
}

fn answer(part: &Part, text: &dyn Fn(&Text) -> String) -> Markup {
    html! { p { strong { (text(&part.input.describe(&part.input.answer()))) } br; (text(&part.explanation)) } }
}

fn mark(is_correct: bool) -> &'static str {
    if is_correct { "✓" } else { "✗" }
}

/// Draws the end of a clip, or the figure that replaces it. A clip that does not open has no picture.
fn figure(clip: &Clip, staging: &Staging, printer: &dyn Printer) -> Markup {
    if let Some(illustration) = staging.illustration {
        return html! { figure { (PreEscaped(printer.illustration(illustration))) } };
    }
    if let Some(history) = &staging.history {
        return html! { figure.history-editor { (PreEscaped(history.html(None, "", &|text| printer.text(None, text)))) } };
    }
    let Ok((mut run, _)) = clip.open_at_end() else { return Markup::default() };
    staging.hide_details_in(&mut run);
    html! {
        figure {
            @if staging.has_cards_only {
                (PreEscaped(printer.cards(&run)))
            } @else if !staging.has_history_only {
                (PreEscaped(printer.picture(&run, staging.selected_in(&run))))
            }
            @if staging.panel == Some(Panel::History) {
                figcaption { @for line in operations(&run) { div { (printer.text(Some(&run), &line)) } } }
            }
        }
    }
}

/// Describes the clients' operations with their times.
pub fn operations(run: &dyn Session) -> Vec<Text> {
    let history = ClientHistory::from_events(run.operation_events(), run.object(), &[]);
    let lines = history.operations.iter().map(|operation| {
        let line = match operation.ended_at {
            Some(until) => text!("course.handout.operation", until = Arg::Time(until)),
            None => Text::key("course.handout.pending"),
        };
        let line = line.with("client", Arg::Process(operation.client)).with("from", Arg::Time(operation.invoked_at));
        line.with("operation", Arg::Text(Box::new(operation.label.clone())))
    });
    lines.collect()
}
