//! Draws three runs of the Byzantine generals problem with one traitor among three generals, after Figures 1 and 2 of
//! Lamport, Shostak and Pease (1982).
//!
//! The figure shows what is sent but not what is decided, so that a lesson can ask for the decisions. A lieutenant who
//! receives the same messages in two runs cannot tell these runs apart. A line, called a link, then joins the
//! lieutenant's box in one run to the same lieutenant's box in the other run.

use super::{NARROW_WIDTH, Translate, VALUE_TONES};
use consistory_scene::figure::schematic::{Label, Schematic, Style};
use consistory_scene::layout::Point;
use consistory_scene::{Rect, Text, Tone, text};
use consistory_session::words::args::{nested, plain};

const COMMANDER: usize = 0;
const LIEUTENANTS: [usize; 2] = [1, 2];
/// Run C is in the middle, because it is compared with both other runs.
const RUNS: [Run; 3] = [
    Run { name: "A", traitor: 2, order: Order::Attack },
    Run { name: "C", traitor: COMMANDER, order: Order::Attack },
    Run { name: "B", traitor: 1, order: Order::Retreat },
];

/// The width of the figure when the runs stand side by side. With less room, they are stacked.
const WIDE_WIDTH: f64 = 760.0;
const MARGIN: f64 = 6.0;
const NODE_WIDTH: f64 = 56.0;
const NODE_HEIGHT: f64 = 40.0;
const NAME_FONT: f64 = 16.0;
const LABEL_FONT: f64 = 13.0;
const ARROW_THICKNESS: f64 = 2.0;
/// The distance of a run's name from the edges of its frame.
const NAME_INSET: f64 = 17.0;
/// The vertical distance of a report's arrow from the centres of the lieutenants' boxes.
const REPORT_OFFSET: f64 = (NODE_HEIGHT + MARGIN) / 4.0;
/// When the frames are stacked, the label of a link is this far from the centre, on the side where the link runs.
const LINK_LABEL_OFFSET: f64 = 17.0;
/// The room below a frame for the label of a link.
const LINK_HEIGHT: f64 = 42.0;
/// The height of a run's frame when the frames stand side by side.
const WIDE_FRAME_HEIGHT: f64 = 220.0;
/// The height of a run's frame when the frames are stacked.
const NARROW_FRAME_HEIGHT: f64 = 112.0;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Order {
    Attack,
    Retreat,
}

impl Order {
    fn opposite(self) -> Self {
        match self {
            Self::Attack => Self::Retreat,
            Self::Retreat => Self::Attack,
        }
    }

