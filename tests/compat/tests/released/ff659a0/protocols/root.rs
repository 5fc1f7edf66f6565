//! The public items of the root of `consistory-protocols` and its earlier module paths.

paths!(consistory_protocols: AnyInspector ConsensusProperty DynInspector DynSpec FailureModel MetricInfo Render api
    blocks compute convergence descriptors membership ordering partitioning replication transactions);
paths!(consistory_protocols::abd::node: ClientRequest NumberedWrite);
paths!(consistory_protocols::acknowledged: AcknowledgedWrites);
paths!(consistory_protocols::applied: AppliedLog Divergence ReceivedRequest RequestLog Unhashed);
paths!(consistory_protocols::causality: HybridClock OriginLog);
paths!(consistory_protocols::copies: TITLE);
paths!(consistory_protocols::crdt: AcceptedUpdate ReplicationMode);
paths!(consistory_protocols::crdt::properties: LOST_UPDATE);
paths!(consistory_protocols::crdt_set: TaggedSet);
paths!(consistory_protocols::crdt_text: CHARS_MAX Element);
paths!(consistory_protocols::data_sync::properties: LOST_UPDATE);
paths!(consistory_protocols::descriptors: abd broadcast chain_replication chandy_lamport checkpoints chord chunk_store
    clocks crdt_counter crdt_register crdt_set crdt_text data_sync election epidemics heartbeats kademlia leases
    load_balancing majority_vote map_reduce multi_paxos paxos paxos_commit placement primary_backup quorum_store raft
    raft_production saga swim three_phase_commit two_phase_commit);
paths!(consistory_protocols::descriptors::abd: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::broadcast: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::chain_replication: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::chandy_lamport: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::checkpoints: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::chord: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::chunk_store: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::clocks: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::crdt_counter: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::crdt_register: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::crdt_set: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::crdt_text: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::data_sync: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::election: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::epidemics: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::heartbeats: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::kademlia: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::leases: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::load_balancing: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::majority_vote: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::map_reduce: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::multi_paxos: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::paxos: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::paxos_commit: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::placement: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::primary_backup: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::quorum_store: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::raft: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::raft_production: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::saga: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::swim: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::three_phase_commit: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::descriptors::two_phase_commit: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::detection: DetectionStats Status status_text);
paths!(consistory_protocols::dht: CAVEAT CONCURRENT_LOOKUPS_MAX LookupResult LookupStats NodeIds WAIT_REASON buttons
    initial_members key_position lookup_path parse_command random_position);
