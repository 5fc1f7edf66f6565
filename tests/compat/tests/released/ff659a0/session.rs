//! The public items of `consistory-session`.

paths!(consistory_session: AnyInspector ListInfo MissingCode ParameterInfo ParameterType RULE_WORDS Reference
    ResponseOrigin SessionError TracedStep Violation Walkthrough WalkthroughLine analysis check_link comparison
    decode_utf16 descriptors extract_fragment is_section link_from_bytes link_from_versioned_bytes loaded_spec
    loaded_template needs_full_open open_gallery open_run_within open_saved register_answers register_spec
    register_words resolve_reference statement_examples views);
paths!(consistory_session::analysis: anomalies availability cap explain imported models summary timestamps verdicts);
paths!(consistory_session::analysis::anomalies: describe_step name);
paths!(consistory_session::analysis::availability: PartitionAvailability);
paths!(consistory_session::analysis::cap: CapOutcome PartitionStats);
paths!(consistory_session::analysis::explain: explain_step);
paths!(consistory_session::analysis::imported: BYTES_MAX FaultInterval HistoryReader ImportedHistory OPERATIONS_MAX
    check_size subjects);
paths!(consistory_session::analysis::models: Availability Example Model STRONGEST TOP entry next_weaker separating);
paths!(consistory_session::analysis::summary: Better ROWS Row RunSummary Unit best protocol_rows);
paths!(consistory_session::analysis::timestamps: Timestamps);
paths!(consistory_session::analysis::verdicts: IncrementalChecker ModelVerdict Undecided Verdicts WitnessOrder
    check_history model_keys);
paths!(consistory_session::anomalies: describe_step);
paths!(consistory_session::atlas: STRONGEST TOP next_weaker separating);
paths!(consistory_session::because: explain_step);
paths!(consistory_session::cap: CapOutcome PartitionStats);
paths!(consistory_session::compare: BranchDiff BranchOutcome OperationCounts);
paths!(consistory_session::comparison: Comparison ComparisonItem ComparisonRun Entry Measurement Participant ResultCell
    ResultRow SUMMARY_LABELS ScriptStep SharedSession TradeOff check_setting comparisons find is_address open open_text
    participant_parameters relative_to_script script_of scripts shared_settings text_of);
paths!(consistory_session::contest: Comparison ComparisonItem ComparisonRun Measurement Participant ResultCell ResultRow
    SUMMARY_LABELS ScriptStep SharedSession TradeOff comparisons participant_parameters relative_to_script);
paths!(consistory_session::descriptors: abd broadcast chain_replication chandy_lamport checkpoints chord chunk_store
    clocks crdt_counter crdt_register crdt_set crdt_text data_sync election epidemics heartbeats kademlia leases
    load_balancing majority_vote map_reduce multi_paxos paxos paxos_commit placement primary_backup quorum_store raft
    raft_production saga swim three_phase_commit two_phase_commit);
paths!(consistory_session::descriptors::abd: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::broadcast: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::chain_replication: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::chandy_lamport: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::checkpoints: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::chord: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::chunk_store: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::clocks: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::crdt_counter: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::crdt_register: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::crdt_set: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::crdt_text: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::data_sync: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::election: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::epidemics: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::heartbeats: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::kademlia: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::leases: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::load_balancing: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::majority_vote: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::map_reduce: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::multi_paxos: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::paxos: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::paxos_commit: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::placement: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::primary_backup: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::quorum_store: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::raft: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::raft_production: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::saga: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::swim: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::three_phase_commit: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::descriptors::two_phase_commit: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::export: Format svg trace);
paths!(consistory_session::export::svg: Colours Slides Snapshot Theme comparison diagram stage);
paths!(consistory_session::export::trace: lines);
paths!(consistory_session::figures: RunSummary protocol_rows);
paths!(consistory_session::guide: Advice Evidence Rejection Requirements SEEDS Threshold);
paths!(consistory_session::happenings: Event EventKind EventMessage);
paths!(consistory_session::history: FaultEvent ObservedOperation OperationEvent operation_events operation_events_on);
paths!(consistory_session::kits: abd broadcast chain_replication chandy_lamport checkpoints chord chunk_store clocks
    crdt_counter crdt_register crdt_set crdt_text data_sync election epidemics heartbeats kademlia leases load_balancing
    majority_vote map_reduce multi_paxos paxos paxos_commit placement primary_backup quorum_store raft raft_production
    saga swim three_phase_commit two_phase_commit);
