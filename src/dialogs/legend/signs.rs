//! Lists the legend's symbols, and determines which of them the run currently shows.

use super::{Entry, Rendering};
use crate::cluster::{Sample, cell, gauge, mark, quorum, shape, state_class};
use crate::panels::matrix::legend;
use crate::store::Store;
use crate::timeline::marks::mark_style;
use crate::ui::elements::tone_class;
use crate::ui::icons;
use consistory_kernel::{MessageId, ProcessId, StepId, Time};
use consistory_scene::figure::{LinkKind, Shape};
use consistory_scene::layout::Point;
use consistory_scene::{
    Arg, Card, Emphasis, Fate, Flight, Health, KeyRingGeometry, LegendEntry, LogKind, MarkKind, OperationState,
    QuorumProgress, Scene, Sign, Status, Text, TimelineMark, Tone,
};
use consistory_session::{Session, messages};
use std::rc::Rc;
use yew::prelude::*;

/// Related symbols under a heading.
pub(super) struct Group {
    pub(super) title: &'static str,
    pub(super) entries: Vec<Entry>,
}

/// The time that a sample message is in flight.
const FLIGHT_TIME: Time = 1_000;

/// The ends of a sample link.
const LINK_ENDS: (Point, Point) = (Point { x: 4.0, y: 10.0 }, Point { x: 40.0, y: 10.0 });

/// A snapshot of the run, or of all runs in a comparison.
struct Observed {
    scenes: Vec<Rc<Scene>>,
    signs: Vec<LegendEntry>,
    marks: Vec<TimelineMark>,
    kind: LogKind,
}

impl Observed {
    fn capture(store: &Store) -> Self {
        store.read(|session| {
            let mut observed =
                Self { scenes: Vec::new(), signs: Vec::new(), marks: session.timeline().marks, kind: LogKind::Entries };
            match session.as_contest() {
                Some(comparison) => {
                    for entry in comparison.entries() {
                        observed.add(entry.session.borrow().as_ref());
                    }
                }
                None => observed.add(session),
            }
            observed
        })
    }

    fn add(&mut self, session: &dyn Session) {
        self.scenes.push(session.scene());
        for sign in messages(session.protocol()) {
            if !self.signs.contains(&sign) {
                self.signs.push(sign);
            }
        }
        self.kind = session.matrix().map_or(self.kind, |matrix| matrix.kind);
    }

    fn is_open(&self) -> bool {
        self.scenes.iter().any(|scene| scene.is_open)
    }

    fn cards(&self) -> impl Iterator<Item = &Card> {
        self.scenes.iter().flat_map(|scene| &scene.cards)
    }

    fn flights(&self) -> impl Iterator<Item = &Flight> {
        self.scenes.iter().flat_map(|scene| &scene.flights)
    }
}

/// Returns all symbols of the run, grouped by subject.
pub(super) fn groups(store: &Store) -> Vec<Group> {
    let observed = Observed::capture(store);
    let group = |title, entries| Group { title, entries };
    vec![
        group("panel.messages", message_entries(store, &observed)),
        group("stage.nodes", node_entries(store, &observed)),
        group("panel.log", log_entries(store, &observed)),
        group("timeline.network", network_entries(store, &observed)),
        group("diagram.clients", client_entries(store, &observed)),
        group("timeline.label", timeline_entries(store, &observed)),
    ]
}

fn entry(rendering: Rendering, description: String, is_visible: bool) -> Entry {
    Entry { rendering, name: None, description, is_visible }
}

/// Returns a sample message with the given appearance.
fn flight(sign: &LegendEntry, fate: Fate) -> Flight {
    Flight {
        id: MessageId(0),
        from: ProcessId(0),
        to: ProcessId(0),
        cause: StepId::NONE,
        sent_at: 0,
        arrives_at: FLIGHT_TIME,
        fate,
        letter: sign.letter,
        shape: sign.shape,
        filled: sign.filled,
        sign: Sign::None,
        tone: sign.tone,
        name: sign.name.clone(),
    }
}

fn message_entries(store: &Store, observed: &Observed) -> Vec<Entry> {
    let explain = |sign: &LegendEntry| {
        let matches_sign =
            |flight: &&Flight| (flight.letter, flight.shape, flight.filled) == (sign.letter, sign.shape, sign.filled);
        let in_flight = observed.flights().find(matches_sign);
        let shown = in_flight.map_or_else(
            || flight(sign, Fate::Travelling),
            |in_flight| Flight { fate: Fate::Travelling, ..in_flight.clone() },
        );
        let rendering = Rendering::Canvas(Sample::Message(shown, 0));
        Entry {
            rendering,
            name: Some(store.text(&sign.name)),
            description: store.text(&sign.says),
            is_visible: in_flight.is_some(),
        }
    };
    let mut entries: Vec<Entry> = observed.signs.iter().map(explain).collect();
    let Some(first) = observed.signs.first() else { return entries };
    let is_held = observed.flights().any(|flight| matches!(flight.fate, Fate::Held { .. }));
    let is_doomed = observed.flights().any(|flight| matches!(flight.fate, Fate::Doomed { .. }));
    let fates = [
        ("legend.held", Fate::Held { since: 0 }, 0, is_held),
        ("legend.doomed", Fate::Doomed { at: FLIGHT_TIME }, FLIGHT_TIME * 3 / 4, is_doomed),
        ("legend.lost", Fate::Doomed { at: FLIGHT_TIME }, FLIGHT_TIME - FLIGHT_TIME / 20, is_doomed),
    ];
    for (word, fate, time, is_visible) in fates {
        entries.push(entry(
            Rendering::Canvas(Sample::Message(flight(first, fate), time)),
            store.word(word),
            is_visible,
        ));
    }
    entries
}

