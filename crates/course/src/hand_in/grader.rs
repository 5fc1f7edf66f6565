//! Grades hand-ins against their assignment.
//!
//! A hand-in is one student's work on all items of an assignment. Challenges and programs are replayed, which verifies
//! them. The scores of lessons and quizzes are only "reported": they rest on what the student's page has recorded.

use super::wrong_answers::{self, Response};
use super::{HandIn, Work};
use crate::address::{Address, Origin};
use crate::assignment::{Assignment, Grade};
use crate::challenge::Challenge;
use crate::document::Document;
use crate::exercise::{Exercise, Topic};
use crate::lesson::Lesson;
use crate::progress::LessonRecord;
use crate::quiz::Quiz;
use crate::rule::Rule;
use consistory_grading::report::Row;
use consistory_grading::{Grader, ItemResult, Outcome, RunSource, Submission};
use consistory_scene::Text;
use consistory_session::words::Language;
use consistory_session::words::args::{count, plain};
use consistory_session::{Session, SessionError, ViewState, codec};

/// A result shows at most this many characters of a student's quiz seed.
const SEED_SHOWN_MAX: usize = 60;

/// When a document's URL serves as its title, the URL is cut to this many characters.
const URL_SHOWN_MAX: usize = 120;

/// Grades the hand-ins of one assignment.
pub struct HandInGrader {
    assignment: Assignment,
    /// The items that are graded.
    items: Vec<Item>,
}

