//! The public items of `consistory_protocols::transactions`.

paths!(consistory_protocols::transactions: atomic_commit paxos_commit saga three_phase_commit two_phase_commit);
paths!(consistory_protocols::transactions::atomic_commit: Directive MANAGER Member Outcome TxnId Vote checker costs
    execution fact log number op outbox placement site spec store view why work);
paths!(consistory_protocols::transactions::atomic_commit::checker: ABORTED ABORTED_DESPITE_YES ATOMICITY COMMITTED
    CheckedNode Checker MonitorEvent Role STABLE_DECISION STRICTNESS TxnStatus VALIDITY WAITS_FOR_IN_DOUBT);
paths!(consistory_protocols::transactions::atomic_commit::costs: CostTracker Costs Formula Term);
paths!(consistory_protocols::transactions::atomic_commit::execution: Admission Execution RecentTxns Sessions);
paths!(consistory_protocols::transactions::atomic_commit::log: Durable Log LogWrite Write);
paths!(consistory_protocols::transactions::atomic_commit::op: Action Reply Transaction values_text);
paths!(consistory_protocols::transactions::atomic_commit::outbox: Outbox);
paths!(consistory_protocols::transactions::atomic_commit::placement: Placement);
paths!(consistory_protocols::transactions::atomic_commit::site: CommitProtocol ExecutionConfig ExecutionMessage
    LogRecord Site UndecidedTxn Wait);
paths!(consistory_protocols::transactions::atomic_commit::spec: ABORTED ABORTED_DESPITE_YES ATOMICITY COMMITTED METRICS
    STABLE_DECISION STAGGER STRICTNESS TERMINATION TIMEOUT VALIDITY WORDS condition is_quiet metric nodes_satisfy
    waits_for_in_doubt);
paths!(consistory_protocols::transactions::atomic_commit::store: Lock Mode Store Wait Work);
paths!(consistory_protocols::transactions::atomic_commit::view: CommitView OUTBOX_TIMER_KEY RecordStyle RoleStyle card
    cost_fields decision_field decision_label displayed_costs idle_tone life_field life_fields matrix outcome_tone
    running_fields stored txn_field txn_state_field wait_fields work_field worked_fields);
paths!(consistory_protocols::transactions::atomic_commit::why: Rules armed explain_all_unvoted explain_down
    explain_entry explain_executing explain_node explain_operation explain_unvoted timer_text txn_text);
paths!(consistory_protocols::transactions::atomic_commit::work: abort_execution abort_work arm_timeout on_lock_timeout
    on_request on_request_timeout on_work on_work_timeout on_worked wake);
paths!(consistory_protocols::transactions::paxos_commit: Begin Config FAULTS_MAX MANAGER PaxosCommit Registered Timer
    acceptor ballot formula instances leader message mutants node properties record roles);
paths!(consistory_protocols::transactions::paxos_commit::acceptor: AcceptorEvent AcceptorState);
paths!(consistory_protocols::transactions::paxos_commit::ballot: Accepted Ballot Value Votes chosen count_of proposal);
paths!(consistory_protocols::transactions::paxos_commit::formula: formula two_phase);
paths!(consistory_protocols::transactions::paxos_commit::instances: Instances);
paths!(consistory_protocols::transactions::paxos_commit::leader: LeaderState Stage);
paths!(consistory_protocols::transactions::paxos_commit::message: Message TxnHeader);
paths!(consistory_protocols::transactions::paxos_commit::mutants: Mutant);
paths!(consistory_protocols::transactions::paxos_commit::node: Node ParticipantTxn Phase);
paths!(consistory_protocols::transactions::paxos_commit::properties: ABORTED ABORTED_DESPITE_YES ATOMICITY BALLOT_RAISED
    BLOCKED COMMITTED INSTANCE_AGREEMENT Monitor PROMISE_KEPT RESOLVED_WITHOUT_MANAGER ROWS STABLE_DECISION STRICTNESS
    TERMINATION VALIDITY WAITS_FOR_IN_DOUBT);
paths!(consistory_protocols::transactions::paxos_commit::record: Durable Record Write);
paths!(consistory_protocols::transactions::paxos_commit::roles: Layout Roles);
paths!(consistory_protocols::transactions::saga: Config Mutant Registered Saga properties);
paths!(consistory_protocols::transactions::saga::properties: ALL_OR_NOTHING COVERED HALF_SEEN Monitor OVERDRAWN ROWS
    SETTLED);
