//! Renders node cards, large-cluster markers, message glyphs, inspector fields and the infection curve.

use super::diagram::State;
use super::item::{Item, StoredItem};
use super::message::Message;
use super::node::Node;
use super::topology::Topology;
use super::{Dissemination, Epidemics, Rounds, diagram, theory, why};
use consistory_kernel::{ChoiceEnum, ProcessId, Time, World};
use consistory_protocol_api::blocks::cards::{
    arc, data_field, field, plain_card, process_text, text_field, time_field,
};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::replica_table;
use consistory_protocol_api::blocks::statistics::NodeBitSet;
use consistory_protocol_api::capabilities::{LargeCluster, Narration};
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::steps::Goal;
use consistory_protocol_api::{Glyph, Render, forward, process_name};
use consistory_scene::{
    Arg, Board, Card, Cell, ColourScheme, Curve, Emphasis, Field, LARGE_CLUSTER_MIN, NodeGlyph, NodeStyle,
    QuorumProgress, Text, TimerArc, Tone, text,
};

/// Indices into `LOOKS`.
const SUSCEPTIBLE: u8 = 0;
const NEWLY_INFECTED: u8 = 1;
const INFECTIVE: u8 = 2;
const REMOVED: u8 = 3;

/// The boundaries of the buckets that group nodes by the round of their infection.
const ROUND_BUCKETS: [Time; 6] = [5, 10, 15, 20, 30, 40];

/// Returns the marker for nodes that were infected within one bucket of rounds.
const fn bucket_look(says: &'static str, tone: u8) -> NodeStyle {
    NodeStyle { says, tone: Tone::Epoch(tone), sign: NodeGlyph::Full }
}

