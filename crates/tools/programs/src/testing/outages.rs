//! The partitions and crashes of a run, each with its beginning and its end.

use super::Trial;
use super::figures::rounded;
use crate::host::Config;
use consistory_kernel::{Edit, Moment, ProcessId, Time};
use consistory_scene::{Text, text};
use consistory_session::words::args::{nested, plain};
use std::ops::RangeInclusive;

/// The greatest number of faults that are listed. Earlier ones are only counted.
const LISTED_MAX: usize = 20;

/// A partition, a cut link or a crash.
pub(super) struct Outage<'a> {
    /// The edit that has started the outage.
    pub(super) edit: &'a Edit,
    text: Text,
    start: Time,
    /// `None` if the outage lasts until the run ends.
    end: Option<Time>,
}

/// Returns the times at which a node has crashed.
pub(super) fn crashes(edits: &[(Moment, Edit)], node: ProcessId) -> impl DoubleEndedIterator<Item = Time> {
    let crashes = edits.iter().filter(move |(_, edit)| matches!(edit, Edit::Crash(crashed, _) if *crashed == node));
    crashes.map(|(moment, _)| moment.time)
}

impl Trial {
    /// Describes the partitions and crashes that began before the trial's failure. If the failure has no time, the
    /// whole run is covered. A long list is cut down to the latest faults.
    pub fn faults(&self) -> Vec<Text> {
        let failed_at = self.failure.as_ref().and_then(|failure| failure.at);
        let end = failed_at.map_or(Time::MAX, |(_, time)| time);
        self.faults_during(&(0..=end))
    }

    /// Describes the faults that were active at any time of a period.
    pub(super) fn faults_during(&self, period: &RangeInclusive<Time>) -> Vec<Text> {
        let mut outages = outages(&self.config, &self.executed.edits);
        outages.retain(|outage| outage.overlaps(period));
        let omitted = outages.len().saturating_sub(LISTED_MAX);
        let omission = (omitted > 0).then(|| text!("program.fault.omitted", count = omitted));
        omission.into_iter().chain(outages.into_iter().skip(omitted).map(Outage::describe)).collect()
    }
}

/// Returns the outages of a run, in the order of their beginnings.
pub(super) fn outages<'a>(config: &Config, edits: &'a [(Moment, Edit)]) -> Vec<Outage<'a>> {
    let mut active: Vec<Outage<'_>> = Vec::new();
    let mut all = Vec::new();
    for (moment, edit) in edits {
        let ended = active.extract_if(.., |outage| outage.is_ended_by(edit));
        all.extend(ended.map(|outage| Outage { end: Some(moment.time), ..outage }));
        if let Some(text) = outage_text(config, edit) {
            active.push(Outage { edit, text, start: moment.time, end: None });
        }
    }
    all.append(&mut active);
    all.sort_by_key(|outage| outage.start);
    all
}

impl Outage<'_> {
    pub(super) fn overlaps(&self, period: &RangeInclusive<Time>) -> bool {
        self.start <= *period.end() && self.end.is_none_or(|end| end >= *period.start())
    }

    fn is_ended_by(&self, edit: &Edit) -> bool {
        match (self.edit, edit) {
            (Edit::Cut(from, to), Edit::Mend(mended_from, mended_to)) => from == mended_from && to == mended_to,
            (Edit::Crash(node, _), Edit::Restart(restarted)) => node == restarted,
            // A new partition replaces the previous partition.
            (_, Edit::Partition(_)) => matches!(self.edit, Edit::Partition(_)),
            (_, Edit::Heal) => matches!(self.edit, Edit::Partition(_) | Edit::Cut(..)),
            // `Calm` ends all faults.
            (_, Edit::Calm) => true,
            _ => false,
        }
    }

    fn describe(self) -> Text {
        let text = self.end.map_or(Text::key("program.fault.open"), |end| text!("program.fault", end = rounded(end)));
        text.with("start", rounded(self.start)).with("fault", nested(self.text))
    }
}

/// Describes the outage that an edit starts. Returns `None` if the edit starts no outage.
fn outage_text(config: &Config, edit: &Edit) -> Option<Text> {
    let name = |id: &ProcessId| config.names().name(*id);
    // Formats one side of a partition, such as `{n0 n1}`. The process of the built-in services, such as `lin-kv`, is on
    // every side, so it is not listed.
    let side = |group: &Vec<ProcessId>| {
        let nodes: Vec<_> = group.iter().filter(|id| Some(**id) != config.services()).map(name).collect();
        format!("{{{}}}", nodes.join(" "))
    };
    Some(match edit {
        Edit::Partition(groups) => {
            text!("program.fault.partition", groups = plain(groups.iter().map(side).collect::<Vec<_>>().join(" ")))
        }
        Edit::Cut(from, to) => text!("program.fault.cut", from = plain(name(from)), to = plain(name(to))),
        Edit::Crash(node, _) => text!("program.fault.down", node = plain(name(node))),
        _ => return None,
    })
}
