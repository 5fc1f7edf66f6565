//! The labels of a program's messages: the `type`, and as much of the payload as fits.

use super::message::Message;
use consistory_protocol_api::blocks::labels::shortened;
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
        fields.retain(|(field, _)| !HEADER.contains(&field.as_str()));
        // Restore the order in which the program wrote the fields. Each value is a slice of the message's text, so a
        // value that was written earlier has a lower address.
        fields.sort_by_key(|(_, json)| json.get().as_ptr());
        let fields: Vec<_> = fields.iter().map(|(field, json)| (field.as_str(), json.get())).collect();
        label(&name, &fields)
    }
}

/// Returns a label such as `write key=1, value=2`. If there is only one field, the field's name is left out: `read 1`.
pub(super) fn label(name: &str, fields: &[(&str, impl Display)]) -> Text {
    let mut label = name.to_owned();
    for (index, (field, value)) in fields.iter().enumerate() {
        let separator = if index == 0 { " " } else { ", " };
        let part = if fields.len() == 1 { prefix(value) } else { prefix(format_args!("{field}={value}")) };
        let longer = format!("{label}{separator}{part}");
        // The first field is kept even if it is too long. The label is then cut off below.
        if index > 0 && longer.chars().count() > LENGTH_MAX {
            label.push_str(", …");
            break;
        }
        label = longer;
    }
    Text::plain(shortened(&label, LENGTH_MAX).replace(is_control, " "))
}

/// Formats only the beginning of a value. The formatting stops after `LENGTH_MAX + 1` characters. The extra character
/// lets the caller see that the value is too long for a label.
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
