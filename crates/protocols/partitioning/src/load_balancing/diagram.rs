//! The load balancer's diagram: the last decision, the tail latency, and a row for each server. The bar in a server's
//! row shows how many requests the server has.

use super::balancer::Balancer;
use super::breaker::BreakerState;
use super::ewma::{PENALTY, PICOSECONDS_PER_MICROSECOND};
use super::node::{BALANCER, FIRST_SERVER, Job, Message, Node, USERS};
use super::policy::Decision;
use super::{LoadBalancing, Policy, properties, view};
use consistory_kernel::{ChoiceEnum, Fate, MS, MessageId, ProcessId, ProcessStatus, Time, Violation, World};
use consistory_protocol_api::blocks::cards::{count_badge, percent_text};
use consistory_protocol_api::blocks::conflict::{Contradiction, fact, stated, worded};
use consistory_protocol_api::blocks::labels::ok;
use consistory_protocol_api::blocks::numbers::saturating_u32;
use consistory_protocol_api::blocks::why::{node_text, number};
use consistory_protocol_api::diagram::DiagramContext;
use consistory_protocol_api::internal::overlay_diagram::in_flight;
use consistory_scene::diagram::{
    Alert, Amount, Arrow, Block, CardDetail, Chip, Chips, Diagram, Fan, FanRow, Frame, Label, Stroke,
};
use consistory_scene::{Arg, Text, Tone};

/// With more servers than this, the diagram draws the plain cluster instead of a row for each server.
const SERVER_ROWS_MAX: u16 = 12;
/// The number of requests that a full bar stands for at the start of a run. The scale depends only on the time, not on
/// the load, so that the runs of a comparison have the same scale.
const EARLY_SCALE: u32 = 18;
/// The number of requests that a full bar stands for later in the run.
const SCALE: u32 = 60;
/// The time at which the scale changes from [`EARLY_SCALE`] to [`SCALE`].
const SCALE_CHANGES_AT: Time = 1_000 * MS;
/// The width of the cards of the users and the balancer, in digits.
const CARD_WIDTH: u16 = 17;
/// The width of the narrowest view, in digits.
const WIDTH_MIN: u16 = 29;
/// The width of the users' card in the narrowest view.
const TIGHT_WIDTH: u16 = 13;
/// The tone of the selected server and of first attempts.
const ACCENT: Tone = Tone::Epoch(1);
/// A server's speed, in percent, when it is neither slow nor fast.
const NORMAL_SPEED: u32 = 100;
const PICOSECONDS_PER_MILLISECOND: u64 = PICOSECONDS_PER_MICROSECOND * MS;
/// The diagram key of the line that counts failures and retries.
const RETRIES_KEY: &str = "retried";

/// The world, with the balancer's last decision. `balancer` is `None` while the balancer is down.
struct State<'a> {
    world: &'a World<LoadBalancing>,
    balancer: Option<&'a Balancer>,
    decision: Option<&'a Decision>,
    /// The policy of the last decision. A changed parameter takes effect only with the next request.
    policy: Policy,
}

