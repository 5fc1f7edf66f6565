//! Finds a node's decisions: the steps of a run about which a game asks "what does the node do now?"
//!
//! There are two kinds of question. The first kind asks for the outcome of a step. Its wrong options come from mutants:
//! a mutant is the protocol with one of its rules disabled. The second kind asks which branch of the pseudocode the
//! step takes.

use super::list::{Branch, Trigger};
use super::outcome::{GameOutcome, Input, Labels, labels};
use super::pseudocode::{Actions, Branching, Executions, Pseudocode};
use super::{DECISIONS_MAX, Game};
use crate::clip::End;
use consistory_catalog::LineKind;
use consistory_kernel::{
    AnyWorld, Edit, Journal, ProcessId, ProcessStatus, RuleState, StepId, StepKind, StepRecord, Trace,
};
use consistory_protocol_api::{AnySetup, MutantInfo, Recording};
use consistory_scene::Text;
use consistory_session::ParameterInfo;
use consistory_session::node_view::NodeState;
use consistory_session::scenario::parameters;
use consistory_session::words::rule_key;
use std::collections::BTreeSet;

/// Only this many steps of a run are searched for decisions.
pub(super) const STEPS_MAX: StepId = StepId(20_000);
/// The seed with which a step is repeated, to see whether its outcome is random.
const OTHER_SEED: u32 = 1;

/// A step of the node that the learner plays, together with the question about that step.
pub(super) struct Decision {
    /// The point of the run just before the step. An [`End`] is a time and a number of executed steps.
    pub(super) before: End,
    /// The point of the run just after the step.
    pub(super) after: End,
    pub(super) state: NodeState,
    pub(super) input: Input,
    /// The values of the parameters that the game depends on.
    pub(super) settings: Vec<Text>,
    /// Whether the node has restarted since its last decision.
    pub(super) has_restarted: bool,
    pub(super) options: Options,
}

/// Where the options of a question come from.
pub(super) enum Options {
    /// The right option is the outcome of the real step. Each wrong option is the outcome with one rule disabled.
    Outcomes {
        /// A sentence that quotes one line of the pseudocode, with the values from the real step. This line enforces
        /// the rules that the wrong options break.
        line: Text,
        wrong: Vec<Alternative>,
        /// The descriptions of the options: first the right option, then the options in `wrong`.
        labels: Labels,
    },
    /// The branches of a condition.
    Branches {
        actions: Actions,
        /// A sentence for each condition that was evaluated, with its values.
        evaluation: Text,
    },
}

/// A wrong option.
pub(super) struct Alternative {
    /// The index of the mutant.
    pub(super) mutant: u8,
    /// The rule that the mutant breaks, in words.
    pub(super) rule: Text,
}

/// What a step does without one rule.
struct Mutation {
    mutant: u8,
    /// The line that enforces the rule.
    line: usize,
    outcome: GameOutcome,
}

/// What a question is about. A game asks about each subject only once.
#[derive(PartialEq, Eq)]
enum Subject {
    /// A rule, at the line that enforces it.
    Rule { mutant: u8, line: usize },
    /// The branch that starts at this line.
    Branch { line: usize },
    /// The case in which the `if` at this line takes none of its branches.
    NoBranch { line: usize },
}

/// The subjects of a game's questions so far, each with the kind of its input.
#[derive(Default)]
struct Asked {
    subjects: Vec<(Subject, InputKind)>,
}

/// The kind of event that a step handles. `detail` is the type of the timer or message.
#[derive(Clone, Copy, PartialEq, Eq)]
struct InputKind {
    kind: StepKind,
    detail: u8,
}

impl Asked {
    fn has(&self, subject: &Subject) -> bool {
        self.subjects.iter().any(|(asked, _)| asked == subject)
    }

    /// Returns whether one of a condition's branches has been asked about for this kind of input.
    fn has_branch_of(&self, branching: &Branching, input: InputKind) -> bool {
        branching.lines.iter().any(|line| self.subjects.contains(&(Subject::Branch { line: *line }, input)))
    }
}

impl Decision {
    /// Returns whether the wrong answers are steps of mutants, which can be executed to show their consequences.
    pub(super) fn has_mutant_options(&self) -> bool {
        matches!(self.options, Options::Outcomes { .. })
    }
}

