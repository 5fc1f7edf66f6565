//! The load balancer's diagram: its last decision with the numbers that it compared, the queues, and the latencies.

use super::balancer::Balancer;
use super::breaker::BreakerState;
use super::ewma::{PENALTY, PICOSECONDS_PER_MICROSECOND};
use super::node::{BALANCER, FIRST_SERVER, Job, Message, Node, USERS};
use super::policy::Decision;
use super::{LoadBalancing, Policy, properties, view};
use crate::blocks::cards::{count_badge, percent_text};
use crate::blocks::labels::ok;
use crate::blocks::numbers::saturating_u32;
use crate::blocks::why::{node_text, number};
use consistory_kernel::{ChoiceEnum, Fate, MS, MessageId, ProcessId, ProcessStatus, Time, Violation, World};
use consistory_scene::diagram::{
    Alert, Amount, Arrow, Block, CardDetail, Chip, Chips, Diagram, Fan, FanRow, Frame, Label, Stroke,
};
use consistory_scene::{Arg, Text, Tone};

/// The greatest number of servers that have a line with their queue.
const LINES_MAX: u16 = 12;
/// The number of requests that fill a row, early in a run and later. The scale depends on nothing but the time, so all systems of a
/// comparison share it.
const EARLY_SCALE: u32 = 18;
const SCALE: u32 = 60;
const EARLY: Time = 1_000 * MS;
/// The width of the cards of the users and the balancer, in digits.
const CARD_WIDTH: u16 = 17;
/// The tone of the selected server and of first attempts.
const ACCENT: Tone = Tone::Epoch(1);

struct State<'a> {
    world: &'a World<LoadBalancing>,
    balancer: Option<&'a Balancer>,
    decision: Option<&'a Decision>,
    /// The policy of the last decision, which a parameter change takes over with the next request.
    policy: Policy,
    scale: u32,
}

