//! A guide to choosing a protocol. Each requirement is a comparison of a topic's candidates, and the recommendation
//! follows from the measured results.

mod measure;
mod requirements;
mod topics;
mod trial;

#[doc(hidden)]
pub use crate::compat::guide_names::*;
pub use measure::{Measure, Outcome, Threshold};
pub use requirements::Requirements;
pub use topics::TOPICS;
pub use trial::{Topic, Trial, WORDS};
