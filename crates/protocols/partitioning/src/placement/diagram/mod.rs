//! The diagram of key placement: where each key belongs, and which keys the last view change moves. A view is the
//! master's current assignment of keys to servers.
//!
//! `ring` draws the two schemes that use a hash ring, and `buckets` the others.

mod buckets;
mod ring;

pub(super) use ring::position_badge;

use super::master::View;
use super::node::{Message, MonitorEvent, Node};
use super::schemes::{Layout, Owners};
use super::{Config, Placement, Scheme, properties};
use consistory_kernel::{ChoiceEnum, MessageId, NodeSet, ProcessId, StepId, Violation, World};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::cards::count_badge;
use consistory_protocol_api::blocks::conflict::{Contradiction, Fact, worded};
use consistory_protocol_api::blocks::control_nodes::servers;
use consistory_protocol_api::blocks::labels::{named_list, named_text};
use consistory_protocol_api::blocks::why::{alive, node_text, number};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::internal::overlay_diagram::{Traffic, in_flight};
use consistory_protocol_api::message_style::StyledMessage;
use consistory_scene::diagram::{Alert, Block, CardDetail, Chip, Diagram, Label, Table};
use consistory_scene::{Arg, Text, Tone, text};

/// With more servers than this, the cards are placed below the figure.
const CARDS_MAX: u16 = 12;
/// The width, in digits, below which the servers need slim frames to stay in one row.
const SLIM_WIDTH: u16 = 64;
/// If there are more keys than this, the diagram shows counts instead of the keys' names.
const KEYS_MAX: u32 = 24;
/// The most keys that a message names.
const NAMED_KEYS_MAX: usize = 3;
/// The greatest number of rows in a table of servers.
const ROWS_MAX: u16 = 8;
/// The width of the table of servers, in digits.
const LOAD_TABLE_WIDTH: u16 = 32;

/// How many keys a node gains and gives up in a view change.
#[derive(Clone, Copy, Debug, Default)]
struct KeyTraffic {
    gained: usize,
    /// The number of keys that the node gives up.
    given: usize,
}

/// How a view differs from the one that it replaced.
#[derive(Clone, Debug)]
pub(super) struct Change {
    /// The previous view's layout, or this view's own layout if it is the first.
    from: Layout,
    /// The owners of each key before the change.
    owners: Vec<Owners>,
    /// The number of keys that have a new owner.
    moved: usize,
    /// For each node, how many keys it gains and gives up.
    traffic: Vec<KeyTraffic>,
    outline: ring::Outline,
}

impl Change {
    fn new(config: &Config, view: &View) -> Self {
        let from = view.previous.0.unwrap_or(view.layout);
        let owners = from.owners(config);
        let mut moved = 0;
        let mut traffic = vec![KeyTraffic::default(); NodeSet::CAPACITY.into()];
        for (old, new) in owners.iter().zip(&view.owners.0) {
            let gainers = new.all - old.all;
            moved += usize::from(!gainers.is_empty());
            for id in gainers.nodes() {
                traffic[id.index()].gained += 1;
            }
            for id in (old.all - new.all).nodes() {
                traffic[id.index()].given += 1;
            }
        }
        Self { from, owners, moved, traffic, outline: ring::Outline::new(config, from, view.layout) }
    }
}

/// The latest view, and the keys that the servers actually store.
struct State<'a> {
    world: &'a World<Placement>,
    view: &'a View,
    change: &'a Change,
    /// The number of keys on each node.
    loads: Vec<u64>,
    /// The key whose last copy has just been deleted, if the diagram shows such a violation. When only some keys are
    /// drawn, this key is always among them.
    dropped: Option<u32>,
}

