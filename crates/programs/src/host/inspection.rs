//! What a run says about its program: logs, errors, and the lines that sent messages.

use super::{Config, Host, Node};
use crate::contract::Message;
use crate::script::Fault;
use consistory_kernel::{
    AnyWorld, Body, Chunks, Map, MessageId, MonitorReport, Observation, Observer, ProcessId, StepId, StepKind, Time,
    Timeline, World,
};
use consistory_session::{LiveRun, Selection, Session};
use std::rc::Rc;

/// A line that a node has logged.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub struct Log {
    /// When it was written, by the node's clock.
    pub time: Time,
    /// The node.
    pub node: ProcessId,
    /// The line.
    pub text: Rc<str>,
}

impl Log {
    pub(super) fn new(time: Time, node: ProcessId, text: Rc<str>) -> Self {
        Self { time, node, text }
    }
}

/// Reports a program's error, and keeps the logs beyond a crash.
#[derive(Clone, Default, Hash)]
pub(crate) struct Monitor {
    logs: Chunks<Log>,
    /// How many lines of each running node are among them.
    copied: Map<ProcessId, usize>,
}

impl Observer<Host> for Monitor {
    fn observe(&mut self, observation: &Observation<'_, Host>, report: &mut MonitorReport) {
        let Some(server) = observation.node().and_then(Node::server) else { return };
        let copied = self.copied.insert(observation.changed, server.logs.len()).unwrap_or(0);
        server.logs.iter_from(copied.min(server.logs.len())).for_each(|log| self.logs.push(log.clone()));
        report.check(0, server.fault.is_none(), &[observation.changed]);
    }
}

/// Returns the last lines of one node or of all, oldest first.
pub(crate) fn last_logs(world: &World<Host>, node: Option<ProcessId>, until: Time, count: usize) -> Vec<Log> {
    let all = &world.monitor().logs;
    let newest_first = (0..all.len()).rev().filter_map(|index| all.get(index)).skip_while(|log| log.time > until);
    let mut logs: Vec<Log> =
        newest_first.filter(|log| node.is_none_or(|node| log.node == node)).take(count).cloned().collect();
    logs.reverse();
    logs
}

/// Returns the error that has halted the run, and its node.
pub(crate) fn fault(world: &World<Host>) -> Option<(ProcessId, &Fault)> {
    world.config().servers().find_map(|id| Some((id, world.node(id)?.server()?.fault.as_deref()?)))
}

/// Returns whether exactly one node shows that it is the leader, and all show the same term.
pub(crate) fn has_one_leader(world: &World<Host>) -> bool {
    let cards: Vec<_> = world.config().servers().filter_map(|id| Some(&world.node(id)?.server()?.shown)).collect();
    let leaders = cards.iter().filter(|card| card.has_role("leader")).count();
    leaders == 1 && cards.iter().all(|card| card.term == cards[0].term)
}

/// The run of a program, at its cursor.
pub struct Inspection<'a>(pub(crate) &'a LiveRun);

impl<'a> Inspection<'a> {
    /// Returns `None` for any other run.
    pub fn of(session: &'a dyn Session) -> Option<Self> {
        session.as_any().downcast_ref::<LiveRun>().filter(|run| run.setup().config.is::<Config>()).map(Self)
    }

    pub(crate) fn world(&self) -> &World<Host> {
        self.0.timeline().world().typed()
    }

    /// Returns the last lines that one node or all have logged, oldest first.
    pub fn logs(&self, node: Option<ProcessId>, count: usize) -> Vec<Log> {
        last_logs(self.world(), node, Time::MAX, count)
    }

    /// Returns the line of the script that sent the selected message, or the one that the selected step received.
    pub fn line(&self, selection: Selection) -> Option<u32> {
        let timeline: &Timeline = self.0.timeline();
        let ended = |step| {
            let record =
                timeline.record(step).filter(|record| matches!(record.kind, StepKind::Deliver | StepKind::Lose))?;
            Some((MessageId(record.item), record.cause))
        };
        let (id, sent) = match selection {
            Selection::Message(id) => {
                let mut past = (0..timeline.world().steps().0).rev().filter_map(|step| ended(StepId(step)));
                self.0.step_of(selection).map(|sent| (id, sent)).or_else(|| past.find(|(other, _)| *other == id))?
            }
            Selection::Step(step) => ended(step)?,
            Selection::Process(_) | Selection::Entry(..) => return None,
        };
        let world: AnyWorld = timeline.world_after(sent)?;
        let flight = world.flights().find(|flight| flight.id == id)?;
        match &flight.body {
            Body::Peer { message, .. } => message.get::<Message>().line,
            Body::Response { .. } => {
                *world.typed::<Host>().node(flight.from)?.server()?.response_lines.get(&flight.to)?
            }
            Body::Request { .. } => None,
        }
    }
}