pub(super) fn diagram(&DiagramContext { world, .. }: &DiagramContext<'_, LoadBalancing>) -> Diagram {
    let balancer = world.node(BALANCER).and_then(Node::balancer);
    let decision = balancer.and_then(|balancer| balancer.decision.0.as_ref());
    let policy = decision.map_or(world.config().policy, |decision| decision.policy);
    let state = State { world, balancer, decision, policy };
    let (sentence, tone) = state.note();
    if world.node_count() > FIRST_SERVER + SERVER_ROWS_MAX {
        return Diagram::new(Block::column([Block::cluster(), state.results(CARD_WIDTH)])).toned_note(sentence, tone);
    }
    let users_card = |width| Block::of(Frame::card(USERS, state.results(width)));
    // The cards of the users and the balancer go beside the servers' rows or, in a narrow view, above them. In the
    // narrowest view, the balancer's card has no content.
    let nothing = || Block::space(0, 0);
    let two_blank_lines = Block::space(0, 2);
    let two_blank_characters = Block::space(2, 0);
    let cards_beside = Block::column([users_card(CARD_WIDTH), two_blank_lines, state.balancer_card()]);
    let empty_balancer_card = Frame::card(BALANCER, nothing());
    let tight_row = Block::row([empty_balancer_card.into(), nothing(), users_card(TIGHT_WIDTH)]);
    let wide_row = Block::row([state.balancer_card(), two_blank_characters, users_card(CARD_WIDTH)]);
    let cards_above = Block::either(wide_row, tight_row);
    let quantity_name = state.quantity().map(|key| Chip::from(Text::key(key)).tone(Tone::Muted));
    // A list of chips is aligned to the left if it has a heading, even an empty one.
    let heading = Chips::new("quantity", quantity_name).heading(Text::plain(""));
    let rows = (FIRST_SERVER..world.node_count()).map(|id| state.row(ProcessId(id)));
    Diagram::new(Fan::new(BALANCER, cards_beside, cards_above, rows).heading(heading))
        .narrowest(WIDTH_MIN)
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
    fn is_selected(&self, id: ProcessId) -> bool {
        self.decision.is_some_and(|decision| decision.server == id)
    }

    /// Returns whether the balancer's load data is refreshed only periodically, and so may be out of date.
    fn has_stale_loads(&self) -> bool {
        self.world.config().stale > 0
    }

    /// Returns all messages in flight except the request of the last decision.
    fn other_messages(&self) -> Vec<MessageId> {
        let requests = in_flight(self.world).filter(|(_, message)| matches!(message, Message::Request(_)));
        let last = requests.filter(|(flight, _)| self.is_selected(flight.to)).map(|(flight, _)| flight.id).max();
        self.world.flights().map(|flight| flight.id).filter(|id| Some(*id) != last).collect()
    }

    fn balancer_card(&self) -> Block {
        let policy = Label::heading(Text::key(Policy::CHOICES[self.policy as usize].label)).tone(ACCENT);
        Frame::card(BALANCER, Block::of(policy).width(CARD_WIDTH).height(2)).into()
    }

    fn row(&self, id: ProcessId) -> FanRow {
        let labels = self.value(id).into_iter().chain(self.remark(id)).map(Block::cell);
        // `Block::down` stacks the labels, or puts them side by side if the row is too low.
        FanRow::new(id, Block::down(labels).height(1))
            .bar(self.queue(id))
            .arrow(self.is_selected(id).then_some(Stroke::thick(ACCENT)))
    }

    /// Returns the key of the heading for the numbers that the policy compares. It is `None` if the policy compares no
    /// numbers, or if the lengths of the queues already show them.
    fn quantity(&self) -> Option<&'static str> {
        match self.policy {
            Policy::Random | Policy::RoundRobin | Policy::ConsistentHash => None,
            Policy::Weighted => Some("load-balancing.diagram.credit"),
            Policy::LeastLatency => Some("load-balancing.diagram.cost"),
            Policy::IdleQueue => Some("load-balancing.diagram.idle_order"),
            _ if self.has_stale_loads() => Some("load-balancing.diagram.reported"),
            Policy::Choices => Some("load-balancing.diagram.sample"),
            Policy::LeastConnections | Policy::BoundedLoads => None,
        }
    }

    /// Returns a server's [quantity](Self::quantity) in the last decision, or says that the server is out of service.
    fn value(&self, id: ProcessId) -> Option<Chip> {
        if !self.balancer?.usable.contains(&id) {
            return Some(Chip::new(Text::key("load-balancing.diagram.out")).tone(Tone::Bad).solid());
        }
        let title = Text::key(self.quantity()?);
        let (_, value) = self.decision?.compared.iter().find(|(other, _)| *other == id)?;
        let chip = match self.policy {
            // `PENALTY` is the cost of a busy server whose latency is unknown. Other costs are shown in milliseconds.
            Policy::LeastLatency if value.unsigned_abs() >= PENALTY => Chip::plain("∞"),
            Policy::LeastLatency => Chip::plain(value / i128::from(PICOSECONDS_PER_MILLISECOND)),
            _ => Chip::plain(value),
        };
        let chip = chip.title(title).key(format!("tag/{}", id.0));
        Some(if self.is_selected(id) { chip.tone(ACCENT).solid() } else { chip })
    }

    /// Returns the requests in flight to a server, with their times of arrival. If the server is paused, those times
    /// may have passed.
    fn requests_in_flight(&self, id: ProcessId) -> impl Iterator<Item = (&Job, Time)> {
        let flights = self.world.flights().filter(move |flight| flight.to == id && flight.fate == Fate::Travelling);
        flights.filter_map(|flight| match flight.body.message()?.get() {
            Message::Request(job) => Some((job, flight.arrives_at)),
            _ => None,
        })
    }

    /// Draws and counts a server's requests: in service, waiting, and in flight. A request whose user has given up is
    /// red.
    fn queue(&self, id: ProcessId) -> Amount {
        let scale = if self.world.time() <= SCALE_CHANGES_AT { EARLY_SCALE } else { SCALE };
        let empty = Amount::new(queue_key(id), Text::key("load-balancing.diagram.requests"), scale);
        let server = self.world.node(id).and_then(Node::server);
        let is_serving = server.is_some_and(|server| !server.serving.is_empty());
        if !is_serving && let Some(count) = self.unanswered(id) {
            return empty
                .missing(count.min(scale), Text::key("load-balancing.diagram.unanswered"))
                .number(Chip::plain(count).bare().tone(Tone::Bad));
        }
        let Some(server) = server else { return empty };
        // A request whose time of arrival has passed is waiting at a paused server, so it is drawn as queued.
        let (arrived, travelling): (Vec<_>, Vec<_>) =
            self.requests_in_flight(id).partition(|(_, time)| *time < self.world.time());
        let tone = |job, usual_tone| if self.is_abandoned(job) { Tone::Bad } else { usual_tone };
        let in_service = server.serving.values().map(|running| tone(&running.job, Tone::Neutral));
        let waiting = server.queue.iter().map(|(job, _)| job).chain(arrived.iter().map(|(job, _)| *job));
        let tones = in_service.chain(waiting.map(|job| tone(job, view::tone(job))));
        let tones: Vec<Tone> = tones.take(scale as usize).collect();
        let count = (server.serving.len() + server.queue.len() + arrived.len()).to_string();
        // For example, "5 + 2" means five requests at the server and two on their way.
        let count_with_travelling =
            if travelling.is_empty() { count.clone() } else { format!("{count} + {}", travelling.len()) };
        let mut overflows =
            self.world.violations().iter().filter(|violation| violation.property == properties::BOUNDED_QUEUES);
        let is_overfull = overflows.any(|violation| violation.nodes.contains(&id));
        let queued_and_in_service = count_badge("load-balancing.diagram.parts", server.queue.len())
            .with("served", number(server.serving.len()));
        let label = if is_overfull { Chip::new(queued_and_in_service) } else { Chip::plain(count_with_travelling) };
        let mut amount = empty;
        // Consecutive requests of the same tone form one segment of the bar.
        for segment in tones.chunk_by(PartialEq::eq) {
            amount = amount.solid(saturating_u32(segment.len()), segment[0]);
        }
        let free_units = scale as usize - tones.len();
        amount
            .pending(saturating_u32(travelling.len().min(free_units)), ACCENT)
            .number(label.or_shorter(Text::plain(count)).bare().key(format!("load/{}", id.0)))
    }

    /// Counts the requests for which the balancer waits in vain, because their server is down or cut off.
    fn unanswered(&self, id: ProcessId) -> Option<u32> {
        let is_gone = self.world.node(id).is_none() || !self.world.network().can_reach(BALANCER, id);
        if !is_gone {
            return None;
        }
        let count = self.balancer?.open.values().filter(|(server, _)| *server == id).count();
        (count > 0).then(|| saturating_u32(count))
    }

    /// Returns whether the user no longer waits for a job's request.
    fn is_abandoned(&self, job: &Job) -> bool {
        let (request, _) = job.attempt;
        !self.world.monitor().open.contains(&request)
    }

    /// Returns what is unusual about a running server.
    fn remark(&self, id: ProcessId) -> Option<Chip> {
        let server = self.world.node(id)?.server()?;
        let remark = |text, shorter| Chip::from(text).or_shorter(Text::key(shorter)).strong();
        let speed = percent_text("load-balancing.diagram.speed", server.speed);
        let is_paused = self.world.process(id)?.status == ProcessStatus::Paused;
        if is_paused {
            Some(Chip::from(Text::key("diagram.paused")).tone(Tone::Bad))
        } else if server.speed < NORMAL_SPEED {
            Some(remark(speed, "load-balancing.diagram.slow").tone(Tone::Bad))
        } else if server.speed > NORMAL_SPEED {
            Some(remark(speed, "load-balancing.diagram.fast"))
        } else {
            let first_in_service = &server.serving.values().next()?.job;
            let late = remark(Text::key("load-balancing.diagram.abandoned"), "load-balancing.diagram.late");
            self.is_abandoned(first_in_service).then(|| late.tone(Tone::Bad))
        }
    }

    /// Returns two lines about the users' requests. The first line normally shows the 99th percentile of the response
    /// time. While the circuit breaker is open or half open, it shows the breaker's state instead. The second line
    /// counts failures and retries.
    fn results(&self, width: u16) -> Block {
        let monitor = self.world.monitor();
        let breaker = self.world.node(USERS).and_then(Node::users).map(|users| users.breaker.state);
        let heading = |key| Label::heading(Text::key(key));
        let first = match (breaker.unwrap_or(BreakerState::Closed), monitor.times.percentile(99)) {
            (BreakerState::Open, _) => heading("load-balancing.role.tripped").tone(Tone::Bad),
            (BreakerState::HalfOpen | BreakerState::AwaitingTrial, _) => heading("load-balancing.role.half_open"),
            (BreakerState::Closed, Some(time)) => {
                let rounded_milliseconds = (time + MS / 2) / MS;
                let text = |key| count_badge(key, rounded_milliseconds);
                Label::heading(text("load-balancing.diagram.percentile")).or_shorter(text("load-balancing.diagram.p99"))
            }
            (BreakerState::Closed, None) => heading("load-balancing.diagram.no_responses").tone(Tone::Muted),
        };
        let failed = count_badge("load-balancing.diagram.failed", monitor.failed);
        let retries = monitor.repeated;
        let retried_and_failed =
            count_badge("load-balancing.diagram.retried", retries).with("failed", number(monitor.failed));
        let second = Label::new(if retries > 0 { retried_and_failed } else { failed.clone() }).or_shorter(failed);
        let second = second.key(RETRIES_KEY).tone(if monitor.failed > 0 { Tone::Bad } else { Tone::Muted });
        // With weight 0, the lines take no spare space.
        Block::list([first, second]).width(width).weight(0)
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
            // The request went to a different server than the one that the policy had selected.
            _ if preferred != server => "load-balancing.diagram.diverted",
            Policy::Random => "load-balancing.diagram.random",
            Policy::RoundRobin => "load-balancing.diagram.turn",
            Policy::Weighted => "load-balancing.diagram.most_credit",
            Policy::LeastConnections if self.has_stale_loads() => "load-balancing.diagram.fewest_stale",
            // Without cumulative weights, all servers weigh the same.
            Policy::LeastConnections if balancer.cumulative_weights.0.is_empty() => "load-balancing.diagram.fewest",
            Policy::LeastConnections => "load-balancing.diagram.fewest_weighted",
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
        Message::Request(Job { attempt: (_, retry @ 2..), .. }) => {
            count_badge("load-balancing.diagram.attempt", *retry)
        }
        Message::Request(job) => count_badge("load-balancing.diagram.ms", job.work.div_ceil(MS)),
        Message::Response { is_success: true, .. } => ok(),
        Message::Response { is_success: false, .. } => Text::key("diagram.rejection"),
        _ => return None,
    })
}

