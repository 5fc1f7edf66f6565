//! The end-to-end oracle: the users' own counts add up, and they are served again after the faults.

use super::LoadBalancing;
use super::node::{BALANCER, Node, USERS};
use consistory_kernel::ProcessId;
use consistory_protocol_api::oracle::{FinalState, OracleError, require};

pub(super) fn check(state: &FinalState<'_, LoadBalancing>) -> Result<(), OracleError> {
    let (Some(users), Some(balancer)) =
        (state.node(USERS).and_then(Node::users), state.node(BALANCER).and_then(Node::balancer))
    else {
        return Err(OracleError::Excused("the users or the balancer are down"));
    };
    let results = users.results;
    require(results.started == results.ended + users.open.len() as u64, "a single outcome for each request")?;

    let outstanding = |id| balancer.open.values().filter(|(server, _)| *server == id).count();
    let mut backends = (0..).map(ProcessId).zip(&balancer.backends);
    let are_counted = backends.all(|(id, backend)| backend.open as usize == outstanding(id));
    require(are_counted, "the balancer's count of outstanding requests")?;

    // A backlog of abandoned requests can outlast the faults by minutes.
    let has_backlog = state.nodes().filter_map(|(_, node)| node.server()).all(|server| !server.queue.is_empty());
    require(results.is_last_success || has_backlog, "service after recovery")
}
