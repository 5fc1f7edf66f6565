//! The guarantees of each level, the anomalies that weaker levels allow, and the monitor that checks both.
//!
//! Codes such as G1a are the anomalies' names in the cited papers. A source such as §13.3.4 is a section of
//! `PostgreSQL`'s manual.
//!
//! The monitor also collects data for the diagram. Most of that data is in `Terminals`, the record of the clients'
//! statements and their results. Such data is wrapped in [`Unhashed`], and is therefore reached through `.0`.

use super::console::Trouble;
use super::database::{Database, Event};
use super::dependencies::{Accesses, Dependency, Edge, Graph, Read};
use super::error::Error;
use super::execution::Execution;
use super::key::Key;
use super::locks::Resource;
use super::prepare::Action;
use super::sessions::Durable;
use super::store::{KeyMap, Row};
use super::terminals::{Finding, Terminals, waits};
use super::{Config, DATABASE, Engine, Isolation, Level, TxnId, anomalies};
use consistory_kernel::{Map, MonitorReport, Observation, Observer};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::properties;
use consistory_scene::Severity;

properties! { "isolation.property." {
    /// No transaction overwrites another's uncommitted version, which rules out G0.
    NO_DIRTY_WRITE = always "no-dirty-write" from "Adya 1999";
    /// From read committed on, no transaction reads another's uncommitted version.
    NO_DIRTY_READ = always "no-dirty-read" from "Adya 1999";
    /// From repeatable read on, a transaction that reads a row twice with plain reads gets the same value.
    REPEATABLE_READS = always "repeatable-reads" from "Berenson 1995";
    /// No update is lost at serializable, or at `PostgreSQL`'s repeatable read.
    NO_LOST_UPDATE = always "no-lost-update" from "Berenson 1995";
    /// While all transactions are serializable, their dependencies have no cycle.
    SERIALIZABILITY = always "serializability" from "Adya 1999";
    /// No cycle of waiting transactions outlasts a step.
    NO_DEADLOCK = always "no-deadlock" from "§13.3.4";
    /// A crash loses no committed write.
    DURABILITY = always "durability" from "ACID";
    /// A transaction reads a version whose writer aborts (G1a).
    ABORTED_READ = sometimes "aborted-read" from "Adya 1999", harmful(Severity::Damage);
    /// A transaction reads a version that the version's writer later overwrites (G1b).
    INTERMEDIATE_READ = sometimes "intermediate-read" from "Adya 1999", harmful(Severity::Damage);
    /// Transactions form a cycle by reading or overwriting each other's writes (G1c).
    CIRCULAR_FLOW = sometimes "circular-flow" from "Adya 1999", harmful(Severity::Damage);
    /// An observed transaction vanishes: a reader sees one of its writes, and then misses another (OTV).
    VANISHED = sometimes "vanished-transaction" from "Kleppmann 2014", harmful(Severity::Damage);
    /// A transaction's second range scan sees a change that its first scan did not see (PMP).
    PHANTOM = sometimes "phantom" from "Kleppmann 2014", harmful(Severity::Damage);
    /// A transaction overwrites an update that it has not read (P4).
    LOST_UPDATE = sometimes "lost-update" from "Berenson 1995", harmful(Severity::Damage);
    /// A dependency cycle has exactly one read-write dependency (G-single).
    READ_SKEW = sometimes "read-skew" from "Adya 1999", harmful(Severity::Damage);
    /// A dependency cycle has several read-write dependencies on single rows (G2-item).
    WRITE_SKEW = sometimes "write-skew" from "Adya 1999", harmful(Severity::Damage);
    /// A dependency cycle has several read-write dependencies, and involves a predicate (G2).
    PREDICATE_SKEW = sometimes "predicate-skew" from "Adya 1999", harmful(Severity::Damage);
    /// A transaction is aborted to end a deadlock.
    DEADLOCK = sometimes "deadlock" from "§13.3.4", harmful(Severity::Setback);
    /// Once the clients end their transactions, no lock is left.
    LOCKS_RELEASED = eventually "locks-released" from "§13.3.2";
} }

