//! [`LiveRun`]: a protocol's timeline behind the protocol-independent [`Session`](crate::Session) interface.

mod asked;
mod commits;
mod evidence;
mod jumps;
mod told;
mod views;
mod whole;

use crate::api::{Command, Direction, EditCommand, Selection, Session, Story, StoryLine, Topics, ViewState};
use crate::compare::{self, Instant};
use crate::error::Problem;
use crate::gallery::{self, GalleryItem};
use crate::open::{Opened, Overrides};
use crate::payload::{self, RunV2};
use crate::scenario::{self, Narration, Own, Said, Script};
use crate::spacetime::{self, Spots};
use crate::{edits, feed, known, parameters};
use consistory_checks::Object;
use consistory_kernel::{BranchId, Counters, MS, Moment, StepId, Time};
use consistory_protocols::{AnyAnswers, AnySetup, AnySpec, Recording};
use consistory_scene::{Arg, FeedLine, Scene, Text, TimelineView};
use std::any::Any;
use std::cell::RefCell;
use std::rc::Rc;

/// The timeline topic is notified each time the run grows by this much, in microseconds.
const GROWTH: Time = 50 * MS;

/// A live run of one protocol.
pub struct LiveRun {
    setup: AnySetup,
    timeline: Recording,
    origin: Origin,
    /// The scenario's narration.
    said: Narration,
    drawn: RefCell<Option<(BranchId, StepId, Rc<Scene>)>>,
}

/// The scenario or link that a run started from.
struct Origin {
    item: Option<&'static GalleryItem>,
    /// The custom title, if any.
    title: Option<Own>,
    /// Parameters that override the scenario's.
    overrides: Vec<(String, String)>,
    /// The number of edits in the scenario itself. A run with exactly this many is unmodified.
    edits: usize,
    /// The number of edits that the narration accounts for. Rule changes among them do not invalidate it.
    narrated: usize,
    /// The initial cursor time.
    cursor: Time,
    /// The end of the run according to its text or link. `None` for a gallery scenario, which defines its own.
    end: Option<Moment>,
}

/// A cheap summary of the displayed state, compared before and after a command to find the changed topics.
struct Mark {
    branch: BranchId,
    steps: StepId,
    /// The number of narration lines up to the cursor.
    told: usize,
    growth: Time,
    /// The number of marks and epochs on the timeline.
    marks: usize,
}

impl LiveRun {
    /// Executes a script. Returns the run and the expectations that it did not meet.
    pub(crate) fn of_script(
        spec: &'static AnySpec,
        script: &Script<'_>,
        item: Option<&'static GalleryItem>,
        overrides: &Overrides,
    ) -> Result<(Self, Vec<Problem>), Problem> {
        let (setup, used) = scenario::start(spec, script, overrides)?;
        let mut timeline = setup.record().map_err(edits::unfit)?;
        let mut performed = scenario::perform(&setup, &script.lines[used..], overrides.until, &mut timeline)?;
        // A gallery scenario's narration describes its expected outcome, which other parameters may not produce.
        if let Some(astray) = item.and(performed.astray) {
            performed.said.retain(|(time, _)| *time < astray);
            performed.said.push((astray, Said::Key(told::STRAYS.to_owned())));
        }
        let end = overrides.until.map_or(Moment::after(Time::MAX), Moment::after);
        // A cursor beyond the end would extend the run.
        let cursor = performed.cursor.unwrap_or(Moment::after(0)).min(end);
        let edits = timeline.edits().count();
        let off = overrides.mutants.iter().map(|id| ("mutant".to_owned(), id.clone()));
        let replaced = overrides.settings.iter().cloned().chain(off).collect();
        let end = item.is_none().then(|| timeline.tip().moment());
        timeline.seek(cursor);
        let title = script.title.clone();
        let origin = Origin { item, title, overrides: replaced, edits, narrated: edits, cursor: cursor.time, end };
        let run = Self { setup, timeline, origin, said: performed.said, drawn: RefCell::default() };
        Ok((run, performed.unmet))
    }

