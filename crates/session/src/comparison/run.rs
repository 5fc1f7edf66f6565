//! [`ContestRun`]: several runs as one [`Session`], with one clock and one script.

use super::parse::read;
use super::{merge, navigation, start, statement};
use crate::api::{
    Answered, Asked, Command, Contest, ContestRun, Direction, EditCommand, Entry, FindingLine, Origin, Session, Story,
    StoryLine, Topics,
};
use crate::error::Problem;
use crate::link::codec;
use crate::link::codec::Codec;
use crate::link::payload::{ContestV1, ViewState};
use crate::scenario::Own;
use crate::scenario::parameters::Dial;
use crate::scenario::rules::Rule;
use crate::views::diff::{Comparison, Instant, NodeState};
use crate::views::events::Happening;
use crate::views::history::{FaultTurn, Turn};
use crate::views::spacetime::{Selection, Spots};
use consistory_checks::Object;
use consistory_kernel::{Counters, Digest, ProcessId, StepId, Time};
use consistory_protocols::script::duration_text;
use consistory_scene::{
    Aspect, Board, Card, Check, Crowd, Curve, FeedLine, Figure, Inspection, Matrix, Scene, Subject, Text, TimelineView,
    Why,
};
use std::any::Any;
use std::cell::Ref;
use std::rc::Rc;

impl ContestRun {
    /// Opens the text of a comparison. Errors have positions in that text.
    pub fn of_text(text: &str) -> Result<Self, Problem> {
        let draft = read(text)?;
        Ok(Self { contest: Contest::of(&draft), entries: start::enter(&draft)?, origin: None })
    }

    /// Opens a comparison whose text the user has not seen. Errors have no position.
    pub(super) fn of_contest(contest: &Contest, origin: Option<Origin>) -> Result<Self, Problem> {
        let run = Self::of_text(&contest.print()).map_err(Problem::unplaced)?;
        Ok(Self { origin, ..run })
    }

    /// Returns the participants and the script.
    pub fn contest(&self) -> &Contest {
        &self.contest
    }

    /// Returns the participants with their runs, in order.
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// Returns one participant's run in the scenario language, or `None` if the index is out of range.
    pub fn scenario_of(&self, place: usize) -> Option<String> {
        self.entries.get(place).map(|entry| entry.session.borrow().scenario_text())
    }

    /// Converts a command given in one participant's view into statements that apply to all participants.
    pub fn statements(&self, place: usize, command: &EditCommand) -> Result<Vec<String>, Problem> {
        let scene = self.entries.get(place).map(|entry| entry.session.borrow().scene()).unwrap_or_default();
        statement::statements(&scene, command)
    }

    /// Inserts statements at the current time, and replays the script for all participants.
    fn act(&mut self, statements: &[String]) -> Result<(), Problem> {
        let now = self.now();
        let mut contest = self.contest.clone();
        for statement in statements {
            contest.add(now, statement)?;
        }
        contest.cursor = Some(now);
        let text = contest.print();
        let entries = read(&text).and_then(|draft| start::enter(&draft));
        for (entry, performed) in self.entries.iter_mut().zip(entries.map_err(Problem::unplaced)?) {
            entry.session.swap(&performed.session);
            entry.left_out = performed.left_out;
        }
        self.contest = contest;
        if let Some(origin) = &mut self.origin {
            origin.is_changed = true;
        }
        Ok(())
    }

    /// Applies a cursor command to every run.
    fn move_all(&self, command: &Command) -> Result<Topics, Problem> {
        let mut topics = Topics::NONE;
        for entry in &self.entries {
            topics = topics.and(entry.session.borrow_mut().apply(command.clone())?);
        }
        Ok(topics)
    }

    /// Seeks every run to a time, wherever its cursor is.
    fn travel(&self, to: Time) -> Result<Topics, Problem> {
        self.move_all(&Command::Seek { to })?;
        Ok(Topics::SCENE.and(Topics::FEED).and(Topics::TIMELINE))
    }

    /// Returns the run that represents all the others. A comparison has at least two.
    fn first(&self) -> Ref<'_, Box<dyn Session>> {
        self.entries[0].session.borrow()
    }

    fn sum(&self, of: impl Fn(&dyn Session) -> u64) -> u64 {
        self.entries.iter().map(|entry| of(&**entry.session.borrow())).sum()
    }

    /// Concatenates a list from each run.
    fn gather<T>(&self, of: impl Fn(&dyn Session) -> Vec<T>) -> Vec<T> {
        self.entries.iter().flat_map(|entry| of(&**entry.session.borrow())).collect()
    }

    /// Concatenates a string from each run.
    fn texts(&self, of: impl Fn(&dyn Session) -> String) -> String {
        self.entries.iter().map(|entry| of(&**entry.session.borrow())).collect()
    }

    /// Returns the text to share, which opens at the current cursor.
    fn text_here(&self) -> String {
        let now = self.now();
        Contest { cursor: (now > 0).then_some(now), ..self.contest.clone() }.print()
    }
}

