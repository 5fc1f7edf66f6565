//! Service times (§5.1): a server works on one request or update at a time, in the order of arrival.

use super::Cx;
use super::node::{Message, ServerEvent, Timer, Update};
use super::server::{Server, server_for};
use consistory_kernel::{ProcessId, Time, trace};
use consistory_protocol_api::blocks::kv;
use consistory_protocol_api::blocks::numbers::saturating_u32;

/// The number of waiting jobs at which further ones are dropped. Their senders repeat them.
const QUEUE_MAX: usize = 1_024;

/// What a server has received.
#[derive(Clone, Debug, Hash)]
pub(super) enum Job {
    Request(Update),
    Message(ProcessId, Message),
}

impl Server {
    /// Handles a job at once if it takes no time, and otherwise queues it.
    pub(super) fn receive(&mut self, cx: &mut Cx<'_>, job: Job, events: &mut Vec<ServerEvent>) {
        let time = self.service_time(cx, &job);
        if time == 0 {
            return self.handle(cx, job, events);
        }
        trace!(cx, "job", self.queue.len());
        if self.queue.is_empty() {
            cx.set_timer_after(Timer::Served, time);
        }
        if self.queue.len() < QUEUE_MAX {
            trace!(cx, "enqueue");
            self.queue.push_back(job);
        }
    }

    pub(super) fn on_served(&mut self, cx: &mut Cx<'_>, events: &mut Vec<ServerEvent>) {
        if let Some(job) = self.queue.pop_front() {
            self.handle(cx, job, events);
        }
        if let Some(next) = self.queue.front() {
            cx.set_timer_after(Timer::Served, self.service_time(cx, next));
        }
    }

    /// Redirects, duplicates and control messages take no time.
    fn service_time(&self, cx: &Cx<'_>, job: &Job) -> Time {
        match job {
            Job::Request(request) if server_for(&self.chain, request.op) != Some(cx.me()) => 0,
            Job::Request(Update { op: kv::Op::Read(_), .. }) => cx.config().query_time,
            Job::Request(_) => cx.config().update_time,
            Job::Message(_, Message::Updates { after, updates, .. }) => {
                let known = self.length().saturating_sub(*after);
                cx.config().apply_time * u64::from(saturating_u32(updates.len()).saturating_sub(known))
            }
            Job::Message(..) => 0,
        }
    }
}
