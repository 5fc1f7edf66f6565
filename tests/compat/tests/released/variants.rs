//! The fields of public enum variants in the first release.

fn checks() {
    use consistory_checks as api;
    variant_fields!(api::Tie: Overwrote(key first second told_by) Supposed(key is_read first second) Read(key value)
        Missed(key seen written) BothReplaced(key seen) Diverged(key first second) Reordered(key first second)
        Expected(key seen expected) Unexplained(key seen) Repeated(key seen));
    variant_fields!(api::Misfit: StillWaiting(process) NothingInvoked(process));
    variant_fields!(api::Verdict: Valid(witness) Invalid(conflict) Undecided(reason));
}

fn kernel<P: consistory_kernel::Protocol>() {
    use consistory_kernel as api;
    variant_fields!(api::Edit: NextMessage(from to kind act) Invoke(client op target) Flap(from to up down));
    variant_fields!(api::Latency: Pareto(scale shape_milli));
    variant_fields!(api::Event<P>: Message(from message));
    variant_fields!(api::Body: Peer(kind size message) Request(serial op) Response(serial answer));
    variant_fields!(api::Fate: Doomed(at wall) Held(since));
}

fn lab() {
    use consistory_lab as api;
    variant_fields!(api::explore::models::Values: Number(min max default));
}

fn protocols() {
    use consistory_protocols as api;
    variant_fields!(api::abd::message::Message: Query(round key) QueryReply(round key version) Update(round key version
        cause) UpdateReply(round));
    variant_fields!(api::abd::node::Write: Store(key version));
    variant_fields!(api::abd::node::Phase: Query(greatest agreed) Update(version));
    variant_fields!(api::epidemics::item::Write: Serve(item client serial));
    variant_fields!(api::epidemics::message::Message: Tell(rumours before asks) Ask(before) Answer(rumours before)
        Feedback(heard) Busy(refused) Compare(stamps before direction) Want(keys) Update(items));
    variant_fields!(api::multi_paxos::log::Command: Client(client serial op));
    variant_fields!(api::multi_paxos::message::Message: Prepare(ballot from) Promise(ballot chosen accepted)
        Accept(entry chosen) Accepted(ballot slot) Nack(refused promised) Heartbeat(ballot chosen stamp)
        HeartbeatReply(ballot stamp) CatchUp(from to) Chosen(entries));
    variant_fields!(api::multi_paxos::node::Role: Candidate(from promises reported));
    variant_fields!(api::paxos::message::Message: Prepare(ballot) Promise(ballot accepted) Nack(ballot promised)
        Chosen(value known) Forward(value));
    variant_fields!(api::paxos::proposer::Phase: Prepare(promises highest) Accept(value adopted accepted)
        Preempted(by));
    variant_fields!(api::paxos_commit::acceptor::Deed: Promised(txn ballot) Accepted(txn ballot votes));
    variant_fields!(api::paxos_commit::leader::Stage: Promises(reports) Acceptances(told));
    variant_fields!(api::paxos_commit::message::Message: Work(txn actions) Worked(txn life reads) Earlier(txn head
        outcome) BeginCommit(head vote) Prepare(head) Phase1a(head ballot) Phase1b(txn ballot accepted) Phase2a(head
        ballot votes) Phase2b(txn ballot votes) Nack(txn ballot promised) Decision(txn outcome) DecisionReq(head));
    variant_fields!(api::paxos_commit::node::Phase: Prepared(asked));
    variant_fields!(api::paxos_commit::record::Record: Prepared(head changes) Learned(txn outcome) Accepted(head ballot
        votes) Promised(head ballot) Decided(txn outcome));
    variant_fields!(api::primary_backup::log::Command: Client(client serial op));
    variant_fields!(api::primary_backup::message::Message: Stored(epoch outcome granted attempt) Fence(epoch last next)
        Fenced(epoch answer));
    variant_fields!(api::primary_backup::message::Outcome: Stored(last) Mismatch(previous conflict first));
    variant_fields!(api::primary_backup::message::FenceAnswer: Promised(last previous entries));
    variant_fields!(api::primary_backup::node::LogWrite: Epoch(epoch in_office) Truncate(from));
    variant_fields!(api::primary_backup::node::Role: Candidate(answers) Primary(since peers));
    variant_fields!(api::quorum_store::message::Message: Write(round key owner kept) Ack(round owner) Read(round key
        owner) Response(round key owner kept) Repair(key kept) Handoff(key kept) Taken(key kept) Compare(hashes)
        Exchange(leaves entries is_answer));
    variant_fields!(api::quorum_store::node::Write: Begin(client serial passed) Copy(key kept) Hint(key owner kept));
    variant_fields!(api::raft::log::Command: Client(client serial op));
    variant_fields!(api::raft::message::Message: RequestVote(term last) Vote(term granted) AppendEntries(term previous
        entries commit) Appended(term outcome) InstallSnapshot(term chunk) Installed(term index wanted));
    variant_fields!(api::raft::message::Outcome: Accepted(matched) Rejected(previous conflict first));
    variant_fields!(api::raft::node::Write: Term(term vote) Truncate(from));
    variant_fields!(api::raft::node::Role: Candidate(votes answered) Leader(progress));
    variant_fields!(api::raft_production::node::Role: Candidate(campaign votes refused));
    variant_fields!(api::three_phase_commit::message::Message: Work(txn actions) Worked(txn life reads) VoteReq(txn
        members) Vote(txn vote) PreCommit(txn) Ack(txn) Decision(txn outcome) Elected(txn) StateReq(txn) State(txn
        state) DecisionReq(txn) Recovering(txn report));
    variant_fields!(api::three_phase_commit::node::Lead: States(told waiting) Acks(waiting));
    variant_fields!(api::three_phase_commit::record::Record: Start(txn members) Yes(txn members changes) PreCommit(txn
        reads) View(txn coordinator up) Decided(txn outcome reads));
    variant_fields!(api::transaction::judge::Happened: Began(txn members delays) Voted(txn vote) Decided(txn outcome
        role delays) Presumed(txn outcome asker) Doubted(txn) Message(txn) Acknowledged(txn) Forced(txn));
    variant_fields!(api::transaction::site::Errand: Done(life reads));
    variant_fields!(api::two_phase_commit::message::Message: Work(txn actions) Worked(txn life reads) BeginCommit(txn
        members vote life) Hello(life) VoteReq(txn members) Vote(txn vote) Decision(txn outcome) Ack(txn)
        DecisionReq(txn life) Uncertain(txn));
    variant_fields!(api::two_phase_commit::node::Phase: Prepared(asked helpless));
    variant_fields!(api::two_phase_commit::record::Record: Start(txn members) Decided(txn outcome targets reads)
        End(txn) Yes(txn members changes reply) Learned(txn outcome));
}

fn scene() {
    use consistory_scene as api;
    variant_fields!(api::Exhibit: Paste(says keyword most));
    variant_fields!(api::Fate: Doomed(at) Held(since));
    variant_fields!(api::CheckState: Violated(step time nodes));
}

fn session() {
    use consistory_session as api;
    variant_fields!(api::Command: Advance(to) Play(to events) Seek(to) SeekStep(step) SwitchBranch(branch));
    variant_fields!(api::DialKind: Choice(choices) Number(min max) Ratio(max) Duration(min max) Range(min max));
    variant_fields!(api::EditCommand: Invoke(client operation target) Set(name value));
    variant_fields!(api::scenario::Action: Next(from to kind act) Client(client via operation) Flap(from to both up
        down));
}
