//! Plays the clips of a lesson or an exercise in the store, and notices when the learner departs from them.

use super::markup::{banner, problem_alert};
use crate::store::view::{Detail, SPEED_DEFAULT, SPEED_FOR_LONG_RUNS};
use crate::store::viewer::Viewer;
use crate::store::{Dialog, SPEEDS, Store, ViewChange};
use crate::ui::elements::{button, dialog_button};
use consistory_course::{Clip, End, Staging};
use consistory_kernel::{BranchId, MS, Time};
use consistory_session::{LiveRun, Opened, Session, SessionError};
use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;
use yew::prelude::*;

/// The real time that a clip should take at most, if it can be followed at that speed.
pub(super) const CLIP_MAX: Time = 10_000 * MS;

/// The same for a reader who has not asked for the clip, and is about to scroll on.
const BRIEF_CLIP_MAX: Time = 2_000 * MS;

/// How a clip is first shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Opening {
    /// It is played slowly enough to follow each message.
    Played,
    /// It is played in a few seconds.
    Brief,
    /// Its end is shown, as for the outcome of an earlier answer.
    AtEnd,
}

/// How far a clip has been played.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    /// Its end has not been reached yet.
    Playing,
    /// Its end has been reached.
    Ended,
    /// The learner has changed the run, or played beyond the end.
    Free,
    /// It does not open.
    Failed(SessionError),
}

struct Shown {
    clip: Clip,
    start: Time,
    end: End,
    /// What identifies the unchanged run.
    version: Version,
    /// Whether the end has been reached since the clip was opened.
    has_ended: bool,
}

/// The id of a run in the store, its current branch, and the number of edits on that.
pub(super) type Version = (u32, Option<(BranchId, usize)>);

/// Returns a value that changes with every edit of the run.
pub(super) fn version(store: &Store) -> Version {
    (store.run_id(), store.read_run(|run| (run.timeline().current(), run.timeline().edits().count())))
}

/// Shows a run, paused at its cursor and without earlier notices. Playback stops at `end`, at a speed that
/// gets there within `real_max` if possible.
pub(super) fn show(store: &Store, run: LiveRun, end: Time, real_max: Time) {
    let speed = speed_for(end.saturating_sub(run.now()), real_max, (&run as &dyn Session).speed_offset());
    store.show_in_course(Opened::new(run).boxed());
    store.dismiss_notices();
    store.clock().pace().set_stop(Some(end));
    store.update_view(ViewChange::Speed(speed));
}

/// Returns the slowest speed, from the protocol's usual one up, at which `duration` takes at most `real_max`.
fn speed_for(duration: Time, real_max: Time, offset: u8) -> usize {
    let fits = |index: &usize| {
        let (virtual_time, real_time) = SPEEDS[*index];
        // The next speed is ten times as high, and too high to follow a message.
        let tolerance = if *index == SPEED_FOR_LONG_RUNS { 3 } else { 1 };
        duration.saturating_mul(real_time.into()) <= real_max * tolerance * Time::from(virtual_time)
    };
    (SPEED_DEFAULT + usize::from(offset)..SPEEDS.len()).find(fits).unwrap_or(SPEEDS.len() - 1)
}

/// The state of the clip, and its controls.
#[derive(Clone)]
pub(super) struct Player {
    pub(super) phase: Phase,
    /// The times at which the clip starts and ends, once it has been opened.
    pub(super) span: Option<Range<Time>>,
    /// Plays the clip from its start.
    replay: Callback<MouseEvent>,
    /// Shows the end of the clip.
    pub(super) reopen_at_end: Callback<MouseEvent>,
}

/// Opens `clip` whenever it, its staging or the step changes. While a question `is_open`, the run cannot be changed or
/// played beyond the clip's end.
#[hook]
pub(super) fn use_player(
    store: &Store,
    step: usize,
    clip: &Clip,
    staging: &Staging,
    opening: Opening,
    is_open: bool,
) -> Player {
    let shown = use_mut_ref(|| None::<Shown>);
    let phase = use_state_eq(|| None::<(Clip, Phase)>);
    let open = store.callback({
        let (shown, phase, clip, staging) = (shown.clone(), phase.setter(), clip.clone(), staging.clone());
        move |store, opening| {
            shown.take();
            match open(store, &clip, &staging, opening) {
                Ok((start, end)) => {
                    let version = version(store);
                    shown.replace(Some(Shown { clip: clip.clone(), start, end, version, has_ended: false }));
                }
                Err(problem) => phase.set(Some((clip.clone(), Phase::Failed(problem)))),
            }
            wait_for_answer(store, &shown, is_open);
            observe(store, &shown, &phase);
        }
    });
    let open_first = open.clone();
    use_effect_with((step, clip.clone(), staging.clone()), move |_| open_first.emit(opening));
    use_effect_with(is_open, {
        let (store, shown) = (store.clone(), shown.clone());
        move |is_open| wait_for_answer(&store, &shown, *is_open)
    });
    let span = shown.borrow().as_ref().filter(|shown| shown.clip == *clip).map(|shown| shown.start..shown.end.time);
    use_effect_with((), {
        let (store, phase) = (store.clone(), phase.setter());
        move |()| {
            let source = store.clone();
            let ticks = source.clock().ticks.subscribe(move |_| observe(&store, &shown, &phase));
            move || drop(ticks)
        }
    });
    let phase = phase.as_ref().filter(|(played, _)| played == clip).map_or(Phase::Playing, |(_, phase)| phase.clone());
    Player { phase, span, replay: open.reform(|_| Opening::Played), reopen_at_end: open.reform(|_| Opening::AtEnd) }
}

