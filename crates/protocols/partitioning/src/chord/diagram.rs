//! Chord's diagram, after Figures 4 and 5 of the 2003 paper: the identifier circle, one node's fingers, and the path
//! of a lookup.
//!
//! A position is a place on the circle, as a 32-bit number. An identifier consists of the leading bits of a position,
//! and is what the user sees. A member is a live node that has joined the ring.

use super::node::{Message, MonitorEvent, Node};
use super::trace::{Progress, Trace};
use super::{Chord, audit, properties};
use crate::dht;
use crate::dht::diagram::{ROUTE, TARGET, key_at, target_chip};
use consistory_kernel::{ProcessId, Violation, World};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::conflict::{Contradiction, Fact, fact, stated, worded};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::labels::{key_value, named, named_list};
use consistory_protocol_api::blocks::why::{alive, names, node_text, nodes, number};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::internal::overlay_diagram::{Traffic, in_flight};
use consistory_protocol_api::message_style::StyledMessage;
use consistory_scene::diagram::{Alert, Block, CardDetail, Chip, Diagram, Peer, Ring, Stroke, Tie};
use consistory_scene::{Arg, Text, Tone, text};

/// A finger's offset, such as "+8", is marked only if the offset is at least this large: 1/64 of the circle.
const OFFSET_MIN: u32 = u32::MAX / 64;
/// The most keys that are drawn on the circle.
const KEYS_MAX: usize = 12;
/// The circle has a tick for each identifier, but at most `2^TICK_BITS_MAX` ticks.
const TICK_BITS_MAX: u32 = 6;
/// The most successors that an alert lists.
const LISTED_MAX: usize = 4;

/// The id of the chip that shows a lost key. An alert points to the chip by this id.
const LOST_CHIP: &str = "lost-key";

pub(super) fn diagram(cx: &DiagramContext<'_, Chord>) -> Diagram {
    let view = View::new(cx.world);
    let under_repair = view.node_under_repair();
    let has_wrong_lookup = cx.violation().is_some_and(|violation| violation.property == properties::RIGHT_LOOKUPS);
    // Choose the lookup to draw. A wrong lookup has priority over a pending lookup.
    let pending = if has_wrong_lookup { None } else { Trace::pending(cx.world, cx.selected) };
    let is_pending = pending.is_some();
    let trace = if is_pending {
        pending
    } else if has_wrong_lookup || under_repair.is_none() {
        Trace::last(cx.world)
    } else {
        // The repair of the ring is drawn instead of a lookup.
        None
    };
    let first_member = || nodes(cx.world).find(|id| view.is_member(*id));
    // The router is the node that is forwarding the lookup or, once the lookup has ended, the node that began it.
    let router = trace.as_ref().map(Trace::router);
    let default_focus = router.or(under_repair).or_else(first_member);
    // The node whose fingers are drawn.
    let focus = cx.selected.or(default_focus).unwrap_or(ProcessId(0));
    let key = trace.as_ref().and_then(|trace| key_at(cx, trace.position));
    // The closure selects the messages in flight that get an arrow. The other messages are drawn as small dots.
    let traffic = Traffic::new(cx, |flight, message| match message {
        Message::FindSuccessor { query, .. } | Message::Found { query, .. } => match &trace {
            Some(trace) => trace.position == query.position,
            // If no lookup is drawn, select the lookups of nodes that are joining.
            None => !view.is_member(query.path[0]),
        },
        Message::GetNeighbours | Message::Neighbours { .. } | Message::Notify => {
            trace.is_none() && under_repair.is_some_and(|id| id == flight.from || id == flight.to)
        }
        Message::Ack { .. } | Message::Keys(_) => false,
        _ => true,
    });

    let mut ring = view.ring(focus, trace.as_ref());
    let note = match (&trace, under_repair) {
        (Some(trace), _) => {
            view.draw_lookup(&mut ring, trace, key);
            if cx.selected.is_some() || matches!(trace.progress, Progress::Forwarded(_) | Progress::Lost) {
                view.draw_fingers(&mut ring, focus, trace.next_after(focus));
            }
            view.lookup_note(trace, focus)
        }
        (None, Some(under_repair)) => {
            view.draw_successors(&mut ring);
            if cx.violation().is_none() {
                view.draw_keys(&mut ring, KeySelection::UnderReplicated);
            }
            view.repair_note(under_repair)
        }
        (None, None) => {
            view.draw_keys(&mut ring, KeySelection::All);
            view.draw_fingers(&mut ring, focus, None);
            view.draw_owned_arc(&mut ring, focus);
            view.ownership_note(focus)
        }
    };
    let is_loss = cx.violation().is_some_and(|violation| violation.property == properties::NO_KEY_LOST);
    if is_loss && let Unhashed(Some(lost)) = cx.world.monitor().last_lost {
        ring.key(dht::key_position(lost), Chip::plain(lost).tone(Tone::Bad).struck().key(LOST_CHIP));
    }
    ring.ties(traffic.live);
    let root = if cx.clients().next().is_some() { ring.beside(Block::clients()) } else { ring.into() };
    let queries = in_flight(cx.world).filter_map(|(flight, message)| {
        let Message::FindSuccessor { query, .. } = message else { return None };
        let is_traced = trace.as_ref()?.position == query.position;
        let Unhashed(identifier) = query.shown;
        is_traced.then(|| (flight.id, vec![Chip::plain(format!("{identifier}?")).tone(TARGET).solid()]))
    });
    let diagram = Diagram::new(root).payloads(queries).cards(CardDetail::Name).note(note);
    // `receding` shrinks the messages without an arrow to small dots, but only while another message is in flight.
    // During a lookup they should always be dots, which is what `unrelated` does.
    if is_pending { diagram.unrelated(traffic.receding) } else { diagram.receding(traffic.receding) }
}

