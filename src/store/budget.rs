//! Keeps playback smooth when a frame has too much to do, by simulating less and rendering less often.
//!
//! Most of the cost of rendering is the browser's, and shows only as dropped frames. The time lost to them is a debt,
//! which the following frames pay off by doing less.

/// The time between frames that playback aims at, in milliseconds, even on a faster display.
const PERIOD_MS: f64 = 1_000.0 / 60.0;
/// The share of time that may be lost to dropped frames. It leaves 56 of 60 frames a second.
const LOSS_SHARE: f64 = 1.0 / 15.0;
/// The greatest debt in milliseconds, so that a single long interruption is soon forgotten.
const DEBT_MAX_MS: f64 = 70.0;

const USUAL: Limits = Limits { simulation_ms: 4.0, scene_interval_ms: 30.0, panels_interval_ms: 100.0 };
const IN_DEBT: Limits = Limits { simulation_ms: 2.0, scene_interval_ms: 200.0, panels_interval_ms: 1_000.0 };

/// How much work frames may do.
#[expect(clippy::struct_field_names, reason = "the suffix is the unit")]
pub(super) struct Limits {
    /// The simulation's time per frame. Beyond it, virtual time lags.
    pub(super) simulation_ms: f64,
    /// The minimum real time between two renders of the main view.
    pub(super) scene_interval_ms: f64,
    /// The minimum real time between two renders of the panels and readouts.
    pub(super) panels_interval_ms: f64,
}

/// The work that frames can afford, judging by the recent ones.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Budget {
    /// The lost time that has not been paid off, in milliseconds.
    debt: f64,
    /// The durations of the latest frames that rendered nothing. The shortest is the best that the device can do: a
    /// phone that saves power shows only 30 frames a second.
    plain_frames: [f64; 8],
}

impl Budget {
    /// Accounts for a frame that lasted `duration` milliseconds.
    pub(super) fn record(&mut self, duration: f64, has_rendered: bool) {
        if !has_rendered {
            self.plain_frames.rotate_left(1);
            self.plain_frames[0] = duration;
        }
        let period = self.plain_frames.into_iter().fold(f64::INFINITY, f64::min).max(PERIOD_MS);
        let lost = (duration - period).max(0.0);
        self.debt = (self.debt + lost - LOSS_SHARE * duration).clamp(0.0, DEBT_MAX_MS);
    }

    /// Returns the limits of the next frame.
    pub(super) fn limits(&self) -> Limits {
        if self.is_in_debt() { IN_DEBT } else { USUAL }
    }

    /// Returns whether recent frames have lost more than their share of time.
    pub(super) fn is_in_debt(&self) -> bool {
        self.debt > 0.0
    }
}

#[cfg(test)]
mod tests {
    use super::{Budget, PERIOD_MS};

    /// Plays ten seconds in which the scene always changes, and a frame that renders it lasts `cost` periods of the
    /// display. Returns the frames and the renders per second.
    fn play(budget: &mut Budget, period: f64, cost: f64) -> (u32, u32) {
        let (mut now, mut rendered_at, mut frames, mut renders) = (0.0, 0.0, 0, 0);
        while now < 10_000.0 {
            let is_due = now - rendered_at >= budget.limits().scene_interval_ms;
            if is_due {
                (rendered_at, renders) = (now, renders + 1);
            }
            let duration = if is_due { cost * period } else { period };
            budget.record(duration, is_due);
            (now, frames) = (now + duration, frames + 1);
        }
        (frames / 10, renders / 10)
    }

    #[test]
    fn expensive_renders_become_rare_instead_of_lowering_the_frame_rate() {
        for cost in [2.0, 3.0] {
            let (frames, renders) = play(&mut Budget::default(), PERIOD_MS, cost);
            assert!(frames >= 50 && renders >= 4, "cost {cost}: {frames} frames, {renders} renders");
        }
    }

    #[test]
    fn cheap_renders_are_not_delayed_on_any_display() {
        for period in [PERIOD_MS / 2.0, PERIOD_MS, PERIOD_MS * 2.0] {
            let mut budget = Budget::default();
            play(&mut budget, period, 1.0);
            assert!(play(&mut budget, period, 1.0).1 >= 29, "period {period}");
        }
    }

    #[test]
    fn an_interruption_slows_the_simulation_for_about_a_second() {
        let mut budget = Budget::default();
        let usual = budget.limits().simulation_ms;
        budget.record(60_000.0, true);
        let slowed = (0..1_000).take_while(|_| {
            budget.record(PERIOD_MS, false);
            budget.limits().simulation_ms < usual
        });
        assert!((55..70).contains(&slowed.count()));
    }
}
