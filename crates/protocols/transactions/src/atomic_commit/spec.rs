//! Registry metadata shared by the commit protocols: properties, parameter ranges, conditions and metrics.

use super::costs::Costs;
use super::site::CommitProtocol;
use super::{Directive, TxnOutcome};
use consistory_kernel::{MS, ParameterKind, World};
use consistory_protocol_api::blocks::kv::Key;
use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::capabilities::Directives;
use consistory_protocol_api::metrics::{LiveMetric, SampledMetric};
use consistory_protocol_api::settings::SettingEffect;
use consistory_protocol_api::{Property, Words, names_of, words};
use consistory_scene::Severity;

/// The translations shared by the commit protocols.
pub(crate) const WORDS: Words = words!("atomic-commit");

const BHG: &str = "Bernstein, Hadzilacos, Goodman 1987, §7.3";
const BHG_STRICT: &str = "Bernstein, Hadzilacos, Goodman 1987, §2.4";

/// Describes [`super::checker::ATOMICITY`].
pub(crate) const ATOMICITY: Property =
    Property::always("atomicity", "transaction.atomicity", "transaction.atomicity.says", BHG);

/// Describes [`super::checker::VALIDITY`].
pub(crate) const VALIDITY: Property =
    Property::always("validity", "transaction.validity", "transaction.validity.says", BHG);

/// Describes [`super::checker::STABLE_DECISION`].
pub(crate) const STABLE_DECISION: Property =
    Property::always("stable-decision", "transaction.stable_decision", "transaction.stable_decision.says", BHG);

/// Describes [`super::checker::STRICTNESS`].
pub(crate) const STRICTNESS: Property =
    Property::always("strictness", "transaction.strictness", "transaction.strictness.says", BHG_STRICT);

/// Describes [`super::checker::COMMITTED`].
pub(crate) const COMMITTED: Property =
    Property::sometimes("committed", "transaction.committed", "transaction.committed.says", BHG);

/// Describes [`super::checker::ABORTED`].
pub(crate) const ABORTED: Property =
    Property::sometimes("aborted", "transaction.aborted_once", "transaction.aborted_once.says", BHG);

/// Describes [`super::checker::WAITS_FOR_IN_DOUBT`]. `source` cites the protocol's definition of "in doubt".
pub(crate) const fn waits_for_in_doubt(source: &'static str) -> Property {
    Property::sometimes(
        "waits-for-in-doubt",
        "transaction.waits_for_in_doubt",
        "transaction.waits_for_in_doubt.says",
        source,
    )
    .harmful(Severity::Setback)
}

/// Describes [`super::checker::ABORTED_DESPITE_YES`].
pub(crate) const ABORTED_DESPITE_YES: Property = Property::sometimes(
    "aborted-despite-yes",
    "transaction.aborted_despite_yes",
    "transaction.aborted_despite_yes.says",
    BHG,
)
.harmful(Severity::Setback);

/// No node that is up has an undecided transaction: see [`is_quiet`].
pub(crate) const TERMINATION: Property =
    Property::eventually("termination", "transaction.termination", "transaction.termination.says", BHG);

/// Declares the properties of an atomic commit protocol: the shared ones, numbered as in [`checker`](super::checker),
/// then the protocol's own rows in the syntax of [`properties!`](consistory_protocol_api::properties), then termination.
///
/// The leading arguments are the prefix of the translation keys, the citation for "in doubt", and the condition under
/// which the protocol is not atomic.
macro_rules! commit_properties {
    ($words:literal, doubt from $doubt:expr, atomic unless $beyond:expr; { $($own:tt)* }) => {
        consistory_protocol_api::properties! { $words {
            /// [`checker::ATOMICITY`](crate::atomic_commit::checker::ATOMICITY).
            ATOMICITY = ($crate::atomic_commit::spec::ATOMICITY), unless($beyond);
            /// [`checker::VALIDITY`](crate::atomic_commit::checker::VALIDITY).
            VALIDITY = ($crate::atomic_commit::spec::VALIDITY);
            /// [`checker::STABLE_DECISION`](crate::atomic_commit::checker::STABLE_DECISION).
            STABLE_DECISION = ($crate::atomic_commit::spec::STABLE_DECISION);
            /// [`checker::STRICTNESS`](crate::atomic_commit::checker::STRICTNESS).
            STRICTNESS = ($crate::atomic_commit::spec::STRICTNESS);
            /// [`checker::COMMITTED`](crate::atomic_commit::checker::COMMITTED).
            COMMITTED = ($crate::atomic_commit::spec::COMMITTED);
            /// [`checker::ABORTED`](crate::atomic_commit::checker::ABORTED).
            ABORTED = ($crate::atomic_commit::spec::ABORTED);
            /// [`checker::WAITS_FOR_IN_DOUBT`](crate::atomic_commit::checker::WAITS_FOR_IN_DOUBT).
            WAITS_FOR_IN_DOUBT = ($crate::atomic_commit::spec::waits_for_in_doubt($doubt));
            /// [`checker::ABORTED_DESPITE_YES`](crate::atomic_commit::checker::ABORTED_DESPITE_YES).
            ABORTED_DESPITE_YES = ($crate::atomic_commit::spec::ABORTED_DESPITE_YES);
            $($own)*
            /// No node that is up has an undecided transaction.
            TERMINATION = ($crate::atomic_commit::spec::TERMINATION);
        } }
    };
}
pub(crate) use commit_properties;

