//! Draws the Merkle trees of the latest comparison between two replicas. A small tree is drawn whole. In a larger tree,
//! only the path to the first difference is drawn: the subtrees beside it are collapsed, and the middle of a long path
//! is left out.
//!
//! Tree nodes are called branches, to distinguish them from replicas. They are numbered as in [`Table::hash_of`]: the
//! root is 1, and the children of branch `b` are `2b` and `2b + 1`. So the level of `b` is `b.ilog2()`, its parent is
//! `b / 2`, and its sibling is `b ^ 1`.

use super::{DIFFERS, SENT, WIDE_CARD, entry_tile, stored};
use crate::data_sync::node::Message;
use crate::data_sync::properties::TreeComparison;
use crate::data_sync::table::Table;
use crate::data_sync::{DataSync, notes};
use consistory_kernel::{Map, ProcessId, World};
use consistory_protocol_api::blocks::versions::Version;
use consistory_protocol_api::blocks::why::number;
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::internal::overlay_diagram::in_flight;
use consistory_scene::diagram::{Block, Chip, Stroke, Tree};
use consistory_scene::{Text, Tone, text};
use core::cell::RefCell;
use core::cmp::Reverse;
use core::ops::Range;

const ROOT: u32 = 1;
/// The number of levels below the root that a wide card has room for.
const WIDE_LEVELS: u32 = 3;
/// The greatest number of leaves for which a wide card shows the whole tree.
const WIDE_LEAVES: u32 = 8;
/// The number of levels below the root that a narrow card has room for.
const NARROW_LEVELS: u32 = 2;
/// The greatest number of leaves for which a narrow card shows the whole tree.
const NARROW_LEAVES: u32 = 2;
/// The width of a leaf, in digits.
const LEAF_WIDTH: u16 = 5;
/// The width of a leaf in a tree with [`WIDE_LEAVES`] leaves, in digits.
const CROWDED_LEAF_WIDTH: u16 = 4;

/// What the comparison has found out about a branch.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Verdict {
    /// The two replicas' hashes are equal, but the replicas have not compared them.
    Unknown,
    /// The hashes differ, but the replicas have not found that out yet.
    Undetected,
    Equal,
    Differs,
    /// The hashes differed, and are now equal.
    Reconciled,
}

/// The latest comparison that found a difference, together with the replicas' current tables.
pub(super) struct Comparison<'a> {
    world: &'a World<DataSync>,
    /// The monitor's record of the comparison, or `None` if there is none or it is outdated.
    record: Option<&'a TreeComparison>,
    /// The replica that started the comparison, and its partner.
    pair: [ProcessId; 2],
    /// How many leaves the tree has. The leaf for entry `i` is branch `leaves + i`.
    leaves: u32,
    /// The branch to which a path is drawn. This is the deepest branch that was found to differ, and the leftmost in a
    /// tie. If no difference has been found yet, the focus is the leaf that a comparison would find.
    focus: u32,
    /// A cache of hashes by replica and branch. Computing a hash near the root reads most of the table.
    hashes: RefCell<Map<(ProcessId, u32), u64>>,
}

impl<'a> Comparison<'a> {
    pub(super) fn latest(cx: &DiagramContext<'a, DataSync>) -> Self {
        let world = cx.world;
        // A comparison starts with the root's hash alone. A message with several hashes therefore means that the
        // comparison is still descending the tree.
        let is_descending =
            in_flight(world).any(|(_, message)| matches!(message, Message::Hashes(hashes, _) if hashes.len() > 1));
        // A finished comparison is outdated once a write or bit rot has changed a table.
        let mut since_comparison = cx.notes().take_while(|note| note.key != notes::COMPARES);
        let is_outdated =
            !is_descending && since_comparison.any(|note| matches!(note.key, notes::WRITES | notes::ROTS));
        let record = if is_outdated { None } else { world.monitor().comparison.0.as_ref() };
        // Without a record, the first two nodes are shown. The only node of a cluster is paired with itself.
        let default_partner = if world.node_count() == 1 { ProcessId(0) } else { ProcessId(1) };
        let pair = record.map_or([ProcessId(0), default_partner], |record| record.pair);
        let leaves = world.config().entries.next_power_of_two();
        let mut comparison = Self { world, record, pair, leaves, focus: ROOT, hashes: RefCell::default() };
        let deepest = comparison.differing_branches().max_by_key(|branch| (branch.ilog2(), Reverse(*branch)));
        comparison.focus = deepest.unwrap_or_else(|| leaves + comparison.first_difference());
        comparison
    }

