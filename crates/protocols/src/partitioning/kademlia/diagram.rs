//! Kademlia's diagram, after Figure 1 of the paper: the binary tree of identifiers with one node's k-buckets, and the
//! shortlist of its lookup.

use super::lookup::{Candidate, PendingLookup, Purpose, QueryState};
use super::node::{Message, Node};
use super::view::bits;
use super::{Config, Kademlia, properties};
use crate::api::diagram::DiagramContext;
use crate::api::message_style::StyledMessage;
use crate::blocks::kv::Key;
use crate::blocks::labels::{key_value, named, named_list};
use crate::blocks::why::{alive, names, node_text, number};
use crate::partitioning::dht::diagram::{ROUTE, TARGET, target_chip};
use consistory_kernel::{ProcessId, Violation, World};
use consistory_scene::diagram::{Alert, Block, CardDetail, Chip, Chips, Diagram, Label, Priority, Stroke, Table, Tree};
use consistory_scene::{Arg, Subject, Text, Tone};

/// With more nodes than this, a table of buckets replaces the tree.
const LEAVES_MAX: u16 = 16;
/// The most binary digits that are written.
const DIGITS_MAX: u32 = 8;
/// The number of rows that a table reserves.
const ROWS: u16 = 5;
/// The most nodes that a sentence, a label or a table cell names.
const NAMES_MAX: usize = 4;

/// A node and the lookup that the diagram explains.
struct View<'a> {
    world: &'a World<Kademlia>,
    config: &'a Config,
    focus: ProcessId,
    lookup: Option<&'a PendingLookup>,
    is_finished: bool,
}

pub(super) fn diagram(cx: &DiagramContext<'_, Kademlia>) -> Diagram {
    let view = View::new(cx);
    let has_tree = cx.world.node_count() <= LEAVES_MAX;
    let (figure, legend) = if has_tree {
        (Block::of(view.subtree(&view.config.ids.circle.points, 0).leaf_width(10)), "kademlia.diagram.legend")
    } else {
        (Block::of(view.bucket_table()).height(ROWS), "kademlia.diagram.table_legend")
    };
    let target = view.lookup.map(|lookup| target_chip(key_of(lookup), view.binary(lookup.position)));
    let target = Block::of(Chips::new("target", target));
    let heading = Block::column([
        Block::of(Label::heading(node_text(view.heading(), view.focus))).priority(Priority::Detail),
        target.clone(),
        Block::of(Label::new(node_text(legend, view.focus))).height(3).priority(Priority::Legend),
    ]);
    let (heading, shortlist) = (heading.width(25), Block::of(view.shortlist()).width(39).height(ROWS));
    let below = Block::row([heading.clone(), shortlist.clone(), Block::clients().weight(0)]);
    let brief = Block::column([
        Block::row([Block::clients(), target.width(18)]),
        shortlist.clone().or_slim(shortlist.clone().height(3)),
    ]);
    let beside = Block::column([Block::clients(), heading, shortlist]).or_abridged(brief).weight(0);
    let root = Block::either(
        Block::column([figure.clone(), Block::message_room(0), below]),
        Block::row([figure.width(44), beside]),
    );
    Diagram::new(root).cards(CardDetail::Name).note(view.note())
}

fn key_of(lookup: &PendingLookup) -> Option<Key> {
    if let Purpose::Get(key, _) | Purpose::Put(key, ..) = lookup.purpose { Some(key) } else { None }
}

fn requested_lookup(node: &Node) -> Option<&PendingLookup> {
    node.pending_lookups.values().find(|lookup| lookup.purpose.is_requested())
}

impl<'a> View<'a> {
    /// Follows the selected node, or else the one with the oldest pending lookup, or the one that finished a lookup last.
    fn new(cx: &DiagramContext<'a, Kademlia>) -> Self {
        let world = cx.world;
        let pending = alive(world).filter_map(|(id, node)| Some((requested_lookup(node)?.started_at, id)));
        let last = world.monitor().lookups.last.as_ref().and_then(|result| result.path.first().copied());
        let default = pending.min().map(|(_, id)| id).or(last.filter(|id| world.node(*id).is_some()));
        let focus = cx.selected.or(default).or_else(|| alive(world).next().map(|(id, _)| id)).unwrap_or(ProcessId(0));
        let (node, config) = (world.node(focus), world.config());
        let pending = node.and_then(requested_lookup);
        let lookup = pending.or_else(|| node?.last_lookup.0.as_deref());
        Self { world, config, focus, lookup, is_finished: pending.is_none() }
    }

