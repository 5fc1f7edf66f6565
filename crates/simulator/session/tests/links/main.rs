//! The links of real runs: round trips, released versions, mangled text and limits.

mod golden_links;
mod limits;
mod links;
mod mangled;
mod slices;

use consistory_testing as _;
