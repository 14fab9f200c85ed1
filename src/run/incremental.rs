//! A run that is derived bit by bit, so that a page with much to work out goes on drawing itself.
//!
//! ```text
//! recorder   event ─ breath ─ event ─ breath ─ …  ─▶ Trace     one function, which may be left
//! page         └ 8 ms ┘ frame └ 8 ms ┘ frame                   at every breath and gone on with
//! ```
//!
//! Steps, texts and properties are plain functions, which cannot be left halfway. One that works
//! out something long does so [`in_slices`] and keeps how far it came; when it was cut short, what
//! it says is thrown away, and it is [`tried`] again:
//!
//! ```text
//! first try    join ▓▓▓▓▓░░░                   cut short
//! second try   join ─────▓▓▓  sum ▓▓▓░░        cut short
//! third try                   sum ───▓▓ ─▶     what it says counts
//! ```

use super::trace::Trace;
use std::cell::Cell;
use std::future::{Future, poll_fn};
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};

/// So many rows, or the like, one try may handle: one or two milliseconds' work.
const TRY: u64 = 4_000;

/// What a function may still work off.
#[derive(Copy, Clone, PartialEq)]
enum Allowance {
    /// Everything: it is not being tried.
    All,
    /// So much in this try.
    Left(u64),
    /// It has been cut short.
    None,
}

thread_local! {
    static ALLOWANCE: Cell<Allowance> = const { Cell::new(Allowance::All) };
}

/// Works off something long: `go_on` handles about so many `rows` (or the like) and says whether
/// they were the last. False when it was cut short: whoever called is tried again, and may say
/// anything until then.
pub fn in_slices(rows: u64, mut go_on: impl FnMut() -> bool) -> bool {
    loop {
        match ALLOWANCE.get() {
            Allowance::All => {}
            Allowance::Left(left @ 1..) => {
                ALLOWANCE.set(Allowance::Left(left.saturating_sub(rows)));
            }
            Allowance::Left(0) | Allowance::None => {
                ALLOWANCE.set(Allowance::None);
                return false;
            }
        }
        if go_on() {
            return true;
        }
    }
}

/// What `work` says when it is not cut short, after as many tries as that takes. Each may work off
/// a little more than the one before, so that even one that keeps nothing comes to an end.
pub(crate) async fn tried<T>(mut work: impl FnMut() -> T) -> T {
    let mut most = TRY;
    loop {
        ALLOWANCE.set(Allowance::Left(most));
        most += most / 32;
        let said = work();
        if ALLOWANCE.replace(Allowance::All) != Allowance::None {
            return said;
        }
        breath().await;
    }
}

/// A run on its way.
pub struct Deriving {
    run: Pin<Box<dyn Future<Output = Trace>>>,
    share: Share,
}

/// How much of a run is derived, from 0 to 1.
pub(crate) type Share = Rc<Cell<f64>>;

impl Deriving {
    /// A run before its first event; `run` tells in `share` how far it is.
    pub(crate) fn new(run: impl Future<Output = Trace> + 'static, share: Share) -> Deriving {
        Deriving { run: Box::pin(run), share }
    }

    /// Goes on event by event for as long as there is time, but at least by one; the run when that
    /// was the last one. Not to be called again then.
    pub fn advance(&mut self, mut is_time: impl FnMut() -> bool) -> Option<Trace> {
        let mut context = Context::from_waker(Waker::noop());
        loop {
            if let Poll::Ready(trace) = self.run.as_mut().poll(&mut context) {
                return Some(trace);
            }
            if !is_time() {
                return None;
            }
        }
    }

    /// The whole run, however long it takes.
    pub fn finish(mut self) -> Trace {
        loop {
            if let Some(trace) = self.advance(|| true) {
                return trace;
            }
        }
    }

    /// How much of it is done, from 0 to 1, as far as anybody can tell before the end.
    pub fn share(&self) -> f64 {
        self.share.get()
    }
}

/// Where a run may be left for a while.
pub(crate) async fn breath() {
    let mut taken = false;
    poll_fn(|_| if std::mem::replace(&mut taken, true) { Poll::Ready(()) } else { Poll::Pending })
        .await;
}

#[cfg(test)]
mod tests {
    use super::{TRY, in_slices, tried};
    use crate::link::Link;
    use std::future::Future;
    use std::pin::pin;
    use std::task::{Context, Poll, Waker};

    /// However often it is left, a run is the same; and it is further on every time.
    #[test]
    fn a_run_in_pieces_is_the_same_run() {
        let catalog = crate::patterns::catalog();
        for lesson in catalog.iter() {
            let link = Link::of(lesson.about().name);
            let whole = lesson.run(&link);
            let (mut run, mut shares) = (lesson.derive(&link), vec![0.0]);
            let trace = loop {
                if let Some(trace) = run.advance(|| false) {
                    break trace;
                }
                shares.push(run.share());
            };
            assert_eq!(trace.digest(), whole.digest());
            assert!(shares.len() > whole.records.len(), "a breath at every event");
            assert!(shares.is_sorted() && shares.iter().all(|share| *share < 1.0), "{shares:?}");
        }
    }
    /// A sum that keeps how far it is comes to the same in however many tries; one that keeps
    /// nothing comes to an end, too.
    #[test]
    fn what_is_cut_short_is_tried_again() {
        let mut context = Context::from_waker(Waker::noop());
        for keeps in [true, false] {
            let (mut at, mut sum) = (0, 0);
            let mut work = pin!(tried(|| {
                if !keeps {
                    (at, sum) = (0, 0);
                }
                in_slices(1, || {
                    (at, sum) = (at + 1, sum + at);
                    at > 3 * TRY
                });
                sum
            }));
            let mut waits = 0;
            let said = loop {
                match work.as_mut().poll(&mut context) {
                    Poll::Ready(said) => break said,
                    Poll::Pending => waits += 1,
                }
            };
            assert_eq!(said, 3 * TRY * (3 * TRY + 1) / 2);
            assert!(waits > 1, "{waits}");
        }
    }
}
