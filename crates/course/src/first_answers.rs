//! Keeps a learner's first answers when a lesson or quiz is retaken, or when two records of it are merged.
//!
//! A record stores a first answer in its field `first` only if that answer was later cleared or replaced. If `first`
//! has no entry for a question, the current answer is the first answer.

use crate::progress::{LessonRecord, Progress, QuizRecord};

impl Progress {
    /// [Adds](Self::merge) the records of an earlier visit. Where both visits have answered a question, the earlier
    /// visit's answer counts as the first, and this visit's stays current.
    pub(crate) fn merge_earlier(&mut self, earlier: Self) {
        // `a.merge(b)` prefers the answers of `a`. So the records are merged in both directions. `earlier_preferred`
        // supplies the first answers, and `self` supplies the current answers.
        let mut earlier_preferred = earlier.clone();
        earlier_preferred.merge(self.clone());
        self.merge(earlier);
        for (key, record) in earlier_preferred.lessons {
            self.lessons.entry(key).or_default().set_first(&record);
        }
        for (key, record) in earlier_preferred.quizzes {
            self.quizzes.entry(key).or_default().set_first(&record);
        }
    }
}

impl LessonRecord {
    /// Clears the answers for a retake. They remain in [`Self::first_answers`].
    pub fn clear_answers(&mut self) {
        self.first = self.first_answers().answers;
        self.answers.clear();
    }

    /// Returns the record with the first answer to each question in place of the current one.
    #[must_use]
    pub fn first_answers(&self) -> Self {
        let mut record = self.clone();
        // `append` moves every entry of `first` into `answers`, where it replaces the current answer.
        record.answers.append(&mut record.first);
        record
    }

    pub(crate) fn has_answers(&self) -> bool {
        !self.answers.is_empty() || !self.first.is_empty()
    }

    /// Adds another record. If both records have answered a question, `self` supplies both the current answer and the
    /// first answer.
    pub(crate) fn merge(&mut self, mut other: Self) {
        // Drop the first answers of `other` for the questions that `self` has answered.
        other.first.retain(|step, _| !self.answers.contains_key(step));
        // Move everything from `self` into `other`. If both have the same key, `append` keeps the value from `self`.
        other.first.append(&mut self.first);
        other.answers.append(&mut self.answers);
        other.seen.append(&mut self.seen);
        other.tasks.append(&mut self.tasks);
        *self = other;
    }

    /// Adopts the first answers of `source`, and keeps the current answers.
    fn set_first(&mut self, source: &Self) {
        for (step, answer) in source.first_answers().answers {
            let known_first = self.first.get(&step).or(self.answers.get(&step));
            if known_first != Some(&answer) {
                self.first.insert(step, answer);
            }
        }
    }
}

impl QuizRecord {
    /// Clears the responses for a retake of the same exercises. They remain in [`Self::first_answers`].
    pub fn clear_answers(&mut self) {
        self.first = self.first_answers().responses;
        self.responses.clear();
    }

    /// Returns the record with the first response to each part in place of the current one.
    #[must_use]
    pub fn first_answers(&self) -> Self {
        let mut responses = self.first.clone();
        add_missing(&mut responses, &self.responses);
        Self { responses, solved: self.solved.clone(), first: Vec::new() }
    }

    pub(crate) fn has_answers(&self) -> bool {
        !self.responses.is_empty() || !self.first.is_empty()
    }

    /// Adds another record. Where both have answered a part, the current response comes from the record with more
    /// responses, and the first response comes from this record.
    pub(crate) fn merge(&mut self, mut other: Self) {
        let mut first_attempt = self.first_answers();
        add_missing(&mut first_attempt.responses, &other.first_answers().responses);
        let answered = |record: &Self| record.responses.iter().map(Vec::len).sum::<usize>();
        if answered(&other) > answered(self) {
            std::mem::swap(self, &mut other);
        }
        add_missing(&mut self.responses, &other.responses);
        other.solved.retain(|topic| !self.solved.contains(topic));
        self.solved.append(&mut other.solved);
        self.set_first(&first_attempt);
    }

    /// Adopts the first answers of `source`, and keeps the current answers.
    fn set_first(&mut self, source: &Self) {
        let first = source.first_answers().responses;
        // Store nothing if this record already yields the same first answers.
        if self.first_answers().responses != first {
            self.first = first;
        }
    }
}

/// The responses to one exercise, one for each part that has been answered. Parts are answered in order. A response is
/// a list of option indices or of numbers.
type ExerciseResponses = Vec<Vec<u64>>;

/// Fills the gaps in `responses` from `other`. For example, if `responses` covers two parts of an exercise and `other`
/// covers three, the response to the third part is copied.
fn add_missing(responses: &mut Vec<ExerciseResponses>, other: &[ExerciseResponses]) {
    responses.resize(responses.len().max(other.len()), Vec::new());
    for (parts, other_parts) in responses.iter_mut().zip(other) {
        parts.extend_from_slice(other_parts.get(parts.len()..).unwrap_or_default());
    }
}
