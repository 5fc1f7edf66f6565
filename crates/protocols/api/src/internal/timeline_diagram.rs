//! Shared code for diagrams along a time axis: the recent steps, the visible time, and when nodes were down or paused.
//!
//! Each process has a horizontal lane. A trail is the arrow that a delivered or lost message leaves between two lanes.
//! A span is a bar on a lane that marks an interval of time. A card is the box that shows a process.

use crate::Render;
use crate::diagram::{DiagramContext, PastNote, PastOperation, PastPartition, PastStep};
use crate::message_style::StyledMessage;
use crate::spec::ClientOp;
use consistory_kernel::{AnyWorld, MS, MessageId, ProcessId, ProcessStatus, StepId, StepKind, Time, notes};
use consistory_scene::diagram::{Block, CardDetail, Chip, Diagram, Lanes, Stroke};
use consistory_scene::{Text, Tone, text};
use core::ops::Range;
use std::collections::BTreeSet;

/// The greatest number of intervals between the labels of a time axis.
const TICKS_MAX: u64 = 8;
/// A span is drawn only if it covers at least 1/80 of the visible period.
const SHORTEST_SPAN_DIVISOR: u64 = 80;
/// The greatest number of trails that are drawn. The same limit applies to client operations.
const TRAILS_MAX: usize = 120;
/// The width below which a timeline shows less time. The unit is the width of one digit.
const FULL_WIDTH_MIN: u16 = 68;
/// The least width, in digits, at which a timeline is legible.
const NARROWEST: u16 = 28;
/// How often a timeline is redrawn between steps, so that the line that marks the present keeps moving.
pub const REDRAW_INTERVAL: Option<Time> = Some(MS);

/// Creates a [`lanes_diagram`] with a time axis. `draw` gets the longest period to show. It is called twice: with
/// `length` for wide screens, and with a shorter period for phones.
pub fn timeline_diagram(length: Time, draw: &dyn Fn(Time) -> Block) -> Diagram {
    let length_on_phone = length * 3 / 5;
    lanes_diagram(draw(length).or_slim(draw(length_on_phone)))
}

/// Creates a diagram in which the lanes show all state, and the cards only the names.
pub fn lanes_diagram(lanes: Block) -> Diagram {
    Diagram::new(lanes).cards(CardDetail::Name).without_badges().slim_below(FULL_WIDTH_MIN).narrowest(NARROWEST)
}

/// The steps that a diagram can look back on.
pub struct History<'a> {
    /// The steps, the oldest first.
    pub steps: Vec<PastStep<'a>>,
    /// Their notes, the oldest first.
    pub notes: Vec<PastNote<'a>>,
    /// Their partitions, the oldest first.
    pub partitions: Vec<PastPartition>,
    /// The time of the oldest step.
    pub since: Time,
    /// The time that the diagram shows as the present.
    pub now: Time,
    /// The end of the scenario.
    end: Time,
    ends_in_violation: bool,
}

/// A period in which a node took no steps.
pub struct Outage {
    /// Its start and end.
    pub during: Range<Time>,
    /// Whether the node was paused rather than crashed.
    pub is_pause: bool,
}

/// The end of an [`Outage`] whose start has not been found yet.
#[derive(Clone, Copy)]
struct OutageEnd {
    time: Time,
    is_pause: bool,
}

impl<'a> History<'a> {
    /// Collects the steps up to the present.
    pub fn new<P: Render>(cx: &DiagramContext<'a, P>) -> Self {
        let mut steps: Vec<PastStep<'a>> = cx.steps().collect();
        steps.reverse();
        let notes = steps.iter().flat_map(|step| step.notes()).collect();
        let since = steps.first().map_or(0, |step| step.record.time);
        let end = cx.end().time();
        let ends_in_violation = cx.end().violations().last().is_some_and(|violation| violation.time == end);
        Self { steps, notes, partitions: cx.partitions(), since, now: cx.now(), end, ends_in_violation }
    }

    /// Returns the earlier step that caused `step`, by sending its message or by arming its timer.
    pub fn cause_of(&self, step: &PastStep<'_>) -> Option<&PastStep<'a>> {
        self.step(step.record.cause)
    }

    /// Returns the step with this id, if it was collected.
    pub fn step(&self, id: StepId) -> Option<&PastStep<'a>> {
        self.steps.get(self.steps.binary_search_by_key(&id, |step| step.id).ok()?)
    }

