//! Under random faults, no property is violated without a mutant, and each mutant violates one.

use consistory_lab::{Catch, Disks, Quarry, hunt, soak};
use consistory_scene::Expectation;
use consistory_session::{gallery, open, open_scenario};

/// The number of seeds that must pass. `cargo xtask soak` tries 10,000.
const STORMS: u64 = 300;

/// Regression seeds that once exposed a bug, by protocol.
const FOUND: &[(&str, &[u64])] = &[
    ("abd", &[58_604]),
    ("chandy-lamport", &[345_992]),
    ("crdt-counter", &[694_247]),
    ("paxos-commit", &[3_296, 22_275]),
    ("primary-backup", &[197, 1_907, 21_328, 27_063]),
    ("quorum-store", &[31, 57, 3_870, 14_064, 14_940, 33_096, 644_681]),
    ("two-phase-commit", &[21_872]),
];

/// The number of runs within which a search must find a mutant's violation.
const HUNT: u64 = 10_000;

#[test]
fn nothing_breaks_under_random_faults() {
    for spec in crate::specs() {
        let (mut ok, mut edits) = (0, 0);
        let found = FOUND.iter().filter(|(id, _)| *id == spec.id).flat_map(|(_, seeds)| *seeds);
        for seed in (1..=STORMS).chain(found.copied()) {
            match soak(spec, seed, 0) {
                Ok(soaked) => {
                    ok += soaked.counters.operations_ok;
                    edits += soaked.edits;
                }
                Err(failure) => {
                    panic!("{}, seed {seed}: {}\n{}", spec.id, failure.trouble, failure.run.text());
                }
            }
        }
        assert!(
            !spec.has_clients() || ok > 2 * STORMS,
            "{}: only {ok} operations succeeded, so the soak tests cover little",
            spec.id
        );
        assert!(edits as u64 > 20 * STORMS, "{}: only {edits} edits, so the soak tests cover little", spec.id);
    }
}

/// Checks that shrinking added no edits, and that the counterexample's scenario reproduces the violation by itself.
fn is_small_and_again_violated(catch: &Catch, mutant: &str) {
    assert!(catch.run.edits.len() <= catch.edits_before, "{mutant}: shrinking made it larger");
    let text = catch.text();
    let opened = open_scenario(&text).unwrap_or_else(|problem| panic!("{mutant}: {problem:?}\n{text}"));
    assert_eq!(opened.unmet, [], "{mutant}:\n{text}");
    let property = catch.run.setup.spec.properties[usize::from(catch.property)].id;
    let broken = opened.session.findings().iter().any(|finding| finding.property == property);
    assert!(broken, "{mutant} does not break {property} again:\n{text}");
}

#[test]
fn every_mutant_breaks_the_property_that_it_names() {
    for spec in crate::specs() {
        for (number, mutant) in spec.mutants.iter().enumerate() {
            let property = (0_u8..).zip(spec.properties).find(|(_, property)| property.id == mutant.breaks);
            let (property, _) = property.unwrap_or_else(|| panic!("{} breaks {}", mutant.id, mutant.breaks));
            let quarry = Quarry { mutants: 1 << number, property: Some(property), disks: Disks::Kept };
            let hunted = hunt(spec, quarry, |runs| runs < HUNT);
            let catch = hunted.catch.unwrap_or_else(|| panic!("{}: {} breaks nothing", spec.id, mutant.id));
            assert_eq!(catch.property, property);
            is_small_and_again_violated(&catch, mutant.id);
        }
    }
}

#[test]
fn every_always_property_is_broken_by_some_mutant() {
    for spec in crate::specs() {
        for property in spec.properties.iter().filter(|property| property.expectation == Expectation::Always) {
            let is_guarded = spec.mutants.iter().any(|mutant| mutant.breaks == property.id);
            assert!(is_guarded, "{}: no mutant breaks {}, so its check is untested", spec.id, property.id);
        }
    }
}

#[test]
fn every_sometimes_property_is_reached() {
    for spec in crate::specs() {
        let storms =
            (1..=60).filter_map(|seed| soak(spec, seed, 0).ok()).fold(0, |reached, soaked| reached | soaked.reached);
        let sometimes = spec.properties.iter().enumerate();
        let sometimes = sometimes.filter(|(_, property)| property.expectation == Expectation::Sometimes);
        for (number, property) in sometimes {
            let by_storm = storms >> number & 1 == 1;
            let reached = |id: &str| {
                let text = open(&format!("#/p/{id}")).expect("it is in the gallery").session.scenario_text();
                let text = format!("{text}expect {} reached\n", property.id);
                open_scenario(&text).expect("generated scenario is valid").unmet.is_empty()
            };
            let mut scenarios = gallery().iter().filter(|item| item.protocol == spec.id).map(|item| item.id);
            assert!(by_storm || scenarios.any(reached), "{}: nothing reaches {}", spec.id, property.id);
        }
    }
}
