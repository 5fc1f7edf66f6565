//! Draws a locked index as a line of its entries. Below the line, each transaction has a lane that shows its locks and
//! its waiting request.
//!
//! The line is divided into slots. A [`Slot`] shows one entry, or an ellipsis for several omitted entries.

use super::{lock_text, name, tone};
use crate::isolation::TxnId;
use crate::isolation::catalog::Catalog;
use crate::isolation::key::{IndexId, Key, Range};
use crate::isolation::language::Mode;
use crate::isolation::locks::{Lock, Locks, Resource};
use crate::isolation::store::Store;
use consistory_kernel::Set;
use consistory_scene::diagram::{Chip, IndexLane, IndexLine, IndexMark, IndexRequest};
use consistory_scene::{Arg, Text, Tone};

/// The number of entries that a line shows. An ellipsis stands for each run of omitted entries.
const ENTRIES_MAX: usize = 5;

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
    /// Returns up to `count` locked indexes, in the catalog's order. Indexes with a waiting request are chosen
    /// first, and then the most recently locked indexes.
    pub(super) fn locked_indexes(&self, count: usize) -> Vec<IndexId> {
        let granted = self.locks.granted();
        let locks = self.locks.waiting.iter().chain(granted.iter().rev().map(|held| &held.lock));
        let mut indexes = Set::new();
        for lock in locks {
            if indexes.len() < count {
                indexes.insert(lock.resource.key().index);
            }
        }
        indexes.into_iter().collect()
    }

    /// Draws an index, with a lane for each of `txns`. A `None` gives an empty lane.
    pub(super) fn line(&self, index: IndexId, txns: &[Option<TxnId>]) -> IndexLine {
        let slots = self.slots(index);
        let entries = slots.iter().map(|slot| self.entry(slot)).collect();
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
                        let is_shared = matches!(resource, Resource::Row(_, Mode::Shared));
                        let is_exclusive = !is_shared;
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
                let chip = self.request_chip(request).tone(request_tone);
                lane.wait(IndexRequest::new(place(request.resource.key()), chip, lane_of_blocker));
            }
            drawing.push(lane);
        }
        drawing
    }

    fn heading(&self, id: IndexId) -> Text {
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
        let heading = Text::key(key).with("index", Arg::Plain(index_name));
        match &self.moment {
            Some(moment) => moment.clone().with("heading", Arg::Text(heading.into())),
            None => heading,
        }
    }

    /// Divides an index into slots. If not all entries can be shown, the entries at waiting requests are chosen first,
    /// then those that were locked last, then the first entries of the index.
    fn slots(&self, index: IndexId) -> Vec<Slot<'_>> {
        let records: Vec<&Key> = self.store.records(&Range::all(index)).collect();
        let granted = self.locks.granted();
        let locks = self.locks.waiting.iter().chain(granted.iter().rev().map(|held| &held.lock));
        // The positions of the entries to show. Once there are enough, `show` ignores further positions.
        let mut shown = Set::new();
        let mut show = |position: usize| {
            if position < records.len() && shown.len() < ENTRIES_MAX {
                shown.insert(position);
            }
        };
        for lock in locks.filter(|lock| lock.resource.key().index == index) {
            let position = records.partition_point(|record| *record < lock.resource.key());
            show(position);
            // A lock on a gap also needs the entry before the gap.
            let has_gap = matches!(lock.resource, Resource::Gap(..) | Resource::Insertion(_));
            if has_gap && position > 0 {
                show(position - 1);
            }
        }
        for position in 0..ENTRIES_MAX {
            show(position);
        }
        let mut slots: Vec<Slot<'_>> = Vec::new();
        for (position, key) in records.into_iter().enumerate() {
            let is_shown = shown.contains(&position);
            match slots.last_mut() {
                Some(previous) if !previous.is_shown && !is_shown => previous.last = key,
                _ => slots.push(Slot { first: key, last: key, is_shown }),
            }
        }
        slots
    }

    /// Draws a slot. An entry of a secondary index also names its row. A deleted entry is struck through, and an
    /// uncommitted one is dashed.
    fn entry(&self, slot: &Slot<'_>) -> Chip {
        // An ellipsis replaces only a run of several entries. A single omitted entry is drawn after all.
        let is_omitted_run = !slot.is_shown && slot.first != slot.last;
        if is_omitted_run {
            return Chip::plain("…").bare();
        }
        let key = slot.first;
        let table = self.catalog.table_of(key);
        let row = self.catalog.describe(&table.row_key(key));
        let chip = if key.index.is_primary() {
            Chip::plain(self.catalog.value_of(key)).title(Text::plain(row))
        } else {
            let value = self.catalog.value_of(key);
            Chip::plain(format!("{value} ({row})"))
                .or_shorter(Text::plain(value.clone()))
                .title(Text::plain(format!("{value} ({row})")))
        };
        match self.store.latest(key) {
            Some(version) if version.row.is_none() => chip.struck().tone(tone(version.writer)),
            Some(version) if version.commit.is_none() => chip.dashed().tone(tone(version.writer)),
            _ => chip,
        }
    }

    fn request_chip(&self, request: &Lock) -> Chip {
        let chip = match &request.resource {
            Resource::Insertion(key) => {
                let value = self.catalog.value_of(key);
                let text = Text::key("isolation.index.insert").with("value", Arg::Plain(value.clone()));
                Chip::from(text).or_shorter(Text::plain(format!("+{value}")))
            }
            _ => Chip::from(Text::key("isolation.diagram.waiting")),
        };
        chip.dashed().strong()
    }
}
