//! Every violation that a disabled rule causes is shown in the diagram, with its own sentence and marked evidence.
//!
//! `--nocapture` prints the sentences. `PICTURES=folder` also writes each counterexample there, as a scenario and as SVG.

use crate::figures::{LANGUAGES, VIEWS, figure, with_wording};
use consistory_kernel::{AnyWorld, Violation};
use consistory_lab::{DiskFaults, FaultInjector};
use consistory_protocols::{AnySpec, MutantInfo};
use consistory_scene::CheckState;
use consistory_scene::Tone;
use consistory_scene::figure::{Ink, Shape};
use consistory_session::export::svg::{Colours, Snapshot, Theme};
use consistory_session::{Command, Session, gallery, open_scenario};
use std::collections::BTreeSet;
use std::path::Path;

/// The number of runs with random faults that each mutant's violations are taken from, besides its counterexample.
const SEEDS: u64 = 30;

/// Safety properties, each with the reachability properties of which one must be reached when it is violated. Otherwise
/// the list of properties contradicts itself, as in "a committed entry was lost" beside "no entry is committed".
const IMPLICATIONS: &[(&str, &[&str])] = &[
    ("election-safety", &["leader-elected"]),
    ("leader-completeness", &["entry-committed"]),
    ("agreement", &["chosen", "decided"]),
    ("chosen-is-kept", &["chosen"]),
    ("chosen-is-stable", &["chosen"]),
    ("fresh-reads", &["stale-read"]),
    ("atomicity", &["committed"]),
    ("atomicity", &["aborted"]),
    ("stable-decision", &["committed"]),
    ("stable-decision", &["aborted"]),
    ("true-siblings", &["false-sibling"]),
    ("chosen-order", &["overtaken", "answer-first", "orders-differ"]),
    ("no-key-lost", &["key-lost"]),
    ("finds-closest", &["missed"]),
];

/// Returns the violated properties whose implications the protocol lists as not reached.
fn contradictions(session: &dyn Session) -> Vec<String> {
    let (checks, findings) = (session.checks(), session.findings());
    let contradicts = |(violated, implied): &&(&str, &[&str])| {
        let mut listed = checks.iter().filter(|check| implied.contains(&check.id)).peekable();
        findings.iter().any(|finding| finding.property == *violated)
            && listed.peek().is_some()
            && listed.all(|check| check.state == CheckState::NotYet)
    };
    let describe = |(violated, implied): &(&str, &[&str])| format!("{violated} is violated without {implied:?}");
    IMPLICATIONS.iter().filter(contradicts).map(describe).collect()
}

/// Opens a scenario right after the violation that the diagram shows, if it has one.
fn at_violation(text: &str) -> Option<Box<dyn Session>> {
    let mut session = open_scenario(text).expect(text).session;
    session.apply(Command::Seek { to: session.timeline().until }).expect("the end of the run");
    let step = session.main_finding()?.step;
    session.apply(Command::SeekStep { step }).expect("a step of the run");
    Some(session)
}

/// Returns what is wrong with the way that the violation at the cursor is shown, and prints its sentence.
fn defects(name: &str, session: &dyn Session) -> BTreeSet<String> {
    let mut found: BTreeSet<String> = contradictions(session).iter().map(|line| format!("{name}: {line}")).collect();
    let diagram = session.diagram(None).expect("every protocol has a diagram");
    let sentence = diagram.alert_sentence().expect("a violated property has an alert");
    if sentence.key == "diagram.violated_at" {
        found.insert(format!("{name}: the sentence names no evidence"));
    }
    for language in LANGUAGES {
        println!("{name}: {}", with_wording(session, language, |wording| (wording.sentence)(sentence)));
        for (view, viewport) in VIEWS {
            let figure = figure(session, None, viewport, language);
            let mut defects = figure.defects();
            let is_red_border =
                |shape: &Shape| shape.is_border && matches!(shape.stroke, Some((Ink::Tone(Tone::Bad), _)));
            let is_marked =
                figure.items().any(|item| item.key.starts_with("violation/") || item.shapes.iter().any(is_red_border));
            defects.extend((!is_marked).then(|| "nothing is marked".to_owned()));
            found.extend(defects.into_iter().map(|defect| format!("{name}, {view}: {defect}")));
        }
    }
    found
}

fn write_pictures(folder: &Path, name: &str, text: &str, session: &dyn Session) {
    let colours =
        Colours::from_style_sheet(include_str!("../../../../styles/tokens.css"), Theme::Light).expect("all colours");
    let write = |file: String, content: &str| std::fs::write(folder.join(file), content).expect("a writable folder");
    write(format!("{name}.scn"), text);
    let snapshot = Snapshot::of(session, None);
    for ((view, viewport), language) in VIEWS.into_iter().flat_map(|view| LANGUAGES.map(|language| (view, language))) {
        let picture = with_wording(session, language, |wording| snapshot.svg(viewport, wording, &colours));
        write(format!("{name}.{view}.{}.svg", language.tag()), &picture);
    }
}

/// Returns what is wrong with the way that a mutant's counterexample, given as a scenario, is shown.
pub(crate) fn counterexample_defects(spec: &AnySpec, mutant: &MutantInfo, text: &str) -> BTreeSet<String> {
    let name = format!("{}.{}", spec.id, mutant.id);
    let session = at_violation(text).expect("a counterexample has a violation");
    assert_eq!(session.main_finding().map(|finding| finding.property), Some(mutant.breaks), "{name}");
    if let Some(folder) = std::env::var_os("PICTURES") {
        write_pictures(Path::new(&folder), &name, text, &*session);
    }
    defects(&name, &*session)
}

#[test]
fn violations_in_the_gallery_show_their_evidence() {
    let specs = crate::specs();
    let items = gallery().iter().filter(|item| specs.iter().any(|spec| spec.id == item.protocol));
    let violating = items.filter_map(|item| Some((item.id, at_violation(item.text())?)));
    // A large cluster has no diagram.
    let drawn = violating.filter(|(_, session)| session.scene().crowd.is_none());
    let found: Vec<String> = drawn.flat_map(|(id, session)| defects(id, &*session)).collect();
    assert!(found.is_empty(), "{}", found.join("\n"));
}

/// A user's own run is not minimal, and may violate another property before the one that the mutant names.
#[test]
fn violations_under_random_faults_have_their_own_sentence() {
    let mut found = BTreeSet::new();
    for spec in crate::specs() {
        for (number, mutant) in spec.mutants.iter().enumerate() {
            // Reaching a resource limit is a violation without a property.
            let id_of = |violation: &Violation| spec.properties.get(usize::from(violation.property)).map(|row| row.id);
            let is_named = |violation: &&Violation| id_of(violation) == Some(mutant.breaks);
            for seed in 1..=SEEDS {
                let mut injector = FaultInjector::new(spec, seed, 1 << number, DiskFaults::Kept);
                injector.inject(&|world: &AnyWorld| world.violations().iter().any(|violation| is_named(&violation)));
                let violations = injector.world().violations().to_vec();
                let run = injector.into_run();
                for violation in violations.first().into_iter().chain(violations.iter().skip(1).find(is_named)) {
                    let Some(property) = id_of(violation) else { continue };
                    let (world, _) = run.execute(|world| world.steps() > violation.step);
                    if spec.violation(&world, violation).is_none() {
                        found.insert(format!("{} {property} with {}, seed {seed}", spec.id, mutant.id));
                    }
                }
            }
        }
    }
    assert!(found.is_empty(), "no sentence for {found:#?}");
}
