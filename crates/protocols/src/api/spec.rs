//! What a protocol folder provides beyond its state machine: descriptions, pictures, parsers.

use crate::api::message_style::Looks;
pub use crate::api::metadata::{MutantInfo, Part, Property};
pub use crate::api::names::{Group, Names, names_of, parse_process, process_name};
use crate::api::words::Words;
use consistory_checks::{Call, Object, Value};
use consistory_kernel::{
    ClientPolicy, DirectiveOf, FaultsSeen, Limits, MS, MessageId, Network, Never, Operation, ProcessId, Protocol,
    Recipients, Setup, Time, World,
};
use consistory_scene::{
    Board, Card, ColourScheme, Curve, Explanation, Field, Matrix, NodeStyle, Placement, Shape, Sign, Strip, Subject,
    Text, Tone,
};

/// How a protocol is drawn, and how it explains what is drawn.
pub trait Picture: Protocol<Message: Looks> {
    /// What its terms, ballots or epochs are called, if it has any: they are the bands of the timeline.
    const EPOCHS: Option<EpochName> = None;

    /// A node that is up, as a card. Status and health are filled in by the caller.
    fn card(world: &World<Self>, id: ProcessId, node: &Self::Node) -> Card;
    /// What the card of a node that is down shows of its disk.
    fn stored(_disk: &Self::Durable) -> Option<Strip> {
        None
    }
    /// How a message between nodes looks.
    fn glyph(message: &Self::Message) -> Glyph {
        message.look().glyph(Sign::None, Tone::Neutral)
    }
    /// What a message between nodes carries, for the inspector.
    fn message_fields(_message: &Self::Message) -> Vec<Field> {
        Vec::new()
    }
    /// What a node knows, for the inspector.
    fn node_fields(world: &World<Self>, id: ProcessId, node: &Self::Node) -> Vec<Field> {
        Self::card(world, id, node).fields
    }
    /// Why something is so, or is not: the rule, the numbers and what is missing. The first answer is the one that matters most.
    fn why(_world: &World<Self>, _subject: Subject) -> Vec<Explanation> {
        Vec::new()
    }
    /// How its nodes look where there are too many for cards; a row for each look. Empty where there cannot be so many.
    const LOOKS: &'static [NodeStyle] = &[];
    /// The place in [`Picture::LOOKS`] of a node that is up. It is asked of every node in each frame.
    fn look_of(_world: &World<Self>, _id: ProcessId, _node: &Self::Node) -> u8 {
        0
    }
    /// What else the signs of a crowd can tell of its nodes, for readers who choose it.
    const ASPECTS: &'static [ColourScheme] = &[];
    /// The place in the looks of an aspect, by its place, of a node that is up.
    fn aspect_of(_world: &World<Self>, _aspect: usize, _node: &Self::Node) -> u8 {
        0
    }
    /// What is counted while the run goes on, for the timeline: of a run as far as it is known, for a reader at that time.
    fn curve(_world: &World<Self>, _now: Time) -> Option<Curve> {
        None
    }
    /// How something has come to a node: from whom to whom, and when, the first one first.
    fn thread(_world: &World<Self>, _id: ProcessId) -> Vec<(ProcessId, Time)> {
        Vec::new()
    }
    /// The word key of what its nodes hold, where that is no log: the name of the panel that shows the board.
    const HELD: Option<&'static str> = None;
    /// Who holds what, beside the logs or in their place.
    fn board(_world: &World<Self>) -> Option<Board> {
        None
    }
    /// The logs of all nodes, if the protocol has logs.
    fn matrix(_world: &World<Self>) -> Option<Matrix> {
        None
    }
}

