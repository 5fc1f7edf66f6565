//! [`why`]: the answer about whatever the user has selected.

use super::facts::{Answer, CAUSES_MAX, Cause, CauseKind, Causes, Observed};
use super::obstacles::Missed;
use super::past::{Decided, Past, Request};
use super::skipped_rule::skipped_rule;
use super::wording::{sentence, situation_text};
use crate::live::{LiveRun, violation_sentence};
use crate::views::spacetime::Selection;
use consistory_kernel::{MessageId, ProcessId, ProcessStatus, StepId, StepKind, Violation, notes};
use consistory_protocol_api::decisions::{Decision, Topic, Weight};
use consistory_protocol_api::steps::Situation;
use consistory_scene::{Arg, Text, text};

/// Explains a selection as it is at the cursor. Returns `None` if there is nothing to say about it.
///
/// The subject of a client is its latest request, and that of a node is what its card shows.
pub fn why(run: &LiveRun, selection: Selection) -> Option<Answer> {
    if let Selection::Step(event) = selection {
        return Past::until(run, StepId(event.0.checked_add(1)?))?.about_event(run, event);
    }
    let past = Past::at_cursor(run)?;
    match selection {
        Selection::Process(client) if past.is_client(client) => {
            let request = past.requests.iter().rfind(|request| request.client == client)?;
            match &request.end {
                Some(end) if past.event(end.event).is_none() => why(run, Selection::Step(end.event)),
                _ => Some(past.about_request(request)),
            }
        }
        Selection::Process(node) => past.about_node(node).or_else(|| why(run, Selection::Step(last_mark(run, node)?))),
        Selection::Entry(node, index) => {
            let decided = past.decisions_about(Topic::Entry(index.into())).find(|decided| decided.node == node)?;
            Some(past.about_state(decided))
        }
        Selection::Message(id) => past.about_message(id),
        Selection::Step(_) => None,
    }
}

/// Returns the latest event before the cursor at which the protocol has marked a node on the timeline.
fn last_mark(run: &LiveRun, node: ProcessId) -> Option<StepId> {
    let cursor = run.timeline().world().steps();
    run.timeline().path().iter().rev().find_map(|segment| {
        let mut marks = segment.journal.marked().rev().filter(|note| note.step < cursor.min(segment.until));
        marks.find(|note| note.actor == node && !notes::is_from_kernel(note.key)).map(|note| note.step)
    })
}

fn answer(outcome: Text, causes: Causes, observed: Option<Observed>) -> Answer {
    let grounds = causes.iter().take(CAUSES_MAX).map(Cause::clause).collect();
    let (outcome, causes) = (sentence(outcome), causes.chosen());
    Answer { outcome, grounds, caveat: None, retry_delay: None, causes, observed, is_unwanted: false }
}

impl Past {
    fn about_request(&self, request: &Request) -> Answer {
        let mut outcome = self.request_text(request);
        let retry_delay = self.retry_delay(request).map(|delay| (self.world().time(), delay));
        if let Some((_, delay)) = retry_delay {
            outcome = text!("step.retries_in", text = outcome, time = Arg::Time(delay));
        }
        let observed = Some(Observed::Request(request.client, request.serial));
        let is_at_end = |violation: &&Violation| request.end.as_ref().is_some_and(|end| end.event == violation.step);
        let caveat = self.world().violations().iter().filter(is_at_end).find_map(|violation| self.caveat(violation));
        let is_unwanted = self.has_gone_wrong(request);
        Answer { caveat, retry_delay, is_unwanted, ..answer(outcome, self.causes_of_request(request), observed) }
    }

    /// Returns the time until a waiting client tries again, unless it gives up first.
    pub(super) fn retry_delay(&self, request: &Request) -> Option<u64> {
        let policy = self.world().client(request.client).filter(|_| request.end.is_none())?.policy;
        let attempts = self.messages_at(Missed::Now).filter(|message| message.flight.from == request.client);
        let retries_at = attempts.map(|message| message.flight.sent_at).max()?.checked_add(policy.retry_after)?;
        let is_in_time = retries_at < request.invoked_at.saturating_add(policy.give_up_after);
        retries_at.checked_sub(self.world().time()).filter(|_| is_in_time)
    }

