//! Chord's diagram, after Figures 4 and 5 of the 2003 paper: the identifier circle, one node's finger table, and the path
//! of a lookup.

use super::node::{Message, MonitorEvent, Node};
use super::trace::{Progress, Trace};
use super::{Chord, audit, properties};
use crate::api::diagram::DiagramContext;
use crate::api::message_style::StyledMessage;
use crate::blocks::kv::Key;
use crate::blocks::labels::{key_value, named, named_list};
use crate::blocks::why::{alive, names, node_text, nodes, number};
use crate::partitioning::dht;
use crate::partitioning::dht::diagram::{ROUTE, TARGET, key_at, target_chip};
use consistory_kernel::{ProcessId, Violation, World};
use consistory_scene::diagram::{
    Alert, Block, CardDetail, Chip, Chips, Diagram, Frame, Label, Priority, Ring, Stroke, Table,
};
use consistory_scene::{Arg, Subject, Text, Tone};

/// The most rows that the finger table reserves.
const ROWS_MAX: u16 = 6;
/// The rows that a short view keeps, around the finger that a lookup takes.
const BRIEF_ROWS: u16 = 4;
/// The most keys that are drawn on the circle, or listed for a node.
const KEYS_MAX: usize = 12;

pub(super) fn diagram(cx: &DiagramContext<'_, Chord>) -> Diagram {
    let view = View::new(cx.world);
    let unsettled = view.unsettled();
    let trace = Trace::pending(cx.world, cx.selected).or_else(|| Trace::last(cx.world).filter(|_| unsettled.is_none()));
    let default = trace.as_ref().map(Trace::router).or(unsettled).or_else(|| nodes(cx.world).find(|id| view.has(*id)));
    let focus = cx.selected.or(default).unwrap_or(ProcessId(0));
    let key = trace.as_ref().and_then(|trace| key_at(cx, trace.position));
    let taken = trace.as_ref().and_then(|trace| trace.next_after(focus));

    let mut ring = view.ring(focus, trace.as_ref());
    let note = match (&trace, unsettled) {
        (Some(trace), _) => {
            view.draw_fingers(&mut ring, focus, taken);
            view.draw_lookup(&mut ring, trace, key);
            view.lookup_note(trace, focus)
        }
        (None, Some(unsettled)) => {
            view.draw_successors(&mut ring);
            view.draw_keys(&mut ring, false);
            view.repair_note(unsettled)
        }
        (None, None) => {
            view.draw_fingers(&mut ring, focus, None);
            view.draw_keys(&mut ring, true);
            view.draw_range(&mut ring, focus)
        }
    };
    let (state, caption) = (
        view.state(focus, taken, key),
        Block::of(Label::new(cx.world.config().space.caption())).priority(Priority::Legend),
    );
    let legend = trace.as_ref().map_or(Text::plain(""), |_| node_text("chord.diagram.legend", focus));
    let legend = Block::of(Label::new(legend)).priority(Priority::Legend);
    // Without a finger to scroll to, the first rows would pass for the whole table.
    let fingers = if taken.is_some() { view.finger_table(focus, taken) } else { view.finger_list(focus) };
    let brief = view.framed(focus, Block::of(fingers).height(BRIEF_ROWS).width(27));
    // An embed has room for either the clients or the caption below the table.
    let (circle, side) = if cx.clients().next().is_some() {
        (
            Block::column([ring.into(), Block::list([legend, caption]).weight(0)]),
            Block::column([state, Block::clients()])
                .or_abridged(Block::row([Block::clients().width(16).weight(9), brief])),
        )
    } else {
        (Block::column([ring.into(), legend]), Block::column([state.or_abridged(brief), caption.height(2)]))
    };
    Diagram::new(Block::row([circle.width(50), side.weight(0)])).cards(CardDetail::Name).note(note)
}

/// A world, with the true order of its ring.
struct View<'a> {
    world: &'a World<Chord>,
    /// The live nodes that have joined, clockwise from 0.
    members: Vec<ProcessId>,
}

impl<'a> View<'a> {
    fn new(world: &'a World<Chord>) -> Self {
        Self { world, members: audit::members(&world.observation(ProcessId(0)), 0).collect() }
    }

