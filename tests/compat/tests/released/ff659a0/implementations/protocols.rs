//! The traits that protocols implement.

use super::External;
use consistory_checks::{Call, Object, Value};
use consistory_kernel::{Cx, Operation, Parameter, ProcessId, Setup, World, WriteOf};
use consistory_protocols::api::message_style::{MessageStyle, StyledMessage};
use consistory_protocols::blocks::replicated_log::{MajorityQuorums, ReplicatedLog};
use consistory_protocols::convergence::crdt::{Config, Datatype, Source};
use consistory_protocols::membership::detection::{DetectionStats, Detector, Status};
use consistory_protocols::transactions::atomic_commit::checker::{CheckedNode, Checker, MonitorEvent, TxnStatus};
use consistory_protocols::transactions::atomic_commit::costs::{Costs, Formula};
use consistory_protocols::transactions::atomic_commit::log::Durable;
use consistory_protocols::transactions::atomic_commit::site::{
    CommitProtocol, ExecutionConfig, ExecutionMessage, LogRecord, Site, UndecidedTxn, Wait,
};
use consistory_protocols::transactions::atomic_commit::store::Store;
use consistory_protocols::transactions::atomic_commit::view::{CommitView, RecordStyle};
use consistory_protocols::transactions::atomic_commit::{Member, Outcome, TxnId};
use consistory_protocols::{ClientOp, MutantInfo, Render, Spec};
use consistory_scene::{Card, Cell, Text};
use consistory_words::Words;

impl ClientOp for External {
    const OBJECT: Object = Object::Register;
    const FORMS: &'static [&'static str] = &[];

    fn parse(_: &str) -> Option<Self> {
        unreachable!()
    }

    fn text(&self) -> String {
        unreachable!()
    }

    fn label(&self) -> Text {
        unreachable!()
    }

    fn answered(&self, _: &Self::Reply) -> Text {
        unreachable!()
    }

    fn call(&self) -> (Value, Call) {
        unreachable!()
    }

    fn returned(_: &Self::Reply) -> Option<Value> {
        unreachable!()
    }

    fn reply_text(_: &Self::Reply) -> String {
        unreachable!()
    }
}

impl Render for External {
    fn card(_: &World<Self>, _: ProcessId, _: &Self::Node) -> Card {
        unreachable!()
    }
}

impl Spec for External {
    const ID: &'static str = "";
    const TITLE: &'static str = "";
    const SUMMARY: &'static str = "";
    const NODES_MAX: u16 = 1;
    const SCENARIOS: &'static [&'static str] = &[];
    const WORDS: &'static [Words] = &[];

    fn defaults() -> Setup<Self> {
        unreachable!()
    }
}

impl StyledMessage for External {
    const LOOKS: &'static [MessageStyle] = &[];
}

impl MajorityQuorums for External {
    const SMALL_QUORUM: Self::Mutant = 1;
    const ELECTION: Self::Timer = 1;
    const LEADERLESS: [&'static str; 2] = ["", ""];
}

impl ReplicatedLog for External {
    fn is_leader(_: &Self::Node) -> bool {
        unreachable!()
    }

    fn epoch(_: &Self::Node) -> (u32, ProcessId) {
        unreachable!()
    }

    fn committed(_: &Self::Node) -> u32 {
        unreachable!()
    }

    fn digest(_: &Self::Node) -> (u32, u64) {
        unreachable!()
    }
}

impl Datatype for External {
    type Op = Self;
    type Kind = u8;
    type Effect = u8;
    const ID: &'static str = "";
    const TITLE: &'static str = "";
    const SUMMARY: &'static str = "";
    const SCENARIOS: &'static [&'static str] = &[];
    const WORDS: &'static [Words] = &[];
    const PARAMETERS: &'static [Parameter<Config<Self::Kind>>] = &[];
    const MUTANTS: &'static [MutantInfo] = &[];
    const SAYS: &'static str = "";
    const DONE: <Self::Op as Operation>::Reply = 1;

    fn query(&self, _: &Self::Op, _: u32) -> Option<<Self::Op as Operation>::Reply> {
        unreachable!()
    }

    fn prepare(&self, _: Self::Kind, _: &Self::Op, _: Source<'_>) -> Result<Self::Effect, &'static str> {
        unreachable!()
    }

    fn naive(&self, _: Self::Kind, _: &Self::Effect) -> Self::Effect {
        unreachable!()
    }

    fn apply(&mut self, _: &Self::Effect) {}

    fn join(&mut self, _: &Self) {}

    fn bytes(&self) -> usize {
        unreachable!()
    }

    fn value(&self) -> String {
        unreachable!()
    }

    fn cells(&self) -> Vec<Cell> {
        unreachable!()
    }
}

impl Detector for External {
    fn doubts(_: &Self::Node) -> impl Iterator<Item = (ProcessId, Status)> {
        std::iter::empty()
    }

    fn score(_: &Self::Monitor) -> &DetectionStats {
        unreachable!()
    }
}

impl CheckedNode for External {
    fn happened(&self) -> &[MonitorEvent] {
        unreachable!()
    }

    fn store(&self) -> &Store {
        unreachable!()
    }

    fn standing(&self, _: TxnId) -> TxnStatus {
        unreachable!()
    }
}

impl CommitProtocol for External {
    type Record = Self;
    type Part = Self;
    type Ended = Outcome;

    fn site(_: &Self::Node) -> &Site<Self::Record, Self::Part, Self::Ended> {
        unreachable!()
    }

    fn site_mut(_: &mut Self::Node) -> &mut Site<Self::Record, Self::Part, Self::Ended> {
        unreachable!()
    }

    fn judge(_: &Self::Monitor) -> &Checker {
        unreachable!()
    }

    fn terms(_: &Self::Config, _: u16) -> ExecutionConfig {
        unreachable!()
    }

    fn timer(_: Wait, _: TxnId) -> Self::Timer {
        unreachable!()
    }

    fn refusal(_: TxnId) -> WriteOf<Self> {
        unreachable!()
    }

    fn message(_: TxnId, _: ExecutionMessage) -> Self::Message {
        unreachable!()
    }

    fn begin_commit(_: &mut Self::Node, _: &mut Cx<'_, Self>, _: TxnId, _: Vec<Member>, _: Vec<Option<i64>>) {}
}

impl LogRecord for External {
    fn txn(&self) -> TxnId {
        unreachable!()
    }

    fn outcome(&self) -> Option<Outcome> {
        unreachable!()
    }

    fn ended(_: TxnId, _: Outcome) -> Self {
        unreachable!()
    }
}

impl UndecidedTxn for External {
    fn begun(_: ProcessId) -> Self {
        unreachable!()
    }

    fn home(&self) -> ProcessId {
        unreachable!()
    }

    fn is_in_doubt(&self) -> bool {
        unreachable!()
    }

    fn answers(&self, _: ProcessId) -> bool {
        unreachable!()
    }
}

impl CommitView for External {
    fn disk(_: &Self::Durable) -> &Durable<Self::Record> {
        unreachable!()
    }

    fn look(_: &Self::Record) -> RecordStyle {
        unreachable!()
    }

    fn timer_key(_: Self::Timer) -> &'static str {
        unreachable!()
    }

    fn formula(_: &World<Self>, _: &Costs) -> Option<Formula> {
        unreachable!()
    }
}
