//! The traits that a protocol implements besides its state machine: [`Render`] draws it, and [`Spec`] describes it.

use crate::Words;
use crate::blocks::control_nodes;
use crate::capabilities::{DiagramOptions, Directives, LargeCluster, Lists, Narration, SettingResults, Testing};
use crate::diagram::DiagramContext;
use crate::key_settings::KeySetting;
use crate::message_style::StyledMessage;
pub use crate::metadata::{ConsensusProperty, MutantInfo, Property};
use crate::metrics::{LiveMetric, SampledMetric};
pub use crate::names::{Group, Names, parse_process, process_name};
pub use crate::operations::ClientOp;
use crate::oracle::{FinalState, OracleError};
use crate::settings::SettingNotes;
use consistory_kernel::{
    ClientPolicy, Fault, FaultSet, Limits, MS, MessageId, Network, ProcessId, Protocol, Recipients, Setup, Time,
    Violation, World,
};
use consistory_scene::diagram::{Alert, Diagram};
use consistory_scene::{Arg, Board, Card, Curve, Field, LogContent, Matrix, Placement, Shape, Sign, Strip, Text, Tone};

/// How a protocol is drawn and explained. Only [`Render::card`] is required.
pub trait Render: Protocol<Message: StyledMessage> {
    /// The name of the protocol's terms, ballots or epochs, if it has any. The timeline draws them as bands.
    const EPOCHS: Option<EpochName> = None;
    /// What the diagram needs besides [`Render::diagram`].
    const DIAGRAM_OPTIONS: DiagramOptions<Self> = DiagramOptions::DEFAULT;
    /// What generated walkthroughs say.
    const NARRATION: Narration<Self> = Narration::DEFAULT;
    /// How more than 64 nodes are drawn.
    const LARGE_CLUSTER: LargeCluster<Self> = LargeCluster::DEFAULT;

    /// Returns the card of a node that is up. The caller fills in its status and health.
    fn card(world: &World<Self>, id: ProcessId, node: &Self::Node) -> Card;
    /// Returns the durable state to show on the card of a node that is down.
    fn stored(_disk: &Self::Durable) -> Option<Strip> {
        None
    }
    /// Returns the glyph of a message between nodes. The default is what the message [declares](crate::Message).
    fn glyph(message: &Self::Message) -> Glyph {
        message.look().glyph(message.sign(), Tone::Neutral)
    }
    /// Returns the figure that the main view shows, with the cards placed in it. The default shows only the cards. It is
    /// called once per frame in which a step happened, and not for a large cluster.
    fn diagram(_cx: &DiagramContext<'_, Self>) -> Option<Diagram> {
        None
    }
    /// Returns the text that travels as the message: its name and main content, such as `Accept 2.n1: 7`. See
    /// [`crate::blocks::labels`]. `None` stands for its name. The default is what the message [declares](crate::Message).
    fn message_label(_world: &World<Self>, message: &Self::Message) -> Option<Text> {
        message.diagram_label()
    }
    /// Returns the index in a replicated log that a message is about, and the entries that it carries. In a figure of
    /// [logs](consistory_scene::diagram::Logs), the message then travels in that index's column, drawn as those
    /// entries.
    fn log_content(_world: &World<Self>, _ends: [ProcessId; 2], _message: &Self::Message) -> Option<LogContent> {
        None
    }
    /// Says in one sentence what violated a property, and marks the evidence in the diagram. `world` is the one right
    /// after the violation. By default the diagram names the property; it always marks the violation's nodes.
    fn violation(_world: &World<Self>, _violation: &Violation) -> Option<Alert> {
        None
    }
    /// Returns a message's contents for the inspector. The default is what the message [declares](crate::Message).
    fn message_fields(message: &Self::Message) -> Vec<Field> {
        message.inspector_fields()
    }
    /// Returns a node's state for the inspector.
    fn node_fields(world: &World<Self>, id: ProcessId, node: &Self::Node) -> Vec<Field> {
        Self::card(world, id, node).fields
    }
    /// Returns the name of a timer in a node's own view. It is needed only for timers that neither the card nor a field
    /// shows.
    fn timer_name(_timer: Self::Timer) -> Option<Text> {
        None
    }
    /// Returns a time series to draw above the timeline. The world is the run as far as it has been simulated, and
    /// `now` is the time that the user is viewing.
    fn curve(_world: &World<Self>, _now: Time) -> Option<Curve> {
        None
    }
    /// The translation key of the title of the panel that shows the board, for protocols whose nodes do not store a
    /// log.
    const BOARD_TITLE: Option<&'static str> = None;
    /// Returns an overview of the data that the nodes store, shown beside or instead of the logs.
    fn board(_world: &World<Self>) -> Option<Board> {
        None
    }
    /// Returns the logs of all nodes, if the protocol has logs.
    fn matrix(_world: &World<Self>) -> Option<Matrix> {
        None
    }
}

