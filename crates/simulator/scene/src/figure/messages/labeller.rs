//! [`Labeller`]: finds a free place for the label of a message in a still picture.
//!
//! It has three strategies, from the best to the last resort:
//!
//! 1. The label goes on or beside its arrow, where it covers no other line.
//! 2. The label goes anywhere on the message's route.
//! 3. The label goes away from the route, and a line connects it to the route.
//!
//! This file uses these terms:
//!
//! - A *track* is a message together with its path.
//! - A *fraction* is a position along a path, from 0 to 1.
//! - A *token* is one way to draw a message's label. An *aligned* token shows log entries in the same columns as the
//!   logs, so it must not move sideways.
//! - A *dot* is drawn for a message that gets no label.
//! - A *prominent* message is any message that is not drawn in the background.
//! - A *group* is a list of equal messages, given as indices into the tracks.
//! - A *kind* is a list of messages that have the same name, also given as indices.

use super::nearby::{WHOLE_ROUTE, nearby, nearby_fractions};
use super::still::{CROSS_RADIUS, MessageLabel};
use super::tokens::{self, Token};
use super::{MessageContext, Track, losses};
use crate::graphics::scale::{TOLERANCE, client, font_size, space, symbol};
use crate::graphics::{Font, Ink, Item, Obstacles, Shape, as_length};
use crate::layout::Point;
use crate::{Delivery, Rect, Route};
use consistory_kernel::Time;

/// If the number of prominent messages in flight exceeds this, only one message of each group gets a label.
pub(super) const LABELS_MAX: usize = 10;
/// The length of an arrow that its label must leave visible, in CSS pixels.
const VISIBLE_MIN: f64 = 20.0;
/// The least distance between a label on its route and the sides of the view, in CSS pixels.
const EDGE: f64 = space::M;
/// The sideways shift of a label that is centred on its arrow. Shifts are fractions of the label's width.
pub(super) const CENTRED: &[f64] = &[0.0];
/// The shifts that leave a label on its arrow.
const SMALL_SHIFTS: &[f64] = &[-0.2, 0.2, -0.42, 0.42];
/// The small shifts, followed by those that put a label just beside its arrow.
const ALL_SHIFTS: &[f64] = &[-0.2, 0.2, -0.42, 0.42, -0.54, 0.54];
/// The number of a message's tokens that are tried if its label may be shortened.
const WORDINGS_MAX: usize = 3;
/// As an obstacle, an arrow is approximated by every fifth of its points.
const ARROW_POINT_STRIDE: usize = 5;
/// A label usually avoids the diagram's lines. But the diagram may have drawn a line along the message's own route, and
/// a label on that route has to cover it. Such a label may cover this many straight pieces of the diagram's lines.
const OWN_LINE_PIECES_MAX: usize = 3;
/// The spacing of the places that are tried away from a route, in unscaled CSS pixels.
const SEARCH_STEP: Point = Point { x: 10.0, y: 4.0 };
/// The cost of a place away from the route is its distance from the route, plus penalties of this size. One penalty is
/// added if the label covers a frame or a table. A shortened label gets a penalty for each wording that it skips.
const PENALTY: f64 = 45.0;

/// Where a label is relative to its arrow.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Side {
    OnArrow,
    Beside,
}

/// The labels that have been placed so far, and what the next ones must avoid.
pub(super) struct Labeller<'a> {
    cx: &'a MessageContext<'a>,
    time: Time,
    /// The boxes that a label must not cover. Each placed label is appended.
    pub(super) occupied: Vec<Rect>,
    /// Points on the arrows of the messages that will arrive. The label of a lost message avoids them, because it would
    /// seem to belong to those arrows.
    arriving: Vec<Point>,
    /// The lines that labels avoid. The arrow of a prominent message is paired with its route. A partition line is
    /// paired with `None`.
    lines: Vec<(Option<Route>, Obstacles)>,
    pub(super) labels: Vec<MessageLabel>,
    /// The lines to the labels that are away from their routes, and the names beside entries.
    pub(super) annotations: Vec<Item>,
}

