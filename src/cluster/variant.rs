//! The size variants of cards and clients, which show more or less detail depending on the available space.

use consistory_scene::layout::Point;

/// The level of detail of a card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Variant {
    /// Everything, with generous spacing.
    Full,
    /// Everything, with tighter spacing.
    Medium,
    /// Name, role, badge and the end of the log.
    Compact,
    /// Name, role, badge and the end of the log, in a small font.
    Mini,
    /// Name and badge on one line. The border indicates the role.
    Tiny,
}

impl Variant {
    /// The regular variants, largest first. [`Self::Tiny`] is only a last resort.
    pub(crate) const ALL: [Self; 4] = [Self::Full, Self::Medium, Self::Compact, Self::Mini];

    /// Returns the card's CSS class.
    pub(crate) fn class(self) -> &'static str {
        match self {
            Self::Full => "card-full",
            Self::Medium => "card-medium",
            Self::Compact => "card-compact",
            Self::Mini => "card-mini",
            Self::Tiny => "card-tiny",
        }
    }

    /// Returns the width and height of a card. The style sheet fills exactly this box.
    pub(crate) fn card_size(self) -> (f64, f64) {
        match self {
            Self::Full => (208.0, 100.0),
            Self::Medium => (172.0, 92.0),
            Self::Compact => (116.0, 76.0),
            Self::Mini => (90.0, 50.0),
            Self::Tiny => (78.0, 26.0),
        }
    }

    /// Returns the width and height of a client.
    pub(crate) fn client_size(self) -> (f64, f64) {
        match self {
            Self::Full | Self::Medium => (190.0, 68.0),
            Self::Compact | Self::Mini => (168.0, 52.0),
            Self::Tiny => CLIENT_SIZE_MIN,
        }
    }

    /// Returns the centre of the timer arc relative to the card's top left corner, and its radius, which is 0 if there
    /// is no arc.
    pub(crate) fn arc(self) -> (Point, f64) {
        match self {
            Self::Full => (Point { x: 18.0, y: 21.0 }, 7.0),
            Self::Medium => (Point { x: 16.0, y: 18.0 }, 6.0),
            Self::Compact => (Point { x: 14.0, y: 16.0 }, 5.5),
            Self::Mini => (Point { x: 12.0, y: 27.0 }, 4.5),
            Self::Tiny => (Point::default(), 0.0),
        }
    }

    /// Returns the radius of a message glyph.
    pub(crate) fn glyph(self) -> f64 {
        match self {
            Self::Full | Self::Medium => 11.0,
            Self::Compact => 10.0,
            Self::Mini | Self::Tiny => 8.5,
        }
    }

    /// Returns the dimensions of the log's cells.
    pub(crate) fn cells(self) -> CellMetrics {
        let usual = CellMetrics { row: 184, cell_min: 20, character: 8, padding: 8, gap: 3 };
        match self {
            Self::Full => usual,
            Self::Medium => CellMetrics { row: 148, ..usual },
            Self::Compact => CellMetrics { row: 96, cell_min: 16, ..usual },
            Self::Mini | Self::Tiny => CellMetrics { row: 76, cell_min: 9, character: 7, padding: 2, gap: 1 },
        }
    }

    /// Returns the minimum gap between two cards that keeps messages visible.
    pub(crate) fn gap(self) -> f64 {
        match self {
            Self::Full | Self::Medium => 40.0,
            Self::Compact => 22.0,
            Self::Mini | Self::Tiny => 6.0,
        }
    }
}

/// The widths in a row of log cells, in unscaled CSS pixels.
pub(crate) struct CellMetrics {
    /// The width of the row.
    pub(crate) row: u32,
    /// The minimum width of a cell.
    pub(crate) cell_min: u32,
    /// The width of a character.
    pub(crate) character: u32,
    /// The horizontal padding of a cell.
    pub(crate) padding: u32,
    /// The gap between two cells.
    pub(crate) gap: u32,
}

/// The minimum size of a client, used when there are many.
pub(crate) const CLIENT_SIZE_MIN: (f64, f64) = (96.0, 34.0);
