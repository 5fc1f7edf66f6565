//! Draws a message as a [`Token`], which is the picture that moves along the message's arrow.
//!
//! A token shows the log entries that the message carries, or a payload that the diagram has drawn, or the message's
//! label in a *pill* (a box with round ends).

use super::MessageContext;
use crate::diagram::{DrawnEntry, EntryLabel, Slots};
use crate::figure::Drawing;
use crate::graphics::scale::{client, font_size, height, line, space};
use crate::graphics::{Font, Ink, Item, Shape, as_length};
use crate::layout::Point;
use crate::{Delivery, Fate, Message, Rect, Sign, Tone, text};

/// The height of a pill, unless the diagram chooses another.
const HEIGHT: f64 = 20.0;
/// The greatest factor by which a token grows with an enlarged diagram.
const ZOOM_MAX: f64 = 1.2;
/// An entry that is narrower than this cannot show its epoch and its command in one line.
const NARROW_ENTRY: f64 = 100.0;
/// The greatest number of entries that a message shows if the logs are not drawn as rows.
const ENTRIES_MAX: usize = 3;
/// The room that a pill adds to its text for its two round ends, relative to its height.
const PADDING_PER_HEIGHT: f64 = 0.75;

/// One way to draw a message, relative to its position.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Token {
    pub(super) text: String,
    pub(super) drawing: Drawing,
    /// Its box in CSS pixels.
    pub(super) bounds: Rect,
    /// Whether it shows entries in the columns of their indices, and so must not move sideways.
    pub(super) is_aligned: bool,
}

/// Returns the tokens that can stand for a message, the most informative first: its entries, its payloads, its label,
/// and the name of its kind if that is shorter than the label.
pub(super) fn of(message: &Message, tone: Tone, cx: &MessageContext<'_>) -> impl Iterator<Item = Token> {
    let entries: &[DrawnEntry] = message.content.as_ref().map_or(&[], |content| &content.entries);
    let has_entries = !entries.is_empty() && message.delivery == Delivery::Pending;
    let slots = cx.diagram.routing.entries.as_ref().filter(|_| has_entries);
    let as_entries = slots.map(|slots| entries_token(entries, slots, cx));
    let label = (cx.translate)(&message.label);
    let name = (cx.translate)(&message.flight.name);
    let short_label = if name.len() >= label.len() {
        None
    } else if message.flight.sign == Sign::Minus {
        // The name alone could mislead: a refusal would read "✗ Done". With an empty text, the pill shows only "✗".
        Some(String::new())
    } else {
        Some(name)
    };
    let payloads = cx.diagram.routing.payloads.iter().filter(|(id, _)| *id == message.flight.id);
    let payloads: Vec<Token> = payloads.map(|(_, items)| token(label.clone(), items.clone(), cx)).collect();
    let pills = [label].into_iter().chain(short_label).map(move |text| pill(message, &text, tone, cx));
    let tokens = as_entries.into_iter().chain(payloads).chain(pills);
    let is_held = matches!(message.flight.fate, Fate::Held { .. });
    tokens.map(move |token| if is_held { with_held_outline(token, tone) } else { token })
}

/// Returns a small pill that shows only a response's outcome: ✓ or ✗. Returns `None` for a message without an outcome.
pub(super) fn outcome(message: &Message, tone: Tone, cx: &MessageContext<'_>) -> Option<Token> {
    (message.flight.sign != Sign::None).then(|| pill(message, "", tone, cx))
}

fn height(cx: &MessageContext<'_>) -> f64 {
    cx.diagram.routing.label_height.unwrap_or(HEIGHT)
}

/// Creates a token from drawn items. The token grows with the diagram, but by at most [`ZOOM_MAX`].
fn token(text: String, items: Vec<Item>, cx: &MessageContext<'_>) -> Token {
    let scale = cx.diagram.scale.clamp(cx.layout.scale, ZOOM_MAX * cx.layout.scale);
    let bounds = items.iter().map(|item| item.bounds).reduce(Rect::union).unwrap_or_default().scaled(scale);
    Token { text, drawing: Drawing { items, scale, ..Drawing::default() }, bounds, is_aligned: false }
}

