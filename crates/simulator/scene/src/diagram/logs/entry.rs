//! [`DrawnEntry`]: one entry of a log, which looks the same in its slot and in a message.
//!
//! An *epoch* is the protocol's term, ballot or view. A *wording* is one of several texts of different lengths that
//! mean the same, such as "term 2" and "2".

use crate::graphics::scale::{client, dashes, font_size, height, line, opacity, radius, space};
use crate::graphics::{Fill, Font, Ink, Item, Shape, TextLine};
use crate::layout::Point;
use crate::{Rect, Text, Tone, Translate};
use consistory_kernel::ProcessId;

/// An entry of at least this width may show `x = 1`. A narrower entry shows `x=1`.
const SPACED_WIDTH: f64 = 54.0;
/// The fraction of an entry's width that its first line may take, before padding.
const TEXT_SHARE: f64 = 0.92;
/// The bold font of the smallest size that diagrams use.
const SMALLEST_FONT: Font = Font::BOLD;
/// The width of an entry in multiples of its font size.
const WIDTH_IN_EMS: f64 = 4.8;
/// The width of a narrow entry in multiples of its font size. The lower ratio keeps its text readable.
const NARROW_WIDTH_IN_EMS: f64 = 3.0;

/// Which texts are written on the entries of a figure.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum EntryLabel {
    /// Only their command, because all have the same epoch.
    #[default]
    Command,
    /// Their command, and below it their epoch.
    CommandAndEpoch,
    /// Their epoch, and below it their command. A no-op shows only its epoch.
    Epoch,
}

/// An entry of a log.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "three of them are released fields")]
pub struct DrawnEntry {
    /// Its position.
    pub index: u32,
    /// The colour of its epoch.
    pub tone: Tone,
    /// Whether its node knows it to be committed. It is then filled.
    pub is_committed: bool,
    /// Whether a client has requested it. This is false for a no-op.
    pub is_requested: bool,
    pub(super) is_compacted: bool,
    /// Whether it will never be committed. It is struck through.
    pub is_lost: bool,
    /// The wordings of its command, the longest first.
    commands: Vec<Text>,
    /// The wordings of its epoch, the longest first.
    epochs: Vec<Text>,
}

impl DrawnEntry {
    /// The least height of an entry with two lines.
    pub(crate) const TWO_LINES_HEIGHT: f64 = 2.0 * height::LINE;

    /// Creates an uncommitted entry with a client's command.
    pub fn new(index: u32, command: Text, tone: Tone) -> Self {
        Self {
            index,
            tone,
            is_committed: false,
            is_requested: true,
            is_compacted: false,
            is_lost: false,
            commands: vec![command],
            epochs: Vec::new(),
        }
    }

    /// Sets whether its node knows it to be committed.
    #[must_use]
    pub fn committed(self, is_committed: bool) -> Self {
        Self { is_committed, ..self }
    }

    /// Adds a shorter wording of the command.
    #[must_use]
    pub fn or_shorter(mut self, command: Text) -> Self {
        self.commands.push(command);
        self
    }

    /// Adds a wording of its epoch, such as `term 2`. Call this again to add a shorter wording.
    #[must_use]
    pub fn epoch(mut self, epoch: Text) -> Self {
        self.epochs.push(epoch);
        self
    }

    /// Returns the key of the slot at an index of a node's log. An alert uses the key to mark the slot.
    pub fn key(id: ProcessId, index: u32) -> String {
        format!("log/{}/{index}", id.0)
    }

    /// Declares that a snapshot has replaced the entry. The entry then stands for whichever command was committed at
    /// its index.
    #[must_use]
    pub fn compacted(self) -> Self {
        Self { is_committed: true, is_compacted: true, ..self }
    }

    /// Returns the longest wording of its command.
    pub fn command(&self) -> Option<&Text> {
        self.commands.first()
    }

