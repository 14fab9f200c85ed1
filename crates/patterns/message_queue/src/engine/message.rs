//! The orders, and the messages and timers of the pattern, with their labels.

use pieces::{MessageKind, answer, describe, request};
use std::fmt;

/// A customer. The discriminant is the key that selects a partition.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Customer {
    Ana,
    Ben,
    Cy,
}

impl Customer {
    pub(crate) const ALL: [Customer; 3] = [Customer::Ana, Customer::Ben, Customer::Cy];

    pub(crate) fn name(self) -> &'static str {
        ["Ana", "Ben", "Cy"][self as usize]
    }
}

/// An order. It is shown as "Ana 2" if it is Ana's second one.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Order {
    /// Its position among all orders, from 1.
    pub(crate) number: u32,
    pub(crate) customer: Customer,
    /// Its position among its customer's orders, from 1.
    pub(crate) nth: u32,
    /// Whether it has a bad address, so that packing always fails.
    pub(crate) is_poison: bool,
}

impl Order {
    /// Whether the same customer placed this order after `other`.
    pub(crate) fn follows(self, other: Order) -> bool {
        self.customer == other.customer && self.nth > other.nth
    }
}

impl fmt::Display for Order {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.customer.name(), self.nth)
    }
}

/// A packer's number, from 1.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PackerId(pub u16);

impl fmt::Display for PackerId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Packer {}", self.0)
    }
}

/// The place of a record in the log, and the generation in which the broker handed it out.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Position {
    pub(crate) partition: u32,
    pub(crate) offset: u32,
    pub(crate) generation: u32,
}

/// A message. `turn` pairs a packer's request with its reply, as a TCP connection would. `Stored`
/// counts the appended orders, and `Commit` moves the offset past the record at `position`.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    Order(Order),
    Stored(u32),
    Poll { turn: u32 },
    Record { turn: u32, position: Position, order: Order },
    Ship { turn: u32, order: Order },
    Ack { turn: u32 },
    Commit { turn: u32, position: Position, is_dead: bool },
    Result { turn: u32, is_accepted: bool },
    Heartbeat,
}

describe! {
    impl Message as MessageKind {
        Message::Order(order) => request("Order", 32), "Order {order}";
        Message::Stored(count) => answer("Stored", 4), "Stored {count}";
        Message::Poll { .. } => request("Poll", 4).routine(), "Poll";
        Message::Record { order, .. } => answer("Record", 48), "Record {order}";
        Message::Ship { order, .. } => request("Ship", 36), "Ship {order}";
        Message::Ack { .. } => answer("ACK", 4), "ACK";
        Message::Commit { is_dead: true, .. } => request("Commit", 17), "Dead letter";
        Message::Commit { position, .. } => request("Commit", 17),
            "Commit offset {}", position.offset + 1;
        Message::Result { is_accepted: true, .. } => answer("OK", 5), "Committed";
        Message::Result { .. } => answer("Rejected", 5), "Rejected";
        Message::Heartbeat => request("Heartbeat", 0).routine(), "Heartbeat";
    }
}

impl Message {
    pub(crate) fn turn(self) -> Option<u32> {
        match self {
            Message::Poll { turn }
            | Message::Record { turn, .. }
            | Message::Ship { turn, .. }
            | Message::Ack { turn }
            | Message::Commit { turn, .. }
            | Message::Result { turn, .. } => Some(turn),
            Message::Order(_) | Message::Stored(_) | Message::Heartbeat => None,
        }
    }

    pub(crate) fn order(self) -> Option<Order> {
        match self {
            Message::Order(order) | Message::Record { order, .. } | Message::Ship { order, .. } => {
                Some(order)
            }
            _ => None,
        }
    }
}

#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    Heartbeat,
    Resend,
    Pack,
    /// A try after the third. These go on forever, so a run does not wait for them.
    PackAgain,
    Session(PackerId),
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Heartbeat => f.write_str("a heartbeat is due"),
            Timer::Resend => f.write_str("a request has had no reply for a second"),
            Timer::Pack | Timer::PackAgain => f.write_str("the time to pack is over"),
            Timer::Session(packer) => write!(f, "{packer}'s session has expired"),
        }
    }
}
