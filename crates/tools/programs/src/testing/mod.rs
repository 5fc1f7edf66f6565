//! Generates requests and faults, executes them, judges the result and shrinks a failure.

mod execution;
mod explanation;
mod figures;
mod final_polls;
mod history;
mod judge;
mod open;
mod outages;
mod plan;
mod schedule;
mod test;
mod unserved;

pub(crate) use execution::Execution;
pub use execution::Trial;
pub use explanation::{Clue, Explanation};
pub use figures::Figures;
pub(crate) use figures::rounded;
pub use judge::Failure;
pub(crate) use plan::{Plan, partition};
pub(crate) use schedule::Schedule;
pub use test::Test;
