//! [`Peer`]: a node that is filled in the colour of its state.
//!
//! A node's *face* is everything that is drawn on its box, and a *chip* is a small box with a text.

use crate::diagram::Chip;
use crate::diagram::canvas::Canvas;
use crate::graphics::card_parts::{background, border, circled_cross, fault_tags};
use crate::graphics::scale::{TOLERANCE, font_size, height, radius, space, symbol};
use crate::graphics::{Align, Font, Ink, Item, Shape, Target, TimerMark};
use crate::layout::Point;
use crate::{Card, Emphasis, Rect, Text, Tone};
use consistory_kernel::{ProcessId, ProcessStatus};

/// The height of the line with the name.
const NAME_HEIGHT: f64 = height::LINE;
/// The height of the line with the node's number.
const NUMBER_HEIGHT: f64 = font_size::HEADLINE + space::S;
/// The height of the line with the state.
const STATE_HEIGHT: f64 = height::CHIP;
/// The space between a card's border and its lines.
const INSET: f64 = 5.0;
/// The radius of the corners of a square that replaces a disc.
const SQUARE_CORNER_RADIUS: f64 = 5.0;
/// The radius of a card's timer.
const TIMER_RADIUS: f64 = 5.0;
/// The least diameter of a disc that has a number below its name.
const TWO_LINES_DIAMETER: f64 = 2.0 * height::LINE;
/// The greatest font size on a disc, relative to its diameter.
const FONT_PER_DIAMETER: f64 = 0.39;
/// The rank of the words given to [`Peer::named`]. If a word in a caption refers to several things, the highest
/// rank decides its colour. Ordinary names have rank 0.
const MENTION_RANK: u32 = 1;

/// The face of a node in a [`Mesh`](super::Mesh) or on a [`Ring`](crate::diagram::Ring): a card, or a disc with only
/// its name and number. A node that is down keeps its number, and loses its colour.
#[derive(Clone, Debug, PartialEq)]
pub struct Peer {
    pub(crate) id: ProcessId,
    pub(crate) tone: Option<Tone>,
    number: Option<u32>,
    value: Option<String>,
    is_angular: bool,
    state: Option<Chip>,
    mention: Option<Text>,
}

impl Peer {
    /// Creates a blank face with the node's name.
    pub fn new(id: ProcessId) -> Self {
        Self { id, tone: None, number: None, value: None, is_angular: false, state: None, mention: None }
    }

    /// Fills the face with a tone, unless the tone is neutral.
    #[must_use]
    pub fn filled(self, tone: Tone) -> Self {
        Self { tone: (tone != Tone::Neutral).then_some(tone), ..self }
    }

    /// Adds a number in large type, such as the node's identifier.
    #[must_use]
    pub fn number(self, number: u32) -> Self {
        Self { number: Some(number), ..self }
    }

    /// Adds the value that the node stores. A card shows the value after the name, if there is room.
    #[must_use]
    pub fn value(self, value: String) -> Self {
        Self { value: Some(value), ..self }
    }

    /// Turns the node's disc into a square, so that two states differ by more than their colour.
    #[must_use]
    pub fn angular(self) -> Self {
        Self { is_angular: true, ..self }
    }

    /// Adds a line for the node's state. The state is either a text, such as "leads", or a chip, which can have a
    /// coloured box. A disc has no room for this line, so the whole disc is filled in the chip's tone instead.
    #[must_use]
    pub fn state(self, state: impl Into<Chip>) -> Self {
        Self { state: Some(state.into()), ..self }
    }

    /// Sets other names for the node, separated by `|`. A caption that uses one of these names is linked to the node.
    #[must_use]
    pub fn named(self, words: Text) -> Self {
        Self { mention: Some(words), ..self }
    }

    /// Returns the box that the node needs as a card. The box is centred on the origin.
    pub(super) fn card_box(&self, width: f64) -> Rect {
        let number = if self.number.is_some() { NUMBER_HEIGHT } else { 0.0 };
        Rect { width, height: NAME_HEIGHT + number + STATE_HEIGHT + space::XL, ..Rect::default() }
    }

