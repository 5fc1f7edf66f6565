//! An axis on which every message has the room of a round and every state that of its name, and long waits are shortened.

use super::past::{Moment, Past};
use consistory_kernel::{Map, Time};
use consistory_scene::diagram::Lanes;
use core::ops::Range;

/// A time without events is a wait if it is longer than this many message delays.
const WAIT_DELAYS: Time = 2;
/// The length of a round, and that which the name of a state or a wait needs.
const ROUND: u64 = Lanes::ROUND as u64;
const NAME_LENGTH: u64 = ROUND * 8 / 5;
/// The room after the present for the name of a state that has just begun.
const AHEAD: u64 = ROUND * 17 / 10;

/// The position of each moment at which something is drawn.
pub(super) struct Axis {
    positions: Map<Moment, u64>,
    /// The median delay of the messages.
    delay: Time,
}

impl Axis {
    /// The rounds from `wide_from` on have twice the room.
    pub(super) fn new(past: &Past, wide_from: Option<Moment>) -> Self {
        let room = |sent| if wide_from.is_some_and(|from| from <= sent) { 2 * ROUND } else { ROUND };
        let messages = past.transfers.iter().map(|own| (own.origin.at..own.end, room(own.origin.at)));
        let mut delays: Vec<Time> = messages.clone().map(|(during, _)| duration(&during)).collect();
        delays.sort_unstable();
        let delay = delays.get(delays.len() / 2).map_or(1, |median| (*median).max(1));
        // For each moment, the start and the least length of every message and state that ends at it.
        let changes = past.changes.values().flatten();
        let mut starts: Map<Moment, Vec<(Moment, u64)>> = changes.map(|change| (change.at, Vec::new())).collect();
        let states = past.changes.values().flat_map(|changes| changes.windows(2));
        let states = states.map(|pair| (pair[0].at..pair[1].at, NAME_LENGTH));
        for (during, least) in messages.chain(states) {
            starts.entry(during.start).or_default();
            starts.entry(during.end).or_default().push((during.start, least));
        }
        // A partition begins and ends between the messages that it does not stop and those that it does.
        let ends = past.partitions.iter().flat_map(|partition| [Some(partition.start), partition.end]).flatten();
        for moment in ends.map(|(step, _)| past.moment(step)).filter(|moment| *moment > Moment::default()) {
            starts.entry(moment).or_default();
        }
        let mut axis = Self { positions: Map::new(), delay };
        for (moment, starts) in starts {
            let position = starts.iter().map(|(start, least)| axis.at(*start) + least).fold(axis.at(moment), u64::max);
            axis.positions.insert(moment, position);
        }
        axis
    }

    /// Returns the position of any moment.
    pub(super) fn at(&self, moment: Moment) -> u64 {
        let Some((&last, &start)) = self.positions.range(..=moment).next_back() else { return 0 };
        let elapsed = duration(&(last..moment));
        start
            + match self.positions.range(moment..).next() {
                Some((&next, &end)) => elapsed.saturating_mul(end - start) / duration(&(last..next)).max(1),
                None => (elapsed.saturating_mul(ROUND / 2) / self.delay).min(NAME_LENGTH),
            }
    }

    /// Returns the position up to which the axis must be in view.
    pub(super) fn end(&self, now: Moment) -> u64 {
        let last = self.positions.values().next_back().copied().unwrap_or(0);
        last.max(self.at(now).min(last) + AHEAD)
    }

    /// Returns the intervals between consecutive moments until `now` or later, with consecutive waits as one.
    pub(super) fn gaps(&self, now: Moment) -> Vec<Range<Moment>> {
        let mut gaps: Vec<Range<Moment>> = Vec::new();
        let ends = self.positions.keys().skip(1).chain([&now]);
        for (start, end) in self.positions.keys().zip(ends).filter(|(start, end)| start < end) {
            match gaps.last_mut() {
                Some(last) if self.is_wait(last) && self.is_wait(&(*start..*end)) => last.end = *end,
                _ => gaps.push(*start..*end),
            }
        }
        gaps
    }

    pub(super) fn is_wait(&self, gap: &Range<Moment>) -> bool {
        duration(gap) > self.delay.saturating_mul(WAIT_DELAYS)
    }
}

pub(super) fn duration(during: &Range<Moment>) -> Time {
    during.end.time.saturating_sub(during.start.time)
}
