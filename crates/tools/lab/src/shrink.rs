//! Shrinks a run that violates a property or meets a goal to fewer edits and processes, a simpler setup and an earlier end.

use crate::Run;
use consistory_kernel::{AnyWorld, Edit, Latency, MS, Moment, ProcessId, Time};

/// The maximum number of candidate runs. Each takes about a millisecond.
const ATTEMPTS_MAX: u32 = 3_000;

/// The number of seeds to try per candidate. Removing an edit shifts every later random draw, so the violation may
/// vanish by chance and reappear with another seed.
const SEEDS: u32 = 4;
/// The same for a candidate with one process less, in which even the first draws differ.
const SMALLER_CLUSTER_SEEDS: u32 = 24;

/// The minimum gap between edits in microseconds, which keeps them distinguishable to a reader.
const GAP_MIN: Time = MS;

/// The least time that a run with one process less gets beyond the end of the larger run.
const SLACK: Time = 200 * MS;

/// Returns whether `property` has been violated.
pub(crate) fn is_violated(world: &AnyWorld, property: u8) -> bool {
    world.violations().iter().any(|violation| violation.property == property)
}

/// Returns a run as executed up to its violation of `property`, if it has one.
pub(crate) fn until_violation(run: &Run, property: u8) -> Option<Run> {
    let (world, executed) = run.execute(|world| is_violated(world, property));
    is_violated(&world, property).then_some(executed)
}

/// Returns whether the first run is an improvement over the second.
type IsBetter = fn(&Run, &Run) -> bool;

/// An incremental shrinker that tries one candidate per step.
pub(crate) struct Shrinker {
    /// The smallest run so far.
    pub(crate) best: Run,
    /// The number of leading edits that must stay as they are, as the setup then must too.
    kept: Option<usize>,
    attempts_left: u32,
    reduction: Reduction,
    /// The number of seeds tried for the current reduction.
    seeds: u32,
    /// The best run's [`size`] at the start of the current pass.
    before: (usize, u16, Time),
}

/// The next reduction to try.
#[derive(Clone, Copy)]
enum Reduction {
    /// Simplify the part of the setup with this index.
    Setup(usize),
    /// Remove `size` edits starting at `from`: first halves, then quarters, down to single edits.
    Edits { size: usize, from: usize },
    /// Halve the gap before the edit with this index.
    Gap(usize),
    /// Remove the process that has this many others after it.
    Process(u16),
}

/// The number of setup parts that are common to all protocols. The protocol's parameters follow them.
const SETUP_PARTS: usize = 5;

impl Shrinker {
    /// Starts from a run that violates `property`, truncated at the violation.
    pub(crate) fn new(run: &Run, property: u8) -> Self {
        Self::keeping(run.execute(|world| is_violated(world, property)).1, None)
    }

    /// Starts from an executed run. If `kept` is given, its parameters and that many edits stay.
    pub(crate) fn keeping(best: Run, kept: Option<usize>) -> Self {
        let before = size(&best);
        Self { best, kept, attempts_left: ATTEMPTS_MAX - 1, reduction: Reduction::Setup(0), seeds: 0, before }
    }

    /// Tries one candidate, which `execute` returns as executed if it is still of interest. Returns `false` when there
    /// is nothing left to try.
    pub(crate) fn step(&mut self, execute: impl FnOnce(&Run) -> Option<Run>) -> bool {
        let Some((mut run, is_better)) = self.next_candidate() else { return false };
        self.attempts_left -= 1;
        self.vary_seed(&mut run);
        self.seeds += 1;
        let better = execute(&run).filter(|executed| is_better(executed, &self.best));
        let is_accepted = better.map(|better| self.best = better).is_some();
        let seeds = if matches!(self.reduction, Reduction::Process(_)) { SMALLER_CLUSTER_SEEDS } else { SEEDS };
        (!is_accepted && self.seeds < seeds || self.advance(is_accepted)) && self.attempts_left > 0
    }

    fn next_candidate(&mut self) -> Option<(Run, IsBetter)> {
        loop {
            match self.candidate() {
                None if self.advance(false) => {}
                candidate => return candidate,
            }
        }
    }

    /// Changes the seed of what follows the kept edits.
    fn vary_seed(&self, run: &mut Run) {
        match run.edits[..self.kept.unwrap_or(0)].last_mut() {
            Some((_, last)) if let Some(seed) = last.new_seed() => {
                *last = Edit::reseed(seed.saturating_add(self.seeds));
            }
            _ => run.setup.seed = run.setup.seed.saturating_add(self.seeds.into()),
        }
    }

