//! Generates requests and faults, executes them, judges the result and shrinks a failure.

mod execution;
mod figures;
mod history;
mod judge;
mod loss;
mod open;
mod plan;
mod test;

pub(crate) use execution::Execution;
pub use execution::Trial;
pub use figures::Figures;
pub use judge::Failure;
pub use loss::Loss;
pub(crate) use plan::{Plan, partition};
pub use test::Test;
