//! Shrinks a violating run to fewer edits, a simpler setup and an earlier end.

use crate::Run;
use consistory_kernel::{AnyWorld, Latency, MS, Moment, Time};

/// The maximum number of candidate runs. Each takes about a millisecond.
const ATTEMPTS_MAX: u32 = 3_000;

/// The number of seeds to try per candidate. Removing an edit shifts every later random draw, so the violation may
/// vanish by chance and reappear with another seed.
const SEEDS: u64 = 4;

/// The minimum gap between edits in microseconds, which keeps them distinguishable to a reader.
const GAP_MIN: Time = MS;

/// Returns whether `property` has been violated.
pub(crate) fn is_violated(world: &AnyWorld, property: u8) -> bool {
    world.violations().iter().any(|violation| violation.property == property)
}

/// Returns the smallest run found that still violates `property`. It ends at the violation.
pub fn shrink(run: &Run, property: u8) -> Run {
    let mut shrinker = Shrinker::new(run, property);
    while shrinker.step() {}
    shrinker.best
}

/// Returns whether the first run is an improvement over the second.
type IsBetter = fn(&Run, &Run) -> bool;

/// An incremental shrinker that tries one candidate per step.
pub(crate) struct Shrinker {
    /// The smallest violating run so far.
    pub(crate) best: Run,
    property: u8,
    attempts_left: u32,
    reduction: Reduction,
    /// The number of seeds tried for the current reduction.
    seeds: u64,
    /// The best run's edit count and end time at the start of the current pass.
    before: (usize, Time),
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
}

/// The number of setup parts that are common to all protocols. The protocol's parameters follow them.
const SETUP_PARTS: usize = 5;

impl Shrinker {
    /// Starts from a run that violates `property`, truncated at the violation.
    pub(crate) fn new(run: &Run, property: u8) -> Self {
        let (_, best) = run.execute(|world| is_violated(world, property));
        let before = (best.edits.len(), best.until);
        Self { best, property, attempts_left: ATTEMPTS_MAX - 1, reduction: Reduction::Setup(0), seeds: 0, before }
    }

    /// Tries one candidate. Returns `false` when there is nothing left to try.
    pub(crate) fn step(&mut self) -> bool {
        let (mut run, is_better) = loop {
            match self.candidate() {
                Some(candidate) => break candidate,
                None if self.advance(false) => {}
                None => return false,
            }
        };
        self.attempts_left -= 1;
        run.setup.seed = run.setup.seed.saturating_add(self.seeds);
        self.seeds += 1;
        let (world, executed) = run.execute(|world| is_violated(world, self.property));
        let is_accepted = is_violated(&world, self.property) && is_better(&executed, &self.best);
        if is_accepted {
            self.best = executed;
        }
        (!is_accepted && self.seeds < SEEDS || self.advance(is_accepted)) && self.attempts_left > 0
    }

    /// Applies the current reduction to the best run, if it is applicable.
    fn candidate(&self) -> Option<(Run, IsBetter)> {
        let mut run = self.best.clone();
        match self.reduction {
            Reduction::Setup(part) => simplify(&mut run, part).then_some((run, has_no_more_edits)),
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
        }
    }

    /// Moves to the next reduction, or repeats the current one if it succeeded and may do so again. Returns `false`
    /// when shrinking is finished.
    fn advance(&mut self, is_accepted: bool) -> bool {
        self.seeds = 0;
        let edits = self.best.edits.len();
        self.reduction = match self.reduction {
            Reduction::Setup(part) if part + 1 < SETUP_PARTS + self.best.setup.spec.parameters().len() => {
                Reduction::Setup(part + 1)
            }
            Reduction::Setup(_) => Reduction::Edits { size: edits.div_ceil(2), from: 0 },
            Reduction::Edits { size, from } => {
                Reduction::Edits { size, from: if is_accepted { from } else { from + size } }
            }
            Reduction::Gap(index) => Reduction::Gap(if is_accepted { index } else { index + 1 }),
        };
        match self.reduction {
            Reduction::Edits { size, from } if from >= edits && size > 1 => {
                self.reduction = Reduction::Edits { size: size / 2, from: 0 };
            }
            Reduction::Edits { from, .. } if from >= edits => self.reduction = Reduction::Gap(0),
            Reduction::Setup(_) | Reduction::Edits { .. } | Reduction::Gap(_) => {}
        }
        if !matches!(self.reduction, Reduction::Gap(index) if index >= edits) {
            return true;
        }
        // Start another pass if this one made progress.
        let before = std::mem::replace(&mut self.before, (edits, self.best.until));
        self.reduction = Reduction::Setup(0);
        before != self.before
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

fn has_no_more_edits(new: &Run, old: &Run) -> bool {
    new.edits.len() <= old.edits.len()
}

fn has_fewer_edits(new: &Run, old: &Run) -> bool {
    new.edits.len() < old.edits.len()
}

fn is_earlier(new: &Run, old: &Run) -> bool {
    new.edits.len() <= old.edits.len() && new.until < old.until
}
