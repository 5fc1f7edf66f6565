//! Rendering shared by the commit protocols: node cards, values and locks, logs, and costs.

use super::costs::{Costs, Formula, Term};
use super::log::Log;
use super::op::{Action, values_text};
use super::site::{CommitProtocol, LogRecord};
use super::store::{Lock, Mode, Store, Wait};
use super::{Member, TxnId, TxnOutcome};
use consistory_kernel::{ProcessId, Set, World};
use consistory_protocol_api::blocks::cards::{
    arc, data_field, field, plain_card, text_field, timer_fields, word_field,
};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::why::{names, nodes};
use consistory_protocol_api::names_of;
use consistory_scene::{
    Card, Cell, Emphasis, Field, LogKind, Matrix, MatrixRow, QuorumProgress, Strip, StripKind, Text, TimerArc, Tone,
    text,
};

/// The number of log records shown on a card. Older records are only counted.
const STRIP_RECORDS_MAX: usize = 8;

/// The number of columns in the log matrix.
const MATRIX_COLUMNS_MAX: usize = 14;

/// The translation key of the outbox timer, which is too short to be shown on a card.
pub(crate) const OUTBOX_TIMER_KEY: &str = "transaction.timer.next";

/// The protocol-specific part of rendering nodes, logs and costs.
pub(crate) trait CommitView: CommitProtocol {
    fn look(record: &Self::Record) -> RecordStyle;
    fn timer_key(timer: Self::Timer) -> &'static str;
    /// Returns the expected cost of a transaction whose measured cost is `spent`.
    fn formula(world: &World<Self>, measured: &Costs) -> Option<Formula>;
}

#[derive(Clone, Debug)]
pub(crate) struct RecordStyle {
    pub label: &'static str,
    pub tone: Tone,
    pub title: Text,
}

