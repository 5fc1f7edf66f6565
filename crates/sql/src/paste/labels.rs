//! Gives the names `T1`, `T2`, … to sessions that have labels of their own, such as `[alice]`, `2.mysql>` or `A_TX`.
//!
//! A label may be the prefix of a line, a heading above statements, or the title of a column. Each function rewrites
//! the lines in place, into a layout that the later stages understand.

use super::aligned::is_title_line;
use super::markdown::cell_lines;
use super::output::is_rule;
use super::prompts::Prompt;
use super::prose::{Hint, Switch, hint_after, names_in};
use super::rewrite::Numbered;
use super::shape::{
    after_mark, begins_transaction, ends_transaction, is_among, is_capitalised, is_statement, may_begin_statement,
};
use super::tables::{has_statement, is_remarks, session};
use crate::names::{Label, Mark};
use crate::script::SESSIONS_MAX;
use crate::typed::{folded, head};

/// The greatest number of words in a label.
const WORDS_MAX: usize = 4;
/// The greatest number of labels that are examined. This equals the limit on the statements of a script.
const LABELS_MAX: usize = 200;

/// The nouns of headings that number something other than sessions.
const NON_SESSION_NOUNS: &str =
    "step test case example scenario lab part query statement time t 步骤 实验 测试 案例 场景";
/// The least indentation of a second session that has no title.
const INDENT_MIN: usize = 16;

/// What precedes a statement on its line.
#[derive(PartialEq, Eq)]
struct Prefix {
    text: String,
    /// Whether the prefix is a client's prompt. For the prompt `shop=#`, `text` is only `shop`.
    is_prompt: bool,
}

impl Prefix {
    /// Returns the prefix of a line, if a statement follows it and it is not already a known name of a session.
    fn of(line: &str) -> Option<Self> {
        let line = line.trim_start();
        // Whether a text begins with a statement, possibly after a session's name such as `T1:`.
        let has_code = |text: &str| {
            let text = folded(text);
            let code = after_mark(text.trim()).unwrap_or(text.trim());
            is_statement(code) || (may_begin_statement(code) && code.contains(';'))
        };
        if let Some(prompt) = Prompt::read(line) {
            let is_unnamed = prompt.name.is_none() && has_code(prompt.input);
            return is_unnamed.then(|| Self { text: prompt.title.to_owned(), is_prompt: true });
        }
        // Comments, table rows and decorations have no prefix. Neither does a line that starts with its statement.
        if line.starts_with(['-', '#', '/', '|', '*', '=']) || may_begin_statement(line) || has_code(line) {
            return None;
        }
        // A prefix ends with one of these signs. Take the first sign that has a statement after it.
        let mut ends = head(line).match_indices(['>', ':', '：', '$', '#', ']']).map(|(at, sign)| at + sign.len());
        let text = &line[..ends.find(|end| has_code(&line[*end..]))?];
        let is_short = text.split_whitespace().count() <= WORDS_MAX;
        let has_markup_or_quote = text.contains(['`', '\'', '|', '<', '\t']);
        let has_mark = matches!(Label::read(&folded(text)), Some(Label::Bare(_)));
        (is_short && !has_markup_or_quote && !has_mark).then(|| Self { text: text.to_owned(), is_prompt: false })
    }

    /// Returns the session number in the prefix. The number may come from a session's name (`Session 2`), from the
    /// prefix's only digit (`2.mysql>`), or from a letter between A and D (`B_TX`). All three examples give 2.
    fn number(&self) -> Option<u8> {
        if let [(_, name)] = names_in(&self.text)[..]
            && let Mark::Session(number) = name.mark
        {
            return Some(number);
        }
        let words = || self.text.split(|next: char| !next.is_alphanumeric());
        // In prefixes such as `1:` or `[1] A:`, the digit is the number of a step and not of a session. We recognise
        // these prefixes by a word of one character and by a final colon or bracket.
        let has_lone_character = words().any(|word| word.len() == 1);
        let is_step = has_lone_character && self.text.ends_with([':', '：', ']']);
        if !is_step && let Some(digit) = only_digit(&self.text) {
            return Some(digit);
        }
        let letter = words().find(|word| matches!(*word, "A" | "B" | "C" | "D"))?;
        Some(letter.as_bytes()[0] - b'A' + 1)
    }

