//! Draws a participant's column: a stored value, the participant's step, and the compensation of that step. A line from
//! the column shows what another transaction saw at this participant.
//!
//! The value is also drawn as a bar of small boxes, called "units". Solid units are the current value. Dashed units are
//! the difference that the step makes. For example, a debit of 3 from 10 leaves 7 solid units and 3 dashed units.
//!
//! A "chip" is a small label. A chip has a full text, and may have a brief text for when space is short. A step's
//! "ending" is the compensation or the confirmation that follows the step.

use super::{STEP_TONE, UNDO_TONE, step_key, undo_key};
use crate::atomic_commit::op::{Action, Reply, Transaction};
use crate::saga::coordinator::{Phase, placement};
use crate::saga::participant::StepStatus;
use crate::saga::step_names::StepName;
use crate::saga::trace::{Bystander, Progress, Step, Trace};
use crate::saga::{Saga, Style};
use consistory_kernel::{ProcessId, World};
use consistory_protocol_api::ClientOp;
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::numbers::round_to_u64;
use consistory_protocol_api::blocks::why::number;
use consistory_scene::diagram::{Amount, Arrow, Block, Chip, Frame, Stroke};
use consistory_scene::figure::Font;
use consistory_scene::{Arg, Text, Tone, text};

/// The greatest length of a step's description in a narrow column, in digits.
const BRIEF_LENGTH: usize = 8;
/// The greatest length of a step's description in a wide column, in characters.
const FULL_LENGTH: usize = 20;
const LARGE_FONT_SIZE: f64 = 15.0;
const REGULAR_FONT_SIZE: f64 = 12.0;
/// The part of a column's width that its card's border and padding take.
const CARD_PADDING: u16 = 2;

/// The size of a participant's column. Lengths are multiples of a digit's width.
#[derive(Clone, Copy)]
pub(super) struct Size {
    pub(super) width: u16,
    /// The room for the arrows to the next column.
    pub(super) gap: u16,
    pub(super) is_large: bool,
}

/// Draws a participant's card, below it the participant's step, and below that the step's compensation or confirmation.
/// `scale` is the number of units that the card's bar has room for.
pub(super) fn participant(
    world: &World<Saga>,
    trace: Option<&Trace<'_>>,
    id: ProcessId,
    size: Size,
    scale: u32,
) -> Block {
    let [forward, ending] = step_chips(world, trace, id);
    // A chip is enlarged, or fills its cell. In the diagram's slim form, which saves space, the chip is left as it is.
    let chip_block = |chip: Chip| {
        let regular = if size.is_large { chip.clone().large().into() } else { Block::cell(chip.clone()).height(1) };
        regular.or_slim(chip)
    };
    let account = Account::of(world, trace, id);
    let value = balance(world, id, account).key(format!("value/{}", id.0));
    let value_and_bar = Block::list([Block::of(value.clone().large()), units(id, account, scale).into()]);
    // The weight 0 keeps the card's content from growing into spare space.
    let card_content = value_and_bar.or_abridged(value).width(size.width - CARD_PADDING).weight(0);
    let column = Block::column([
        Frame::card(id, card_content).into(),
        chip_block(forward.key(step_key(id))),
        // An empty cell leaves room for the arrows.
        Block::cell(None),
        chip_block(ending.key(undo_key(id))),
    ]);
    column.width(names_width(world, size).max(size.width))
}

/// Returns two chips: the participant's step, and the compensation or confirmation that follows the step.
fn step_chips(world: &World<Saga>, trace: Option<&Trace<'_>>, id: ProcessId) -> [Chip; 2] {
    let blank = || Chip::plain("").bare();
    let no_step = || Chip::from(Text::key("saga.diagram.no_step")).tone(Tone::Muted);
    let Some(trace) = trace else {
        // Before the first transaction, show the step's configured name.
        return match StepName::of(world, id) {
            Some(name) => [Chip::plain(&name.step).faint(), blank()],
            None => [no_step(), blank()],
        };
    };
    let Some((step_number, step)) = (1..).zip(&trace.steps).find(|(_, step)| step.node == id) else {
        return [no_step(), blank()];
    };
    let [forward, ending] = match world.config().style {
        Style::Saga => saga_step(world, step_number, step),
        Style::Tcc => tcc_step(world, step, trace.phase),
    };
    // A rejected step has had no effect, so it needs no compensation.
    let is_rejected = step.forward == Progress::Failed && step.undo == Progress::Unreached;
    [forward, if is_rejected { blank() } else { ending }]
}

