//! The public items of `consistory-membership`.

paths!(consistory_membership: compat detection election heartbeats leases swim);
paths!(consistory_membership::compat: detection);
paths!(consistory_membership::compat::detection: ANSWERS BOARD_TITLE DetectionStats Detector HELD Opinion Score Status
    WORDS board card condition is_exact status_text text why);
paths!(consistory_membership::detection: BOARD_TITLE DetectionStats Detector HELD Status WORDS board card condition
    is_exact status_text why);
paths!(consistory_membership::election: Config Election INSPECTOR Mutant Registered SPEC properties);
paths!(consistory_membership::election::properties: AGREED HIGHEST_WINS Monitor ROWS TWO_LEADERS);
paths!(consistory_membership::heartbeats: Config Heartbeats INSPECTOR Mutant Registered SPEC properties);
paths!(consistory_membership::heartbeats::properties: EXACT FALSE_ALARM FORGIVES Monitor ROWS);
paths!(consistory_membership::leases: Config INSPECTOR Leases Mutant Registered SPEC properties);
paths!(consistory_membership::leases::properties: FENCED Monitor NO_LOST_UPDATE ONE_LEASE ROWS SERVED TOKENS_RISE
    TWO_HOLDERS);
paths!(consistory_membership::swim: Config INSPECTOR Mutant Registered SPEC Swim properties);
paths!(consistory_membership::swim::properties: EXACT FALSE_ALARM Monitor NEWEST_WINS REFUTED ROWS SUSPECTED_FIRST);

use super::any;
use consistory_membership as api;

fn detection() {
    methods!(api::detection::DetectionStats: record_declaration);
}

fn election() {
    methods!(api::election::Mutant: NAMES KEEP_RESPONSE_TIMER);
}

fn heartbeats() {
    methods!(api::heartbeats::Mutant: NAMES);
}

fn leases() {
    methods!(api::leases::Mutant: NAMES);
}

fn swim() {
    methods!(api::swim::Mutant: NAMES);
}

fn detection_stats_see<P: consistory_kernel::Protocol>() {
    api::detection::DetectionStats::see::<P>(any(), any());
}
