//! "Play as n2": a game is an exercise that pauses a run at each of one node's decisions, and asks what the node does.
//!
//! No question is written by hand. The right answer is the protocol's own step. A wrong answer is the same step with
//! a rule disabled, that is, the step of a mutant. Other questions are about an `if` in the pseudocode. Their wrong
//! answers are the branches that the node does not take.

mod decision;
mod list;
mod mistake;
mod outcome;
mod pseudocode;
mod question;

pub(super) use list::{GAMES, Game};
pub use mistake::{Harm, Mistake};

use super::rng::Rng;
use super::wording::list;
use super::{Exercise, Table, Topic};
use crate::clip::{Clip, Staging};
use consistory_kernel::{AnyWorld, Edit, MS, ProcessId, StepId, Time, Workload};
use consistory_lab::{Continuations, Run};
use consistory_protocol_api::Recording;
use consistory_scene::{Text, text};
use consistory_session::node_view::NodeState;
use consistory_session::scenario::{TIME_MAX, print};
use consistory_session::{LiveRun, Overrides, Session, SessionError, Source, open_run};
use decision::Decision;
use pseudocode::Pseudocode;
use std::rc::Rc;

const DECISIONS_MIN: usize = 5;
/// The minimum for a user's own run, if no continuation has [`DECISIONS_MIN`]. Some roles have fewer to make.
const OWN_DECISIONS_MIN: usize = 2;
pub(super) const DECISIONS_MAX: usize = 10;
/// A run is extended with random requests and faults in rounds of this length.
const ROUND: Time = 3_000 * MS;
/// The maximum number of rounds by which a run is extended.
const ROUNDS_MAX: u32 = 6;
/// No further round is added once a run has this many steps.
const STEPS_WANTED: StepId = StepId(400);
/// The number of groups into which the nodes are divided, by `index % NODE_GROUPS`.
///
/// The learner plays a node that makes enough decisions, and that would nearly always be the busiest node. For variety,
/// [`generate`] picks a random group, and at first considers only the nodes of that group.
const NODE_GROUPS: usize = 3;
/// The number of runs in which only the nodes of the preferred group are tried. Later runs accept any node.
const PREFERRED_TRIES: u32 = 12;
/// How many random extensions of the user's own run are tried, in order to give the chosen node enough decisions.
const OWN_RUN_TRIES: u32 = 40;
/// No further extension is tried once they have this many steps together, because the page waits for the search.
const OWN_RUN_STEPS: u32 = 40_000;
/// The search ends after this many further extensions if none of them would make even a short game.
const FRUITLESS_TRIES: u32 = 7;
/// The most requests and workloads that a shortened run keeps.
const SHORTENED_REQUESTS: usize = 2;
const SHORTENED_STEPS: StepId = StepId(1_500);

/// Generates a game. It picks one of the protocol's scenarios, extends the scenario with random requests and faults,
/// and picks a node that makes enough decisions in that run.
pub(super) fn generate(game: &'static Game, random: &mut Rng) -> Option<Exercise> {
    let pseudocode = Pseudocode::of(game.topic)?;
    let preferred_group = random.count(0, NODE_GROUPS - 1);
    let mut tries = 0;
    random.retry(|random| {
        tries += 1;
        let address = format!("#/p/{}/{}", game.protocol, random.pick(game.scenarios)?);
        let opened = open_run(Source::Address(&address), &Overrides::default()).ok()?.session;
        let seed = u32::try_from(random.between(0, u32::MAX.into())).ok()?;
        let run = continued(&with_all_rules(&opened), seed);
        let timeline = run.timeline();
        let mut nodes = random.shuffled((0..run.setup.nodes).map(ProcessId));
        nodes.retain(|node| tries > PREFERRED_TRIES || node.index() % NODE_GROUPS == preferred_group);
        let (node, decisions) = nodes.into_iter().find_map(|node| {
            let decisions = decision::find(game, &pseudocode, &run.setup, &timeline, node);
            // At least one question must have wrong answers that come from mutants.
            let has_mutant_options = decisions.iter().any(Decision::has_mutant_options);
            (decisions.len() >= DECISIONS_MIN && has_mutant_options).then_some((node, decisions))
        })?;
        Some(exercise(game, &run, &timeline, node, &decisions, random))
    })
}

