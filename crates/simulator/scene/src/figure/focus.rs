//! [`Focus`]: what stays in full colour while the rest of a figure is dimmed.
//!
//! A *target* is something that a caption can name: a process, a message or a drawn item. A walkthrough's [`Step`] may
//! declare its *subjects*, which are the names of its targets.

use super::{Figure, Step};
use crate::graphics::{DIMMED_LINE_OPACITY, DIMMED_OPACITY};
use crate::graphics::{Item, Target, mentions};
use crate::{Fate, Message, Scene, Text, Translate};
use consistory_kernel::{Map, MessageId, ProcessId};

/// What stays in full colour while the rest of a figure is dimmed. The default dims nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Focus {
    dimmed: Vec<ProcessId>,
    /// The keys of the items in focus. If there are any, the other items that a caption could name are dimmed.
    items: Vec<String>,
    /// The only targets in focus. This is set while the user points at a word of the caption, and while a violation is
    /// shown.
    pointed: Option<Vec<Target>>,
    /// Whether messages stay in full colour, even if they are not in `pointed`.
    keeps_messages: bool,
}

impl Focus {
    /// The opacity of a dimmed shape that is filled. A dimmed text keeps its opacity and gets the colour
    /// [`super::Ink::Faint`], so that it stays legible on such a shape.
    pub const DIMMED_OPACITY: f64 = DIMMED_OPACITY;
    /// The opacity of a dimmed line.
    pub const DIMMED_LINE_OPACITY: f64 = DIMMED_LINE_OPACITY;

    /// Returns the focus for the walkthrough step that the figure shows.
    ///
    /// The step's subjects are in focus, together with the senders and receivers of all messages that are not routine.
    /// If no process is among the subjects, no process is dimmed.
    pub fn of_caption(figure: &Figure, scene: &Scene, messages: &[Message], translate: Translate<'_>) -> Self {
        let mut targets = match figure.step.focus() {
            Some(subjects) => {
                subjects.iter().flat_map(|subject| targets_of_subject(subject, figure, scene, messages)).collect()
            }
            None => targets_in_caption(figure, scene, messages, translate),
        };
        if !targets.iter().any(|target| matches!(target, Target::Process(_))) {
            return Self { dimmed: Vec::new(), ..Self::on_targets(figure, messages, &targets) };
        }
        let prominent = messages.iter().filter(|message| !message.is_routine).map(|message| message.flight.id);
        targets.extend(prominent.map(Target::Message));
        // Messages that the diagram has moved to the background do not bring their processes into focus.
        targets.retain(|target| !matches!(target, Target::Message(id) if figure.drawing.routing.receding.contains(id)));
        Self::on_targets(figure, messages, &targets)
    }

    /// Returns the focus on the targets that are involved in a violation. Without a violation, nothing is dimmed.
    pub fn of_violation(figure: &Figure) -> Self {
        if figure.violated.is_empty() {
            return Self::default();
        }
        let focus = Self { keeps_messages: true, ..Self::of_targets(figure, &[], &figure.violated) };
        // If the violation concerns no process in particular, no process is dimmed.
        let dims_everyone = focus.dimmed.len() == figure.layout.boxes().count();
        if dims_everyone { Self { dimmed: Vec::new(), ..focus } } else { focus }
    }

    /// Returns the focus for a [`super::Link`] in a caption, while the user points at it. Only `targets` are in focus.
    pub fn of_targets(figure: &Figure, messages: &[Message], targets: &[Target]) -> Self {
        Self { pointed: Some(targets.to_vec()), ..Self::on_targets(figure, messages, targets) }
    }

    /// Returns whether a node or a client is dimmed.
    pub fn dims(&self, id: ProcessId) -> bool {
        self.dimmed.contains(&id)
    }

    /// Returns whether an item is dimmed, either because its process is dimmed or because other items are in focus.
    pub fn dims_item(&self, item: &Item) -> bool {
        let is_owner_dimmed = item.owner.is_some_and(|id| self.dims(id));
        // Normally, only the items that a caption could name are dimmed. If `pointed` is set, the slots of logs and the
        // seats of quorums are dimmed as well.
        let is_slot_or_seat = item.fill.is_some();
        let is_dimmable = item.is_named || (self.pointed.is_some() && is_slot_or_seat);
        let is_out_of_focus = !self.items.is_empty() && !self.items.contains(&item.key);
        is_owner_dimmed || (is_dimmable && is_out_of_focus)
    }

    /// Returns whether a message is dimmed.
    pub fn dims_message(&self, id: MessageId) -> bool {
        !self.keeps_messages && self.pointed.as_ref().is_some_and(|targets| !targets.contains(&Target::Message(id)))
    }

