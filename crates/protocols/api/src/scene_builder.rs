//! Builds the [`Scene`] of a world. This code is the same for every protocol.

use crate::message_style::{REQUEST, RESPONSE};
use crate::notation::latency_label;
use crate::{AnyInspector, AnySpec, Glyph, Names};
use consistory_kernel::{AnyWorld, Body, Fate, Flight, Opaque, ProcessId, ProcessStatus, Response, Set};
use consistory_scene as scene;
use consistory_scene::{
    Card, Emphasis, Health, LARGE_CLUSTER_MIN, LargeCluster, NodeGlyph, NodeStyle, Scene, Sign, Text, Tone, Traffic,
    grid_width, sort,
};

/// Returns a card that shows only the node's name, looked up in `names`, and its role.
pub(crate) fn named_card(names: Names, id: ProcessId, role: &'static str, emphasis: Emphasis) -> Card {
    Card { id, name: names.name(id), role: Text::key(role), emphasis, ..Card::default() }
}

/// The maximum number of stopped nodes that get a card in a large cluster.
const STOPPED_CARDS_MAX: usize = 12;

/// Builds the scene of a world. The caller, which has the journal, fills in the clients' operations.
pub fn scene(spec: &AnySpec, world: &AnyWorld) -> Scene {
    let nodes = world.node_count();
    let is_large = !spec.looks.is_empty() && nodes >= LARGE_CLUSTER_MIN;
    let is_drawn = |flight: &&Flight| !is_large || flight.from.0.max(flight.to.0) >= nodes;
    let mut flights: Vec<scene::Flight> =
        world.flights().filter(is_drawn).map(|flight| draw_flight(spec, flight)).collect();
    sort::by_key(&mut flights, |flight| flight.id);
    let shown = if is_large { nodes_with_cards(world) } else { (0..nodes).map(ProcessId).collect() };
    let mut scene = Scene {
        cards: shown.into_iter().map(|id| draw_card(spec, world, id)).collect(),
        clients: world.process_ids().skip(usize::from(nodes)).map(|id| draw_client(spec, world, id)).collect(),
        flights,
        flapping: world.network().flapping().collect(),
        late: latency_overrides(world),
        cuts: world.network().cuts().collect(),
        groups: world.network().groups().to_vec(),
        is_open: world.is_open(),
        rules_off: (0..).zip(spec.mutants).filter(|(number, _)| world.has_mutant(*number)).count(),
        ..Scene::default()
    };
    if is_large {
        scene.crowd = Some(build_large_cluster(world, spec.looks, &|id| spec.look_of(world, id)));
        scene.traffic = traffic(spec, world);
    } else {
        scene.links = spec.links(world);
        scene.arrange(spec.place(world));
    }
    scene
}

/// Counts the messages in flight between nodes, by kind and by region.
fn traffic(spec: &AnySpec, world: &AnyWorld) -> Traffic {
    let mut traffic =
        Traffic { kinds: spec.messages.iter().map(|style| (style.name, 0)).collect(), ..Traffic::default() };
    let row = grid_width(world.node_count());
    for flight in world.flights() {
        if let Body::Peer { kind, .. } = flight.body {
            traffic.kinds[usize::from(kind)].1 += 1;
            traffic.flows[Traffic::region(flight.from, row)][Traffic::region(flight.to, row)] += 1;
        }
    }
    traffic
}

/// Returns the nodes of a large cluster that get a card, in id order: the clients' targets and some stopped nodes.
fn nodes_with_cards(world: &AnyWorld) -> Vec<ProcessId> {
    let targets = world.process_ids().filter_map(|id| world.client(id)).map(|client| client.target);
    let is_stopped = |id: &ProcessId| world.process(*id).is_some_and(|process| process.status != ProcessStatus::Up);
    let nodes = (0..world.node_count()).map(ProcessId);
    let shown: Set<ProcessId> = targets.chain(nodes.filter(is_stopped).take(STOPPED_CARDS_MAX)).collect();
    shown.into_iter().collect()
}

fn is_absent(world: &AnyWorld, id: ProcessId) -> bool {
    world.process(id).is_some_and(|process| process.status == ProcessStatus::Absent)
}

/// Returns the translation key of a stopped node's status: absent or crashed.
pub fn status_key(world: &AnyWorld, id: ProcessId) -> &'static str {
    if is_absent(world, id) { "kernel.status.absent" } else { "kernel.status.crashed" }
}

