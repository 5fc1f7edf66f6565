//! The scales, ticks, axes and series of all charts.
//!
//! A chart has one of three forms, which differ in what surrounds the data:
//!
//! - A [`Rendering`] stands alone. It has titles and a legend, and is as tall as they require.
//! - A [`diagram::Chart`](crate::diagram::Chart) fills the space that a larger figure gives it. It has no legend.
//!   Instead, each line has its own label.
//! - A [`Sparkline`] has only lines, which a page stretches and styles.
//!
//! # Example
//!
//! Draw two bars. A click on a bar opens the run with a certain random seed, here 7 or 9. The series has the first
//! colour, whose index is 0.
//!
//! ```
//! use consistory_scene::chart::{Axis, Mark, Rendering, Series, Style};
//!
//! let x = Axis::numbers("Messages".into());
//! let y = Axis::categories("Nodes".into(), vec!["3".into(), "5".into()]);
//! let bar = |row, messages, seed| Mark::bar(row, messages).opening(Some(seed), format!("{messages} messages"));
//! let series = [Series::new(Style::Bars, 0, vec![bar(0, 40.0, 7), bar(1, 80.0, 9)])];
//!
//! let rendering = Rendering::new(&x, &y, &series, 600.0);
//! let widths: Vec<f64> = rendering.targets(&series).map(|(bounds, _seed, _text)| bounds.width).collect();
//! assert!((widths[1] - 2.0 * widths[0]).abs() < 0.01);
//! ```

mod data;
mod layout;
mod plane;
mod rendering;
mod scale;
mod sparkline;
#[cfg(test)]
mod tests;

pub use data::{Axis, Mark, SERIES_MAX, Series, Style};
pub(crate) use plane::{Plane, widest};
pub use rendering::{Bar, Rendering};
pub(crate) use scale::fraction;
pub use scale::round_numbers;
pub use sparkline::Sparkline;
