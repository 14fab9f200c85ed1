//! The story's question, its answers, and the reasons for the right one.

use crate::settings::Placement;

pub(crate) const MOVING_CARTS: &str =
    "When a node joins or leaves, which carts can get a new owner?";

pub(crate) const ANSWERS: [&str; 3] = [
    "Only carts that this node gains or gives up",
    "Any cart",
    "Only carts that are created later",
];

pub(crate) fn reason(placement: Placement) -> &'static str {
    match placement {
        Placement::Ring => {
            "The points of the other nodes stay where they are, so no cart moves between them."
        }
        Placement::Mod => {
            "Every hash is divided by the number of nodes, so a new number changes most remainders."
        }
    }
}
