//! The protocols that have a game, and what each game may ask about. In a game, the learner plays one node and predicts
//! its steps.
//!
//! A rule or a branch is listed only if the learner can see everything that it depends on. The lists of a released game
//! must not change, because existing quiz links would then generate different questions from their seeds.

use crate::exercise::Topic;
use consistory_catalog::pseudocode_of;

/// A protocol's game.
pub(in crate::exercise) struct Game {
    pub(in crate::exercise) topic: Topic,
    pub(in crate::exercise) id: &'static str,
    pub(in crate::exercise) protocol: &'static str,
    /// The scenarios from which generated runs start.
    pub(super) scenarios: &'static [&'static str],
    /// The ids of the mutants (the protocol with one rule disabled) whose steps are the wrong answers.
    pub(super) mutants: &'static [&'static str],
    /// The branches of the pseudocode that may be asked about.
    pub(super) branches: &'static [Branch],
    /// The names of the protocol's parameters whose values the learner must know.
    pub(super) settings: &'static [&'static str],
    /// The translation key of a sentence that explains the protocol's notation.
    pub(super) legend: Option<&'static str>,
    /// Whether questions refer to a message by its type instead of its label. This is set for protocols whose labels
    /// show only a message's contents.
    pub(super) calls_messages_by_type: bool,
}

/// A branch of a condition in the pseudocode.
pub(super) struct Branch {
    /// The marker of the branch's first line. A marker is the name that the protocol's `trace!` calls use for a line.
    pub(super) marker: &'static str,
    pub(super) trigger: Trigger,
}

/// Limits the questions about a branch to the steps that handle a certain kind of event. In other steps, the branch may
/// depend on values that the learner cannot see.
#[derive(Clone, Copy)]
pub(super) enum Trigger {
    Any,
    Timer,
    /// A message of this type.
    Message(&'static str),
}

const fn any(marker: &'static str) -> Branch {
    Branch { marker, trigger: Trigger::Any }
}

const fn on_timer(marker: &'static str) -> Branch {
    Branch { marker, trigger: Trigger::Timer }
}

const fn on(message: &'static str, marker: &'static str) -> Branch {
    Branch { marker, trigger: Trigger::Message(message) }
}

impl Game {
    /// Returns a game with empty lists, for an entry of [`GAMES`] to complete.
    const fn new(topic: Topic, id: &'static str, protocol: &'static str) -> Self {
        Self {
            topic,
            id,
            protocol,
            scenarios: &[],
            mutants: &[],
            branches: &[],
            settings: &[],
            legend: None,
            calls_messages_by_type: false,
        }
    }

    pub(in crate::exercise) fn of(topic: Topic) -> Option<&'static Self> {
        GAMES.iter().find(|game| game.topic == topic)
    }

    pub(super) fn of_protocol(protocol: &str) -> Option<&'static Self> {
        GAMES.iter().find(|game| game.protocol == protocol)
    }
}

/// Returns the source text of a game's pseudocode listing, in English and Chinese. The text is extracted from the
/// catalog's articles at compile time, so that the rest of those articles does not end up in the binary.
pub(super) fn listing_sources(topic: Topic) -> Option<[&'static str; 2]> {
    const SOURCES: [[&str; 2]; GAMES.len()] = {
        let mut sources = [[""; 2]; GAMES.len()];
        let mut index = 0;
        while index < GAMES.len() {
            sources[index] = pseudocode_of(GAMES[index].protocol);
            index += 1;
        }
        sources
    };
    GAMES.iter().position(|game| game.topic == topic).map(|index| SOURCES[index])
}

