//! The public paths of `consistory-protocols` in the first release.

paths!(consistory_protocols: AnyAnswers AnyParameter AnySetup AnySpec Bears ClientOp EpochName Explained FIRST Glyph
    Group IDS Instruments Metric MutantInfo Names Part Picture Property Recording SPECS Shown Spec TITLES abd
    acknowledged applied broadcast causality chain_replication chandy_lamport chart checkpoints chord chunk_store clocks
    consensus copies counter crdt crdt_counter crdt_register crdt_set crdt_text data_sync detection dht election
    epidemics figures folders hashing heartbeats kademlia kits kv leases load_balancing logs looks majority_vote
    map_reduce measure message_name multi_paxos names_of numbers parse_process paxos paxos_commit picture placement
    primary_backup process_name quorum_store raft raft_production references register replicated_log saga scenarios
    script served spec_of staff stage swim three_phase_commit transaction two_phase_commit versions why words);
paths!(consistory_protocols::Bears: Crashes Everything Nothing);
paths!(consistory_protocols::Part: Agreement Integrity Termination Validity);
paths!(consistory_protocols::abd: Abd Config Directive Registered Timer WRITER Writers message mutants node properties);
paths!(consistory_protocols::abd::Timer: Retry);
paths!(consistory_protocols::abd::Writers: Many One);
paths!(consistory_protocols::abd::message: Cause Message Round Tag Version);
paths!(consistory_protocols::abd::message::Cause: Read Write);
paths!(consistory_protocols::abd::message::Message: Query QueryReply Update UpdateReply);
paths!(consistory_protocols::abd::mutants: Mutant);
paths!(consistory_protocols::abd::mutants::Mutant: AcceptOlder ForgetNumber SkipWriteBack SmallQuorum);
paths!(consistory_protocols::abd::node: Asked Completed Durable Node Numbered Operation Phase Write);
paths!(consistory_protocols::abd::node::Phase: Query Update);
paths!(consistory_protocols::abd::node::Write: Boot Number Store);
paths!(consistory_protocols::abd::properties: ATOMICITY CONCURRENT_WRITES MAJORITY_ANSWERED MONOTONE_REPLICAS Monitor
    PROGRESS READ_REPAIRS ROWS UNIQUE_TAGS);
paths!(consistory_protocols::acknowledged: Acknowledged);
paths!(consistory_protocols::applied: Applied Aside Asked Difference Heard);
paths!(consistory_protocols::broadcast: Broadcast Config Mutant Registered properties);
paths!(consistory_protocols::broadcast::Mutant: DeliverTwice IgnoreNumbers IgnoreSilence IgnoreVectors);
paths!(consistory_protocols::broadcast::properties: AGREEMENT ANSWER_FIRST AT_MOST_ONCE CHOSEN_ORDER Monitor
    ORDERS_DIFFER OVERTAKEN ROWS);
paths!(consistory_protocols::causality: ByOrigin Hybrid VectorClock);
paths!(consistory_protocols::chain_replication: ChainReplication Config Mutant Registered properties);
paths!(consistory_protocols::chain_replication::Mutant: HeadReplies NoHistory ReadAnywhere SkipGaps);
paths!(consistory_protocols::chain_replication::properties: Monitor ROWS STRONG_CONSISTENCY UPDATE_PROPAGATION WHOLE);
paths!(consistory_protocols::chandy_lamport: ChandyLamport Config Mutant Registered properties);
paths!(consistory_protocols::chandy_lamport::Mutant: IgnoreChannels NoFifo);
paths!(consistory_protocols::chandy_lamport::properties: COMPLETE CONSISTENT_CUT IN_FLIGHT MONEY_KEPT Monitor ROWS);
paths!(consistory_protocols::chart: Chart);
paths!(consistory_protocols::checkpoints: Checkpoints Config Mutant Registered properties);
paths!(consistory_protocols::checkpoints::Mutant: Overwrite RestoreNewest);
paths!(consistory_protocols::checkpoints::properties: CAUGHT_UP Monitor RECOVERABLE ROLLED_BACK ROWS SAME_RESULT);
paths!(consistory_protocols::chord: Chord Config Mutant Registered properties);
paths!(consistory_protocols::chord::Mutant: HandOverBeforeCopy NoStabilise NoSuccessorList Original);
paths!(consistory_protocols::chord::properties: IDEAL KEY_LOST Monitor NO_KEY_LOST ONE_RING OVERWHELMED RIGHT_LOOKUPS
    ROWS);
