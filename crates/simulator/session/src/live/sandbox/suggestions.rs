//! The request and the partition that the page's forms propose.

use crate::api::{EditCommand, Session};
use crate::live::LiveRun;
use crate::views::feed::protocol_statement_text;
use consistory_kernel::{Edit, OperationStage, ProcessId, ProcessStatus, Set, StepId};
use consistory_scene::{Card, Emphasis, Text, sort, text};

/// The value in the examples of operations on sets and texts, and those that follow it.
const ITEMS: [&str; 6] = ["milk", "eggs", "tea", "rice", "salt", "jam"];
/// The values of this many of the latest requests are not proposed again.
const RECENT_MAX: usize = 256;

/// A request that one click sends.
#[derive(Clone, Debug)]
pub struct Suggestion {
    /// The request in a few words, such as `write x = 3`.
    pub label: Text,
    /// The command that sends it.
    pub command: EditCommand,
}

impl LiveRun {
    /// Proposes the next request: one that changes data, from a client that is not waiting. A protocol without clients
    /// gets the first of its own statements, if that is possible now.
    pub fn next_request(&self) -> Option<Suggestion> {
        let (spec, world) = (self.setup.spec, self.timeline.world());
        let is_present = |id: &ProcessId| world.process(*id).is_some_and(|process| process.status == ProcessStatus::Up);
        let clients = world.process_ids().filter(is_present).filter_map(|id| Some((id, world.client(id)?)));
        let client = clients.min_by_key(|(_, state)| usize::from(state.pending.is_some()) + state.queue.len());
        let (Some((client, _)), Some(operation)) = (client, self.next_operation()) else {
            let (example, _) = spec.orders.first()?;
            // An example names the first node, which may be down.
            let running = (0..world.node_count()).map(ProcessId).find(is_present)?;
            let statement = example.replacen(" n1", &format!(" {}", self.setup.names().name(running)), 1);
            let (label, command) = (protocol_statement_text(spec, &statement), EditCommand::Statement(statement));
            world.check(self.edits_of(command.clone()).ok()?.first()?).ok()?;
            return Some(Suggestion { label, command });
        };
        // The label of a write, `x = 3`, has no verb.
        let label = match operation.split(' ').collect::<Vec<_>>()[..] {
            ["write", key, value] => text!("request.write", key = key.to_owned(), value = value.to_owned()),
            _ => spec.request_label(&spec.parse_op(&operation)?),
        };
        Some(Suggestion { label, command: EditCommand::Invoke { client, operation, target: None } })
    }

    /// Returns the protocol's first example of an operation that changes data, with a value that the run has not used:
    /// `write x 1` becomes `write x 2` if the run already has `write x 1`.
    pub fn next_operation(&self) -> Option<String> {
        let spec = self.setup.spec;
        let example = first_update(spec.forms)?;
        let planned = self.all_edits().into_iter().filter_map(|(_, edit)| match edit {
            Edit::Invoke { op, .. } => Some(spec.op_text(&op)),
            _ => None,
        });
        let events = self.timeline.operations_on(self.timeline.current(), StepId::NONE).rev();
        let invoked = events.take(RECENT_MAX).filter_map(|event| match &event.stage {
            OperationStage::Invoked(op) => Some(spec.op_text(op)),
            OperationStage::Ended(_) => None,
        });
        let used: Set<String> = planned.chain(invoked).collect();
        // A workload counts upwards too, and would write the same value a moment later.
        let world = self.timeline.world();
        let has_workload =
            world.process_ids().any(|id| world.client(id).is_some_and(|client| client.workload.is_some()));
        let stride = if has_workload { 100 } else { 1 };
        let mut items = ITEMS.iter().map(|item| example.replace(ITEMS[0], item));
        let unused = with_new_number(example, &used, stride).or_else(|| items.find(|item| !used.contains(item)));
        Some(unused.unwrap_or_else(|| example.to_owned()))
    }

    /// Proposes a partition that puts the leader into a minority, and returns the minority and the majority. If there
    /// is no leader, a candidate takes the leader's place.
    ///
    /// The minority is as large as possible. It is filled with stopped nodes before running nodes, so that the other
    /// side keeps a running majority.
    ///
    /// Returns `None` if there is neither a leader nor a candidate, if the cluster is too small to have a minority, or
    /// if it is too large to show a card for each node.
    pub fn leader_partition(&self) -> Option<[Vec<ProcessId>; 2]> {
        let scene = self.scene();
        // The scene gives a leader's card strong emphasis, and a candidate's card tentative emphasis.
        let running_card =
            |emphasis| scene.cards.iter().find(|card| card.emphasis == emphasis && card.status == ProcessStatus::Up);
        let leader = running_card(Emphasis::Strong).or_else(|| running_card(Emphasis::Tentative))?;
        let mut members: Vec<&Card> = scene.cards.iter().filter(|card| card.status != ProcessStatus::Absent).collect();
        // Sort the nodes in the order in which they join the minority: the leader, stopped nodes, running nodes.
        // Within each group, the ids above the leader's id come first. In the key, `false` sorts before `true`.
        sort::by_key(&mut members, |card| {
            let is_follower = card.id != leader.id;
            let is_running = card.status == ProcessStatus::Up;
            let has_lower_id = card.id < leader.id;
            (is_follower, is_running, has_lower_id)
        });
        let mut ids: Vec<ProcessId> = members.iter().map(|card| card.id).collect();
        let minority_size = (members.len() - 1) / 2;
        let mut majority = ids.split_off(minority_size);
        sort::ascending(&mut majority);
        let minority = ids;
        let has_card_for_every_node = scene.crowd.is_none();
        (!minority.is_empty() && has_card_for_every_node).then_some([minority, majority])
    }
}

/// Returns the first example of an operation that changes data, or else the first of all.
pub fn first_update(forms: &[&'static str]) -> Option<&'static str> {
    forms.iter().find(|form| !form.starts_with("read") && **form != "begin").or(forms.first()).copied()
}

/// Replaces the number that an operation writes or proposes with a multiple of `stride` that is above all those of the
/// `used` operations.
fn with_new_number(operation: &str, used: &Set<String>, stride: u32) -> Option<String> {
    let (start, text, least) = written_number(operation)?;
    let highest = used.iter().filter_map(|other| written_number(other)).map(|(.., number)| number).max();
    let number = highest.map_or(least, |highest| least.max(highest.saturating_add(1)));
    let number = number.checked_next_multiple_of(stride)?;
    Some(format!("{}{number}{}", &operation[..start], &operation[start + text.len()..]))
}

/// Finds the number after `write KEY` or `propose`, and returns its offset, its text and its value.
fn written_number(operation: &str) -> Option<(usize, &str, u32)> {
    let after_key = || Some(operation.split_once("write ")?.1.split_once(' ')?.1);
    let rest = operation.strip_prefix("propose ").or_else(after_key)?;
    let text = rest.split([' ', ',']).next()?;
    Some((operation.len() - rest.len(), text, text.parse().ok()?))
}
