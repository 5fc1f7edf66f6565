//! Model checker tests: published counts, agreement with a naive search, mutants, symmetry and bounds.

/// Returns a model with other values of some fields.
macro_rules! variant {
    ($model:expr, $($field:ident = $value:expr),+) => {{
        let mut model = $model;
        $(model.$field = $value;)+
        model
    }};
}

mod bounds;
mod caches;
mod counts;
mod mutants;
mod naive;
mod outbox;
mod protocols;
mod shapes;
mod symmetry;

use consistory_testing as _;
