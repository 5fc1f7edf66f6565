//! A search tries seeds in order. Its result is the first that succeeds, shrunk.

mod explain;

use crate::experiments::address::{choose, source};
use crate::experiments::command::command;
use crate::experiments::experiment::RUNS_MAX;
use crate::experiments::report::{float, rounded, tally};
use crate::experiments::sweep::without_cursor;
use crate::experiments::{Address, Experiment, Pick, Report, RunId, RunOutcome, Translate, TranslateTo};
use crate::{Bounds, DiskFaults, GoalSearch, Minimiser, SEARCH_RUNS, SearchTarget};
use consistory_kernel::{Moment, Time};
use consistory_protocol_api::notation::duration_text;
use consistory_scene::{Arg, text};
use consistory_session::scenario::Goal;
use consistory_session::views::halt::Halt;
use consistory_session::words::args::plain;
use consistory_session::{
    ErrorMessage, LiveRun, Opened, Overrides, SessionError, Source, loaded_spec, open_run, open_run_in_slices,
};

pub(crate) struct Search {
    seeds: crate::Search,
    goal: Option<GoalDescription>,
    first_seed: u32,
    runs_max: u32,
    /// The run that is being shrunk.
    current: Option<(RunId, Minimiser)>,
    runs: u32,
    faults: f64,
    halted: usize,
    found: Option<(RunId, String)>,
}

/// What a search for a goal reports about itself.
struct GoalDescription {
    goals: Vec<String>,
    start: Time,
    within: Time,
    command: String,
}

impl Search {
    fn new(seeds: crate::Search, goal: Option<GoalDescription>, first_seed: u32, runs_max: u32) -> Self {
        Self { seeds, goal, first_seed, runs_max, current: None, runs: 0, faults: 0.0, halted: 0, found: None }
    }

    pub(crate) fn for_mutants(protocol: &str, ids: &[String]) -> Result<Self, SessionError> {
        let spec = loaded_spec(protocol)?;
        let chosen = spec.mutants.iter().enumerate().filter(|(_, mutant)| ids.iter().any(|id| id == mutant.id));
        let target = SearchTarget::for_mutants(spec, chosen.map(|(index, _)| 1 << index).sum(), DiskFaults::Kept);
        Ok(Self::new(crate::Search::Violation(spec, target), None, 1, SEARCH_RUNS))
    }

    pub(crate) async fn for_goal(address: &Address) -> Result<Self, SessionError> {
        let first_seed = address.number("seed", 0..=1_000_000_000)?.unwrap_or(1);
        let runs_max = address.number("runs", 1..=RUNS_MAX)?.unwrap_or(SEARCH_RUNS);
        let mut bounds = Bounds::default();
        bounds.faults = address.number("faults", 0..=1_000)?;
        bounds.within = address.duration("within")?.unwrap_or(bounds.within);

        let origin = source(address.get("run"));
        let mut run = open_run_in_slices(origin, &Overrides::default()).await?.session;
        let from = address.all("from").pop().unwrap_or("start");
        let is_from_start =
            *choose(from, &["start", "cursor"], |name| name)? == "start" || run.timeline().world().time() == 0;
        if is_from_start {
            run.seek(Moment::after(0));
        }
        let start = run.timeline().world().time();
        if let Some(halt) = Halt::of(run.timeline()).filter(|halt| halt.time <= start) {
            return Err(SessionError::new(halt.sentence()));
        }

        let mut goal = Goal::new(run.setup().spec);
        let mut options = Vec::new();
        for expectation in address.all("goal").into_iter().filter(|goal| !goal.trim().is_empty()) {
            goal.require(expectation, run.timeline())?;
            options.push(("goal", expectation.to_owned()));
        }
        if options.is_empty() {
            return Err(ErrorMessage::NoGoal.error());
        }
        let now = Overrides { until: Some(start), ..Overrides::default() };
        let link = without_cursor(address.get("run"));
        if goal.admits(run.timeline().world())
            && goal.is_met(open_run_in_slices(source(&link), &now).await?.session.timeline())
        {
            return Err(ErrorMessage::GoalAlreadyMet.error());
        }
        options.extend(is_from_start.then(|| ("at", duration_text(0))));
        options.extend(bounds.faults.map(|faults| ("faults", faults.to_string())));
        options.push(("within", duration_text(bounds.within)));
        options.extend([("seed", first_seed.to_string()), ("runs", runs_max.to_string())]);
        let command = command("counterexample --from", origin, &options);
        let goals = goal.expectations(run.timeline().world());
        let search = crate::Search::Goal(Box::new(GoalSearch::new(run.setup(), run.timeline(), goal, bounds)));
        let description = GoalDescription { goals, start, within: bounds.within, command };
        Ok(Self::new(search, Some(description), first_seed, runs_max))
    }

