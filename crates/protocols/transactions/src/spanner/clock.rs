//! `TrueTime` (§3): an interval that contains the true time, from an NTP-style exchange and a bound on the drift.

use super::message::Message;
use super::node::{Node, Report, Timer};
use super::{Config, Cx, MASTER, Mutant};
use consistory_kernel::{Fact, MS, PPM, Ppm, ProcessId, Time, trace};
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::{Arg, text};

/// The longest time between a request's arrival at the time master and its response.
const SERVICE_TIME: Time = 2 * MS;

/// How far each server's clock starts ahead of the previous one's.
const INITIAL_OFFSET: Time = 100 * MS;

/// The error of two clock readings, which are whole microseconds.
const RESOLUTION: Time = 2;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Interval {
    pub(super) earliest: Time,
    pub(super) latest: Time,
}

impl Interval {
    /// Returns ε, half its width.
    pub(super) fn uncertainty(self) -> Time {
        self.latest.saturating_sub(self.earliest) / 2
    }

    pub(super) fn contains(self, time: Time) -> bool {
        (self.earliest..=self.latest).contains(&time)
    }
}

/// The four timestamps. The first and the last are by the server's clock, and the others by the master's.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Exchange(pub(super) [Time; 4]);

impl Exchange {
    /// Returns δ, the time that the two messages spent in the network.
    pub(super) fn delay(self) -> Time {
        let [t1, t2, t3, t4] = self.0;
        (t4 + t2).saturating_sub(t1 + t3)
    }

    /// Returns θ, the estimate of how far the master's clock is ahead.
    pub(super) fn offset(self) -> i64 {
        let [t1, t2, t3, t4] = self.0.map(u64::cast_signed);
        (t2 - t1).midpoint(t3 - t4)
    }
}

/// What a server knows about the time.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Clock {
    pub(super) exchange: Exchange,
    /// The interval at the end of the exchange.
    pub(super) interval: Interval,
    bound: Ppm,
}

impl Clock {
    /// Returns `TT.now()`, given the server's clock.
    pub(super) fn at(self, reading: Time) -> Interval {
        let [shortest, longest] = true_duration(reading.saturating_sub(self.exchange.0[3]), self.bound);
        Interval { earliest: self.interval.earliest + shortest, latest: self.interval.latest + longest }
    }
}

fn scale(time: Time, numerator: Ppm, denominator: Ppm) -> Time {
    Time::try_from(u128::from(time) * u128::from(numerator) / u128::from(denominator)).unwrap_or(Time::MAX)
}

/// Returns the least and the most true time in which a clock can advance by `measured`.
fn true_duration(measured: Time, bound: Ppm) -> [Time; 2] {
    [scale(measured, PPM, PPM + bound).saturating_sub(RESOLUTION), scale(measured, PPM, PPM - bound) + RESOLUTION]
}

/// Returns the reading of a server's clock, given its time in the simulator. Servers are fast and slow in turn.
pub(super) fn reading(config: &Config, server: ProcessId, time: Time) -> Time {
    let rate = if server.0 % 2 == 1 { PPM + config.drift } else { PPM - config.drift };
    Time::from(server.0) * INITIAL_OFFSET + scale(time, rate, PPM)
}

pub(super) fn read(cx: &Cx<'_>) -> Time {
    reading(cx.config(), cx.me(), cx.now())
}

pub(super) fn poll(cx: &mut Cx<'_>) {
    trace!(cx, "poll", Fact::Time(read(cx)));
    cx.send(MASTER, Message::GetTime(read(cx)));
    cx.set_timer_after(Timer::Poll, 2 * cx.config().heartbeat);
}

impl Node {
    pub(super) fn on_get_time(&mut self, cx: &mut Cx<'_>, from: ProcessId, t1: Time) {
        trace!(cx, "get-time");
        trace!(cx, "stamp", Fact::Time(cx.now()));
        if self.time_requests.is_empty() {
            cx.set_timer_after(Timer::Respond, SERVICE_TIME);
        }
        self.time_requests.insert(from, [t1, cx.now()]);
    }

    pub(super) fn send_time(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "send-time", Fact::Time(cx.now()));
        for (server, [t1, t2]) in core::mem::take(&mut self.time_requests).iter() {
            cx.send(*server, Message::Time([*t1, *t2, cx.now()]));
        }
    }

    pub(super) fn on_time(&mut self, cx: &mut Cx<'_>, [t1, t2, t3]: [Time; 3]) {
        let (t4, bound) = (read(cx), if cx.has_mutant(Mutant::IgnoreDrift) { 0 } else { cx.config().drift_bound });
        let exchange = Exchange([t1, t2, t3, t4]);
        trace!(cx, "time", Fact::Time(t4));
        // This is t4 + θ ± δ/2, plus the drift during the exchange.
        let mut interval =
            Interval { earliest: t3, latest: t3.max(t2 + true_duration(t4.saturating_sub(t1), bound)[1]) };
        if cx.has_mutant(Mutant::AssumeSymmetry) {
            let middle = interval.earliest.midpoint(interval.latest);
            interval = Interval { earliest: middle, latest: middle };
        }
        cx.set_timer_after(Timer::Poll, cx.config().poll);
        let contradicts = interval.latest < self.now.earliest || self.now.latest < interval.earliest;
        trace!(cx, "is-better", Fact::Time(interval.uncertainty()));
        if self.clock.is_none() || contradicts || interval.uncertainty() <= self.now.uncertainty() {
            trace!(cx, "adopt");
            let clock = Clock { exchange, interval, bound };
            self.reports.0.push(Report::Synchronised(clock, self.clock.map(|_| self.now)));
            self.now = interval;
            cx.note("spanner.synchronises", &[("epsilon", Fact::Time(interval.uncertainty()))]);
            if self.clock.replace(clock).is_none() {
                let epsilon = Arg::Time(interval.uncertainty());
                because(cx, || Decision::cause(text!("spanner.why.joins", epsilon)).on_card());
                self.join_shard(cx);
            }
        }
    }
}
