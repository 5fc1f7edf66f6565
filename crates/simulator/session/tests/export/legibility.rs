//! No text of the space-time diagram or of a small card overlaps or is cut, in any scenario and in both languages.

use crate::pictures::{diagram_of, with_wording};
use consistory_kernel::{ProcessId, StepId, Time};
use consistory_sampling as sampling;
use consistory_scene::figure::{BadgePlace, CardHeading, Figure, Font, Partition, Step, Variant, Viewport};
use consistory_scene::layout::Point;
use consistory_scene::{Card, Rect, Scene};
use consistory_session::views::plot::{Axis, Filter, Label, Overlay, Pen, Plot, Surface};
use consistory_session::words::Language;
use consistory_session::{Command, Session, open_scenario};
use consistory_testing::sampled_scenarios;
use std::cell::LazyCell;
use std::collections::BTreeSet;

const LANGUAGES: [Language; 2] = [Language::English, Language::Chinese];
/// The canvas in the side panel, enlarged on a desktop, and enlarged on a phone.
const CANVASES: [(f64, f64); 3] = [(330.0, 384.0), (900.0, 560.0), (305.0, 520.0)];
/// The main view in the page, in an embed, on a phone, and in full screen at 1920 × 1080.
const VIEWS: [Viewport; 4] = [
    Viewport::new(1080.0, 700.0),
    Viewport::new(760.0, 430.0),
    Viewport::new(390.0, 520.0),
    Viewport::new(1920.0, 800.0).scaled(1.65),
];
/// Up to this number of columns, each has its name in every canvas.
const NAMED_MAX: usize = 18;
/// The number of events that are exported from the end of each run. Translating more would take minutes.
const EXPORTED_EVENTS: usize = 120;

/// Calls `check` at the given fractions of each scenario, in sixths, and fails with all that it reports.
fn check_gallery(sixths: &[u64], check: impl Fn(&dyn Session, Language) -> Vec<String>) {
    let mut found = BTreeSet::new();
    for (turn, item) in sampled_scenarios().into_iter().enumerate() {
        let mut session = open_scenario(item.text()).expect(item.id).session;
        let until = session.timeline().until;
        for part in sampling::in_turn(turn, sixths) {
            session.apply(Command::Seek { to: until * part / 6 }).expect("a time of the run");
            let defects = LANGUAGES.into_iter().flat_map(|language| check(&*session, language));
            found.extend(defects.take(3).map(|defect| format!("{}: {defect}", item.id)));
        }
    }
    assert!(found.is_empty(), "{}", found.into_iter().collect::<Vec<_>>().join("\n"));
}

/// Lists the texts that leave a view of the given size or overlap each other.
fn collisions(texts: &[(String, Rect)], (width, height): (f64, f64)) -> Vec<String> {
    let view = Rect::from_top_left(0.0, 0.0, width, height).expanded(0.1);
    let mut found = Vec::new();
    for (index, (text, rect)) in texts.iter().enumerate() {
        found.extend((!view.encloses(*rect)).then(|| format!("“{text}” leaves the view at {width} px")));
        let overlapped = texts[..index].iter().filter(|(_, other)| rect.gap(*other) < -0.1);
        found.extend(overlapped.map(|(other, _)| format!("“{text}” overlaps “{other}” at {width} px")));
    }
    found
}

fn processes(scene: &Scene) -> Vec<ProcessId> {
    scene.cards.iter().map(|card| card.id).chain(scene.clients.iter().map(|client| client.id)).collect()
}

/// Lays out the main view with a placeholder for every text, since sizes do not depend on them.
fn figure(session: &dyn Session, viewport: Viewport) -> Figure {
    Figure::new(&session.scene(), session.diagram(None).as_deref(), viewport, &Step::default(), &|_| {
        "placeholder".to_owned()
    })
}

/// A surface that keeps only the texts.
#[derive(Default)]
struct Texts(Vec<(String, Rect)>);

impl Surface for Texts {
    fn set_pen(&mut self, _: Pen) {}

    fn polyline(&mut self, _: &[Point]) {}

