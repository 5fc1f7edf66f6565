//! Stored values: replication to new contacts, republishing (§2.5), expiry (§2.3), and a leaving node's hand-over.

use super::Cx;
use super::lookup::Purpose;
use super::node::{Message, Node};
use crate::dht;
use crate::dht::Item;
use consistory_kernel::{ProcessId, trace};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;

/// The number of republications after which a stray replica expires. The paper republishes hourly, and expires a value
/// after 24 hours.
const EXPIRY_ROUNDS: u8 = 24;

/// A stored replica of a key.
#[derive(Clone, Debug, Hash)]
pub(super) struct Replica {
    pub(super) item: Item,
    /// The number of consecutive republications that found k closer nodes.
    stray_rounds: u8,
    /// Whether it came only from a leaving node. A backup is republished but not served, as writes do not update it.
    pub(super) is_backup: bool,
}

impl Node {
    /// Returns the item with which this node responds to a read.
    pub(super) fn stored(&self, key: Key) -> Option<Item> {
        self.keys.get(&key).filter(|replica| !replica.is_backup).map(|replica| replica.item)
    }

    /// Stores or renews a replica.
    pub(super) fn store(&mut self, key: Key, item: Item) {
        let item = self.keys.get(&key).map_or(item, |replica| replica.item.max(item));
        self.keys.insert(key, Replica { item, stray_rounds: 0, is_backup: false });
    }

    /// Sends a new contact the keys for which it is among the k closest nodes and this node was the closest.
    pub(super) fn replicate_to(&self, cx: &mut Cx<'_>, new: ProcessId) {
        for (key, replica) in self.keys.iter() {
            let distance = |id: ProcessId| cx.config().position(id) ^ dht::key_position(*key);
            let closer =
                |than| self.responsive_contacts().chain([cx.me()]).filter(|id| distance(*id) < distance(than)).count();
            if closer(cx.me()) == 0 && closer(new) < cx.config().k as usize {
                cx.send(new, Message::Store { key: *key, item: replica.item, request: None });
            }
        }
    }

    pub(super) fn republish(&mut self, cx: &mut Cx<'_>) {
        for (key, item) in self.items() {
            self.start_lookup(cx, dht::key_position(key), Purpose::Put(key, item, None));
        }
    }

    /// Ages a replica that was republished to k closer nodes. Slow lookups cannot expire a value, because only finished
    /// ones count.
    pub(super) fn age_stray_replica(&mut self, cx: &mut Cx<'_>, key: Key) {
        let Some(replica) = self.keys.get_mut(&key) else { return };
        replica.stray_rounds += 1;
        if replica.stray_rounds == EXPIRY_ROUNDS {
            self.keys.remove(&key);
            let expires = || text!("kademlia.why.expires", key = key.to_string(), count = u32::from(EXPIRY_ROUNDS));
            because(cx, || Decision::step(expires()).on_card());
            cx.note("kademlia.expires", &[("key", key.fact())]);
        }
    }

    /// Hands over all keys. A leaving node has no time for lookups, so the recipients perform them.
    pub(super) fn leave(&self, cx: &mut Cx<'_>) {
        if self.keys.is_empty() {
            return;
        }
        trace!(cx, "leave");
        for recipient in dht::hand_over_recipients(cx, self.responsive_contacts().rev()) {
            cx.send(recipient, Message::HandOver(self.items()));
        }
    }

    pub(super) fn on_hand_over(&mut self, cx: &mut Cx<'_>, items: Vec<(Key, Item)>) {
        for (key, item) in items {
            let replica = self.keys.entry(key).or_insert(Replica { item, stray_rounds: 0, is_backup: true });
            replica.item = replica.item.max(item);
            let purpose = Purpose::Put(key, replica.item, None);
            self.start_lookup(cx, dht::key_position(key), purpose);
        }
    }

    fn items(&self) -> Vec<(Key, Item)> {
        self.keys.iter().map(|(key, replica)| (*key, replica.item)).collect()
    }
}
