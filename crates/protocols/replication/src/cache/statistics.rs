//! What a run measures: the load on the databases, and each key's recent values with the time for which they differed.

use super::message::Value;
use super::node::Node;
use super::{CACHE, Cache, FIRST_SERVER, PRIMARY};
use consistory_kernel::{Map, Observation, ProcessId, Time};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::statistics::push_bounded;
use core::ops::Range;
use std::collections::VecDeque;

/// The number of changes that are kept for the diagram, for each key and node.
const CHANGES_MAX: usize = 24;

/// The recent changes of a value that may be absent.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Changes<T>(VecDeque<(Time, Option<T>)>);

impl<T: Copy + PartialEq> Changes<T> {
    /// Returns the current value, and since when it has held.
    pub(super) fn current(&self) -> Option<(Time, T)> {
        self.0.back().and_then(|(since, value)| Some((*since, (*value)?)))
    }

    /// Returns the periods in which there was a value. The last may end at `now`.
    pub(super) fn periods(&self, now: Time) -> impl Iterator<Item = (Range<Time>, T)> {
        let ends = self.0.iter().skip(1).map(|(time, _)| *time).chain([now]);
        self.0.iter().zip(ends).filter_map(|((start, value), end)| Some((*start..end, (*value)?)))
    }

    /// Records the value at a time, and returns whether it has changed.
    fn set(&mut self, time: Time, value: Option<T>) -> bool {
        let has_changed = self.current().map(|(_, current)| current) != value;
        if has_changed {
            push_bounded(&mut self.0, CHANGES_MAX, (time, value));
        }
        has_changed
    }
}

/// The recent past of one key.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct KeyHistory {
    /// Its values in the databases and the cache, by node.
    pub(super) values: [Changes<Value>; FIRST_SERVER.0 as usize],
    /// When the cache had another value than the primary.
    pub(super) stale: Changes<()>,
    pub(super) changed_at: Time,
}

#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Statistics {
    pub(super) keys: Map<Key, KeyHistory>,
    pub(super) hits: u64,
    pub(super) stale_hits: u64,
    pub(super) misses: u64,
    pub(super) queries: u64,
    pub(super) peak_queries: u64,
    pub(super) lost_writes: u64,
    /// The sum and the maximum of the stale periods that have ended.
    stale_total: Time,
    stale_longest: Time,
}

impl Statistics {
    pub(super) fn observe(&mut self, observation: &Observation<'_, Cache>, queries: usize) {
        self.peak_queries = self.peak_queries.max(queries as u64);
        let (id, time) = (observation.changed, observation.time);
        match observation.node() {
            Some(Node::Cache(cache)) => self.record(id, time, &cache.entries),
            Some(Node::Database(database)) => {
                let values = database.durable.rows.iter().map(|(key, row)| (*key, Some(row.value)));
                self.record(id, time, &values.collect());
            }
            None if id == CACHE => self.record(id, time, &Map::new()),
            Some(Node::Application(_)) | None => {}
        }
    }

    /// Returns the total time for which entries have differed from the primary.
    pub(super) fn stale_total(&self, now: Time) -> Time {
        self.stale_total + self.open_periods(now).sum::<Time>()
    }

    pub(super) fn stale_longest(&self, now: Time) -> Time {
        self.open_periods(now).fold(self.stale_longest, Time::max)
    }

    fn open_periods(&self, now: Time) -> impl Iterator<Item = Time> {
        self.keys.values().filter_map(move |history| Some(now.saturating_sub(history.stale.current()?.0)))
    }

    fn record(&mut self, node: ProcessId, time: Time, values: &Map<Key, Value>) {
        for key in values.keys() {
            self.keys.entry(*key).or_default();
        }
        for (key, history) in self.keys.iter_mut() {
            if !history.values[node.index()].set(time, values.get(key).copied()) {
                continue;
            }
            history.changed_at = time;
            let [cached, stored] =
                [CACHE, PRIMARY].map(|id| history.values[id.index()].current().map(|(_, value)| value));
            let is_stale = cached.is_some_and(|cached| cached != stored.flatten());
            if let Some((since, ())) = history.stale.current().filter(|_| !is_stale) {
                self.stale_total += time - since;
                self.stale_longest = self.stale_longest.max(time - since);
            }
            history.stale.set(time, is_stale.then_some(()));
        }
    }
}
