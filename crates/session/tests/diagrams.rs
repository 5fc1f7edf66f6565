//! Every protocol's diagram is legible in the page, in an embed and on a phone, in both languages.
//!
//! `PROTOCOL=raft,chord` selects protocols. `PICTURES=folder` also writes each step of their walkthroughs there as SVG.

#![cfg(not(target_family = "wasm"))]

#[path = "figures/amounts.rs"]
mod amounts;
#[path = "figures/commits.rs"]
mod commits;
mod figures;
#[path = "figures/labels.rs"]
mod labels;
#[path = "figures/logs.rs"]
mod logs;
#[path = "figures/merges.rs"]
mod merges;
#[path = "figures/overlays.rs"]
mod overlays;
#[path = "figures/quorums.rs"]
mod quorums;
#[path = "figures/readability.rs"]
mod readability;
#[path = "figures/space_time.rs"]
mod space_time;
#[path = "figures/timelines.rs"]
mod timelines;

use consistory_kernel::{MS, ProcessId, Time};
use consistory_protocols::{AnySpec, SPECS};
use consistory_scene::figure::{Figure, Ink, Item, partition_lines};
use consistory_scene::{Rect, Scene};
use consistory_session::export::svg::{Colours, Snapshot, Theme};
use consistory_session::words::Language;
use consistory_session::{Command, EditCommand, GalleryItem, Session, gallery, open_scenario};
use figures::{LANGUAGES, VIEWS, figure, with_wording};
use labels::Labels;
use std::collections::BTreeSet;

/// The most that a diagram may exceed its viewport's height.
const SCROLLING_MAX: f64 = 1.6;
/// The number of events after each instant at which the labels of messages are also checked.
const LABELLED_EVENTS: usize = 30;

fn protocols() -> impl Iterator<Item = &'static AnySpec> {
    let only = std::env::var("PROTOCOL").ok();
    SPECS.iter().copied().filter(move |spec| only.as_ref().is_none_or(|ids| ids.split(',').any(|id| id == spec.id)))
}

fn scenarios(spec: &AnySpec) -> impl Iterator<Item = &'static GalleryItem> {
    consistory_session::scenarios_of(spec.id)
}

/// Opens a scenario by its address, so that it has the arrangement that it has in the page.
fn opened(item: &GalleryItem) -> Box<dyn Session> {
    consistory_session::open(&format!("#/p/{}", item.id)).expect(item.id).session
}

/// Returns the times of a run's walkthrough steps, and others spread over the run.
fn instants(session: &dyn Session) -> BTreeSet<Time> {
    let until = session.timeline().until;
    session.story().lines.iter().map(|line| line.time).chain((0..=6).map(|part| until * part / 6)).collect()
}

fn colours() -> Colours {
    Colours::from_style_sheet(include_str!("../../../styles/tokens.css"), Theme::Light).expect("all colours")
}

fn seek(session: &mut dyn Session, to: Time) {
    session.apply(Command::Seek { to }).expect("the time is part of the run");
}

