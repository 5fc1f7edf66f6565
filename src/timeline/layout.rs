//! The layout of the timeline's track: its span, its axis ticks and non-overlapping marks. It does not depend on the
//! browser.

use consistory_kernel::{MS, MarkKind, Time};
use consistory_scene::{TimelineMark, round_to_u64, sort, to_f64};

/// The minimum span of the track, which keeps the first events of a run from jumping around.
pub(super) const SPAN_MIN: Time = 400 * MS;
/// The minimum span for a walkthrough. It can be smaller, because the walkthrough's end is known from the start.
pub(super) const NARRATED_SPAN_MIN: Time = 10 * MS;
/// The distance from a step's dot within which the pointer selects the step.
const SNAP_PX: u32 = 7;
/// The minimum distance between the centres of marks, which keeps each a separate click target.
const MARK_GAP_PX: u32 = 26;
/// The distance from the centre of a mark to its label.
const LABEL_OFFSET_PX: u32 = 16;
/// The average advance of a narrow (Latin) character of a label.
const NARROW_PX: u32 = 7;
/// The average advance of a wide (Chinese) character of a label.
const WIDE_PX: u32 = 13;
/// The width that an axis label needs.
const TICK_GAP_PX: u32 = 84;

/// Returns the virtual time that the track covers: the next round number that leaves room after `until`.
///
/// It grows in steps, so that the track does not creep during playback.
pub(crate) fn span(until: Time, least: Time) -> Time {
    let minimum = (until + until / 16).max(least);
    round_up(minimum, &[10, 12, 15, 20, 25, 30, 40, 50, 60, 80])
}

/// Returns the smallest of `steps` × a power of ten that is at least `minimum`. The steps are between 10 and 99.
fn round_up(minimum: Time, steps: &[Time]) -> Time {
    let mut scale: Time = 1;
    loop {
        for step in steps {
            let candidate = step.saturating_mul(scale);
            if candidate >= minimum {
                return candidate;
            }
        }
        scale = scale.saturating_mul(10);
    }
}

/// Returns round times for the axis labels, far enough apart for a track of `width` pixels.
pub(crate) fn ticks(span: Time, width: u32) -> Vec<Time> {
    let max_ticks = Time::from((width / TICK_GAP_PX).max(2));
    let interval = round_up((span / max_ticks).max(1), &[10, 20, 25, 50]);
    (0..=span / interval).map(|number| number * interval).collect()
}

/// Returns the position of a time on a track of `width` pixels.
pub(crate) fn x_of(time: Time, span: Time, width: u32) -> u32 {
    let offset = time.min(span).saturating_mul(Time::from(width)) / span.max(1);
    u32::try_from(offset).unwrap_or(width)
}

/// Returns the position of a time on the track, in thousandths of a percent.
pub(crate) fn scaled_position(time: Time, span: Time) -> u32 {
    x_of(time, span, 100_000)
}

/// Formats thousandths of a percent as a CSS percentage.
pub(crate) fn percent(scaled_position: u32) -> String {
    format!("{:.3}%", f64::from(scaled_position) / 1_000.0)
}

/// Returns the time at a fraction (0 to 1) of the track.
pub(crate) fn time_at(fraction: f64, span: Time) -> Time {
    round_to_u64(fraction.clamp(0.0, 1.0) * to_f64(span))
}

/// Returns the step whose dot is at `time` on a track of `width` pixels, or else that time.
pub(crate) fn snap(time: Time, steps: &[Time], span: Time, width: u32) -> Time {
    let nearest = steps.iter().copied().min_by_key(|step| step.abs_diff(time));
    nearest.filter(|step| x_of(step.abs_diff(time), span, width) <= SNAP_PX).unwrap_or(time)
}

