//! The public items of `consistory-runs`.

paths!(consistory_runs: register_queries what_if);
paths!(consistory_runs::what_if: Actions Changes Control ControlKind ControlValue Cost Finding Group Outcome Position
    Replayed Row complete groups next_slice suggested_values text_without_message_ids);

use consistory_runs as api;

fn analysis() {
    all_fields!(api::analysis::summary::RunSummary: messages bytes forced_writes operations delays latency lost_writes
        unavailable violated given_up own);
    all_fields!(api::analysis::timestamps::Timestamps: process physical lamport hybrid vector);
}

fn comparison() {
    all_fields!(api::comparison::Comparison: about title contestants settings script until cursor);
    all_fields!(api::comparison::ComparisonItem: id title summary protocols);
    methods!(api::comparison::ComparisonRun: of_runs);
    methods!(api::comparison::ComparisonRun: discussed_system);
    all_fields!(api::comparison::Participant: protocol settings);
    all_fields!(api::comparison::ScriptStep: at statement);
}

fn root() {
    methods!(api::LiveRun: exceeded_assumptions);
    methods!(api::LiveRun: narrate);
    methods!(api::LiveRun: scenario_title);
    all_fields!(api::ResponseOrigin: step facts);
    all_fields!(api::Violation: property step time nodes);
    all_fields!(api::Walkthrough: title summary hint lines turns is_narrated);
    all_fields!(api::WalkthroughLine: time text);
}

fn what_if() {
    methods!(api::what_if::Actions: of check end replay_to_result replay);
    methods!(api::what_if::Changes: with with_rule and);
    fields!(api::what_if::Control: name label kind values current);
    methods!(api::what_if::Control: key_settings chosen named sweep_axis);
    variants!(api::what_if::ControlKind: Switch Choice Scale);
    fields!(api::what_if::ControlValue: text label);
    fields!(api::what_if::Cost: name value);
    fields!(api::what_if::Finding: text severity metric);
    fields!(api::what_if::Group: shared control rows);
    fields!(api::what_if::Outcome: findings costs unreached has_all_actions notices end);
    methods!(api::what_if::Outcome: is_same_result);
    methods!(api::what_if::Position: of);
    fields!(api::what_if::Replayed: run skipped);
    methods!(api::what_if::Replayed: outcome);
    fields!(api::what_if::Row: label changes);
    methods!(api::what_if::Row: is_current);
}

fn opened_members<R>() {
    all_fields!(api::Opened<R>: session view notice unmet);
}

fn session_members<T: api::Session>() {
    methods!(T: is_at_step);
}
