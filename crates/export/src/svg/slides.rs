//! Draws the main view above the current step of the walkthrough: one slide per step, or the frames of an animation.

use super::colours::Colours;
use super::drawing::Drawing;
use super::stage::{LEGEND_HEIGHT, Snapshot};
use super::writer::{ALIGN_END, BOLD, Tenths, count};
use crate::wording::Wording;
use consistory_kernel::ProcessId;
use consistory_resources::SessionError;
use consistory_runs::{Session, WalkthroughLine};
use consistory_scene::figure::{Font, Viewport};
use consistory_scene::layout::Point;
use consistory_scene::{Arg, Rect, Text};

/// The left and right margin of the caption.
const MARGIN: f64 = 18.0;
/// The height of the caption without its sentence: the heading and the padding.
const HEADING_HEIGHT: f64 = 42.0;
const HEADING_FONT: Font = Font::sized(13.0);
const SENTENCE_FONT: Font = Font::sized(16.0);
/// The total length of a sentence's lines at which it is truncated. The longest narration of a scenario fits.
const SENTENCE_LENGTH_MAX: f64 = 6_400.0;

/// Draws pictures of one run that all have the same size and layout, so that nothing jumps from one to the next.
pub struct Slides<'a> {
    wording: &'a Wording<'a>,
    colours: &'a Colours,
    selected: Option<ProcessId>,
    title: String,
    steps: Vec<WalkthroughLine>,
    is_narrated: bool,
    /// The height of the caption, which fits the longest sentence.
    caption_height: f64,
}

impl<'a> Slides<'a> {
    /// The width of every picture.
    pub const WIDTH: u16 = 960;
    /// The height of every picture.
    pub const HEIGHT: u16 = 720;

    /// Prepares the slides of a run's walkthrough, with the details of the `selected` node. In a run without narration, the
    /// steps are its edits, milestones and violations.
    ///
    /// # Errors
    ///
    /// Fails for a large cluster, which has no cards to draw.
    pub fn new(
        session: &dyn Session,
        selected: Option<ProcessId>,
        wording: &'a Wording<'a>,
        colours: &'a Colours,
    ) -> Result<Self, SessionError> {
        if session.scene().crowd.is_some() {
            return Err(SessionError::new(Text::key("picture.large-cluster")));
        }
        let walkthrough = session.story();
        let title = walkthrough.title.as_ref().map(wording.sentence).unwrap_or_default();
        let steps = session.all_steps();
        let lines = steps.iter().map(|step| wrap(&(wording.sentence)(&step.text)).len()).max().unwrap_or(0);
        let caption_height = HEADING_HEIGHT + count(lines) * SENTENCE_FONT.line_height();
        Ok(Self { wording, colours, selected, title, steps, is_narrated: walkthrough.is_narrated, caption_height })
    }

    /// Returns the steps in time order.
    pub fn steps(&self) -> &[WalkthroughLine] {
        &self.steps
    }

    /// Returns the name of a step's file without its extension: `step-01` for index 0. The names sort in step order.
    pub fn file_stem(&self, index: usize) -> String {
        let digits = self.steps.len().to_string().len().max(2);
        format!("step-{:0digits$}", index + 1)
    }

    /// Renders the run at its cursor, with the latest step up to that time if it still applies.
    pub fn frame(&self, session: &dyn Session) -> String {
        let past = self.steps.partition_point(|step| step.time <= session.now());
        let applies = !self.is_narrated || session.current_step().is_some();
        self.draw(session, past.checked_sub(1).filter(|_| applies))
    }

    /// Moves the run's cursor to the step of the given index, if there is one, and renders it.
    ///
    /// # Errors
    ///
    /// As for [`Session::seek_to_step`].
    pub fn step(&self, session: &mut dyn Session, index: usize) -> Result<String, SessionError> {
        if let Some(step) = self.steps.get(index) {
            session.seek_to_step(step.time)?;
        }
        Ok(self.draw(session, Some(index)))
    }

    fn draw(&self, session: &dyn Session, index: Option<usize>) -> String {
        let (width, height) = (f64::from(Self::WIDTH), f64::from(Self::HEIGHT));
        let top = height - self.caption_height;
        let step = index.and_then(|index| Some((index, &self.steps.get(index)?.text)));
        let snapshot = Snapshot::of(session, self.selected).with_step(step.map(|(_, text)| text.clone()));
        let is_at_step = self.steps.iter().any(|step| step.time == session.now());
        let snapshot = if is_at_step { snapshot } else { snapshot.moving() };
        let figure = snapshot.figure(Viewport::new(width, top - LEGEND_HEIGHT), self.wording);
        let sentence = step.map(|(_, text)| (self.wording.sentence)(text)).unwrap_or_default();

        let title = if sentence.is_empty() { &self.title } else { &sentence };
        let description = snapshot.description(&figure, self.wording);
        let mut drawing = Drawing::new((width, height), title, &description, self.wording, self.colours);
        self.draw_caption(&mut drawing, top, step.map(|(index, _)| index), &sentence);
        // A diagram that would scroll in the page is scaled down.
        let scale = (top / (figure.layout.height + LEGEND_HEIGHT)).min(1.0);
        let left = Tenths((width - figure.layout.width * scale) / 2.0);
        drawing.svg.open("g", &[("transform", &format_args!("translate({left} 0) scale({scale:.3})"))]);
        snapshot.finish(drawing, &figure)
    }

    /// Draws the run's title, the step's number and its sentence, from `top` to the bottom of the picture.
    fn draw_caption(&self, drawing: &mut Drawing<'_>, top: f64, index: Option<usize>, sentence: &str) {
        let (width, colours) = (f64::from(Self::WIDTH), self.colours);
        let number = |value: usize| Arg::Number(i64::try_from(value).unwrap_or(i64::MAX));
        let position = index.map_or_else(String::new, |index| {
            let text = Text::key("picture.step").with("number", number(index + 1));
            drawing.translate(&text.with("count", number(self.steps.len())))
        });
        let title = HEADING_FONT.truncate(&self.title, width - 4.0 * MARGIN - HEADING_FONT.width(&position));

        let svg = &mut drawing.svg;
        svg.open("g", &[("class", &"caption")]);
        svg.rect(Rect::from_top_left(0.0, top, width, self.caption_height), 0.0, &[("fill", &colours.panel)]);
        svg.line(Point { x: 0.0, y: top + 0.5 }, Point { x: width, y: top + 0.5 }, &[("stroke", &colours.line)]);
        let mut baseline = Point { x: MARGIN, y: top + 24.0 };
        svg.text(baseline, HEADING_FONT.size, &position, &[("fill", &colours.ink), BOLD]);
        let right = Point { x: width - MARGIN, ..baseline };
        svg.text(right, HEADING_FONT.size, &title, &[("fill", &colours.ink_soft), ALIGN_END]);
        baseline.y += 2.0;
        for line in wrap(sentence) {
            baseline.y += SENTENCE_FONT.line_height();
            svg.text(baseline, SENTENCE_FONT.size, &line, &[("fill", &colours.ink)]);
        }
        svg.close();
    }
}

/// Breaks a step's sentence into lines.
fn wrap(sentence: &str) -> Vec<String> {
    SENTENCE_FONT.wrap(&SENTENCE_FONT.truncate(sentence, SENTENCE_LENGTH_MAX), f64::from(Slides::WIDTH) - 2.0 * MARGIN)
}