paths!(consistory_protocols::transactions::three_phase_commit: Config MANAGER Registered ThreePhaseCommit Timer message
    mutants node placement properties record);
paths!(consistory_protocols::transactions::three_phase_commit::message: Message State);
paths!(consistory_protocols::transactions::three_phase_commit::mutants: Mutant);
paths!(consistory_protocols::transactions::three_phase_commit::node: CoordinatorState Node Report SiteTxn Stage);
paths!(consistory_protocols::transactions::three_phase_commit::properties: ABORTED ABORTED_DESPITE_YES ATOMICITY
    COMMITTED Monitor NEW_COORDINATOR ROWS STABLE_DECISION STRICTNESS TERMINATION TOTAL_FAILURE VALIDITY
    WAITS_FOR_IN_DOUBT);
paths!(consistory_protocols::transactions::three_phase_commit::record: Durable Record Write);
paths!(consistory_protocols::transactions::two_phase_commit: Begin COORDINATOR Config Presume Registered Timer
    TwoPhaseCommit formula message mutants node properties record);
paths!(consistory_protocols::transactions::two_phase_commit::formula: formula);
paths!(consistory_protocols::transactions::two_phase_commit::message: Message);
paths!(consistory_protocols::transactions::two_phase_commit::mutants: Mutant);
paths!(consistory_protocols::transactions::two_phase_commit::node: CoordinatorTxn Ended Node ParticipantTxn Phase);
paths!(consistory_protocols::transactions::two_phase_commit::properties: ABORTED ABORTED_DESPITE_YES ATOMICITY BLOCKED
    COMMITTED Monitor RESOLVED_BY_PEER ROWS STABLE_DECISION STRICTNESS TERMINATION VALIDITY WAITS_FOR_IN_DOUBT);
paths!(consistory_protocols::transactions::two_phase_commit::record: Durable Record Write);

use consistory_protocols as api;

fn atomic_commit() {
    exact_variants!(api::transactions::atomic_commit::Directive: VoteNo);
    exact_variants!(api::transactions::atomic_commit::Outcome: Commit Abort);
    exact_variants!(api::transactions::atomic_commit::Vote: Yes No ReadOnly);
    exact_variants!(api::transactions::atomic_commit::checker::MonitorEvent: Began(txn members delays) Voted(txn vote)
        Decided(txn outcome role delays) Presumed(txn outcome asker) Doubted(txn) Message(txn) Acknowledged(txn)
        Forced(txn));
    exact_variants!(api::transactions::atomic_commit::checker::Role: Coordinator Participant);
    exact_variants!(api::transactions::atomic_commit::checker::TxnStatus: InDoubt Decided(0) Nothing);
    exact_variants!(api::transactions::atomic_commit::execution::Admission: New UnderWay Answered(0) Outdated);
    methods!(api::transactions::atomic_commit::execution::Execution: on_response);
    exact_variants!(api::transactions::atomic_commit::log::LogWrite<u8>: Boot Force(0));
    exact_variants!(api::transactions::atomic_commit::log::Write<u8>: Log(0) Refused(0));
    exact_variants!(api::transactions::atomic_commit::op::Action: Read(0) Write(0 1) Add(0 1));
    methods!(api::transactions::atomic_commit::op::Reply: from_outcome);
    exact_variants!(api::transactions::atomic_commit::op::Reply: Committed(0) Aborted);
    methods!(api::transactions::atomic_commit::outbox::Outbox<u8>: push pop);
    methods!(api::transactions::atomic_commit::site::ExecutionConfig: timeout);
    exact_variants!(api::transactions::atomic_commit::site::ExecutionMessage: Do(0) Done(life reads) Undo);
    exact_variants!(api::transactions::atomic_commit::site::Wait: Work Request Lock);
    exact_variants!(api::transactions::atomic_commit::store::Mode: Shared Exclusive);
    methods!(api::transactions::atomic_commit::why::Rules: with_source);
}

