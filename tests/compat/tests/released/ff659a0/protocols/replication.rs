//! The public items of `consistory_protocols::replication`.

paths!(consistory_protocols::replication: abd chain_replication chunk_store primary_backup quorum_store);
paths!(consistory_protocols::replication::abd: Abd Config Directive Registered Timer WRITER Writers message mutants node
    properties);
paths!(consistory_protocols::replication::abd::message: Cause Message Round Tag Version);
paths!(consistory_protocols::replication::abd::mutants: Mutant);
paths!(consistory_protocols::replication::abd::node: ClientRequest Completed Durable Node NumberedWrite Operation Phase
    Write);
paths!(consistory_protocols::replication::abd::properties: ATOMICITY CONCURRENT_WRITES MAJORITY_ANSWERED
    MONOTONE_REPLICAS Monitor PROGRESS READ_REPAIRS ROWS UNIQUE_TAGS);
paths!(consistory_protocols::replication::chain_replication: ChainReplication Config Mutant Registered properties);
paths!(consistory_protocols::replication::chain_replication::properties: Monitor ROWS STRONG_CONSISTENCY
    UPDATE_PROPAGATION WHOLE);
paths!(consistory_protocols::replication::chunk_store: ChunkStore Config Mutant Registered properties);
paths!(consistory_protocols::replication::chunk_store::properties: DATA_LOST ENOUGH_COPIES Monitor REPAIRED ROWS
    UNREACHABLE);
paths!(consistory_protocols::replication::primary_backup: Config Directive PrimaryBackup Registered Timer attempts log
    message mutants node properties);
paths!(consistory_protocols::replication::primary_backup::attempts: Attempt Attempts);
paths!(consistory_protocols::replication::primary_backup::log: Command Entry Epoch Log Position);
paths!(consistory_protocols::replication::primary_backup::message: FenceAnswer Message Outcome Replicate);
paths!(consistory_protocols::replication::primary_backup::mutants: Mutant);
paths!(consistory_protocols::replication::primary_backup::node: Durable LogWrite Node Progress Role Write);
paths!(consistory_protocols::replication::primary_backup::properties: ACKNOWLEDGED_WRITES_SURVIVE FAILOVER FRESH_READS
    Monitor ONE_PRIMARY_PER_EPOCH PREFIX PROGRESS ROLLED_BACK ROWS STALE_READ TWO_PRIMARIES WRITE_ACKNOWLEDGED
    WRITE_LOST);
paths!(consistory_protocols::replication::quorum_store: Config Fanout QuorumStore Registered Timer Versioning
    anti_entropy message mutants node op properties ring version);
paths!(consistory_protocols::replication::quorum_store::anti_entropy: Entry);
paths!(consistory_protocols::replication::quorum_store::message: Message Round);
paths!(consistory_protocols::replication::quorum_store::mutants: Mutant);
paths!(consistory_protocols::replication::quorum_store::node: Durable Node StepEffects Write);
paths!(consistory_protocols::replication::quorum_store::op: ClientContexts Op Reply values);
paths!(consistory_protocols::replication::quorum_store::properties: AGREEMENT COPIES_GROW FALSE_SIBLING HINTS_ARRIVE
    LOST_UPDATE Monitor PROGRESS QUORUMS_MEET READ_REPAIRS RESURRECTION ROWS SIBLINGS STALE_READ STANDS_IN
    TRUE_SIBLINGS);
paths!(consistory_protocols::replication::quorum_store::ring: owner_count preference_list render segment);
paths!(consistory_protocols::replication::quorum_store::version: Actor Context Dot NewVersion Version VersionSet);

use consistory_protocols as api;

fn abd() {
    let _ = api::replication::abd::Abd;
    exact_variants!(api::replication::abd::Timer: Retry(0));
    exact_variants!(api::replication::abd::Writers: Many One);
    exact_variants!(api::replication::abd::message::Cause: Write Read);
    exact_variants!(api::replication::abd::message::Message: Query(round key) QueryReply(round key version) Update(round
        key version cause) UpdateReply(round));
    exact_variants!(api::replication::abd::mutants::Mutant: SkipWriteBack SmallQuorum ForgetNumber AcceptOlder);
    exact_variants!(api::replication::abd::node::Phase: Query(greatest agreed) Update(version));
    exact_variants!(api::replication::abd::node::Write: Boot Number(0) Store(key version));
}

fn chain_replication() {
    let _ = api::replication::chain_replication::ChainReplication;
    exact_variants!(api::replication::chain_replication::Mutant: HeadReplies ReadAnywhere SkipGaps NoHistory);
}

fn chunk_store() {
    let _ = api::replication::chunk_store::ChunkStore;
    exact_variants!(api::replication::chunk_store::Mutant: TrimAny);
}

fn primary_backup() {
    exact_variants!(api::replication::primary_backup::Directive: Log(0));
    let _ = api::replication::primary_backup::PrimaryBackup;
    exact_variants!(api::replication::primary_backup::Timer: Suspect Heartbeat FenceRetry);
    exact_variants!(api::replication::primary_backup::log::Command: NoOp Client(client serial op));
    methods!(api::replication::primary_backup::log::Log: prefix_digest);
    exact_variants!(api::replication::primary_backup::message::FenceAnswer: Promised(last previous entries) Refused);
    exact_variants!(api::replication::primary_backup::message::Message: Replicate(0) Stored(epoch outcome granted
        attempt) Fence(epoch last next) Fenced(epoch answer));
    exact_variants!(api::replication::primary_backup::message::Outcome: Stored(last) Mismatch(previous conflict first)
        Refused);
    exact_variants!(api::replication::primary_backup::mutants::Mutant: AcknowledgeEarly SkipFenceQuorum IgnoreLongerLog
        AcceptOldEpoch ReuseEpoch NoConsistencyCheck IgnoreLease);
    exact_variants!(api::replication::primary_backup::node::LogWrite: Epoch(epoch in_office) Append(0) Truncate(from));
    exact_variants!(api::replication::primary_backup::node::Role: Backup Candidate(answers) Primary(since peers));
    exact_variants!(api::replication::primary_backup::node::Write: Log(0) Lease(0));
}

fn quorum_store() {
    exact_variants!(api::replication::quorum_store::Fanout: All Quorum);
    let _ = api::replication::quorum_store::QuorumStore;
    exact_variants!(api::replication::quorum_store::Timer: Patience(0) Handoff Compare);
    exact_variants!(api::replication::quorum_store::Versioning: LastWriterWins Server Client Dotted);
    exact_variants!(api::replication::quorum_store::message::Message: Write(round key owner kept) Ack(round owner)
        Read(round key owner) Response(round key owner kept) Repair(key kept) Handoff(key kept) Taken(key kept)
        Compare(hashes) Exchange(leaves entries is_answer));
    exact_variants!(api::replication::quorum_store::mutants::Mutant: SmallQuorum AcceptOlder DropHints ForgetDots);
    methods!(api::replication::quorum_store::node::Durable: replica);
    exact_variants!(api::replication::quorum_store::node::Write: Boot Begin(client serial passed) Copy(key kept)
        Hint(key owner kept));
    methods!(api::replication::quorum_store::op::ClientContexts: update context);
    methods!(api::replication::quorum_store::op::Op: delete is_delete);
    exact_variants!(api::replication::quorum_store::op::Op: Read(0) Write(0 1 2));
    exact_variants!(api::replication::quorum_store::op::Reply: Read(0) Written(0));
    methods!(api::replication::quorum_store::version::Version: is_tombstone);
}
