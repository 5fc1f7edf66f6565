//! Finds the first anomaly that an [`Isolation`] forbids.
//!
//! A version order is the order in which the writes to each key took effect. The reads may leave that order open. Then
//! the possible orders are searched, and the history violates the model only if every order has a forbidden cycle.
//!
//! The models and the names of anomalies come from Elle, Jepsen's checker of transactions.

use super::cycles::{most_severe, weakest};
use super::graph::{Edge, Shape};
use super::infer::Dependencies;
use super::updates::first_read;
use super::verdict::{RealTimeScope, actions, relevant, shrink};
use super::version_order::Completion;
use crate::isolation::{Level, Order};
use crate::{
    Action, Anomaly, Budget, CallOutcome, Case, Evidence, ExtraCheck, History, Isolation, Model, Operation, Phenomenon,
    Reason, Step, TransactionId, Violation,
};

/// A proof with more transactions than this is reported without being minimised.
const TRANSACTIONS_TO_MINIMIZE_MAX: usize = 200;

/// The value of `Operation::ended` for an operation that has not ended.
const NOT_ENDED: u32 = u32::MAX;

/// An anomaly with its proof.
struct Finding {
    anomaly: Anomaly,
    /// The transactions that prove the anomaly.
    transactions: Vec<TransactionId>,
    /// The check that found the anomaly, or `None` if Elle would find the anomaly too.
    extra_check: Option<ExtraCheck>,
}

/// See [`Isolation::check`].
pub(crate) fn first_violation(
    case: Case<'_>,
    isolation: Isolation,
    budget: &Budget<'_>,
) -> Result<Option<Violation>, Reason> {
    let all = case.history.operations().iter().chain(case.history.aborted());
    let mut ended: Vec<&Operation> = all.filter(|operation| operation.ended != NOT_ENDED).collect();
    ended.sort_by_cached_key(|operation| operation.ended);
    // Looks for an anomaly in the history up to the moment at which the operation `ended[last]` ended.
    let find_until = |last: usize, search: Option<&Budget<'_>>| {
        // For the last operation to end, use the whole history. Cutting the history at that operation's end would drop
        // the unfinished operations that were invoked later.
        let is_whole_history = last + 1 == ended.len();
        let prefix = if is_whole_history { case.history } else { &case.history.until(ended[last].ended) };
        let finding = find(Case { history: prefix, ..case }, isolation, search)?;
        let id_in_whole_history = |id| case.history.id_of(prefix.transaction(id));
        Ok(finding.map(|finding| finding.renumbered(id_in_whole_history)))
    };
    let mut last = ended.len().checked_sub(1).ok_or(Reason::Empty)?;
    let Some(mut finding) = find_until(last, Some(budget))? else { return Ok(None) };
    // Searching version orders is expensive. If the whole history's anomaly was found without that search, then the
    // prefixes are checked without the search too.
    let needed_search = finding.extra_check == Some(ExtraCheck::VersionOrders);
    let search = needed_search.then_some(budget);
    // Narrow `earliest..=last` down to the shortest prefix with an anomaly. An anomaly is usually certain once its
    // transactions have ended, so the prefix that stops there is a good guess. Rounds alternate between guessing and
    // bisecting, so that bad guesses cannot make the loop slow.
    let mut earliest = 0;
    let mut should_bisect = false;
    while earliest < last {
        let ends = finding.transactions.iter().map(|id| case.history.transaction(*id).ended);
        let latest_end = ends.filter(|end| *end <= ended[last].ended).max().unwrap_or(0);
        let index_of_latest_end = ended.partition_point(|operation| operation.ended < latest_end);
        let guess = index_of_latest_end.clamp(earliest, last - 1);
        let probe = if should_bisect { earliest.midpoint(last) } else { guess };
        should_bisect = !should_bisect;
        match find_until(probe, search) {
            Ok(Some(earlier)) => {
                finding = earlier;
                last = probe;
            }
            Ok(None) | Err(_) => earliest = probe + 1,
        }
    }
    let Finding { anomaly, transactions, extra_check } = finding;
    let name = isolation.name_of(&anomaly);
    Ok(Some(Violation { name, anomaly, transactions, last: case.history.id_of(ended[last]), extra_check }))
}

