//! The public items of `consistory_protocols::partitioning`.

paths!(consistory_protocols::partitioning: chord dht kademlia load_balancing placement);
paths!(consistory_protocols::partitioning::chord: Chord Config Mutant Registered properties);
paths!(consistory_protocols::partitioning::chord::properties: IDEAL KEY_LOST Monitor NO_KEY_LOST ONE_RING OVERWHELMED
    RIGHT_LOOKUPS ROWS);
paths!(consistory_protocols::partitioning::dht: CAVEAT CONCURRENT_LOOKUPS_MAX FIGURES HELD Item LOOKS LookupResult
    LookupStats NodeIds ORDERS WAIT_REASON WORDS buttons cell initial_members key_position lookup_path parse_command
    random_position setup);
paths!(consistory_protocols::partitioning::kademlia: Config Kademlia Mutant Registered properties);
paths!(consistory_protocols::partitioning::kademlia::properties: FINDS_CLOSEST KEEPS_THE_LIVING MISSED Monitor ROWS);
paths!(consistory_protocols::partitioning::load_balancing: Config LoadBalancing Mutant Registered properties);
paths!(consistory_protocols::partitioning::load_balancing::properties: ANSWERED_ONCE BOUNDED_QUEUES IN_SERVICE Monitor
    ONLY_HEALTHY ROWS WASTED_WORK WITHIN_BUDGET);
paths!(consistory_protocols::partitioning::placement: Config Mutant Placement Registered properties);
paths!(consistory_protocols::partitioning::placement::properties: KEY_LOST MOVED_SAFELY Monitor PLACED ROWS);

use consistory_protocols as api;

fn chord() {
    let _ = api::partitioning::chord::Chord;
    exact_variants!(api::partitioning::chord::Mutant: NoSuccessorList NoStabilise HandOverBeforeCopy Original);
}

fn kademlia() {
    let _ = api::partitioning::kademlia::Kademlia;
    exact_variants!(api::partitioning::kademlia::Mutant: EvictOldest OneRound);
}

fn load_balancing() {
    let _ = api::partitioning::load_balancing::LoadBalancing;
    exact_variants!(api::partitioning::load_balancing::Mutant: EveryAnswer FreeRetries BlindRing RetriesPass);
}

fn placement() {
    exact_variants!(api::partitioning::placement::Mutant: HandOverBeforeCopy AnyView);
    let _ = api::partitioning::placement::Placement;
}
