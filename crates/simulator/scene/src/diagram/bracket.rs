//! [`Bracket`]: a named set of nodes, such as a quorum, marked along one side of their cards.
//!
//! A bracket's "depth" is its extent away from the cards, including its label. Its "spine" is its long line, parallel
//! to the cards. A "run" is a sequence of adjacent cards that are all members.
//!
//! Several brackets can be stacked beside the same cards. The bracket at "level" 0 is nearest to the cards.

use super::canvas::{Canvas, Layer};
use crate::graphics::scale::{dashes, font_size, line, space};
use crate::graphics::{Font, Ink, Item, Shape, Target, as_length};
use crate::layout::Point;
use crate::{Rect, Text, Tone, sort};
use consistory_kernel::ProcessId;

/// The depth of a bracket whose label has the regular font size.
pub(super) const DEPTH: f64 = 44.0;
/// The depth of a bracket whose label has the smallest font size.
pub(crate) const DEPTH_MIN: f64 = 21.0;
/// The depth of a bracket with a bold label below a row of cards.
pub(super) const ROW_DEPTH: f64 = 27.0;

/// A bracket at the left of a column of cards, or below a row of cards. It is dotted where it passes cards that are not
/// its members.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bracket {
    pub(super) members: Vec<ProcessId>,
    label: Text,
    tone: Tone,
    mention: Option<Text>,
}

/// How a bracket is drawn.
#[derive(Clone, Copy)]
struct Look {
    /// Whether the bracket is vertical, beside a column of cards.
    is_upright: bool,
    depth: f64,
    font: Font,
    /// Whether the label is moved outward along the bracket, toward the nearer end of the row of cards. Two quorums
    /// overlap in the middle of the row, so a label there could belong to either of them.
    is_outward: bool,
}

impl Bracket {
    /// Creates a bracket. Without members it is not drawn.
    pub fn new(members: impl IntoIterator<Item = ProcessId>, label: Text, tone: Tone) -> Self {
        Self { members: members.into_iter().collect(), label, tone, mention: None }
    }

    /// Sets other names for the bracket, separated by `|`. A caption can refer to the bracket by these names or by its
    /// label.
    #[must_use]
    pub fn mentioned_as(self, words: Text) -> Self {
        Self { mention: Some(words), ..self }
    }

    /// Draws the bracket at `level`. All the stacked brackets have the same `depth`. `neighbours` are all nodes in the
    /// row or column of cards, including the members.
    pub(crate) fn paint(&self, canvas: &mut Canvas<'_>, neighbours: &[ProcessId], level: usize, depth: f64) {
        let card_of = |&id: &ProcessId| canvas.find(&id.into()).map(|rect| (id, rect));
        let cards: Vec<(ProcessId, Rect)> = neighbours.iter().filter_map(card_of).collect();
        // The cards form a column if their centres are at the same x, to within a pixel.
        let is_aligned = |one: Rect, other: Rect| (one.centre.x - other.centre.x).abs() < 1.0;
        let mut adjacent_cards = cards.iter().zip(cards.iter().skip(1));
        let is_upright = adjacent_cards.all(|((_, card), (_, next))| is_aligned(*card, *next));
        let font = Font::sized(if depth < DEPTH { font_size::SMALL } else { font_size::BODY });
        self.draw(canvas, cards, level, Look { is_upright, depth, font, is_outward: false });
    }

    /// Draws the bracket at `level` below a row of cards, with a bold label.
    pub(super) fn paint_below(&self, canvas: &mut Canvas<'_>, cards: &[(ProcessId, Rect)], level: usize) {
        let look = Look { is_upright: false, depth: ROW_DEPTH, font: Font::HEADING, is_outward: true };
        self.draw(canvas, cards.to_vec(), level, look);
    }

