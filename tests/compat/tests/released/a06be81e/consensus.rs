//! The public items of `consistory-consensus`.

paths!(consistory_consensus: Consensus Decided Decision DecisionStatus PropertyIds Proposal Propose Rules Standing
    agreement compat integrity knows majority_vote multi_paxos paxos pbft raft raft_production single_value termination
    validity zab);
paths!(consistory_consensus::compat: multi_paxos paxos raft_production);
paths!(consistory_consensus::compat::multi_paxos: Config Directive Given INSPECTOR InitialSlot MultiPaxos Registered
    SPEC Span Timer ballot log message mutants node properties);
paths!(consistory_consensus::compat::multi_paxos::node: Durable Happening LeaderState Leading MonitorEvent Node Record
    Role);
paths!(consistory_consensus::compat::paxos: Backoff Config INSPECTOR Learning Paxos Placement Registered SPEC Timer
    learner message mutants node properties proposer roles);
paths!(consistory_consensus::compat::paxos::node: Did Durable MonitorEvent Node Write);
paths!(consistory_consensus::compat::raft_production: Changes Config INSPECTOR Mutant RaftProduction Reads Registered
    SPEC Timer disk members message node properties storage);
paths!(consistory_consensus::compat::raft_production::message: Append AppendArgs Beat Campaign Change EchoContext
    Message Order);
paths!(consistory_consensus::compat::raft_production::node: LeaderState Node Office Progress Role);
paths!(consistory_consensus::majority_vote: Config INSPECTOR MajorityVote Message Registered SPEC Timer mutants node
    properties);
paths!(consistory_consensus::majority_vote::mutants: Mutant);
paths!(consistory_consensus::majority_vote::node: Decision Durable Node);
paths!(consistory_consensus::majority_vote::properties: AGREEMENT DECIDED INTEGRITY IN_DOUBT Monitor ONE_VOTE ROWS SPLIT
    TERMINATION VALIDITY);
paths!(consistory_consensus::multi_paxos: Config Directive INSPECTOR InitialSlot MultiPaxos Registered SPEC Span Timer
    ballot log message mutants node properties);
paths!(consistory_consensus::multi_paxos::ballot: Ballot);
paths!(consistory_consensus::multi_paxos::log: Command Entry Log Proposal);
paths!(consistory_consensus::multi_paxos::message: Message);
paths!(consistory_consensus::multi_paxos::mutants: Mutant);
paths!(consistory_consensus::multi_paxos::node: Durable LeaderState MonitorEvent Node Record Role);
paths!(consistory_consensus::multi_paxos::properties: AGREEMENT BALLOT_PRE_EMPTED CAUGHT_UP CHOSEN CHOSEN_IS_STABLE
    FRESH_READS GAP_FILLED INTEGRITY LEADER_ELECTED LOCAL_READ Monitor PIPELINED PROGRESS PROMISE_KEPT ROWS STALE_READ
    STATE_MACHINE_SAFETY VALIDITY VALUE_ADOPTED);
paths!(consistory_consensus::paxos: Backoff Config INSPECTOR Learning Paxos Placement Registered SPEC Timer learner
    message mutants node properties proposer roles);
paths!(consistory_consensus::paxos::learner: Learner);
paths!(consistory_consensus::paxos::message: Ballot Message Vote);
paths!(consistory_consensus::paxos::mutants: Mutant);
paths!(consistory_consensus::paxos::node: Durable MonitorEvent Node Write);
paths!(consistory_consensus::paxos::properties: AGREEMENT CHOSEN CHOSEN_IS_KEPT Chosen DUEL INTEGRITY LEARNED_WAS_CHOSEN
    Monitor NACK PROMISE_KEPT ROWS TERMINATION UNIQUE_BALLOTS VALIDITY VALUE_ADOPTED);
paths!(consistory_consensus::paxos::proposer: Attempt Phase Proposer);
paths!(consistory_consensus::paxos::roles: Quorums Roles);
paths!(consistory_consensus::pbft: Config INSPECTOR Mutant Pbft Registered SPEC properties);
paths!(consistory_consensus::pbft::properties: AGREEMENT CORRECT_RESULTS CORRECT_STATE Monitor PROGRESS ROWS
    STATE_TRANSFERRED UNIQUE_NEW_VIEW UNIQUE_PREPARE VALIDITY VIEW_CHANGED);
paths!(consistory_consensus::raft: Config Directive INSPECTOR Raft Registered SPEC Timer log message mutants node
    properties rules snapshot);
paths!(consistory_consensus::raft::log: Command Entry Log Position);
paths!(consistory_consensus::raft::message: Message Outcome);
paths!(consistory_consensus::raft::mutants: Mutant);
paths!(consistory_consensus::raft::node: Durable Node Progress Role Write);
paths!(consistory_consensus::raft::properties: ELECTION_SAFETY ENTRY_COMMITTED ENTRY_OVERWRITTEN FAITHFUL_SNAPSHOTS
    INTEGRITY LEADER_APPEND_ONLY LEADER_COMPLETENESS LEADER_ELECTED LOG_MATCHING Monitor PROGRESS ROWS
    STATE_MACHINE_SAFETY VALIDITY VOTE_SPLIT);
