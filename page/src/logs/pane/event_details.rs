//! Shows the details of a log's current event: its line, time, host, text and fields. Has the
//! button "Show what could have influenced it".

use super::Pane;
use crate::logs::msg::Msg;
use yew::prelude::*;

impl Pane {
    /// The details of the current event.
    pub(super) fn event(&self, send: &Callback<Msg>, pane: usize) -> Html {
        let (trace, at) = (&self.execution.trace, self.session.cursor);
        let (record, details) = (trace.record(at), &self.execution.told[at as usize]);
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
}
