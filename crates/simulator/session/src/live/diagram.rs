//! Builds and caches a run's diagram, including its *alert*: the marks and the sentence that show a violation.

use super::panel_cache::Cached;
use super::run::LiveRun;
use crate::gallery::opens_as_ring;
use consistory_kernel::{AnyWorld, BranchId, ProcessId, StepId, Violation};
use consistory_protocol_api::diagram::is_acted_on_after;
use consistory_protocol_api::{AnySpec, Recording};
use consistory_scene::diagram::{Alert, AlertAge, Arrangement, ClientQueue, Diagram};
use consistory_scene::{Arg, Text, text};
use std::rc::Rc;

// An *optional detail* is a part of a figure that can be hidden. Each optional detail has a name.

/// The name under which the alert is hidden.
const VIOLATION: &str = "violation";
/// The name under which the diagram's note is hidden. The note is the sentence below the diagram.
const CAPTION: &str = "caption";
/// The name under which the marks on links with a custom latency are hidden.
pub(super) const LATENCIES: &str = "latencies";

/// Caches the latest diagram. The alert is cached separately, because building an alert replays part of the run.
#[derive(Default)]
pub(super) struct DiagramCache {
    key: Option<DiagramKey>,
    diagram: Option<Rc<Diagram>>,
    /// The arrangement (ring or rows) of the first diagram that was built. All later diagrams of the run reuse it.
    arrangement: Option<Arrangement>,
    /// The alert of the latest violation, if it has one.
    alert: Cached<AlertKey, Option<Alert>>,
    caption: Option<Caption>,
}

/// Everything that a diagram depends on.
#[derive(PartialEq)]
struct DiagramKey {
    branch: BranchId,
    step: StepId,
    /// See [`LiveRun::diagram_tick`].
    tick: Option<u64>,
    selected: Option<ProcessId>,
}

/// Identifies the violation that an alert describes.
#[derive(PartialEq)]
struct AlertKey {
    branch: BranchId,
    step: StepId,
    property: u8,
}

/// A sentence that replaces the diagram's note at one step.
struct Caption {
    branch: BranchId,
    step: StepId,
    sentence: Text,
}

impl LiveRun {
    /// Returns the details that the run's figures can leave out.
    pub fn optional_details(&self) -> impl Iterator<Item = &'static str> {
        self.timeline.spec.optional_details().iter().copied().chain([VIOLATION, CAPTION, LATENCIES])
    }

    /// Leaves some of the [optional details](Self::optional_details) out of the run's figures. This is not stored in
    /// links.
    pub fn hide_details(&mut self, details: &[String]) {
        self.timeline.hide_details(details);
        self.diagram_cache.get_mut().key = None;
        self.scene_cache = Cached::default();
    }

    /// Replaces the diagram's note at the cursor, and at no other step. This is not stored in links.
    pub fn set_caption(&mut self, sentence: Text) {
        let caption = Caption { branch: self.timeline.current(), step: self.timeline.world().steps(), sentence };
        let cache = self.diagram_cache.get_mut();
        cache.caption = Some(caption);
        cache.key = None;
    }

    /// Some diagrams change as time passes, even without events, and are rebuilt at a fixed interval. Returns the
    /// number of intervals that have elapsed, or `None` for any other diagram.
    pub(super) fn diagram_tick(&self) -> Option<u64> {
        Some(self.timeline.world().time() / self.timeline.spec.diagram_interval()?)
    }

    /// Returns the diagram at the cursor. The same `Rc` is returned for as long as the diagram is the same.
    pub(super) fn cached_diagram(&self, selected: Option<ProcessId>) -> Option<Rc<Diagram>> {
        let timeline = &self.timeline;
        let mut cache = self.diagram_cache.borrow_mut();
        let (branch, step) = (timeline.current(), timeline.world().steps());
        let key = Some(DiagramKey { branch, step, tick: self.diagram_tick(), selected });
        if cache.key == key {
            return cache.diagram.clone();
        }
        let hidden = timeline.hidden_details();
        let is_alert_hidden = hidden.iter().any(|detail| detail == VIOLATION);
        let diagram = timeline.spec.diagram_without(timeline, selected, hidden).map(|diagram| {
            let alert = if is_alert_hidden { None } else { cache.alert(timeline) };
            let diagram = diagram.alert(alert).queues(queues(timeline.world()));
            let arrangement = *cache.arrangement.get_or_insert_with(|| self.arrangement(&diagram));
            let diagram = diagram.arranged(arrangement);
            match cache.caption.as_ref().filter(|caption| caption.branch == branch && caption.step == step) {
                Some(caption) => diagram.note(caption.sentence.clone()),
                None if hidden.iter().any(|detail| detail == CAPTION) => diagram.note(Text::plain("")),
                None => diagram,
            }
        });
        if cache.diagram.as_deref() != diagram.as_ref() {
            cache.diagram = diagram.map(Rc::new);
        }
        cache.key = key;
        cache.diagram.clone()
    }

    /// Chooses how the nodes are arranged. For a gallery scenario, the gallery decides. Any other run uses the
    /// arrangement stored in its link, or else the diagram's default.
    fn arrangement(&self, diagram: &Diagram) -> Arrangement {
        match self.origin.item {
            Some(item) if opens_as_ring(item.id) => Arrangement::Ring,
            Some(_) => Arrangement::Rows,
            None => self.origin.arrangement.or(diagram.arrangement()).unwrap_or_default(),
        }
    }
}

