//! The pooled results of a sweep at each combination of its varied parameters.

use super::totals::{COLUMNS, Totals, cell};
use crate::table::{Line, aligned};
use consistory_session::scenario::assignments;
use serde_json::{Map, Value, json};

/// The names and values of the varied parameters at one point of a sweep.
pub(super) type Settings = Vec<(String, String)>;

/// The totals of each point. A sweep that varies nothing has one point, without settings.
pub(super) struct Points(pub(super) Vec<(Settings, Totals)>);

impl Points {
    /// Returns the totals of a sweep that varies nothing.
    fn only(&self) -> Option<&Totals> {
        self.0.first().filter(|(settings, _)| settings.is_empty()).map(|(_, totals)| totals)
    }

    fn names(&self) -> impl Iterator<Item = &str> {
        self.0.iter().take(1).flat_map(|(settings, _)| settings).map(|(name, _)| name.as_str())
    }

    pub(super) fn runs(&self) -> u64 {
        self.0.iter().map(|(_, totals)| totals.runs).sum()
    }

    pub(super) fn value_count(&self) -> u64 {
        self.0.iter().flat_map(|(_, totals)| &totals.pools).map(|(_, pool)| pool.values.len() as u64).sum()
    }

    /// Returns whether `other` has the same points, bound and metrics.
    pub(super) fn is_like(&self, other: &Self) -> bool {
        self.0.len() == other.0.len()
            && self.0.iter().zip(&other.0).all(|(own, other)| own.0 == other.0 && own.1.is_like(&other.1))
    }

    /// Adds another shard, which must be [like](Self::is_like) this one.
    pub(super) fn merge(&mut self, other: Self) {
        for ((_, totals), (_, more)) in self.0.iter_mut().zip(other.0) {
            totals.merge(more);
        }
    }

    /// Describes the runs that failed, if there are any.
    pub(super) fn notes(&self) -> Vec<String> {
        let mut notes = Vec::new();
        for (settings, totals) in &self.0 {
            let prefix = if settings.is_empty() { String::new() } else { format!("With {}, ", assignments(settings)) };
            notes.extend(totals.notes().iter().map(|note| format!("{prefix}{note}")));
        }
        notes
    }

    /// Returns the result as JSON, in which `write` gives the object of each point.
    pub(super) fn to_json(&self, write: impl Fn(&Totals) -> Value) -> Value {
        if let Some(totals) = self.only() {
            return write(totals);
        }
        let points = self.0.iter().map(|(settings, totals)| {
            let mut point = Map::from_iter([("settings".to_owned(), settings.iter().cloned().collect())]);
            if let Value::Object(fields) = write(totals) {
                point.extend(fields);
            }
            point
        });
        let mut value = json!({"runs": self.runs(), "vary": self.names().collect::<Value>()});
        value["points"] = points.collect();
        value
    }

    /// Returns a table with the rows of each metric together.
    pub(super) fn to_text(&self) -> String {
        if let Some(totals) = self.only() {
            return totals.to_text();
        }
        let Some((_, first)) = self.0.first() else { return String::new() };
        let bounded = first.at_most.as_ref().map(|(name, _)| name);
        let header = self.names().chain(COLUMNS).chain(["undefined"]).chain(bounded.map(|_| "at most"));
        let mut lines: Vec<Line> = vec![(String::new(), header.map(str::to_owned).collect())];
        let results: Vec<Value> = self.0.iter().map(|(_, totals)| totals.to_json()).collect();
        for (metric, _) in &first.pools {
            for ((settings, _), result) in self.0.iter().zip(&results) {
                let mut cells: Vec<String> = settings.iter().map(|(_, value)| value.clone()).collect();
                cells.extend(COLUMNS.map(|column| cell(&result["metrics"][metric][column])));
                cells.push(cell(&result["undefined"][metric]));
                cells.extend((bounded == Some(metric)).then(|| cell(&result["at_most"])));
                lines.push((metric.clone(), cells));
            }
        }
        let mut text = format!("{} runs, {} for each row\n{}", self.runs(), first.runs, aligned(&lines));
        text.extend(self.notes().iter().flat_map(|note| ["note: ", note, "\n"]));
        text
    }
}
