//! The load balancer's diagram: its last decision with the numbers that it compared, the queues, and the latencies.

use super::balancer::Balancer;
use super::breaker::BreakerState;
use super::ewma::{PENALTY, PICOSECONDS_PER_MICROSECOND};
use super::node::{BALANCER, FIRST_SERVER, Job, Message, Node, USERS};
use super::policy::Decision;
use super::{LoadBalancing, Policy, properties};
use crate::blocks::axes;
use crate::blocks::cards::{count_badge, percent_text};
use crate::blocks::labels::{named_text, ok};
use crate::blocks::why::{node_text, number};
use consistory_kernel::{ChoiceEnum, MS, ProcessId, Violation, World};
use consistory_scene::diagram::{
    Alert, Arrow, Block, CardDetail, Chip, Chips, Diagram, Frame, Label, Priority, Stroke,
};
use consistory_scene::{Arg, Text, Tone};

/// The greatest number of servers that have a line with their queue.
const LINES_MAX: u16 = 12;
/// The greatest number of servers that stand side by side on a phone, and the width in digits below which they do.
const COLUMNS_MAX: u16 = 5;
const NARROW: u16 = 84;
/// The greatest number of requests that are listed for a server.
const REQUESTS_MAX: usize = 24;
/// The tone of the selected server and of first attempts.
const ACCENT: Tone = Tone::Epoch(1);

struct State<'a> {
    world: &'a World<LoadBalancing>,
    balancer: Option<&'a Balancer>,
    decision: Option<&'a Decision>,
    /// The policy of the last decision, which a parameter change takes over with the next request.
    policy: Policy,
}

pub(super) fn diagram(world: &World<LoadBalancing>) -> Diagram {
    let balancer = world.node(BALANCER).and_then(Node::balancer);
    let decision = balancer.and_then(|balancer| balancer.decision.0.as_ref());
    let policy = decision.map_or(world.config().policy, |decision| decision.policy);
    let state = State { world, balancer, decision, policy };
    let (sentence, tone) = state.note();
    if world.node_count() > FIRST_SERVER + LINES_MAX {
        return Diagram::new(Block::column([Block::cluster(), state.results()])).toned_note(sentence, tone);
    }
    let front = Block::column([state.users(), Block::space(0, 2), state.balancer()]).weight(0);
    let wide = Block::row([front, Block::space(4, 0), state.lines("choice", 36).weight(4)]);
    let servers =
        if world.node_count() <= FIRST_SERVER + COLUMNS_MAX { state.columns() } else { state.lines("number", 18) };
    let narrow = Block::column([Block::row([state.users(), Block::space(6, 0), state.balancer()]), servers]);
    let arrows = state.servers().filter_map(|id| {
        let is_usable = balancer.is_some_and(|balancer| balancer.usable.contains(&id));
        let stroke = if state.is_selected(id) { Stroke::thick(ACCENT) } else { is_usable.then_some(Stroke::FAINT)? };
        Some(Arrow::new(BALANCER, format!("choice/{}", id.0), stroke).flowing().carrying(BALANCER, id))
    });
    Diagram::new(Block::column([
        Block::either(wide, narrow.clone()).or_slim(narrow),
        state.results().priority(Priority::Detail),
    ]))
    .cards(CardDetail::Heading)
    .slim_below(NARROW)
    .arrows(arrows.chain([Arrow::new(USERS, BALANCER, Stroke::FAINT).carrying(USERS, BALANCER)]))
    .toned_note(sentence, tone)
}

fn queue_key(id: ProcessId) -> String {
    format!("queue/{}", id.0)
}

