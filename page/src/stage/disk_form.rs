//! The form that slows a node's disk: a field with a suggested duration for a forced write (fsync),
//! and the buttons "Set disk" and "As usual".

use crate::stage::clock_form::Props;
use patternscope::live::Act;
use patternscope::session::{Span, parse_us};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The `pattern` attribute of a field for a duration.
pub const DURATION: &str = r"\s*(0|\d{1,5}(\.\d{1,6})?\s*(ms|s|min|h)|\d{1,9}\s*[uµ]s)\s*";

/// The form that sets how long an fsync takes on one node.
#[component]
pub fn Disk(props: &Props) -> Html {
    let latency = use_state(|| "500ms".to_string());
    let (session, node) = (props.session.clone(), props.node);
    let set = props.send.reform(move |latency| session.add(&Act::Disk(node.into(), latency)));
    let onsubmit = {
        let (set, latency) = (set.clone(), parse_us(&latency));
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            if let Some(us) = latency {
                set.emit(Some(Span(us)));
            }
        })
    };
    let oninput = {
        let latency = latency.setter();
        Callback::from(move |event: InputEvent| {
            latency.set(event.target_unchecked_into::<HtmlInputElement>().value());
        })
    };
    let stage = props.session.trace.stage();
    let is_set = stage.disks(props.session.cursor)[props.node.index()].is_some();
    let reset = set.reform(|_| None);
    html! {
        <form class="row command" {onsubmit} data-test="disk">
            <button class="button small">{ "Set disk" }</button>
            <input class="text mono" aria-label="Time of a forced write"
                title="How long a forced write takes: 500ms, 2s" value={(*latency).clone()}
                required=true pattern={DURATION} {oninput} />
            if is_set {
                <button class="button small" type="button" data-test="disk-normal"
                    onclick={reset}>{ "As usual" }</button>
            }
        </form>
    }
}
