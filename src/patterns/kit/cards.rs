//! Adapts the inspector card of a crashed node: marks it as bad, and hides the rows that were only
//! in memory.

use crate::lesson::{Card, Durability, Tone};
use crate::sim::Status;

/// Returns `card` as it is shown for a node with `status`. A crashed node has lost its memory, so
/// only its durable rows remain.
pub(crate) fn with_status(mut card: Card, status: Status) -> Card {
    if status == Status::Down {
        card.tone = Tone::Bad;
        card.rows.retain(|row| row.keep == Durability::Durable);
    }
    card
}
