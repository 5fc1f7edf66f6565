//! Draws leases like the figure of fencing tokens in Kleppmann's "Designing Data-Intensive Applications". Each node has
//! a lane on a time axis. A lane shows the node's pauses, and the leases as the node's own clock measures them. The
//! store's lane shows the tokens that reach the store. A trail is the arrow of a past message.

use super::node::{LOCK, Message, MonitorEvent, STORE, Timer};
use super::{Leases, Mutant, notes, properties, view};
use consistory_kernel::notes::is_crash;
use consistory_kernel::{Payload, ProcessId, StepKind, Time, Violation, World};
use consistory_protocol_api::blocks::applied_log::Unhashed;
use consistory_protocol_api::blocks::cards::count_badge;
use consistory_protocol_api::blocks::conflict::{Contradiction, fact, stated, worded};
use consistory_protocol_api::blocks::labels::named;
use consistory_protocol_api::blocks::numbers::{round_to_u64, to_f64};
use consistory_protocol_api::blocks::why::{alive, has_mutant, nodes, number};
use consistory_protocol_api::diagram::{DiagramContext, PastStep};
use consistory_protocol_api::internal::timeline_diagram::{History, TimeAxis, aged, minor_messages, timeline_diagram};
use consistory_scene::diagram::{Alert, Chip, Diagram, Lanes, Stroke};
use consistory_scene::{Arg, Text, Tone, text};
use core::ops::Range;

/// The fencing tokens are an optional detail of the diagram, and this is its id. Without tokens, leases differ only in
/// their colour.
pub(super) const TOKENS: &str = "tokens";
/// The key by which an alert marks the label of the latest stale request.
const STALE: &str = "stale";
/// The longest chain of messages from a grant to the store: `Granted`, `Read`, `Counter` and `Write`.
const CHAIN_LENGTH_MAX: usize = 4;
/// The width of the lanes' headings, in digits.
const HEADING_WIDTH: u16 = 8;
/// The index of the lock service's lane, which is at the top.
const LOCK_LANE: usize = 0;

/// A lease as the lock service or a worker sees it.
struct Lease {
    holder: Option<ProcessId>,
    token: u32,
    /// From the lease's start to its end. The end is in the future if the lease is still valid.
    during: Range<Time>,
}

/// A read or write that reached the store.
struct Request<'a> {
    step: PastStep<'a>,
    token: u32,
    /// The highest token that the store had seen before.
    highest: u32,
    is_rejected: bool,
    /// The counter before and after an accepted write.
    change: Option<(i64, i64)>,
}

impl Request<'_> {
    fn time(&self) -> Time {
        self.step.record.time
    }

    /// Returns whether the store rejected the request, or accepted a write that did not increase the counter.
    fn is_stale(&self) -> bool {
        self.is_rejected || self.change.is_some_and(|(old, new)| new <= old)
    }
}

/// The recent leases and requests.
struct Timeline<'a> {
    world: &'a World<Leases>,
    history: History<'a>,
    /// The leases by the lock service's clock.
    granted: Vec<Lease>,
    requests: Vec<Request<'a>>,
    /// Whether the fencing tokens are shown.
    has_tokens: bool,
}

pub(super) fn diagram(cx: &DiagramContext<'_, Leases>) -> Diagram {
    let world = cx.world;
    let history = History::new(cx);
    let has_tokens = !cx.hides(TOKENS);
    let mut timeline = Timeline { world, granted: granted(world, &history), history, requests: Vec::new(), has_tokens };
    timeline.requests = timeline.reconstruct_requests();
    let (note, tone) = timeline.note();
    // Minor messages are drawn as small dots: requests for a lock that is held, messages with a token that the store
    // already knows, and the store's responses.
    let is_minor = |message: &Message| match *message {
        Message::Acquire { .. } => view::holder(world).is_some(),
        Message::Granted { token, .. } | Message::Read((token, _)) => {
            world.disk(STORE).is_some_and(|durable| durable.token == token)
        }
        Message::Counter(..) | Message::Rejected(_) => true,
        Message::Write(..) => false,
    };
    // The time axis has room for a little more than three leases.
    let visible_time_max = 10 * world.config().lease / 3;
    // The lanes are drawn twice: for wide screens, and with a shorter visible time for phones.
    timeline_diagram(visible_time_max, &|visible_time| timeline.lanes(visible_time).into())
        .receding(minor_messages(cx, &is_minor))
        .toned_note(note, tone)
}

