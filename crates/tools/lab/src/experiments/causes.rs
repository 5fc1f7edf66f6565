//! When did a violation become inevitable? The share of violating futures, step by step.

use crate::experiments::address::choose;
use crate::experiments::chart::{Axis, Mark, Series, Style};
use crate::experiments::explanation::{Ending, Explanation, seek_last_step};
use crate::experiments::report::{csv, named, percent, tally};
use crate::experiments::{
    Address, Cell, Experiment, Figure, Pick, Report, RunId, RunOutcome, Subject, Table, Tool, Translate, TranslateTo,
};
use crate::{Curve, Futures, FuturesOfStep, Jump};
use consistory_kernel::{StepId, Time};
use consistory_scene::{Arg, Text, text, to_f64};
use consistory_session::views::feed;
use consistory_session::words::args::{nested, plain};
use consistory_session::{ErrorMessage, LiveRun, Opened, Overrides, Session, SessionError, Source, open_run};
use std::collections::BTreeMap;

/// The default number of futures of each step.
pub(crate) const FUTURES: u32 = 200;
/// The maximum number of causes in the conclusion.
const CAUSES_MAX: usize = 3;

impl Address {
    /// Returns the experiment on Figure 8 of the Raft paper.
    pub fn example_of_causes() -> Self {
        Self::new(Tool::Causes).with("run", ["#/p/raft/figure-8?mutant=count-old-terms"])
    }
}

pub(crate) struct Causes {
    run: LiveRun,
    property: u8,
    name: Text,
    has_faults: bool,
    futures: u32,
    /// The futures of the step that was executed last.
    cached: Option<(u32, FuturesOfStep)>,
    /// The steps in the order of their evaluation.
    steps: Vec<StepId>,
    curve: Curve,
    /// The number of violating futures of the step that is being added.
    violating: u32,
    halted: usize,
    /// The first future of each step with a violation, and without one.
    examples: BTreeMap<(StepId, bool), RunId>,
}

impl Causes {
    pub(crate) async fn new(address: &Address) -> Result<Self, SessionError> {
        let futures = address.number("futures", 20..=2_000)?.unwrap_or(FUTURES);
        let subject = Subject::open(address).await?;
        let violations = subject.violations();
        let run = subject.run;
        let no_violation = || ErrorMessage::NoViolation.error();
        let first = violations.first().ok_or_else(no_violation)?;
        let chosen = match address.get("property") {
            "" => first,
            id => choose(id, &violations, |property| &property.id)?,
        };
        let mut properties = (0_u8..).zip(run.setup().spec.properties);
        let (property, _) = properties.find(|(_, property)| property.id == chosen.id).ok_or_else(no_violation)?;
        let curve = Futures::new(run.setup(), run.timeline(), property).ok_or_else(no_violation)?.curve(futures);
        Ok(Self {
            run,
            property,
            name: chosen.name.clone(),
            has_faults: address.get("inject") != "off",
            futures,
            cached: None,
            steps: curve.missing(),
            curve,
            violating: 0,
            halted: 0,
            examples: BTreeMap::new(),
        })
    }

    fn after(&self, step: u32) -> FuturesOfStep {
        let futures =
            Futures::new(self.run.setup(), self.run.timeline(), self.property).expect("it was violated before");
        if self.has_faults { futures } else { futures.without_faults() }.after(StepId(step))
    }

    fn time(&self, step: StepId) -> Time {
        self.run.timeline().record(step).map_or(0, |record| record.time)
    }

    fn milliseconds(&self, step: StepId) -> f64 {
        to_f64(self.time(step)) / 1_000.0
    }

    /// Describes a step by its first notable line in the event feed, or else its last line.
    fn event(&self, step: StepId, translate: Translate<'_>) -> String {
        let lines = feed::of_step(self.run.timeline(), step);
        let line = lines.iter().find(|line| line.notable).or(lines.last());
        line.map(|line| translate(&line.text).trim_end_matches(['.', '。']).to_owned()).unwrap_or_default()
    }

    /// Returns the largest jumps, in order. Consecutive ones at the same time count as one, named after the last.
    fn main_causes(&self) -> Vec<Jump> {
        let mut causes = self.curve.causes();
        causes.dedup_by(|next, first| {
            let is_same = first.step.0 + 1 == next.step.0 && self.time(first.step) == self.time(next.step);
            if is_same {
                first.step = next.step;
                first.after = next.after;
            }
            is_same
        });
        causes.sort_by(|one, other| (other.after - other.before).total_cmp(&(one.after - one.before)));
        causes.truncate(CAUSES_MAX);
        causes.sort_by_key(|cause| cause.step);
        causes
    }

    fn conclusion(&self, causes: &[Jump], translate: Translate<'_>) -> Text {
        // Only what is impossible or certain may read as 0% or 100%.
        let share = |share: f64| plain(percent((100.0 * share).round().clamp(share.ceil(), 99.0 + share.floor())));
        let parts = causes.iter().map(|Jump { step, before, after, .. }| {
            let text = text!("lab.cause", before = share(*before), after = share(*after));
            text.with("time", Arg::Time(self.time(*step))).with("event", plain(self.event(*step, translate)))
        });
        let join = |one, other| text!("lab.cause-pair", one, other);
        let text = match parts.reduce(join) {
            Some(parts) => text!("lab.causes", causes = parts),
            None => text!("lab.no-cause", share = share(self.curve.points().next().map_or(0.0, |(_, first)| first))),
        };
        text.with("name", nested(self.name.clone()))
    }
}

