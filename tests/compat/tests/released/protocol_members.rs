//! The public methods and fields of `consistory-protocols` in the first release.

use consistory_protocols as api;

fn abd() {
    fields!(api::abd::Config: writers retry);
    fields!(api::abd::Directive: key version);
    methods!(api::abd::message::Tag: INITIAL);
    fields!(api::abd::message::Tag: number writer);
    methods!(api::abd::message::Version: INITIAL);
    fields!(api::abd::message::Version: tag value);
    fields!(api::abd::message::Round: life number);
    methods!(api::abd::message::Message: round size);
    methods!(api::abd::mutants::Mutant: ROWS);
    methods!(api::abd::node::Durable: version);
    fields!(api::abd::node::Durable: registers number life numbered);
    fields!(api::abd::node::Numbered: number asked);
    methods!(api::abd::node::Node: is_querying is_updating);
    fields!(api::abd::node::Node: durable running answered completed repaired);
    fields!(api::abd::node::Asked: client serial op);
    fields!(api::abd::node::Operation: asked round phase answered);
    fields!(api::abd::node::Completed: asked version);
}

fn acknowledged() {
    methods!(api::acknowledged::Acknowledged: lost acknowledge choose);
    let _ = api::acknowledged::Acknowledged::compare as fn(_, fn(_) -> _, _) -> _;
}

fn applied() {
    fields!(api::applied::Heard<u8>: client serial op);
    let _ = api::applied::Asked::hear::<u8>;
    let _ = api::applied::Asked::has::<u8>;
    methods!(api::applied::Applied: apply);
    fields!(api::applied::Difference: from_first from_itself);
}

fn broadcast() {
    methods!(api::broadcast::Mutant: ROWS);
}

fn causality() {
    methods!(api::causality::VectorClock: raise tick join of covers is_after total counts bytes text);
    methods!(api::causality::Hybrid: next);
    fields!(api::causality::Hybrid: time count);
    methods!(api::causality::ByOrigin<u8>: put get counts between);
}

fn chain_replication() {
    methods!(api::chain_replication::Mutant: ROWS);
}

fn chandy_lamport() {
    methods!(api::chandy_lamport::Mutant: ROWS);
}

fn chart() {
    methods!(api::chart::Chart: new right line shown count share time);
}

fn checkpoints() {
    methods!(api::checkpoints::Mutant: ROWS);
}

fn chord() {
    methods!(api::chord::Mutant: ROWS);
}

fn chunk_store() {
    methods!(api::chunk_store::Mutant: ROWS);
}

fn clocks() {
    methods!(api::clocks::Mutant: ROWS);
}

fn consensus() {
    fields!(api::consensus::Decided: value own);
    methods!(api::consensus::Proposal: of_nobody);
    fields!(api::consensus::Proposal: value client serial);
    fields!(api::consensus::Rules: agreement validity integrity);
    fields!(api::consensus::Decision: value at);
    methods!(api::consensus::Consensus: propose observe has_proposed first_proposed_at decisions);
    let _ = api::consensus::Consensus::has_ended as fn(_, std::iter::Empty<_>) -> _;
    fields!(api::consensus::Standing: decided has_written);
}

fn crdt() {
    fields!(api::crdt::Source: node clock now);
    fields!(api::crdt::Config<u8>: kind ship every);
    methods!(api::crdt::Mutant: ROWS);
}

fn crdt_text() {
    methods!(api::crdt_text::Rga: integrate typed erased text);
}

fn data_sync() {
    methods!(api::data_sync::Mutant: ROWS);
}

fn detection<P: consistory_kernel::Protocol>() {
    methods!(api::detection::Score: declare);
    let _ = api::detection::Score::see::<P>;
    fields!(api::detection::Score: down);
}

fn dht() {
    methods!(api::dht::Ids: new);
    fields!(api::dht::Ids: circle of founders);
    fields!(api::dht::Item: written value);
    fields!(api::dht::Ended: place path found took);
    methods!(api::dht::Lookups: add chart);
    fields!(api::dht::Lookups: count missed hops times last);
}

fn election() {
    methods!(api::election::Mutant: ROWS);
}

