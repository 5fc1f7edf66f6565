//! The public items of `consistory_protocols::ordering`.

paths!(consistory_protocols::ordering: broadcast chandy_lamport clocks);
paths!(consistory_protocols::ordering::broadcast: Broadcast Config Mutant Registered properties);
paths!(consistory_protocols::ordering::broadcast::properties: AGREEMENT ANSWER_FIRST AT_MOST_ONCE CHOSEN_ORDER Monitor
    ORDERS_DIFFER OVERTAKEN ROWS);
paths!(consistory_protocols::ordering::chandy_lamport: ChandyLamport Config Mutant Registered properties);
paths!(consistory_protocols::ordering::chandy_lamport::properties: COMPLETE CONSISTENT_CUT IN_FLIGHT MONEY_KEPT Monitor
    ROWS);
paths!(consistory_protocols::ordering::clocks: Clocks Config Mutant Registered properties);
paths!(consistory_protocols::ordering::clocks::properties: AGREEMENT BACKWARDS CLOCK_CONDITION FALSE_CAUSALITY
    LATER_LOSES Monitor NEAR_PHYSICAL ROWS);

use consistory_protocols as api;

fn broadcast() {
    let _ = api::ordering::broadcast::Broadcast;
    exact_variants!(api::ordering::broadcast::Mutant: DeliverTwice IgnoreNumbers IgnoreVectors IgnoreSilence);
}

fn chandy_lamport() {
    let _ = api::ordering::chandy_lamport::ChandyLamport;
    exact_variants!(api::ordering::chandy_lamport::Mutant: NoFifo IgnoreChannels);
}

fn clocks() {
    let _ = api::ordering::clocks::Clocks;
    exact_variants!(api::ordering::clocks::Mutant: IgnoreStamps ForgetClocks NoCounter);
}
