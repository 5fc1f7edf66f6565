//! Recognises the lines with which test runners separate their tests.

/// What a line says about the tests in its file.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Marker<'a> {
    /// A test with this name begins.
    Begin(&'a str),
    /// The current test has this title. The tester of MIT's 6.5840 prints the title after the nodes have started.
    Title(&'a str),
    /// The current test has ended.
    End,
}

pub(super) fn marker(line: &str) -> Option<Marker<'_>> {
    /// The prefixes of the lines that end a test, in the output of `go test` and of the tester of 6.5840.
    const END_PREFIXES: [&str; 6] = ["... Passed", "--- PASS", "--- FAIL", "ok  \t", "FAIL\t", "exit status "];
    if let Some(name) = go_test(line).or_else(|| cargo_test(line)).or_else(|| pytest(line)) {
        return Some(Marker::Begin(name));
    }
    // A title looks like `Test (3A): initial election ...`.
    if line.starts_with("Test") {
        return line.strip_suffix("...").map(|title| Marker::Title(title.trim_end()));
    }
    END_PREFIXES.iter().any(|prefix| line.starts_with(prefix)).then_some(Marker::End)
}

/// Returns the name in `=== RUN NAME`.
fn go_test(line: &str) -> Option<&str> {
    line.strip_prefix("=== RUN").map(str::trim)
}

/// Returns the name in `test NAME ...`.
fn cargo_test(line: &str) -> Option<&str> {
    let (name, _) = line.strip_prefix("test ")?.split_once(" ...")?;
    (!name.contains(' ')).then_some(name)
}

/// Returns the name in a line that begins with `FILE.py::NAME`. If the line's first word contains a `{`, the line
/// is JSON that merely mentions a test, and the result is `None`.
fn pytest(line: &str) -> Option<&str> {
    let first_word = line.split(' ').next()?;
    let (_, name) = first_word.split_once(".py::")?;
    (!first_word.contains('{')).then_some(name)
}
