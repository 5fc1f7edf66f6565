//! Reads tables whose columns are sessions, and splits tables with bars or tabs into cells.
//!
//! The *titles* are the texts in a table's first row. A *rule* is a horizontal line, such as `|---|---|`. A *border* is
//! a bar at the start or the end of a row.

use super::aligned::{COLUMNS_MAX, is_title_line};
use super::markdown::{cell_lines, fence};
use super::output::{interruption, is_count, is_rule, shown_table};
use super::prompts::Prompt;
use super::shape::{find_statement, is_statement, may_begin_statement};
use super::stream::{Context, Stream};
use super::{Answer, Place, Sheet};
use crate::errors::{Engine, Result};
use crate::names::{Label, Name};
use crate::typed::folded;

/// The greatest length of a step's label, such as `(a)`. Some tables have these labels instead of step numbers.
const STEP_CHARS_MAX: usize = 4;
const BARS: [char; 4] = ['|', '│', '┃', '║'];
/// The words and word stems, in English and Chinese, that show that a column holds explanations.
const REMARKS: &str = "note remark comment descri expla result output lock 说明 备注 结果 分析 描述 解释 锁";

pub(super) struct Cell {
    pub(super) column: usize,
    pub(super) place: Place,
    pub(super) text: String,
}

pub(super) struct Table {
    pub(super) titles: Vec<String>,
    /// Its cells, row by row.
    pub(super) cells: Vec<Cell>,
    /// The number of its lines.
    pub(super) length: usize,
}

/// Returns the session that a column's title names.
pub(super) fn session(title: &str) -> Option<Name> {
    let title = folded(&cell_lines(title).join(" ").replace('`', ""));
    // Any label counts if it names exactly one session: `T1`, `T1, blocks` or `T1 waits`.
    let name = match Label::read(&title)? {
        Label::Bare(name) | Label::Remarked(name) | Label::Mention(name) => name,
        Label::Columns => return None,
    };
    (!title.contains(';') && find_statement(&title).is_none()).then_some(name)
}

/// Returns whether the titles name at least two different sessions.
pub(super) fn has_sessions(titles: &[String]) -> bool {
    let mut sessions = titles.iter().filter_map(|title| session(title)).map(|name| name.mark);
    let Some(first) = sessions.next() else { return false };
    sessions.any(|other| other != first)
}

/// Returns whether a title shows that its column holds explanations, as `Notes` does.
pub(super) fn is_remarks(title: &str) -> bool {
    REMARKS.split(' ').any(|word| title.to_lowercase().contains(word))
}

/// Returns whether any line of a cell clearly begins with a statement.
pub(super) fn has_statement(cell: &str) -> bool {
    cell_lines(cell).iter().any(|line| {
        let input = Prompt::read(line).map_or(line.as_str(), |prompt| prompt.input);
        let code = folded(input);
        // Skip a step number, such as `3.` or `(3)`.
        let code = code.trim().trim_start_matches(|next: char| next.is_ascii_digit() || ".() ".contains(next));
        !code.contains("...") && (is_statement(code) || (may_begin_statement(code) && code.ends_with(';')))
    })
}

fn may_have_sql(cell: &str) -> bool {
    cell_lines(cell).iter().any(|line| may_begin_statement(line) || find_statement(&folded(line)).is_some())
}

impl Table {
    /// Adds the statements to the sheet, row by row and from left to right.
    pub(super) fn read(&self, engine: Engine, sheet: &mut Sheet) -> Result<()> {
        // Each session's column is read by its own stream. The other columns have `None`.
        let stream = |title: &String| session(title).map(|name| Stream::new(engine, Context::Column(name)));
        let mut streams: Vec<Option<Stream>> = self.titles.iter().map(stream).collect();
        let has_sessions = has_sessions(&self.titles);
        let is_remark_column: Vec<bool> = self.titles.iter().map(|title| has_sessions && is_remarks(title)).collect();
        // A table without statements is a result, even if its columns are called `c1` and `c2`.
        let has_sql = |cell: &Cell| if has_sessions { may_have_sql(&cell.text) } else { has_statement(&cell.text) };
        if !self.cells.iter().any(has_sql) {
            return Ok(());
        }
        for Cell { column, place, text } in &self.cells {
            if let Some(stream) = streams.get_mut(*column).and_then(Option::as_mut) {
                let mut place = *place;
                for line in cell_lines(text) {
                    stream.read(&line, place, sheet)?;
                    place.column += line.chars().count() + 1;
                }
            } else if let Some(interruption) = interruption(text) {
                // The cell reports that a timeout or a cancellation has ended a statement's wait for a lock.
                sheet.push_answer(Answer { interruption: Some(interruption), ..Answer::AFTER_WAIT }, *place);
            } else if has_statement(text) && !is_remark_column.get(*column).copied().unwrap_or(false) {
                // The column has a statement, but its title names no session.
                return Err(place.error("sql.column_title", text.trim()));
            }
        }
        streams.iter_mut().flatten().try_for_each(Stream::close)
    }
}

