//! The public items of `consistory-transactions`.

paths!(consistory_transactions: atomic_commit compat isolation outbox paxos_commit saga spanner three_phase_commit
    two_phase_commit);
paths!(consistory_transactions::atomic_commit: Directive MANAGER Member Outcome TxnId Vote checker costs execution fact
    log number op outbox placement site spec store view why work);
paths!(consistory_transactions::atomic_commit::checker: ABORTED ABORTED_DESPITE_YES ATOMICITY COMMITTED CheckedNode
    Checker MonitorEvent Role STABLE_DECISION STRICTNESS TxnStatus VALIDITY WAITS_FOR_IN_DOUBT);
paths!(consistory_transactions::atomic_commit::costs: CostTracker Costs Formula Term);
paths!(consistory_transactions::atomic_commit::execution: Admission Execution RecentTxns Sessions);
paths!(consistory_transactions::atomic_commit::log: Durable Log LogWrite Write);
paths!(consistory_transactions::atomic_commit::op: Action Reply Transaction values_text);
paths!(consistory_transactions::atomic_commit::outbox: Outbox);
paths!(consistory_transactions::atomic_commit::placement: Placement);
paths!(consistory_transactions::atomic_commit::site: CommitProtocol ExecutionConfig ExecutionMessage LogRecord Site
    UndecidedTxn Wait);
paths!(consistory_transactions::atomic_commit::spec: ABORTED ABORTED_DESPITE_YES ATOMICITY COMMITTED METRICS
    STABLE_DECISION STAGGER STRICTNESS TERMINATION TIMEOUT VALIDITY WORDS condition is_quiet metric nodes_satisfy
    waits_for_in_doubt);
paths!(consistory_transactions::atomic_commit::store: Lock Mode Store Wait Work);
paths!(consistory_transactions::atomic_commit::view: CommitView OUTBOX_TIMER_KEY RecordStyle RoleStyle card cost_fields
    decision_field decision_label displayed_costs idle_tone life_field life_fields matrix outcome_tone running_fields
    stored txn_field txn_state_field wait_fields work_field worked_fields);
paths!(consistory_transactions::atomic_commit::why: Rules armed explain_all_unvoted explain_down explain_entry
    explain_executing explain_node explain_operation explain_unvoted timer_text txn_text);
paths!(consistory_transactions::atomic_commit::work: abort_execution abort_work arm_timeout on_lock_timeout on_request
    on_request_timeout on_work on_work_timeout on_worked wake);
paths!(consistory_transactions::compat: paxos_commit three_phase_commit transaction two_phase_commit);
paths!(consistory_transactions::compat::paxos_commit: Begin Config FAULTS_MAX INSPECTOR MANAGER PaxosCommit Registered
    SPEC Timer acceptor ballot formula instances leader message mutants node properties record roles);
paths!(consistory_transactions::compat::paxos_commit::acceptor: Acceptance AcceptorEvent AcceptorState Deed);
paths!(consistory_transactions::compat::paxos_commit::leader: Lead LeaderState Stage);
paths!(consistory_transactions::compat::paxos_commit::message: Head Message TxnHeader);
paths!(consistory_transactions::compat::paxos_commit::node: Joined Node ParticipantTxn Phase);
paths!(consistory_transactions::compat::three_phase_commit: Config INSPECTOR MANAGER Registered SPEC ThreePhaseCommit
    Timer message mutants node placement properties record);
paths!(consistory_transactions::compat::three_phase_commit::node: CoordinatorState Lead Node Part Report SiteTxn Stage);
paths!(consistory_transactions::compat::transaction: Directive MANAGER Member Outcome TxnId Vote checker costs execution
    fact judge log number op outbox placement site spec store view why work);
paths!(consistory_transactions::compat::transaction::costs: CostTracker Costs Formula Ledger Term);
paths!(consistory_transactions::compat::transaction::execution: Admission Execution Past RecentTxns Sessions);
paths!(consistory_transactions::compat::transaction::judge: ABORTED ABORTED_DESPITE_YES ATOMICITY COMMITTED CheckedNode
    Checker Happened Judge Judged MonitorEvent Role STABLE_DECISION STRICTNESS Standing TxnStatus VALIDITY
    WAITS_FOR_IN_DOUBT);
paths!(consistory_transactions::compat::transaction::site: Commit CommitProtocol Errand ExecutionConfig ExecutionMessage
    LogRecord Logged Site Terms Undecided UndecidedTxn Wait);
paths!(consistory_transactions::compat::transaction::spec: ABORTED ABORTED_DESPITE_YES ANSWERS ATOMICITY COMMITTED
    METRICS STABLE_DECISION STAGGER STRICTNESS TERMINATION TIMEOUT VALIDITY WORDS condition is_quiet metric
    nodes_satisfy some waits_for_in_doubt);
