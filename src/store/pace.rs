//! Playback pacing: pauses at narration lines and fast-forwards through idle time. This affects only the clock, never
//! the run.

use super::{Store, ViewChange};
use crate::browser::url::{is_autoplay_on, param};
use consistory_kernel::Time;
use consistory_scene::{Fate, Scene};
use consistory_session::Session;
use gloo::timers::callback::Timeout;
use std::cell::Cell;

/// The longest idle period that is played at normal speed, in milliseconds of real time.
const PATIENCE_MS: f64 = 1_200.0;
/// The real duration of a fast-forward, in milliseconds. It is long enough to see the cursor move.
const HURRY_MS: f64 = 700.0;
/// How long before the next event normal speed resumes, in milliseconds of real time.
const LEAD_MS: f64 = 200.0;

/// Stands for the absence of a next pause.
const NEVER: Time = Time::MAX;

/// The next pause and the current fast-forward.
#[derive(Default)]
pub(crate) struct Pace {
    /// The cached time of the next narration line, or [`NEVER`]. `None` if it must be recomputed.
    stop: Cell<Option<Time>>,
    hurry: Cell<Option<FastForward>>,
}

/// A period without events that is played at a higher speed.
#[derive(Clone, Copy, Debug, PartialEq)]
struct FastForward {
    until: Time,
    /// Virtual microseconds per real millisecond.
    speed: f64,
}

impl FastForward {
    /// Returns the fast-forward from `now` to shortly before `next`, if the wait is too long at `speed` virtual
    /// microseconds per real millisecond.
    fn of(now: Time, next: Time, speed: f64) -> Option<Self> {
        #[expect(clippy::cast_precision_loss, reason = "a run is far shorter than 2^52 microseconds")]
        let wait = next.saturating_sub(now) as f64;
        if wait <= PATIENCE_MS * speed {
            return None;
        }
        let skipped = wait - LEAD_MS * speed;
        #[expect(
            clippy::cast_possible_truncation,
            clippy::cast_sign_loss,
            reason = "more than nothing, less than the wait"
        )]
        let until = now + skipped as Time;
        Some(Self { until, speed: skipped / HURRY_MS })
    }
}

impl Pace {
    /// Clears the cached state. Call this when the run, its cursor or its speed changes.
    pub(crate) fn reset(&self) {
        self.stop.set(None);
        self.hurry.set(None);
    }

    /// Returns whether idle time is being skipped.
    pub(crate) fn hurries(&self) -> bool {
        self.hurry.get().is_some()
    }

    /// Returns the time of the next narration line at which playback pauses.
    pub(crate) fn stop(&self, store: &Store) -> Option<Time> {
        let stop = self.stop.get().unwrap_or_else(|| {
            let stop = if stops(store) { store.read(next_line) } else { None };
            stop.unwrap_or(NEVER)
        });
        self.stop.set(Some(stop));
        Some(stop).filter(|stop| *stop != NEVER)
    }

    /// Returns the effective speed for the chosen `speed`, in virtual microseconds per real millisecond, and the time
    /// until which it applies.
    pub(crate) fn speed(&self, store: &Store, speed: f64) -> (f64, Time) {
        let stop = self.stop(store);
        let now = store.read(|session| session.now());
        let hurry = self.hurry.get().filter(|hurry| now < hurry.until).or_else(|| {
            let next = store.read(|session| session.next_event()).into_iter().chain(stop).min()?;
            FastForward::of(now, next, speed).filter(|_| store.read(is_quiet))
        });
        self.hurry.set(hurry);
        hurry.map_or((speed, stop.unwrap_or(NEVER)), |hurry| (hurry.speed, hurry.until))
    }

    /// Pauses at a narration line. In unattended playback, resumes after the time that it takes to read the line.
    pub(crate) fn pause(&self, store: &Store) {
        self.reset();
        store.update_view(ViewChange::Play(false));
        if !is_autoplay_on() {
            return;
        }
        let now = store.read(|session| session.now());
        let lines = store.read(|session| session.story()).lines;
        let told = lines.iter().filter(|line| line.time == now).map(|line| reading_ms(&store.text(&line.text)));
        let (time, run, weak) = (told.sum(), store.run_id(), store.downgrade());
        let go_on = move || {
            if let Some(store) = weak.upgrade()
                && store.run_id() == run
                && store.read(|session| session.now()) == now
            {
                store.update_view(ViewChange::Play(true));
            }
        };
        Timeout::new(time, go_on).forget();
    }
}

/// Returns whether playback pauses at narration lines. An embedded run does so only if the lines are shown.
pub(crate) fn stops(store: &Store) -> bool {
    let settings = store.settings();
    settings.stops && (!settings.embedded || param("story").is_some())
}

/// Returns the time of the first narration line after the cursor.
fn next_line(session: &dyn Session) -> Option<Time> {
    let (story, now) = (session.story(), session.now());
    let mut lines = story.lines.iter().filter(|_| story.is_narrated).map(|line| line.time);
    lines.find(|time| *time > now)
}

/// Returns whether no message is moving in any of the runs.
fn is_quiet(session: &dyn Session) -> bool {
    let rests = |scene: &Scene| scene.flights.iter().all(|flight| matches!(flight.fate, Fate::Held { .. }));
    match session.as_contest() {
        Some(contest) => contest.entries().iter().all(|entry| rests(&entry.session.borrow().scene())),
        None => rests(&session.scene()),
    }
}

/// Estimates the time to read a line, in milliseconds. A Chinese character counts as four letters.
fn reading_ms(line: &str) -> u32 {
    line.chars().fold(1_500, |time, letter| time + if letter.is_ascii() { 50 } else { 200 })
}

#[cfg(test)]
mod tests {
    use super::{FastForward, reading_ms};

    #[test]
    fn only_long_waits_are_skipped() {
        // Speed 1/100 is ten microseconds per millisecond.
        assert_eq!(FastForward::of(0, 12_000, 10.0), None);
        let hurry = FastForward::of(1_000, 51_000, 10.0).expect("five seconds of nothing");
        assert_eq!(hurry.until, 49_000);
        assert!((hurry.speed - 48_000.0 / 700.0).abs() < 1e-9);
        assert_eq!(FastForward::of(0, 50_000, 1_000.0), None, "at its own pace it takes no time");
    }

    #[test]
    fn reading_takes_time() {
        assert_eq!(reading_ms("n1 leads."), 1_950);
        assert_eq!(reading_ms("领导者"), 2_100);
    }
}
