//! The diagram of an election. It shows each node's rank and outcome.
//!
//! A [`Tie`] is a line between two nodes. It is either a link of the ring or a trail, the arrow of a past message.
//!
//! A [`Campaign`] is one node's attempt to win. A node's rank is the number by which the election compares nodes. The
//! configuration and the texts call the rank an "id". In this file, `id` is a [`ProcessId`].

use super::campaigns::{Campaign, campaigns};
use super::node::Message;
use super::{Algorithm, Election, properties};
use consistory_kernel::{Map, ProcessId, Violation, World};
use consistory_protocol_api::blocks::cards::tone_of;
use consistory_protocol_api::blocks::conflict::{Contradiction, fact};
use consistory_protocol_api::blocks::labels::named;
use consistory_protocol_api::blocks::log_diagram::pair_text;
use consistory_protocol_api::blocks::why::{alive, node_text, nodes, number};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::internal::overlay_diagram::{Traffic, flight_of};
use consistory_protocol_api::message_style::StyledMessage;
use consistory_scene::diagram::{Alert, CardDetail, Chip, Diagram, Mesh, Peer, Tie};
use consistory_scene::{Text, Tone, text};

/// The colour of a node that can still win. On a ring, each candidate has its own colour instead.
pub(super) const CANDIDATE: Tone = Tone::Epoch(2);
/// The colour of the winner.
pub(super) const LEADER: Tone = Tone::Good;

pub(super) fn diagram(cx: &DiagramContext<'_, Election>) -> Diagram {
    let world = cx.world;
    let view = View { world, campaigns: campaigns(cx), is_ring: world.config().algorithm == Algorithm::Ring };
    let traffic = Traffic::new(cx, |_, message| !matches!(message, Message::Heartbeat | Message::Ack(_)));
    let peers = nodes(world).map(|id| view.peer(id));
    let mesh = if view.is_ring {
        Mesh::new(peers, view.ring_ties().into_iter().chain(traffic.live)).circular()
    } else {
        Mesh::new(peers, view.bully_trails().into_iter().chain(traffic.live))
    };
    let (note, tone) = view.note();
    Diagram::new(mesh).cards(CardDetail::Name).receding(traffic.receding).toned_note(note, tone)
}

/// The world, with the campaigns of the latest election.
struct View<'a> {
    world: &'a World<Election>,
    campaigns: Map<ProcessId, Campaign>,
    is_ring: bool,
}

