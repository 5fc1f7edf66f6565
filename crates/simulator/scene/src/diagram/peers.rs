//! [`Block::peers`]: large cards with room for messages between them, and small clients beside them.
//!
//! A *frame* is a node's card together with its content. The cards are placed in rows. If two cards do not fit side by
//! side, they are *stacked* one above the other.

use super::block::{Block, Element};
use super::canvas::{Canvas, ROW};
use super::sides;
use super::sizing::Sizing;
use crate::graphics::scale::{client, space};
use crate::graphics::{Length, Stack, as_length, floor_count, from_middle};
use crate::layout::Point;
use crate::{Rect, separates, sort};
use consistory_kernel::ProcessId;

/// The least width of a card.
const WIDTH_MIN: f64 = 150.0;
/// The greatest width of a card in a row.
const WIDTH_MAX: f64 = 340.0;
/// The most that a card grows beyond its least height.
const GROWTH_MAX: f64 = 100.0;
/// The least gap in which a message can travel between two cards of a row.
const MESSAGE_GAP_MIN: f64 = 120.0;
/// The preferred gap between two cards of a row.
const MESSAGE_GAP: f64 = 220.0;
/// The small gap that is used where no message has to fit.
const GAP: f64 = space::L;
/// The least height of the gap between two rows of cards, in which messages travel.
const ROW_GAP_MIN: f64 = 32.0;
/// The most that a vertical gap for messages grows in a tall view.
const GAP_GROWTH_MAX: f64 = 58.0;
/// The gap between two rows of cards may grow further than the other gaps.
const ROW_GAP_GROWTH_MAX: f64 = 2.0 * GAP_GROWTH_MAX;
/// The least height of the gap between two stacked cards.
const STACKED_GAP_MIN: f64 = 76.0;
/// The greatest width of a stacked card.
const STACKED_WIDTH_MAX: f64 = 1.25 * WIDTH_MAX;

impl Block {
    /// Places the frames and all clients. The frames get the same size, and are as far apart as the view allows. In a
    /// narrow view, a pair of frames is stacked.
    pub fn peers(frames: impl IntoIterator<Item = super::Frame>) -> Self {
        Self::new(Peers { frames: frames.into_iter().map(|frame| frame.filling().into()).collect() })
    }
}

#[derive(Debug, PartialEq)]
struct Peers {
    frames: Vec<Block>,
}

/// A horizontal strip of the arrangement.
enum Band<'a> {
    Frames(Vec<&'a Block>),
    Clients(Vec<ProcessId>),
}

/// How a row is divided among cards.
struct Columns {
    count: usize,
    width: f64,
    gap: f64,
}

impl Peers {
    fn frame_width(&self, sizing: &Sizing<'_>) -> f64 {
        self.frames.first().map_or(0.0, |frame| frame.preferred_width(sizing))
    }

    fn columns(&self, sizing: &Sizing<'_>, total_width: f64) -> Columns {
        let frame_count = self.frames.len().max(1);
        // Two cards are stacked if they do not fit side by side. They are never stacked in an abridged diagram, which
        // is the short form for views with little height.
        if frame_count == 2 && self.width(sizing) > total_width && !sizing.is_abridged {
            return Columns { count: 1, width: (total_width - GAP).min(STACKED_WIDTH_MAX), gap: 0.0 };
        }
        // The frames are divided evenly among the fewest rows that hold them.
        let columns_max = floor_count((total_width + GAP) / (WIDTH_MIN + GAP)).max(1);
        let rows = frame_count.div_ceil(columns_max);
        let count = frame_count.div_ceil(rows);
        let gap_count = as_length(count - 1);
        let width_with_gap = |gap: f64| (total_width - gap_count * gap) / as_length(count);
        // Ideally, the cards leave `MESSAGE_GAP` between them. If their content needs more width, the gap shrinks, but
        // not below `2 * GAP`.
        let preferred = width_with_gap(MESSAGE_GAP).max(self.frame_width(sizing));
        let width = preferred.min(WIDTH_MAX).min(width_with_gap(2.0 * GAP));
        let spare_width = total_width - as_length(count) * width;
        let gap = (spare_width / gap_count.max(1.0)).min(MESSAGE_GAP);
        Columns { count, width, gap }
    }

