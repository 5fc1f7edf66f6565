//! Tests of handing in a whole assignment, and of its grade.
//!
//! A hand-in is one link with a student's work on all items. The grader replays the attempts at challenges, but must
//! trust what the student reports about lessons and quizzes.

use crate::assignments::{assignment, completed};
use crate::{challenge, english, lesson};
use consistory_course::exercise::Response;
use consistory_course::hand_in::{GradedHandIn, HandIn, HandInGrader, common_wrong_answers};
use consistory_course::{Address, Assignment, AssignmentRecord, CHALLENGES, Challenge, Lesson, Origin, Progress};
use consistory_grading::gradebook::{Export, Platform};
use consistory_grading::report::Row;
use consistory_grading::spreadsheet::Options;
use consistory_grading::{Basis, Submission, upload};
use consistory_sampling as sampling;
use consistory_session::words::Language;
use consistory_session::{pack_text, unpack_text};

/// An assignment with a lesson, a challenge and a quiz.
const WEEK: &str = "#/course/assignment?title=Week+5&item=lesson/raft-elections&item=challenge/elect-n3\
                    &item=quiz%3Ftopics%3Dcuts%26count%3D1";

/// The indices of the items in [`WEEK`].
const LESSON: usize = 0;
const CHALLENGE: usize = 1;
const QUIZ: usize = 2;

/// Numbers of mistakes for [`Student::answer_lesson`].
const NO_MISTAKES: usize = 0;
const ALL_WRONG: usize = usize::MAX;

/// Whether an attempt is recorded as a solution. The grader does not trust this.
#[derive(Clone, Copy, PartialEq)]
enum Claim {
    Solved,
    Unsolved,
}

/// A student's records.
#[derive(Clone)]
struct Student {
    assignment: Assignment,
    record: AssignmentRecord,
    progress: Progress,
}

impl Student {
    fn new(link: &str) -> Self {
        Self { assignment: assignment(link), record: AssignmentRecord::default(), progress: Progress::default() }
    }

    fn text_of(&self, index: usize) -> String {
        let Address::Document(origin, _) = &self.assignment.items[index] else { panic!("no document") };
        origin.text(Language::English).expect("a built-in document").expect("its text")
    }

    fn lesson(&self) -> Lesson {
        lesson(&self.text_of(LESSON))
    }

    /// Answers every question of the lesson. The first `mistakes` answers are wrong, and the rest are right.
    fn answer_lesson(mut self, mistakes: usize) -> Self {
        let lesson = self.lesson();
        let record = self.progress.lessons.entry(self.assignment.items[LESSON].key()).or_default();
        let questions = lesson.steps.iter().filter_map(|step| Some((&step.id, step.question.as_ref()?)));
        for (number, (id, question)) in questions.enumerate() {
            let answers_correctly = number >= mistakes;
            let chosen = question.answers.iter().position(|answer| answer.is_correct == answers_correctly);
            record.answers.insert(id.clone(), chosen.expect("both kinds of answer"));
        }
        self
    }

    /// Records an attempt at the challenge with this index.
    fn attempt(mut self, index: usize, actions: &str, claim: Claim) -> Self {
        let record = self.progress.challenges.entry(self.assignment.items[index].key()).or_default();
        record.set_attempt(actions);
        if claim == Claim::Solved {
            let action_count = 1;
            record.solve(action_count);
        }
        self
    }

    /// Records the author's solution to the challenge with this index.
    fn solve(self, index: usize) -> Self {
        let solution = solution(&challenge(&self.text_of(index)));
        self.attempt(index, &solution, Claim::Solved)
    }

    /// Takes the quiz, which has one exercise. If `is_right` is false, the student makes one mistake, in the
    /// exercise's first part.
    fn take_quiz(mut self, seed: &str, is_right: bool) -> Self {
        let Address::Quiz(quiz) = &self.assignment.items[QUIZ] else { panic!("no quiz") };
        let quiz = quiz.with_seed(seed);
        let exercise_index = 0;
        let topics = quiz.plan().expect("a plan");
        let exercise = quiz.exercise(exercise_index, topics[exercise_index]).expect("an exercise");
        let record = self.progress.quizzes.entry(Address::Quiz(quiz).key()).or_default();
        for (number, part) in exercise.parts.iter().enumerate() {
            let answers_correctly = is_right || number > 0;
            let chosen = part.input.choices().iter().position(|choice| choice.is_correct == answers_correctly);
            record.respond(exercise_index, &exercise, Response::Chosen(chosen.into_iter().collect()));
        }
        self
    }

