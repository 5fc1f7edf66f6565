//! Uses the Raft state that a program reports. If the Raft monitor finds a broken rule in that state, this module turns
//! the finding into a failure. To any other failure, it adds the nodes' states and their recent changes.

use super::{Failure, Focus, LOGS_MAX};
use crate::challenge::Challenge;
use crate::host::{Config, FIRST_RULE, Host, Node, Program, RaftStep, Trigger, fault, last_logs};
use crate::raft::{Change, Role, node_list, with_names};
use crate::testing::Clue;
use crate::testing::explanation::in_line;
use crate::testing::figures::rounded;
use consistory_kernel::{ProcessId, Time, World};
use consistory_protocol_api::blocks::cards::or_dash;
use consistory_protocol_api::blocks::labels::shortened;
use consistory_protocol_api::blocks::why::node_text;
use consistory_scene::{Arg, Text, text};
use consistory_session::words::args::{nested, plain};

/// The number of characters of a message that a report quotes.
const MESSAGE_MAX: usize = 300;
/// The number of characters of each field that a report quotes, so that a long list of entries does not hide the other
/// fields.
const FIELD_MAX: usize = 60;
/// The number of latest state changes in a report, if the failure breaks no rule of Raft. The same limit applies to the
/// older changes of leader and restarts, which the report lists before the latest changes.
const RECENT_MAX: usize = 6;

/// Chooses between the Raft monitor's violation and `other`, a failure that the other checks have found. Returns the
/// violation if it comes first. Otherwise returns `other`, with the reported Raft state added.
pub(in crate::testing) fn with_raft(world: &World<Host>, other: Option<Failure>) -> Option<Failure> {
    // A protocol other than Raft may also show a role and a term. So a violation counts in only three cases: the
    // program has declared that it implements Raft, the run fails anyway, or the run is a stage of the Raft challenge.
    let violation_counts = || {
        let coverage = &world.monitor().raft.monitor.coverage;
        coverage.is_raft_check_requested()
            || other.as_ref().is_some_and(|other| !other.is_undecided)
            || Challenge::has_stage(&world.config().options)
    };
    if let Some(violation) = violation(world)
        && violation_counts()
        && other.as_ref().is_none_or(|other| takes_precedence(&violation, other))
    {
        return Some(violation);
    }
    Some(with_state(world, other?))
}

/// Returns whether the Raft monitor's violation should be reported instead of another failure.
fn takes_precedence(violation: &Failure, other: &Failure) -> bool {
    // A missed goal has no `cause_id`. Goals are checked at the end of the run, so any violation is earlier.
    let is_missed_goal = other.cause_id.is_none();
    is_missed_goal || other.is_undecided || other.at.is_none() || violation.at <= other.at
}

fn violation(world: &World<Host>) -> Option<Failure> {
    let config = world.config();
    let observed = &world.monitor().raft;
    let finding = observed.monitor.finding.as_ref()?;
    // Raft's rules are consecutive in the list of properties, and begin at the index `FIRST_RULE`.
    let property = FIRST_RULE + finding.rule() as u8;
    let violation = world.violations().iter().find(|violation| violation.property == property)?;
    let last = observed.history.last()?;
    let lead_up = finding.lead_up(observed.history.iter().map(|step| (step, step.node, step.changes.clone())));

    let line = handler_line(config, last);
    let text = match line {
        Some(line) => node_text("reported.failed.line", last.node).with("line", plain(line)),
        None => Text::key("reported.failed"),
    };
    let text = text.with("time", rounded(violation.time)).with("finding", nested(finding.text()));
    let rule = finding.rule().property();
    let rule_description = Text::key(rule.says);
    Some(Failure {
        anomaly: Some(rule.id),
        details: std::iter::once(rule_description).chain(quote_message(&last.trigger)).collect(),
        at: Some((violation.step, violation.time)),
        line,
        logs: last_logs(world, Some(last.node), violation.time, LOGS_MAX),
        cause_id: Some(rule.id),
        focus: Some(Focus::at(last.node, violation.time)),
        raft_steps: lead_up.into_iter().map(|(step, change)| clue(config, step, change)).collect(),
        ..Failure::new(with_names(text, config.names()))
    })
}

