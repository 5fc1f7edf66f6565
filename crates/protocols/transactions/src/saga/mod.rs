//! Two alternatives to atomic commit. A saga commits each step separately and compensates if a later step fails
//! (Garcia-Molina and Salem 1987). Try-confirm-cancel (TCC) reserves resources first (Helland 2007).
//!
//! `coordinator` drives a transaction, `participant` executes its steps, and `undo` compensates them. `diagram`
//! draws the transaction that `trace` reconstructs, and `why` words the decisions.

mod coordinator;
mod diagram;
mod node;
mod notes;
mod oracle;
mod participant;
pub(crate) mod properties;
mod spec;
mod step_names;
mod trace;
mod undo;
mod view;
mod why;

use consistory_kernel::{ClientRules, MS, Parameter, Ppm, ProcessId, Protocol, Time, choices};
use consistory_protocol_api::{Parameters, forward, mutants};
use std::rc::Rc;

consistory_protocol_api::register!(Saga);

#[derive(Clone, Copy, Debug)]
pub(crate) struct Saga;

type Cx<'a> = consistory_kernel::Cx<'a, Saga>;

const COORDINATOR: ProcessId = ProcessId(0);

#[derive(Clone, Debug, Parameters)]
#[parameters(prefix = "saga")]
pub(crate) struct Config {
    #[parameter(fixed, choice, default = Style::Saga)]
    style: Style,
    #[parameter(live, duration = MS..=600_000 * MS, default = 100 * MS)]
    retry: Time,
    /// How many times a step is sent before the transaction is aborted.
    #[parameter(live, number = 1..=100, default = 3)]
    attempts: u32,
    /// The probability that a compensation or cancellation fails, in parts per million.
    #[parameter(live, ratio = ..=1_000_000, default = 0)]
    undo_fails: Ppm,
    /// The names of the steps, from `rm1` on. They change only what is displayed.
    #[parameter(skip)]
    steps: Rc<[step_names::StepName]>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Style {
    Saga,
    Tcc,
}

choices! { Style {
    Saga = "saga", "saga.parameter.style.saga";
    Tcc = "tcc", "saga.parameter.style.tcc";
} }

mutants! { "saga.mutant." {
    /// A duplicate step is executed again.
    RepeatSteps = "repeat-steps" breaks "all-or-nothing",
    /// A compensation that arrives before its step is not recorded.
    ForgetEarlyUndo = "forget-early-undo" breaks "all-or-nothing",
    /// A failed compensation is not retried.
    GiveUp = "give-up" breaks "all-or-nothing",
    /// A try ignores the reservations of other transactions.
    IgnoreReservations = "ignore-reservations" breaks "covered",
    /// The coordinator accepts a step's response after it has begun to undo.
    AcceptLateReply = "accept-late-reply" breaks "all-or-nothing",
    /// A participant executes a step of a transaction that has ended.
    AcceptLateStep = "accept-late-step" breaks "all-or-nothing",
    /// The coordinator takes a repeated reply to an earlier step for the awaited one.
    AcceptAnyReply = "accept-any-reply" breaks "all-or-nothing",
} }

impl Protocol for Saga {
    type Config = Config;
    type Node = node::Node;
    type Durable = node::Durable;
    type Message = node::Message;
    type Timer = u32;
    type Op = crate::atomic_commit::op::Transaction;
    type Mutant = Mutant;
    type Monitor = properties::Monitor;

    const PARAMETERS: &'static [Parameter<Config>] = Config::PARAMETERS;

    const CLIENTS: ClientRules<Self> = ClientRules { has_one_server: true, ..ClientRules::DEFAULT };

    forward!(start => node::Node::start, step => node::Node::step);
}
