//! Finds the most common wrong answers of a class, from the students' graded hand-ins. An item is one lesson, quiz or
//! challenge of the assignment.

use super::GradedHandIn;
use super::grader::Item;
use crate::challenge::Challenge;
use crate::exercise::{Exercise, Part};
use crate::lesson::Lesson;
use crate::progress::{LessonRecord, QuizRecord};
use consistory_grading::GradedRun;
use consistory_scene::Text;
use consistory_session::comparison::resolve_names;
use std::cell::LazyCell;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// A wrong answer, and how many students gave it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WrongAnswer {
    /// The number of the item, from 1.
    pub item: usize,
    /// The item's title.
    pub title: Text,
    /// The question, or a challenge's goal.
    pub question: Text,
    /// The wrong answer.
    pub given: Text,
    /// The right answer, or `None` if the question is a challenge's goal.
    pub expected: Option<Text>,
    /// Whether the students had different instances of the exercise. The texts are then one student's example of the
    /// mistake.
    pub is_example: bool,
    /// The number of students who gave it.
    pub count: usize,
    /// The number of students who answered the question.
    pub asked: usize,
}

/// One student's first answer to a question.
pub(super) struct Response {
    question: QuestionId,
    /// `None` if the answer is right.
    wrong: Option<WrongAnswer>,
    /// Equal for students who made the same mistake. Empty if all wrong answers to the question count as one mistake.
    key: String,
}

/// Identifies a question across students.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct QuestionId {
    /// The index of the item.
    item: usize,
    name: String,
}

/// Returns the wrong answers of the class, the most common first. If a student has several hand-ins, only the last
/// one counts.
pub fn common_wrong_answers(hand_ins: &[GradedHandIn]) -> Vec<WrongAnswer> {
    let mut seen_authors = BTreeSet::new();
    let mut asked: BTreeMap<&QuestionId, usize> = BTreeMap::new();
    let mut wrong: BTreeMap<(&QuestionId, &str), WrongAnswer> = BTreeMap::new();
    // Go backwards, so that a student's last hand-in is seen first. `insert` then returns false for the earlier ones.
    for hand_in in hand_ins.iter().rev().filter(|hand_in| !hand_in.responses.is_empty()) {
        let is_superseded = hand_in.row.submission.author().is_some_and(|author| !seen_authors.insert(author));
        if is_superseded {
            continue;
        }
        // A quiz may ask one student the same kind of question several times. Duplicate questions and mistakes are
        // removed, so that the student counts only once.
        let questions: BTreeSet<&QuestionId> = hand_in.responses.iter().map(|response| &response.question).collect();
        for question in questions {
            *asked.entry(question).or_default() += 1;
        }
        let mut student_mistakes = BTreeMap::new();
        for response in &hand_in.responses {
            if let Some(answer) = &response.wrong {
                student_mistakes.insert((&response.question, response.key.as_str()), answer);
            }
        }
        for (id, answer) in student_mistakes {
            wrong.entry(id).or_insert_with(|| answer.clone()).count += 1;
        }
    }
    let counted = wrong.into_iter().map(|((question, _), answer)| WrongAnswer { asked: asked[question], ..answer });
    let mut all: Vec<WrongAnswer> = counted.collect();
    // Sort by how many students gave the answer. In a tie, the question that fewer students answered comes first,
    // because a larger share of those students got it wrong.
    all.sort_by_key(|answer| (Reverse(answer.count), answer.asked));
    all
}

impl WrongAnswer {
    /// Creates a wrong answer whose counts are still zero. [`common_wrong_answers`] fills them in.
    fn new(item: &Item, question: Text, given: Text) -> Self {
        let title = item.title.clone();
        Self { item: item.index + 1, title, question, given, expected: None, is_example: false, count: 0, asked: 0 }
    }
}

