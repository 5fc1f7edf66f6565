//! A hand-in is one link or file that contains a student's work on a whole assignment.
//!
//! A hand-in holds answers, actions and source code. The [`HandInGrader`] computes the score from those, with the same
//! code as the student's page.

mod grader;
mod wrong_answers;

pub use grader::{GradedHandIn, HandInGrader};
pub use wrong_answers::{WrongAnswer, common_wrong_answers};

use crate::address::Address;
use crate::assignment::{Assignment, AssignmentRecord};
use crate::host_state::seed_in;
use crate::progress::{LessonRecord, Progress, QuizRecord};
use crate::quiz::Quiz;
use consistory_grading::{HAND_IN_PREFIX, Submission};
use consistory_scene::Text;
use consistory_session::words::args::count;
use consistory_session::{SessionError, pack_text, unpack_text};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

const VERSION: u64 = 1;
/// The maximum size of an unpacked hand-in, in bytes. It leaves room for a program of the maximum size in every
/// programming challenge.
const BYTES_MAX: usize = 4 * MEBIBYTE;
const MEBIBYTE: usize = 1024 * 1024;

/// A student's work on an assignment.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct HandIn {
    version: u64,
    /// The [id](Assignment::id) of the assignment.
    assignment: String,
    title: String,
    items: Vec<Work>,
}

/// The work on one item. Only the fields for its kind are set.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
struct Work {
    /// The best score that the student's page has recorded. It may come from an earlier attempt than the answers below.
    #[serde(skip_serializing_if = "is_default")]
    percent: usize,
    /// The index of the current answer to each question of a lesson, by the id of its step.
    #[serde(skip_serializing_if = "is_default")]
    answers: BTreeMap<String, usize>,
    /// The student's first answer to a question, by the id of its step. It is stored here only if the student has
    /// since cleared or replaced that answer.
    #[serde(skip_serializing_if = "is_default")]
    first_answers: BTreeMap<String, usize>,
    /// The seed of the current attempt at a quiz. `None` means the seed that the assignment specifies. The student gets
    /// a different seed by entering one, or by retaking the quiz with new exercises.
    #[serde(skip_serializing_if = "is_default")]
    seed: Option<String>,
    #[serde(skip_serializing_if = "is_default")]
    quiz: QuizRecord,
    /// A challenge's actions or parameters, or a program.
    #[serde(skip_serializing_if = "is_default")]
    attempt: Option<String>,
}

/// The part of a hand-in that is read first, because it is the same in every version of the format.
#[derive(Deserialize)]
struct Header {
    version: u64,
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

impl HandIn {
    /// Collects the work on an assignment from a learner's records.
    pub fn new(assignment: &Assignment, record: &AssignmentRecord, progress: &Progress) -> Self {
        // Some lessons are also parts of one combined lesson. If the student has opened only the combined lesson, its
        // record counts for those parts too.
        let progress = progress.clone().with_inherited();
        let work = |(index, item): (usize, &Address)| {
            let mut work = Work { percent: record.grade(index).percent, ..Work::default() };
            if let Address::Quiz(quiz) = item {
                work.add_quiz(quiz, assignment.seed.as_deref(), record.retakes(index), &progress);
            }
            if let Some(lesson) = progress.lessons.get(&item.key()) {
                work.answers.clone_from(&lesson.answers);
                work.first_answers.clone_from(&lesson.first);
            }
            if let Some(challenge) = progress.challenges.get(&item.key()) {
                let attempt = challenge.solution.as_ref().unwrap_or(&challenge.attempt);
                // An attempt without any actions is still handed in if it has earned a result.
                if !attempt.is_empty() || challenge.best.is_some() {
                    work.attempt = Some(attempt.clone());
                }
            }
            work
        };
        let items = assignment.items.iter().enumerate().map(work).collect();
        Self { version: VERSION, assignment: assignment.id(), title: assignment.title.clone(), items }
    }

    /// Returns whether the learner has not worked on any item.
    pub fn is_empty(&self) -> bool {
        self.items.iter().all(is_default)
    }

    /// Returns the title of the assignment, which may be empty.
    pub fn title(&self) -> String {
        self.title.chars().take(Assignment::TITLE_MAX).collect()
    }

    /// Returns the URL fragment that contains the hand-in.
    pub fn link(&self) -> String {
        format!("{HAND_IN_PREFIX}{}", pack_text(&serde_json::to_string(self).expect("all keys are strings")))
    }

    /// Reads the packed text of a [link](Self::link).
    ///
    /// # Errors
    ///
    /// If it is damaged, too large, or of a later version.
    pub fn unpack(packed: &str) -> Result<Self, SessionError> {
        let too_large =
            || SessionError::new(Text::key("course.hand-in.too-large").with("max", count(BYTES_MAX / MEBIBYTE)));
        let json = unpack_text(packed, BYTES_MAX, too_large)?;
        let problem = |key| SessionError::new(Text::key(key));
        match serde_json::from_str(&json) {
            Ok(Header { version: VERSION }) => {
                serde_json::from_str(&json).map_err(|_| problem("course.hand-in.damaged"))
            }
            Ok(Header { version }) if version > VERSION => Err(problem("course.hand-in.newer")),
            _ => Err(problem("course.hand-in.damaged")),
        }
    }

    /// Reads the hand-in of a submission. Fails if there is none, or if there are several different ones.
    fn of_submission(submission: &Submission) -> Result<Self, SessionError> {
        let unpack = |link: &String| Self::unpack(link.split_once(HAND_IN_PREFIX).map_or("", |(_, packed)| packed));
        let mut hand_ins = submission.assignment_links().iter().map(unpack).collect::<Result<Vec<_>, _>>()?;
        hand_ins.dedup();
        if hand_ins.len() > 1 {
            return Err(SessionError::new(Text::key("course.hand-in.several")));
        }
        hand_ins.pop().ok_or_else(|| SessionError::new(Text::key("course.hand-in.none")))
    }
}

impl Work {
    /// Adds the learner's current attempt at a quiz. `retakes` is the number of times that the learner has retaken the
    /// quiz.
    ///
    /// The learner may have tried the quiz with several seeds, but only one attempt is handed in. The first choice is
    /// the attempt with `address_seed`, the seed in the assignment's address. The second choice is the attempt with the
    /// most answers.
    fn add_quiz(&mut self, quiz: &Quiz, address_seed: Option<&str>, retakes: u16, progress: &Progress) {
        let begun = progress.quizzes.iter().filter(|(_, record)| record.has_answers());
        let attempts = begun.filter_map(|(key, record)| Some((seed_in(key, quiz, retakes)?, record)));
        let rank = |(seed, record): &(String, &QuizRecord)| {
            let is_in_address = address_seed == Some(seed.as_str());
            let answered: usize = record.first_answers().responses.iter().map(Vec::len).sum();
            (is_in_address, answered)
        };
        if let Some((seed, record)) = attempts.max_by_key(rank) {
            // A retake adds a suffix to the seed, so `ann` becomes `ann/2`.
            let effective_seed = quiz.with_seed(&seed).retaken(retakes).seed;
            self.seed = if effective_seed == quiz.seed { None } else { effective_seed };
            self.quiz = record.clone();
            // The grader does not need the list of solved topics.
            self.quiz.solved.clear();
        }
    }

    fn lesson_record(&self) -> LessonRecord {
        LessonRecord { answers: self.answers.clone(), first: self.first_answers.clone(), ..LessonRecord::default() }
    }
}
