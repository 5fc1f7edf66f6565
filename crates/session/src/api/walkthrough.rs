//! The title and narration that accompany a run.

use consistory_kernel::Time;
use consistory_scene::Text;

/// The walkthrough shown beside the cluster view.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Story {
    /// The title: the scenario's, or the protocol's.
    pub title: Option<Text>,
    /// A one-sentence summary.
    pub summary: Option<Text>,
    /// A suggestion of what to try.
    pub hint: Option<Text>,
    /// The narration, in time order. The last line at or before the cursor is the current one.
    pub lines: Vec<StoryLine>,
    /// The protocol's milestones, such as elections and commits. Filled only for a run without narration.
    pub turns: Vec<StoryLine>,
    /// Whether the scenario has narration. Otherwise `lines` lists the edits and violations.
    pub is_narrated: bool,
}

impl Story {
    /// Returns the lines at or before `time`.
    pub fn until(&self, time: Time) -> &[StoryLine] {
        &self.lines[..self.lines.iter().take_while(|line| line.time <= time).count()]
    }

    /// Returns lines and milestones merged in time order. At equal times edits come first, then milestones, then
    /// violations.
    pub fn told(&self) -> Vec<StoryLine> {
        let mut told = self.lines.clone();
        for turn in &self.turns {
            let is_before = |line: &StoryLine| (line.time, line.text.key == "feed.broken") <= (turn.time, false);
            let place = told.partition_point(is_before);
            told.insert(place, turn.clone());
        }
        told
    }
}

/// One line of narration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoryLine {
    /// The event's time.
    pub time: Time,
    /// The text.
    pub text: Text,
}
