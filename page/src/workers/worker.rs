//! The message loop of a web worker. It runs jobs in time slices, and between slices it reports
//! progress and checks for a cancellation.
//!
//! The page sends jobs as JSON text, and commands for the GIF encoder as bytes.

use crate::code::engine;
use crate::film::encoder::Encoder;
use crate::schedule::slices::time_slice;
use course::catalog::Catalog;
use gloo_timers::callback::Timeout;
use js_sys::Uint8Array;
use session::jobs::{Report, Request, Scheduler};
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;

/// Interval at which a worker reports progress and checks for cancellation, in ms.
const SLICE_MS: f64 = 60.0;

#[wasm_bindgen(js_namespace = patternscope)]
extern "C" {
    /// Posts a message to the page (static/worker.js).
    #[wasm_bindgen(js_name = tell)]
    fn post_message(message: &JsValue);
}

thread_local! {
    static CATALOG: Catalog = patternscope::patterns::catalog();
    static SCHEDULER: RefCell<Scheduler> = RefCell::default();
    static ENCODER: RefCell<Encoder> = RefCell::default();
}

/// Handles a message from the page.
pub fn on_message(message: &JsValue) {
    if let Some(text) = message.as_string() {
        on_request(&text);
    } else if let Some(command) = message.dyn_ref::<Uint8Array>() {
        let reply = ENCODER.with_borrow_mut(|encoder| encoder.execute(&command.to_vec()));
        post_message(&reply.map_or(JsValue::NULL, |bytes| Uint8Array::from(&bytes[..]).into()));
    }
}

/// Handles the JSON pair `[job number, request]`. A request starts the job, and `null` cancels it.
fn on_request(text: &str) {
    let Ok((number, request)) = serde_json::from_str::<(u32, Option<Request>)>(text) else {
        return;
    };
    if !matches!(request, Some(Request::Test(_))) {
        return schedule(number, request);
    }
    spawn_local(async move {
        match engine::load().await {
            Ok(()) => schedule(number, request),
            Err(_) => post_report(&(number, Report::Unknown, true)),
        }
    });
}

fn post_report(report: &(u32, Report, bool)) {
    post_message(&serde_json::to_string(report).unwrap_or_default().into());
}

fn schedule(number: u32, request: Option<Request>) {
    SCHEDULER.with_borrow_mut(|scheduler| {
        if scheduler.is_empty() {
            schedule_slice();
        }
        match request {
            Some(request) => CATALOG.with(|catalog| scheduler.begin(number, request, catalog)),
            None => scheduler.stop(number),
        }
    });
}

/// Runs time slices while there is work, yielding between them to receive messages. Short jobs
/// share a slice, because the browser delays each timer by 4 ms.
fn schedule_slice() {
    let slice = || {
        let has_time = time_slice(SLICE_MS);
        while let Some(report) = SCHEDULER.with_borrow_mut(|it| it.run_slice(&has_time)) {
            post_report(&report);
            if !has_time() {
                return schedule_slice();
            }
        }
    };
    Timeout::new(0, slice).forget();
}