/// The greatest number of rows that the diagram reserves room for.
const DIAGRAM_ROWS_MAX: usize = 8;

/// The details of a violation, for the diagram's alert.
#[derive(Clone, Debug)]
pub(super) struct Evidence {
    pub(super) txn: TxnId,
    pub(super) key: Key,
    /// The two conflicting states of the row: first the expected or earlier state, then the state that was read,
    /// written or recovered.
    pub(super) values: [Option<Row>; 2],
}

impl Evidence {
    fn new(txn: TxnId, key: &Key, values: [Option<&Row>; 2]) -> Self {
        Self { txn, key: key.clone(), values: values.map(Option::<&Row>::cloned) }
    }
}

/// Checks the properties, from the statements that the database reports.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    open: Map<TxnId, Accesses>,
    /// The transactions that have committed since the last time at which no transaction was open. A dependency cycle
    /// cannot include earlier ones.
    pub(super) graph: Graph,
    /// Whether a transaction below serializable has executed a statement since `graph` was last cleared.
    has_weaker_level: bool,
    /// The last committed writer and value of each key.
    committed: KeyMap<(TxnId, Option<Row>)>,
    /// The last violation of each property, by the property's number.
    pub(super) evidence: Unhashed<Map<u8, Evidence>>,
    pub(super) terminals: Unhashed<Terminals>,
}

impl Observer<Isolation> for Monitor {
    fn observe(&mut self, observation: &Observation<'_, Isolation>, report: &mut MonitorReport) {
        // If there is no running node, the database has crashed.
        let Some(database) = observation.node() else { return self.observe_crash(observation.disk(), report) };
        for event in &database.events.0 {
            self.terminals.0.record(event, database, observation.config.engine);
            match event {
                Event::Began(txn, ..) => {
                    if self.open.is_empty() {
                        self.graph = Graph::default();
                        self.has_weaker_level = false;
                    }
                    self.open.insert(*txn, Accesses::default());
                }
                Event::Executed(execution) => self.observe_statement(observation.config, execution, report),
                Event::Committed(txn) => self.observe_commit(*txn, report),
                Event::Aborted(txn, _) => self.observe_abort(*txn, report),
                Event::Contended(contention) if !contention.cycle.is_empty() => {
                    report.reach(DEADLOCK);
                    self.record_trouble(Trouble::Deadlock);
                }
                // Two errors are not counted here. A deadlock is counted above, and `Error::Aborted` only says that the
                // transaction had already been aborted.
                Event::Responded(_, Some(error)) if !matches!(error, Error::Deadlock | Error::Aborted) => {
                    self.record_trouble(Trouble::Abort);
                }
                Event::LevelChanged(..)
                | Event::Received(..)
                | Event::Prepared(_)
                | Event::Contended(_)
                | Event::Responded(..)
                | Event::Dangerous(_) => {}
            }
        }
        let terminals = &mut self.terminals.0;
        let rows = database.store.rows().take(DIAGRAM_ROWS_MAX).count();
        terminals.totals.most_rows = terminals.totals.most_rows.max(rows);
        // Collect the indexes that the diagram draws in order to show their locks. The locks of T0 do not count, since
        // that transaction only sets up the data. If no table comes from `CREATE TABLE`, only gap locks count.
        let has_sql_tables = !database.catalog.declared().is_empty();
        for lock in database.locks.all().filter(|lock| has_sql_tables || matches!(lock.resource, Resource::Gap(..))) {
            if !terminals.is_setup(lock.owner) {
                terminals.totals.locked_indexes.insert(lock.resource.key().index);
            }
        }
        terminals.totals.has_waited |= !database.locks.waiting.is_empty();
        terminals.totals.has_had_predicate_locks |= database.conflicts.0.iter().next().is_some();
        self.check_waits(database, report);
    }
}