/// Returns the time and the radius of a dot for each of the sorted `steps`, on a track of `width` pixels. Dots that are
/// close together are smaller. Steps that are less than a pixel apart share a dot.
pub(crate) fn dots(steps: &[Time], span: Time, width: u32) -> Vec<(Time, u32)> {
    let distance = |one: Time, other: Time| x_of(one.abs_diff(other), span, width);
    let mut times = steps.to_vec();
    times.dedup_by(|time, previous| distance(*time, *previous) == 0);
    let dot = |(index, time): (usize, &Time)| {
        let neighbours = [index.wrapping_sub(1), index + 1].map(|other| times.get(other));
        let gap = neighbours.into_iter().flatten().map(|other| distance(*time, *other)).min();
        (*time, (gap.unwrap_or(width).saturating_sub(1) / 2).clamp(2, 5))
    };
    times.iter().enumerate().map(dot).collect()
}

/// Returns whether a kind of mark is always on the track: faults and violations are.
pub(crate) fn is_trouble(kind: MarkKind) -> bool {
    match kind {
        MarkKind::Finding | MarkKind::Loss | MarkKind::Network | MarkKind::Fault => true,
        MarkKind::Leader | MarkKind::Milestone | MarkKind::Client | MarkKind::Commit => false,
    }
}

/// Marks that share one position because they are too close to be distinguished.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Cluster {
    /// The most important mark, which determines the position.
    pub(crate) lead: TimelineMark,
    /// The other marks, in time order.
    pub(crate) others: Vec<TimelineMark>,
    /// Whether there is room for the lead's label.
    pub(crate) labelled: bool,
}

impl Cluster {
    /// Returns the number of marks hidden behind the lead.
    pub(crate) fn hidden_count(&self) -> usize {
        self.others.len() + self.others.iter().chain([&self.lead]).map(|mark| mark.more as usize).sum::<usize>()
    }
}

/// Sorts items by the time of their mark, and then by its step.
fn sort_by_time<T>(items: &mut [T], mark: fn(&T) -> &TimelineMark) {
    sort::by_key(items, |item| (mark(item).time, mark(item).step));
}

/// Returns the priority of a kind of mark. The lowest value leads a cluster.
fn rank(kind: MarkKind) -> u8 {
    match kind {
        MarkKind::Finding => 0,
        MarkKind::Loss => 1,
        MarkKind::Leader => 2,
        MarkKind::Network => 3,
        MarkKind::Fault => 4,
        MarkKind::Milestone => 5,
        MarkKind::Client => 6,
        MarkKind::Commit => 7,
    }
}

/// Estimates the width of a label in pixels.
fn label_width(label: &str) -> u32 {
    label.chars().map(|character| if character.is_ascii() { NARROW_PX } else { WIDE_PX }).sum()
}

/// Merges each mark into the cluster of a more important one nearby, or starts a new cluster. Then labels the clusters
/// that have room before the next one.
pub(crate) fn cluster(
    marks: &[TimelineMark],
    span: Time,
    width: u32,
    label: impl Fn(&TimelineMark) -> String,
) -> Vec<Cluster> {
    let mut order: Vec<&TimelineMark> = marks.iter().collect();
    sort_by_time(&mut order, |mark| mark);
    sort::by_key(&mut order, |mark| rank(mark.kind));
    let mut clusters: Vec<Cluster> = Vec::new();
    for mark in order {
        let here = x_of(mark.time, span, width);
        let distance = |cluster: &Cluster| x_of(cluster.lead.time, span, width).abs_diff(here);
        let nearby = clusters.iter_mut().filter(|cluster| distance(cluster) < MARK_GAP_PX);
        match nearby.min_by_key(|cluster| distance(cluster)) {
            Some(cluster) => cluster.others.push(mark.clone()),
            None => clusters.push(Cluster { lead: mark.clone(), others: Vec::new(), labelled: false }),
        }
    }
    sort_by_time(&mut clusters, |cluster| &cluster.lead);
    for cluster in &mut clusters {
        sort_by_time(&mut cluster.others, |mark| mark);
    }
    for index in 0..clusters.len() {
        let here = x_of(clusters[index].lead.time, span, width);
        let next = clusters.get(index + 1).map_or(width, |next| x_of(next.lead.time, span, width) - MARK_GAP_PX / 2);
        let cluster = &mut clusters[index];
        let more = if cluster.hidden_count() == 0 { 0 } else { 3 * NARROW_PX };
        cluster.labelled = here + LABEL_OFFSET_PX + label_width(&label(&cluster.lead)) + more <= next;
    }
    clusters
}

