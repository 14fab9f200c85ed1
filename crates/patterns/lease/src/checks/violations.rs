//! The sentences that say why a guarantee does not apply to a run, or how a run violated it.

use crate::Keeping;
use crate::text::{Holder, grantor, node, price};
use sim::{NodeId, Span};

/// Reasons why a guarantee does not apply under the settings.
pub(crate) mod unless {
    use super::Span;
    use sim::time::Percent;

    pub(crate) const NO_LEASES: &str = "there are no leases";
    pub(crate) const NOT_FENCED: &str = "the store does not check tokens";

    /// Describes excessive clock drift. Rates are in parts per million of true time.
    pub(crate) fn drift(
        coordinator_ppm: u32,
        node_ppm: u32,
        lease: Span,
        deadline: Span,
    ) -> String {
        format!(
            "a coordinator's clock runs at {} and a node's at {}, so the node's {deadline} can \
             outlast the coordinator's {lease}",
            Percent(coordinator_ppm),
            Percent(node_ppm)
        )
    }
}

/// Descriptions of guarantee violations.
pub(crate) mod broken {
    use super::{Holder, Keeping, NodeId, grantor, node, price};

    pub(crate) fn one((one, a): Holder, (other, b): Holder) -> String {
        format!(
            "{} with token {a} and {} with token {b} both hold the lease",
            node(one),
            node(other)
        )
    }

    pub(crate) fn covered(holder: NodeId, keeping: Keeping) -> String {
        format!("{} uses the lease, but {} has not reserved it", node(holder), grantor(keeping))
    }

    pub(crate) fn tokens((who, token): Holder, (before, last): Holder) -> String {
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

    pub(crate) fn order(to: i64, token: u32, last: u32) -> String {
        format!("{} is set {}, after a write with token {last}", price(to), with(token))
    }

    pub(crate) fn highest(to: i64, token: u32, highest: u32) -> String {
        let (to, with) = (price(to), with(token));
        format!("{to} is set {with}, although the store has seen token {highest}")
    }

    pub(crate) fn fresh(paid: i64, at: NodeId, current: i64) -> String {
        format!(
            "a trader bought at {}, shown by {}, when the price was {}",
            price(paid),
            node(at),
            price(current)
        )
    }

    pub(crate) const TAKEOVER: &str = "no node has taken over";

    pub(crate) fn holder(who: NodeId, to: i64) -> String {
        format!("{} starts to set the price to {} without the lease", node(who), price(to))
    }
}
