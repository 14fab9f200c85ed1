//! Divides long work into time slices, between which the browser handles input and paints.

use gloo_timers::callback::Timeout;
use js_sys::Date;
use lesson::run::{IncrementalRun, Trace};

/// The slices of a run that the page waits for: half a frame each.
pub const RUN: Slices = Slices { length_ms: 8.0, pause_ms: 0 };

/// Work that goes on while its argument returns true, and then returns whether it is done.
type Work = Box<dyn FnMut(&dyn Fn() -> bool) -> bool>;

/// The rhythm in which work proceeds.
#[derive(Copy, Clone)]
pub struct Slices {
    pub length_ms: f64,
    pub pause_ms: u32,
}

impl Slices {
    /// Does the first slice of `work` at once, and the others from timers.
    fn run(self, mut work: Work) {
        if !work(&time_slice(self.length_ms)) {
            self.run_after(self.pause_ms, work);
        }
    }

    pub fn run_after(self, delay_ms: u32, work: Work) {
        Timeout::new(delay_ms, move || self.run(work)).forget();
    }
}

/// Starts a slice, and returns the test of whether it has time left.
pub fn time_slice(length_ms: f64) -> impl Fn() -> bool {
    let until = Date::now() + length_ms;
    move || Date::now() < until
}

/// Computes a run in time slices and calls `notify` with the result.
pub fn derive(mut run: IncrementalRun, notify: impl FnOnce(Trace) + 'static) {
    let mut notify = Some(notify);
    RUN.run(Box::new(move |has_time| {
        let Some(trace) = run.advance(has_time) else { return false };
        if let Some(notify) = notify.take() {
            notify(trace);
        }
        true
    }));
}
