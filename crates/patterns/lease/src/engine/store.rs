//! The store, which keeps the stock price. It skips duplicate writes and does the fencing check: it
//! rejects a write whose token is lower than the highest one seen.
//!
//! Each lease has a number, called its fencing token. A newer lease always has a higher token.
//! Before a new holder uses the price, it sends its token to the store in a `Load` message. The
//! store then rejects lower tokens. Once the store has seen token 34, for example, it rejects a
//! late `Write` with token 33.

use super::algorithm::Line;
use super::message::{Message, Note};
use crate::Lease;
use lesson::algorithm::SECOND_OCCURRENCE;
use sim::sorted::SortedMap;
use sim::{Context, Input, NodeId, OpId};

/// The state of the store. All of it is durable.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Store {
    /// The price.
    pub(crate) price: i64,
    /// The highest token that it has seen.
    pub(crate) highest: u32,
    /// The token of the last write that it rejected.
    pub(crate) rejected: Option<u32>,
    /// For each node, the sequence number of its last update that the store applied.
    pub(crate) seen: SortedMap<NodeId, u32>,
}

/// The fencing check: accepts a token that equals the highest one seen (the same holder) or exceeds
/// it.
pub(crate) fn admits(highest: u32, token: u32) -> bool {
    token >= highest
}

/// The store's treatment of the tokens on writes.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum TokenPolicy {
    /// Rejects outdated tokens.
    RejectsLower,
    /// Tracks tokens but accepts all of them (a broken rule).
    AcceptsAll,
    /// Ignores tokens.
    Ignores,
    /// Compares tokens, but that has no effect, because every holder gets the same one (a broken
    /// rule).
    SameToken,
}

impl Lease {
    /// Returns how the store treats tokens, for the texts that describe it.
    pub(crate) fn token_policy(&self) -> TokenPolicy {
        if !self.fencing {
            TokenPolicy::Ignores
        } else if !self.is_enabled(Line::RejectLower) {
            TokenPolicy::AcceptsAll
        } else if !self.is_enabled(Line::GrowingToken) {
            TokenPolicy::SameToken
        } else {
            TokenPolicy::RejectsLower
        }
    }

    /// Handles one input at the store.
    pub(crate) fn store_step(
        &self,
        store: &mut Store,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        let Input::Message { from, message } = input else { return };
        match message {
            Message::Load { token } => {
                if self.fencing && store.highest < token {
                    io.line(Line::RememberToken);
                    store.highest = token;
                    io.note(Note::Fenced { token });
                }
                io.send(from, Message::Loaded { token, price: store.price });
            }
            Message::Fetch { trader, number } => {
                io.send(from, Message::Fetched { trader, number, price: store.price });
            }
            Message::Write { number, token, price } if self.is_leased() => {
                self.apply_write(store, (from, number, token, price), io);
            }
            Message::Write { number, price, .. } => {
                io.line(Line::TakePrice);
                if store.record_if_new(from, number) {
                    store.price = price;
                    io.note(Note::Stored { op: OpId { node: from, number }, price });
                }
                io.send(from, Message::Wrote { number });
            }
            _ => {}
        }
    }

    /// Applies a write, unless fencing rejects its token. A duplicate or out-of-order write is
    /// acknowledged but not applied.
    fn apply_write(
        &self,
        store: &mut Store,
        (from, number, token, price): (NodeId, u32, u32, i64),
        io: &mut Context<'_, Self>,
    ) {
        let op = OpId { node: from, number };
        let highest = store.highest;
        if self.fencing && !admits(highest, token) && io.line(Line::RejectLower) {
            store.rejected = Some(token);
            io.note(Note::Rejected { op, price, token, highest });
            io.send(from, Message::Reject { number, token, highest });
            return;
        }
        if self.fencing && highest < token {
            // The pseudocode has `RememberToken` twice. Highlight the one for `Write`, not `Load`.
            io.line(SECOND_OCCURRENCE);
            io.line(Line::RememberToken);
        }
        store.highest = highest.max(token);
        io.line(Line::SetPrice);
        if store.record_if_new(from, number) {
            store.price = price;
            io.note(Note::Accepted { op, price, token });
        }
        io.send(from, Message::Wrote { number });
    }
}

impl Store {
    /// Records update `number` if it is newer than every update that the store has applied from
    /// this node, and returns whether it was. This ensures that no update is applied twice, or
    /// after a later update from the same node.
    fn record_if_new(&mut self, from: NodeId, number: u32) -> bool {
        let is_new = self.seen.get(&from).is_none_or(|seen| *seen < number);
        if is_new {
            self.seen.insert(from, number);
        }
        is_new
    }
}

#[cfg(test)]
mod tests {
    use super::admits;

    /// The example from Kleppmann 2016: the holder of token 33 pauses, the holder of token 34
    /// writes, and the late write with token 33 is rejected.
    #[test]
    fn a_store_rejects_lower_tokens_only() {
        for (highest, token, admitted) in
            [(0, 33, true), (33, 33, true), (33, 34, true), (34, 34, true), (34, 33, false)]
        {
            assert_eq!(admits(highest, token), admitted, "{token} after {highest}");
        }
    }
}
