//! Gives each message its [`Track`]: its route, whether it is prominent or recedes, and where it is at a time.
//!
//! A *carrier* is an arrow that the diagram itself has drawn for a message. A *trail* is the arrow of a message that
//! has already arrived or been lost.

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
use crate::{Delivery, Fate, Flight, Loss, Message, Rect, Route, Tone, sort};
use consistory_kernel::Time;

/// The radius of a dot, in unscaled CSS pixels.
pub(super) const DOT: f64 = symbol::DOT;
/// With more prominent messages than this in flight, only the first of each kind has a label during playback.
const MOVING_LABELS_MAX: usize = 14;
/// With more prominent arrows than this, the messages that have arrived give way to those in flight.
const ARROWS_WITH_TRAILS_MAX: usize = 7;
/// The fraction of its route at which a message starts. By then, the routes of a broadcast have separated.
const START: f64 = 0.15;
/// The greatest fraction of the view's width that a moving label takes.
const LABEL_WIDTH_MAX: f64 = 0.5;

/// An interval of a route, in fractions from 0 to 1.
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
    /// The span that is drawn as an arrow.
    pub(super) arrow: Span,
    /// The span along which the message moves.
    pub(super) travel: Span,
    /// The fraction at which the message ends if it is lost on arrival.
    pub(super) stop: f64,
    /// The fraction at which the message slows down halfway through its flight, and at which it stands in a still
    /// picture. Without one, it moves at a constant speed.
    pub(super) slowest_at: Option<f64>,
}

impl Motion {
    /// Creates a motion at a constant speed along the whole of a path.
    pub(super) fn steady(path: Path) -> Self {
        Self { path, arrow: Span::WHOLE, travel: Span::WHOLE, stop: 1.0, slowest_at: None }
    }

    /// Returns the fraction of the route that is reached when the flight has made this progress.
    pub(super) fn fraction_at(self, progress: f64) -> f64 {
        let Span { start, end } = self.travel;
        let Some(slowest_at) = self.slowest_at else { return start + (end - start) * progress };
        // `phase` goes from -1 to 1. The cubic easing is slowest at 0.
        let phase = 2.0 * progress - 1.0;
        let distance = if phase < 0.0 { slowest_at - start } else { end - slowest_at };
        slowest_at + distance * (0.9 * phase * phase + 0.1) * phase
    }

    /// Shortens the travel so that a label of this size keeps off the cards at both ends. The label always travels at
    /// least from 0.42 to 0.58 of the route.
    fn clear_ends(&mut self, label: Rect) {
        let length = self.path.length().max(1.0);
        // How much of the path a label covers when it is centred on the fraction `end`, in the direction of `near`.
        let covered = |near: f64, end: f64| {
            let centre = self.path.at(end);
            let far_ahead = centre.toward(self.path.at(near), 1_000.0);
            let edge = Rect { centre, ..label }.edge_toward(far_ahead);
            centre.distance(edge) / length
        };
        self.travel = Span {
            start: covered(0.1, 0.0).clamp(START, 0.42),
            end: (0.95 - covered(0.9, 1.0)).clamp(0.58, self.travel.end.max(0.58)),
        };
    }
}

/// The layout of one message: its route, its label, and where it is lost.
#[derive(Clone, Debug, PartialEq)]
pub struct Track {
    /// The message.
    pub message: Message,
    /// Its route, from the sender to the receiver. For a path with corners, this is a curve with the same ends.
    pub route: Route,
    /// Whether it recedes behind the others: it has a faint arrow and no label.
    pub is_background: bool,
    /// Whether it is a dot, instead of its label.
    pub is_dot: bool,
    /// Whether the message is left out of a still picture, including its dot.
    pub(super) is_hidden: bool,
    carrier: Option<Carrier>,
    /// The translated name of the message's kind.
    pub(super) name: String,
    /// The translated label, which includes the message's content.
    pub(super) label: String,
    pub(super) motion: Motion,
    pub(super) token: Option<Token>,
    dot_radius: f64,
    /// Where it stands in a still picture.
    pub(super) place: Option<Point>,
    /// The fraction of the route at which the message is lost, or will be.
    pub(super) lost_at: Option<f64>,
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