impl<'a> Labeller<'a> {
    pub(super) fn new(tracks: &[Track], time: Time, occupied: Vec<Rect>, cx: &'a MessageContext<'a>) -> Self {
        let arriving =
            tracks.iter().filter(|track| track.is_pending() && track.lost_at.is_none() && !track.is_background);
        let arriving = arriving.flat_map(Track::arrow_points).collect();
        let lines = lines_to_avoid(tracks, cx);
        Self { cx, time, occupied, arriving, lines, labels: Vec::new(), annotations: Vec::new() }
    }

    /// Labels the first track of a group for which there is room, and returns whether there was one. It prefers the
    /// full wording, centred on the arrow.
    pub(super) fn label_one(&mut self, tracks: &mut [Track], group: &[usize], may_shorten: bool) -> bool {
        let tokens_of = |track: &Track| tokens::of(&track.message, track.tone(), self.cx).collect();
        let wordings: Vec<Vec<Token>> = group.iter().map(|index| tokens_of(&tracks[*index])).collect();
        // Between the rows of logs, a label stays in its column even if it covers other lines.
        if self.cx.diagram.routing.columns.is_none() {
            for side in [Side::OnArrow, Side::Beside] {
                for (index, tokens) in group.iter().zip(&wordings).take(LABELS_MAX) {
                    if let Some(token) = tokens.first()
                        && self.label_without_overlap(&mut tracks[*index], token, side)
                    {
                        return true;
                    }
                }
            }
        }
        let wording_count = if may_shorten { WORDINGS_MAX } else { 1 };
        for wording in 0..wording_count {
            for shifts in [CENTRED, ALL_SHIFTS] {
                for (index, tokens) in group.iter().zip(&wordings) {
                    if let Some(token) = tokens.get(wording)
                        && self.label_on_route(&mut tracks[*index], token, WHOLE_ROUTE, shifts)
                    {
                        return true;
                    }
                }
            }
        }
        false
    }

    /// Puts a token on or beside its arrow, at the nearest free place that covers no other line and leaves both ends of
    /// the arrow visible. Returns whether there is such a place.
    pub(super) fn label_without_overlap(&mut self, track: &mut Track, token: &Token, side: Side) -> bool {
        let path = track.motion.path;
        let is_beside = side == Side::Beside;
        // A lost message's arrow is visible only up to the edge of its cross.
        let end = track.lost_at.map_or((1.0, space::XL), |fraction| (fraction, space::XL + CROSS_RADIUS));
        let ends = [(0.0, space::XL), end].map(|(fraction, gap)| (path.at(fraction), gap * self.cx.layout.scale));
        let pieces_max = if !is_beside && self.has_diagram_line(track) { OWN_LINE_PIECES_MAX } else { 0 };
        let is_clear = |place: &Point| {
            let rect = token.bounds.translated(*place);
            let with_margin = rect.expanded(if is_beside { space::XS } else { 1.0 });
            let mut other_lines = self.lines.iter().filter(|(route, _)| *route != Some(track.route));
            self.cx.layout.above_note().inset(EDGE, 0.0).encloses(rect)
                && (is_beside || ends.iter().all(|(end, gap)| rect.distance(*end) >= *gap))
                && self.is_free(rect)
                && !self.cx.layout.overlaps_content(rect)
                && self.diagram_line_pieces(rect) <= pieces_max
                && other_lines.all(|(_, line)| line.crossing(with_margin) == 0)
                && self.is_on_senders_side(track, *place)
        };
        let place = nearby_fractions(track, self.time, WHOLE_ROUTE).find_map(|fraction| {
            let at = path.at(fraction);
            match side {
                Side::OnArrow => is_clear(&at).then_some(at),
                Side::Beside => {
                    // A second point close by gives the direction of the arrow.
                    let just_before = path.at(fraction - TOLERANCE);
                    let gap = 1.0;
                    token.bounds.beside_line(at, just_before, gap).into_iter().find(is_clear)
                }
            }
        });
        let Some(place) = place else { return false };
        self.put(track, token.clone(), place);
        true
    }

