//! The public items of `consistory-grading`.

paths!(consistory_grading: Note Remedy Roster programs);
paths!(consistory_grading::gradebook: Export is_worksheet worksheet_maximum);
paths!(consistory_grading::programs: Baseline Credit Grading Load Program);
paths!(consistory_grading::upload: read_files);

use consistory_grading as api;

fn gradebook() {
    fields!(api::gradebook::Export: platform title points has_credit replaces_comments);
    methods!(api::gradebook::Export<'_>: new write);
    fields!(api::gradebook::Gradebook: warnings);
}

fn programs() {
    methods!(api::programs::Baseline: new advance credit);
    fields!(api::programs::Credit: earned stages);
    methods!(api::programs::Grading<'_>: new advance);
    fields!(api::programs::Program: challenge link);
}

fn report() {
    fields!(api::report::Row: is_undecided programs);
}

fn root() {
    fields!(api::Criteria: goals);
    methods!(api::Grader: defects);
    fields!(api::Note: text remedy);
    variants!(api::Remedy: StudentColumn StudentPattern Encoding Points Title ReplaceComments);
    methods!(api::Roster<'_>: new same_as ambiguity ambiguities merges);
    methods!(api::Submission: author identified_by);
}

fn spreadsheet() {
    fields!(api::spreadsheet::Options: student_column student_pattern has_programs);
    methods!(api::spreadsheet::Sheet: place plain_columns selector has_joined_columns);
    variants!(api::spreadsheet::SheetError: TooManySheets WorkbookTooLarge Compression RepeatedPath SecondHeader(0)
        NoStudentColumn(0) Pattern NoMatch(0) InFile(0 1));
}

fn upload() {
    fields!(api::upload::Upload: notes);
    methods!(api::upload::Upload: sheets);
}
