//! The coordinator role: the replica that receives a client request queries a majority, then updates a majority.

use super::message::{Cause, Message, Round, Tag, Version};
use super::node::{ClientRequest, Completed, Node, NumberedWrite, Operation, Phase, Write, version_facts};
use super::{Abd, Cx, Mutant, Timer, WRITER, Writers, notes, why};
use consistory_kernel::{Fact, MarkKind, NodeSet, ProcessId, Request, Response, trace};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::register::{Op, Reply};
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::text;

impl Operation {
    /// Returns the request of the current phase.
    fn request(&self) -> Message {
        let round = self.round;
        let key = self.asked.op.key();
        match self.phase {
            Phase::Query { .. } => Message::Query { round, key },
            Phase::Update { version } => {
                let cause = if self.asked.op.is_write() { Cause::Write } else { Cause::Read };
                Message::Update { round, key, version, cause }
            }
        }
    }
}

impl Node {
    /// Starts coordinating a client request, or repeats the reply to a duplicate.
    pub(super) fn on_request(&mut self, cx: &mut Cx<'_>, request: &Request<Abd>) {
        let Request { client, serial, op } = *request;
        let is_single_writer = cx.config().writers == Writers::One;
        if op.is_write() && is_single_writer && cx.me() != WRITER {
            trace!(cx, "redirect", client);
            because(cx, || Decision::cause(text!("abd.why.redirects", writer = WRITER)).for_request(client, serial));
            cx.note("abd.redirected", &[("client", Fact::Process(client)), ("writer", Fact::Process(WRITER))]);
            cx.reply(client, serial, Response::Redirect(Some(WRITER)));
            return;
        }
        if let Some((last, reply)) = self.answered.get(&client)
            && serial <= *last
        {
            if serial == *last {
                cx.reply(client, serial, Response::Done(*reply));
            }
            return;
        }
        if let Some(earlier) = self.running.get(&client) {
            if serial <= earlier.asked.serial {
                return;
            }
            // A client has one outstanding operation, so it has abandoned the earlier one.
            cx.note("abd.abandoned", &[("client", Fact::Process(client))]);
        }
        let asked = ClientRequest { client, serial, op };
        if op.is_write() && self.resume(cx, asked) {
            return;
        }
        trace!(cx, "request", client, serial);
        match op {
            Op::Write(_, value) if is_single_writer => {
                trace!(cx, "single-writer");
                let tag = self.new_tag(cx, asked, value, None);
                self.begin_update(cx, asked, Version { tag, value: Some(value) });
            }
            Op::Read(_) | Op::Write(..) => self.begin_query(cx, asked),
        }
    }

    /// Handles a write that was tagged before a restart. The client's latest write resumes with the same tag, so it
    /// takes effect at most once; an older write is dropped. Returns whether either case applied.
    fn resume(&mut self, cx: &mut Cx<'_>, request: ClientRequest) -> bool {
        let Some((last, number)) = self.durable.numbered.get(&request.client).copied() else { return false };
        let Op::Write(key, value) = request.op else { return false };
        if request.serial > last.serial {
            return false;
        }
        if request.serial == last.serial {
            let version = Version { tag: Tag { number, writer: cx.me() }, value: Some(value) };
            cx.note(notes::WRITE_RESUMED, &version_facts(("client", Fact::Process(request.client)), key, version));
            because(cx, || why::begins(cx, text!("abd.why.resumes", number), request));
            self.begin_update(cx, request, version);
        }
        true
    }

    /// Starts the query phase of a read or a multi-writer write. The coordinator's own copy counts as a response.
    fn begin_query(&mut self, cx: &mut Cx<'_>, request: ClientRequest) {
        let client = ("client", Fact::Process(request.client));
        let key = ("key", request.op.key().fact());
        match request.op {
            Op::Read(_) => cx.note(notes::READ_BEGUN, &[client, key]),
            Op::Write(_, value) => cx.note(notes::WRITE_BEGUN, &[client, key, ("value", Fact::Number(value))]),
        }
        let greatest = self.durable.version(request.op.key());
        trace!(cx, "query", greatest.tag.number, greatest.tag.writer);
        because(cx, || why::begins(cx, text!("abd.why.queries"), request));
        self.begin_phase(cx, request, Phase::Query { greatest, agreed: true });
    }

