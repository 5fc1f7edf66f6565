//! Parses, prints and extends the definition of a comparison.

use super::parse::{Draft, canonical, read};
use crate::api::{Act, Contest, Contestant};
use crate::error::Problem;
use crate::scenario::parse::{Statement, Tokens, line};
use crate::scenario::{Own, Said};
use consistory_kernel::Time;
use consistory_protocols::script::duration_text;

impl Contest {
    /// Parses a comparison. Its protocols and actions are validated only when it is opened.
    pub fn parse(text: &str) -> Result<Self, Problem> {
        Ok(Self::of(&read(text)?))
    }

    pub(super) fn of(draft: &Draft<'_>) -> Self {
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
            crate::registry::shown(&side.protocol).is_ok_and(|spec| spec.order_form(read.token.text).is_some())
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