paths!(consistory_protocols::chunk_store: ChunkStore Config Mutant Registered properties);
paths!(consistory_protocols::chunk_store::Mutant: TrimAny);
paths!(consistory_protocols::chunk_store::properties: DATA_LOST ENOUGH_COPIES Monitor REPAIRED ROWS UNREACHABLE);
paths!(consistory_protocols::clocks: Clocks Config Mutant Registered properties);
paths!(consistory_protocols::clocks::Mutant: ForgetClocks IgnoreStamps NoCounter);
paths!(consistory_protocols::clocks::properties: AGREEMENT BACKWARDS CLOCK_CONDITION FALSE_CAUSALITY LATER_LOSES Monitor
    NEAR_PHYSICAL ROWS);
paths!(consistory_protocols::consensus: Consensus Decided Decision Proposal Propose Rules Standing agreement integrity
    knows termination validity);
paths!(consistory_protocols::copies: HELD board table);
paths!(consistory_protocols::counter: Op);
paths!(consistory_protocols::counter::Op: Add Read);
paths!(consistory_protocols::crdt: Config Crdt Datatype Mutant Ship Source properties);
paths!(consistory_protocols::crdt::Mutant: AnyDelivery LongerWins Naive);
paths!(consistory_protocols::crdt::Ship: Deltas Operations States);
paths!(consistory_protocols::crdt::properties: AGREEMENT CONCURRENT EVERY_UPDATE_COUNTS Monitor ROWS
    STRONG_CONVERGENCE);
paths!(consistory_protocols::crdt_counter: Counter Effect Kind Registered);
paths!(consistory_protocols::crdt_counter::Kind: Growing Signed);
paths!(consistory_protocols::crdt_register: Effect Kind Registered);
paths!(consistory_protocols::crdt_register::Kind: LastWriter MultiValue);
paths!(consistory_protocols::crdt_set: Effect Kind Members Registered);
paths!(consistory_protocols::crdt_set::Effect: Plain Tag Whole);
paths!(consistory_protocols::crdt_set::Kind: Growing ObservedRemove TwoPhase);
paths!(consistory_protocols::crdt_text: Effect LETTERS_MAX Letter Op Registered Rga);
paths!(consistory_protocols::crdt_text::Op: Erase Read Type);
paths!(consistory_protocols::data_sync: Config DataSync Mutant Registered properties);
paths!(consistory_protocols::data_sync::Mutant: NoChecksum NoVersions);
paths!(consistory_protocols::data_sync::properties: AGREEMENT DAMAGE_FOUND LAST_COPY Monitor NO_CORRUPTION
    NO_LOST_UPDATE ROWS);
paths!(consistory_protocols::detection: ANSWERS Detector HELD Opinion Score WORDS board card condition is_exact text
    why);
paths!(consistory_protocols::detection::Opinion: Alive Dead Suspect);
paths!(consistory_protocols::dht: ANSWERS AT_ONCE BEYOND Ended FIGURES HELD Ids Item LOOKS Lookups ORDERS WAITS WORDS
    any_place cell founders offers ordered place_of setup thread);
paths!(consistory_protocols::election: Config Election Mutant Registered properties);
paths!(consistory_protocols::election::Mutant: NoAnswer PassAll);
paths!(consistory_protocols::election::properties: AGREED HIGHEST_WINS Monitor ROWS TWO_LEADERS);
paths!(consistory_protocols::epidemics: Config Direction Epidemics Registered Rounds Spread Stop Timer item message
    mutants neighbours node op properties rumours theory);
paths!(consistory_protocols::epidemics::Direction: Pull Push PushPull);
paths!(consistory_protocols::epidemics::Rounds: Continuous Synchronous);
paths!(consistory_protocols::epidemics::Spread: AntiEntropy DirectMail Flood Rumour);
paths!(consistory_protocols::epidemics::Stop: Coin Counter);
paths!(consistory_protocols::epidemics::Timer: Call);
paths!(consistory_protocols::epidemics::item: Database Item Known Stamp Write);
paths!(consistory_protocols::epidemics::item::Write: Forget Hear Serve);
paths!(consistory_protocols::epidemics::message: Message);
paths!(consistory_protocols::epidemics::message::Message: Answer Ask Busy Compare Feedback Mail Tell Update Want);
paths!(consistory_protocols::epidemics::mutants: Mutant);
paths!(consistory_protocols::epidemics::mutants::Mutant: HalfMerge TakeAny);
paths!(consistory_protocols::epidemics::neighbours: Peers);
paths!(consistory_protocols::epidemics::neighbours::Peers: All Grid Line Tree);
paths!(consistory_protocols::epidemics::node: Deed Node);
paths!(consistory_protocols::epidemics::node::Deed: Asked Heard Refused Sent);
paths!(consistory_protocols::epidemics::op: Op Reply);
paths!(consistory_protocols::epidemics::op::Op: Read Write);
paths!(consistory_protocols::epidemics::properties: AGREEMENT CAME_BACK EVERYBODY LEFT_OUT Monitor NEVER_OLDER
    ONLY_WRITTEN ROWS Update);
