//! Gives each message its route and its prominence, and says where it is at a time.

use super::MessageContext;
use super::tokens::{self, Token};
use crate::diagram::Role;
use crate::diagram::routing::ROUTE_LENGTH_MIN;
use crate::diagram::routing::{Carried, Carrier};
use crate::figure::{Drawing, PartitionLine};
use crate::graphics::scale::{TOLERANCE, symbol};
use crate::graphics::{Path, mentions};
use crate::layout::Point;
use crate::{Delivery, Fate, Flight, Message, Rect, Route, Tone};
use consistory_kernel::{ProcessId, Time};

/// The radius of a dot, in unscaled CSS pixels.
pub(super) const DOT: f64 = symbol::DOT;
/// With more prominent messages than this in flight, only the first of each kind has a label during playback.
const MOVING_LABELS_MAX: usize = 14;
/// The part of its route at which a message starts, where the routes of a broadcast have already parted.
const START: f64 = 0.15;
/// The number of points at which a route is tested against a partition line.
const SAMPLES: u32 = 80;
/// The greatest part of the view's width that a moving label takes.
const LABEL_WIDTH_MAX: f64 = 0.5;

/// An interval of a route, in parts from 0 to 1.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Span {
    pub(super) start: f64,
    pub(super) end: f64,
}

impl Span {
    pub(super) const WHOLE: Self = Self { start: 0.0, end: 1.0 };
}

/// How a message moves along its route.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Motion {
    pub(super) path: Path,
    /// The part that is drawn as an arrow.
    pub(super) arrow: Span,
    /// The part along which the message moves.
    pub(super) travel: Span,
    /// The part at which it ends if it is lost on arrival.
    pub(super) stop: f64,
    /// The part at which it slows down halfway through its flight, and stands in a still picture.
    pub(super) rest: Option<f64>,
}

impl Motion {
    /// Returns the part of the route that is reached after a fraction of the flight.
    pub(super) fn part(self, progress: f64) -> f64 {
        let Span { start, end } = self.travel;
        let Some(rest) = self.rest else { return start + (end - start) * progress };
        let away = 2.0 * progress - 1.0;
        rest + (if away < 0.0 { rest - start } else { end - rest }) * (0.9 * away * away + 0.1) * away
    }

    /// Keeps a label of this size off the cards at both ends, as far as the route's length allows.
    fn clear_ends(&mut self, label: Rect) {
        let length = self.path.length().max(1.0);
        let reach = |near: f64, end: f64| {
            let from = self.path.at(end);
            let edge = Rect { centre: from, ..label }.edge_toward(from.toward(self.path.at(near), 1_000.0));
            from.distance(edge) / length
        };
        self.travel = Span {
            start: reach(0.1, 0.0).clamp(START, 0.42),
            end: (0.95 - reach(0.9, 1.0)).clamp(0.58, self.travel.end.max(0.58)),
        };
    }
}

