//! Measures availability during partitions by Gilbert and Lynch's definition: every request that a non-failing node
//! receives must result in a response.
//!
//! The unit is a request as received on one side of a partition. A redirect or a retry within that side continues the
//! same request, since the node could have forwarded it. A result from another side, or one sent after the partition has
//! ended, does not count: the partition might have lasted for ever.

use crate::views::history::{self, ClientHistory, FaultKind, FaultSpan};
use consistory_checks::Object;
use consistory_kernel::{MS, Map, PartitionedRequest, ProcessId, RequestStage, Time};
use consistory_protocol_api::Recording;
use consistory_scene::OperationState;
use std::collections::BTreeMap;

/// The wait after which a request counts as unanswered, in microseconds, unless the clients give up sooner.
const TIMEOUT: Time = 1_000 * MS;

/// The shortest such wait, as a multiple of the message latency. A slow network is not an unavailable one.
const TIMEOUT_LATENCIES: Time = 20;

/// The fate of the requests that non-failing nodes received during partitions, or still held when one began.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PartitionAvailability {
    /// The number of requests that got a result while the partition lasted.
    pub answered: u64,
    /// The number of requests that were rejected, or had no result within a timeout while the partition lasted.
    pub unanswered: u64,
    /// The number of requests that have waited too long to be overlooked, but not long enough to be unanswered.
    pub undecided: u64,
    /// For each client: its answered requests, and its answered and unanswered ones together.
    pub clients: Map<ProcessId, [u64; 2]>,
}

/// A request on one side of one partition.
struct Request {
    client: ProcessId,
    /// The partition's index among the faults, and the bit mask of the groups that the receiving node is in.
    side: (usize, u32),
    state: RequestState,
}

#[derive(Clone, Copy)]
enum RequestState {
    /// The node sent a result after this time.
    Answered(Time),
    Rejected,
    /// There was no result for this long, until the partition ended or the cursor was reached.
    Waiting(Time),
    /// There was no result for this long, until the node crashed or was paused.
    NodeFailed(Time),
}

impl PartitionAvailability {
    /// Returns whether the run was available, or `None` if there is not enough evidence.
    pub(crate) fn is_available(&self) -> Option<bool> {
        if self.unanswered > 0 { Some(false) } else { (self.answered > 0 && self.undecided == 0).then_some(true) }
    }

    /// Measures a run up to its cursor. Returns `None` if there was no partition, or if the protocol runs transactions,
    /// which the definition does not cover.
    pub fn measure(timeline: &Recording) -> Option<Self> {
        if timeline.spec.object == Object::Transactions {
            return None;
        }
        let faults = history::spans(&history::fault_events(timeline));
        faults.iter().find(|fault| fault.kind == FaultKind::Partition)?;
        let world = timeline.world();
        let (now, steps) = (world.time(), world.steps());
        let mut requests: Vec<Request> = Vec::new();
        // The requests of each operation, with the times at which they were received.
        let mut operations = BTreeMap::<_, Vec<(usize, Time)>>::new();
        let mut latencies = Vec::new();
        for segment in timeline.path() {
            let end = segment.until.min(steps);
            for event in segment.journal.partitioned_requests().iter().take_while(|event| event.step < end) {
                let Some(partition) = partition_at(&faults, event.time) else { continue };
                if let RequestStage::Received { latency } = event.stage {
                    latencies.push(latency);
                }
                let received = operations.entry((event.client, event.serial)).or_default();
                let is_same_side =
                    |request: &Request| request.side.0 == partition && request.side.1 & event.groups != 0;
                let same_side = received.iter().copied().find(|(index, _)| is_same_side(&requests[*index]));
                match (event.stage, same_side) {
                    (RequestStage::Received { .. } | RequestStage::Outstanding, None) => {
                        received.push((requests.len(), event.time));
                        let state = wait(&faults, event, faults[partition].until.unwrap_or(now));
                        requests.push(Request { client: event.client, side: (partition, event.groups), state });
                    }
                    (_, Some((index, _))) if matches!(requests[index].state, RequestState::Answered(_)) => {}
                    (RequestStage::Answered, Some((index, since))) => {
                        requests[index].state = RequestState::Answered(event.time - since);
                    }
                    (RequestStage::Rejected, Some((index, _))) => requests[index].state = RequestState::Rejected,
                    _ => {}
                }
            }
        }
        let latency = latencies.iter().sum::<Time>().checked_div(latencies.len() as u64).unwrap_or(0);
        let clients = world.process_ids().filter_map(|id| world.client(id));
        let timeout = clients.map(|client| client.policy.give_up_after).max().unwrap_or(TIMEOUT).min(TIMEOUT);
        Some(Self::count(&requests, timeout.max(TIMEOUT_LATENCIES * latency)))
    }