paths!(consistory_transactions::compat::transaction::view: CommitView Look NEXT OUTBOX_TIMER_KEY RecordStyle Role
    RoleStyle Shown card cost_fields costs decision_field decision_label displayed_costs idle_tone learned life_field
    life_fields matrix of_txn outcome_tone running_fields spent stored tone_at_rest txn_field txn_state_field
    wait_fields waits work_field worked_fields);
paths!(consistory_transactions::compat::transaction::why: Rules all_works armed at entry executes explain_all_unvoted
    explain_down explain_entry explain_executing explain_node explain_operation explain_unvoted is_down of_node
    of_operation of_txn timer_text txn_text works);
paths!(consistory_transactions::compat::transaction::work: abort_execution abort_work arm_timeout on_lock_timeout
    on_request on_request_timeout on_work on_work_timeout on_worked wait_for wake withdraw);
paths!(consistory_transactions::compat::two_phase_commit: Begin COORDINATOR Config INSPECTOR Presume Registered SPEC
    Timer TwoPhaseCommit formula message mutants node properties record);
paths!(consistory_transactions::compat::two_phase_commit::node: Coordination CoordinatorTxn Ended Joined Node
    ParticipantTxn Phase);
paths!(consistory_transactions::isolation: Config INSPECTOR Isolation Mutant Registered SPEC console properties);
paths!(consistory_transactions::isolation::console: Console Entry KeyType Response Schema operation);
paths!(consistory_transactions::isolation::properties: ABORTED_READ CIRCULAR_FLOW DEADLOCK DURABILITY INTERMEDIATE_READ
    LOCKS_RELEASED LOST_UPDATE Monitor NO_DEADLOCK NO_DIRTY_READ NO_DIRTY_WRITE NO_LOST_UPDATE PHANTOM PREDICATE_SKEW
    READ_SKEW REPEATABLE_READS ROWS SERIALIZABILITY VANISHED WRITE_SKEW);
paths!(consistory_transactions::outbox: Config INSPECTOR Mutant Outbox Registered SPEC properties);
paths!(consistory_transactions::outbox::properties: ALL_APPLIED APPLIED_ONCE DUPLICATE_SKIPPED Monitor NO_LOST_EVENT
    NO_PHANTOM_EVENT ORDER_PER_KEY PUBLISHED_TWICE ROWS);
paths!(consistory_transactions::paxos_commit: Begin Config FAULTS_MAX INSPECTOR MANAGER PaxosCommit Registered SPEC
    Timer acceptor ballot formula instances leader message mutants node properties record roles);
paths!(consistory_transactions::paxos_commit::acceptor: AcceptorEvent AcceptorState);
paths!(consistory_transactions::paxos_commit::ballot: Accepted Ballot Value Votes chosen count_of proposal);
paths!(consistory_transactions::paxos_commit::formula: formula two_phase);
paths!(consistory_transactions::paxos_commit::instances: Instances);
paths!(consistory_transactions::paxos_commit::leader: LeaderState Stage);
paths!(consistory_transactions::paxos_commit::message: Message TxnHeader);
paths!(consistory_transactions::paxos_commit::mutants: Mutant);
paths!(consistory_transactions::paxos_commit::node: Node ParticipantTxn Phase);
paths!(consistory_transactions::paxos_commit::properties: ABORTED ABORTED_DESPITE_YES ATOMICITY BALLOT_RAISED BLOCKED
    COMMITTED INSTANCE_AGREEMENT Monitor PROMISE_KEPT RESOLVED_WITHOUT_MANAGER ROWS STABLE_DECISION STRICTNESS
    TERMINATION VALIDITY WAITS_FOR_IN_DOUBT);
paths!(consistory_transactions::paxos_commit::record: Durable Record Write);
paths!(consistory_transactions::paxos_commit::roles: Layout Roles);
paths!(consistory_transactions::saga: Config INSPECTOR Mutant Registered SPEC Saga properties);
paths!(consistory_transactions::saga::properties: ALL_OR_NOTHING COVERED HALF_SEEN Monitor OVERDRAWN ROWS SETTLED);
paths!(consistory_transactions::spanner: Config INSPECTOR Mutant Registered SPEC Spanner properties);
paths!(consistory_transactions::spanner::properties: ATOMICITY DISJOINT_LEASES EXTERNAL_CONSISTENCY Monitor READ_WAITS
    ROWS SERIAL_READS SETTLED STABLE_SNAPSHOTS TRUE_TIME WOUNDED);
paths!(consistory_transactions::three_phase_commit: Config INSPECTOR MANAGER Registered SPEC ThreePhaseCommit Timer
    message mutants node placement properties record);
