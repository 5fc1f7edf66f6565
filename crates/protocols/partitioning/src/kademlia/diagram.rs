//! Kademlia's diagram, after Figure 1 of the paper: the binary tree of identifiers with one node's k-buckets, and the
//! XOR distances and queries of its lookup.

use super::lookup::{Candidate, PendingLookup, Purpose, QueryState};
use super::node::{Message, Node};
use super::view::bits;
use super::{Config, Kademlia, properties};
use crate::dht::diagram::{ROUTE, TARGET, target_chip};
use consistory_kernel::{Flight, ProcessId, Violation, World};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::conflict::{Contradiction, fact, worded};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::labels::{key_value, named, named_list};
use consistory_protocol_api::blocks::why::{alive, names, node_text, nodes, number};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::internal::overlay_diagram::{Traffic, in_flight};
use consistory_protocol_api::message_style::StyledMessage;
use consistory_scene::diagram::{Alert, Block, CardDetail, Chip, Diagram, Leaf, Tie, Trie};
use consistory_scene::{Arg, Text, Tone, text};

/// The greatest number of binary digits with which an identifier is shown.
const DIGITS_MAX: u32 = 8;
/// The most nodes that a sentence or a label names.
const NAMES_MAX: usize = 4;
/// A leaf draws its distance as a bar with a label. This distance draws no bar, so that only the label remains.
const NO_DISTANCE: u32 = 0;

/// A node and the lookup that the diagram explains.
struct View<'a> {
    world: &'a World<Kademlia>,
    config: &'a Config,
    /// The node whose buckets and lookup are shown.
    focus: ProcessId,
    lookup: Option<&'a PendingLookup>,
    /// Whether the node has no pending lookup. In that case, `lookup` is the last lookup that the node has finished.
    is_finished: bool,
}

pub(super) fn diagram(cx: &DiagramContext<'_, Kademlia>) -> Diagram {
    let view = View::new(cx);
    // The closure selects the messages in flight that get an arrow. The other messages are drawn as small dots.
    let traffic = Traffic::new(cx, |flight, message| match message {
        _ if cx.selected.is_some_and(|id| id == flight.from || id == flight.to) => true,
        Message::FindNode { .. } | Message::FindValue { .. } => flight.from == view.focus && !view.is_finished,
        Message::Nodes { .. } | Message::Found { .. } => flight.to == view.focus && !view.is_finished,
        Message::Ping | Message::Pong => false,
        _ => flight.from == view.focus || flight.to == view.focus,
    });
    let eviction = cx.violation().filter(|violation| violation.property == properties::KEEPS_THE_LIVING);
    // The violation names the evicting node first, and the evicted contact second. The contact is labelled as
    // evicted only until the node adds it again.
    let evicted = eviction.and_then(|violation| violation.nodes.get(1)).filter(|id| !view.contacts().contains(id));
    let leaf = |id| {
        let label = Chip::new(Text::key("kademlia.conflict.gone")).tone(Tone::Bad).strong();
        if evicted == Some(&id) && view.lookup.is_none() {
            view.leaf(id).distance(NO_DISTANCE, label)
        } else {
            view.leaf(id)
        }
    };
    let leaves = nodes(cx.world).map(leaf).collect();
    let mut ties: Vec<Tie> = view.trails().chain(traffic.live).collect();
    if view.lookup.is_none() {
        ties.extend(view.contacts().iter().map(|contact| Tie::pointer(view.focus, *contact, Tone::Muted)));
    }
    let trie = match view.lookup {
        Some(lookup) => Trie::new(leaves, ties, Text::key("kademlia.diagram.xor"))
            .key(lookup.position, target_chip(key_of(lookup), view.binary(lookup.position))),
        None => Trie::new(leaves, ties, node_text("kademlia.diagram.own", view.focus)),
    };
    let root = Block::column([Block::clients(), trie.into()]);
    let queries = in_flight(cx.world).filter_map(|(flight, message)| {
        let Message::FindNode { position, .. } = message else { return None };
        let is_traced = view.lookup?.position == *position;
        is_traced.then(|| (flight.id, vec![Chip::plain(format!("{}?", view.binary(*position))).tone(TARGET).solid()]))
    });
    let diagram = Diagram::new(root).payloads(queries).cards(CardDetail::Name).note(view.note());
    // During a lookup, the messages that get no arrow are always small dots. After it, they are dots only while some
    // other message is in flight.
    if view.is_finished { diagram.receding(traffic.receding) } else { diagram.unrelated(traffic.receding) }
}

