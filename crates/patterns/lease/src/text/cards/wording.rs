//! The text of the nodes' cards in the inspector, of their badges ("#33"), and of the lease bars in
//! the diagram ("holds, token 33").

use crate::engine::client::{PendingWrite, Stage};
use crate::engine::message::SHARES;
use crate::engine::store::TokenPolicy;
use crate::text::names::{comparison, node, price};
use lesson::kit::names::letter;
use sim::{LocalTime, NodeId};

pub(crate) const OWN_COPY: &str = "own copy";
pub(crate) const ASKS_THE_STORE: &str = "none: it asks the store";
pub(crate) const HAS_TO_ASK: &str = "asks the store";
pub(crate) const UNKNOWN: &str = "?";
pub(crate) const LEASE: &str = "lease";
pub(crate) const NONE: &str = "none";
pub(crate) const RELEASES: &str = "releases it";
pub(crate) const WHEN_FINISHED: &str = "when its updates are finished";
pub(crate) const REQUESTS: &str = "requests sent";
pub(crate) const UPDATES: &str = "updates asked for";
pub(crate) const WAITS: &str = "waits";
pub(crate) const UNTIL_ALL_EXPIRED: &str = "until every old lease has expired";
pub(crate) const FREE: &str = "free";
pub(crate) const GRANTS_NOTHING: &str = "waits, grants nothing";
pub(crate) const LEASE_IS_FREE: &str = "The lease is free";
pub(crate) const HIGHEST: &str = "highest token";
pub(crate) const ON_DISK: &str = "on disk";
pub(crate) const WILL_BE_TOLD: &str = "will be told";
pub(crate) const PRICE: &str = "price";
pub(crate) const REJECTED: &str = "last rejected token";
pub(crate) const NOT_ASKED: &str = "No node asks it";
pub(crate) const QUESTIONS: &str = "questions asked";
pub(crate) const LAST_TRADE: &str = "last trade";
pub(crate) const STALE_TRADES: &str = "trades at outdated prices";
pub(crate) const NO_TRADE: &str = "No trade yet";
pub(crate) const DOWN: &str = "crashed";
pub(crate) const TOKEN: &str = "token";
pub(crate) const NO_TOKEN: &str = "–";
pub(crate) const SINCE: &str = "since";
pub(crate) const UNTIL: &str = "until";
pub(crate) const ABOUT_TOKEN: &str = "The fencing token, which the store compares.";
pub(crate) const ABOUT_SINCE: &str = "When this node began to count, on its own clock.";
pub(crate) const ABOUT_UNTIL: &str = "When its time is up, on its own clock.";
pub(crate) const THE_LEASE: &str = "the lease";
pub(crate) const WAITING: &str = "waits, grants nothing";

/// Formats a token as "#33". This is the badge of a holder, of a coordinator that has granted
/// the lease, and of the store.
pub(crate) fn token(token: u32) -> String {
    format!("#{token}")
}

/// Returns the caption that accompanies the price on a node's card: whether the node holds the
/// lease.
pub(crate) fn lease_caption(holds: bool) -> &'static str {
    if holds { "lease" } else { "no lease" }
}

pub(crate) fn promised(holder: NodeId) -> String {
    letter(holder.0).to_string()
}

// Labels of the bars that mark a lease on a node's lane in the diagram.

pub(crate) fn holds(token: u32) -> String {
    format!("holds, token {token}")
}

pub(crate) fn reserved_for(holder: NodeId, token: Option<u32>) -> String {
    let holder = letter(holder.0);
    match token {
        Some(token) => format!("{holder} has it, token {token}"),
        None => format!("promised to {holder}"),
    }
}

// A client.

pub(crate) fn shows(own: i64, is_stale: bool) -> String {
    let state = if is_stale { "stale" } else { "up to date" };
    format!("shows {}, {state}", price(own))
}

pub(crate) fn overwrote(replaced: i64) -> String {
    format!("overwrote {}", price(replaced))
}

pub(crate) fn copy(own: i64, current: i64) -> String {
    if own == current {
        format!("{}, up to date", price(own))
    } else {
        format!("{}, stale: the price is {}", price(own), price(current))
    }
}

pub(crate) fn token_until(token: u32, end: LocalTime) -> String {
    format!("token {token}, until {end} on its clock")
}

pub(crate) fn request(number: u32) -> String {
    format!("request {number}")
}

pub(crate) fn asks(renews: Option<u32>, sent: LocalTime) -> String {
    match renews {
        Some(token) => format!("to renew token {token}, sent at {sent}"),
        None => format!("for the lease, sent at {sent}"),
    }
}

pub(crate) fn update(number: u32) -> String {
    format!("update {number}")
}

pub(crate) fn writes(write: &PendingWrite) -> String {
    let how = match write.stage {
        Stage::Working => "not sent yet",
        Stage::Sent => "sent",
        Stage::Unknown => "outcome unknown",
    };
    format!("{} with token {}, {how}", price(write.price), write.token)
}

// A coordinator.

pub(crate) fn holder_until(holder: NodeId, end: LocalTime) -> String {
    format!("{}, until {end} on its clock", node(holder))
}

pub(crate) fn has_the_lease(holder: NodeId) -> String {
    format!("{} has the lease", node(holder))
}

pub(crate) fn on_disk(holder: NodeId, token: u32) -> String {
    format!("{}, token {token}", node(holder))
}

pub(crate) fn token_name(token: u32) -> String {
    format!("token {token}")
}

pub(crate) fn being_written(to: NodeId) -> String {
    format!("for {}, is being written to disk", node(to))
}

// The store.

pub(crate) fn highest(token: u32, policy: TokenPolicy) -> String {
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

pub(crate) fn store(highest: u32, rejected: Option<u32>) -> String {
    match (rejected, highest) {
        (Some(rejected), _) => format!("rejected {}", comparison(rejected, highest)),
        (None, 0) => "no token seen".to_string(),
        (None, _) => format!("highest token {highest}"),
    }
}

pub(crate) fn last_update(who: NodeId) -> String {
    format!("last update of {}", node(who))
}

// A trader.

pub(crate) fn trade(paid: i64, at: NodeId) -> String {
    format!("{SHARES} shares at {}, shown by {}", price(paid), node(at))
}

pub(crate) fn stale(count: u32, error: i64) -> String {
    format!("{count}, off by {}", price(error))
}

pub(crate) fn off_by(error: i64) -> String {
    format!("stale: off by {}", price(error))
}

pub(crate) fn paid(paid: i64, at: NodeId) -> String {
    format!("paid {} at {}", price(paid), node(at))
}

pub(crate) fn question(number: u32) -> String {
    format!("question {number}")
}

pub(crate) fn waits_for(at: NodeId) -> String {
    format!("waits for {}", node(at))
}
