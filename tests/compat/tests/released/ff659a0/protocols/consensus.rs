//! The public items of `consistory_protocols::consensus`.

paths!(consistory_protocols::consensus: DecisionStatus PropertyIds majority_vote multi_paxos paxos raft raft_production
    single_value);
paths!(consistory_protocols::consensus::majority_vote: Config MajorityVote Message Registered Timer mutants node
    properties);
paths!(consistory_protocols::consensus::majority_vote::mutants: Mutant);
paths!(consistory_protocols::consensus::majority_vote::node: Decision Durable Node);
paths!(consistory_protocols::consensus::majority_vote::properties: AGREEMENT DECIDED INTEGRITY IN_DOUBT Monitor ONE_VOTE
    ROWS SPLIT TERMINATION VALIDITY);
paths!(consistory_protocols::consensus::multi_paxos: Config Directive InitialSlot MultiPaxos Registered Span Timer
    ballot log message mutants node properties);
paths!(consistory_protocols::consensus::multi_paxos::ballot: Ballot);
paths!(consistory_protocols::consensus::multi_paxos::log: Command Entry Log Proposal);
paths!(consistory_protocols::consensus::multi_paxos::message: Message);
paths!(consistory_protocols::consensus::multi_paxos::mutants: Mutant);
paths!(consistory_protocols::consensus::multi_paxos::node: Durable LeaderState MonitorEvent Node Record Role);
paths!(consistory_protocols::consensus::multi_paxos::properties: AGREEMENT BALLOT_PRE_EMPTED CAUGHT_UP CHOSEN
    CHOSEN_IS_STABLE FRESH_READS GAP_FILLED INTEGRITY LEADER_ELECTED LOCAL_READ Monitor PIPELINED PROGRESS PROMISE_KEPT
    ROWS STALE_READ STATE_MACHINE_SAFETY VALIDITY VALUE_ADOPTED);
paths!(consistory_protocols::consensus::paxos: Backoff Config Learning Paxos Placement Registered Timer learner message
    mutants node properties proposer roles);
paths!(consistory_protocols::consensus::paxos::learner: Learner);
paths!(consistory_protocols::consensus::paxos::message: Ballot Message Vote);
paths!(consistory_protocols::consensus::paxos::mutants: Mutant);
paths!(consistory_protocols::consensus::paxos::node: Durable MonitorEvent Node Write);
paths!(consistory_protocols::consensus::paxos::properties: AGREEMENT CHOSEN CHOSEN_IS_KEPT Chosen DUEL INTEGRITY
    LEARNED_WAS_CHOSEN Monitor NACK PROMISE_KEPT ROWS TERMINATION UNIQUE_BALLOTS VALIDITY VALUE_ADOPTED);
paths!(consistory_protocols::consensus::paxos::proposer: Attempt Phase Proposer);
paths!(consistory_protocols::consensus::paxos::roles: Quorums Roles);
paths!(consistory_protocols::consensus::raft: Config Directive Raft Registered Timer log message mutants node properties
    snapshot);
paths!(consistory_protocols::consensus::raft::log: Command Entry Log Position);
paths!(consistory_protocols::consensus::raft::message: Message Outcome);
paths!(consistory_protocols::consensus::raft::mutants: Mutant);
paths!(consistory_protocols::consensus::raft::node: Durable Node Progress Role Write);
paths!(consistory_protocols::consensus::raft::properties: ELECTION_SAFETY ENTRY_COMMITTED ENTRY_OVERWRITTEN
    FAITHFUL_SNAPSHOTS INTEGRITY LEADER_APPEND_ONLY LEADER_COMPLETENESS LEADER_ELECTED LOG_MATCHING Monitor PROGRESS
    ROWS STATE_MACHINE_SAFETY VALIDITY VOTE_SPLIT);
paths!(consistory_protocols::consensus::raft::snapshot: Chunk);
paths!(consistory_protocols::consensus::raft_production: Changes Config Mutant RaftProduction Reads Registered Timer
    members message node properties storage);
paths!(consistory_protocols::consensus::raft_production::members: Members);
paths!(consistory_protocols::consensus::raft_production::message: AppendArgs Campaign Change EchoContext Message Order);
paths!(consistory_protocols::consensus::raft_production::node: LeaderState Node Progress Role);
paths!(consistory_protocols::consensus::raft_production::properties: BACKED_TERMS ELECTION_SAFETY EXCLUSIVE_LEASE
    FRESH_READS INDEX_READ LEADER_COMPLETENESS LEADER_IN_TOUCH LEASE_READ Monitor PROGRESS PROMOTED QUORUMS_OVERLAP ROWS
    STALE_READ STATE_MACHINE_SAFETY SUCCESSOR_READY TRANSFERRED);
paths!(consistory_protocols::consensus::raft_production::storage: Content Durable Write);
paths!(consistory_protocols::consensus::single_value: Consensus Decided Decision DecisionStatus PropertyIds Proposal
    Propose agreement integrity knows termination validity);

use consistory_protocols as api;

fn majority_vote() {
    let _ = api::consensus::majority_vote::MajorityVote;
    exact_variants!(api::consensus::majority_vote::Message: Vote(0) Reminder(0));
    exact_variants!(api::consensus::majority_vote::Timer: Remind);
    exact_variants!(api::consensus::majority_vote::mutants::Mutant: VoteTwice DecideOnPlurality AddUp DecideEarly);
}

