//! Rules that can be switched off, each with the property that must then fail.

use crate::api::metadata::mutants;

mutants! { "multi-paxos.mutant." {
    /// The promise is forgotten on restart: it is not in stable storage (Paxos Made Simple, §2.5).
    ForgetPromise = "forget-promise" breaks "promise-kept",
    /// An acceptor accepts a proposal of a ballot below the one that it has promised (against P1a).
    AcceptLowerBallot = "accept-lower-ballot" breaks "promise-kept",
    /// A new leader proposes its own values instead of those that were reported to it (against P2c).
    IgnoreAccepted = "ignore-accepted" breaks "chosen-is-stable",
    /// What an acceptor has accepted is forgotten on restart: it answers without writing (against Paxos Made Simple,
    /// §2.5).
    ForgetAccepted = "forget-accepted" breaks "chosen-is-stable",
    /// A quorum is one node too small.
    SmallQuorum = "small-quorum" breaks "agreement",
    /// A replica takes for chosen whatever it has accepted up to the chosen index, of whatever ballot.
    LearnAnyBallot = "learn-any-ballot" breaks "agreement",
    /// A replica applies what is chosen although an earlier slot is still open, and a new leader leaves holes for the
    /// commands to come.
    SkipGap = "skip-gap" breaks "state-machine-safety",
    /// A new leader proposes what it adopts under the next serial number, as if the client had asked again.
    RenumberAdopted = "renumber-adopted" breaks "validity",
    /// A leader answers reads by itself whether its lease runs or not.
    IgnoreLeaseExpiry = "ignore-lease-expiry" breaks "fresh-reads",
    /// A replica applies what it has accepted, without waiting until that is chosen.
    ApplyAccepted = "apply-accepted" breaks "integrity",
} }
