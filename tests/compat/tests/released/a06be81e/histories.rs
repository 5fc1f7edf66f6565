//! The public items of `consistory-histories`.

paths!(consistory_histories: ParseErrorKind);

use consistory_histories as api;

fn root() {
    all_fields!(api::BankInvariants: accounts total may_be_negative);
    all_fields!(api::BankViolation: reads told);
    all_fields!(api::Message: key args);
    all_fields!(api::ParseError: place sentence);
    methods!(api::ParseError: kind);
    variants!(api::ParseErrorKind: TooLarge Encoding UnknownFormat Malformed);
    all_fields!(api::ParsedHistory: subject history initial processes passed_over notes faults is_timed);
    methods!(api::ParsedHistory: retain_notes_for);
    all_fields!(api::Position: line column);
    all_fields!(api::ReadOptions: name format subject initial most most_bytes);
    all_fields!(api::SkippedRecords: count first reason);
}
