//! Finds the names of a node's timers.
//!
//! A timer gets the first of these names that exists:
//!
//! 1. The name that the protocol's inspector declares for the timer.
//! 2. The name of a field in the node's state that shows the timer's deadline.
//! 3. The name of the countdown (the arc) on the node's card, if the countdown ends at the timer's deadline.

use crate::inspector;
use consistory_kernel::{AnyWorld, StepId, Time};
use consistory_scene::{Arg, Card, Field, Text, TimerArc};

/// An armed timer.
pub(crate) struct Timer {
    /// The timer's name, the time at which it was armed, and its deadline.
    pub(crate) arc: TimerArc,
    /// The step that armed it.
    pub(crate) cause: StepId,
}

/// Returns the timers of a node, sorted by deadline. Also removes each field that shows a timer's deadline.
pub(crate) fn extract(protocol: &str, world: &AnyWorld, card: &Card, fields: &mut Vec<Field>) -> Vec<Timer> {
    let mut timers = Vec::new();
    let mut card_arc = card.timer.clone();
    for armed in world.armed_timers(card.id) {
        let index = fields.iter().position(|field| has_time(field, armed.fires_at));
        let from_field = index.map(|index| fields.remove(index).name);
        let from_card = card_arc.take_if(|arc| arc.fires_at == armed.fires_at).map(|arc| arc.name);
        let declared = inspector(protocol).and_then(|inspector| inspector.timer_name(&armed.timer));
        let name = declared.or(from_field).or(from_card).unwrap_or_else(|| Text::key("hand.timer"));
        let arc = TimerArc { name, armed_at: armed.armed_at, fires_at: armed.fires_at };
        timers.push(Timer { arc, cause: armed.cause });
    }
    timers.sort_by_key(|timer| timer.arc.fires_at);
    timers
}

fn has_time(field: &Field, time: Time) -> bool {
    field.value.args.iter().any(|(_, arg)| *arg == Arg::Time(time))
}
