//! Checks transactions against the consistency models of the test.

use super::{CHECK_STEPS, Failure};
use crate::host::Config;
use crate::testing::history::Call;
use consistory_checks::{Budget, Case, Reason, Verdict};
use consistory_scene::Text;
use consistory_session::words::args::plain;

pub(super) fn check(config: &Config, case: Case<'_>, calls: &[&Call]) -> Option<Failure> {
    config.options.models.iter().find_map(|model| {
        let verdict = model.check(case, &mut Budget::new(CHECK_STEPS));
        let conflict: Vec<&Call> = match &verdict {
            Verdict::Valid { .. } | Verdict::Undecided { reason: Reason::Empty } => return None,
            Verdict::Undecided { .. } => return Some(Failure::undecided()),
            Verdict::Invalid { conflict } => conflict.iter().map(|index| calls[*index]).collect(),
        };
        let anomalies = model.anomalies(case, &verdict, &Budget::new(CHECK_STEPS));
        let name = anomalies.first().map_or(model.id(), |anomaly| anomaly.name());
        let last = conflict.iter().max_by_key(|call| call.end.as_ref().map(|end| end.step))?;
        let text = Text::key("program.txn.violated").with("model", plain(model.id()));
        Some(Failure::of_anomaly(config, name, text, &conflict, last))
    })
}
