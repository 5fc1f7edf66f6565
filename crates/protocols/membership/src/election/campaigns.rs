//! Reconstructs each node's part in the latest election from the journal. Nodes themselves keep no record of it.

use super::node::Message;
use super::{Election, Mutant, notes};
use consistory_kernel::{Map, Payload, ProcessId, Set, StepId, StepKind};
use consistory_protocol_api::blocks::why::has_mutant;
use consistory_protocol_api::diagram::DiagramContext;

/// What has happened since a node started an election.
pub(super) struct Campaign {
    started: StepId,
    /// Whether the node has since won, or accepted a leader.
    is_settled: bool,
    /// Bully: the higher nodes that have responded.
    pub(super) answered_by: Set<ProcessId>,
    /// Ring: the nodes that have received its id, in order.
    pub(super) route: Vec<ProcessId>,
    /// Ring: whether the last of those nodes dropped the id.
    pub(super) is_dropped: bool,
}

/// Returns the campaigns of the latest election. A settled campaign is forgotten when another one starts.
pub(super) fn campaigns(cx: &DiagramContext<'_, Election>) -> Map<ProcessId, Campaign> {
    let token = Message::Token { candidate: ProcessId(0), started_at: 0, hop: 0 }.kind();
    let answers = [Message::Reply.kind(), Message::Coordinator.kind()];
    let drops_lower = !has_mutant(cx.world, Mutant::PassAll);
    let mut campaigns: Map<ProcessId, Campaign> = Map::new();
    // By step: the candidate whose id it sent, and the step that started that campaign.
    let mut carried: Map<StepId, (ProcessId, StepId)> = Map::new();
    let steps: Vec<_> = cx.steps().collect();
    for step in steps.into_iter().rev() {
        let me = step.record.actor;
        let delivered = step.delivered();
        match carried.get(&step.record.cause).copied() {
            Some((candidate, started)) if delivered == Some(token) => {
                let is_dropped = cx.world.config().is_higher(me, candidate) && drops_lower;
                if let Some(campaign) = campaigns.get_mut(&candidate).filter(|own| own.started == started) {
                    campaign.route.push(me);
                    campaign.is_dropped = is_dropped;
                }
                carried.extend((!is_dropped && candidate != me).then_some((step.id, (candidate, started))));
            }
            // An id that was not acknowledged in time is sent to the next node.
            Some(origin) if step.record.kind == StepKind::Timer => carried.extend([(step.id, origin)]),
            _ => {}
        }
        if let Some(campaign) = campaigns.get_mut(&me).filter(|_| delivered.is_some_and(|kind| answers.contains(&kind)))
        {
            campaign.answered_by.insert(step.record.peer);
        }
        for note in step.notes() {
            match note.key {
                notes::STANDS => {
                    campaigns.retain(|_, campaign| !campaign.is_settled);
                    let (answered_by, route) = Default::default();
                    let campaign =
                        Campaign { started: step.id, is_settled: false, answered_by, route, is_dropped: false };
                    campaigns.insert(note.actor(), campaign);
                    carried.insert(step.id, (note.actor(), step.id));
                }
                notes::WINS | notes::FOLLOWS => {
                    if let Some(campaign) = campaigns.get_mut(&note.actor()) {
                        campaign.is_settled = true;
                    }
                }
                _ => {}
            }
        }
    }
    campaigns
}
