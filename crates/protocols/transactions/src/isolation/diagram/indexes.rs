//! Draws a locked index as a line of its entries. Below the line, each transaction has a lane that shows its locks and
//! its waiting request.
//!
//! The line is divided into slots. A [`Slot`] shows one entry, or an ellipsis for several omitted entries.

use super::abbreviation::{Abbreviation, Kept};
use super::{lock_text, name, tone};
use crate::isolation::TxnId;
use crate::isolation::catalog::Catalog;
use crate::isolation::key::{IndexId, Key, Range};
use crate::isolation::language::Mode;
use crate::isolation::locks::{Lock, Locks, Resource};
use crate::isolation::store::Store;
use consistory_kernel::Set;
use consistory_scene::diagram::{Chip, IndexLane, IndexLine, IndexMark, IndexRequest};
use consistory_scene::{Arg, Text, Tone, text};

/// The number of entries that a line shows if they fit. An ellipsis stands for each run of omitted entries.
const ENTRIES_MAX: usize = 6;

/// The locks and the stored data at one moment.
pub(super) struct State<'a> {
    pub(super) catalog: &'a Catalog,
    pub(super) store: &'a Store,
    pub(super) locks: &'a Locks,
    /// The requests that form a deadlock.
    pub(super) cycle: &'a [Lock],
    /// `None` if this is the present state. For a past state, this is a template for the headings of the indexes. The
    /// template adds words such as "at the deadlock" to its argument `heading`.
    pub(super) moment: Option<Text>,
}

/// A cell of an index's line: one entry, or a run of entries that are left out.
struct Slot<'a> {
    first: &'a Key,
    last: &'a Key,
    is_shown: bool,
}