/// One step of the node, as the protocol executes it.
pub(super) struct Step<'a> {
    pub(super) game: &'a Game,
    pub(super) setup: &'a AnySetup,
    pub(super) timeline: &'a Recording,
    /// The world at the start of the run.
    pub(super) initial: &'a AnyWorld,
    /// The world just before the step, with its clock advanced to the step's time.
    pub(super) world: AnyWorld,
    pub(super) record: StepRecord,
    /// Whether the node has received the same message from the same sender before.
    pub(super) is_repeated: bool,
}

/// Returns the decisions of a node in the order of the run. Each [`Subject`] occurs once, so repetitive steps are left
/// out.
pub(super) fn find(
    game: &Game,
    pseudocode: &Pseudocode,
    setup: &AnySetup,
    timeline: &Recording,
    node: ProcessId,
) -> Vec<Decision> {
    let Some(mut rerun) = timeline.rerun_from(StepId(0)) else { return Vec::new() };
    let initial = rerun.world().clone();
    let mut asked = Asked::default();
    let mut decisions: Vec<Decision> = Vec::new();
    // The sender and the digest of each message that the node has received since its last crash.
    let mut received = BTreeSet::new();
    let mut steps_while_crashed = Vec::new();
    while let Some(record) = timeline.record(rerun.world().steps()).copied() {
        // After a violation, the run is outside the protocol's assumptions.
        if !rerun.world().violations().is_empty() {
            break;
        }
        if rerun.world().process(node).is_some_and(|process| process.status == ProcessStatus::Crashed) {
            received.clear();
            steps_while_crashed.push(rerun.world().steps());
        }
        let world_before =
            is_input_without_delayed_effects(rerun.world(), &record, node).then(|| rerun.world().clone());
        let mut journal = Journal::tracing();
        if !rerun.step(&mut journal) {
            break;
        }
        let Some(mut world) = world_before else { continue };
        world.idle_until(record.time);
        let mut traces = journal.take_traces();
        traces.retain(|trace| trace.node == node);
        let mut step = Step { game, setup, timeline, initial: &initial, world, record, is_repeated: false };
        if let Some(flight) = step.arriving() {
            let is_new = received.insert((flight.from, flight.body.digest()));
            step.is_repeated = !is_new;
        }
        decisions.extend(step.decision(pseudocode, &traces, &mut asked));
    }
    // Questions about branches are dropped first, because their wrong answers cannot be executed.
    while decisions.len() > DECISIONS_MAX {
        let last_branching = decisions.iter().rposition(|decision| !decision.has_mutant_options());
        decisions.remove(last_branching.unwrap_or(decisions.len() - 1));
    }
    // The node has restarted if it was down at some step between the previous decision and this decision.
    let mut previous_end = StepId(0);
    for decision in &mut decisions {
        let since_previous = previous_end..decision.before.steps;
        decision.has_restarted = steps_while_crashed.iter().any(|step| since_previous.contains(step));
        previous_end = decision.after.steps;
    }
    decisions
}

/// Returns whether a step delivers a message or a timer to `node`, and has all its effects at once. With a slow disk,
/// some effects come later.
fn is_input_without_delayed_effects(world: &AnyWorld, record: &StepRecord, node: ProcessId) -> bool {
    record.actor == node
        && matches!(record.kind, StepKind::Deliver | StepKind::Timer)
        && world.process(node).is_some_and(|process| process.disk_delay == 0)
}

