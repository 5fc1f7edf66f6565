//! Checks how the diagram shows a violation. The protocol must explain the violation in a sentence, and must mark the
//! evidence. Run the tests with `--nocapture` to read these sentences.
//!
//! A mutant disables one rule of the protocol, and declares which property it thereby breaks (`breaks`). An alert is
//! the protocol's explanation of a violation. An alert may include a conflict: a box that shows two contradictory facts
//! side by side.

use super::agreement::Viewer;
use super::diagrams::{DIAGRAM_ADVICE, ROOM_ADVICE};
use crate::figures::{LANGUAGES, VIEWS, sampled_views, with_wording};
use crate::scenarios::{open_printed, seek};
use crate::suite::Suite;
use consistory_kernel::{AnyWorld, Violation};
use consistory_lab::{DiskFaults, FaultInjector};
use consistory_protocol_api::MutantInfo;
use consistory_sampling as sampling;
use consistory_scene::diagram::Alert;
use consistory_scene::figure::{Figure, Ink, Shape};
use consistory_scene::{CheckState, Tone};
use consistory_session::export::svg::Snapshot;
use consistory_session::words::Language;
use consistory_session::{Command, GalleryItem, LiveRun, Session};
use std::collections::{BTreeMap, BTreeSet};

/// The number of runs with random faults for each mutant.
const SEEDS: u64 = 30;

/// Checks that the protocol has an alert for the violations in random runs of each mutant. Like a user's own run, a
/// random run is not minimal. It may first violate a different property than the mutant declares.
pub fn violations_under_random_faults_have_their_own_sentence(suite: &Suite) -> Vec<String> {
    let spec = suite.spec;
    // Returns the id of the violated property. It is `None` if the run has only reached a resource limit, which the
    // kernel also records as a violation.
    let property_of =
        |violation: &Violation| spec.properties.get(usize::from(violation.property)).map(|property| property.id);
    // For each property and mutant, the first seed whose violation has no alert.
    let mut first_seeds = BTreeMap::new();
    for (number, mutant) in spec.mutants.iter().enumerate() {
        let is_expected = |violation: &Violation| property_of(violation) == Some(mutant.breaks);
        let mutant_mask = 1 << number;
        for seed in 1..=sampling::count(SEEDS) {
            let mut injector = FaultInjector::new(spec, seed, mutant_mask, DiskFaults::Kept);
            injector.inject(&|world: &AnyWorld| world.violations().iter().any(is_expected));
            let violations = injector.world().violations().to_vec();
            let run = injector.into_run();
            // Check the run's first violation. Also check the next violation of the property that the mutant declares.
            let later_expected = violations.iter().skip(1).find(|violation| is_expected(violation));
            for violation in [violations.first(), later_expected].into_iter().flatten() {
                let Some(property) = property_of(violation) else { continue };
                let (world, _) = run.execute(|world| world.steps() > violation.step);
                if spec.violation(&world, violation).is_none() {
                    first_seeds.entry((property, mutant.id)).or_insert(seed);
                }
            }
        }
    }
    let describe = |((property, mutant), seed)| {
        format!("return an alert from `Render::violation` when `{mutant}` breaks `{property}`, as with seed {seed}")
    };
    first_seeds.into_iter().map(describe).collect()
}

/// Checks how the diagram shows a mutant's counterexample, and returns the defects. `text` is the counterexample's
/// scenario.
pub(super) fn counterexample_defects(suite: &Suite, mutant: &MutantInfo, text: &str) -> Vec<String> {
    let name = format!("{}.{}", suite.spec.id, mutant.id);
    if let Some(pictures) = &suite.pictures {
        pictures.write(&format!("{name}.scn"), text);
    }
    let session = at_violation(text).expect("a counterexample has a violation");
    let shown_property = session.main_finding().expect("the cursor is after the violation").property;
    if shown_property != mutant.breaks {
        return vec![format!(
            "{name}: the diagram shows a violation of `{shown_property}`; declare that the mutant breaks that property"
        )];
    }
    defects(suite, &name, &session)
}

/// Checks how the diagram shows a scenario's violation, and returns the defects. A scenario without a violation passes.
pub(super) fn scenario_defects(suite: &Suite, item: &GalleryItem) -> Vec<String> {
    at_violation(item.text()).map(|session| defects(suite, item.id, &session)).unwrap_or_default()
}

/// Opens a scenario right after the violation that the diagram shows. Returns `None` if there is no violation.
fn at_violation(text: &str) -> Option<LiveRun> {
    let mut session = open_printed(text).session;
    let until = session.timeline_outline().until;
    seek(&mut session, until);
    let step = session.main_finding()?.step;
    session.apply(Command::SeekStep { step }).expect("a step of the run");
    Some(session)
}