    /// Returns the longest wording of its epoch, if it has one.
    pub fn epoch_name(&self) -> Option<&Text> {
        self.epochs.first()
    }

    /// Returns whether it has the same command as another entry.
    pub(super) fn has_command_of(&self, other: &Self) -> bool {
        self.commands.first() == other.commands.first()
    }

    /// Returns whether it is a copy of another entry.
    pub(crate) fn is_copy_of(&self, other: &Self) -> bool {
        self.index == other.index && self.tone == other.tone && self.has_command_of(other)
    }

    /// Returns the longest wordings of its command and its epoch, translated.
    pub(crate) fn words(&self, translate: Translate<'_>) -> Vec<String> {
        self.commands.first().into_iter().chain(self.epochs.first()).map(translate).collect()
    }

    /// Draws the entry in a box.
    pub(crate) fn item(&self, key: &str, rect: Rect, label: EntryLabel, translate: Translate<'_>) -> Item {
        let mut item = Item::at(key, rect);
        item.title = Some(self.words(translate).join(", "));
        let tone = Ink::Tone(self.tone);
        let shape = outline(rect);
        let ink = if self.is_committed {
            item.fill = Some(Fill::Settled);
            item.shapes.push(shape.filled(tone).stroked(tone, line::THIN));
            Ink::Upon(self.tone)
        } else {
            item.fill = Some(Fill::Pending);
            item.shapes.push(shape.clone().filled(Ink::Card));
            item.shapes.push(shape.shaded(tone, opacity::SHADE).stroked(tone, line::REGULAR).dashed());
            tone
        };
        if rect.height >= SMALLEST_FONT.size {
            self.write(&mut item, label, ink, translate);
        }
        if self.is_lost {
            remark_on(&mut item, label, &[translate(&Text::key("figure.discarded"))]);
            outline_in_red(&mut item);
            let struck_text = item.texts.first().map_or(rect.centred(), TextLine::bounds).expanded(space::XXS);
            let ends = [struck_text.left_middle(), struck_text.right_middle()];
            item.shapes.push(Shape::line(&ends, Ink::Tone(Tone::Bad), line::REGULAR));
        }
        item
    }

    /// Draws an empty slot that should have this entry.
    pub(super) fn missing(&self, key: &str, rect: Rect, label: EntryLabel, translate: Translate<'_>) -> Item {
        let mut item = empty_slot(key, rect);
        item.shapes = vec![outline(rect).stroked(Ink::Soft, line::THIN).patterned(dashes::DOTTED)];
        let word = translate(&Text::key("figure.lacks"));
        let font = Font::sized(if rect.width >= client::WIDTH_MIN { font_size::BODY } else { font_size::SMALL });
        if font.width(&word) > rect.width - space::S || rect.height <= font.size {
            return item;
        }
        // Drawing the entry into a scratch item yields its first line, which names the missing entry.
        let mut scratch = Item::at(key, rect);
        self.write(&mut scratch, label, Ink::Soft, translate);
        // An epoch is not used as the name: "lacks term 1" would seem to be about the node's term.
        let has_name = rect.height >= Self::TWO_LINES_HEIGHT && label != EntryLabel::Epoch;
        let name = if has_name { scratch.texts.into_iter().next() } else { None };
        // With a name, there are two lines: "lacks" above the middle of the slot, and the name below the middle.
        let line_offset = if name.is_some() { font.size / 2.0 + space::XXS } else { 0.0 };
        item.write_centred(word, Point { x: 0.0, y: -line_offset }, font, Ink::Soft);
        if let Some(name) = name {
            let font = font.shrunk_to_fit(&name.text, rect.width - space::S);
            item.write_centred(name.text, Point { x: 0.0, y: line_offset }, font, Ink::Soft);
        }
        item
    }

