//! Explains why a final read lacks an update, by tracing how far the update got. The explanation states only what the
//! messages and responses show.
//!
//! An explanation has *findings*, which are its conclusions, and *clues*, which are the events that support them. It
//! comes with a [`Focus`]: the node and the time at which the user should look for the bug.
//!
//! This module uses three more terms:
//!
//! - The *origin* is the step in which the update's request arrived at a node.
//! - The *reader* is the node whose final read lacks the update.
//! - A *carrier* is a message that contains the update.

use super::content::{carriers, element};
use super::traffic::{Hop, Point, Traffic};
use super::{Clue, Explanation, in_line};
use crate::contract::Op;
use crate::host::{Host, logs_around};
use crate::testing::figures::rounded;
use crate::testing::history::Call;
use crate::testing::judge::{Focus, Missing};
use crate::testing::outages::crashes;
use consistory_checks::Value;
use consistory_kernel::{LossCause, ProcessId, Time};
use consistory_scene::{Arg, Text, text};
use consistory_session::causes::Obstacle;
use consistory_session::words::args::{count, plain};
use std::collections::{BTreeMap, BTreeSet};

/// Explains a missing update. The explanation includes the log lines around the returned focus.
pub(super) fn trace(traffic: &Traffic, missing: Missing) -> Option<(Explanation, Focus)> {
    let mut tracer = Tracer { traffic, explanation: Explanation::default() };
    let response = |read| traffic.response(traffic.call(read)?);
    let focus = match missing {
        Missing::Element { update, read } => tracer.trace_element(traffic.call(update)?, response(read)?)?,
        Missing::Addition { read } => tracer.trace_addition(response(read)?)?,
        Missing::Record { send } => tracer.trace_record(traffic.call(send)?)?,
    };
    tracer.explanation.clues.sort_by_key(|clue| clue.time);
    let logs = logs_around(traffic.run.world.typed::<Host>(), focus.node, focus.time);
    Some((Explanation { logs, ..tracer.explanation }, focus))
}

struct Tracer<'a> {
    traffic: &'a Traffic,
    explanation: Explanation,
}

/// How far an element of a set had spread by the time of the final read.
struct Spread<'a> {
    element: i64,
    origin: Point,
    /// The step in which the reader answered the final read.
    read: Point,
    /// The messages that contain the element.
    carriers: Vec<&'a Hop>,
    /// The first carrier that each node has received. The origin's node is left out.
    arrivals: BTreeMap<ProcessId, &'a Hop>,
    /// The last read in which each node has returned the element.
    returned: BTreeMap<ProcessId, Point>,
    /// The nodes that have received, sent or returned the element.
    holders: BTreeSet<ProcessId>,
}

impl<'a> Spread<'a> {
    fn new(traffic: &'a Traffic, element: i64, origin: Point, read: Point) -> Self {
        let mut carriers = carriers(traffic, element, origin);
        carriers.retain(|hop| hop.from.step <= read.step);
        // Go backwards, so that each node's earliest arrival is inserted last and stays in the map.
        let delivered = carriers.iter().rev().filter(|hop| hop.is_delivered() && hop.to.step <= read.step);
        let mut arrivals: BTreeMap<_, _> = delivered.map(|hop| (hop.to.node, *hop)).collect();
        arrivals.remove(&origin.node);
        let returns_element = |call: &&Call| match call.result() {
            Some((_, Value::Set(elements))) => elements.contains(&element.into()),
            _ => false,
        };
        let responses = traffic.calls.iter().filter(returns_element).filter_map(|call| traffic.response(call));
        let returned: BTreeMap<_, _> = responses.map(|point| (point.node, point)).collect();
        let senders = carriers.iter().map(|hop| hop.from.node);
        let receivers = arrivals.keys().copied();
        let holders = receivers.chain(returned.keys().copied()).chain(senders).chain([origin.node]).collect();
        Self { element, origin, read, carriers, arrivals, returned, holders }
    }

