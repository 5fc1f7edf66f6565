//! What the protocol promises, judged after every step; and who has heard what.

use super::Epidemics;
use super::item::{Item, Stamp};
use super::node::Deed;
use crate::api::metadata::properties;
use crate::blocks::kv::Key;
use crate::blocks::measurement::{Members, Series};
use consistory_kernel::{Map, Observation, Observer, ProcessId, Ruling, Time};
use consistory_scene::Harm;
use core::ops::Bound;

const DEATH: &str = "Demers et al. 1987, §2";
const DEMERS: &str = "Demers et al. 1987";
const RUMOURS: &str = "Demers et al. 1987, §1.4";
const UPDATES: &str = "Demers et al. 1987, §1.1";

properties! { "epidemics.property." {
    /// Nobody has what nobody wrote.
    ONLY_WRITTEN = always "only-written" from UPDATES;
    /// No node takes something older for what it has.
    NEVER_OLDER = always "never-older" from UPDATES;
    /// Everybody has heard an update.
    EVERYBODY = sometimes "everybody" from DEMERS;
    /// Nobody spreads anything, and somebody has not heard the last update of an item.
    LEFT_OUT = sometimes "left-out" from RUMOURS, harmful(Harm::Setback);
    /// A node has an item again of which it knew that it was deleted.
    CAME_BACK = sometimes "came-back" from DEATH, harmful(Harm::Damage);
    /// All nodes that are up have the same.
    AGREEMENT = eventually "agreement" from DEMERS, unless(Some("epidemics.beyond"));
} }

/// An update and how far it has come.
#[derive(Clone, Debug, Hash)]
pub struct Update {
    /// Which one it is, from 1 in the order of writing.
    pub number: u32,
    /// What was written; none where the item was deleted.
    pub value: Option<i64>,
    /// When.
    pub written_at: Time,
    /// When somebody heard it first, for the last time.
    pub last: Time,
    /// How many of the nodes that take part have ever heard it.
    pub count: u32,
    /// How many copies of it were sent, and not refused.
    pub sent: u64,
    /// How the count has grown.
    pub curve: Series,
    /// Who has heard it, as long as that are not all.
    heard: Members,
}

impl Update {
    /// Whether a node has ever heard it.
    fn was_heard_by(&self, node: ProcessId) -> bool {
        self.count > 0 && (self.heard == Members::default() || self.heard.contains(node))
    }
}

/// What is kept of the run.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    /// The updates, by item and time stamp.
    pub updates: Map<(Key, Stamp), Update>,
    /// The update that was written last.
    pub last: Option<(Key, Stamp)>,
    /// Who spreads rumours, and how many do.
    spreads: Members,
    spreading: u32,
    /// Who does not take part.
    absent: Members,
}

impl Observer<Epidemics> for Monitor {
    fn observe(&mut self, seen: &Observation<'_, Epidemics>, ruling: &mut Ruling) {
        if !seen.is_member(seen.changed) {
            self.leave(seen, ruling);
        } else if self.absent.remove(seen.changed) {
            self.join(seen);
        }
        let Some(node) = seen.node() else {
            self.set_spreading(seen, false, ruling);
            return;
        };
        for deed in &node.deeds {
            match deed {
                Deed::Asked(item) => self.write(seen, item),
                Deed::Heard(item, before) => self.hear(seen, item, *before, ruling),
                Deed::Sent(key, stamp) => self.count_copy(*key, *stamp, |sent| sent + 1),
                Deed::Refused(key, stamp) => self.count_copy(*key, *stamp, |sent| sent.saturating_sub(1)),
            }
        }
        self.set_spreading(seen, !node.rumours.is_empty(), ruling);
    }
}

impl Monitor {
    /// The update that was written last, with its item and time stamp.
    pub fn newest(&self) -> Option<((Key, Stamp), &Update)> {
        let last = self.last?;
        Some((last, self.updates.get(&last)?))
    }

    /// The update that had been written last at a time; before any, the first one.
    pub fn newest_at(&self, time: Time) -> Option<(Key, &Update)> {
        let updates = || self.updates.iter().map(|((key, _), update)| (*key, update));
        let before = updates().filter(|(_, update)| update.written_at <= time).max_by_key(|(_, update)| update.number);
        before.or_else(|| updates().min_by_key(|(_, update)| update.number))
    }

    /// How many nodes spread something.
    pub fn spreading(&self) -> u32 {
        self.spreading
    }

