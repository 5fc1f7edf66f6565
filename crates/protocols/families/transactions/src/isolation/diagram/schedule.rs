//! The statements in their order, with arrows between those that wait for or depend on each other.

use super::{name, tone};
use crate::isolation::console::{self, Schema};
use crate::isolation::database::Database;
use crate::isolation::dependencies::{Dependency, Edge};
use crate::isolation::key::Key;
use crate::isolation::op::Error;
use crate::isolation::sql::{message, portable_sql};
use crate::isolation::statement::{Action, Statement};
use crate::isolation::terminals::{Cell, Finding, Line, Outcome, Row, Status, cells};
use crate::isolation::why::txn_text;
use crate::isolation::{DATABASE, Isolation, TxnId, properties};
use consistory_kernel::{ChoiceEnum, ProcessId, World};
use consistory_protocol_api::blocks::cards::count_badge;
use consistory_protocol_api::blocks::labels::shortened;
use consistory_protocol_api::diagram::DiagramContext;
use consistory_scene::diagram::{Chip, Schedule, ScheduleLine, Stroke};
use consistory_scene::{Arg, Text, Tone};

/// The number of clients whose statements are shown.
const COLUMNS_MAX: usize = 4;
/// The greatest number of rows that a result lists.
const RESULTS_MAX: usize = 3;
/// The greatest length of a statement that has no response, in characters.
const PENDING_LENGTH: usize = 18;
/// The least number of lines for which there is room.
const LINES_MIN: usize = 8;

pub(super) fn schedule(cx: &DiagramContext<'_, Isolation>) -> Schedule {
    let terminals = &cx.world.monitor().terminals.0;
    let clients: Vec<ProcessId> = cx.clients().take(COLUMNS_MAX).collect();
    let lines: Vec<&Line> = terminals.lines.iter().filter(|line| clients.contains(&line.client)).collect();
    let schema = console::schema(cx.world);
    let mut drawn: Vec<ScheduleLine> = lines.iter().map(|own| line(cx.world, own, &schema)).collect();
    if let Some(Finding::Anomaly(property)) = terminals.finding {
        drawn.push(ScheduleLine::error(None, Text::key(properties::ROWS[usize::from(property)].name)));
    }
    drawn.extend(clients.iter().flat_map(|client| obstacles(cx, *client, &lines)));
    let longest = cx.end().monitor().terminals.0.longest;
    let mut schedule = Schedule::new(longest.max(LINES_MIN) + 1, drawn);
    for client in clients {
        let Some(terminal) = terminals.clients.get(&client) else {
            schedule.column(client, String::new(), Tone::Muted, Text::key("isolation.diagram.idle"));
            continue;
        };
        let status = match terminal.status {
            Status::Open | Status::Committed => terminal.level.choice().label,
            Status::Aborted(_) => "isolation.diagram.rolled_back",
        };
        schedule.column(client, name(terminal.txn), tone(terminal.txn), Text::key(status));
    }
    let current = current_edges(cx.world);
    for edge in if current.is_empty() { &terminals.edges } else { &current } {
        let Some([from, to]) = ends(&lines, edge) else { continue };
        let tone = if terminals.edges.contains(edge) { Tone::Bad } else { tone(edge.from) };
        schedule.link(from, to, Stroke::thick(tone), label(edge).tone(tone));
    }
    for (index, line) in lines.iter().enumerate() {
        if let Some(write) = unseen_write(&lines[..index], line) {
            let label = Chip::from(txn_text("isolation.diagram.unseen", line.txn)).or_shorter(Text::plain("ww"));
            schedule.link(write, index, Stroke::thick(Tone::Bad), label.strong().tone(Tone::Bad));
        }
    }
    schedule
}

/// Returns the key of the last result in which a row has a value.
pub(super) fn result_key(world: &World<Isolation>, key: Key, value: Option<i64>) -> Option<String> {
    world.monitor().terminals.0.lines.iter().rev().find_map(|line| {
        let Outcome::Rows(rows) = &line.outcome else { return None };
        let position = rows.iter().position(|row| row.key == key);
        let is_evidence = covers(line, key) && position.map(|index| rows[index].value) == value;
        is_evidence.then_some(numbered_result(line, position.unwrap_or(0))?)
    })
}

fn numbered_result(line: &Line, index: usize) -> Option<String> {
    Some(format!("result/{}/{}/{index}", line.txn, line.number?))
}