fn multi_paxos() {
    methods!(api::consensus::multi_paxos::Config: standard);
    exact_variants!(api::consensus::multi_paxos::Directive: Log(0) Promised(0));
    let _ = api::consensus::multi_paxos::MultiPaxos;
    exact_variants!(api::consensus::multi_paxos::Timer: Election Heartbeat PrepareRetry Lease Grant CatchUp);
    exact_variants!(api::consensus::multi_paxos::log::Command: NoOp Client(client serial op) Given(0));
    exact_variants!(api::consensus::multi_paxos::message::Message: Prepare(ballot from) Promise(ballot chosen accepted)
        Accept(entry chosen) Accepted(ballot slot) Nack(refused promised) Heartbeat(ballot chosen stamp)
        HeartbeatReply(ballot stamp) CatchUp(from to) Chosen(entries));
    exact_variants!(api::consensus::multi_paxos::mutants::Mutant: ForgetPromise AcceptLowerBallot IgnoreAccepted
        ForgetAccepted SmallQuorum LearnAnyBallot SkipGap RenumberAdopted IgnoreLeaseExpiry ApplyAccepted);
    exact_variants!(api::consensus::multi_paxos::node::MonitorEvent: Asked(0) Accepted(0) Learned(0) Adopted CaughtUp
        Read);
    methods!(api::consensus::multi_paxos::node::Node: leader_state candidate_ballot leader_ballot);
    exact_variants!(api::consensus::multi_paxos::node::Role: Follower Candidate(from promises reported) Leader(0));
}

fn paxos() {
    exact_variants!(api::consensus::paxos::Backoff: Fixed Random);
    methods!(api::consensus::paxos::Config: standard);
    exact_variants!(api::consensus::paxos::Learning: All Distinguished);
    let _ = api::consensus::paxos::Paxos;
    exact_variants!(api::consensus::paxos::Placement: Together Apart);
    exact_variants!(api::consensus::paxos::Timer: Retry Ask Tell Alive);
    exact_variants!(api::consensus::paxos::message::Message: Prepare(ballot) Promise(ballot accepted) Accept(0)
        Accepted(0) Nack(ballot promised) Ask Nothing Urge Chosen(value known) Forward(value) Alive);
    exact_variants!(api::consensus::paxos::mutants::Mutant: ForgetPromise IgnoreAccepted PromiseBelow
        NonIntersectingQuorums CountAcrossBallots SharedBallots InventValue FollowTheLast);
    exact_variants!(api::consensus::paxos::node::MonitorEvent: Wrote Heard(0) Began Adopted Preempted Nacked
        Answered(0));
    exact_variants!(api::consensus::paxos::node::Write: Boot Round(0) Promise(0) Accept(0));
    exact_variants!(api::consensus::paxos::proposer::Phase: Prepare(promises highest) Accept(value adopted accepted)
        Preempted(by));
    methods!(api::consensus::paxos::roles::Roles: are_colocated nth_proposer);
}

fn raft() {
    exact_variants!(api::consensus::raft::Directive: Log(0) Term(0 1));
    let _ = api::consensus::raft::Raft;
    exact_variants!(api::consensus::raft::Timer: Election Heartbeat VoteRetry);
    exact_variants!(api::consensus::raft::log::Command: NoOp Client(client serial op));
    exact_variants!(api::consensus::raft::message::Message: RequestVote(term last) Vote(term granted) AppendEntries(term
        previous entries commit) Appended(term outcome) InstallSnapshot(term chunk) Installed(term index wanted));
    exact_variants!(api::consensus::raft::message::Outcome: Accepted(matched) Rejected(previous conflict first) Stale);
    exact_variants!(api::consensus::raft::mutants::Mutant: VoteTwice ForgetVote SkipLogCheck CountOldTerms SmallQuorum
        TruncateAlways AcknowledgeBeforePersisting SkipConsistencyCheck LeaderDropsUncommitted ApplyUncommitted
        RenumberAdopted TrustLogOnRestart SnapshotWithoutSessions);
    exact_variants!(api::consensus::raft::node::Role: Follower Candidate(votes answered) Leader(progress));
    exact_variants!(api::consensus::raft::node::Write: Term(term vote) Append(0) Truncate(from) Snapshot(0 1 2));
}

fn raft_production() {
    exact_variants!(api::consensus::raft_production::Changes: Single Joint Manual);
    exact_variants!(api::consensus::raft_production::Mutant: AdoptPreVoteTerm CountOldContact SkipReadRound
        ReadBeforeCommit KeepLease TransferAtOnce CountLearners SwitchDirectly OverlapChanges ChangeBeforeCommit);
    let _ = api::consensus::raft_production::RaftProduction;
    exact_variants!(api::consensus::raft_production::Reads: Log Index Lease);
    exact_variants!(api::consensus::raft_production::Timer: Election Heartbeat Loyalty Check Transfer);
    exact_variants!(api::consensus::raft_production::message::Campaign: Trial Election Succession);
    exact_variants!(api::consensus::raft_production::message::Change: Add(0) Learner(0) Remove(0) Voters(0) Finish);
    exact_variants!(api::consensus::raft_production::message::Message: PreVote(0 1) PreVoted(0 1) RequestVote(0 1 2)
        Vote(0 1) AppendEntries(0 1) Appended(0 1 2) TimeoutNow(0) Order(0));
    exact_variants!(api::consensus::raft_production::message::Order: Transfer(0) Change(0) Forget);
    methods!(api::consensus::raft_production::node::Node: is_pre_candidate leader_state);
    exact_variants!(api::consensus::raft_production::node::Role: Follower Candidate(campaign votes refused) Leader(0));
    exact_variants!(api::consensus::raft_production::storage::Content: Command(0) Members(0));
    exact_variants!(api::consensus::raft_production::storage::Write: Term(0 1) Append(0) Truncate(0));
}

fn single_value() {
    let _ = api::consensus::single_value::Consensus::has_terminated as fn(_, std::iter::Empty<_>) -> _;
    methods!(api::consensus::single_value::Proposal: unattributed);
    all_fields!(api::consensus::single_value::Propose: 0);
}
