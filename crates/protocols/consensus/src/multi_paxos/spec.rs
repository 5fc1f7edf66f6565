//! The registry entry of Multi-Paxos: defaults, directives, conditions and metrics.

use super::node::Node;
use super::{Config, Directive, InitialSlot, MultiPaxos, Mutant, Span, properties, view};
use crate::ballot::Ballot;
use consistory_kernel::{ProcessId, Setup, World};
use consistory_protocol_api::blocks::oracle::{converged, require_linearizable, require_linearizable_with_leases};
use consistory_protocol_api::blocks::replicated_log;
use consistory_protocol_api::blocks::replicated_log::{ReplicatedLog, leader};
use consistory_protocol_api::blocks::why::{alive, local_time};
use consistory_protocol_api::capabilities::{Directives, Testing};
use consistory_protocol_api::key_settings::KeySetting;
use consistory_protocol_api::metrics::SampledMetric;
use consistory_protocol_api::oracle::{FinalState, OracleError};
use consistory_protocol_api::settings::{SettingEffect, SettingNotes, initial_disk};
use consistory_protocol_api::{MutantInfo, Names, Property, Spec, default_setup, folder, names_of, process_name};

impl Spec for MultiPaxos {
    folder!("multi-paxos");
    const PROPERTIES: &'static [Property] = properties::ROWS;
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const KEY_SETTINGS: &'static [KeySetting] = &[
        KeySetting::new("nodes").values(&["3", "5", "7"]),
        KeySetting::new("election_timeout").values(&["75ms..150ms", "150ms..300ms", "300ms..600ms", "600ms..900ms"]),
        KeySetting::new("ignore-accepted").label("multi-paxos.key.ignore-accepted").lesson_only(),
    ];
    const DIRECTIVES: Directives<Self> = Directives {
        keywords: &["log", "promised"],
        parse: parse_directive,
        text: directive_text,
        notes: directive_notes,
    };
    const NODES_MAX: u16 = 9;
    const METRICS: &'static [SampledMetric<Self>] = &[
        ("time_to_leader_ms", |world| {
            leader(world).and_then(|(id, _)| world.monitor().won_at.get(&id)).copied().into_iter().collect()
        }),
        ("elections", |world| vec![world.monitor().elections]),
        ("split_votes", |world| vec![world.monitor().split_votes]),
        ("commit_latency_ms", |world| world.monitor().commit_latencies.iter().copied().collect()),
        ("time_to_first_leader_ms", |world| world.monitor().first_won_at.0.into_iter().collect()),
    ];
    const TESTING: Testing<Self> = Testing { dispensable: replicated_log::dispensable, ..Testing::DEFAULT };

    fn defaults() -> Setup<Self> {
        default_setup(5, Config::default())
    }

    fn setting_notes(node_count: u16, config: &Config, notes: &mut SettingNotes) {
        notes.ignore_if(node_count == 1, &["batch", "window"], "nodes");
        if config.lease == 0 {
            notes.adjust("jump", "multi-paxos.setting.no_lease");
        }
    }

    /// Supports `leased n1` and Raft's conditions, where a term is a round and the commit index is the end of the
    /// chosen prefix.
    fn condition(world: &World<Self>, words: &[&str]) -> Option<bool> {
        let ["leased", name] = words else { return replicated_log::condition(world, words) };
        let id = names_of(world).parse(0, name)?;
        Some(world.node(id).is_some_and(|node| node.holds_lease(view::quorum(world), local_time(world, id))))
    }

    fn eventually(world: &World<Self>, property: usize) -> bool {
        property == usize::from(properties::PROGRESS) && makes_progress(world)
    }

    /// Requires that all replicas have the same state, and that a linearization of the operations produces it.
    fn oracle(state: &FinalState<'_, Self>) -> Result<(), OracleError> {
        let store = converged(state.nodes().map(|(_, node)| &node.store))?;
        if state.config().lease == 0 {
            require_linearizable(state, store)
        } else {
            require_linearizable_with_leases(state, store)
        }
    }

    fn lost_writes(world: &World<Self>) -> Option<u64> {
        Some(world.monitor().writes.lost())
    }
}

