//! [`Focus`]: what stays in full colour while the rest of a figure is dimmed.

use super::{Figure, Step};
use crate::graphics::{DIMMED_LINE_OPACITY, DIMMED_OPACITY};
use crate::graphics::{Item, Target, mentions};
use crate::{Fate, Message, Scene, Text};
use consistory_kernel::{Map, MessageId, ProcessId};

/// What stays in full colour while the rest of a figure is dimmed. The default dims nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Focus {
    dimmed: Vec<ProcessId>,
    /// The keys of the named items. If there are any, others of their kind are dimmed.
    items: Vec<String>,
    /// The only targets that are in focus, while a word is pointed at.
    pointed: Option<Vec<Target>>,
    /// Whether messages stay in full colour, even if they are not among those.
    keeps_messages: bool,
}

impl Focus {
    /// The opacity of a dimmed shape that has a colour inside. A dimmed text has the colour [`super::Ink::Faint`] instead, so
    /// that it stays legible on that.
    pub const DIMMED_OPACITY: f64 = DIMMED_OPACITY;
    /// The opacity of a dimmed line.
    pub const DIMMED_LINE_OPACITY: f64 = DIMMED_LINE_OPACITY;

    /// Returns the focus of the step that a figure was laid out for. It has the step's subjects, and the ends of the
    /// prominent messages. A step that has no process among its subjects dims none.
    pub fn of_caption(
        figure: &Figure,
        scene: &Scene,
        messages: &[Message],
        translate: &dyn Fn(&Text) -> String,
    ) -> Self {
        let mut targets = match figure.step.focus() {
            Some(subjects) => subjects.iter().flat_map(|subject| declared(subject, figure, scene, messages)).collect(),
            None => named(figure, scene, messages, translate),
        };
        if !targets.iter().any(|target| matches!(target, Target::Process(_))) {
            return Self { dimmed: Vec::new(), ..Self::on(figure, messages, &targets) };
        }
        let prominent = messages.iter().filter(|message| !message.is_routine).map(|message| message.flight.id);
        targets.extend(prominent.map(Target::Message));
        targets.retain(|target| !matches!(target, Target::Message(id) if figure.drawing.routing.receding.contains(id)));
        Self::on(figure, messages, &targets)
    }

    /// Returns the focus on what the figure's violation marks. It dims nothing if there is no violation.
    pub fn of_violation(figure: &Figure) -> Self {
        if figure.violated.is_empty() {
            return Self::default();
        }
        let focus = Self { keeps_messages: true, ..Self::of_targets(figure, &[], &figure.violated) };
        let dims_everyone = focus.dimmed.len() == figure.layout.boxes().count();
        if dims_everyone { Self { dimmed: Vec::new(), ..focus } } else { focus }
    }

    /// Returns the focus on what one [`super::Link`] names.
    pub fn of_targets(figure: &Figure, messages: &[Message], targets: &[Target]) -> Self {
        Self { pointed: Some(targets.to_vec()), ..Self::on(figure, messages, targets) }
    }

    /// Returns whether a node or a client is dimmed.
    pub fn dims(&self, id: ProcessId) -> bool {
        self.dimmed.contains(&id)
    }

    /// Returns whether an item is dimmed, with its process or on its own.
    pub fn dims_item(&self, item: &Item) -> bool {
        let is_alike = item.is_named || self.pointed.is_some() && item.fill.is_some();
        item.owner.is_some_and(|id| self.dims(id))
            || is_alike && !self.items.is_empty() && !self.items.contains(&item.key)
    }

    /// Returns whether a message is dimmed.
    pub fn dims_message(&self, id: MessageId) -> bool {
        !self.keeps_messages && self.pointed.as_ref().is_some_and(|targets| !targets.contains(&Target::Message(id)))
    }

