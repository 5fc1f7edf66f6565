//! Places the messages of a still picture so that they cover nothing.
//!
//! One of each group of equal messages shows its label, and the others do if there is room. The rest are dots.

use super::tokens::{self, Token};
use super::{MessageContext, Track, losses};
use crate::diagram::routing::ROUTE_LENGTH_MIN;
use crate::graphics::scale::{TOLERANCE, client, font_size, space, symbol};
use crate::graphics::{Align, Font, Ink, Item, Obstacles, Path, Shape, as_length};
use crate::layout::{Point, on_circle};
use crate::{Delivery, Fate, Rect, Route};
use consistory_kernel::{MessageId, Time};

/// With more prominent messages in flight than this, only one of each group has a label.
const LABELS_MAX: usize = 10;
/// The length of an arrow that its label must leave visible, in CSS pixels.
const VISIBLE_MIN: f64 = 20.0;
/// The least distance between a label on its route and the sides of the view, in CSS pixels.
const EDGE: f64 = space::M;
/// The parts of its width by which a label may be moved sideways.
const SHIFTS: [f64; 7] = [0.0, -0.2, 0.2, -0.42, 0.42, -0.54, 0.54];
/// The number of those that leave it on its arrow.
const ON_ARROW: usize = 5;
/// The number of places along a route that are tried.
const PLACES: u32 = 40;
/// Where fewer places suffice, only every so many is tried.
const COARSE: usize = 5;
/// How far the label of a further message of a group may be from the message's position, as a part of its route.
const SHIFT_MAX: f64 = 0.45;
/// The spacing of the places that are tried away from a route, and the distances within which they are tried, in unscaled CSS pixels.
const GRID: Point = Point { x: 10.0, y: 4.0 };
const DISTANCES: [f64; 2] = [260.0, 700.0];
/// The distance that a label away from its route goes to keep off frames and tables.
const CONTENT_COST: f64 = 45.0;
/// The radius of the cross of a lost message, in unscaled CSS pixels.
pub(super) const CROSS_RADIUS: f64 = 10.0;
/// How far from its route a dot may stand, in its radii.
const ASIDE_MAX: u32 = 30;

/// The label of one message in a still picture.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct MessageLabel {
    /// The translated text.
    pub text: String,
    /// Its box.
    pub rect: Rect,
    /// Its message, followed by those of the same kind that are dots.
    pub messages: Vec<MessageId>,
}

/// A still picture whose messages are being placed.
struct Still<'a> {
    cx: &'a MessageContext<'a>,
    time: Time,
    /// What a label must not cover.
    taken: Vec<Rect>,
    /// Points on the arrows of the messages that will arrive. The label of a lost message there would seem to be theirs.
    arriving: Vec<Point>,
    /// The prominent arrows, each with its route, and the lines of the partition.
    lines: Vec<(Option<Route>, Obstacles)>,
    labels: Vec<MessageLabel>,
    /// The lines to the labels that are away from their routes, and the names beside entries.
    remarks: Vec<Item>,
}

