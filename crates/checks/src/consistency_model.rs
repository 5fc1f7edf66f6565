//! [`ConsistencyModel`]: the extensible form of [`Model`].

use crate::dependencies::sessions;
use crate::{Anomaly, Budget, Case, Model, Object, Unexplained, Verdict};

/// Any consistency model that can be checked.
///
/// Programs match on [`Model`], so it gains no variant; further models are variants of this type. Code that takes a
/// model's name from the user goes through it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum ConsistencyModel {
    /// One of the models in the hierarchy of [`Model::implies`].
    Basic(Model),
    /// Serializability in an order that keeps each process's transactions in theirs.
    StrongSessionSerializable,
    /// Snapshot isolation in which each snapshot has the earlier transactions of its process.
    StrongSessionSnapshotIsolation,
}

impl From<Model> for ConsistencyModel {
    fn from(model: Model) -> Self {
        Self::Basic(model)
    }
}

impl ConsistencyModel {
    /// Returns every model.
    pub fn all() -> impl Iterator<Item = Self> {
        Model::ALL
            .into_iter()
            .chain(Model::TRANSACTIONAL)
            .map(Self::Basic)
            .chain([Self::StrongSessionSerializable, Self::StrongSessionSnapshotIsolation])
    }

    /// Returns the models that apply to an object type.
    pub fn for_object(object: Object) -> impl Iterator<Item = Self> {
        Self::all().filter(move |model| Model::for_object(object).contains(&model.basic()))
    }

    /// Returns the model with this id.
    pub fn from_id(id: &str) -> Option<Self> {
        Self::all().find(|model| model.id() == id)
    }

    /// Returns the id used on the command line.
    pub fn id(self) -> &'static str {
        match self {
            Self::Basic(model) => model.id(),
            Self::StrongSessionSerializable => "strong-session-serializable",
            Self::StrongSessionSnapshotIsolation => "strong-session-snapshot-isolation",
        }
    }

    /// Returns the strongest [`Model`] that this one implies.
    pub fn basic(self) -> Model {
        match self {
            Self::Basic(model) => model,
            Self::StrongSessionSerializable => Model::Serializable,
            Self::StrongSessionSnapshotIsolation => Model::SnapshotIsolation,
        }
    }

    /// Checks a history, like [`check_model`](crate::check_model).
    pub fn check(self, case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
        self.reduced(case, |case, model| crate::check_model(case, model, budget))
    }

    /// Checks a history without explaining a violation, like [`decide_model`](crate::decide_model).
    pub fn decide(self, case: Case<'_>, budget: &mut Budget<'_>) -> Verdict {
        self.reduced(case, |case, model| crate::decide_model(case, model, budget))
    }

    /// Names the anomalies behind a verdict, like [`anomalies_within`](crate::anomalies_within).
    pub fn anomalies(self, case: Case<'_>, verdict: &Verdict, budget: &Budget<'_>) -> Vec<Anomaly> {
        self.reduced(case, |case, model| crate::anomalies_within(case, model, verdict, budget))
            .into_iter()
            .map(sessions::explain)
            .collect()
    }

    /// Finds the first result that cannot be explained, like [`first_unexplained`](crate::first_unexplained).
    pub fn first_unexplained(self, case: Case<'_>, verdict: &Verdict, budget: &mut Budget<'_>) -> Option<Unexplained> {
        self.reduced(case, |case, model| crate::first_unexplained(case, model, verdict, budget))
    }

    /// Calls `check` with a history and a basic model that have the same verdict.
    fn reduced<T>(self, case: Case<'_>, check: impl FnOnce(Case<'_>, Model) -> T) -> T {
        match self {
            Self::Basic(model) => check(case, model),
            Self::StrongSessionSerializable | Self::StrongSessionSnapshotIsolation => {
                check(Case { history: &sessions::with_session_order(case.history), ..case }, self.basic())
            }
        }
    }
}