    fn about_node(&self, node: ProcessId) -> Option<Answer> {
        let mut changes = self.status_changes(node, self.last());
        let status = changes.next();
        if let Some(change) = status.filter(|change| change.status != ProcessStatus::Up) {
            let key = match change.status {
                ProcessStatus::Paused => "cause.is_paused",
                ProcessStatus::Absent => "cause.is_absent",
                ProcessStatus::Crashed | ProcessStatus::Up => "cause.is_down",
            };
            return Some(answer(text!(key, node, time = Arg::Time(change.time)), Causes::default(), None));
        }
        // What a node decided before it crashed says nothing about its card.
        let crash = self.status_changes(node, self.last()).find(|change| change.status == ProcessStatus::Crashed);
        let is_current =
            |decided: &&Decided| decided.node == node && crash.is_none_or(|crash| crash.event < decided.event);
        let on_card = self.decisions_about(Topic::Card).find(is_current);
        on_card.or_else(|| self.decisions.iter().rfind(is_current)).map(|decided| self.about_state(decided))
    }

    /// Explains a decision whose effect lasts until now.
    fn about_state(&self, decided: &Decided) -> Answer {
        let mut causes = Causes::default();
        self.add_awaited(decided, Missed::Now, &mut causes);
        causes.extend(self.causes_of_decision(decided).iter().cloned());
        let outcome = text!("cause.at", time = Arg::Time(decided.time), text = &decided.decision.text);
        answer(outcome, causes, Some(decided.observed()))
    }

    fn about_message(&self, id: MessageId) -> Option<Answer> {
        let message = self.messages_at(Missed::Now).find(|message| message.flight.id == id)?;
        let flight = message.flight;
        let arrived = || text!("step.arrived", kind = self.kind_of(flight), node = flight.from, to = flight.to);
        let outcome = self.stopped(&message, Missed::Now).map_or_else(arrived, |cause| cause.clause());
        let mut causes = Causes::default();
        self.add_chain(flight.cause, flight.to, None, &mut causes);
        if !causes.iter().any(|cause| cause.event == flight.cause)
            && let Some(reaction) = self.reaction(flight.cause)
        {
            let kind = CauseKind::Reaction(reaction);
            causes.add(Cause { event: flight.cause, time: flight.sent_at, process: flight.from, kind });
        }
        Some(answer(outcome, causes, None))
    }

    /// Explains the latest event.
    fn about_event(&self, run: &LiveRun, event: StepId) -> Option<Answer> {
        let record = self.event(event)?;
        if let Some(violation) = self.world().violations().iter().find(|violation| violation.step == event) {
            return self.about_violation(violation);
        }
        let is_retried = |request: &&Request| record.kind == StepKind::Client && request.client == record.actor;
        if let Some(request) = self.ended_in(event).next().or_else(|| self.requests.iter().rfind(is_retried)) {
            return Some(self.about_request(request));
        }
        let main = self.main_decision(event);
        if main.is_none_or(|decided| !self.is_step(decided))
            && let Some(situation) = self.new_situation(run)
        {
            let (causes, observed) = (self.causes_of_situation(&situation), Observed::Situation(situation.id));
            return Some(Answer { is_unwanted: true, ..answer(situation_text(&situation), causes, Some(observed)) });
        }
        if let Some(decided) = main {
            let causes = self.causes_of_decision(decided);
            return Some(answer(decided.decision.text.clone(), causes, Some(decided.observed())));
        }
        matches!(record.kind, StepKind::Deliver | StepKind::Lose).then(|| self.about_message(MessageId(record.item)))?
    }

    /// Returns the situation of the nodes, if it has arisen at the time of the latest event.
    fn new_situation(&self, run: &LiveRun) -> Option<Situation> {
        let situation = self.situation()?;
        let earlier = self.events_from(StepId(0)).take_while(|(_, record)| record.time < self.world().time()).last();
        let before = earlier.and_then(|(event, _)| self.inspector?.situation(&run.timeline().world_after(event)?));
        (before.as_ref() != Some(&situation)).then_some(situation)
    }

