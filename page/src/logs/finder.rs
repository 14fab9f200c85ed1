//! Runs a regular expression search in a worker (static/expressions.js), so that it can be
//! terminated if it takes too long.

use gloo_timers::callback::Timeout;
use patternscope::logs::{Answer, Found, Search};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Event, MessageEvent, Worker};
use yew::Callback;

/// Timeout of a search.
const PATIENCE_MS: u32 = 10_000;

/// A running search. Dropping it terminates the worker.
pub struct Finder {
    worker: Worker,
    _heard: Closure<dyn FnMut(MessageEvent)>,
    _lost: Closure<dyn FnMut(Event)>,
    _timer: Timeout,
}

impl Drop for Finder {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

impl Finder {
    /// Starts a search. `told` receives the matches or an error message.
    pub fn begin(search: &Search, told: &Callback<Result<Found, String>>) -> Option<Finder> {
        let worker = Worker::new("./expressions.js").ok()?;
        let heard = {
            let told = told.clone();
            Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
                let text = event.data().as_string().unwrap_or_default();
                told.emit(match serde_json::from_str(&text) {
                    Ok(Answer { found: Some(found), .. }) => Ok(found),
                    Ok(Answer { wrong: Some(why), .. }) => {
                        Err(format!("The browser does not understand the expression: {why}."))
                    }
                    _ => Err("The search has ended without a result.".to_string()),
                });
            })
        };
        let lost = {
            let told = told.clone();
            Closure::<dyn FnMut(Event)>::new(move |_| {
                told.emit(Err(
                    "The part of the page that searches did not arrive. Try again.".into()
                ));
            })
        };
        worker.set_onmessage(Some(heard.as_ref().unchecked_ref()));
        worker.set_onerror(Some(lost.as_ref().unchecked_ref()));
        worker.post_message(&serde_json::to_string(search).ok()?.into()).ok()?;
        let told = told.clone();
        let timer = Timeout::new(PATIENCE_MS, move || {
            told.emit(Err(format!(
                "The expression was stopped after {} seconds. Make it simpler: a group that \
                 repeats within another that repeats, such as (\\w+)*, can take for ever.",
                PATIENCE_MS / 1_000
            )));
        });
        Some(Finder { worker, _heard: heard, _lost: lost, _timer: timer })
    }
}