/// The way of one message across the figure.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Track {
    /// The message.
    pub message: Message,
    /// Its route, from the sender to the receiver. That of a way with corners is a curve with the same ends.
    pub route: Route,
    /// Whether it recedes behind the others: it has a faint arrow and no label.
    pub is_background: bool,
    /// Whether it is a dot, instead of its label.
    pub is_dot: bool,
    /// Whether even its dot is left out: standing still and without an arrow, it would mean nothing.
    pub(super) is_hidden: bool,
    carrier: Option<Carrier>,
    pub(super) name: String,
    pub(super) label: String,
    pub(super) motion: Motion,
    pub(super) token: Option<Token>,
    dot_radius: f64,
    /// Where it stands in a still picture.
    pub(super) place: Option<Point>,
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

    /// Returns the message's position when it has covered a fraction of its way.
    pub fn position(&self, progress: f64) -> Point {
        if let Some(place) = self.place {
            return place;
        }
        // A message that will be lost gets to the cross at that moment.
        let life = if self.loss.is_some() { self.message.flight.progress(Time::MAX).max(TOLERANCE) } else { 1.0 };
        self.motion.path.at(self.motion.part((progress / life).min(1.0)))
    }

    /// Returns the radius of its dot, or half the height of its label.
    pub fn radius(&self) -> f64 {
        self.token.as_ref().map_or(self.dot_radius, |token| token.bounds.height / 2.0)
    }

    /// Returns the box of its label or its dot at a time, or `None` if the flight has ended.
    pub fn glyph(&self, time: Time) -> Option<Rect> {
        let position = self.position(self.message.flight.progress(time));
        let bounds = self.token.as_ref().map_or(self.dot(), |token| token.bounds);
        self.is_pending().then(|| bounds.translated(position))
    }

    /// Returns its label relative to its position, unless it is always a dot.
    pub fn token(&self) -> Option<&Drawing> {
        self.token.as_ref().map(|token| &token.drawing)
    }

    /// Returns its colour.
    pub fn tone(&self) -> Tone {
        match self.message.delivery {
            Delivery::Pending => self.message.tone(),
            Delivery::Lost => Tone::Bad,
            Delivery::Arrived => Tone::Muted,
        }
    }

    /// Returns the box of its dot, relative to its position.
    pub(super) fn dot(&self) -> Rect {
        Rect::square(Point::default(), self.dot_radius)
    }

    pub(super) fn is_pending(&self) -> bool {
        self.message.delivery == Delivery::Pending
    }

    pub(super) fn has_entries(&self) -> bool {
        self.message.content.as_ref().is_some_and(|content| !content.entries.is_empty())
    }

    pub(super) fn wants_label(&self) -> bool {
        !self.is_background && !self.is_labelled_by_diagram() && (self.is_pending() || !self.has_entries())
    }

    /// Creates the track of a message. With `shows_routine`, no message recedes for being routine.
    fn new(message: &Message, shows_routine: bool, cx: &MessageContext<'_>) -> Option<Self> {
        let flight = &message.flight;
        let layout = cx.layout;
        let routing = &cx.diagram.routing;
        let name = (cx.translate)(&flight.name);
        let label = (cx.translate)(&message.label);
        let keys = [Carried::One(flight.id), Carried::Link(flight.from, flight.to)];
        let carrier = routing.carriers.iter().rfind(|carrier| keys.contains(&carrier.carries));
        let route_of = |carrier: &Carrier| Route::along(carrier.curve).scaled(cx.diagram.scale);
        let carrier = carrier.filter(|carrier| route_of(carrier).extent() >= ROUTE_LENGTH_MIN * layout.scale);
        let along_time = routing.along_time.iter().find(|(id, _)| *id == flight.id).map(|(_, [sent, received])| {
            let path = Path::Curve(Route::straight(*sent, *received).scaled(cx.diagram.scale));
            Motion { path, arrow: Span::WHOLE, travel: Span::WHOLE, stop: 1.0, rest: None }
        });
        let is_left_out = carrier.is_none()
            && along_time.is_none()
            && [flight.from, flight.to].iter().all(|id| routing.lanes.contains(id));
        if is_left_out && message.delivery != Delivery::Pending {
            return None;
        }
        let is_held = matches!(flight.fate, Fate::Held { .. });
        let is_routine = carrier.is_none() && (message.is_routine || is_left_out) && !is_held && !shows_routine;
        let is_receding = routing.receding.contains(&flight.id) && !is_held && !shows_routine;
        let featured = routing.featured.iter().find(|(ends, _)| *ends == [flight.from, flight.to]);
        let featured = featured.map(|(_, curve)| Route::along(*curve).scaled(cx.diagram.scale));
        let is_background = is_receding || is_routine && featured.is_none() && !is_named(&label, cx);
        let along_route = || {
            let route = carrier
                .map(route_of)
                .or(featured.filter(|route| route.extent() >= ROUTE_LENGTH_MIN * layout.scale))
                .or_else(|| toward_partition(flight, cx))
                .or_else(|| own_route(flight, &name, cx))?;
            // A dot stops short of the arrowhead.
            let end = (1.0 - 1.4 * layout.glyph() / route.length().max(1.0)).max(0.5);
            Some(Motion {
                path: Path::Curve(route),
                arrow: Span::WHOLE,
                travel: Span { start: START, end },
                stop: 1.0,
                rest: None,
            })
        };
        let in_column = routing.columns.as_ref().and_then(|columns| columns.motion(message, is_background, layout));
        let mut motion = in_column.or(along_time).or_else(along_route)?;
        let loss = matches!(flight.fate, Fate::Doomed { .. }).then(|| {
            let on_the_way =
                if motion.rest.is_some() { motion.stop } else { motion.part(flight.progress(Time::MAX)).max(0.5) };
            crossing(&motion.path, cx.partition).unwrap_or(on_the_way)
        });
        let is_futile = message.delivery == Delivery::Pending && routing.crashed.contains(&flight.to) && !is_background;
        let loss = loss.or(is_futile.then_some(motion.stop));
        if let Some(loss) = loss {
            motion.travel = Span { start: motion.travel.start.min(loss / 2.0), end: loss };
            motion.rest = motion.rest.filter(|rest| *rest < loss);
        }
        Some(Self {
            message: message.clone(),
            route: motion.path.route(),
            is_background,
            is_dot: true,
            is_hidden: is_receding && cx.paused_at.is_some() && !cx.caption.is_empty(),
            carrier: carrier.cloned(),
            name,
            label,
            motion,
            token: None,
            dot_radius: layout.scale * if is_background { DOT } else { DOT + 1.0 },
            place: None,
            loss,
        })
    }
}

