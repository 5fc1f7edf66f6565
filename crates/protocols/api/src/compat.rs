//! The names that earlier releases used. Each one forwards to its replacement, so that programs written against a
//! release keep compiling. New code should use the replacements.

use crate::Property;
use crate::blocks::{applied_log, causality, chart, control_nodes, hashing, kv, register, statistics, versions, why};
use consistory_kernel::{AnyWorld, FaultsSeen, ProcessId};

/// A translation table without entries.
pub const NO_WORDS: consistory_words::Words =
    consistory_words::Words { en: consistory_words::Table(""), zh: consistory_words::Table("") };

/// Defines the old names of trait constants. Use it in a trait implementation that sets those constants under their new
/// names.
///
/// For example, `STAFF` was renamed to `CONTROL_NODES`. In the trait, `CONTROL_NODES` defaults to `STAFF`, so that old
/// implementations keep working. `STAFF` cannot also default to `CONTROL_NODES`, because that would be a cycle. This
/// macro therefore sets `STAFF` explicitly, for code that still reads the old name.
///
/// Only protocols that were released with the old names use this macro.
#[doc(hidden)]
#[macro_export]
macro_rules! released_names {
    ($($name:ident),+) => {
        $($crate::released_names!(@one $name);)+
    };
    (@one FAILURE_MODEL) => { const BEARS: $crate::FailureModel = Self::FAILURE_MODEL; };
    (@one CONTROL_NODES) => { const STAFF: u16 = Self::CONTROL_NODES; };
    (@one SPEED_STEPS) => { const HASTE: u8 = Self::SPEED_STEPS; };
    (@one RANDOM_COMMANDS) => { const TRIED: &'static [&'static str] = Self::RANDOM_COMMANDS; };
    (@one BOARD_TITLE) => { const HELD: Option<&'static str> = Self::BOARD_TITLE; };
}

#[doc(hidden)]
impl crate::Property {
    #[must_use]
    pub const fn of(self, part: crate::ConsensusProperty) -> Self {
        self.with_part(part)
    }
}
#[doc(hidden)]
impl crate::Names {
    pub fn of(groups: &[crate::Group]) -> Self {
        Self::from_groups(groups)
    }
}
#[doc(hidden)]
impl crate::AnySpec {
    pub fn answers(&self) -> &'static crate::AnyInspector {
        self.inspector()
    }
    pub fn order_form(&self, keyword: &str) -> Option<(&'static str, &'static str)> {
        self.command_form(keyword)
    }
    pub fn beyond(&'static self, world: &AnyWorld, property: &Property, faults: FaultsSeen) -> Option<&'static str> {
        self.caveat(world, property, faults)
    }
}
#[doc(hidden)]
impl applied_log::RequestLog {
    pub fn hear<Op: core::hash::Hash>(&mut self, request: &applied_log::ReceivedRequest<Op>) {
        self.record(request);
    }
}
#[doc(hidden)]
impl causality::VectorClock {
    pub fn of(&self, process: ProcessId) -> u32 {
        self.get(process)
    }
}
#[doc(hidden)]
impl chart::Chart {
    pub fn shown(self) -> consistory_scene::Widget {
        self.into_widget()
    }
}
#[doc(hidden)]
impl control_nodes::MissedHeartbeats {
    pub fn end(&mut self, server: ProcessId) {
        self.reset(server);
    }
}
#[doc(hidden)]
impl hashing::HashRing {
    pub fn from(&self, position: u32) -> impl Iterator<Item = ProcessId> {
        self.successors(position)
    }
}
#[doc(hidden)]
impl statistics::Histogram {
    pub fn sizes(&self) -> impl Iterator<Item = (u64, u64)> {
        self.buckets()
    }
}
#[doc(hidden)]
impl register::Reply {
    pub fn shown(&self, key: kv::Key) -> Option<consistory_scene::Text> {
        self.read_label(key)
    }
}
#[doc(hidden)]
impl versions::Versions {
    pub fn keep(&mut self, new: &versions::Version) -> bool {
        self.insert(new)
    }
    pub fn of(&self, key: kv::Key) -> impl Iterator<Item = &versions::Version> {
        self.for_key(key)
    }
}
#[doc(hidden)]
impl<P: consistory_kernel::Protocol> why::PendingRequest<'_, P> {
    pub fn patience(&self, key: &'static str) -> consistory_scene::Text {
        self.timeouts_text(key)
    }
}
