//! The wording of the parts and questions in `story/adaptive/writers.rs`.

use crate::text::{node, price};
use sim::NodeId;

/// A node, and the price that it sets.
type Change = (NodeId, i64);

pub(crate) fn race((first, older): Change, (second, newer): Change) -> String {
    format!(
        "{} sets {} while the earlier {} from {} is still on its way to the store. Without a \
         lease, nothing makes the nodes take turns.",
        node(second),
        price(newer),
        price(older),
        node(first)
    )
}

pub(crate) fn reordered((who, older): Change, newer: i64) -> String {
    format!(
        "The {} from {} reaches the store after the newer {}. The store records it as the latest \
         price, so its history is out of order.",
        price(older),
        node(who),
        price(newer)
    )
}

pub(crate) fn last_price((older, newer): (i64, i64)) -> String {
    format!(
        "The nodes set {} and then {}. Which of the two will the store record last?",
        price(older),
        price(newer)
    )
}

pub(crate) const NEWER: &str = "The newer price";
pub(crate) const OLDER: &str = "The older price";
const BY_ARRIVAL: &str = "The store cannot tell which price is newer, so it records them as they \
                          arrive.";

pub(crate) fn in_order((older, newer): (i64, i64)) -> String {
    format!("{BY_ARRIVAL} This time {} happened to arrive before {}.", price(older), price(newer))
}

pub(crate) fn overtaken((older, newer): (i64, i64)) -> String {
    format!("{BY_ARRIVAL} The write of {} overtook that of {}.", price(newer), price(older))
}

pub(crate) const WRITER_COUNT: &str =
    "Later, two nodes are asked to set a price at almost the same time. How many start to write?";
pub(crate) const ONLY_ONE: &str = "Only one of them";
pub(crate) const BOTH: &str = "Both of them";

pub(crate) fn one_writer((first, kept): Change, (second, rejected): Change) -> String {
    format!(
        "{} began to write {} under its lease. {} has no lease, so {} is never sent, and the two \
         prices cannot reach the store in the wrong order.",
        node(first),
        price(kept),
        node(second),
        price(rejected)
    )
}

pub(crate) fn also_holds(who: NodeId) -> String {
    format!("{} passes its own check of the lease, so it starts to write too.", node(who))
}

pub(crate) fn does_not_check(who: NodeId) -> String {
    format!("{} does not check whether it holds the lease, so it starts to write.", node(who))
}

pub(crate) fn untold(who: NodeId, holder: NodeId) -> String {
    format!(
        "{} asks for the lease, but no reply can reach it. The nodes never talk to each other, so \
         it does not know that {} holds the lease.",
        node(who),
        node(holder)
    )
}

pub(crate) fn unheard_grant(who: NodeId) -> String {
    let who = node(who);
    format!(
        "The coordinator grants the lease to {who}, but that connection is cut. A grant counts \
         only once it arrives, so {who} still has no lease."
    )
}

pub(crate) fn write_without_news(who: NodeId) -> String {
    format!("{} knows of no holder. What will it do when it is asked to set a price?", node(who))
}

pub(crate) const WRITES: &str = "Write the price";
pub(crate) const REJECTS: &str = "Reject the request";

pub(crate) fn needs_own_grant(who: NodeId) -> String {
    format!(
        "A node writes only under a grant of its own. {} has received none, so it does not need to \
         know which node holds the lease.",
        node(who)
    )
}
