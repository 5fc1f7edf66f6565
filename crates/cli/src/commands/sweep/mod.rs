//! `consistory sweep`: runs a scenario with many seeds and summarises its metrics. `sweep-merge` joins its shards.

mod equal_rows;
mod json;
mod label;
mod limits;
mod merge;
mod points;
mod rows;
mod totals;

pub(crate) use merge::merge;

use super::run::NO_EXPECTATIONS;
use crate::arguments::Sweep as Arguments;
use crate::output::{CliError, Status, describe_problem, note, note_problem, print, print_json};
use crate::parallel::for_each_in_order;
use crate::progress::Progress;
use crate::seeds::Shard;
use crate::source::{self, Loaded};
use crate::tally::Tally;
use consistory_lab::{Grid, SeedOutcome, property_metrics, run_seed};
use consistory_session::scenario::assignments;
use consistory_session::views::metrics::measure;
use consistory_session::{LiveRun, Opened, Overrides, open_run};
use equal_rows::Digests;
use label::Label;
use limits::ValueLimit;
use points::{Points, Settings};
use rows::{Point, Rows};
use totals::Totals;

const SKIPPED_EXPECTATIONS: &str =
    "The scenario's expectations are skipped in a sweep; pass --enforce-expectations to enforce them.";

pub(crate) fn execute(arguments: &Arguments) -> Result<Status, CliError> {
    let plan = Plan::new(arguments)?;
    if arguments.csv {
        if arguments.at_most.is_some() {
            note("--at-most has no effect on the rows of --csv; use --json to get the fraction.");
        }
        let mut rows =
            Rows::new(arguments.vary.iter().map(|axis| axis.name().to_owned()).collect(), plan.metrics.clone());
        let points = Point::all(&plan.points);
        plan.run(|point, outcome| rows.add(&points[point], outcome))?;
        print(&rows.to_csv(plan.label.as_ref()))?;
        return Ok(plan.status(rows.report_failed_runs()));
    }
    let empty = |settings: &Settings| (settings.clone(), Totals::new(&plan.metrics, arguments.at_most.clone()));
    let mut totals = Points(plan.points.iter().map(empty).collect());
    plan.run(|point, outcome| totals.0[point].1.add(outcome))?;
    if let Some(label) = &plan.label {
        print_json(&totals.to_json(|point| json::write(point, label)))?;
        for text in totals.notes() {
            note(&text);
        }
    } else if arguments.json {
        print_json(&totals.to_json(Totals::to_json))?;
    } else {
        print(&totals.to_text())?;
    }
    Ok(plan.status(!totals.notes().is_empty()))
}

/// A sweep whose arguments have been checked.
struct Plan<'a> {
    arguments: &'a Arguments,
    loaded: Loaded,
    grid: Grid,
    /// The combinations of the varied parameters. There is at least one.
    points: Vec<Settings>,
    /// All changes to the scenario at each point.
    overrides: Vec<Overrides>,
    metrics: Vec<String>,
    limit: ValueLimit,
    /// Whether it is a scenario text with no `expect`, which therefore gets no note that its expectations are skipped.
    has_only_awaits: bool,
    has_nothing_to_enforce: bool,
    /// `None` unless this is a shard.
    label: Option<Label>,
}

impl<'a> Plan<'a> {
    /// Checks the arguments, and runs the scenario once with its own seed to learn its metrics and warnings.
    fn new(arguments: &'a Arguments) -> Result<Self, CliError> {
        let mut metrics = Vec::new();
        for (_, name) in requested(arguments) {
            if !metrics.contains(name) {
                metrics.push(name.clone());
            }
        }
        let grid = grid(arguments)?;
        let points = grid.points();
        let overrides = grid.overrides(&Overrides { until: arguments.until, ..source::overrides(&arguments.scenario) });
        let limit = ValueLimit::for_sweep(arguments, metrics.len() * points.len())?;
        let loaded = source::load_for(&arguments.scenario.name, &source::overrides(&arguments.scenario))?;
        let progress = Progress::spinner("checking the scenario");
        let open = |point: usize, until| {
            let overrides = Overrides { until, ..overrides[point].clone() };
            open_run(loaded.source(), &overrides).map_err(|problem| {
                let message = loaded.error_for(&problem, &overrides).message().to_owned();
                let rename = |message: String, (name, _): &(String, String)| {
                    message.replacen(&format!("--set {name}="), &format!("--vary {name}="), 1)
                };
                CliError::new(points[point].iter().fold(message, rename))
            })
        };
        // Open every point first, so that an invalid value is reported before any runs. The last point serves as the
        // trial run, because it is the least likely to have default values, which would produce no warnings.
        let last = points.len() - 1;
        for point in 0..last {
            open(point, Some(0))?;
        }
        let Opened { session: trial, notice, .. } = open(last, arguments.until)?;
        require_known_metrics(arguments, &trial)?;
        drop(progress);
        let label = arguments.shard.map(|shard| Label {
            shard,
            seeds: arguments.seeds,
            sweep: Some(label::sweep_name(arguments, loaded.source(), &trial)),
        });
        note_problem(notice.as_ref());
        match (arguments.enforce_expectations, trial.expectations().count, &loaded) {
            (true, 0, _) => note(NO_EXPECTATIONS),
            (false, 1.., Loaded::Text { .. }) => note(SKIPPED_EXPECTATIONS),
            // The expectations of a built-in scenario only tie its walkthrough to its own seed.
            _ => {}
        }
        let has_only_awaits = matches!(loaded, Loaded::Text { .. }) && trial.expectations().count == 0;
        let has_nothing_to_enforce =
            arguments.enforce_expectations && trial.expectations().count == 0 && !has_only_awaits;
        source::warn_about_run(Box::new(trial));
        Ok(Self {
            arguments,
            loaded,
            grid,
            points,
            overrides,
            metrics,
            limit,
            has_only_awaits,
            has_nothing_to_enforce,
            label,
        })
    }

