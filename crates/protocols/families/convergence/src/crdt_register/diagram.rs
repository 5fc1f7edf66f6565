//! Draws registers: a tile for each version, with its timestamp or version vector. A version that a merge has discarded
//! in favour of another is struck through.

use super::{Kind, Registered};
use crate::crdt::{Notation, ReplicaView, author_tone, tile_list};
use consistory_kernel::Set;
use consistory_protocol_api::blocks::versions::{Version, Versions};
use consistory_protocol_api::blocks::why::nodes;
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::internal::store_rows;
use consistory_scene::diagram::{Block, Chip, Logs};
use consistory_scene::{Arg, Text};

pub(super) fn tile(version: &Version, notation: &Notation<Versions>) -> Chip {
    let stamp = match notation.kind {
        Kind::LastWriter => Text::key("crdt-register.diagram.timestamp").with("time", Arg::Time(version.time)),
        Kind::MultiValue => Text::plain(version.seen.text(notation.nodes)),
    };
    let write = Text::plain(format!("{} = {}", version.key, version.value));
    let short = Text::plain(format!("{}={}", version.key, version.value));
    let tile = Chip::new(write.clone()).or_shorter(short).tone(author_tone(version.writer)).solid().named(write);
    if notation.has_metadata { tile.tag(stamp) } else { tile }
}

pub(super) fn draw(replica: &ReplicaView<'_, Versions>, notation: &Notation<Versions>) -> Block {
    let ReplicaView { now, next, whole, .. } = replica;
    let mut versions: Set<&Version> = now.0.iter().chain(&next.0).collect();
    // Of the writes that merges have discarded, only the newest is shown. More would crowd out the stored versions.
    let latest = replica.next_latest.iter().map(|effect| &effect.version);
    let discarded = latest.filter(|version| !versions.contains(version)).max_by_key(|version| version.time);
    versions.extend(discarded);
    versions.extend(&whole.0);
    let styled_tile = |version: &Version| {
        let tile = tile(version, notation).key(format!("{}/{}/{}", replica.key, version.writer.0, version.number));
        let is_stored = now.0.binary_search(version).is_ok();
        let will_be_stored = next.0.binary_search(version).is_ok();
        match (is_stored, will_be_stored) {
            (true, true) => return tile,
            // A message in flight brings the version.
            (false, true) => return tile.dashed(),
            // The version has not reached this replica, or the replica has lost it.
            (false, false) if discarded != Some(version) => return tile.missing(),
            // The version has arrived, and a merge has already discarded it.
            (false, false) if replica.latest.iter().any(|effect| effect.version == *version) => {
                return tile.struck().title(Text::key("crdt-register.diagram.discarded"));
            }
            (_, false) => {}
        }
        // The version will be discarded when a message in flight is merged.
        match next.0.iter().find(|other| other.key == version.key && other.time > version.time) {
            Some(later) if notation.kind == Kind::LastWriter && notation.has_metadata => {
                let reason = Text::key("crdt-register.diagram.earlier").with("time", Arg::Time(version.time));
                tile.expiring().title(reason.with("later", Arg::Time(later.time)))
            }
            _ => tile.expiring(),
        }
    };
    tile_list(versions.into_iter().map(styled_tile), "crdt.diagram.empty")
}

/// Returns the table that compares this run with other stores: a row for each replica, and a column (slot) for each key
/// that the run uses.
pub(super) fn rows(cx: &DiagramContext<'_, Registered>) -> Logs {
    let stored = |world, id| Registered::data(world, id).into_iter().flat_map(|versions| &versions.0);
    let all = nodes(cx.world).flat_map(|id| stored(cx.world, id).chain(stored(cx.end(), id)));
    let keys: Set<_> = all.map(|version| version.key).collect();
    // The slots are numbered from 1. The table has room for `Logs::WINDOW` slots, so further keys are left out.
    let slots = || (1..=Logs::WINDOW).zip(&keys);
    let entry = |id, slot, key| {
        let siblings = || stored(cx.world, id).filter(move |version| version.key == key);
        let values: Vec<String> = siblings().map(|version| version.value.to_string()).collect();
        Some(store_rows::entry(slot, key, values.join("|"), author_tone(siblings().next_back()?.writer)))
    };
    store_rows::rows(cx, slots().count(), |id| slots().filter_map(|(slot, key)| entry(id, slot, *key)).collect())
}
