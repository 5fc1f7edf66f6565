//! The ids of the notes that the nodes record and the diagram looks for.

pub(super) const COMPARES: &str = "data-sync.compares";
/// Bit rot has corrupted an entry.
pub(super) const ROTS: &str = "data-sync.rots";
pub(super) const WRITES: &str = "data-sync.writes";
