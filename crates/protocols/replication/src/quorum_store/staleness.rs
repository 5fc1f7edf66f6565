//! The probability of a stale read: measured in the run, and as predicted by Bailis et al. 2012.

use super::{Config, Fanout, QuorumStore, ring};
use consistory_kernel::{Chooser, Latency, MS, Map, Purpose, Time, World};
use consistory_protocol_api::blocks::why::number;
use consistory_protocol_api::internal::axes;
use consistory_protocol_api::internal::memo::Memo;
use consistory_scene::diagram::{Chart, Stroke};
use consistory_scene::{Arg, Field, Widget, text};

/// The number of Monte Carlo trials, each a write and a read.
const TRIALS: u64 = 2_000;
/// The minimum number of reads for a point on the chart.
const READS_MIN: u64 = 10;
/// The width of the first age bucket, in microseconds. It doubles `DOUBLINGS` times along the chart.
const FIRST_BUCKET_WIDTH: Time = 125;
const DOUBLINGS: u64 = 14;

/// The paper's fitted latency distributions: one for write requests, and one for the other three messages.
const FITS: [(&str, [&str; 2]); 3] = [
    ("quorum-store.says.ssd", [SSD, SSD]),
    ("quorum-store.says.disk", ["0.38*pareto:1.05ms,1.51+0.62*exp:5.464ms", SSD]),
    (
        "quorum-store.says.yammer",
        ["0.939*pareto:3ms,3.35+0.061*exp:357.143ms", "0.982*pareto:1.5ms,3.8+0.018*exp:46.083ms"],
    ),
];
const SSD: &str = "0.9122*pareto:0.235ms,10+0.0878*exp:0.602ms";

/// A histogram of reads by the time since their key's last acknowledged write. Reset when the parameters change.
#[derive(Clone, Debug, Default)]
pub(super) struct AgeHistogram {
    config: Option<Config>,
    /// For each bucket: the number of reads, the number of stale reads, and the sum of their ages.
    reads: Map<u32, [u64; 3]>,
}

impl AgeHistogram {
    pub(super) fn count(&mut self, config: &Config, age: Time, is_stale: bool) {
        if self.config.as_ref() != Some(config) {
            *self = Self { config: Some(config.clone()), reads: Map::new() };
        }
        let [reads, stale, ages] = self.reads.entry((age / FIRST_BUCKET_WIDTH + 1).ilog2()).or_default();
        *reads += 1;
        *stale += u64::from(is_stale);
        *ages += age;
    }
}

/// The predicted curves, by parameters and network latency.
pub(super) type Predictions = Memo<(Config, Latency), Vec<(Time, u64)>>;

/// Returns ages, each with the predicted probability of a stale read in thousandths.
fn predicted_curve(config: &Config, network: &Latency, copies: usize) -> Vec<(Time, u64)> {
    let trials = predicted(config, network, copies, TRIALS);
    let chance = |age: Time| 1_000 * trials.iter().filter(|until| age < **until).count() as u64 / TRIALS;
    let ages = (0..=DOUBLINGS).map(|power| (FIRST_BUCKET_WIDTH << power) - FIRST_BUCKET_WIDTH);
    ages.map(|age| (age, chance(age))).collect()
}

/// Simulates the WARS model with the paper's Monte Carlo method and a fixed seed. Returns, for each trial, how long
/// after the acknowledgement a read would still be stale.
fn predicted(config: &Config, network: &Latency, copies: usize, trials: u64) -> Vec<Time> {
    let mut chooser = Chooser::seeded(1);
    let ways = [&config.write_latency, &config.ack_latency, &config.request_latency, &config.response_latency];
    let trial = |_| {
        let times: Vec<[Time; 4]> = (0..copies)
            .map(|_| ways.map(|way| chooser.latency(Purpose::Network, way.as_ref().unwrap_or(network))))
            .collect();
        let first = |quorum: u32, way: usize| {
            let mut order: Vec<(Time, usize)> =
                times.iter().map(|latencies| latencies[way] + latencies[way + 1]).zip(0..).collect();
            order.sort_unstable();
            order.into_iter().take(quorum as usize)
        };
        let acknowledged = first(config.write_quorum, 0).next_back().map_or(0, |(time, _)| time);
        let stale_for = |(_, copy): (Time, usize)| times[copy][0].saturating_sub(acknowledged + times[copy][2]);
        first(config.read_quorum, 2).map(stale_for).min().unwrap_or(0)
    };
    (0..trials).map(trial).collect()
}

