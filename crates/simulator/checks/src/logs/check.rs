//! Reconstructs logs such as Kafka's from a history of sends and polls. Each key has its own log. The operations are
//! processed in the order in which they ended, so each anomaly is reported at the first operation that reveals it.
//!
//! A record becomes known when a poll returns it, or when its send is acknowledged with an offset.

use super::operation::End;
use super::{Access, Anomaly, Kind, Operation, Record};
use crate::Value;
use std::collections::BTreeMap;

/// The contents of the logs, reconstructed from a history without contradictions.
pub struct Logs<'h> {
    operations: &'h [Operation],
    by_key: BTreeMap<&'h Value, Log<'h>>,
}

/// What the operations so far say about one key. Each `usize` is the index of an operation.
#[derive(Default)]
struct Log<'h> {
    /// The sends of each message.
    sends: BTreeMap<&'h Value, Vec<usize>>,
    /// The known record at each offset.
    entries: BTreeMap<i64, Entry>,
    /// The offsets at which each message has been seen.
    offsets: BTreeMap<Value, Vec<i64>>,
    /// The ranges of offsets that polls have skipped, keyed by [`Gap::end`].
    gaps: BTreeMap<i64, Gap>,
    /// For each producer, the offset of its last acknowledged message and the index of that send.
    last_sent: BTreeMap<u64, (i64, usize)>,
}

struct Entry {
    message: Value,
    /// The send or poll through which this entry first became known.
    source: usize,
    /// The first poll that has returned this entry.
    first_poll: Option<usize>,
}

/// The offsets `start..end`, which the operation `poll` has skipped. A poll that returns the offsets 1 and 4 has
/// skipped `2..4`.
#[derive(Clone, Copy)]
struct Gap {
    start: i64,
    end: i64,
    poll: usize,
    /// Whether the gap lies between two messages of one poll.
    is_internal: bool,
}

type Checked = Result<(), Box<Anomaly>>;

/// Builds an [`Anomaly`], and returns it as an error. `operations` are the indices of the operations that show the
/// anomaly. `last` is the index of the operation whose end has revealed the anomaly.
fn anomaly<T>(kind: Kind, record: &Record, operations: &[usize], last: usize) -> Result<T, Box<Anomaly>> {
    Err(Box::new(Anomaly { kind, record: record.clone(), operations: operations.to_vec(), last }))
}

impl<'h> Logs<'h> {
    /// Reconstructs the logs.
    ///
    /// # Errors
    ///
    /// Returns the first anomaly. Records that no poll has returned are not reported here, but by [`Self::unpolled`].
    pub fn check(operations: &'h [Operation]) -> Result<Self, Box<Anomaly>> {
        let mut logs = Self { operations, by_key: BTreeMap::new() };
        let mut end_times = Vec::new();
        for (index, operation) in operations.iter().enumerate() {
            for access in &operation.accesses {
                if let Access::Send { key, message, .. } = access {
                    logs.log(key).sends.entry(message).or_default().push(index);
                }
            }
            if let Some(instant) = operation.ended() {
                end_times.push((instant, index));
            }
        }
        end_times.sort_unstable();
        for (_, index) in end_times {
            logs.observe(index)?;
        }
        Ok(logs)
    }

    /// Looks for records that were acknowledged before the instant `before`, but that no poll has returned.
    ///
    /// Returns an anomaly for the first such record of each key. The anomaly's kind is [`Kind::LostWrite`] or
    /// [`Kind::Unseen`], and its first operation is the send.
    pub fn unpolled(&self, before: u64) -> impl Iterator<Item = Anomaly> {
        let is_unpolled = move |entry: &Entry| {
            entry.first_poll.is_none() && self.operations[entry.source].ended().is_some_and(|end| end < before)
        };
        self.by_key.iter().filter_map(move |(&key, log)| {
            let (&offset, entry) = log.entries.iter().find(|(_, entry)| is_unpolled(entry))?;
            let record = Record::new(key.clone(), offset, entry.message.clone());
            let send = entry.source;
            let poll_of_later_record = log.entries.range(offset..).find_map(|(_, entry)| entry.first_poll);
            Some(match poll_of_later_record {
                Some(poll) => Anomaly { kind: Kind::LostWrite, record, operations: vec![send, poll], last: poll },
                None => Anomaly { kind: Kind::Unseen, record, operations: vec![send], last: send },
            })
        })
    }

    /// Returns whether no record is known in any log.
    pub fn is_empty(&self) -> bool {
        self.by_key.values().all(|log| log.entries.is_empty())
    }

