//! Splits the simulation of a run into short time slices, so that the page stays responsive. Even a
//! single slow call, such as an SQL join, is interrupted after a set amount of work (its budget).
//! The length of a slice is set in `page/src/app/background_run.rs`.
//!
//! The recorder is the async function that simulates the run and builds its `Trace`. The recorder
//! yields after each event, and can be suspended at every such yield point. The page polls the
//! recorder for one slice, lets the browser draw a frame, and repeats this until the `Trace` is
//! complete.
//!
//! The recorder also calls synchronous functions, which cannot yield: protocol steps, captions and
//! guarantee checks. If such a function has much work to do, it does the work through [`in_slices`]
//! and memoizes its progress. Each attempt gets a limited budget of work, and the function returns
//! early when that budget runs out. [`retry_until_complete`] then discards the result, yields, and
//! calls the function again.
//!
//! Below, a function computes a join and then a sum, and needs three attempts. `▓` is work done in
//! an attempt, `─` is memoized work, and `░` is work that remains:
//!
//! ```text
//!              join       sum
//! attempt 1    ▓▓▓▓▓░░░   ░░░░░    interrupted
//! attempt 2    ─────▓▓▓   ▓▓▓░░    interrupted
//! attempt 3    ────────   ───▓▓    complete, so its result is used
//! ```

use super::trace::Trace;
use std::cell::Cell;
use std::future::{Future, poll_fn};
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};

/// The work budget of the first attempt, in table rows or similar units of work. This much work
/// takes about one or two milliseconds.
const ATTEMPT_BUDGET: u64 = 4_000;

/// The remaining work budget of the running function.
#[derive(Copy, Clone, PartialEq)]
enum Budget {
    /// No limit: the function is not running under `retry_until_complete`.
    Unlimited,
    /// The units left in this attempt.
    Remaining(u64),
    /// The attempt has been interrupted.
    Exhausted,
}

thread_local! {
    static BUDGET: Cell<Budget> = const { Cell::new(Budget::Unlimited) };
}

/// Runs a long computation in slices. Each call of `do_slice` does one slice and returns whether
/// the computation is finished. `rows` is the approximate cost of a slice, in table rows or similar
/// units.
///
/// Returns true once the computation is finished, and false if the budget ran out first. After
/// false, the caller may return any value, because `retry_until_complete` discards that value and
/// starts another attempt.
pub fn in_slices(rows: u64, mut do_slice: impl FnMut() -> bool) -> bool {
    loop {
        match BUDGET.get() {
            Budget::Unlimited => {}
            Budget::Remaining(left @ 1..) => {
                BUDGET.set(Budget::Remaining(left.saturating_sub(rows)));
            }
            Budget::Remaining(0) | Budget::Exhausted => {
                BUDGET.set(Budget::Exhausted);
                return false;
            }
        }
        if do_slice() {
            return true;
        }
    }
}

/// Calls `work` until it finishes within its budget, and yields between attempts. The budget grows
/// with each attempt, so even a function that memoizes nothing terminates.
pub(crate) async fn retry_until_complete<T>(mut work: impl FnMut() -> T) -> T {
    let mut budget = ATTEMPT_BUDGET;
    loop {
        BUDGET.set(Budget::Remaining(budget));
        budget += budget / 32;
        let result = work();
        if BUDGET.replace(Budget::Unlimited) != Budget::Exhausted {
            return result;
        }
        yield_now().await;
    }
}

/// A run that is being simulated and recorded in time slices.
pub struct IncrementalRun {
    run: Pin<Box<dyn Future<Output = Trace>>>,
    progress: SharedProgress,
}

/// The estimated fraction of a run that has been recorded, from 0 to 1.
pub(crate) type SharedProgress = Rc<Cell<f64>>;

impl IncrementalRun {
    /// Wraps `run`, which has not started yet and reports its progress through `progress`.
    pub(crate) fn new(
        run: impl Future<Output = Trace> + 'static,
        progress: SharedProgress,
    ) -> IncrementalRun {
        IncrementalRun { run: Box::pin(run), progress }
    }

    /// Advances the run to its next yield point, and further while `has_time` returns true. Returns
    /// the trace once the run is complete, and must not be called after that.
    pub fn advance(&mut self, mut has_time: impl FnMut() -> bool) -> Option<Trace> {
        let mut context = Context::from_waker(Waker::noop());
        loop {
            if let Poll::Ready(trace) = self.run.as_mut().poll(&mut context) {
                return Some(trace);
            }
            if !has_time() {
                return None;
            }
        }
    }

    /// Runs to completion and returns the trace.
    pub fn finish(mut self) -> Trace {
        loop {
            if let Some(trace) = self.advance(|| true) {
                return trace;
            }
        }
    }

    /// Returns the estimated progress, from 0 to 1.
    pub fn progress(&self) -> f64 {
        self.progress.get()
    }
}

/// Runs `future` to completion, without pausing at its yield points.
pub(crate) fn block_on(future: impl Future<Output = ()>) {
    let mut future = std::pin::pin!(future);
    while future.as_mut().poll(&mut Context::from_waker(Waker::noop())).is_pending() {}
}

/// A yield point, at which the run can be suspended.
pub async fn yield_now() {
    let mut has_yielded = false;
    poll_fn(|_| {
        if std::mem::replace(&mut has_yielded, true) { Poll::Ready(()) } else { Poll::Pending }
    })
    .await;
}

#[cfg(test)]
mod tests {
    use super::{ATTEMPT_BUDGET, in_slices, retry_until_complete};
    use std::future::Future;
    use std::pin::pin;
    use std::task::{Context, Poll, Waker};

    /// A sum that memoizes its progress is correct after any number of attempts. A sum that
    /// restarts every time also terminates.
    #[test]
    fn interrupted_work_is_retried() {
        let mut context = Context::from_waker(Waker::noop());
        for memoizes in [true, false] {
            let (mut at, mut sum) = (0, 0);
            let mut work = pin!(retry_until_complete(|| {
                if !memoizes {
                    (at, sum) = (0, 0);
                }
                in_slices(1, || {
                    (at, sum) = (at + 1, sum + at);
                    at > 3 * ATTEMPT_BUDGET
                });
                sum
            }));
            let mut yields = 0;
            let result = loop {
                match work.as_mut().poll(&mut context) {
                    Poll::Ready(result) => break result,
                    Poll::Pending => yields += 1,
                }
            };
            assert_eq!(result, 3 * ATTEMPT_BUDGET * (3 * ATTEMPT_BUDGET + 1) / 2);
            assert!(yields > 1, "{yields}");
        }
    }
}