    /// If the line starts with this prefix, replaces the prefix with the name of `session`. Without a session, the
    /// prefix is removed, unless it is a client's prompt.
    fn replace(&self, line: &mut String, session: Option<u8>) {
        let Some(rest) = line.trim_start().strip_prefix(&self.text) else { return };
        let begins_statement = may_begin_statement(rest.trim_start());
        *line = match session {
            // The prompt `shop=#` becomes `T1=#`.
            Some(session) if self.is_prompt && rest.starts_with(|next: char| !next.is_alphanumeric()) => {
                format!("T{session}{rest}")
            }
            // Leave the line alone if the prompt has no session, or if the line has a longer prompt such as `shop2=#`.
            _ if self.is_prompt => return,
            // `[alice] BEGIN` becomes `T1> BEGIN`.
            Some(session) if begins_statement => format!("T{session}> {rest}"),
            // The prefix has no session, or the line begins no statement.
            _ => rest.to_owned(),
        };
    }
}

/// Rewrites the prefixes that tell sessions apart, and removes a generic prompt such as `>` or `SQL>`.
pub(super) fn name_prefixes(lines: &mut [Numbered]) {
    let mut prefixes: Vec<Prefix> = Vec::new();
    // For each line with a prefix, the index of that prefix.
    let mut uses: Vec<usize> = Vec::new();
    for prefix in lines.iter().filter_map(|line| Prefix::of(&line.text)).take(LABELS_MAX) {
        let position = prefixes.iter().position(|known| *known == prefix).unwrap_or(prefixes.len());
        if position == prefixes.len() {
            prefixes.push(prefix);
        }
        uses.push(position);
    }
    // There are two ways to give each prefix a session. The first uses the number in the prefix. The second numbers
    // the prefixes in order of appearance, and ignores any prefix that occurs only once.
    let by_number: Vec<Option<u8>> = prefixes.iter().map(Prefix::number).collect();
    let is_repeated = |position: usize| uses.iter().filter(|used| **used == position).count() > 1;
    let positions_with_sessions = (0..prefixes.len()).zip(1..);
    let by_appearance: Vec<Option<u8>> =
        positions_with_sessions.map(|(position, session)| is_repeated(position).then_some(session)).collect();
    // A *turn* is a stretch of consecutive statements of one session. Two turns show that the prefixes denote sessions.
    // Prompts need three turns. A prompt also changes when the user switches databases, but users rarely switch back.
    let turns_min = if prefixes.iter().any(|prefix| prefix.is_prompt) { 3 } else { 2 };
    let tells_apart = |sessions: &Vec<Option<u8>>| {
        let mut turns: Vec<u8> = uses.iter().filter_map(|position| sessions[*position]).collect();
        turns.dedup();
        turns.len() >= turns_min
    };
    let mut sessions = [by_number, by_appearance].into_iter().find(tells_apart);
    // Headings such as `Session 1` take precedence over the prefixes.
    if sessions.is_some() && has_titles(lines) {
        sessions = None;
    }
    for (position, prefix) in prefixes.iter().enumerate() {
        let session = sessions.as_ref().and_then(|sessions| sessions[position]);
        let is_only_prompt = prefixes.len() == 1 && prefix.text.ends_with(['>', '$', '#']);
        // A meaningless prefix is removed even though it names no session.
        // `Table:` is a label that `mysql` prints in the result of `SHOW CREATE TABLE`.
        let is_meaningless = is_only_prompt || prefix.text == ">" || prefix.text == "Table:";
        if session.is_some() || is_meaningless {
            for line in &mut *lines {
                prefix.replace(&mut line.text, session);
            }
        }
    }
}

/// Returns whether some line is only a session's name with a noun. `Session A` counts, but `A:` does not.
fn has_titles(lines: &[Numbered]) -> bool {
    lines
        .iter()
        .any(|line| matches!(Label::read(&folded(&line.text)), Some(Label::Bare(name)) if !name.style.noun.is_empty()))
}

/// If the line at `index` is a heading above a statement, returns the heading's label. The label is either a name
/// (`Alice` in `-- Alice:`) or a word with a digit (`conn 1` in `-- conn 1`).
fn heading_label(lines: &[Numbered], index: usize) -> Option<String> {
    let line = lines[index].text.trim();
    let label = line.trim_start_matches(['-', '#', ' ', '!']).split(':').next()?.trim();
    let is_name = line.ends_with(':') && is_capitalised(label) && label.chars().all(char::is_alphabetic);
    let is_numbered =
        line.starts_with(['-', '#']) && only_digit(label).is_some() && label.contains(char::is_alphabetic);
    let has_non_session_noun =
        label.split(|next: char| !next.is_alphabetic()).any(|word| is_among(word, NON_SESSION_NOUNS));
    let has_at_most_two_words = label.split(' ').count() <= 2;
    if !(is_name || is_numbered) || has_non_session_noun || !has_at_most_two_words {
        return None;
    }
    let next_line = lines.get(index + 1)?.text.trim();
    may_begin_statement(next_line).then(|| label.to_owned())
}

