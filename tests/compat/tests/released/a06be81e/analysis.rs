//! The public items of `consistory-analysis`.

use consistory_analysis as api;

fn cap() {
    all_fields!(api::cap::CapOutcome: asked answered is_linearizable);
    all_fields!(api::cap::PartitionStats: clients latencies);
}

fn imported() {
    all_fields!(api::imported::FaultInterval: what from until);
}

fn verdicts() {
    all_fields!(api::verdicts::Undecided: word because);
    methods!(api::verdicts::Verdicts: strongest_models);
}
