//! The public items of `consistory_protocols::compute`.

paths!(consistory_protocols::compute: checkpoints map_reduce);
paths!(consistory_protocols::compute::checkpoints: Checkpoints Config Mutant Registered properties);
paths!(consistory_protocols::compute::checkpoints::properties: CAUGHT_UP Monitor RECOVERABLE ROLLED_BACK ROWS
    SAME_RESULT);
paths!(consistory_protocols::compute::map_reduce: Config MapReduce Mutant Registered properties);
paths!(consistory_protocols::compute::map_reduce::properties: COUNTED_ONCE FINISHED Monitor RAN_TWICE ROWS);

use consistory_protocols as api;

fn checkpoints() {
    let _ = api::compute::checkpoints::Checkpoints;
    exact_variants!(api::compute::checkpoints::Mutant: Overwrite RestoreNewest);
}

fn map_reduce() {
    let _ = api::compute::map_reduce::MapReduce;
    exact_variants!(api::compute::map_reduce::Mutant: CountEveryMap AppendOutput);
}
