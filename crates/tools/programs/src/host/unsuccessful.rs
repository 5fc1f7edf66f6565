//! Records the errors and invalid responses that nodes send to clients, so that a report can say why a request has
//! failed.

use crate::contract::Message;
use consistory_kernel::{ProcessId, Time};
use consistory_protocol_api::blocks::labels::shortened;
use std::rc::Rc;

/// A quoted message or error text is shortened to about this many characters.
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
    /// A message that the client has ignored. `name` is the message's `type`, and `output` is the start of its text.
    Ignored { name: Rc<str>, output: String },
}

impl Content {
    pub(super) fn error(message: &Message) -> Self {
        let fields = message.fields();
        let code = fields.get("code").map(|json| shortened(json.get(), QUOTE_MAX));
        // The text is parsed and written again, because many libraries escape all non-ASCII characters, which makes
        // languages such as Chinese unreadable.
        let text = fields.get("text").and_then(|json| serde_json::from_str::<serde_json::Value>(json.get()).ok());
        Self::Error { code, text: text.map(|text| shortened_middle(&text.to_string())) }
    }

    pub(super) fn ignored(message: &Message) -> Self {
        Self::Ignored { name: message.name.clone(), output: shortened(&message.text, QUOTE_MAX) }
    }
}

/// Cuts the middle out of a long text. Both ends are kept, because some programming languages name the exception
/// before the stack trace and others after it.
fn shortened_middle(text: &str) -> String {
    // Keep the end of the text as it is, and shorten the part before it. In a short text, the end starts at index 0.
    let tail_start = text.char_indices().nth_back(QUOTE_MAX / 2).map_or(0, |(index, _)| index);
    shortened(&text[..tail_start], QUOTE_MAX / 2) + &text[tail_start..]
}
