//! Who works out what takes long: workers beside the page, each the same program without a page
//! (static/worker.js). Where a browser refuses them, the page does it itself between two frames.
//!
//! ```text
//! panel ─ Order ─▶ office ─┬─ text ─▶ worker ─ text ─▶ office ─ News ─▶ panel
//!                          └─ no worker: Desk, 10 ms at a time ─ News ─▶ panel
//! ```
//!
//! In a released page office and worker are a part of the program that no visit waits for.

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

/// How static/boot.js calls that part.
const NAME: &str = "search";

#[wasm_bindgen(js_namespace = patternscope)]
extern "C" {
    /// In a page (static/boot.js): begins a worker that calls `heard` with every answer and `lost`
    /// when it fails. The result is called with a pattern and a message for the worker, or with
    /// nothing to end it.
    #[wasm_bindgen(catch)]
    pub fn hire(heard: &JsValue, lost: &JsValue) -> Result<Function, JsValue>;
    /// In a worker (static/worker.js): `take` gets every message from now on.
    fn serve(take: &JsValue);
}

/// Gets all news of an order, and whether it is the last.
type Told = Callback<(News, bool)>;

/// Something that is being worked out, by its number. Dropped, it is given up.
pub struct Job(Rc<u32>);

impl Drop for Job {
    fn drop(&mut self) {
        if is_here(NAME) {
            call(&Call::GiveUp(*self.0));
        }
    }
}

/// Has `order` worked out.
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

/// Has the runs made that a comparison still lacks. `told` gets the place of each and what it
/// says.
pub fn compare(variants: &Variants, told: &Callback<(usize, Outcome)>) -> Vec<Job> {
    outcomes(variants.open(), told)
}

/// Has these runs made. `told` gets the index and the outcome of each.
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

/// How many can work at the same time: one for each core but one, which is the page's.
pub fn hands() -> usize {
    (window().navigator().hardware_concurrency() as usize).saturating_sub(1).max(1)
}

/// What a worker does instead of showing a page.
pub fn serve_orders() {
    let take = Closure::<dyn FnMut(JsValue)>::new(|message: JsValue| call(&Call::Take(&message)));
    serve(&take.into_js_value());
}

/// The only ways into the part.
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
