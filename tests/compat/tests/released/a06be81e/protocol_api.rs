//! The public items of `consistory-protocol-api`.

paths!(consistory_protocol_api: AnyInspector AnyParameter AnySetup AnySpec AttributedOps ClientOp ConsensusProperty
    DynInspector DynSpec EpochName FailureModel Glyph Group Instruments Message MetricInfo MutantInfo Names
    ObservedTransaction Parameters Property Recording Render ScenarioFile Spec Words anomaly_matrix blocks bundled
    checks compat default_setup diagram folder in_words internal kernel key_settings lists macro_support message_name
    message_style metrics mutants names_of notation oracle parameter parse_process process_name properties register
    released_names scene scene_builder settings sticky_setup testing words);
paths!(consistory_protocol_api::anomaly_matrix: AnomalyMatrix Column Row);
paths!(consistory_protocol_api::blocks: acknowledged_writes applied_log cards causality chart control_nodes counter
    deduplication hashing kv labels log_view numbers oracle register replica_table replicated_log statistics versions
    why);
paths!(consistory_protocol_api::blocks::acknowledged_writes: AcknowledgedWrites Effect);
paths!(consistory_protocol_api::blocks::applied_log: AppliedLog Divergence ReceivedRequest RequestLog Unhashed
    digest_of);
paths!(consistory_protocol_api::blocks::cards: LISTED_ENTRIES_MAX arc count_badge data_field field first_entries
    majority_progress or_dash percent_text plain_card process_text sign store_fields text_field time_field timer_arc
    timer_fields tone_of value_strip word_field);
paths!(consistory_protocol_api::blocks::causality: HybridClock OriginLog VectorClock);
paths!(consistory_protocol_api::blocks::chart: Chart);
paths!(consistory_protocol_api::blocks::control_nodes: MASTER MissedHeartbeats lanes names parse_server_percent rows
    servers);
paths!(consistory_protocol_api::blocks::counter: Op);
paths!(consistory_protocol_api::blocks::deduplication: DedupTable);
paths!(consistory_protocol_api::blocks::hashing: HashRing hash_of is_below_load_bound load_bound);
paths!(consistory_protocol_api::blocks::kv: Key Op Reply Store Value);
paths!(consistory_protocol_api::blocks::labels: key_value listed named named_list named_text ok plain_label plain_list
    shortened);
paths!(consistory_protocol_api::blocks::log_view: LogView matrix);
paths!(consistory_protocol_api::blocks::numbers: index partition_point permille round_to_u64 saturating_u32 to_f64);
paths!(consistory_protocol_api::blocks::oracle: converged require_ending_in require_linearizable
    require_linearizable_updates require_linearizable_with_leases);
paths!(consistory_protocol_api::blocks::register: Op Reply Siblings);
paths!(consistory_protocol_api::blocks::replica_table: TITLE board table);
paths!(consistory_protocol_api::blocks::replicated_log: MajorityQuorums ReplicatedLog condition dispensable leader
    leaderless log_text minority_from parse_log quorum quorum_count_text quorum_text running_text);
paths!(consistory_protocol_api::blocks::statistics: Histogram NodeBitSet TimeSeries);
paths!(consistory_protocol_api::blocks::versions: Version Versions);
paths!(consistory_protocol_api::blocks::why: Obstacle PendingRequest alive armed_timer comma_list explain_pending
    explanation has_mutant is_paused is_timely local_time names node_text nodes number obstacle obstacles
    obstacles_with_names pending_request);
paths!(consistory_protocol_api::compat: NO_WORDS);
paths!(consistory_protocol_api::diagram: DiagramContext PastNote PastOperation PastStep);
paths!(consistory_protocol_api::internal: actors axes kv_labels log_diagram memo overlay_diagram quorum_diagram
    store_rows timeline_diagram);
paths!(consistory_protocol_api::internal::actors: TAGS is_replacement name node_of replacement);
paths!(consistory_protocol_api::internal::axes: MEASURED count end share theory time);
paths!(consistory_protocol_api::internal::kv_labels: APPEND READ WRITE);
paths!(consistory_protocol_api::internal::log_diagram: LogSource annotate applied_alert awaited commit_note compacted
    confirmations detail elected entries_alert entry entry_alert entry_key entry_name entry_seats has_recent_read
    in_flight lease pair_text phases place_clients requested seats stale_read_alert store_summary unrequested);
