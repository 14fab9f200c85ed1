//! Checks sentences that say that a message is on its way, or has not arrived.

use super::{Text, node_named};
use lesson::run::Trace;
use lesson::run::trace::{FaultIntervalKind, Message, MessageOutcome};

/// Passages that need a message in flight.
const IN_FLIGHT: &[&str] = &["still on its way", "still in flight"];
/// Passages that say that a node lacks a message, as in "the handoff from Node C has not arrived".
const AWAITED: &[&str] = &["has not arrived", "waits for the"];

pub(super) fn check(trace: &Trace, text: &Text<'_>) -> Result<(), String> {
    let says = |passages: &[&str]| passages.iter().any(|passage| text.words.contains(passage));
    if says(IN_FLIGHT) && !trace.messages.iter().any(|it| is_in_flight(it, text.at)) {
        return Err("no message is in flight".to_string());
    }
    if says(AWAITED) && has_arrived(trace, text) == Some(true) {
        return Err("that message has arrived".to_string());
    }
    Ok(())
}

fn is_in_flight(message: &Message, at: u32) -> bool {
    let has_ended = message.outcome.has_ended_by(at);
    message.send_event <= at && !has_ended
}

/// Whether the message that the text calls "the KIND from NODE" has arrived. Returns `None` if the
/// text names no message in that way.
fn has_arrived(trace: &Trace, text: &Text<'_>) -> Option<bool> {
    let (before, after) = text.words.split_once(" from ")?;
    let (kind, from) = (before.rsplit(' ').next()?, node_named(trace, after)?);
    let of_kind: Vec<&Message> = (trace.messages.iter())
        .filter(|it| (it.name.from, Some(it.name.to)) == (from, text.node))
        .filter(|it| it.label.to_lowercase().starts_with(kind))
        .collect();
    // A new map starts a new round of handoffs, so earlier ones do not count. Rounds can overlap
    // only if a rule is off.
    let new_maps = (0..=text.at).filter(|at| announces_new_map(trace, *at));
    let rounds: Vec<u32> = new_maps.collect();
    if rounds.len() > 1 && !trace.algorithm.off.is_empty() {
        return None;
    }
    let since = rounds.last().copied().unwrap_or(0);
    let mut current = of_kind.iter().filter(|it| {
        it.copy_of.map_or(it.send_event, |id| trace.messages[id as usize].send_event) > since
    });
    Some(current.any(|it| match it.outcome {
        MessageOutcome::Arrived(end) => end <= text.at && !has_restarted(trace, text, end),
        _ => false,
    }))
}

fn announces_new_map(trace: &Trace, at: u32) -> bool {
    trace.record(at).notes.iter().any(|note| note.fact_id == "new-map")
}

/// Whether the text's node has crashed since event `since`, which loses a message in its memory.
fn has_restarted(trace: &Trace, text: &Text<'_>, since: u32) -> bool {
    trace.fault_intervals.iter().any(|it| {
        text.node.map(FaultIntervalKind::Down) == Some(it.kind.clone())
            && (since..=text.at).contains(&it.start_event)
    })
}
