//! A process's state machine: its vote, the votes it has received, and its decision.

use super::{Cx, MajorityVote, Message, Mutant, Timer, why};
use crate::single_value::{Decided, Proposal, Propose};
use consistory_kernel::{Event, Fact, Map, MarkKind, Never, NodeSet, ProcessId, Request, Response, Storage, trace};
use consistory_protocol_api::decisions::because;
use core::cmp::Reverse;

/// Persistent state, which survives a crash.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Durable {
    /// The process's vote.
    pub vote: Option<Proposal>,
}

impl Storage for Durable {
    type Write = Proposal;
    type Directive = Never;

    fn write(&mut self, write: &Proposal) {
        self.vote = Some(*write);
    }
}

/// A running process.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Node {
    /// The process's own vote, whether or not it is persisted.
    pub vote: Option<Proposal>,
    /// The votes that the process knows of, including its own.
    pub votes: Map<ProcessId, Proposal>,
    /// The decision, once there is one.
    pub decision: Option<Decision>,
    /// The proposals of the clients that are waiting for a response from this process.
    pub waiting: Map<ProcessId, Proposal>,
    /// The proposal that a client sent in the last step.
    pub asked: Option<Proposal>,
    /// Whether the last step wrote to disk.
    pub has_written: bool,
    /// Message delays from a client's request to the response, if the last step decided and responded to a client.
    pub answered_after: Option<u16>,
    /// Whether the process has voted a second time under [`Mutant::VoteTwice`].
    has_voted_again: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Decision {
    pub value: i64,
    /// The decided proposal. `None` if the votes for the value came from different proposals, or no client proposed it.
    pub proposal: Option<Proposal>,
}

impl Node {
    /// Boots from stable storage. A process that has already voted resends its vote and requests the others'.
    pub(super) fn start(cx: &mut Cx<'_>, durable: &Durable) -> Self {
        let mut node = Self { vote: durable.vote, ..Self::default() };
        because(cx, || why::starts(cx, durable));
        if let Some(vote) = durable.vote {
            trace!(cx, "restart", vote.value);
            cx.note("majority-vote.remembers", &[("value", Fact::Number(vote.value))]);
            node.votes.insert(cx.me(), vote);
            node.remind(cx);
            node.count(cx);
        }
        node
    }

    pub(super) fn step(&mut self, cx: &mut Cx<'_>, event: Event<MajorityVote>) {
        self.asked = None;
        self.has_written = false;
        self.answered_after = None;
        match event {
            Event::Message { from, message } => self.on_vote(cx, from, message),
            Event::Timer(Timer::Remind) => {
                if self.decision.is_none() && self.votes.len() < cx.node_count().into() {
                    because(cx, || why::reminds(cx, self));
                }
                self.remind(cx);
            }
            Event::Client(request) => self.on_request(cx, &request),
        }
    }

    /// Handles a client's proposal, and responds once there is a decision. If the process has not voted yet, it votes
    /// for this value.
    fn on_request(&mut self, cx: &mut Cx<'_>, request: &Request<MajorityVote>) {
        let Request { client, serial, op: Propose(value) } = *request;
        let requested = Proposal { value, client, serial };
        self.asked = Some(requested);
        trace!(cx, "request", client, value);
        if let Some(decision) = self.decision {
            trace!(cx, "respond", decision.value);
            because(cx, || why::responds(cx, requested, decision.value));
            respond(cx, requested, decision);
            return;
        }
        if self.waiting.get(&client).is_some_and(|pending_request| pending_request.serial > serial) {
            return;
        }
        self.waiting.insert(client, requested);
        trace!(cx, "request-first", self.vote.map(|vote| vote.value));
        if self.vote.is_none() {
            trace!(cx, "request-cast");
            let facts = [("client", Fact::Process(client)), ("value", Fact::Number(value))];
            cx.note("majority-vote.votes.client", &facts);
            because(cx, || why::votes(cx, self, client, value));
            self.cast_vote(cx, requested);
        } else {
            because(cx, || why::waits(cx, self));
        }
    }

    /// Handles another process's vote.
    fn on_vote(&mut self, cx: &mut Cx<'_>, from: ProcessId, message: Message) {
        let theirs = message.vote();
        trace!(cx, "receive", from, theirs.value);
        self.votes.insert(from, theirs);
        let (sender, value) = (("from", Fact::Process(from)), ("value", Fact::Number(theirs.value)));
        trace!(cx, "receive-first", self.vote.map(|vote| vote.value));
        match (self.vote, message) {
            (None, _) => {
                trace!(cx, "receive-cast");
                cx.note("majority-vote.votes.other", &[sender, value]);
                because(cx, || why::votes(cx, self, from, theirs.value));
                self.cast_vote(cx, theirs);
                return;
            }
            (Some(own), _)
                if own.value != theirs.value && cx.has_mutant(Mutant::VoteTwice) && !self.has_voted_again =>
            {
                trace!(cx, "receive-cast");
                self.has_voted_again = true;
                because(cx, || why::votes(cx, self, from, theirs.value));
                cx.note("majority-vote.votes.again", &[sender, value, ("own", Fact::Number(own.value))]);
                self.cast_vote(cx, theirs);
                return;
            }
            (Some(own), _) => {
                trace!(cx, "is-reminder");
                if let Message::Reminder(_) = message {
                    trace!(cx, "resend");
                    cx.send(from, Message::Vote(own));
                }
            }
        }
        trace!(cx, "recount");
        self.count(cx);
    }

