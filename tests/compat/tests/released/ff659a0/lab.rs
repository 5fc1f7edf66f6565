//! The public items of `consistory-lab`.

paths!(consistory_lab: Counterexample Coverage DiskFaults FaultInjector IncrementalSearch ORACLE PropertyCoverage Search
    SearchOutcome SearchTarget SeedOutcome SoakError SoakErrorKind SoakReport find_counterexample metric_names
    run_oracle run_seed share_link soak_with_coverage);
paths!(consistory_lab::explore: Exploration ProtocolExploration Violation explore_protocol restriction);
paths!(consistory_lab::workload: chord_lookups large_cluster raft_under_load);

use consistory_lab as api;

fn explore() {
    exact_variants!(api::explore::Kind: Always Reachable);
    exact_variants!(api::explore::models::SettingError: Unknown(0) Number(0 1) Choice(0));
    exact_variants!(api::explore::models::Values: Number(min max default) Choice(0));
    exact_variants!(api::explore::models::chang_roberts::Label: Begin(0) Handle(0 1));
    exact_variants!(api::explore::models::chang_roberts::Mutant: ForwardLarger);
    exact_variants!(api::explore::models::paxos::Label: Prepare(0) Promise(0 1) Propose(0 1) Vote(0 1 2));
    exact_variants!(api::explore::models::paxos::Mutant: LoneQuorums AnyValue SecondProposal);
    exact_variants!(api::explore::models::transaction_commit::Label: Prepare(0) Commit(0) Abort(0));
    exact_variants!(api::explore::models::transaction_commit::Mutant: CommitAlone);
    exact_variants!(api::explore::models::two_phase::Label: Commit Abort ReceivePrepared(0) Prepare(0) ChooseToAbort(0)
        ReceiveCommit(0) ReceiveAbort(0));
    exact_variants!(api::explore::models::two_phase::Mutant: CommitAfterOne);
}

fn root() {
    methods!(api::Coverage: new runs properties rarely_evaluated merge);
    exact_variants!(api::DiskFaults: Kept SometimesLost);
    methods!(api::FaultInjector: heal isolate halt);
    let _ = api::FaultInjector::inject as fn(_, &fn(&_) -> _) -> _;
    methods!(api::IncrementalSearch: RUNS_MAX step);
    exact_variants!(api::Progress: Searching(0) Shrinking(0) Caught(0));
    fields!(api::PropertyCoverage: id runs evaluated excused reasons);
    let _ = api::Run::execute as fn(_, fn(&_) -> _) -> _;
    let _ = api::Run::execute_with as fn(_, _, fn(&_) -> _) -> _;
    methods!(api::Search: halts step);
    let _ = api::Search::run as fn(_, fn(_) -> _) -> _;
    methods!(api::SearchTarget: for_mutants);
    fields!(api::SeedOutcome: sample halt unmet_line skipped_actions);
    exact_variants!(api::SoakErrorKind: Violated(0) Halted(0) NeverReached(0) Waits(0) WriteFailed Unanswered);
    methods!(api::Sweep: new);
}
