//! The labels of a program's messages: the `type`, and as much of the payload as fits.

use super::message::{Message, abridged};
use consistory_protocol_api::notation::is_control;
use consistory_scene::Text;
use std::fmt::{self, Display, Write};

/// The number of characters after which a label is cut off.
const LENGTH_MAX: usize = 27;
/// If a message has more bytes than this, its label shows the size instead of the fields. Parsing such a message would
/// be too slow, since labels are made for each frame.
const PARSED_BYTES_MAX: usize = 16_000;
/// The fields that are not part of the payload.
pub(crate) const HEADER: [&str; 3] = ["type", "msg_id", "in_reply_to"];

impl Message {
    /// Returns the message's label. The fields appear in the order in which the program wrote them.
    pub(crate) fn label(&self) -> Text {
        let name = self.short_name();
        if self.text.len() > PARSED_BYTES_MAX {
            return label(&name, &[("size", format!("{} kB", self.text.len() / 1_000))]);
        }
        let mut fields = Vec::from_iter(self.fields());
        fields.retain(|(name, _)| !HEADER.contains(&name.as_str()));
        // The values are slices of the message's text, so their addresses give the order in which they were written.
        fields.sort_by_key(|(_, json)| json.get().as_ptr());
        let fields: Vec<_> = fields.iter().map(|(name, json)| (name.as_str(), json.get())).collect();
        label(&name, &fields)
    }
}

/// Returns `name value` for a single field, and otherwise `name a=1, b=2, …`.
pub(super) fn label(name: &str, fields: &[(&str, impl Display)]) -> Text {
    let mut label = name.to_owned();
    for (index, (field, value)) in fields.iter().enumerate() {
        let separator = if index == 0 { " " } else { ", " };
        let part = if fields.len() == 1 { prefix(value) } else { prefix(format_args!("{field}={value}")) };
        let longer = format!("{label}{separator}{part}");
        if index > 0 && longer.chars().count() > LENGTH_MAX {
            label.push_str(", …");
            break;
        }
        label = longer;
    }
    Text::plain(abridged(&label, LENGTH_MAX).replace(is_control, " "))
}

/// Formats only the beginning of a value. The result may be one character longer than a label, so that the caller
/// notices that the value does not fit.
fn prefix(value: impl Display) -> String {
    struct Prefix(String);

    impl Write for Prefix {
        fn write_str(&mut self, text: &str) -> fmt::Result {
            let room = (LENGTH_MAX + 1).saturating_sub(self.0.chars().count());
            self.0.extend(text.chars().take(room));
            if room == 0 { Err(fmt::Error) } else { Ok(()) }
        }
    }

    let mut prefix = Prefix(String::new());
    // The only error is the one that stops the formatting.
    let _ = write!(prefix, "{value}");
    prefix.0
}