/// Returns the key of the span that shows a lease's remaining time on the lane of node `id`.
fn remaining_key(id: ProcessId, token: u32) -> String {
    format!("lease/{}/{token}", id.0)
}

/// Returns whether a step delivered a `Granted` message. The fields below are placeholders; only the kind is compared.
fn is_grant(step: &PastStep<'_>) -> bool {
    step.delivered() == Some(Message::Granted { token: 0, requested_at: 0 }.kind())
}

fn with_token(key: &'static str, token: u32) -> Text {
    text!(key, token = number(token))
}

/// Returns the leases that the lock service has granted, the oldest first.
fn granted(world: &World<Leases>, history: &History<'_>) -> Vec<Lease> {
    let grants = history.noted(notes::GRANTS).map(|note| {
        let token = note.number("token").and_then(|token| u32::try_from(token).ok()).unwrap_or(0);
        Lease { holder: note.process("holder"), token, during: note.time()..Time::MAX }
    });
    let mut leases: Vec<Lease> = grants.collect();
    // The oldest lease may have been granted before the history begins, and then has no note. A renewal reveals such a
    // lease: it is a `Granted` message that arrives before the first noted grant. Tokens are consecutive, so the
    // lease's token is one less than the first noted token. If no grant is noted, the lease has the current token.
    let (token, first_noted_at) = match leases.first() {
        Some(first_noted) => (first_noted.token.saturating_sub(1), first_noted.during.start),
        None => (world.disk(LOCK).map_or(0, |durable| durable.token), Time::MAX),
    };
    if let Some(renewal) = history.steps.iter().find(|step| is_grant(step) && step.record.time < first_noted_at) {
        leases.insert(0, Lease { holder: Some(renewal.record.actor), token, during: history.since..Time::MAX });
    }
    // A lease ends at the first expiry, crash of the lock service or new grant after its start.
    let expiries = history.steps.iter().filter(|step| step.record.actor == LOCK && step.record.kind == StepKind::Timer);
    let crashes = history.outages(world, LOCK).into_iter().filter(|outage| !outage.is_pause);
    let mut ends: Vec<Time> = expiries.map(|step| step.record.time).collect();
    ends.extend(crashes.map(|outage| outage.during.start));
    ends.extend(leases.iter().map(|lease| lease.during.start));
    ends.extend(world.timers(LOCK).iter().filter(|armed| armed.timer == Timer::Expiry).map(|armed| armed.fires_at));
    ends.sort_unstable();
    for lease in &mut leases {
        let next_end = ends.partition_point(|end| *end <= lease.during.start);
        lease.during.end = ends.get(next_end).copied().unwrap_or(history.now);
    }
    leases
}

impl<'a> Timeline<'a> {
    /// Returns a chip in the colour of a lease.
    fn chip(&self, text: Text, token: u32) -> Chip {
        let shorter = if self.has_tokens { token.to_string() } else { String::new() };
        Chip::new(text).or_shorter(Text::plain(shorter)).tone(Tone::epoch(token.into()))
    }

    /// Returns the text for `token_key`, which names the token. If tokens are hidden, returns the text for `plain_key`.
    fn lease_text(&self, token_key: &'static str, plain_key: &'static str, token: u32) -> Text {
        if self.has_tokens { with_token(token_key, token) } else { Text::key(plain_key) }
    }

