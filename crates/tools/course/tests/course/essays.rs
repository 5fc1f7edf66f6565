//! The figures of essays, which are lessons laid out as one page.
//!
//! A step's outcome is the part of its run that is played after its question has been answered.

use crate::{english, lesson};
use consistory_course::essay::{Column, Part};
use consistory_course::{Clip, INCIDENTS, LESSONS, Step, WORDS};
use consistory_sampling as sampling;
use consistory_scene::figure::{self, Figure};
use consistory_session::words::{Language, sentence_with};
use consistory_session::{LiveRun, Session};

/// Returns the outcome of a step in which n1 wins an election. `prompt` is the text of the step's question.
fn outcome(prompt: &str) -> Clip {
    // The lesson has one step: a scenario, a question with two options, and the scenario of the outcome.
    let lesson = lesson(&format!(
        "# a\n## b\n```scenario\nprotocol raft\nset nodes=3 clients=0\ntimeout n1\n```\n### {prompt}\n\
         - [ ] n2 `expect leader n2`\n  > No.\n- [x] **n1** `expect leader n1`\n  > Yes.\n```scenario\nrun 100ms\n```"
    ));
    Part::Outcome.clip(&lesson.steps[0])
}

/// Returns the caption of the run's diagram. The caption is also called the diagram's note or conclusion.
fn caption(run: &LiveRun) -> String {
    english(run.diagram(None).expect("a diagram").conclusion().expect("a note"))
}

#[test]
fn an_outcome_ends_with_its_question_and_the_right_answer() {
    let clip = outcome("Who wins?");
    let (mut run, _) = clip.open().expect("a run");
    assert!(!caption(&run).contains("Who wins?"));
    clip.finish(&mut run).expect("an end");
    assert_eq!(caption(&run), "Who wins? →\u{a0}n1");
}

#[test]
fn a_question_is_not_used_as_a_caption_if_it_is_long_or_has_a_formula() {
    for prompt in ["Who wins term $t$?".to_owned(), format!("Who wins{}?", ", in the end".repeat(12))] {
        let (run, _) = outcome(&prompt).open_at_end().expect("a run");
        assert!(!caption(&run).contains("Who wins"), "{prompt}");
    }
}

#[test]
fn the_captions_of_the_outcomes_are_not_truncated() {
    for entry in sampling::of(LESSONS.iter().chain(INCIDENTS)) {
        for language in [Language::English, Language::Chinese] {
            let has_outcome = |step: &&Step| Part::in_second_figure(step).is_some();
            for step in lesson(entry.text(language)).steps.iter().filter(has_outcome) {
                let (run, _) = Part::Outcome.clip(step).open_at_end().expect("a run");
                let translate = |text: &_| sentence_with(language, &WORDS, text, &|id| run.names().name(id));
                for column in Column::ALL {
                    let diagram = run.diagram(None);
                    let figure = Figure::new(
                        &run.scene(),
                        diagram.as_deref(),
                        column.viewport_of(step),
                        &figure::Step::default(),
                        &translate,
                    );
                    let note = figure.drawing.items.iter().find(|item| item.key == "note");
                    // A caption has a title (a tooltip with the whole text) only if it is truncated.
                    assert_eq!(note.and_then(|note| note.title.as_ref()), None, "{} {}", entry.id, step.id);
                }
            }
        }
    }
}

#[test]
fn the_figure_above_a_question_does_not_say_which_version_a_transaction_sees() {
    let entry = LESSONS.iter().find(|entry| entry.id == "isolation-levels").expect("the lesson");
    let lesson = lesson(entry.text(Language::English));
    let step = lesson.steps.iter().find(|step| step.id == "versions").expect("the step");
    let (run, _) = step.clip.open_at_end().expect("a run");
    let says_what_t2_sees = |viewport| {
        let figure =
            Figure::new(&run.scene(), run.diagram(None).as_deref(), viewport, &figure::Step::default(), &english);
        figure.drawing.description.iter().any(|text| text == "T2 sees")
    };
    assert!(says_what_t2_sees(Column::Wide.viewport()));
    assert!(!says_what_t2_sees(Column::Wide.viewport().without_verdicts()));
}
