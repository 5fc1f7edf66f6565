//! The replicated growable array (RGA; Roh et al. 2011). Each character follows the one after which it was inserted,
//! and siblings are ordered newest first. A deleted character remains as a tombstone so that others can still refer to
//! it.

use consistory_kernel::{Map, ProcessId};
use core::hash::{Hash, Hasher};

/// A block is split in half when it exceeds this many characters.
const BLOCK: usize = 256;

/// A character's unique id: a Lamport timestamp and the writer. The default value denotes the start of the text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Id {
    time: u32,
    writer: u16,
}

/// A character with the metadata that a replica needs to integrate it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Letter {
    id: Id,
    after: Id,
    pub(super) sign: char,
    pub(super) is_removed: bool,
}

impl Letter {
    pub(super) fn writer(&self) -> ProcessId {
        ProcessId(self.id.writer)
    }
}

#[derive(Clone, Debug, Default)]
struct Block {
    letters: Vec<Letter>,
    seen: usize,
}

/// A block index and an offset within that block.
type Place = (usize, usize);

/// The location of the last edit. It is cached because the next edit is usually nearby.
#[derive(Clone, Copy, Debug, Default)]
struct Finger {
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
    loose: Map<Id, Letter>,
    time: u32,
    seen: usize,
    finger: core::cell::Cell<Finger>,
}

impl Default for Rga {
    fn default() -> Self {
        Self { blocks: vec![Block::default()], loose: Map::new(), time: 0, seen: 0, finger: Finger::default().into() }
    }
}

impl PartialEq for Rga {
    fn eq(&self, other: &Self) -> bool {
        self.letters().eq(other.letters())
    }
}

impl Hash for Rga {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.letters().for_each(|letter| letter.hash(state));
    }
}

impl Rga {
    /// Integrates a character or its tombstone. Returns `false` if its predecessor is unknown.
    pub fn integrate(&mut self, letter: Letter) -> bool {
        let Some((block, offset)) = self.place_of(&letter) else { return false };
        self.point((block, offset));
        let into = &mut self.blocks[block];
        if let Some(known) = into.letters.get_mut(offset).filter(|known| known.id == letter.id) {
            let goes = usize::from(letter.is_removed && !known.is_removed);
            known.is_removed |= letter.is_removed;
            into.seen -= goes;
            self.seen -= goes;
            return true;
        }
        into.letters.insert(offset, letter);
        into.seen += usize::from(!letter.is_removed);
        self.seen += usize::from(!letter.is_removed);
        self.time = self.time.max(letter.id.time);
        if into.letters.len() > BLOCK {
            let letters = into.letters.split_off(BLOCK / 2);
            let seen = seen_among(&letters);
            into.seen -= seen;
            self.blocks.insert(block + 1, Block { letters, seen });
            self.finger.set(Finger { offset: 0, within: 0, ..self.finger.get() });
        }
        true
    }

