//! Draws a [`Sequence`], with time running downward.

use super::{Arrow, Content, Group, Row, Sequence};
use crate::diagram::block::{Element, into_block};
use crate::diagram::canvas::{Canvas, Layer};
use crate::diagram::note::{self, Note};
use crate::diagram::sizing::Sizing;
use crate::figure::schematic::{Label, Schematic, Style};
use crate::graphics::scale::{breakpoint, font_size, space};
use crate::graphics::{Font, as_length, floor_count};
use crate::layout::Point;
use crate::{Arg, Rect, Sign, Text, Tone, Translate, text};
use consistory_kernel::{MS, ProcessId, Time};

/// The height of the row with the processes' names.
const HEADING_HEIGHT: f64 = 30.0;
const ROW_HEIGHT_MAX: f64 = 48.0;
/// The greatest distance between two processes.
const COLUMN_PITCH_MAX: f64 = 230.0;
/// The width of the column of times on the left.
const TIMES_WIDTH: f64 = 116.0;
/// The least width of a diagram that has the column of times.
const WIDTH_FOR_TIMES_MIN: f64 = 500.0;
/// The distance from an arrow to the centre of its label. A label without an arrow is raised by half this distance.
/// The margin below the last row has this height too.
const LABEL_RISE: f64 = 12.0;
/// The space on each side of a label's text.
const LABEL_PADDING: f64 = 8.0;
/// The distance from a lost message's cross to its receiver.
const LOSS_GAP: f64 = 18.0;
const LINE_WIDTH: f64 = 1.8;
const DOT_DIAMETER: f64 = 7.0;
const TEXT_SIZE: f64 = 12.0;
/// The text size in a diagram that has the column of times.
const WIDE_TEXT_SIZE: f64 = 13.0;
/// The least height of a row of messages in a block.
const ROW_HEIGHT_MIN: f64 = 32.0;
const NOTE_WIDTH_MAX: f64 = 620.0;
const OUTCOME_WIDTH_MAX: f64 = 300.0;
/// The room that a block reserves for the text of a note, as the length of one line.
const NOTE_LENGTH: f64 = 1_300.0;
/// The space above a note.
const NOTE_GAP: f64 = space::XL;

struct Painter<'a> {
    sequence: &'a Sequence,
    schematic: Schematic,
    translate: Translate<'a>,
    /// Whether there is room for the column of times.
    is_wide: bool,
    /// The centres of the notes' numbers.
    numbers: Vec<Point>,
}

impl Sequence {
    /// The height of a diagram with six rows or more. A page reserves this height while the diagram is being computed.
    pub const HEIGHT_MAX: f64 = 320.0;

    /// Returns the diagram's height, which is the same at every width.
    pub fn height(&self) -> f64 {
        (HEADING_HEIGHT + ROW_HEIGHT_MAX * self.rows_with_notice() + LABEL_RISE).min(Self::HEIGHT_MAX)
    }

    /// Returns the number of rows for which there must be room.
    fn rows_with_notice(&self) -> f64 {
        // A diagram that is cut off needs an extra row, for the notice that more messages follow.
        let rows = if self.is_cut { self.rows.len() + 1 } else { self.rows.len() };
        as_length(rows.max(1))
    }

    /// Draws the diagram at this width.
    pub fn draw(&self, width: f64, translate: Translate<'_>) -> Schematic {
        self.draw_within(width, self.height(), translate)
    }

    /// Draws the diagram at this width, and as tall as its rows need.
    pub fn draw_tall(&self, width: f64, translate: Translate<'_>) -> Schematic {
        let painter = Painter::new(self, width, 0.0, translate);
        let rows: f64 = self.rows.iter().map(|row| painter.box_height(row).unwrap_or(ROW_HEIGHT_MIN)).sum();
        self.draw_within(width, HEADING_HEIGHT + rows + LABEL_RISE, translate)
    }

