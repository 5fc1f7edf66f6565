//! The vector timestamps of the last events of an execution.

use super::execution::{Action, Execution, NODES, Vector, vector_text};
use super::rng::{Rng, require};
use super::wording::shown;
use super::{Exercise, Field, Input, Part, Topic};
use consistory_kernel::ProcessId;
use consistory_scene::text;

const EVENTS: usize = 9;
/// The number of events whose timestamps are given.
const KNOWN: usize = 4;

pub(super) fn generate(random: &mut Rng) -> Option<Exercise> {
    let execution = random.retry(|random| {
        let execution = Execution::draw(random, Topic::VectorClocks, EVENTS)?;
        let asked: Vec<_> = execution.messages().filter(|(_, receive)| *receive >= KNOWN).collect();
        require(asked.len() >= 2 && asked.iter().any(|&(send, receive)| is_tricky(&execution, send, receive)))?;
        Some(execution)
    })?;
    let situation = vec![text!("exercise.vector-clocks.situation"), text!("exercise.vector-clocks.rules")];
    let parts = (KNOWN..EVENTS).map(|index| part(&execution, index)).collect();
    // The protocol's diagram is a space-time diagram. The panel would also count boots and statements as events.
    Some(Exercise::new(Topic::VectorClocks, situation, execution.table(KNOWN), execution.script(KNOWN).still(), parts))
}

/// Returns a node's clock before the event with this index.
fn clock_before(execution: &Execution, index: usize, node: ProcessId) -> Vector {
    let latest = execution.events[..index].iter().rfind(|event| event.node == node);
    latest.map_or_else(Vector::default, |event| event.vector)
}

/// Returns whether the sender's clock has advanced by the time a message arrives, or the message tells the receiver
/// about the third node.
fn is_tricky(execution: &Execution, send: usize, receive: usize) -> bool {
    let (source, target) = (&execution.events[send], &execution.events[receive]);
    let before = clock_before(execution, receive, target.node);
    let mut third = NODES.into_iter().filter(|node| ![source.node, target.node].contains(node));
    clock_before(execution, receive, source.node) != source.vector
        || third.any(|node| source.vector[node.index()] > before[node.index()])
}

fn part(execution: &Execution, index: usize) -> Part {
    let event = &execution.events[index];
    let (node, before, after) =
        (event.node, vector_text(clock_before(execution, index, event.node)), vector_text(event.vector));
    let explanation = match event.action {
        Action::Local => text!("exercise.vector-clocks.local", node = node, before = before, after = after),
        Action::Send(_) => text!("exercise.vector-clocks.send", node = node, before = before, after = after),
        Action::Receive(send) => {
            let send = &execution.events[send];
            let carried = vector_text(send.vector);
            text!("exercise.vector-clocks.receive", node, send = send.name, carried, before, after)
        }
    };
    let question = text!("exercise.vector-clocks.question", event = event.name, node);
    let input = Input::Numbers(NODES.map(|id| Field { label: shown(id), value: event.vector[id.index()] }).into());
    Part { question, input, explanation, solution: execution.script(index).play(&event.statements), setting: None }
}
