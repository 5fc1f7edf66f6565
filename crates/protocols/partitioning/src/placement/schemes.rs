//! The six schemes that map keys to servers.

use super::{Config, Cx, Scheme};
use consistory_kernel::{NodeSet, ProcessId, trace};
use consistory_protocol_api::blocks::control_nodes::MASTER;
use consistory_protocol_api::blocks::hashing::{HashRing, hash_of, load_bound};
use consistory_protocol_api::blocks::numbers::index;

/// The size of the Maglev lookup table: a prime greater than 100 times the maximum number of servers.
pub(super) const MAGLEV_TABLE_SIZE: usize = 6_421;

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

impl Owners {
    /// Takes the first `replicas` distinct servers from a preference list.
    fn take(replicas: usize, preferences: impl Iterator<Item = ProcessId>) -> Self {
        let mut owners = Self { first: MASTER, all: NodeSet::EMPTY };
        for server in preferences {
            if owners.all.is_empty() {
                owners.first = server;
            }
            owners.all.insert(server);
            if usize::from(owners.all.count()) == replicas {
                break;
            }
        }
        owners
    }
}

impl Layout {
    pub(super) fn new(config: &Config, members: NodeSet) -> Self {
        Self { members, scheme: config.scheme, points: config.virtual_nodes(), replicas: config.replicas }
    }

    /// Returns the owners of every key.
    pub(super) fn owners(self, config: &Config) -> Vec<Owners> {
        let members = self.members.to_vec();
        let replicas = members.len().min(self.replicas as usize);
        let hashes = (0..config.keys).map(|key| config.hash(key));
        let ring = || config.ring(&members, self.points);
        // Rendezvous hashing adds the further replicas, because it moves none between the servers that stay.
        let starting_with = |first: ProcessId, hash: u64| {
            let mut all = NodeSet::single(first);
            for _ in 1..replicas {
                all.insert(highest_score(self.members - all, hash));
            }
            Owners { first, all }
        };
        match self.scheme {
            Scheme::Modulo => hashes
                .map(|hash| Owners::take(replicas, members.iter().copied().cycle().skip(index(hash, members.len()))))
                .collect(),
            Scheme::Ring => {
                let ring = ring();
                hashes.map(|hash| Owners::take(replicas, ring.successors(config.position(hash)))).collect()
            }
            Scheme::Rendezvous => hashes.map(|hash| starting_with(highest_score(self.members, hash), hash)).collect(),
            Scheme::Jump => hashes.map(|hash| starting_with(members[jump(hash, members.len())], hash)).collect(),
            Scheme::Maglev => {
                let permutation = |id: &ProcessId| {
                    let [offset, skip] = [0, 1].map(|which| hash_of(config.salt, id.0.into(), which));
                    (index(offset, MAGLEV_TABLE_SIZE), 1 + index(skip, MAGLEV_TABLE_SIZE - 1))
                };
                let table = maglev(members.iter().map(permutation).collect(), MAGLEV_TABLE_SIZE);
                hashes.map(|hash| starting_with(members[table[index(hash, MAGLEV_TABLE_SIZE)]], hash)).collect()
            }
            Scheme::BoundedLoads => {
                bounded_loads(&ring(), &members, replicas, hashes.map(|hash| config.position(hash)))
            }
        }
    }

    /// Passes the marker of the scheme's pseudocode. [`Self::owners`] cannot, because it also runs outside a step.
    pub(super) fn trace_scheme(self, cx: &Cx<'_>) {
        let count = self.members.count();
        match self.scheme {
            Scheme::Modulo => trace!(cx, "modulo", count),
            Scheme::Ring => trace!(cx, "ring", count, self.points),
            Scheme::Rendezvous => trace!(cx, "rendezvous", count),
            Scheme::Jump => trace!(cx, "jump", count),
            Scheme::Maglev => trace!(cx, "maglev", count, MAGLEV_TABLE_SIZE),
            Scheme::BoundedLoads => trace!(cx, "bounded-loads", count),
        }
    }

    /// Returns the number of replicas that move when the membership changes from `before`, and the maximum number on
    /// one server.
    pub(super) fn compare(self, config: &Config, before: NodeSet) -> [u64; 2] {
        let old = Self { members: before, ..self }.owners(config);
        let new = self.owners(config);
        let fullest = self.members.nodes().map(|id| new.iter().filter(|owners| owners.all.contains(id)).count()).max();
        let moved = old.iter().zip(&new).map(|(old, new)| u64::from((new.all - old.all).count())).sum();
        [moved, fullest.unwrap_or(0) as u64]
    }
}

/// Rendezvous hashing (Thaler and Ravishankar 1998).
fn highest_score(servers: NodeSet, hash: u64) -> ProcessId {
    servers.nodes().max_by_key(|id| score(hash, *id)).expect("there is a server for each replica")
}

/// Returns a server's score for a key in rendezvous hashing.
pub(super) fn score(hash: u64, server: ProcessId) -> u64 {
    hash_of(hash, server.0.into(), 0)
}

/// Consistent hashing with bounded loads (Mirrokni et al. 2018), where the bound counts every replica.
///
/// The replicas of a key need distinct servers, so filling too many servers early would leave the last keys without
/// room. The remaining keys fit as long as the servers' room, counting at most one replica of each key, suffices.
fn bounded_loads(
    ring: &HashRing,
    members: &[ProcessId],
    replicas: usize,
    positions: impl ExactSizeIterator<Item = u32>,
) -> Vec<Owners> {
    let keys = positions.len();
    let mut room = [load_bound(keys * replicas, members.len()); NodeSet::CAPACITY as usize];
    let place = |(later_keys, position): (usize, u32)| {
        let usable_room: usize = members.iter().map(|id| room[id.index()].min(later_keys)).sum();
        let mut slack = usable_room - later_keys * replicas;
        let mut seen = NodeSet::EMPTY;
        let reserve = |id: &ProcessId| {
            let room = &mut room[id.index()];
            let cost = usize::from(*room <= later_keys);
            let fits = !seen.contains(*id) && *room > 0 && cost <= slack;
            seen.insert(*id);
            if fits {
                *room -= 1;
                slack -= cost;
            }
            fits
        };
        Owners::take(replicas, ring.successors(position).filter(reserve))
    };
    (0..keys).rev().zip(positions).map(place).collect()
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
