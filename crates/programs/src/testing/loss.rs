//! [`Loss`]: the lost message behind a final read that lacks an update. The read's own code is rarely at fault.

use super::Failure;
use super::figures::rounded;
use crate::contract::Message;
use crate::host::Inspection;
use consistory_kernel::{Body, MessageId, StepId, StepKind};
use consistory_scene::Text;
use consistory_session::words::args::{nested, plain};
use std::collections::BTreeSet;

/// A lost message, after which its receiver never heard from its sender again.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Loss {
    /// The step that lost it.
    pub step: StepId,
    /// What was lost, when, and which line had sent it.
    pub text: Text,
}

impl Inspection<'_> {
    /// Returns the last such message to the node whose final read has failed. The cursor must not be before `failure`.
    pub fn loss(&self, failure: &Failure) -> Option<Loss> {
        let timeline = self.0.timeline();
        let step = self.last_loss(failure)?;
        let record = timeline.record(step)?;
        let world = timeline.world_after(record.cause)?;
        let flight = world.flights().find(|flight| flight.id == MessageId(record.item))?;
        let Body::Peer { message, .. } = &flight.body else { return None };
        let message = message.get::<Message>();
        let names = self.world().config().names();
        let line = message.line.map(|line| Text::key("program.loss.line").with("line", plain(line)));
        let text = Text::key("program.loss")
            .with("time", rounded(record.time))
            .with("type", plain(message.short_name()))
            .with("line", line.map_or(plain(""), nested))
            .with("from", plain(names.name(record.peer)))
            .with("to", plain(names.name(record.actor)));
        Some(Loss { step, text })
    }

    fn last_loss(&self, failure: &Failure) -> Option<StepId> {
        let timeline = self.0.timeline();
        let since = failure.missing_since?;
        let (received, _) = failure.at?;
        let response = timeline.record(received)?;
        let mut heard = BTreeSet::new();
        for step in (0..response.cause.0).rev().map(StepId) {
            let record = timeline.record(step)?;
            if record.actor != response.peer || record.detail == Body::CLIENT_KIND {
                continue;
            }
            if record.kind == StepKind::Deliver {
                heard.insert(record.peer);
            }
            let is_final_loss = record.kind == StepKind::Lose && !heard.contains(&record.peer);
            if is_final_loss && timeline.record(record.cause)?.time >= since {
                return Some(step);
            }
        }
        None
    }
}
