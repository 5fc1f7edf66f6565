//! [`Telling`]: decides which changes become steps, and which of their causes are news.

use super::by_hand;
use super::facts::{Change, ChangeKind, Reason, Step};
use super::folding::{Attempts, Fold, Folding, Topic};
use super::recovery::Recovery;
use crate::causes::{Advance, Cause, CauseKind, Causes, Decided, Obstacle, Past, Request, situation_text};
use consistory_kernel::{Edit, Map, Outcome, ProcessId, Set, StepId, StepKind, Time, notes};
use consistory_protocol_api::decisions::{self, Weight};
use consistory_protocol_api::steps::Situation;
use consistory_scene::{Arg, Text, sort, text};
use std::collections::VecDeque;

/// A sentence is not repeated as a cause while it is among this many latest ones.
const REMEMBERED_MAX: usize = 24;

/// The steps of the present instant, and what has been told before them.
#[derive(Default)]
pub(super) struct Telling {
    /// The steps of the events with the latest time. They describe the state after the last of these events.
    pending: Vec<Step>,
    pub(super) folding: Folding,
    /// Whether the run has too many requests to give each its own step.
    has_many_requests: bool,
    /// Whether every request of a workload gets a step, as in free play.
    pub(super) follows_workload: bool,
    /// The latest sentences, without their full stops, each with the time of its fact.
    told: VecDeque<(Time, Text)>,
    /// The rules that have been told, by the keys of their sentences.
    known_rules: Set<&'static str>,
    recovery: Recovery,
    /// The time of the latest action.
    acted_at: Time,
    /// The last decision that each node has taken at a timer, and not for a request.
    periodic: Map<ProcessId, Text>,
    /// The consequence of the latest action.
    consequence: Option<Reason>,
    /// The last notable situation of the nodes, such as a split vote, that has been found.
    situation: Option<Situation>,
    /// Whether the protocol's goal, such as convergence, was still unmet when it was last evaluated.
    is_goal_pending: bool,
}

impl Telling {
    pub(super) fn new(since: StepId, has_many_requests: bool, follows_workload: bool) -> Self {
        Self { folding: Folding::new(since), has_many_requests, follows_workload, ..Self::default() }
    }

    /// Adds the steps of the latest event. Returns whether it is an action that starts a new period, within which
    /// repetitions are counted.
    pub(super) fn add_event(&mut self, past: &Past, event: StepId, advance: &Advance) -> bool {
        if past.world().is_by_hand() {
            by_hand::add_event(past, event, advance, &mut self.pending);
            return matches!(advance, Advance::Edit(_));
        }
        let is_new_period = self.add_action(past, event, advance);
        for decided in past.decisions_of(event).filter(|decided| past.is_step(decided)) {
            self.add_decision(past, decided);
        }
        if let Some(decided) = self.recovery.first_decision(past, event) {
            self.add_decision(past, decided);
        }
        if past.event(event).is_some_and(|record| past.is_client(record.actor)) {
            past.ended_in(event).for_each(|request| self.add_outcome(past, event, request));
        }
        is_new_period
    }

