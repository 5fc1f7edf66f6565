//! Runs a scenario over a range of seeds and pools its metrics.

use crate::Pool;
use consistory_session::views::metrics::measure;
use consistory_session::{Overrides, SessionError, Source, open_run};

/// The values of the requested metrics in one run, in request order.
#[derive(Clone, Debug, PartialEq)]
pub struct Sample {
    /// The seed.
    pub seed: u64,
    /// The values of each metric; empty if it is undefined in this run.
    pub values: Vec<Vec<f64>>,
}

/// The pooled metrics of many runs.
#[derive(Clone, Debug, PartialEq)]
pub struct Sweep {
    /// The number of runs.
    pub runs: u64,
    /// The metrics with their values.
    pub pools: Vec<(String, Pool)>,
}

impl Sweep {
    /// Creates an empty sweep of the given metrics.
    pub fn new(metrics: &[String]) -> Self {
        Self { runs: 0, pools: metrics.iter().map(|name| (name.clone(), Pool::default())).collect() }
    }

    /// Adds the sample of one run.
    pub fn add(&mut self, sample: &Sample) {
        self.runs += 1;
        for ((_, pool), values) in self.pools.iter_mut().zip(&sample.values) {
            pool.add(values);
        }
    }
}

/// Runs a scenario with the given seed and measures it.
pub fn sample(
    source: Source<'_>,
    overrides: &Overrides,
    seed: u64,
    metrics: &[String],
) -> Result<Sample, SessionError> {
    let mut overrides = overrides.clone();
    overrides.settings.push(("seed".to_owned(), seed.to_string()));
    let measured = measure(open_run(source, &overrides)?.session.timeline());
    let values = |name: &String| {
        let found = measured.iter().find(|measured| measured.name == name);
        found.map(|measured| measured.values.clone()).unwrap_or_default()
    };
    Ok(Sample { seed, values: metrics.iter().map(values).collect() })
}

/// Returns the names of the metrics that are available for a scenario.
pub fn metric_names(source: Source<'_>, overrides: &Overrides) -> Result<Vec<&'static str>, SessionError> {
    let measured = measure(open_run(source, overrides)?.session.timeline());
    Ok(measured.into_iter().map(|measured| measured.name).collect())
}
