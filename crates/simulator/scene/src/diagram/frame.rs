//! [`Frame`]: a box around other content, headed by a title or by a node's card.

use super::block::{Block, Element, into_block};
use super::canvas::{CHARACTER, Canvas, Layer};
use super::sizing::Sizing;
use crate::graphics::scale::{font_size, height, line, radius, space};
use crate::graphics::{Align, Font, Ink, Item, Shape};
use crate::layout::Point;
use crate::{Rect, Text, Tone};
use consistory_kernel::ProcessId;

/// The space between the border and the content.
const INSET: f64 = 7.0;
const SLIM_INSET: f64 = 2.0;
const TITLE_HEIGHT: f64 = height::LINE;
/// The least height of a card with a headline.
const HEADLINE_HEIGHT: f64 = 38.0;
/// A frame grows to at most this multiple of its least height.
const HEIGHT_GROWTH_MAX: f64 = 1.7;
/// A frame grows to at most this multiple of its preferred width.
const WIDTH_GROWTH_MAX: f64 = 2.2;

/// A box that holds a node's state under its card, or any content under a title.
#[derive(Clone, Debug, PartialEq)]
pub struct Frame {
    head: Head,
    content: Block,
    tone: Option<Tone>,
    is_filling: bool,
    headline: Option<Block>,
}

#[derive(Clone, Debug, PartialEq)]
enum Head {
    Card(ProcessId),
    Title { key: String, title: Text },
}

impl Frame {
    /// Creates a frame that extends a node's card. Messages and arrows treat the whole frame as the node.
    pub fn card(id: ProcessId, content: impl Into<Block>) -> Self {
        Self::with(Head::Card(id), content.into())
    }

    /// Creates a frame with a title. Arrows refer to it by `key`.
    pub fn titled(key: impl Into<String>, title: Text, content: impl Into<Block>) -> Self {
        Self::with(Head::Title { key: key.into(), title }, content.into())
    }

    fn with(head: Head, content: Block) -> Self {
        Self { head, content, tone: None, is_filling: false, headline: None }
    }

    /// Puts a block of one line beside the card, or below it in a narrow frame.
    #[must_use]
    pub fn headline(self, headline: impl Into<Block>) -> Self {
        Self { headline: Some(headline.into()), ..self }
    }

    /// Makes the [headline](Self::headline) the node's value, in large type. Alerts refer to it by `key`.
    #[must_use]
    pub fn value(self, key: impl Into<String>, text: Text) -> Self {
        self.headline(Block::new(Value { key: key.into(), text }))
    }

    /// Makes the frame take all the room that it gets.
    pub(super) fn filling(self) -> Self {
        Self { is_filling: true, ..self }
    }

    /// Colours the border.
    #[must_use]
    pub fn tone(self, tone: Tone) -> Self {
        Self { tone: Some(tone), ..self }
    }

    /// Returns the height of the headline's own line, which is 0 if it fits beside the card.
    fn headline_height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        let room = width - self.head_width(sizing) - 2.0 * INSET;
        match &self.headline {
            Some(headline) if headline.preferred_width(sizing) > room => headline.least_height(sizing, width),
            _ => 0.0,
        }
    }

    /// Draws the headline, and returns the box around the head and the headline.
    fn paint_headline(&self, canvas: &mut Canvas<'_>, head: Rect) -> Rect {
        let Some(headline) = &self.headline else { return head };
        let height = self.headline_height(&canvas.sizing, head.width);
        let card_width = self.head_width(&canvas.sizing);
        let line = if height > 0.0 {
            Rect::from_top_left(head.left(), head.bottom(), head.width, height)
        } else {
            head.with_left(head.left() + card_width)
        };
        headline.paint(canvas, Rect { width: line.width - 2.0 * INSET, ..line });
        head.union(line)
    }

    /// Returns the width of the card at the frame's head, or 0 if the frame has a title instead.
    fn head_width(&self, sizing: &Sizing<'_>) -> f64 {
        let Head::Card(id) = self.head else { return 0.0 };
        sizing.size_of(id).width
    }

    fn head_height(&self, sizing: &Sizing<'_>) -> f64 {
        let Head::Card(id) = self.head else { return TITLE_HEIGHT };
        let height = sizing.size_of(id).height;
        if self.headline.is_some() { height.max(HEADLINE_HEIGHT) } else { height }
    }
}

