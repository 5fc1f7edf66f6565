//! Typesets the formulas of a document as `MathML`. Parsing leaves them as TeX, so that the page can load this on demand.

use consistory_scene::Text;
use consistory_session::words::args::{count, plain};
use math_core::{LatexToMathML, MathDisplay};

/// The markup around a formula that has not been typeset. The text between them has its dollar signs.
const OPENING: &str = "<code class=\"math\">";
const CLOSING: &str = "</code>";
/// The maximum number of commands, groups and scripts in a formula. Each can take the parser one level deeper.
const PARTS_MAX: usize = 100;
/// The elements and attributes that are kept. The converter does not escape all of its input, and writes styles, ids and
/// links too.
const ELEMENTS: &str = "math mi mn mo mtext mspace mrow mfrac msqrt mroot msub msup msubsup munder mover munderover \
                        mmultiscripts mprescripts mtable mtr mtd mpadded mphantom mstyle menclose";
const ATTRIBUTES: &str = "display displaystyle scriptlevel mathvariant form stretchy symmetric largeop movablelimits \
                          lspace rspace minsize maxsize accent accentunder linethickness width height depth notation";

/// Returns the markup of a formula between these dollar signs.
pub(crate) fn placeholder(formula: &str, dollars: &str) -> String {
    [OPENING, dollars, &html_escape::encode_text(formula), dollars, CLOSING].concat()
}

/// Returns the markup of a document or a handout with its formulas typeset. One with an error stays as it was written.
pub fn typeset(markup: &str) -> String {
    let mut pieces = markup.split(OPENING);
    let mut output = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let (source, rest) = piece.split_once(CLOSING).unwrap_or((piece, ""));
        let (display, dollars) =
            if source.starts_with("$$") { (MathDisplay::Block, "$$") } else { (MathDisplay::Inline, "$") };
        let formula = source.strip_prefix(dollars).and_then(|inner| inner.strip_suffix(dollars)).unwrap_or(source);
        match convert(&html_escape::decode_html_entities(formula), display) {
            Ok(converted) => output.extend([&converted, rest]),
            Err(_) => output.extend([OPENING, piece]),
        }
    }
    output
}

/// Returns what is wrong with a formula, if anything.
pub(crate) fn check(formula: &str) -> Option<Text> {
    convert(formula, MathDisplay::Block).err()
}

fn convert(formula: &str, display: MathDisplay) -> Result<String, Text> {
    if formula.matches(['\\', '{', '^', '_']).count() > PARTS_MAX {
        return Err(Text::key("course.problem.long-formula").with("max", count(PARTS_MAX)));
    }
    let converted = LatexToMathML::default().convert_with_local_state(formula, display).map_err(|error| {
        let rest = formula.get(error.0.start..).filter(|rest| !rest.trim().is_empty()).unwrap_or(formula);
        Text::key("course.problem.formula").with("text", plain(format!("{rest:.30}")))
    })?;
    let safe = |piece: &str| {
        let tagged = piece.split_once('>').and_then(|(tag, text)| Some(safe_tag(tag)? + text));
        tagged.unwrap_or_else(|| format!("&lt;{piece}"))
    };
    Ok(converted.mathml.split('<').skip(1).map(safe).collect())
}

/// Rebuilds a tag from what is allowed. Returns `None` if its element is not.
fn safe_tag(tag: &str) -> Option<String> {
    let is_in = |list: &str, name: &str| list.split(' ').any(|known| known == name);
    let mut parts = tag.trim_end_matches('/').split(' ');
    let name = parts.next().filter(|name| is_in(ELEMENTS, name.strip_prefix('/').unwrap_or(name)))?;
    let attributes = parts.filter(|part| {
        let pair = part.strip_suffix('"').and_then(|part| part.split_once("=\""));
        pair.is_some_and(|(name, value)| is_in(ATTRIBUTES, name) && !value.contains('"'))
    });
    Some(format!(
        "<{}{}>",
        [name].into_iter().chain(attributes).collect::<Vec<_>>().join(" "),
        if tag.ends_with('/') { "/" } else { "" }
    ))
}