    fn link(&self) -> String {
        format!("https://example.org/{}", HandIn::new(&self.assignment, &self.record, &self.progress).link())
    }
}

fn solution(challenge: &Challenge) -> String {
    let is_solution = true;
    challenge.examples(is_solution).next().expect("a solution").to_owned()
}

fn grade_all(link: &str, submissions: &[Submission]) -> Vec<GradedHandIn> {
    let no_downloads = |_: &str| None;
    let grader =
        HandInGrader::new(&assignment(link), None, Language::English, &no_downloads).expect("a valid assignment");
    submissions.iter().map(|submission| grader.grade(submission, Vec::new())).collect()
}

/// Grades a spreadsheet in which each of the `cells` is the answer of one student.
fn grade_cells(link: &str, cells: &[String]) -> Vec<GradedHandIn> {
    let rows = cells.iter().enumerate().map(|(index, cell)| format!("s{index}@example.org,\"{cell}\"\r\n"));
    let csv = format!("Email address,Answer\r\n{}", rows.collect::<String>());
    grade_all(link, &upload::read("week.csv", csv.as_bytes(), Options::default()).expect("a list").submissions)
}

fn grade(student: &Student) -> Row {
    let open_item = None;
    let assignment_link = student.assignment.at(open_item).to_string();
    grade_cells(&assignment_link, &[student.link()]).remove(0).row
}

fn results(row: &Row) -> Vec<(usize, Basis)> {
    row.items.iter().map(|item| (item.percent, item.basis)).collect()
}

#[test]
fn one_link_gives_one_grade_and_says_which_parts_are_self_reported() {
    let is_quiz_right = true;
    let student = Student::new(WEEK).answer_lesson(NO_MISTAKES).solve(CHALLENGE).take_quiz("s123", is_quiz_right);
    let row = grade(&student);
    assert_eq!(results(&row), [(100, Basis::Reported), (100, Basis::Replayed), (100, Basis::Reported)]);
    // Two thirds of the credit rest on the student's own report.
    assert!(row.is_met() && (row.reported_credit().expect("a share") - 2.0 / 3.0).abs() < 1e-9);
    let why = row.why(&english);
    assert!(
        why.ends_with("2. Get n3 elected: 100%, replayed; 3. Consistent cuts: 100%, self-reported (seed “s123”)"),
        "{why}"
    );

    // A gradebook has the mean of the items, even without the option for partial credit.
    let row = grade(&Student::new(WEEK).solve(CHALLENGE));
    assert_eq!(results(&row), [(0, Basis::Missing), (100, Basis::Replayed), (0, Basis::Missing)]);
    let gradebook = Export::new(Platform::Moodle).write(&[row], &english).expect("a gradebook");
    assert!(gradebook.csv.contains("s0@example.org,,33.33,"), "{}", gradebook.csv);
}

#[test]
fn a_stored_hand_in_of_version_1_keeps_its_grade() {
    let week = WEEK.replace("cuts", "play-raft");
    let link = "#/course/hand-in?text=\
                eNp1Tr1ywjAMfpWcZvfOSeFa_CIdXA8uVYsB28ES4SDnd0fOBAODhk_f7wwTFgo5gekVeKLwnyImBgPDMPSfP-vB95s__bFZgwIO\
                fEShvhAPXXsExkhg7Awjlu3i61eSk-gisWBm2BZPOzBaQfT7XAJfF5ATvk2ZcQF8yQsQg65VPYZpoT1Ly9gmee50pI5DxHzmLr1_\
                J3jSr0ROiL-iJS37TudwaysK0pgTtQZrrXbqxTkn_nycWoJ1tbp6B4xGW6U";
    let row = grade_cells(&week, &[link.to_owned()]).remove(0).row;
    assert_eq!(results(&row), [(14, Basis::Reported), (100, Basis::Replayed), (40, Basis::Reported)]);
}