fn paxos_commit() {
    exact_variants!(api::transactions::paxos_commit::Begin: Coordinator Participant);
    let _ = api::transactions::paxos_commit::PaxosCommit;
    exact_variants!(api::transactions::paxos_commit::Timer: Work(0) Request(0) Lock(0) Ballot(0) Doubt(0) Outbox);
    exact_variants!(api::transactions::paxos_commit::acceptor::AcceptorEvent: Promised(txn ballot) Accepted(txn ballot
        votes));
    exact_variants!(api::transactions::paxos_commit::ballot::Value: Prepared Aborted);
    exact_variants!(api::transactions::paxos_commit::leader::Stage: Promises(reports) Acceptances(told));
    exact_variants!(api::transactions::paxos_commit::message::Message: Work(txn actions) Worked(txn life reads)
        Earlier(txn head outcome) BeginCommit(head vote) Prepare(head) Phase1a(head ballot) Phase1b(txn ballot accepted)
        Phase2a(head ballot votes) Phase2b(txn ballot votes) Nack(txn ballot promised) Decision(txn outcome)
        DecisionReq(head));
    exact_variants!(api::transactions::paxos_commit::mutants::Mutant: NoPreparedRecord SilenceIsYes UnlockAtVote
        ForgetAccepted ForgetPromise IgnoreAccepted DecideOnMinority);
    exact_variants!(api::transactions::paxos_commit::node::Phase: Working Prepared(asked));
    exact_variants!(api::transactions::paxos_commit::record::Record: Prepared(head changes) Learned(txn outcome)
        Accepted(head ballot votes) Promised(head ballot) Decided(txn outcome));
    exact_variants!(api::transactions::paxos_commit::roles::Layout: Apart Leader Together);
    methods!(api::transactions::paxos_commit::roles::Roles: active_acceptors);
}

fn saga() {
    exact_variants!(api::transactions::saga::Mutant: RepeatSteps ForgetEarlyUndo GiveUp IgnoreReservations);
    let _ = api::transactions::saga::Saga;
}

fn three_phase_commit() {
    methods!(api::transactions::three_phase_commit::Config: tolerates_latency);
    let _ = api::transactions::three_phase_commit::ThreePhaseCommit;
    exact_variants!(api::transactions::three_phase_commit::Timer: Work(0) Request(0) Lock(0) Round(0) Doubt(0) Ask(0)
        Next(0));
    exact_variants!(api::transactions::three_phase_commit::message::Message: Work(txn actions) Worked(txn life reads)
        VoteReq(txn members) Vote(txn vote) PreCommit(txn) Ack(txn) Decision(txn outcome) Elected(txn) StateReq(txn)
        State(txn state) DecisionReq(txn) Recovering(txn report));
    exact_variants!(api::transactions::three_phase_commit::message::State: Aborted Uncertain Committable Committed
        Failed);
    exact_variants!(api::transactions::three_phase_commit::mutants::Mutant: SkipPreCommit CommitWhenUncertain
        AbortWhenCommittable ForgetDecision UnlockAtVote SilenceIsYes);
    exact_variants!(api::transactions::three_phase_commit::node::CoordinatorState: Votes(0) States(told waiting)
        Acks(waiting));
    exact_variants!(api::transactions::three_phase_commit::node::Stage: Working Uncertain Committable);
    exact_variants!(api::transactions::three_phase_commit::record::Record: Start(txn members) Yes(txn members changes)
        PreCommit(txn reads) View(txn coordinator up) Decided(txn outcome reads));
}

fn two_phase_commit() {
    exact_variants!(api::transactions::two_phase_commit::Begin: Coordinator Participant Together);
    exact_variants!(api::transactions::two_phase_commit::Presume: Nothing Abort Commit);
    exact_variants!(api::transactions::two_phase_commit::Timer: Work(0) Request(0) Lock(0) Votes(0) Doubt(0) Resend(0)
        Outbox);
    let _ = api::transactions::two_phase_commit::TwoPhaseCommit;
    exact_variants!(api::transactions::two_phase_commit::message::Message: Work(txn actions) Worked(txn life reads)
        BeginCommit(txn members vote life) Hello(life) VoteReq(txn members) Vote(txn vote) Decision(txn outcome)
        Ack(txn) DecisionReq(txn life) Uncertain(txn));
    exact_variants!(api::transactions::two_phase_commit::mutants::Mutant: NoPreparedRecord ForgetDecision AbortInDoubt
        UnlockAtVote SilenceIsYes);
    exact_variants!(api::transactions::two_phase_commit::node::Ended: ReadOnly Decided(0));
    exact_variants!(api::transactions::two_phase_commit::node::Phase: Working Prepared(asked helpless));
    exact_variants!(api::transactions::two_phase_commit::record::Record: Start(txn members) Decided(txn outcome targets
        reads) End(txn) Yes(txn members changes reply) Learned(txn outcome));
}