    fn draw_within(&self, width: f64, height: f64, translate: Translate<'_>) -> Schematic {
        let mut painter = Painter::new(self, width, height, translate);
        painter.lines(HEADING_HEIGHT / 2.0);
        for (id, name) in &self.columns {
            let centre = Point { x: painter.x(*id), y: HEADING_HEIGHT / 2.0 };
            painter.label(centre, &Text::plain(name), Style::Outlined(Tone::Neutral));
        }
        painter.rows(HEADING_HEIGHT);
        painter.schematic
    }

    fn notes(&self) -> impl Iterator<Item = &Note> {
        self.rows.iter().filter_map(|row| if let Content::Note(_, note) = &row.content { Some(note) } else { None })
    }
}

impl Element for Sequence {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        breakpoint::WIDE
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        let notes = as_length(self.notes().count());
        let note_height = Note::height_of(floor_count(NOTE_LENGTH / width.min(NOTE_WIDTH_MAX))) + NOTE_GAP;
        sizing.card().height + notes * note_height + (self.rows_with_notice() - notes) * ROW_HEIGHT_MIN + LABEL_RISE
    }

    fn is_flexible(&self) -> bool {
        true
    }

    fn processes(&self, _: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        placed.extend(self.process_ids());
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let card_height = canvas.sizing.card().height;
        let mut painter = Painter::new(self, rect.width, rect.height, canvas.translator());
        let corner = rect.corner();
        painter.lines(card_height);
        painter.rows(card_height);
        for id in self.process_ids() {
            let centre = corner.moved(painter.x(id), card_height / 2.0);
            let Rect { width, height, .. } = canvas.sizing.size_of(id);
            canvas.place(id, Rect { centre, width: width.min(painter.pitch() - space::S), height });
        }
        // The present partition says nothing about the rows, so no line may run through them.
        canvas.reserved.has_meaningful_places = true;
        let drawing = painter.schematic.drawing;
        for mut item in drawing.items {
            item.key = format!("sequence/{}", item.key);
            (item.origin, item.bounds) = (corner, item.bounds.translated(corner));
            canvas.add(Layer::Lines, item);
        }
        if canvas.alert().is_none_or(|alert| alert.is_numbered) {
            for (number, centre) in (1..).zip(painter.numbers) {
                canvas.add(Layer::Labels, note::number("sequence/number", number, corner.moved(centre.x, centre.y)));
            }
        }
        drawing.description.into_iter().for_each(|line| canvas.describe(line));
    }
}

into_block!(Sequence);

impl<'a> Painter<'a> {
    fn new(sequence: &'a Sequence, width: f64, height: f64, translate: Translate<'a>) -> Self {
        let is_wide = width >= WIDTH_FOR_TIMES_MIN;
        Self { sequence, schematic: Schematic::new(width, height), translate, is_wide, numbers: Vec::new() }
    }

    /// Draws the rows from `top` down. The notes take the height of their texts, and the other rows share the rest.
    fn rows(&mut self, top: f64) {
        let sequence = self.sequence;
        let boxes: Vec<f64> = sequence.rows.iter().filter_map(|row| self.box_height(row)).collect();
        let other_rows = sequence.rows_with_notice() - as_length(boxes.len());
        let room = self.schematic.height - top - LABEL_RISE - boxes.iter().sum::<f64>();
        let pitch = (room / other_rows.max(1.0)).min(ROW_HEIGHT_MAX);
        let mut y = top;
        for (index, row) in sequence.rows.iter().enumerate() {
            let with_box = self.box_height(row).map(|height| (height, (height - NOTE_GAP) / 2.0));
            let (height, time_rise) = with_box.unwrap_or((pitch, LABEL_RISE / 2.0));
            y += height;
            let is_new_time = index == 0 || time_label(&sequence.rows[index - 1]) != time_label(row);
            if self.is_wide && is_new_time {
                let centre = Point { x: self.times_x(), y: y - time_rise };
                self.label(centre, &time_label(row), Style::Bare(Tone::Muted));
            }
            self.row(row, y);
        }
        if sequence.is_cut {
            let centre = Point { x: self.middle(), y: y + pitch - LABEL_RISE / 2.0 };
            self.label(centre, &Text::key("sequence.more"), Style::Bare(Tone::Muted));
        }
    }

