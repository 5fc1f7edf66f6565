//! Rules for Rust source files.

use super::{Violation, check_each_line, lexer};

const LINES_MAX: usize = 500;
/// The folders whose crates compile the same source for native and wasm targets.
const PORTABLE_CRATES: [&str; 3] = ["protocols", "simulator", "tools/lab"];

struct Forbidden {
    code: &'static str,
    instead: &'static str,
}

const FORBIDDEN: [Forbidden; 7] = [
    Forbidden { code: "#[allow(", instead: "use #[expect(…, reason = \"…\")]" },
    Forbidden { code: "#![allow(", instead: "use #![expect(…, reason = \"…\")]" },
    Forbidden { code: "todo!", instead: "implement it" },
    Forbidden { code: "unimplemented!", instead: "implement it" },
    Forbidden { code: "dbg!", instead: "remove it" },
    Forbidden { code: "unsafe ", instead: "use safe code" },
    Forbidden { code: "style=", instead: "use ~style, since a strict content security policy forbids the attribute" },
];

const SLEEPS: [&str; 2] = ["thread::sleep", "time::sleep"];

pub(super) fn check(path: &str, text: &str) -> Vec<Violation> {
    let code = lexer::classify(text).code;
    let mut violations = Vec::new();
    let lines = text.lines().count();
    if lines > LINES_MAX {
        let message = format!("{lines} lines; the maximum is {LINES_MAX}: split the file by responsibility");
        violations.push(Violation::new(path, 0, message));
    }
    if !text.starts_with("//!") {
        violations.push(Violation::new(path, 1, "start the file with a `//!` comment that describes it"));
    }
    violations.extend(check_each_line(path, &code, |line| {
        let found = FORBIDDEN.iter().filter(|forbidden| has_word(line, forbidden.code));
        found.map(|forbidden| format!("{}: {}", forbidden.code, forbidden.instead))
    }));
    violations.extend(check_sleeps(path, &code));
    violations.extend(check_target_cfgs(path, &code));
    violations.extend(check_hashed_lists(path, &code));
    violations
}

/// Reports a list of `usize` in a type that derives `Hash`. Such a list is hashed as raw bytes, so its hash in a browser
/// differs from its native hash. The wrapper `Unhashed` leaves a field out of the hash.
fn check_hashed_lists(path: &str, code: &str) -> Vec<Violation> {
    let message = "the hash of a list of `usize` depends on the target: use integers of a fixed size";
    let mut is_in_hashed_type = false;
    check_each_line(path, code, |line| {
        is_in_hashed_type |= line.starts_with("#[derive(") && has_word(line, "Hash");
        let has_list = ["Vec<usize>", "VecDeque<usize>", "[usize"].iter().any(|list| line.contains(list));
        let violation = (is_in_hashed_type && has_list && !line.contains("Unhashed<")).then_some(message);
        // A definition ends with a closing brace, or with the semicolon of a tuple struct.
        is_in_hashed_type &= line != "}" && !line.ends_with(';');
        violation
    })
}

/// Reports sleeps in tests, which waste time on a fast machine and are flaky on a slow one.
fn check_sleeps(path: &str, code: &str) -> Vec<Violation> {
    let message = "a sleep in a test: wait for a state, or step virtual time";
    let mut is_test = path.starts_with("tests/") || path.contains("/tests/") || path.ends_with("tests.rs");
    check_each_line(path, code, |line| {
        // By convention, tests come last in a file.
        is_test |= line.contains("#[cfg(test)]");
        (is_test && SLEEPS.iter().any(|sleep| line.contains(sleep))).then_some(message)
    })
}

fn check_target_cfgs(path: &str, code: &str) -> Vec<Violation> {
    let is_portable = PORTABLE_CRATES.iter().any(|name| path.starts_with(&format!("crates/{name}/")));
    if !is_portable || !path.contains("/src/") {
        return Vec::new();
    }
    let message = "target-specific code in a portable crate: pass the difference as an argument";
    let is_specific = |line: &str| line.contains("target_arch") || line.contains("target_family");
    check_each_line(path, code, |line| is_specific(line).then_some(message))
}