    /// Replays a link's payload. Returns the run, and a warning if the replay differs from the original.
    pub(crate) fn of_payload(
        spec: &'static AnySpec,
        link: &RunV2,
        overrides: &Overrides,
    ) -> Result<(Self, Option<Problem>), Problem> {
        let RunV2 { run, words } = link;
        let (title, own) = payload::words_in(words)?;
        let mut setup = payload::setup_of(spec, run)?;
        parameters::replace(&mut setup, overrides)?;
        let mut edits = payload::edits_of(&setup, &run.edits)?;
        let mut cursor = payload::moment(run.cursor.0, run.cursor.1);
        if let Some(until) = overrides.until {
            edits.retain(|(moment, _)| moment.time <= until);
            cursor = Moment::after(until);
        }
        if cursor.time.max(edits.last().map_or(0, |(moment, _)| moment.time)) > scenario::TIME_MAX {
            return Err(Problem::new(Text::key("problem.link.too_long")));
        }
        let mut timeline = setup.record().map_err(edits::unfit)?;
        let (mut skipped, mut end) = (0, None);
        for (moment, edit) in edits {
            timeline.seek(moment);
            match edit {
                Some(edit) => skipped += i64::from(timeline.edit(edit).is_err()),
                None => end = Some(moment),
            }
        }
        timeline.seek(cursor);
        let item = gallery::find(&run.scenario).filter(|item| item.id == run.scenario);
        let said = item.map_or(own, |item| told::narration(item, &setup, &timeline));
        let notice = if !overrides.is_empty() {
            None
        } else if skipped > 0 {
            Some(Text::key("problem.link.skipped").with("count", Arg::Number(skipped)))
        } else if timeline.world().digest() != run.digest {
            Some(Text::key("problem.link.differs"))
        } else {
            None
        };
        // A run opened from a payload is shared as a payload again, never as a gallery URL.
        let narrated = if item.is_none() { timeline.edits().count() } else { 0 };
        let origin = Origin { item, title, overrides: Vec::new(), edits: usize::MAX, narrated, cursor: 0, end };
        Ok((Self { setup, timeline, origin, said, drawn: RefCell::default() }, notice.map(Problem::new)))
    }

    /// Replays a link's payload and restores its view settings.
    pub(crate) fn replayed(
        spec: &'static AnySpec,
        link: &RunV2,
        overrides: &Overrides,
    ) -> Result<Opened<Self>, Problem> {
        let (session, notice) = Self::of_payload(spec, link, overrides)?;
        let (panel, speed) = link.run.view;
        Ok(Opened { session, view: ViewState { panel, speed }, notice, unmet: Vec::new() })
    }

    /// Wraps an existing timeline, leaving its cursor in place.
    pub(crate) fn of_timeline(setup: AnySetup, timeline: Recording) -> Self {
        let origin = Origin {
            item: None,
            title: None,
            overrides: Vec::new(),
            edits: usize::MAX,
            narrated: 0,
            cursor: 0,
            end: None,
        };
        Self { setup, timeline, origin, said: Vec::new(), drawn: RefCell::default() }
    }

    /// Returns the setup that the run started from.
    pub fn setup(&self) -> &AnySetup {
        &self.setup
    }

    /// Returns the run's recorded timeline.
    pub fn timeline(&self) -> &Recording {
        &self.timeline
    }

    /// Returns the protocol's query functions if they are loaded.
    fn answers(&self) -> Option<&'static AnyAnswers> {
        known::answers(self.setup.spec.id)
    }

    fn edit(&mut self, command: EditCommand) -> Result<(), Problem> {
        for edit in edits::of_command(command, &self.setup, self.timeline.world())? {
            let limits = edits::limits(&edit);
            self.timeline.edit(edit).map_err(|error| edits::refusal(error, limits))?;
        }
        Ok(())
    }

    /// Summarises the displayed state.
    fn mark(&self) -> Mark {
        let journal = self.timeline.path();
        let marks = journal.iter().map(|segment| segment.journal.mark_count() + segment.journal.epochs().len());
        let now = self.now();
        Mark {
            branch: self.timeline.current(),
            steps: self.timeline.world().steps(),
            told: self.narration().take_while(|(time, _)| *time <= now).count(),
            growth: self.timeline.tip().time() / GROWTH,
            marks: marks.sum(),
        }
    }

    /// Returns the end of the run according to its text or link, unless the cursor or the last edit already implies it.
    fn end(&self) -> Option<Moment> {
        let (here, tip) = (self.timeline.world(), self.timeline.tip());
        let end = self.origin.end?.min(tip.moment());
        let edited = self.timeline.edits().last().map(|(step, moment, _)| (moment, StepId(step.0 + 1)));
        let (moment, steps) = edited.unwrap_or((Moment::after(0), StepId(0)));
        let is_known = steps.max(here.steps()) == tip.steps() && moment.time.max(here.time()) == tip.time();
        (!is_known && end >= moment.max(here.moment())).then_some(end)
    }

    /// Returns whether the gallery scenario is unedited, and its URL can express the cursor's position.
    fn is_pristine(&self) -> bool {
        let is_between_ties = self.timeline.world().moment().ties != Moment::ALL;
        let is_unchanged = self.timeline.current() == BranchId(0) && self.timeline.edits().count() == self.origin.edits;
        is_unchanged && !is_between_ties
    }
}

