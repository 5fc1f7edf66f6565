//! The two kinds of nodes, with their disks and timers.

use super::broker::Broker;
use super::controller::Controller;
use super::log::{Log, Record};
use super::message::{Error, Metadata};
use super::{CONTROLLER, Cx, Kafka};
use consistory_kernel::{Event, Fact, Never, ProcessId, Storage};
use std::rc::Rc;

/// The timers of all nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    /// The controller has not heard from a broker.
    Session(ProcessId),
    Heartbeat,
    /// A follower has had no response.
    Refetch,
    /// The leader has held a follower's fetch for long enough.
    FetchWait(ProcessId),
    /// A follower has not caught up with the leader.
    Lag(ProcessId),
}

/// The controller's metadata, or a broker's log.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Disk {
    pub(super) metadata: Option<Rc<Metadata>>,
    pub(super) incarnation: Option<u32>,
    pub(super) log: Log,
}

/// A write to a disk.
#[derive(Clone, Debug, Hash)]
pub(crate) enum Write {
    Metadata(Rc<Metadata>),
    Incarnation(u32),
    Append(Vec<Record>),
    Truncate(u32),
}

impl Storage for Disk {
    type Write = Write;
    type Directive = Never;

    fn write(&mut self, write: &Write) {
        match write {
            Write::Metadata(metadata) => self.metadata = Some(Rc::clone(metadata)),
            Write::Incarnation(incarnation) => self.incarnation = Some(*incarnation),
            Write::Append(records) => records.iter().for_each(|record| self.log.push(*record)),
            Write::Truncate(end) => self.log.truncate(*end),
        }
    }
}

/// The volatile state of a node.
#[derive(Clone, Debug, Hash)]
pub(crate) enum Node {
    Controller(Controller),
    Broker(Box<Broker>),
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_>, disk: &Disk) -> Self {
        if cx.me() == CONTROLLER {
            Self::Controller(Controller::start(cx, disk))
        } else {
            Self::Broker(Box::new(Broker::start(cx, disk)))
        }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<Kafka>) {
        match self {
            Self::Controller(controller) => controller.step(cx, event),
            Self::Broker(broker) => broker.step(cx, event),
        }
    }

    pub(super) fn broker(&self) -> Option<&Broker> {
        if let Self::Broker(broker) = self { Some(broker) } else { None }
    }
}

/// Notes that this node rejects a request about a broker.
pub(super) fn note_error(cx: &mut Cx<'_>, key: &'static str, broker: ProcessId, error: Error) {
    let (node, broker) = (("node", Fact::Process(cx.me())), ("broker", Fact::Process(broker)));
    cx.note(key, &[node, broker, ("error", Fact::Word(error.word()))]);
}

/// Returns the facts of a note about this node and an offset.
pub(super) fn at_offset(cx: &Cx<'_>, offset: u32) -> [(&'static str, Fact); 2] {
    [("node", Fact::Process(cx.me())), ("offset", Fact::count(offset))]
}
