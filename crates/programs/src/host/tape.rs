//! What processes have written, and when.

use consistory_kernel::{ProcessId, Time};
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Something that a process has done.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Output {
    /// It wrote a line to standard output.
    Stdout(String),
    /// It wrote a line to standard error.
    Stderr(String),
    /// It ended, or had to be ended, for this reason.
    Exit(String),
}

/// What the owner of the processes must do with a node.
#[derive(Clone, Debug)]
pub enum Instruction {
    /// Start its process.
    Start,
    /// Write a line to its standard input.
    Write(Rc<str>),
    /// Kill its process, and ignore any further output.
    Kill,
}

pub(crate) type Instructions = Rc<RefCell<Vec<(ProcessId, Instruction)>>>;

/// Each node's output, in order of time.
pub(crate) type Tape = BTreeMap<ProcessId, Vec<(Time, Output)>>;
