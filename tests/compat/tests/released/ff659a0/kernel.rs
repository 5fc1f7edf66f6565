//! The public items of `consistory-kernel`.

paths!(consistory_kernel: AnyTimer Attempt ChoiceEnum DiskOutcome Evaluations FaultsSeen MEMORY_MAX MessageAction Meter
    MonitorReport NodeCommand PartitionedRequest PendingChoice PendingOperation RandomFaults Recipients RequestStage
    Response Trace TraceValue Violation trace);

use consistory_kernel as api;

fn root<P: api::Protocol>() {
    methods!(api::AnyWorld: memory set_memory_limit is_out_of_memory violations faults_seen armed_timers has_mutant
        pending_choice count_evaluations evaluations);
    methods!(api::Attempt: precedes);
    fields!(api::Attempt: step moment edit is_skipped);
    let _ = api::Body::peer as fn(P::Message) -> _;
    exact_variants!(api::Body: Peer(kind size message) Request(serial op) Response(serial answer));
    all_fields!(api::BranchId: 0);
    methods!(api::Chooser: pending_choice);
    methods!(api::Cx<P>: random_bool random_index random_duration set_timer_after is_initial_boot has_lost_disk
        apply_and_persist is_tracing trace report_epoch node_count message_delays has_mutant);
    let _ = api::Cx::<P>::reply_extended as fn(_, _, _, _, u8) -> _;
    exact_variants!(api::DiskOutcome: Kept Lost Torn(0));
    methods!(api::Edit: digest);
    exact_variants!(api::Edit: Crash(0 1) Restart(0) Pause(0) Resume(0) Skew(0 1) Rearm(0 1) Cut(0 1) Mend(0 1)
        Partition(0) Heal Latency(0) LinkLatency(0 1 2) Loss(0) Duplication(0) Tune(0 1) Message(0 1) NextMessage(from
        to kind act) Invoke(client op target) Answer(0) Slow(0 1) SlowDisk(0 1) Jump(0 1) Flap(from to up down)
        Reordering(0) Calm Storm(0) Workload(0 1) Patience(0 1) Adversary(0) Rule(0 1) Leave(0) Join(0) Order(0));
    exact_variants!(api::EditError: NoSuchProcess(0) NotANode(0) NotAClient(0) IsDown(0) IsUp(0) IsAbsent(0) IsMember(0)
        IsClosed NotPaused(0) NoTimer(0) NoSuchMessage(0) WrongHold(0) OutOfRange NoSuchParameter(0) TooManyWaiting(0)
        NoSuchOperation(0) Halted);
    fields!(api::Evaluations: evaluated excused);
    exact_variants!(api::Event<P>: Message(from message) Timer(0) Client(0));
    exact_variants!(api::Fact: Number(0) Process(0) Time(0) Name(0) Word(0));
    exact_variants!(api::Fate: Travelling Doomed(at wall) Held(since));
    methods!(api::Journal: disabled tracing take_traces last_notable_step marks_before operations_before
        partitioned_requests);
    methods!(api::Latency: MAX is_valid);
    exact_variants!(api::Latency: Constant(0) Uniform(0 1) Exponential(0) Pareto(scale shape_milli) Mixture(0));
    exact_variants!(api::Limit: Steps Scheduled Effects);
    methods!(api::Map<u8, u8>: reserve_one);
    methods!(api::MarkKind: ALL);
    exact_variants!(api::MarkKind: Leader Fault Network Client Finding Milestone Commit Loss);
    exact_variants!(api::MessageAction: Drop Hold Release Delay(0) Deliver Duplicate);
    all_fields!(api::MessageId: 0);
    methods!(api::Meter: add_bytes);
    let _ = api::Meter::add::<u8>;
    let _ = api::Meter::add_shared::<u8>;
    let _ = api::Meter::add_references::<u8>;
    methods!(api::MonitorReport: check evaluate excuse lose_writes);
    methods!(api::Network: can_reach);
    let _ = |value: api::Never| match value {};
    methods!(api::NodeSet: CAPACITY single);
    methods!(api::Observation<P>: has_lost_disk last_acknowledged);
    exact_variants!(api::OpKind: Read Write CompareAndSet Append ReadList);
    methods!(api::Opaque: extension);
    exact_variants!(api::OperationStage: Invoked(0) Ended(0));
    exact_variants!(api::Outcome<u8>: Ok(0) Failed Unknown);
    exact_variants!(api::Pace: Think(0) Every(0));
    exact_variants!(api::ParameterKind: Number(0 1) Duration(0 1) Range(0 1) Ratio(0) Choice(0) Latency);
    fields!(api::PartitionedRequest: step time node groups client serial stage);
    methods!(api::Process: local_time);
    all_fields!(api::ProcessId: 0);
    exact_variants!(api::ProcessStatus: Up Crashed Paused Absent);
    exact_variants!(api::Purpose: Network Timers Faults Protocol Clients);
    exact_variants!(api::Recipients: Node(0) Any(0) All);
    variants!(api::RequestStage: Received(latency) Outstanding Answered Rejected);
    exact_variants!(api::Response<u8>: Done(0) Redirect(0) Failed);
    exact_variants!(api::RuleState: On Off);
    exact_variants!(api::Setting: Number(0) Duration(0) Range(0 1) Ratio(0) Latency(0));
    exact_variants!(api::SetupError: NoNodes TooManyProcesses NoSuchNode(0) OutOfRange);
    all_fields!(api::StepId: 0);
    exact_variants!(api::StepKind: Boot Deliver Lose Timer Client Edit Fault Disk);
    exact_variants!(api::Target: Last Any Node(0));
    methods!(api::Timeline: moment edits_of schedule scheduled next_scheduled forecast edit_or_skip own_attempts
        attempts skipped trace_from from_world advance_bounded seek_before branch_off pending_choice);
    methods!(api::Trace: new);
    fields!(api::Trace: node marker values);
    variants!(api::TraceValue: Fact(0) Unsigned(0) Nodes(0) Symbol(0));
}

fn payload_trait<T: api::Payload>() {
    methods!(T: measure);
}

fn storage_trait<T: api::Storage>() {
    methods!(T: measure_write);
}
