//! Explains why a request has no result. The node may have been down, sent an error, sent a response that was late or
//! ignored, or sent nothing.

use super::{Failure, Focus};
use crate::host::{Content, Host, Unsuccessful, unsuccessful};
use crate::testing::Execution;
use crate::testing::explanation::in_line;
use crate::testing::figures::rounded;
use crate::testing::history::{Call, End};
use crate::testing::outages::crashes;
use consistory_kernel::{StepKind, StepRecord};
use consistory_scene::{Text, text};
use consistory_session::words::args::{nested, plain};
use std::collections::BTreeSet;

/// A request that has ended without a result.
struct Request<'a> {
    run: &'a Execution,
    call: &'a Call,
    end: &'a End,
    /// The step in which the request reached its node, or was lost because the node was down.
    arrival: &'a StepRecord,
}

/// Describes why `call`, which is one of `calls`, has no result. The failure's `cause_id` is the translation key of the
/// reason.
pub(super) fn unanswered(run: &Execution, calls: &[Call], call: &Call) -> Option<Failure> {
    let end = call.end.as_ref()?;
    let arrival = run.journal.step(call.arrival(&run.journal)?)?;
    // `message` is the evidence for the reason, such as an error or a late response.
    let (reason, message) = Request { run, call, end, arrival }.reason(calls);
    let cause_id = reason.key;
    let name = |id| plain(run.config.names().name(id));
    // Blame the node that sent `message`. If there is no message, blame the node that got the request.
    let node = message.map_or(arrival.actor, |message| message.node);
    let line = message.and_then(|message| message.line);
    let reason = reason.with("node", name(node)).with("line", in_line(line));
    let reason = reason.with("timeout", rounded(run.config.options.client_timeout));
    let (time, client, operation) = (rounded(call.invoked_at), name(call.client), plain(&call.op));
    let text = text!("program.unanswered", time, client, operation, node = name(arrival.actor), reason);
    let sent_at = message.map(|message| message.time);
    // Show the logs around `message`, if it was sent before the request ended. Otherwise show the logs around
    // the request's arrival.
    let focus_time = sent_at.filter(|time| *time <= end.time).unwrap_or(arrival.time);
    Some(Failure {
        at: Some((end.step, end.time)),
        line,
        cause_id: Some(cause_id),
        involved_call_times: vec![call.invoked_at],
        explaining_message_at: sent_at,
        focus: Some(Focus { node, time: focus_time, period: call.invoked_at..=end.time }),
        ..Failure::new(text)
    })
}

impl<'a> Request<'a> {
    /// Returns why the request has no result. If a node's message is the evidence, that message is returned too.
    fn reason(&self, calls: &[Call]) -> (Text, Option<&'a Unsuccessful>) {
        if self.arrival.kind == StepKind::Lose {
            return (Text::key("program.unanswered.down"), None);
        }
        let response =
            self.unsuccessful_messages().find(|message| message.in_reply_to == Some(self.call.id().serial.into()));
        // `end.from` is the node that responded. After a timeout, it is the client itself.
        let has_timed_out = self.end.from == self.call.client;
        // Look for a response with a wrong `in_reply_to` first. Suppose that a program's `in_reply_to` is always one
        // too low. Its response to request 6 then has `in_reply_to` 5, and would be mistaken for a late response to
        // request 5.
        let message = if has_timed_out { self.misnumbered(calls).or(response) } else { response };
        if let Some(message) = message {
            return (self.describe(message), Some(message));
        }
        let mut crashes = crashes(&self.run.applied, self.arrival.actor);
        if let Some(time) = crashes.find(|time| (self.arrival.time..=self.end.time).contains(time)) {
            return (text!("program.unanswered.crashed", time = rounded(time)), None);
        }
        // A stray message is one that has no `in_reply_to` at all.
        let stray =
            self.unsuccessful_messages().find(|message| message.time <= self.end.time && message.in_reply_to.is_none());
        (stray.map_or_else(|| Text::key("program.unanswered.silent"), |message| self.describe(message)), stray)
    }

    /// Returns the errors and ignored messages that were sent to the client after its request had arrived.
    fn unsuccessful_messages(&self) -> impl Iterator<Item = &'a Unsuccessful> {
        unsuccessful(self.run.world.typed::<Host>())
            .filter(|message| message.client == self.call.client && message.time >= self.arrival.time)
    }

    /// Returns a message that looks like the response but has a wrong or missing `in_reply_to`. A late response to one
    /// of the client's earlier requests does not count.
    fn misnumbered(&self, calls: &[Call]) -> Option<&'a Unsuccessful> {
        let earlier = calls.iter().filter(|call| call.client == self.call.client && call.id() < self.call.id());
        let unanswered_ids: BTreeSet<u64> =
            earlier.filter(|call| call.result().is_none()).map(|call| call.id().serial.into()).collect();
        self.unsuccessful_messages().take_while(|message| message.time <= self.end.time).find(|message| {
            let Content::Ignored { name, .. } = &message.content else { return false };
            let is_response = &**name == "error" || name.strip_suffix("_ok") == Some(self.call.op.name());
            let answers_earlier_request = message.in_reply_to.is_some_and(|id| unanswered_ids.contains(&id));
            is_response && !answers_earlier_request
        })
    }

    fn describe(&self, message: &Unsuccessful) -> Text {
        let serial = self.call.id().serial;
        let output = match &message.content {
            Content::Error { code, text } => return describe_error(code.as_deref(), text.as_deref()),
            Content::Ignored { output, .. } => output,
        };
        let text = match message.in_reply_to {
            None => Text::key("program.unanswered.stray"),
            Some(id) if id == u64::from(serial) => {
                text!("program.unanswered.late", delay = rounded(message.time - self.call.invoked_at))
            }
            Some(id) => text!("program.unanswered.misnumbered", id = plain(id), expected = plain(serial)),
        };
        text.with("output", plain(output))
    }
}

fn describe_error(code: Option<&str>, text: Option<&str>) -> Text {
    let code = code.map(|code| text!("program.unanswered.code", code = plain(code)));
    let error = text.map(|text| text!("program.unanswered.error", text = plain(text)));
    let code = code.unwrap_or(Text::key("program.unanswered.no-code"));
    error.unwrap_or(Text::key("program.unanswered.no-text")).with("error", nested(code))
}
