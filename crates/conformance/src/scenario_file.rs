//! A scenario's file: its script, the line `----`, and its golden transcript.

use std::io;
use std::path::{Path, PathBuf};

const SEPARATOR: &str = "----";
const BYTE_ORDER_MARK: char = '\u{FEFF}';

/// The parts of a file, with Unix line endings.
pub(crate) struct ScenarioFile {
    pub(crate) script: String,
    /// The golden transcript. It is empty if none has been recorded yet.
    pub(crate) transcript: String,
    line_ending: &'static str,
}

impl ScenarioFile {
    pub(crate) fn parse(text: &str) -> Self {
        let mut lines = text.trim_start_matches(BYTE_ORDER_MARK).lines();
        let script = lines.by_ref().take_while(|line| line.trim_end() != SEPARATOR);
        Self {
            script: script.flat_map(|line| [line, "\n"]).collect(),
            transcript: lines.flat_map(|line| [line, "\n"]).collect(),
            line_ending: if text.contains("\r\n") { "\r\n" } else { "\n" },
        }
    }

    /// Returns the file's text with its transcript replaced. The text keeps the file's original line endings.
    pub(crate) fn with_transcript(&self, transcript: &str) -> String {
        format!("{}{SEPARATOR}\n{transcript}", self.script).replace('\n', self.line_ending)
    }
}

/// Returns the scenario files of a folder, in the order in which they are bundled.
pub(crate) fn paths(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut paths = std::fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "scn"));
    paths.sort();
    Ok(paths)
}

#[cfg(test)]
mod tests {
    use super::ScenarioFile;

    #[test]
    fn a_file_saved_on_windows_has_the_same_parts_and_keeps_its_line_endings() {
        let file = ScenarioFile::parse("\u{FEFF}run 1s\r\n---- \r\nold\r\n");
        assert_eq!([&file.script, &file.transcript], ["run 1s\n", "old\n"]);
        assert_eq!(file.with_transcript("new\n"), "run 1s\r\n----\r\nnew\r\n");
    }

    #[test]
    fn the_separator_is_a_line_of_its_own() {
        let file = ScenarioFile::parse("# ----\nrun 1s");
        assert_eq!(file.with_transcript("new\n"), "# ----\nrun 1s\n----\nnew\n");
    }
}
