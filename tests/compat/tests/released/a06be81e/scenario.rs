//! The public items of `consistory-scenario`.

paths!(consistory_scenario: InvalidClaim execute_checked expected measured_value run_notices slices);
paths!(consistory_scenario::expected: SETTING VERSUS);
paths!(consistory_scenario::slices: advance after_event checkpoint complete next_slice seek);

use super::any;
use consistory_scenario as api;

fn parameters() {
    all_fields!(api::parameters::ParameterInfo: name label value at_start kind live);
    methods!(api::parameters::ParameterInfo: setting);
}

fn parse() {
    methods!(api::parse::Token<'_>: problem);
    methods!(api::parse::Token<'_>: unexpected error);
}

fn root() {
    methods!(api::CustomText: is);
    methods!(api::CustomText: title is_custom text);
    all_fields!(api::Execution: said unmet astray cursor stopped);
    fields!(api::Expectations: count unmet unreached is_overridden);
    variants!(api::InvalidClaim: Error Unmet);
    fields!(api::SettingNotice: subject is_statement effect text is_warning);
}

fn custom_text_captions<'a>(sentences: impl IntoIterator<Item = &'a consistory_scene::Text>) {
    let _ = api::CustomText::captions(sentences, any());
}