/// Returns the lines that say that a client has lost its transaction with its connection, and what it now waits for in vain.
fn obstacles(cx: &DiagramContext<'_, Isolation>, client: ProcessId, lines: &[&Line]) -> Vec<ScheduleLine> {
    let world = cx.world;
    let last = lines.iter().rfind(|line| line.client == client).map(|line| &line.outcome);
    let status = world.monitor().terminals.0.clients.get(&client).map(|terminal| terminal.status);
    let mut drawn = Vec::new();
    if status == Some(Status::Aborted(Some(Error::Disconnected))) && !matches!(last, Some(Outcome::Error(_))) {
        drawn.push(ScheduleLine::error(Some(client), Text::key(Error::Disconnected.words()[0])));
    }
    let is_cut_off = world.node(DATABASE).is_none() || !world.network().can_reach(client, DATABASE);
    let pending = cx.operations().find(|operation| operation.client == client).filter(|own| own.ended_at.is_none());
    if let Some(operation) = pending.filter(|_| (is_cut_off || !drawn.is_empty()) && last != Some(&Outcome::Waits)) {
        let state = Chip::from(Text::key("isolation.diagram.unanswered")).tone(Tone::Bad).strong();
        let statement = shortened(&operation.op.statement.to_string(), PENDING_LENGTH);
        let line = ScheduleLine::new(client, None, Text::plain(statement), vec![state]);
        let sql = portable_sql(&operation.op.statement, &console::schema(world), false);
        drawn.push(line.or_longer(shortened(&sql, 2 * PENDING_LENGTH)));
    }
    drawn
}

/// Returns the index of the committed write because of which a line reports a concurrent update.
fn unseen_write(earlier: &[&Line], line: &Line) -> Option<usize> {
    if !matches!(line.outcome, Outcome::Error(Error::ConcurrentUpdate | Error::ConcurrentDelete)) {
        return None;
    }
    let has_committed = |txn| earlier.iter().any(|other| other.txn == txn && other.statement == Statement::Commit);
    earlier.iter().rposition(|other| {
        let Outcome::Rows(rows) = &other.outcome else { return false };
        is_write(&other.statement)
            && has_committed(other.txn)
            && rows.iter().any(|row| is_about(&line.statement, row.key))
    })
}

fn is_write(statement: &Statement) -> bool {
    !statement.action().is_some_and(Action::is_read)
}

fn line(world: &World<Isolation>, line: &Line, schema: &Schema) -> ScheduleLine {
    let has_sql = world.monitor().terminals.0.has_sql;
    let status = |key, tone| vec![Chip::from(Text::key(key)).tone(tone).strong()];
    let results = match &line.outcome {
        Outcome::Error(error) => {
            let named = ScheduleLine::error(Some(line.client), Text::key(error.words()[0]));
            let own = message(world.config().engine, *error, &line.statement, schema);
            // A message that spans the columns does not show which of three it belongs to.
            let is_ambiguous = world.monitor().terminals.0.clients.len() > 2;
            let own = own.map(|own| if is_ambiguous { format!("{}: {own}", name(line.txn)) } else { own });
            return own.into_iter().flat_map(abridgements).fold(named, ScheduleLine::preferring);
        }
        Outcome::Waits => status("isolation.diagram.waiting", tone(line.txn)),
        Outcome::Waited => status("isolation.diagram.waited", Tone::Muted),
        Outcome::Failed => Vec::new(),
        Outcome::Rows(rows) if world.violations().is_empty() => results(&line.statement, rows),
        Outcome::Rows(rows) => {
            let keyed = |(index, chip)| numbered_result(line, index).into_iter().fold(chip, Chip::key);
            results(&line.statement, rows).into_iter().enumerate().map(keyed).collect()
        }
    };
    if line.number.is_none() {
        return ScheduleLine::new(line.client, None, Text::key("isolation.diagram.resumes"), results).small();
    }
    let is_new = matches!(&line.outcome, Outcome::Rows(rows) if rows.iter().all(|row| row.is_new));
    let text = portable_sql(&line.statement, schema, is_new);
    let drawn = |text| ScheduleLine::new(line.client, line.number, Text::plain(text), results);
    if has_sql {
        return drawn(text.replace("TRANSACTION ISOLATION LEVEL", "…")).small();
    }
    // The heading of the column has the level.
    let longer = if matches!(line.statement, Statement::Begin(_)) { "BEGIN".to_owned() } else { text };
    drawn(line.statement.to_string()).or_longer(longer)
}

/// Returns an engine's message, and then ever shorter beginnings of it that still name the error.
fn abridgements(message: String) -> Vec<String> {
    let clauses = [";", ",", " among ", " due to ", " when ", " while ", " violates ", " for key "];
    let mut texts: Vec<String> =
        clauses.iter().filter_map(|clause| Some(format!("{} …", message.split_once(clause)?.0))).collect();
    texts.insert(0, message);
    texts
}

