//! Checks that a protocol's diagram is legible in the page, in an embed and on a phone, in both languages.
//!
//! A card is the box that represents a process. A view is one of the sizes in [`VIEWS`]. A frame is a box around the
//! state of one process.
//!
//! A quick test run checks only a sample of the cases, such as every third view. A number called `turn` decides which
//! case the sample starts with. Different calls pass different turns, so that together they cover more cases.

use super::labels::Labels;
use super::violations;
use crate::figures::{LANGUAGES, VIEWS, figure, sampled_views, with_wording};
use crate::scenarios::{open_listed, seek};
use crate::suite::Suite;
use consistory_kernel::{MS, ProcessId, Time};
use consistory_sampling as sampling;
use consistory_scene::figure::{Figure, Ink, Item, Layout, Partition, Step};
use consistory_scene::{Rect, Scene};
use consistory_session::export::svg::Snapshot;
use consistory_session::words::Language;
use consistory_session::{Command, EditCommand, LiveRun, Session, open_scenario, scenarios_of};
use std::collections::BTreeSet;

pub(super) const DIAGRAM_ADVICE: &str = "return a diagram of the nodes' state from `Render::diagram`";
pub(super) const ROOM_ADVICE: &str = "shorten the texts, or rearrange `Render::diagram`";

/// The greatest height of a diagram that may scroll, as a multiple of its viewport's height.
const SCROLLING_MAX: f64 = 1.6;
/// After each checked instant, the labels of messages are collected for this many further events.
const LABELLED_EVENTS: usize = 30;
/// The most defects of one scenario's layout that are reported.
const DEFECTS_MAX: usize = 8;
/// The number of nodes in the largest cluster whose cards are checked.
const LARGE_CLUSTER: u16 = 24;
/// A cluster of unusual size is checked at this many instants.
const CLUSTER_INSTANTS: u16 = 40;
/// The time between two of those instants.
const CLUSTER_INTERVAL: Time = 67 * MS;
/// A run is divided into this many equal parts, and is checked at their boundaries.
const RUN_PARTS: Time = 6;
/// A diagram may be too tall by this many pixels, to allow for rounding.
const HEIGHT_TOLERANCE: f64 = 0.5;

/// Checks the diagram of every scenario for these requirements:
///
/// - Nothing is truncated, nothing overlaps, and no card moves.
/// - A partition can be drawn.
/// - A violation shows its evidence.
/// - The labels of messages show their content.
/// - Screen readers get a description.
pub fn diagrams_are_legible_throughout_every_scenario(suite: &Suite) -> Vec<String> {
    let mut defects = Vec::new();
    let labels = labels_of_all_scenarios(suite.spec.id);
    // The lines that screen readers get at the end of the first checked scenario.
    let mut description = None;
    for (index, item) in sampling::of(scenarios_of(suite.spec.id)).into_iter().enumerate() {
        let session = &mut open_listed(item).session;
        // A large cluster is drawn as a "crowd", without a diagram.
        if session.scene().crowd.is_some() {
            continue;
        }
        let is_first = index == 0;
        let mut layout_problems = layout_defects(session, is_first);
        let until = session.timeline_outline().until;
        seek(session, until / 2);
        layout_problems.extend(partition_defects(session));
        defects.extend(
            layout_problems.iter().take(DEFECTS_MAX).map(|defect| format!("{}, {defect}; {ROOM_ADVICE}", item.id)),
        );

        seek(session, until);
        if description.is_none() {
            let (_name, viewport) = VIEWS[0];
            description = Some(figure(session, None, viewport, Language::Chinese).drawing.description);
        }
        if session.main_finding().is_some() {
            defects.extend(violations::scenario_defects(suite, item));
        }
    }
    match description {
        None => defects.push("no diagram was checked; add a scenario with a small cluster".to_owned()),
        // A description of a single line cannot cover the state of the nodes.
        Some(lines) if lines.len() < 2 => defects.push(format!("screen readers get only {lines:?}; {DIAGRAM_ADVICE}")),
        Some(_) => {}
    }
    defects.extend(labels.defects(suite.spec.id));
    defects
}