    /// Returns the index of the first entry that differs. If no entry differs, returns the first written entry's index.
    fn first_difference(&self) -> u32 {
        let [Some(one), Some(other)] = self.pair.map(|id| self.world.disk(id)) else { return 0 };
        let written = one.entries.keys().chain(other.entries.keys()).copied();
        let is_equal = |index: u32| stored(one, index) == stored(other, index);
        // `false` sorts first, so entries that differ come before those that are equal.
        written.min_by_key(|index| (is_equal(*index), *index)).unwrap_or(0)
    }

    /// Returns the compared branches that were found to differ or, if `differed` is false, to be equal.
    fn compared_branches(&self, differed: bool) -> impl Iterator<Item = u32> + use<'a> {
        let all = self.record.into_iter().flat_map(|record| &record.branches);
        all.filter(move |(_, outcome)| **outcome == differed).map(|(branch, _)| *branch)
    }

    fn differing_branches(&self) -> impl Iterator<Item = u32> + use<'a> {
        self.compared_branches(true)
    }

    /// Returns whether a branch differed, or `None` if it has not been compared.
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
        let is_equal_now = self.is_equal(branch);
        match self.differed(branch) {
            Some(true) if is_equal_now => Verdict::Reconciled,
            Some(true) => Verdict::Differs,
            Some(false) if is_equal_now => Verdict::Equal,
            None if is_equal_now => Verdict::Unknown,
            Some(false) | None => Verdict::Undetected,
        }
    }

    /// Returns the indices of the entries below a branch.
    fn span(&self, branch: u32) -> Range<u32> {
        let leaves_below = self.leaves >> branch.ilog2();
        let leftmost_leaf = branch * leaves_below;
        let first = leftmost_leaf - self.leaves;
        // The tree is padded to a power of two, so its last leaves may have no entries.
        let entries = self.world.config().entries;
        first.min(entries)..(first + leaves_below).min(entries)
    }

    /// Returns the versions that the two replicas store in an entry.
    fn versions(&self, index: u32) -> impl Iterator<Item = &Version> {
        let entries = self.pair.iter().filter_map(move |id| stored(self.world.disk(*id)?, index));
        entries.flat_map(|entry| &entry.versions.0)
    }

    /// Counts the differing entries that have been found below a branch.
    fn count_differences(&self, branch: u32) -> usize {
        let span = self.span(branch);
        // Subtracting `leaves` turns a leaf into the index of its entry, and fails for an inner branch.
        let differing_entries = self.differing_branches().filter_map(|branch| branch.checked_sub(self.leaves));
        differing_entries.filter(|index| span.contains(index)).count()
    }

    /// Draws a replica's tree.
    pub(super) fn tree(&self, id: ProcessId, table: &Table) -> Block {
        let leaf_width = if self.leaves == WIDE_LEAVES { CROWDED_LEAF_WIDTH } else { LEAF_WIDTH };
        let tree = |levels, leaves_max| {
            let drawing = Drawing { comparison: self, id, table, levels, is_whole: self.leaves <= leaves_max };
            Block::of(drawing.subtree(ROOT).leaf_width(leaf_width))
        };
        Block::either(tree(WIDE_LEVELS, WIDE_LEAVES).width(WIDE_CARD), tree(NARROW_LEVELS, NARROW_LEAVES))
    }

    /// Returns the size of the hashes and entries that this comparison has sent.
    pub(super) fn bytes(&self) -> u64 {
        // The record counts only the hashes that have arrived, so we add the hashes in flight. A message with only the
        // root's hash starts a new comparison. We count that message only if there is no record and the trees differ.
        let travelling = in_flight(self.world).find_map(|(_, message)| {
            let Message::Hashes(hashes, initiator) = message else { return None };
            let is_below_root = hashes.len() > 1;
            let starts_this_comparison = || self.record.is_none() && !self.is_equal(ROOT);
            let is_in_this_comparison = *initiator == self.pair[0] && (is_below_root || starts_this_comparison());
            is_in_this_comparison.then(|| u64::from(message.size()))
        });
        travelling.unwrap_or(0) + self.record.map_or(0, |record| record.hash_bytes + record.entry_bytes)
    }

    pub(super) fn note(&self) -> Text {
        if self.world.node_count() == 1 {
            return Text::key("data-sync.diagram.alone");
        }
        let has_uncompared_children = |branch: u32| branch < self.leaves && self.differed(2 * branch).is_none();
        let differences = self.count_differences(ROOT);
        let key = if self.is_equal(ROOT) {
            match differences {
                0 => "data-sync.diagram.identical",
                1 => "data-sync.diagram.reconciled_one",
                _ => "data-sync.diagram.reconciled_many",
            }
        } else if self.differing_branches().any(has_uncompared_children) {
            "data-sync.diagram.descending"
        } else if self.record.is_none() || self.verdict(self.focus) != Verdict::Differs {
            "data-sync.diagram.not_compared"
        } else if differences == 1 {
            "data-sync.diagram.found_one"
        } else {
            "data-sync.diagram.found_many"
        };
        let skipped: usize = self.compared_branches(false).map(|branch| self.span(branch).len()).sum();
        let ([node, other], entry) = (self.pair, self.span(self.focus).start);
        text!(key, node, other, entry, count = differences, skipped, total = self.world.config().entries)
    }
}