/// Renders an empty node card.
fn card(class_names: &'static str) -> Html {
    html! {
        <span class={classes!("card", "legend-card", class_names)}>
            if class_names.contains("card-crashed") {
                <svg class="card-cross" viewBox="0 0 100 100" preserveAspectRatio="none"><path d="M2 2L98 98M98 2L2 98" /></svg>
            }
        </span>
    }
}

/// Joins the distinct, non-empty texts with commas.
fn join_distinct(store: &Store, texts: impl Iterator<Item = Text>) -> String {
    let mut distinct: Vec<String> = Vec::new();
    for text in texts.map(|text| store.text(&text)).filter(|text| !text.is_empty()) {
        if !distinct.contains(&text) {
            distinct.push(text);
        }
    }
    distinct.join(", ")
}

fn node_entries(store: &Store, observed: &Observed) -> Vec<Entry> {
    let borders = [
        (Emphasis::Plain, "card-plain tone-neutral", "legend.border-plain", "legend.role-plain"),
        (Emphasis::Tentative, "card-tentative tone-neutral", "legend.border-tentative", "legend.role-tentative"),
        (Emphasis::Strong, "card-strong tone-neutral", "legend.border-strong", "legend.role-strong"),
    ];
    // Use the names on the current cards, or a protocol-independent term if there are none.
    let filled = |key, placeholder, now: String, fallback| {
        let shown = if now.is_empty() { store.word(fallback) } else { now.clone() };
        (store.text(&Text::key(key).with(placeholder, Arg::Plain(shown))), !now.is_empty())
    };
    let mut entries = Vec::new();
    for (emphasis, class_names, key, fallback) in borders {
        let with_role = observed.cards().filter(|card| card.emphasis == emphasis && card.status == Status::Up);
        let (description, is_visible) =
            filled(key, "roles", join_distinct(store, with_role.map(|card| card.role.clone())), fallback);
        entries.push(entry(Rendering::Elements(card(class_names)), description, is_visible));
    }
    let tinted = observed.cards().find(|card| !store.text(&card.badge).is_empty());
    let (badge, tone) = tinted.map_or((String::new(), Tone::Epoch(1)), |card| (store.text(&card.badge), card.tone));
    let shown = if badge.is_empty() { "1".to_owned() } else { badge.clone() };
    let badge_html = html! { <span class={classes!("badge", tone_class(tone))}>{ shown }</span> };
    entries.push(entry(Rendering::Elements(badge_html), store.word("legend.tint"), !badge.is_empty()));
    let timers = observed.cards().filter_map(|card| card.timer.as_ref()).map(|timer| timer.name.clone());
    let (description, is_visible) = filled("legend.timer", "timers", join_distinct(store, timers), "legend.timer-any");
    entries.push(entry(Rendering::Canvas(Sample::Timer(tone)), description, is_visible));
    let dots =
        html! { <span class="tone-neutral">{ quorum(store, QuorumProgress { have: 2, quorum: 3, total: 5 }) }</span> };
    entries.push(entry(
        Rendering::Elements(dots),
        store.word("legend.dots"),
        observed.cards().any(|card| card.dots.is_some()),
    ));
    entries.extend(optional_entries(store, observed));
    for (status, class_names, word) in [
        (Status::Crashed, "card-crashed tone-muted", "legend.crashed"),
        (Status::Paused, "card-paused tone-neutral", "legend.paused"),
        (Status::Absent, "card-absent tone-muted", "legend.absent"),
    ] {
        let is_visible = observed.cards().any(|card| card.status == status);
        // Only protocols with dynamic membership have absent nodes.
        if status == Status::Absent && !observed.is_open() {
            continue;
        }
        entries.push(entry(Rendering::Elements(card(class_names)), store.word(word), is_visible));
    }
    let halo = html! { <span class="legend-halo"></span> };
    let has_step = store.read(|session| session.current_step().is_some());
    entries.push(entry(Rendering::Elements(halo), store.word("legend.mentioned"), has_step));
    let selection = store.read_view(|view| view.selection).is_some();
    for (class_names, word) in
        [("card-selected", "legend.selected"), ("lit-before", "legend.before"), ("lit-after", "legend.after")]
    {
        entries.push(entry(Rendering::Elements(card(class_names)), store.word(word), selection));
    }
    let degraded = Health { skew_ppm: 100_000, jumped: 10_000, slow: 10_000, slow_disk: 10_000 };
    for fault in degraded.labels() {
        let (title, shown) = (fault.explanation, store.text(&fault.text));
        let has = |card: &Card| card.health.labels().iter().any(|other| other.explanation == title);
        let sign = html! { <span class="card-skew">{ shown }</span> };
        entries.push(entry(Rendering::Elements(sign), store.word(title), observed.cards().any(has)));
    }
    entries
}

