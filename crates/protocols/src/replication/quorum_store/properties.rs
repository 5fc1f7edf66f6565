//! What the store promises, judged after every step; and what it does not promise, counted.
//!
//! Where R + W > N, the owners that have answered a read and those that had acknowledged a write have one in common. So the
//! monitor keeps what was acknowledged by how many owners had it then, and looks at what a read has found.

use super::coordinator::Done;
use super::op::Op;
use super::staleness::Ages;
use super::version::{Context, Kept, Version};
use super::{Config, QuorumStore, Versions, ring};
use crate::api::metadata::properties;
use crate::blocks::applied_log::Aside;
use crate::blocks::kv::Key;
use consistory_kernel::{Map, Observation, Observer, ProcessId, Ruling, Time};
use consistory_scene::Harm;
use std::rc::Rc;

const DYNAMO: &str = "DeCandia et al. 2007, §4.5";
const HINTS: &str = "DeCandia et al. 2007, §4.6";
const TREES: &str = "DeCandia et al. 2007, §4.7";
const STALENESS: &str = "Bailis et al. 2012, §2";
const DOTS: &str = "Almeida et al. 2014";

properties! { "quorum-store.property." {
    /// A read sees every write that so many owners had acknowledged that any R of them have one of these among them.
    QUORUMS_MEET = always "quorums-meet" from DYNAMO;
    /// What a node has stored goes only when something newer takes its place.
    COPIES_GROW = always "copies-grow" from DYNAMO;
    /// A node that stands in keeps what it has for an owner until that one has it.
    HINTS_ARRIVE = always "hints-arrive" from HINTS;
    /// No value stands beside one whose writer had seen it. Vectors that have an entry for each server alone do not promise it.
    TRUE_SIBLINGS = always "true-siblings" from DOTS;
    /// A read that began after a write was acknowledged has missed it.
    STALE_READ = sometimes "stale-read" from STALENESS, harmful(Harm::Damage);
    /// An acknowledged write is gone, and nobody who wrote afterwards had seen it.
    LOST_UPDATE = sometimes "lost-update" from DOTS, harmful(Harm::Damage);
    /// A value stands beside one whose writer had seen it.
    FALSE_SIBLING = sometimes "false-sibling" from DOTS, harmful(Harm::Setback);
    /// Values stand side by side.
    SIBLINGS = sometimes "siblings" from DYNAMO;
    /// A node stands in for an owner.
    STANDS_IN = sometimes "stands-in" from HINTS;
    /// A read brings an owner what it had missed.
    READ_REPAIRS = sometimes "read-repairs" from DYNAMO;
    /// No operation waits at a node that is up, and nothing is kept in the place of others.
    PROGRESS = eventually "progress" from HINTS;
    /// All owners of a key that are up have the same.
    AGREEMENT = eventually "agreement" from TREES;
} }

/// What was acknowledged of a key, by how many of its owners had it then.
type Acknowledged = Rc<Vec<Kept>>;

/// What is known of a key as an operation begins.
#[derive(Clone, Debug, Default, Hash)]
struct Before {
    acknowledged: Acknowledged,
    recent: Recent,
    /// How long ago the last write was acknowledged.
    age: Aside<Option<Time>>,
}

/// The last acknowledged writes of a key, each with what its writer had seen, in the order of their times.
type Recent = Rc<Vec<(Version, Rc<Context>)>>;

/// How many of the last writes of a key are remembered, to count how far behind a read is.
const RECENT: usize = 15;

/// What judges the properties along a run.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    /// What each node has on its disk.
    copies: Map<(ProcessId, Key), Rc<Kept>>,
    /// What each keeps for an owner.
    hints: Map<(ProcessId, Key, ProcessId), Rc<Kept>>,
    acknowledged: Map<Key, Acknowledged>,
    recent: Map<Key, Recent>,
    /// By coordinator and number of an operation, what was known when it began.
    began: Map<(ProcessId, u32), Before>,
    written_at: Aside<Map<Key, Time>>,
    pub(super) ages: Aside<Ages>,
    /// Reads that have missed a write.
    pub stale_reads: u64,
    /// How many reads were so many writes behind; the last ones perhaps more.
    pub behind: [u32; RECENT + 1],
    /// Writes that were acknowledged and never seen: an earlier one has the later time stamp.
    pub lost_writes: u64,
    /// Acknowledged writes that are gone unseen.
    pub lost_updates: u64,
}

