//! Generated exercises. A generator writes a random scenario, runs it, and reads the answers from the run.

mod chord_ring;
mod commit_recovery;
mod correction;
mod cuts;
mod execution;
mod fingers;
mod game;
mod isolation;
mod key_movement;
mod lookup;
mod models;
mod paxos_value;
mod posed;
mod raft_election;
mod rng;
mod schedule;
mod script;
mod topic;
mod vector_clocks;
mod wording;

use crate::clip::{Clip, Staging};
use consistory_kernel::ProcessId;
use consistory_scene::Text;
use std::collections::BTreeSet;

pub use game::{Harm, Mistake};
pub use posed::Posed;
pub use topic::Topic;

/// An instance of a kind of exercise.
#[derive(Clone, Debug, PartialEq)]
pub struct Exercise {
    /// Its kind.
    pub topic: Topic,
    /// The paragraphs that describe the situation and the rules that apply.
    pub situation: Vec<Text>,
    /// The data of the instance. With the situation, it is enough to answer on paper or with a screen reader.
    pub given: Table,
    /// What is shown before the first part is answered.
    pub clip: Clip,
    /// What is shown with the run.
    pub staging: Staging,
    /// The questions, which are answered and corrected in order. There is at least one.
    pub parts: Vec<Part>,
}

/// A table whose first column names its rows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Table {
    /// The titles of the columns.
    pub header: Vec<Text>,
    /// The cells of each row.
    pub rows: Vec<Vec<Text>>,
}

/// A question of an exercise.
#[derive(Clone, Debug, PartialEq)]
pub struct Part {
    /// The question. It does not reveal the answer to another part, since all are [printed together](Exercise::for_one_sheet).
    pub question: Text,
    /// How it is answered, with the right answer.
    pub input: Input,
    /// Why that answer is right.
    pub explanation: Text,
    /// What is played once it is answered.
    pub solution: Clip,
    /// The part's own situation, if the exercise's data is not enough to answer the part.
    pub setting: Option<Setting>,
}

/// The situation of one part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    /// The run up to the question.
    pub clip: Clip,
    /// The sentences that complete the question, such as the contents of a message.
    pub notes: Vec<Text>,
    /// The state that the figure shows at the question, as a table for printing.
    pub state: Table,
}

/// How a part is answered, with the right answer.
#[derive(Clone, Debug, PartialEq)]
pub enum Input {
    /// By choosing the one right option.
    One(Vec<Choice>),
    /// By choosing all right options, which may be none.
    Several(Vec<Choice>),
    /// By clicking the right node in the diagram, or its option. Each option is a node.
    Node(Vec<(ProcessId, Choice)>),
    /// By entering a number in each field.
    Numbers(Vec<Field>),
}

/// An option of a part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// The option.
    pub label: Text,
    /// Whether it must be chosen.
    pub is_correct: bool,
    /// Why it must or must not be chosen.
    pub explanation: Text,
    /// The faulty protocol step that this option describes, if the option is wrong and can be executed.
    pub mistake: Option<Mistake>,
}

/// A field for a number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    /// A short label.
    pub label: Text,
    /// The right number.
    pub value: u64,
}

/// A learner's answer to a part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Response {
    /// The indices of the chosen options.
    Chosen(BTreeSet<usize>),
    /// The number in each field.
    Numbers(Vec<u64>),
}

impl Exercise {
    /// Creates an exercise whose run is shown with the protocol's usual diagram.
    fn new(topic: Topic, situation: Vec<Text>, given: Table, clip: Clip, parts: Vec<Part>) -> Self {
        Self { topic, situation, given, clip, staging: Staging::default(), parts }
    }

    /// Returns what is shown with the solutions. During a lookup, the diagram chooses the finger table itself.
    pub fn solution_staging(&self) -> Staging {
        Staging {
            selected: if self.topic == Topic::Lookup { None } else { self.staging.selected.clone() },
            is_deciding: false,
            ..self.staging.clone()
        }
    }
}

impl Input {
    /// Returns the options. A part that is answered with numbers has none.
    pub fn choices(&self) -> Vec<&Choice> {
        match self {
            Self::One(choices) | Self::Several(choices) => choices.iter().collect(),
            Self::Node(nodes) => nodes.iter().map(|(_, choice)| choice).collect(),
            Self::Numbers(_) => Vec::new(),
        }
    }

    /// Returns the right answer.
    pub fn answer(&self) -> Response {
        if let Self::Numbers(fields) = self {
            return Response::Numbers(fields.iter().map(|field| field.value).collect());
        }
        let choices = self.choices().into_iter().enumerate();
        Response::Chosen(choices.filter(|(_, choice)| choice.is_correct).map(|(index, _)| index).collect())
    }
}