    /// Writes the entry's command and epoch, as far as `label` asks for them and they fit.
    fn write(&self, item: &mut Item, label: EntryLabel, ink: Ink, translate: Translate<'_>) {
        // Each line is a list of wordings, of which the first that fits is written.
        let (first_line, second_line) = match label {
            EntryLabel::Epoch if !self.epochs.is_empty() => {
                (&self.epochs[..], if self.is_requested { &self.commands[..] } else { &[] })
            }
            EntryLabel::CommandAndEpoch => {
                // The epoch's shorter wording is a bare number, which would be unclear below a command.
                let longest_epoch = self.epochs.get(..1).unwrap_or_default();
                (&self.commands[..], longest_epoch)
            }
            EntryLabel::Command | EntryLabel::Epoch => (&self.commands[..], &[][..]),
        };
        let rect = item.bounds;
        let room = TEXT_SHARE * rect.width - space::M;
        let is_narrow = rect.width < SPACED_WIDTH;
        let (text, font) = fit_first_line(&wordings(first_line, is_narrow, translate), rect, room);
        let fits_second_line =
            |text: &String| Font::REGULAR.width(&with_zeros(text)) <= rect.width - space::L - space::XXS;
        let second_text = wordings(second_line, is_narrow, translate).into_iter().find(fits_second_line);
        match second_text {
            Some(second) if rect.height >= Self::TWO_LINES_HEIGHT => write_two_lines(item, text, font, second, ink),
            // There is no room for a second line. An epoch alone says too little, so the command follows it.
            Some(second) if label == EntryLabel::Epoch && font.width(&format!("{text}: {second}")) <= room => {
                item.write_centred(format!("{text}: {second}"), Point::default(), font, ink);
            }
            Some(_) | None => item.write_centred(text, Point::default(), font, ink),
        }
    }
}

/// Translates `texts`, and adds a tight form after each translation: `x = 1` is followed by `x=1`. A narrow log gets
/// only the tight forms, so that all its entries look alike.
fn wordings(texts: &[Text], is_narrow: bool, translate: Translate<'_>) -> Vec<String> {
    let mut wordings = Vec::new();
    for text in texts {
        let spaced = translate(text);
        let tight = spaced.replace(" = ", "=");
        if !is_narrow {
            wordings.push(spaced);
        }
        wordings.push(tight);
    }
    wordings
}

/// Chooses the text and the font of an entry's first line.
///
/// Each wording is first shrunk to fit the width `room`. If that fails, the wording may use almost the whole width of
/// `rect` in the smallest font. If that fails too, the next wording is tried.
fn fit_first_line(wordings: &[String], rect: Rect, room: f64) -> (String, Font) {
    // The size follows from the box, so that entries with short and long commands look alike.
    let usual_size = rect.width / WIDTH_IN_EMS;
    // A narrow entry has a larger font for its width, up to the size of body text.
    let narrow_size = (rect.width / NARROW_WIDTH_IN_EMS).min(font_size::BODY);
    let size_for_width = usual_size.max(narrow_size);
    let size = size_for_width.min(rect.height / 2.0 + space::XXS).min(font_size::VALUE);
    for text in wordings {
        if let Some(font) = font_size::up_to(size).map(Font::bold).find(|font| font.fits(text, room)) {
            return (text.clone(), font);
        }
        if SMALLEST_FONT.width(&with_zeros(text)) <= rect.width - space::XXS {
            return (text.clone(), SMALLEST_FONT);
        }
    }
    // No wording fits. Only the value is shown, because it distinguishes commands best: `x=12` becomes `12`.
    let shortest = wordings.last().map_or("", String::as_str);
    let after_equals_sign = shortest.rsplit('=').next().unwrap_or_default();
    let value = after_equals_sign.replace(',', "");
    let first_word = value.split(' ').next().unwrap_or_default();
    let width = rect.width - 1.0;
    let fitting = [value.as_str(), first_word].into_iter().find(|text| SMALLEST_FONT.width(text) <= width);
    (SMALLEST_FONT.truncate(fitting.unwrap_or(&value), width), SMALLEST_FONT)
}