/// Returns whether `line` contains `word` other than as the end of a longer name. Yew's `~style` is such a name.
fn has_word(line: &str, word: &str) -> bool {
    line.match_indices(word).any(|(position, _)| {
        let before = line[..position].chars().next_back();
        !before.is_some_and(|ch| ch.is_alphanumeric() || ch == '_' || ch == '~')
    })
}

#[cfg(test)]
mod tests {
    use super::super::tests::lines;
    use super::*;

    fn check_lines(path: &str, text: &str, expect: &[usize]) {
        assert_eq!(lines(&check(path, text)), expect, "{path}: {text}");
    }

    #[test]
    fn a_file_has_at_most_500_lines() {
        check_lines("a.rs", &format!("//! A.\n{}", "\n".repeat(499)), &[]);
        check_lines("a.rs", &format!("//! A.\n{}", "\n".repeat(500)), &[0]);
    }

    #[test]
    fn a_file_starts_with_a_module_comment() {
        check_lines("a.rs", "//! A.\nuse b;", &[]);
        check_lines("a.rs", "use b;\n//! A.", &[1]);
        check_lines("a.rs", "", &[1]);
    }

    #[test]
    fn forbidden_patterns_are_reported_only_in_code() {
        check_lines("a.rs", "//! A.\n#[allow(dead_code)]\n#![allow(dead_code)]", &[2, 3]);
        check_lines("a.rs", "//! A.\na();\ntodo!();\nunimplemented!()\nlet b = dbg!(c);", &[3, 4, 5]);
        check_lines("a.rs", "//! No todo!\n// nor #[allow(x)]\nlet a = \"dbg!\"; my_todo!();", &[]);
        check_lines("a.rs", "//! A.\n#[expect(dead_code, reason = \"#[allow(x)]\")]", &[]);
    }

    #[test]
    fn a_hashed_type_has_no_list_of_usize() {
        let lines = [
            "//! A.",
            "#[derive(Hash)]",
            "struct A {",
            "    list: Vec<usize>,",
            "    ignored: Unhashed<Vec<usize>>,",
            "}",
            "struct B(Vec<usize>);",
            "#[derive(Hash)]",
            "struct C([usize; 2]);",
            "struct D(Vec<usize>);",
        ];
        check_lines("a.rs", &lines.join("\n"), &[4, 9]);
    }

    #[test]
    fn an_inline_style_must_be_set_as_a_property() {
        check_lines("a.rs", "//! A.\n<p style={a} />\n<p ~style={a} />", &[2]);
    }

    #[test]
    fn unsafe_code_is_found() {
        check_lines("a.rs", "//! A.\nlet b = unsafe { c() };\nlet not_unsafe = 1;", &[2]);
    }

    #[test]
    fn tests_do_not_sleep() {
        let sleep = "//! A.\nstd::thread::sleep(second);";
        check_lines("crates/a/tests/b.rs", sleep, &[2]);
        check_lines("tests/browser/src/lib.rs", sleep, &[2]);
        check_lines("crates/a/src/b_tests.rs", sleep, &[2]);
        check_lines("crates/a/src/b.rs", sleep, &[]);
        check_lines("a.rs", "//! A.\nthread::sleep(a);\n#[cfg(test)]\nmod tests {\ntokio::time::sleep(a);", &[5]);
    }

    #[test]
    fn portable_crates_have_no_target_cfgs() {
        let text = "//! A.\n#[cfg(target_arch = \"wasm32\")]\nif cfg!(not(target_family = \"wasm\")) {}";
        check_lines("crates/simulator/kernel/src/a.rs", text, &[2, 3]);
        check_lines("crates/simulator/kernel/tests/wasm.rs", text, &[]);
        check_lines("src/main.rs", text, &[]);
    }
}