paths!(consistory_protocols::epidemics::rumours: Rumour);
paths!(consistory_protocols::epidemics::theory: expected);
paths!(consistory_protocols::figures: Counted board exhibit of);
paths!(consistory_protocols::hashing: Circle bound hash_of);
paths!(consistory_protocols::heartbeats: Config Heartbeats Mutant Registered properties);
paths!(consistory_protocols::heartbeats::Mutant: NeverForgive);
paths!(consistory_protocols::heartbeats::properties: EXACT FALSE_ALARM FORGIVES Monitor ROWS);
paths!(consistory_protocols::kademlia: Config Kademlia Mutant Registered properties);
paths!(consistory_protocols::kademlia::Mutant: EvictOldest OneRound);
paths!(consistory_protocols::kademlia::properties: FINDS_CLOSEST KEEPS_THE_LIVING MISSED Monitor ROWS);
paths!(consistory_protocols::kits: abd broadcast chain_replication chandy_lamport checkpoints chord chunk_store clocks
    crdt_counter crdt_register crdt_set crdt_text data_sync election epidemics heartbeats kademlia leases load_balancing
    majority_vote map_reduce multi_paxos paxos paxos_commit placement primary_backup quorum_store raft raft_production
    saga swim three_phase_commit two_phase_commit);
paths!(consistory_protocols::kits::abd: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::broadcast: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::chain_replication: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::chandy_lamport: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::checkpoints: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::chord: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::chunk_store: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::clocks: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::crdt_counter: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::crdt_register: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::crdt_set: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::crdt_text: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::data_sync: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::election: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::epidemics: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::heartbeats: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::kademlia: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::leases: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::load_balancing: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::majority_vote: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::map_reduce: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::multi_paxos: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::paxos: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::paxos_commit: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::placement: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::primary_backup: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::quorum_store: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::raft: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::raft_production: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::saga: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::swim: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::three_phase_commit: ANSWERS ID SPEC);
paths!(consistory_protocols::kits::two_phase_commit: ANSWERS ID SPEC);
paths!(consistory_protocols::kv: Key Op Reply Store Value);
paths!(consistory_protocols::kv::Op: Append CompareAndSet Read Write);
paths!(consistory_protocols::kv::Reply: Appended Read Swapped Written WrongKind);
paths!(consistory_protocols::kv::Value: List Number);
paths!(consistory_protocols::leases: Config Leases Mutant Registered properties);
paths!(consistory_protocols::leases::Mutant: ForgetToken NoGrace UnfencedReads);
paths!(consistory_protocols::leases::properties: FENCED Monitor NO_LOST_UPDATE ONE_LEASE ROWS SERVED TOKENS_RISE
    TWO_HOLDERS);
paths!(consistory_protocols::load_balancing: Config LoadBalancing Mutant Registered properties);
paths!(consistory_protocols::load_balancing::Mutant: BlindRing EveryAnswer FreeRetries RetriesPass);
paths!(consistory_protocols::load_balancing::properties: ANSWERED_ONCE BOUNDED_QUEUES IN_SERVICE Monitor ONLY_HEALTHY
    ROWS WASTED_WORK WITHIN_BUDGET);
paths!(consistory_protocols::logs: DrawnLog matrix);
paths!(consistory_protocols::looks: Looks MessageLook REQUEST RESPONSE messages);
paths!(consistory_protocols::majority_vote: Config MajorityVote Message Registered Timer mutants node properties);
paths!(consistory_protocols::majority_vote::Message: Reminder Vote);
paths!(consistory_protocols::majority_vote::Timer: Remind);
paths!(consistory_protocols::majority_vote::mutants: Mutant);
paths!(consistory_protocols::majority_vote::mutants::Mutant: AddUp DecideEarly DecideOnPlurality VoteTwice);
paths!(consistory_protocols::majority_vote::node: Decision Durable Node);
paths!(consistory_protocols::majority_vote::properties: AGREEMENT DECIDED INTEGRITY IN_DOUBT Monitor ONE_VOTE ROWS SPLIT
    TERMINATION VALIDITY);
paths!(consistory_protocols::map_reduce: Config MapReduce Mutant Registered properties);
paths!(consistory_protocols::map_reduce::Mutant: AppendOutput CountEveryMap);
paths!(consistory_protocols::map_reduce::properties: COUNTED_ONCE FINISHED Monitor RAN_TWICE ROWS);
paths!(consistory_protocols::measure: Members Series Tally);
paths!(consistory_protocols::multi_paxos: Config Directive Given MultiPaxos Registered Span Timer ballot log message
    mutants node properties);
