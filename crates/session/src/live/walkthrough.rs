//! Builds the lines of a run's walkthrough.

use super::run::LiveRun;
use crate::api::StoryLine;
use crate::gallery::GalleryItem;
use crate::link::payload;
use crate::scenario::parameters::Overrides;
use crate::scenario::{Narration, Said, parameters};
use crate::views::feed;
use crate::{gallery, scenario};
use consistory_kernel::{Edit, MarkKind, Moment, ParameterKind, StepId, Time};
use consistory_protocols::{AnySetup, AnySpec, Recording};
use consistory_scene::{Arg, Text};

/// The maximum number of edits, and of milestones, listed for a run without narration.
const DEEDS_MAX: usize = 100;
/// The translation key of the final line of a narration that no longer matches its run.
pub(super) const STRAYS: &str = "feed.strays";

impl LiveRun {
    /// Returns the time from which the run's rules differ from its scenario's, if they do.
    pub(super) fn strays_at(&self) -> Option<Time> {
        if self.origin.overrides.iter().any(|(name, _)| name == "mutant")
            || self.as_narrated().is_some_and(|own| is_variant(&own, &self.setup))
        {
            return Some(0);
        }
        let parted = self.timeline.path().first().map_or(StepId(0), |segment| segment.until);
        let is_narrated = |place: usize, step: StepId| place < self.origin.narrated && step < parted;
        let mut edits = self.timeline.edits().enumerate();
        let strays =
            edits.find(|(place, (step, _, edit))| matches!(edit, Edit::Rule(..)) && !is_narrated(*place, *step));
        strays.map(|(_, (_, moment, _))| moment.time)
    }

    /// Returns the gallery scenario's original setup, if the URL overrides part of it.
    fn as_narrated(&self) -> Option<AnySetup> {
        let (spec, item) = (self.setup.spec, self.origin.item.filter(|_| !self.origin.overrides.is_empty())?);
        let script = scenario::parse::parse(spec.scenario(item.name)?).ok()?;
        Some(scenario::start(spec, &script, &Overrides::default()).ok()?.0)
    }

    /// Returns the narration of the current branch: that of the original run, up to the fork.
    pub(super) fn narration(&self) -> impl Iterator<Item = &(Time, Said)> {
        let branches: Vec<_> = self.timeline.branches().collect();
        let mut branch = self.timeline.current();
        let mut until = Time::MAX;
        // A branch is created after its parent, so one reverse pass reaches the root.
        for info in branches.iter().rev() {
            if let Some(parent) = info.parent.filter(|_| info.id == branch) {
                (branch, until) = (parent, info.forked_at);
            }
        }
        self.said.iter().take_while(move |(time, _)| *time <= until)
    }

    /// Returns the custom title and narration for a link. Empty if there are none, or if the run is a gallery scenario.
    pub(super) fn own_words(&self) -> String {
        let said: Narration = self.narration().cloned().collect();
        let is_own = self.origin.title.is_some() || said.iter().any(|(_, said)| matches!(said, Said::Own(_)));
        if is_own && self.origin.item.is_none() {
            payload::words_of(self.origin.title.as_ref(), &said)
        } else {
            String::new()
        }
    }
}

/// Returns whether two setups differ in a disabled rule or in a choice parameter.
fn is_variant(one: &AnySetup, other: &AnySetup) -> bool {
    let mut choices =
        one.spec.parameters().into_iter().filter(|parameter| matches!(parameter.kind, ParameterKind::Choice(_)));
    one.mutants != other.mutants || choices.any(|choice| choice.get(&one.config) != choice.get(&other.config))
}

/// Returns the walkthrough of a run without narration: its edits, and the violations so far.
pub(super) fn deeds(setup: &AnySetup, timeline: &Recording) -> Vec<StoryLine> {
    let names = setup.names();
    let edits = timeline.edits().take(DEEDS_MAX);
    let told =
        edits.map(|(_, moment, edit)| StoryLine { time: moment.time, text: feed::edit_text(setup.spec, edit, names) });
    let mut lines: Vec<StoryLine> = told.collect();
    for finding in timeline.world().findings() {
        let Some(property) = setup.spec.properties.get(usize::from(finding.property)) else { continue };
        let text = Text::key("feed.broken").with("property", Arg::Word(property.name));
        let place = lines.partition_point(|line| line.time <= finding.time);
        lines.insert(place, StoryLine { time: finding.time, text });
    }
    lines
}

/// Returns the text of a caption. A key that no gallery scenario uses is shown literally.
pub(super) fn text_of(spec: &'static AnySpec, said: &Said) -> Text {
    match said {
        Said::Key(key) if key == STRAYS => Text::key(STRAYS),
        Said::Key(key) => gallery::narration(spec, key).map_or_else(|| Text::plain(key.clone()), Text::key),
        Said::Own(own) => own.text(),
    }
}

/// Returns the run's milestones as feed text: elections, commits and lost writes.
pub(super) fn turns(timeline: &Recording) -> Vec<StoryLine> {
    let world = timeline.world();
    let (now, steps) = (world.time(), world.steps());
    let turns = timeline.path().into_iter().flat_map(|segment| {
        let journal = segment.journal;
        let known = journal.marked().filter(move |note| note.step < segment.until);
        known.filter_map(move |note| match note.mark? {
            MarkKind::Leader | MarkKind::Milestone | MarkKind::Commit | MarkKind::Loss => {
                let time = journal.step(note.step)?.time;
                // The cursor may be between two events of the same time.
                let is_told = note.step < steps || time > now;
                is_told.then(|| StoryLine { time, text: feed::note_text(timeline.spec, journal, note) })
            }
            MarkKind::Fault | MarkKind::Network | MarkKind::Client | MarkKind::Finding => None,
        })
    });
    turns.take(DEEDS_MAX).collect()
}

/// Returns a gallery scenario's narration up to the point where the run's edits diverge from the scenario's.
pub(super) fn narration(item: &'static GalleryItem, setup: &AnySetup, timeline: &Recording) -> Narration {
    let Ok(script) = scenario::parse::parse(setup.spec.scenario(item.name).unwrap_or_default()) else {
        return Vec::new();
    };
    let settings = parameters::values(setup).into_iter().map(|(name, value)| (name.to_owned(), value)).collect();
    let Ok((original, _)) =
        LiveRun::of_script(setup.spec, &script, Some(item), &Overrides { settings, ..Overrides::default() })
    else {
        return Vec::new();
    };
    if original.as_narrated().is_some_and(|own| is_variant(&own, setup)) {
        return Vec::new();
    }
    let mine: Vec<Moment> = timeline.edits().map(|(_, moment, _)| moment).collect();
    let theirs: Vec<Moment> = original.timeline.edits().map(|(_, moment, _)| moment).collect();
    let parted = mine.iter().zip(&theirs).position(|(mine, theirs)| mine != theirs);
    let parted = parted.or((mine.len() != theirs.len()).then(|| mine.len().min(theirs.len())));
    let until = parted.map_or(Time::MAX, |place| {
        let times = [mine.get(place), theirs.get(place)];
        times.into_iter().flatten().map(|moment| moment.time).min().unwrap_or(Time::MAX)
    });
    original.said.into_iter().filter(|(time, _)| *time <= until).collect()
}
