//! The public items of `consistory-links`.
