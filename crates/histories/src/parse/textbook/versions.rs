//! The versions of an item, as Adya (1999) names them: `x2` is written by transaction 2, `x2.1` is that transaction's
//! first write of `x`, and `x0` or `xinit` is the initial version.

use super::row::split_number;
use super::scanner::without_zeros;
use super::step::{Action, Step};

const INITIAL: &str = "init";

#[derive(Clone, Copy)]
pub(super) struct Version<'s> {
    pub(super) item: &'s str,
    /// The number of the transaction that wrote it.
    pub(super) writer: &'s str,
    /// 1 for the transaction's first write of the item, 2 for its second write, and so on.
    pub(super) ordinal: Option<usize>,
}

impl<'s> Version<'s> {
    /// Splits a name such as `x2`, `x2.1` or `xinit`. Returns `None` if it does not end like a version.
    pub(super) fn parse(name: &'s str) -> Option<Self> {
        let (before_number, last_number) = split_number(name);
        // `x2.1` has the item and the writer before a dot, and the ordinal after it.
        let before_dot = before_number.strip_suffix('.').map(split_number).filter(|(_, writer)| !writer.is_empty());
        let has_ordinal = before_dot.is_some();
        let (item, writer) = if let Some(item) = name.strip_suffix(INITIAL) {
            (item, INITIAL)
        } else if let Some(item_and_writer) = before_dot {
            item_and_writer
        } else {
            // In `x2` the last number is the writer.
            (before_number, last_number)
        };
        let item = item.trim_end_matches('_');
        if item.is_empty() || writer.is_empty() {
            return None;
        }
        // An ordinal that cannot be parsed becomes `usize::MAX`, which matches no write.
        let ordinal = has_ordinal.then(|| last_number.parse().unwrap_or(usize::MAX));
        Some(Self { item, writer: without_zeros(writer), ordinal })
    }

    /// Returns whether a step could access this version: a transaction writes only its own versions.
    pub(super) fn fits(self, step: &Step<'_>) -> bool {
        step.action == Action::Read || self.writer == step.number
    }

    /// Returns whether this version can exist without a step that writes it.
    pub(super) fn can_be_initial(self) -> bool {
        ["0", INITIAL].contains(&self.writer) && self.ordinal.is_none()
    }
}

/// Returns a name without any ending that looks like a version.
pub(super) fn unversioned(name: &str) -> &str {
    Version::parse(name).map_or(name, |version| version.item)
}