paths!(consistory_protocols::epidemics: Dissemination StopRule topology);
paths!(consistory_protocols::epidemics::item: StoredItem Timestamp);
paths!(consistory_protocols::epidemics::topology: Topology);
paths!(consistory_protocols::figures: LiveMetric collect widget);
paths!(consistory_protocols::hashing: HashRing load_bound);
paths!(consistory_protocols::kits::abd: INSPECTOR);
paths!(consistory_protocols::kits::broadcast: INSPECTOR);
paths!(consistory_protocols::kits::chain_replication: INSPECTOR);
paths!(consistory_protocols::kits::chandy_lamport: INSPECTOR);
paths!(consistory_protocols::kits::checkpoints: INSPECTOR);
paths!(consistory_protocols::kits::chord: INSPECTOR);
paths!(consistory_protocols::kits::chunk_store: INSPECTOR);
paths!(consistory_protocols::kits::clocks: INSPECTOR);
paths!(consistory_protocols::kits::crdt_counter: INSPECTOR);
paths!(consistory_protocols::kits::crdt_register: INSPECTOR);
paths!(consistory_protocols::kits::crdt_set: INSPECTOR);
paths!(consistory_protocols::kits::crdt_text: INSPECTOR);
paths!(consistory_protocols::kits::data_sync: INSPECTOR);
paths!(consistory_protocols::kits::election: INSPECTOR);
paths!(consistory_protocols::kits::epidemics: INSPECTOR);
paths!(consistory_protocols::kits::heartbeats: INSPECTOR);
paths!(consistory_protocols::kits::kademlia: INSPECTOR);
paths!(consistory_protocols::kits::leases: INSPECTOR);
paths!(consistory_protocols::kits::load_balancing: INSPECTOR);
paths!(consistory_protocols::kits::majority_vote: INSPECTOR);
paths!(consistory_protocols::kits::map_reduce: INSPECTOR);
paths!(consistory_protocols::kits::multi_paxos: INSPECTOR);
paths!(consistory_protocols::kits::paxos: INSPECTOR);
paths!(consistory_protocols::kits::paxos_commit: INSPECTOR);
paths!(consistory_protocols::kits::placement: INSPECTOR);
paths!(consistory_protocols::kits::primary_backup: INSPECTOR);
paths!(consistory_protocols::kits::quorum_store: INSPECTOR);
paths!(consistory_protocols::kits::raft: INSPECTOR);
paths!(consistory_protocols::kits::raft_production: INSPECTOR);
paths!(consistory_protocols::kits::saga: INSPECTOR);
paths!(consistory_protocols::kits::swim: INSPECTOR);
paths!(consistory_protocols::kits::three_phase_commit: INSPECTOR);
paths!(consistory_protocols::kits::two_phase_commit: INSPECTOR);
paths!(consistory_protocols::logs: LogView);
paths!(consistory_protocols::looks: MessageStyle StyledMessage legend);
paths!(consistory_protocols::measure: Histogram NodeBitSet TimeSeries);
paths!(consistory_protocols::multi_paxos: InitialSlot);
paths!(consistory_protocols::multi_paxos::node: LeaderState MonitorEvent);
paths!(consistory_protocols::numbers: round_to_u64 saturating_u32 to_f64);
paths!(consistory_protocols::paxos::node: MonitorEvent);
paths!(consistory_protocols::paxos_commit::acceptor: AcceptorEvent AcceptorState);
paths!(consistory_protocols::paxos_commit::leader: LeaderState);
paths!(consistory_protocols::paxos_commit::message: TxnHeader);
paths!(consistory_protocols::paxos_commit::node: ParticipantTxn);
paths!(consistory_protocols::picture: LISTED_ENTRIES_MAX majority_progress);
paths!(consistory_protocols::quorum_store: Fanout Versioning anti_entropy);
paths!(consistory_protocols::quorum_store::anti_entropy: Entry);
paths!(consistory_protocols::quorum_store::node: StepEffects);
paths!(consistory_protocols::quorum_store::op: ClientContexts);
paths!(consistory_protocols::quorum_store::properties: RESURRECTION);
paths!(consistory_protocols::quorum_store::ring: owner_count preference_list render segment);
paths!(consistory_protocols::quorum_store::version: NewVersion VersionSet);
paths!(consistory_protocols::raft_production: storage);
paths!(consistory_protocols::raft_production::message: AppendArgs EchoContext);
paths!(consistory_protocols::raft_production::node: LeaderState);
paths!(consistory_protocols::raft_production::storage: Content Durable Write);
paths!(consistory_protocols::references: Reference is_section resolve);
paths!(consistory_protocols::register: Siblings);
paths!(consistory_protocols::replicated_log: MajorityQuorums quorum_count_text quorum_text running_text);
paths!(consistory_protocols::scenarios: for_protocol);
paths!(consistory_protocols::script: latency_label parse_latency_override);
paths!(consistory_protocols::served: DedupTable);
paths!(consistory_protocols::staff: MissedHeartbeats parse_server_percent);
paths!(consistory_protocols::stage: large_cluster_by status_key);
paths!(consistory_protocols::three_phase_commit::node: CoordinatorState SiteTxn);
paths!(consistory_protocols::transaction: checker);
paths!(consistory_protocols::transaction::checker: ABORTED ABORTED_DESPITE_YES ATOMICITY COMMITTED CheckedNode Checker
    MonitorEvent Role STABLE_DECISION STRICTNESS TxnStatus VALIDITY WAITS_FOR_IN_DOUBT);
paths!(consistory_protocols::transaction::costs: CostTracker);
paths!(consistory_protocols::transaction::execution: RecentTxns);
paths!(consistory_protocols::transaction::judge: CheckedNode Checker MonitorEvent TxnStatus);
paths!(consistory_protocols::transaction::site: CommitProtocol ExecutionConfig ExecutionMessage LogRecord UndecidedTxn);
paths!(consistory_protocols::transaction::spec: nodes_satisfy);
paths!(consistory_protocols::transaction::view: CommitView OUTBOX_TIMER_KEY RecordStyle RoleStyle cost_fields
    decision_label displayed_costs idle_tone txn_state_field wait_fields);
paths!(consistory_protocols::transaction::why: explain_all_unvoted explain_down explain_entry explain_executing
    explain_node explain_operation explain_unvoted timer_text txn_text);
paths!(consistory_protocols::transaction::work: abort_execution arm_timeout);
paths!(consistory_protocols::two_phase_commit::node: CoordinatorTxn ParticipantTxn);
paths!(consistory_protocols::why: PendingRequest armed_timer comma_list explain_pending explanation has_mutant
    local_time node_text obstacles_with_names pending_request);
paths!(consistory_protocols::words: RULES rule_key);

use consistory_protocols as api;

fn root() {
    fields!(api::AnyInspector: metrics metric);
    methods!(api::AnySetup: record_within);
    methods!(api::AnySpec: command_form lists stable_kind_name find_kind caveat inspector);
    exact_variants!(api::ConsensusProperty: Validity Agreement Integrity Termination);
    exact_variants!(api::FailureModel: Everything Crashes Nothing);
    methods!(api::Names: from_groups);
    methods!(api::Property: with_part);
}

fn client_op_trait<T: api::ClientOp>() {
    methods!(T: answered_extended reply_text_extended);
}

fn dyn_inspector_trait<T: api::DynInspector>() {
    methods!(T: featured_path setting_notes directive_notes);
}

fn dyn_spec_trait<T: api::DynSpec>() {
    methods!(T: list set_list check_lists diagram message_label violation);
}

fn instruments_trait<T: api::Instruments>() {
    methods!(T: liveness_excuse oracle);
}

fn render_trait<T: api::Render>() {
    methods!(T: diagram message_label violation featured_path);
}

fn spec_trait<T: api::Spec>() {
    methods!(T: LISTS setting_notes directive_notes list set_list check_lists liveness_excuse oracle);
}