    /// Finds the causes of a situation that has arisen in the latest event: the decisions that it uses, and what its
    /// nodes last did and now wait for.
    pub(crate) fn causes_of_situation(&self, situation: &Situation) -> Causes {
        let mut causes = Causes::default();
        let used = situation.inputs.iter().filter_map(|input| self.decisions_about(*input).next());
        causes.extend(used.map(Decided::cause));
        let latest = |node: &ProcessId| self.decisions.iter().rfind(|decided| decided.node == *node);
        for decided in situation.nodes.iter().take(CAUSES_MAX).filter_map(latest) {
            causes.add(decided.cause());
            self.add_awaited(decided, Missed::Now, &mut causes);
        }
        causes
    }

    /// Returns the last decision of an event that is a step of walkthroughs, or else its last decision.
    pub(crate) fn main_decision(&self, event: StepId) -> Option<&Decided> {
        let step = self.decisions_of(event).rfind(|decided| self.is_step(decided));
        step.or_else(|| self.decisions_of(event).next_back())
    }

    fn about_violation(&self, violation: &Violation) -> Option<Answer> {
        let outcome = violation_sentence(self.spec(), self.world(), violation)?;
        let causes = self.causes_of_violation(violation, skipped_rule(self, violation));
        let observed = Some(Observed::Violation(violation.property));
        // The diagram's sentence already has its full stop.
        let caveat = self.caveat(violation);
        Some(Answer { outcome: outcome.clone(), caveat, is_unwanted: true, ..answer(outcome, causes, observed) })
    }

    /// Says which assumption of a violated property the run has broken, if it has broken one.
    pub(crate) fn caveat(&self, violation: &Violation) -> Option<Text> {
        let property = self.spec().properties.get(usize::from(violation.property))?;
        let caveat = self.spec().caveat(self.world(), property, violation.suffered)?;
        Some(text!("cause.caveat", name = Arg::Word(property.name), text = Arg::Word(caveat)))
    }

    /// Finds the causes of a violation: the rule that was `skipped`, what each of its nodes last did, and what led to
    /// its event.
    pub(crate) fn causes_of_violation(&self, violation: &Violation, skipped: Option<Cause>) -> Causes {
        let mut causes = Causes::default();
        if let Some(skipped) = skipped {
            let prevented = match &skipped.kind {
                CauseKind::RuleSkipped { prevented, .. } => prevented.clone(),
                _ => None,
            };
            let prevented = prevented.map(|text| Cause { kind: CauseKind::Rule(text), ..skipped });
            causes.extend([skipped].into_iter().chain(prevented));
        }
        let event = violation.step;
        if let Some(request) = self.ended_in(event).next() {
            causes.extend(self.causes_of_request(request).iter().cloned());
            return causes;
        }
        let last = self.main_decision(event);
        let is_notable = |decision: &Decision| {
            decision.weight != Weight::Cause
                || decision.topics.iter().any(|topic| matches!(topic, Topic::Card | Topic::Entry(_)))
        };
        let latest = |node: &ProcessId| {
            let notable = self.decisions.iter().rfind(|decided| decided.node == *node && is_notable(&decided.decision));
            self.main_decision(notable?.event)
        };
        let actor = last.map(|last| last.node).or(self.event(event).map(|record| record.actor));
        let others = violation.nodes.iter().filter(|node| Some(**node) != actor);
        causes.extend(last.into_iter().chain(others.filter_map(latest).take(2)).map(Decided::cause));
        if let Some(last) = last {
            causes.extend(self.causes_of_decision(last).deciding().iter().cloned());
            causes.end_deciding();
        }
        causes.extend(self.causes_of_event(event).iter().cloned());
        causes
    }
}

impl Decided {
    pub(super) fn observed(&self) -> Observed {
        Observed::Decision(self.node, self.decision.text.key, self.time)
    }
}