/// Gives each track its place. Returns the labels, and the further items that they need.
pub(super) fn settle(
    tracks: &mut [Track],
    time: Time,
    texts: &[Rect],
    cx: &MessageContext<'_>,
) -> (Vec<MessageLabel>, Vec<Item>) {
    let crosses = tracks.iter().filter(|track| !track.is_background).filter_map(Track::cross);
    let crosses: Vec<Rect> = crosses.map(|at| Rect::square(at, CROSS_RADIUS * cx.layout.scale)).collect();
    let taken = [texts, &[cx.layout.buttons()], &crosses].concat();
    let fixed = taken.len();
    let arriving = tracks.iter().filter(|track| track.is_pending() && track.loss.is_none() && !track.is_background);
    let arriving = arriving.flat_map(Track::arrow_points).collect();
    let mut still =
        Still { cx, time, taken, arriving, lines: lines(tracks, cx), labels: Vec::new(), remarks: Vec::new() };
    let (pending, ended): (Vec<usize>, Vec<usize>) =
        (0..tracks.len()).filter(|index| tracks[*index].wants_label()).partition(|index| tracks[*index].is_pending());

    let mut kinds = groups(tracks, &pending, |one, other| one.name == other.name);
    // Entries keep their columns, and other labels make way for them.
    kinds.sort_by_key(|kind| !kind.iter().any(|index| tracks[*index].has_entries()));
    for kind in &kinds {
        if !still.label_one(tracks, kind, true) {
            for distance in DISTANCES {
                if tracks[kind[0]].token.is_none() {
                    still.label_apart(&mut tracks[kind[0]], distance);
                }
            }
        }
    }
    for group in groups(tracks, &pending, |one, other| one.name == other.name && one.label == other.label) {
        if group.iter().all(|index| tracks[*index].token.is_none()) {
            still.label_one(tracks, &group, false);
        }
    }
    for index in pending.iter().filter(|_| pending.len() <= cx.diagram.routing.labels_max.unwrap_or(LABELS_MAX)) {
        // Detours share most of their way.
        let is_repeated = |other: &Track| other.token.is_some() && other.label == tracks[*index].label;
        if matches!(tracks[*index].motion.path, Path::Detour(_)) && tracks.iter().any(is_repeated) {
            continue;
        }
        let track = &mut tracks[*index];
        // Many messages that end at a partition line are close together.
        let first = if track.token.is_none() && (track.loss.is_none() || cx.partition.is_empty() || pending.len() <= 2)
        {
            tokens::of(&track.message, track.tone(), cx).next()
        } else {
            None
        };
        let is_placed = first.is_none_or(|first| {
            if track.has_entries() || cx.diagram.routing.columns.is_some() {
                still.label_on_route(track, &first, SHIFT_MAX, &SHIFTS[..1])
            } else {
                still.label_clear(track, &first, false) || pending.len() <= 2 && still.label_clear(track, &first, true)
            }
        });
        if !is_placed && let Some(outcome) = tokens::outcome(&track.message, track.tone(), cx) {
            still.label_on_route(track, &outcome, 1.0, &[0.0]);
        }
    }
    for group in
        groups(tracks, &ended, |one, other| one.name == other.name && one.message.delivery == other.message.delivery)
    {
        still.label_one(tracks, &group, true);
    }
    for kind in &kinds {
        still.add_dots(tracks, kind);
        still.name_entries(tracks, kind);
    }

    let obstacles = [texts, &crosses, &still.taken[fixed..]].concat();
    for track in tracks.iter_mut().filter(|track| track.token.is_none()) {
        track.is_dot = true;
        // A dot would hide a short arrow that ends in a cross.
        let length = track.cross().map(|cross| cross.distance(track.motion.path.at(track.motion.arrow.start)));
        track.is_hidden |= !matches!(track.message.flight.fate, Fate::Held { .. })
            && length.is_some_and(|length| length < ROUTE_LENGTH_MIN * cx.layout.scale);
        track.place = Some(dot_place(track, time, &obstacles));
    }
    (still.labels, still.remarks)
}

/// Returns what [`Still::lines`] holds.
fn lines(tracks: &[Track], cx: &MessageContext<'_>) -> Vec<(Option<Route>, Obstacles)> {
    let mut lines = Vec::new();
    let mut add = |owner, points: &[Point]| {
        let mut line = Obstacles::default();
        line.add(points);
        lines.push((owner, line));
    };
    for (index, track) in tracks.iter().enumerate().filter(|(_, track)| !track.is_background) {
        if tracks[..index].iter().all(|other| other.route != track.route) {
            add(Some(track.route), &track.arrow_points().step_by(COARSE).collect::<Vec<_>>());
        }
    }
    cx.partition.iter().for_each(|line| add(None, &line.points));
    lines
}

/// Divides some of the tracks into groups of those that are alike, keeping their order.
fn groups(tracks: &[Track], indices: &[usize], are_alike: fn(&Track, &Track) -> bool) -> Vec<Vec<usize>> {
    let mut groups: Vec<Vec<usize>> = Vec::new();
    for index in indices {
        match groups.iter_mut().find(|group| are_alike(&tracks[group[0]], &tracks[*index])) {
            Some(group) => group.push(*index),
            None => groups.push(vec![*index]),
        }
    }
    groups
}

