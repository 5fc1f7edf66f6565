//! The Merkle trees of the latest comparison. A tree of four leaves is drawn whole. Of a larger one, the path to the
//! first difference is drawn with its siblings collapsed, and the middle of a long path is elided.
//!
//! Tree nodes are numbered as in [`Table::hash_of`], and called branches to distinguish them from replicas.

use super::{COLUMN_WIDTH, GAP_WIDTH, entry_chip};
use crate::blocks::why::{node_text, number};
use crate::convergence::data_sync::DataSync;
use crate::convergence::data_sync::properties::TreeComparison;
use crate::convergence::data_sync::table::Table;
use consistory_kernel::{Map, ProcessId, World};
use consistory_scene::diagram::{self, Arrow, Block, Chip, Graph, Stroke};
use consistory_scene::{Arg, Text, Tone};
use core::cell::RefCell;
use core::cmp::Reverse;
use core::ops::Range;

/// The rows of a tree's grid. Captions take the rows between and below the levels.
const ROWS: u16 = 11;
/// The greatest number of levels below the root that are drawn.
const LEVELS_MAX: u32 = 4;
/// The number of columns from which there is room for four leaves and for long captions.
const WIDE: u16 = 4;

/// What the comparison has found out about a branch.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Verdict {
    /// Its hashes have not been compared, or have changed since they were found equal.
    Unknown,
    /// Its parent differs, so its hashes are compared next.
    Next,
    Equal,
    Differs,
    /// Its hashes differed, and are now equal.
    Reconciled,
}

/// The latest comparison that found a difference, together with the replicas' current tables.
pub(super) struct Comparison<'a> {
    world: &'a World<DataSync>,
    record: Option<&'a TreeComparison>,
    pub(super) pair: [ProcessId; 2],
    leaves: u32,
    /// The first of the deepest branches that differed.
    focus: u32,
    /// The hashes that have been computed, by replica and branch. One near the root reads most of the table.
    hashes: RefCell<Map<(ProcessId, u32), u64>>,
}

impl<'a> Comparison<'a> {
    pub(super) fn latest(world: &'a World<DataSync>) -> Self {
        let record = world.monitor().comparison.0.as_ref();
        let pair = record.map_or([ProcessId(0), ProcessId(1 % world.node_count())], |record| record.pair);
        let leaves = world.config().entries.next_power_of_two();
        let mut this = Self { world, record, pair, leaves, focus: 1, hashes: RefCell::default() };
        this.focus = this.branches(true).max_by_key(|branch| (branch.ilog2(), Reverse(*branch))).unwrap_or(1);
        this
    }

