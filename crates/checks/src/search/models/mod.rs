//! Reduces each consistency model to ordering problems for the search.

pub(crate) mod causal;
pub(crate) mod convergence;
mod relations;
pub(crate) mod sessions;
pub(crate) mod total;
