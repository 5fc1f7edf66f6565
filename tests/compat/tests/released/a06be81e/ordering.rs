//! The public items of `consistory-ordering`.

paths!(consistory_ordering: broadcast chandy_lamport clocks);
paths!(consistory_ordering::broadcast: Broadcast Config INSPECTOR Mutant Registered SPEC properties);
paths!(consistory_ordering::broadcast::properties: AGREEMENT ANSWER_FIRST AT_MOST_ONCE CHOSEN_ORDER Monitor
    ORDERS_DIFFER OVERTAKEN ROWS);
paths!(consistory_ordering::chandy_lamport: ChandyLamport Config INSPECTOR Mutant Registered SPEC properties);
paths!(consistory_ordering::chandy_lamport::properties: COMPLETE CONSISTENT_CUT IN_FLIGHT MONEY_KEPT Monitor ROWS);
paths!(consistory_ordering::clocks: Clocks Config INSPECTOR Mutant Registered SPEC properties);
paths!(consistory_ordering::clocks::properties: AGREEMENT BACKWARDS CLOCK_CONDITION FALSE_CAUSALITY LATER_LOSES Monitor
    NEAR_PHYSICAL ROWS);

use consistory_ordering as api;

fn broadcast() {
    methods!(api::broadcast::Mutant: NAMES);
}

fn chandy_lamport() {
    methods!(api::chandy_lamport::Mutant: NAMES DELIVER_DUPLICATES);
}

fn clocks() {
    methods!(api::clocks::Mutant: NAMES);
}
