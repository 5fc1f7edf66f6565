//! Latency distributions, with integer parameters and samples.

use crate::{PPM, Ppm, Time};
use std::rc::Rc;

/// A distribution of one-way message latency, in microseconds.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Latency {
    /// A fixed value.
    Constant(Time),
    /// Uniform over the inclusive range.
    Uniform(Time, Time),
    /// Exponential with the given mean.
    Exponential(Time),
    /// Pareto.
    Pareto {
        /// The minimum value.
        scale: Time,
        /// The shape α, in thousandths.
        shape_milli: u32,
    },
    /// A weighted mixture of distributions. The weights sum to [`PPM`].
    Mixture(Rc<[(Ppm, Latency)]>),
}

/// Samples of heavy-tailed distributions are capped at one hour.
const SAMPLE_MAX: f64 = 3_600_000_000.0;
const SAMPLE_MAX_TIME: Time = 3_600_000_000;

impl Latency {
    /// The maximum duration in a distribution's parameters: one day of virtual time.
    pub const MAX: Time = 86_400_000_000;

    /// Returns whether the parameters are valid: no duration exceeds [`Latency::MAX`], ranges are ordered, Pareto
    /// shapes are from 0.001 to 1000, and mixture weights sum to [`PPM`].
    pub fn is_valid(&self) -> bool {
        match self {
            Self::Constant(time) | Self::Exponential(time) => *time <= Self::MAX,
            Self::Uniform(low, high) => low <= high && *high <= Self::MAX,
            Self::Pareto { scale, shape_milli } => (1..=1_000_000).contains(shape_milli) && *scale <= Self::MAX,
            Self::Mixture(parts) => {
                let total: u64 = parts.iter().map(|(weight, _)| u64::from(*weight)).sum();
                total == u64::from(PPM) && parts.iter().all(|(_, part)| part.is_valid())
            }
        }
    }

    /// Returns the greatest sample, if the distribution is bounded.
    pub(crate) fn upper_bound(&self) -> Option<Time> {
        match self {
            Self::Constant(high) | Self::Uniform(_, high) => Some(*high),
            Self::Exponential(_) | Self::Pareto { .. } => None,
            Self::Mixture(parts) => parts.iter().try_fold(0, |bound, (_, part)| Some(part.upper_bound()?.max(bound))),
        }
    }

    /// Returns whether the distribution can produce `sample`. Always `true` for a mixture.
    pub(crate) fn allows(&self, sample: Time) -> bool {
        match self {
            Self::Constant(time) => sample == *time,
            Self::Uniform(low, high) => (*low..=*high).contains(&sample),
            Self::Pareto { scale, .. } => sample >= *scale || sample == SAMPLE_MAX_TIME,
            Self::Exponential(_) => sample <= SAMPLE_MAX_TIME,
            Self::Mixture(_) => true,
        }
    }

    /// Draws a sample. `random` returns uniformly distributed 64-bit numbers; a mixture uses an extra one.
    pub(crate) fn sample(&self, random: &mut dyn FnMut() -> u64) -> Time {
        match self {
            Self::Constant(time) => *time,
            Self::Uniform(low, high) => low + multiply_high(random(), high.saturating_sub(*low) + 1),
            Self::Exponential(mean) => exponential(*mean, random()),
            Self::Pareto { scale, shape_milli } => pareto(*scale, *shape_milli, random()),
            Self::Mixture(parts) => {
                let mut left = multiply_high(random(), u64::from(PPM));
                for (weight, part) in parts.iter() {
                    if left < u64::from(*weight) {
                        return part.sample(random);
                    }
                    left -= u64::from(*weight);
                }
                parts.last().map_or(0, |(_, part)| part.sample(random))
            }
        }
    }
}

/// Scales a uniform 64-bit number to `0..bound` by taking the high half of their product.
#[inline]
pub(crate) fn multiply_high(uniform: u64, bound: u64) -> u64 {
    let product = u128::from(uniform) * u128::from(bound);
    u64::try_from(product >> 64).unwrap_or(u64::MAX)
}

#[expect(
    clippy::float_arithmetic,
    clippy::cast_precision_loss,
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "IEEE operations and libm's logarithm give the same bits on every target; the result is an integer again"
)]
mod tails {
    use super::SAMPLE_MAX;
    use crate::Time;

    /// Converts to a uniform number in (0, 1] with 53 bits of precision.
    fn unit(uniform: u64) -> f64 {
        ((uniform >> 11) + 1) as f64 / 9_007_199_254_740_992.0
    }

    pub(super) fn exponential(mean: Time, uniform: u64) -> Time {
        (-(mean as f64) * libm::log(unit(uniform)) + 0.5).min(SAMPLE_MAX) as Time
    }

    pub(super) fn pareto(scale: Time, shape_milli: u32, uniform: u64) -> Time {
        let exponent = -libm::log(unit(uniform)) * 1000.0 / f64::from(shape_milli.max(1));
        (scale as f64 * libm::exp(exponent) + 0.5).min(SAMPLE_MAX) as Time
    }
}
use tails::{exponential, pareto};

#[cfg(test)]
mod tests {
    use super::Latency;
    use crate::{Chooser, Purpose};

    fn mean(latency: &Latency) -> u64 {
        let mut chooser = Chooser::seeded(7);
        let total: u64 = (0..20_000).map(|_| chooser.latency(Purpose::Network, latency)).sum();
        total / 20_000
    }

    #[test]
    fn means_are_those_of_the_distributions() {
        assert_eq!(mean(&Latency::Constant(10)), 10);
        assert!((14_900..15_100).contains(&mean(&Latency::Uniform(10_000, 20_000))));
        assert!((9_800..10_200).contains(&mean(&Latency::Exponential(10_000))));
        // Pareto with shape 3: mean = scale * 3 / 2.
        assert!((14_700..15_300).contains(&mean(&Latency::Pareto { scale: 10_000, shape_milli: 3_000 })));
        let mixture = Latency::Mixture([(250_000, Latency::Constant(0)), (750_000, Latency::Constant(1_000))].into());
        assert!((730..770).contains(&mean(&mixture)));
    }

    #[test]
    fn a_uniform_range_includes_both_ends() {
        let mut chooser = Chooser::seeded(1);
        let mut seen = [false; 3];
        for _ in 0..100 {
            let value = chooser.latency(Purpose::Network, &Latency::Uniform(5, 7));
            seen[usize::try_from(value - 5).expect("in range")] = true;
        }
        assert_eq!(seen, [true; 3]);
    }
}
