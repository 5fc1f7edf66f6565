//! [`Chooser`], the only source of nondeterminism for protocols and the network.

use crate::latency::multiply_high;
use crate::{Latency, PPM, Ppm, ProcessId};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;
use std::rc::Rc;

/// What a random number is used for. Each purpose has its own stream, so an extra draw from one does not shift the
/// others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// Latency, loss and duplication.
    Network,
    /// Timer ranges.
    Timers,
    /// Random faults.
    Faults,
    /// Choices made by the protocol.
    Protocol,
    /// Client workloads.
    Clients,
}

/// A predetermined result for a call to [`Cx::choose`](crate::Cx::choose).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ScriptedChoice {
    /// The node that makes the choice.
    pub process: ProcessId,
    /// The key that identifies the choice.
    pub key: &'static str,
    /// The zero-based option to take.
    pub option: u32,
}

#[derive(Clone, Debug)]
enum Mode {
    Seeded,
    Recording(Vec<u64>),
    Tape { values: Rc<[u64]>, next: usize, diverged: bool },
}

/// Makes every nondeterministic decision of a run: from a seed, a recorded tape or a script.
#[derive(Clone, Debug)]
pub struct Chooser {
    streams: [Pcg32; 5],
    /// Scripted choices. They take precedence over the mode and are consumed in order for each process and key.
    scripted_choices: Vec<ScriptedChoice>,
    mode: Mode,
}

impl Chooser {
    /// Creates a chooser that draws every decision from the seed's streams.
    pub fn seeded(seed: u64) -> Self {
        let stream = |number: u64| Pcg32::new(seed ^ (number << 56), number);
        Self {
            // In the order of `Purpose`. Every recorded run depends on these numbers.
            streams: [stream(1), stream(2), stream(4), stream(5), stream(3)],
            scripted_choices: Vec::new(),
            mode: Mode::Seeded,
        }
    }

    /// Creates a seeded chooser that records every draw for [`Chooser::into_tape`].
    pub fn recording(seed: u64) -> Self {
        Self { mode: Mode::Recording(Vec::new()), ..Self::seeded(seed) }
    }

    /// Creates a chooser that replays a tape, and falls back to the seed when the tape runs out.
    pub fn tape(seed: u64, values: Rc<[u64]>) -> Self {
        Self { mode: Mode::Tape { values, next: 0, diverged: false }, ..Self::seeded(seed) }
    }

    /// Creates a chooser that takes protocol choices from `choices`, in order for each process and key, and everything
    /// else from the seed.
    pub fn scripted(seed: u64, choices: Vec<ScriptedChoice>) -> Self {
        Self { scripted_choices: choices, ..Self::seeded(seed) }
    }

    /// Returns a uniformly distributed number in `low..=high`.
    #[inline]
    pub fn range(&mut self, purpose: Purpose, low: u64, high: u64) -> u64 {
        let drawn = self.next_value(purpose, |stream| low + below(stream, high.saturating_sub(low).saturating_add(1)));
        if (low..=high).contains(&drawn) { drawn } else { self.out_of_range(low) }
    }

    /// Returns `true` with the given probability, in parts per million. 0 and [`PPM`] consume no random number.
    #[inline]
    pub(crate) fn chance(&mut self, purpose: Purpose, probability: Ppm) -> bool {
        match probability {
            0 => false,
            PPM.. => true,
            _ => self.range(purpose, 0, u64::from(PPM) - 1) < u64::from(probability),
        }
    }

    /// Samples a latency distribution. The result is in microseconds.
    #[inline]
    pub fn latency(&mut self, purpose: Purpose, latency: &Latency) -> u64 {
        if let Latency::Uniform(low, high) = latency {
            return self.range(purpose, *low, *high);
        }
        let sample = self.next_value(purpose, |stream| latency.sample(&mut || stream.next_u64()));
        if latency.allows(sample) { sample } else { self.out_of_range(sample) }
    }

    /// Returns an option in `0..options` for the protocol choice identified by `process` and `key`.
    pub fn option(&mut self, process: ProcessId, key: &'static str, options: u32) -> u32 {
        let position = self.scripted_choices.iter().position(|choice| choice.process == process && choice.key == key);
        if let Some(position) = position {
            return self.scripted_choices.remove(position).option.min(options.saturating_sub(1));
        }
        let drawn = self.range(Purpose::Protocol, 0, u64::from(options.max(1)) - 1);
        u32::try_from(drawn).unwrap_or(0)
    }

