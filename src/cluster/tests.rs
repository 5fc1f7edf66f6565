//! Tests of the cluster view's logic: layout, routes, partition lines and gestures.

use super::gesture::{Gesture, GestureOutcome};
use consistory_kernel::ProcessId;
use consistory_scene::figure::{Layout, Partition, Variant, Viewport};
use consistory_scene::layout::Point;
use consistory_scene::{Card, Client, Rect, Scene, Text, Tone};
use consistory_session::Selection;

/// The view's sizes in the supported layouts, and in short, narrow and zoomed windows.
const SIZES: [(f64, f64); 11] = [
    (832.0, 740.0),
    (528.0, 608.0),
    (390.0, 562.0),
    (640.0, 293.0),
    (900.0, 540.0),
    (700.0, 208.0),
    (640.0, 118.0),
    (390.0, 240.0),
    (320.0, 160.0),
    (300.0, 420.0),
    (1400.0, 150.0),
];

fn card(number: u16) -> Card {
    Card {
        id: ProcessId(number),
        name: format!("n{}", number + 1),
        role: Text::plain("Follower"),
        tone: Tone::epoch(1),
        badge: Text::plain("term 1"),
        ..Card::default()
    }
}

fn scene(nodes: u16, clients: u16) -> Scene {
    let client = |number: u16| Client {
        id: ProcessId(nodes + number),
        name: format!("c{}", number + 1),
        is_absent: false,
        target: ProcessId(0),
        operations: Vec::new(),
    };
    Scene { cards: (0..nodes).map(card).collect(), clients: (0..clients).map(client).collect(), ..Scene::default() }
}

fn ids(numbers: &[u16]) -> Vec<ProcessId> {
    numbers.iter().copied().map(ProcessId).collect()
}

fn centre(layout: &Layout, number: u16) -> Point {
    layout.rect(ProcessId(number)).map_or(Point::default(), |rect| rect.centre)
}

#[test]
fn cards_and_clients_neither_overlap_nor_leave_the_view() {
    for (width, height) in SIZES {
        for nodes in 1..=9 {
            for (clients, scale) in [(0, 1.0), (1, 1.0), (2, 1.0), (5, 1.0), (2, 1.5), (2, 2.0)] {
                let layout = Layout::cards_only(&scene(nodes, clients), Viewport::new(width, height).scaled(scale));
                let boxes: Vec<Rect> = layout.cards.iter().chain(&layout.clients).map(|(_, rect)| *rect).collect();
                for (index, rect) in boxes.iter().enumerate() {
                    let right = rect.left() + rect.width;
                    let bottom = rect.top() + rect.height;
                    let is_inside = rect.left() >= 0.0 && rect.top() >= 0.0 && right <= width && bottom <= height;
                    assert!(
                        is_inside,
                        "{nodes} nodes, {clients} clients on {width} × {height}: {rect:?} leaves the view"
                    );
                    for other in &boxes[index + 1..] {
                        assert!(
                            rect.gap(*other) > 0.0,
                            "{nodes} nodes, {clients} clients on {width} × {height}: {rect:?} and {other:?}"
                        );
                    }
                }
            }
        }
    }
}

#[test]
fn wide_rows_wrap() {
    let scene = Scene { rows: vec![1, 5, 2], ..scene(8, 1) };
    let layout = Layout::cards_only(&scene, Viewport::new(390.0, 420.0));
    let lines = layout.cards.chunk_by(|(_, one), (_, next)| (one.centre.y - next.centre.y).abs() < 1.0);
    assert_eq!(lines.map(<[_]>::len).collect::<Vec<_>>(), [1, 3, 2, 2]);
    assert!(layout.cards.iter().all(|(_, rect)| rect.width >= layout.variant.card_size().0), "roles are legible");
}

#[test]
fn linked_rows_do_not_wrap_on_a_phone() {
    let scene = Scene { rows: vec![5; 5], links: vec![(ProcessId(0), ProcessId(1))], ..scene(25, 1) };
    let layout = Layout::cards_only(&scene, Viewport::new(390.0, 460.0));
    let lines = layout.cards.chunk_by(|(_, one), (_, next)| (one.centre.y - next.centre.y).abs() < 1.0);
    assert_eq!(lines.map(<[_]>::len).collect::<Vec<_>>(), [5; 5]);
}

#[test]
fn a_grid_replaces_a_ring_that_is_too_small_for_roles() {
    let layout = Layout::cards_only(&scene(9, 1), Viewport::new(390.0, 260.0));
    assert!(!layout.is_ring && layout.variant == Variant::Mini);
}

#[test]
fn opposite_routes_are_separate_and_end_outside_the_cards() {
    let layout = Layout::cards_only(&scene(5, 0), Viewport::new(832.0, 740.0));
    let there = layout.route(ProcessId(2), ProcessId(3)).copied().unwrap_or_default();
    let back = layout.route(ProcessId(3), ProcessId(2)).copied().unwrap_or_default();
    let a = there.at(0.5);
    let b = back.at(0.5);
    assert!((a.x - b.x).hypot(a.y - b.y) > 10.0);
    for (_, rect) in &layout.cards {
        assert!(rect.distance(there.at(0.0)) > 5.0 && rect.distance(there.at(1.0)) > 5.0);
    }
}

