//! What the last statement of a schedule of two transactions returns, in several databases and at several levels.

use super::rng::{Rng, require};
use super::schedule::{Action, Schedule, Statement};
use super::script::{Run, Script};
use super::wording::{choice, paragraph, shown, table};
use super::{Exercise, Input, Part, Topic};
use crate::clip::Clip;
use consistory_kernel::MS;
use consistory_scene::{Text, text};

pub(super) const PARTS: usize = 3;
/// The time for a statement and its response.
const STEP_MS: u64 = 16;
/// Every level that each database implements.
const SETTINGS: [(Engine, Level); 7] = [
    (Engine::Postgres, Level::ReadCommitted),
    (Engine::Postgres, Level::RepeatableRead),
    (Engine::Postgres, Level::Serializable),
    (Engine::MySql, Level::ReadUncommitted),
    (Engine::MySql, Level::ReadCommitted),
    (Engine::MySql, Level::RepeatableRead),
    (Engine::MySql, Level::Serializable),
];

#[derive(Clone, Copy, PartialEq, Eq)]
enum Engine {
    Postgres,
    MySql,
}

#[derive(Clone, Copy)]
enum Level {
    ReadUncommitted,
    ReadCommitted,
    RepeatableRead,
    Serializable,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Outcome {
    Returns(u64),
    Commits,
    Waits,
    Fails,
}

/// The run of a schedule in one database at one level.
struct Case<'a> {
    schedule: &'a Schedule,
    engine: Engine,
    level: Level,
    outcome: Outcome,
    solution: Clip,
}

pub(super) fn generate(random: &mut Rng) -> Option<Exercise> {
    // The kind of question is drawn outside the retries, so that discarding schedules does not change how often each
    // kind occurs.
    let amount = random.between(1, 9);
    let asked = if random.percent(50) {
        Action::Read
    } else {
        random.pick([Action::Add(amount), Action::Add(amount), Action::LockingRead, Action::Commit])?
    };
    // How the other transaction ends before the last statement. `None` leaves it open.
    let end = match random.between(0, 9) {
        _ if asked == Action::Commit => Some(Action::Commit),
        0 => Some(Action::Rollback),
        1..=3 => None,
        _ => Some(Action::Commit),
    };
    let has_own_write = asked == Action::Read && end.is_some() && random.percent(25);
    // Sometimes all parts may have the same outcome. Otherwise one answer would rule out an option in the next part.
    let may_agree = has_own_write || end == Some(Action::Rollback) || random.percent(15);
    random.retry(|random| {
        let schedule = Schedule::draw(random, asked, end)?;
        require(!has_own_write || schedule.access(schedule.last.txn, Action::writes).is_some())?;
        let cases: Vec<Case<'_>> =
            random.shuffled(SETTINGS).into_iter().filter_map(|setting| Case::run(&schedule, setting)).collect();
        // Cases with an outcome that no earlier case has are chosen first.
        let (distinct, repeated): (Vec<usize>, Vec<usize>) = (0..cases.len())
            .partition(|&index| cases[..index].iter().all(|earlier| earlier.outcome != cases[index].outcome));
        require(cases.len() >= PARTS && (may_agree || distinct.len() > 1))?;
        let chosen = random.shuffled(distinct.into_iter().chain(repeated).take(PARTS));
        let options = random.shuffled(Outcome::options(&schedule));
        let row = |(step, statement): (usize, &Statement)| {
            let cell = |txn| Text::plain(if statement.txn == txn { statement.to_string() } else { String::new() });
            [shown(step), cell(1), cell(2)]
        };
        let [x, y] = schedule.initial;
        let situation = vec![text!("exercise.isolation.situation", x, y), text!("exercise.isolation.rules")];
        let header = ["exercise.isolation.column.step", "exercise.isolation.column.t1", "exercise.isolation.column.t2"];
        let given =
            table(header, (Schedule::FIRST_STEP..).zip(schedule.earlier.iter().chain([&schedule.last])).map(row));
        let parts = chosen.iter().map(|index| cases[*index].part(&options)).collect::<Option<_>>()?;
        Some(Exercise::new(Topic::Isolation, situation, given, cases[chosen[0]].solution.start(), parts))
    })
}

