//! Protocol comparisons: two to eight runs on one clock, with the same seed, workload and faults.
//!
//! Like a run, a [`Contest`] is a small value with a text form:
//!
//! ```text
//! # One partition, three ways to replicate.
//! versus primary-backup acks=0, primary-backup acks=1, raft
//! set seed=4 nodes=5 clients=2
//! at 0ms workload c1 write=2 read=1 every=50ms
//! at 600ms partition {n1 c1} {n2 n3 n4 n5 c2}
//! at 2s heal
//! run 4s
//! ```
//!
//! The first statement lists the participants; a protocol may appear more than once. A parameter applies to every
//! participant that has it, and an action to every participant that supports it. A participant that lacks the node or
//! the client operation skips the action, and reports how many it skipped.
//!
//! `parse` reads the text and `start` creates the runs. [`ContestRun`] presents them as one
//! [`Session`](crate::Session), so code that shows or controls a run also works for a comparison. An edit inserts a
//! line into the text and replays it, so the shared text always matches what the user sees.

pub(crate) mod enter;
mod gallery;
mod merge;
mod moves;
mod own;
pub(crate) mod read;
mod run;
mod statement;

pub(crate) use gallery::is_text;
pub use gallery::{ContestItem, contests, find, is_address, open, open_text};
pub use own::{check_setting, dials_of, in_script, script_of, scripts, shared_settings, text_of};
pub use run::{ContestRun, Entry, Shared};

use crate::Problem;
use crate::scenario::parse::{Statement, Tokens, line};
use crate::scenario::{Own, Said};
use consistory_kernel::Time;
use consistory_protocols::script::duration_text;
use read::{Draft, canonical, read};

/// The definition of a comparison: its participants and its script. The runs are a function of this value and a time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contest {
    /// The comment lines at the top of the text.
    pub about: Vec<String>,
    /// The custom title, if any.
    pub title: Option<Own>,
    /// The participants, from 2 to 8.
    pub contestants: Vec<Contestant>,
    /// Parameter names and values in the scenario language, applied to every participant that has the parameter.
    pub settings: Vec<(String, String)>,
    /// The actions and the narration, in time order.
    pub script: Vec<Act>,
    /// The end of the script, in microseconds. Never before its last step.
    pub until: Time,
    /// The initial cursor time, in microseconds, or `None` for the start.
    pub cursor: Option<Time>,
}

/// A protocol that takes part in a comparison.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contestant {
    /// The protocol's id.
    pub protocol: String,
    /// Its own parameters, which override the shared ones.
    pub settings: Vec<(String, String)>,
}

/// A timed statement that applies to all participants.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Act {
    /// The time, in microseconds. The statement runs after all simulated events of that time.
    pub at: Time,
    /// The statement in the scenario language, without a time.
    pub statement: String,
}

impl Contest {
    /// Parses a comparison. Its protocols and actions are validated only when it is opened.
    pub fn parse(text: &str) -> Result<Self, Problem> {
        Ok(Self::of(&read(text)?))
    }

    fn of(draft: &Draft<'_>) -> Self {
        let owned = |settings: &[crate::scenario::parse::Setting<'_>]| {
            settings.iter().map(|(name, value)| (name.text.to_owned(), value.text.to_owned())).collect()
        };
        let contestants = draft
            .sides
            .iter()
            .map(|side| Contestant { protocol: side.protocol.text.to_owned(), settings: owned(&side.settings) });
        Self {
            about: draft.about.iter().map(|line| (*line).to_owned()).collect(),
            title: draft.title.clone(),
            contestants: contestants.collect(),
            settings: owned(&draft.settings),
            script: draft.acts.iter().map(|act| Act { at: act.at, statement: act.text.clone() }).collect(),
            until: draft.until,
            cursor: draft.cursor,
        }
    }

    /// Returns the canonical text, which parses to the same comparison.
    pub fn print(&self) -> String {
        let mut lines: Vec<String> = self.about.iter().map(|line| format!("# {line}").trim_end().to_owned()).collect();
        let contestants: Vec<String> = self.contestants.iter().map(Contestant::print).collect();
        lines.push(format!("versus {}", contestants.join(", ")));
        lines.extend(self.title.as_ref().map(|title| format!("title {title}")));
        if !self.settings.is_empty() {
            lines.push(format!("set {}", assignments(&self.settings)));
        }
        lines.extend(self.script.iter().map(|act| format!("at {} {}", duration_text(act.at), act.statement)));
        lines.extend(self.cursor.map(|cursor| format!("cursor {}", duration_text(cursor))));
        let last = self.script.last().map_or(0, |act| act.at);
        if self.until > last {
            lines.push(format!("run {}", duration_text(self.until - last)));
        }
        lines.join("\n") + "\n"
    }

    /// Returns the custom narration with its times.
    pub fn said(&self) -> impl Iterator<Item = (Time, Own)> {
        self.script.iter().filter_map(|act| match line(&mut Tokens::of(&act.statement, 1)).ok()?.statement {
            Statement::Say(Said::Own(own)) => Some((act.at, own)),
            _ => None,
        })
    }

    /// Inserts an action at time `at`, after the script's existing steps at that time.
    pub fn add(&mut self, at: Time, statement: &str) -> Result<(), Problem> {
        let mut tokens = Tokens::of(statement, 1);
        let read = line(&mut tokens)?;
        tokens.finish()?;
        let is_order = |side: &Contestant| {
            crate::known::shown(&side.protocol).is_ok_and(|spec| spec.order_form(read.token.text).is_some())
        };
        let is_act =
            matches!(read.statement, Statement::Set(_) | Statement::Act(_)) || self.contestants.iter().any(is_order);
        if read.at.is_some() || !is_act {
            return Err(read.token.unexpected("contest.expected.act"));
        }
        let place = self.script.partition_point(|act| act.at <= at);
        self.script.insert(place, Act { at, statement: canonical(&Tokens::of(statement, 1).rest()) });
        self.until = self.until.max(at);
        Ok(())
    }
}

impl Contestant {
    /// Formats the participant as it appears after `versus`.
    pub fn print(&self) -> String {
        let parts = [self.protocol.clone(), assignments(&self.settings)];
        parts.iter().filter(|part| !part.is_empty()).map(String::as_str).collect::<Vec<_>>().join(" ")
    }
}

/// Formats settings as `nodes=5 loss=2%`.
pub(crate) fn assignments(settings: &[(String, String)]) -> String {
    settings.iter().map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join(" ")
}
