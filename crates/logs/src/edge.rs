//! Defines `Edge`, which says that one event of a log happened before another. The diagram draws
//! most edges as arrows.
//!
//! Edges come from `clocks`, `message_pairs`, `message_rows`, `request_ids` and `formats::spans`.

/// A happened-before edge between two log entries at different hosts. `from` and `to` are entry
/// indexes.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) struct Edge {
    pub(super) from: u32,
    pub(super) to: u32,
    pub(super) kind: EdgeKind,
}

#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) enum EdgeKind {
    /// The source happened before the target, but the event that sent the message is not in the
    /// log. Such an edge affects the order of events and is not drawn as an arrow.
    Order,
    Message,
    Call,
    Return,
}

impl Edge {
    pub(super) fn is_arrow(&self) -> bool {
        self.kind != EdgeKind::Order
    }
}

/// Renumbers the ends of `edges` after their `count` entries have been reversed.
pub(super) fn reverse(edges: &mut [Edge], count: usize) {
    let last = count as u32 - 1;
    for edge in edges {
        (edge.from, edge.to) = (last - edge.from, last - edge.to);
    }
}
