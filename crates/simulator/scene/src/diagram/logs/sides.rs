//! Sorts the processes into the sides of a partition, and says which side has a majority.

use super::{Log, Logs};
use crate::diagram::canvas::{Canvas, Layer};
use crate::diagram::sizing::Verdicts;
use crate::graphics::{Font, Ink, Item};
use crate::{Rect, Scene, Tone, sort, text};
use consistory_kernel::{ProcessId, ProcessStatus};

/// If a partition has more sides than this, the processes are not grouped by side.
const SIDES_MAX: usize = 3;

/// The processes, grouped by their side of a partition. Without a partition there is one side, which has only the logs.
pub(super) struct Sides<'a> {
    /// The clients and the nodes without a log that belong to no side. Without a partition, this list has every
    /// client and every node without a log.
    pub(super) neutral: Vec<ProcessId>,
    pub(super) all: Vec<Side<'a>>,
}

pub(super) struct Side<'a> {
    pub(super) logs: Vec<&'a Log>,
    /// Its clients, and its nodes without a log.
    pub(super) others: Vec<ProcessId>,
}

impl<'a> Sides<'a> {
    /// Returns the processes as they are without a partition.
    pub(super) fn whole(logs: &'a Logs, scene: &Scene) -> Self {
        let everyone = scene.node_ids().chain(scene.client_ids());
        let neutral = everyone.filter(|id| logs.logs.iter().all(|log| log.id != *id)).collect();
        Self { neutral, all: vec![Side { logs: logs.logs.iter().collect(), others: Vec::new() }] }
    }

    /// Returns the sides of the scene's partition, in the order of their first logs.
    pub(super) fn of(logs: &'a Logs, scene: &Scene) -> Self {
        let whole = Self::whole(logs, scene);
        let groups = scene.sides();
        if !(2..=SIDES_MAX).contains(&groups.len()) || crate::groups_overlap(&groups) {
            return whole;
        }
        let side = |group: &Vec<ProcessId>| Side {
            logs: logs.logs.iter().filter(|log| group.contains(&log.id)).collect(),
            others: whole.neutral.iter().copied().filter(|id| group.contains(id)).collect(),
        };
        let mut all: Vec<Side<'_>> = groups.iter().map(side).collect();
        sort::by_key(&mut all, |side| side.logs.first().map(|log| log.id));
        let neutral =
            whole.neutral.iter().copied().filter(|id| groups.iter().all(|group| !group.contains(id))).collect();
        Self { neutral, all }
    }

    pub(super) fn is_divided(&self) -> bool {
        self.all.len() > 1
    }

    /// Returns the index of the side with the most logs, or of the first such side in a tie. The other sides get a
    /// tinted background.
    pub(super) fn largest(&self) -> usize {
        // `max_by_key` returns the last of equal maxima, so the order is reversed.
        (0..self.all.len()).rev().max_by_key(|index| self.all[*index].logs.len()).unwrap_or(0)
    }
}

impl Side<'_> {
    /// Writes the side's title at the left of `line`, and returns the x coordinate at which the title ends. The title
    /// says whether the side's running voters are a majority of all voters.
    pub(super) fn paint_title(&self, canvas: &mut Canvas<'_>, logs: &Logs, line: Rect, size: f64) -> f64 {
        let total = logs.voters.len();
        let voters = || self.logs.iter().filter(|log| logs.voters.contains(&log.id));
        let running = voters().filter(|log| canvas.sizing.scene.status(log.id) == Some(ProcessStatus::Up)).count();
        let Some(first) = self.logs.first() else { return line.left() };
        if total == 0 {
            return line.left();
        }
        let is_majority = 2 * running > total;
        let are_all_running = running == voters().count();
        // The *verdict* says whether the side has a majority. If the figure hides it, the title gives only the numbers.
        let hides_verdict = canvas.sizing.verdicts == Verdicts::Hidden;
        let (key, tone) = match (is_majority, are_all_running) {
            (_, true) if hides_verdict => ("figure.side-size", Tone::Neutral),
            (_, false) if hides_verdict => ("figure.side-size-running", Tone::Neutral),
            (true, true) => ("figure.majority", Tone::Good),
            (false, true) => ("figure.minority", Tone::Bad),
            (true, false) => ("figure.majority-running", Tone::Good),
            (false, false) => ("figure.minority-running", Tone::Bad),
        };
        let title = canvas.translate(&text!(key, count = running, total));
        let font = Font::sized(size);
        let shown = canvas.fitted(&title, font, line.width);
        let mut item = Item::new(&format!("side/{}", first.id.0), line);
        let rest = item.write_from_left(shown, line, font, Ink::Tone(tone));
        canvas.add(Layer::Content, item);
        canvas.describe(title);
        rest.left()
    }
}
