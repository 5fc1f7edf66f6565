//! Finds the syntax of other Markdown tools, which a lesson would display as it was typed.

/// The delimiters of wiki links, templates, comments, attributes, citations, undefined and inline footnotes, highlighted
/// and deleted text, TeX outside of dollar signs, tables of contents, tabs, and admonitions that could not be read.
const DELIMITERS: [(&str, &str); 18] = [
    ("[[", "]]"),
    ("{%", "%}"),
    ("{{ ", " }}"),
    ("{{<", ">}}"),
    ("{/*", "*/}"),
    ("%%", ""),
    ("{:", "}"),
    ("[@", "]"),
    ("[^", "]"),
    ("^[", "]"),
    ("==", "=="),
    ("~~", "~~"),
    ("\\(", "\\)"),
    ("\\begin{", "}"),
    ("[TOC]", ""),
    ("=== \"", "\""),
    (":::", ""),
    ("[!", "]"),
];

/// Returns the first unsupported construct in a line whose code and formulas have been blanked.
pub(super) fn find(line: &str) -> Option<String> {
    DELIMITERS.into_iter().find_map(|(opening, closing)| {
        let (before, rest) = line.split_once(opening)?;
        let (inner, _) = rest.split_once(closing)?;
        // These are an escape, a comparison, an underlined heading and nested lists of values.
        let is_plain = before.ends_with('\\')
            || opening == closing && (inner.is_empty() || inner.trim() != inner)
            || opening == "[[" && inner.contains(']');
        (!is_plain).then(|| format!("{opening}{inner:.40}{closing}"))
    })
}
