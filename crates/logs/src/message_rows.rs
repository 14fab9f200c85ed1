//! Imports a table row with `from` and `to` columns as a message. It gets one send event, and each
//! receiver gets a receive event and an arrow. A dropped or lost message has no arrow. Neither has
//! a message to `*`, to `all` or to the sender itself.

use super::columns::{Meaning, leaf, rank};
use super::draft::Draft;
use super::edge::{Edge, EdgeKind};
use super::entry::{Entry, excerpt};
use super::limits::RECORDS_MAX;
use super::time_slices::checkpoint;
use super::words::{is_in, prefix, words};
use sim::sorted::SortedSet;

/// The prefix that `add_message` puts before the text of a send event.
const SENDS: &str = "sends ";
const LOSSES: &str = "drop dropped lost loss timeout timedout timed undelivered undeliverable \
    unreachable discarded failed";
pub(super) const TO_ITSELF: &str = "goes from a host to itself, so it has no arrow";

/// Adds the send event, the receive events and the arrows for `row`, and returns whether the
/// message reaches any receiver. `to` is the row's receiver cell. `senders` holds all
/// hosts that send a message in this table.
pub(super) fn add_message(
    draft: &mut Draft,
    row: Entry,
    to: &str,
    senders: &SortedSet<String>,
) -> bool {
    // Clear the message ID, so that these events are not paired again by ID. The row already gives
    // both ends, and its ID may be unique only per sender.
    let row = Entry { message_id: String::new(), ..row };
    let from = draft.entries.len() as u32;
    draft.entries.push(Entry { text: format!("{SENDS}{}", row.text), ..row.clone() });
    if is_lost(&row) {
        let text = "this row's status says that the message did not arrive, so it has no arrow.";
        draft.notes.add_line(row.line, text);
        return false;
    }
    let is_sender = |name: &str| senders.contains(name);
    let mut is_delivered = false;
    for name in if is_sender(to) { vec![to] } else { split(to) } {
        if is_in(name, "* all broadcast everyone everybody others") && !is_sender(name) {
            draft.notes.add_remark("broadcast", row.line, || {
                format!("“{name}” does not say who received this broadcast, so it has no arrow.")
            });
            continue;
        }
        // Only the first receipt copies the whole row. Further ones get just the time and the start
        // of the text, so that a long list of receivers cannot multiply the log's size.
        let receipt = if !is_delivered {
            Entry { clock: None, ..row.clone() }
        } else if draft.entries.len() < RECORDS_MAX {
            let (text, timestamp) = (prefix(&row.text).into(), prefix(&row.timestamp).into());
            Entry { line: row.line, text, timestamp, ..Entry::default() }
        } else {
            draft.omitted += 1;
            continue;
        };
        if name == row.host {
            draft.notes.add_remark(TO_ITSELF, row.line, || format!("this message {TO_ITSELF}."));
        } else {
            let to = draft.entries.len() as u32;
            draft.edges.push(Edge { from, to, kind: EdgeKind::Message });
        }
        let text = format!("receives {}", receipt.text);
        draft.entries.push(Entry { host: name.to_string(), text, ..receipt });
        is_delivered = true;
    }
    if to.contains([',', ';', '|']) && !is_sender(to) {
        draft.notes.add_remark("receivers", row.line, || {
            format!("“{}” is read as a list of receivers.", excerpt(to))
        });
    }
    is_delivered
}

/// Splits `b,c` or `["b", "c"]` into distinct names.
fn split(list: &str) -> Vec<&str> {
    let inside = list.strip_prefix('[').and_then(|it| it.strip_suffix(']')).unwrap_or(list);
    let names = inside.split([',', ';', '|']).map(|it| it.trim().trim_matches(['"', '\'']));
    let mut seen = SortedSet::new();
    names.filter(|name| !name.is_empty() && seen.insert(*name)).collect()
}

/// Whether a field says that the message did not arrive.
fn is_lost(entry: &Entry) -> bool {
    entry.fields.iter().any(|(name, value)| match leaf(name).as_str() {
        "status" | "state" | "result" | "outcome" | "fate" | "delivery" | "deliverystatus" => {
            let has = |list: &str| words(value).any(|word| is_in(word, list));
            if has("not never") { has("delivered received") } else { has(LOSSES) }
        }
        "dropped" | "lost" => is_in(value, "true yes y 1"),
        "delivered" => is_in(value, "false no n 0"),
        _ => false,
    })
}

/// Returns the indexes of the send events that [`add_message`] left without a receipt, because a
/// field of their row says that the message did not arrive.
pub(super) async fn lost_sends(entries: &[Entry]) -> Vec<u32> {
    let mut lost = Vec::new();
    for (at, entry) in entries.iter().enumerate() {
        checkpoint(at).await;
        // Skip sends that have a message ID. Pairing by ID decides whether those were received.
        let is_send = entry.message_id.is_empty() && entry.text.starts_with(SENDS);
        let is_receiver = |name: &str| matches!(rank(name), Some((Meaning::Receiver, _)));
        if is_send && is_lost(entry) && entry.fields.iter().any(|(name, _)| is_receiver(name)) {
            lost.push(at as u32);
        }
    }
    lost
}
