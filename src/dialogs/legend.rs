//! The legend, which explains every symbol of the cluster view. Symbols that are currently visible come first.

use crate::cluster::{item, mark, message_symbol, shape};
use crate::panels::matrix::legend;
use crate::store::Store;
use crate::timeline::marks::mark_style;
use crate::ui::elements::tone_class;
use crate::ui::hooks::{Watch, use_store};
use crate::ui::icons;
use consistory_kernel::{MarkKind, ProcessStatus};
use consistory_scene::figure::{Face, Focus, Item, LinkKind, Shape, TimerMark, Variant};
use consistory_scene::layout::Point;
use consistory_scene::{
    Arg, Card, Emphasis, Fate, Flight, Health, KeyRingGeometry, LegendEntry, LogKind, OperationState, Rect, Scene,
    Sign, Text, TimelineMark, Tone, text,
};
use consistory_session::{Session, messages};
use std::rc::Rc;
use yew::prelude::*;

/// A symbol and its meaning.
struct LegendRow {
    symbol: Html,
    /// The symbol's name, if it has one.
    name: Option<String>,
    description: String,
    is_visible: bool,
}

/// Renders either the symbols that are currently visible or the remaining ones.
fn section(store: &Store, groups: &[Group], is_visible: bool) -> Html {
    let lists = groups.iter().map(|group| {
        let entries: Vec<&LegendRow> = group.entries.iter().filter(|entry| entry.is_visible == is_visible).collect();
        if entries.is_empty() {
            return Html::default();
        }
        html! {
            <section class="legend-group" aria-label={store.word(group.title)}>
                <h4>{ store.word(group.title) }</h4>
                <ul class="legend-signs">{ for entries.into_iter().map(line) }</ul>
            </section>
        }
    });
    lists.collect()
}

fn line(entry: &LegendRow) -> Html {
    html! {
        <li>
            <span class="legend-sign" aria-hidden="true">{ entry.symbol.clone() }</span>
            <span>
                if let Some(name) = &entry.name {
                    <strong>{ name.clone() }</strong>{ " " }
                }
                { entry.description.clone() }
            </span>
        </li>
    }
}

/// The legend. It shows the instant at which it was opened, because messages come and go.
#[component]
pub(crate) fn Legend() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let groups = groups(store);
    html! {
        <div class="legend-all">
            <p class="note">{ store.word("legend.intro") }</p>
            <h3 class="panel-title">{ store.word("legend.here") }</h3>
            { section(store, &groups, true) }
            <h3 class="panel-title">{ store.word("legend.rest") }</h3>
            { section(store, &groups, false) }
        </div>
    }
}

/// Related symbols under a heading.
struct Group {
    title: &'static str,
    entries: Vec<LegendRow>,
}

/// The ends of a sample link.
const LINK_START: Point = Point { x: 4.0, y: 10.0 };
const LINK_END: Point = Point { x: 40.0, y: 10.0 };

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

    fn cards(&self) -> impl Iterator<Item = &Card> {
        self.scenes.iter().flat_map(|scene| &scene.cards)
    }

    fn flights(&self) -> impl Iterator<Item = &Flight> {
        self.scenes.iter().flat_map(|scene| &scene.flights)
    }
}