/// Rewrites headings such as `-- Alice:` to `-- Session 1`, if they evidently denote sessions. That is the case if a
/// heading recurs after another one, or if the headings differ only in a number and their transactions overlap.
pub(super) fn name_headings(lines: &mut [Numbered]) {
    let heading = |index: usize| Some((index, heading_label(lines, index)?));
    let headings: Vec<(usize, String)> = (0..lines.len()).filter_map(heading).take(LABELS_MAX).collect();
    // `turns` has the labels without consecutive repetitions, and `labels` has each label once.
    let mut turns: Vec<&String> = headings.iter().map(|(_, label)| label).collect();
    turns.dedup();
    let mut labels: Vec<&String> = Vec::new();
    for label in &turns {
        if !labels.contains(label) {
            labels.push(label);
        }
    }
    let [(first_line, _), .., (last_line, _)] = &headings[..] else { return };
    let [first_label, second_label, ..] = &labels[..] else { return };
    let differ_only_in_number = first_label.replace(char::is_numeric, "") == second_label.replace(char::is_numeric, "");
    // The transactions overlap if a `BEGIN` follows each heading, and there is no `COMMIT` or `ROLLBACK` between the
    // first heading and the last heading.
    let is_concurrent = differ_only_in_number
        && headings.iter().all(|(index, _)| begins_transaction(&lines[index + 1].text))
        && !lines[*first_line..*last_line].iter().any(|line| ends_transaction(&line.text));
    let has_names = || lines.iter().any(|line| !names_in(head(&line.text)).is_empty());
    let has_recurring_label = turns.len() > labels.len();
    if !(has_recurring_label || is_concurrent) || has_names() {
        return;
    }
    for (index, label) in &headings {
        let session = match only_digit(label) {
            Some(digit) if differ_only_in_number => usize::from(digit),
            // Otherwise the labels are numbered from 1, in order of appearance.
            _ => labels.iter().take_while(|earlier| **earlier != label).count() + 1,
        };
        lines[*index].text = format!("-- Session {session}");
    }
}

/// Returns the only digit of a label, if that can be the number of a session.
fn only_digit(label: &str) -> Option<u8> {
    let mut digits = label.bytes().filter(u8::is_ascii_digit).map(|digit| digit - b'0');
    let digit = digits.next()?;
    (digits.next().is_none() && (1..=SESSIONS_MAX).contains(&digit)).then_some(digit)
}

/// Handles two sessions that are written side by side without titles, with the second session indented far to the
/// right. Inserts a line with the titles `Session 1` and `Session 2` above the two columns.
pub(super) fn name_indented(lines: &mut Vec<Numbered>) {
    // Returns the offset of a `BEGIN`, `COMMIT` or `ROLLBACK` that stands far to the right, and so in a second column.
    let right_start = |line: &Numbered| {
        // Take the text after the line's last gap of two or more spaces.
        let code = line.text.trim_end().rsplit("  ").next()?.trim_start();
        let start = line.text.trim_end().len() - code.len();
        (start >= INDENT_MIN && line.text.is_ascii() && (begins_transaction(code) || ends_transaction(code)))
            .then_some(start)
    };
    let Some(start) = lines.iter().find_map(right_start) else { return };
    // A `BEGIN` that is indented by fewer than four spaces is in the left column.
    let is_left_begin = |line: &Numbered| !line.text.starts_with("    ") && begins_transaction(line.text.trim());
    let has_other_layout = |line: &Numbered| {
        let is_marked = after_mark(line.text.trim()).is_some_and(may_begin_statement) || line.text.contains("-- T");
        is_marked || is_title_line(&line.text) || line.text.contains(['|', '│']) || Prompt::read(&line.text).is_some()
    };
    let Some(first) = lines.iter().position(is_left_begin) else { return };
    if lines.iter().any(has_other_layout) {
        return;
    }
    let is_title = |line: &Numbered| matches!(Label::read(&line.text), Some(Label::Bare(_)));
    // Up to two titles can be stray column titles. More titles would be headings that already name the sessions.
    if lines.iter().filter(|line| is_title(line)).count() <= 2 {
        // Replace any stray titles of the two sessions with one line that has each title above its column.
        for line in lines.iter_mut().filter(|line| is_title(line)) {
            line.text.clear();
        }
        // Pad the first title with spaces, so that the second title starts above the right column.
        let titles = Numbered { number: lines[first].number, text: format!("{:start$}Session 2", "Session 1") };
        lines.insert(first, titles);
    }
}

