//! A guide to choosing a protocol. Each requirement is a comparison of a topic's candidates, and the recommendation
//! follows from the measured results.

mod measure;
mod requirements;
mod topics;
mod trial;

pub use measure::{Bar, Measure, Outcome};
pub use requirements::Wishes;
pub use topics::TOPICS;
pub use trial::{Topic, Trial, WORDS};
