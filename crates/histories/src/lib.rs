//! Parses recorded client histories in the formats of Jepsen, Knossos, Elle, Maelstrom and Porcupine, and in JSON.
//!
//! [`read`] turns the bytes of a file into a [`ParsedHistory`] or a [`ParseError`]; [`Reader`] does the same
//! incrementally. This crate uses no clock and no file system, so it runs in the browser as well as in the CLI.
//!
//! # Example
//!
//! Parse a Jepsen history and check it:
//!
//! ```
//! use consistory_checks::{Budget, Case, Model, Object, check_model};
//! use consistory_histories::{ReadOptions, Workload, read};
//!
//! let edn = "{:process 0, :type :invoke, :f :write, :value 1}
//!            {:process 1, :type :invoke, :f :read, :value nil}
//!            {:process 1, :type :ok, :f :read, :value 1}
//!            {:process 0, :type :ok, :f :write, :value 1}";
//!
//! // The format and the object type are detected from the content.
//! let parsed = read(edn.as_bytes(), &ReadOptions::new("history.edn"))?;
//! assert_eq!(parsed.subject, Workload::Of(Object::Register));
//!
//! let case = Case { history: &parsed.history, object: parsed.subject.object(), initial: &parsed.initial };
//! let verdict = check_model(case, Model::Linearizable, &mut Budget::default());
//! assert_eq!(verdict.is_valid(), Some(true));
//! # Ok::<(), consistory_histories::ParseError>(())
//! ```

#![forbid(unsafe_code)]

mod bank;
mod call;
#[doc(hidden)]
mod compat;
mod cursor;
mod document;
mod form;
mod format;
mod history;
mod keys;
mod mistake;
mod nemesis;
mod nil;
mod operation;
mod passed;
mod reader;
mod record;
mod sentence;
mod subject;
mod table;
mod text;
mod txn;

pub use bank::{BankInvariants, BankViolation};
#[doc(hidden)]
pub use compat::*;
pub use format::Format;
pub use mistake::{ParseError, Position};
pub use reader::Reader;
pub use sentence::{Message, WORDS};
pub use subject::Workload;
pub use text::{BYTES_MAX, check_size};

use consistory_checks::{History, Value};
use std::borrow::Cow;
use std::collections::BTreeMap;

/// The default limit on the number of operations in a file.
pub const OPERATIONS_MAX: usize = 1_000_000;

/// Options for reading a history file.
#[derive(Clone, Copy, Debug)]
pub struct ReadOptions<'a> {
    /// The file name. Its extension decides the format if the content does not.
    pub name: &'a str,
    /// The format, or `None` to detect it.
    pub format: Option<Format>,
    /// The workload, or `None` to infer it from the operations.
    pub subject: Option<Workload>,
    /// The initial state of each object, or `None` for the object type's default.
    pub initial: Option<&'a Value>,
    /// The maximum number of operations.
    pub most: usize,
    /// The maximum file size in bytes, both compressed and decompressed.
    pub most_bytes: u64,
}

impl<'a> ReadOptions<'a> {
    /// Returns options that detect everything from the file and use the default limits.
    pub fn new(name: &'a str) -> Self {
        Self { name, format: None, subject: None, initial: None, most: OPERATIONS_MAX, most_bytes: BYTES_MAX }
    }
}

/// The contents of a history file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParsedHistory {
    /// The workload.
    pub subject: Workload,
    /// The client history.
    pub history: History,
    /// The initial state of each object.
    pub initial: Value,
    /// The names of the processes that the file does not number, by their number in the history.
    pub processes: BTreeMap<u64, String>,
    /// The records that were skipped, grouped by reason.
    pub passed_over: Vec<SkippedRecords>,
    /// Notes for the user on how the file was interpreted.
    pub notes: Vec<Message>,
    /// The faults that Jepsen's nemesis injected.
    pub faults: Vec<Fault>,
    /// Whether the file has timestamps, which are then in nanoseconds. Otherwise times are record indices.
    pub is_timed: bool,
}

impl ParsedHistory {
    /// Returns the name that the file uses for a process.
    pub fn process_name(&self, number: u64) -> String {
        self.processes.get(&number).cloned().unwrap_or_else(|| number.to_string())
    }
}

/// Records that were left out of the history for one reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SkippedRecords {
    /// The number of records.
    pub count: usize,
    /// The position of the first one.
    pub first: Position,
    /// The reason, as a clause.
    pub reason: Message,
}

/// An interval during which a fault was active.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// The name of the fault, taken from the file.
    pub what: String,
    /// The start time, in the history's unit.
    pub from: u64,
    /// The end time, or `None` if the fault never ended.
    pub until: Option<u64>,
}

/// Parses a whole history file.
pub fn read(bytes: &[u8], options: &ReadOptions<'_>) -> Result<ParsedHistory, ParseError> {
    let mut reader = Reader::new(Cow::Borrowed(bytes), options)?;
    while reader.read_records(usize::MAX)? {}
    reader.finish(options)
}

/// Parses a value entered by the user: JSON, EDN, or otherwise a plain string. A map becomes a list of pairs.
pub fn parse_value(text: &str) -> Result<Value, Message> {
    form::parse_user_value(text)
}