/// Which keys are drawn on the circle.
#[derive(Clone, Copy, PartialEq, Eq)]
enum KeySelection {
    All,
    /// Only the keys that have too few replicas.
    UnderReplicated,
}

/// A world, with the true order of its ring.
struct View<'a> {
    world: &'a World<Chord>,
    /// The live nodes that have joined, clockwise from 0.
    members: Vec<ProcessId>,
}

impl<'a> View<'a> {
    fn new(world: &'a World<Chord>) -> Self {
        // An observation names the node that has just taken a step. That node does not affect the list of members.
        let observation = world.observation(ProcessId(0));
        Self { world, members: audit::members(&observation, 0).collect() }
    }

    fn member(&self, id: ProcessId) -> Option<&'a Node> {
        self.world.node(id).filter(|node| node.is_member())
    }

    fn is_member(&self, id: ProcessId) -> bool {
        self.member(id).is_some()
    }

    fn position(&self, node: ProcessId) -> u32 {
        self.world.config().position(node)
    }

    /// Returns the identifier of a position.
    fn identifier_at(&self, position: u32) -> u32 {
        self.world.config().space.shown(position)
    }

    fn identifier_of(&self, node: ProcessId) -> u32 {
        self.world.config().shown_id(node)
    }

    /// Returns the position at which an identifier is drawn: the identifier's bits, followed by zeros.
    fn position_of_identifier(&self, id: u32) -> u32 {
        id << (u32::BITS - self.world.config().space.shown_bits)
    }

    /// Returns the position at which a node is drawn.
    fn drawn_position(&self, node: ProcessId) -> u32 {
        self.position_of_identifier(self.identifier_of(node))
    }

    /// Returns a node's name with its identifier.
    fn named(&self, node: ProcessId) -> Arg {
        Arg::Text(Box::new(node_text("chord.diagram.named", node).with("id", number(self.identifier_of(node)))))
    }

    /// Returns the member before a position, and the member that owns it.
    fn predecessor_and_owner(&self, position: u32) -> Option<(ProcessId, ProcessId)> {
        let (before, after) = self.members.split_at(self.members.partition_point(|id| self.position(*id) < position));
        // The circle wraps around: the last member is the predecessor of the first member.
        let predecessor = before.last().or(self.members.last())?;
        let owner = after.first().or(self.members.first())?;
        Some((*predecessor, *owner))
    }

    fn next_member(&self, node: ProcessId) -> Option<ProcessId> {
        self.predecessor_and_owner(self.position(node).wrapping_add(1)).map(|(_, next)| next)
    }

    /// Returns whether a member's successor is not the next member.
    fn has_wrong_successor(&self, id: ProcessId) -> bool {
        self.member(id).is_some_and(|node| Some(node.successors[0]) != self.next_member(id))
    }

    /// Returns a member whose successor is wrong or, if there is none, the member whose neighbours changed last.
    /// Returns `None` if the ring needs no repair.
    fn node_under_repair(&self) -> Option<ProcessId> {
        if let Some(id) = self.members.iter().find(|id| self.has_wrong_successor(**id)) {
            return Some(*id);
        }
        if self.world.monitor().ideal_since.is_some() {
            return None;
        }
        let changed_at = |id: &ProcessId| self.member(*id).map(|node| node.neighbours_changed_at.0);
        self.members.iter().copied().max_by_key(changed_at)
    }

    /// Returns the number of replicas that each key should have.
    fn replicas(&self) -> usize {
        self.world.config().replication_factor().min(self.members.len())
    }

    fn ring(&self, focus: ProcessId, trace: Option<&Trace>) -> Ring {
        let mut ring = Ring::new(1 << self.world.config().space.shown_bits.min(TICK_BITS_MAX));
        for id in nodes(self.world) {
            let tone = match trace.map(|trace| trace.progress) {
                Some(Progress::Found(owner)) if owner == id => TARGET,
                _ if id == focus => ROUTE,
                _ => Tone::Neutral,
            };
            // A caption that uses one of these phrases is linked to the node.
            let mentions = text!("chord.diagram.words.node", id = number(self.identifier_of(id)));
            let peer = Peer::new(id).number(self.identifier_of(id)).filled(tone).named(mentions);
            ring.peer(self.drawn_position(id), peer);
        }
        ring
    }

    /// Draws an arrow to each of a node's fingers, and marks each finger's offset on the circle. `taken` is the finger
    /// that the lookup has followed.
    fn draw_fingers(&self, ring: &mut Ring, id: ProcessId, taken: Option<ProcessId>) {
        let Some(node) = self.member(id) else { return };
        let space = self.world.config().space;
        let tone = |finger| match taken {
            _ if !self.is_member(finger) => Tone::Bad,
            Some(taken) if taken != finger => Tone::Muted,
            Some(_) | None => ROUTE,
        };
        // Finger `i` points 2^i positions ahead. One identifier spans 2^hidden_bits positions, so the first fingers
        // point less than one identifier ahead. They are left out.
        let hidden_bits = u32::BITS - space.shown_bits;
        let fingers = &node.fingers[hidden_bits as usize..];
        let tie = |finger| {
            let is_stopped = taken == Some(finger) && !self.world.network().can_reach(id, finger);
            if is_stopped { Tie::lost(id, finger) } else { Tie::pointer(id, finger, tone(finger)) }
        };
        // Consecutive fingers to the same node share one arrow.
        let runs = fingers.chunk_by(|one, other| one == other);
        ring.ties(runs.map(|run| tie(run[0])));
        for (bit, finger) in fingers.iter().enumerate() {
            let offset = 1 << bit;
            if *finger != id && self.position_of_identifier(offset) >= OFFSET_MIN {
                let label =
                    Chip::plain(format!("+{offset}")).bare().strong().tone(tone(*finger)).title(space.caption());
                let position = self.drawn_position(id).wrapping_add(self.position_of_identifier(offset));
                ring.key(position, label.named(Text::key("chord.diagram.words.finger")));
            }
        }
    }

    fn draw_lookup(&self, ring: &mut Ring, trace: &Trace, key: Option<Key>) {
        let target = self.identifier_at(trace.position);
        if let Some((before, owner)) = self.predecessor_and_owner(trace.position)
            && matches!(trace.progress, Progress::Concluded(_) | Progress::Found(_))
        {
            ring.arc(self.drawn_position(before), self.drawn_position(owner), Stroke::thin(TARGET));
        }
        ring.key(self.position_of_identifier(target), target_chip(key, target.to_string()));
        for (count, pair) in (1_u32..).zip(trace.path.windows(2)) {
            let label = Chip::from(text!("chord.diagram.hop", count = number(count))).tone(ROUTE).strong();
            ring.ties([Tie::trail(pair[0], pair[1], ROUTE).label(label)]);
        }
        let successor_text = Text::key("chord.diagram.words.successor");
        let successor = Chip::new(successor_text.clone()).tone(TARGET).named(successor_text);
        let is_outdated = |owner| self.predecessor_and_owner(trace.position).is_some_and(|(_, actual)| actual != owner);
        // `Concluded` means that the query is on its way to the presumed owner. `Found` means that this owner has
        // responded.
        match trace.progress {
            Progress::Concluded(owner) | Progress::Found(owner) if is_outdated(owner) => {
                let chip = Chip::new(node_text("chord.diagram.believed", trace.last_node()));
                ring.tag(owner, chip.or_shorter(Text::key("chord.diagram.believed_briefly")).tone(Tone::Bad));
            }
            Progress::Concluded(owner) => ring.tag(owner, successor),
            Progress::Found(owner) => ring.ties([Tie::trail(trace.last_node(), owner, TARGET).label(successor.bare())]),
            Progress::Forwarded(_) | Progress::Lost => {}
        }
        if let Some(key) = key {
            for holder in self.holders(key) {
                ring.tag(holder, Chip::plain(key).tone(TARGET).tinted());
            }
        }
    }

    /// Draws the successor pointers, and labels those that do not simply follow the circle to the next node.
    fn draw_successors(&self, ring: &mut Ring) {
        for (id, node) in alive(self.world).filter(|(_, node)| node.is_member()) {
            let successor = node.successors[0];
            let tone = if self.has_wrong_successor(id) { Tone::Bad } else { Tone::Muted };
            ring.ties([Tie::pointer(id, successor, tone)]);
            let skips_node = || nodes(self.world).any(|other| self.world.config().is_between(id, other, successor));
            if self.has_wrong_successor(id) || skips_node() {
                ring.tag(id, Chip::new(node_text("chord.diagram.successor", successor)).tone(tone));
            }
        }
    }

    /// Returns the member before a node on the circle, or `None` if the node is not a member.
    fn previous_member(&self, id: ProcessId) -> Option<ProcessId> {
        self.member(id)?;
        self.predecessor_and_owner(self.position(id)).map(|(before, _)| before)
    }

    fn has_keys(&self) -> bool {
        !self.world.monitor().acknowledged.is_empty()
    }

    /// Draws the arc of the circle that a node owns, if the run has keys.
    fn draw_owned_arc(&self, ring: &mut Ring, id: ProcessId) {
        if let Some(before) = self.previous_member(id)
            && self.has_keys()
        {
            ring.arc(self.drawn_position(before), self.drawn_position(id), Stroke::thin(TARGET));
        }
    }

    /// Says which arc of the circle a node owns.
    fn ownership_note(&self, id: ProcessId) -> Text {
        let Some(before) = self.previous_member(id) else { return node_text("chord.diagram.outside", id) };
        let key = if self.has_keys() { "chord.diagram.owns_replicated" } else { "chord.diagram.owns" };
        text!(key, node = id, count = self.replicas(), from = self.identifier_of(before), to = self.identifier_of(id))
    }

    /// Returns the live nodes that store a key, starting with its owner.
    fn holders(&self, key: Key) -> impl Iterator<Item = ProcessId> {
        let clockwise = self.world.config().ids.circle.successors(dht::key_position(key));
        clockwise.filter(move |id| self.world.node(*id).is_some_and(|node| node.keys.contains_key(&key)))
    }

    /// Draws keys on the circle. Those with too few replicas are red.
    fn draw_keys(&self, ring: &mut Ring, selection: KeySelection) {
        let wanted = self.replicas();
        for key in self.world.monitor().acknowledged.keys().take(KEYS_MAX) {
            let id = self.identifier_at(dht::key_position(*key));
            let count = self.holders(*key).count();
            let describe = |text_key| text!(text_key, key = key.to_string(), count = number(count));
            let chip = if count < wanted {
                Chip::new(describe("chord.diagram.scarce").with("wanted", number(wanted))).tone(Tone::Bad).dashed()
            } else if selection == KeySelection::All {
                Chip::plain(key).tone(TARGET).solid()
            } else {
                continue;
            };
            let title = describe("chord.diagram.replicas").with("id", number(id));
            ring.key(self.position_of_identifier(id), chip.title(title).mentioned_as(key.to_string()));
        }
    }

    /// Explains the lookup's next hop. Once the lookup has ended, explains where the node `focus` sent the query.
    fn lookup_note(&self, trace: &Trace, focus: ProcessId) -> Text {
        let from = trace.last_node();
        // The hop that starts at `focus`. If `focus` has not forwarded the query, use the first hop of the path.
        let hop = trace.path.windows(2).find(|pair| pair[0] == focus).or(trace.path.get(..2));
        let is_finger = |to| self.member(from).is_some_and(|node| node.fingers.contains(&to));
        let owner = self.predecessor_and_owner(trace.position).map(|(_, owner)| owner);
        // Each sentence is about two nodes, `node` and `next`. Usually they are the two ends of a hop.
        let (text_key, node, next) = match trace.progress {
            Progress::Forwarded(to) if is_finger(to) => ("chord.diagram.forwards", from, to),
            Progress::Forwarded(to) => ("chord.diagram.forwards_to_successor", from, to),
            Progress::Concluded(to) => ("chord.diagram.concludes", from, to),
            Progress::Found(found) if owner == Some(found) => match hop {
                Some(&[sender, receiver]) => ("chord.diagram.found", sender, receiver),
                _ => ("chord.diagram.concludes", from, found),
            },
            // The node that has responded is not the key's true owner.
            Progress::Found(found) => ("chord.diagram.outdated", found, owner.unwrap_or(found)),
            Progress::Lost => ("chord.diagram.waits", from, from),
        };
        let text = text!(text_key, node = self.named(node), next = self.named(next));
        text.with("key", number(self.identifier_at(trace.position))).with("owner", self.named(owner.unwrap_or(next)))
    }

    fn repair_note(&self, id: ProcessId) -> Text {
        let successor = self.member(id).map_or(id, |node| node.successors[0]);
        let text_key = match (self.has_wrong_successor(id), self.is_member(successor)) {
            (true, true) => "chord.diagram.skips",
            (true, false) => "chord.diagram.dead_successor",
            (false, _) => "chord.diagram.repairing",
        };
        let next = self.next_member(id).unwrap_or(id);
        node_text(text_key, id).with("successor", Arg::Process(successor)).with("next", Arg::Process(next))
    }
}