    fn bands(&self, sizing: &Sizing<'_>, total_width: f64) -> Stack<Band<'_>> {
        let columns = self.columns(sizing, total_width);
        let height = self.frames.iter().map(|frame| frame.least_height(sizing, columns.width)).fold(0.0, f64::max);
        // Spare height is shared in proportion to how much each band may grow, so that all bands reach their greatest
        // height together.
        let growing = |least, growth_max| Length::growing(least, growth_max).by_at_most(growth_max);
        let is_stacked = self.frames.len() == 2 && columns.count == 1;
        let node_of = |frame: &Block| {
            let mut placed = Vec::new();
            frame.list_processes(sizing, &mut placed);
            placed.first().copied().unwrap_or(ProcessId(0))
        };
        let frames = sides::grouped(sizing.scene, &self.frames, &node_of);
        // If the cards are stacked, every second client goes below them, unless it can reach only one of the two.
        let is_below = |index: usize, id| {
            let is_cut_off = |frame: usize| separates(&sizing.scene.sides(), id, node_of(frames[frame]));
            is_stacked && if is_cut_off(0) == is_cut_off(1) { index % 2 == 1 } else { is_cut_off(0) }
        };
        let add_clients = |stack: &mut Stack<Band<'_>>, below: bool| {
            let clients = sizing.scene.client_ids().enumerate();
            let ids: Vec<ProcessId> =
                clients.filter(|(index, id)| is_below(*index, *id) == below).map(|(_, id)| id).collect();
            for ids in ids.chunks(floor_count(total_width / client::WIDTH_MIN).max(1)) {
                stack.add(Band::Clients(ids.to_vec()), ROW + GAP);
            }
        };
        // During a partition they stand between the cards, so that no stopped request runs through a card.
        let are_between = is_stacked && !sizing.scene.groups.is_empty();
        // The requests need some room between a client and its card.
        let request_gap = growing(0.0, if sizing.scene.clients.is_empty() { 0.0 } else { GAP_GROWTH_MAX });
        let mut stack = Stack::new();
        if !are_between {
            add_clients(&mut stack, false);
            stack.gap(request_gap);
        }
        let row_gap = if is_stacked {
            growing(STACKED_GAP_MIN, GAP_GROWTH_MAX)
        } else {
            growing(ROW_GAP_MIN, ROW_GAP_GROWTH_MAX)
        };
        for (row, frames) in frames.chunks(columns.count).enumerate() {
            if row > 0 && are_between {
                stack.gap(request_gap);
                add_clients(&mut stack, false);
                stack.gap(growing(ROW_GAP_MIN, GAP_GROWTH_MAX));
                add_clients(&mut stack, true);
                stack.gap(request_gap);
            } else if row > 0 {
                stack.gap(row_gap);
            }
            stack.add(Band::Frames(frames.to_vec()), growing(height, GROWTH_MAX));
        }
        // A single row needs a gap below it, for messages that skip a card or do not fit between two cards.
        if columns.count == self.frames.len() && (columns.count > 2 || columns.gap < MESSAGE_GAP_MIN) {
            stack.gap(row_gap);
        }
        if is_stacked && !are_between && sizing.scene.clients.len() > 1 {
            stack.gap(request_gap);
            add_clients(&mut stack, true);
        }
        stack
    }
}

/// Returns the centres of `count` boxes in a line through the middle of `rect`.
fn centres(rect: Rect, count: usize, pitch: f64) -> impl Iterator<Item = Point> {
    (0..count).map(move |index| rect.centre.moved(from_middle(index, count, pitch), 0.0))
}

impl Element for Peers {
    fn width(&self, sizing: &Sizing<'_>) -> f64 {
        as_length(self.frames.len()) * (self.frame_width(sizing) + MESSAGE_GAP_MIN) - MESSAGE_GAP_MIN
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        self.bands(sizing, width).least()
    }

    fn is_flexible(&self) -> bool {
        true
    }

    fn processes(&self, sizing: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        for frame in &self.frames {
            frame.list_processes(sizing, placed);
        }
        placed.extend(sizing.scene.client_ids());
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let Columns { count, width, gap } = self.columns(&canvas.sizing, rect.width);
        let mut bands = self.bands(&canvas.sizing, rect.width).down(rect);
        // Clients are placed relative to the frames.
        sort::by_key(&mut bands, |(band, _)| matches!(band, Band::Clients(_)));
        for (band, strip) in bands {
            match band {
                Band::Frames(frames) => {
                    for (frame, centre) in frames.iter().zip(centres(strip, frames.len(), width + gap)) {
                        let frame_box = Rect { centre, width, ..strip };
                        frame.paint(canvas, frame_box);
                        // If the gaps are wide enough to hold labels, no label may cover a frame.
                        if gap > MESSAGE_GAP_MIN {
                            canvas.cover(frame_box);
                        }
                    }
                }
                Band::Clients(ids) => {
                    // The row of clients is divided into at least two columns, even if the cards are stacked. A lone
                    // client then sits in the left column, and leaves the right column free for its messages.
                    let columns_min = self.frames.len().min(2);
                    let client_columns = ids.len().max(count).max(columns_min);
                    // The clients line up with the cards if both have the same number of columns.
                    let pitch =
                        if client_columns == count { width + gap } else { rect.width / as_length(client_columns) };
                    let width = (pitch - GAP).min(client::WIDTH).min(width);
                    let usual = centres(strip, client_columns, pitch).map(|centre| Rect { centre, width, height: ROW });
                    let clients: Vec<_> = usual.zip(ids).collect();
                    if count > 1 {
                        sides::place_clients(canvas, &clients, strip);
                    } else {
                        for (rect, id) in clients {
                            canvas.place(id, rect);
                        }
                    }
                }
            }
        }
    }
}