impl Step<'_> {
    /// Turns this step into a decision. Returns `None` if the step offers nothing new to ask about.
    fn decision(&self, pseudocode: &Pseudocode, traces: &[Trace], asked: &mut Asked) -> Option<Decision> {
        let state = self.state_in(&self.world);
        if !state.is_complete() {
            // The learner could not see all of the node's state.
            return None;
        }
        let executions = pseudocode.listing().executions(traces);
        let options = self.outcomes(pseudocode, &executions, asked);
        let options = options.or_else(|| self.branches(pseudocode, &executions, asked))?;
        let step = self.world.steps();
        let time = self.record.time;
        // Find the point at which the run is paused for the question. Seeking to this step's time would also execute
        // this step, so the pause is normally one microsecond earlier.
        //
        // If the previous step has the same time as this step, then an earlier pause would miss the previous step. The
        // pause then keeps this step's time, and the number of steps tells the seek where to stop.
        let previous = step.0.checked_sub(1).and_then(|previous| self.timeline.record(StepId(previous)));
        let is_simultaneous = previous.is_some_and(|previous| previous.time == time);
        let before = End { time: if is_simultaneous { time } else { time.saturating_sub(1) }, steps: step };
        let after = End { time, steps: StepId(step.0 + 1) };
        let parameters = parameters::describe(self.setup, &self.world);
        let relevant = parameters.iter().filter(|parameter| self.game.settings.contains(&parameter.name));
        let settings = relevant.map(ParameterInfo::setting).collect();
        Some(Decision { before, after, input: self.input(&state)?, settings, has_restarted: false, state, options })
    }

    /// Returns the options for a question about rules: the step's real outcome, and its outcomes with one rule
    /// disabled.
    ///
    /// All these rules are enforced by the same line of the pseudocode. If each wrong option deviated at a different
    /// line, the learner could spot the right option as the one that has most in common with all the others.
    fn outcomes(&self, pseudocode: &Pseudocode, executions: &Executions<'_>, asked: &mut Asked) -> Option<Options> {
        let mut mutations = self.mutations(pseudocode, executions, asked);
        if mutations.is_empty() {
            return None;
        }
        let right = self.outcome(&self.execute(None)?);
        mutations.retain(|mutation| mutation.outcome != right);
        // Choose the line to ask about, and prefer a condition to a statement. A statement such as a disk write is
        // executed in many steps, so there will be other chances to ask about it.
        let is_condition =
            |mutation: &&Mutation| pseudocode.listing().lines()[mutation.line].kind == LineKind::Condition;
        let line = mutations.iter().find(is_condition).or(mutations.first())?.line;
        mutations.retain(|mutation| mutation.line == line);
        let reseeded = self.outcome(&self.execute(Some(Edit::reseed(OTHER_SEED)))?);
        // The learner cannot predict an outcome that depends on chance.
        if reseeded != right {
            return None;
        }
        let (wrong_mutants, labels) = self.distinct_options(&right, &mutations)?;
        let names = self.timeline.names();
        // The question also reveals which branch this line takes, so no later question should ask that.
        let rule_subjects = mutations.iter().map(|mutation| Subject::Rule { mutant: mutation.mutant, line });
        let branch_subject = pseudocode.branching_at(line, executions, names).as_ref().map(Subject::of);
        asked.subjects.extend(rule_subjects.chain(branch_subject).map(|subject| (subject, self.input_kind())));
        let wrong = wrong_mutants.into_iter().map(|mutant| {
            let rule = rule_key(self.timeline.spec.mutants.get(usize::from(mutant))?.says)?;
            Some(Alternative { mutant, rule: Text::key(rule) })
        });
        let line = pseudocode.deciding_line(line, executions, names);
        Some(Options::Outcomes { line, wrong: wrong.collect::<Option<_>>()?, labels })
    }

    /// Executes the step once for each of the game's mutants, and returns the outcomes. A mutant is skipped if the step
    /// does not reach its rule, or if the game has already asked about that rule.
    fn mutations(&self, pseudocode: &Pseudocode, executions: &Executions<'_>, asked: &Asked) -> Vec<Mutation> {
        let mutation = |(mutant, info): (u8, &MutantInfo)| {
            if !self.game.mutants.contains(&info.id) {
                return None;
            }
            let mut lines: Vec<usize> = pseudocode.lines_of_mutant(info.id, executions).collect();
            lines.retain(|line| !asked.has(&Subject::Rule { mutant, line: *line }));
            if lines.is_empty() {
                return None;
            }
            let executed = self.execute(Some(Edit::Rule(mutant, RuleState::Off)))?;
            let line = responsible_line(&lines, executions, &pseudocode.listing().executions(&executed.traces))?;
            Some(Mutation { mutant, line, outcome: self.outcome(&executed) })
        };
        (0..).zip(self.timeline.spec.mutants).filter_map(mutation).collect()
    }

    /// Selects the mutants whose outcomes can be told apart from the right outcome and from each other. Returns them,
    /// and the labels of all these outcomes, the right one first. Returns `None` if no mutant is selected.
    fn distinct_options(&self, right: &GameOutcome, mutations: &[Mutation]) -> Option<(Vec<u8>, Labels)> {
        let before = self.state_in(&self.world).facts();
        let mut outcomes = vec![right];
        let mut mutants = Vec::new();
        for mutation in mutations {
            outcomes.push(&mutation.outcome);
            if labels(&before, &outcomes).is_some() {
                mutants.push(mutation.mutant);
            } else {
                outcomes.pop();
            }
        }
        if mutants.is_empty() {
            return None;
        }
        Some((mutants, labels(&before, &outcomes)?))
    }

    /// Returns the options for a question about which branch of an `if` the step takes. Candidates are the `if`s that
    /// the step evaluates, that the game lists, and that have not been asked about. The last one in the pseudocode is
    /// chosen.
    fn branches(&self, pseudocode: &Pseudocode, executions: &Executions<'_>, asked: &mut Asked) -> Option<Options> {
        let lines = pseudocode.listing().lines().iter().enumerate();
        let if_lines = lines.filter(|(_, line)| line.kind == LineKind::Condition && !line.is_alternative());
        let branchings =
            if_lines.filter_map(|(line, _)| pseudocode.branching_at(line, executions, self.timeline.names()));
        let message = self.arriving().and_then(|flight| self.timeline.spec.body_name(&flight.body));
        let is_triggered = |branch: &&Branch| match branch.trigger {
            Trigger::Any => true,
            Trigger::Timer => self.record.kind == StepKind::Timer,
            Trigger::Message(name) => message.as_deref() == Some(name),
        };
        let listed = || self.game.branches.iter().filter(is_triggered);
        let is_listed = |line: &usize| listed().any(|branch| branch.marker == pseudocode.branch_marker(*line));
        let is_of_interest = |branching: &Branching| match branching.taken {
            Some(index) => is_listed(&branching.lines[index]),
            // Most steps take no branch, which makes a dull question. It is asked only as a contrast, after the learner
            // has seen the same kind of input take one of these branches.
            None => branching.lines.iter().any(is_listed) && asked.has_branch_of(branching, self.input_kind()),
        };
        let is_new = |branching: &Branching| !asked.has(&Subject::of(branching));
        let mut candidates = branchings.rev().filter(|branching| is_of_interest(branching) && is_new(branching));
        let (actions, branching) =
            candidates.find_map(|branching| Some((pseudocode.actions(&branching, executions)?, branching)))?;
        asked.subjects.push((Subject::of(&branching), self.input_kind()));
        Some(Options::Branches { actions, evaluation: branching.evaluation })
    }

    fn input_kind(&self) -> InputKind {
        InputKind { kind: self.record.kind, detail: self.record.detail }
    }
}

/// Finds the line that is responsible for a mutant's outcome, among the `lines` that the mutant affects. `real` has the
/// executions of the real step, and `mutated` has the executions of the same step with the mutant.
///
/// The first choice is a condition whose result differs between the two steps. The second choice is any statement among
/// the `lines`. Returns `None` if there is neither.
fn responsible_line(lines: &[usize], real: &Executions<'_>, mutated: &Executions<'_>) -> Option<usize> {
    // Whether the condition at a line was true. `None` if the line is a statement or was not executed.
    let condition_result = |executions: &Executions<'_>, line: usize| executions[line].as_ref()?.has_held;
    let has_different_result = |line: &&usize| {
        condition_result(real, **line).is_some_and(|result| condition_result(mutated, **line) != Some(result))
    };
    let is_statement = |line: &&usize| condition_result(real, **line).is_none();
    lines.iter().find(has_different_result).or_else(|| lines.iter().find(is_statement)).copied()
}

impl Subject {
    fn of(branching: &Branching) -> Self {
        match branching.taken {
            Some(index) => Self::Branch { line: branching.lines[index] },
            None => Self::NoBranch { line: branching.lines[0] },
        }
    }
}
