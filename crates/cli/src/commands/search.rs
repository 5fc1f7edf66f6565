//! `consistory search`: finds questions, tools, protocols, scenarios, comparisons, lessons, challenges, parameters and glossary terms.

use crate::arguments::Search;
use crate::output::{CliError, Status, escape_line, print, print_json};
use crate::table::{Line, aligned};
use consistory_catalog::{Hit, Index};
use consistory_session::scenario::slices::complete;
use consistory_session::words::Language;
use serde_json::{Value, json};

pub(crate) fn execute(arguments: &Search) -> Result<Status, CliError> {
    let query = arguments.words.join(" ");
    let language = Language::from(arguments.language);
    let index = complete(Index::with_course(consistory_course::OUTLINES));
    let mut hits = index.search(&query, language).map_err(|error| CliError::new(format!("TEXT: {error}.")))?;
    hits.truncate(arguments.limit);
    if arguments.json {
        print_json(&json!({"results": hits.iter().map(to_json).collect::<Vec<_>>()}))?;
    } else if hits.is_empty() {
        let query = escape_line(&query);
        print(&format!("No results for \"{query}\". `consistory list` shows all protocols and scenarios.\n"))?;
    } else {
        print(&aligned(&hits.iter().flat_map(rows).collect::<Vec<_>>()))?;
    }
    Ok(Status::Success)
}

/// Returns the rows of a result. Its parts are below each other, because side by side they would not fit a terminal.
fn rows(hit: &Hit<'_>) -> [Line; 3] {
    let title = hit.protocol.map_or_else(|| hit.title.to_owned(), |protocol| format!("{protocol} › {}", hit.title));
    [
        (hit.kind.id().to_owned(), vec![title]),
        (String::new(), vec![hit.summary.to_owned()]),
        (String::new(), vec![hit.address.to_owned()]),
    ]
}

fn to_json(hit: &Hit<'_>) -> Value {
    let mut value = json!({"kind": hit.kind.id(), "id": hit.id, "title": hit.title});
    if let Some(protocol) = hit.protocol {
        value["protocol"] = json!(protocol);
    }
    value["summary"] = json!(hit.summary);
    value["link"] = json!(hit.address);
    value
}