paths!(consistory_protocols::multi_paxos::Directive: Log Promised);
paths!(consistory_protocols::multi_paxos::Timer: CatchUp Election Grant Heartbeat Lease PrepareRetry);
paths!(consistory_protocols::multi_paxos::ballot: Ballot);
paths!(consistory_protocols::multi_paxos::log: Command Entry Log Proposal);
paths!(consistory_protocols::multi_paxos::log::Command: Client Given NoOp);
paths!(consistory_protocols::multi_paxos::message: Message);
paths!(consistory_protocols::multi_paxos::message::Message: Accept Accepted CatchUp Chosen Heartbeat HeartbeatReply Nack
    Prepare Promise);
paths!(consistory_protocols::multi_paxos::mutants: Mutant);
paths!(consistory_protocols::multi_paxos::mutants::Mutant: AcceptLowerBallot ApplyAccepted ForgetAccepted ForgetPromise
    IgnoreAccepted IgnoreLeaseExpiry LearnAnyBallot RenumberAdopted SkipGap SmallQuorum);
paths!(consistory_protocols::multi_paxos::node: Durable Happening Leading Node Record Role);
paths!(consistory_protocols::multi_paxos::node::Happening: Accepted Adopted Asked CaughtUp Learned Read);
paths!(consistory_protocols::multi_paxos::node::Role: Candidate Follower Leader);
paths!(consistory_protocols::multi_paxos::properties: AGREEMENT BALLOT_PRE_EMPTED CAUGHT_UP CHOSEN CHOSEN_IS_STABLE
    FRESH_READS GAP_FILLED INTEGRITY LEADER_ELECTED LOCAL_READ Monitor PIPELINED PROGRESS PROMISE_KEPT ROWS STALE_READ
    STATE_MACHINE_SAFETY VALIDITY VALUE_ADOPTED);
paths!(consistory_protocols::numbers: index permille real small whole);
paths!(consistory_protocols::paxos: Backoff Config Learning Paxos Placement Registered Timer learner message mutants
    node properties proposer roles);
paths!(consistory_protocols::paxos::Backoff: Fixed Random);
paths!(consistory_protocols::paxos::Learning: All Distinguished);
paths!(consistory_protocols::paxos::Placement: Apart Together);
paths!(consistory_protocols::paxos::Timer: Alive Ask Retry Tell);
paths!(consistory_protocols::paxos::learner: Learner);
paths!(consistory_protocols::paxos::message: Ballot Message Vote);
paths!(consistory_protocols::paxos::message::Message: Accept Accepted Alive Ask Chosen Forward Nack Nothing Prepare
    Promise Urge);
paths!(consistory_protocols::paxos::mutants: Mutant);
paths!(consistory_protocols::paxos::mutants::Mutant: CountAcrossBallots FollowTheLast ForgetPromise IgnoreAccepted
    InventValue NonIntersectingQuorums PromiseBelow SharedBallots);
paths!(consistory_protocols::paxos::node: Did Durable Node Write);
paths!(consistory_protocols::paxos::node::Did: Adopted Answered Began Heard Nacked Preempted Wrote);
paths!(consistory_protocols::paxos::node::Write: Accept Boot Promise Round);
paths!(consistory_protocols::paxos::properties: AGREEMENT CHOSEN CHOSEN_IS_KEPT Chosen DUEL INTEGRITY LEARNED_WAS_CHOSEN
    Monitor NACK PROMISE_KEPT ROWS TERMINATION UNIQUE_BALLOTS VALIDITY VALUE_ADOPTED);
paths!(consistory_protocols::paxos::proposer: Attempt Phase Proposer);
paths!(consistory_protocols::paxos::proposer::Phase: Accept Preempted Prepare);
paths!(consistory_protocols::paxos::roles: Quorums Roles);
paths!(consistory_protocols::paxos_commit: Begin Config FAULTS_MAX MANAGER PaxosCommit Registered Timer acceptor ballot
    formula instances leader message mutants node properties record roles);