    /// Casts a vote. With `durable`, it is persisted before it is sent, so that a crash cannot make the process vote
    /// twice.
    fn cast_vote(&mut self, cx: &mut Cx<'_>, vote: Proposal) {
        trace!(cx, "cast", vote.value);
        self.vote = Some(vote);
        self.votes.insert(cx.me(), vote);
        if cx.config().durable {
            trace!(cx, "persist");
            cx.persist(vote);
            self.has_written = true;
        }
        trace!(cx, "broadcast");
        for peer in cx.peers() {
            cx.send(peer, Message::Vote(vote));
        }
        Self::set_reminder_timer(cx);
        self.count(cx);
    }

    /// Resends this process's vote to the peers whose votes are missing, and requests theirs. Either may have been
    /// lost.
    fn remind(&self, cx: &mut Cx<'_>) {
        let Some(vote) = self.vote else { return };
        let missing = self.missing(cx);
        trace!(cx, "remind");
        if missing.is_empty() {
            return;
        }
        trace!(cx, "send-reminders", missing);
        cx.note("majority-vote.reminds", &[("missing", Fact::count(missing.count()))]);
        for peer in missing.nodes() {
            cx.send(peer, Message::Reminder(vote));
        }
        Self::set_reminder_timer(cx);
    }

    /// Returns the peers whose votes have not arrived.
    pub(super) fn missing(&self, cx: &Cx<'_>) -> NodeSet {
        cx.peers().filter(|peer| !self.votes.contains_key(peer)).collect()
    }

    fn set_reminder_timer(cx: &mut Cx<'_>) {
        let repeat = cx.config().repeat;
        cx.set_timer(Timer::Remind, repeat..=repeat.saturating_mul(2));
    }

    /// Returns the number of votes for each value.
    pub(crate) fn tally(&self) -> Map<i64, usize> {
        let mut tally = Map::new();
        for vote in self.votes.values() {
            *tally.entry(vote.value).or_insert(0) += 1;
        }
        tally
    }

    /// Returns the processes that are known to have voted for a value.
    pub(super) fn voters(&self, value: i64) -> NodeSet {
        self.votes.iter().filter(|(_, vote)| vote.value == value).map(|(id, _)| *id).collect()
    }

    /// Decides if a majority has voted for the same value.
    fn count(&mut self, cx: &mut Cx<'_>) {
        let majority = usize::from(majority(cx.node_count()));
        let tally = self.tally();
        // A tie goes to the lowest value.
        let leading = tally.iter().max_by_key(|(value, count)| (**count, Reverse(**value)));
        let Some((value, count)) = leading.map(|(value, count)| (*value, *count)) else { return };
        trace!(cx, "count");
        trace!(cx, "leading", value);
        trace!(cx, "has-majority", count, majority);
        let has_quorum = self.votes.len() >= majority;
        let decided = if count >= majority || has_quorum && cx.has_mutant(Mutant::DecideOnPlurality) {
            Some(Decision { value, proposal: self.unique_proposal(value) })
        } else if has_quorum && cx.has_mutant(Mutant::AddUp) {
            let sum = self.votes.values().fold(0_i64, |sum, vote| sum.saturating_add(vote.value));
            Some(Decision { value: sum, proposal: None })
        } else if cx.has_mutant(Mutant::DecideEarly) && self.decision.is_none() {
            self.vote.map(|vote| Decision { value: vote.value, proposal: Some(vote) })
        } else {
            None
        };
        let Some(decision) = decided else {
            if self.decision.is_none() {
                because(cx, || why::waits(cx, self));
            }
            return;
        };
        trace!(cx, "is-undecided");
        let changes = self.decision.is_some_and(|before| before.value != decision.value);
        if self.decision.is_none() || changes && cx.has_mutant(Mutant::DecideEarly) {
            trace!(cx, "decide", decision.value);
            because(cx, || why::decides(cx, self, decision.value));
            self.decide(cx, decision, count);
        }
    }

    /// Returns the proposal behind all votes for `value`, or `None` if there are several.
    fn unique_proposal(&self, value: i64) -> Option<Proposal> {
        let mut votes = self.votes.values().filter(|vote| vote.value == value);
        let first = votes.next()?;
        votes.all(|vote| vote == first).then_some(*first)
    }

    fn decide(&mut self, cx: &mut Cx<'_>, decision: Decision, count: usize) {
        let (count, votes) = (("count", Fact::count(count)), ("votes", Fact::count(self.votes.len())));
        let facts = [("value", Fact::Number(decision.value)), count, votes];
        cx.mark(MarkKind::Commit, "majority-vote.decides", &facts);
        self.decision = Some(decision);
        for requested in core::mem::take(&mut self.waiting).into_values() {
            self.answered_after = Some(cx.message_delays());
            respond(cx, requested, decision);
        }
    }
}

/// Responds to a client with the decided value, and whether it is the client's own proposal.
fn respond(cx: &mut Cx<'_>, requested: Proposal, decision: Decision) {
    let own = match decision.proposal {
        Some(proposal) => Some(proposal == requested),
        None if decision.value == requested.value => None,
        None => Some(false),
    };
    cx.reply(requested.client, requested.serial, Response::Done(Decided { value: decision.value, own }));
}

/// Returns the size of a majority.
pub(super) fn majority(nodes: u16) -> u16 {
    nodes / 2 + 1
}
