//! [`Conflict`]: the two facts of a violation, side by side above a diagram, and the rule that was off.

use super::block::Element;
use super::canvas::{Canvas, Layer};
use super::note::NUMBER_RADIUS;
use super::sizing::Sizing;
use super::{AlertAge, Anchor, Note};
use crate::graphics::scale::{breakpoint, font_size, height, line, radius, space};
use crate::graphics::{Font, Ink, Item, Length, Shape, Stack};
use crate::layout::Point;
use crate::{Rect, Text, Tone, text};
use consistory_kernel::{MessageId, ProcessId};

/// The greatest width of a fact.
const FACT_WIDTH_MAX: f64 = 260.0;
/// The width of the sign between the two facts, such as "≠".
const SIGN_WIDTH: f64 = height::ROW;

/// Two facts that cannot both be right, and their subject: the key, slot or transaction that they are about. A phone
/// has room for about 50 characters of the subject, and for 24 characters in each line of a fact.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conflict {
    subject: Text,
    pub(super) facts: [ConflictFact; 2],
    relation: Relation,
    pub(super) rule: Option<SkippedRule>,
    /// Whether it takes its least size in any view, with its rule above the facts.
    pub(super) is_small: bool,
}

/// A disabled rule, and the event at which it would have prevented a violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SkippedRule {
    /// The rule, and what happened without it.
    pub note: Note,
    /// The process at which it would have acted.
    pub process: ProcessId,
    /// The message that the process was handling.
    pub message: Option<MessageId>,
}

/// How the facts of a [`Conflict`] contradict each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Relation {
    /// The values should have been equal.
    Unequal,
    /// The values should have differed. The sign is "=" if their texts are the same, and "≠" otherwise.
    PerhapsEqual,
    /// The facts are not two values of one thing.
    Incompatible,
}

/// One side of a [`Conflict`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConflictFact {
    heading: Text,
    value: Text,
    detail: Option<Text>,
    pub(super) tone: Tone,
    pub(super) evidence: Vec<Anchor>,
}

impl ConflictFact {
    /// Creates a fact, such as the value `7` under the heading "chosen in ballot 1.n1".
    pub fn new(heading: Text, value: Text) -> Self {
        Self { heading, value, detail: None, tone: Tone::Neutral, evidence: Vec::new() }
    }

    /// Adds a line below the value, such as "accepted by n1, n2". It is left out if the view is not tall enough.
    #[must_use]
    pub fn detail(self, detail: Text) -> Self {
        Self { detail: Some(detail), ..self }
    }

    /// Sets the fact's colour. Use the colour that its value has in the diagram, or else [`Tone::Good`] for what was
    /// expected and [`Tone::Bad`] for what happened.
    #[must_use]
    pub fn tone(self, tone: Tone) -> Self {
        Self { tone, ..self }
    }

    /// Puts the fact's number at a process or an element that shows it.
    ///
    /// If this method is not called, the numbers have default places. The first fact's is at everything that the alert
    /// [contrasts](super::Alert::contrasting). The second fact's is at the thing that the alert
    /// [marks](super::Alert::marking), but only if exactly one thing is marked.
    #[must_use]
    pub fn shown_by(mut self, anchor: Anchor) -> Self {
        self.evidence.push(anchor);
        self
    }

    /// Draws the fact in one line: the value, preceded by the heading if there is room.
    fn paint_line(&self, canvas: &mut Canvas<'_>, key: &str, rect: Rect) {
        let value = canvas.translate(&self.value);
        let full_text = format!("{} {value}", canvas.translate(&self.heading));
        let font = Font::bold(font_size::SMALL);
        let room = rect.width - 2.0 * space::S;
        let shown = if font.width(&full_text) <= room { full_text.clone() } else { font.truncate(&value, room) };
        let border = Shape::rounded(rect, radius::CHIP).filled(Ink::Card).stroked(Ink::Tone(self.tone), line::REGULAR);
        let mut item = Item::new(key, rect).with(border);
        item.write_centred(shown, rect.centre, font, Ink::of_text(self.tone));
        canvas.set_title(&mut item, full_text);
        canvas.add(Layer::Above, item);
    }