    fn member(&self, id: ProcessId) -> Option<&'a Node> {
        self.world.node(id).filter(|node| node.is_member())
    }

    fn has(&self, id: ProcessId) -> bool {
        self.member(id).is_some()
    }

    fn position(&self, node: ProcessId) -> u32 {
        self.world.config().position(node)
    }

    fn shown(&self, position: u32) -> u32 {
        self.world.config().space.shown(position)
    }

    fn id(&self, node: ProcessId) -> u32 {
        self.shown(self.position(node))
    }

    /// Returns where an identifier is drawn.
    fn point(&self, id: u32) -> u32 {
        id << (u32::BITS - self.world.config().space.shown_bits)
    }

    fn dot(&self, node: ProcessId) -> u32 {
        self.point(self.id(node))
    }

    /// Returns a node's name with its identifier.
    fn named(&self, node: ProcessId) -> Arg {
        Arg::Text(Box::new(node_text("chord.diagram.named", node).with("id", number(self.id(node)))))
    }

    /// Returns the member before a position, and the member that owns it.
    fn around(&self, position: u32) -> Option<(ProcessId, ProcessId)> {
        let (before, after) = self.members.split_at(self.members.partition_point(|id| self.position(*id) < position));
        Some((*before.last().or(after.last())?, *after.first().or(before.first())?))
    }

    fn next_member(&self, node: ProcessId) -> Option<ProcessId> {
        self.around(self.position(node).wrapping_add(1)).map(|(_, next)| next)
    }

    /// Returns whether a member's successor is not the next member.
    fn is_misled(&self, id: ProcessId) -> bool {
        self.member(id).is_some_and(|node| Some(node.successors[0]) != self.next_member(id))
    }

    /// While the ring is being repaired, returns a member with a wrong successor, or else the one that changed last.
    fn unsettled(&self) -> Option<ProcessId> {
        let members = self.members.iter().copied();
        let changed_at = |id: &ProcessId| self.member(*id).map(|node| node.neighbours_changed_at.0);
        let latest = members.clone().max_by_key(changed_at).filter(|_| self.world.monitor().ideal_since.is_none());
        members.clone().find(|id| self.is_misled(*id)).or(latest)
    }

    /// Returns the number of replicas that each key should have.
    fn replicas(&self) -> usize {
        self.world.config().replication_factor().min(self.members.len())
    }

    fn ring(&self, focus: ProcessId, trace: Option<&Trace>) -> Ring {
        let mut ring = Ring::new(1 << self.world.config().space.shown_bits.min(6));
        let owner = trace.and_then(|trace| self.around(trace.position)).map(|(_, owner)| owner);
        for id in nodes(self.world) {
            let tone = match () {
                () if owner == Some(id) => TARGET,
                () if id == focus || trace.is_some_and(|trace| trace.path.contains(&id)) => ROUTE,
                () => Tone::Muted,
            };
            ring.node(id, self.dot(id), tone);
        }
        ring
    }

    /// Lists the different nodes in a finger table, in two columns.
    fn finger_list(&self, id: ProcessId) -> Table {
        let mut fingers = self.member(id).map_or_else(Vec::new, |node| node.fingers.to_vec());
        fingers.dedup();
        let mut table = Table::new("fingers", ["chord.diagram.node"; 2].map(Text::key))
            .when_empty(Text::key("chord.diagram.no_table"));
        for pair in fingers.chunks(2) {
            table.push(
                [0, 1].map(|column| Some(Chip::from(Text::key("plain").with("text", self.named(*pair.get(column)?))))),
            );
        }
        table
    }

    /// Draws a node's fingers, except the one that a lookup has taken.
    fn draw_fingers(&self, ring: &mut Ring, id: ProcessId, taken: Option<ProcessId>) {
        let mut fingers = self.member(id).map_or_else(Vec::new, |node| node.fingers.to_vec());
        fingers.sort_unstable();
        fingers.dedup();
        for finger in fingers.into_iter().filter(|finger| Some(*finger) != taken) {
            ring.chord(self.dot(id), self.dot(finger), Stroke::FAINT.dashed(), None);
        }
    }

    fn draw_lookup(&self, ring: &mut Ring, trace: &Trace, key: Option<Key>) {
        let target = self.shown(trace.position);
        if let Some((before, owner)) = self.around(trace.position) {
            ring.arc(self.dot(before), self.dot(owner), Stroke::thick(TARGET));
        }
        ring.key(self.point(target), target_chip(key, target.to_string()));
        for pair in trace.path.windows(2) {
            ring.chord(self.dot(pair[0]), self.dot(pair[1]), Stroke::thick(ROUTE), None);
        }
        let (to, stroke) = match trace.progress {
            Progress::Forwarded(to) | Progress::Concluded(to) => (to, Stroke::thick(ROUTE).dashed()),
            Progress::Found(owner) => (owner, Stroke::thick(ROUTE)),
            Progress::Lost => return,
        };
        ring.chord(self.dot(trace.last_node()), self.dot(to), stroke, None);
    }

    fn draw_successors(&self, ring: &mut Ring) {
        for (id, node) in alive(self.world).filter(|(_, node)| node.is_member()) {
            let stroke = if self.is_misled(id) { Stroke::thick(Tone::Warning) } else { Stroke::FAINT };
            ring.chord(self.dot(id), self.dot(node.successors[0]), stroke, None);
        }
    }

    /// Draws the arc that a node owns, and returns the sentence that explains it.
    fn draw_range(&self, ring: &mut Ring, id: ProcessId) -> Text {
        let Some((before, _)) = self.around(self.position(id)).filter(|_| self.has(id)) else {
            return node_text("chord.diagram.outside", id);
        };
        ring.arc(self.dot(before), self.dot(id), Stroke::thick(TARGET));
        let has_keys = !self.world.monitor().acknowledged.is_empty();
        let text = node_text(if has_keys { "chord.diagram.owns_replicated" } else { "chord.diagram.owns" }, id);
        text.with("count", number(self.replicas()))
            .with("from", number(self.id(before)))
            .with("to", number(self.id(id)))
    }

    /// Returns the live nodes that store a key, starting with its owner.
    fn holders(&self, key: Key) -> impl Iterator<Item = ProcessId> {
        let clockwise = self.world.config().ids.circle.successors(dht::key_position(key));
        clockwise.filter(move |id| self.world.node(*id).is_some_and(|node| node.keys.contains_key(&key)))
    }

    /// Draws the keys that have too few replicas, and the others too if `shows_all`.
    fn draw_keys(&self, ring: &mut Ring, shows_all: bool) {
        let wanted = self.replicas();
        for key in self.world.monitor().acknowledged.keys().take(KEYS_MAX) {
            let (id, count) = (self.shown(dht::key_position(*key)), self.holders(*key).count());
            let facts = |word| Text::key(word).with("key", Arg::Plain(key.to_string())).with("count", number(count));
            let chip = if count < wanted {
                Chip::new(facts("chord.diagram.scarce").with("wanted", number(wanted))).tone(Tone::Warning).dashed()
            } else if shows_all {
                Chip::plain(key)
            } else {
                continue;
            };
            let title = facts("chord.diagram.replicas").with("id", number(id));
            ring.key(self.point(id), chip.title(title).mentioned_as(key.to_string()));
        }
    }

    /// Explains the next hop or, once the lookup has ended, the hop from `focus`, whose finger table is shown.
    fn lookup_note(&self, trace: &Trace, focus: ProcessId) -> Text {
        let from = trace.last_node();
        let hop = trace.path.windows(2).find(|pair| pair[0] == focus).or(trace.path.get(..2));
        let is_finger = |to| self.member(from).is_some_and(|node| node.fingers.contains(&to));
        let owner = self.around(trace.position).map(|(_, owner)| owner);
        let (word, node, next) = match trace.progress {
            Progress::Forwarded(to) if is_finger(to) => ("chord.diagram.forwards", from, to),
            Progress::Forwarded(to) => ("chord.diagram.forwards_to_successor", from, to),
            Progress::Concluded(to) => ("chord.diagram.concludes", from, to),
            Progress::Found(found) if owner == Some(found) => {
                hop.map_or(("chord.diagram.concludes", from, found), |hop| ("chord.diagram.found", hop[0], hop[1]))
            }
            Progress::Found(found) => ("chord.diagram.outdated", found, owner.unwrap_or(found)),
            Progress::Lost => ("chord.diagram.waits", from, from),
        };
        let text = Text::key(word).with("node", self.named(node)).with("next", self.named(next));
        text.with("key", number(self.shown(trace.position))).with("owner", self.named(owner.unwrap_or(next)))
    }

    fn repair_note(&self, id: ProcessId) -> Text {
        let successor = self.member(id).map_or(id, |node| node.successors[0]);
        let word = match (self.is_misled(id), self.has(successor)) {
            (true, true) => "chord.diagram.skips",
            (true, false) => "chord.diagram.dead_successor",
            (false, _) => "chord.diagram.repairing",
        };
        let next = self.next_member(id).unwrap_or(id);
        node_text(word, id).with("successor", Arg::Process(successor)).with("next", Arg::Process(next))
    }

    /// Returns the frame with a node's finger table, its successor list, and the replicas of `key` or else its own keys.
    fn state(&self, id: ProcessId, taken: Option<ProcessId>, key: Option<Key>) -> Block {
        let node_chip = |other: ProcessId| {
            let chip = Chip::from(other).subject(Subject::Node(other));
            if self.has(other) { chip } else { chip.struck() }
        };
        let successors = self.member(id).into_iter().flat_map(|node| node.successors.iter().copied());
        let successors =
            Chips::new("successors", successors.map(node_chip)).heading(Text::key("chord.diagram.successors"));
        let keys = if let Some(key) = key {
            let heading = Text::key("chord.diagram.stored_on").with("key", Arg::Plain(key.to_string()));
            Chips::new("holders", self.holders(key).map(node_chip)).heading(heading)
        } else if self.world.monitor().acknowledged.is_empty() {
            let predecessor = self.member(id).and_then(|node| node.predecessor);
            Chips::new("predecessor", predecessor.map(node_chip)).heading(Text::key("chord.diagram.predecessor"))
        } else {
            self.stored_keys(id)
        };
        let rows = u16::try_from(self.world.config().space.shown_bits).map_or(ROWS_MAX, |bits| bits.min(ROWS_MAX));
        let [successors, keys] =
            [successors, keys].map(|list| Block::of(list.when_empty(Text::key("chord.diagram.none"))));
        let table = Block::of(self.finger_table(id, taken)).height(rows);
        let below = Block::column([table.clone(), successors.clone(), keys.clone()]);
        let lists = Block::column([successors, keys].map(|list| list.height(3)));
        let content = Block::either(Block::row([table.width(26), lists.width(15)]), below);
        self.framed(id, content.width(28))
    }

    fn framed(&self, id: ProcessId, content: Block) -> Block {
        let title = Text::key("chord.diagram.table").with("node", self.named(id));
        Frame::titled("state", title, content).tone(ROUTE).into()
    }

    fn stored_keys(&self, id: ProcessId) -> Chips {
        let node = self.world.node(id);
        let chip = |key: &Key| {
            let is_own = node.is_some_and(|node| node.owns(self.world.config(), id, *key));
            if is_own { Chip::plain(key).tone(TARGET) } else { Chip::plain(key).dashed() }
        };
        let chips = node.into_iter().flat_map(|node| node.keys.keys().take(KEYS_MAX).map(chip));
        let omitted = node.map_or(0, |node| node.keys.len().saturating_sub(KEYS_MAX));
        Chips::new("keys", chips).heading(Text::key("chord.diagram.keys")).omitted(omitted)
    }

    /// Returns a node's finger table. If it is too long, the first rows are merged while they name the same node.
    fn finger_table(&self, id: ProcessId, taken: Option<ProcessId>) -> Table {
        let bits = self.world.config().space.shown_bits;
        let heading = Text::key("chord.diagram.start").with("size", number(1_u64 << bits));
        let headings = [Text::plain("i"), heading, Text::key("chord.diagram.node")];
        let mut table = Table::new("fingers", headings).when_empty(Text::key("chord.diagram.no_table"));
        let Some(node) = self.member(id) else { return table };
        let own = self.id(id);
        let fingers = &node.fingers[(u32::BITS - bits) as usize..];
        let surplus = fingers.len().saturating_sub(ROWS_MAX.into());
        let first = fingers.windows(2).take(surplus).take_while(|pair| pair[0] == pair[1]).count();
        // The successor is the first finger, although later ones may name it too.
        let is_taken = |finger: &ProcessId| Some(*finger) == taken && *finger != id;
        let chosen = if is_taken(&fingers[0]) { Some(first) } else { fingers.iter().rposition(is_taken) };
        let start = |index: usize| (own + (1 << index)) % (1 << bits);
        for (index, finger) in fingers.iter().enumerate().skip(first) {
            let (label, sum) = if index == first && first > 0 {
                (format!("1–{}", index + 1), format!("{}…{}", start(0), start(index)))
            } else if bits > 9 {
                ((index + 1).to_string(), start(index).to_string())
            } else {
                ((index + 1).to_string(), format!("{own}+{} = {}", 1 << index, start(index)))
            };
            let owner = self.around(self.position(id).wrapping_add(self.point(1 << index))).map(|(_, owner)| owner);
            let entry = if *finger == id && owner != Some(id) {
                Text::key("chord.diagram.unknown")
            } else {
                Text::key("plain").with("text", self.named(*finger))
            };
            let cell = |text: Text| if chosen == Some(index) { Chip::from(text).tone(ROUTE) } else { text.into() };
            let entry = if self.has(*finger) { cell(entry) } else { cell(entry).tone(Tone::Bad) };
            table.push([cell(Text::plain(label)), cell(Text::plain(sum)), entry]);
            table.highlight_last((chosen == Some(index)).then_some(ROUTE));
        }
        table
    }
}