/// Begins a scenario in which T0 has inserted the rows.
fn load(schedule: &Schedule, (engine, level): (Engine, Level)) -> Script {
    let engine = if engine == Engine::Postgres { "postgres" } else { "mysql" };
    let level = level.id();
    let mut script =
        Script::new(Topic::Isolation, &format!("engine={engine} level={level} clients=2 latency=const:5ms"));
    let [x, y] = schedule.initial;
    script
        .push(&format!("client c1 begin\nclient c1 insert x {x}\nclient c1 insert y {y}\nclient c1 commit\nrun 45ms"));
    script
}

impl Level {
    /// Returns the value of the parameter `level`.
    fn id(self) -> &'static str {
        match self {
            Self::ReadUncommitted => "read-uncommitted",
            Self::ReadCommitted => "read-committed",
            Self::RepeatableRead => "repeatable-read",
            Self::Serializable => "serializable",
        }
    }

    fn key(self) -> &'static str {
        match self {
            Self::ReadUncommitted => "exercise.isolation.level.read-uncommitted",
            Self::ReadCommitted => "exercise.isolation.level.read-committed",
            Self::RepeatableRead => "exercise.isolation.level.repeatable-read",
            Self::Serializable => "exercise.isolation.level.serializable",
        }
    }
}

impl Outcome {
    fn options(schedule: &Schedule) -> Vec<Self> {
        let successes = if schedule.last.action == Action::Commit {
            vec![Self::Commits]
        } else {
            schedule.candidates().into_iter().map(Self::Returns).collect()
        };
        [successes, vec![Self::Waits, Self::Fails]].concat()
    }

    fn condition(self, txn: u64) -> String {
        match self {
            Self::Returns(value) => format!("returned c{txn} {value}"),
            Self::Commits => format!("outcome c{txn} ok"),
            Self::Waits => format!("blocked c{txn}"),
            Self::Fails => format!("outcome c{txn} failed"),
        }
    }

    fn label(self) -> Text {
        match self {
            Self::Returns(value) => text!("exercise.isolation.option.returns", value = value),
            Self::Commits => text!("exercise.isolation.option.commits"),
            Self::Waits => text!("exercise.isolation.option.waits"),
            Self::Fails => text!("exercise.isolation.option.fails"),
        }
    }
}

impl<'a> Case<'a> {
    /// Runs the schedule. Returns `None` if a statement before the last waits or fails.
    fn run(schedule: &'a Schedule, (engine, level): (Engine, Level)) -> Option<Self> {
        let mut script = load(schedule, (engine, level));
        script.push(&format!("client c1 begin\nrun {STEP_MS}ms\nclient c2 begin\nrun {STEP_MS}ms"));
        let statements = schedule.earlier.iter().chain([&schedule.last]);
        let lines: Vec<String> =
            statements.map(|statement| format!("client c{} {statement}\nrun {STEP_MS}ms", statement.txn)).collect();
        let solution = script.play(&lines.join("\n"));
        let mut run = Run::of(&solution)?.if_correct()?;
        let outcome =
            Outcome::options(schedule).into_iter().find(|outcome| run.holds(&outcome.condition(schedule.last.txn)))?;
        run.seek(run.session().now() - STEP_MS * MS);
        require(run.events(&["isolation.waits", "isolation.fails"]).is_empty())?;
        Some(Self { schedule, engine, level, outcome, solution })
    }

