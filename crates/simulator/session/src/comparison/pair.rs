//! A *pair* is a comparison of two existing runs.
//!
//! Unlike other comparisons, a pair does not run one script twice. A run's actions may wait for a condition or refer to
//! a particular message, so they need not apply to another run. A pair's text is therefore the line `versus links`,
//! followed by each run's link on a line of its own.

use super::names::variant_name;
use crate::api::{Command, ComparedRun, Comparison, ComparisonRun, EditCommand, Participant, ScriptStep, Session};
use crate::links::codec::codec;
use crate::links::payload::ViewState;
use crate::live::LiveRun;
use crate::scenario::parameters::{self, Overrides};
use crate::scenario::{ClampedTimes, statement};
use crate::what_if::Changes;
use crate::{ErrorMessage, SessionError};
use crate::{Source, open_run_in_slices};
use consistory_kernel::Moment;
use consistory_protocol_api::AnySetup;
use consistory_scene::text;
use std::cell::RefCell;
use std::rc::Rc;

const HEADER: &str = "versus links";
const BYTE_ORDER_MARK: char = '\u{feff}';

/// Returns the links in the text of a pair, or `None` for any other text.
pub(crate) fn links_of(text: &str) -> Option<Vec<&str>> {
    let mut lines = text.trim_start_matches(BYTE_ORDER_MARK).lines().map(str::trim).filter(|line| !line.is_empty());
    (lines.next()? == HEADER).then(|| lines.collect())
}

impl ComparisonRun {
    /// Puts two runs side by side, at the later of their cursors. Each run is named after the settings in which it
    /// differs from the other run. If that gives both the same name, they are named A and B.
    pub fn of_runs(mut runs: [LiveRun; 2]) -> Self {
        let [first, second] = &runs;
        let now = first.now().max(second.now());
        let until = first.timeline().tip().time().max(second.timeline().tip().time());
        // For each run, the setup of the other run.
        let other_setups = [second.setup().clone(), first.setup().clone()];
        // A `Comparison` has one list of settings and one script. Both are taken from the first run.
        let settings = parameters::differences(first.setup()).into_iter().map(|(name, value)| (name.to_owned(), value));
        let edits = first.timeline().edits();
        let script = edits
            .map(|(_, moment, edit)| ScriptStep { at: moment.time, statement: statement(first.setup(), edit) })
            .collect();
        for run in &mut runs {
            run.seek(Moment::after(now));
        }
        let mut entries: Vec<ComparedRun> =
            runs.into_iter().zip(&other_setups).map(|(run, other)| named_entry(run, other)).collect();
        if entries[0].name == entries[1].name {
            for (entry, letter) in entries.iter_mut().zip(["A", "B"]) {
                entry.name = text!("system.run", letter = letter.to_owned());
            }
        }
        let comparison = Comparison {
            about: Vec::new(),
            title: None,
            contestants: entries.iter().map(|entry| entry.contestant.clone()).collect(),
            settings: settings.collect(),
            script,
            until,
            cursor: Some(now),
        };
        Self { is_pair: true, ..Self::new(comparison, entries, ClampedTimes::default()) }
    }

    /// Opens two links as a pair.
    pub async fn from_links(links: &[&str]) -> Result<Self, SessionError> {
        let [first, second] = links else { return Err(ErrorMessage::LinkCount.error()) };
        let open = async |link: &str| {
            let fragment = link.find("#/").map_or(link, |start| &link[start..]);
            open_run_in_slices(Source::Address(fragment), &Overrides::default()).await.map(|opened| opened.session)
        };
        Ok(Self::of_runs([open(first).await?, open(second).await?]))
    }

    pub(super) fn pair_text(&self) -> String {
        let links = self.entries.iter().map(|entry| entry.session.borrow().link(ViewState::default(), codec()) + "\n");
        format!("{HEADER}\n{}", links.collect::<String>())
    }

    /// Applies a statement to both runs. Fails only if neither accepts it.
    pub(super) fn edit_pair(&mut self, statement: &str) -> Result<(), SessionError> {
        let command = Command::Edit(EditCommand::Statement(statement.to_owned()));
        let results: Vec<_> =
            self.entries.iter().map(|entry| entry.session.borrow_mut().apply(command.clone())).collect();
        if let [Err(error), Err(_)] = &results[..] {
            return Err(error.clone());
        }
        for (entry, result) in self.entries.iter_mut().zip(results) {
            // Count the statement among those that this run has skipped.
            entry.left_out += usize::from(result.is_err());
        }
        // If the pair is a bundled example, `origin` refers to that example. The edited runs no longer match it.
        self.origin = None;
        self.comparison.add(self.now(), statement)
    }
}

/// Creates the entry of a run, named after the settings in which it differs from the `other` run.
fn named_entry(run: LiveRun, other: &AnySetup) -> ComparedRun {
    let spec = run.setup().spec;
    let is_same_protocol = spec.id == other.spec.id;
    let differences = if is_same_protocol { Changes::between(other, run.setup()) } else { Changes::default() };
    let mut settings = differences.overrides(spec).settings;
    // The setting `mutant=-ID` says that a rule of the protocol is enabled. That is normal, so the name omits it.
    settings.retain(|(name, value)| name != "mutant" || !value.starts_with('-'));
    ComparedRun {
        name: variant_name(spec, &run.parameters(), &settings),
        contestant: Participant { protocol: spec.id.to_owned(), settings },
        session: Rc::new(RefCell::new(Box::new(run))),
        left_out: 0,
    }
}
