//! Runs the user's regular expression over a log in a web worker (`static/expressions.js`). An
//! expression that is invalid or exceeds the time limit gets an error message.

use gloo_timers::callback::Timeout;
use logs::{Answer, RegexSearchRequest, SearchMatches};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Event, MessageEvent, Worker};
use yew::Callback;

/// Time after which a search is terminated, in milliseconds.
const TIMEOUT_MS: u32 = 10_000;

/// A running search. Dropping it terminates the worker.
pub struct RegexSearch {
    worker: Worker,
    _on_message: Closure<dyn FnMut(MessageEvent)>,
    _on_error: Closure<dyn FnMut(Event)>,
    _timer: Timeout,
}

impl Drop for RegexSearch {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

impl RegexSearch {
    /// Starts a search. `notify` receives the matches or an error message. Returns `None` if the
    /// worker cannot be started.
    pub fn start(
        search: &RegexSearchRequest,
        notify: &Callback<Result<SearchMatches, String>>,
    ) -> Option<RegexSearch> {
        let worker = Worker::new("./expressions.js").ok()?;
        let handler = {
            let notify = notify.clone();
            Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
                let text = event.data().as_string().unwrap_or_default();
                notify.emit(match serde_json::from_str(&text) {
                    Ok(Answer { found: Some(found), .. }) => Ok(found),
                    Ok(Answer { wrong: Some(why), .. }) => {
                        Err(format!("The browser does not understand the expression: {why}."))
                    }
                    _ => Err("The search has ended without a result.".to_string()),
                });
            })
        };
        let on_error = {
            let notify = notify.clone();
            Closure::<dyn FnMut(Event)>::new(move |_| {
                notify.emit(Err(
                    "The part of the page that searches did not arrive. Try again.".into()
                ));
            })
        };
        worker.set_onmessage(Some(handler.as_ref().unchecked_ref()));
        worker.set_onerror(Some(on_error.as_ref().unchecked_ref()));
        worker.post_message(&serde_json::to_string(search).ok()?.into()).ok()?;
        let notify = notify.clone();
        let timer = Timeout::new(TIMEOUT_MS, move || {
            notify.emit(Err(format!(
                "The expression was stopped after {} seconds. Make it simpler: a group that \
                 repeats within another that repeats, such as (\\w+)*, can take for ever.",
                TIMEOUT_MS / 1_000
            )));
        });
        Some(RegexSearch { worker, _on_message: handler, _on_error: on_error, _timer: timer })
    }
}