/// Returns the width, in digits, of the widest chip that shows a user-defined name of a step or a compensation.
fn names_width(world: &World<Saga>, size: Size) -> u16 {
    let font = Font::bold(if size.is_large { LARGE_FONT_SIZE } else { REGULAR_FONT_SIZE });
    let steps = &world.config().steps;
    let step_names = steps.iter().map(|name| &name.step);
    let compensation_names = steps.iter().filter_map(|name| name.compensation.as_ref());
    let width_in_digits = |name| {
        // Measure the name with the chip's padding and the mark of a finished step.
        let pixels = font.width(&format!(" {name} ✓ "));
        let digits = pixels / Font::REGULAR.advance('0');
        u16::try_from(round_to_u64(digits.ceil())).unwrap_or(u16::MAX)
    };
    step_names.chain(compensation_names).map(width_in_digits).max().unwrap_or(0)
}

/// Draws a step, a confirmation or an undo, with a mark for its progress.
fn progress_chip(full: Text, brief: Text, progress: Progress, tone: Tone) -> Chip {
    let marked = |text: Text| {
        let mark = match progress {
            Progress::Unreached | Progress::Requested => return text,
            Progress::Failed => "✗",
            Progress::Done => "✓",
        };
        text!("saga.diagram.marked", text, mark = mark.to_owned())
    };
    let chip = Chip::new(marked(full)).or_shorter(marked(brief));
    match progress {
        Progress::Unreached => chip.faint(),
        Progress::Requested => chip.tone(tone).dashed(),
        Progress::Failed => chip.tone(Tone::Bad).solid(),
        Progress::Done => chip.tone(tone).solid(),
    }
}

/// Draws a step. A step is described by its user-defined name or, if it has no name, by its actions, such as `x + 3`.
/// The description fills the placeholder `actions` in `template`.
fn forward_chip(world: &World<Saga>, template: Text, step: &Step) -> Chip {
    let name = StepName::of_actions(world, &step.actions);
    let description = |length| match name {
        Some(name) => Arg::Plain(name.step.clone()),
        None => actions_text(&step.actions, length),
    };
    let brief = text_of(description(BRIEF_LENGTH));
    let chip = progress_chip(template.with("actions", description(FULL_LENGTH)), brief, step.forward, Tone::Good);
    let is_undone = step.forward == Progress::Done && step.undo == Progress::Done;
    let chip = if is_undone { chip.tinted() } else { chip };
    match Transaction::new(&step.actions) {
        Some(local_transaction) => chip.title(local_transaction.label()),
        None => chip,
    }
}

/// Returns a text that consists only of `content`.
fn text_of(content: Arg) -> Text {
    text!("plain", text = content)
}

/// Draws a step and its compensation.
fn saga_step(world: &World<Saga>, step_number: u32, step: &Step) -> [Chip; 2] {
    let numbered = |key| text!(key, index = number(step_number));
    let compensation_name = StepName::of_actions(world, &step.actions).and_then(|name| name.compensation.as_ref());
    let undo_text = |actions| numbered("saga.diagram.undo").with("actions", actions);
    let generic_text = numbered("saga.diagram.undo_brief");
    // The step has failed, but its compensation has run anyway.
    let has_nothing_to_undo = step.forward == Progress::Failed && step.undo == Progress::Done;
    let [full, brief] = if has_nothing_to_undo {
        [numbered("saga.diagram.undo_nothing"), generic_text]
    } else if let Some(name) = compensation_name {
        [undo_text(Arg::Plain(name.clone())), Text::plain(name)]
    } else if let [Action::Add(key, by)] = &step.actions[..] {
        // The compensation of `x + 3` is shown as `x − 3`.
        let inverse = |length| actions_text(&[Action::Add(*key, by.wrapping_neg())], length);
        [undo_text(inverse(FULL_LENGTH)), text_of(inverse(BRIEF_LENGTH))]
    } else {
        [generic_text.clone(), generic_text]
    };
    [forward_chip(world, numbered("saga.diagram.step"), step), progress_chip(full, brief, step.undo, UNDO_TONE)]
}