/// Quotes the message that has triggered a step. Returns `None` if the trigger was not a message.
fn quote_message(trigger: &Trigger) -> Option<Text> {
    let Trigger::Message(_, message) = trigger else { return None };
    let fields =
        message.fields().into_iter().map(|(name, json)| format!("{name}: {}", shortened(json.get(), FIELD_MAX)));
    let body = shortened(&fields.collect::<Vec<_>>().join(", "), MESSAGE_MAX);
    Some(text!("reported.last_message", body = plain(format!("{{ {body} }}"))))
}

/// Adds the last changes before a failure, and the nodes' states at the end of the run.
fn with_state(world: &World<Host>, failure: Failure) -> Failure {
    let config = world.config();
    let until = failure.at.map_or(Time::MAX, |(_, time)| time);
    let steps = world.monitor().raft.history.iter().take_while(|step| step.time <= until);
    let changes: Vec<_> = steps.flat_map(|step| step.changes.iter().map(move |change| (step, *change))).collect();
    let (earlier, latest) = changes.split_at(changes.len().saturating_sub(RECENT_MAX));
    let is_major =
        |change: Change| matches!(change, Change::Leads { .. } | Change::StepsDown { .. } | Change::Restarts { .. });
    let mut major: Vec<_> = earlier.iter().rev().filter(|(_, change)| is_major(*change)).take(RECENT_MAX).collect();
    // Restore the chronological order.
    major.reverse();
    let clues = major.into_iter().chain(latest).map(|(step, change)| clue(config, step, *change));
    // If the program reports Raft state and an error has stopped a node, quote the message that the node was handling.
    let stopped = fault(world).filter(|_| world.monitor().raft.is_active()).and_then(|(id, _)| world.node(id));
    let fatal_message = stopped.and_then(Node::server).and_then(|server| quote_message(server.trigger()));
    let fatal_clue = fatal_message.map(|text| Clue { time: world.time(), step: None, line: None, text });
    Failure {
        raft_steps: clues.chain(fatal_clue).collect(),
        raft_states: config.servers().filter_map(|id| state_text(world, id)).collect(),
        ..failure
    }
}

fn state_text(world: &World<Host>, id: ProcessId) -> Option<Text> {
    let replica = world.monitor().raft.monitor.replica(id)?;
    let state = replica.state;
    let role = state.role.map_or("reported.role.unknown", Role::key);
    let role = if world.node(id).is_none() { "reported.state.crashed" } else { role };
    // `commit_end` is the index after the last committed entry.
    let commit_index = state.commit_end.checked_sub(1);
    // The list of candidates is empty if the node is known not to have voted.
    let vote = if state.vote.is_none() { plain("?") } else { node_list(state.candidate().as_slice()) };
    let text = node_text("reported.state", id)
        .with("role", Arg::Word(role))
        .with("term", plain(or_dash(state.term)))
        .with("vote", vote)
        .with("index", plain(or_dash(replica.log.last().map(|last| last.index))))
        .with("last_term", plain(or_dash(replica.log.last().map(|last| last.term))))
        .with("commit", plain(or_dash(commit_index)));
    Some(with_names(text, world.config().names()))
}

/// Returns the line of the script at which the handler of this step is defined.
fn handler_line(config: &Config, step: &RaftStep) -> Option<u32> {
    let Program::Script(script, _) = &config.program else { return None };
    let message_type = if let Trigger::Message(_, message) = &step.trigger { Some(&*message.name) } else { None };
    step.report.as_ref()?.handler_line(script, message_type)
}

/// Describes a state change, and what has triggered it.
fn clue(config: &Config, step: &RaftStep, change: Change) -> Clue {
    let line = handler_line(config, step);
    let sentence = |key| text!(key, change = change.text(step.node), line = in_line(line));
    let text = match &step.trigger {
        Trigger::Unknown => change.text(step.node),
        Trigger::Message(from, message) => sentence("reported.on_message")
            .with("from", Arg::Process(*from))
            .with("message", plain(message.short_name())),
        Trigger::Request(client) => sentence("reported.on_request").with("from", Arg::Process(*client)),
        Trigger::Timer => sentence("reported.on_timer"),
    };
    Clue { time: step.time, step: None, line, text: with_names(text, config.names()) }
}
