//! Programs written against a release keep compiling.
//!
//! The modules name every public module, item, variant, field, method and trait item of the library crates, as rustdoc
//! listed them at commit db95157, the first release. `ff659a0`, `v937eec26` and `a06be81e` add those of these commits,
//! hidden ones included. They also implement every public trait and invoke every exported macro.
//!
//! The test passes by compiling. Only append to these lists: when an item is moved or renamed, keep its old path in the
//! crate's `compat.rs`.

#![expect(unused_imports, dead_code, reason = "the items only have to resolve")]

#[macro_use]
mod macros;

mod a06be81e;
mod checks;
mod exhaustive;
mod ff659a0;
mod histories;
mod kernel;
mod lab;
mod protocol_members;
mod protocols;
mod protocols_exhaustive;
mod scene;
mod session;
mod site;
mod traits;
mod v937eec26;
mod variants;
mod words;