/// Draws a step in the style TCC (try, confirm, cancel): the try, and the confirmation or the cancellation that follows
/// it.
fn tcc_step(world: &World<Saga>, step: &Step, phase: Phase) -> [Chip; 2] {
    let chip = |name, progress, tone| progress_chip(Text::plain(name), Text::plain(name), progress, tone);
    let ending = match phase {
        Phase::Forward | Phase::Confirming => chip("Confirm", step.confirm, Tone::Good),
        Phase::Backward => chip("Cancel", step.undo, UNDO_TONE),
    };
    [forward_chip(world, Text::key("saga.diagram.try"), step), ending]
}

/// The key and the value that a participant's card shows.
#[derive(Clone, Copy)]
pub(super) struct Account {
    key: Key,
    value: i64,
    dashed_units: u32,
    has_failed: bool,
}

impl Account {
    /// Chooses the key that the participant's step uses. Without a step, the participant's first key is chosen.
    pub(super) fn of(world: &World<Saga>, trace: Option<&Trace<'_>>, id: ProcessId) -> Option<Self> {
        let stored = &world.disk(id)?.participant.values;
        let step = trace.and_then(|trace| trace.steps.iter().find(|step| step.node == id));
        // The step's first action that changes a value, or else its first action.
        let main_action =
            step.and_then(|step| step.actions.iter().find(|action| action.changes()).or(step.actions.first()));
        let key = main_action.map(|action| action.key()).or_else(|| stored.keys().next().copied())?;
        let value = stored.get(&key).copied().unwrap_or(0);
        let has_failed = step.is_some_and(|step| step.forward == Progress::Failed);
        let dashed_units = match (trace, step, main_action) {
            (Some(trace), Some(step), Some(Action::Add(_, change))) => {
                count_dashed_units(world.config().style, trace, step, value, *change)
            }
            _ => 0,
        };
        Some(Self { key, value, dashed_units, has_failed })
    }

    /// Returns the total number of solid and dashed units.
    pub(super) fn extent(self) -> u32 {
        magnitude(self.value).saturating_add(self.dashed_units)
    }
}

/// Returns the number of dashed units for a step that adds `change` to an account. `value` is the account's current
/// value. A negative change is a debit, and any other change is a credit.
fn count_dashed_units(style: Style, trace: &Trace<'_>, step: &Step, value: i64, change: i64) -> u32 {
    if step.undo == Progress::Done {
        return 0;
    }
    if step.forward == Progress::Failed && !trace.has_ended {
        // Show the amount by which a rejected debit would have overdrawn the account.
        let value_if_accepted = value.max(0).saturating_add(change);
        return if value_if_accepted < 0 { magnitude(value_if_accepted) } else { 0 };
    }
    let is_applied = match style {
        Style::Saga => step.forward == Progress::Done,
        Style::Tcc => step.confirm == Progress::Done,
    };
    // Dashed units are units that the account does not have now. They show what an applied debit has removed, or what a
    // credit has yet to add.
    let is_dashed = if change.is_negative() { is_applied } else { !is_applied };
    if is_dashed && value >= 0 { magnitude(change) } else { 0 }
}

/// Returns the absolute value, which is the number of units that represent `value`.
fn magnitude(value: i64) -> u32 {
    u32::try_from(value.unsigned_abs()).unwrap_or(u32::MAX)
}

/// Draws the bar of an account: solid units for its value, followed by the dashed ones.
fn units(id: ProcessId, account: Option<Account>, scale: u32) -> Amount {
    let value = account.map_or(0, |account| account.value);
    let tone = if account.is_some_and(|account| account.has_failed) { Tone::Bad } else { Tone::Muted };
    Amount::new(format!("units/{}", id.0), Text::plain(signed(value)), scale)
        .solid(magnitude(value), if value < 0 { Tone::Bad } else { STEP_TONE })
        .pending(account.map_or(0, |account| account.dashed_units), tone)
}

