//! The arrangement of a coordinator above its participants.

use consistory_kernel::ProcessId;
use consistory_scene::diagram::Block;

/// The width of a client, in digits.
pub(crate) const CLIENT_WIDTH: u16 = 22;
/// The width of a participant's content if three have to fit on a phone, in digits.
pub(crate) const NARROW_WIDTH: u16 = 13;
/// The greatest number of clients that are placed beside other blocks.
pub(crate) const CLIENTS_BESIDE_MAX: usize = 4;

/// Places the coordinator between its clients, or below them if there is no room for that.
pub(crate) fn among_clients(coordinator: Block, clients: &[ProcessId]) -> Block {
    let stacked = Block::column([Block::clients(), Block::space(0, 1), coordinator.clone()]);
    if clients.len() > CLIENTS_BESIDE_MAX {
        return stacked;
    }
    let side = |ids: &[ProcessId]| Block::processes(ids.iter().copied()).width(CLIENT_WIDTH).weight(0);
    let (left, right) = clients.split_at(clients.len().div_ceil(2));
    Block::either(Block::row([side(left), coordinator, side(right)]), stacked)
}
