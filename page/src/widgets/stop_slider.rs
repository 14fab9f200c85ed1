//! A slider over a list of values, with which an exercise's numbers and durations need no typing.

use sim::Span;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The slider alone. `stops` are in ascending order.
pub fn stop_slider(label: &str, stops: Vec<i64>, value: i64, set: &Callback<i64>) -> Html {
    let last = stops.len().saturating_sub(1);
    let position = stops.partition_point(|stop| *stop < value).min(last);
    let style = format!("--done:{}%;width:100%;min-width:0", position * 100 / last.max(1));
    let oninput = set.filter_reform(move |event: InputEvent| {
        let input: HtmlInputElement = event.target_unchecked_into();
        stops.get(input.value().parse::<usize>().ok()?).copied()
    });
    html! {
        <input type="range" {style} min="0" max={last.to_string()} value={position.to_string()}
            aria-label={label.to_string()} aria-valuetext={value.to_string()}
            oninput={move |event| _ = oninput.emit(event)} />
    }
}

/// A slider for milliseconds, between two buttons that go to the neighboring stops.
pub fn duration_slider(label: &str, stops: Vec<i64>, ms: i64, set: &Callback<i64>) -> Html {
    coarse_slider(label, stops, |_| true, ms, set)
}

/// Like [`duration_slider`], but only the buttons reach the stops that are not round.
pub fn coarse_slider(
    label: &str,
    mut stops: Vec<i64>,
    is_round: fn(&i64) -> bool,
    ms: i64,
    set: &Callback<i64>,
) -> Html {
    let button = |sign: &str, next: Option<i64>| {
        let step = next.map(|next| Span(next.abs_diff(ms) * 1_000).to_string());
        let text = format!("{sign}{}", step.unwrap_or_default());
        html! {
            <button class="chip" type="button" aria-label={format!("{text}: {label}")}
                aria-disabled={next.is_none().then_some("true")}
                onclick={next.map(|next| set.reform(move |_: MouseEvent| next))}>{ text }</button>
        }
    };
    let less = button("−", stops.iter().copied().rfind(|stop| *stop < ms));
    let more = button("+", stops.iter().copied().find(|stop| *stop > ms));
    stops.retain(is_round);
    crate::browser::adopt_styles(include_str!("stop_slider.css"));
    html! {
        <div class="duration-slider">
            { less }{ stop_slider(&format!("{label}, in ms"), stops, ms, set) }{ more }
        </div>
    }
}
