//! Grades hand-ins against their assignment.
//!
//! A hand-in is one student's work on all items of an assignment. Challenges and programs are replayed, which verifies
//! them. Lessons and quizzes are only "reported": a student can edit the answers that are marked.

use super::HandIn;
use super::wrong_answers::{self, Response};
use crate::address::{Address, Assignment, Origin};
use crate::challenge::Challenge;
use crate::document::Document;
use crate::exercise::Topic;
use crate::quiz::{Quiz, retake_of};
use crate::rule::Rule;
use crate::score::{Key, Score, Work};
use consistory_grading::report::Row;
use consistory_grading::{Basis, Claims, Grader, ItemResult, Submission};
use consistory_scene::{Text, text};
use consistory_session::SessionError;
use consistory_session::words::Language;
use consistory_session::words::args::plain;

/// A result shows at most this many characters of a student's quiz seed.
const SEED_SHOWN_MAX: usize = 60;

/// When a document's URL serves as its title, the URL is cut to this many characters.
const URL_SHOWN_MAX: usize = 120;

/// Grades the hand-ins of one assignment.
pub struct HandInGrader {
    assignment: Assignment,
    items: Vec<Item>,
    /// What becomes of a claimed score that exceeds the work in a hand-in. Until this is set, such a row is undecided.
    pub claims: Option<Claims>,
}

/// An item of the assignment, ready to grade.
pub(super) struct Item {
    pub(super) index: usize,
    pub(super) title: Text,
    task: Task,
}

enum Task {
    /// A lesson, kept as text because a parsed lesson cannot be shared between threads.
    Lesson(String),
    Challenge(Box<Challenge>, Box<Grader>),
    Quiz(Quiz),
    Program(&'static consistory_programs::Challenge),
    /// A document on another site, whose text the grader has not been given.
    Unread,
}

/// The grade of a hand-in. It also keeps the student's answers, which
/// [`common_wrong_answers`](super::common_wrong_answers) needs.
pub struct GradedHandIn {
    /// The grade.
    pub row: Row,
    pub(super) responses: Vec<Response>,
}

impl HandInGrader {
    /// Prepares all items, or just the one at the index `only`. `download` gives the text of a document on another
    /// site. If it returns `None`, every row is undecided.
    ///
    /// # Errors
    ///
    /// If there is no such item, a document is damaged, or a challenge's protocol is not loaded.
    pub fn new(
        assignment: &Assignment,
        only: Option<usize>,
        language: Language,
        download: &dyn Fn(&str) -> Option<String>,
    ) -> Result<Self, SessionError> {
        let selected = assignment.items.iter().enumerate().filter(|(index, _)| only.is_none_or(|only| only == *index));
        let items = selected.map(|(index, address)| Item::new(index, address, language, download));
        let items: Vec<Item> = items.collect::<Result<_, _>>()?;
        if items.is_empty() {
            return Err(SessionError::new(text!("course.hand-in.no-item", max = assignment.items.len())));
        }
        // `handed_out` removes any learner's seed, position and results from the assignment.
        Ok(Self { assignment: assignment.handed_out(), items, claims: None })
    }

    /// Returns the protocols that grading needs.
    pub fn protocols(&self) -> Vec<&'static str> {
        let plans = self.items.iter().filter_map(|item| match &item.task {
            Task::Quiz(quiz) => quiz.plan().ok(),
            _ => None,
        });
        plans.flatten().map(Topic::protocol).collect()
    }

    /// Extracts the programs from a hand-in. Each program is returned with its challenge, as a separate submission. The
    /// caller must test these programs, and pass the resulting gradebook rows to [`Self::grade`].
    pub fn programs(&self, submission: &Submission) -> Vec<(&'static consistory_programs::Challenge, Submission)> {
        let Ok(hand_in) = self.read(submission) else { return Vec::new() };
        let program = |item: &Item| {
            let Task::Program(challenge) = item.task else { return None };
            Some((challenge, submission.with_program(challenge, hand_in.items[item.index].attempt.as_ref()?)))
        };
        self.items.iter().filter_map(program).collect()
    }

    /// Grades a submission. `programs` has one gradebook row for each program that [`Self::programs`] has returned,
    /// in the same order.
    pub fn grade(&self, submission: &Submission, programs: Vec<Row>) -> GradedHandIn {
        let mut responses = Vec::new();
        // If the test of one program has reached no verdict, the whole hand-in stays ungraded.
        let undecided_problem = programs.iter().find(|row| row.is_undecided).and_then(|row| row.outcome.clone().err());
        let tested_programs = programs.iter().flat_map(|row| row.programs.clone()).collect();
        let is_undecided = undecided_problem.is_some();
        let mut row = match undecided_problem.map_or_else(|| self.results(submission, programs, &mut responses), Err) {
            Ok(results) => Row::of_items(submission, results),
            Err(problem) => Row::ungraded(submission, problem, is_undecided),
        };
        row.programs = tested_programs;
        GradedHandIn { row, responses }
    }

