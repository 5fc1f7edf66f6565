//! The hash ring: virtual nodes, the arcs that they own, and the keys on them.

use super::{CARDS_MAX, State, tone};
use crate::blocks::cards::count_badge;
use crate::blocks::control_nodes::{MASTER, servers};
use crate::blocks::why::{node_text, number};
use crate::partitioning::placement::schemes::Layout;
use crate::partitioning::placement::{Config, Scheme};
use consistory_kernel::ProcessId;
use consistory_scene::diagram::{Block, Chip, Label, Priority, Ring, Stroke};
use consistory_scene::{Arg, Text, Tone};

/// The greatest number of virtual nodes that have a label, and that have a dot.
const LABELS_MAX: usize = 18;
const DOTS_MAX: usize = 100;
/// A ring with more virtual nodes than this is sampled at as many evenly spaced positions.
const ARCS_MAX: u32 = 1_024;
/// All keys are shown if there are at most the first number, and otherwise the second number of them.
const KEYS_SHOWN: (u32, u32) = (24, 8);

/// A part of the ring with one owner.
#[derive(Clone, Copy, Debug)]
struct Arc {
    from: u32,
    to: u32,
    owner: ProcessId,
    has_new_owner: bool,
}

/// The parts of the ring that stay the same during a view.
#[derive(Clone, Debug, Default)]
pub(super) struct Outline {
    arcs: Vec<Arc>,
    /// The virtual nodes, or none if there are too many to draw.
    dots: Vec<(u32, ProcessId)>,
}

impl Outline {
    pub(super) fn new(config: &Config, previous: Layout, layout: Layout) -> Self {
        if !is_used_by(layout) {
            return Self::default();
        }
        let [old, new] = [previous, layout].map(|of| config.ring(&of.members.to_vec(), of.points));
        let mut ends: Vec<u32> = old.points.iter().chain(&new.points).map(|(position, _)| *position).collect();
        ends.sort_unstable();
        ends.dedup();
        if ends.len() > ARCS_MAX as usize {
            ends = (0..ARCS_MAX).map(|step| step * (u32::MAX / ARCS_MAX)).collect();
        }
        let mut arcs: Vec<Arc> = Vec::new();
        for (&from, &to) in ends.last().into_iter().chain(&ends).zip(&ends) {
            let Some(owner) = new.successors(to).next() else { continue };
            let has_new_owner = old.successors(to).next() != Some(owner);
            match arcs.last_mut() {
                Some(last) if (last.owner, last.has_new_owner) == (owner, has_new_owner) => last.to = to,
                _ => arcs.push(Arc { from, to, owner, has_new_owner }),
            }
        }
        Self { arcs, dots: if new.points.len() <= DOTS_MAX { new.points } else { Vec::new() } }
    }
}

pub(super) fn is_used_by(layout: Layout) -> bool {
    matches!(layout.scheme, Scheme::Ring | Scheme::BoundedLoads)
}

/// Returns the position of a server's card, if the ring is small enough to show numbers.
pub(crate) fn position_badge(config: &Config, id: ProcessId) -> Option<Text> {
    config.small_ring().filter(|_| matches!(config.scheme, Scheme::Ring | Scheme::BoundedLoads))?;
    let (position, _) = *config.ring(&[id], 1).points.first()?;
    Some(Text::plain(config.shown_position(position)?.to_string()))
}