/// Checks that each process has its own card in clusters of unusual sizes, under random faults. These conditions expose
/// a diagram that assumes a certain number of nodes: it may panic on an index, or leave out a card.
pub fn diagrams_place_every_process_in_any_cluster(suite: &Suite) -> Vec<String> {
    let spec = suite.spec;
    let sizes = [1 + spec.control_nodes, 2 + spec.control_nodes, spec.defaults().nodes, LARGE_CLUSTER];
    let mut defects = Vec::new();
    for (seed, nodes) in sizes.into_iter().map(|nodes| nodes.min(spec.nodes_max)).enumerate() {
        let text = format!("protocol {}\nset nodes={nodes} seed={seed}\nrun 1ms\n", spec.id);
        let mut session = open_scenario(&text).expect(&text).session;
        let workload = spec.has_clients().then_some("workload c1 write=2 read=1 keys=3");
        for statement in ["inject-faults"].into_iter().chain(workload) {
            session.apply(Command::Edit(EditCommand::Statement(statement.to_owned()))).expect(statement);
        }
        // Use the next view at each instant.
        let instants = (0..CLUSTER_INSTANTS).zip(VIEWS.into_iter().cycle());
        // Each cluster size has its own seed. Each seed starts its sample 9 instants later than the previous seed, so
        // that the sizes are checked at different instants.
        let turn = 9 * seed;
        for (index, (view, viewport)) in sampling::in_turn(turn, instants) {
            session.apply(Command::Advance { to: u64::from(index) * CLUSTER_INTERVAL }).expect("time passes");
            let figure = figure(&*session, Some(ProcessId(index % nodes)), viewport, Language::English);
            if !has_separate_cards(&figure.layout) {
                defects.push(format!("nodes={nodes} seed={seed}, {view}: give each card a place in `Render::diagram`"));
                break;
            }
        }
    }
    defects
}

fn has_separate_cards(layout: &Layout) -> bool {
    let cards: Vec<Rect> = layout.boxes().map(|(_, card)| *card).collect();
    cards.iter().enumerate().all(|(index, card)| {
        let is_placed = card.width > 0.0 && card.centre.x.is_finite() && card.centre.y.is_finite();
        is_placed && cards[..index].iter().all(|other| card.gap(*other) >= 0.0)
    })
}

/// Returns the defects of a scenario's diagram. `is_first` is set for the protocol's first scenario. That scenario
/// must fit without scrolling, except on a phone.
fn layout_defects(session: &mut LiveRun, is_first: bool) -> BTreeSet<String> {
    seek(session, 0);
    // The layouts at the start, without any partition. The cards must stay in these places.
    let unpartitioned = Scene { groups: Vec::new(), ..(*session.scene()).clone() };
    let diagram = session.diagram(None);
    let initial_layouts = VIEWS.map(|(_, viewport)| {
        Figure::new(&unpartitioned, diagram.as_deref(), viewport, &Step::default(), &|_text| String::new()).layout
    });
    let mut defects = BTreeSet::new();
    for (index, time) in instants(session).into_iter().enumerate() {
        seek(session, time);
        let scene = session.scene();
        // Check the diagram without a selected node, and with one. Each instant selects the next node.
        let node = scene.cards[index % scene.cards.len()].id;
        let mut selections = vec![None, Some(node)];
        // If both selections give the same diagram, check it only once.
        selections.dedup_by_key(|selected| session.diagram(*selected));
        let turn = index;
        for selected in selections {
            defects.extend(view_defects(session, selected, is_first, &initial_layouts, turn));
        }
    }
    defects
}

/// Collects the labels of messages. No scenario is left out, because a check requires something of at least one label.
fn labels_of_all_scenarios(protocol: &'static str) -> Labels {
    let mut labels = Labels::default();
    for item in scenarios_of(protocol) {
        let session = &mut open_listed(item).session;
        if session.scene().crowd.is_some() {
            continue;
        }
        let until = session.timeline_outline().until;
        for time in instants(session) {
            seek(session, time);
            for _ in 0..LABELLED_EVENTS {
                labels.record(session);
                let Some(next) = session.next_event().filter(|next| *next <= until) else { break };
                seek(session, next);
            }
        }
    }
    labels
}

/// Returns the times of a run's walkthrough steps, and further times at equal intervals over the run.
fn instants(session: &dyn Session) -> BTreeSet<Time> {
    let until = session.timeline_outline().until;
    let walkthrough = session.story();
    let step_times = walkthrough.lines.iter().map(|line| line.time);
    let evenly_spaced_times = (0..=RUN_PARTS).map(|part| until * part / RUN_PARTS);
    step_times.chain(evenly_spaced_times).collect()
}