    /// Places the node, as a disc if `rect` is a square.
    pub(crate) fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let Some(card) = canvas.sizing.scene.card(self.id) else { return };
        let state_tone = match &self.state {
            Some(state) if state.tone != Tone::Neutral => Some(state.tone),
            _ => self.tone,
        };
        let tone = match card.status {
            ProcessStatus::Up if is_disc(rect) => state_tone,
            ProcessStatus::Up => self.tone,
            _ => None,
        };
        let ink = tone.map_or(card.name_ink(), Ink::Upon);
        let radius = match (is_disc(rect), self.is_angular) {
            (true, true) => SQUARE_CORNER_RADIUS,
            (true, false) => rect.width / 2.0,
            (false, _) => radius::CARD,
        };
        let mut item = place_blank(canvas, card, rect, radius, tone);
        if is_disc(rect) {
            self.write_disc(&mut item, card, ink);
        } else {
            self.write_card(canvas, &mut item, card, ink);
        }
        let state = self.shown_state(card).map(|state| state.describe(canvas));
        let parts = [Some(card.name.clone()), self.number.map(|number| number.to_string()), self.value.clone(), state];
        canvas.set_title(&mut item, parts.into_iter().flatten().collect::<Vec<_>>().join(", "));
        if let Some(words) = &self.mention {
            let tone = Some(state_tone.unwrap_or_default());
            for word in canvas.translate(words).split('|') {
                canvas.vocabulary.add_ranked(word, tone, MENTION_RANK, Target::Process(self.id));
            }
        }
        add_with_faults(canvas, card, item);
    }

    /// Returns the protocol's state of a running node, and otherwise the node's status, such as "crashed".
    fn shown_state(&self, card: &Card) -> Option<Chip> {
        if card.status == ProcessStatus::Up { self.state.clone() } else { Some(card.shown_role().into()) }
    }

    fn write_disc(&self, item: &mut Item, card: &Card, ink: Ink) {
        let diameter = item.bounds.width;
        let large = Font::bold(font_size::at_most(FONT_PER_DIAMETER * diameter));
        let number = self.number.map(|number| number.to_string()).unwrap_or_default();
        // The number uses the large font if it fits, and otherwise the small bold font.
        let number_font = [large, Font::BOLD].into_iter().find(|font| font.width(&number) < diameter - space::M);
        match number_font {
            Some(font) if !number.is_empty() && diameter >= TWO_LINES_DIAMETER => {
                // The name and the number are centred as a pair. The name moves up by half the number's height, plus a
                // gap of one pixel. The number moves down by half the name's height.
                write_centred(item, card.name.clone(), -font.size / 2.0 - 1.0, Font::REGULAR, ink);
                write_centred(item, number, Font::REGULAR.size / 2.0, font, ink);
            }
            Some(_) | None => write_centred(item, card.name.clone(), 0.0, large, ink),
        }
    }

    fn write_card(&self, canvas: &mut Canvas<'_>, item: &mut Item, card: &Card, mut ink: Ink) {
        let inner = item.bounds.centred().expanded(-INSET);
        let font = if self.number.is_some() { Font::REGULAR } else { Font::HEADING };
        let y = inner.top() + NAME_HEIGHT / 2.0;
        // Returns the width that is left if the name and the value share the line.
        let spare = |value: &str| inner.width - font.width(&card.name) - Font::BOLD.width(value);
        if let Some(value) = self.value.as_ref().filter(|value| spare(value) > INSET) {
            // A quarter of the spare width goes to each end of the line, and the rest between the name and the value.
            let x = inner.width / 2.0 - spare(value) / 4.0;
            item.write(card.name.clone(), Point { x: -x, y }, font, Align::Start, ink);
            item.write(value.clone(), Point { x, y }, Font::BOLD, Align::End, ink);
        } else {
            write_centred(item, card.name.clone(), y, font, ink);
        }
        if let Some(number) = self.number {
            write_centred(item, number.to_string(), -space::XXS, Font::bold(font_size::HEADLINE), ink);
        }
        if card.timer.is_some() && canvas.step.keeps("timers") {
            // The timer is on the corner, which leaves the whole line to the name and the value.
            let corner = item.bounds.centred().expanded(-space::XS).corner();
            let timer = TimerMark::new(Rect::square(corner, TIMER_RADIUS).translated(item.origin), Tone::Neutral);
            item.shapes.push(Shape::circle(corner, space::L).filled(Ink::Card));
            item.shapes.push(timer.track(item.origin));
            canvas.set_timer(self.id, timer);
        }
        let Some(state) = self.shown_state(card) else { return };
        let mut line = inner.bottom_part(STATE_HEIGHT);
        if card.status != ProcessStatus::Up {
            ink = card.role_ink();
        } else if state.is_bar() {
            // The state is a progress bar. Its end would cut through the text, so the bar is drawn below the text.
            state.paint_box(item, line.bottom_part(space::XS));
            line.centre.y -= space::S;
            ink = Ink::Tone(state.tone);
        } else if !state.is_bare() {
            // The chip has a box. Drawing the box also yields the ink for the text on it.
            ink = state.paint_box(item, line);
        }
        let shorter = if state.natural_width(canvas) > item.bounds.width { state.shorter.as_ref() } else { None };
        let text = canvas.fitted(&canvas.translate(shorter.unwrap_or(&state.text)), state.font(), item.bounds.width);
        write_centred(item, text, line.centre.y, state.font(), ink);
    }
}

pub(super) fn is_disc(rect: Rect) -> bool {
    (rect.width - rect.height).abs() < TOLERANCE
}

fn write_centred(item: &mut Item, text: String, y: f64, font: Font, ink: Ink) {
    item.write_centred(text, Point { x: 0.0, y }, font, ink);
}

/// Places a node, and returns its face without texts.
pub(super) fn place_blank(canvas: &mut Canvas<'_>, card: &Card, rect: Rect, radius: f64, fill: Option<Tone>) -> Item {
    canvas.place(card.id, rect);
    let local = rect.centred();
    let mut item = Item::at("card", rect);
    item.shapes = background(card, local, radius);
    if let Some(tone) = fill {
        item.shapes.push(Shape::rounded(local, radius).filled(Ink::Tone(tone)));
    }
    // The tone in which a violation marks the node, if one does.
    let mark = canvas.mark(card.id);
    let emphasis = if mark.is_some() { Emphasis::Strong } else { Emphasis::Plain };
    item.shapes.push(border(&Card { emphasis, ..card.clone() }, local, radius, mark.or(fill)));
    if card.status == ProcessStatus::Crashed {
        item.shapes.extend(circled_cross(local.expanded(-space::XS).corner(), symbol::ARROWHEAD, 1.0));
    }
    item
}

/// Adds a face, with a tag below it for each fault of the node.
pub(super) fn add_with_faults(canvas: &mut Canvas<'_>, card: &Card, face: Item) {
    let start = Point { x: face.bounds.left(), y: face.bounds.bottom() + space::S };
    for item in [face].into_iter().chain(fault_tags(card, start, canvas.translator())) {
        canvas.add_to_face(card.id, item);
    }
}
