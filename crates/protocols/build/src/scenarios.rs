//! Bundles the names and texts of a protocol's scenarios.

use crate::{Result, entries, output};
use std::fmt::Write;
use std::fs;
use std::path::Path;

/// The line that separates a scenario from its expected output, the transcript, which only tests read.
const TRANSCRIPT_SEPARATOR: &str = "----";

/// Writes the Rust expressions of `Spec::SCENARIO_FILES` and `Spec::SCENARIOS`, in file name order.
pub(crate) fn bundle(id: &str, protocol_folder: &Path) -> Result<()> {
    let folder = protocol_folder.join("scenarios");
    println!("cargo::rerun-if-changed={}", folder.display());
    let files = if folder.exists() { entries(&folder)? } else { Vec::new() };
    let mut file_items = String::new();
    let mut scenario_items = String::new();
    for file in files.iter().filter(|file| file.extension().is_some_and(|extension| extension == "scn")) {
        let stem = file.file_stem().unwrap_or_default().to_string_lossy();
        let bytes = fs::read(file).map_err(|error| format!("{}: {error}", file.display()))?;
        let text = String::from_utf8(bytes).map_err(|_| format!("{}: save the file as UTF-8", file.display()))?;
        writeln!(
            file_items,
            "    consistory_protocol_api::ScenarioFile {{ protocol: {id:?}, name: {:?} }},",
            without_number(&stem)
        )?;
        writeln!(scenario_items, "    {:?},", script(&text))?;
    }
    fs::write(output(id, "files")?, format!("&[\n{file_items}]\n"))?;
    fs::write(output(id, "scenarios")?, format!("&[\n{scenario_items}]\n"))?;
    Ok(())
}

/// Removes the prefix that only orders the files: `03-split-vote` becomes `split-vote`.
fn without_number(stem: &str) -> &str {
    match stem.split_once('-') {
        Some((number, name)) if number.bytes().all(|byte| byte.is_ascii_digit()) => name,
        _ => stem,
    }
}

/// Returns a file's lines before the transcript, with Unix line endings.
fn script(file: &str) -> String {
    let byte_order_mark = '\u{FEFF}';
    let lines = file.trim_start_matches(byte_order_mark).lines();
    lines.take_while(|line| line.trim_end() != TRANSCRIPT_SEPARATOR).flat_map(|line| [line, "\n"]).collect()
}

#[cfg(test)]
mod tests {
    use super::{script, without_number};

    #[test]
    fn a_file_saved_on_windows_has_the_same_script() {
        assert_eq!(script("\u{FEFF}protocol a\r\nrun 1s\r\n----\r\nend\r\n"), "protocol a\nrun 1s\n");
    }

    #[test]
    fn only_a_number_is_removed_from_a_name() {
        assert_eq!(
            ["03-split-vote", "split-vote", "2pc-abort"].map(without_number),
            ["split-vote", "split-vote", "2pc-abort"]
        );
    }
}