/// Returns the symbols that few protocols use, but only if they are currently visible.
fn optional_entries(store: &Store, observed: &Observed) -> Vec<Entry> {
    let bar = observed.cards().find_map(|card| card.gauge.as_ref()).map(|bar| {
        let description = Text::key("legend.gauge").with("says", Arg::Text(Box::new(bar.says.clone())));
        (gauge(store, bar, Some("tone-neutral")), store.text(&description))
    });
    let mut strips = observed.cards().filter_map(|card| card.strip.as_ref());
    let cells =
        strips.find_map(|strip| Some((cell(store, strip.cells.first()?), store.word(strip.holds.description_key()?))));
    let has_ring = observed.scenes.iter().any(|scene| scene.key_ring.is_some());
    let ring = has_ring
        .then(|| (link_sign(&KeyRingGeometry::sample(LINK_ENDS.0, LINK_ENDS.1)), store.word("legend.key-ring")));
    [bar, cells, ring]
        .into_iter()
        .flatten()
        .map(|(sign, description)| entry(Rendering::Elements(sign), description, true))
        .collect()
}

fn log_entries(store: &Store, observed: &Observed) -> Vec<Entry> {
    let cells = || observed.cards().filter_map(Card::log).flat_map(|strip| &strip.cells);
    let explain = |(class_names, word): &(&'static str, &'static str)| {
        let is_visible = cells().any(|cell| {
            let is_open = class_names.contains("cell-open");
            is_open != cell.committed && class_names.contains("cell-applied") == cell.applied
        });
        entry(Rendering::Elements(html! { <span class={*class_names}></span> }), store.word(word), is_visible)
    };
    legend(observed.kind).iter().map(explain).collect()
}

fn link_sign(shapes: &[Shape]) -> Html {
    html! { <svg class="legend-line" viewBox="0 0 44 20">{ for shapes.iter().map(shape) }</svg> }
}

fn network_entries(store: &Store, observed: &Observed) -> Vec<Entry> {
    let any = |predicate: fn(&Scene) -> bool| observed.scenes.iter().any(|scene| predicate(scene));
    let line = |kind: LinkKind, word: &'static str, is_visible: bool| {
        entry(Rendering::Elements(link_sign(&kind.sample(LINK_ENDS.0, LINK_ENDS.1))), store.word(word), is_visible)
    };
    // Most protocols define no neighbour links.
    let links = any(|scene| !scene.links.is_empty()).then(|| line(LinkKind::Neighbours, "legend.links", true));
    let faults = [
        line(LinkKind::Partition, "legend.wall", any(|scene| !scene.groups.is_empty())),
        line(LinkKind::Cut, "legend.cut", any(|scene| !scene.cuts.is_empty())),
        line(LinkKind::Flapping, "legend.flapping", any(|scene| !scene.flapping.is_empty())),
        line(LinkKind::Late, "legend.late", any(|scene| !scene.late.is_empty())),
    ];
    links.into_iter().chain(faults).collect()
}

fn client_entries(store: &Store, observed: &Observed) -> Vec<Entry> {
    let operations = || observed.scenes.iter().flat_map(|scene| &scene.clients).flat_map(|client| &client.operations);
    let states = [
        (OperationState::Pending, "legend.pending"),
        (OperationState::Ok, "legend.ok"),
        (OperationState::Failed, "legend.failed"),
        (OperationState::Unknown, "legend.unknown"),
    ];
    let explain = |(state, word): (OperationState, &'static str)| {
        let sign = html! { <span class={classes!("operation", state_class(state))}><span class="operation-mark">{ mark(state) }</span></span> };
        entry(Rendering::Elements(sign), store.word(word), operations().any(|operation| operation.state == state))
    };
    states.into_iter().map(explain).collect()
}

fn timeline_entries(store: &Store, observed: &Observed) -> Vec<Entry> {
    let kinds = [
        MarkKind::Leader,
        MarkKind::Commit,
        MarkKind::Fault,
        MarkKind::Network,
        MarkKind::Client,
        MarkKind::Finding,
        MarkKind::Loss,
        MarkKind::Milestone,
    ];
    let explain = |kind: MarkKind| {
        let (class_names, outline, word) = mark_style(kind);
        let sign = html! { <span class={classes!("mark", "legend-mark", class_names)}>{ icons::shape("mark-shape", outline) }</span> };
        entry(Rendering::Elements(sign), store.word(word), observed.marks.iter().any(|mark| mark.kind == kind))
    };
    let count = store.text(&Text::key("timeline.plus").with("count", Arg::Number(2)));
    let more = entry(Rendering::Elements(count.into()), store.word("legend.more-marks"), observed.marks.len() > 1);
    kinds.into_iter().map(explain).chain([more]).collect()
}
