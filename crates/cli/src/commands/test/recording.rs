//! Saves a recording of a test, so that the web page can replay what the tested executable did. The recording is saved
//! if the user asks for it with `--record`, or if the test has not passed.

use crate::output::CliError;
use consistory_programs::Trial;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};

/// The default folder for recordings. Maelstrom writes its results there, so its users already have it in `.gitignore`.
const STORE: &str = "store";

/// The result of trying to save a recording.
pub(super) enum Recording {
    Saved(PathBuf),
    /// The recording was not saved. The string tells the user why.
    Omitted(String),
}

impl Recording {
    /// Writes a trial's recording to the requested file, or else to a new file in [`STORE`].
    pub(super) fn save(trial: &Trial, requested: Option<&Path>) -> Result<Self, CliError> {
        let Some(text) = trial.recording() else {
            return Ok(Self::Omitted("It is too large for the page. Lower --time-limit or --rate.".to_owned()));
        };
        if let Some(path) = requested {
            fs::write(path, text).map_err(|error| CliError::io(path, &error))?;
            return Ok(Self::Saved(path.to_owned()));
        }
        Ok(match store(trial.options().workload().id(), &text) {
            Ok(path) => Self::Saved(path),
            Err(error) => Self::Omitted(format!("{STORE}: {error}. Name another file with --record.")),
        })
    }
}

/// Checks that a file can be written, and leaves it as it was.
pub(super) fn check_writable(path: &Path) -> Result<(), CliError> {
    // `drop` closes the file again.
    let result = match File::create_new(path).map(drop) {
        // The file did not exist before, so remove it again.
        Ok(()) => fs::remove_file(path),
        // The file probably exists. Opening it for appending does not change it.
        Err(_) => File::options().create(true).append(true).open(path).map(drop),
    };
    result.map_err(|error| CliError::io(path, &error))
}

/// Writes `store/WORKLOAD-N.jsonl` with the lowest N that is free, and returns its path.
fn store(workload: &str, text: &str) -> io::Result<PathBuf> {
    fs::create_dir_all(STORE)?;
    let mut number = 1_u64;
    loop {
        let path = Path::new(STORE).join(format!("{workload}-{number}.jsonl"));
        match File::create_new(&path) {
            Err(error) if error.kind() == ErrorKind::AlreadyExists => number += 1,
            Err(error) => return Err(error),
            Ok(mut file) => {
                file.write_all(text.as_bytes())?;
                return Ok(path);
            }
        }
    }
}
