//! [`ComparisonRun`]: several runs as one [`Session`], with one clock and one script.

use super::parse::{parse_draft, standard_text};
use super::{merge, navigation, pair, start};
use crate::SessionError;
use crate::api::{
    Change, Command, ComparedRun, Comparison, ComparisonRun, Direction, EditCommand, Origin, Session, Topics,
    Violation, Walkthrough,
};
use crate::links::address::query_text;
use crate::links::codec::{Codec, encode_comparison};
use crate::links::payload::ViewState;
use crate::scenario::slices::complete;
use crate::scenario::{ClampedTimes, CustomText, SettingNotice};
use crate::views::halt::Halt;
use consistory_kernel::{Digest, StepId, Time};
use consistory_protocol_api::notation::duration_text;
use consistory_scene::{Check, FeedLine, Scene, Text, TimelineView, text};
use std::cell::Ref;
use std::pin::Pin;
use std::rc::Rc;

/// The most events that a change simulates again without [`Session::prepare`].
const REPLAYED_AT_ONCE: u64 = 10_000;

impl ComparisonRun {
    pub(super) fn new(comparison: Comparison, entries: Vec<ComparedRun>, clamped: ClampedTimes) -> Self {
        Self { comparison, entries, origin: None, interruption: None, clamped, is_pair: false, prepared: Rc::default() }
    }

    /// Opens the text of a comparison. Errors have positions in that text.
    pub async fn from_text(text: &str) -> Result<Self, SessionError> {
        if let Some(links) = pair::links_of(text) {
            return Self::from_links(&links).await;
        }
        let standard = standard_text(text);
        let draft = parse_draft(standard.text()).map_err(|error| standard.explain(error, &[]))?;
        let explain = |error| standard.explain(error, &start::specs(&draft).unwrap_or_default());
        let (entries, _) = start::start_all(&draft, Time::MAX).await.map_err(explain)?;
        Ok(Self::new(Comparison::from_draft(&draft), entries, draft.clamped))
    }

    /// Opens a comparison whose text the user has not seen. Errors have no position.
    pub(super) async fn from_comparison(comparison: &Comparison, origin: Option<Origin>) -> Result<Self, SessionError> {
        let run = Self::from_text(&comparison.print()).await.map_err(SessionError::without_position)?;
        Ok(Self { origin, ..run })
    }

    /// Returns the participants and the script.
    pub fn comparison(&self) -> &Comparison {
        &self.comparison
    }

    /// Returns the participants with their runs, in order.
    pub fn entries(&self) -> &[ComparedRun] {
        &self.entries
    }

    /// Converts a command given in one participant's view into a statement that applies to all participants.
    pub fn statement(&self, index: usize, command: &EditCommand) -> Result<String, SessionError> {
        let session = self.entries[index].session.borrow();
        command.to_statement(session.as_run().expect("a participant is a single run").setup())
    }

    /// Inserts a statement at the current time, and replays the script for all participants.
    fn insert_and_replay(&mut self, statement: &str) -> Result<(), SessionError> {
        if self.is_pair {
            return self.edit_pair(statement);
        }
        let now = self.now();
        let previous = self.replay(self.with_statement(statement)?)?;
        let (time, _) = self.interruption.get_or_insert((now, previous));
        *time = now.min(*time);
        Ok(())
    }

    fn with_statement(&self, statement: &str) -> Result<Comparison, SessionError> {
        let mut comparison = Comparison { cursor: Some(self.now()), ..self.comparison.clone() };
        comparison.add(self.now(), statement)?;
        comparison.end_narration(self.now());
        Ok(comparison)
    }

    fn resumed_walkthrough(&self) -> Result<Comparison, SessionError> {
        let interruption = self.interrupted_at().ok_or_else(SessionError::no_walkthrough)?;
        let cursor = self.narration().map(|line| line.time).take_while(|time| *time <= interruption).last();
        Ok(Comparison { cursor, ..self.original().clone() })
    }

