//! The "Columns" section of the log viewer, where the user chooses which column holds the host, the
//! event, the time and so on. `crates/logs/src/columns/` makes the initial guess.

use super::msg::Msg;
use logs::{Columns, Meaning};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// Each role that a column can have, with its selector's label and a short name. The summary and
/// the test id use the short name.
const ROLES: [(Meaning, &str, &str); 7] = [
    (Meaning::Host, "Host", "host"),
    (Meaning::Event, "Event", "event"),
    (Meaning::Time, "Time", "time"),
    (Meaning::Clock, "Vector clock", "clock"),
    (Meaning::Message, "Message ID", "message"),
    (Meaning::Request, "Request ID", "request"),
    (Meaning::Receiver, "Sent to", "receiver"),
];

/// The roles that every log needs.
const REQUIRED: [Meaning; 2] = [Meaning::Host, Meaning::Event];

/// A summary of the column mapping that expands into its controls.
pub fn columns(send: &Callback<Msg>, columns: &Columns) -> Html {
    let assigned = columns.all().filter_map(|(name, meaning)| {
        let (_, _, word) = ROLES.iter().find(|(it, ..)| *it == meaning)?;
        Some(format!("“{name}” as the {word}"))
    });
    let select = |(meaning, label, word): (Meaning, &'static str, &'static str)| {
        let chosen = columns.index_of(meaning);
        let selectable = columns.all().enumerate();
        let selectable = selectable.filter(|(_, (_, it))| *it == meaning || !REQUIRED.contains(it));
        let onchange = send.reform(move |event: Event| {
            let select: HtmlSelectElement = event.target_unchecked_into();
            Msg::Column(meaning, select.value().parse().ok())
        });
        html! {
            <label class="soft">{ label }{ " " }
                <select data-test={format!("column-{word}")} {onchange}>
                    if !REQUIRED.contains(&meaning) {
                        <option value="" selected={chosen.is_none()}>{ "none" }</option>
                    }
                    { for selectable.map(|(at, (name, _))| html! {
                        <option key={format!("{at} {}", chosen == Some(at))} value={at.to_string()}
                            selected={chosen == Some(at)}>{ name }</option>
                    }) }
                </select>
            </label>
        }
    };
    html! {
        <details class="columns-read" data-test="log-columns">
            <summary>
                { format!("Columns: {}", assigned.collect::<Vec<String>>().join(", ")) }</summary>
            <p class="row">{ for ROLES.into_iter().map(select) }</p>
            <p class="hint">{ "Events with the same message ID are its sending and its receipts. \
                Events with the same request ID follow each other. With “Sent to”, each row is a \
                message." }</p>
        </details>
    }
}