/// Returns the diagram's defects at the run's current time, in a sample of the views and languages.
///
/// `initial_layouts` has the layout of each of [`VIEWS`] at the start of the run.
fn view_defects(
    session: &dyn Session,
    selected: Option<ProcessId>,
    is_first: bool,
    initial_layouts: &[Layout],
    turn: usize,
) -> Vec<String> {
    let views: Vec<_> = VIEWS.into_iter().zip(initial_layouts).collect();
    let snapshot = Snapshot::of(session, selected);
    // Cards may move to separate the sides of a partition, or to make room for the box that explains a violation.
    let may_move =
        !session.scene().groups.is_empty() || session.diagram(None).is_some_and(|diagram| diagram.has_conflict());
    let mut defects = Vec::new();
    for language in LANGUAGES {
        with_wording(session, language, |wording| {
            for ((view, viewport), initial) in sampled_views(turn, language, &views) {
                let figure = snapshot.figure(viewport, wording);
                defects.extend(figure.defects().iter().map(|defect| format!("{view}: {defect}")));
                if !may_move && figure.layout.boxes().any(|(id, rect)| initial.rect(*id) != Some(*rect)) {
                    defects.push(format!("{view}: the cards move during the run"));
                }
                let must_fit = is_first && !view.ends_with("phone");
                let height_max = viewport.height * if must_fit { 1.0 } else { SCROLLING_MAX };
                if figure.layout.height > height_max + HEIGHT_TOLERANCE {
                    let height = figure.layout.height;
                    defects
                        .push(format!("{view}: the diagram is {height:.0} px tall, but the limit is {height_max:.0}"));
                }
            }
        });
    }
    defects
}

/// Checks that a partition is shown, and that its line does not run through frames or tables. Two partitions are tried:
/// one isolates a single node, and the other divides the nodes in half.
fn partition_defects(session: &dyn Session) -> BTreeSet<String> {
    /// A box has rounded corners, so a line may cut this many pixels into the box's bounds.
    const CORNER_MARGIN: f64 = 3.0;

    let scene = session.scene();
    let nodes: Vec<ProcessId> = scene.cards.iter().map(|card| card.id).collect();
    let clients: Vec<ProcessId> = scene.clients.iter().map(|client| client.id).collect();
    let mut defects = BTreeSet::new();
    if nodes.len() < 2 {
        return defects;
    }
    let turn = nodes.len();
    for (view, viewport) in sampling::in_turn(turn, VIEWS) {
        let figure = figure(session, None, viewport, Language::English);
        let boxes: Vec<_> = uncrossable_boxes(&figure).collect();
        for count in BTreeSet::from([1, nodes.len() / 2]) {
            let (first_side, second_side) = nodes.split_at(count);
            let first_side_with_clients = [first_side, &clients].concat();
            let partition = Partition::new(&figure.layout, &[first_side_with_clients, second_side.to_vec()]);
            if partition.lines.is_empty() && partition.shaded.is_empty() {
                defects.insert(format!("{view}: a partition is not shown"));
            }
            let lines = partition.lines_between(&figure.drawing.covered, &figure.layout);
            let segments = lines.iter().flat_map(|line| line.points.windows(2));
            // Test both ends and the middle of each segment.
            for point in segments.flat_map(|ends| [0.0, 0.5, 1.0].map(|part| ends[0].toward(ends[1], part))) {
                let entered = boxes.iter().find(|(_, rect)| rect.expanded(-CORNER_MARGIN).contains(point));
                if let Some((key, _)) = entered {
                    defects.insert(format!("{view}: a partition's line enters {key}"));
                }
            }
        }
    }
    defects
}

/// Returns the key and the bounds of each box that a partition's line must not enter: frames, panels and table cells.
/// A filled box around cards, such as a rack, does not count as a panel, because a partition may divide those cards.
fn uncrossable_boxes(figure: &Figure) -> impl Iterator<Item = (&str, Rect)> {
    /// The keys of small annotations, which a line may cross.
    const ANNOTATION_KEYS: [&str; 5] = ["event/", "remark/", "span/", "chain/", "seats/"];
    /// A filled box up to this height is a label rather than a panel.
    const LABEL_HEIGHT_MAX: f64 = 24.0;

    let Figure { layout, drawing, .. } = figure;
    let is_annotation = |item: &Item| ANNOTATION_KEYS.iter().any(|kind| item.key.contains(kind));
    drawing.items.iter().filter(move |item| !is_annotation(item)).filter_map(|item| {
        let bounds = item.bounds.scaled(drawing.scale);
        let is_filled = item.shapes.first().is_some_and(|shape| matches!(shape.fill, Some((Ink::Card, _))));
        let has_cards = layout.boxes().any(|(_, card)| bounds.contains(card.centre));
        let is_panel = is_filled && item.bounds.height > LABEL_HEIGHT_MAX && !has_cards;
        // The key of a table's cell ends with its two indices.
        let is_cell = item.key.rsplit('/').take(2).all(|index| index.parse::<u16>().is_ok());
        (item.key.starts_with("frame/") || is_panel || is_cell).then_some((&*item.key, bounds))
    })
}
