//! The sizes of cards and clients: how much they show depends on the room that there is.

use consistory_scene::layout::Point;

/// How much of a node its card shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Variant {
    /// Everything, at ease.
    Full,
    /// Everything, closer together.
    Medium,
    /// Name, role, badge and the end of the log.
    Compact,
    /// The same in small letters.
    Mini,
    /// Name and badge in one line; the border says the role.
    Tiny,
}

impl Variant {
    /// Every variant that stands at ease on a ring, the largest first.
    pub(crate) const ALL: [Self; 4] = [Self::Full, Self::Medium, Self::Compact, Self::Mini];

    /// The class of cards of this variant.
    pub(crate) fn class(self) -> &'static str {
        match self {
            Self::Full => "card-full",
            Self::Medium => "card-medium",
            Self::Compact => "card-compact",
            Self::Mini => "card-mini",
            Self::Tiny => "card-tiny",
        }
    }

    /// Width and height of a card. The style sheet fills exactly this box.
    pub(crate) fn card_size(self) -> (f64, f64) {
        match self {
            Self::Full => (208.0, 100.0),
            Self::Medium => (172.0, 92.0),
            Self::Compact => (116.0, 76.0),
            Self::Mini => (90.0, 50.0),
            Self::Tiny => (78.0, 26.0),
        }
    }

    /// Width and height of a client.
    pub(crate) fn client_size(self) -> (f64, f64) {
        match self {
            Self::Full | Self::Medium => (190.0, 68.0),
            Self::Compact | Self::Mini => (168.0, 52.0),
            Self::Tiny => CLIENT_LEAST,
        }
    }

    /// The centre of the timer's arc from the card's left top corner, and its radius; 0 where there is none.
    pub(crate) fn arc(self) -> (Point, f64) {
        match self {
            Self::Full => (Point { x: 18.0, y: 21.0 }, 7.0),
            Self::Medium => (Point { x: 16.0, y: 18.0 }, 6.0),
            Self::Compact => (Point { x: 14.0, y: 16.0 }, 5.5),
            Self::Mini => (Point { x: 12.0, y: 27.0 }, 4.5),
            Self::Tiny => (Point::default(), 0.0),
        }
    }

    /// The radius of a message's glyph.
    pub(crate) fn glyph(self) -> f64 {
        match self {
            Self::Full | Self::Medium => 11.0,
            Self::Compact => 10.0,
            Self::Mini | Self::Tiny => 8.5,
        }
    }

    /// How the cells of the log are laid out.
    pub(crate) fn cells(self) -> Cells {
        let usual = Cells { room: 184, least: 20, letter: 8, around: 8, gap: 3 };
        match self {
            Self::Full => usual,
            Self::Medium => Cells { room: 148, ..usual },
            Self::Compact => Cells { room: 96, least: 16, ..usual },
            Self::Mini | Self::Tiny => Cells { room: 76, least: 9, letter: 7, around: 2, gap: 1 },
        }
    }

    /// The least room between two cards that leaves messages visible.
    pub(crate) fn gap(self) -> f64 {
        match self {
            Self::Full | Self::Medium => 40.0,
            Self::Compact => 22.0,
            Self::Mini | Self::Tiny => 6.0,
        }
    }
}

/// Widths in a row of cells, in CSS pixels of usual letters.
pub(crate) struct Cells {
    /// Of the row.
    pub(crate) room: u32,
    /// Of the narrowest cell.
    pub(crate) least: u32,
    /// Of a letter.
    pub(crate) letter: u32,
    /// Of what is around the letters of a cell.
    pub(crate) around: u32,
    /// Between two cells.
    pub(crate) gap: u32,
}

/// A client is no smaller than that where there are many.
pub(crate) const CLIENT_LEAST: (f64, f64) = (96.0, 34.0);
