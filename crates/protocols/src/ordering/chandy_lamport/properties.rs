//! Checks that each snapshot is a consistent cut and has the correct total.

use super::ChandyLamport;
use super::node::{Deed, Name, Record};
use crate::api::metadata::properties;
use crate::blocks::applied_log::Aside;
use crate::blocks::causality::VectorClock;
use consistory_kernel::{Map, Observation, Observer, ProcessId, Ruling, Time};
use std::collections::VecDeque;

const PAPER: &str = "Chandy, Lamport 1985";
/// The number of payments retained for the diagram.
const DRAWN_MAX: usize = 48;

properties! { "chandy-lamport.property." {
    /// No payment is received before its receiver's snapshot but sent after its sender's snapshot.
    CONSISTENT_CUT = always "consistent-cut" from PAPER;
    /// A snapshot's total equals the deposits made before its cut.
    MONEY_KEPT = always "money-kept" from PAPER;
    /// A snapshot records money in flight.
    IN_FLIGHT = sometimes "in-flight" from PAPER;
    /// Every snapshot has completed.
    COMPLETE = eventually "complete" from PAPER;
} }

/// A summary of a branch's history up to some time.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Past {
    pub(super) time: Aside<Time>,
    deposited: i64,
    /// The sequence number of the last payment sent to each peer, and the highest received from each.
    pub(super) sent: VectorClock,
    pub(super) received: VectorClock,
    pub(super) record: Option<Record>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Payment {
    pub(super) from: ProcessId,
    pub(super) to: ProcessId,
    pub(super) number: u32,
    pub(super) sent_at: Time,
    pub(super) arrived_at: Option<Time>,
}

/// The point at which each branch recorded its state.
pub(super) type Cut = Map<ProcessId, Past>;

/// Checks the properties during a run.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    now: Cut,
    pub(super) open: Map<Name, Cut>,
    pub(super) payments: Aside<VecDeque<Payment>>,
    /// The last completed snapshot: its cut, the surrounding payments, its total and its completion time.
    pub(super) last: Aside<Option<Finished>>,
}

pub(super) type Finished = (Cut, VecDeque<Payment>, i64, Time);

impl Observer<ChandyLamport> for Monitor {
    fn observe(&mut self, seen: &Observation<'_, ChandyLamport>, ruling: &mut Ruling) {
        let (me, Some(node)) = (seen.changed, seen.node()) else { return };
        let (past, payments) = (self.now.entry(me).or_default(), &mut self.payments.0);
        past.time = Aside(seen.time);
        for deed in &node.deeds.0 {
            match *deed {
                Deed::Deposited(amount) => past.deposited += amount,
                Deed::Paid(to, number) => {
                    past.sent.raise(to, number);
                    if payments.len() == DRAWN_MAX {
                        payments.pop_front();
                    }
                    payments.push_back(Payment { from: me, to, number, sent_at: seen.time, arrived_at: None });
                }
                Deed::Received(from, number) => {
                    past.received.raise(from, number);
                    if let Some(payment) =
                        payments.iter_mut().rfind(|one| (one.from, one.to, one.number) == (from, me, number))
                    {
                        payment.arrived_at = Some(seen.time);
                    }
                }
                Deed::Recorded(name) => {
                    let cut = self.open.entry(name).or_default();
                    for (id, _) in cut.iter().filter(|(id, theirs)| past.received.of(**id) > theirs.sent.of(me)) {
                        ruling.violate(CONSISTENT_CUT, &[me.min(*id), me.max(*id)]);
                    }
                    cut.insert(me, past.clone());
                }
                Deed::Closed(name, record) => {
                    if record.in_flight != 0 {
                        ruling.reach(IN_FLIGHT);
                    }
                    if let Some(then) = self.open.get_mut(&name).and_then(|cut| cut.get_mut(&me)) {
                        then.record = Some(record);
                    }
                }
                Deed::Counted(name, sum) => {
                    let cut = self.open.remove(&name).unwrap_or_default();
                    if cut.values().map(|past| past.deposited).sum::<i64>() != sum {
                        ruling.violate(MONEY_KEPT, &[me]);
                    }
                    self.last = Aside(Some((cut, payments.clone(), sum, seen.time)));
                }
            }
        }
    }
}
