//! The face of a client: a pill with its name and its latest operation.

use super::{Align, Font, Ink, Item, Shape, as_length, whole};
use crate::layout::Point;
use crate::{Arg, Client, ClientOperation, OperationState, Rect, Text, Tone};

/// The greatest height of a client, which is enough for two lines.
const HEIGHT_MAX: f64 = 40.0;
/// A pill of this height and width has larger text.
const LARGE_HEIGHT: f64 = 38.0;
const LARGE_WIDTH: f64 = 170.0;
/// The gap between the name, the symbol and the text.
const GAP: f64 = 6.0;
/// The sign before a returned value. A tick beside one would say that it is correct, which only a checker can know.
const RETURNS: char = '→';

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

    /// Writes a name on `shapes`: at the left if a text follows, and otherwise in the middle.
    pub(crate) fn new(rect: Rect, shapes: Vec<Shape>, name: &str, ink: Ink, has_text: bool) -> Self {
        let is_large = rect.height >= LARGE_HEIGHT && (rect.width >= LARGE_WIDTH || !has_text);
        let bold = Font::bold(if is_large { 17.0 } else { 14.0 });
        let font = Font::sized(if is_large { 15.0 } else { 12.0 + f64::from(u8::from(rect.width >= 150.0)) });
        let padding = if is_large { 16.0 } else { 9.0 };
        let name = bold.truncate(name, rect.width - 4.0);
        let left = if has_text { padding - rect.width / 2.0 } else { -bold.width(&name) / 2.0 };
        let start = left + bold.width(&name) + GAP;
        let mut item = Item::at("card", rect);
        item.shapes = shapes;
        item.write(name, Point { x: left, y: 0.0 }, bold, Align::Start, ink);
        let room =
            Rect::from_top_left(start, -rect.height / 2.0, rect.width / 2.0 - 0.7 * padding - start, rect.height);
        Self { item, font, room }
    }
}

/// Draws a client. `mark` is the tone in which a violation marks it.
pub(crate) fn draw(client: &Client, rect: Rect, mark: Option<Tone>, translate: &dyn Fn(&Text) -> String) -> Item {
    let last = client.operations.last();
    let is_waiting = last.is_some_and(|operation| operation.state == OperationState::Pending);
    let ink = Ink::Tone(if client.is_absent { Tone::Muted } else { Tone::Client });
    let width = if is_waiting || mark.is_some() { 1.8 } else { 1.0 };
    let has_text = rect.width >= 64.0 && (last.is_some() || client.is_absent);
    // A client that has sent nothing yet does not fill its box.
    let name_width = Font::bold(17.0).width(&client.name) + rect.height.min(HEIGHT_MAX);
    let width_max = if has_text { rect.width } else { name_width };
    let rect = Rect { width: rect.width.min(width_max), height: rect.height.min(HEIGHT_MAX), ..rect };
    let outline = Shape::rounded(rect.centred().expanded(-0.5), Pill::radius(rect)).filled(Ink::Card);
    let outline = Shape { is_border: true, ..outline.stroked(mark.map_or(ink, Ink::Tone), width) };
    let outline = if client.is_absent { outline.dashed() } else { outline };
    let mut pill = Pill::new(rect, vec![outline], &client.name, ink, has_text);
    if has_text && client.is_absent {
        let status = translate(&Text::key("kernel.status.absent"));
        if pill.font.width(&status) <= pill.room.width {
            pill.item.write(status, Point { x: pill.room.left(), y: 0.0 }, pill.font, Align::Start, Ink::Faint);
        }
    } else if let Some(operation) = last
        && has_text
    {
        write_operation(&mut pill, operation, mark == Some(Tone::Bad), translate);
    }
    pill.item
}

/// Writes the symbol of an operation's state, and the longest description of it that fits.
fn write_operation(pill: &mut Pill, operation: &ClientOperation, is_wrong: bool, translate: &dyn Fn(&Text) -> String) {
    let label = translate(&operation.label);
    let about = |key| translate(&Text::key(key).with("operation", Arg::Plain(label.clone())));
    let (symbol, tone, full, brief) = match operation.state {
        OperationState::Pending => ("", Tone::Client, about("figure.waits"), format!("{label} …")),
        OperationState::Ok if is_wrong || label.contains(RETURNS) => ("", Tone::Neutral, label.clone(), label.clone()),
        OperationState::Ok => ("✓", Tone::Good, label.clone(), label.clone()),
        OperationState::Failed => ("✗", Tone::Bad, about("figure.failed"), label.clone()),
        OperationState::Unknown => ("?", Tone::Warning, about("figure.unknown"), label.clone()),
    };
    let tight = full.trim_end_matches([' ', '…']).replace(" = ", "=");
    let mut left = pill.room.left();
    if !symbol.is_empty() {
        let bold = Font::bold(pill.font.size);
        pill.item.write(symbol.to_owned(), Point { x: left, y: 0.0 }, bold, Align::Start, Ink::Tone(tone));
        left += bold.width(symbol) + GAP / 2.0;
    }
    let room = pill.room.right() - left;
    let ink = if operation.state == OperationState::Pending { Ink::Tone(Tone::Client) } else { Ink::Text };
    pill.item.title = Some(full.clone());
    for text in [&full, &tight, &brief] {
        if let Some(font) = [pill.font, Font::REGULAR].into_iter().find(|font| font.width(text) <= room) {
            return pill.item.write(text.clone(), Point { x: left, y: 0.0 }, font, Align::Start, ink);
        }
    }
    let font = Font::REGULAR;
    let mut lines = font.wrap(&brief, room);
    let most = whole((pill.room.height - 6.0) / 14.0).max(1);
    if lines.len() > most {
        let rest = lines.split_off(most - 1).join(" ");
        lines.push(font.truncate(&rest, room));
    }
    let top = -7.0 * (as_length(lines.len()) - 1.0);
    for (index, line) in lines.into_iter().enumerate() {
        pill.item.write(line, Point { x: left, y: top + 14.0 * as_length(index) }, font, Align::Start, ink);
    }
}
