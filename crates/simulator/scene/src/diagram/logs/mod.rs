//! [`Logs`]: the figure of a replicated log, in which each card is its node's log.
//!
//! A *slot* is the place of one entry, and the *window* is the range of indices whose slots are shown. An *epoch* is
//! the protocol's term, ballot or view. *Seats* show a quorum as circles that its members fill.

mod boundary;
mod detours;
mod entry;
mod heading;
mod pills;
mod requests;
mod ring;
mod rows;
mod sides;
mod slots;

pub use boundary::Boundary;
pub(crate) use detours::Detours;
pub use entry::{DrawnEntry, EntryLabel};
pub(crate) use slots::Slots;

use super::block::{Element, into_block};
use super::{Bracket, Seats};
use crate::diagram::canvas::{Canvas, Layer};
use crate::diagram::sizing::Sizing;
use crate::graphics::scale::{breakpoint, font_size};
use crate::graphics::{Font, Ink, Item, Target};
use crate::{Emphasis, Rect, Scene, Text, Tone};
use consistory_kernel::ProcessId;

/// How the cards of a figure are arranged, if it offers a choice.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Arrangement {
    /// Above each other, so that their logs can be compared.
    #[default]
    Rows,
    /// On a ring, which shows best who sends to whom.
    Ring,
}

/// The logs of all replicas. It is the only block of its diagram: it fills the view, and places the other nodes and the
/// clients above the logs. The sides of a partition move apart, so that a straight line divides them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Logs {
    /// The replicas, from the top.
    pub logs: Vec<Log>,
    /// The lowest index that a log can have.
    pub first_index: u32,
    /// The highest index that the run is known to reach. The slots are sized for it.
    pub last_index: u32,
    /// The index of the last entry that a client requests in the run. The clients are placed above that column. With
    /// `None`, they are placed at the right.
    pub last_request: Option<u32>,
    /// Whether entries show their command, their epoch or both.
    pub label: EntryLabel,
    /// Entries that are committed although no running node knows it, as after the crash of the only node that knew.
    pub forgotten: Vec<DrawnEntry>,
    /// The lines that mark where the committed entries end. Each boundary belongs to a node. During a partition, each
    /// side shows only the first boundary that belongs to a node on that side.
    pub boundaries: Vec<Boundary>,
    /// The brackets that mark sets of replicas, such as the voters. The number of brackets must not change during a
    /// run.
    pub brackets: Vec<Bracket>,
    /// The replicas that forward to each other, in that order. `None` reserves no space for the arrows.
    pub chain: Option<Vec<ProcessId>>,
    /// The replicas of which a majority is needed. Each side of a partition says whether it has a majority.
    pub voters: Vec<ProcessId>,
    /// A few words about the whole cluster, such as its phase. `None` reserves no line for them.
    pub status: Option<Vec<Remark>>,
    /// Whether space is reserved for [`Log::seats`] and [`Log::facts`].
    pub has_facts: bool,
    /// Whether the cards of a ring show their entries. Rows always do.
    pub has_entries: bool,
    /// The clients that never send a request in this run. They are drawn small.
    pub idle: Vec<ProcessId>,
    /// Whether the slots hold the values of a store's keys, instead of a log. The slots then show no indices,
    /// and an empty slot does not count as a missing entry.
    pub is_store: bool,
    /// An index that stays in view even if some logs are much longer. [`Log::entries`] must then hold the entries
    /// around this index.
    pub focus: Option<u32>,
    index_word: &'static str,
    epoch_word: &'static str,
}

/// One replica.
#[derive(Clone, Debug, PartialEq)]
pub struct Log {
    /// The node.
    pub id: ProcessId,
    /// Its last entries, in order. [`Logs::WINDOW`] of them are enough.
    pub entries: Vec<DrawnEntry>,
    /// The quorums that the node is collecting: one, or two that must both be reached.
    pub seats: Vec<Seats>,
    /// Up to two short facts. A small card shows only the first that is not muted.
    pub facts: Vec<Remark>,
}

/// A few words in a tone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remark {
    text: Text,
    shorter: Option<Text>,
    tone: Tone,
    is_strong: bool,
    /// The name of the optional detail to which the remark belongs. See [`Self::about`].
    detail: Option<&'static str>,
    /// The remaining time and the whole time.
    countdown: Option<[u64; 2]>,
}

impl Logs {
    /// The greatest number of slots that are shown.
    pub const WINDOW: u32 = 14;

    /// Creates the figure. `index_word` and `epoch_word` are the translation keys of the protocol's words for an
    /// entry's position and for an epoch, such as "index" and "term".
    pub fn new(logs: Vec<Log>, index_word: &'static str, epoch_word: &'static str) -> Self {
        Self { logs, first_index: 1, has_entries: true, index_word, epoch_word, ..Self::default() }
    }

