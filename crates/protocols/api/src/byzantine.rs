//! The statements `byzantine` and `alter`, for the protocols with Byzantine faults.

use crate::message_style::MessageStyle;
use crate::names::Names;
use consistory_kernel::{Behaviour, Body, ByzantineFault, MessageId, Recipients};

/// Parses `byzantine n1 silent`, `alter m17`, or `alter n1 -> n2` with an optional message type.
pub(crate) fn parse(words: &[&str], names: Names, messages: &[MessageStyle]) -> Option<(Recipients, Body)> {
    let (whom, fault) = match *words {
        ["byzantine", node, keyword] => {
            let behaviour = Behaviour::ALL.iter().find(|behaviour| behaviour.keyword() == keyword)?;
            let node = names.parse(0, node)?;
            (Recipients::Node(node), ByzantineFault::Behave(node, *behaviour))
        }
        ["alter", message] => {
            (Recipients::All, ByzantineFault::Alter(MessageId(message.strip_prefix('m')?.parse().ok()?)))
        }
        ["alter", from, "->", to, ref kind @ ..] => {
            let kind = match *kind {
                [] => None,
                ["response"] => Some(Body::CLIENT_KIND),
                [name] => Some((0..).zip(messages).find(|(_, style)| style.name == name)?.0),
                _ => return None,
            };
            let from = names.parse(0, from)?;
            let to = names.parse(u16::MAX - names.nodes(), to)?;
            (Recipients::Node(from), ByzantineFault::AlterOldest(from, to, kind))
        }
        _ => return None,
    };
    Some((whom, Body::peer(fault)))
}