    /// A node takes part no longer: who comes in its place has heard nothing.
    fn leave(&mut self, seen: &Observation<'_, Epidemics>, ruling: &mut Ruling) {
        if !self.absent.insert(seen.changed) {
            return;
        }
        let members = members(seen);
        for update in self.updates.values_mut() {
            let had_all = update.count > 0 && update.heard == Members::default();
            if had_all || update.heard.remove(seen.changed) {
                update.count -= 1;
                update.curve.push(seen.time, update.count);
            }
            if !had_all && update.count == members && members > 0 {
                update.heard = Members::default();
                ruling.reach(EVERYBODY);
            }
        }
    }

    /// A new node takes part. What all others have heard is no longer what everybody has.
    fn join(&mut self, seen: &Observation<'_, Epidemics>) {
        let others = (0..).map(ProcessId).take(seen.nodes.len());
        let others = others.filter(|node| *node != seen.changed && seen.is_member(*node));
        let mut all = Members::default();
        for node in others {
            all.insert(node);
        }
        for update in self.updates.values_mut().filter(|update| update.count > 0 && update.heard == Members::default())
        {
            update.heard = all.clone();
        }
    }

    fn write(&mut self, seen: &Observation<'_, Epidemics>, item: &Item) {
        let update = Update {
            number: u32::try_from(self.updates.len() + 1).unwrap_or(u32::MAX),
            value: item.value,
            written_at: seen.made_at,
            last: seen.made_at,
            count: 0,
            sent: 0,
            curve: Series::default(),
            heard: Members::default(),
        };
        self.last = Some((item.key, item.stamp));
        self.updates.insert((item.key, item.stamp), update);
    }

    fn count_copy(&mut self, key: Key, stamp: Stamp, count: impl FnOnce(u64) -> u64) {
        if let Some(update) = self.updates.get_mut(&(key, stamp)) {
            update.sent = count(update.sent);
        }
    }

    /// The node that made the step has taken an item in.
    fn hear(&mut self, seen: &Observation<'_, Epidemics>, item: &Item, before: Option<Stamp>, ruling: &mut Ruling) {
        if before.is_some_and(|before| before > item.stamp) {
            ruling.violate(NEVER_OLDER, &[seen.changed]);
        }
        if item.value.is_some() && before.is_none() && self.knew_of_death(seen.changed, item) {
            ruling.reach(CAME_BACK);
        }
        let of = (item.key, item.stamp);
        let Some(update) = self.updates.get_mut(&of).filter(|update| update.value == item.value) else {
            ruling.violate(ONLY_WRITTEN, &[seen.changed]);
            return;
        };
        let total = members(seen);
        if update.count < total && update.heard.insert(seen.changed) {
            update.count += 1;
            update.last = seen.time;
            update.curve.push(seen.time, update.count);
            if update.count == total {
                update.heard = Members::default();
                ruling.reach(EVERYBODY);
            }
        }
    }

    /// Whether a node has heard that what is older than this was deleted since.
    fn knew_of_death(&self, node: ProcessId, item: &Item) -> bool {
        let latest = Stamp { time: Time::MAX, node: ProcessId(u16::MAX) };
        let later = (Bound::Excluded((item.key, item.stamp)), Bound::Included((item.key, latest)));
        let mut later = self.updates.range(later).map(|(_, update)| update);
        later.any(|update| update.value.is_none() && update.was_heard_by(node))
    }

    /// Whether the node that made the step spreads something now.
    fn set_spreading(&mut self, seen: &Observation<'_, Epidemics>, spreads: bool, ruling: &mut Ruling) {
        if spreads {
            self.spreading += u32::from(self.spreads.insert(seen.changed));
        } else if self.spreads.remove(seen.changed) {
            self.spreading -= 1;
            if self.spreading == 0 && self.is_left_out(members(seen)) {
                ruling.reach(LEFT_OUT);
            }
        }
    }

    /// Whether somebody has not heard the last update of an item.
    fn is_left_out(&self, nodes: u32) -> bool {
        let mut updates = self.updates.iter().peekable();
        while let Some(((key, _), update)) = updates.next() {
            let is_last = updates.peek().is_none_or(|((next, _), _)| next != key);
            if is_last && update.count < nodes {
                return true;
            }
        }
        false
    }
}

/// How many nodes take part.
fn members(seen: &Observation<'_, Epidemics>) -> u32 {
    u32::try_from(seen.members()).unwrap_or(u32::MAX)
}
