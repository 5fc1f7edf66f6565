//! The decisions that explain a run.

use super::master::View;
use super::node::MonitorEvent;
use super::store::Store;
use super::{Config, Cx, Scheme};
use consistory_kernel::ChoiceEnum;
use consistory_protocol_api::decisions::{Decision, because, joined, listed};
use consistory_scene::{Arg, IntoArg, Text, text};

/// More keys than this are counted instead of named.
const NAMED_MAX: usize = 4;

/// Names or counts some keys.
pub(super) fn names(config: &Config, keys: &[u32]) -> Arg {
    match keys.len() {
        0 => Arg::Word("placement.why.no_key"),
        1..=NAMED_MAX => joined(keys.iter().map(|key| Text::plain(config.key_name(*key))).collect()),
        count => text!("placement.why.some_keys", count, all = config.keys).into_arg(),
    }
}

fn scheme(view: &View) -> Arg {
    Arg::Word(Scheme::CHOICES[view.layout.scheme as usize].label)
}

/// Explains the keys with which a server boots.
pub(super) fn starts(config: &Config, store: &Store) -> Decision {
    let keys = names(config, &store.keys().collect::<Vec<_>>());
    let initial = store.view.as_ref().map(|view| text!("placement.why.starts", keys, scheme = scheme(view)));
    Decision::cause(initial.unwrap_or(text!("placement.why.starts_empty"))).on_card()
}

/// Explains a view, and what it changes unless the master has forgotten the `old` one.
pub(super) fn announces(config: &Config, old: Option<&View>, view: &View) -> Decision {
    let (epoch, servers) = (view.epoch, listed(view.layout.members.nodes()));
    let text = old.map_or(text!("placement.why.recovers", epoch, servers = &servers), |old| {
        let pairs = (0..).zip(old.owners.0.iter().zip(&view.owners.0));
        let moved: Vec<u32> = pairs.filter(|(_, (old, new))| old.all != new.all).map(|(key, _)| key).collect();
        text!("placement.why.announces", epoch, servers, scheme = scheme(view), keys = names(config, &moved))
    });
    Decision::milestone(text).on_card().sets(("view", epoch)).uses(("members", epoch - 1))
}

/// Reports the keys that this step has stored or deleted, if any, in a sentence that gets the argument `keys`.
pub(super) fn report_keys(cx: &Cx<'_>, events: &[MonitorEvent], text: impl FnOnce() -> Text) {
    let key = |event: &MonitorEvent| match event {
        MonitorEvent::Stored(key) | MonitorEvent::Deleted(key) => Some(*key),
        MonitorEvent::Sent(_) | MonitorEvent::Received(_) | MonitorEvent::Leaving => None,
    };
    if cx.is_explaining() && events.iter().any(|event| key(event).is_some()) {
        let keys: Vec<u32> = events.iter().filter_map(key).collect();
        because(cx, || Decision::cause(text().with("keys", names(cx.config(), &keys))).on_card());
    }
}
