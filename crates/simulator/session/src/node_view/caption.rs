//! Describes a node's events in sentences, using only its inputs and its own decisions.
//!
//! An event is a step in which the node has an input. It is notable if it is more than routine traffic, such as
//! heartbeats.

use crate::causes::decisions_in;
use crate::node_view::event::{Event, Input, is_routine};
use crate::node_view::history::History;
use crate::views::feed::note_text;
use crate::words::args::list;
use crate::{LiveRun, Session, message_label};
use consistory_kernel::{Flight, Journal, ProcessStatus, StepId, notes};
use consistory_scene::{Arg, Text, text};

/// A caption shows at most this many of an event's decisions or notes.
const NOTES_MAX: usize = 2;

impl History {
    /// Describes the node's event at this instant. If there is none, describes its latest notable event. The first
    /// sentence names the input, and the further sentences say what the node did.
    pub fn caption(&self, run: &LiveRun) -> Vec<Text> {
        let Some(event) = self.past(run).iter().rfind(|event| event.is_notable || event.time == run.now()) else {
            return vec![text!("node-view.routine", node = self.node)];
        };
        let key = if event.time == run.now() { "node-view.sentence" } else { "node-view.earlier" };
        let input = text!(key, time = Arg::Time(event.time), clause = self.input_text(run, event));
        let mut reactions = self.note_texts(run, event);
        if reactions.is_empty() {
            reactions.extend(self.sent_text(run, event));
        }
        let reactions = reactions.into_iter().map(|clause| text!("node-view.sentence", clause));
        [input].into_iter().chain(reactions).collect()
    }

    /// Returns the caption of [`History::view_of_decision`]. The caption names the input that the node is about to
    /// handle, but not the node's reaction.
    pub fn caption_of_decision(&self, run: &LiveRun) -> Vec<Text> {
        let Some(event) = self.imminent(run) else { return self.caption(run) };
        vec![text!("node-view.sentence", clause = self.input_text(run, event))]
    }

    /// Returns the clause that names an event's input.
    pub(crate) fn input_text(&self, run: &LiveRun, event: &Event) -> Text {
        let text = match &event.input {
            Input::Start => Text::key("node-view.starts"),
            Input::Message(flight) => {
                // A node does not "receive" a message that it has sent to itself.
                let key = if flight.from == self.node { "node-view.handles" } else { "node-view.receives" };
                text!(key, message = self.label(run, flight), from = flight.from)
            }
            Input::Timer(cause) => {
                let name = self.timer_name(run, event.step, *cause).unwrap_or_else(|| Text::key("hand.timer"));
                text!("node-view.fires", timer = name)
            }
            Input::Status(ProcessStatus::Up) => Text::key("node-view.runs-again"),
            Input::Status(ProcessStatus::Crashed) => Text::key("node-view.crashes"),
            Input::Status(ProcessStatus::Paused) => Text::key("node-view.pauses"),
            Input::Status(ProcessStatus::Absent) => Text::key("node-view.leaves"),
            Input::Disturbance => Text::key("node-view.disturbed"),
            Input::Setting => Text::key("node-view.setting"),
        };
        text.with("node", Arg::Process(self.node))
    }

    fn label(&self, run: &LiveRun, flight: &Flight) -> Text {
        message_label(run.timeline(), &self.own_world(run.timeline().world()), flight)
    }

    /// Returns the name of the timer that fires in `step`. `cause` is the step that armed the timer.
    fn timer_name(&self, run: &LiveRun, step: StepId, cause: StepId) -> Option<Text> {
        let rerun = run.timeline().rerun_from(step)?;
        self.own_state(run, rerun.world()).timer_armed_in(cause)
    }

    /// Returns what the node has decided in an event, or else what it has noted. The kernel's notes are left out: they
    /// are about faults and violations, which no node knows.
    fn note_texts(&self, run: &LiveRun, event: &Event) -> Vec<Text> {
        let mut evidence = Journal::from_step(event.step).with_evidence();
        if let Some(mut rerun) =
            run.timeline().rerun_from(event.step).filter(|rerun| rerun.world().steps() == event.step)
        {
            rerun.step(&mut evidence);
        }
        let own = decisions_in(&evidence).into_iter().filter(|decided| decided.node == self.node);
        let decisions: Vec<Text> = own.take(NOTES_MAX).map(|decided| decided.decision.text).collect();
        if !decisions.is_empty() {
            return decisions;
        }
        let journal = run.timeline().journal_of(event.step);
        let all_notes = journal.notes_of(event.step).iter();
        let node_notes = all_notes.filter(|note| note.actor == self.node && !notes::is_from_kernel(note.key));
        node_notes.take(NOTES_MAX).map(|note| note_text(run.setup().spec, journal, note)).collect()
    }

    /// Returns a clause such as "n1 sends X to n2 and n3". If the event has sent several kinds of message, the clause
    /// names only one, preferably not a routine one. Returns `None` if the event has sent nothing.
    fn sent_text(&self, run: &LiveRun, event: &Event) -> Option<Text> {
        let notable = event.sent.iter().find(|flight| !is_routine(run.setup().spec, flight));
        let label = self.label(run, notable.or(event.sent.first())?);
        let with_same_label = event.sent.iter().filter(|flight| self.label(run, flight) == label);
        let mut receivers: Vec<_> = with_same_label.map(|flight| flight.to).collect();
        receivers.sort_unstable();
        receivers.dedup();
        let receivers = list(receivers.into_iter().map(|id| Text::plain(run.names().name(id))))?;
        Some(text!("node-view.sends", node = self.node, message = label, to = receivers))
    }
}