    fn add_action(&mut self, past: &Past, event: StepId, advance: &Advance) -> bool {
        let edit = match advance {
            Advance::Edit(edit) => Some(edit),
            Advance::Fault(_) => None,
            Advance::Event | Advance::Skipped => return false,
        };
        let (Some(text), Some(record)) = (past.action(event), past.event(event)) else { return false };
        // Some actions recur without end, and only the first few get steps.
        let recurring = match advance {
            Advance::Edit(Edit::Invoke { .. }) if self.has_many_requests => Some(Topic::Request),
            Advance::Fault(note @ (notes::CUT | notes::CUT_ENDED)) => Some(Topic::Key(note)),
            _ => None,
        };
        match recurring {
            Some(topic) if !self.folding.admits(topic) => return false,
            Some(_) => {}
            None if matches!(edit, Some(Edit::Invoke { .. })) => self.folding.start_request(),
            // A command has no response, so reaching the goal again is its outcome.
            None if matches!(edit, Some(Edit::Order(_))) => self.folding.start_command(),
            None => self.folding = Folding::new(event),
        }
        let mut step = Step::new(record.time, Change::new(event, record.actor, ChangeKind::Action, text.clone()));
        // An action is minor if it only affects timing.
        step.change.is_minor =
            matches!(edit, Some(Edit::Rearm(..) | Edit::Latency(_) | Edit::LinkLatency(..) | Edit::Reordering(_)));
        // That a client is busy is told once, and not again with each further request.
        let consequence = edit.and_then(|edit| past.consequence(edit));
        if !matches!(consequence, Some(Reason::Busy(_))) || consequence != self.consequence {
            step.reason.clone_from(&consequence);
        }
        self.consequence = consequence;
        self.acted_at = step.time;
        if matches!(edit, Some(Edit::Restart(_) | Edit::Resume(_) | Edit::Heal | Edit::Mend(..) | Edit::Calm)) {
            self.recovery = Recovery::after(event);
            self.periodic.clear();
        }
        // What a node does with a command or at a restart is part of this step, unless it gets a step of its own.
        let is_quiet = past.decisions_of(event).all(|decided| !past.is_step(decided));
        let mut causes = Causes::default();
        match edit {
            Some(Edit::Order(_)) if is_quiet && step.reason.is_none() => causes = past.causes_of_event(event),
            Some(Edit::Restart(_)) if is_quiet => {
                let is_on_card = |decided: &&Decided| decided.decision.topics.contains(&decisions::Topic::Card);
                causes.extend(past.decisions_of(event).rfind(is_on_card).map(Decided::cause));
            }
            _ => {}
        }
        self.push(past, step, causes);
        recurring.is_none()
    }

    fn add_decision(&mut self, past: &Past, decided: &Decided) {
        let Decided { event, time, node, ref decision } = *decided;
        let key = decision.text.key;
        let is_periodic = decision.weight == Weight::Step
            && decided.request().is_none()
            && past.event(event).is_some_and(|record| record.kind == StepKind::Timer);
        if !is_periodic {
            self.periodic.remove(&node);
        } else if self.periodic.insert(node, decision.text.clone()).as_ref() == Some(&decision.text) {
            self.folding.has_omitted = true;
            return;
        }
        if self.joins_pending(node, time, &decision.text) {
            if let Weight::Attempt(_) = decision.weight {
                self.folding.attempt(key, node, time, || true);
            }
            return;
        }
        let mut change = Change::new(event, node, ChangeKind::Decision(key), decision.text.clone());
        match decision.weight {
            Weight::Milestone => self.folding = Folding::new(event),
            Weight::Attempt(summary) => {
                let is_hopeless = || past.causes_of_decision(decided).deciding().iter().any(Cause::is_fault);
                match self.folding.attempt(key, node, time, is_hopeless) {
                    Fold::Tell => {}
                    Fold::Summarise(Attempts { count, first }) => {
                        change.kind = ChangeKind::Repeated { key, count, since: self.folding.since };
                        change.text = text!("step.since", time = Arg::Time(first), text = text!(summary, node, count));
                    }
                    Fold::Omit => return,
                }
            }
            Weight::Step | Weight::Unacknowledged | Weight::Cause => {
                // In an imported log, it matters which nodes have reported something.
                let told = if past.is_recorded() { decision.text.clone() } else { without_node(&decision.text) };
                if !self.folding.admits_decision(told) {
                    return;
                }
            }
        }
        self.push(past, Step::new(time, change), past.causes_of_decision(decided));
    }