    /// Returns a copy without the quorums that are still being collected. The copy is drawn at a violation, where a
    /// reader would take an incomplete quorum for the cause of the violation.
    fn without_open_quorums(&self) -> Self {
        let mut logs = self.clone();
        for log in &mut logs.logs {
            log.seats.retain(Seats::is_full);
        }
        logs
    }

    /// Returns whether the run is only about elections. Such a run shows no entries, or has no clients that could add
    /// entries.
    fn is_election(&self, scene: &Scene) -> bool {
        !self.has_entries || (scene.clients.is_empty() && !self.is_store)
    }

    fn entries(&self) -> impl Iterator<Item = &DrawnEntry> {
        self.logs.iter().flat_map(|log| &log.entries)
    }

    /// Returns the entry that is committed at an index, preferring a copy that is not compacted.
    fn committed(&self, index: u32) -> Option<&DrawnEntry> {
        if self.is_store {
            return None;
        }
        let forgotten = self.forgotten.iter().filter(|entry| entry.index == index);
        self.known_committed(index).into_iter().chain(forgotten).min_by_key(|entry| entry.is_compacted)
    }

    /// Returns whether a node knows, or knew until it crashed, that an entry is committed. Several entries may be
    /// committed at one index, as when Paxos chooses a value again in a later round.
    fn has_committed_copy(&self, entry: &DrawnEntry) -> bool {
        if self.is_store {
            return false;
        }
        let known = self.logs.iter().filter_map(|log| log.entry(entry.index)).filter(|other| other.is_committed);
        let forgotten = self.forgotten.iter().filter(|other| other.index == entry.index);
        let uncompacted = known.chain(forgotten).filter(|other| !other.is_compacted);
        // If every committed entry at this index is compacted, `entry` is compared with the result of `committed`.
        uncompacted.chain(self.committed(entry.index)).any(|other| entry.is_copy_of(other))
    }

    /// Returns the entry at an index that some node knows to be committed, preferring a copy that is not compacted.
    fn known_committed(&self, index: u32) -> Option<&DrawnEntry> {
        let copies = self.logs.iter().filter_map(|log| log.entry(index));
        copies.filter(|entry| entry.is_committed && !self.is_store).min_by_key(|entry| entry.is_compacted)
    }

    /// Returns the boundaries to draw. The protocol may give none, for example while there is no leader. A boundary is
    /// then derived from the committed entries.
    fn shown_boundaries(&self) -> Vec<Boundary> {
        if self.boundaries.is_empty() { self.derived_boundary().into_iter().collect() } else { self.boundaries.clone() }
    }

    /// Derives a boundary by walking through the window from its start, for as long as the indices are committed. The
    /// boundary follows the last committed entry, and belongs to a node that has a copy of that entry.
    fn derived_boundary(&self) -> Option<Boundary> {
        let window_start = self.end().saturating_sub(Self::WINDOW).max(self.first_index);
        let window = window_start..self.end();
        let last = window.map_while(|index| self.committed(index)).last()?;
        let has_copy = |log: &&Log| log.entry(last.index).is_some_and(|entry| entry.is_copy_of(last));
        let owner = self.logs.iter().find(has_copy)?;
        Some(Boundary::new(owner.id, last.index + 1, Text::key("figure.committed")))
    }

    /// Returns the exclusive end of the window. The window ends with the last entry of the longest log, or with
    /// [`Self::focus`] if that index is lower.
    fn end(&self) -> u32 {
        let last_entries = self.logs.iter().filter_map(|log| log.entries.last());
        let last_shown = |entry: &DrawnEntry| self.focus.map_or(entry.index, |focus| entry.index.min(focus));
        last_entries.map(|entry| last_shown(entry) + 1).fold(self.first_index, u32::max)
    }

    /// Returns whether every remark of the status is [strong](Remark::strong). The status is then written larger.
    fn has_headline(&self) -> bool {
        self.status.as_ref().is_some_and(|remarks| remarks.iter().all(|remark| remark.is_strong))
    }

    /// Writes the status from the left of a line, as far as it fits.
    fn paint_status(&self, canvas: &mut Canvas<'_>, line: Rect) {
        let remarks = self.status.as_deref().unwrap_or_default();
        let texts: Vec<String> = remarks.iter().map(|remark| canvas.translate(&remark.text)).collect();
        // The gap between two remarks equals the font size. No gap follows the last remark.
        let total_width = |size: f64| texts.iter().map(|text| Font::bold(size).width(text) + size).sum::<f64>() - size;
        let is_wide = canvas.view().width >= breakpoint::WIDE;
        let largest = match (is_wide, self.has_headline()) {
            (true, true) => font_size::VALUE,
            (true, false) | (false, true) => font_size::BODY,
            (false, false) => font_size::SMALL,
        };
        let fits = |size: &f64| total_width(*size) <= line.width && *size < line.height;
        let size = font_size::up_to(largest).find(fits).unwrap_or(font_size::SMALL);
        let mut left = line.left();
        // The status may list several phases, and mark the current phase as strong. If the phases do not all fit on a
        // phone, only the strong remarks are shown.
        let is_abridged = canvas.view().width < breakpoint::PHONE
            && total_width(size) > line.width
            && remarks.iter().any(|remark| remark.is_strong);
        for (index, (remark, text)) in remarks.iter().zip(texts).enumerate() {
            if is_abridged && !remark.is_strong {
                continue;
            }
            let font = if remark.is_strong { Font::bold(size) } else { Font::sized(size) };
            let shown = canvas.fitted(&text, font, line.right() - left);
            let mut item = Item::new(&format!("status/{index}"), line.with_left(left).left_part(font.width(&shown)));
            item.write_from_left(shown, item.bounds, font, remark.ink());
            left = item.bounds.right() + size;
            if remark.is_strong {
                canvas.vocabulary.add(&text, remark.tone, Target::Item(item.key.clone()));
            }
            canvas.add(Layer::Content, item);
            canvas.describe(text);
        }
    }
}

