//! Shared code for protocols in which a master manages servers.

use crate::spec::{Group, Names};
use consistory_kernel::ProcessId;
use consistory_scene::{Placement, Plot};

/// The master, which is the first node.
pub const MASTER: ProcessId = ProcessId(0);

/// Returns every node except the master.
pub fn servers(nodes: u16) -> impl DoubleEndedIterator<Item = ProcessId> + ExactSizeIterator + Clone {
    (1..nodes).map(ProcessId)
}

/// Returns the names `m`, `n1`, `n2`, ….
pub(crate) fn names(nodes: u16) -> Names {
    Names::from_groups(&[Group::single("m"), Group::numbered("n", nodes - 1)])
}

/// Returns a layout with the control nodes in the top row and the servers in as many rows as they need.
pub(crate) fn rows(control_nodes: u16, nodes: u16) -> Placement {
    let count = nodes - control_nodes;
    let rows = count.div_ceil((2 * count).isqrt().max(5));
    Placement::Rows([control_nodes].into_iter().chain((0..rows).map(|row| (count + rows - 1 - row) / rows)).collect())
}

/// Parses the arguments of a command such as `speed n4 50%`: a server, and a whole percentage from 1 to 1,000.
pub fn parse_server_percent(names: Names, control_nodes: u16, server: &str, percent: &str) -> Option<(ProcessId, u32)> {
    let percent = percent.strip_suffix('%')?.parse().ok().filter(|percent| (1..=1_000).contains(percent));
    names.parse(0, server).filter(|id| id.0 >= control_nodes).zip(percent)
}

/// The master's failure detector: the number of ticks since it last heard from each server.
#[derive(Clone, Debug, Default, Hash)]
pub struct MissedHeartbeats(Vec<u8>);

impl MissedHeartbeats {
    /// The number of ticks after which a server is declared dead.
    pub const LIMIT: u8 = 4;

    /// Creates a detector that has just heard from every node.
    pub fn new(nodes: u16) -> Self {
        Self(vec![0; nodes.into()])
    }

    /// Records a heartbeat from a server.
    pub fn reset(&mut self, server: ProcessId) {
        self.0[server.index()] = 0;
    }

    /// Advances by one tick, and returns the servers that are newly declared dead.
    pub fn tick(&mut self) -> Vec<ProcessId> {
        for ticks in &mut self.0 {
            *ticks = ticks.saturating_add(1);
        }
        let servers = (0..).map(ProcessId).zip(&self.0).skip(1);
        servers.filter(|(_, ticks)| **ticks == Self::LIMIT).map(|(id, _)| id).collect()
    }

    /// Returns whether a server is declared dead.
    pub fn is_dead(&self, server: ProcessId) -> bool {
        self.0[server.index()] >= Self::LIMIT
    }
}

/// Labels one lane of a plot per server, and returns a function that gives the top and bottom of a server's lane.
pub fn lanes(plot: &mut Plot, nodes: u16) -> impl Fn(ProcessId) -> (u64, u64) + use<> {
    let height = Plot::SIDE / u64::from(nodes - 1);
    let top = move |id: ProcessId| u64::from(id.0 - 1) * height;
    let labelled = servers(nodes).step_by((nodes - 1).div_ceil(8).into());
    plot.rows = labelled.map(|id| (top(id) + height / 2, crate::blocks::cards::process_text(id))).collect();
    move |id| (top(id) + height / 5, top(id) + height * 4 / 5)
}
