//! Decides what a card says and how much of its log it shows, for the page and for pictures.

use super::CardHeading;
use crate::graphics::{CellMetrics, Font, Variant};
use crate::{Arg, Card, Cell, Health, QuorumProgress, Status, Strip, StripKind, Text, text};

/// The content of a card in one size. The page writes it as HTML, and an export as SVG.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct CardContent<'a> {
    /// The role and the badge, fitted to the card.
    pub heading: CardHeading,
    /// The end of the log, if the card shows it.
    pub strip: Option<StripContent<'a>>,
    /// The name and value of each field, if the card has room for fields.
    pub fields: Vec<[String; 2]>,
    /// The progress toward a quorum, if the card has room for it.
    pub dots: Option<QuorumProgress>,
    /// The faults of the node's clock, processor and disk.
    pub faults: Vec<FaultLabel>,
}

/// The part of a [`Strip`] that fits on a card.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct StripContent<'a> {
    /// The number of earlier cells.
    pub hidden: usize,
    /// The last cells, each with its width.
    pub cells: Vec<(&'a Cell, f64)>,
    /// What an empty log says.
    pub placeholder: Option<Text>,
}

/// One fault of a node that is running.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultLabel {
    /// The word key of the sentence that explains this kind of fault.
    pub explanation: &'static str,
    /// Its short label.
    pub text: Text,
}

impl<'a> CardContent<'a> {
    /// Returns the content of a card that is `width` unscaled CSS pixels wide.
    pub(crate) fn new(card: &'a Card, variant: Variant, width: f64, translate: &dyn Fn(&Text) -> String) -> Self {
        let fields = card.fields.iter().filter(|_| variant.is_roomy());
        let fields: Vec<_> = fields.map(|field| [&field.name, &field.value].map(translate)).collect();
        // A badge that only stands in for the fields would take the role's room.
        let listed = fields.iter().map(|field| field.join("=")).collect::<Vec<_>>().join(" ");
        let badge = Some(translate(&card.badge)).filter(|badge| *badge != listed).unwrap_or_default();
        let strip = card.strip.as_ref().filter(|_| !matches!(variant, Variant::Heading | Variant::Name));
        Self {
            heading: CardHeading::fit(card, &translate(&card.shown_role()), &badge, variant, width),
            strip: strip.map(|strip| StripContent::new(strip, variant.cells())),
            fields,
            dots: card.dots.filter(|_| variant.is_roomy()),
            faults: card.health.labels(),
        }
    }
}

impl<'a> StripContent<'a> {
    fn new(strip: &'a Strip, metrics: CellMetrics) -> Self {
        let [row, least, padding, gap] = [metrics.row, metrics.cell_min, metrics.padding, metrics.gap].map(f64::from);
        // The metrics give the width of a digit in the card's font.
        let width = |text: &str| Font::BOLD.width(text) / Font::BOLD.width("0") * f64::from(metrics.character);
        let mut cells: Vec<_> =
            strip.cells.iter().map(|cell| (cell, least.max(padding + width(&cell.label)))).collect();
        let mut hidden = strip.hidden as usize;
        let placeholder =
            (strip.holds == StripKind::Log && cells.len() + hidden == 0).then(|| Text::key("stage.empty-log"));
        let count = |hidden: usize| if hidden > 0 { width(&format!("+{hidden}")) } else { -gap };
        while !cells.is_empty() && count(hidden) + cells.iter().map(|(_, width)| width + gap).sum::<f64>() > row {
            cells.remove(0);
            hidden += 1;
        }
        Self { hidden, cells, placeholder }
    }
}

impl Card {
    /// Returns the node's role, or its status if it is not running.
    pub fn shown_role(&self) -> Text {
        match self.status {
            Status::Up => self.role.clone(),
            Status::Crashed => Text::key("stage.crashed"),
            Status::Paused => Text::key("stage.paused"),
            Status::Absent => Text::key("kernel.status.absent"),
        }
    }
}

impl Health {
    /// Returns a label for each fault.
    pub fn labels(self) -> Vec<FaultLabel> {
        let timed = |explanation, key, time| {
            (time > 0).then(|| FaultLabel { explanation, text: text!(key, time = Arg::Time(time)) })
        };
        let drift = || text!("stage.drift", rate = percentage(self.skew_ppm));
        let jump = if self.jumped < 0 { "stage.set-back" } else { "stage.set-forward" };
        let labels = [
            (self.skew_ppm != 0).then(|| FaultLabel { explanation: "stage.skewed", text: drift() }),
            timed("stage.jumped", jump, self.jumped.unsigned_abs()),
            timed("stage.slow", "stage.slow-by", self.slow),
            timed("stage.slow-disk", "stage.slow-disk-by", self.slow_disk),
        ];
        labels.into_iter().flatten().collect()
    }
}

/// Formats parts per million as a signed percentage.
fn percentage(ppm: i32) -> String {
    let (sign, ppm) = (if ppm < 0 { '−' } else { '+' }, ppm.unsigned_abs());
    let (percent, rest) = (ppm / 10_000, ppm % 10_000);
    if rest == 0 { format!("{sign}{percent}%") } else { format!("{sign}{percent}.{rest:04}%") }
}
