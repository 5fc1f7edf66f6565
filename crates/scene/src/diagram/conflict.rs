//! [`Conflict`]: the two facts of a violation, side by side above a diagram.

use super::canvas::{Canvas, Layer};
use super::sizing::Sizing;
use crate::graphics::scale::{breakpoint, font_size, height, line, radius, space};
use crate::graphics::{Font, Ink, Item, Length, Shape, Stack};
use crate::{Rect, Text, Tone};

/// The greatest width of a fact, and the width of the sign between the two.
const FACT_WIDTH_MAX: f64 = 300.0;
const SIGN_WIDTH: f64 = height::ROW;

/// Two facts that cannot both be right, and the key, slot or transaction that they are about. A phone has room for about 50
/// characters of the subject, and 24 of each text of a fact.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conflict {
    subject: Text,
    facts: [ConflictFact; 2],
}

/// One side of a [`Conflict`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConflictFact {
    heading: Text,
    value: Text,
    detail: Option<Text>,
    tone: Tone,
}

impl ConflictFact {
    /// Creates a fact, such as the value `7` under the heading "chosen in ballot 1.n1".
    pub fn new(heading: Text, value: Text) -> Self {
        Self { heading, value, detail: None, tone: Tone::Neutral }
    }

    /// Adds a line below the value, such as "accepted by n1, n2". A low view leaves it out.
    #[must_use]
    pub fn detail(self, detail: Text) -> Self {
        Self { detail: Some(detail), ..self }
    }

    /// Sets its colour: the one that its value has in the diagram, or else [`Tone::Good`] for what was expected and
    /// [`Tone::Bad`] for what happened.
    #[must_use]
    pub fn tone(self, tone: Tone) -> Self {
        Self { tone, ..self }
    }

    fn paint(&self, canvas: &mut Canvas<'_>, key: &str, rect: Rect, lines: Lines) {
        let border = Shape::rounded(rect, radius::CARD).filled(Ink::Card).stroked(Ink::Tone(self.tone), line::THICK);
        let mut item = Item::new(key, rect).with(border);
        let [heading, value, detail] = rect.inset(space::S, 0.0).lines(lines.heights);
        let small = Font::sized(font_size::at_most(heading.height - space::S));
        let large = Font::bold(font_size::at_most(value.height - space::XXS));
        let rows = [
            (Some(&self.heading), heading, small, Ink::Soft),
            (Some(&self.value), value, large, Ink::of_text(self.tone)),
            (self.detail.as_ref(), detail, small, Ink::Soft),
        ];
        let mut described = Vec::new();
        for (text, row, font, ink) in rows {
            let Some(text) = text.map(|text| canvas.translate(text)) else { continue };
            if row.height > 0.0 {
                let font = font.shrunk_to_fit(&text, row.width);
                // A value can have any length, so the tooltip has the rest.
                let shown =
                    if row == value { font.truncate(&text, row.width) } else { canvas.fitted(&text, font, row.width) };
                item.write_centred(shown, row.centre, font, ink);
            }
            described.push(text);
        }
        item.title = Some(described.join(", "));
        canvas.describe(described.join(", "));
        canvas.add(Layer::Above, item);
    }
}

/// The heights of the heading, the value and the detail of a fact, and the space around them.
#[derive(Clone, Copy)]
struct Lines {
    heights: [f64; 3],
    padding: f64,
}

impl Lines {
    fn new(sizing: &Sizing<'_>, view: Rect) -> Self {
        if sizing.is_abridged || view.height < breakpoint::ROOMY {
            Self { heights: [height::TEXT, height::LINE, 0.0], padding: space::XXS }
        } else if view.width < breakpoint::WIDE {
            Self { heights: [height::TEXT, height::CHIP, height::TEXT], padding: space::XS }
        } else {
            Self { heights: [height::LINE, height::TALL, height::LINE], padding: space::M }
        }
    }
}

/// A horizontal strip of a conflict.
enum Part {
    Subject,
    Facts,
}

impl Conflict {
    /// Creates a conflict. `first` is the earlier fact, or the expected one.
    pub fn new(subject: Text, first: ConflictFact, second: ConflictFact) -> Self {
        Self { subject, facts: [first, second] }
    }

    fn parts(lines: Lines) -> Stack<Part> {
        let mut stack = Stack::new();
        stack.add(Part::Subject, height::LINE);
        stack.gap(lines.padding);
        stack.add(Part::Facts, lines.heights.iter().sum::<f64>() + 2.0 * lines.padding);
        stack.gap(2.0 * lines.padding);
        stack
    }

    /// Returns the height that a conflict takes in a view.
    pub(crate) fn height(sizing: &Sizing<'_>, view: Rect) -> f64 {
        Self::parts(Lines::new(sizing, view)).least()
    }

    /// Draws it in an area of [its height](Self::height) in `view`.
    pub(crate) fn paint(&self, canvas: &mut Canvas<'_>, area: Rect, view: Rect) {
        let lines = Lines::new(&canvas.sizing, view);
        let red = Ink::Tone(Tone::Bad);
        let mut item = Item::new("conflict", area);
        for (part, rect) in Self::parts(lines).down(area) {
            match part {
                Part::Subject => {
                    let subject = canvas.translate(&self.subject);
                    let font = Font::HEADING.shrunk_to_fit(&subject, rect.width);
                    item.write_centred(canvas.fitted(&subject, font, rect.width), rect.centre, font, red);
                    canvas.describe(subject);
                }
                Part::Facts => {
                    let width = Length::growing(0.0, 1.0).by_at_most(FACT_WIDTH_MAX);
                    let gap = SIGN_WIDTH + 2.0 * lines.padding;
                    let facts = Stack::with_gaps(self.facts.iter().map(|fact| (fact, width)), gap.into());
                    for (index, (fact, own)) in facts.across(rect.inset(1.0, 0.0)).into_iter().enumerate() {
                        fact.paint(canvas, &format!("conflict/{index}"), own, lines);
                    }
                    item.write_centred("≠".to_owned(), rect.centre, Font::bold(font_size::HEADLINE), red);
                }
            }
        }
        canvas.add(Layer::Above, item);
        canvas.cover(area);
    }
}