#[cfg(test)]
mod tests {
    use super::{
        NARRATED_SPAN_MIN, SPAN_MIN, cluster, dots, percent, scaled_position, snap, span, ticks, time_at, x_of,
    };
    use consistory_kernel::{MS, MarkKind, StepId, Time};
    use consistory_scene::{Text, TimelineMark};

    fn mark(number: u32, time: Time, kind: MarkKind) -> TimelineMark {
        TimelineMark { step: StepId(number), time, kind, label: Text::plain("n1"), says: Text::plain("n1"), more: 0 }
    }

    #[test]
    fn a_span_is_round_and_leaves_room() {
        assert_eq!(span(0, SPAN_MIN), 400 * MS);
        assert_eq!(span(380 * MS, SPAN_MIN), 500 * MS);
        assert_eq!(span(734 * MS, SPAN_MIN), 800 * MS);
        assert_eq!(span(1_000 * MS, SPAN_MIN), 1_200 * MS);
        assert_eq!(span(101 * MS, NARRATED_SPAN_MIN), 120 * MS);
    }

    #[test]
    fn the_pointer_snaps_to_the_nearest_dot() {
        let snapped = [80, 95, 104, 107, 130].map(|time| snap(time, &[100, 110], 1_000, 1_000));
        assert_eq!(snapped, [80, 100, 100, 110, 130]);
    }

    #[test]
    fn close_dots_are_smaller() {
        let steps = [100, 200, 208, 300, 301];
        let radii: Vec<u32> = dots(&steps, 1_000, 1_000).into_iter().map(|(_, radius)| radius).collect();
        assert_eq!(radii, [5, 3, 3, 2, 2]);
    }

    #[test]
    fn a_long_run_has_at_most_one_dot_in_each_pixel() {
        let steps: Vec<Time> = (0..10_000).collect();
        assert_eq!(dots(&steps, 10_000, 500).len(), 500);
    }

    #[test]
    fn ticks_are_round_and_few() {
        assert_eq!(ticks(800 * MS, 800), (0..=8).map(|number| number * 100 * MS).collect::<Vec<_>>());
        assert_eq!(ticks(1_000 * MS, 200), vec![0, 500 * MS, 1_000 * MS]);
    }

    #[test]
    fn position_and_time_are_inverse() {
        assert_eq!(x_of(250, 1_000, 400), 100);
        assert_eq!(time_at(0.25, 1_000), 250);
        assert_eq!(time_at(7.0, 1_000), 1_000);
    }

    #[test]
    fn positions_are_formatted_as_percentages() {
        assert_eq!(percent(scaled_position(0, 1_000)), "0.000%");
        assert_eq!(percent(scaled_position(1, 3_000)), "0.033%");
        assert_eq!(percent(scaled_position(123_456, 1_000_000)), "12.345%");
        assert_eq!(percent(scaled_position(2_000, 1_000)), "100.000%");
        assert_eq!(percent(scaled_position(7, 0)), "0.000%");
    }

    #[test]
    fn close_marks_cluster_behind_the_most_important() {
        let marks = [mark(1, 100, MarkKind::Client), mark(2, 104, MarkKind::Finding), mark(3, 500, MarkKind::Leader)];
        let clusters = cluster(&marks, 1_000, 1_000, |_| "n1".to_owned());
        assert_eq!(clusters.len(), 2);
        assert_eq!(clusters[0].lead.step, StepId(2));
        assert_eq!(clusters[0].others.len(), 1);
        assert!(clusters[0].labelled && clusters[1].labelled);
    }

    #[test]
    fn a_label_without_room_is_omitted() {
        let marks = [mark(1, 100, MarkKind::Fault), mark(2, 140, MarkKind::Leader)];
        let clusters = cluster(&marks, 1_000, 1_000, |_| "a long label".to_owned());
        assert!(!clusters[0].labelled);
        assert!(clusters[1].labelled);
    }
}
