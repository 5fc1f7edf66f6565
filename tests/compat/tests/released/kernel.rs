//! The public paths of `consistory-kernel` in the first release.

paths!(consistory_kernel: Alarm Answer AnyWorld ArmedTimer Body BranchId BranchInfo Choice Chooser Chosen Chunks
    ClientPolicy ClientState Counters Cx Digest DirectiveOf DiskFate Edit EditError Entry Event Fact Fate Field Finding
    Flight Journal Latency Limit Limits MS Map MarkKind MessageAct MessageId Moment Network Never NodeSet NoteRecord
    Observation Observer OpKind Opaque Operation OperationEvent OperationStage Order Outcome PPM Pace Parameter
    ParameterKind Payload Pending Ppm Process ProcessId ProcessStatus Protocol Purpose Question ReplyOf Request
    RuleState Ruling ScriptedChoice Segment Set Setting Setup SetupError Slot StepId StepKind StepRecord Storage Storm
    Suffered Target Time Timeline Whom Workload World WriteOf choices parameters);
paths!(consistory_kernel::Answer: Done Failed Redirect);
paths!(consistory_kernel::Body: Peer Request Response);
paths!(consistory_kernel::DiskFate: Kept Lost Torn);
paths!(consistory_kernel::Edit: Adversary Answer Calm Crash Cut Duplication Flap Heal Invoke Join Jump Latency Leave
    LinkLatency Loss Mend Message NextMessage Order Partition Patience Pause Rearm Reordering Restart Resume Rule Skew
    Slow SlowDisk Storm Tune Workload);
paths!(consistory_kernel::EditError: Halted IsAbsent IsClosed IsDown IsMember IsUp NoSuchMessage NoSuchOperation
    NoSuchParameter NoSuchProcess NoTimer NotAClient NotANode NotPaused OutOfRange TooManyWaiting WrongHold);
paths!(consistory_kernel::Event: Client Message Timer);
paths!(consistory_kernel::Fact: Name Number Process Time Word);
paths!(consistory_kernel::Fate: Doomed Held Travelling);
paths!(consistory_kernel::Latency: Constant Exponential Mixture Pareto Uniform);
paths!(consistory_kernel::Limit: Effects Scheduled Steps);
paths!(consistory_kernel::MarkKind: Client Commit Fault Finding Leader Loss Milestone Network);
paths!(consistory_kernel::MessageAct: Delay Deliver Drop Duplicate Hold Release);
paths!(consistory_kernel::OpKind: Append CompareAndSet Read ReadList Write);
paths!(consistory_kernel::OperationStage: Ended Invoked);
paths!(consistory_kernel::Outcome: Failed Ok Unknown);
paths!(consistory_kernel::Pace: Every Think);
paths!(consistory_kernel::ParameterKind: Choice Duration Latency Number Range Ratio);
paths!(consistory_kernel::ProcessStatus: Absent Crashed Paused Up);
paths!(consistory_kernel::Purpose: Clients Faults Network Protocol Timers);
paths!(consistory_kernel::RuleState: Off On);
paths!(consistory_kernel::Setting: Duration Latency Number Range Ratio);
paths!(consistory_kernel::SetupError: NoNodes NoSuchNode OutOfRange TooManyProcesses);
paths!(consistory_kernel::StepKind: Boot Client Deliver Disk Edit Fault Lose Timer);
paths!(consistory_kernel::Target: Any Last Node);
paths!(consistory_kernel::Whom: All Any Node);

use consistory_kernel as api;