/// A protocol's metadata, default setup and extensions to the scenario language.
pub trait Spec: Render + Protocol<Op: ClientOp> {
    /// The id in share links, scenarios and on the command line. With underscores for hyphens, it is the folder's name.
    const ID: &'static str;
    /// The translation key of the name.
    const TITLE: &'static str;
    /// The translation key of a one-sentence description.
    const SUMMARY: &'static str;
    /// The properties, in index order.
    const PROPERTIES: &'static [Property] = &[];
    /// The mutants, in index order.
    const MUTANTS: &'static [MutantInfo] = &[];
    /// The protocol's scenario commands (see [`Spec::order`]): an example of each, and the translation key of its
    /// narration. The narration can use the placeholders `all` (everything after the keyword), `first` (the first word
    /// of that), `rest`, `second` (the first word of `rest`) and `last` (what follows that).
    const ORDERS: &'static [(&'static str, &'static str)] = &[];
    /// The one to three settings that the page shows above the diagram, the most decisive first. Settings that only
    /// lessons show are listed after them.
    const KEY_SETTINGS: &'static [KeySetting] = &[KeySetting::new("loss")];
    /// The arguments of `set` for the run that starts when the introduction is switched to play by hand. If there are
    /// none, the introduction itself continues.
    const BY_HAND_SETTINGS: &'static str = "";
    /// The live metrics. They appear above the board and in comparisons, and can be used in sweeps and scenario
    /// conditions.
    const FIGURES: &'static [LiveMetric<Self>] = &[];
    /// The number of control nodes, such as a master, which have the lowest ids. The parameter `servers` counts the
    /// other nodes.
    const CONTROL_NODES: u16 = 0;
    /// How many speed steps faster than the default the page plays this protocol. Use it when aggregate behaviour
    /// matters more than single messages.
    const SPEED_STEPS: u8 = 0;
    /// The maximum number of nodes.
    const NODES_MAX: u16;
    /// The failure model: the kinds of faults under which the safety properties hold. Start from a [`FailureModel`].
    const TOLERATED_FAULTS: FaultSet = FailureModel::Everything.tolerated();
    /// The texts of the scenarios, without their transcripts.
    const SCENARIOS: &'static [&'static str];
    /// The names of those scenarios, in the same order.
    const SCENARIO_FILES: &'static [crate::ScenarioFile] = &[];
    /// The translations of the protocol's folder and of the shared modules that it uses.
    const WORDS: &'static [Words];
    /// The metrics that the protocol defines in addition to the common ones.
    const METRICS: &'static [SampledMetric<Self>] = &[];
    /// The scenario statements that set a node's initial state.
    const DIRECTIVES: Directives<Self> = Directives::DEFAULT;
    /// The parameters whose value is a list.
    const LISTS: Lists<Self> = Lists::DEFAULT;
    /// What the page shows when it compares the values of the key settings.
    const SETTING_RESULTS: SettingResults<Self> = SettingResults::DEFAULT;
    /// What random tests and the model checker do.
    const TESTING: Testing<Self> = Testing::DEFAULT;

    /// Returns the setup that the page opens with, typically five nodes, two clients and the paper's parameters.
    fn defaults() -> Setup<Self>;

    /// Returns whether the protocol's guarantees apply to this setup. Random fault injection tests the setups for which
    /// they do.
    fn promises(_setup: &Setup<Self>) -> bool {
        true
    }

    /// Returns whether this setup guarantees the safety property with this index. If not, it is never said to hold.
    fn promises_property(setup: &Setup<Self>, property: u8) -> bool {
        Self::PROPERTIES[usize::from(property)].beyond.is_none() || Self::promises(setup)
    }

    /// Records the parameters and statements that have no effect with this configuration, and the parameters whose value
    /// is replaced by another. The user is told about them.
    fn setting_notes(_nodes: u16, _config: &Self::Config, _notes: &mut SettingNotes) {}

    /// Returns the names of the nodes. Each role is a row of the cluster view. By default, a single control node is
    /// named `m`.
    fn names(nodes: u16, _config: &Self::Config) -> Names {
        if Self::CONTROL_NODES == 1 { control_nodes::names(nodes) } else { Names::plain(nodes) }
    }

    /// Returns the layout of the nodes. The default is a ring, or one row per role if there are several roles. Control
    /// nodes get a row above the others.
    fn place(world: &World<Self>) -> Placement {
        match Self::CONTROL_NODES {
            0 => Placement::Rows(names_of(world).rows()),
            count => control_nodes::rows(count, world.node_count()),
        }
    }
    /// Returns each pair of neighbours once, if the topology is not fully connected.
    fn links(_world: &World<Self>) -> Vec<(ProcessId, ProcessId)> {
        Vec::new()
    }

    /// Evaluates a scenario condition, given as its words. Returns `None` if the protocol has no such condition.
    fn condition(_world: &World<Self>, _words: &[&str]) -> Option<bool> {
        None
    }

    /// Parses a scenario command, given as its words, into a message and its recipients.
    fn order(_words: &[&str], _names: Names) -> Option<(Recipients, Self::Message)> {
        None
    }

    /// Returns whether the liveness property with this index currently holds.
    fn eventually(_world: &World<Self>, _property: usize) -> bool {
        false
    }
    /// Checks a run end to end, from the results that clients saw and the final state of the nodes. It must share no
    /// logic with the monitor, so that each can reveal a mistake in the other.
    ///
    /// Soak tests call it after all faults are cleared, the liveness properties hold, and a client has read every object.
    /// While it reports a violation they let time pass and call it again, for up to 20 seconds.
    fn oracle(_state: &FinalState<'_, Self>) -> Result<(), OracleError> {
        Err(OracleError::Excused("the protocol has no oracle"))
    }
    /// Returns the number of acknowledged writes lost so far, or `None` if the protocol does not count them.
    fn lost_writes(_world: &World<Self>) -> Option<u64> {
        None
    }
}