    /// Starts the update phase. The coordinator stores the version on its own disk before it sends it to other
    /// replicas.
    fn begin_update(&mut self, cx: &mut Cx<'_>, request: ClientRequest, version: Version) {
        trace!(cx, "update", version.tag.number, version.tag.writer, version.value);
        let is_new = self.store(cx, request.op.key(), version);
        self.repaired |= is_new && !request.op.is_write();
        trace!(cx, "send-update");
        self.begin_phase(cx, request, Phase::Update { version });
    }

    fn begin_phase(&mut self, cx: &mut Cx<'_>, request: ClientRequest, phase: Phase) {
        self.phases += 1;
        let round = Round { life: self.durable.life, number: self.phases };
        let answered = NodeSet::single(cx.me());
        self.running.insert(request.client, Operation { asked: request, round, phase, answered });
        self.send_requests(cx, request.client);
        if Self::quorum(cx) == 1 {
            self.end_phase(cx, request.client);
        }
    }

    /// Sends the current phase's request to every replica that has not responded, and arms the retry timer.
    fn send_requests(&self, cx: &mut Cx<'_>, client: ProcessId) {
        let Some(operation) = self.running.get(&client) else { return };
        let request = operation.request();
        for peer in cx.peers().filter(|peer| !operation.answered.contains(*peer)) {
            cx.send(peer, request);
        }
        cx.set_timer_after(Timer::Retry(client), cx.config().retry);
    }

    /// Retransmits the current phase's request, because a request or response may be lost. Retries are unlimited.
    pub(super) fn on_retry(&self, cx: &mut Cx<'_>, client: ProcessId) {
        let Some(operation) = self.running.get(&client) else { return };
        let missing = u32::from(cx.node_count().saturating_sub(operation.answered.count()));
        trace!(cx, "retry", missing);
        because(cx, || why::retries(cx, operation));
        cx.note(notes::RETRIED, &[("client", Fact::Process(client)), ("missing", Fact::count(missing))]);
        self.send_requests(cx, client);
    }

    /// Counts a response to the current query, and keeps the version with the greatest tag.
    pub(super) fn on_query_reply(&mut self, cx: &mut Cx<'_>, from: ProcessId, round: Round, version: Version) {
        trace!(cx, "query-reply", from);
        let takes_any = cx.has_mutant(Mutant::CountOldValues);
        let Some(operation) = self.running.values_mut().find(|operation| operation.round == round || takes_any) else {
            return;
        };
        let Phase::Query { greatest, agreed } = &mut operation.phase else { return };
        *agreed &= version.tag == greatest.tag;
        trace!(cx, "compare-reply", version.tag.number, version.tag.writer, greatest.tag.number, greatest.tag.writer);
        if version.tag > greatest.tag {
            trace!(cx, "raise-max");
            *greatest = version;
        }
        operation.answered.insert(from);
        let client = operation.asked.client;
        trace!(cx, "count-replies", operation.answered.count(), Self::quorum(cx));
        if u32::from(operation.answered.count()) >= Self::quorum(cx) {
            trace!(cx, "query-quorum");
            self.end_phase(cx, client);
        }
    }

    /// Counts an acknowledgement of the current update.
    pub(super) fn on_update_reply(&mut self, cx: &mut Cx<'_>, from: ProcessId, round: Round) {
        trace!(cx, "update-reply", from);
        let takes_any = cx.has_mutant(Mutant::CountOldResponses);
        let Some(operation) = self.running.values_mut().find(|operation| operation.round == round || takes_any) else {
            return;
        };
        let Phase::Update { .. } = operation.phase else { return };
        operation.answered.insert(from);
        let client = operation.asked.client;
        trace!(cx, "count-acks", operation.answered.count(), Self::quorum(cx));
        if u32::from(operation.answered.count()) >= Self::quorum(cx) {
            trace!(cx, "respond", client);
            self.end_phase(cx, client);
        }
    }