    fn heading(&self) -> &'static str {
        if self.lookup.is_some() { "kademlia.diagram.looks_up" } else { "kademlia.diagram.buckets" }
    }

    fn binary(&self, position: u32) -> String {
        bits(position, self.config.space.shown_bits.min(DIGITS_MAX))
    }

    fn contacts(&self) -> &'a [ProcessId] {
        self.world.node(self.focus).map_or(&[], |node| &node.contacts)
    }

    /// Returns the tree of nodes whose positions share their first `depth` bits. Levels without a branch are left out.
    fn subtree(&self, points: &[(u32, ProcessId)], depth: u32) -> Tree {
        let [(first, _), .., (last, _)] = *points else {
            return points.first().map_or_else(|| Tree::dot("tree"), |(position, id)| self.leaf(*position, *id));
        };
        let level = (first ^ last).leading_zeros();
        let is_right = |position: u32| position << level >> 31 == 1;
        let (left, right) = points.split_at(points.partition_point(|(position, _)| !is_right(*position)));
        let has_focus = |points: &[(u32, ProcessId)]| points.iter().any(|(_, id)| *id == self.focus);
        let closest = self.lookup.and_then(|lookup| {
            let all = self.config.ids.circle.points.iter().filter(|(_, id)| self.world.node(*id).is_some());
            all.min_by_key(|(position, _)| position ^ lookup.position)
        });
        let branch = |half: &[(u32, ProcessId)]| {
            let (position, _) = half[0];
            let mut tree = self.subtree(half, level + 1);
            // The label also has the bits of the levels that are left out, up to the next branch.
            let end = if half.len() > 1 { (position ^ half[half.len() - 1].0).leading_zeros() } else { level + 1 };
            let start = if depth == 0 { 0 } else { level };
            tree = tree.edge_label(Text::plain(bits(position << start, (end - start).min(DIGITS_MAX))));
            if closest.is_some_and(|point| half.contains(point)) {
                tree = tree.edge(Stroke::thick(TARGET));
            }
            if has_focus(points) && !has_focus(half) {
                tree = tree.outline(Stroke::thin(ROUTE).dashed(), Self::prefix(position, level));
            }
            tree
        };
        Tree::dot(format!("tree/{}", bits(first, level))).children([left, right].map(branch))
    }

    /// Returns the prefix of the bucket with this index that contains `position`.
    fn prefix(position: u32, bucket: u32) -> Text {
        Text::plain(format!("{}…", bits(position, (bucket + 1).min(DIGITS_MAX - 1))))
    }

    fn leaf(&self, position: u32, id: ProcessId) -> Tree {
        let chip = Chip::plain(self.binary(position)).subject(Subject::Node(id));
        let is_stale = self.world.node(self.focus).is_some_and(|node| node.is_stale(id));
        Tree::card(id).caption(match self.contacts().contains(&id) {
            true if is_stale => chip.tone(ROUTE).struck().title(Text::key("kademlia.diagram.stale")),
            true => chip.tone(ROUTE).title(Text::key("kademlia.diagram.contact")),
            false if id == self.focus => chip.tone(ROUTE).bare().strong(),
            false => chip.bare(),
        })
    }

    fn bucket_table(&self) -> Table {
        let headings = ["kademlia.diagram.bucket", "kademlia.contacts"].map(Text::key);
        let mut table = Table::new("buckets", headings).when_empty(Text::key("kademlia.diagram.no_contacts"));
        for bucket in 0..u32::BITS {
            let mut contacts = self.contacts().to_vec();
            contacts.retain(|id| self.config.bucket(self.focus, *id) == bucket);
            let Some(first) = contacts.first() else { continue };
            let listed = Text::key("plain").with("text", listed(self.world, &contacts));
            table.push([Self::prefix(self.config.position(*first), bucket), listed].map(Chip::from));
        }
        table
    }

    /// Returns the k closest candidates that have not failed.
    fn closest(&self) -> impl Iterator<Item = &'a Candidate> + use<'a> {
        let candidates = self.lookup.into_iter().flat_map(|lookup| lookup.candidates.values());
        candidates.filter(|candidate| candidate.state != QueryState::Failed).take(self.config.k as usize)
    }

    fn shortlist(&self) -> Table {
        let headings =
            ["kademlia.diagram.shortlist", "kademlia.says.id", "kademlia.diagram.xor", "kademlia.diagram.state"];
        let mut table =
            Table::new("shortlist", headings.map(Text::key)).when_empty(Text::key("kademlia.diagram.no_lookup"));
        let Some(lookup) = self.lookup else { return table };
        for (distance, candidate) in lookup.candidates.iter() {
            let is_closest = self.closest().any(|other| other.id == candidate.id);
            let (binary, decimal) = (self.binary(*distance), self.config.space.shown(*distance));
            let is_short = self.config.space.shown_bits < DIGITS_MAX;
            table.push([
                Chip::from(candidate.id).subject(Subject::Node(candidate.id)),
                Chip::plain(self.binary(self.config.position(candidate.id))).bare(),
                Chip::plain(if is_short { format!("{binary} = {decimal}") } else { binary }).bare(),
                self.state(candidate, is_closest),
            ]);
            table.highlight_last(is_closest.then_some(TARGET));
        }
        table
    }

    fn stores_key(&self, id: ProcessId) -> bool {
        self.lookup.and_then(key_of).zip(self.world.node(id)).is_some_and(|(key, node)| node.stored(key).is_some())
    }

    fn state(&self, candidate: &Candidate, is_closest: bool) -> Chip {
        let word = |key| Chip::new(Text::key(key));
        match candidate.state {
            _ if self.is_finished && self.stores_key(candidate.id) => {
                word("kademlia.diagram.stores").tone(TARGET).solid()
            }
            _ if candidate.id == self.focus => word("kademlia.diagram.itself").faint(),
            QueryState::Responded => word("kademlia.diagram.responded"),
            QueryState::Failed => word("kademlia.diagram.failed").tone(Tone::Bad),
            QueryState::InFlight if self.is_finished => word("kademlia.diagram.queried").faint(),
            QueryState::InFlight => word("kademlia.diagram.queried").tone(ROUTE).solid(),
            QueryState::Unqueried if is_closest && !self.is_finished => {
                word("kademlia.diagram.next").tone(ROUTE).dashed()
            }
            QueryState::Unqueried => word("kademlia.diagram.unqueried").faint(),
        }
    }

    fn note(&self) -> Text {
        let with_state = |state| -> Vec<ProcessId> {
            self.closest().filter(|candidate| candidate.state == state).map(|candidate| candidate.id).collect()
        };
        let [awaited, next, responded] =
            [QueryState::InFlight, QueryState::Unqueried, QueryState::Responded].map(with_state);
        let Some(node) = self.world.node(self.focus) else { return node_text("kademlia.diagram.down", self.focus) };
        let (word, nodes) = match self.lookup {
            None => ("kademlia.diagram.idle", Vec::new()),
            Some(_) if self.is_finished && awaited.is_empty() && next.is_empty() => {
                ("kademlia.diagram.done", responded)
            }
            Some(_) if self.is_finished => {
                ("kademlia.diagram.value", node.last.0.iter().filter_map(|result| result.found).collect())
            }
            Some(_) if next.is_empty() => ("kademlia.diagram.awaits", awaited),
            Some(_) => ("kademlia.diagram.continues", next),
        };
        node_text(word, self.focus).with("nodes", listed(self.world, &nodes)).with("k", number(self.config.k))
    }
}

