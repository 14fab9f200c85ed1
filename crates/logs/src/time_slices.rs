//! Lets the page read a large log in short time slices. Long loops call `checkpoint`, which
//! regularly pauses the work and returns control to the caller.

pub(super) use lesson::run::yield_now;
use std::pin::pin;
use std::task::{Context, Poll, Waker};

/// Number of loop iterations between two yield points.
const STRIDE: usize = 32;

/// Yields once every `STRIDE` iterations. Call it in a loop with the loop's counter.
pub(super) async fn checkpoint(iteration: usize) {
    if iteration.is_multiple_of(STRIDE) {
        yield_now().await;
    }
}

/// Runs `work` to completion without pausing.
pub(super) fn block_on<T>(work: impl Future<Output = T>) -> T {
    let mut work = pin!(work);
    loop {
        if let Poll::Ready(result) = work.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
            return result;
        }
    }
}
