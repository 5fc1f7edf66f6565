//! [`Bracket`]: a named set of nodes, such as a quorum, marked along one side of their cards.

use super::canvas::{Canvas, Layer};
use crate::graphics::scale::{dashes, font_size, line, space};
use crate::graphics::{Align, Font, Ink, Item, Shape, Target, as_length};
use crate::layout::Point;
use crate::{Rect, Text, Tone};
use consistory_kernel::ProcessId;

/// The space that a bracket with its label takes beside the cards: with regular text, and with the smallest.
pub(super) const DEPTH: f64 = 44.0;
pub(crate) const DEPTH_MIN: f64 = 21.0;
/// The space that a quorum takes below a row of replicas.
pub(super) const ROW_DEPTH: f64 = 27.0;

/// A bracket at the left of cards that are above each other, or else below them. Where other cards are between its members,
/// it is dotted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bracket {
    pub(super) members: Vec<ProcessId>,
    label: Text,
    tone: Tone,
    mention: Option<Text>,
}

#[derive(Clone, Copy)]
struct Look {
    is_upright: bool,
    depth: f64,
    font: Font,
    /// Whether the label is at the end that is nearer to an end of the line, where quorums do not overlap.
    is_outward: bool,
}

impl Bracket {
    /// Creates a bracket. Without members it is not drawn.
    pub fn new(members: impl IntoIterator<Item = ProcessId>, label: Text, tone: Tone) -> Self {
        Self { members: members.into_iter().collect(), label, tone, mention: None }
    }

    /// Sets the words by which captions refer to it besides its label, separated by `|`.
    #[must_use]
    pub fn mentioned_as(self, words: Text) -> Self {
        Self { mention: Some(words), ..self }
    }

    /// Draws the bracket outside of `level` others, each `depth` deep. `neighbours` are the nodes in its line, with its members.
    pub(crate) fn paint(&self, canvas: &mut Canvas<'_>, neighbours: &[ProcessId], level: usize, depth: f64) {
        let cards: Vec<(ProcessId, Rect)> =
            neighbours.iter().filter_map(|id| Some((*id, canvas.find(&(*id).into())?))).collect();
        let is_upright = cards.windows(2).all(|pair| (pair[0].1.centre.x - pair[1].1.centre.x).abs() < 1.0);
        let font = Font::sized(if depth < DEPTH { font_size::SMALL } else { font_size::BODY });
        self.draw(canvas, cards, level, Look { is_upright, depth, font, is_outward: false });
    }

    /// Draws the bracket with a bold label below a row of cards, and below `level` others.
    pub(super) fn paint_below(&self, canvas: &mut Canvas<'_>, cards: &[(ProcessId, Rect)], level: usize) {
        let look = Look { is_upright: false, depth: ROW_DEPTH, font: Font::HEADING, is_outward: true };
        self.draw(canvas, cards.to_vec(), level, look);
    }

    fn draw(&self, canvas: &mut Canvas<'_>, mut cards: Vec<(ProcessId, Rect)>, level: usize, look: Look) {
        let Look { is_upright, depth, font, is_outward } = look;
        let Some(all) = cards.iter().map(|(_, rect)| *rect).reduce(Rect::union) else { return };
        let extent = |rect: &Rect| if is_upright { [rect.top(), rect.bottom()] } else { [rect.left(), rect.right()] };
        let point = |along: f64, out: f64| {
            let out = out + as_length(level) * depth;
            if is_upright { Point { x: all.left() - out, y: along } } else { Point { x: along, y: all.bottom() + out } }
        };
        cards.sort_by(|one, other| extent(&one.1)[0].total_cmp(&extent(&other.1)[0]));
        let runs = self.runs(&cards, extent);
        let (Some([start, _]), Some([_, end])) = (runs.first(), runs.last()) else { return };

        let spine = depth - font.size - if depth < DEPTH { space::XS } else { space::L };
        let ink = Ink::Tone(self.tone);
        let key = format!("bracket/{level}");
        let mut item = Item::new(&key, Rect::around_points(&[point(*start, 0.0), point(*end, depth)]));
        item.shapes = self.lines(&runs, spine, &point);
        canvas.routing.obstacles.add(&[point(*start, spine), point(*end, spine)]);

        let label = canvas.translate(&self.label);
        let [first, last] = extent(&all);
        let half = font.width(&label) / 2.0;
        let slack = if is_outward { ((end - start) / 2.0 - half).max(0.0) } else { 0.0 };
        let shift = if start - first > last - end + 1.0 { slack } else { -slack };
        // Beside a gap, the label would seem to name the nodes that are no members.
        let middle = if is_outward { start.midpoint(*end) + shift } else { start.midpoint(runs[0][1]) };
        let middle = middle.min(last - half).max(first + half);
        let at = point(middle, depth - font.size / 2.0);
        if is_upright {
            item.write_upward(label, at, font, ink);
        } else {
            item.write(label, at, font, Align::Middle, ink);
        }
        canvas.add(Layer::Lines, item);
        self.declare(canvas);
    }

    /// Returns where each run of adjacent members starts and ends, given the cards of a line in their order.
    fn runs(&self, cards: &[(ProcessId, Rect)], extent: impl Fn(&Rect) -> [f64; 2]) -> Vec<[f64; 2]> {
        let adjacent = cards.split(|(id, _)| !self.members.contains(id));
        adjacent.filter_map(|run| Some([extent(&run.first()?.1)[0], extent(&run.last()?.1)[1]])).collect()
    }

    /// Returns its lines, `spine` away from the cards. `point` takes a position along the cards and a distance from them.
    pub(super) fn lines(&self, runs: &[[f64; 2]], spine: f64, point: &dyn Fn(f64, f64) -> Point) -> Vec<Shape> {
        let ink = Ink::Tone(self.tone);
        let mut shapes = Vec::new();
        for [start, end] in runs {
            let corners =
                [point(*start, spine / 2.0), point(*start, spine), point(*end, spine), point(*end, spine / 2.0)];
            shapes.push(Shape::line(&corners, ink, line::REGULAR));
        }
        let between = runs.windows(2).map(|pair| [point(pair[0][1], spine), point(pair[1][0], spine)]);
        shapes.push(Shape::segments(between).stroked(ink, line::THIN).patterned(dashes::DOTTED));
        shapes
    }

    /// Adds it to the text alternative, and links its words to its members.
    fn declare(&self, canvas: &mut Canvas<'_>) {
        let label = canvas.translate(&self.label);
        let names: Vec<String> = self.members.iter().map(|id| canvas.name_of(&(*id).into())).collect();
        canvas.describe(format!("{label}: {}", names.join(", ")));
        let words =
            self.mention.iter().map(|words| canvas.translate(words)).chain([label]).collect::<Vec<_>>().join("|");
        for id in &self.members {
            canvas.vocabulary.add_all(&words, self.tone, &Target::Process(*id));
        }
    }
}
