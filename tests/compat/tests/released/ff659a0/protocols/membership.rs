//! The public items of `consistory_protocols::membership`.

paths!(consistory_protocols::membership: detection election heartbeats leases swim);
paths!(consistory_protocols::membership::detection: DetectionStats Detector HELD Status WORDS board card condition
    is_exact status_text why);
paths!(consistory_protocols::membership::election: Config Election Mutant Registered properties);
paths!(consistory_protocols::membership::election::properties: AGREED HIGHEST_WINS Monitor ROWS TWO_LEADERS);
paths!(consistory_protocols::membership::heartbeats: Config Heartbeats Mutant Registered properties);
paths!(consistory_protocols::membership::heartbeats::properties: EXACT FALSE_ALARM FORGIVES Monitor ROWS);
paths!(consistory_protocols::membership::leases: Config Leases Mutant Registered properties);
paths!(consistory_protocols::membership::leases::properties: FENCED Monitor NO_LOST_UPDATE ONE_LEASE ROWS SERVED
    TOKENS_RISE TWO_HOLDERS);
paths!(consistory_protocols::membership::swim: Config Mutant Registered Swim properties);
paths!(consistory_protocols::membership::swim::properties: EXACT FALSE_ALARM Monitor NEWEST_WINS REFUTED ROWS
    SUSPECTED_FIRST);

use consistory_protocols as api;

fn detection<P: api::Spec>() {
    methods!(api::membership::detection::DetectionStats: record_declaration);
    let _ = api::membership::detection::DetectionStats::observe::<P>;
    exact_variants!(api::membership::detection::Status: Alive Suspect Dead);
}

fn election() {
    let _ = api::membership::election::Election;
    exact_variants!(api::membership::election::Mutant: NoAnswer PassAll);
}

fn heartbeats() {
    let _ = api::membership::heartbeats::Heartbeats;
    exact_variants!(api::membership::heartbeats::Mutant: NeverForgive);
}

fn leases() {
    let _ = api::membership::leases::Leases;
    exact_variants!(api::membership::leases::Mutant: UnfencedReads ForgetToken NoGrace);
}

fn swim() {
    exact_variants!(api::membership::swim::Mutant: NoSuspicion NoIncarnations);
    let _ = api::membership::swim::Swim;
}