/// A protocol as the rest of the project sees it.
pub trait Spec: Picture + Protocol<Op: ClientOp> {
    /// The id in links, scenarios and on the command line; also the folder's name.
    const ID: &'static str;
    /// The word key of its name.
    const TITLE: &'static str;
    /// The word key of a sentence about it.
    const SUMMARY: &'static str;
    /// Its properties; a property's number is its position.
    const PROPERTIES: &'static [Property] = &[];
    /// Its mutants; a mutant's number is its position.
    const MUTANTS: &'static [MutantInfo] = &[];
    /// The keywords of its own scenario directives.
    const DIRECTIVES: &'static [&'static str] = &[];
    /// An example of each statement of its own: see [`Spec::order`]. With it the key of the words that tell it, which may
    /// name `all` that follows the keyword, or its `first` word and the `rest`.
    const ORDERS: &'static [(&'static str, &'static str)] = &[];
    /// Statements that random faults say now and then; `?` stands for the name of some node.
    const TRIED: &'static [&'static str] = &[];
    /// What is counted while it runs: shown above its board and in contests, and each a metric and a condition.
    const FIGURES: &'static [crate::api::figures::Counted<Self>] = &[];
    /// So many of its first nodes have roles of their own, such as a master's. The parameter `servers` counts the others.
    const STAFF: u16 = 0;
    /// By so many notches a page plays it faster than others, where single messages matter less than what they add up to.
    const HASTE: u8 = 0;
    /// How many nodes it may have.
    const NODES_MAX: u16;
    /// What it bears: its `Always` properties hold as long as nothing worse happens.
    const BEARS: Bears = Bears::Everything;
    /// The texts of its scenarios, in the order of [`crate::api::scenarios::of`].
    const SCENARIOS: &'static [&'static str];
    /// The words that its folder has, and those that it shares with a few others.
    const WORDS: &'static [Words];
    /// Translations that are loaded with [`crate::AnyAnswers`] instead of [`Spec::WORDS`]. The built-in protocols have none.
    const ANSWERS: &'static [Words] = &[];
    /// The metrics that it defines beyond those of every protocol.
    const METRICS: &'static [Metric] = &[];

    /// The run that the page opens with: five nodes, two clients, the paper's parameters.
    fn defaults() -> Setup<Self>;

    /// Whether what it promises is promised under these parameters; random faults then try them.
    fn promises(_setup: &Setup<Self>) -> bool {
        true
    }

    /// The names of its nodes; each role is a row of the stage.
    fn names(nodes: u16, _config: &Self::Config) -> Names {
        Names::plain(nodes)
    }

    /// Where its nodes stand: on a ring, or in a row for each role, unless it says otherwise.
    fn place(world: &World<Self>) -> Placement {
        Placement::Rows(names_of(world).rows())
    }
    /// Who is whose neighbour, each pair once, where not everybody is everybody's.
    fn links(_world: &World<Self>) -> Vec<(ProcessId, ProcessId)> {
        Vec::new()
    }

    /// Whether a condition of scenarios is so, by its words; `None` when the protocol knows no such condition.
    fn condition(_world: &World<Self>, _words: &[&str]) -> Option<bool> {
        None
    }

    /// What a statement of its own tells whom, by its words.
    fn order(_words: &[&str], _names: Names) -> Option<(Recipients, Self::Message)> {
        None
    }

    /// Parses the arguments of one of its directives, after the node's name.
    fn parse_directive(_keyword: &str, _arguments: &[&str], _names: Names) -> Option<DirectiveOf<Self>> {
        None
    }
    /// A directive in the scenario language, as its keyword and its arguments after the node's name.
    fn directive_text(_directive: &DirectiveOf<Self>) -> (&'static str, String) {
        Default::default()
    }

    /// Whether an `Eventually` property is so now.
    fn eventually(_world: &World<Self>, _property: usize) -> bool {
        false
    }
    /// The present leader with as many other nodes as the rest can do without: a client that reaches the rest is then
    /// answered all the same. Empty where that is not promised.
    fn dispensable(_world: &World<Self>) -> Vec<ProcessId> {
        Vec::new()
    }
    /// How many acknowledged writes were lost so far; `None` where the protocol does not count them.
    fn lost_writes(_world: &World<Self>) -> Option<u64> {
        None
    }
    /// The values of a metric of its own; none when the run does not define it.
    fn metric(_world: &World<Self>, _metric: usize) -> Vec<u64> {
        Vec::new()
    }
}

