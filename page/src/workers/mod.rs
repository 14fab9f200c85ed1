//! Starts and cancels long jobs, such as model checks, which run in a pool of web workers.
//! `limit.rs` sets the number of workers.
//!
//! Each worker runs this same program, but without a page (static/worker.js). If the browser
//! refuses to start workers, jobs run on the main thread in time slices.
//!
//! A panel submits a `Request` to the pool, and receives a `Report` whenever the job makes
//! progress. The pool exchanges requests and reports with its workers as JSON text.
//!
//! In a release build, the code of the pool and of the workers is in a separate wasm file (a
//! chunk), which is loaded on demand. If a download fails, the job waits for **Try again**.

mod limit;
mod pool;
mod worker;

use crate::chunks::Wait;
use js_sys::Function;
use lesson::chunk;
use lesson::link::Link;
use lesson::split::Chunk;
use measure::variants::{Outcome, VariantComparison};
use session::jobs::{Report, Request};
use std::sync::atomic::{AtomicU32, Ordering};
use wasm_bindgen::prelude::*;
use yew::Callback;

pub use limit::Screen;
pub use pool::max_workers;

/// The functions of the pool and of a worker.
struct Workers {
    start: fn(u32, Request, Screen, OnProgress),
    cancel: fn(u32),
    receive: fn(&JsValue),
}

const CHUNK: Chunk<Workers> = chunk!(
    "search",
    Workers,
    Workers { start: pool::start, cancel: pool::cancel, receive: worker::on_message }
);

#[wasm_bindgen(js_namespace = patternscope)]
extern "C" {
    /// Spawns a worker (static/boot.js). `handler` is called with each reply, and `lost` if the
    /// worker fails.
    ///
    /// Returns a function. Call it with a pattern name and a message to send that message to the
    /// worker, or without arguments to terminate the worker.
    #[wasm_bindgen(catch)]
    pub fn hire(handler: &JsValue, lost: &JsValue) -> Result<Function, JsValue>;
    /// Registers a worker's message handler (static/worker.js).
    fn serve(take: &JsValue);
}

/// Receives each progress report of a job, and whether it is the last.
type OnProgress = Callback<(Report, bool)>;

/// A handle to a running job. Dropping it cancels the job.
pub struct Job {
    number: u32,
    _wait: Wait,
}

impl Drop for Job {
    fn drop(&mut self) {
        if let Some(workers) = CHUNK.get() {
            (workers.cancel)(self.number);
        }
    }
}

/// Starts a job.
pub fn start(request: Request, notify: OnProgress) -> Job {
    start_behind(Screen::Animated, request, notify)
}

/// Starts a job on the workers that `screen` allows.
pub fn start_behind(screen: Screen, request: Request, notify: OnProgress) -> Job {
    static NEXT: AtomicU32 = AtomicU32::new(1);
    let number = NEXT.fetch_add(1, Ordering::Relaxed);
    let start = move |()| {
        if let Some(workers) = CHUNK.get() {
            (workers.start)(number, request.clone(), screen, notify.clone());
        }
    };
    Job { number, _wait: Wait::new(vec![CHUNK.name()], start.into()) }
}

/// Starts the runs of a comparison that have no result yet. `notify` gets the index and the
/// outcome of each.
pub fn compare(variants: &VariantComparison, notify: &Callback<(usize, Outcome)>) -> Vec<Job> {
    outcomes(variants.pending_runs(), notify)
}

/// Starts a job for each of `runs`. `notify` gets the index and the outcome of each.
pub fn outcomes(runs: Vec<(usize, Link)>, notify: &Callback<(usize, Outcome)>) -> Vec<Job> {
    let job = |(at, link): (usize, Link)| {
        let notify = notify.clone();
        let on_report = Callback::from(move |(report, _)| {
            if let Report::Compared(outcome) = report {
                notify.emit((at, outcome));
            }
        });
        start(Request::Compare(link), on_report)
    };
    runs.into_iter().map(job).collect()
}

/// The entry point of a worker.
pub fn serve_jobs() {
    // static/worker.js loads the chunk before it passes on a message.
    let receive = |message: JsValue| (CHUNK.require().receive)(&message);
    serve(&Closure::<dyn FnMut(JsValue)>::new(receive).into_js_value());
}
