//! Draws a client as a pill with its name and its latest operation.
//!
//! A *pill* is a box with round ends.

use super::scale::{client, font_size, height, line, opacity, space};
use super::{Font, Ink, Item, Shape, as_length, floor_count};
use crate::layout::Point;
use crate::{Client, ClientOperation, OperationState, Rect, Text, Tone, Translate, text};

/// A pill needs at least this height to show its name in a larger font.
const LARGE_NAME_HEIGHT_MIN: f64 = height::TWO_LINES - space::XXS;
/// If a text follows the name, a pill also needs at least this width for the larger font.
const LARGE_NAME_WIDTH_MIN: f64 = client::WIDTH + space::S;
/// In a pill that is narrower than this, the text after the name is in the small font.
const BODY_FONT_WIDTH_MIN: f64 = client::WIDTH - space::XXL;
/// A client's pill needs at least this width to show a text after the name.
const TEXT_WIDTH_MIN: f64 = 64.0;
/// The sign that precedes a returned value in an operation's label.
const RETURNS: char = '→';
/// The height of the hourglass of a waiting client.
const HOURGLASS_HEIGHT: f64 = space::L + 1.0;
/// The hourglass's centre is this far to the left of where a text would start.
const HOURGLASS_SHIFT: f64 = space::S + 1.0;

/// A name and a line of text in a pill.
pub(crate) struct Pill {
    pub(crate) item: Item,
    /// The font of the text.
    pub(crate) font: Font,
    /// The room for the text, relative to the pill's centre.
    pub(crate) room: Rect,
}

impl Pill {
    /// Returns the radius of the corners of a pill.
    pub(crate) fn radius(rect: Rect) -> f64 {
        rect.height / 2.0
    }

    /// Creates a pill with `shapes` as its background, and writes the name. The name is at the left if a text follows,
    /// and otherwise in the middle.
    pub(crate) fn new(rect: Rect, shapes: Vec<Shape>, name: &str, ink: Ink, has_text: bool) -> Self {
        let is_large = rect.height >= LARGE_NAME_HEIGHT_MIN && (rect.width >= LARGE_NAME_WIDTH_MIN || !has_text);
        let bold = Font::bold(if is_large { font_size::NAME } else { font_size::BODY });
        let font = Font::sized(if rect.width >= BODY_FONT_WIDTH_MIN { font_size::BODY } else { font_size::SMALL });
        let padding = if is_large { space::XXL } else { space::L };
        let name = bold.truncate(name, rect.width - space::S);
        // These coordinates are relative to the pill's centre. The right end gets only about half the padding.
        let left = if has_text { padding - rect.width / 2.0 } else { -bold.width(&name) / 2.0 };
        let right = rect.width / 2.0 - padding / 2.0 - space::XXS;
        let mut item = Item { shapes, ..Item::at("card", rect) };
        let line = rect.centred().with_left(left).with_right(right);
        let after_name = item.write_from_left(name, line, bold, ink);
        let room = after_name.with_left(after_name.left() + space::M);
        Self { item, font, room }
    }
}

/// Returns the greatest box that a pill takes within `rect`, the box of a client. A pill is at most two lines tall.
pub(crate) fn outline(rect: Rect) -> Rect {
    Rect { height: rect.height.min(height::TWO_LINES), ..rect }
}

