//! The diagram: the nodes on a circle with the election's messages or the ids' routes, and each candidate's outcome.

use super::campaigns::{Campaign, campaigns};
use super::node::Message;
use super::{Algorithm, Election, properties};
use crate::api::diagram::DiagramContext;
use crate::api::message_style::StyledMessage;
use crate::blocks::cards::tone_of;
use crate::blocks::labels::named;
use crate::blocks::log_diagram::pair_text;
use crate::blocks::numbers::saturating_u32;
use crate::blocks::why::{alive, node_text, nodes, number};
use consistory_kernel::{Body, Map, ProcessId, Violation, World};
use consistory_scene::diagram::{Alert, Block, CardDetail, Chip, Diagram, Label, Priority, Ring, Stroke, Table};
use consistory_scene::{Arg, Subject, Text, Tone};

/// The greatest number of nodes whose cards show their role.
const HEADINGS_MAX: u16 = 6;
/// The greatest number of nodes on the circle. Larger clusters keep the scene's arrangement.
const CIRCLE_MAX: u16 = 12;
/// The greatest number of rows in the table, which starts with the highest id.
const ROWS_MAX: u16 = 8;
/// The greatest number of ids in a cell.
const LISTED_MAX: usize = 7;
/// The width of the table, in digits.
const WIDTH: u16 = 39;

pub(super) fn diagram(cx: &DiagramContext<'_, Election>) -> Diagram {
    let (world, count) = (cx.world, cx.world.node_count());
    let view = View { world, campaigns: campaigns(cx), is_ring: world.config().algorithm == Algorithm::Ring };
    let table = Block::of(view.table()).height(count.min(ROWS_MAX));
    let root = if count > CIRCLE_MAX {
        Block::column([Block::cluster(), table])
    } else {
        let key = if view.is_ring { "election.diagram.ring_key" } else { "election.diagram.bully_key" };
        let outcomes =
            Block::column([table, Block::of(Label::new(Text::key(key))).height(2).priority(Priority::Legend)]);
        Block::row([Block::of(view.circle()).weight(3), outcomes.width(WIDTH)])
    };
    let (note, tone) = view.note();
    let cards = if count > HEADINGS_MAX { CardDetail::Name } else { CardDetail::Heading };
    Diagram::new(root).cards(cards).toned_note(note, tone)
}

/// The world, with the campaigns of the latest election.
struct View<'a> {
    world: &'a World<Election>,
    campaigns: Map<ProcessId, Campaign>,
    is_ring: bool,
}

