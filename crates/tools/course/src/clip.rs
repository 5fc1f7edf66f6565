//! The part of a run that a step of a lesson or an exercise shows.

use crate::illustration::Illustration;
use consistory_kernel::{Moment, ProcessId, StepId, Time};
use consistory_scene::Text;
use consistory_session::analysis::small_history::SmallHistory;
use consistory_session::{Command, LiveRun, Overrides, Session, SessionError, Source, open_run};
use std::ops::Range;
use std::rc::Rc;

/// A part of a scenario. The run is opened without the statements after it, so its timeline gives nothing away.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Clip {
    script: Rc<str>,
    /// The bytes of the statements that are played. Those before them have already happened.
    played: Range<usize>,
    /// The exact start and end of the clip. If set, they replace the bounds of `played`, and may lie inside a
    /// statement.
    window: Option<Range<End>>,
    /// The caption of the clip's last frame, which replaces the diagram's own.
    caption: Option<Rc<str>>,
}

/// Where a clip ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct End {
    /// The virtual time.
    pub time: Time,
    /// The number of steps up to there. More may follow at the same time.
    pub steps: StepId,
}

/// What is shown with a clip.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "a step chooses each of them separately")]
pub struct Staging {
    /// A second view of the run.
    pub panel: Option<Panel>,
    /// The name of the node whose details the diagram shows.
    pub selected: Option<String>,
    /// The name of the node whose view is shown in place of the cluster.
    pub viewer: Option<String>,
    /// Whether the viewer's next input is shown too, before the node has acted on it.
    pub is_deciding: bool,
    /// Whether the protocol's diagram is left out, so that only the cards and messages are shown.
    pub has_cards_only: bool,
    /// Whether an essay shows the step's [sequence diagram](crate::Step::sequence) below its last figure.
    pub has_sequence: bool,
    /// The optional details that the protocol's diagram leaves out.
    pub(crate) hidden: Vec<String>,
    /// Whether the clients' operations are shown in place of the nodes.
    pub has_history_only: bool,
    /// The names of the settings that are offered above the diagram. `None` offers none, and an empty list offers the
    /// protocol's key settings.
    pub settings: Option<Vec<String>>,
    /// The figure that is shown in place of the run. The clip then plays nothing.
    pub illustration: Option<Illustration>,
    /// The history that is shown in place of the run.
    pub history: Option<Rc<SmallHistory>>,
}

/// A view of a run besides its diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Panel {
    /// The clients' operations on a time axis.
    History,
    /// The space-time diagram.
    SpaceTime,
}

impl Staging {
    /// Returns whether the run is shown, rather than a figure in its place.
    pub fn has_run(&self) -> bool {
        self.illustration.is_none() && self.history.is_none()
    }

    /// Makes a run's figures leave out the hidden details. Names that the run's protocol does not declare are ignored.
    pub fn hide_details_in(&self, run: &mut LiveRun) {
        let mut known = self.hidden.clone();
        known.retain(|name| run.optional_details().any(|detail| detail == name));
        run.hide_details(&known);
    }

    /// Returns the selected node of a run, if it has one of that name.
    pub fn selected_in(&self, run: &LiveRun) -> Option<ProcessId> {
        run.setup().names().parse(run.setup().clients, self.selected.as_ref()?)
    }

    /// Returns the node whose view is shown, if the run has one of that name and is small enough.
    pub fn viewer_in(&self, run: &LiveRun) -> Option<ProcessId> {
        run.scene().viewer_named(self.viewer.as_ref()?)
    }
}

impl Clip {
    pub(crate) fn new(script: Rc<str>, played: Range<usize>) -> Self {
        Self { script, played, window: None, caption: None }
    }

    /// Returns the clip between two places of a whole scenario.
    pub(crate) fn between(script: Rc<str>, start: End, end: End) -> Self {
        Self { played: 0..script.len(), script, window: Some(start..end), caption: None }
    }

    /// Returns the clip that shows the state in which this one starts, and plays nothing.
    pub(crate) fn start(&self) -> Self {
        Self::new(self.script.clone(), self.played.start..self.played.start)
    }

    /// Returns the clip from the start of this one to the end of `later`. If `later` is of another run, the result
    /// covers only `later`.
    pub(crate) fn through(&self, later: &Self) -> Self {
        let first = if Rc::ptr_eq(&self.script, &later.script) { self } else { later };
        Self::new(later.script.clone(), first.played.start..later.played.end)
    }

