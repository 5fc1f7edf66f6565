//! Renders identifiers in binary, the buckets, and the identifier tree with the last lookup.

use super::keys::Replica;
use super::node::{Message, Node, Timer};
use super::{Kademlia, diagram};
use crate::dht;
use consistory_kernel::{ProcessId, Time, World};
use consistory_protocol_api::blocks::cards::{data_field, field, first_entries, plain_card, process_text, text_field};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::why::{alive, names};
use consistory_protocol_api::capabilities::{LargeCluster, Narration};
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::{Glyph, Names, Render, forward, metrics};
use consistory_scene::diagram::{Chip, Table};
use consistory_scene::{
    BarChart, Board, Card, Cell, Emphasis, FeaturedPath, Field, LineStyle, Plot, Strip, Text, Tone, Widget, text,
};

/// The number of tree levels drawn on the board.
const LEVELS: u32 = 6;

impl Render for Kademlia {
    const NARRATION: Narration<Self> = Narration { data, ..Narration::DECISIONS };
    const BOARD_TITLE: Option<&'static str> = dht::BOARD_TITLE;
    const LARGE_CLUSTER: LargeCluster<Self> =
        LargeCluster { looks: dht::LOOKS, look_of, thread, featured_path, bar_chart, ..LargeCluster::DEFAULT };

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let cell =
            |(key, replica): (&Key, &Replica)| Cell { committed: !replica.is_backup, ..dht::cell(*key, replica.item) };
        Card {
            badge: Text::plain(world.config().space.shown(world.config().position(id)).to_string()),
            ties: node.contacts.clone(),
            strip: Some(Strip::set("kademlia.cells", node.keys.iter().map(cell))),
            fields: vec![field("kademlia.contacts", node.contacts.len())],
            ..plain_card(world, id, dht::LOOKS[usize::from(look_of(world, id, node))].says, Emphasis::Plain)
        }
    }

    fn timer_name(timer: Timer) -> Option<Text> {
        Some(match timer {
            Timer::Refresh => Text::key("kernel.timer.periodic"),
            Timer::Join => Text::key("kernel.timer.join"),
            Timer::Leave => Text::key("kernel.timer.leave"),
            Timer::Ping(node) | Timer::Query(_, node) => text!("kernel.timer.timeout_for", node),
        })
    }

    fn node_fields(world: &World<Self>, id: ProcessId, node: &Node) -> Vec<Field> {
        let bucket_field = |bucket| {
            let contacts: Vec<_> =
                node.contacts.iter().copied().filter(|other| world.config().bucket(id, *other) == bucket).collect();
            let name =
                text!("kademlia.says.bucket", bits = bits(world.config().position(*contacts.first()?), bucket + 1));
            Some(Field { name, value: text!("plain", text = names(world, &contacts)) })
        };
        let stale: Vec<_> = node.contacts.iter().copied().filter(|other| node.is_stale(*other)).collect();
        let stale =
            (!stale.is_empty()).then(|| text_field("kademlia.says.stale", text!("plain", text = names(world, &stale))));
        (0..32).filter_map(bucket_field).chain(stale).collect()
    }

    forward!(diagram::{diagram, message_label, violation});

    fn glyph(message: &Message) -> Glyph {
        let tone = if matches!(message, Message::Ping | Message::Pong) { Tone::Muted } else { dht::diagram::ROUTE };
        message.look().glyph(message.sign(), tone)
    }

    fn message_fields(message: &Message) -> Vec<Field> {
        match message {
            Message::FindNode { position, shown_bits, .. } => {
                vec![field("kademlia.says.place", bits(*position, shown_bits.0))]
            }
            Message::FindValue { key, .. } => vec![data_field(key, bits(dht::key_position(*key), 16))],
            Message::Nodes { nodes, .. } => {
                vec![field("kademlia.contacts", first_entries(nodes.iter().map(|id| Names::plain(u16::MAX).name(*id))))]
            }
            Message::Store { key, item, .. } => vec![data_field(key, item.value)],
            Message::HandOver(items) => items.iter().take(8).map(|(key, item)| data_field(key, item.value)).collect(),
            _ => Vec::new(),
        }
    }

    fn board(world: &World<Self>) -> Option<Board> {
        let chart = world.monitor().lookups.chart(Text::key("kademlia.says.chart"), None);
        let widgets = [Some(dht::buttons()), Some(tree(world)), path_table(world), chart, Some(metrics::widget(world))];
        Some(metrics::board("kademlia.says.board", widgets.into_iter().flatten().collect()))
    }
}