    /// Returns the message's position when it has covered a fraction of its route.
    pub fn position(&self, progress: f64) -> Point {
        if let Some(place) = self.place {
            return place;
        }
        // A lost message covers only a fraction of its flight. Rescale that, so it reaches its cross as it is lost.
        let final_progress =
            if self.lost_at.is_some() { self.message.flight.progress(Time::MAX).max(TOLERANCE) } else { 1.0 };
        self.motion.path.at(self.motion.fraction_at((progress / final_progress).min(1.0)))
    }

    /// Returns the radius of its dot, or half the height of its label.
    pub(crate) fn radius(&self) -> f64 {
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
        Some(self.motion.path.at(self.lost_at?))
    }

    /// Returns points along its path, up to the cross of a lost message.
    pub(super) fn arrow_points(&self) -> impl Iterator<Item = Point> {
        losses::sample_fractions().map(|fraction| self.motion.path.at(fraction * self.lost_at.unwrap_or(1.0)))
    }

    /// Returns whether this layer should label the message. Entries that have arrived or been lost need no label.
    pub(super) fn wants_label(&self) -> bool {
        !self.is_background && !self.is_labelled_by_diagram() && (self.is_pending() || !self.has_entries())
    }

    /// Creates the track of a message, or returns `None` if it is not drawn. With `shows_routine`, no message recedes
    /// for being routine.
    fn new(message: &Message, shows_routine: bool, step: &Step, cx: &MessageContext<'_>) -> Option<Self> {
        let flight = &message.flight;
        let layout = cx.layout;
        let routing = &cx.diagram.routing;
        let name = (cx.translate)(&flight.name);
        let label = (cx.translate)(&message.label);
        let is_pending = message.delivery == Delivery::Pending;
        let carrier = carrier_of(flight, cx);
        let timed = routing.along_time.iter().find(|timed| timed.id == flight.id);

        // A space-time diagram itself draws the messages between its lanes that matter, and their trails.
        let is_between_lanes = routing.lanes.contains(&flight.from) && routing.lanes.contains(&flight.to);
        let is_left_out_by_diagram = is_between_lanes && carrier.is_none() && timed.is_none();
        if !is_pending && (is_left_out_by_diagram || (timed.is_some() && cx.shows_violation())) {
            return None;
        }
        if cx.shows_violation() && message.delivery == Delivery::Arrived && !routing.violators.contains(&flight.to) {
            return None;
        }

        let is_held = matches!(flight.fate, Fate::Held { .. });
        let is_cause = cx.annotations.is_some_and(|annotations| annotations.is_about(flight.id));
        let stays_prominent = is_held || is_cause || (shows_routine && !routing.unrelated.contains(&flight.id));
        let is_routine = !stays_prominent && carrier.is_none() && (message.is_routine || is_left_out_by_diagram);
        let is_receding = !stays_prominent && routing.receding.contains(&flight.id);
        let is_named = !cx.caption.is_empty() && step.is_about(flight, &name, &label);
        // A message that is still in flight at a violation has not caused it.
        let is_after_violation =
            routing.is_at_violation && cx.paused_at.is_some() && is_pending && !is_named && !is_held && !is_cause;
        let featured = routing.featured.iter().find(|(ends, _)| *ends == [flight.from, flight.to]);
        let featured = featured.map(|(_, curve)| diagram_route(*curve, cx));
        let is_background = is_receding
            || is_after_violation
            || (cx.annotations.is_some_and(|annotations| !annotations.focus.is_empty()) && !is_cause && !is_held)
            || (cx.is_waiting(message) && !is_named && !is_cause)
            || (is_routine && featured.is_none() && !step.is_about_routine(flight, &label));

        let along_time = timed.map(|timed| motion_along_time(message, timed, cx));
        let in_column = routing.columns.as_ref().and_then(|columns| columns.motion(message, is_background, layout));
        let mut motion = in_column.or(along_time.map(|(motion, _)| motion)).or_else(|| {
            let route = carrier
                .map(|carrier| diagram_route(carrier.curve, cx))
                .or(featured.filter(|route| is_long_enough(route, cx)))
                .or_else(|| toward_partition(message, cx))
                .or_else(|| default_route(flight, &name, cx))?;
            Some(motion_along_route(route, cx))
        })?;
        let mut lost_at = along_time.and_then(|(_, lost_at)| lost_at);
        if lost_at.is_none() {
            motion = losses::diverted(message, motion, cx).unwrap_or(motion);
            let is_to_crashed_node = is_pending && routing.crashed.contains(&flight.to) && !is_background;
            if matches!(flight.fate, Fate::Doomed { .. }) || is_to_crashed_node {
                lost_at = Some(losses::lost_at(message, motion, timed.is_some(), cx));
            }
        }
        if let Some(lost_at) = lost_at {
            motion.travel = Span { start: motion.travel.start.min(lost_at / 2.0), end: lost_at };
            motion.slowest_at = motion.slowest_at.filter(|slowest_at| *slowest_at < lost_at);
        }
        Some(Self {
            message: message.clone(),
            route: motion.path.route(),
            is_background,
            is_dot: true,
            is_hidden: is_after_violation || (is_receding && cx.paused_at.is_some() && !cx.caption.is_empty()),
            // A lost message gets its own arrow, since the diagram's would go on beyond the cross.
            carrier: carrier.filter(|carrier| carrier.is_labelled || lost_at.is_none()).cloned(),
            name,
            label,
            motion,
            token: None,
            dot_radius: layout.scale * if is_background { DOT } else { DOT + 1.0 },
            place: None,
            lost_at,
        })
    }
}