paths!(consistory_protocol_api::internal::memo: Memo);
paths!(consistory_protocol_api::internal::overlay_diagram: Traffic flight_of in_flight);
paths!(consistory_protocol_api::internal::quorum_diagram: Exchange Freshness Operation Phase Sent Trace bracket current
    diagram key_of messages nested no_value overlap reads value);
paths!(consistory_protocol_api::internal::store_rows: entry of_keys rows);
paths!(consistory_protocol_api::internal::timeline_diagram: Access History Outage REDRAW_INTERVAL TimeAxis aged duration
    lanes_diagram message_name minor_messages round_up timeline_diagram);
paths!(consistory_protocol_api::key_settings: KeySetting);
paths!(consistory_protocol_api::lists: ListParameter entry_problem first_duplicate is_name node_name parse_node);
paths!(consistory_protocol_api::macro_support: consistory_words index);
paths!(consistory_protocol_api::message_style: KindNames MessageNames MessageStyle REQUEST RESPONSE StyledMessage
    legend);
paths!(consistory_protocol_api::metrics: LiveMetric board collect condition parse_counts widget);
paths!(consistory_protocol_api::notation: NEVER duration_text is_control latency_label latency_text milliseconds_text
    parse_duration parse_latency parse_latency_override parse_range parse_ratio percent_text quoted setting_text
    unquoted);
paths!(consistory_protocol_api::oracle: ClientOperation FinalState OracleError RunRecord require);
paths!(consistory_protocol_api::parameter: Description Domain Value ValueError limits_text);
paths!(consistory_protocol_api::scene_builder: draw_card draw_flight large_cluster_by scene status_key);
paths!(consistory_protocol_api::settings: SettingEffect SettingNote SettingNotes initial_disk);
paths!(consistory_protocol_api::testing: Keys N1 N2 N3 N4 N5 Run assert_translated names number scene_of);

use super::any;
use consistory_protocol_api as api;

fn anomaly_matrix() {
    methods!(api::anomaly_matrix::AnomalyMatrix: new);
    methods!(api::anomaly_matrix::Column: new);
    methods!(api::anomaly_matrix::Row: new);
}

fn blocks() {
    methods!(api::blocks::acknowledged_writes::AcknowledgedWrites: record);
    exact_variants!(api::blocks::acknowledged_writes::Effect: Written Unchanged);
    methods!(api::blocks::acknowledged_writes::Effect: of);
    methods!(api::blocks::applied_log::AppliedLog: first_change contains was_applied_by);
    methods!(api::blocks::hashing::HashRing: of_points);
    methods!(api::blocks::kv::Store: measure_shared);
    methods!(api::blocks::register::Reply: values response_label);
    methods!(api::blocks::register::Siblings: new);
    methods!(api::blocks::versions::Versions: assignments);
}

