//! The parameters that a sweep varies.

use consistory_session::scenario::spelling::standard_setting;
use consistory_session::words::args::{count, plain};
use consistory_session::{ErrorMessage, Overrides, SessionError};

/// A parameter, and the values that it takes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Axis {
    name: String,
    values: Vec<String>,
}

impl Axis {
    /// The maximum number of values.
    pub(crate) const VALUES_MAX: usize = 100;

    /// Parses `NAME=A,B,C`. Values that are lists themselves are separated by semicolons instead.
    ///
    /// # Errors
    /// If the text has another form, or a value is repeated. Whether a protocol accepts them is not checked.
    pub fn parse(text: &str) -> Result<Self, SessionError> {
        let malformed = || ErrorMessage::MalformedAxis.error();
        let (typed_name, list) = text.split_once(['=', '＝']).ok_or_else(malformed)?;
        let mut axis = Self { name: String::new(), values: Vec::new() };
        for typed in split(list) {
            let (name, value) = standard_setting(&format!("{}={typed}", typed_name.trim())).ok_or_else(malformed)?;
            if axis.values.contains(&value) {
                return Err(repeated(&value));
            }
            if axis.values.len() == Self::VALUES_MAX {
                return Err(too_large());
            }
            axis.name = name;
            axis.values.push(value);
        }
        match axis.name.as_str() {
            "" => Err(malformed()),
            "seed" => Err(ErrorMessage::SeedAsAxis.error()),
            _ => Ok(axis),
        }
    }

    /// Returns the parameter's name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns its values in the standard spelling. There is at least one.
    pub fn values(&self) -> &[String] {
        &self.values
    }
}

/// Displays as [`Axis::parse`] reads it.
impl std::fmt::Display for Axis {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        if self.values.iter().any(|value| value.contains(',')) {
            write!(formatter, "{}={};", self.name, self.values.join(";"))
        } else {
            write!(formatter, "{}={}", self.name, self.values.join(","))
        }
    }
}

/// Splits a list of values, which may be pasted cells. The comma in `pareto:1ms,1.5` separates none.
fn split(list: &str) -> Vec<String> {
    let has_semicolons = list.contains([';', '；']);
    let separators: &[char] = if has_semicolons { &[';', '；'] } else { &[',', '，', '、'] };
    let mut values = Vec::<String>::new();
    let mut is_open = false;
    let pieces = list.split(['\n', '\t']).flat_map(|line| line.split(separators)).map(str::trim);
    for piece in pieces.filter(|piece| !piece.is_empty()) {
        match values.last_mut() {
            Some(previous) if is_open => previous.extend([",", piece]),
            _ => values.push(piece.to_owned()),
        }
        is_open = !has_semicolons && piece.to_ascii_lowercase().contains("pareto");
    }
    values
}

fn repeated(text: &str) -> SessionError {
    SessionError::new(ErrorMessage::RepeatedInAxes.text().with("text", plain(text)))
}

fn too_large() -> SessionError {
    let text = ErrorMessage::GridTooLarge.text().with("parameters", count(Grid::AXES_MAX));
    SessionError::new(text.with("values", count(Axis::VALUES_MAX)))
}

/// Every combination of the values of some parameters.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Grid(Vec<Axis>);

impl Grid {
    /// The maximum number of parameters.
    pub const AXES_MAX: usize = 2;

    /// Combines axes.
    ///
    /// # Errors
    /// If there are too many, or two have the same parameter.
    pub fn new(axes: Vec<Axis>) -> Result<Self, SessionError> {
        match axes.as_slice() {
            many if many.len() > Self::AXES_MAX => Err(too_large()),
            [one, other] if one.name == other.name => Err(repeated(&one.name)),
            _ => Ok(Self(axes)),
        }
    }

    /// Returns the axes.
    pub fn axes(&self) -> &[Axis] {
        &self.0
    }

    /// Returns the names and values of each combination. The last axis changes fastest. Without axes, there is one
    /// empty combination.
    pub fn points(&self) -> Vec<Vec<(String, String)>> {
        self.0.iter().fold(vec![Vec::new()], |points, axis| {
            let pairs = points.iter().flat_map(|point| axis.values.iter().map(move |value| (point, value)));
            pairs.map(|(point, value)| [point.as_slice(), &[(axis.name.clone(), value.clone())]].concat()).collect()
        })
    }

    /// Returns `base` with the settings of each of the [points](Self::points) added.
    pub fn overrides(&self, base: &Overrides) -> Vec<Overrides> {
        let extend = |settings| {
            let mut overrides = base.clone();
            overrides.settings.extend(settings);
            overrides
        };
        self.points().into_iter().map(extend).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::Axis;

    #[test]
    fn values_are_split_as_people_type_them() {
        for (text, name, values) in [
            ("Loss = 0%, 5 %,", "loss", &["0%", "5%"][..]),
            ("nodes＝３，５、7", "nodes", &["3", "5", "7"]),
            ("latency=pareto:1ms,1.5,10ms..20ms", "latency", &["pareto:1ms,1.5", "10ms..20ms"]),
            ("latency=0.5*pareto:1ms,2+0.5*pareto:3ms,4,5ms", "latency", &["0.5*pareto:1ms,2+0.5*pareto:3ms,4", "5ms"]),
            ("loss=0%\r\n5%\t9%\r\n", "loss", &["0%", "5%", "9%"]),
            ("ids=1,2,3;3,2,1", "ids", &["1,2,3", "3,2,1"]),
        ] {
            let axis = Axis::parse(text).expect(text);
            assert_eq!(axis.name(), name);
            assert_eq!(axis.values(), values);
            assert_eq!(Axis::parse(&axis.to_string()), Ok(axis));
        }
    }
}
