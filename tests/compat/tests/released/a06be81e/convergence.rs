//! The public items of `consistory-convergence`.

paths!(consistory_convergence: compat crdt crdt_counter crdt_register crdt_set crdt_text data_sync epidemics);
paths!(consistory_convergence::compat: crdt crdt_set crdt_text epidemics);
paths!(consistory_convergence::compat::crdt: AcceptedUpdate Config Crdt Datatype Mutant Notation ReplicaView
    ReplicationMode Ship Source properties);
paths!(consistory_convergence::compat::crdt_set: Effect INSPECTOR Kind Members Registered SPEC TaggedSet);
paths!(consistory_convergence::compat::crdt_text: CHARS_MAX Effect Element INSPECTOR LETTERS_MAX Letter Op Registered
    Rga SPEC);
paths!(consistory_convergence::compat::epidemics: Config Direction Dissemination Epidemics INSPECTOR Registered Rounds
    SPEC Spread Stop StopRule Timer item message mutants neighbours node op properties rumours theory topology);
paths!(consistory_convergence::compat::epidemics::item: Database Item Known Stamp StoredItem Timestamp Write);
paths!(consistory_convergence::compat::epidemics::neighbours: Peers);
paths!(consistory_convergence::compat::epidemics::node: Deed Node);
paths!(consistory_convergence::crdt: AcceptedUpdate Config Crdt Datatype Mutant Notation ReplicaView ReplicationMode
    Source properties);
paths!(consistory_convergence::crdt::properties: AGREEMENT CONCURRENT EVERY_UPDATE_COUNTS LOST_UPDATE Monitor ROWS
    STRONG_CONVERGENCE);
paths!(consistory_convergence::crdt_counter: Counter Effect INSPECTOR Kind Registered SPEC);
paths!(consistory_convergence::crdt_register: Effect INSPECTOR Kind Registered SPEC);
paths!(consistory_convergence::crdt_set: Effect INSPECTOR Kind Registered SPEC TaggedSet);
paths!(consistory_convergence::crdt_text: CHARS_MAX Effect Element INSPECTOR Op Registered Rga SPEC);
paths!(consistory_convergence::data_sync: Config DataSync INSPECTOR Mutant Registered SPEC properties);
paths!(consistory_convergence::data_sync::properties: AGREEMENT DAMAGE_FOUND LAST_COPY LOST_UPDATE Monitor NO_CORRUPTION
    NO_LOST_UPDATE ROWS);
paths!(consistory_convergence::epidemics: Config Direction Dissemination Epidemics INSPECTOR Registered Rounds SPEC
    StopRule Timer item message mutants node op properties rumours theory topology);
paths!(consistory_convergence::epidemics::item: Database Item StoredItem Timestamp Write);
paths!(consistory_convergence::epidemics::message: Message);
paths!(consistory_convergence::epidemics::mutants: Mutant);
paths!(consistory_convergence::epidemics::node: MonitorEvent Node);
paths!(consistory_convergence::epidemics::op: Op Reply);
paths!(consistory_convergence::epidemics::properties: AGREEMENT CAME_BACK EVERYBODY LEFT_OUT Monitor NEVER_OLDER
    ONLY_WRITTEN ROWS Update);
paths!(consistory_convergence::epidemics::rumours: Rumour);
paths!(consistory_convergence::epidemics::theory: expected);
paths!(consistory_convergence::epidemics::topology: Topology);

use consistory_convergence as api;

fn crdt() {
    methods!(api::crdt::Mutant: NAMES OWN_DELTAS_ONLY);
}

fn crdt_text() {
    methods!(api::crdt_text::Rga: prepare_insert prepare_delete);
}

fn data_sync() {
    methods!(api::data_sync::Mutant: NAMES);
}

fn epidemics() {
    methods!(api::epidemics::mutants::Mutant: NAMES);
    methods!(api::epidemics::node::Node: get);
    methods!(api::epidemics::topology::Topology: peers_of layout);
}

fn accepted_update_members<O>() {
    fields!(api::crdt::AcceptedUpdate<O>: op source dependencies);
}

fn accepted_update_members_2<O>() {
    methods!(api::crdt::AcceptedUpdate<'_, O>: has_observed);
}

fn datatype_members<T: api::crdt::Datatype>() {
    methods!(T: SCENARIO_FILES KEY_SETTINGS PROPERTIES READS_TIME PARTS_MAX FRAME_GAP ID_FIELDS is_correct_read key
        versions trace_request trace_apply trace_join headline summary state_block draw rows tiles effect_tiles parts
        part_id compared_parts rules);
}

fn notation_members<D: api::crdt::Datatype>() {
    fields!(api::crdt::Notation<D>: kind nodes has_metadata);
}

fn replica_view_members<D: api::crdt::Datatype>() {
    fields!(api::crdt::ReplicaView<D>: key now next scale latest next_latest);
}
