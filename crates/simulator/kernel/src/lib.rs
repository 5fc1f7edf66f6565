//! A deterministic, sans-I/O simulator for distributed protocols.
//!
//! **Library.** Programs may depend on it.
//!
//! A [`Protocol`] is a state machine whose effects all go through [`Cx`]. A [`World`] holds the nodes, network, clocks
//! and clients of one run and processes one event per [`AnyWorld::step`]. A [`Timeline`] records a world so that it can
//! be rewound, and forks a branch when an [`Edit`] is applied in the past. There is no wall clock, no global state and
//! no randomness outside [`Chooser`]: the same [`Setup`] and the same edits produce the same run on every target.
//!
//! # Example
//!
//! Node 0 broadcasts a message, which reaches every node that has not crashed.
//!
//! ```
//! use consistory_kernel::{
//!     ClientPolicy, Cx, DiskOutcome, Edit, Event, Limits, MS, Never, Network, Payload, ProcessId, Protocol, Setup,
//!     Timeline,
//! };
//!
//! #[derive(Clone, Debug, Hash)]
//! struct Hello;
//!
//! impl Payload for Hello {
//!     fn kind(&self) -> u8 { 0 }
//!     fn bytes(&self) -> u32 { 8 }
//! }
//!
//! #[derive(Clone, Copy, Debug)]
//! struct Broadcast;
//!
//! impl Protocol for Broadcast {
//!     type Config = ();
//!     type Node = bool; // Whether the node has the message.
//!     type Durable = ();
//!     type Message = Hello;
//!     type Timer = Never;
//!     type Op = Never;
//!     type Mutant = Never;
//!     type Monitor = ();
//!
//!     fn start(cx: &mut Cx<'_, Self>, _durable: &()) -> bool {
//!         let is_sender = cx.me() == ProcessId(0);
//!         if is_sender {
//!             for peer in cx.peers() {
//!                 cx.send(peer, Hello);
//!             }
//!         }
//!         is_sender
//!     }
//!
//!     fn step(_cx: &mut Cx<'_, Self>, has_message: &mut bool, event: Event<Self>) {
//!         *has_message |= matches!(event, Event::Message { .. });
//!     }
//! }
//!
//! let mut timeline = Timeline::new(&Setup::<Broadcast> {
//!     nodes: 3,
//!     clients: 0,
//!     config: (),
//!     network: Network::default(),
//!     mutants: 0,
//!     seed: 1,
//!     directives: Vec::new(),
//!     policy: ClientPolicy::default(),
//!     limits: Limits::default(),
//! })?;
//! timeline.edit(Edit::Crash(ProcessId(2), DiskOutcome::Kept))?;
//! timeline.advance(100 * MS);
//!
//! let world = timeline.world().typed::<Broadcast>();
//! assert_eq!(world.node(ProcessId(1)), Some(&true));
//! assert_eq!(world.node(ProcessId(2)), None);
//! assert_eq!(world.counters().dropped, 1);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

#![forbid(unsafe_code)]

mod byzantine;
mod capabilities;
mod chooser;
mod chunks;
mod client;
mod core;
mod cx;
mod digest;
mod disk;
mod edit;
mod evidence;
mod facts;
mod fault;
mod fingerprint;
mod flight;
mod ids;
mod journal;
mod latency;
mod machines;
mod meter;
mod network;
mod node_set;
pub mod notes;
mod opaque;
mod parameter;
mod process;
mod protocol;
mod queue;
mod random_faults;
mod request_error;
mod sorted;
mod timeline;
mod trace;
mod traits;
mod workload;
mod world;

pub use byzantine::{Behaviour, ByzantineFault, ByzantineModel};
pub use capabilities::{ClientRules, Membership};
pub use chooser::{Chooser, Purpose, ScriptedChoice};
pub use chunks::Chunks;
pub use client::{ClientPolicy, ClientState, Outcome, PendingOperation};
pub use core::{Counters, Limit, Limits, Violation};
pub use cx::Cx;
pub use digest::Digest;
pub use edit::{DiskOutcome, Edit, EditScope, MessageAction, NodeCommand, PlayMode, Recipients, RuleState, Setting};
pub use evidence::{Account, EndedMessage, Evidence};
pub use facts::Fact;
pub use fault::{Fault, FaultSet};
pub use fingerprint::Fingerprint;
pub use flight::{Body, Fate, Flight, LossCause};
pub use ids::{MS, MessageId, Moment, PPM, Ppm, ProcessId, StepId, Time};
pub use journal::{
    Journal, MarkKind, NoteRecord, OperationEvent, OperationStage, PartitionedRequest, RequestStage, StepKind,
    StepRecord,
};
pub use latency::Latency;
pub(crate) use machines::AnyTimer;
pub use machines::ArmedTimer;
pub use meter::Meter;
pub use network::Network;
pub use node_set::NodeSet;
pub use opaque::Opaque;
pub use parameter::{Choice, ChoiceEnum, Field, Parameter, ParameterKind};
pub use process::{Process, ProcessStatus};
pub use protocol::{Evaluations, Event, MonitorReport, Observation, Protocol, Request, Response};
pub use random_faults::RandomFaults;
pub use request_error::RequestError;
pub use sorted::{Entry, Map, Set};
pub use timeline::{Attempt, BranchId, BranchInfo, Segment, Timeline};
pub use trace::{Trace, TraceValue};
pub use traits::{DirectiveOf, Never, Observer, Operation, Payload, ReplyOf, Storage, WriteOf};
pub use workload::{OpKind, Pace, Target, Workload};
pub use world::{AnyWorld, EditError, MEMORY_MAX, Setup, SetupError, WaitingTimer, World};

pub use timeline::Rerun;
