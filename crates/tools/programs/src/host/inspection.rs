//! What a run says about its program: logs, errors, and the lines that sent messages.

use super::raft_watch::RaftWatch;
use super::{Config, Content, Host, Node, Program, Unsuccessful};
use crate::contract::Message;
use crate::options::SECOND;
use crate::raft::figure::{Reporting, leaders};
use crate::script::Fault;
use consistory_kernel::{
    AnyWorld, Body, Chunks, Map, MessageId, MonitorReport, Observation, Observer, ProcessId, StepId, StepKind, Time,
    Timeline, World,
};
use consistory_scene::{Text, text};
use consistory_session::words::args::plain;
use consistory_session::{LiveRun, Selection, Session};
use std::rc::Rc;

/// A line that a node has logged.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Log {
    /// When it was written, by the node's clock.
    pub time: Time,
    /// The node.
    pub node: ProcessId,
    /// The line.
    pub text: Rc<str>,
}

/// Reports a program's error as a violation. It also collects the nodes' logs and unsuccessful responses, which a
/// node's own state loses in a crash.
#[derive(Clone, Default, Hash)]
pub(crate) struct Monitor {
    pub(crate) raft: RaftWatch,
    logs: Merged<Log>,
    unsuccessful: Merged<Rc<Unsuccessful>>,
}

/// The entries of all nodes' lists, in the order in which they were added.
#[derive(Clone, Hash)]
struct Merged<T> {
    all: Chunks<T>,
    /// How many entries of each node's list have been copied to `all`.
    copied: Map<ProcessId, usize>,
}

impl<T> Default for Merged<T> {
    fn default() -> Self {
        Self { all: Chunks::default(), copied: Map::default() }
    }
}

impl<T: Clone> Merged<T> {
    fn update(&mut self, node: ProcessId, entries: &Chunks<T>) {
        let copied = self.copied.insert(node, entries.len()).unwrap_or(0);
        entries.iter_from(copied.min(entries.len())).for_each(|entry| self.all.push(entry.clone()));
    }
}

impl Observer<Host> for Monitor {
    fn observe(&mut self, observation: &Observation<'_, Host>, report: &mut MonitorReport) {
        let Some(server) = observation.node().and_then(Node::server) else { return };
        self.logs.update(observation.changed, &server.logs);
        self.unsuccessful.update(observation.changed, &server.unsuccessful);
        self.raft.observe(observation, server, report);
        // Property 0 is `no-error`.
        report.check(0, server.fault.is_none(), &[observation.changed]);
    }
}

/// Returns the last `count` log lines up to a time, oldest first. `node` restricts them to one node.
pub(crate) fn last_logs(world: &World<Host>, node: Option<ProcessId>, until: Time, count: usize) -> Vec<Log> {
    let all = &world.monitor().logs.all;
    let newest_first = (0..all.len()).rev().filter_map(|index| all.get(index)).skip_while(|log| log.time > until);
    let mut logs: Vec<Log> =
        newest_first.filter(|log| node.is_none_or(|node| log.node == node)).take(count).cloned().collect();
    logs.reverse();
    logs
}

/// Returns a node's last lines up to a time, and its first ones in the second after it.
pub(crate) fn logs_around(world: &World<Host>, node: ProcessId, time: Time) -> Vec<Log> {
    const LINES_PER_SIDE: usize = 10;
    let later = world.monitor().logs.all.iter().skip_while(|log| log.time <= time);
    let later = later.take_while(|log| log.time <= time + SECOND).filter(|log| log.node == node);
    let mut logs = last_logs(world, Some(node), time, LINES_PER_SIDE);
    logs.extend(later.take(LINES_PER_SIDE).cloned());
    logs
}

/// Returns the errors that the clients have got and the messages that they have ignored, oldest first.
pub(crate) fn unsuccessful(world: &World<Host>) -> impl Iterator<Item = &Unsuccessful> {
    world.monitor().unsuccessful.all.iter().map(Rc::as_ref)
}

