//! The kinds of action that an assignment can allow.

use consistory_kernel::{ChoiceEnum, DiskOutcome, Edit, choices};
use consistory_scene::Text;
use consistory_session::EditCommand;

/// A kind of action.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// Client operations, workloads and client timeouts.
    Client,
    /// Partitions; cut, flapping and slow links.
    Network,
    /// Dropping, holding, delaying, delivering or duplicating a message.
    Message,
    /// Crashes, restarts, pauses, slow nodes and slow disks.
    Node,
    /// Crashes that lose or tear the disk.
    DiskLoss,
    /// Timeouts, clock drift and clock jumps.
    Clock,
    /// Leaving and joining.
    Membership,
    /// Random fault injection and the adversary.
    FaultInjection,
    /// The protocol's own statements.
    Protocol,
    /// Parameter changes.
    Parameter,
    /// Disabling or enabling a rule.
    Mutant,
}

choices! { Kind {
    Client = "client", "grading.kind.client";
    Network = "network", "grading.kind.network";
    Message = "message", "grading.kind.message";
    Node = "node", "grading.kind.node";
    DiskLoss = "disk-loss", "grading.kind.disk-loss";
    Clock = "clock", "grading.kind.clock";
    Membership = "membership", "grading.kind.membership";
    FaultInjection = "fault-injection", "grading.kind.fault-injection";
    Protocol = "protocol", "grading.kind.protocol";
    Parameter = "parameter", "grading.kind.parameter";
    Mutant = "mutant", "grading.kind.mutant";
} }

impl Kind {
    /// All kinds.
    pub const ALL: &[Self] = Self::VALUES;

    /// Returns the id, such as `disk-loss`.
    pub fn id(self) -> &'static str {
        self.choice().name
    }

    /// Returns the kind with this id, in any letter case.
    pub fn from_id(id: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|kind| kind.id().eq_ignore_ascii_case(id))
    }

    /// Returns a phrase that names the actions of this kind.
    pub fn title(self) -> Text {
        Text::key(self.choice().label)
    }

    /// Returns the kind of a command, or `None` for a statement, whose kind depends on its text.
    pub fn of_command(command: &EditCommand) -> Option<Self> {
        match command {
            EditCommand::Plain(edit) => Some(Self::of(edit)),
            EditCommand::Invoke { .. } => Some(Self::Client),
            EditCommand::Set { .. } => Some(Self::Parameter),
            EditCommand::Statement(_) => None,
        }
    }

    pub(crate) fn of(edit: &Edit) -> Self {
        match edit {
            Edit::Invoke { .. } | Edit::Workload(..) | Edit::Patience(..) => Self::Client,
            Edit::Cut(..)
            | Edit::Mend(..)
            | Edit::Partition(_)
            | Edit::Heal
            | Edit::Calm
            | Edit::LinkLatency(..)
            | Edit::Flap { .. } => Self::Network,
            Edit::Message(..) | Edit::NextMessage { .. } => Self::Message,
            Edit::Crash(_, DiskOutcome::Kept)
            | Edit::Restart(_)
            | Edit::Pause(_)
            | Edit::Resume(_)
            | Edit::Slow(..)
            | Edit::SlowDisk(..) => Self::Node,
            Edit::Crash(_, DiskOutcome::Lost | DiskOutcome::Torn(_)) => Self::DiskLoss,
            Edit::Rearm(..) | Edit::Skew(..) | Edit::Jump(..) | Edit::Fire(..) => Self::Clock,
            Edit::Leave(_) | Edit::Join(_) => Self::Membership,
            Edit::Storm(_) | Edit::Adversary(_) | Edit::Play(_) => Self::FaultInjection,
            Edit::Answer(_) if edit.new_seed().is_some() => Self::Parameter,
            Edit::Order(_) | Edit::Answer(_) => Self::Protocol,
            Edit::Latency(_) | Edit::Loss(_) | Edit::Duplication(_) | Edit::Reordering(_) | Edit::Tune(..) => {
                Self::Parameter
            }
            Edit::Rule(..) => Self::Mutant,
        }
    }

    /// For an edit that `heal all` undoes but plain `heal` does not, returns the kind of action that would otherwise be
    /// needed to undo it.
    pub(crate) fn cleared_by_heal_all(edit: &Edit) -> Option<Self> {
        match edit {
            Edit::Crash(..) | Edit::Pause(_) | Edit::Slow(..) | Edit::SlowDisk(..) => Some(Self::Node),
            Edit::Skew(..) => Some(Self::Clock),
            Edit::Storm(Some(_)) => Some(Self::FaultInjection),
            _ => None,
        }
    }
}
