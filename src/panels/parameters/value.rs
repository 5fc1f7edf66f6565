//! Converts between a parameter's value in the scenario language (`2%`, `150ms..300ms`) and the text of its input
//! fields.

use consistory_kernel::{ParameterKind, Ppm};
use consistory_session::{milliseconds_text, parse_duration, percent_text};

/// Returns the field texts for a value: two for a range, otherwise one. A value that cannot be parsed is shown
/// unchanged.
pub(crate) fn fields(kind: ParameterKind, value: &str) -> Vec<String> {
    match kind {
        ParameterKind::Number(..) | ParameterKind::Latency | ParameterKind::Choice(_) => vec![value.to_owned()],
        ParameterKind::Ratio(_) => vec![value.trim_end_matches('%').trim().to_owned()],
        ParameterKind::Duration(..) => vec![milliseconds(value)],
        ParameterKind::Range(..) => {
            let (from, until) = value.split_once("..").unwrap_or((value, value));
            vec![milliseconds(from), milliseconds(until)]
        }
    }
}

/// Returns the value that the fields represent, in the scenario language. The session validates it.
pub(crate) fn value(kind: ParameterKind, fields: &[String]) -> String {
    let field = |position: usize| fields.get(position).map_or("", |field| field.trim());
    match kind {
        ParameterKind::Number(..) | ParameterKind::Latency | ParameterKind::Choice(_) => field(0).to_owned(),
        ParameterKind::Ratio(_) => format!("{}%", field(0)),
        ParameterKind::Duration(..) => format!("{}ms", field(0)),
        ParameterKind::Range(..) => format!("{}ms..{}ms", field(0), field(1)),
    }
}

/// Converts a duration such as `1.5s`, `50ms` or `200us` to a number of milliseconds.
fn milliseconds(duration: &str) -> String {
    parse_duration(duration).map_or_else(|| duration.to_owned(), milliseconds_text)
}

/// Returns the `min` and `max` attributes of a field, or `None` if it is not numeric.
pub(crate) fn limits(kind: ParameterKind) -> Option<(String, String)> {
    match kind {
        ParameterKind::Number(min, max) => Some((min.to_string(), max.to_string())),
        ParameterKind::Ratio(max) => Some(("0".to_owned(), percent(max))),
        ParameterKind::Duration(min, max) | ParameterKind::Range(min, max) => {
            Some((milliseconds_text(min), milliseconds_text(max)))
        }
        ParameterKind::Latency | ParameterKind::Choice(_) => None,
    }
}

/// Formats a ratio as a percentage without the percent sign.
fn percent(ratio: Ppm) -> String {
    percent_text(ratio).trim_end_matches('%').to_owned()
}

#[cfg(test)]
mod tests {
    use super::{fields, limits, value};
    use consistory_kernel::ParameterKind;

    fn check(kind: ParameterKind, text: &str, numbers: &[&str]) {
        let found = fields(kind, text);
        assert_eq!(found, numbers);
        assert_eq!(value(kind, &found), text);
    }

    #[test]
    fn values_round_trip_through_fields() {
        check(ParameterKind::Number(1, 9), "5", &["5"]);
        check(ParameterKind::Ratio(1_000_000), "2.5%", &["2.5"]);
        check(ParameterKind::Duration(0, 1_000_000), "50ms", &["50"]);
        check(ParameterKind::Range(0, 1_000_000), "150ms..300ms", &["150", "300"]);
        check(ParameterKind::Latency, "10ms..20ms", &["10ms..20ms"]);
    }

    #[test]
    fn other_units_become_milliseconds() {
        let range = ParameterKind::Range(0, 10_000_000);
        assert_eq!(fields(range, "200us..1.5s"), ["0.2", "1500"]);
        assert_eq!(fields(range, "0.001ms..1.001s"), ["0.001", "1001"]);
    }

    #[test]
    fn unparsable_values_are_shown_unchanged() {
        assert_eq!(fields(ParameterKind::Duration(0, 1), "soon"), ["soon"]);
        assert_eq!(fields(ParameterKind::Range(0, 1), "5ms"), ["5", "5"]);
    }

    #[test]
    fn limits_are_in_the_unit_of_the_field() {
        let texts = |low: &str, high: &str| Some((low.to_owned(), high.to_owned()));
        assert_eq!(limits(ParameterKind::Number(1, 9)), texts("1", "9"));
        assert_eq!(limits(ParameterKind::Ratio(1_000_000)), texts("0", "100"));
        assert_eq!(limits(ParameterKind::Ratio(2_500)), texts("0", "0.25"));
        assert_eq!(limits(ParameterKind::Duration(1_000, 600_000_000)), texts("1", "600000"));
        assert_eq!(limits(ParameterKind::Range(500, 1_500)), texts("0.5", "1.5"));
        assert_eq!(limits(ParameterKind::Latency), None);
    }
}
