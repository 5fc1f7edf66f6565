//! The public items of `consistory-checks`.

paths!(consistory_checks: Divergence Evidence RecordError TransactionId Unexplained anomalies_within check_all_models
    check_model check_next_model decide_model find_divergence first_unexplained);

use consistory_checks as api;

fn root() {
    exact_variants!(api::Action: Read(0) Write(0 1) Add(0 1) Append(0 1));
    methods!(api::Anomaly: transactions);
    methods!(api::Budget: new with_time_limit with_conflict_time_limit);
    exact_variants!(api::Call: Read Write(0) CompareAndSet(0 1) Append(0) Add(0) Remove(0) Contains(0) Increment(0)
        Enqueue(0) Dequeue Acquire Release Transaction(0));
    methods!(api::Divergence: verdict);
    variants!(api::Divergence: Unwritten(read value) Duplicate(read element) Lost(read write element) NotRemoved(read
        write element) WrongSum(read acknowledged unknown) Disagreement(reads element) Conflict(operations) Unread(key)
        NotFinal InFlight Unchecked(reason));
    exact_variants!(api::Evidence: Overwrote(key first second told_by) Supposed(key is_read first second) Read(key
        value) Missed(key seen written) HadEnded BothReplaced(key seen) Diverged(key first second) Reordered(key first
        second) Expected(key seen expected) Unexplained(key seen) Repeated(key seen));
    methods!(api::History: make_ties_concurrent mark_last_reads_final);
    methods!(api::Model: TRANSACTIONAL for_object from_id);
    exact_variants!(api::Model: Linearizable Sequential Causal Pram ReadYourWrites MonotonicReads MonotonicWrites
        WritesFollowReads Eventual StrictSerializable Serializable SnapshotIsolation ReadCommitted ReadUncommitted);
    methods!(api::Object: from_id supports apply_remote);
    exact_variants!(api::Object: Register CasRegister KeyValue ListAppend Set Counter Queue Lock Transactions);
    methods!(api::Operation: is_read_only is_unknown_read);
    exact_variants!(api::Outcome: Ok(0) Unknown);
    exact_variants!(api::Phenomenon: WriteCycle AbortedRead IntermediateRead CircularInformationFlow FutureRead
        GarbageRead DuplicateElements IncompatibleOrder Internal LostUpdate ReadSkew LongFork WriteSkew);
    exact_variants!(api::Reason: Empty OtherObject Budget Ambiguous NotYet);
    exact_variants!(api::RecordError: StillWaiting(process) NothingInvoked(process) TooLong);
    methods!(api::Recorder: mark_unknown);
    exact_variants!(api::TransactionId: Committed(0) Aborted(0));
    fields!(api::Unexplained: operation could_return is_complete);
    exact_variants!(api::Value: Nil Bool(0) Number(0) Text(0) List(0) Set(0));
    exact_variants!(api::Verdict: Valid(witness) Invalid(conflict) Undecided(reason));
}
