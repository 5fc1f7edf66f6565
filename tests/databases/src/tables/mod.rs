//! Generates random tables and random SQL scripts. Each script runs in the simulator and on a server with default
//! settings, and the results are compared.

mod random;

use crate::comparison::{UNEXPLAINED, new_victims};
use crate::model::Model;
use crate::schedule::{LEVELS, Random, Statement};
use crate::server::{self, Server};
use crate::{CLIENTS, Engine, State, States};
use anyhow::{Context, Result, ensure};
use consistory_sql::Script;
use consistory_sql::results::Access;
use std::collections::BTreeMap;
use std::fmt::Write;

/// The number of attempts to add a statement to a script.
const STATEMENT_ATTEMPTS: usize = 24;
/// Makes a fourth simulated session hold a snapshot, so that deleted rows are never purged. On the `MySQL` server, the
/// observing session does the same.
const OBSERVER: &str = "T4: START TRANSACTION WITH CONSISTENT SNAPSHOT";
const IDENTICAL: &str = "identical";

/// A random script, with the simulator's results.
struct RandomScript {
    seed: u64,
    level: &'static str,
    setup: String,
    statements: Vec<Statement>,
    /// The clients' states after each statement.
    states: Vec<States>,
    /// How each statement finds its rows.
    accesses: Vec<Option<Access>>,
}

impl RandomScript {
    /// Generates a script by giving random statements to random clients. At the end, each client commits, and the
    /// tables are read.
    fn new(engine: Engine, seed: u64) -> Result<Self> {
        let uses_sql = true;
        let mut random = Random::new(engine, seed, uses_sql);
        let level = random.pick(&LEVELS);
        let table_count = if random.below(4) == 0 { 2 } else { 1 };
        let table_names = &["p", "q"][..table_count];
        let tables: Vec<_> = table_names.iter().map(|name| random.table(name)).collect();
        let setup: String = tables.iter().map(|table| table.setup.as_str()).collect();
        let observer = if engine == Engine::MySql {
            format!("T4: SET TRANSACTION ISOLATION LEVEL REPEATABLE READ\n{OBSERVER}")
        } else {
            // PostgreSQL needs no snapshot. This statement does nothing, but it marks the end of the setup.
            "T4: COMMIT".to_owned()
        };
        let mut model = Model::of_script(engine, level, &format!("{setup}{observer}"))?;
        let mut generated =
            Self { seed, level, setup, statements: Vec::new(), states: Vec::new(), accesses: Vec::new() };
        for _ in 0..STATEMENT_ATTEMPTS {
            let client = random.below(CLIENTS);
            // In PostgreSQL, an error aborts the whole transaction.
            let is_aborted = engine == Engine::Postgres && matches!(model.states[client], State::Error(_));
            let is_in_transaction = model.is_in_transaction(client);
            // A client outside a transaction begins one in 17 of 20 cases. A client in a transaction commits in 3 of 20
            // cases, and rolls back in 1 of 20. In the remaining cases, the client reads or writes a table.
            let sql = match random.below(20) {
                _ if is_aborted => "rollback".to_owned(),
                0..=16 if !is_in_transaction => "begin".to_owned(),
                0..=2 => "commit".to_owned(),
                3 => "rollback".to_owned(),
                _ => {
                    let table = &tables[random.below(table_count)];
                    random.statement(table)
                }
            };
            generated.add(&mut model, engine, client, sql)?;
        }
        // A blocked client can commit only after its blocker has committed. So go through all clients `CLIENTS` times.
        for client in (0..CLIENTS).cycle().take(CLIENTS * CLIENTS) {
            if model.is_in_transaction(client) || matches!(model.states[client], State::Error(_)) {
                generated.add(&mut model, engine, client, "commit".to_owned())?;
            }
        }
        tables
            .iter()
            .try_for_each(|table| generated.add(&mut model, engine, 0, format!("SELECT * FROM {}", table.name)))?;
        Ok(generated)
    }

    /// Appends a statement. The statement is skipped if its client is blocked. It is also skipped if two transactions
    /// would then be waiting for the same blocker.
    fn add(&mut self, model: &mut Model, engine: Engine, client: usize, sql: String) -> Result<()> {
        if model.states[client] == State::Blocked {
            return Ok(());
        }
        // Translate the SQL into the simulator's syntax. The parser needs a whole script, and any session name will do.
        let script = Script::read(&format!("{}T1: {sql}", self.setup), engine.to_parser_engine());
        let script = script.map_err(|error| anyhow::anyhow!("{sql}: {error:?}"))?;
        let statement = Statement { client, text: script.statements()[0].operation.clone(), sql };
        let mut next = model.clone();
        next.execute(&statement);
        ensure!(
            !next.has_violation(),
            "a property is violated:\n{}T{}: {};",
            self.script(self.statements.len()),
            client + 1,
            statement.sql
        );
        if !next.has_competing_waiters() {
            *model = next;
            self.states.push(model.states.clone());
            self.accesses.push(model.access.clone());
            self.statements.push(statement);
        }
        Ok(())
    }

    /// Returns the setup and the first `length` statements, in the form that `consistory run` accepts.
    fn script(&self, length: usize) -> String {
        let mut text = format!("-- seed {}, level={}\n{}", self.seed, self.level, self.setup);
        for Statement { client, sql, .. } in &self.statements[..length] {
            let _ = writeln!(text, "T{}: {sql};", client + 1);
        }
        text
    }

