//! Rendering: process cards, message glyphs and inspector fields.

use super::node::{Durable, Node};
use super::{MajorityVote, Message, Timer, diagram, why};
use crate::single_value::{self, Proposal, tone};
use consistory_kernel::{ProcessId, World};
use consistory_protocol_api::blocks::cards::{
    data_field, field, majority_progress, or_dash, plain_card, process_text, text_field, time_field, timer_arc,
};
use consistory_protocol_api::blocks::why::{alive, nodes};
use consistory_protocol_api::capabilities::Narration;
use consistory_protocol_api::message_style::StyledMessage;
use consistory_protocol_api::steps::Quorum;
use consistory_protocol_api::{Glyph, Render, forward, process_name};
use consistory_scene::{Card, Emphasis, Field, Sign, Strip, Text, TimerArc, Tone, text};

impl Render for MajorityVote {
    const NARRATION: Narration<Self> = Narration {
        data: why::data,
        situation: |world| diagram::split_vote(world).or_else(|| diagram::missing_vote(world)),
        needed_quorum,
        ..Narration::DECISIONS
    };

    fn card(world: &World<Self>, id: ProcessId, node: &Node) -> Card {
        let (role, emphasis) = match (node.decision, node.vote) {
            (Some(_), _) => ("majority-vote.role.decided", Emphasis::Strong),
            (None, Some(_)) => ("majority-vote.role.voted", Emphasis::Tentative),
            (None, None) => ("majority-vote.role.open", Emphasis::Plain),
        };
        let shown = node.decision.map(|decision| decision.value).or(node.vote.map(|vote| vote.value));
        Card {
            tone: shown.map_or(Tone::Neutral, tone),
            badge: shown.map_or_else(|| Text::plain(""), |value| Text::plain(value.to_string())),
            timer: timer(world, id),
            // The votes for the leading value.
            dots: node.tally().into_values().max().map(|have| majority_progress(world, have)),
            strip: Some(strip(node.vote, node.decision.is_some())),
            // A card has no room for the voters' names.
            fields: node.tally().into_iter().map(|(value, count)| data_field(value, format!("×{count}"))).collect(),
            ..plain_card(world, id, role, emphasis)
        }
    }

    fn stored(disk: &Durable) -> Option<Strip> {
        Some(strip(disk.vote, false))
    }

    fn glyph(message: &Message) -> Glyph {
        message.look().glyph(Sign::None, tone(message.vote().value))
    }

    forward!(diagram::{diagram, violation});

    fn message_fields(message: &Message) -> Vec<Field> {
        let vote = message.vote();
        vec![
            field("majority-vote.field.vote", vote.value),
            text_field("majority-vote.field.client", process_text(vote.client)),
        ]
    }

    fn node_fields(world: &World<Self>, id: ProcessId, node: &Node) -> Vec<Field> {
        let mut fields = vec![
            field("majority-vote.field.vote", or_dash(node.vote.map(|vote| vote.value))),
            field("majority-vote.field.decision", or_dash(node.decision.map(|decision| decision.value))),
            field("majority-vote.field.heard", format!("{}/{}", node.votes.len(), world.node_count())),
            field("majority-vote.field.waiting", node.waiting.len()),
        ];
        for value in node.tally().into_keys() {
            let voters: Vec<String> =
                node.voters(value).nodes().map(|id| process_name(world.node_count(), id)).collect();
            fields.push(data_field(value, voters.join(" ")));
        }
        if let Some(timer) = timer(world, id) {
            fields.push(time_field("majority-vote.timer.remind", "majority-vote.at_time", timer.fires_at));
        }
        fields
    }
}

fn needed_quorum(world: &World<MajorityVote>) -> Option<Quorum> {
    // A node that has decided responds on its own.
    alive(world).all(|(_, node)| node.decision.is_none()).then(|| Quorum::majority(nodes(world)))
}

/// Returns the cell that shows a vote. It is solid once the process has decided.
fn strip(vote: Option<Proposal>, is_decided: bool) -> Strip {
    let value = vote.map(|vote| (vote.value, text!("majority-vote.vote", value = vote.value)));
    single_value::strip("majority-vote.field.vote", value, is_decided)
}

fn timer(world: &World<MajorityVote>, id: ProcessId) -> Option<TimerArc> {
    timer_arc(world, id, Timer::Remind, "majority-vote.timer.remind")
}
