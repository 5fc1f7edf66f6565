//! Parses, prints and extends the definition of a comparison.

use super::parse::{Draft, DraftParticipant, canonical, parse_draft, standard_text};
use crate::SessionError;
use crate::api::{Comparison, Participant, ScriptStep};
use crate::scenario::parse::{Setting, Statement, Tokens, line};
use crate::scenario::spelling::standard_statement;
use crate::scenario::{Caption, CustomText, assignments};
use consistory_kernel::Time;
use consistory_protocol_api::notation::duration_text;

impl Comparison {
    /// Parses a comparison. Its protocols and actions are validated only when it is opened.
    pub fn parse(text: &str) -> Result<Self, SessionError> {
        let standard = standard_text(text);
        let draft = parse_draft(standard.text()).map_err(|error| standard.explain(error, &[]))?;
        Ok(Self::from_draft(&draft))
    }

    pub(super) fn from_draft(draft: &Draft<'_>) -> Self {
        Self {
            about: draft.about.iter().map(|line| (*line).to_owned()).collect(),
            title: draft.title.clone(),
            contestants: draft.participants.iter().map(Participant::from_draft).collect(),
            settings: owned(&draft.settings),
            script: draft.steps.iter().map(|step| ScriptStep { at: step.at, statement: step.text.clone() }).collect(),
            until: draft.until,
            cursor: draft.cursor,
        }
    }

    /// Returns the canonical text, which parses to the same comparison.
    pub fn print(&self) -> String {
        let mut lines: Vec<String> = self.about.iter().map(|line| format!("# {line}").trim_end().to_owned()).collect();
        let participants: Vec<String> = self.contestants.iter().map(Participant::print).collect();
        lines.push(format!("versus {}", participants.join(", ")));
        lines.extend(self.title.as_ref().map(|title| format!("title {title}")));
        if !self.settings.is_empty() {
            lines.push(format!("set {}", assignments(&self.settings)));
        }
        lines.extend(self.script.iter().map(|step| format!("at {} {}", duration_text(step.at), step.statement)));
        lines.extend(self.cursor.map(|cursor| format!("cursor {}", duration_text(cursor))));
        let last = self.script.last().map_or(0, |step| step.at);
        if self.until > last {
            lines.push(format!("run {}", duration_text(self.until - last)));
        }
        lines.join("\n") + "\n"
    }

    /// Returns the custom narration with its times.
    pub(crate) fn captions(&self) -> impl Iterator<Item = (Time, CustomText)> {
        self.script.iter().filter_map(|step| Some((step.at, caption(step)?)))
    }

    /// Removes the narration after `time`.
    pub(super) fn end_narration(&mut self, time: Time) {
        self.script.retain(|step| step.at <= time || caption(step).is_none());
    }

    /// Inserts an action at time `at`, after the script's existing steps at that time.
    pub fn add(&mut self, at: Time, statement: &str) -> Result<(), SessionError> {
        let statement = &*standard_statement(statement);
        let mut tokens = Tokens::new(statement, 1);
        let parsed = line(&mut tokens)?;
        tokens.finish()?;
        let is_protocol_statement = |participant: &Participant| {
            crate::registry::runnable_spec(&participant.protocol)
                .is_ok_and(|spec| spec.command_form(parsed.token.text).is_some())
        };
        let is_action = matches!(parsed.statement, Statement::Set(_) | Statement::Act(_))
            || self.contestants.iter().any(is_protocol_statement);
        if parsed.at.is_some() || !is_action {
            return Err(parsed.token.unexpected("contest.expected.act"));
        }
        let index = self.script.partition_point(|step| step.at <= at);
        self.script.insert(index, ScriptStep { at, statement: canonical(&Tokens::new(statement, 1).rest()) });
        self.until = self.until.max(at);
        Ok(())
    }
}

impl Participant {
    pub(super) fn from_draft(draft: &DraftParticipant<'_>) -> Self {
        Self { protocol: draft.protocol.text.to_owned(), settings: owned(&draft.settings) }
    }

    /// Formats the participant as it appears after `versus`.
    pub fn print(&self) -> String {
        let parts = [self.protocol.clone(), assignments(&self.settings)];
        parts.iter().filter(|part| !part.is_empty()).map(String::as_str).collect::<Vec<_>>().join(" ")
    }
}

fn owned(settings: &[Setting<'_>]) -> Vec<(String, String)> {
    settings.iter().map(|(name, value)| (name.text.to_owned(), value.text.to_owned())).collect()
}

/// Returns the text of a step, if it is a line of narration.
fn caption(step: &ScriptStep) -> Option<CustomText> {
    match line(&mut Tokens::new(&step.statement, 1)).ok()?.statement {
        Statement::Say(Caption::Own(custom)) => Some(custom),
        _ => None,
    }
}
