//! The titles and explanations of the guarantees, and their names in exports.

use crate::checks::guarantees::{CONVERGED, DURABLE, FRESH, MONOTONIC, OWN_WRITES};
use crate::lesson::{Phrase, phrase};

pub(crate) const GUARANTEES: &[Phrase] = &[
    phrase(
        OWN_WRITES,
        "Users see their own saved changes (read-your-writes)",
        "A reload includes every change that the same user had been told is saved.",
    ),
    phrase(
        MONOTONIC,
        "A user never sees the address go back in time (monotonic reads)",
        "A reload includes every change that the same user’s previous reload included.",
    ),
    phrase(
        FRESH,
        "A reload includes every saved change",
        "This covers the changes of all users, if they were confirmed before the reload began.",
    ),
    phrase(
        DURABLE,
        "The newest leader has every saved change",
        "A change that a user was told is saved survives every failover.",
    ),
    phrase(
        CONVERGED,
        "Followers end up with the leader’s log",
        "At the end, every node has the newest leader’s log. This is not judged if a node lacks it \
         and no leader can reach that node.",
    ),
];

/// Each guarantee's id and its name in exports, which are the same here.
pub(crate) const EXPORTED: &[(&str, &str)] = &[
    (OWN_WRITES, OWN_WRITES),
    (MONOTONIC, MONOTONIC),
    (FRESH, FRESH),
    (DURABLE, DURABLE),
    (CONVERGED, CONVERGED),
];
