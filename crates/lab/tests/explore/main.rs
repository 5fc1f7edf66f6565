//! Model checker tests: published counts, agreement with a naive search, mutants, symmetry and bounds.

mod bounds;
mod broken;
mod counts;
mod naive;
mod shapes;
mod symmetry;
mod worlds;