    fn paint(&self, canvas: &mut Canvas<'_>, key: &str, rect: Rect, lines: Lines) {
        let border = Shape::rounded(rect, radius::CARD).filled(Ink::Card).stroked(Ink::Tone(self.tone), line::THICK);
        let mut item = Item::new(key, rect).with(border);
        let [heading_row, value_row, detail_row] = rect.inset(space::S, 0.0).lines(lines.heights);
        // Use the largest fonts that the lines' heights allow.
        let small = Font::sized(font_size::at_most(heading_row.height - space::S));
        let large = Font::bold(font_size::at_most(value_row.height - space::XXS));
        let rows = [
            (Some(&self.heading), heading_row, small, Ink::Soft),
            (Some(&self.value), value_row, large, Ink::of_text(self.tone)),
            (self.detail.as_ref(), detail_row, small, Ink::Soft),
        ];
        let mut described = Vec::new();
        for (text, row, font, ink) in rows {
            let Some(text) = text.map(|text| canvas.translate(text)) else { continue };
            if row.height > 0.0 {
                let font = font.shrunk_to_fit(&text, row.width);
                // A value can have any length, so truncating it is expected, and the tooltip has the full text. For the
                // other texts, `fitted` records a truncation as a defect of the layout.
                let shown = if row == value_row {
                    font.truncate(&text, row.width)
                } else {
                    canvas.fitted(&text, font, row.width)
                };
                item.write_centred(shown, row.centre, font, ink);
            }
            described.push(text);
        }
        canvas.set_title(&mut item, described.join(", "));
        canvas.add(Layer::Above, item);
    }
}

/// The heights of the heading, the value and the detail of a fact, and the space around them.
#[derive(Clone, Copy)]
struct Lines {
    heights: [f64; 3],
    padding: f64,
}

/// How much of a conflict a view has room for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ConflictForm {
    Whole,
    /// Each fact in one line, without the subject.
    OneLine,
}

/// A horizontal strip of a conflict.
enum Part {
    Subject,
    Facts,
    /// The rule, if there is no room for it between the facts.
    Rule,
}

impl Conflict {
    /// The height of a conflict in [`ConflictForm::OneLine`].
    pub(crate) const LINE: f64 = height::LINE;

    /// Creates a conflict. `first` is the earlier fact, or the expected one.
    pub fn new(subject: Text, first: ConflictFact, second: ConflictFact) -> Self {
        Self { subject, facts: [first, second], relation: Relation::Unequal, rule: None, is_small: false }
    }

    /// Use this for values that should have differed. If the values are the same, the sign between the facts is "="
    /// instead of "≠".
    #[must_use]
    pub fn or_equal(self) -> Self {
        Self { relation: Relation::PerhapsEqual, ..self }
    }

    /// Puts "but" between the facts instead of "≠", for facts that are not two values of one thing.
    #[must_use]
    pub fn incompatible(self) -> Self {
        Self { relation: Relation::Incompatible, ..self }
    }

    fn sign(&self, canvas: &Canvas<'_>) -> String {
        let [first, second] = self.facts.each_ref().map(|fact| canvas.translate(&fact.value));
        match self.relation {
            Relation::Incompatible => canvas.translate(&Text::key("figure.but")),
            Relation::PerhapsEqual if first == second => "=".to_owned(),
            Relation::PerhapsEqual | Relation::Unequal => "≠".to_owned(),
        }
    }

    /// Chooses the heights of a fact's lines for the size of the view. A height of 0 omits the detail.
    fn line_heights(&self, sizing: &Sizing<'_>, view: Rect) -> Lines {
        let has_detail = self.facts.iter().any(|fact| fact.detail.is_some());
        let detail_height = |height| if has_detail { height } else { 0.0 };
        if sizing.is_abridged {
            Lines { heights: [height::TEXT, height::LINE, 0.0], padding: space::XXS }
        } else if view.height < breakpoint::ROOMY || self.is_small {
            Lines { heights: [height::TEXT, height::CHIP, 0.0], padding: space::XXS }
        } else if view.width < breakpoint::WIDE {
            Lines { heights: [height::TEXT, height::CHIP, detail_height(height::TEXT)], padding: space::XS }
        } else {
            Lines { heights: [height::LINE, height::TALL, detail_height(height::LINE)], padding: space::M }
        }
    }

    /// Returns whether a width is enough for its rule, if it has one.
    pub(crate) fn has_room_for_rule(&self, width: f64) -> bool {
        self.rule.is_none() || width >= breakpoint::DESKTOP
    }

    /// Returns the rule if it stands between the facts.
    fn rule_between(&self, width: f64) -> Option<&SkippedRule> {
        self.rule.as_ref().filter(|_| width >= breakpoint::DESKTOP && !self.is_small)
    }

    fn parts(&self, lines: Lines, width: f64) -> Stack<Part> {
        let mut stack = Stack::new();
        if self.rule.is_some() && self.rule_between(width).is_none() {
            stack.add(Part::Rule, Note::least_height(width));
            stack.gap(space::L);
        }
        stack.add(Part::Subject, height::LINE);
        stack.gap(lines.padding + space::S);
        let facts_height = lines.heights.iter().sum::<f64>() + 2.0 * lines.padding;
        if self.rule_between(width).is_some() {
            stack.add(Part::Facts, facts_height.max(Note::least_height(width / 2.0)));
        } else {
            stack.add(Part::Facts, facts_height);
        }
        stack.gap(lines.padding + space::M);
        stack
    }

