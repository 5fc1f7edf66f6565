//! Runs external programs. Their diagnostics stay visible, and an error includes the command line to rerun.

use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use anyhow::{Context, Result, bail, ensure};

use crate::repository;

/// The variable that configures jemalloc, the allocator of rustc and Clippy.
const ALLOCATOR_OPTIONS: &str = "MALLOC_CONF";

/// Returns a `cargo` command with these arguments that runs in the workspace root.
pub(crate) fn cargo<S: AsRef<OsStr>>(arguments: impl IntoIterator<Item = S>) -> Command {
    let mut command = Command::new("cargo");
    command.args(arguments).current_dir(repository::root());
    if cfg!(target_os = "linux") && std::env::var_os(ALLOCATOR_OPTIONS).is_none() {
        // Huge pages make the compiler faster, above all in a virtual machine. Many systems provide them only on request.
        command.env(ALLOCATOR_OPTIONS, "thp:always,metadata_thp:always");
    }
    command
}

/// Compiles the binary `xtask-release` if necessary, and runs one of its tasks.
pub(crate) fn release_task<'a>(arguments: impl IntoIterator<Item = &'a str>) -> Result<()> {
    run(cargo(["run", "--package=xtask", "--features=release", "--bin=xtask-release", "--"]).args(arguments))
}

/// Runs the command with inherited output. Fails if it exits unsuccessfully.
pub(crate) fn run(command: &mut Command) -> Result<()> {
    let status = command.stdin(Stdio::null()).status().with_context(|| spawn_error(command))?;
    ensure!(status.success(), "`{}` failed with {status}", describe(command));
    Ok(())
}

/// Runs the command and returns its standard output. Standard error is inherited.
pub(crate) fn capture(command: &mut Command) -> Result<String> {
    let output =
        command.stdin(Stdio::null()).stderr(Stdio::inherit()).output().with_context(|| spawn_error(command))?;
    if !output.status.success() {
        bail!("`{}` failed with {}", describe(command), output.status);
    }
    String::from_utf8(output.stdout).with_context(|| format!("`{}` printed invalid UTF-8", describe(command)))
}

/// Runs the command silently and returns its standard output, or `None` if it cannot start or exits unsuccessfully.
pub(crate) fn try_capture(command: &mut Command) -> Option<String> {
    let output: Output = command.stdin(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Searches `PATH` for a program, as a shell does.
pub(crate) fn find_on_path(program: &str) -> Option<PathBuf> {
    find_in(std::env::split_paths(&std::env::var_os("PATH")?), program)
}

/// Returns the program's file in the first of the folders that has one.
pub(crate) fn find_in(folders: impl IntoIterator<Item = PathBuf>, program: &str) -> Option<PathBuf> {
    let names = file_names(program, cfg!(windows));
    let mut files = folders.into_iter().flat_map(|folder| names.iter().map(move |name| folder.join(name)));
    files.find(|file| is_executable(file))
}

/// Returns the possible file names of a program. On Windows, npm and the programs it installs are `.cmd` scripts, which
/// can be started only with their extension.
fn file_names(program: &str, is_windows: bool) -> Vec<String> {
    let extensions: &[&str] = if is_windows { &[".exe", ".cmd"] } else { &[""] };
    extensions.iter().map(|extension| format!("{program}{extension}")).collect()
}

/// Formats the command as a shell command line, environment variables first.
pub(crate) fn describe(command: &Command) -> String {
    let mut words = Vec::new();
    for (name, value) in command.get_envs() {
        // `PATH` is omitted: it is long, and differs from the inherited value only by a prepended folder. The
        // allocator's options change no result.
        if let Some(value) = value.filter(|_| name != "PATH" && name != ALLOCATOR_OPTIONS) {
            words.push(format!("{}={}", name.display(), shell_quote(value)));
        }
    }
    words.push(shell_quote(command.get_program()));
    words.extend(command.get_args().map(shell_quote));
    words.join(" ")
}

fn shell_quote(word: &OsStr) -> String {
    let word = word.to_string_lossy();
    let is_safe = |ch: char| ch.is_ascii_alphanumeric() || "-_./=:,@+%".contains(ch);
    if !word.is_empty() && word.chars().all(is_safe) {
        return word.into_owned();
    }
    format!("'{}'", word.replace('\'', r"'\''"))
}

fn spawn_error(command: &Command) -> String {
    format!("could not start `{}`; is {} installed and on PATH?", describe(command), command.get_program().display())
}

#[cfg(unix)]
fn is_executable(file: &Path) -> bool {
    use std::os::unix::fs::PermissionsExt;
    file.metadata().is_ok_and(|metadata| metadata.is_file() && metadata.permissions().mode() & 0o111 != 0)
}

#[cfg(not(unix))]
fn is_executable(file: &Path) -> bool {
    file.is_file()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn describes_a_command_in_shell_syntax() {
        let mut command = Command::new("cargo");
        command.args(["test", "a b", "it's", ""]).env("CI", "true").env("PATH", "/long");
        assert_eq!(describe(&command), r"CI=true cargo test 'a b' 'it'\''s' ''");
    }

    #[test]
    fn a_failure_includes_the_command_line() {
        let mut command = cargo(["--no-such-option"]);
        let error = run(command.stderr(Stdio::null())).unwrap_err();
        assert!(error.to_string().starts_with("`cargo --no-such-option` failed with"), "{error}");
    }

    #[test]
    fn executable_names_depend_on_the_platform() {
        assert_eq!(file_names("npm", false), ["npm"]);
        assert_eq!(file_names("npm", true), ["npm.exe", "npm.cmd"]);
    }

    #[test]
    fn reports_a_missing_program() {
        let error = run(&mut Command::new("no-such-program-here")).unwrap_err();
        assert!(error.to_string().contains("installed and on PATH?"), "{error}");
        assert!(find_on_path("no-such-program-here").is_none());
        assert!(find_on_path("cargo").is_some());
    }
}
