//! Makes a violating run small: fewer edits, a plainer setup, an earlier end.

use crate::Run;
use consistory_kernel::{AnyWorld, Latency, MS, Moment, Time};

/// At most so many runs are tried; a run of a storm takes about a millisecond.
const ATTEMPTS: u32 = 3_000;

/// An edit that is left out shifts every random draw after it, so that the violation may be missed by chance; with
/// another seed it may be there again. So many seeds are tried.
const SEEDS: u64 = 4;

/// Gaps between edits are not made shorter than this, so that a reader can tell them apart. Microseconds.
const GAP_MIN: Time = MS;

/// Whether a property was broken.
pub(crate) fn is_broken(world: &AnyWorld, property: u8) -> bool {
    world.findings().iter().any(|finding| finding.property == property)
}

/// The smallest run found that still breaks the property; it ends when the property breaks.
pub fn shrink(run: &Run, property: u8) -> Run {
    let mut shrinking = Shrinking::new(run, property);
    while shrinking.go_on() {}
    shrinking.best
}

/// Whether a run is better than another one.
type Better = fn(&Run, &Run) -> bool;

/// The making small of a run, one attempt after the other.
pub(crate) struct Shrinking {
    /// The smallest so far.
    pub(crate) best: Run,
    property: u8,
    left: u32,
    place: Place,
    /// How many seeds were tried at this place.
    seeds: u64,
    /// How small the run was when the present pass began.
    before: (usize, Time),
}

/// What is left out or made plainer next.
#[derive(Clone, Copy)]
enum Place {
    /// A part of the setup, by its number.
    Setup(usize),
    /// So many edits, from one on: halves first, then quarters, down to single ones.
    Edits { size: usize, from: usize },
    /// The time before an edit.
    Gap(usize),
}

/// The parts of the setup that every protocol has; its parameters come after them.
const PARTS: usize = 5;

impl Shrinking {
    /// Begins with a run that breaks the property; it ends there.
    pub(crate) fn new(run: &Run, property: u8) -> Self {
        let (_, best) = run.perform(|world| is_broken(world, property));
        let before = (best.edits.len(), best.until);
        Self { best, property, left: ATTEMPTS - 1, place: Place::Setup(0), seeds: 0, before }
    }

    /// Makes one attempt; `false` when there is nothing more to try.
    pub(crate) fn go_on(&mut self) -> bool {
        let (mut run, is_better) = loop {
            match self.candidate() {
                Some(candidate) => break candidate,
                None if self.go_to_next(false) => {}
                None => return false,
            }
        };
        self.left -= 1;
        run.setup.seed = run.setup.seed.saturating_add(self.seeds);
        self.seeds += 1;
        let (world, performed) = run.perform(|world| is_broken(world, self.property));
        let is_taken = is_broken(&world, self.property) && is_better(&performed, &self.best);
        if is_taken {
            self.best = performed;
        }
        (!is_taken && self.seeds < SEEDS || self.go_to_next(is_taken)) && self.left > 0
    }

    /// What could be better at this place.
    fn candidate(&self) -> Option<(Run, Better)> {
        let mut run = self.best.clone();
        match self.place {
            Place::Setup(part) => make_plainer(&mut run, part).then_some((run, has_no_more_edits)),
            Place::Edits { size, from } => {
                let to = (from + size).min(run.edits.len());
                (from < to).then(|| run.edits.drain(from..to))?;
                Some((run, has_fewer_edits))
            }
            Place::Gap(place) => {
                let (moment, _) = run.edits.get(place)?;
                let before = place.checked_sub(1).map_or(0, |before| run.edits[before].0.time);
                let closer = moment.time.saturating_sub(before) / 2;
                // With all that follow.
                for (moment, _) in &mut run.edits[place..] {
                    *moment = Moment::after(moment.time.saturating_sub(closer));
                }
                (closer >= GAP_MIN).then_some((run, is_earlier))
            }
        }
    }

    /// Goes on behind a place, or stays where something was taken away and more may follow; `false` at the end.
    fn go_to_next(&mut self, is_taken: bool) -> bool {
        self.seeds = 0;
        let edits = self.best.edits.len();
        self.place = match self.place {
            Place::Setup(part) if part + 1 < PARTS + self.best.setup.spec.parameters().len() => Place::Setup(part + 1),
            Place::Setup(_) => Place::Edits { size: edits.div_ceil(2), from: 0 },
            Place::Edits { size, from } => Place::Edits { size, from: if is_taken { from } else { from + size } },
            Place::Gap(place) => Place::Gap(if is_taken { place } else { place + 1 }),
        };
        match self.place {
            Place::Edits { size, from } if from >= edits && size > 1 => {
                self.place = Place::Edits { size: size / 2, from: 0 };
            }
            Place::Edits { from, .. } if from >= edits => self.place = Place::Gap(0),
            Place::Setup(_) | Place::Edits { .. } | Place::Gap(_) => {}
        }
        if !matches!(self.place, Place::Gap(place) if place >= edits) {
            return true;
        }
        // Another pass, as long as the last one has done something.
        let before = std::mem::replace(&mut self.before, (edits, self.best.until));
        self.place = Place::Setup(0);
        before != self.before
    }
}

/// Sets a part of the setup to what the protocol starts with by default; or, better, to a network that draws nothing
/// at random. `false` where it is so already.
fn make_plainer(run: &mut Run, part: usize) -> bool {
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
            let parameter = &setup.spec.parameters()[part - PARTS];
            let plain = parameter.get(&defaults.config);
            parameter.get(&setup.config) != plain && parameter.set(&mut setup.config, &plain)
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
