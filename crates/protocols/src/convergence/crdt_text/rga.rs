//! The replicated growable array (Roh et al. 2011): each letter stands behind the one after which it was typed, and of several
//! behind the same one the newest comes first. A letter that is removed stays, unseen, as a place for others.

use consistory_kernel::{Map, ProcessId};
use core::hash::{Hash, Hasher};

/// A block is halved when it has more letters.
const BLOCK: usize = 256;

/// The name of a letter for all time: a Lamport time stamp and its writer. The default is the beginning of the text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Id {
    time: u32,
    writer: u16,
}

/// A letter, and all that any copy needs to place it.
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

/// A block, and a place in it.
type Place = (usize, usize);

/// Where the last edit was: the next one is probably near.
#[derive(Clone, Copy, Debug, Default)]
struct Finger {
    block: usize,
    offset: usize,
    /// The letters that are seen in the blocks before it, and before it in its block.
    before: usize,
    within: usize,
}

/// A text, or some letters of one.
#[derive(Clone, Debug)]
pub struct Rga {
    blocks: Vec<Block>,
    /// In a delta, the letters whose predecessors it lacks.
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
    /// Takes a letter in, or its removal; `false` where the one before it is unknown.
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

    /// Takes letters in, and keeps those that have no place yet.
    pub(super) fn merge<'a>(&mut self, letters: impl Iterator<Item = &'a Letter>) {
        for letter in letters {
            if !self.integrate(*letter) {
                self.loose.entry(letter.id).or_insert(*letter).is_removed |= letter.is_removed;
            }
        }
        // A letter is younger than the one before it, so that one pass in their order places all that can be placed.
        let mut loose = core::mem::take(&mut self.loose);
        loose.retain(|_, letter| !self.integrate(*letter));
        self.loose = loose;
    }

    /// The letters of a text that is typed after so many of those that are seen, or at the end where there are fewer.
    pub fn typed(&self, writer: ProcessId, position: usize, text: &str) -> Vec<Letter> {
        let before = position.min(self.seen).checked_sub(1).and_then(|last| self.seen_from(last).next());
        let mut after = before.map(|letter| letter.id).unwrap_or_default();
        let letter = |(time, sign)| {
            let id = Id { time, writer: writer.0 };
            Letter { id, after: core::mem::replace(&mut after, id), sign, is_removed: false }
        };
        (self.time + 1..).zip(text.chars()).map(letter).collect()
    }

    /// So many of the letters that are seen from a position on, as removed ones.
    pub fn erased(&self, position: usize, count: usize) -> Vec<Letter> {
        if position >= self.seen {
            return Vec::new();
        }
        self.seen_from(position).take(count).map(|letter| Letter { is_removed: true, ..*letter }).collect()
    }

    /// What is seen.
    pub fn text(&self) -> String {
        self.letters().filter(|letter| !letter.is_removed).map(|letter| letter.sign).collect()
    }

    /// All that is kept, in order.
    pub(super) fn letters(&self) -> impl Iterator<Item = &Letter> {
        self.blocks.iter().flat_map(|block| &block.letters).chain(self.loose.values())
    }

    /// Where a letter stands, or belongs: behind its predecessor, and behind all newer ones that follow there.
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

    /// Looks for a letter in ever wider circles around the finger.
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

    /// The letters that are seen, from a position on that there is. The finger goes there.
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

    /// Moves the finger.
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