fn root<P: consistory_kernel::Protocol>() {
    methods!(api::Chooser: seeded recording tape scripted human range chance latency option answer asked into_tape
        diverged);
    fields!(api::Question: process key options);
    fields!(api::ScriptedChoice: process key option);
    methods!(api::Chunks<u8>: push truncate get_mut len is_empty get last iter_from iter);
    fields!(api::ClientPolicy: retry_after give_up_after);
    fields!(api::ClientState: target serial answered pending queue policy workload left);
    let _ = api::Outcome::<api::Opaque>::typed::<u8>;
    fields!(api::Pending: op invoked_at attempts asked);
    fields!(api::Counters: messages bytes sent delivered dropped forced_writes operations_ok operations_failed
        operations_unknown);
    fields!(api::Finding: property step time nodes suffered);
    fields!(api::Limits: steps scheduled effects waiting);
    fields!(api::Suffered: crashes delays amnesia);
    methods!(api::Cx<P>: send reply set_timer cancel_timer persist choose happens pick draw wake_in is_founding store
        peer_after note mark epoch me nodes is_member peers now delays config is_off);
    methods!(api::Digest: word value);
    methods!(api::DiskFate: TORN_MAX);
    let _ = api::Edit::invoke::<u8>;
    fields!(api::Order: text whom body);
    let _ = api::Fact::count as fn(u8) -> _;
    methods!(api::Moment: ALL after);
    fields!(api::Moment: time ties);
    methods!(api::ProcessId: index);
    methods!(api::StepId: NONE);
    methods!(api::Journal: from_step off first end_step step steps last_telling notes_of facts_of notes marked mark
        commits_from mark_count operations epochs);
    fields!(api::NoteRecord: key step actor mark);
    fields!(api::OperationEvent: step time client serial delays stage);
    fields!(api::StepRecord: time cause kind detail actor peer item);
    methods!(api::Latency: FAR is_possible);
    fields!(api::ArmedTimer<u8>: armed_at fires_at cause delays times_out timer);
    methods!(api::Network: flapping passes cuts groups latency_of);
    fields!(api::Network: latency link_latency loss duplicate reorder bandwidth);
    methods!(api::NodeSet: MOST EMPTY ALL of below insert remove with without contains count is_empty nodes to_vec);
    let _ = api::Opaque::new::<u8>;
    let _ = api::Opaque::get::<u8>;
    methods!(api::Choice: new);
    fields!(api::Choice: name label);
    methods!(api::Parameter<u8>: live fixed get set);
    fields!(api::Parameter<u8>: name label kind live);
    methods!(api::ParameterKind: SWITCH accepts);
    methods!(api::Process: local);
    fields!(api::Process: status skew_ppm jumped slow disk_delay);
    methods!(api::Observation<P>: node disk answered is_member members up);
    fields!(api::Observation<P>: nodes changed time made_at config);
    fields!(api::Request<P>: client serial op);
    methods!(api::Ruling: violate lose reach);
    methods!(api::Body: CLIENT_KIND kind size message);
    let _ = api::Body::of as fn(P::Message) -> _;
    methods!(api::Flight: fingerprint);
    fields!(api::Flight: id copy_of from to sent_at departed_at arrives_at cause delays fate body);
    methods!(api::Entry<u8, u8>: or_insert or_default);
    let _ = api::Entry::<u8, u8>::or_insert_with as fn(_, fn() -> _) -> _;
    methods!(api::Map<u8, u8>: new len is_empty clear iter iter_mut keys values values_mut into_keys into_values
        first_key_value last_key_value pop_first insert entry);
    let _ = api::Map::<u8, u8>::retain as fn(_, fn(&_, &mut _) -> _) -> _;
    let _ = api::Map::<u8, u8>::get::<u8>;
    let _ = api::Map::<u8, u8>::get_mut::<u8>;
    let _ = api::Map::<u8, u8>::contains_key::<u8>;
    let _ = api::Map::<u8, u8>::remove::<u8>;
    let _ = api::Map::<u8, u8>::range as fn(_, std::ops::RangeFull) -> _;
    methods!(api::Set<u8>: new len is_empty clear iter first contains insert remove);
    fields!(api::Storm: faults every lasting spares_majority);
    fields!(api::BranchInfo: id parent forked_at first until);
    fields!(api::Segment: journal until);
    methods!(api::Timeline: current branches first_edit_of own_edits path path_of record journal_of journal_on edit_on
        edits of advance advance_some seek seek_step step_forward step_back switch edit world tip tip_of world_at
        world_after replay next_time asked);
    let _ = api::Timeline::new::<P>;
    let _ = api::Timeline::with_budget::<P>;
    let _ = api::Timeline::with_chooser::<P>;
    methods!(api::OpKind: MIXED);
    methods!(api::Pace: gap);
    methods!(api::Workload: KEYS_MAX);
    fields!(api::Workload: weights keys pace target operations);
    methods!(api::AnyWorld: has_adversary apply check step run_to is_due idle_until ties_at moment next_time time steps
        edits digest counters findings reached suffered halted any_config operation is_open network node_count members
        process_ids process alarms flights client is_off asked into_chooser);
    let _ = api::AnyWorld::typed::<P>;
    methods!(api::Setup<P>: check);
    fields!(api::Setup<P>: nodes clients config network mutants seed directives policy limits);
    methods!(api::World<P>: fingerprint new with_chooser into_any config node disk timers monitor observation);
}
