//! Runs a scenario with one seed of a sweep, and measures its metrics.
//!
//! The command and the laboratory both run their sweeps through this module. They choose the order of the runs, the
//! threads or workers that execute them, and how many values to keep.

use crate::Indicator;
use consistory_protocol_api::Recording;
use consistory_session::views::halt::Halt;
use consistory_session::views::metrics::measure_loaded;
use consistory_session::{LiveRun, Opened, Overrides, SessionError, Source, open_run};

/// The values of the requested metrics in one run, in request order.
#[derive(Clone, Debug, PartialEq)]
pub struct Sample {
    /// The seed.
    pub seed: u64,
    /// The values of each metric; empty if it is undefined in this run.
    pub values: Vec<Vec<f64>>,
}

impl Sample {
    /// Returns whether the metric with this index is defined in the run, and none of its values exceeds `bound`.
    pub fn is_at_most(&self, metric: usize, bound: f64) -> bool {
        self.values.get(metric).is_some_and(|values| !values.is_empty() && values.iter().all(|value| *value <= bound))
    }
}

/// The result of one run of a sweep.
#[derive(Clone, Debug, PartialEq)]
pub struct SeedOutcome {
    /// Its metrics. A halted run has no values, because they would cover only a part of the scenario.
    pub sample: Sample,
    /// The limit that stopped it, if any.
    pub halt: Option<Halt>,
    /// The line of the first expectation that it did not meet or did not reach. `None` for a halted run.
    pub unmet_line: Option<u32>,
    /// The number of a link's actions that did not apply with this seed.
    pub skipped_actions: usize,
    /// Its estimated memory, in bytes.
    pub memory: u64,
}

/// Runs a scenario with the given seed, and returns its metrics and how it ended.
///
/// # Errors
/// If the scenario or an override is invalid.
pub fn run_seed(
    source: Source<'_>,
    overrides: &Overrides,
    seed: u64,
    metrics: &[String],
) -> Result<SeedOutcome, SessionError> {
    let run = open_seed(source, overrides, seed)?.session;
    // The cursor may be at the start, so `skipped` would not find them.
    let skipped_actions = run.timeline().attempts().iter().filter(|attempt| attempt.is_skipped).count();
    let memory = run.timeline().tip().memory();
    if let Some(halt) = Halt::of(run.timeline()) {
        let sample = Sample { seed, values: vec![Vec::new(); metrics.len()] };
        return Ok(SeedOutcome { sample, halt: Some(halt), unmet_line: None, skipped_actions, memory });
    }
    let expectations = run.expectations();
    let unmet_line = expectations.unmet.iter().find_map(|unmet| unmet.line).or(expectations.unreached.first().copied());
    Ok(SeedOutcome { sample: select(seed, run.timeline(), metrics), halt: None, unmet_line, skipped_actions, memory })
}

/// Opens the run that [`run_seed`] measures.
///
/// # Errors
/// If the scenario or an override is invalid.
pub(crate) fn open_seed(source: Source<'_>, overrides: &Overrides, seed: u64) -> Result<Opened<LiveRun>, SessionError> {
    let mut overrides = overrides.clone();
    overrides.settings.push(("seed".to_owned(), seed.to_string()));
    open_run(source, &overrides)
}

pub(crate) fn select(seed: u64, timeline: &Recording, metrics: &[String]) -> Sample {
    let measured = measure_loaded(timeline).unwrap_or_default();
    let values = |name: &String| {
        if let Some(found) = measured.iter().find(|measured| measured.name == name) {
            return found.values.clone();
        }
        let is_set = Indicator::parse(name).and_then(|indicator| indicator.evaluate(timeline));
        Vec::from_iter(is_set.map(f64::from))
    };
    Sample { seed, values: metrics.iter().map(values).collect() }
}

#[cfg(test)]
mod tests {
    use super::run_seed;
    use consistory_session::{Overrides, Source};

    #[test]
    fn a_halted_run_has_no_values() {
        // The messages in flight reach their limit while the write is pending.
        let source = Source::Text(
            "protocol raft\nset nodes=9 heartbeat=1ms election_timeout=1ms..2ms latency=const:60s client_give_up=60s\n\
             client c1 write x 1\nrun 20s\n",
        );
        let metrics = ["unavailable_ms".to_owned()];
        let outcome = run_seed(source, &Overrides::default(), 1, &metrics).expect("a valid scenario");
        assert!(outcome.sample.values[0].is_empty());
        assert!(outcome.halt.is_some());
    }
}
