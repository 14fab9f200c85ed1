//! Chooses the messages to draw while a story part is shown in a crowded diagram.
//!
//! Messages are kept or left out in exchanges. An exchange is the messages that one event sends,
//! with their replies. The latest exchanges are kept. Routine ones, such as heartbeats, are kept
//! only if the part has no others.

use super::layout::Plot;
use super::{SpacetimeOptions, detail, routes};
use crate::shapes::Target;
use lesson::run::trace::{Message, MessageOutcome, MessageRole, RecordKind, Trace};
use sim::sorted::{SortedSet, sort_by_key};

/// Maximum number of messages to keep: two rounds between a node and four others.
const KEPT_MAX: usize = 16;

/// Returns the ids of the messages to draw for the part with the events `from..=to`, or `None` if
/// the diagram is not crowded or has no other messages in its window.
pub fn messages_to_draw(
    trace: &Trace,
    options: &SpacetimeOptions,
    (from, to): (u32, u32),
) -> Option<SortedSet<u32>> {
    let plot = Plot::new(trace, to, options);
    if !plot.is_crowded() {
        return None;
    }
    let kept = main_messages(trace, from, to);
    let is_left_out = |id: u32| {
        let message = &trace.messages[id as usize];
        let is_drawn =
            message.send_event <= plot.last_revealed && routes::is_in_window(&plot, message);
        is_drawn && message.send_event != to && !kept.contains(&id)
    };
    let has_others = routes::messages_near_window(&plot).any(is_left_out);
    has_others.then_some(kept)
}

/// Returns the messages of the latest exchanges in the events `from..=to`.
fn main_messages(trace: &Trace, from: u32, to: u32) -> SortedSet<u32> {
    // Messages that arrive in the first event belong to the previous part, and those that are sent
    // in the last event belong to the next one.
    let sent = (from..to).flat_map(|event| &trace.record(event).sent).copied();
    let ended = (from + 1..=to).filter_map(|event| trace.record(event).message);
    let ids: SortedSet<u32> = sent.chain(ended).collect();
    // The sort key of a message's exchange: whether it is routine, and its age.
    let rank = |id: &u32| {
        let request = request_of(trace, &trace.messages[*id as usize]);
        (request.is_routine, to - request.send_event)
    };
    let mut ids: Vec<u32> = ids.iter().copied().collect();
    sort_by_key(&mut ids, rank);
    let mut kept = SortedSet::new();
    for exchange in ids.chunk_by(|a, b| rank(a) == rank(b)) {
        let is_background = rank(&exchange[0]).0 && !rank(&ids[0]).0;
        if is_background || !kept.is_empty() && kept.len() + exchange.len() > KEPT_MAX {
            break;
        }
        kept.extend(exchange);
    }
    kept
}

/// Returns the message that `message` replies to, or else `message` itself.
fn request_of<'t>(trace: &'t Trace, message: &'t Message) -> &'t Message {
    let mut record = trace.record(message.send_event);
    // A reply may have waited for an fsync.
    if let (RecordKind::Fsynced, Some(cause)) = (record.kind, record.cause) {
        record = trace.record(cause);
    }
    let received = record.message.filter(|_| message.role == MessageRole::Answer);
    let received = received.map(|id| &trace.messages[id as usize]);
    received.filter(|request| request.name.from == message.name.to).unwrap_or(message)
}

/// Whether message `id` is drawn. Messages of the current event and highlighted ones always are.
pub(super) fn has_message(plot: &Plot<'_>, id: u32) -> bool {
    let message = &plot.trace.messages[id as usize];
    let ends_now = match message.outcome {
        MessageOutcome::Arrived(at) | MessageOutcome::Lost(at, _) => at == plot.cursor,
        MessageOutcome::InFlight(_) => false,
    };
    plot.message_filter.is_none_or(|only| only.contains(&id))
        || message.send_event == plot.cursor
        || ends_now
        || plot.highlight_state.is_highlighted(Target::Message(id))
}

/// Whether event `at` is drawn. It is left out if it does nothing but send or receive messages that
/// are left out.
pub(super) fn has_event(plot: &Plot<'_>, at: u32) -> bool {
    let record = plot.trace.record(at);
    let mut messages = record.sent.iter().chain(&record.message).peekable();
    plot.message_filter.is_none()
        || messages.peek().is_none()
        || messages.any(|id| has_message(plot, *id))
        || matches!(record.kind, RecordKind::Fault | RecordKind::Command)
        || !record.violated_guarantees.is_empty()
        || detail::has_flag(plot, at)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::patterns::catalog;
    use lesson::link::Link;

    #[test]
    fn a_crowded_diagram_keeps_the_latest_exchanges_and_leaves_out_heartbeats() {
        let trace = catalog().run(&Link::of("state-machine-replication")).expect("a pattern");
        let draw = |lane_height| {
            let options =
                SpacetimeOptions { lane_height, last_revealed: Some(85), ..Default::default() };
            messages_to_draw(&trace, &options, (20, 85))
        };
        let kept = draw(15.0).expect("some are left out");
        assert!((8..=KEPT_MAX).contains(&kept.len()), "{kept:?}");
        assert!(kept.iter().all(|id| !trace.messages[*id as usize].is_routine));
        assert!(draw(42.0).is_none(), "a tall diagram shows every message");
    }
}