fn internal() {
    all_fields!(api::internal::overlay_diagram::Traffic: live receding);
    all_fields!(api::internal::quorum_diagram::Exchange: requests responses);
    methods!(api::internal::quorum_diagram::Exchange: coordinator);
    exact_variants!(api::internal::quorum_diagram::Freshness: Fresh Lucky Stale Lost Early Concurrent);
    methods!(api::internal::quorum_diagram::Freshness: of tone);
    all_fields!(api::internal::quorum_diagram::Operation: node figure phase);
    all_fields!(api::internal::quorum_diagram::Phase: start members responses end);
    methods!(api::internal::quorum_diagram::Phase<'_>: progress waiting_client precedes);
    all_fields!(api::internal::quorum_diagram::Sent: id from to name);
    all_fields!(api::internal::quorum_diagram::Trace: response retry ends);
    exact_variants!(api::internal::timeline_diagram::Access: Read StaleRead Write Both);
    fields!(api::internal::timeline_diagram::History: steps notes since now);
    methods!(api::internal::timeline_diagram::History<'_>: cause_of step noted window outages);
    all_fields!(api::internal::timeline_diagram::Outage: during is_pause);
    all_fields!(api::internal::timeline_diagram::TimeAxis: lanes window);
    methods!(api::internal::timeline_diagram::TimeAxis: new add_flights add_trails label_trail finish span);
}

fn key_settings() {
    fields!(api::key_settings::KeySetting: name label values is_lesson_only);
    methods!(api::key_settings::KeySetting: new label lesson_only values);
}

fn root() {
    methods!(api::AnySpec: LINKS_TOOLS scenario_files kind_name_in body_name appended_parameters);
    methods!(api::ConsensusProperty: id);
}

fn settings() {
    variants!(api::settings::SettingEffect: Advised(0));
    methods!(api::settings::SettingNotes: advise);
}

fn testing() {
    all_fields!(api::testing::Keys: 0);
    methods!(api::testing::Keys: claim facts arg);
}

fn any_inspector_of<P: api::Spec>() {
    let _ = api::AnyInspector::of::<P>();
}

fn client_op_members<T: api::ClientOp>() {
    methods!(T: request_label response_label);
}

fn dyn_inspector_members<T: api::DynInspector>() {
    methods!(T: key_settings key_metrics run_notes);
}

fn dyn_spec_members<T: api::DynSpec>() {
    methods!(T: log_content request_label response_label);
}

fn instruments_members<T: api::Instruments>() {
    methods!(T: message_field_keys);
}

fn render_members<T: api::Render>() {
    methods!(T: log_content);
}

fn spec_members<T: api::Spec>() {
    methods!(T: APPENDED_PARAMETERS KEY_SETTINGS KEY_METRICS SCENARIO_FILES run_notes);
}

fn acknowledged_writes_compare(digest_at: impl Fn(u32) -> u64) {
    api::blocks::acknowledged_writes::AcknowledgedWrites::compare(any(), digest_at, any());
}

fn request_log_has<Op: std::hash::Hash>() {
    let _ = api::blocks::applied_log::RequestLog::has::<Op>(any(), any());
}

fn request_log_hear<Op: std::hash::Hash>() {
    api::blocks::applied_log::RequestLog::hear::<Op>(any(), any());
}

fn hash_ring_weighted(nodes: impl Iterator<Item = (consistory_kernel::ProcessId, u32)>) {
    let _ = api::blocks::hashing::HashRing::weighted(any(), nodes);
}

fn diagram_context_members<P: consistory_kernel::Protocol>() {
    methods!(api::diagram::DiagramContext<'_, P>: new end);
}

fn log_source_members<P: api::Spec>() {
    all_fields!(api::internal::log_diagram::LogSource<P>: index_word epoch_word indices entry);
}

fn log_source_logs<P: api::Spec>(ids: impl Iterator<Item = consistory_kernel::ProcessId>) {
    let _ = <api::internal::log_diagram::LogSource<P>>::logs(any(), any(), ids);
}

fn memo_get<K: PartialEq, V: Clone>(compute: impl FnOnce() -> V) {
    let _ = <api::internal::memo::Memo<K, V>>::get(any(), any(), compute);
}

fn traffic_new<P: consistory_kernel::Protocol>(is_featured: impl Fn(&consistory_kernel::Flight, &P::Message) -> bool) {
    let _ = api::internal::overlay_diagram::Traffic::new::<P>(any(), is_featured);
}

fn phase_follow<P: consistory_kernel::Protocol>() {
    let _ = <api::internal::quorum_diagram::Phase<'_>>::follow::<P>(any(), any(), any());
}

fn history_new<P: api::Render>() {
    let _ = <api::internal::timeline_diagram::History<'_>>::new::<P>(any());
}

fn time_axis_name_trails<M: api::message_style::StyledMessage>() {
    api::internal::timeline_diagram::TimeAxis::name_trails::<M>(any(), any(), any());
}

fn time_axis_add_operations<P: api::Render<Op: api::ClientOp>>() {
    api::internal::timeline_diagram::TimeAxis::add_operations::<P>(any(), any(), any());
}

fn message_names_members<T: api::message_style::MessageNames>() {
    methods!(T: of_message of_kind);
}

fn styled_message_members<T: api::message_style::StyledMessage>() {
    methods!(T: RUN_NAMES FIELD_KEYS diagram_label inspector_fields is_sent_periodically);
}

fn final_state_record<P: api::Spec>(is_included: impl Fn(&P::Op) -> bool) {
    let _ = <api::oracle::FinalState<'_, P>>::record(any(), is_included);
}

fn run_members<P: api::Spec>() {
    fields!(api::testing::Run<P>: world);
}

fn run_with<P: api::Spec>(configure: impl FnOnce(&mut consistory_kernel::Setup<P>)) {
    let _ = <api::testing::Run<P>>::with(configure);
}

fn run_explain<P: api::Spec, const COUNT: usize>() {
    let _ = <api::testing::Run<P>>::explain::<COUNT>(any(), any());
}

fn run_members_2<P: api::Spec>() {
    methods!(api::testing::Run<P>: new apply invoke run_until run_for node holds violations since
        assert_explanations_translated assert_explanations_translated_by);
}