    /// Returns the compared branches that differed, or those that did not.
    fn branches(&self, differed: bool) -> impl Iterator<Item = u32> + use<'a> {
        let all = self.record.into_iter().flat_map(|record| &record.branches);
        all.filter(move |(_, differs)| **differs == differed).map(|(branch, _)| *branch)
    }

    fn differed(&self, branch: u32) -> Option<bool> {
        self.record?.branches.get(&branch).copied()
    }

    fn hash(&self, id: ProcessId, branch: u32) -> u64 {
        let compute = || self.world.disk(id).map_or(0, |table| table.hash_of(branch, self.leaves));
        *self.hashes.borrow_mut().entry((id, branch)).or_insert_with(compute)
    }

    fn is_equal(&self, branch: u32) -> bool {
        self.hash(self.pair[0], branch) == self.hash(self.pair[1], branch)
    }

    fn verdict(&self, branch: u32) -> Verdict {
        match self.differed(branch).map(|differed| (differed, self.is_equal(branch))) {
            Some((true, true)) => Verdict::Reconciled,
            Some((true, false)) => Verdict::Differs,
            Some((false, true)) => Verdict::Equal,
            None if self.differed(branch / 2) == Some(true) => Verdict::Next,
            Some((false, false)) | None => Verdict::Unknown,
        }
    }

    /// Returns the indices of the entries below a branch.
    fn span(&self, branch: u32) -> Range<u32> {
        let (width, entries) = (self.leaves >> branch.ilog2(), self.world.config().entries);
        let first = branch * width - self.leaves;
        first.min(entries)..(first + width).min(entries)
    }

    /// Counts the differing entries that have been found below a branch.
    fn found(&self, branch: u32) -> usize {
        let span = self.span(branch);
        self.branches(true)
            .filter_map(|leaf| leaf.checked_sub(self.leaves))
            .filter(|index| span.contains(index))
            .count()
    }

    /// Draws a replica's tree.
    pub(super) fn tree(&self, id: ProcessId, columns: u16) -> Graph {
        let graph = Graph::new(columns, ROWS, COLUMN_WIDTH);
        let Some(table) = self.world.disk(id) else { return graph };
        let mut drawing = Drawing { comparison: self, id, table, columns, graph };
        if self.leaves == 4 && columns >= WIDE {
            drawing.whole_tree();
        } else {
            drawing.path();
        }
        drawing.graph
    }

    /// Draws what the two replicas have sent each other, for the gap between their trees.
    pub(super) fn transfers(&self) -> Graph {
        let mut graph = Graph::new(1, ROWS, GAP_WIDTH);
        let Some(record) = self.record else { return graph };
        for (side, count) in record.sent.into_iter().enumerate().filter(|(_, count)| *count > 0) {
            let what = match (count, self.found(1)) {
                (1, 1) => Text::key("data-sync.diagram.entry").with("entry", number(self.span(self.focus).start)),
                (1, _) => Text::key("data-sync.diagram.one_entry"),
                _ => Text::key("data-sync.diagram.entries").with("count", number(count)),
            };
            let is_rightward = self.pair[side] < self.pair[1 - side];
            let (key, row) =
                if is_rightward { ("data-sync.diagram.rightward", 8) } else { ("data-sync.diagram.leftward", 9) };
            let chip = Chip::from(Text::key(key).with("what", Arg::Text(Box::new(what)))).tone(Tone::Client);
            graph.node(format!("sent/{side}"), chip, (0.0, row));
        }
        graph
    }

    /// Lists the hashes and the entries that this comparison has sent.
    pub(super) fn cost(&self) -> Block {
        let (hashes, hash_bytes, sent, entry_bytes) = self.record.map_or((0, 0, 0, 0), |record| {
            (record.branches.len(), record.hash_bytes, record.sent[0] + record.sent[1], record.entry_bytes)
        });
        let bytes = |count: u64| Text::key("data-sync.diagram.bytes").with("count", number(count));
        // An entry that travels both ways counts twice, so the sum is no longer a share of the table.
        let is_two_way = self.record.is_some_and(|record| !record.sent.contains(&0));
        let share = Text::key(if is_two_way { "data-sync.diagram.both_ways" } else { "data-sync.diagram.share" });
        let share = share.with("count", number(sent)).with("total", number(self.world.config().entries));
        let hashes = Text::key("plain").with("text", number(hashes));
        let mut table = diagram::Table::new("cost", []);
        for (name, count, size) in
            [("data-sync.diagram.compared", hashes, hash_bytes), ("data-sync.diagram.sent", share, entry_bytes)]
        {
            table.push([Chip::from(Text::key(name)).tone(Tone::Muted), Chip::from(count).strong(), bytes(size).into()]);
        }
        table.into()
    }

    pub(super) fn note(&self) -> Text {
        if self.world.node_count() == 1 {
            return Text::key("data-sync.diagram.alone");
        }
        let is_open = |branch: u32| branch < self.leaves && self.differed(2 * branch).is_none();
        let key = match (self.is_equal(1), self.found(1)) {
            (true, 0) => "data-sync.diagram.identical",
            (false, _) if self.record.is_none() => "data-sync.diagram.not_compared",
            (false, _) if self.branches(true).any(is_open) => "data-sync.diagram.descending",
            (false, _) if self.verdict(self.focus) != Verdict::Differs => "data-sync.diagram.not_compared",
            (false, 1) => "data-sync.diagram.found_one",
            (false, _) => "data-sync.diagram.found_many",
            (true, 1) => "data-sync.diagram.reconciled_one",
            (true, _) => "data-sync.diagram.reconciled_many",
        };
        node_text(key, self.pair[0])
            .with("other", Arg::Process(self.pair[1]))
            .with("entry", number(self.span(self.focus).start))
            .with("count", number(self.found(1)))
            .with("skipped", number(self.branches(false).map(|branch| self.span(branch).len()).sum::<usize>()))
            .with("total", number(self.world.config().entries))
    }
}