/// An item of the assignment, ready to grade.
struct Item {
    index: usize,
    title: Text,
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
#[non_exhaustive]
pub struct GradedHandIn {
    /// The grade.
    pub row: Row,
    pub(super) responses: Vec<Response>,
}

impl HandInGrader {
    /// Prepares all items, or just the one at the index `only`. `download` gives the text of a document on another
    /// site. If it returns `None`, that item gets the score that the student's page has reported.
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
            return Err(SessionError::new(
                Text::key("course.hand-in.no-item").with("max", count(assignment.items.len())),
            ));
        }
        // `handed_out` removes any learner's seed, position and results from the assignment.
        Ok(Self { assignment: assignment.handed_out(), items })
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
        let mut row = match undecided_problem {
            Some(problem) => {
                let is_undecided = true;
                Row::ungraded(submission, problem, is_undecided)
            }
            None => match self.results(submission, programs, &mut responses) {
                Ok(results) => Row::of_items(submission, results),
                Err(problem) => {
                    let is_undecided = false;
                    Row::ungraded(submission, problem, is_undecided)
                }
            },
        };
        row.programs = tested_programs;
        GradedHandIn { row, responses }
    }

    /// Unpacks the hand-in of a submission, and checks that it belongs to this assignment.
    fn read(&self, submission: &Submission) -> Result<HandIn, SessionError> {
        let hand_in = HandIn::of_submission(submission)?;
        if hand_in.assignment != self.assignment.id() || hand_in.items.len() != self.assignment.items.len() {
            return Err(SessionError::new(Text::key("course.hand-in.other").with("title", plain(hand_in.title()))));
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
            // Start with a result that has no score. `reported` adds a score from the student's page, and `replayed`
            // adds the score of a replay.
            let unscored = ItemResult::missing(item.index + 1, item.title.clone());
            if *work == Work::default() {
                results.push(unscored);
                continue;
            }
            results.push(match (&item.task, &work.attempt) {
                (Task::Lesson(text), _) => {
                    let Ok(Document::Lesson(lesson)) = &Document::parse(text) else { continue };
                    responses.extend(wrong_answers::in_lesson(item.index, &item.title, lesson, &work.lesson_record()));
                    unscored.reported(self.lesson_percent(item.index, lesson, work))
                }
                (Task::Quiz(quiz), _) => self.quiz_result(item, quiz, work, responses)?,
                (Task::Challenge(challenge, grader), Some(attempt)) => {
                    let outcome = replay(challenge, grader, attempt);
                    if let Ok(outcome) = &outcome {
                        responses.extend(wrong_answers::in_challenge(item.index, &item.title, challenge, outcome));
                    }
                    unscored.replayed(outcome)
                }
                (Task::Program(_), Some(_)) => {
                    // `programs` has one row for each program that was handed in, in the order of the items.
                    programs.next().map_or(unscored.clone(), |row| unscored.replayed(row.outcome))
                }
                (Task::Challenge(..) | Task::Program(_), None) => unscored,
                (Task::Unread, _) => {
                    let mut result = unscored.reported(work.percent);
                    result.remarks.push(Text::key("course.hand-in.unread"));
                    result
                }
            });
        }
        Ok(results)
    }

    fn lesson_percent(&self, index: usize, lesson: &Lesson, work: &Work) -> usize {
        let record = work.lesson_record();
        let percent = |record: &LessonRecord| Grade::from(record.score(lesson)).percent;
        // A lesson without questions earns its points by being read. The answers cannot show that, so such a lesson
        // always uses the percentage that the student's page has reported.
        if self.assignment.counts_first_answers(index) && lesson.questions() > 0 {
            percent(&record.first_answers())
        } else {
            // `work.percent` is the best score that the student's page has recorded.
            percent(&record).max(work.percent)
        }
    }

    fn quiz_result(
        &self,
        item: &Item,
        quiz: &Quiz,
        work: &Work,
        responses: &mut Vec<Response>,
    ) -> Result<ItemResult, SessionError> {
        let student_quiz = work.seed.as_ref().map_or_else(|| quiz.clone(), |seed| quiz.with_seed(seed));
        let plan = student_quiz.plan()?.into_iter().enumerate();
        let exercises: Vec<Exercise> =
            plan.map(|(index, topic)| student_quiz.exercise(index, topic)).collect::<Result<_, _>>()?;
        let first_answers = work.quiz.first_answers();
        let is_shared_by_class = work.seed.is_none();
        responses.extend(wrong_answers::in_quiz(
            item.index,
            &item.title,
            &exercises,
            &first_answers,
            is_shared_by_class,
        ));
        let record = if self.assignment.counts_first_answers(item.index) { &first_answers } else { &work.quiz };
        let percent = Grade::from(record.score(&exercises)).percent;
        // A hand-in has only the answers from the latest attempt at the quiz. An earlier attempt may have been better,
        // so the best score that the student's page has recorded (`work.percent`) normally counts too.
        //
        // The exception is a quiz that counts only first answers, and that repeats the same exercises in a retake.
        // A retake cannot improve that score.
        let rules = &self.assignment.rules;
        let counts_one_attempt = rules.contains(&Rule::FirstAnswers) && !rules.contains(&Rule::NewExercises);
        let percent = if counts_one_attempt { percent } else { percent.max(work.percent) };
        let mut result = ItemResult::missing(item.index + 1, item.title.clone()).reported(percent);
        if let Some(seed) = &work.seed {
            let shortened_seed = format!("{seed:.SEED_SHOWN_MAX$}");
            result.remarks.push(Text::key("course.hand-in.seed").with("seed", plain(shortened_seed)));
        }
        Ok(result)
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
                let mut criteria = challenge.criteria()?;
                // Limit the length of a run, so that no submission takes long to grade.
                criteria.is_bounded = true;
                let grader = Box::new(Grader::new(criteria)?);
                item(Text::plain(&challenge.title), Task::Challenge(Box::new(challenge), grader))
            }
        }
    }
}

/// Performs an attempt as the student's page does, and grades the link of the resulting run.
fn replay(challenge: &Challenge, grader: &Grader, attempt: &str) -> Result<Outcome, SessionError> {
    // In a design challenge, an attempt is a choice of parameters. In any other, it is a list of actions.
    let run = match &challenge.design {
        Some(design) => grader.open_trial(&challenge.choice(grader, attempt)?, design.seeds[0])?,
        None => challenge.attempt(grader, attempt)?,
    };
    let run: &dyn Session = &run;
    let link = run.checked_link(ViewState::default(), codec())?;
    grader.grade(&RunSource::Address(link))
}
