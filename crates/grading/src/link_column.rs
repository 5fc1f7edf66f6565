//! Decides which column of a list holds the students' links.

use crate::links::program_links;
use crate::spreadsheet::{Evidence, Row};
use std::collections::{BTreeMap, BTreeSet};

/// How the titles of a teacher's comments begin, in lower case.
const FEEDBACK: [&str; 3] = ["feedback", "反馈", "评语"];

/// The links of a list, by column.
pub(crate) struct LinkCounts {
    /// The best evidence of a link. Cells with less are not counted.
    pub(crate) evidence: Option<Evidence>,
    counts: BTreeMap<usize, usize>,
}

impl LinkCounts {
    pub(crate) fn of(rows: &[Row], skipped: &[usize]) -> Self {
        let links = || rows.iter().flat_map(|row| &row.links).filter(|(column, _)| !skipped.contains(column));
        let evidence = links().map(|(_, evidence)| *evidence).max();
        let mut counts = BTreeMap::new();
        for (column, _) in links().filter(|(_, own)| Some(*own) == evidence) {
            *counts.entry(*column).or_default() += 1;
        }
        Self { evidence, counts }
    }

    pub(crate) fn columns(&self) -> Vec<usize> {
        self.counts.keys().copied().collect()
    }

    /// Returns the column to grade. A hidden one comes last, and before it one that is the same in every row, which
    /// quotes the assignment.
    pub(crate) fn choose(&self, rows: &[Row], hidden: &BTreeSet<usize>) -> Option<usize> {
        let is_constant = |column: usize| rows.iter().all(|row| row.cells.get(column) == rows[0].cells.get(column));
        // If the students' column is constant too, the question is the one with words around its link.
        let has_words = |column: usize| rows[0].cells.get(column).is_some_and(|cell| cell.contains(' '));
        let rank = |column: &usize| (hidden.contains(column), is_constant(*column).then(|| has_words(*column)));
        let best = self.counts.keys().map(rank).min()?;
        let candidates: Vec<_> = self.counts.iter().filter(|(column, _)| rank(column) == best).collect();
        // A few links in a column of comments do not make it the link column.
        let most = candidates.iter().map(|(_, count)| **count).max()?;
        candidates.into_iter().find(|(_, count)| **count * 2 > most).map(|(column, _)| *column)
    }
}

/// Makes the links to programs count as much as those to runs.
pub(crate) fn accept_programs(rows: &mut [Row]) {
    for Row { cells, links, .. } in rows {
        for (_, evidence) in links.iter_mut().filter(|(column, _)| !program_links(&cells[*column]).is_empty()) {
            *evidence = Evidence::Strong;
        }
    }
}

/// Returns the columns in which a teacher's comments have links, such as that of a model answer.
pub(crate) fn feedback(header: &Row, rows: &[Row]) -> Vec<usize> {
    let linked: BTreeSet<usize> = rows.iter().flat_map(|row| &row.links).map(|(column, _)| *column).collect();
    let is_feedback = |title: &str| FEEDBACK.iter().any(|start| title.to_lowercase().starts_with(start));
    linked.into_iter().filter(|column| header.cells.get(*column).is_some_and(is_feedback)).collect()
}