fn epidemics() {
    fields!(api::epidemics::Config: spread direction feedback stop k rounds every peers connections hunt certificates);
    methods!(api::epidemics::Direction: pushes pulls);
    fields!(api::epidemics::item::Stamp: time node);
    fields!(api::epidemics::item::Item: key stamp value);
    fields!(api::epidemics::item::Known: item since from);
    fields!(api::epidemics::item::Database: items last served);
    methods!(api::epidemics::message::Message: items);
    methods!(api::epidemics::mutants::Mutant: ROWS);
    methods!(api::epidemics::neighbours::Peers: of place links count nth);
    methods!(api::epidemics::node::Node: known);
    fields!(api::epidemics::node::Node: known rumours deeds);
    methods!(api::epidemics::op::Op: key);
    fields!(api::epidemics::properties::Update: number value written_at last count sent curve);
    methods!(api::epidemics::properties::Monitor: newest newest_at spreading);
    fields!(api::epidemics::properties::Monitor: updates last);
    fields!(api::epidemics::rumours::Rumour: key stamp vain);
}

fn hashing() {
    methods!(api::hashing::Circle: new from);
    fields!(api::hashing::Circle: points);
}

fn heartbeats() {
    methods!(api::heartbeats::Mutant: ROWS);
}

fn kademlia() {
    methods!(api::kademlia::Mutant: ROWS);
}

fn kv() {
    methods!(api::kv::Key: parse numbered fact);
    methods!(api::kv::Store: apply session values chunk extend forget_sessions keys bytes execute);
}

fn leases() {
    methods!(api::leases::Mutant: ROWS);
}

fn load_balancing() {
    methods!(api::load_balancing::Mutant: ROWS);
}

fn logs() {
    methods!(api::logs::DrawnLog<fn(u32) -> consistory_scene::Cell>: strip);
    fields!(api::logs::DrawnLog<u8>: last cell);
}

fn looks() {
    methods!(api::looks::MessageLook: filled hollow glyph);
    fields!(api::looks::MessageLook: name letter shape filled says);
}

fn majority_vote() {
    fields!(api::majority_vote::Config: durable repeat);
    methods!(api::majority_vote::Message: vote);
    methods!(api::majority_vote::mutants::Mutant: ROWS);
    fields!(api::majority_vote::node::Durable: vote);
    methods!(api::majority_vote::node::Node: tally);
    fields!(api::majority_vote::node::Node: vote votes decision waiting asked has_written answered_after);
    fields!(api::majority_vote::node::Decision: value proposal);
    fields!(api::majority_vote::properties::Monitor: consensus delays decided_at);
}

fn map_reduce() {
    methods!(api::map_reduce::Mutant: ROWS);
}

fn measure() {
    methods!(api::measure::Members: insert remove contains);
    methods!(api::measure::Series: POINTS push set curve points);
    methods!(api::measure::Tally: add count mean percentile sizes values);
}

fn multi_paxos() {
    methods!(api::multi_paxos::Config: usual);
    fields!(api::multi_paxos::Config: election_timeout heartbeat batch window lease);
    fields!(api::multi_paxos::Span: first last given);
    fields!(api::multi_paxos::Given: round chosen);
    methods!(api::multi_paxos::ballot::Ballot: NONE);
    fields!(api::multi_paxos::ballot::Ballot: round node);
    methods!(api::multi_paxos::log::Command: given is_request digest);
    fields!(api::multi_paxos::log::Proposal: ballot command);
    methods!(api::multi_paxos::log::Entry: proposal);
    fields!(api::multi_paxos::log::Entry: slot ballot command);
    methods!(api::multi_paxos::log::Log: accept choose prefix last proposal entry is_chosen entries_from chosen_between
        holds_request);
    methods!(api::multi_paxos::message::Message: ballot size);
    methods!(api::multi_paxos::mutants::Mutant: ROWS);
    fields!(api::multi_paxos::node::Durable: promised log);
    fields!(api::multi_paxos::node::Record: promised accepted chosen);
    methods!(api::multi_paxos::node::Node: holds_lease is_leader leading stands leads chain);
    fields!(api::multi_paxos::node::Node: promised highest log role leader applied store heard fetching bound eager
        clock happened);
    methods!(api::multi_paxos::node::Leading: lease_until);
    fields!(api::multi_paxos::node::Leading: next recovered flight queue granted leased);
    fields!(api::multi_paxos::properties::Monitor: writes elections split_votes commit_latencies won_at);
}