/// Returns any anomaly that a model forbids in a whole history, with the transactions that prove it.
pub(crate) fn any_violation(
    case: Case<'_>,
    isolation: Isolation,
    budget: &Budget<'_>,
) -> Result<Option<(Anomaly, Vec<TransactionId>)>, Reason> {
    if let Some(finding) = find(case, isolation, Some(budget))? {
        return Ok(Some((finding.anomaly, finding.transactions)));
    }
    // Two reads may contradict each other about the order of writes. Every level except `ReadUncommitted` forbids that.
    // `ReadUncommitted` forbids cycles of writes, but these cannot be ruled out while the order of writes is unknown.
    let has_contradictory_reads = |dependencies: Dependencies<'_>| {
        dependencies.found.anomalies.iter().any(|anomaly| anomaly.phenomenon == Phenomenon::IncompatibleOrder)
    };
    if isolation.level == Level::ReadUncommitted
        && Dependencies::new(case.history, case.initial).is_some_and(has_contradictory_reads)
    {
        return Err(Reason::Ambiguous);
    }
    Ok(None)
}

/// Finds any forbidden anomaly. `search` is the budget for trying version orders; with `None`, none are tried.
fn find(case: Case<'_>, isolation: Isolation, search: Option<&Budget<'_>>) -> Result<Option<Finding>, Reason> {
    let Isolation { level, order, .. } = isolation;
    let dependencies = Dependencies::new(case.history, case.initial).ok_or(Reason::Ambiguous)?.with_elle_edges(order);
    let forbids = |phenomenon| level.forbids(phenomenon);
    // Anomalies that need no cycle, such as aborted reads, are already known and take precedence.
    let forbidden = dependencies.found.anomalies.iter().filter(|anomaly| forbids(anomaly.phenomenon));
    let without_cycle = forbidden.min_by_key(|anomaly| anomaly.phenomenon).cloned();
    // Session order is also stored as real-time edges, between the transactions of one process.
    let has_real_time = order != Order::None;
    if let Some(anomaly) = without_cycle.or_else(|| most_severe(&dependencies.found, &forbids, has_real_time)) {
        let extra_check = extra_check(case.history, level, &anomaly);
        return Ok(Some(Finding::new(anomaly, extra_check)));
    }
    if level == Level::CursorStability
        && let Some(anomaly) = dependencies.lost_update()
    {
        return Ok(Some(Finding::new(anomaly, None)));
    }
    if matches!(level, Level::MonotonicAtomicView | Level::ReadAtomic) {
        if !dependencies.is_traceable {
            return Err(Reason::Ambiguous);
        }
        let extra_check = Some(ExtraCheck::FracturedReads);
        if let Some(anomaly) = dependencies.fractured_read(level, case.initial) {
            return Ok(Some(Finding::new(anomaly, extra_check)));
        }
        let found = dependencies.fractured_in_every_order(level);
        return Ok(found.map(|(anomaly, transactions)| Finding { anomaly, transactions, extra_check }));
    }
    let Some(budget) = search else { return Ok(None) };
    let finding = dependencies.cycle_in_every_order(isolation, budget)?;
    Ok(finding.map(|finding| minimized(case, isolation, &finding, budget).unwrap_or(finding)))
}

/// Shrinks a proof that every version order has a cycle, so that the proof has as few transactions as possible.
fn minimized(case: Case<'_>, isolation: Isolation, finding: &Finding, budget: &Budget<'_>) -> Option<Finding> {
    let members: Vec<usize> = finding.transactions.iter().filter_map(|id| id.committed()).collect();
    if members.len() > TRANSACTIONS_TO_MINIMIZE_MAX {
        return None;
    }
    // `with_sums` would add every transaction that has incremented a counter. This proof concerns only lists and
    // registers, so those transactions are not needed.
    let with_sums = false;
    let members_and_their_writers = relevant(case.history.operations(), &members, with_sums);
    // Repeats the search. Only the transactions in `strict` must behave as recorded. All other transactions may take
    // effect at any time, or never.
    let proof_among = |strict: &[usize]| {
        let dependencies = Dependencies::relaxed(case.history, case.initial, &members_and_their_writers, strict)?;
        dependencies.with_elle_edges(isolation.order).cycle_in_every_order(isolation, budget).ok()?
    };
    let needed = shrink(members, budget, |strict| proof_among(strict).is_some());
    proof_among(&needed)
}

