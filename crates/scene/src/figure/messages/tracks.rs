//! Gives each message its route and its prominence, and says where it is at a time.

use super::MessageContext;
use super::losses::{self, toward_partition};
use super::still::CROSS_RADIUS;
use super::tokens::{self, Token};
use crate::diagram::Role;
use crate::diagram::routing::ROUTE_LENGTH_MIN;
use crate::diagram::routing::{Carried, Carrier, TimedFlight};
use crate::figure::{Drawing, Step};
use crate::graphics::Path;
use crate::graphics::scale::{TOLERANCE, symbol};
use crate::layout::Point;
use crate::{Delivery, Fate, Flight, Loss, Message, Rect, Route, Tone};
use consistory_kernel::Time;

/// The radius of a dot, in unscaled CSS pixels.
pub(super) const DOT: f64 = symbol::DOT;
/// With more prominent messages than this in flight, only the first of each kind has a label during playback.
const MOVING_LABELS_MAX: usize = 14;
/// With more prominent arrows than this, the messages that have arrived give way to those in flight.
const ARROWS_WITH_TRAILS_MAX: usize = 7;
/// The part of its route at which a message starts, where the routes of a broadcast have already parted.
const START: f64 = 0.15;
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

    fn is_subject_of(&self, step: &Step) -> bool {
        step.is_about(&self.message.flight, &self.name, &self.label)
    }

    /// Returns where its arrow ends in a cross, if it is lost or will be.
    pub fn cross(&self) -> Option<Point> {
        Some(self.motion.path.at(self.loss?))
    }

    /// Returns points along its path, up to the cross of a lost message.
    pub(super) fn arrow_points(&self) -> impl Iterator<Item = Point> {
        losses::parts().map(|part| self.motion.path.at(part * self.loss.unwrap_or(1.0)))
    }

    pub(super) fn wants_label(&self) -> bool {
        !self.is_background && !self.is_labelled_by_diagram() && (self.is_pending() || !self.has_entries())
    }

    /// Creates the track of a message. With `shows_routine`, no message recedes for being routine.
    fn new(message: &Message, shows_routine: bool, step: &Step, cx: &MessageContext<'_>) -> Option<Self> {
        let flight = &message.flight;
        let layout = cx.layout;
        let routing = &cx.diagram.routing;
        let name = (cx.translate)(&flight.name);
        let label = (cx.translate)(&message.label);
        let keys = [Carried::One(flight.id), Carried::Link(flight.from, flight.to)];
        let carrier = routing.carriers.iter().rfind(|carrier| keys.contains(&carrier.carries));
        let route_of = |carrier: &Carrier| Route::along(carrier.curve).scaled(cx.diagram.scale);
        let carrier = carrier.filter(|carrier| route_of(carrier).extent() >= ROUTE_LENGTH_MIN * layout.scale);
        let timed = routing.along_time.iter().find(|timed| timed.id == flight.id);
        let on_line = timed.and_then(|timed| timed.at_partition).filter(|_| message.loss == Some(Loss::Partition));
        let mut at_stop = None;
        let along_time = timed.map(|TimedFlight { ends: [sent, received], .. }| {
            // A message that a partition stops heads for the place on its line, as if it went on beyond that.
            let reach = on_line.map(|end| (ROUTE_LENGTH_MIN / sent.distance(end).max(1.0) + TOLERANCE).max(2.0));
            at_stop = reach.map(f64::recip);
            let end = on_line.zip(reach).map_or(*received, |(end, reach)| sent.toward(end, reach));
            let path = Path::Curve(Route::straight(*sent, end).scaled(cx.diagram.scale));
            Motion { path, arrow: Span::WHOLE, travel: Span::WHOLE, stop: 1.0, rest: None }
        });
        let is_left_out = carrier.is_none()
            && along_time.is_none()
            && [flight.from, flight.to].iter().all(|id| routing.lanes.contains(id));
        let has_trail = is_left_out || timed.is_some() && cx.shows_violation();
        if has_trail && message.delivery != Delivery::Pending {
            return None;
        }
        if cx.shows_violation() && message.delivery == Delivery::Arrived && !routing.violators.contains(&flight.to) {
            return None;
        }
        let is_held = matches!(flight.fate, Fate::Held { .. });
        let shows_routine = shows_routine && !routing.unrelated.contains(&flight.id);
        let is_routine = carrier.is_none() && (message.is_routine || is_left_out) && !is_held && !shows_routine;
        let is_receding = routing.receding.contains(&flight.id) && !is_held && !shows_routine;
        let is_named = !cx.caption.is_empty() && step.is_about(flight, &name, &label);
        let is_after_violation = routing.is_at_violation
            && cx.paused_at.is_some()
            && !is_named
            && message.delivery == Delivery::Pending
            && !is_held;
        let featured = routing.featured.iter().find(|(ends, _)| *ends == [flight.from, flight.to]);
        let featured = featured.map(|(_, curve)| Route::along(*curve).scaled(cx.diagram.scale));
        let is_background = is_receding
            || is_after_violation
            || is_routine && featured.is_none() && !step.is_about_routine(flight, &label);
        let along_route = || {
            let route = carrier
                .map(route_of)
                .or(featured.filter(|route| route.extent() >= ROUTE_LENGTH_MIN * layout.scale))
                .or_else(|| toward_partition(message, cx))
                .or_else(|| own_route(flight, &name, cx))?;
            // A dot stops short of the arrowhead.
            let end = (1.0 - 1.4 * layout.glyph() / route.length().max(1.0)).max(0.5);
            Some(Motion {
                path: Path::Curve(route),
                arrow: Span::WHOLE,
                travel: Span { start: START, end },
                stop: route.part_before_end(CROSS_RADIUS * layout.scale),
                rest: None,
            })
        };
        let in_column = routing.columns.as_ref().and_then(|columns| columns.motion(message, is_background, layout));
        let mut motion = in_column.or(along_time).or_else(along_route)?;
        if at_stop.is_none() {
            motion = losses::diverted(message, motion, cx).unwrap_or(motion);
        }
        let is_futile = message.delivery == Delivery::Pending && routing.crashed.contains(&flight.to) && !is_background;
        let is_lost = matches!(flight.fate, Fate::Doomed { .. }) || is_futile;
        let loss = at_stop.or_else(|| is_lost.then(|| losses::part(message, motion, timed.is_some(), cx)));
        if let Some(loss) = loss {
            motion.travel = Span { start: motion.travel.start.min(loss / 2.0), end: loss };
            motion.rest = motion.rest.filter(|rest| *rest < loss);
        }
        Some(Self {
            message: message.clone(),
            route: motion.path.route(),
            is_background,
            is_dot: true,
            is_hidden: is_after_violation || is_receding && cx.paused_at.is_some() && !cx.caption.is_empty(),
            // The diagram's arrow would go on beyond the cross.
            carrier: carrier.filter(|carrier| carrier.is_labelled || loss.is_none()).cloned(),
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

/// Makes the messages between two rows dots on the arrow of the kind that the step is about. Their labels would share a column.
fn follow_named(tracks: &mut [Track], step: &Step, cx: &MessageContext<'_>) {
    let link = |track: &Track| (track.message.flight.from, track.message.flight.to, track.message.delivery);
    let is_discussed = |track: &Track| track.is_subject_of(step);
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
pub(super) fn of(messages: &[Message], step: &Step, cx: &MessageContext<'_>) -> Vec<Track> {
    let all = |shows_routine| -> Vec<Track> {
        messages.iter().filter_map(|message| Track::new(message, shows_routine, step, cx)).collect()
    };
    let mut tracks = all(false);
    // Someone who stops outside a walkthrough wants to know what the dots are.
    if cx.paused_at.is_some() && cx.caption.is_empty() && tracks.iter().all(|track| track.is_background) {
        tracks = all(true);
    }
    if cx.paused_at.is_some() && cx.diagram.routing.columns.is_some() {
        follow_named(&mut tracks, step, cx);
    }
    let has_news = tracks.iter().any(|track| track.is_pending() && !track.is_background);
    let is_busy = tracks.iter().filter(|track| !track.is_background).count() > ARROWS_WITH_TRAILS_MAX;
    let is_worth_a_trail = |track: &Track| {
        let is_discussed = if cx.caption.is_empty() { !is_busy } else { track.is_subject_of(step) };
        !track.is_background && (!has_news || is_discussed || track.message.delivery == Delivery::Lost)
    };
    tracks.retain(|track| track.is_pending() || is_worth_a_trail(track));
    tracks.sort_by_key(|track| (track.is_background, track.message.delivery, track.loss.is_some()));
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