impl State<'_> {
    fn servers(&self) -> impl Iterator<Item = ProcessId> + use<> {
        (FIRST_SERVER..self.world.node_count()).map(ProcessId)
    }

    fn is_selected(&self, id: ProcessId) -> bool {
        self.decision.is_some_and(|decision| decision.server == id)
    }

    /// Returns the users with their circuit breaker or, if there is none, their pending requests.
    fn users(&self) -> Block {
        let chip = match self.world.node(USERS).and_then(Node::users) {
            None => Chip::plain("–").bare(),
            Some(users) if self.world.config().breaker == 0 => {
                count_badge("load-balancing.diagram.pending", users.open.len()).into()
            }
            Some(users) => match users.breaker.state {
                BreakerState::Closed => Chip::new(Text::key("load-balancing.diagram.closed")).tone(Tone::Good),
                BreakerState::Open => Chip::new(Text::key("load-balancing.role.tripped")).tone(Tone::Bad).solid(),
                BreakerState::HalfOpen | BreakerState::AwaitingTrial => {
                    Chip::new(Text::key("load-balancing.role.half_open")).tone(Tone::Warning).dashed()
                }
            },
        };
        Frame::card(USERS, Block::of(chip).width(17)).into()
    }

    fn balancer(&self) -> Block {
        let policy = Label::new(Text::key(Policy::CHOICES[self.policy as usize].label)).tone(ACCENT);
        Frame::card(BALANCER, Block::of(policy).width(17).height(2)).into()
    }

    /// Returns a line per server: the balancer's number for it, its card and its requests.
    fn lines(&self, prefix: &str, queue_width: u16) -> Block {
        let line = |value: Block, card: Block, queue: Block| {
            Block::row([value.width(11).weight(0), card.width(14).weight(0), queue.width(queue_width)])
        };
        let caption = |key| Block::of(Label::new(Text::key(key)));
        let is_abandoned = |id| self.jobs(id).any(|(job, _)| self.is_abandoned(job));
        let requests = if self.servers().any(is_abandoned) {
            "load-balancing.diagram.struck"
        } else {
            "load-balancing.diagram.queue"
        };
        let requests = caption(requests).height(if queue_width < 24 { 2 } else { 1 });
        let headings = line(caption(self.quantity()), caption("load-balancing.diagram.server"), requests);
        let lines = self.servers().map(|id| {
            let value = self.value(id).key(format!("{prefix}/{}", id.0));
            line(value.into(), Block::processes([id]), Block::list([self.requests(id).heading(self.speed(id))]))
        });
        Block::list([headings].into_iter().chain(lines))
    }

    /// Returns a column per server, with the same parts as a line.
    fn columns(&self) -> Block {
        let column = |id: ProcessId| {
            let speed = Block::of(Label::new(self.speed(id))).height(2);
            let frame = Frame::card(id, Block::list([Block::of(self.requests(id)).heights(4, 2), speed]).weight(0));
            Block::column([Block::of(self.value(id).key(format!("choice/{}", id.0))), frame.into()]).width(8)
        };
        let key = Text::key("load-balancing.diagram.above").with("quantity", Arg::Word(self.quantity()));
        Block::column([Block::message_room(1), Block::row(self.servers().map(column)), Label::new(key).into()])
    }

    /// Returns a server's speed, unless it is the usual one.
    fn speed(&self, id: ProcessId) -> Text {
        let unusual = self.world.node(id).and_then(Node::server).filter(|server| server.speed != 100);
        unusual.map_or(Text::plain(""), |server| percent_text("load-balancing.diagram.speed", server.speed))
    }

    /// Returns the heading of the numbers that the policy compares. One that compares none shows its assignments.
    fn quantity(&self) -> &'static str {
        match self.policy {
            Policy::Random | Policy::RoundRobin | Policy::ConsistentHash => "load-balancing.sent",
            Policy::Weighted => "load-balancing.diagram.credit",
            Policy::LeastLatency => "load-balancing.diagram.cost",
            Policy::IdleQueue => "load-balancing.diagram.idle_order",
            _ if self.world.config().stale > 0 => "load-balancing.diagram.reported",
            Policy::LeastConnections | Policy::Choices | Policy::BoundedLoads => "load-balancing.diagram.outstanding",
        }
    }

    fn value(&self, id: ProcessId) -> Chip {
        let Some(balancer) = self.balancer else { return Chip::plain("–").faint() };
        let compared = self.decision.and_then(|decision| decision.compared.iter().find(|(other, _)| *other == id));
        let chip = match (self.policy, compared) {
            _ if !balancer.usable.contains(&id) => {
                return Chip::new(Text::key("load-balancing.diagram.out")).tone(Tone::Bad);
            }
            (Policy::Random | Policy::RoundRobin | Policy::ConsistentHash, _) => {
                Chip::plain(balancer.backends[id.index()].sent)
            }
            (Policy::LeastLatency, Some((_, cost))) if cost.unsigned_abs() >= PENALTY => Chip::plain("∞"),
            (Policy::LeastLatency, Some((_, cost))) => {
                Chip::new(count_badge("load-balancing.diagram.ms", cost / i128::from(PICOSECONDS_PER_MICROSECOND * MS)))
            }
            (_, Some((_, value))) => Chip::plain(value),
            (_, None) => Chip::plain("–").faint(),
        };
        if self.is_selected(id) { chip.tone(ACCENT).solid() } else { chip }
    }

    /// Returns a server's first jobs, each with whether it is being served.
    fn jobs(&self, id: ProcessId) -> impl Iterator<Item = (&Job, bool)> {
        let jobs = self.world.node(id).and_then(Node::server).into_iter().flat_map(|server| {
            let served = server.serving.values().map(|running| (&running.job, true));
            served.chain(server.queue.iter().map(|(job, _)| (job, false)))
        });
        jobs.take(REQUESTS_MAX)
    }

    fn is_abandoned(&self, job: &Job) -> bool {
        !self.world.monitor().open.contains(&job.attempt.0)
    }

    /// Lists a server's requests: tinted while they are served, and struck if their user no longer waits.
    fn requests(&self, id: ProcessId) -> Chips {
        let Some(server) = self.world.node(id).and_then(Node::server) else { return Chips::new(queue_key(id), []) };
        let chip = |(job, is_served): (&Job, bool)| {
            let tone = if job.attempt.1 > 1 { Tone::Warning } else { ACCENT };
            let chip = Chip::new(count_badge("load-balancing.diagram.ms", job.work / MS))
                .tone(tone)
                .key(format!("request/{}/{}", job.attempt.0, job.attempt.1));
            match (self.is_abandoned(job), is_served) {
                (true, _) => chip.tone(Tone::Bad).struck().title(Text::key("load-balancing.diagram.abandoned")),
                (false, true) => chip.tinted().strong(),
                (false, false) => chip.dashed(),
            }
        };
        Chips::new(queue_key(id), self.jobs(id).map(chip))
            .omitted((server.serving.len() + server.queue.len()).saturating_sub(REQUESTS_MAX))
            .when_empty(Text::key("load-balancing.diagram.empty"))
    }

    /// Returns the latency percentiles and the failures since the start.
    fn results(&self) -> Block {
        let monitor = self.world.monitor();
        let percentiles = [50, 95, 99].into_iter().filter_map(|percent| {
            let text =
                count_badge("load-balancing.diagram.percentile", (monitor.times.percentile(percent)? + MS / 2) / MS);
            Some(Chip::new(text.with("percent", number(percent))))
        });
        let latency = Chips::new("latency", percentiles)
            .heading(Text::key("load-balancing.diagram.latency"))
            .when_empty(Text::key("load-balancing.diagram.no_responses"));
        let counter = |key, count: u64, tone| {
            Chip::from(count_badge(key, count)).tone(if count > 0 { tone } else { Tone::Muted })
        };
        let counters = [
            counter("load-balancing.diagram.retried", monitor.repeated, Tone::Warning).key("retried"),
            Chip::plain("·").bare().tone(Tone::Muted),
            counter("load-balancing.diagram.failed", monitor.failed, Tone::Bad),
        ];
        Block::row([Block::of(latency).width(46), Block::of(Chips::new("counters", counters)).width(30)])
    }

    fn note(&self) -> (Text, Tone) {
        let Some(balancer) = self.balancer else { return (Text::key("load-balancing.diagram.down"), Tone::Bad) };
        if balancer.usable.is_empty() {
            return (Text::key("load-balancing.diagram.none_usable"), Tone::Bad);
        }
        let Some(Decision { preferred, server, compared, .. }) = self.decision else {
            return (Text::key("load-balancing.diagram.undecided"), Tone::Neutral);
        };
        let key = match self.policy {
            _ if preferred != server => "load-balancing.diagram.diverted",
            Policy::Random => "load-balancing.diagram.random",
            Policy::RoundRobin => "load-balancing.diagram.turn",
            Policy::Weighted => "load-balancing.diagram.most_credit",
            Policy::LeastConnections if self.world.config().stale > 0 => "load-balancing.diagram.fewest_stale",
            Policy::LeastConnections => "load-balancing.diagram.fewest",
            Policy::LeastLatency => "load-balancing.diagram.cheapest",
            Policy::Choices => "load-balancing.diagram.sampled",
            Policy::IdleQueue if compared.iter().any(|(id, _)| id == server) => "load-balancing.diagram.first_idle",
            Policy::IdleQueue => "load-balancing.diagram.none_idle",
            Policy::ConsistentHash => "load-balancing.diagram.hashed",
            Policy::BoundedLoads => "load-balancing.diagram.bounded",
        };
        (node_text(key, *server).with("other", Arg::Process(*preferred)), Tone::Neutral)
    }
}