    /// Returns the focus on `targets`. If a target is an item, the process that owns it is in focus too. If a target is
    /// a message, its sender is in focus. The receiver is in focus only if the message is not going to be lost.
    fn on_targets(figure: &Figure, messages: &[Message], targets: &[Target]) -> Self {
        let key = |target: &Target| if let Target::Item(key) = target { Some(key.clone()) } else { None };
        let items: Vec<String> = targets.iter().filter_map(key).collect();
        let mut in_focus: Vec<ProcessId> =
            figure.items().filter(|item| items.contains(&item.key)).filter_map(|item| item.owner).collect();
        for message in messages.iter().filter(|message| targets.contains(&Target::Message(message.flight.id))) {
            in_focus.push(message.flight.from);
            if !matches!(message.flight.fate, Fate::Doomed { .. }) {
                in_focus.push(message.flight.to);
            }
        }
        let everyone = figure.layout.boxes().map(|(id, _)| *id);
        let dimmed = everyone.filter(|id| !in_focus.contains(id) && !targets.contains(&Target::Process(*id))).collect();
        Self { dimmed, items, pointed: None, keeps_messages: false }
    }
}

/// Returns the targets that have the name `subject`.
fn targets_of_subject(subject: &str, figure: &Figure, scene: &Scene, messages: &[Message]) -> Vec<Target> {
    let nodes = scene.cards.iter().filter(|card| card.name == subject || subject == Step::NODES).map(|card| card.id);
    let clients = scene.clients.iter().filter(|client| client.name == subject).map(|client| client.id);
    let messages = messages.iter().filter(|message| message.flight.kind() == subject);
    let item = figure.items().find(|item| item.is_named && item.key == subject);
    let mut targets: Vec<Target> = nodes.chain(clients).map(Target::Process).collect();
    targets.extend(messages.map(|message| Target::Message(message.flight.id)));
    targets.extend(item.map(|item| Target::Item(item.key.clone())));
    targets
}

/// Returns what the words of a caption name, for a step that declares no subjects.
fn targets_in_caption(figure: &Figure, scene: &Scene, messages: &[Message], translate: Translate<'_>) -> Vec<Target> {
    let caption = figure.step.caption();
    let mut vocabulary = figure.vocabulary.clone();
    vocabulary.add_messages(messages, translate);
    let phrases = vocabulary.mentions(caption);
    let mut owners = Map::new();
    for item in figure.items() {
        owners.insert(item.key.as_str(), item.owner);
    }
    let owner = |target: &Target| {
        let Target::Item(key) = target else { return None };
        owners.get(&key.as_str()).copied().flatten()
    };
    let all_targets = phrases.iter().flat_map(|(_, phrase)| &phrase.targets);
    let named_processes: Vec<&Target> = all_targets.filter(|target| matches!(target, Target::Process(_))).collect();
    let is_named = |id: ProcessId| named_processes.contains(&&Target::Process(id));
    let mut targets: Vec<Target> = Vec::new();
    for (_, phrase) in &phrases {
        // A phrase such as "x = 9" names a copy of an entry on each node. If the caption also names some of those
        // nodes, only their copies are meant.
        let on_named_nodes: Vec<&Target> =
            phrase.targets.iter().filter(|target| owner(target).is_some_and(is_named)).collect();
        if on_named_nodes.is_empty() {
            targets.extend(phrase.targets.iter().cloned());
        } else {
            let without_owner = phrase.targets.iter().filter(|target| owner(target).is_none());
            targets.extend(without_owner.chain(on_named_nodes).cloned());
        }
    }
    // A range such as "n1 to n4" also names the nodes in between.
    // The translation lists the words that can join a range, separated by `|`.
    let range_words = translate(&Text::key("figure.words.range"));
    for ((first_place, first), (last_place, last)) in phrases.iter().zip(phrases.iter().skip(1)) {
        let between = caption[first_place.end..last_place.start].trim();
        if let ([Target::Process(first)], [Target::Process(last)]) = (&first.targets[..], &last.targets[..])
            && range_words.split('|').any(|word| word == between)
        {
            let in_range = scene.cards.iter().filter(|card| (*first..*last).contains(&card.id));
            targets.extend(in_range.map(|card| Target::Process(card.id)));
        }
    }
    // A caption that names a process would dim the other nodes. If it also speaks of all nodes, they stay in focus.
    let has_process = targets.iter().any(|target| matches!(target, Target::Process(_)));
    if has_process && translate(&Text::key("figure.words.everyone")).split('|').any(|word| mentions(caption, word)) {
        targets.extend(scene.cards.iter().map(|card| Target::Process(card.id)));
    }
    targets
}
