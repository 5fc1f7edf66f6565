//! The public items of `consistory-compute`.

paths!(consistory_compute: checkpoints map_reduce);
paths!(consistory_compute::checkpoints: Checkpoints Config INSPECTOR Mutant Registered SPEC properties);
paths!(consistory_compute::checkpoints::properties: CAUGHT_UP Monitor RECOVERABLE ROLLED_BACK ROWS SAME_RESULT);
paths!(consistory_compute::map_reduce: Config INSPECTOR MapReduce Mutant Registered SPEC properties);
paths!(consistory_compute::map_reduce::properties: COUNTED_ONCE FINISHED Monitor RAN_TWICE ROWS);

use consistory_compute as api;

fn checkpoints() {
    methods!(api::checkpoints::Mutant: NAMES);
}

fn map_reduce() {
    methods!(api::map_reduce::Mutant: NAMES COUNT_DUPLICATES ACCEPT_OLD_REPORTS);
}
