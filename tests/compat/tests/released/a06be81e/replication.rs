//! The public items of `consistory-replication`.

paths!(consistory_replication: abd cache chain_replication chunk_store compat kafka primary_backup quorum_store);
paths!(consistory_replication::abd: Abd Config Directive INSPECTOR Registered SPEC Timer WRITER Writers message mutants
    node properties);
paths!(consistory_replication::abd::message: Cause Message Round Tag Version);
paths!(consistory_replication::abd::mutants: Mutant);
paths!(consistory_replication::abd::node: ClientRequest Completed Durable Node NumberedWrite Operation Phase Write);
paths!(consistory_replication::abd::properties: ATOMICITY CONCURRENT_WRITES MAJORITY_ANSWERED MONOTONE_REPLICAS Monitor
    PROGRESS READ_REPAIRS ROWS UNIQUE_TAGS);
paths!(consistory_replication::cache: Cache Config INSPECTOR Mutant Registered SPEC properties);
paths!(consistory_replication::cache::properties: CONVERGED DURABLE_WRITES Monitor NO_STALE_ENTRY ROWS SET_REJECTED
    STALE_HIT STAMPEDE);
paths!(consistory_replication::chain_replication: ChainReplication Config INSPECTOR Mutant Registered SPEC properties);
paths!(consistory_replication::chain_replication::properties: Monitor ROWS STRONG_CONSISTENCY UPDATE_PROPAGATION WHOLE);
paths!(consistory_replication::chunk_store: ChunkStore Config INSPECTOR Mutant Registered SPEC properties);
paths!(consistory_replication::chunk_store::properties: DATA_LOST ENOUGH_COPIES Monitor REPAIRED ROWS UNREACHABLE);
paths!(consistory_replication::compat: abd primary_backup quorum_store);
paths!(consistory_replication::compat::abd: Abd Config Directive INSPECTOR Registered SPEC Timer WRITER Writers message
    mutants node properties);
paths!(consistory_replication::compat::abd::node: Asked ClientRequest Completed Durable Node Numbered NumberedWrite
    Operation Phase Write);
paths!(consistory_replication::compat::primary_backup: Config Directive INSPECTOR PrimaryBackup Registered SPEC Timer
    attempts log message mutants node properties);
paths!(consistory_replication::compat::quorum_store: Asks Config Fanout INSPECTOR QuorumStore Registered SPEC Timer
    Versioning Versions anti_entropy message mutants node op properties ring trees version);
paths!(consistory_replication::compat::quorum_store::node: Durable Last Node StepEffects Write);
paths!(consistory_replication::compat::quorum_store::op: ClientContexts Memory Op Reply values);
paths!(consistory_replication::compat::quorum_store::ring: copies drawn order owner_count place preference_list render
    segment);
paths!(consistory_replication::compat::quorum_store::version: Actor Context Dot Kept New NewVersion Version VersionSet);
paths!(consistory_replication::kafka: Config INSPECTOR Kafka Mutant Registered SPEC properties);
paths!(consistory_replication::kafka::properties: ACKNOWLEDGED_WRITES_SURVIVE COMMITTED_READS COMPLETE_ISR IN_SYNC
    LOG_MATCHING Monitor NO_DUPLICATES OFFLINE ROWS TRUNCATED);
paths!(consistory_replication::primary_backup: Config Directive INSPECTOR PrimaryBackup Registered SPEC Timer attempts
    log message mutants node properties);
paths!(consistory_replication::primary_backup::attempts: Attempt Attempts);
paths!(consistory_replication::primary_backup::log: Command Entry Epoch Log Position);
paths!(consistory_replication::primary_backup::message: FenceAnswer Message Outcome Replicate);
paths!(consistory_replication::primary_backup::mutants: Mutant);
paths!(consistory_replication::primary_backup::node: Durable LogWrite Node Progress Role Write);
paths!(consistory_replication::primary_backup::properties: ACKNOWLEDGED_WRITES_SURVIVE FAILOVER FRESH_READS Monitor
    ONE_PRIMARY_PER_EPOCH PREFIX PROGRESS ROLLED_BACK ROWS STALE_READ TWO_PRIMARIES WRITE_ACKNOWLEDGED WRITE_LOST);
paths!(consistory_replication::quorum_store: Config Fanout INSPECTOR QuorumStore Registered SPEC Timer Versioning
    anti_entropy message mutants node op properties ring version);
paths!(consistory_replication::quorum_store::anti_entropy: Entry);
paths!(consistory_replication::quorum_store::message: Message Round);
paths!(consistory_replication::quorum_store::mutants: Mutant);
paths!(consistory_replication::quorum_store::node: Durable Node StepEffects Write);
paths!(consistory_replication::quorum_store::op: ClientContexts Op Reply values);
paths!(consistory_replication::quorum_store::properties: AGREEMENT COPIES_GROW FALSE_SIBLING HINTS_ARRIVE LOST_UPDATE
    Monitor PROGRESS QUORUMS_MEET READ_REPAIRS RESURRECTION ROWS SIBLINGS STALE_READ STANDS_IN TRUE_SIBLINGS);
paths!(consistory_replication::quorum_store::ring: owner_count preference_list render segment);
paths!(consistory_replication::quorum_store::version: Actor Context Dot NewVersion Version VersionSet);

use consistory_replication as api;

fn abd() {
    methods!(api::abd::mutants::Mutant: NAMES COUNT_OLD_RESPONSES COUNT_OLD_VALUES);
}

fn cache() {
    variants!(api::cache::Mutant: AnyToken KeepLease InvalidateEarly InvalidateOnce VolatileRows RepeatUpdates);
    methods!(api::cache::Mutant: ROWS NAMES);
}

fn chain_replication() {
    methods!(api::chain_replication::Mutant: NAMES ACCEPT_OLD_CHAIN);
}

fn chunk_store() {
    methods!(api::chunk_store::Mutant: NAMES);
}

fn kafka() {
    variants!(api::kafka::Mutant: TruncateToHighWatermark BeforeKip279 BeforeKip320 ShrinkAlone ExpandEarly
        ForgetProducers ReadUncommitted KeepFollowerOffsets CommitBelowMinIsr);
    methods!(api::kafka::Mutant: ROWS NAMES);
}

fn primary_backup() {
    methods!(api::primary_backup::log::Log: prefix_digest);
    methods!(api::primary_backup::mutants::Mutant: NAMES COUNT_OLD_RESPONSES);
}

fn quorum_store() {
    methods!(api::quorum_store::mutants::Mutant: NAMES COUNT_REPEATED_RESPONSES);
    methods!(api::quorum_store::node::Durable: replica);
    methods!(api::quorum_store::op::ClientContexts: update context);
    methods!(api::quorum_store::op::Op: delete is_delete);
    methods!(api::quorum_store::version::Version: value is_tombstone);
}
