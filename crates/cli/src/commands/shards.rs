//! Sharded sweeps: the output of one shard, and `consistory sweep-merge`.
//!
//! A shard includes every value, so merged percentiles and means are bit-identical to those of an unsharded sweep.

use crate::arguments::{Seeds, Shard, SweepMerge};
use crate::output::{self, CliError, Status, number, print, print_json};
use consistory_lab::{Pool, Sample, Sweep};
use serde_json::{Map, Value, json};
use std::path::Path;

/// The metrics of a sweep, and the number of runs within the `--at-most` bound.
pub(crate) struct Measured {
    pub(crate) sweep: Sweep,
    pub(crate) at_most: Option<(String, f64)>,
    pub(crate) at_or_below: u64,
}

impl Measured {
    pub(crate) fn add(&mut self, sample: &Sample) {
        if let Some((name, bound)) = &self.at_most {
            let index = self.sweep.pools.iter().position(|(metric, _)| metric == name);
            let values = index.and_then(|index| sample.values.get(index)).map_or(&[][..], Vec::as_slice);
            // A run in which the metric is undefined does not count as within the bound.
            self.at_or_below += u64::from(!values.is_empty() && values.iter().all(|value| value <= bound));
        }
        self.sweep.add(sample);
    }

    /// Returns the fraction of runs at or below the bound.
    #[expect(clippy::cast_precision_loss, reason = "sweeps stay far below 2^52 runs")]
    pub(crate) fn fraction(&self) -> f64 {
        self.at_or_below as f64 / self.sweep.runs.max(1) as f64
    }
}

/// Returns the sweep's JSON output.
pub(crate) fn summary_json(measured: &Measured) -> Value {
    let pools = &measured.sweep.pools;
    let metrics = pools.iter().map(|(name, pool)| (name.clone(), output::summary(pool.values.len(), pool.summary())));
    let undefined = pools.iter().map(|(name, pool)| (name.clone(), json!(pool.undefined)));
    let mut value = json!({
        "runs": measured.sweep.runs,
        "metrics": metrics.collect::<Map<_, _>>(),
        "undefined": undefined.collect::<Map<_, _>>(),
    });
    if measured.at_most.is_some() {
        value["at_most"] = number(measured.fraction());
    }
    value
}

/// Returns the sweep's JSON output, with the data needed for merging under `shard`.
pub(crate) fn to_json(measured: &Measured, shard: Shard, seeds: Seeds) -> Value {
    let pools = measured.sweep.pools.iter();
    let values = pools.map(|(name, pool)| (name.clone(), pool.values.iter().copied().map(number).collect::<Value>()));
    let mut value = summary_json(measured);
    value["shard"] = json!({
        "number": shard.number,
        "of": shard.of,
        "seeds": format!("{}..{}", seeds.first, seeds.last),
        "values": values.collect::<Map<_, _>>(),
    });
    if let Some((name, bound)) = &measured.at_most {
        value["shard"]["at_most"] = json!({"metric": name, "value": bound, "runs": measured.at_or_below});
    }
    value
}

pub(crate) fn merge(arguments: &SweepMerge) -> Result<Status, CliError> {
    let texts: Vec<(&Path, String)> = arguments.files.iter().map(|path| read(path)).collect::<Result<_, _>>()?;
    if texts.iter().all(|(_, text)| text.starts_with("seed,")) {
        print(&merge_rows(&texts)?)?;
        return Ok(Status::Success);
    }
    let mut merged = None;
    let mut numbers = Vec::new();
    for (path, text) in &texts {
        let shard = ShardOutput::read(path, text)?;
        numbers.push(shard.number);
        match &mut merged {
            None => merged = Some(shard),
            Some(merged) => merged.merge(path, shard)?,
        }
    }
    let Some(merged) = merged else { return Err(CliError::new("FILE: pass the output of every shard.")) };
    let missing = (1..=merged.of).find(|number| numbers.iter().filter(|known| *known == number).count() != 1);
    if let Some(number) = missing {
        let of = merged.of;
        return Err(CliError::new(format!(
            "FILE: shard {number}/{of} is missing or repeated; pass the output of each shard exactly once."
        )));
    }
    print_json(&summary_json(&merged.measured))?;
    Ok(Status::Success)
}

