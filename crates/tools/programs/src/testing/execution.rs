//! Executes a [`Plan`] event by event, so that the caller can work in slices or follow the real time.

use super::plan::{Plan, operation};
use super::schedule::Driver;
use super::{Explanation, Failure, Figures, history, judge};
use crate::contract::{Op, Workload};
use crate::host::{Config, Host, fault, has_one_leader};
use crate::options::Options;
use crate::script::FaultKind;
use consistory_kernel::{AnyWorld, Edit, Journal, Moment, PPM, ProcessId, StepId, Time};
use consistory_scene::{Text, text};
use consistory_session::scenario::slices;
use consistory_session::words::args::plain;
use std::cell::OnceCell;
use std::collections::VecDeque;
use std::rc::Rc;

/// A run in progress.
pub(crate) struct Execution {
    pub(crate) config: Config,
    pub(crate) world: AnyWorld,
    pub(crate) journal: Journal,
    pub(crate) plan: Plan,
    /// The number of the plan's edits that have been applied or skipped.
    position: usize,
    pub(super) applied: Vec<(Moment, Edit)>,
    /// The requests that have found all clients busy. Each is sent in place of a later request of the plan.
    unsent: VecDeque<Edit>,
    driver: Option<Driver>,
}

/// A finished run, and its verdict.
#[derive(Clone)]
pub struct Trial {
    pub(crate) config: Config,
    /// The edits that applied, and the end of the run.
    pub(crate) executed: Plan,
    /// Whether it has run to its end, and has one leader there.
    pub(super) has_leader: bool,
    /// Whether one of its events has exceeded the limit on real time, or has ended the engine.
    pub(super) has_stalled: bool,
    /// Computed on demand, once for all clones.
    pub(super) explanation: Rc<OnceCell<Explanation>>,
    /// What it measured.
    pub figures: Figures,
    /// Why it did not pass.
    pub failure: Option<Failure>,
}

impl Trial {
    /// Returns its options, which include its seed.
    pub fn options(&self) -> &Options {
        &self.config.options
    }

    /// Call this on the last run of a stage, with the stage's totals. It makes the run undecided if all runs of the
    /// stage have left the same thing unchecked, as when no request has succeeded. If the stage passes, its totals get
    /// the rules that were checked.
    pub fn conclude_stage(&mut self, stage: &mut Figures) {
        if self.failure.is_none() {
            self.failure = stage.omission(self.options()).map(Failure::unchecked);
        }
        if self.failure.is_none() {
            stage.checked = checked_rules(self.options());
        }
    }

    /// Concludes a stage that has only this run.
    #[must_use]
    pub fn concluded(mut self) -> Self {
        let mut figures = self.figures.clone();
        self.conclude_stage(&mut figures);
        Self { figures, ..self }
    }
}

impl Execution {
    pub(crate) fn new(config: Config, plan: Plan) -> Self {
        let mut journal = Journal::from_step(StepId(0));
        let world = config.setup().world(&mut journal).expect("options are within the kernel's ranges");
        Self { config, world, journal, plan, position: 0, applied: Vec::new(), unsent: VecDeque::new(), driver: None }
    }

    pub(super) fn is_idle(&self, client: ProcessId) -> bool {
        self.world.client(client).is_none_or(|client| client.pending.is_none())
    }

    /// Returns the time of the next event or edit, or `None` if the run is over.
    pub(crate) fn next_time(&self) -> Option<Time> {
        let edit = self.plan.edits.get(self.position);
        let event = self.world.next_time();
        match edit {
            _ if self.world.halted().is_some() => None,
            Some((moment, _)) => Some(moment.time.min(event.unwrap_or(Time::MAX))),
            None if self.world.time() < self.plan.until => Some(self.plan.until.min(event.unwrap_or(Time::MAX))),
            None => {
                // After the end of the plan, the run goes on for as long as a client waits for a response.
                let has_waiting_client = || !self.world.process_ids().all(|id| self.is_idle(id));
                event.filter(|time| *time <= self.plan.until || has_waiting_client())
            }
        }
    }

    /// Processes the next event or edit. Returns `false` if the run is over.
    pub(crate) fn step(&mut self) -> bool {
        let has_stepped = self.process_next();
        let now = self.world.time();
        if now >= self.plan.until
            && let Some(schedule) = self.plan.schedule.take()
        {
            self.driver = Some(Driver::new(schedule, &self.config, now));
        }
        // Drop the driver once its schedule is over.
        self.driver.take_if(|driver| driver.react(&self.world, &self.journal, &mut self.plan));
        has_stepped
    }

    /// Executes the rest of the run in slices, and judges it.
    pub(crate) async fn complete(mut self) -> Trial {
        while self.step() {
            slices::after_item(self.world.steps().0 as usize).await;
        }
        self.finish()
    }

