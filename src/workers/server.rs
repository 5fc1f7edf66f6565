//! The code that runs inside a worker for experiments.

use super::connection::{listen, respond};
use super::{Request, Response, deadline};
use crate::store::loader::Loader;
use consistory_lab::experiments::{Experiment, Work};
use std::cell::Cell;
use wasm_bindgen_futures::spawn_local;

/// The interval between the replies to a long batch, in milliseconds.
const REPLY_MS: f64 = 100.0;

thread_local! {
    /// The experiment of the previous request.
    static PREVIOUS: Cell<Option<(Work, Box<dyn Experiment>)>> = const { Cell::new(None) };
}

/// Serves the page's requests, which come one at a time, until it terminates the worker.
pub(crate) fn serve(loader: Loader) {
    listen(move |request| {
        spawn_local(async move {
            if execute(loader, request).await.is_none() {
                respond(&Response::Unable);
            }
        });
    });
    respond(&Response::Ready);
}

async fn execute(loader: Loader, (work, mut batch): Request) -> Option<()> {
    let mut experiment = match PREVIOUS.take() {
        Some((previous, experiment)) if previous == work => experiment,
        _ => loader.with_protocols(|| work.plan()).await.ok()?,
    };
    let mut is_finished = false;
    while !is_finished {
        let reply = batch.execute(experiment.as_mut(), &deadline(REPLY_MS)).ok()?;
        is_finished = reply.is_last;
        respond(&Response::Progress(reply));
    }
    PREVIOUS.set(Some((work, experiment)));
    Some(())
}
