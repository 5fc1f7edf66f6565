//! Invokes the exported macros that were new, in each of their documented forms.
//!
//! `folder!`, `words!`, `register!` and `generic_tests!` need a protocol's folder, and are invoked by `examples/mutex`.

use consistory_protocol_api::kernel::{Latency, ParameterKind, Payload, Ppm, Time, choices};
use consistory_protocol_api::message_style::MessageStyle;
use consistory_protocol_api::scene::{Shape, Text};
use consistory_protocol_api::{Message, Parameters};

#[derive(Clone, Copy, PartialEq)]
enum Mode {
    Push,
}

choices!(Mode { Push = "push", "external.push"; });

#[derive(Clone, Parameters)]
#[parameters(prefix = "external")]
struct Config {
    #[parameter(live, number = 1..=9, default = 2)]
    retries: u32,
    #[parameter(fixed, duration = 1..=9, default = 2, label = "shared.lease")]
    lease: Time,
    #[parameter(live, range = 1..=9, default = (2, 3))]
    backoff: (Time, Time),
    #[parameter(live, ratio = ..=9, default = 2)]
    errors: Ppm,
    #[parameter(fixed, switch, default = false, name = "fencing")]
    is_fenced: bool,
    #[parameter(fixed, choice, default = Mode::Push)]
    mode: Mode,
    #[parameter(live, latency, default = None)]
    disk: Option<Latency>,
    #[parameter(live, kind = ParameterKind::Number(0, 9), default = 2)]
    quota: u64,
    #[parameter(skip, default = 2)]
    derived: u8,
}

const HEARTBEAT: MessageStyle = MessageStyle::filled("Push", 'H', Shape::Circle, "external.heartbeat");

#[derive(Clone, Debug, Hash, Message)]
#[message(prefix = "external", bytes = 8 + self.kind(), extra_style = HEARTBEAT)]
enum Gossip {
    #[message(filled('P', Square), bytes = rumours.len(), content = round, periodic = rumours.is_empty())]
    Push {
        #[field]
        round: u32,
        #[field(value = rumours.len())]
        #[field(key = "external.state", text = Text::key("external.new"))]
        rumours: Vec<u8>,
    },
    #[message(hollow('A', Diamond), name = "Ack", alias = "Ok", says = "external.ack", label = Text::key("external.ok"))]
    Acknowledge(#[field(key = "external.round")] u32),
    #[message(filled('I', Circle), periodic)]
    Ping,
}

mod declarations {
    const SHARED: consistory_protocol_api::Property = consistory_protocols::consensus::raft::properties::ROWS[0];

    consistory_protocol_api::properties! { "external.property." {
        /// A safety property.
        SAFE = always "safe" from "source";
        /// A liveness property.
        LIVE = eventually "live" from "source";
        /// A reachability property.
        REACHED = sometimes "reached" from "source";
        /// A property of another protocol.
        BORROWED = (SHARED);
    } }

    consistory_protocol_api::mutants! { #[non_exhaustive] "external.mutant." {
        /// A mutant with its own text.
        Own = "own" breaks "safe",
        /// A mutant with the text of another protocol.
        Borrowed = "borrowed" in "shared.mutant." breaks "safe",
    } added {
        /// A mutant of a later release.
        LATER = "later" breaks "safe",
    } }
}
