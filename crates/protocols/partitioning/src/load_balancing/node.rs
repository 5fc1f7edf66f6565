//! The three roles and their messages.

use super::balancer::Balancer;
use super::server::Server;
use super::users::Users;
use super::{Cx, LoadBalancing};
use consistory_kernel::{Event, ProcessId, Time};
use consistory_protocol_api::Message;
use std::rc::Rc;

pub(super) const USERS: ProcessId = ProcessId(0);
pub(super) const BALANCER: ProcessId = ProcessId(1);
/// The id of the first server.
pub(super) const FIRST_SERVER: u16 = 2;

/// A request id and an attempt number, starting at 1.
pub(super) type Attempt = (u64, u8);

/// One attempt of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Job {
    pub(super) attempt: Attempt,
    /// The service time at full speed.
    pub(super) work: Time,
    pub(super) key: u32,
}

/// A scenario command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Command {
    Burst(u32),
    Speed(u32),
    Weight(ProcessId, u32),
}

#[derive(Clone, Debug, Hash, Message)]
#[message(prefix = "load-balancing", bytes = 64)]
pub(crate) enum Message {
    #[message(filled('R', Circle), says = "load-balancing.says.work")]
    Request(Job),
    #[message(hollow('R', Circle), says = "load-balancing.says.done")]
    Response { attempt: Attempt, is_success: bool },
    #[message(filled('X', Triangle))]
    Cancel(Attempt),
    #[message(filled('H', Diamond), name = "HealthCheck", alias = "Check", periodic)]
    Check(u32),
    #[message(hollow('H', Diamond))]
    Healthy(u32),
    #[message(filled('I', Square))]
    Idle,
    #[message(filled('B', Square))]
    Hello,
    #[message(filled('O', Hexagon), name = "Command", alias = "Order")]
    Order(Command),
    /// Withdraws the losing attempt of a hedged request. Unlike `Cancel`, it is no failure and reaches the server.
    #[message(filled('A', Triangle))]
    Abort(Attempt),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    Arrival,
    Deadline,
    Breaker,
    Checks,
    Loads,
    Return(ProcessId),
    Finish(u32),
}

/// An event that a step reports to the monitor.
#[derive(Clone, Debug)]
pub(super) enum MonitorEvent {
    UsersBooted,
    Started(u64),
    Retried,
    Completed { request: u64, took: Option<Time> },
    Sent(ProcessId, u32),
    Queued,
    Worked { request: u64, took: Time },
    Aborted { took: Time },
}

/// The in-memory state of a node.
#[derive(Clone, Debug, Hash)]
pub(crate) enum Node {
    Users(Box<Users>),
    Balancer(Box<Balancer>),
    Server(Server),
}

impl Node {
    pub(super) fn start(cx: &mut Cx<'_>, incarnations: &Rc<u32>) -> Self {
        match cx.me() {
            USERS => Self::Users(Users::start(cx, **incarnations).into()),
            BALANCER => Self::Balancer(Balancer::start(cx).into()),
            _ => Self::Server(Server::start(cx)),
        }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: &Event<LoadBalancing>) {
        match self {
            Self::Users(users) => users.step(cx, event),
            Self::Balancer(balancer) => balancer.step(cx, event),
            Self::Server(server) => server.step(cx, event),
        }
    }

    /// Returns the events of the last step.
    pub(super) fn monitor_events(&self) -> &[MonitorEvent] {
        match self {
            Self::Users(users) => &users.monitor_events.0,
            Self::Balancer(balancer) => &balancer.monitor_events.0,
            Self::Server(server) => &server.monitor_events.0,
        }
    }

    pub(super) fn users(&self) -> Option<&Users> {
        if let Self::Users(users) = self { Some(users) } else { None }
    }

    pub(super) fn server(&self) -> Option<&Server> {
        if let Self::Server(server) = self { Some(server) } else { None }
    }

    pub(super) fn balancer(&self) -> Option<&Balancer> {
        if let Self::Balancer(balancer) = self { Some(balancer) } else { None }
    }
}
