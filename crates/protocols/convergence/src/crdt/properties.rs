//! Checks strong eventual consistency, and that the replicas converge to the correct value.

use super::node::{MonitorEvent, State, Update};
use super::{Crdt, Datatype};
use crate::lost_updates::LostUpdates;
use consistory_kernel::{Fingerprint, Map, MonitorReport, Observation, Observer, ProcessId};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::causality::OriginLog;
use consistory_protocol_api::properties;
use consistory_scene::Severity;
use std::rc::Rc;

/// The report that specifies the data types (INRIA RR-7506).
const SHAPIRO: &str = "Shapiro et al. 2011";
/// The paper that defines strong eventual consistency (also INRIA RR-7687).
const SHAPIRO_SSS: &str = "Shapiro et al. 2011, SSS";

properties! { "crdt.property." {
    /// Replicas that have applied the same updates have the same value.
    STRONG_CONVERGENCE = always "strong-convergence" from SHAPIRO_SSS;
    /// A replica's value equals the result of applying each of its updates once, in causal order.
    EVERY_UPDATE_COUNTS = always "every-update-counts" from SHAPIRO;
    /// Two updates are concurrent.
    CONCURRENT = sometimes "concurrent" from SHAPIRO;
    /// All live replicas have the same updates and the same value.
    AGREEMENT = eventually "agreement" from SHAPIRO;
    /// An acknowledged write to a register is discarded although no later write followed it.
    LOST_UPDATE = sometimes "lost-update" from SHAPIRO, harmful(Severity::Damage);
} }

/// A merge as `([receiver, sender], [local state, received state, result])`.
pub(super) type Merge<D> = ([ProcessId; 2], [Rc<State<D>>; 3]);

/// Checks the properties during a run.
#[derive(Clone, Default, Hash)]
pub(crate) struct Monitor<D: Datatype> {
    pub(super) updates: OriginLog<Rc<Update<D>>>,
    /// For each replica, its change count when last observed and its expected state.
    pub(super) expected: Vec<(u32, State<D>)>,
    /// The last merge of concurrent states or, until there is one, the last merge of any kind.
    pub(super) merge: Unhashed<Option<Merge<D>>>,
    lost_updates: Unhashed<LostUpdates>,
}

impl<D: Datatype> Observer<Crdt<D>> for Monitor<D> {
    fn observe(&mut self, observation: &Observation<'_, Crdt<D>>, report: &mut MonitorReport) {
        let versions = observation.disk().state.data.versions();
        let is_stored = |_, dot| versions.iter().any(|version| version.dot() == dot);
        if self.lost_updates.0.observe(observation, observation.node().and_then(|node| node.access.0), is_stored) {
            report.reach(LOST_UPDATE);
        }
        let me = observation.changed;
        let Some(node) = observation.node() else { return };
        self.expected.resize_with(observation.nodes.len(), Default::default);
        let (changes, expected) = &mut self.expected[me.index()];
        if core::mem::replace(changes, node.durable.changes) == node.durable.changes {
            return;
        }
        // The replica has lost disk writes. That is harmless unless it reuses a dot.
        if !node.clock().covers(&expected.clock) {
            *expected = State::default();
        }
        match &node.monitor_event.0 {
            Some(MonitorEvent::Updated(update)) => {
                if !update.dependencies.covers(self.updates.counts()) {
                    report.reach(CONCURRENT);
                }
                if update.number() <= self.updates.counts().get(update.source) {
                    report.violate(EVERY_UPDATE_COUNTS, &[me]);
                }
                self.updates.put(update.source, update.number(), Rc::clone(update));
            }
            Some(MonitorEvent::Merged { from, local, remote }) => {
                let is_fast_forward = |(_, [local, remote, _]): &Merge<D>| remote.clock.covers(&local.clock);
                let merge = ([me, *from], [local, remote, &node.durable.state].map(Rc::clone));
                if !is_fast_forward(&merge) || self.merge.0.as_ref().is_none_or(is_fast_forward) {
                    self.merge = Unhashed(Some(merge));
                }
            }
            None => {}
        }
        let new_updates = self.updates.between(&expected.clock, node.clock(), usize::MAX);
        // An update's version vector has a greater sum than that of any of its dependencies, so this order is causal.
        let ordered: Map<_, _> =
            new_updates.iter().map(|update| ((update.dependencies.total(), update.source), update)).collect();
        for update in ordered.values() {
            expected.data.apply(&update.effect);
        }
        expected.clock.join(node.clock());
        let value = node.data().value();
        report.check(EVERY_UPDATE_COUNTS, value == expected.data.value(), &[me]);
        for (id, other) in observation.up() {
            if id != me && other.clock() == node.clock() {
                report.check(STRONG_CONVERGENCE, other.data().value() == value, &[id.min(me), id.max(me)]);
            }
        }
    }

    fn fingerprint(&self, fingerprint: &mut Fingerprint) {
        fingerprint.add(&(self, &self.lost_updates.0));
    }
}
