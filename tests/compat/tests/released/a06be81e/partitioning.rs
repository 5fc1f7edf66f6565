//! The public items of `consistory-partitioning`.

paths!(consistory_partitioning: chord compat dht kademlia load_balancing placement);
paths!(consistory_partitioning::chord: Chord Config INSPECTOR Mutant Registered SPEC properties);
paths!(consistory_partitioning::chord::properties: IDEAL KEY_LOST Monitor NO_KEY_LOST ONE_RING OVERWHELMED RIGHT_LOOKUPS
    ROWS);
paths!(consistory_partitioning::compat: dht);
paths!(consistory_partitioning::compat::dht: ANSWERS AT_ONCE BEYOND BOARD_TITLE CAVEAT CONCURRENT_LOOKUPS_MAX Ended
    FIGURES HELD Ids Item LOOKS LookupResult LookupStats Lookups NodeIds ORDERS WAITS WAIT_REASON WORDS any_place
    buttons cell founders initial_members key_position lookup_path offers ordered parse_command place_of random_position
    setup thread);
paths!(consistory_partitioning::dht: BOARD_TITLE CAVEAT CONCURRENT_LOOKUPS_MAX FIGURES HELD Item LOOKS LookupResult
    LookupStats NodeIds ORDERS WAIT_REASON WORDS buttons cell initial_members key_position lookup_path parse_command
    random_position setup);
paths!(consistory_partitioning::kademlia: Config INSPECTOR Kademlia Mutant Registered SPEC properties);
paths!(consistory_partitioning::kademlia::properties: FINDS_CLOSEST KEEPS_THE_LIVING MISSED Monitor ROWS);
paths!(consistory_partitioning::load_balancing: Config INSPECTOR LoadBalancing Mutant Registered SPEC properties);
paths!(consistory_partitioning::load_balancing::properties: ANSWERED_ONCE BOUNDED_QUEUES IN_SERVICE Monitor ONLY_HEALTHY
    ROWS WASTED_WORK WITHIN_BUDGET);
paths!(consistory_partitioning::placement: Config INSPECTOR Mutant Placement Registered SPEC properties);
paths!(consistory_partitioning::placement::properties: KEY_LOST MOVED_SAFELY Monitor PLACED ROWS);

use consistory_partitioning as api;

fn chord() {
    methods!(api::chord::Mutant: NAMES);
}

fn kademlia() {
    methods!(api::kademlia::Mutant: NAMES);
}

fn load_balancing() {
    methods!(api::load_balancing::Mutant: NAMES);
}

fn placement() {
    methods!(api::placement::Mutant: NAMES);
}