    fn process_next(&mut self) -> bool {
        let Some(time) = self.next_time() else { return false };
        if self.world.next_time() == Some(time) {
            return self.world.step(&mut self.journal);
        }
        self.world.run_to(Moment::after(time), &mut self.journal);
        if self.repeat_polls(self.position) {
            return true;
        }
        if let Some((moment, edit)) = self.plan.edits.get(self.position).cloned() {
            self.position += 1;
            if let Some(edit) = self.next_in_line(edit)
                && self.world.apply(&edit, &mut self.journal).is_ok()
            {
                self.applied.push((moment, edit));
            }
        }
        true
    }

    /// If the next step would drop a request because all clients are busy, postpones the request a little instead, as
    /// Maelstrom does. A request is never moved past the next edit. Returns whether it was postponed.
    pub(crate) fn postpone_request(&mut self) -> bool {
        const ATTEMPTS_PER_GAP: Time = 8;
        let [(due, edit), (next, _), ..] = &self.plan.edits[self.position..] else { return false };
        let later = due.time + self.config.options.gap.unwrap_or(1).div_ceil(ATTEMPTS_PER_GAP);
        let waits = self.world.next_time().is_none_or(|event| event > due.time)
            && later < next.time.min(self.plan.ending.unwrap_or(Time::MAX))
            && self.reassigned(edit.clone()).is_none();
        if waits {
            let (moment, _) = &mut self.plan.edits[self.position];
            *moment = Moment::after(later);
        }
        waits
    }

    /// Returns what to apply in place of a planned edit. For `kafka` and transactions, requests queue up instead of
    /// being dropped, because otherwise a slow node would get only a few writes per key.
    fn next_in_line(&mut self, edit: Edit) -> Option<Edit> {
        if !self.config.options.workload.has_key_pool() || operation(&edit).is_none_or(Op::is_final) {
            return self.reassigned(edit);
        }
        self.unsent.push_back(edit);
        let oldest = self.reassigned(self.unsent.front()?.clone())?;
        self.unsent.pop_front();
        Some(oldest)
    }

    /// Gives the request of a busy client to an idle one, or drops it, so that a timeout causes no backlog.
    fn reassigned(&self, edit: Edit) -> Option<Edit> {
        let (Edit::Invoke { client, target, .. }, Some(op)) = (&edit, operation(&edit)) else { return Some(edit) };
        if self.is_idle(*client) || op.is_final() {
            return Some(edit);
        }
        let Options { clients, nodes, .. } = *self.config.options;
        let mut others = (0..clients).map(|offset| (client.0 + offset) % clients);
        let index = others.find(|index| self.is_idle(self.config.client(*index)))?;
        let target = if self.config.options.has_roaming_clients() { *target } else { Some(ProcessId(index % nodes)) };
        Some(Edit::invoke(self.config.client(index), op.clone(), target))
    }

    pub(crate) fn finish(self) -> Trial {
        let world = self.world.typed::<Host>();
        let calls = history::calls(self.journal.operations().iter(), |step| self.journal.step(step));
        let mut figures = Figures::of(world, &calls, &self.applied);
        figures.given_up = usize::from(self.plan.is_given_up);
        let failure = judge::with_raft(world, judge::failure_of_run(&self, &calls, &figures));
        let executed =
            Plan { edits: self.applied, until: self.world.time(), ending: self.plan.ending, ..Plan::default() };
        let has_leader = world.halted().is_none() && has_one_leader(world);
        let has_stalled = fault(world).is_some_and(|(_, fault)| fault.kind == FaultKind::Machine);
        Trial { config: self.config, executed, has_leader, has_stalled, explanation: Rc::default(), figures, failure }
    }
}

/// Returns a line for each rule by which the clients' results are checked.
fn checked_rules(options: &Options) -> Vec<Text> {
    let mut rules = vec![match options.workload {
        Workload::Echo => Text::key("program.checked.echo"),
        Workload::UniqueIds => Text::key("program.checked.unique-ids"),
        Workload::Broadcast | Workload::GSet => Text::key("program.checked.set"),
        Workload::GCounter | Workload::PnCounter => Text::key("program.checked.counter"),
        Workload::LinKv => Text::key("program.checked.lin-kv"),
        Workload::Kafka => Text::key("program.checked.kafka"),
        Workload::TxnRwRegister | Workload::TxnListAppend => {
            let models: Vec<&str> = options.models.iter().map(|model| model.id()).collect();
            text!("program.checked.transactions", models = plain(models.join(", ")))
        }
    }];
    if options.workload == Workload::Kafka && options.checks_listed_offsets() {
        rules.push(Text::key("program.checked.offsets"));
    }
    if options.workload.is_transactional() && options.has_final_reads {
        rules.push(Text::key("program.checked.replicas"));
    }
    if options.checks_progress() {
        rules.push(Text::key("program.checked.progress"));
    }
    if let Some(goal @ 1..) = options.availability {
        let percent = format!("{}%", 100 * goal / u64::from(PPM));
        rules.push(text!("program.checked.availability", goal = plain(percent)));
    }
    rules.into_iter().map(|rule| text!("program.checked", rule)).collect()
}