/// Converts a curve in the diagram's units to a route in CSS pixels.
fn diagram_route(curve: [Point; 4], cx: &MessageContext<'_>) -> Route {
    Route::along(curve).scaled(cx.diagram.scale)
}

fn is_long_enough(route: &Route, cx: &MessageContext<'_>) -> bool {
    route.extent() >= ROUTE_LENGTH_MIN * cx.layout.scale
}

/// Returns the diagram's last arrow for a message or for its link, unless that is too short to travel on.
fn carrier_of<'a>(flight: &Flight, cx: &MessageContext<'a>) -> Option<&'a Carrier> {
    let keys = [Carried::One(flight.id), Carried::Link(flight.from, flight.to)];
    let carrier = cx.diagram.routing.carriers.iter().rfind(|carrier| keys.contains(&carrier.carries))?;
    is_long_enough(&diagram_route(carrier.curve, cx), cx).then_some(carrier)
}

/// Returns the motion of a message along a time axis, and the fraction at which a partition stops it, if one does.
fn motion_along_time(message: &Message, timed: &TimedFlight, cx: &MessageContext<'_>) -> (Motion, Option<f64>) {
    let [sent, mut end] = timed.ends;
    let mut lost_at = None;
    if message.loss == Some(Loss::Partition)
        && let Some(on_line) = timed.at_partition
    {
        // The path passes through the point on the partition's line, and is `stretch` times as long as the distance to
        // it.
        let stretch = (ROUTE_LENGTH_MIN / sent.distance(on_line).max(1.0) + TOLERANCE).max(2.0);
        end = sent.toward(on_line, stretch);
        lost_at = Some(stretch.recip());
    }
    (Motion::steady(Path::Curve(Route::straight(sent, end).scaled(cx.diagram.scale))), lost_at)
}

fn motion_along_route(route: Route, cx: &MessageContext<'_>) -> Motion {
    // A dot stops short of the arrowhead.
    let end = (1.0 - 1.4 * cx.layout.glyph() / route.length().max(1.0)).max(0.5);
    let stop = route.fraction_before_end(CROSS_RADIUS * cx.layout.scale);
    Motion { travel: Span { start: START, end }, stop, ..Motion::steady(Path::Curve(route)) }
}

/// Where the step is about one message between two rows, turns the other messages on that link into dots on its arrow.
/// Their labels would otherwise share a column with its label.
fn follow_named(tracks: &mut [Track], step: &Step, cx: &MessageContext<'_>) {
    let link = |track: &Track| (track.message.flight.from, track.message.flight.to, track.message.delivery);
    for index in 0..tracks.len() {
        let track = &tracks[index];
        if track.is_subject_of(step) {
            continue;
        }
        let is_on_same_link = |other: &Track| link(other) == link(track) && other.lost_at == track.lost_at;
        let Some(subject) = tracks.iter().find(|other| is_on_same_link(other) && other.is_subject_of(step)) else {
            continue;
        };
        let motion = subject.motion;
        let track = &mut tracks[index];
        track.motion = Motion { slowest_at: Some(motion.arrow.start), ..motion };
        track.route = motion.path.route();
        track.is_background = true;
        track.dot_radius = cx.layout.scale * (DOT - 1.0);
    }
}

