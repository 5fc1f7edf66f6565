//! Draws a counter. A counter consists of shares. Each replica has a share that counts its increments. A replica that
//! has decremented also has a share that counts its decrements. Each share is drawn as a stack of units.

use super::{Counter, Effect};
use crate::crdt::{ReplicaView, author_tone, tile_list};
use consistory_kernel::{ProcessId, Set};
use consistory_protocol_api::internal::actors;
use consistory_scene::diagram::{Amount, Block, Chip, Label};
use consistory_scene::{Arg, Text, Tone, text};

/// With more shares than this, a narrow card has no room for their stacks.
const STACKS_MAX: usize = 4;
/// The width of a stack, in digits.
const STACK_WIDTH: u16 = 3;

/// Identifies a share: its owner, and whether it counts decrements.
type Share = (ProcessId, bool);

/// Returns the shares that occur in `counters`. A share may be returned several times.
fn used_shares<'a>(counters: impl IntoIterator<Item = &'a Counter>) -> impl Iterator<Item = Share> {
    counters.into_iter().flat_map(|counter| counter.0.keys().copied())
}

/// Returns every node's increment share, and all other shares that occur in `counters`.
fn shares<'a>(counters: impl IntoIterator<Item = &'a Counter>, nodes: u16) -> Set<Share> {
    let increment_shares = (0..nodes).map(|node| (ProcessId(node), false));
    increment_shares.chain(used_shares(counters)).collect()
}

/// Formats a share's count, with a minus sign if it counts decrements.
fn signed(counter: &Counter, share: Share) -> String {
    let (_, subtracts) = share;
    let count = counter.count(share);
    let sign = if subtracts && count > 0 { "−" } else { "" };
    format!("{sign}{count}")
}

/// Converts a count to the height of a stack.
fn units(count: i64) -> u32 {
    u32::try_from(count).unwrap_or(u32::MAX)
}

/// Draws a replica's shares as stacks or, if there is no room for those, as tiles.
pub(super) fn draw(replica: &ReplicaView<'_, Counter>, nodes: u16) -> Block {
    // `now` is the replica's current counter, and `next` is its counter after the messages in flight have arrived.
    // `complete` also has the updates that the replica has lost or that a partition keeps from it.
    // `all_counters` has the counters of all replicas, both now and at the end of the run.
    let ReplicaView { now, next, whole: complete, scale: all_counters, .. } = replica;
    let key = |(actor, subtracts): Share| format!("{}/{}/{subtracts}", replica.key, actor.0);
    let mut shown = shares([*now, *next, *complete], nodes);
    if shown.len() > STACKS_MAX {
        // Leave out the shares that stay 0 throughout the run, to make room.
        shown = used_shares(all_counters.iter().copied().chain([*next, *complete])).collect();
    }
    if shown.is_empty() || shown.len() > STACKS_MAX {
        let tagged_tile = |share: Share| {
            let (actor, _) = share;
            let tile = tile(next, share).tag(Text::plain(actors::name(actor))).key(key(share));
            if now.count(share) == next.count(share) { tile } else { tile.dashed() }
        };
        return tile_list(shown.into_iter().map(tagged_tile), "crdt.diagram.empty");
    }
    let capacity = all_counters.iter().flat_map(|counter| counter.0.values()).max().map_or(0, |most| units(*most));
    Block::row(shown.into_iter().map(|share| {
        let (actor, _) = share;
        let tone = author_tone(actor);
        let held = units(now.count(share));
        let after_messages = units(next.count(share));
        let pending = after_messages.saturating_sub(held);
        let missing = units(complete.count(share)).saturating_sub(after_messages.max(held));
        let text = Text::plain(format!("{}: {}", actors::name(actor), signed(now, share)));
        let stack = Amount::new(key(share), text.clone(), capacity).upright().solid(held, tone).pending(pending, tone);
        let stack = stack.missing(missing, Text::key("conflict.log.missing"));
        let label = Label::heading(text).or_shorter(Text::plain(signed(now, share))).tone(tone);
        Block::column([Block::of(stack), label.into()]).width(STACK_WIDTH)
    }))
}

/// Draws one stack, because naive replication does not keep track of who has added what.
pub(super) fn draw_total(replica: &ReplicaView<'_, Counter>) -> Block {
    let total = |counter: &Counter| counter.shares().map(|(_, share)| share).fold(0, i64::saturating_add);
    let height = |counter: &Counter| units(total(counter).saturating_abs());
    // `scale` has the counters of all replicas, both now and at the end of the run. Each total must fit the stack.
    let capacity = replica.scale.iter().map(|counter| height(counter)).max().unwrap_or(0);
    let text = text!("crdt-counter.diagram.total", count = Arg::Number(total(replica.now)));
    // The stack has a single colour. If several replicas have shares, the replica with the highest id gives the colour.
    let tone = replica.now.0.keys().next_back().map_or(Tone::Neutral, |(actor, _)| author_tone(*actor));
    let stack = Amount::new(format!("{}/total", replica.key), text.clone(), capacity).upright();
    Block::column([Block::of(stack.solid(height(replica.now), tone)), Label::heading(text).into()])
}

fn tile(counter: &Counter, share: Share) -> Chip {
    let (actor, _) = share;
    Chip::plain(signed(counter, share)).tone(author_tone(actor)).solid()
}

pub(super) fn tiles(counter: &Counter, nodes: u16) -> Vec<Chip> {
    shares([counter], nodes).into_iter().map(|share| tile(counter, share)).collect()
}

/// Draws an update as a change, such as "+2". Naive replication sends the new total instead, which is drawn as "= 5".
pub(super) fn effect_tile(Effect { source, amount, is_total }: Effect) -> Chip {
    Chip::plain(if is_total { format!("= {amount}") } else { format!("{amount:+}") }).tone(author_tone(source)).solid()
}