fn wait_for_answer(store: &Store, shown: &RefCell<Option<Shown>>, is_open: bool) {
    let end = shown.borrow().as_ref().map(|shown| shown.end);
    store.edit_view(|view| view.question = end.filter(|_| is_open));
}

/// Shows a clip. Returns the time of its start, and its end.
fn open(store: &Store, clip: &Clip, staging: &Staging, opening: Opening) -> Result<(Time, End), SessionError> {
    let (mut run, end) = clip.open()?;
    staging.hide_details_in(&mut run);
    let start = run.now();
    // A reader who prefers reduced motion can still rewind and play.
    let plays = opening != Opening::AtEnd && !store.settings().reduced_motion && start < end.time;
    // The speed also suits a replay of a clip that is opened at its end.
    let real_max = if opening == Opening::Brief { BRIEF_CLIP_MAX } else { CLIP_MAX };
    let speed = speed_for(end.time.saturating_sub(start), real_max, (&run as &dyn Session).speed_offset());
    if !plays {
        clip.finish(&mut run)?;
    }
    let selected = staging.selected_in(&run);
    let viewer = staging.viewer_in(&run);
    show(store, run, end.time, CLIP_MAX);
    store.set_viewer(viewer.map(|node| Viewer { node, is_revealed: false, is_deciding: staging.is_deciding }));
    store.update_view(ViewChange::Speed(speed));
    let detail = if let Some(illustration) = staging.illustration {
        Detail::Illustration(illustration)
    } else if staging.history.is_some() {
        Detail::Absent
    } else if staging.has_history_only {
        Detail::History
    } else if staging.has_cards_only {
        Detail::Cards
    } else {
        Detail::Diagram(selected)
    };
    store.edit_view(|view| view.detail = detail);
    store.edit_view(|view| view.lesson_settings.clone_from(&staging.settings));
    store.update_view(ViewChange::Play(plays));
    Ok((start, end))
}

/// Updates the phase after the cursor has moved.
fn observe(store: &Store, shown: &Rc<RefCell<Option<Shown>>>, phase: &UseStateSetter<Option<(Clip, Phase)>>) {
    let mut borrowed = shown.borrow_mut();
    let Some(shown) = borrowed.as_mut() else { return };
    let (now, mut correction) = (store.read(|session| session.now()), None);
    let is_free = shown.version != version(store) || now > shown.end.time;
    if !is_free && !shown.has_ended && now == shown.end.time {
        shown.has_ended = true;
        correction = store.read(|session| shown.end.correction(session));
    }
    let current = match (is_free, shown.has_ended) {
        (true, _) => Phase::Free,
        (false, true) => Phase::Ended,
        (false, false) => Phase::Playing,
    };
    let clip = shown.clip.clone();
    drop(borrowed);
    phase.set(Some((clip, current)));
    if let Some(command) = correction {
        store.navigate(command);
    }
}

impl Player {
    /// Renders the notice of free play with the way back, or the reason why the clip does not open.
    pub(super) fn banner(&self, store: &Store, back: &'static str) -> Html {
        match &self.phase {
            Phase::Free => {
                let back = button(store, "button button-small button-primary", back, self.reopen_at_end.clone());
                banner(Some("status"), store.word("course.free"), back)
            }
            Phase::Failed(problem) => problem_alert(store, problem),
            Phase::Playing | Phase::Ended => Html::default(),
        }
    }

    /// Renders the button that plays the clip again.
    pub(super) fn replay_button(&self, store: &Store) -> Html {
        button(store, "button", "course.replay", self.replay.clone())
    }
}

/// Renders the invitation to change the run.
pub(super) fn free_play(store: &Store) -> Html {
    html! {
        <details class="course-details">
            <summary>{ store.word("course.try") }</summary>
            <p class="note">{ store.word("course.try-how") }</p>
            <div class="actions">
                { dialog_button(store, "button", "header.faults", Dialog::Faults) }
                { dialog_button(store, "button", "header.request", Dialog::Request) }
            </div>
        </details>
    }
}

#[cfg(test)]
mod tests {
    use super::{CLIP_MAX, MS, SPEEDS, speed_for};

    #[test]
    fn a_clip_is_played_as_slowly_as_its_length_allows() {
        let speeds =
            [0, 100, 101, 400, 3_000, 3_001, 1_000_000].map(|length| SPEEDS[speed_for(length * MS, CLIP_MAX, 0)]);
        assert_eq!(speeds, [(1, 100), (1, 100), (1, 50), (1, 20), (1, 10), (1, 1), (10, 1)]);
        assert_eq!(SPEEDS[speed_for(MS, CLIP_MAX, 3)], (1, 10));
    }
}
