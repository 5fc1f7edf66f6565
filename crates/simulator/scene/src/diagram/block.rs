//! [`Block`]: an element together with the space that it reserves.

use super::canvas::{CHARACTER, Canvas, ROW};
use super::containers::{Choice, Column, Condition, MessageRoom, Row};
use super::processes::{Cluster, Processes};
use super::sizing::Sizing;
use crate::Rect;
use consistory_kernel::ProcessId;
use core::any::Any;
use core::fmt;
use std::rc::Rc;

/// A kind of content. Elements are trait objects, so that the page downloads the code of each with the protocols that
/// use it.
///
/// Sizes must not depend on translated texts, which are truncated or wrapped to fit instead.
pub(crate) trait Element: DynEq + fmt::Debug {
    /// Returns the width at which nothing has to wrap.
    fn width(&self, sizing: &Sizing<'_>) -> f64;
    /// Returns the least height at a width.
    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64;
    /// Returns the height that holds a number of the element's lines.
    fn height_of(&self, _: &Sizing<'_>, lines: f64) -> f64 {
        lines * ROW
    }
    /// Returns whether more height improves the element.
    fn is_flexible(&self) -> bool {
        false
    }
    /// Returns whether the element takes the whole view, and chooses the sizes of the cards itself.
    fn fills_view(&self) -> bool {
        false
    }
    /// Returns whether the element is content that a partition line must not cross.
    fn is_content(&self) -> bool {
        false
    }
    /// Lists the processes that the element places.
    fn processes(&self, _sizing: &Sizing<'_>, _placed: &mut Vec<ProcessId>) {}
    /// Draws the element and places its processes.
    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect);
}

/// Equality of trait objects.
pub(crate) trait DynEq: Any {
    fn dyn_eq(&self, other: &dyn Any) -> bool;
}

impl<T: Any + PartialEq> DynEq for T {
    fn dyn_eq(&self, other: &dyn Any) -> bool {
        other.downcast_ref() == Some(self)
    }
}

/// Makes elements convertible to blocks.
macro_rules! into_block {
    ($($element:ty),*) => {$(
        impl From<$element> for $crate::diagram::Block {
            fn from(element: $element) -> Self {
                Self::new(element)
            }
        }
    )*};
}
pub(super) use into_block;

/// How long a block stays in view when space is short. The lowest priority collapses first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Priority {
    /// The block explains the notation.
    Legend,
    /// The block shows state that the diagram's note does not depend on.
    Detail,
    /// The block never collapses.
    Essential,
}

/// A rectangular part of a diagram. Every element converts into one.
///
/// An element's size follows from its structure, such as a table's number of rows. If that changes during a run,
/// reserve the size with [`Block::width`] and [`Block::height`].
#[derive(Clone, Debug)]
pub struct Block {
    element: Rc<dyn Element>,
    characters: Option<u16>,
    lines: Option<u16>,
    weight: u16,
    priority: Priority,
}

impl PartialEq for Block {
    fn eq(&self, other: &Self) -> bool {
        let space = |block: &Self| (block.characters, block.lines, block.weight, block.priority);
        space(self) == space(other) && (*self.element).dyn_eq(&*other.element)
    }
}

impl Default for Block {
    fn default() -> Self {
        Self::column(Vec::<Self>::new())
    }
}

impl Block {
    pub(super) fn new(element: impl Element) -> Self {
        Self { element: Rc::new(element), characters: None, lines: None, weight: 1, priority: Priority::Essential }
    }

    /// Converts an element, so that it can be sized or listed with elements of other types.
    pub fn of(element: impl Into<Self>) -> Self {
        element.into()
    }

    /// Places blocks side by side. If they do not fit, they wrap into lines of equal length.
    pub fn row(blocks: impl IntoIterator<Item = impl Into<Self>>) -> Self {
        Self::new(Row(blocks.into_iter().map(Into::into).collect()))
    }

    /// Places blocks from top to bottom.
    pub fn column(blocks: impl IntoIterator<Item = impl Into<Self>>) -> Self {
        Self::new(Column { blocks: blocks.into_iter().map(Into::into).collect(), is_list: false })
    }

