//! The public items of `consistory-kernel`.

paths!(consistory_kernel: notes);
paths!(consistory_kernel::notes: CRASHED CRASHED_DISK_LOST CRASHED_DISK_TORN CUT CUT_ENDED HALTED HEALED LOST_ABSENT
    LOST_AT_RANDOM LOST_DOWN LOST_UNREACHABLE PARTITIONED PARTITION_ENDED PAUSED RESTARTED RESUMED SLOW SLOW_DISK
    SLOW_DISK_ENDED SLOW_ENDED VIOLATION WRITES_LOST is_crash is_from_kernel is_message_loss);

use consistory_kernel as api;

fn root() {
    all_fields!(api::FaultsSeen: crashes delays amnesia);
    all_fields!(api::NodeCommand: text whom body);
    methods!(api::Opaque: digest);
    all_fields!(api::PendingChoice: process key options);
    all_fields!(api::RandomFaults: faults every lasting spares_majority);
    all_fields!(api::Violation: property step time nodes suffered);
}

fn observation_members<P: api::Protocol>() {
    methods!(api::Observation<'_, P>: disk_of messages);
}

fn operation_members<T: api::Operation>() {
    methods!(T: follow_up);
}
