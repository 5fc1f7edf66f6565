//! The successor and the finger table of a node that joins a Chord ring.

use super::chord_ring::Ring;
use super::rng::{Rng, require};
use super::script::{Run, plain_name};
use super::wording::{choice, paragraph, shown, table};
use super::{Exercise, Field, Input, Part, Topic};
use crate::clip::{Clip, Staging};
use consistory_kernel::ProcessId;
use consistory_scene::text;
use std::collections::BTreeSet;

pub(super) fn generate(random: &mut Rng) -> Option<Exercise> {
    let (bits, nodes, wraps) = (random.count(5, 6), random.count(7, 9), random.percent(75));
    random.retry(|random| {
        let mut ring = Ring::draw(random, bits, nodes)?;
        // The spare node must be the last one.
        let id = ring.ids.remove(random.count(0, nodes - 1));
        ring.ids.push(id);
        require(wraps == (id >= ring.size() / 2))?;
        let joiner = ring.nodes().last()?;

        let mut script = ring.script(Topic::Fingers, 1);
        let clip = script.still();
        let name = plain_name(joiner);
        // A trial run gives the answers, and so the conditions at which the solutions end.
        let trial = Run::of(&script.clone().play(&format!("join {name}\nrun 1s")))?.if_correct()?;
        let successor = trial.events(&["chord.joins"]).pop()?.process("next")?;
        let fingers = ring.fingers(&trial, joiner)?;
        require(fingers.iter().collect::<BTreeSet<_>>().len() >= 3)?;
        let join = script.play(&format!("join {name}\nawait successor {name} {} within 1s", plain_name(successor)));
        let fill = script.play(&format!("await fingers {name} {} within 1s", ring.identifiers(&fingers)));

        let rows = ring.nodes().filter(|node| *node != joiner).map(|node| [shown(node), shown(ring.id(node))]);
        let given = table(["exercise.column.node", "exercise.column.identifier"], rows);
        let joining = text!("exercise.fingers.situation", node = joiner, id, bits, size = ring.size());
        let situation = vec![ring.situation(), joining];
        let staging = Staging { selected: Some(name), ..Staging::default() };
        let parts = vec![successor_part(&ring, joiner, successor, join), table_part(&ring, joiner, &fingers, fill)];
        Some(Exercise { topic: Topic::Fingers, situation, given, clip, staging, parts })
    })
}

fn successor_part(ring: &Ring, joiner: ProcessId, successor: ProcessId, solution: Clip) -> Part {
    let id = ring.id(joiner);
    let distance = |node| ring.distance(id, ring.id(node));
    let explanation = text!("exercise.fingers.successor", id = id, successor = ring.named(successor));
    let option = |node| {
        let why = if node == successor {
            explanation.clone()
        } else {
            let (distance, least) = (distance(node), distance(successor));
            let successor = ring.named(successor);
            text!("exercise.fingers.farther", id, node = ring.named(node), distance, successor, least)
        };
        (node, choice(ring.named(node), node == successor, why))
    };
    let question = text!("exercise.fingers.successor.question", node = joiner);
    let input = Input::Node(ring.nodes().filter(|node| *node != joiner).map(option).collect());
    Part { question, input, explanation, solution, setting: None }
}

fn table_part(ring: &Ring, joiner: ProcessId, fingers: &[ProcessId], solution: Clip) -> Part {
    let (id, rows) = (ring.id(joiner), || (1_usize..).zip(fingers.iter().copied()));
    let field = |(row, finger)| Field { label: text!("exercise.fingers.field", row = row), value: ring.id(finger) };
    let sentence = |(row, finger): (usize, ProcessId)| {
        let offset = 1_u64 << (row - 1);
        let sum = if id + offset < ring.size() {
            format!("{id} + {offset} = {}", id + offset)
        } else {
            format!("({id} + {offset}) mod {} = {}", ring.size(), id + offset - ring.size())
        };
        text!("exercise.fingers.row", row = row, sum = sum, finger = ring.id(finger))
    };
    let question = text!("exercise.fingers.table.question", node = joiner);
    let input = Input::Numbers(rows().map(field).collect());
    Part { question, input, explanation: paragraph(rows().map(sentence)), solution, setting: None }
}
