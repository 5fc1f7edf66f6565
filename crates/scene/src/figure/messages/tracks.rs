//! Gives each message its route, its prominence and the position of its glyph.

use super::MessageContext;
use crate::diagram::Role;
use crate::figure::canvas::mentions;
use crate::figure::{PartitionLine, ROUTE_LENGTH_MIN};
use crate::layout::{Point, on_circle};
use crate::{Delivery, Fate, Flight, Message, Rect, Route, Tone};
use consistory_kernel::{MessageId, ProcessId, Time};

/// The radius of a glyph without a letter, in unscaled CSS pixels.
const DOT: f64 = 4.0;
/// With more prominent messages than this in flight, their glyphs are dots.
const LETTERS_MAX: usize = 14;
/// The part of its route at which a glyph starts, where the routes of a broadcast have already parted.
const START: f64 = 0.2;
/// The number of places along its route that a glyph tries in a still picture.
const PLACES: u32 = 40;
/// How far from its route a dot may stand, in its radii.
const ASIDE_MAX: u32 = 8;

/// What a diagram decides about the routes of messages, in its own units.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Paths {
    pub(crate) carriers: Vec<Carrier>,
    /// Each role with the box of its element.
    pub(crate) roles: Vec<(Role, Rect)>,
    /// The processes of a space-time diagram, which itself draws the messages between them that matter.
    pub(crate) lanes: Vec<ProcessId>,
}

/// An arrow of the diagram on which messages travel.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Carrier {
    pub(crate) carries: Carried,
    pub(crate) curve: [Point; 4],
    /// Whether the arrow's own label says what the message is.
    pub(crate) is_labelled: bool,
}

/// The messages that travel on a [`Carrier`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Carried {
    One(MessageId),
    /// All from one process to another.
    Link(ProcessId, ProcessId),
}

/// The way of one message across the figure.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Track {
    /// The message.
    pub message: Message,
    /// Its route, from the sender to the tip of the arrowhead.
    pub route: Route,
    /// Whether it recedes behind the others: it has a faint arrow and no label.
    pub is_background: bool,
    /// Whether its glyph is a dot without a letter.
    pub is_dot: bool,
    carrier: Option<Carrier>,
    pub(super) name: String,
    pub(super) label: String,
    /// The radius of its glyph with a letter, and as a dot.
    radii: (f64, f64),
    /// The parts of the route at which the glyph starts and ends.
    span: (f64, f64),
    /// Where a dot stands in a still picture if its route has no room for it.
    aside: Option<Point>,
    /// The part of the route at which the message is lost, or will be.
    pub(super) loss: Option<f64>,
}

impl Track {
    /// Returns whether the diagram draws its arrow.
    pub fn is_carried(&self) -> bool {
        self.carrier.is_some()
    }

    /// Returns whether the diagram also labels that arrow.
    pub fn is_labelled_by_diagram(&self) -> bool {
        self.carrier.as_ref().is_some_and(|carrier| carrier.is_labelled)
    }

    /// Returns the position of the glyph when the message has covered a fraction of its way.
    pub fn position(&self, progress: f64) -> Point {
        self.aside.unwrap_or_else(|| self.route.at(self.part(progress)))
    }

    /// Returns the radius of the glyph.
    pub fn radius(&self) -> f64 {
        if self.is_dot { self.radii.1 } else { self.radii.0 }
    }

    /// Returns the box of the glyph at a time, or `None` if the flight has ended.
    pub fn glyph(&self, time: Time) -> Option<Rect> {
        self.is_pending().then(|| Rect::square(self.position(self.message.flight.progress(time)), self.radius()))
    }

    fn part(&self, progress: f64) -> f64 {
        self.span.0 + (self.span.1 - self.span.0) * progress
    }

    pub(super) fn is_pending(&self) -> bool {
        self.message.delivery == Delivery::Pending
    }

    /// Returns the tone of the arrow and the label.
    pub(super) fn tone(&self) -> Tone {
        match self.message.delivery {
            Delivery::Pending => self.message.flight.tone,
            Delivery::Lost => Tone::Bad,
            Delivery::Arrived => Tone::Muted,
        }
    }