    /// Finishes the current phase after a majority has responded.
    fn end_phase(&mut self, cx: &mut Cx<'_>, client: ProcessId) {
        let Some(Operation { asked: request, phase, .. }) = self.running.get(&client).copied() else { return };
        match (phase, request.op) {
            (Phase::Query { greatest, agreed }, Op::Read(key)) => self.write_back(cx, request, key, greatest, agreed),
            (Phase::Query { greatest, .. }, Op::Write(_, value)) => {
                trace!(cx, "write-queried", greatest.tag.number, greatest.tag.writer);
                let tag = self.new_tag(cx, request, value, Some(greatest.tag.number));
                self.begin_update(cx, request, Version { tag, value: Some(value) });
            }
            (Phase::Update { version }, Op::Read(key) | Op::Write(key, _)) => {
                let facts = version_facts(("client", Fact::Process(client)), key, version);
                match (request.op, version.value) {
                    (Op::Write(..), _) => cx.mark(MarkKind::Commit, notes::WRITE_DONE, &facts),
                    (Op::Read(_), Some(_)) => cx.note(notes::READ_DONE, &facts),
                    (Op::Read(_), None) => cx.note(notes::READ_DONE_NOTHING, &facts),
                }
                self.complete(cx, request, version);
            }
        }
    }

    /// Writes back the version with the greatest tag before the read returns it. The read may have seen a write that
    /// reached only a minority, and no later read may miss that write.
    fn write_back(&mut self, cx: &mut Cx<'_>, request: ClientRequest, key: Key, greatest: Version, agreed: bool) {
        let facts = version_facts(("client", Fact::Process(request.client)), key, greatest);
        trace!(cx, "read-queried", greatest.tag.number, greatest.tag.writer);
        if cx.has_mutant(Mutant::SkipWriteBack) {
            cx.note(notes::READ_NOT_WRITTEN_BACK, &facts);
            self.complete(cx, request, greatest);
            return;
        }
        if !agreed {
            cx.mark(MarkKind::Milestone, notes::READ_DIFFERED, &facts);
        } else if greatest.value.is_some() {
            cx.note(notes::READ_AGREED, &facts);
        } else {
            cx.note(notes::READ_NOTHING, &facts);
        }
        trace!(cx, "write-back");
        because(cx, || why::writes_back(cx, &self.running[&request.client], agreed));
        self.begin_update(cx, request, greatest);
    }

    /// Returns a tag for a new value. Its number exceeds `queried`, the greatest that a majority reported, and every
    /// number that this writer has used, so no tag stands for two values. The number is persisted before it is sent.
    fn new_tag(&mut self, cx: &mut Cx<'_>, request: ClientRequest, value: i64, queried: Option<u32>) -> Tag {
        let used = self.durable.number;
        let highest = match queried {
            Some(queried) if cx.has_mutant(Mutant::ForgetNumber) => queried,
            Some(queried) => queried.max(used),
            None => used,
        };
        let number = highest.saturating_add(1);
        trace!(cx, "new-tag", queried.unwrap_or(used), used);
        trace!(cx, "take-number", number);
        because(cx, || why::tags(cx, request, number, queried.and(self.running.get(&request.client)), used));
        cx.apply_and_persist(&mut self.durable, Write::Number(NumberedWrite { number, asked: request }));
        let client = ("client", Fact::Process(request.client));
        let key = ("key", request.op.key().fact());
        let value = ("value", Fact::Number(value));
        let chosen = ("number", Fact::count(number));
        let used = ("used", Fact::count(used));
        match queried.map(Fact::count) {
            Some(told) => cx.note(notes::WRITE_TAGGED, &[client, key, value, chosen, ("told", told), used]),
            None => cx.note(notes::WRITE_COUNTED, &[client, key, value, chosen, used]),
        }
        Tag { number, writer: cx.me() }
    }

    /// Replies to the client, and caches the reply for duplicate requests.
    fn complete(&mut self, cx: &mut Cx<'_>, request: ClientRequest, version: Version) {
        let ClientRequest { client, serial, op } = request;
        let reply = if op.is_write() { Reply::Written } else { Reply::Read(version.value) };
        because(cx, || why::responds(cx, &self.running[&client]));
        self.running.remove(&client);
        cx.cancel_timer(Timer::Retry(client));
        self.answered.insert(client, (serial, reply));
        self.completed = Some(Completed { asked: request, version });
        cx.reply(client, serial, Response::Done(reply));
    }
}
