//! The public items of `consistory-checks`.

paths!(consistory_checks: ExtraCheck Isolation Violation);

use consistory_checks as api;

fn root() {
    variants!(api::ExtraCheck: VersionOrders FracturedReads UnwrittenValues AllReads OwnAccesses);
    methods!(api::Isolation: STRICT_SERIALIZABLE ALL from_name id first_violation);
    fields!(api::Violation: name anomaly transactions last extra_check);
}
