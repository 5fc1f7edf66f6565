//! Explains a violation that happens by design: which faults and settings of the run break the assumptions of its
//! protocol.
//!
//! A setup is *safe* if the protocol's guarantees hold for it, which `spec.promises(setup)` reports. The protocol does
//! not say why a setup is unsafe. To find the settings that are to blame, this module changes one setting at a time,
//! and asks the protocol again.

use super::panels;
use super::run::LiveRun;
use crate::scenario::parameters::{self, ParameterInfo};
use crate::views::bisect::first_step;
use crate::views::feed;
use crate::views::repeats::is_loss;
use crate::words::args::{list, plain};
use consistory_kernel::{AnyWorld, Fault, Latency, ParameterKind, StepId};
use consistory_protocol_api::notation::{duration_text, latency_text, percent_text};
use consistory_protocol_api::{AnySetup, Recording};
use consistory_scene::{Arg, Text, text};

/// The faults that a run can suffer, each with the key of the assumption that excludes it.
const ASSUMPTIONS: [(Fault, &str); 9] = [
    (Fault::DiskLoss, "assumption.disks"),
    (Fault::TooManyByzantine, "assumption.byzantine"),
    (Fault::Crash, "assumption.crashes"),
    (Fault::Pause, "assumption.speed"),
    (Fault::Slow, "assumption.speed"),
    (Fault::SlowDisk, "assumption.speed"),
    (Fault::Clock, "assumption.clocks"),
    (Fault::Drift, "assumption.clocks"),
    (Fault::Message, "assumption.messages"),
];

impl LiveRun {
    /// Describes each assumption that the run had broken by the time it violated `property`, given by its id. The
    /// result is empty unless the property is violated at the cursor, and that violation is by design.
    pub fn exceeded_assumptions(&self, property: &str) -> Vec<Text> {
        let Some(world) = self.world_at_expected_violation(property) else { return Vec::new() };
        let mut sentences: Vec<Text> = ASSUMPTIONS
            .iter()
            .filter_map(|(fault, key)| describe_untolerated_fault(&self.timeline, &world, *fault, key))
            .collect();
        // Several kinds of fault can break the same assumption. Each assumption is named once.
        sentences.dedup_by_key(|sentence| sentence.key);
        // A property's `beyond` text names the conditions under which the property is not guaranteed. If there is no
        // such text, only a lost disk can violate the property, so the settings are not to blame.
        let is_conditional =
            self.setup.spec.properties.iter().any(|known| known.id == property && known.beyond.is_some());
        if is_conditional {
            let AnySetup { nodes, policy, config, network, .. } = self.setup.spec.setup_at(&world);
            let setup = AnySetup { nodes, policy, config, network, ..self.setup.clone() };
            sentences.extend(describe_unsafe_settings(&setup, &world));
        }
        sentences
    }

    /// Returns the world right after the property with this id was violated, if that violation is by design.
    fn world_at_expected_violation(&self, id: &str) -> Option<AnyWorld> {
        let (number, property) =
            self.setup.spec.properties.iter().enumerate().find(|(_, property)| property.id == id)?;
        let violation =
            self.timeline.world().violations().iter().find(|violation| usize::from(violation.property) == number)?;
        // `caveat` returns `None` if the run met the protocol's assumptions. The violation is then not by design.
        panels::caveat(&self.timeline, property, number)?;
        self.timeline.world_after(violation.step)
    }
}

/// Describes the first fault of the kind `fault` in the history of `world`. Returns `None` if there was no such fault,
/// or if the protocol tolerates that kind.
fn describe_untolerated_fault(timeline: &Recording, world: &AnyWorld, fault: Fault, key: &'static str) -> Option<Text> {
    if timeline.spec.tolerates(fault) || !world.faults().contains(fault) {
        return None;
    }
    let has_happened = |step: StepId| timeline.world_after(step).is_some_and(|then| then.faults().contains(fault));
    let step = first_step(world.steps(), has_happened)?;
    if fault == Fault::TooManyByzantine {
        // Right after `step`, there was exactly one Byzantine node more than the protocol tolerates.
        let tolerated = timeline.world_after(step)?.byzantine_nodes().count() - 1;
        let text = text!(key, count = plain(world.byzantine_nodes().count()));
        return Some(text.with("max", plain(tolerated)).with("nodes", plain(world.node_count())));
    }
    let lines = feed::of_step(timeline, step);
    // Quote the event feed. For a message fault, prefer the line about the lost message to the step's main line.
    let loss = lines.iter().find(|line| fault == Fault::Message && is_loss(line)).cloned();
    let line = loss.or_else(|| feed::summary_line(lines))?;
    Some(text!(key, time = Arg::Time(line.time), event = line.text))
}

