//! The registry of protocols whose code is loaded.
//!
//! The page loads a protocol on demand in two parts: the code that runs and draws it, then the code that answers
//! queries. [`register_spec`] and [`register_answers`] register them. A call that needs a missing part returns a
//! [`SessionError`] that lists it in [`lacks`](SessionError::lacks); the caller loads the part and retries. Other programs
//! link all protocols in their [`Registry`], so nothing is missing.

use crate::ErrorMessage;
use crate::added::{self, added_protocols};
use crate::error::{MissingCode, SessionError};
use crate::words::Language;
use consistory_protocol_api::{AnyInspector, AnySpec, Registry, Words};
use consistory_scene::Arg;
use std::cell::RefCell;

thread_local! {
    static SPECS: RefCell<Vec<&'static AnySpec>> = const { RefCell::new(Vec::new()) };
    static WORDS: RefCell<Vec<Words>> = const { RefCell::new(Vec::new()) };
    static ANSWERS: RefCell<Vec<&'static AnyInspector>> = const { RefCell::new(Vec::new()) };
}

/// Registers the code that runs and draws a protocol.
pub fn register_spec(spec: &'static AnySpec) {
    // Several callers may have been waiting for the same download.
    if runnable_spec(spec.id).is_err() {
        SPECS.with_borrow_mut(|registered| registered.push(spec));
    }
}

/// Registers the code that answers queries about a protocol's runs.
pub fn register_answers(new: &'static AnyInspector) {
    if answers(new.id).is_none() {
        ANSWERS.with_borrow_mut(|registered| registered.push(new));
    }
}

/// Registers translations that are loaded on their own, such as the guide's.
pub fn register_words(words: Words) {
    WORDS.with_borrow_mut(|registered| {
        if registered.iter().all(|known| known.en.0 != words.en.0) {
            registered.push(words);
        }
    });
}

/// Returns a protocol if both its parts are loaded. The error lists the missing parts, or says that the id is unknown.
pub fn loaded_spec(protocol: &str) -> Result<&'static AnySpec, SessionError> {
    let id = id_of(protocol)?;
    let spec = runnable_spec(id);
    if answers(id).is_some() {
        return spec;
    }
    let mut missing = spec.err().map(|error| error.lacks).unwrap_or_default();
    missing.push(MissingCode::Answers(id));
    Err(SessionError::not_loaded(missing))
}

/// Returns a protocol if the code that runs and draws it is loaded.
pub(crate) fn runnable_spec(protocol: &str) -> Result<&'static AnySpec, SessionError> {
    let id = id_of(protocol)?;
    let registered = SPECS.with_borrow(|registered| registered.iter().find(|spec| spec.id == id).copied());
    registered.or_else(|| linked(id)).ok_or_else(|| SessionError::not_loaded(vec![MissingCode::Spec(id)]))
}

/// Returns a protocol's query functions if they are loaded.
pub fn answers(id: &str) -> Option<&'static AnyInspector> {
    let registered = ANSWERS.with_borrow(|registered| registered.iter().find(|answers| answers.id == id).copied());
    if !AnySpec::LINKS_TOOLS {
        return registered;
    }
    registered.or_else(|| linked(id).map(AnySpec::inspector))
}

/// Returns the template of `key` from the linked and registered protocols and translations.
pub fn loaded_template(language: Language, key: &str) -> Option<&'static str> {
    find_in_words(&|words| words.template(language.tag(), key))
}

/// Returns the first result of `find` among the translations of the linked and registered code.
pub(crate) fn find_in_words(find: &dyn Fn(&Words) -> Option<&'static str>) -> Option<&'static str> {
    let in_specs = |specs: &[&AnySpec]| specs.iter().flat_map(|spec| spec.words).find_map(find);
    let registry = Registry::installed();
    let shared = registry.words.iter().find_map(find);
    shared
        .or_else(|| in_specs(registry.linked))
        .or_else(|| SPECS.with_borrow(|registered| in_specs(registered)))
        .or_else(|| in_specs(added_protocols()))
        .or_else(|| WORDS.with_borrow(|registered| registered.iter().find_map(find)))
}

/// Returns the legend of a protocol's messages, client messages included. Empty if the protocol is not loaded.
pub fn messages(protocol: &str) -> Vec<consistory_scene::LegendEntry> {
    loaded_spec(protocol).map(consistory_protocol_api::message_style::legend).unwrap_or_default()
}

fn id_of(protocol: &str) -> Result<&'static str, SessionError> {
    // The hosts of users' programs are registered, but not listed.
    let registered = || SPECS.with_borrow(|specs| specs.iter().map(|spec| spec.id).find(|id| *id == protocol));
    protocol_ids().find(|id| *id == protocol).or_else(registered).ok_or_else(|| no_protocol(protocol))
}

/// Returns the ids of the built-in protocols in teaching order, followed by those of the added ones.
pub fn protocol_ids() -> impl Iterator<Item = &'static str> + Clone {
    Registry::installed().listings().map(|listing| listing.id).chain(added_protocols().iter().map(|spec| spec.id))
}

/// Returns a protocol that needs no registration, because it was added or is linked statically.
fn linked(id: &str) -> Option<&'static AnySpec> {
    Registry::installed().linked.iter().find(|spec| spec.id == id).copied().or_else(|| added::find(id))
}

/// Returns the error for an unknown protocol id.
pub(crate) fn no_protocol(name: &str) -> SessionError {
    let text = ErrorMessage::UnknownProtocol.with("name", name);
    // The full list is too long for a message, so suggest ids with the same first letter first.
    let same_initial = |id: &&str| id.get(..1) == name.get(..1);
    let suggestions: Vec<&str> =
        protocol_ids().filter(same_initial).chain(protocol_ids().filter(|id| !same_initial(id))).take(9).collect();
    SessionError::new(text.with("known", Arg::Plain(suggestions.join(", "))))
}
