//! Writes a [`NodeView`] as HTML, for `styles/node-view.css`.
//!
//! A card is a protocol's drawing of one node. Its strip is a row of cells, such as the entries of a log. A peer is
//! any other node, or a client.

use crate::node_view::state::{StateEntry, quorum_text};
use crate::node_view::view::{LastMessage, NodeView, Peer};
use crate::words::args::plain;
use consistory_kernel::{ProcessStatus, Time};
use consistory_scene::{Arg, Cell, Emphasis, Strip, StripKind, Text, TimerArc, Tone, text};
use maud::{Markup, html};

/// The least width of a peer's column, in CSS pixels before any scaling of the figure.
const COLUMN_WIDTH_MIN: f64 = 136.0;

type Translate<'a> = &'a dyn Fn(&Text) -> String;

impl NodeView {
    /// Returns the figure for a width in unscaled CSS pixels. If there is room, the peers are columns above the node;
    /// otherwise they are a list below it.
    pub fn html(&self, width: f64, translate: &dyn Fn(&Text) -> String) -> String {
        let peer_count = u32::try_from(self.peers.len()).map_or(f64::MAX, f64::from);
        let layout = if width >= peer_count * COLUMN_WIDTH_MIN { "node-view-columns" } else { "node-view-rows" };
        let markup = html! {
            div class={ "node-view " (layout) } {
                (self.own_card(translate))
                ul.node-peers aria-label=(translate(&Text::key("node-view.peers"))) {
                    @for peer in &self.peers { (self.peer(peer, translate)) }
                }
            }
        };
        markup.into_string()
    }

    fn own_card(&self, translate: Translate<'_>) -> Markup {
        let card = &self.card;
        let border = match (card.status, card.emphasis) {
            (ProcessStatus::Crashed | ProcessStatus::Paused | ProcessStatus::Absent, _) => "node-own-stopped",
            (ProcessStatus::Up, Emphasis::Plain) => "",
            (ProcessStatus::Up, Emphasis::Tentative) => "node-own-tentative",
            (ProcessStatus::Up, Emphasis::Strong) => "node-own-strong",
        };
        // The facts are short texts that follow the node's name in the heading, such as "Follower" and "term 1".
        let mut facts = vec![card.shown_role(), card.badge.clone()];
        facts.extend(quorum_text(card));
        facts.extend(card.gauge.iter().map(|gauge| gauge.says.clone()));
        facts.extend(card.health.labels().into_iter().map(|fault| fault.text));
        html! {
            div class={ "node-own " (tone_class(card.tone)) " " (border) } {
                p.node-own-heading {
                    b { (translate(&text!("node-view.you", node = plain(&card.name)))) }
                    @for fact in facts.iter().map(translate).filter(|fact| !fact.is_empty()) { " " span { (fact) } }
                }
                @if let Some(strip) = card.strip.as_ref().filter(|strip| !strip.cells.is_empty()) {
                    (cells(strip, &self.entries, translate))
                }
                dl.node-fields {
                    @for field in &self.fields {
                        div { dt { (translate(&field.name)) } dd { (translate(&field.value)) } }
                    }
                }
                dl.node-timers { @for timer in &self.timers { (self.timer(timer, translate)) } }
            }
        }
    }

    fn timer(&self, timer: &TimerArc, translate: Translate<'_>) -> Markup {
        let time_left = text!("node-view.left", time = Arg::Time(timer.fires_at.saturating_sub(self.now)));
        html! {
            div {
                dt { (translate(&timer.name)) }
                dd { progress value=(format!("{:.3}", timer.remaining(self.now))) aria-hidden="true" {} (translate(&time_left)) }
            }
        }
    }

    fn peer(&self, peer: &Peer, translate: Translate<'_>) -> Markup {
        let heard = match &peer.received {
            Some(message) => self.age(message.time, "node-view.heard-now", "node-view.heard"),
            None => Text::key("node-view.never-heard"),
        };
        html! {
            li.node-peer.node-client[peer.is_client] {
                p.node-peer-name { b { (peer.name) } " " span { (translate(&heard)) } }
                @if let Some(message) = &peer.received {
                    p class={ "node-link node-received " (message_classes(message)) } {
                        span.sr-only { (translate(&Text::key("node-view.received"))) " " } (pill(message, translate))
                    }
                }
                @if let Some(message) = &peer.sent {
                    p class={ "node-link node-sent " (message_classes(message)) } {
                        (pill(message, translate)) " "
                        small { (translate(&self.age(message.time, "node-view.sent-now", "node-view.sent"))) }
                    }
                }
            }
        }
    }

    /// Returns a text such as "heard 40ms ago". `earlier_key` is the translation key of that text. `now_key` is used
    /// instead if `time` is the current instant.
    fn age(&self, time: Time, now_key: &'static str, earlier_key: &'static str) -> Text {
        if time == self.now { Text::key(now_key) } else { text!(earlier_key, time = Arg::Time(self.now - time)) }
    }
}

/// Writes the strip of a card: the entries of its log, or its other items. A log entry shows its full title, and any
/// other item only its short label. A log entry is preceded by its position, such as "3, term 2".
fn cells(strip: &Strip, entries: &[StateEntry], translate: Translate<'_>) -> Markup {
    let list_item = |cell: &Cell| {
        let title = translate(&cell.title);
        html! {
            li class={ (tone_class(cell.tone)) @if !cell.committed { " node-uncommitted" } } title=(title) {
                @if let Some(entry) = entries.iter().find(|entry| entry.index == cell.index) {
                    small { (translate(&entry.place())) } " "
                }
                @if strip.holds == StripKind::Log { (title) } @else { (cell.label) }
            }
        }
    };
    html! {
        ol.node-cells {
            @if strip.hidden > 0 { li.node-more { "+" (strip.hidden) } }
            @for cell in &strip.cells { (list_item(cell)) }
        }
    }
}

/// Writes a message's label in a rounded box.
fn pill(message: &LastMessage, translate: Translate<'_>) -> Markup {
    html! { span.node-message.node-response[message.is_response] { (translate(&message.label)) } }
}

fn message_classes(message: &LastMessage) -> String {
    tone_class(message.tone) + if message.is_latest { " node-latest" } else { "" }
}

fn tone_class(tone: Tone) -> String {
    format!("tone-{}", Tone::NAMES[tone.index()])
}
