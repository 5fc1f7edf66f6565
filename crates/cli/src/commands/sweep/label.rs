//! What a shard says about itself, and the check that some files are all the shards of one sweep.

use crate::arguments::Sweep as Arguments;
use crate::output::CliError;
use crate::seeds::{Seeds, Shard};
use consistory_kernel::Digest;
use consistory_session::{LiveRun, Session, Source};
use std::collections::{BTreeMap, BTreeSet};
use std::hash::Hash;

/// The number of missing shards that an error lists.
const LISTED_MAX: usize = 8;
/// Part of the hash in a sweep's name. It is not the package's version, so that shards of all releases merge.
const FORMAT: &str = "0.1.0";

/// Identifies a shard and its sweep.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Label {
    pub(super) shard: Shard,
    pub(super) seeds: Seeds,
    /// The [`sweep_name`]. The shards of earlier versions have none.
    pub(super) sweep: Option<String>,
}

impl Label {
    pub(super) fn runs(&self) -> u64 {
        self.shard.count(self.seeds)
    }

    fn describe_sweep(&self) -> String {
        let name = self.sweep.as_deref().unwrap_or("an unnamed sweep of an earlier version");
        format!("{name}, seeds {} in {} shards", self.seeds, self.shard.of)
    }
}

/// Names a sweep by its scenario or protocol and a hash of everything that determines its result.
///
/// `trial` is the scenario's run with its own seed. Its digest tells apart versions that simulate it differently.
pub(super) fn sweep_name(arguments: &Arguments, source: Source<'_>, trial: &LiveRun) -> String {
    let mut digest = Digest::default();
    match source {
        Source::Address(fragment) => fragment.hash(&mut digest),
        // The same file may have another name, line ending or indentation on each machine.
        Source::Text(text) => {
            for line in text.split(['\n', '\r']).map(str::trim) {
                if !line.is_empty() && !line.starts_with('#') {
                    line.split_whitespace().collect::<Vec<_>>().hash(&mut digest);
                }
            }
        }
    }
    // The last value of a name wins.
    let settings: BTreeMap<_, _> = arguments.scenario.settings.iter().cloned().collect();
    let mutants: BTreeSet<_> = arguments.scenario.mutants.iter().collect();
    let bound = arguments.at_most.as_ref().map(|(name, value)| (name, value.to_bits()));
    (settings, mutants, arguments.until, arguments.seeds, &arguments.metrics, bound).hash(&mut digest);
    (arguments.enforce_expectations, FORMAT, trial.timeline().tip().digest()).hash(&mut digest);
    for axis in &arguments.vary {
        axis.hash(&mut digest);
    }
    format!("{}@{:016x}", trial.scenario().unwrap_or(trial.protocol()), digest.value())
}

/// The shards that have been read so far.
#[derive(Default)]
pub(super) struct ShardSet {
    /// The first file's name and label.
    first: Option<(String, Label)>,
    /// The file of each shard number.
    files: BTreeMap<u64, String>,
}

impl ShardSet {
    /// Adds the shard in the file `name`, unless it is repeated or belongs to another sweep.
    pub(super) fn add(&mut self, name: &str, label: &Label) -> Result<(), CliError> {
        let (first_name, first) = self.first.get_or_insert_with(|| (name.to_owned(), label.clone()));
        if (&first.sweep, first.seeds, first.shard.of) != (&label.sweep, label.seeds, label.shard.of) {
            return Err(CliError::new(format!(
                "{name}: from a different sweep ({}) than {first_name} ({}); {SAME_SWEEP}",
                label.describe_sweep(),
                first.describe_sweep()
            )));
        }
        match self.files.insert(label.shard.number, name.to_owned()) {
            None => Ok(()),
            Some(other) => Err(CliError::new(format!(
                "{name}: shard {} is repeated, because {other} has it too; pass each shard exactly once.",
                label.shard
            ))),
        }
    }

    /// Returns whether there are shards, and they name their sweep.
    pub(super) fn is_named(&self) -> bool {
        self.first.as_ref().is_some_and(|(_, label)| label.sweep.is_some())
    }

    /// Fails if a shard that has seeds is missing.
    pub(super) fn require_all(&self) -> Result<(), CliError> {
        let Some((_, label)) = &self.first else {
            return Err(CliError::new("FILE: no file has any run; pass the output of every shard."));
        };
        let of = label.shard.of;
        let numbers = (1..=of.min(label.seeds.count())).filter(|number| !self.files.contains_key(number));
        let missing: Vec<String> = numbers.map(|number| Shard { number, of }.to_string()).collect();
        let subject = match missing.as_slice() {
            [] => return Ok(()),
            [one] => format!("shard {one} is"),
            few if few.len() <= LISTED_MAX => format!("shards {} are", few.join(", ")),
            many => format!("shards {} and {} more are", many[..LISTED_MAX].join(", "), many.len() - LISTED_MAX),
        };
        Err(CliError::new(format!(
            "FILE: {subject} missing; pass the output of every shard, and rerun any that failed."
        )))
    }
}

/// The remedy for shards of different sweeps.
pub(super) const SAME_SWEEP: &str =
    "run every shard with the same scenario, options and version of consistory, and pass shards of one sweep only.";