impl Render for Epidemics {
    const NARRATION: Narration<Self> =
        Narration { data: why::data, goal: Some(Goal::convergence("agreement")), ..Narration::DECISIONS };
    const LARGE_CLUSTER: LargeCluster<Self> = LargeCluster {
        looks: &[
            NodeStyle { says: "epidemics.role.not_heard", tone: Tone::Muted, sign: NodeGlyph::Point },
            NodeStyle { says: "epidemics.role.hears", tone: State::Infective.tone(), sign: NodeGlyph::Hollow },
            NodeStyle { says: "epidemics.role.spreads", tone: State::Infective.tone(), sign: NodeGlyph::Full },
            NodeStyle { says: "epidemics.role.knows", tone: State::Removed.tone(), sign: NodeGlyph::Small },
        ],
        look_of: |world, _, node| look(world, node),
        aspects: &[
            ColourScheme {
                says: "epidemics.aspect.when",
                looks: &[
                    NodeStyle { says: "epidemics.role.not_heard", tone: Tone::Muted, sign: NodeGlyph::Point },
                    bucket_look("epidemics.aspect.rounds_5", 1),
                    bucket_look("epidemics.aspect.rounds_10", 2),
                    bucket_look("epidemics.aspect.rounds_15", 3),
                    bucket_look("epidemics.aspect.rounds_20", 4),
                    bucket_look("epidemics.aspect.rounds_30", 5),
                    bucket_look("epidemics.aspect.rounds_40", 1),
                    bucket_look("epidemics.aspect.later", 2),
                ],
            },
            ColourScheme {
                says: "epidemics.aspect.who",
                looks: &[
                    NodeStyle { says: "epidemics.role.not_heard", tone: Tone::Bad, sign: NodeGlyph::Full },
                    NodeStyle { says: "epidemics.aspect.heard", tone: Tone::Muted, sign: NodeGlyph::Point },
                ],
            },
        ],
        aspect_of,
        thread,
        ..LargeCluster::DEFAULT
    };

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let look = look(world, node);
        let emphasis = match look {
            NEWLY_INFECTED => Emphasis::Tentative,
            INFECTIVE => Emphasis::Strong,
            _ => Emphasis::Plain,
        };
        let newest = node.known.iter().max_by_key(|known| known.item.stamp);
        let heard = newest.filter(|known| known.since > 0).map(|known| round(world, known.since));
        let config = world.config();
        let is_counting =
            config.spread == Dissemination::Rumour && config.stop == super::StopRule::Counter && config.k > 1;
        let rumour = if is_counting { node.rumours.iter().max_by_key(|rumour| rumour.stamp) } else { None };
        // The diagram's cards have no room for the role. A large cluster has no diagram.
        let has_badge = world.node_count() < LARGE_CLUSTER_MIN && !world.is_node_view();
        let state = if has_badge { State::of(world, id) } else { None };
        // A node cannot know whether its update is the newest.
        let role = if world.is_node_view() {
            "kernel.status.running"
        } else {
            Self::LARGE_CLUSTER.looks[usize::from(look)].says
        };
        Card {
            tone: state.map(State::tone).or(newest.map(|known| tone(world, &known.item))).unwrap_or_default(),
            badge: state.map(|state| Text::plain(state.letter())).or(heard).unwrap_or_else(|| Text::plain("")),
            timer: timer(world, id),
            // The counter's progress towards losing interest.
            dots: rumour.map(|rumour| {
                let total = u16::try_from(config.k).unwrap_or(u16::MAX);
                QuorumProgress { have: u16::try_from(rumour.vain).unwrap_or(total).min(total), quorum: total, total }
            }),
            fields: node.known.iter().map(|known| data_field(known.item.key, value_text(&known.item))).collect(),
            ..plain_card(world, id, role, emphasis)
        }
    }

    fn curve(world: &World<Self>, now: Time) -> Option<Curve> {
        let (key, update) = world.monitor().newest_at(now)?;
        let config = world.config();
        let start = match config.rounds {
            Rounds::Synchronous => update.written_at.next_multiple_of(config.every),
            Rounds::Continuous => update.written_at,
        };
        let theory = theory::expected_in(world);
        Some(Curve {
            says: text!("epidemics.curve", key = key.to_string()),
            of: Some(u32::from(world.members())),
            measured: update.curve.points().to_vec(),
            theory: theory.into_iter().map(|(time, count)| (start + time, count)).collect(),
        })
    }

    forward!(diagram::{diagram, violation});
    forward!(message_label => |_, message| diagram::message_label(message));

    fn glyph(message: &Message) -> Glyph {
        let tone = if message.items().is_empty() { Tone::Neutral } else { State::Infective.tone() };
        message.look().glyph(message.sign(), tone)
    }

    fn message_fields(message: &Message) -> Vec<Field> {
        match message {
            Message::Feedback { heard } => {
                let news = |was_new: &bool| if *was_new { "epidemics.news" } else { "epidemics.no_news" };
                heard.iter().map(|(key, _, was_new)| named(*key, Text::key(news(was_new)))).collect()
            }
            Message::Compare { stamps, direction, .. } => {
                let direction = Text::key(direction.choice().label);
                let mut fields = vec![text_field("epidemics.parameter.direction", direction)];
                fields.extend(stamps.iter().map(|(key, stamp)| named(*key, stamp_text(stamp.time, stamp.node))));
                fields
            }
            Message::Want { keys } => keys.iter().map(|key| field("epidemics.field.wanted", key)).collect(),
            Message::Busy { refused } => items(refused),
            Message::Tell { .. }
            | Message::Ask { .. }
            | Message::Answer { .. }
            | Message::Update { .. }
            | Message::Mail(_) => items(message.items()),
        }
    }

    fn node_fields(world: &World<Self>, id: ProcessId, node: &Node) -> Vec<Field> {
        let mut fields: Vec<Field> = node.known.iter().flat_map(|known| known_fields(world, known)).collect();
        let nodes = world.node_count();
        let peers = world.config().peers;
        if peers != Topology::All {
            let names: Vec<String> = peers.peers_of(id, nodes).map(|peer| process_name(nodes, peer)).collect();
            fields.push(field("epidemics.field.neighbours", names.join(" ")));
        }
        if let Some(timer) = timer(world, id) {
            fields.push(time_field("epidemics.timer.call", "epidemics.at_time", timer.fires_at));
        }
        fields
    }

    const BOARD_TITLE: Option<&'static str> = replica_table::TITLE;

    fn board(world: &World<Self>) -> Option<Board> {
        let cell =
            |item: &Item| Cell::new(value_text(item), tone(world, item), stamp_text(item.stamp.time, item.stamp.node));
        let held =
            |id| world.disk(id).into_iter().flat_map(|disk| &disk.items).map(|item| (item.key, cell(item))).collect();
        Some(replica_table::board("epidemics.says.board", world.node_count(), &held))
    }
}

