//! The form for one duration, such as a message's delay. A bare number means milliseconds.

use super::parts::note;
use crate::text::time;
use crate::widgets::stop_slider::coarse_slider;
use session::controls::delay_stops;
use sim::time::parse_us;
use sim::{Span, Time};
use view::format_length;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The `pattern` attribute of a field for a duration.
pub const DURATION: &str =
    r"\s*(\d{1,8}(\.\d{1,3})?\s*(ms)?|\d{1,5}(\.\d{1,6})?\s*(s|min|h)|\d{1,9}\s*[uµ]s)\s*";

/// Parses a duration such as `400` or `2s`.
pub fn parse_duration(text: &str) -> Option<Span> {
    parse_us(text).or_else(|| parse_us(&format!("{text}ms"))).map(Span)
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub label: &'static str,
    pub button: &'static str,
    pub test_id: &'static str,
    pub suggested: Option<Span>,
    /// In an exercise, the time at which the delayed message is sent. The form then has a slider.
    #[prop_or_default]
    pub sent: Option<Time>,
    pub submit: Callback<Span>,
    /// The content below the button.
    pub children: Html,
}

#[component]
pub fn DurationForm(props: &Props) -> Html {
    let milliseconds = |span: Span| format_length(span.0 as f64 / 1_000.0);
    let text = use_state(|| props.suggested.map(milliseconds).unwrap_or_default());
    let onsubmit = {
        let (submit, span) = (props.submit.clone(), parse_duration(&text));
        move |event: SubmitEvent| {
            event.prevent_default();
            if let Some(span) = span {
                submit.emit(span);
            }
        }
    };
    let set = text.setter();
    let oninput =
        move |event: InputEvent| set.set(event.target_unchecked_into::<HtmlInputElement>().value());
    let onfocus = |event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select();
    let has_unit = text.contains(|it: char| it.is_ascii_alphabetic());
    html! {
        <form class="menu-form" data-test={props.test_id} {onsubmit}>
            <label class="menu-field duration">
                <span>{ props.label }</span>
                <input class="text" required=true pattern={DURATION} autocomplete="off"
                    title="A number of milliseconds, or a time such as 2 s"
                    value={(*text).clone()} {oninput} {onfocus} />
                if !has_unit { <i>{ "ms" }</i> }
            </label>
            { props.sent.map(|sent| arrival(props.label, sent, &text)) }
            <button class="button primary">{ props.button }</button>
            { props.children.clone() }
        </form>
    }
}

/// Whether the slider stops at `ms`. Each power of ten gets about the same width.
fn is_round(ms: &i64) -> bool {
    let step = match *ms {
        ..100 => 1,
        100..1_000 => 50,
        1_000..10_000 => 500,
        _ => 2_000,
    };
    ms % step == 0
}

/// The slider for a delay, and the time of arrival that results from it.
fn arrival(label: &str, sent: Time, text: &UseStateHandle<String>) -> Html {
    let span = parse_duration(text);
    let ms = span.map_or(0, |span| (span.0 / 1_000) as i64);
    let setter = text.setter();
    let set = Callback::from(move |ms: i64| setter.set(ms.to_string()));
    let result = span.map(|span| format!(", arrives at {}", time(sent.after(span))));
    html! {
        <>
            { coarse_slider(label, delay_stops(), is_round, ms, &set) }
            { note(&format!("Sent at {}{}", time(sent), result.unwrap_or_default())) }
        </>
    }
}