/// Returns the error that has halted the run, and its node.
pub(crate) fn fault(world: &World<Host>) -> Option<(ProcessId, &Fault)> {
    world.config().servers().find_map(|id| Some((id, world.node(id)?.server()?.fault.as_deref()?)))
}

/// Returns whether exactly one node shows that it is the leader, and all show the same term.
pub(crate) fn has_one_leader(world: &World<Host>) -> bool {
    if world.monitor().raft.monitor.coverage.is_raft_check_requested() {
        let [(_, term)] = leaders(world).collect::<Vec<_>>()[..] else { return false };
        let is_in_term = |id| Host::replica(world, id).is_some_and(|replica| replica.state.term == Some(term));
        return world.config().servers().all(is_in_term);
    }
    let cards: Vec<_> = world.config().servers().filter_map(|id| Some(&world.node(id)?.server()?.shown)).collect();
    let leaders = cards.iter().filter(|card| card.has_role("leader")).count();
    leaders == 1 && cards.iter().all(|card| card.term == cards[0].term)
}

/// The run of a program, at its cursor.
pub struct Inspection<'a>(pub(crate) &'a LiveRun);

impl<'a> Inspection<'a> {
    /// Returns `None` for any other run.
    pub fn of(session: &'a dyn Session) -> Option<Self> {
        session.as_run().filter(|run| run.setup().config.is::<Config>()).map(Self)
    }

    pub(crate) fn world(&self) -> &World<Host> {
        self.0.timeline().world().typed()
    }

    /// Works until `is_late` on the interpreters that the current branch needs in order to continue, and returns whether
    /// they are ready. Without this, a node's first event on a branch takes as long as all its earlier ones.
    pub fn prepare(&self, is_late: &dyn Fn() -> bool) -> bool {
        let tip = self.0.timeline().tip().typed::<Host>();
        let Program::Script(script, memo) = &tip.config().program else { return true };
        let mut states = tip.config().servers().filter_map(|id| Some((id, tip.node(id)?.server()?.state)));
        tip.halted().is_some() || states.all(|(id, state)| memo.borrow_mut().prepare(script, id, state, is_late))
    }

    /// Returns the last lines that one node or all have logged, oldest first.
    pub fn logs(&self, node: Option<ProcessId>, count: usize) -> Vec<Log> {
        last_logs(self.world(), node, Time::MAX, count)
    }

    /// Returns whether the nodes report the state of a Raft, as far as the run has been simulated.
    pub fn is_raft(&self) -> bool {
        self.0.timeline().tip().typed::<Host>().monitor().raft.is_active()
    }

    /// Warns if the last message that gave a client no result looks like a response, but lacks `in_reply_to`.
    pub fn warning(&self) -> Option<Text> {
        let last = self.world().monitor().unsuccessful.all.last()?;
        let Content::Ignored { name, output } = &last.content else { return None };
        let is_response = last.in_reply_to.is_none() && name.ends_with("_ok");
        is_response.then(|| text!("program.error.in-reply-to", output = plain(output)))
    }

    /// Returns the line of the script that sent the selected message, or that sent the message which the selected step
    /// received.
    pub fn line(&self, selection: Selection) -> Option<u32> {
        let timeline: &Timeline = self.0.timeline();
        // If a step delivered or lost a message, returns the message's id and the step that sent it.
        let message_of = |step| {
            let record =
                timeline.record(step).filter(|record| matches!(record.kind, StepKind::Deliver | StepKind::Lose))?;
            Some((MessageId(record.item), record.cause))
        };
        let (id, sending_step) = match selection {
            Selection::Message(id) => self.0.step_of(selection).map(|step| (id, step)).or_else(|| {
                let past_steps = (0..timeline.world().steps().0).rev().map(StepId);
                past_steps.filter_map(message_of).find(|(past_id, _)| *past_id == id)
            })?,
            Selection::Step(step) => message_of(step)?,
            Selection::Process(_) | Selection::Entry(..) => return None,
        };
        let world: AnyWorld = timeline.world_after(sending_step)?;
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
