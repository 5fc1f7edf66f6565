//! The public items at commit ff659a0, without the paths, methods and fields that the lists of db95157 already name.
//!
//! Every enum is listed with the fields of its variants, which those lists do not check in full.

mod catalog;
mod checks;
mod course;
mod exported_macros;
mod grading;
mod histories;
mod implementations;
mod kernel;
mod lab;
mod pages;
mod protocols;
mod scene;
mod session;
mod signatures;
mod words;