/// Returns the defects of a scenario's diagram. The first scenario of a protocol must fit without scrolling, except on a
/// phone. Also records the labels of its messages.
fn defects(item: &GalleryItem, is_first: bool, labels: &mut Labels) -> BTreeSet<String> {
    let mut session = opened(item);
    seek(&mut *session, 0);
    // A large cluster has its own view.
    if session.scene().crowd.is_some() {
        return BTreeSet::new();
    }
    let unpartitioned = Scene { groups: Vec::new(), ..(*session.scene()).clone() };
    let diagram = session.diagram(None);
    let starts = VIEWS
        .map(|(_, viewport)| Figure::new(&unpartitioned, diagram.as_deref(), viewport, "", &|_| String::new()).layout);
    let until = session.timeline().until;
    let mut found = BTreeSet::new();
    for (index, time) in instants(&*session).into_iter().enumerate() {
        seek(&mut *session, time);
        let cards = session.scene().cards.clone();
        let mut selections = vec![None, Some(cards[index % cards.len()].id)];
        // Most diagrams do not depend on the selection.
        selections.dedup_by_key(|selected| session.diagram(*selected));
        for selected in selections {
            for (((view, viewport), start), language) in
                VIEWS.iter().zip(&starts).flat_map(|view| LANGUAGES.map(|language| (view, language)))
            {
                let figure = figure(&*session, selected, *viewport, language);
                let mut defects = figure.defects();
                let moved = |(id, rect): &(ProcessId, _)| start.rect(*id) != Some(*rect);
                // The sides of a partition may move apart.
                let has_moved = session.scene().groups.is_empty() && figure.layout.boxes().any(moved);
                defects.extend(has_moved.then(|| "the cards have moved".to_owned()));
                let height_max =
                    viewport.height * if is_first && !view.ends_with("phone") { 1.0 } else { SCROLLING_MAX };
                let height = figure.layout.height;
                defects
                    .extend((height > height_max + 0.5).then(|| format!("{height:.0} px tall, not {height_max:.0}")));
                found.extend(defects.into_iter().map(|defect| format!("{} {view}: {defect}", item.id)));
            }
        }
        for _ in 0..LABELLED_EVENTS {
            labels.record(&*session);
            let Some(next) = session.next_event().filter(|next| *next <= until) else { break };
            seek(&mut *session, next);
        }
    }
    found
}

