//! The public paths of `consistory-checks` in the first release.

paths!(consistory_checks: Action Anomaly Budget Call Case History Misfit Model Object Operation Outcome Party Phenomenon
    Reason Recorder Step Tie Value Verdict Witness anomalies judge judge_all judge_next);
paths!(consistory_checks::Action: Add Append Read Write);
paths!(consistory_checks::Call: Acquire Add Append CompareAndSet Contains Dequeue Enqueue Increment Read Release Remove
    Transaction Write);
paths!(consistory_checks::Misfit: NothingInvoked StillWaiting TooLong);
paths!(consistory_checks::Model: Causal Eventual Linearizable MonotonicReads MonotonicWrites Pram ReadCommitted
    ReadUncommitted ReadYourWrites Sequential Serializable SnapshotIsolation StrictSerializable WritesFollowReads);
paths!(consistory_checks::Object: CasRegister Counter KeyValue ListAppend Lock Queue Register Set Transactions);
paths!(consistory_checks::Outcome: Ok Unknown);
paths!(consistory_checks::Party: Aborted Committed);
paths!(consistory_checks::Phenomenon: AbortedRead CircularInformationFlow DuplicateElements FutureRead GarbageRead
    IncompatibleOrder IntermediateRead Internal LongFork LostUpdate ReadSkew WriteCycle WriteSkew);
paths!(consistory_checks::Reason: Ambiguous Budget Empty NotYet OtherObject);
paths!(consistory_checks::Tie: BothReplaced Diverged Expected HadEnded Missed Overwrote Read Reordered Repeated Supposed
    Unexplained);
paths!(consistory_checks::Value: Bool List Nil Number Set Text);
paths!(consistory_checks::Verdict: Invalid Undecided Valid);

use consistory_checks as api;

fn root() {
    methods!(api::Anomaly: forbidden_by parties name);
    fields!(api::Anomaly: phenomenon in_real_time steps);
    methods!(api::Phenomenon: ALL forbidden_by);
    fields!(api::Step: from to tie);
    methods!(api::Tie: key);
    methods!(api::Budget: of while_time);
    fields!(api::Budget: left);
    methods!(api::History: operations aborted);
    methods!(api::Operation: returned only_observes has_read tells_nothing);
    fields!(api::Operation: process key call outcome invoked ended invoked_at ended_at is_final);
    methods!(api::Recorder: invoke succeed mark_final fail lose pending history);
    fields!(api::Case: history object initial);
    methods!(api::Model: ALL OF_TRANSACTIONS of id of_id implies is_at_least);
    methods!(api::Reason: ALL id);
    methods!(api::Verdict: is_valid);
    fields!(api::Witness: process order);
    methods!(api::Object: ALL id of_id initial knows apply absorb);
    methods!(api::Action: key);
    methods!(api::Value: text members);
    let _ = api::Value::list as fn(std::iter::Empty<_>) -> _;
    let _ = api::Value::set as fn(std::iter::Empty<_>) -> _;
}
