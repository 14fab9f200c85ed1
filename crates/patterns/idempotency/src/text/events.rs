//! Describes the messages and the notes, and has the labels of timers and commands.

use crate::engine::message::{Answer, Message, Note, PRICE, Pay, RUSH, Request, Timer};
use crate::engine::protocol::CROWD;
use crate::engine::service::WORKERS;
use lesson::{Tone, pluralize};
use pieces::{MessageKind, NoteKind, answer, describe, fact, request};
use sim::{OpId, Span};
use std::fmt::{self, Display};

// A key takes 16 bytes, and an amount or an id takes 8.
describe! {
    impl Message as MessageKind {
        Message::Charge(it) => request("Charge $40", 16 + 8), "CHARGE {}", label(it);
        Message::Reply(to, Answer::Paid(_)) => answer("Paid", 8), "PAID {}", label(to);
        Message::Reply(to, Answer::Stored(_)) => answer("Paid (stored)", 8), "STORED {}", label(to);
        Message::Reply(to, Answer::InProgress) => answer("Still running", 0),
            "RUNNING {}", label(to);
        Message::Reply(to, Answer::Busy) => answer("Busy", 0), "BUSY {}", label(to);
        Message::OrderPaid(charge) => request("OrderPaid", 8), "ORDER-PAID {charge}";
        Message::Ack(charge) => answer("ACK", 8), "ACK {charge}";
    }
}

fn label(Request { key, attempt }: Request) -> impl Display {
    fmt::from_fn(move |f| write!(f, "{key} try {attempt}"))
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

// The purchases of the other customers (the crowd) have no milestones, because all start in one
// step.
describe! {
    impl Note as NoteKind with captions {
        Note::Pays(id) => fact("pays").begins(id).sending(SENDS),
            "The phone sends “Charge ${PRICE}” to the payment service.";
        Note::Rush(count) => fact("pays").sending(SENDS),
            "It sends {} to the payment service.", pluralize(count, "charge request");
        Note::Sleeps(_, Span(0), longest) => fact("backs-off"),
            "It waits up to {longest} before it retries.";
        Note::Sleeps(_, _, longest) => fact("backs-off"), "It waits {longest} before it retries.";
        Note::Retries(_) => fact("retries").sending(&["retries"]), "It retries “Charge ${PRICE}”.";
        Note::GivesUp(_) => fact("gives-up").flag("gives up", Tone::Bad),
            "It gives up without knowing the result.";
        Note::Confirmed(OpId { node: CROWD, .. }) => fact("confirmed"), "{CONFIRMED}.";
        Note::Confirmed(id) => fact("confirmed").completes(id), "{CONFIRMED}.";
        Note::Starts(_) => fact("starts"), "It starts to charge the card.";
        Note::Replays(key) => fact("replays").flag("known key", Tone::Good).sending(SENDS),
            "It finds key {key} in its database and sends the stored reply, charging nothing.";
        Note::StillRunning(key) => fact("still-running").sending(REPLIES),
            "It is already working on key {key}, so it replies “Still running”.";
        Note::Sheds => fact("busy").sending(REPLIES),
            "It is at its limit of {WORKERS} running requests, so it replies “Busy”.";
        Note::Charges(_, charge) => fact("charged"), "It saves charge {charge}.";
        Note::SavesKey(key) => fact("saves-key"), "It also saves key {key}.";
        Note::Expires(key) => fact("expires").flag("key expired", Tone::Warn),
            "It deletes key {key} and its stored reply.";
        Note::Relays => fact("relays").sending(SENDS),
            "It sends each unacknowledged OrderPaid to the warehouse.";
        Note::Ships(charge) => fact("ships").sending(SENDS),
            "It ships a parcel for charge {charge}.";
        Note::Skips(charge) => fact("skips").flag("known order", Tone::Good).sending(SENDS),
            "Charge {charge} already has its parcel, so it skips the repeat and sends an ACK.";
    }
}

const SENDS: &[&str] = &["sends"];
const REPLIES: &[&str] = &["replies"];
const CONFIRMED: &str = "It now knows that the payment went through";
