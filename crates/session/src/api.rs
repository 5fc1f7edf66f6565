//! The protocol-independent interface to a run: [`Session`], [`Command`] and [`Topics`].

use crate::compare::Instant;
use crate::contest::ContestRun;
use crate::error::Problem;
use crate::spacetime::Spots;
use consistory_checks::Object;
use consistory_kernel::Choice;
use consistory_kernel::{Counters, MessageId, Ppm, ProcessId, RuleState, StepId, Time};
use consistory_scene::{FeedLine, Scene, Text, TimelineView};
use std::any::Any;
use std::rc::Rc;

/// A live run, as seen and controlled by the page, the command line, tests and embedding hosts.
///
/// A session changes only in [`Session::apply`].
pub trait Session {
    /// Returns the protocol's id, for example `raft`.
    fn protocol(&self) -> &'static str;
    /// Returns the gallery scenario that the run started from, if any, for example `raft/split-vote`.
    fn scenario(&self) -> Option<&'static str>;
    /// Edits the run or moves its cursor, and returns the topics that changed.
    fn apply(&mut self, command: Command) -> Result<Topics, Problem>;

    /// Returns the cursor's virtual time, in microseconds.
    fn now(&self) -> Time;
    /// Returns the number of steps before the cursor on the current branch.
    fn step(&self) -> StepId;
    /// Returns the time of the next event on the current branch, if any. The scene does not change before then.
    fn next_event(&self) -> Option<Time>;
    /// Returns the digest of the run up to the cursor.
    fn digest(&self) -> u64;
    /// Returns the cursor's position: its branch, and its moment on that branch.
    fn here(&self) -> Instant;

    /// Returns the scene at the cursor. The same `Rc` is returned until a step changes the scene.
    fn scene(&self) -> Rc<Scene>;
    /// Returns the last `limit` feed lines before the cursor, newest first. `details` adds deliveries and timers.
    fn feed(&self, limit: usize, details: bool) -> Vec<FeedLine>;
    /// Returns the timeline of the current branch, and the list of branches.
    fn timeline(&self) -> TimelineView;
    /// Returns the events of the current branch from step `from` on, as points of a space-time diagram.
    fn spots(&self, from: StepId) -> Spots;
    /// Returns the step that a selection refers to: the step itself, a message's send, or a process's last step.
    fn step_of(&self, selection: Selection) -> Option<StepId>;
    /// Returns the type of the object that the clients share.
    fn object(&self) -> Object;
    /// Returns an example of each client operation, in the scenario language.
    fn forms(&self) -> &'static [&'static str];
    /// Returns the run's walkthrough: its title, its narration and a hint on what to try.
    fn story(&self) -> Story;
    /// Returns the property violations up to the cursor.
    fn findings(&self) -> Vec<FindingLine>;
    /// Returns the run's seed.
    fn seed(&self) -> u64;
    /// Returns the run's counters at the cursor.
    fn counters(&self) -> Counters;
    /// Returns the number of acknowledged writes lost up to the cursor, or `None` if the protocol does not count them.
    fn lost_writes(&self) -> Option<u64>;
    /// Returns the session as `Any`, for downcasting.
    fn as_any(&self) -> &dyn Any;
    /// Returns the comparison, if this session is several runs on one clock.
    fn as_contest(&self) -> Option<&ContestRun> {
        None
    }
}

/// The origin of a response that a client received.
#[derive(Clone, Debug, PartialEq)]
pub struct Answered {
    /// The step in which the node sent the response.
    pub step: StepId,
    /// The node's role at that time, the nodes it could not reach, and any other leaders.
    pub facts: Vec<Text>,
}

/// A property violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FindingLine {
    /// The property's id.
    pub property: &'static str,
    /// The first step that violated it.
    pub step: StepId,
    /// The time of that step, in microseconds.
    pub time: Time,
    /// The nodes involved.
    pub nodes: Vec<ProcessId>,
}

/// An item selected for inspection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Selection {
    /// A node or a client.
    Process(ProcessId),
    /// A message.
    Message(MessageId),
    /// A step.
    Step(StepId),
    /// An entry of a node's log, by its 1-based index.
    Entry(ProcessId, u32),
}

/// The viewer's settings that a link stores.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ViewState {
    /// The index of the selected panel.
    pub panel: u8,
    /// Playback speed as an index into the page's speeds.
    pub speed: u8,
}

/// A cursor movement or an edit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Moves the cursor forward to a time, running the simulation as needed.
    Advance {
        /// The virtual time to reach.
        to: Time,
    },
    /// Advances like [`Command::Advance`], but stops after `events` events, so that a large cluster with many
    /// simultaneous events does not block the caller. Playback sends this a few times per frame. Comparisons ignore the
    /// limit.
    Play {
        /// The virtual time to reach.
        to: Time,
        /// The maximum number of events to process.
        events: u32,
    },
    /// Moves the cursor to any time on the current branch, simulating ahead if necessary.
    Seek {
        /// The virtual time to reach.
        to: Time,
    },
    /// Moves the cursor to just after a step of the current branch.
    SeekStep {
        /// The step.
        step: StepId,
    },
    /// Moves the cursor by one event.
    Step(Direction),
    /// Moves the cursor to the next or previous notable event.
    Jump(Direction),
    /// Moves the cursor to another branch: to the current time, or to the branch's end if that is earlier.
    SwitchBranch {
        /// The branch's number.
        branch: u32,
    },
    /// Edits the run at the cursor. An edit in the past creates a branch.
    Edit(EditCommand),
}

