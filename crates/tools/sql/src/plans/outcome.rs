//! What the statements of a script result in, in a form that can be compared between plans.

use crate::errors::{Result, quote};
use crate::report::Report;
use crate::results::{Response, describe};
use crate::script::Script;
use consistory_scene::{Text, text};
use consistory_session::Overrides;

/// What a session sees of a statement.
#[derive(Clone, PartialEq)]
pub(super) struct PlanOutcome {
    /// Whether it has waited before it got its response.
    has_waited: bool,
    /// Its last response. Rows are sorted, because only `ORDER BY` promises an order.
    response: Response,
}

impl PlanOutcome {
    pub(super) fn is_error(&self) -> bool {
        matches!(self.response, Response::Error(_))
    }

    pub(super) fn text(&self) -> Text {
        let result = match &self.response {
            Response::Selected(rows) if !rows.is_empty() => Text::plain(quote(rows.join(" "))),
            other => describe(other),
        };
        if self.has_waited { text!("sql.plan.after_wait", result) } else { result }
    }
}

/// The outcome of each of [`Script::statements`], or `None` if the statement is never sent.
pub(super) type Outcomes = Vec<Option<PlanOutcome>>;

pub(super) async fn replay(script: &Script, overrides: &Overrides) -> Result<Outcomes> {
    let report = Report::new(script, &mut script.open_in_slices(overrides).await?.session).await?;
    Ok(outcomes(script, &report))
}

pub(super) fn outcomes(script: &Script, report: &Report) -> Outcomes {
    let outcome = |position: usize| {
        let first = &report.rows[position].entry;
        let next_row = report.rows[position + 1..].iter().find(|row| row.entry.client == first.client);
        let resumed = next_row.filter(|row| row.is_resumed);
        let mut response = resumed.map_or(first, |row| &row.entry).response.clone();
        if let Response::Selected(rows) = &mut response {
            rows.sort();
        }
        PlanOutcome { has_waited: resumed.is_some(), response }
    };
    (0..script.statements.len()).map(|statement| row_of(script, report, statement).map(outcome)).collect()
}

/// Returns the position in the report of a statement's first row.
pub(super) fn row_of(script: &Script, report: &Report, statement: usize) -> Option<usize> {
    let client = script.statements[statement].client;
    let earlier = script.statements[..statement].iter().filter(|earlier| earlier.client == client).count();
    let rows = report.rows.iter().enumerate();
    let mut sent = rows.filter(|(_, row)| row.entry.client == client && !row.is_setup && !row.is_resumed);
    sent.nth(earlier).map(|(position, _)| position)
}