    /// Runs the seeds on all cores, and passes their outcomes to `take` in order, each with the index of its point.
    /// Prints a note if runs that count did not go as the scenario describes.
    fn run(&self, mut take: impl FnMut(usize, &SeedOutcome)) -> Result<(), CliError> {
        let Self { arguments, loaded, points, overrides, metrics, limit, .. } = self;
        let shard = arguments.shard.unwrap_or(Shard::WHOLE);
        let runs = shard.count(arguments.seeds) * points.len() as u64;
        let progress = Progress::runs("sweep", runs);
        let work = |(point, seed): (usize, u64)| {
            let outcome = run_seed(loaded.source(), &overrides[point], seed, metrics);
            progress.advance();
            (point, seed, outcome)
        };
        let (mut values, mut timed_out, mut skipped) = (0, None, None);
        let mut digests = Digests::new(self);
        let all = (0..points.len()).flat_map(|point| shard.select(arguments.seeds).map(move |seed| (point, seed)));
        for_each_in_order(all, work, |(point, seed, result)| {
            let mut outcome = result.map_err(|problem| {
                let run = format!("{} seed {seed}", assignments(&points[point]));
                let error = loaded.error_for(&problem, &overrides[point]);
                CliError::new(format!("{} (with {})", error.message(), run.trim_start()))
            })?;
            let actions = outcome.skipped_actions;
            let unenforced = outcome.unmet_line.take_if(|_| !arguments.enforce_expectations);
            let awaited = unenforced.filter(|_| self.has_only_awaits).map(|line| Tally::unmet(seed, line));
            Tally::add(&mut timed_out, awaited);
            Tally::add(&mut skipped, (actions > 0).then(|| Tally::skipped(seed, actions)));
            values += outcome.sample.values.iter().map(|values| values.len().max(1) as u64).sum::<u64>();
            limit.check(values)?;
            digests.add(point, &outcome.sample);
            take(point, &outcome);
            Ok::<(), CliError>(())
        })?;
        drop(progress);
        digests.notes(self).iter().for_each(|text| note(text));
        for (tally, what) in [
            (timed_out, "did not meet an `await` in time; pass --enforce-expectations to fail them"),
            (skipped, "skipped actions of the link that did not apply"),
        ] {
            if let Some(tally) = tally {
                note(&tally.describe(runs, what));
            }
        }
        Ok(())
    }

    /// Returns the exit status. A shard that was written succeeds, because a batch system would otherwise repeat it;
    /// `sweep-merge` then fails in its place.
    fn status(&self, has_failed_runs: bool) -> Status {
        match self.label {
            None if has_failed_runs => Status::Violated,
            None if self.has_nothing_to_enforce => Status::Undecided,
            Some(_) | None => Status::Success,
        }
    }
}

fn grid(arguments: &Arguments) -> Result<Grid, CliError> {
    let is_varied = |name: &str| arguments.vary.iter().any(|axis| axis.name() == name);
    if let Some((name, _)) = arguments.scenario.settings.iter().find(|(name, _)| is_varied(name)) {
        return Err(CliError::new(format!("--vary {name}: this parameter is also given with --set; remove one.")));
    }
    Grid::new(arguments.vary.clone())
        .map_err(|problem| CliError::new(format!("--vary: {}", describe_problem(&problem))))
}

/// Iterates over the requested metrics, each with the argument that names it.
fn requested(arguments: &Arguments) -> impl Iterator<Item = (&'static str, &String)> {
    let bounded = arguments.at_most.iter().map(|(name, _)| ("--at-most", name));
    arguments.metrics.iter().map(|name| ("--metric", name)).chain(bounded)
}

fn require_known_metrics(arguments: &Arguments, trial: &LiveRun) -> Result<(), CliError> {
    let measured = measure(trial.timeline()).into_iter().map(|measured| measured.name.to_owned());
    let known: Vec<String> = measured.chain(property_metrics(trial.setup().spec)).collect();
    let Some((argument, name)) = requested(arguments).find(|(_, name)| !known.contains(name)) else { return Ok(()) };
    Err(CliError::unknown(&format!("{argument} {name}"), "metric", known.iter().map(String::as_str)))
}