fn read(path: &Path) -> Result<(&Path, String), CliError> {
    let text = std::fs::read_to_string(path).map_err(|error| CliError::io(path, &error))?;
    Ok((path, text))
}

/// Merges the CSV rows of all shards in seed order.
fn merge_rows(texts: &[(&Path, String)]) -> Result<String, CliError> {
    let mut header = None;
    let mut rows: Vec<(u64, &str)> = Vec::new();
    for (path, text) in texts {
        let mut lines = text.lines();
        let own = lines.next();
        if *header.get_or_insert(own) != own {
            return Err(different_sweep(path));
        }
        for (index, line) in lines.enumerate() {
            let seed = line.split(',').next().and_then(|seed| seed.parse().ok());
            let seed = seed.ok_or_else(|| {
                let index = index + 2;
                CliError::new(format!(
                    "{}:{index}: this row does not start with a seed; pass the output of `sweep --csv`.",
                    path.display()
                ))
            })?;
            rows.push((seed, line));
        }
    }
    rows.sort_unstable();
    let header = header.flatten().unwrap_or_default();
    let lines: Vec<&str> = std::iter::once(header).chain(rows.into_iter().map(|(_, line)| line)).collect();
    Ok(lines.join("\n") + "\n")
}

/// The parsed output of one shard.
struct ShardOutput {
    number: u64,
    of: u64,
    seeds: String,
    measured: Measured,
}

impl ShardOutput {
    fn read(path: &Path, text: &str) -> Result<Self, CliError> {
        let value: Value = serde_json::from_str(text).map_err(|error| {
            let (line, column) = (error.line(), error.column());
            CliError::new(format!(
                "{}:{line}:{column}: invalid JSON; expected the output of `sweep --shard`.",
                path.display()
            ))
        })?;
        Self::from_json(&value).ok_or_else(|| {
            CliError::new(format!(
                "{}: not a valid shard file; expected the output of `sweep --shard`.",
                path.display()
            ))
        })
    }

    fn from_json(value: &Value) -> Option<Self> {
        let shard = value.get("shard")?;
        let pool = |(name, values): (&String, &Value)| {
            let values: Option<Vec<f64>> = values.as_array()?.iter().map(Value::as_f64).collect();
            let undefined = value["undefined"][name].as_u64()?;
            Some((name.clone(), Pool { values: values?, undefined }))
        };
        let pools: Option<Vec<_>> = shard["values"].as_object()?.iter().map(pool).collect();
        let at_most = shard.get("at_most");
        let bound = at_most.map(|bound| Some((bound["metric"].as_str()?.to_owned(), bound["value"].as_f64()?)));
        let at_or_below = at_most.map_or(Some(0), |bound| bound["runs"].as_u64())?;
        let at_most = match bound {
            Some(bound) => Some(bound?),
            None => None,
        };
        Some(Self {
            number: shard["number"].as_u64()?,
            of: shard["of"].as_u64()?,
            seeds: shard["seeds"].as_str()?.to_owned(),
            measured: Measured { sweep: Sweep { runs: value["runs"].as_u64()?, pools: pools? }, at_most, at_or_below },
        })
    }

    /// Adds another shard of the same sweep.
    fn merge(&mut self, path: &Path, other: Self) -> Result<(), CliError> {
        let names = |part: &Self| part.measured.sweep.pools.iter().map(|(name, _)| name.clone()).collect::<Vec<_>>();
        let same = (self.of, &self.seeds, &self.measured.at_most) == (other.of, &other.seeds, &other.measured.at_most);
        if !same || names(self) != names(&other) {
            return Err(different_sweep(path));
        }
        self.measured.at_or_below += other.measured.at_or_below;
        self.measured.sweep.runs += other.measured.sweep.runs;
        for ((_, pool), (_, more)) in self.measured.sweep.pools.iter_mut().zip(other.measured.sweep.pools) {
            pool.undefined += more.undefined;
            pool.values.extend(more.values);
        }
        Ok(())
    }
}

fn different_sweep(path: &Path) -> CliError {
    let path = path.display();
    CliError::new(format!("{path}: from a different sweep than the first file; pass shards of one sweep only."))
}
