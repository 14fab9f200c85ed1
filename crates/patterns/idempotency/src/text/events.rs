//! The names of messages, and the captions of timers, commands and notes.

use crate::lesson::pluralize;
use crate::message::{Answer, Message, Note, PRICE, Pay, RUSH, Request, Timer};
use crate::sim::Span;
use std::fmt::{self, Display};

impl Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (name, Request { key, attempt }) = match self {
            Message::OrderPaid(charge) => return write!(f, "ORDER-PAID {charge}"),
            Message::Ack(charge) => return write!(f, "ACK {charge}"),
            Message::Charge(request) => ("CHARGE", request),
            Message::Reply(request, Answer::Paid(_)) => ("PAID", request),
            Message::Reply(request, Answer::Stored(_)) => ("STORED", request),
            Message::Reply(request, Answer::InProgress) => ("RUNNING", request),
            Message::Reply(request, Answer::Busy) => ("BUSY", request),
        };
        write!(f, "{name} {key} try {attempt}")
    }
}

impl Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Rush => "it is time to pay",
            Timer::Timeout(_) => "the request times out",
            Timer::Backoff(_) => "the wait before the retry is over",
            Timer::Work(_) => "the work on a request is done",
            Timer::SaveKey(_) => "the second write is done",
            Timer::Relay => "an OrderPaid is still not acknowledged",
            Timer::Expire(_) => "a key expires",
        })
    }
}

impl Display for Pay {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Pay::Once => write!(f, "pay ${PRICE}"),
            Pay::Rush => write!(f, "pay for {RUSH} purchases at once"),
        }
    }
}

impl Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Note::Pays(purchase) => write!(f, "It starts purchase {}.", purchase.number),
            Note::Rush(count) => write!(f, "It starts {} at once.", pluralize(count, "purchase")),
            Note::Sleeps(_, Span(0), longest) => {
                write!(f, "It waits up to {longest} before it retries.")
            }
            Note::Sleeps(_, _, longest) => write!(f, "It waits {longest} before it retries."),
            Note::Retries(request) => write!(f, "It sends attempt {}.", request.attempt),
            Note::GivesUp(_) => write!(f, "It gives up and shows “Result unknown”."),
            Note::Confirmed(_) => write!(f, "It stops retrying and shows “Paid”."),
            Note::Starts(_) => write!(f, "It starts to charge the card."),
            Note::Replays(key) => write!(f, "It finds key {key} and sends the stored reply."),
            Note::StillRunning(key) => write!(f, "Key {key} is running, so nothing new starts."),
            Note::Sheds => write!(f, "Every worker is busy, so it rejects the request."),
            Note::Charges(_, charge) => write!(f, "It saves charge {charge} of ${PRICE}."),
            Note::SavesKey(key) => write!(f, "It saves key {key} with its reply."),
            Note::Expires(key) => write!(f, "It deletes key {key} and its reply."),
            Note::Relays => write!(f, "It sends every OrderPaid that has no ACK yet."),
            Note::Ships(charge) => write!(f, "It ships a parcel for charge {charge}."),
            Note::Skips(charge) => write!(f, "Charge {charge} has its parcel, so nothing ships."),
        }
    }
}

/// Returns the verbs with which the sentence for a note says that a message is sent.
pub(crate) fn sending_verbs(note: &Note) -> &'static [&'static str] {
    match note {
        Note::Retries(_) | Note::Replays(_) | Note::Relays => &["sends"],
        _ => &[],
    }
}