/// Splits a line at its bars, except those that a backslash escapes. If the line begins or ends with a bar, the first
/// or last part is empty.
fn split_at_bars(line: &str) -> Vec<String> {
    let mut cells: Vec<String> = Vec::new();
    for part in line.trim().split(BARS) {
        match cells.last_mut().filter(|cell| cell.ends_with('\\')) {
            Some(cell) => {
                cell.pop();
                cell.extend(["|", part]);
            }
            None => cells.push(part.to_owned()),
        }
    }
    cells
}

/// Adds or removes empty texts at the ends of a row, so that it lines up with the titles. Markdown lets each row have
/// or omit its outer bars.
///
/// An outer bar leaves an empty text: `|a|b|` is split into four texts, and `a|b` into two.
fn fit_borders(texts: &mut Vec<String>, titles: &[String]) {
    let titles_have_left_bar = titles[0].is_empty();
    let is_first_cell_known = if titles_have_left_bar {
        fit_under_left_bar(texts, titles.len());
        true
    } else {
        fit_without_left_bar(texts, titles.len())
    };
    // Remove the row's right bar if the titles have none. This is safe only if we know where the row's first cell is.
    let titles_lack_right_bar = titles.last().is_some_and(|title| !title.is_empty());
    if is_first_cell_known && titles_lack_right_bar && texts.len() == titles.len() + 1 {
        texts.pop_if(|text| text.is_empty());
    }
}

/// Fits a row to titles that start with a bar. Gives the row a left bar, and removes surplus blank cells at its end.
fn fit_under_left_bar(texts: &mut Vec<String>, title_count: usize) {
    if !texts[0].is_empty() {
        texts.insert(0, String::new());
    }
    // An empty text in the middle comes from `||`, which may be an SQL operator. A row with `||` keeps all its cells.
    let has_double_bar = match &texts[..] {
        [_first, middle @ .., _last] => middle.iter().any(String::is_empty),
        _ => false,
    };
    if !has_double_bar {
        while texts.len() > title_count && texts.last().is_some_and(|text| text.trim().is_empty()) {
            texts.pop();
        }
    }
}

/// Fits a row to titles that do not start with a bar. Returns whether we know where the row's first cell is.
fn fit_without_left_bar(texts: &mut Vec<String>, title_count: usize) -> bool {
    if texts.len() > title_count {
        // Drop a surplus last cell if it is only a placeholder, such as `...` or `-`.
        texts.pop_if(|text| text.contains(['.', '-']) && !text.contains(char::is_alphanumeric));
    }
    let row_has_left_bar = texts[0].is_empty();
    if !row_has_left_bar {
        return true;
    }
    // Under the titles `x|y`, the row `|a|b|` has two surplus texts, so its first bar must be a border. The row `|a|`
    // is ambiguous: `a` could be in either column.
    let has_both_borders = texts.len() == title_count + 2;
    if has_both_borders {
        texts.remove(0);
    }
    has_both_borders
}

/// Turns the texts of a row into cells. The first text belongs to the column `first_column`.
fn cells_of(texts: Vec<String>, first_column: usize, line: usize) -> impl Iterator<Item = Cell> {
    let mut offset = 0;
    (first_column..).zip(texts).map(move |(column, text)| {
        let place = Place { line, column: offset };
        // One separator follows each text.
        offset += text.chars().count() + 1;
        Cell { column, place, text }
    })
}

