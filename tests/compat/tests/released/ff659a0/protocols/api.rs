//! The public items of `consistory_protocols::api`.

paths!(consistory_protocols::api: diagram lists message_style metrics notation oracle references scenarios scene_builder
    settings words);
paths!(consistory_protocols::api::diagram: DiagramContext PastNote PastOperation PastStep);
paths!(consistory_protocols::api::lists: ListParameter);
paths!(consistory_protocols::api::message_style: MessageStyle REQUEST RESPONSE StyledMessage legend);
paths!(consistory_protocols::api::metrics: LiveMetric board collect widget);
paths!(consistory_protocols::api::notation: duration_text is_control latency_label latency_text milliseconds_text
    parse_duration parse_latency parse_latency_override parse_range parse_ratio percent_text quoted setting_text
    unquoted);
paths!(consistory_protocols::api::oracle: ClientOperation FinalState OracleError RunRecord require);
paths!(consistory_protocols::api::references: Reference is_section resolve);
paths!(consistory_protocols::api::scenarios: ScenarioFile for_protocol);
paths!(consistory_protocols::api::scene_builder: draw_card large_cluster_by scene status_key);
paths!(consistory_protocols::api::settings: SettingEffect SettingNote SettingNotes);
paths!(consistory_protocols::api::words: GALLERY RULES WORDS Words rule_key template);

use consistory_protocols as api;

fn diagram<P: api::Spec>() {
    methods!(api::api::diagram::DiagramContext<P>: clients step steps notes operations);
    fields!(api::api::diagram::DiagramContext<P>: world selected);
    methods!(api::api::diagram::PastNote: actor time fact number process);
    fields!(api::api::diagram::PastNote: key step);
    fields!(api::api::diagram::PastOperation<P>: client serial op invoked_at ended_at reply);
    methods!(api::api::diagram::PastStep: delivered notes);
    fields!(api::api::diagram::PastStep: id record);
}

fn lists() {
    methods!(api::api::lists::ListParameter: new determining);
    fields!(api::api::lists::ListParameter: name label hint when_empty determines);
}

fn oracle<P: api::Spec>() {
    methods!(api::api::oracle::ClientOperation<P>: precedes);
    fields!(api::api::oracle::ClientOperation<P>: client op outcome invoked completed is_final);
    methods!(api::api::oracle::FinalState<P>: new initial_config had_clock_faults config time faults_seen node_count
        node nodes disk operations require_model history);
    variants!(api::api::oracle::OracleError: Violated(0) Excused(0));
    methods!(api::api::oracle::RunRecord: new);
}

fn settings() {
    variants!(api::api::settings::SettingEffect: IgnoredBecauseOf(0) Ignored(0) Limited(value cause) Adjusted(0));
    methods!(api::api::settings::SettingNote: is_ignored);
    fields!(api::api::settings::SettingNote: subject effect node);
    methods!(api::api::settings::SettingNotes: ignore_if ignore ignore_clock_jumps limit adjust directive get as_slice);
}

fn styled_message_trait<T: api::api::message_style::StyledMessage>() {
    methods!(T: ALIASES);
}