/// Draws a client. If the client is involved in the violation of a property, `mark` is the colour of its border.
pub(crate) fn draw(client: &Client, rect: Rect, mark: Option<Tone>, translate: Translate<'_>) -> Item {
    let last = client.operations.last();
    let is_waiting = last.is_some_and(|operation| operation.state == OperationState::Pending);
    let ink = Ink::Tone(if client.is_absent { Tone::Muted } else { Tone::Client });
    let line_width = if is_waiting || mark.is_some() { line::THICK } else { line::THIN };
    let has_text = rect.width >= TEXT_WIDTH_MIN && (last.is_some() || client.is_absent);
    let height = outline(rect).height;
    // A client that has no room for its operation still shows that it waits.
    let has_hourglass = is_waiting && !has_text;
    // A pill without a text is only as wide as its name and its two round ends. Each end is half the height wide.
    let width_without_text = Font::bold(font_size::NAME).width(&client.name) + height;
    let width_max = if has_text { rect.width } else { width_without_text };
    let rect = Rect { width: rect.width.min(width_max), height, ..rect };
    let border = Shape::rounded(rect.centred().expanded(-line::THIN / 2.0), Pill::radius(rect)).filled(Ink::Card);
    let border = Shape { is_border: true, ..border.stroked(mark.map_or(ink, Ink::Tone), line_width) };
    let border = if client.is_absent { border.dashed() } else { border };
    let mut pill = Pill::new(rect, vec![border], &client.name, ink, has_text);
    if has_hourglass && let Some(operation) = last {
        pill.item.title = Some(translate(&text!("figure.waits", operation = &operation.label)));
        // The name moves left to make room for the hourglass.
        for line in &mut pill.item.texts {
            line.baseline.x -= space::S;
        }
        pill.item.shapes.push(hourglass(pill.room.left_middle().moved(-HOURGLASS_SHIFT, 0.0), ink));
    }
    if has_text && client.is_absent {
        let status = translate(&Text::key("kernel.status.absent"));
        if pill.font.width(&status) <= pill.room.width {
            pill.item.write_from_left(status, pill.room, pill.font, Ink::Faint);
        }
    } else if let Some(operation) = last
        && has_text
    {
        let is_wrong = mark == Some(Tone::Bad);
        write_operation(&mut pill, operation, is_wrong, translate);
    }
    pill.item
}

fn hourglass(centre: Point, ink: Ink) -> Shape {
    let [top_left, top_right, bottom_right, bottom_left] =
        Rect { centre, width: space::M, height: HOURGLASS_HEIGHT }.corners();
    // In this order, the sides of the polygon cross in the middle.
    let outline = Shape::polygon(&[top_left, top_right, bottom_left, bottom_right]);
    outline.shaded(ink, opacity::PALE).stroked(ink, line::THIN)
}

/// Writes a symbol for the operation's state, followed by the longest description of the operation that fits.
fn write_operation(pill: &mut Pill, operation: &ClientOperation, is_wrong: bool, translate: Translate<'_>) {
    let label = translate(&operation.label);
    let sentence = |key| translate(&text!(key, operation = label.clone()));
    let (symbol, symbol_tone, full_text, brief_text) = match operation.state {
        OperationState::Pending => ("", Tone::Client, sentence("figure.waits"), format!("{label} …")),
        // An operation that returns a value gets no tick. A tick would claim that the value is correct, which only a
        // checker can know.
        OperationState::Ok if is_wrong || label.contains(RETURNS) => ("", Tone::Neutral, label.clone(), label.clone()),
        OperationState::Ok => ("✓", Tone::Good, label.clone(), label.clone()),
        OperationState::Failed => ("✗", Tone::Bad, sentence("figure.failed"), label.clone()),
        OperationState::Unknown => ("?", Tone::Warning, sentence("figure.unknown"), label.clone()),
    };
    let full_unspaced = full_text.replace(" = ", "=");
    let mut room = pill.room;
    if !symbol.is_empty() {
        let rest =
            pill.item.write_from_left(symbol.to_owned(), room, Font::bold(pill.font.size), Ink::Tone(symbol_tone));
        room = rest.with_left(rest.left() + space::XS);
    }
    let ink = if operation.state == OperationState::Pending { Ink::Tone(Tone::Client) } else { Ink::Text };
    pill.item.title = Some(full_text.clone());
    let wordings = [&full_text, &full_unspaced, &brief_text];
    if let Some(text) = wordings.into_iter().find(|text| Font::REGULAR.fits(text, room.width)) {
        pill.item.write_from_left(text.clone(), room, pill.font.shrunk_to_fit(text, room.width), ink);
        return;
    }
    // No description fits into one line, so the brief description is wrapped.
    let line_count_max = floor_count((room.height - space::M) / height::TEXT);
    let lines = Font::REGULAR.wrap_at_most(&brief_text, room.width, line_count_max);
    let rows = Rect { height: as_length(lines.len()) * height::TEXT, ..room }.rows(lines.len(), 0.0);
    for (text, row) in lines.into_iter().zip(rows) {
        pill.item.write_from_left(text, row, Font::REGULAR, ink);
    }
}
