//! The assignment: the settings, steps and expectations that every submission must have.

use crate::actions::{self, Action, actions_of};
use crate::criteria::{Criteria, CriteriaError, Limits, RunSource};
use crate::expect;
use crate::grader::{limit_reached, play_until};
use crate::kind::Kind;
use crate::settings::Settings;
use consistory_kernel::Time;
use consistory_protocol_api::AnySetup;
use consistory_scene::{Text, text};
use consistory_session::scenario::parse::{Token, parse};
use consistory_session::scenario::spelling::standard_scenario;
use consistory_session::scenario::{Expected, Script, Statement, TIME_MAX};
use consistory_session::words::args::plain;
use consistory_session::{ErrorKind, LiveRun, Overrides, Session, SessionError, open_run, open_run_within, scenario};
use std::borrow::Cow;

pub(crate) struct Assignment {
    source: RunSource,
    /// The time after which the assignment's steps do not count.
    until: Option<Time>,
    /// The number of its events.
    pub(crate) events: u32,
    /// The ways in which the assignment does not run as written.
    pub(crate) defects: Vec<Text>,
    /// What its author should know about it: the defects, and the settings that do not take effect.
    pub(crate) warnings: Vec<Text>,
    settings: Settings,
    plan: Plan,
}

/// The assignment as it runs with one seed. The seed decides the times of the steps after an `await`.
#[derive(Clone)]
pub(crate) struct Plan {
    seed: u64,
    /// Whether a submission may have another seed.
    is_seed_free: bool,
    pub(crate) steps: Vec<Action>,
    pub(crate) expectations: Vec<Expectation>,
    pub(crate) end: Time,
}

/// An `expect` statement of the assignment.
#[derive(Clone)]
pub(crate) struct Expectation {
    /// The statement without its keyword.
    pub(crate) text: String,
    /// Its time and the number of steps before it, unless it is at the end of the assignment.
    pub(crate) position: Option<(Time, usize)>,
}

impl Assignment {
    /// Runs an assignment, and checks that its protocol supports the criteria.
    pub(crate) fn load(source: &RunSource, criteria: &Criteria) -> Result<Self, CriteriaError> {
        let opened = open_run(source.as_source(), &Overrides::default()).map_err(CriteriaError::Assignment)?;
        let mut run = opened.session;
        let mut plan = Plan::new(source, &mut run, criteria.until).map_err(CriteriaError::Assignment)?;
        plan.is_seed_free &= !criteria.has_fixed_seed;
        if let Some(limit) = limit_reached(&run) {
            return Err(CriteriaError::Halted(limit));
        }
        for expected in &criteria.expected {
            expect(run.timeline(), expected)
                .map_err(|problem| CriteriaError::Expectation(expected.clone(), problem))?;
        }
        if let Some(design) = &criteria.design {
            design.check(run.setup()).map_err(CriteriaError::Parameter)?;
        }
        let awaited = opened.unmet.into_iter().filter(|problem| problem.kind() == ErrorKind::AwaitTimedOut);
        let awaited = awaited.map(|problem| text!("grading.await", problem = problem.text));
        let notices = (&run as &dyn Session).setting_notices().into_iter().filter(|notice| notice.is_warning);
        let defects: Vec<Text> = awaited.chain(opened.notice.map(|notice| notice.text)).collect();
        let warnings = defects.iter().cloned().chain(notices.map(|notice| notice.text)).collect();
        let events = run.step().0;
        let settings = Settings::new(run.setup());
        Ok(Self { source: source.clone(), until: criteria.until, events, defects, warnings, settings, plan })
    }

    /// Returns the initial settings that the assignment has with other parameters.
    pub(crate) fn settings_with(&self, parameters: &[(String, String)]) -> Result<Settings, SessionError> {
        let overrides = Overrides { settings: parameters.to_vec(), until: Some(0), ..Overrides::default() };
        Ok(Settings::new(open_run_within(self.source.as_source(), &overrides, 1)?.session.setup()))
    }

    /// Returns whether the assignment has `expect` statements.
    pub(crate) fn has_expectations(&self) -> bool {
        !self.plan.expectations.is_empty()
    }

    /// Returns the plan that a submission follows. A student can change the seed in the page, which keeps the times of
    /// the steps, or in the text, which computes them again. So for another seed, this picks whichever plan matches
    /// more steps.
    pub(crate) fn plan_for(&self, run: &LiveRun) -> Cow<'_, Plan> {
        let seed = run.setup().seed;
        if !self.plan.is_seed_free || seed == self.plan.seed || run.setup().spec.id != self.settings.protocol {
            return Cow::Borrowed(&self.plan);
        }
        let actions = actions_of(run);
        let absent = |plan: &Plan| actions::locate(&plan.steps, &actions).iter().filter(|at| at.is_none()).count();
        if absent(&self.plan) == 0 {
            return Cow::Borrowed(&self.plan);
        }
        let overrides = Overrides { settings: vec![("seed".to_owned(), seed.to_string())], ..Overrides::default() };
        let reseeded = open_run(self.source.as_source(), &overrides)
            .and_then(|mut opened| Plan::new(&self.source, &mut opened.session, self.until));
        match reseeded {
            Ok(plan) if absent(&plan) < absent(&self.plan) => Cow::Owned(plan),
            _ => Cow::Borrowed(&self.plan),
        }
    }

    /// Returns whether a run has the assignment's protocol, without which its steps cannot be compared.
    pub(crate) fn is_comparable(&self, settings: &Settings) -> bool {
        settings.protocol == self.settings.protocol
    }

    /// Describes each way in which a run's initial settings deviate from the assignment's.
    pub(crate) fn deviations(&self, settings: &Settings, seed: u64) -> Vec<Text> {
        let mut deviations = self.settings.deviations(settings);
        if self.is_comparable(settings) && !self.plan.is_seed_free && seed != self.plan.seed {
            deviations.push(Settings::difference("seed", &seed.to_string(), &self.plan.seed.to_string()));
        }
        deviations
    }
}