/// Returns `None` if Elle would find this anomaly too. Otherwise returns the check that Elle is missing.
fn extra_check(history: &History, level: Level, anomaly: &Anomaly) -> Option<ExtraCheck> {
    let all = history.operations().iter().chain(history.aborted());
    let has_lists = all.flat_map(actions).any(|action| matches!(action, Action::Append(..)));
    let is_ignored_by_elle = |step: &Step| {
        let target = history.transaction(step.to);
        let evidence = &step.tie;
        // Elle ignores a transaction whose outcome is unknown. Elle also ignores a read if the same transaction has
        // accessed the key before.
        target.outcome == CallOutcome::Unknown
            || matches!(evidence, Evidence::Read { key, value } if first_read(target, key) != Some(value))
    };
    match (anomaly.phenomenon, anomaly.steps.as_slice()) {
        // These two anomalies lie within the accesses of a single transaction.
        (Phenomenon::Internal, _) if level == Level::RepeatableRead => Some(ExtraCheck::OwnAccesses),
        (_, [Step { tie: Evidence::Reordered { .. }, .. }]) => Some(ExtraCheck::OwnAccesses),
        // The remaining gaps in Elle's checks concern only registers.
        _ if has_lists => None,
        (Phenomenon::GarbageRead | Phenomenon::FutureRead, _) => Some(ExtraCheck::UnwrittenValues),
        (_, cycle) if cycle.len() >= 2 && cycle.iter().any(is_ignored_by_elle) => Some(ExtraCheck::AllReads),
        _ => None,
    }
}

impl Dependencies<'_> {
    /// Makes the edges match Elle's. `order` says whether the model requires session order or real-time order.
    fn with_elle_edges(mut self, order: Order) -> Self {
        self.order_writes_after_reads();
        if order == Order::Session {
            self.limit_real_time_to_sessions();
        }
        self
    }

    /// Checks whether every version order has a forbidden cycle, and if so returns the least severe of these cycles.
    /// Returns `None` if some version order has no forbidden cycle.
    fn cycle_in_every_order(&self, isolation: Isolation, budget: &Budget<'_>) -> Result<Option<Finding>, Reason> {
        if !self.is_traceable {
            return Err(Reason::Ambiguous);
        }
        // Consistent view has no search of its own, so borrow the search of the stronger snapshot isolation. That
        // search may find a cycle which consistent view allows. The result is then undecided.
        let is_borrowed = isolation.level == Level::ConsistentView && !self.found.open.is_empty();
        let model = if is_borrowed { Model::SnapshotIsolation } else { isolation.level.implied_model() };

        // The levels below snapshot isolation need no search of version orders.
        if !model.is_at_least(Model::SnapshotIsolation) {
            return Ok(None);
        }

        // Under snapshot isolation, a transaction reads at its start and writes at its end. Under the stronger models,
        // a transaction takes effect at a single instant.
        let shape = if model == Model::SnapshotIsolation { Shape::Snapshots } else { Shape::Instants };
        let mut budget = *budget;
        // Try to extend the known part of the version order to a complete order.
        let completion = match isolation.order {
            Order::None => self.complete_for_model(model, &mut budget),
            Order::Session | Order::RealTime => self.complete_for_shape(shape, RealTimeScope::All, &mut budget),
        };
        let finding = match completion {
            Completion::Order(_) => return Ok(None),
            Completion::GaveUp => return Err(Reason::Budget),
            Completion::Impossible(cycles) => self.finding_from_cycles(&cycles)?,
        };
        let is_allowed = is_borrowed && !isolation.level.forbids(finding.anomaly.phenomenon);
        if is_allowed { Err(Reason::Ambiguous) } else { Ok(Some(finding)) }
    }

    /// Builds the finding for `cycles`, which together rule out every version order. The finding has the least severe
    /// cycle as its anomaly, and lists the transactions of all the cycles in ascending order.
    fn finding_from_cycles(&self, cycles: &[Vec<Edge<'_>>]) -> Result<Finding, Reason> {
        let anomaly = weakest(&self.found, cycles).ok_or(Reason::Ambiguous)?;
        let mut finding = Finding::new(anomaly, Some(ExtraCheck::VersionOrders));
        finding.transactions.extend(self.members(cycles).into_iter().map(TransactionId::Committed));
        finding.transactions.sort_unstable();
        finding.transactions.dedup();
        Ok(finding)
    }
}

impl Finding {
    fn new(anomaly: Anomaly, extra_check: Option<ExtraCheck>) -> Self {
        Self { transactions: anomaly.transactions(), anomaly, extra_check }
    }

    /// Replaces the id of every transaction that the finding mentions.
    fn renumbered(mut self, new_id: impl Fn(TransactionId) -> TransactionId) -> Self {
        for step in &mut self.anomaly.steps {
            step.from = new_id(step.from);
            step.to = new_id(step.to);
            if let Evidence::Overwrote { told_by: reader, .. } = &mut step.tie {
                *reader = reader.map(&new_id);
            }
        }
        Self { transactions: self.transactions.into_iter().map(new_id).collect(), ..self }
    }
}
