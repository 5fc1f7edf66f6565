//! Decides what a card says about its node's status and faults, for the page and for pictures.

use crate::{Arg, Card, Health, Text, text};
use consistory_kernel::ProcessStatus;

/// One fault of a node that is running.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultLabel {
    /// The word key of the sentence that explains this kind of fault.
    pub explanation: &'static str,
    /// Its short label.
    pub text: Text,
}

impl Card {
    /// Returns the node's role, or its status if it is not running.
    pub fn shown_role(&self) -> Text {
        match self.status {
            ProcessStatus::Up => self.role.clone(),
            ProcessStatus::Crashed => Text::key("stage.crashed"),
            ProcessStatus::Paused => Text::key("stage.paused"),
            ProcessStatus::Absent => Text::key("kernel.status.absent"),
        }
    }
}

impl Health {
    /// Returns a label for each fault.
    pub fn labels(self) -> Vec<FaultLabel> {
        let timed = |explanation, key, time| {
            (time > 0).then(|| FaultLabel { explanation, text: text!(key, time = Arg::Time(time)) })
        };
        let drift = || text!("stage.drift", rate = percentage(self.skew_ppm));
        let jump = if self.jumped < 0 { "stage.set-back" } else { "stage.set-forward" };
        let labels = [
            (self.skew_ppm != 0).then(|| FaultLabel { explanation: "stage.skewed", text: drift() }),
            timed("stage.jumped", jump, self.jumped.unsigned_abs()),
            timed("stage.slow", "stage.slow-by", self.slow),
            timed("stage.slow-disk", "stage.slow-disk-by", self.slow_disk),
        ];
        labels.into_iter().flatten().collect()
    }
}

/// Formats parts per million as a signed percentage.
fn percentage(ppm: i32) -> String {
    let (sign, ppm) = (if ppm < 0 { '−' } else { '+' }, ppm.unsigned_abs());
    let (percent, rest) = (ppm / 10_000, ppm % 10_000);
    if rest == 0 { format!("{sign}{percent}%") } else { format!("{sign}{percent}.{rest:04}%") }
}
