//! Executes an experiment in web workers, or in slices on the main thread where there are none.

pub(crate) mod connection;
mod job;
mod server;
mod thread;

pub(crate) use job::{Job, Status};
pub(crate) use server::serve;
pub(crate) use thread::prepare;

use consistory_lab::experiments::{Batch, Reply, Work};
use serde::{Deserialize, Serialize};

/// A message to a worker.
type Request = (Work, Batch);

/// A message from a worker.
#[derive(Serialize, Deserialize)]
enum Response {
    /// It accepts requests.
    Ready,
    Progress(Reply),
    /// It lacks some code, or a run is invalid. The main thread takes over, and reports the error if it has one too.
    Unable,
    /// It has stopped with an exception. The page infers this.
    Crashed,
}

/// Returns a function that tells whether this many milliseconds have passed.
pub(crate) fn deadline(milliseconds: f64) -> impl Fn() -> bool {
    let start = js_sys::Date::now();
    // The system's clock may be set back.
    move || (js_sys::Date::now() - start).abs() >= milliseconds
}