/// Returns a chip with the text that `key` translates, which includes a distance. If the text does not fit, the chip
/// shows only the distance.
fn distance_chip(key: &'static str, distance: u32) -> Chip {
    Chip::new(text!(key, distance = number(distance))).or_shorter(Text::plain(distance.to_string()))
}

fn key_of(lookup: &PendingLookup) -> Option<Key> {
    if let Purpose::Get(key, _) | Purpose::Put(key, ..) = lookup.purpose { Some(key) } else { None }
}

/// Returns a pending lookup that a client or a scenario has requested. Lookups for routine maintenance are ignored.
pub(super) fn requested_lookup(node: &Node) -> Option<&PendingLookup> {
    node.pending_lookups.values().find(|lookup| lookup.purpose.is_requested())
}

impl<'a> View<'a> {
    /// Chooses the node in focus. The order of preference is: the selected node, the node that caused a violation, the
    /// node with the oldest pending lookup, and the node that finished a lookup last.
    fn new(cx: &DiagramContext<'a, Kademlia>) -> Self {
        let world = cx.world;
        let violation = if cx.selected.is_none() { cx.violation() } else { None };
        let violator = violation.and_then(|violation| violation.nodes.first().copied());
        let starts = alive(world).filter_map(|(id, node)| Some((requested_lookup(node)?.started_at, id)));
        let longest_waiting = starts.min().map(|(_, id)| id);
        let last_finished = world.monitor().lookups.last.as_ref().and_then(|result| result.path.first().copied());
        let last_finished = last_finished.filter(|id| world.node(*id).is_some());
        let preferred = cx.selected.or(violator).or(longest_waiting).or(last_finished);
        let focus = preferred.or_else(|| alive(world).next().map(|(id, _)| id)).unwrap_or(ProcessId(0));

        let node = world.node(focus);
        let pending = if violation.is_none() { node.and_then(requested_lookup) } else { None };
        // A wrong eviction is about the node's buckets, not about a lookup.
        let is_eviction = violation.is_some_and(|violation| violation.property == properties::KEEPS_THE_LIVING);
        let lookup = if is_eviction { None } else { pending.or_else(|| node?.last_lookup.0.as_deref()) };
        Self { world, config: world.config(), focus, lookup, is_finished: pending.is_none() }
    }

    fn binary(&self, position: u32) -> String {
        bits(position, self.config.space.shown_bits.min(DIGITS_MAX))
    }

