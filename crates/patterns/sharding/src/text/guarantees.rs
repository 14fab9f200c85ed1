//! The titles and explanations of the guarantees, and their names in exports.

use crate::checks::guarantees::{FRESH, KEPT, MINIMAL, ONE_OWNER, SETTLED};
use crate::lesson::{Phrase, phrase};

pub(crate) const GUARANTEES: &[Phrase] = &[
    phrase(
        ONE_OWNER,
        "At most one node would answer for a cart",
        "No two nodes act as the owner of one cart. During its handoff, a cart has no owner.",
    ),
    phrase(
        FRESH,
        "A view shows every item that was confirmed before it began",
        "This includes the book that each cart holds at first.",
    ),
    phrase(
        KEPT,
        "Every confirmed item is on some node's disk",
        "A message does not count as a copy, because it can be lost.",
    ),
    phrase(
        MINIMAL,
        "Carts move only to a node that joins or from a node that leaves",
        "The nodes that stay exchange no carts, so a change moves as little as possible.",
    ),
    phrase(
        SETTLED,
        "Every move finishes, and each cart is stored only at its owner",
        "This is judged at the end of a run. It needs the nodes of the move to be up and \
         connected.",
    ),
];

/// Each guarantee's id and its name in exports. This pattern uses the id as the name.
pub(crate) const EXPORTED: &[(&str, &str)] =
    &[(ONE_OWNER, ONE_OWNER), (FRESH, FRESH), (KEPT, KEPT), (MINIMAL, MINIMAL), (SETTLED, SETTLED)];
