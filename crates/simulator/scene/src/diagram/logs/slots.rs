//! [`Slots`]: the part of the logs that is shown, and where each index is.
//!
//! A *slot* is the place of one entry. The *pitch* is the distance from one slot to the next.

use super::entry::{empty_slot, outline_in_red, outline_solidly, remark_on, violated_slot};
use super::{DrawnEntry, EntryLabel, Log, Logs};
use crate::diagram::canvas::Canvas;
use crate::graphics::scale::{opacity, radius, space};
use crate::graphics::{Ink, Item, Shape, Target, floor_count};
use crate::layout::Point;
use crate::{Arg, Rect, Subject, Text, Tone, text};
use core::ops::Range;

/// The least number of slots that are shown, if they fit.
const COUNT_MIN: u32 = 5;
/// The greatest distance between two slots.
const PITCH_MAX: f64 = 148.0;
/// The pitch is about this many times as wide as the gap between two entries.
const PITCH_PER_GAP: f64 = 14.0;

/// A window of consecutive indices, at equal distances.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Slots {
    pub(crate) indices: Range<u32>,
    /// The x coordinate of the left edge of the first slot.
    pub(crate) left: f64,
    pub(crate) pitch: f64,
    pub(crate) label: EntryLabel,
}

impl Slots {
    /// Returns how many slots to show. The caller would like `wanted` slots, but they must fit into `width`, and each
    /// slot needs a width of `pitch_min`.
    pub(super) fn count(wanted: u32, width: f64, pitch_min: f64) -> u32 {
        let most = u32::try_from(floor_count(width / pitch_min)).unwrap_or(u32::MAX);
        wanted.clamp(COUNT_MIN, Logs::WINDOW).min(most).max(1)
    }

    /// Returns the greatest width that the slots of a run can use.
    pub(super) fn width_max(logs: &Logs) -> f64 {
        // The slots run from the first index through a spare slot after the last index.
        let spare_index = logs.last_index + 1;
        let slot_count = spare_index + 1 - logs.first_index;
        f64::from(slot_count.clamp(COUNT_MIN + 1, Logs::WINDOW)) * PITCH_MAX
    }

    /// Spreads `count` slots over an area. They normally show the `count` indices before `end`. If there are fewer
    /// such indices, the slots start at the first index and continue past `end`.
    pub(super) fn new(logs: &Logs, area: Rect, count: u32, end: u32) -> Self {
        let first = end.saturating_sub(count).max(logs.first_index);
        let pitch = area.width / f64::from(count);
        Self { indices: first..first + count, left: area.left(), pitch, label: logs.label }
    }

    /// Returns the x coordinate of the edge before an index, or of the nearest edge that is shown.
    pub(crate) fn edge(&self, index: u32) -> f64 {
        self.left + f64::from(index.clamp(self.indices.start, self.indices.end) - self.indices.start) * self.pitch
    }

    /// Returns the x coordinate of the middle of a slot, or of the nearest one that is shown.
    pub(crate) fn middle(&self, index: u32) -> f64 {
        self.edge(index.min(self.indices.end - 1)) + self.pitch / 2.0
    }

    /// Returns the width of an entry.
    pub(crate) fn width(&self) -> f64 {
        self.pitch - (self.pitch / PITCH_PER_GAP).clamp(space::XXS, space::L)
    }

    /// Draws a log's slots on its card. The slots take their y coordinate and their height from `line`.
    pub(super) fn paint(&self, canvas: &mut Canvas<'_>, logs: &Logs, log: &Log, line: Rect) {
        let mut described = Vec::new();
        let is_down = canvas.is_down(log.id);
        for index in self.indices.clone() {
            let key = DrawnEntry::key(log.id, index);
            let rect = Rect { centre: Point { x: self.middle(index), ..line.centre }, width: self.width(), ..line };
            let item = match log.entry(index) {
                Some(entry) => {
                    let mut item = self.entry(canvas, logs, log, entry, rect);
                    item.subject = Some(Subject::Entry(log.id, index.into()));
                    add_to_vocabulary(canvas, logs, log, entry, &key);
                    let state = canvas.translate(&State::of(logs, entry).text(is_down));
                    described.push(format!("{index}: {} ({state})", item.title.as_deref().unwrap_or_default()));
                    item
                }
                None if canvas.mark(key.as_str()) == Some(Tone::Bad) => {
                    violated_slot(&key, rect, canvas.translate(&Text::key("conflict.log.missing")))
                }
                // An empty slot is marked if the node is up and lacks a committed entry.
                None => match logs.committed(index) {
                    Some(committed) if !is_down => committed.missing(&key, rect, self.label, canvas.translator()),
                    _ => empty_slot(&key, rect),
                },
            };
            canvas.add_to_face(log.id, item);
        }
        if let Some(earlier) = self.indices.start.checked_sub(1).and_then(|index| log.entry(index)) {
            canvas.add_to_face(log.id, self.stub(earlier, line));
        }
        canvas.describe(described.join("; "));
    }

