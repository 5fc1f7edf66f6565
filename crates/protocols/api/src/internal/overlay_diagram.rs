//! Divides the messages of an overlay network into the messages that its diagram features, and background traffic.

use crate::diagram::DiagramContext;
use consistory_kernel::{Flight, MessageId, Protocol, World};
use consistory_scene::diagram::Tie;

pub use crate::blocks::log_diagram::in_flight;

/// The messages in flight between nodes.
#[derive(Default)]
pub struct Traffic {
    /// The featured messages, each as a line from its sender to its receiver.
    pub live: Vec<Tie>,
    /// The messages that are drawn as small dots without arrows. There are two kinds:
    ///
    /// - messages in flight that are not featured;
    /// - messages that have just arrived. The protocol's diagram draws its own arrows for these.
    pub receding: Vec<MessageId>,
}

impl Traffic {
    /// Divides the messages. `is_featured` says whether the diagram highlights a message.
    pub fn new<P: Protocol>(cx: &DiagramContext<'_, P>, is_featured: impl Fn(&Flight, &P::Message) -> bool) -> Self {
        let mut traffic = Self::default();
        for (flight, message) in in_flight(cx.world) {
            if is_featured(flight, message) {
                traffic.live.push(Tie::live(flight.from, flight.to));
            } else {
                traffic.receding.push(flight.id);
            }
        }
        // `steps` starts with the latest step. If a step delivers a message, its `item` is the message's id.
        let last_step_time = cx.steps().next().map(|step| step.record.time);
        let last_steps = cx.steps().take_while(|step| Some(step.record.time) == last_step_time);
        let arrivals = last_steps.filter(|step| step.delivered().is_some());
        traffic.receding.extend(arrivals.map(|step| MessageId(step.record.item)));
        traffic
    }
}

/// Returns the flight that carries this message. A caller can use it to find the message's sender. The message is
/// identified by its address in memory, so it must be borrowed from `world`.
pub fn flight_of<'a, P: Protocol>(world: &'a World<P>, message: &P::Message) -> Option<&'a Flight> {
    in_flight(world).find(|(_, other)| core::ptr::eq(*other, message)).map(|(flight, _)| flight)
}
