//! The shop (the producer). It numbers its orders, and resends them until the broker has stored
//! them. Without a queue, it sends each order once, straight to the packer.

use super::algorithm::Line;
use super::commands::Command;
use super::message::{Customer, Message, Order, PackerId, Timer};
use super::note::Note;
use super::protocol::{BROKER, Io, RESEND};
use crate::MessageQueue;
use sim::Input;

/// Maximum number of orders that are resent at once, so that a long outage causes no flood.
const WINDOW: usize = 12;

/// The shop's state, which is all on disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Shop {
    pub(crate) orders: Vec<Order>,
    /// Number of orders that need no resending.
    pub(crate) confirmed: u32,
}

impl Shop {
    pub(crate) fn step(
        &mut self,
        settings: &MessageQueue,
        input: Input<MessageQueue>,
        io: &mut Io<'_>,
    ) {
        match input {
            Input::Command(Command::Order(customer)) => {
                self.place(settings, self.next(customer), io)
            }
            Input::Command(Command::Poison(customer)) => {
                self.place(settings, Order { is_poison: true, ..self.next(customer) }, io);
            }
            Input::Command(Command::Rush(count)) => {
                for customer in Customer::ALL.into_iter().cycle().take(count as usize) {
                    self.place(settings, self.next(customer), io);
                }
            }
            Input::Message { message: Message::Stored(count), .. } => {
                io.line(Line::OnStored);
                self.confirmed = self.confirmed.max(count);
                if self.unconfirmed().is_empty() {
                    io.disarm(Timer::Resend);
                }
            }
            Input::Boot | Input::Timer(_) if !self.unconfirmed().is_empty() => {
                io.line(Line::ResendOrders);
                for order in self.unconfirmed().iter().take(WINDOW) {
                    io.send(BROKER, Message::Order(*order));
                }
                io.arm(Timer::Resend, RESEND);
            }
            _ => {}
        }
    }

    pub(crate) fn unconfirmed(&self) -> &[Order] {
        &self.orders[self.confirmed as usize..]
    }

    fn next(&self, customer: Customer) -> Order {
        let previous = self.orders.iter().rfind(|order| order.customer == customer);
        let nth = previous.map_or(1, |order| order.nth + 1);
        Order { number: self.orders.len() as u32 + 1, customer, nth, is_poison: false }
    }

    fn place(&mut self, settings: &MessageQueue, order: Order, io: &mut Io<'_>) {
        io.line(Line::SendOrder);
        io.note(Note::Ordered(order));
        self.orders.push(order);
        if !settings.queue {
            self.confirmed = order.number;
            io.send(settings.node_of(PackerId(1)), Message::Order(order));
            return;
        }
        io.send(BROKER, Message::Order(order));
        // Arming the timer for every order would let steady traffic postpone it forever.
        if self.unconfirmed().len() == 1 {
            io.arm(Timer::Resend, RESEND);
        }
    }
}