impl Experiment for Causes {
    fn planned(&self) -> u32 {
        u32::try_from(self.steps.len()).unwrap_or(u32::MAX).saturating_mul(self.futures)
    }

    fn run(&self, index: u32) -> RunId {
        RunId { point: self.steps[(index / self.futures) as usize].0, seed: 1 + index % self.futures }
    }

    fn execute(&mut self, run: RunId) -> Result<Option<RunOutcome>, SessionError> {
        let cached = self.cached.take().filter(|(step, _)| *step == run.point);
        let cached = cached.unwrap_or_else(|| (run.point, self.after(run.point)));
        let (_, futures) = self.cached.insert(cached);
        let violates = futures.violates(run.seed);
        let values = Vec::from_iter(violates.map(f64::from));
        let memory = self.run.timeline().tip().memory();
        Ok(Some(RunOutcome { values, is_halted: violates.is_none(), memory, ..RunOutcome::default() }))
    }

    fn add(&mut self, run: RunId, outcome: RunOutcome) -> Result<(), SessionError> {
        let step = StepId(run.point);
        let violates = outcome.values.contains(&1.0);
        self.violating += u32::from(violates);
        self.halted += usize::from(outcome.is_halted);
        self.examples.entry((step, violates)).or_insert(run);
        if run.seed == self.futures {
            self.curve.insert(step, std::mem::take(&mut self.violating));
            if self.steps.last() == Some(&step) {
                self.steps.extend(self.curve.missing());
            }
        }
        Ok(())
    }

    fn report(&mut self, _: &str, translate: Translate<'_>) -> Report {
        let word = |key| translate(&Text::key(key));
        let is_complete = self.curve.missing().is_empty();
        let causes = if is_complete { self.main_causes() } else { Vec::new() };
        let mut marks = Vec::new();
        let mut jumps = Vec::new();
        let mut rows = Vec::new();
        for (step, share) in self.curve.points() {
            let time = translate(&text!("lab.time", time = Arg::Time(self.time(step))));
            let [violating, other] =
                [true, false].map(|violates| self.examples.get(&(step, violates)).copied().map(Pick::from));
            let text = named(translate, &time, &percent(100.0 * share));
            let mark = Mark::point(self.milliseconds(step), 100.0 * share).opening(violating.or(other), text);
            if causes.iter().any(|cause| cause.step == step) {
                jumps.push(mark.clone());
            }
            marks.push(mark);
            rows.push(vec![
                Cell::plain(named(translate, &time, &self.event(step, translate))),
                Cell::opening(violating, percent(100.0 * share)),
                Cell::opening(other, percent(100.0 - 100.0 * share)),
            ]);
        }
        let title = translate(&text!("lab.futures", name = self.name.clone()));
        let legend = if jumps.is_empty() { String::new() } else { word("lab.cause-legend") };
        let mut series = vec![Series::new(Style::Line, 0, marks), Series::new(Style::Markers, 1, jumps).named(legend)];
        let head = ["lab.after-step", "lab.violating", "lab.not-violating"].map(word).into();
        let halted = tally("lab.futures-halted", self.halted);
        series.extend(halted.iter().map(translate).map(Series::note));
        let x = Axis::numbers(word("lab.futures-start"));
        let sentences = [is_complete.then(|| self.conclusion(&causes, translate)), halted];
        Report {
            sentences: sentences.iter().flatten().map(translate).collect(),
            figure: Some(Figure { x, y: Axis::numbers(title.clone()), series }),
            tables: vec![Table { caption: title, head, rows }],
            extremes: Vec::new(),
            causes: causes.iter().map(|cause| (cause.step, self.time(cause.step))).collect(),
            shares: self.curve.points().map(|(step, share)| (self.time(step), share)).collect(),
        }
    }

    fn open(&self, run: RunId) -> Result<Opened<LiveRun>, SessionError> {
        open_run(Source::Text(&self.after(run.point).scenario(run.seed)), &Overrides::default())
    }

    fn open_explained(&self, pick: Pick, translate: TranslateTo<'_>) -> Result<Opened<LiveRun>, SessionError> {
        let mut opened = self.open(pick.run)?;
        let run = &mut opened.session;
        let opens_at = run.timeline().moment();
        let about = |key| text!(key, name = self.name.clone());
        let id = run.setup().spec.properties[usize::from(self.property)].id;
        seek_last_step(run);
        let (reason, ending) = match run.findings().iter().find(|violation| violation.property == id) {
            Some(violation) => (about("lab.why.future-violates"), Ending::at_violation(run, violation)),
            None => (about("lab.why.future-holds"), Ending::at_end(run).and(about("lab.why.held"))),
        };
        let share = self.curve.points().find(|(step, _)| step.0 == pick.run.point).map_or(0.0, |(_, share)| share);
        let reason = reason
            .with("time", Arg::Time(opens_at.time))
            .with("share", plain(percent(100.0 * share)))
            .with("runs", Arg::Number(self.futures.into()));
        let title = text!("lab.why.future-title", seed = plain(pick.run.seed));
        Explanation { title, reason, varied: Vec::new(), opens_at, ending }.attach(run, translate);
        Ok(opened)
    }

    fn csv(&self) -> Option<String> {
        let row = |(step, share): (StepId, f64)| {
            [step.0.into(), self.milliseconds(step), self.futures.into(), share].map(|value| value.to_string()).into()
        };
        csv(&["step", "time_ms", "futures", "share_violating"], self.curve.points().map(row))
    }
}