/// Returns the first answers in a lesson.
pub(super) fn in_lesson(item: &Item, lesson: &Lesson, record: &LessonRecord) -> Vec<Response> {
    let first = record.first_answers();
    let response = |step_index: usize| {
        let step = &lesson.steps[step_index];
        let question = step.question.as_ref()?;
        let chosen = first.answer(lesson, step_index)?;
        let right = question.answers.iter().find(|answer| answer.is_correct)?;
        let wrong = (!question.answers[chosen].is_correct).then(|| {
            let given = Text::plain(question.answers[chosen].label.to_plain());
            let expected = Some(Text::plain(right.label.to_plain()));
            WrongAnswer { expected, ..WrongAnswer::new(item, Text::plain(question.prompt.to_plain()), given) }
        });
        let question = QuestionId { item: item.index, name: step.id.clone() };
        Some(Response { question, wrong, key: chosen.to_string() })
    };
    (0..lesson.steps.len()).filter_map(response).collect()
}

/// Returns a response for each goal of a challenge. A goal that the attempt has missed counts as a wrong answer.
pub(super) fn in_challenge(item: &Item, challenge: &Challenge, outcome: &GradedRun) -> Vec<Response> {
    let goals = challenge.goals.iter().zip(&outcome.goals).map(|(goal, result)| {
        let sentence = if goal.label.is_empty() { goal.expectation.clone() } else { goal.label.to_plain() };
        let missed = WrongAnswer::new(item, Text::plain(sentence), Text::key("course.hand-in.goal-missed"));
        let question = QuestionId { item: item.index, name: goal.expectation.clone() };
        Response { question, wrong: (!result.is_met).then_some(missed), key: String::new() }
    });
    goals.collect()
}

/// Returns the responses in a quiz. `is_shared` says whether the whole class had the same exercises. If the exercises
/// differed, all questions of the same [kind](kind_of) count as one question. All wrong answers to that question then
/// count as the same mistake.
pub(super) fn in_quiz(item: &Item, exercises: &[Exercise], record: &QuizRecord, is_shared: bool) -> Vec<Response> {
    let mut responses = Vec::new();
    for (exercise_index, exercise) in exercises.iter().enumerate() {
        let names = LazyCell::new(|| exercise.clip.open_at_end().ok().map(|(run, _)| run.names()));
        // Replaces the process ids in a text with names. The names come from the exercise's run. Opening that run is
        // needed only to describe a wrong answer, so `names` is lazy.
        let resolve = |text: &Text| match *names {
            Some(names) => resolve_names(text, &|id| names.name(id)),
            None => text.clone(),
        };
        let answered_parts = exercise.parts.iter().zip(record.responses(exercise_index, exercise));
        for (part_index, (part, given)) in answered_parts.enumerate() {
            let name = if is_shared {
                format!("{exercise_index} {part_index}")
            } else {
                format!("{} {}", exercise.topic.id(), kind_of(part))
            };
            let right = part.input.answer();
            let wrong = (given != right).then(|| {
                let answer = WrongAnswer::new(item, resolve(&part.question), resolve(&part.input.describe(&given)));
                let expected = Some(resolve(&part.input.describe(&right)));
                WrongAnswer { expected, is_example: !is_shared, ..answer }
            });
            let key = if is_shared { format!("{given:?}") } else { String::new() };
            responses.push(Response { question: QuestionId { item: item.index, name }, wrong, key });
        }
    }
    responses
}

/// Returns a string that is equal for questions of the same kind. Normally that is the question's translation key. In a
/// game, where all questions have the same wording, it names the rule or the branch of pseudocode that is asked about.
fn kind_of(part: &Part) -> String {
    let choices = part.input.choices();
    // A mutant is the index of a disabled rule. If the options break several rules, use the rule with the lowest index.
    let mutant = choices.iter().filter_map(|choice| Some(choice.mistake.as_ref()?.mutant)).min();
    match mutant {
        Some(mutant) => format!("rule {mutant}"),
        // Only the questions of a game have a `setting`. The right answer identifies the branch.
        None if part.setting.is_some() => {
            format!("{:?}", choices.iter().find(|choice| choice.is_correct).map(|choice| &choice.label))
        }
        None => part.question.key.to_owned(),
    }
}
