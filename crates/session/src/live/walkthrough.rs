//! Builds the lines of a run's walkthrough.

use super::run::LiveRun;
use crate::api::WalkthroughLine;
use crate::gallery::GalleryItem;
use crate::link::payload;
use crate::scenario::parameters::Overrides;
use crate::scenario::{Caption, Narration, parameters};
use crate::views::feed;
use crate::{gallery, scenario};
use consistory_kernel::{Edit, MarkKind, Moment, ParameterKind, StepId, Time};
use consistory_protocols::{AnySetup, AnySpec, Recording};
use consistory_scene::{Arg, Text};

/// The maximum number of edits, and of milestones, listed for a run without narration.
const LINES_MAX: usize = 100;
/// The translation key of the final line of a narration that no longer matches its run.
pub(super) const DIVERGED_KEY: &str = "feed.strays";

impl LiveRun {
    /// Returns the time from which the run's rules differ from its scenario's, if they do.
    pub(super) fn diverges_at(&self) -> Option<Time> {
        if self.origin.overrides.iter().any(|(name, _)| name == "mutant")
            || self.original_setup().is_some_and(|original| is_variant(&original, &self.setup))
        {
            return Some(0);
        }
        let divergence = self.timeline.path().first().map_or(StepId(0), |segment| segment.until);
        let is_narrated = |index: usize, step: StepId| index < self.origin.narrated && step < divergence;
        let mut edits = self.timeline.edits().enumerate();
        let rule_change =
            edits.find(|(index, (step, _, edit))| matches!(edit, Edit::Rule(..)) && !is_narrated(*index, *step));
        rule_change.map(|(_, (_, moment, _))| moment.time)
    }

    /// Returns the gallery scenario's original setup, if the URL overrides part of it.
    fn original_setup(&self) -> Option<AnySetup> {
        let (spec, item) = (self.setup.spec, self.origin.item.filter(|_| !self.origin.overrides.is_empty())?);
        let script = scenario::parse::parse(spec.scenario(item.name)?).ok()?;
        Some(scenario::start(spec, &script, &Overrides::default()).ok()?.0)
    }

    /// Returns the narration of the current branch: that of the original run, up to the fork.
    pub(super) fn narration(&self) -> impl Iterator<Item = &(Time, Caption)> {
        let branches: Vec<_> = self.timeline.branches().collect();
        let mut branch = self.timeline.current();
        let mut until = Time::MAX;
        // A branch is created after its parent, so one reverse pass reaches the root.
        for info in branches.iter().rev() {
            if let Some(parent) = info.parent.filter(|_| info.id == branch) {
                (branch, until) = (parent, info.forked_at);
            }
        }
        self.captions.iter().take_while(move |(time, _)| *time <= until)
    }

    /// Returns the custom title and narration for a link. Empty if there are none, or if the run is a gallery scenario.
    pub(super) fn custom_narration(&self) -> String {
        let captions: Narration = self.narration().cloned().collect();
        let is_custom =
            self.origin.title.is_some() || captions.iter().any(|(_, caption)| matches!(caption, Caption::Own(_)));
        if is_custom && self.origin.item.is_none() {
            payload::encode_narration(self.origin.title.as_ref(), &captions)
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
pub(super) fn edit_lines(setup: &AnySetup, timeline: &Recording) -> Vec<WalkthroughLine> {
    let names = setup.names();
    let edits = timeline.edits().take(LINES_MAX);
    let edit_lines = edits
        .map(|(_, moment, edit)| WalkthroughLine { time: moment.time, text: feed::edit_text(setup.spec, edit, names) });
    let mut lines: Vec<WalkthroughLine> = edit_lines.collect();
    for finding in timeline.world().violations() {
        let Some(property) = setup.spec.properties.get(usize::from(finding.property)) else { continue };
        let text = Text::key("feed.broken").with("property", Arg::Word(property.name));
        let index = lines.partition_point(|line| line.time <= finding.time);
        lines.insert(index, WalkthroughLine { time: finding.time, text });
    }
    lines
}

/// Returns the text of a caption. A key that no gallery scenario uses is shown literally.
pub(super) fn text_of(spec: &'static AnySpec, caption: &Caption) -> Text {
    match caption {
        Caption::Key(key) if key == DIVERGED_KEY => Text::key(DIVERGED_KEY),
        Caption::Key(key) => gallery::narration(spec, key).map_or_else(|| Text::plain(key.clone()), Text::key),
        Caption::Own(original) => original.text(),
    }
}

/// Returns the run's milestones as feed text: elections, commits and lost writes.
pub(super) fn milestones(timeline: &Recording) -> Vec<WalkthroughLine> {
    let world = timeline.world();
    let (now, steps) = (world.time(), world.steps());
    let milestones = timeline.path().into_iter().flat_map(|segment| {
        let journal = segment.journal;
        let notes = journal.marked().filter(move |note| note.step < segment.until);
        notes.filter_map(move |note| match note.mark? {
            MarkKind::Leader | MarkKind::Milestone | MarkKind::Commit | MarkKind::Loss => {
                let time = journal.step(note.step)?.time;
                // The cursor may be between two events of the same time.
                let is_visible = note.step < steps || time > now;
                is_visible.then(|| WalkthroughLine { time, text: feed::note_text(timeline.spec, journal, note) })
            }
            MarkKind::Fault | MarkKind::Network | MarkKind::Client | MarkKind::Finding => None,
        })
    });
    milestones.take(LINES_MAX).collect()
}

/// Returns a gallery scenario's narration up to the point where the run's edits diverge from the scenario's.
pub(super) fn narration(item: &'static GalleryItem, setup: &AnySetup, timeline: &Recording) -> Narration {
    let Ok(script) = scenario::parse::parse(setup.spec.scenario(item.name).unwrap_or_default()) else {
        return Vec::new();
    };
    let settings = parameters::values(setup).into_iter().map(|(name, value)| (name.to_owned(), value)).collect();
    let Ok((original, _)) =
        LiveRun::from_script(setup.spec, &script, Some(item), &Overrides { settings, ..Overrides::default() })
    else {
        return Vec::new();
    };
    if original.original_setup().is_some_and(|narrated| is_variant(&narrated, setup)) {
        return Vec::new();
    }
    let mine: Vec<Moment> = timeline.edits().map(|(_, moment, _)| moment).collect();
    let theirs: Vec<Moment> = original.timeline.edits().map(|(_, moment, _)| moment).collect();
    let divergence = mine.iter().zip(&theirs).position(|(mine, theirs)| mine != theirs);
    let divergence = divergence.or((mine.len() != theirs.len()).then(|| mine.len().min(theirs.len())));
    let until = divergence.map_or(Time::MAX, |index| {
        let times = [mine.get(index), theirs.get(index)];
        times.into_iter().flatten().map(|moment| moment.time).min().unwrap_or(Time::MAX)
    });
    original.captions.into_iter().filter(|(time, _)| *time <= until).collect()
}