    /// Returns whether the diagram has drawn a line of its own along a track's route.
    fn has_diagram_line(&self, track: &Track) -> bool {
        let link = [track.message.flight.from, track.message.flight.to];
        let follows_diagram =
            track.is_carried() || self.cx.diagram.routing.featured.iter().any(|(ends, _)| *ends == link);
        follows_diagram && self.diagram_line_pieces(Rect::square(track.motion.path.at(0.5), space::XS)) > 0
    }

    /// Counts the pieces of the diagram's arrows and brackets that pass through a box in CSS pixels.
    fn diagram_line_pieces(&self, rect: Rect) -> usize {
        self.cx.diagram.routing.obstacles.crossing(rect.scaled(self.cx.diagram.scale.recip()))
    }

    /// Puts a token at the nearest free place on its route, and returns whether there is such a place. `reach` limits
    /// the distance from the message's position, as a fraction of the route. The token is moved sideways by one of
    /// `shifts`.
    pub(super) fn label_on_route(&mut self, track: &mut Track, token: &Token, reach: f64, shifts: &[f64]) -> bool {
        let view = self.cx.layout.above_note();
        let bounds = token.bounds;
        // `bounds` is relative to the label's place. Between these two x coordinates, the label stays inside the view.
        let x_min = EDGE - bounds.left();
        let x_max = view.right() - EDGE - bounds.right();
        // Moves a place sideways, but keeps the label inside the view.
        let shifted = |point: Point, shift: f64| {
            let x = point.x + shift * bounds.width;
            Point { x: x.min(x_max).max(x_min), ..point }
        };
        let shifts = if token.is_aligned { CENTRED } else { shifts };
        let avoided = if track.message.delivery == Delivery::Lost { &self.arriving[..] } else { &[] };
        let is_free = |place: &Point| {
            let rect = bounds.translated(*place);
            self.is_free(rect)
                && self.is_on_senders_side(track, *place)
                && avoided.iter().all(|point| !rect.contains(*point))
        };
        let mut places =
            nearby(track, self.time, reach).flat_map(|point| shifts.iter().map(move |shift| shifted(point, *shift)));
        let Some(place) = places.find(is_free) else { return false };

        // A centred label moves a little if it would cover the line after a log's committed entries.
        let is_centred = shifts.len() == CENTRED.len();
        let nudges = if is_centred && !track.has_entries() { SMALL_SHIFTS } else { &[] };
        let alternatives = nudges.iter().map(|shift| shifted(place, *shift));
        let is_better = |other: &Point| is_free(other) && self.is_off_commit_lines(bounds.translated(*other));
        let mut candidates = core::iter::once(place).chain(alternatives);
        let place = candidates.find(is_better).unwrap_or(place);
        let place = self.beside_short_arrow(track, bounds, place).into_iter().find(is_free).unwrap_or(place);
        self.put(track, token.clone(), place);
        true
    }

    /// Returns places beside an arrow if a label at `place` would hide most of it, and otherwise none.
    fn beside_short_arrow(&self, track: &Track, label: Rect, place: Point) -> Vec<Point> {
        let arrow =
            Rect::around_points(&[0.0, track.lost_at.unwrap_or(1.0)].map(|fraction| track.motion.path.at(fraction)));
        // A lost message's arrow ends in a cross, which must stay visible too.
        let cross = if track.lost_at.is_some() { CROSS_RADIUS * self.cx.layout.scale } else { 0.0 };
        if arrow.width >= label.width + cross + VISIBLE_MIN || arrow.height >= label.height + cross + VISIBLE_MIN {
            return Vec::new();
        }
        let is_horizontal = arrow.height < label.height && arrow.width > label.height;
        if is_horizontal {
            return vec![place.moved(0.0, -0.5 * label.height - space::S)];
        }
        // Only the label of a lost message may move sideways. Between the rows of logs, even that label must stay in
        // its column.
        if track.lost_at.is_none() || self.cx.diagram.routing.columns.is_some() {
            return Vec::new();
        }
        let right = arrow.right() + space::S - label.left();
        let left = arrow.left() - space::S - label.right();
        vec![Point { x: right, ..place }, Point { x: left, ..place }]
    }

