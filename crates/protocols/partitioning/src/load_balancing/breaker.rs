//! The users' circuit breaker. It opens after consecutive failures, rejects every request for a fixed interval, and then
//! lets a trial request decide whether it closes or opens again.

use super::Cx;
use super::node::Timer;
use consistory_kernel::{MarkKind, trace};
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::{Arg, text};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) enum BreakerState {
    #[default]
    Closed,
    Open,
    /// The next request is admitted as a trial.
    HalfOpen,
    /// Half-open, with a trial request outstanding.
    AwaitingTrial,
}

#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Breaker {
    pub(super) state: BreakerState,
    /// Increases whenever the breaker opens or closes. The outcome of an attempt counts only in the generation that
    /// admitted it, so a late response cannot close an open breaker.
    pub(super) generation: u32,
    failures: u32,
}

impl Breaker {
    /// Returns whether a new request may be sent.
    pub(super) fn admit(&mut self, cx: &mut Cx<'_>) -> bool {
        match self.state {
            BreakerState::Closed => true,
            BreakerState::Open | BreakerState::AwaitingTrial => false,
            BreakerState::HalfOpen => {
                self.state = BreakerState::AwaitingTrial;
                // Without a timeout, a lost trial never ends. Another one is admitted after the same interval.
                cx.set_timer_after(Timer::Breaker, cx.config().rest);
                true
            }
        }
    }

    pub(super) fn on_timer(&mut self, cx: &mut Cx<'_>) {
        trace!(cx, "cooled-down");
        if matches!(self.state, BreakerState::Closed | BreakerState::HalfOpen) {
            return;
        }
        trace!(cx, "half-open");
        if self.state == BreakerState::Open {
            because(cx, || Decision::cause(text!("load-balancing.half_opens")).on_card());
            cx.note("load-balancing.half_opens", &[]);
        }
        self.state = BreakerState::HalfOpen;
    }

    /// Records the outcome of an attempt that was admitted in `generation`.
    pub(super) fn on_outcome(&mut self, cx: &mut Cx<'_>, generation: u32, is_success: bool) {
        if generation != self.generation {
            return;
        }
        self.failures = if is_success { 0 } else { self.failures + 1 };
        let is_trial = !self.is_closed();
        if is_success && is_trial {
            trace!(cx, "close");
            because(cx, || Decision::step(text!("load-balancing.closes")).on_card());
            self.enter(BreakerState::Closed);
            cx.cancel_timer(Timer::Breaker);
            cx.mark(MarkKind::Milestone, "load-balancing.closes", &[]);
        } else if is_trial || (1..=self.failures).contains(&cx.config().breaker) {
            trace!(cx, "trip");
            let time = Arg::Time(cx.config().rest);
            if is_trial {
                because(cx, || Decision::step(text!("load-balancing.why.reopens", time)).on_card());
            } else {
                because(cx, || {
                    Decision::step(text!("load-balancing.why.trips", time, count = self.failures)).on_card()
                });
            }
            self.enter(BreakerState::Open);
            cx.set_timer_after(Timer::Breaker, cx.config().rest);
            cx.mark(MarkKind::Milestone, "load-balancing.trips", &[]);
        }
    }

    /// Closes the breaker because it has been switched off.
    pub(super) fn disable(&mut self) {
        if !self.is_closed() {
            self.enter(BreakerState::Closed);
        }
    }

    fn enter(&mut self, state: BreakerState) {
        *self = Self { state, generation: self.generation + 1, failures: 0 };
    }

    pub(super) fn is_closed(&self) -> bool {
        self.state == BreakerState::Closed
    }
}