impl Exercise {
    /// Returns the game of one node in a given run. If the node makes too few decisions there, the run is extended with
    /// random requests and faults, and if necessary [`shortened`] first. The game uses the correct protocol, even if `run`
    /// disables some rules.
    ///
    /// # Errors
    ///
    /// If the protocol has no game, or no continuation gives the node enough decisions.
    pub(crate) fn playing_as(run: &LiveRun, node: ProcessId) -> Result<Self, SessionError> {
        let too_few = || SessionError::new(text!("game.too-few", node = run.names().name(node)));
        let game = Game::of_protocol(run.protocol()).ok_or_else(too_few)?;
        let pseudocode = Pseudocode::of(game.topic).ok_or_else(too_few)?;
        let original = with_all_rules(run);
        let random = &mut Rng::new(game.id, run.seed());
        // The run with the most decisions so far, and whether it is shortened.
        let mut best: Option<(Run, Vec<Decision>, bool)> = None;
        let mut count_decisions = |run: Run, timeline: &Recording, is_shortened| {
            let decisions = decision::find(game, &pseudocode, &run.setup, timeline, node);
            let count = decisions.len();
            if best.as_ref().is_none_or(|(_, most, _)| count > most.len()) {
                best = Some((run, decisions, is_shortened));
            }
            count
        };
        let timeline = original.timeline();
        if count_decisions(original.clone(), &timeline, false) < DECISIONS_MIN {
            // No question is asked once the node's log has outgrown its card, so continuing such a run is in vain.
            let initial = timeline.rerun_from(StepId(0)).ok_or_else(too_few)?;
            let has_room = NodeState::of(timeline.spec, timeline.tip(), initial.world(), node).is_complete();
            let starts = [(has_room.then(|| original.clone()), false), (shortened(&original), true)];
            'search: for (start, is_shortened) in starts {
                let Some(start) = start else { continue };
                let (mut steps, mut most) = (0, 0);
                // A continuation uses up to `ROUNDS_MAX` consecutive seeds, one for each round. So the first seeds are
                // `ROUNDS_MAX` apart, and no two continuations share a seed.
                for attempt in 0..OWN_RUN_TRIES {
                    let longer = continued(&start, attempt * ROUNDS_MAX);
                    let timeline = longer.timeline();
                    most = most.max(count_decisions(longer, &timeline, is_shortened));
                    if most >= DECISIONS_MIN {
                        break 'search;
                    }
                    steps += timeline.tip().steps().0;
                    if steps >= OWN_RUN_STEPS || attempt >= FRUITLESS_TRIES && most < OWN_DECISIONS_MIN {
                        break;
                    }
                }
            }
        }
        let (run, decisions, is_shortened) =
            best.filter(|(_, decisions, _)| decisions.len() >= OWN_DECISIONS_MIN).ok_or_else(too_few)?;
        let mut exercise = exercise(game, &run, &run.timeline(), node, &decisions, random);
        exercise.situation.extend(is_shortened.then(|| Text::key("game.shortened")));
        Ok(exercise)
    }
}

/// Returns the beginning of `run` with its faults, but with only its first requests. A workload is cut to one request.
/// Returns `None` if that is the whole run.
fn shortened(run: &Run) -> Option<Run> {
    let mut edits = Vec::new();
    let mut requests = 0;
    let mut has_workload = false;
    for (moment, edit) in &run.edits {
        let is_request = matches!(edit, Edit::Invoke { .. } | Edit::Workload(_, Some(_)));
        requests += usize::from(is_request);
        match edit {
            _ if is_request && requests > SHORTENED_REQUESTS => {}
            Edit::Workload(client, Some(workload)) => {
                has_workload = true;
                let once = Workload { operations: Some(1), ..Workload::clone(workload) };
                edits.push((*moment, Edit::Workload(*client, Some(Rc::new(once)))));
            }
            // With fewer requests, the id would name another message.
            Edit::Message(..) if has_workload || requests > SHORTENED_REQUESTS => {}
            _ => edits.push((*moment, edit.clone())),
        }
    }
    let (_, shorter) = Run { edits, ..run.clone() }.execute(|world| world.steps() >= SHORTENED_STEPS);
    (has_workload || requests > SHORTENED_REQUESTS || shorter.until < run.until).then_some(shorter)
}

/// Returns a copy of `run` with every rule enabled throughout.
///
/// If a disabled rule causes a violation in `run`, the copy leads to the situation in which that rule matters. The
/// learner must then apply the rule.
fn with_all_rules(run: &LiveRun) -> Run {
    let timeline = run.timeline();
    let performed = timeline.edits().map(|(_, moment, edit)| (moment, edit));
    let all = performed.chain(timeline.scheduled(timeline.current()));
    let without_rule_switches = all.filter(|(_, edit)| !matches!(edit, Edit::Rule(..)));
    let edits: Vec<_> = without_rule_switches.map(|(moment, edit)| (moment, edit.clone())).collect();
    let last_edit = edits.last().map_or(0, |(moment, _)| moment.time);
    let mut setup = run.setup().clone();
    // `mutants` is a bit mask of the disabled rules.
    setup.mutants = 0;
    let whole = Run { setup, edits, until: timeline.tip().time().max(last_edit) };
    // Cut the run off if it has too many steps.
    let (_, truncated) = whole.execute(|world| world.steps() >= decision::STEPS_MAX);
    truncated
}

/// Extends `run` with random requests and faults drawn from `seed`. A protocol that is idle between requests needs
/// several rounds to reach [`STEPS_WANTED`].
fn continued(run: &Run, seed: u32) -> Run {
    let mut longer = run.clone();
    for round in 0..ROUNDS_MAX {
        let end = (longer.until + ROUND).min(TIME_MAX);
        let is_too_long = |world: &AnyWorld| world.steps() >= decision::STEPS_MAX;
        let (world, extended) = Continuations::of(&longer).execute(seed.wrapping_add(round), end, &is_too_long);
        longer = extended;
        if world.steps() >= STEPS_WANTED {
            break;
        }
        // Clear all faults before the next round.
        longer.edits.push((world.moment(), Edit::Calm));
    }
    longer
}

fn exercise(
    game: &Game,
    run: &Run,
    timeline: &Recording,
    node: ProcessId,
    decisions: &[Decision],
    random: &mut Rng,
) -> Exercise {
    let script: Rc<str> = print(&run.setup, timeline, None, &[]).into();
    let parts: Vec<_> = question::parts(game, &script, decisions, random);
    // The exercise opens with the clip that leads up to the first question.
    let first = parts.first().and_then(|part| part.setting.as_ref());
    let clip = first.map_or_else(|| Clip::new(script, 0..0), |setting| setting.clip.clone());
    let staging = Staging { viewer: Some(run.setup.names().name(node)), is_deciding: true, ..Staging::default() };
    let situation = vec![text!("game.situation", node, nodes = list((0..run.setup.nodes).map(ProcessId)))];
    Exercise { topic: game.topic, situation, given: Table::default(), clip, staging, parts }
}

impl Topic {
    /// Returns the game of a protocol, if it has one.
    pub fn game_of(protocol: &str) -> Option<Self> {
        Game::of_protocol(protocol).map(|game| game.topic)
    }
}
