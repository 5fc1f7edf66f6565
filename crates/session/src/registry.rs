//! The registry of protocols whose code is loaded.
//!
//! The page loads a protocol on demand in two parts: the code that runs and draws it, then the code that answers
//! queries. [`learn_spec`] and [`learn_answers`] register them. A call that needs a missing part returns a [`Problem`]
//! that lists it in [`lacks`](Problem::lacks); the caller loads the part and retries. With the feature
//! `every-protocol`, nothing is missing.

use crate::error::{Lack, Problem};
use crate::words::Language;
use consistory_protocols::words::Words;
use consistory_protocols::{AnyAnswers, AnySpec, FIRST, IDS};
use consistory_scene::{Arg, Text};
use std::cell::{Cell, RefCell};

thread_local! {
    static SPECS: RefCell<Vec<&'static AnySpec>> = RefCell::new(vec![FIRST]);
    static MORE: Cell<Option<Words>> = const { Cell::new(None) };
    static ANSWERS: RefCell<Vec<&'static AnyAnswers>> = const { RefCell::new(Vec::new()) };
}

/// Registers the code that runs and draws a protocol.
pub fn learn_spec(spec: &'static AnySpec) {
    // Several callers may have been waiting for the same download.
    if shown(spec.id).is_err() {
        SPECS.with_borrow_mut(|known| known.push(spec));
    }
}

/// Registers the code that answers queries about a protocol's runs.
pub fn learn_answers(new: &'static AnyAnswers) {
    if answers(new.id).is_none() {
        ANSWERS.with_borrow_mut(|known| known.push(new));
    }
}

/// Registers the guide's translations.
pub fn learn_words(words: Words) {
    MORE.set(Some(words));
}

/// Returns a protocol if both its parts are loaded. The error lists the missing parts, or says that the id is unknown.
pub fn learned(protocol: &str) -> Result<&'static AnySpec, Problem> {
    let id = id_of(protocol)?;
    let spec = shown(id);
    if answers(id).is_some() {
        return spec;
    }
    let mut lacks = spec.err().map(|problem| problem.lacks).unwrap_or_default();
    lacks.push(Lack::Answers(id));
    Err(Problem::lacking(lacks))
}

/// Returns a protocol if the code that runs and draws it is loaded.
pub(crate) fn shown(protocol: &str) -> Result<&'static AnySpec, Problem> {
    let id = id_of(protocol)?;
    let known = SPECS.with_borrow(|known| known.iter().find(|spec| spec.id == id).copied());
    known.or_else(|| Some(anyway(id)?.0)).ok_or_else(|| Problem::lacking(vec![Lack::Spec(id)]))
}

/// Returns a protocol's query functions if they are loaded.
pub(crate) fn answers(id: &str) -> Option<&'static AnyAnswers> {
    let known = ANSWERS.with_borrow(|known| known.iter().find(|answers| answers.id == id).copied());
    known.or_else(|| Some(anyway(id)?.1))
}

/// Returns the template of `key` from the registered protocols or the guide, or `None` if none of them has it.
pub fn loaded_template(language: Language, key: &str) -> Option<&'static str> {
    let among = |tables: &[Words]| tables.iter().find_map(|words| words.template(language.tag(), key));
    let shown = SPECS.with_borrow(|known| known.iter().find_map(|spec| among(spec.words)));
    shown
        .or_else(|| ANSWERS.with_borrow(|known| known.iter().find_map(|answers| among(answers.words))))
        .or_else(|| among(MORE.get().as_slice()))
}

/// Returns the legend of a protocol's messages, client messages included. Empty if the protocol is not loaded.
pub fn messages(protocol: &str) -> Vec<consistory_scene::MessageSign> {
    learned(protocol).map(consistory_protocols::looks::messages).unwrap_or_default()
}

fn id_of(protocol: &str) -> Result<&'static str, Problem> {
    IDS.iter().find(|id| **id == protocol).copied().ok_or_else(|| no_protocol(protocol))
}

/// Returns a statically linked protocol, which needs no registration.
#[cfg(feature = "every-protocol")]
fn anyway(id: &str) -> Option<(&'static AnySpec, &'static AnyAnswers)> {
    consistory_protocols::spec_of(id).map(|spec| (spec, spec.answers()))
}

#[cfg(not(feature = "every-protocol"))]
fn anyway(_: &str) -> Option<(&'static AnySpec, &'static AnyAnswers)> {
    None
}

/// Returns the error for an unknown protocol id.
pub(crate) fn no_protocol(name: &str) -> Problem {
    let text = Text::key("problem.protocol").with("name", Arg::Plain(name.to_owned()));
    // The full list is too long for a message, so suggest ids with the same first letter first.
    let is_alike = |id: &&&str| id.get(..1) == name.get(..1);
    let some: Vec<&str> =
        IDS.iter().filter(is_alike).chain(IDS.iter().filter(|id| !is_alike(id))).take(9).copied().collect();
    Problem::new(text.with("known", Arg::Plain(some.join(", "))))
}
