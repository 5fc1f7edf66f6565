//! Implements every public trait with only its required items, as another crate would. A new required item or
//! supertrait, or a changed signature, fails to compile.

mod course;
mod erased;
mod kernel;
mod lab;
mod protocols;
mod session;

#[derive(Clone, Copy, Debug, Default, Hash, PartialEq)]
struct External;