impl Monitor {
    fn record_trouble(&mut self, trouble: Trouble) {
        self.terminals.0.totals.troubles[trouble as usize] = true;
    }

    /// Reports whether a property holds. If it does not, keeps the evidence for the diagram.
    fn check(&mut self, report: &mut MonitorReport, property: u8, holds: bool, evidence: &dyn Fn() -> Evidence) {
        report.check(property, holds, &[DATABASE]);
        if !holds {
            self.evidence.0.insert(property, evidence());
        }
    }

    /// Reports an anomaly that was found without a dependency cycle.
    fn report_anomaly(&mut self, report: &mut MonitorReport, anomaly: u8) {
        report.reach(anomaly);
        // These two anomalies read a value that was never committed, which no serial execution does. With any other
        // anomaly, the run counts as not serializable only when `observe_commit` finds a cycle.
        if matches!(anomaly, ABORTED_READ | INTERMEDIATE_READ) {
            self.record_trouble(Trouble::NotSerializable);
        }
        self.terminals.0.finding = Some(Finding::Anomaly(anomaly));
    }

    /// Returns the transactions that are open or have recently committed.
    fn recent_transactions(&self) -> impl Iterator<Item = (&TxnId, &Accesses)> {
        self.open.iter().chain(self.graph.committed.iter())
    }

    fn observe_statement(&mut self, config: &Config, execution: &Execution, report: &mut MonitorReport) {
        let Execution { txn, level, .. } = *execution;
        let mut accesses = self.open.remove(&txn).unwrap_or_default();
        self.has_weaker_level |= level < Level::Serializable;
        let read = Read::of(execution, config.server_details);
        if let Some(read) = &read {
            self.observe_read(execution, &accesses, read, report);
        }
        for change in &execution.changes {
            let evidence = || Evidence::new(txn, &change.key, [change.old_row(), change.new.row.as_ref()]);
            if let Some(old) = &change.old {
                self.check(report, NO_DIRTY_WRITE, !self.open.contains_key(&old.writer), &evidence);
            }
            // `None` means that this change is not of a kind that can lose an update.
            let Some(is_lost) = anomalies::loses_update(&accesses, execution, change) else { continue };
            accesses.loses_update |= is_lost;
            let is_snapshot_isolation = config.engine == Engine::Postgres && level == Level::RepeatableRead;
            if level == Level::Serializable || is_snapshot_isolation {
                self.check(report, NO_LOST_UPDATE, !is_lost, &evidence);
            }
        }
        accesses.add(read, &execution.changes);
        // A writer "vanishes" if a reader sees one of its writes and then misses another. The current transaction can
        // be the reader or the writer.
        let either_vanishes = |(id, other): (&TxnId, &Accesses)| {
            anomalies::vanishes(&accesses, *id, other) || anomalies::vanishes(other, txn, &accesses)
        };
        if self.recent_transactions().any(either_vanishes) {
            self.report_anomaly(report, VANISHED);
        }
        if self.recent_transactions().any(|(_, reader)| anomalies::reads_intermediate(reader, txn, &accesses)) {
            self.report_anomaly(report, INTERMEDIATE_READ);
        }
        self.open.insert(txn, accesses);
    }

    fn observe_read(&mut self, execution: &Execution, accesses: &Accesses, read: &Read, report: &mut MonitorReport) {
        let Execution { txn, level, .. } = *execution;
        if level >= Level::ReadCommitted {
            for (key, version) in read.seen.iter() {
                let committed = self.committed.get(key).and_then(|(_, row)| row.clone());
                let evidence = || Evidence::new(txn, key, [committed.as_ref(), version.row.as_ref()]);
                self.check(report, NO_DIRTY_READ, !self.open.contains_key(&version.writer), &evidence);
            }
        }
        for earlier in &accesses.reads {
            let are_plain_reads = earlier.scan.action == Action::Read && read.scan.action == Action::Read;
            if level >= Level::RepeatableRead && are_plain_reads {
                for (key, is_same) in anomalies::repeated(accesses, earlier, read) {
                    let evidence = || Evidence::new(txn, key, [earlier.row(key), read.row(key)]);
                    // At serializable, `MySQL` makes reads repeatable by locks. A read through a secondary index locks
                    // only the data that its result depends on. The rest of the row may change between the reads.
                    let used_secondary_index = !earlier.scan.plan.index.is_primary();
                    let changes_result = || earlier.is_affected(earlier.selects(key), earlier.row(key), read.row(key));
                    let may_change = used_secondary_index && !changes_result();
                    self.check(report, REPEATABLE_READS, is_same || may_change, &evidence);
                }
            }
            if anomalies::has_phantom(accesses, earlier, read) {
                self.report_anomaly(report, PHANTOM);
            }
        }
    }

