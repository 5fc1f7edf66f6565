//! The public items of `consistory_protocols::convergence`.

paths!(consistory_protocols::convergence: crdt crdt_counter crdt_register crdt_set crdt_text data_sync epidemics);
paths!(consistory_protocols::convergence::crdt: AcceptedUpdate Config Crdt Datatype Mutant ReplicationMode Source
    properties);
paths!(consistory_protocols::convergence::crdt::properties: AGREEMENT CONCURRENT EVERY_UPDATE_COUNTS LOST_UPDATE Monitor
    ROWS STRONG_CONVERGENCE);
paths!(consistory_protocols::convergence::crdt_counter: Counter Effect Kind Registered);
paths!(consistory_protocols::convergence::crdt_register: Effect Kind Registered);
paths!(consistory_protocols::convergence::crdt_set: Effect Kind Registered TaggedSet);
paths!(consistory_protocols::convergence::crdt_text: CHARS_MAX Effect Element Op Registered Rga);
paths!(consistory_protocols::convergence::data_sync: Config DataSync Mutant Registered properties);
paths!(consistory_protocols::convergence::data_sync::properties: AGREEMENT DAMAGE_FOUND LAST_COPY LOST_UPDATE Monitor
    NO_CORRUPTION NO_LOST_UPDATE ROWS);
paths!(consistory_protocols::convergence::epidemics: Config Direction Dissemination Epidemics Registered Rounds StopRule
    Timer item message mutants node op properties rumours theory topology);
paths!(consistory_protocols::convergence::epidemics::item: Database Item StoredItem Timestamp Write);
paths!(consistory_protocols::convergence::epidemics::message: Message);
paths!(consistory_protocols::convergence::epidemics::mutants: Mutant);
paths!(consistory_protocols::convergence::epidemics::node: MonitorEvent Node);
paths!(consistory_protocols::convergence::epidemics::op: Op Reply);
paths!(consistory_protocols::convergence::epidemics::properties: AGREEMENT CAME_BACK EVERYBODY LEFT_OUT Monitor
    NEVER_OLDER ONLY_WRITTEN ROWS Update);
paths!(consistory_protocols::convergence::epidemics::rumours: Rumour);
paths!(consistory_protocols::convergence::epidemics::theory: expected);
paths!(consistory_protocols::convergence::epidemics::topology: Topology);

use consistory_protocols as api;

fn crdt() {
    methods!(api::convergence::crdt::AcceptedUpdate<u8>: has_observed);
    fields!(api::convergence::crdt::AcceptedUpdate<u8>: op source dependencies);
    exact_variants!(api::convergence::crdt::Mutant: Naive LongerWins AnyDelivery);
    exact_variants!(api::convergence::crdt::ReplicationMode: States Operations Deltas);
}

fn crdt_counter() {
    exact_variants!(api::convergence::crdt_counter::Kind: Growing Signed);
}

fn crdt_register() {
    exact_variants!(api::convergence::crdt_register::Kind: LastWriter MultiValue);
}

fn crdt_set() {
    exact_variants!(api::convergence::crdt_set::Effect: Tag(0) Plain(0) Whole(0));
    exact_variants!(api::convergence::crdt_set::Kind: Growing TwoPhase ObservedRemove);
}

fn crdt_text() {
    exact_variants!(api::convergence::crdt_text::Op: Read Type(0 1) Erase(0 1));
    methods!(api::convergence::crdt_text::Rga: prepare_insert prepare_delete);
}

fn data_sync() {
    let _ = api::convergence::data_sync::DataSync;
    exact_variants!(api::convergence::data_sync::Mutant: NoChecksum NoVersions);
}

fn epidemics() {
    exact_variants!(api::convergence::epidemics::Direction: Push Pull PushPull);
    exact_variants!(api::convergence::epidemics::Dissemination: Rumour AntiEntropy DirectMail Flood);
    let _ = api::convergence::epidemics::Epidemics;
    exact_variants!(api::convergence::epidemics::Rounds: Synchronous Continuous);
    exact_variants!(api::convergence::epidemics::StopRule: Counter Coin);
    exact_variants!(api::convergence::epidemics::Timer: Call);
    exact_variants!(api::convergence::epidemics::item::Write: Hear(0) Serve(item client serial) Forget(0));
    exact_variants!(api::convergence::epidemics::message::Message: Tell(rumours before asks) Ask(before) Answer(rumours
        before) Feedback(heard) Busy(refused) Compare(stamps before direction) Want(keys) Update(items) Mail(0));
    exact_variants!(api::convergence::epidemics::mutants::Mutant: TakeAny HalfMerge);
    exact_variants!(api::convergence::epidemics::node::MonitorEvent: Asked(0) Heard(0 1) Sent(0 1) Refused(0 1));
    methods!(api::convergence::epidemics::node::Node: get);
    exact_variants!(api::convergence::epidemics::op::Op: Read(0) Write(0 1));
    methods!(api::convergence::epidemics::topology::Topology: peers_of layout);
    exact_variants!(api::convergence::epidemics::topology::Topology: All Grid Line Tree);
}

fn datatype_trait<T: api::convergence::crdt::Datatype>() {
    methods!(T: PROPERTIES READS_TIME PARTS_MAX FRAME_GAP ID_FIELDS is_correct_read key versions trace_request
        trace_apply trace_join state_block parts part_id compared_parts rules);
}
