//! What protocols share in which a master looks after servers.

use crate::api::spec::{Group, Names};
use consistory_kernel::ProcessId;
use consistory_scene::{Placement, Plot};

/// The first node.
pub const MASTER: ProcessId = ProcessId(0);

/// The others, of so many nodes.
pub fn servers(nodes: u16) -> impl DoubleEndedIterator<Item = ProcessId> + ExactSizeIterator + Clone {
    (1..nodes).map(ProcessId)
}

/// `m`, `n1`, `n2`, ….
pub fn names(nodes: u16) -> Names {
    Names::of(&[Group::single("m"), Group::numbered("n", nodes - 1)])
}

/// So many nodes with roles in a row, and the servers below them in as many rows as they need.
pub fn rows(staff: u16, nodes: u16) -> Placement {
    let count = nodes - staff;
    let rows = count.div_ceil((2 * count).isqrt().max(5));
    Placement::Rows([staff].into_iter().chain((0..rows).map(|row| (count + rows - 1 - row) / rows)).collect())
}

/// A server, by its name, and a whole percentage from 1 to 1,000: the words of `speed n4 50%`.
pub fn percent_of(names: Names, staff: u16, server: &str, percent: &str) -> Option<(ProcessId, u32)> {
    let percent = percent.strip_suffix('%')?.parse().ok().filter(|percent| (1..=1_000).contains(percent));
    names.parse(0, server).filter(|id| id.0 >= staff).zip(percent)
}

/// For how many of its own ticks a master has not heard of each server.
#[derive(Clone, Debug, Default, Hash)]
pub struct Silence(Vec<u8>);

impl Silence {
    /// So many ticks mean a failure.
    pub const LIMIT: u8 = 4;

    /// As if all of so many nodes had just been heard.
    pub fn new(nodes: u16) -> Self {
        Self(vec![0; nodes.into()])
    }

    /// A server is heard.
    pub fn end(&mut self, server: ProcessId) {
        self.0[server.index()] = 0;
    }

    /// A tick; who is taken for dead from now on.
    pub fn tick(&mut self) -> Vec<ProcessId> {
        for ticks in &mut self.0 {
            *ticks = ticks.saturating_add(1);
        }
        (0..)
            .map(ProcessId)
            .zip(&self.0)
            .skip(1)
            .filter(|(_, ticks)| **ticks == Self::LIMIT)
            .map(|(id, _)| id)
            .collect()
    }

    /// Whether a server is taken for dead.
    pub fn is_dead(&self, server: ProcessId) -> bool {
        self.0[server.index()] >= Self::LIMIT
    }
}

/// Gives each server a lane of a plot, and tells the top and the bottom of each.
pub fn lanes(plot: &mut Plot, nodes: u16) -> impl Fn(ProcessId) -> (u64, u64) + use<> {
    let height = Plot::SIDE / u64::from(nodes - 1);
    let top = move |id: ProcessId| u64::from(id.0 - 1) * height;
    plot.rows = servers(nodes)
        .step_by((nodes - 1).div_ceil(8).into())
        .map(|id| (top(id) + height / 2, crate::blocks::cards::process_text(id)))
        .collect();
    move |id| (top(id) + height / 5, top(id) + height * 4 / 5)
}