/// Returns the route of a message that no arrow of the diagram carries. If the diagram has an element for the role that
/// sends or receives the message, such as a proposer, the route starts or ends there instead of at the card.
fn default_route(flight: &Flight, name: &str, cx: &MessageContext<'_>) -> Option<Route> {
    let is_client = |id| cx.layout.is_client(id);
    let role_port = |is_involved: &dyn Fn(&Role) -> bool| {
        let (_, rect) = cx.diagram.routing.roles.iter().find(|(role, _)| is_involved(role))?;
        Some(rect.scaled(cx.diagram.scale).into())
    };
    let from = role_port(&|role| role.process == flight.from && (role.sends.contains(&name) || is_client(flight.to)));
    let to = role_port(&|role| role.process == flight.to && (role.receives.contains(&name) || is_client(flight.from)));
    if from.is_none() && to.is_none() {
        return cx.layout.route(flight.from, flight.to).copied();
    }
    let from = from.or(cx.layout.port(flight.from))?;
    let to = to.or(cx.layout.port(flight.to))?;
    Some(cx.layout.router.route(from, to))
}

/// Returns the tracks of messages, the most prominent first.
pub(super) fn of(messages: &[Message], step: &Step, cx: &MessageContext<'_>) -> Vec<Track> {
    let create_tracks = |shows_routine| -> Vec<Track> {
        // A time axis has drawn the trails of earlier losses itself.
        let has_trail = |id| cx.diagram.routing.past.trails.iter().any(|trail| trail.message == Some(id));
        let is_drawn = |message: &&Message| {
            cx.paused_at.is_some_and(|now| matches!(message.flight.fate, Fate::Doomed { at } if at < now))
                && has_trail(message.flight.id)
        };
        let undrawn = messages.iter().filter(|message| !is_drawn(message));
        undrawn.filter_map(|message| Track::new(message, shows_routine, step, cx)).collect()
    };
    let mut tracks = create_tracks(false);
    // A user who pauses outside a walkthrough, with only routine messages in flight, wants to see what they are.
    if cx.paused_at.is_some() && cx.caption.is_empty() && tracks.iter().all(|track| track.is_background) {
        tracks = create_tracks(true);
    }
    if cx.paused_at.is_some() && cx.diagram.routing.columns.is_some() {
        follow_named(&mut tracks, step, cx);
    }
    let has_prominent_flight = tracks.iter().any(|track| track.is_pending() && !track.is_background);
    let is_busy = tracks.iter().filter(|track| !track.is_background).count() > ARROWS_WITH_TRAILS_MAX;
    let is_worth_a_trail = |track: &Track| {
        let is_discussed = if cx.caption.is_empty() { !is_busy } else { track.is_subject_of(step) };
        !track.is_background && (!has_prominent_flight || is_discussed || track.message.delivery == Delivery::Lost)
    };
    let is_cause =
        |track: &Track| cx.annotations.is_some_and(|annotations| annotations.is_about(track.message.flight.id));
    tracks.retain(|track| track.is_pending() || is_worth_a_trail(track) || is_cause(track));
    // The messages at a paused node are a count on its card.
    let has_lanes = !cx.diagram.routing.past.lanes.is_empty();
    tracks.retain(|track| !(track.is_background || has_lanes) || !cx.is_waiting(&track.message));
    sort::by_key(&mut tracks, |track| (track.is_background, track.message.delivery, track.lost_at.is_some()));
    tracks
}

/// Gives the messages the labels that they show during playback.
pub(super) fn label_moving(tracks: &mut [Track], cx: &MessageContext<'_>) {
    let is_busy = tracks.iter().filter(|track| track.wants_label()).count()
        > cx.diagram.routing.labels_max.unwrap_or(MOVING_LABELS_MAX);
    let mut labelled_names: Vec<String> = Vec::new();
    for track in tracks.iter_mut().filter(|track| track.wants_label()) {
        if is_busy && labelled_names.contains(&track.name) {
            continue;
        }
        labelled_names.push(track.name.clone());
        let is_in_column = track.motion.arrow != Span::WHOLE || matches!(track.motion.path, Path::Detour(_));
        let fits = |token: &Token| is_in_column || token.bounds.width <= LABEL_WIDTH_MAX * cx.layout.width;
        let token = tokens::of(&track.message, track.tone(), cx).find(fits);
        let is_between_cards = !is_in_column && track.motion.travel != Span::WHOLE;
        if let Some(token) = &token
            && is_between_cards
            && track.lost_at.is_none()
        {
            track.motion.clear_ends(token.bounds);
        }
        track.is_dot = token.is_none();
        track.token = token;
    }
}
