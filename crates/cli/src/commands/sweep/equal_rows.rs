//! Says why the values of a varied parameter give the same results.

use super::Plan;
use consistory_lab::{EqualRows, Sample, SweptMetric};
use consistory_protocol_api::notation::duration_text;
use std::hash::{DefaultHasher, Hash, Hasher};

/// For each point and metric, a hash of the seeds and their values, or `None` while there is no value.
pub(super) struct Digests(Vec<Vec<Option<DefaultHasher>>>);

impl Digests {
    pub(super) fn new(plan: &Plan<'_>) -> Self {
        Self(vec![vec![None; plan.metrics.len()]; plan.points.len()])
    }

    pub(super) fn add(&mut self, point: usize, sample: &Sample) {
        for (digest, values) in self.0[point].iter_mut().zip(&sample.values) {
            for value in values {
                (sample.seed, value.to_bits()).hash(digest.get_or_insert_default());
            }
        }
    }

    pub(super) fn notes(&self, plan: &Plan<'_>) -> Vec<String> {
        let mut notes = Vec::new();
        for (index, metric) in plan.metrics.iter().enumerate() {
            let Plan { arguments, loaded, grid, overrides, .. } = plan;
            let swept =
                SweptMetric { source: loaded.source(), grid, points: overrides, seed: arguments.seeds.first, metric };
            let digest = |point: usize| self.0[point][index].as_ref().map(Hasher::finish);
            for (axis, reason) in swept.equal_rows(|one, other| digest(one).is_some() && digest(one) == digest(other)) {
                let reason = match reason {
                    EqualRows::ForcedTimeout(time) => format!(
                        " only because the scenario forces a timeout at {}. Use one that does not",
                        duration_text(time)
                    ),
                    EqualRows::ChangedSetting(time) => format!(
                        " only because the scenario changes settings itself, from {} on. Use one that does not",
                        duration_text(time)
                    ),
                    EqualRows::NoEffect => {
                        " with each seed. It may matter in a longer run, or with other requests and faults".to_owned()
                    }
                };
                notes.push(format!("Different values of {} give the same {metric}{reason}.", grid.axes()[axis].name()));
            }
        }
        notes
    }
}
