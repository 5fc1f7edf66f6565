//! The crate's `tokens.css` has the same colours as the web page's `styles/tokens.css`.

use consistory_session::export::svg::{Colours, Theme};

const EXCERPT: &str = include_str!("../../tokens.css");
const ORIGINAL: &str = include_str!("../../../../styles/tokens.css");

/// Iterates over the custom property declarations, without indentation or line endings.
fn declarations(sheet: &str) -> impl Iterator<Item = &str> {
    sheet.lines().map(str::trim).filter(|line| line.starts_with("--"))
}

/// Returns the declarations of `excerpt` that `original` does not have.
fn stale_declarations<'a>(excerpt: &'a str, original: &str) -> Vec<&'a str> {
    declarations(excerpt).filter(|line| !declarations(original).any(|other| other == *line)).collect()
}

#[test]
fn the_excerpt_matches_the_page() {
    let stale = stale_declarations(EXCERPT, ORIGINAL);
    assert!(
        stale.is_empty(),
        "replace these lines of crates/cli/tokens.css with their counterparts from styles/tokens.css:\n{}",
        stale.join("\n")
    );
    for theme in [Theme::Light, Theme::Dark] {
        let expected = Colours::from_style_sheet(ORIGINAL, theme).expect("styles/tokens.css declares every colour");
        assert_eq!(
            Colours::from_style_sheet(EXCERPT, theme),
            Some(expected),
            "copy the line of each colour that pictures use from styles/tokens.css to crates/cli/tokens.css"
        );
    }
}

#[test]
fn the_comparison_detects_changed_colours_and_ignores_line_endings() {
    let original = ":root {\n  --ink: #111;\n  --paper: #fff;\n}\n";
    let crlf = original.replace('\n', "\r\n");
    assert_eq!(stale_declarations(&crlf, original), [""; 0]);
    assert_eq!(stale_declarations(original, &crlf), [""; 0]);
    assert_eq!(stale_declarations(&crlf.replace("#111", "#222"), original), ["--ink: #222;"]);
}