    /// Draws an entry in a style that shows its state:
    ///
    /// - An uncommitted entry has a dashed outline.
    /// - A committed entry has a solid outline.
    /// - A committed entry is also filled once its node knows that it is committed.
    ///
    /// On a node that is down, all entries are pale, and all committed entries are filled.
    fn entry(&self, canvas: &Canvas<'_>, logs: &Logs, log: &Log, entry: &DrawnEntry, rect: Rect) -> Item {
        let is_down = canvas.is_down(log.id);
        let draw = |entry: &DrawnEntry| {
            entry.item(&DrawnEntry::key(log.id, entry.index), rect, self.label, canvas.translator())
        };
        let word = |key| canvas.translate(&Text::key(key));
        let mut item = draw(entry);
        match State::of(logs, entry) {
            State::Lost => return item,
            State::CommittedUnknowingly if is_down => item = draw(&entry.clone().committed(true)),
            State::CommittedUnknowingly => {
                outline_solidly(&mut item);
                remark_on(&mut item, self.label, &[word("figure.untold")]);
            }
            State::Replaced => {
                // A follower's entry is labelled "replaced", or "conflicts" if that fits better. A leader's entry is
                // never labelled "replaced": with a safety rule disabled, it may still overwrite the committed entry.
                let [replaced, conflicts] = [word("figure.replaced"), word("figure.conflicts")];
                let wordings: &[String] = if log.leads(canvas) { &[conflicts] } else { &[replaced, conflicts] };
                remark_on(&mut item, self.label, wordings);
                outline_in_red(&mut item);
                return item;
            }
            // Conflicts between uncommitted entries are marked only if the walkthrough's step asks for them.
            State::Uncommitted if canvas.step.adds("conflicts") && conflicts_with_leader(canvas, logs, log, entry) => {
                remark_on(&mut item, self.label, &[word("figure.conflicts")]);
                outline_in_red(&mut item);
            }
            State::Uncommitted | State::Committed => {}
        }
        if is_down {
            item.fade();
        }
        item
    }

    /// Draws a sliver of the last entry that is out of view, to show that the log continues to the left.
    fn stub(&self, entry: &DrawnEntry, line: Rect) -> Item {
        let mut item = Item::at("earlier", line.with_right(self.left - 0.5).right_part(space::XS));
        let opacity = if entry.is_committed { 1.0 } else { opacity::HALF };
        item.shapes.push(Shape::rounded(item.bounds.centred(), radius::CHIP).shaded(Ink::Tone(entry.tone), opacity));
        item
    }
}

/// What has become of an entry. The state decides how the entry is drawn and described.
#[derive(Clone, Copy)]
enum State {
    Uncommitted,
    /// It is committed, but its node does not know that.
    CommittedUnknowingly,
    Committed,
    /// Another command is committed at its index.
    Replaced,
    /// It will never be committed.
    Lost,
}

impl State {
    fn of(logs: &Logs, entry: &DrawnEntry) -> Self {
        if entry.is_lost {
            Self::Lost
        } else if entry.is_committed {
            Self::Committed
        } else if logs.has_committed_copy(entry) {
            Self::CommittedUnknowingly
        } else if is_other_command_committed(logs, entry) {
            Self::Replaced
        } else {
            Self::Uncommitted
        }
    }

    fn text(self, is_down: bool) -> Text {
        Text::key(match self {
            Self::Uncommitted => "figure.uncommitted",
            Self::CommittedUnknowingly if !is_down => "figure.committed-untold",
            Self::CommittedUnknowingly | Self::Committed => "figure.committed",
            Self::Replaced => "figure.replaced",
            Self::Lost => "figure.discarded",
        })
    }
}

/// Returns whether a different command is known to be committed at an entry's index.
fn is_other_command_committed(logs: &Logs, entry: &DrawnEntry) -> bool {
    let committed = logs.known_committed(entry.index);
    committed.is_some_and(|committed| !committed.is_compacted && !entry.has_command_of(committed))
}

/// Returns whether a leader has another entry at the index of a follower's entry.
fn conflicts_with_leader(canvas: &Canvas<'_>, logs: &Logs, log: &Log, entry: &DrawnEntry) -> bool {
    let leaders = logs.logs.iter().filter(|other| other.leads(canvas));
    !log.leads(canvas) && leaders.filter_map(|leader| leader.entry(entry.index)).any(|other| !entry.is_copy_of(other))
}

/// Lets captions refer to an entry by its command, its epoch and its position.
fn add_to_vocabulary(canvas: &mut Canvas<'_>, logs: &Logs, log: &Log, entry: &DrawnEntry, key: &str) {
    let position = text!("figure.entry", word = Arg::Word(logs.index_word));
    let position = canvas.translate(&position.with("index", Arg::Plain(entry.index.to_string())));
    let words = entry.words(canvas.translator());
    // `words` holds the command and then the epoch. If the entries are not labelled with their epoch, a caption's
    // "term 2" means the nodes in that term, so only the command is linked to the entry.
    let linked_words = if logs.label == EntryLabel::Epoch { &words[..] } else { &words[..1] };
    let target = Target::Item(key.to_owned());
    // A word may name several entries. The word then takes the colour of the entry with the highest rank. Later entries
    // rank higher, and a leader's entry ranks above a follower's entry at the same index. Index 0 has ranks 2 and 3,
    // index 1 has ranks 4 and 5, and so on. Ranks 0 and 1 are for things that are not entries.
    let follower_rank = 2 + 2 * entry.index;
    let rank = if log.leads(canvas) { follower_rank + 1 } else { follower_rank };
    // The translation of the position lists several phrases, separated by `|`.
    for word in linked_words.iter().map(String::as_str).chain(position.split('|')) {
        canvas.vocabulary.add_ranked(word, Some(entry.tone), rank, target.clone());
    }
}
