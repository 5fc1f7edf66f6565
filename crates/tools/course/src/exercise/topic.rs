//! The kinds of exercise.

use super::game::{self, GAMES, Game};
use super::rng::Rng;
use super::{
    Exercise, commit_recovery, cuts, fingers, isolation, key_movement, lookup, models, paxos_value, raft_election,
    vector_clocks,
};
use crate::clip::play;
use consistory_scene::{Text, text};
use consistory_session::{SessionError, find};

/// A kind of exercise. The order is that of the lessons.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    /// The vector timestamps of a sequence of events.
    VectorClocks,
    /// Whether cuts through an execution are consistent.
    Cuts,
    /// The consistency models that a history satisfies.
    Models,
    /// The value that a Paxos proposer must propose.
    PaxosValue,
    /// The servers that can win a Raft election.
    RaftElection,
    /// What the nodes of two-phase commit do when they recover with given logs.
    CommitRecovery,
    /// The keys that move when a ring changes.
    KeyMovement,
    /// The finger table of a Chord node.
    Fingers,
    /// The path of a Chord lookup.
    Lookup,
    /// What a statement of two interleaved transactions returns at an isolation level.
    Isolation,
    /// The decisions of a node in Raft.
    PlayRaft,
    /// The decisions of a node in production Raft.
    PlayRaftProduction,
    /// The decisions of a node in Paxos.
    PlayPaxos,
    /// The decisions of a node in Multi-Paxos.
    PlayMultiPaxos,
    /// The decisions of a node in a majority vote.
    PlayMajorityVote,
    /// The decisions of a node in Zab.
    PlayZab,
    /// The decisions of a node in primary-backup replication.
    PlayPrimaryBackup,
    /// The decisions of a node in ABD.
    PlayAbd,
    /// The decisions of a node in the quorum store.
    PlayQuorumStore,
    /// The decisions of a node in Kafka's replication.
    PlayKafka,
    /// The decisions of a node in two-phase commit.
    PlayTwoPhaseCommit,
    /// The decisions of a node in Paxos Commit.
    PlayPaxosCommit,
}

/// The facts about a topic. Its generator is not among them, so that naming a topic does not link it.
struct Entry {
    id: &'static str,
    /// The translation key of its title.
    title: &'static str,
    protocol: &'static str,
    parts_max: usize,
}

impl Topic {
    /// The kinds that belong to lessons: all but the [games](Self::games).
    pub const ALL: &[Self] = &[
        Self::VectorClocks,
        Self::Cuts,
        Self::Models,
        Self::PaxosValue,
        Self::RaftElection,
        Self::CommitRecovery,
        Self::KeyMovement,
        Self::Fingers,
        Self::Lookup,
        Self::Isolation,
    ];

    /// Returns the kinds in which the learner plays as one node of a protocol.
    pub fn games() -> impl Iterator<Item = Self> + Clone {
        GAMES.iter().map(|game| game.topic)
    }

    /// Returns [`Self::ALL`], followed by the games.
    pub fn with_games() -> impl Iterator<Item = Self> + Clone {
        Self::ALL.iter().copied().chain(Self::games())
    }

    /// Returns whether it is one of the [games](Self::games).
    pub fn is_game(self) -> bool {
        Game::of(self).is_some()
    }

    /// Returns the id in a quiz's address, such as `vector-clocks`.
    pub fn id(self) -> &'static str {
        self.entry().id
    }

    /// Returns the kind with this id, in any letter case.
    pub fn from_id(id: &str) -> Option<Self> {
        Self::with_games().find(|topic| topic.id().eq_ignore_ascii_case(id))
    }

    /// Returns the title.
    pub fn title(self) -> Text {
        let Entry { title, protocol, .. } = self.entry();
        if !self.is_game() {
            return Text::key(title);
        }
        text!(
            title,
            protocol = find(protocol).map_or_else(|| Text::plain(protocol), |item| item.protocol_title.clone())
        )
    }

    /// Returns the id of the protocol that its exercises run.
    pub fn protocol(self) -> &'static str {
        self.entry().protocol
    }

    /// Returns the largest number of parts that an instance has.
    pub fn parts_max(self) -> usize {
        self.entry().parts_max
    }

    fn entry(self) -> Entry {
        let entry = |id, title, protocol, parts_max| Entry { id, title, protocol, parts_max };
        match self {
            Self::VectorClocks => entry("vector-clocks", "exercise.topic.vector-clocks", "clocks", 5),
            Self::Cuts => entry("cuts", "exercise.topic.cuts", "clocks", cuts::PARTS),
            Self::Models => entry("models", "exercise.topic.models", "quorum-store", 1),
            Self::PaxosValue => entry("paxos-value", "exercise.topic.paxos-value", "paxos", paxos_value::PARTS),
            Self::RaftElection => entry("raft-election", "exercise.topic.raft-election", "raft", 2),
            Self::CommitRecovery => entry("commit-recovery", "exercise.topic.commit-recovery", "two-phase-commit", 3),
            Self::KeyMovement => entry("key-movement", "exercise.topic.key-movement", "placement", 2),
            Self::Fingers => entry("fingers", "exercise.topic.fingers", "chord", 2),
            Self::Lookup => entry("lookup", "exercise.topic.lookup", "chord", 5),
            Self::Isolation => entry("isolation", "exercise.topic.isolation", "isolation", isolation::PARTS),
            _ => {
                let game = Game::of(self).expect("every other topic is a game");
                entry(game.id, "game.title", game.protocol, game::DECISIONS_MAX)
            }
        }
    }

    /// Generates the instance with this seed, which is the same on every platform and in every release.
    ///
    /// # Errors
    ///
    /// If the [protocol](Self::protocol) is not loaded, or no draw gives a usable instance.
    pub fn generate(self, seed: u64) -> Result<Exercise, SessionError> {
        // A generator silently discards runs that fail, so a protocol that is not loaded must be detected here.
        play(&format!("protocol {}", self.protocol()))?;
        let random = &mut Rng::new(self.id(), seed);
        let exercise = match self {
            Self::VectorClocks => vector_clocks::generate(random),
            Self::Cuts => cuts::generate(random),
            Self::Models => models::generate(random),
            Self::PaxosValue => paxos_value::generate(random),
            Self::RaftElection => raft_election::generate(random),
            Self::CommitRecovery => commit_recovery::generate(random),
            Self::KeyMovement => key_movement::generate(random),
            Self::Fingers => fingers::generate(random),
            Self::Lookup => lookup::generate(random),
            Self::Isolation => isolation::generate(random),
            _ => Game::of(self).and_then(|game| game::generate(game, random)),
        };
        exercise.ok_or_else(|| SessionError::new(Text::key("exercise.no-instance")))
    }
}