    fn text(self) -> Text {
        Text::key(match self {
            Self::Attack => "course.generals.attack",
            Self::Retreat => "course.generals.retreat",
        })
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
struct Message {
    from: usize,
    order: Order,
}

#[derive(Clone, Copy)]
struct Run {
    name: &'static str,
    traitor: usize,
    /// What the commander tells the first lieutenant.
    order: Order,
}

impl Run {
    /// Returns what the commander tells a lieutenant. A traitorous commander gives the two lieutenants opposite orders.
    fn order_to(self, lieutenant: usize) -> Order {
        if self.traitor == COMMANDER && lieutenant != LIEUTENANTS[0] { self.order.opposite() } else { self.order }
    }

    /// Returns the two messages that a lieutenant receives. The first is the commander's order. The second is the other
    /// lieutenant's report of what the commander said.
    fn received_by(self, lieutenant: usize) -> [Message; 2] {
        let other = if lieutenant == LIEUTENANTS[0] { LIEUTENANTS[1] } else { LIEUTENANTS[0] };
        let report = if other == self.traitor { self.order_to(other).opposite() } else { self.order_to(other) };
        [Message { from: COMMANDER, order: self.order_to(lieutenant) }, Message { from: other, order: report }]
    }
}

/// A run in its frame.
struct Pane {
    run: Run,
    frame: Rect,
}

pub(super) fn draw(width: f64, translate: Translate<'_>) -> Schematic {
    let is_wide = width >= WIDE_WIDTH;
    let panes = [0, 1, 2].map(|index| Pane { run: RUNS[usize::from(index)], frame: frame_of_run(index, is_wide) });
    let [.., last] = &panes;
    let below = if is_wide { LINK_HEIGHT + MARGIN } else { 0.0 };
    let mut schematic = Schematic::new(last.frame.right() + MARGIN, last.frame.bottom() + below + MARGIN);
    for pane in &panes {
        pane.draw(&mut schematic, translate);
    }
    for (pane, next) in panes.iter().zip(&panes[1..]) {
        for lieutenant in LIEUTENANTS {
            if pane.run.received_by(lieutenant) == next.run.received_by(lieutenant) {
                pane.link(&mut schematic, next, lieutenant, translate);
            }
        }
    }
    schematic
}

/// Returns the box around the run with this index.
fn frame_of_run(index: u8, is_wide: bool) -> Rect {
    if is_wide {
        let column_width = WIDE_WIDTH / 3.0;
        let left = MARGIN + f64::from(index) * column_width;
        return Rect::from_top_left(left, MARGIN, column_width - 2.0 * MARGIN, WIDE_FRAME_HEIGHT);
    }
    let top = MARGIN + f64::from(index) * (NARROW_FRAME_HEIGHT + LINK_HEIGHT);
    Rect::from_top_left(MARGIN, top, NARROW_WIDTH - 2.0 * MARGIN, NARROW_FRAME_HEIGHT)
}

fn name(general: usize) -> String {
    format!("n{}", general + 1)
}

/// Returns -1 for the lieutenant on the left of a frame, and 1 for the one on the right.
fn side(lieutenant: usize) -> f64 {
    if lieutenant == LIEUTENANTS[0] { -1.0 } else { 1.0 }
}

impl Pane {
    /// Returns the box of a general. The commander is at the top, and the lieutenants are in the bottom corners.
    fn box_of(&self, general: usize) -> Rect {
        // The offsets from the frame's centre at which a box is `MARGIN` away from the frame's edge.
        let max_x = (self.frame.width - NODE_WIDTH) / 2.0 - MARGIN;
        let max_y = (self.frame.height - NODE_HEIGHT) / 2.0 - MARGIN;
        let offset = if general == COMMANDER {
            Point { x: 0.0, y: -max_y }
        } else {
            Point { x: side(general) * max_x, y: max_y }
        };
        Rect { width: NODE_WIDTH, height: NODE_HEIGHT, ..self.frame.translated(offset) }
    }

    fn draw(&self, schematic: &mut Schematic, translate: Translate<'_>) {
        let Self { run, frame } = *self;
        schematic.frame(frame);
        let corner = Point { x: frame.left() + NAME_INSET, y: frame.top() + NAME_INSET };
        schematic.label(corner, Label::new(run.name.to_owned(), NAME_FONT, Style::Bare(Tone::Neutral)));
        let line = text!("course.generals.run", run = plain(run.name));
        schematic.drawing.description.push(translate(&line.with("node", plain(name(run.traitor)))));
        for lieutenant in LIEUTENANTS {
            for message in run.received_by(lieutenant) {
                // Omit a lieutenant's report to a traitor, which does not matter for the proof.
                if message.from == COMMANDER || lieutenant != run.traitor {
                    self.draw_message(schematic, message, lieutenant, translate);
                }
            }
        }
        for general in [COMMANDER].into_iter().chain(LIEUTENANTS) {
            let (style, role) = if general == run.traitor {
                (Style::Solid(Tone::Bad), "course.generals.traitor")
            } else {
                (Style::Outlined(Tone::Neutral), "course.generals.loyal")
            };
            let label = Label::new(name(general), NAME_FONT, style).with_note(translate(&Text::key(role)));
            schematic.node(self.box_of(general), label);
        }
    }

    fn draw_message(&self, schematic: &mut Schematic, message: Message, to: usize, translate: Translate<'_>) {
        let sender = self.box_of(message.from).centre;
        let receiver = self.box_of(to);
        // Half the width of a box. It is negative if the receiver is on the left, so it points towards the receiver.
        let half_width = side(to) * NODE_WIDTH / 2.0;
        let [start, end] = if message.from == COMMANDER {
            // An order goes from the side of the commander's box to the top of the lieutenant's box.
            let start = Point { x: sender.x + half_width, y: sender.y + MARGIN };
            [start, Point { x: receiver.centre.x - half_width / 2.0, y: receiver.top() - MARGIN / 2.0 }]
        } else {
            // A report goes horizontally from one lieutenant to the other. One report runs above the boxes' centres and
            // the other below, so that they do not overlap.
            let y = sender.y + side(to) * REPORT_OFFSET;
            [Point { x: sender.x + half_width, y }, Point { x: receiver.centre.x - half_width, y }]
        };
        let tone = VALUE_TONES[message.order as usize];
        let order = message.order.text();
        schematic.arrow(&[start, end], tone, ARROW_THICKNESS);
        schematic.label(start.toward(end, 0.5), Label::new(translate(&order), LABEL_FONT, Style::Solid(tone)));
        let line = text!("course.generals.message", from = plain(name(message.from)));
        schematic.drawing.description.push(translate(&line.with("to", plain(name(to))).with("order", nested(order))));
    }

    /// Draws the link from a lieutenant to the same lieutenant in the next run, where it receives the same messages.
    fn link(&self, schematic: &mut Schematic, next: &Self, lieutenant: usize, translate: Translate<'_>) {
        let [here, there] = [self, next].map(|pane| pane.box_of(lieutenant));
        let start = Point { y: here.bottom(), ..here.centre };
        let y = self.frame.bottom() + LINK_HEIGHT / 2.0;
        // Stacked frames are joined by a straight line, and frames side by side by a bracket below them.
        let is_stacked = there.top() > here.bottom();
        let label_centre = if is_stacked {
            schematic.link(&[start, Point { y: there.top(), ..start }]);
            Point { x: self.frame.centre.x + side(lieutenant) * LINK_LABEL_OFFSET, y }
        } else {
            let end = Point { x: there.centre.x, ..start };
            let [left, right] = [start, end].map(|point| Point { y: y + MARGIN, ..point });
            schematic.link(&[start, left, right, end]);
            left.toward(right, 0.5)
        };
        let same = text!("course.generals.same", node = plain(name(lieutenant)));
        let same = translate(&same.with("one", plain(self.run.name)).with("other", plain(next.run.name)));
        let [order, report] = self.run.received_by(lieutenant).map(|Message { from, order }| {
            nested(text!("course.generals.from", from = plain(name(from)), order = order.text()))
        });
        let received = translate(&text!("course.generals.received", order, report));
        schematic.drawing.description.push(same.clone());
        schematic.label(label_centre, Label::new(same, LABEL_FONT, Style::Bare(Tone::Neutral)).with_note(received));
    }
}