impl Observer<QuorumStore> for Monitor {
    /// Judges the node that has just made a step.
    fn observe(&mut self, world: &Observation<'_, QuorumStore>, ruling: &mut Ruling) {
        let me = world.changed;
        let Some(node) = world.node() else {
            self.began.retain(|(coordinator, _), _| *coordinator != me);
            return;
        };
        let config = world.config;
        for key in &node.last.stored {
            self.on_stored(me, *key, &node.durable.copy(*key), config, ruling);
        }
        if let Some((key, owner)) = node.last.hinted {
            let hint = node.durable.hints.get(&(key, owner));
            self.on_hinted((me, key, owner), hint, config, ruling);
        }
        if node.last.repaired {
            ruling.reach(READ_REPAIRS);
        }
        if let Some(number) = node.last.begun {
            self.began.retain(|(coordinator, number), _| *coordinator != me || node.running.contains_key(number));
            let key = node.running.get(&number).map(|operation| operation.asked.op.key());
            let before = key.map(|key| Before {
                age: Aside(self.written_at.0.get(&key).map(|time| world.time - time)),
                acknowledged: self.acknowledged.get(&key).cloned().unwrap_or_default(),
                recent: self.recent.get(&key).cloned().unwrap_or_default(),
            });
            self.began.insert((me, number), before.unwrap_or_default());
        }
        if let Some(done) = &node.last.done
            && let Some(before) = self.began.remove(&(me, done.number))
        {
            let copies = ring::copies(config.replicas, u16::try_from(world.nodes.len()).unwrap_or(u16::MAX));
            match &done.asked.op {
                Op::Read(_) => self.on_read(me, done, &before, copies, config, ruling),
                Op::Write(key, ..) => {
                    self.written_at.0.insert(*key, world.time);
                    let by_clock = config.versions == Versions::LastWriterWins;
                    let last = before.recent.last().map(|(version, _)| version);
                    let is_late = last > done.kept.newest();
                    self.lost_writes += u64::from(by_clock && is_late);
                    self.on_written(*key, done, copies, config, ruling);
                }
            }
        }
    }
}

impl Monitor {
    fn on_stored(&mut self, me: ProcessId, key: Key, kept: &Rc<Kept>, config: &Config, ruling: &mut Ruling) {
        let before = self.copies.insert((me, key), Rc::clone(kept));
        if before.is_some_and(|before| !config.versions.covers(kept, &before)) {
            ruling.violate(COPIES_GROW, &[me]);
        }
        if kept.versions.len() > 1 {
            ruling.reach(SIBLINGS);
        }
        if kept.false_sibling().is_some() {
            ruling.reach(FALSE_SIBLING);
            if config.versions != Versions::Server {
                ruling.violate(TRUE_SIBLINGS, &[me]);
            }
        }
    }

    fn on_hinted(
        &mut self,
        place: (ProcessId, Key, ProcessId),
        hint: Option<&Rc<Kept>>,
        config: &Config,
        ruling: &mut Ruling,
    ) {
        let (me, key, owner) = place;
        if let Some(hint) = hint {
            ruling.reach(STANDS_IN);
            self.hints.insert(place, Rc::clone(hint));
            return;
        }
        let Some(kept) = self.hints.remove(&place) else { return };
        let has_it = self.copies.get(&(owner, key)).is_some_and(|copy| config.versions.covers(copy, &kept));
        if !has_it {
            ruling.violate(HINTS_ARRIVE, &[me]);
        }
    }

    fn on_read(
        &mut self,
        me: ProcessId,
        done: &Done,
        before: &Before,
        copies: usize,
        config: &Config,
        ruling: &mut Ruling,
    ) {
        let newer = before.recent.iter().filter(|(version, _)| Some(version) > done.kept.newest());
        self.behind[newer.count()] += 1;
        let mut missed =
            before.acknowledged.iter().enumerate().filter(|(_, kept)| !config.versions.knows(&done.kept, kept));
        // The one that the most owners had comes last.
        let missed = missed.next_back();
        if let Some(age) = before.age.0 {
            self.ages.0.count(config, age, missed.is_some());
        }
        let Some((owners, _)) = missed else { return };
        self.stale_reads += 1;
        ruling.reach(STALE_READ);
        if owners + done.owners > copies {
            ruling.violate(QUORUMS_MEET, &[me]);
        }
    }

    fn on_written(&mut self, key: Key, done: &Done, copies: usize, config: &Config, ruling: &mut Ruling) {
        let acknowledged = Rc::make_mut(self.acknowledged.entry(key).or_default());
        acknowledged.resize(copies + 1, Kept::default());
        let place = &mut acknowledged[done.owners.min(copies)];
        *place = config.versions.merge(place, &done.kept);
        let Some(new) = done.kept.versions.last() else { return };
        let recent = Rc::make_mut(self.recent.entry(key).or_default());
        if config.versions == Versions::LastWriterWins
            && let Some(last) = recent.last()
        {
            let (older, newer) = if new.0 < last.0 { (new, last) } else { (last, new) };
            // Who sees a value and writes another one replaces it; a clock that is ahead does the opposite.
            let was_replaced = newer.1.knows(older.0.dot) || newer.0.dot == older.0.dot;
            if !was_replaced {
                self.lost_updates += 1;
                ruling.reach(LOST_UPDATE);
            }
        }
        recent.push(new.clone());
        recent.sort_unstable_by(|(one, _), (other, _)| one.cmp(other));
        recent.drain(..recent.len().saturating_sub(RECENT));
    }

    /// The keys that were ever stored.
    pub fn keys(&self) -> impl Iterator<Item = Key> {
        let mut keys: Vec<Key> = self.copies.keys().map(|(_, key)| *key).collect();
        keys.sort_unstable();
        keys.dedup();
        keys.into_iter()
    }
}
