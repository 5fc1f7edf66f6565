//! Checks that each snapshot is a consistent cut and has the correct total.

use super::ChandyLamport;
use super::ledger::Ledger;
use super::node::{LocalSnapshot, MonitorEvent, SnapshotId};
use consistory_kernel::{Map, MonitorReport, Observation, Observer, ProcessId, Time};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::causality::VectorClock;
use consistory_protocol_api::blocks::statistics::push_bounded;
use consistory_protocol_api::properties;
use std::collections::VecDeque;

const PAPER: &str = "Chandy, Lamport 1985";
/// The number of payments retained for the diagram.
const PAYMENTS_SHOWN_MAX: usize = 48;

properties! { "chandy-lamport.property." {
    /// No payment is received before its receiver's snapshot but sent after its sender's snapshot. Clients are outside
    /// the cut.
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
pub(super) struct History {
    pub(super) time: Unhashed<Time>,
    pub(super) deposited: i64,
    /// The sequence number of the last payment sent to each peer, and the highest received from each.
    pub(super) sent: VectorClock,
    pub(super) received: VectorClock,
    pub(super) record: Option<LocalSnapshot>,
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
pub(super) type Cut = Map<ProcessId, History>;

/// Checks the properties during a run.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Monitor {
    now: Cut,
    pub(super) open: Map<SnapshotId, Cut>,
    pub(super) payments: Unhashed<VecDeque<Payment>>,
    /// The last completed snapshot: its cut, the surrounding payments, its total and its completion time.
    pub(super) last: Unhashed<Option<CompletedSnapshot>>,
    pub(super) ledger: Unhashed<Ledger>,
    /// The sender and the receiver of the first payment that has crossed a cut backward.
    pub(super) backward: Unhashed<Option<[ProcessId; 2]>>,
}

pub(super) type CompletedSnapshot = (Cut, VecDeque<Payment>, i64, Time);

impl Observer<ChandyLamport> for Monitor {
    fn observe(&mut self, observation: &Observation<'_, ChandyLamport>, report: &mut MonitorReport) {
        self.ledger.0.observe(observation);
        let me = observation.changed;
        let Some(node) = observation.node() else { return };
        let history = self.now.entry(me).or_default();
        let payments = &mut self.payments.0;
        history.time = Unhashed(observation.time);
        for event in &node.monitor_events.0 {
            match *event {
                MonitorEvent::Deposited(amount) => history.deposited += amount,
                MonitorEvent::Paid(to, number, _) => {
                    history.sent.raise(to, number);
                    push_bounded(
                        payments,
                        PAYMENTS_SHOWN_MAX,
                        Payment { from: me, to, number, sent_at: observation.time, arrived_at: None },
                    );
                }
                MonitorEvent::Received(from, number, _) => {
                    history.received.raise(from, number);
                    if let Some(payment) =
                        payments.iter_mut().rfind(|one| (one.from, one.to, one.number) == (from, me, number))
                    {
                        payment.arrived_at = Some(observation.time);
                    }
                }
                MonitorEvent::Caught(..) | MonitorEvent::Marked(..) => {}
                MonitorEvent::Recorded(snapshot) => {
                    let cut = self.open.entry(snapshot).or_default();
                    for (id, other) in cut.iter().filter(|(id, _)| history.received.get(**id) > 0) {
                        let was_sent = history.received.get(*id) <= other.sent.get(me);
                        if !was_sent && self.backward.0.is_none() {
                            self.backward.0 = Some([*id, me]);
                        }
                        report.check(CONSISTENT_CUT, was_sent, &[me.min(*id), me.max(*id)]);
                    }
                    cut.insert(me, history.clone());
                }
                MonitorEvent::Closed(snapshot, record) => {
                    if record.in_flight != 0 {
                        report.reach(IN_FLIGHT);
                    }
                    if let Some(then) = self.open.get_mut(&snapshot).and_then(|cut| cut.get_mut(&me)) {
                        then.record = Some(record);
                    }
                }
                MonitorEvent::Counted(snapshot, sum) => {
                    let cut = self.open.remove(&snapshot).unwrap_or_default();
                    let deposited: i64 = cut.values().map(|history| history.deposited).sum();
                    report.check(MONEY_KEPT, deposited == sum, &[me]);
                    self.last = Unhashed(Some((cut, payments.clone(), sum, observation.time)));
                }
            }
        }
    }
}
