//! The meaning of the reader's faults for the shop.

use super::Run;
use crate::engine::algorithm::Line;
use crate::engine::message::Message;
use crate::engine::protocol::{CACHE, DATABASE};
use crate::settings::OnWrite;
use lesson::telling::FaultOrRepair;
use sim::fault::MessageFault;

pub(super) fn meaning(run: &Run, fault: &FaultOrRepair, _: u32) -> Option<String> {
    let sentence = match fault {
        FaultOrRepair::Crash(CACHE) => {
            "The cache keeps copies only in memory, so a crash empties it. A server that gets no \
             reply from it asks the database instead."
        }
        FaultOrRepair::Crash(DATABASE) => {
            "The price is safe on disk, but the database answers no query and saves no write while \
             it is down."
        }
        FaultOrRepair::Crash(_) => {
            "A crashed server forgets its open requests and takes no new ones. The price itself is \
             stored in the database."
        }
        FaultOrRepair::Restart(CACHE) => "The cache comes back empty, and has to be filled again.",
        FaultOrRepair::Restart(DATABASE) => {
            "The database answers again with the price on its disk. The servers do not repeat \
             what it has missed."
        }
        FaultOrRepair::Restart(_) => "The server takes requests again, but repeats no earlier one.",
        FaultOrRepair::Split(_) if run.settings.cache => {
            "Messages across the cut are lost. A server can do without the cache, but it needs the \
             database for every miss and every write."
        }
        FaultOrRepair::Split(_) => {
            "Messages across the cut are lost, and a server needs the database for every page."
        }
        FaultOrRepair::Message(_, MessageFault::Deliver) => return None,
        FaultOrRepair::Message(index, MessageFault::Duplicate) => {
            duplicated(run, *run.end.payloads.get(*index)?)
        }
        FaultOrRepair::Message(index, _) => missing(run, *run.end.payloads.get(*index)?),
        _ => return None,
    };
    Some(sentence.to_string())
}

/// Says how the shop deals with a message that is lost or late.
fn missing(run: &Run, message: Message) -> &'static str {
    let settings = run.settings;
    let tells_cache =
        settings.cache && settings.on_write != OnWrite::Nothing && settings.is_on(Line::DbFirst);
    match message {
        Message::Get(_) | Message::Hit(..) | Message::Miss(..) | Message::Wait(_) => {
            "After 300\u{a0}ms without a reply from the cache, a server asks the database instead, \
             and that read does not fill the cache."
        }
        Message::Query(_) | Message::Row(..) => {
            "A server never repeats a query, so this one read fails unless its price arrives \
             within 3\u{a0}s."
        }
        Message::Set(..) => {
            "Its shopper already has the page, and no Set is repeated, because any other read that \
             misses can fill the cache too."
        }
        Message::Delete(_) | Message::Update(..) => {
            "The server sends this only once, and without it the cache goes on serving any old \
             copy that it has."
        }
        Message::Write(..) => {
            "A server never repeats a write, so the database keeps its price unless this one \
             arrives."
        }
        Message::Saved(..) if tells_cache => {
            "The price is saved, but the server tells the cache only once it has this reply, and \
             never asks again."
        }
        Message::Saved(..) => {
            "The price is saved, but the server cannot confirm that without this reply, and never \
             asks again."
        }
    }
}

fn duplicated(run: &Run, message: Message) -> &'static str {
    match message {
        Message::Get(_) => {
            "The cache answers both as if two readers had asked, but the server shows only one \
             page and queries at most once."
        }
        Message::Query(_) => {
            "The database runs both, which costs it another 100\u{a0}ms, and the server ignores \
             the second result."
        }
        Message::Hit(..) | Message::Miss(..) | Message::Row(..) | Message::Saved(..) => {
            "Each reply names its request, so the server acts on it only once and ignores the \
             second copy."
        }
        Message::Wait(_) => "The second copy at most makes the server start its short wait again.",
        Message::Set(..) if run.settings.leases && run.settings.is_on(Line::CheckToken) => {
            "A lease permits only one fill, so the cache rejects the second copy."
        }
        Message::Set(..) | Message::Update(..) => {
            "The cache stores the same price twice, which adds harm only if the price changes in \
             between."
        }
        Message::Delete(_) => {
            "Deleting twice is safe, because at worst it removes an up-to-date copy, which the \
             next read fetches again."
        }
        Message::Write(..) => {
            "The database remembers which writes it has saved, so it ignores the second copy."
        }
    }
}
