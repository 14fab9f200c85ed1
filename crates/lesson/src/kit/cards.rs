//! Shows a crash on a node's card in the inspector: marks the card as bad, and hides the rows whose
//! data was only in memory.

use crate::lesson::{Card, Durability, Tone};
use sim::Status;

/// Returns `card` as it is shown for a node with `status`. A crashed node has lost its memory, so
/// only its durable rows remain.
pub fn adjust_for_node_status(mut card: Card, status: Status) -> Card {
    if status == Status::Down {
        card.tone = Tone::Bad;
        card.rows.retain(|row| row.keep == Durability::Durable);
    }
    card
}
