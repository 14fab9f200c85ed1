//! Finds how each price change and each trade ended.

use super::Run;
use crate::engine::message::{Message, Note};
use lesson::run::trace::MessageOutcome;
use sim::{NodeId, OpId};

#[derive(Copy, Clone, PartialEq, Eq)]
pub(crate) enum Fate {
    Stored,
    /// The store rejected the write, because it had seen this token.
    Fenced(u32),
    /// The node rejected the request.
    NoLease,
    /// The node lost its lease before it sent the write.
    Dropped,
    /// The write had no effect at the store by the end of the run.
    Missing,
}

/// A request to change the price.
#[derive(Copy, Clone)]
pub(crate) struct Update {
    pub(crate) op: OpId,
    pub(crate) price: i64,
    /// The fencing token, or 0 for none.
    pub(crate) token: u32,
    pub(crate) began: u32,
    pub(crate) ended: u32,
    pub(crate) fate: Fate,
}

impl Update {
    pub(crate) fn all(run: &Run) -> Vec<Update> {
        let begun = run.notes(0).iter().filter_map(|(began, _, note)| {
            let (op, price, token) = match *note {
                Note::Checked { op, price, token } | Note::Unchecked { op, price, token } => {
                    (op, price, token)
                }
                Note::Changed { op, price } | Note::NotHolder { op, price } => (op, price, 0),
                _ => return None,
            };
            let end = run.find_note_from(*began, |note| fate_of(op, note));
            let (ended, fate) = end.unwrap_or((run.trace.last(), Fate::Missing));
            Some(Update { op, price, token, began: *began, ended, fate })
        });
        begun.collect()
    }

    /// Returns the node's first change to this price.
    pub(crate) fn find(run: &Run, node: NodeId, price: i64) -> Option<Update> {
        Update::all(run).into_iter().find(|it| it.op.node == node && it.price == price)
    }

    /// Like [`Update::find`], but only if the store accepts the change.
    pub(crate) fn stored(run: &Run, node: NodeId, price: i64) -> Option<Update> {
        Update::find(run, node, price).filter(|it| it.fate == Fate::Stored)
    }

    /// Returns the event at which its write is first lost.
    pub(crate) fn first_loss(&self, run: &Run) -> Option<u32> {
        let mut sent = run.trace.messages.iter().zip(run.end.payloads);
        sent.find_map(|(message, payload)| match (message.outcome, payload) {
            (MessageOutcome::Lost(at, _), Message::Write { number, .. })
                if (message.name.from, *number) == (self.op.node, self.op.number) =>
            {
                Some(at)
            }
            _ => None,
        })
    }
}

fn fate_of(wanted: OpId, note: &Note) -> Option<Fate> {
    let (op, fate) = match *note {
        Note::Accepted { op, .. } | Note::Stored { op, .. } => (op, Fate::Stored),
        Note::Rejected { op, highest, .. } => (op, Fate::Fenced(highest)),
        Note::NotHolder { op, .. } => (op, Fate::NoLease),
        Note::Dropped { op, .. } => (op, Fate::Dropped),
        _ => return None,
    };
    (op == wanted).then_some(fate)
}

/// A trader's attempt to buy.
#[derive(Copy, Clone)]
pub(crate) struct Trade {
    pub(crate) trader: NodeId,
    pub(crate) node: NodeId,
    pub(crate) began: u32,
    pub(crate) ended: u32,
    /// The price, or `None` if the trader got no answer.
    pub(crate) paid: Option<i64>,
}

impl Trade {
    pub(crate) fn all(run: &Run) -> Vec<Trade> {
        let begun = run.notes(0).iter().filter_map(|(began, _, note)| {
            let Note::Asked { op: asked, at: node } = *note else { return None };
            let end = run.find_note_from(*began, |note| match *note {
                Note::Traded { op, price, .. } if op == asked => Some(Some(price)),
                Note::Unanswered { op } if op == asked => Some(None),
                _ => None,
            });
            let (ended, paid) = end.unwrap_or((run.trace.last(), None));
            Some(Trade { trader: asked.node, node, began: *began, ended, paid })
        });
        begun.collect()
    }

    /// Returns the first trade at `node` that begins after `event`.
    pub(crate) fn after(run: &Run, event: u32, node: NodeId) -> Option<Trade> {
        Trade::all(run).into_iter().find(|it| it.node == node && it.began > event)
    }

    /// Whether the node answered from its own copy.
    pub(crate) fn is_from_copy(&self, run: &Run) -> bool {
        let Some(answered) = run.trace.record(self.ended).cause else { return false };
        matches!(run.notes(answered), [(at, _, Note::Shown { .. }), ..] if *at == answered)
    }

    /// Returns the current price, if the trade counts as stale.
    pub(crate) fn missed_price(&self, run: &Run) -> Option<i64> {
        run.end.world.history().trades.of(self.trader)?;
        run.at(self.ended, |shot| {
            let history = shot.world.history();
            (history.trades.stale > shot.before.history().trades.stale).then(|| history.price())
        })
    }
}
