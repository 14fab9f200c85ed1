//! How far something is that takes long, and how long it will still take.

use js_sys::Date;
use patternscope::session::time_left::time_left;
use yew::prelude::*;

/// The properties of the bar.
#[derive(Properties, PartialEq)]
pub struct Props {
    /// What is being done.
    pub label: &'static str,
    /// How much of it is done, from 0 to 1.
    pub share: f64,
}

/// A bar with the time that is left. The pace is taken from when it is first shown.
#[component]
pub fn Underway(Props { label, share }: &Props) -> Html {
    let (first, begun_ms) = *use_memo((), |()| (*share, Date::now()));
    let left = time_left(first, *share, (Date::now() - begun_ms) / 1e3);
    html! {
        <span class="underway">
            <progress max="1" value={format!("{share:.3}")} aria-label={*label}></progress>
            <span aria-live="off" data-test="time-left">{ left.unwrap_or_default() }</span>
        </span>
    }
}