impl View<'_> {
    fn id_number(&self, id: ProcessId) -> u32 {
        self.world.config().id(id)
    }

    /// Returns the nodes, from the lowest id to the highest.
    fn by_id(&self) -> impl DoubleEndedIterator<Item = ProcessId> {
        let mut all: Vec<_> = nodes(self.world).collect();
        all.sort_by_key(|id| self.id_number(*id));
        all.into_iter()
    }

    /// Returns a text with the arguments `node` and `id`.
    fn id_text(&self, key: &'static str, id: ProcessId) -> Text {
        node_text(key, id).with("id", number(self.id_number(id)))
    }

    /// Joins ids, leaving out the middle of a long list.
    fn joined(&self, ids: impl Iterator<Item = ProcessId>, separator: &str) -> Chip {
        let mut ids: Vec<String> = ids.map(|id| self.id_number(id).to_string()).collect();
        if ids.len() > LISTED_MAX {
            ids.splice(2..ids.len() - 2, ["…".to_owned()]);
        }
        Chip::plain(ids.join(separator)).bare()
    }

    fn leads(&self, id: ProcessId) -> bool {
        self.world.node(id).is_some_and(|node| node.leads(id))
    }

    fn campaign(&self, id: ProcessId) -> Option<&Campaign> {
        self.world.node(id).and(self.campaigns.get(&id))
    }

    /// Returns whether a node has started an election that it can still win.
    fn is_running(&self, id: ProcessId) -> bool {
        self.world.node(id).is_some_and(|node| node.leader.is_none())
            && self.campaign(id).is_some_and(|own| !own.is_dropped && own.answered_by.is_empty())
    }

    fn position(&self, id: ProcessId) -> u32 {
        let index = if self.is_ring { self.world.config().ring_index(id) } else { id.index() };
        saturating_u32(index) * (u32::MAX / u32::from(self.world.node_count()))
    }

    fn circle(&self) -> Ring {
        let mut ring = Ring::new(0);
        for id in nodes(self.world) {
            ring.node(id, self.position(id), if self.world.node(id).is_some() { tone_of(id) } else { Tone::Muted });
            if self.is_ring {
                self.add_route(&mut ring, id);
            } else {
                self.add_messages(&mut ring, id);
            }
        }
        if self.is_ring {
            ring.centre(Text::key("election.diagram.clockwise"));
        }
        ring
    }

    /// Colours the links that a node's id has crossed, and shows the ids that the node has dropped.
    fn add_route(&self, ring: &mut Ring, id: ProcessId) {
        if let Some(last) = self.campaign(id).and_then(|own| own.route.last()) {
            ring.arc(self.position(id), self.position(*last), Stroke::thin(tone_of(id)));
        }
        let dropped: Vec<_> = nodes(self.world).filter(|other| self.dropped_by(*other) == Some(id)).collect();
        if !dropped.is_empty() {
            let position = self.position(id).wrapping_sub(u32::MAX / u32::from(self.world.node_count()) / 3);
            ring.key(position, self.joined(dropped.into_iter(), ", ").struck().tone(Tone::Muted));
        }
    }

    fn dropped_by(&self, id: ProcessId) -> Option<ProcessId> {
        self.campaign(id).filter(|own| own.is_dropped)?.route.last().copied()
    }

    /// Adds the arrow from a node's leader, and those to the higher nodes that have not answered it.
    fn add_messages(&self, ring: &mut Ring, id: ProcessId) {
        let leader = self.world.node(id).and_then(|node| node.leader);
        if let Some(leader) = leader.filter(|leader| self.leads(*leader)) {
            ring.chord(self.position(leader), self.position(id), Stroke::thick(tone_of(leader)), None);
        }
        if self.is_running(id) || self.leads(id) && self.campaign(id).is_some() {
            for higher in nodes(self.world).filter(|other| self.world.config().is_higher(*other, id)) {
                ring.chord(self.position(id), self.position(higher), Stroke::thin(tone_of(id)).dashed(), None);
            }
        }
    }

    fn id_chip(&self, id: ProcessId) -> Chip {
        let chip = Chip::plain(self.id_number(id)).tone(tone_of(id)).subject(Subject::Node(id));
        match self.campaign(id) {
            _ if self.leads(id) => chip.solid(),
            _ if self.is_running(id) => chip.dashed(),
            Some(_) => chip.struck(),
            None => chip.faint(),
        }
    }

    fn table(&self) -> Table {
        let evidence = if self.is_ring { "election.diagram.route" } else { "election.diagram.answered_by" };
        let mut table = Table::new("ids", ["election.diagram.id", evidence, "election.diagram.outcome"].map(Text::key));
        for id in self.by_id().rev() {
            table.push([self.id_chip(id).key(row_key(id)), self.evidence(id), self.outcome(id)]);
            table.highlight_last(self.leads(id).then(|| tone_of(id)));
        }
        table
    }

    /// Returns the route of a node's id, or the nodes that have answered it.
    fn evidence(&self, id: ProcessId) -> Chip {
        let word = |key| Chip::from(Text::key(key));
        match self.campaign(id) {
            None => Chip::plain("–").bare(),
            Some(own) if self.is_ring => self.joined([id].into_iter().chain(own.route.iter().copied()), "→"),
            Some(_) if self.world.config().is_highest(id) => word("election.diagram.no_higher"),
            Some(own) if !own.answered_by.is_empty() => self.joined(own.answered_by.iter().copied(), ", "),
            Some(_) if self.is_running(id) => word("election.diagram.not_yet"),
            Some(_) => word("election.diagram.no_answer"),
        }
    }

    fn outcome(&self, id: ProcessId) -> Chip {
        let word = |key| Chip::from(Text::key(key));
        let Some(node) = self.world.node(id) else { return word("election.diagram.down").tone(Tone::Muted) };
        match (node.leader, self.dropped_by(id)) {
            _ if node.leads(id) => word("election.diagram.leads").strong(),
            (_, Some(higher)) => {
                self.id_text("election.diagram.dropped", id).with("higher", number(self.id_number(higher))).into()
            }
            (Some(leader), _) => node_text("election.diagram.follows", leader).into(),
            _ if self.is_running(id) => word("election.diagram.running"),
            _ => word("election.diagram.withdrawn"),
        }
    }

    fn note(&self) -> (Text, Tone) {
        let leaders: Vec<_> = self.by_id().filter(|id| self.leads(*id)).collect();
        if let [.., lower, higher] = leaders[..] {
            return (pair_text("election.diagram.two_leaders", lower, higher), Tone::Bad);
        }
        let candidate = self.by_id().rfind(|id| self.is_running(*id));
        let beats = |id, leader: Option<_>| leader.is_none_or(|leader| self.world.config().is_higher(id, leader));
        let (key, id) = match (leaders.first().copied(), candidate) {
            (leader, Some(id)) if beats(id, leader) && self.is_ring => ("election.diagram.travels", id),
            (leader, Some(id)) if beats(id, leader) => ("election.diagram.waits", id),
            (Some(id), _) if self.is_ring => ("election.diagram.returned", id),
            (Some(id), _) if self.world.config().is_highest(id) => ("election.diagram.highest", id),
            (Some(id), _) => ("election.diagram.unanswered", id),
            (None, _) => return (Text::key("election.diagram.no_leader"), Tone::Neutral),
        };
        (self.id_text(key, id), Tone::Neutral)
    }
}

fn row_key(id: ProcessId) -> String {
    format!("id/{}", id.0)
}

pub(super) fn message_label(world: &World<Election>, message: &Message) -> Option<Text> {
    // The bully's messages carry no id other than that of their sender.
    let sender = || {
        let mut flights = world.flights();
        let flight = flights.find(|flight| {
            matches!(&flight.body, Body::Peer { message: other, .. } if core::ptr::eq(other.get::<Message>(), message))
        });
        flight.map(|flight| flight.from)
    };
    let id = match message {
        Message::Call | Message::Reply | Message::Coordinator => sender()?,
        Message::Token { candidate: id, .. } | Message::Elected { leader: id, .. } => *id,
        Message::Heartbeat | Message::Ack(_) => return None,
    };
    Some(named(message.look().name, world.config().id(id)))
}

pub(super) fn violation(world: &World<Election>, violation: &Violation) -> Option<Alert> {
    let (properties::HIGHEST_WINS, &[winner, higher]) = (violation.property, &violation.nodes[..]) else { return None };
    let rival =
        alive(world).find(|(id, node)| world.config().is_higher(*id, higher) && node.leads(*id)).map(|(id, _)| id);
    let alert = match rival {
        Some(rival) => {
            Alert::new(pair_text("election.diagram.split_brain", winner, higher).with("leader", Arg::Process(rival)))
                .marking([rival])
        }
        None => Alert::new(pair_text("election.diagram.lower_won", winner, higher)),
    };
    Some(alert.marking([row_key(winner)]))
}