/// Replaces each digit by 0. Measuring the result makes the choice of a wording independent of its digits.
fn with_zeros(text: &str) -> String {
    text.replace(|digit: char| digit.is_ascii_digit(), "0")
}

/// Adds a remark to a drawn entry, in the first of `wordings` that fits. The remark is appended to the entry's second
/// line if there is room. Otherwise the remark replaces the second line. A command is never replaced.
pub(super) fn remark_on(item: &mut Item, label: EntryLabel, wordings: &[String]) {
    let second_line = item.texts.get(1);
    let mut candidates = Vec::new();
    if let Some(line) = second_line {
        let is_roomy = |text: &String| Font::REGULAR.width(text) <= item.bounds.width - space::XXL - space::S;
        candidates.extend(wordings.iter().map(|remark| format!("{} · {remark}", line.text)).filter(is_roomy));
    }
    let second_line_shows_command = label == EntryLabel::Epoch && second_line.is_some();
    if !second_line_shows_command {
        candidates.extend_from_slice(wordings);
    }
    let fits = |text: &&String| {
        item.bounds.height >= DrawnEntry::TWO_LINES_HEIGHT && Font::REGULAR.width(text) <= item.bounds.width - space::S
    };
    let Some(remark) = candidates.iter().find(fits) else { return };
    let Some(first) = item.texts.first().cloned() else { return };
    item.texts.clear();
    write_two_lines(item, first.text, first.font, remark.clone(), first.ink);
}

/// Makes the dashed outline of a drawn entry solid, which shows that the entry is committed although its node does not
/// know that.
pub(super) fn outline_solidly(item: &mut Item) {
    for shape in item.shapes.iter_mut().filter(|shape| shape.dashes.is_some()) {
        shape.dashes = None;
        shape.fill = shape.fill.map(|(ink, _)| (ink, opacity::TINT));
        shape.stroke = shape.stroke.map(|(ink, _)| (ink, line::THICK));
    }
}

/// Makes the outline and the second line of an entry red.
pub(super) fn outline_in_red(item: &mut Item) {
    let red = Ink::Tone(Tone::Bad);
    for shape in item.shapes.iter_mut().filter(|shape| shape.stroke.is_some()) {
        shape.stroke = Some((red, line::REGULAR));
    }
    for line in item.texts.iter_mut().skip(1) {
        line.ink = red;
    }
}

fn write_two_lines(item: &mut Item, first: String, font: Font, second: String, ink: Ink) {
    let [upper, lower] = item.bounds.centred().lines([font.size + space::XS, font_size::SMALL + space::XS]);
    item.write_centred(first, upper.centre, font, ink);
    item.write_centred(second, lower.centre, Font::REGULAR, ink);
}

/// Draws a slot without an entry.
pub(super) fn empty_slot(key: &str, rect: Rect) -> Item {
    Item { fill: Some(Fill::Empty), ..Item::at(key, rect) }.with(outline(rect).shaded(Ink::Line, opacity::PALE))
}

/// Draws an empty slot that is involved in the violation of a property. `word` is written in the slot if it fits.
pub(super) fn violated_slot(key: &str, rect: Rect, word: String) -> Item {
    let mut item = empty_slot(key, rect);
    let font = Font::HEADING.shrunk_to_fit(&word, rect.width - space::S);
    if font.fits(&word, rect.width - space::S) && font.size < rect.height {
        item.write_centred(word, Point::default(), font, Ink::Tone(Tone::Bad));
    }
    item
}

/// Returns the unpainted outline of a slot, around the origin.
fn outline(rect: Rect) -> Shape {
    // The corners' radius is a sixth of the slot's shorter side, so a small slot is less rounded.
    let radius = (rect.width.min(rect.height) / 6.0).clamp(space::XXS, radius::CARD);
    // The outline is inset by half a pixel, so that its stroke stays inside the slot.
    Shape::rounded(rect.centred().expanded(-0.5), radius)
}