/// Returns all symbols of the run, grouped by subject.
fn groups(store: &Store) -> Vec<Group> {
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

fn entry(symbol: Html, description: String, is_visible: bool) -> LegendRow {
    LegendRow { symbol, name: None, description, is_visible }
}

fn message_entries(store: &Store, observed: &Observed) -> Vec<LegendRow> {
    let explain = |sign: &LegendEntry| {
        let in_flight = observed.flights().find(|flight| flight.name == sign.name);
        LegendRow {
            symbol: message_symbol(in_flight.map_or(sign.tone, |flight| flight.tone), sign.filled, Sign::None),
            name: Some(store.text(&sign.name)),
            description: store.text(&sign.says),
            is_visible: in_flight.is_some(),
        }
    };
    let mut entries: Vec<LegendRow> = observed.signs.iter().map(explain).collect();
    let is_held = observed.flights().any(|flight| matches!(flight.fate, Fate::Held { .. }));
    let is_doomed = observed.flights().any(|flight| matches!(flight.fate, Fate::Doomed { .. }));
    let dot = html! { <span class="token token-dot tone-neutral"></span> };
    entries.push(entry(dot, store.word("legend.dot"), observed.flights().next().is_some()));
    let held = html! { <span class="token token-held tone-neutral"></span> };
    entries.push(entry(held, store.word("legend.held"), is_held));
    let lost = html! { <span class="token token-hollow token-lost tone-bad">{ "×" }</span> };
    entries.push(entry(lost, store.word("legend.lost"), is_doomed));
    entries
}

/// Renders the first item of a card's face that `is_wanted`.
fn part(store: &Store, card: &Card, variant: Variant, is_wanted: impl Fn(&Item) -> bool) -> Option<Html> {
    let (width, height) = if variant == Variant::Name { (52.0, 24.0) } else { variant.card_size() };
    let face = Face::of_card(card, Rect::from_top_left(0.0, 0.0, width, height), variant, &|text| store.text(text));
    let found = face.drawing.items.iter().find(|item| is_wanted(item))?;
    let bounds = found.bounds;
    let view_box = format!("{:.1} {:.1} {:.1} {:.1}", bounds.left(), bounds.top(), bounds.width, bounds.height);
    let width = format!("{:.0}", bounds.width);
    Some(html! { <svg class="legend-part" viewBox={view_box} {width}>{ item(found, false, None) }</svg> })
}

/// Renders the background and the border of a card.
fn border(store: &Store, card: &Card) -> Html {
    part(store, card, Variant::Name, |_| true).unwrap_or_default()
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

fn node_entries(store: &Store, observed: &Observed) -> Vec<LegendRow> {
    let borders = [
        (Emphasis::Plain, "legend.border-plain", "legend.role-plain"),
        (Emphasis::Tentative, "legend.border-tentative", "legend.role-tentative"),
        (Emphasis::Strong, "legend.border-strong", "legend.role-strong"),
    ];
    // Fills a description with the names on the current cards, or with a protocol-independent term if there are none.
    // Also returns whether there are any.
    let describe = |key, placeholder, names: String, fallback| {
        let shown = if names.is_empty() { store.word(fallback) } else { names.clone() };
        (store.text(&Text::key(key).with(placeholder, Arg::Plain(shown))), !names.is_empty())
    };
    let mut entries = Vec::new();
    for (emphasis, key, fallback) in borders {
        let with_role = observed.cards().filter(|card| card.emphasis == emphasis && card.status == ProcessStatus::Up);
        let (description, is_visible) =
            describe(key, "roles", join_distinct(store, with_role.map(|card| card.role.clone())), fallback);
        entries.push(entry(border(store, &Card { emphasis, ..Card::default() }), description, is_visible));
    }
    let tinted = observed.cards().find(|card| !store.text(&card.badge).is_empty());
    let (badge, tone) = tinted.map_or((String::new(), Tone::Epoch(1)), |card| (store.text(&card.badge), card.tone));
    let shown = if badge.is_empty() { "1".to_owned() } else { badge.clone() };
    let badge_html = html! { <span class={classes!("legend-tone", tone_class(tone))}>{ shown }</span> };
    entries.push(entry(badge_html, store.word("legend.tint"), !badge.is_empty()));
    let timers = observed.cards().filter_map(|card| card.timer.as_ref()).map(|timer| timer.name.clone());
    let (description, is_visible) =
        describe("legend.timer", "timers", join_distinct(store, timers), "legend.timer-any");
    let timer = TimerMark::new(Rect::from_top_left(15.0, 3.0, 14.0, 14.0), tone).shape(0.7);
    entries.push(entry(link_sign(&[timer]), description, is_visible));
    let dots = html! { <span class="legend-tone tone-neutral">{ "●●○" }</span> };
    entries.push(entry(dots, store.word("legend.dots"), observed.cards().any(|card| card.dots.is_some())));
    entries.extend(optional_entries(store, observed));
    for (status, word) in [
        (ProcessStatus::Crashed, "legend.crashed"),
        (ProcessStatus::Paused, "legend.paused"),
        (ProcessStatus::Absent, "legend.absent"),
    ] {
        let is_visible = observed.cards().any(|card| card.status == status);
        // Only protocols with dynamic membership have absent nodes.
        if status == ProcessStatus::Absent && !observed.scenes.iter().any(|scene| scene.is_open) {
            continue;
        }
        entries.push(entry(border(store, &Card { status, ..Card::default() }), store.word(word), is_visible));
    }
    let dimmed = html! { <span ~style={format!("opacity:{}", Focus::DIMMED_OPACITY)}>{ border(store, &Card { emphasis: Emphasis::Strong, ..Card::default() }) }</span> };
    entries.push(entry(dimmed, store.word("legend.dimmed"), store.read(|session| session.is_at_step())));
    let selected = html! { <span class="card-selected">{ border(store, &Card::default()) }</span> };
    entries.push(entry(selected, store.word("legend.selected"), store.read_view(|view| view.selection).is_some()));
    let degraded = Health { skew_ppm: 100_000, jumped: 10_000, slow: 10_000, slow_disk: 10_000 };
    for fault in degraded.labels() {
        let title = fault.explanation;
        let shown = store.text(&fault.text);
        let has_fault = |card: &Card| card.health.labels().iter().any(|other| other.explanation == title);
        let sign = html! { <span class="legend-tone tone-bad">{ shown }</span> };
        entries.push(entry(sign, store.word(title), observed.cards().any(has_fault)));
    }
    entries
}

/// Returns the symbols that few protocols use, but only if they are currently visible.
fn optional_entries(store: &Store, observed: &Observed) -> Vec<LegendRow> {
    let bar = observed.cards().find_map(|card| {
        let description = text!("legend.gauge", says = card.gauge.as_ref()?.says.clone());
        Some((part(store, card, Variant::Mini, |item| item.key == "gauge")?, store.text(&description)))
    });
    let cells = observed.cards().find_map(|card| {
        let description = store.word(card.strip.as_ref()?.holds.description_key()?);
        Some((part(store, card, Variant::Full, |item| item.key.starts_with("cell/"))?, description))
    });
    let has_ring = observed.scenes.iter().any(|scene| scene.key_ring.is_some());
    let ring =
        has_ring.then(|| (link_sign(&KeyRingGeometry::sample(LINK_START, LINK_END)), store.word("legend.key-ring")));
    [bar, cells, ring].into_iter().flatten().map(|(sign, description)| entry(sign, description, true)).collect()
}

fn log_entries(store: &Store, observed: &Observed) -> Vec<LegendRow> {
    let cells = || observed.cards().filter_map(Card::log).flat_map(|strip| &strip.cells);
    let explain = |(class_names, word): &(&'static str, &'static str)| {
        let is_visible = cells().any(|cell| {
            let is_open = class_names.contains("cell-open");
            is_open != cell.committed && class_names.contains("cell-applied") == cell.applied
        });
        entry(html! { <span class={*class_names}></span> }, store.word(word), is_visible)
    };
    legend(observed.kind).iter().map(explain).collect()
}

fn link_sign(shapes: &[Shape]) -> Html {
    html! { <svg class="legend-line" viewBox="0 0 44 20">{ for shapes.iter().map(shape) }</svg> }
}

fn network_entries(store: &Store, observed: &Observed) -> Vec<LegendRow> {
    let any = |predicate: fn(&Scene) -> bool| observed.scenes.iter().any(|scene| predicate(scene));
    let line = |kind: LinkKind, word: &'static str, is_visible: bool| {
        entry(link_sign(&kind.sample(LINK_START, LINK_END)), store.word(word), is_visible)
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

fn client_entries(store: &Store, observed: &Observed) -> Vec<LegendRow> {
    let operations = || observed.scenes.iter().flat_map(|scene| &scene.clients).flat_map(|client| &client.operations);
    let states = [
        (OperationState::Pending, Tone::Client, "legend.pending"),
        (OperationState::Ok, Tone::Good, "legend.ok"),
        (OperationState::Failed, Tone::Bad, "legend.failed"),
        (OperationState::Unknown, Tone::Warning, "legend.unknown"),
    ];
    let explain = |(state, tone, word): (OperationState, Tone, &'static str)| {
        let sign = html! { <span class={classes!("legend-tone", tone_class(tone))}>{ mark(state) }</span> };
        entry(sign, store.word(word), operations().any(|operation| operation.state == state))
    };
    states.into_iter().map(explain).collect()
}

fn timeline_entries(store: &Store, observed: &Observed) -> Vec<LegendRow> {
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
        entry(sign, store.word(word), observed.marks.iter().any(|mark| mark.kind == kind))
    };
    let count = store.text(&text!("timeline.plus", count = Arg::Number(2)));
    let more = entry(count.into(), store.word("legend.more-marks"), observed.marks.len() > 1);
    kinds.into_iter().map(explain).chain([more]).collect()
}
