//! A list of links to a log's events, cut off at a maximum length. It appears in the comparison of
//! two executions, and in an event's causal past and future. The scrollable list beside the diagram
//! is in `event_list.rs`.

use super::msg::Msg;
use lesson::pluralize;
use logs::Execution;
use yew::prelude::*;

/// Maximum number of events in a list.
const EVENTS_MAX: usize = 100;

pub(super) fn events(count: usize) -> String {
    pluralize(count as u64, "event")
}

/// A list of events. Clicking one selects it in the diagram of the pane with index `pane`.
pub(super) fn list(
    send: &Callback<Msg>,
    pane: usize,
    execution: &Execution,
    events: &[u32],
) -> Html {
    let trace = &execution.trace;
    let item = |event: &u32| {
        let (event, record) = (*event, trace.record(*event));
        let host = record.node.map_or("", |node| trace.name(node));
        let go = send.reform(move |_: MouseEvent| Msg::Reveal(pane, event));
        html! {
            <li><button class="inline" onclick={go}>{ format!("Event {event}") }</button>
                { " " }<b>{ host }</b>{ ": " }{ &record.text }</li>
        }
    };
    html! {
        <>
            <ul class="events">{ for events.iter().take(EVENTS_MAX).map(item) }</ul>
            if events.len() > EVENTS_MAX {
                <p class="soft">
                    { format!("{} more are not listed.", events.len() - EVENTS_MAX) }</p>
            }
        </>
    }
}
