//! Lets a long simulation be interrupted and continued, so that a page stays responsive.
//!
//! Such a simulation is an `async` function that waits for nothing but [`checkpoint`], so it needs no executor.
//! A *slice* is the work between two checkpoints.

use consistory_kernel::{AnyWorld, Moment, StepId, Time};
use consistory_protocol_api::Recording;
use std::future::poll_fn;
use std::pin::{Pin, pin};
use std::task::{Context, Poll, Waker};

/// The number of events in a slice. An event of a program or of a large SQL statement can take a millisecond.
const SLICE_EVENTS: u32 = 16;

/// Executes the next slice of a simulation. Returns the result after the last one.
pub fn next_slice<T>(simulation: Pin<&mut (impl Future<Output = T> + ?Sized)>) -> Option<T> {
    match simulation.poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(result) => Some(result),
        Poll::Pending => None,
    }
}

/// Executes all slices of a simulation.
pub fn complete<T>(simulation: impl Future<Output = T>) -> T {
    let mut simulation = pin!(simulation);
    loop {
        if let Some(result) = next_slice(simulation.as_mut()) {
            return result;
        }
    }
}

/// Ends the current slice.
pub async fn checkpoint() {
    let mut has_paused = false;
    let pause_once = |context: &mut Context<'_>| {
        // `next_slice` ignores the waker, but an ordinary executor would not poll again without this call.
        context.waker().wake_by_ref();
        if has_paused {
            return Poll::Ready(());
        }
        has_paused = true;
        Poll::Pending
    };
    poll_fn(pause_once).await;
}

/// Ends the current slice if it is full. Call this after each event when executing events one by one.
pub(crate) async fn after_event(world: &AnyWorld) {
    after_item(world.steps().0 as usize).await;
}

/// Does the same for other work, given the number of the item that is done, such as a line of a file.
pub async fn after_item(number: usize) {
    if number.is_multiple_of(SLICE_EVENTS as usize) {
        checkpoint().await;
    }
}

/// Moves the cursor forward to a time.
pub async fn advance(timeline: &mut Recording, to: Time) {
    while !timeline.advance_bounded(to, SLICE_EVENTS) {
        checkpoint().await;
    }
    checkpoint().await;
}

/// Moves the cursor to a moment.
pub(crate) async fn seek(timeline: &mut Recording, moment: Moment) {
    if moment.time > timeline.tip().time() + 1 {
        // The moment has not been simulated yet. First go to the tip, which is the end of the simulated part.
        // `seek_step` goes there for any step that has not happened, such as `StepId::NONE`.
        timeline.seek_step(StepId::NONE);
        // Simulate in slices until one microsecond before the moment, so that the final seek has little left to do.
        advance(timeline, moment.time - 1).await;
    }
    timeline.seek(moment);
}
