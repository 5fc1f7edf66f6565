//! The public items of `consistory_protocols::blocks`.

paths!(consistory_protocols::blocks: acknowledged_writes applied_log cards causality chart control_nodes counter
    deduplication hashing kv log_view numbers register replica_table replicated_log statistics versions why);
paths!(consistory_protocols::blocks::acknowledged_writes: AcknowledgedWrites);
paths!(consistory_protocols::blocks::applied_log: AppliedLog Divergence ReceivedRequest RequestLog Unhashed);
paths!(consistory_protocols::blocks::cards: LISTED_ENTRIES_MAX arc count_badge data_field field first_entries
    majority_progress or_dash plain_card process_text sign store_fields text_field time_field timer_arc timer_fields
    tone_of value_strip word_field);
paths!(consistory_protocols::blocks::causality: HybridClock OriginLog VectorClock);
paths!(consistory_protocols::blocks::chart: Chart);
paths!(consistory_protocols::blocks::control_nodes: MASTER MissedHeartbeats lanes names parse_server_percent rows
    servers);
paths!(consistory_protocols::blocks::counter: Op);
paths!(consistory_protocols::blocks::deduplication: DedupTable);
paths!(consistory_protocols::blocks::hashing: HashRing hash_of load_bound);
paths!(consistory_protocols::blocks::kv: Key Op Reply Store Value);
paths!(consistory_protocols::blocks::log_view: LogView matrix);
paths!(consistory_protocols::blocks::numbers: index permille round_to_u64 saturating_u32 to_f64);
paths!(consistory_protocols::blocks::register: Op Reply Siblings);
paths!(consistory_protocols::blocks::replica_table: TITLE board table);
paths!(consistory_protocols::blocks::replicated_log: MajorityQuorums ReplicatedLog condition dispensable leader
    leaderless log_text parse_log quorum quorum_count_text quorum_text running_text);
paths!(consistory_protocols::blocks::statistics: Histogram NodeBitSet TimeSeries);
paths!(consistory_protocols::blocks::versions: Version Versions);
paths!(consistory_protocols::blocks::why: Obstacle PendingRequest alive armed_timer comma_list explain_pending
    explanation has_mutant is_paused is_timely local_time names node_text nodes number obstacle obstacles
    obstacles_with_names pending_request);

use consistory_protocols as api;

fn applied_log() {
    let _ = api::blocks::applied_log::RequestLog::record::<u8>;
    all_fields!(api::blocks::applied_log::Unhashed<u8>: 0);
}

fn causality() {
    methods!(api::blocks::causality::VectorClock: get);
}

fn chart() {
    methods!(api::blocks::chart::Chart: into_widget);
}

fn control_nodes() {
    methods!(api::blocks::control_nodes::MissedHeartbeats: reset);
}

fn counter() {
    exact_variants!(api::blocks::counter::Op: Read Add(0));
}

fn hashing() {
    methods!(api::blocks::hashing::HashRing: successors);
}

fn kv() {
    all_fields!(api::blocks::kv::Key: 0);
    exact_variants!(api::blocks::kv::Op: Read(0) Write(0 1) CompareAndSet(0 1 2) Append(0 1));
    exact_variants!(api::blocks::kv::Reply: Read(0) Written Swapped(0) Appended WrongKind);
    exact_variants!(api::blocks::kv::Value: Number(0) List(0));
}

fn register() {
    exact_variants!(api::blocks::register::Op: Read(0) Write(0 1));
    methods!(api::blocks::register::Reply: read_label);
    exact_variants!(api::blocks::register::Reply: Read(0) Written Siblings(0 1));
    fields!(api::blocks::register::Siblings: 0);
}

fn statistics() {
    methods!(api::blocks::statistics::Histogram: buckets);
}

fn versions() {
    methods!(api::blocks::versions::Versions: insert for_key);
    all_fields!(api::blocks::versions::Versions: 0);
}

fn why<P: api::Spec>() {
    exact_variants!(api::blocks::why::Obstacle: Down Paused CutOff);
    methods!(api::blocks::why::PendingRequest<P>: timeouts_text);
}