fn data(world: &World<Kademlia>) -> Option<Text> {
    let replicas: Vec<_> = alive(world)
        .flat_map(|(id, node)| node.keys.iter().map(move |(key, replica)| (id, *key, replica.item)))
        .collect();
    if replicas.is_empty() && world.counters().operations_ok > 0 {
        return Some(text!("kademlia.end.empty"));
    }
    dht::summary(&replicas, &world.monitor().lookups)
}

fn look_of(_: &World<Kademlia>, _: ProcessId, node: &Node) -> u8 {
    dht::look(node.bootstrap.is_some(), diagram::requested_lookup(node).is_some())
}

fn thread(world: &World<Kademlia>, id: ProcessId) -> Vec<(ProcessId, Time)> {
    dht::lookup_path(world.node(id).and_then(|node| node.last.0.as_deref()), world.time())
}

fn featured_path(world: &World<Kademlia>) -> Option<FeaturedPath> {
    dht::featured_path(featured_lookup(world)?, world.members(), &world.monitor().lookups)
}

fn bar_chart(world: &World<Kademlia>) -> Option<BarChart> {
    let lookup = featured_lookup(world)?;
    Some(dht::closer_nodes(world, &lookup.path, |id| world.config().position(id) ^ lookup.position))
}

/// Formats the first `count` bits of an identifier.
pub(super) fn bits(position: u32, count: u32) -> String {
    (0..count).map(|bit| if position << bit >> 31 == 1 { '1' } else { '0' }).collect()
}

fn tree(world: &World<Kademlia>) -> Widget {
    let branch = |position: u32| {
        let x = |level: u32| ((2 * (u64::from(position) >> (32 - level)) + 1) * Plot::SIDE) >> (level + 1);
        (0..=LEVELS).map(|level| (x(level), u64::from(level) * Plot::SIDE / u64::from(LEVELS))).collect()
    };
    let mut plot = Plot::new(Text::key("kademlia.says.tree"));
    let leaves = (0..1 << LEVELS)
        .map(|leaf| leaf << (32 - LEVELS))
        .filter(|position| world.config().subtree(*position, LEVELS).iter().any(|(_, id)| world.node(*id).is_some()));
    plot.lines.extend(leaves.map(|position| (LineStyle::Thin, Tone::Muted, branch(position))));
    if let Some(last) = &world.monitor().lookups.last {
        let path = last.path.iter().map(|id| world.config().position(*id));
        plot.lines.extend(path.map(|position| (LineStyle::Thick, Tone::Epoch(1), branch(position))));
        plot.lines.push((LineStyle::Dashed, Tone::Warning, branch(last.place)));
    }
    Widget::Plot(plot)
}

fn path_table(world: &World<Kademlia>) -> Option<Widget> {
    let last = world.monitor().lookups.last.as_ref()?;
    let shown = world.config().space.shown_bits;
    let mut table = Table::new("path", []);
    for id in &last.path {
        let position = world.config().position(*id);
        let shared = (position ^ last.place).leading_zeros().min(world.config().space.bits);
        table.push([process_text(*id).into(), Chip::plain(bits(position, shown)), Chip::plain(shared)]);
    }
    let caption = text!("kademlia.says.way", bits = bits(last.place, shown));
    Some(table.into_widget(caption, &["kademlia.says.node", "kademlia.says.id", "kademlia.says.shared"]))
}

/// Returns the oldest requested lookup that is in progress, or else the last one that has ended.
fn featured_lookup(world: &World<Kademlia>) -> Option<dht::FeaturedLookup> {
    let lookups = alive(world).flat_map(|(_, node)| node.pending_lookups.values());
    let oldest = lookups.filter(|lookup| lookup.purpose.is_requested()).min_by_key(|lookup| lookup.started_at);
    if let Some(lookup) = oldest {
        let path = lookup.path_so_far(world.config())?;
        return Some(dht::FeaturedLookup { position: lookup.position, path, note: Text::key("dht.route.pending") });
    }
    let last = world.monitor().lookups.last.as_ref()?;
    Some(dht::FeaturedLookup { position: last.place, path: last.path.clone(), note: Text::key("kademlia.route.found") })
}
