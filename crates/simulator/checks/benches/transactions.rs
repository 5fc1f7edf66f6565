//! Measures how checking time scales with the length of a transactional history. Run it with `cargo bench --package
//! consistory-checks --bench transactions`; workload or system names as arguments select a subset. With
//! `--violations`, it measures the search for the first violation of each of Elle's models instead.
//!
//! Processes share a few keys, each a register or a list. A multi-version store serves them correctly, from stale
//! snapshots, under snapshot isolation, or with one anomaly near the end.

use consistory_checks::{
    Action, Budget, Call, Case, History, Isolation, Model, Object, Recorder, Value, anomalies, check_model,
};
use std::env::args;
use std::fmt;

/// Number of concurrent processes.
const PROCESSES: u32 = 8;

/// History lengths to compare, in transactions.
const SIZES: [u32; 3] = [1_000, 10_000, 100_000];

/// The length of a history of `consistory test` with 1,000 requests a second for 20 s.
const TEST_SIZE: u32 = 20_000;

/// The steps that `consistory test` allows for a search of version orders.
const TEST_STEPS: u64 = 50_000;

/// Number of keys in use at any time.
const KEYS: u32 = 10;

/// Maximum age of a stale snapshot, in transactions.
const LAG: u32 = 200;

/// Appends after which a list is replaced by a new key, because every read returns the whole list.
const APPENDS_MAX: usize = 100;

/// What the keys hold and how they are written.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Workload {
    /// Lists, whose reads reveal the order of the appends.
    Lists,
    /// Registers with read-modify-write updates.
    Updated,
    /// Registers with blind writes.
    Blind,
}

/// The behaviour of the simulated store.
#[derive(Clone, Copy, Debug, PartialEq)]
enum System {
    /// Each transaction takes effect atomically.
    Exact,
    /// Read-only transactions see a stale snapshot.
    Stale,
    /// Each transaction reads the snapshot from its start. Of two concurrent writers of a key, one aborts.
    Snapshots,
    /// Like `Exact`, but 90% into the history one transaction reads two keys and gets a stale value for the first.
    Broken,
}

/// A linear congruential generator (Knuth).
struct Lcg(u64);

impl Lcg {
    fn below(&mut self, bound: u32) -> u32 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        u32::try_from(self.0 >> 33).unwrap_or(0) % bound
    }
}

/// Every version of a key, with the time it was written.
#[derive(Default)]
struct Key(Vec<(u32, Value)>);

impl Key {
    fn at(&self, time: u32, keys: Workload) -> Value {
        let visible = &self.0[..self.0.partition_point(|(written, _)| *written <= time)];
        if keys == Workload::Lists {
            return Value::list(visible.iter().map(|(_, value)| value.clone()));
        }
        visible.last().map(|(_, value)| value.clone()).unwrap_or_default()
    }
}

/// The next event of a process's pending transaction.
enum Pending {
    /// The transaction takes effect.
    Effect { actions: Vec<(usize, Action)>, begun: u32, is_wrong: bool },
    /// The process receives the values it read, or `None` if the transaction aborted.
    Response(Option<Value>),
}

/// Generates a history of `count` transactions.
fn history(keys: Workload, system: System, count: u32) -> History {
    let mut rng = Lcg(1);
    let mut recorder = Recorder::default();
    let mut store: Vec<Key> = (0..KEYS).map(|_| Key::default()).collect();
    let mut in_use: Vec<usize> = (0..store.len()).collect();
    let mut open: Vec<Option<Pending>> = (0..PROCESSES).map(|_| None).collect();
    let mut begun = 0;
    let mut written = 0;
    let mut now = 1;
    while begun < count || open.iter().any(Option::is_some) {
        let number = rng.below(PROCESSES) as usize;
        let process = number as u64;
        match open[number].take() {
            None if begun < count => {
                begun += 1;
                let is_wrong = system == System::Broken && begun == count / 10 * 9;
                let actions = if is_wrong {
                    in_use[..2].iter().map(|index| (*index, Action::Read(name(*index)))).collect()
                } else {
                    actions(keys, &in_use, &mut rng, &mut written)
                };
                let call = Call::Transaction(actions.iter().map(|(_, action)| action.clone()).collect());
                recorder.invoke(process, Value::Nil, call, 0).expect("the process is idle");
                open[number] = Some(Pending::Effect { actions, begun: now, is_wrong });
            }
            None => {}
            Some(Pending::Effect { actions, begun: since, is_wrong }) => {
                now += 1;
                let only_reads = actions.iter().all(|(_, action)| matches!(action, Action::Read(_)));
                let seen = match system {
                    System::Snapshots => since,
                    System::Stale if only_reads => now.saturating_sub(rng.below(LAG)),
                    System::Exact | System::Stale | System::Broken => now,
                };
                let writes = |(key, action): &(usize, Action)| (!matches!(action, Action::Read(_))).then_some(*key);
                let mut conflicts = actions.iter().filter_map(writes);
                let has_newer = |key: usize| store[key].0.last().is_some_and(|(written, _)| *written > since);
                let is_aborted = system == System::Snapshots && conflicts.any(has_newer);
                let seen = |index: usize| if is_wrong && index == 0 { now.saturating_sub(LAG) } else { seen };
                let found = (!is_aborted).then(|| execute(&actions, keys, &mut store, seen, now));
                open[number] = Some(Pending::Response(found));
                for key in &mut in_use {
                    if keys == Workload::Lists && store[*key].0.len() >= APPENDS_MAX {
                        *key = store.len();
                        store.push(Key::default());
                    }
                }
            }
            Some(Pending::Response(Some(found))) => {
                recorder.succeed(process, found, 0).expect("the process has a pending operation");
            }
            Some(Pending::Response(None)) => recorder.fail(process, 0).expect("the process has a pending operation"),
        }
    }
    recorder.history()
}

