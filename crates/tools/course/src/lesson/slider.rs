//! A slider in a step of a lesson. It lets the reader replace one value in the script of the step's run.
//!
//! A [`Clip`] is the part of a scenario that a step plays.

use crate::clip::Clip;
use crate::markdown::{Block, problem};
use consistory_scene::text;
use consistory_session::SessionError;
use consistory_session::scenario::spelling::without_comment;
use consistory_session::words::args::plain;
use std::ops::Range;

/// The maximum number of values. Checking a lesson simulates the run once for each value.
const VALUES_MAX: usize = 40;

/// A `slider` block.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Slider {
    /// The label, which says what the slider varies.
    pub label: String,
    /// The values, in the scenario language.
    pub values: Vec<String>,
    /// The slider's initial position, which is an index into `values`. The lesson's script is written with this value.
    pub initial: usize,
    /// The byte range of the initial value in the script.
    initial_range: Range<usize>,
    line: u32,
}

impl Slider {
    /// Reads a `slider` block, and finds the place in `script` that the slider changes. `script` has the scenario's
    /// statements up to the end of the step.
    ///
    /// The block has two lines: a label, and a piece of a statement with the values in brackets, as in
    /// `run [10ms 20ms]`. The script is searched for that piece with each value, here `run 10ms` and `run 20ms`. The
    /// match that ends last in the script is the one that the slider varies.
    pub(super) fn parse(block: &Block<'_>, script: &str) -> Result<Self, SessionError> {
        let malformed = || problem(block.line, text!("course.problem.slider", max = VALUES_MAX));
        let text = block.plain();
        let lines: Vec<&str> = text.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
        let [label, pattern] = lines[..] else { return Err(malformed()) };
        let (before, rest) = without_comment(pattern).trim_end().split_once('[').ok_or_else(malformed)?;
        let (list, after) = rest.split_once(']').ok_or_else(malformed)?;
        let values: Vec<String> = list.split_whitespace().map(|value| value.trim_end_matches(',').to_owned()).collect();
        if !(2..=VALUES_MAX).contains(&values.len()) || values.iter().any(String::is_empty) {
            return Err(malformed());
        }
        let matches = values.iter().enumerate().filter_map(|(index, value)| {
            let start = find_last(script, &[before, value, after].concat())? + before.len();
            Some((index, start..start + value.len()))
        });
        let (initial, initial_range) = matches
            .max_by_key(|(_, range)| range.end)
            .ok_or_else(|| problem(block.line, text!("course.problem.slider-place", pattern = plain(pattern))))?;
        Ok(Self { label: label.to_owned(), values, initial, initial_range, line: block.line })
    }

    /// Returns `values[position]` for display. A duration gets a space before its unit, so `10ms` becomes `10 ms`.
    pub fn caption(&self, position: usize) -> String {
        let value = self.values.get(position).map_or("", String::as_str);
        // Remove the unit `ms` or `s`.
        let number = value.trim_end_matches(['m', 's']);
        let unit = &value[number.len()..];
        if !unit.is_empty() && number.parse::<f64>().is_ok() {
            return format!("{number} {unit}");
        }
        value.to_owned()
    }

    /// Returns a copy of `clip` whose script has `values[position]` instead of the initial value. `clip` must end with
    /// the slider's step.
    pub(super) fn apply(&self, clip: &Clip, position: usize) -> Clip {
        match self.values.get(position) {
            Some(value) => clip.replacing(self.initial_range.clone(), value),
            None => clip.clone(),
        }
    }

    /// Runs the clip with each value, and returns the first error.
    pub(super) fn check(&self, clip: &Clip) -> Option<SessionError> {
        self.values.iter().enumerate().find_map(|(position, value)| {
            let error = self.apply(clip, position).open_at_end().err()?;
            Some(problem(self.line, text!("course.problem.slider-value", value, reason = error.text)))
        })
    }
}

/// Returns the offset of the last occurrence of `piece` in a script. Occurrences in comments, or inside a longer word
/// or number, do not count.
fn find_last(script: &str, piece: &str) -> Option<usize> {
    let is_in_word = |character: char| character.is_alphanumeric() || character == '_';
    let mut line_start = script.len();
    for line in script.split_inclusive('\n').rev() {
        line_start -= line.len();
        let code = without_comment(line);
        for (start, _) in code.rmatch_indices(piece) {
            if !code[..start].ends_with(is_in_word) && !code[start + piece.len()..].starts_with(is_in_word) {
                return Some(line_start + start);
            }
        }
    }
    None
}
