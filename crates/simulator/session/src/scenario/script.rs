//! A parsed scenario: its lines, statements and actions.

use super::custom_text::{Caption, CustomText};
use super::token::Token;
use consistory_kernel::{DiskOutcome, Edit, MessageAction, Moment, ProcessId, RuleState, Time};

/// A parsed scenario.
#[derive(Clone, Debug)]
pub struct Script<'a> {
    /// The protocol's id.
    pub protocol: Token<'a>,
    /// The lines after it, in order.
    pub lines: Vec<Line<'a>>,
    /// The custom title, if any.
    pub title: Option<CustomText>,
}

/// One line.
#[derive(Clone, Debug)]
pub struct Line<'a> {
    /// Its first token, for error positions.
    pub token: Token<'a>,
    /// When it happens; `None` means now.
    pub at: Option<Moment>,
    /// Its statement.
    pub statement: Statement<'a>,
}

/// A statement of the scenario language.
#[derive(Clone, Debug)]
pub enum Statement<'a> {
    /// `set nodes=5 loss=2%`: names and values.
    Set(Vec<Setting<'a>>),
    /// An action on the run, such as a fault or a client request.
    Act(Action<'a>),
    /// `run 300ms`.
    Run(Time),
    /// `await leader within 2s`.
    Await(Condition<'a>, Time),
    /// `expect election-safety holds`, `expect leader n3`, `expect not leader`.
    Expect(Expected<'a>),
    /// `say raft.split-vote.why`, `say en "No candidate has a majority."`.
    Say(Caption),
    /// `cursor 300ms`, `cursor 300ms/2`: where the page opens the run.
    Cursor(Moment),
    /// A directive or a statement of the protocol: its keyword and arguments.
    Directive(Token<'a>, Vec<Token<'a>>),
}

/// A condition: a keyword and its arguments, either built in or defined by the protocol.
pub(crate) type Condition<'a> = Vec<Token<'a>>;

/// The subject of an `expect` statement.
#[derive(Clone, Debug)]
pub enum Expected<'a> {
    /// A property holds.
    Holds(Token<'a>),
    /// A property was violated.
    Violated(Token<'a>),
    /// A reachability or liveness property was satisfied.
    Reached(Token<'a>),
    /// A condition holds.
    So(Condition<'a>),
    /// A condition does not hold.
    Not(Condition<'a>),
}

/// An action on the run.
#[derive(Clone, Debug)]
pub enum Action<'a> {
    /// An edit that names nothing to resolve: `heal`, `drop m17`, `inject-faults off`, `adversary on`, `play by-hand`.
    Plain(Edit),
    /// An edit of a process: `restart n1`, and likewise `leave`, `join`, `pause` and `resume`.
    Process(fn(ProcessId) -> Edit, Token<'a>),
    /// An edit of a node with a duration: `timeout n1`, `rearm n1 40ms`, `slow n1 20ms`, `slow-disk n1 20ms`.
    Timed(fn(ProcessId, Time) -> Edit, Token<'a>, Time),
    /// An edit of each direction of a link: `cut n1 -> n2`, `restore n1 -- n2`.
    Link(fn(ProcessId, ProcessId) -> Edit, Link<'a>),
    /// `crash n1`, `crash n1 lose-disk`, `crash n1 tear-disk 2`.
    Crash(Token<'a>, DiskOutcome),
    /// `spread`.
    Spread,
    /// `align`.
    Align,
    /// `skew n1 +15%`, in parts per million.
    Skew(Token<'a>, i32),
    /// `partition {n1 n2} {n3 n4 n5}`.
    Partition(Vec<Vec<Token<'a>>>),
    /// `latency n1 -> n2 40ms`: a distribution for one direction of a link.
    LinkLatency(Token<'a>, Token<'a>, Token<'a>),
    /// `drop n1 -> n2 AppendEntries`: the next such message.
    Next {
        /// Sender.
        from: Token<'a>,
        /// Receiver.
        to: Token<'a>,
        /// Kind; any if not given.
        kind: Option<Token<'a>>,
        /// The action on the message.
        act: MessageAction,
    },
    /// `client c1 write x 1`, `client c1 via n2 read x`.
    Client {
        /// The client.
        client: Token<'a>,
        /// The node to contact first.
        via: Option<Token<'a>>,
        /// The operation's tokens.
        operation: Vec<Token<'a>>,
    },
    /// `jump n1 +200ms`, in microseconds.
    Jump(Token<'a>, i64),
    /// `flap n1 -> n2 up 200ms down 100ms`.
    Flap {
        /// The link.
        link: Link<'a>,
        /// How long the link stays up, in microseconds.
        up: Time,
        /// How long the link stays down, in microseconds.
        down: Time,
    },
    /// `mutant count-old-terms` disables the rule; `mutant count-old-terms off` enables it again.
    Mutant(Token<'a>, RuleState),
    /// `workload c1 read=6 write=3 cas=1 keys=2 think=20ms..60ms ask=any`, `workload c1 off`.
    Workload(Token<'a>, Vec<Setting<'a>>),
    /// `client-timeouts c1 retry=250ms give_up=2s`.
    Patience(Token<'a>, Vec<Setting<'a>>),
    /// `fire n1 election`, `fire c1 retry`.
    Fire(Token<'a>, Token<'a>),
}

/// `n1 -> n2`, or `n1 -- n2` for both directions.
#[derive(Clone, Debug)]
pub struct Link<'a> {
    pub(super) from: Token<'a>,
    pub(super) to: Token<'a>,
    pub(super) is_two_way: bool,
}

/// A name and its value.
pub(crate) type Setting<'a> = (Token<'a>, Token<'a>);
