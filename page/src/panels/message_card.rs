//! Shows the selected message in the tab State, with its sender and receiver. Also says when
//! the message arrives, or why it was lost. The buttons that drop or hold the message are in
//! `stage/choices.rs`.

use crate::panel::{Highlight, Panel, event_button};
use crate::stage::choices::{is_in_flight, message_choices, message_name};
use crate::text;
use lesson::run::trace::{Message, MessageOutcome};
use sim::LossReason;
use view::Target;
use yew::prelude::*;

/// The details of the message with index `at` in the trace.
pub fn message_card(panel: &Panel, at: u32) -> Html {
    let trace = &panel.session.trace;
    let Some(message) = trace.messages.get(at as usize) else {
        return html! {};
    };
    let (from, to) = (trace.name(message.name.from), trace.name(message.name.to));
    let choices = message_choices(&panel.session, at, message);
    let name = message_name(&panel.session, message);
    let Highlight { enter, leave, .. } = panel.highlight(Some(Target::Message(at)));
    html! {
        <div class="letter" data-test="letter" onpointerenter={enter} onpointerleave={leave}>
            <h3>{ text::prose(trace.message_title(message)) }</h3>
            <p>{ format!("From {from} to {to}. Sent at {} in ", text::time(message.sent_at)) }
                { event_button(panel, message.send_event) }{ ". " }{ ending(panel, message) }</p>
            <div class="row">
                if !choices.is_empty() && !is_in_flight(&panel.session, at) {
                    <span class="soft">{ "When it is sent:" }</span>
                }
                { for choices.into_iter().map(|choice| choice.button(panel, &name)) }
            </div>
        </div>
    }
}

fn ending(panel: &Panel, message: &Message) -> Html {
    let (text, event) = match message.outcome {
        MessageOutcome::Arrived(event) => ("Arrives in ", event),
        MessageOutcome::Lost(event, LossReason::Random) => ("Lost by chance in ", event),
        MessageOutcome::Lost(event, LossReason::LinkCut) => ("Lost on a cut connection in ", event),
        MessageOutcome::Lost(event, LossReason::ReceiverDown) => {
            ("Its receiver was down in ", event)
        }
        MessageOutcome::Lost(event, LossReason::Dropped) => ("Dropped by hand in ", event),
        MessageOutcome::InFlight(_) => return html! { "Still on its way when the run ends." },
    };
    html! { <>{ text }{ event_button(panel, event) }{ "." }</> }
}
