//! A probe node, which executes its client's commands and logs every event with its local time.

use consistory_kernel::{
    Answer, ClientPolicy, Cx, Event, Latency, Limits, MS, Network, Observation, Observer, OpKind, Operation, Parameter,
    ParameterKind, Payload, ProcessId, Protocol, Ruling, Setup, Storage, Time,
};

/// The protocol.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) struct Probe;

/// A client's command. The node responds immediately, unless the command says otherwise.
#[derive(Clone, Debug, Hash, PartialEq)]
pub(crate) enum Order {
    Send { to: u16, tag: u8, bytes: u32 },
    Arm { timer: u8, low: Time, high: Time },
    Disarm(u8),
    Persist(u32),
    Choose(&'static str, u32),
    Several(Vec<Order>),
    Answer(u16),
    Redirect(Option<u16>),
    Refuse,
    Ignore,
}

/// An event in a node's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Heard {
    Booted(usize),
    Message { from: u16, tag: u8 },
    Timer(u8),
    Order { client: u16, serial: u32 },
    Chosen(u32),
}

/// A message between probes.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Letter {
    pub(crate) tag: u8,
    pub(crate) bytes: u32,
}

/// A node's state: its events with their local times.
#[derive(Clone, Debug, PartialEq, Hash)]
pub(crate) struct Notebook {
    pub(crate) heard: Vec<(Time, Heard)>,
}

/// The monitor, which counts observed steps and the longest observed log of the first node.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Observed {
    pub(crate) steps: u32,
    pub(crate) read: usize,
}

#[derive(Clone, Copy, Hash)]
pub(crate) enum Mutant {
    Deaf,
}

impl From<Mutant> for u8 {
    fn from(mutant: Mutant) -> Self {
        mutant as Self
    }
}

fn obey(cx: &mut Cx<'_, Probe>, node: &mut Notebook, order: &Order) -> Option<Answer<u32>> {
    match order {
        Order::Send { to, tag, bytes } => cx.send(ProcessId(*to), Letter { tag: *tag, bytes: *bytes }),
        Order::Arm { timer, low, high } => cx.set_timer(*timer, *low..=*high),
        Order::Disarm(timer) => cx.cancel_timer(*timer),
        Order::Persist(value) => cx.persist(*value),
        Order::Choose(key, options) => {
            let chosen = cx.choose(key, *options);
            node.heard.push((cx.now(), Heard::Chosen(chosen)));
            return Some(Answer::Done(chosen));
        }
        Order::Several(orders) => {
            let mut last = Some(Answer::Done(0));
            for order in orders {
                last = obey(cx, node, order);
            }
            return last;
        }
        Order::Redirect(to) if to.is_none_or(|to| ProcessId(to) != cx.me()) => {
            return Some(Answer::Redirect(to.map(ProcessId)));
        }
        Order::Redirect(_) => {}
        Order::Answer(client) => cx.reply(ProcessId(*client), 1, Answer::Done(0)),
        Order::Refuse => return Some(Answer::Failed),
        Order::Ignore => return None,
    }
    Some(Answer::Done(u32::from(cx.me().0)))
}

/// A node's durable log.
#[derive(Clone, Debug, Default, PartialEq, Hash)]
pub(crate) struct Log(pub(crate) Vec<u32>);

impl Storage for Log {
    type Write = u32;
    type Directive = u32;

    fn write(&mut self, write: &u32) {
        self.0.push(*write);
    }

    fn prepare(&mut self, directive: &u32) {
        self.write(directive);
    }
}

impl Payload for Letter {
    fn kind(&self) -> u8 {
        self.tag
    }

    fn bytes(&self) -> u32 {
        self.bytes
    }
}

impl Operation for Order {
    type Reply = u32;
    type Memory = ();

    fn of_kind(kind: OpKind, key: u32, value: i64) -> Option<Self> {
        match kind {
            // A command that changes nothing and identifies the key.
            OpKind::Read => Some(Order::Disarm(u8::try_from(key).ok()?)),
            OpKind::Write => Some(Order::Persist(u32::try_from(value).ok()?)),
            OpKind::CompareAndSet | OpKind::Append | OpKind::ReadList => None,
        }
    }
}

impl Observer<Probe> for Observed {
    fn observe(&mut self, seen: &Observation<'_, Probe>, _ruling: &mut Ruling) {
        self.steps += 1;
        let first = seen.nodes[0].as_ref().map_or(0, |node| node.heard.len());
        self.read = self.read.max(first);
    }
}

impl Protocol for Probe {
    /// The heartbeat interval. If it is nonzero, each node periodically sends a packet to its neighbour.
    type Config = Time;
    type Node = Notebook;
    type Durable = Log;
    type Message = Letter;
    type Timer = u8;
    type Op = Order;
    type Mutant = Mutant;
    type Monitor = Observed;

    const PARAMETERS: &'static [Parameter<Time>] =
        &[Parameter::live("beat", "", ParameterKind::Duration(0, Time::MAX), |beat| beat)];

    fn start(cx: &mut Cx<'_, Self>, Log(durable): &Log) -> Notebook {
        if *cx.config() > 0 {
            cx.set_timer(BEAT, *cx.config()..=2 * *cx.config());
        }
        Notebook { heard: vec![(cx.now(), Heard::Booted(durable.len()))] }
    }

    fn step(cx: &mut Cx<'_, Self>, node: &mut Notebook, event: Event<Self>) {
        let now = cx.now();
        match event {
            Event::Message { from, message } => {
                if !cx.is_off(Mutant::Deaf) {
                    node.heard.push((now, Heard::Message { from: from.0, tag: message.tag }));
                }
            }
            Event::Timer(timer) => {
                node.heard.push((now, Heard::Timer(timer)));
                if timer == BEAT {
                    let to = ProcessId((cx.me().0 + 1) % cx.nodes());
                    cx.send(to, Letter { tag: BEAT, bytes: 10 });
                    cx.set_timer(BEAT, *cx.config()..=2 * *cx.config());
                }
            }
            Event::Client(request) => {
                node.heard.push((now, Heard::Order { client: request.client.0, serial: request.serial }));
                if let Some(answer) = obey(cx, node, &request.op) {
                    cx.reply(request.client, request.serial, answer);
                }
            }
        }
    }

    fn times_out(timer: u8) -> bool {
        timer == 1
    }
}

/// The heartbeat timer.
pub(crate) const BEAT: u8 = 200;

/// Returns a setup with 10 ms between nodes and no client latency, so that commands execute immediately.
pub(crate) fn setup(nodes: u16, clients: u16) -> Setup<Probe> {
    let mut network = Network::default();
    network.latency = Latency::Constant(10 * MS);
    for client in (nodes..nodes + clients).map(ProcessId) {
        for node in (0..nodes).map(ProcessId) {
            network.link_latency.insert((client, node), Latency::Constant(0));
            network.link_latency.insert((node, client), Latency::Constant(0));
        }
    }
    Setup {
        nodes,
        clients,
        config: 0,
        network,
        mutants: 0,
        seed: 1,
        directives: Vec::new(),
        policy: ClientPolicy::default(),
        limits: Limits::default(),
    }
}
