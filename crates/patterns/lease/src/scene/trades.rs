//! A trader's last trade as the scene shows it: whether the trader paid "too much" or "too little",
//! and by what amount. For the guarantees, `checks/history.rs` decides which trades are stale.

use crate::Lease;
use crate::engine::message::{Note, SHARES};
use crate::engine::roles::{FIRST_PRICE, Node};
use lesson::Shot;
use sim::NodeId;

#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) struct Trade {
    /// The node that showed the price.
    pub(super) at: NodeId,
    pub(super) paid: i64,
    /// The price that was current. It differs from `paid` only if `paid` had been replaced.
    pub(super) correct: i64,
    /// Whether `paid` is the newer of the two prices, which a late write has replaced.
    pub(super) is_overwritten: bool,
}

impl Trade {
    /// Returns the last trade of `trader`. As in the `FRESH` guarantee, the price counts as
    /// outdated only if it was never the current price between the trader's request and the trade.
    pub(super) fn last(shot: &Shot<'_, Lease>, trader: NodeId) -> Option<Trade> {
        let Node::Trader(state) = shot.world.node(trader) else { return None };
        let (paid, at) = state.last?;
        if shot.world.history().trades.of(trader).is_none() {
            return Some(Trade { at, paid, correct: paid, is_overwritten: false });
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
        let correct = if prices.contains(&paid) { paid } else { prices[0] };
        let last_begun = earlier.find_map(|(.., note)| match *note {
            Note::Checked { price, .. } | Note::Unchecked { price, .. } => {
                [paid, correct].contains(&price).then_some(price)
            }
            _ => None,
        });
        let is_overwritten = paid != correct && last_begun == Some(paid);
        Some(Trade { at, paid, correct, is_overwritten })
    }

    pub(super) fn is_stale(self) -> bool {
        self.paid != self.correct
    }

    /// Returns by how many dollars the total for all shares was off, and "too much" or "too
    /// little". A trader who has paid the newer price has made no error, so the totals are "apart".
    pub(super) fn error(self) -> (i64, &'static str) {
        let direction = if self.is_overwritten {
            "apart"
        } else if self.paid > self.correct {
            "too much"
        } else {
            "too little"
        };
        ((self.paid - self.correct).abs() * SHARES, direction)
    }
}
