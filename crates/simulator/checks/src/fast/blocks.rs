//! Linearizability and sequential consistency of one register with unique values.
//!
//! In any valid order, a write and the reads of its value form a contiguous block. A successful compare-and-set joins
//! the block it read to the block it wrote. Ordering the operations thus reduces to ordering the blocks. Gibbons and
//! Korach (1997) show that two blocks cannot be linearized if each has an operation that completed before one in the
//! other began, and that a linearization exists if there is no such pair.

use super::Conflict;
use super::register::{Observed, Register};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// Entries grouped into blocks. Each block runs in phases: a write, its reads, the compare-and-set that overwrote it,
/// and so on.
struct Blocks {
    /// The entries of each block, in order. Block 0 belongs to the initial value.
    members: Vec<Vec<usize>>,
    /// The block of each entry.
    block: Vec<usize>,
    /// The phase of each entry. No entry may precede one of an earlier phase in its block.
    phase: Vec<usize>,
}

impl Blocks {
    fn new(register: &Register) -> Result<Self, Conflict> {
        let count = register.entries.len();
        // Indexed by the write that was read. The last index stands for the initial value.
        let mut readers: Vec<Vec<usize>> = vec![Vec::new(); count + 1];
        let mut replaced_by: Vec<Option<usize>> = vec![None; count + 1];
        for (index, entry) in register.entries.iter().enumerate() {
            let holder = match entry.found {
                Observed::Nothing => continue,
                Observed::Unwritten => return Err(vec![index]),
                Observed::Initial => count,
                Observed::Written(writer) => writer,
            };
            if !entry.writes {
                readers[holder].push(index);
            } else if let Some(other) = replaced_by[holder].replace(index) {
                return Err(vec![other, index]);
            }
        }
        let starts = (0..count).filter(|index| {
            let entry = &register.entries[*index];
            entry.writes && entry.found == Observed::Nothing
        });
        let mut all = Self { members: Vec::new(), block: vec![usize::MAX; count], phase: vec![0; count] };
        for start in [count].into_iter().chain(starts) {
            let (mut members, mut holder, mut phase) = (Vec::new(), Some(start), 0);
            while let Some(writer) = holder {
                let phases = [if writer == count { &[][..] } else { &[writer][..] }, &readers[writer]];
                for index in phases.into_iter().flat_map(|members| members.iter()) {
                    phase += usize::from(*index == writer);
                    (all.block[*index], all.phase[*index]) =
                        (all.members.len(), 2 * phase + usize::from(*index != writer));
                    members.push(*index);
                }
                holder = replaced_by[writer];
            }
            all.members.push(members);
        }
        // A cycle of compare-and-sets belongs to no block.
        match all.block.iter().position(|block| *block == usize::MAX) {
            None => Ok(all),
            Some(lost) => Err(chain(register, lost)),
        }
    }
}

/// Returns an entry and the chain of writes that it transitively read from.
fn chain(register: &Register, from: usize) -> Vec<usize> {
    let mut seen = vec![false; register.entries.len()];
    let (mut chain, mut next) = (Vec::new(), Some(from));
    while let Some(index) = next.filter(|index| !std::mem::replace(&mut seen[*index], true)) {
        chain.push(index);
        next = if let Observed::Written(writer) = register.entries[index].found { Some(writer) } else { None };
    }
    chain
}

/// The earliest completion and the latest invocation in a block, each with its entry.
#[derive(Clone, Copy)]
struct Zone {
    ended: (i64, Option<usize>),
    began: (i64, Option<usize>),
}

