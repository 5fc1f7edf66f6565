//! The public items of `consistory-checks`.

paths!(consistory_checks: ExtraCheck Isolation Violation);

use consistory_checks as api;

fn root() {
    all_fields!(api::Anomaly: phenomenon in_real_time steps);
    all_fields!(api::Case: history object initial);
    variants!(api::ExtraCheck: VersionOrders FracturedReads UnwrittenValues AllReads OwnAccesses);
    methods!(api::Isolation: STRICT_SERIALIZABLE ALL from_name id first_violation);
    all_fields!(api::Operation: process key call outcome invoked ended invoked_at ended_at is_final);
    all_fields!(api::Step: from to tie);
    fields!(api::Violation: name anomaly transactions last extra_check);
    all_fields!(api::Witness: process order);
}
