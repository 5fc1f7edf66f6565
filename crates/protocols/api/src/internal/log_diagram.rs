//! Keeps the old path of [`crate::blocks::log_diagram`] working. It also has the functions that earlier releases
//! offered, and that no built-in protocol calls any more.

use crate::blocks::applied_log::AppliedLog;
use crate::blocks::why::{node_text, number};
use consistory_kernel::ProcessId;
use consistory_scene::diagram::{Alert, Remark};
use consistory_scene::{Text, Tone};

pub use crate::blocks::log_diagram::{
    LogSource, annotate, awaited, commit_note, compacted, confirmations, detail, elected, entry, entry_key, entry_name,
    entry_seats, has_recent_read, in_flight, pair_text, phases, place_clients, requested, seats, store_summary,
    unrequested,
};
pub use crate::blocks::log_evidence::stale_read as stale_read_alert;

/// Returns a remark that says whether a leader's lease is valid.
pub fn lease(is_valid: bool) -> Remark {
    if is_valid {
        detail(Text::key("diagram.log.lease"))
    } else {
        Remark::new(Text::key("diagram.log.no_lease"), Tone::Neutral)
    }
}

/// Returns an alert about the entries of two nodes at an index. `key` is the translation key of the sentence, which
/// gets the arguments `node`, `other` and `index`.
pub fn entries_alert(key: &'static str, node: ProcessId, other: ProcessId, index: u32) -> Alert {
    let sentence = pair_text(key, node, other).with("index", number(index));
    Alert::new(sentence).marking([entry_key(node, index), entry_key(other, index)])
}

/// Returns an alert about one node's entry. The sentence gets the arguments `node` and `index`.
pub fn entry_alert(key: &'static str, node: ProcessId, index: u32) -> Alert {
    Alert::new(node_text(key, node).with("index", number(index))).marking([entry_key(node, index)])
}

/// Returns an alert if two different entries were applied at one index. The sentence has the translation key `by_two`
/// if two nodes applied the entries, and `by_one` if a single node applied both.
pub fn applied_alert(applied: &AppliedLog, by_two: &'static str, by_one: &'static str) -> Option<Alert> {
    Some(match applied.first_conflict()? {
        (node, index, Some(other_node)) => entries_alert(by_two, node, other_node, index).marking([other_node]),
        (node, index, None) => entry_alert(by_one, node, index),
    })
}
