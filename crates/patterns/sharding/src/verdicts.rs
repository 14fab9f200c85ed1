//! The titles and explanations of the guarantees, and the short sentences that report a run's
//! outcome in its verdict and in exercises.

use super::guarantees::{FRESH, KEPT, MINIMAL, ONE_OWNER, SETTLED};
use crate::lesson::statement::Unit::{Count, Millis};
use crate::lesson::statement::{Quantity, Statements, quantity, statement};
use crate::lesson::{Phrase, phrase};

pub(super) const GUARANTEES: &[Phrase] = &[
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
pub(super) const EXPORTED: &[(&str, &str)] =
    &[(ONE_OWNER, ONE_OWNER), (FRESH, FRESH), (KEPT, KEPT), (MINIMAL, MINIMAL), (SETTLED, SETTLED)];

pub(super) const STATEMENTS: Statements = Statements::new(
    &[
        statement(KEPT, "a confirmed item was on no disk", "no confirmed item has been lost"),
        statement(
            FRESH,
            "a shopper saw a cart with an item missing",
            "no shopper has seen a cart with an item missing",
        ),
        statement(ONE_OWNER, "a cart had two owners at once", "no cart has had two owners"),
        statement(
            SETTLED,
            "a move was left unfinished",
            "every move finished, with each cart at its owner",
        ),
        statement(
            MINIMAL,
            "a cart moved between two nodes that both stayed",
            "no cart has moved between two nodes that both stayed",
        ),
    ],
    &[
        quantity("moved", Count("cart", "carts"), "the nodes handed off {}")
            .if_zero("no cart has moved yet"),
        quantity("fullest", Count("cart", "carts"), "the fullest node ended with {}"),
        quantity("unanswered", Count("request", "requests"), "{} got no answer")
            .if_zero("no request has timed out yet"),
        quantity("slowest_ms", Millis, "the slowest answer took {}")
            .if_unmeasured("no request has been answered yet"),
    ],
)
.with_effects(EFFECTS);

/// The metrics that best show the effect of a setting.
const EFFECTS: &[Quantity] = &[
    quantity("moved", Count("cart", "carts"), "the nodes handed off {}"),
    quantity("fullest", Count("cart", "carts"), "the fullest node ended with {}"),
];
