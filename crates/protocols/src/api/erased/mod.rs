//! A protocol for those who do not know its types: sessions, the lab, the command line and the page.
//!
//! They are compiled once, for all protocols. What has to be compiled for each stands behind three tables, which a page loads
//! apart or not at all: [`AnySpec`] shows a run, [`AnyAnswers`] explains it, [`Instruments`] measure and explore it.

mod answers;
mod instruments;
mod setup;
mod spec;

pub use answers::{AnyAnswers, Explained};
pub use instruments::Instruments;
pub use setup::{AnyParameter, AnySetup, Recording};
pub use spec::{AnySpec, Shown};

use core::any::Any;
use core::marker::PhantomData;

/// What fills the tables for a protocol.
pub(crate) struct Of<P>(PhantomData<fn() -> P>);

impl<P> Of<P> {
    pub(crate) const TABLE: Self = Self(PhantomData);
}

/// Parameters or a directive, as their protocol has them.
fn own<T: 'static>(value: &dyn Any) -> &T {
    value.downcast_ref().expect("a value is read only by the protocol that it belongs to")
}
