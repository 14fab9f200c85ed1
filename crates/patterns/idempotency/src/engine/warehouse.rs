//! Implements the warehouse, an idempotent consumer. It ships one parcel for each charge, skips a
//! repeated order, and acknowledges every order.

use super::algorithm::Line;
use super::message::{ChargeId, Message, Note};
use super::protocol::Io;
use crate::Idempotency;
use sim::{Input, SortedMap};

/// The state of the warehouse, all of it on disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Warehouse {
    /// The number of parcels shipped for each charge that the warehouse has seen.
    pub(crate) parcels: SortedMap<ChargeId, u32>,
}

impl Warehouse {
    /// Returns whether an order for `charge` has arrived.
    pub(crate) fn has_seen(&self, charge: ChargeId) -> bool {
        self.parcels.contains_key(&charge)
    }

    /// Returns the number of parcels shipped in all.
    pub(crate) fn shipped(&self) -> u32 {
        self.parcels.values().sum()
    }

    /// Handles one input.
    pub(crate) fn step(&mut self, input: Input<Idempotency>, io: &mut Io<'_>) {
        let Input::Message { from, message: Message::OrderPaid(charge) } = input else { return };
        io.line(Line::OnOrder);
        if io.line(Line::ShipOnce) && self.has_seen(charge) {
            io.note(Note::Skips(charge));
        } else {
            io.line(Line::Ship);
            *self.parcels.entry(charge).or_insert(0) += 1;
            io.note(Note::Ships(charge));
        }
        io.line(Line::SendAck);
        io.send(from, Message::Ack(charge));
    }
}