    fn note_size(&self, note: &Note) -> Rect {
        let room = self.schematic.width - self.left() - 2.0 * note::NUMBER_RADIUS;
        note.size(font_size::BODY, room.min(NOTE_WIDTH_MAX), self.translate)
    }

    fn outcome_size(&self, note: &Note) -> Rect {
        let room = self.schematic.width - self.left() - 2.0 * note::NUMBER_RADIUS;
        note.size(font_size::SMALL, room.min(OUTCOME_WIDTH_MAX), self.translate)
    }

    /// Returns the box of a note on a process's line, which ends at `bottom`.
    fn note_rect(&self, process: ProcessId, size: Rect, bottom: f64) -> Rect {
        let half_width = size.width / 2.0 + note::NUMBER_RADIUS;
        let x = self.x(process).min(self.schematic.width - half_width).max(self.left() + half_width);
        size.translated(Point { x, y: bottom - size.height / 2.0 })
    }

    /// Returns the height that a row needs for its text, if it has a box.
    fn box_height(&self, row: &Row) -> Option<f64> {
        match &row.content {
            Content::Note(_, note) => Some(self.note_size(note).height + NOTE_GAP),
            Content::Outcome(_, note) => Some(self.outcome_size(note).height + space::M),
            Content::Messages(_) | Content::Fault { .. } => None,
        }
    }

    /// Returns the x coordinate of the column of times, which keeps clear of the widest note.
    fn times_x(&self) -> f64 {
        let first = self.sequence.process_ids().next().filter(|_| self.sequence.notes().next().is_some());
        first.map_or(0.0, |first| self.x(first) - NOTE_WIDTH_MAX / 2.0 - TIMES_WIDTH / 2.0).max(TIMES_WIDTH / 2.0)
    }

    /// Returns the distance between two processes. Notes need more of it than arrows.
    fn pitch(&self) -> f64 {
        let pitch_max = if self.sequence.notes().next().is_some() { NOTE_WIDTH_MAX / 1.5 } else { COLUMN_PITCH_MAX };
        ((self.schematic.width - self.left()) / as_length(self.sequence.columns.len())).min(pitch_max)
    }

    /// Returns the x coordinate of the centre of the area with the processes.
    fn middle(&self) -> f64 {
        f64::midpoint(self.left(), self.schematic.width)
    }

    /// Returns the left edge of the area with the processes.
    fn left(&self) -> f64 {
        if self.is_wide { TIMES_WIDTH } else { 0.0 }
    }

    /// Returns the x coordinate of a process's vertical line.
    fn x(&self, id: ProcessId) -> f64 {
        let columns = &self.sequence.columns;
        let index = columns.iter().position(|(process, _)| *process == id).unwrap_or(0);
        let middle_index = as_length(columns.len() - 1) / 2.0;
        self.middle() + self.pitch() * (as_length(index) - middle_index)
    }

    /// Draws the vertical line of each process, from `top` down.
    fn lines(&mut self, top: f64) {
        for id in self.sequence.process_ids() {
            // A frame without width is a vertical line.
            self.schematic.frame(Rect::from_top_left(self.x(id), top, 0.0, self.schematic.height - top));
        }
    }

