//! Draws a set: a tile for each addition of an element, with its tag if the set is an OR-Set. An addition that has been
//! removed (a tombstone) is struck through.

use super::{Kind, TaggedSet};
use crate::crdt::{Notation, ReplicaView, author_tone, tile_list};
use consistory_kernel::{Map, ProcessId};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::internal::actors;
use consistory_scene::Text;
use consistory_scene::diagram::{Block, Chip};

/// One addition of an element. `actor` and `number` are its unique tag: who added it, and that actor's counter.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Add {
    member: Key,
    actor: ProcessId,
    number: u32,
}

/// Returns the adds that a set stores, and whether each has been removed.
fn adds(set: &TaggedSet) -> Map<Add, bool> {
    let mut adds = Map::new();
    for (&member, tags) in &set.0 {
        // For each element and actor, the set stores only two numbers. `added` has the number of the actor's latest
        // addition. `removed` says up to which number the actor's additions have been removed. 0 means none.
        let stored_tags = tags.added.counts().chain(tags.removed.counts()).filter(|(_, number)| *number > 0);
        for (actor, number) in stored_tags {
            let is_removed = number <= tags.removed.get(actor);
            adds.insert(Add { member, actor, number }, is_removed);
        }
    }
    adds
}

fn tile(add: Add, is_removed: bool, notation: &Notation<TaggedSet>) -> Chip {
    // Only an OR-Set knows who has added an element.
    let tile = if notation.kind == Kind::ObservedRemove && notation.has_metadata {
        let tag = Text::plain(format!("{}:{}", actors::name(add.actor), add.number));
        // `named` links the tile to any caption that mentions the tag.
        Chip::plain(add.member).tone(author_tone(add.actor)).tag(tag.clone()).named(tag)
    } else {
        Chip::plain(add.member)
    };
    let note = if notation.has_metadata { "crdt-set.diagram.tombstone" } else { "crdt-set.diagram.removed" };
    if is_removed { tile.struck().title(Text::key(note)) } else { tile.solid() }
}

pub(super) fn tiles(set: &TaggedSet, notation: &Notation<TaggedSet>) -> Vec<Chip> {
    adds(set).into_iter().map(|(add, is_removed)| tile(add, is_removed, notation)).collect()
}

/// Draws a replica's set. A tile's style says what is about to happen to the addition:
///
/// - dashed: a message in flight brings the addition;
/// - expiring: a message in flight brings its removal;
/// - missing: the replica lacks the addition, and will still lack it after the next messages.
pub(super) fn draw(replica: &ReplicaView<'_, TaggedSet>, notation: &Notation<TaggedSet>) -> Block {
    let now = adds(replica.now);
    let next = adds(replica.next);
    let styled_tile = |add: &Add| {
        let is_removed = next.get(add).is_some_and(|is_removed| *is_removed);
        let key = format!("{}/{}/{}/{}", replica.key, add.member, add.actor.0, add.number);
        let tile = tile(*add, is_removed, notation).key(key);
        if !next.contains_key(add) {
            return tile.missing();
        }
        match now.get(add) {
            Some(was_removed) if *was_removed == is_removed => tile,
            _ if is_removed => tile.expiring(),
            _ => tile.dashed(),
        }
    };
    // Draw every add that is in `whole` or in `next`. Collecting into a map sorts the adds and removes duplicates.
    let all: Map<Add, bool> = adds(replica.whole).into_iter().chain(next.clone()).collect();
    tile_list(all.keys().map(styled_tile), "crdt.diagram.empty")
}
