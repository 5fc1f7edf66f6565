//! An essay is a lesson shown as one page. It is first served as static HTML with still pictures, which live
//! figures then replace. This module has the layout rules that both versions share.
//!
//! A figure is laid out for one of two fixed widths, and then scaled to the text column. So its proportions do not
//! depend on the window, and a still picture can reserve exactly the room that the live figure needs.

use crate::clip::Clip;
use crate::lesson::{Lesson, Question, Step};
use crate::math;
use consistory_scene::figure::{self, Figure, Viewport};
use consistory_scene::{Text, text};
use consistory_session::words::args::plain;
use consistory_session::{LiveRun, Session};

/// The reading speed for technical prose, in bytes of markup per minute. It is about the same in English and Chinese.
const BYTES_PER_MINUTE: usize = 1_100;

/// The length of the longest caption that fits below a diagram on a phone.
const CAPTION_BYTES_MAX: usize = 140;

/// The ratio of height to width for the view of a crowd (a large cluster) on a phone. The height includes the legend
/// below the nodes.
const NARROW_CROWD_ASPECT: f64 = 1.5;

/// The height up to which a figure grows so that its diagram is complete, and the step by which it does.
const HEIGHT_MAX: f64 = 570.0;
const HEIGHT_STEP: f64 = 30.0;

/// The width for which a figure is laid out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Column {
    /// The text column on a desktop or a tablet.
    Wide,
    /// The text column on a phone.
    Narrow,
}

/// The part of a step's run that a figure shows. If the step asks the reader to predict what happens, its run is split
/// into two figures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The only figure of a step that has no prediction.
    Whole,
    /// The run up to the point at which the reader is asked to predict what happens. This figure is above the question.
    Situation,
    /// The rest of the run, which shows what really happens. This figure is between the question and the conclusion.
    Outcome,
}

impl Part {
    /// Returns which part a step's first figure shows. That figure stands below the step's text. Returns `None` if the
    /// step shows no run.
    pub fn in_first_figure(step: &Step) -> Option<Self> {
        if !step.shows_run() {
            return None;
        }
        Some(if step.outcome().is_some() { Self::Situation } else { Self::Whole })
    }

    /// Returns which part a step's second figure shows. That figure stands below the step's question. Returns `None`
    /// unless the question asks for a prediction.
    pub fn in_second_figure(step: &Step) -> Option<Self> {
        (Self::in_first_figure(step) == Some(Self::Situation)).then_some(Self::Outcome)
    }

    /// Returns the clip that the figure plays. The clip of a [`Self::Outcome`] ends with a caption that repeats the
    /// question and gives the answer.
    pub fn clip(self, step: &Step) -> Clip {
        if self != Self::Outcome {
            return step.clip.clone();
        }
        let clip = step.outcome().unwrap_or(&step.clip);
        match step.question.as_ref().and_then(question_with_answer) {
            Some(caption) => clip.captioned(&caption),
            None => clip.clone(),
        }
    }

    /// Returns whether the figure is interactive. An interactive figure has the step's slider and settings, and the
    /// reader does the step's tasks in it.
    pub fn has_controls(self) -> bool {
        self != Self::Situation
    }

    /// Returns the figure's accessible name.
    pub fn title(self, step: &Step) -> Text {
        match self {
            Self::Whole | Self::Situation => Text::plain(&step.title),
            Self::Outcome => text!("course.essay.outcome", title = plain(&step.title)),
        }
    }
}

impl Column {
    /// Both widths.
    pub const ALL: [Self; 2] = [Self::Wide, Self::Narrow];

    /// Returns the name by which the HTML refers to this width.
    pub fn id(self) -> &'static str {
        match self {
            Self::Wide => "wide",
            Self::Narrow => "narrow",
        }
    }

    /// Returns the viewport of a figure whose diagram needs no more room than usual.
    pub fn viewport(self) -> Viewport {
        match self {
            Self::Wide => Viewport::new(736.0, 420.0).without_buttons(),
            Self::Narrow => Viewport::new(375.0, 420.0).without_buttons(),
        }
    }

    /// Returns the viewport in which a step's run fits, both before and after its question. This simulates the step.
    pub fn viewport_of(self, step: &Step) -> Viewport {
        let clips = [&step.clip].into_iter().chain(step.outcome());
        let runs = clips.filter_map(|clip| clip.open_at_end().ok());
        let mut viewport = self.viewport();
        let heights = runs.map(|(run, _)| self.height_of(step, run));
        viewport.height = heights.fold(viewport.height, f64::max).ceil();
        viewport
    }

    fn height_of(self, step: &Step, mut run: LiveRun) -> f64 {
        step.staging.hide_details_in(&mut run);
        let mut viewport = self.viewport();
        let scene = run.scene();
        if scene.crowd.is_some() {
            return if self == Self::Narrow { NARROW_CROWD_ASPECT * viewport.width } else { viewport.height };
        }
        let diagram = if step.staging.has_cards_only { None } else { run.diagram(step.staging.selected_in(&run)) };
        // A question needs room on the same screen. Without one, the figure grows rather than leave out a part.
        if let Some(diagram) = diagram.as_deref().filter(|_| step.question.is_none()) {
            while viewport.height < HEIGHT_MAX && Figure::is_abridged(&scene, diagram, viewport) {
                viewport.height += HEIGHT_STEP;
            }
        }
        // A diagram's size does not depend on its texts, so they are left empty.
        let translate = |_: &Text| String::new();
        Figure::new(&scene, diagram.as_deref(), viewport, &figure::Step::default(), &translate).layout.height
    }
}

/// Returns a caption that consists of a question and its right answer. Returns `None` if the caption would contain a
/// formula or be too long.
fn question_with_answer(question: &Question) -> Option<String> {
    let answer = &question.answers.iter().find(|answer| answer.is_correct)?.label;
    let prompt = question.prompt.to_plain();
    // A Chinese question mark is wide enough without a space. The no-break space keeps the arrow on the answer's line.
    let arrow = if prompt.ends_with('？') { "→\u{a0}" } else { " →\u{a0}" };
    let sentence = [prompt.as_str(), arrow, &answer.to_plain()].concat();
    let has_formula = [&question.prompt, answer].into_iter().any(|html| math::has_formula(html.as_str()));
    (!has_formula && sentence.len() <= CAPTION_BYTES_MAX).then_some(sentence)
}

/// Returns the time that a lesson takes to read, with half a minute for each figure.
pub fn reading_time(lesson: &Lesson) -> Text {
    let conclusions = lesson.steps.iter().filter_map(|step| Some(&step.question.as_ref()?.conclusion));
    let texts = lesson.steps.iter().map(|step| &step.text).chain(conclusions).chain([&lesson.summary]);
    let bytes: usize = texts.map(|text| text.as_str().len()).sum();
    let figures = lesson.steps.iter().filter(|step| step.shows_run()).count();
    let minutes_for_figures = figures.div_ceil(2);
    text!("course.essay.minutes", count = bytes / BYTES_PER_MINUTE + minutes_for_figures)
}
