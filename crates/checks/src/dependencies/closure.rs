//! Deduces version order constraints in bulk, from the transitive closure of a window of the topological order.

use super::timeline::Timeline;
use super::versions::{Trouble, Versions};
use crate::bits::Bits;
use std::collections::BTreeMap;
use std::ops::Range;

/// The successors and predecessors of each node in a window, by position in the window.
struct Closure {
    after: Vec<Bits>,
    before: Vec<Bits>,
}

impl Closure {
    fn of(part: &[u32], start: u32, timeline: &Timeline<'_, '_, '_>) -> Self {
        let count = part.len();
        let mut after = vec![Bits::new(count); count];
        let mut before = after.clone();
        let place = |node: u32| (timeline.place(node) - start) as usize;
        let next = |place: &usize| *place < count;
        for at in (0..count).rev() {
            let (earlier, later) = after.split_at_mut(at + 1);
            for to in timeline.after(part[at]).map(place).filter(next) {
                earlier[at].insert(to);
                earlier[at].unite(&later[to - at - 1]);
            }
        }
        for at in 0..count {
            let (earlier, later) = before.split_at_mut(at + 1);
            for to in timeline.after(part[at]).map(place).filter(next) {
                later[to - at - 1].insert(at);
                later[to - at - 1].unite(&earlier[at]);
            }
        }
        Self { after, before }
    }
}

/// Returns the version pairs in a window whose order is forced because the alternative would close a cycle. A write
/// that precedes a read also precedes the version it read; a write that follows that version also follows the read.
pub(super) fn implied(
    places: Range<u32>,
    timeline: &Timeline<'_, '_, '_>,
    versions: &Versions<'_, '_>,
) -> Vec<(u32, u32, Trouble)> {
    let order = timeline.order();
    let part = &order[places.start as usize..places.end as usize];
    let closure = Closure::of(part, places.start, timeline);
    let place = |node: u32| {
        let place = timeline.place(node);
        places.contains(&place).then(|| (place - places.start) as usize)
    };
    // For each key, the positions at which its versions were written.
    let mut writes: BTreeMap<u32, Vec<(usize, u32)>> = BTreeMap::new();
    for (at, node) in part.iter().enumerate() {
        for version in versions.written_at(*node) {
            writes.entry(versions.key(*version)).or_default().push((at, *version));
        }
    }
    let mut implied = Vec::new();
    for of_key in writes.values() {
        let all = Bits::of(part.len(), of_key.iter().map(|(at, _)| *at));
        let version_at = |at: usize| of_key.binary_search_by_key(&at, |(at, _)| *at).map(|place| of_key[place].1);
        for (written, version) in of_key {
            let Some(begun) = place(versions.begun(*version)) else { continue };
            for reader in versions.readers(*version) {
                let Some(read) = place(versions.read_at(*reader)) else { continue };
                let others = |at: &usize| at != written && *at != read;
                let earlier = closure.before[read].beyond(&closure.before[begun], &all).filter(others);
                let later = closure.after[begun].beyond(&closure.after[read], &all).filter(others);
                // By transitivity, only the last of the earlier writes and the first of the later ones are needed.
                let earlier: Vec<usize> = earlier.collect();
                let last = outermost(earlier.into_iter().rev(), &closure.before);
                let first = outermost(later, &closure.after);
                let others = last.into_iter().chain(first);
                let others = others.filter_map(|other| version_at(other).ok());
                implied.extend(others.map(|other| (*version, other, Trouble::Late(*reader))));
            }
        }
    }
    implied
}

/// Returns the `nodes` that no earlier chosen node covers.
fn outermost(nodes: impl Iterator<Item = usize>, covers: &[Bits]) -> Vec<usize> {
    let mut chosen: Vec<usize> = Vec::new();
    for node in nodes {
        if !chosen.iter().any(|other| covers[*other].has(node)) {
            chosen.push(node);
        }
    }
    chosen
}