    /// Returns the notes with this key, the oldest first.
    pub fn noted(&self, key: &'static str) -> impl DoubleEndedIterator<Item = &PastNote<'a>> {
        self.notes.iter().filter(move |note| note.key == key)
    }

    /// Returns the visible period, which ends at least `ahead` after the present.
    ///
    /// The period is `length` long, or shorter if the whole scenario needs less. Its length depends only on the
    /// scenario's end, so the scale is the same at every step.
    pub fn window(&self, length: Time, ahead: Time) -> Range<Time> {
        // A run that ends in a violation is often much shorter than the protocol's timeouts. To let such a run fill the
        // axis, limit the empty time after it, and allow a much shorter period.
        let ahead = if self.ends_in_violation { ahead.min(self.end / 2) } else { ahead };
        let shortest = if self.ends_in_violation { length / 32 } else { length / 2 };
        let length = (self.end + ahead).clamp(shortest, length);
        let start = (self.now + ahead).saturating_sub(length).max(self.since);
        start..start + length
    }

    /// Returns the outages of a node, the oldest first. An ongoing outage is cut off at the present.
    pub fn outages(&self, world: &AnyWorld, id: ProcessId) -> Vec<Outage> {
        let mut outages: Vec<Outage> = Vec::new();
        // The notes are read backwards, so an outage's end is seen before its start. `unmatched_end` holds that end
        // until the start is found. If the node is down or paused now, its latest outage ends at the present.
        let mut unmatched_end = match world.process(id).map(|process| process.status) {
            Some(ProcessStatus::Up) | None => None,
            Some(status) => Some(OutageEnd { time: self.now, is_pause: status == ProcessStatus::Paused }),
        };
        for note in self.notes.iter().rev().filter(|note| note.actor() == id) {
            let is_outage_start = note.key == notes::PAUSED || notes::is_crash(note.key);
            let is_outage_end = matches!(note.key, notes::RESTARTED | notes::RESUMED);
            if !is_outage_start && !is_outage_end {
                continue;
            }
            if unmatched_end.is_none()
                && note.key == notes::PAUSED
                && let Some(next_outage) = outages.last()
            {
                // This pause was never resumed, so it lasted until the crash that starts the next outage.
                unmatched_end = Some(OutageEnd { time: next_outage.during.start, is_pause: true });
            }
            // The outage began with the last change of status before its end, which is this note.
            if let Some(end) = unmatched_end {
                outages.push(Outage { during: note.time()..end.time, is_pause: end.is_pause });
            }
            unmatched_end =
                is_outage_end.then(|| OutageEnd { time: note.time(), is_pause: note.key == notes::RESUMED });
        }
        // The oldest outage may have begun before the oldest known step.
        if let Some(end) = unmatched_end {
            outages.push(Outage { during: self.since..end.time, is_pause: end.is_pause });
        }
        outages.reverse();
        outages
    }
}

/// What an operation does, which decides the verb of its label.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Access {
    /// It only reads.
    Read,
    /// A read that has missed an earlier write.
    StaleRead,
    /// It only writes.
    Write,
    /// It reads and writes.
    Both,
}

