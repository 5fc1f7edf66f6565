//! Clocks that tell what may have caused what.

use consistory_kernel::{Chunks, ProcessId};
use core::fmt;

/// For each process, how many of its events are known (Fidge 1988; Mattern 1989).
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct VectorClock(Vec<u32>);

impl VectorClock {
    /// Knows at least so many events of a process from now on.
    pub fn raise(&mut self, process: ProcessId, count: u32) {
        // No zero stands at the end, so that equal clocks are equal lists.
        if count > self.of(process) {
            self.0.resize(self.0.len().max(process.index() + 1), 0);
            self.0[process.index()] = count;
        }
    }

    /// Counts one more event of a process.
    pub fn tick(&mut self, process: ProcessId) {
        self.raise(process, self.of(process) + 1);
    }

    /// Knows what the other knows as well.
    pub fn join(&mut self, other: &Self) {
        for (process, count) in other.counts() {
            self.raise(process, count);
        }
    }

    /// How many events of a process it knows.
    pub fn of(&self, process: ProcessId) -> u32 {
        self.0.get(process.index()).copied().unwrap_or(0)
    }

    /// Whether it knows all that the other knows.
    pub fn covers(&self, other: &Self) -> bool {
        other.counts().all(|(process, count)| count <= self.of(process))
    }

    /// The same, and more: the other happened before.
    pub fn is_after(&self, other: &Self) -> bool {
        self != other && self.covers(other)
    }

    /// How many events it knows in all.
    pub fn total(&self) -> u32 {
        self.0.iter().sum()
    }

    /// The processes up to the last one of which it knows anything, each with its count.
    pub fn counts(&self) -> impl Iterator<Item = (ProcessId, u32)> {
        (0..).map(ProcessId).zip(self.0.iter().copied())
    }

    /// Its size on the wire.
    pub fn bytes(&self) -> usize {
        4 * self.0.len()
    }

    /// As `[2 0 1]`, with at least so many numbers.
    pub fn text(&self, processes: u16) -> String {
        let ids = (0..).map(ProcessId).take(self.0.len().max(usize::from(processes)));
        format!("[{}]", ids.map(|id| self.of(id).to_string()).collect::<Vec<_>>().join(" "))
    }
}

/// A hybrid logical clock (Kulkarni et al. 2014, Figure 5).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Hybrid {
    /// `l`: the highest physical time that was heard of, in milliseconds.
    pub time: u64,
    /// `c`: orders the events of one such time.
    pub count: u32,
}

impl Hybrid {
    /// The stamp of the next event, at that physical time in milliseconds. On a receipt, `self` is the greater of the
    /// process's clock and the message's, which comes to the paper's four cases.
    #[must_use]
    pub fn next(self, physical: u64) -> Self {
        if physical > self.time { Self { time: physical, count: 0 } } else { Self { count: self.count + 1, ..self } }
    }
}

impl fmt::Display for Hybrid {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}+{}", self.time, self.count)
    }
}

/// What each process has issued, numbered from 1 without a gap.
#[derive(Clone, Debug, Hash)]
pub struct ByOrigin<T> {
    lists: Vec<Chunks<T>>,
    counts: VectorClock,
}

impl<T> Default for ByOrigin<T> {
    fn default() -> Self {
        Self { lists: Vec::new(), counts: VectorClock::default() }
    }
}

impl<T: Clone> ByOrigin<T> {
    /// Keeps an item under its number, unless that would leave a gap.
    pub fn put(&mut self, origin: ProcessId, number: u32, item: T) {
        self.lists.resize(self.lists.len().max(origin.index() + 1), Chunks::default());
        let list = &mut self.lists[origin.index()];
        if number == self.counts.of(origin) + 1 {
            list.push(item);
            self.counts.tick(origin);
        } else if let Some(kept) = number.checked_sub(1).and_then(|place| list.get_mut(place as usize)) {
            *kept = item;
        }
    }

    /// An item by its number.
    pub fn get(&self, origin: ProcessId, number: u32) -> Option<&T> {
        self.lists.get(origin.index())?.get(number.checked_sub(1)? as usize)
    }

    /// How many it has of each.
    pub fn counts(&self) -> &VectorClock {
        &self.counts
    }

    /// What the second clock knows and the first does not: at most so many of each origin.
    pub fn between(&self, from: &VectorClock, to: &VectorClock, most: usize) -> Vec<T> {
        let mut items = Vec::new();
        for (origin, last) in to.counts() {
            items
                .extend((from.of(origin) + 1..=last).take(most).filter_map(|number| self.get(origin, number)).cloned());
        }
        items
    }
}