    /// Estimates availability from what clients saw. This cannot tell which node received a request, so an operation that
    /// was retried on another side counts as answered.
    pub(super) fn estimate(history: &ClientHistory) -> Option<Self> {
        history.faults.iter().find(|fault| fault.kind == FaultKind::Partition)?;
        let times = history.operations.iter().map(|operation| operation.ended_at.unwrap_or(operation.invoked_at));
        let now = times.max().unwrap_or(0);
        let requests = history.operations.iter().filter_map(|operation| {
            let partition = partition_at(&history.faults, operation.invoked_at)?;
            let end = history.faults[partition].until.unwrap_or(now);
            let state = match (operation.state, operation.ended_at.filter(|ended| *ended <= end)) {
                (OperationState::Ok, Some(ended)) => RequestState::Answered(ended - operation.invoked_at),
                (OperationState::Failed | OperationState::Unknown, Some(_)) => RequestState::Rejected,
                _ => RequestState::Waiting(end - operation.invoked_at),
            };
            Some(Request { client: operation.client, side: (partition, operation.client.0.into()), state })
        });
        Some(Self::count(&requests.collect::<Vec<_>>(), TIMEOUT))
    }

    fn count(requests: &[Request], timeout: Time) -> Self {
        // On a side that is answering, a request is merely in progress until it has waited longer than this.
        let mut usual_wait = Map::new();
        for request in requests {
            if let RequestState::Answered(took) = request.state {
                let longest: &mut Time = usual_wait.entry(request.side).or_default();
                *longest = took.max(*longest).max(timeout / 10);
            }
        }
        let mut counts = Self::default();
        for request in requests {
            let is_answered = match request.state {
                RequestState::Answered(_) => true,
                RequestState::Rejected => false,
                RequestState::Waiting(waited) | RequestState::NodeFailed(waited) if waited >= timeout => false,
                RequestState::NodeFailed(_) => continue,
                RequestState::Waiting(waited) => {
                    counts.undecided += u64::from(usual_wait.get(&request.side).is_none_or(|usual| waited > *usual));
                    continue;
                }
            };
            *(if is_answered { &mut counts.answered } else { &mut counts.unanswered }) += 1;
            let [answered, decided] = counts.clients.entry(request.client).or_default();
            *answered += u64::from(is_answered);
            *decided += 1;
        }
        counts
    }
}

/// Returns the index of the last partition that was in force at `time`.
pub(super) fn partition_at(faults: &[FaultSpan], time: Time) -> Option<usize> {
    let covers = |fault: &FaultSpan| (fault.from..fault.until.unwrap_or(Time::MAX)).contains(&time);
    faults.iter().rposition(|fault| fault.kind == FaultKind::Partition && covers(fault))
}

/// Returns the state of a received request if it gets no result before `end`.
fn wait(faults: &[FaultSpan], received: &PartitionedRequest, end: Time) -> RequestState {
    let stops_node = |fault: &&FaultSpan| {
        matches!(fault.kind, FaultKind::Crash | FaultKind::Pause)
            && fault.process == Some(received.node)
            && fault.from < end
            && fault.until.is_none_or(|until| until > received.time)
    };
    match faults.iter().find(stops_node) {
        Some(fault) => RequestState::NodeFailed(fault.from.saturating_sub(received.time)),
        None => RequestState::Waiting(end - received.time),
    }
}
