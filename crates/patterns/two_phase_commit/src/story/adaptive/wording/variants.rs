//! The story's sentences about how each protocol differs from basic two-phase commit.

use crate::Variant;
use crate::text::names::node;
use sim::NodeId;

pub(crate) fn introduction(variant: Variant) -> Option<&'static str> {
    Some(match variant {
        Variant::Basic => return None,
        Variant::None => {
            "Here the nodes do not vote, and the coordinator keeps no log. So nothing ties the \
             debit of a transfer to its credit."
        }
        Variant::PresumedAbort => {
            "Here an abort needs no record on the coordinator's disk and no acknowledgements, \
             because a missing decision means abort. A commit costs as much as in plain two-phase \
             commit."
        }
        Variant::Cooperative => {
            "Here a node that misses the decision may ask its peers, the other participants. That \
             helps only if one of them is not in doubt. Otherwise this is plain two-phase commit."
        }
        Variant::ThreePhase => {
            "Three-phase commit adds a round, PRECOMMIT, after the votes. That takes longer, but \
             the participants can finish without the coordinator. They are sure to agree only if \
             silence always means a crash."
        }
        Variant::Saga => {
            "A saga has no votes and no locks. The coordinator runs the steps of a transfer one at \
             a time. If one fails, it undoes the earlier ones with new steps, called compensations."
        }
    })
}

pub(crate) fn cheap_abort(who: NodeId) -> String {
    format!(
        "{} logs ABORT without waiting for its disk, and sends no acknowledgement. If a crash \
         erases that record, the node can ask again and will get the same decision.",
        node(who)
    )
}

pub(crate) fn precommit(who: NodeId, tx: &str) -> String {
    format!(
        "{} receives PRECOMMIT, so it knows that every node voted yes on {tx}. It changes no \
         balance yet, but it could now commit without the coordinator.",
        node(who)
    )
}

pub(crate) fn precommit_after_restart(who: NodeId, tx: &str) -> String {
    format!(
        "{} receives PRECOMMIT, so it knows that every node voted yes on {tx}. It has crashed \
         since it prepared, so it still has to learn the decision from another node.",
        node(who)
    )
}