fn inset(sizing: &Sizing<'_>) -> f64 {
    if sizing.is_slim { SLIM_INSET } else { INSET }
}

impl Element for Frame {
    fn width(&self, sizing: &Sizing<'_>) -> f64 {
        self.head_width(sizing).max(self.content.preferred_width(sizing) + 2.0 * inset(sizing))
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        let width = width.min(self.width(sizing) * WIDTH_GROWTH_MAX);
        let content_height = self.content.least_height(sizing, width - 2.0 * inset(sizing));
        self.head_height(sizing) + self.headline_height(sizing, width) + content_height + 2.0 * inset(sizing)
    }

    fn is_flexible(&self) -> bool {
        self.content.is_flexible()
    }

    fn processes(&self, sizing: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        if let Head::Card(id) = self.head {
            placed.push(id);
        }
        self.content.list_processes(sizing, placed);
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let sizing = canvas.sizing;
        let growth = if self.is_flexible() { HEIGHT_GROWTH_MAX } else { 1.0 };
        let height = rect.height.min(self.height(&sizing, rect.width) * growth);
        let width = rect.width.min(self.width(&sizing) * WIDTH_GROWTH_MAX);
        let rect = if self.is_filling { rect } else { Rect { width, height, ..rect } };
        let head = rect.top_part(self.head_height(&sizing));
        let outer_owner = canvas.owner;
        let item = match &self.head {
            Head::Card(id) => {
                let is_headline_beside = self.headline.is_some() && self.headline_height(&sizing, rect.width) <= 0.0;
                let width = if is_headline_beside { self.head_width(&sizing) } else { head.width };
                canvas.place_framed(*id, head.left_part(width), rect, self.tone);
                canvas.owner = Some(*id);
                canvas.describe(canvas.name(*id));
                canvas.frame_background(*id, rect)
            }
            Head::Title { key, title } => {
                let mut item = Item::new(key, rect);
                let title = canvas.translate(title);
                let fitted = canvas.fitted(&title, Font::BOLD, rect.width - 2.0 * INSET);
                let at = Point { x: rect.left() + INSET, y: head.centre.y + space::S };
                item.write(fitted, at, Font::BOLD, Align::Start, Ink::of_text(self.tone.unwrap_or_default()));
                canvas.describe(title);
                let (ink, width) =
                    self.tone.map_or((Ink::LineStrong, line::THIN), |tone| (Ink::Tone(tone), line::REGULAR));
                item.with(Shape::rounded(rect.expanded(-0.5), radius::CARD).filled(Ink::Card).stroked(ink, width))
            }
        };
        canvas.add(Layer::Frames, item);
        canvas.boxes.push(rect);
        canvas.reserved.content.push(if self.content.has_processes(&sizing) { head } else { rect });
        let head = self.paint_headline(canvas, head);
        self.content.paint(canvas, rect.with_top(head.bottom()).expanded(-inset(&sizing)));
        canvas.owner = outer_owner;
    }
}

into_block!(Frame);

/// A text at the right end of its line, as large as fits.
#[derive(Debug, PartialEq)]
struct Value {
    key: String,
    text: Text,
}

impl Element for Value {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        10.0 * CHARACTER
    }

    fn height(&self, _: &Sizing<'_>, _: f64) -> f64 {
        height::CHIP
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let full = canvas.translate(&self.text);
        let room = rect.width - INSET;
        let font = Font::bold(font_size::TITLE).shrunk_to_fit(&full, room);
        // A value can have any length, so its tooltip has the rest.
        let text = font.truncate(&full, room);
        let width = font.width(&text) + INSET;
        let centre = Point { x: rect.right() - width / 2.0, ..rect.centre };
        let mut item = Item::new(&self.key, Rect { centre, width, height: height::CHIP });
        item.write_centred(text, centre, font, Ink::Text);
        canvas.set_title(&mut item, full);
        canvas.add(Layer::Content, item);
    }
}