    fn contacts(&self) -> &'a [ProcessId] {
        self.world.node(self.focus).map_or(&[], |node| &node.contacts)
    }

    /// Returns a node's leaf in the tree. The leaf shows a distance only if the node is one of the lookup's
    /// candidates, or is about to become one.
    fn leaf(&self, id: ProcessId) -> Leaf {
        let position = self.config.position(id);
        let mut leaf = Leaf::new(id, position, self.identifier(id));
        if id != self.focus {
            let digits = self.config.space.shown_bits.min(DIGITS_MAX);
            // A bucket is named by the prefix that its nodes share, padded with `x`, as in `10xx`.
            // The prefix ends with the first bit that differs from the identifier of the node in focus.
            let common_bits = self.config.bucket(self.focus, id);
            let prefix = bits(position, (common_bits + 1).min(digits));
            let prefix = format!("{prefix:x<width$}", width = digits as usize);
            let label = Chip::from(text!("kademlia.diagram.bucket", prefix = prefix.clone()));
            leaf = leaf.within(label.or_shorter(Text::plain(prefix)).tone(ROUTE));
        }
        let Some(lookup) = self.lookup else {
            let label = Chip::new(Text::key("kademlia.diagram.contact")).tone(ROUTE);
            return if self.contacts().contains(&id) { leaf.distance(NO_DISTANCE, label) } else { leaf };
        };
        let distance = position ^ lookup.position;
        // The user sees only the leading bits of identifiers and distances.
        let shown_distance = self.config.space.shown(distance);
        match lookup.candidates.get(&distance) {
            Some(candidate) => leaf.distance(distance, self.distance_label(candidate, shown_distance)),
            None if self.is_named_in_response(id) => {
                leaf.distance(distance, distance_chip("kademlia.diagram.new", shown_distance).tone(ROUTE))
            }
            None => leaf,
        }
    }

    /// Returns whether a response on its way to the node in focus names the node `id`.
    fn is_named_in_response(&self, id: ProcessId) -> bool {
        !self.is_finished
            && in_flight(self.world).any(|(flight, message)| {
                flight.to == self.focus && matches!(message, Message::Nodes { nodes, .. } if nodes.contains(&id))
            })
    }

    /// Returns whether a node is in the lookup's result: it is among the k closest, and all of those have responded.
    fn is_result(&self, id: ProcessId) -> bool {
        self.closest().all(|other| other.state == QueryState::Responded) && self.closest().any(|other| other.id == id)
    }

    /// Returns a chip with a node's identifier, styled by whether the node in focus has it as a contact.
    fn identifier(&self, id: ProcessId) -> Chip {
        let chip = Chip::plain(self.binary(self.config.position(id)));
        let is_stale = self.world.node(self.focus).is_some_and(|node| node.is_stale(id));
        let is_contact = self.contacts().contains(&id);
        if is_contact && is_stale {
            chip.tone(Tone::Bad).dashed().title(Text::key("kademlia.diagram.stale"))
        } else if is_contact {
            chip.tone(ROUTE).tinted().title(Text::key("kademlia.diagram.contact"))
        } else if id == self.focus {
            chip.tone(ROUTE).solid()
        } else if self.is_named_in_response(id) || self.closest().any(|other| other.id == id) {
            chip.tone(ROUTE).dashed()
        } else {
            chip.tone(Tone::Muted).bare()
        }
    }

    /// Returns an arrow for each query that has been answered or lost.
    fn trails(&self) -> impl Iterator<Item = Tie> {
        self.lookup.into_iter().flat_map(|lookup| lookup.candidates.values()).filter_map(|candidate| {
            match candidate.state {
                QueryState::InFlight if !self.is_finished && !self.can_still_answer(candidate.id) => {
                    Some(Tie::lost(self.focus, candidate.id))
                }
                QueryState::Unqueried | QueryState::InFlight => None,
                QueryState::Responded => Some(Tie::trail(self.focus, candidate.id, ROUTE)),
                QueryState::Failed => Some(Tie::lost(self.focus, candidate.id)),
            }
        })
    }

    /// Returns whether a query to this node can still be answered: the node is reachable, or a message between the two
    /// is in flight.
    fn can_still_answer(&self, id: ProcessId) -> bool {
        let is_between = |flight: &Flight| [(self.focus, id), (id, self.focus)].contains(&(flight.from, flight.to));
        let is_reachable = self.world.node(id).is_some() && self.world.network().can_reach(self.focus, id);
        is_reachable || self.world.flights().any(is_between)
    }

    /// Returns the k closest candidates that have not failed.
    fn closest(&self) -> impl Iterator<Item = &'a Candidate> + use<'a> {
        let candidates = self.lookup.into_iter().flat_map(|lookup| lookup.candidates.values());
        candidates.filter(|candidate| candidate.state != QueryState::Failed).take(self.config.k as usize)
    }

    fn stores_key(&self, id: ProcessId) -> bool {
        let Some(key) = self.lookup.and_then(key_of) else { return false };
        self.world.node(id).is_some_and(|node| node.stored(key).is_some())
    }

    /// Returns a label with a candidate's distance and state. The label has the target's colour if the candidate is
    /// among the k closest and has been queried.
    fn distance_label(&self, candidate: &Candidate, distance: u32) -> Chip {
        let is_closest = self.closest().any(|other| other.id == candidate.id);
        let tone = if is_closest && candidate.state != QueryState::Unqueried { TARGET } else { Tone::Muted };
        let chip = |key| distance_chip(key, distance);
        match candidate.state {
            _ if self.is_finished && self.stores_key(candidate.id) => chip("kademlia.diagram.stores").tone(Tone::Good),
            _ if self.is_result(candidate.id) => chip("kademlia.diagram.closest").tone(TARGET),
            QueryState::Failed => chip("kademlia.diagram.failed").tone(Tone::Bad),
            QueryState::Responded if candidate.id != self.focus => chip("kademlia.diagram.responded").tone(tone),
            QueryState::Responded | QueryState::InFlight | QueryState::Unqueried => Chip::plain(distance).tone(tone),
        }
    }

    fn note(&self) -> Text {
        let with_state = |state| -> Vec<ProcessId> {
            self.closest().filter(|candidate| candidate.state == state).map(|candidate| candidate.id).collect()
        };
        let [awaited, unqueried, responded] =
            [QueryState::InFlight, QueryState::Unqueried, QueryState::Responded].map(with_state);
        let Some(node) = self.world.node(self.focus) else { return node_text("kademlia.diagram.down", self.focus) };
        let (text_key, nodes) = match self.lookup {
            None => ("kademlia.diagram.idle", Vec::new()),
            Some(_) if self.is_finished && awaited.is_empty() && unqueried.is_empty() => {
                ("kademlia.diagram.done", responded)
            }
            // The lookup ended before all candidates had responded, because one candidate returned the value.
            Some(_) if self.is_finished => {
                ("kademlia.diagram.value", node.last.0.iter().filter_map(|result| result.found).collect())
            }
            Some(_) if unqueried.is_empty() => ("kademlia.diagram.awaits", awaited),
            Some(_) => ("kademlia.diagram.continues", unqueried),
        };
        node_text(text_key, self.focus).with("nodes", listed(self.world, &nodes)).with("k", number(self.config.k))
    }
}

