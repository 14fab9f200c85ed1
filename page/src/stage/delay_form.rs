//! The form in a message's menu that sets how long the message takes to arrive.

use super::disk_form::DURATION;
use crate::panel::Panel;
use patternscope::run::trace::Message;
use patternscope::session::{Action, Span, parse_us};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The form for the message with index `id`. Its field is empty, because a suggested delay could
/// give away an exercise's answer.
pub fn delay_form(panel: &Panel, id: u32, message: &Message) -> Html {
    let (send, sent) = (panel.send.clone(), message.sent);
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        let input = event.target_unchecked_into::<web_sys::Element>().query_selector("input");
        let input = input.ok().flatten().map(wasm_bindgen::JsCast::unchecked_into);
        if let Some(us) = input.and_then(|it: HtmlInputElement| parse_us(&it.value())) {
            send.emit(Action::Select(None));
            send.emit(Action::Arrive(id, sent.after(Span(us))));
        }
    };
    html! {
        <form class="quick with-fields" data-test="quick-delay" {onsubmit}>
            <button class="button small">{ "Arrive after" }</button>
            <input class="text mono" aria-label="Time in flight" placeholder="50ms" required=true
                pattern={DURATION} title="How long the message takes: 50ms, 2s" />
        </form>
    }
}