/// A protocol's name for its epochs, as in "term 2".
#[derive(Clone, Copy, Debug)]
pub struct EpochName {
    /// The translation key.
    pub word: &'static str,
    /// The name of the placeholder for the epoch's number.
    pub number: &'static str,
}

impl EpochName {
    /// Returns the label of an epoch.
    pub fn of(self, epoch: u64) -> Text {
        Text::key(self.word).with(self.number, Arg::Number(epoch.try_into().unwrap_or(i64::MAX)))
    }
}

/// The faults that a protocol tolerates. Fault injection that expects no violation stays within them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FailureModel {
    /// Any node or network fault, except the loss of data on disk.
    Everything,
    /// Crashes and restarts in a synchronous network: every message arrives within the network's latency.
    Crashes,
    /// No faults.
    Nothing,
}

impl FailureModel {
    /// Returns the model from which these kinds of faults were derived. Only `Everything` lets a node pause.
    pub(crate) const fn of(faults: FaultSet) -> Self {
        if faults.contains(Fault::Pause) {
            Self::Everything
        } else if faults.contains(Fault::Crash) {
            Self::Crashes
        } else {
            Self::Nothing
        }
    }

    /// Returns the kinds of faults that the model includes.
    pub const fn tolerated(self) -> FaultSet {
        match self {
            Self::Everything => FaultSet::TIMING.with(Fault::Crash),
            Self::Crashes => FaultSet::NONE.with(Fault::Crash),
            Self::Nothing => FaultSet::NONE,
        }
    }
}

/// How one message is drawn.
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
    /// The colour, usually that of the message's term.
    pub tone: Tone,
}

/// Returns the names of a world's processes.
pub fn names_of<P: Spec>(world: &World<P>) -> Names {
    P::names(world.node_count(), world.config())
}

/// Returns the name of a message, as used in scenarios and the UI.
pub fn message_name(id: MessageId) -> String {
    id.to_string()
}

/// Returns the usual default setup: no faults, and two clients if the protocol has operations.
pub fn default_setup<P: Spec>(nodes: u16, config: P::Config) -> Setup<P> {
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

/// Returns the default setup for a protocol in which any node accepts writes. Clients give up before they would retry
/// at another node, which would apply the write a second time.
pub fn sticky_setup<P: Spec>(nodes: u16, config: P::Config) -> Setup<P> {
    Setup {
        policy: ClientPolicy { retry_after: 10_000 * MS, give_up_after: 2_000 * MS },
        ..default_setup(nodes, config)
    }
}