paths!(consistory_protocols::paxos_commit::Begin: Coordinator Participant);
paths!(consistory_protocols::paxos_commit::Timer: Ballot Doubt Lock Outbox Request Work);
paths!(consistory_protocols::paxos_commit::acceptor: Acceptance Deed);
paths!(consistory_protocols::paxos_commit::acceptor::Deed: Accepted Promised);
paths!(consistory_protocols::paxos_commit::ballot: Accepted Ballot Value Votes chosen count_of proposal);
paths!(consistory_protocols::paxos_commit::ballot::Value: Aborted Prepared);
paths!(consistory_protocols::paxos_commit::formula: formula two_phase);
paths!(consistory_protocols::paxos_commit::instances: Instances);
paths!(consistory_protocols::paxos_commit::leader: Lead Stage);
paths!(consistory_protocols::paxos_commit::leader::Stage: Acceptances Promises);
paths!(consistory_protocols::paxos_commit::message: Head Message);
paths!(consistory_protocols::paxos_commit::message::Message: BeginCommit Decision DecisionReq Earlier Nack Phase1a
    Phase1b Phase2a Phase2b Prepare Work Worked);
paths!(consistory_protocols::paxos_commit::mutants: Mutant);
paths!(consistory_protocols::paxos_commit::mutants::Mutant: DecideOnMinority ForgetAccepted ForgetPromise IgnoreAccepted
    NoPreparedRecord SilenceIsYes UnlockAtVote);
paths!(consistory_protocols::paxos_commit::node: Joined Node Phase);
paths!(consistory_protocols::paxos_commit::node::Phase: Prepared Working);
paths!(consistory_protocols::paxos_commit::properties: ABORTED ABORTED_DESPITE_YES ATOMICITY BALLOT_RAISED BLOCKED
    COMMITTED INSTANCE_AGREEMENT Monitor PROMISE_KEPT RESOLVED_WITHOUT_MANAGER ROWS STABLE_DECISION STRICTNESS
    TERMINATION VALIDITY WAITS_FOR_IN_DOUBT);
paths!(consistory_protocols::paxos_commit::record: Durable Record Write);
paths!(consistory_protocols::paxos_commit::record::Record: Accepted Decided Learned Prepared Promised);
paths!(consistory_protocols::paxos_commit::roles: Layout Roles);
paths!(consistory_protocols::paxos_commit::roles::Layout: Apart Leader Together);
paths!(consistory_protocols::picture: LISTED arc count_badge data_field field first_entries majority_dots or_dash
    plain_card process_text sign store_fields text_field time_field timer_arc timer_fields tone_of value_strip
    word_field);
paths!(consistory_protocols::placement: Config Mutant Placement Registered properties);
paths!(consistory_protocols::placement::Mutant: AnyView HandOverBeforeCopy);
paths!(consistory_protocols::placement::properties: KEY_LOST MOVED_SAFELY Monitor PLACED ROWS);
paths!(consistory_protocols::primary_backup: Config Directive PrimaryBackup Registered Timer attempts log message
    mutants node properties);
paths!(consistory_protocols::primary_backup::Directive: Log);
paths!(consistory_protocols::primary_backup::Timer: FenceRetry Heartbeat Suspect);
paths!(consistory_protocols::primary_backup::attempts: Attempt Attempts);
paths!(consistory_protocols::primary_backup::log: Command Entry Epoch Log Position);
paths!(consistory_protocols::primary_backup::log::Command: Client NoOp);
paths!(consistory_protocols::primary_backup::message: FenceAnswer Message Outcome Replicate);
paths!(consistory_protocols::primary_backup::message::FenceAnswer: Promised Refused);
paths!(consistory_protocols::primary_backup::message::Message: Fence Fenced Replicate Stored);
paths!(consistory_protocols::primary_backup::message::Outcome: Mismatch Refused Stored);
paths!(consistory_protocols::primary_backup::mutants: Mutant);
paths!(consistory_protocols::primary_backup::mutants::Mutant: AcceptOldEpoch AcknowledgeEarly IgnoreLease
    IgnoreLongerLog NoConsistencyCheck ReuseEpoch SkipFenceQuorum);
paths!(consistory_protocols::primary_backup::node: Durable LogWrite Node Progress Role Write);
paths!(consistory_protocols::primary_backup::node::LogWrite: Append Epoch Truncate);
paths!(consistory_protocols::primary_backup::node::Role: Backup Candidate Primary);
paths!(consistory_protocols::primary_backup::node::Write: Lease Log);
paths!(consistory_protocols::primary_backup::properties: ACKNOWLEDGED_WRITES_SURVIVE FAILOVER FRESH_READS Monitor
    ONE_PRIMARY_PER_EPOCH PREFIX PROGRESS ROLLED_BACK ROWS STALE_READ TWO_PRIMARIES WRITE_ACKNOWLEDGED WRITE_LOST);
paths!(consistory_protocols::quorum_store: Asks Config QuorumStore Registered Timer Versions message mutants node op
    properties ring trees version);
