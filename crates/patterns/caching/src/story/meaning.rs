//! The meaning of the reader's faults for the shop.

use super::Run;
use crate::engine::protocol::{CACHE, DATABASE};
use crate::lesson::telling::Disturbance;

pub(super) fn meaning(run: &Run, fault: &Disturbance, _: u32) -> Option<String> {
    let sentence = match fault {
        Disturbance::Crash(CACHE) => {
            "The cache keeps copies only in memory, so a crash empties it. A server that gets no \
             reply from it asks the database instead."
        }
        Disturbance::Crash(DATABASE) => {
            "The price is safe on disk, but the database answers no query and saves no write while \
             it is down."
        }
        Disturbance::Crash(_) => {
            "A crashed server forgets its open requests and takes no new ones. The price itself is \
             stored in the database."
        }
        Disturbance::Restart(CACHE) => "The cache comes back empty, and has to be filled again.",
        Disturbance::Restart(DATABASE) => {
            "The database answers again with the price on its disk. The servers do not repeat \
             what it has missed."
        }
        Disturbance::Restart(_) => "The server takes requests again, but repeats no earlier one.",
        Disturbance::Split(_) if run.settings.cache => {
            "Messages across the cut are lost. A server can do without the cache, but it needs the \
             database for every miss and every write."
        }
        Disturbance::Split(_) => {
            "Messages across the cut are lost, and a server needs the database for every page."
        }
        _ => return None,
    };
    Some(sentence.to_string())
}
