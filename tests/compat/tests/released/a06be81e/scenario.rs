//! The public items of `consistory-scenario`.

paths!(consistory_scenario: InvalidClaim execute_checked expected measured_value run_notices slices);
paths!(consistory_scenario::expected: SETTING VERSUS);
paths!(consistory_scenario::slices: advance after_event checkpoint complete next_slice seek);

use super::any;
use consistory_scenario as api;

fn parameters() {
    all_fields!(api::parameters::Overrides: settings mutants until);
    all_fields!(api::parameters::ParameterInfo: name label value at_start kind live);
    methods!(api::parameters::ParameterInfo: setting);
}

fn parse() {
    all_fields!(api::parse::Token: text line column);
    methods!(api::parse::Token<'_>: problem);
    methods!(api::parse::Token<'_>: unexpected error);
}

fn root() {
    exact_variants!(api::Action: Crash(0 1) Restart(0) Leave(0) Join(0) Pause(0) Resume(0) Rearm(0 1) Spread Align
        Skew(0 1) Cut(0 1 2) Mend(0 1 2) Partition(0) Heal LinkLatency(0 1 2) Message(0 1) Next(from to kind act)
        Client(client via operation) Slow(0 1) SlowDisk(0 1) Jump(0 1) Flap(from to both up down) Calm Storm(0)
        Adversary(0) Mutant(0 1) Workload(0 1) Patience(0 1));
    exact_variants!(api::Caption: Key(0) Own(0));
    methods!(api::CustomText: is);
    methods!(api::CustomText: title is_custom text);
    all_fields!(api::Execution: said unmet astray cursor stopped);
    fields!(api::Expectations: count unmet unreached is_overridden);
    exact_variants!(api::Expected: Holds(0) Violated(0) Reached(0) So(0) Not(0));
    variants!(api::InvalidClaim: Error Unmet);
    all_fields!(api::Line: token at statement);
    all_fields!(api::Script: protocol lines title about);
    fields!(api::SettingNotice: subject is_statement effect text is_warning);
    exact_variants!(api::Statement: Set(0) Act(0) Run(0) Await(0 1) Expect(0) Say(0) Cursor(0) Directive(0 1));
}

fn rules() {
    all_fields!(api::rules::Rule: id says breaks now at_start);
}

fn custom_text_captions<'a>(sentences: impl IntoIterator<Item = &'a consistory_scene::Text>) {
    let _ = api::CustomText::captions(sentences, any());
}