impl State<'_> {
    fn server_count(&self) -> u16 {
        // One node is the master.
        self.world.node_count() - 1
    }

    fn is_member(&self, id: ProcessId) -> bool {
        self.view.layout.members.contains(id)
    }

    /// Returns whether a server has joined or left in the last change.
    fn has_membership_changed(&self) -> bool {
        self.change.from.members != self.view.layout.members
    }

    fn owners(&self, key: u32) -> Owners {
        self.view.owners.0[key as usize]
    }

    /// Returns a key's old and new server if the last change gave it a new owner.
    fn movement(&self, key: u32) -> Option<(ProcessId, ProcessId)> {
        let old = self.change.owners[key as usize];
        let new = self.owners(key);
        let to = (new.all - old.all).nodes().next()?;
        let from = (old.all - new.all).nodes().next().unwrap_or(old.first);
        Some((from, to))
    }

    fn key_name(&self, key: u32) -> String {
        self.world.config().key_name(key)
    }

    fn is_lost(&self, key: u32) -> bool {
        self.world.monitor().keys.get(key as usize).is_some_and(properties::Copies::is_lost)
    }

    fn holds(&self, id: ProcessId, key: u32) -> bool {
        self.world.node(id).is_some_and(|node| node.store().holds(key))
    }

    /// Returns a chip for a key in the colour of its owner.
    fn key_chip(&self, key: u32, text: Text) -> Chip {
        let owner = self.movement(key).map_or(self.owners(key).first, |(_, to)| to);
        let title = node_text("placement.diagram.owned", owner).with("key", Arg::Plain(self.key_name(key)));
        Chip::new(text).tone(tone(owner)).title(title).key(chip_key(key)).mentioned_as(self.key_name(key))
    }

    /// Returns a bar for the number of keys on a server.
    fn load_bar(&self, id: ProcessId) -> Chip {
        let load = self.loads[id.index()];
        let fullest = self.loads.iter().copied().max().unwrap_or(0);
        let config = self.world.config();
        let fair_share = config.keys * self.view.layout.replicas / u32::from(self.view.layout.members.count());
        // A full bar normally stands for twice the fair share, capped at the total number of keys. If the fullest
        // server has more keys than that, a full bar stands for that server's load.
        let twice_fair_share = (2 * fair_share).min(config.keys);
        let full_bar = fullest.max(twice_fair_share.into());
        Chip::new(text!("plain", text = number(load))).tone(tone(id)).bar(load, full_bar)
    }

    /// Lists the keys that each server stores, and those that it gains and gives up in the last change.
    fn load_table(&self) -> Block {
        let headings = [
            "placement.diagram.server",
            "placement.diagram.stored",
            "placement.diagram.gained",
            "placement.diagram.given",
        ];
        let has_moves = self.change.moved > 0;
        // The last two columns are left out if no key moves.
        let column_count = if has_moves { 4 } else { 2 };
        let mut table = Table::new("loads", headings.into_iter().take(column_count).map(Text::key));
        for id in servers(self.world.node_count()) {
            let signed = |sign: char, count: usize| (count > 0).then(|| Chip::plain(format!("{sign}{count}")).bare());
            let KeyTraffic { gained, given } = self.change.traffic[id.index()];
            let name = Chip::from(id).tone(if self.is_member(id) { tone(id) } else { Tone::Muted }).strong();
            let bar = self.load_bar(id);
            if has_moves {
                table.push([Some(name), Some(bar), signed('+', gained), signed('−', given)]);
            } else {
                table.push([Some(name), Some(bar)]);
            }
            let has_joined = self.is_member(id) && !self.change.from.members.contains(id);
            table.highlight_last(has_joined.then(|| tone(id)));
        }
        Block::of(table).width(LOAD_TABLE_WIDTH).height(self.server_count().min(ROWS_MAX))
    }

    fn scheme_label(&self) -> Block {
        Label::heading(Text::key(Scheme::CHOICES[self.view.layout.scheme as usize].label)).into()
    }

    /// Says how many of the keys are shown. Returns `None` if all are.
    fn sample_label(&self, shown: u32) -> Option<Block> {
        let keys = self.world.config().keys;
        (shown < keys)
            .then(|| Label::new(count_badge("placement.diagram.sample", shown).with("keys", number(keys))).into())
    }

    /// Returns the keys in flight, in the colour of the server that still stores them.
    fn payloads(&self) -> impl Iterator<Item = (MessageId, Vec<Chip>)> {
        in_flight(self.world).filter_map(|(flight, message)| {
            let (Message::Keys(keys) | Message::Handoff(_, keys)) = message else { return None };
            let texts = if keys.len() > NAMED_KEYS_MAX {
                vec![count_badge("placement.diagram.keys", keys.len())]
            } else {
                keys.iter().map(|key| Text::plain(self.key_name(*key))).collect()
            };
            Some((flight.id, texts.into_iter().map(|text| Chip::new(text).tone(tone(flight.from)).solid()).collect()))
        })
    }

    /// Says how many keys are lost. If no key is lost, says how many keys the last change moves. If no key moves
    /// either, says how many keys there are.
    fn summary(&self) -> Text {
        let keys = self.world.config().keys;
        match (0..keys).filter(|key| self.is_lost(*key)).count() {
            0 if self.change.moved == 0 => count_badge("placement.diagram.keys", keys),
            0 => count_badge("placement.diagram.moving", self.change.moved).with("keys", number(keys)),
            lost => count_badge("placement.diagram.missing", lost).with("keys", number(keys)),
        }
    }

    fn note(&self) -> (Text, Tone) {
        let Change { from, moved, traffic, .. } = self.change;
        let layout = self.view.layout;
        let keys = number(self.world.config().keys);
        let lost = self.world.monitor().keys.iter().filter(|copies| copies.is_lost()).count();
        if lost > 0 {
            return (count_badge("placement.diagram.lost", lost).with("keys", keys), Tone::Bad);
        }
        // Describes a change in which one server joins or leaves, and that server gains or gives up `count` keys. The
        // two sentences are translation keys. `if_others_move` is used if keys also move between the other servers.
        let server_text = |id: ProcessId, count: usize, if_only_these_move, if_others_move| {
            let moved_here = count.min(*moved);
            let moved_elsewhere = moved - moved_here;
            let sentence = if moved_elsewhere == 0 { if_only_these_move } else { if_others_move };
            node_text(sentence, id).with("own", number(moved_here)).with("others", number(moved_elsewhere))
        };
        let joined = (layout.members - from.members).to_vec();
        let gone = (from.members - layout.members).to_vec();
        let sentence = match (&joined[..], &gone[..]) {
            _ if *from == layout => return (Text::key(explanation_key(layout.scheme)), Tone::Neutral),
            (&[id], []) => {
                server_text(id, traffic[id.index()].gained, "placement.diagram.only_to", "placement.diagram.joined")
            }
            ([], &[id]) => {
                server_text(id, traffic[id.index()].given, "placement.diagram.only_from", "placement.diagram.gone")
            }
            _ => Text::key("placement.diagram.changed"),
        };
        (sentence.with("moved", number(*moved)).with("keys", keys), Tone::Neutral)
    }
}