    /// Runs another script for all participants. Later steps that none of them can execute any more are counted as
    /// skipped and removed, so that the text stays valid. Returns the definition that it replaces.
    fn replay(&mut self, mut comparison: Comparison) -> Result<Comparison, SessionError> {
        let text = comparison.print();
        let started = match self.prepared.take() {
            Some((prepared, started)) if prepared == text => started,
            _ => parse_draft(&text).and_then(|draft| complete(start::start_all(&draft, self.now()))),
        };
        let (entries, inapplicable) = started.map_err(SessionError::without_position)?;
        for index in inapplicable.into_iter().rev() {
            comparison.script.remove(index);
        }
        for (entry, replayed) in self.entries.iter_mut().zip(entries) {
            entry.session.swap(&replayed.session);
            entry.left_out = replayed.left_out;
        }
        Ok(std::mem::replace(&mut self.comparison, comparison))
    }

    /// Returns the definition without the user's actions.
    pub(super) fn original(&self) -> &Comparison {
        self.interruption.as_ref().map_or(&self.comparison, |(_, original)| original)
    }

    /// Applies a cursor command to every run.
    fn move_all(&self, command: &Command) -> Result<Topics, SessionError> {
        let mut topics = Topics::NONE;
        for entry in &self.entries {
            topics = topics.and(entry.session.borrow_mut().apply(command.clone())?);
        }
        Ok(topics)
    }

    /// Seeks every run to a time, wherever its cursor is.
    fn seek_all(&self, to: Time) -> Result<Topics, SessionError> {
        self.move_all(&Command::Seek { to })?;
        Ok(Topics::SCENE.and(Topics::FEED).and(Topics::TIMELINE))
    }

    /// Returns the run that represents all the others. A comparison has at least two.
    pub(crate) fn first(&self) -> Ref<'_, Box<dyn Session>> {
        self.entries[0].session.borrow()
    }

    fn sum(&self, query: impl Fn(&dyn Session) -> u64) -> u64 {
        self.entries.iter().map(|entry| query(&**entry.session.borrow())).sum()
    }

    /// Concatenates a list from each run.
    fn concat_lists<T>(&self, query: impl Fn(&dyn Session) -> Vec<T>) -> Vec<T> {
        self.entries.iter().flat_map(|entry| query(&**entry.session.borrow())).collect()
    }

    /// Returns the events of all runs as JSON Lines, one run after another.
    pub fn trace(&self) -> String {
        self.entries.iter().map(|entry| entry.session.borrow().trace()).collect()
    }

    /// Returns the transcripts of all runs, one after another.
    pub fn transcript(&self) -> String {
        self.entries.iter().map(|entry| entry.session.borrow().transcript()).collect()
    }

    /// Returns a URL fragment for sharing the comparison. A bundled one has the short address `#/vs/ID`, but only while
    /// the user has not interrupted its script. Any other link, `#/v/…`, must contain the comparison's whole text.
    pub fn link(&self, _: ViewState, _: Codec) -> String {
        if let (Some(origin), None) = (&self.origin, &self.interruption) {
            let moved_to = (self.now() != origin.cursor).then(|| duration_text(self.now()));
            return format!("#/vs/{}{}", origin.id, query_text(&origin.settings, moved_to));
        }
        let has_custom_narration = self.comparison.title.is_some() || self.comparison.captions().next().is_some();
        format!("#/v/{}", encode_comparison(&self.scenario_text(), has_custom_narration))
    }

    /// Returns the text to share, which opens at the current cursor.
    pub fn scenario_text(&self) -> String {
        if self.is_pair {
            return self.pair_text();
        }
        let now = self.now();
        Comparison { cursor: (now > 0).then_some(now), ..self.comparison.clone() }.print()
    }
}