    fn part(&self, options: &[Outcome]) -> Option<Part> {
        let reason = self.reason()?;
        let option = |option: Outcome| {
            let objection = match option {
                _ if option == self.outcome => None,
                Outcome::Waits => Some(self.sentence("exercise.isolation.no-wait")),
                Outcome::Fails if self.engine == Engine::MySql => Some(text!("exercise.isolation.no-failure")),
                _ => None,
            };
            choice(option.label(), option == self.outcome, objection.unwrap_or_else(|| reason.clone()))
        };
        let engine = if self.engine == Engine::Postgres { "PostgreSQL" } else { "MySQL" }.to_owned();
        let level = text!(self.level.key());
        let question = text!("exercise.isolation.question", engine, level, step = self.schedule.last_step());
        let input = Input::One(options.iter().copied().map(option).collect());
        Some(Part { question, input, explanation: reason, solution: self.solution.clone(), setting: None })
    }

    /// Explains the outcome that the run had.
    fn reason(&self) -> Option<Text> {
        let schedule = self.schedule;
        let last = self.schedule.last;
        let has_changed = schedule.access(last.other(), Action::writes).is_some();
        let rule = match self.outcome {
            Outcome::Waits => return self.lock(),
            Outcome::Commits => return Some(text!("exercise.isolation.commits")),
            Outcome::Fails if last.action.locks() && has_changed => {
                self.sentence_at("exercise.isolation.concurrent-update", self.snapshot())
            }
            Outcome::Fails => return Some(self.sentence("exercise.isolation.dependencies")),
            Outcome::Returns(_) => self.visibility(),
        };
        let other = match (schedule.end(Action::Commit), schedule.end(Action::Rollback)) {
            _ if !has_changed => self.sentence("exercise.isolation.other.unchanged"),
            (Some(step), _) => self.sentence_at("exercise.isolation.other.committed", step),
            (_, Some(step)) => self.sentence_at("exercise.isolation.other.rolled-back", step),
            (None, None) => self.sentence("exercise.isolation.other.open"),
        };
        Some(paragraph([rule, other]))
    }

    /// Names the lock for which the last statement waits.
    fn lock(&self) -> Option<Text> {
        let schedule = self.schedule;
        let last = self.schedule.last;
        let exclusive = schedule.access(last.other(), Action::locks);
        let step = exclusive.or_else(|| schedule.access(last.other(), |action| action == Action::Read))?;
        let shared = (exclusive.is_none() || last.action == Action::Read).then(|| text!("exercise.isolation.shared"));
        Some(paragraph(shared.into_iter().chain([self.sentence_at("exercise.isolation.locked", step)])))
    }

    /// Says which version the last statement uses.
    fn visibility(&self) -> Text {
        let last = self.schedule.last;
        if let Some(step) = self.schedule.access(last.txn, Action::writes) {
            return self.sentence_at("exercise.isolation.own", step);
        }
        match (self.engine, self.level, last.action.locks()) {
            (Engine::Postgres, Level::RepeatableRead | Level::Serializable, _)
            | (Engine::MySql, Level::RepeatableRead, false) => {
                self.sentence_at("exercise.isolation.snapshot", self.snapshot())
            }
            (_, _, true) => text!("exercise.isolation.current"),
            (_, Level::ReadUncommitted, _) => text!("exercise.isolation.uncommitted"),
            (_, Level::ReadCommitted, _) => text!("exercise.isolation.committed"),
            (_, Level::Serializable, _) => {
                paragraph([text!("exercise.isolation.shared"), text!("exercise.isolation.current")])
            }
        }
    }

    /// Returns the step in which the last statement's transaction takes its snapshot, if it keeps one.
    fn snapshot(&self) -> usize {
        let schedule = self.schedule;
        let takes_snapshot = |action| self.engine == Engine::Postgres || action == Action::Read;
        let step = schedule.step(|statement| statement.txn == schedule.last.txn && takes_snapshot(statement.action));
        step.unwrap_or(schedule.last_step())
    }

    fn sentence(&self, key: &'static str) -> Text {
        self.sentence_at(key, self.schedule.last_step())
    }

    fn sentence_at(&self, key: &'static str, step: usize) -> Text {
        let last = self.schedule.last;
        text!(key, txn = last.txn, other = last.other(), key = last.key, step = step)
    }
}