/// Returns the translation key of the sentence that explains how a scheme places keys.
fn explanation_key(scheme: Scheme) -> &'static str {
    match scheme {
        Scheme::Modulo => "placement.why.modulo",
        Scheme::Ring => "placement.diagram.clockwise",
        Scheme::Rendezvous => "placement.why.rendezvous",
        Scheme::Jump => "placement.why.jump",
        Scheme::Maglev => "placement.why.maglev",
        Scheme::BoundedLoads => "placement.why.bounded",
    }
}

/// Returns the colour of a server, its arcs and its keys.
pub(super) fn tone(server: ProcessId) -> Tone {
    Tone::epoch(server.0.into())
}

/// Returns the id of a key's chip. It uses the key's number, because a name that the user has chosen could collide with
/// the id of another element.
fn chip_key(key: u32) -> String {
    format!("k{}", key + 1)
}

pub(super) fn diagram(cx: &DiagramContext<'_, Placement>) -> Option<Diagram> {
    let world = cx.world;
    let view = latest_view(world)?;
    let load =
        |id| world.node(ProcessId(id)).and_then(Node::server).map_or(0, |server| server.store.keys().count() as u64);
    let Unhashed(cached_change) = &view.change;
    let change = cached_change.get_or_init(|| Change::new(world.config(), view));
    let state =
        State { world, view, change, loads: (0..world.node_count()).map(load).collect(), dropped: just_dropped(cx) };
    let messages = Traffic::new(cx, |_, message| {
        matches!(message, Message::Keys(_) | Message::Handoff(..) | Message::Goodbye { .. })
    });
    let figure =
        if ring::is_used_by(view.layout) { ring::figure(&state, messages.live) } else { buckets::figure(&state) };
    let (sentence, note_tone) = state.note();
    let diagram = Diagram::new(figure).payloads(state.payloads()).cards(CardDetail::Name).slim_below(SLIM_WIDTH);
    Some(diagram.receding(messages.receding).toned_note(sentence, note_tone))
}