    fn new(message: &Message, cx: &MessageContext<'_>) -> Option<Self> {
        let (flight, layout, paths) = (&message.flight, cx.layout, &cx.diagram.paths);
        let (name, label) = ((cx.translate)(&flight.name), (cx.translate)(&message.label));
        let keys = [Carried::One(flight.id), Carried::Link(flight.from, flight.to)];
        let carrier = paths.carriers.iter().rfind(|carrier| keys.contains(&carrier.carries));
        let route_of = |carrier: &Carrier| Route::along(carrier.curve).scaled(cx.diagram.scale);
        let carrier = carrier.filter(|carrier| route_of(carrier).extent() >= ROUTE_LENGTH_MIN * layout.scale);
        let is_left_out = carrier.is_none() && [flight.from, flight.to].iter().all(|id| paths.lanes.contains(id));
        if is_left_out && message.delivery != Delivery::Pending {
            return None;
        }
        let route = match carrier {
            Some(carrier) => route_of(carrier),
            None => own_route(flight, &name, cx)?,
        };
        let is_held = matches!(flight.fate, Fate::Held { .. });
        let is_routine = carrier.is_none() && (message.is_routine || is_left_out) && !is_held;
        // The glyph stops short of the arrowhead.
        let end = (1.0 - 1.8 * layout.glyph() / route.length().max(1.0)).max(0.5);
        let (mut span, mut loss) = ((START, end), None);
        if matches!(flight.fate, Fate::Doomed { .. }) {
            let progress = flight.progress(Time::MAX).max(0.01);
            let part = crossing(&route, cx.partition).unwrap_or(START + (end - START) * progress);
            let start = START.min(part / 2.0);
            (span, loss) = ((start, start + (part - start) / progress), Some(part));
        }
        Some(Self {
            message: message.clone(),
            route,
            is_background: is_routine && !mentions(cx.caption, label.split('(').next().unwrap_or_default()),
            carrier: carrier.cloned(),
            is_dot: false,
            name,
            label,
            radii: (layout.glyph(), DOT * layout.scale),
            span,
            aside: None,
            loss,
        })
    }
}

/// Returns the first part of a route that touches a partition line.
fn crossing(route: &Route, lines: &[PartitionLine]) -> Option<f64> {
    let reach = (route.length() / f64::from(2 * PLACES)).max(DOT);
    (0..=PLACES).map(|step| f64::from(step) / f64::from(PLACES)).find(|part| {
        let near = Rect::square(route.at(*part), reach);
        lines.iter().flat_map(|line| &line.points).any(|point| near.gap(Rect::square(*point, 0.0)) <= 0.0)
    })
}

/// Returns the route of a message that no arrow of the diagram carries.
fn own_route(flight: &Flight, name: &str, cx: &MessageContext<'_>) -> Option<Route> {
    let is_client = |id| cx.layout.clients.iter().any(|(client, _)| *client == id);
    let element = |is_own: &dyn Fn(&Role) -> bool| {
        cx.diagram
            .paths
            .roles
            .iter()
            .find(|(role, _)| is_own(role))
            .map(|(_, rect)| rect.scaled(cx.diagram.scale).into())
    };
    let from = element(&|role| role.process == flight.from && (role.sends.contains(&name) || is_client(flight.to)));
    let to = element(&|role| role.process == flight.to && (role.receives.contains(&name) || is_client(flight.from)));
    if from.is_none() && to.is_none() {
        return cx.layout.route(flight.from, flight.to).copied();
    }
    Some(cx.layout.router.route(from.or(cx.layout.port(flight.from))?, to.or(cx.layout.port(flight.to))?))
}

/// Returns the tracks of messages, the most prominent first.
pub(super) fn of(messages: &[Message], cx: &MessageContext<'_>) -> Vec<Track> {
    let mut tracks: Vec<Track> = messages.iter().filter_map(|message| Track::new(message, cx)).collect();
    // Routine traffic recedes only behind something else.
    if tracks.iter().all(|track| track.is_background) {
        for track in &mut tracks {
            track.is_background = false;
        }
    }
    tracks.retain(|track| track.is_pending() || !track.is_background);
    let is_busy = tracks.iter().filter(|track| track.is_pending() && !track.is_background).count() > LETTERS_MAX;
    for track in &mut tracks {
        track.is_dot = is_busy || track.is_background;
    }
    tracks.sort_by_key(|track| (track.is_background, track.message.delivery));
    tracks
}

/// Moves each glyph to the nearest place on its route at which it covers no text and no other glyph. If there is none,
/// the glyph becomes a dot. Dots may touch each other, and stand beside a route that is full.
pub(super) fn settle(tracks: &mut [Track], time: Time, texts: &[Rect]) {
    let mut taken = texts.to_vec();
    for is_dot in [false, true] {
        for track in tracks.iter_mut().filter(|track| track.is_pending() && track.is_dot == is_dot) {
            let exact = track.part(track.message.flight.progress(time));
            let shifts = (0..=PLACES).map(|step| f64::from(step) / f64::from(PLACES));
            let mut parts = shifts.flat_map(|shift| [exact + shift, exact - shift]);
            let range = 0.0..=if is_dot { 1.0 } else { track.loss.unwrap_or(track.span.1) };
            let glyph = |part: f64| Rect::square(track.route.at(part), track.radius());
            match parts.find(|part| range.contains(part) && glyph(*part).is_clear_of(&taken, 0.5)) {
                Some(part) => {
                    taken.extend((!is_dot).then(|| glyph(part)));
                    track.span = (part, part);
                }
                None if is_dot => {
                    let at = track.route.at(exact);
                    let around = |steps: u32| {
                        (0..PLACES).map(move |turn| (f64::from(steps), on_circle(f64::from(turn) / f64::from(PLACES))))
                    };
                    let mut places = (1..=ASIDE_MAX).flat_map(around).map(|(steps, direction)| Point {
                        x: at.x + direction.x * steps * track.radius(),
                        y: at.y + direction.y * steps * track.radius(),
                    });
                    track.aside = places.find(|place| Rect::square(*place, track.radius()).is_clear_of(&taken, 0.5));
                }
                None => track.is_dot = true,
            }
        }
    }
}
