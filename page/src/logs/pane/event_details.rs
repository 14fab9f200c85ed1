//! Shows the details of a log's current event: its line, time, host, text and fields, its vector
//! clock and its Lamport timestamp. Has the button "Show what could have influenced it".

use super::Pane;
use crate::logs::msg::Msg;
use lesson::run::Trace;
use logs::CLOCK_HOSTS_MAX;
use logs::timestamps::{lamport_timestamp, vector_clock};
use yew::prelude::*;

/// Maximum number of hosts for which a vector clock also lists the entries that are 0.
const WHOLE_VECTOR_MAX: usize = 8;

impl Pane {
    /// The details of the current event.
    pub(super) fn event(&self, send: &Callback<Msg>, pane: usize) -> Html {
        let (trace, at) = (&self.execution.trace, self.session.cursor());
        let (record, details) = (trace.record(at), &self.execution.event_details[at as usize]);
        let host = record.node.map(|node| trace.name(node));
        let line = (details.line > 0).then(|| format!("line {}", details.line));
        let when = (!details.when.is_empty()).then(|| details.when.clone());
        let parts = [Some(format!("Event {at}")), line, when];
        let location = parts.into_iter().flatten().collect::<Vec<String>>().join(" · ");
        html! {
            <p class="told-event" aria-live="polite" data-test="log-event">
                <span class="soft">{ location }</span>{ " " }
                { for host.map(|host| html! { <b>{ host }{ ": " }</b> }) }{ &record.text }
                { for record.notes.iter().map(|note| html! { <>{ " " }{ &note.text }</> }) }
                { for details.fields.iter().map(|(name, value)| html! {
                    <span class="soft">{ " · " }{ name }{ ": " }{ value }</span>
                }) }
                { " " }<button class="inline" data-test="log-causes"
                    onclick={send.reform(move |_: MouseEvent| Msg::Reveal(pane, at))}>
                    { "Show what could have influenced it" }</button>
            </p>
        }
    }

    /// The logical time of the current event. The line is empty if the event has no host.
    pub(super) fn timestamps(&self) -> Html {
        let (trace, at) = (&self.execution.trace, self.session.cursor());
        html! {
            <p class="told-event" aria-live="polite" data-test="log-clocks"
                style="min-height:21px">
                if trace.record(at).node.is_some() {
                    { "Lamport timestamp " }<b>{ lamport_timestamp(trace, at) }</b>
                    { " · Vector clock " }{ vector(trace, at) }
                }
            </p>
        }
    }
}

/// Renders the vector clock of `event`, followed by the hosts of its entries.
fn vector(trace: &Trace, event: u32) -> Html {
    let mut entries = vector_clock(trace, event);
    let host_count = entries.len();
    if host_count > WHOLE_VECTOR_MAX {
        entries.retain(|(_, count)| *count > 0);
    }
    let rest = if entries.len() > CLOCK_HOSTS_MAX {
        format!(
            ". Only the first {CLOCK_HOSTS_MAX} of {} entries above 0 are listed",
            entries.len()
        )
    } else if entries.len() < host_count {
        ", and 0 for all other hosts".to_string()
    } else {
        String::new()
    };
    entries.truncate(CLOCK_HOSTS_MAX);
    let counts: Vec<String> = entries.iter().map(|(_, count)| count.to_string()).collect();
    let hosts: Vec<&str> = entries.iter().map(|(host, _)| trace.name(*host)).collect();
    html! {
        <>
            <b>{ format!("[{}]", counts.join(", ")) }</b>
            <span class="soft">{ format!(" for {}{rest}", hosts.join(", ")) }</span>
        </>
    }
}