pub(in crate::exercise) const GAMES: &[Game] = &[
    Game {
        scenarios: &[
            "leader-election",
            "split-vote",
            "leader-crash",
            "figure-8",
            "stale-leader",
            "healing",
            "lossy-network",
            "one-way-cut",
            "constrained-election",
            "log-replication",
            "tour",
        ],
        mutants: &[
            "vote-twice",
            "skip-log-check",
            "small-quorum",
            "count-old-responses",
            "leader-drops-uncommitted",
            "skip-consistency-check",
            "acknowledge-before-persisting",
            "count-old-terms",
            "apply-uncommitted",
        ],
        branches: &[
            any("step-down"),
            any("deny-stale"),
            any("deny-voted"),
            any("deny-behind"),
            any("grant-vote"),
            any("majority"),
            any("redirect"),
            any("append-stale"),
            any("append-reject"),
            any("append-conflict"),
        ],
        ..Game::new(Topic::PlayRaft, "play-raft", "raft")
    },
    Game {
        scenarios: &[
            "pre-vote",
            "check-quorum",
            "read-index",
            "unconfirmed-read",
            "early-read",
            "binding-question",
            "rejoin",
        ],
        mutants: &["adopt-pre-vote-term"],
        branches: &[
            any("pre-elected"),
            any("elected"),
            any("resign"),
            any("reset-responses"),
            any("append-stale"),
            any("append-reject"),
            any("append-conflict"),
        ],
        settings: &["pre_vote", "check_quorum", "reads"],
        ..Game::new(Topic::PlayRaftProduction, "play-raft-production", "raft-production")
    },
    Game {
        scenarios: &[
            "next-adopts",
            "duel",
            "duel-random",
            "ignore-accepted",
            "promise-below",
            "count-across-ballots",
            "follow-the-last",
            "forced-value",
        ],
        mutants: &[
            "promise-below",
            "forget-promise",
            "count-old-promises",
            "non-intersecting-quorums",
            "ignore-accepted",
            "invent-value",
            "count-across-ballots",
            "follow-the-last",
        ],
        branches: &[
            any("respond"),
            on("Prepare", "prepare-reject"),
            any("adopt"),
            any("own-value"),
            on("Accept", "accept-reject"),
        ],
        ..Game::new(Topic::PlayPaxos, "play-paxos", "paxos")
    },
    Game {
        scenarios: &["leader-crash", "two-candidates", "gaps", "duel", "nack", "skipped-gap", "takeover"],
        mutants: &[
            "small-quorum",
            "ignore-accepted",
            "forget-accepted",
            "accept-lower-ballot",
            "learn-any-ballot",
            "apply-accepted",
        ],
        branches: &[any("promise"), any("majority"), any("heartbeat-reject"), any("redirect")],
        settings: &["lease"],
        legend: Some("game.legend.ties"),
        ..Game::new(Topic::PlayMultiPaxos, "play-multi-paxos", "multi-paxos")
    },
    Game {
        scenarios: &["decides", "three-values", "crash-after-decision", "plurality"],
        mutants: &["vote-twice", "decide-early", "decide-on-plurality"],
        branches: &[any("respond"), any("request-cast"), any("receive-cast")],
        ..Game::new(Topic::PlayMajorityVote, "play-majority-vote", "majority-vote")
    },
    Game {
        scenarios: &["four-phases", "diff", "trunc", "snap", "sync-and-broadcast"],
        mutants: &["any-history", "commit-alone"],
        branches: &[
            on_timer("lead"),
            on_timer("follow"),
            any("abandon-history"),
            any("trunc"),
            any("snap"),
            any("read"),
        ],
        settings: &["diff_limit"],
        ..Game::new(Topic::PlayZab, "play-zab", "zab")
    },
    Game {
        scenarios: &[
            "first-write",
            "failover",
            "lost-write",
            "fenced",
            "rollback",
            "synchronous",
            "paused-primary",
            "ignored-lease",
            "lagging-backup",
        ],
        mutants: &["ignore-lease", "accept-old-epoch", "no-consistency-check", "acknowledge-early"],
        branches: &[
            any("redirect-read"),
            any("redirect-write"),
            any("refuse-entries"),
            any("promote"),
            any("mismatch"),
        ],
        settings: &["acks", "reads", "fencing", "lease"],
        legend: Some("game.legend.epochs"),
        ..Game::new(Topic::PlayPrimaryBackup, "play-primary-backup", "primary-backup")
    },
    Game {
        scenarios: &[
            "write-and-read",
            "concurrent-writes",
            "write-back",
            "new-old-inversion",
            "no-inversion",
            "minority-crashes",
            "small-quorum",
            "majorities-overlap",
        ],
        mutants: &["small-quorum", "accept-older", "skip-write-back"],
        branches: &[any("respond"), on("Update", "replace")],
        legend: Some("game.legend.unoptimised"),
        calls_messages_by_type: true,
        ..Game::new(Topic::PlayAbd, "play-abd", "abd")
    },
    Game {
        scenarios: &["stand-ins", "flicker", "last-writer", "hint-lost", "siblings", "trees"],
        mutants: &["small-quorum", "accept-older"],
        branches: &[
            any("respond"),
            any("store-write"),
            any("store-hint"),
            on("Write", "keep"),
            on("Write", "merge"),
            any("delete-hint"),
        ],
        settings: &["versions"],
        legend: Some("game.legend.tombstone"),
        ..Game::new(Topic::PlayQuorumStore, "play-quorum-store", "quorum-store")
    },
    Game {
        scenarios: &[
            "high-watermark",
            "min-insync",
            "last-replica",
            "leader-epochs",
            "stale-leader",
            "before-kip-101",
            "slow-follower",
        ],
        mutants: &["expand-early", "truncate-to-high-watermark"],
        branches: &[
            any("too-few"),
            any("diverging"),
            any("expand"),
            any("back-off"),
            any("truncate"),
            any("append-fetched"),
            any("lead"),
            any("follow"),
        ],
        settings: &["acks", "min_insync_replicas"],
        calls_messages_by_type: true,
        ..Game::new(Topic::PlayKafka, "play-kafka", "kafka")
    },
    Game {
        scenarios: &[
            "commit",
            "one-no",
            "crash-after-votes?cooperative=on",
            "crash-after-decision?cooperative=on",
            "cooperative-blocked",
            "presumed-abort",
            "no-prepared-record",
            "forget-decision",
        ],
        mutants: &[
            "accept-late-work",
            "no-prepared-record",
            "silence-is-yes",
            "count-late-votes",
            "forget-decision",
            "abort-in-doubt",
        ],
        branches: &[
            any("abort-alone"),
            on("Vote", "decide-abort"),
            on("Vote", "decide-commit"),
            any("ack"),
            any("end"),
            any("repeat-decision"),
            any("presume"),
            any("help"),
            any("cannot-help"),
        ],
        settings: &["presume", "cooperative"],
        ..Game::new(Topic::PlayTwoPhaseCommit, "play-two-phase-commit", "two-phase-commit")
    },
    Game {
        scenarios: &[
            "manager-dies",
            "told-one",
            "rm-dies",
            "partition",
            "two-faults",
            "majority-down",
            "rm-recovers",
            "silence-is-yes",
            "forget-accepted",
            "ignore-accepted",
            "forget-promise",
        ],
        mutants: &["decide-on-minority", "propose-twice", "silence-is-yes", "ignore-accepted", "forget-accepted"],
        branches: &[
            on("Phase2b", "decide"),
            any("help"),
            on("Phase1a", "tell-leader"),
            on("Phase1a", "nack"),
            on("Phase1b", "choose"),
        ],
        legend: Some("game.legend.ballots"),
        calls_messages_by_type: true,
        ..Game::new(Topic::PlayPaxosCommit, "play-paxos-commit", "paxos-commit")
    },
];

