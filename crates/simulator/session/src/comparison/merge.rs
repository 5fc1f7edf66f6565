//! Merges the timeline marks and feed lines of several runs, labelling each with its run's name.

use crate::api::ComparedRun;
use consistory_kernel::{ProcessId, StepId, Time};
use consistory_scene::{Arg, BranchLine, FeedLine, Scene, Text, TimelineMark, TimelineView, sort, text};

/// Replaces the process ids in a text with names, because an id has meaning only within its run.
pub fn resolve_names(text: &Text, name: &dyn Fn(ProcessId) -> String) -> Text {
    text.map_args(&|arg| if let Arg::Process(id) = arg { Some(Arg::Plain(name(*id))) } else { None })
}

/// Returns the name of a process in a scene.
pub(crate) fn process_name(scene: &Scene, id: ProcessId) -> String {
    let card = scene.cards.iter().find(|card| card.id == id).map(|card| card.name.clone());
    let client = || scene.clients.iter().find(|client| client.id == id).map(|client| client.name.clone());
    card.or_else(client).unwrap_or_else(|| id.to_string())
}

/// Encodes a time as a step id. A comparison's steps are times, because each run numbers its own steps. A run lasts at
/// most an hour, which fits in 32 bits.
pub(super) fn step_at(time: Time) -> StepId {
    StepId(u32::try_from(time).unwrap_or(u32::MAX - 1))
}

/// Returns the time that a comparison's step id encodes.
pub(super) fn time_of(step: StepId) -> Time {
    Time::from(step.0)
}

fn with_run_name(entry: &ComparedRun, key: &'static str, inner: Text) -> Text {
    text!(key, run = &entry.name, told = inner)
}

/// Merges the runs' timelines. The result has no bands, because terms are not comparable between runs.
pub(super) fn timeline(entries: &[ComparedRun]) -> TimelineView {
    let views: Vec<TimelineView> = entries.iter().map(|entry| entry.session.borrow().timeline()).collect();
    let until = views.iter().map(|view| view.until).max().unwrap_or_default();
    let label = Text::key("timeline.original");
    TimelineView {
        until,
        steps: views.iter().map(|view| view.steps).sum(),
        bands: Vec::new(),
        marks: marks(entries, &views),
        branches: vec![BranchLine { id: 0, from: 0, until, current: true, label }],
    }
}

fn marks(entries: &[ComparedRun], views: &[TimelineView]) -> Vec<TimelineMark> {
    // Each mark is paired with the index of its run.
    let mut all: Vec<(usize, TimelineMark)> = Vec::new();
    for (run, (entry, view)) in entries.iter().zip(views).enumerate() {
        let scene = entry.session.borrow().scene();
        let resolve = |text| resolve_names(text, &|id| process_name(&scene, id));
        for mark in &view.marks {
            let (label, says) = (resolve(&mark.label), resolve(&mark.says));
            all.push((run, TimelineMark { step: step_at(mark.time), label, says, ..*mark }));
        }
    }
    sort::by_key(&mut all, |(_, mark)| mark.time);
    let mut merged = Vec::new();
    for simultaneous in all.chunk_by(|(_, one), (_, other)| one.time == other.time) {
        for (position, (run, mark)) in simultaneous.iter().enumerate() {
            let is_same = |other: &TimelineMark| other.kind == mark.kind && other.label == mark.label;
            // A mark that every run has is shown once.
            let has = |run: usize| simultaneous.iter().any(|(owner, other)| *owner == run && is_same(other));
            if !(0..entries.len()).all(has) {
                let label = with_run_name(&entries[*run], "contest.mark", mark.label.clone());
                let says = with_run_name(&entries[*run], "contest.line", mark.says.clone());
                merged.push(TimelineMark { label, says, ..*mark });
            } else if !simultaneous[..position].iter().any(|(_, other)| is_same(other)) {
                merged.push(mark.clone());
            }
        }
    }
    merged
}

/// Returns the last `limit` lines of the merged feeds, newest first.
pub(super) fn feed(entries: &[ComparedRun], limit: usize, details: bool) -> Vec<FeedLine> {
    let mut lines: Vec<FeedLine> = Vec::new();
    for entry in entries {
        let session = entry.session.borrow();
        let scene = session.scene();
        lines.extend(session.feed(limit, details).into_iter().map(|line| FeedLine {
            step: step_at(line.time),
            text: with_run_name(entry, "contest.line", resolve_names(&line.text, &|id| process_name(&scene, id))),
            ..line
        }));
    }
    sort::by_key(&mut lines, |line| std::cmp::Reverse(line.time));
    lines.truncate(limit);
    lines
}