/// What clients ask, in the notations of scenarios, pictures and histories.
pub trait ClientOp: Operation {
    /// What clients share.
    const OBJECT: Object;
    /// An example of each operation, in the scenario language.
    const FORMS: &'static [&'static str];

    /// Parses an operation in the scenario language.
    fn parse(text: &str) -> Option<Self>;
    /// The operation in the scenario language.
    fn text(&self) -> String;
    /// The operation as the stage shows it while pending: `x ← 1`.
    fn label(&self) -> Text;
    /// The operation with its reply, as the stage shows it afterwards: `x → 1`.
    fn answered(&self, reply: &Self::Reply) -> Text;
    /// The operation in a client history: the key of the object that it is about, and what it asks.
    fn call(&self) -> (Value, Call);
    /// What a reply returns in a client history; `None` where the operation was refused and never took effect.
    fn returned(reply: &Self::Reply) -> Option<Value>;
    /// A reply, for the inspector.
    fn reply_text(reply: &Self::Reply) -> String;
}

impl ClientOp for Never {
    const OBJECT: Object = Object::Register;
    const FORMS: &'static [&'static str] = &[];

    fn parse(_: &str) -> Option<Self> {
        None
    }
    fn text(&self) -> String {
        match *self {}
    }
    fn label(&self) -> Text {
        match *self {}
    }
    fn answered(&self, _: &Self) -> Text {
        match *self {}
    }
    fn call(&self) -> (Value, Call) {
        match *self {}
    }
    fn returned(reply: &Self) -> Option<Value> {
        match *reply {}
    }
    fn reply_text(reply: &Self) -> String {
        match *reply {}
    }
}

/// What a protocol calls its epochs: "term 2".
#[derive(Clone, Copy, Debug)]
pub struct EpochName {
    /// The word key.
    pub word: &'static str,
    /// The name of the number in that word.
    pub number: &'static str,
}

impl EpochName {
    /// The name of one.
    pub fn of(self, epoch: u64) -> Text {
        Text::key(self.word).with(self.number, crate::blocks::why::number(epoch))
    }
}

/// What a protocol is made for. Random faults that are to break nothing draw nothing worse.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bears {
    /// Whatever happens to nodes and network, short of disks that forget.
    Everything,
    /// Crashes and restarts; every message arrives within the network's latency.
    Crashes,
    /// No fault at all.
    Nothing,
}

impl Bears {
    /// Whether faults of these kinds are among them.
    pub fn covers(self, suffered: FaultsSeen) -> bool {
        let FaultsSeen { crashes, delays, amnesia } = suffered;
        match self {
            Self::Everything => !amnesia,
            Self::Crashes => !amnesia && !delays,
            Self::Nothing => !amnesia && !delays && !crashes,
        }
    }
}

/// A measurement of a run.
#[derive(Clone, Copy, Debug)]
pub struct Metric {
    /// Its name, with its unit.
    pub name: &'static str,
}

/// How a message looks.
#[derive(Clone, Debug)]
pub struct Glyph {
    /// The letter of its kind.
    pub letter: char,
    /// The shape of its kind.
    pub shape: Shape,
    /// Filled for a request, hollow for a reply.
    pub filled: bool,
    /// The outcome of a reply.
    pub sign: Sign,
    /// Its term.
    pub tone: Tone,
}

/// The name of a message in scripts, picture and words alike.
pub fn message_name(id: MessageId) -> String {
    id.to_string()
}

/// The run that a page opens with, as far as protocols agree about it: two clients if it has any, and nothing goes wrong.
pub(crate) fn calm_setup<P: Spec>(nodes: u16, config: P::Config) -> Setup<P> {
    Setup {
        nodes,
        clients: if P::Op::FORMS.is_empty() { 0 } else { 2 },
        config,
        network: Network::default(),
        mutants: 0,
        seed: 1,
        directives: Vec::new(),
        policy: ClientPolicy::default(),
        limits: Limits::default(),
    }
}

/// The same where any node takes writes. A client gives up before it would ask another: that one would write a second time.
pub(crate) fn sticky_setup<P: Spec>(nodes: u16, config: P::Config) -> Setup<P> {
    Setup { policy: ClientPolicy { retry_after: 10_000 * MS, give_up_after: 2_000 * MS }, ..calm_setup(nodes, config) }
}