    fn draw(&self, canvas: &mut Canvas<'_>, mut cards: Vec<(ProcessId, Rect)>, level: usize, look: Look) {
        let Look { is_upright, depth, font, is_outward } = look;
        let Some(all_cards) = cards.iter().map(|(_, rect)| *rect).reduce(Rect::union) else { return };
        let extent = |rect: &Rect| if is_upright { [rect.top(), rect.bottom()] } else { [rect.left(), rect.right()] };
        // Maps a position along the cards and a distance from them to a point.
        let point = |along: f64, distance: f64| {
            let distance = distance + as_length(level) * depth;
            if is_upright {
                Point { x: all_cards.left() - distance, y: along }
            } else {
                Point { x: along, y: all_cards.bottom() + distance }
            }
        };
        let start_of = |rect: &Rect| if is_upright { rect.top() } else { rect.left() };
        sort::by(&mut cards, |(_, one), (_, other)| start_of(one).total_cmp(&start_of(other)));
        let runs = self.runs(&cards, extent);
        let Some([start, first_run_end]) = runs.first() else { return };
        let Some([_, end]) = runs.last() else { return };

        let label_gap = if depth < DEPTH { space::XS } else { space::L };
        // The distance of the spine from the cards. The label is beyond the spine.
        let spine = depth - font.size - label_gap;
        let ink = Ink::Tone(self.tone);
        let key = format!("bracket/{level}");
        let mut item = Item::around(&key, &[point(*start, 0.0), point(*end, depth)]);
        item.shapes = self.lines(&runs, spine, &point);
        canvas.routing.obstacles.add(&[point(*start, spine), point(*end, spine)]);

        let label = canvas.translate(&self.label);
        let [cards_start, cards_end] = extent(&all_cards);
        let half_width = font.width(&label) / 2.0;
        let label_centre = if is_outward {
            // How far the label can move from the bracket's middle without passing the bracket's ends.
            let shift = ((end - start) / 2.0 - half_width).max(0.0);
            let room_before = start - cards_start;
            let room_after = cards_end - end;
            // A bracket in the exact middle of the row has its label at the start. The margin of one pixel keeps
            // rounding errors from changing that.
            let is_nearer_to_end = room_before > room_after + 1.0;
            start.midpoint(*end) + if is_nearer_to_end { shift } else { -shift }
        } else {
            // Centre the label on the first run. Beside a dotted part, the label would seem to name nodes that are
            // not members.
            start.midpoint(*first_run_end)
        };
        // Keep the label within the extent of the cards.
        let label_centre = label_centre.min(cards_end - half_width).max(cards_start + half_width);
        let at = point(label_centre, depth - font.size / 2.0);
        if is_upright {
            item.write_upward(label, at, font, ink);
        } else {
            item.write_centred(label, at, font, ink);
        }
        canvas.add(Layer::Lines, item);
        self.describe_and_link(canvas);
    }

    /// Returns where each run of adjacent members starts and ends, given the cards in their order.
    fn runs(&self, cards: &[(ProcessId, Rect)], extent: impl Fn(&Rect) -> [f64; 2]) -> Vec<[f64; 2]> {
        let ends_of = |run: &[(ProcessId, Rect)]| {
            let (_, first) = run.first()?;
            let (_, last) = run.last()?;
            let [start, _] = extent(first);
            let [_, end] = extent(last);
            Some([start, end])
        };
        cards.split(|(id, _)| !self.members.contains(id)).filter_map(ends_of).collect()
    }

    /// Returns a solid bracket around each run, and dotted lines between the runs, at the distance `spine` from the
    /// cards. `point` maps a position along the cards and a distance from them to a point.
    pub(super) fn lines(&self, runs: &[[f64; 2]], spine: f64, point: &dyn Fn(f64, f64) -> Point) -> Vec<Shape> {
        let ink = Ink::Tone(self.tone);
        let mut shapes = Vec::new();
        for [start, end] in runs {
            // At both ends of a run, the line turns and goes halfway toward the cards.
            let corners =
                [point(*start, spine / 2.0), point(*start, spine), point(*end, spine), point(*end, spine / 2.0)];
            shapes.push(Shape::line(&corners, ink, line::REGULAR));
        }
        let neighbours = runs.iter().zip(runs.iter().skip(1));
        let between = neighbours.map(|([_, end], [next_start, _])| [point(*end, spine), point(*next_start, spine)]);
        shapes.push(Shape::segments(between).stroked(ink, line::THIN).patterned(dashes::DOTTED));
        shapes
    }

    /// Adds the bracket to the text alternative. Also registers its label and the words of [`Self::mentioned_as`], so
    /// that a caption which uses them links to the members.
    fn describe_and_link(&self, canvas: &mut Canvas<'_>) {
        let label = canvas.translate(&self.label);
        let names: Vec<String> = self.members.iter().map(|id| canvas.name(*id)).collect();
        canvas.describe(format!("{label}: {}", names.join(", ")));
        let words = match &self.mention {
            Some(other_names) => format!("{}|{label}", canvas.translate(other_names)),
            None => label,
        };
        for id in &self.members {
            canvas.vocabulary.add_all(&words, self.tone, &Target::Process(*id));
        }
    }
}
