//! Published experiments. The page, the tests and the tables of `docs/experiments.md` all use [`PUBLICATIONS`].

mod definitions;
mod reproduction;
mod scenarios;

pub use definitions::PUBLICATIONS;
pub(crate) use reproduction::Reproduction;

use crate::Sample;
use crate::experiments::Address;
use crate::experiments::address::choose;
use crate::experiments::command::command;
use crate::experiments::report::float;
use consistory_session::{SessionError, Source};

/// A table of published values, and the sweep that reproduces each of its rows.
pub struct Publication {
    /// Its value of the field `id`.
    pub id: &'static str,
    /// The key of its title.
    pub title: &'static str,
    /// The key of its description, which ends with the citation.
    pub summary: &'static str,
    /// The key of what the rows differ in.
    varied: &'static str,
    /// The number of seeds of each row.
    pub seeds: u32,
    measures: &'static [Measure],
    rows: fn() -> Vec<PublishedRow>,
}

/// A row of a [`Publication`].
#[derive(Clone, Debug, PartialEq)]
pub struct PublishedRow {
    /// Its label, such as `2PC · 3`.
    pub name: String,
    /// The text of the scenario that reproduces it.
    pub scenario: String,
    /// The published value of each column.
    pub values: &'static [f64],
}

/// A column of the table.
struct Measure {
    /// Identifies its chart in an address, and its rows in CSV.
    id: &'static str,
    /// The key of its name.
    name: &'static str,
    metric: &'static str,
    statistic: Statistic,
}

impl Measure {
    const fn new(id: &'static str, name: &'static str, metric: &'static str, statistic: Statistic) -> Self {
        Self { id, name, metric, statistic }
    }

    /// Returns the column of a metric's mean, which has the metric's id.
    const fn mean(metric: &'static str, name: &'static str) -> Self {
        Self::new(metric, name, metric, Statistic::Mean(1.0))
    }
}

/// What is computed from the values of a metric.
#[derive(Clone, Copy)]
enum Statistic {
    /// The mean, divided by this.
    Mean(f64),
    /// The percentage of runs in which the metric is defined and at most this.
    AtMost(f64),
    /// The percentage of the other runs.
    Above(f64),
}

impl Statistic {
    /// Returns one run's contribution to the statistic, as a numerator and a denominator. `metric` indexes the sample.
    fn fraction(self, sample: &Sample, metric: usize) -> [f64; 2] {
        let values = &sample.values[metric];
        match self {
            Self::Mean(unit) => [values.iter().sum(), unit * float(values.len())],
            Self::AtMost(bound) => [100.0 * f64::from(sample.is_at_most(metric, bound)), 1.0],
            Self::Above(bound) => [100.0 * f64::from(!sample.is_at_most(metric, bound)), 1.0],
        }
    }
}

impl Publication {
    /// Returns the experiment that an address names. Its link may have taken the punctuation of a sentence along.
    pub fn at(address: &Address) -> Result<&'static Self, SessionError> {
        let id = address.get("id").trim_end_matches(|character: char| !character.is_ascii_alphanumeric());
        choose(id, PUBLICATIONS, |publication| publication.id)
    }

    /// Returns the rows of its table.
    pub fn rows(&self) -> Vec<PublishedRow> {
        (self.rows)()
    }

    /// Iterates over the command of each row.
    pub fn commands(&self) -> impl Iterator<Item = String> {
        let mut metrics = self.metrics();
        metrics.dedup();
        let mut options = vec![("seeds", format!("1..{}", self.seeds)), ("metric", metrics.join(","))];
        options.extend(self.measures.iter().find_map(|Measure { metric, statistic, .. }| match statistic {
            Statistic::AtMost(bound) | Statistic::Above(bound) => Some(("at-most", format!("{metric}={bound}"))),
            Statistic::Mean(_) => None,
        }));
        self.rows().into_iter().map(move |row| command("sweep", Source::Text(&row.scenario), &options))
    }

    fn metrics(&self) -> Vec<String> {
        self.measures.iter().map(|measure| measure.metric.to_owned()).collect()
    }
}
