//! [`Attributes`]: the extensible part of an operation or reply.

use crate::Fact;

/// Named values that accompany an operation or a reply.
///
/// Programs match on a released protocol's operations and replies, so those enums gain no variant. A new operation is
/// the closest released one with attributes, and a program that knows nothing of them sees the released one. Attributes
/// count in digests, fingerprints and the memory estimate; a value without any is unchanged in all three.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Attributes(Vec<(&'static str, Fact)>);

impl Attributes {
    /// Appends a value. A name may have several.
    #[must_use]
    pub fn with(mut self, name: &'static str, value: Fact) -> Self {
        self.0.push((name, value));
        self
    }

    /// Returns the values of a name, in the order in which they were added.
    pub fn values(&self, name: &str) -> impl Iterator<Item = Fact> {
        self.0.iter().filter(move |(other, _)| *other == name).map(|(_, value)| *value)
    }

    /// Returns whether there are no values.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}
