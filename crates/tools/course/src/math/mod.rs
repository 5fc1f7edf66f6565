//! Typesets the formulas of a document as `MathML`. Parsing a document only wraps their TeX in a placeholder.
//! Typesetting is a separate step, so that the web page can download the converter only when it is needed.

mod markup;

use consistory_scene::{Text, text};
use consistory_session::words::args::plain;
use math_core::{LatexError, LatexToMathML, MathDisplay};

/// The tag that starts a placeholder. A placeholder contains a formula's TeX, including its dollar signs.
const OPENING: &str = "<code class=\"math\">";
const CLOSING: &str = "</code>";
/// The maximum number of commands, groups, subscripts and superscripts in a formula. It limits the depth of the
/// parser's recursion.
const PARTS_MAX: usize = 100;
/// An error message quotes at most this many characters of TeX.
const QUOTED_CHARS_MAX: usize = 30;
/// The converter's error labels for valid TeX that it does not implement.
const UNSUPPORTED: [&str; 3] = ["unknown command", "unknown environment", "unknown color"];
/// The converter's error label for a command outside its environment.
const MISPLACED: &str = "cannot be used here";

/// Returns the markup of a formula that is not typeset yet. `dollars` is its delimiter, `$` or `$$`.
pub(crate) fn placeholder(formula: &str, dollars: &str) -> String {
    [OPENING, dollars, &html_escape::encode_text(formula), dollars, CLOSING].concat()
}

/// Returns whether `markup` contains the placeholder of a formula.
pub(crate) fn has_formula(markup: &str) -> bool {
    markup.contains(OPENING)
}

/// Returns the markup of a document or a handout with its formulas typeset. A formula with an error stays as it was
/// written.
pub fn typeset(markup: &str) -> String {
    let mut pieces = markup.split(OPENING);
    let mut output = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let (source, rest) = piece.split_once(CLOSING).unwrap_or((piece, ""));
        let (display, dollars) =
            if source.starts_with("$$") { (MathDisplay::Block, "$$") } else { (MathDisplay::Inline, "$") };
        let formula = source.strip_prefix(dollars).and_then(|inner| inner.strip_suffix(dollars)).unwrap_or(source);
        match convert(&html_escape::decode_html_entities(formula), display) {
            Ok(converted) => output.extend([&converted.markup, rest]),
            Err(_) => output.extend([OPENING, piece]),
        }
    }
    output
}

/// Returns a message for the author if a formula cannot be typeset, or if part of it would be lost.
pub(crate) fn check(formula: &str) -> Option<Text> {
    match convert(formula, MathDisplay::Block) {
        Err(problem) => Some(problem),
        // The conversion is incomplete if it has dropped a style, such as a colour.
        Ok(converted) if !converted.is_complete => Some(Text::key("course.problem.formula-style")),
        Ok(_) => ignored_part(formula),
    }
}

fn convert(formula: &str, display: MathDisplay) -> Result<markup::Rewritten, Text> {
    if formula.matches(['\\', '{', '^', '_']).count() > PARTS_MAX {
        return Err(text!("course.problem.long-formula", max = PARTS_MAX));
    }
    let converted = LatexToMathML::default().convert_with_local_state(formula, display);
    let converted = converted.map_err(|error| describe(&error, formula))?;
    // Each formula is converted separately, so a reference to a label in another formula cannot be resolved.
    if converted.warnings.has_undefined_references() {
        return Err(quoting("course.problem.formula-command", "\\eqref"));
    }
    markup::rewrite(&converted.mathml).ok_or_else(|| quoting("course.problem.formula", formula))
}

fn describe(error: &LatexError, formula: &str) -> Text {
    // The byte range of the error in the formula.
    let range = &error.0;
    let culprit = formula.get(range.clone()).unwrap_or(formula);
    if UNSUPPORTED.contains(&error.label()) {
        return quoting("course.problem.formula-command", culprit);
    }
    if error.label() == MISPLACED {
        return quoting("course.problem.formula-place", culprit);
    }
    let rest = formula.get(range.start..).filter(|rest| !rest.trim().is_empty());
    quoting("course.problem.formula", rest.unwrap_or(formula))
}

/// Reports the parts of a formula that the converter drops silently. One is a line break outside an environment. The
/// other is the text after a `%` on the last line. In TeX, `%` starts a comment, but the author probably meant a
/// percent sign.
fn ignored_part(formula: &str) -> Option<Text> {
    // A position is outside all environments if every `\begin` before it has its `\end`.
    let is_outside = |before: &str| before.matches("\\begin").count() == before.matches("\\end").count();
    if formula.match_indices("\\\\").any(|(offset, _)| is_outside(&formula[..offset])) {
        return Some(quoting("course.problem.formula-place", "\\\\"));
    }
    // Remove TeX's line breaks (`\\`) and escaped percent signs, so that any remaining `%` starts a comment.
    let last_line = formula.rsplit('\n').next()?.replace("\\\\", "").replace("\\%", "");
    last_line.contains('%').then(|| Text::key("course.problem.formula-percent"))
}

/// Returns the message with this key, which quotes the start of some TeX.
fn quoting(key: &'static str, tex: &str) -> Text {
    text!(key, text = plain(format!("{:.QUOTED_CHARS_MAX$}", tex.trim())))
}