/// Returns a large cluster coloured by the colour scheme with index `scheme`, or `None` if there is no such scheme.
pub fn large_cluster_by(inspector: &AnyInspector, world: &AnyWorld, scheme: usize) -> Option<LargeCluster> {
    let styles = inspector.aspects.get(scheme)?.looks;
    Some(build_large_cluster(world, styles, &|id| inspector.aspect_of(world, scheme, id)))
}

/// Builds a large cluster. `style_of` returns a node's index in `styles`, or `None` if the node is stopped.
fn build_large_cluster(
    world: &AnyWorld,
    styles: &[NodeStyle],
    style_of: &dyn Fn(ProcessId) -> Option<u8>,
) -> LargeCluster {
    let down = u8::try_from(styles.len()).unwrap_or(u8::MAX - 1);
    let mut styles = styles.to_vec();
    styles.push(NodeStyle { says: "kernel.status.crashed", tone: Tone::Bad, sign: NodeGlyph::Cross });
    styles.push(NodeStyle { says: "kernel.status.absent", tone: Tone::Muted, sign: NodeGlyph::Gap });
    let stopped = |id| if is_absent(world, id) { down + 1 } else { down };
    let nodes = (0..world.node_count()).map(ProcessId);
    let nodes = nodes.map(|id| style_of(id).unwrap_or_else(|| stopped(id))).collect();
    LargeCluster { looks: styles, nodes }
}

/// Returns the links whose latency differs from the network's.
fn latency_overrides(world: &AnyWorld) -> Vec<(ProcessId, ProcessId, String)> {
    let network = world.network();
    let overrides = network.link_latency.iter().filter(|(_, latency)| **latency != network.latency);
    overrides.map(|((from, to), latency)| (*from, *to, latency_label(latency))).collect()
}

/// Returns the card of a node. This also works in a large cluster.
pub fn draw_card(spec: &AnySpec, world: &AnyWorld, id: ProcessId) -> Card {
    let mut card = spec.card(world, id).unwrap_or_else(|| Card {
        tone: Tone::Muted,
        strip: spec.stored(world, id),
        ..named_card(spec.names_of(world), id, status_key(world, id), Emphasis::Plain)
    });
    if let Some(process) = world.process(id) {
        let (skew_ppm, jumped) = (process.skew_ppm, process.jumped);
        card.health = Health { skew_ppm, jumped, slow: process.slow, slow_disk: process.disk_delay };
        card.status = process.status;
    }
    card
}

fn draw_client(spec: &AnySpec, world: &AnyWorld, id: ProcessId) -> scene::Client {
    let target = world.client(id).map_or(ProcessId(0), |client| client.target);
    let is_absent = is_absent(world, id);
    scene::Client { id, name: spec.names_of(world).name(id), is_absent, target, operations: Vec::new() }
}

/// Returns the appearance of a message in flight.
pub fn draw_flight(spec: &AnySpec, flight: &Flight) -> scene::Flight {
    let (glyph, name) = match &flight.body {
        Body::Peer { message, .. } => {
            let name = spec.body_name(&flight.body).unwrap_or_default();
            (spec.glyph(message), Text::plain(name))
        }
        Body::Request { .. } => (REQUEST.glyph(Sign::None, Tone::Client), Text::key("message.request")),
        Body::Response { answer, .. } => {
            let sign = if is_refusal(spec, answer) { Sign::Minus } else { Sign::None };
            (RESPONSE.glyph(sign, Tone::Client), Text::key("message.response"))
        }
    };
    let Glyph { letter, shape, filled, sign, tone } = glyph;
    scene::Flight {
        id: flight.id,
        from: flight.from,
        to: flight.to,
        cause: flight.cause,
        sent_at: flight.departed_at,
        arrives_at: flight.arrives_at,
        fate: match flight.fate {
            Fate::Travelling => scene::Fate::Travelling,
            Fate::Doomed { at, .. } => scene::Fate::Doomed { at },
            Fate::Held { since } => scene::Fate::Held { since },
        },
        letter,
        shape,
        filled,
        sign,
        tone,
        name,
    }
}

/// Returns whether a response is a redirect, an error, or a reply that rejects the operation.
fn is_refusal(spec: &AnySpec, response: &Response<Opaque>) -> bool {
    match response {
        Response::Done(reply) => response.error().is_some() || spec.returned(reply).is_none(),
        Response::Redirect(_) | Response::Failed => true,
    }
}
