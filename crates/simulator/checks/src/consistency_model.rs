//! [`ConsistencyModel`]: a [`Model`], or a model that is checked by way of one.

use crate::check::inapplicable;
use crate::dependencies::{any_violation, sessions};
use crate::isolation::Order;
use crate::{Anomaly, Budget, Case, Isolation, Model, Object, TransactionId, Unexplained, Verdict};

/// Any consistency model that can be checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ConsistencyModel {
    /// One of the models in the hierarchy of [`Model::implies`].
    Basic(Model),
    /// Serializability in an order that keeps each process's transactions in theirs.
    StrongSessionSerializable,
    /// Snapshot isolation in which each snapshot has the earlier transactions of its process.
    StrongSessionSnapshotIsolation,
    /// One of Elle's other models. [`Self::from`] gives the variant for any [`Isolation`].
    Further(Isolation),
}

impl From<Isolation> for ConsistencyModel {
    fn from(isolation: Isolation) -> Self {
        Self::searchable().find(|model| model.id() == isolation.id()).unwrap_or(Self::Further(isolation))
    }
}

impl From<Model> for ConsistencyModel {
    fn from(model: Model) -> Self {
        Self::Basic(model)
    }
}

impl ConsistencyModel {
    /// Returns every model.
    pub fn all() -> impl Iterator<Item = Self> {
        let further = Isolation::ALL.iter().copied().map(Self::from).filter(|model| matches!(model, Self::Further(_)));
        Self::searchable().chain(further)
    }

    /// Returns the models that have a search of their own.
    fn searchable() -> impl Iterator<Item = Self> {
        let basic = Model::ALL.into_iter().chain(Model::TRANSACTIONAL).map(Self::Basic);
        basic.chain([Self::StrongSessionSerializable, Self::StrongSessionSnapshotIsolation])
    }

    /// Returns the models that apply to an object type.
    pub fn for_object(object: Object) -> impl Iterator<Item = Self> {
        Self::all().filter(move |model| Model::for_object(object).contains(&model.basic()))
    }

    /// Returns the model with this id, or with another of its names in Elle.
    pub fn from_id(id: &str) -> Option<Self> {
        Isolation::from_name(id).map(Self::from).or_else(|| Self::searchable().find(|model| model.id() == id))
    }

    /// Returns the model as a set of forbidden anomalies, or `None` if it is not a model of transactions.
    pub fn isolation(self) -> Option<Isolation> {
        Isolation::from_name(self.id())
    }

    /// Returns Elle's name for one of this model's [anomalies](Self::anomalies). The name ends in `-process` if the
    /// anomaly depends on the order of a session.
    pub fn name_of(self, anomaly: &Anomaly) -> &'static str {
        self.isolation().map_or_else(|| anomaly.name(), |isolation| isolation.name_of(anomaly))
    }

    /// Returns the id used on the command line.
    pub fn id(self) -> &'static str {
        match self {
            Self::Basic(model) => model.id(),
            Self::StrongSessionSerializable => "strong-session-serializable",
            Self::StrongSessionSnapshotIsolation => "strong-session-snapshot-isolation",
            Self::Further(isolation) => isolation.id(),
        }
    }

    /// Returns the strongest [`Model`] that this one implies.
    pub fn basic(self) -> Model {
        match self {
            Self::Basic(model) => model,
            Self::StrongSessionSerializable => Model::Serializable,
            Self::StrongSessionSnapshotIsolation => Model::SnapshotIsolation,
            Self::Further(isolation) => isolation.level.implied_model(),
        }
    }

    /// Checks a history, like [`check_model`](crate::check_model).
    pub fn check(self, case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
        self.verdict(case, budget, crate::check_model)
    }

    /// Checks a history without explaining a violation, like [`decide_model`](crate::decide_model).
    pub fn decide(self, case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
        self.verdict(case, budget, crate::decide_model)
    }

    /// Names the anomalies behind a verdict, like [`anomalies_within`](crate::anomalies_within).
    pub fn anomalies(self, case: Case<'_>, verdict: &Verdict, budget: &Budget<'_>) -> Vec<Anomaly> {
        if let Self::Further(isolation) = self
            && let Ok(found) = any_violation(case, isolation, budget)
        {
            return found.map(|(anomaly, _)| anomaly).into_iter().collect();
        }
        let found = self.reduced(case, |case, model| crate::anomalies_within(case, model, verdict, budget));
        found.into_iter().map(sessions::explain).collect()
    }

    /// Finds the first result that cannot be explained, like [`first_unexplained`](crate::first_unexplained). For a
    /// [further](Self::Further) model, [`Isolation::check`] finds it instead.
    pub fn first_unexplained(self, case: Case<'_>, verdict: &Verdict, budget: &mut Budget<'_>) -> Option<Unexplained> {
        if matches!(self, Self::Further(_)) {
            return None;
        }
        self.reduced(case, |case, model| crate::first_unexplained(case, model, verdict, budget))
    }

    fn verdict(self, case: Case<'_>, budget: &mut Budget<'_>, check: Checker) -> Verdict {
        match self {
            Self::Further(isolation) => further_verdict(isolation, case, budget, check),
            _ => self.reduced(case, |case, model| check(case, model, budget)),
        }
    }

    /// Calls `check` with a history and a basic model that together have the same verdict as this model. The exception
    /// is a [further](Self::Further) model, which may be stronger than its basic model.
    fn reduced<T>(self, case: Case<'_>, check: impl FnOnce(Case<'_>, Model) -> T) -> T {
        match self {
            Self::Basic(_) | Self::Further(_) => check(case, self.basic()),
            Self::StrongSessionSerializable | Self::StrongSessionSnapshotIsolation => {
                check(Case { history: &sessions::with_session_order(case.history), ..case }, self.basic())
            }
        }
    }
}

/// Checks a basic model, with or without explaining a violation.
type Checker = fn(Case<'_>, Model, &mut Budget<'_>) -> Verdict;

/// Decides one of Elle's further models from the dependencies between the transactions. If those are inconclusive, the
/// history is invalid if it violates a weaker model, and valid if it satisfies a stronger one.
fn further_verdict(isolation: Isolation, case: Case<'_>, budget: &mut Budget<'_>, check: Checker) -> Verdict {
    let weaker = isolation.level.implied_model();
    if let Some(reason) = inapplicable(case, weaker) {
        return Verdict::Undecided { reason };
    }
    let reason = match any_violation(case, isolation, budget) {
        Ok(None) => return Verdict::Valid { witness: Vec::new() },
        Ok(Some((_, transactions))) => {
            let mut conflict: Vec<usize> = transactions.into_iter().filter_map(TransactionId::committed).collect();
            conflict.sort_unstable();
            return Verdict::Invalid { conflict };
        }
        Err(reason) => reason,
    };
    if let violated @ Verdict::Invalid { .. } = check(case, weaker, budget) {
        return violated;
    }
    let stronger = match isolation.order {
        Order::None if weaker == Model::Serializable => weaker.into(),
        Order::None => Model::SnapshotIsolation.into(),
        Order::Session => ConsistencyModel::StrongSessionSnapshotIsolation,
        Order::RealTime => Model::StrictSerializable.into(),
    };
    match ConsistencyModel::decide(stronger, case, budget) {
        Verdict::Valid { .. } => Verdict::Valid { witness: Vec::new() },
        Verdict::Invalid { .. } | Verdict::Undecided { .. } => Verdict::Undecided { reason },
    }
}
