//! [`Cx`]: everything a protocol can do during a step.

use crate::core::Core;
use crate::facts::Fact;
use crate::journal::{Journal, MarkKind};
use crate::{
    Account, Body, Opaque, ProcessId, ProcessStatus, Protocol, Purpose, ReplyOf, Response, Time, TraceValue, WriteOf,
};
use core::any::Any;
use core::ops::RangeInclusive;
use std::rc::Rc;

/// The context of one step at one node.
///
/// Effects are collected here and applied when the step returns: first writes, then timers, then messages.
pub struct Cx<'a, P: Protocol> {
    pub(crate) me: ProcessId,
    pub(crate) config: &'a P::Config,
    pub(crate) core: &'a mut Core,
    pub(crate) clients: &'a [crate::ClientState],
    pub(crate) writes: &'a mut Vec<WriteOf<P>>,
    /// Timers to arm, each with its deadline; `None` cancels the timer.
    pub(crate) timers: &'a mut Vec<(P::Timer, Option<Time>)>,
    pub(crate) outbox: &'a mut Outbox,
    pub(crate) journal: &'a mut Journal,
}

/// The messages that a step sends, with their recipients. The buffers are reused across steps.
#[derive(Default)]
pub(crate) struct Outbox {
    pub(crate) sends: Vec<(ProcessId, Body)>,
    pub(crate) replies: Vec<(ProcessId, Body)>,
}

