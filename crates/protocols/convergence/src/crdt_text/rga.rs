//! The replicated growable array (RGA; Roh et al. 2011). Each character follows the one after which it was inserted,
//! and siblings are ordered newest first. A deleted character remains as a tombstone so that others can still refer to
//! it.

use consistory_kernel::{Map, ProcessId};
use core::hash::{Hash, Hasher};

/// A block is split in half when it exceeds this many characters.
const BLOCK_SIZE_MAX: usize = 256;

/// A character's unique id: a Lamport timestamp and the writer. The default value denotes the start of the text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Id {
    pub(super) time: u32,
    pub(super) writer: u16,
}

/// A character with the metadata that a replica needs to integrate it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Element {
    pub(super) id: Id,
    pub(super) predecessor: Id,
    pub(super) character: char,
    pub(super) is_removed: bool,
}

impl Element {
    pub(super) fn writer(&self) -> ProcessId {
        ProcessId(self.id.writer)
    }

    /// Returns whether this character was inserted directly after `other`.
    pub(super) fn follows(&self, other: &Self) -> bool {
        self.predecessor == other.id
    }
}

#[derive(Clone, Debug, Default)]
struct Block {
    elements: Vec<Element>,
    visible: usize,
}

/// A block index and an offset within that block.
type Location = (usize, usize);

/// The location of the last edit. It is cached because the next edit is usually nearby.
#[derive(Clone, Copy, Debug, Default)]
struct Cursor {
    block: usize,
    offset: usize,
    /// The number of visible characters in earlier blocks, and before the cursor in its own block.
    before: usize,
    within: usize,
}

/// A text, or a delta that holds some of its characters.
#[derive(Clone, Debug)]
pub struct Rga {
    blocks: Vec<Block>,
    /// In a delta, the characters whose predecessors are missing.
    orphans: Map<Id, Element>,
    time: u32,
    visible: usize,
    cursor: core::cell::Cell<Cursor>,
}

impl Default for Rga {
    fn default() -> Self {
        Self {
            blocks: vec![Block::default()],
            orphans: Map::new(),
            time: 0,
            visible: 0,
            cursor: Cursor::default().into(),
        }
    }
}

impl PartialEq for Rga {
    fn eq(&self, other: &Self) -> bool {
        self.elements().eq(other.elements())
    }
}

impl Hash for Rga {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.elements().for_each(|element| element.hash(state));
    }
}

impl Rga {
    /// Integrates a character or its tombstone. Returns `false` if its predecessor is unknown.
    pub fn integrate(&mut self, element: Element) -> bool {
        let Some((block, offset)) = self.locate(&element) else { return false };
        self.move_cursor((block, offset));
        let target = &mut self.blocks[block];
        if let Some(existing) = target.elements.get_mut(offset).filter(|existing| existing.id == element.id) {
            let deleted = usize::from(element.is_removed && !existing.is_removed);
            existing.is_removed |= element.is_removed;
            target.visible -= deleted;
            self.visible -= deleted;
            return true;
        }
        target.elements.insert(offset, element);
        target.visible += usize::from(!element.is_removed);
        self.visible += usize::from(!element.is_removed);
        self.time = self.time.max(element.id.time);
        if target.elements.len() > BLOCK_SIZE_MAX {
            let elements = target.elements.split_off(BLOCK_SIZE_MAX / 2);
            let visible = count_visible(&elements);
            target.visible -= visible;
            self.blocks.insert(block + 1, Block { elements, visible });
            self.cursor.set(Cursor { offset: 0, within: 0, ..self.cursor.get() });
        }
        true
    }