/// Names the first few nodes, and counts the others.
fn listed(world: &World<Kademlia>, ids: &[ProcessId]) -> Arg {
    if ids.len() <= NAMES_MAX {
        return names(world, ids);
    }
    let (first, others) = ids.split_at(NAMES_MAX);
    Arg::Text(Box::new(text!("kademlia.diagram.more", nodes = names(world, first), count = others.len())))
}

pub(super) fn message_label(world: &World<Kademlia>, message: &Message) -> Option<Text> {
    let name = message.look().name;
    Some(match message {
        Message::FindNode { position, shown_bits: Unhashed(digits), .. } => {
            named(name, bits(*position, DIGITS_MAX.min(*digits)))
        }
        Message::LookupId(id) => named(name, id),
        Message::FindValue { key, .. } | Message::Stored { key, .. } => named(name, key),
        Message::Nodes { nodes, .. } => text!("kademlia.diagram.nodes_label", nodes = listed(world, nodes)),
        Message::Found { value, .. } => named(name, value),
        Message::Store { key, item, .. } => named(name, key_value(key, Some(item.value))),
        Message::HandOver(items) => named_list(name, items.iter().map(|(key, _)| key)),
        Message::Lookup | Message::Ping | Message::Pong => return None,
    })
}

pub(super) fn violation(world: &World<Kademlia>, violation: &Violation) -> Option<Alert> {
    match (violation.property, &violation.nodes[..]) {
        (properties::FINDS_CLOSEST, &[id]) => {
            let Unhashed(Some(result)) = &world.node(id)?.last else { return None };
            let found = result.found?;
            let target = result.place;
            let closest = properties::closest(&world.observation(id), target)?;
            let alert = Alert::new(text!("kademlia.diagram.missed", node = id, found, closest));
            let distance_fact = |heading, id| {
                let distance = world.config().space.shown(world.config().position(id) ^ target);
                let node_fact = fact(heading, Arg::Process(id)).with("distance", number(distance));
                node_fact.detail("kademlia.conflict.distance")
            };
            Some(alert.marking([found]).contrasting([closest]).between(
                "kademlia.conflict.missed",
                distance_fact("kademlia.conflict.closest", closest),
                distance_fact("kademlia.conflict.found", found),
            ))
        }
        (properties::KEEPS_THE_LIVING, &[id, other]) => {
            Some(Alert::new(node_text("kademlia.diagram.evicted", id).with("other", Arg::Process(other))).despite(
                "kademlia.conflict.evicted",
                worded("kademlia.conflict.state", "kademlia.conflict.alive"),
                worded("kademlia.conflict.bucket", "kademlia.conflict.gone").shown_by(other),
            ))
        }
        _ => None,
    }
}