impl Still<'_> {
    /// Labels the first of a group for which that is possible, preferring the full wording in the middle of the arrow.
    fn label_one(&mut self, tracks: &mut [Track], group: &[usize], may_shorten: bool) -> bool {
        let wordings: Vec<Vec<Token>> = group
            .iter()
            .map(|index| tokens::of(&tracks[*index].message, tracks[*index].tone(), self.cx).collect())
            .collect();
        // Between rows, labels keep their columns.
        for is_beside in [false, true].into_iter().filter(|_| self.cx.diagram.routing.columns.is_none()) {
            for (index, tokens) in group.iter().zip(&wordings).take(LABELS_MAX) {
                if tokens.first().is_some_and(|token| self.label_clear(&mut tracks[*index], token, is_beside)) {
                    return true;
                }
            }
        }
        for wording in 0..if may_shorten { 3 } else { 1 } {
            for shifts in [&SHIFTS[..1], &SHIFTS[1..]] {
                for (index, tokens) in group.iter().zip(&wordings) {
                    if tokens
                        .get(wording)
                        .is_some_and(|token| self.label_on_route(&mut tracks[*index], token, 1.0, shifts))
                    {
                        return true;
                    }
                }
            }
        }
        false
    }

    /// Puts a token on its arrow or beside it, at the nearest free place that covers no other line and leaves both ends of
    /// its own visible.
    fn label_clear(&mut self, track: &mut Track, token: &Token, is_beside: bool) -> bool {
        let path = track.motion.path;
        let scale = self.cx.layout.scale;
        let ends = [0.0, track.loss.unwrap_or(1.0)].map(|part| path.at(part));
        let link = [track.message.flight.from, track.message.flight.to];
        let is_drawn = track.is_carried() || self.cx.diagram.routing.featured.iter().any(|(ends, _)| *ends == link);
        let is_on_line = |part| {
            let around = Rect::square(path.at(part), space::XS).scaled(self.cx.diagram.scale.recip());
            self.cx.diagram.routing.obstacles.crossing(around) > 0
        };
        // The diagram may have a line of its own along the route.
        let own_pieces = if is_drawn && !is_beside && is_on_line(0.5) { 3 } else { 0 };
        let is_clear = |place: &Point| {
            let rect = token.bounds.translated(*place);
            let around = rect.expanded(if is_beside { space::XS } else { 1.0 });
            let mut others = self.lines.iter().filter(|(route, _)| *route != Some(track.route));
            self.view().inset(EDGE, 0.0).encloses(rect)
                && (is_beside || ends.iter().all(|end| rect.distance(*end) >= space::XL * scale))
                && self.is_free(rect)
                && !self.cx.layout.overlaps_content(rect)
                && self.cx.diagram.routing.obstacles.crossing(rect.scaled(self.cx.diagram.scale.recip())) <= own_pieces
                && others.all(|(_, line)| line.crossing(around) == 0)
                && self.is_on_side(track, *place)
        };
        let place = nearby_parts(track, self.time, 1.0).find_map(|part| {
            let at = path.at(part);
            if !is_beside {
                return Some(at).filter(is_clear);
            }
            token.bounds.beside_line(at, path.at(part - TOLERANCE), 1.0).into_iter().find(is_clear)
        });
        place.inspect(|place| self.put(track, token.clone(), *place)).is_some()
    }

    /// Puts a token at the nearest free place on its route, within `reach` of its position. `shifts` move it sideways, by parts
    /// of its width.
    fn label_on_route(&mut self, track: &mut Track, token: &Token, reach: f64, shifts: &[f64]) -> bool {
        let view = self.view();
        let bounds = token.bounds;
        let moved = |point: Point, shift: f64| {
            let x = point.x + shift * bounds.width;
            Point { x: x.min(view.right() - EDGE - bounds.right()).max(EDGE - bounds.left()), ..point }
        };
        let shifts = if token.is_aligned { &SHIFTS[..1] } else { shifts };
        let avoided = if track.message.delivery == Delivery::Lost { &self.arriving[..] } else { &[] };
        let is_free = |place: &Point| {
            let rect = bounds.translated(*place);
            self.is_free(rect) && self.is_on_side(track, *place) && avoided.iter().all(|point| !rect.contains(*point))
        };
        let mut places =
            nearby(track, self.time, reach).flat_map(|point| shifts.iter().map(move |shift| moved(point, *shift)));
        let Some(place) = places.find(is_free) else { return false };
        let may_move = !track.has_entries() && shifts.len() == 1;
        let aside = if may_move { &SHIFTS[1..ON_ARROW] } else { &[] };
        let aside = aside.iter().map(|shift| moved(place, *shift));
        let is_better = |other: &Point| is_free(other) && self.is_off_boundaries(bounds.translated(*other));
        let place = [place].into_iter().chain(aside).find(is_better).unwrap_or(place);
        let place = self.beside_short_arrow(track, bounds, place).into_iter().find(is_free).unwrap_or(place);
        self.put(track, token.clone(), place);
        true
    }

    /// Returns the places beside an arrow, if a label at `place` would hide most of it. Between rows, labels keep their columns.
    fn beside_short_arrow(&self, track: &Track, label: Rect, place: Point) -> Vec<Point> {
        let arrow = Rect::around_points(&[0.0, track.loss.unwrap_or(1.0)].map(|part| track.motion.path.at(part)));
        let cross = track.loss.map_or(0.0, |_| CROSS_RADIUS * self.cx.layout.scale);
        if arrow.width >= label.width + cross + VISIBLE_MIN || arrow.height >= label.height + cross + VISIBLE_MIN {
            return Vec::new();
        }
        if arrow.height < label.height && arrow.width > label.height {
            return vec![place.moved(0.0, -0.5 * label.height - space::S)];
        }
        if track.loss.is_none() || self.cx.diagram.routing.columns.is_some() {
            return Vec::new();
        }
        let right = arrow.right() + space::S - label.left();
        let left = arrow.left() - space::S - label.right();
        vec![Point { x: right, ..place }, Point { x: left, ..place }]
    }

    /// Puts a token at the nearest free place within a distance of its route, with a line to that.
    fn label_apart(&mut self, track: &mut Track, distance: f64) {
        let layout = self.cx.layout;
        let anchor = nearby(track, self.time, 1.0)
            .find(|point| Rect::square(*point, symbol::SMALL_DOT).is_clear_of(&self.taken, 0.0));
        let anchor = anchor.unwrap_or(track.motion.path.at(track.loss.unwrap_or(1.0) / 2.0));
        let steps = |first: f64, step: f64, end: f64| {
            (0..).map(move |index| first + f64::from(index) * step * layout.scale).take_while(move |at| *at < end)
        };
        let mut best = None;
        let mut least = distance * layout.scale;
        for (wording, token) in
            tokens::of(&track.message, track.tone(), self.cx).filter(|token| !token.is_aligned).enumerate()
        {
            for y in steps(anchor.y - least, GRID.y, anchor.y + least) {
                for x in steps(1.0 - token.bounds.left(), GRID.x, layout.width) {
                    let rect = token.bounds.translated(Point { x, y });
                    let cost = rect.distance(anchor) + as_length(wording) * CONTENT_COST;
                    if cost < least && self.is_free(rect) && self.is_on_side(track, rect.centre) {
                        let cost = cost + if layout.overlaps_content(rect) { CONTENT_COST } else { 0.0 };
                        if cost < least {
                            least = cost;
                            best = Some((token.clone(), Point { x, y }));
                        }
                    }
                }
            }
        }
        let Some((token, place)) = best else { return };
        let ink = Ink::Tone(track.tone());
        let mut leader = Item::new("leader", Rect::default());
        leader.shapes.push(Shape::line(&[anchor, token.bounds.translated(place).nearest(anchor)], ink, layout.scale));
        leader.shapes.push(Shape::circle(anchor, symbol::SMALL_DOT * layout.scale).filled(ink));
        self.remarks.push(leader);
        self.put(track, token, place);
    }

    /// Lets the label of each dot's group, or else of its kind, stand for it.
    fn add_dots(&mut self, tracks: &[Track], kind: &[usize]) {
        let members = || kind.iter().map(|index| &tracks[*index]);
        for dot in members().filter(|track| track.token.is_none()) {
            let labelled = members().filter(|track| track.token.is_some()).min_by_key(|track| track.label != dot.label);
            let id = labelled.map(|track| track.message.flight.id);
            if let Some(label) = self.labels.iter_mut().find(|label| Some(label.messages[0]) == id) {
                label.messages.push(dot.message.flight.id);
            }
        }
    }

    /// Writes the name of a kind of message beside the first that is drawn as its entries and has room for it.
    fn name_entries(&mut self, tracks: &[Track], kind: &[usize]) {
        for track in kind.iter().map(|index| &tracks[*index]).filter(|track| track.has_entries()) {
            let (Some(token), Some(place)) = (
                track.token.as_ref().filter(|own| own.is_aligned || self.cx.diagram.routing.columns.is_none()),
                track.place,
            ) else {
                continue;
            };
            let bounds = token.bounds.translated(place);
            let scale = self.cx.layout.scale;
            let is_large = bounds.height > client::HEIGHT * scale && bounds.width > 2.0 * client::HEIGHT * scale;
            let font = Font::sized(scale * if is_large { font_size::BODY } else { font_size::SMALL });
            let size = Rect { width: font.width(&track.name), height: font.size, ..bounds };
            let reach = f64::midpoint(bounds.width, size.width) + font.size;
            let rise = f64::midpoint(bounds.height, size.height) + space::XS;
            let mut sides = [(reach, 0.0), (-reach, 0.0), (0.0, -rise), (0.0, rise)]
                .into_iter()
                .map(|(x, y)| size.translated(Point { x, y }));
            if let Some(rect) = sides.find(|rect| {
                self.is_free(*rect)
                    && rect.right() + EDGE <= self.view().right()
                    && self.is_off_boundaries(rect.expanded(space::XS))
                    && self.lines.iter().all(|(_, line)| line.crossing(rect.expanded(space::XS)) == 0)
            }) {
                let mut item = Item::new("name", rect);
                item.write(track.name.clone(), rect.centre, font, Align::Middle, Ink::Tone(track.tone()));
                item.texts.iter_mut().for_each(|line| line.has_halo = true);
                self.taken.push(rect);
                return self.remarks.push(item);
            }
        }
    }

    fn put(&mut self, track: &mut Track, token: Token, place: Point) {
        let rect = token.bounds.translated(place);
        self.taken.push(rect);
        self.labels.push(MessageLabel { text: token.text.clone(), rect, messages: vec![track.message.flight.id] });
        track.token = Some(token);
        track.place = Some(place);
        track.is_dot = false;
    }

    /// Returns whether a place for the label of a lost message is on its sender's side of the partition.
    fn is_on_side(&self, track: &Track, place: Point) -> bool {
        let start = track.motion.path.at(track.motion.arrow.start);
        track.loss.is_none() || losses::crosses(start, place, self.cx.partition).is_none()
    }

    fn is_off_boundaries(&self, rect: Rect) -> bool {
        let mut lines = self.cx.diagram.routing.columns.iter().flat_map(|columns| &columns.boundaries);
        lines.all(|line| line.scaled(self.cx.layout.scale).gap(rect) >= 1.0)
    }

    fn view(&self) -> Rect {
        Rect::from_top_left(0.0, 0.0, self.cx.layout.width, self.cx.layout.note_top)
    }

    fn is_free(&self, rect: Rect) -> bool {
        self.view().encloses(rect) && rect.is_clear_of(&self.taken, 1.0 - TOLERANCE)
    }
}

