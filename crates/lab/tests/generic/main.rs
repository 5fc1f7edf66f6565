//! What must hold of every protocol of the registry, whatever it is; and the published figures, each by its sweep.

mod elections;
mod epidemics;
mod quorums;
mod replays;
mod storms;
