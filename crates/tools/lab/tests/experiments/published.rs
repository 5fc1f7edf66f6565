//! The tables of `docs/experiments.md` are made from the definitions that the page runs.

use crate::{LANGUAGES, finished, plan, published, report, say};
use consistory_lab::experiments::{PUBLICATIONS, Publication, Table};
use consistory_scene::Text;
use std::ops::Range;

const DOCUMENT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../docs/experiments.md");

fn document() -> String {
    std::fs::read_to_string(DOCUMENT).expect("the document exists").replace("\r\n", "\n")
}

/// Returns where the generated text of an experiment is.
fn place(document: &str, publication: &Publication) -> Range<usize> {
    let marker = format!("<!-- experiment {} -->\n", publication.id);
    let start = document.find(&marker).unwrap_or_else(|| panic!("add {marker}")) + marker.len();
    start..start + document[start..].find("<!-- end -->").expect("the text has an end")
}

fn markdown(publication: &Publication, table: &Table) -> String {
    let line = |cells: Vec<&str>| format!("| {} |\n", cells.join(" | "));
    let [summary, _] = LANGUAGES.map(|language| say(language, &Text::key(publication.summary)));
    // A measured column follows the published one, which names the quantity.
    let titles = table.head.iter().map(|title| if title.ends_with(": measured") { "measured" } else { title });
    let head = line(titles.collect()) + &line(vec!["---"; table.head.len()]);
    let rows: String = table.rows.iter().map(|row| line(row.iter().map(|cell| cell.text.as_str()).collect())).collect();
    let Publication { id, seeds, .. } = publication;
    format!(
        "{}\n\n{head}{rows}\nExperiment `{id}`. Runs per row: {seeds}.\n",
        summary.replace(". ", ".\n").replace("? ", "?\n").replace("al.\n", "al. ")
    )
}

/// Returns the table of an experiment with the measured values of the document.
fn documented(document: &str, publication: &Publication) -> Table {
    let mut table = report(plan(&published(publication)).as_mut(), "").tables.remove(0);
    let lines = document[place(document, publication)].lines().filter_map(|line| line.strip_prefix('|')).skip(2);
    for (row, line) in table.rows.iter_mut().zip(lines) {
        for (cell, text) in row.iter_mut().zip(line.split('|')).step_by(2).skip(1) {
            text.trim().clone_into(&mut cell.text);
        }
    }
    table
}

#[test]
fn the_document_follows_the_definitions() {
    let document = document();
    assert_eq!(document.matches("<!-- experiment ").count(), PUBLICATIONS.len());
    assert!(document.contains(&PUBLICATIONS[0].commands().next().expect("it has a row")), "the example is current");
    for publication in PUBLICATIONS {
        assert_eq!(document[place(&document, publication)], markdown(publication, &documented(&document, publication)));
    }
}

#[test]
#[ignore = "it takes minutes, and rewrites docs/experiments.md"]
fn rewrite_the_document() {
    let mut document = document();
    for publication in PUBLICATIONS {
        let report = report(finished(&published(publication)).as_mut(), "");
        assert_eq!(report.sentences, [""; 0], "{}", publication.id);
        document.replace_range(place(&document, publication), &markdown(publication, &report.tables[0]));
        std::fs::write(DOCUMENT, &document).expect("the document is writable");
    }
}