#[test]
fn routes_avoid_cards_in_the_widest_view() {
    for nodes in 2..=5 {
        let layout = Layout::cards_only(&scene(nodes, 2), Viewport::new(832.0, 740.0));
        let everyone: Vec<ProcessId> = (0..nodes + 2).map(ProcessId).collect();
        for from in &everyone {
            for to in everyone.iter().filter(|to| *to != from) {
                let route = layout.route(*from, *to).copied().unwrap_or_default();
                for part in 0..=40_u32 {
                    let place = route.at(f64::from(part) / 40.0);
                    let is_free = layout.cards.iter().all(|(_, rect)| rect.distance(place) > 0.0);
                    assert!(is_free, "{nodes} nodes: the route {from} → {to} crosses a card");
                }
            }
        }
    }
}

#[test]
fn partition_lines_avoid_the_cards() {
    let layout = Layout::cards_only(&scene(5, 0), Viewport::new(832.0, 740.0));
    let lines = Partition::new(&layout, &[ids(&[0, 1, 4]), ids(&[2, 3])]).lines;
    assert!(!lines.is_empty());
    for point in lines.iter().flat_map(|line| &line.points) {
        assert!(layout.cards.iter().all(|(_, rect)| rect.distance(*point) > 10.0));
    }
}

#[test]
fn a_drawn_line_partitions_the_cards() {
    let layout = Layout::cards_only(&scene(5, 0), Viewport::new(832.0, 740.0));
    let middle = centre(&layout, 0).x;
    let start = Point { x: middle + 90.0, y: 10.0 };
    let now = Point { x: middle + 90.0, y: 700.0 };
    let outcome = Gesture::Line { start, now }.outcome(&layout, &scene(5, 0));
    let GestureOutcome::Partition(mut groups) = outcome else {
        panic!("a line between cards divides them, not {outcome:?}");
    };
    groups.sort();
    assert_eq!(groups, [ids(&[0, 3, 4]), ids(&[1, 2])]);
}

#[test]
fn a_drawn_line_partitions_clients_by_position() {
    let scene = scene(5, 2);
    let layout = Layout::cards_only(&scene, Viewport::new(832.0, 740.0));
    let middle = f64::midpoint(centre(&layout, 5).x, centre(&layout, 6).x);
    let start = Point { x: middle + 110.0, y: 10.0 };
    let now = Point { x: middle, y: 700.0 };
    let outcome = Gesture::Line { start, now }.outcome(&layout, &scene);
    assert_eq!(outcome, GestureOutcome::Partition(vec![ids(&[1, 2, 6]), ids(&[0, 3, 4, 5])]));
}

#[test]
fn a_line_between_nodes_and_clients_cuts_the_clients_off() {
    let scene = scene(3, 2);
    let layout = Layout::cards_only(&scene, Viewport::new(390.0, 562.0));
    let y = f64::midpoint(centre(&layout, 1).y, centre(&layout, 3).y);
    let outcome = Gesture::Line { start: Point { x: 5.0, y }, now: Point { x: 380.0, y } }.outcome(&layout, &scene);
    assert_eq!(outcome, GestureOutcome::Partition(vec![ids(&[0, 1, 2]), ids(&[3, 4])]));
}

#[test]
fn partition_labels_cover_no_process() {
    let size = Rect { width: 116.0, height: 26.0, ..Rect::default() };
    let mut placed = 0;
    for (width, height) in SIZES {
        for nodes in 2..=9 {
            let layout = Layout::cards_only(&scene(nodes, 2), Viewport::new(width, height));
            for first in 1..nodes {
                let one = (0..first).chain([nodes]).map(ProcessId).collect();
                let other = (first..nodes).chain([nodes + 1]).map(ProcessId).collect();
                let Some(label) = Partition::new(&layout, &[one, other]).label_place(&layout, &[], size) else {
                    continue;
                };
                placed += 1;
                assert!(layout.boxes().all(|(_, rect)| label.gap(*rect) >= 0.0), "{label:?} on {layout:?}");
                assert!(Rect::from_top_left(0.0, 0.0, width, height).encloses(label));
            }
        }
    }
    assert!(placed > 200, "only {placed} labels found room");
}

#[test]
fn a_finger_that_moves_at_once_scrolls_the_page() {
    let scene = scene(5, 0);
    let layout = Layout::cards_only(&scene, Viewport::new(832.0, 740.0));
    let at = centre(&layout, 1);
    for on in [None, Some(Selection::Process(ProcessId(1)))] {
        let finger = Gesture::Finger { on, start: at, holds: false };
        assert_eq!(finger.moved(Point { x: at.x, y: at.y + 30.0 }), Gesture::None);
        assert!(!finger.holds() && finger.long_pressed().holds());
        let now = Point { x: at.x + 30.0, ..at };
        assert!(finger.long_pressed().moved(now).is_drag(), "a long press starts a drag");
    }
    let finger = Gesture::Finger { on: Some(Selection::Process(ProcessId(1))), start: at, holds: false };
    assert_eq!(finger.outcome(&layout, &scene), GestureOutcome::Click(ProcessId(1)));
}