impl Session for ContestRun {
    fn protocol(&self) -> &'static str {
        self.first().protocol()
    }

    fn scenario(&self) -> Option<&'static str> {
        self.origin.as_ref().map(|origin| origin.id)
    }

    fn apply(&mut self, command: Command) -> Result<Topics, Problem> {
        match command {
            Command::Advance { .. } | Command::Play { .. } | Command::Seek { .. } => self.move_all(&command),
            Command::SeekStep { step: StepId::NONE } => self.travel(self.contest.until),
            Command::SeekStep { step } => self.travel(merge::time_of(step)),
            Command::Step(Direction::Forward) => match navigation::next_event(&self.entries) {
                Some(to) => self.travel(to),
                None => Ok(Topics::NONE),
            },
            Command::Step(Direction::Back) => self.travel(navigation::step_back(&self.entries, self.now())?),
            Command::Jump(direction) => self.travel(navigation::jump(&self.entries, self.now(), direction)?),
            // Edits replay the script, so a comparison has no branches.
            Command::SwitchBranch { .. } => Ok(Topics::NONE),
            Command::Edit(edit) => {
                self.act(&self.statements(0, &edit)?)?;
                Ok(Topics::ALL)
            }
        }
    }

    fn now(&self) -> Time {
        self.first().now()
    }

    fn step(&self) -> StepId {
        let steps = self.sum(|session| u64::from(session.step().0));
        StepId(u32::try_from(steps).unwrap_or(u32::MAX - 1))
    }

    fn next_event(&self) -> Option<Time> {
        navigation::next_event(&self.entries)
    }

    fn digest(&self) -> u64 {
        let mut digest = Digest::default();
        for entry in &self.entries {
            digest.word(entry.session.borrow().digest());
        }
        digest.value()
    }

    fn here(&self) -> Instant {
        self.first().here()
    }

    fn scene(&self) -> Rc<Scene> {
        self.first().scene()
    }

    fn feed(&self, limit: usize, details: bool) -> Vec<FeedLine> {
        merge::feed(&self.entries, limit, details)
    }

    fn timeline(&self) -> TimelineView {
        merge::timeline(&self.entries)
    }

    /// Returns no points: several runs do not form one space-time diagram.
    fn spots(&self, _: StepId) -> Spots {
        Spots { branch: 0, list: Vec::new() }
    }

    fn step_of(&self, _: Selection) -> Option<StepId> {
        None
    }

    fn object(&self) -> Object {
        self.first().object()
    }

    fn forms(&self) -> &'static [&'static str] {
        self.first().forms()
    }

    fn story(&self) -> Story {
        let about = || self.contest.about.first().map(|line| Text::plain(line.clone()));
        let own = || self.contest.title.as_ref().map(Own::text).or_else(about);
        let origin = self.origin.as_ref();
        Story {
            title: origin.map(|origin| Text::key(origin.title)).or_else(own),
            summary: origin.map(|origin| Text::key(origin.summary)),
            hint: None,
            lines: self.contest.said().map(|(time, own)| StoryLine { time, text: own.text() }).collect(),
            turns: Vec::new(),
            is_narrated: self.contest.said().next().is_some(),
        }
    }

    fn findings(&self) -> Vec<FindingLine> {
        self.gather(|session| session.findings())
    }

    fn seed(&self) -> u64 {
        self.first().seed()
    }

    fn lost_writes(&self) -> Option<u64> {
        self.first().lost_writes()
    }

    fn counters(&self) -> Counters {
        self.first().counters()
    }

    fn as_contest(&self) -> Option<&ContestRun> {
        Some(self)
    }

    fn as_any(&self) -> &dyn Any {
        self
    }
}

impl Asked for ContestRun {
    fn link(&self, _: ViewState, _: Codec) -> String {
        let Some(origin) = self.origin.as_ref().filter(|origin| !origin.is_changed) else {
            let has_words = self.contest.title.is_some() || self.contest.said().next().is_some();
            return format!("#/v/{}", codec::encode_contest(&ContestV1 { text: self.text_here() }, has_words));
        };
        let mut query: Vec<String> = origin.settings.iter().map(|(name, value)| format!("{name}={value}")).collect();
        if self.now() != origin.cursor {
            query.push(format!("t={}", duration_text(self.now())));
        }
        let mark = if query.is_empty() { "" } else { "?" };
        format!("#/vs/{}{mark}{}", origin.id, query.join("&"))
    }

    fn whole(&self, _: ViewState, _: Codec) -> Option<String> {
        None
    }

    fn scenario_text(&self) -> String {
        self.text_here()
    }

    fn checks(&self) -> Vec<Check> {
        self.gather(|session| session.checks())
    }

    fn matrix(&self) -> Option<Matrix> {
        None
    }

    fn figures(&self) -> Vec<Figure> {
        Vec::new()
    }

    fn board(&self) -> Option<Board> {
        None
    }

    fn card(&self, _: ProcessId) -> Option<Card> {
        None
    }

    fn curve(&self) -> Option<Curve> {
        None
    }

    fn thread(&self, _: ProcessId) -> Vec<(ProcessId, Time)> {
        Vec::new()
    }

    fn aspects(&self) -> &'static [Aspect] {
        &[]
    }

    fn crowd_by(&self, _: usize) -> Option<Crowd> {
        None
    }

    fn turns(&self) -> Vec<Turn> {
        self.first().turns()
    }

    fn happenings(&self) -> Vec<Happening> {
        self.first().happenings()
    }

    fn fault_turns(&self) -> Vec<FaultTurn> {
        self.first().fault_turns()
    }

    fn states(&self, at: Instant) -> Option<Vec<NodeState>> {
        self.first().states(at)
    }

    fn compare(&self, _: u32, _: u32) -> Option<Comparison> {
        None
    }

    fn inspect(&self, _: Selection) -> Option<Inspection> {
        None
    }

    fn why(&self, _: Subject) -> Vec<Why> {
        Vec::new()
    }

    fn why_broken(&self, _: StepId) -> Vec<Why> {
        Vec::new()
    }

    fn answered(&self, _: StepId) -> Option<Answered> {
        None
    }

    fn dials(&self) -> Vec<Dial> {
        self.first().dials()
    }

    fn rules(&self) -> Vec<Rule> {
        self.first().rules()
    }

    fn trace(&self) -> String {
        self.texts(|session| session.trace())
    }

    fn transcript(&self) -> String {
        self.texts(|session| session.transcript())
    }
}
