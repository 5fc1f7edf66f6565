//! Finds free places in a figure for the buttons of the messages and timers that wait for the user.

use super::{Figure, Track};
use crate::Rect;
use crate::layout::Point;
use consistory_kernel::ProcessId;

/// How far along the way from sender to receiver a message would best wait, in order of preference.
const FRACTIONS: [f64; 5] = [0.68, 0.55, 0.8, 0.42, 0.3];
/// The distance between the places that are tried, and the least gap between buttons, in CSS pixels.
const GRID: f64 = 10.0;
const GAP: f64 = 3.0;
/// How far buttons move to keep the figure's texts and drawings uncovered, in CSS pixels.
const DETOUR_MAX: f64 = 180.0;
/// A frame that is this many times as wide as its timers is a row, which has room for them.
const ROW_MIN: f64 = 4.0;

/// A group of buttons.
#[derive(Clone, Copy, Debug)]
pub struct Buttons<'a> {
    /// The sender of its messages, or the process whose timers it has.
    pub from: ProcessId,
    /// The receiver of its messages.
    pub to: Option<ProcessId>,
    /// The way of its first message.
    pub track: Option<&'a Track>,
    /// Its width and height, in CSS pixels.
    pub size: (f64, f64),
}

impl Figure {
    /// Places each group, in order: messages between their processes, and timers beside theirs. A group never covers
    /// another. It covers a card only if the figure has no other room, and gets no place if it has none at all.
    pub fn place_buttons(&self, groups: &[Buttons<'_>]) -> Vec<Option<Rect>> {
        let layout = &self.layout;
        let view = Rect::from_top_left(0.0, 0.0, layout.width, layout.height);
        let cards: Vec<Rect> = layout.boxes().filter_map(|(id, _)| layout.outline(*id)).collect();
        let mut placed: Vec<Option<Rect>> = Vec::new();
        for group in groups {
            let (width, height) = group.size;
            let at = |centre| Rect { centre, width, height };
            let avoids = |rect: Rect, others: &[Rect]| rect.is_clear_of(others, GAP);
            let is_unused =
                |rect: &Rect| view.encloses(*rect) && placed.iter().flatten().all(|other| other.gap(*rect) >= GAP);
            let is_free = |rect: &Rect| is_unused(rect) && avoids(*rect, &cards);
            let is_empty =
                |rect: &Rect| is_free(rect) && avoids(*rect, &self.drawing.covered) && !layout.overlaps_content(*rect);
            let best = self.best_places(group);
            let start = best.first().copied().unwrap_or(view.centre);
            let near = |reach| around(start, reach).map(at);
            let anywhere = layout.width.max(layout.height);
            let in_frame =
                || self.place_in_frame(group).filter(|rect| is_unused(rect) && avoids(*rect, &self.drawing.covered));
            let at_best = best.iter().copied().map(at).find(is_empty);
            let found = at_best.or_else(in_frame).or_else(|| near(DETOUR_MAX).find(is_empty));
            placed.push(found.or_else(|| near(anywhere).find(is_free)).or_else(|| near(anywhere).find(is_unused)));
        }
        placed
    }

    /// Returns the points at which the line through a group's place leaves its process, and reaches its receiver.
    pub fn ends_of_buttons(&self, Buttons { from, to, track, .. }: &Buttons<'_>, place: Rect) -> [Option<Point>; 2] {
        // Along a time axis, a message travels from line to line, far from the cards.
        let end = |id: ProcessId, progress: f64| {
            let outline = self.layout.outline(id)?;
            let on_route = track.map(|track| track.position(progress)).filter(|point| outline.distance(*point) > GRID);
            Some(on_route.unwrap_or_else(|| outline.edge_toward(place.centre)))
        };
        [end(*from, 0.0), to.and_then(|to| end(to, 1.0))]
    }

    /// Returns the place of a node's timers at the end of its frame, if that is a wide row.
    fn place_in_frame(&self, &Buttons { from, to, size: (width, height), .. }: &Buttons<'_>) -> Option<Rect> {
        let frame = self.layout.outline(from).filter(|frame| to.is_none() && frame.width > ROW_MIN * width)?;
        Some(Rect { centre: Point { x: frame.right() - width / 2.0 - GAP, y: frame.centre.y }, width, height })
    }

    /// Returns the centres that suit a group best.
    fn best_places(&self, Buttons { from, to, track, size: (width, height) }: &Buttons<'_>) -> Vec<Point> {
        let Some(own) = self.layout.outline(*from) else { return Vec::new() };
        if let Some(track) = track.filter(|_| *to != Some(*from)) {
            return FRACTIONS.iter().map(|fraction| track.position(*fraction)).collect();
        }
        let (x, y) = (own.centre.x, own.centre.y);
        let (aside, apart) = ((own.width + width) / 2.0 + GAP + 1.0, (own.height + height) / 2.0 + GAP + 1.0);
        // The side that faces away from the middle is the least likely to have messages.
        let aside = if x < self.layout.width / 2.0 { -aside } else { aside };
        // A card's own buttons open above it.
        [(x + aside, y), (x, y + apart), (x - aside, y), (x, y - apart)].map(|(x, y)| Point { x, y }).to_vec()
    }
}

/// Iterates over the points of a grid around `centre`, in squares that grow up to the distance `reach`.
fn around(centre: Point, reach: f64) -> impl Iterator<Item = Point> {
    let rings = (0_i32..).take_while(move |ring| f64::from(*ring) * GRID <= reach);
    let offsets = rings.flat_map(|ring| {
        let sides = move |step: i32| [(step, -ring), (step, ring), (-ring, step), (ring, step)];
        (0..=ring).flat_map(move |step| sides(step).into_iter().chain(sides(-step)))
    });
    offsets.map(move |(x, y)| Point { x: centre.x + f64::from(x) * GRID, y: centre.y + f64::from(y) * GRID })
}