    /// Integrates characters, and buffers those whose predecessors are missing.
    pub(super) fn merge<'a>(&mut self, elements: impl Iterator<Item = &'a Element>) {
        for element in elements {
            if !self.integrate(*element) {
                self.orphans.entry(element.id).or_insert(*element).is_removed |= element.is_removed;
            }
        }
        // A character's id is greater than its predecessor's, so one pass in id order suffices.
        let mut orphans = core::mem::take(&mut self.orphans);
        orphans.retain(|_, element| !self.integrate(*element));
        self.orphans = orphans;
    }

    /// Returns the elements that insert `text` at visible index `position`, or at the end if `position` is beyond it.
    /// Pass them to [`Self::integrate`].
    pub fn prepare_insert(&self, writer: ProcessId, position: usize, text: &str) -> Vec<Element> {
        let previous = position.min(self.visible).checked_sub(1).and_then(|last| self.visible_from(last).next());
        let mut predecessor = previous.map(|element| element.id).unwrap_or_default();
        let element = |(time, character)| {
            let id = Id { time, writer: writer.0 };
            Element { id, predecessor: core::mem::replace(&mut predecessor, id), character, is_removed: false }
        };
        (self.time + 1..).zip(text.chars()).map(element).collect()
    }

    /// Returns tombstones for up to `count` visible characters starting at `position`. Pass them to
    /// [`Self::integrate`].
    pub fn prepare_delete(&self, position: usize, count: usize) -> Vec<Element> {
        if position >= self.visible {
            return Vec::new();
        }
        self.visible_from(position).take(count).map(|element| Element { is_removed: true, ..*element }).collect()
    }

    /// Returns the visible text.
    pub fn text(&self) -> String {
        self.elements().filter(|element| !element.is_removed).map(|element| element.character).collect()
    }

    /// Iterates over all elements in order, including tombstones.
    pub(super) fn elements(&self) -> impl Iterator<Item = &Element> {
        self.blocks.iter().flat_map(|block| &block.elements).chain(self.orphans.values())
    }

    /// Returns an element's location, or its insertion point: after its predecessor and any newer elements that follow
    /// it.
    fn locate(&self, element: &Element) -> Option<Location> {
        let Cursor { block, offset, .. } = self.cursor.get();
        let mut near = self.iter_from((block, offset)).take(2);
        if let Some((location, _)) = near.find(|(_, existing)| existing.id == element.id) {
            return Some(location);
        }
        let start = if element.predecessor == Id::default() {
            (0, 0)
        } else {
            self.find(element.predecessor).map(|(block, offset)| (block, offset + 1))?
        };
        let older = self.iter_from(start).find(|(_, existing)| existing.id <= element.id);
        let last = self.blocks.len() - 1;
        Some(older.map_or((last, self.blocks[last].elements.len()), |(location, _)| location))
    }

    /// Searches for an element, outwards from the cursor.
    fn find(&self, id: Id) -> Option<Location> {
        let Cursor { block, offset, .. } = self.cursor.get();
        if self.blocks[block].elements.get(offset).is_some_and(|element| element.id == id) {
            return Some((block, offset));
        }
        let inside =
            |block: usize| Some((block, self.blocks.get(block)?.elements.iter().position(|element| element.id == id)?));
        (0..self.blocks.len())
            .find_map(|distance| inside(block + distance).or_else(|| inside(block.checked_sub(distance + 1)?)))
    }

    fn iter_from(&self, (mut block, mut offset): Location) -> impl Iterator<Item = (Location, &Element)> {
        core::iter::from_fn(move || {
            if offset == self.blocks.get(block)?.elements.len() {
                block += 1;
                offset = 0;
            }
            offset += 1;
            Some(((block, offset - 1), self.blocks.get(block)?.elements.get(offset - 1)?))
        })
    }

    /// Moves the cursor to visible index `position`, which must exist, and iterates over the visible characters from
    /// there.
    fn visible_from(&self, position: usize) -> impl Iterator<Item = &Element> {
        loop {
            let Cursor { block, before, .. } = self.cursor.get();
            match position.checked_sub(before) {
                None => self.move_cursor((block - 1, 0)),
                Some(within) if within >= self.blocks[block].visible => self.move_cursor((block + 1, 0)),
                Some(_) => break,
            }
        }
        let mut cursor = self.cursor.get();
        let elements = &self.blocks[cursor.block].elements;
        while cursor.before + cursor.within > position {
            cursor.offset -= 1;
            cursor.within -= usize::from(!elements[cursor.offset].is_removed);
        }
        while cursor.before + cursor.within < position || elements[cursor.offset].is_removed {
            cursor.within += usize::from(!elements[cursor.offset].is_removed);
            cursor.offset += 1;
        }
        self.cursor.set(cursor);
        self.iter_from((cursor.block, cursor.offset)).map(|(_, element)| element).filter(|element| !element.is_removed)
    }

    /// Moves the cursor and updates its counts.
    fn move_cursor(&self, (block, offset): Location) {
        let old = self.cursor.get();
        let passed: usize =
            self.blocks[block.min(old.block)..block.max(old.block)].iter().map(|block| block.visible).sum();
        let before = if block < old.block { old.before - passed } else { old.before + passed };
        let (from, within) = if block == old.block && offset >= old.offset { (old.offset, old.within) } else { (0, 0) };
        let within = within + count_visible(&self.blocks[block].elements[from..offset]);
        self.cursor.set(Cursor { block, offset, before, within });
    }
}

fn count_visible(elements: &[Element]) -> usize {
    elements.iter().filter(|element| !element.is_removed).count()
}
