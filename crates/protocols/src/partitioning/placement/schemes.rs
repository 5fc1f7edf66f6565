//! The six schemes that map keys to servers.

use super::{Config, Scheme};
use crate::blocks::control_nodes::MASTER;
use crate::blocks::hashing::{HashRing, hash_of, load_bound};
use crate::blocks::numbers::{index, saturating_u32};
use consistory_kernel::{NodeSet, ProcessId};

/// The size of the Maglev lookup table: a prime greater than 100 times the maximum number of servers.
const MAGLEV_TABLE_SIZE: usize = 6_421;

/// The inputs that determine key placement. There is at least one member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Layout {
    pub(super) members: NodeSet,
    pub(super) scheme: Scheme,
    pub(super) points: u32,
    pub(super) replicas: u32,
}

/// The servers that store a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Owners {
    pub(super) first: ProcessId,
    pub(super) all: NodeSet,
}

pub(super) fn hash(config: &Config, key: u32) -> u64 {
    if config.hashed { hash_of(!config.salt, key.into(), 0) } else { u64::from(key) + 1 }
}

impl Layout {
    pub(super) fn new(config: &Config, members: NodeSet) -> Self {
        Self { members, scheme: config.scheme, points: config.points, replicas: config.replicas }
    }

    /// Returns the owners of every key. Additional replicas go to the next servers on the ring, the next highest
    /// rendezvous scores, or otherwise the next server ids.
    pub(super) fn owners(self, config: &Config) -> Vec<Owners> {
        let members = self.members.to_vec();
        let replicas = members.len().min(self.replicas as usize);
        let is_ring = matches!(self.scheme, Scheme::Ring | Scheme::BoundedLoads);
        let circle = HashRing::new(config.salt, &members, if is_ring { self.points } else { 0 });
        let table = if self.scheme == Scheme::Maglev {
            let permutations = |id: &ProcessId| {
                (
                    index(hash_of(config.salt, id.0.into(), 0), MAGLEV_TABLE_SIZE),
                    1 + index(hash_of(config.salt, id.0.into(), 1), MAGLEV_TABLE_SIZE - 1),
                )
            };
            maglev(members.iter().map(permutations).collect(), MAGLEV_TABLE_SIZE)
        } else {
            Vec::new()
        };
        let limit =
            if self.scheme == Scheme::Ring { usize::MAX } else { load_bound(config.keys as usize, members.len()) };
        let mut loads = [0; NodeSet::CAPACITY as usize];
        let owners_of = |key| {
            let hash = hash(config, key);
            let mut owners = Owners { first: MASTER, all: NodeSet::EMPTY };
            for copy in 0..replicas {
                let is_new = |id: &ProcessId| !owners.all.contains(*id);
                let by_number = |first: usize| Some(members[(first + copy) % members.len()]);
                let next = match self.scheme {
                    Scheme::Modulo => by_number(index(hash, members.len())),
                    Scheme::Jump => by_number(jump(hash, members.len())),
                    Scheme::Maglev => by_number(table[index(hash, MAGLEV_TABLE_SIZE)]),
                    Scheme::Rendezvous => {
                        members.iter().copied().filter(is_new).max_by_key(|id| hash_of(hash, id.0.into(), 0))
                    }
                    Scheme::Ring | Scheme::BoundedLoads => circle
                        .successors(saturating_u32(hash >> 32))
                        .filter(is_new)
                        .find(|id| copy > 0 || loads[id.index()] < limit),
                }
                .unwrap_or(members[0]);
                if copy == 0 {
                    owners.first = next;
                    loads[next.index()] += 1;
                }
                owners.all.insert(next);
            }
            owners
        };
        (0..config.keys).map(owners_of).collect()
    }

    /// Returns the number of replicas that move when the membership changes from `before`, and the maximum number on
    /// one server.
    pub(super) fn compare(self, config: &Config, before: NodeSet) -> [u64; 2] {
        let (old, new) = (Self { members: before, ..self }.owners(config), self.owners(config));
        let fullest = self.members.nodes().map(|id| new.iter().filter(|owners| owners.all.contains(id)).count()).max();
        [
            old.iter().zip(&new).map(|(old, new)| u64::from((new.all - old.all).count())).sum(),
            fullest.unwrap_or(0) as u64,
        ]
    }
}

/// Jump consistent hash (Lamping and Veach 2014). The key seeds a generator that yields the next bucket it jumps to.
fn jump(mut key: u64, buckets: usize) -> usize {
    let mut bucket = 0;
    loop {
        key = key.wrapping_mul(2_862_933_555_777_941_757).wrapping_add(1);
        let next = ((bucket + 1) << 31) / ((key >> 33) + 1);
        if next >= buckets as u64 {
            return index(bucket, buckets);
        }
        bucket = next;
    }
}

/// Populates a Maglev table (Eisenbud et al. 2016). Servers take turns claiming the next free slot in the permutation
/// given by their `(offset, skip)`.
fn maglev(mut permutations: Vec<(usize, usize)>, size: usize) -> Vec<usize> {
    let mut table = vec![usize::MAX; size];
    for server in (0..permutations.len()).cycle().take(size) {
        let (slot, skip) = &mut permutations[server];
        while table[*slot] != usize::MAX {
            *slot += *skip;
            if *slot >= size {
                *slot -= size;
            }
        }
        table[*slot] = server;
    }
    table
}

#[cfg(test)]
mod tests {
    #[test]
    fn jump_hash_matches_the_published_buckets() {
        assert_eq!(
            (1..=19).map(|count| super::jump(1, count)).collect::<Vec<_>>(),
            [&[0; 6][..], &[6; 11], &[17; 2]].concat()
        );
    }

    /// Table 1 of the paper, before and after the second server is removed.
    #[test]
    fn maglev_fills_the_published_table() {
        assert_eq!(super::maglev(vec![(3, 4), (0, 2), (3, 1)], 7), [1, 0, 1, 0, 2, 2, 0]);
        assert_eq!(super::maglev(vec![(3, 4), (3, 1)], 7), [0, 0, 0, 0, 1, 1, 1]);
    }
}
