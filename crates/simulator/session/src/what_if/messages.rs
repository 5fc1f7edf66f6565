//! Finds the message that corresponds to the target of a fault, in a run whose messages have other ids and times.
//!
//! A corresponding message has the same sender, recipient and kind as the target. If there are several, one with the
//! same content is preferred, and then the one that was sent at the closest time.
//!
//! A fault can hit a message only while the message is in flight, so the fault may have to move to another moment.
//! Choosing that moment is called *timing* the fault.

use super::translate;
use crate::api::Session;
use crate::live::LiveRun;
use crate::live::sandbox::Author;
use crate::scenario::{slices, statement};
use consistory_kernel::{AnyWorld, Body, Edit, Fate, Flight, Journal, MS, MessageAction, Moment, StepId, Time};
use consistory_protocol_api::AnySetup;
use consistory_scene::Text;

/// How much earlier or later than its original time a fault may be applied.
const SHIFT_MAX: Time = 500 * MS;

/// An action of the replay.
#[derive(Clone)]
pub(super) struct Planned {
    pub(super) moment: Moment,
    pub(super) action: Action,
    /// Describes the action as it was in the original run.
    pub(super) description: Text,
    pub(super) author: Author,
}

#[derive(Clone)]
pub(super) enum Action {
    Edit(Edit),
    OnMessage(MessageFault),
}

impl Action {
    /// Returns the edit that performs the action now, or `None` if no corresponding message is in flight.
    pub(super) fn edit(&self, world: &AnyWorld) -> Option<Edit> {
        match self {
            Self::Edit(edit) => Some(edit.clone()),
            Self::OnMessage(fault) => fault.closest(world).map(|(_, flight)| Edit::Message(flight.id, fault.act)),
        }
    }
}

/// A fault that is aimed at one message.
#[derive(Clone)]
pub(super) struct MessageFault {
    /// The original message, with its sender and recipient translated to the ids of the new run.
    target: Flight,
    act: MessageAction,
    /// Whether the fault's moment has been adjusted to the new run.
    is_timed: bool,
}

/// How much a message differs from the target. The fields are in the order of their importance.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Distance {
    has_other_content: bool,
    /// The difference between the times at which the two messages were sent.
    time: Time,
    /// Whether one of the two messages is a duplicate and the other is an original.
    has_other_duplicate_status: bool,
    has_other_id: bool,
}

impl MessageFault {
    /// Returns `None` if the new run lacks the sender or the recipient.
    pub(super) fn new(old: &AnySetup, new: &AnySetup, flight: &Flight, act: MessageAction) -> Option<Self> {
        let mut target = flight.clone();
        target.from = translate::process(old, new, flight.from)?;
        target.to = translate::process(old, new, flight.to)?;
        Some(Self { target, act, is_timed: false })
    }

    fn closest<'a>(&self, world: &'a AnyWorld) -> Option<(Distance, &'a Flight)> {
        let candidates = world.flights().filter_map(|flight| Some((self.distance(flight)?, flight)));
        candidates.min_by_key(|(distance, _)| *distance)
    }

    /// Returns how much a message differs from the target, or `None` if it does not correspond to the target at all.
    fn distance(&self, flight: &Flight) -> Option<Distance> {
        let target = &self.target;
        let is_held = |flight: &Flight| matches!(flight.fate, Fate::Held { .. });
        if flight.from != target.from || flight.to != target.to || is_held(flight) != is_held(target) {
            return None;
        }
        let has_other_content = match (&flight.body, &target.body) {
            (Body::Peer { kind, message, .. }, Body::Peer { kind: target_kind, message: original, .. }) => {
                if kind != target_kind {
                    return None;
                }
                message.digest() != original.digest()
            }
            // A client's request or response corresponds only if it is for the same operation. Its content then counts
            // as equal.
            (Body::Request { serial, .. }, Body::Request { serial: target_serial, .. })
            | (Body::Response { serial, .. }, Body::Response { serial: target_serial, .. })
                if serial == target_serial =>
            {
                false
            }
            _ => return None,
        };
        Some(Distance {
            has_other_content,
            time: flight.sent_at.abs_diff(target.sent_at),
            has_other_duplicate_status: flight.copy_of.is_some() != target.copy_of.is_some(),
            has_other_id: flight.id != target.id,
        })
    }
}

/// Returns, for each edit, the message that the edit is aimed at, if any. `world` is the start of the run. The run is
/// executed again from there, because the journal lacks messages that never arrive.
pub(super) async fn targets(mut world: AnyWorld, edits: &[(Moment, Edit)]) -> Vec<Option<Flight>> {
    // The run need not be executed beyond the last edit that is aimed at a message.
    let last_message_edit = edits.iter().rposition(|(_, edit)| matches!(edit, Edit::Message(..)));
    let needed_count = last_message_edit.map_or(0, |index| index + 1);
    let mut journal = Journal::disabled();
    let mut targets = vec![None; edits.len()];
    for ((moment, edit), target) in edits[..needed_count].iter().zip(&mut targets) {
        // Execute the events that precede the edit.
        while world.is_due(*moment) && world.step(&mut journal) {
            slices::after_event(&world).await;
        }
        world.run_to(*moment, &mut journal);
        if let Edit::Message(id, _) = edit {
            *target = world.flights().find(|flight| flight.id == *id).cloned();
        }
        // An edit that fails here was skipped in the original too.
        let _ = world.apply(edit, &mut journal);
    }
    targets
}

