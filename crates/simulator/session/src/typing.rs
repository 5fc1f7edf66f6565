//! Converts edits in a text field into client operations.

use crate::api::{Command, EditCommand, Session};
use consistory_protocol_api::notation::{is_control, percent_text, quoted};

/// The replacement of one range of a text, counted in characters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    position: usize,
    erased: usize,
    typed: String,
}

impl Change {
    /// Returns the change from `old` to `new`: everything between their common prefix and their common suffix.
    pub fn between(old: &str, new: &str) -> Self {
        let [old, new] = [old, new].map(|text| text.chars().collect::<Vec<_>>());
        let is_same = |(one, other): &(&char, &char)| one == other;
        let position = old.iter().zip(&new).take_while(is_same).count();
        let suffix = old[position..].iter().rev().zip(new[position..].iter().rev()).take_while(is_same).count();
        let typed = new[position..new.len() - suffix]
            .iter()
            .map(|character| if is_control(*character) { ' ' } else { *character });
        Self { position, erased: old.len() - suffix - position, typed: typed.collect() }
    }

    /// Maps a position in the old text to the new text.
    pub fn moves(&self, position: usize) -> usize {
        if position <= self.position {
            position
        } else {
            position.saturating_sub(self.erased).max(self.position) + self.typed.chars().count()
        }
    }

    /// Transforms this change to apply after the concurrent change `other`, preserving what `other` inserted. Returns
    /// the deletion after `other`'s range, then the rest of the change.
    pub fn after(self, other: &Self) -> [Self; 2] {
        let end = self.position + self.erased;
        let after = end.saturating_sub(self.position.max(other.position + other.erased));
        let before = end.min(other.position).saturating_sub(self.position);
        [
            Self { position: other.moves(end) - after, erased: after, typed: String::new() },
            Self { position: other.moves(self.position), erased: before, ..self },
        ]
    }

    /// Returns the commands that apply the change now. Keystrokes are local, so requests and responses are delivered at
    /// once and without loss.
    pub fn commands(&self, client: &str, node: &str, session: &dyn Session) -> Vec<Command> {
        let Self { position, erased, typed } = self;
        let erase = (*erased > 0).then(|| format!("erase {position} {erased}"));
        let operations =
            erase.into_iter().chain((!typed.is_empty()).then(|| format!("type {position} {}", quoted(typed))));
        let mut statements = Vec::new();
        for operation in operations {
            statements.push(format!("client {client} via {node} {operation}"));
            statements.push(format!("deliver {client} -> {node} request"));
            statements.push(format!("deliver {node} -> {client} response"));
        }
        let loss = session.as_run().map_or(0, |run| run.timeline().world().network().loss);
        if loss > 0 && !statements.is_empty() {
            statements.insert(0, "set loss=0%".to_owned());
            statements.push(format!("set loss={}", percent_text(loss)));
        }
        statements
            .into_iter()
            .flat_map(|text| [Command::Edit(EditCommand::Statement(text)), Command::Advance { to: session.now() }])
            .collect()
    }
}

/// Quotes pasted text as one token of a statement. Line breaks and other control characters become spaces.
pub fn one_line(text: &str) -> String {
    quoted(&text.replace(is_control, " "))
}