    /// Follows a message's causes back to the lock service's step that granted the lease. Returns that step and the
    /// token.
    fn grant_of(&self, step: &PastStep<'_>) -> Option<(&PastStep<'a>, u32)> {
        let causes = core::iter::successors(self.history.cause_of(step), |step| self.history.cause_of(step));
        let grant = causes.take(CHAIN_LENGTH_MAX).find(|step| step.record.actor == LOCK)?;
        let lease = self.granted.iter().rfind(|lease| lease.during.start <= grant.record.time)?;
        Some((grant, lease.token))
    }

    /// Reconstructs the requests that have reached the store, the oldest first.
    fn reconstruct_requests(&self) -> Vec<Request<'a>> {
        // The message's fields are placeholders; only its kind is needed.
        let write_kind = Message::Write((0, 0), 0).kind();
        let reads_raise_highest = !has_mutant(self.world, Mutant::UnfencedReads);
        let mut requests = Vec::new();
        let mut highest = 0;
        for step in self.history.steps.iter().filter(|step| step.record.actor == STORE && step.delivered().is_some()) {
            let Some((_, token)) = self.grant_of(step) else { continue };
            let noted = |key: &str| step.notes().find(|note| note.key == key);
            let is_write = step.delivered() == Some(write_kind);
            requests.push(Request {
                step: *step,
                token,
                highest,
                is_rejected: noted(notes::REFUSES).is_some(),
                change: noted(notes::WRITES).and_then(|note| note.number("old").zip(note.number("new"))),
            });
            if is_write || reads_raise_highest {
                highest = highest.max(token);
            }
        }
        requests
    }

    /// Returns a worker's leases as its own clock measures them. A lease starts when the grant arrives, but the worker
    /// counts the lease's duration from the time at which it sent the request. A renewal extends a lease.
    fn held(&self, worker: ProcessId) -> Vec<Lease> {
        let now = self.history.now;
        let lease = self.world.config().lease;
        // How far the worker's clock advances during one lease of real time.
        let local_advance = match self.world.process(worker) {
            Some(process) => process.local_time(now + lease).saturating_sub(process.local_time(now)).max(1),
            None => lease,
        };
        // The real time in which the worker's clock advances by one lease. For example, a clock that runs twice as
        // fast needs half a lease.
        let real_duration = round_to_u64(to_f64(lease) * to_f64(lease) / to_f64(local_advance));
        let rejection_kind = Some(Message::Rejected(0).kind());
        let mut leases: Vec<Lease> = Vec::new();
        for step in self.history.steps.iter().filter(|step| step.record.actor == worker) {
            let time = step.record.time;
            let grant = if is_grant(step) { self.grant_of(step) } else { None };
            let current = leases.last_mut().filter(|lease| lease.during.end >= time);
            if let Some((grant, token)) = grant {
                let end = self.history.cause_of(grant).map_or(0, |request| request.record.time + real_duration);
                let has_expired_in_transit = end <= time;
                match current {
                    Some(renewed) if renewed.token == token => renewed.during.end = end.max(time),
                    _ if has_expired_in_transit => {}
                    // A new lease begins. If the worker still has an older lease, the older lease ends now.
                    older => {
                        if let Some(older) = older {
                            older.during.end = time;
                        }
                        leases.push(Lease { holder: Some(worker), token, during: time..end });
                    }
                }
            } else if let Some(lease) = current
                && (step.delivered() == rejection_kind || step.notes().any(|note| is_crash(note.key)))
            {
                lease.during.end = time;
            }
        }
        leases
    }

    /// Draws the lock service at the top, the workers, and the store at the bottom.
    fn lanes(&self, visible_time: Time) -> Lanes {
        let visible_future = visible_time / 12;
        let mut axis = TimeAxis::new("leases", self.history.window(visible_time, visible_future), HEADING_WIDTH);
        self.draw_leases(&mut axis, LOCK, &self.granted);
        // The workers have higher ids than the lock service and the store.
        for worker in nodes(self.world).filter(|id| *id > STORE) {
            self.draw_leases(&mut axis, worker, &self.held(worker));
        }
        let store = axis.lanes.card_lane(STORE);
        self.draw_expiry(&mut axis);
        let counter_lane = if self.world.config().fencing {
            self.draw_highest(&mut axis, store);
            axis.lanes.lane(Text::key("leases.diagram.counter_lane"))
        } else {
            store
        };
        self.draw_counter(&mut axis, counter_lane);
        self.draw_requests(&mut axis, store);
        axis.add_trails(&self.history, &|step| self.trail(step));
        axis.name_trails::<Message>(&self.history, &|step| (step.record.kind == StepKind::Lose).then_some(Tone::Muted));
        axis.finish(&self.history, self.world)
    }

    /// Adds a node's lane with its leases, which its outages interrupt.
    fn draw_leases(&self, axis: &mut TimeAxis, id: ProcessId, leases: &[Lease]) {
        let lane = axis.lanes.card_lane(id);
        let now = self.history.now;
        let outages = self.history.outages(self.world, id);
        for lease in leases {
            let Range { mut start, end } = lease.during;
            let name = self.lease_text("leases.token", "leases.plain.lease", lease.token);
            // `aged` makes the chip pale if the lease has ended. Captions can refer to a valid lease by its name.
            let chip = aged(self.chip(name.clone(), lease.token), end, now);
            let chip = if end > now { chip.named(name) } else { chip };
            for outage in outages.iter().filter(|outage| lease.during.contains(&outage.during.start)) {
                axis.span(lane, start..outage.during.start, chip.clone());
                start = outage.during.end;
            }
            axis.span(lane, start..end.min(now), chip);
            let remaining = Chip::new(Text::key("leases.diagram.remaining")).tone(Tone::epoch(lease.token.into()));
            // A lease that has just been granted has no elapsed part yet, so its remaining part carries the name.
            let is_new = id == LOCK && lease.during.start == now;
            let remaining = match lease.holder {
                Some(holder) if is_new => {
                    let name = self.lease_text("leases.diagram.new", "leases.plain.new", lease.token);
                    self.chip(name.with("node", Arg::Process(holder)), lease.token)
                }
                _ => remaining,
            };
            axis.span(lane, now..end, remaining.dashed().key(remaining_key(id, lease.token)));
        }
    }

    /// Draws a vertical line from the lock service's lane to the holder's. The line marks the latest expiry of a
    /// lease. If no past expiry is visible, the line marks the time at which the current lease will expire.
    fn draw_expiry(&self, axis: &mut TimeAxis) {
        let outages = self.history.outages(self.world, LOCK);
        // A lease that ended because the lock service stopped has not expired.
        let is_shown =
            |end: Time| axis.window.contains(&end) && outages.iter().all(|outage| outage.during.start != end);
        let visible = || self.granted.iter().filter(|lease| is_shown(lease.during.end));
        let last_expired = visible().rfind(|lease| lease.during.end <= self.history.now);
        let Some(lease) = last_expired.or_else(|| visible().next_back()) else { return };
        let holder_lane = lease.holder.and_then(|holder| axis.lanes.lane_of(holder)).unwrap_or(LOCK_LANE);
        let label = Chip::from(Text::key("leases.diagram.expires")).tone(Tone::Bad).strong();
        axis.lanes.deadline(LOCK_LANE..=holder_lane, lease.during.end, label);
    }

    /// Returns the stroke for a step's trail, or `None` if the step gets no trail. Trails are drawn for lost messages,
    /// new leases, writes, stale requests, and reads whose token is new to the store.
    fn trail(&self, step: &PastStep<'_>) -> Option<Stroke> {
        if step.record.kind == StepKind::Lose {
            return Some(Stroke::FAINT);
        }
        let (grant, token) = self.grant_of(step)?;
        let request = self.requests.iter().rfind(|request| request.step.id == step.id);
        if request.is_some_and(Request::is_stale) {
            return Some(Stroke::thick(Tone::epoch(token.into())));
        }
        let changes_store = request.is_some_and(|request| request.change.is_some() || request.highest < token);
        // The lock service records a note for a new lease, but not for a renewal.
        let is_new_lease = is_grant(step) && grant.record.has_notes();
        (is_new_lease || changes_store).then_some(Stroke::thin(Tone::epoch(token.into())))
    }

    fn latest_stale(&self) -> Option<&Request<'a>> {
        self.requests.iter().rfind(|request| request.is_stale())
    }

    /// Labels the requests whose token is new or stale, and says what became of the latest stale request.
    fn draw_requests(&self, axis: &mut TimeAxis, store: usize) {
        let is_labelled = |request: &&Request<'_>| request.highest < request.token || request.is_stale();
        if self.has_tokens {
            for request in self.requests.iter().filter(is_labelled) {
                let token = self.chip(with_token("leases.token", request.token), request.token);
                axis.label_trail(&self.history, &request.step, token);
            }
        }
        if let Some(request) = self.latest_stale() {
            let outcome = match request.change {
                Some((_, new)) => text!("leases.diagram.stale_write", value = number(new)),
                None => with_token("leases.diagram.rejected", request.token).with("highest", number(request.highest)),
            };
            axis.lanes.remark((store, request.time()), Chip::new(outcome).tone(Tone::Bad).solid().key(STALE));
        }
    }

    /// Draws the highest token that the store has seen, as one span for each token, working backwards in time.
    fn draw_highest(&self, axis: &mut TimeAxis, lane: usize) {
        let now = self.history.now;
        let mut highest = self.world.disk(STORE).map_or(0, |durable| durable.token);
        let mut end = now;
        for request in self.requests.iter().rev() {
            if request.highest < highest {
                let chip = self.chip(with_token("leases.diagram.highest", highest), highest);
                let chip = chip.or_shorter(with_token("leases.token", highest));
                axis.lanes.labelled_span(lane, request.time()..end, aged(chip, end, now));
                highest = request.highest;
                end = request.time();
            }
        }
    }

    /// Draws each value of the counter as a span, working backwards from the present.
    fn draw_counter(&self, axis: &mut TimeAxis, lane: usize) {
        let chip = |value: i64| {
            Chip::new(count_badge("leases.diagram.counter", value)).or_shorter(Text::plain(value.to_string()))
        };
        let mut value = self.world.disk(STORE).map_or(0, |durable| durable.counter.into());
        let mut end = self.history.now;
        for request in self.requests.iter().rev() {
            let Some((old, new)) = request.change else { continue };
            let written = if request.is_stale() { chip(new).tone(Tone::Bad).solid() } else { chip(new) };
            if end == self.history.now {
                // The current value's span may still be too short for its text. The text then goes beside the span.
                axis.lanes.labelled_span(lane, request.time()..end, written);
            } else {
                axis.lanes.span(lane, request.time()..end, written);
            }
            value = old;
            end = request.time();
        }
        axis.lanes.span(lane, self.history.since..end, chip(value));
    }

    fn note(&self) -> (Text, Tone) {
        let world = self.world;
        let recently = self.history.now.saturating_sub(world.config().lease);
        let token_text = |key, id, token| with_token(key, token).with("node", Arg::Process(id));
        // Picks the translation key for a text that names the token or, if tokens are hidden, for a plain text.
        let pick_key = |token_key, plain_key| if self.has_tokens { token_key } else { plain_key };
        if let Some(request) = self.latest_stale().filter(|request| request.time() >= recently) {
            let text = |key| token_text(key, request.step.record.peer, request.token);
            let Some((old, new)) = request.change else {
                return (text("leases.diagram.note.rejected").with("highest", number(request.highest)), Tone::Neutral);
            };
            let lost = text(pick_key("leases.diagram.note.lost", "leases.plain.lost"));
            return (lost.with("old", number(old)).with("new", number(new)), Tone::Bad);
        }
        // The workers that act as if they held the lease, each with its token.
        let believers = || alive(world).filter_map(|(id, node)| node.current_update.map(|(token, _)| (id, token)));
        let holder = view::holder(world);
        // After a restart, the lock service holds the lease itself until any earlier lease has run out.
        let is_recovering = world.node(LOCK).is_none_or(|lock| lock.lease.is_some_and(|(holder, _)| holder == LOCK));
        if is_recovering {
            return (Text::key("leases.diagram.note.recovering"), Tone::Neutral);
        }
        let stale_believer = believers().find(|(id, _)| Some(*id) != holder);
        let note = match (stale_believer, holder) {
            (Some((id, token)), _) if !world.config().fencing => {
                token_text(pick_key("leases.diagram.note.unfenced", "leases.plain.unfenced"), id, token)
            }
            (Some((id, token)), _) => token_text("leases.diagram.note.fenced", id, token),
            (None, Some(id)) => {
                let token = world.disk(LOCK).map_or(0, |disk| disk.token);
                token_text(pick_key("leases.diagram.note.holder", "leases.plain.holder"), id, token)
            }
            (None, None) => Text::key(pick_key("leases.diagram.note.free", "leases.plain.free")),
        };
        (note, Tone::Neutral)
    }
}

