//! A trader's last trade as the scene shows it: whether the trader paid "too much" or "too little",
//! and by what amount. For the guarantees, `checks/history.rs` decides which trades are stale.

use crate::Lease;
use crate::engine::message::{Note, SHARES};
use crate::engine::roles::{FIRST_PRICE, Node};
use crate::lesson::Shot;
use crate::sim::NodeId;

#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) struct Trade {
    /// The node that showed the price.
    pub(super) at: NodeId,
    pub(super) paid: i64,
    /// The price that should have been paid. It differs from `paid` only if `paid` was outdated.
    pub(super) correct: i64,
}

impl Trade {
    /// Returns the last trade of `trader`. As in the `FRESH` guarantee, the price counts as
    /// outdated only if it was never the current price between the trader's request and the trade.
    pub(super) fn last(shot: &Shot<'_, Lease>, trader: NodeId) -> Option<Trade> {
        let Node::Trader(state) = shot.world.node(trader) else { return None };
        let (paid, at) = state.last?;
        if shot.world.history().trades.of(trader).is_none() {
            return Some(Trade { at, paid, correct: paid });
        }
        let mut earlier = shot.notes().iter().rev();
        let trade = earlier.find_map(|(_, by, note)| match note {
            Note::Traded { op, .. } if *by == trader => Some(*op),
            _ => None,
        })?;
        // Walk back from the trade to its request, collecting the prices that were set in between,
        // newest first. Then go on to the price that was current at the request.
        let (mut prices, mut is_before_request) = (Vec::new(), false);
        let when_asked = earlier.find_map(|(.., note)| {
            match note {
                Note::Asked { op, .. } if *op == trade => is_before_request = true,
                Note::Changed { price, .. } | Note::Accepted { price, .. } if is_before_request => {
                    return Some(*price);
                }
                Note::Changed { price, .. } | Note::Accepted { price, .. } => prices.push(*price),
                _ => {}
            }
            None
        });
        prices.push(when_asked.unwrap_or(FIRST_PRICE));
        Some(Trade { at, paid, correct: if prices.contains(&paid) { paid } else { prices[0] } })
    }

    pub(super) fn is_stale(self) -> bool {
        self.paid != self.correct
    }

    /// Returns by how many dollars the total for all shares was off, and "too much" or "too
    /// little".
    pub(super) fn error(self) -> (i64, &'static str) {
        let direction = if self.paid > self.correct { "too much" } else { "too little" };
        ((self.paid - self.correct).abs() * SHARES, direction)
    }
}
