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

use crate::chunks::is_loaded;
use crate::retry::Wait;
use js_sys::Function;
use patternscope::link::Link;
use patternscope::session::jobs::{Report, Request};
use patternscope::session::variants::{Outcome, Variants};
use patternscope::split_point;
use std::sync::atomic::{AtomicU32, Ordering};
use wasm_bindgen::prelude::*;
use yew::Callback;

pub use limit::Screen;
pub use pool::max_workers;

/// The chunk's name in static/boot.js.
const CHUNK: &str = "search";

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
        if is_loaded(CHUNK) {
            call(&Call::Cancel(self.number));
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
    let start = move |()| call(&Call::Start(number, &request, screen, &notify));
    Job { number, _wait: Wait::new(vec![CHUNK.to_string()], start.into()) }
}

/// Starts the runs of a comparison that have no result yet. `notify` gets the index and the
/// outcome of each.
pub fn compare(variants: &Variants, notify: &Callback<(usize, Outcome)>) -> Vec<Job> {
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
    let handler =
        Closure::<dyn FnMut(JsValue)>::new(|message: JsValue| call(&Call::Receive(&message)));
    serve(&handler.into_js_value());
}

/// A call into the lazily loaded chunk. All calls go through the single split point below.
#[derive(Copy, Clone)]
enum Call<'c> {
    Start(u32, &'c Request, Screen, &'c OnProgress),
    Cancel(u32),
    Receive(&'c JsValue),
}

fn dispatch(call: &Call<'_>) {
    match *call {
        Call::Start(number, request, screen, notify) => {
            pool::start(number, request.clone(), screen, notify.clone())
        }
        Call::Cancel(number) => pool::cancel(number),
        Call::Receive(message) => worker::on_message(message),
    }
}

split_point!("search", fn call(what: &Call<'_>) -> () = dispatch);
