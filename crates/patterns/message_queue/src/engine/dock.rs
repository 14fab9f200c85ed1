//! The dock, where an order takes effect: it ships a parcel, unless it recognizes a repeat.

use super::algorithm::Line;
use super::message::{Message, Order};
use super::note::Note;
use super::protocol::Io;
use crate::MessageQueue;
use sim::{Input, NodeId, SortedMap};

/// The dock's state, which is all on disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Dock {
    /// The order of each parcel, oldest first.
    pub(crate) parcels: Vec<Order>,
    /// The latest turn of each packer.
    pub(crate) turns: SortedMap<NodeId, u32>,
}

impl Dock {
    pub(crate) fn step(&mut self, input: Input<MessageQueue>, io: &mut Io<'_>) {
        let Input::Message { from, message: Message::Ship { turn, order } } = input else { return };
        let latest = self.turns.get(&from).copied().unwrap_or(0);
        if turn < latest {
            return;
        }
        if turn > latest {
            self.turns.insert(from, turn);
            self.ship(order, io);
        }
        io.line(Line::SendAck);
        io.send(from, Message::Ack { turn });
    }

    fn ship(&mut self, order: Order, io: &mut Io<'_>) {
        let is_repeat = self.parcels.contains(&order);
        if is_repeat && io.line(Line::Dedup) {
            io.note(Note::Skipped(order));
            return;
        }
        io.line(Line::ShipParcel);
        self.parcels.push(order);
        io.note(if is_repeat { Note::ShippedAgain(order) } else { Note::Shipped(order) });
    }
}