paths!(consistory_session::kits::abd: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::broadcast: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::chain_replication: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::chandy_lamport: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::checkpoints: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::chord: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::chunk_store: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::clocks: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::crdt_counter: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::crdt_register: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::crdt_set: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::crdt_text: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::data_sync: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::election: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::epidemics: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::heartbeats: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::kademlia: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::leases: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::load_balancing: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::majority_vote: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::map_reduce: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::multi_paxos: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::paxos: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::paxos_commit: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::placement: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::primary_backup: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::quorum_store: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::raft: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::raft_production: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::saga: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::swim: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::three_phase_commit: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::kits::two_phase_commit: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_session::metrics: Measurement measure_loaded);
paths!(consistory_session::orders: WEIGHT_NAMES fault_injection_text set_fault_injection set_timeout timeouts_text);
paths!(consistory_session::parameters: Overrides ParameterInfo ParameterType describe live_edit);
paths!(consistory_session::recorded: FaultInterval HistoryReader ImportedHistory check_size);
paths!(consistory_session::repeats: group_repeats);
paths!(consistory_session::scenario: Caption CustomText Execution Expectations SettingNotice execute lists moment_text
    notation parameters setting_notices spelling);
paths!(consistory_session::scenario::lists: ListInfo describe);
paths!(consistory_session::scenario::notation: WEIGHT_NAMES default_workload disk_text fault_injection_text parse_signed
    set_fault_injection set_timeout set_workload signed_text timeouts_text workload_text);
paths!(consistory_session::scenario::parameters: CLIENTS_MAX Overrides ParameterInfo ParameterType describe differences
    live_edit set value_text);
paths!(consistory_session::scenario::parse: BYTES_MAX);
paths!(consistory_session::scenario::spelling: standard_operation standard_scenario standard_setting standard_statement
    standard_value with_suggestion);
paths!(consistory_session::spacetime: CausalCone EventPoint EventPointKind EventPoints Selection);
paths!(consistory_session::stamps: Timestamps);
paths!(consistory_session::still: Slides Snapshot comparison);
paths!(consistory_session::verdicts: IncrementalChecker Undecided check_history model_keys);
paths!(consistory_session::views: diff events halt history metrics plot repeats spacetime);
paths!(consistory_session::views::diff: BranchDiff BranchOutcome Change Instant NodeDiff NodeState OperationCounts
    diff);
paths!(consistory_session::views::events: Event EventKind EventMessage);
paths!(consistory_session::views::halt: Halt);
paths!(consistory_session::views::history: ClientHistory FaultEvent FaultKind FaultSpan ObservedOperation OperationEvent
    Stage operation_events operation_events_on);
paths!(consistory_session::views::metrics: COMMON Measurement measure measure_loaded);
paths!(consistory_session::views::plot: Axis Filter Label Overlay Part Pen Plot Surface);
paths!(consistory_session::views::repeats: group_repeats is_loss);
paths!(consistory_session::views::spacetime: CausalCone EventPoint EventPointKind EventPoints Relation Selection);
paths!(consistory_session::words: args chinese_tables english_tables lazy_english_tables sentence_with
    startup_english_tables);
paths!(consistory_session::words::args: count list nested plain);

use consistory_session as api;

