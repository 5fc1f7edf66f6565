//! The versions of a key as the diagram shows them on the nodes' cards.
//!
//! The terms are Dynamo's. A key's owners form its preference list. Siblings are concurrent versions. A hint is a copy
//! that a fallback node keeps on behalf of an unreachable owner.

use super::{Shown, value_in};
use crate::quorum_store::op::{content, contents};
use crate::quorum_store::version::{Version, VersionSet};
use crate::quorum_store::view::{tone, vector_entries};
use crate::quorum_store::{QuorumStore, Versioning, value};
use consistory_kernel::{ProcessId, World};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::why::names;
use consistory_protocol_api::diagram::PastNote;
use consistory_protocol_api::internal::{quorum_diagram, store_rows};
use consistory_protocol_api::process_name;
use consistory_scene::diagram::{Chip, DrawnEntry, Label, Replica};
use consistory_scene::{Arg, Text, Tone, text};

/// The number of siblings that a card shows side by side.
const SIBLINGS_MAX: usize = 3;

/// Returns a node's card for `shown.key`, the key that the diagram follows. The card shows the node's hint for the key
/// if there is one, and otherwise the node's own versions. If the preference list does not include all nodes, the card
/// also shows the node's rank in the list.
pub(super) fn replica(world: &World<QuorumStore>, shown: &Shown<'_>, id: ProcessId) -> Replica {
    let rank = shown.owners.iter().position(|owner| *owner == id);
    let are_all_nodes_owners = shown.owners.len() >= world.node_count().into();
    let shown_rank = if are_all_nodes_owners { None } else { rank };
    let card = Replica::new(id).badge(shown_rank.map(|index| Text::plain(format!("#{}", index + 1))), Tone::Muted);
    let versions = shown.key.and_then(|key| stored(world, id, key));
    let (Some(key), Some(versions)) = (shown.key, versions) else {
        let is_outside_preference_list = shown.key.is_some() && rank.is_none();
        let empty = if is_outside_preference_list {
            quorum_diagram::no_value(Text::key("quorum-store.diagram.spare"))
        } else {
            quorum_diagram::absent(shown.key)
        };
        // The line for the metadata stays blank.
        return card.values([empty]).line(Label::new(Text::plain("")));
    };
    let chips = chips(key, versions);
    let hinted_owners: Vec<ProcessId> = hints(world, id, key).map(|(owner, _)| owner).collect();
    if !hinted_owners.is_empty() {
        let [full, short] = ["quorum-store.diagram.hint_for", "quorum-store.diagram.hint"]
            .map(|text_key| text!(text_key, node = names(world, &hinted_owners)));
        return card
            .values(chips.into_iter().map(Chip::dashed))
            .line(Label::new(full).tone(Tone::Neutral).or_shorter(short));
    }
    let label =
        if versions.is_deleted() { Text::key("quorum-store.tombstone") } else { ordering_metadata(world, versions) };
    let short = if versions.versions.len() > 1 { Text::key("quorum-store.diagram.siblings") } else { Text::plain("") };
    card.values(chips).line(Label::new(label).or_shorter(short))
}

/// Returns a chip for each version. If there are too many siblings, returns the first and a count of the others.
fn chips(key: Key, held: &VersionSet) -> Vec<Chip> {
    if let [(only, _context)] = &held.versions[..] {
        return vec![quorum_diagram::value(key, &content(only), tone(only))];
    }
    let sibling = |(version, _context): &(Version, _)| Chip::plain(content(version)).tone(tone(version)).solid();
    let count = held.versions.len();
    let shown = if count > SIBLINGS_MAX { 1 } else { count };
    let mut chips: Vec<Chip> = held.versions.iter().take(shown).map(sibling).collect();
    if shown < count {
        chips.push(Chip::more(count - shown));
    }
    chips
}

/// Returns a node's value of a key as a cell of the table that compares stores. `slot` is the key's column.
pub(super) fn entry(world: &World<QuorumStore>, id: ProcessId, key: Key, slot: u32) -> Option<DrawnEntry> {
    let versions = stored(world, id, key)?;
    let entry = store_rows::entry(slot, key, contents(versions), tone(versions.newest()?));
    // A hint should be dashed, so it is marked as uncommitted.
    let is_hint = hints(world, id, key).next().is_some();
    Some(entry.committed(!is_hint))
}

/// Returns a node's hints for a key, each with the owner that it is meant for.
fn hints(world: &World<QuorumStore>, id: ProcessId, key: Key) -> impl Iterator<Item = (ProcessId, &VersionSet)> {
    let all_hints = world.disk(id).into_iter().flat_map(|disk| &disk.hints);
    all_hints
        .filter_map(move |(&(hinted_key, owner), versions)| (hinted_key == key).then_some((owner, versions.as_ref())))
}

/// Returns a node's first hint for a key, or else its replica of the key.
fn stored(world: &World<QuorumStore>, id: ProcessId, key: Key) -> Option<&VersionSet> {
    if let Some((_, hint)) = hints(world, id, key).next() {
        return Some(hint);
    }
    world.disk(id)?.copies.get(&key).map(AsRef::as_ref)
}

/// Returns the metadata that orders a replica's versions: the timestamp, each sibling's dot (its writer and that
/// writer's counter), or the version vector.
fn ordering_metadata(world: &World<QuorumStore>, held: &VersionSet) -> Text {
    let format_dot = |version: &Version| {
        let dot = &version.dot;
        format!("{}:{}", process_name(world.node_count(), dot.actor.process), dot.number)
    };
    match world.config().versions {
        Versioning::LastWriterWins => {
            text!("quorum-store.diagram.timestamp", time = Arg::Time(held.newest().map_or(0, |newest| newest.at)))
        }
        Versioning::Dotted if held.versions.len() > 1 => {
            // Three or more dots are joined without spaces, to save room.
            let separator = if held.versions.len() > 2 { "|" } else { " | " };
            let dots: Vec<String> = held.versions.iter().map(|(version, _context)| format_dot(version)).collect();
            Text::plain(dots.join(separator))
        }
        Versioning::Server | Versioning::Client | Versioning::Dotted => {
            Text::plain(format!("[{}]", vector_entries(world, held).join(" ")))
        }
    }
}

/// Returns the colour of the value that a node has recorded in a note of the run's journal.
pub(super) fn tone_in(note: &PastNote<'_>) -> Tone {
    value_in(note).map_or(Tone::Muted, value::tone)
}