impl View<'_> {
    fn rank(&self, id: ProcessId) -> u32 {
        self.world.config().id(id)
    }

    /// Returns the nodes, from the lowest rank to the highest.
    fn by_rank(&self) -> impl DoubleEndedIterator<Item = ProcessId> {
        let mut all: Vec<_> = nodes(self.world).collect();
        all.sort_by_key(|id| self.rank(*id));
        all.into_iter()
    }

    /// Returns a text about a node. The text's argument "id" is the node's rank.
    fn rank_text(&self, key: &'static str, id: ProcessId) -> Text {
        node_text(key, id).with("id", number(self.rank(id)))
    }

    fn leads(&self, id: ProcessId) -> bool {
        self.world.node(id).is_some_and(|node| node.leads(id))
    }

    /// Returns the campaign of a node, unless the node is down.
    fn campaign(&self, id: ProcessId) -> Option<&Campaign> {
        self.world.node(id)?;
        self.campaigns.get(&id)
    }

    /// Returns whether a node has started an election that it can still win. A campaign is lost when a higher node
    /// drops its token (ring) or answers its call (bully).
    fn is_candidate(&self, id: ProcessId) -> bool {
        self.world.node(id).is_some_and(|node| node.leader.is_none())
            && self.campaign(id).is_some_and(|campaign| !campaign.is_dropped && campaign.answered_by.is_empty())
    }

    fn peer(&self, id: ProcessId) -> Peer {
        // A caption may call the node by its rank, as in "node 7".
        let name = self.rank_text("election.diagram.words", id);
        let peer = Peer::new(id).number(self.rank(id)).named(name);
        let beaten_by = self.campaign(id).and_then(|campaign| campaign.answered_by.iter().next().copied());
        let is_dropped = self.campaign(id).is_some_and(|campaign| campaign.is_dropped);
        let tone = if self.is_ring { tone_of(id) } else { CANDIDATE };
        if self.leads(id) {
            // `angular` draws the leader as a square instead of a disc.
            return peer.filled(LEADER).angular().state(Text::key("election.diagram.leads"));
        }
        if let Some(leader) = self.world.node(id).and_then(|node| node.leader) {
            return peer.state(Chip::new(self.rank_text("election.diagram.follows", leader)).tone(LEADER).tinted());
        }
        match beaten_by {
            Some(higher) => peer.state(self.rank_text("election.diagram.beaten", higher)),
            None if self.is_candidate(id) => peer.filled(tone).state(Text::key("election.diagram.running")),
            None if is_dropped => peer.state(Text::key("election.diagram.dropped")),
            None => peer.state(Text::key("election.diagram.withdrawn")),
        }
    }

    /// Returns the links of the ring, each with the trail of the highest-ranked token that has crossed it.
    fn ring_ties(&self) -> Vec<Tie> {
        let link = |id| (id, Tie::link(id, self.world.config().successor(id)));
        let mut links: Map<_, _> = nodes(self.world).map(link).collect();
        // Candidates are visited from the lowest rank up, so a higher candidate's trail replaces a lower candidate's.
        for id in self.by_rank() {
            let Some(campaign) = self.campaign(id) else { continue };
            // The route lists the nodes that the candidate's token has reached. For candidate A and the route [B, C],
            // the hops are A → B and B → C.
            let senders = [&id].into_iter().chain(&campaign.route);
            for (from, to) in senders.zip(&campaign.route) {
                if [from, to].into_iter().any(|id| self.world.node(*id).is_none()) {
                    continue;
                }
                let tie = if campaign.is_dropped && campaign.route.last() == Some(to) {
                    let reason = Chip::plain(format!("{} < {}", self.rank(id), self.rank(*to)));
                    Tie::trail(*from, *to, Tone::Bad).label(reason.bare().large().tone(Tone::Bad))
                } else if *to != id && self.world.node(*to).is_some_and(|node| node.leader == Some(id)) {
                    // The receiver has since accepted this candidate as its leader.
                    Tie::trail(*from, *to, LEADER)
                } else {
                    let label = Chip::plain(self.rank(id)).bare().large().tone(tone_of(id));
                    Tie::trail(*from, *to, tone_of(id)).label(label)
                };
                links.insert(*from, tie);
            }
        }
        links.values().cloned().collect()
    }

    /// Returns the trails of the bully algorithm. A leader has a trail to each of its followers. The leader's calls to
    /// crashed nodes of higher rank are drawn as lost messages.
    fn bully_trails(&self) -> Vec<Tie> {
        let mut trails = Vec::new();
        for (id, node) in alive(self.world) {
            if let Some(leader) = node.leader
                && self.leads(leader)
            {
                trails.push(Tie::trail(leader, id, LEADER));
            }
            if self.leads(id) && self.campaign(id).is_some() {
                let crashed = nodes(self.world)
                    .filter(|other| self.world.config().is_higher(*other, id) && self.world.node(*other).is_none());
                let label = Chip::from(named(Message::Call.look().name, self.rank(id))).tone(Tone::Bad);
                trails.extend(crashed.map(|higher| Tie::lost(id, higher).label(label.clone())));
            }
        }
        trails
    }

    fn note(&self) -> (Text, Tone) {
        let leaders: Vec<_> = self.by_rank().filter(|id| self.leads(*id)).collect();
        if let [.., lower, higher] = leaders[..] {
            return (pair_text("election.diagram.two_leaders", lower, higher), Tone::Bad);
        }
        let candidate = self.by_rank().rfind(|id| self.is_candidate(*id));
        // A candidate matters only if there is no leader, or if the candidate ranks above the leader.
        let outranks = |id, leader: Option<_>| leader.is_none_or(|leader| self.world.config().is_higher(id, leader));
        let (key, id) = match (leaders.first().copied(), candidate) {
            (leader, Some(id)) if outranks(id, leader) && self.is_ring => ("election.diagram.travels", id),
            (leader, Some(id)) if outranks(id, leader) => ("election.diagram.waits", id),
            (Some(id), _) if self.is_ring => ("election.diagram.returned", id),
            (Some(id), _) if self.world.config().is_highest(id) => ("election.diagram.highest", id),
            (Some(id), _) => ("election.diagram.unanswered", id),
            (None, _) => return (Text::key("election.diagram.no_leader"), Tone::Neutral),
        };
        (self.rank_text(key, id), Tone::Neutral)
    }
}

pub(super) fn message_label(world: &World<Election>, message: &Message) -> Option<Text> {
    // The bully algorithm's messages carry no rank, so their labels show the rank of their sender.
    let id = match message {
        Message::Call | Message::Reply | Message::Coordinator => flight_of(world, message)?.from,
        Message::Token { candidate: id, .. } | Message::Elected { leader: id, .. } => *id,
        Message::Heartbeat | Message::Ack(_) => return None,
    };
    Some(named(message.look().name, world.config().id(id)))
}

pub(super) fn violation(world: &World<Election>, violation: &Violation) -> Option<Alert> {
    if violation.property != properties::HIGHEST_WINS {
        return None;
    }
    let &[winner, higher] = &violation.nodes[..] else { return None };
    // A node that ranks even higher may be leading at the same time, on the other side of a partition.
    let rival =
        alive(world).find(|(id, node)| world.config().is_higher(*id, higher) && node.leads(*id)).map(|(id, _)| id);
    let alert = match rival {
        Some(leader) => {
            Alert::new(text!("election.diagram.split_brain", node = winner, other = higher, leader)).marking([leader])
        }
        None => Alert::new(pair_text("election.diagram.lower_won", winner, higher)),
    };
    let rank_fact = |heading, node| fact(heading, number(world.config().id(node))).at(node);
    Some(alert.marking([winner]).between(
        "election.conflict.lower_won",
        rank_fact("election.conflict.running", higher),
        rank_fact("election.conflict.winner", winner),
    ))
}
