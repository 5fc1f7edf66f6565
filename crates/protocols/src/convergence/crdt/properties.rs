//! Strong eventual consistency, and that what the copies agree on is right.

use super::node::{Deed, State, Update};
use super::{Crdt, Datatype};
use crate::api::metadata::properties;
use crate::blocks::applied_log::Aside;
use crate::blocks::causality::ByOrigin;
use consistory_kernel::{Map, Observation, Observer, ProcessId, Ruling};
use std::rc::Rc;

const SHAPIRO: &str = "Shapiro et al. 2011";

properties! { "crdt.property." {
    /// Replicas that have the same updates have the same value.
    STRONG_CONVERGENCE = always "strong-convergence" from SHAPIRO;
    /// A replica's value is what the effects of its updates give, each performed once and in causal order.
    EVERY_UPDATE_COUNTS = always "every-update-counts" from SHAPIRO;
    /// An update is made without knowledge of an earlier one.
    CONCURRENT = sometimes "concurrent" from SHAPIRO;
    /// All replicas that are up have the same updates and the same value.
    AGREEMENT = eventually "agreement" from SHAPIRO;
} }

/// A merge: at which node and from which; its own state, what arrived, and the result.
pub(super) type Merge<D> = ([ProcessId; 2], [Rc<State<D>>; 3]);

/// What judges the properties along a run.
#[derive(Clone, Default, Hash)]
pub struct Monitor<D: Datatype> {
    pub(super) updates: ByOrigin<Rc<Update<D>>>,
    /// For each node, what it should have, and after which of its changes.
    expected: Vec<(u32, State<D>)>,
    /// The last merge of concurrent states; as long as there was none, the last of any.
    pub(super) merge: Aside<Option<Merge<D>>>,
}

impl<D: Datatype> Observer<Crdt<D>> for Monitor<D> {
    fn observe(&mut self, seen: &Observation<'_, Crdt<D>>, ruling: &mut Ruling) {
        let (me, Some(node)) = (seen.changed, seen.node()) else { return };
        self.expected.resize_with(seen.nodes.len(), Default::default);
        let (changes, expected) = &mut self.expected[me.index()];
        if core::mem::replace(changes, node.durable.changes) == node.durable.changes {
            return;
        }
        // A disk that forgets does no harm until the node gives a number to a second update.
        if !node.clock().covers(&expected.clock) {
            *expected = State::default();
        }
        match &node.deed.0 {
            Some(Deed::Made(update)) => {
                if !update.after.covers(self.updates.counts()) {
                    ruling.reach(CONCURRENT);
                }
                if update.number() <= self.updates.counts().of(me) {
                    ruling.violate(EVERY_UPDATE_COUNTS, &[me]);
                }
                self.updates.put(me, update.number(), Rc::clone(update));
            }
            Some(Deed::Merged { from, mine, theirs }) => {
                let is_plain = |(_, [mine, theirs, _]): &Merge<D>| theirs.clock.covers(&mine.clock);
                let merge = ([me, *from], [mine, theirs, &node.durable.state].map(Rc::clone));
                if !is_plain(&merge) || self.merge.0.as_ref().is_none_or(is_plain) {
                    self.merge = Aside(Some(merge));
                }
            }
            None => {}
        }
        let news = self.updates.between(&expected.clock, node.clock(), usize::MAX);
        // An update knows more than each that it follows.
        let ordered: Map<_, _> = news.iter().map(|update| ((update.after.total(), update.source), update)).collect();
        for update in ordered.values() {
            expected.data.apply(&update.effect);
        }
        expected.clock.join(node.clock());
        let value = node.data().value();
        if value != expected.data.value() {
            ruling.violate(EVERY_UPDATE_COUNTS, &[me]);
        }
        for (id, other) in seen.up() {
            if id != me && other.clock() == node.clock() && other.data().value() != value {
                ruling.violate(STRONG_CONVERGENCE, &[id.min(me), id.max(me)]);
            }
        }
    }
}
