//! The wording of the story's questions, their answers and the reasons for them.
//! `story/adaptive/questions.rs` decides which answer is true.

use crate::Keeping;
use crate::text::{grantor, node, price};
use sim::NodeId;

pub(crate) fn second_request(holder: NodeId, asker: NodeId) -> String {
    format!("{} holds the lease. What happens when {} asks for it?", node(holder), node(asker))
}

pub(crate) const IS_REJECTED: &str = "Its request is rejected";
pub(crate) const GETS_IT_TOO: &str = "It gets the lease too";

pub(crate) fn is_reserved(holder: NodeId, keeping: Keeping) -> String {
    format!(
        "Only one node may hold the lease at a time, and {} has reserved it for {}.",
        grantor(keeping),
        node(holder)
    )
}

pub(crate) const PRICE_AT_B: &str =
    "The price has changed. What will Node B show to the next trader who asks it?";
pub(crate) const NEW_PRICE: &str = "The new price";
pub(crate) const OLDER_PRICE: &str = "An older price";
pub(crate) const NOTHING: &str = "Nothing";
pub(crate) const NO_ANSWER: &str =
    "No price from Node B reaches the trader in time, so the trader gives up.";

pub(crate) fn b_fetches(shown: i64) -> String {
    format!("Node B has no copy that it may use, so it reads {} from the store.", price(shown))
}

pub(crate) fn b_shows_copy(shown: i64) -> String {
    format!("Node B shows its own copy, which says {}, without asking the store.", price(shown))
}

pub(crate) fn takeover(holder: NodeId) -> String {
    format!("The holder, {}, has crashed. When can another node get the lease?", node(holder))
}

pub(crate) const AT_ONCE: &str = "As soon as it asks";
pub(crate) const AFTER_EXPIRY: &str = "When the lease has expired";
pub(crate) const HOLDER_RETURNS: &str = "Not yet: the old holder returns and keeps it";

pub(crate) fn granted_early(who: NodeId, holder: NodeId) -> String {
    format!(
        "{} gets the lease before that of {} has expired, because no reservation keeps it out.",
        node(who),
        node(holder)
    )
}

pub(crate) fn had_to_wait(holder: NodeId) -> String {
    format!(
        "A coordinator cannot tell a crash from a slow network, so it has to wait until the lease \
         of {} has expired.",
        node(holder)
    )
}

pub(crate) fn is_back(holder: NodeId) -> String {
    format!(
        "{} has restarted and asked again before any other node got the lease. A node need not \
         wait for its own old lease to expire.",
        node(holder)
    )
}

pub(crate) fn old_token(sender: NodeId, token: u32) -> String {
    format!(
        "A write of {} with the old token {token} is on its way. What will the store do with it?",
        node(sender)
    )
}

pub(crate) const REJECT: &str = "Reject it";
pub(crate) const ACCEPT: &str = "Accept it";

pub(crate) const NOT_RESERVED: &str =
    "A lease keeps other nodes out only for as long as it is refused to them, and here it was not.";

pub(crate) const TOKEN_TOO_OLD: &str =
    "The store remembers the highest token that it has seen, and compares each write with it.";

pub(crate) const STORE_CANNOT_TELL: &str = "\
The store does not know who holds the lease. It can stop a write only by comparing its token \
with one that it has seen.";