/// One replica's tree under construction.
struct Drawing<'a> {
    comparison: &'a Comparison<'a>,
    id: ProcessId,
    table: &'a Table,
    columns: u16,
    graph: Graph,
}

impl Drawing<'_> {
    fn key(&self, name: impl core::fmt::Display) -> String {
        format!("tree/{}/{name}", self.id.0)
    }

    /// Returns a branch's verdict. A replica that takes no part in the comparison has none.
    fn verdict(&self, branch: u32) -> Verdict {
        if self.comparison.pair.contains(&self.id) { self.comparison.verdict(branch) } else { Verdict::Unknown }
    }

    fn whole_tree(&mut self) {
        self.branch(1, None, (1.5, 0));
        for (half, x) in [(2, 0.5), (3, 2.5)] {
            self.branch(half, Some(self.key(1)), (x, 3));
            self.branch(2 * half, Some(self.key(half)), (x - 0.5, 6));
            self.branch(2 * half + 1, Some(self.key(half)), (x + 0.5, 6));
            if self.verdict(half) == Verdict::Equal {
                let caption = Chip::from(Text::key("data-sync.diagram.equal")).tone(Tone::Good);
                self.graph.node(self.key(format_args!("{half}/caption")), caption, (x, 9));
            }
        }
    }

    /// Draws the path from the root to the focus, each branch's sibling, and the children of the focus.
    fn path(&mut self) {
        let (focus, depth) = (self.comparison.focus, self.comparison.leaves.ilog2());
        let on_path = |level: u32| focus.ilog2().checked_sub(level).map(|shift| focus >> shift);
        let last = (focus.ilog2() + 1).min(depth);
        let elided = if last > LEVELS_MAX { 2..last - 1 } else { 0..0 };
        let (mut row, step) = match depth {
            1 => (2, 4),
            2 => (1, 3),
            3 => (1, 2),
            _ => (0, 2),
        };
        let middle = f32::from(self.columns - 1) / 2.0;
        let reach = middle - 0.5;
        let (mut parent, mut x) = (self.key(1), middle);
        self.branch(1, None, (x, row));
        for level in (1..=last).filter(|level| !elided.contains(level) || *level == elided.start) {
            row += step;
            x = x.clamp(middle - reach, middle + reach);
            if elided.contains(&level) {
                let siblings = elided.clone().filter_map(on_path).map(|branch| branch ^ 1);
                parent = self.elision(&siblings.collect::<Vec<_>>(), parent, (x, row));
                continue;
            }
            let (left, centre, above) = (2 * on_path(level - 1).unwrap_or(1), x, parent.clone());
            for (branch, side) in [(left, -0.5), (left + 1, 0.5)] {
                self.branch(branch, Some(above.clone()), (centre + side, row));
                if on_path(level) == Some(branch) {
                    (parent, x) = (self.key(branch), centre + side);
                } else if level < depth {
                    // A long caption moves away from the edges that continue the path.
                    let is_long = self.columns >= WIDE && on_path(level).is_some();
                    let shifted = (centre + 1.2 * side).clamp(0.2, 2.8);
                    self.collapsed(branch, is_long, (if is_long { shifted } else { centre + side }, row + 1));
                }
            }
        }
    }

    /// Draws a branch with the edge from its parent, and a leaf with its entry.
    fn branch(&mut self, branch: u32, parent: Option<String>, (x, row): (f32, u16)) {
        let (verdict, span) = (self.verdict(branch), self.comparison.span(branch));
        let hash = |sign: &str| match self.comparison.hash(self.id, branch) {
            0 => Chip::new(Text::key("data-sync.diagram.no_hash")),
            hash => Chip::plain(format_args!("{sign}{:04x}", hash >> 48)),
        };
        let chip = match verdict {
            Verdict::Unknown if branch == 1 => hash(""),
            Verdict::Unknown => hash("").faint(),
            Verdict::Next => hash("").dashed(),
            Verdict::Equal => hash("= ").tone(Tone::Good),
            Verdict::Differs => hash("≠ ").tone(Tone::Warning).tinted().strong(),
            Verdict::Reconciled => hash("✓ ").tone(Tone::Client).tinted(),
        };
        let title = Text::key("data-sync.diagram.covers").with("first", number(span.start));
        let chip = if span.len() > 1 { chip.title(title.with("last", number(span.end - 1))) } else { chip };
        let key = self.key(branch);
        self.graph.node(key.clone(), chip, (x, row));
        if let Some(parent) = parent {
            self.graph.arrow(Arrow::new(parent, key.clone(), stroke(verdict)).headless());
        }
        if branch >= self.comparison.leaves && !span.is_empty() {
            let name = Text::key("data-sync.diagram.entry").with("entry", number(span.start));
            self.graph.node(format!("{key}/index"), Chip::from(name).tone(Tone::Muted), (x, row + 1));
            let content = entry_chip(self.id, self.table, span.start, verdict == Verdict::Differs);
            let content = if verdict == Verdict::Reconciled { content.tone(Tone::Client).strong() } else { content };
            self.graph.node(format!("{key}/entry"), content, (x, row + 2));
        }
    }

    /// Says what is below a branch whose subtree is not drawn.
    fn collapsed(&mut self, branch: u32, is_long: bool, at: (f32, u16)) {
        let (size, found) = (self.comparison.span(branch).len(), self.comparison.found(branch));
        let (key, count, tone) = match self.verdict(branch) {
            Verdict::Equal if is_long && size > 1 => ("data-sync.diagram.skipped_entries", size, Tone::Good),
            Verdict::Equal => ("data-sync.diagram.skipped", size, Tone::Good),
            Verdict::Differs if found > 0 => ("data-sync.diagram.more_differ", found, Tone::Warning),
            Verdict::Reconciled if found > 0 => ("data-sync.diagram.more_differed", found, Tone::Client),
            _ if size == 1 => ("data-sync.diagram.one_entry", size, Tone::Muted),
            _ => ("data-sync.diagram.entries", size, Tone::Muted),
        };
        let caption = Chip::from(Text::key(key).with("count", number(count))).tone(tone);
        self.graph.node(self.key(format_args!("{branch}/caption")), caption, at);
    }

    /// Draws one chip for the levels of these siblings of the path, and returns its key.
    fn elision(&mut self, siblings: &[u32], parent: String, at: (f32, u16)) -> String {
        let equal = siblings.iter().filter(|branch| self.verdict(**branch) == Verdict::Equal);
        let skipped: usize = equal.map(|branch| self.comparison.span(*branch).len()).sum();
        let is_long = skipped > 0 && self.columns >= WIDE;
        let text = Text::key(if is_long { "data-sync.diagram.levels_skipped" } else { "data-sync.diagram.levels" });
        let text = text.with("levels", number(siblings.len())).with("count", number(skipped));
        let (key, verdict) = (self.key("elided"), self.verdict(siblings.first().map_or(1, |branch| branch ^ 1)));
        self.graph.node(key.clone(), Chip::from(text).tone(Tone::Muted), at);
        self.graph.arrow(Arrow::new(parent, key.clone(), stroke(verdict)).headless());
        key
    }
}

/// Returns the line of the edge that leads to a branch.
fn stroke(verdict: Verdict) -> Stroke {
    match verdict {
        Verdict::Differs => Stroke::thick(Tone::Warning),
        Verdict::Reconciled => Stroke::thick(Tone::Client),
        Verdict::Next => Stroke::FAINT.dashed(),
        Verdict::Unknown | Verdict::Equal => Stroke::FAINT,
    }
}
