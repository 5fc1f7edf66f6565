//! Tests of the gallery, the list of built-in scenarios, in addition to the generic tests. A pinned digest is a stored
//! hash of a run, which detects any change to that run.

use crate::pinned_digests;
use consistory_protocols::words;
use consistory_protocols::{SPECS, spec_of};
use consistory_session::{Command, GalleryItem, Session, gallery};
use consistory_testing::{open_address, selected_scenarios};
use std::collections::BTreeSet;

#[test]
fn each_scenario_has_its_pinned_digest_and_needs_only_its_own_translations() {
    let mut failures = Vec::new();
    for item in selected_scenarios() {
        let address = format!("#/p/{}", item.id);
        let mut session = open_address(&address).session;
        failures.extend(pinned_digests::check(&address, session.timeline().tip().digest()).err());
        assert_needs_no_translations_of_another_protocol(item, &mut session);
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn the_default_scenario_of_each_protocol_has_its_pinned_digest() {
    let protocols: BTreeSet<_> = selected_scenarios().iter().map(|item| item.protocol).collect();
    for address in protocols.into_iter().map(|protocol| format!("#/p/{protocol}")) {
        let digest = open_address(&address).session.timeline().tip().digest();
        assert_eq!(pinned_digests::check(&address, digest), Ok(()));
    }
}

/// If no scenario had the comment `# repair`, the generic test of repairs would check nothing.
#[test]
fn some_scenario_marks_a_repair() {
    assert!(gallery().iter().any(|item| item.text().contains("# repair")));
}

/// The page loads only the translations of the protocol that it shows.
fn assert_needs_no_translations_of_another_protocol(item: &GalleryItem, session: &mut dyn Session) {
    let spec = spec_of(item.protocol).unwrap();
    session.apply(Command::Seek { to: session.timeline().until }).unwrap();
    let feed_lines_max = 200;
    let includes_deliveries_and_timers = false;
    let feed = session.feed(feed_lines_max, includes_deliveries_and_timers);
    // To find the translation keys, format everything that the page shows with `Debug`. Any quoted string that contains
    // a dot may be a key.
    let shown = format!("{:?}", (session.scene(), feed, session.board()));
    let keys: BTreeSet<&str> = shown.split('"').filter(|text| text.contains('.')).collect();
    // The page loads the tables that all protocols share, and the tables of this protocol.
    let tables = [words::WORDS].iter().chain(spec.words);
    for key in keys {
        let is_loaded = tables.clone().any(|table| table.template("en", key).is_some());
        let mut all_tables = SPECS.iter().flat_map(|spec| spec.words).chain([&words::GALLERY, &words::EXPLANATIONS]);
        let is_translation_key = all_tables.any(|table| table.template("en", key).is_some());
        assert!(is_loaded || !is_translation_key, "{} shows {key}", item.id);
    }
}