/// Returns points of a track's arrow within `reach` of its position, the nearest first.
fn nearby(track: &Track, time: Time, reach: f64) -> impl Iterator<Item = Point> + use<> {
    let path = track.motion.path;
    nearby_parts(track, time, reach).map(move |part| path.at(part))
}

/// Returns the parts of its path at which [those points](nearby) are.
fn nearby_parts(track: &Track, time: Time, reach: f64) -> impl Iterator<Item = f64> + use<> {
    let motion = track.motion;
    let is_over = track.message.delivery != Delivery::Pending;
    let moving = if is_over { 0.5 } else { motion.part(track.message.flight.progress(time)) };
    // The label of a message that will be lost leaves its sender and its cross visible.
    let exact = motion.rest.or(track.loss.filter(|_| !is_over).map(|loss| 0.45 * loss)).unwrap_or(moving);
    let end = track.loss.unwrap_or(motion.arrow.end);
    let shifts = (0..=PLACES).map(|step| f64::from(step) / f64::from(PLACES)).take_while(move |shift| *shift <= reach);
    let parts = shifts.flat_map(move |shift| [exact - shift, exact + shift]);
    parts.filter(move |part| (motion.arrow.start..=end).contains(part))
}

/// Returns the nearest place at which a dot covers no text: on its route, or beside one that is full.
fn dot_place(track: &Track, time: Time, obstacles: &[Rect]) -> Point {
    let radius = track.radius();
    let exact = track.position(track.message.flight.progress(time));
    let around = |steps: u32| {
        (0..PLACES).map(move |turn| {
            Rect::square(exact, f64::from(steps) * radius).on_ring(on_circle(f64::from(turn) / f64::from(PLACES)), 1.0)
        })
    };
    let mut places = nearby(track, time, 1.0).chain((1..=ASIDE_MAX).flat_map(around));
    places.find(|place| Rect::square(*place, radius).is_clear_of(obstacles, 0.5)).unwrap_or(exact)
}