    /// Returns the translated subject. If time has passed since the violation, the text also says when it happened,
    /// provided that it still fits into `width`.
    fn subject(&self, canvas: &Canvas<'_>, width: f64) -> String {
        let subject = canvas.translate(&self.subject);
        let earlier = canvas.alert().filter(|alert| alert.age == AlertAge::Earlier);
        let Some(time) = earlier.and_then(|alert| alert.sentence().arg("time")) else { return subject };
        let dated = canvas.translate(&text!("figure.at-time", time = time.clone(), subject = subject.clone()));
        let shrunk_font = Font::HEADING.shrunk_to_fit(&dated, width);
        if shrunk_font.width(&dated) <= width { dated } else { subject }
    }

    /// Returns the height that the conflict takes in a view, at a width.
    pub(crate) fn height(&self, sizing: &Sizing<'_>, view: Rect, width: f64) -> f64 {
        self.parts(self.line_heights(sizing, view), width).least()
    }

    /// Draws the two facts in one line of the height [`Self::LINE`].
    pub(crate) fn paint_line(&self, canvas: &mut Canvas<'_>, area: Rect) {
        canvas.describe(canvas.translate(&self.subject));
        let line = area.top_part(Self::LINE - space::XXS);
        for (index, (fact, rect)) in self.facts_across(line, 0.0).into_iter().enumerate() {
            fact.paint_line(canvas, &format!("conflict/{index}"), rect);
        }
        let mut item = Item::new("conflict", area);
        item.write_centred(self.sign(canvas), line.centre, Font::HEADING, Ink::Tone(Tone::Bad));
        canvas.add(Layer::Above, item);
        canvas.cover(area);
    }

    /// Places the two facts side by side, with room for the sign between them.
    fn facts_across(&self, rect: Rect, padding: f64) -> Vec<(&ConflictFact, Rect)> {
        // Both facts have the same weight, so they share the space equally.
        let least_width = 0.0;
        let weight = 1.0;
        let width = Length::growing(least_width, weight).by_at_most(FACT_WIDTH_MAX);
        let gap = SIGN_WIDTH + 2.0 * padding;
        let facts = Stack::with_gaps(self.facts.iter().map(|fact| (fact, width)), gap.into());
        // Leave a pixel on each side for the borders.
        facts.across(rect.inset(1.0, 0.0))
    }

    /// Draws the conflict in an area of [its height](Self::height) in `view`.
    pub(crate) fn paint(&self, canvas: &mut Canvas<'_>, area: Rect, view: Rect) {
        let lines = self.line_heights(&canvas.sizing, view);
        let red = Ink::Tone(Tone::Bad);
        let mut item = Item::new("conflict", area);
        for (part, rect) in self.parts(lines, area.width).down(area) {
            match part {
                Part::Subject => {
                    let subject = self.subject(canvas, rect.width);
                    let font = if view.width < breakpoint::WIDE { Font::HEADING } else { Font::bold(font_size::NAME) };
                    let font = font.shrunk_to_fit(&subject, rect.width);
                    item.write_centred(canvas.fitted(&subject, font, rect.width), rect.centre, font, red);
                    canvas.describe(subject);
                }
                Part::Rule => self.rule.iter().for_each(|rule| rule.note.paint(canvas, rect)),
                Part::Facts if self.rule_between(area.width).is_some() => {
                    let rect = rect.inset(NUMBER_RADIUS, 0.0);
                    let width = FACT_WIDTH_MAX.min(rect.width / 5.0 + SIGN_WIDTH);
                    let middle = rect.inset(width + 2.0 * SIGN_WIDTH, 0.0);
                    self.facts[0].paint(canvas, "conflict/0", rect.left_part(width), lines);
                    self.rule.iter().for_each(|rule| rule.note.paint_as_rule(canvas, middle));
                    self.facts[1].paint(canvas, "conflict/1", rect.with_left(rect.right() - width), lines);
                    for x in [middle.left() - SIGN_WIDTH, middle.right() + SIGN_WIDTH] {
                        let centre = Point { x, ..rect.centre };
                        item.write_centred("→".to_owned(), centre, Font::bold(font_size::HEADLINE), Ink::Soft);
                    }
                }
                Part::Facts => {
                    for (index, (fact, fact_box)) in self.facts_across(rect, lines.padding).into_iter().enumerate() {
                        fact.paint(canvas, &format!("conflict/{index}"), fact_box, lines);
                    }
                    let is_word = self.relation == Relation::Incompatible;
                    let font = if is_word { Font::HEADING } else { Font::bold(font_size::HEADLINE) };
                    item.write_centred(self.sign(canvas), rect.centre, font, red);
                }
            }
        }
        canvas.add(Layer::Above, item);
        canvas.cover(area.with_bottom(area.bottom() - space::M));
    }
}