/// Draws a text in a pill, which is filled for a request and hollow for a response.
fn pill(message: &Message, text: &str, tone: Tone, cx: &MessageContext<'_>) -> Token {
    let signed = match message.flight.sign {
        Sign::None => text.to_owned(),
        Sign::Plus => format!("✓ {text}"),
        Sign::Minus => format!("✗ {text}"),
    };
    let signed = signed.trim_end().to_owned();
    let text = match message.delivery {
        Delivery::Pending => signed,
        Delivery::Lost => (cx.translate)(&text!("diagram.lost", message = signed)),
        Delivery::Arrived => (cx.translate)(&text!("diagram.arrived", message = signed)),
    };
    // Arrows between the rows of logs are short. A pill there is no taller than a client, so the arrow stays visible.
    let is_between_logs = cx.diagram.routing.columns.is_some();
    let height = height(cx).min(if is_between_logs { client::HEIGHT } else { height::TALL });
    let is_pending = message.delivery == Delivery::Pending;
    // The text takes a little more than half of the pill's height.
    let font = Font { size: font_size::at_most(height / 2.0 + 1.0), is_bold: is_pending };
    // The text may reach slightly into the round ends.
    let width = font.width(&text) + PADDING_PER_HEIGHT * height - space::XXS;
    let rect = Rect { width, height, ..Rect::default() };
    let is_filled = message.flight.filled && is_pending;
    let ink = Ink::Tone(tone);
    let mut item = Item::at("token", rect);
    let outline = Shape::rounded(rect.expanded(-line::REGULAR / 2.0), height / 2.0)
        .stroked(ink, if is_pending { line::REGULAR } else { line::THIN });
    item.shapes.push(outline.filled(if is_filled { ink } else { Ink::Card }));
    item.write_centred(text.clone(), Point::default(), font, if is_filled { Ink::Upon(tone) } else { ink });
    token(text, vec![item], cx)
}

/// Draws entries side by side. Between the rows of logs, each is in the column of its index. Elsewhere, the first few
/// are centred on the message's position.
fn entries_token(entries: &[DrawnEntry], slots: &Slots, cx: &MessageContext<'_>) -> Token {
    let is_aligned = cx.diagram.routing.columns.is_some();
    let mut shown: Vec<&DrawnEntry> = Vec::new();
    if is_aligned {
        shown.extend(entries.iter().filter(|entry| slots.indices.contains(&entry.index)));
        // If no entry's column is in view, the first entry stands for all.
        if shown.is_empty() {
            shown.extend(entries.first());
        }
    } else {
        shown.extend(entries.iter().take(ENTRIES_MAX));
    }
    // The offset of the first entry from the message's position, in entries. Three centred entries start at -1.
    let first_offset = if is_aligned { 0.0 } else { (1.0 - as_length(shown.len())) / 2.0 };
    // A narrow entry needs a second line for its command. Only an entry that a client has requested has a command.
    let wants_two_lines = slots.label == EntryLabel::Epoch
        && slots.width() < NARROW_ENTRY
        && entries.iter().any(|entry| entry.is_requested);
    // The gap between two logs must hold the taller entry, and a line of text above and below the entry.
    let columns = cx.diagram.routing.columns.as_ref();
    let two_lines_fit = columns.is_some_and(|columns| columns.gap >= DrawnEntry::TWO_LINES_HEIGHT + 2.0 * height::TEXT);
    let height = if wants_two_lines && two_lines_fit { DrawnEntry::TWO_LINES_HEIGHT } else { height(cx) };
    let rect = |position: usize| {
        let centre = Point { x: (first_offset + as_length(position)) * slots.pitch, y: 0.0 };
        Rect { centre, width: slots.width(), height }
    };
    let cell = |(position, entry): (usize, &&DrawnEntry)| {
        let is_committed =
            entry.is_committed || cx.diagram.routing.committed.iter().any(|other| entry.is_copy_of(other));
        let entry = (*entry).clone().committed(is_committed);
        entry.item("token", rect(position), slots.label, cx.translate)
    };
    let mut items: Vec<Item> = shown.iter().enumerate().map(cell).collect();
    let text = items.iter().flat_map(|item| &item.texts).map(|line| line.text.as_str()).collect::<Vec<_>>().join(", ");
    if !is_aligned && entries.len() > shown.len() {
        let count = format!("+{}", entries.len() - shown.len());
        let beside = rect(shown.len());
        let mut item =
            Item::at("more", Rect::from_top_left(beside.left(), beside.top(), Font::BOLD.width(&count), beside.height));
        item.write_centred(count, Point::default(), Font::BOLD, Ink::Text);
        items.push(item);
    }
    Token { is_aligned, ..token(text, items, cx) }
}

/// Adds a dashed outline, which shows that the message is held in place until it is released.
fn with_held_outline(mut token: Token, tone: Tone) -> Token {
    let unscaled_bounds = token.bounds.scaled(1.0 / token.drawing.scale);
    let mut item = Item::at("held", unscaled_bounds);
    let outline = item.bounds.centred().expanded(space::XS);
    item.shapes.push(Shape::rounded(outline, outline.height / 2.0).stroked(Ink::Tone(tone), line::THIN).dashed());
    token.drawing.items.push(item);
    token
}
