//! The tables of `docs/experiments.md` are made from the definitions that the page runs.

use crate::{LANGUAGES, finished, plan, report, say};
use consistory_experiments::{PUBLICATIONS, Publication, RunId, Table};
use consistory_scene::Text;
use std::ops::Range;

const DOCUMENT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/experiments.md");
/// Longer commands are left to the page.
const COMMAND_LINES_MAX: usize = 12;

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
    let head = line(table.head.iter().map(String::as_str).collect()) + &line(vec!["---"; table.head.len()]);
    let rows: String = table.rows.iter().map(|row| line(row.iter().map(|cell| cell.text.as_str()).collect())).collect();
    let command = publication.commands().next().filter(|command| command.lines().count() <= COMMAND_LINES_MAX);
    let command = command.map(|command| format!(" The first row:\n\n```\n{command}\n```")).unwrap_or_default();
    let (address, seeds) = (publication.address(), publication.seeds);
    format!(
        "{}\n\n{head}{rows}\nIn the page: `{address}`. Runs per row: {seeds}.{command}\n",
        summary.replace(". ", ".\n").replace("? ", "?\n").replace("al.\n", "al. ")
    )
}

/// Returns the table of an experiment with the measured values of the document.
fn documented(document: &str, publication: &Publication) -> Table {
    let mut table = report(plan(&publication.address()).as_mut(), "").tables.remove(0);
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
    for publication in PUBLICATIONS {
        assert_eq!(document[place(&document, publication)], markdown(publication, &documented(&document, publication)));
    }
}

/// The tests of `consistory-lab` compare the protocols with the papers closely. This catches a wrong definition.
#[test]
fn a_sample_of_each_experiment_is_near_its_published_values() {
    for publication in PUBLICATIONS {
        let mut experiment = plan(&publication.address());
        let rows = experiment.planned() / publication.seeds;
        let sample = (0..rows * publication.seeds.div_ceil(50)).map(|index| experiment.run(index));
        // Several seeds mean a statistical result, and then one row has to do.
        let row = (rows - 1) / 2;
        for run in sample.filter(|run| publication.seeds == 1 || run.point == row).collect::<Vec<RunId>>() {
            let outcome = experiment.execute(run).expect(publication.id).expect("nothing is shrunk");
            experiment.add(run, outcome).expect("a small result");
        }
        let table = report(experiment.as_mut(), "").tables.remove(0);
        let (rows, tolerance) =
            if publication.seeds == 1 { (&table.rows[..], 0.0) } else { (&table.rows[row as usize..][..1], 0.25) };
        for pair in rows.iter().flat_map(|row| row[1..].chunks(2)) {
            let [published, measured] = [0, 1].map(|index| pair[index].text.parse::<f64>().expect(publication.id));
            assert!(
                (measured - published).abs() <= tolerance * published,
                "{}: {measured}, not {published}",
                publication.id
            );
        }
    }
}

#[test]
#[ignore = "it takes minutes, and rewrites docs/experiments.md"]
fn rewrite_the_document() {
    let mut document = document();
    for publication in PUBLICATIONS {
        let report = report(finished(&publication.address()).as_mut(), "");
        assert_eq!(report.sentences, [""; 0], "{}", publication.id);
        document.replace_range(place(&document, publication), &markdown(publication, &report.tables[0]));
        std::fs::write(DOCUMENT, &document).expect("the document is writable");
    }
}
