//! Runs long jobs in web workers, each of which is this program without a page (static/worker.js).
//! If the browser refuses workers, jobs run on the main thread in time slices.
//!
//! ```text
//! panel ─ Order ─▶ office ─┬─ text ─▶ worker ─ text ─▶ office ─ News ─▶ panel
//!                          └─ no worker: Desk, 10 ms at a time ─ News ─▶ panel
//! ```
//!
//! In a release build, the pool and the worker are a separate chunk that is loaded on demand.

mod office;
mod worker;

use crate::address::window;
use crate::arrival::{is_here, when_there};
use crate::part::part;
use js_sys::Function;
use patternscope::link::Link;
use patternscope::session::jobs::{News, Order};
use patternscope::session::variants::{Outcome, Variants};
use std::rc::Rc;
use std::sync::atomic::{AtomicU32, Ordering};
use wasm_bindgen::prelude::*;
use yew::Callback;

/// The chunk's name in static/boot.js.
const NAME: &str = "search";

#[wasm_bindgen(js_namespace = patternscope)]
extern "C" {
    /// Spawns a worker (static/boot.js) that calls `heard` with each reply and `lost` if it fails.
    /// Call the returned function with a pattern and a message to send it, or with no arguments to
    /// terminate the worker.
    #[wasm_bindgen(catch)]
    pub fn hire(heard: &JsValue, lost: &JsValue) -> Result<Function, JsValue>;
    /// Registers a worker's message handler (static/worker.js).
    fn serve(take: &JsValue);
}

/// Receives each progress report of a job, and whether it is the last.
type Told = Callback<(News, bool)>;

/// A handle to a running job. Dropping it cancels the job.
pub struct Job(Rc<u32>);

impl Drop for Job {
    fn drop(&mut self) {
        if is_here(NAME) {
            call(&Call::GiveUp(*self.0));
        }
    }
}

/// Starts a job.
pub fn begin(order: Order, told: Told) -> Job {
    static NEXT: AtomicU32 = AtomicU32::new(1);
    let job = Job(Rc::new(NEXT.fetch_add(1, Ordering::Relaxed)));
    let wanted = Rc::downgrade(&job.0);
    when_there(NAME, move |came| match wanted.upgrade() {
        Some(number) if came => call(&Call::Begin(*number, &order, &told)),
        Some(_) => told.emit((News::Unknown, true)),
        None => {}
    });
    job
}

/// Starts the runs that a comparison still lacks. `told` gets the index and the outcome of each.
pub fn compare(variants: &Variants, told: &Callback<(usize, Outcome)>) -> Vec<Job> {
    outcomes(variants.open(), told)
}

/// Starts these runs. `told` gets the index and the outcome of each.
pub fn outcomes(runs: Vec<(usize, Link)>, told: &Callback<(usize, Outcome)>) -> Vec<Job> {
    let job = |(at, link): (usize, Link)| {
        let told = told.clone();
        let news = Callback::from(move |(news, _)| {
            if let News::Compared(outcome) = news {
                told.emit((at, outcome));
            }
        });
        begin(Order::Compare(link), news)
    };
    runs.into_iter().map(job).collect()
}

/// Returns the maximum number of workers: one per core, leaving one core for the page.
pub fn hands() -> usize {
    (window().navigator().hardware_concurrency() as usize).saturating_sub(1).max(1)
}

/// The entry point of a worker.
pub fn serve_orders() {
    let take = Closure::<dyn FnMut(JsValue)>::new(|message: JsValue| call(&Call::Take(&message)));
    serve(&take.into_js_value());
}

/// The only calls into the chunk.
#[derive(Copy, Clone)]
enum Call<'c> {
    Begin(u32, &'c Order, &'c Told),
    GiveUp(u32),
    Take(&'c JsValue),
}

fn inside(call: &Call<'_>) {
    match *call {
        Call::Begin(number, order, told) => office::begin(number, order.clone(), told.clone()),
        Call::GiveUp(number) => office::give_up(number),
        Call::Take(message) => worker::take(message),
    }
}

part!("search": fn call(what: &Call<'_>) -> () = inside);
