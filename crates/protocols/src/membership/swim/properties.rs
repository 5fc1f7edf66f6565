//! SWIM's properties, and the metrics from its paper.

use super::Swim;
use super::members::News;
use super::node::Deed;
use crate::api::metadata::properties;
use crate::blocks::measurement::{Members, Series, Tally};
use crate::membership::detection::{Opinion, Score};
use consistory_kernel::{Observation, Observer, ProcessId, Ruling, Set};
use consistory_scene::Harm;

properties! { "swim.property." {
    /// An incarnation of a member is declared dead only after it was suspected.
    SUSPECTED_FIRST = always "suspected-first" from "§4.2";
    /// A node's view of a member never reverts to an earlier incarnation.
    NEWEST_WINS = always "newest-wins" from "§4.2";
    /// A member refutes a suspicion by raising its incarnation number.
    REFUTED = sometimes "refuted" from "§4.2";
    /// False positive: a live node is declared dead.
    FALSE_ALARM = sometimes "false-alarm" from "Chandra, Toueg 1996", harmful(Harm::Setback);
    /// Every live node has declared exactly the crashed nodes dead.
    EXACT = eventually "exact" from "Chandra, Toueg 1996";
} }

/// Checks the properties during a run and collects metrics.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    pub(super) score: Score,
    suspected: Set<(ProcessId, u32)>,
    /// The crashed nodes that have not been pinged since their crash.
    unnoticed: Members,
    /// The times from a crash to the first ping, in thousandths of a protocol period.
    pub(super) first_pings: Tally,
    /// The number of probes of live members, and how many of them failed.
    pub(super) probes: u64,
    pub(super) failed: u64,
    /// The node that crashed last, and the nodes that suspect it or have declared it dead.
    pub(super) victim: Option<ProcessId>,
    doubters: Members,
    count: u32,
    pub(super) curve: Series,
}

impl Observer<Swim> for Monitor {
    fn observe(&mut self, seen: &Observation<'_, Swim>, ruling: &mut Ruling) {
        self.score.see(seen);
        let Some(node) = seen.node() else {
            self.unnoticed.insert(seen.changed);
            (self.victim, self.doubters, self.count) = (Some(seen.changed), Members::default(), 0);
            return self.curve.set(seen.time, 0);
        };
        for deed in &node.deeds.0 {
            match *deed {
                Deed::Pinged(target) => {
                    if let Some(since) = self.score.down.get(&target)
                        && self.unnoticed.remove(target)
                    {
                        self.first_pings.add((seen.time - since) * 1_000 / seen.config.period);
                    }
                }
                Deed::Probed { target, is_answered } => {
                    if seen.nodes[target.index()].is_some() {
                        self.probes += 1;
                        self.failed += u64::from(!is_answered);
                    }
                }
                Deed::Refuted => ruling.reach(REFUTED),
                Deed::Learnt { before, news: News { about, belief: (incarnation, opinion), .. } } => {
                    if incarnation < before.0 {
                        ruling.violate(NEWEST_WINS, &[seen.changed]);
                    }
                    if opinion == Opinion::Suspect {
                        self.suspected.insert((about, incarnation));
                    }
                    if opinion == Opinion::Dead && !self.suspected.contains(&(about, incarnation)) {
                        ruling.violate(SUSPECTED_FIRST, &[seen.changed, about]);
                    }
                    if opinion == Opinion::Dead && before.1 != opinion && !self.score.declare(about, seen.time) {
                        ruling.reach(FALSE_ALARM);
                    }
                    if self.victim == Some(about) {
                        if opinion == Opinion::Alive {
                            self.count -= u32::from(self.doubters.remove(seen.changed));
                        } else {
                            self.count += u32::from(self.doubters.insert(seen.changed));
                        }
                        self.curve.set(seen.time, self.count);
                    }
                }
            }
        }
    }
}