impl Plan {
    fn new(source: &RunSource, run: &mut LiveRun, until: Option<Time>) -> Result<Self, SessionError> {
        // The link of a branch lists the steps that the branch has not reached after its end.
        let timeline = run.timeline();
        let last = timeline.scheduled(timeline.current()).last().map_or(0, |(moment, _)| moment.time);
        play_until(run, last);
        let until = until.unwrap_or(TIME_MAX);
        let mut steps = actions_of(run);
        let end_time = run.timeline().tip().time();
        let end_position = (end_time, steps.len());
        steps.retain(|step| step.moment.time <= until);
        let (is_seed_free, mut expectations) = match source {
            RunSource::Text(text) => {
                let standard = standard_scenario(text);
                let script = parse(&standard)?;
                (!sets_seed(&script), expectations(&script, run.setup())?)
            }
            // The expectations of a built-in scenario describe its own outcome, and a link has none.
            RunSource::Address(_) => (false, Vec::new()),
        };
        for expectation in &mut expectations {
            expectation.position.take_if(|&mut (time, before)| (time, before) == end_position || time > until);
        }
        Ok(Self { seed: run.setup().seed, is_seed_free, steps, expectations, end: end_time.min(until) })
    }

    /// Returns two lists: the steps that a run lacks, and the steps that it skipped because they no longer applied. At
    /// most one of them is `Some`.
    pub(crate) fn missing_and_skipped(&self, run: &LiveRun, actions: &[Action]) -> (Option<Text>, Option<Text>) {
        let located =
            || self.steps.iter().zip(actions::locate(&self.steps, actions)).filter(|(step, _)| !step.is_skipped);
        let absent: Vec<&Action> = located().filter(|(_, index)| index.is_none()).map(|(step, _)| step).collect();
        // A link lists the skipped steps, but an exported scenario omits them.
        if absent.iter().any(|step| would_apply(run, step)) {
            return (actions::list(absent), None);
        }
        let skipped = located().filter(|(_, index)| index.is_none_or(|index| actions[index].is_skipped));
        (None, actions::list(skipped.map(|(step, _)| step)))
    }
}

/// Returns whether a run could have applied a step when it was due.
fn would_apply(run: &LiveRun, step: &Action) -> bool {
    let timeline = run.timeline();
    let world = timeline.world_at(timeline.current(), step.moment);
    let edits = scenario::edits_of_statement(run.setup(), &step.statement).ok();
    world.zip(edits).is_none_or(|(world, edits)| edits.iter().all(|edit| world.check(edit).is_ok()))
}

fn sets_seed(script: &Script<'_>) -> bool {
    script.lines.iter().any(|line| match &line.statement {
        Statement::Set(settings) => settings.iter().any(|(name, _)| name.text.eq_ignore_ascii_case("seed")),
        _ => false,
    })
}

/// Returns the `expect` statements of a script, and finds their positions by executing it again.
fn expectations(script: &Script<'_>, setup: &AnySetup) -> Result<Vec<Expectation>, SessionError> {
    let (_, mut executed) = scenario::start(setup.spec, script, &Overrides::default())?;
    let mut timeline = setup.record().expect("a run has started with this setup");
    let mut expectations = Vec::new();
    for (index, line) in script.lines.iter().enumerate() {
        let Statement::Expect(expected) = &line.statement else { continue };
        scenario::execute(setup, &script.lines[executed..=index], None, &mut timeline)?;
        executed = index + 1;
        let world = timeline.world();
        let position = Some((world.time(), world.edits() as usize));
        expectations.push(Expectation { text: expectation_text(expected), position });
    }
    Ok(expectations)
}

fn expectation_text(expected: &Expected<'_>) -> String {
    let joined = |tokens: &[Token<'_>]| tokens.iter().map(|token| token.text).collect::<Vec<_>>().join(" ");
    match expected {
        Expected::Holds(property) => format!("{} holds", property.text),
        Expected::Violated(property) => format!("{} violated", property.text),
        Expected::Reached(property) => format!("{} reached", property.text),
        Expected::So(condition) => joined(condition),
        Expected::Not(condition) => format!("not {}", joined(condition)),
    }
}

impl Limits {
    /// Describes each way in which the added actions exceed these limits.
    pub(crate) fn excesses(&self, added: &[&Action]) -> Vec<Text> {
        let mut excesses = Vec::new();
        for kind in Kind::ALL.iter().filter(|kind| !self.allows(**kind)) {
            let of_kind = actions::list(added.iter().copied().filter(|action| action.kinds.contains(kind)));
            excesses.extend(of_kind.map(|actions| text!("grading.not-allowed", kind = plain(kind.id()), actions)));
        }
        let added = Action::count(added.iter().copied());
        if let Some(max) = self.max_actions.filter(|max| added > *max) {
            excesses.push(text!("grading.too-many", count = added, max));
        }
        excesses
    }
}
