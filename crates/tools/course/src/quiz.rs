//! A quiz: a reproducible list of generated exercises.

use crate::exercise::{Exercise, Topic};
use consistory_kernel::Digest;
use consistory_scene::{Text, text};
use consistory_session::SessionError;

/// The parameters of a quiz, as its address gives them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Quiz {
    /// The ids of the kinds of exercise. If there are none, [`Self::DEFAULT_TOPICS`] are used.
    pub topics: Vec<String>,
    /// The number of exercises, if it is given.
    pub count: Option<usize>,
    /// Any text, such as a student number. Without it, the page asks for one.
    pub seed: Option<String>,
}

impl Quiz {
    /// The topics of an address that names none. Released links depend on this list, so it never changes.
    pub const DEFAULT_TOPICS: &[Topic] = &[
        Topic::VectorClocks,
        Topic::Cuts,
        Topic::Models,
        Topic::PaxosValue,
        Topic::RaftElection,
        Topic::CommitRecovery,
        Topic::KeyMovement,
        Topic::Fingers,
        Topic::Lookup,
    ];
    /// The maximum number of exercises.
    pub const COUNT_MAX: usize = 30;
    /// The points of an exercise, as a learner and a host page see them.
    pub const EXERCISE_POINTS: usize = 10;
    /// Without a count, a quiz has one exercise for each topic, but at least this many.
    const COUNT_MIN_DEFAULT: usize = 3;

    /// Returns a quiz without a seed.
    pub fn new(topics: &[Topic], count: Option<usize>) -> Self {
        Self { topics: topics.iter().map(|topic| topic.id().to_owned()).collect(), count, seed: None }
    }

    /// Returns the instance of the quiz with this seed.
    #[must_use]
    pub fn with_seed(&self, seed: &str) -> Self {
        Self { seed: Some(seed.trim().to_owned()), ..self.clone() }
    }

    /// Returns its title: that of its topic, if it has only one.
    pub fn title(&self) -> Text {
        let only = if let [id] = self.topics.as_slice() { Topic::from_id(id) } else { None };
        only.map_or_else(|| Text::key("course.quiz"), Topic::title)
    }

    /// Returns the instance after this many retakes with new exercises.
    pub(crate) fn retaken(&self, retakes: u16) -> Self {
        Self { seed: self.seed.clone().map(|seed| seed + &seed_suffix(retakes)), ..self.clone() }
    }

    /// Returns the kind of each exercise. The topics take turns, so they are the same for every seed.
    ///
    /// # Errors
    ///
    /// If a topic is unknown, or the count is out of range.
    pub fn plan(&self) -> Result<Vec<Topic>, SessionError> {
        let mut topics = Self::topics_of(&self.topics)?;
        if topics.is_empty() {
            topics = Self::DEFAULT_TOPICS.to_vec();
        }
        let length = self.count.unwrap_or(topics.len().max(Self::COUNT_MIN_DEFAULT));
        if !(1..=Self::COUNT_MAX).contains(&length) {
            return Err(SessionError::new(text!("course.problem.count", max = Self::COUNT_MAX)));
        }
        Ok(topics.into_iter().cycle().take(length).collect())
    }

    /// Returns the topics with these ids.
    pub(crate) fn topics_of(ids: &[String]) -> Result<Vec<Topic>, SessionError> {
        let find = |id: &String| {
            let known: Vec<&str> = Topic::with_games().map(Topic::id).collect();
            let unknown = text!("course.problem.topic", topic = format!("{id:.40}"), known = known.join(", "));
            Topic::from_id(id).ok_or_else(|| SessionError::new(unknown))
        };
        ids.iter().map(find).collect()
    }

    /// Generates the exercise at `index` in the [plan](Self::plan). The letter case of the seed does not matter.
    ///
    /// # Errors
    ///
    /// If the topic's protocol is not loaded.
    pub fn exercise(&self, index: usize, topic: Topic) -> Result<Exercise, SessionError> {
        topic.generate(digest(&format!("{}\n{index}", self.folded_seed())))
    }

    /// Generates all [exercises](Self::exercise).
    pub fn exercises(&self) -> Result<Vec<Exercise>, SessionError> {
        self.plan()?.into_iter().enumerate().map(|(index, topic)| self.exercise(index, topic)).collect()
    }

    /// Returns the seed in the form from which the exercises are generated.
    pub(crate) fn folded_seed(&self) -> String {
        fold(self.seed.as_deref().unwrap_or_default())
    }

    /// Returns whether two seeds give the same exercises.
    pub(crate) fn is_same_seed(one: &str, other: &str) -> bool {
        fold(one) == fold(other)
    }
}

fn fold(seed: &str) -> String {
    seed.trim().to_lowercase()
}

/// Returns the seed of the first take, if `seed` has the [suffix](seed_suffix) of a retake.
pub(crate) fn retake_of(seed: &str) -> Option<&str> {
    let (first, take) = seed.rsplit_once('/')?;
    take.parse::<u32>().is_ok().then_some(first)
}

/// Returns the suffix that retakes add to a seed. The second take with the seed `ann` uses `ann/2`, which a lecturer
/// can enter to reproduce that take.
pub(crate) fn seed_suffix(retakes: u16) -> String {
    if retakes == 0 { String::new() } else { format!("/{}", u32::from(retakes) + 1) }
}

/// Returns a hash of a text that is the same on every platform and in every release.
pub(crate) fn digest(text: &str) -> u64 {
    let mut digest = Digest::default();
    text.bytes().for_each(|byte| digest.word(byte.into()));
    digest.value()
}