/// Turns a comment such as `-- in another session: DELETE FROM t;` into a statement of session 2.
pub(super) fn uncomment_other_session(line: &mut String) {
    let Some((words, code)) = line.trim().strip_prefix("--").and_then(|comment| comment.split_once(':')) else {
        return;
    };
    let is_other = hint_after(None, &format!("{words}:")) == Some(Hint::Switch(Switch::Another));
    if is_other && code.ends_with(';') && is_statement(code.trim()) {
        *line = format!("Session 2: {code}");
    }
}

/// Names the sessions in each table whose lines start with `|`. If the table has a column for each session, the names
/// go into the columns' titles. Otherwise they go into the rows.
pub(super) fn name_columns(lines: &mut [Numbered]) {
    let mut start = 0;
    while start < lines.len() {
        let length = lines[start..].iter().take_while(|line| line.text.trim_start().starts_with('|')).count();
        if let Some(titles) = named_titles(&lines[start..start + length]) {
            lines[start].text = titles;
        } else {
            mark_rows(&mut lines[start..start + length]);
        }
        // `length` is 0 if no table starts here. In that case, go on to the next line.
        start += length.max(1);
    }
}

/// Rewrites a table that has the session in one column and the statement in another.
fn mark_rows(table: &mut [Numbered]) {
    let is_session_column =
        |title: &str| is_among(title.trim_matches([' ', '*']), "session connection transaction client 会话 事务");
    let Some(column) = table.first().and_then(|titles| titles.text.split('|').position(is_session_column)) else {
        return;
    };
    for row in table {
        let cells: Vec<&str> = row.text.split('|').collect();
        let label = cells.get(column).map(|label| Prefix { text: label.trim().to_owned(), is_prompt: false });
        let statement = cells.iter().skip(column + 1).find(|cell| has_statement(cell));
        row.text = match (label.and_then(|label| label.number()), statement) {
            (Some(session), Some(cell)) => format!("T{session}> {}", cell_lines(cell).join(" ")),
            // A statement with an unknown session keeps its row, so that a later stage can refuse it.
            (None, Some(_)) => continue,
            (_, None) => String::new(),
        };
    }
}

/// Returns a table's first line with `T1`, `T2`, … as the titles of the columns that have statements. Returns `None`
/// unless all of these hold:
///
/// - There are at least two such columns.
/// - None of their titles names a session yet.
/// - At least one of them begins or ends a transaction.
fn named_titles(table: &[Numbered]) -> Option<String> {
    if is_rule(&table.first()?.text) {
        return None;
    }
    let mut rows = table.iter().filter(|row| !is_rule(&row.text)).map(|row| row.text.split('|').collect::<Vec<_>>());
    let mut titles: Vec<String> = rows.next()?.into_iter().map(Into::into).collect();
    let rows: Vec<Vec<&str>> = rows.collect();
    let column_has = |column: usize, test: &dyn Fn(&str) -> bool| {
        rows.iter().any(|row| row.get(column).is_some_and(|cell| test(cell)))
    };
    let begins_or_ends_transaction =
        |cell: &str| cell_lines(cell).iter().any(|line| begins_transaction(line) || ends_transaction(line));
    let columns: Vec<usize> = (0..titles.len())
        .filter(|column| column_has(*column, &has_statement) && !is_remarks(&titles[*column]))
        .collect();
    let are_unnamed =
        columns.iter().all(|column| session(&titles[*column]).is_none() && !has_statement(&titles[*column]));
    if columns.len() < 2
        || !are_unnamed
        || !columns.iter().any(|column| column_has(*column, &begins_or_ends_transaction))
    {
        return None;
    }
    for (column, session) in columns.into_iter().zip(1..) {
        titles[column] = format!(" T{session} ");
    }
    Some(titles.join("|"))
}