/// Returns whether the caption names a message by the first word of its label.
fn is_named(label: &str, cx: &MessageContext<'_>) -> bool {
    mentions(cx.caption, label.split([' ', '(']).next().unwrap_or_default())
}

/// Makes the messages between two rows dots on the arrow of the kind that the caption names. Their labels would share a column.
fn follow_named(tracks: &mut [Track], cx: &MessageContext<'_>) {
    let link = |track: &Track| (track.message.flight.from, track.message.flight.to, track.message.delivery);
    let is_discussed = |track: &Track| mentions(cx.caption, &track.name) || is_named(&track.label, cx);
    for index in 0..tracks.len() {
        let own = &tracks[index];
        let named =
            tracks.iter().find(|other| link(other) == link(own) && other.loss == own.loss && is_discussed(other));
        let Some(motion) = named.filter(|_| !is_discussed(own)).map(|named| named.motion) else { continue };
        let track = &mut tracks[index];
        track.motion = Motion { rest: Some(motion.arrow.start), ..motion };
        track.route = motion.path.route();
        track.is_background = true;
        track.dot_radius = cx.layout.scale * (DOT - 1.0);
    }
}

/// Returns the first part of a route that touches a partition line.
fn crossing(path: &Path, lines: &[PartitionLine]) -> Option<f64> {
    let bounds = path.bounds().expanded(2.0 * DOT);
    let near: Vec<Rect> = lines
        .iter()
        .flat_map(|line| &line.points)
        .filter(|point| bounds.contains(**point))
        .map(|point| Rect::square(*point, 0.0))
        .collect();
    let reach = (path.length() / f64::from(2 * SAMPLES)).max(DOT);
    let distance = |part: f64| near.iter().map(|point| point.distance(path.at(part))).fold(f64::INFINITY, f64::min);
    let parts = (0..=SAMPLES).map(|step| f64::from(step) / f64::from(SAMPLES));
    let touching =
        parts.skip_while(|part| distance(*part) > 1.5 * reach).take_while(|part| distance(*part) <= 1.5 * reach);
    touching.min_by(|one, other| distance(*one).total_cmp(&distance(*other)))
}