#[test]
fn nothing_is_truncated_overlaps_or_moves() {
    let mut found = Vec::new();
    for spec in protocols() {
        let mut labels = Labels::default();
        for (index, item) in scenarios(spec).enumerate() {
            found.extend(defects(item, index == 0, &mut labels).into_iter().take(8));
        }
        found.extend(labels.defects(spec.id));
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn every_protocol_has_a_diagram_with_a_text_alternative() {
    for spec in protocols() {
        let has_cards = |item: &&GalleryItem| opened(item).scene().crowd.is_none();
        let item = scenarios(spec).find(has_cards).expect("every protocol has a scenario that is not a large cluster");
        let mut session = opened(item);
        let until = session.timeline().until;
        seek(&mut *session, until);
        let lines = figure(&*session, None, VIEWS[0].1, Language::Chinese).drawing.description;
        assert!(lines.len() > 1, "{}: {lines:?}", spec.id);
    }
}

/// Diagrams index into the nodes' state, so unusual sizes and faults are where they would panic or lose a card.
#[test]
fn every_process_is_placed_in_any_cluster_under_random_faults() {
    for spec in protocols() {
        for (seed, nodes) in [1 + spec.control_nodes(), 2 + spec.control_nodes(), spec.defaults().nodes, 24]
            .map(|nodes| nodes.min(spec.nodes_max))
            .into_iter()
            .enumerate()
        {
            let text = format!("protocol {}\nset nodes={nodes} seed={seed}\nrun 1ms\n", spec.id);
            let mut session = open_scenario(&text).expect(&text).session;
            let workload = spec.has_clients().then_some("workload c1 write=2 read=1 keys=3");
            for statement in ["inject-faults"].into_iter().chain(workload) {
                session.apply(Command::Edit(EditCommand::Statement(statement.to_owned()))).expect(statement);
            }
            for index in 0..40 {
                session.apply(Command::Advance { to: u64::from(index) * 67 * MS }).expect("time passes");
                let figure = figure(
                    &*session,
                    Some(ProcessId(index % nodes)),
                    VIEWS[usize::from(index) % VIEWS.len()].1,
                    Language::English,
                );
                let boxes: Vec<_> = figure.layout.boxes().map(|(_, rect)| *rect).collect();
                for (at, rect) in boxes.iter().enumerate() {
                    assert!(rect.width > 0.0 && rect.centre.x.is_finite() && rect.centre.y.is_finite(), "{text}");
                    assert!(boxes[..at].iter().all(|other| rect.gap(*other) >= 0.0), "cards overlap: {text}");
                }
            }
        }
    }
}

#[test]
fn a_violation_names_and_marks_its_evidence() {
    let item = gallery().iter().find(|item| item.id == "raft/figure-8").expect("a scenario of the gallery");
    let text = item.text().replacen("protocol raft\n", "protocol raft\nmutant count-old-terms\n", 1);
    let mut session = consistory_session::open_text(&text).expect("a valid scenario").session;
    let violation = session.timeline().until;
    seek(&mut *session, violation);
    let figure = figure(&*session, None, VIEWS[0].1, Language::English);
    let drawing = &figure.drawing;
    let sentence = drawing.description.iter().find(|line| line.starts_with("“Leader Completeness” violated"));
    assert!(
        sentence.is_some_and(|line| line.contains("without the committed entry 2 of term 2")),
        "{:?}",
        drawing.description
    );
    let entry = figure.items().find(|item| item.key == "log/4/2").expect("the new leader's entry");
    let mut marks = figure.items().filter(|item| item.key.starts_with("violation/"));
    assert!(marks.any(|mark| mark.bounds.encloses(entry.bounds)));
}

/// Opens a scenario of the gallery at a time.
fn paused_at(id: &str, time: Time) -> Box<dyn Session> {
    let item = gallery().iter().find(|item| item.id == id).expect(id);
    let mut session = opened(item);
    seek(&mut *session, time);
    session
}

/// Returns the text alternative of a scenario's diagram at a time.
fn described(id: &str, time: Time) -> String {
    figure(&*paused_at(id, time), None, VIEWS[0].1, Language::English).drawing.description.join("\n")
}

#[test]
fn statements_agree_with_the_state_beside_them() {
    let cases = [
        ("quorum-store/resurrection", 1_492_160, "The deleted value is still on n1, n2, n3", "Fresh"),
        ("quorum-store/resurrection", 251_460, "Fresh", "deleted value"),
        ("quorum-store/resurrection", 1_551_500, "got the deleted value 1", "Previous read"),
        ("map-reduce/done-and-lost", 420_100, "R1 waits", "pending"),
        ("raft-production/check-quorum", 947_060, "There is no leader", "of 2"),
        ("multi-paxos/ladder", 2_469_360, "n4 leads with a higher ballot", "There is no leader"),
        ("chunk-store/same-rack", 110_060, "One rack failure from loss: 10.", "One failure from loss: 0"),
        ("chord/path-of-a-key", 90_060, "n5 (230) forwarded to n3 (157)", "Hops"),
        ("paxos-commit/forget-promise", 213_060, "No vote is chosen for rm3", "needs only"),
    ];
    let wrong = cases.into_iter().filter_map(|(id, time, present, absent)| {
        let text = described(id, time);
        (!text.contains(present) || text.contains(absent)).then(|| format!("{id} at {time}:\n{text}"))
    });
    let wrong: Vec<String> = wrong.collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

#[test]
fn every_chunk_at_risk_is_listed() {
    let session = paused_at("chunk-store/second-blow", 910_000);
    for (view, viewport) in VIEWS {
        let items = figure(&*session, None, viewport, Language::English).drawing.items;
        let is_at_risk = |item: &&Item| item.title.as_ref().is_some_and(|title| title.ends_with("replicas: 1"));
        assert_eq!(items.iter().filter(is_at_risk).filter(|item| item.key.starts_with("chunk/")).count(), 24, "{view}");
    }
}

/// Returns the frames and the cells of tables that a partition line has no reason to enter. Those around cards, such as
/// racks, may be divided.
fn closed_boxes(Figure { layout, drawing, .. }: &Figure) -> impl Iterator<Item = (&str, Rect)> {
    let is_mark =
        |item: &&Item| ["event/", "remark/", "span/", "chain/", "seats/"].iter().any(|kind| item.key.contains(kind));
    drawing.items.iter().filter(move |item| !is_mark(item)).filter_map(|item| {
        let bounds = item.bounds.scaled(drawing.scale);
        let is_filled = item.shapes.first().is_some_and(|shape| matches!(shape.fill, Some((Ink::Card, _))));
        let has_cards = layout.boxes().any(|(_, card)| bounds.contains(card.centre));
        let is_frame = item.key.starts_with("frame/") || is_filled && item.bounds.height > 24.0 && !has_cards;
        let is_cell = item.key.rsplit('/').take(2).all(|index| index.parse::<u16>().is_ok());
        (is_frame || is_cell).then_some((&*item.key, bounds))
    })
}

#[test]
fn a_partition_line_enters_no_frame_or_table() {
    let mut found = BTreeSet::new();
    for item in protocols().flat_map(scenarios) {
        let mut session = opened(item);
        let middle = session.timeline().until / 2;
        seek(&mut *session, middle);
        let scene = session.scene();
        let nodes: Vec<ProcessId> = scene.cards.iter().map(|card| card.id).collect();
        let clients: Vec<ProcessId> = scene.clients.iter().map(|client| client.id).collect();
        if scene.crowd.is_some() || nodes.len() < 2 {
            continue;
        }
        for (view, viewport) in VIEWS {
            let figure = figure(&*session, None, viewport, Language::English);
            let boxes: Vec<_> = closed_boxes(&figure).collect();
            for (one, other) in [1, nodes.len() / 2].map(|count| nodes.split_at(count)) {
                let lines = partition_lines(&figure.layout, &[[one, &clients].concat(), other.to_vec()]);
                found.extend(lines.is_empty().then(|| format!("{} {view}: no line", item.id)));
                let segments = lines.iter().flat_map(|line| line.points.windows(2));
                for point in segments.flat_map(|ends| [0.0, 0.5, 1.0].map(|part| ends[0].toward(ends[1], part))) {
                    // Corners are rounded.
                    let entered = boxes.iter().find(|(_, rect)| rect.expanded(-3.0).contains(point));
                    found.extend(entered.map(|(key, _)| format!("{} {view}: the line enters {key}", item.id)));
                }
            }
        }
    }
    assert!(found.is_empty(), "{}", Vec::from_iter(found).join("\n"));
}

#[test]
fn a_large_cluster_agrees_with_its_curve_and_its_scenario() {
    let mut session = paused_at("epidemics/crowd", 0);
    for time in [1_500_000, 1_910_760, 2_010_000] {
        seek(&mut *session, time);
        let susceptible = session.scene().crowd.as_ref().expect("a large cluster").counts()[0];
        let measured = session.curve().expect("a curve").measured;
        let (_, informed) = measured.iter().rfind(|(at, _)| *at <= time).expect("the update is written");
        assert_eq!(susceptible + informed, 10_000, "at {time}");
        assert_eq!(session.large_cluster_by(1).expect("an aspect").counts()[..2], [susceptible, *informed]);
    }

    let session = paused_at("chunk-store/hundred-helpers", 40_060);
    let scene = session.scene();
    let cluster = scene.crowd.as_ref().expect("a large cluster");
    let is_down = |look: &u8| cluster.looks[usize::from(*look)].sign == consistory_scene::NodeGlyph::Cross;
    let (crashed, _) = (0..).zip(&cluster.nodes).find(|(_, look)| is_down(look)).expect("a crashed server");
    assert_eq!(session.names().name(ProcessId(crashed)), "n50");
}

#[test]
fn walkthrough_steps_are_exported() {
    let colours = colours();
    let folder = std::env::var_os("PICTURES").map(std::path::PathBuf::from);
    for item in protocols().flat_map(|spec| scenarios(spec).take(if folder.is_some() { usize::MAX } else { 1 })) {
        let mut session = opened(item);
        for (step, line) in (1..).zip(session.story().lines) {
            seek(&mut *session, line.time);
            for ((view, viewport), language) in
                VIEWS.into_iter().flat_map(|view| LANGUAGES.map(|language| (view, language)))
            {
                let snapshot = Snapshot::of(&*session, None);
                let picture = with_wording(&*session, language, |wording| snapshot.svg(viewport, wording, &colours));
                assert!(!picture.contains("NaN") && picture.contains("class=\"diagram\""), "{}", item.id);
                if let Some(folder) = &folder {
                    let name = format!("{}.{step}.{view}.{}.svg", item.id.replace('/', "."), language.tag());
                    std::fs::write(folder.join(name), picture).expect("a writable folder");
                }
            }
        }
    }
}