pub(super) fn message_label(message: &Message) -> Option<Text> {
    let name = message.look().name;
    Some(match message {
        Message::FindSuccessor { query, .. } => named(name, query.shown.0),
        Message::LookupId(id) => named(name, id),
        Message::Found { successors, .. } => node_text("chord.diagram.found_label", *successors.first()?),
        Message::Neighbours { predecessor: Some(node), .. } => node_text("chord.diagram.neighbours_label", *node),
        Message::Neighbours { predecessor: None, .. } => Text::key("chord.diagram.no_predecessor_label"),
        Message::Goodbye { successors, .. } => node_text("chord.diagram.leave_label", *successors.first()?),
        Message::Put { key, item, .. } => named(name, key_value(key, Some(item.value))),
        Message::Get { key, .. } => named(name, key),
        Message::Done { value, .. } => named(name, (*value)?),
        Message::Keys(keys) | Message::HandOver { keys, .. } => named_list(name, keys.iter().map(|(key, _)| key)),
        Message::Lookup | Message::Ack { .. } | Message::GetNeighbours | Message::Notify => return None,
    })
}

pub(super) fn violation(world: &World<Chord>, violation: &Violation) -> Option<Alert> {
    let view = View::new(world);
    match (violation.property, &violation.nodes[..]) {
        (properties::ONE_RING, &[id]) => {
            let successors = &view.member(id)?.successors;
            if successors.iter().any(|next| view.has(*next)) {
                return Some(Alert::new(node_text("chord.diagram.split", id)));
            }
            let listed = &successors[..successors.len().min(4)];
            let sentence = node_text("chord.diagram.dead_end", id).with("successors", names(world, listed));
            Some(Alert::new(sentence).marking(listed.iter().copied()))
        }
        (properties::RIGHT_LOOKUPS, &[id]) => {
            let (position, found) = world.node(id)?.monitor_events.0.iter().find_map(|event| {
                let MonitorEvent::LookupResult { result, .. } = event else { return None };
                Some((result.place, result.found?))
            })?;
            let (_, owner) = view.around(position)?;
            let sentence = Text::key("chord.diagram.wrong_owner").with("key", number(view.shown(position)));
            let sentence = sentence.with("found", view.named(found)).with("owner", view.named(owner));
            Some(Alert::new(sentence).marking([found, owner]))
        }
        (properties::NO_KEY_LOST, _) => {
            let key = world.monitor().last_lost.0?;
            let (_, owner) = view.around(dht::key_position(key))?;
            let sentence = node_text("chord.diagram.lost", owner).with("key", Arg::Plain(key.to_string()));
            Some(Alert::new(sentence).marking([owner]))
        }
        _ => None,
    }
}