    /// Adds a scripted choice, which takes precedence in every mode.
    pub fn answer(&mut self, choice: ScriptedChoice) {
        self.scripted_choices.push(choice);
    }

    /// Replaces the streams with those of another seed.
    pub(crate) fn reseed(&mut self, seed: u64) {
        self.streams = Self::seeded(seed).streams;
    }

    /// Returns every draw so far, or `None` unless the chooser was created by [`Chooser::recording`].
    pub fn into_tape(self) -> Option<Rc<[u64]>> {
        match self.mode {
            Mode::Recording(values) => Some(values.into()),
            Mode::Seeded | Mode::Tape { .. } => None,
        }
    }

    /// Returns whether the tape held an out-of-range value, which means that it was recorded from a different run.
    pub fn diverged(&self) -> bool {
        matches!(self.mode, Mode::Tape { diverged: true, .. })
    }

    #[inline]
    fn next_value(&mut self, purpose: Purpose, draw: impl FnOnce(&mut Pcg32) -> u64) -> u64 {
        let stream = &mut self.streams[purpose as usize];
        match &mut self.mode {
            Mode::Seeded => draw(stream),
            Mode::Recording(values) => {
                let value = draw(stream);
                values.push(value);
                value
            }
            Mode::Tape { values, next, .. } => {
                let taken = values.get(*next).copied();
                *next += 1;
                taken.unwrap_or_else(|| draw(stream))
            }
        }
    }

    #[cold]
    fn out_of_range(&mut self, fallback: u64) -> u64 {
        if let Mode::Tape { diverged, .. } = &mut self.mode {
            *diverged = true;
        }
        fallback
    }
}

/// Returns an unbiased number in `0..bound`, using Lemire's multiply-and-reject method.
#[inline]
fn below(stream: &mut Pcg32, bound: u64) -> u64 {
    if let Ok(bound) = u32::try_from(bound) {
        let bound = bound.max(1);
        let threshold = bound.wrapping_neg() % bound;
        loop {
            let product = u64::from(stream.next_u32()) * u64::from(bound);
            let low = u32::try_from(product & u64::from(u32::MAX)).unwrap_or(0);
            if low >= threshold {
                return product >> 32;
            }
        }
    }
    // Ranges above 2^32 (71 minutes in microseconds) use plain scaling, whose bias is below 2^-32.
    multiply_high(stream.next_u64(), bound)
}

#[cfg(test)]
mod tests {
    use super::{Chooser, Purpose};
    use crate::PPM;

    #[test]
    fn streams_do_not_shift_each_other() {
        let mut alone = Chooser::seeded(3);
        let mut disturbed = Chooser::seeded(3);
        for _ in 0..100 {
            disturbed.range(Purpose::Network, 0, 99);
            assert_eq!(alone.range(Purpose::Timers, 0, 1_000_000), disturbed.range(Purpose::Timers, 0, 1_000_000));
        }
    }

    #[test]
    fn a_tape_replays_and_detects_divergence() {
        let mut recorder = Chooser::recording(5);
        let values: Vec<u64> = (0..50).map(|bound| recorder.range(Purpose::Timers, 0, bound)).collect();
        let tape = recorder.into_tape().expect("it was recording");
        let mut replay = Chooser::tape(99, tape.clone());
        assert!((0..50).map(|bound| replay.range(Purpose::Timers, 0, bound)).eq(values));
        assert!(!replay.diverged());
        let mut other = Chooser::tape(99, tape);
        (0..50).for_each(|_| {
            other.range(Purpose::Timers, 0, 0);
        });
        assert!(other.diverged());
    }

    #[test]
    fn chance_has_its_probability() {
        let mut chooser = Chooser::seeded(11);
        let hits = (0..100_000).filter(|_| chooser.chance(Purpose::Network, PPM / 50)).count();
        assert!((1_850..2_150).contains(&hits), "{hits} of 100000 at 2 %");
        assert!(!chooser.chance(Purpose::Network, 0));
        assert!(chooser.chance(Purpose::Network, PPM));
    }
}
