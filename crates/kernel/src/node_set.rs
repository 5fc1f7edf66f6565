//! [`NodeSet`]: who has voted, answered or accepted.

use crate::ProcessId;
use core::ops::{BitAnd, BitOr, BitOrAssign, Sub};

/// A set of nodes of a cluster, which has at most [`NodeSet::MOST`]; more are a crowd. It is one word, so that messages
/// and states that hold one are copied, and it is hashed as that word.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeSet(u64);

impl NodeSet {
    /// How many nodes a cluster may have.
    pub const MOST: u16 = 64;
    /// Nobody.
    pub const EMPTY: Self = Self(0);
    /// Everybody that there can be.
    pub const ALL: Self = Self(u64::MAX);

    /// One node; one of a crowd is a mistake of the protocol.
    #[inline]
    pub fn of(node: ProcessId) -> Self {
        assert!(node.0 < Self::MOST, "a set of nodes is for a cluster, not for a crowd");
        Self(1 << node.0)
    }

    /// The nodes with lower numbers than that one.
    pub fn below(node: ProcessId) -> Self {
        Self(Self::of(node).0 - 1)
    }

    /// Adds a node.
    #[inline]
    pub fn insert(&mut self, node: ProcessId) {
        *self = self.with(node);
    }

    /// Takes a node out.
    pub fn remove(&mut self, node: ProcessId) {
        *self = self.without(node);
    }

    /// The same with a node.
    #[must_use]
    pub fn with(self, node: ProcessId) -> Self {
        self | Self::of(node)
    }

    /// The same without a node.
    #[must_use]
    pub fn without(self, node: ProcessId) -> Self {
        self - Self::of(node)
    }

    /// Whether a process is in it.
    #[inline]
    pub fn contains(self, process: ProcessId) -> bool {
        process.0 < Self::MOST && self.0 >> process.0 & 1 == 1
    }

    /// How many are in it.
    pub fn count(self) -> u16 {
        u16::try_from(self.0.count_ones()).unwrap_or(Self::MOST)
    }

    /// Whether nobody is.
    pub fn is_empty(self) -> bool {
        self == Self::EMPTY
    }

    /// Its nodes, in order.
    pub fn nodes(self) -> impl Iterator<Item = ProcessId> {
        (0..Self::MOST)
            .take_while(move |node| self.0 >> node != 0)
            .map(ProcessId)
            .filter(move |node| self.contains(*node))
    }

    /// The same as a list.
    pub fn to_vec(self) -> Vec<ProcessId> {
        self.nodes().collect()
    }
}

impl FromIterator<ProcessId> for NodeSet {
    fn from_iter<I: IntoIterator<Item = ProcessId>>(nodes: I) -> Self {
        nodes.into_iter().fold(Self::EMPTY, Self::with)
    }
}

impl BitOr for NodeSet {
    type Output = Self;

    fn bitor(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }
}

impl BitAnd for NodeSet {
    type Output = Self;

    fn bitand(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }
}

impl Sub for NodeSet {
    type Output = Self;

    fn sub(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }
}

impl BitOrAssign for NodeSet {
    fn bitor_assign(&mut self, other: Self) {
        self.0 |= other.0;
    }
}

#[cfg(test)]
mod tests {
    use super::{NodeSet, ProcessId};

    #[test]
    fn no_node_is_taken_for_another() {
        let nodes = [0, 16, 32, 63].map(ProcessId);
        let set = NodeSet::from_iter(nodes);
        assert_eq!((set.count(), set.to_vec()), (4, nodes.to_vec()));
        assert!(!set.contains(ProcessId(48)) && !set.contains(ProcessId(64)));
        assert_eq!((set - NodeSet::below(nodes[2])).to_vec(), nodes[2..]);
        assert_eq!((set.without(nodes[0]) & NodeSet::below(nodes[2])).to_vec(), [nodes[1]]);
    }
}