    fn circle(&mut self, _: Point, _: f64) {}

    fn text(&mut self, label: &Label) {
        self.0.push((label.text.clone(), label.bounds()));
    }
}

#[test]
fn space_time_texts_fit_the_panel() {
    check_gallery(&[6], |session, language| {
        // The page's notation, which is longer than the command line's.
        let unit = if language == Language::English { " ms" } else { "毫秒" };
        let time = |time: Time| format!("{},{:03}.{}{unit}", time / 1_000_000, time / 1_000 % 1_000, time / 100 % 10);
        let scene = session.scene();
        let mut plot = Plot::default();
        let mut found = Vec::new();
        let columns = processes(&scene);
        let name = |id| with_wording(&scene, language, |wording| (wording.name)(id));
        plot.replace_from(0, &session.spots(StepId(0)).list, &columns);
        for (axis, size) in [Axis::Order, Axis::Time].into_iter().flat_map(|axis| CANVASES.map(|size| (axis, size))) {
            plot.set(Filter::ALL, axis, &columns);
            plot.arrange(size, &name, &time);
            plot.reveal(session.step());
            let mut texts = Texts::default();
            plot.draw(&mut texts, &Overlay::new(&time));
            found.extend(collisions(&texts.0, size));
            let named = columns.iter().filter(|id| texts.0.iter().any(|(text, _)| *text == name(**id))).count();
            let expected = if columns.len() <= NAMED_MAX { columns.len() } else { NAMED_MAX / 2 };
            found.extend((named < expected).then(|| format!("{named} of {} names at {} px", columns.len(), size.0)));
            let has_times = texts.0.iter().any(|(text, _)| text.ends_with(unit));
            found.extend((!has_times && !columns.is_empty()).then(|| format!("no times on {axis:?}")));
        }
        found
    });
}

fn attribute<'t>(tag: &'t str, name: &str) -> Option<&'t str> {
    Some(tag.split_once(&format!(" {name}=\""))?.1.split_once('"')?.0)
}

/// Returns the size of an exported diagram and its texts, measured from the document itself.
fn exported_texts(document: &str) -> (Vec<(String, Rect)>, (f64, f64)) {
    let number = |tag: &str, name: &str| attribute(tag, name).and_then(|value| value.parse::<f64>().ok()).expect(name);
    let mut texts = Vec::new();
    let mut size = (0.0, 0.0);
    let mut origin = Point::default();
    for (tag, content) in document.split('<').filter_map(|element| element.split_once('>')) {
        if tag.starts_with("svg ") {
            size = (number(tag, "width"), number(tag, "height"));
        } else if let Some(offset) = tag.strip_prefix("g transform=\"translate(") {
            let (x, y) = offset.trim_end_matches(")\"").split_once(' ').expect("two numbers");
            origin = Point { x: x.parse().expect(x), y: y.parse().expect(y) };
        } else if tag.starts_with("text ") {
            assert_eq!(attribute(tag, "transform"), None, "the export has room for horizontal names");
            let text = ["&#39;", "&quot;", "&lt;", "&gt;", "&amp;"]
                .iter()
                .fold(content.to_owned(), |text, entity| text.replace(entity, "'"));
            let mut font = Font::sized(number(tag, "font-size"));
            font.is_bold = attribute(tag, "font-weight").is_some();
            let width = font.width(&text);
            let left = match attribute(tag, "text-anchor") {
                Some("middle") => number(tag, "x") - width / 2.0,
                Some("end") => number(tag, "x") - width,
                _ => number(tag, "x"),
            };
            let top = number(tag, "y") - 0.86 * font.size;
            texts.push((text, Rect::from_top_left(left, top, width, font.size).translated(origin)));
        }
    }
    (texts, size)
}

#[test]
fn space_time_texts_fit_the_export() {
    check_gallery(&[6], |session, language| {
        let events = session.events();
        let latest = &events[events.len().saturating_sub(EXPORTED_EVENTS)..];
        let (texts, size) = exported_texts(&diagram_of(latest, &session.scene(), session.now(), language));
        let cut = texts[..3].iter().filter(|(text, _)| text.ends_with('…'));
        cut.map(|(text, _)| format!("the heading “{text}” is truncated")).chain(collisions(&texts, size)).collect()
    });
}