/// Returns the staleness chart and the published distributions to try, or the k-staleness table if coordinators contact
/// only a quorum. Returns nothing if R + W > N.
pub(super) fn widgets(world: &World<QuorumStore>) -> Vec<Widget> {
    let config = world.config();
    let copies = ring::owner_count(world.config().replicas, world.node_count());
    if (config.read_quorum + config.write_quorum) as usize > copies {
        return Vec::new();
    }
    if config.asks != Fanout::All {
        return vec![behind(world, copies as u64)];
    }
    let offer = |(name, [write, other]): (_, [&str; 2])| {
        let others = format!("ack_latency={other} request_latency={other} response_latency={other}");
        (name, format!("set write_latency={write} {others}"))
    };
    vec![chart(world, copies).into_widget(), Widget::Offers(FITS.map(offer).into())]
}

fn chart(world: &World<QuorumStore>, copies: usize) -> Chart {
    /// The number of positions on the logarithmic axis.
    const SIDE: u64 = 1_000;
    let config = world.config();
    let network = &world.network().latency;
    let theory =
        world.monitor().predictions.get((config.clone(), network.clone()), || predicted_curve(config, network, copies));
    let ages = &world.monitor().ages.0;
    let counted = || ages.reads.values().filter(|_| ages.config.as_ref() == Some(world.config()));
    let measured: Vec<_> = counted()
        .filter(|[reads, ..]| *reads >= READS_MIN)
        .map(|[reads, stale, ages]| (ages / reads, 1_000 * stale / reads))
        .collect();
    let top = theory.iter().chain(&measured).map(|(_, permille)| *permille).fold(1, u64::max).next_multiple_of(20);
    let across = |age: Time| {
        let power = (age / FIRST_BUCKET_WIDTH + 1).ilog2();
        ((SIDE * u64::from(power) + SIDE * (age + FIRST_BUCKET_WIDTH) / (FIRST_BUCKET_WIDTH << power) - SIDE)
            / DOUBLINGS)
            .min(SIDE)
    };
    let at = |&(age, permille): &(Time, u64)| (across(age), permille);
    let [reads, stale] = [0, 1].map(|index| number(counted().map(|counts| counts[index]).sum::<u64>()));
    let title = text!("quorum-store.says.chart", reads, stale);
    let mut chart =
        Chart::new("chart", title.with("chance", percent(theory[0].1)), (SIDE, top), [axes::count, axes::share]);
    chart.label_columns([0, 1, 10, 100, 1_000].map(|age: u64| (across(age * MS), axes::count(age))));
    chart.line(axes::theory(), theory.iter().map(at));
    chart.line(Stroke::thick(axes::MEASURED), measured.iter().map(at));
    for point in &measured {
        chart.dot(axes::MEASURED, at(point));
    }
    chart
}

/// Compares the measured k-staleness with the predicted (C(N−W, R) / C(N, R))^k.
fn behind(world: &World<QuorumStore>, copies: u64) -> Widget {
    let ways = |among: u64| (0..world.config().read_quorum).map(|taken| among - u64::from(taken)).product::<u64>();
    let missing = ways(copies - u64::from(world.config().write_quorum));
    let all = ways(copies);
    let from =
        |versions: u32| world.monitor().behind.iter().skip(versions as usize).copied().map(u64::from).sum::<u64>();
    let row = |versions| {
        let measured = percent(1_000 * from(versions) / from(0).max(1));
        let theory = percent(1_000 * missing.pow(versions) / all.pow(versions));
        let name = text!("quorum-store.says.behind", count = number(versions));
        Field { name, value: text!("quorum-store.says.against", measured, theory) }
    };
    Widget::Figures((1..=3).map(row).collect())
}

fn percent(permille: u64) -> Arg {
    Arg::Plain(format!("{}.{}%", permille / 10, permille % 10))
}

#[cfg(test)]
mod tests {
    use super::*;
    use consistory_protocol_api::notation::parse_latency;

    /// Compares with the paper's figures: fresh reads per thousand, a given number of milliseconds after the write.
    #[test]
    fn the_prediction_matches_the_paper() {
        for (fit, age, published, near) in
            [(0, 0, 974, 3), (0, 5, 999, 1), (1, 0, 439, 8), (1, 10, 925, 5), (2, 0, 893, 8), (2, 1_364, 999, 1)]
        {
            let [write, other] = FITS[fit].1.map(parse_latency);
            let config = Config {
                read_quorum: 1,
                write_quorum: 1,
                write_latency: write,
                ..<QuorumStore as consistory_protocol_api::Spec>::defaults().config
            };
            let trials = predicted(&config, &other.expect("a distribution"), 3, 100_000);
            let fresh = trials.iter().filter(|until| age * MS >= **until).count() / 100;
            assert!(fresh.abs_diff(published) <= near, "fit {fit} after {age} ms: {fresh}");
        }
    }
}