/// Returns the bucket of the round in which the node received the latest update, or only whether it has.
fn aspect_of(world: &World<Epidemics>, aspect: usize, node: &Node) -> u8 {
    let Some(((key, stamp), update)) = world.monitor().newest() else { return SUSCEPTIBLE };
    let Some(known) = node.get(key).filter(|known| known.item.stamp >= stamp) else { return SUSCEPTIBLE };
    if aspect > 0 {
        return 1;
    }
    let every = world.config().every;
    let rounds = (known.since / every).saturating_sub(update.written_at / every);
    ROUND_BUCKETS.into_iter().fold(1, |bucket, begins| bucket + u8::from(rounds >= begins))
}

/// Returns the path along which the latest update reached this node.
fn thread(world: &World<Epidemics>, id: ProcessId) -> Vec<(ProcessId, Time)> {
    let Some(((key, stamp), _)) = world.monitor().newest() else { return Vec::new() };
    let mut thread = Vec::new();
    // Guards against a cycle, which a clock that was set back could cause.
    let mut visited = NodeBitSet::default();
    let mut at = Some(id);
    while let Some(id) = at.filter(|id| visited.insert(*id)) {
        let known = world.node(id).and_then(|node| node.get(key)).filter(|known| known.item.stamp == stamp);
        let Some(known) = known else { break };
        thread.push((id, known.since));
        at = known.from;
    }
    thread.reverse();
    thread
}

/// Returns a node's state with respect to the latest update, as an index into `LOOKS`.
fn look(world: &World<Epidemics>, node: &Node) -> u8 {
    let Some(((key, stamp), _)) = world.monitor().newest() else { return SUSCEPTIBLE };
    let Some(known) = node.get(key).filter(|known| known.item.stamp >= stamp) else { return SUSCEPTIBLE };
    let every = world.config().every;
    if world.time() / every == known.since / every {
        NEWLY_INFECTED
    } else if world.config().spread == Dissemination::AntiEntropy
        || node.rumours.iter().any(|rumour| rumour.stamp == known.item.stamp)
    {
        INFECTIVE
    } else {
        REMOVED
    }
}

/// Returns the colour of an update, which is the same on every node so that its spread is visible.
fn tone(world: &World<Epidemics>, item: &Item) -> Tone {
    let update = world.monitor().updates.get(&(item.key, item.stamp));
    update.map_or(Tone::Neutral, |update| Tone::epoch(u64::from(update.number)))
}

/// Returns the label of the round that contains `time`.
fn round(world: &World<Epidemics>, time: Time) -> Text {
    diagram::round_text(time / world.config().every)
}

fn timer(world: &World<Epidemics>, id: ProcessId) -> Option<TimerArc> {
    Some(arc("epidemics.timer.call", world.timers(id).first().filter(|_| diagram::has_rounds(world.config()))?))
}

fn value_text(item: &Item) -> String {
    item.value.map_or("†".to_owned(), |value| value.to_string())
}

fn stamp_text(time: Time, node: ProcessId) -> Text {
    text!("epidemics.stamp", time = Arg::Time(time), node)
}

fn named(name: Key, value: Text) -> Field {
    Field { name: Text::plain(name.to_string()), value }
}

fn items(items: &[Item]) -> Vec<Field> {
    items.iter().map(|item| data_field(item.key, value_text(item))).collect()
}

/// Returns the inspector fields of an item: its value, timestamp and sender.
fn known_fields(world: &World<Epidemics>, known: &StoredItem) -> Vec<Field> {
    let item = &known.item;
    let mut fields = vec![
        data_field(item.key, value_text(item)),
        text_field("epidemics.field.stamp", stamp_text(item.stamp.time, item.stamp.node)),
    ];
    if let Some(from) = known.from {
        fields.push(text_field("epidemics.field.from", process_text(from)));
        fields.push(text_field("epidemics.field.since", round(world, known.since)));
    }
    fields
}