fn parse_directive(keyword: &str, arguments: &[&str], names: Names) -> Option<Directive> {
    match (keyword, arguments) {
        ("log", spans) => {
            let spans: Vec<Span> = spans.iter().map(|span| parse_span(span)).collect::<Option<_>>()?;
            let is_ascending = spans.windows(2).all(|pair| pair[0].last < pair[1].first);
            is_ascending.then_some(Directive::Log(spans))
        }
        ("promised", [round, node]) => {
            let round = round.parse::<u32>().ok().filter(|round| (1..=ROUND_MAX).contains(round))?;
            Some(Directive::Promised(Ballot { round, proposer: names.parse(0, node)? }))
        }
        _ => None,
    }
}

fn directive_text(directive: &Directive) -> (&'static str, String) {
    match directive {
        Directive::Log(spans) => ("log", spans.iter().map(span_text).collect::<Vec<_>>().join(" ")),
        Directive::Promised(Ballot { round, proposer: node }) => {
            ("promised", format!("{round} {}", process_name(MultiPaxos::NODES_MAX, *node)))
        }
    }
}

fn directive_notes(setup: &Setup<MultiPaxos>, notes: &mut SettingNotes) {
    for (node, directive) in &setup.directives {
        if matches!(directive, Directive::Promised(ballot) if *ballot < initial_disk(setup, *node).promised) {
            notes.directive("promised", *node, SettingEffect::Ignored("multi-paxos.setting.promised"));
        }
    }
}

/// The maximum slot and round in an initial log.
const SLOT_MAX: u32 = 999;
const ROUND_MAX: u32 = 1_000;

/// Parses `5:2` (slot 5 accepted in round 2), `1-134:1*` (slots known to be chosen) or `136:-` (a hole).
fn parse_span(text: &str) -> Option<Span> {
    let (slots, content) = text.split_once(':')?;
    let number = |text: &str| text.parse::<u32>().ok();
    let (first, last) = match slots.split_once('-') {
        Some((first, last)) => (number(first)?, number(last)?),
        None => (number(slots)?, number(slots)?),
    };
    let given = match content.strip_suffix('*') {
        _ if content == "-" => None,
        Some(round) => Some(InitialSlot { round: number(round)?, chosen: true }),
        None => Some(InitialSlot { round: number(content)?, chosen: false }),
    };
    let fits = (1..=SLOT_MAX).contains(&first) && (first..=SLOT_MAX).contains(&last);
    let is_round = given.is_none_or(|given| (1..=ROUND_MAX).contains(&given.round));
    (fits && is_round).then_some(Span { first, last, given })
}

fn span_text(span: &Span) -> String {
    let Span { first, last, given } = span;
    let slots = if first == last { first.to_string() } else { format!("{first}-{last}") };
    match given {
        None => format!("{slots}:-"),
        Some(InitialSlot { round, chosen }) => format!("{slots}:{round}{}", if *chosen { "*" } else { "" }),
    }
}

impl ReplicatedLog for MultiPaxos {
    fn is_leader(node: &Node) -> bool {
        node.is_leader()
    }

    fn epoch(node: &Node) -> (u32, ProcessId) {
        (node.promised.round, node.promised.proposer)
    }

    fn committed(node: &Node) -> u32 {
        node.log.prefix()
    }

    fn digest(node: &Node) -> (u32, u64) {
        (node.applied, node.chain(node.applied))
    }
}

/// Returns whether a majority follows one leader that has no queued or unchosen proposals.
fn makes_progress(world: &World<MultiPaxos>) -> bool {
    let Some((id, node)) = leader(world) else { return false };
    let followers = alive(world).filter(|(_, other)| other.leader == Some(id) && other.promised == node.promised);
    let is_queued = node.leader_state().is_some_and(|state| !state.queue.is_empty());
    followers.count() > usize::from(world.node_count() / 2) && node.log.prefix() == node.log.last() && !is_queued
}