paths!(consistory_consensus::raft::rules: AppendRequest Commit Follower VoteRequest Voter append_entries backtrack
    next_commit should_grant_vote);
paths!(consistory_consensus::raft::snapshot: Chunk);
paths!(consistory_consensus::raft_production: Changes Config INSPECTOR Mutant RaftProduction Reads Registered SPEC Timer
    members message node properties storage);
paths!(consistory_consensus::raft_production::members: Members);
paths!(consistory_consensus::raft_production::message: AppendArgs Campaign Change EchoContext Message Order);
paths!(consistory_consensus::raft_production::node: LeaderState Node Progress Role);
paths!(consistory_consensus::raft_production::properties: BACKED_TERMS ELECTION_SAFETY EXCLUSIVE_LEASE FRESH_READS
    INDEX_READ LEADER_COMPLETENESS LEADER_IN_TOUCH LEASE_READ Monitor PRE_VOTES_ANSWERED PROGRESS PROMOTED
    QUORUMS_OVERLAP ROWS STALE_READ STATE_MACHINE_SAFETY SUCCESSOR_READY TRANSFERRED);
paths!(consistory_consensus::raft_production::storage: Content Durable Write);
paths!(consistory_consensus::single_value: Consensus Decided Decision DecisionStatus PropertyIds Proposal Propose
    agreement integrity knows termination validity);
paths!(consistory_consensus::zab: Config INSPECTOR Mutant Registered SPEC Zab properties);
paths!(consistory_consensus::zab::properties: LOCK_ORDER MONOTONIC_READS Monitor NO_DUPLICATES PRIMARY_INTEGRITY
    PRIMARY_ORDER PROGRESS ROWS SNAPSHOT_INSTALLED STALE_READ TOTAL_ORDER TRUNCATED TWO_HOLDERS);

use consistory_consensus as api;

fn majority_vote() {
    methods!(api::majority_vote::mutants::Mutant: NAMES);
}

fn multi_paxos() {
    methods!(api::multi_paxos::Config: standard);
    methods!(api::multi_paxos::mutants::Mutant: NAMES SKIP_OWN_LOG COUNT_OLD_PROMISES);
    methods!(api::multi_paxos::node::Node: leader_state candidate_ballot leader_ballot);
}

fn paxos() {
    methods!(api::paxos::Config: standard);
    methods!(api::paxos::mutants::Mutant: NAMES COUNT_OLD_PROMISES);
    methods!(api::paxos::roles::Roles: are_colocated nth_proposer);
}

fn pbft() {
    variants!(api::pbft::Mutant: TooManyFaulty FewPrepares NoCommitPhase ForgetPrepared TrustNewView TrustCertificates
        UnsignedRequests TrustState OneReply RestartView TrustCheckpoints CountRepeats);
    methods!(api::pbft::Mutant: ROWS NAMES);
}

fn raft() {
    methods!(api::raft::mutants::Mutant: NAMES COUNT_OLD_RESPONSES);
    exact_variants!(api::raft::rules::Commit: Unchanged OldTerm(0) Advance(0));
    all_fields!(api::raft::rules::VoteRequest: candidate term last_log);
    all_fields!(api::raft::rules::Voter: term voted_for last_log);
}

fn raft_production() {
    methods!(api::raft_production::Mutant: NAMES COUNT_OLD_RESPONSES VOTE_DURING_LEASE IGNORE_STALE_PRE_VOTES);
    methods!(api::raft_production::node::Node: is_pre_candidate);
    methods!(api::raft_production::node::Node: leader_state);
}

fn single_value() {
    methods!(api::single_value::Consensus: propose observe has_proposed first_proposed_at decisions);
    all_fields!(api::single_value::DecisionStatus: decided has_written);
    all_fields!(api::single_value::PropertyIds: agreement validity integrity);
    methods!(api::single_value::Proposal: of_nobody);
    methods!(api::single_value::Proposal: unattributed);
}

fn zab() {
    variants!(api::zab::Mutant: UnorderedChannels ForwardLate AnyHistory AckBeforeHistory NoTrunc CommitAlone
        ServeBehind TrustWatch ApplyRetries KeepStaged);
    methods!(api::zab::Mutant: ROWS NAMES);
}

fn append_request_members<C>() {
    all_fields!(api::raft::rules::AppendRequest<C>: leader previous entries leader_commit);
}

fn follower_members<P: consistory_kernel::Protocol, T: api::raft::rules::Follower<P>>() {
    methods!(T: log truncate_from append commit_up_to);
    types!(T: Command);
}
