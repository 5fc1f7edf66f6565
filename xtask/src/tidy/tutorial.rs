//! Checks that the tutorial shows exactly the code of `examples/mutex`, which is compiled and tested.

use super::{Violation, WHOLE_FILE};

pub(super) const PATH: &str = "docs/tutorials/your-first-protocol.md";

/// The languages of the blocks that quote the example's files.
const QUOTED_LANGUAGES: [&str; 3] = ["rust", "yaml", "scenario"];
/// The file that the tutorial may omit. It tests the example's command line rather than the protocol, so the reader
/// need not write it.
const NOT_SHOWN: &str = "examples/mutex/tests/command.rs";

/// Compares the tutorial with the example's files, given as paths with their contents.
pub(super) fn check(tutorial: &str, files: &[(&str, String)]) -> Vec<Violation> {
    // Every second piece between the fences is a code block, whose first line names its language.
    let fenced = tutorial.split("```").skip(1).step_by(2).filter_map(|block| block.split_once('\n'));
    let blocks: Vec<&str> =
        fenced.filter(|(language, _)| QUOTED_LANGUAGES.contains(language)).map(|(_, code)| code).collect();
    let mut violations = Vec::new();
    let is_in_example = |block: &str| files.iter().any(|(_, text)| text.contains(block));
    let is_in_tutorial = |line: &str| blocks.iter().any(|block| block.contains(line));
    for block in blocks.iter().filter(|block| !is_in_example(block)) {
        let first = block.lines().next().unwrap_or_default();
        let message = format!("the block that starts with `{first}` is not in the example");
        violations.push(Violation::new(PATH, WHOLE_FILE, message));
    }
    for (path, text) in files.iter().filter(|(path, _)| super::extension(path) == "rs" && *path != NOT_SHOWN) {
        let omitted = super::numbered(text).find(|(_, line)| !is_in_tutorial(line));
        if let Some((number, _)) = omitted {
            violations.push(Violation::new(path, number, format!("add this line to {PATH}")));
        }
    }
    violations
}

#[cfg(test)]
mod tests {
    use super::super::tests::lines;
    use super::check;

    #[test]
    fn outdated_and_omitted_code_is_reported() {
        let reported_lines = |tutorial| lines(&check(tutorial, &[("lib.rs", "mod a;\n\nmod b;\n".to_owned())]));
        assert_eq!(reported_lines("```rust\nmod a;\n```\n```sh\nls\n```\n```rust\nmod b;\n```"), Vec::<usize>::new());
        // `mod c;` is not in the example, which is reported without a line (0). Line 3, `mod b;`, is not in the
        // tutorial.
        assert_eq!(reported_lines("```rust\nmod a;\n```\n```rust\nmod c;\n```"), [0, 3]);
    }
}
