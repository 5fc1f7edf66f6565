//! An assignment: lessons, challenges and quizzes in a lecturer's order, with one address and one score.

use crate::address::{Address, PREFIX};
use crate::progress::Score;
use crate::quiz::digest;
use consistory_scene::Text;
use consistory_session::SessionError;
use consistory_session::words::args::count;
use serde::{Deserialize, Serialize};

/// An assignment as its address gives it, with the learner's place in it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Assignment {
    /// The title, which may be empty.
    pub title: String,
    /// The lessons, challenges, programming challenges and quizzes.
    pub items: Vec<Address>,
    /// The seed of the quizzes that have none of their own.
    pub seed: Option<String>,
    /// The index of the item that is open, and its step if that is a lesson.
    pub open: Option<(usize, Option<String>)>,
    /// The [results of earlier visits](crate::host_state), which a host page has kept.
    pub state: Option<String>,
}

/// A learner's best result in each item of an assignment.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct AssignmentRecord {
    grades: Vec<Grade>,
}

/// The result of one item.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct Grade {
    /// The share of the item's points, from 0 to 100.
    pub percent: usize,
    /// Whether nothing is left to do.
    #[serde(rename = "complete")]
    pub is_complete: bool,
}

impl Assignment {
    /// The maximum number of items. The whole course fits.
    pub const ITEMS_MAX: usize = 150;
    /// The maximum length of the title, in characters.
    pub const TITLE_MAX: usize = 120;

    /// Reads the query of an address. Returns `None` if an item cannot be [added](Self::add).
    pub(crate) fn from_query(query: &str) -> Option<Self> {
        let (mut assignment, mut at, mut step) = (Self::default(), None, None);
        for (name, value) in form_urlencoded::parse(query.as_bytes()).filter(|(_, value)| !value.is_empty()) {
            match &*name {
                "title" => assignment.title = value.chars().take(Self::TITLE_MAX).collect(),
                "item" => assignment.add(Address::parse_page(&format!("{PREFIX}/{value}"))?).ok()?,
                "seed" => assignment.seed = Some(value.into_owned()),
                "state" => assignment.state = Some(value.into_owned()),
                "at" => at = value.parse::<usize>().ok().and_then(|number| number.checked_sub(1)),
                "step" => step = Some(value.into_owned()),
                _ => {}
            }
        }
        assignment.open = at.filter(|index| *index < assignment.items.len()).map(|index| (index, step));
        Some(assignment)
    }

    /// Returns the parameters of its address.
    pub(crate) fn to_query(&self) -> Vec<(&'static str, Option<String>)> {
        let items = self.items.iter().map(|item| ("item", Some(item.path())));
        let (at, step) = self.open.clone().map(|(index, step)| ((index + 1).to_string(), step)).unzip();
        let place = [("seed", self.seed.clone()), ("at", at), ("step", step.flatten()), ("state", self.state.clone())];
        let title = ("title", Some(self.title.clone()).filter(|title| !title.is_empty()));
        [title].into_iter().chain(items).chain(place).collect()
    }

    /// Appends an item. A lesson is assigned whole, whichever step its address names.
    ///
    /// # Errors
    ///
    /// If it is no lesson, challenge or valid quiz, is already there, or is one too many.
    pub fn add(&mut self, address: Address) -> Result<(), SessionError> {
        let item = match address {
            Address::Document(origin, _) => Address::Document(origin, None),
            Address::Quiz(quiz) => quiz.plan().map(|_| Address::Quiz(quiz))?,
            Address::Program(_) => address,
            _ => return Err(SessionError::new(Text::key("course.assignment.no-item"))),
        };
        if self.items.contains(&item) {
            return Err(SessionError::new(Text::key("course.assignment.repeated")));
        }
        if self.items.len() >= Self::ITEMS_MAX {
            return Err(SessionError::new(Text::key("course.assignment.full").with("max", count(Self::ITEMS_MAX))));
        }
        self.items.push(item);
        Ok(())
    }

    /// Returns what identifies it: a digest of its items and their order.
    pub(crate) fn id(&self) -> String {
        format!("{:016x}", digest(&self.items.iter().map(Address::key).collect::<Vec<_>>().join("\n")))
    }

