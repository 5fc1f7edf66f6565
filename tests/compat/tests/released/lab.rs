//! The public paths of `consistory-lab` in the first release.

paths!(consistory_lab: Catch Disks Failure Hunted Hunter Hunting Pool Progress Quarry Run Sample Soaked Storm Summary
    Sweep Trouble explore hunt link_of metrics_of sample shrink soak workload);
paths!(consistory_lab::Disks: Kept SometimesLost);
paths!(consistory_lab::Progress: Caught Searching Shrinking);
paths!(consistory_lab::Trouble: Halted NeverReached Unanswered Violated Waits WriteFailed);
paths!(consistory_lab::explore: Bounds Explored Finding Kind Progress Property STATES_MAX Space Worlds explore
    explore_worlds fingerprint models);
paths!(consistory_lab::explore::Kind: Always Reachable);
paths!(consistory_lab::explore::models: MODELS ModelInfo Parameter SettingError Settings Values chang_roberts paxos
    transaction_commit two_phase);
paths!(consistory_lab::explore::models::SettingError: Choice Number Unknown);
paths!(consistory_lab::explore::models::Values: Choice Number);
paths!(consistory_lab::explore::models::chang_roberts: ChangRoberts INFO Label Mutant NODES_MAX State);
paths!(consistory_lab::explore::models::chang_roberts::Label: Begin Handle);
paths!(consistory_lab::explore::models::chang_roberts::Mutant: ForwardLarger);
paths!(consistory_lab::explore::models::paxos: ACCEPTORS_MAX BALLOTS_MAX INFO Label Mutant Paxos State VALUES_MAX);
paths!(consistory_lab::explore::models::paxos::Label: Prepare Promise Propose Vote);
paths!(consistory_lab::explore::models::paxos::Mutant: AnyValue LoneQuorums SecondProposal);
paths!(consistory_lab::explore::models::transaction_commit: INFO Label Mutant RESOURCE_MANAGERS_MAX State
    TransactionCommit);
paths!(consistory_lab::explore::models::transaction_commit::Label: Abort Commit Prepare);
paths!(consistory_lab::explore::models::transaction_commit::Mutant: CommitAlone);
paths!(consistory_lab::explore::models::two_phase: INFO Label Mutant RESOURCE_MANAGERS_MAX State TwoPhase);
paths!(consistory_lab::explore::models::two_phase::Label: Abort ChooseToAbort Commit Prepare ReceiveAbort ReceiveCommit
    ReceivePrepared);
paths!(consistory_lab::explore::models::two_phase::Mutant: CommitAfterOne);
paths!(consistory_lab::workload: crowd lookup_storm recorded);

use consistory_lab as api;

fn explore() {
    fields!(api::explore::Explored: distinct generated depth complete outside findings reached unreached);
    fields!(api::explore::Finding: property kind length trace state);
    fields!(api::explore::Progress: distinct queue depth);
    methods!(api::explore::Kind: id);
    fields!(api::explore::Property: id kind);
    fields!(api::explore::Bounds: timeouts crashes operations messages);
    fields!(api::explore::Worlds: explored scenario);
    methods!(api::explore::models::ModelInfo: defaults explore);
    fields!(api::explore::models::ModelInfo: id title parameters);
    fields!(api::explore::models::Parameter: name values);
    methods!(api::explore::models::Settings: set);
    methods!(api::explore::models::chang_roberts::ChangRoberts: new mutated);
    methods!(api::explore::models::paxos::Paxos: new symmetric mutated);
    methods!(api::explore::models::transaction_commit::TransactionCommit: new symmetric mutated);
    methods!(api::explore::models::two_phase::TwoPhase: new symmetric mutated);
}

fn root() {
    methods!(api::Catch: text);
    fields!(api::Catch: property seed run steps edits_before);
    fields!(api::Hunted: catch runs);
    methods!(api::Hunting: new runs edits go_on);
    methods!(api::Quarry: without);
    fields!(api::Quarry: mutants property disks);
    methods!(api::Hunter: new go_on);
    methods!(api::Run: timeline text);
    let _ = api::Run::perform as fn(_, fn(&_) -> _) -> _;
    let _ = api::Run::perform_with as fn(_, _, fn(&_) -> _) -> _;
    fields!(api::Run: setup edits until);
    fields!(api::Failure: seed trouble run);
    fields!(api::Soaked: events edits counters reached);
    methods!(api::Pool: add summary);
    fields!(api::Pool: values undefined);
    fields!(api::Summary: mean min p50 p90 p99 max);
    methods!(api::Storm: new calm write cut_off spec world into_run);
    let _ = api::Storm::rage as fn(_, &fn(&_) -> _) -> _;
    let _ = api::Storm::run_until as fn(_, _, fn(&_) -> _) -> _;
    fields!(api::Sample: seed values);
    methods!(api::Sweep: of add);
    fields!(api::Sweep: runs pools);
}