fn analysis() {
    methods!(api::analysis::availability::PartitionAvailability: is_available);
    fields!(api::analysis::availability::PartitionAvailability: answered unanswered undecided clients);
    methods!(api::analysis::cap::CapOutcome: classify from_history describe);
    methods!(api::analysis::cap::PartitionStats: from_history);
    methods!(api::analysis::imported::HistoryReader: with_final_reads read_batch);
    methods!(api::analysis::imported::ImportedHistory: uses_final_reads client_arg resolve resolve_verdicts);
    fields!(api::analysis::imported::ImportedHistory: unique_ids needs_balances);
    exact_variants!(api::analysis::models::Availability: Total Sticky Unavailable);
    methods!(api::analysis::models::Example: history);
    fields!(api::analysis::models::Example: 1);
    exact_variants!(api::analysis::summary::Better: Less More Cheaper);
    methods!(api::analysis::summary::RunSummary: from_session);
    exact_variants!(api::analysis::summary::Unit: Count Time);
    methods!(api::analysis::timestamps::Timestamps: relation_key);
    methods!(api::analysis::verdicts::IncrementalChecker: step);
}

fn comparison() {
    methods!(api::comparison::Comparison: captions);
    methods!(api::comparison::ComparisonRun: results from_text comparison trade_offs);
    methods!(api::comparison::Measurement: of checked);
    fields!(api::comparison::Measurement: name summary clients availability history verdicts);
    fields!(api::comparison::ResultCell: value rating share);
    fields!(api::comparison::ResultRow: id label is_discussed cells);
    fields!(api::comparison::TradeOff: gain cost);
}

fn diff() {
    methods!(api::views::diff::OperationCounts: from_events);
}

fn events() {
    exact_variants!(api::views::events::EventKind: Local Received(0) Lost(0));
}

fn export() {
    methods!(api::export::Format: check);
    variants!(api::export::Format: Trace Shiviz Mermaid SpaceTime Slides);
    methods!(api::export::svg::Colours: from_style_sheet);
    methods!(api::export::svg::Slides: WIDTH HEIGHT new steps file_stem frame step);
    methods!(api::export::svg::Snapshot: VIEWPORT of figure svg thumbnail);
    exact_variants!(api::export::svg::Theme: Light Dark);
}

fn guide() {
    fields!(api::guide::Advice: outcomes evidence best rejections impossibility replicas);
    methods!(api::guide::Evidence: comparison_text);
    fields!(api::guide::Evidence: tested trial seed passed);
    exact_variants!(api::guide::Measure: Unanswered Explained(0) Broken Latency Bytes Messages Own(0) So(0));
    exact_variants!(api::guide::Rejection: Fails(0) Beaten(0) NoCheaper);
    methods!(api::guide::Requirements: advise required recommend);
    exact_variants!(api::guide::Threshold: None Yes AtMost(0) AtLeast(0));
    methods!(api::guide::Topic: simulate caveat comparison_text);
}

fn halt() {
    methods!(api::views::halt::Halt: of recorded limit reason sentence);
    fields!(api::views::halt::Halt: step time);
}

fn history() {
    methods!(api::views::history::ClientHistory: from_events);
    exact_variants!(api::views::history::FaultKind: Crash Pause Partition Cut Slow SlowDisk);
    exact_variants!(api::views::history::Stage: Invoked Ok(0) Failed Unknown);
}

fn plot() {
    variants!(api::views::plot::Axis: Order Time Spaced);
    methods!(api::views::plot::Filter: MAX_HIDEABLE ALL has);
    fields!(api::views::plot::Filter: local messages clients hidden);
    methods!(api::views::plot::Label: bounds);
    fields!(api::views::plot::Label: text at align font ink is_rotated);
    methods!(api::views::plot::Overlay: new);
    fields!(api::views::plot::Overlay: time cone cursor);
    variants!(api::views::plot::Part: Event(0) Message(0));
    methods!(api::views::plot::Pen: DASHES);
    fields!(api::views::plot::Pen: ink opacity width is_dashed);
    methods!(api::views::plot::Plot: draw size arrange replace_from set pan zoom reveal near neighbour);
}