/// Checks how the diagram shows the violation at the cursor, and returns the defects. Also prints the alert's sentence.
fn defects(suite: &Suite, name: &str, session: &LiveRun) -> Vec<String> {
    let Some(diagram) = session.diagram(None) else { return vec![DIAGRAM_ADVICE.to_owned()] };
    let mut problems = BTreeSet::from_iter(unmet_implications(suite, session));
    let sentence = diagram.alert_sentence().expect("a violated property has an alert");
    if protocol_alert(session).is_none() {
        problems.insert("the sentence names no evidence; return an alert from `Render::violation`".to_owned());
    }
    let snapshot = Snapshot::of(session, None);
    // A quick test run checks only a sample of the views. `turn` decides where the sample starts. It is the number of
    // the current event, so that different violations are checked in different views.
    let turn = session.step().0 as usize;
    for language in LANGUAGES {
        with_wording(session, language, |wording| {
            println!("{name}: {}", (wording.sentence)(sentence));
            for (view, viewport) in sampled_views(turn, language, &VIEWS) {
                let figure = snapshot.figure(viewport, wording);
                problems.extend(figure.defects().iter().map(|defect| format!("{view}: {defect}; {ROOM_ADVICE}")));
                if !marks_evidence(&figure) {
                    problems.insert(format!("{view}: nothing is marked; mark the evidence in `Render::violation`"));
                }
                if suite.is_strict && !shows_two_facts(&figure) {
                    problems
                        .insert(format!("{view}: mark the two elements that conflict, or give the alert a `Conflict`"));
                }
                if let Some(value) = repeated_value(&figure) {
                    problems.insert(format!("both facts of the conflict have the value “{value}”"));
                }
                if let Some(pictures) = &suite.pictures {
                    let picture = snapshot.svg(viewport, wording, &pictures.colours);
                    pictures.write(&format!("{name}.{view}.{}.svg", language.tag()), &picture);
                }
            }
        });
    }
    if suite.is_strict {
        let disagreements = Viewer::new(suite, Language::English).check_frame(name, session);
        problems.extend(disagreements.iter().map(|(defect, example)| format!("{defect} ({example})")));
    }
    problems.iter().map(|defect| format!("{name}, at the violation: {defect}")).collect()
}

/// Returns what the protocol itself says about the violation that the diagram shows.
fn protocol_alert(run: &LiveRun) -> Option<Alert> {
    let spec = run.setup().spec;
    let finding = run.main_finding()?;
    let number = spec.properties.iter().position(|property| property.id == finding.property)?;
    let violations = run.timeline().world().violations();
    let violation = violations.iter().find(|violation| usize::from(violation.property) == number)?;
    spec.violation(&run.timeline().world_after(violation.step)?, violation)
}

/// Returns whether a figure has a red border or a violation mark. The key of a mark starts with `violation/`.
fn marks_evidence(figure: &Figure) -> bool {
    let is_red_border = |shape: &Shape| shape.is_border && matches!(shape.stroke, Some((Ink::Tone(Tone::Bad), _)));
    figure.items().any(|item| item.key.starts_with("violation/") || item.shapes.iter().any(is_red_border))
}

/// Returns whether a figure shows both sides of a violation: as the two facts of a conflict, or as at least two marked
/// elements. A red border around a card does not count.
fn shows_two_facts(figure: &Figure) -> bool {
    let count = |prefix| figure.items().filter(|item| item.key.starts_with(prefix)).count();
    count("conflict/") == 2 || count("violation/") >= 2
}

/// Detects a conflict that makes no sense, such as "7 ≠ 7". Returns the repeated value.
fn repeated_value(figure: &Figure) -> Option<&str> {
    let item = |key: &str| figure.items().find(|item| item.key == key);
    // A fact has two lines: its title and its value.
    let first = &item("conflict/0")?.texts.get(1)?.text;
    let second = &item("conflict/1")?.texts.get(1)?.text;
    let claims_unequal =
        figure.items().any(|item| item.key == "conflict" && item.texts.iter().any(|line| line.text == "≠"));
    (claims_unequal && first == second).then_some(first.as_str())
}

/// Checks the suite's [implications](Suite::implications). For example, a run that violates "election-safety" must
/// also have reached "leader-elected".
fn unmet_implications(suite: &Suite, session: &dyn Session) -> Vec<String> {
    let checks = session.checks();
    let findings = session.findings();
    let mut defects = Vec::new();
    for (violated, implied) in suite.implications {
        let is_violated = findings.iter().any(|finding| finding.property == *violated);
        let implied_checks: Vec<_> = checks.iter().filter(|check| implied.contains(&check.id)).collect();
        let none_is_reached = implied_checks.iter().all(|check| check.state == CheckState::NotYet);
        if is_violated && !implied_checks.is_empty() && none_is_reached {
            defects.push(format!("`{violated}` is violated, so the monitor must reach one of {implied:?}"));
        }
    }
    defects
}
