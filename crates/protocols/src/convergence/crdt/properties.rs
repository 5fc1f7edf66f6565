//! Checks strong eventual consistency, and that the replicas converge to the correct value.

use super::node::{MonitorEvent, State, Update};
use super::{Crdt, Datatype};
use crate::api::metadata::properties;
use crate::blocks::applied_log::Unhashed;
use crate::blocks::causality::OriginLog;
use consistory_kernel::{Map, MonitorReport, Observation, Observer, ProcessId};
use std::rc::Rc;

const SHAPIRO: &str = "Shapiro et al. 2011";

properties! { "crdt.property." {
    /// Replicas that have applied the same updates have the same value.
    STRONG_CONVERGENCE = always "strong-convergence" from SHAPIRO;
    /// A replica's value equals the result of applying each of its updates once, in causal order.
    EVERY_UPDATE_COUNTS = always "every-update-counts" from SHAPIRO;
    /// Two updates are concurrent.
    CONCURRENT = sometimes "concurrent" from SHAPIRO;
    /// All live replicas have the same updates and the same value.
    AGREEMENT = eventually "agreement" from SHAPIRO;
} }

/// A merge as `([receiver, sender], [local state, received state, result])`.
pub(super) type Merge<D> = ([ProcessId; 2], [Rc<State<D>>; 3]);

/// Checks the properties during a run.
#[derive(Clone, Default, Hash)]
pub struct Monitor<D: Datatype> {
    pub(super) updates: OriginLog<Rc<Update<D>>>,
    /// For each replica, its change count when last observed and its expected state.
    expected: Vec<(u32, State<D>)>,
    /// The last merge of concurrent states or, until there is one, the last merge of any kind.
    pub(super) merge: Unhashed<Option<Merge<D>>>,
}

impl<D: Datatype> Observer<Crdt<D>> for Monitor<D> {
    fn observe(&mut self, observation: &Observation<'_, Crdt<D>>, report: &mut MonitorReport) {
        let (me, Some(node)) = (observation.changed, observation.node()) else { return };
        self.expected.resize_with(observation.nodes.len(), Default::default);
        let (changes, expected) = &mut self.expected[me.index()];
        if core::mem::replace(changes, node.durable.changes) == node.durable.changes {
            return;
        }
        // Lost disk writes are harmless until the replica reuses a sequence number.
        if !node.clock().covers(&expected.clock) {
            *expected = State::default();
        }
        match &node.monitor_event.0 {
            Some(MonitorEvent::Updated(update)) => {
                if !update.dependencies.covers(self.updates.counts()) {
                    report.reach(CONCURRENT);
                }
                if update.number() <= self.updates.counts().get(me) {
                    report.violate(EVERY_UPDATE_COUNTS, &[me]);
                }
                self.updates.put(me, update.number(), Rc::clone(update));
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
        if value != expected.data.value() {
            report.violate(EVERY_UPDATE_COUNTS, &[me]);
        }
        for (id, other) in observation.up() {
            if id != me && other.clock() == node.clock() && other.data().value() != value {
                report.violate(STRONG_CONVERGENCE, &[id.min(me), id.max(me)]);
            }
        }
    }
}