pub(super) fn message_label(world: &World<Chord>, message: &Message) -> Option<Text> {
    let name = message.look().name;
    Some(match message {
        Message::FindSuccessor { query, .. } => named(name, query.shown.0),
        Message::LookupId(id) => named(name, id),
        Message::Found { successors, .. } => named(name, world.config().shown_id(*successors.first()?)),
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
            if successors.iter().any(|next| view.is_member(*next)) {
                return Some(Alert::new(node_text("chord.diagram.split", id)).between(
                    "chord.conflict.split",
                    worded("chord.conflict.due", "chord.conflict.one_ring"),
                    worded("chord.conflict.actual", "chord.conflict.rings"),
                ));
            }
            let listed = &successors[..successors.len().min(LISTED_MAX)];
            let sentence = node_text("chord.diagram.dead_end", id).with("successors", names(world, listed));
            let listed_fact =
                listed.iter().copied().fold(stated("chord.conflict.listed", "successors"), Fact::shown_by);
            Some(Alert::new(sentence).marking(listed.iter().copied()).between(
                "chord.conflict.dead_end",
                fact("chord.conflict.next", Arg::Process(view.next_member(id).unwrap_or(id))),
                listed_fact,
            ))
        }
        (properties::RIGHT_LOOKUPS, &[id]) => {
            let Unhashed(events) = &world.node(id)?.monitor_events;
            let (position, found) = events.iter().find_map(|event| {
                let MonitorEvent::LookupResult { result, .. } = event else { return None };
                Some((result.place, result.found?))
            })?;
            let (_, owner) = view.predecessor_and_owner(position)?;
            let sentence = text!("chord.diagram.wrong_owner", key = number(view.identifier_at(position)));
            let sentence = sentence.with("found", view.named(found)).with("owner", view.named(owner));
            Some(Alert::new(sentence).marking([found]).contrasting([owner]).between(
                "chord.conflict.wrong_owner",
                stated("chord.conflict.owner", "owner").shown_by(owner),
                stated("chord.conflict.found", "found").shown_by(found),
            ))
        }
        (properties::NO_KEY_LOST, _) => {
            let Unhashed(Some(key)) = world.monitor().last_lost else { return None };
            let (_, owner) = view.predecessor_and_owner(dht::key_position(key))?;
            let sentence = node_text("chord.diagram.lost", owner).with("key", Arg::Plain(key.to_string()));
            Some(Alert::new(sentence).marking([owner]).despite(
                "chord.conflict.lost",
                stated("conflict.acknowledged", "key").shown_by(LOST_CHIP),
                worded("chord.conflict.stored", "chord.conflict.nobody"),
            ))
        }
        _ => None,
    }
}