fn root() {
    exact_variants!(api::Command: Advance(to) Play(to events) Seek(to) SeekStep(step) Step(0) Jump(0)
        SwitchBranch(branch) Edit(0));
    exact_variants!(api::Direction: Back Forward);
    exact_variants!(api::Disk: Kept Lost);
    exact_variants!(api::EditCommand: Crash(0 1) Leave(0) Join(0) Restart(0) Pause(0) Resume(0) TimeOut(0) Skew(0 1)
        SpreadTimers AlignTimers Cut(0 1) Mend(0 1) Partition(0) Heal Drop(0) Hold(0) Release(0) Delay(0 1) Deliver(0)
        Duplicate(0) Invoke(client operation target) Set(name value) Statement(0));
    methods!(api::ListInfo: value value_of);
    fields!(api::ListInfo: parameter entries);
    methods!(api::LiveRun: expectations edits_of edited_messages seek SEARCH_TIME SEARCH_EVENTS last_traced_step
        next_execution);
    exact_variants!(api::MissingCode: Spec(0) Answers(0));
    methods!(api::Opened<api::LiveRun>: boxed);
    exact_variants!(api::ParameterType: Choice(choices) Number(min max) Ratio(max) Duration(min max) Range(min max)
        Latency);
    methods!(api::Rule: statement list_disabled);
    exact_variants!(api::Selection: Process(0) Message(0) Step(0) Entry(0 1));
    exact_variants!(api::Source: Address(0) Text(0));
    methods!(api::Topics: PARAMETERS);
    all_fields!(api::Topics: 0);
    fields!(api::TracedStep: step time node traces);
    methods!(api::Walkthrough: merged_lines);
}

fn scenario() {
    exact_variants!(api::scenario::Action: Crash(0 1) Restart(0) Leave(0) Join(0) Pause(0) Resume(0) Rearm(0 1) Spread
        Align Skew(0 1) Cut(0 1 2) Mend(0 1 2) Partition(0) Heal LinkLatency(0 1 2) Message(0 1) Next(from to kind act)
        Client(client via operation) Slow(0 1) SlowDisk(0 1) Jump(0 1) Flap(from to both up down) Calm Storm(0)
        Adversary(0) Mutant(0 1) Workload(0 1) Patience(0 1));
    exact_variants!(api::scenario::Caption: Key(0) Own(0));
    methods!(api::scenario::CustomText: is_custom);
    fields!(api::scenario::Expectations: count unmet unreached is_overridden);
    exact_variants!(api::scenario::Expected: Holds(0) Violated(0) Reached(0) So(0) Not(0));
    fields!(api::scenario::SettingNotice: subject is_statement effect text is_warning);
    exact_variants!(api::scenario::Statement: Set(0) Act(0) Run(0) Await(0 1) Expect(0) Say(0) Cursor(0) Directive(0
        1));
    methods!(api::scenario::parse::Token: error);
}

fn spacetime() {
    methods!(api::views::spacetime::CausalCone: new);
    exact_variants!(api::views::spacetime::EventPointKind: Received Asked Lost Local Client Fault);
    exact_variants!(api::views::spacetime::Relation: Same Before After Concurrent);
}

fn words() {
    exact_variants!(api::words::Language: English Chinese);
}

fn session_trait<T: api::Session>() {
    methods!(dyn api::Session: checked_link save all_steps speed_offset state_label names propagation_path featured_path
        halts large_cluster_by operation_events events fault_events availability setting_notices diff_branches explain
        explain_violations response_origin parameters lists disabled_rules);
    methods!(T: diagram message_labels timeline_outline current_step seek_to_step step_count interrupted_at
        can_return_to_walkthrough return_to_walkthrough main_finding);
}

fn surface_trait<T: api::views::plot::Surface>() {
    methods!(T: set_pen start_part polyline circle text);
}
