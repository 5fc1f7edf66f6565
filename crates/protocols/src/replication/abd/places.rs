//! Where writes stand in the order that clients see.
//!
//! That is the order of their tags, except for a write that was done twice: a client that has asked two replicas has it
//! done by both, with two tags. It stands where it was first read, or known to be done. If it comes up again after what was written in
//! between, the register has gone back.

use super::message::Tag;
use crate::blocks::kv::Key;
use consistory_kernel::{Chunks, Map, ProcessId};

/// The writes of a run.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Places {
    /// Of each client the writes with the first tag of each, in the order of their serial numbers.
    writes: Map<ProcessId, Chunks<(u32, Tag)>>,
    /// By register and tag, which of the writes in `first_seen` it is.
    twice: Map<(Key, Tag), usize>,
    /// Of each write that was done twice the tag that somebody saw first; none as long as nobody has.
    first_seen: Vec<Option<Tag>>,
}

impl Places {
    /// A write is given a tag. `is_seen` says of a tag whether somebody has seen what was written with it.
    pub(super) fn tagged(
        &mut self,
        (client, serial): (ProcessId, u32),
        key: Key,
        tag: Tag,
        is_seen: impl Fn(Tag) -> bool,
    ) {
        let writes = self.writes.entry(client).or_default();
        if writes.last().is_none_or(|(last, _)| *last < serial) {
            writes.push((serial, tag));
            return;
        }
        let Some(first) = find(writes, serial).filter(|first| *first != tag) else { return };
        if self.twice.contains_key(&(key, tag)) {
            return;
        }
        let place = *self.twice.entry((key, first)).or_insert_with(|| {
            self.first_seen.push(Some(first).filter(|first| is_seen(*first)));
            self.first_seen.len() - 1
        });
        self.twice.insert((key, tag), place);
    }

    /// Where what was written with a tag stands.
    pub(super) fn of(&self, key: Key, tag: Tag) -> Tag {
        let place = self.twice.get(&(key, tag)).and_then(|place| self.first_seen[*place]);
        place.unwrap_or(tag)
    }

    /// Somebody sees what was written with a tag: where that stands from now on.
    pub(super) fn see(&mut self, key: Key, tag: Tag) -> Tag {
        match self.twice.get(&(key, tag)) {
            Some(place) => *self.first_seen[*place].get_or_insert(tag),
            None => tag,
        }
    }
}

/// The tag of the write with that serial number, in a list whose serial numbers rise.
fn find(writes: &Chunks<(u32, Tag)>, serial: u32) -> Option<Tag> {
    let (mut from, mut until) = (0, writes.len());
    while from < until {
        let middle = usize::midpoint(from, until);
        let (found, tag) = *writes.get(middle)?;
        if found == serial {
            return Some(tag);
        }
        if found < serial { from = middle + 1 } else { until = middle }
    }
    None
}