impl Session for LiveRun {
    fn protocol(&self) -> &'static str {
        self.setup.spec.id
    }

    fn scenario(&self) -> Option<&'static str> {
        self.origin.item.map(|item| item.id)
    }

    fn apply(&mut self, command: Command) -> Result<Topics, Problem> {
        let before = self.mark();
        let mut always = Topics::NONE;
        match command {
            Command::Advance { to } => self.timeline.advance(to.min(scenario::TIME_MAX)),
            Command::Play { to, events } => {
                self.timeline.advance_some(to.min(scenario::TIME_MAX), events);
            }
            Command::Seek { to } => self.timeline.seek(Moment::after(to.min(scenario::TIME_MAX))),
            Command::SeekStep { step } => self.timeline.seek_step(step),
            Command::Step(Direction::Forward) => {
                self.timeline.step_forward();
            }
            Command::Step(Direction::Back) => {
                self.timeline.step_back();
            }
            Command::Jump(direction) => self.jump(direction)?,
            Command::SwitchBranch { branch } => {
                self.timeline.switch(BranchId(branch));
                always = Topics::ALL;
            }
            Command::Edit(edit) => {
                self.edit(edit)?;
                always = Topics::ALL;
            }
        }
        let after = self.mark();
        let mut topics = always;
        if (before.branch, before.steps) != (after.branch, after.steps) {
            topics = topics.and(Topics::SCENE).and(Topics::FEED);
        }
        if before.told != after.told {
            topics = topics.and(Topics::FEED);
        }
        if (before.branch, before.growth, before.marks) != (after.branch, after.growth, after.marks) {
            topics = topics.and(Topics::TIMELINE);
        }
        Ok(topics)
    }

    fn now(&self) -> Time {
        self.timeline.world().time()
    }

    fn step(&self) -> StepId {
        self.timeline.world().steps()
    }

    fn next_event(&self) -> Option<Time> {
        self.timeline.next_time()
    }

    fn digest(&self) -> u64 {
        self.timeline.world().digest()
    }

    fn here(&self) -> Instant {
        compare::here(&self.timeline)
    }

    fn scene(&self) -> Rc<Scene> {
        let key = (self.timeline.current(), self.timeline.world().steps());
        let mut drawn = self.drawn.borrow_mut();
        if let Some((branch, step, scene)) = drawn.as_ref()
            && (*branch, *step) == key
        {
            return Rc::clone(scene);
        }
        let scene = Rc::new(views::scene(&self.timeline));
        *drawn = Some((key.0, key.1, Rc::clone(&scene)));
        scene
    }

    fn feed(&self, limit: usize, details: bool) -> Vec<FeedLine> {
        let detail = if details { feed::Detail::Everything } else { feed::Detail::Facts };
        feed::lines(&self.timeline, self.timeline.world().steps(), limit, detail)
    }

    fn timeline(&self) -> TimelineView {
        views::timeline(&self.timeline)
    }

    fn spots(&self, from: StepId) -> Spots {
        spacetime::spots(&self.timeline, from)
    }

    fn step_of(&self, selection: Selection) -> Option<StepId> {
        spacetime::step_of(&self.timeline, selection)
    }

    fn object(&self) -> Object {
        self.setup.spec.object
    }

    fn forms(&self) -> &'static [&'static str] {
        self.setup.spec.forms
    }

    fn story(&self) -> Story {
        let item = self.origin.item;
        let lines =
            self.narration().map(|(time, said)| StoryLine { time: *time, text: told::text_of(self.setup.spec, said) });
        let mut lines: Vec<StoryLine> = lines.collect();
        let mut turns = Vec::new();
        if item.is_none() && self.said.is_empty() {
            lines = told::deeds(&self.setup, &self.timeline);
            turns = told::turns(&self.timeline);
        } else if let Some(time) = self.strays_at() {
            // The narration assumes the scenario's own rules.
            lines.retain(|line| line.time < time && line.text.key != told::STRAYS);
            lines.push(StoryLine { time, text: Text::key(told::STRAYS) });
        }
        let own_title = || self.origin.title.as_ref().map(Own::text);
        Story {
            title: item.map(|item| item.title.clone()).or_else(own_title).or(Some(Text::key(self.setup.spec.title))),
            summary: Some(item.map_or_else(|| Text::key(self.setup.spec.summary), |item| item.summary.clone())),
            hint: item.map(|item| item.hint.clone()),
            lines,
            turns,
            is_narrated: !self.said.is_empty(),
        }
    }

    fn findings(&self) -> Vec<crate::api::FindingLine> {
        views::findings(&self.timeline)
    }

    fn seed(&self) -> u64 {
        self.setup.seed
    }

    fn lost_writes(&self) -> Option<u64> {
        self.setup.spec.lost_writes(self.timeline.world())
    }

    fn counters(&self) -> Counters {
        self.timeline.world().counters()
    }

    fn as_any(&self) -> &dyn Any {
        self
    }
}
