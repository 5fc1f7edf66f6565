//! Finds the time in a log line.

use crate::options::SECOND;
use chrono::format::{Parsed, StrftimeItems, parse_and_remainder};
use chrono::{DateTime, NaiveDateTime};
use std::time::Duration;

/// Microseconds on a node's own clock, usually since 1970. A time without a zone is assumed to be UTC.
pub(super) type Timestamp = i64;

/// Only this many bytes at the start of a line are searched for a time.
const PREFIX_MAX: usize = 200;
/// The formats of a time, each with the number of bytes that precede the first colon in such a time. The last two
/// formats are those of journald and glog.
const FORMATS: [(&str, usize); 6] = [
    ("%Y-%m-%dT%H:%M:%S%.f%#z", 13),
    ("%Y-%m-%dT%H:%M:%S%.f", 13),
    ("%Y-%m-%d %H:%M:%S%.f", 13),
    ("%Y/%m/%d %H:%M:%S%.f", 13),
    ("%b %e %H:%M:%S%.f", 9),
    ("%H:%M:%S%.f", 2),
];
/// The year that is assumed if a time has no year. It is a leap year, so that every date exists.
const DEFAULT_YEAR: i64 = 1972;
/// The upper bound of timestamps, about 2,000 years. The bound keeps sums of timestamps from overflowing.
const TIMESTAMP_LIMIT: Timestamp = 1 << 56;

/// Converts seconds to a timestamp. Returns `None` if they are negative, or so large that sums could overflow.
pub(super) fn from_seconds(seconds: f64) -> Option<Timestamp> {
    let nanoseconds = Duration::try_from_secs_f64(seconds).ok()?.as_nanos();
    // Round to the nearest microsecond.
    let microseconds = (nanoseconds + 500) / 1_000;
    microseconds.try_into().ok().filter(|time| *time < TIMESTAMP_LIMIT)
}

/// Returns by how much some times may be too early: a second if they are all whole seconds, and otherwise 0.
pub(super) fn resolution(mut times: impl Iterator<Item = Timestamp>) -> Timestamp {
    let second = SECOND.cast_signed();
    if times.all(|time| time % second == 0) { second } else { 0 }
}

/// Returns the time of a line. A numeric JSON field `ts` is used if there is one. Otherwise the start of the line is
/// searched.
///
/// A line can have several times, because a tool such as journald adds a time of its own. A time with a year is
/// preferred. If that does not decide, a time with fractions of a second is preferred.
pub(super) fn find(line: &str) -> Option<Timestamp> {
    let leading_number = |rest: &str| rest.split([',', '}']).next()?.trim().parse().ok();
    let mut texts_after_ts_key = line.split("\"ts\":").skip(1);
    let seconds = texts_after_ts_key.find_map(leading_number);
    if let Some(time) = seconds.and_then(from_seconds) {
        return Some(time);
    }
    let prefix = &line[..line.floor_char_boundary(PREFIX_MAX)];
    // Among equally good times, the leftmost should win. `max_by_key` returns the last maximum, so search from the
    // right.
    let colons = prefix.rmatch_indices(':').map(|(colon, _)| colon);
    let times = colons.filter_map(|colon| parse_around(line, colon));
    let mut best = times.max_by_key(|parsed| (parsed.year().is_some(), parsed.nanosecond().is_some()))?;
    // Fill in defaults for the missing parts. A setter never overwrites a parsed value, so its error can be ignored.
    let _ = best.set_year(DEFAULT_YEAR);
    let _ = best.set_month(1);
    let _ = best.set_day(1);
    let _ = best.set_offset(0);
    Some(best.to_datetime().ok()?.timestamp_micros())
}

/// Parses the time around a colon, assuming that this is the first colon of `HH:MM:SS`. `colon` is the colon's index in
/// `line`.
fn parse_around(line: &str, colon: usize) -> Option<Parsed> {
    let second_colon = colon + ":MM".len();
    if line.as_bytes().get(second_colon) != Some(&b':') {
        return None;
    }
    FORMATS.iter().find_map(|(format, bytes_before_colon)| {
        let start = colon.checked_sub(*bytes_before_colon)?;
        let mut parsed = Parsed::new();
        parse_and_remainder(&mut parsed, line.get(start..)?, StrftimeItems::new(format)).ok()?;
        Some(parsed)
    })
}

/// Formats a time to the millisecond. The date is left out if the time's line had no year.
pub(super) fn clock_text(time: Timestamp) -> Option<String> {
    let time: NaiveDateTime = DateTime::from_timestamp_millis(time / 1_000)?.naive_utc();
    // `find` has given `DEFAULT_YEAR` to the times without a year.
    let has_year = i64::from(chrono::Datelike::year(&time)) > DEFAULT_YEAR;
    Some(if has_year { time.to_string() } else { time.time().to_string() })
}
