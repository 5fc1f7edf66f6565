//! Plays random games by hand, with the choices that the page offers.

use super::narration::is_translatable;
use crate::random_play::RandomPlay;
use crate::scenarios::open_printed;
use crate::statements::pick;
use crate::suite::Suite;
use consistory_kernel::{
    AnyWorld, Chooser, Edit, Fault, FaultSet, Journal, MessageAction, PlayMode, ProcessId, Purpose,
};
use consistory_session::narration::steps_until;
use consistory_session::sandbox::Takeover;
use consistory_session::{Command, EditCommand, LiveRun, Session, ViewState, codec, open};

/// The number of games of each kind, unless `CONSISTORY_PLAY_SEEDS` overrides it.
const SEEDS: u64 = 20;
/// The number of decisions in a game.
const DECISIONS: usize = 60;

/// Checks that games have a step for each decision, that their links and texts replay them, and that they violate no
/// property that the protocol promises. Every other game stays within the protocol's failure model.
pub fn games_by_hand_are_safe_and_replay(suite: &Suite) -> Vec<String> {
    let games = RandomPlay::series(suite.spec.id, 2 * SEEDS).filter(|(_, play)| play.session.offers(PlayMode::ByHand));
    let defects = games.filter_map(|(seed, mut play)| {
        let defect = check_game(&mut play.session, seed).err()?;
        Some(format!("seed {seed}: {defect}\n{}", (&play.session as &dyn Session).scenario_text()))
    });
    defects.take(1).collect()
}

fn check_game(run: &mut LiveRun, seed: u64) -> Result<(), String> {
    let (spec, mut rng) = (run.setup().spec, Chooser::seeded(seed));
    let start = run.timeline().world().clone();
    let stays_within_model = seed % 2 == 1;
    act(run, Edit::Play(PlayMode::ByHand).into())?;
    let mut decisions = 1;
    for _ in 0..DECISIONS {
        let mut options = options(run, &mut rng);
        if stays_within_model {
            options.retain(|command| is_tolerated(run, command));
        }
        if options.is_empty() || run.timeline().world().halted().is_some() {
            break;
        }
        act(run, pick(&mut rng, &options).clone())?;
        decisions += 1;
    }

    let world = run.timeline().world();
    let has_mutant = (0..).zip(spec.mutants).any(|(mutant, _)| world.has_mutant(mutant));
    for violation in world.violations()[start.violations().len()..].iter().filter(|_| !has_mutant) {
        let property = &spec.properties[usize::from(violation.property)];
        if spec.caveat(world, property, violation.suffered).is_none() {
            return Err(format!("{} is violated", property.id));
        }
    }
    let steps = steps_until(run, run.now());
    let told = steps.iter().filter(|step| step.after >= start.steps());
    if world.violations().is_empty() && told.clone().count() < decisions {
        return Err("a decision has no step".to_owned());
    }
    if let Some(step) = told.clone().find(|step| !is_translatable(&step.text())) {
        return Err(format!("a step lacks a translation or an argument: {:?}", step.text()));
    }
    check_replays(run)?;
    act(run, Edit::Play(PlayMode::Free).into())?;
    run.apply(Command::Advance { to: run.now() + 1 }).map_err(|error| error.to_string())?;
    if run.choices().stacks.is_empty() { check_replays(run) } else { Err("choices remain in free play".to_owned()) }
}

fn act(run: &mut LiveRun, command: EditCommand) -> Result<(), String> {
    let description = format!("{command:?}");
    run.act(run.new_action(), command, Takeover::Everything).map_err(|error| format!("{description}: {error}"))?;
    let is_settled = !run.timeline().world().is_by_hand() || run.next_event().is_none();
    is_settled.then_some(()).ok_or(format!("after {description}, something happens by itself"))
}

/// Returns what the user might do. A likelier decision is listed more often.
fn options(run: &LiveRun, rng: &mut Chooser) -> Vec<EditCommand> {
    let choices = run.choices();
    let mut edits: Vec<Edit> = choices.next.iter().flat_map(|next| next.edits.clone()).collect();
    for choice in choices.stacks.iter().flat_map(|stack| &stack.choices) {
        edits.push(choice.edit.clone());
        if let Some(flight) = &choice.flight {
            edits.extend(vec![choice.edit.clone(); 7]);
            edits.push(Edit::Message(flight.id, *pick(rng, &[MessageAction::Drop, MessageAction::Duplicate])));
        }
    }
    let nodes: Vec<ProcessId> = (0..run.setup().nodes).map(ProcessId).collect();
    let node = *pick(rng, &nodes);
    edits.extend([Edit::Restart(node), Edit::Resume(node)]);
    if rng.range(Purpose::Faults, 0, 2) == 0 {
        edits.push(Edit::Crash(node, consistory_kernel::DiskOutcome::Kept));
    }
    edits.retain(|edit| run.timeline().world().check(edit).is_ok());
    edits.into_iter().map(EditCommand::from).chain(run.next_request().map(|request| request.command)).collect()
}

/// Returns whether a decision adds no kind of fault that is outside the protocol's failure model.
fn is_tolerated(run: &LiveRun, command: &EditCommand) -> bool {
    const FAULTS: [Fault; 3] = [Fault::Crash, Fault::Message, Fault::Clock];
    let (spec, before) = (run.setup().spec, run.timeline().world());
    let (mut world, mut journal): (AnyWorld, _) = (before.clone(), Journal::disabled());
    for edit in run.edits_of(command.clone()).unwrap_or_default() {
        // A synchronous network does not duplicate messages.
        let is_duplicate = matches!(edit, Edit::Message(_, MessageAction::Duplicate));
        if is_duplicate && !spec.tolerates(Fault::Message) || world.apply(&edit, &mut journal).is_err() {
            return false;
        }
        while world.step(&mut journal) {}
    }
    let is_new = |fault, faults: FaultSet| faults.contains(fault) && !before.faults().contains(fault);
    FAULTS.into_iter().all(|fault| spec.tolerates(fault) || !is_new(fault, world.faults()))
}

fn check_replays(run: &dyn Session) -> Result<(), String> {
    let opened = open(&run.link(ViewState::default(), codec())).map_err(|error| error.to_string())?;
    if opened.notice.is_some() || opened.session.digest() != run.digest() {
        return Err("the link gives another run".to_owned());
    }
    let has_same_run = open_printed(&run.scenario_text()).session.digest() == run.digest();
    has_same_run.then_some(()).ok_or_else(|| "the text gives another run".to_owned())
}