pub(super) fn message_label(message: &Message) -> Option<Text> {
    Some(match message {
        Message::Request(job) if job.attempt.1 > 1 => count_badge("load-balancing.diagram.attempt", job.attempt.1),
        Message::Request(job) => named_text("Request", axes::time(job.work)),
        Message::Response { is_success: true, .. } => ok(),
        Message::Response { is_success: false, .. } => Text::key("diagram.rejection"),
        _ => return None,
    })
}

pub(super) fn violation(world: &World<LoadBalancing>, violation: &Violation) -> Option<Alert> {
    Some(match (violation.property, &violation.nodes[..]) {
        (properties::ANSWERED_ONCE, _) => Alert::new(Text::key("load-balancing.diagram.answered_twice")),
        (properties::WITHIN_BUDGET, _) => {
            Alert::new(count_badge("load-balancing.diagram.over_budget", world.monitor().repeated)).marking(["retried"])
        }
        (properties::ONLY_HEALTHY, &[_, id]) => Alert::new(node_text("load-balancing.diagram.unhealthy", id)),
        (properties::BOUNDED_QUEUES, &[id]) => {
            let sentence = node_text("load-balancing.diagram.overfull", id).with("limit", number(world.config().queue));
            Alert::new(sentence.with("count", number(world.node(id)?.server()?.queue.len()))).marking([queue_key(id)])
        }
        _ => return None,
    })
}