fn paxos() {
    methods!(api::paxos::Config: usual);
    fields!(api::paxos::Config: placement proposers learners phase1_quorum phase2_quorum learning retry backoff nacks
        distinguished heartbeat suspect_after repeat);
    methods!(api::paxos::learner::Learner: leading);
    fields!(api::paxos::learner::Learner: heard decided known asked wonders is_quiet);
    methods!(api::paxos::message::Ballot: NONE);
    fields!(api::paxos::message::Ballot: round proposer);
    fields!(api::paxos::message::Vote: ballot value);
    methods!(api::paxos::message::Message: ballot size);
    methods!(api::paxos::mutants::Mutant: ROWS);
    fields!(api::paxos::node::Durable: round promised accepted life);
    fields!(api::paxos::node::Node: durable roles quorums proposer learner waiting did);
    fields!(api::paxos::properties::Monitor: consensus chosen ballots delays);
    fields!(api::paxos::properties::Chosen: ballot value at);
    fields!(api::paxos::proposer::Proposer: own highest attempt);
    fields!(api::paxos::proposer::Attempt: ballot phase);
    methods!(api::paxos::roles::Roles: new are_together names proposers acceptors learners informed is_proposer
        is_acceptor is_informed distinguished_learner proposer_of proposer_by_turn acceptor_count);
    methods!(api::paxos::roles::Quorums: new too_small intersect);
    fields!(api::paxos::roles::Quorums: phase1 phase2);
}

fn paxos_commit() {
    methods!(api::paxos_commit::Config: usual roles);
    fields!(api::paxos_commit::Config: begin layout faults fast vote_timeout ballot_timeout work_timeout
        decision_timeout lock_timeout stagger);
    methods!(api::paxos_commit::acceptor::Acceptance: new has_accepted_all missing);
    fields!(api::paxos_commit::acceptor::Acceptance: head promised accepted pending);
    methods!(api::paxos_commit::ballot::Ballot: ZERO tone);
    fields!(api::paxos_commit::ballot::Ballot: round leader life);
    methods!(api::paxos_commit::ballot::Value: word);
    methods!(api::paxos_commit::instances::Instances: observe);
    methods!(api::paxos_commit::leader::Lead: new answered);
    fields!(api::paxos_commit::leader::Lead: head ballot highest stage);
    methods!(api::paxos_commit::message::Head: ids has reply);
    fields!(api::paxos_commit::message::Head: txn home leader members reads);
    methods!(api::paxos_commit::message::Message: vote txn ballot size);
    methods!(api::paxos_commit::mutants::Mutant: ROWS);
    fields!(api::paxos_commit::node::Node: site leading ballots leader outbox has_raised);
    methods!(api::paxos_commit::node::Joined: is_blocked);
    fields!(api::paxos_commit::node::Joined: home head phase told);
    fields!(api::paxos_commit::properties::Monitor: judge instances);
    methods!(api::paxos_commit::record::Record: prepared);
    methods!(api::paxos_commit::roles::Roles: new layout faults acceptor_count quorum rm_count placement acceptors used
        is_acceptor candidates candidate_count is_candidate names);
}

fn placement() {
    methods!(api::placement::Mutant: ROWS);
}

fn primary_backup() {
    methods!(api::primary_backup::Config: semi_synchronous acks_needed fence_quorum lease_length);
    fields!(api::primary_backup::Config: acks reads_anywhere fencing automatic heartbeat suspect_after lease);
    methods!(api::primary_backup::log::Epoch: NONE BOOT);
    fields!(api::primary_backup::log::Epoch: round node);
    fields!(api::primary_backup::log::Position: epoch index);
    fields!(api::primary_backup::log::Entry: epoch command);
    methods!(api::primary_backup::log::Log: append truncate_from last_index last position epoch entry chain entries_from
        first_of_epoch_at last_of_epoch holds_request);
    methods!(api::primary_backup::message::Message: epoch size);
    fields!(api::primary_backup::message::Replicate: epoch previous entries acknowledged stamp lease attempt);
    methods!(api::primary_backup::mutants::Mutant: ROWS);
    fields!(api::primary_backup::node::Durable: epoch in_office log lease);
    methods!(api::primary_backup::node::Node: lease_until epoch is_primary is_backup);
    fields!(api::primary_backup::node::Node: durable role primary acknowledged applied store promised_until reads
        clock);
    fields!(api::primary_backup::node::Progress: next stored granted attempts);
    fields!(api::primary_backup::properties::Monitor: writes failovers rollbacks stale_reads);
}

