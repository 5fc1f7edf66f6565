//! A protocol under test, and the function that runs a check as a test.

use consistory_protocol_api::AnySpec;
use consistory_protocol_api::testing::WITHOUT_PROTOCOLS;
use consistory_session::add_protocol;
use consistory_session::export::svg::Colours;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::PathBuf;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

/// A protocol under test, with the information that the checks need besides its spec.
pub struct Suite {
    /// The protocol.
    pub spec: &'static AnySpec,
    /// The folder that contains `scenarios/`.
    pub folder: PathBuf,
    /// Pairs of a safety property and some reachability properties. A run that violates the safety property must have
    /// reached at least one of the reachability properties.
    pub implications: &'static [(&'static str, &'static [&'static str])],
    /// Where to write the diagrams that are checked.
    pub pictures: Option<Pictures>,
    /// Whether the additional requirements of [`Self::strict`] apply.
    pub(crate) is_strict: bool,
}

impl Suite {
    /// Makes the protocol known to sessions, and returns its suite.
    pub fn new(spec: &'static AnySpec, folder: PathBuf) -> Self {
        WITHOUT_PROTOCOLS.install();
        add_protocol(spec).unwrap_or_else(|error| panic!("{error}"));
        Self { spec, folder, implications: &[], pictures: None, is_strict: false }
    }

    /// Adds two requirements for each violation. The diagram must show two conflicting facts. The diagram and the
    /// narration must also agree with the run.
    #[must_use]
    pub fn strict(self) -> Self {
        Self { is_strict: true, ..self }
    }
}

/// A folder for SVG files, and their palette.
pub struct Pictures {
    folder: PathBuf,
    pub(crate) colours: Colours,
}

impl Pictures {
    /// Creates the destination of pictures. The folder must exist.
    pub fn new(folder: PathBuf, colours: Colours) -> Self {
        Self { folder, colours }
    }

    /// Writes a file. A `/` in its name, as in a scenario's id, becomes a dot.
    pub(crate) fn write(&self, name: &str, content: &str) {
        let file = self.folder.join(name.replace('/', "."));
        std::fs::write(&file, content).unwrap_or_else(|error| panic!("cannot write {}: {error}", file.display()));
    }
}

/// Runs a check on each suite, using all cores, and fails with all the defects that it returns.
#[track_caller]
pub fn run(suites: &[Suite], check: fn(&Suite) -> Vec<String>) {
    let (taken, report) = (AtomicUsize::new(0), Mutex::new(Vec::new()));
    let work = || {
        while let Some(suite) = suites.get(taken.fetch_add(1, Ordering::Relaxed)) {
            let defects = catch_unwind(AssertUnwindSafe(|| check(suite))).unwrap_or(vec!["panicked".to_owned()]);
            report.lock().unwrap().extend(defects.iter().map(|defect| format!("{}: {defect}", suite.spec.id)));
        }
    };
    let cores = thread::available_parallelism().map_or(1, usize::from);
    thread::scope(|scope| (0..cores).for_each(|_| _ = scope.spawn(work)));
    let report = report.into_inner().unwrap();
    assert!(report.is_empty(), "{}", report.join("\n"));
}
