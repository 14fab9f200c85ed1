//! The short sentences that report a run's outcome in its verdict and in exercises.

use super::guarantees::{FRESH, KEPT, MINIMAL, ONE_OWNER, SETTLED};
use crate::lesson::statement::Unit::{Count, Millis};
use crate::lesson::statement::{Statements, quantity, statement};

pub(crate) const STATEMENTS: Statements = Statements::new(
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
);
