//! The decisions that explain a run.

use super::node::{Chain, Update};
use super::server::Server;
use super::{ChainReplication, Cx};
use crate::holdings::{holdings, replayed, with_losses};
use consistory_kernel::{ProcessId, World};
use consistory_protocol_api::blocks::control_nodes::{MASTER, MissedHeartbeats};
use consistory_protocol_api::blocks::kv::Op;
use consistory_protocol_api::decisions::{Decision, Weight, first_few, joined, listed};
use consistory_protocol_api::{ClientOp, Spec};
use consistory_scene::{Text, text};

/// A sentence names at most this many updates.
const NAMED_MAX: usize = 3;

/// Says which values the history of each server results in.
pub(super) fn data(world: &World<ChainReplication>) -> Option<Text> {
    let items = |id| {
        let history = &world.disk(id).filter(|_| id != MASTER)?.history;
        replayed(&mut history.iter().map(|(update, _)| (update.client, update.serial, update.op)))
    };
    let lost = ChainReplication::lost_writes(world).unwrap_or(0);
    with_losses(holdings(world.node_count(), &items), lost)
}

pub(super) fn redirects(op: Op, server: Option<ProcessId>) -> Decision {
    Decision::cause(match (op, server) {
        (Op::Read(_), Some(server)) => text!("chain-replication.why.redirects.read", server),
        (_, Some(server)) => text!("chain-replication.why.redirects.write", server),
        (_, None) => text!("chain-replication.why.redirects.nowhere"),
    })
}

pub(super) fn reads(cx: &Cx<'_>, server: &Server, op: Op) -> Decision {
    let is_tail = server.chain.tail() == Some(cx.me());
    let key = if is_tail { "chain-replication.why.reads" } else { "chain-replication.why.reads.anywhere" };
    Decision::cause(text!(key, operation = op.caption(), epoch = server.chain.epoch))
}

/// A server has appended an update to its history.
pub(super) fn appends(cx: &Cx<'_>, server: &Server, update: Update) -> Decision {
    let (operation, index) = (update.op.caption(), server.length());
    let next = server.chain.neighbour(cx.me(), 1);
    let text = match next {
        Some(next) => text!("chain-replication.why.forwards", operation, index, next),
        None => text!("chain-replication.why.applies", operation, index),
    };
    Decision::cause(text).awaiting(next).for_request(update.client, update.serial)
}

pub(super) fn replies(cx: &Cx<'_>, server: &Server, update: &Update) -> Decision {
    let is_tail = server.chain.tail() == Some(cx.me());
    let key = if is_tail { "chain-replication.why.commits" } else { "chain-replication.why.replies_early" };
    let text = text!(key, operation = update.op.caption(), chain = listed(server.chain.links.iter().copied()));
    Decision::cause(text).for_request(update.client, update.serial)
}

/// A server has started, or has received a new chain.
pub(super) fn role(cx: &Cx<'_>, server: &Server) -> Decision {
    let Chain { epoch, links, .. } = &server.chain;
    let key = match (links.first() == Some(&cx.me()), server.chain.tail() == Some(cx.me())) {
        _ if links.is_empty() => "chain-replication.why.restarts",
        _ if !server.is_linked(cx.me()) => "chain-replication.why.joins",
        (true, true) => "chain-replication.why.is_both",
        (true, false) => "chain-replication.why.is_head",
        (false, true) => "chain-replication.why.is_tail",
        (false, false) => "chain-replication.why.is_middle",
    };
    Decision::cause(text!(key, epoch, chain = listed(links.iter().copied()))).on_card()
}

/// A server has a new successor, which may lack its unacknowledged updates.
pub(super) fn resends(server: &Server, next: ProcessId) -> Decision {
    about_sent("chain-replication.why.resends", Weight::Step, server, next)
}

pub(super) fn stalls(server: &Server, next: ProcessId) -> Decision {
    about_sent("chain-replication.why.resends.stalled", Weight::Attempt("step.timeouts"), server, next).missing([next])
}

fn about_sent(key: &'static str, weight: Weight, server: &Server, next: ProcessId) -> Decision {
    let sent = || server.disk.history.iter_from(server.acked as usize).map(|(update, _)| update);
    let names = first_few(sent().map(|update| update.op.caption()).collect(), NAMED_MAX);
    let decision = Decision::new(text!(key, updates = joined(names), next), weight);
    sent().fold(decision.awaiting([next]), |decision, update| decision.for_request(update.client, update.serial))
}

/// The master has removed a server, which leaves `chain`.
pub(super) fn removes(chain: &Chain, server: ProcessId, is_silent: bool) -> Decision {
    let (chain, count) = (listed(chain.links.iter().copied()), u16::from(MissedHeartbeats::LIMIT));
    if is_silent {
        Decision::milestone(text!("chain-replication.why.removes", server, chain, count)).suspecting(server)
    } else {
        Decision::milestone(text!("chain-replication.why.removes.empty", server, chain))
    }
    .on_card()
}
