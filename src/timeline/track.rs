//! The track: the term bands, the steps, the marks and the playhead, and on request the axis.

use super::layout::{
    NARRATED_SPAN_MIN, SPAN_MIN, cluster, dots, is_trouble, percent, scaled_position, span, ticks, x_of,
};
use super::marks::{marks, symbols};
use super::scrubber::{Drag, scrubber};
use crate::i18n::{number, text_width};
use crate::store::Store;
use crate::store::pace::shows_steps;
use crate::ui::elements::tone_class;
use crate::ui::hooks::{Watch, use_font_scale, use_revision, use_size, use_store};
use crate::ui::lazy::{LazyId, lazy};
use consistory_kernel::{MS, Time};
use consistory_scene::TimelineView;
use consistory_session::Topics;
use std::rc::Rc;
use yew::prelude::*;

/// The width of a character in a band's label, in pixels.
const CHARACTER_PX: u32 = 8;
/// Narrower bands would be invisible, and are not drawn.
const BAND_MIN_PX: u32 = 1;
/// A run with more bands than fit at this width shows only one per such width.
const CROWDED_BAND_PX: u32 = 8;

/// Converts a width to pixels at the default font size: a larger font leaves room for fewer labels.
fn unscaled_width(width: i32, font_scale: f64) -> u32 {
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a track is never wider than a window")]
    let width = (f64::from(width) / font_scale) as u32;
    width
}

/// Returns the virtual time that the track covers, for a run that has been simulated up to `until`.
pub(crate) fn track_span(store: &Store, until: Time) -> Time {
    let is_on_script = store.read(|session| session.step_count() > 0 && session.interrupted_at().is_none());
    span(store.clock().pace().horizon(until), if is_on_script { NARRATED_SPAN_MIN } else { SPAN_MIN })
}

/// Returns the times of the written and the generated steps on a track that covers `span`.
fn step_times(store: &Store, span: Time) -> Rc<[Time]> {
    let mut times = Vec::new();
    if shows_steps(store) && store.read(|session| session.step_count()) > 0 {
        let walkthrough = store.read(|session| session.story());
        let end = store.read(|session| session.interrupted_at());
        times.extend(walkthrough.lines.iter().map(|line| line.time).filter(|time| end.is_none_or(|end| *time < end)));
    }
    store.read_generated(|steps| {
        // The generated steps include the user's captions among them.
        times.retain(|time| steps.first().is_none_or(|first| *time < first.time));
        let moments = steps.chunk_by(|one, other| one.time == other.time).map(|steps| steps[0].time);
        times.extend(moments.filter(|time| *time <= span));
    });
    times.into()
}

/// What the track shows in a node's view, in place of the run's marks and steps.
#[derive(PartialEq)]
pub(crate) struct NodeTrack {
    pub(crate) timeline: TimelineView,
    /// The times of the dots.
    pub(crate) steps: Rc<[Time]>,
}

/// The properties of [`Track`].
#[derive(PartialEq, Properties)]
pub(crate) struct TrackProps {
    /// Whether the marks for single events are shown.
    pub(crate) has_events: bool,
    #[prop_or_default]
    pub(crate) of_node: Option<Rc<NodeTrack>>,
}

/// The track. It has dots for the walkthrough's steps, or else every notable event and an axis.
#[component]
pub(crate) fn Track(TrackProps { has_events, of_node }: &TrackProps) -> Html {
    let has_events = *has_events;
    let store = &use_store(Watch::topics(Topics::TIMELINE).and_clock().and_view());
    let inner = use_node_ref();
    let size @ (element_width, _) = use_size(&inner);
    let width = unscaled_width(element_width, use_font_scale(size));
    let drag_span = use_state_eq(|| None);
    let drag = use_ref(|| Drag::new(store, drag_span.clone()));

    use_effect_with(store.clone(), {
        let drag = drag.clone();
        move |store| {
            let frames = store.clock().frames.subscribe(move |_| drag.seek());
            move || drop(frames)
        }
    });

    // The cursor moves far more often than the timeline changes: ten times a second, and in every frame of a drag.
    let revision = (use_revision(store, Topics::TIMELINE), of_node.clone());
    let timeline = use_memo(revision.clone(), |_| match of_node {
        Some(track) => track.timeline.clone(),
        None => store.read(|session| session.timeline()),
    });
    let span = drag_span.unwrap_or_else(|| track_span(store, timeline.until));
    let highlighted = store.read_view(|view| view.hovered.or(view.selection));
    let layers = use_memo((revision, span, width, store.language(), highlighted, has_events), |_| {
        let steps = of_node.as_ref().map(|track| track.steps.clone());
        LayerBuilder { store, timeline: &timeline, span, width, has_events, steps }.render()
    });

    html! {
        <div class="track">
            if of_node.is_none() {
                { lazy(LazyId::Curve) }
            }
            <div class="track-inner" ref={&inner}>
                { layers.marks.clone() }
                <div class="rail">{ layers.bands.clone() }{ future(store, span) }</div>
                { layers.guides.clone() }
                { playhead(store, span) }
                { layers.labels.clone() }
                { scrubber(store, &drag, span, &timeline, &layers.steps) }
            </div>
        </div>
    }
}

/// Returns the classes and the style of a line at the cursor.
///
/// During playback the line is positioned ten times a second, and the compositor animates it in between. Setting a
/// style in every frame would take a quarter of the frame's time.
pub(crate) fn cursor(store: &Store, name: &'static str, span: Time) -> (Classes, String) {
    let style =
        format!("transform:translateX({})", percent(scaled_position(store.read(|session| session.now()), span)));
    (classes!(name, store.read_view(|view| view.playing).then_some("playhead-glides")), style)
}