pub(super) fn message_label(message: &Message) -> Text {
    match *message {
        // Token 0 asks for a new lease, and any other token for a renewal.
        Message::Acquire { token: 0, .. } => Text::plain("Acquire"),
        Message::Acquire { token, .. } => with_token("leases.diagram.message.renew", token),
        Message::Granted { token, .. } => with_token("leases.diagram.message.granted", token),
        Message::Read((token, _)) => with_token("leases.diagram.message.read", token),
        Message::Counter(_, value) => named("Value", value),
        Message::Write((token, _), value) => text!("leases.diagram.message.write", token, value),
        Message::Rejected(token) => with_token("leases.diagram.message.rejected", token),
    }
}

pub(super) fn label_without_token(message: &Message) -> Text {
    match *message {
        Message::Acquire { token: 0, .. } | Message::Counter(..) => message_label(message),
        Message::Acquire { .. } => Text::key("leases.plain.renew"),
        Message::Granted { .. } => Text::key("leases.plain.lease"),
        Message::Read(_) => Text::plain("Read"),
        Message::Write(_, value) => named("Write", value),
        Message::Rejected(_) => Text::plain("Rejected"),
    }
}

pub(super) fn violation(world: &World<Leases>, violation: &Violation) -> Option<Alert> {
    if violation.property == properties::NO_LOST_UPDATE {
        let store = world.node(STORE)?;
        let Unhashed(Some(MonitorEvent::Wrote { before })) = store.monitor_event else { return None };
        let sentence = text!("leases.diagram.violation.lost", old = number(before));
        return Some(Alert::new(sentence.with("new", number(store.durable.counter))).marking([STALE]).between(
            "leases.conflict.lost",
            fact("leases.conflict.due", number(before + 1)),
            stated("leases.conflict.written", "new"),
        ));
    }
    let lock = world.node(LOCK)?;
    let (holder, _) = lock.lease?;
    // The monitor remembers the lease that the last grant has replaced.
    let Unhashed((previous_token, time_left)) = world.monitor().replaced;
    let alert = |key| {
        let token = lock.durable.token;
        Alert::new(text!(key, node = holder, token)).marking([holder]).marking([remaining_key(LOCK, token)])
    };
    let previous_leases = nodes(world).filter(|id| *id > STORE).map(|id| remaining_key(id, previous_token));
    let grant_fact = |value_key| worded("leases.conflict.granted", value_key);
    match violation.property {
        properties::TOKENS_RISE => Some(alert("leases.diagram.violation.token").not_increasing(
            "leases.conflict.token",
            worded("leases.conflict.earlier", "leases.token").with("token", number(previous_token)),
            grant_fact("leases.token"),
        )),
        properties::ONE_LEASE => Some(alert("leases.diagram.violation.early").contrasting(previous_leases).despite(
            "leases.conflict.early",
            worded("leases.conflict.previous", "leases.conflict.left").with("time", Arg::Time(time_left)),
            grant_fact("leases.conflict.lease"),
        )),
        _ => None,
    }
}
