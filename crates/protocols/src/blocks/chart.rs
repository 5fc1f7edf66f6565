//! A plot with two axes that begin at zero.

use consistory_scene::{Arg, LineStyle, Plot, Text, Tone, Widget};

/// A plot, and the values at the ends of its axes.
#[derive(Debug)]
pub struct Chart {
    plot: Plot,
    ends: (u64, u64),
}

impl Chart {
    /// Axes for values up to these; `labels` write a value of each.
    pub fn new(says: Text, (right, top): (u64, u64), labels: [fn(u64) -> Text; 2]) -> Self {
        let ends = (rounded(right), rounded(top));
        let mut plot = Plot::new(says);
        plot.line(LineStyle::Thin, Tone::Muted, &[(0, 0), (0, Plot::SIDE), (Plot::SIDE, Plot::SIDE)]);
        for half in 0..=2 {
            plot.columns.push((half * Plot::SIDE / 2, labels[0](ends.0 * half / 2)));
            plot.rows.push((Plot::SIDE - half * Plot::SIDE / 2, labels[1](ends.1 * half / 2)));
        }
        Self { plot, ends }
    }

    /// The value at the right end.
    pub fn right(&self) -> u64 {
        self.ends.0
    }

    /// A line through values: dashed for theory, else of this run.
    pub fn line(&mut self, pen: LineStyle, values: &[(u64, u64)]) {
        let share = |value: u64, end: u64| value.min(end) * Plot::SIDE / end;
        let points =
            values.iter().map(|(x, y)| (share(*x, self.ends.0), Plot::SIDE - share(*y, self.ends.1))).collect();
        self.plot.lines.push((pen, if pen == LineStyle::Dashed { Tone::Neutral } else { Tone::Epoch(1) }, points));
    }

    /// It is complete.
    pub fn shown(self) -> Widget {
        Widget::Plot(self.plot)
    }

    /// The label of a number.
    pub fn count(value: u64) -> Text {
        Text::plain(value.to_string())
    }

    /// The label of a share in thousandths.
    pub fn share(value: u64) -> Text {
        Text::plain(format!("{}%", value / 10))
    }

    /// The label of a time.
    pub fn time(value: u64) -> Text {
        Text::key("plain").with("text", Arg::Time(value))
    }
}

/// The next number that is round, and whose half is.
fn rounded(value: u64) -> u64 {
    value.max(1).next_multiple_of(2 * 10_u64.pow((value / 3).max(1).ilog10()))
}