    /// Returns the clip with `text` in place of these `bytes` of the script. They must lie within one statement, before
    /// the end of the clip.
    pub(crate) fn replacing(&self, bytes: Range<usize>, text: &str) -> Self {
        let script = [&self.script[..bytes.start], text, &self.script[bytes.end..self.played.end]].concat();
        let start = if bytes.end <= self.played.start { script.len() - self.played.len() } else { self.played.start };
        Self::new(script.as_str().into(), start..script.len())
    }

    /// Returns the clip that goes on with further statements.
    pub(crate) fn followed_by(&self, statements: &str) -> Self {
        let script = [self.script(), statements].concat();
        Self::new(script.as_str().into(), self.played.start..script.len())
    }

    /// Returns the clip with a sentence below its last picture.
    pub(crate) fn captioned(&self, sentence: &str) -> Self {
        Self { caption: Some(sentence.into()), ..self.clone() }
    }

    /// Returns the statements up to its end.
    pub(crate) fn script(&self) -> &str {
        &self.script[..self.played.end]
    }

    /// Returns the statements that are played.
    pub fn played(&self) -> &str {
        &self.script[self.played.clone()]
    }

    /// Opens the run with its cursor at the start of the clip.
    pub fn open(&self) -> Result<(LiveRun, End), SessionError> {
        let (mut run, end) = self.open_at_end()?;
        if let Some(window) = &self.window {
            window.start.seek_exactly(&mut run)?;
        } else if !self.played.is_empty() {
            let earlier = &self.script[..self.played.start];
            if earlier.trim().is_empty() {
                run.seek(Moment { time: 0, ties: Moment::ALL });
            } else {
                End::of(&play(earlier)?).seek(&mut run);
            }
        }
        Ok((run, end))
    }

    /// Opens the run with its cursor at the end of the clip.
    pub fn open_at_end(&self) -> Result<(LiveRun, End), SessionError> {
        let mut run = play(self.script())?;
        if self.window.is_some() {
            self.finish(&mut run)?;
        }
        if let Some(sentence) = &self.caption {
            run.set_caption(Text::plain(&**sentence));
        }
        let end = End::of(&run);
        Ok((run, end))
    }

    /// Moves the cursor of the clip's run to the end of the clip.
    pub fn finish(&self, run: &mut LiveRun) -> Result<(), SessionError> {
        match &self.window {
            Some(window) => window.end.seek_exactly(run),
            None => run.apply(Command::SeekStep { step: StepId::NONE }).map(drop),
        }
    }
}

impl End {
    fn of(run: &LiveRun) -> Self {
        Self { time: run.now(), steps: run.step() }
    }

    /// Several steps can have the same time, so seeking to [`Self::time`] can overshoot. If the cursor of `session`
    /// has, this returns the command that moves it back to this end.
    pub fn correction(self, session: &dyn Session) -> Option<Command> {
        (session.step() > self.steps).then(|| Command::SeekStep { step: StepId(self.steps.0.saturating_sub(1)) })
    }

    fn seek_exactly(self, run: &mut LiveRun) -> Result<(), SessionError> {
        run.seek(Moment::after(self.time));
        self.correction(run).map_or(Ok(()), |command| run.apply(command).map(drop))
    }

    fn seek(self, run: &mut LiveRun) {
        // Actions that come after this point may have the same time, so the events at that time are passed one by one.
        for ties in 0..=self.steps.0 {
            run.seek(Moment { time: self.time, ties });
            if run.step() >= self.steps {
                break;
            }
        }
    }
}

/// Opens a scenario with its cursor at the end.
pub(crate) fn play(script: &str) -> Result<LiveRun, SessionError> {
    let mut run = open_run(Source::Text(script), &Overrides::default())?.session;
    run.apply(Command::SeekStep { step: StepId::NONE })?;
    Ok(run)
}

/// Appends a code block to a script at its own line, so that errors in the script name the document's lines.
pub(crate) fn append_at_line(script: &mut String, fence_line: u32, code: &str) {
    let missing = (fence_line as usize).saturating_sub(script.matches('\n').count());
    script.extend(std::iter::repeat_n('\n', missing));
    script.extend(code.lines().flat_map(|line| [line, "\n"]));
}