paths!(consistory_transactions::three_phase_commit::message: Message State);
paths!(consistory_transactions::three_phase_commit::mutants: Mutant);
paths!(consistory_transactions::three_phase_commit::node: CoordinatorState Node Report SiteTxn Stage);
paths!(consistory_transactions::three_phase_commit::properties: ABORTED ABORTED_DESPITE_YES ATOMICITY COMMITTED Monitor
    NEW_COORDINATOR ROWS STABLE_DECISION STRICTNESS TERMINATION TOTAL_FAILURE VALIDITY WAITS_FOR_IN_DOUBT);
paths!(consistory_transactions::three_phase_commit::record: Durable Record Write);
paths!(consistory_transactions::two_phase_commit: Begin COORDINATOR Config INSPECTOR Presume Registered SPEC Timer
    TwoPhaseCommit formula message mutants node properties record);
paths!(consistory_transactions::two_phase_commit::formula: formula);
paths!(consistory_transactions::two_phase_commit::message: Message);
paths!(consistory_transactions::two_phase_commit::mutants: Mutant);
paths!(consistory_transactions::two_phase_commit::node: CoordinatorTxn Ended Node ParticipantTxn Phase);
paths!(consistory_transactions::two_phase_commit::properties: ABORTED ABORTED_DESPITE_YES ATOMICITY BLOCKED COMMITTED
    Monitor RESOLVED_BY_PEER ROWS STABLE_DECISION STRICTNESS TERMINATION VALIDITY WAITS_FOR_IN_DOUBT);
paths!(consistory_transactions::two_phase_commit::record: Durable Record Write);

use super::any;
use consistory_transactions as api;

fn atomic_commit() {
    methods!(api::atomic_commit::execution::Execution: on_response);
    methods!(api::atomic_commit::op::Reply: from_outcome);
    methods!(api::atomic_commit::site::ExecutionConfig: timeout);
    methods!(api::atomic_commit::why::Rules: with_source);
}

fn isolation() {
    variants!(api::isolation::Mutant: ShortLocks SeeUncommitted NewSnapshots LastUpdaterWins NoCommitCheck NoRangeLocks
        NoGapLocks NoSharedLocks NoDeadlockDetection VolatileCommit);
    methods!(api::isolation::Mutant: ROWS NAMES);
    methods!(api::isolation::console::Console<'_>: new has_queued schema dump position entries_since);
    fields!(api::isolation::console::Entry: client sql response);
    variants!(api::isolation::console::KeyType: Text Integer);
    variants!(api::isolation::console::Response: Waits Done Selected(0) Changed(0) Error(0));
    fields!(api::isolation::console::Schema: table key key_type value is_value_first sessions);
    methods!(api::isolation::console::Schema: is_name);
}

fn outbox() {
    variants!(api::outbox::Mutant: TwoTransactions DeleteEarly VolatileIds RelayConcurrently IgnoreKey);
    methods!(api::outbox::Mutant: ROWS NAMES);
}

fn paxos_commit() {
    methods!(api::paxos_commit::mutants::Mutant: NAMES PROPOSE_TWICE ACCEPT_LATE_VOTES ACCEPT_LATE_WORK);
    methods!(api::paxos_commit::roles::Roles: active_acceptors);
}

fn saga() {
    methods!(api::saga::Mutant: NAMES ACCEPT_LATE_REPLY ACCEPT_LATE_STEP ACCEPT_ANY_REPLY);
}

fn spanner() {
    variants!(api::spanner::Mutant: NoCommitWait ReadAtEarliest NoSafeTime IgnorePrepared NoLocks NoValidation
        AbortInDoubt ForgetLeaseVote IgnoreDrift AssumeSymmetry WoundPrepared ForgetLog);
    methods!(api::spanner::Mutant: ROWS NAMES);
}

fn three_phase_commit() {
    methods!(api::three_phase_commit::Config: tolerates_latency);
    methods!(api::three_phase_commit::mutants::Mutant: NAMES);
}

fn two_phase_commit() {
    methods!(api::two_phase_commit::mutants::Mutant: NAMES UNFORCED_START COUNT_LATE_VOTES ACCEPT_OLD_BEGIN
        ACCEPT_LATE_WORK);
}

fn checker_observe<P: api::atomic_commit::site::CommitProtocol>() {
    api::atomic_commit::checker::Checker::observe::<P>(any(), any(), any());
}

fn outbox_members<M>() {
    methods!(api::atomic_commit::outbox::Outbox<M>: push pop);
}

fn commit_protocol_members<T: api::atomic_commit::site::CommitProtocol>() {
    methods!(T: accepts_late_work);
}

fn schema_in_order<T>() {
    let _ = api::isolation::console::Schema::in_order::<T>(any(), any(), any());
}
