//! The text of the nodes' cards in the inspector, of their badges ("#33"), and of the lease bars in
//! the diagram ("holds, token 33").

use crate::engine::client::{PendingWrite, Stage};
use crate::engine::message::SHARES;
use crate::engine::store::TokenPolicy;
use crate::text::names::{comparison, node, price};
use lesson::kit::names::letter;
use sim::{LocalTime, NodeId};

pub const OWN_COPY: &str = "own copy";
pub const ASKS_THE_STORE: &str = "none: it asks the store";
pub const HAS_TO_ASK: &str = "asks the store";
pub const UNKNOWN: &str = "?";
pub const LEASE: &str = "lease";
pub const NONE: &str = "none";
pub const RELEASES: &str = "releases it";
pub const WHEN_FINISHED: &str = "when its updates are finished";
pub const REQUESTS: &str = "requests sent";
pub const UPDATES: &str = "updates asked for";
pub const WAITS: &str = "waits";
pub const UNTIL_ALL_EXPIRED: &str = "until every old lease has expired";
pub const FREE: &str = "free";
pub const GRANTS_NOTHING: &str = "waits, grants nothing";
pub const LEASE_IS_FREE: &str = "The lease is free";
pub const HIGHEST: &str = "highest token";
pub const ON_DISK: &str = "on disk";
pub const WILL_BE_TOLD: &str = "will be told";
pub const PRICE: &str = "price";
pub const REJECTED: &str = "last rejected token";
pub const NOT_ASKED: &str = "No node asks it";
pub const QUESTIONS: &str = "questions asked";
pub const LAST_TRADE: &str = "last trade";
pub const STALE_TRADES: &str = "trades at outdated prices";
pub const NO_TRADE: &str = "No trade yet";
pub const DOWN: &str = "crashed";
pub const TOKEN: &str = "token";
pub const NO_TOKEN: &str = "–";
pub const SINCE: &str = "since";
pub const UNTIL: &str = "until";
pub const ABOUT_TOKEN: &str = "The fencing token, which the store compares.";
pub const ABOUT_SINCE: &str = "When this node began to count, on its own clock.";
pub const ABOUT_UNTIL: &str = "When its time is up, on its own clock.";
pub const THE_LEASE: &str = "the lease";
pub const WAITING: &str = "waits, grants nothing";

/// Formats a token as "#33". This is the badge of a holder, of a coordinator that has granted
/// the lease, and of the store.
pub fn token(token: u32) -> String {
    format!("#{token}")
}

/// Returns the caption that accompanies the price on a node's card: whether the node holds the
/// lease.
pub fn lease_caption(holds: bool) -> &'static str {
    if holds { "lease" } else { "no lease" }
}

pub fn promised(holder: NodeId) -> String {
    letter(holder.0).to_string()
}

// Labels of the bars that mark a lease on a node's lane in the diagram.

pub fn holds(token: u32) -> String {
    format!("holds, token {token}")
}

pub fn reserved_for(holder: NodeId, token: Option<u32>) -> String {
    let holder = letter(holder.0);
    match token {
        Some(token) => format!("{holder} has it, token {token}"),
        None => format!("promised to {holder}"),
    }
}

// A client.

pub fn shows(own: i64, is_stale: bool) -> String {
    let state = if is_stale { "stale" } else { "up to date" };
    format!("shows {}, {state}", price(own))
}

pub fn overwrote(replaced: i64) -> String {
    format!("overwrote {}", price(replaced))
}

pub fn copy(own: i64, current: i64) -> String {
    if own == current {
        format!("{}, up to date", price(own))
    } else {
        format!("{}, stale: the price is {}", price(own), price(current))
    }
}

pub fn token_until(token: u32, end: LocalTime) -> String {
    format!("token {token}, until {end} on its clock")
}

pub fn request(number: u32) -> String {
    format!("request {number}")
}

pub fn asks(renews: Option<u32>, sent: LocalTime) -> String {
    match renews {
        Some(token) => format!("to renew token {token}, sent at {sent}"),
        None => format!("for the lease, sent at {sent}"),
    }
}

pub fn update(number: u32) -> String {
    format!("update {number}")
}

pub fn writes(write: &PendingWrite) -> String {
    let how = match write.stage {
        Stage::Working => "not sent yet",
        Stage::Sent => "sent",
        Stage::Unknown => "outcome unknown",
    };
    format!("{} with token {}, {how}", price(write.price), write.token)
}

// A coordinator.

pub fn holder_until(holder: NodeId, end: LocalTime) -> String {
    format!("{}, until {end} on its clock", node(holder))
}

pub fn has_the_lease(holder: NodeId) -> String {
    format!("{} has the lease", node(holder))
}

pub fn on_disk(holder: NodeId, token: u32) -> String {
    format!("{}, token {token}", node(holder))
}

pub fn token_name(token: u32) -> String {
    format!("token {token}")
}

pub fn being_written(to: NodeId) -> String {
    format!("for {}, is being written to disk", node(to))
}

// The store.

pub fn highest(token: u32, policy: TokenPolicy) -> String {
    match (token, policy) {
        (0, TokenPolicy::Ignores) => "none: it does not look at tokens".to_string(),
        (0, _) => "none yet".to_string(),
        (_, TokenPolicy::RejectsLower | TokenPolicy::SameToken) => {
            format!("{token}, rejects lower ones")
        }
        (_, TokenPolicy::AcceptsAll) => format!("{token}, takes lower ones, too"),
        (_, TokenPolicy::Ignores) => format!("{token}, does not look at them"),
    }
}

pub fn store(highest: u32, rejected: Option<u32>) -> String {
    match (rejected, highest) {
        (Some(rejected), _) => format!("rejected {}", comparison(rejected, highest)),
        (None, 0) => "no token seen".to_string(),
        (None, _) => format!("highest token {highest}"),
    }
}

pub fn last_update(who: NodeId) -> String {
    format!("last update of {}", node(who))
}

// A trader.

pub fn trade(paid: i64, at: NodeId) -> String {
    format!("{SHARES} shares at {}, shown by {}", price(paid), node(at))
}

pub fn stale(count: u32, error: i64) -> String {
    format!("{count}, off by {}", price(error))
}

pub fn off_by(error: i64) -> String {
    format!("stale: off by {}", price(error))
}

pub fn paid(paid: i64, at: NodeId) -> String {
    format!("paid {} at {}", price(paid), node(at))
}

pub fn question(number: u32) -> String {
    format!("question {number}")
}

pub fn waits_for(at: NodeId) -> String {
    format!("waits for {}", node(at))
}
