//! Epidemics: updates that spread through a replicated database as rumours and diseases do.
//!
//! Demers, Greene, Hauser, Irish, Larson, Shenker, Sturgis, Swinehart and Terry, "Epidemic Algorithms for Replicated Database
//! Maintenance", 1987. Every node may change an item, and calls another one now and then, drawn at random; nobody keeps a
//! list of who knows what. Direct mail, anti-entropy and rumour mongering are the paper's; flooding is what one does where
//! each node knows its neighbours only. [`item`] is what the database holds, [`message`] what is sent, [`node`] the state
//! machine with [`calls`], [`rumours`] who loses interest when, [`neighbours`] whom a node can call, [`theory`] what the
//! curve should be. [`properties`] judges and counts, [`mutants`] switches rules off, [`view`] draws.

mod calls;
pub mod item;
pub mod message;
pub mod mutants;
pub mod neighbours;
pub mod node;
pub mod op;
pub mod properties;
pub mod rumours;
mod spec;
#[cfg(test)]
mod tests;
pub mod theory;
mod view;
mod why;

use consistory_kernel::{Chosen, Cx, Event, MS, Parameter, ParameterKind, Protocol, Time, choices, parameters};
use item::Database;
use message::Message;
use mutants::Mutant;
use neighbours::Peers;
use node::Node;
use op::Op;
use properties::Monitor;

pub use Epidemics as Registered;

/// The protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Epidemics;

/// Parameters, the same on every node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Config {
    /// How updates spread.
    pub spread: Spread,
    /// Which way they go in a call.
    pub direction: Direction,
    /// Whether who told a rumour hears if it was news.
    pub feedback: bool,
    /// How a node loses interest.
    pub stop: Stop,
    /// After how many calls in vain it does, or on the average.
    pub k: u32,
    /// Whether all call at the same time.
    pub rounds: Rounds,
    /// The time from one call of a node to its next, in microseconds.
    pub every: Time,
    /// Whom a node can call.
    pub peers: Peers,
    /// How many calls a node takes between two of its own; 0 for any number.
    pub connections: u32,
    /// How many others a node tries when the one that it called was busy.
    pub hunt: u32,
    /// How long a node remembers that an item was deleted, in microseconds.
    pub certificates: Time,
}

/// How updates spread.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Spread {
    /// Who has heard something tells others, until it loses interest (§1.4).
    Rumour,
    /// Everybody compares all that it has with somebody, for ever (§1.3).
    AntiEntropy,
    /// Who changes an item tells everybody, once (§1.2).
    DirectMail,
    /// Who hears something for the first time tells all its neighbours but the one that it has it from.
    Flood,
}

/// Which way updates go in a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Direction {
    /// From who calls.
    Push,
    /// To who calls.
    Pull,
    /// Both ways.
    PushPull,
}

impl Direction {
    /// Whether who calls tells.
    pub fn pushes(self) -> bool {
        matches!(self, Self::Push | Self::PushPull)
    }

    /// Whether who calls asks.
    pub fn pulls(self) -> bool {
        matches!(self, Self::Pull | Self::PushPull)
    }
}

/// How a node loses interest in a rumour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Stop {
    /// After `k` rounds in vain, without one between them in which it was news to somebody.
    Counter,
    /// In each round in vain with the probability 1/k.
    Coin,
}

/// When nodes call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Rounds {
    /// All at the same time. What a node hears in a round it passes on in the next.
    Synchronous,
    /// Each at times of its own, and it passes on at once what it has heard.
    Continuous,
}

choices! { Spread {
    Rumour = "rumour", "epidemics.spread.rumour";
    AntiEntropy = "anti-entropy", "epidemics.spread.anti_entropy";
    DirectMail = "direct-mail", "epidemics.spread.direct_mail";
    Flood = "flood", "epidemics.spread.flood";
} }

choices! { Direction {
    Push = "push", "epidemics.direction.push";
    Pull = "pull", "epidemics.direction.pull";
    PushPull = "push-pull", "epidemics.direction.push_pull";
} }

choices! { Stop {
    Counter = "counter", "epidemics.stop.counter";
    Coin = "coin", "epidemics.stop.coin";
} }

choices! { Rounds {
    Synchronous = "synchronous", "epidemics.rounds.synchronous";
    Continuous = "continuous", "epidemics.rounds.continuous";
} }

/// The timers of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Its next call.
    Call,
}

impl Protocol for Epidemics {
    type Config = Config;
    type Node = Node;
    type Durable = Database;
    type Message = Message;
    type Timer = Timer;
    type Op = Op;
    type Mutant = Mutant;
    type Monitor = Monitor;

    const IS_OPEN: bool = true;

    const PARAMETERS: &'static [Parameter<Config>] = parameters! { "epidemics.parameter." {
        live spread: ParameterKind::Choice(Spread::CHOICES),
        live direction: ParameterKind::Choice(Direction::CHOICES),
        live feedback: ParameterKind::SWITCH,
        live stop: ParameterKind::Choice(Stop::CHOICES),
        live k: ParameterKind::Number(1, 100),
        fixed rounds: ParameterKind::Choice(Rounds::CHOICES),
        live every: ParameterKind::Duration(MS, 60_000 * MS),
        fixed peers: ParameterKind::Choice(Peers::CHOICES),
        live connections: ParameterKind::Number(0, 100),
        live hunt: ParameterKind::Number(0, 100),
        live certificates: ParameterKind::Duration(0, 3_600_000 * MS),
    } };

    fn start(cx: &mut Cx<'_, Self>, database: &Database) -> Node {
        Node::start(cx, database)
    }

    fn step(cx: &mut Cx<'_, Self>, node: &mut Node, event: Event<Self>) {
        node.step(cx, event);
    }
}
