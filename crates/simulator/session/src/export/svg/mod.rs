//! Renders the cluster view, comparisons and the space-time diagram as SVG documents.
//!
//! A document is a pure function of its data, translations and colours, so the page and the command line produce the
//! same output. It has no scripts or external references. [`embed_font`] prepares it for use outside the page.

mod colours;
mod comparison;
mod diagram;
mod figure;
mod slides;
mod stage;
mod writer;

pub use colours::{Colours, Theme};
pub use comparison::comparison;
pub use diagram::{diagram, labelled_events};
pub use figure::{chart, inline_schematic, schematic};
pub use slides::{Animation, Slides};
pub use stage::{Snapshot, stage};
pub use writer::embed_font;