    /// Adds a node to the step in which another node decides the same at this time. Returns whether there is one.
    fn joins_pending(&mut self, node: ProcessId, time: Time, text: &Text) -> bool {
        let is_same = |step: &&mut Step| {
            step.change.kind == ChangeKind::Decision(text.key)
                && step.change.process != node
                && without_node(&step.change.text) == without_node(text)
        };
        let Some(step) = self.pending.iter_mut().find(is_same) else { return false };
        if !step.change.likewise.contains(&node) {
            step.change.likewise.push(node);
            self.told.push_back((time, text.clone()));
        }
        true
    }

    fn add_outcome(&mut self, past: &Past, event: StepId, request: &Request) {
        let Some(end) = &request.end else { return };
        // Among many operations, only the first few successes and the first few failures get steps.
        let has_workload = !self.follows_workload
            && past.world().client(request.client).is_some_and(|client| client.workload.is_some());
        let topic = if matches!(end.outcome, Outcome::Ok(_)) { Topic::Success } else { Topic::Failure };
        if (self.has_many_requests || has_workload) && !self.folding.admits(topic) {
            return;
        }
        let change = Change::new(event, request.client, ChangeKind::Completed, past.request_text(request));
        self.push(past, Step::new(end.time, change), past.causes_of_request(request));
        // The client's next request counts like a new request of the user.
        if !self.has_many_requests && !has_workload {
            self.folding.start_request();
        }
    }

    /// Adds a step with its causes. A fault that has not been told becomes its reason, or else the main cause. What only
    /// led up to the step is told once for each rule.
    fn push(&mut self, past: &Past, mut step: Step, causes: Causes) {
        self.told.push_back((step.time, step.change.text.clone()));
        self.known_rules.insert(step.change.text.key);
        let is_news = |cause: &&Cause| {
            // A later message with the same fate is another cause, and so is the same decision for another request.
            let is_dated = matches!(cause.kind, CauseKind::Stopped(_))
                || cause.rule().is_some() && step.change.kind == ChangeKind::Completed;
            let clause = cause.clause();
            let is_same = |(time, text): &(Time, Text)| *text == clause && (!is_dated || *time == cause.time);
            !matches!(cause.kind, CauseKind::Action(_)) && !self.told.iter().any(is_same)
        };
        let mut news: Vec<Cause> = causes.deciding().iter().filter(is_news).cloned().collect();
        let is_before = |cause: &&Cause| cause.event < step.change.event;
        let mut lead_up: Vec<Cause> =
            causes.lead_up().iter().rev().filter(is_before).filter(is_news).cloned().collect();
        // Without the deciding rule, the rules on which it rests would seem to have decided.
        if causes.deciding().iter().find(|cause| cause.rule().is_some()).is_some_and(|rule| !is_news(&rule)) {
            news.retain(|cause| cause.rule().is_none() || cause.time >= self.acted_at);
            lead_up.clear();
        }
        self.known_rules.extend(news.iter().filter_map(Cause::rule));
        lead_up.retain(|cause| cause.rule().is_some_and(|rule| self.known_rules.insert(rule)));
        self.told.extend(news.iter().chain(&lead_up).map(|cause| (cause.time, cause.clause())));
        self.told.drain(..self.told.len().saturating_sub(REMEMBERED_MAX));
        // A decision is told in the present tense, so it needs its time unless the step follows from it at once.
        let reason = |cause: Cause, trigger: Option<StepId>| {
            let is_earlier = match cause.kind {
                CauseKind::Rule(_) => {
                    cause.time < self.acted_at || cause.time < step.time && Some(cause.event) != trigger
                }
                CauseKind::Stopped(_) => is_loss(&cause) && cause.time < self.acted_at,
                _ => false,
            };
            if is_earlier { Reason::EarlierCause(cause) } else { Reason::Cause(cause) }
        };
        let fault = news.iter().position(Cause::is_fault);
        let event_of = |index: &usize| news[*index].event;
        let main = match (&step.change.kind, fault) {
            // The attempts of a request that a fault has held up are told in order.
            (ChangeKind::Completed, Some(_)) => (0..news.len()).min_by_key(event_of),
            (ChangeKind::Completed, None) => (0..news.len()).rev().max_by_key(event_of),
            _ => fault,
        };
        if step.reason.is_none() && !news.is_empty() {
            let record = past.event(step.change.event).filter(|record| record.kind == StepKind::Deliver);
            step.reason = Some(reason(news.remove(main.unwrap_or(0)), record.map(|record| record.cause)));
        }
        news.extend(lead_up);
        sort::by_key(&mut news, |cause| cause.event);
        step.further_reasons = news.into_iter().map(|cause| reason(cause, None)).collect();
        step.causes = causes.chosen();
        step.client = past.client_of(step.change.event);
        self.pending.push(step);
    }