/// Returns a linearization, or conflicting entries.
pub(super) fn linearizable(register: &Register) -> Result<Vec<usize>, Conflict> {
    let all = Blocks::new(register)?;
    let entries = &register.entries;
    let mut zones = Vec::with_capacity(all.members.len());
    for (number, members) in all.members.iter().enumerate() {
        // The initial value precedes every operation.
        let nothing = if number == 0 { (-1, None) } else { (i64::MAX, None) };
        let mut zone = Zone { ended: nothing, began: (-1, None) };
        let (mut earlier, mut phase) = (zone.began, 0);
        for index in members {
            if all.phase[*index] != phase {
                (earlier, phase) = (zone.began, all.phase[*index]);
            }
            let (since, until) = (i64::from(entries[*index].since), i64::from(entries[*index].until));
            if until < earlier.0 {
                return Err(earlier.1.into_iter().chain([*index]).collect());
            }
            zone.ended = zone.ended.min((until, Some(*index)));
            zone.began = zone.began.max((since, Some(*index)));
        }
        zones.push(zone);
    }
    let mut order: Vec<usize> = (0..zones.len()).collect();
    order.sort_by_cached_key(|block| zones[*block].ended);
    // For each prefix of the blocks, the two with the latest invocations.
    let mut latest: Vec<[Option<usize>; 2]> = Vec::with_capacity(order.len() + 1);
    latest.push([None, None]);
    for block in &order {
        let [first, second] = latest[latest.len() - 1];
        let is_later = |other: Option<usize>| other.is_none_or(|other| zones[*block].began > zones[other].began);
        latest.push(match (is_later(first), is_later(second)) {
            (true, _) => [Some(*block), first],
            (false, true) => [first, Some(*block)],
            (false, false) => [first, second],
        });
    }
    for (block, zone) in zones.iter().enumerate() {
        let ended_before = order.partition_point(|other| zones[*other].ended.0 < zone.began.0);
        let other = latest[ended_before].into_iter().flatten().find(|other| *other != block);
        if let Some(other) = other.map(|other| zones[other]).filter(|other| zone.ended.0 < other.began.0) {
            let ends = [zone.ended, zone.began, other.ended, other.began];
            return Err(ends.into_iter().filter_map(|(_, index)| index).collect());
        }
    }
    order.sort_by_cached_key(|block| zones[*block].ended.0.min(zones[*block].began.0));
    Ok(order.into_iter().flat_map(|block| all.members[block].iter().copied()).collect())
}

/// Returns a total order that preserves program order, or conflicting entries.
pub(super) fn sequential(register: &Register) -> Result<Vec<usize>, Conflict> {
    let all = Blocks::new(register)?;
    let count = all.members.len();
    let mut after: Vec<Vec<usize>> = vec![Vec::new(); count];
    let mut before: Vec<Vec<(usize, usize)>> = vec![Vec::new(); count];
    for (first, second) in register.program_order() {
        let (from, to) = (all.block[first], all.block[second]);
        if from != to {
            after[from].push(to);
            before[to].push((first, second));
        } else if all.phase[first] > all.phase[second] {
            return Err([chain(register, first), chain(register, second)].concat());
        }
    }
    if let Some((first, second)) = before[0].first() {
        // It read the initial value after another value.
        return Err(vec![*first, *second]);
    }
    let mut waits_for: Vec<usize> = before.iter().map(Vec::len).collect();
    // Break ties by invocation order, which is easiest to read.
    let key = |block: usize| Reverse((if block == 0 { None } else { all.members[block].iter().min().copied() }, block));
    let mut ready: BinaryHeap<_> = (0..count).filter(|block| waits_for[*block] == 0).map(key).collect();
    let mut order = Vec::with_capacity(register.entries.len());
    while let Some(Reverse((_, block))) = ready.pop() {
        order.extend(all.members[block].iter().copied());
        for next in &after[block] {
            waits_for[*next] -= 1;
            if waits_for[*next] == 0 {
                ready.push(key(*next));
            }
        }
    }
    match (0..count).find(|block| waits_for[*block] > 0) {
        None => Ok(order),
        Some(stuck) => Err(cycle(&all, &before, &waits_for, stuck)),
    }
}

/// Follows predecessors from the block `stuck` until one repeats, and returns the entries that form that cycle.
fn cycle(all: &Blocks, before: &[Vec<(usize, usize)>], waits_for: &[usize], stuck: usize) -> Conflict {
    let mut at = vec![usize::MAX; before.len()];
    let (mut path, mut block) = (Vec::new(), stuck);
    while at[block] == usize::MAX {
        at[block] = path.len();
        let waits = |(first, _): &&(usize, usize)| waits_for[all.block[*first]] > 0;
        let Some(pair) = before[block].iter().find(waits) else { break };
        path.push(*pair);
        block = all.block[pair.0];
    }
    path.drain(..at[block].min(path.len()));
    path.into_iter().flat_map(|(first, second)| [first, second]).collect()
}
