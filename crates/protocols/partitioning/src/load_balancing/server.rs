//! A server with a FIFO queue. It drops the losing attempt of a hedged request, but is not notified when a request
//! times out.

use super::node::{Attempt, BALANCER, Command, Job, Message, MonitorEvent, Timer};
use super::{Cx, LoadBalancing, Mutant, Policy, why};
use consistory_kernel::{Event, Fact, Map, Time, trace};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::numbers::{permille, saturating_u32};
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;
use std::collections::VecDeque;

/// A job that is being processed.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct RunningJob {
    pub(super) job: Job,
    started_at: Time,
    /// The service time at this server's speed.
    takes: Time,
}

#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Server {
    /// The waiting jobs, each with the health check queued behind it, if any.
    pub(super) queue: VecDeque<(Job, Option<u32>)>,
    /// The running jobs, by sequence number.
    pub(super) serving: Map<u32, RunningJob>,
    started: u32,
    /// The speed in percent.
    pub(super) speed: u32,
    restarted_at: Option<Time>,
    pub(super) monitor_events: Unhashed<Vec<MonitorEvent>>,
}

impl Server {
    pub(super) fn start(cx: &mut Cx<'_>) -> Self {
        if !cx.is_initial_boot() {
            cx.send(BALANCER, Message::Hello);
        }
        Self { speed: 100, restarted_at: (!cx.is_initial_boot()).then(|| cx.now()), ..Self::default() }
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: &Event<LoadBalancing>) {
        self.monitor_events.0.clear();
        match *event {
            Event::Message { message: Message::Request(job), .. } => {
                let is_full = (1..=saturating_u32(self.queue.len())).contains(&cx.config().queue);
                trace!(cx, "job", job.attempt.1);
                trace!(cx, "is-full", self.queue.len(), Some(cx.config().queue).filter(|limit| *limit > 0));
                if is_full && !(job.attempt.1 > 1 && cx.has_mutant(Mutant::RetriesPass)) {
                    trace!(cx, "shed");
                    let sheds = || Decision::step(text!("load-balancing.why.sheds", limit = cx.config().queue));
                    because(cx, || sheds().sets(job.attempt));
                    return cx.send(BALANCER, Message::Response { attempt: job.attempt, is_success: false });
                }
                trace!(cx, "enqueue");
                because(cx, || why::queues(self, job.attempt).sets(cx.me()));
                self.queue.push_back((job, None));
                self.monitor_events.0.push(MonitorEvent::Queued);
            }
            Event::Message { message: Message::Check(check), .. } => {
                trace!(cx, "on-check");
                trace!(cx, "queue-check");
                if !self.queue.is_empty() {
                    let delays = || text!("load-balancing.why.delays_check", count = self.queue.len());
                    because(cx, || Decision::cause(delays()).sets((cx.me(), check)));
                }
                match self.queue.back_mut() {
                    Some((_, behind)) => *behind = Some(check),
                    None => cx.send(BALANCER, Message::Healthy(check)),
                }
            }
            Event::Message { message: Message::Order(Command::Speed(speed)), .. } => self.speed = speed,
            Event::Timer(Timer::Finish(number)) => {
                let Some(RunningJob { job, takes, .. }) = self.serving.remove(&number) else { return };
                trace!(cx, "finish");
                because(cx, || why::finishes(self, takes).on_card().uses(cx.me()));
                self.monitor_events.0.push(MonitorEvent::Worked { request: job.attempt.0, took: takes });
                cx.send(BALANCER, Message::Response { attempt: job.attempt, is_success: true });
                self.maybe_report_idle(cx);
            }
            Event::Message { message: Message::Abort(attempt), .. } => self.abort(cx, attempt),
            Event::Message { .. } | Event::Timer(_) => {}
            Event::Client(ref request) => match request.op {},
        }
        if self.serving.len() < cx.config().capacity as usize
            && let Some((job, check)) = self.queue.pop_front()
        {
            if let Some(check) = check {
                cx.send(BALANCER, Message::Healthy(check));
            }
            // A cold server starts at a quarter of its speed.
            let uptime = self.restarted_at.map(|since| cx.now().saturating_sub(since));
            let warmed_up = uptime.and_then(|uptime| permille(uptime, cx.config().warm_up));
            let warmth = warmed_up.map_or(1_000, |share| 250 + share.min(1_000) * 3 / 4);
            let takes = job.work * 100_000 / (u64::from(self.speed) * warmth);
            trace!(cx, "serve", Fact::Time(takes));
            self.started += 1;
            self.serving.insert(self.started, RunningJob { job, started_at: cx.now(), takes });
            cx.set_timer_after(Timer::Finish(self.started), takes);
        }
    }

    /// Drops an attempt, whether it is waiting or running.
    fn abort(&mut self, cx: &mut Cx<'_>, attempt: Attempt) {
        trace!(cx, "abort");
        trace!(cx, "end-aborted");
        if let Some(position) = self.queue.iter().position(|(job, _)| job.attempt == attempt) {
            // A health check that waited behind the job moves up.
            if let Some((_, Some(check))) = self.queue.remove(position) {
                match position.checked_sub(1) {
                    Some(ahead) => self.queue[ahead].1 = Some(check),
                    None => cx.send(BALANCER, Message::Healthy(check)),
                }
            }
            return;
        }
        let Some((&number, &running)) = self.serving.iter().find(|(_, running)| running.job.attempt == attempt) else {
            return;
        };
        self.serving.remove(&number);
        cx.cancel_timer(Timer::Finish(number));
        let took = cx.now().saturating_sub(running.started_at).min(running.takes);
        self.monitor_events.0.push(MonitorEvent::Aborted { took });
        self.maybe_report_idle(cx);
    }

    fn maybe_report_idle(&self, cx: &mut Cx<'_>) {
        if self.queue.is_empty() && cx.config().policy == Policy::IdleQueue {
            cx.send(BALANCER, Message::Idle);
        }
    }
}
