//! The progress bar of a long job, such as "Many runs" or grading. The remaining time appears
//! beside the bar. `crates/measure/src/time_left.rs` estimates that time and formats it as
//! text.

use js_sys::Date;
use measure::time_left::time_left;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The accessible name of the task.
    pub label: &'static str,
    /// The fraction that is done, from 0 to 1.
    pub fraction: f64,
}

/// A progress bar with the remaining time, estimated from the rate since it was mounted.
#[component]
pub fn ProgressBar(Props { label, fraction: done }: &Props) -> Html {
    let (first, start_ms) = *use_memo((), |()| (*done, Date::now()));
    let left = time_left(first, *done, (Date::now() - start_ms) / 1e3);
    html! {
        <span class="underway">
            <progress max="1" value={format!("{done:.3}")} aria-label={*label}></progress>
            <span aria-live="off" data-test="time-left">{ left.unwrap_or_default() }</span>
        </span>
    }
}