/// Returns a sentence that names the settings that make a setup unsafe, or `None` if the setup is safe.
fn describe_unsafe_settings(setup: &AnySetup, world: &AnyWorld) -> Option<Text> {
    if setup.spec.promises(setup) {
        return None;
    }
    let run_parameters = parameters::describe(setup, world);
    let defaults = setup.spec.defaults();
    // Start from a safe setup: the defaults, with one parameter changed if the defaults themselves are unsafe.
    let mut safe = if setup.spec.promises(&defaults) {
        defaults
    } else {
        run_parameters.iter().find_map(|parameter| repaired(&defaults, parameter))?
    };
    // Copy the run's values into the safe setup, one parameter at a time, as long as it stays safe. The search restarts
    // after each change, because one value may allow another that was unsafe before. The parameters that remain
    // uncopied are to blame.
    let mut uncopied: Vec<&ParameterInfo> = run_parameters.iter().collect();
    while let Some((index, still_safe)) = first_safe_copy(&safe, &uncopied) {
        uncopied.remove(index);
        safe = still_safe;
    }
    // Copying any of the remaining values into `safe` gives an unsafe setup. Collect those setups.
    let mut unsafe_setups: Vec<AnySetup> =
        uncopied.iter().filter_map(|parameter| changed(&safe, parameter.name, &parameter.value)).collect();
    // The latencies of single links are not parameters, so they are tried separately.
    let mut slow_link = None;
    for ((from, to), latency) in setup.network.link_latency.iter() {
        let mut slower = safe.clone();
        slower.network.link_latency.insert((*from, *to), latency.clone());
        if !setup.spec.promises(&slower) {
            let link = text!("assumption.link", from = *from, to = *to);
            slow_link = Some(link.with("value", plain(latency_text(latency))));
            unsafe_setups.push(slower);
            break;
        }
    }
    // An assumption may relate two settings, as in "the timeout exceeds the latency". The search above may blame only
    // the timeout, although a lower latency would help too. So also name each parameter that can repair an unsafe
    // setup.
    let is_involved = |parameter: &&ParameterInfo| {
        uncopied.contains(parameter) || unsafe_setups.iter().any(|setup| repaired(setup, parameter).is_some())
    };
    let involved = run_parameters.iter().filter(is_involved).map(ParameterInfo::setting);
    let settings = list(slow_link.into_iter().chain(involved))?;
    Some(text!("assumption.settings", settings))
}

/// Finds the first of `candidates` whose value can be copied into `safe` without making that setup unsafe. Returns the
/// candidate's index and the changed setup.
fn first_safe_copy(safe: &AnySetup, candidates: &[&ParameterInfo]) -> Option<(usize, AnySetup)> {
    let copy = |(index, one): (usize, &&ParameterInfo)| Some((index, safely_changed(safe, one.name, &one.value)?));
    candidates.iter().enumerate().find_map(copy)
}

/// Tries to make a setup safe by giving one parameter an extreme value. Returns the first safe result.
fn repaired(setup: &AnySetup, parameter: &ParameterInfo) -> Option<AnySetup> {
    let extremes = match parameter.kind {
        ParameterKind::Choice(choices) => choices.iter().map(|choice| choice.name.to_owned()).collect(),
        ParameterKind::Number(min, max) => vec![min.to_string(), max.to_string()],
        ParameterKind::Duration(min, max) | ParameterKind::Range(min, max) => {
            vec![duration_text(min), duration_text(max)]
        }
        ParameterKind::Ratio(max) => vec![percent_text(0), percent_text(max)],
        // Only a very fast network is tried, with a latency of one microsecond.
        ParameterKind::Latency => vec![latency_text(&Latency::Constant(1))],
    };
    extremes.iter().find_map(|value| safely_changed(setup, parameter.name, value))
}

/// Returns the setup with a new value for one parameter, if the result is valid and safe.
fn safely_changed(setup: &AnySetup, name: &str, value: &str) -> Option<AnySetup> {
    changed(setup, name, value).filter(|changed| setup.spec.promises(changed))
}

fn changed(setup: &AnySetup, name: &str, value: &str) -> Option<AnySetup> {
    let mut changed = setup.clone();
    parameters::set(&mut changed, name, value).ok()?;
    Some(changed)
}