    fn log(&mut self, key: &'h Value) -> &mut Log<'h> {
        self.by_key.entry(key).or_default()
    }

    fn observe(&mut self, index: usize) -> Checked {
        let operations = self.operations;
        let operation = &operations[index];
        for access in &operation.accesses {
            match (access, operation.end) {
                (Access::Send { key, message, offset: Some(offset) }, End::Succeeded(_)) => {
                    let record = Record::new(key.clone(), *offset, message.clone());
                    self.log(key).acknowledge(&record, index, operation.producer)?;
                }
                (Access::Send { key, message, .. }, End::Failed(_)) => {
                    self.log(key).check_origin(operations, key, message, index)?;
                }
                (Access::Poll { start, records }, End::Succeeded(_)) => self.observe_poll(index, start, records)?,
                _ => {}
            }
        }
        Ok(())
    }

    fn observe_poll(&mut self, poll: usize, start: &BTreeMap<Value, i64>, records: &'h [Record]) -> Checked {
        let operations = self.operations;
        let mut previous_offsets = BTreeMap::new();
        let mut gaps = Vec::new();
        for record in records {
            let log = self.log(&record.key);
            let entry = log.add(record, poll)?;
            entry.first_poll.get_or_insert(poll);
            log.check_origin(operations, &record.key, &record.message, poll)?;
            // A poll's first record of a key is expected at the poll's start offset. Each further record is expected
            // right after the previous record.
            let previous_in_poll = previous_offsets.insert(&record.key, record.offset);
            let next_in_poll = previous_in_poll.map(|offset| offset.saturating_add(1));
            let Some(expected) = next_in_poll.or_else(|| start.get(&record.key).copied()) else { continue };
            let is_internal = next_in_poll.is_some();
            if record.offset < expected {
                let kind = Kind::NonmonotonicPoll { previous: expected - 1, is_internal };
                return anomaly(kind, record, &[poll], poll);
            }
            if record.offset > expected {
                gaps.push((&record.key, Gap { start: expected, end: record.offset, poll, is_internal }));
            }
        }
        // Check the gaps last. Offsets in the order 1, 3, 2 leave a gap too, but must be reported as a wrong order.
        gaps.into_iter().try_for_each(|(key, gap)| self.log(key).add_gap(key, gap))
    }
}

impl Log<'_> {
    /// Notes that `record` is known through `operation`, and returns the record's entry.
    fn add(&mut self, record: &Record, operation: usize) -> Result<&mut Entry, Box<Anomaly>> {
        match self.entries.get(&record.offset) {
            Some(known) if known.message == record.message => {}
            Some(other) => {
                let kind = Kind::InconsistentOffsets(other.message.clone());
                return anomaly(kind, record, &[other.source, operation], operation);
            }
            None => self.add_offset(record, operation)?,
        }
        let new_entry = || Entry { message: record.message.clone(), source: operation, first_poll: None };
        Ok(self.entries.entry(record.offset).or_insert_with(new_entry))
    }

    /// Notes that a message is at an offset that was not known before. Fails if the message is now in the log more
    /// often than it was sent, or if a poll has skipped this offset.
    fn add_offset(&mut self, record: &Record, operation: usize) -> Checked {
        let offsets = self.offsets.entry(record.message.clone()).or_default();
        let send_count = self.sends.get(&record.message).map_or(0, Vec::len);
        // Each send of a message explains one copy in the log. This record is a duplicate if no send is left for it.
        let is_every_send_used = offsets.len() >= send_count;
        if is_every_send_used && let Some(&first_offset) = offsets.first() {
            let first_source = self.entries[&first_offset].source;
            return anomaly(Kind::Duplicate(first_offset), record, &[first_source, operation], operation);
        }
        offsets.push(record.offset);
        // Gaps are keyed by their ends, so this is the first gap that ends at or after the offset.
        match self.gaps.range(record.offset..).next() {
            Some((_, gap)) if gap.start <= record.offset => {
                anomaly(gap.kind(), record, &[operation, gap.poll], operation)
            }
            _ => Ok(()),
        }
    }

    fn acknowledge(&mut self, record: &Record, send: usize, producer: u64) -> Checked {
        self.add(record, send)?;
        match self.last_sent.insert(producer, (record.offset, send)) {
            Some((previous_offset, previous_send)) if previous_offset >= record.offset => {
                anomaly(Kind::NonmonotonicSend(previous_offset), record, &[previous_send, send], send)
            }
            _ => Ok(()),
        }
    }

    /// Notes a gap, which must not contain any known record.
    fn add_gap(&mut self, key: &Value, gap: Gap) -> Checked {
        if let Some((&offset, entry)) = self.entries.range(gap.start..gap.end).next() {
            let record = Record::new(key.clone(), offset, entry.message.clone());
            return anomaly(gap.kind(), &record, &[entry.source, gap.poll], gap.poll);
        }
        // Of two gaps with the same end, the longer one contains the other.
        let known = self.gaps.entry(gap.end).or_insert(gap);
        if gap.start < known.start {
            *known = gap;
        }
        Ok(())
    }

    /// Checks that a message in the log has really been sent. A message that is not in the log passes.
    ///
    /// `current` is the index of the operation being processed. When that operation ended, some send of the message
    /// must have begun and not failed.
    fn check_origin(&self, operations: &[Operation], key: &Value, message: &Value, current: usize) -> Checked {
        let Some(&offset) = self.offsets.get(message).and_then(|offsets| offsets.first()) else { return Ok(()) };
        let Some(now) = operations[current].ended() else { return Ok(()) };
        let sends = self.sends.get(message).into_iter().flatten().copied();
        let mut begun = sends.filter(|send| operations[*send].invoked <= now);
        let has_failed = |send: usize| matches!(operations[send].end, End::Failed(instant) if instant <= now);
        let may_have_been_sent = begun.clone().any(|send| !has_failed(send));
        if may_have_been_sent {
            return Ok(());
        }
        let record = Record::new(key.clone(), offset, message.clone());
        let source = self.entries[&offset].source;
        match begun.next() {
            Some(send) => anomaly(Kind::AbortedRead, &record, &[send, source], current),
            None => anomaly(Kind::GarbageRead, &record, &[source], current),
        }
    }
}

impl Gap {
    fn kind(self) -> Kind {
        Kind::Skip { previous: self.start.saturating_sub(1), next: self.end, is_internal: self.is_internal }
    }
}