/// Returns the key with this index in the store.
fn name(index: usize) -> Value {
    Value::Number(i64::try_from(index).unwrap_or(i64::MAX))
}

/// Generates up to four random accesses. Each action comes with the index of its key.
fn actions(keys: Workload, in_use: &[usize], rng: &mut Lcg, written: &mut i64) -> Vec<(usize, Action)> {
    let mut actions = Vec::new();
    for _ in 0..=rng.below(3) {
        let index = in_use[rng.below(KEYS) as usize];
        let key = name(index);
        if rng.below(2) == 0 {
            actions.push((index, Action::Read(key)));
            continue;
        }
        *written += 1;
        let value = Value::Number(*written);
        match keys {
            Workload::Lists => actions.push((index, Action::Append(key, value))),
            Workload::Blind => actions.push((index, Action::Write(key, value))),
            Workload::Updated => {
                actions.extend([(index, Action::Read(key.clone())), (index, Action::Write(key, value))]);
            }
        }
    }
    actions
}

/// Executes `actions` and returns the values read. Action `i` reads at time `seen(i)`, or sees its transaction's own
/// write.
fn execute(
    actions: &[(usize, Action)],
    keys: Workload,
    store: &mut [Key],
    seen: impl Fn(usize) -> u32,
    now: u32,
) -> Value {
    let mut found = Vec::new();
    for (number, (index, action)) in actions.iter().enumerate() {
        let key = &mut store[*index];
        match action {
            Action::Read(_) => {
                let is_own = key.0.last().is_some_and(|(written, _)| *written == now);
                found.push(key.at(if is_own { now } else { seen(number) }, keys));
            }
            Action::Write(_, value) | Action::Append(_, value) => key.0.push((now, value.clone())),
            Action::Add(..) => {}
        }
    }
    Value::list(found)
}

/// The result of one check and how long it took.
struct Measurement {
    milliseconds: u128,
    label: String,
}

impl fmt::Display for Measurement {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.pad(&format!("{} {}", self.milliseconds, self.label))
    }
}

#[expect(clippy::disallowed_types, reason = "a benchmark reads the clock")]
fn measure(history: &History, model: Model) -> Measurement {
    let initial = Object::Transactions.initial();
    let case = Case { history, object: Object::Transactions, initial: &initial };
    let begun = std::time::Instant::now();
    let has_time = || begun.elapsed().as_secs() < 60;
    let verdict = check_model(case, model, &mut Budget::new(u64::MAX).with_time_limit(&has_time));
    let label = match verdict.is_valid() {
        Some(true) => "valid".to_owned(),
        Some(false) => anomalies(case, model, &verdict).first().map_or("invalid", |anomaly| anomaly.name()).to_owned(),
        None => "undecided".to_owned(),
    };
    Measurement { milliseconds: begun.elapsed().as_millis(), label }
}

#[expect(clippy::disallowed_types, reason = "a benchmark reads the clock")]
fn measure_violation(history: &History, model: Isolation) -> Measurement {
    let case = Case { history, object: Object::Transactions, initial: &Object::Transactions.initial() };
    let begun = std::time::Instant::now();
    let label = model.check(case, &Budget::new(TEST_STEPS)).ok().flatten().map_or("none", |violation| violation.name);
    Measurement { milliseconds: begun.elapsed().as_millis(), label: label.to_owned() }
}

fn main() {
    let wants_violations = args().any(|argument| argument == "--violations");
    let sizes: &[u32] = if wants_violations { &[TEST_SIZE] } else { &SIZES };
    let selected_names: Vec<String> = args().skip(1).filter(|argument| !argument.starts_with('-')).collect();
    let is_wanted = |name: String| selected_names.is_empty() || selected_names.contains(&name);
    println!("milliseconds of {sizes:?} transactions, and what was found");
    for keys in [Workload::Lists, Workload::Updated, Workload::Blind] {
        for system in [System::Exact, System::Stale, System::Snapshots, System::Broken] {
            let names = [format!("{keys:?}").to_lowercase(), format!("{system:?}").to_lowercase()];
            if !names.iter().cloned().any(is_wanted) {
                continue;
            }
            if wants_violations {
                let history = history(keys, system, TEST_SIZE);
                for model in Isolation::ALL {
                    println!("{:<18} {:<33} {:>28}", names.join(" "), model.id(), measure_violation(&history, *model));
                }
                continue;
            }
            let histories = SIZES.map(|count| history(keys, system, count));
            for model in Model::TRANSACTIONAL {
                let [first, second, third] = histories.each_ref().map(|history| measure(history, model));
                let [keys, system] = &names;
                println!("{keys:<8} {system:<10} {:<19} {first:>22} {second:>22} {third:>22}", model.id());
            }
        }
    }
}
