//! [`Opaque`]: a type-erased message, operation or reply.

use crate::{Digest, Fact, ProcessId};
use core::any::Any;
use core::fmt;
use core::hash::Hash;
use std::rc::Rc;

/// The panic message for a downcast to the wrong type.
pub(crate) const WRONG_TYPE: &str = "value downcast to a type that is not its protocol's";

/// A type-erased value of one of a protocol's types. Clones share the value.
#[derive(Clone)]
pub struct Opaque(Rc<dyn Value>);

trait Value: Any {
    fn hash_into(&self, digest: &mut Digest);
}

impl<T: Hash + 'static> Value for T {
    fn hash_into(&self, digest: &mut Digest) {
        self.hash(digest);
    }
}

/// A value with an attachment.
struct Extended {
    value: Opaque,
    attachment: Attachment,
}

enum Attachment {
    /// See [`Cx::reply_naming_primary`](crate::Cx::reply_naming_primary).
    Primary(ProcessId),
    /// See [`Cx::reply_extended`](crate::Cx::reply_extended).
    Unhashed(Box<dyn Any>),
}

impl Value for Extended {
    fn hash_into(&self, digest: &mut Digest) {
        self.value.hash_into(digest);
        match &self.attachment {
            // Stored digests depend on this form.
            Attachment::Primary(primary) => [("primary", Fact::Process(*primary))].hash(digest),
            Attachment::Unhashed(_) => {}
        }
    }
}

impl Opaque {
    /// Erases the type of `value`.
    #[inline]
    pub fn new<T: Hash + 'static>(value: T) -> Self {
        Self(Rc::new(value))
    }

    pub(crate) fn with_primary(self, primary: ProcessId) -> Self {
        self.attach(Attachment::Primary(primary))
    }

    /// Returns the primary that a reply names.
    pub(crate) fn primary(&self) -> Option<ProcessId> {
        match self.as_extended()?.attachment {
            Attachment::Primary(primary) => Some(primary),
            Attachment::Unhashed(_) => None,
        }
    }

    pub(crate) fn extended(self, extension: impl Any) -> Self {
        self.attach(Attachment::Unhashed(Box::new(extension)))
    }

    /// Returns the data attached by [`Cx::reply_extended`](crate::Cx::reply_extended), if there is any.
    pub fn extension(&self) -> Option<&dyn Any> {
        match &self.as_extended()?.attachment {
            Attachment::Unhashed(extension) => Some(&**extension),
            Attachment::Primary(_) => None,
        }
    }

    fn attach(self, attachment: Attachment) -> Self {
        Self(Rc::new(Extended { value: self, attachment }))
    }

    fn as_extended(&self) -> Option<&Extended> {
        self.try_get()
    }

    /// Returns a reference to the value.
    ///
    /// # Panics
    /// If the value is not a `T`.
    #[inline]
    pub fn get<T: 'static>(&self) -> &T {
        self.try_get().or_else(|| self.as_extended()?.value.try_get()).expect(WRONG_TYPE)
    }

    /// Returns a value without an attachment, if it is a `T`.
    pub(crate) fn try_get<T: 'static>(&self) -> Option<&T> {
        (&*self.0 as &dyn Any).downcast_ref()
    }

    /// Returns a hash of the value.
    pub fn digest(&self) -> u64 {
        let mut digest = Digest::default();
        self.hash_into(&mut digest);
        digest.value()
    }

    pub(crate) fn without_attachment(&self) -> &Self {
        self.as_extended().map_or(self, |extended| &extended.value)
    }

    /// Unwraps a value without an attachment, cloning it only if it is shared.
    #[inline]
    pub(crate) fn take<T: Clone + 'static>(self) -> T {
        Rc::unwrap_or_clone((self.0 as Rc<dyn Any>).downcast().expect(WRONG_TYPE))
    }

    /// Hashes the value into `digest`.
    #[inline]
    pub(crate) fn hash_into(&self, digest: &mut Digest) {
        (*self.0).hash_into(digest);
    }
}

impl fmt::Debug for Opaque {
    /// Prints a placeholder, because the value need not implement `Debug`.
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("..")
    }
}