pub(super) fn violation(world: &World<LoadBalancing>, violation: &Violation) -> Option<Alert> {
    const ALLOWED: &str = "load-balancing.conflict.allowed";
    Some(match (violation.property, &violation.nodes[..]) {
        (properties::ANSWERED_ONCE, _) => Alert::new(Text::key("load-balancing.diagram.answered_twice")).between(
            "load-balancing.conflict.answered_twice",
            worded("load-balancing.conflict.started", "conflict.once"),
            worded("load-balancing.conflict.ended", "conflict.twice"),
        ),
        (properties::WITHIN_BUDGET, _) => {
            let retries = world.monitor().repeated;
            // The latest retry is the first that exceeds the budget, so the budget allowed one retry fewer.
            Alert::new(count_badge("load-balancing.diagram.over_budget", retries)).marking([RETRIES_KEY]).despite(
                "load-balancing.conflict.over_budget",
                fact(ALLOWED, number(retries.saturating_sub(1))),
                stated("load-balancing.conflict.sent", "count"),
            )
        }
        (properties::ONLY_HEALTHY, &[_, id]) => Alert::new(node_text("load-balancing.diagram.unhealthy", id)).between(
            "load-balancing.conflict.unhealthy",
            worded(ALLOWED, "load-balancing.conflict.in_service"),
            worded("load-balancing.conflict.chosen", "load-balancing.conflict.out").shown_by(id),
        ),
        (properties::BOUNDED_QUEUES, &[id]) => {
            let sentence = node_text("load-balancing.diagram.overfull", id).with("limit", number(world.config().queue));
            let sentence = sentence.with("count", number(world.node(id)?.server()?.queue.len()));
            Alert::new(sentence).marking([queue_key(id)]).despite(
                "load-balancing.conflict.overfull",
                stated(ALLOWED, "limit"),
                stated("load-balancing.conflict.queued", "count"),
            )
        }
        _ => return None,
    })
}
