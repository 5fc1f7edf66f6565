//! Widgets that a board shows in addition to its table.

use crate::{Field, Text, Tone};
use consistory_kernel::ProcessId;

/// A protocol-specific visualisation or control.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Widget {
    /// Lines and labels: a tree, a chart, a cut.
    Plot(Plot),
    /// Two states and, below them, the result of merging them.
    Join(Box<[Field; 3]>),
    /// Named metrics.
    Figures(Vec<Field>),
    /// Suggested actions: the word key of each label, and the scenario statement that it runs.
    Offers(Vec<(&'static str, String)>),
    /// Editable replicas of a text.
    Editors(Vec<Editor>),
    /// A table of metrics.
    Table(Table),
    /// An input field for the user's own text.
    Paste {
        /// The word key of its label.
        says: &'static str,
        /// The keyword of the statement to run, which precedes the quoted text.
        keyword: &'static str,
        /// The maximum number of characters.
        most: usize,
    },
}

/// A table as a board shows it. Build it with [`crate::diagram::Table`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    /// Its caption.
    pub says: Text,
    /// The word keys of the headings.
    pub columns: &'static [&'static str],
    /// The rows; the first text of each is its name.
    pub rows: Vec<Vec<Text>>,
    /// The row that corresponds to the current run.
    pub present: Option<usize>,
}

/// One node's replica of a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Editor {
    /// The node that holds the replica.
    pub node: ProcessId,
    /// The client that types into it.
    pub client: ProcessId,
    /// Whether the node would accept an edit from that client immediately.
    pub is_ready: bool,
    /// Whether the node is cut off from all other nodes.
    pub is_offline: bool,
    /// The stored text as spans: the characters, their author's tone, and whether they are deleted.
    pub stretches: Vec<(String, Tone, bool)>,
}

impl Editor {
    /// Returns the visible text, without the deleted spans.
    pub fn text(&self) -> String {
        let visible = self.stretches.iter().filter(|(.., is_removed)| !is_removed);
        visible.map(|(characters, ..)| characters.as_str()).collect()
    }
}

/// A point in a [`Plot`], in thousandths of its width and height from the top left.
pub(crate) type PlotPoint = (u64, u64);

/// The style of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineStyle {
    /// Axes and other secondary lines.
    Thin,
    /// Data from this run.
    Thick,
    /// Theoretical or unobserved values.
    Dashed,
    /// Points without connecting lines.
    Dots,
}

/// Lines and labels. Build a chart with [`crate::diagram::Chart`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plot {
    /// Its caption, including the numbers. This is also its only text for screen readers.
    pub says: Text,
    /// Whether its height equals its width.
    pub is_square: bool,
    /// The lines, the topmost last.
    pub lines: Vec<(LineStyle, Tone, Vec<PlotPoint>)>,
    /// Labels on the left, each with its y coordinate.
    pub rows: Vec<(u64, Text)>,
    /// Labels at the bottom, each with its x coordinate.
    pub columns: Vec<(u64, Text)>,
}

impl Plot {
    /// The width and height of the coordinate space.
    pub const SIDE: u64 = 1_000;

    /// Creates an empty plot with a caption.
    pub fn new(says: Text) -> Self {
        Self { says, is_square: false, lines: Vec::new(), rows: Vec::new(), columns: Vec::new() }
    }

    /// Adds a line.
    pub fn line(&mut self, style: LineStyle, tone: Tone, points: &[PlotPoint]) {
        self.lines.push((style, tone, points.to_vec()));
    }
}
