//! Checks the legend of a protocol's messages.

use crate::suite::Suite;
use consistory_protocol_api::message_style::legend;
use consistory_scene::LegendEntry;

/// Checks that no two kinds of message look the same, so that the legend is unambiguous.
pub fn message_styles_are_unique(suite: &Suite) -> Vec<String> {
    let entries = legend(suite.spec);
    assert_eq!(entries.len(), suite.spec.messages.len() + 2, "the legend adds two kinds: requests and responses");
    let style = |entry: &LegendEntry| (entry.letter, entry.shape, entry.filled);
    let mut defects = Vec::new();
    for (position, entry) in entries.iter().enumerate() {
        if let Some(other) = entries[..position].iter().find(|other| style(other) == style(entry)) {
            // `says.key` is the translation key of an entry's description.
            defects.push(format!(
                "the messages of `{}` and `{}` look the same; change the letter or shape of one of them",
                other.says.key, entry.says.key
            ));
        }
    }
    defects
}
