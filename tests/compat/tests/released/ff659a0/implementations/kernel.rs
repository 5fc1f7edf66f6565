//! The traits of `consistory-kernel`.

use super::External;
use consistory_kernel::{
    Choice, ChoiceEnum, Cx, Event, MonitorReport, Observation, Observer, Operation, Payload, Protocol, Slot, Storage,
};

/// A separate type, because every `ChoiceEnum` is already a `Slot`.
struct ExternalSlot;

impl ChoiceEnum for External {
    const VALUES: &'static [Self] = &[];
    const CHOICES: &'static [Choice] = &[];
}

impl Observer<Self> for External {
    fn observe(&mut self, _: &Observation<'_, Self>, _: &mut MonitorReport) {}
}

impl Operation for External {
    type Reply = u8;
    type Memory = u8;
}

impl Payload for External {
    fn kind(&self) -> u8 {
        unreachable!()
    }

    fn bytes(&self) -> u32 {
        unreachable!()
    }
}

impl Protocol for External {
    type Config = u8;
    type Node = u8;
    type Durable = Self;
    type Message = Self;
    type Timer = u8;
    type Op = consistory_protocols::transactions::atomic_commit::op::Transaction;
    type Mutant = u8;
    type Monitor = Self;

    fn start(_: &mut Cx<'_, Self>, _: &Self::Durable) -> Self::Node {
        unreachable!()
    }

    fn step(_: &mut Cx<'_, Self>, _: &mut Self::Node, _: Event<Self>) {}
}

impl Slot for ExternalSlot {
    fn get(&self) -> [u64; 2] {
        unreachable!()
    }

    fn set(&mut self, _: [u64; 2]) {}
}

impl Storage for External {
    type Write = u8;
    type Directive = u8;

    fn write(&mut self, _: &Self::Write) {}
}