/// Prints a run as a scenario in which faults identify their messages by sender, recipient and kind instead of by id.
/// Returns `None` if no fault of the run uses a message id.
///
/// A sweep over settings needs this form, because under other settings an id would denote an unrelated message.
pub fn text_without_message_ids(run: &LiveRun) -> Option<String> {
    // In the scenario, each edit is a line such as `at 265ms hold ID`. Search for the statement together with the space
    // before it and the newline after it, so that part of another statement cannot match.
    let line_end = |edit: &Edit| format!(" {}\n", statement(run.setup(), edit));
    let mut text = None;
    for (step, _, edit) in run.timeline().edits() {
        let Edit::Message(id, act) = edit else { continue };
        let previous_step = StepId(step.0.checked_sub(1)?);
        let world_before_edit = run.timeline().world_after(previous_step)?;
        let flight = world_before_edit.flights().find(|flight| flight.id == *id)?;
        let by_route =
            Edit::NextMessage { from: flight.from, to: flight.to, kind: Some(flight.body.kind()), act: *act };
        let text_so_far: String = text.unwrap_or_else(|| (run as &dyn Session).scenario_text());
        text = Some(text_so_far.replace(&line_end(edit), &line_end(&by_route)));
    }
    text
}

/// A trial execution of a plan, without the faults that have not been timed yet.
#[derive(Clone)]
struct Trial {
    world: AnyWorld,
    /// The index of the next action.
    next: usize,
}

impl Trial {
    /// Executes the next event or action, if it is earlier than `end`. Returns whether it executed anything.
    fn step(&mut self, plan: &[Planned], end: Time) -> bool {
        let mut journal = Journal::disabled();
        // The next action runs now if no event precedes it. `is_due(moment)` means that an event precedes `moment`.
        let due = plan.get(self.next).filter(|planned| planned.moment.time < end && !self.world.is_due(planned.moment));
        let Some(planned) = due else {
            return self.world.next_time().is_some_and(|time| time < end) && self.world.step(&mut journal);
        };
        self.next += 1;
        self.world.run_to(planned.moment, &mut journal);
        if untimed(planned).is_none()
            && let Some(edit) = planned.action.edit(&self.world)
        {
            // The trial ignores an action that fails. The real replay reports the failure later.
            let _ = self.world.apply(&edit, &mut journal);
        }
        true
    }

    /// Continues the trial to find the message that is closest to the target of `fault`, which is `plan[index]`.
    /// Returns where in the plan the fault should be applied to hit that message.
    ///
    /// The fault keeps its original moment if the message is in flight then. Otherwise the fault moves to the moment
    /// just after the message is sent.
    async fn find_placement(mut self, plan: &[Planned], index: usize, fault: &MessageFault) -> Option<Placement> {
        let original = plan[index].moment;
        let mut best: Option<Placement> = None;
        loop {
            // The trial is at the original moment if the fault is the next action and no event precedes it.
            let is_at_original_moment = self.next == index && !self.world.is_due(original);
            // Between equally close messages, the original moment wins.
            let improves = |distance: Distance, best: Placement| {
                distance < best.distance || (is_at_original_moment && distance == best.distance)
            };
            if let Some((distance, _)) = fault.closest(&self.world)
                && best.is_none_or(|best| improves(distance, best))
            {
                let moment = if is_at_original_moment { original } else { self.world.moment() };
                best = Some(Placement { distance, moment, index: self.next });
            }
            // The search can stop once no future message can be a closer match. For example, suppose that the target
            // was sent 30 ms ago. Any future message then has a time difference of at least 30 ms. It cannot beat a
            // match with equal content and a time difference of 10 ms.
            let elapsed = self.world.time().saturating_sub(fault.target.sent_at);
            let is_final = best.is_some_and(|best| !best.distance.has_other_content && best.distance.time < elapsed);
            let has_passed_original_moment = self.next > index;
            if (is_final && has_passed_original_moment) || !self.step(plan, original.time + SHIFT_MAX) {
                return best;
            }
            slices::after_event(&self.world).await;
        }
    }
}

/// A point in the plan at which a fault can be applied, because a corresponding message is in flight.
#[derive(Clone, Copy)]
struct Placement {
    distance: Distance,
    moment: Moment,
    /// The index of the first action after this point.
    index: usize,
}

/// Returns the action's message fault, if it has one that has not been timed yet.
fn untimed(planned: &Planned) -> Option<&MessageFault> {
    match &planned.action {
        Action::OnMessage(fault) if !fault.is_timed => Some(fault),
        _ => None,
    }
}

/// Finds the first untimed fault at or after the index `start`. Returns its index and a copy of the fault.
fn first_untimed(plan: &[Planned], start: usize) -> Option<(usize, MessageFault)> {
    (start..plan.len()).find_map(|index| Some((index, untimed(&plan[index])?.clone())))
}

/// Moves each message fault in `plan` to a moment at which its message is in flight. `world` is the start of the new
/// run. The faults are handled in order, because a fault may be aimed at a retransmission that an earlier fault causes.
pub(super) async fn time_faults(world: AnyWorld, plan: &mut Vec<Planned>) {
    // `settled` executes the part of the plan that can no longer change. It stops `SHIFT_MAX` before the next untimed
    // fault, because the fault may move back that far.
    let mut settled = Trial { world, next: 0 };
    while let Some((index, fault)) = first_untimed(plan, settled.next) {
        while settled.step(plan, plan[index].moment.time.saturating_sub(SHIFT_MAX)) {
            slices::after_event(&settled.world).await;
        }
        let placement = settled.clone().find_placement(plan, index, &fault).await;
        plan[index].action = Action::OnMessage(MessageFault { is_timed: true, ..fault });
        if let Some(placement) = placement {
            let moved = Planned { moment: placement.moment, ..plan.remove(index) };
            // Removing the fault has shifted the later actions.
            let new_index = if placement.index > index { placement.index - 1 } else { placement.index };
            plan.insert(new_index, moved);
        }
        // Yield to the caller, so that a long search does not block the page.
        slices::checkpoint().await;
    }
}