fn quorum_store() {
    fields!(api::quorum_store::Config: replicas read_quorum write_quorum asks read_repair hinted_handoff versions
        patience anti_entropy write_latency ack_latency request_latency response_latency);
    methods!(api::quorum_store::Versions: are_numbered_by_clients write merge knows covers);
    fields!(api::quorum_store::message::Round: life number);
    methods!(api::quorum_store::message::Message: kept size);
    methods!(api::quorum_store::mutants::Mutant: ROWS);
    methods!(api::quorum_store::node::Durable: copy);
    fields!(api::quorum_store::node::Durable: copies hints life passed begun);
    fields!(api::quorum_store::node::Node: durable running answered last);
    fields!(api::quorum_store::node::Last: begun done stored hinted repaired);
    methods!(api::quorum_store::op::Op: key);
    methods!(api::quorum_store::op::Memory: keep of);
    methods!(api::quorum_store::properties::Monitor: keys);
    fields!(api::quorum_store::properties::Monitor: stale_reads behind lost_writes lost_updates);
    fields!(api::quorum_store::version::Actor: process life);
    fields!(api::quorum_store::version::Dot: actor number);
    methods!(api::quorum_store::version::Context: knows last includes add join iter);
    fields!(api::quorum_store::version::Version: at dot value);
    fields!(api::quorum_store::version::New: version context);
    methods!(api::quorum_store::version::Kept: newest false_sibling);
    fields!(api::quorum_store::version::Kept: seen versions);
}

fn raft() {
    methods!(api::raft::Config: paper);
    fields!(api::raft::Config: election_timeout heartbeat batch snapshot_every);
    fields!(api::raft::log::Entry<u8>: term command);
    fields!(api::raft::log::Position: index term);
    methods!(api::raft::log::Log: append truncate_from last_index last term entry chain entries_from
        first_of_term_at last_of_term holds_request);
    methods!(api::raft::message::Message: term size);
    methods!(api::raft::mutants::Mutant: ROWS);
    fields!(api::raft::node::Durable: term vote log snapshot);
    methods!(api::raft::node::Node: term is_leader);
    fields!(api::raft::node::Node: durable commit applied role leader store);
    fields!(api::raft::node::Progress: next matched awaiting);
    fields!(api::raft::properties::Monitor: writes elections split_votes commit_latencies won_at);
    fields!(api::raft::snapshot::Chunk: last offset data done);
}

fn raft_production() {
    fields!(api::raft_production::Config: pre_vote check_quorum sticky reads lease transfer catch_up changes learners
        spares election_timeout heartbeat batch);
    methods!(api::raft_production::Mutant: ROWS);
    fields!(api::raft_production::disk::Durable: term vote log);
    methods!(api::raft_production::members::Members: first is_joint voting all is_quorum);
    fields!(api::raft_production::members::Members: voters outgoing learners);
    methods!(api::raft_production::message::Message: term);
    methods!(api::raft_production::node::Node: is_trying term office members members_at);
    fields!(api::raft_production::node::Node: durable commit role leader);
    fields!(api::raft_production::node::Office: progress);
    fields!(api::raft_production::node::Progress: matched);
}

fn references() {
    fields!(api::references::Work: name citation address);
}

fn register() {
    methods!(api::register::Reply: value shown);
    methods!(api::register::Op: key is_write);
}

fn root<P: api::Spec>() {
    let _ = api::AnyAnswers::of::<P>;
    fields!(api::AnyAnswers: id words aspects);
    methods!(api::AnyParameter: get set);
    fields!(api::AnyParameter: name label kind live);
    methods!(api::AnySetup: names world record);
    fields!(api::AnySetup: spec nodes clients config network mutants seed directives policy limits);
    methods!(api::AnySpec: defaults has_clients order_form parameters names_of kind_name scenario beyond answers
        instruments);
    let _ = api::AnySpec::of::<P>;
    fields!(api::AnySpec: id title summary properties mutants directives orders tried haste staff nodes_max bears
        scenarios words epoch held messages looks object forms);
    methods!(api::Recording: names);
    fields!(api::Recording: spec);
    methods!(api::Bears: covers);
    methods!(api::EpochName: of);
    fields!(api::EpochName: word number);
    fields!(api::Glyph: letter shape filled sign tone);
    methods!(api::Group: single numbered);
    fields!(api::Metric: name);
    fields!(api::MutantInfo: id says breaks);
    methods!(api::Names: GROUPS plain of nodes name parse rows);
    methods!(api::Part: name);
    methods!(api::Property: new of harmful unless always sometimes eventually);
    fields!(api::Property: id name says source expectation beyond part harm);
}

fn saga() {
    methods!(api::saga::Mutant: ROWS);
}

fn scenarios() {
    fields!(api::scenarios::ScenarioFile: protocol name);
}

fn served() {
    methods!(api::served::Served: last remember);
}

fn staff() {
    methods!(api::staff::Silence: LIMIT new end tick is_dead);
}

fn swim() {
    methods!(api::swim::Mutant: ROWS);
}

