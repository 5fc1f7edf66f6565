//! The public items of `consistory-grading`.

paths!(consistory_grading: Action Criteria CriteriaError Design Grader Kind Limits Outcome RunSource Submission Trial
    WORDS english expect report spreadsheet unwrapped);
paths!(consistory_grading::report: COLUMNS Render Row csv header input_titles);
paths!(consistory_grading::spreadsheet: BYTES_MAX Encoding Options Sheet SheetError decode read);

use consistory_grading as api;

fn report() {
    methods!(api::report::Row: is_met flags error why cells);
    fields!(api::report::Row: submission outcome is_assigned is_reached);
}

fn root() {
    methods!(api::Action: describe describe_all moment line);
    let _ = api::Action::count as fn(std::iter::Empty<_>) -> _;
    fields!(api::Criteria: assignment expected until limits par design has_fixed_seed is_strict is_bounded);
    variants!(api::CriteriaError: Assignment(0) Halted(0) Expectation(0 1) Parameter(0));
    methods!(api::Design: choice_of);
    fields!(api::Design: parameters seeds);
    methods!(api::Grader: new criteria warnings row finish grade open added_actions objection trial open_trial);
    methods!(api::Kind: ALL id from_id title);
    variants!(api::Kind: Client Network Message Node DiskLoss Clock Membership FaultInjection Protocol Parameter
        Mutant);
    methods!(api::Limits: allows);
    fields!(api::Limits: allow max_actions);
    methods!(api::Outcome: failures is_met);
    fields!(api::Outcome: deviations unmet objections flags notes actions digest);
    methods!(api::RunSource: as_source);
    exact_variants!(api::RunSource: Address(0) Text(0));
    methods!(api::Submission: new columns);
    fields!(api::Submission: place name link source);
    methods!(api::Trial: is_met);
    fields!(api::Trial: seed unmet);
}

fn spreadsheet() {
    fields!(api::spreadsheet::Options: column encoding has_no_header);
    methods!(api::spreadsheet::Sheet: describe legacy_encoding uncertain_header column link_columns submissions);
    methods!(api::spreadsheet::SheetError: text);
    variants!(api::spreadsheet::SheetError: TooLarge TooManyRows TooManyColumns(0) Binary Malformed(0) NoColumn(0));
}
