//! Reads of registers that may hold siblings, and the display of their versions.

use consistory_kernel::{Cx, ProcessId, Protocol, ReplyOf, Response};
use consistory_protocol_api::blocks::cards::{first_entries, tone_of};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::register::Siblings;
use consistory_protocol_api::blocks::versions::Version;
use consistory_protocol_api::internal::actors;
use consistory_scene::{Cell, text};

/// Responds to a read of `key`. If `versions` has more siblings than `reply` can hold, all of them are attached.
pub(super) fn respond<P: Protocol>(
    cx: &mut Cx<'_, P>,
    (client, serial): (ProcessId, u32),
    reply: ReplyOf<P>,
    versions: &[Version],
    key: Option<Key>,
) {
    let values = || versions.iter().filter(|version| Some(version.key) == key).map(|version| version.value);
    if values().count() > 2 {
        cx.reply_extended(client, serial, reply, Siblings(values().collect()));
    } else {
        cx.reply(client, serial, Response::Done(reply));
    }
}

/// Returns a version as a cell. `title` is the translation key of the text that shows its dot and version vector.
pub(super) fn cell(version: &Version, title: &'static str) -> Cell {
    let mut cell = Cell { tone: tone_of(actors::node_of(version.writer)), ..version.cell() };
    if version.seen.total() > 0 {
        let dot = format!("({}, {})", actors::name(version.writer), version.number);
        cell.title = text!(title, write = cell.title, dot, vector = version.seen.text(1));
    }
    cell
}

/// Lists versions with their version vectors, if they have any: `x=1 [1] · x=2 [0 1]`.
pub(super) fn list<'a>(versions: impl Iterator<Item = &'a Version>) -> String {
    first_entries(versions.map(|Version { key, value, seen, .. }| {
        if seen.total() > 0 { format!("{key}={value} {}", seen.text(1)) } else { format!("{key}={value}") }
    }))
}
