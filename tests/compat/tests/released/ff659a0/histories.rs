//! The public items of `consistory-histories`.

paths!(consistory_histories: BankInvariants BankViolation Message ParseError ParsedHistory Position ReadOptions
    SkippedRecords UniqueIds Workload check_size parse_value);

use consistory_histories as api;

fn root() {
    methods!(api::BankInvariants: from_balances find_violation);
    exact_variants!(api::Format: Json Edn Table);
    methods!(api::ParsedHistory: process_name generates_ids check_unique_ids);
    methods!(api::ReadOptions: new);
    methods!(api::Reader: read_records);
    fields!(api::UniqueIds: duplicate generated summary);
    methods!(api::Workload: from_id);
    exact_variants!(api::Workload: Of(0) Bank);
}
