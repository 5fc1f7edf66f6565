//! A partition's log. Offsets start at 0, and every end offset is exclusive.

use consistory_kernel::{Chunks, ProcessId};
use consistory_protocol_api::blocks::applied_log::digest_of;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::numbers::{partition_point, saturating_u32};

/// A record, with the leader epoch in which it was appended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Record {
    pub(super) epoch: u32,
    pub(super) producer: ProcessId,
    pub(super) sequence: u32,
    pub(super) key: Key,
    pub(super) value: i64,
}

/// Where a leader epoch ends in a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct EpochEnd {
    pub(super) epoch: u32,
    pub(super) offset: u32,
}

/// The records, each with a digest of the log up to it, which only the checks use.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Log(Chunks<(Record, u64)>);

impl Log {
    /// Returns the log end offset.
    pub(super) fn end(&self) -> u32 {
        saturating_u32(self.0.len())
    }

    pub(super) fn get(&self, offset: u32) -> Option<Record> {
        self.0.get(offset as usize).map(|(record, _)| *record)
    }

    pub(super) fn records_from(&self, offset: u32) -> impl Iterator<Item = Record> {
        self.0.iter_from(offset.min(self.end()) as usize).map(|(record, _)| *record)
    }

    pub(super) fn last_epoch(&self) -> Option<u32> {
        self.0.last().map(|(record, _)| record.epoch)
    }

    pub(super) fn push(&mut self, record: Record) {
        self.0.push((record, digest_of(&(self.0.last().map(|(_, digest)| digest), record))));
    }

    pub(super) fn truncate(&mut self, end: u32) {
        self.0.truncate(end as usize);
    }

    /// Returns the end of the highest epoch up to `epoch`. If there is none, `epoch` itself ends at offset 0.
    pub(super) fn end_of_epoch(&self, epoch: u32) -> EpochEnd {
        let offset = partition_point(self.end(), |offset| self.get(offset).is_some_and(|record| record.epoch <= epoch));
        let last = offset.checked_sub(1).and_then(|last| self.get(last));
        EpochEnd { epoch: last.map_or(epoch, |last| last.epoch), offset }
    }

    /// Returns the end of the longest prefix that two logs share.
    pub(super) fn common_end(&self, other: &Self) -> u32 {
        partition_point(self.end().min(other.end()), |offset| {
            self.0.get(offset as usize) == other.0.get(offset as usize)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn log(epochs: &[u32]) -> Log {
        let mut log = Log::default();
        for &epoch in epochs {
            log.push(Record { epoch, producer: ProcessId(4), sequence: 1, key: Key::numbered(0), value: 1 });
        }
        log
    }

    #[test]
    fn a_missing_epoch_ends_where_the_one_before_it_does() {
        let ends = [0, 1, 2, 3, 4].map(|epoch| log(&[1, 1, 3]).end_of_epoch(epoch)).map(|end| (end.epoch, end.offset));
        assert_eq!(ends, [(0, 0), (1, 2), (1, 2), (3, 3), (3, 3)]);
    }

    #[test]
    fn equal_records_after_a_difference_are_not_common() {
        assert_eq!(log(&[0, 1, 3, 3, 3]).common_end(&log(&[0, 2, 3, 3, 3])), 1);
        assert_eq!(log(&[0, 1]).common_end(&log(&[0, 1, 1])), 2);
    }
}