    /// Returns whether the element's path can be followed through the messages. That requires at least one carrier, and
    /// every holder except the origin's node must have received a carrier.
    fn can_be_followed(&self) -> bool {
        let holders_besides_origin = self.holders.len() - 1;
        // `arrivals` has one entry for each of those holders that has received a carrier.
        !self.carriers.is_empty() && holders_besides_origin == self.arrivals.len()
    }

    /// Returns the last time at which the reader has received, sent or returned the element.
    fn last_at_reader(&self) -> Option<Point> {
        let received = self.carriers.iter().filter(|hop| hop.is_delivered()).map(|hop| hop.to);
        let sent = self.carriers.iter().map(|hop| hop.from);
        let points = received.chain(sent).chain(self.returned.values().copied()).chain([self.origin]);
        let at_reader = points.filter(|point| point.node == self.read.node && point.step <= self.read.step);
        at_reader.max_by_key(|point| point.step)
    }
}

impl Tracer<'_> {
    /// Traces an element of a set that a read lacks.
    fn trace_element(&mut self, update: &Call, read: Point) -> Option<Focus> {
        let element = element(&update.op)?;
        let origin = self.add_request(update)?;
        let spread = Spread::new(self.traffic, element, origin, read);
        let names = self.traffic.run.config.names();
        let holders: Vec<_> = spread.holders.iter().map(|id| names.name(*id)).collect();
        self.add_finding(self.sentence("program.trace.reached", &spread).with("nodes", plain(holders.join(", "))));
        Some(match spread.last_at_reader() {
            Some(last) => self.explain_forgotten(&spread, last),
            None if spread.can_be_followed() => self.explain_stopped(&spread),
            None => self.explain_unrecognised(&spread, update),
        })
    }

    /// Explains an element that the reader once had. `last` is the last step in which the reader had the element.
    fn explain_forgotten(&mut self, spread: &Spread<'_>, last: Point) -> Focus {
        self.add_path(spread, last.node);
        if let Some(read) = spread.returned.get(&last.node) {
            self.add_event(read.time, self.sentence("program.clue.returned", spread));
        }
        let crash = self.add_crash(last.node, last.time);
        let key = if crash.is_some() { "program.trace.crashed" } else { "program.trace.forgotten" };
        self.add_finding(self.sentence(key, spread));
        Focus::at(last.node, crash.unwrap_or(last.time))
    }

    /// Explains an element that can be followed through the messages, but has not reached the reader.
    fn explain_stopped(&mut self, spread: &Spread<'_>) -> Focus {
        let is_to_reader = |hop: &Hop| hop.to.node == spread.read.node;
        // An attempt is a carrier that was sent to a node that never got the element.
        let attempts = || spread.carriers.iter().copied().filter(|hop| !spread.holders.contains(&hop.to.node));
        // Choose the attempt that explains the most. Prefer a message to the reader, then a message that is still in
        // flight, and then the latest message. No attempt was delivered, so an attempt is either lost or in flight.
        let relevance = |hop: &&Hop| (is_to_reader(hop), !hop.is_lost(), hop.from.step);
        let Some(chosen) = attempts().max_by_key(relevance) else {
            // No holder has tried to pass the element on. Point at the node that got it last.
            let furthest = spread.arrivals.values().map(|hop| hop.to).max_by_key(|point| point.step);
            let furthest = furthest.unwrap_or(spread.origin);
            self.add_path(spread, furthest.node);
            self.add_crash(furthest.node, furthest.time);
            self.add_finding(self.sentence("program.trace.unsent", spread));
            return Focus::at(furthest.node, furthest.time);
        };
        if !is_to_reader(chosen) {
            self.add_finding(self.sentence("program.trace.unsent", spread));
        }
        let total = attempts().filter(|hop| hop.to.node == chosen.to.node).count();
        let key = if !chosen.is_lost() {
            "program.trace.slow"
        } else if total == 1 {
            "program.trace.lost"
        } else {
            "program.trace.all-lost"
        };
        self.add_finding(self.sentence(key, spread).with("to", self.name(chosen.to.node)).with("count", count(total)));
        self.add_path(spread, chosen.from.node);
        self.add_crash(chosen.from.node, chosen.from.time);
        self.add_hop(chosen)
    }

    /// Explains an element that was never passed on, or only in a form that cannot be recognised.
    fn explain_unrecognised(&mut self, spread: &Spread<'_>, update: &Call) -> Focus {
        let Spread { origin, read, .. } = *spread;
        // This predicate says whether a chain of messages leads from the origin to a given step.
        let may_know_update = self.traffic.happens_after(origin);
        if !may_know_update(read) {
            return self.explain_unreachable(update, origin, read);
        }
        let has_left_origin = spread.holders.len() > 1;
        let key = if has_left_origin { "program.trace.encoded" } else { "program.trace.invisible" };
        self.add_finding(self.sentence(key, spread).with("origin", self.name(origin.node)));
        self.add_crash(origin.node, origin.time);
        self.add_possible_loss(|hop| hop.to.node == read.node && may_know_update(hop.from))
            .unwrap_or(Focus::at(origin.node, origin.time))
    }

    /// Explains an update from which no chain of messages leads to the read. The content of the messages does not
    /// matter then.
    fn explain_unreachable(&mut self, update: &Call, origin: Point, read: Point) -> Focus {
        // This predicate says whether a chain of messages leads from the origin to a given step.
        let may_know_update = self.traffic.happens_after(origin);
        // The messages whose senders may have known of the update.
        let informed_hops = || self.traffic.hops.iter().filter(|hop| may_know_update(hop.from));
        let key = if informed_hops().next().is_some() { "program.trace.unreachable" } else { "program.trace.silent" };
        // Look for a lost message to a node that has not heard of the update by the time of the read.
        let is_informed_at_read = |node| may_know_update(Point { node, step: read.step, time: read.time });
        let lost = informed_hops().filter(|hop| hop.is_lost() && !is_informed_at_read(hop.to.node));
        // Prefer a message to the reader, and then the latest message.
        let lost = lost.max_by_key(|hop| (hop.to.node == read.node, hop.from.step));
        let text = text!(key, operation = plain(&update.op));
        self.add_finding(text.with("origin", self.name(origin.node)).with("node", self.name(read.node)));
        self.add_crash(origin.node, origin.time);
        lost.map_or(Focus::at(origin.node, origin.time), |hop| self.add_hop(hop))
    }

    /// Traces an addition that a counter's read lacks. A counter's messages hold sums, in which no single addition can
    /// be recognised, so only the order of the messages is used.
    fn trace_addition(&mut self, read: Point) -> Option<Focus> {
        let traffic = self.traffic;
        // This predicate says whether a chain of messages leads from a given step to the read.
        let can_reach_read = traffic.happens_before(read);
        // Ignore updates without a result, and additions of 0.
        let changes_sum = |call: &&Call| matches!(call.op, Op::Add(1..) | Op::Subtract(_)) && call.result().is_some();
        let mut additions = traffic.calls.iter().filter(changes_sum);
        let first_addition = additions.clone().find_map(|call| traffic.arrival(call)).unwrap_or(read);
        let cannot_reach_read = |call: &&Call| traffic.arrival(call).is_some_and(|point| !can_reach_read(point));
        if let Some(update) = additions.find(cannot_reach_read) {
            let origin = self.add_request(update)?;
            return Some(self.explain_unreachable(update, origin, read));
        }
        self.add_finding(text!("program.trace.sum", node = self.name(read.node)));
        // The reader may have lost the addition in any crash since the first addition arrived.
        let crash = self.add_crash(read.node, first_addition.time);
        let loss = self.add_possible_loss(|hop| hop.to.node == read.node && hop.from.step >= first_addition.step);
        Some(loss.unwrap_or(Focus::at(read.node, crash.unwrap_or(read.time))))
    }

    /// Traces a record of the `kafka` workload that no poll has returned. Its value is a small number, just like an
    /// offset, so it cannot be recognised in the messages between nodes.
    fn trace_record(&mut self, send: &Call) -> Option<Focus> {
        let origin = self.add_request(send)?;
        let acknowledged = self.traffic.response(send)?;
        let crash = self.add_crash(acknowledged.node, acknowledged.time);
        let key = if crash.is_some() { "program.trace.record-crashed" } else { "program.trace.record" };
        self.add_finding(text!(key, node = self.name(acknowledged.node), operation = plain(&send.op)));
        let loss = self.add_possible_loss(|hop| hop.from.node == origin.node && hop.from.step >= origin.step);
        Some(loss.unwrap_or(Focus::at(acknowledged.node, acknowledged.time)))
    }

    fn add_finding(&mut self, text: Text) {
        self.explanation.findings.push(text);
    }

    fn add_event(&mut self, time: Time, text: Text) {
        self.explanation.clues.push(Clue { time, step: None, line: None, text });
    }

    /// Adds a clue for the arrival of a request, and returns the step in which it arrived.
    fn add_request(&mut self, call: &Call) -> Option<Point> {
        let point = self.traffic.arrival(call)?;
        let (node, client) = (self.name(point.node), self.name(call.client));
        let text = text!("program.clue.request", node, operation = plain(&call.op), client);
        self.explanation.clues.push(Clue { time: point.time, step: Some(point.step), line: None, text });
        Some(point)
    }

    /// Adds a clue for the first crash of `node` at or after the time `since`. Returns the time of the crash,
    /// or `None` if the node does not crash again.
    fn add_crash(&mut self, node: ProcessId, since: Time) -> Option<Time> {
        let time = crashes(&self.traffic.run.applied, node).find(|time| *time >= since)?;
        self.add_event(time, text!("program.clue.crash", node = self.name(node)));
        Some(time)
    }

    /// Adds a clue for each message on the path by which the element first came to `node`.
    fn add_path(&mut self, spread: &Spread<'_>, node: ProcessId) {
        // Walk backwards: the hop before a hop is the carrier that brought the element to its sender.
        let previous = |hop: &&Hop| {
            spread.arrivals.get(&hop.from.node).copied().filter(|earlier| earlier.to.step <= hop.from.step)
        };
        for hop in std::iter::successors(spread.arrivals.get(&node).copied(), previous) {
            self.add_hop(hop);
        }
    }

    /// Adds a clue for the first lost message that may have carried the update. `is_possible` selects the candidates.
    fn add_possible_loss(&mut self, is_possible: impl Fn(&Hop) -> bool) -> Option<Focus> {
        let hop = self.traffic.hops.iter().find(|hop| hop.is_lost() && is_possible(hop))?;
        self.add_finding(Text::key("program.trace.possible"));
        Some(self.add_hop(hop))
    }

    /// Adds a clue for a message, and returns the focus on its sender.
    fn add_hop(&mut self, hop: &Hop) -> Focus {
        let key = match hop.obstacle {
            None => "program.clue.delivered",
            Some(Obstacle::Lost(LossCause::Partition | LossCause::Cut)) => "program.clue.partitioned",
            Some(Obstacle::Lost(LossCause::ReceiverCrashed | LossCause::ReceiverAbsent)) => "program.clue.down",
            Some(Obstacle::Lost(_)) => "program.clue.lost",
            Some(_) => "program.clue.in-flight",
        };
        let (from, to, line) = (self.name(hop.from.node), self.name(hop.to.node), in_line(hop.message.line));
        let text = text!(key, message = hop.message.label(), from, to, sent = rounded(hop.from.time), line);
        let step = (hop.is_delivered() || hop.is_lost()).then_some(hop.to.step);
        let clue = Clue { time: hop.to.time, step, line: hop.message.line, text };
        if hop.is_lost() {
            self.explanation.loss = Some(clue.clone());
        }
        self.explanation.clues.push(clue);
        Focus { node: hop.from.node, time: hop.from.time, period: hop.from.time..=hop.to.time }
    }

    /// Returns a sentence about an element and its reader.
    fn sentence(&self, key: &'static str, spread: &Spread<'_>) -> Text {
        text!(key, value = plain(spread.element), node = self.name(spread.read.node))
    }

    fn name(&self, id: ProcessId) -> Arg {
        plain(self.traffic.run.config.names().name(id))
    }
}