impl State<'_> {
    /// Returns the waiting requests and then the granted locks, each from the latest.
    fn locks_by_interest(&self) -> Vec<&Lock> {
        let granted = self.locks.granted().into_iter().map(|held| &held.lock);
        self.locks.waiting.iter().rev().chain(granted.rev()).collect()
    }

    /// Returns up to `count` locked indexes, in the catalog's order. Indexes with a waiting request are chosen
    /// first, and then the most recently locked indexes.
    pub(super) fn locked_indexes(&self, count: usize) -> Vec<IndexId> {
        let mut indexes = Set::new();
        for lock in self.locks_by_interest() {
            if indexes.len() < count {
                indexes.insert(lock.resource.key().index);
            }
        }
        indexes.into_iter().collect()
    }

    /// Draws an index, with a lane for each of `txns`. A `None` gives an empty lane.
    pub(super) fn line(&self, index: IndexId, txns: &[Option<TxnId>]) -> IndexLine {
        let records: Vec<&Key> = self.store.records(&Range::all(index)).collect();
        let chosen = self.entries_by_interest(index, &records);
        let showing = |count: usize, kept: Kept| {
            self.line_of(index, &slots(&records, &chosen[..count.min(chosen.len())]), kept, txns)
        };
        // Keys are cut to their least only to keep the two entries around a gap.
        let mut line = showing(2, Kept::LEAST).or_shorter(showing(1, Kept::LEAST));
        for count in 2..=chosen.len().max(2) {
            line = showing(count, Kept::REGULAR).or_shorter(line);
        }
        line
    }

    fn line_of(&self, index: IndexId, slots: &[Slot<'_>], kept: Kept, txns: &[Option<TxnId>]) -> IndexLine {
        let shown_keys = slots.iter().filter(|slot| slot.is_shown).map(|slot| slot.first);
        let requested_keys = self.locks.waiting.iter().map(|lock| lock.resource.key()).filter(|key| key.index == index);
        let values: Vec<String> = shown_keys.chain(requested_keys).map(|key| self.catalog.value_of(key)).collect();
        let abbreviation = Abbreviation::distinguishing(&values, kept);
        let entries = slots.iter().map(|slot| self.entry(slot, &abbreviation)).collect();
        let mut drawing =
            IndexLine::new(format!("index/{}/{}", index.table, index.position), self.heading(index), entries);
        // Returns where a key is drawn on the line. Gaps and slots are numbered alternately: place 0 is the gap before
        // the first slot, place 1 is the first slot, place 2 is the next gap, and so on.
        let place = |key: &Key| {
            let position = slots.partition_point(|slot| slot.last < key);
            let is_in_slot = slots.get(position).is_some_and(|slot| slot.first <= key);
            if is_in_slot { 2 * position + 1 } else { 2 * position }
        };
        let granted = self.locks.granted();
        for txn in txns {
            let mut lane = IndexLane::new(txn.map(name).unwrap_or_default(), txn.map_or(Tone::Muted, tone));
            let is_in_lane = |lock: &&Lock| Some(lock.owner) == *txn && lock.resource.key().index == index;
            for lock in granted.iter().map(|held| &held.lock).filter(is_in_lane) {
                let title = lock_text(self.catalog, lock);
                lane.hold(match &lock.resource {
                    Resource::Gap(low, high) => IndexMark::gap(place(low), place(high), title),
                    resource => {
                        let is_exclusive = !matches!(resource, Resource::Row(_, Mode::Shared));
                        IndexMark::entry(place(resource.key()), is_exclusive, title)
                    }
                });
            }
            if let Some(request) = self.locks.waiting.iter().find(is_in_lane) {
                let blockers = self.locks.blockers(request);
                // In a deadlock, point to the next transaction of the cycle, and otherwise to the first blocker.
                let cycle_position = self.cycle.iter().position(|waiting| waiting == request);
                let next_in_cycle = cycle_position.map(|position| &self.cycle[(position + 1) % self.cycle.len()]);
                let blocker = next_in_cycle.map(|next| next.owner).or(blockers.first().copied());
                let lane_of_blocker = blocker.and_then(|blocker| txns.iter().position(|txn| *txn == Some(blocker)));
                let request_tone = if next_in_cycle.is_some() { Tone::Bad } else { tone(request.owner) };
                let chip = self.request_chip(request, &abbreviation).tone(request_tone);
                lane.wait(IndexRequest::new(place(request.resource.key()), chip, lane_of_blocker));
            }
            drawing.push(lane);
        }
        drawing
    }

    fn heading(&self, id: IndexId) -> Chip {
        let table = &self.catalog.tables[id.table];
        let index = &table.indexes[id.position];
        let key = match (id.is_primary(), index.is_unique) {
            (true, false) => "isolation.index.rows",
            (true, true) => "isolation.index.primary",
            (false, true) => "isolation.index.unique",
            (false, false) => "isolation.index.secondary",
        };
        let columns = table.names_of(&index.columns, ", ");
        let index_name =
            if index.columns.is_empty() { table.name().to_string() } else { format!("{}({columns})", table.name()) };
        let at_moment = |heading: Text| match &self.moment {
            Some(moment) => moment.clone().with("heading", Arg::Text(heading.into())),
            None => heading,
        };
        let heading = text!(key, index = index_name.clone());
        Chip::from(at_moment(heading)).or_shorter(at_moment(Text::plain(index_name)))
    }

    /// Returns the positions of up to [`ENTRIES_MAX`] of an index's `records`, from the most interesting: the entries
    /// at waiting requests, then those that were locked last, then the first entries of the index.
    fn entries_by_interest(&self, index: IndexId, records: &[&Key]) -> Vec<usize> {
        let mut chosen = Vec::new();
        let mut choose = |position: usize| {
            if position < records.len() && chosen.len() < ENTRIES_MAX && !chosen.contains(&position) {
                chosen.push(position);
            }
        };
        for lock in self.locks_by_interest().into_iter().filter(|lock| lock.resource.key().index == index) {
            let position = records.partition_point(|record| *record < lock.resource.key());
            choose(position);
            // A lock on a gap also needs the entry before the gap.
            let has_gap = matches!(lock.resource, Resource::Gap(..) | Resource::Insertion(_));
            if has_gap && position > 0 {
                choose(position - 1);
            }
        }
        (0..ENTRIES_MAX).for_each(choose);
        chosen
    }

    /// Draws a slot. An entry of a secondary index also names its row. A deleted entry is struck through, and an
    /// uncommitted one is dashed.
    fn entry(&self, slot: &Slot<'_>, abbreviation: &Abbreviation) -> Chip {
        if !slot.is_shown {
            return Chip::plain("…").bare();
        }
        let key = slot.first;
        let value = self.catalog.value_of(key);
        let row = self.catalog.describe(&self.catalog.table_of(key).row_key(key));
        let shorter = abbreviation.of(&value);
        let title = if key.index.is_primary() { row } else { format!("{value} ({row})") };
        let names_row = !key.index.is_primary() && shorter == value;
        let chip = Chip::plain(if names_row { &title } else { &value });
        let chip = chip.or_shorter(Text::plain(shorter)).title(Text::plain(title));
        match self.store.latest(key) {
            Some(version) if version.row.is_none() => chip.struck().tone(tone(version.writer)),
            Some(version) if version.commit.is_none() => chip.dashed().tone(tone(version.writer)),
            _ => chip,
        }
    }

    fn request_chip(&self, request: &Lock, abbreviation: &Abbreviation) -> Chip {
        let chip = match &request.resource {
            Resource::Insertion(key) => {
                let value = self.catalog.value_of(key);
                let text = text!("isolation.index.insert", value = value.clone());
                Chip::from(text.clone()).or_shorter(Text::plain(format!("+{}", abbreviation.of(&value)))).title(text)
            }
            _ => Chip::from(Text::key("isolation.diagram.waiting")),
        };
        chip.dashed().strong()
    }
}

/// Divides an index's `records` into slots, given the positions of those that are shown.
fn slots<'a>(records: &[&'a Key], shown: &[usize]) -> Vec<Slot<'a>> {
    let mut slots: Vec<Slot<'_>> = Vec::new();
    for (position, key) in records.iter().enumerate() {
        let is_shown = shown.contains(&position);
        match slots.last_mut() {
            Some(previous) if !previous.is_shown && !is_shown => previous.last = key,
            _ => slots.push(Slot { first: key, last: key, is_shown }),
        }
    }
    slots
}
