//! The checkout and the built page in it: where things are, a server on loopback, and the page as one file.
//!
//! Apart from `xtask`, which makes the page, so that the browser suite need not compile what that takes.

pub mod repository;
pub mod server;
mod single_file;

pub use single_file::{gzip, page_in_one_file};
