//! Chord's guarantees. They hold while the number of consecutive failed nodes is less than the successor list length.

use super::node::Deed;
use super::{Chord, Config, audit};
use crate::api::metadata::properties;
use crate::blocks::kv::Key;
use crate::blocks::measurement::Series;
use crate::blocks::numbers::small;
use crate::partitioning::dht;
use crate::partitioning::dht::{Item, Lookups};
use consistory_kernel::{Map, Observation, Observer, ProcessId, Ruling, Time};
use consistory_scene::{CROWD_FROM, Harm};

properties! { "chord.property." {
    /// Following live successors from any member leads to a single ordered ring, within the failure bound.
    ONE_RING = always "one-ring" from "Zave 2017", unless(dht::BEYOND);
    /// Once the ring has had time to stabilise, a lookup finds the first member at or after the key.
    RIGHT_LOOKUPS = always "right-lookups" from "Stoica et al. 2001", unless(dht::BEYOND);
    /// An acknowledged key survives while fewer consecutive nodes fail than it has replicas.
    NO_KEY_LOST = always "no-key-lost" from "Stoica et al. 2001", unless(dht::BEYOND);
    /// The failure bound is exceeded before repair. No guarantee holds until the ring has recovered.
    OVERWHELMED = sometimes "overwhelmed" from "Zave 2017", harmful(Harm::Setback);
    /// No node has an acknowledged key any more.
    KEY_LOST = sometimes "key-lost" from "Stoica et al. 2001", harmful(Harm::Damage);
    /// All successor lists and predecessors are correct, and every key is on the right nodes.
    IDEAL = eventually "ideal" from "Zave 2017", unless(dht::BEYOND);
} }

/// A node's membership since the ring was last stable.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Standing {
    Out,
    Stayed,
    Failed,
}

/// Checks the properties during a run and collects metrics.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    standings: Vec<Standing>,
    is_member: Vec<bool>,
    /// The number of joins and departures since the ring was last stable, and the time of the last one.
    changes: u64,
    changed_at: Time,
    is_overwhelmed: bool,
    /// The number of steps since the first change that has not been audited.
    unaudited: Option<u32>,
    pub(super) ideal_since: Option<Time>,
    /// The acknowledged keys, each with the time since when no node has had it. Such a key may still be in flight.
    pub(super) kept: Map<Key, (Item, Option<Time>)>,
    pub(super) lost: u64,
    pub(super) moved: u64,
    pub(super) lookups: Lookups,
    pub(super) mistaken: Series,
}

impl Observer<Chord> for Monitor {
    fn observe(&mut self, seen: &Observation<'_, Chord>, ruling: &mut Ruling) {
        let (config, me) = (seen.config, seen.changed);
        if self.standings.is_empty() {
            self.is_member = (0..).map(ProcessId).take(seen.nodes.len()).map(|id| config.is_founder(id)).collect();
            self.rest();
        }
        // After four timeouts, no earlier message or timer remains.
        if self.changes > 0 && self.ideal_since.is_some_and(|since| seen.time > since + 4 * config.timeout) {
            self.rest();
        }
        let is_member = audit::member(seen, me).is_some();
        if core::mem::replace(&mut self.is_member[me.index()], is_member) != is_member {
            if !is_member {
                self.standings[me.index()] = Standing::Failed;
            }
            (self.changes, self.changed_at, self.ideal_since) = (self.changes + 1, seen.time, None);
        }
        for deed in seen.node().map_or(&[Deed::Changed][..], |node| &node.deeds.0) {
            match deed {
                Deed::Changed => {
                    self.unaudited.get_or_insert(0);
                }
                Deed::Received => self.moved += 1,
                Deed::Acknowledged(key, item) => {
                    let (kept, _) = self.kept.entry(*key).or_insert((*item, None));
                    *kept = (*kept).max(*item);
                    self.unaudited.get_or_insert(0);
                }
                Deed::Ended { ended, is_counted } => {
                    let right = audit::members(seen, ended.place).next();
                    if *is_counted {
                        self.lookups.add(ended, right);
                    }
                    let needed = (self.changes + 1) * (config.stabilise + 3 * config.timeout);
                    let is_stable = self.changes == 0 || seen.time > self.changed_at + needed && !self.is_overwhelmed;
                    if is_stable && ended.found.is_some() && ended.found != right {
                        ruling.violate(RIGHT_LOOKUPS, &[me]);
                    }
                }
            }
        }
        let Some(steps) = &mut self.unaudited else { return };
        *steps += 1;
        let is_booting = seen.time == 0 && self.changes == 0 && me.0 + 1 < config.ids.founders;
        // Audit less often when there are many nodes or keys, so that the amortised cost per step is constant.
        let crowd = if seen.nodes.len() < CROWD_FROM.into() { 0 } else { seen.members() };
        if !is_booting && *steps as usize >= crowd + self.kept.len() / 16 {
            self.audit(seen, ruling);
        }
    }
}

impl Monitor {
    fn rest(&mut self) {
        self.standings = self.is_member.iter().map(|is| if *is { Standing::Stayed } else { Standing::Out }).collect();
        (self.changes, self.is_overwhelmed) = (0, false);
    }

    /// Returns whether a whole successor list's worth of nodes failed between two survivors, or no node survived.
    fn has_gap(&self, config: &Config) -> bool {
        let (mut failed, points) = (0, &config.ids.circle.points);
        !self.standings.contains(&Standing::Stayed)
            || points.iter().chain(points).any(|(_, id)| {
                match self.standings[id.index()] {
                    Standing::Stayed => failed = 0,
                    Standing::Failed => failed += 1,
                    Standing::Out => {}
                }
                failed >= config.successors
            })
    }

    fn audit(&mut self, seen: &Observation<'_, Chord>, ruling: &mut Ruling) {
        self.unaudited = None;
        self.is_overwhelmed = self.has_gap(seen.config);
        if self.is_overwhelmed {
            ruling.reach(OVERWHELMED);
        } else if let Some(id) = audit::break_in(seen) {
            ruling.violate(ONE_RING, &[id]);
        }
        let mistaken = audit::mistaken(seen);
        self.mistaken.set(seen.time, small(mistaken));
        let (mut is_ideal, before) = (mistaken == 0, self.kept.len());
        self.kept.retain(|key, (item, missing)| {
            let is_placed = audit::is_placed(seen, *key, *item);
            is_ideal &= is_placed == Some(true);
            *missing = is_placed.is_none().then(|| missing.unwrap_or(seen.time));
            if missing.is_some() {
                self.unaudited = Some(0);
            }
            missing.is_none_or(|since| seen.time < since + seen.config.timeout)
        });
        if self.kept.len() < before {
            self.lost += (before - self.kept.len()) as u64;
            ruling.reach(KEY_LOST);
            if !self.is_overwhelmed {
                ruling.violate(NO_KEY_LOST, &[]);
            }
        }
        self.ideal_since = is_ideal.then(|| self.ideal_since.unwrap_or(seen.time));
    }
}
