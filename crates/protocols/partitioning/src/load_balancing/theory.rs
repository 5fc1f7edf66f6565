//! The supermarket model in the limit of many servers: a fraction λ^((dⁱ − 1)/(d − 1)) of them has at least i requests.

use super::{Config, LoadBalancing, Policy};
use consistory_kernel::{Latency, MS, PPM, Time, World};
use consistory_protocol_api::blocks::numbers::{round_to_u64, to_f64};

/// Returns the mean of a distribution. The kernel truncates heavy tails at one hour.
pub(super) fn mean(distribution: &Latency) -> Time {
    match distribution {
        Latency::Constant(time) | Latency::Exponential(time) => *time,
        Latency::Uniform(low, high) => low.midpoint(*high),
        Latency::Pareto { scale, shape_milli } => {
            let reach = libm::log(to_f64(3_600_000 * MS) / to_f64(*scale).max(1.0)).max(0.0);
            let flat = 1.0 - f64::from(*shape_milli) / 1_000.0;
            let tail = if *shape_milli == 1_000 { reach } else { (libm::exp(flat * reach) - 1.0) / flat };
            round_to_u64(to_f64(*scale) * (1.0 + tail))
        }
        Latency::Mixture(parts) => {
            parts.iter().map(|(weight, part)| u64::from(*weight) * mean(part)).sum::<u64>() / u64::from(PPM)
        }
    }
}

/// Returns, for each i, the probability that a request finds at least i others ahead of it. Returns `None` if the model
/// does not apply to these parameters.
fn queue_tail(config: &Config) -> Option<impl Iterator<Item = f64>> {
    let choices = match config.policy {
        Policy::Random => 1,
        Policy::Choices if config.stale == 0 => config.choices,
        _ => return None,
    };
    let fits = matches!(config.service(), Latency::Exponential(_))
        && (config.capacity, config.queue, config.timeout, config.hedge) == (1, 0, 0, 0)
        && config.utilisation <= 990_000;
    let load = f64::from(config.utilisation) / f64::from(PPM);
    let next = move |last: &f64| Some(libm::exp(f64::from(choices) * libm::log(load * last)));
    fits.then(|| core::iter::successors(Some(1.0), next).take_while(|share| *share > 1e-7))
}

/// Returns the mean latency of a request's four network hops.
fn network_time(world: &World<LoadBalancing>) -> Time {
    4 * mean(&world.network().latency)
}

/// Returns the expected response time.
pub(super) fn expected(world: &World<LoadBalancing>) -> Option<Time> {
    Some(network_time(world) + round_to_u64(queue_tail(world.config())?.sum::<f64>() * to_f64(world.config().mean())))
}

/// Returns the fraction of requests that complete within `time`, in thousandths.
pub(super) fn response_time_cdf(world: &World<LoadBalancing>, time: Time) -> Option<u64> {
    let services = to_f64(time.saturating_sub(network_time(world))) / to_f64(world.config().mean());
    let (mut poisson, mut late) = (libm::exp(-services), 0.0);
    for (count, share) in (1..).zip(queue_tail(world.config())?) {
        late += poisson * share;
        poisson *= services / f64::from(count);
    }
    Some(round_to_u64(1_000.0 * (1.0 - late)))
}