impl DiagramCache {
    /// Returns the alert of the run's main violation.
    fn alert(&self, timeline: &Recording) -> Option<Alert> {
        let violation = main_violation(timeline)?;
        let key = AlertKey { branch: timeline.current(), step: violation.step, property: violation.property };
        Some(self.alert.get(key, || alert(timeline, violation))?.aged(age(timeline, violation)))
    }
}

/// Classifies what has happened between a violation and the cursor. The first case that applies is returned:
///
/// - `Outdated`: the run has been edited.
/// - `Earlier`: time has passed.
/// - `Superseded`: one of the violation's nodes has taken another step.
/// - `Current`: none of the above.
fn age(timeline: &Recording, violation: &Violation) -> AlertAge {
    if is_acted_on_after(timeline, violation.step) {
        return AlertAge::Outdated;
    }
    let later = (violation.step.0 + 1..timeline.world().steps().0).filter_map(|step| timeline.record(StepId(step)));
    let mut age = AlertAge::Current;
    for record in later {
        if record.time > violation.time {
            return AlertAge::Earlier;
        }
        if violation.nodes.contains(&record.actor) {
            age = AlertAge::Superseded;
        }
    }
    age
}

/// Returns two counts for each busy client: the requests in its queue, and its attempts at the current request.
fn queues(world: &AnyWorld) -> Vec<ClientQueue> {
    let queue = |id| {
        let client = world.client(id)?;
        ClientQueue::new(id, client.queue.len(), client.pending.as_ref().map_or(0, |pending| pending.attempts))
    };
    // The ids of the clients follow the ids of the nodes.
    let clients = world.process_ids().skip(world.node_count().into());
    clients.filter_map(queue).collect()
}

/// Returns the violation that the diagram shows.
///
/// If a rule is disabled, a violation of the property that this rule protects is preferred, because it shows why the
/// rule is needed. Otherwise the first violation is chosen, because later violations usually follow from it.
pub(super) fn main_violation(timeline: &Recording) -> Option<&Violation> {
    main_violation_in(timeline.spec, timeline.world())
}

/// Does the same as [`main_violation`] for any world.
pub(crate) fn main_violation_in<'a>(spec: &AnySpec, world: &'a AnyWorld) -> Option<&'a Violation> {
    // A mutant disables one rule of the protocol. Its field `breaks` is the id of the property that needs this rule.
    let is_due_to_mutant = |violation: &&Violation| {
        let Some(property) = spec.properties.get(usize::from(violation.property)) else { return false };
        let mut active_mutants = (0..).zip(spec.mutants).filter(|(index, _)| world.has_mutant(*index));
        active_mutants.any(|(_, mutant)| mutant.breaks == property.id)
    };
    world.violations().iter().find(is_due_to_mutant).or(world.violations().first())
}

/// Builds the alert for a violation, from the state right after the violation.
///
/// Reaching a limit of the simulator is recorded as a violation too. That has no alert, so the result is `None`.
fn alert(timeline: &Recording, violation: &Violation) -> Option<Alert> {
    let (alert, _) = worded_alert(timeline.spec, timeline.world_after(violation.step).as_ref(), violation)?;
    // The alert may need a fact that only an earlier state has, such as a log entry that has since been deleted.
    let alert = match timeline.spec.earlier_fact(timeline, violation) {
        Some(fact) => alert.with_first_fact(fact),
        None => alert,
    };
    Some(alert.marking(violation.nodes.iter().copied()))
}

/// Returns the sentence about a violation, given the world right after it.
pub(crate) fn violation_sentence(spec: &AnySpec, world: &AnyWorld, violation: &Violation) -> Option<Text> {
    worded_alert(spec, Some(world), violation).map(|(_, sentence)| sentence)
}

/// Returns the protocol's alert for a violation, reworded so that its sentence names the violated property. The second
/// value is a copy of that sentence.
fn worded_alert(spec: &AnySpec, world: Option<&AnyWorld>, violation: &Violation) -> Option<(Alert, Text)> {
    let property = spec.properties.get(usize::from(violation.property))?;
    let about_property = |key| text!(key, property = Arg::Word(property.name), time = Arg::Time(violation.time));
    let Some(alert) = world.and_then(|world| spec.violation(world, violation)) else {
        // The protocol has no alert for this violation, so the sentence gives only the property and the time.
        let sentence = about_property("diagram.violated_at");
        return Some((Alert::new(sentence.clone()), sentence));
    };
    let alert = alert.reworded(|detail| about_property("diagram.violated").with("detail", Arg::Text(Box::new(detail))));
    let sentence = alert.sentence().clone();
    Some((alert, sentence))
}