    /// Returns it as it is handed out, without anything of a learner.
    #[must_use]
    pub fn handed_out(&self) -> Self {
        Self { title: self.title.clone(), items: self.items.clone(), ..Self::default() }
    }

    /// Returns the address at which an item is open, or else the list of items.
    pub fn at(&self, index: Option<usize>) -> Address {
        Address::Assignment(Self { open: index.map(|index| (index, None)), ..self.clone() })
    }

    /// Returns the page that is open, with its step or seed.
    pub fn page(&self) -> Option<Address> {
        let (index, step) = self.open.clone()?;
        Some(match (self.items.get(index)?.clone(), &self.seed) {
            (Address::Document(origin, _), _) => Address::Document(origin, step),
            (Address::Quiz(quiz), Some(seed)) if quiz.seed.is_none() => Address::Quiz(quiz.with_seed(seed)),
            (item, _) => item,
        })
    }

    /// Returns the assignment with the step or seed of `page`, which is its open item.
    #[must_use]
    pub fn with_page(mut self, page: Address) -> Self {
        match (page, &mut self.open) {
            (Address::Document(_, step), Some((_, own))) => *own = step,
            (Address::Quiz(quiz), _) => self.seed = quiz.seed,
            _ => {}
        }
        self
    }
}

impl Grade {
    /// Returns the grade of an unsolved challenge in which some goals count.
    pub fn partial(earned: usize, goals: usize) -> Self {
        Score { points: earned, max: goals, is_complete: false }.into()
    }
}

impl From<Score> for Grade {
    fn from(Score { points, max, is_complete }: Score) -> Self {
        // A lesson without questions earns its points by being read.
        Self { percent: (100 * points).checked_div(max).unwrap_or(100 * usize::from(is_complete)), is_complete }
    }
}

impl AssignmentRecord {
    /// Returns the grade of the item at `index`.
    pub fn grade(&self, index: usize) -> Grade {
        let grade = self.grades.get(index).copied().unwrap_or_default();
        Grade { percent: grade.percent.min(100), ..grade }
    }

    /// Records a grade. Neither points nor completion are ever taken back.
    pub fn improve(&mut self, index: usize, grade: Grade) {
        self.grades.resize(self.grades.len().max(index + 1), Grade::default());
        let own = &mut self.grades[index];
        own.percent = own.percent.max(grade.percent);
        own.is_complete |= grade.is_complete;
    }

    /// Adds the grades from another device.
    pub(crate) fn merge(&mut self, other: Self) {
        other.grades.into_iter().enumerate().for_each(|(index, grade)| self.improve(index, grade));
    }

    /// Returns the score. Every item is worth 100 points.
    pub fn score(&self, assignment: &Assignment) -> Score {
        let grades = || (0..assignment.items.len()).map(|index| self.grade(index));
        Score {
            points: grades().map(|grade| grade.percent).sum(),
            max: 100 * assignment.items.len(),
            is_complete: grades().all(|grade| grade.is_complete),
        }
    }

    /// Returns the grades for a [host page](crate::host_state): the assignment's id, and each percentage with `c` if it is complete.
    pub fn state(&self, assignment: &Assignment) -> String {
        let word = |grade: Grade| format!("{}{}", grade.percent, if grade.is_complete { "c" } else { "" });
        let grades = (0..assignment.items.len()).map(|index| word(self.grade(index)));
        [assignment.id()].into_iter().chain(grades).collect::<Vec<_>>().join("-")
    }

    /// Adds the grades in the assignment's [`state`](Assignment::state), unless that belongs to other items.
    pub fn resume(&mut self, assignment: &Assignment) {
        let grades = assignment.state.as_ref().and_then(|state| state.strip_prefix(&(assignment.id() + "-")));
        for (index, word) in grades.iter().flat_map(|all| all.split('-')).take(assignment.items.len()).enumerate() {
            if let Ok(percent) = word.trim_end_matches('c').parse() {
                self.improve(index, Grade { percent, is_complete: word.ends_with('c') });
            }
        }
    }
}