/// Returns the table with bars that `lines` begin with, if any. `number` is the line number of the first line.
/// `follows_prompt` says whether a client's prompt precedes the table, which makes it likely to be a query's result.
pub(super) fn with_bars(lines: &[&str], number: usize, follows_prompt: bool) -> Result<Option<Table>> {
    let is_boxed = is_rule(lines[0]) && lines[0].trim_start().starts_with(['+', '┌', '╔', '┏', '╭']);
    // The titles are on line 0, or on line 1 if the top of a box precedes them.
    let start = usize::from(is_boxed);
    let Some(top) = lines.get(start).map(|line| line.trim()).filter(|line| line.contains(BARS)) else {
        // There are no titles. If the first line is the top of a box, skip that line by returning an empty table.
        return Ok(is_boxed.then_some(Table { titles: Vec::new(), cells: Vec::new(), length: 1 }));
    };
    let titles = split_at_bars(top);
    // The two outer bars each add an empty title.
    let has_sessions = titles.len() <= COLUMNS_MAX + 2 && has_sessions(&titles);
    let has_border = top.starts_with(BARS);
    let has_rule = lines.get(start + 1).is_some_and(|line| is_rule(line) && line.contains(['|', '+', '┼']));
    // A statement, a comment or the output of `SHOW CREATE TABLE` may contain bars too.
    let is_sql = may_begin_statement(top) || (top.starts_with("--") && !has_sessions) || shown_table(top).is_some();
    let has_both_borders = has_border && top.ends_with(BARS);
    let looks_like_table = has_sessions || has_rule || has_both_borders;
    if is_sql || !looks_like_table {
        return Ok(None);
    }
    let mut rows = vec![(start, titles.clone())];
    let mut length = start + 1;
    for (index, line) in lines.iter().enumerate().skip(length) {
        let line = line.trim();
        // Whether empty lines were skipped just before this line. `length` has not counted them.
        let is_after_gap = index > length;
        if line.is_empty() && has_sessions {
            continue;
        }
        let is_next_table = is_after_gap && (is_rule(line) || lines.get(index + 1).is_some_and(|next| is_rule(next)));
        // With outer bars, a cell lasts until its closing bar, which may be on a later line.
        let is_cell_unclosed = has_sessions && has_both_borders && !lines[length - 1].trim().ends_with(BARS);
        let continues_cell =
            is_cell_unclosed && !is_after_gap && !line.starts_with(BARS) && !is_rule(lines[length - 1]);
        // Without outer bars, a row whose right cells are empty needs no bar at all.
        let may_omit_bars = has_sessions && !has_border && !is_after_gap;
        let is_row = continues_cell || line.contains(BARS) || is_rule(line) || may_omit_bars;
        // A query's result ends where the next prompt or statement begins.
        let ends_result = shown_table(line).is_some() || Prompt::read(line).is_some() || line.ends_with(';');
        if !is_row || is_next_table || fence(line).is_some() || (!has_sessions && ends_result) {
            break;
        }
        length = index + 1;
        if !is_rule(line) {
            // A continued cell stays in its column, so the columns before it are empty.
            let columns_before = match rows.last() {
                Some((_, previous)) if continues_cell => previous.len() - 1,
                _ => 0,
            };
            let mut texts = vec![String::new(); columns_before.min(titles.len())];
            texts.extend(split_at_bars(line));
            rows.push((index, texts));
        }
    }
    // The result of a query is dropped even if it has SQL, since it may list the statements that are running.
    let has_row_count = lines.get(length).is_some_and(|line| is_count(line));
    let is_result = is_boxed && ((follows_prompt && !has_sessions) || has_row_count);
    if is_result {
        rows.clear();
    }
    // If the first row names the sessions, it is a title row and yields no cells. Otherwise it is read like any other.
    let title_row_count = usize::from(has_sessions);
    let mut cells = Vec::new();
    for (index, mut texts) in rows.into_iter().skip(title_row_count) {
        fit_borders(&mut texts, &titles);
        if has_sessions && texts.len() > titles.len() && texts.iter().any(|text| may_have_sql(text)) {
            return Err(Place::of(number + index).error("sql.cell_count", lines[index].trim()));
        }
        cells.extend(cells_of(texts, 0, number + index));
    }
    let titles = if has_sessions { titles } else { Vec::new() };
    Ok(Some(Table { titles, cells, length }))
}

