//! The messages, timers and notes, each with its wording.

use lesson::{Phrase, Tone, phrase};
use pieces::{MessageKind, NoteKind, answer, describe, fact, question, request};
use sim::{OpId, Span};
use std::fmt::{self, Display};

pub type Dollars = u32;
/// Identifies a lease. Real tokens are random, and these are counted.
pub type Token = u32;

/// A price that the database has saved. It is shown as its amount.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Price {
    pub(crate) dollars: Dollars,
    /// Number of writes that led to it. No decision of a node depends on this.
    pub(crate) version: u32,
}

impl Display for Price {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.dollars.fmt(f)
    }
}

/// A message. Its `OpId` is the read or write that it belongs to.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    Get(OpId),
    Hit(OpId, Price),
    Miss(OpId, Token),
    Wait(OpId),
    Set(Price, Token),
    Update(OpId, Price),
    Delete(OpId),
    Query(OpId),
    Row(OpId, Price),
    Write(OpId, Dollars),
    Saved(OpId, Price),
}

describe! {
    impl Message as MessageKind {
        Message::Get(_) => question("Get", 8), "Get";
        Message::Hit(_, price) => answer("Hit", 16), "Hit ${price}";
        Message::Miss(..) => answer("Miss", 16), "Miss";
        Message::Wait(_) => answer("Wait", 8), "Wait";
        Message::Set(price, _) => request("Set", 16), "Set ${price}";
        Message::Update(_, price) => request("Update", 16), "Update ${price}";
        Message::Delete(_) => request("Delete", 8), "Delete";
        Message::Query(_) => question("Query", 8), "Query";
        Message::Row(_, price) => answer("Row", 16), "Row ${price}";
        Message::Write(_, price) => request("Write", 16), "Write ${price}";
        Message::Saved(..) => answer("Saved", 8), "Saved";
    }
}

/// Shoppers who open the page one after another.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Shoppers {
    pub(crate) count: u32,
    /// The time between two of their reads.
    pub(crate) gap: Span,
}

#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The shoppers who follow this read are due.
    NextShopper(OpId, Shoppers),
    CacheTimeout(OpId),
    AskAgain(OpId),
    ReadTimeout(OpId),
    LeaseExpiry(Token),
    Expiry,
    QueryDone,
}

impl Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::NextShopper(..) => write!(f, "the next shopper opens the page"),
            Timer::CacheTimeout(read) => write!(f, "the Get for request {} timed out", read.number),
            Timer::AskAgain(read) => write!(f, "the wait of request {} is over", read.number),
            Timer::ReadTimeout(read) => write!(f, "request {} timed out", read.number),
            Timer::LeaseExpiry(_) => write!(f, "a miss has gone unfilled for 1\u{a0}s"),
            Timer::Expiry => write!(f, "the copy's lifetime is over"),
            Timer::QueryDone => write!(f, "a query is done"),
        }
    }
}

/// The node from which a read got its price.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub enum Source {
    Cache,
    Database,
}

/// An event that a node reports, for the captions, the guarantees and the scene.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Note {
    // At a server
    /// A read begins, and its command has this many more.
    Reads(OpId, u32),
    Bypasses(OpId),
    Shown(OpId, Price, Source),
    Failed(OpId),
    Writes(OpId, Dollars),
    Confirmed(OpId, Price),
    // At the cache
    Hit(Price),
    Missed(OpId),
    Leased(OpId, Token),
    Waits(OpId),
    Stored(Price, Token),
    Rejected(Token),
    Updated(OpId, Price),
    Deleted(OpId, Option<Price>),
    Revoked(Token),
    LeaseExpired(Token),
    Expired(Price),
    // At the database
    Queued(OpId, u32),
    Saved(OpId, Price),
}

