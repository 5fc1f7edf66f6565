//! [`Opaque`]: a message, an operation or a reply for those who only carry it.

use crate::Digest;
use core::any::Any;
use core::fmt;
use core::hash::Hash;
use std::rc::Rc;

/// What is said of a value that is taken for one of another type.
pub(crate) const FOREIGN: &str = "a value is read only by the protocol that it belongs to";

/// A value of one of a protocol's types. Clones share it.
#[derive(Clone)]
pub struct Opaque(Rc<dyn Value>);

trait Value: Any {
    fn fold(&self, digest: &mut Digest);
}

impl<T: Hash + 'static> Value for T {
    fn fold(&self, digest: &mut Digest) {
        self.hash(digest);
    }
}

impl Opaque {
    /// Forgets the type of a value.
    #[inline]
    pub fn new<T: Hash + 'static>(value: T) -> Self {
        Self(Rc::new(value))
    }

    /// The value; to ask for another type than it has is a mistake of the caller.
    #[inline]
    pub fn get<T: 'static>(&self) -> &T {
        (&*self.0 as &dyn Any).downcast_ref().expect(FOREIGN)
    }

    /// The same to be kept; it is copied only where somebody else has it too.
    #[inline]
    pub(crate) fn take<T: Clone + 'static>(self) -> T {
        Rc::unwrap_or_clone((self.0 as Rc<dyn Any>).downcast().expect(FOREIGN))
    }

    /// Folds it into a digest, as hashing the value itself would.
    #[inline]
    pub(crate) fn fold(&self, digest: &mut Digest) {
        (*self.0).fold(digest);
    }
}

impl fmt::Debug for Opaque {
    /// Without the value: every download would carry the code that prints it.
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("..")
    }
}
