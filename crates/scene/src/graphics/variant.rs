//! The size variants of cards and clients, which show more or less detail depending on the available space.

use crate::layout::Point;

/// The level of detail of a card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Variant {
    /// Everything, with generous spacing.
    Full,
    /// Everything, with tighter spacing.
    Medium,
    /// Name, role, badge and the end of the log.
    Compact,
    /// Name, role and badge, and the end of the log if they leave a line for it.
    Mini,
    /// Name and badge on one line. The border indicates the role.
    Tiny,
    /// Name, badge, role and timer, in a diagram that shows the node's state.
    Heading,
    /// The name and a short badge, in a diagram with many nodes.
    Name,
}

impl Variant {
    /// The variants of a view without a diagram, largest first. [`Self::Tiny`] is only a last resort.
    pub const ALL: [Self; 4] = [Self::Full, Self::Medium, Self::Compact, Self::Mini];

    /// Returns the card's CSS class.
    pub fn class(self) -> &'static str {
        match self {
            Self::Full => "card-full",
            Self::Medium => "card-medium",
            Self::Compact => "card-compact",
            Self::Mini => "card-mini",
            Self::Tiny => "card-tiny",
            Self::Heading => "card-heading",
            Self::Name => "card-label",
        }
    }

    /// Returns whether the card has room for fields, and a client for two operations.
    pub fn is_roomy(self) -> bool {
        matches!(self, Self::Full | Self::Medium)
    }

    /// Returns the width and height of a card. The style sheet fills exactly this box.
    pub fn card_size(self) -> (f64, f64) {
        match self {
            Self::Full => (208.0, 100.0),
            Self::Medium => (172.0, 92.0),
            Self::Compact => (116.0, 76.0),
            Self::Mini => (90.0, 50.0),
            Self::Tiny => (78.0, 26.0),
            Self::Heading => (108.0, 44.0),
            Self::Name => (68.0, 28.0),
        }
    }

    /// Returns the width of the padding and the border at each side of a card.
    pub fn inset(self) -> f64 {
        match self {
            Self::Full | Self::Medium => 10.0,
            Self::Compact => 7.0,
            Self::Heading => 6.0,
            Self::Tiny | Self::Name => 5.0,
            Self::Mini => 4.0,
        }
    }

    /// Returns the width and height of a client.
    pub(crate) fn client_size(self) -> (f64, f64) {
        match self {
            Self::Full | Self::Medium => (190.0, 68.0),
            Self::Compact | Self::Mini => (168.0, 52.0),
            // Two fit side by side on a phone of 360 px.
            Self::Heading | Self::Name => (166.0, 52.0),
            Self::Tiny => CLIENT_SIZE_MIN,
        }
    }

    /// Returns the centre of the timer arc relative to the card's top left corner, and its radius, which is 0 if there
    /// is no arc.
    pub fn arc(self) -> (Point, f64) {
        match self {
            Self::Full => (Point { x: 18.0, y: 21.0 }, 7.0),
            Self::Medium => (Point { x: 16.0, y: 18.0 }, 6.0),
            Self::Compact => (Point { x: 12.5, y: 13.5 }, 5.0),
            Self::Mini => (Point { x: 9.5, y: 10.5 }, 4.2),
            Self::Heading => (Point { x: 11.5, y: 13.5 }, 4.8),
            Self::Tiny | Self::Name => (Point::default(), 0.0),
        }
    }

    /// Returns the radius of a message glyph.
    pub fn glyph(self) -> f64 {
        match self {
            Self::Full | Self::Medium => 11.0,
            Self::Compact | Self::Heading | Self::Name => 10.0,
            Self::Mini | Self::Tiny => 8.5,
        }
    }

    /// Returns the dimensions of the log's cells.
    pub fn cells(self) -> CellMetrics {
        let usual = CellMetrics { row: 184, cell_min: 20, character: 9, padding: 7, gap: 3 };
        match self {
            Self::Full => usual,
            Self::Medium => CellMetrics { row: 148, ..usual },
            Self::Compact => CellMetrics { row: 102, cell_min: 18, ..usual },
            Self::Mini | Self::Tiny | Self::Heading | Self::Name => {
                CellMetrics { row: 78, cell_min: 10, character: 8, padding: 2, gap: 1 }
            }
        }
    }

    /// Returns the minimum gap between two cards that keeps messages visible.
    pub(crate) fn gap(self) -> f64 {
        match self {
            Self::Full | Self::Medium => 40.0,
            Self::Compact | Self::Heading => 22.0,
            Self::Name => 12.0,
            Self::Mini | Self::Tiny => 6.0,
        }
    }
}

/// The widths in a row of log cells, in unscaled CSS pixels.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct CellMetrics {
    /// The width of the row.
    pub row: u32,
    /// The minimum width of a cell.
    pub cell_min: u32,
    /// The width of a character.
    pub character: u32,
    /// The horizontal padding of a cell.
    pub padding: u32,
    /// The gap between two cells.
    pub gap: u32,
}

/// The minimum size of a client, used when there are many.
pub(crate) const CLIENT_SIZE_MIN: (f64, f64) = (96.0, 34.0);
/// The height of a client whose name and last operation share one line.
pub(crate) const CLIENT_LINE_HEIGHT: f64 = 28.0;