    /// Puts a token at the nearest free place within `distance` of its route, if there is one, and draws a line from
    /// the route to the token.
    pub(super) fn label_apart(&mut self, track: &mut Track, distance: f64) {
        let layout = self.cx.layout;
        let anchor = nearby(track, self.time, WHOLE_ROUTE)
            .find(|point| Rect::square(*point, symbol::SMALL_DOT).is_clear_of(&self.occupied, 0.0));
        let anchor = anchor.unwrap_or(track.motion.path.at(track.lost_at.unwrap_or(1.0) / 2.0));
        // Returns the coordinates from `first` up to `end`, at intervals of `step` unscaled pixels.
        let steps = |first: f64, step: f64, end: f64| {
            (0..).map(move |index| first + f64::from(index) * step * layout.scale).take_while(move |at| *at < end)
        };
        // Searches a grid for the cheapest free place. A place costs its distance from `anchor`, plus penalties.
        let mut best = None;
        let mut least_cost = distance * layout.scale;
        let movable_tokens = tokens::of(&track.message, track.tone(), self.cx).filter(|token| !token.is_aligned);
        for (wording, token) in movable_tokens.enumerate() {
            for y in steps(anchor.y - least_cost, SEARCH_STEP.y, anchor.y + least_cost) {
                for x in steps(1.0 - token.bounds.left(), SEARCH_STEP.x, layout.width) {
                    let rect = token.bounds.translated(Point { x, y });
                    let cost = rect.distance(anchor) + as_length(wording) * PENALTY;
                    if cost < least_cost && self.is_free(rect) && self.is_on_senders_side(track, rect.centre) {
                        let cost = cost + if layout.overlaps_content(rect) { PENALTY } else { 0.0 };
                        if cost < least_cost {
                            least_cost = cost;
                            best = Some((token.clone(), Point { x, y }));
                        }
                    }
                }
            }
        }
        let Some((token, place)) = best else { return };
        let ink = Ink::Tone(track.tone());
        let leader = Shape::line(&[anchor, token.bounds.translated(place).nearest(anchor)], ink, layout.scale);
        let dot = Shape::circle(anchor, symbol::SMALL_DOT * layout.scale).filled(ink);
        self.annotations.push(Item::new("leader", Rect::default()).with(leader).with(dot));
        self.put(track, token, place);
    }

    /// Assigns each dot of a kind to a label that represents it. A label with the dot's own text is preferred.
    /// Otherwise the kind's first label is used.
    pub(super) fn add_dots(&mut self, tracks: &[Track], kind: &[usize]) {
        let members = || kind.iter().map(|index| &tracks[*index]);
        let labelled = || members().filter(|track| track.token.is_some());
        for dot in members().filter(|track| track.token.is_none()) {
            let with_same_text = labelled().find(|track| track.label == dot.label);
            let Some(representative) = with_same_text.or_else(|| labelled().next()) else { continue };
            let id = representative.message.flight.id;
            if let Some(label) = self.labels.iter_mut().find(|label| label.messages[0] == id) {
                label.messages.push(dot.message.flight.id);
            }
        }
    }

