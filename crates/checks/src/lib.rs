//! Checks client histories against consistency models and transaction isolation levels.
//!
//! A [`History`] records the operations that clients invoked and their results. [`check_model`] decides whether it
//! satisfies a [`Model`]. The [`Verdict`] carries a witness order, or a minimal set of conflicting operations. This
//! crate does not depend on any protocol.
//!
//! # Example
//!
//! A read that misses a completed write is sequentially consistent, but not linearizable:
//!
//! ```
//! use consistory_checks::{Budget, Call, Case, Model, Object, Recorder, Value, Verdict, check_model};
//!
//! let (writer, reader, key) = (1, 2, Value::text("x"));
//! let mut recorder = Recorder::default();
//! recorder.invoke(writer, key.clone(), Call::Write(Value::Number(42)), 0)?;
//! recorder.succeed(writer, Value::Nil, 10)?;
//! recorder.invoke(reader, key, Call::Read, 20)?;
//! recorder.succeed(reader, Value::Nil, 30)?;
//!
//! let history = recorder.history();
//! let case = Case { history: &history, object: Object::KeyValue, initial: &Value::Nil };
//! let check = |model| check_model(case, model, &mut Budget::default());
//!
//! assert_eq!(check(Model::Linearizable), Verdict::Invalid { conflict: vec![0, 1] });
//! assert_eq!(check(Model::Sequential).is_valid(), Some(true));
//! # Ok::<(), consistory_checks::RecordError>(())
//! ```

#![forbid(unsafe_code)]

mod anomaly;
mod bits;
mod budget;
mod causal;
#[doc(hidden)]
mod compat;
mod conflict;
mod convergence;
mod demands;
mod dependencies;
mod footprint;
mod history;
mod judge;
mod model;
mod object;
mod precedence;
mod relations;
mod saturate;
mod search;
mod sessions;
mod sift;
mod task;
mod total;
mod transaction;
mod value;

pub use anomaly::{Anomaly, Evidence, Phenomenon, Step, TransactionId};
pub use budget::Budget;
#[doc(hidden)]
pub use compat::*;
pub use dependencies::anomalies;
pub use history::{Call, History, Operation, Outcome, RecordError, Recorder};
pub use judge::{Case, check_all_models, check_model, check_next_model};
pub use model::{Model, Reason, Verdict, Witness};
pub use object::Object;
pub use transaction::Action;
pub use value::Value;