pub(super) fn figure(state: &State<'_>) -> Block {
    let (config, mut ring) = (state.world.config(), Ring::new(0));
    add_arcs(state, &mut ring);
    add_servers(state, &mut ring);
    let shown = if config.keys <= KEYS_SHOWN.0 { config.keys } else { KEYS_SHOWN.1 };
    let mut keys: Vec<u32> = (0..shown).collect();
    keys.sort_by_key(|key| state.movement(*key).is_none());
    for key in keys {
        ring.key(config.position(config.hash(key)), key_chip(state, key));
    }
    let points = Label::new(match config.small_ring() {
        Some(size) => Text::key("placement.diagram.positions").with("last", number(size - 1)),
        None => count_badge("placement.diagram.points", state.view.layout.points),
    });
    let heading = Block::list([state.scheme_label(), points.into()]).width(25);
    let master =
        Block::list([Block::processes([MASTER]), Label::new(Text::key("placement.role.master")).into()]).weight(0);
    let top = Block::row([master.clone(), heading]).weight(0);
    let legend = if state.has_new_members() { "placement.diagram.thick" } else { "placement.diagram.marks" };
    let legend = Block::list([Block::of(Label::new(Text::key(legend)))].into_iter().chain(state.sample_label(shown)));
    let side = Block::column([top, state.load_table(), legend.weight(0).priority(Priority::Legend)]);
    let brief = Block::row([master, state.load_table()]);
    // A fuller ring needs a longer circle rather than larger labels.
    let width = if config.keys <= KEYS_SHOWN.1 { 48 } else { 56 };
    Block::row([Block::of(ring).width(width).weight(4), side.width(37).or_abridged(brief)])
}

/// After a change of members, the arcs with a new owner stand out. Among very many, only they are coloured.
fn add_arcs(state: &State<'_>, ring: &mut Ring) {
    let Outline { arcs, dots } = &state.change.outline;
    let has_new_members = state.has_new_members();
    for arc in arcs {
        if has_new_members && arc.has_new_owner {
            ring.arc(arc.from, arc.to, Stroke::thick(tone(arc.owner)));
        } else if !has_new_members || !dots.is_empty() {
            ring.arc(arc.from, arc.to, Stroke::thin(tone(arc.owner)));
        }
    }
}

/// A server's card is at its first virtual node, which depends on neither the members nor the number of virtual nodes.
fn add_servers(state: &State<'_>, ring: &mut Ring) {
    let carded: Vec<ProcessId> =
        servers(state.world.node_count()).filter(|_| state.server_count() <= CARDS_MAX).collect();
    let config = state.world.config();
    let firsts = config.ring(&carded, 1).points;
    for &(position, id) in &firsts {
        let own = if state.is_member(id) { tone(id) } else { Tone::Muted };
        ring.node(id, position, own);
        // The card of a server that is down or has yet to join has no badge.
        if let Some(shown) = config.shown_position(position).filter(|_| state.world.node(id).is_none()) {
            ring.dot(position, own, Some(position_label(id, shown).tone(own)));
        }
    }
    let dots = &state.change.outline.dots;
    for &(position, id) in dots.iter().filter(|dot| !firsts.contains(dot)) {
        let label = config.shown_position(position).map_or_else(|| Chip::from(id), |shown| position_label(id, shown));
        ring.dot(position, tone(id), (dots.len() <= LABELS_MAX).then(|| label.tone(tone(id))));
    }
}

fn position_label(id: ProcessId, position: u32) -> Chip {
    Chip::from(node_text("placement.diagram.virtual", id).with("position", Arg::Plain(position.to_string())))
}

fn key_chip(state: &State<'_>, key: u32) -> Chip {
    let (config, name) = (state.world.config(), state.key_name(key));
    let position = config.small_ring().map(|_| config.hash(key).to_string()).filter(|position| *position != name);
    let label = position.map_or_else(|| name.clone(), |position| format!("{name} ({position})"));
    let name = Text::plain(&label);
    if state.is_lost(key) {
        return state.key_chip(key, name).tone(Tone::Bad).struck();
    }
    let Some((from, to)) = state.movement(key) else { return state.key_chip(key, name) };
    let text = Text::key("placement.diagram.move").with("key", Arg::Plain(label));
    let chip = state.key_chip(key, text.with("from", Arg::Process(from)).with("to", Arg::Process(to)));
    if state.holds(to, key) { chip.solid() } else { chip.dashed() }
}
