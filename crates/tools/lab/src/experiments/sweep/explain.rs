//! Explains a run of a sweep: why the run was chosen, and which event determined the measured value.
//!
//! An indicator is a yes-or-no metric with the values 1 and 0. It says whether a run violates a property, or whether a
//! run reaches a state such as "a leader is elected".

use super::{Point, Sweep, open_unscripted};
use crate::experiments::explanation::{Ending, Explanation, Reason, seek_last_step, seek_step};
use crate::experiments::report::{percent, rounded};
use crate::experiments::{Choice, Pick, TranslateTo};
use crate::{Axis, Indicator};
use consistory_kernel::Moment;
use consistory_scene::{CheckState, Text, text};
use consistory_session::views::bisect::first_step;
use consistory_session::views::halt::Halt;
use consistory_session::views::metrics::{Measurement, measure_after, measure_loaded};
use consistory_session::words::args::{count, plain};
use consistory_session::{LiveRun, Opened, Session, SessionError};

impl Sweep {
    /// Opens a picked run with a walkthrough that explains it.
    pub(super) fn explained(&self, pick: Pick, translate: TranslateTo<'_>) -> Result<Opened<LiveRun>, SessionError> {
        let point = &self.points[pick.run.point as usize];
        let mut opened = open_unscripted(&self.run, &point.overrides, pick.run.seed)?;
        let run = &mut opened.session;
        let value = point.samples.value_of(pick);
        let counted_event = self.indicator.and_then(|indicator| find_counted_event(run, indicator, &self.metric.name));
        let start_of_run = Moment::after(0);
        let opens_at = counted_event.as_ref().map_or(start_of_run, Ending::just_before);
        let ending = match counted_event {
            Some(ending) => ending,
            // The indicator has a value although its event never happens, so the value is 0.
            None if self.is_indicator() && value.is_some() => Ending::at_end(run).and(Text::key("lab.why.absent")),
            None => measurement(run, &self.metric, pick.position),
        };
        let title = text!("lab.why.sweep-title", seed = plain(pick.run.seed));
        let varied = self.grid.axes().iter().map(Axis::name).collect();
        Explanation { title, reason: self.reason(point, pick.reason, value), varied, opens_at, ending }
            .attach(run, translate);
        Ok(opened)
    }

    fn reason(&self, point: &Point, reason: Reason, value: Option<f64>) -> Text {
        let text = |key| text_about_metric(key, &self.metric).with("runs", count(point.runs));
        let Some(value) = value else { return text("lab.why.no-value").with("count", count(point.missing())) };
        let mean = point.samples.average();
        if self.is_indicator() {
            let key = if value > 0.0 { "lab.why.counted" } else { "lab.why.not-counted" };
            return text(key).with("share", plain(percent(100.0 * mean)));
        }
        let text = match reason {
            Reason::Mean => text("lab.why.mean").with("mean", plain(rounded(mean))),
            Reason::Percentile(0) => text("lab.why.min"),
            Reason::Percentile(50) => text("lab.why.median"),
            Reason::Percentile(100) => text("lab.why.max"),
            Reason::Percentile(rank) => text("lab.why.percentile").with("percent", plain(rank)),
            Reason::Bin => text("lab.why.bin"),
            Reason::Example | Reason::Measure(_) => text("lab.why.example"),
        };
        text.with("value", plain(rounded(value)))
    }
}

/// Describes the step that determines a value of a metric. A run can have several values, such as one latency for each
/// request. `position` is the index of the value to describe.
pub(crate) fn measurement(run: &mut LiveRun, metric: &Choice, position: u32) -> Ending {
    if let Some(halt) = Halt::of(run.timeline()) {
        return Ending::at_step(run, halt.step).and(halt.sentence());
    }
    let values_of_metric = |measurements: Option<Vec<Measurement>>| {
        let of_metric = measurements.into_iter().flatten().find(|measurement| measurement.name == metric.id);
        of_metric.map(|measurement| measurement.values).unwrap_or_default()
    };
    let Some(&value) = values_of_metric(measure_loaded(run.timeline())).get(position as usize) else {
        return Ending::at_end(run).and(text_about_metric("lab.why.undefined", metric));
    };
    let has_value_after = |step| values_of_metric(measure_after(run.timeline(), step)).contains(&value);
    let step = first_step(run.timeline().tip().steps(), has_value_after);
    // The end of the run is described if no event determines the value. That happens in two cases:
    // - The value already holds at time 0.
    // - The value still changes as time passes after the last step. `step` is then `None`.
    let ending = match step {
        Some(step) if run.timeline().record(step).is_some_and(|record| record.time > 0) => Ending::at_step(run, step),
        Some(_) | None => Ending::at_end(run),
    };
    ending.and(text_about_metric("lab.named", metric).with("value", plain(rounded(value))))
}

/// Finds the event that makes an indicator 1, and describes its step. Returns `None` if the event never happens.
fn find_counted_event(run: &mut LiveRun, indicator: Indicator<'_>, name: &Text) -> Option<Ending> {
    let Indicator::Reached(id) = indicator else {
        // The other indicators count violations.
        seek_last_step(run);
        let violation =
            run.findings().into_iter().find(|violation| indicator.counts_violation_of(violation.property))?;
        return Some(Ending::at_violation(run, &violation));
    };
    let step = first_step(run.timeline().tip().steps(), |step| {
        seek_step(run, step);
        run.checks().iter().any(|check| check.id == id && check.state == CheckState::Reached)
    })?;
    Some(Ending::at_step(run, step).and(name.clone()))
}

fn text_about_metric(key: &'static str, metric: &Choice) -> Text {
    text!(key, name = metric.name.clone())
}