    fn row(&mut self, row: &Row, y: f64) {
        match &row.content {
            Content::Fault { node, label } => {
                let x = node.map_or(self.middle(), |node| self.x(node));
                self.label(Point { x, y: y - LABEL_RISE / 2.0 }, label, Style::Solid(Tone::Neutral));
                let fault = (self.translate)(label);
                let description = match node {
                    Some(node) => format!("{}: {fault}", self.sequence.name(*node)),
                    None => fault,
                };
                self.schematic.drawing.description.push(description);
            }
            Content::Outcome(process, note) => {
                let rect = self.note_rect(*process, self.outcome_size(note), y);
                let drawing = &mut self.schematic.drawing;
                drawing.items.push(note.item(&format!("outcome/{}", drawing.items.len()), rect, self.translate));
                drawing.description.push(note.describe(self.translate));
            }
            Content::Note(process, note) => {
                let rect = self.note_rect(*process, self.note_size(note), y);
                self.numbers.push(rect.left_middle());
                let drawing = &mut self.schematic.drawing;
                drawing.items.push(note.item(&format!("note/{}", self.numbers.len()), rect, self.translate));
                drawing.description.push(note.describe(self.translate));
            }
            Content::Messages(group) => {
                let is_late = row.delay().is_some_and(|delay| delay >= self.sequence.late_delay());
                self.messages(group, &group_label(group, is_late), y);
            }
        }
    }

    fn messages(&mut self, group: &Group, label: &Text, y: f64) {
        let ends = group.arrows.iter().flat_map(|arrow| [arrow.from, arrow.to]).map(|id| Point { x: self.x(id), y });
        let span = Rect::around_points(&ends.collect::<Vec<_>>());
        self.label(Point { y: y - LABEL_RISE, ..span.centre }, label, Style::Bare(group.tone));
        for arrow in &group.arrows {
            self.arrow(*arrow, group.tone, y);
            let key = if arrow.is_lost { "sequence.lost" } else { "sequence.message" };
            let words = text!(key, from = self.sequence.name(arrow.from), to = self.sequence.name(arrow.to), label);

            self.schematic.drawing.description.push((self.translate)(&words));
        }
    }

    fn arrow(&mut self, arrow: Arrow, tone: Tone, y: f64) {
        let from = Point { x: self.x(arrow.from), y };
        let to = Point { x: self.x(arrow.to), y };
        if arrow.is_lost {
            // The arrow stops short of the receiver, in whichever direction it points.
            let gap_in_direction = LOSS_GAP.copysign(to.x - from.x);
            let cross = Point { x: to.x - gap_in_direction, y };
            self.schematic.lost_arrow(from, cross, tone, LINE_WIDTH);
        } else {
            self.schematic.arrow(&[from, to], tone, LINE_WIDTH);
        }
        self.schematic.dot(from, DOT_DIAMETER / 2.0, tone);
    }

    /// Draws a label around a point, moved sideways if it would cross an edge of the diagram.
    fn label(&mut self, centre: Point, text: &Text, style: Style) {
        let size = if self.is_wide { WIDE_TEXT_SIZE } else { TEXT_SIZE };
        let text = (self.translate)(text);
        let half_width = Font::bold(size).width(&text) / 2.0 + LABEL_PADDING;
        let x = centre.x.min(self.schematic.width - half_width).max(half_width);
        self.schematic.label(Point { x, ..centre }, Label::new(text, size, style));
    }
}

/// Returns the label of a group of messages. The label shows whether the messages grant or refuse a request. For late
/// messages, the label also gives the time at which they were sent.
fn group_label(group: &Group, is_late: bool) -> Text {
    let wrapped = |key, inner| text!(key, label = inner);
    let label = match group.sign {
        Sign::None => group.label.clone(),
        Sign::Plus => wrapped("sequence.granted", group.label.clone()),
        Sign::Minus => wrapped("sequence.refused", group.label.clone()),
    };
    if is_late { text!("sequence.late", label, time = milliseconds(group.sent_at)) } else { label }
}

/// Returns the time of a row, or the range of its times.
fn time_label(row: &Row) -> Text {
    let last = milliseconds(row.last_time);
    if row.time / MS == row.last_time / MS {
        last
    } else {
        text!("sequence.times", first = whole_milliseconds(row.time), last)
    }
}

fn milliseconds(time: Time) -> Text {
    text!("diagram.milliseconds", count = whole_milliseconds(time))
}

fn whole_milliseconds(time: Time) -> Arg {
    Arg::Number(i64::try_from(time / MS).unwrap_or(i64::MAX))
}