pub(crate) const TIMEOUT: ParameterKind = ParameterKind::Duration(MS, 60_000 * MS);

/// The range of the delay between consecutive messages of a round.
pub(crate) const STAGGER: ParameterKind = ParameterKind::Duration(0, 1_000 * MS);

/// Returns the live metric of the time that participants have been blocked.
pub(crate) const fn blocked<P: CommitProtocol>() -> LiveMetric<P> {
    ("blocked_ms", "transaction.says.blocked_ms", |world| Some(P::judge(world.monitor()).blocked(world.time())))
}

/// Returns the metrics specific to commit protocols.
pub(crate) const fn metrics<P: CommitProtocol>() -> [SampledMetric<P>; 3] {
    [
        ("message_delays", |world| per_commit(world, |costs| costs.delays.into())),
        ("commit_messages", |world| per_commit(world, |costs| costs.messages.into())),
        ("commit_forced_writes", |world| per_commit(world, |costs| costs.forced.into())),
    ]
}

fn per_commit<P: CommitProtocol>(world: &World<P>, sample: fn(&Costs) -> u64) -> Vec<u64> {
    P::judge(world.monitor()).ledger.committed().map(sample).collect()
}

/// Evaluates a scenario condition, or returns `None` if it is not recognised.
///
/// - `waiting rm1`, `working rm1`, `in-doubt rm1`, `in-doubt 2`, `quiet` and `value x 5` refer to the nodes that are
///   up. The value is the one that its participant has committed.
/// - `committed 1` and `aborted 1` count decided transactions.
/// - `cost messages 9`, `cost forced 7` and `cost delays 3` refer to the last transaction whose participants all know
///   the outcome.
pub(crate) fn condition<P: CommitProtocol>(world: &World<P>, words: &[&str]) -> Option<bool> {
    let checker = P::judge(world.monitor());
    let holds = match words {
        ["waiting", selector] => nodes_satisfy(world, selector, |node| P::site(node).store.waits().next().is_some())?,
        ["working", selector] => nodes_satisfy(world, selector, |node| P::site(node).has_work())?,
        ["in-doubt", selector] => nodes_satisfy(world, selector, |node| P::site(node).has_doubt())?,
        ["committed", count] => checker.count(TxnOutcome::Commit) >= count.parse::<u32>().ok()?,
        ["aborted", count] => checker.count(TxnOutcome::Abort) >= count.parse::<u32>().ok()?,
        ["value", key, value] => {
            let key = Key::parse(key)?;
            let value = value.parse::<i64>().ok()?;
            let holder = P::terms(world.config(), world.node_count()).placement.holder(key);
            world.node(holder).is_some_and(|node| P::site(node).store.committed_value(key) == Some(value))
        }
        ["cost", what, count] => {
            let costs = checker.ledger.last().map(|(_, costs)| costs).unwrap_or_default();
            let measured = match *what {
                "messages" => costs.messages,
                "forced" => costs.forced,
                "delays" => u32::from(costs.delays),
                _ => return None,
            };
            measured == count.parse::<u32>().ok()?
        }
        ["quiet"] => is_quiet(world),
        _ => return None,
    };
    Some(holds)
}

/// Returns whether the named node is up and satisfies `predicate`. If `selector` is a number, returns whether at least
/// that many nodes do.
pub(crate) fn nodes_satisfy<P: CommitProtocol>(
    world: &World<P>,
    selector: &str,
    predicate: impl Fn(&P::Node) -> bool,
) -> Option<bool> {
    if let Some(id) = names_of(world).parse(0, selector) {
        return Some(world.node(id).is_some_and(predicate));
    }
    let count: usize = selector.parse().ok()?;
    Some(alive(world).filter(|(_, node)| predicate(node)).count() >= count)
}

/// Returns whether no node that is up has an undecided transaction. A crashed node is ignored: it resumes its prepared
/// transactions when it restarts.
pub(crate) fn is_quiet<P: CommitProtocol>(world: &World<P>) -> bool {
    alive(world).all(|(_, node)| {
        let site = P::site(node);
        let coordinated = P::coordinated(node);
        let is_collecting = coordinated.iter().any(|(_, is_undecided)| *is_undecided);
        site.running.is_empty() && site.parts.is_empty() && !is_collecting
    })
}

/// Returns the directive with which a scenario forces a vote, as in `vote rm2 no`. Only a participant obeys it.
pub(crate) const fn directives<P: CommitProtocol>() -> Directives<P> {
    Directives {
        keywords: &["vote"],
        parse: |keyword, arguments, _| matches!((keyword, arguments), ("vote", ["no"])).then_some(Directive::VoteNo),
        text: |Directive::VoteNo| ("vote", "no".to_owned()),
        notes: |setup, notes| {
            let placement = P::terms(&setup.config, setup.nodes).placement;
            for (node, Directive::VoteNo) in setup.directives.iter().filter(|(node, _)| !placement.has(*node)) {
                notes.directive("vote", *node, SettingEffect::Ignored("transaction.setting.no_participant"));
            }
        },
    }
}