pub(super) fn message_label(world: &World<Placement>, message: &Message) -> Option<Text> {
    let (config, name) = (world.config(), message.look().name);
    let carrying = |name: &str, keys: &[u32]| match keys.len() {
        0..=NAMED_KEYS_MAX => named_list(name, keys.iter().map(|key| config.key_name(*key))),
        count => named_text(name, count_badge("placement.diagram.keys", count)),
    };
    Some(match message {
        Message::Members(view) => count_badge("placement.diagram.view", view.layout.members.count()),
        Message::Keys(keys) if keys.len() > NAMED_KEYS_MAX => count_badge("placement.diagram.keys", keys.len()),
        Message::Offer(keys) | Message::Keys(keys) | Message::Handoff(_, keys) => carrying(name, keys),
        Message::Receipt { has, lacks, .. } if lacks.is_empty() => carrying(name, has),
        Message::Receipt { lacks, .. } => carrying("Missing", lacks),
        Message::Heartbeat { .. } | Message::Goodbye { .. } => return None,
    })
}

/// Returns the server that deleted the last copy of a key, and that key. Returns `None` once every key has a copy
/// again.
fn dropped_key(world: &World<Placement>, violation: &Violation) -> Option<(ProcessId, u32)> {
    if violation.property != properties::MOVED_SAFELY {
        return None;
    }
    let id = *violation.nodes.first()?;
    let events = world.node(id).into_iter().flat_map(|node| &node.store().monitor_events.0);
    let deleted = events.filter_map(|event| if let MonitorEvent::Deleted(key) = event { Some(*key) } else { None });
    let has_no_holder =
        |key: &u32| world.monitor().keys.get(*key as usize).is_some_and(|copies| copies.holders.is_empty());
    // Prefer a key that the server has deleted in its latest step. Otherwise take any key that nobody holds.
    let key = deleted.chain(0..world.config().keys).find(has_no_holder)?;
    Some((id, key))
}

/// Returns the key whose last copy a server has just deleted. "Just" means at the same time as the latest step.
fn just_dropped(cx: &DiagramContext<'_, Placement>) -> Option<u32> {
    let now = cx.steps().next()?.record.time;
    let violation = cx.violation().filter(|violation| violation.time == now)?;
    // Look at the world directly after the violating step, because later steps at the same time may delete more keys.
    let world = cx.world_before(StepId(violation.step.0 + 1))?;
    let (_, key) = dropped_key(world.typed(), violation)?;
    Some(key)
}

pub(super) fn violation(world: &World<Placement>, violation: &Violation) -> Option<Alert> {
    let (id, key) = dropped_key(world, violation)?;
    let owners = latest_view(world)?.owners.0.get(key as usize)?.all.nodes();
    let sentence = node_text("placement.diagram.dropped", id).with("key", Arg::Plain(world.config().key_name(key)));
    let old_owner_fact =
        worded("placement.conflict.old_owner", "placement.conflict.gave_up").shown_by(id).tone(Tone::Bad);
    // The second fact has a line to the key's chip, and a line to each of the key's new owners.
    let lacking = worded("placement.conflict.new_owner", "placement.conflict.lacks").shown_by(chip_key(key));
    let alert = Alert::new(sentence).marking([chip_key(key)]);
    Some(alert.despite("placement.conflict.dropped", old_owner_fact, owners.fold(lacking, Fact::shown_by)))
}

/// Returns the newest view that a running node has, or else the initial view.
fn latest_view(world: &World<Placement>) -> Option<&View> {
    let views = alive(world).filter_map(|(_, node)| node.store().view.as_ref());
    views.max_by_key(|view| view.epoch).or(world.config().first.as_ref()).map(AsRef::as_ref)
}
