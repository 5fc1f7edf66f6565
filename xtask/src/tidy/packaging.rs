//! Checks that each crate can be packaged: its path dependencies have versions, and its included files are inside it.

use super::{Violation, check_each_line, lexer, numbered};

/// Macros that include a file.
const INCLUDES: [&str; 3] = ["include_str!(", "include_bytes!(", "include!("];

/// Reports path dependencies without a version, which resolve only in this checkout. Development dependencies are
/// exempt, because `cargo package` leaves those out.
pub(super) fn check_manifest(path: &str, text: &str) -> Vec<Violation> {
    let is_unversioned = |line: &str| line.contains("{ path = \"") && !line.contains("version = \"");
    let mut table = "";
    let message = "add a version to this path dependency; `cargo package` requires one";
    check_each_line(path, text, |line| {
        if line.starts_with('[') {
            table = line;
        }
        (table != "[dev-dependencies]" && is_unversioned(line)).then_some(message)
    })
}

/// Reports files included from outside the crate, which would be missing from its package.
pub(super) fn check_rust(path: &str, text: &str) -> Vec<Violation> {
    // Only `src/` is checked, since integration tests run from the checkout.
    let Some((_, below)) = path.rsplit_once("src/").filter(|(above, _)| above.is_empty() || above.ends_with('/'))
    else {
        return Vec::new();
    };
    if !INCLUDES.iter().any(|include| text.contains(include)) {
        return Vec::new();
    }
    let folders = 1 + below.matches('/').count();
    let views = lexer::classify(text);
    let mut violations = Vec::new();
    for ((number, code), (_, strings)) in numbered(&views.code).zip(numbered(&views.strings)) {
        let includes = INCLUDES.iter().any(|include| code.contains(include));
        let escapes_crate = |name: &str| name.matches("../").count() > folders;
        if includes && strings.split_whitespace().any(escapes_crate) {
            let message = "the included file is outside the crate and would not be packaged";
            violations.push(Violation::new(path, number, message));
        }
    }
    violations
}

#[cfg(test)]
mod tests {
    use super::super::tests::lines;
    use super::*;

    #[test]
    fn path_dependencies_need_a_version() {
        let text = "[dependencies]\na = { path = \"a\" }\nb = { path = \"b\", version = \"1\" }\nc = \"1\"\n[[bin]]\npath = \"x\"";
        assert_eq!(lines(&check_manifest("Cargo.toml", text)), [2]);
        let text = "[dev-dependencies]\na = { path = \"a\" }\n[build-dependencies]\na = { path = \"a\" }";
        assert_eq!(lines(&check_manifest("Cargo.toml", text)), [4]);
    }

    #[test]
    fn included_files_must_be_inside_the_crate() {
        let text = "const A: &str = include_str!(\"../a.css\");\nconst B: &str = include_str!(\"../../../b.css\");\n// include_str!(\"../../../c.css\")\n";
        assert_eq!(lines(&check_rust("crates/a/src/a.rs", text)), [2]);
        assert_eq!(lines(&check_rust("crates/a/src/b/a.rs", text)), [2]);
        assert_eq!(lines(&check_rust("crates/a/src/b/c/a.rs", text)), [0; 0]);
        assert_eq!(lines(&check_rust("crates/a/tests/a.rs", text)), [0; 0]);
        assert_eq!(lines(&check_rust("src/a.rs", text)), [2]);
    }
}
