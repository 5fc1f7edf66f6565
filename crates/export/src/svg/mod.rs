//! Renders the cluster view, comparisons and the space-time diagram as SVG documents.
//!
//! A document is a pure function of its data, translations and colours, so the page and the command line produce the
//! same output. It has no scripts or external references.

mod card;
mod colours;
mod comparison;
mod diagram;
mod drawing;
mod figure;
mod slides;
mod stage;
mod writer;

pub use colours::{Colours, Theme};
pub use comparison::comparison;
pub use diagram::diagram;
pub use slides::Slides;
pub use stage::{Snapshot, stage};
