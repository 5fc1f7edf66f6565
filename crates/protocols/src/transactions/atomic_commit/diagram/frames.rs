//! The frames of the participants and of the coordinator.

use super::layout::{NARROW_WIDTH, among_clients};
use super::machine::Machine;
use super::{CommitDiagram, Doubt, Focus, Outcome};
use crate::blocks::kv::Key;
use crate::transactions::atomic_commit::store::{Lock, Mode};
use crate::transactions::atomic_commit::view::outcome_tone;
use crate::transactions::atomic_commit::{MANAGER, Vote};
use consistory_kernel::{Map, ProcessId};
use consistory_scene::diagram::{Arrow, Block, CardDetail, Chip, Chips, Diagram, Frame, Priority, Stroke};
use consistory_scene::{Arg, Text, Tone};

/// The greatest number of participants that fit side by side in any view.
const ABREAST_MAX: usize = 3;
/// The number of keys and of waiting transactions that are listed for a participant.
const LISTED_MAX: usize = 4;

/// How much room a participant's frame has.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Room {
    Wide,
    /// Enough for a level state machine, but not for the label of a yes vote.
    Medium,
    /// Enough for an upright state machine.
    Narrow,
    /// Enough for the current state.
    Least,
}

/// The responses that a coordinator has collected.
pub(crate) enum Tally {
    Votes(Map<ProcessId, Vote>),
    /// Acknowledgements of a pre-commit, given by the participants that have yet to send one.
    Acks(Vec<ProcessId>),
}