#[test]
fn a_claimed_score_earns_nothing_in_a_challenge() {
    let mut student = Student::new(WEEK).attempt(CHALLENGE, "at 1ms crash n3\n", Claim::Solved);
    // The student's record also claims full marks: 1 point of 1.
    student.record.improve(CHALLENGE, completed(1, 1));
    assert_eq!(results(&grade(&student))[CHALLENGE], (0, Basis::Replayed));
    let forbidden = grade(&Student::new(WEEK).attempt(CHALLENGE, "at 1ms mutant small-quorum\n", Claim::Solved));
    assert!(forbidden.items[CHALLENGE].percent == 0 && !forbidden.items[CHALLENGE].remarks.is_empty());
}

#[test]
fn the_solution_is_handed_in_although_the_student_has_gone_on_trying() {
    let mut student = Student::new(WEEK).solve(CHALLENGE).attempt(CHALLENGE, "", Claim::Unsolved);
    assert_eq!(results(&grade(&student))[CHALLENGE], (100, Basis::Replayed));
    // The solution also survives when the progress is exported, and imported on a device that has another attempt.
    let exported = Progress::from_json(student.progress.to_json().as_bytes()).expect("valid progress");
    student.progress = Student::new(WEEK).attempt(CHALLENGE, "at 1ms crash n3\n", Claim::Unsolved).progress;
    student.progress.merge(exported);
    assert_eq!(results(&grade(&student))[CHALLENGE], (100, Basis::Replayed));
}

#[test]
fn the_solution_of_every_challenge_earns_its_points() {
    for entry in sampling::of(CHALLENGES) {
        let row = grade(&Student::new(&format!("#/course/assignment?item=challenge/{}", entry.id)).solve(0));
        assert_eq!(results(&row), [(100, Basis::Replayed)], "{}: {}", entry.id, row.why(&english));
    }
}

#[test]
fn the_rules_decide_which_answers_count() {
    // The student answers everything wrongly, and then retakes the lesson without a mistake.
    let retaken = |link: &str| {
        let mut student = Student::new(link).answer_lesson(ALL_WRONG);
        student.progress.lessons.values_mut().for_each(consistory_course::LessonRecord::clear_answers);
        student.record.improve(LESSON, completed(1, 1));
        grade(&student.answer_lesson(NO_MISTAKES)).items[LESSON].percent
    };
    assert_eq!([retaken(WEEK), retaken(&format!("{WEEK}&rule=first-answers"))], [100, 0]);

    // An earlier score of 1 in 2 still counts, although all the current answers are wrong.
    let mut student = Student::new(WEEK).answer_lesson(ALL_WRONG);
    student.record.improve(LESSON, completed(1, 2));
    assert_eq!(grade(&student).items[LESSON].percent, 50);
}

#[test]
fn a_document_on_another_site_is_graded_if_its_text_is_given() {
    let mut student = Student::new("#/course/assignment?item=challenge/elect-n3");
    let text = student.text_of(0);
    student.assignment.items = vec![Address::Document(Origin::Url("https://example.org/a.md".to_owned()), None)];
    // The student reports 1 point of 2. A grader that cannot download the document must trust that report.
    student.record.improve(0, completed(1, 2));
    let student = student.attempt(0, &solution(&challenge(&text)), Claim::Solved);
    assert_eq!(results(&grade(&student)), [(50, Basis::Reported)]);
    // This grader can download the document, so it replays the attempt.
    let grader =
        HandInGrader::new(&student.assignment, None, Language::English, &|_| Some(text.clone())).expect("valid");
    // A hand-in is not the link of a single run, so the submission has an error in place of a run.
    let no_run = Err(consistory_scene::Text::plain(""));
    let submission = Submission::new(String::new(), &student.link(), no_run);
    assert_eq!(results(&grader.grade(&submission, Vec::new()).row), [(100, Basis::Replayed)]);
}

