//! Process names, which are derived from the nodes' roles.

use consistory_kernel::ProcessId;

/// Consecutive nodes that have the same role and name prefix.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Group {
    prefix: &'static str,
    count: u16,
    /// The number of the first node, if they are numbered.
    first: Option<u16>,
}

impl Group {
    /// Creates a group of one node, whose name has no number: `tm`.
    pub const fn single(prefix: &'static str) -> Self {
        Self { prefix, count: 1, first: None }
    }

    /// Creates a group of `count` nodes, numbered from 1: `rm1`, `rm2`, ….
    pub const fn numbered(prefix: &'static str, count: u16) -> Self {
        Self { prefix, count, first: Some(1) }
    }

    /// Creates a group of `count` nodes, numbered from 0: `n0`, `n1`, ….
    pub const fn zero_based(prefix: &'static str, count: u16) -> Self {
        Self { prefix, count, first: Some(0) }
    }
}

/// The names of a run's processes, as used in scenarios and the UI. Nodes are named by role; clients are `c1`, `c2`, ….
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Names {
    /// In order of node id.
    groups: [Group; Self::GROUPS],
}

impl Names {
    /// The maximum number of groups.
    pub(crate) const GROUPS: usize = 5;

    /// Returns the names of nodes that all have the same role: `n1`, `n2`, ….
    pub const fn plain(nodes: u16) -> Self {
        let none = Group::numbered("", 0);
        Self { groups: [Group::numbered("n", nodes), none, none, none, none] }
    }

    /// Returns the names of nodes with several roles. `groups` are in order of node id.
    pub fn from_groups(groups: &[Group]) -> Self {
        assert!(groups.len() <= Self::GROUPS, "nodes have at most {} roles", Self::GROUPS);
        let mut names = Self::default();
        names.groups[..groups.len()].copy_from_slice(groups);
        names
    }

    /// Returns the number of nodes.
    pub fn nodes(&self) -> u16 {
        self.groups.iter().map(|group| group.count).sum()
    }

    /// Returns the name of a process.
    pub fn name(&self, id: ProcessId) -> String {
        let mut number = id.0;
        for group in &self.groups {
            if number < group.count {
                let suffix = group.first.map_or(String::new(), |first| (number + first).to_string());
                return [group.prefix, &suffix].concat();
            }
            number -= group.count;
        }
        format!("c{}", number + 1)
    }

    /// Returns the process with this name, in a run with `clients` clients.
    pub fn parse(&self, clients: u16, name: &str) -> Option<ProcessId> {
        let mut first = 0;
        for group in self.groups {
            match name.strip_prefix(group.prefix).filter(|_| group.count > 0) {
                Some("") if group.first.is_none() => return Some(ProcessId(first)),
                Some(number) if let Some(base) = group.first => {
                    if let Some(index) = ordinal(number, base).filter(|index| *index < group.count) {
                        return Some(ProcessId(first + index));
                    }
                }
                Some(_) | None => {}
            }
            first += group.count;
        }
        let client = ordinal(name.strip_prefix('c')?, 1).filter(|index| *index < clients)?;
        Some(ProcessId(first + client))
    }

    /// Returns the number of nodes in each row of the cluster view, from the top. A single row is drawn as a ring.
    pub fn rows(&self) -> Vec<u16> {
        self.groups.iter().map(|group| group.count).filter(|count| *count > 0).collect()
    }
}

/// Parses a number that counts from `base` into an index. Rejects a sign and leading zeros.
fn ordinal(number: &str, base: u16) -> Option<u16> {
    let is_canonical = number == "0" || !number.starts_with(['0', '+']);
    number.parse::<u16>().ok().filter(|_| is_canonical)?.checked_sub(base)
}

/// Returns the name of a process in a protocol whose nodes all have the same role.
pub fn process_name(nodes: u16, id: ProcessId) -> String {
    Names::plain(nodes).name(id)
}

/// Parses a process name in a protocol whose nodes all have the same role.
pub fn parse_process(nodes: u16, clients: u16, name: &str) -> Option<ProcessId> {
    Names::plain(nodes).parse(clients, name)
}

#[cfg(test)]
mod tests {
    use super::{Group, Names};
    use consistory_kernel::ProcessId;

    #[test]
    fn names_round_trip() {
        let roles = Names::from_groups(&[Group::single("tm"), Group::numbered("rm", 2), Group::numbered("a", 3)]);
        let all: Vec<String> = (0..8).map(|id| roles.name(ProcessId(id))).collect();
        assert_eq!(all, ["tm", "rm1", "rm2", "a1", "a2", "a3", "c1", "c2"]);
        for (id, name) in (0..).map(ProcessId).zip(&all) {
            assert_eq!(roles.parse(2, name), Some(id), "{name}");
        }
        for name in ["", "tm1", "rm", "rm0", "rm3", "rm01", "rm+1", "a4", "c3", "n1", "x"] {
            assert_eq!(roles.parse(2, name), None, "{name}");
        }
        assert_eq!(roles.rows(), [1, 2, 3]);
        assert_eq!(Names::plain(3).rows(), [3]);
    }
}