paths!(consistory_protocols::quorum_store::Asks: All Quorum);
paths!(consistory_protocols::quorum_store::Timer: Compare Handoff Patience);
paths!(consistory_protocols::quorum_store::Versions: Client Dotted LastWriterWins Server);
paths!(consistory_protocols::quorum_store::message: Message Round);
paths!(consistory_protocols::quorum_store::message::Message: Ack Compare Exchange Handoff Read Repair Response Taken
    Write);
paths!(consistory_protocols::quorum_store::mutants: Mutant);
paths!(consistory_protocols::quorum_store::mutants::Mutant: AcceptOlder DropHints ForgetDots SmallQuorum);
paths!(consistory_protocols::quorum_store::node: Durable Last Node Write);
paths!(consistory_protocols::quorum_store::node::Write: Begin Boot Copy Hint);
paths!(consistory_protocols::quorum_store::op: Memory Op Reply values);
paths!(consistory_protocols::quorum_store::op::Op: Read Write);
paths!(consistory_protocols::quorum_store::op::Reply: Read Written);
paths!(consistory_protocols::quorum_store::properties: AGREEMENT COPIES_GROW FALSE_SIBLING HINTS_ARRIVE LOST_UPDATE
    Monitor PROGRESS QUORUMS_MEET READ_REPAIRS ROWS SIBLINGS STALE_READ STANDS_IN TRUE_SIBLINGS);
paths!(consistory_protocols::quorum_store::ring: copies drawn order place);
paths!(consistory_protocols::quorum_store::trees: Entry);
paths!(consistory_protocols::quorum_store::version: Actor Context Dot Kept New Version);
paths!(consistory_protocols::raft: Config Directive Raft Registered Timer log message mutants node properties snapshot);
paths!(consistory_protocols::raft::Directive: Log Term);
paths!(consistory_protocols::raft::Timer: Election Heartbeat VoteRetry);
paths!(consistory_protocols::raft::log: Command Entry Log Position);
paths!(consistory_protocols::raft::log::Command: Client NoOp);
paths!(consistory_protocols::raft::message: Message Outcome);
paths!(consistory_protocols::raft::message::Message: AppendEntries Appended InstallSnapshot Installed RequestVote Vote);
paths!(consistory_protocols::raft::message::Outcome: Accepted Rejected Stale);
paths!(consistory_protocols::raft::mutants: Mutant);
paths!(consistory_protocols::raft::mutants::Mutant: AcknowledgeBeforePersisting ApplyUncommitted CountOldTerms
    ForgetVote LeaderDropsUncommitted RenumberAdopted SkipConsistencyCheck SkipLogCheck SmallQuorum
    SnapshotWithoutSessions TruncateAlways TrustLogOnRestart VoteTwice);
paths!(consistory_protocols::raft::node: Durable Node Progress Role Write);
paths!(consistory_protocols::raft::node::Role: Candidate Follower Leader);
paths!(consistory_protocols::raft::node::Write: Append Snapshot Term Truncate);
paths!(consistory_protocols::raft::properties: ELECTION_SAFETY ENTRY_COMMITTED ENTRY_OVERWRITTEN FAITHFUL_SNAPSHOTS
    INTEGRITY LEADER_APPEND_ONLY LEADER_COMPLETENESS LEADER_ELECTED LOG_MATCHING Monitor PROGRESS ROWS
    STATE_MACHINE_SAFETY VALIDITY VOTE_SPLIT);
paths!(consistory_protocols::raft::snapshot: Chunk);
paths!(consistory_protocols::raft_production: Changes Config Mutant RaftProduction Reads Registered Timer disk members
    message node properties);
paths!(consistory_protocols::raft_production::Changes: Joint Manual Single);
paths!(consistory_protocols::raft_production::Mutant: AdoptPreVoteTerm ChangeBeforeCommit CountLearners CountOldContact
    KeepLease OverlapChanges ReadBeforeCommit SkipReadRound SwitchDirectly TransferAtOnce);
paths!(consistory_protocols::raft_production::Reads: Index Lease Log);
paths!(consistory_protocols::raft_production::Timer: Check Election Heartbeat Loyalty Transfer);
paths!(consistory_protocols::raft_production::disk: Content Durable Write);
paths!(consistory_protocols::raft_production::disk::Content: Command Members);
paths!(consistory_protocols::raft_production::disk::Write: Append Term Truncate);
paths!(consistory_protocols::raft_production::members: Members);
paths!(consistory_protocols::raft_production::message: Append Beat Campaign Change Message Order);
paths!(consistory_protocols::raft_production::message::Campaign: Election Succession Trial);
paths!(consistory_protocols::raft_production::message::Change: Add Finish Learner Remove Voters);
paths!(consistory_protocols::raft_production::message::Message: AppendEntries Appended Order PreVote PreVoted
    RequestVote TimeoutNow Vote);
