//! Names from earlier releases, kept so that dependent code still compiles.

use crate::{Anomaly, Budget, Call, Model, Object, Operation, RecordError, Recorder, TransactionId, Value};

pub use crate::{
    Evidence as Tie, RecordError as Misfit, TransactionId as Party, check_all_models as judge_all,
    check_model as judge, check_next_model as judge_next,
};

#[doc(hidden)]
impl Anomaly {
    pub fn parties(&self) -> Vec<TransactionId> {
        self.transactions()
    }
}

#[doc(hidden)]
impl<'c> Budget<'c> {
    pub fn of(steps: u64) -> Self {
        Self::new(steps)
    }

    #[must_use]
    pub fn while_time(self, has_time: &'c dyn Fn() -> bool) -> Self {
        self.with_time_limit(has_time)
    }
}

#[doc(hidden)]
impl Model {
    pub const OF_TRANSACTIONS: [Self; 5] = Self::TRANSACTIONAL;

    pub fn of(object: Object) -> &'static [Self] {
        Self::for_object(object)
    }

    pub fn of_id(id: &str) -> Option<Self> {
        Self::from_id(id)
    }
}

#[doc(hidden)]
impl Object {
    pub fn of_id(id: &str) -> Option<Self> {
        Self::from_id(id)
    }

    pub fn knows(self, call: &Call) -> bool {
        self.supports(call)
    }

    pub fn absorb(self, state: &Value, call: &Call, returned: Option<&Value>) -> Value {
        self.apply_remote(state, call, returned)
    }
}

#[doc(hidden)]
impl Operation {
    pub fn only_observes(&self) -> bool {
        self.is_read_only()
    }

    pub fn tells_nothing(&self) -> bool {
        self.is_unknown_read()
    }
}

#[doc(hidden)]
impl Recorder {
    pub fn lose(&mut self, process: u64, at: u64) -> Result<(), RecordError> {
        self.mark_unknown(process, at)
    }
}
