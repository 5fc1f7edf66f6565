//! Programs written against a release keep compiling.
//!
//! The modules name every public module, item, variant, field, method and trait item of the library crates, as rustdoc
//! listed them at commit db95157, the first release. `ff659a0` adds those of that commit, hidden ones included. It also
//! implements every public trait and invokes every exported macro.
//!
//! The test passes by compiling. Only append to these lists: when an item is moved or renamed, keep its old path in the
//! crate's `compat.rs`.

#![expect(unused_imports, dead_code, reason = "the items only have to resolve")]

#[macro_use]
mod macros;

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
mod variants;
mod words;
