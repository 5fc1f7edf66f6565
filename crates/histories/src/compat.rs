//! Names from earlier releases, kept so that dependent code still compiles.

use crate::{BankInvariants, BankViolation, ParseError, ParsedHistory, ReadOptions, Reader, Workload};
use consistory_checks::{History, Value};

pub use crate::{
    BankInvariants as Terms, BankViolation as Breach, Message as Sentence, ParseError as Mistake,
    ParsedHistory as Recorded, Position as Place, ReadOptions as Reading, SkippedRecords as PassedOver,
    Workload as Subject, check_size as refuse_too_large, parse_value as typed_value,
};

#[doc(hidden)]
impl BankInvariants {
    pub fn beginning_with(balances: &Value) -> Self {
        Self::from_balances(balances)
    }

    pub fn breach(&self, history: &History) -> Option<BankViolation> {
        self.find_violation(history)
    }
}

#[doc(hidden)]
impl ParsedHistory {
    pub fn process(&self, number: u64) -> String {
        self.process_name(number)
    }
}

#[doc(hidden)]
impl<'a> ReadOptions<'a> {
    pub fn of(name: &'a str) -> Self {
        Self::new(name)
    }
}

#[doc(hidden)]
impl Reader<'_> {
    pub fn go_on(&mut self, records: usize) -> Result<bool, ParseError> {
        self.read_records(records)
    }
}

#[doc(hidden)]
impl Workload {
    pub fn of_id(id: &str) -> Option<Self> {
        Self::from_id(id)
    }
}
