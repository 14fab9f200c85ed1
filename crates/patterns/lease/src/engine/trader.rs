//! Implements a trader. A trader asks a node for the price and then buys. If no answer arrives in
//! time, the trader gives up. The timeout is in `settings/mod.rs`, and the number of shares per
//! trade is in `message.rs`.

use super::message::{Command, Message, Note, Timer};
use crate::Lease;
use sim::sorted::SortedMap;
use sim::{Context, Input, NodeId, OpId};

/// The state of a trader.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Trader {
    /// The sequence number of the last price request. It survives a crash.
    pub(crate) asked: u32,
    /// The pending price requests by sequence number, each with the node that was asked.
    pub(crate) open: SortedMap<u32, NodeId>,
    /// The price of the last trade, and the node that quoted it.
    pub(crate) last: Option<(i64, NodeId)>,
}

impl Lease {
    /// Handles one input at a trader.
    pub(crate) fn trader_step(
        &self,
        trader: &mut Trader,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        let me = io.me();
        match input {
            Input::Command(Command::Read(at)) => {
                trader.asked += 1;
                let number = trader.asked;
                trader.open.insert(number, at);
                io.note(Note::Asked { op: OpId { node: me, number }, at });
                io.send(at, Message::Ask { number });
                io.arm(Timer::Patience(number), self.reply_timeout());
            }
            Input::Message { message: Message::Price { number, price }, .. } => {
                let Some(at) = trader.open.remove(&number) else { return };
                io.disarm(Timer::Patience(number));
                trader.last = Some((price, at));
                io.note(Note::Traded { op: OpId { node: me, number }, at, price });
            }
            Input::Timer(Timer::Patience(number)) if trader.open.remove(&number).is_some() => {
                io.note(Note::Unanswered { op: OpId { node: me, number } });
            }
            _ => {}
        }
    }
}