    /// Applies the current reduction to the best run, if it is applicable.
    fn candidate(&self) -> Option<(Run, IsBetter)> {
        let mut run = self.best.clone();
        match self.reduction {
            Reduction::Setup(part) => {
                (self.kept.is_none() && simplify(&mut run, part)).then_some((run, has_no_more_edits))
            }
            Reduction::Edits { size, from } => {
                let to = (from + size).min(run.edits.len());
                (from < to).then(|| run.edits.drain(from..to))?;
                Some((run, has_fewer_edits))
            }
            Reduction::Gap(index) => {
                let (moment, _) = run.edits.get(index)?;
                let before = index.checked_sub(1).map_or(0, |before| run.edits[before].0.time);
                let closer = moment.time.saturating_sub(before) / 2;
                // Shift all later edits too.
                for (moment, _) in &mut run.edits[index..] {
                    *moment = Moment::after(moment.time.saturating_sub(closer));
                }
                (closer >= GAP_MIN).then_some((run, is_earlier))
            }
            Reduction::Process(later) => {
                let removed = processes(&run).checked_sub(later + 1).filter(|_| self.kept.is_none())?;
                // In another cluster, the violation may come later.
                run.until = run.until.saturating_mul(2).saturating_add(SLACK);
                Some((run.without(ProcessId(removed))?, has_no_more_edits))
            }
        }
    }

    /// Moves to the next reduction, or repeats the current one if it succeeded and may do so again. Returns `false`
    /// when shrinking is finished.
    fn advance(&mut self, is_accepted: bool) -> bool {
        self.seeds = 0;
        let (first, edits) = (self.kept.unwrap_or(0), self.best.edits.len());
        let next = match self.reduction {
            Reduction::Setup(part) if part + 1 < SETUP_PARTS + self.best.setup.spec.parameters().len() => {
                Reduction::Setup(part + 1)
            }
            Reduction::Setup(_) => Reduction::Edits { size: (edits - first).div_ceil(2), from: first },
            same if is_accepted => same,
            Reduction::Edits { size, from } => Reduction::Edits { size, from: from + size },
            Reduction::Gap(index) => Reduction::Gap(index + 1),
            Reduction::Process(later) => Reduction::Process(later + 1),
        };
        self.reduction = match next {
            Reduction::Edits { size, from } if from >= edits && size > 1 => {
                Reduction::Edits { size: size / 2, from: first }
            }
            Reduction::Edits { from, .. } if from >= edits => Reduction::Gap(first),
            Reduction::Gap(index) if index >= edits => Reduction::Process(0),
            Reduction::Setup(_) | Reduction::Edits { .. } | Reduction::Gap(_) | Reduction::Process(_) => next,
        };
        if !matches!(self.reduction, Reduction::Process(later) if later >= processes(&self.best)) {
            return true;
        }
        // Start another pass if this one made progress.
        let before = std::mem::replace(&mut self.before, size(&self.best));
        self.reduction = Reduction::Setup(0);
        before != self.before
    }
}

/// Shrinks the edits of a run that is expensive to execute: it keeps the setup and the seed, and the caller executes each
/// candidate at its own pace.
pub struct EditShrinker(Option<Shrinker>);

impl EditShrinker {
    /// Starts from a run that is of interest.
    pub fn new(run: Run) -> Self {
        Self(Some(Shrinker::keeping(run, Some(0))))
    }

    /// Returns the run to try, or `None` when there is none left.
    pub fn candidate(&mut self) -> Option<Run> {
        Some(self.0.as_mut()?.next_candidate()?.0)
    }

    /// Takes the candidate as executed, if it is still of interest. Returns whether it is the smallest run so far.
    pub fn report(&mut self, executed: Option<Run>) -> bool {
        let Some(shrinker) = &mut self.0 else { return false };
        let Some((_, is_better)) = shrinker.candidate() else { return false };
        let better = executed.filter(|executed| is_better(executed, &shrinker.best));
        let is_accepted = better.map(|better| shrinker.best = better).is_some();
        self.0.take_if(|shrinker| !shrinker.advance(is_accepted));
        is_accepted
    }
}

/// Resets one part of the setup to the protocol's default or, better, to a network without randomness. Returns `false`
/// if it is already that simple.
fn simplify(run: &mut Run, part: usize) -> bool {
    let defaults = run.setup.spec.defaults();
    let steady = Latency::Constant(10 * MS);
    let setup = &mut run.setup;
    match part {
        0 => std::mem::take(&mut setup.network.duplicate) != 0,
        1 => std::mem::take(&mut setup.network.loss) != 0,
        2 | 3 => {
            let latency = if part == 2 { defaults.network.latency } else { steady.clone() };
            std::mem::replace(&mut setup.network.latency, latency) != steady
        }
        4 => std::mem::replace(&mut setup.policy, defaults.policy) != defaults.policy,
        _ => {
            let parameter = &setup.spec.parameters()[part - SETUP_PARTS];
            let default = parameter.get(&defaults.config);
            parameter.get(&setup.config) != default && parameter.set(&mut setup.config, &default)
        }
    }
}

fn processes(run: &Run) -> u16 {
    run.setup.nodes + run.setup.clients
}

fn size(run: &Run) -> (usize, u16, Time) {
    (run.edits.len(), processes(run), run.until)
}

fn has_no_more_edits(new: &Run, old: &Run) -> bool {
    new.edits.len() <= old.edits.len()
}

fn has_fewer_edits(new: &Run, old: &Run) -> bool {
    new.edits.len() < old.edits.len()
}

fn is_earlier(new: &Run, old: &Run) -> bool {
    new.edits.len() <= old.edits.len() && new.until < old.until
}