/// Shows a key's value and its reservations.
fn balance(world: &World<Saga>, id: ProcessId, account: Option<Account>) -> Chip {
    let Some(Account { key, value: current, .. }) = account else {
        return Chip::from(Text::key("saga.diagram.no_data")).tone(Tone::Muted);
    };
    let brief = format!("{key} = {}", signed(current));
    let chip = if let Some(change) = reserved(world, id, key) {
        let shorter = Text::plain(format!("{} ({change})", signed(current)));
        Chip::new(text!("saga.diagram.reserved", value = brief, change)).or_shorter(shorter)
    } else {
        Chip::plain(brief)
    };
    chip.bare().strong().tone(if current < 0 { Tone::Bad } else { Tone::Neutral })
}

/// Formats the total change that transactions have reserved for a key, such as `−3`. If a transaction will overwrite
/// the key, the text is the new value instead, such as `←5`. Returns `None` if the key has no reservation.
fn reserved(world: &World<Saga>, id: ProcessId, key: Key) -> Option<String> {
    let records = world.disk(id)?.participant.records.values().filter(|record| record.status == StepStatus::Reserved);
    let mut sum: Option<i64> = None;
    for action in records.flat_map(|record| &record.actions).filter(|action| action.key() == key) {
        match *action {
            Action::Add(_, by) => sum = Some(sum.unwrap_or(0).wrapping_add(by)),
            Action::Write(_, value) => return Some(format!("←{}", signed(value))),
            Action::Read(_) => {}
        }
    }
    sum.map(|sum| format!("{sum:+}").replace('-', "−"))
}

/// Returns a line from a step's participant to a bystander. A bystander is another client that used the step's key
/// while the transaction was open. The line is red if the bystander saw the effect of a step that has since been
/// undone.
pub(super) fn bystander_line(world: &World<Saga>, trace: &Trace<'_>, step: &Step) -> Option<Arrow> {
    let id = step.node;
    // `is_dirty` means that the bystander saw the transaction only partly applied, or a step that was later undone.
    let Bystander { request, is_dirty } = trace.bystander(id)?;
    let is_at_participant = |action: &Action| placement(world.node_count()).holder(action.key()) == id;
    let actions: Vec<Action> = request.op.actions().iter().copied().filter(is_at_participant).collect();
    let reads = request.op.actions().iter().filter(|action| !action.changes());
    let (text_key, detail) = match request.reply? {
        // `values` has the result of each read, in order. Show the first read of one of this participant's keys.
        Reply::Committed(values) => match reads.zip(values).find(|(action, _)| is_at_participant(action)) {
            Some((action, value)) => {
                let value = value.map_or("∅".to_owned(), signed);
                ("saga.diagram.read", Arg::Plain(format!("{} = {value}", action.key())))
            }
            None => ("saga.diagram.used", actions_text(&actions, BRIEF_LENGTH)),
        },
        Reply::Aborted => ("saga.diagram.refused", actions_text(&actions, BRIEF_LENGTH)),
    };
    let tone = if is_dirty && step.undo == Progress::Done { Tone::Bad } else { Tone::Muted };
    let text = text!(text_key, client = request.client, actions = detail);
    let label = Chip::new(text).tone(tone).key(format!("seen/{}", id.0));
    let label = if tone == Tone::Bad { label.solid() } else { label };
    let label = if is_dirty { label.title(Text::key("saga.diagram.dirty")) } else { label };
    Some(Arrow::new(id, request.client, Stroke::thin(tone).dashed()).headless().label(label))
}

/// Formats a number, with a typographic minus sign if it is negative.
fn signed(value: i64) -> String {
    value.to_string().replace('-', "−")
}

/// Lists the actions in at most `length` characters. A list that is too long is cut off with `…`.
fn actions_text(actions: &[Action], length: usize) -> Arg {
    let texts = actions.iter().map(|action| match *action {
        Action::Read(key) => format!("read {key}"),
        Action::Write(key, value) => format!("{key} ← {}", signed(value)),
        Action::Add(key, by) => format!("{key} {} {}", if by < 0 { '−' } else { '+' }, by.unsigned_abs()),
    });
    let text = texts.collect::<Vec<_>>().join(", ");
    let is_long = text.chars().count() > length;
    Arg::Plain(if is_long { text.chars().take(length - 1).chain(['…']).collect() } else { text })
}