/// Returns the tab-separated table that `lines` begin with, if any. `number` is the line number of the first line.
///
/// A cell may have several lines. A spreadsheet puts such a cell in double quotes when it is copied, but a browser does
/// not.
pub(super) fn with_tabs(lines: &[&str], number: usize) -> Result<Option<Table>> {
    let titles: Vec<String> = lines[0].trim_end().split('\t').map(str::to_owned).collect();
    if titles.iter().skip(1).any(|title| title.trim().is_empty()) || titles.len() < 2 || !has_sessions(&titles) {
        return Ok(None);
    }
    let rows = &lines[1..];
    let is_end = |(index, line): (usize, &&str)| {
        // An empty line ends the table, unless the next line has tabs.
        let is_gap = line.is_empty() && !rows.get(index + 1).is_some_and(|next| next.contains('\t'));
        is_gap || fence(line).is_some() || is_title_line(line)
    };
    let rows = &rows[..rows.iter().enumerate().position(is_end).unwrap_or(rows.len())];
    let is_too_wide = |row: &&str| row.trim_end().split('\t').count() > titles.len();
    if rows.iter().any(is_too_wide) || !rows.iter().any(|row| row.contains('\t')) {
        return Ok(None);
    }
    // A first column that names no session holds step numbers or times.
    let has_step_column = session(&titles[0]).is_none();
    // Some programs write a tab for every cell, even for empty cells at the end of a row. In such a table, a line with
    // too few cells is an unfinished row.
    let keeps_empty_cells = rows.iter().any(|row| row.ends_with('\t'));
    let mut cells: Vec<Cell> = Vec::new();
    let mut is_quoted = false;
    for (line, row) in (number + 1..).zip(rows).filter(|(_, row)| !row.is_empty()) {
        let mut texts: Vec<String> = row.split('\t').map(str::to_owned).collect();
        // This line either starts a row or continues the last cell. It can continue that cell only if its texts fit in
        // the remaining columns. Otherwise `continuable_cell` is `None`.
        let continuable_cell = cells.last().filter(|cell| cell.column + texts.len() <= titles.len());
        // A step is written like `3` or `t3`, or is a short label that other cells follow.
        let is_number = texts[0].trim().trim_start_matches(['t', 'T']).parse::<u32>().is_ok();
        let is_step = is_number || (texts.len() > 1 && texts[0].trim().chars().count() <= STEP_CHARS_MAX);
        let lacks_step = has_step_column && !is_step && texts.len() < titles.len();
        let is_previous_row_unfinished =
            keeps_empty_cells && continuable_cell.is_some_and(|cell| cell.column + 1 < titles.len());
        let continues_cell = is_quoted || is_previous_row_unfinished || lacks_step;
        // Suppose that the previous row is complete and has text in its last cell. A statement on this line could then
        // be a further line of that cell, or the first cell of a new row. We refuse to guess.
        let is_unclear = keeps_empty_cells && continuable_cell.is_some_and(|cell| !cell.text.is_empty());
        if !continues_cell && is_unclear && !row.starts_with('"') && has_statement(&texts[0]) {
            return Err(Place::of(line).error("sql.unclear_column", row.trim()));
        }
        let first_column = match continuable_cell {
            Some(cell) if continues_cell => cell.column,
            _ => 0,
        };
        for text in &mut texts {
            is_quoted = unquote(text, is_quoted);
        }
        cells.extend(cells_of(texts, first_column, line));
    }
    Ok(Some(Table { titles, cells, length: rows.len() + 1 }))
}

/// Removes a spreadsheet's double quotes from one line of a cell. `is_quoted` says whether an earlier line has opened
/// them. Returns whether they are still open.
fn unquote(text: &mut String, is_quoted: bool) -> bool {
    if !is_quoted {
        // A double quote opens a cell only if a statement follows it.
        if !text.starts_with('"') || !may_begin_statement(&text[1..]) {
            return false;
        }
        text.remove(0);
    }
    // A spreadsheet doubles every `"` inside a cell. So if the number of quotes is odd, one of them closes the cell.
    let is_closed = text.matches('"').count() % 2 == 1;
    if is_closed && text.ends_with('"') {
        text.pop();
    }
    *text = text.replace("\"\"", "\"");
    !is_closed
}