#[cfg(test)]
mod tests {
    use super::{GAMES, Trigger, listing_sources};
    use consistory_catalog::{LineKind, Listing};
    use consistory_session::{loaded_spec, open};

    #[test]
    fn every_name_in_a_list_exists() {
        for game in GAMES {
            let spec = loaded_spec(game.protocol).expect("a protocol");
            let [source, _] = listing_sources(game.topic).expect("a listing");
            let listing = Listing::parse(source).expect("valid pseudocode");
            let lines = listing.lines();
            for mutant in game.mutants {
                assert!(lines.iter().any(|line| line.mutants.contains(mutant)), "{} {mutant}", game.id);
            }
            // A branch's marker is on the line after its `if` or `else`.
            let with_next = lines.iter().zip(&lines[1..]);
            let branch_starts = with_next.filter(|(line, _)| matches!(line.kind, LineKind::Condition | LineKind::Else));
            let markers: Vec<&str> = branch_starts.map(|(_, next)| next.marker).collect();
            for branch in game.branches {
                assert!(markers.contains(&branch.marker), "{} {}", game.id, branch.marker);
                if let Trigger::Message(name) = branch.trigger {
                    assert!(spec.find_kind(name).is_some(), "{} {name}", game.id);
                }
            }
            for scenario in game.scenarios {
                let address = format!("#/p/{}/{scenario}", game.protocol);
                let run = open(&address).unwrap_or_else(|_| panic!("{address}")).session;
                assert!(run.scene().has_node_views(), "{address}");
                let parameters = run.parameters();
                assert!(
                    game.settings.iter().all(|name| parameters.iter().any(|known| known.name == *name)),
                    "{address}"
                );
            }
        }
    }
}
