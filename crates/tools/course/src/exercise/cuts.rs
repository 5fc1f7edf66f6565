//! Whether cuts through an execution are consistent, and whether they leave a message in flight.

use super::execution::{Execution, NODES, Vector, vector_text};
use super::rng::Rng;
use super::script::joined;
use super::wording::{choice, list, paragraph};
use super::{Exercise, Input, Part, Topic};
use consistory_scene::{Text, text};

const EVENTS: usize = 10;
pub(super) const PARTS: usize = 4;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Verdict {
    /// Consistent, with empty channels.
    Empty,
    /// Consistent, with a message in flight.
    InTransit,
    Inconsistent,
}

const VERDICTS: [(Verdict, &str); 3] = [
    (Verdict::Empty, "exercise.cuts.option.empty"),
    (Verdict::InTransit, "exercise.cuts.option.in-transit"),
    (Verdict::Inconsistent, "exercise.cuts.option.inconsistent"),
];

/// A cut, given by the index of each node's last event in it.
#[derive(Clone, Copy)]
struct Cut<'a> {
    execution: &'a Execution,
    frontier: [usize; NODES.len()],
}

pub(super) fn generate(random: &mut Rng) -> Option<Exercise> {
    let mut wanted = random.shuffled(VERDICTS.iter().chain(&VERDICTS).map(|(verdict, _)| *verdict));
    wanted.truncate(PARTS);
    random.retry(|random| {
        let execution = Execution::draw(random, Topic::Cuts, EVENTS)?;
        let mut cuts = random.shuffled(Cut::all(&execution).into_iter().filter(|cut| !cut.is_instant()));
        let part = |verdict: &Verdict| cuts.remove(cuts.iter().position(|cut| cut.verdict() == *verdict)?).part();
        let parts = wanted.iter().map(part).collect::<Option<_>>()?;
        let situation = vec![text!("exercise.cuts.situation"), text!("exercise.cuts.rules")];
        Some(Exercise::new(Topic::Cuts, situation, execution.table(EVENTS), execution.script(EVENTS).still(), parts))
    })
}

impl<'a> Cut<'a> {
    /// Returns the cuts that contain an event of every node.
    fn all(execution: &'a Execution) -> Vec<Self> {
        let of = |node| (0..execution.events.len()).filter(move |index| execution.events[*index].node == node);
        let mut cuts = Vec::new();
        for first in of(NODES[0]) {
            for second in of(NODES[1]) {
                cuts.extend(of(NODES[2]).map(|third| Self { execution, frontier: [first, second, third] }));
            }
        }
        cuts
    }

    fn contains(self, index: usize) -> bool {
        index <= self.frontier[self.execution.events[index].node.index()]
    }

    /// Returns whether the cut is the state at one instant of the run, and so is obviously consistent.
    fn is_instant(self) -> bool {
        self.frontier.iter().all(|last| (0..*last).all(|index| self.contains(index)))
    }

    /// Returns the number of each node's events in the cut.
    fn counts(self) -> Vector {
        NODES.map(|node| self.execution.events[self.frontier[node.index()]].vector[node.index()])
    }

    /// Returns the maximum of the timestamps of the frontier: the number of each node's events that the cut depends on.
    fn time(self) -> Vector {
        let vectors = self.frontier.map(|last| self.execution.events[last].vector);
        NODES.map(|node| vectors.iter().fold(0, |max, vector| max.max(vector[node.index()])))
    }

    /// Returns a message that is sent in the cut and received after it.
    fn in_transit(self) -> Option<(usize, usize)> {
        self.execution.messages().find(|&(send, receive)| self.contains(send) && !self.contains(receive))
    }

    /// Returns a message that is received in the cut and sent after it.
    fn orphan(self) -> Option<(usize, usize)> {
        self.execution.messages().find(|&(send, receive)| !self.contains(send) && self.contains(receive))
    }

    fn verdict(self) -> Verdict {
        if self.time() != self.counts() {
            Verdict::Inconsistent
        } else if self.in_transit().is_some() {
            Verdict::InTransit
        } else {
            Verdict::Empty
        }
    }

    /// States a fact about a message.
    fn about(self, key: &'static str, (send, receive): (usize, usize)) -> Text {
        text!(key, send = self.execution.events[send].name, receive = self.execution.events[receive].name)
    }

    fn part(self) -> Option<Part> {
        let (verdict, events) = (self.verdict(), &self.execution.events);
        let frontier = list(self.frontier.map(|last| events[last].name));
        let (time, counts) = (vector_text(self.time()), vector_text(self.counts()));
        let (crossing, by_messages) = match verdict {
            Verdict::Empty => (None, text!("exercise.cuts.empty")),
            Verdict::InTransit => (self.in_transit(), self.about("exercise.cuts.in-transit", self.in_transit()?)),
            Verdict::Inconsistent => (self.orphan(), self.about("exercise.cuts.orphan", self.orphan()?)),
        };
        let key = if verdict == Verdict::Inconsistent { "exercise.cuts.exceeds" } else { "exercise.cuts.equals" };
        let by_vectors = text!(key, frontier = &frontier, time = time, counts = counts);
        let option = |(option, label)| {
            let objection = match (option, verdict) {
                _ if option == verdict => None,
                (_, Verdict::Inconsistent) => Some("exercise.cuts.not-consistent"),
                (Verdict::Inconsistent, _) => Some("exercise.cuts.not-inconsistent"),
                (Verdict::Empty, _) => Some("exercise.cuts.not-empty"),
                (Verdict::InTransit, _) => Some("exercise.cuts.not-in-transit"),
            };
            let sentences = objection.map(Text::key).into_iter().chain([by_messages.clone()]);
            choice(Text::key(label), option == verdict, paragraph(sentences))
        };
        // The solution runs to the end, because the next part needs the whole diagram.
        let start = crossing.map_or(0, |(send, _)| send);
        let rest = joined(events[start..].iter().map(|event| &event.statements), "\n");
        let solution = self.execution.script(start).play(&rest);
        let question = text!("exercise.cuts.question", frontier);
        let input = Input::One(VERDICTS.map(option).into());
        Some(Part { question, input, explanation: paragraph([by_messages, by_vectors]), solution, setting: None })
    }
}