impl Session for ComparisonRun {
    fn protocol(&self) -> &'static str {
        self.first().protocol()
    }

    fn scenario(&self) -> Option<&'static str> {
        self.origin.as_ref().map(|origin| origin.id)
    }

    fn apply(&mut self, command: Command) -> Result<Topics, SessionError> {
        match command {
            Command::Advance { .. } | Command::Seek { .. } => self.move_all(&command),
            // Event by event, so that all runs are at the same time wherever the batch ends.
            Command::Play { to, events } => (0..events).try_fold(Topics::NONE, |topics, _| {
                let to = self.next_event().map_or(to, |next| next.min(to));
                Ok(topics.and(self.move_all(&Command::Advance { to })?))
            }),
            Command::SeekStep { step: StepId::NONE } => self.seek_all(self.comparison.until),
            Command::SeekStep { step } => self.seek_all(merge::time_of(step)),
            Command::Step(Direction::Forward) => match navigation::next_event(&self.entries) {
                Some(to) => self.seek_all(to),
                None => Ok(Topics::NONE),
            },
            Command::Step(Direction::Back) => self.seek_all(navigation::step_back(&self.entries, self.now())?),
            Command::Jump(Direction::Forward) => self.seek_all(complete(self.search_ahead())?),
            Command::Jump(Direction::Back) => self.seek_all(navigation::last_notable(&self.entries, self.now())),
            // Edits replay the script, so a comparison has no branches.
            Command::SwitchBranch { .. } => Ok(Topics::NONE),
            Command::Edit(edit) => {
                self.insert_and_replay(&self.statement(0, &edit)?)?;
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

    fn scene(&self) -> Rc<Scene> {
        self.first().scene()
    }

    fn feed(&self, limit: usize, details: bool) -> Vec<FeedLine> {
        merge::feed(&self.entries, limit, details)
    }

    fn timeline(&self) -> TimelineView {
        merge::timeline(&self.entries)
    }

    fn story(&self) -> Walkthrough {
        let about = || self.comparison.about.first().map(|line| Text::plain(line.clone()));
        let custom = || self.comparison.title.as_ref().map(CustomText::text).or_else(about);
        let origin = self.origin.as_ref();
        let until = self.interrupted_at().unwrap_or(Time::MAX);
        Walkthrough {
            title: origin.map(|origin| Text::key(origin.title)).or_else(custom),
            summary: origin.map(|origin| Text::key(origin.summary)),
            hint: None,
            lines: self.narration().take_while(|line| line.time <= until).collect(),
            turns: Vec::new(),
            is_narrated: self.step_count() > 0,
        }
    }

    fn current_step(&self) -> Option<Text> {
        let now = self.now();
        let line = self.narration().take_while(|line| line.time <= now).last()?;
        self.interrupted_at().is_none_or(|time| now < time).then_some(line.text)
    }

    fn step_count(&self) -> usize {
        self.narration().count()
    }

    fn interrupted_at(&self) -> Option<Time> {
        self.interruption.as_ref().filter(|_| self.step_count() > 0).map(|(time, _)| *time)
    }

    fn can_return_to_walkthrough(&self) -> bool {
        self.interrupted_at().is_some()
    }

    fn return_to_walkthrough(&mut self) -> Result<Topics, SessionError> {
        self.replay(self.resumed_walkthrough()?)?;
        self.interruption = None;
        Ok(Topics::ALL)
    }

    fn findings(&self) -> Vec<Violation> {
        self.concat_lists(|session| session.findings())
    }

    fn prepare(&self, change: &Change) -> Option<Pin<Box<dyn Future<Output = ()>>>> {
        if self.is_pair || self.sum(|session| session.timeline_outline().steps.into()) <= REPLAYED_AT_ONCE {
            return None;
        }
        let changed = match change {
            Change::Edit(edit) => self.with_statement(&self.statement(0, edit).ok()?),
            Change::ReturnToWalkthrough => self.resumed_walkthrough(),
        };
        let (text, now, prepared) = (changed.ok()?.print(), self.now(), self.prepared.clone());
        Some(Box::pin(async move {
            let started = async { start::start_all(&parse_draft(&text)?, now).await }.await;
            prepared.replace(Some((text, started)));
        }))
    }

    fn as_contest(&self) -> Option<&ComparisonRun> {
        Some(self)
    }

    fn checks(&self) -> Vec<Check> {
        self.concat_lists(|session| session.checks())
    }

    fn halts(&self) -> Vec<Halt> {
        self.concat_lists(|session| session.halts())
    }

    fn setting_notices(&self) -> Vec<SettingNotice> {
        let is_from_gallery =
            self.origin.as_ref().is_some_and(|origin| self.interruption.is_none() && origin.settings.is_empty());
        let of_entry = |entry: &ComparedRun| {
            let mut notices = entry.session.borrow().setting_notices();
            for notice in &mut notices {
                notice.text = text!("setting.in_system", system = &entry.name, notice = &notice.text);
                notice.is_warning &= !is_from_gallery;
            }
            notices
        };
        self.entries().iter().flat_map(of_entry).chain(self.clamped.notices()).collect()
    }
}