    /// Uses `wide` if it fits without wrapping, and otherwise `narrow`. Both must place the same processes.
    pub fn either(wide: impl Into<Self>, narrow: impl Into<Self>) -> Self {
        Self::new(Choice { usual: wide.into(), fallback: narrow.into(), condition: Condition::Narrow })
    }

    /// Places all nodes as the scene arranges them: on a ring, or in a row per role.
    pub fn cluster() -> Self {
        Self::new(Cluster)
    }

    /// Places nodes or clients in a row, which wraps if necessary.
    pub fn processes(ids: impl IntoIterator<Item = ProcessId>) -> Self {
        Self::new(Processes::Listed(ids.into_iter().collect()))
    }

    /// Places all clients in a row, which wraps if necessary.
    pub fn clients() -> Self {
        Self::new(Processes::Clients)
    }

    /// Leaves space, for example for arrows or messages.
    pub fn space(characters: u16, lines: u16) -> Self {
        Self::column(Vec::<Self>::new()).width(characters).height(lines).weight(0)
    }

    /// Leaves at least `lines` lines for the routes of messages between the blocks above and below. This room gets
    /// spare height before other blocks do, and shrinks to `lines` only after collapsible blocks have collapsed.
    pub fn message_room(lines: u16) -> Self {
        Self::new(MessageRoom(lines))
    }

    /// Lets the block collapse when space is short. Processes in it are then placed below the diagram.
    #[must_use]
    pub fn priority(self, priority: Priority) -> Self {
        Self { priority, ..self }
    }

    /// Reserves the width of this many digits, whatever the content.
    #[must_use]
    pub fn width(self, characters: u16) -> Self {
        Self { characters: Some(characters), ..self }
    }

    /// Reserves this many lines, whatever the content: lines of a label, rows of a table, or otherwise rows of chips.
    #[must_use]
    pub fn height(self, lines: u16) -> Self {
        Self { lines: Some(lines), ..self }
    }

    /// Sets the block's share of the spare space in its row or column. The default is 1.
    #[must_use]
    pub fn weight(self, weight: u16) -> Self {
        Self { weight, ..self }
    }

    fn is_collapsed(&self, sizing: &Sizing<'_>) -> bool {
        self.priority < sizing.shown
    }

    /// Returns the block's share of the spare space.
    pub(super) fn share(&self, sizing: &Sizing<'_>) -> f64 {
        if self.is_collapsed(sizing) { 0.0 } else { f64::from(self.weight) }
    }

    pub(crate) fn preferred_width(&self, sizing: &Sizing<'_>) -> f64 {
        if self.is_collapsed(sizing) {
            return 0.0;
        }
        let reserved = self.characters.map(|characters| f64::from(characters) * CHARACTER);
        reserved.unwrap_or_else(|| self.element.width(sizing))
    }

    pub(crate) fn least_height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        if self.is_collapsed(sizing) {
            return 0.0;
        }
        let reserved = self.lines.map(|lines| self.element.height_of(sizing, f64::from(lines)));
        reserved.unwrap_or_else(|| self.element.height(sizing, width))
    }

    pub(crate) fn is_flexible(&self) -> bool {
        self.weight > 0 && self.element.is_flexible()
    }

    pub(crate) fn fills_view(&self) -> bool {
        self.element.fills_view()
    }

    pub(crate) fn list_processes(&self, sizing: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        if !self.is_collapsed(sizing) {
            self.element.processes(sizing, placed);
        }
    }

    /// Returns whether the block places a process. A partition line may then have to pass through it.
    pub(super) fn has_processes(&self, sizing: &Sizing<'_>) -> bool {
        let mut placed = Vec::new();
        self.list_processes(sizing, &mut placed);
        !placed.is_empty()
    }

    pub(crate) fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        if self.is_collapsed(&canvas.sizing) {
            return;
        }
        if self.element.is_content() {
            canvas.reserved.content.push(rect);
        }
        self.element.paint(canvas, rect);
    }
}
