//! Classifies a run in terms of the CAP theorem, from its client history alone.
//!
//! Gilbert and Lynch, "Brewer's Conjecture and the Feasibility of Consistent, Available, Partition-Tolerant Web
//! Services", 2002, define consistency as atomic objects (linearizability), and availability as a response to every
//! request that a node receives. One run can refute either property but prove neither: if both hold, the partition did
//! not affect the clients.

use crate::analysis::summary::median;
use crate::analysis::verdicts::Verdicts;
use crate::views::history::{ClientHistory, FaultKind, ObservedOperation};
use consistory_kernel::{Map, ProcessId, Time};
use consistory_scene::{Arg, OperationState, Text};

/// Availability and consistency, as measured during network partitions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CapOutcome {
    /// The number of operations invoked during a partition, excluding those still pending in one that has not healed.
    pub asked: u64,
    /// The number of those that succeeded before the partition healed.
    pub answered: u64,
    /// Whether the entire client history, before, during and after the partition, is linearizable.
    pub is_linearizable: bool,
}

impl CapOutcome {
    /// Classifies a history. Returns `None` if there was no partition, or if linearizability is undecided.
    pub fn from_history(history: &ClientHistory, verdicts: &Verdicts) -> Option<Self> {
        let stats = PartitionStats::from_history(history)?;
        let linearizable = verdicts.models.iter().find(|model| model.name.key == "verdict.linearizable")?;
        let [answered, asked] = [0, 1].map(|index| stats.clients.values().map(|counts| counts[index]).sum());
        Some(Self { asked, answered, is_linearizable: linearizable.holds? })
    }

    /// Returns the id used in output files, which names the properties that held.
    pub fn id(self) -> &'static str {
        match (self.asked, self.answered == self.asked, self.is_linearizable) {
            (0, _, _) => "unasked",
            (_, true, true) => "both",
            (_, true, false) => "available",
            (_, false, true) => "consistent",
            (_, false, false) => "neither",
        }
    }

    /// Returns the classification as translatable text.
    pub fn text(self) -> Text {
        let number = |count: u64| Arg::Number(i64::try_from(count).unwrap_or(i64::MAX));
        let text = Text::key(match self.id() {
            "unasked" => return Text::key("cap.unasked"),
            "both" => "cap.both",
            "available" => "cap.available",
            "consistent" => "cap.consistent",
            _ => "cap.neither",
        });
        text.with("answered", number(self.answered)).with("asked", number(self.asked))
    }
}

/// The effect of partitions on each client's availability and on latency: the two halves of Abadi's PACELC.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartitionStats {
    /// For each client, its operations during a partition: how many succeeded before it healed, and the total.
    pub clients: Map<ProcessId, [u64; 2]>,
    /// The median latency in microseconds of operations invoked outside a partition, and of those invoked during one.
    pub latencies: [Option<Time>; 2],
}

impl PartitionStats {
    /// Computes the statistics of a history. Returns `None` if there was no partition.
    pub fn from_history(history: &ClientHistory) -> Option<Self> {
        let partitions = || history.faults.iter().filter(|fault| fault.kind == FaultKind::Partition);
        partitions().next()?;
        let (mut clients, mut times) = (Map::<_, [u64; 2]>::new(), [Vec::new(), Vec::new()]);
        for operation in &history.operations {
            let partition = partitions().find(|partition| {
                (partition.from..partition.until.unwrap_or(Time::MAX)).contains(&operation.invoked_at)
            });
            let end = operation.ended_at.filter(|_| operation.state == OperationState::Ok);
            times[usize::from(partition.is_some())].extend(end.map(|end| end - operation.invoked_at));
            if let Some(partition) =
                partition.filter(|partition| partition.until.is_some() || operation.state != OperationState::Pending)
            {
                let [answered, asked] = clients.entry(operation.client).or_default();
                *answered += u64::from(is_answered(operation, partition.until));
                *asked += 1;
            }
        }
        Some(Self { clients, latencies: times.map(|mut times| median(&mut times)) })
    }
}

fn is_answered(operation: &ObservedOperation, until: Option<Time>) -> bool {
    operation.state == OperationState::Ok && until.is_none_or(|until| operation.ended_at.is_some_and(|end| end < until))
}