/// Returns the values that a statement has read or written, each in the colour of its writer.
fn results(statement: &Statement, rows: &[Row]) -> Vec<Chip> {
    let chip = |Cell { text, writer }| {
        let chip = Chip::plain(text).tone(writer.map_or(Tone::Neutral, tone));
        if statement.action() == Some(&Action::Delete) { chip.struck() } else { chip.solid() }
    };
    let cells = cells(statement, rows);
    match cells.len() {
        0 if *statement == Statement::Commit => vec![Chip::plain("✓").bare().strong().tone(Tone::Good)],
        0 if statement.scan().is_some() => vec![Chip::plain("∅")],
        0..=RESULTS_MAX => cells.into_iter().map(chip).collect(),
        count => vec![Chip::new(count_badge("isolation.diagram.rows", count))],
    }
}

/// Returns the current waits, or else the current rw conflicts.
fn current_edges(world: &World<Isolation>) -> Vec<Edge> {
    let Some(Database { locks, conflicts, .. }) = world.node(DATABASE) else { return Vec::new() };
    let mut edges = Vec::new();
    for request in &locks.waiting {
        let blocker = locks.blockers(*request).next().zip(request.resource.key());
        edges.extend(blocker.map(|(to, key)| Edge { from: request.owner, to, dependency: Dependency::Waits, key }));
    }
    if edges.is_empty() {
        let dependency = Dependency::ReadWrite;
        for (&from, member) in conflicts.0.iter() {
            edges.extend(member.writers.iter().map(|(&to, &key)| Edge { from, to, dependency, key }));
        }
    }
    edges
}

/// Returns the indices of the two statements that cause an edge.
fn ends(lines: &[&Line], &Edge { from, to, dependency, key }: &Edge) -> Option<[usize; 2]> {
    let first = |txn: TxnId, test: &dyn Fn(&Line) -> bool| lines.iter().position(|line| line.txn == txn && test(line));
    let last = |txn: TxnId, test: &dyn Fn(&Line) -> bool| lines.iter().rposition(|line| line.txn == txn && test(line));
    let has_run = |line: &Line| matches!(line.outcome, Outcome::Rows(_));
    let reads = |line: &Line| matches!(line.statement, Statement::Scan(..)) && covers(line, key);
    let writes = |line: &Line| is_write(&line.statement) && covers(line, key);
    let locks = |line: &Line| has_run(line) && line.statement.action() != Some(&Action::Read) && covers(line, key);
    Some(match dependency {
        Dependency::WriteRead => [first(from, &writes)?, last(to, &reads)?],
        Dependency::WriteWrite => [last(from, &writes)?, last(to, &writes)?],
        Dependency::ReadWrite | Dependency::Phantom => [first(from, &reads)?, last(to, &writes)?],
        Dependency::Waits => {
            // A scan also locks the gaps around its keys.
            let scans = |line: &Line| has_run(line) && matches!(line.statement, Statement::Scan(..));
            let waiter = last(from, &|line| !has_run(line) && covers(line, key))?;
            let holders = [first(to, &locks), first(to, &reads), last(to, &scans)];
            [waiter, holders.into_iter().flatten().min_by_key(|holder| *holder > waiter)?]
        }
    })
}

/// Returns whether a line shows a statement about a key.
fn covers(line: &Line, key: Key) -> bool {
    !matches!(line.outcome, Outcome::Error(_)) && is_about(&line.statement, key)
}

fn is_about(statement: &Statement, key: Key) -> bool {
    statement.scan().is_some_and(|scan| scan.filter.covers(key))
        || statement.inserts().iter().any(|insert| insert.key == key)
}

fn label(edge: &Edge) -> Chip {
    let (key, txn, kind) = match edge.dependency {
        Dependency::WriteRead => ("isolation.diagram.write_read", edge.from, "wr"),
        Dependency::WriteWrite => ("isolation.diagram.write_write", edge.to, "ww"),
        Dependency::ReadWrite | Dependency::Phantom => ("isolation.diagram.read_write", edge.from, "rw"),
        Dependency::Waits => {
            let holder = txn_text("isolation.diagram.locked", edge.to);
            return Chip::from(
                txn_text("isolation.diagram.waits", edge.to).with("waiter", Arg::Plain(name(edge.from))),
            )
            .or_shorter(holder)
            .strong();
        }
    };
    Chip::from(txn_text(key, txn)).or_shorter(Text::plain(kind)).strong()
}
