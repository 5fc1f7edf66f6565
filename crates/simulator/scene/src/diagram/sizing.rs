//! [`Sizing`]: the choices that decide how large a diagram's elements are.

use crate::diagram::{Arrangement, CardDetail, Priority};
use crate::graphics::Variant;
use crate::graphics::scale::{client, space};
use crate::{Rect, Scene};
use consistory_kernel::ProcessId;

/// The height that a room for messages keeps beyond its least until everything else has collapsed.
pub(crate) const MESSAGE_ROOM: f64 = 30.0;
/// The gap between the cards of a ring as a last resort.
const SLIM_GAP: f64 = space::XXS;
/// The width of a slim card with room for its term, and the number of such cards that fit a ring on a phone.
const BADGE_CARD_WIDTH: f64 = 92.0;
const BADGES_MAX: usize = 7;
/// With more clients than this, each is as small as possible.
const REGULAR_CLIENTS_MAX: usize = 4;

/// What the sizes of elements depend on.
#[derive(Clone, Copy)]
pub(crate) struct Sizing<'a> {
    pub(crate) scene: &'a Scene,
    pub(crate) variant: Variant,
    /// The width of a card, in unscaled CSS pixels.
    pub(crate) card_width: f64,
    /// The enlargement of everything but the cards and clients, which have sizes of their own.
    pub(crate) zoom: f64,
    /// Whether margins and gaps are at their least, because the diagram would otherwise scroll.
    pub(crate) is_tight: bool,
    /// The lowest priority of the blocks that are shown. Once legends are hidden, clients shrink to one line.
    pub(crate) shown: Priority,
    /// Whether blocks take their short forms.
    pub(crate) is_abridged: bool,
    /// Whether cards have one line and blocks take their slim forms.
    pub(crate) is_slim: bool,
    /// The height that each room for messages has beyond its least.
    pub(crate) message_room: f64,
    pub(crate) arrangement: Arrangement,
    pub(crate) verdicts: Verdicts,
}

/// Whether a figure says which side of a partition has a majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Verdicts {
    Shown,
    Hidden,
}

impl<'a> Sizing<'a> {
    /// Creates a sizing that shows everything, with regular margins.
    pub(crate) fn new(scene: &'a Scene, variant: Variant, zoom: f64) -> Self {
        Self {
            scene,
            variant,
            card_width: variant.metrics().width,
            zoom,
            is_tight: false,
            shown: Priority::Legend,
            is_abridged: false,
            is_slim: false,
            message_room: MESSAGE_ROOM,
            arrangement: Arrangement::default(),
            verdicts: Verdicts::Shown,
        }
    }

    /// Returns the sizing with the smallest cards and the slim forms.
    pub(crate) fn slim(self, detail: CardDetail) -> Self {
        let keeps_badge = detail == CardDetail::Full && self.scene.cards.len() <= BADGES_MAX;
        let card_width = if keeps_badge { BADGE_CARD_WIDTH } else { Variant::Name.metrics().width };
        Self { variant: Variant::Name, card_width, zoom: 1.0, is_tight: true, is_slim: true, ..self }
    }

    /// Chooses between the regular and the tight size of a margin or a gap.
    pub(crate) fn spacing(&self, (regular, tight): (f64, f64)) -> f64 {
        if self.is_tight { tight } else { regular }
    }

    /// Chooses between the regular and the abridged form of something.
    pub(crate) fn abridge<T>(&self, (regular, abridged): (T, T)) -> T {
        if self.is_abridged { abridged } else { regular }
    }

    /// Returns the box of a card around the origin, in the diagram's units.
    pub(crate) fn card(&self) -> Rect {
        Rect {
            width: self.card_width / self.zoom,
            height: self.variant.metrics().height / self.zoom,
            ..Rect::default()
        }
    }

    pub(crate) fn card_gap(&self) -> f64 {
        if self.is_slim && self.is_abridged { SLIM_GAP } else { self.variant.gap() / self.zoom }
    }

    /// Returns the box of a node or a client around the origin.
    pub(crate) fn size_of(&self, id: ProcessId) -> Rect {
        if self.scene.clients.iter().all(|client| client.id != id) {
            return self.card();
        }
        let variant = if self.scene.clients.len() > REGULAR_CLIENTS_MAX { Variant::Tiny } else { self.variant };
        let (width, height) = variant.client_size();
        let is_crowded = self.is_slim && self.is_abridged && self.scene.clients.len() > 2;
        let width = if is_crowded { client::WIDTH_MIN } else { width };
        let height = if self.shown > Priority::Legend { client::HEIGHT } else { height };
        Rect { width: width / self.zoom, height: height / self.zoom, ..Rect::default() }
    }
}
