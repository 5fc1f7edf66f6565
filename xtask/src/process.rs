//! Runs external programs. Their diagnostics stay visible, and an error includes the command line to rerun.

use std::ffi::OsStr;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Output, Stdio};

use anyhow::{Context, Result, ensure};
use serde_json::Value;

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
    check_status(command, status)
}

/// Like [`run`], but also passes each line of standard output to `read`.
pub(crate) fn run_and_read(command: &mut Command, mut read: impl FnMut(&str)) -> Result<()> {
    let mut child =
        command.stdin(Stdio::null()).stdout(Stdio::piped()).spawn().with_context(|| spawn_error(command))?;
    let output = BufReader::new(child.stdout.take().context("the output is not piped")?);
    for line in output.split(b'\n') {
        let line = line?;
        let line = String::from_utf8_lossy(&line);
        println!("{line}");
        read(&line);
    }
    check_status(command, child.wait()?)
}

fn check_status(command: &Command, status: ExitStatus) -> Result<()> {
    ensure!(status.success(), "`{}` failed with {status}", describe(command));
    Ok(())
}

/// Runs a cargo command, and returns the paths of the programs that it has built or found up to date.
pub(crate) fn build_programs(command: &mut Command) -> Result<Vec<PathBuf>> {
    let messages = capture(command.arg("--message-format=json-render-diagnostics"))?;
    Ok(messages.lines().filter_map(program_in).collect())
}

/// Returns the path of a program, if `line` is the JSON message with which cargo reports one.
fn program_in(line: &str) -> Option<PathBuf> {
    let message: Value = serde_json::from_str(line).ok()?;
    let is_program = message["reason"] == "compiler-artifact" && message["target"]["kind"][0] == "bin";
    if !is_program {
        return None;
    }
    message["executable"].as_str().map(PathBuf::from)
}

/// Runs the command and returns its standard output. Standard error is inherited.
pub(crate) fn capture(command: &mut Command) -> Result<String> {
    let output =
        command.stdin(Stdio::null()).stderr(Stdio::inherit()).output().with_context(|| spawn_error(command))?;
    check_status(command, output.status)?;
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
        if let Some(value) = value
            && name != "PATH"
            && name != ALLOCATOR_OPTIONS
        {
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
    fn a_failure_is_reported_after_the_output_has_been_read() {
        let mut lines = Vec::new();
        run_and_read(&mut cargo(["--version"]), |line| lines.push(line.to_owned())).unwrap();
        assert!(lines.len() == 1 && lines[0].starts_with("cargo 1."), "{lines:?}");
        assert!(run_and_read(cargo(["--no-such-option"]).stderr(Stdio::null()), |_| ()).is_err());
    }

    #[test]
    fn finds_programs_in_cargo_messages() {
        let line = |kind: &str| {
            format!(r#"{{"reason":"compiler-artifact","target":{{"kind":["{kind}"]}},"executable":"/t/page.wasm"}}"#)
        };
        assert_eq!(program_in(&line("bin")), Some("/t/page.wasm".into()));
        assert_eq!(program_in(&line("test")), None);
        assert_eq!(program_in(r#"{"reason":"build-finished","success":true}"#), None);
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
