//! A line chart whose axes start at zero.

use consistory_scene::{Arg, LineStyle, Plot, Text, Tone, Widget};

/// A line chart under construction.
#[derive(Debug)]
pub struct Chart {
    plot: Plot,
    ends: (u64, u64),
}

impl Chart {
    /// Creates a chart whose axes reach at least `(right, top)`. `labels` format the values of the x and the y axis.
    pub fn new(caption: Text, (right, top): (u64, u64), labels: [fn(u64) -> Text; 2]) -> Self {
        let ends = (round_up(right), round_up(top));
        let mut plot = Plot::new(caption);
        plot.line(LineStyle::Thin, Tone::Muted, &[(0, 0), (0, Plot::SIDE), (Plot::SIDE, Plot::SIDE)]);
        for half in 0..=2 {
            plot.columns.push((half * Plot::SIDE / 2, labels[0](ends.0 * half / 2)));
            plot.rows.push((Plot::SIDE - half * Plot::SIDE / 2, labels[1](ends.1 * half / 2)));
        }
        Self { plot, ends }
    }

    /// Returns the maximum of the x axis.
    pub fn right(&self) -> u64 {
        self.ends.0
    }

    /// Adds a line. A dashed line shows theory; any other shows measurements of this run.
    pub fn line(&mut self, style: LineStyle, values: &[(u64, u64)]) {
        let share = |value: u64, end: u64| value.min(end) * Plot::SIDE / end;
        let points =
            values.iter().map(|(x, y)| (share(*x, self.ends.0), Plot::SIDE - share(*y, self.ends.1))).collect();
        self.plot.lines.push((style, if style == LineStyle::Dashed { Tone::Neutral } else { Tone::Epoch(1) }, points));
    }

    /// Converts the chart into a widget.
    pub fn into_widget(self) -> Widget {
        Widget::Plot(self.plot)
    }

    /// Formats a count as an axis label.
    pub fn count(value: u64) -> Text {
        Text::plain(value.to_string())
    }

    /// Formats a ratio in thousandths as a percentage.
    pub fn share(value: u64) -> Text {
        Text::plain(format!("{}%", value / 10))
    }

    /// Formats a time as an axis label.
    pub fn time(value: u64) -> Text {
        Text::key("plain").with("text", Arg::Time(value))
    }
}

/// Rounds up to a round number whose half is also round.
fn round_up(value: u64) -> u64 {
    value.max(1).next_multiple_of(2 * 10_u64.pow((value / 3).max(1).ilog10()))
}