    /// Returns `states`, which follow the statement at `index`, in a form that can be compared. The rows of each result
    /// are sorted, unless the result's statement has an `ORDER BY`.
    fn normalised(&self, index: usize, states: &States) -> States {
        let mut states = states.clone();
        for (client, state) in states.iter_mut().enumerate() {
            let last = self.statements[..=index].iter().rfind(|statement| statement.client == client);
            if let State::Rows(rows) = state
                && last.is_some_and(|last| !last.sql.contains("ORDER BY"))
            {
                let mut sorted: Vec<&str> = rows.split(';').collect();
                sorted.sort_unstable();
                *rows = sorted.join(";");
            }
        }
        states
    }

    /// Runs the script on a server, and stops at the first difference. Returns `(verdict, has_other_plan)`.
    /// `has_other_plan` is true if the server and the simulator have used different query plans for any statement so
    /// far.
    fn compare(&self, server: &mut dyn Server) -> Result<(&'static str, bool)> {
        server.prepare_tables(&self.setup, &self.level.replace('-', " "))?;
        let mut states = States::default();
        let mut real = Vec::new();
        let mut has_other_plan = false;
        let mut verdict = IDENTICAL;
        for (index, statement) in self.statements.iter().enumerate() {
            // A plain read takes no locks with `FOR UPDATE` or `FOR SHARE`, and has no `LIMIT`. With a `LIMIT`, the
            // plan could decide which rows are returned.
            let is_plain_read = statement.sql.starts_with("SELECT")
                && !statement.sql.contains(" FOR ")
                && !statement.sql.contains("LIMIT");
            // A read of a snapshot gives the same rows with any plan.
            let reads_snapshot = is_plain_read && !["serializable", "read-uncommitted"].contains(&self.level);
            if !reads_snapshot && let Some(access) = &self.accesses[index] {
                has_other_plan |= !server.has_plan(&statement.sql, access)?;
            }
            let waiters: Vec<usize> = (0..CLIENTS).filter(|client| states[*client] == State::Blocked).collect();
            server::execute(server, &mut states, statement.client, &statement.sql)?;
            real.push(states.clone());
            if self.normalised(index, &states) == self.normalised(index, &self.states[index]) {
                continue;
            }
            let simulator_victims = new_victims(&self.statements, &self.states, index);
            let server_victims = new_victims(&self.statements, &real, index);
            // Whether a waiting client has continued, on the server or in the simulator.
            let has_resumed =
                |client: &usize| states[*client] != State::Blocked || self.states[index][*client] != State::Blocked;
            // Find the clients that may have continued during this statement. The candidates are the clients that were
            // already waiting. If the statement has caused a deadlock, its sender had to wait too, and is a further
            // candidate. A deadlock victim does not continue.
            let deadlocked_sender = if server_victims.is_empty() { None } else { Some(&statement.client) };
            let continuing_clients =
                waiters.iter().chain(deadlocked_sender).filter(|client| !server_victims.contains(client));
            // If several statements could continue, the server may have run them in another order than the simulator.
            let is_race = continuing_clients.count() > 1 && waiters.iter().any(has_resumed);
            verdict = if !simulator_victims.is_empty()
                && !server_victims.is_empty()
                && simulator_victims != server_victims
            {
                "another deadlock victim"
            } else if !simulator_victims.is_empty() && server.has_missed_deadlock() && states.contains(&State::Blocked)
            {
                "a deadlock that the server has not found yet"
            } else if is_race {
                "two waiting statements continue in another order"
            } else {
                UNEXPLAINED
            };
            if !has_other_plan {
                println!(
                    "{}-- {verdict}\n-- simulator: {:?}\n-- server:    {states:?}\n",
                    self.script(index + 1),
                    self.states[index]
                );
            }
            break;
        }
        server::roll_back(server, &mut states)?;
        Ok((verdict, has_other_plan))
    }
}

/// Compares the scripts of these seeds. Prints each script whose results differ although the query plans are the same.
pub(crate) fn check(engine: Engine, server: &mut dyn Server, seeds: std::ops::RangeInclusive<u64>) -> Result<()> {
    let mut same_plan_verdicts = BTreeMap::<&str, u32>::new();
    let mut other_plan_verdicts = BTreeMap::<&str, u32>::new();
    let mut scripts_with_wait = 0_u32;
    let mut scripts_with_deadlock = 0_u32;
    for seed in seeds {
        let generated = RandomScript::new(engine, seed)?;
        let (verdict, has_other_plan) =
            generated.compare(server).with_context(|| generated.script(generated.statements.len()))?;
        let verdicts = if has_other_plan { &mut other_plan_verdicts } else { &mut same_plan_verdicts };
        *verdicts.entry(verdict).or_default() += 1;
        if generated.states.iter().any(|states| states.contains(&State::Blocked)) {
            scripts_with_wait += 1;
        }
        if (0..generated.states.len())
            .any(|index| !new_victims(&generated.statements, &generated.states, index).is_empty())
        {
            scripts_with_deadlock += 1;
        }
    }
    println!("With the server's plans: {same_plan_verdicts:#?}\nWith another plan: {other_plan_verdicts:#?}");
    println!("Scripts with a wait: {scripts_with_wait}; with a deadlock: {scripts_with_deadlock}");
    ensure!(
        !same_plan_verdicts.contains_key(UNEXPLAINED),
        "the simulator differs from the server: see the scripts above"
    );
    Ok(())
}
