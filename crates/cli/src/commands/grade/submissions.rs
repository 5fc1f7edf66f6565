//! Collects the submissions to grade: links given as arguments, or lists of them from spreadsheets, emails and pipes.

use crate::output::CliError;
use crate::source::{Loaded, find_link, is_file, load, read_text};
use consistory_session::is_script;

/// A submitted link.
pub(crate) struct Submission {
    /// Where it was found: the argument number, or the file and line.
    pub(crate) place: String,
    /// The other cells of its row, which identify the author.
    pub(crate) name: String,
    /// The link as given.
    pub(crate) link: String,
    /// The scenario, or the reason why there is none.
    pub(crate) source: Result<Loaded, String>,
}

/// Resolves the arguments to submissions. A file or standard input holds a scenario or a list of links.
pub(crate) fn submissions<'a>(arguments: impl Iterator<Item = &'a String>) -> Result<Vec<Submission>, CliError> {
    let mut found = Vec::new();
    for (argument, number) in arguments.zip(1..) {
        if argument != "-" && !is_file(argument) {
            let source = load(argument).map_err(|error| error.message().to_owned());
            found.push(Submission { place: format!("{number}"), name: String::new(), link: argument.clone(), source });
            continue;
        }
        let (file, text) = read_text(argument)?;
        if is_script(&text) {
            let source = Ok(Loaded::Text { name: file.clone(), text });
            found.push(Submission { place: file, name: String::new(), link: String::new(), source });
        } else {
            found.extend(parse_list(&file, &text));
        }
    }
    Ok(found)
}

/// Parses a list with one link per row. Cells may be separated by commas, semicolons or tabs.
fn parse_list(file: &str, text: &str) -> Vec<Submission> {
    let mut reader = csv::ReaderBuilder::new();
    reader.has_headers(false).flexible(true).delimiter(detect_delimiter(text)).quoting(is_quoted(text));
    // Valid UTF-8 with a flexible number of cells always parses.
    let rows: Vec<csv::StringRecord> = reader.from_reader(text.as_bytes()).records().filter_map(Result::ok).collect();
    let link_column = |row: &csv::StringRecord| row.iter().position(|cell| find_link(cell).is_some());
    let column = rows.iter().find_map(link_column).unwrap_or(0);
    let is_header = |row: &csv::StringRecord| link_column(row).is_none() && row.get(column).is_some_and(is_link_header);
    let lines = lines_of(text, &rows);
    let body = rows.iter().zip(lines).enumerate().filter(|(number, (row, _))| *number > 0 || !is_header(row));
    body.map(|(_, (row, line))| {
        let own = link_column(row).unwrap_or(column);
        let beside = row.iter().enumerate().filter(|(place, cell)| *place != own && !cell.trim().is_empty());
        let link = row.get(own).unwrap_or_default().trim();
        let source = match find_link(link) {
            Some(fragment) => Ok(Loaded::Address { argument: link.to_owned(), fragment }),
            None if link.is_empty() => Err("no link in this row".to_owned()),
            None => Err("not a share link; copy the full URL, or its fragment starting at #".to_owned()),
        };
        Submission {
            place: format!("{file}:{line}"),
            name: beside.map(|(_, cell)| cell.trim()).collect::<Vec<_>>().join(", "),
            link: link.to_owned(),
            source,
        }
    })
    .collect()
}

/// Returns the 1-based line on which each row starts.
fn lines_of(text: &str, rows: &[csv::StringRecord]) -> Vec<usize> {
    let (mut counted, mut line) = (0, 1);
    let line_of = |row: &csv::StringRecord| {
        let start = row.position().and_then(|position| usize::try_from(position.byte()).ok()).unwrap_or(counted);
        // A row's position is the end of the previous row, before its line break.
        let blank = text.as_bytes()[start..].iter().take_while(|byte| matches!(byte, b'\r' | b'\n')).count();
        line += text[counted..start + blank].matches('\n').count();
        counted = start + blank;
        line
    };
    rows.iter().map(line_of).collect()
}

/// Picks the delimiter that occurs equally often on every line. Falls back on a tab, because links may contain commas
/// but never tabs.
fn detect_delimiter(text: &str) -> u8 {
    let counts = |delimiter: u8| {
        let mut is_quoted = false;
        let mut counts = vec![0_u32];
        for byte in text.trim_end().bytes() {
            is_quoted ^= byte == b'"';
            match byte {
                b'\n' if !is_quoted => counts.push(0),
                _ if byte == delimiter && !is_quoted => *counts.last_mut().expect("there is always a first line") += 1,
                _ => {}
            }
        }
        counts
    };
    let divides =
        |delimiter: &u8| counts(*delimiter).windows(2).all(|pair| pair[0] == pair[1]) && counts(*delimiter)[0] > 0;
    b"\t;,".iter().copied().find(divides).unwrap_or(b'\t')
}

/// Returns whether the quotation marks are balanced. A stray one would otherwise swallow the rest of the file.
fn is_quoted(text: &str) -> bool {
    text.matches('"').count().is_multiple_of(2)
}

/// Returns whether a cell is the header of a link column.
fn is_link_header(cell: &str) -> bool {
    let cell = cell.to_lowercase();
    ["link", "url", "address", "链接", "网址", "地址"].iter().any(|title| cell.contains(title))
}

#[cfg(test)]
mod tests {
    use super::parse_list;

    /// Asserts the names and links parsed from a list.
    fn check(text: &str, expect: &[(&str, &str)]) {
        let found = parse_list("f", text);
        let found: Vec<_> = found.iter().map(|row| (row.name.as_str(), row.link.as_str())).collect();
        assert_eq!(found, expect, "{text:?}");
    }

    const LINK: &str = "https://x.example/#/p/raft/start?latency=pareto:1.05ms,1.51";

    #[test]
    fn parses_spreadsheet_exports() {
        let (ann, bob) = (("Ann", "#/p/raft"), ("Bob", "#/p/abd"));
        check("Ann,#/p/raft\r\nBob,#/p/abd\r\n", &[ann, bob]);
        check("Name;Link\r\nAnn;#/p/raft\r\nBob;#/p/abd", &[ann, bob]);
        check("姓名\t链接\nAnn\t#/p/raft\n\nBob\t#/p/abd\n", &[ann, bob]);
        check("\"Ann\",\"#/p/raft\"\n\"Bob\",\"#/p/abd\"\n", &[ann, bob]);
        check("\"Lee, Ann\",\"#/p/raft\",B\n", &[("Lee, Ann, B", "#/p/raft")]);
        check("#/p/raft,Ann\nsee mail,Bob\n,Cy\n", &[("Ann", "#/p/raft"), ("Bob", "see mail"), ("Cy", "")]);
    }

    #[test]
    fn parses_one_link_per_line() {
        check(&format!("{LINK}\n#/p/raft\n"), &[("", LINK), ("", "#/p/raft")]);
        check("\"Ann: #/p/raft\n#/p/abd\n", &[("", "\"Ann: #/p/raft"), ("", "#/p/abd")]);
        check("", &[]);
    }

    #[test]
    fn rows_have_line_numbers() {
        let places = parse_list("f", "Name,Link\nAnn,#/p/raft\n\n\"Bob\nLee\",#/p/raft\nCy,\n");
        let places: Vec<&str> = places.iter().map(|row| row.place.as_str()).collect();
        assert_eq!(places, ["f:2", "f:4", "f:6"]);
    }
}