    fn observe_commit(&mut self, txn: TxnId, report: &mut MonitorReport) {
        let accesses = self.open.remove(&txn).unwrap_or_default();
        for (key, change) in accesses.writes.iter() {
            self.committed.insert_mut(key.clone(), (txn, change.new.row.clone()));
        }
        let loses_update = accesses.loses_update;
        let cycle = self.graph.add(txn, accesses);
        // A read-write dependency leads from the reader of a key to the transaction that has overwritten the key.
        let has_reader_written_key = |edge: &Edge| {
            self.graph.committed.get(&edge.from).is_some_and(|reader| reader.writes.contains_key(&edge.key))
        };
        if !self.has_weaker_level {
            report.check(SERIALIZABILITY, cycle.is_none(), &[DATABASE]);
        }
        if let Some(cycle) = cycle {
            self.terminals.0.has_lost_update |= loses_update;
            self.terminals.0.has_update_after_stale_read =
                cycle.iter().any(|edge| edge.dependency == Dependency::ReadWrite && has_reader_written_key(edge));
            self.record_trouble(Trouble::NotSerializable);
            let anomaly = anomalies::violated_property(&cycle, loses_update);
            let terminals = &mut self.terminals.0;
            report.reach(anomaly);
            // A phantom or a vanished transaction also forms a read-skew cycle. Keep the more specific finding.
            if anomaly != READ_SKEW || !matches!(terminals.finding, Some(Finding::Anomaly(PHANTOM | VANISHED))) {
                terminals.finding = Some(Finding::Anomaly(anomaly));
            }
            terminals.edges = cycle;
            terminals.totals.cycles += 1;
        }
    }

    fn observe_abort(&mut self, txn: TxnId, report: &mut MonitorReport) {
        self.open.remove(&txn);
        if self.recent_transactions().any(|(_, reader)| reader.reads.iter().any(|read| anomalies::observes(read, txn)))
        {
            self.report_anomaly(report, ABORTED_READ);
        }
        // Forget the reads that saw the aborted versions, which have no place in the dependency graph.
        for reader in self.open.values_mut().chain(self.graph.committed.values_mut()) {
            reader.reads.retain(|read| read.seen.values().all(|version| version.writer != txn));
        }
    }

    fn observe_crash(&mut self, disk: &Durable, report: &mut MonitorReport) {
        self.open.clear();
        self.terminals.0.crash();
        for (key, (txn, row)) in &self.committed.clone() {
            let stored = disk.rows.get(key).and_then(|version| version.row.clone());
            let evidence = || Evidence::new(*txn, key, [row.as_ref(), stored.as_ref()]);
            self.check(report, DURABILITY, stored == *row, &evidence);
        }
    }

    fn check_waits(&mut self, database: &Database, report: &mut MonitorReport) {
        // Only the latest request can have closed a cycle.
        let Some(request) = database.locks.waiting.last() else { return };
        let cycle = database.locks.deadlock(request.owner);
        report.check(NO_DEADLOCK, cycle.is_none(), &[DATABASE]);
        if let Some(cycle) = cycle {
            self.terminals.0.edges = waits(&database.locks.requests_of(&cycle));
        }
    }
}
