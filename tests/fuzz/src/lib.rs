//! Fuzz targets for the readers of external input. `CONTRIBUTING.md` shows how to run them.
//!
//! Under cargo-fuzz, each binary writes its seeds into its corpus and starts libFuzzer. In an ordinary build, it checks
//! the files named on its command line, which reproduces a failure on stable Rust.

mod grading;
mod history;
mod lesson;
mod link;
mod run;
mod scenario;
mod sql;
mod workbook;

#[cfg(test)]
use consistory_testing as _;
use std::path::Path;
use std::{env, fs, io};

/// A reader to fuzz.
#[derive(Clone, Copy, Debug)]
pub struct Target {
    name: &'static str,
    /// Returns whether the reader accepts the input, and panics if it misbehaves.
    check: fn(&[u8]) -> bool,
    /// Returns valid inputs.
    seeds: fn() -> Vec<Vec<u8>>,
}

/// Scenarios and comparisons, in any spelling.
pub const SCENARIO: Target = Target { name: "scenario", check: scenario::check, seeds: scenario::seeds };
/// URLs and link payloads.
pub const LINK: Target = Target { name: "link", check: link::check, seeds: link::seeds };
/// Recorded histories, with the checkers that they reach.
pub const HISTORY: Target = Target { name: "history", check: history::check, seeds: history::seeds };
/// Lists of submissions.
pub const SPREADSHEET: Target = Target { name: "spreadsheet", check: grading::check, seeds: grading::seeds };
/// Lessons, challenges, their addresses and progress files.
pub const LESSON: Target = Target { name: "lesson", check: lesson::check, seeds: lesson::seeds };
/// Scripts of SQL, with their runs under both engines.
pub const SQL: Target = Target { name: "sql", check: sql::check, seeds: sql::seeds };
/// The parts of workbooks and archives.
pub const WORKBOOK: Target = Target { name: "workbook", check: workbook::check, seeds: workbook::seeds };

impl Target {
    /// Passes an input to the reader, and returns whether it was accepted. Panics if the reader misbehaves.
    pub fn check(self, input: &[u8]) -> bool {
        consistory_protocols::install();
        (self.check)(input)
    }

    /// Writes the seeds into the directory that cargo-fuzz uses as this target's corpus.
    pub fn write_seeds(self) -> io::Result<()> {
        consistory_protocols::install();
        let corpus = Path::new(env!("CARGO_MANIFEST_DIR")).join("corpus").join(self.name);
        fs::create_dir_all(&corpus)?;
        let mut seeds = (self.seeds)().into_iter().enumerate();
        seeds.try_for_each(|(index, seed)| fs::write(corpus.join(format!("seed-{index}")), seed))
    }

    /// Checks the files named on the command line.
    pub fn check_files(self) -> io::Result<()> {
        for path in env::args_os().skip(1) {
            let outcome = if self.check(&fs::read(&path)?) { "accepted" } else { "refused" };
            println!("{}: {outcome}", path.display());
        }
        Ok(())
    }
}

/// Defines the entry point of a [`Target`]'s binary.
#[macro_export]
macro_rules! entry_point {
    ($target:path) => {
        #[cfg(fuzzing)]
        libfuzzer_sys::fuzz_target!(init: $target.write_seeds().expect("the corpus is writable"), |input: &[u8]| {
            $target.check(input);
        });

        #[cfg(not(fuzzing))]
        fn main() -> std::io::Result<()> {
            $target.check_files()
        }
    };
}

#[cfg(test)]
mod tests {
    use super::{HISTORY, LESSON, LINK, SCENARIO, SPREADSHEET, SQL, WORKBOOK};

    #[test]
    fn each_target_accepts_its_seeds_and_refuses_noise() {
        for target in [SCENARIO, LINK, HISTORY, SPREADSHEET, LESSON, SQL, WORKBOOK] {
            let seeds = (target.seeds)();
            assert!(!seeds.is_empty(), "{}", target.name);
            for seed in seeds {
                assert!(target.check(&seed), "{}: {}", target.name, String::from_utf8_lossy(&seed));
            }
            assert!(!target.check(b"\x01\x00\xff"), "{}", target.name);
        }
    }
}
