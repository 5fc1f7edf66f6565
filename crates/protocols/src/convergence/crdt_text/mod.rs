//! Collaborative text editing. `rga` is the sequence CRDT and `op` defines the client operations.

mod op;
mod rga;

use crate::api::metadata::folder;
use crate::api::notation::quoted;
use crate::api::spec::MutantInfo;
use crate::blocks::cards::tone_of;
use crate::blocks::why::about;
use crate::convergence::crdt;
use crate::convergence::crdt::{Config, Crdt, Datatype, Mutant, Ship, Source};
use consistory_kernel::{Chosen, Parameter, ParameterKind, parameters};
use consistory_scene::{Cell, Tone};
pub use op::Op;
use op::Reply;
pub use rga::{Letter, Rga};

/// The replicated text protocol.
pub type Registered = Crdt<Rga>;

/// The number of characters, tombstones included, beyond which a replica rejects inserts. The limit exists because a
/// run compares and renders whole texts on every edit.
pub const LETTERS_MAX: u32 = 2_000;

/// An edit: the inserted or deleted characters.
#[derive(Clone, Debug, Hash)]
pub struct Effect {
    letters: Vec<Letter>,
    position: u32,
    /// Set in the naive variant, where every replica applies the edit at the same index regardless of concurrent edits.
    by_position: bool,
}

impl Datatype for Rga {
    type Op = Op;
    type Kind = ();
    type Effect = Effect;

    folder!("crdt-text" and crdt);
    const PARAMETERS: &'static [Parameter<Config<()>>] = parameters! { "crdt.parameter." {
        fixed ship: ParameterKind::Choice(Ship::CHOICES),
        live every: crdt::EVERY,
    } };
    const MUTANTS: &'static [MutantInfo] = Mutant::ROWS;
    const SAYS: &'static str = "crdt-text.cells";
    const DONE: Reply = None;

    fn query(&self, op: &Op, updates: u32) -> Option<Reply> {
        (*op == Op::Read).then(|| Some((self.text(), updates)))
    }

    fn prepare(&self, (): (), op: &Op, source: Source<'_>) -> Result<Effect, &'static str> {
        let (position, letters) = match op {
            Op::Read => unreachable!("a read is a query"),
            Op::Type(_, text) if self.letters().count() + text.chars().count() > LETTERS_MAX as usize => {
                return Err("crdt-text.full");
            }
            Op::Type(position, text) => (*position, self.typed(source.node, *position as usize, text)),
            Op::Erase(position, count) => (*position, self.erased(*position as usize, *count as usize)),
        };
        Ok(Effect { letters, position, by_position: false })
    }

    fn naive(&self, (): (), effect: &Effect) -> Effect {
        Effect { by_position: true, ..effect.clone() }
    }

    fn apply(&mut self, Effect { letters, position, by_position }: &Effect) {
        let here = letters.first().filter(|_| *by_position).map(|first| {
            if first.is_removed {
                return self.erased(*position as usize, letters.len());
            }
            self.typed(
                first.writer(),
                *position as usize,
                &letters.iter().map(|letter| letter.sign).collect::<String>(),
            )
        });
        for letter in here.as_ref().unwrap_or(letters) {
            self.integrate(*letter);
        }
    }

    fn delta(&self, effect: &Effect) -> Self {
        let mut delta = Self::default();
        delta.merge(effect.letters.iter());
        delta
    }

    fn join(&mut self, other: &Self) {
        self.merge(other.letters());
    }

    fn bytes(&self) -> usize {
        self.letters().map(|letter| 13 + letter.sign.len_utf8()).sum()
    }

    fn value(&self) -> String {
        quoted(&self.text())
    }

    fn cells(&self) -> Vec<Cell> {
        let cell = |letter: &Letter| {
            let cell = Cell::new(letter.sign.into(), tone_of(letter.writer()), about("crdt.from", letter.writer()));
            if letter.is_removed { cell.open() } else { cell }
        };
        self.letters().map(cell).collect()
    }

    fn stretches(&self) -> Option<Vec<(String, Tone, bool)>> {
        let mut stretches: Vec<(String, Tone, bool)> = Vec::new();
        for letter in self.letters() {
            let look = (tone_of(letter.writer()), letter.is_removed);
            match stretches.last_mut() {
                Some((text, tone, is_removed)) if (*tone, *is_removed) == look => text.push(letter.sign),
                Some(_) | None => stretches.push((letter.sign.into(), look.0, look.1)),
            }
        }
        Some(stretches)
    }
}
