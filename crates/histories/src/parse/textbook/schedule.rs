//! Schedules such as `r1[x] w2[x] c1 c2`.
//!
//! A schedule states the order of the writes, which a history of registers would lose. So each item becomes the list of
//! its writes, and a last transaction reads all lists. Serializability is then conflict serializability.

use super::{Form, Step, Textbook, malformed, text};
use crate::{Message, ParseError};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
struct Transaction {
    /// The index of its first step, and of its commit or abort.
    start: usize,
    end: Option<usize>,
    /// Each action's name, item and value.
    actions: Vec<[Form<'static>; 3]>,
}

/// What has happened to an item so far.
#[derive(Default)]
struct Item<'s> {
    writes: Vec<(&'s Step<'s>, Form<'static>)>,
    initial: Option<&'s str>,
}

pub(super) fn read(steps: &[(&str, Step<'_>)]) -> Result<Textbook, ParseError> {
    let steps: Vec<&Step<'_>> = steps.iter().map(|(_, step)| step).collect();
    let aborted: BTreeSet<&str> = steps.iter().filter(|step| step.letter == 'a').map(|step| step.number).collect();
    // In `r1[x0] w1[x1]`, the digits name the transaction that wrote the version.
    let has_versions = steps.iter().all(|step| match (step.letter, version(step).1) {
        ('w', writer) => writer == step.number,
        ('r', writer) => !writer.is_empty(),
        _ => true,
    });
    let (mut txns, mut items) = (BTreeMap::<&str, Transaction>::new(), BTreeMap::<&str, Item<'_>>::new());
    let mut undone = BTreeSet::new();
    for (index, step) in steps.iter().enumerate() {
        if step.number.is_empty() {
            return Err(malformed(step.start));
        }
        let txn = txns.entry(step.number).or_insert_with(|| Transaction { start: index, ..Transaction::default() });
        let error = |key| ParseError::at(step.start.position(), Message::new(key).with("found", step.text));
        let (name, writer) = if has_versions { version(step) } else { (step.item, "") };
        match step.letter {
            _ if txn.end.is_some() => return Err(error("textbook.ended")),
            'w' => txn.actions.push([text("append"), text(name), items.entry(name).or_default().write(step)]),
            'r' => {
                let item = items.entry(name).or_default();
                let length = item.source(step, writer, &undone).ok_or_else(|| error("textbook.unwritten"))?;
                txn.actions.push([text("r"), text(name), item.list(length.saturating_sub(1), length, &aborted)]);
            }
            letter => {
                txn.end = Some(index);
                undone.extend((letter == 'a').then_some(step.number));
            }
        }
    }
    let reads = items
        .iter()
        .map(|(name, item)| [text("r"), text(name), item.list(item.writes.len(), item.writes.len(), &aborted)]);
    txns.insert("final", Transaction { start: steps.len() + 1, end: Some(steps.len() + 1), actions: reads.collect() });
    let mut events = Vec::new();
    for (number, txn) in txns.iter().filter(|(_, txn)| !txn.actions.is_empty()) {
        let value = Form::List(txn.actions.iter().map(|action| Form::List(action.to_vec())).collect());
        let outcome = if aborted.contains(number) { "fail" } else { "ok" };
        for (index, kind) in [(txn.start, "invoke"), (txn.end.unwrap_or(steps.len()), outcome)] {
            events.push((
                index,
                steps[index.min(steps.len() - 1)].record([number, kind, "txn"], vec![("value", value.clone())])?,
            ));
        }
    }
    events.sort_by_key(|(index, _)| *index);
    let records = events.into_iter().map(|(_, record)| record).collect();
    Ok(Textbook { records, initial: None, note: Some(Message::new("note.schedule")) })
}

/// Splits the digits off the name of a step's item.
fn version<'s>(step: &Step<'s>) -> (&'s str, &'s str) {
    step.item.split_at(step.item.trim_end_matches(|one: char| one.is_ascii_digit()).len())
}

impl<'s> Item<'s> {
    /// Adds a write, and returns its name: `w1`, or `w1.2` for that transaction's second.
    fn write(&mut self, step: &'s Step<'s>) -> Form<'static> {
        let name = match self.writes.iter().filter(|(write, _)| write.number == step.number).count() {
            0 => format!("w{}", step.number),
            earlier => format!("w{}.{}", step.number, earlier + 1),
        };
        self.writes.push((step, text(&name)));
        text(&name)
    }

    /// Returns the number of writes up to the one that a read returns, or `None` if nothing has written its result.
    fn source(&mut self, read: &Step<'s>, writer: &str, undone: &BTreeSet<&str>) -> Option<usize> {
        let found = self.writes.iter().rposition(|(write, _)| match (writer, read.value, write.value) {
            ("", "", _) | ("", _, "") => !undone.contains(write.number),
            ("", seen, written) => seen == written && !(undone.contains(write.number) && self.initial == Some(seen)),
            _ => write.number == writer,
        });
        found.map(|index| index + 1).or_else(|| {
            let is_initial = read.value.is_empty() || *self.initial.get_or_insert(read.value) == read.value;
            (is_initial && matches!(writer, "" | "0")).then_some(0)
        })
    }

    /// Lists the first `length` writes. Aborted ones among the first `clean` are left out.
    fn list(&self, clean: usize, length: usize, aborted: &BTreeSet<&str>) -> Form<'static> {
        let kept = self.writes[..length]
            .iter()
            .enumerate()
            .filter(|(index, (write, _))| *index >= clean || !aborted.contains(write.number));
        Form::List(kept.map(|(_, (_, name))| name.clone()).collect())
    }
}
