//! Exports of a run: SVG pictures, JSON Lines traces, `ShiViz` logs and Mermaid diagrams.

pub mod svg;
mod text;
pub mod trace;
mod wording;

pub use text::{mermaid, shiviz};
pub use wording::Wording;