impl<P: CommitDiagram> Focus<'_, P> {
    /// Draws a coordinator above its participants. `tally` is `None` if it holds no responses in memory.
    pub(crate) fn coordinated(&self, clients: &[ProcessId], tally: Option<&Tally>, doubt: Option<Doubt>) -> Diagram {
        let others: Vec<ProcessId> = self.placement.holders().filter(|id| *id != MANAGER).collect();
        let top = among_clients(self.coordinator(tally).into(), clients);
        let awaited = doubt.as_ref().and_then(|doubt| doubt.awaited).filter(|_| others.len() <= ABREAST_MAX);
        let waiting = self.in_doubt().into_iter().enumerate().filter_map(|(index, id)| {
            let arrow =
                Arrow::new(id, awaited.filter(|awaited| *awaited != id)?, Stroke::thick(Tone::Warning).dashed());
            let label = Chip::from(Text::key("transaction.diagram.waits_for")).tone(Tone::Warning);
            Some(if index == 0 { arrow.label(label) } else { arrow })
        });
        let diagram = Diagram::new(Block::column([
            top,
            Block::message_room(1).or_abridged(Block::message_room(0)),
            self.participants(&others),
        ]));
        self.noted(diagram.cards(CardDetail::Heading).arrows(waiting), doubt)
    }

    /// Draws participants side by side, each with its state machine, its data and locks, and its log.
    pub(crate) fn participants(&self, ids: &[ProcessId]) -> Block {
        let row = |room| Block::row(ids.iter().map(|id| self.participant(*id, room)));
        let narrow = row(if ids.len() <= ABREAST_MAX { Room::Narrow } else { Room::Least });
        Block::either(row(Room::Wide), Block::either(row(Room::Medium), narrow))
    }

    fn participant(&self, id: ProcessId, room: Room) -> Frame {
        let state = match room {
            Room::Wide | Room::Medium | Room::Narrow => {
                Block::of(self.machine(id).graph(room)).or_abridged(self.current_state(id))
            }
            Room::Least => self.current_state(id),
        };
        let lines = if room == Room::Narrow { 2 } else { 1 };
        let content =
            Block::column([state, self.data(id).height(lines), self.log(id).height(lines).priority(Priority::Detail)]);
        let width = match room {
            Room::Wide if P::HAS_PRE_COMMIT => 29,
            Room::Medium if P::HAS_PRE_COMMIT => 25,
            Room::Wide | Room::Medium => 21,
            Room::Narrow | Room::Least => NARROW_WIDTH,
        };
        Frame::card(id, content.width(width)).linked_at_card()
    }

    fn machine(&self, id: ProcessId) -> Machine<'_> {
        Machine {
            id,
            path: &self.paths[id.index()],
            has_pre_commit: P::HAS_PRE_COMMIT,
            has_voted_no: self.refusers.contains(id),
        }
    }

    fn current_state(&self, id: ProcessId) -> Block {
        let chip = self.state(id).map(|state| self.machine(id).chip(state));
        Chips::new(format!("state/{}", id.0), chip).when_empty(Text::key("transaction.diagram.idle")).into()
    }

    /// Lists a participant's keys, the locked ones first, each followed by its lock and the transactions that wait.
    fn data(&self, id: ProcessId) -> Block {
        let key = format!("data/{}", id.0);
        let Some(node) = self.world.node(id) else {
            return Chips::new(key, []).when_empty(Text::key("transaction.diagram.memory_lost")).into();
        };
        let mut entries: Vec<_> = P::site(node).store.entries().collect();
        entries.sort_by_key(|(.., lock)| lock.is_none());
        let omitted = entries.len().saturating_sub(LISTED_MAX);
        let chips = entries.into_iter().take(LISTED_MAX).flat_map(|(key, value, lock)| self.entry(key, value, lock));
        Chips::new(key, chips).omitted(omitted).when_empty(Text::key("transaction.diagram.no_data")).into()
    }

    fn entry(&self, key: Key, value: Option<i64>, lock: Option<&Lock>) -> Vec<Chip> {
        let value = value.map_or("∅".to_owned(), |value| value.to_string());
        let mut chips = vec![Chip::plain(format!("{key} = {value}")).bare()];
        let Some(lock) = lock else { return chips };
        for (txn, mode) in lock.holders().iter().take(LISTED_MAX) {
            let [own, other, title] = match mode {
                Mode::Shared => {
                    ["transaction.diagram.read_lock", "transaction.diagram.reads", "transaction.diagram.shared"]
                }
                Mode::Exclusive => {
                    ["transaction.diagram.write_lock", "transaction.diagram.writes", "transaction.diagram.exclusive"]
                }
            };
            let text = Text::key(if Some(*txn) == self.txn { own } else { other }).with("txn", txn.arg());
            chips.push(Chip::new(text).tone(Tone::Warning).tinted().title(Text::key(title).with("txn", txn.arg())));
        }
        let waiting = lock.queue().take(LISTED_MAX);
        let texts = waiting.map(|(txn, _)| Text::key("transaction.diagram.waits").with("txn", txn.arg()));
        chips.extend(texts.map(|text| Chip::new(text).tone(Tone::Bad).dashed()));
        chips
    }

    /// Lists a node's records of the transaction. Those that are not on disk yet are dashed.
    fn log(&self, id: ProcessId) -> Block {
        let chips = self.records[id.index()].iter().filter_map(|(record, is_stable)| {
            let chip = Chip::new(Text::key(P::record_name(record)?)).title(P::look(record).title);
            Some(if *is_stable { chip } else { chip.dashed() })
        });
        let chips = Chips::new(format!("log/{}", id.0), chips).heading(Text::key("transaction.diagram.log"));
        let is_outside = self.txn.is_some() && id != MANAGER && !self.members.contains(id);
        let empty = if is_outside { "transaction.diagram.uninvolved" } else { "transaction.diagram.no_record" };
        chips.when_empty(Text::key(empty)).keeping_last().into()
    }

    fn coordinator(&self, tally: Option<&Tally>) -> Frame {
        let decision = match self.decision(MANAGER) {
            Some(outcome) => Chip::new(Text::key(outcome.word())).tone(outcome_tone(outcome)).solid(),
            None if tally.is_none() && self.presumes_abort() => {
                Chip::new(Text::key(Outcome::Abort.word())).tone(outcome_tone(Outcome::Abort)).dashed()
            }
            None => Chip::new(Text::key("transaction.diagram.undecided")).faint(),
        };
        let decision = Chips::new("decision", [decision.key("decision/value")]);
        let decision = Block::of(decision.heading(Text::key("transaction.diagram.decision"))).width(16).weight(0);
        let mut lines = vec![self.responses(tally).into(), Block::row([self.log(MANAGER).width(27), decision])];
        if self.placement.has(MANAGER) {
            lines.push(Block::row([self.current_state(MANAGER), self.data(MANAGER).width(27)]));
        }
        Frame::card(MANAGER, Block::column(lines))
    }

    /// Returns whether a participant has aborted a transaction of which the running 2PC coordinator has no record.
    fn presumes_abort(&self) -> bool {
        let has_no_record = self.world.node(MANAGER).is_some() && self.records(MANAGER).next().is_none();
        !P::HAS_PRE_COMMIT && has_no_record && self.members.nodes().any(|id| self.decision(id) == Some(Outcome::Abort))
    }

    fn responses(&self, tally: Option<&Tally>) -> Chips {
        let is_brief = usize::from(self.members.count()) > ABREAST_MAX;
        let response = |id: ProcessId| {
            let vote = match tally? {
                Tally::Votes(votes) => votes.get(&id).map(|vote| (*vote, Arg::Word(vote.word()))),
                Tally::Acks(missing) => (!missing.contains(&id)).then(|| (Vote::Yes, Arg::Plain("✓".to_owned()))),
            };
            let chip = |response| {
                let text = Text::key("transaction.diagram.response").with("node", Arg::Process(id));
                Chip::new(text.with("response", response))
            };
            let Some((vote, word)) = vote else { return Some(chip(Arg::Plain("?".to_owned())).dashed()) };
            let (sign, tone) = if vote == Vote::No { ("✗", Tone::Bad) } else { ("✓", Tone::Good) };
            Some(chip(if is_brief { Arg::Plain(sign.to_owned()) } else { word }).tone(tone).tinted())
        };
        let heading = match (self.txn, tally) {
            (Some(txn), Some(Tally::Acks(_))) => Text::key("transaction.diagram.acks").with("txn", txn.arg()),
            (Some(txn), _) => Text::key("transaction.diagram.votes").with("txn", txn.arg()),
            (None, _) => Text::key("transaction.diagram.no_txn"),
        };
        let chips = Chips::new("votes", self.members.nodes().filter_map(response)).heading(heading);
        match self.world.node(MANAGER) {
            None => chips.when_empty(Text::key("transaction.diagram.memory_lost")),
            Some(_) if self.txn.is_some() => chips.when_empty(Text::key("transaction.diagram.no_votes")),
            Some(_) => chips,
        }
    }
}