    /// Tries a seed. Returns the run to shrink, or else the outcome.
    fn try_seed(&self, seed: u32) -> Result<Minimiser, RunOutcome> {
        let trial = self.seeds.trial(seed);
        let (values, is_halted) = (vec![float(trial.faults)], trial.halt.is_some());
        trial.found.ok_or(RunOutcome { values, is_halted, memory: trial.memory, ..RunOutcome::default() })
    }
}

impl Experiment for Search {
    fn planned(&self) -> u32 {
        if self.found.is_some() { self.runs } else { self.runs_max }
    }

    fn run(&self, index: u32) -> RunId {
        RunId::interleaved(index, 1, self.first_seed)
    }

    fn execute(&mut self, run: RunId) -> Result<Option<RunOutcome>, SessionError> {
        let resumed = self.current.take().filter(|(current, _)| *current == run);
        let mut shrinking = match resumed.map_or_else(|| self.try_seed(run.seed), |(_, shrinking)| Ok(shrinking)) {
            Ok(shrinking) => shrinking,
            Err(missed) => return Ok(Some(missed)),
        };
        let found = (!shrinking.step()).then(|| shrinking.example().scenario);
        self.current = found.is_none().then_some((run, shrinking));
        Ok(found.is_some().then(|| RunOutcome { found, ..RunOutcome::default() }))
    }

    fn add(&mut self, run: RunId, outcome: RunOutcome) -> Result<(), SessionError> {
        self.runs += 1;
        self.faults += outcome.values.iter().sum::<f64>();
        self.halted += usize::from(outcome.is_halted);
        self.found = outcome.found.map(|scenario| (run, scenario));
        Ok(())
    }

    fn report(&mut self, _: &str, translate: Translate<'_>) -> Report {
        let runs = Arg::Number(self.runs.into());
        let conclusion = match (&self.found, &self.goal) {
            (Some((run, _)), _) => Some(text!("lab.found", count = runs, seed = plain(run.seed))),
            (None, Some(GoalDescription { start, within, .. })) if self.runs > 0 => Some(text!(
                "lab.not-found",
                count = runs,
                first = plain(self.first_seed),
                last = plain(self.first_seed + self.runs - 1),
                start = Arg::Time(*start),
                within = Arg::Time(*within),
                faults = plain(rounded(self.faults / f64::from(self.runs)))
            )),
            (None, _) => None,
        };
        let sentences = conclusion.into_iter().chain(tally("lab.search-halted", self.halted));
        Report { sentences: sentences.map(|text| translate(&text)).collect(), ..Report::default() }
    }

    fn open(&self, _: RunId) -> Result<Opened<LiveRun>, SessionError> {
        open_run(Source::Text(self.found.as_ref().map_or("", |(_, scenario)| scenario)), &Overrides::default())
    }

    fn open_explained(&self, pick: Pick, translate: TranslateTo<'_>) -> Result<Opened<LiveRun>, SessionError> {
        let mut opened = self.open(pick.run)?;
        let run = &mut opened.session;
        let explanation = match &self.goal {
            Some(goal) => explain::example(run, &goal.goals, self.runs),
            None => explain::counterexample(run, self.runs),
        };
        if let Some(explanation) = explanation {
            explanation.attach(run, translate);
        }
        Ok(opened)
    }

    fn shrinking(&self) -> Option<usize> {
        Some(self.current.as_ref()?.1.edits())
    }

    fn found(&self) -> Option<RunId> {
        self.found.as_ref().map(|(run, _)| *run)
    }

    fn command(&self) -> Option<String> {
        Some(self.goal.as_ref()?.command.clone())
    }
}
