//! Records the errors and invalid responses that nodes send to clients, so that a report can say why a request has
//! failed.

use crate::contract::{Message, abridged};
use consistory_kernel::{ProcessId, Time};
use std::rc::Rc;

/// The number of characters that are kept of a message, or of an error's text.
const QUOTE_MAX: usize = 300;

/// A response that did not help its client: an error, or an invalid message that the client has ignored.
#[derive(Hash)]
pub(crate) struct Unsuccessful {
    pub(crate) time: Time,
    pub(crate) node: ProcessId,
    pub(crate) client: ProcessId,
    pub(crate) in_reply_to: Option<u64>,
    /// The line of the script that sent the message.
    pub(crate) line: Option<u32>,
    pub(crate) content: Content,
}

#[derive(Hash)]
pub(crate) enum Content {
    /// The fields of an error, as JSON.
    Error { code: Option<String>, text: Option<String> },
    /// The `type` of an ignored message, and its beginning.
    Ignored { name: Rc<str>, output: String },
}

impl Content {
    pub(super) fn error(message: &Message) -> Self {
        let fields = message.fields();
        let code = fields.get("code").map(|json| abridged(json.get(), QUOTE_MAX));
        // The text is parsed and written again, because many libraries escape all non-ASCII characters, which makes
        // languages such as Chinese unreadable.
        let text = fields.get("text").and_then(|json| serde_json::from_str::<serde_json::Value>(json.get()).ok());
        Self::Error { code, text: text.map(|text| abridged_middle(&text.to_string())) }
    }

    pub(super) fn ignored(message: &Message) -> Self {
        Self::Ignored { name: message.name.clone(), output: abridged(&message.text, QUOTE_MAX) }
    }
}

/// Cuts the middle out of a long text. Both ends are kept, because some programming languages name the exception
/// before the stack trace and others after it.
fn abridged_middle(text: &str) -> String {
    // A short text is all tail: `tail_start` is then 0.
    let (tail_start, _) = text.char_indices().nth_back(QUOTE_MAX / 2).unwrap_or_default();
    abridged(&text[..tail_start], QUOTE_MAX / 2) + &text[tail_start..]
}