    fn on(figure: &Figure, messages: &[Message], targets: &[Target]) -> Self {
        let key = |target: &Target| if let Target::Item(key) = target { Some(key.clone()) } else { None };
        let items: Vec<String> = targets.iter().filter_map(key).collect();
        let mut lit: Vec<ProcessId> =
            figure.items().filter(|item| items.contains(&item.key)).filter_map(|item| item.owner).collect();
        for message in messages.iter().filter(|message| targets.contains(&Target::Message(message.flight.id))) {
            lit.push(message.flight.from);
            if !matches!(message.flight.fate, Fate::Doomed { .. }) {
                lit.push(message.flight.to);
            }
        }
        let everyone = figure.layout.boxes().map(|(id, _)| *id);
        let dimmed = everyone.filter(|id| !lit.contains(id) && !targets.contains(&Target::Process(*id))).collect();
        Self { dimmed, items, pointed: None, keeps_messages: false }
    }
}

/// Returns what a subject in a step's declaration stands for.
fn declared(subject: &str, figure: &Figure, scene: &Scene, messages: &[Message]) -> Vec<Target> {
    let nodes = scene.cards.iter().filter(|card| card.name == subject || subject == Step::NODES).map(|card| card.id);
    let clients = scene.clients.iter().filter(|client| client.name == subject).map(|client| client.id);
    let messages = messages.iter().filter(|message| message.flight.kind() == subject);
    let item = figure.items().find(|item| item.is_named && item.key == subject);
    let mut targets: Vec<Target> = nodes.chain(clients).map(Target::Process).collect();
    targets.extend(messages.map(|message| Target::Message(message.flight.id)));
    targets.extend(item.map(|item| Target::Item(item.key.clone())));
    targets
}

/// Returns what the words of a narration name. If it speaks of all nodes and names a process, all nodes are among that.
fn named(figure: &Figure, scene: &Scene, messages: &[Message], translate: &dyn Fn(&Text) -> String) -> Vec<Target> {
    let caption = figure.step.caption();
    let mut vocabulary = figure.vocabulary.clone();
    vocabulary.add_messages(messages, translate);
    let found = vocabulary.mentions(caption);
    let all = || found.iter().flat_map(|(_, phrase)| &phrase.targets);
    let mut owners = Map::new();
    for item in figure.items() {
        owners.insert(&*item.key, item.owner);
    }
    let owner = |target: &Target| if let Target::Item(key) = target { *owners.get(&&**key)? } else { None };
    let named: Vec<&Target> = all().filter(|target| matches!(target, Target::Process(_))).collect();
    let is_of_named = |target: &&Target| owner(target).is_some_and(|id| named.contains(&&Target::Process(id)));
    let mut targets: Vec<Target> = Vec::new();
    for (_, phrase) in &found {
        // Of the copies of an entry, those of the nodes that the caption names are meant.
        let own: Vec<Target> = phrase.targets.iter().filter(is_of_named).cloned().collect();
        let others = phrase.targets.iter().filter(|target| own.is_empty() || owner(target).is_none());
        targets.extend(others.chain(&own).cloned());
    }
    let joiners = translate(&Text::key("figure.words.range"));
    for pair in found.windows(2) {
        let between = caption[pair[0].0.end..pair[1].0.start].trim();
        if let ([Target::Process(first)], [Target::Process(last)]) = (&pair[0].1.targets[..], &pair[1].1.targets[..])
            && joiners.split('|').any(|joiner| joiner == between)
        {
            targets.extend(
                scene
                    .cards
                    .iter()
                    .filter(|card| (*first..*last).contains(&card.id))
                    .map(|card| Target::Process(card.id)),
            );
        }
    }
    let has_process = targets.iter().any(|target| matches!(target, Target::Process(_)));
    if has_process && translate(&Text::key("figure.words.everyone")).split('|').any(|word| mentions(caption, word)) {
        targets.extend(scene.cards.iter().map(|card| Target::Process(card.id)));
    }
    targets
}