#[test]
fn small_cards_show_their_whole_role_and_badge() {
    check_gallery(&[0, 1, 2, 3, 4, 5, 6], |session, language| {
        let scene = session.scene();
        with_wording(&scene, language, |wording| {
            let figures = LazyCell::new(|| VIEWS.map(|viewport| figure(session, viewport)));
            let mut found = Vec::new();
            for card in scene.cards.iter().filter(|_| scene.crowd.is_none()) {
                let role = (wording.sentence)(&card.role);
                let badge = (wording.sentence)(&card.badge);
                let fit = |variant: Variant| CardHeading::fit(card, &role, &badge, variant, variant.card_size().0);
                for heading in [Variant::Compact, Variant::Mini, Variant::Heading].map(fit) {
                    let is_cut =
                        heading.badge != badge || heading.role.concat().replace(' ', "") != role.replace(' ', "");
                    found.extend(is_cut.then(|| format!("“{role}” and “{badge}” become {heading:?}")));
                }
                if [Variant::Compact, Variant::Heading]
                    .map(fit)
                    .iter()
                    .all(|heading| heading.badge_place != BadgePlace::Edge)
                {
                    continue;
                }
                for figure in figures.iter().filter(|figure| fit(figure.layout.variant).badge_place == BadgePlace::Edge)
                {
                    let layout = &figure.layout;
                    let rect = figure.layout.rect(card.id).expect("a placed card");
                    let width = (Font::REGULAR.width(&badge) + CardHeading::BADGE_PADDING) * layout.scale;
                    let right = rect.right() - layout.variant.inset() * layout.scale;
                    let tab =
                        Rect::from_top_left(right - width, rect.top() - 10.0 * layout.scale, width, 9.0 * layout.scale);
                    let mut others = figure.drawing.covered.iter().chain(layout.boxes().map(|(_, rect)| rect));
                    let covers = layout.variant != Variant::Name && others.any(|other| tab.gap(*other) < 0.0);
                    found.extend(covers.then(|| format!("“{badge}” covers something at {} px", layout.width)));
                }
            }
            found
        })
    });
}

#[test]
fn a_timer_takes_room_from_a_badge_beside_the_name() {
    let scene = open_scenario("protocol raft\nrun 1ms\n").expect("a scenario").session.scene();
    let with_timer = scene.cards.iter().find(|card| card.timer.is_some()).expect("a follower");
    let without_timer = Card { timer: None, ..with_timer.clone() };
    let least_width = |card: &Card| {
        let place = |width| CardHeading::fit(card, "", "term 1", Variant::Compact, width).badge_place;
        (0..200).map(f64::from).find(|width| place(*width) == BadgePlace::Name).expect("a card that is wide enough")
    };
    assert!(least_width(with_timer) >= least_width(&without_timer) + 10.0, "the timer is almost 10 px wide");
}

#[test]
fn partition_lines_keep_clear_of_the_note() {
    check_gallery(&[0], |session, language| {
        let scene = session.scene();
        let nodes: Vec<ProcessId> = scene.cards.iter().map(|card| card.id).collect();
        let (left, right) = nodes.split_at(nodes.len() / 2);
        let touches = |viewport: Viewport| {
            let figure = figure(session, viewport);
            let note = figure.drawing.items.iter().find(|item| item.key == "note")?.bounds.scaled(figure.drawing.scale);
            let lines = Partition::new(&figure.layout, &[left.to_vec(), right.to_vec()]).lines;
            let mut points = lines.iter().flat_map(|line| &line.points);
            points
                .any(|point| note.distance(*point) < 5.0)
                .then(|| format!("the line touches the note at {} px", viewport.width))
        };
        VIEWS[1..3].iter().copied().filter(|_| language == Language::English).filter_map(touches).collect()
    });
}
