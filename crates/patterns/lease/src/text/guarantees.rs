//! The text of each guarantee: what it states, why it may not apply, and how it was violated. Also
//! the titles of the model checks.

use crate::Keeping;
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Phrase, phrase};
use crate::sim::{NodeId, Span};
use crate::text::{Holder, grantor, node, price};

// Guarantees: a statement, and an explanation.

pub(crate) const GUARANTEES: &[Phrase] = &[
    phrase(
        "one",
        "Never two lease holders at the same time",
        "The leases of two nodes, each counted on the node's own clock, never overlap in true \
         time. A paused node holds its lease until that has expired, because its clock runs on.",
    ),
    phrase(
        "covered",
        "The coordinator's timer outlasts the holder's",
        "As long as a node uses the lease, the coordinator keeps it for that node; of three, a \
         majority does. One that is down or waits after a crash grants nothing either.",
    ),
    phrase(
        "tokens",
        "Every new holder gets a higher token",
        "Tokens grow in the order in which nodes get the lease. A renewal keeps its token.",
    ),
    phrase(
        "order",
        "The store accepts writes in the order of their tokens",
        "Once a write with a token was accepted, none with a lower one is, however long a node was \
         paused or a message on its way.",
    ),
    phrase(
        "highest",
        "The store rejects tokens lower than the highest it has seen",
        "A new holder shows its token to the store before it relies on the price. An equal token \
         belongs to the same holder.",
    ),
    phrase(
        "fresh",
        "No trader buys at an outdated price",
        "Every trade is made at a price that was the current one at some moment since the trader \
         asked.",
    ),
    phrase(
        "takeover",
        "Another node takes over from a failed holder",
        "After the holder has crashed, paused or been cut off, another node gets the lease.",
    ),
    phrase(
        "holder",
        "Only the lease holder starts to set the price",
        "A node checks its lease before it starts. It may still be paused after that check, so \
         the store needs fencing, too.",
    ),
];

/// The names of the guarantees in exports, by id. Unlike the titles in `GUARANTEES`, they must not
/// change.
pub(super) const EXPORTED: &[(&str, &str)] = &[
    ("one", "At most one valid holder at a time"),
    ("covered", "What a holder believes, the coordinator believes"),
    ("tokens", "Every new holder has a higher token"),
    ("order", "Writes are accepted in the order of their tokens"),
    ("highest", "No write is accepted below the highest token seen"),
    ("fresh", "No trade is made at a stale price"),
    ("takeover", "Another node takes over from a holder that fails"),
    ("holder", "Only the lease holder starts to set the price"),
];

/// Reasons why a guarantee does not apply under the settings.
pub(crate) mod unless {
    use super::Span;

    pub const NO_LEASES: &str = "there are no leases";
    pub const NOT_FENCED: &str = "the store does not check tokens";

    /// Describes excessive clock drift. Rates are in parts per million of true time.
    pub fn drift(coordinator_ppm: u32, node_ppm: u32, lease: Span, deadline: Span) -> String {
        let percent = |ppm: u32| f64::from(ppm) / 10_000.0;
        format!(
            "a coordinator's clock runs at {}% and a node's at {}%, so the node's {deadline} can \
             outlast the coordinator's {lease}",
            percent(coordinator_ppm),
            percent(node_ppm)
        )
    }
}

/// Descriptions of guarantee violations.
pub(crate) mod broken {
    use super::{Holder, Keeping, NodeId, grantor, node, price};

    pub fn one((one, a): Holder, (other, b): Holder) -> String {
        format!(
            "{} with token {a} and {} with token {b} both hold the lease",
            node(one),
            node(other)
        )
    }

    pub fn covered(holder: NodeId, keeping: Keeping) -> String {
        format!("{} uses the lease, but {} has not reserved it", node(holder), grantor(keeping))
    }

    pub fn tokens((who, token): Holder, (before, last): Holder) -> String {
        let (who, before) = (node(who), node(before));
        format!("{who} gets the lease with token {token}, after {before} with token {last}")
    }

    /// Formats a token as a phrase: "with token 33".
    fn with(token: u32) -> String {
        match token {
            0 => "without a token".to_string(),
            _ => format!("with token {token}"),
        }
    }

    pub fn order(to: i64, token: u32, last: u32) -> String {
        format!("{} is set {}, after a write with token {last}", price(to), with(token))
    }

    pub fn highest(to: i64, token: u32, highest: u32) -> String {
        let (to, with) = (price(to), with(token));
        format!("{to} is set {with}, although the store has seen token {highest}")
    }

    pub fn fresh(paid: i64, at: NodeId, current: i64) -> String {
        format!(
            "a trader bought at {}, shown by {}, when the price was {}",
            price(paid),
            node(at),
            price(current)
        )
    }

    pub const TAKEOVER: &str = "no node has taken over";

    pub fn holder(who: NodeId, to: i64) -> String {
        format!("{} starts to set the price to {} without the lease", node(who), price(to))
    }
}

// Titles of the model checks.

pub(super) const CHECKS: &[Phrase] = &[
    phrase("drift", "Never two holders while clock speeds differ within the ratio", ""),
    phrase("slow-clock", "A clock that is too slow makes two holders", ""),
    phrase("pause", "Without fencing, a paused node overwrites a newer price", ""),
    phrase("pause-fenced", "With fencing, no write of a paused node comes too late", ""),
    phrase("pause-fresh", "A holder that was paused shows no outdated price", ""),
    phrase("forgets", "Never two holders, though the coordinator forgets its table", ""),
    phrase("wait-after-crash", "Broken rule: a coordinator forgets and does not wait", ""),
    phrase("count-from-request", "Broken rule: the holder counts from the grant", ""),
    phrase("no-late-renewal", "Broken rule: an expired lease is renewed", ""),
];

/// Returns the title of the check `id`.
pub(crate) const fn check(id: &str) -> &'static str {
    phrase_by_id(id, CHECKS).title
}