/// How one replica's tree is drawn.
struct Drawing<'a> {
    comparison: &'a Comparison<'a>,
    id: ProcessId,
    table: &'a Table,
    /// The number of levels below the root that there is room for.
    levels: u32,
    /// Whether the tree is small enough to draw all of its branches.
    is_whole: bool,
}

impl Drawing<'_> {
    /// Returns a branch's verdict. A replica that takes no part in the comparison has none.
    fn verdict(&self, branch: u32) -> Verdict {
        if self.comparison.pair.contains(&self.id) { self.comparison.verdict(branch) } else { Verdict::Unknown }
    }

    fn node(&self, branch: u32, chip: Chip) -> Tree {
        Tree::chip(format!("tree/{}/{branch}", self.id.0), chip).edge(stroke(self.verdict(branch)))
    }

    /// Draws a branch as its hash, above its children or its entry.
    fn subtree(&self, branch: u32) -> Tree {
        let verdict = self.verdict(branch);
        let mut tree = self.node(branch, self.styled_hash(branch));
        if verdict == Verdict::Equal {
            tree = tree.outline(Stroke::thin(Tone::Good), Text::plain(""));
        }
        if branch < self.comparison.leaves {
            return tree.children(self.children(branch));
        }
        // A leaf that only pads the tree has no entry.
        let Some(index) = self.comparison.span(branch).next() else { return tree };
        let highlight = match verdict {
            Verdict::Differs | Verdict::Undetected => Some(DIFFERS),
            Verdict::Reconciled => Some(Tone::Good),
            Verdict::Unknown | Verdict::Equal => None,
        };
        let entry = entry_tile(self.id, self.table, index, highlight);
        tree.caption(match highlight {
            // A stale entry is dashed. If the entry lacks a whole key, a placeholder for that key is shown instead.
            Some(_) if self.is_stale(index) => self.missing_key(index).unwrap_or(entry.dashed()),
            Some(_) => entry,
            None => entry.bare(),
        })
    }

    /// Returns a placeholder for a key that the other replica has in this entry, and this replica lacks. Returns `None`
    /// if this replica's entry is empty.
    fn missing_key(&self, index: u32) -> Option<Chip> {
        let versions = self.table.entry(index).versions;
        if versions.0.is_empty() {
            return None;
        }
        let mut keys = self.comparison.versions(index).map(|version| version.key);
        let key = keys.find(|key| versions.0.iter().all(|version| version.key != *key))?;
        let text = Text::key("data-sync.diagram.without").with("key", key.fact().into());
        Some(Chip::new(text).or_shorter(Text::plain("∅")).missing().key(super::entry_key(self.id, index)))
    }

    /// Returns whether the other replica has a version of an entry that this replica has not seen.
    fn is_stale(&self, index: u32) -> bool {
        let versions = self.table.entry(index).versions;
        // A corrupt copy has a wrong value, but still counts as a copy of the version.
        let has_copy = |version: &Version| versions.0.iter().any(|copy| copy.dot() == version.dot());
        self.comparison.versions(index).any(|version| !versions.covers(version) && !has_copy(version))
    }

    /// Draws the children of a branch. In a large tree, only the child on the path to the focus is expanded.
    fn children(&self, branch: u32) -> Vec<Tree> {
        let Comparison { focus, leaves, .. } = *self.comparison;
        let both = [2 * branch, 2 * branch + 1];
        // The path ends at the deepest branch whose children are drawn: the focus, or its parent if the focus is a
        // leaf.
        let path_end = if focus >= leaves { focus / 2 } else { focus };
        if self.is_whole || branch == path_end {
            return both.map(|child| self.subtree(child)).into();
        }
        // Shifting a branch to the right by one bit gives its parent.
        let ancestor_on_level = |level: u32| path_end >> (path_end.ilog2() - level);
        // The rest of the path leads from a child of `branch` down to `path_end`.
        let path: Vec<u32> = (branch.ilog2() + 1..=path_end.ilog2()).map(ancestor_on_level).collect();
        let Some(&child) = path.first() else { return Vec::new() };
        // The card's bottom level is reserved for the children of `path_end`, so the path must end on the level above.
        // If the path is too long for that, a single node with a label such as "3 levels" replaces the rest of the
        // path.
        let is_just_above_bottom = child.ilog2() + 1 == self.levels;
        let must_elide = path.len() > 1 && is_just_above_bottom;
        let mut children = if must_elide {
            let levels = text!("data-sync.diagram.levels", levels = number(path.len()));
            let siblings: Vec<u32> = path.iter().map(|branch| branch ^ 1).collect();
            vec![self.node(child, levels.into()).children(self.children(path_end)), self.collapsed(&siblings)]
        } else {
            vec![self.subtree(child), self.collapsed(&[child ^ 1])]
        };
        let is_right_child = child % 2 == 1;
        if is_right_child {
            children.reverse();
        }
        children
    }

    /// Returns a chip with a branch's hash, styled according to the branch's verdict.
    fn styled_hash(&self, branch: u32) -> Chip {
        let hash = self.comparison.hash(self.id, branch);
        let carrier = in_flight(self.comparison.world).find(|(flight, message)| {
            [flight.from, flight.to].contains(&self.id)
                && matches!(message, Message::Hashes(hashes, _) if hashes.iter().any(|(sent, _)| *sent == branch))
        });
        // A hash that is in flight is solid at its sender and dashed at its receiver.
        match (carrier, self.verdict(branch)) {
            (Some((flight, _)), _) if flight.from == self.id => hash_chip(hash, "", SENT).solid(),
            (Some(_), _) => hash_chip(hash, "", SENT).dashed(),
            (None, Verdict::Unknown) => hash_chip(hash, "", Tone::Muted).bare(),
            (None, Verdict::Undetected) => hash_chip(hash, "", DIFFERS),
            (None, Verdict::Equal) => {
                let text = text!("data-sync.diagram.equal", hash = digits(hash));
                let chip = Chip::from(text).or_shorter(Text::plain(digits(hash))).tone(Tone::Good).strong();
                chip.named(Text::key("data-sync.diagram.skipped"))
            }
            (None, Verdict::Differs) => hash_chip(hash, "≠ ", DIFFERS).solid(),
            (None, Verdict::Reconciled) => hash_chip(hash, "✓ ", Tone::Good).solid(),
        }
    }

    /// Draws one or more subtrees as a single node, which shows how many entries they have and how many of those
    /// differ.
    fn collapsed(&self, branches: &[u32]) -> Tree {
        let size: usize = branches.iter().map(|branch| self.comparison.span(*branch).len()).sum();
        let found: usize = branches.iter().map(|branch| self.comparison.count_differences(*branch)).sum();
        let has = |verdict| branches.iter().any(|branch| self.verdict(*branch) == verdict);
        let (key, sign, tone) = if branches.iter().all(|branch| self.verdict(*branch) == Verdict::Equal) {
            ("data-sync.diagram.skipped", "=", Tone::Good)
        } else if has(Verdict::Differs) {
            ("data-sync.diagram.found", "≠", DIFFERS)
        } else if has(Verdict::Reconciled) {
            ("data-sync.diagram.found", "✓", Tone::Good)
        } else {
            ("data-sync.diagram.unknown", "?", Tone::Muted)
        };
        let outcome = text!(key, count = number(found));
        let caption = Chip::from(outcome.clone()).or_shorter(Text::plain(sign)).tone(tone).named(outcome);
        let entries = Chip::new(text!("data-sync.diagram.entries", count = number(size)));
        self.node(branches[0], entries.or_shorter(Text::plain(size.to_string())).tone(tone).tinted()).caption(caption)
    }
}

/// Formats the top 16 bits of a hash as four hexadecimal digits. The hash of an empty subtree is 0.
fn digits(hash: u64) -> String {
    format!("{:04x}", hash >> 48)
}

/// Returns a chip with the digits of a hash. They are preceded by `sign` if there is room.
pub(super) fn hash_chip(hash: u64, sign: &str, tone: Tone) -> Chip {
    Chip::plain(format_args!("{sign}{}", digits(hash))).tone(tone).or_shorter(Text::plain(digits(hash)))
}

/// Returns the line of the edge that leads to a branch.
fn stroke(verdict: Verdict) -> Stroke {
    match verdict {
        Verdict::Differs => Stroke::thick(DIFFERS),
        Verdict::Undetected => Stroke::thin(DIFFERS),
        Verdict::Reconciled => Stroke::thick(Tone::Good),
        Verdict::Unknown | Verdict::Equal => Stroke::FAINT,
    }
}