describe! {
    impl Note as NoteKind with captions {
        Note::Reads(read, _) => fact("reads").begins(read).sending(&["asks"]),
            "The server asks the cache for the price with a Get.";
        Note::Bypasses(_) => fact("bypassed").flag("skips cache", Tone::Warn).sending(SENDS),
            "It skips the cache and sends a Query to the database.";
        Note::Shown(read, price, _) => fact("shown").completes(read),
            "The shopper sees ${price}.";
        Note::Failed(read) => fact("failed").completes(read).flag("read fails", Tone::Bad),
            "The read fails, so the shopper's page does not load.";
        Note::Writes(write, price) => fact("writes").begins(write).sending(SENDS),
            "It sends Write ${price} to the database.";
        Note::Confirmed(write, price) => fact("confirmed").completes(write),
            "The change to ${price} is confirmed.";
        Note::Hit(price) => fact("hit").flag("hit", Tone::Good).sending(REPLIES),
            "It has a copy of the price, so it replies Hit ${price}.";
        Note::Missed(_) => fact("missed").flag("miss", Tone::Plain).sending(REPLIES),
            "It has no copy, so it replies Miss.";
        Note::Leased(_, token) => fact("leased").sending(&["grants"]),
            "It grants a lease for one Set: token {token}.";
        Note::Waits(_) => fact("waits").flag("wait", Tone::Plain).sending(REPLIES),
            "It has no copy, but it has already granted a lease, so it replies Wait.";
        Note::Stored(price, _) => fact("stored").flag("filled", Tone::Plain),
            "It stores ${price} as its copy.";
        Note::Rejected(token) => fact("rejected").flag("Set rejected", Tone::Good),
            "It rejects the Set, because token {token} is no longer valid.";
        Note::Updated(_, price) => fact("updated").flag("updated", Tone::Plain),
            "It stores ${price} as its copy.";
        Note::Deleted(_, Some(price)) => fact("deleted").flag("deleted", Tone::Plain),
            "It deletes its copy of ${price}.";
        Note::Deleted(_, None) => fact("deleted").flag("no copy", Tone::Plain),
            "It has no copy to delete.";
        Note::Revoked(token) => fact("revoked"), "It revokes token {token}.";
        Note::LeaseExpired(token) => fact("lease-expired").flag("lease expired", Tone::Warn),
            "Token {token} expires, so the next miss gets a new lease.";
        Note::Expired(price) => fact("expired").flag("expired", Tone::Plain),
            "It deletes its copy of ${price}.";
        Note::Queued(_, 1) => fact("queued"), "It starts to look up the price.";
        Note::Queued(_, 8) => fact("queued").flag("8 in line", Tone::Warn),
            "The query is number 8 in line, so it waits up to 700\u{a0}ms for its turn.";
        Note::Queued(_, 20) => fact("queued").flag("20 in line", Tone::Bad),
            "The query is number 20 in line, so it waits up to 1.9\u{a0}s for its turn.";
        Note::Queued(_, place) => fact("queued"),
            "It is busy, so this query waits as number {place} in line.";
        Note::Saved(_, price) => fact("saved").flag("saved", Tone::Plain).sending(REPLIES),
            "It saves ${price} and replies Saved.";
    }
}

const SENDS: &[&str] = &["sends"];
const REPLIES: &[&str] = &["replies"];

/// The narrator's wording for the flagged notes.
pub(crate) const FACTS: &[Phrase] = &[
    phrase("bypassed", "The cache does not answer", "The database has to take its load."),
    phrase("failed", "A read times out", ""),
    phrase("hit", "A hit", "The database is not asked."),
    phrase("missed", "A miss", "The server has to ask the database."),
    phrase("waits", "A reader has to wait", "Only the lease holder may fill the cache."),
    phrase("stored", "The cache is filled", ""),
    phrase("rejected", "A Set comes too late", "Its price could be stale by now."),
    phrase("updated", "An Update arrives", ""),
    phrase("deleted", "A Delete arrives", ""),
    phrase("lease-expired", "The lease expires", ""),
    phrase("expired", "The copy expires", ""),
    phrase("queued", "Queries pile up", ""),
    phrase("saved", "The price changes", ""),
];