paths!(consistory_protocols::raft_production::message::Order: Change Forget Transfer);
paths!(consistory_protocols::raft_production::node: Node Office Progress Role);
paths!(consistory_protocols::raft_production::node::Role: Candidate Follower Leader);
paths!(consistory_protocols::raft_production::properties: BACKED_TERMS ELECTION_SAFETY EXCLUSIVE_LEASE FRESH_READS
    INDEX_READ LEADER_COMPLETENESS LEADER_IN_TOUCH LEASE_READ Monitor PROGRESS PROMOTED QUORUMS_OVERLAP ROWS STALE_READ
    STATE_MACHINE_SAFETY SUCCESSOR_READY TRANSFERRED);
paths!(consistory_protocols::references: Work cited is_place);
paths!(consistory_protocols::register: Op Reply);
paths!(consistory_protocols::register::Op: Read Write);
paths!(consistory_protocols::register::Reply: Read Siblings Written);
paths!(consistory_protocols::replicated_log: Majorities ReplicatedLog condition dispensable leader leaderless log_text
    parse_log quorum running sized tally);
paths!(consistory_protocols::saga: Config Mutant Registered Saga properties);
paths!(consistory_protocols::saga::Mutant: ForgetEarlyUndo GiveUp IgnoreReservations RepeatSteps);
paths!(consistory_protocols::saga::properties: ALL_OR_NOTHING COVERED HALF_SEEN Monitor OVERDRAWN ROWS SETTLED);
paths!(consistory_protocols::scenarios: ScenarioFile of);
paths!(consistory_protocols::script: duration_text is_control latency_shown latency_text milliseconds_text
    parse_duration parse_latency parse_own_latency parse_range parse_ratio percent_text quoted setting_text unquoted);
paths!(consistory_protocols::served: Served);
paths!(consistory_protocols::staff: MASTER Silence lanes names percent_of rows servers);
paths!(consistory_protocols::stage: crowd_by draw_card scene stopped);
paths!(consistory_protocols::swim: Config Mutant Registered Swim properties);
paths!(consistory_protocols::swim::Mutant: NoIncarnations NoSuspicion);
paths!(consistory_protocols::swim::properties: EXACT FALSE_ALARM Monitor NEWEST_WINS REFUTED ROWS SUSPECTED_FIRST);
paths!(consistory_protocols::three_phase_commit: Config MANAGER Registered ThreePhaseCommit Timer message mutants node
    placement properties record);
paths!(consistory_protocols::three_phase_commit::Timer: Ask Doubt Lock Next Request Round Work);
paths!(consistory_protocols::three_phase_commit::message: Message State);
paths!(consistory_protocols::three_phase_commit::message::Message: Ack Decision DecisionReq Elected PreCommit Recovering
    State StateReq Vote VoteReq Work Worked);
paths!(consistory_protocols::three_phase_commit::message::State: Aborted Committable Committed Failed Uncertain);
paths!(consistory_protocols::three_phase_commit::mutants: Mutant);
paths!(consistory_protocols::three_phase_commit::mutants::Mutant: AbortWhenCommittable CommitWhenUncertain
    ForgetDecision SilenceIsYes SkipPreCommit UnlockAtVote);
paths!(consistory_protocols::three_phase_commit::node: Lead Node Part Report Stage);
paths!(consistory_protocols::three_phase_commit::node::Lead: Acks States Votes);
paths!(consistory_protocols::three_phase_commit::node::Stage: Committable Uncertain Working);
paths!(consistory_protocols::three_phase_commit::properties: ABORTED ABORTED_DESPITE_YES ATOMICITY COMMITTED Monitor
    NEW_COORDINATOR ROWS STABLE_DECISION STRICTNESS TERMINATION TOTAL_FAILURE VALIDITY WAITS_FOR_IN_DOUBT);
paths!(consistory_protocols::three_phase_commit::record: Durable Record Write);
paths!(consistory_protocols::three_phase_commit::record::Record: Decided PreCommit Start View Yes);
paths!(consistory_protocols::transaction: Directive MANAGER Member Outcome TxnId Vote costs execution fact judge log
    number op outbox placement site spec store view why work);
paths!(consistory_protocols::transaction::Directive: VoteNo);
paths!(consistory_protocols::transaction::Outcome: Abort Commit);
paths!(consistory_protocols::transaction::Vote: No ReadOnly Yes);
paths!(consistory_protocols::transaction::costs: Costs Formula Ledger Term);
paths!(consistory_protocols::transaction::execution: Admission Execution Past Sessions);
paths!(consistory_protocols::transaction::execution::Admission: Answered New Outdated UnderWay);
paths!(consistory_protocols::transaction::judge: ABORTED ABORTED_DESPITE_YES ATOMICITY COMMITTED Happened Judge Judged
    Role STABLE_DECISION STRICTNESS Standing VALIDITY WAITS_FOR_IN_DOUBT);
