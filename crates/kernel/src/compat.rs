//! Aliases that keep the names of earlier releases compiling. New code uses the names that they point to.

use crate::{
    AnyTimer, AnyWorld, Body, Chooser, Cx, FaultsSeen, Journal, Latency, MonitorReport, Network, NodeSet, Observation,
    Payload, PendingChoice, Ppm, Process, ProcessId, Protocol, StepId, Time, Timeline, Violation, WriteOf,
};

pub use crate::AnyTimer as Alarm;
pub use crate::ChoiceEnum as Chosen;
pub use crate::DiskOutcome as DiskFate;
pub use crate::FaultsSeen as Suffered;
pub use crate::MessageAction as MessageAct;
pub use crate::MonitorReport as Ruling;
pub use crate::NodeCommand as Order;
pub use crate::PendingChoice as Question;
pub use crate::PendingOperation as Pending;
pub use crate::RandomFaults as Storm;
pub use crate::Recipients as Whom;
pub use crate::Response as Answer;
pub use crate::Violation as Finding;

#[doc(hidden)]
impl AnyWorld {
    #[inline]
    pub fn findings(&self) -> &[Violation] {
        self.violations()
    }

    #[inline]
    pub fn suffered(&self) -> FaultsSeen {
        self.faults_seen()
    }

    #[inline]
    pub fn alarms(&self, id: ProcessId) -> impl Iterator<Item = &AnyTimer> {
        self.armed_timers(id)
    }

    #[inline]
    pub fn is_off(&self, mutant: u8) -> bool {
        self.has_mutant(mutant)
    }

    #[inline]
    pub fn asked(&self) -> Option<PendingChoice> {
        self.pending_choice()
    }
}

#[doc(hidden)]
impl Body {
    #[inline]
    pub fn of(message: impl Payload) -> Self {
        Self::peer(message)
    }
}

#[doc(hidden)]
impl Chooser {
    #[inline]
    pub fn asked(&self) -> Option<PendingChoice> {
        self.pending_choice()
    }
}

#[doc(hidden)]
impl<P: Protocol> Cx<'_, P> {
    #[inline]
    pub fn happens(&mut self, probability: Ppm) -> bool {
        self.random_bool(probability)
    }

    #[inline]
    pub fn pick(&mut self, len: usize) -> usize {
        self.random_index(len)
    }

    #[inline]
    pub fn draw(&mut self, distribution: &Latency) -> Time {
        self.random_duration(distribution)
    }

    #[inline]
    pub fn wake_in(&mut self, timer: P::Timer, after: Time) {
        self.set_timer_after(timer, after);
    }

    #[inline]
    pub fn is_founding(&self) -> bool {
        self.is_initial_boot()
    }

    #[inline]
    pub fn store(&mut self, cached: &mut P::Durable, write: WriteOf<P>) {
        self.apply_and_persist(cached, write);
    }

    #[inline]
    pub fn epoch(&mut self, epoch: u64) {
        self.report_epoch(epoch);
    }

    #[inline]
    pub fn nodes(&self) -> u16 {
        self.node_count()
    }

    #[inline]
    pub fn delays(&self) -> u16 {
        self.message_delays()
    }

    #[inline]
    pub fn is_off(&self, mutant: P::Mutant) -> bool {
        self.has_mutant(mutant)
    }
}

#[doc(hidden)]
impl Journal {
    #[inline]
    pub fn off() -> Self {
        Self::disabled()
    }

    #[inline]
    pub fn last_telling(&self, before: StepId, nodes: u16) -> Option<StepId> {
        self.last_notable_step(before, nodes)
    }
}

#[doc(hidden)]
impl Latency {
    pub const FAR: Time = Self::MAX;

    #[inline]
    pub fn is_possible(&self) -> bool {
        self.is_valid()
    }
}

#[doc(hidden)]
impl MonitorReport {
    #[inline]
    pub fn lose(&mut self, writes: u32) {
        self.lose_writes(writes);
    }
}

#[doc(hidden)]
impl Network {
    #[inline]
    pub fn passes(&self, from: ProcessId, to: ProcessId) -> bool {
        self.can_reach(from, to)
    }
}

#[doc(hidden)]
impl NodeSet {
    pub const MOST: u16 = Self::CAPACITY;

    #[inline]
    pub fn of(node: ProcessId) -> Self {
        Self::single(node)
    }
}

#[doc(hidden)]
impl<P: Protocol> Observation<'_, P> {
    #[inline]
    pub fn answered(&self, client: ProcessId) -> u32 {
        self.last_acknowledged(client)
    }
}

#[doc(hidden)]
impl Process {
    #[inline]
    pub fn local(&self, now: Time) -> Time {
        self.local_time(now)
    }
}

#[doc(hidden)]
impl Timeline {
    #[inline]
    pub fn of(tip: AnyWorld, journal: Journal) -> Self {
        Self::from_world(tip, journal)
    }

    #[inline]
    pub fn advance_some(&mut self, to: Time, events: u32) -> bool {
        self.advance_bounded(to, events)
    }

    #[inline]
    pub fn asked(&self) -> Option<PendingChoice> {
        self.pending_choice()
    }
}
