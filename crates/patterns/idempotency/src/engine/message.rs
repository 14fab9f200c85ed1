//! The messages, timers and notes. The Pay command with its price, and the idempotency key with its
//! hex format, are here too. Their names, sizes and captions are in `text/events.rs`.

use crate::Idempotency;
use sim::{OpId, Span};
use std::fmt::{self, Display};

/// The price of every purchase, in dollars. The texts and the scene also spell the amount out, so
/// search this pattern's folder for it after a change.
pub(crate) const PRICE: u32 = 40;

/// Number of purchases in a rush on Ana's phone. Five attempts in waves cannot serve that many.
pub(crate) const RUSH: u32 = 30;

/// An idempotency key. The service treats it as opaque and never reads its fields.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key {
    /// The phone, and the number of the purchase on that phone.
    pub(crate) purchase: OpId,
    /// The attempt for which the key was created. Always 1 if retries keep their key.
    pub(crate) created_for: u32,
}

/// Shows the key as four hex digits that look random. They are a serial number, scrambled by an odd
/// multiplier. The number has room for 20 attempts and 4 nodes, and wraps after 819 purchases.
impl Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let serial = 20 * u64::from(self.purchase.number - 1) + u64::from(self.created_for - 1);
        let index = 4 * serial + u64::from(self.purchase.node.0);
        write!(f, "{:04x}", (0x7f3a + 0x9e37 * index) & 0xffff)
    }
}

/// One attempt at a purchase. A reply carries a copy, so that the phone knows which attempt is
/// answered. In HTTP, the connection would tell it that.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Request {
    /// The key. With keys off, the service ignores it.
    pub(crate) key: Key,
    /// The number of the attempt, from 1.
    pub(crate) attempt: u32,
}

/// The number of a charge in the service's database, from 1.
pub type ChargeId = u32;

/// The service's answer to a request.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Answer {
    /// This request made the charge.
    Paid(ChargeId),
    /// An earlier request made the charge. A phone treats this like `Paid`.
    Stored(ChargeId),
    /// A request with the same key is running (HTTP 409).
    InProgress,
    /// The service has no free worker (HTTP 503).
    Busy,
}

/// A message.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// From a phone to the service.
    Charge(Request),
    /// From the service to a phone.
    Reply(Request, Answer),
    /// From the service to the warehouse.
    OrderPaid(ChargeId),
    /// From the warehouse to the service.
    Ack(ChargeId),
}

impl Message {
    /// Returns the message's name on the page.
    pub(crate) fn title(&self) -> &'static str {
        self.describe().name
    }

    /// Returns the message's name, followed by the key of a request if keys are switched on.
    pub(crate) fn full_title(&self, settings: &Idempotency) -> String {
        match self {
            Message::Charge(request) if settings.keys => {
                format!("Charge $40 (key {})", request.key)
            }
            _ => self.title().to_string(),
        }
    }
}

/// A timer.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The other customers (the crowd) start their purchases.
    Rush,
    /// The request for the purchase with this number has timed out.
    Timeout(u32),
    /// The backoff is over for the purchase with this number.
    Backoff(u32),
    /// The worker with this number has finished its charge.
    Work(u32),
    /// The worker with this number saves its key, separately from the charge.
    SaveKey(u32),
    /// Resends each `OrderPaid` in the outbox, where it stays until the warehouse acknowledges it.
    Relay,
    /// The key has reached its TTL and is deleted.
    Expire(Key),
}

/// A command for Ana's phone.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Pay {
    /// Starts a new purchase.
    Once,
    /// Starts [`RUSH`] purchases at the same moment.
    Rush,
}

/// An event that a node reports during a step.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Note {
    /// Ana starts a purchase.
    Pays(OpId),
    /// This many purchases start at once, by the other customers or on Ana's phone.
    Rush(u32),
    /// A phone sleeps before it retries a purchase, for a duration between these bounds.
    Sleeps(OpId, Span, Span),
    /// A phone sends a retry.
    Retries(Request),
    /// A phone stops retrying without knowing the result.
    GivesUp(OpId),
    /// A phone learns that its purchase is paid.
    Confirmed(OpId),
    /// The service starts to work on a request.
    Starts(Key),
    /// The service sends a stored reply.
    Replays(Key),
    /// The service rejects a request because another request with the same key is running.
    StillRunning(Key),
    /// The service rejects a request because it has no free worker.
    Sheds,
    /// The service saves a charge.
    Charges(Key, ChargeId),
    /// The service saves a key with its reply.
    SavesKey(Key),
    /// The service deletes a key.
    Expires(Key),
    /// The service sends its outbox again.
    Relays,
    /// The warehouse ships a parcel.
    Ships(ChargeId),
    /// The warehouse recognizes a repeated order.
    Skips(ChargeId),
}