    /// Integrates characters, and buffers those whose predecessors are missing.
    pub(super) fn merge<'a>(&mut self, letters: impl Iterator<Item = &'a Letter>) {
        for letter in letters {
            if !self.integrate(*letter) {
                self.loose.entry(letter.id).or_insert(*letter).is_removed |= letter.is_removed;
            }
        }
        // A character's id is greater than its predecessor's, so one pass in id order suffices.
        let mut loose = core::mem::take(&mut self.loose);
        loose.retain(|_, letter| !self.integrate(*letter));
        self.loose = loose;
    }

    /// Returns the elements that insert `text` at visible index `position`, or at the end if `position` is beyond it.
    /// Pass them to [`Self::integrate`].
    pub fn typed(&self, writer: ProcessId, position: usize, text: &str) -> Vec<Letter> {
        let before = position.min(self.seen).checked_sub(1).and_then(|last| self.seen_from(last).next());
        let mut after = before.map(|letter| letter.id).unwrap_or_default();
        let letter = |(time, sign)| {
            let id = Id { time, writer: writer.0 };
            Letter { id, after: core::mem::replace(&mut after, id), sign, is_removed: false }
        };
        (self.time + 1..).zip(text.chars()).map(letter).collect()
    }

    /// Returns tombstones for up to `count` visible characters starting at `position`. Pass them to
    /// [`Self::integrate`].
    pub fn erased(&self, position: usize, count: usize) -> Vec<Letter> {
        if position >= self.seen {
            return Vec::new();
        }
        self.seen_from(position).take(count).map(|letter| Letter { is_removed: true, ..*letter }).collect()
    }

    /// Returns the visible text.
    pub fn text(&self) -> String {
        self.letters().filter(|letter| !letter.is_removed).map(|letter| letter.sign).collect()
    }

    /// Iterates over all elements in order, including tombstones.
    pub(super) fn letters(&self) -> impl Iterator<Item = &Letter> {
        self.blocks.iter().flat_map(|block| &block.letters).chain(self.loose.values())
    }

    /// Returns an element's location, or its insertion point: after its predecessor and any newer elements that follow
    /// it.
    fn place_of(&self, letter: &Letter) -> Option<Place> {
        let Finger { block, offset, .. } = self.finger.get();
        let mut near = self.from((block, offset)).take(2);
        if let Some((place, _)) = near.find(|(_, known)| known.id == letter.id) {
            return Some(place);
        }
        let start = if letter.after == Id::default() {
            (0, 0)
        } else {
            self.find(letter.after).map(|(block, offset)| (block, offset + 1))?
        };
        let older = self.from(start).find(|(_, known)| known.id <= letter.id);
        let last = self.blocks.len() - 1;
        Some(older.map_or((last, self.blocks[last].letters.len()), |(place, _)| place))
    }

    /// Searches for an element, outwards from the cursor.
    fn find(&self, id: Id) -> Option<Place> {
        let Finger { block, offset, .. } = self.finger.get();
        if self.blocks[block].letters.get(offset).is_some_and(|letter| letter.id == id) {
            return Some((block, offset));
        }
        let inside =
            |block: usize| Some((block, self.blocks.get(block)?.letters.iter().position(|letter| letter.id == id)?));
        (0..self.blocks.len()).find_map(|far| inside(block + far).or_else(|| inside(block.checked_sub(far + 1)?)))
    }

    fn from(&self, (mut block, mut offset): Place) -> impl Iterator<Item = (Place, &Letter)> {
        core::iter::from_fn(move || {
            if offset == self.blocks.get(block)?.letters.len() {
                (block, offset) = (block + 1, 0);
            }
            offset += 1;
            Some(((block, offset - 1), self.blocks.get(block)?.letters.get(offset - 1)?))
        })
    }

    /// Moves the cursor to visible index `position`, which must exist, and iterates over the visible characters from
    /// there.
    fn seen_from(&self, position: usize) -> impl Iterator<Item = &Letter> {
        loop {
            let Finger { block, before, .. } = self.finger.get();
            match position.checked_sub(before) {
                None => self.point((block - 1, 0)),
                Some(within) if within >= self.blocks[block].seen => self.point((block + 1, 0)),
                Some(_) => break,
            }
        }
        let mut finger = self.finger.get();
        let letters = &self.blocks[finger.block].letters;
        while finger.before + finger.within > position {
            finger.offset -= 1;
            finger.within -= usize::from(!letters[finger.offset].is_removed);
        }
        while finger.before + finger.within < position || letters[finger.offset].is_removed {
            finger.within += usize::from(!letters[finger.offset].is_removed);
            finger.offset += 1;
        }
        self.finger.set(finger);
        self.from((finger.block, finger.offset)).map(|(_, letter)| letter).filter(|letter| !letter.is_removed)
    }

    /// Moves the cursor and updates its counts.
    fn point(&self, (block, offset): Place) {
        let old = self.finger.get();
        let passed: usize =
            self.blocks[block.min(old.block)..block.max(old.block)].iter().map(|block| block.seen).sum();
        let before = if block < old.block { old.before - passed } else { old.before + passed };
        let (from, within) = if block == old.block && offset >= old.offset { (old.offset, old.within) } else { (0, 0) };
        let within = within + seen_among(&self.blocks[block].letters[from..offset]);
        self.finger.set(Finger { block, offset, before, within });
    }
}

fn seen_among(letters: &[Letter]) -> usize {
    letters.iter().filter(|letter| !letter.is_removed).count()
}
