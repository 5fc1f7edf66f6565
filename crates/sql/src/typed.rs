//! Prepares pasted text for the tokenizer.

use crate::errors::{Engine, Result, about};
use crate::names::Label;
use consistory_scene::Text;
use consistory_session::SessionError;

/// The ends of the prompts of `psql`.
const PROMPT_ENDS: [&str; 6] = ["=#", "=>", "=*#", "=*>", "=!#", "=!>"];

/// Undoes what editors, input methods and phones do to SQL, writes every line comment with `--`, and empties the lines
/// of Markdown's code fences. Refuses the layouts that cannot be read.
pub(crate) fn standard(typed: &str, engine: Engine) -> Result<String> {
    /// The distance from ASCII to the full-width forms in Unicode.
    const FULL_WIDTH: u32 = 0xFEE0;
    let ascii = |character| match character {
        '‘' | '’' => '\'',
        '“' | '”' => '"',
        '−' => '-',
        '\r' | '\u{2028}' | '\u{2029}' => '\n',
        '！'..='～' => char::from_u32(u32::from(character) - FULL_WIDTH).unwrap_or(character),
        _ => character,
    };
    let text: String = typed.replace("\r\n", "\n").replace(['\u{FEFF}', '\u{200B}'], "").chars().map(ascii).collect();
    let mut standard = String::new();
    let mut is_in_comment = false;
    for (number, line) in (1..).zip(text.lines()) {
        // A comment may quote a server's output.
        if !is_in_comment {
            check_layout(line.trim()).map_err(|error| error.at(number, 1))?;
        }
        let opening = line.rfind("/*");
        let closing = line.rfind("*/");
        is_in_comment = if opening == closing { is_in_comment } else { opening > closing };
        if !line.trim_start().starts_with("```") {
            standard.push_str(&with_standard_comment(line, engine));
        }
        standard.push('\n');
    }
    Ok(standard)
}

fn check_layout(line: &str) -> Result<()> {
    if line.len() > 1 && line.starts_with('|') && line.ends_with('|') {
        return Err(SessionError::new(Text::key("sql.side_by_side")));
    }
    let first = line.split_whitespace().next().unwrap_or_default();
    let is_psql = first.starts_with(char::is_alphanumeric) && PROMPT_ENDS.iter().any(|end| first.ends_with(end));
    if is_psql || first == "mysql>" || line.starts_with("MariaDB [") {
        return Err(about("sql.client_prompt", first));
    }
    Ok(())
}

fn with_standard_comment(line: &str, engine: Engine) -> String {
    // A dash before a session's name was typed as `--`. Elsewhere that would turn a subtraction into a comment.
    if let Some((code, rest)) = line.split_once(['–', '—'])
        && Label::read(rest).is_some()
    {
        return format!("{code}--{rest}");
    }
    let Some((code, rest)) = line.split_once('#') else { return line.to_owned() };
    let is_between_statements = code.trim().is_empty() || code.trim_end().ends_with(';');
    let is_quoted = code.matches(['\'', '"', '`']).count() % 2 == 1;
    let is_in_name = !is_between_statements && Label::read(line).is_some() && Label::read(code).is_none();
    // Within a statement of `PostgreSQL`, it is an operator.
    let is_comment = is_between_statements || (engine == Engine::MySql && !is_quoted && !is_in_name);
    if is_comment && !code.contains("--") { format!("{code}--{rest}") } else { line.to_owned() }
}