#[test]
fn clients_follow_the_last_node_of_their_group() {
    let mut scene = scene(5, 2);
    scene.groups = vec![ids(&[0, 5]), ids(&[1, 2]), ids(&[3, 4, 6])];
    let layout = Layout::cards_only(&scene, Viewport::new(832.0, 740.0));
    let one = centre(&layout, 1);
    let other = centre(&layout, 2);
    let gesture = Gesture::Card { id: ProcessId(0), start: centre(&layout, 0), now: one.toward(other, 0.5) };
    assert_eq!(gesture.outcome(&layout, &scene), GestureOutcome::Partition(vec![ids(&[0, 1, 2, 5]), ids(&[3, 4, 6])]));
}

#[test]
fn a_card_dragged_across_the_partition_changes_sides() {
    let mut scene = scene(5, 0);
    scene.groups = vec![ids(&[0, 4]), ids(&[1, 2, 3])];
    let layout = Layout::cards_only(&scene, Viewport::new(832.0, 740.0));
    let start = centre(&layout, 4);
    let below = centre(&layout, 3);
    let now = Point { x: below.x - 30.0, y: below.y - 60.0 };
    let gesture = Gesture::Card { id: ProcessId(4), start, now };
    assert_eq!(gesture.outcome(&layout, &scene), GestureOutcome::Partition(vec![ids(&[0]), ids(&[1, 2, 3, 4])]));
}

#[test]
fn emptying_one_of_two_groups_heals_the_network() {
    let mut scene = scene(3, 0);
    scene.groups = vec![ids(&[0]), ids(&[1, 2])];
    let layout = Layout::cards_only(&scene, Viewport::new(832.0, 740.0));
    let between = centre(&layout, 1).toward(centre(&layout, 2), 0.5);
    let gesture = Gesture::Card { id: ProcessId(0), start: centre(&layout, 0), now: between };
    assert_eq!(gesture.outcome(&layout, &scene), GestureOutcome::Partition(vec![ids(&[0, 1, 2])]));
}

#[test]
fn the_only_node_is_isolated_from_its_clients_if_it_has_any() {
    for (clients, expected) in
        [(1, GestureOutcome::Partition(vec![ids(&[0]), ids(&[1])])), (0, GestureOutcome::Nothing)]
    {
        let scene = scene(1, clients);
        let layout = Layout::cards_only(&scene, Viewport::new(832.0, 740.0));
        let gesture = Gesture::Card { id: ProcessId(0), start: centre(&layout, 0), now: Point { x: 2.0, y: 2.0 } };
        assert_eq!(gesture.outcome(&layout, &scene), expected);
    }
}

#[test]
fn dropping_a_card_on_another_opens_their_link() {
    let scene = scene(5, 0);
    let layout = Layout::cards_only(&scene, Viewport::new(832.0, 740.0));
    let gesture = Gesture::Card { id: ProcessId(0), start: centre(&layout, 0), now: centre(&layout, 2) };
    assert_eq!(gesture.outcome(&layout, &scene), GestureOutcome::Link(ProcessId(0), ProcessId(2)));
}

#[test]
fn a_pointer_that_does_not_move_clicks() {
    let scene = scene(5, 0);
    let layout = Layout::cards_only(&scene, Viewport::new(832.0, 740.0));
    let at = centre(&layout, 1);
    let gesture = Gesture::Card { id: ProcessId(1), start: at, now: Point { x: at.x + 3.0, ..at } };
    assert_eq!(gesture.outcome(&layout, &scene), GestureOutcome::Click(ProcessId(1)));
}

#[test]
fn a_loop_isolates_the_nodes_in_it() {
    let layout = Layout::cards_only(&scene(5, 1), Viewport::new(832.0, 740.0));
    let circle = |centre: Point, turns: f64| {
        let around = Rect { centre, width: 240.0, height: 140.0 };
        let at = |step: i32| around.on_ring(consistory_scene::layout::on_circle(turns * f64::from(step) / 60.0), 1.0);
        let mut lasso = super::Lasso::default();
        (1..=60).for_each(|step| lasso.extend(at(0), at(step)));
        lasso.outcome(&layout)
    };
    for turns in [1.0, -1.0, 0.85, 1.2, 2.0] {
        let isolated = GestureOutcome::Partition(vec![ids(&[4]), ids(&[0, 1, 2, 3, 5])]);
        assert_eq!(circle(centre(&layout, 4), turns), Some(isolated), "{turns}");
    }
    assert_eq!(circle(centre(&layout, 4), 0.4), None, "an arc is a line");
    assert_eq!(circle(layout.ring.centre, 1.0), Some(GestureOutcome::Nothing));
}