/// Returns the straight route of a message that a partition line stops before it meets a card. It need not go around those
/// behind the line.
fn toward_partition(flight: &Flight, cx: &MessageContext<'_>) -> Option<Route> {
    if !matches!(flight.fate, Fate::Doomed { .. }) || cx.layout.reserved.division.is_none() {
        return None;
    }
    let from = cx.layout.rect(flight.from)?.expanded(DOT);
    let to = cx.layout.rect(flight.to)?.centre;
    // A receiver that is behind another would get the same line.
    let is_hidden = |(id, card): &(ProcessId, Rect)| {
        *id != flight.to
            && *id != flight.from
            && (1..SAMPLES).any(|step| card.contains(from.centre.toward(to, f64::from(step) / f64::from(SAMPLES))))
    };
    let turn = if cx.layout.boxes().any(is_hidden) { 0.16 } else { 0.0 };
    let to = Point { x: to.x - turn * (to.y - from.centre.y), y: to.y + turn * (to.x - from.centre.x) };
    let route = Route::straight(from.edge_toward(to), to);
    let end = crossing(&Path::Curve(route), cx.partition)?;
    let mut points = (1..=SAMPLES).map(|step| route.at(end * f64::from(step) / f64::from(SAMPLES)));
    points.all(|point| cx.layout.boxes().all(|(_, card)| !card.contains(point))).then_some(route)
}

/// Returns the route of a message that no arrow of the diagram carries.
fn own_route(flight: &Flight, name: &str, cx: &MessageContext<'_>) -> Option<Route> {
    let is_client = |id| cx.layout.clients.iter().any(|(client, _)| *client == id);
    let element = |is_own: &dyn Fn(&Role) -> bool| {
        cx.diagram
            .routing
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
    let all = |shows_routine| -> Vec<Track> {
        messages.iter().filter_map(|message| Track::new(message, shows_routine, cx)).collect()
    };
    let mut tracks = all(false);
    // Someone who stops outside a walkthrough wants to know what the dots are.
    if cx.paused_at.is_some() && cx.caption.is_empty() && tracks.iter().all(|track| track.is_background) {
        tracks = all(true);
    }
    if cx.paused_at.is_some() && cx.diagram.routing.columns.is_some() {
        follow_named(&mut tracks, cx);
    }
    let has_news = tracks.iter().any(|track| track.is_pending() && !track.is_background);
    let is_worth_a_trail = |track: &Track| {
        let is_discussed = cx.caption.is_empty() || is_named(&track.label, cx) || mentions(cx.caption, &track.name);
        !track.is_background && (!has_news || is_discussed || track.message.delivery == Delivery::Lost)
    };
    tracks.retain(|track| track.is_pending() || is_worth_a_trail(track));
    tracks.sort_by_key(|track| (track.is_background, track.message.delivery));
    tracks
}

/// Gives the messages the labels that they show during playback.
pub(super) fn label_moving(tracks: &mut [Track], cx: &MessageContext<'_>) {
    let is_busy = tracks.iter().filter(|track| track.wants_label()).count()
        > cx.diagram.routing.labels_max.unwrap_or(MOVING_LABELS_MAX);
    let mut labelled: Vec<String> = Vec::new();
    for track in tracks.iter_mut().filter(|track| track.wants_label()) {
        if is_busy && labelled.contains(&track.name) {
            continue;
        }
        labelled.push(track.name.clone());
        let is_in_column = track.motion.arrow != Span::WHOLE || matches!(track.motion.path, Path::Detour(_));
        let fits = |token: &Token| is_in_column || token.bounds.width <= LABEL_WIDTH_MAX * cx.layout.width;
        let token = tokens::of(&track.message, track.tone(), cx).find(fits);
        let is_between_cards = !is_in_column && track.motion.travel != Span::WHOLE;
        if let Some(token) = &token
            && is_between_cards
            && track.loss.is_none()
        {
            track.motion.clear_ends(token.bounds);
        }
        track.is_dot = token.is_none();
        track.token = token;
    }
}
