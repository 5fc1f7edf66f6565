//! [`MutantId`]: the extensible form of a protocol's mutants.

use core::marker::PhantomData;

/// A mutant of the protocol whose mutant enum is `M`: one of its variants, or a mutant with a later index.
///
/// Programs match on a released protocol's enum, so it gains no variant. Further mutants are constants of this type.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MutantId<M> {
    index: u8,
    protocol: PhantomData<M>,
}

impl<M> MutantId<M> {
    /// Returns the mutant with this index.
    ///
    /// # Panics
    /// If the index is above 31.
    pub const fn new(index: u8) -> Self {
        assert!((index as u32) < u32::BITS, "a protocol has at most 32 mutants");
        Self { index, protocol: PhantomData }
    }

    /// Returns whether the mutant is in a set of bits, such as [`Setup::mutants`](crate::Setup::mutants).
    #[inline]
    pub const fn is_in(&self, mutants: u32) -> bool {
        mutants >> self.index & 1 == 1
    }
}

impl<M: Into<u8>> From<M> for MutantId<M> {
    #[inline]
    fn from(mutant: M) -> Self {
        Self::new(mutant.into())
    }
}