/// Names the first few nodes, and counts the others.
fn listed(world: &World<Kademlia>, ids: &[ProcessId]) -> Arg {
    match ids.split_at_checked(NAMES_MAX) {
        Some((first, others @ [_, ..])) => {
            let text = Text::key("kademlia.diagram.more").with("nodes", names(world, first));
            Arg::Text(Box::new(text.with("count", number(others.len()))))
        }
        _ => names(world, ids),
    }
}

pub(super) fn message_label(world: &World<Kademlia>, message: &Message) -> Option<Text> {
    let name = message.look().name;
    Some(match message {
        Message::FindNode { position, shown_bits, .. } => named(name, bits(*position, shown_bits.0.min(DIGITS_MAX))),
        Message::LookupId(id) => named(name, id),
        Message::FindValue { key, .. } | Message::Stored { key, .. } => named(name, key),
        Message::Nodes { nodes, .. } => Text::key("kademlia.diagram.nodes_label").with("nodes", listed(world, nodes)),
        Message::Found { value, .. } => named(name, value),
        Message::Store { key, item, .. } => named(name, key_value(key, Some(item.value))),
        Message::HandOver(items) => named_list(name, items.iter().map(|(key, _)| key)),
        Message::Lookup | Message::Ping | Message::Pong => return None,
    })
}

pub(super) fn violation(world: &World<Kademlia>, violation: &Violation) -> Option<Alert> {
    match (violation.property, &violation.nodes[..]) {
        (properties::FINDS_CLOSEST, &[id]) => {
            let result = world.node(id)?.last.0.as_deref()?;
            let (found, closest) = (result.found?, properties::closest(&world.observation(id), result.place)?);
            let sentence = node_text("kademlia.diagram.missed", id).with("found", Arg::Process(found));
            Some(Alert::new(sentence.with("closest", Arg::Process(closest))).marking([found, closest]))
        }
        (properties::KEEPS_THE_LIVING, &[id, other]) => {
            Some(Alert::new(node_text("kademlia.diagram.evicted", id).with("other", Arg::Process(other))))
        }
        _ => None,
    }
}
