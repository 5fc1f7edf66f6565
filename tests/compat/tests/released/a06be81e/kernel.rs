//! The public items of `consistory-kernel`.

paths!(consistory_kernel: notes);
paths!(consistory_kernel::notes: CRASHED CRASHED_DISK_LOST CRASHED_DISK_TORN CUT CUT_ENDED HALTED HEALED LOST_ABSENT
    LOST_AT_RANDOM LOST_DOWN LOST_UNREACHABLE PARTITIONED PARTITION_ENDED PAUSED RESTARTED RESUMED SLOW SLOW_DISK
    SLOW_DISK_ENDED SLOW_ENDED VIOLATION WRITES_LOST is_crash is_from_kernel is_message_loss);

use consistory_kernel as api;

fn root() {
    all_fields!(api::BranchInfo: id parent forked_at first until);
    all_fields!(api::Choice: name label);
    all_fields!(api::ClientPolicy: retry_after give_up_after);
    all_fields!(api::Counters: messages bytes sent delivered dropped forced_writes operations_ok operations_failed
        operations_unknown);
    all_fields!(api::FaultsSeen: crashes delays amnesia);
    all_fields!(api::Limits: steps scheduled effects waiting);
    all_fields!(api::Moment: time ties);
    all_fields!(api::NodeCommand: text whom body);
    methods!(api::Opaque: digest);
    all_fields!(api::OperationEvent: step time client serial delays stage);
    all_fields!(api::PendingChoice: process key options);
    all_fields!(api::RandomFaults: faults every lasting spares_majority);
    all_fields!(api::ScriptedChoice: process key option);
    all_fields!(api::Segment: journal until);
    all_fields!(api::Violation: property step time nodes suffered);
    all_fields!(api::Workload: weights keys pace target operations);
}

fn observation_members<P: api::Protocol>() {
    methods!(api::Observation<'_, P>: disk_of messages);
}

fn operation_members<T: api::Operation>() {
    methods!(T: follow_up);
}

fn request_members<P: api::Protocol>() {
    all_fields!(api::Request<P>: client serial op);
}

fn setup_members<P: api::Protocol>() {
    all_fields!(api::Setup<P>: nodes clients config network mutants seed directives policy limits);
}