impl Log {
    /// Creates a replica with these entries, and without seats or facts.
    pub fn new(id: ProcessId, entries: Vec<DrawnEntry>) -> Self {
        Self { id, entries, seats: Vec::new(), facts: Vec::new() }
    }

    /// Returns whether the log's node is running and has a leading role.
    fn leads(&self, canvas: &Canvas<'_>) -> bool {
        canvas.sizing.scene.card(self.id).is_some_and(|card| card.emphasis == Emphasis::Strong && !card.is_down())
    }

    fn entry(&self, index: u32) -> Option<&DrawnEntry> {
        self.entries.iter().find(|entry| entry.index == index)
    }
}

impl Remark {
    /// Creates a remark. With [`Tone::Muted`] it is a detail, which a small card leaves out.
    pub fn new(text: Text, tone: Tone) -> Self {
        Self { text, shorter: None, tone, is_strong: false, detail: None, countdown: None }
    }

    /// Adds a shorter wording, which is used if a row has little room.
    #[must_use]
    pub fn or_shorter(self, shorter: Text) -> Self {
        Self { shorter: Some(shorter), ..self }
    }

    /// Makes the remark bold, as for the current one of several phases.
    #[must_use]
    pub fn strong(self) -> Self {
        Self { is_strong: true, ..self }
    }

    /// Makes the remark an optional detail with this name. A walkthrough [step](crate::figure::Step) may list the
    /// details to show. The remark is then hidden unless its name is in the list.
    #[must_use]
    pub fn about(self, detail: &'static str) -> Self {
        Self { detail: Some(detail), ..self }
    }

    /// Adds a bar that is filled to `left / whole`, such as for the remaining time of a lease.
    #[must_use]
    pub fn counting_down(self, left: u64, whole: u64) -> Self {
        Self { countdown: Some([left.min(whole), whole]), ..self }
    }

    /// Returns the filled fraction of the countdown's bar, or `None` without a countdown.
    fn remaining(&self) -> Option<f64> {
        self.countdown.map(|[left, whole]| crate::chart::fraction(left, whole))
    }

    /// Returns the longest wording that fits a width, and the largest font up to `font` in which it fits. Also adds the
    /// full wording to the figure's description for screen readers.
    fn fitted(&self, canvas: &mut Canvas<'_>, font: Font, width: f64) -> (String, Font) {
        let mut text = canvas.translate(&self.text);
        canvas.describe(text.clone());
        if let Some(shorter) = &self.shorter
            && Font::REGULAR.width(&text) > width
        {
            text = canvas.translate(shorter);
        }
        let font = font.shrunk_to_fit(&text, width);
        (canvas.fitted(&text, font, width), font)
    }

    fn ink(&self) -> Ink {
        Ink::of_text(self.tone)
    }
}

impl Element for Logs {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        0.0
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        let rows = rows::least_height(self, sizing.scene, width);
        // If the ring does not fit, rows are drawn instead, so the lesser height is enough.
        if sizing.arrangement == Arrangement::Ring {
            rows.min(ring::least_height(self, sizing.scene, width))
        } else {
            rows
        }
    }

    fn is_flexible(&self) -> bool {
        true
    }

    fn fills_view(&self) -> bool {
        true
    }

    fn processes(&self, sizing: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        placed.extend(sizing.scene.node_ids().chain(sizing.scene.client_ids()));
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let is_walkthrough_step = !canvas.step.caption().is_empty();
        let hides_open_quorums = canvas.routing.is_at_violation && !is_walkthrough_step;
        let logs = if hides_open_quorums { &self.without_open_quorums() } else { self };
        let is_drawn_as_ring = canvas.sizing.arrangement == Arrangement::Ring && ring::paint(logs, canvas, rect);
        if !is_drawn_as_ring {
            rows::paint(logs, canvas, rect);
        }
        let window = self.end().saturating_sub(Self::WINDOW)..self.end();
        canvas.routing.committed = window.filter_map(|index| self.committed(index)).cloned().collect();
    }
}

into_block!(Logs);
