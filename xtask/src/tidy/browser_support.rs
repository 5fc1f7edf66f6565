//! Checks that style sheets avoid features missing from the oldest supported browsers: Chrome 111, Firefox 115 and
//! Safari 16.4.
//!
//! Browsers silently ignore unsupported rules. Only features whose absence would harm the page are listed. A
//! top-level `@supports` block is written for newer browsers only, so it may use them.

use super::colours::without_comments;
use super::{Violation, check_each_line};

const FOLDER: &str = "styles/";
const UNSUPPORTED: [(&str, &str); 7] = [
    (":has(", "Firefox 115"),
    (":popover-open", "all three"),
    ("light-dark(", "all three"),
    ("subgrid", "Chrome 111"),
    ("1lh", "Firefox 115"),
    ("@scope", "all three"),
    // CSS nesting. Lazily loaded styles are not transpiled as the initial ones are.
    ("&", "all three"),
];

pub(super) fn check(path: &str, text: &str) -> Vec<Violation> {
    if !path.starts_with(FOLDER) {
        return Vec::new();
    }
    let mut is_guarded = false;
    check_each_line(path, &without_comments(text), |line| {
        is_guarded = line.starts_with("@supports (") || is_guarded && !line.starts_with('}');
        let found = UNSUPPORTED.iter().filter(move |(feature, _)| !is_guarded && line.contains(feature));
        found.map(|(feature, browsers)| format!("{feature} is missing from the oldest supported browsers: {browsers}"))
    })
}

#[cfg(test)]
mod tests {
    use super::super::tests::lines;
    use super::*;

    #[test]
    fn reports_unsupported_css_features() {
        let text = "a:has(b) { top: 0 }\n/* :has(c) */\nd { height: 1lh }\ne { &:hover { top: 0 } }";
        assert_eq!(lines(&check("styles/a.css", text)), [1, 3, 4]);
        assert_eq!(lines(&check("src/a.rs", text)), [0; 0]);
    }

    #[test]
    fn a_feature_query_guards_only_its_own_block() {
        let text = "@supports (top: 1lh) {\n  a:has(b) {\n    top: 0;\n  }\n}\nc:has(d) { top: 0 }";
        assert_eq!(lines(&check("styles/a.css", text)), [6]);
    }
}