    /// Returns the steps of the present instant, which describe the state after the latest event.
    pub(super) fn take_steps(&mut self, past: &Past) -> Vec<Step> {
        if let Some(situation) = past.situation() {
            self.mention_situation(past, situation);
        }
        if self.folding.is_goal_due() {
            self.mention_goal(past);
        }
        self.folding.has_omitted &= self.pending.is_empty();
        self.pending.drain(..).map(|step| Step { after: past.last(), ..step }).collect()
    }

    /// Mentions a new situation of the nodes, such as a split vote: in the last step if that has no better reason, or
    /// else in a step of its own.
    fn mention_situation(&mut self, past: &Past, situation: Situation) {
        let is_known = self.situation.replace(situation.clone()).as_ref() == Some(&situation);
        if is_known || !self.folding.admits(Topic::Key(situation.id)) {
            return;
        }
        let has_room = |step: &&mut Step| {
            step.change.likewise.is_empty()
                && matches!(step.reason, None | Some(Reason::Down(_) | Reason::Paused(_) | Reason::Partitioned))
        };
        if let Some(step) = self.pending.last_mut().filter(has_room) {
            step.reason = Some(Reason::Situation(situation));
            return;
        }
        let (kind, text) = (ChangeKind::Situation(situation.id), situation_text(&situation));
        let step = Step::new(past.world().time(), Change::new(past.last(), situation.nodes[0], kind, text));
        self.pending.push(Step { causes: past.causes_of_situation(&situation).chosen(), ..step });
    }

    /// If the protocol's goal has just been reached, mentions that in the last step or in a step of its own.
    fn mention_goal(&mut self, past: &Past) {
        let Some((goal, is_reached)) = past.goal() else { return };
        let was_pending = std::mem::replace(&mut self.is_goal_pending, !is_reached);
        // Goals ignore crashed nodes. So crashing the one node that lags behind can satisfy a goal, which is not worth
        // mentioning.
        let is_by_action = self.pending.iter().any(|step| step.change.kind == ChangeKind::Action);
        let event = past.last();
        // The request's outcome will say more.
        let is_for_request = past.decisions_of(event).any(|decided| past.is_for_pending_request(decided));
        if !is_reached || !was_pending || is_by_action || is_for_request || !self.folding.admits(Topic::Goal) {
            return;
        }
        if let Some(step) =
            self.pending.last_mut().filter(|step| step.reason.is_none() && step.change.likewise.is_empty())
        {
            step.reason = Some(Reason::Goal(goal.reached));
        } else if let Some(record) = past.event(event) {
            let change = Change::new(event, record.actor, ChangeKind::Goal, Text::key(goal.reached));
            self.push(past, Step::new(record.time, change), past.causes_of_event(event));
        }
    }
}

fn is_loss(cause: &Cause) -> bool {
    matches!(&cause.kind, CauseKind::Stopped(messages) if matches!(messages.obstacle, Obstacle::Lost(_)))
}

/// Returns a decision's sentence without the node that has decided.
fn without_node(text: &Text) -> Text {
    let mut text = text.clone();
    text.args.retain(|(name, _)| *name != "node");
    text
}