    /// Unpacks the hand-in of a submission, and checks that it belongs to this assignment.
    fn read(&self, submission: &Submission) -> Result<HandIn, SessionError> {
        let hand_in = HandIn::of_submission(submission)?;
        if hand_in.assignment != self.assignment.id() || hand_in.items.len() != self.assignment.items.len() {
            let title = hand_in.title();
            let titled = text!("course.hand-in.other-titled", title = plain(&title));
            return Err(SessionError::new(if title.is_empty() { Text::key("course.hand-in.other") } else { titled }));
        }
        Ok(hand_in)
    }

    /// Returns the result of each item, and adds the student's first answers to `responses`.
    fn results(
        &self,
        submission: &Submission,
        programs: Vec<Row>,
        responses: &mut Vec<Response>,
    ) -> Result<Vec<ItemResult>, SessionError> {
        let hand_in = self.read(submission)?;
        let mut programs = programs.into_iter();
        let mut results = Vec::new();
        for item in &self.items {
            let work = &hand_in.items[item.index];
            let mut result = ItemResult::missing(item.index + 1, item.title.clone());
            let mark = |key: Key<'_>| work.mark(key, self.assignment.counts_first_answers(item.index)).share();
            match (&item.task, &work.attempt) {
                (Task::Unread, _) => result.basis = Basis::Unread,
                (Task::Lesson(text), _) if *work != Work::default() => {
                    let Ok(Document::Lesson(lesson)) = &Document::parse(text) else { continue };
                    responses.extend(wrong_answers::in_lesson(item, lesson, &work.lesson_record()));
                    if hand_in.version == 1 && lesson.questions() == 0 {
                        result = result.reported(work.claim.share());
                    } else if !work.is_empty() {
                        result = result.reported(mark(Key::Lesson(lesson)));
                    }
                }
                (Task::Quiz(quiz), _) if !work.is_empty() => {
                    let take = work.seed.as_ref().map_or_else(|| quiz.clone(), |seed| quiz.with_seed(seed));
                    let exercises = take.exercises()?;
                    let (first, is_shared) = (work.quiz.first_answers(), work.seed.is_none());
                    responses.extend(wrong_answers::in_quiz(item, &exercises, &first, is_shared));
                    let counts = work.seed.as_ref().is_none_or(|seed| self.counts_seed(hand_in.version, quiz, seed));
                    result = result.reported(if counts { mark(Key::Quiz(&exercises)) } else { 0.0 });
                    let key = if counts { "course.hand-in.seed" } else { "course.hand-in.wrong-seed" };
                    let remark = |seed| text!(key, seed = plain(format!("{seed:.SEED_SHOWN_MAX$}")));
                    result.remarks.extend(work.seed.as_ref().map(remark));
                }
                (Task::Challenge(challenge, grader), Some(attempt)) => {
                    let outcome = challenge.replay(grader, attempt);
                    if let Ok(outcome) = &outcome {
                        responses.extend(wrong_answers::in_challenge(item, challenge, outcome));
                    }
                    result = result.replayed(outcome, |outcome| mark(Key::Run(Score::from(outcome))));
                }
                // `programs` has one row for each program that was handed in, in the order of the items.
                (Task::Program(_), Some(_)) if let Some(row) = programs.next() => {
                    result = result.replayed(row.outcome, |outcome| mark(Key::Run(Score::from(outcome))));
                }
                _ => {}
            }
            results.push(result.with_claim(work.claim.share(), self.claims));
        }
        Ok(results)
    }

    /// Returns whether a take with this seed counts. Version 1 has the latest take, even if only the first counts.
    fn counts_seed(&self, version: u64, quiz: &Quiz, seed: &str) -> bool {
        let counts_first_take =
            [Rule::FirstAnswers, Rule::NewExercises].iter().all(|rule| self.assignment.rules.contains(rule));
        self.assignment.admits(quiz, seed) && !(version == 1 && counts_first_take && retake_of(seed).is_some())
    }
}

impl Item {
    fn new(
        index: usize,
        address: &Address,
        language: Language,
        download: &dyn Fn(&str) -> Option<String>,
    ) -> Result<Self, SessionError> {
        let item = |title, task| Ok(Self { index, title, task });
        let text = match address {
            Address::Quiz(quiz) => return item(quiz.title(), Task::Quiz(quiz.clone())),
            Address::Program(challenge) => return item(Text::key(challenge.title), Task::Program(challenge)),
            Address::Document(Origin::Url(url), _) => match download(url) {
                Some(text) => text,
                None => return item(Text::plain(format!("{url:.URL_SHOWN_MAX$}")), Task::Unread),
            },
            Address::Document(origin, _) => origin.text(language).transpose()?.unwrap_or_default(),
            _ => return Err(SessionError::new(Text::key("course.assignment.no-item"))),
        };
        match Document::parse(&text).map_err(|mut problems| problems.remove(0))? {
            Document::Lesson(lesson) => item(Text::plain(&lesson.title), Task::Lesson(text)),
            Document::Challenge(challenge) => {
                let grader = Box::new(challenge.grader()?);
                item(Text::plain(&challenge.title), Task::Challenge(Box::new(challenge), grader))
            }
        }
    }
}
