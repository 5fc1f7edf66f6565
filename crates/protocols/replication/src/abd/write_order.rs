//! The order of writes as clients observe it.
//!
//! This is the order of tags, except for a write executed twice: if a client retries at a second replica, both execute
//! it, with different tags. Its position is the tag under which it was first read or acknowledged. If it reappears
//! after an intervening write, the register has reverted to an old value.

use super::message::Tag;
use super::node::ClientRequest;
use consistory_kernel::{Chunks, Map, ProcessId};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::numbers::{partition_point, saturating_u32};

/// The writes of a run.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct WriteOrder {
    /// Each client's writes, sorted by sequence number, with the first tag of each.
    writes: Map<ProcessId, Chunks<(u32, Tag)>>,
    /// Maps each tag of a duplicated write to its index in `first_seen`.
    duplicates: Map<(Key, Tag), usize>,
    /// The first tag that a client observed for each duplicated write, if any.
    first_seen: Vec<Option<Tag>>,
}

impl WriteOrder {
    /// Records the tag of a write. `is_seen` returns whether a client has observed a tag.
    pub(super) fn record_tag(&mut self, request: ClientRequest, tag: Tag, is_seen: impl Fn(Tag) -> bool) {
        let (client, serial, key) = (request.client, request.serial, request.op.key());
        let writes = self.writes.entry(client).or_default();
        if writes.last().is_none_or(|(last, _)| *last < serial) {
            writes.push((serial, tag));
            return;
        }
        let Some(first) = find(writes, serial).filter(|first| *first != tag) else { return };
        if self.duplicates.contains_key(&(key, tag)) {
            return;
        }
        let index = *self.duplicates.entry((key, first)).or_insert_with(|| {
            self.first_seen.push(Some(first).filter(|first| is_seen(*first)));
            self.first_seen.len() - 1
        });
        self.duplicates.insert((key, tag), index);
    }

    /// Returns the position of the write with this tag.
    pub(super) fn position(&self, key: Key, tag: Tag) -> Tag {
        let index = self.duplicates.get(&(key, tag)).and_then(|index| self.first_seen[*index]);
        index.unwrap_or(tag)
    }

    /// Records that a client observed a tag, which fixes the position of its write. Returns that position.
    pub(super) fn mark_observed(&mut self, key: Key, tag: Tag) -> Tag {
        match self.duplicates.get(&(key, tag)) {
            Some(index) => *self.first_seen[*index].get_or_insert(tag),
            None => tag,
        }
    }
}

/// Finds the tag of a write by binary search on the sequence number.
fn find(writes: &Chunks<(u32, Tag)>, serial: u32) -> Option<Tag> {
    let is_earlier = |index: u32| writes.get(index as usize).is_some_and(|(known, _)| *known < serial);
    let &(found, tag) = writes.get(partition_point(saturating_u32(writes.len()), is_earlier) as usize)?;
    (found == serial).then_some(tag)
}
