//! The public items of `consistory-programs`.

paths!(consistory_programs: Clue Explanation Goal PROTOCOL_ID);

use consistory_programs as api;

fn root() {
    methods!(api::Bridge: note_lag judge);
    methods!(api::Challenge: submission);
    methods!(api::Challenge: goals test_by_goals);
    methods!(api::Challenge: starter);
    fields!(api::Clue: time step line text);
    fields!(api::Explanation: findings clues loss faults node logs);
    fields!(api::Failure: anomaly details);
    methods!(api::Failure: strictness);
    fields!(api::Figures: lag);
    methods!(api::Figures: requests low_rate);
    fields!(api::Goal: text);
    methods!(api::Goal: is_met);
    methods!(api::Inspection<'_>: warning);
    variants!(api::Output: Limit(0));
    methods!(api::Test: stages_before_failure origin);
    methods!(api::Trial: recording);
    methods!(api::Trial: explanation);
    methods!(api::Trial: settings);
    methods!(api::Trial: faults);
    variants!(api::Workload: GSet PnCounter Kafka TxnRwRegister TxnListAppend);
}
