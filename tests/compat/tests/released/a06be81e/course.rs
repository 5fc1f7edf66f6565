//! The public items of `consistory-course`.

paths!(consistory_course: Feedback INCIDENTS INCIDENT_OUTLINES Illustration PROGRAM_LINK_MAX Rule Slider Task essay
    host_state program_key program_link splice);
paths!(consistory_course::essay: Column reading_time);
paths!(consistory_course::handout: lesson_without_key operations program);
paths!(consistory_course::host_state: LENGTH_MAX address_with answers entered_seed in_address of_assignment of_page
    omitted_programs restore with_fitting_programs);
paths!(consistory_course::scorm: Interaction);
paths!(consistory_course::splice: Exchange Report WAIT_MS);

use consistory_course as api;

fn essay() {
    variants!(api::essay::Column: Wide Narrow);
    methods!(api::essay::Column: ALL id viewport viewport_of);
}

fn exercise() {
    methods!(api::exercise::Part: mistakes);
    methods!(api::exercise::Topic: parts_max);
}

fn root() {
    variants!(api::Address: Program(0) Essay(0 1));
    methods!(api::Address: parse_task programs);
    fields!(api::Assessment: comment feedback);
    fields!(api::Assignment: rules);
    methods!(api::Assignment: counts_first_answers);
    methods!(api::Assignment: programs);
    methods!(api::AssignmentRecord: submit retakes retake page);
    methods!(api::Challenge: design_feedback);
    fields!(api::Feedback: text event);
    methods!(api::Html: first_paragraph with_links_to);
    variants!(api::Illustration: ThreeGenerals ValenceTree);
    methods!(api::Illustration: ALL id title draw);
    fields!(api::LessonRecord: tasks);
    methods!(api::LessonRecord: clear_answers first_answers);
    methods!(api::Progress: program has_passed);
    methods!(api::QuizRecord: clear_answers first_answers);
    variants!(api::Rule: FirstAnswers NewExercises NoHints);
    methods!(api::Rule: ALL title summary);
    fields!(api::Slider: label values initial);
    methods!(api::Slider: caption);
    fields!(api::Staging: settings illustration);
    fields!(api::Step: slider tasks);
    methods!(api::Step: outcome whole_clip shows_run task_key);
    fields!(api::Task: label expectations solution);
    methods!(api::Task: is_done);
    fields!(api::Unit: outcomes programs);
}

fn scorm() {
    fields!(api::scorm::Interaction: id response expected is_correct);
    methods!(api::scorm::Interaction: of_lesson of_quiz);
}

fn splice() {
    methods!(api::splice::Exchange: new on_score on_response on_timeout take_report);
    fields!(api::splice::Report: score state);
}

fn printer_members<T: api::handout::Printer>() {
    methods!(T: illustration);
}
