//! The path of a Chord lookup, hop by hop.

use super::chord_ring::Ring;
use super::rng::{Rng, require};
use super::script::{Run, plain_name};
use super::wording::{choice, shown, table};
use super::{Exercise, Input, Part, Topic};
use crate::clip::{Clip, Staging};
use consistory_kernel::ProcessId;
use consistory_scene::{Arg, Text, text};

const BITS: usize = 6;

/// A node that forwards the lookup.
struct Hop<'a> {
    ring: &'a Ring,
    key: u64,
    from: ProcessId,
    /// The finger table of `from`.
    fingers: &'a [ProcessId],
    to: ProcessId,
    /// Whether `to` owns the key.
    is_last: bool,
}

pub(super) fn generate(random: &mut Rng) -> Option<Exercise> {
    let (nodes, is_node_id) = (random.count(9, 10), random.percent(25));
    random.retry(|random| {
        let ring = Ring::draw(random, BITS, nodes)?;
        let origin = random.pick(ring.nodes())?;
        let key = random.pick((0..ring.size()).filter(|key| ring.ids.contains(key) == is_node_id))?;
        let mut script = ring.script(Topic::Lookup, 0);
        let clip = script.still();
        let lookup = format!("lookup {} {key}", plain_name(origin));
        let run = Run::of(&script.clone().play(&format!("{lookup}\nrun 200ms")))?.if_correct()?;
        let path = path(&run)?;
        let hops = path.len();
        require((3..=5).contains(&hops) && !path.contains(&origin))?;
        let tables: Vec<Vec<ProcessId>> = ring.nodes().map(|node| ring.fingers(&run, node)).collect::<Option<_>>()?;

        let mut parts = Vec::new();
        for (number, (&from, &to)) in (1..).zip([origin].iter().chain(&path).zip(&path)) {
            // A solution ends with its message in flight, because the receiver would show its own next hop.
            let solution = script.play(&match number {
                1 => format!("{lookup}\nrun 15ms"),
                _ if number == hops => "run 50ms".to_owned(),
                _ => "run 20ms".to_owned(),
            });
            let hop = Hop { ring: &ring, key, from, fingers: &tables[from.index()], to, is_last: number == hops };
            parts.push(hop.part(number, solution));
        }
        let row = |node: ProcessId| [shown(node), shown(ring.id(node)), shown(ring.identifiers(&tables[node.index()]))];
        let header = ["exercise.column.node", "exercise.column.identifier", "exercise.column.fingers"];
        let start = text!("exercise.lookup.situation", node = ring.named(origin), key);
        let situation = vec![ring.situation(), text!("exercise.lookup.rules"), start];
        let given = table(header, ring.nodes().map(row));
        let staging = Staging { selected: Some(plain_name(origin)), ..Staging::default() };
        Some(Exercise { topic: Topic::Lookup, situation, given, clip, staging, parts })
    })
}

/// Returns the nodes that received the run's only lookup.
fn path(run: &Run) -> Option<Vec<ProcessId>> {
    let query = Arg::Plain("FindSuccessor".to_owned());
    let deliveries = run.events(&["feed.delivered"]);
    let queries = deliveries.iter().filter(|event| event.arg("message") == Some(&query));
    let path: Vec<ProcessId> = queries.filter_map(|event| event.process("node")).collect();
    let found = run.events(&["chord.found_id"]).pop()?;
    require(found.process("owner").as_ref() == path.last())?;
    Some(path)
}

impl Hop<'_> {
    fn part(&self, number: usize, solution: Clip) -> Part {
        let option = |node| (node, choice(self.ring.named(node), node == self.to, self.about(node)));
        // These are called steps, because the hop count in the event feed leaves out the one to the owner.
        let question = if number == 1 {
            text!("exercise.lookup.question.first", node = self.from, key = self.key)
        } else {
            text!("exercise.lookup.question.next", step = number, key = self.key)
        };
        let input = Input::Node(self.ring.nodes().map(option).collect());
        Part { question, input, explanation: self.about(self.to), solution, setting: None }
    }

    /// Explains why a node is the next hop, or why it is not.
    fn about(&self, node: ProcessId) -> Text {
        let (ring, own) = (self.ring, self.ring.id(self.from));
        let sentence = match node {
            _ if node == self.to && self.is_last => "exercise.lookup.owner",
            _ if node == self.to => "exercise.lookup.closest",
            _ if node == self.from => "exercise.lookup.itself",
            _ if self.is_last => "exercise.lookup.not-owner",
            _ if !self.fingers.contains(&node) => "exercise.lookup.unknown",
            _ if ring.id(node) == self.key => "exercise.lookup.at-key",
            _ if ring.distance(own, ring.id(node)) > ring.distance(own, self.key) => "exercise.lookup.past-key",
            _ => "exercise.lookup.not-closest",
        };
        let [node, from, to] = [node, self.from, self.to].map(|node| ring.named(node));
        let (successor, fingers) = (ring.id(self.fingers[0]), ring.identifiers(self.fingers));
        text!(sentence, node, from, to, key = self.key, own, successor, fingers)
    }
}