/// A node's current activity: its translation key, and the emphasis and tone of its card.
pub(crate) type RoleStyle = (&'static str, Emphasis, Tone);

/// Builds the card of a running node.
pub(crate) fn card<P: CommitView>(
    world: &World<P>,
    id: ProcessId,
    node: &P::Node,
    (role, emphasis, tone): RoleStyle,
    dots: Option<QuorumProgress>,
) -> Card {
    let open = open::<P>(node);
    let badge = match (open.first(), open.len()) {
        (None, _) => match last_decision::<P>(node) {
            Some(TxnOutcome::Commit) => Text::key("transaction.badge.committed"),
            Some(TxnOutcome::Abort) => Text::key("transaction.badge.aborted"),
            None => Text::plain(""),
        },
        (Some(first), 1) => Text::plain(first.name()),
        (Some(first), count) => Text::plain(format!("{} +{}", first.name(), count - 1)),
    };
    let site = P::site(node);
    Card {
        tone,
        badge,
        timer: timer(world, id),
        dots,
        strip: Some(strip::<P>(&site.log)),
        fields: entries(&site.store),
        ..plain_card(world, id, role, emphasis)
    }
}

fn open<P: CommitProtocol>(node: &P::Node) -> Set<TxnId> {
    let site = P::site(node);
    let coordinated = P::coordinated(node).into_iter().map(|(txn, _)| txn);
    site.parts.keys().chain(site.running.keys()).copied().chain(coordinated).collect()
}

/// Returns the timeout that expires first.
fn timer<P: CommitView>(world: &World<P>, id: ProcessId) -> Option<TimerArc> {
    let shown = world.timers(id).iter().filter(|armed| P::timer_key(armed.timer) != OUTBOX_TIMER_KEY);
    let armed = shown.min_by_key(|armed| armed.fires_at)?;
    Some(arc(P::timer_key(armed.timer), armed))
}

/// Returns the tone of an idle node: that of its last log record if this is a decision, otherwise neutral.
pub(crate) fn idle_tone<P: CommitProtocol>(node: &P::Node) -> Tone {
    last_decision::<P>(node).map_or(Tone::Neutral, outcome_tone)
}

/// Returns the decision in a node's last log record, if it has one.
pub(crate) fn last_decision<P: CommitProtocol>(node: &P::Node) -> Option<TxnOutcome> {
    let log = &P::site(node).log;
    log.iter_from(log.len().saturating_sub(1)).find_map(|(record, _)| record.outcome())
}

pub(crate) fn outcome_tone(outcome: TxnOutcome) -> Tone {
    match outcome {
        TxnOutcome::Commit => Tone::Good,
        TxnOutcome::Abort => Tone::Bad,
    }
}

/// Renders the log on the disk of a crashed node.
pub(crate) fn stored<P: CommitView>(disk: &P::Durable) -> Strip {
    strip::<P>(&Log::recover(&disk.log))
}

fn strip<P: CommitView>(log: &Log<P::Record>) -> Strip {
    let hidden = log.len().saturating_sub(STRIP_RECORDS_MAX);
    Strip { holds: StripKind::Log, hidden: u32::try_from(hidden).unwrap_or(u32::MAX), cells: cells::<P>(log, hidden) }
}

/// Renders the records after the first `before`. Records on disk are solid, and buffered ones are dashed.
fn cells<P: CommitView>(log: &Log<P::Record>, before: usize) -> Vec<Cell> {
    let cell = |(offset, (record, is_stable)): (usize, (&P::Record, bool))| {
        let RecordStyle { label, tone, title } = P::look(record);
        let index = u32::try_from(before + offset + 1).unwrap_or(u32::MAX);
        Cell { index, label: label.to_owned(), tone, committed: is_stable, applied: false, title }
    };
    log.iter_from(before).enumerate().map(cell).collect()
}

/// Returns a node's log, or the records on its disk if it is down.
pub(super) fn log_of<P: CommitView>(world: &World<P>, id: ProcessId) -> Option<Log<P::Record>> {
    match world.node(id) {
        Some(node) => Some(P::site(node).log.clone()),
        None => world.disk(id).map(|disk| Log::recover(&disk.log)),
    }
}

/// Renders all logs side by side. Unlike in replicated logs, records in the same column are unrelated.
pub(crate) fn matrix<P: CommitView>(world: &World<P>) -> Matrix {
    let logs: Vec<(ProcessId, Log<P::Record>)> = nodes(world).filter_map(|id| Some((id, log_of(world, id)?))).collect();
    let longest = logs.iter().map(|(_, log)| log.len()).max().unwrap_or(0);
    let first = longest.saturating_sub(MATRIX_COLUMNS_MAX);
    let row = |(id, log): &(ProcessId, Log<P::Record>)| {
        let name = names_of(world).name(*id);
        MatrixRow { id: *id, name, cells: cells::<P>(log, first), extra: Vec::new() }
    };
    Matrix {
        kind: LogKind::Records,
        first: u32::try_from(first + 1).unwrap_or(u32::MAX),
        columns: u32::try_from(longest - first).unwrap_or(u32::MAX),
        committed_at: Vec::new(),
        extra: Vec::new(),
        rows: logs.iter().map(row).collect(),
    }
}

/// Renders a participant's database for its card: each key with its value, its lock holders (S shared, X exclusive) and
/// its waiters.
fn entries(store: &Store) -> Vec<Field> {
    let field = |(key, value, lock): (Key, Option<i64>, Option<&Lock>)| {
        let value = value.map_or("∅".to_owned(), |value| value.to_string());
        let lock = lock.map(lock_text).unwrap_or_default();
        data_field(key, format!("{value}{lock}"))
    };
    store.entries().map(field).collect()
}

/// Formats a lock's holders and waiters: ` X T1.1 ← T2.1`.
fn lock_text(lock: &Lock) -> String {
    let mode = |mode: Mode| match mode {
        Mode::Shared => 'S',
        Mode::Exclusive => 'X',
    };
    let holders = lock.holders().iter().map(|(txn, held)| format!(" {} {}", mode(*held), txn.name()));
    let waiting: Vec<String> = lock.queue().map(|(txn, _)| txn.name()).collect();
    let mut text = holders.collect::<Vec<_>>().concat();
    if !waiting.is_empty() {
        text.push_str(" ← ");
        text.push_str(&waiting.join(", "));
    }
    text
}

/// Returns a field labelled with a transaction's name.
pub(crate) fn txn_state_field(txn: TxnId, value: Text) -> Field {
    Field { name: Text::plain(txn.name()), value }
}

/// Returns all inspector fields of a node. `states` describes its transactions in the protocol's own terms.
pub(crate) fn node_fields<P: CommitView>(
    world: &World<P>,
    id: ProcessId,
    node: &P::Node,
    states: impl Iterator<Item = (TxnId, Text)>,
) -> Vec<Field> {
    let mut fields = running_fields(world, node);
    fields.extend(states.map(|(txn, state)| txn_state_field(txn, state)));
    fields.extend(wait_fields(&P::site(node).store));
    fields.extend(life_fields(world, id, node));
    for (txn, measured) in displayed_costs(world, node) {
        fields.extend(cost_fields(world, txn, &measured));
    }
    fields
}

/// Returns the inspector fields for the transactions that a node is executing.
pub(crate) fn running_fields<P: CommitProtocol>(world: &World<P>, node: &P::Node) -> Vec<Field> {
    let running = P::site(node).running.iter().map(|(txn, execution)| {
        let missing: Vec<ProcessId> = execution.missing().collect();
        let value = text!("transaction.executing", missing = names(world, &missing));
        txn_state_field(*txn, value)
    });
    running.collect()
}

/// Returns the inspector fields that show which transaction waits for which.
pub(crate) fn wait_fields(store: &Store) -> Vec<Field> {
    let field = |wait: Wait| {
        let on: Vec<String> = wait.on.iter().map(|txn| txn.name()).collect();
        let value = text!("transaction.waits", txn = wait.txn.arg(), key = wait.key.to_string(), on = on.join(", "));
        text_field("transaction.field.waits", value)
    };
    store.waits().map(field).collect()
}

/// Returns the inspector fields for a node's incarnation and timers.
pub(crate) fn life_fields<P: CommitView>(world: &World<P>, id: ProcessId, node: &P::Node) -> Vec<Field> {
    let timers = timer_fields(world, id, "transaction.at_time", P::timer_key);
    core::iter::once(life_field(P::site(node).life)).chain(timers).collect()
}

/// Returns the costs that a node's inspector shows: those of its open transactions, or else of the run's last one.
pub(crate) fn displayed_costs<P: CommitProtocol>(world: &World<P>, node: &P::Node) -> Vec<(TxnId, Costs)> {
    let ledger = &P::judge(world.monitor()).ledger;
    let open_costs: Vec<_> = open::<P>(node).into_iter().filter_map(|txn| Some((txn, ledger.costs(txn)?))).collect();
    if open_costs.is_empty() { ledger.last().into_iter().collect() } else { open_costs }
}

/// Returns the fields for a transaction's cost, with the formulas once all participants know the outcome.
pub(crate) fn cost_fields<P: CommitView>(world: &World<P>, txn: TxnId, costs: &Costs) -> Vec<Field> {
    let formula = if costs.is_complete() { P::formula(world, costs) } else { None };
    let formula = formula.as_ref();
    let line = |name, count: u32, term: Option<&Term>| text_field(name, cost(count, term));
    let participants = format!("{} (N = {})", txn.name(), costs.count());
    vec![
        field("transaction.field.costs", participants),
        line("transaction.field.messages", costs.messages, formula.map(|formula| &formula.messages)),
        line("transaction.field.forced", costs.forced, formula.map(|formula| &formula.forced)),
        line("transaction.field.delays", u32::from(costs.delays), formula.map(|formula| &formula.delays)),
        line("transaction.field.acknowledgements", costs.acknowledgements, None),
    ]
}

/// Formats a cost as `11 = 3N − 1`, or as `12 (3N − 1 = 11)` if it differs from the formula.
fn cost(count: u32, term: Option<&Term>) -> Text {
    match term {
        Some(term) if term.value == count => Text::plain(format!("{count} = {}", term.text)),
        Some(term) => Text::plain(format!("{count} ({} = {})", term.text, term.value)),
        None => Text::plain(count.to_string()),
    }
}

pub(crate) fn txn_field(txn: TxnId) -> Field {
    field("transaction.field.txn", txn.name())
}

/// Returns the field for the actions that a participant is asked to execute.
pub(crate) fn work_field(actions: &[Action]) -> Field {
    let actions: Vec<String> = actions.iter().map(ToString::to_string).collect();
    field("transaction.field.actions", actions.join(", "))
}

/// Returns the fields for a participant's read results and incarnation.
pub(crate) fn worked_fields(life: u32, reads: Option<&[Option<i64>]>) -> [Field; 2] {
    [field("transaction.field.reads", reads.map_or("✗".to_owned(), values_text)), life_field(life)]
}

/// Returns the field for a node's incarnation.
pub(crate) fn life_field(life: u32) -> Field {
    field("transaction.field.life", life)
}

pub(crate) fn members_field(members: &[Member]) -> Field {
    field("transaction.field.participants", members.len())
}

pub(crate) fn decision_field(outcome: TxnOutcome) -> Field {
    word_field("transaction.field.decision", outcome.word())
}