impl<P: Protocol> Cx<'_, P> {
    /// Queues `message` for node `to`. It is sent after this step's writes are durable.
    ///
    /// # Panics
    /// If `to` is not a node id. Use [`Cx::reply`] for a client.
    #[inline]
    pub fn send(&mut self, to: ProcessId, message: P::Message) {
        assert!(to.0 < self.core.nodes, "{} sends to {to}, which is not a node", self.me);
        self.outbox.sends.push((to, Body::peer(message)));
    }

    /// Queues the response to request `serial` of `client`. It is sent after this step's writes are durable.
    ///
    /// # Panics
    /// If `client` is not a client id.
    pub fn reply(&mut self, client: ProcessId, serial: u32, response: Response<ReplyOf<P>>) {
        let response = match response {
            Response::Done(reply) => Response::Done(Opaque::new(reply)),
            Response::Redirect(hint) => Response::Redirect(hint),
            Response::Failed => Response::Failed,
        };
        self.queue_response(client, serial, response);
    }

    /// Queues a successful response like [`Cx::reply`], with data that no digest, fingerprint or memory estimate includes.
    pub fn reply_extended(&mut self, client: ProcessId, serial: u32, reply: ReplyOf<P>, extension: impl Any) {
        self.queue_response(client, serial, Response::Done(Opaque::new(reply).extended(extension)));
    }

    /// Queues a successful response that also tells the client where to send its next request. See [`Protocol::BYZANTINE`].
    ///
    /// # Panics
    /// If `client` is not a client id.
    pub fn reply_naming_primary(&mut self, client: ProcessId, serial: u32, reply: ReplyOf<P>, primary: ProcessId) {
        self.queue_response(client, serial, Response::Done(Opaque::new(reply).with_primary(primary)));
    }

    /// Queues an error in response to one attempt of a request.
    ///
    /// # Panics
    /// If `client` is not a client id.
    pub fn reply_error(&mut self, client: ProcessId, serial: u32, error: crate::RequestError) {
        let facts =
            [("node", Fact::Process(self.me)), ("client", Fact::Process(client)), ("error", Fact::Word(error.word))];
        self.note("kernel.request_error", &facts);
        self.queue_response(client, serial, Response::Done(Opaque::new(error)));
    }

    /// Returns the behaviour of a Byzantine node, or `None` for a correct one. Only a Byzantine node may ask about others.
    pub fn behaviour(&self, node: ProcessId) -> Option<crate::Behaviour> {
        self.core.processes[node].behaviour
    }

    fn queue_response(&mut self, client: ProcessId, serial: u32, answer: Response<Opaque>) {
        let is_client = client.0 >= self.core.nodes && client.index() < self.core.processes.len();
        assert!(is_client, "{} replies to {client}, which is not a client", self.me);
        self.outbox.replies.push((client, Body::Response { serial, answer }));
    }

    /// Arms `timer` with a timeout drawn uniformly from `after`, in microseconds on this node's local clock.
    ///
    /// If the timer is already armed, it is reset.
    pub fn set_timer(&mut self, timer: P::Timer, after: RangeInclusive<Time>) {
        let local = self.journal.drawn(self.core.chooser.range(Purpose::Timers, *after.start(), *after.end()));
        let real = self.core.processes[self.me].real_duration(local);
        self.timers.push((timer, Some(self.core.time.saturating_add(real))));
    }

    /// Returns the serial number and the operation for which a client waits. No real node knows this: it is for an adapter
    /// that decodes a response on the client's behalf.
    pub fn pending_request(&self, client: ProcessId) -> Option<(u32, P::Op)> {
        let state = self.clients.get(client.index().checked_sub(self.core.nodes.into())?)?;
        Some((state.serial, state.pending.as_ref()?.op.get::<P::Op>().clone()))
    }

    /// Halts the run after this step, which could not be completed. `reason` is the word key of a clause.
    pub fn halt(&mut self, reason: &'static str) {
        self.core.halted = Some(crate::Limit::Protocol(reason));
    }

    /// Cancels `timer`. Does nothing if it is not armed.
    pub fn cancel_timer(&mut self, timer: P::Timer) {
        self.timers.push((timer, None));
    }

    /// Forces a write to stable storage. The write is durable before any message of this step leaves the node.
    pub fn persist(&mut self, write: WriteOf<P>) {
        self.writes.push(write);
    }

    /// Makes a nondeterministic choice and returns an option in `0..options`.
    ///
    /// The choice is random unless a script supplies it for `key`.
    pub fn choose(&mut self, key: &'static str, options: u32) -> u32 {
        self.journal.drawn(self.core.chooser.option(self.me, key, options))
    }

    /// Returns `true` with the given probability, in parts per million.
    ///
    /// The run's [`Chooser`](crate::Chooser) makes the draw, so a replay gets the same result. 0 and
    /// [`PPM`](crate::PPM) consume no random number.
    pub fn random_bool(&mut self, probability: crate::Ppm) -> bool {
        self.journal.drawn(self.core.chooser.chance(Purpose::Network, probability))
    }

    /// Returns a uniformly random index in `0..len`, or 0 if `len` is 0.
    ///
    /// Unlike [`Cx::choose`], it is never scripted or put to the user.
    pub fn random_index(&mut self, len: usize) -> usize {
        let index = self.core.chooser.range(Purpose::Protocol, 0, len.max(1) as u64 - 1);
        usize::try_from(self.journal.drawn(index)).unwrap_or(0)
    }

    /// Samples a duration from `distribution`, in microseconds.
    pub fn random_duration(&mut self, distribution: &crate::Latency) -> Time {
        self.journal.drawn(self.core.chooser.latency(Purpose::Clients, distribution))
    }

    /// Arms `timer` to fire after exactly `after` microseconds on this node's local clock.
    pub fn set_timer_after(&mut self, timer: P::Timer, after: Time) {
        self.set_timer(timer, after..=after);
    }

    /// Returns whether no edit has been applied yet. In [`Protocol::start`], this distinguishes the boot at the start
    /// of the run from a later join or restart.
    pub fn is_initial_boot(&self) -> bool {
        self.core.edits == 0
    }

    /// Returns whether a crash has ever erased this node's disk. A real node can tell, because a replacement disk lacks
    /// the label that the first one got at installation. Torn writes leave no such trace, and do not count.
    pub fn has_lost_disk(&self) -> bool {
        self.core.processes[self.me].has_lost_disk
    }

    /// Applies `write` to `cached`, the node's in-memory copy of its durable state, and [persists](Cx::persist) it.
    pub fn apply_and_persist(&mut self, cached: &mut P::Durable, write: WriteOf<P>) {
        crate::Storage::write(cached, &write);
        self.persist(write);
    }

    /// Returns the peer that follows `last` in id order, wrapping around and skipping this node, or `None` if there are
    /// no peers.
    pub fn peer_after(&self, last: ProcessId) -> Option<ProcessId> {
        self.peers().find(|peer| *peer > last).or_else(|| self.peers().next())
    }

    /// Adds a note to the journal. `key` is the word key of its sentence, and `facts` fill the placeholders.
    #[inline]
    pub fn note(&mut self, key: &'static str, facts: &[(&'static str, Fact)]) {
        let step = self.core.current();
        self.journal.note(step, self.me, None, key, facts);
    }

    /// Adds a [note](Cx::note) to the journal and marks it on the timeline.
    pub fn mark(&mut self, mark: MarkKind, key: &'static str, facts: &[(&'static str, Fact)]) {
        let step = self.core.current();
        self.journal.note(step, self.me, Some(mark), key, facts);
    }

    /// Returns whether this step is being executed to collect its [markers](crate::trace!).
    #[inline]
    pub fn is_tracing(&self) -> bool {
        self.journal.is_tracing()
    }

    /// Passes a marker. Use [`trace!`](crate::trace!), which does not evaluate the values unless they are needed.
    #[cold]
    #[inline(never)]
    pub fn trace(&self, marker: &'static str, values: &[TraceValue]) {
        self.journal.trace(self.me, marker, values);
    }

    /// Returns whether this step is being executed again to explain it.
    #[inline]
    pub fn is_explaining(&self) -> bool {
        self.journal.evidence().is_some()
    }

    /// Adds to the [evidence](crate::Evidence) of a step that [is being explained](Self::is_explaining).
    pub fn give_account(&self, content: Rc<dyn Any>) {
        if let Some(evidence) = self.journal.evidence() {
            evidence.accounts.borrow_mut().push(Account { step: self.core.current(), node: self.me, content });
        }
    }

    /// Reports this node's term, ballot or epoch. The timeline shows the highest one so far as a band.
    pub fn report_epoch(&mut self, epoch: u64) {
        if epoch > self.core.epoch {
            self.core.epoch = epoch;
            let step = self.core.current();
            self.journal.epoch(self.core.time, step, epoch);
        }
    }

    /// Returns this node's id.
    #[inline]
    pub fn me(&self) -> ProcessId {
        self.me
    }

    /// Returns the number of nodes, including crashed and absent ones.
    #[inline]
    pub fn node_count(&self) -> u16 {
        self.core.nodes
    }

    /// Returns whether `node` is currently a cluster member. See [`Protocol::MEMBERSHIP`].
    #[inline]
    pub fn is_member(&self, node: ProcessId) -> bool {
        self.core.processes.absent == 0 || self.core.processes[node].status != ProcessStatus::Absent
    }

    /// Iterates over the ids of all other nodes in ascending order.
    #[inline]
    pub fn peers(&self) -> impl Iterator<Item = ProcessId> + use<P> {
        let me = self.me;
        (0..self.core.nodes).map(ProcessId).filter(move |peer| *peer != me)
    }

    /// Returns the time on this node's local clock, in microseconds. It is subject to skew and jumps.
    pub fn now(&self) -> Time {
        self.core.processes[self.me].local_time(self.core.time)
    }

    /// Returns the number of node-to-node messages on the causal chain from a client's request to this step.
    ///
    /// It is 0 when a request arrives, one more than at the sender when a message arrives, and the same as in the
    /// arming step when a timer fires. It is a statistic, which the model checker keeps at 0: do not branch on it.
    pub fn message_delays(&self) -> u16 {
        self.core.delays
    }

    /// Returns the protocol's parameters.
    #[inline]
    pub fn config(&self) -> &P::Config {
        self.config
    }

    /// Returns whether `mutant` is active, that is, whether the rule that it names is disabled.
    #[inline]
    pub fn has_mutant(&self, mutant: P::Mutant) -> bool {
        self.core.mutants >> mutant.into() & 1 == 1
    }
}
