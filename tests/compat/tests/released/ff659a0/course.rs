//! The public items of `consistory-course`.

paths!(consistory_course: Address Answer Assessment BYTES_MAX CHALLENGES Challenge ChallengeRecord Clip Document
    EXAMPLES End Entry Goal Html LESSONS Lesson LessonRecord Level Origin Panel Progress Question Quiz QuizRecord Score
    Staging Step WORDS exercise handout scorm);
paths!(consistory_course::exercise: Choice Exercise Field Input Part Response Table Topic);
paths!(consistory_course::handout: Printer challenge lesson quiz);
paths!(consistory_course::scorm: files);

use consistory_course as api;

fn exercise() {
    fields!(api::exercise::Choice: label is_correct explanation);
    methods!(api::exercise::Exercise: solution_staging);
    fields!(api::exercise::Exercise: topic situation given clip staging parts);
    fields!(api::exercise::Field: label value);
    methods!(api::exercise::Input: choices answer describe);
    variants!(api::exercise::Input: One(0) Several(0) Node(0) Numbers(0));
    fields!(api::exercise::Part: question input explanation solution);
    methods!(api::exercise::Response: from_fields);
    variants!(api::exercise::Response: Chosen(0) Numbers(0));
    fields!(api::exercise::Table: header rows);
    methods!(api::exercise::Topic: ALL id from_id title protocol generate);
    variants!(api::exercise::Topic: VectorClocks Cuts Models PaxosValue RaftElection CommitRecovery KeyMovement Fingers
        Lookup);
}

fn root() {
    methods!(api::Address: key parse);
    variants!(api::Address: Overview Document(0 1) Quiz(0) Editor Grading);
    fields!(api::Answer: label is_correct explanation expectation);
    fields!(api::Assessment: outcome goals);
    methods!(api::Challenge: attempt choice assess template script examples criteria grader start);
    fields!(api::Challenge: title text level goals hints limits par design);
    methods!(api::ChallengeRecord: score);
    fields!(api::ChallengeRecord: best attempt hints);
    methods!(api::Clip: played open open_at_end);
    methods!(api::Document: FILE_MAX too_large decode parse check title protocols without_solutions);
    exact_variants!(api::Document: Lesson(0) Challenge(0));
    methods!(api::End: correction);
    fields!(api::End: time steps);
    methods!(api::Entry: challenges topics text);
    fields!(api::Entry: id lesson);
    fields!(api::Goal: label expectation);
    methods!(api::Html: as_str is_empty);
    methods!(api::Lesson: find questions scripts);
    fields!(api::Lesson: title summary steps);
    methods!(api::LessonRecord: answer is_done next_step score);
    fields!(api::LessonRecord: seen answers);
    exact_variants!(api::Level: Easy Medium Hard);
    methods!(api::Origin: pack text);
    variants!(api::Origin: Lesson(0) Challenge(0) Url(0) Packed(0));
    variants!(api::Panel: History SpaceTime);
    methods!(api::Progress: BYTES_MAX too_large from_json to_json merge);
    fields!(api::Progress: lessons challenges quizzes);
    fields!(api::Question: prompt answers outcome conclusion);
    methods!(api::Quiz: COUNT_MAX new with_seed plan exercise);
    fields!(api::Quiz: topics count seed);
    methods!(api::QuizRecord: responses respond exercise_score score);
    fields!(api::QuizRecord: responses solved);
    methods!(api::Score: PER_EXERCISE);
    fields!(api::Score: points max is_complete);
    methods!(api::Staging: selected_in);
    fields!(api::Staging: panel selected has_cards_only);
    fields!(api::Step: id title line text clip staging question);
}

fn printer_trait<T: api::handout::Printer>() {
    methods!(T: text picture);
}