#[test]
fn the_most_common_wrong_answers_come_first() {
    // For each student: the mistakes in the lesson, the quiz's seed, and whether the quiz is right.
    let class = [(1, "a", false), (2, "b", false), (1, "c", true), (0, "d", true)];
    let links = class
        .map(|(mistakes, seed, is_right)| Student::new(WEEK).answer_lesson(mistakes).take_quiz(seed, is_right).link());
    let answers = common_wrong_answers(&grade_cells(WEEK, &links));
    let counts: Vec<_> =
        answers.iter().map(|answer| (answer.item, answer.count, answer.asked, answer.is_example)).collect();
    // Each tuple has the item's number (from 1), how many students gave the wrong answer, how many were asked, and
    // whether the answer is only an example. The quiz's answer is an example, since each seed gives another exercise.
    let first_lesson_question = (1, 3, 4, false);
    let quiz = (3, 2, 4, true);
    let second_lesson_question = (1, 1, 4, false);
    assert_eq!(counts, [first_lesson_question, quiz, second_lesson_question]);
    let lesson = Student::new(WEEK).lesson();
    let question = lesson.steps.iter().find_map(|step| step.question.as_ref()).expect("a question");
    let wrong = question.answers.iter().find(|answer| !answer.is_correct).expect("a wrong answer");
    assert!(question.prompt.as_str().contains(&english(&answers[0].question)));
    assert!(wrong.label.as_str().contains(&english(&answers[0].given)));
}

#[test]
fn a_link_is_found_in_prose_html_wrapped_lines_redirects_and_files() {
    let link = Student::new(WEEK).solve(CHALLENGE).link();
    let (start, end) = link.split_at(70);
    let escaped: String = form_urlencoded::byte_serialize(link.as_bytes()).collect();
    let cells = [
        format!("Here it is: {link}. Thanks"),
        format!("<p><a href=\"\"{link}\"\">{start}…</a></p>"),
        format!("{start}\r\n{end}"),
        format!("https://mail.example/?url={escaped}&data=1"),
    ];
    for graded in grade_cells(WEEK, &cells) {
        assert_eq!(graded.row.items.get(CHALLENGE).map(|item| item.percent), Some(100), "{}", graded.row.why(&english));
    }
    let utf16: Vec<u8> = format!("\u{FEFF}{link}\r\n").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let files = [("s01.txt", format!("{link}\n").into_bytes()), ("s02.txt", utf16)]
        .map(|(name, bytes)| (name.to_owned(), Some(bytes)));
    for has_programs in [false, true] {
        let mut options = Options::default();
        options.has_programs = has_programs;
        let submissions = upload::read_files("week", &files, options).expect("students' files").submissions;
        let rows: Vec<_> = grade_all(WEEK, &submissions)
            .into_iter()
            .map(|graded| (graded.row.submission.author(), graded.row.items.len()))
            .collect();
        assert_eq!(rows, [(Some("s01".to_owned()), 3), (Some("s02".to_owned()), 3)]);
    }
}

#[test]
fn an_invalid_hand_in_gets_a_reason_and_no_grade() {
    let link = Student::new(WEEK).solve(CHALLENGE).link();
    let (start, packed) = link.split_once("text=").expect("a packed text");
    let bytes_max = 1 << 20;
    let json = unpack_text(packed, bytes_max, Progress::too_large).expect("a text");
    let edited = |from: &str, to: &str| format!("{start}text={}", pack_text(&json.replace(from, to)));
    let cases = [
        (Student::new(&format!("{WEEK}&rule=no-hints")).solve(CHALLENGE).link(), "whose items or rules differ"),
        // The first item's JSON is `{}`. This edit removes that item.
        (edited("[{},", "["), "whose items or rules differ"),
        (format!("{link} {}", Student::new(WEEK).answer_lesson(NO_MISTAKES).link()), "several different hand-ins"),
        ("https://example.org/#/p/raft".to_owned(), "no hand-in for the whole assignment"),
        (link[..link.len() - 20].to_owned(), "damaged"),
        // This edit makes `items` a number instead of a list.
        (edited("\"items\":", "\"items\":1,\"other\":"), "damaged"),
        (edited("\"version\":1", "\"version\":2"), "a later version"),
    ];
    let cells: Vec<String> = cases.iter().map(|(cell, _)| cell.clone()).collect();
    for (graded, (_, reason)) in grade_cells(WEEK, &cells).iter().zip(cases) {
        let why = graded.row.why(&english);
        assert!(graded.row.credit().is_none() && why.contains(reason), "{why}");
    }
}