fn playhead(store: &Store, span: Time) -> Html {
    let (class, style) = cursor(store, "playhead", span);
    html! { <div {class} ~style={style} aria-hidden="true"><span class="playhead-knob"></span></div> }
}

/// Renders the cover of the bands after the cursor.
fn future(store: &Store, span: Time) -> Html {
    let (class, style) = cursor(store, "rail-future", span);
    html! { <div {class} ~style={style}></div> }
}

/// The rendered parts of the track that stay the same while only the cursor moves.
struct Layers {
    marks: Html,
    bands: Html,
    /// The axis, or the dots of the steps.
    guides: Html,
    labels: Html,
    /// The times of the dots.
    steps: Rc<[Time]>,
}

/// The inputs for rendering [`Layers`].
struct LayerBuilder<'a> {
    store: &'a Store,
    timeline: &'a TimelineView,
    span: Time,
    width: u32,
    has_events: bool,
    /// The times of the dots, if they are not the walkthrough's steps.
    steps: Option<Rc<[Time]>>,
}

/// The layout of a band, which extends from `left` to `right` in thousandths of a percent.
struct BandLayout {
    tone: &'static str,
    left: u32,
    right: u32,
    label: String,
    /// Whether there is room for the label.
    is_labelled: bool,
}

impl LayerBuilder<'_> {
    fn render(&self) -> Layers {
        let band_layouts = self.band_layouts();
        let bands = html! {
            for (position, layout) in &band_layouts {
                <g key={*position} class={classes!("band", layout.tone)}>
                    <title>{ layout.label.clone() }</title>
                    <rect x={percent(layout.left)} y="0" width={percent(layout.right - layout.left)} height="100%" />
                </g>
            }
        };
        let bands = svg_layer("bands", bands);
        if !self.has_events {
            let troubles: Vec<_> = self.timeline.marks.iter().filter(|mark| is_trouble(mark.kind)).cloned().collect();
            let marks = symbols(&cluster(&troubles, self.span, self.width, |_| String::new()), self.span);
            let steps = self.steps.clone().unwrap_or_else(|| step_times(self.store, self.span));
            let dot = |(time, radius): (Time, u32)| {
                html! { <circle cx={percent(scaled_position(time, self.span))} cy="50%" r={radius.to_string()} /> }
            };
            let guides = svg_layer("step-dots", dots(&steps, self.span, self.width).into_iter().map(dot).collect());
            return Layers { marks, bands, guides, labels: Html::default(), steps };
        }
        let clusters = cluster(&self.timeline.marks, self.span, self.width, |mark| self.store.text(&mark.label));
        let labels = html! {
            for (position, layout) in band_layouts.iter().filter(|(_, layout)| layout.is_labelled) {
                <text key={*position} class={layout.tone} x={percent(layout.left.midpoint(layout.right))} y="50%">
                    { layout.label.clone() }
                </text>
            }
        };
        let axis = ticks(self.span, self.width).into_iter().map(|time| tick(self.store, time, self.span)).collect();
        Layers {
            marks: marks(self.store, &clusters, self.span),
            bands,
            guides: svg_layer("axis", axis),
            labels: svg_layer("band-labels", labels),
            steps: Rc::default(),
        }
    }

    /// Returns the bands that are wide enough to be visible, with their indices.
    fn band_layouts(&self) -> Vec<(usize, BandLayout)> {
        let TimelineView { bands, until, .. } = self.timeline;
        let x_of = |time| x_of(time, self.span, self.width);
        // If there are too many bands, their edges are rounded down to a grid, which leaves at most one band per slot.
        let slots = (self.width / CROWDED_BAND_PX).max(1);
        let grid = if bands.len() > slots as usize { self.span / Time::from(slots) } else { 1 };
        let mut band_layouts = Vec::new();
        for (position, band) in bands.iter().enumerate() {
            // A band ends where the next begins, or at the end of the simulated time.
            let end = bands.get(position + 1).map_or(*until, |next| next.from / grid * grid);
            let start = band.from / grid * grid;
            let pixels = x_of(end).saturating_sub(x_of(start));
            if pixels < BAND_MIN_PX {
                continue;
            }
            let label = band.label.as_ref().map(|label| self.store.text(label)).unwrap_or_default();
            let length = text_width(&label);
            let layout = BandLayout {
                tone: tone_class(band.tone),
                left: scaled_position(start, self.span),
                right: scaled_position(end, self.span),
                label,
                is_labelled: pixels > length * CHARACTER_PX + CHARACTER_PX,
            };
            band_layouts.push((position, layout));
        }
        band_layouts
    }
}

fn tick(store: &Store, time: Time, span: Time) -> Html {
    let x = percent(scaled_position(time, span));
    let class = match time {
        0 => "tick-first",
        _ if time == span => "tick-last",
        _ => "tick-text",
    };
    html! {
        <g key={time} class="tick">
            <line x1={x.clone()} x2={x.clone()} y1="0" y2="4" />
            <text {class} {x} y="1.17em">
                { number(i64::try_from(time / MS).unwrap_or(i64::MAX)) }
                if time == 0 {
                    { " " }{ store.word("timeline.unit") }
                }
            </text>
        </g>
    }
}

/// Renders an SVG layer that spans the track and is hidden from assistive technology.
fn svg_layer(class: &'static str, content: Html) -> Html {
    html! { <svg {class} aria-hidden="true" focusable="false">{ content }</svg> }
}