pub(super) fn diagram(world: &World<LoadBalancing>) -> Diagram {
    let balancer = world.node(BALANCER).and_then(Node::balancer);
    let decision = balancer.and_then(|balancer| balancer.decision.0.as_ref());
    let policy = decision.map_or(world.config().policy, |decision| decision.policy);
    let scale = if world.time() <= EARLY { EARLY_SCALE } else { SCALE };
    let state = State { world, balancer, decision, policy, scale };
    let (sentence, tone) = state.note();
    if world.node_count() > FIRST_SERVER + LINES_MAX {
        return Diagram::new(Block::column([Block::cluster(), state.results()])).toned_note(sentence, tone);
    }
    let users = Block::of(Frame::card(USERS, state.results()));
    let beside = Block::column([users.clone(), Block::space(0, 2), state.balancer()]);
    let above = Block::row([state.balancer(), Block::space(2, 0), users]);
    let fan = Fan::new(BALANCER, beside, above, state.servers().map(|id| state.row(id)));
    Diagram::new(fan.tag_heading(Text::key(state.quantity())))
        .cards(CardDetail::Name)
        .without_badges()
        .arrows([Arrow::new(USERS, BALANCER, Stroke::FAINT).carrying(USERS, BALANCER)])
        .receding(state.other_messages())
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

    /// Returns all messages in flight but the request of the last decision.
    fn other_messages(&self) -> Vec<MessageId> {
        let requests = self.world.flights().filter(|flight| {
            let is_request = flight.body.message().is_some_and(|message| matches!(message.get(), Message::Request(_)));
            is_request && self.is_selected(flight.to)
        });
        let last = requests.map(|flight| flight.id).max();
        self.world.flights().map(|flight| flight.id).filter(|id| Some(*id) != last).collect()
    }

    fn balancer(&self) -> Block {
        let policy = Label::heading(Text::key(Policy::CHOICES[self.policy as usize].label)).tone(ACCENT);
        Frame::card(BALANCER, Block::of(policy).width(CARD_WIDTH).height(2)).into()
    }

    fn row(&self, id: ProcessId) -> FanRow {
        let queue = Block::of(self.queue(id));
        let sent = view::backend(self.world, id).map_or(0, |backend| backend.sent);
        let sent = Chip::from(count_badge("load-balancing.diagram.assigned_jobs", sent))
            .or_shorter(count_badge("load-balancing.diagram.assigned", sent))
            .tone(Tone::Muted);
        let [count, state] = self.remarks(id);
        let left = Chips::new(format!("load/{}", id.0), count.clone()).heading(Text::plain(""));
        let [count, state, sent] = [count, state, Some(sent)].map(Block::cell);
        let tall = Block::list([queue.clone(), Block::across([left.into(), state.clone(), sent])]);
        FanRow::new(id, tall.or_abridged(Block::across([state.weight(3), queue.weight(6), count.weight(2)])))
            .tag(self.value(id).key(format!("tag/{}", id.0)))
            .arrow(self.is_selected(id).then_some(Stroke::thick(ACCENT)))
    }

    /// Returns the heading of the numbers that the policy compares. One that compares none shows the load that it ignores.
    fn quantity(&self) -> &'static str {
        match self.policy {
            Policy::Random | Policy::RoundRobin | Policy::ConsistentHash => "load-balancing.diagram.outstanding",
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
                return Chip::new(Text::key("load-balancing.diagram.out")).tone(Tone::Bad).solid();
            }
            (Policy::Random | Policy::RoundRobin | Policy::ConsistentHash, _) => {
                Chip::plain(balancer.backends[id.index()].open)
            }
            (Policy::LeastLatency, Some((_, cost))) if cost.unsigned_abs() >= PENALTY => Chip::plain("∞"),
            (Policy::LeastLatency, Some((_, cost))) => Chip::plain(cost / i128::from(PICOSECONDS_PER_MICROSECOND * MS)),
            (_, Some((_, value))) => Chip::plain(value),
            (_, None) => Chip::plain("–").faint(),
        };
        if self.is_selected(id) { chip.tone(ACCENT).solid() } else { chip }
    }

    /// Returns the requests that have reached a server but that it has not read, as during a pause.
    fn unread(&self, id: ProcessId) -> impl Iterator<Item = &Job> {
        let flights = self.world.flights().filter(move |flight| flight.to == id && flight.fate == Fate::Travelling);
        flights.filter_map(|flight| match flight.body.message()?.get() {
            Message::Request(job) if flight.arrives_at < self.world.time() => Some(job),
            _ => None,
        })
    }

    /// Returns the tones of a server's requests: first those in service, then those that wait. Any whose user has given up is red.
    fn tones(&self, id: ProcessId) -> Vec<Tone> {
        let Some(server) = self.world.node(id).and_then(Node::server) else { return Vec::new() };
        let tone =
            |job: &Job, usual| if self.world.monitor().open.contains(&job.attempt.0) { usual } else { Tone::Bad };
        let in_service = server.serving.values().map(|running| tone(&running.job, Tone::Neutral));
        let waiting =
            server.queue.iter().map(|(job, _)| job).chain(self.unread(id)).map(|job| tone(job, view::tone(job)));
        in_service.chain(waiting).take(self.scale as usize).collect()
    }

    fn queue(&self, id: ProcessId) -> Amount {
        let empty = Amount::new(queue_key(id), Text::key("load-balancing.diagram.requests"), self.scale);
        self.tones(id).chunk_by(PartialEq::eq).fold(empty, |queue, run| queue.solid(saturating_u32(run.len()), run[0]))
    }

    /// Returns the length of a running server's queue, and what is unusual about the server.
    fn remarks(&self, id: ProcessId) -> [Option<Chip>; 2] {
        let Some(server) = self.world.node(id).and_then(Node::server) else { return [None, None] };
        let tones = self.tones(id);
        let is_paused = self.world.process(id).is_some_and(|process| process.status == ProcessStatus::Paused);
        let count = match server.queue.len() + self.unread(id).count() {
            0 if !is_paused && tones.is_empty() => {
                Chip::from(Text::key("load-balancing.diagram.idle")).tone(Tone::Muted)
            }
            0 if !is_paused => Chip::from(Text::key("load-balancing.diagram.busy")).tone(Tone::Muted),
            count => Chip::from(count_badge("load-balancing.diagram.waiting", count))
                .or_shorter(Text::plain(count.to_string()))
                .strong(),
        };
        let remark = |text, shorter| Chip::from(text).or_shorter(Text::key(shorter)).strong();
        let remark = if is_paused {
            Some(Chip::from(Text::key("diagram.paused")).tone(Tone::Bad))
        } else if server.speed == 100 {
            let late = remark(Text::key("load-balancing.diagram.abandoned"), "load-balancing.diagram.late");
            (tones.first() == Some(&Tone::Bad)).then(|| late.tone(Tone::Bad))
        } else {
            let word = if server.speed < 100 { "load-balancing.diagram.slow" } else { "load-balancing.diagram.fast" };
            let tone = if server.speed < 100 { Tone::Bad } else { Tone::Neutral };
            Some(remark(percent_text("load-balancing.diagram.speed", server.speed), word).tone(tone))
        };
        [Some(count), remark]
    }

    /// Returns what the users have seen since the start, or the state of their circuit breaker unless it is closed.
    fn results(&self) -> Block {
        let monitor = self.world.monitor();
        let breaker = self.world.node(USERS).and_then(Node::users).map(|users| users.breaker.state);
        let first = match (breaker, monitor.times.percentile(99)) {
            (Some(BreakerState::Open), _) => Label::heading(Text::key("load-balancing.role.tripped")).tone(Tone::Bad),
            (Some(BreakerState::HalfOpen | BreakerState::AwaitingTrial), _) => {
                Label::heading(Text::key("load-balancing.role.half_open"))
            }
            (Some(BreakerState::Closed) | None, Some(time)) => {
                let ms = (time + MS / 2) / MS;
                Label::heading(count_badge("load-balancing.diagram.percentile", ms))
                    .or_shorter(count_badge("load-balancing.diagram.p99", ms))
            }
            (Some(BreakerState::Closed) | None, None) => {
                Label::heading(Text::key("load-balancing.diagram.no_responses")).tone(Tone::Muted)
            }
        };
        let failed = count_badge("load-balancing.diagram.failed", monitor.failed);
        let both =
            count_badge("load-balancing.diagram.retried", monitor.repeated).with("failed", number(monitor.failed));
        let second = Label::new(if monitor.repeated > 0 { both } else { failed.clone() }).or_shorter(failed);
        let second = second.key("retried").tone(if monitor.failed > 0 { Tone::Bad } else { Tone::Muted });
        Block::list([first, second]).width(CARD_WIDTH).weight(0)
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
        Message::Request(job) => count_badge("load-balancing.diagram.ms", job.work.div_ceil(MS)),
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