/// Chooses a trail's style from the step that delivered or lost its message. `None` leaves the trail out.
type TrailStyle<'a, T> = &'a dyn Fn(&PastStep<'_>) -> Option<T>;

/// Lanes along a time axis that is labelled at round times.
pub struct TimeAxis {
    /// The element that is drawn.
    pub lanes: Lanes,
    /// The period that it shows.
    pub window: Range<Time>,
}

impl TimeAxis {
    /// Creates an axis without lanes. Each lane will be headed by a card or by a label. `characters` is the width that
    /// is reserved for the labels.
    pub fn new(key: &str, window: Range<Time>, characters: u16) -> Self {
        let mut lanes = Lanes::timeline(key, window.clone(), characters);
        let spacing = round_up((window.end - window.start).div_ceil(TICKS_MAX));
        // Put a tick at each multiple of the spacing that lies within the window.
        for multiple in window.start.div_ceil(spacing)..=window.end / spacing {
            let time = multiple * spacing;
            lanes.tick(time, duration(time));
        }
        Self { lanes, window }
    }

    /// Makes the messages in flight between the lanes travel along the axis.
    pub fn add_flights(&mut self, world: &AnyWorld) {
        for flight in world.flights() {
            if let (Some(from), Some(to)) = (self.lanes.lane_of(flight.from), self.lanes.lane_of(flight.to)) {
                self.lanes.flight(flight.id, (from, flight.sent_at), (to, flight.arrives_at));
            }
        }
    }

    /// Draws the trails of past messages.
    pub fn add_trails(&mut self, history: &History<'_>, style: TrailStyle<'_, Stroke>) {
        let mut count = 0;
        for step in history.steps.iter().rev() {
            let record = step.record;
            if record.time < self.window.start || count == TRAILS_MAX {
                break;
            }
            if !matches!(record.kind, StepKind::Deliver | StepKind::Lose) {
                continue;
            }
            let Some([sent, ended]) = self.ends(history, step) else { continue };
            let id = MessageId(record.item);
            // Register the message's path even if it gets no trail, so that a message that has just arrived can still
            // be drawn.
            self.lanes.flight(id, sent, ended);
            // A message that has waited at a paused node did not travel for all that time.
            let resumes = |note: &PastNote<'_>| (note.actor(), note.time()) == (record.actor, record.time);
            let has_waited = record.kind == StepKind::Lose && history.noted(notes::RESUMED).any(resumes);
            let stroke = style(step).filter(|_| !has_waited);
            count += usize::from(stroke.is_some());
            match (stroke, step.loss(&history.partitions)) {
                (Some(_), Some(loss)) => self.lanes.lost_by(loss, id, sent, ended),
                (Some(stroke), None) => {
                    self.lanes.message(sent, ended, stroke, None);
                    // The message travels along this trail, and gets no second arrow.
                    self.lanes.carry(id);
                }
                (None, _) => {}
            }
        }
    }

    /// Labels the trail of the message that a step delivered.
    pub fn label_trail(&mut self, history: &History<'_>, step: &PastStep<'_>, label: Chip) {
        let Some([sent, ended]) = self.ends(history, step) else { return };
        let (sender_lane, sent_at) = sent;
        let (receiver_lane, _) = ended;
        if sender_lane != receiver_lane && sent_at >= self.window.start {
            self.lanes.label_trail(sent, ended, label);
        }
    }

    /// Returns the two ends of the trail of a step's message, each as a lane and a time: first where the message was
    /// sent, and then where it was delivered or lost.
    fn ends(&self, history: &History<'_>, step: &PastStep<'_>) -> Option<[(usize, Time); 2]> {
        let sent = (self.lanes.lane_of(step.record.peer)?, history.cause_of(step)?.record.time);
        Some([sent, (self.lanes.lane_of(step.record.actor)?, step.record.time)])
    }

    /// Labels trails with the names of their messages, in the tone that `tone` returns. A trail for which it returns
    /// `None` gets no label. Among the muted trails, only the latest of each kind of message is labelled.
    pub fn name_trails<M: StyledMessage>(&mut self, history: &History<'_>, tone: TrailStyle<'_, Tone>) {
        let mut named = BTreeSet::new();
        let start = self.window.start;
        for step in history.steps.iter().rev().take_while(|step| step.record.time >= start) {
            let (Some(name), Some(tone)) = (message_name::<M>(step), tone(step)) else { continue };
            if tone != Tone::Muted || named.insert(name) {
                self.label_trail(history, step, Chip::plain(name).bare().tone(tone));
            }
        }
    }

    /// Adds the outages, the partitions, the messages in flight and the present, and returns the lanes.
    pub fn finish(mut self, history: &History<'_>, world: &AnyWorld) -> Lanes {
        for id in world.process_ids() {
            let Some(lane) = self.lanes.lane_of(id) else { continue };
            for outage in history.outages(world, id) {
                let chip = if outage.is_pause {
                    Chip::new(Text::key("diagram.paused")).tone(Tone::Muted).pale()
                } else {
                    Chip::new(Text::key("diagram.crashed")).tone(Tone::Neutral).solid()
                };
                self.lanes.labelled_span(lane, outage.during, chip);
            }
        }
        for partition in &history.partitions {
            let position_on_axis = |_step, time| time;
            self.lanes.partition(partition.on_axis(&position_on_axis));
        }
        self.add_flights(world);
        self.lanes.follow(history.now, Text::key("diagram.now"));
        self.lanes
    }

    /// Draws each operation on its client's lane, with its result once it has one.
    pub fn add_operations<P: Render<Op: ClientOp>>(
        &mut self,
        cx: &DiagramContext<'_, P>,
        access: &dyn Fn(&PastOperation<'_, P>) -> Access,
    ) {
        let worded = |key, text| text!(key, text);
        for operation in cx.operations().take(TRAILS_MAX) {
            let Some(lane) = self.lanes.lane_of(operation.client) else { continue };
            let op = operation.op;
            let access = access(&operation);
            let chip = match (access, operation.reply) {
                (Access::Read | Access::StaleRead, Some(reply)) => {
                    Chip::new(worded("diagram.has_read", op.response_label(reply))).or_shorter(op.answered(reply))
                }
                (Access::Write, _) => Chip::new(worded("diagram.writes", op.caption())).or_shorter(op.caption()),
                (Access::Read | Access::StaleRead, None) | (Access::Both, _) => Chip::new(op.caption()),
            };
            let chip = match operation.reply {
                Some(_) if access == Access::StaleRead => chip.tone(Tone::Bad).solid(),
                Some(_) => chip.tone(Tone::Client).pale(),
                None => chip.tone(Tone::Client).dashed(),
            };
            let during = operation.invoked_at..operation.ended_at.unwrap_or(cx.now());
            self.lanes.labelled_span(lane, during, chip);
        }
    }

    /// Adds an interval, unless its visible part would be only a sliver on a phone.
    pub fn span(&mut self, lane: usize, during: Range<Time>, chip: Chip) {
        let visible = during.end.min(self.window.end).saturating_sub(during.start.max(self.window.start));
        if visible * SHORTEST_SPAN_DIVISOR >= self.window.end - self.window.start {
            self.lanes.span(lane, during, chip);
        }
    }
}

/// Returns the messages that need no label: those for which `is_minor` holds, those of clients (the client's lane
/// already shows the operation), and those that have ended and left a trail.
pub fn minor_messages<P: Render>(cx: &DiagramContext<'_, P>, is_minor: &dyn Fn(&P::Message) -> bool) -> Vec<MessageId> {
    // `message()` is `None` for a client's request or reply.
    let minor = cx.world.flights().filter(|flight| flight.body.message().is_none_or(|message| is_minor(message.get())));
    let ended = cx.steps().filter(|step| matches!(step.record.kind, StepKind::Deliver | StepKind::Lose));
    let ids_with_trails = ended.take(TRAILS_MAX).map(|step| MessageId(step.record.item));
    minor.map(|flight| flight.id).chain(ids_with_trails).collect()
}

/// Returns the name of the message between nodes that a step delivered or lost.
pub fn message_name<M: StyledMessage>(step: &PastStep<'_>) -> Option<&'static str> {
    // If a step delivers or loses a message, `detail` is the message's kind. `LOOKS` has a style for each kind.
    let style = M::LOOKS.get(usize::from(step.record.detail))?;
    matches!(step.record.kind, StepKind::Deliver | StepKind::Lose).then_some(style.name)
}

/// Makes the chip of an interval solid while the interval lasts, and pale once it has ended.
pub fn aged(chip: Chip, end: Time, now: Time) -> Chip {
    if end < now { chip.pale() } else { chip.solid() }
}

/// Rounds up to 1, 2 or 5 times a power of ten.
pub fn round_up(value: u64) -> u64 {
    let power = 10_u64.pow(value.max(1).ilog10());
    [power, 2 * power, 5 * power].into_iter().find(|round| *round >= value).unwrap_or(10 * power)
}

/// Returns a time in milliseconds, with one decimal unless that would be zero.
pub fn duration(time: Time) -> Text {
    let whole = time / MS;
    let tenths = (time % MS) / (MS / 10);
    let count = if tenths == 0 { whole.to_string() } else { format!("{whole}.{tenths}") };
    text!("diagram.milliseconds", count)
}