/// The direction of a cursor movement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    /// Toward the start.
    Back,
    /// Toward the end.
    Forward,
}

/// A change to a run: a fault, a client request or a new parameter value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EditCommand {
    /// Crashes a node. [`Disk`] says what happens to its stable storage.
    Crash(ProcessId, Disk),
    /// Removes a node from the cluster.
    Leave(ProcessId),
    /// Starts a new node in the slot of one that has left.
    Join(ProcessId),
    /// Boots a crashed node.
    Restart(ProcessId),
    /// Freezes a node, as a long garbage collection does.
    Pause(ProcessId),
    /// Ends a pause.
    Resume(ProcessId),
    /// Makes the node's next timer fire now.
    TimeOut(ProcessId),
    /// Sets a node's clock rate to real time plus this many parts per million.
    Skew(ProcessId, i32),
    /// Arms the election timers far apart, so that one node wins.
    SpreadTimers,
    /// Arms the election timers for the same instant, so that votes split.
    AlignTimers,
    /// Cuts the link in that direction.
    Cut(ProcessId, ProcessId),
    /// Restores the link in that direction.
    Mend(ProcessId, ProcessId),
    /// Partitions the network: messages pass only within a group. Unlisted nodes form one more group; unlisted clients
    /// reach every node.
    Partition(Vec<Vec<ProcessId>>),
    /// Ends the partition and restores every link.
    Heal,
    /// Drops a message.
    Drop(MessageId),
    /// Holds a message in flight until it is released.
    Hold(MessageId),
    /// Releases a held message.
    Release(MessageId),
    /// Delays a message by the given number of microseconds.
    Delay(MessageId, Time),
    /// Delivers a message now.
    Deliver(MessageId),
    /// Duplicates a message.
    Duplicate(MessageId),
    /// Makes a client invoke an operation.
    Invoke {
        /// The client.
        client: ProcessId,
        /// The operation in the scenario language: `read x`, `write x 1`, `cas x 1 2`, `append x 3`.
        operation: String,
        /// The node to contact first, if not the client's own choice.
        target: Option<ProcessId>,
    },
    /// Changes a parameter while the run is in progress.
    Set {
        /// The parameter's name, as in `set`.
        name: String,
        /// The new value in the scenario language: `2%`, `10ms..20ms`.
        value: String,
    },
    /// Executes an action of the scenario language, given without a time: `slow n2 20ms`, `storm off`.
    Statement(String),
}

/// What a crash does to stable storage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Disk {
    /// Everything that was persisted survives.
    Kept,
    /// The node restarts with empty storage.
    Lost,
}

/// A parameter with its value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dial {
    /// Its name in the scenario language, for example `election_timeout`.
    pub name: &'static str,
    /// Its display name.
    pub label: Text,
    /// Its value at the cursor, in the scenario language.
    pub value: String,
    /// The value that the run started with.
    pub at_start: String,
    /// The type and range of its values.
    pub kind: DialKind,
    /// Whether it can change during the run. Otherwise a change starts a new run.
    pub live: bool,
}

/// A protocol rule that can be disabled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rule {
    /// The id of its mutant in the scenario language, for example `vote-twice`.
    pub id: &'static str,
    /// A description of the protocol's behaviour without the rule.
    pub says: Text,
    /// The property that fails without the rule.
    pub breaks: Option<Text>,
    /// Whether the rule is enabled at the cursor.
    pub now: RuleState,
    /// Whether the rule was enabled at the start of the run.
    pub at_start: RuleState,
}

/// The type of a parameter's values, with their range.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DialKind {
    /// One of several named choices.
    Choice {
        /// The choices.
        choices: &'static [Choice],
    },
    /// An integer in a range.
    Number {
        /// The minimum.
        min: u32,
        /// The maximum.
        max: u32,
    },
    /// A probability, as parts per million.
    Ratio {
        /// The maximum.
        max: Ppm,
    },
    /// A duration in microseconds.
    Duration {
        /// The minimum.
        min: Time,
        /// The maximum.
        max: Time,
    },
    /// A range of durations in microseconds.
    Range {
        /// The minimum.
        min: Time,
        /// The maximum.
        max: Time,
    },
    /// A latency distribution.
    Latency,
}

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

/// The set of topics that a command changed. A panel needs to update only for the topics that it shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Topics(pub u8);

impl Topics {
    /// Nothing changed, except perhaps the cursor's time.
    pub const NONE: Self = Self(0);
    /// The scene: nodes, messages in flight and partitions.
    pub const SCENE: Self = Self(1);
    /// The feed, the property checks and the current line of narration.
    pub const FEED: Self = Self(2);
    /// The timeline's marks, bands or branches.
    pub const TIMELINE: Self = Self(4);
    /// The parameters.
    pub const DIALS: Self = Self(8);
    /// All topics.
    pub const ALL: Self = Self(15);

    /// Returns whether the two sets have a topic in common.
    pub fn has(self, other: Self) -> bool {
        self.0 & other.0 != 0
    }

    /// Returns the union of the two sets.
    #[must_use]
    pub fn and(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }
}
