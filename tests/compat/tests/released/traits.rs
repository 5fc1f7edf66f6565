//! The items of the public traits in the first release, and the inherent methods of their trait objects.

fn kernel_chosen<T: consistory_kernel::Chosen>() {
    methods!(T: VALUES CHOICES choice);
}

fn kernel_slot<T: consistory_kernel::Slot>() {
    methods!(T: get set latency);
}

fn kernel_observer<P: consistory_kernel::Protocol, T: consistory_kernel::Observer<P>>() {
    methods!(T: observe);
}

fn kernel_operation<T: consistory_kernel::Operation>() {
    methods!(T: of_kind remember recall);
    types!(T: Reply Memory);
}

fn kernel_payload<T: consistory_kernel::Payload>() {
    methods!(T: kind bytes);
}

fn kernel_storage<T: consistory_kernel::Storage>() {
    methods!(T: write prepare);
    types!(T: Write Directive);
}

fn kernel_protocol<T: consistory_kernel::Protocol>() {
    methods!(T: PARAMETERS DECIDED HAS_ONE_SERVER IS_OPEN FAREWELL derive founders start step latency times_out);
    types!(T: Config Node Durable Message Timer Op Mutant Monitor);
}

fn lab_space<T: consistory_lab::explore::Space>() {
    methods!(T: properties fingerprint holds within text describe);
    types!(T: State Label);
}

fn protocols_explained<T: consistory_protocols::Explained>() {
    methods!(T: node_fields message_fields reply_text reply_fact why matrix board figures curve thread aspect_of);
}

fn protocols_instruments<T: consistory_protocols::Instruments>() {
    methods!(T: metrics metric dispensable fingerprint);
}

fn protocols_shown<T: consistory_protocols::Shown>() {
    methods!(T: defaults_of boot promises parameter setting with_setting names parse_directive order directive_text
        condition eventually lost_writes card stored look_of place links glyph parse_op op_text label answered call
        returned);
}

fn protocols_client_op<T: consistory_protocols::ClientOp>() {
    methods!(T: OBJECT FORMS parse text label answered call returned reply_text);
}

fn protocols_picture<T: consistory_protocols::Picture>() {
    methods!(T: EPOCHS card stored glyph message_fields node_fields why LOOKS look_of ASPECTS aspect_of curve thread
        HELD board matrix);
}

fn protocols_spec<T: consistory_protocols::Spec>() {
    methods!(T: ID TITLE SUMMARY PROPERTIES MUTANTS DIRECTIVES ORDERS TRIED FIGURES STAFF HASTE NODES_MAX BEARS
        SCENARIOS WORDS ANSWERS METRICS defaults promises names place links condition order parse_directive
        directive_text eventually dispensable lost_writes metric);
}

fn protocols_datatype<T: consistory_protocols::crdt::Datatype>() {
    methods!(T: ID TITLE SUMMARY SCENARIOS WORDS ANSWERS PARAMETERS MUTANTS SAYS DONE query prepare naive apply delta
        join bytes value cells kept stretches);
    types!(T: Op Kind Effect);
}

fn protocols_detector<T: consistory_protocols::detection::Detector>() {
    methods!(T: doubts score COMPLETENESS ACCURACY TIME ALARMS);
}

fn protocols_looks<T: consistory_protocols::looks::Looks>() {
    methods!(T: LOOKS look);
}

fn protocols_replicated_log<T: consistory_protocols::replicated_log::ReplicatedLog>() {
    methods!(T: LEADER EPOCH COMMITTED is_leader epoch committed digest);
}

fn protocols_majorities<T: consistory_protocols::replicated_log::Majorities>() {
    methods!(T: SMALL_QUORUM ELECTION LEADERLESS);
}

fn protocols_judged<T: consistory_protocols::transaction::judge::Judged>() {
    methods!(T: happened store standing);
}

fn protocols_commit<T: consistory_protocols::transaction::site::Commit>() {
    methods!(T: site site_mut judge terms timer refusal message begin_commit tells_of_earlier is_certain answer
        tell_client coordinated);
    types!(T: Record Part Ended);
}

fn protocols_logged<T: consistory_protocols::transaction::site::Logged>() {
    methods!(T: txn outcome ended);
}

fn protocols_undecided<T: consistory_protocols::transaction::site::Undecided>() {
    methods!(T: begun home is_in_doubt answers);
}

fn protocols_transaction_shown<T: consistory_protocols::transaction::view::Shown>() {
    methods!(T: disk look timer_key formula);
}

fn session_session<T: consistory_session::Session>() {
    methods!(dyn consistory_session::Session: link whole scenario_text checks matrix board figures haste held card curve
        thread aspects crowd_by turns happenings fault_turns states compare inspect why why_broken answered dials rules
        trace transcript);
    methods!(T: protocol scenario apply now step next_event digest here scene feed timeline spots step_of object forms
        story findings seed counters lost_writes as_any as_contest);
}