fn three_phase_commit() {
    methods!(api::three_phase_commit::Config: textbook suits);
    fields!(api::three_phase_commit::Config: round_timeout work_timeout decision_timeout lock_timeout stagger);
    methods!(api::three_phase_commit::message::Message: txn size);
    methods!(api::three_phase_commit::message::State: word);
    methods!(api::three_phase_commit::mutants::Mutant: ROWS);
    let _ = api::three_phase_commit::node::Node::has as fn(_, fn(&_) -> _) -> _;
    fields!(api::three_phase_commit::node::Node: site has_taken_over has_resolved);
    methods!(api::three_phase_commit::node::Part: group report state);
    fields!(api::three_phase_commit::node::Part: members reads stage coordinator up has_failed lead reports);
    fields!(api::three_phase_commit::node::Report: stage coordinator up);
    fields!(api::three_phase_commit::properties::Monitor: judge);
}

fn transaction<P: api::transaction::site::Commit>() {
    methods!(api::transaction::TxnId: new name fact arg order);
    fields!(api::transaction::TxnId: client serial attempt);
    methods!(api::transaction::Outcome: word);
    methods!(api::transaction::Vote: word);
    fields!(api::transaction::Member: id life);
    methods!(api::transaction::Directive: parse text);
    methods!(api::transaction::costs::Costs: count read_only_count is_complete);
    fields!(api::transaction::costs::Costs: members read_only learned outcome messages forced delays began
        acknowledgements later);
    methods!(api::transaction::costs::Ledger: begin read_only message forced acknowledged decided learned costs last
        committed);
    methods!(api::transaction::costs::Term: linear constant);
    fields!(api::transaction::costs::Term: text value);
    fields!(api::transaction::costs::Formula: messages forced delays);
    methods!(api::transaction::execution::Execution: new on_answer op parts participants missing members reads);
    methods!(api::transaction::execution::Sessions: admit begin end);
    methods!(api::transaction::execution::Past<u8>: begin end ended);
    methods!(api::transaction::judge::Judge: blocked count outcome);
    let _ = api::transaction::judge::Judge::observe::<P>;
    fields!(api::transaction::judge::Judge: ledger);
    methods!(api::transaction::log::Log<u8>: recover write force flush last_forced has_buffered len is_empty iter
        iter_from);
    fields!(api::transaction::log::Durable<u8>: life log refused is_unwilling);
    methods!(api::transaction::op::Action: key changes);
    methods!(api::transaction::op::Transaction: ACTIONS_MAX new actions);
    methods!(api::transaction::op::Reply: of);
    methods!(api::transaction::outbox::Outbox<u8>: put take len is_empty);
    methods!(api::transaction::placement::Placement: new holder holders has split);
    methods!(api::transaction::site::Terms: home patience);
    fields!(api::transaction::site::Terms: placement is_executed_by_holder work_timeout lock_timeout);
    methods!(api::transaction::site::Site<P::Record, P::Part, P::Ended>: boot force is_working has_work has_doubt recorded);
    fields!(api::transaction::site::Site<P::Record, P::Part, P::Ended>: life log store running sessions parts past is_unwilling happened);
    methods!(api::transaction::store::Lock: holders queue);
    methods!(api::transaction::store::Work: is_done reads touched changed has_changed waits_for);
    fields!(api::transaction::store::Wait: txn key on);
    methods!(api::transaction::store::Store: begin commit abort end unlock redo restore value entries works is_done
        reads changes waits version);
    fields!(api::transaction::view::Look: label tone title rule source);
    methods!(api::transaction::why::Rules: of);
    fields!(api::transaction::why::Rules: source paused idle answer);
}

fn two_phase_commit() {
    methods!(api::two_phase_commit::Config: textbook begin placement presumed is_acknowledged forces_learned);
    fields!(api::two_phase_commit::Config: begin presume read_only cooperative vote_timeout work_timeout
        decision_timeout lock_timeout stagger);
    methods!(api::two_phase_commit::message::Message: txn size);
    methods!(api::two_phase_commit::mutants::Mutant: ROWS);
    methods!(api::two_phase_commit::node::Node: is_collecting);
    fields!(api::two_phase_commit::node::Node: site coordinated outbox unacknowledged is_helped);
    fields!(api::two_phase_commit::node::Coordination: members reads votes decided);
    methods!(api::two_phase_commit::node::Joined: is_blocked);
    fields!(api::two_phase_commit::node::Joined: home members reply phase);
    fields!(api::two_phase_commit::properties::Monitor: judge);
}

fn versions() {
    methods!(api::versions::Version: replaces cell);
    fields!(api::versions::Version: key time writer number value seen);
    methods!(api::versions::Versions: keep overwrite covers of stamp read text);
}

fn why<P: consistory_kernel::Protocol>() {
    methods!(api::why::Waiting<P>: patience);
    fields!(api::why::Waiting<P>: client state op claim facts since);
}
