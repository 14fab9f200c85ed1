//! The form for one duration, such as a message's delay. A bare number means milliseconds.

use patternscope::session::{Span, parse_us};
use patternscope::view::number;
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
    pub submit: Callback<Span>,
    /// The content below the button.
    pub children: Html,
}

#[component]
pub fn DurationForm(props: &Props) -> Html {
    let milliseconds = |span: Span| number(span.0 as f64 / 1_000.0);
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
            <button class="button primary">{ props.button }</button>
            { props.children.clone() }
        </form>
    }
}
