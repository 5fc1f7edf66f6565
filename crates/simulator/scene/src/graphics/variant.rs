//! The size variants of cards and clients, which show more or less detail depending on the available space.

use super::scale::{client, font_size, height, space};

/// The level of detail of a card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Variant {
    /// Everything, with generous spacing.
    Full,
    /// Everything, with tighter spacing.
    Medium,
    /// Name, role, badge and the end of the log.
    Compact,
    /// Name, role and badge, and the end of the log if a line is left for it.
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

    /// Returns whether the card has room for fields, and a client for two operations.
    pub(crate) fn is_roomy(self) -> bool {
        matches!(self, Self::Full | Self::Medium)
    }

    /// Returns the width and height of a card. The style sheet fills exactly this box.
    pub fn card_size(self) -> (f64, f64) {
        (self.metrics().width, self.metrics().height)
    }

    /// Returns the width of the padding and the border at each side of a card.
    pub fn inset(self) -> f64 {
        self.metrics().inset
    }

    /// Returns the width and height of a client.
    pub(crate) fn client_size(self) -> (f64, f64) {
        match self {
            Self::Full | Self::Medium => LARGE_CLIENT,
            Self::Compact | Self::Mini | Self::Heading | Self::Name => CLIENT,
            Self::Tiny => CLIENT_SIZE_MIN,
        }
    }

    /// Returns the radius of a message glyph.
    pub fn glyph(self) -> f64 {
        self.metrics().glyph
    }

    /// Returns the dimensions of the log's cells.
    pub(crate) fn cells(self) -> CellMetrics {
        let usual = CellMetrics { row: 184.0, cell_min: 20.0, character: 9.0, padding: 7.0, gap: 3.0 };
        match self {
            Self::Full => usual,
            Self::Medium => CellMetrics { row: 148.0, ..usual },
            Self::Compact => CellMetrics { row: 102.0, cell_min: 18.0, ..usual },
            Self::Mini | Self::Tiny | Self::Heading | Self::Name => {
                CellMetrics { row: 78.0, cell_min: 10.0, character: 8.0, padding: 2.0, gap: 1.0 }
            }
        }
    }

    /// Returns the minimum gap between two cards that keeps messages visible.
    pub(crate) fn gap(self) -> f64 {
        self.metrics().gap
    }

    pub(crate) fn metrics(self) -> Metrics {
        match self {
            Self::Full => FULL,
            Self::Medium => MEDIUM,
            Self::Compact => COMPACT,
            Self::Mini => MINI,
            Self::Tiny => TINY,
            Self::Heading => HEADING,
            Self::Name => NAME,
        }
    }
}

/// The dimensions of a card in one variant.
#[derive(Clone, Copy)]
pub(crate) struct Metrics {
    pub(crate) width: f64,
    pub(crate) height: f64,
    inset: f64,
    pub(crate) gap: f64,
    glyph: f64,
    pub(crate) name_size: f64,
    /// The distance from the top to the middle of the name.
    pub(crate) name_line: f64,
    /// The distance between the lines of the name and the role, if the card shows its role.
    pub(crate) line_pitch: Option<f64>,
    /// The height of the log's cells, or 0 if they are only stripes.
    pub(crate) cell_height: f64,
}

const FULL: Metrics = Metrics {
    width: 208.0,
    height: 100.0,
    inset: 10.0,
    gap: 40.0,
    glyph: 11.0,
    name_size: font_size::NAME,
    name_line: space::XXL,
    line_pitch: Some(height::LINE),
    cell_height: height::LINE + space::XXS,
};
const MEDIUM: Metrics = Metrics { width: 172.0, height: 92.0, ..FULL };
const COMPACT: Metrics = Metrics {
    width: 116.0,
    height: 76.0,
    inset: 7.0,
    gap: 22.0,
    glyph: 10.0,
    name_size: font_size::BODY,
    name_line: 13.0,
    line_pitch: Some(15.0),
    cell_height: 17.0,
};
const HEADING: Metrics = Metrics {
    width: 108.0,
    height: 44.0,
    inset: space::M,
    line_pitch: Some(height::LINE),
    cell_height: 0.0,
    ..COMPACT
};
const MINI: Metrics = Metrics {
    width: 90.0,
    height: 50.0,
    inset: space::S,
    gap: space::M,
    glyph: 8.5,
    name_line: 10.5,
    line_pitch: Some(height::TEXT),
    cell_height: height::TEXT,
    ..COMPACT
};
const NAME: Metrics = Metrics { width: 68.0, height: 28.0, inset: 5.0, gap: space::XL, line_pitch: None, ..HEADING };
const TINY: Metrics = Metrics { width: 78.0, height: height::ROW, gap: MINI.gap, glyph: MINI.glyph, ..NAME };

/// The widths in a row of log cells, in unscaled CSS pixels.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CellMetrics {
    /// The width of the row.
    pub row: f64,
    /// The minimum width of a cell.
    pub cell_min: f64,
    /// The width of a character.
    pub character: f64,
    /// The horizontal padding of a cell.
    pub padding: f64,
    /// The gap between two cells.
    pub gap: f64,
}

/// The size of a client with the room around it: beside large cards, beside small ones, and if there are many clients.
const LARGE_CLIENT: (f64, f64) = (190.0, 68.0);
pub(crate) const CLIENT: (f64, f64) = (client::WIDTH, 2.0 * height::ROW);
pub(crate) const CLIENT_SIZE_MIN: (f64, f64) = (96.0, height::TALL);
