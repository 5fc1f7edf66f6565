//! The consistency models that a history of a quorum store satisfies.
//!
//! The replicas are partitioned from each other and R = W = 1, so each keeps the last value that was written through
//! it. The replica that a client contacts therefore determines what a read returns.

use super::rng::{Rng, require};
use super::script::{Run, Script, joined};
use super::wording::{choice, letter, list, paragraph, shown, table};
use super::{Choice, Exercise, Input, Part, Table, Topic};
use crate::clip::Staging;
use consistory_checks::{Budget, Call, Case, History, Model, Object, Recorder, Value, Verdict, Witness, check_model};
use consistory_kernel::MS;
use consistory_scene::{Text, text};
use consistory_session::views::history::ClientHistory;
use consistory_session::words::args;

const KEYS: [&str; 2] = ["x", "y"];
/// The number of replicas: one for each write of a key, and one that stays empty.
const REPLICAS: usize = 3;
/// The latency in milliseconds. An operation takes four messages, and so ends between two multiples of 10 ms.
const LATENCY: u64 = 6;
const DURATION: u64 = 4 * LATENCY;
/// The number of search states, which is ample for six operations.
const BUDGET: u64 = 100_000;

/// A model, with the keys of its name, of the sentence that gives a witness, and of the one that gives a conflict.
type Row = (Model, [&'static str; 3]);

/// The models, each of which implies the next.
const MODELS: [Row; 3] = [
    (
        Model::Linearizable,
        ["exercise.models.linearizable", "exercise.models.linearizable.yes", "exercise.models.linearizable.no"],
    ),
    (
        Model::Sequential,
        ["exercise.models.sequential", "exercise.models.sequential.yes", "exercise.models.sequential.no"],
    ),
    (Model::Causal, ["exercise.models.causal", "exercise.models.causal.yes", "exercise.models.causal.no"]),
];

/// The keys of the conclusion, by the number of models that are satisfied.
const CONCLUSIONS: [&str; MODELS.len() + 1] =
    ["exercise.models.none", "exercise.models.only-causal", "exercise.models.not-linearizable", "exercise.models.all"];

/// A planned operation.
#[derive(Clone, Copy)]
struct Operation {
    client: u64,
    /// Its invocation, in milliseconds.
    start: u64,
    key: usize,
    is_write: bool,
    /// The replica that the client contacts.
    replica: usize,
    /// The value that is written, or that the replica has by then.
    value: Option<i64>,
}

pub(super) fn generate(random: &mut Rng) -> Option<Exercise> {
    // Drawn once, because the tries would otherwise favour the most common answer.
    let wanted = random.count(0, MODELS.len());
    random.retry(|random| {
        // Checking a plan is much cheaper than running it.
        let plan = random
            .retry(|random| draw(random).filter(|plan| planned(plan).is_some_and(|it| has_level(&it, wanted))))?;
        exercise(&plan, wanted)
    })
}

fn draw(random: &mut Rng) -> Option<Vec<Operation>> {
    let (clients, length) = (random.between(2, 3), random.count(5, 6));
    let mut stored = [[None; REPLICAS]; KEYS.len()];
    let (mut plan, mut start, mut values) = (Vec::<Operation>::new(), 0, 1..);
    for index in 0..length {
        let is_idle =
            |client: &u64| plan.iter().all(|other| other.client != *client || other.start + DURATION < start + 10);
        let overlapping = if random.percent(35) { random.pick((1..=clients).filter(is_idle)) } else { None };
        start += if overlapping.is_some() { 10 } else { 30 };
        let client = overlapping.unwrap_or_else(|| random.between(1, clients));
        let key = random.count(0, KEYS.len() - 1);
        let empty: Vec<usize> = (0..REPLICAS).filter(|replica| stored[key][*replica].is_none()).collect();
        let is_write = empty.len() > 1 && random.percent(if index < 3 { 70 } else { 20 });
        let replica = if is_write { random.pick(empty)? } else { random.count(0, REPLICAS - 1) };
        if is_write {
            stored[key][replica] = values.next();
        }
        plan.push(Operation { client, start, key, is_write, replica, value: stored[key][replica] });
    }
    let reads = || plan.iter().filter(|operation| !operation.is_write);
    require((2..=length - 2).contains(&reads().count()) && reads().any(|read| read.value.is_some()))?;
    require(reads().all(|read| stored[read.key].iter().any(Option::is_some)))?;
    require((1..=clients).all(|client| plan.iter().any(|operation| operation.client == client)))?;
    // The order of the table must not be the answer already.
    let latest = |read: &Operation| plan.iter().rfind(|it| it.is_write && it.key == read.key && it.start < read.start);
    require(reads().any(|read| latest(read).and_then(|write| write.value) != read.value))?;
    Some(plan)
}

/// Returns the history that a plan should give.
fn planned(plan: &[Operation]) -> Option<History> {
    let mut events: Vec<_> = plan.iter().flat_map(|it| [(it.start, it), (it.start + DURATION, it)]).collect();
    events.sort_by_key(|(time, _)| *time);
    let mut recorder = Recorder::default();
    for (time, operation) in events {
        let value = operation.value.map_or(Value::Nil, Value::Number);
        let (call, returned) = if operation.is_write { (Call::Write(value), Value::Nil) } else { (Call::Read, value) };
        if time == operation.start {
            recorder.invoke(operation.client, Value::Text(KEYS[operation.key].into()), call, time).ok()?;
        } else {
            recorder.succeed(operation.client, returned, time).ok()?;
        }
    }
    Some(recorder.history())
}

fn check(history: &History, model: Model) -> Verdict {
    check_model(Case { history, object: Object::KeyValue, initial: &Value::Nil }, model, &mut Budget::new(BUDGET))
}

/// Returns whether a history satisfies exactly the `level` weakest models.
fn has_level(history: &History, level: usize) -> bool {
    let mut weakest_first = MODELS.iter().rev().enumerate();
    weakest_first.all(|(index, (model, _))| check(history, *model).is_valid() == Some(index < level))
}

fn exercise(plan: &[Operation], level: usize) -> Option<Exercise> {
    let clients = plan.iter().map(|operation| operation.client).max()?;
    let parameters = format!(
        "nodes={REPLICAS} clients={clients} read_quorum=1 write_quorum=1 read_repair=off hinted_handoff=off \
         anti_entropy=3600s patience=60s latency=const:{LATENCY}ms"
    );
    let mut script = Script::new(Topic::Models, &parameters);
    script.push("partition {n1} {n2} {n3}\nrun 1ms");
    let statements = plan.iter().map(statement).chain([format!("run {}ms", DURATION + 1)]);
    let solution = script.play(&joined(statements, "\n"));

    let run = Run::of(&solution)?;
    let observed = ClientHistory::from_events(run.session().operation_events(), run.session().object(), &[]);
    require(has_level(&observed.history, level))?;
    let options: Vec<Choice> = MODELS.iter().map(|row| option(&observed, row)).collect::<Option<_>>()?;
    // The strongest model that holds and the weakest that does not decide the others.
    let boundary = MODELS.len() - level;
    let deciding = options.iter().take(boundary + 1).skip(boundary.saturating_sub(1));
    let reasons = deciding.map(|option| option.explanation.clone());
    let explanation = paragraph(reasons.chain([Text::key(CONCLUSIONS[level])]));
    let question = text!("exercise.models.question");
    let parts = vec![Part { question, input: Input::Several(options), explanation, solution, setting: None }];
    let situation = vec![text!("exercise.models.situation"), text!("exercise.models.rules")];
    // The replicas only produce the history, and their diagram would point out the stale reads.
    let staging = Staging { has_history_only: true, ..Staging::default() };
    Some(Exercise { topic: Topic::Models, situation, given: given(&observed)?, clip: script.still(), staging, parts })
}

fn statement(operation: &Operation) -> String {
    let Operation { client, start, key, replica, value, is_write } = *operation;
    let call = match value.filter(|_| is_write) {
        Some(value) => format!("write {} {value}", KEYS[key]),
        None => format!("read {}", KEYS[key]),
    };
    format!("at {start}ms client c{client} via n{} {call}", replica + 1)
}

fn given(observed: &ClientHistory) -> Option<Table> {
    let mut rows = Vec::new();
    for (index, operation) in observed.operations.iter().enumerate() {
        let interval = format!("{}–{}", operation.invoked_at / MS, operation.ended_at? / MS);
        rows.push([shown(letter('A', index)), shown(operation.client), operation.label.clone(), shown(interval)]);
    }
    let header =
        ["exercise.column.name", "exercise.column.client", "exercise.column.operation", "exercise.column.time"];
    Some(table(header, rows))
}

fn option(observed: &ClientHistory, &(model, [name, yes, no]): &Row) -> Option<Choice> {
    let order = |witness: &Witness| {
        let order = joined(witness.order.iter().map(|index| letter('A', *index)), " ");
        let Some(process) = witness.process else { return Some(shown(order)) };
        let own = observed.history.operations().iter().position(|operation| operation.process == process)?;
        Some(text!("exercise.models.view", client = observed.operations.get(own)?.client, order = order))
    };
    match check(&observed.history, model) {
        Verdict::Valid { witness } if !witness.is_empty() => {
            let orders: Vec<Text> = witness.iter().map(order).collect::<Option<_>>()?;
            Some(choice(Text::key(name), true, text!(yes, orders = args::list(orders)?)))
        }
        Verdict::Invalid { mut conflict } => {
            conflict.sort_unstable();
            let operations = list(conflict.into_iter().map(|index| letter('A', index)));
            Some(choice(Text::key(name), false, text!(no, operations = operations)))
        }
        Verdict::Valid { .. } | Verdict::Undecided { .. } => None,
    }
}