paths!(consistory_protocols::transaction::judge::Happened: Acknowledged Began Decided Doubted Forced Message Presumed
    Voted);
paths!(consistory_protocols::transaction::judge::Role: Coordinator Participant);
paths!(consistory_protocols::transaction::judge::Standing: Decided InDoubt Nothing);
paths!(consistory_protocols::transaction::log: Durable Log LogWrite Write);
paths!(consistory_protocols::transaction::log::LogWrite: Boot Force);
paths!(consistory_protocols::transaction::log::Write: Log Refused);
paths!(consistory_protocols::transaction::op: Action Reply Transaction values_text);
paths!(consistory_protocols::transaction::op::Action: Add Read Write);
paths!(consistory_protocols::transaction::op::Reply: Aborted Committed);
paths!(consistory_protocols::transaction::outbox: Outbox);
paths!(consistory_protocols::transaction::placement: Placement);
paths!(consistory_protocols::transaction::site: Commit Errand Logged Site Terms Undecided Wait);
paths!(consistory_protocols::transaction::site::Errand: Do Done Undo);
paths!(consistory_protocols::transaction::site::Wait: Lock Request Work);
paths!(consistory_protocols::transaction::spec: ABORTED ABORTED_DESPITE_YES ANSWERS ATOMICITY COMMITTED METRICS
    STABLE_DECISION STAGGER STRICTNESS TERMINATION TIMEOUT VALIDITY WORDS condition is_quiet metric some
    waits_for_in_doubt);
paths!(consistory_protocols::transaction::store: Lock Mode Store Wait Work);
paths!(consistory_protocols::transaction::store::Mode: Exclusive Shared);
paths!(consistory_protocols::transaction::view: Look NEXT Role Shown card costs decision_field learned life_field
    life_fields matrix of_txn outcome_tone running_fields spent stored tone_at_rest txn_field waits work_field
    worked_fields);
paths!(consistory_protocols::transaction::why: Rules all_works armed at entry executes is_down of_node of_operation
    of_txn works);
paths!(consistory_protocols::transaction::work: abort_work on_lock_timeout on_request on_request_timeout on_work
    on_work_timeout on_worked wait_for wake withdraw);
paths!(consistory_protocols::two_phase_commit: Begin COORDINATOR Config Presume Registered Timer TwoPhaseCommit formula
    message mutants node properties record);
paths!(consistory_protocols::two_phase_commit::Begin: Coordinator Participant Together);
paths!(consistory_protocols::two_phase_commit::Presume: Abort Commit Nothing);
paths!(consistory_protocols::two_phase_commit::Timer: Doubt Lock Outbox Request Resend Votes Work);
paths!(consistory_protocols::two_phase_commit::formula: formula);
paths!(consistory_protocols::two_phase_commit::message: Message);
paths!(consistory_protocols::two_phase_commit::message::Message: Ack BeginCommit Decision DecisionReq Hello Uncertain
    Vote VoteReq Work Worked);
paths!(consistory_protocols::two_phase_commit::mutants: Mutant);
paths!(consistory_protocols::two_phase_commit::mutants::Mutant: AbortInDoubt ForgetDecision NoPreparedRecord
    SilenceIsYes UnlockAtVote);
paths!(consistory_protocols::two_phase_commit::node: Coordination Ended Joined Node Phase);
paths!(consistory_protocols::two_phase_commit::node::Ended: Decided ReadOnly);
paths!(consistory_protocols::two_phase_commit::node::Phase: Prepared Working);
paths!(consistory_protocols::two_phase_commit::properties: ABORTED ABORTED_DESPITE_YES ATOMICITY BLOCKED COMMITTED
    Monitor RESOLVED_BY_PEER ROWS STABLE_DECISION STRICTNESS TERMINATION VALIDITY WAITS_FOR_IN_DOUBT);
paths!(consistory_protocols::two_phase_commit::record: Durable Record Write);
paths!(consistory_protocols::two_phase_commit::record::Record: Decided End Learned Start Yes);
paths!(consistory_protocols::versions: Version Versions);
paths!(consistory_protocols::why: Obstacle Waiting about alive answer armed clock is_off is_paused is_timely listed
    names nodes number obstacle obstacles obstacles_by unanswered waiting);
paths!(consistory_protocols::why::Obstacle: CutOff Down Paused);
paths!(consistory_protocols::words: GALLERY LATER WORDS Words template);