    /// Some tokens show log entries instead of the message's name. This writes the name beside such a token. The name
    /// is written only once for the whole kind, beside the first token that has room.
    pub(super) fn name_entries(&mut self, tracks: &[Track], kind: &[usize]) {
        for track in kind.iter().map(|index| &tracks[*index]).filter(|track| track.has_entries()) {
            let (Some(token), Some(place)) = (&track.token, track.place) else { continue };
            // Between the rows of logs, a token that is not aligned has no entries, and already shows a name.
            if !token.is_aligned && self.cx.diagram.routing.columns.is_some() {
                continue;
            }
            let bounds = token.bounds.translated(place);
            let scale = self.cx.layout.scale;
            let is_large = bounds.height > client::HEIGHT * scale && bounds.width > 2.0 * client::HEIGHT * scale;
            let font = Font::sized(scale * if is_large { font_size::BODY } else { font_size::SMALL });
            let name = Rect { width: font.width(&track.name), height: font.size, ..bounds };
            let across = bounds.width / 2.0 + name.width / 2.0 + font.size;
            let down = bounds.height / 2.0 + name.height / 2.0 + space::XS;
            let offsets = [(across, 0.0), (-across, 0.0), (0.0, -down), (0.0, down)];
            let mut candidates = offsets.into_iter().map(|(x, y)| name.translated(Point { x, y }));
            let Some(rect) = candidates.find(|rect| self.has_room_for_name(*rect)) else { continue };
            let mut item = Item::new("name", rect);
            item.write_centred(track.name.clone(), rect.centre, font, Ink::Tone(track.tone()));
            for line in &mut item.texts {
                line.has_halo = true;
            }
            self.occupied.push(rect);
            self.annotations.push(item);
            return;
        }
    }

    fn has_room_for_name(&self, rect: Rect) -> bool {
        let with_margin = rect.expanded(space::XS);
        self.is_free(rect)
            && rect.right() + EDGE <= self.cx.layout.above_note().right()
            && self.is_off_commit_lines(with_margin)
            && self.lines.iter().all(|(_, line)| line.crossing(with_margin) == 0)
    }

    fn put(&mut self, track: &mut Track, token: Token, place: Point) {
        let rect = token.bounds.translated(place);
        self.occupied.push(rect);
        self.labels.push(MessageLabel { text: token.text.clone(), rect, messages: vec![track.message.flight.id] });
        track.token = Some(token);
        track.place = Some(place);
        track.is_dot = false;
    }

    /// Returns `false` if the message is lost and `place` is across the partition from its sender.
    fn is_on_senders_side(&self, track: &Track, place: Point) -> bool {
        let start = track.motion.path.at(track.motion.arrow.start);
        track.lost_at.is_none() || losses::crosses(start, place, self.cx.partition).is_none()
    }

    fn is_off_commit_lines(&self, rect: Rect) -> bool {
        let mut lines = self.cx.diagram.routing.columns.iter().flat_map(|columns| &columns.boundaries);
        lines.all(|line| line.scaled(self.cx.layout.scale).gap(rect) >= 1.0)
    }

    /// Returns whether a box is in view, and about a pixel or more away from every occupied box.
    fn is_free(&self, rect: Rect) -> bool {
        self.cx.layout.above_note().encloses(rect) && rect.is_clear_of(&self.occupied, 1.0 - TOLERANCE)
    }
}

/// Returns the lines that labels avoid: each distinct prominent arrow with its route, and the lines of the partition.
fn lines_to_avoid(tracks: &[Track], cx: &MessageContext<'_>) -> Vec<(Option<Route>, Obstacles)> {
    let mut lines = Vec::new();
    let mut add = |route, points: &[Point]| {
        let mut line = Obstacles::default();
        line.add(points);
        lines.push((route, line));
    };
    for (index, track) in tracks.iter().enumerate().filter(|(_, track)| !track.is_background) {
        if tracks[..index].iter().all(|other| other.route != track.route) {
            add(Some(track.route), &track.arrow_points().step_by(ARROW_POINT_STRIDE).collect::<Vec<_>>());
        }
    }
    for line in cx.partition {
        add(None, &line.points);
    }
    lines
}
