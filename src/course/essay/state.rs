//! Decides when an essay's question is open, and what its figures show. The components only report events and render.

use crate::course::player::Opening;
use consistory_course::essay::Part;

/// Whether the reader has gone on without answering a step's question.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Skipped {
    #[default]
    No,
    /// A link has jumped over the question. The question opens again when the reader scrolls back up to it.
    ByLink,
    /// The reader has scrolled past the question, or asked for its outcome. The question stays closed.
    ByReader,
}

/// Where a step's question is, relative to the window.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum QuestionPosition {
    /// In the window or below it.
    Ahead,
    /// Above the window, while the rest of its section is still visible.
    JustPassed,
    /// Above the window, together with its whole section.
    FarBehind,
}

impl Skipped {
    /// Returns the state after the page has scrolled.
    pub(super) fn after_scrolling(self, position: QuestionPosition) -> Self {
        match (self, position) {
            (Self::ByReader, _) | (_, QuestionPosition::JustPassed) => Self::ByReader,
            // A reader who scrolls reaches `JustPassed` first. So this question must have been jumped over.
            (_, QuestionPosition::FarBehind) => Self::ByLink,
            (_, QuestionPosition::Ahead) => Self::No,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum QuestionState {
    /// The reader has neither answered nor skipped the question, so its answer is hidden.
    Open,
    Answered,
    /// The reader has skipped the question, or the step has none.
    Unasked,
}

/// Which clip (period of the step's run) a figure shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ClipChoice {
    /// The clip of the figure's own [`Part`].
    Own,
    /// The clip that leads to the question, because the outcome is hidden.
    BeforeQuestion,
    /// The whole step, with the slider at this position.
    WithSlider(usize),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reset {
    /// It moves the slider back to this position.
    Slider(usize),
    /// It discards the reader's faults and requests.
    Run,
}

/// What a figure remembers while it is live. A figure is live while it is in or near the window.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct FigureState {
    part: Part,
    /// Whether the question already had an answer when the figure became live.
    was_answered: bool,
    /// The slider's position, once the reader has moved it.
    pub(super) slider: Option<usize>,
}

impl FigureState {
    pub(super) fn new(part: Part, question: QuestionState) -> Self {
        Self { part, was_answered: question == QuestionState::Answered, slider: None }
    }

    /// Returns the state after the reader has moved the slider.
    pub(super) fn with_slider(self, position: usize) -> Self {
        Self { slider: Some(position), ..self }
    }

    /// Returns whether the figure is blurred, with a button that reveals it.
    pub(super) fn is_covered(self, question: QuestionState) -> bool {
        self.part == Part::Outcome && question == QuestionState::Open
    }

    /// Returns whether the figure is the outcome of an answer that the reader has just given. Such a figure scrolls
    /// into view.
    pub(super) fn follows_new_answer(self, question: QuestionState) -> bool {
        self.part == Part::Outcome && question == QuestionState::Answered && !self.was_answered
    }

    /// Returns the clip to show, and how to start it.
    pub(super) fn clip(self, question: QuestionState) -> (ClipChoice, Opening) {
        if let Some(position) = self.slider {
            (ClipChoice::WithSlider(position), Opening::AtEnd)
        } else if self.is_covered(question) {
            (ClipChoice::BeforeQuestion, Opening::AtEnd)
        } else if self.part == Part::Outcome && !self.follows_new_answer(question) {
            // The question was skipped, or answered earlier. The reader will probably scroll on, so play quickly.
            (ClipChoice::Own, Opening::Brief)
        } else {
            (ClipChoice::Own, Opening::Played)
        }
    }

    /// Returns what the Reset button does, or `None` if there is nothing to reset.
    pub(super) fn reset(self, initial_slider: Option<usize>, is_run_changed: bool) -> Option<Reset> {
        match (self.slider, initial_slider) {
            (Some(position), Some(initial)) if position != initial => Some(Reset::Slider(initial)),
            _ if is_run_changed => Some(Reset::Run),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::QuestionPosition::{Ahead, FarBehind, JustPassed};
    use super::QuestionState::{Answered, Open, Unasked};
    use super::*;

    fn after_scrolling(positions: &[QuestionPosition]) -> Skipped {
        positions.iter().copied().fold(Skipped::No, Skipped::after_scrolling)
    }

    #[test]
    fn a_question_that_the_reader_scrolls_past_stays_closed() {
        assert_eq!(after_scrolling(&[Ahead, JustPassed, FarBehind, Ahead]), Skipped::ByReader);
    }

    #[test]
    fn a_question_that_a_link_jumps_over_opens_again() {
        assert_eq!(after_scrolling(&[FarBehind]), Skipped::ByLink);
        assert_eq!(after_scrolling(&[FarBehind, Ahead]), Skipped::No);
    }

    #[test]
    fn an_outcome_is_hidden_until_its_question_closes() {
        let outcome = FigureState::new(Part::Outcome, Open);
        assert!(outcome.is_covered(Open));
        assert_eq!(outcome.clip(Open), (ClipChoice::BeforeQuestion, Opening::AtEnd));
        assert!(!outcome.is_covered(Unasked));
        assert!(!FigureState::new(Part::Situation, Open).is_covered(Open));
    }

    #[test]
    fn only_a_new_answer_plays_its_outcome_slowly() {
        let unanswered = FigureState::new(Part::Outcome, Open);
        assert!(unanswered.follows_new_answer(Answered));
        assert_eq!(unanswered.clip(Answered), (ClipChoice::Own, Opening::Played));
        assert_eq!(unanswered.clip(Unasked), (ClipChoice::Own, Opening::Brief));

        let answered = FigureState::new(Part::Outcome, Answered);
        assert!(!answered.follows_new_answer(Answered));
        assert_eq!(answered.clip(Answered), (ClipChoice::Own, Opening::Brief));
    }

    #[test]
    fn reset_first_moves_the_slider_back_and_then_discards_the_changes_of_the_run() {
        const INITIAL: usize = 1;
        const MOVED: usize = 3;
        const RUN_UNCHANGED: bool = false;
        const RUN_CHANGED: bool = true;
        let figure = FigureState::new(Part::Whole, Unasked);
        assert_eq!(figure.reset(Some(INITIAL), RUN_UNCHANGED), None);
        let moved = figure.with_slider(MOVED);
        assert_eq!(moved.clip(Unasked), (ClipChoice::WithSlider(MOVED), Opening::AtEnd));
        assert_eq!(moved.reset(Some(INITIAL), RUN_CHANGED), Some(Reset::Slider(INITIAL)));
        assert_eq!(moved.with_slider(INITIAL).reset(Some(INITIAL), RUN_CHANGED), Some(Reset::Run));
    }
}
